//! The wait for the thread that works on a statement.
//!
//! When its caller leaves (a closed connection), or it is killed or past its deadline inside of one long step, the wait ends;
//! the thread leaves at its next step.

use crate::expr::{CancelToken, LOOK};
use crate::sql::Effect;
use olly_types::{Code, Error, Result};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::runtime::Handle;

/// How long a statement that changes something has once it must end. It may have to take something back through the log, or see a
/// change through: who is answered before that finds tables that still change.
pub const CLEAN_UP: Duration = Duration::from_secs(5);

/// How long a statement's thread has for its own words, once the statement must end.
fn grace(effect: Effect) -> Duration {
    match effect {
        // An INSERT takes nothing back, and one of its blocks may take seconds.
        Effect::Reads | Effect::Inserts => Duration::from_millis(200),
        Effect::Other => CLEAN_UP,
    }
}

/// What the caller and the thread know of each other.
#[derive(Default)]
pub(super) struct Link {
    /// What ends the statement, and what that does.
    end: OnceLock<(CancelToken, Effect)>,
    /// The caller has left or cancelled, maybe before there was a token.
    abandoned: AtomicBool,
}

impl Link {
    /// For the thread, as soon as it knows its statement.
    pub(super) fn tell(&self, effect: Effect, token: &CancelToken) {
        let _ = self.end.set((token.clone(), effect));
        if self.abandoned.load(Ordering::SeqCst) {
            token.cancel();
        }
    }

    fn abandon(&self) {
        self.abandoned.store(true, Ordering::SeqCst);
        if let Some((token, _)) = self.end.get() {
            token.cancel();
        }
    }
}

struct Caller {
    link: Arc<Link>,
    answered: bool,
}

impl Drop for Caller {
    fn drop(&mut self) {
        if !self.answered {
            self.link.abandon();
        }
    }
}

/// What `work` comes to on a blocking thread of `runtime`. `cancel`: the caller's own way to end it.
///
/// # Errors
/// Its own; why the statement must end, where the thread outlasts its grace.
pub(super) async fn answer_of<T: Send + 'static>(
    runtime: &Handle,
    cancel: Option<CancelToken>,
    work: impl FnOnce(&Link) -> Result<T> + Send + 'static,
) -> Result<T> {
    let mut caller = Caller { link: Arc::default(), answered: false };
    let link = Arc::clone(&caller.link);
    let mut work = runtime.spawn_blocking(move || work(&link));
    let answer = loop {
        if let Ok(done) = tokio::time::timeout(LOOK, &mut work).await {
            break done.map_err(|e| Error::new(Code::LogicalError, format!("the query's thread failed: {e}")))?;
        }
        if cancel.as_ref().is_some_and(CancelToken::is_cancelled) {
            caller.link.abandon();
        }
        if let Some((token, does)) = caller.link.end.get()
            && let Err(mut why) = token.check()
        {
            if *does != Effect::Reads {
                why.message.push_str(". The statement has not ended yet, and may still take effect");
            }
            break match tokio::time::timeout(grace(*does), &mut work).await {
                Ok(Ok(answer)) => answer,
                _ => Err(why),
            };
        }
    };
    caller.answered = true;
    answer
}
