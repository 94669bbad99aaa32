//! EXPLAIN: syntax tree, normalised text, the plan with what its scans skip, and the estimate of rows to be read.

mod ast;
mod ast_alter;
mod ast_statement;
mod ast_type;
mod plan;
mod settings;
mod syntax;

use super::Block;
use super::execute::{Outcome, text_block, value_block, with_binder};
use super::setting_clauses::apply_settings;
use crate::exec::source::scans;
use crate::exec::{QueryEnv, run};
use crate::expr::meter;
use crate::plan::{Bound, Plan};
use crate::sql::ast::{Explain, ExplainKind, Query, Statement, StatementKind};
use crate::sql::display::format_metered;
use crate::sql::without_secrets;
use arrow::array::{ArrayRef, BinaryViewArray};
use datafusion::logical_expr::LogicalPlan;
use datafusion::physical_plan::{ExecutionPlan, displayable};
use olly_types::port::ScanPlan;
use olly_types::ty::fixed_width;
use olly_types::{Code, Error, Result, TableSchema, Type, Value};
use settings::Settings;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

pub fn explain(env: &Arc<QueryEnv>, e: &Explain) -> Result<Outcome> {
    let settings = Settings::of(e)?;
    match e.kind {
        ExplainKind::Ast => {
            let _metered = meter::enter(&env.context);
            Ok(lines(&ast::tree(&e.statement, settings.on("graph", false))?))
        }
        ExplainKind::Syntax => {
            let _metered = meter::enter(&env.context);
            let text = without_secrets(&syntax(&e.statement, &settings)?);
            if settings.on("single_record", true) { whole(text) } else { Ok(lines(&text)) }
        }
        ExplainKind::Plan => {
            let query = selected(e, "Only SELECT is supported for EXPLAIN query")?;
            let legacy = is_legacy(env, query)?;
            planned(env, query, |bound, reads| {
                let json = settings.on("json", false);
                let options = plan::Options {
                    pretty: settings.on("pretty", !legacy),
                    compact: settings.on("compact", !legacy),
                    header: settings.on("header", false),
                    description: settings.on("description", true),
                    indexes: settings.on("indexes", false) || settings.on("indices", false),
                    actions: settings.on("actions", false),
                    json,
                };
                let text = plan::text(env, bound, scans(reads, true)?, &options)?;
                if json { whole(text) } else { Ok(lines(&text)) }
            })
        }
        ExplainKind::Pipeline => {
            let query = selected(e, "Only SELECT and INSERT is supported for EXPLAIN PIPELINE query")?;
            with_binder(env, |binder| {
                let mut bound = binder.query(query, &Rc::default())?;
                let plan = run::Planned::new(env, &mut bound)?.operators()?;
                if settings.on("graph", false) {
                    return Ok(lines(&graph(plan.as_ref())));
                }
                let text = displayable(plan.as_ref()).indent(settings.on("header", false)).to_string();
                // The columns of a table's keys are named by their expressions.
                Ok(lines(&text.lines().map(|line| without_secrets(line) + "\n").collect::<String>()))
            })
        }
        ExplainKind::Estimate => {
            let query = selected(e, "Only SELECT is supported for EXPLAIN ESTIMATE query")?;
            // ClickHouse does not look behind a Merge table.
            planned(env, query, |bound, reads| estimate(env, &bound.plan, scans(reads, false)?))
        }
        ExplainKind::CurrentTransaction => Ok(lines("<no current transaction>")),
        ExplainKind::QueryTree => Err(Error::unsupported("EXPLAIN QUERY TREE")),
        ExplainKind::TableOverride => Err(Error::unsupported("EXPLAIN TABLE OVERRIDE")),
    }
}

/// What the text of an EXPLAIN answers.
pub fn explain_text(env: &Arc<QueryEnv>, text: &str) -> Result<Block> {
    let options = crate::sql::ParseOptions { identifiers: Some(&env.parameters), ..Default::default() };
    let statement = crate::sql::parse_statement(text.as_bytes(), options)?;
    match statement.kind {
        StatementKind::Explain(e) => match explain(&with_own_texts(env, &e)?, &e)? {
            Outcome::Block(block) => Ok(block),
            _ => Err(Error::new(Code::LogicalError, "EXPLAIN without lines")),
        },
        _ => Err(Error::new(Code::BadArguments, "Table function viewExplain takes an EXPLAIN")),
    }
}

/// To the query of an EXPLAIN that is a subquery its settings of texts are the statement's: no other query's calls go by them.
fn with_own_texts(env: &Arc<QueryEnv>, e: &Explain) -> Result<Arc<QueryEnv>> {
    let all = e.statement.setting_clauses().into_iter().flatten();
    let changes: Vec<_> = all.filter(|s| crate::bind::is_setting_of_texts(&s.name)).cloned().collect();
    if changes.is_empty() {
        return Ok(Arc::clone(env));
    }
    let mut own = env.again();
    own.change_settings(&changes)?;
    Ok(Arc::new(own))
}

/// Whether plans are shown in their former way, unless EXPLAIN says otherwise.
fn is_legacy(env: &QueryEnv, query: &Query) -> Result<bool> {
    const NAME: &str = "explain_query_plan_default";
    let changes: Vec<_> = query.settings().iter().filter(|s| s.name == NAME).cloned().collect();
    let mut settings = env.settings.clone();
    apply_settings(&mut settings, &changes, &env.parameters)?;
    Ok(settings.get(NAME) == Some("legacy"))
}

/// The operators in the language of Graphviz, with arrows the way that rows go.
fn graph(plan: &dyn ExecutionPlan) -> String {
    let (mut nodes, mut edges) = (String::new(), String::new());
    // Each operator with the number of the one that reads it.
    let mut open: Vec<(&dyn ExecutionPlan, Option<usize>)> = vec![(plan, None)];
    let mut number = 0;
    while let Some((operator, reader)) = open.pop() {
        nodes.push_str(&format!("    n{number}[label=\"{}\"];\n", operator.name()));
        if let Some(reader) = reader {
            edges.push_str(&format!("  n{number} -> n{reader};\n"));
        }
        for input in operator.children().into_iter().rev() {
            open.push((input.as_ref(), Some(number)));
        }
        number += 1;
    }
    format!("digraph\n{{\n  rankdir=\"LR\";\n  {{ node [shape = rect]\n{nodes}  }}\n{edges}}}\n")
}

/// One row.
fn whole(text: String) -> Result<Outcome> {
    Ok(Outcome::Block(text_block(&["explain"], &[vec![text]])?))
}

/// A row for each line.
fn lines(text: &str) -> Outcome {
    let lines: ArrayRef = Arc::new(BinaryViewArray::from_iter_values(text.lines()));
    Outcome::Block(Block { rows: lines.len(), columns: vec![("explain".into(), Type::String, lines)] })
}

fn selected<'a>(e: &'a Explain, otherwise: &str) -> Result<&'a Query> {
    match &e.statement.kind {
        StatementKind::Query(q) => Ok(q),
        _ => Err(Error::new(Code::IncorrectQuery, otherwise)),
    }
}

/// The statement as ClickHouse understands it.
fn syntax(s: &Statement, settings: &Settings) -> Result<String> {
    let mut s = s.clone();
    if let StatementKind::Query(q) = &mut s.kind {
        if settings.on("run_query_tree_passes", false) && settings.on("query_tree_passes", true) {
            return Err(Error::unsupported("EXPLAIN SYNTAX run_query_tree_passes = 1"));
        }
        syntax::plain(q)?;
        (s.outfile, s.format, s.settings) = (None, None, Vec::new());
    } else {
        syntax::calls(&mut s.kind)?;
    }
    format_metered(&s, !settings.on("oneline", false), false)
}

/// Binds and plans a query; `f` gets both.
fn planned(env: &Arc<QueryEnv>, q: &Query, f: impl FnOnce(&Bound, &LogicalPlan) -> Result<Outcome>) -> Result<Outcome> {
    with_binder(env, |binder| {
        let mut bound = binder.query(q, &Rc::default())?;
        let plan = run::Planned::new(env, &mut bound)?.optimized()?;
        f(&bound, &plan)
    })
}

/// Parts and granules of a small table as `system.parts` has them, where all its rows are read: those in memory are in none here.
fn shown(env: &QueryEnv, table: &TableSchema, read: &ScanPlan) -> Option<(u64, u64)> {
    let mut parts = env.shown_parts(table.id)?;
    parts.retain(|p| p.rows.rows > 0);
    let is_whole = parts.iter().map(|p| p.rows.rows).sum::<u64>() == read.rows;
    // Whether a part is compact goes by its bytes. Values of no fixed size are taken for short ones.
    let row: u64 = table.declared_stored().map(|c| fixed_width(&c.ty.carrier()).unwrap_or(16) as u64).sum();
    is_whole.then(|| (parts.len() as u64, parts.iter().map(|p| p.granules(table, p.rows.rows * row)).sum()))
}

/// Parts, rows and marks by database and table.
type Estimates = BTreeMap<(String, String), [u64; 3]>;

/// Gives zeros to the tables that ClickHouse lists, whatever conditions leave of them: those of the MergeTree family that have rows.
fn list_tables(plan: &Plan, found: &mut Estimates) {
    match plan {
        // The number of all rows is known without a scan.
        Plan::Aggregate { input, .. } if matches!(**input, Plan::Scan(_)) => {}
        Plan::Scan(scan) => {
            let scan = scan.borrow();
            let table = scan.snapshot.schema();
            if table.engine.is_merge_tree() && !scan.is_merged && scan.snapshot.exact_rows() != Some(0) {
                found.insert((table.database.to_string(), table.name.to_string()), [0; 3]);
            }
        }
        _ => plan.inputs().for_each(|input| list_tables(input, found)),
    }
}

fn estimate(env: &QueryEnv, plan: &Plan, scans: Vec<(String, String, ScanPlan)>) -> Result<Outcome> {
    let mut found = Estimates::new();
    list_tables(plan, &mut found);
    for (database, table, read) in scans {
        let schema = env.shared.catalog.table(&database, &table);
        // ClickHouse tells of no other engines.
        if read.rows == 0 || schema.as_ref().is_some_and(|t| !t.engine.is_merge_tree()) {
            continue;
        }
        let (parts, marks) =
            schema.and_then(|t| shown(env, &t, &read)).unwrap_or((read.parts_read, read.granules_read));
        for (sum, more) in found.entry((database, table)).or_default().iter_mut().zip([parts, read.rows, marks]) {
            *sum += more;
        }
    }
    let rows: Vec<Vec<Value>> = found
        .into_iter()
        .map(|((database, table), [parts, rows, marks])| {
            vec![Value::bytes(database), Value::bytes(table), Value::UInt(parts), Value::UInt(rows), Value::UInt(marks)]
        })
        .collect();
    let (text, count) = (Type::String, Type::UInt64);
    let header = [
        ("database", text.clone()),
        ("table", text),
        ("parts", count.clone()),
        ("rows", count.clone()),
        ("marks", count),
    ];
    Ok(Outcome::Block(value_block(&header, &rows)?))
}
