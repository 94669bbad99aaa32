//! The wait for the thread that works on a statement.
//!
//! When its caller leaves (a closed connection), or it is killed or past its deadline inside of one long step, the wait ends;
//! the thread leaves at its next step.

use crate::expr::{CancelToken, LOOK};
use crate::sql::ast::StatementKind;
use olly_types::{Code, Error, Result};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::runtime::Handle;

/// How long the thread of a query has for its own words, once that must end.
const GRACE_OF_QUERIES: Duration = Duration::from_millis(200);
/// How long that of another statement has. It may have to take something back through the log, or see a change through: who is
/// answered before that finds tables that still change.
const GRACE_OF_CHANGES: Duration = Duration::from_secs(5);

/// What the caller and the thread know of each other.
#[derive(Default)]
pub(super) struct Started {
    /// What ends the statement, and its grace.
    end: OnceLock<(CancelToken, Duration)>,
    /// The caller has left, maybe before there was a token.
    abandoned: AtomicBool,
}

impl Started {
    /// For the thread, as soon as it knows its statement.
    pub(super) fn tell(&self, kind: &StatementKind, token: &CancelToken) {
        let is_query = matches!(kind, StatementKind::Query(_) | StatementKind::Explain(_) | StatementKind::Describe(_));
        let _ = self.end.set((token.clone(), if is_query { GRACE_OF_QUERIES } else { GRACE_OF_CHANGES }));
        if self.abandoned.load(Ordering::SeqCst) {
            token.cancel();
        }
    }
}

struct Caller {
    started: Arc<Started>,
    answered: bool,
}

impl Drop for Caller {
    fn drop(&mut self) {
        if !self.answered {
            self.started.abandoned.store(true, Ordering::SeqCst);
            if let Some((token, _)) = self.started.end.get() {
                token.cancel();
            }
        }
    }
}

/// What `work` comes to on a blocking thread of `runtime`.
///
/// # Errors
/// Its own; why the statement must end, where the thread outlasts its grace.
pub(super) async fn answer_of<T: Send + 'static>(
    runtime: &Handle,
    work: impl FnOnce(&Started) -> Result<T> + Send + 'static,
) -> Result<T> {
    let mut caller = Caller { started: Arc::default(), answered: false };
    let started = Arc::clone(&caller.started);
    let mut work = runtime.spawn_blocking(move || work(&started));
    let answer = loop {
        if let Ok(done) = tokio::time::timeout(LOOK, &mut work).await {
            break done.map_err(|e| Error::new(Code::LogicalError, format!("the query's thread failed: {e}")))?;
        }
        if let Some((token, grace)) = caller.started.end.get()
            && let Err(why) = token.check()
        {
            break tokio::time::timeout(*grace, &mut work).await.ok().and_then(|done| done.ok()).unwrap_or(Err(why));
        }
    };
    caller.answered = true;
    answer
}
