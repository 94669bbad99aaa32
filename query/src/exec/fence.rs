//! Rows as they are. No condition goes below this operator: functions such as `rowNumberInAllBlocks` there must see all rows.

use super::QueryEnv;
use super::rows::RowOperator;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use std::sync::Arc;

#[derive(Debug)]
pub struct Fence;

impl RowOperator for Fence {
    fn name(&self) -> &'static str {
        "FenceExec"
    }
    fn prunable(&self) -> bool {
        true
    }
    fn run(
        self: Arc<Self>,
        mut inputs: Vec<SendableRecordBatchStream>,
        _: &[Vec<usize>],
        _: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        inputs.pop().ok_or_else(|| DataFusionError::Internal("a fence without rows".into()))
    }
}
