//! Batches on their way from the thread that reads them to the operators above: several at once where they are small. Each time
//! costs two threads a few microseconds, as much as many an operator takes for a batch of numbers.
//!
//! Invariant: no thread waits long for its batches to be taken. There may be more sources than threads, and what they wait for (a
//! client that does not read, another source of the same merge) may come only when a thread is free.

use super::source::Pull;
use crate::expr::LOOK;
use crate::plan::udf::to_df;
use arrow::array::RecordBatch;
use arrow::datatypes::SchemaRef;
use datafusion::common::runtime::SpawnedTask;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{StreamExt, TryStreamExt};
use std::sync::Arc;
use std::sync::mpsc::{SyncSender, sync_channel};
use std::task::{Context, Poll, Wake, Waker};
use std::time::{Duration, Instant};
use tokio::sync::mpsc;
use tokio::task::JoinSet;

/// Batches that go together at most, and their bytes, about; none waits longer for others.
const MOST: usize = 8;
const BYTES: usize = 256 << 10;
pub(super) const WAIT: Duration = Duration::from_micros(500);
/// One in so many of those that were read goes ahead with others, so that who wants few rows has few more read.
const SHARE: usize = 4;
/// How often batches go ahead before the operators have taken any.
const AHEAD: usize = 3;
/// Behind so many bytes nothing is read until the operators have taken all: a scan has reserved only the last of its batches.
const LARGE: usize = 8 << 20;

type Together = Vec<DfResult<RecordBatch>>;

/// Wakes a thread that waits for room. A timer of the runtime would wake one more for each wait, and panics once that has stopped.
struct Bell(SyncSender<()>);

impl Wake for Bell {
    fn wake(self: Arc<Self>) {
        let _ = self.0.try_send(());
    }
}

struct Reader {
    pull: Pull,
    /// Batches so far.
    read: usize,
    /// Of those that went last.
    bytes: usize,
}

impl Reader {
    /// What it reads until it leaves its thread.
    fn start(self, reading: &mut JoinSet<Option<Reader>>) -> mpsc::Receiver<Together> {
        let (sender, receiver) = mpsc::channel(AHEAD);
        reading.spawn_blocking(move || self.run(&sender));
        receiver
    }

    /// Reads to the end, or gives itself back where its batches are not taken for a while.
    fn run(mut self, sender: &mpsc::Sender<Together>) -> Option<Reader> {
        let (bell, rings) = sync_channel(1);
        let waker = Waker::from(Arc::new(Bell(bell)));
        loop {
            let mut wanted = std::pin::pin!(sender.reserve_many(if self.bytes < LARGE { 1 } else { AHEAD }));
            let room = loop {
                match wanted.as_mut().poll(&mut Context::from_waker(&waker)) {
                    Poll::Ready(Ok(mut room)) => break room.next()?,
                    Poll::Ready(Err(_)) => return None,
                    Poll::Pending => {}
                }
                if rings.recv_timeout(LOOK).is_err() {
                    return Some(self);
                }
            };
            let most = (self.read / SHARE).clamp(1, MOST);
            let (mut together, mut bytes, began) = (Vec::with_capacity(most), 0, Instant::now());
            let ended = loop {
                match (self.pull)().map_err(to_df) {
                    Ok(None) => break true,
                    // None was found for a while.
                    Ok(Some(batch)) if batch.num_rows() == 0 => {}
                    Ok(Some(batch)) => {
                        bytes += batch.get_array_memory_size();
                        together.push(Ok(batch));
                    }
                    Err(e) => {
                        together.push(Err(e));
                        break true;
                    }
                }
                if together.len() >= most || bytes >= BYTES || began.elapsed() >= WAIT {
                    break false;
                }
            };
            self.read += together.len();
            self.bytes = bytes;
            if !together.is_empty() {
                room.send(together);
            }
            if ended {
                return None;
            }
        }
    }
}

/// What `pull` gives, read on a blocking thread.
pub(super) fn stream(schema: SchemaRef, pull: Pull) -> SendableRecordBatchStream {
    let mut reading = JoinSet::new();
    let receiver = Reader { pull, read: 0, bytes: 0 }.start(&mut reading);
    let state = (receiver, reading, Together::new().into_iter());
    let batches = futures::stream::unfold(state, |(mut receiver, mut reading, mut ready)| async move {
        loop {
            if let Some(next) = ready.next() {
                return Some((next, (receiver, reading, ready)));
            }
            match receiver.recv().await {
                Some(together) => ready = together.into_iter(),
                None => match reading.join_next().await {
                    Some(Ok(Some(reader))) => receiver = reader.start(&mut reading),
                    // A panic goes on where the batches were wanted.
                    Some(Err(e)) if e.is_panic() => std::panic::resume_unwind(e.into_panic()),
                    _ => return None,
                },
            }
        }
    });
    Box::pin(RecordBatchStreamAdapter::new(schema, batches.fuse()))
}

/// In the configuration of a plan whose sources are read [`in_step`].
pub(super) struct InStep;

/// The same, but a batch is read only once it is asked for.
pub(super) fn in_step(schema: SchemaRef, pull: Pull) -> SendableRecordBatchStream {
    let batches = futures::stream::try_unfold(pull, |mut pull| async move {
        let read = SpawnedTask::spawn_blocking(move || pull().map(|found| found.map(|batch| (batch, pull))));
        read.join_unwind().await.map_err(|e| DataFusionError::ExecutionJoin(Box::new(e)))?.map_err(to_df)
    });
    let found = batches.try_filter(|batch| std::future::ready(batch.num_rows() > 0));
    Box::pin(RecordBatchStreamAdapter::new(schema, found.fuse()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{ArrayRef, UInt8Array};
    use std::sync::atomic::{AtomicUsize, Ordering::SeqCst};

    /// How many batches of so many bytes were read, at most, while none was taken behind the first.
    fn read_for_one(stream: fn(SchemaRef, Pull) -> SendableRecordBatchStream, bytes: usize) -> usize {
        let column: ArrayRef = Arc::new(UInt8Array::from(vec![0; bytes]));
        let batch = RecordBatch::try_from_iter([("c", column)]).unwrap();
        let (schema, read) = (batch.schema(), Arc::new(AtomicUsize::new(0)));
        let counted = Arc::clone(&read);
        let pull: Pull = Box::new(move || Ok((counted.fetch_add(1, SeqCst) < 100).then(|| batch.clone())));
        tokio::runtime::Builder::new_current_thread().enable_time().build().unwrap().block_on(async {
            let mut batches = stream(schema, pull);
            batches.next().await.unwrap().unwrap();
            tokio::time::sleep(4 * LOOK).await;
            let ahead = read.load(SeqCst);
            assert_eq!(batches.count().await, 99);
            ahead
        })
    }

    #[test]
    fn one_large_batch_is_read_ahead_and_in_step_none() {
        assert!(read_for_one(stream, LARGE) <= 2);
        assert_eq!(read_for_one(in_step, 1), 1);
    }
}
