//! RENAME and EXCHANGE.

use super::columns::refuse;
use super::propose;
use crate::engine::execute::Outcome;
use crate::exec::QueryEnv;
use crate::sql::ast::{ObjectKind, RenameStatement, TableName};
use olly_types::catalog::CatalogCommand;
use olly_types::schema::{Engine, TableRef};
use olly_types::{Code, Error, Result};
use std::sync::Arc;

pub fn rename(env: &Arc<QueryEnv>, r: &RenameStatement) -> Result<Outcome> {
    if r.kind == ObjectKind::Database && !r.exchange {
        for (from, to) in &r.pairs {
            let (from, to): (Arc<str>, Arc<str>) = (from.name.value.as_str().into(), to.name.value.as_str().into());
            if r.if_exists && !env.shared.catalog.databases().iter().any(|d| d.name == from) {
                continue;
            }
            env.shared.catalog.tables(&from).iter().try_for_each(|table| super::dependents::none_of(env, table))?;
            propose(env, CatalogCommand::RenameDatabase { from: Arc::clone(&from), to: Arc::clone(&to) })?;
            for table in env.shared.catalog.tables(&to) {
                let before = TableRef { database: Arc::clone(&from), name: Arc::clone(&table.name) };
                super::replica::follow(env, &before, &table.table_ref())?;
            }
        }
        return Ok(Outcome::Done);
    }
    if !matches!(r.kind, ObjectKind::Table | ObjectKind::View | ObjectKind::Dictionary) {
        return Err(Error::unsupported(format!("RENAME {:?}", r.kind).to_uppercase()));
    }
    let named = |t: &TableName| {
        let database = t.database.as_ref().map_or_else(|| Arc::clone(&env.database), |d| d.value.as_str().into());
        TableRef { database, name: t.name.value.as_str().into() }
    };
    let mut moves = Vec::with_capacity(r.pairs.len());
    for (from, to) in &r.pairs {
        let (from, to) = (named(from), named(to));
        let present = env.shared.catalog.table(&from.database, &from.name);
        if r.if_exists && present.is_none() {
            continue;
        }
        if r.kind == ObjectKind::Dictionary && present.as_ref().is_some_and(|t| t.engine != Engine::Dictionary) {
            let text = "Use RENAME/EXCHANGE TABLE (instead of RENAME/EXCHANGE DICTIONARY) for tables";
            return Err(Error::new(Code::IncorrectQuery, text));
        }
        if let Some(table) = present.as_ref().filter(|_| !r.exchange) {
            super::dependents::none_of(env, table)?;
        }
        if r.exchange {
            [&from, &to].into_iter().try_for_each(|table| super::replica::alone(env, table, "EXCHANGE"))?;
        }
        let inner = present.and_then(|t| t.view.as_ref().map(|v| v.inner_engine.is_some())).unwrap_or(false);
        refuse(
            inner && from.database != to.database,
            "RENAME of a materialized view with a table of its own into another database",
        )?;
        moves.push((from, to));
    }
    if !moves.is_empty() {
        propose(env, CatalogCommand::RenameTables { moves: moves.clone(), exchange: r.exchange })?;
        if !r.exchange {
            moves.iter().try_for_each(|(from, to)| super::replica::follow(env, from, to))?;
        }
    }
    Ok(Outcome::Done)
}
