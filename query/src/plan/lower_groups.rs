//! What aggregations have beside keys and results: sets of keys, lists of nested values, and states that are merged further up.

use super::lower::{Key, Lower};
use super::lower_rows::grouped_by;
use super::nodes::Steps;
use super::udf::{df_column, df_expr};
use super::{AggCall, Col, GroupingSets, Plan, Scan, column_name};
use crate::agg::Summation;
use crate::agg::combinator::resolve;
use crate::exec::QueryEnv;
use crate::exec::small::few_rows;
use crate::expr::{Expr, ExprKind};
use arrow::datatypes::DataType;
use datafusion::logical_expr::{Aggregate, Expr as DfExpr, GroupingSet, LogicalPlan, cast};
use olly_types::port::Access;
use olly_types::{Result, Type};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

/// The sets over the keys' columns.
pub(super) fn grouping_sets(keys: &[DfExpr], sets: &GroupingSets) -> DfExpr {
    let columns = |set: &Vec<usize>| set.iter().filter_map(|place| keys.get(*place).cloned()).collect();
    DfExpr::GroupingSet(GroupingSet::GroupingSets(sets.sets.iter().map(columns).collect()))
}

/// Whether it is `groupArray` of arrays, maps or tuples, with or without a condition. Not of the first few alone: the bytes of
/// all rows would be made for them.
fn lists_nested_values(call: &AggCall) -> bool {
    let of_all = call.resolved.parameters.is_empty();
    of_all
        && call.args.first().is_some_and(|x| x.ty.is_compound())
        && matches!(call.resolved.plain(), Some(("groupArray", _)))
}

/// A large table without the granules that do not matter, where all that is asked of it is `min` and `max` of numbers and times in its
/// keys. None for other inputs and aggregates.
pub(super) fn with_extremes(env: &QueryEnv, input: &Plan, aggs: &[(Col, AggCall)]) -> Option<Plan> {
    let Plan::Scan(scan) = input else { return None };
    let mut scan = scan.borrow_mut();
    let table = scan.snapshot.schema();
    let mut columns = Vec::new();
    for (_, call) in aggs {
        let (Some(("min" | "max", false)), [arg]) = (call.resolved.plain(), call.args.as_slice()) else { return None };
        let ExprKind::Column(id) = arg.kind else { return None };
        let (_, read, ty) = scan.columns.iter().find(|(own, _, _)| *own == id)?;
        let mut keys = table.sort_key.iter().chain(&table.partition_key).chain(&table.event_time);
        if read.access != Access::Whole || !ty.carrier().is_integer() || !keys.any(|key| *key == read.column) {
            return None;
        }
        columns.push(read.column);
    }
    scan.is_cut_by_key |= !columns.is_empty();
    if columns.is_empty() || scan.snapshot.exact_rows()? <= few_rows(env) {
        return None;
    }
    let fewer = Scan { snapshot: scan.snapshot.with_extremes(&columns)?, ..scan.clone() };
    Some(Plan::Scan(Rc::new(RefCell::new(fewer))))
}

impl Lower<'_> {
    /// How ClickHouse adds floats in an aggregation by these keys.
    pub(super) fn summation(&self, keys: &[(Col, Expr)], aggs: &[(Col, AggCall)], totals: bool) -> Result<Summation> {
        let block = self.env.settings.block_rows()? as usize;
        let is_byte =
            |ty: &Type| *ty == Type::FixedString(1) || !ty.is_nullable() && ty.carrier().primitive_width() == Some(1);
        let of_rows = || !aggs.iter().any(|(_, call)| call.resolved.is_of_items());
        Ok(match grouped_by(keys, totals)[..] {
            [] => Summation::Keyless(block),
            [(key, own)] if is_byte(own.unwrap_or(&key.ty)) && of_rows() => Summation::ByteKey(block),
            _ => Summation::InTurn,
        })
    }

    /// The groups that `aggregate` makes, where `groupArray` gathers each nested value as one text (`func/row_keys.rs`). In the
    /// form of states (`agg/encoded.rs`) each number and length in it would take nine bytes, and each Nullable or LowCardinality element
    /// a [`Value`](olly_types::Value).
    pub(super) fn with_lists_of_bytes(
        &self,
        aggs: &[(Col, AggCall)],
        aggregate: impl FnOnce(&[(Col, AggCall)]) -> Result<LogicalPlan>,
    ) -> Result<LogicalPlan> {
        if !aggs.iter().any(|(_, call)| lists_nested_values(call)) {
            return aggregate(aggs);
        }
        let (mut aggs, mut lists, of_bytes) = (aggs.to_vec(), Vec::new(), Type::array(Type::String));
        for (column, AggCall { resolved, args }) in aggs.iter_mut().filter(|(_, call)| lists_nested_values(call)) {
            let mut types = resolved.types.clone();
            for (value, ty) in args.iter_mut().zip(&mut types).take(1) {
                (*value, *ty) = (self.call("__row", value.clone(), Type::String)?, Type::String);
            }
            *resolved = Arc::new(resolve(&resolved.name, resolved.parameters.clone(), &types)?);
            lists.push((column_name(column.id), std::mem::replace(&mut column.ty, of_bytes.clone())));
        }
        let groups = aggregate(&aggs)?;
        let value = |name: &String| match lists.iter().find(|(own, _)| own == name) {
            Some((_, ty)) => Ok(self.over("__fromRows", name, &of_bytes, ty)?.alias(name)),
            None => Ok(df_column(name)),
        };
        let values = groups.schema().fields().iter().map(|field| value(field.name())).collect::<Result<_>>()?;
        groups.project(values)
    }

    /// The columns behind an aggregation over sets: keys that a set is without are NULL there, which some types have not.
    pub(super) fn without_masks<'k>(
        &self,
        groups: impl Iterator<Item = (&'k mut Key, &'k Col)>,
        aggs: &[(Col, AggCall)],
        sets: &GroupingSets,
    ) -> Result<Vec<DfExpr>> {
        let mut list = Vec::new();
        for (group, column) in groups {
            if group.ty.is_nullable() {
                list.push(df_column(&group.name));
            } else if column.ty.is_nullable() {
                // DataFusion's field of a key that all sets have takes no NULL, which WITH FILL may put there.
                group.ty = Type::nullable(group.ty.clone());
                list.push(self.over("identity", &group.name, &group.ty, &group.ty)?.alias(&group.name));
            } else {
                list.push(self.over("__default", &group.name, &group.ty, &group.ty)?.alias(&group.name));
            }
        }
        list.extend(aggs.iter().map(|(c, _)| df_column(&column_name(c.id))));
        let id = cast(df_column(Aggregate::INTERNAL_GROUPING_ID), DataType::UInt64);
        list.push(id.alias(column_name(sets.id)));
        Ok(list)
    }

    /// The results of aggregates, and their states, which come together.
    pub(super) fn with_states(&self, aggs: &[(Col, AggCall)], states: &[Col], out: &mut Vec<DfExpr>) -> Result<()> {
        let mut saved = Vec::with_capacity(states.len());
        for ((column, _), state) in aggs.iter().zip(states) {
            let both = Expr::column(column.id, Type::tuple([column.ty.clone(), state.ty.clone()]));
            let part = |n| crate::bind::element(&both, n, &self.context);
            out.push(df_expr(&part(1)?, &self.context).alias(column_name(column.id)));
            saved.push(df_expr(&part(2)?, &self.context).alias(column_name(state.id)));
        }
        out.extend(saved);
        Ok(())
    }
}
