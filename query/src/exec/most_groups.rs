//! `max_rows_to_group_by` ahead of an aggregation, where its aggregates cannot keep it: under `group_by_overflow_mode = 'break'`,
//! which must end the reading, and for ROLLUP and CUBE, of which ClickHouse counts only the groups by all keys.
//!
//! Invariant: as in ClickHouse the groups are counted after each block, so that all rows of the block with one too many pass.

use super::QueryEnv;
use super::gather::Keys;
use super::limit_by::Groups;
use super::node::only;
use super::rows::RowOperator;
use crate::agg::first_groups::BLOCK;
use crate::engine::Settings;
use crate::plan::udf::to_df;
use arrow::array::{BooleanArray, RecordBatch};
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::StreamExt;
use olly_types::{Code, Error, Result};
use std::sync::Arc;

/// `group_by_overflow_mode`: what becomes of the rows that come when the groups are too many.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Overflow {
    /// The query ends with 158.
    Throw,
    /// They are not read.
    Break,
    /// Those of the groups that there are still count.
    Any,
}

/// The limit of a query's groups.
#[derive(Clone, Copy, Debug)]
pub struct MostGroups {
    pub most: u64,
    pub overflow: Overflow,
    /// Rows of a block.
    pub block: u64,
}

impl MostGroups {
    /// None where the settings have no limit.
    pub fn of(settings: &Settings) -> Result<Option<MostGroups>> {
        let most = settings.u64_or("max_rows_to_group_by", 0)?;
        let overflow = match settings.get("group_by_overflow_mode") {
            Some("break") => Overflow::Break,
            Some("any") => Overflow::Any,
            _ => Overflow::Throw,
        };
        let block = settings.u64_or("max_block_size", BLOCK as u64)?.max(1);
        Ok((most > 0).then_some(MostGroups { most, overflow, block }))
    }
}

/// The error for more groups than `most`.
pub fn too_many_groups(groups: usize, most: u64) -> Error {
    Error::new(Code::TooManyRows, format!("Limit for rows to GROUP BY exceeded: has {groups} rows, maximum: {most}"))
}

/// How far the rows of one run are.
struct Counted {
    limit: MostGroups,
    groups: Groups,
    rows: u64,
    /// Groups among those rows; they are numbered as they appear.
    met: usize,
    /// They were too many at the end of a block, and no more are made.
    is_full: bool,
}

impl Counted {
    /// The rows of a batch that the aggregation gets.
    fn passed(&mut self, batch: &RecordBatch) -> DfResult<RecordBatch> {
        let groups: Vec<Option<usize>> = match self.is_full {
            true => self.groups.known(batch)?,
            false => self.groups.of(batch)?.into_iter().map(Some).collect(),
        };
        if self.limit.overflow == Overflow::Throw && self.groups.count() as u64 > self.limit.most {
            return Err(to_df(too_many_groups(self.groups.count(), self.limit.most)));
        }
        let passes: Vec<bool> = groups.into_iter().map(|group| group.is_some_and(|group| self.takes(group))).collect();
        Ok(arrow::compute::filter_record_batch(batch, &BooleanArray::from(passes))?)
    }

    fn takes(&mut self, group: usize) -> bool {
        if self.is_full {
            return self.limit.overflow == Overflow::Any && group < self.met;
        }
        (self.rows, self.met) = (self.rows + 1, self.met.max(group + 1));
        self.is_full = self.rows.is_multiple_of(self.limit.block) && self.met as u64 > self.limit.most;
        true
    }
}

/// The operator.
#[derive(Debug)]
pub struct CountGroups {
    pub limit: MostGroups,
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
        let groups = Groups::new(Keys::new(&schema, keys.first().cloned().unwrap_or_default())?, env);
        let counted = Counted { limit: self.limit, groups, rows: 0, met: 0, is_full: false };
        let passed = futures::stream::unfold((input, counted), |(mut input, mut counted)| async move {
            if counted.is_full && counted.limit.overflow == Overflow::Break {
                return None;
            }
            let batch = input.next().await?.and_then(|batch| counted.passed(&batch));
            Some((batch, (input, counted)))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, passed.fuse())))
    }
}
