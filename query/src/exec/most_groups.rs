//! `max_rows_to_group_by` ahead of an aggregation, where its aggregates cannot keep it: under `group_by_overflow_mode = 'break'`,
//! which must end the reading, and for ROLLUP and CUBE, of which ClickHouse counts only the groups by all keys; of
//! GROUPING SETS, those of each set.

use super::QueryEnv;
use super::key_numbers::Groups;
use super::node::only;
use super::rows::RowOperator;
use crate::agg::first_groups::Gate;
use crate::engine::size_limits::{Overflow, SizeLimit};
use crate::plan::udf::to_df;
use arrow::array::{BooleanArray, RecordBatch};
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::StreamExt;
use olly_types::{Code, Error};
use std::sync::Arc;

/// The error for more groups than `most`.
pub fn too_many_groups(groups: usize, most: u64) -> Error {
    Error::new(Code::TooManyRows, format!("Limit for rows to GROUP BY exceeded: has {groups} rows, maximum: {most}"))
}

/// How far the rows of one run are.
struct Counted {
    limit: SizeLimit,
    groups: Groups,
    gate: Gate,
}

impl Counted {
    /// The rows of a batch that the aggregation gets.
    fn passed(&mut self, batch: &RecordBatch) -> DfResult<RecordBatch> {
        let groups: Vec<Option<usize>> = match self.gate.is_shut() {
            true => self.groups.known(batch)?,
            false => self.groups.of(batch)?.into_iter().map(Some).collect(),
        };
        if self.limit.overflow == Overflow::Throw && self.groups.count() as u64 > self.limit.rows {
            return Err(to_df(too_many_groups(self.groups.count(), self.limit.rows)));
        }
        let ends = self.limit.overflow == Overflow::Break;
        let mut takes = |group| !(ends && self.gate.is_shut()) && self.gate.takes(group);
        let passes: Vec<bool> = groups.into_iter().map(|group| group.is_some_and(&mut takes)).collect();
        Ok(arrow::compute::filter_record_batch(batch, &BooleanArray::from(passes))?)
    }
}

/// The operator.
#[derive(Debug)]
pub struct CountGroups {
    pub limit: SizeLimit,
    /// The columns of the keys. As in ClickHouse, groups that a condition on these leaves out do not count.
    pub keys: Vec<String>,
}

impl RowOperator for CountGroups {
    fn name(&self) -> &'static str {
        "MostGroupsExec"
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
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, "MostGroupsExec")?;
        let schema = input.schema();
        let groups = Groups::new(&schema, keys.first().cloned().unwrap_or_default(), env)?;
        let counted = Counted { limit: self.limit, groups, gate: Gate::new(self.limit.rows, self.limit.block) };
        let passed = futures::stream::unfold((input, counted), |(mut input, mut counted)| async move {
            if counted.gate.is_shut() && counted.limit.overflow == Overflow::Break {
                return None;
            }
            let batch = input.next().await?.and_then(|batch| counted.passed(&batch));
            Some((batch, (input, counted)))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, passed.fuse())))
    }
}
