//! Where a text reads the tables that may be CTEs. It goes by names alone: CTEs and tables of one name count as one.

use super::MAX_SUBQUERY_DEPTH;
use crate::sql::ast;
use crate::sql::rewrite::is_membership;
use crate::sql::walk::{clauses, for_each_child};

/// What tells how often a reader is run.
#[derive(Clone, Copy)]
enum Place<'q> {
    Statement,
    /// As often as this CTE is read.
    Cte(&'q str),
    /// An expression with an alias: once for each subquery that names it.
    Alias,
}

type Readers<'q> = Vec<(&'q str, Place<'q>)>;

/// Whether a query, or one within it, reads a table of this name.
pub(super) fn reads(query: &ast::Query, name: &str) -> bool {
    readers(query).iter().any(|(table, _)| *table == name)
}

/// Whether a statement is sure to read the CTE of this name once.
pub(super) fn is_read_once<'q>(statement: &'q ast::Query, mut name: &'q str) -> bool {
    let all = readers(statement);
    // Names may lead in a circle.
    for _ in 0..MAX_SUBQUERY_DEPTH {
        let places: Vec<_> = all.iter().filter(|(table, _)| *table == name).map(|(_, place)| *place).collect();
        match *places.as_slice() {
            [Place::Statement] => return true,
            [Place::Cte(reader)] => name = reader,
            _ => break,
        }
    }
    false
}

fn readers(query: &ast::Query) -> Readers<'_> {
    let mut found = Vec::new();
    in_query(query, Place::Statement, &mut found);
    found
}

fn in_query<'q>(query: &'q ast::Query, place: Place<'q>, found: &mut Readers<'q>) {
    match query {
        ast::Query::Select(select) => in_select(select, place, found),
        ast::Query::Set(chain) => {
            in_query(&chain.first, place, found);
            chain.rest.iter().for_each(|(_, query)| in_query(query, place, found));
        }
    }
}

fn in_select<'q>(select: &'q ast::Select, place: Place<'q>, found: &mut Readers<'q>) {
    let mut exprs = clauses(select);
    exprs.extend(&select.projection);
    for item in &select.with {
        match item {
            ast::WithItem::Cte { name, query, .. } => in_query(query, Place::Cte(name.value.as_str()), found),
            ast::WithItem::Expr(e) => exprs.push(e),
        }
    }
    let mut tables: Vec<&ast::TableExpr> = select.from.iter().map(|from| &from.first).collect();
    for element in select.from.iter().flat_map(|from| &from.rest) {
        match element {
            ast::FromElement::Join(join) => {
                tables.push(&join.table);
                if let ast::JoinConstraint::On(e) = &join.constraint {
                    exprs.push(e);
                }
            }
            ast::FromElement::ArrayJoin(join) => exprs.extend(&join.exprs),
        }
    }
    for table in tables {
        match &table.kind {
            ast::TableExprKind::Table(t) => {
                found.extend(t.database.is_none().then_some((t.name.value.as_str(), place)))
            }
            ast::TableExprKind::Subquery(query) => in_query(query, place, found),
            ast::TableExprKind::Function(f) => exprs.extend(&f.args),
        }
    }
    exprs.into_iter().for_each(|e| in_expr(e, place, found));
}

fn in_expr<'q>(e: &'q ast::Expr, place: Place<'q>, found: &mut Readers<'q>) {
    let place = if e.alias.is_some() { Place::Alias } else { place };
    if let ast::ExprKind::Subquery(query) = &e.kind {
        in_query(query, place, found);
    }
    if let ast::ExprKind::Function(f) = &e.kind
        && is_membership(&f.name)
        && let [_, ast::Expr { kind: ast::ExprKind::Identifier(parts), .. }] = f.args.as_slice()
        && let [table] = parts.as_slice()
    {
        found.push((table.value.as_str(), place));
    }
    for_each_child(e, &mut |child| in_expr(child, place, found));
}
