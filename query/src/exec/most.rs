//! Limits of what an operator keeps: `max_rows_to_sort`, `max_rows_in_distinct`, `max_rows_in_join`, and the same in bytes.
//!
//! Invariant: the rows pass as they come until one is too many; then the query ends with ClickHouse's code, or goes on with the rows
//! that there are (`sort_overflow_mode = 'break'` and its like).

use super::QueryEnv;
use super::node::only;
use super::rows::RowOperator;
use crate::engine::Settings;
use crate::engine::size_limits::{Limited, Overflow, SizeLimit};
use crate::plan::udf::to_df;
use arrow::array::RecordBatch;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::StreamExt;
use olly_types::Result;
use olly_types::batch::value_bytes;
use std::sync::Arc;

#[derive(Debug)]
pub struct Most {
    limit: SizeLimit,
    /// Rows of a block: under `break` none comes behind that with the row that is too many.
    block: u64,
}

impl Most {
    /// The limit that the settings have for an operator, if any.
    pub fn of(keeper: Limited, settings: &Settings) -> Result<Option<Most>> {
        keeper.by(settings)?.map(|limit| Ok(Most { limit, block: settings.block_rows()? })).transpose()
    }
}

impl RowOperator for Most {
    fn name(&self) -> &'static str {
        "MostExec"
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        _: &[Vec<usize>],
        _: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, "MostExec")?;
        let schema = input.schema();
        let counted = input.scan((0, 0, false), move |(rows, bytes, ended), batch: DfResult<RecordBatch>| {
            if *ended {
                return futures::future::ready(None);
            }
            let counted = batch.and_then(|mut batch| {
                if self.limit.overflow == Overflow::Break && self.limit.rows > 0 {
                    // Whole blocks, until they are too many.
                    let left = self
                        .limit
                        .rows
                        .saturating_add(1)
                        .saturating_sub(*rows)
                        .div_ceil(self.block)
                        .saturating_mul(self.block);
                    batch = batch.slice(0, batch.num_rows().min(left as usize));
                }
                *rows += batch.num_rows() as u64;
                *bytes += batch.columns().iter().map(value_bytes).sum::<u64>();
                *ended = !self.limit.admits(*rows, *bytes).map_err(to_df)?;
                Ok(batch)
            });
            futures::future::ready(Some(counted))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, counted)))
    }
}
