//! Aggregation of runs: of rows that follow each other, have equal keys, and all meet a condition.
//!
//! Invariant: between two batches only the states of one run are held, however many runs there are and however long.

use super::QueryEnv;
use super::gather::Keys;
use crate::agg::States;
use crate::expr::{Expr, eval, internal, meter};
use crate::func::Column;
use crate::func::num::natives;
use crate::plan::udf::from_df;
use crate::plan::{AggCall, Col, ColId, column_name};
use arrow::array::{Array, ArrayRef, BooleanArray, RecordBatch};
use arrow::compute::filter_record_batch;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};

/// What is made of the runs among some rows.
pub struct RunPlan {
    /// The columns of the rows.
    pub input: Vec<ColId>,
    /// A row that has 0 or NULL here is of no run, and ends the one before it.
    pub condition: ColId,
    /// At least one.
    pub keys: Vec<ColId>,
    pub aggs: Vec<(Col, AggCall)>,
    /// Each over the results of `aggs` and those before it.
    pub values: Vec<(Col, Expr)>,
    /// The columns of a run's row: some of these two.
    pub output: Vec<ColId>,
}

/// A [`RunPlan`] at work.
pub struct Runs<'a> {
    plan: &'a RunPlan,
    env: &'a QueryEnv,
    /// For each aggregate, those of `count` runs.
    states: Vec<Box<dyn States>>,
    count: u32,
    /// Those of the last row in the row format, if it is of a run.
    last_keys: Option<Vec<u8>>,
    held: Reservation,
}

fn place(ids: &[ColId], id: ColId) -> Result<usize> {
    ids.iter().position(|own| *own == id).ok_or_else(|| Error::new(Code::LogicalError, "runs lack a column"))
}

impl<'a> Runs<'a> {
    pub fn new(env: &'a QueryEnv, plan: &'a RunPlan) -> Runs<'a> {
        Runs { plan, env, states: Vec::new(), count: 0, last_keys: None, held: env.memory.empty() }
    }

    /// Takes the next rows. Answers those of them that are of runs, and a row for each run before the last.
    pub fn push(&mut self, batch: &RecordBatch) -> Result<(RecordBatch, Option<RecordBatch>)> {
        let plan = self.plan;
        let condition = batch.column(place(&plan.input, plan.condition)?);
        let meets: Vec<bool> =
            natives::<u8>(condition)?.iter().enumerate().map(|(row, n)| *n != 0 && condition.is_valid(row)).collect();
        let keys = plan.keys.iter().map(|id| place(&plan.input, *id)).collect::<Result<_>>()?;
        let keys = Keys::new(&batch.schema(), keys).and_then(|keys| keys.of(batch)).map_err(from_df)?;
        let (mut runs, mut count, mut last_start, mut before) =
            (Vec::new(), self.count, None, self.last_keys.as_deref());
        for (own, meets) in keys.iter().zip(&meets) {
            if *meets && before != Some(own.data()) {
                (count, last_start) = (count + 1, Some(runs.len()));
            }
            runs.extend(meets.then(|| count - 1));
            before = meets.then(|| own.data());
        }
        self.last_keys = before.map(<[u8]>::to_vec);
        let rows = filter_record_batch(batch, &BooleanArray::from(meets)).map_err(internal)?;
        let mut ended = None;
        runs.truncate(last_start.unwrap_or(0));
        if last_start.is_some() {
            self.add(&rows.slice(0, runs.len()), &runs)?;
            ended = self.finish()?;
        }
        let of_last = rows.num_rows() - runs.len();
        self.add(&rows.slice(runs.len(), of_last), &vec![0; of_last])?;
        Ok((rows, ended))
    }

    /// `runs`: that of each row, ascending.
    fn add(&mut self, rows: &RecordBatch, runs: &[u32]) -> Result<()> {
        let Some(last) = runs.last() else { return Ok(()) };
        if self.count == 0 {
            self.states = self.plan.aggs.iter().map(|(_, call)| call.resolved.create()).collect::<Result<_>>()?;
        }
        self.count = last + 1;
        let (context, columns): (_, Vec<Column>) =
            (&self.env.context, rows.columns().iter().cloned().map(Column::Array).collect());
        for (states, (_, call)) in self.states.iter_mut().zip(&self.plan.aggs) {
            let value =
                |e: &Expr| eval(&e.by_places(&self.plan.input)?, &columns, runs.len(), context)?.into_array(runs.len());
            let args = call.args.iter().map(value).collect::<Result<Vec<_>>>()?;
            let _metered = meter::enter(context);
            states.update(&args, runs, self.count as usize)?;
        }
        Ok(self.held.resize(self.states.iter().map(|states| states.bytes() as u64).sum())?)
    }

    /// Ends the runs that have begun, and answers their rows.
    pub fn finish(&mut self) -> Result<Option<RecordBatch>> {
        let (context, count) = (&self.env.context, std::mem::take(&mut self.count) as usize);
        if count == 0 {
            return Ok(None);
        }
        let ids: Vec<ColId> = self
            .plan
            .aggs
            .iter()
            .map(|(col, _)| col.id)
            .chain(self.plan.values.iter().map(|(col, _)| col.id))
            .collect();
        let mut columns = Vec::with_capacity(ids.len());
        for mut states in self.states.drain(..) {
            let _metered = meter::enter(context);
            columns.push(Column::Array(states.finish(0, count)?));
        }
        for (_, value) in &self.plan.values {
            columns.push(Column::Array(eval(&value.by_places(&ids)?, &columns, count, context)?.into_array(count)?));
        }
        let arrays = columns.into_iter().map(|column| column.into_array(count)).collect::<Result<Vec<ArrayRef>>>()?;
        let all = RecordBatch::try_from_iter(ids.iter().map(|id| column_name(*id)).zip(arrays)).map_err(internal)?;
        let shown = self.plan.output.iter().map(|id| place(&ids, *id)).collect::<Result<Vec<_>>>()?;
        all.project(&shown).map(Some).map_err(internal)
    }
}
