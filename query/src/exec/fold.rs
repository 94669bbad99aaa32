//! Of the rows of each key, which come sorted by it and then by version and arrival, those that merges leave.
//!
//! Invariant: beside the batch at hand only those rows of its last key are held that may still stay.

use super::QueryEnv;
use super::gather::Keys;
use super::held::held_bytes;
use super::node::only;
use super::rows::RowOperator;
use super::sort::{Latest, SPILLS_FROM, Sort, latest};
use crate::expr::metered;
use crate::plan::udf::to_df;
use arrow::array::{Array, ArrayRef, AsArray, RecordBatch, RecordBatchOptions};
use arrow::datatypes::Int8Type;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_expr::expressions::Column;
use datafusion::physical_expr::{LexOrdering, PhysicalSortExpr};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{StreamExt, TryStreamExt};
use olly_types::budget::Reservation;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Which rows of a key stay.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stay {
    First,
    Last,
    /// The same for a reader that does not see their order. Its rows come unsorted, and the last has the greatest of the node's other columns.
    LastInAnyOrder,
    /// Of rows of which some cancel others: the last, where it is not cancelled, and the first that cancels, where there was nothing
    /// for it to cancel (CollapsingMergeTree).
    Uncancelled {
        /// Not those that cancel.
        positive: bool,
    },
    /// All but pairs of a row and one that cancels it (VersionedCollapsingMergeTree). Which two are a pair depends on all rows before.
    Unpaired,
}

#[derive(Debug)]
pub struct FoldRows {
    pub stay: Stay,
    /// How many of the node's columns are the key; one with the sign may follow, and one that must be equal for a pair to go.
    pub keys: usize,
    /// Columns that are equal in all rows of a key.
    pub constant: Vec<String>,
}

impl RowOperator for FoldRows {
    fn name(&self) -> &'static str {
        if self.stay == Stay::LastInAnyOrder { "LatestRowsExec" } else { "FoldExec" }
    }
    fn prunable(&self) -> bool {
        true
    }
    fn deciding(&self) -> &[String] {
        &self.constant
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let (input, places) = (only(inputs, "FINAL")?, keys.first().map_or(&[][..], Vec::as_slice));
        let (key, more) = places.split_at(self.keys.min(places.len()));
        match self.stay {
            Stay::LastInAnyOrder => in_any_order(input, key, places, env),
            stay => folded(input, stay, key, more, env),
        }
    }
}

/// Of sorted rows those that stay. `key` and `more`: the places of [`FoldRows::keys`], and of the columns that follow these.
fn folded(
    input: SendableRecordBatchStream,
    stay: Stay,
    key: &[usize],
    more: &[usize],
    env: &Arc<QueryEnv>,
) -> DfResult<SendableRecordBatchStream> {
    let schema = input.schema();
    let folder = Folder {
        keys: if key.is_empty() { None } else { Some(Keys::new(&schema, key.to_vec())?) },
        sign: more.first().copied(),
        shared: more.get(1).copied(),
        stay,
        batches: Vec::new(),
        key: Vec::new(),
        group: Group::default(),
        out: Vec::new(),
        held: env.memory.empty(),
    };
    let env = Arc::clone(env);
    let folded = futures::stream::try_unfold((input, Some(folder)), move |(mut input, folder)| {
        let env = Arc::clone(&env);
        async move {
            let Some(mut folder) = folder else { return Ok::<_, DataFusionError>(None) };
            env.cancel.check().map_err(to_df)?;
            match input.next().await {
                Some(batch) => {
                    let out = folder.push(batch?)?;
                    Ok(Some((out, (input, Some(folder)))))
                }
                None => {
                    let last = folder.finish(&input.schema())?;
                    Ok(Some((last, (input, None))))
                }
            }
        }
    });
    Ok(Box::pin(RecordBatchStreamAdapter::new(schema, folded)))
}

/// Of each key the last row by the columns at `order`, which begin with those at `key`.
fn in_any_order(
    input: SendableRecordBatchStream,
    key: &[usize],
    order: &[usize],
    env: &Arc<QueryEnv>,
) -> DfResult<SendableRecordBatchStream> {
    let schema = input.schema();
    let by = |place: &usize| PhysicalSortExpr::new_default(Arc::new(Column::new(schema.field(*place).name(), *place)));
    let Some(order) = LexOrdering::new(order.iter().map(by)) else {
        return Err(DataFusionError::Internal("FINAL without an order of rows".into()));
    };
    let sort = Sort::new(Arc::clone(&schema), &order, 1, SPILLS_FROM, env)?;
    let (key, env) = (key.to_vec(), Arc::clone(env));
    let rows = async move {
        // An ordering has each column once.
        match latest(&sort, input.boxed(), key.iter().collect::<BTreeSet<_>>().len()).await? {
            Latest::Found(rows) => Ok(sort.blocks(rows)),
            Latest::Among(rows) => {
                let sorted = sort.sorted(rows, None, super::run::runtime(&env, 1).map_err(to_df)?)?;
                folded(sorted, Stay::Last, &key, &[], &env)
            }
        }
    };
    Ok(Box::pin(RecordBatchStreamAdapter::new(schema, futures::stream::once(rows).try_flatten())))
}

/// Batch and row.
type Place = (usize, usize);

/// The rows of the key at hand.
#[derive(Default)]
struct Group {
    last: Option<Place>,
    last_positive: Option<Place>,
    first_negative: Option<Place>,
    positive: usize,
    negative: usize,
    /// Whether the last row cancels nothing.
    ends_positive: bool,
    /// Rows of one sign that nothing cancelled.
    unpaired: Vec<Place>,
    unpaired_sign: i8,
}

impl Group {
    /// The row that this one is a pair with, if any. Beside a version any two signs that differ make a pair, as in ClickHouse.
    fn add(&mut self, place: Place, sign: i8, stay: Stay) -> Option<Place> {
        match stay {
            Stay::First => drop(self.last.get_or_insert(place)),
            Stay::Last | Stay::LastInAnyOrder => self.last = Some(place),
            Stay::Uncancelled { .. } => {
                self.ends_positive = sign > 0;
                if self.ends_positive {
                    self.positive += 1;
                    self.last_positive = Some(place);
                } else {
                    self.negative += 1;
                    self.first_negative.get_or_insert(place);
                }
            }
            Stay::Unpaired if self.unpaired.is_empty() || self.unpaired_sign == sign => {
                self.unpaired_sign = sign;
                self.unpaired.push(place);
            }
            Stay::Unpaired => return self.unpaired.pop(),
        }
        None
    }

    /// The rows that stay.
    #[inline(always)]
    fn end(self, stay: Stay, out: &mut Vec<Place>) {
        match stay {
            Stay::First | Stay::Last | Stay::LastInAnyOrder => out.extend(self.last),
            Stay::Unpaired => out.extend(self.unpaired),
            // As ClickHouse's CollapsingSortedAlgorithm has it.
            Stay::Uncancelled { positive } => {
                if !self.ends_positive && self.positive == self.negative {
                    return;
                }
                if self.positive <= self.negative && !positive {
                    out.extend(self.first_negative);
                }
                if self.positive >= self.negative {
                    out.extend(self.last_positive);
                }
            }
        }
    }

    fn places(&mut self) -> impl Iterator<Item = &mut Place> {
        let single = [&mut self.last, &mut self.last_positive, &mut self.first_negative];
        single.into_iter().flatten().chain(&mut self.unpaired)
    }
}

struct Folder {
    /// None: all rows have one key.
    keys: Option<Keys>,
    sign: Option<usize>,
    /// The column that must be equal for a pair to go.
    shared: Option<usize>,
    stay: Stay,
    /// What is left of earlier batches, and the one at hand.
    batches: Vec<RecordBatch>,
    /// Of the last row so far. Before the first row it ends a group that has none.
    key: Vec<u8>,
    group: Group,
    out: Vec<Place>,
    held: Reservation,
}

impl Folder {
    fn push(&mut self, batch: RecordBatch) -> DfResult<RecordBatch> {
        let (number, rows) = (self.batches.len(), batch.num_rows());
        let keys = self.keys.as_ref().map(|k| k.of(&batch)).transpose()?;
        let signs = match self.sign {
            Some(place) => {
                let signs = batch.column(place).as_primitive_opt::<Int8Type>();
                Some(signs.ok_or_else(|| DataFusionError::Internal("a sign that is no Int8".into()))?.clone())
            }
            None => None,
        };
        self.batches.push(batch);
        for row in 0..rows {
            let key = keys.as_ref().map(|k| k.row(row));
            let key = key.as_ref().map(|k| k.data()).unwrap_or_default();
            if self.key != key {
                std::mem::take(&mut self.group).end(self.stay, &mut self.out);
                key.clone_into(&mut self.key);
            }
            let sign = signs.as_ref().map_or(1, |s| s.value(row));
            if let Some(other) = self.group.add((number, row), sign, self.stay)
                && self.shared_at(other) != self.shared_at((number, row))
            {
                self.out.extend([other, (number, row)]);
            }
        }
        let out = std::mem::take(&mut self.out);
        let done = self.rows(&out)?;
        self.keep()?;
        Ok(done)
    }

    fn shared_at(&self, (batch, row): Place) -> Option<&[u8]> {
        Some(self.batches.get(batch)?.column(self.shared?).as_binary_view_opt()?.value(row))
    }

    /// The rows of the last key.
    fn finish(&mut self, schema: &arrow::datatypes::SchemaRef) -> DfResult<RecordBatch> {
        let mut out = Vec::new();
        std::mem::take(&mut self.group).end(self.stay, &mut out);
        if self.batches.is_empty() {
            return Ok(RecordBatch::new_empty(Arc::clone(schema)));
        }
        self.rows(&out)
    }

    /// Lets go of all but the rows that may still stay.
    fn keep(&mut self) -> DfResult<()> {
        let mut left: Vec<Place> = self.group.places().map(|p| *p).collect();
        left.sort_unstable();
        left.dedup();
        let rows = self.rows(&left)?;
        for place in self.group.places() {
            *place = (0, left.binary_search(place).unwrap_or_default());
        }
        self.held.resize(rows.columns().iter().map(held_bytes).sum()).map_err(|e| to_df(e.into()))?;
        self.batches = vec![rows];
        Ok(())
    }

    fn rows(&self, places: &[Place]) -> DfResult<RecordBatch> {
        let Some(first) = self.batches.first() else {
            return Err(DataFusionError::Internal("rows of no batch".into()));
        };
        let mut columns: Vec<ArrayRef> = Vec::with_capacity(first.num_columns());
        for i in 0..first.num_columns() {
            let arrays: Vec<&dyn Array> = self.batches.iter().map(|b| b.column(i).as_ref()).collect();
            columns.push(metered::interleave(&arrays, places)?);
        }
        let options = RecordBatchOptions::new().with_row_count(Some(places.len()));
        Ok(RecordBatch::try_new_with_options(first.schema(), columns, &options)?)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn left(stay: Stay, signs: &[bool]) -> Vec<usize> {
        let (mut group, mut out) = (Group::default(), Vec::new());
        for (i, positive) in signs.iter().enumerate() {
            group.add((0, i), if *positive { 1 } else { -1 }, stay);
        }
        group.end(stay, &mut out);
        out.into_iter().map(|(_, row)| row).collect()
    }

    /// As chDB answers.
    #[test]
    fn rows_cancel_each_other() {
        let (parts, query) = (Stay::Uncancelled { positive: false }, Stay::Uncancelled { positive: true });
        for (signs, kept, shown) in [
            (&[true, false][..], &[][..], &[][..]),
            (&[true, false, true], &[2], &[2]),
            (&[false, true], &[0, 1], &[1]),
            (&[false], &[0], &[]),
            (&[true, true], &[1], &[1]),
        ] {
            assert_eq!((left(parts, signs), left(query, signs)), (kept.to_vec(), shown.to_vec()), "{signs:?}");
        }
        assert_eq!(left(Stay::Unpaired, &[true, true, false]), [0]);
        assert_eq!(left(Stay::Unpaired, &[false, true, false, false]), [2, 3]);
        assert_eq!(left(Stay::Last, &[true, true]), [1]);
    }
}
