//! Counts the rows that reach the aggregations of a statement and of its subqueries in FROM: `rows_before_aggregation`.

use super::QueryEnv;
use super::node::only;
use super::rows::RowOperator;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::TryStreamExt;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// The count of one statement.
#[derive(Clone, Debug, Default)]
pub struct BeforeAggregation(Arc<AtomicU64>);

impl BeforeAggregation {
    pub(super) fn rows(&self) -> u64 {
        self.0.load(Ordering::Relaxed)
    }
}

/// The operator.
#[derive(Debug)]
pub struct CountRows {
    pub count: BeforeAggregation,
    /// The columns of the keys. As in ClickHouse, rows that a condition on these leaves out do not count.
    pub keys: Vec<String>,
}

impl RowOperator for CountRows {
    fn name(&self) -> &'static str {
        "BeforeAggregationExec"
    }
    fn prunable(&self) -> bool {
        true
    }
    fn deciding(&self) -> &[String] {
        &self.keys
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        _: &[Vec<usize>],
        _: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, self.name())?;
        let schema = input.schema();
        let counted = input.inspect_ok(move |batch| {
            self.count.0.fetch_add(batch.num_rows() as u64, Ordering::Relaxed);
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, counted)))
    }
}
