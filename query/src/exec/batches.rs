//! [`Batches`] and rows in memory as leaves, where the limits of what a query reads count them, and blocks of data as such batches.

use super::QueryEnv;
use super::guard::TARGET;
use super::limits::Counted;
use super::node::Env;
use super::source::{Pull, SourceExec};
use crate::engine::Block;
use crate::expr::internal;
use crate::plan::lower::schema_of;
use crate::plan::udf::{from_df, to_df};
use crate::plan::{Batches, Col, Made, NextBatch};
use arrow::array::{ArrayRef, RecordBatch, RecordBatchOptions};
use arrow::datatypes::SchemaRef;
use async_trait::async_trait;
use datafusion::catalog::{Session, TableProvider};
use datafusion::common::Result as DfResult;
use datafusion::datasource::MemTable;
use datafusion::logical_expr::{Expr as DfExpr, TableType};
use datafusion::physical_plan::ExecutionPlan;
use olly_types::batch::value_bytes;
use olly_types::{Result, Type};
use std::sync::Arc;
use std::sync::atomic::Ordering;

#[derive(Debug)]
pub struct BatchesTable {
    schema: SchemaRef,
    rows: Arc<dyn Batches>,
    counted: Counted,
    env: Env,
}

impl BatchesTable {
    pub fn new(columns: &[Col], rows: &Arc<dyn Batches>, counted: &Counted, env: &Arc<QueryEnv>) -> BatchesTable {
        let (schema, rows) = (schema_of(columns), Arc::clone(rows));
        BatchesTable { schema, rows, counted: counted.clone(), env: Env(Arc::clone(env)) }
    }
}

/// Rows in memory as a leaf. Unless a limit counts them they need no thread to read them.
pub fn in_memory(
    columns: &[Col],
    (arrays, rows): (&[ArrayRef], usize),
    counted: &Counted,
    env: &Arc<QueryEnv>,
) -> Result<Arc<dyn TableProvider>> {
    if counted.is_limited(env)? {
        let batches = if rows > 0 { vec![(arrays.to_vec(), rows)] } else { Vec::new() };
        let made: Arc<dyn Batches> = Arc::new(Made { batches, ..Made::new(&env.memory)? });
        return Ok(Arc::new(BatchesTable::new(columns, &made, counted, env)));
    }
    let (schema, options) = (schema_of(columns), RecordBatchOptions::new().with_row_count(Some(rows)));
    let batch = RecordBatch::try_new_with_options(Arc::clone(&schema), arrays.to_vec(), &options).map_err(internal)?;
    Ok(Arc::new(MemTable::try_new(schema, vec![vec![batch]]).map_err(from_df)?))
}

#[async_trait]
impl TableProvider for BatchesTable {
    fn schema(&self) -> SchemaRef {
        Arc::clone(&self.schema)
    }
    fn table_type(&self) -> TableType {
        TableType::Base
    }
    async fn scan(
        &self,
        _: &dyn Session,
        projection: Option<&Vec<usize>>,
        _: &[DfExpr],
        limit: Option<usize>,
    ) -> DfResult<Arc<dyn ExecutionPlan>> {
        let all: Vec<usize> = (0..self.schema.fields().len()).collect();
        let shown: Vec<usize> = projection.unwrap_or(&all).clone();
        let schema = Arc::new(self.schema.project(&shown)?);
        let env = &self.env.0;
        if self.counted != Counted::Nothing {
            super::limits::columns(env, shown.len()).map_err(to_df)?;
        }
        let (limits, may_stop) = (self.counted.limits(env).map_err(to_df)?, matches!(self.counted, Counted::Rows(_)));
        let mut left = limit.filter(|_| may_stop).unwrap_or(usize::MAX);
        if let Some(count) = self.rows.count().filter(|_| limits.is_some()) {
            env.counters.total_rows.fetch_add(count.min(left as u64), Ordering::Relaxed);
        }
        let mut next = in_pieces(Arc::clone(&self.rows).open(&shown), shown, env.settings.batch_rows());
        let out = Arc::clone(&schema);
        let pull: Pull = Box::new(move || {
            let Some((columns, n)) = next()? else { return Ok(None) };
            let options = RecordBatchOptions::new().with_row_count(Some(n));
            let batch = RecordBatch::try_new_with_options(Arc::clone(&out), columns, &options)
                .map_err(|e| from_df(e.into()))?;
            let Some(limits) = &limits else { return Ok(Some(batch)) };
            let batch = batch.slice(0, n.min(left));
            let (rows, bytes) = (batch.num_rows(), batch.columns().iter().map(value_bytes).sum::<u64>());
            left -= rows;
            let goes_on = rows > 0 && (limits.read(rows as u64, 0, bytes)? || !may_stop);
            Ok(goes_on.then_some(batch))
        });
        let mut source = SourceExec::new("ReadFromPreparedSource", schema, vec![pull], self.rows.count(), false);
        // A join has the same sides with a limit as without.
        source.is_estimated = self.counted == Counted::Nothing;
        Ok(Arc::new(source))
    }
}

/// The columns at these places, in batches of so many rows, and of about [`TARGET`] bytes, at most.
fn in_pieces(mut next: NextBatch, shown: Vec<usize>, most_rows: usize) -> NextBatch {
    let (mut arrays, mut left, mut step) = (Vec::new(), 0..0, 0);
    Box::new(move || {
        while left.is_empty() {
            arrays.clear();
            let Some((all, rows)) = next()? else { return Ok(None) };
            let columns: Vec<_> = shown.iter().filter_map(|at| all.get(*at)).cloned().collect();
            let bytes: u64 = columns.iter().map(value_bytes).sum();
            step = rows.div_ceil(bytes.div_ceil(TARGET).max(1) as usize).min(most_rows);
            (arrays, left) = (columns, 0..rows);
        }
        let (from, rows) = (left.start, step.min(left.len()));
        left.start += rows;
        Ok(Some((arrays.iter().map(|array| array.slice(from, rows)).collect(), rows)))
    })
}

/// The rows of data in a format: `file` and `input`.
#[derive(Clone)]
pub enum DataRows {
    /// Up to [`DataRows::FEW_BYTES`], which get the plans of small tables and may be read any number of times.
    Whole(Block),
    /// Of these columns, read while the query runs.
    Streamed(Vec<(String, Type)>, Arc<dyn Batches>),
}

impl DataRows {
    pub const FEW_BYTES: u64 = 16 << 20;
}

/// Blocks that are decoded while the query runs, as its batches.
pub fn streamed(env: &QueryEnv, mut next: impl FnMut() -> Result<Option<Block>> + Send + 'static) -> NextBatch {
    let (counters, mut held, mut before) = (Arc::clone(&env.counters), env.memory.empty(), 0);
    Box::new(move || {
        let Some(block) = next()? else {
            held.resize(0)?;
            return Ok(None);
        };
        // A piece keeps all of its block, and the few that are on their way up are of this one and the one before.
        let bytes = block.bytes();
        held.resize(std::mem::replace(&mut before, bytes) + bytes)?;
        counters.read_rows.fetch_add(block.rows as u64, Ordering::Relaxed);
        Ok(Some((block.columns.into_iter().map(|(.., array)| array).collect(), block.rows)))
    })
}
