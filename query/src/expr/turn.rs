//! The turn of an evaluation on one of the runtime's few threads: one that takes long lets other queries have the thread's place.
//!
//! Tokio takes a task off its thread only where it waits, and no function waits. Invariant: while evaluations take longer than
//! [`TURN`], the runtime gets to other work within a [`SLICE`], and at most [`limits::LONG_EVALUATIONS`] of them use the processor;
//! the others wait for their turn, as long as their query may.

use super::{CancelToken, LOOK};
use olly_types::{Result, limits};
use std::time::{Duration, Instant};
use tokio::runtime::{Handle, RuntimeFlavor};
use tokio::sync::{Semaphore, SemaphorePermit};

/// How long an evaluation has a thread of the runtime for itself.
const TURN: Duration = Duration::from_millis(10);
/// How long a long evaluation runs while others wait.
const SLICE: Duration = Duration::from_millis(100);

/// Places beside the runtime's threads, of the whole process; those who wait get theirs in the order in which they came.
static PLACES: Semaphore = Semaphore::const_new(limits::LONG_EVALUATIONS as usize);

/// Threads that work [`apart`]. They never are all that a runtime has: KILL QUERY needs one too.
static THREADS: Semaphore = Semaphore::const_new(limits::WAITING_EVALUATIONS as usize);

/// The fill of [`limits::WAITING_EVALUATIONS`].
pub fn waiting() -> u64 {
    limits::WAITING_EVALUATIONS - THREADS.available_permits() as u64
}

/// How many evaluations run beside the runtime's own threads: the fill of [`limits::LONG_EVALUATIONS`].
pub fn aside() -> u64 {
    limits::LONG_EVALUATIONS - PLACES.available_permits() as u64
}

/// One evaluation's turn, from the first time that it is asked.
#[derive(Default)]
pub(super) struct Turn {
    since: Option<Instant>,
    place: Option<SemaphorePermit<'static>>,
}

impl Turn {
    /// Whether it is over. Then the evaluation has no place any more, until it is [`seated`](Turn::seat) again.
    ///
    /// A slice ends although places are free: behind `block_in_place` tokio gives the thread its worker back where no other has
    /// taken it yet, and nothing tells. Were all workers kept so, no task would start that could take the last place.
    pub(super) fn over(&mut self) -> bool {
        let now = Instant::now();
        let most = if self.place.is_some() { SLICE } else { TURN };
        if now.duration_since(*self.since.get_or_insert(now)) < most {
            return false;
        }
        (self.since, self.place) = (Some(now), None);
        true
    }
    pub(super) fn seat(&mut self, place: Option<SemaphorePermit<'static>>) {
        (self.since, self.place) = (Some(Instant::now()), place);
    }
}

/// The runtime of which this thread is one. Elsewhere a thread is the evaluation's own.
fn runtime() -> Option<Handle> {
    Handle::try_current().ok().filter(|r| r.runtime_flavor() == RuntimeFlavor::MultiThread)
}

/// How long a runtime may take to start a thread: then it has none to spare, and whoever asked goes on where it is.
const START: Duration = Duration::from_secs(1);

/// Does something long beside the runtime's threads: hands the place of this thread to another one, and begins once the
/// runtime has had a turn (a task of nothing was run, by that thread or by one that was free anyway). The work is told
/// whether it did.
pub fn apart<T>(work: impl FnOnce(bool) -> T) -> T {
    let Some(runtime) = runtime() else { return work(true) };
    let Ok(_thread) = THREADS.try_acquire() else { return work(false) };
    tokio::task::block_in_place(|| {
        let (ran, runs) = std::sync::mpsc::sync_channel(1);
        runtime.spawn(async move {
            let _ = ran.send(());
        });
        work(runs.recv_timeout(START).is_ok())
    })
}

/// Waits for a place beside the runtime's threads. Where the thread cannot be spared it takes a free one, or none.
///
/// # Errors
/// 394 or 159 where the query must end before.
pub(super) fn place(cancel: &CancelToken) -> Result<Option<SemaphorePermit<'static>>> {
    let Some(runtime) = runtime() else { return Ok(None) };
    let place = async {
        let mut free = std::pin::pin!(PLACES.acquire());
        loop {
            match tokio::time::timeout(LOOK, &mut free).await {
                Ok(place) => return Ok(place.ok()),
                Err(_) => cancel.check()?,
            }
        }
    };
    apart(|free| if free { runtime.block_on(place) } else { Ok(PLACES.try_acquire().ok()) })
}

#[cfg(test)]
mod tests {
    use super::super::{CancelToken, meter};
    use olly_types::{Code, Error, Result, limits};

    /// The places are the process's.
    static ALONE: std::sync::Mutex<()> = std::sync::Mutex::new(());

    #[test]
    fn one_that_has_a_place_and_got_its_worker_back_leaves_it_again() {
        let _alone = ALONE.lock();
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_time().build().unwrap();
        let long = runtime.spawn(async {
            let mut turn = super::Turn::default();
            turn.seat(super::PLACES.acquire().await.ok());
            let short = tokio::spawn(async {});
            let began = std::time::Instant::now();
            while !short.is_finished() && began.elapsed().as_secs() < 60 {
                if turn.over() {
                    turn.seat(super::place(&CancelToken::default()).unwrap());
                }
            }
            short.is_finished()
        });
        assert!(runtime.block_on(long).unwrap(), "the short task waited for the long one");
    }

    #[test]
    fn others_run_beside_more_long_evaluations_than_have_a_place() {
        let _alone = ALONE.lock();
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_time().build().unwrap();
        let cancel = CancelToken::default();
        let long: Vec<_> = (0..limits::LONG_EVALUATIONS + 3)
            .map(|_| {
                let context = crate::func::EvalContext { cancel: cancel.clone(), ..crate::expr::empty_context() };
                runtime.spawn(async move {
                    let _metered = meter::enter(&context);
                    let ended: Result<()> = loop {
                        if let Err(e) = meter::tick() {
                            break Err(e);
                        }
                    };
                    ended
                })
            })
            .collect();
        let short = runtime.spawn(async move {
            while super::aside() < limits::LONG_EVALUATIONS {
                tokio::task::yield_now().await;
            }
            cancel.cancel();
        });
        runtime.block_on(async {
            short.await.unwrap();
            for task in long {
                assert_eq!(task.await.unwrap().map_err(|e: Error| e.code), Err(Code::QueryWasCancelled));
            }
        });
        assert_eq!(super::aside(), 0);
    }
}
