//! Batches on their way from the runtime of queries to whoever reads the result: several at once where they are small, for each
//! time costs two threads a few microseconds.

use super::held::held_bytes;
use crate::expr::{CancelToken, LOOK};
use crate::plan::udf::from_df;
use arrow::array::RecordBatch;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use futures::{FutureExt, StreamExt};
use olly_types::Result;
use olly_types::budget::{Budget, Reservation};
use std::collections::VecDeque;
use std::sync::Arc;
use std::time::{Duration, Instant};
use tokio::sync::mpsc;

/// A batch with its memory.
pub(super) type Handed = Result<(RecordBatch, Reservation)>;

/// Reserves what a batch holds.
pub(super) fn charged(batch: RecordBatch, memory: &Arc<Budget>) -> Handed {
    let bytes = batch.columns().iter().map(held_bytes).sum();
    Ok((batch, memory.reserve(bytes)?))
}

/// As many rows, or bytes, are handed over at once; and no batch waits longer for others. (An operator that is asked
/// for one may compute it first: whether that takes long is known from the one before.)
const ROWS: usize = 65_536;
const BYTES: u64 = 512 << 10;
const WAIT: Duration = Duration::from_millis(2);

/// Gives the stream's batches to the reader, up to the first error. The first batch goes alone, as each that took long: somebody
/// waits for it.
pub(super) async fn hand_over(
    mut stream: SendableRecordBatchStream,
    sender: mpsc::Sender<VecDeque<Handed>>,
    cancel: CancelToken,
    memory: Arc<Budget>,
) {
    let held = |next: DfResult<RecordBatch>| -> Handed {
        let batch = next.map_err(from_df)?;
        cancel.check()?;
        charged(batch, &memory)
    };
    let (mut alone, mut ended) = (true, false);
    let mut asked = Instant::now();
    while !ended {
        // The token is looked at even while operators wait for each other.
        let next = match tokio::time::timeout(LOOK, stream.next()).await {
            Err(_) => match cancel.check() {
                Ok(()) if sender.is_closed() => return,
                Ok(()) => continue,
                Err(e) => Err(e),
            },
            Ok(None) => return,
            Ok(Some(next)) => held(next),
        };
        // A batch that took long is followed by others that do.
        alone |= asked.elapsed() >= WAIT;
        let (began, mut rows, mut bytes) = (Instant::now(), 0, 0);
        let mut handed = VecDeque::from([next]);
        while let Some(Ok((batch, memory))) = handed.back() {
            rows += batch.num_rows();
            bytes += memory.bytes();
            if alone || rows >= ROWS || bytes >= BYTES || began.elapsed() >= WAIT {
                break;
            }
            match stream.next().now_or_never() {
                Some(Some(next)) => handed.push_back(held(next)),
                Some(None) => {
                    ended = true;
                    break;
                }
                None => break,
            }
        }
        alone = false;
        ended |= matches!(handed.back(), Some(Err(_)));
        if sender.send(handed).await.is_err() {
            return;
        }
        asked = Instant::now();
    }
}
