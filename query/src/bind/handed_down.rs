//! The aliases of a SELECT in the subqueries and CTEs of its FROM: to these they are what a WITH of that SELECT is.
//!
//! Few queries mean them so, and many give a column the name of a table, a function or a dictionary that is used below. So they are
//! handed down only where one of them is missed there, or hides a name from further out.

use super::{Binder, Outer, Scope, Source};
use crate::plan::Plan;
use crate::sql::ast;
use olly_types::error::tried;
use olly_types::{Code, Result};
use std::rc::Rc;

impl Binder<'_> {
    /// Binds a table of FROM that is no function.
    pub(super) fn table_below(&self, t: &ast::TableExpr, s: &Scope<'_>) -> Result<(Plan, Source)> {
        let is_query = match &t.kind {
            ast::TableExprKind::Table(name) => name.database.is_none() && s.outer.ctes.contains_key(&name.name.value),
            _ => true,
        };
        if !is_query || s.aliases.is_empty() || !self.settings().bool_or("enable_global_with_statement", true)? {
            return self.table_expr(t, &s.outer);
        }
        if s.outer.hands_down {
            return self.table_expr(t, &with_aliases(s, true));
        }
        let (numbered, read) = (self.numbered.get(), self.scans.borrow().len());
        let failure = match self.table_expr(t, &with_aliases(s, false)) {
            Err(e) if matches!(e.code, Code::UnknownIdentifier | Code::InvalidLimitExpression) => e,
            other => return other,
        };
        let (unknown, masked) = (self.unknown.borrow().clone(), self.masked.borrow().clone());
        if unknown.first().is_some_and(|name| s.aliases.contains_key(name)) {
            self.numbered.set(numbered);
            self.scans.borrow_mut().truncate(read);
            let again = self.table_expr(t, &with_aliases(s, true));
            // Another name is missing, which none of the aliases reads: that one is to be looked for further out.
            let misses_another = again.as_ref().is_err_and(|e| e.code == Code::UnknownIdentifier)
                && !self.masked.borrow().iter().any(|name| s.aliases.contains_key(name));
            if misses_another {
                return again;
            }
            if let Some(found) = tried(again)? {
                return Ok(found);
            }
            // A query further out may have that name.
            *self.unknown.borrow_mut() = unknown;
            *self.masked.borrow_mut() = masked;
        }
        Err(failure)
    }
}

/// What the tables of a query see, with `all` of its aliases or with those that hide a name.
fn with_aliases<'q>(s: &Scope<'q>, all: bool) -> Rc<Outer<'q>> {
    let mut outer = Rc::clone(&s.outer);
    if all {
        Rc::make_mut(&mut outer).hands_down = true;
    }
    let mut open: Vec<_> = s.aliases.iter().filter(|(name, e)| all || hidden(name, e, s).is_some()).collect();
    while let Some((name, &e)) = open.pop() {
        let outer = Rc::make_mut(&mut outer);
        outer.aliases.remove(name);
        if outer.with.get(name).is_some_and(|(own, _)| std::ptr::eq(*own, e)) {
            continue;
        }
        outer.with.insert(name.clone(), (e, Rc::clone(&s.outer)));
        if let ast::ExprKind::Identifier(parts) = &e.kind {
            outer.renames.extend(hidden(name, e, s).map(|further| (std::ptr::from_ref(e), further)));
            // What it renames is never missed, and may be an alias too.
            open.extend(parts.first().and_then(|first| s.aliases.get_key_value(&first.value)));
        }
    }
    outer
}

/// The value that a query further out has under the name of an alias, which takes its place. Views of earlier builds rely on that value.
fn hidden<'q>(name: &str, e: &ast::Expr, s: &Scope<'q>) -> Option<&'q ast::Expr> {
    let is_value = |e: &ast::Expr| !matches!(e.kind, ast::ExprKind::Lambda(_));
    let further = s.outer.aliases.get(name).copied().or_else(|| s.outer.with.get(name).map(|(other, _)| *other))?;
    (!s.is_earlier && is_value(e) && is_value(further) && !std::ptr::eq(further, e)).then_some(further)
}
