//! What all partitions of an operator wait for, and one of them makes: the side that a join keeps, the start of an aggregation's exchange.

use datafusion::common::{DataFusionError, Result as DfResult};
use futures::FutureExt;
use futures::future::{BoxFuture, Shared};
use parking_lot::Mutex;
use std::sync::Arc;

/// The result, once one of the partitions has made it.
pub(super) type Awaited<T> = Shared<BoxFuture<'static, Result<Arc<T>, Arc<DataFusionError>>>>;

/// The result for one more of the `partitions`; the first has it made. `waiting` has one for each partition that has not begun, so
/// that its memory is free when the last has ended.
pub(super) fn for_partition<T, F>(
    waiting: &Mutex<Vec<Awaited<T>>>,
    partitions: usize,
    make: impl FnOnce() -> DfResult<F>,
) -> DfResult<Awaited<T>>
where
    T: Send + Sync + 'static,
    F: Future<Output = DfResult<T>> + Send + 'static,
{
    let mut waiting = waiting.lock();
    if let Some(result) = waiting.pop() {
        return Ok(result);
    }
    let result = make()?.map(|result| result.map(Arc::new).map_err(Arc::new)).boxed().shared();
    *waiting = vec![result.clone(); partitions.saturating_sub(1)];
    Ok(result)
}
