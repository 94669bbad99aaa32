//! The way of groups from the partitions of a first stage to those of the last, by the hashes of their keys.
//!
//! DataFusion's repartition would gather a number of them, unreserved and whatever their states take. Here each batch is dealt as it
//! comes, and a first stage waits for a last one that is behind.
//!
//! Invariant: all partitions of the last stage take their groups side by side, whichever of them is asked for rows; or those who deal
//! would wait for ever. None sees the end of its groups before all were dealt without an error.

use super::Stage;
use crate::exec::awaited::{Awaited, for_partition};
use crate::exec::held::held_bytes;
use crate::exec::node::{Batches, Operator};
use arrow::array::RecordBatch;
use datafusion::common::runtime::SpawnedTask;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::execution::{SendableRecordBatchStream, TaskContext};
use datafusion::physical_plan::metrics::Time;
use datafusion::physical_plan::repartition::BatchPartitioner;
use datafusion::physical_plan::{ExecutionPlanProperties, Partitioning};
use futures::stream::FuturesUnordered;
use futures::{StreamExt, TryFutureExt, TryStreamExt, stream};
use olly_types::budget::{Budget, Reservation};
use parking_lot::Mutex;
use std::sync::Arc;
use tokio::sync::mpsc;

/// Batches that may wait for a partition.
const QUEUE: usize = 2;

/// A slice of a batch, and the memory of the whole; or why no more come.
type Dealt = (DfResult<RecordBatch>, Option<Arc<Reservation>>);
/// Of each partition that was not asked yet, the task that ends when it has all its groups.
type Takers = Mutex<Vec<Option<SpawnedTask<DfResult<Batches>>>>>;

pub(super) struct Exchange {
    /// As the plan has it: a join above may rely on which partition gets a key.
    by: Partitioning,
    waiting: Mutex<Vec<Awaited<Takers>>>,
}

impl std::fmt::Debug for Exchange {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}", self.by)
    }
}

impl Exchange {
    pub(super) fn new(by: Partitioning) -> Exchange {
        Exchange { by, waiting: Mutex::default() }
    }

    /// Those of one partition of the last `stage`. Nothing is read before one is asked for rows.
    pub(super) fn results(
        &self,
        first: &Operator,
        stage: Arc<Stage>,
        partition: usize,
        context: Arc<TaskContext>,
    ) -> DfResult<Batches> {
        let takers = for_partition(&self.waiting, self.by.partition_count(), || {
            let inputs =
                (0..first.output_partitioning().partition_count()).map(|n| first.execute(n, Arc::clone(&context)));
            let (inputs, by) = (inputs.collect::<DfResult<_>>()?, self.by.clone());
            Ok(async move { Ok(start(inputs, &by, &stage, &context)) })
        })?;
        let results = async move {
            let own = takers.await.map_err(DataFusionError::Shared)?.lock().get_mut(partition).and_then(Option::take);
            ended(own.ok_or_else(|| DataFusionError::Internal("a partition's groups are read twice".into()))?).await
        };
        Ok(results.try_flatten_stream().boxed())
    }
}

fn start(
    inputs: Vec<SendableRecordBatchStream>,
    by: &Partitioning,
    stage: &Arc<Stage>,
    context: &Arc<TaskContext>,
) -> Takers {
    let (senders, receivers): (Vec<_>, Vec<_>) = (0..by.partition_count()).map(|_| mpsc::channel(QUEUE)).unzip();
    let dealer = |input| SpawnedTask::spawn(deal(input, by.clone(), senders.clone(), Arc::clone(&stage.env.0.memory)));
    let dealers: FuturesUnordered<_> = inputs.into_iter().map(dealer).map(ended).collect();
    // Keeps the queues open until all is dealt. It goes, and the dealers with it, when the last partition does.
    let dealing = Arc::new(SpawnedTask::spawn(async move {
        let Err(error) = dealers.try_collect::<()>().await.map_err(Arc::new) else { return };
        for sender in senders {
            let _ = sender.send((Err(DataFusionError::Shared(Arc::clone(&error))), None)).await;
        }
    }));
    let taker = |receiver: mpsc::Receiver<Dealt>| {
        // The memory of a batch is kept until the next is asked for.
        let groups = stream::unfold((receiver, Arc::clone(&dealing), None), |(mut receiver, dealing, _)| async move {
            receiver.recv().await.map(|(batch, held)| (batch, (receiver, dealing, held)))
        });
        Some(SpawnedTask::spawn(Arc::clone(stage).results(groups.boxed(), Arc::clone(context))))
    };
    Mutex::new(receivers.into_iter().map(taker).collect())
}

async fn deal(
    mut input: SendableRecordBatchStream,
    by: Partitioning,
    to: Vec<mpsc::Sender<Dealt>>,
    memory: Arc<Budget>,
) -> DfResult<()> {
    let mut partitioner = BatchPartitioner::try_new(by, Time::new(), 0, 1)?;
    while let Some(batch) = input.try_next().await? {
        // A batch that is refused is there all the same, and to hand it on is what makes room.
        let held = memory.reserve(batch.columns().iter().map(held_bytes).sum()).ok().map(Arc::new);
        let parts = partitioner.partition_iter(batch)?.collect::<DfResult<Vec<_>>>()?;
        for (partition, part) in parts {
            // A partition that nobody reads any more has gone.
            let _ = to[partition].send((Ok(part), held.clone())).await;
        }
    }
    Ok(())
}

async fn ended<T: 'static>(task: SpawnedTask<DfResult<T>>) -> DfResult<T> {
    task.await.map_err(|e| DataFusionError::ExecutionJoin(Box::new(e)))?
}
