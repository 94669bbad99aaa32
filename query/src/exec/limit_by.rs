//! LIMIT n BY keys: of the rows of each key, in the order in which they come, the first few, or the last.

use super::QueryEnv;
use super::gather::Gathered;
use super::key_numbers::Groups;
use super::node::only;
use super::rows::RowOperator;
use crate::plan::cut::Cut;
use crate::plan::udf::to_df;
use arrow::array::{BooleanBuilder, RecordBatch};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{StreamExt, TryStreamExt};
use std::sync::Arc;

#[derive(Debug)]
pub struct LimitBy(pub Cut);

impl RowOperator for LimitBy {
    fn name(&self) -> &'static str {
        "LimitByExec"
    }
    fn prunable(&self) -> bool {
        true
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, "LIMIT BY")?;
        let schema = input.schema();
        let mut groups = Groups::new(&schema, keys.first().cloned().unwrap_or_default(), env)?;
        let (cut, env) = (self.0, Arc::clone(env));
        if let Some((skip, fetch)) = cut.ahead() {
            let end = fetch.map_or(usize::MAX, |n| skip.saturating_add(n));
            let mut counts: Vec<usize> = Vec::new();
            let limited = input.map(move |batch: DfResult<RecordBatch>| {
                let batch = batch?;
                let mut keep = BooleanBuilder::with_capacity(batch.num_rows());
                for group in groups.of(&batch)? {
                    counts.resize(counts.len().max(group + 1), 0);
                    let count = &mut counts[group];
                    keep.append_value(*count >= skip && *count < end);
                    *count = count.saturating_add(1);
                }
                Ok(arrow::compute::filter_record_batch(&batch, &keep.finish())?)
            });
            return Ok(Box::pin(RecordBatchStreamAdapter::new(schema, limited)));
        }
        let limited = futures::stream::once(async move {
            let all = Counted::of(input, groups, &env).await?;
            Ok::<_, DataFusionError>(futures::stream::iter(all.cut(cut)))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, limited.try_flatten())))
    }
}

/// All rows: counts from the end are known when the last has come.
struct Counted {
    all: Gathered,
    groups: Groups,
    /// The group of each row, and how many rows each group has.
    of_rows: Vec<usize>,
    counts: Vec<usize>,
}

impl Counted {
    async fn of(mut input: SendableRecordBatchStream, groups: Groups, env: &QueryEnv) -> DfResult<Counted> {
        let mut own = Counted { all: Gathered::new(env), groups, of_rows: Vec::new(), counts: Vec::new() };
        while let Some(batch) = input.next().await {
            env.cancel.check().map_err(to_df)?;
            let batch = batch?;
            for group in own.groups.of(&batch)? {
                own.counts.resize(own.counts.len().max(group + 1), 0);
                own.counts[group] += 1;
                own.of_rows.push(group);
            }
            own.groups.hold(8 * batch.num_rows() as u64)?;
            own.all.push(batch)?;
        }
        Ok(own)
    }

    fn cut(self, cut: Cut) -> impl Iterator<Item = DfResult<RecordBatch>> + Send {
        let Counted { all, groups, of_rows, counts } = self;
        let (rows, mut of_rows, mut seen) = (all.rows, of_rows.into_iter(), vec![0usize; counts.len()]);
        all.slice(0..rows).map(move |batch| {
            let _held = &groups;
            let mut keep = BooleanBuilder::with_capacity(batch.num_rows());
            for group in of_rows.by_ref().take(batch.num_rows()) {
                keep.append_value(cut.of(counts[group]).contains(&seen[group]));
                seen[group] += 1;
            }
            Ok(arrow::compute::filter_record_batch(&batch, &keep.finish())?)
        })
    }
}
