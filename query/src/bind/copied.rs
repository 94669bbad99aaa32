//! The rows of a table as another one of the same structure stores them.
//!
//! Invariant: columns of the other table that are there for rows from before an ALTER are left out: these rows are new there.

use super::behind::readable;
use super::changed::{Partition, Placed, outputs};
use super::{Binder, cast};
use crate::expr::Expr;
use crate::plan::{Bound, Col, SortKey};
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{Code, Error, Result, Type, Value};

impl Binder<'_> {
    /// The rows of a partition of `from` (all, where no values are given), each behind its place, with the stored columns of `into`.
    /// Where that has an order of arrival they come in their own, and the caller gives them its numbers, as it does where it
    /// [numbers](TableSchema::numbered) its rows.
    pub(crate) fn copied(&self, from: &TableSchema, partition: &Partition, into: &TableSchema) -> Result<Placed> {
        let missing = |c: &ColumnDef| Error::new(Code::LogicalError, format!("a copy lacks column {}", c.name));
        let context = &self.env.context;
        let (schema, plan, scan, mut scope, place) = self.placed(from, partition)?;
        let own: Vec<&ColumnDef> = readable(&schema).collect();
        let (mut exprs, mut stored) = (vec![(place.clone(), place.expr())], Vec::new());
        let mut order = Vec::new();
        for def in into.stored_columns().filter(|c| !into.is_former(c.id)) {
            let ty = context.stored_type(&def.ty);
            let value = if !def.hidden {
                let at = own.iter().position(|c| c.name == def.name).ok_or_else(|| missing(def))?;
                self.source_column(&mut scope, 0, at)?
            } else if into.is_mark(def.id) {
                Expr::literal(Value::UInt(1), Type::UInt8)
            } else if into.grouped_mark == Some(def.id) && into.ttl_text != schema.ttl_text
                || into.numbered == Some(def.id)
            {
                Expr::literal(Value::UInt(0), ty.clone())
            } else if into.fold.as_ref().is_some_and(|f| f.arrival == def.id) {
                let (own, id) = (schema.fold.as_ref().and_then(|f| schema.column(f.arrival)), self.fresh());
                let arrival =
                    own.map_or_else(|| Expr::literal(Value::UInt(0), ty.clone()), |c| self.raw(&scan, c).expr());
                order = vec![Expr::column(id, ty.clone()), place.expr()];
                exprs.push((Col { id, ty }, arrival));
                stored.push(def.id);
                continue;
            } else {
                // The value of a key: the same expression has it here.
                let same = |c: &&ColumnDef| c.hidden && c.default == def.default && c.ty == def.ty;
                match schema.stored_columns().filter(|c| !schema.is_former(c.id)).find(same) {
                    Some(key) => self.raw(&scan, key).expr(),
                    None => {
                        let text = def.default.as_ref().ok_or_else(|| missing(def))?;
                        self.table_expression(0, &def.name, text, &mut scope)?
                    }
                }
            };
            let value = if value.ty == ty { value } else { cast(value, &ty, context)? };
            exprs.push((Col { id: self.fresh(), ty: value.ty.clone() }, value));
            stored.push(def.id);
        }
        let columns = outputs(exprs.iter().map(|(c, _)| c));
        let mut plan = self.drawn_once(plan, exprs);
        if !order.is_empty() {
            let keys = order.into_iter().map(|expr| SortKey { expr, descending: false, nulls_first: false }).collect();
            plan = plan.in_order(keys);
        }
        Ok(Placed { schema, bound: Bound { plan, columns, totals: None }, stored })
    }
}
