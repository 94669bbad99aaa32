//! The rows of `generateRandom`, as a leaf.
//!
//! Invariant: blocks have ClickHouse's sizes and columns, since one column of a block is drawn after the other.

use super::QueryEnv;
use super::limits::{Limit, ReadLimits};
use super::node::Env;
use super::random_values::{Longest, Random};
use super::source::{Pull, SourceExec};
use crate::engine::Settings;
use crate::expr::internal;
use crate::func::array::lists;
use crate::plan::Col;
use crate::plan::lower::schema_of;
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, RecordBatch, RecordBatchOptions};
use arrow::datatypes::SchemaRef;
use async_trait::async_trait;
use datafusion::catalog::{Session, TableProvider};
use datafusion::common::Result as DfResult;
use datafusion::logical_expr::{Expr as DfExpr, TableType};
use datafusion::physical_plan::ExecutionPlan;
use olly_types::batch::value_bytes;
use olly_types::ty::fixed_width;
use olly_types::{Result, Type};
use std::sync::Arc;

#[derive(Clone, Debug)]
pub struct RandomColumn {
    pub column: Col,
    /// The Nested of which it is an array: all these are equally long.
    pub nested: Option<Arc<str>>,
}

#[derive(Clone, Debug)]
pub struct RandomRows {
    /// In the order in which the query names them.
    pub columns: Vec<RandomColumn>,
    pub seed: u64,
    pub longest: Longest,
    /// The query takes so many first rows, and asks nothing of them.
    pub limit: Option<u64>,
}

impl RandomRows {
    /// Rows of a block: fewer than the settings allow where they would seem to have more than the `preferred` bytes.
    fn block_rows(&self, most: u64, preferred: u64) -> usize {
        let rows = self.limit.map_or(most, |limit| limit.clamp(1, most)) as f64;
        let bytes = rows * self.columns.iter().map(|c| estimate(&c.column.ty, self.longest)).sum::<u64>() as f64;
        let share = if preferred > 0 && bytes > preferred as f64 { preferred as f64 / bytes } else { 1. };
        ((rows * share) as usize).max(1)
    }

    /// The arrays of each Nested are drawn together, behind the other columns.
    fn block(&self, random: &mut Random, rows: usize) -> Result<Vec<ArrayRef>> {
        let mut order: Vec<(usize, &RandomColumn)> = self.columns.iter().enumerate().collect();
        order.sort_by_key(|(_, c)| &c.nested);
        let mut arrays = Vec::with_capacity(order.len());
        random.begin_block();
        for together in order.chunk_by(|(_, a), (_, b)| a.nested == b.nested) {
            let is_nested = together.iter().any(|(_, c)| c.nested.is_some());
            let shared = is_nested.then(|| random.lengths(rows, self.longest)).transpose()?;
            for (place, RandomColumn { column, .. }) in together {
                let array = match (&shared, column.ty.unnamed()) {
                    (Some((lengths, all)), ty @ Type::Array(item)) => {
                        lists(ty, lengths.iter().copied(), random.column(item, *all, self.longest.inner())?)?
                    }
                    (_, ty) => random.column(ty, rows, self.longest)?,
                };
                arrays.push((place, array));
            }
        }
        arrays.sort_by_key(|(place, _)| *place);
        Ok(arrays.into_iter().map(|(_, array)| array).collect())
    }
}

/// The bytes that ClickHouse expects of a value. It takes an array for one of a single item.
fn estimate(ty: &Type, longest: Longest) -> u64 {
    const OFFSET: u64 = 8;
    match ty.unnamed() {
        Type::String => OFFSET + longest.text,
        Type::Nullable(inner) => 1 + estimate(inner, longest),
        Type::LowCardinality(inner) if *inner.base() == Type::String => OFFSET + estimate(inner, longest),
        Type::LowCardinality(inner) => estimate(inner, longest),
        Type::Array(item) => OFFSET + estimate(item, longest),
        Type::Map(key, value) => 2 * OFFSET + estimate(key, longest) + estimate(value, longest),
        Type::Tuple(elements) => elements.iter().map(|(_, ty)| estimate(ty, longest)).sum(),
        fixed => fixed_width(&fixed.carrier()).unwrap_or_default() as u64,
    }
}

#[derive(Debug)]
pub struct RandomTable {
    schema: SchemaRef,
    rows: RandomRows,
    /// `max_block_size` and `preferred_block_size_bytes`.
    block: (u64, u64),
    limits: Vec<Limit>,
    env: Env,
}

impl RandomTable {
    /// `settings`: those of the query that has it in its FROM.
    pub fn new(rows: &RandomRows, settings: &Settings, env: &Arc<QueryEnv>) -> Result<RandomTable> {
        Ok(RandomTable {
            schema: schema_of(rows.columns.iter().map(|c| &c.column)),
            rows: rows.clone(),
            block: (settings.block_rows()?, settings.u64_or("preferred_block_size_bytes", 1_000_000)?),
            limits: Limit::all(settings)?,
            env: Env(Arc::clone(env)),
        })
    }
}

#[async_trait]
impl TableProvider for RandomTable {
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
        let read: Vec<usize> = projection.cloned().unwrap_or_else(|| (0..self.rows.columns.len()).collect());
        super::limits::columns(&self.env.0, read.len()).map_err(to_df)?;
        let schema = Arc::new(self.schema.project(&read)?);
        let columns = read.iter().filter_map(|place| self.rows.columns.get(*place).cloned()).collect();
        let (rows, env) = (RandomRows { columns, ..self.rows.clone() }, Arc::clone(&self.env.0));
        let (size, limits) =
            (rows.block_rows(self.block.0, self.block.1), ReadLimits::of(&env, &self.limits).map_err(to_df)?);
        let (mut random, mut left) = (Random::new(rows.seed, &env), limit.unwrap_or(usize::MAX));
        // The rows of the last block that have not gone out.
        let mut rest = RecordBatch::new_empty(Arc::clone(&schema));
        let pull: Pull = Box::new(move || {
            env.cancel.check()?;
            if left == 0 {
                return Ok(None);
            }
            if rest.num_rows() == 0 {
                let (arrays, options) =
                    (rows.block(&mut random, size)?, RecordBatchOptions::new().with_row_count(Some(size)));
                rest = RecordBatch::try_new_with_options(rest.schema(), arrays, &options).map_err(internal)?;
            }
            let n = env.settings.batch_rows().min(rest.num_rows()).min(left);
            let batch = rest.slice(0, n);
            (rest, left) = (rest.slice(n, rest.num_rows() - n), left - n);
            // Also where no column is read, or no limit of bytes would end it.
            let bytes = batch.columns().iter().map(value_bytes).sum::<u64>().max(n as u64);
            Ok(limits.read(n as u64, 0, bytes)?.then_some(batch))
        });
        // As numbers without end, it is not declared so.
        Ok(Arc::new(SourceExec::new("ReadFromGenerateRandom", schema, vec![pull], None, false)))
    }
}
