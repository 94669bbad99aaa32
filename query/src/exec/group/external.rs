//! Groups that do not fit: their states are sorted by a hash of their keys, which spills them (`exec/sort/`), and merged as they come back.
//!
//! Invariant: results are made only where the hash changes, so that no key comes again. The states of a key keep their order.

use super::table::Table;
use super::{Handed, Stage};
use crate::exec::node::Batches;
use crate::exec::sort::Sort;
use arrow::array::{ArrayRef, AsArray, BinaryViewArray, RecordBatch, UInt64Array};
use arrow::datatypes::{DataType, Field, Schema, UInt64Type};
use datafusion::common::Result as DfResult;
use datafusion::common::hash_utils::{RandomState, create_hashes};
use datafusion::execution::TaskContext;
use datafusion::physical_expr::PhysicalSortExpr;
use datafusion::physical_expr::expressions::Column;
use futures::{StreamExt, TryStreamExt, stream};
use olly_types::Result;
use std::sync::Arc;

const LIMIT: &str = "max_bytes_before_external_group_by";
/// Not that of DataFusion's tables and repartitions: groups in the order of their own hashes would crowd there.
const SEED: u64 = 0x243f_6a88_85a3_08d3;

impl Stage {
    /// Whether the settings want a partition to give up so many groups of so many bytes. As in ClickHouse a small table stays,
    /// and that of a DISTINCT, whose order shows.
    pub(super) fn is_told_to_spill(&self, groups: usize, bytes: u64) -> Result<bool> {
        let reaches = |n: u64, name, usual| self.env.0.settings.u64_or(name, usual).map(|most| (1..=n).contains(&most));
        let all = bytes * self.partitions;
        Ok(!self.calls.is_empty()
            && reaches(all, LIMIT, 0)?
            && (reaches(groups as u64, "group_by_two_level_threshold", 100_000)?
                || reaches(all, "group_by_two_level_threshold_bytes", 50_000_000)?))
    }
}

/// The results of groups of which several may have one key. Ready when all are sorted.
pub(super) async fn results(stage: Arc<Stage>, groups: Handed, context: &TaskContext) -> DfResult<Batches> {
    let (first, others) = by_hash(&stage, groups, context)?.into_future().await;
    let sorted = stream::iter(first).chain(others).boxed();
    let merge = Merge { table: Table::new(&stage)?, sorted, hash: None, stage };
    Ok(stream::try_unfold(merge, Merge::next).boxed())
}

/// The groups in the order of a last column with their hashes.
fn by_hash(stage: &Stage, groups: Handed, context: &TaskContext) -> DfResult<Batches> {
    let mut fields = stage.key_schema.fields().to_vec();
    let keys = fields.len();
    // As texts, which a sort measures and does not copy.
    fields.extend(stage.calls.iter().map(|call| Arc::new(Field::new(call.name(), DataType::BinaryView, false))));
    let order = [PhysicalSortExpr::new_default(Arc::new(Column::new("hash", fields.len())))].into();
    fields.push(Arc::new(Field::new("hash", DataType::UInt64, false)));
    let schema = Arc::new(Schema::new(fields));
    let sort = Sort::new(Arc::clone(&schema), &order, stage.partitions, LIMIT, &stage.env.0)?;
    let hashed = groups.map(move |columns| {
        let mut columns: Vec<ArrayRef> = columns?;
        let mut hashes = vec![0; columns[0].len()];
        create_hashes(&columns[..keys], &RandomState::with_seed(SEED), &mut hashes)?;
        for states in &mut columns[keys..] {
            *states = Arc::new(BinaryViewArray::from(states.as_binary::<i32>()));
        }
        columns.push(Arc::new(UInt64Array::from(hashes)));
        Ok(RecordBatch::try_new(Arc::clone(&schema), columns)?)
    });
    Ok(sort.sorted(hashed.boxed(), None, context.runtime_env())?.fuse().boxed())
}

struct Merge {
    stage: Arc<Stage>,
    sorted: Batches,
    /// The groups of the last hash, of which more states may come.
    table: Table,
    hash: Option<u64>,
}

impl Merge {
    async fn next(mut self) -> DfResult<Option<(RecordBatch, Merge)>> {
        while let Some(batch) = self.sorted.try_next().await? {
            let hashes = batch.column(batch.num_columns() - 1).as_primitive::<UInt64Type>().values();
            let Some(&last) = hashes.last() else { continue };
            let (whole, mut results) = (hashes.partition_point(|hash| *hash < last), None);
            if self.hash.replace(last) != Some(last) {
                self.add(&batch.slice(0, whole))?;
                results = self.results()?;
            }
            self.add(&batch.slice(whole, batch.num_rows() - whole))?;
            if let Some(results) = results {
                return Ok(Some((results, self)));
            }
        }
        Ok(self.results()?.map(|results| (results, self)))
    }

    fn add(&mut self, batch: &RecordBatch) -> DfResult<()> {
        self.table.add_states(batch)?;
        self.table.hold()
    }

    fn results(&mut self) -> DfResult<Option<RecordBatch>> {
        std::mem::replace(&mut self.table, Table::new(&self.stage)?).into_results()
    }
}
