//! Limits of what a query reads, with ClickHouse's codes: max_rows_to_read (158), max_bytes_to_read (307), the same of a leaf of a
//! distributed query, which each query here is, max_columns_to_read (161), and how slowly it may read (160).

use super::QueryEnv;
use crate::engine::size_limits::{Limited, Overflow};
use crate::engine::{QueryCounters, Settings};
use olly_types::port::Clock;
use olly_types::{Code, Error, Result};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

const COLUMNS: &str = "max_columns_to_read";

/// The most rows or bytes that may be read: by all scans of a statement together, or by one where its subquery has another limit.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Limit {
    setting: &'static str,
    of_rows: bool,
    most: u64,
    /// Reading ends there, and the query goes on with what it has (`read_overflow_mode = 'break'`).
    stops: bool,
}

impl Limit {
    /// Those of the scans of a query.
    pub fn all(settings: &Settings) -> Result<Vec<Limit>> {
        let mut all = Vec::new();
        for read in Limited::READS {
            let Some(limit) = read.by(settings)? else { continue };
            let stops = limit.overflow == Overflow::Break;
            for (setting, of_rows, most) in
                [(read.names().rows, true, limit.rows), (read.names().bytes, false, limit.bytes)]
            {
                all.extend((most > 0).then_some(Limit { setting, of_rows, most, stops }));
            }
        }
        Ok(all)
    }

    /// Whether so many rows may be within it.
    pub fn allows(&self, rows: usize) -> bool {
        !self.of_rows || rows as u64 <= self.most
    }
}

/// What the limits count of rows that are in no table of the store: what they do in ClickHouse, which goes by the source.
#[derive(Clone, Debug, PartialEq)]
pub enum Counted {
    /// Rows that no query names as its source: those of an inserted block, of a recursive CTE, of what is made once.
    Nothing,
    /// The columns alone: of `file`, `input` and system tables.
    Columns,
    /// The same of a dictionary in which a join looks its rows up.
    LookedUp,
    /// Also the rows, under the limits of the query that has them in its FROM: of a dictionary.
    Rows(Vec<Limit>),
    /// The same of `values` and `format`, whose rows are one block: neither LIMIT nor the mode `break` leaves any out.
    Block(Vec<Limit>),
}

impl Counted {
    /// Those that hold for its rows, if any do.
    pub(super) fn limits(&self, env: &QueryEnv) -> Result<Option<ReadLimits>> {
        let (Counted::Rows(own) | Counted::Block(own)) = self else { return Ok(None) };
        let limits = ReadLimits::of(env, own)?;
        Ok((!limits.most.is_empty()).then_some(limits))
    }

    /// Whether any limit holds for its rows or columns.
    pub(super) fn is_limited(&self, env: &QueryEnv) -> Result<bool> {
        Ok(*self != Counted::Nothing && (env.settings.u64_or(COLUMNS, 0)? > 0 || self.limits(env)?.is_some()))
    }
}

/// How slowly a query may read. Each limit is 0 where there is none.
struct Pace {
    /// In a second, at least.
    rows: u64,
    bytes: u64,
    /// Seconds that all rows may be expected to take.
    longest: f64,
    /// Seconds before the first look.
    grace: f64,
    clock: Arc<dyn Clock>,
    /// Its uptime when the scan was planned.
    began: i64,
}

impl Pace {
    fn of(env: &QueryEnv) -> Result<Option<Pace>> {
        const GRACE: &str = "timeout_before_checking_execution_speed";
        let s = &env.settings;
        let (rows, bytes) = (s.u64_or("min_execution_speed", 0)?, s.u64_or("min_execution_speed_bytes", 0)?);
        let grace = if s.get(GRACE).is_some() { s.seconds(GRACE)? } else { 10.0 };
        // ClickHouse makes no estimate at once, nor for a query that is to give what it has when its time is over.
        let estimates = grace > 0.0 && !s.ends_quietly();
        let longest = if estimates { s.seconds("max_estimated_execution_time")? } else { 0.0 };
        let clock = &env.shared.clock;
        let pace = || Pace { rows, bytes, longest, grace, clock: Arc::clone(clock), began: clock.uptime() };
        Ok((rows > 0 || bytes > 0 || longest > 0.0).then(pace))
    }

    fn check(&self, counters: &QueryCounters) -> Result<()> {
        let seconds = self.clock.uptime().saturating_sub(self.began) as f64 / 1e9;
        let [rows, bytes, total] =
            [&counters.read_rows, &counters.read_bytes, &counters.total_rows].map(|n| n.load(Ordering::Relaxed));
        if seconds <= self.grace || rows == 0 {
            return Ok(());
        }
        for (what, read, least) in [("rows", rows, self.rows), ("bytes", bytes, self.bytes)] {
            let speed = read as f64 / seconds;
            // A scan of no columns has no bytes, however fast it is.
            if read > 0 && speed < least as f64 {
                let text = format!("Query is executing too slow: {speed:.3} {what}/sec., minimum: {least}");
                return Err(Error::new(Code::TooSlow, text));
            }
        }
        let expected = seconds * total as f64 / rows as f64;
        if self.longest > 0.0 && expected > self.longest {
            let text = format!(
                "Estimated query execution time ({expected:.3} seconds) is too long. Maximum: {}. Estimated rows to process: {total} ({rows} read in {seconds:.3} seconds)",
                self.longest
            );
            return Err(Error::new(Code::TooSlow, text));
        }
        Ok(())
    }
}

/// The limits of one scan, and its query's counters. The default has none, and counts for nobody.
#[derive(Default)]
pub struct ReadLimits {
    /// Each with whether it is the statement's.
    most: Vec<(Limit, bool)>,
    /// Rows that no limit stops: as in ClickHouse a scan gives its first block, so that a small table is whole beside a large one.
    first: u64,
    /// Rows and bytes of this scan.
    own: [AtomicU64; 2],
    pace: Option<Pace>,
    counters: Arc<QueryCounters>,
}

impl ReadLimits {
    /// `own`: those of the query in which the scan stands. Those of the statement that end with an error hold beside them.
    pub fn of(env: &QueryEnv, own: &[Limit]) -> Result<ReadLimits> {
        let of_statement = Limit::all(&env.settings)?;
        let others = of_statement.iter().filter(|limit| !limit.stops && !own.contains(limit));
        Ok(ReadLimits {
            most: own.iter().chain(others).map(|limit| (*limit, of_statement.contains(limit))).collect(),
            first: env.settings.block_rows()?,
            own: Default::default(),
            pace: Pace::of(env)?,
            counters: Arc::clone(&env.counters),
        })
    }

    /// Whether a limit may be near: one of bytes, or one of rows for the scans that are planned so far, with as many again for those
    /// that follow.
    pub fn is_near(&self) -> bool {
        let planned = self.counters.total_rows.load(Ordering::Relaxed);
        self.most.iter().any(|(limit, _)| !limit.of_rows || planned > limit.most / 2)
    }

    /// Counts a batch that was read; false where reading ends before it. `unread` of its rows, with their bytes, are outside of the limits.
    pub fn read(&self, rows: u64, unread: u64, bytes: u64) -> Result<bool> {
        self.counters.read_rows.fetch_add(rows, Ordering::Relaxed);
        let (rows, bytes) = (rows.saturating_sub(unread), bytes.saturating_sub(bytes / rows.max(1) * unread));
        let add = |[of_rows, of_bytes]: [&AtomicU64; 2]| {
            (of_rows.fetch_add(rows, Ordering::Relaxed), of_bytes.fetch_add(bytes, Ordering::Relaxed))
        };
        let (all, own) = (add([&self.counters.counted_rows, &self.counters.read_bytes]), add(self.own.each_ref()));
        if let Some(pace) = &self.pace {
            pace.check(&self.counters)?;
        }
        for (Limit { setting, of_rows, most: limit, stops }, is_shared) in &self.most {
            let (rows_before, bytes_before) = if *is_shared { all } else { own };
            let (what, code, before, more) = match of_rows {
                true => ("rows", Code::TooManyRows, rows_before, rows),
                false => ("bytes", Code::TooManyBytes, bytes_before, bytes),
            };
            let current = before.saturating_add(more);
            if current <= *limit {
                continue;
            }
            if *stops {
                // The batch that crosses the limit is still taken.
                if before >= *limit && own.0 >= self.first {
                    return Ok(false);
                }
                continue;
            }
            let text = format!(
                "Limit for rows or bytes to read exceeded (controlled by '{setting}' setting), max {what}: {limit}, current {what}: {current}"
            );
            return Err(Error::new(code, text));
        }
        Ok(true)
    }
}

/// Refuses a scan of more columns than max_columns_to_read.
pub fn columns(env: &QueryEnv, columns: usize) -> Result<()> {
    let limit = env.settings.u64_or(COLUMNS, 0)?;
    if limit > 0 && columns as u64 > limit {
        let text = format!("Limit for number of columns to read exceeded. Requested: {columns}, maximum: {limit}");
        return Err(Error::new(Code::TooManyColumns, text));
    }
    Ok(())
}
