//! A statement until the engine answers: with its first rows, or with its end. The client may cancel or go meanwhile, and hears of the
//! progress of subqueries and of INSERT … SELECT, so that it does not take a long one for a dead server.

use super::{Connection, Heard, PROGRESS, TELL, heard};
use crate::input::Input;
use crate::native::packet::Progress;
use olly_query::engine::{Execution, QueryText, Session};
use olly_query::expr::CancelToken;
use olly_query::sql::Effect;
use olly_types::{Code, Error, Result};
use std::sync::Arc;
use tokio::io::AsyncWrite;
use tokio::time::Instant;

/// What a client has of a statement so far.
pub(super) struct Told {
    /// The backend's uptime when it began, in nanoseconds.
    pub started: i64,
    /// From when on a Cancel is heard.
    pub heard_from: Instant,
    pub progress: Progress,
    pub is_cancelled: bool,
}

impl Told {
    pub fn new(started: i64) -> Told {
        Told { started, heard_from: Instant::now() + PROGRESS, progress: Progress::default(), is_cancelled: false }
    }
}

pub(super) fn was_cancelled() -> Error {
    Error::new(Code::QueryWasCancelled, "Query was cancelled")
}

impl<I: Input, W: AsyncWrite + Unpin + Send> Connection<I, W> {
    /// `sql`: that of the text.
    pub(super) async fn execute(
        &mut self,
        session: &Arc<Session>,
        (text, sql): (QueryText, &[u8]),
        told: &mut Told,
    ) -> Result<Execution> {
        let (service, counters, cancel) =
            (Arc::clone(&self.service), Arc::clone(&text.counters), CancelToken::default());
        let mut done =
            std::pin::pin!(service.backend.execute(session, QueryText { cancel: Some(cancel.clone()), ..text }));
        let mut ticks = tokio::time::interval_at(told.heard_from, PROGRESS);
        ticks.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        loop {
            tokio::select! {
                biased;
                done = &mut done => return done,
                event = heard(&mut self.input, told.heard_from), if !told.is_cancelled => {
                    let Heard::Cancel = event else { break };
                    told.is_cancelled = true;
                    if Effect::of(sql) == Effect::Reads {
                        return Err(was_cancelled());
                    }
                    // A change may be taken back or seen through: its own answer tells which.
                    cancel.cancel();
                }
                _ = ticks.tick() => if counters.has_progress() {
                    told.progress.write(&counters, service.backend.nanos_since(told.started), self.revision, &mut self.out);
                    if self.flush().await.is_err() {
                        break;
                    }
                },
            }
        }
        // Nobody waits for a long subquery or INSERT SELECT any more; a short one ends as it was asked for, and so does DDL.
        if Effect::of(sql) == Effect::Other {
            return done.await;
        }
        let gone = |_| Err(Error::new(Code::NetworkError, "the client has gone"));
        tokio::time::timeout(TELL, done).await.unwrap_or_else(gone)
    }
}
