//! Texts of a few rows of a granule, without those of the others.

use super::column::KIND_VALUES;
use super::format::ColumnMeta;
use super::reader::{Holds, PartReader};
use super::source::Source;
use crate::encode::{Allowance, MAX_PAGE, strings};
use crate::error::Result;
use olly_types::Type;
use std::sync::Arc;

/// One in so many rows are few.
const FEW: usize = 4;

impl PartReader {
    /// The texts of some rows, which are numbers in the granule in order; None where it is no less work to read all.
    pub fn few_texts(
        &self,
        column: &ColumnMeta,
        granule: usize,
        rows: &[u32],
        holds: &mut Holds,
    ) -> Result<Option<Source>> {
        let all = self.rows_of(granule)?;
        if column.ty != Type::String || rows.len() * FEW > all {
            return Ok(None);
        }
        let page = column.pages.get(granule)?;
        let raw = self.page(page, holds)?;
        let (kind, mut get) = self.parts(page, &raw)?;
        if kind != KIND_VALUES {
            return Ok(None);
        }
        let texts = self.at(page, strings::decode_few(&mut get, all, rows, &mut Allowance::new(MAX_PAGE)))?;
        Ok(texts.map(|texts| Source::Plain(Arc::new(texts.array()))))
    }
}
