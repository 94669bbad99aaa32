//! What the server alone knows for the tables of `system`, under ClickHouse's names.
//!
//! Invariant: figures are read where `/metrics` reads them, and nothing is counted here. No setting that is shown holds a secret.

use crate::config::Config;
use crate::console::ConsoleState;
use crate::memory::Resident;
use crate::run::FINISH;
use olly_compat_clickhouse::http::KEEP_ALIVE;
use olly_compat_clickhouse::system::{Figures, ServerSetting};
use olly_raft::GroupMetrics;
use olly_types::limits;
use std::path::Path;

/// Those of now; none before the node is ready.
pub fn figures(state: &ConsoleState) -> Figures {
    let Some(parts) = state.parts() else { return Figures::default() };
    let (node, resident, listeners) = (parts.node.metrics(), Resident::read(), parts.connections.by_listener());
    let sum = |of: fn(&GroupMetrics) -> u64| node.groups.iter().map(of).sum::<u64>();
    let open = |listener: &str| listeners.get(listener).map_or(0, |n| *n as u64);
    let (rows, bytes) = parts.ingest.inserted();
    Figures {
        metrics: vec![
            ("TCPConnection", open("clickhouse-native"), "Open connections of the native protocol"),
            ("HTTPConnection", open("clickhouse-http"), "Open connections of the HTTP interface"),
            ("OTLPConnection", open("otlp-grpc") + open("otlp-http"), "Open connections of senders of telemetry"),
            ("MemoryTracking", state.budget.used(), "Bytes reserved of the memory budget"),
            ("PartsActive", sum(|g| g.parts), "Parts on this node"),
            ("MemtableRows", sum(|g| g.memtable_rows), "Rows that are in the log and in memory only"),
            ("BackgroundJobs", sum(|g| g.jobs), "Flushes, merges and drops that wait or run"),
            ("WALBytes", node.wal_bytes, "Bytes of the write-ahead log's segments"),
            ("WriteQueueBytes", node.queue_bytes, "Bytes of requests that wait or are in flight"),
        ],
        asynchronous: vec![
            ("MemoryResident", resident.now, "Bytes of the process' resident set"),
            ("MemoryResidentMax", resident.peak, "The largest resident set since the start"),
        ],
        events: vec![
            ("InsertedRows", rows, "Rows inserted to all tables, by INSERT and by OTLP"),
            ("InsertedBytes", bytes, "Bytes of inserted rows as columns in memory"),
            ("Merge", sum(|g| g.merges), "Merges done since the start"),
            ("RejectedInserts", node.refused_debt, "Writes refused because too many parts wait for merges"),
        ],
    }
}

/// The settings that ClickHouse's server has too. `connections`: as many as the process has files for; `spill` and `files`: the folders
/// of what queries spill and of `file()`.
pub fn settings(config: &Config, connections: usize, spill: &Path, files: &Path) -> Vec<ServerSetting> {
    let number = |name, type_name, value: u64, default: u64, description| ServerSetting {
        name,
        type_name,
        value: value.to_string(),
        default: default.to_string(),
        description,
    };
    // ClickHouse's end in a slash.
    let folder = |name, path: &Path, description| {
        let whole = path.canonicalize().unwrap_or_else(|_| path.to_path_buf());
        let value = whole.join("").display().to_string();
        ServerSetting { name, type_name: "String", value, default: String::new(), description }
    };
    let (queries, idle, finish) = (limits::RUNNING_QUERIES, KEEP_ALIVE.as_secs(), FINISH.as_secs());
    vec![
        folder("path", &config.data, "The data folder (--data)"),
        folder("tmp_path", spill, "Where sorts and aggregations spill"),
        folder("user_files_path", files, "Where file() reads and writes"),
        number("max_server_memory_usage", "UInt64", config.memory, limits::MEMORY_BUDGET, "The budget (--memory)"),
        number("max_connections", "Int32", connections as u64, limits::CONNECTIONS, "Of all protocols together"),
        number("max_concurrent_queries", "UInt64", queries, queries, "Queries that run at once"),
        number("keep_alive_timeout", "Seconds", idle, idle, "How long an idle HTTP connection is kept"),
        number("shutdown_wait_unfinished", "UInt64", finish, finish, "Seconds that queries may go on after a stop"),
    ]
}
