//! Settings, functions, formats, running and finished queries.

use super::{Table, Tables, date, flag, s, seconds, u};
use crate::native::REVISION;
use crate::service::version_of;
use olly_query::engine::{
    ClientInfo, HttpMethod, Phase, QueryCounters, QueryRecord, SystemContext, Used, UsedNames, write_path,
};
use olly_query::settings::{Effect, Tier};
use olly_query::sql::{error_without_secrets, without_secrets};
use olly_types::{Error, Result, Value};
use std::collections::BTreeSet;
use std::net::{IpAddr, SocketAddr};
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;

pub(super) const TABLES: &[Table] = &[
    Table {
        name: "settings",
        filled: "name value changed description min max disallowed_values readonly type default alias_for \
                 is_obsolete tier",
        rows: settings,
    },
    Table {
        name: "functions",
        filled: "name is_aggregate case_insensitive alias_to create_query origin description syntax arguments \
                 parameters returned_value examples introduced_in categories deterministic higher_order",
        rows: functions,
    },
    Table {
        name: "formats",
        filled: "name is_input is_output supports_parallel_parsing supports_parallel_formatting is_tty_friendly \
                 content_type",
        rows: formats,
    },
    Table { name: "processes", filled: PROCESSES, rows: processes },
    Table { name: "query_log", filled: QUERY_LOG, rows: query_log },
    Table {
        name: "users",
        filled: "name id storage auth_type auth_params valid_until auth_grants host_ip host_names \
                 host_names_regexp host_names_like default_roles_all default_roles_list default_roles_except \
                 grantees_any grantees_list grantees_except default_database",
        rows: |_, cx| Ok(vec![vec![s(&cx.session.tenant.user)]]),
    },
    Table { name: "errors", filled: "name code value last_error_time last_error_message query_id", rows: errors },
    Table { name: "build_options", filled: "name value", rows: build_options },
];

const PROCESSES: &str = "is_initial_query user query_id address port initial_user initial_query_id interface \
client_name http_user_agent os_user client_hostname client_revision client_version_major client_version_minor \
client_version_patch http_method http_referer forwarded_for quota_key initial_address initial_port \
elapsed is_cancelled read_rows read_bytes total_rows_approx written_rows written_bytes \
memory_usage peak_memory_usage query normalized_query_hash query_kind ProfileEvents Settings current_database";

const QUERY_LOG: &str = "hostname type event_date event_time event_time_microseconds query_start_time \
query_start_time_microseconds query_duration_ms read_rows read_bytes written_rows written_bytes result_rows \
result_bytes memory_usage current_database query normalized_query_hash query_kind databases tables exception_code \
exception stack_trace is_initial_query user query_id address port initial_user initial_query_id interface \
client_name http_user_agent os_user client_hostname client_revision client_version_major client_version_minor \
client_version_patch http_method http_referer forwarded_for quota_key initial_address initial_port \
initial_query_start_time initial_query_start_time_microseconds revision \
log_comment ProfileEvents Settings columns partitions views \
used_functions used_aggregate_functions used_aggregate_function_combinators used_sql_user_defined_functions \
used_table_functions used_dictionaries used_data_type_families used_formats used_storages used_database_engines";

fn settings(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    // 1 lets nothing change, 2 all but itself.
    let readonly = cx.settings.u64_or("readonly", 0)?;
    Ok(olly_query::settings::all()
        .iter()
        .map(|r| {
            let changed = cx.settings.get(olly_query::settings::kept_name(r.name));
            let default = if r.default == "auto" && r.type_name == "MaxThreads" {
                format!("auto({})", cx.engine.facts.threads)
            } else {
                r.default.to_string()
            };
            let effect = match r.effect {
                Effect::Works => String::new(),
                Effect::Accepted => " (accepted without effect)".into(),
                Effect::DefaultOnly => " (only the default is supported)".into(),
                Effect::Only(values) => format!(" (only {} are supported)", values.join(", ")),
            };
            vec![
                s(r.name),
                s(changed.unwrap_or(&default)),
                flag(changed.is_some()),
                s(format!("{}{effect}", r.description).trim_start()),
                Value::Null,
                Value::Null,
                Value::Array([].into()),
                flag(readonly == 1 || (readonly > 1 && r.name == "readonly")),
                s(r.type_name),
                s(&default),
                s(r.alias_for),
                flag(r.tier == Tier::Obsolete),
                Value::Int(r.tier as i64),
            ]
        })
        .collect())
}

fn functions(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    let mut row = |name: &str, aggregate, (any_case, alias): (bool, &str), text: [&str; 4], deterministic, lambda| {
        let [description, syntax, examples, category] = text;
        out.push(vec![
            s(name),
            flag(aggregate),
            flag(any_case),
            s(alias),
            s(""),
            Value::Int(0),
            s(description),
            s(syntax),
            s(""),
            s(""),
            s(""),
            s(examples),
            s(""),
            s(category),
            deterministic,
            lambda,
        ]);
    };
    let names: std::collections::HashMap<&str, olly_query::func::page::Name> =
        olly_query::func::page::names().into_iter().map(|n| (n.name, n)).collect();
    let rules = |name: &str| names.get(name).map_or((false, ""), |n| (n.case_insensitive, n.alias_to));
    for f in olly_query::func::registry::public() {
        let examples = f.examples.join("\n");
        let family = format!("{:?}", f.family);
        let text = [f.description, f.syntax, examples.as_str(), family.as_str()];
        let higher = flag(f.lambda_parameters.is_some());
        let deterministic = !olly_query::ddl::is_volatile(f.name);
        row(f.name, false, rules(f.name), text, flag(deterministic), higher.clone());
        for alias in f.aliases {
            row(alias, false, rules(alias), text, flag(deterministic), higher.clone());
        }
    }
    for b in olly_query::func::bound::functions() {
        row(b.name, false, rules(b.name), [b.description, b.syntax, "", "Other"], flag(b.deterministic), flag(false));
    }
    for a in olly_query::agg::registry::all() {
        let examples = a.examples.join("\n");
        let text = [a.description, a.syntax, examples.as_str(), "Aggregate"];
        row(a.name, true, rules(a.name), text, Value::Null, flag(false));
        for alias in a.aliases {
            row(alias, true, rules(alias), text, Value::Null, flag(false));
        }
    }
    for (name, lambda) in cx.engine.catalog.functions() {
        let own = without_secrets(&olly_query::ddl::create_function_text(&name, &lambda));
        let text = |place| match place {
            0 => s(&name),
            4 => s(&own),
            1 | 2 => flag(false),
            5 => Value::Int(1),
            14 | 15 => Value::Null,
            _ => s(""),
        };
        out.push((0..16).map(text).collect());
    }
    out.sort_by(|a, b| {
        let name = |r: &Vec<Value>| r.first().and_then(Value::as_bytes).map(<[u8]>::to_vec);
        name(a).cmp(&name(b))
    });
    Ok(out)
}

fn formats(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    Ok(crate::format::FORMATS
        .iter()
        .map(|f| {
            let text = f.content_type != "application/octet-stream";
            vec![s(f.name), flag(f.input), flag(f.output), flag(false), flag(false), flag(text), s(f.content_type)]
        })
        .collect())
}

fn processes(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let uptime = cx.engine.clock.uptime();
    let n = |a: &std::sync::atomic::AtomicU64| u(a.load(Relaxed));
    Ok(cx
        .engine
        .processes
        .list(cx.session.tenant.tenant)
        .into_iter()
        .map(|p| {
            let (r, c) = (&p.record, &p.record.counters);
            let mut row = client(&r.client, &r.user, &r.query_id).to_vec();
            row.extend([
                Value::Float((uptime - p.uptime).max(0) as f64 / 1e9),
                flag(p.cancel.is_cancelled()),
                n(&c.read_rows),
                n(&c.read_bytes),
                n(&c.total_rows),
                n(&c.written_rows),
                n(&c.written_bytes),
                Value::Int(p.memory.used() as i64),
                Value::Int(p.memory.peak() as i64),
                s(without_secrets(&r.query)),
                u(olly_query::func::normalize::hash(r.query.as_bytes(), false)),
                s(r.kind),
                events_of(r.kind, c),
                pairs(&r.settings),
                s(&r.database),
            ]);
            row
        })
        .collect())
}

/// What happened to a query, as ClickHouse numbers it: it began, it ended, it failed before it began, it failed then.
fn happened(r: &QueryRecord) -> Vec<i64> {
    let all = match (r.began, &r.error) {
        (true, None) => vec![1, 2],
        (true, Some(_)) => vec![1, 4],
        (false, _) => vec![3],
    };
    let least = match r.settings.iter().find(|(n, _)| n == "log_queries_min_type").map(|(_, v)| v.as_str()) {
        Some("QUERY_FINISH") => 2,
        Some("EXCEPTION_BEFORE_START") => 3,
        Some("EXCEPTION_WHILE_PROCESSING") => 4,
        _ => 1,
    };
    all.into_iter().filter(|event| *event >= least).collect()
}

fn query_log(t: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let host = &cx.engine.facts.host_name;
    let row = |r: &QueryRecord, event: i64| {
        let c = &r.counters;
        // Nothing was done when it began.
        let began = event == 1;
        let n = |a: &std::sync::atomic::AtomicU64| u(if began { 0 } else { a.load(Relaxed) });
        let duration = if began { 0 } else { r.duration_ns };
        let end = olly_types::UnixNanos(r.started.0.saturating_add(duration as i64));
        let error = r.error.as_ref().filter(|_| !began);
        let told = |e: &Error| Error::new(e.code, error_without_secrets(&e.message, &r.query)).to_string();
        let used = c.tables();
        let mut databases: Vec<String> = used.iter().map(|(database, _)| path(&[&**database])).collect();
        databases.dedup();
        let comment = r.settings.iter().find(|(n, _)| n == "log_comment").map_or("", |(_, v)| v.as_str());
        let mut row = vec![
            s(host),
            Value::Int(event),
            date(end),
            seconds(end),
            Value::Int(end.0.div_euclid(1_000)),
            seconds(r.started),
            Value::Int(r.started.0.div_euclid(1_000)),
            u(duration / 1_000_000),
            n(&c.read_rows),
            n(&c.read_bytes),
            n(&c.written_rows),
            n(&c.written_bytes),
            n(&c.result_rows),
            n(&c.result_bytes),
            u(if began { 0 } else { r.peak_memory }),
            s(&r.database),
            s(without_secrets(&r.query)),
            u(olly_query::func::normalize::hash(r.query.as_bytes(), false)),
            s(r.kind),
            list(databases),
            list(used.iter().map(|(database, table)| path(&[&**database, &**table]))),
            Value::Int(error.map_or(0, |e| i64::from(e.code.number()))),
            s(error.map(told).unwrap_or_default()),
            s(""),
        ];
        row.extend(client(&r.client, &r.user, &r.query_id));
        row.extend([seconds(r.started), Value::Int(r.started.0.div_euclid(1_000)), u(REVISION)]);
        let events = if began { Value::Map([].into()) } else { events_of(r.kind, c) };
        row.extend([s(comment), events, pairs(&r.settings)]);
        row.extend([Used::Column, Used::Partition, Used::View].map(|what| list(c.used.names(what))));
        if !began {
            row.extend(used_of(&c.used));
        }
        row
    };
    // In this order: a query is recorded before it leaves the list, so none is missed in between.
    let running = cx.engine.processes.list(cx.session.tenant.tenant);
    let records = t.log.of(cx.session.tenant.tenant);
    let mut rows: Vec<_> = records.iter().flat_map(|r| happened(r).into_iter().map(|event| row(r, event))).collect();
    // In ClickHouse a query does not find itself either: its start is not flushed yet.
    for r in running.into_iter().map(|p| p.record).filter(|r| *r.query_id != *cx.context.query_id) {
        let has_ended = records.iter().any(|ended| Arc::ptr_eq(&ended.counters, &r.counters));
        if !has_ended && super::log::wanted(&r) && happened(&r).contains(&1) {
            rows.push(row(&r, 1));
        }
    }
    Ok(rows)
}

fn list<T: AsRef<str>>(names: impl IntoIterator<Item = T>) -> Value {
    Value::Array(names.into_iter().map(s).collect())
}

fn path(parts: &[&str]) -> String {
    let mut text = String::new();
    write_path(&mut text, parts);
    text
}

/// The log's columns from `used_functions` on.
fn used_of(used: &UsedNames) -> [Value; 10] {
    let (aggregates, combinators) = used.aggregates();
    let formats = used.names(Used::Format).into_iter().filter_map(|name| crate::format::find(&name));
    [
        list(used.functions()),
        list(aggregates),
        list(combinators),
        list(used.names(Used::CreatedFunction)),
        list(used.names(Used::TableFunction)),
        list(used.names(Used::Dictionary)),
        list(used.type_families()),
        list(formats.map(|format| format.name).collect::<BTreeSet<_>>()),
        list(used.names(Used::TableEngine)),
        list(used.names(Used::DatabaseEngine)),
    ]
}

/// Who asked, as the process list and the log have it: their columns from `is_initial_query` to `initial_port`.
fn client(c: &ClientInfo, user: &str, query_id: &str) -> [Value; 22] {
    let address: Option<SocketAddr> = c.address.parse().ok();
    let bytes = address.map_or([0; 16], |a| match a.ip() {
        IpAddr::V4(ip) => ip.to_ipv6_mapped().octets(),
        IpAddr::V6(ip) => ip.octets(),
    });
    let port = address.map_or(0, |a| a.port());
    // Where another server asks, its own client's address is not kept.
    let (initial_address, initial_port) = if c.initial.is_none() { (bytes, port) } else { ([0; 16], 0) };
    let http = c.interface == "HTTP";
    let (initial_user, initial_id) =
        c.initial.as_ref().map_or((user, query_id), |(user, id)| (user.as_str(), id.as_str()));
    // Members of the column's Enum.
    let method = match c.http_method {
        HttpMethod::Unknown => 0,
        HttpMethod::Get => 1,
        HttpMethod::Post => 2,
        HttpMethod::Head => 6,
    };
    let header = |wanted: &str| s(c.headers.iter().find(|(name, _)| name == wanted).map_or("", |(_, v)| v.as_str()));
    let [referer, forwarded_for] = super::log::SHOWN_HEADERS.map(header);
    [
        flag(c.initial.is_none()),
        s(user),
        s(query_id),
        Value::bytes(bytes),
        u(port),
        s(initial_user),
        s(initial_id),
        Value::Int(if http { 2 } else { i64::from(c.is_native()) }),
        s(if http { "" } else { &c.name }),
        s(if http { &c.name } else { "" }),
        s(&c.os_user),
        s(&c.hostname),
        u(c.version.revision),
        u(c.version.major),
        u(c.version.minor),
        u(c.version.patch),
        Value::Int(method),
        referer,
        forwarded_for,
        s(&c.quota_key),
        Value::bytes(initial_address),
        u(initial_port),
    ]
}

fn pairs(all: &[(String, String)]) -> Value {
    Value::Map(all.iter().map(|(name, value)| (s(name), s(value))).collect())
}

/// The events of one query: those that `system.events` adds up, and of a SELECT the time of its phases.
fn events_of(kind: &str, c: &QueryCounters) -> Value {
    let all = [
        ("Query", 1),
        ("SelectQuery", u64::from(kind == "Select")),
        ("InsertQuery", u64::from(kind == "Insert")),
        ("SelectedRows", c.read_rows.load(Relaxed)),
        ("SelectedBytes", c.read_bytes.load(Relaxed)),
        ("InsertedRows", c.written_rows.load(Relaxed)),
        ("InsertedBytes", c.written_bytes.load(Relaxed)),
    ];
    let phases = Phase::ALL.map(|phase| (phase.event(), c.spent(phase).as_micros() as u64));
    let all = all.into_iter().chain(phases.into_iter().filter(|_| kind == "Select"));
    Value::Map(all.filter(|(_, count)| *count > 0).map(|(name, count)| (s(name), u(count))).collect())
}

fn errors(t: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let counts = t.log.counts(cx.session.tenant.tenant);
    let errors = counts.errors.lock();
    let rows = errors.iter().map(|(code, e)| {
        vec![s(e.name), Value::Int(i64::from(*code)), u(e.count), seconds(e.at), s(&e.message), s(&e.query_id)]
    });
    Ok(rows.collect())
}

/// Three digits for each part: 25.8.1 is 25008001.
pub(super) fn version_integer(cx: &SystemContext<'_>) -> u64 {
    let (major, minor, patch) = version_of(cx.engine.facts.version);
    (major * 1_000 + minor) * 1_000 + patch
}

fn build_options(_: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let (major, minor, patch) = version_of(cx.engine.facts.version);
    let rows = [
        ("VERSION_FULL", format!("OllyStack {}", env!("CARGO_PKG_VERSION"))),
        ("VERSION_DESCRIBE", cx.engine.facts.version.to_string()),
        ("VERSION_INTEGER", version_integer(cx).to_string()),
        ("VERSION_MAJOR", major.to_string()),
        ("VERSION_MINOR", minor.to_string()),
        ("VERSION_PATCH", patch.to_string()),
        ("VERSION_STRING", cx.engine.facts.version.to_string()),
        ("VERSION_REVISION", REVISION.to_string()),
        ("SYSTEM", std::env::consts::OS.to_string()),
        ("SYSTEM_PROCESSOR", std::env::consts::ARCH.to_string()),
        ("BUILD_TYPE", if cfg!(debug_assertions) { "Debug" } else { "Release" }.to_string()),
    ];
    Ok(rows.into_iter().map(|(n, v)| vec![s(n), s(v)]).collect())
}
