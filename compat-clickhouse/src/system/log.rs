//! `system.query_log`: the last finished queries, in memory.
//!
//! Invariant: at most `limits::QUERY_LOG_ROWS` records and [`MAX_TEXTS`] bytes of all that clients wrote into them.

use olly_query::engine::{QueryLog, QueryRecord};
use olly_query::sql::error_without_secrets;
use olly_types::{Error, TenantId, UnixNanos, limits};
use parking_lot::Mutex;
use std::collections::{BTreeMap, HashMap, VecDeque};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering::Relaxed};

/// Bytes that are kept of a query's text (ClickHouse: `log_queries_cut_to_length`), of its error, and of its settings' values.
const MAX_TEXT: usize = 100_000;
/// Bytes of the texts of all records together.
const MAX_TEXTS: usize = 32 << 20;
/// Bytes that `system.errors` keeps of the last message of each code, and of its query's id.
const MAX_LAST: usize = 1024;
/// The headers that are `http_referer` and `forwarded_for`.
pub(super) const SHOWN_HEADERS: [&str; 2] = ["referer", "x-forwarded-for"];

#[derive(Default)]
struct Records {
    /// Each with the bytes that it counts for: what still runs of its query may add names.
    all: VecDeque<(Arc<QueryRecord>, usize)>,
    text_bytes: usize,
}

/// The beginning of a text, at most `most` bytes.
fn cut(text: &str, most: usize) -> &str {
    text.get(..text.floor_char_boundary(most)).unwrap_or("")
}

/// Bytes of a record's texts.
fn text_bytes(r: &QueryRecord) -> usize {
    let settings: usize = r.settings.iter().map(|(name, value)| name.len() + value.len()).sum();
    let c = &r.client;
    let said = [&c.name, &c.address, &c.os_user, &c.hostname, &c.quota_key];
    let client: usize = said.into_iter().chain(c.headers.iter().map(|(_, value)| value)).map(String::len).sum();
    let error = r.error.as_ref().map_or(0, |e| e.message.len());
    let names = r.counters.names_bytes();
    r.query.len() + r.query_id.len() + r.user.len() + r.database.len() + client + settings + error + names
}

/// The log, and counters over all queries ever finished, by tenant.
#[derive(Default)]
pub struct Log {
    records: Mutex<Records>,
    counts: Mutex<HashMap<TenantId, Arc<Counts>>>,
    /// Of all tenants, for metrics.
    pub total: Counts,
}

/// What `system.events` adds up.
#[derive(Debug, Default)]
pub struct Counts {
    pub queries: AtomicU64,
    pub selects: AtomicU64,
    pub inserts: AtomicU64,
    pub failed: AtomicU64,
    pub read_rows: AtomicU64,
    pub read_bytes: AtomicU64,
    pub inserted_rows: AtomicU64,
    pub inserted_bytes: AtomicU64,
    pub failed_selects: AtomicU64,
    pub failed_inserts: AtomicU64,
    pub micros: AtomicU64,
    pub select_micros: AtomicU64,
    pub insert_micros: AtomicU64,
    /// By code, for `system.errors`.
    pub(super) errors: Mutex<BTreeMap<i32, Failures>>,
}

/// How many queries ended with a code, and the last of them.
#[derive(Debug)]
pub(super) struct Failures {
    pub name: &'static str,
    pub count: u64,
    pub at: UnixNanos,
    pub message: String,
    pub query_id: String,
}

impl Counts {
    fn add(&self, r: &QueryRecord) {
        let add = |to: &AtomicU64, n: u64| {
            to.fetch_add(n, Relaxed);
        };
        let (select, insert) = (u64::from(r.kind == "Select"), u64::from(r.kind == "Insert"));
        let (failed, micros) = (u64::from(r.error.is_some()), r.duration_ns / 1_000);
        add(&self.queries, 1);
        add(&self.selects, select);
        add(&self.inserts, insert);
        add(&self.failed, failed);
        add(&self.failed_selects, failed * select);
        add(&self.failed_inserts, failed * insert);
        add(&self.micros, micros);
        add(&self.select_micros, micros * select);
        add(&self.insert_micros, micros * insert);
        add(&self.read_rows, r.counters.read_rows.load(Relaxed));
        add(&self.read_bytes, r.counters.read_bytes.load(Relaxed));
        add(&self.inserted_rows, r.counters.written_rows.load(Relaxed));
        add(&self.inserted_bytes, r.counters.written_bytes.load(Relaxed));
    }

    fn add_error(&self, r: &QueryRecord, e: &Error) {
        let message = cut(&error_without_secrets(&e.message, &r.query), MAX_LAST).to_string();
        let query_id = cut(&r.query_id, MAX_LAST).to_string();
        let at = UnixNanos(r.started.0.saturating_add(r.duration_ns as i64));
        let mut errors = self.errors.lock();
        let count = errors.get(&e.code.number()).map_or(0, |before| before.count) + 1;
        errors.insert(e.code.number(), Failures { name: e.code.name(), count, at, message, query_id });
    }
}

/// A number from 0 to 1 by the query's id.
fn drawn(id: &str) -> f64 {
    let mut hasher = DefaultHasher::new();
    id.hash(&mut hasher);
    (hasher.finish() >> 11) as f64 / (1u64 << 53) as f64
}

/// Whether the query's settings let it be recorded.
pub(super) fn wanted(r: &QueryRecord) -> bool {
    let setting = |name: &str| r.settings.iter().find(|(n, _)| n == name).map(|(_, value)| value.as_str());
    let number = |name: &str| setting(name).and_then(|value| value.parse::<f64>().ok());
    let errors_alone = setting("log_queries_min_type").is_some_and(|least| least.starts_with("EXCEPTION"));
    setting("log_queries") != Some("0")
        && number("log_queries_probability").is_none_or(|chance| drawn(&r.query_id) < chance)
        && (r.error.is_some() || !errors_alone)
        && number("log_queries_min_query_duration_ms").is_none_or(|least| r.duration_ns as f64 / 1e6 >= least)
}

/// Tenants whose counts are kept apart.
const MAX_TENANTS: usize = 100_000;

impl Log {
    /// The records of a tenant, oldest first.
    pub fn of(&self, tenant: TenantId) -> Vec<Arc<QueryRecord>> {
        self.records.lock().all.iter().map(|(r, _)| r).filter(|r| r.tenant == tenant).cloned().collect()
    }

    /// The counts of a tenant.
    pub fn counts(&self, tenant: TenantId) -> Arc<Counts> {
        let mut counts = self.counts.lock();
        if counts.len() >= MAX_TENANTS && !counts.contains_key(&tenant) {
            return Arc::default();
        }
        Arc::clone(counts.entry(tenant).or_default())
    }

    /// Records held now, for the limit's metric.
    pub fn len(&self) -> usize {
        self.records.lock().all.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

impl QueryLog for Log {
    fn record(&self, mut r: QueryRecord) {
        self.total.add(&r);
        let own = self.counts(r.tenant);
        own.add(&r);
        if let Some(e) = &r.error {
            own.add_error(&r, e);
        }
        if !wanted(&r) {
            return;
        }
        // What the log does not show may be as long as a request's head.
        r.client.url = String::new();
        r.client.headers.retain(|(name, _)| SHOWN_HEADERS.contains(&name.as_str()));
        r.client.headers.shrink_to_fit();
        if r.query.len() > MAX_TEXT {
            r.query = cut(&r.query, MAX_TEXT).into();
        }
        if let Some(e) = r.error.as_mut().filter(|e| e.message.len() > MAX_TEXT) {
            e.message = cut(&e.message, MAX_TEXT).into();
        }
        let mut left = MAX_TEXT;
        for (_, value) in &mut r.settings {
            if value.len() > left {
                *value = cut(value, left).into();
            }
            left -= value.len();
        }
        let bytes = text_bytes(&r);
        let mut records = self.records.lock();
        records.text_bytes += bytes;
        records.all.push_back((Arc::new(r), bytes));
        while records.all.len() as u64 > limits::QUERY_LOG_ROWS || records.text_bytes > MAX_TEXTS {
            let Some((_, old)) = records.all.pop_front() else { break };
            records.text_bytes -= old;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_query::engine::ClientInfo;
    use olly_types::Code;

    fn plain() -> QueryRecord {
        QueryRecord {
            query_id: "id".into(),
            tenant: TenantId(0),
            user: "default".into(),
            database: "default".into(),
            query: "".into(),
            kind: "Select",
            started: UnixNanos(0),
            duration_ns: 0,
            counters: Arc::default(),
            peak_memory: 0,
            client: ClientInfo::default(),
            settings: Vec::new(),
            error: None,
            began: false,
        }
    }

    #[test]
    fn the_names_of_tables_count() {
        let record = plain();
        (0..100).for_each(|n| record.counters.uses("default", &format!("{n:0200}")));
        assert!(text_bytes(&record) > 100 * 200);
    }

    #[test]
    fn what_clients_write_is_bounded() {
        let log = Log::default();
        let long = "é".repeat(1 << 20);
        for _ in 0..200 {
            log.record(QueryRecord {
                query: long.as_str().into(),
                client: ClientInfo {
                    url: long.clone(),
                    headers: vec![("a".into(), long.clone())],
                    ..ClientInfo::default()
                },
                settings: ["log_comment", "session_timezone"].map(|n| (n.to_string(), long.clone())).into(),
                error: Some(Error::new(Code::SyntaxError, long.clone())),
                ..plain()
            });
        }
        let kept = log.of(TenantId(0));
        let bytes: usize = kept.iter().map(|r| text_bytes(r)).sum();
        assert!(bytes <= MAX_TEXTS && bytes > MAX_TEXTS / 2, "{bytes}");
        assert!(kept.iter().all(|r| r.client.url.is_empty() && r.client.headers.is_empty()));
        assert!(kept.iter().all(|r| r.settings.iter().map(|(_, v)| v.len()).sum::<usize>() <= MAX_TEXT));
        assert_eq!(log.total.failed.load(Relaxed), 200);
        let counts = log.counts(TenantId(0));
        let errors: Vec<_> = counts.errors.lock().values().map(|e| (e.count, e.message.len())).collect();
        assert_eq!(errors, [(200, MAX_LAST)]);
    }
}
