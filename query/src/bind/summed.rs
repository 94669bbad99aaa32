//! The folding of engines that make one row of the values of all rows of a key: Summing-, Aggregating- and CoalescingMergeTree.
//!
//! Invariant: that of `folded.rs`. So a row that is made takes its place among the others by its arrival ([`rule_of_arrival`]).

use super::folded::{Made, Offered, missing, of_id, typed};
use super::{Binder, call_named, element};
use crate::agg::combinator::{Combined, resolve, state::merging};
use crate::expr::Expr;
use crate::insert::nested_of;
use crate::plan::{AggCall, Col, ColId, Plan, SortKey};
use olly_types::schema::{ColumnDef, FoldDef, Folding, TableSchema};
use olly_types::{Result, Type, Value};
use std::sync::Arc;

impl Binder<'_> {
    /// One row for each key, made of the values of all.
    pub(super) fn summed(
        &self,
        schema: &TableSchema,
        input: Plan,
        offered: &Offered,
        (keys, arrival, made): (&[&Col], &Col, Option<&Made>),
        fold: &FoldDef,
    ) -> Result<Plan> {
        let context = &self.env.context;
        let (mut groups, mut aggs, mut out) = (Vec::new(), Vec::new(), Vec::with_capacity(offered.len()));
        // Whether something is left of a row that has nothing but sums.
        let (mut left, mut others, mut maps) = (Vec::new(), false, Vec::<(ColId, Col)>::new());
        for (id, col) in offered {
            if keys.iter().any(|k| k.id == col.id) {
                groups.push((col.clone(), col.expr()));
                out.push((col.clone(), col.expr()));
                continue;
            }
            let def = schema.column(*id).ok_or_else(missing)?;
            if let Some((parts, place)) = self.map_of(schema, offered, def) {
                let first = parts.first().map(|c| c.id);
                let known = maps.iter().find(|(own, _)| Some(*own) == first).map(|(_, made)| Col::clone(made));
                let made = match (known, first) {
                    (Some(made), _) => made,
                    (None, first) => {
                        let call = self.sums_by_key(&parts)?;
                        let made = Col { id: self.fresh(), ty: call.resolved.result.clone() };
                        // A row with such a table stays, whatever its sums.
                        others = true;
                        aggs.push((made.clone(), call));
                        maps.extend(first.map(|first| (first, made.clone())));
                        made
                    }
                };
                let value = self.summed_part(&parts, place, &made)?;
                out.push((col.clone(), typed(value, &col.ty, self)?));
                continue;
            }
            let rule =
                if *id == fold.arrival { rule_of_arrival(schema, fold) } else { rule(schema, fold, def, &col.ty) };
            let (call, wrapped) = self.call_of(&rule, col, arrival)?;
            let made = Col { id: self.fresh(), ty: call.resolved.result.clone() };
            let mut value = made.expr();
            if wrapped {
                value = element(&value, 1, context)?;
            }
            match rule {
                Rule::Sum if made.ty.is_nullable() => {
                    left.push(call_named("isNotNull", vec![value.clone()], context)?);
                }
                Rule::Sum => {
                    let zero = Expr::literal(Value::UInt(0), Type::UInt8);
                    left.push(call_named("notEquals", vec![value.clone(), zero], context)?);
                }
                Rule::Own | Rule::FirstValue | Rule::LastValue => others = true,
                _ => {}
            }
            aggs.push((made, call));
            out.push((col.clone(), typed(value, &col.ty, self)?));
        }
        if let Some(m) = made {
            groups.push((m.group.clone(), m.group.expr()));
            let first = self.call_of(&Rule::First, &m.place, arrival)?.0;
            let count = self.simple_aggregate("count", Vec::new())?;
            for (col, call) in [(&m.place, first), (&m.count, count)] {
                let own = Col { id: self.fresh(), ty: col.ty.clone() };
                out.push((col.clone(), own.expr()));
                aggs.push((own, call));
            }
        }
        let input = if offered.iter().any(|(_, col)| sees_order(&col.ty) || keeps_first_of_ties(&col.ty)) {
            input.in_order(vec![SortKey { expr: arrival.expr(), descending: false, nulls_first: false }])
        } else {
            input
        };
        let mut plan =
            Plan::Aggregate { input: input.into(), keys: groups, aggs, sets: None, states: Vec::new(), written: None };
        if !others && !left.is_empty() {
            let any = left.into_iter().map(Ok).reduce(|a, b| call_named("or", vec![a?, b?], context));
            if let Some(predicate) = any.transpose()? {
                plan = Plan::Filter { input: plan.into(), predicate };
            }
        }
        Ok(Plan::Project { input: plan.into(), exprs: out })
    }

    /// Of a column of a Nested table whose values are summed by key: all columns of it, the key first, and which it is.
    fn map_of(&self, schema: &TableSchema, offered: &Offered, def: &ColumnDef) -> Option<(Vec<Col>, usize)> {
        let (nested, _) = map_to_sum(&schema.columns, def).filter(|(_, keys)| *keys == 1)?;
        // Whichever columns the engine lists.
        if schema.engine.folding() != Some(Folding::Summing) || nested.iter().any(|c| crate::ddl::in_key(schema, c)) {
            return None;
        }
        let place = nested.iter().position(|c| c.id == def.id)?;
        let col = |c: &&ColumnDef| of_id(offered, &c.id).ok().cloned();
        Some((nested.iter().map(col).collect::<Option<_>>()?, place))
    }

    /// The aggregate of a rule, and whether its result is a tuple around the value.
    fn call_of(&self, rule: &Rule, col: &Col, arrival: &Col) -> Result<(AggCall, bool)> {
        let plain = |c: &Col| Expr::column(c.id, c.ty.unnamed().clone());
        let by_arrival = |name: &str, value: Expr| self.simple_aggregate(name, vec![value, arrival.expr()]);
        Ok(match rule {
            Rule::Own => {
                let resolved = Arc::new(merging(&col.ty)?.ok_or_else(missing)?.in_turn());
                (AggCall { resolved, args: vec![plain(col)] }, false)
            }
            Rule::Sum => {
                let value = plain(col);
                let resolved =
                    Arc::new(resolve("sumWithOverflow", Vec::new(), std::slice::from_ref(&value.ty))?.in_turn());
                (AggCall { resolved, args: vec![value] }, false)
            }
            // NULL is no value to these.
            Rule::LastValue => (by_arrival("argMax", plain(col))?, false),
            Rule::FirstValue => (by_arrival("argMin", plain(col))?, false),
            Rule::First if !col.ty.is_nullable() => (by_arrival("argMin", plain(col))?, false),
            Rule::First => {
                let tuple = call_named("tuple", vec![plain(col)], &self.env.context)?;
                (by_arrival("argMin", tuple)?, true)
            }
            Rule::Latest => (by_arrival("argMax", plain(col))?, false),
        })
    }
}

/// The columns of the Nested table `…Map` that a column is of, if its values are summed by key, and how many of them are keys: the
/// first, and those whose names end in ID, Key or Type.
pub(crate) fn map_to_sum<'a>(all: &'a [ColumnDef], def: &ColumnDef) -> Option<(Vec<&'a ColumnDef>, usize)> {
    let table = nested_of(def).filter(|table| table.ends_with("Map"))?;
    let own = |c: &&ColumnDef| c.is_stored() && nested_of(c) == Some(table);
    let nested: Vec<&ColumnDef> = all.iter().filter(own).collect();
    let mut keys = 0;
    for (i, c) in nested.iter().enumerate() {
        let Type::Array(item) = &c.ty else { return None };
        let base = item.base();
        let is_key = i == 0 || ["ID", "Key", "Type"].iter().any(|end| c.name.ends_with(end));
        let is_whole = base.is_integer() || base.is_wide_integer() || base.is_enum();
        let is_name = base.is_string()
            || matches!(
                base,
                Type::Date | Type::Date32 | Type::DateTime(_) | Type::Time(None) | Type::Uuid | Type::Ipv4 | Type::Ipv6
            );
        let fits = if is_key { !item.is_nullable() && (is_whole || is_name) } else { is_summable(base) };
        if !fits {
            return None;
        }
        keys += usize::from(is_key);
    }
    (keys < nested.len()).then_some((nested, keys))
}

fn is_summable(base: &Type) -> bool {
    base.is_number() || base.is_decimal() || base.is_wide()
}

/// How the values of a column become one.
enum Rule {
    /// By the function in its type.
    Own,
    Sum,
    /// The last, or first, that is not NULL.
    LastValue,
    FirstValue,
    /// That of the first row.
    First,
    /// The greatest number of arrival.
    Latest,
}

/// A made row counts as the first of its rows, or as the last where last values are kept: then it stands right among the rows of its
/// key in other groups, which came between these.
fn rule_of_arrival(schema: &TableSchema, fold: &FoldDef) -> Rule {
    let keeps_last = |def: &ColumnDef| match rule(schema, fold, def, &def.ty) {
        Rule::Own => sees_order(&def.ty),
        rule => matches!(rule, Rule::LastValue),
    };
    if schema.stored_columns().any(keeps_last) { Rule::Latest } else { Rule::First }
}

fn rule(schema: &TableSchema, fold: &FoldDef, def: &ColumnDef, ty: &Type) -> Rule {
    // What a column was before its present type is blank in a row that is made.
    if schema.is_former(def.id) {
        return Rule::First;
    }
    // Beside columns that are listed the others keep their first value, whatever their types say.
    if !fold.measures.is_empty() && !fold.measures.contains(&def.name) {
        return Rule::First;
    }
    match ty {
        Type::SimpleAggregateFunction(function, _) if **function == *"any" => return Rule::FirstValue,
        Type::SimpleAggregateFunction(function, _) if **function == *"anyLast" => return Rule::LastValue,
        Type::SimpleAggregateFunction(..) | Type::AggregateFunction(_) => return Rule::Own,
        _ => {}
    }
    // A row whose key is made of a column must go on to have that key.
    let chosen = || !def.hidden && !crate::ddl::in_key(schema, def);
    let base = ty.base();
    match schema.engine.folding() {
        Some(Folding::Summing) if is_summable(base) && chosen() => Rule::Sum,
        Some(Folding::Coalescing) if chosen() => Rule::LastValue,
        _ => Rule::First,
    }
}

/// Whether what [`Rule::Own`] makes of a column depends on the order of its rows, which a scan does not give as they arrived.
fn sees_order(ty: &Type) -> bool {
    let sees = |function: &str| Combined::find(function).is_some_and(|f| f.base().sees_order);
    match ty {
        Type::AggregateFunction(state) => sees(&state.function),
        // These two have rules that look at the arrival themselves.
        Type::SimpleAggregateFunction(function, _) => {
            let name = function.split('(').next().unwrap_or(function);
            !matches!(name, "any" | "anyLast") && sees(name)
        }
        _ => false,
    }
}

/// Whether a column has states of `argMax` or its like. Of equal extremes the earlier stays, so a made row counts as the first of its rows.
fn keeps_first_of_ties(ty: &Type) -> bool {
    let Type::AggregateFunction(state) = ty else { return false };
    Combined::find(&state.function).is_some_and(|f| f.base().block_search.is_some())
}
