//! Calls of arrayJoin that repeat no rows, and aggregates that make no group, because ClickHouse drops what they stand in: the branch
//! that a constant never takes, a condition that always holds, the arguments of `indexHint`, those that a lambda does not use.
//!
//! Invariant: only what was first asked for in that place is forgotten; who names it later asks anew. `first` tells it: the number
//! of the first column that was made there.

use super::call::{call_named, fold};
use super::case::{flag, is_repeated, truth, whatever_arguments};
use super::{Binder, Scope};
use crate::expr::{Expr, ExprKind};
use crate::func::EvalContext;
use crate::plan::ColId;
use crate::sql::ast;
use crate::sql::rewrite::{columns_read, is_within};
use olly_types::Result;
use olly_types::error::tried;
use std::collections::{HashMap, HashSet};

impl Binder<'_> {
    /// Binds the condition of WHERE, HAVING or QUALIFY.
    pub(super) fn condition(&self, e: &ast::Expr, s: &mut Scope<'_>) -> Result<Expr> {
        let first = self.next.get();
        let bound = self.expr(e, s)?;
        if !is_repeated(&bound, s) || tried(settled(&bound, &self.env.context))?.as_ref().and_then(truth) != Some(true)
        {
            return Ok(bound);
        }
        s.forget_items(bound.columns(), first);
        Ok(flag(true))
    }

    /// What stands for a call of which ClickHouse drops arguments.
    pub(super) fn without_idle_joins(
        &self,
        function: &str,
        args: &[Expr],
        first: ColId,
        s: &mut Scope<'_>,
    ) -> Result<Option<Expr>> {
        if function == "indexHint" {
            s.forget_items(args.iter().flat_map(Expr::columns).collect(), first);
            // It is no constant for the types of calls around it.
            return call_named("identity", vec![flag(true)], &self.env.context).map(Some);
        }
        let ("if" | "multiIf", [condition, then, otherwise]) = (function, args) else { return Ok(None) };
        let Some(holds) = truth(condition) else { return Ok(None) };
        let (taken, other) = if holds { (then, otherwise) } else { (otherwise, then) };
        let gone = s.made_for(other.columns());
        let repeats = s.joined.iter().any(|(id, ..)| gone.contains(id));
        let groups = !s.has_groups && s.aggs.iter().any(|(id, ..)| gone.contains(id));
        // Only a branch that has the call's type is put in its place.
        if !(repeats || groups)
            || tried(call_named(function, args.to_vec(), &self.env.context))?.is_none_or(|e| e.ty != taken.ty)
        {
            return Ok(None);
        }
        s.forget(gone, taken.columns(), first);
        Ok(Some(taken.clone()))
    }
}

/// The expression with constants for the calls whose value no item of an array changes.
fn settled(e: &Expr, context: &EvalContext) -> Result<Expr> {
    let ExprKind::Call { function, ref args } = e.kind else { return Ok(e.clone()) };
    let args = args.iter().map(|arg| settled(arg, context)).collect::<Result<Vec<_>>>()?;
    match whatever_arguments(function.name, &args, context)? {
        Some(value) => Ok(value),
        None => fold(Expr { kind: ExprKind::Call { function, args }, ty: e.ty.clone() }, context),
    }
}

impl Scope<'_> {
    /// The calls of arrayJoin, aggregates and window functions that these columns are, or are made of.
    fn made_for(&mut self, mut open: Vec<ColId>) -> HashSet<ColId> {
        let mut reads: HashMap<ColId, Vec<ColId>> = self.joined.iter().map(|(id, ..)| (*id, Vec::new())).collect();
        reads.extend(self.pending.iter().map(|(id, _, array)| (*id, array.columns())));
        for (id, _, call) in &self.aggs {
            reads.insert(*id, call.args.iter().flat_map(Expr::columns).collect());
        }
        for window in &mut self.windows {
            let read = window.exprs().flat_map(|e| e.columns()).collect();
            reads.insert(window.column.id, read);
        }
        let mut found = HashSet::new();
        while let Some(id) = open.pop() {
            if let Some(read) = reads.remove(&id) {
                found.insert(id);
                open.extend(read);
            }
        }
        found
    }

    /// Forgets what an expression has asked for before it failed.
    pub(super) fn forget_since(&mut self, first: ColId) {
        let calls = self.joined.iter().map(|(id, ..)| *id).chain(self.aggs.iter().map(|(id, ..)| *id));
        let gone: HashSet<ColId> = calls.chain(self.windows.iter().map(|window| window.column.id)).collect();
        if gone.iter().any(|id| *id >= first) {
            self.forget(gone, Vec::new(), first);
        }
    }

    /// Forgets what the arguments of a lambda have asked for that its body, which is bound as `made`, neither names nor reads.
    pub(super) fn forget_unused(&mut self, l: &ast::Lambda, arguments: &[(String, Expr)], made: &Expr, first: ColId) {
        if self.joined.is_empty() && self.aggs.is_empty() && self.windows.is_empty() {
            return;
        }
        let named = columns_read(&l.body);
        let (used, unused): (Vec<_>, Vec<_>) =
            arguments.iter().partition(|(parameter, _)| named.iter().any(|name| is_within(name, parameter)));
        if !unused.is_empty() {
            let gone = self.made_for(unused.iter().flat_map(|(_, e)| e.columns()).collect());
            self.forget(gone, used.iter().map(|(_, e)| e).chain([made]).flat_map(Expr::columns).collect(), first);
        }
    }

    /// Forgets the calls of arrayJoin among these columns. Aggregates and window functions stay, with those that they read.
    fn forget_items(&mut self, columns: Vec<ColId>, first: ColId) {
        let (items, others): (Vec<ColId>, Vec<ColId>) =
            columns.into_iter().partition(|column| self.joined.iter().any(|(id, ..)| id == column));
        if !items.is_empty() {
            let gone = self.made_for(items);
            self.forget(gone, others, first);
        }
    }

    /// Forgets what is `gone`, unless the columns that are `kept` or a correlated subquery need it.
    fn forget(&mut self, mut gone: HashSet<ColId>, mut kept: Vec<ColId>, first: ColId) {
        kept.extend(self.attached.iter().flat_map(|subquery| subquery.reads()).flat_map(|(_, e)| e.columns()));
        let kept = self.made_for(kept);
        gone.retain(|id| !kept.contains(id));
        // One that was asked for before stays, but not for the sake of this place.
        self.joined_for_groups.retain(|id| !gone.contains(id));
        self.joined_for_windows.retain(|id| !gone.contains(id));
        gone.retain(|id| *id >= first);
        self.pending.retain(|(id, ..)| !gone.contains(id));
        self.joined.retain(|(id, ..)| !gone.contains(id));
        self.aggs.retain(|(id, ..)| !gone.contains(id));
        self.windows.retain(|window| !gone.contains(&window.column.id));
        self.cache.retain(|_, e| !e.columns().iter().any(|id| gone.contains(id)));
    }
}
