//! `docs/compatibility.md`: what of ClickHouse's language is here. Types, functions, formats, settings and engines are those of their
//! registries; of clauses and statements there is a sample each (`samples.rs`), and what the engine says to it stands on the page.
//!
//! A test fails when the page is stale; with OLLY_WRITE_PAGES=1 it writes the page instead.

mod samples;

use crate::format::{FORMATS, MISSING};
use crate::system::{Figures, Log, Tables, names};
use olly_query::engine::{Engine, Execution, QueryText, Session};
use olly_query::settings::{self, Effect};
use olly_query::{agg, bind, ddl, fake, func};
use olly_types::port::TenantCtx;
use olly_types::{Result, TenantId};
use samples::{Sample, Taken};
use std::fmt::Write;
use std::sync::Arc;

const HEAD: &str = "# Compatibility with ClickHouse

What of ClickHouse 26.9 is here. An answer equals ClickHouse's or is an error that names what is missing; the few that differ by decision are in
[differences.md](differences.md). This page is made from the server's own lists, and from what it answers to a sample of each clause and statement
(`OLLY_WRITE_PAGES=1 cargo test --workspace --test compat-clickhouse page` writes it; a test fails when it is stale).

";

/// An engine over an empty store, with the server's system tables.
struct Asked {
    runtime: tokio::runtime::Runtime,
    engine: Engine,
    session: Arc<Session>,
}

impl Asked {
    fn new() -> Asked {
        let runtime = tokio::runtime::Builder::new_multi_thread()
            .worker_threads(2)
            .thread_stack_size(16 << 20)
            .enable_all()
            .build()
            .expect("a runtime");
        let clock = Arc::new(fake::StillClock(1_780_272_000_000_000_000));
        let (store, spill) = (fake::FakeStore::new(), std::env::temp_dir());
        let system = Tables::new(Arc::<Log>::default(), Arc::default(), Vec::new(), Figures::default);
        let engine = fake::engine_with(&store, runtime.handle().clone(), spill, clock, system);
        let session = Arc::new(Session::new(TenantCtx { tenant: TenantId(0), user: "default".into() }, "default"));
        let asked = Asked { runtime, engine, session };
        for sql in samples::TABLES {
            asked.answer(sql).unwrap_or_else(|e| panic!("{sql}: {e}"));
        }
        asked
    }

    /// Runs a statement to its end.
    fn answer(&self, sql: &str) -> Result<()> {
        self.runtime.block_on(async {
            let parameters = vec![("table".to_string(), "t".to_string())];
            let client = olly_query::engine::ClientInfo { interface: "TCP", ..Default::default() };
            let text = QueryText { sql: sql.as_bytes().to_vec(), parameters, client, ..QueryText::default() };
            if let Execution::Rows(mut rows) = self.engine.execute(&self.session, text).await? {
                while rows.next().await?.is_some() {}
            }
            Ok(())
        })
    }

    /// A table of samples.
    fn table(&self, out: &mut String, title: &str, samples: &[Sample]) {
        let _ = write!(out, "## {title}\n\n| | | |\n|---|---|---|\n");
        for (name, taken, sql) in samples {
            let cell = |text: &str| text.replace('|', "\\|").replace('\n', " ");
            let answer = match self.answer(sql) {
                // What the store in memory lacks, it says of itself: the engine had no objection.
                Err(e) if e.message.ends_with(" here is not supported") => Ok(()),
                answer => answer,
            };
            let (said, why) = match (answer, taken) {
                (Ok(()), Taken::Works) => ("supported", String::new()),
                (Ok(()), Taken::Idle(why)) => ("accepted without effect", (*why).to_string()),
                (Err(e), _) => {
                    let first = e.message.lines().next().unwrap_or_default();
                    ("not supported", first.chars().take(100).collect())
                }
            };
            let _ = writeln!(out, "| {} | {said} | {} |", cell(name), cell(&why));
        }
        out.push('\n');
    }
}

/// Names in a row, or a dash.
fn list<'a>(names: impl IntoIterator<Item = &'a str>) -> String {
    let names: Vec<String> = names.into_iter().map(|n| format!("`{n}`")).collect();
    if names.is_empty() { "–".to_string() } else { names.join(", ") }
}

fn types(out: &mut String) {
    out.push_str("## Types\n\n| Type | Also |\n|---|---|\n");
    for (name, aliases) in olly_types::ty::FAMILIES.iter().filter(|(name, _)| names::is_here(name, name)) {
        let also: Vec<&str> = aliases.iter().copied().filter(|a| names::is_here(a, name)).collect();
        let _ = writeln!(out, "| `{name}` | {} |", if also.is_empty() { String::new() } else { list(also) });
    }
    let missing = olly_types::ty::FAMILIES.iter().map(|(name, _)| *name).filter(|name| !names::is_here(name, name));
    let _ = write!(out, "\nNot supported: {}.\n\n", list(missing));
}

fn functions(out: &mut String) {
    let names = func::page::names();
    let count = |aggregate| names.iter().filter(|n| n.aggregate == aggregate && n.alias_to.is_empty()).count();
    let combinators = agg::combinator::all().iter().map(|c| c.name);
    let _ = write!(
        out,
        "## Functions\n\n{} functions and {} aggregates, listed in [functions.md](functions.md).\n\nCombinators of aggregates: {}.\n\n\
         Table functions: {}; not supported: {}.\n\nNot supported, {}: {}.\n\n",
        count(false),
        count(true),
        list(combinators),
        list(bind::TABLE_FUNCTIONS.iter().copied()),
        list(bind::REFUSED_TABLE_FUNCTIONS.iter().copied()),
        func::page::missing().len(),
        list(func::page::missing().iter().copied()),
    );
}

fn formats(out: &mut String) {
    let ways = |input: bool, output: bool| FORMATS.iter().filter(move |f| f.input == input && f.output == output);
    let _ = write!(
        out,
        "## Formats\n\nTheir settings and bounds are in [data-formats.md](data-formats.md).\n\nRead and written: {}.\n\nWritten: {}.\n\nRead: {}.\n\nNot supported: {}.\n\n",
        list(ways(true, true).map(|f| f.name)),
        list(ways(false, true).map(|f| f.name)),
        list(ways(true, false).map(|f| f.name)),
        list(MISSING.iter().copied()),
    );
}

fn engines(out: &mut String) {
    let _ = write!(
        out,
        "## Table engines\n\nSupported: {}.\n\nNot supported: {}.\n\n",
        list(olly_types::Engine::ALL.iter().map(|e| e.name())),
        list(ddl::REFUSED_ENGINES.iter().copied()),
    );
}

fn all_settings(out: &mut String) {
    let of = |wanted: fn(Effect) -> bool| {
        let found: Vec<&str> = settings::all().iter().filter(|s| wanted(s.effect)).map(|s| s.name).collect();
        (found.len(), list(found))
    };
    let (works, with) = of(|e| e == Effect::Works);
    let (idle, without) = of(|e| e == Effect::Accepted);
    let (fixed, refused) = of(|e| matches!(e, Effect::DefaultOnly | Effect::Only(_)));
    let _ = write!(
        out,
        "## Settings\n\nWith their effect, {works}: {with}.\n\nAccepted without effect (few could change an answer: [known-problems.md](known-problems.md#settings-without-their-effect)), {idle}: {without}.\n\n\
         Accepted at some values alone (as a rule those that mean what the default does), {fixed}: {refused}. Those of formats are refused only where the server reads or writes one.\n"
    );
}

fn page() -> String {
    let asked = Asked::new();
    let mut out = HEAD.to_string();
    asked.table(&mut out, "Clauses of SELECT", samples::CLAUSES);
    asked.table(&mut out, "Statements", samples::STATEMENTS);
    types(&mut out);
    functions(&mut out);
    engines(&mut out);
    formats(&mut out);
    all_settings(&mut out);
    out
}

#[test]
#[allow(clippy::disallowed_methods)] // writes the page into the repository where it is told to
fn the_page_is_fresh() {
    let made = page();
    if std::env::var_os("OLLY_WRITE_PAGES").is_some() {
        let path = "../docs/compatibility.md";
        std::fs::write(path, &made).expect("the page is written");
        return;
    }
    let stored = include_str!("../../../docs/compatibility.md");
    let first = stored.lines().zip(made.lines()).find(|(a, b)| a != b);
    assert!(stored == made, "stale, see its first lines; the first that differs: {first:?}");
}
