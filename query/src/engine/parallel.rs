//! PARALLEL WITH: its statements one after the other, up to the first that fails.
//!
//! Invariant: each goes the way that it goes alone, with its own settings and its own checks.

use super::execute::{Outcome, statement_outcome};
use super::setting_clauses::apply_settings;
use crate::ddl::table_settings::take_those_of_queries;
use crate::exec::QueryEnv;
use crate::sql::ast::{InsertSource, Statement, StatementKind};
use crate::sql::display::format_statement;
use olly_types::{Code, Error, Result};
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// Settings that are read once, when the whole begins.
const OF_THE_WHOLE: [&str; 4] =
    ["session_timezone", "max_execution_time", "max_memory_usage", "max_memory_usage_for_user"];

/// `sql`: the text of them all.
pub(super) fn run(env: &Arc<QueryEnv>, all: &[Statement], sql: &[u8]) -> Result<Outcome> {
    for statement in all {
        // An error tells of the rows of its own statement.
        env.counters.stored_rows.store(0, Ordering::Relaxed);
        env.cancel.check()?;
        let has = match &statement.kind {
            // In ClickHouse they change a copy of the session, which nobody else sees.
            StatementKind::Set { .. } | StatementKind::Use { .. } => continue,
            StatementKind::Insert(i) => (!matches!(i.source, InsertSource::Query(_))).then_some("input"),
            StatementKind::Query(_)
            | StatementKind::Describe(_)
            | StatementKind::Show(_)
            | StatementKind::Exists { .. }
            | StatementKind::Explain(_)
            | StatementKind::Check { .. }
            | StatementKind::CheckGrant { .. } => Some("output"),
            _ => None,
        };
        if let Some(what) = has {
            let text = format!(
                "Query {} can't be combined with other queries using PARALLEL WITH clause because this query has {what}",
                format_statement(statement, false)
            );
            return Err(Error::new(Code::IncorrectQuery, text));
        }
        let mut statement = statement.clone();
        take_those_of_queries(&mut statement);
        statement_outcome(&Arc::new(env_of(env, &statement)?), &statement, statement.span.text(sql), false)?;
    }
    Ok(Outcome::Done)
}

/// Surroundings with the statement's settings, which see what those before it have done.
fn env_of(env: &QueryEnv, statement: &Statement) -> Result<QueryEnv> {
    let mut own = env.again();
    for changes in statement.setting_clauses() {
        if let Some(change) = changes.iter().find(|c| OF_THE_WHOLE.contains(&c.name.as_str())) {
            return Err(Error::unsupported(format!("setting {} in a statement of PARALLEL WITH", change.name)));
        }
        // This asks `readonly`.
        own.settings.change(|s| apply_settings(s, changes, &env.parameters))?;
        own.change_settings(changes)?;
    }
    Ok(own)
}
