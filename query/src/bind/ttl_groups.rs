//! `TTL … GROUP BY keys SET column = aggregate`: what becomes of expired rows.
//!
//! As in ClickHouse, a group is a run of expired rows with equal keys in the order of the sort key, so that a row whose time has not
//! come ends one; and a column without SET has its first value that is not NULL.
//!
//! Invariant: the rows of a group are of one partition and one data group, so that one command takes them and brings theirs.

use super::aggregate::by_rows;
use super::changed::{Partition, Placed, outputs};
use super::folded::{of_id, typed};
use super::select::filter;
use super::{Binder, Scope, cast};
use crate::exec::runs::RunPlan;
use crate::expr::Expr;
use crate::plan::{AggCall, Bound, Col, Scan, SortKey};
use crate::sql::ast;
use olly_types::rows::GROUP_BYTES;
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, Result, Type, Value};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// An element of a TTL that groups.
pub(crate) struct Grouping {
    /// The condition of the rows that have expired.
    pub expired: ast::Expr,
    /// Rows without this mark have not expired.
    pub since: Option<ColumnId>,
    pub keys: Vec<ast::Expr>,
    pub set: Vec<(ast::Ident, ast::Expr)>,
    /// [`TableSchema::grouped_mark`], and this element's bit there.
    pub mark: (ColumnId, u64),
    /// A row that this element has made gets SET again, even where it is alone.
    pub again: bool,
}

/// What SET gives columns, over the first values of all and the results of `aggs`.
struct Assigned {
    aggs: Vec<(Col, AggCall)>,
    values: BTreeMap<ColumnId, Expr>,
}

fn missing() -> Error {
    Error::new(Code::LogicalError, "a column that a TTL groups by is missing")
}

impl Binder<'_> {
    /// Fails as ClickHouse does where SET has no meaning for the table, and where a value cannot become its column's.
    pub(crate) fn check_ttl_set(&self, table: &TableSchema, set: &[(ast::Ident, ast::Expr)]) -> Result<()> {
        let stored = TableSchema { columns: table.stored_columns().cloned().collect(), ..table.clone() };
        let columns = stored.columns.iter().map(|c| (c.id, Col { id: self.fresh(), ty: c.ty.clone() }));
        self.assigned(&stored, &columns.collect(), set).map(drop)
    }

    fn assigned(
        &self,
        table: &TableSchema,
        columns: &BTreeMap<ColumnId, Col>,
        set: &[(ast::Ident, ast::Expr)],
    ) -> Result<Assigned> {
        let bad = |text: String| Err(Error::new(Code::BadTtlExpression, text));
        let mut all = Assigned { aggs: Vec::new(), values: BTreeMap::new() };
        for (ast::Ident { value: name, .. }, e) in set {
            let Some(def) = table.declared_stored().find(|c| *c.name == **name) else {
                return Err(Error::new(
                    Code::NoSuchColumnInTable,
                    format!("There is no physical column {name} in table"),
                ));
            };
            let mut scope = self.scope_of(table, columns);
            let value = self.as_of_table(|| self.expr(e, &mut scope))?;
            if !scope.pending.is_empty() || !scope.windows.is_empty() || !scope.attached.is_empty() {
                return bad(
                    "TTL GROUP BY SET expression cannot contain arrayJoin, a window function or a correlated subquery"
                        .into(),
                );
            }
            if scope.aggs.is_empty() {
                return bad(format!(
                    "Invalid expression for assignment of column {name}. Should contain an aggregate function"
                ));
            }
            for (id, _, call) in &scope.aggs {
                let call = by_rows(call)?;
                all.aggs.push((Col { id: *id, ty: call.resolved.result.clone() }, call));
            }
            let value = cast(value, &self.env.context.stored_type(&def.ty), &self.env.context)?;
            if all.values.insert(def.id, value).is_some() {
                return bad(format!("Multiple aggregations set for column {name} in TTL Expression"));
            }
        }
        Ok(all)
    }

    /// Whether a row has expired, and whether it is yet to get SET.
    fn standing(
        &self,
        table: &TableSchema,
        by: &Grouping,
        scan: &Rc<RefCell<Scan>>,
        s: &mut Scope<'_>,
    ) -> Result<[Expr; 2]> {
        let raw = |id: ColumnId| table.column(id).map(|def| self.raw(scan, def).expr()).ok_or_else(missing);
        let mut expired = self.expr(&by.expired, s)?;
        if let Some(since) = by.since {
            expired = self.simple_call("and", vec![expired, raw(since)?])?;
        }
        let (mark, bit) = by.mark;
        let made = self.simple_call("bitAnd", vec![raw(mark)?, number(if by.again { 0 } else { bit })])?;
        Ok([expired, self.simple_call("equals", vec![made, number(0)])?])
    }

    /// The places of the expired rows that are yet to get SET.
    pub(crate) fn to_be_grouped(&self, table: &TableSchema, partition: &Partition, by: &Grouping) -> Result<Placed> {
        let (schema, plan, scan, mut scope, place) = self.placed(table, partition)?;
        let [expired, is_new] = self.standing(&schema, by, &scan, &mut scope)?;
        let plan = filter(filter(plan, is_new, "TTL")?, expired, "TTL")?;
        let bound = Bound { plan, columns: outputs([&place].into_iter()), totals: None };
        Ok(Placed { schema, bound, stored: Vec::new() })
    }

    /// All rows in their order, each behind its place, and what is made of them. That is as [`Binder::remaining`] gives the rows that
    /// merges make: the place of one, a number that is 1 where that row stays as it is, and the stored columns.
    pub(crate) fn grouped_by_ttl(
        &self,
        table: &TableSchema,
        partition: &Partition,
        by: &Grouping,
    ) -> Result<(Placed, RunPlan)> {
        let (schema, plan, scan, mut scope, place) = self.placed(table, partition)?;
        let (offered, mut exprs) = self.whole_rows(&schema, &scan, &mut scope, true)?;
        exprs.insert(0, (place.clone(), place.expr()));
        let [expired, is_new] = self.standing(&schema, by, &scan, &mut scope)?;
        let (expired, is_new) = (
            self.add_to(&mut exprs, cast(expired, &Type::nullable(Type::UInt8), &self.env.context)?),
            self.add_to(&mut exprs, is_new),
        );
        let mut keys = vec![self.add_to(&mut exprs, self.start_of(&place, GROUP_BYTES)?)];
        for id in &schema.partition_key {
            keys.push(of_id(&offered, id)?.clone());
        }
        let sorted = |col: &Col, descending| SortKey { expr: col.expr(), descending, nulls_first: false };
        let mut order: Vec<SortKey> = keys.iter().map(|col| sorted(col, false)).collect();
        for id in schema.folding_key() {
            order.push(sorted(of_id(&offered, &id)?, schema.descending.contains(&id)));
        }
        order.push(sorted(&place, false));
        for key in &by.keys {
            keys.push(self.add_to(&mut exprs, self.expr(key, &mut scope)?));
        }
        let input = outputs(exprs.iter().map(|(col, _)| col));
        let plan = self.drawn_once(plan, exprs).in_order(order);

        let mut columns: BTreeMap<ColumnId, Col> = offered.iter().cloned().collect();
        let Assigned { mut aggs, values: mut set } = self.assigned(&schema, &columns, &by.set)?;
        let mut aggregate = |name: &str, value: Expr| -> Result<Col> {
            let call = self.simple_aggregate(name, vec![value])?;
            let col = Col { id: self.fresh(), ty: call.resolved.result.clone() };
            aggs.push((col.clone(), call));
            Ok(col)
        };
        let weight = aggregate("sum", self.simple_call("plus", vec![is_new.expr(), number(1)])?)?;
        let mut values = Vec::new();
        for col in columns.values().chain([&place]) {
            let first = aggregate("any", Expr::column(col.id, col.ty.unnamed().clone()))?;
            values.push((col.clone(), typed(first.expr(), &col.ty, self)?));
        }
        let (mark, bit) = by.mark;
        set.insert(mark, self.simple_call("bitOr", vec![of_id(&offered, &mark)?.expr(), number(bit)])?);
        columns.extend(set.into_iter().map(|(id, value)| (id, self.add_to(&mut values, value))));
        let of_keys = self.key_values(&schema, &columns)?;
        columns.extend(of_keys.into_iter().map(|(id, value)| (id, self.add_to(&mut values, value))));

        let stored: Vec<ColumnId> = offered.iter().map(|(id, _)| *id).collect();
        let output = [&place, &weight].into_iter().chain(stored.iter().filter_map(|id| columns.get(id)));
        let runs = RunPlan {
            input: input.iter().map(|col| col.id).collect(),
            condition: expired.id,
            keys: keys.iter().map(|col| col.id).collect(),
            aggs,
            values,
            output: output.map(|col| col.id).collect(),
        };
        Ok((Placed { bound: Bound { plan, columns: input, totals: None }, stored, schema }, runs))
    }

    /// The hidden columns of the table's keys anew: SET may change what they are made of, and scans leave parts out by them.
    fn key_values(&self, table: &TableSchema, columns: &BTreeMap<ColumnId, Col>) -> Result<BTreeMap<ColumnId, Expr>> {
        let (context, mut values) = (&self.env.context, BTreeMap::new());
        for def in table.sort_key.iter().chain(&table.partition_key).filter_map(|id| table.column(*id)) {
            if let Some(text) = def.default.as_deref().filter(|_| def.hidden) {
                values.insert(def.id, cast(self.made(table, columns, text)?, &context.stored_type(&def.ty), context)?);
            }
        }
        Ok(values)
    }
}

fn number(n: u64) -> Expr {
    Expr::literal(Value::UInt(n), Type::UInt64)
}
