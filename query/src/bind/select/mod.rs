//! SELECT: clauses in the order in which ClickHouse gives them meaning.
//!
//! [`Binder::select`] is that order, and each stage has its place: FROM with its joins in `bind/from.rs`, the others in the files
//! of this folder. Names are bound over the rows of the tables, whatever the clause. A stage that makes other rows (aggregation,
//! then windows) turns what [`Clauses`] holds into expressions over its own output.

mod aggregation;
mod aliases;
mod fill;
mod filters;
mod group_by;
mod interpolated;
mod limit;
mod list;
mod of_keys;
mod order;
mod output;
mod range;
mod windows;

pub(in crate::bind) use aggregation::join_arrays;
pub(in crate::bind) use filters::{alias, filter, with};
pub(in crate::bind) use order::sort_keys;
pub(in crate::bind) use output::limited_to;

use super::star::Item;
use super::text_index::Searches;
use super::window::WindowCall;
use super::{Binder, Outer, Scope, marks};
use crate::expr::Expr;
use crate::plan::{Bound, ColId, SortKey};
use crate::sql::ast;
use olly_types::{Code, Error, Result};
use std::rc::Rc;

/// The clauses behind GROUP BY, over the rows that the stage before has made.
struct Clauses {
    /// The list.
    items: Vec<Item>,
    having: Option<Expr>,
    windows: Vec<WindowCall>,
    /// Calls of arrayJoin that no window needs: they are done behind these.
    arrays: Vec<(ColId, String, Expr)>,
    qualify: Option<Expr>,
    order: Vec<SortKey>,
    /// Keys of ORDER BY that are WITH FILL: their places there and in the text.
    fills: Vec<(usize, usize)>,
    interpolated: Vec<interpolated::Name>,
    limit_by: Option<Vec<Expr>>,
    /// The conditions of LIMIT AFTER and UNTIL.
    range: Option<[Expr; 2]>,
}

impl Clauses {
    /// The expressions that are computed behind HAVING, each with the name that messages have for it.
    fn behind_having(&mut self) -> impl Iterator<Item = (&mut Expr, &str)> {
        let items = self.items.iter_mut().map(|item| (&mut item.expr, item.name.as_str()));
        let order = self.order.iter_mut().map(|key| (&mut key.expr, "ORDER BY"));
        let by = self.limit_by.iter_mut().flatten().map(|key| (key, "LIMIT BY"));
        let range = self.range.iter_mut().flatten().map(|e| (e, "LIMIT"));
        let qualify = self.qualify.iter_mut().map(|q| (q, "QUALIFY"));
        let windows = self.windows.iter_mut().flat_map(WindowCall::exprs).map(|e| (e, "OVER"));
        let arrays = self.arrays.iter_mut().map(|(_, _, array)| (array, "arrayJoin"));
        let interpolated = self.interpolated.iter_mut().map(|name| (&mut name.expr, "INTERPOLATE"));
        items.chain(order).chain(by).chain(range).chain(qualify).chain(windows).chain(arrays).chain(interpolated)
    }

    /// The columns of windows, and of the calls of arrayJoin behind them.
    fn made_late(&self) -> Vec<ColId> {
        self.windows.iter().map(|w| w.column.id).chain(self.arrays.iter().map(|(id, ..)| *id)).collect()
    }

    /// Keeps the calls of arrayJoin that are done behind the windows, and gives back the others. `read`: columns that are read
    /// before these.
    fn keep_late(
        &mut self,
        calls: Vec<(ColId, String, Expr)>,
        mut read: Vec<ColId>,
        s: &Scope<'_>,
    ) -> Vec<(ColId, String, Expr)> {
        if self.windows.is_empty() {
            return calls;
        }
        read.extend(self.windows.iter_mut().flat_map(WindowCall::exprs).flat_map(|e| e.columns()));
        read.extend(&s.joined_for_windows);
        // Each stands behind those that it reads.
        for (id, _, array) in calls.iter().rev() {
            if read.contains(id) {
                read.extend(array.columns());
            }
        }
        let early;
        (early, self.arrays) = calls.into_iter().partition(|(id, ..)| read.contains(id));
        early
    }
}

impl Binder<'_> {
    /// `with`: the first queries of the UNIONs in which this one stands, whose WITH it sees.
    pub(super) fn select<'q>(
        &self,
        sel: &'q ast::Select,
        outer: &Rc<Outer<'q>>,
        with: &[&'q ast::Select],
    ) -> Result<Bound> {
        refuse(sel)?;
        let (outer, with) = self.with(sel, with, outer)?;
        let mut s = Scope::new(outer);
        s.is_earlier = sel.is_earlier;
        s.definitions = &sel.windows;
        s.list = &sel.projection;
        let is_all = |g: &ast::GroupBy| match &g.kind {
            ast::GroupByKind::Rollup(keys) | ast::GroupByKind::Cube(keys) => keys.is_empty(),
            kind => matches!(kind, ast::GroupByKind::All),
        };
        s.written = sel.group_by.as_ref().is_some_and(is_all).then(Default::default);
        let has_sets = |g: &ast::GroupBy| !matches!(g.kind, ast::GroupByKind::All | ast::GroupByKind::Keys(_));
        s.has_sets = sel.group_by.as_ref().is_some_and(has_sets);
        s.has_groups = sel.group_by.is_some();
        s.marks = s.has_sets || marks::are_needed(sel);
        s.columns_first = self.settings().bool_or("prefer_column_name_to_alias", false)?;
        let spellings = aliases::collect(sel, &with, &mut s)?;
        // GROUP BY ALL takes no constants for keys, but `_table` and its like.
        s.marks |= s.names_virtual && s.written.is_some();
        let around = self.names_place.replace(s.names_place);
        let plan = self.from(sel.from.as_ref(), &mut s);
        self.names_place.set(around);
        let plan = plan?;
        s.constants = super::constant_columns::of(&plan);
        self.settle_aliases(sel, &mut s)?;
        let replaced = sel.projection.iter().map(|e| self.replacements(e, &mut s)).collect::<Result<Vec<_>>>()?;
        s.replaced.extend(replaced.iter().flatten().copied());
        s.searches = Searches::of(sel, &s);
        let plan = self.filters(plan, sel, &mut s)?;
        s.forget_constant_columns();
        // Group keys before the list: aliases they use are bound without aggregates.
        let mut group = self.group_by(sel, &mut s)?;
        s.joined_for_groups.extend(s.pending.iter().map(|(id, ..)| *id));
        // Functions of blocks in the list see the sorted rows.
        s.read_block = s.read_block.filter(|_| sel.order_by.is_none() || s.has_groups);
        let mut items = self.list(sel, &replaced, &mut s)?;
        if group.all {
            // Calls of arrayJoin outside of windows stand in keys, also where folding has left nothing of these.
            let mut late = super::grouping::made_of_groups(&s);
            late.extend(&s.joined_for_windows);
            s.joined_for_groups.extend(s.pending.iter().map(|(id, ..)| *id).filter(|id| !late.contains(id)));
        }
        if self.sets_of_all(&items, &mut group, &mut s)? {
            items = self.list(sel, &replaced, &mut s)?;
        }
        let having = sel.having.as_ref().map(|e| self.condition(e, &mut s)).transpose()?;
        if having.iter().flat_map(Expr::columns).any(|c| s.of_window(c)) {
            let text = "A window function is found in HAVING in query";
            return Err(Error::new(Code::IllegalAggregation, text));
        }
        let qualify = sel.qualify.as_ref().map(|e| s.unreplaced(|s| self.condition(e, s))).transpose()?;
        let (order, fills) = self.order_by(sel, &items, &mut s)?;
        let interpolated = self.interpolated(sel, &items, &mut s)?;
        let limit_by = self.limit_by(sel, &items, &mut s)?;
        let range = self.limit_range(sel, &mut s)?;
        self.check_spellings(&spellings, &mut s)?;
        self.check_windows(&mut s)?;
        let windows = s.windows.clone();
        let arrays = Vec::new();
        let mut clauses =
            Clauses { items, having, windows, arrays, qualify, order, fills, interpolated, limit_by, range };
        if group.totals && group.sets.is_none() {
            self.qualify_as_having(&mut clauses)?;
        }
        let filtered = sel.prewhere.is_some() || sel.filter.is_some();
        let (plan, totals) = self.aggregation(plan, group, &mut clauses, filtered, &mut s)?;
        let late = clauses.made_late();
        let plan = self.share_random(plan, clauses.behind_having().map(|(e, _)| e).collect(), Vec::new(), &late);
        let plan = self.windows(plan, &mut clauses, totals.is_some(), &s)?;
        let (is_marked, block) = (s.marks, self.block_given_by(sel, &s));
        let mut bound = self.output(plan, clauses, totals, sel, &mut s.without_tables())?;
        if is_marked {
            bound.plan.change_exprs(&mut marks::take_off);
        }
        self.given_block.set(Some(block));
        Ok(bound)
    }
}

/// Windows that a query may name: each may extend the one before it, and is bound with all those that it extends.
const MAX_WINDOWS: usize = 256;

/// What of SELECT does not exist here, by name.
fn refuse(sel: &ast::Select) -> Result<()> {
    if sel.windows.len() > MAX_WINDOWS {
        return Err(Error::unsupported(format!("WINDOW with more than {MAX_WINDOWS} definitions")));
    }
    if sel.with_ties && sel.order_by.is_none() {
        return Err(Error::new(Code::WithTiesWithoutOrderBy, "WITH TIES needs an ORDER BY"));
    }
    Ok(())
}
