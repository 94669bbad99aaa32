//! What names a SELECT gives: its WITH, and the aliases of its expressions.

use super::{Binder, Outer, Scope};
use crate::bind::Cte;
use crate::bind::marks::joins_array;
use crate::bind::names::Subqueries;
use crate::bind::virtuals::{PLACES, is_virtual};
use crate::sql::ast;
use crate::sql::walk::for_each_child;
use olly_types::{Code, Error, Result};
use std::rc::Rc;

impl Binder<'_> {
    /// What a query sees: the items that the queries `inherited` have in their WITH under other names than its own, then its own.
    pub(super) fn with<'q>(
        &self,
        select: &'q ast::Select,
        inherited: &[&'q ast::Select],
        outer: &Rc<Outer<'q>>,
    ) -> Result<(Rc<Outer<'q>>, Vec<&'q ast::Expr>)> {
        let own = select.with.as_slice();
        // As in ClickHouse, RECURSIVE comes along only to a query that has no WITH of its own.
        let mut all = std::iter::once(select).chain(inherited.iter().copied());
        let recursive = all.find(|query| !query.with.is_empty()).is_some_and(|query| query.recursive);
        // So do CTEs.
        let comes = |item: &&ast::WithItem| select.takes_ctes() || matches!(item, ast::WithItem::Expr(_));
        let mut items: Vec<&'q ast::WithItem> = Vec::new();
        for item in inherited.iter().flat_map(|&query| &query.with).filter(comes) {
            if !items.iter().copied().chain(own).any(|i| with_name(i) == with_name(item)) {
                items.push(item);
            }
        }
        items.extend(own);
        let mut current = Rc::clone(outer);
        let mut exprs = Vec::new();
        let mut seen: Vec<&str> = Vec::new();
        for item in items {
            let mut next = Outer::clone(&current);
            match item {
                ast::WithItem::Cte { name, columns, query, materialized, .. } => {
                    let materialized = *materialized && self.settings().bool_or("enable_materialized_cte", false)?;
                    if seen.contains(&name.value.as_str()) {
                        let text = format!("CTE with name {} already exists", name.value);
                        return Err(Error::new(Code::MultipleExpressionsForAlias, text));
                    }
                    seen.push(&name.value);
                    let subqueries = Subqueries::new(&current).in_query(query).saturating_add(1);
                    let (hides, settings) = (current.ctes.get(&name.value).cloned(), self.settings());
                    let cte = Cte { query, columns, hides, settings, subqueries, recursive, materialized, rows: None };
                    next.ctes.insert(name.value.clone(), Rc::new(cte));
                }
                ast::WithItem::Expr(e) => {
                    if let Some(alias) = &e.alias {
                        // That of a WITH further out is among the aliases too, which come first.
                        if let Some((hidden, _)) = current.with.get(&alias.value) {
                            next.aliases.retain(|_, e| !std::ptr::eq(*e, *hidden));
                        }
                        next.with.insert(alias.value.clone(), (e, Rc::clone(&current)));
                    }
                    exprs.push(e);
                }
            }
            current = Rc::new(next);
        }
        Ok((current, exprs))
    }

    /// Sees to it that the spellings of an alias mean the same. Their clauses are bound already: nothing more is to be computed.
    ///
    /// # Errors
    /// 179 where they do not.
    pub(super) fn check_spellings<'q>(&self, spellings: &[Spellings<'q>], s: &mut Scope<'q>) -> Result<()> {
        for (alias, first, other) in spellings {
            let mut is_same = false;
            s.attempt(|s| {
                is_same = self.expr(first, s)?.key() == self.expr(other, s)?.key();
                Ok(None)
            })?;
            if !is_same {
                return Err(several_for(alias));
            }
        }
        Ok(())
    }
}

/// An alias, the expression that is found under it, and another one that has it too.
type Spellings<'q> = (&'q str, &'q ast::Expr, &'q ast::Expr);

fn several_for(alias: &str) -> Error {
    Error::new(Code::MultipleExpressionsForAlias, format!("Multiple expressions for alias {alias}"))
}

/// Whether two expressions differ at most in how they name columns and functions: `k` and `t.k`, `COUNT(*)` and `count()`. To
/// ClickHouse others are two, also where they have one value (`count(1)` and `count()`).
fn are_alike(a: &ast::Expr, b: &ast::Expr) -> bool {
    fn arguments(f: &ast::FunctionCall) -> impl Iterator<Item = &ast::Expr> {
        f.args.iter().filter(|e| !matches!(e.kind, ast::ExprKind::Asterisk(_)))
    }
    match (&a.kind, &b.kind) {
        (ast::ExprKind::Identifier(a), ast::ExprKind::Identifier(b)) => a.last() == b.last(),
        (ast::ExprKind::Lambda(a), ast::ExprKind::Lambda(b)) => a.params == b.params && are_alike(&a.body, &b.body),
        (ast::ExprKind::Function(a), ast::ExprKind::Function(b)) => {
            a.parameters == b.parameters
                && arguments(a).count() == arguments(b).count()
                && arguments(a).zip(arguments(b)).all(|(a, b)| are_alike(a, b))
        }
        (a, b) => a == b,
    }
}

impl<'q> Outer<'q> {
    /// What the query of a CTE sees that is read here: the same, but for the CTE itself.
    pub(in crate::bind) fn inside(&self, name: &str) -> Rc<Outer<'q>> {
        let mut inner = self.clone();
        if let Some(hidden) = inner.ctes.remove(name).and_then(|cte| cte.hides.clone()) {
            inner.ctes.insert(name.to_string(), hidden);
        }
        Rc::new(inner)
    }
}

/// The name that an item of WITH gives.
fn with_name(item: &ast::WithItem) -> Option<&str> {
    match item {
        ast::WithItem::Cte { name, .. } => Some(&name.value),
        ast::WithItem::Expr(e) => e.alias.as_ref().map(|a| a.value.as_str()),
    }
}

fn join_condition(element: &ast::FromElement) -> Option<&ast::Expr> {
    let ast::FromElement::Join(join) = element else { return None };
    let ast::JoinConstraint::On(condition) = &join.constraint else { return None };
    Some(condition)
}

/// All aliases of a SELECT, wherever they stand; not those of its subqueries. Gives what is left to
/// [`Binder::check_spellings`].
///
/// # Errors
/// 179 where one alias stands for two expressions.
pub(super) fn collect<'q>(
    sel: &'q ast::Select,
    with: &[&'q ast::Expr],
    s: &mut Scope<'q>,
) -> Result<Vec<Spellings<'q>>> {
    // The list's own expressions first: they are the ones that are found under their names.
    let mut clauses: Vec<&'q ast::Expr> = sel.projection.iter().collect();
    clauses.extend(with);
    clauses.extend(crate::sql::walk::clauses(sel));
    // (expression, the lambda in which it stands), the next one last.
    let mut stack: Vec<(&'q ast::Expr, Option<*const ast::Lambda>)> =
        clauses.into_iter().rev().map(|e| (e, None)).collect();
    let mut spellings = Vec::new();
    while let Some((e, lambda)) = stack.pop() {
        match (&e.alias, lambda) {
            (Some(alias), Some(lambda)) => s.inner_aliases.push((lambda, &alias.value, e)),
            (Some(alias), None) => {
                let first = *s.aliases.entry(alias.value.clone()).or_insert(e);
                if first.kind != e.kind {
                    if !are_alike(first, e) {
                        return Err(several_for(&alias.value));
                    }
                    spellings.push((alias.value.as_str(), first, e));
                }
            }
            (None, _) => {}
        }
        if let ast::ExprKind::Identifier(parts) = &e.kind
            && let Some(name) = parts.last().filter(|name| is_virtual(&name.value))
        {
            s.names_virtual = true;
            s.names_place |= PLACES.contains(&name.value.as_str());
        }
        s.marks |= joins_array(e);
        let lambda = match &e.kind {
            ast::ExprKind::Lambda(l) => Some(&**l as *const ast::Lambda),
            _ => lambda,
        };
        for_each_child(e, &mut |c| stack.push((c, lambda)));
    }
    // Those of JOIN … ON give way to the others: stored views may have one name for both.
    let mut open: Vec<&'q ast::Expr> = sel.from.iter().flat_map(|from| &from.rest).filter_map(join_condition).collect();
    while let Some(e) = open.pop() {
        if let Some(alias) = &e.alias {
            s.aliases.entry(alias.value.clone()).or_insert(e);
        }
        s.marks |= joins_array(e);
        if !matches!(e.kind, ast::ExprKind::Lambda(_)) {
            for_each_child(e, &mut |c| open.push(c));
        }
    }
    for (_, name, e) in &s.inner_aliases {
        if s.aliases.get(*name).is_some_and(|other| other.kind != e.kind) {
            s.twice.push(name.to_string());
        }
    }
    Ok(spellings)
}
