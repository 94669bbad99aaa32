//! Scans of real parts: what conditions leave out, and that answers are those of scans that leave nothing out.

use crate::support::{Db, lines};
use olly_env::Env;
use olly_query::engine::{Block, Engine, Execution, QueryText, Session, Shared, SystemContext, SystemTables};
use olly_storage::shard::{Lane, LogPosition, Shard, ShardOptions};
use olly_types::budget::Budget;
use olly_types::command::{Command, Entry, Request};
use olly_types::port::{CatalogView, PartInfo, SnapshotSource, TableSnapshot, TenantCtx};
use olly_types::{Code, Error, GroupId, LogIndex, Result, TableId, TenantId, Type, UnixNanos};
use proptest::prelude::*;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The rows of a store in memory, in parts of small granules.
struct Parts(Arc<Shard>);

impl SnapshotSource for Parts {
    fn snapshot(&self, tenant: TenantId, table: TableId) -> Result<Arc<dyn TableSnapshot>> {
        Ok(self.0.snapshot(tenant, table)?)
    }
    fn parts(&self) -> Vec<PartInfo> {
        self.0.parts()
    }
    fn tenants(&self, table: TableId) -> BTreeSet<TenantId> {
        self.0.tenants(table).into_iter().collect()
    }
    fn totals(&self, tenant: TenantId, table: TableId) -> Option<(u64, u64)> {
        self.0.totals(tenant, table)
    }
    fn totals_of_all(&self, table: TableId) -> Option<(u64, u64)> {
        self.0.totals_of_all(table)
    }
}

/// Rows per granule.
const GRANULE: usize = 16;

/// What was written to `db`, as flushed parts; `db` itself reads everything always and is what answers are held against.
fn parts_of(db: &Db) -> (Engine, Arc<Session>) {
    let env = Env::sim(1);
    let mut options = ShardOptions::new(&Budget::root(512 << 20));
    options.granule_rows = GRANULE;
    let shard = Shard::open(&env, "groups/1", GroupId(1), options).unwrap();
    let mut index = 0;
    let mut apply = |tenant, command| {
        let at = LogPosition { index: LogIndex(index), term: 1, leader: 1 };
        shard.apply(at, &Entry { tenant, proposed_at: UnixNanos(1_780_272_000_000_000_000), command }).unwrap();
        index += 1;
    };
    let tables = db.store.tables("default");
    for table in &tables {
        apply(TenantId(0), Command::RegisterSchema(Arc::clone(table)));
    }
    for block in db.store.written() {
        let request = Request { id: None, sections: block.sections, positions: Vec::new() };
        apply(block.tenant, Command::Write { requests: vec![request] });
    }
    for table in &tables {
        apply(TenantId(0), Command::Flush { table: table.id });
    }
    while shard.run_job(Lane::Flush).unwrap() {}
    let s = db.engine.shared();
    let engine = Engine::new(Shared {
        catalog: Arc::clone(&s.catalog),
        proposer: Arc::clone(&s.proposer),
        snapshots: Arc::new(Parts(shard)),
        clock: Arc::clone(&s.clock),
        budget: Arc::clone(&s.budget),
        whole_budget: Arc::clone(&s.whole_budget),
        sessions: Arc::clone(&s.sessions),
        mutations: Arc::default(),
        parts: Arc::default(),
        dictionaries: Arc::default(),
        turns: Arc::default(),
        of_all: None,
        processes: Arc::clone(&s.processes),
        system: Arc::clone(&s.system),
        log: Arc::clone(&s.log),
        spill: s.spill.clone(),
        runtime: s.runtime.clone(),
        facts: s.facts.clone(),
    });
    let session = Arc::new(Session::new(TenantCtx { tenant: TenantId(0), user: "default".into() }, "default"));
    (engine, session)
}

fn run(db: &Db, engine: &Engine, session: &Arc<Session>, sql: &str) -> Result<Vec<String>> {
    db.block_on(async {
        let query = QueryText { sql: sql.as_bytes().to_vec(), ..QueryText::default() };
        let mut out = Vec::new();
        if let Execution::Rows(mut rows) = engine.execute(session, query).await? {
            while let Some(block) = rows.next().await? {
                out.push(block);
            }
        }
        Ok(lines(&out))
    })
}

/// (granules read, granules in all) of the plan's scan, and its line.
fn granules(db: &Db, engine: &Engine, session: &Arc<Session>, sql: &str) -> (u64, u64, String) {
    let plan = run(db, engine, session, &format!("EXPLAIN PIPELINE {sql}")).unwrap();
    let line = plan.into_iter().find(|l| l.contains("ReadFromTable")).expect(sql);
    let figures = line.split("granules=").nth(1).unwrap().split(' ').next().unwrap().to_string();
    let (read, all) = figures.split_once('/').unwrap();
    (read.parse().unwrap(), all.parse().unwrap(), line)
}

fn otel() -> Db {
    let db = Db::new();
    db.ok("CREATE TABLE logs (Timestamp DateTime64(9), ServiceName LowCardinality(String), Body String, TraceId String, n Nullable(Int64), \
           ResourceAttributes Map(LowCardinality(String), String)) \
           ENGINE = MergeTree PARTITION BY toDate(Timestamp) ORDER BY (toStartOfFiveMinutes(Timestamp), ServiceName, Timestamp)");
    db.ok("INSERT INTO logs SELECT toDateTime64('2024-05-01 00:00:00', 9) + number * 10, concat('svc-', toString(number % 4)), \
           concat('request ', toString(number)), lower(hex(cityHash64(number))), number, \
           if(number % 100 < 3, map('k', toString(number), 'a', 'b'), map('a', 'b')) FROM numbers(20000)");
    db
}

#[test]
fn the_keys_of_a_large_table_are_read_without_their_values() {
    let db = otel();
    let (engine, session) = parts_of(&db);
    let sql = "SELECT DISTINCT arrayJoin(ResourceAttributes.keys) AS k FROM logs ORDER BY k \
               SETTINGS merge_tree_min_rows_for_concurrent_read = 1";
    let (.., line) = granules(&db, &engine, &session, sql);
    assert!(line.contains("columns=[ResourceAttributes.keys]"), "{line}");
    assert_eq!(run(&db, &engine, &session, sql).unwrap(), ["a", "k"]);
}

/// `system.columns`, which fails with the names of the tables that it need not tell of.
struct Unwanted;

impl SystemTables for Unwanted {
    fn list(&self) -> Vec<String> {
        Vec::new()
    }
    fn schema(&self, _: &str) -> Option<Vec<(String, Type)>> {
        Some(["database", "table", "name"].map(|name| (name.to_string(), Type::String)).to_vec())
    }
    fn rows(&self, _: &str, cx: &SystemContext<'_>) -> Result<Block> {
        let names: String = cx.unwanted.iter().filter(|t| &*t.database == "default").map(|t| &*t.name).collect();
        Err(Error::new(Code::BadArguments, format!("without [{names}]")))
    }
    fn check_format(&self, _: &str) -> Result<()> {
        Ok(())
    }
}

#[test]
fn system_tables_make_no_rows_of_tables_that_conditions_leave_out() {
    let db = Db::new();
    for name in ["a", "b", "c"] {
        db.ok(&format!("CREATE TABLE {name} (k UInt8) ENGINE = MergeTree ORDER BY k"));
    }
    let engine = Engine::new(Shared { system: Arc::new(Unwanted), ..Shared::clone(db.engine.shared()) });
    let session = Arc::new(Session::new(TenantCtx { tenant: TenantId(0), user: "default".into() }, "default"));
    for (from, names) in [
        ("system.columns WHERE database = currentDatabase() AND `table` = 'a' AND name = 'k'", "bc"),
        ("system.columns WHERE `table` LIKE 'a%' OR `table` IN ('b')", "c"),
        ("system.columns WHERE `table` = 'a' OR name = 'k'", ""),
        ("(SELECT CAST(`table`, 'String') AS x, x AS y FROM system.columns) WHERE y = 'b'", "ac"),
        ("(SELECT * FROM system.columns LIMIT 1) WHERE `table` = 'a'", ""),
        ("system.columns AS l LEFT JOIN numbers(1) AS r ON length(l.name) = r.number WHERE l.`table` = 'c'", "ab"),
    ] {
        let message = run(&db, &engine, &session, &format!("SELECT count() FROM {from}")).unwrap_err().message;
        assert!(message.contains(&format!("without [{names}]")), "{from}: {message}");
    }
}

#[test]
fn conditions_read_fewer_granules_and_columns() {
    let db = otel();
    let (engine, session) = parts_of(&db);
    let all = granules(&db, &engine, &session, "SELECT count() FROM logs WHERE Body LIKE '%7%'");
    assert_eq!(all.0, all.1);
    for (condition, most) in [
        ("Timestamp >= '2024-05-02 00:00:00' AND Timestamp < '2024-05-02 01:00:00'", 40),
        (
            "Timestamp > toDateTime('2024-05-02 23:00:00') - INTERVAL 10 MINUTE AND Timestamp < toDateTime('2024-05-02 23:00:00')",
            20,
        ),
        ("toDate(Timestamp) = '2024-05-03'", 175),
        ("Timestamp BETWEEN toDateTime64('2024-05-01 10:00:00', 9) AND toDateTime64('2024-05-01 10:30:00', 9)", 30),
        ("toStartOfMonth(Timestamp) = '2024-06-01'", 0),
        ("toStartOfHour(Timestamp) >= '2024-05-03 06:00:00'", 140),
        ("toStartOfFiveMinutes(Timestamp) = '2024-05-02 12:00:00'", 8),
        ("ServiceName = 'nobody'", 0),
        ("ServiceName IN ('nobody', 'none')", 0),
        ("ResourceAttributes['k'] = 'never'", 400),
        ("ResourceAttributes['k'] != ''", 400),
        ("notEmpty(ResourceAttributes['k'])", 400),
        ("empty(ResourceAttributes['k'])", 1300),
        ("mapContains(ResourceAttributes, 'missing')", 1250),
        ("ResourceAttributes['missing'] = 'x'", 0),
        // Filters let one in a hundred granules pass that hold no such text.
        ("TraceId = lower(hex(cityHash64(17)))", 40),
        ("TraceId IN (lower(hex(cityHash64(17))), lower(hex(cityHash64(18000))))", 70),
        ("n = 17", 2),
        ("n IN (17, 18000)", 4),
        ("1700 < n AND 1702 >= n", 3),
        ("n = 17 AND Timestamp > '2024-05-01 23:00:00'", 0),
    ] {
        let sql = format!("SELECT count() FROM logs WHERE {condition}");
        let (read, of, line) = granules(&db, &engine, &session, &sql);
        assert!(of >= 1250 && read <= most, "{condition}: {line}");
        assert_eq!(run(&db, &engine, &session, &sql).unwrap(), db.ok(&sql), "{condition}");
    }
    let (_, _, line) =
        granules(&db, &engine, &session, "SELECT max(Body) FROM logs WHERE ResourceAttributes['k'] = '1'");
    let columns = line.split("columns=[").nth(1).unwrap().split("] ").next().unwrap().to_string();
    let mut columns: Vec<&str> = columns.split(", ").collect();
    columns.sort_unstable();
    assert_eq!(columns, ["Body", "ResourceAttributes[\\'k\\']"], "{line}");
    let (_, _, line) = granules(&db, &engine, &session, "SELECT length(ResourceAttributes), ServiceName FROM logs");
    assert!(
        line.contains("columns=[length(ResourceAttributes), ServiceName]")
            || line.contains("columns=[ServiceName, length(ResourceAttributes)]"),
        "{line}"
    );
}

#[test]
fn rounded_times_of_other_zones_and_centuries_are_found() {
    let db = Db::new();
    db.ok("CREATE TABLE z (t DateTime64(3), s DateTime, f Float64) ENGINE = MergeTree ORDER BY t");
    db.ok("INSERT INTO z SELECT toDateTime64('2026-02-27 00:00:00', 3) + number * 1800, \
           toDateTime('2026-02-27 00:00:00') + number * 1800, if(number < 64, nan, toFloat64(number)) FROM numbers(200)");
    for year in ["1960", "1970", "2105", "2200"] {
        db.ok(&format!(
            "INSERT INTO z SELECT toDateTime64('{year}-01-01 00:00:00', 3) + number * 1000, number, 1 FROM numbers(48)"
        ));
    }
    let (engine, session) = parts_of(&db);
    let mut conditions: Vec<String> = ["f IN (nan)", "f IN (nan, 70)", "f = 70"].map(str::to_string).into();
    let days = ["toDate", "toStartOfMonth", "toMonday", "toStartOfQuarter", "toStartOfYear", "toStartOfWeek"];
    for f in days.iter().chain(&["toStartOfDay", "toStartOfHour", "toDateTime"]) {
        for more in ["", ", 'Asia/Tokyo'", ", 'America/Los_Angeles'", ", 'Asia/Kolkata'"] {
            let mode = if *f == "toStartOfWeek" { ", 1" } else { "" };
            let time = if days.contains(f) { "" } else { " 00:00:00" };
            for day in ["1970-01-01", "2026-02-28", "2026-03-01", "2026-03-02"] {
                for op in ["=", "<", ">="] {
                    conditions.extend(["t", "s"].map(|c| format!("{f}({c}{mode}{more}) {op} '{day}{time}'")));
                }
            }
        }
    }
    let mut skipped = 0;
    for condition in conditions {
        let sql = format!("SELECT count(), sum(f), min(t) FROM z WHERE {condition}");
        assert_eq!(run(&db, &engine, &session, &sql).unwrap(), db.ok(&sql), "{condition}");
        let (read, of, _) = granules(&db, &engine, &session, &sql);
        skipped += usize::from(read < of);
    }
    assert!(skipped > 300, "granules were left out for {skipped} conditions");
}

/// Each granule has one value a column, so each value is a border.
fn borders() -> Db {
    let db = Db::new();
    db.ok("CREATE TABLE b (k UInt8, f Float64, g Float32, d Decimal(18, 2), u UInt64, i Nullable(Int64), \
           e Enum8('a' = -1, 'b' = 2), yes Bool, s String, m Map(String, String), t DateTime64(3)) ENGINE = MergeTree ORDER BY k");
    db.ok("INSERT INTO b SELECT intDiv(number, 16) + 1 AS k, \
           [nan, -inf, -0., 0., 0.1, 90., 9007199254740992., 9007199254740994., 18446744073709551616., inf][k] AS f, f, \
           ['-90', '-0.01', '0', '0.01', '0.1', '0.29', '89.99', '90', '90.01', '9007199254740993.01'][k], \
           [0, 1, 999, 1000, 1999, 2000, 90000, 9007199254740993, 18446744073709551614, 18446744073709551615][k], \
           [NULL, -9007199254740993, -2000, -1999, -1000, -999, 0, 999, 1000, 90000][k], if(k < 5, 'a', 'b'), k > 8, \
           if(k = 3, 'x', ''), if(k = 3, map('k', 'x'), map('a', '')), toDateTime64(1700000000 + k, 3) FROM numbers(160)");
    db
}

#[test]
fn numbers_of_other_types_lose_no_row_at_the_borders() {
    let db = borders();
    let (engine, session) = parts_of(&db);
    let quotients = "0 -1 1 0.999 90 9007199254740.993";
    for (e, constants) in [
        ("f", "0 -0. 90 nan inf 9007199254740992 9007199254740993 9007199254740995 18446744073709551615"),
        ("g", "0 0.1 toFloat32(0.1) 9007199254740993"),
        ("d", "0 90 -90 0.1 0.29 -0.01 nan inf 9007199254740993. toDecimal32('0.1',1) toDecimal64('0.011',3)"),
        ("u", "-1 -0.5"),
        ("i", "18446744073709551615"),
        ("e", "-1 2 300"),
        ("u / 1000", quotients),
        ("i / 1e3", quotients),
        ("intDiv(u, 1000)", "0 1 1.5 18446744073709551"),
        ("intDiv(i, 1000)", "0 -1 1"),
        ("intDiv(u, toInt8(2))", "0"),
        ("(i, k)", "(-1000,5) (0,0) (0,9)"),
        ("(t, f)", "(toDateTime(1700000001),0) (toDateTime64(1700000005.5,1),0)"),
        ("s", "''"),
        ("m['k']", "''"),
    ] {
        for constant in constants.split(' ') {
            let mut all = ["=", "!=", "<", "<=", ">", ">="].map(|op| format!("{e} {op} {constant}")).to_vec();
            all.push(format!("NOT ({constant} < {e})"));
            let counts = all.iter().map(|own| format!("countIf({own})")).collect::<Vec<_>>().join(", ");
            let wanted = db.ok(&format!("SELECT arrayJoin([{counts}]) FROM b"));
            let count = |own: &String| run(&db, &engine, &session, &format!("SELECT count() FROM b WHERE {own}"));
            let counted: Vec<String> = all.iter().flat_map(|own| count(own).unwrap()).collect();
            assert_eq!(counted, wanted, "{all:?}");
        }
    }
}

#[test]
fn numbers_of_other_types_flags_and_empty_texts_leave_granules_out() {
    let db = borders();
    let (engine, session) = parts_of(&db);
    for (condition, most) in [
        ("f > 90", 4),
        ("f = 0", 2),
        ("g BETWEEN 1 AND 100", 1),
        ("d > 90", 2),
        ("d < 0.05", 4),
        ("u = -1", 0),
        ("e = -1", 4),
        ("u / 1e3 > 50", 4),
        ("intDiv(u, 1000) = 90", 1),
        ("(k, s) > (9, '')", 2),
        ("yes", 2),
        ("NOT yes", 8),
        ("s != ''", 1),
    ] {
        let sql = format!("SELECT count(), sum(k) FROM b WHERE {condition}");
        let (read, of, line) = granules(&db, &engine, &session, &sql);
        assert!(of == 10 && read <= most, "{condition}: {line}");
        assert_eq!(run(&db, &engine, &session, &sql).unwrap(), db.ok(&sql), "{condition}");
    }
}

const COLUMNS: &[&str] = &["i", "u", "f", "s", "l", "ni", "ns", "t", "d", "b", "fs", "dt", "e", "m['k']"];

fn literal(column: &str) -> BoxedStrategy<String> {
    let number = prop_oneof![
        (-6i64..30).prop_map(|n| n.to_string()),
        Just("3.5".to_string()),
        Just("-0.".to_string()),
        Just("nan".to_string()),
        Just("inf".to_string()),
        Just("toUInt8(7)".to_string()),
        Just("toInt64(-2)".to_string()),
        Just("18446744073709551615".to_string()),
        Just("NULL".to_string()),
    ];
    let text = prop_oneof![
        (0..30u8).prop_map(|n| format!("'v{n}'")),
        Just("''".to_string()),
        Just("'v1'".to_string()),
        Just("'zzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz'".to_string()),
        Just("NULL".to_string()),
    ];
    let time = prop_oneof![
        (0..60u32).prop_map(|n| format!("'2024-05-01 00:{n:02}:00'")),
        (0..60u32).prop_map(|n| format!("toDateTime64('2024-05-01 00:{n:02}:00.5', 3)")),
        (0..60u32).prop_map(|n| format!("toDateTime('2024-05-01 00:{n:02}:00')")),
        (1..4u32).prop_map(|n| format!("toDate('2024-05-{n:02}')")),
        Just("'2024-05-01'".to_string()),
        Just("toDateTime64('2024-05-01 00:30:00.000000001', 9)".to_string()),
        Just("toDateTime64('2024-05-01 02:30:00', 6, 'Europe/Berlin')".to_string()),
    ];
    let day = prop_oneof![
        (1..6u32).prop_map(|n| format!("'2024-05-{n:02}'")),
        (1..6u32).prop_map(|n| format!("toDate('2024-05-{n:02}')"))
    ];
    match column {
        "s" | "l" | "ns" | "m['k']" => text.boxed(),
        "fs" => (0..30u8).prop_map(|n| format!("'v{n}'")).boxed(),
        "t" | "dt" => time.boxed(),
        "d" => day.boxed(),
        "e" => prop_oneof![Just("'a'"), Just("'b'"), Just("'c'")].prop_map(str::to_string).boxed(),
        _ => number.boxed(),
    }
}

fn leaf() -> BoxedStrategy<String> {
    prop::sample::select(COLUMNS)
        .prop_flat_map(|column| {
            let one = literal(column);
            let list = prop::collection::vec(literal(column), 1..4);
            let op = prop::sample::select(&["=", "!=", "<", "<=", ">", ">="][..]);
            let mut choices: Vec<BoxedStrategy<String>> = vec![
                (op.clone(), one.clone()).prop_map(move |(o, l)| format!("{column} {o} {l}")).boxed(),
                (op, one.clone()).prop_map(move |(o, l)| format!("{l} {o} {column}")).boxed(),
                list.clone().prop_map(move |l| format!("{column} IN ({})", l.join(", "))).boxed(),
                list.prop_map(move |l| format!("{column} NOT IN ({})", l.join(", "))).boxed(),
                (one.clone(), one).prop_map(move |(a, b)| format!("{column} BETWEEN {a} AND {b}")).boxed(),
                Just(format!("isNull({column})")).boxed(),
                Just(format!("{column} IS NOT NULL")).boxed(),
            ];
            if matches!(column, "s" | "l" | "ns") {
                for f in ["LIKE '%v1%'", "LIKE 'v_'", "NOT LIKE '%2%'", "ILIKE '%V2%'"] {
                    choices.push(Just(format!("{column} {f}")).boxed());
                }
                for f in ["startsWith", "endsWith", "hasToken"] {
                    choices.push(Just(format!("{f}({column}, 'v1')")).boxed());
                }
                choices.push(Just(format!("empty({column})")).boxed());
            }
            if matches!(column, "t" | "dt") {
                for f in ["toStartOfMinute", "toStartOfFiveMinutes", "toStartOfHour", "toDateTime", "toStartOfDay"] {
                    for o in ["=", "<", ">", "<=", ">="] {
                        choices.push(literal(column).prop_map(move |l| format!("{f}({column}) {o} {l}")).boxed());
                    }
                }
                for o in ["=", "<", ">="] {
                    choices.push(Just(format!("toDate({column}) {o} '2024-05-02'")).boxed());
                }
            }
            choices.push(Just("mapContains(m, 'k')".to_string()).boxed());
            choices.push(Just(column.to_string()).prop_map(|c| format!("isNull({c}) OR length(m) > 1")).boxed());
            prop::strategy::Union::new(choices)
        })
        .boxed()
}

fn predicate() -> BoxedStrategy<String> {
    leaf()
        .prop_recursive(3, 12, 3, |inner| {
            prop_oneof![
                (inner.clone(), inner.clone()).prop_map(|(a, b)| format!("({a} AND {b})")),
                (inner.clone(), inner.clone()).prop_map(|(a, b)| format!("({a} OR {b})")),
                inner.clone().prop_map(|a| format!("NOT ({a})")),
                inner.prop_map(|a| format!("(({a}) = 1)")),
            ]
        })
        .boxed()
}

/// Rows whose values go with the row number, so that granules have narrow ranges, with odd values strewn in.
fn many_types() -> Db {
    let db = Db::new();
    db.ok("CREATE TABLE p (i Int32, u UInt64, f Float64, s String, l LowCardinality(String), ni Nullable(Int64), \
           ns LowCardinality(Nullable(String)), t DateTime64(9), d Date, b Bool, fs FixedString(3), dt DateTime, \
           e Enum8('a' = 1, 'b' = 2, 'c' = 3), m Map(String, String), id UInt32) \
           ENGINE = MergeTree PARTITION BY d ORDER BY (i, s)");
    db.ok("INSERT INTO p SELECT intDiv(number, 20) - 5, if(number % 97 = 0, 18446744073709551615, intDiv(number, 20)), \
           multiIf(number % 50 = 0, nan, number % 60 = 0, -inf, number % 70 = 0, -0., intDiv(number, 10) / 2), \
           if(number % 31 = 0, '', concat('v', toString(intDiv(number, 20)))), concat('v', toString(intDiv(number, 25))), \
           if(number % 3 = 0 OR number BETWEEN 100 AND 150, NULL, intDiv(number, 20)), \
           if(number % 4 = 0, NULL, concat('v', toString(intDiv(number, 30)))), \
           toDateTime64('2024-05-01 00:00:00', 9) + number * 7, toDate('2024-05-01') + intDiv(number, 200), number % 300 > 150, \
           concat('v', toString(intDiv(number, 60))), toDateTime('2024-05-01 00:00:00') + number * 7, \
           CAST(1 + intDiv(number, 250), 'Enum8(\\'a\\' = 1, \\'b\\' = 2, \\'c\\' = 3)'), \
           if(number % 5 = 0, map('k', concat('v', toString(intDiv(number, 20)))), map('a', 'x', 'b', 'y')), number FROM numbers(600)");
    db
}

#[test]
fn pruned_answers_are_those_of_whole_scans() {
    let db = many_types();
    let (engine, session) = parts_of(&db);
    let mut runner = proptest::test_runner::TestRunner::new(proptest::test_runner::Config {
        cases: 500,
        failure_persistence: None,
        ..Default::default()
    });
    let (mut pruned, mut answered) = (0, 0);
    let counts = std::cell::RefCell::new((&mut pruned, &mut answered));
    runner
        .run(&predicate(), |p| {
            let sql = format!("SELECT count(), sum(id) FROM p WHERE {p}");
            let want = db.rows(&sql);
            let got = run(&db, &engine, &session, &sql);
            match (&want, &got) {
                (Ok(w), Ok(g)) => {
                    prop_assert_eq!(w, g, "{}", sql);
                    let plan = run(&db, &engine, &session, &format!("EXPLAIN PIPELINE {sql}")).unwrap();
                    let mut counts = counts.borrow_mut();
                    *counts.1 += 1;
                    if let Some(line) = plan.iter().find(|l| l.contains("ReadFromTable")) {
                        let figures = line.split("granules=").nth(1).unwrap_or("").split(' ').next().unwrap_or("");
                        if let Some((a, b)) = figures.split_once('/')
                            && a != b
                        {
                            *counts.0 += 1;
                        }
                    }
                }
                (Err(w), Err(g)) => prop_assert_eq!(w.code, g.code, "{}", sql),
                // A constant fault may hide behind granules that are not read.
                (Err(_), Ok(_)) => {}
                (Ok(_), Err(g)) => prop_assert!(false, "{}: {}", sql, g),
            }
            Ok(())
        })
        .unwrap();
    println!("{answered} predicates answered, {pruned} of them with granules left out");
    assert!(answered > 250 && pruned > 20, "{answered} answered, {pruned} pruned");
}
