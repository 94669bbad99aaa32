//! Limits of what a query reads, with ClickHouse's codes: max_rows_to_read (158), max_bytes_to_read (307), the same of a leaf of a
//! distributed query, which each query here is, and max_columns_to_read (161).

use super::QueryEnv;
use crate::engine::QueryCounters;
use olly_types::{Code, Error, Result};
use std::sync::Arc;
use std::sync::atomic::Ordering;

struct Limit {
    setting: &'static str,
    of_rows: bool,
    most: u64,
    stops: bool,
}

/// The limits of one query, and its counters. The default has none, and counts for nobody.
#[derive(Default)]
pub struct ReadLimits {
    /// Rows and bytes, 0 for any, by the names of their settings; where it `stops` reading ends, and the query goes on with what it
    /// has (`read_overflow_mode = 'break'`).
    most: Vec<Limit>,
    counters: Arc<QueryCounters>,
}

impl ReadLimits {
    pub fn of(env: &QueryEnv) -> Result<ReadLimits> {
        let mut most = Vec::new();
        for (setting, of_rows, mode) in [
            ("max_rows_to_read", true, "read_overflow_mode"),
            ("max_bytes_to_read", false, "read_overflow_mode"),
            ("max_rows_to_read_leaf", true, "read_overflow_mode_leaf"),
            ("max_bytes_to_read_leaf", false, "read_overflow_mode_leaf"),
        ] {
            let limit = env.settings.u64_or(setting, 0)?;
            if limit > 0 {
                most.push(Limit { setting, of_rows, most: limit, stops: env.settings.get(mode) == Some("break") });
            }
        }
        Ok(ReadLimits { most, counters: Arc::clone(&env.counters) })
    }

    /// Whether a limit of rows is near for the scans that are planned so far, with as many rows again for those that follow.
    pub fn is_near_rows(&self) -> bool {
        let planned = self.counters.total_rows.load(Ordering::Relaxed);
        self.most.iter().any(|limit| limit.of_rows && planned > limit.most / 2)
    }

    /// Counts a batch that was read; false where reading ends before it. `unread` of its rows are outside of the limits.
    pub fn read(&self, rows: u64, unread: u64, bytes: u64) -> Result<bool> {
        self.counters.read_rows.fetch_add(rows, Ordering::Relaxed);
        let rows = rows.saturating_sub(unread);
        let rows_before = self.counters.counted_rows.fetch_add(rows, Ordering::Relaxed);
        let bytes_before = self.counters.read_bytes.fetch_add(bytes, Ordering::Relaxed);
        for Limit { setting, of_rows, most: limit, stops } in &self.most {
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
                if before > *limit {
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
    let limit = env.settings.u64_or("max_columns_to_read", 0)?;
    if limit > 0 && columns as u64 > limit {
        let text = format!("Limit for number of columns to read exceeded. Requested: {columns}, maximum: {limit}");
        return Err(Error::new(Code::TooManyColumns, text));
    }
    Ok(())
}
