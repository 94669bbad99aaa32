//! Limits of what a query reads, with ClickHouse's codes: max_rows_to_read (158), max_bytes_to_read (307), the same of a leaf of a
//! distributed query, which each query here is, max_columns_to_read (161), and how slowly it may read (160).

use super::QueryEnv;
use crate::engine::{QueryCounters, Settings};
use crate::plan::Scan;
use olly_types::port::Clock;
use olly_types::{Code, Error, Result};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// The most rows or bytes that all scans of a statement may have read while one goes on.
#[derive(Clone, Copy, Debug)]
pub struct Limit {
    setting: &'static str,
    of_rows: bool,
    most: u64,
    /// Reading ends there, and the query goes on with what it has (`read_overflow_mode = 'break'`).
    stops: bool,
}

/// The settings of each limit: how much, whether that is rows, and what happens beyond it.
const LIMITS: [(&str, bool, &str); 4] = [
    ("max_rows_to_read", true, "read_overflow_mode"),
    ("max_bytes_to_read", false, "read_overflow_mode"),
    ("max_rows_to_read_leaf", true, "read_overflow_mode_leaf"),
    ("max_bytes_to_read_leaf", false, "read_overflow_mode_leaf"),
];

impl Limit {
    /// Those of the scans of a query.
    pub fn all(settings: &Settings) -> Result<Vec<Limit>> {
        let mut all = Vec::new();
        for (setting, of_rows, mode) in LIMITS {
            let most = settings.u64_or(setting, 0)?;
            all.extend((most > 0).then(|| Limit {
                setting,
                of_rows,
                most,
                stops: settings.get(mode) == Some("break"),
            }));
        }
        Ok(all)
    }

    /// Those of a scan. One that wants the first rows by its key is not stopped: it may read them last, where ClickHouse begins with them.
    pub fn of_scan(scan: &Scan) -> Result<Vec<Limit>> {
        Ok(Limit::all(&scan.settings)?.into_iter().filter(|limit| !(limit.stops && scan.is_cut_by_key)).collect())
    }

    /// Whether so many rows may be within it.
    pub fn allows(&self, rows: usize) -> bool {
        rows as u64 <= self.most
    }

    /// Whether a setting belongs to one of them.
    pub fn reads(name: &str) -> bool {
        LIMITS.iter().any(|(setting, _, mode)| name == *setting || name == *mode)
    }

    /// Refuses a query inside of another that loosens one of its limits, or gives it another mode: whether the outer one still holds
    /// then depends in ClickHouse on where the query stands.
    pub fn are_kept(outside: &Settings, inside: &Settings) -> Result<()> {
        let own = Limit::all(inside)?;
        let is_kept = |a: &Limit| own.iter().any(|b| (a.setting, a.stops) == (b.setting, b.stops) && b.most <= a.most);
        Limit::all(outside)?.iter().find(|limit| !is_kept(limit)).map_or(Ok(()), |Limit { setting, .. }| {
            Err(Error::unsupported(format!("a higher {setting}, or another mode for it, in a part of the statement")))
        })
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

/// The limits of one query, and its counters. The default has none, and counts for nobody.
#[derive(Default)]
pub struct ReadLimits {
    most: Vec<Limit>,
    pace: Option<Pace>,
    counters: Arc<QueryCounters>,
}

impl ReadLimits {
    pub fn of(env: &QueryEnv, most: Vec<Limit>) -> Result<ReadLimits> {
        Ok(ReadLimits { most, pace: Pace::of(env)?, counters: Arc::clone(&env.counters) })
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
        if let Some(pace) = &self.pace {
            pace.check(&self.counters)?;
        }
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
                if before >= *limit {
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
