//! GROUP BY: its keys, and what the list, HAVING and ORDER BY may say of them.

use super::call::is_planned_constant;
use super::star::Item;
use super::{Binder, Scope, coerce};
use crate::expr::{Expr, ExprKind};
use crate::plan::{Col, ColId};
use crate::sql::ast;
use olly_types::error::tried;
use olly_types::port::Access;
use olly_types::{Code, Error, Result, Type, Value};
use std::cell::Cell;
use std::collections::{BTreeSet, HashMap};

/// The columns behind an aggregation by the [`Expr::key`] of its keys.
pub(super) type KeyColumns = HashMap<String, (ColId, Type)>;

/// The keys of GROUP BY, as the clauses behind it see them.
pub(crate) struct Grouped {
    /// What each is, and its column behind the aggregation.
    pub keys: Vec<(String, Col)>,
    /// The column that tells the sets of keys, of ROLLUP, CUBE and GROUPING SETS.
    pub sets: Option<ColId>,
    /// GROUP BY ALL: the keys are not known yet.
    pub all: bool,
    /// What stands for `grouping` of ROLLUP and CUBE until they are: a column that nobody makes, and so is no key.
    pub untold: Option<ColId>,
    /// Keys that may become NULL are parts of others.
    pub parts: bool,
}

impl Binder<'_> {
    /// `grouping(a, b)`: a bit for each argument, the last one's the lowest: 1 where the row's set of keys is without it.
    pub(super) fn grouping<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        let too_few =
            || Error::new(Code::TooFewArgumentsForFunction, "Function GROUPING expects at least one argument");
        if f.args.is_empty() {
            return Err(too_few());
        }
        let found = |place: &str| {
            let text = format!("GROUPING function is found in {place} in query");
            Error::new(Code::IllegalAggregation, text)
        };
        if s.in_aggregate {
            return Err(found("an aggregate function"));
        }
        if let Some(place) = s.forbid {
            return Err(found(&place.to_string()));
        }
        let mut args = Vec::with_capacity(f.args.len());
        for a in &f.args {
            self.argument(a, s, &mut args)?;
        }
        if args.is_empty() {
            return Err(too_few());
        }
        let grouped = s.grouped.as_mut().ok_or_else(|| found("SELECT without GROUP BY"))?;
        if grouped.all && s.has_sets {
            return Ok(Expr::column(*grouped.untold.get_or_insert_with(|| self.fresh()), Type::UInt64));
        }
        let context = &self.env.context;
        let number = |n: u64| Expr::literal(Value::UInt(n), Type::UInt64);
        let call = |name: &str, a: Expr, b: Expr| super::call_named(name, vec![a, b], context);
        let mut out = number(0);
        for a in &args {
            // A constant that is a key may have become Nullable.
            let ty = match &a.ty {
                Type::LowCardinality(inner) => Type::low_cardinality(inner.base().clone()),
                own => own.base().clone(),
            };
            let plain = match a.as_literal() {
                Some(value) => Some(Expr::literal(value.clone(), ty).key()),
                None => a.call("__coerce").and_then(<[Expr]>::first).filter(|e| is_planned_constant(e)).map(Expr::key),
            };
            let own = |(key, column): &(String, Col)| {
                *key == a.key()
                    || plain.as_ref() == Some(key)
                    || matches!(a.kind, ExprKind::Column(id) if id == column.id)
            };
            let Some(place) = grouped.keys.iter().position(own) else {
                if grouped.all {
                    continue;
                }
                let text = "GROUPING function argument is not in GROUP BY keys";
                return Err(Error::new(Code::BadArguments, text));
            };
            if let Some(sets) = grouped.sets {
                let shift = grouped.keys.len() - 1 - place;
                let bit = call("bitShiftRight", Expr::column(sets, Type::UInt64), number(shift as u64))?;
                let bit = call("bitAnd", bit, number(1))?;
                out = call("bitOr", call("bitShiftLeft", out, number(1))?, bit)?;
            }
        }
        if !self.settings().bool_or("force_grouping_standard_compatibility", true)? {
            // Then 1 means that the key is there.
            let all = u32::try_from(args.len()).ok().and_then(|n| 1u64.checked_shl(n)).map_or(u64::MAX, |n| n - 1);
            out = call("bitXor", out, number(all))?;
        }
        Ok(out)
    }

    /// A key of several sets is NULL behind the aggregation where the row's set is without it (group_by_use_nulls). A constant
    /// gets the type and keeps its value, as in ClickHouse.
    pub(super) fn nullable_key(&self, e: Expr, s: &Scope<'_>) -> Result<Expr> {
        let Some(grouped) = s.grouped.as_ref().filter(|g| g.sets.is_some() && !s.in_aggregate && !s.plain) else {
            return Ok(e);
        };
        if !grouped.keys.iter().any(|(_, c)| c.ty.is_nullable()) {
            return Ok(e);
        }
        let text = e.key();
        Ok(match grouped.keys.iter().find(|(key, c)| *key == text && c.ty != e.ty) {
            Some((_, column)) if e.as_literal().is_some() => Expr { kind: e.kind, ty: column.ty.clone() },
            Some((_, column)) if is_planned_constant(&e) => coerce(e, &column.ty, &self.env.context)?,
            Some((_, column)) => column.expr(),
            None => e,
        })
    }

    /// The key that an expression is as a whole, where its parts may be keys too and become NULL for other sets than it does.
    pub(super) fn whole_key<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Option<Expr>> {
        if s.plain || s.in_aggregate || !s.grouped.as_ref().is_some_and(|g| g.parts && g.sets.is_some()) {
            return Ok(None);
        }
        s.plain = true;
        let bound = self.unnamed(e, s);
        s.plain = false;
        let Some(bound) = tried(bound)?.filter(|bound| bound.as_literal().is_none()) else { return Ok(None) };
        let text = bound.key();
        let key = s.grouped.as_ref().and_then(|grouped| grouped.keys.iter().find(|(key, _)| *key == text));
        Ok(key.map(|(_, column)| column.expr()))
    }

    /// An expression over the input of an aggregation as one over its output. `by_value`: the keys without marks.
    pub(super) fn after_aggregation<'q>(
        &self,
        e: &Expr,
        name: &str,
        keys: &KeyColumns,
        by_value: &KeyColumns,
        allowed: &BTreeSet<ColId>,
        s: &Scope<'q>,
    ) -> Result<Expr> {
        let retyped = Cell::new(false);
        let find = |keys: &KeyColumns, x: &Expr| {
            if x.as_literal().is_some() {
                return None;
            }
            // A constant keeps its value in totals, and in the sets that are without it.
            let (id, ty) = keys.get(&x.key()).filter(|_| !is_planned_constant(x))?;
            // What functions see of a column that an engine folds.
            if ty.without_simple() == x.ty {
                return Some(Expr::column(*id, x.ty.clone()));
            }
            retyped.set(retyped.get() || *ty != x.ty);
            Some(Expr::column(*id, ty.clone()))
        };
        let out = e.rewrite(&mut |x| {
            find(keys, x).or_else(|| match x.kind {
                // WHERE has asked chance for each row; for a group it is asked anew.
                ExprKind::Column(id)
                    if !allowed.contains(&id) && s.random.values().any(|(column, _)| *column == id) =>
                {
                    let (_, call) = s.random.values().find(|(column, _)| *column == id)?;
                    Some(call.rewrite(&mut |y| find(keys, y)))
                }
                // A map's value where the map itself is the key, or an ALIAS column that renames it.
                ExprKind::Column(id) if !allowed.contains(&id) => {
                    let whole = self.widen(id, &x.ty, s)?;
                    let mut found = [keys, by_value].into_iter().map(|keys| whole.rewrite(&mut |y| find(keys, y)));
                    found.find(|w| w.columns().iter().all(|c| allowed.contains(c)))
                }
                // AND and OR have taken its LowCardinality off, which the key has (`plain_membership`).
                ExprKind::InSet { .. } => {
                    let coded = coerce(x.clone(), &Type::low_cardinality(x.ty.clone()), &self.env.context).ok()?;
                    coerce(find(keys, &coded)?, &x.ty, &self.env.context).ok()
                }
                _ => None,
            })
        });
        if retyped.get() && !matches!(out.kind, ExprKind::Column(_)) {
            return Err(Error::unsupported(format!("setting group_by_use_nulls = '1' of the keys in {name}")));
        }
        if out.columns().iter().all(|c| allowed.contains(c)) {
            return Ok(out);
        }
        let wrong = out.columns().into_iter().find(|c| !allowed.contains(c));
        let column = s
            .sources
            .iter()
            .find_map(|t| {
                let scan = t.scan.as_ref()?.borrow();
                let (_, c, _) = scan.columns.iter().find(|(id, _, _)| Some(*id) == wrong)?;
                scan.snapshot.schema().column(c.column).map(|d| d.name.to_string())
            })
            .unwrap_or_else(|| name.to_string());
        let text = format!("Column `{column}` is not under aggregate function and not in GROUP BY keys (in `{name}`)");
        Err(Error::new(Code::NotAnAggregate, text))
    }

    /// A narrowed access as a call over the whole column.
    fn widen<'q>(&self, id: ColId, ty: &Type, s: &Scope<'q>) -> Option<Expr> {
        for source in &s.sources {
            let Some(scan) = &source.scan else { continue };
            let scan = scan.borrow();
            let Some((_, narrow, _)) = scan.columns.iter().find(|(i, _, _)| *i == id) else { continue };
            let (whole, _, whole_ty) =
                scan.columns.iter().find(|(_, c, _)| c.column == narrow.column && c.access == Access::Whole)?;
            let whole = Expr::column(*whole, whole_ty.clone());
            let (name, args) = match &narrow.access {
                Access::Whole | Access::Place | Access::Number => return None,
                Access::MapValue(key) => ("arrayElement", vec![whole, Expr::literal(Value::bytes(key), Type::String)]),
                Access::MapContains(key) => {
                    ("mapContains", vec![whole, Expr::literal(Value::bytes(key), Type::String)])
                }
                Access::MapKeys => {
                    return super::call::typed_call("mapKeys", vec![whole], ty.clone(), &self.env.context).ok();
                }
                Access::Size => ("length", vec![whole]),
            };
            let call = super::call_named(name, args, &self.env.context).ok()?;
            return (call.ty == *ty).then_some(call);
        }
        None
    }
}

/// arrayJoin columns that group keys and arguments of aggregates need, with those these need.
pub(super) fn needed<'e>(keys: impl Iterator<Item = &'e Expr>, s: &Scope<'_>) -> BTreeSet<ColId> {
    let mut out: BTreeSet<ColId> = keys.flat_map(Expr::columns).collect();
    out.extend(&s.joined_for_groups);
    out.extend(s.aggs.iter().flat_map(|(_, _, call)| call.args.iter().flat_map(Expr::columns)));
    loop {
        let more: Vec<ColId> = s
            .pending
            .iter()
            .filter(|(id, _, _)| out.contains(id))
            .flat_map(|(_, _, e)| e.columns())
            .filter(|c| !out.contains(c))
            .collect();
        if more.is_empty() {
            return out;
        }
        out.extend(more);
    }
}

impl Scope<'_> {
    /// Notes what an expression of the query was bound to.
    pub(super) fn note_written(&mut self, text: &ast::Expr, e: &Expr) {
        if self.has_sets && matches!(&text.kind, ast::ExprKind::Function(f) if f.name == "tuple") {
            self.written_tuples.insert(e.key());
        }
        if let Some(written) = self.written.as_mut().filter(|_| !self.in_aggregate && e.as_literal().is_none()) {
            written.insert(e.key());
        }
    }

    /// Notes the value of a table's column, if it is a constant that may be a key.
    pub(super) fn note_constant_column(&mut self, value: &Expr) {
        if self.has_groups && !self.in_aggregate && value.as_literal().is_some() && !self.is_named_constant(value) {
            self.named_constants.push(value.clone());
        }
    }

    fn is_named_constant(&self, e: &Expr) -> bool {
        self.named_constants.iter().any(|known| known.key() == e.key())
    }

    /// Those that FROM and WHERE name are no keys. Their aliases are bound anew, and so noted again where they are.
    pub(super) fn forget_constant_columns(&mut self) {
        if !std::mem::take(&mut self.named_constants).is_empty() && !self.cyclic {
            self.cache.retain(|_, value| value.as_literal().is_none());
        }
    }

    /// The columns of aggregates, and of window functions over these.
    pub(super) fn aggregated(&mut self) -> BTreeSet<ColId> {
        let mut all: BTreeSet<ColId> = self.aggs.iter().map(|(id, ..)| *id).collect();
        for window in &mut self.windows {
            if window.exprs().any(|e| e.columns().iter().any(|c| all.contains(c))) {
                all.insert(window.column.id);
            }
        }
        all
    }
}

/// The columns of aggregates and window functions, and those of the calls of arrayJoin over them.
pub(super) fn made_of_groups(s: &Scope<'_>) -> BTreeSet<ColId> {
    let windows = s.windows.iter().map(|w| w.column.id);
    let untold = s.grouped.as_ref().and_then(|grouped| grouped.untold);
    s.with_items(s.aggs.iter().map(|(id, _, _)| *id).chain(windows).chain(untold).collect())
}

/// Keys of GROUP BY ALL: the largest expressions of the list without aggregates and window functions. Parts that only the binder
/// has made do not count: of `CASE k WHEN 1 THEN count() END` the key is `k`, not `k = 1`.
pub(super) fn all_keys<'q>(items: &[Item], s: &Scope<'q>) -> Vec<Expr> {
    let made = made_of_groups(s);
    let is_plain = |e: &Expr| !e.columns().iter().any(|c| made.contains(c)) && !e.reads_parameters(0);
    let is_written = |e: &Expr| {
        matches!(e.kind, ExprKind::Column(_)) || s.written.as_ref().is_some_and(|written| written.contains(&e.key()))
    };
    let mut keys: Vec<Expr> = Vec::new();
    for item in items.iter().filter(|item| item.expr.as_literal().is_none() || s.is_named_constant(&item.expr)) {
        if is_plain(&item.expr) {
            keys.push(item.expr.clone());
            continue;
        }
        let mut wholes = vec![&item.expr];
        // The other parts of an array that holds an aggregate are keys.
        for (id, _, array) in s.pending.iter().rev().filter(|(id, ..)| made.contains(id)) {
            if wholes.iter().any(|whole| whole.columns().contains(id)) {
                wholes.push(array);
            }
        }
        for whole in wholes {
            whole.rewrite(&mut |e| {
                (is_plain(e) && is_written(e)).then(|| {
                    keys.push(e.clone());
                    e.clone()
                })
            });
        }
    }
    // Of what was computed of such constants nothing is left to see.
    if keys.is_empty() { s.named_constants.clone() } else { keys }
}
