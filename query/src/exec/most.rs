//! Limits of what an operator keeps: `max_rows_to_sort`, `max_rows_in_distinct`, `max_rows_in_join`, and the same in bytes.
//!
//! Invariant: the rows pass as they come until one is too many; then the query ends with ClickHouse's code, or goes on with the rows
//! that there are (`sort_overflow_mode = 'break'` and its like).

use super::QueryEnv;
use super::node::only;
use super::rows::RowOperator;
use crate::engine::size_limits::{Overflow, SizeLimit};
use crate::plan::udf::to_df;
use arrow::array::RecordBatch;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::StreamExt;
use olly_types::batch::value_bytes;
use std::sync::Arc;

/// The operator.
#[derive(Debug)]
pub struct Most(pub SizeLimit);

impl RowOperator for Most {
    fn name(&self) -> &'static str {
        "MostExec"
    }
    fn prunable(&self) -> bool {
        !self.0.counts_unread_columns()
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        _: &[Vec<usize>],
        _: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, "MostExec")?;
        let (schema, limit) = (input.schema(), self.0);
        let counted = input.scan((0, 0, false), move |(rows, bytes, ended), batch: DfResult<RecordBatch>| {
            if *ended {
                return futures::future::ready(None);
            }
            let counted = batch.and_then(|mut batch| {
                if limit.overflow == Overflow::Break && limit.rows > 0 {
                    // Whole blocks, until they are too many.
                    let blocks = limit.end_of(limit.rows).saturating_sub(*rows).div_ceil(limit.block);
                    let left = blocks.saturating_mul(limit.block);
                    batch = batch.slice(0, batch.num_rows().min(left as usize));
                }
                *rows += batch.num_rows() as u64;
                *bytes += batch.columns().iter().map(value_bytes).sum::<u64>();
                *ended = !limit.admits(*rows, *bytes).map_err(to_df)?;
                Ok(batch)
            });
            futures::future::ready(Some(counted))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, counted)))
    }
}
