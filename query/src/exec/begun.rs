//! Inputs whose first rows have been looked at before the operator that reads them begins.
//!
//! DataFusion's operators take the number of rows of their batches when they begin, and types do not tell how wide texts are.
//! Invariant: each partition of the input is executed once.

use super::node::{Batches, leaf};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::execution::TaskContext;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, PlanProperties, SendableRecordBatchStream,
};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;

/// The started partitions of an input. It has not the input itself: a join's table is in memory as long as its operator is.
pub(super) struct Begun {
    properties: Arc<PlanProperties>,
    started: Mutex<HashMap<usize, Batches>>,
}

impl Begun {
    pub(super) fn of(input: &Arc<dyn ExecutionPlan>) -> Arc<Begun> {
        Arc::new(Begun { properties: Arc::clone(input.properties()), started: Mutex::default() })
    }

    /// Who takes or executes this partition gets `rows`, which are all that it has.
    pub(super) fn hand_over(&self, partition: usize, rows: Batches) {
        self.started.lock().insert(partition, rows);
    }

    pub(super) fn take(&self, partition: usize) -> DfResult<Batches> {
        self.started
            .lock()
            .remove(&partition)
            .ok_or_else(|| DataFusionError::Internal("rows that are read twice".into()))
    }
}

impl std::fmt::Debug for Begun {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Begun")
    }
}

impl DisplayAs for Begun {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Begun")
    }
}

impl ExecutionPlan for Begun {
    leaf!("Begun");
    fn execute(&self, partition: usize, _: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        Ok(Box::pin(RecordBatchStreamAdapter::new(self.schema(), self.take(partition)?)))
    }
}

pub(super) fn with_batch_rows(context: Arc<TaskContext>, rows: usize) -> Arc<TaskContext> {
    if rows == context.session_config().batch_size() {
        return context;
    }
    let config = context.session_config().clone().with_batch_size(rows);
    Arc::new(TaskContext::default().with_session_config(config).with_runtime(context.runtime_env()))
}
