//! CREATE FUNCTION and DROP FUNCTION: lambdas with names of their own.

use super::columns::TEXT_COPIES;
use super::propose;
use crate::agg::combinator::is_aggregate;
use crate::bind::{Binder, as_written_now};
use crate::engine::execute::Outcome;
use crate::exec::QueryEnv;
use crate::func::registry;
use crate::sql::display::{format_expr, write_ident};
use crate::sql::rewrite::{applied, each_expression, each_part, each_select};
use crate::sql::walk::count_nodes;
use crate::sql::{ast, expression_of};
use olly_types::catalog::CatalogCommand;
use olly_types::schema::Engine;
use olly_types::{Code, Error, Result, Value};
use std::sync::Arc;

pub(super) fn create(env: &Arc<QueryEnv>, f: &ast::CreateFunction) -> Result<Outcome> {
    let name = f.name.value.as_str();
    let taken = |what: &str| Error::new(Code::FunctionAlreadyExists, format!("The {what} '{name}' already exists"));
    if registry::find(name).is_some() || crate::func::missing::is_missing(name) {
        return Err(taken("function"));
    }
    if is_aggregate(name) {
        return Err(taken("aggregate function"));
    }
    let ast::ExprKind::Lambda(lambda) = &f.body.kind else {
        return Err(Error::new(Code::BadArguments, format!("Expected function, got: {}", format_expr(&f.body))));
    };
    for (i, p) in lambda.params.iter().enumerate() {
        if lambda.params.iter().take(i).any(|other| other.value == p.value) {
            let text = format!("Identifier {} already used as function parameter", p.value);
            return Err(Error::new(Code::BadArguments, text));
        }
    }
    let lambda = super::text::kept_expression(&f.body)?.into();
    let (if_not_exists, or_replace) = (f.if_not_exists, f.or_replace);
    propose(env, CatalogCommand::CreateFunction { name: name.into(), lambda, if_not_exists, or_replace })?;
    Ok(Outcome::Done)
}

/// The statement that makes a function of this lambda.
pub fn create_function_text(name: &str, lambda: &str) -> String {
    let mut out = String::from("CREATE FUNCTION ");
    write_ident(&mut out, name);
    out + " AS " + lambda
}

pub(super) fn remove(env: &Arc<QueryEnv>, d: &ast::DropStatement) -> Result<Outcome> {
    for name in d.names.iter().map(|n| n.name.value.as_str()) {
        if registry::find(name).is_some() || is_aggregate(name) {
            return Err(Error::new(Code::CannotDropFunction, format!("Cannot drop system function '{name}'")));
        }
        propose(env, CatalogCommand::DropFunction { name: name.into(), if_exists: d.if_exists })?;
    }
    Ok(Outcome::Done)
}

/// Functions that call others, one in the other.
const DEPTH: usize = 16;
/// Bytes that a part of an expression takes, with the copies that are made of a definition's tree.
const PART_BYTES: u64 = 512;

/// Puts the bodies of such functions in the place of their calls: what is defined with one stays as it is when that changes or goes.
/// Nor does it depend on the database of who reads it.
struct Inliner<'a> {
    env: &'a QueryEnv,
    failed: Result<()>,
}

impl Inliner<'_> {
    /// Gives the dictionary of a call the session's database.
    fn name_dictionary(&self, f: &mut ast::FunctionCall) {
        let database = &self.env.context.database;
        let is_one =
            |name: &str| self.env.shared.catalog.table(database, name).is_some_and(|t| t.engine == Engine::Dictionary);
        let is_call = is_lookup(f);
        match f.args.first_mut().filter(|_| is_call).map(|name| &mut name.kind) {
            Some(ast::ExprKind::Literal(ast::Literal::String(name)))
                if !name.contains(&b'.') && is_one(&String::from_utf8_lossy(name)) =>
            {
                name.splice(..0, database.bytes().chain(*b"."));
            }
            Some(ast::ExprKind::Identifier(parts)) if matches!(&parts[..], [name] if is_one(&name.value)) => {
                parts.insert(0, ast::Ident::new(&**database));
            }
            _ => {}
        }
    }

    /// Holds memory for a body that takes the place of a call: a short statement may call a long function thousands of times.
    fn count(&self, body: &ast::Expr) -> Result<()> {
        self.env.cancel.check()?;
        let (parts, text) = (count_nodes(body, usize::MAX) as u64, format_expr(body).len() as u64);
        self.env.hold(self.env.memory.reserve(parts * PART_BYTES + text * TEXT_COPIES)?);
        Ok(())
    }

    fn call(&mut self, e: &mut ast::Expr, depth: usize) {
        let ast::ExprKind::Function(f) = &mut e.kind else { return };
        name_as_usual(f);
        self.name_dictionary(f);
        let Some(text) = self.env.shared.catalog.function(&f.name).filter(|_| self.failed.is_ok()) else { return };
        let body = expression_of(&text).and_then(|lambda| match &lambda.kind {
            _ if depth == DEPTH => Err(Error::new(Code::UnsupportedMethod, format!("Recursive lambda {}", f.name))),
            ast::ExprKind::Lambda(lambda) if lambda.params.len() == f.args.len() => applied(lambda, &f.args),
            // The binder tells what is wrong with it.
            _ => Ok(None),
        });
        let body = body.and_then(|body| {
            let Some(mut body) = body else { return Ok(None) };
            check_depth(&body)?;
            self.count(&body)?;
            if !f.form.is_stored() {
                as_written_now(&mut body);
            }
            each_part(&mut body, &mut |part| self.call(part, depth + 1));
            check_depth(&body).map(|()| Some(body))
        });
        match body {
            Ok(Some(body)) => *e = ast::Expr { alias: e.alias.take(), parenthesized: e.parenthesized, ..body },
            Ok(None) => {}
            Err(error) => self.failed = Err(error),
        }
    }
}

/// Whether the first argument of a call is the name of a dictionary.
fn is_lookup(f: &ast::FunctionCall) -> bool {
    ["dictGet", "dictHas", "dictIsIn"].iter().any(|start| f.name.starts_with(start))
}

/// Refuses what the parser would find too deep: the depths of bodies and arguments add up, and each walk takes stack for them.
fn check_depth(e: &ast::Expr) -> Result<()> {
    match expression_of(&super::text::kept(format_expr(e))?) {
        Err(error) if matches!(error.code, Code::TooDeepAst | Code::TooDeepRecursion) => Err(error),
        _ => Ok(()),
    }
}

/// `COUNT` is kept as `count` and `lcase` as `lower`, and they name a view's columns so.
fn name_as_usual(f: &mut ast::FunctionCall) {
    if let Some(name) = crate::func::page::usual_name(&f.name) {
        name.clone_into(&mut f.name);
    }
}

/// A key's text as a tree that can be compared with a new one: earlier builds stored functions by the names that were written.
pub(super) fn stored_key(text: &str) -> Result<ast::Expr> {
    let mut key = expression_of(text)?;
    each_part(&mut key, &mut |part| {
        if let ast::ExprKind::Function(f) = &mut part.kind {
            name_as_usual(f);
        }
    });
    Ok(key)
}

/// Whether two lists of a key's parts, or of other expressions, are one: `(a + 1)` and `plus(a, 1)` are.
pub(super) fn is_same_key(a: &str, b: &str) -> bool {
    let usual = |parts: &str| -> Result<String> {
        let mut key = stored_key(&format!("tuple({parts})"))?;
        each_part(&mut key, &mut |part| {
            part.parenthesized = false;
            if let ast::ExprKind::Function(f) = &mut part.kind {
                f.form = ast::CallForm::Call;
            }
        });
        Ok(crate::sql::display::format_expr(&key))
    };
    a == b || usual(a).is_ok_and(|a| usual(b).is_ok_and(|b| a == b))
}

/// Makes expressions of a definition stand by themselves, whatever becomes of the user's functions and the session's settings.
pub(super) fn inline<'e>(env: &QueryEnv, all: impl IntoIterator<Item = &'e mut ast::Expr>) -> Result<()> {
    let mut inliner = Inliner { env, failed: Ok(()) };
    let is_legacy = env.settings.bool_or("use_legacy_to_time", false)?;
    for e in all {
        each_part(e, &mut |part| inliner.call(part, 0));
        if is_legacy {
            each_part(e, &mut name_legacy_to_time);
        }
    }
    inliner.failed
}

/// Writes down what `toTime` means under `use_legacy_to_time`: keys, TTLs and the defaults of stored rows are computed without the setting.
fn name_legacy_to_time(e: &mut ast::Expr) {
    if let ast::ExprKind::Function(f) = &mut e.kind
        && f.name == "toTime"
    {
        f.name = "toTimeWithFixedDate".to_string();
    }
}

fn calls_to_time(e: &ast::Expr) -> bool {
    let mut found = matches!(&e.kind, ast::ExprKind::Function(f) if f.name == "toTime");
    crate::sql::walk::for_each_child(e, &mut |part| found = found || calls_to_time(part));
    found
}

/// [`name_legacy_to_time`] of a view's query. Its columns, and those of its subqueries, keep their names by aliases.
pub(super) fn name_legacy_to_time_in_view(query: &mut ast::Query) {
    each_select(query, &mut |select| {
        for e in &mut select.projection {
            if e.alias.is_none() && matches!(e.kind, ast::ExprKind::Function(_)) && calls_to_time(e) {
                e.alias = Some(Box::new(ast::Ident::new(crate::sql::column_name(e))));
            }
        }
    });
    each_expression(query, &mut name_legacy_to_time);
}

pub(super) fn inline_in_query(env: &QueryEnv, query: &mut ast::Query) -> Result<()> {
    let mut inliner = Inliner { env, failed: Ok(()) };
    each_expression(query, &mut |e| inliner.call(e, 0));
    inliner.failed
}

fn of_column(c: &mut ast::ColumnDef) -> impl Iterator<Item = &mut ast::Expr> {
    c.default.iter_mut().flat_map(|default| &mut default.expr).chain(&mut c.ttl)
}

fn of_index(index: &mut ast::IndexDef) -> impl Iterator<Item = &mut ast::Expr> {
    std::iter::once(&mut index.expr).chain(index.index_type.iter_mut().flat_map(super::index::processors))
}

fn of_ttl(elements: &mut [ast::TtlElement]) -> impl Iterator<Item = &mut ast::Expr> {
    elements.iter_mut().flat_map(super::ttl::exprs)
}

/// Writes down the name that a call computes for its dictionary or its table for joins: `currentDatabase() || '.d'` would mean another
/// to each who inserts, and would keep none from being dropped.
fn settle_name(env: &Arc<QueryEnv>, e: &mut ast::Expr) {
    if let ast::ExprKind::Function(f) = &mut e.kind
        && (is_lookup(f) || f.name.starts_with("joinGet"))
        && let Some(name) = f.args.first_mut().filter(|name| matches!(name.kind, ast::ExprKind::Function(_)))
        // What is wrong with it is told when the whole is bound.
        && let Ok(bound) = Binder::new(env, None).standalone(name, &[])
        && let Some(text) = bound.as_literal().and_then(Value::as_bytes).filter(|_| bound.ty.base().is_string())
    {
        name.kind = ast::ExprKind::Literal(ast::Literal::String(text.to_vec()));
    }
}

pub(super) fn inlined_table(env: &Arc<QueryEnv>, table: &ast::CreateTable) -> Result<ast::CreateTable> {
    let mut table = table.clone();
    if let Some(e) = &mut table.elements {
        inline(env, e.columns.iter_mut().flat_map(of_column).chain(&mut e.primary_key))?;
        inline(env, e.indexes.iter_mut().flat_map(of_index).chain(e.constraints.iter_mut().map(|c| &mut c.expr)))?;
        for default in e.columns.iter_mut().filter_map(|c| c.default.as_mut()?.expr.as_mut()) {
            each_part(default, &mut |part| settle_name(env, part));
        }
    }
    match &mut table.source {
        ast::CreateSource::Query { query, .. } => inline_in_query(env, query)?,
        ast::CreateSource::Function(call) => inline(env, &mut call.args)?,
        _ => {}
    }
    let s = &mut table.storage;
    super::table_settings::give_values(env, &mut s.settings)?;
    let keys = [&mut s.partition_by, &mut s.primary_key, &mut s.order_by, &mut s.sample_by];
    inline(env, keys.into_iter().flatten().chain(of_ttl(&mut s.ttl)))?;
    Ok(table)
}

pub(super) fn inlined_alter(env: &QueryEnv, alter: &ast::AlterTable) -> Result<ast::AlterTable> {
    use ast::AlterCommand::*;
    let mut alter = alter.clone();
    // A table behind IN is a neighbour of the one that is changed, whatever the session's database.
    let database = alter.name.database.as_ref().map_or_else(|| env.database.to_string(), |own| own.value.clone());
    for command in &mut alter.commands {
        match command {
            AddColumn { column, .. } | ModifyColumn { column, .. } => {
                inline(env, of_column(column))?;
                of_column(column).for_each(|e| super::columns::qualify_sets(env, &database, e));
            }
            ModifyOrderBy { expr } | ModifySampleBy { expr } => inline(env, [expr])?,
            ModifyTtl { ttl } => inline(env, of_ttl(ttl))?,
            AddIndex { index, .. } => inline(env, of_index(index))?,
            AddConstraint { constraint, .. } | ModifyConstraint { constraint, .. } => {
                inline(env, [&mut constraint.expr])?;
                super::columns::qualify_sets(env, &database, &mut constraint.expr);
            }
            ModifySetting { settings } => super::table_settings::give_values(env, settings)?,
            _ => {}
        }
    }
    Ok(alter)
}

#[cfg(test)]
mod tests {
    #[test]
    fn keys_are_the_same_by_any_name_of_their_functions() {
        assert!(super::is_same_key("lcase(s), date_trunc('day', t)", "lower(s), dateTrunc('day', t)"));
        assert!(!super::is_same_key("lcase(s)", "upper(s)"));
        assert!(super::is_same_key("((a) + 1) * 2", "multiply(plus(a, 1), 2)"));
        for (a, b) in [("(a + 1) * 2", "a + 1 * 2"), ("(x % 2 AS k)", "(y % 2 AS k)"), ("`negate(x)`", "-x")] {
            assert!(!super::is_same_key(a, b), "{a}");
        }
    }
}
