//! Limits of how many rows and bytes a step of a query may have: their settings, and what happens beyond them.
//!
//! Invariant: their values are read here alone. The steps count for themselves, each as ClickHouse does there.

use super::Settings;
use olly_types::{Code, Error, Result};

/// What a limit is of.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Limited {
    /// What scans read.
    Read,
    /// The same in a leaf of a distributed query, which each query here is.
    ReadByLeaf,
    Groups,
    Sort,
    Distinct,
    /// The right side of a join.
    Join,
    /// The members of a set of IN.
    Set,
    /// What the client gets.
    Answer,
}

/// The settings of a limit.
pub struct Names {
    pub rows: &'static str,
    /// Empty where there is none.
    pub bytes: &'static str,
    pub mode: &'static str,
}

impl Limited {
    /// All but the answer, which the rows that a statement stores are not.
    pub const STEPS: [Limited; 7] =
        [Self::Read, Self::ReadByLeaf, Self::Groups, Self::Sort, Self::Distinct, Self::Join, Self::Set];
    pub const READS: [Limited; 2] = [Self::Read, Self::ReadByLeaf];

    pub fn names(self) -> Names {
        let (rows, bytes, mode) = match self {
            Self::Read => ("max_rows_to_read", "max_bytes_to_read", "read_overflow_mode"),
            Self::ReadByLeaf => ("max_rows_to_read_leaf", "max_bytes_to_read_leaf", "read_overflow_mode_leaf"),
            Self::Groups => ("max_rows_to_group_by", "", "group_by_overflow_mode"),
            Self::Sort => ("max_rows_to_sort", "max_bytes_to_sort", "sort_overflow_mode"),
            Self::Distinct => ("max_rows_in_distinct", "max_bytes_in_distinct", "distinct_overflow_mode"),
            Self::Join => ("max_rows_in_join", "max_bytes_in_join", "join_overflow_mode"),
            Self::Set => ("max_rows_in_set", "max_bytes_in_set", "set_overflow_mode"),
            Self::Answer => ("max_result_rows", "max_result_bytes", "result_overflow_mode"),
        };
        Names { rows, bytes, mode }
    }

    /// Whether a setting is its number of rows or of bytes.
    pub fn is_sized_by(self, setting: &str) -> bool {
        [self.names().rows, self.names().bytes].contains(&setting)
    }

    /// Whether it is one of these, or its mode.
    pub fn has(self, setting: &str) -> bool {
        self.is_sized_by(setting) || setting == self.names().mode
    }

    pub fn overflow(self, settings: &Settings) -> Overflow {
        match settings.get(self.names().mode) {
            Some("break") => Overflow::Break,
            Some("any") => Overflow::Any,
            _ => Overflow::Throw,
        }
    }

    /// The limit that the settings have, if any.
    pub fn by(self, settings: &Settings) -> Result<Option<SizeLimit>> {
        let (rows, bytes) = (settings.u64_or(self.names().rows, 0)?, settings.u64_or(self.names().bytes, 0)?);
        if rows == 0 && bytes == 0 {
            return Ok(None);
        }
        Ok(Some(SizeLimit { of: self, rows, bytes, overflow: self.overflow(settings), block: settings.block_rows()? }))
    }
}

/// What becomes of the rows that come beyond a limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overflow {
    /// The query ends with an error.
    Throw,
    /// They are not read.
    Break,
    /// Of groups alone: those of the groups that there are still count.
    Any,
}

/// A limit that is set.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SizeLimit {
    of: Limited,
    /// Each 0 for any number.
    pub rows: u64,
    pub bytes: u64,
    pub overflow: Overflow,
    /// Rows of a block. ClickHouse looks at a limit between blocks, so that the rest of one may pass.
    pub block: u64,
}

impl SizeLimit {
    /// Whether a step ends as soon as it has reached its size, and not only once it has passed it.
    pub fn ends_when_reached(&self) -> bool {
        let is_kept = matches!(self.of, Limited::Sort | Limited::Distinct | Limited::Join | Limited::Set);
        self.overflow != Overflow::Throw && (is_kept || self.of == Limited::Answer)
    }

    /// Whether all columns of the rows count, also those that nobody reads: they are the keys of DISTINCT.
    pub fn counts_unread_columns(&self) -> bool {
        self.of == Limited::Distinct
    }

    /// The least size at which a step ends under a limit of `most`.
    pub fn end_of(&self, most: u64) -> u64 {
        if self.ends_when_reached() { most } else { most.saturating_add(1) }
    }

    /// Whether a step that has so many rows and bytes goes on.
    ///
    /// # Errors
    /// Under [`Overflow::Throw`] 191 for what is kept in a hash table, else 396.
    pub fn admits(&self, rows: u64, bytes: u64) -> Result<bool> {
        let ends = self.overflow != Overflow::Throw;
        let sizes = [("rows", self.rows, rows), ("bytes", self.bytes, bytes)];
        let Some((what, most, current)) =
            sizes.into_iter().find(|(_, most, now)| *most > 0 && *now >= self.end_of(*most))
        else {
            return Ok(true);
        };
        let (whose, code) = match self.of {
            _ if ends => return Ok(false),
            Limited::Distinct => ("DISTINCT", Code::SetSizeLimitExceeded),
            Limited::Join => ("JOIN", Code::SetSizeLimitExceeded),
            Limited::Set => ("IN-set", Code::SetSizeLimitExceeded),
            _ => ("result", Code::TooManyRowsOrBytes),
        };
        Err(Error::new(code, format!("Limit for {whose} exceeded, max {what}: {most}, current {what}: {current}")))
    }
}
