//! Records that are refused while the rest of their request is kept (OTLP partial success), by reason.

use super::wire::Malformed;
use olly_types::port::{Cause, Violation};
use olly_types::text::{DateTimeOutput, Zone, write_datetime};
use std::collections::BTreeSet;
use std::fmt::Write;

/// Why a record was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[repr(usize)]
pub enum Reason {
    TooOld,
    TooNew,
    TimeOutOfRange,
    TraceId,
    SpanId,
    AttributeKeyTooLong,
    RowTooLarge,
    NestedTooDeep,
    TooManyPartitions,
    Constraint,
    Uncomputable,
    View,
    PartitionKeyTooLong,
}

impl Reason {
    pub const ALL: [Reason; 13] = [
        Reason::TooOld,
        Reason::TooNew,
        Reason::TimeOutOfRange,
        Reason::TraceId,
        Reason::SpanId,
        Reason::AttributeKeyTooLong,
        Reason::RowTooLarge,
        Reason::NestedTooDeep,
        Reason::TooManyPartitions,
        Reason::Constraint,
        Reason::Uncomputable,
        Reason::View,
        Reason::PartitionKeyTooLong,
    ];

    /// The `reason` label of the metric.
    pub fn label(self) -> &'static str {
        match self {
            Reason::TooOld => "too_old",
            Reason::TooNew => "too_new",
            Reason::TimeOutOfRange => "time_out_of_range",
            Reason::TraceId => "trace_id",
            Reason::SpanId => "span_id",
            Reason::AttributeKeyTooLong => "attribute_key_too_long",
            Reason::RowTooLarge => "row_too_large",
            Reason::NestedTooDeep => "nested_too_deep",
            Reason::TooManyPartitions => "too_many_partitions",
            Reason::Constraint => "constraint",
            Reason::Uncomputable => "uncomputable",
            Reason::View => "view",
            Reason::PartitionKeyTooLong => "partition_key_too_long",
        }
    }

    /// What the sender is told.
    pub fn text(self) -> &'static str {
        match self {
            Reason::TooOld => "the time is older than the retention of the table",
            Reason::TooNew => "the time is more than 24 hours in the future",
            Reason::TimeOutOfRange => "a time is beyond 2262-04-11 (64-bit nanoseconds)",
            Reason::TraceId => "trace_id is not 16 bytes",
            Reason::SpanId => "span_id is not 8 bytes",
            Reason::AttributeKeyTooLong => "an attribute key is longer than 1024 bytes",
            Reason::RowTooLarge => "the record is larger than 16 MiB",
            Reason::NestedTooDeep => "a value is nested deeper than 64 levels (about 30 in JSON)",
            Reason::TooManyPartitions => "the request has records of more than 100 days",
            Reason::Constraint => "a CHECK does not hold",
            Reason::Uncomputable => "a CHECK, a TTL or a default cannot be computed",
            Reason::View => "a materialized view fails for them, or for records beside them",
            Reason::PartitionKeyTooLong => "the partition key is too long",
        }
    }
}

/// Why a record, or the whole request, cannot be decoded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fault {
    Request(Malformed),
    Row(Reason),
}

impl From<Malformed> for Fault {
    fn from(m: Malformed) -> Fault {
        Fault::Request(m)
    }
}

/// Refused records of a request, by reason.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Rejections {
    counts: [u64; Reason::ALL.len()],
    /// The time of the first one, in nanoseconds, where that is the reason.
    times: [Option<i64>; Reason::ALL.len()],
    /// Those of [`Reason::Constraint`], each with its table.
    constraints: BTreeSet<String>,
    /// The error of the first one, with its table, where that is the reason.
    errors: [Option<String>; Reason::ALL.len()],
}

impl Rejections {
    pub fn add(&mut self, reason: Reason, rows: u64) {
        if let Some(n) = self.counts.get_mut(reason as usize) {
            *n += rows;
        }
    }
    /// One that is refused for its time. The sender is told how that was read: seconds sent for nanoseconds are in 1970.
    pub fn add_timed(&mut self, reason: Reason, nanos: i64) {
        self.add(reason, 1);
        if let Some(first) = self.times.get_mut(reason as usize) {
            *first = first.or(Some(nanos));
        }
    }
    pub fn add_violation(&mut self, Violation { table, cause, rows }: Violation) {
        match cause {
            Cause::Check(constraint) => {
                self.add(Reason::Constraint, rows);
                self.constraints.insert(format!("`{constraint}` of {table}"));
            }
            Cause::Error(error) => self.add_failed(Reason::Uncomputable, rows, &table, &error),
            Cause::View(error) => self.add_failed(Reason::View, rows, &table, &error),
            Cause::PartitionKey(error) => self.add_failed(Reason::PartitionKeyTooLong, rows, &table, &error),
        }
    }
    fn add_failed(&mut self, reason: Reason, rows: u64, table: &str, error: &str) {
        self.add(reason, rows);
        if let Some(first) = self.errors.get_mut(reason as usize) {
            // It may quote the whole of a value.
            first.get_or_insert_with(|| format!("the first in {table}: {error:.500}"));
        }
    }
    pub fn count(&self, reason: Reason) -> u64 {
        self.counts.get(reason as usize).copied().unwrap_or(0)
    }
    pub fn total(&self) -> u64 {
        self.counts.iter().sum()
    }
    /// The text of the partial success: every reason with its count.
    pub fn message(&self) -> String {
        let mut out = String::new();
        for reason in Reason::ALL {
            let n = self.count(reason);
            if n > 0 {
                let _ = write!(out, "{}{n} rejected: {}", if out.is_empty() { "" } else { "; " }, reason.text());
            }
            if let Some(nanos) = self.times.get(reason as usize).copied().flatten() {
                let mut time = Vec::new();
                write_datetime(nanos.div_euclid(1_000_000_000), Zone::Utc, DateTimeOutput::Simple, &mut time);
                let time = String::from_utf8_lossy(&time);
                let _ = write!(out, " (the first has {nanos} nanoseconds since 1970: {time} UTC)");
            }
            for constraint in self.constraints.iter().filter(|_| reason == Reason::Constraint) {
                let _ = write!(out, " ({constraint})");
            }
            if let Some(error) = self.errors.get(reason as usize).and_then(Option::as_ref) {
                let _ = write!(out, " ({error})");
            }
        }
        out
    }
}
