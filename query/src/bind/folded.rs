//! What the merges of a table's engine make of rows of equal sort key: for a query with FINAL, and for rows on their way into
//! parts. Engines that make new rows are in `summed.rs`.
//!
//! Invariant: folding rows that came one after the other first, and then what came of them with others, gives the rows that folding all
//! at once gives. Each data group is changed by a command of its own, so a key with rows in several must be right after any of them.

use super::behind::readable;
use super::changed::{Partition, Placed, outputs};
use super::{Binder, Scope, Source, SourceColumn, Target, call_named, cast};
use crate::agg::combinator::resolve;
use crate::exec::fold::Stay;
use crate::exec::limits::Counted;
use crate::expr::{Expr, ExprKind};
use crate::plan::{AggCall, Bound, Col, ColId, Fold, Plan, Scan};
use crate::sql::expression_of;
use crate::sql::rewrite::columns_read;
use crate::window::{Frame, Unit};
use arrow::array::ArrayRef;
use olly_types::port::Access;
use olly_types::rows::{GROUP_BYTES, PLACE_BYTES};
use olly_types::schema::{ColumnDef, Folding, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, Type, Value};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// For whom rows are folded.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Reader {
    /// A query: what is deleted or only cancels is gone.
    Query,
    /// Merges to come: what they may need stays, and partitions are apart.
    Parts,
}

/// Columns beside those of the table, for who tells the log what became of its rows.
pub(super) struct Made {
    pub place: Col,
    /// Equal for rows of a key that may become one: the part of the place that names the group.
    pub group: Col,
    /// Of how many rows one was made.
    pub count: Col,
}

/// Stored columns, each with its number in the plan.
pub(super) type Offered = [(ColumnId, Col)];

pub(super) fn missing() -> Error {
    Error::new(Code::LogicalError, "a column that merges look at is missing")
}

pub(super) fn of_id<'a>(offered: &'a Offered, id: &ColumnId) -> Result<&'a Col> {
    offered.iter().find(|(own, _)| own == id).map(|(_, col)| col).ok_or_else(missing)
}

/// The expression as a value of a type with the same carrier, or cast to it.
pub(super) fn typed(e: Expr, ty: &Type, binder: &Binder<'_>) -> Result<Expr> {
    if e.ty.carrier() == ty.carrier() && e.ty.is_nullable() == ty.is_nullable() {
        return Ok(Expr { ty: ty.clone(), ..e });
    }
    cast(e, ty, &binder.env.context)
}

impl Binder<'_> {
    /// A table's rows as FINAL shows them. `source` is the table without it.
    pub(super) fn final_source(&self, plan: Plan, source: Source, schema: &Arc<TableSchema>) -> Result<(Plan, Source)> {
        let scan = source.scan.clone().ok_or_else(missing)?;
        let (alias, name) = (source.alias.clone(), source.name.clone());
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        let mut exprs: Vec<(Col, Expr)> = Vec::new();
        let (mut offered, mut columns) = (Vec::new(), Vec::new());
        for (i, c) in readable(schema).enumerate() {
            let (ty, target) = match &c.default {
                Some(text) if !c.is_stored() => {
                    (self.env.context.stored_type(&c.ty), Target::Alias(text.as_str().into()))
                }
                _ => {
                    let value = self.unhidden(|| self.source_column(&mut scope, 0, i))?;
                    let id = match value.kind {
                        ExprKind::Column(id) => id,
                        _ => self.fresh(),
                    };
                    let col = Col { id, ty: value.ty.clone() };
                    offered.push((c.id, col.clone()));
                    exprs.push((col, value.clone()));
                    (value.ty, Target::Column(id))
                }
            };
            columns.push(SourceColumn { name: Arc::clone(&c.name), ty, target, asterisk: self.in_asterisk(c) });
        }
        let arrival = schema.fold.as_ref().map(|f| f.arrival);
        let looked_at =
            |id: ColumnId| schema.sort_key.contains(&id) || schema.partition_key.contains(&id) || arrival == Some(id);
        for c in schema.columns.iter().filter(|c| c.hidden && looked_at(c.id)) {
            let id = scan.borrow_mut().column(c.id, Access::Whole, &c.ty, || self.fresh());
            let col = Col { id, ty: c.ty.clone() };
            offered.push((c.id, col.clone()));
            exprs.push((col.clone(), col.expr()));
        }
        let mut plan = Plan::Project { input: plan.into(), exprs };
        if self.meets_in_partitions(schema)? {
            plan = self.later_by_partition(schema, plan, &mut offered)?;
        } else {
            // ClickHouse leaves out partitions by conditions that stay above the folding here: the scan cannot count what it reads.
            scan.borrow_mut().most_partitions = None;
        }
        let plan = self.folded(schema, plan, &offered, Reader::Query, None)?;
        let plan = self.without_expired_values(schema, plan, &offered, &mut columns)?;
        Ok((
            plan,
            Source { folded: offered, folded_table: Some(Arc::clone(schema)), ..Source::new(alias, name, columns) },
        ))
    }

    /// Has the `columns` of folded rows read as their defaults where they have expired. As in a merge, what was folded is what is
    /// stored: an expired version or amount still counts there.
    fn without_expired_values(
        &self,
        schema: &Arc<TableSchema>,
        input: Plan,
        offered: &Offered,
        columns: &mut [SourceColumn],
    ) -> Result<Plan> {
        let expiring: Vec<_> = readable(schema).enumerate().filter(|(_, c)| c.ttl.is_some() && c.is_stored()).collect();
        if expiring.is_empty() {
            return Ok(input);
        }
        let (mut scope, mut exprs) = (self.scope_of(schema, &offered.iter().cloned().collect()), Vec::new());
        for (i, def) in &expiring {
            let own = scope.sources.first_mut().and_then(|table| table.columns.get_mut(*i)).ok_or_else(missing)?;
            own.target = Target::Expiring(of_id(offered, &def.id)?.id, Arc::clone(schema), def.id);
        }
        for (i, _) in expiring {
            let value = self.source_column(&mut scope, 0, i)?;
            columns.get_mut(i).ok_or_else(missing)?.target = Target::Column(self.add_to(&mut exprs, value).id);
        }
        Ok(Plan::Extend { input: input.into(), exprs })
    }

    /// The rows with the ID of their partition before their arrival. ClickHouse reads parts in the order of their names, so that a
    /// row of a greater ID counts as later, whenever it came.
    fn later_by_partition(&self, schema: &TableSchema, input: Plan, offered: &mut Offered) -> Result<Plan> {
        let Some(fold) = &schema.fold else { return Ok(input) };
        let tuple = |elements| call_named("tuple", elements, &self.env.context);
        let key = schema.partition_key.iter().map(|id| of_id(offered, id).map(Col::expr));
        let partition = self.partition_id(tuple(key.collect::<Result<_>>()?)?)?;
        let (_, arrival) = offered.iter_mut().find(|(id, _)| *id == fold.arrival).ok_or_else(missing)?;
        let both = tuple(vec![partition, arrival.expr()])?;
        *arrival = Col { id: self.fresh(), ty: both.ty.clone() };
        Ok(Plan::Extend { input: input.into(), exprs: vec![(arrival.clone(), both)] })
    }

    /// Whether FINAL may find a key in several partitions.
    fn meets_in_partitions(&self, schema: &TableSchema) -> Result<bool> {
        let in_key = |name: &str| schema.columns.iter().any(|c| *c.name == *name && schema.sort_key.contains(&c.id));
        let follows_key = |c: &ColumnDef| match c.default.as_deref().filter(|_| c.hidden) {
            Some(text) => expression_of(text).is_ok_and(|e| columns_read(&e).iter().all(|name| in_key(name))),
            None => false,
        };
        let mut partition = schema.partition_key.iter().filter_map(|id| schema.column(*id));
        Ok(!self.keeps_partitions_apart()? && !partition.all(|c| schema.sort_key.contains(&c.id) || follows_key(c)))
    }

    fn keeps_partitions_apart(&self) -> Result<bool> {
        self.settings().bool_or("do_not_merge_across_partitions_select_final", false)
    }

    /// Complete rows of a table, folded as in a merge; columns in the order of `ids`.
    pub(crate) fn merged(
        &self,
        schema: &TableSchema,
        ids: &[ColumnId],
        arrays: Vec<ArrayRef>,
        rows: usize,
    ) -> Result<Bound> {
        let mut offered: Vec<(ColumnId, Col)> = Vec::with_capacity(ids.len());
        for id in ids {
            let ty = schema.column(*id).map(|c| c.ty.clone()).ok_or_else(missing)?;
            offered.push((*id, Col { id: self.fresh(), ty }));
        }
        let columns: Vec<Col> = offered.iter().map(|(_, c)| c.clone()).collect();
        let outputs = outputs(columns.iter());
        let plan = Plan::Values { columns, arrays, rows, counted: Counted::Nothing };
        Ok(Bound { plan: self.folded(schema, plan, &offered, Reader::Parts, None)?, columns: outputs, totals: None })
    }

    /// Of a table's rows in parts, those that merges of all leave: the place of each. Where merges make new rows it is that of one
    /// they were made of, and their number and all stored columns follow. With `by`, of rows that are equal there the first.
    pub(crate) fn remaining(
        &self,
        table: &TableSchema,
        partition: &Partition,
        by: Option<&[ColumnId]>,
    ) -> Result<Placed> {
        // Groups flush by themselves, so a row in memory may have come between two in parts. It stays, and keeps these apart.
        let in_sequence = matches!(
            table.engine.folding(),
            Some(Folding::Collapsing | Folding::VersionedCollapsing | Folding::Coalescing)
        );
        let rows = if in_sequence { Self::with_places } else { Self::placed };
        let (schema, plan, scan, mut scope, place) = rows(self, table, partition)?;
        if let Some(by) = by {
            let apart = schema.partition_key.iter().filter(|id| !by.contains(id));
            let (mut keys, mut exprs) = (Vec::new(), vec![(place.clone(), place.expr())]);
            for id in by.iter().chain(apart) {
                // Rows from before a column came, or got its type, store nothing there.
                let value = match readable(&schema).position(|c| c.id == *id && c.since.is_some()) {
                    Some(i) => self.source_column(&mut scope, 0, i)?,
                    None => self.raw(&scan, schema.column(*id).ok_or_else(missing)?).expr(),
                };
                let col = Col { id: self.fresh(), ty: value.ty.clone() };
                // 0 is not -0, but in the sort key, which is compared as it is sorted.
                let is_sorted = schema.sort_key.contains(id) && !schema.partition_key.contains(id);
                keys.push(col.expr());
                if !is_sorted && has_floats(&col.ty) {
                    let exact = if col.ty.base().is_float() { "reinterpretAsUInt64" } else { "toString" };
                    keys.push(call_named(exact, vec![col.expr()], &self.env.context)?);
                }
                exprs.push((col, value));
            }
            let plan = Plan::Project { input: plan.into(), exprs };
            let order = vec![place.expr()];
            let plan = Plan::Fold {
                input: plan.into(),
                fold: Fold { keys, order, sign: None, runs_of: None, pairs_of: None, stay: Stay::First },
            };
            let bound = Bound { plan, columns: outputs([&place].into_iter()), totals: None };
            return Ok(Placed { schema, bound, stored: Vec::new() });
        }
        let makes = matches!(schema.engine.folding(), Some(f) if f.makes_rows());
        let (offered, mut exprs) = self.whole_rows(&schema, &scan, &mut scope, makes)?;
        exprs.push((place.clone(), place.expr()));
        let group = Col { id: self.fresh(), ty: Type::String };
        exprs.push((group.clone(), self.start_of(&place, GROUP_BYTES)?));
        let mut plan = self.drawn_once(plan, exprs);
        let mut made = Made { place: place.clone(), group, count: Col { id: self.fresh(), ty: Type::UInt64 } };
        if schema.engine.folding() == Some(Folding::Coalescing) {
            (plan, made.group) = self.alone_where_spread(&schema, plan, &offered, &made)?;
        }
        let plan = self.folded(&schema, plan, &offered, Reader::Parts, Some(&made))?;
        let whole = makes && !schema.sort_key.is_empty();
        let stored: Vec<ColumnId> = if whole { offered.iter().map(|(id, _)| *id).collect() } else { Vec::new() };
        let more = std::iter::once(&made.count).chain(offered.iter().map(|(_, c)| c)).filter(|_| whole);
        let columns = outputs([&place].into_iter().chain(more));
        Ok(Placed { bound: Bound { plan, columns, totals: None }, stored, schema })
    }

    /// All stored columns as they are read, and their values. `are_new`: for rows that are written anew, which have all columns that
    /// the table got since.
    pub(super) fn whole_rows(
        &self,
        schema: &TableSchema,
        scan: &Rc<RefCell<Scan>>,
        scope: &mut Scope<'_>,
        are_new: bool,
    ) -> Result<(Vec<(ColumnId, Col)>, Vec<(Col, Expr)>)> {
        let (mut offered, mut exprs) = (Vec::new(), Vec::new());
        let written = schema.stored_columns().filter(|_| are_new);
        let mut hidden: BTreeMap<_, _> = written.flat_map(|def| self.written_with(schema, def)).collect();
        for def in schema.stored_columns() {
            let value = match readable(schema).position(|c| c.id == def.id) {
                Some(i) => self.source_column(scope, 0, i)?,
                None => hidden.remove(&def.id).unwrap_or_else(|| self.raw(scan, def).expr()),
            };
            offered.push((def.id, self.add_to(&mut exprs, value)));
        }
        Ok((offered, exprs))
    }

    /// The first bytes of rows' places.
    pub(super) fn start_of(&self, place: &Col, bytes: usize) -> Result<Expr> {
        let number = |n| Expr::literal(Value::UInt(n), Type::UInt8);
        call_named("substring", vec![place.expr(), number(1), number(bytes as u64)], &self.env.context)
    }

    /// The rows with a column for [`Made::group`] that differs for each row of a key that is in several groups, and for those that
    /// came behind one in memory. A row that is made of a group's last values would hide later ones of another group.
    fn alone_where_spread(
        &self,
        schema: &TableSchema,
        input: Plan,
        offered: &Offered,
        made: &Made,
    ) -> Result<(Plan, Col)> {
        let key = schema.folding_key();
        let is_key = |id: &ColumnId| key.contains(id) || schema.partition_key.contains(id);
        let partition = offered.iter().filter(|(id, _)| is_key(id)).map(|(_, col)| col.expr()).collect();
        let arrival = of_id(offered, &schema.fold.as_ref().ok_or_else(missing)?.arrival)?.expr();
        let call = |name: &str, args: Vec<Expr>| call_named(name, args, &self.env.context);
        let (in_part, group) = (self.is_in_part(&made.place)?, made.group.expr());
        let mut calls = Vec::new();
        let mut of_key = |extreme: &str, value: Expr| -> Result<Expr> {
            let resolved = Arc::new(resolve(extreme, Vec::new(), std::slice::from_ref(&value.ty))?);
            let col = Col { id: self.fresh(), ty: resolved.result.clone() };
            calls.push((col.clone(), AggCall { resolved, args: vec![value] }, Frame::whole(Unit::Rows)));
            Ok(col.expr())
        };
        let (nothing, never) =
            (Expr::literal(Value::bytes(""), Type::String), Expr::literal(Value::UInt(u64::MAX), Type::UInt64));
        // NOWHERE is greater than any group.
        let least_group = of_key("min", group.clone())?;
        let greatest_group = of_key("max", call("if", vec![in_part.clone(), group.clone(), nothing])?)?;
        let first_in_memory = of_key("min", call("if", vec![in_part, never, arrival.clone()])?)?;
        let joins =
            vec![call("equals", vec![least_group, greatest_group])?, call("less", vec![arrival, first_in_memory])?];
        let value = call("if", vec![call("and", joins)?, group, self.start_of(&made.place, PLACE_BYTES)?])?;
        let col = Col { id: self.fresh(), ty: Type::String };
        let input = Plan::Window { input: input.into(), partition, order: Vec::new(), calls }.into();
        Ok((Plan::Extend { input, exprs: vec![(col.clone(), value)] }, col))
    }

    /// The rows that merges make of these; columns keep their numbers.
    fn folded(
        &self,
        schema: &TableSchema,
        input: Plan,
        offered: &Offered,
        reader: Reader,
        made: Option<&Made>,
    ) -> Result<Plan> {
        let (Some(folding), Some(fold)) = (schema.engine.folding(), &schema.fold) else { return Ok(input) };
        let measures = folding.makes_rows();
        let key = schema.folding_key();
        if key.is_empty() && measures {
            return Ok(input);
        }
        let apart = reader == Reader::Parts || self.keeps_partitions_apart()?;
        // It may have a column twice.
        let mut seen = std::collections::BTreeSet::new();
        let partition = schema.partition_key.iter().filter(|id| apart && !key.contains(id) && seen.insert(**id));
        let keys = key.iter().chain(partition).map(|id| of_id(offered, id)).collect::<Result<Vec<&Col>>>()?;
        let named = |name: &Option<Arc<str>>| -> Result<Option<&Col>> {
            let Some(name) = name else { return Ok(None) };
            let def = schema.declared().find(|c| c.name == *name).ok_or_else(missing)?;
            of_id(offered, &def.id).map(Some)
        };
        let arrival = of_id(offered, &fold.arrival)?;
        if measures {
            return self.summed(schema, input, offered, (&keys, arrival, made), fold);
        }
        let (version, sign) = (named(&fold.version)?, named(&fold.sign)?);
        let stay = match folding {
            Folding::Collapsing => Stay::Uncancelled { positive: reader == Reader::Query },
            Folding::VersionedCollapsing => Stay::Unpaired,
            _ => Stay::Last,
        };
        // A row that is replaced may go by itself; rows that cancel each other must go with one command.
        let group = made.map(|m| m.group.id);
        let own = Fold {
            keys: keys.into_iter().map(Col::expr).collect(),
            order: version.into_iter().chain([arrival]).map(Col::expr).collect(),
            sign: sign.map(|c| c.id),
            runs_of: group.filter(|_| folding == Folding::Collapsing),
            pairs_of: group.filter(|_| folding == Folding::VersionedCollapsing),
            stay,
        };
        let plan = Plan::Fold { input: input.into(), fold: own };
        let Some(deleted) = named(&fold.deleted)?.filter(|_| reader == Reader::Query) else { return Ok(plan) };
        let zero = Expr::literal(Value::UInt(0), Type::UInt8);
        let predicate = call_named("equals", vec![deleted.expr(), zero], &self.env.context)?;
        Ok(Plan::Filter { input: plan.into(), predicate })
    }
}

fn has_floats(ty: &Type) -> bool {
    ty.is_or_holds(|own| own.base().is_float())
}

/// Columns whose values are equal in all rows of a key, so that conditions on them may go below.
pub(crate) fn constant(fold: &Fold) -> Vec<ColId> {
    let own = |e: &Expr| match e.kind {
        // 0 and -0 are one key.
        ExprKind::Column(id) if !has_floats(&e.ty) => Some(id),
        _ => None,
    };
    fold.keys.iter().filter_map(own).collect()
}
