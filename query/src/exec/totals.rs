//! WITH TOTALS: one row of all groups, whose states are merged while the groups go by.
//!
//! Invariant: the row is asked for once the query has ended. Who ends its rows before their end (LIMIT) reads on therefore.

use super::QueryEnv;
use super::node::only;
use super::rows::RowOperator;
use crate::agg::States;
use crate::agg::combinator::Resolved;
use crate::bind::{GAINED, nodes_with};
use crate::engine::Block;
use crate::expr::{Expr, ExprKind, eval, internal, meter};
use crate::func::Column;
use crate::plan::udf::to_df;
use crate::plan::{AggCall, Col, ColId, Output, SortKey};
use crate::window::{Frame, Frames, Order, Rows, compute};
use arrow::array::{Array, ArrayRef, AsArray, RecordBatch};
use arrow::compute::cast;
use arrow::datatypes::UInt64Type;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::StreamExt;
use olly_types::budget::Reservation;
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};
use parking_lot::Mutex;
use std::collections::BTreeSet;
use std::sync::Arc;

/// The states of all groups, one for each aggregate.
pub struct Sums(Mutex<Vec<Box<dyn States>>>);

impl std::fmt::Debug for Sums {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Totals")
    }
}

impl Sums {
    pub fn new<'a>(aggregates: impl Iterator<Item = &'a Resolved>) -> Result<Sums> {
        Ok(Sums(Mutex::new(aggregates.map(Resolved::create).collect::<Result<_>>()?)))
    }

    /// Merges the states of a batch. `sets`: the column that tells the sets of ROLLUP and CUBE, of which the first has all keys.
    fn add(
        &self,
        batch: &RecordBatch,
        states: &[usize],
        sets: Option<usize>,
        env: &QueryEnv,
        held: &mut Reservation,
    ) -> DfResult<()> {
        let _metered = meter::enter(&env.context);
        let column = |place: &usize| batch.columns().get(*place);
        let sets = sets.as_ref().and_then(column).and_then(|c| c.as_primitive_opt::<UInt64Type>());
        let mut own = self.0.lock();
        for (own, saved) in own.iter_mut().zip(states.iter().map(column)) {
            let saved = saved
                .and_then(|c| c.as_binary_view_opt())
                .ok_or_else(|| DataFusionError::Internal("states of totals are not bytes".into()))?;
            for row in 0..saved.len() {
                if sets.is_none_or(|s| s.value(row) == 0) {
                    own.merge(saved.value(row), 0, 1).map_err(to_df)?;
                }
            }
        }
        held.resize(own.iter().map(|s| s.bytes() as u64).sum()).map_err(|e| to_df(e.into()))
    }
}

/// Passes groups on, and merges their states.
#[derive(Debug)]
pub struct AddTotals {
    pub sums: Arc<Sums>,
    /// The last of the columns that it looks at tells the sets of keys.
    pub sets: bool,
    /// A HAVING that reads no column comes behind it, and must not take its groups away. Such a WHERE of a query around does, as in
    /// ClickHouse.
    pub before_constant: bool,
}

impl RowOperator for AddTotals {
    fn name(&self) -> &'static str {
        "TotalsExec"
    }
    fn makes_rows(&self) -> bool {
        self.before_constant
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, "WITH TOTALS")?;
        let schema = input.schema();
        let mut states = keys.first().cloned().unwrap_or_default();
        let sets = if self.sets { states.pop() } else { None };
        let (sums, env) = (Arc::clone(&self.sums), Arc::clone(env));
        let mut held = env.memory.empty();
        let rows = input.map(move |batch| {
            env.cancel.check().map_err(to_df)?;
            let batch = batch?;
            sums.add(&batch, &states, sets, &env, &mut held)?;
            Ok(batch)
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, rows)))
    }
}

/// The row of totals, as the columns of a query have it.
#[derive(Clone)]
pub struct Totals {
    sums: Arc<Sums>,
    /// The states of the subqueries that are joined to these groups. Their aggregates come behind.
    joined: Vec<Arc<Sums>>,
    /// They have passed a FULL JOIN, or one with other totals: what ClickHouse makes of a condition above is up to its plan.
    pub takes_no_filter: bool,
    /// The groups' columns: with the value that it has in the row, or the next aggregate.
    columns: Arc<[(Col, Option<Value>)]>,
    /// Lengths of the arrays of arrayJoin: an empty one leaves no row.
    lengths: Vec<Expr>,
    /// Columns of window functions. Each may read those before it.
    windows: Vec<OverTotals>,
    /// One for each column of the query.
    exprs: Vec<Expr>,
}

/// A function over a window that has no row but that of totals.
#[derive(Clone)]
pub struct OverTotals {
    pub column: Col,
    pub call: AggCall,
    pub frame: Frame,
    /// The first key of ORDER BY.
    pub order: Option<SortKey>,
}

impl OverTotals {
    fn exprs(&self) -> impl Iterator<Item = &Expr> {
        self.call.args.iter().chain(self.order.iter().map(|k| &k.expr))
    }

    /// The same with other expressions for its own.
    fn over(&self, mut put: impl FnMut(&Expr) -> Result<Expr>) -> Result<OverTotals> {
        let args = self.call.args.iter().map(&mut put).collect::<Result<_>>()?;
        let order = match &self.order {
            Some(key) => Some(SortKey { expr: put(&key.expr)?, ..key.clone() }),
            None => None,
        };
        Ok(OverTotals { call: AggCall { args, ..self.call.clone() }, order, ..self.clone() })
    }

    fn value(&self, mut eval: impl FnMut(&Expr) -> Result<ArrayRef>) -> Result<ArrayRef> {
        let mut args = Vec::with_capacity(self.call.args.len());
        for e in &self.call.args {
            let value = eval(e)?;
            args.push(match &e.ty {
                Type::LowCardinality(plain) => cast(&value, &plain.carrier()).map_err(internal)?,
                _ => value,
            });
        }
        let order = match self.order.as_ref().filter(|_| self.frame.by_value()) {
            Some(key) => Some(Order::new(&eval(&key.expr)?, &key.expr.ty, key.descending)?),
            None => None,
        };
        let only = [0, 1];
        let frames = Frames::new(self.frame, &only, &only, order.as_ref())?;
        let single = self.frame.single();
        let row = Rows { args: &args, frames: &frames, partitions: &only, peers: &only, single, before: &[] };
        compute(&self.call.resolved, &row)
    }
}

impl Totals {
    pub fn new(
        sums: Arc<Sums>,
        columns: Vec<(Col, Option<Value>)>,
        lengths: Vec<Expr>,
        windows: Vec<OverTotals>,
        exprs: Vec<Expr>,
    ) -> Result<Totals> {
        let known = |id: &ColId| {
            columns.iter().any(|(c, _)| c.id == *id) || windows.iter().any(|window| window.column.id == *id)
        };
        if !exprs.iter().chain(windows.iter().flat_map(OverTotals::exprs)).flat_map(Expr::columns).all(|id| known(&id))
        {
            return Err(Error::unsupported("WITH TOTALS of arrayJoin"));
        }
        Ok(Totals {
            sums,
            joined: Vec::new(),
            takes_no_filter: false,
            columns: columns.into(),
            lengths,
            windows,
            exprs,
        })
    }

    /// The states that are to be merged.
    pub fn sums(&self) -> Arc<Sums> {
        Arc::clone(&self.sums)
    }

    /// The same with other expressions over the query's columns.
    pub fn with(self, exprs: Vec<Expr>) -> Totals {
        Totals { exprs, ..self }
    }
    pub fn exprs(&self) -> &[Expr] {
        &self.exprs
    }
}

/// The totals of a subquery, by its columns.
#[derive(Clone)]
pub struct TotalsBelow {
    pub totals: Totals,
    pub columns: Vec<ColId>,
}

impl TotalsBelow {
    /// Puts those of a joined subquery beside them, whatever their keys.
    pub fn join(&mut self, other: &TotalsBelow) -> Result<()> {
        let (own, theirs) = (&mut self.totals, &other.totals);
        if !own.lengths.is_empty() || !theirs.lengths.is_empty() {
            return Err(Error::unsupported("a JOIN of subqueries WITH TOTALS that have arrayJoin"));
        }
        own.joined.push(theirs.sums());
        own.joined.extend(theirs.joined.iter().cloned());
        own.columns = own.columns.iter().chain(theirs.columns.iter()).cloned().collect();
        own.windows.extend(theirs.windows.iter().cloned());
        for (id, e) in other.columns.iter().zip(&theirs.exprs) {
            self.add(*id, e.clone());
        }
        Ok(())
    }

    /// What a column has in the row.
    pub fn value(&self, column: ColId) -> Option<&Expr> {
        self.columns.iter().position(|c| *c == column).and_then(|i| self.totals.exprs.get(i))
    }

    /// One more column.
    pub fn add(&mut self, column: ColId, value: Expr) {
        self.columns.push(column);
        self.totals.exprs.push(value);
    }

    /// Those of the query over it. `others`: columns of tables beside it, which have their defaults in the row.
    pub fn through<'e>(
        &self,
        exprs: impl Iterator<Item = &'e Expr>,
        windows: &[OverTotals],
        others: &BTreeSet<ColId>,
    ) -> Result<Totals> {
        let gained = std::cell::Cell::new(0);
        let put = |e: &Expr| {
            let nodes = nodes_with(e, |id| self.value(id)).unwrap_or(usize::MAX);
            gained.set(nodes.saturating_sub(e.nodes()).saturating_add(gained.get()));
            if gained.get() > GAINED {
                let text = "Query is too big: its totals with the expressions of its subqueries in the places of their columns";
                return Err(Error::new(Code::TooBigAst, text));
            }
            let mut missing = false;
            let e = e.rewrite(&mut |x| match x.kind {
                ExprKind::Column(id) if windows.iter().any(|window| window.column.id == id) => Some(x.clone()),
                ExprKind::Column(id) if others.contains(&id) => {
                    Some(Expr::literal(Value::default_of(&x.ty), x.ty.clone()))
                }
                ExprKind::Column(id) => {
                    let own = self.value(id);
                    missing |= own.is_none();
                    own.cloned()
                }
                _ => None,
            });
            match missing {
                true => Err(Error::unsupported("arrayJoin, or what JOIN converts, over a subquery WITH TOTALS")),
                false => Ok(e),
            }
        };
        let mut totals = self.totals.clone().with(exprs.map(put).collect::<Result<_>>()?);
        for window in windows {
            totals.windows.push(window.over(put)?);
        }
        Ok(totals)
    }
}

impl Totals {
    /// The row, once the groups have gone by.
    pub fn row(&self, header: &[Output], env: &QueryEnv) -> Result<Option<Block>> {
        let mut finished = Vec::new();
        for sums in std::iter::once(&self.sums).chain(&self.joined) {
            let _metered = meter::enter(&env.context);
            for states in sums.0.lock().iter_mut() {
                finished.push(states.finish(0, 1)?);
            }
        }
        let mut finished = finished.into_iter();
        let mut inputs = Vec::with_capacity(self.columns.len());
        for (column, value) in self.columns.iter() {
            let array: ArrayRef = match value {
                Some(value) => array_of(std::slice::from_ref(value), &column.ty)?,
                None => finished.next().ok_or_else(|| Error::new(Code::LogicalError, "totals without a state"))?,
            };
            inputs.push(Column::Array(array));
        }
        let windows = self.windows.iter().map(|window| &window.column);
        let ids: Vec<ColId> = self.columns.iter().map(|(c, _)| c).chain(windows).map(|c| c.id).collect();
        let value = |e: &Expr, inputs: &[Column]| eval(&e.by_places(&ids)?, inputs, 1, &env.context)?.into_array(1);
        for length in &self.lengths {
            if value(length, &inputs)?.as_primitive_opt::<UInt64Type>().is_some_and(|n| n.values().contains(&0)) {
                return Ok(None);
            }
        }
        for window in &self.windows {
            let _metered = meter::enter(&env.context);
            let array = window.value(|e| value(e, &inputs))?;
            inputs.push(Column::Array(array));
        }
        let mut columns = Vec::with_capacity(header.len());
        for (output, e) in header.iter().zip(&self.exprs) {
            let array = value(e, &inputs)?;
            columns.push((output.name.clone(), output.ty.clone(), array));
        }
        Ok(Some(Block { columns, rows: 1 }))
    }
}
