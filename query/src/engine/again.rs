//! A SELECT that the node had no memory for, because others took it, begins anew when they have given it back.
//!
//! It holds nothing but its text and its snapshots meanwhile, so nobody waits for one who waits. They begin anew one at a time, or
//! they would take the memory from each other again. Invariant: nothing of the result was given out before.
//!
//! The search for the rows of a mutation [is tried once more](or_in_step) too, but waits for no turn, and keeps that of its table.

use super::execute::select;
use super::{Block, BlockSource};
use crate::exec::QueryEnv;
use crate::exec::run::StreamSource;
use crate::expr::LOOK;
use crate::plan::Output;
use crate::sql::ast::StatementKind;
use crate::sql::{ParseOptions, parse_statement};
use async_trait::async_trait;
use olly_types::{Class, Code, Error, Result, limits};
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::OwnedMutexGuard;

/// How long a query waits for memory each time, and how often it begins anew.
const PATIENCE: Duration = Duration::from_secs(20);
const TIMES: u32 = 3;
/// How many looks it waits for the memory of its own failed run. Its tasks end at their next step; the files that it has read stay.
const OWN_LOOKS: u32 = 60;

/// Whether a query was refused the node's memory, and not its own.
fn may_pass(refused: &Error) -> bool {
    refused.code == Code::MemoryLimitExceeded && refused.class == Class::Retry
}

/// Whether what a query wanted is free twice over. Asked for, not worked out: only so does the cache give way, and do freed pages
/// stop counting.
fn has_room(env: &QueryEnv) -> bool {
    env.shared.budget.has_room(env.memory.wanted().saturating_mul(2).min(env.memory.limit()))
}

/// Waits until a query [has room](has_room). False: no query will give any back.
async fn room(env: &QueryEnv) -> bool {
    let mut looks = 0;
    loop {
        // Before asking: who has gone by then has given back.
        let comes = env.shared.processes.memory_beside(&env.memory) > 0 || (env.memory.used() > 0 && looks < OWN_LOOKS);
        if has_room(env) {
            return true;
        }
        if !comes {
            return false;
        }
        looks += 1;
        tokio::time::sleep(LOOK).await;
    }
}

/// What `find` comes to, which changes nothing. Where the node's memory was short it is tried once more, with the same snapshots and
/// [in step](QueryEnv::in_step), with or without [`room`]: the new rows of a mutation are written while its scans read ahead, so
/// that it may be in its own way. Called on a blocking thread.
pub(crate) fn or_in_step<T>(env: &Arc<QueryEnv>, find: impl Fn(&Arc<QueryEnv>) -> Result<T>) -> Result<T> {
    let earlier_steps = env.counters.reads();
    match find(env) {
        Err(refused) if may_pass(&refused) => {
            crate::ddl::wait(env, async { Ok(tokio::time::timeout(PATIENCE, room(env)).await.is_ok()) })?;
            env.counters.reset_reads(earlier_steps);
            find(&Arc::new(env.in_step()?))
        }
        found => found,
    }
}

/// A query that may begin anew.
struct Again {
    env: Arc<QueryEnv>,
    sql: Vec<u8>,
    left: u32,
    /// Held while it runs until its first rows.
    turn: Option<OwnedMutexGuard<()>>,
}

impl Again {
    /// The query from its beginning, once there is room for it.
    ///
    /// # Errors
    /// `refused`, where waiting would not help or was in vain; why the query must end.
    async fn begin(&mut self, mut refused: Error) -> Result<(Vec<Output>, StreamSource)> {
        loop {
            if !may_pass(&refused) || self.left == 0 {
                return Err(refused);
            }
            self.left -= 1;
            let end = self.env.cancel.clone();
            let room = tokio::select! {
                biased;
                error = end.ended() => return Err(error),
                room = tokio::time::timeout(PATIENCE, self.room()) => room,
            };
            // The one whose turn it is may run for hours, in little memory, before its first row.
            if !room.unwrap_or_else(|_| has_room(&self.env)) {
                return Err(refused);
            }
            self.env.counters.reset_reads(Default::default());
            let (env, sql) = (Arc::clone(&self.env), self.sql.clone());
            let begun = self.env.shared.runtime.spawn_blocking(move || from_text(&env, &sql)).await;
            match begun.map_err(|e| Error::new(Code::LogicalError, format!("the query's thread failed: {e}")))? {
                Err(e) => refused = e,
                begun => return begun,
            }
        }
    }

    /// Waits for this query's turn, and for [`room`].
    async fn room(&mut self) -> bool {
        if self.turn.is_none() {
            self.turn = Some(self.env.shared.processes.turn().await);
        }
        room(&self.env).await
    }
}

/// What was within its limits the first time.
fn from_text(env: &Arc<QueryEnv>, sql: &[u8]) -> Result<(Vec<Output>, StreamSource)> {
    let options = ParseOptions {
        max_query_size: sql.len(),
        max_elements: usize::MAX,
        identifiers: Some(&env.parameters),
        implicit_select: env.settings.bool_or("implicit_select", false)?,
        ..ParseOptions::default()
    };
    match parse_statement(sql, options)?.kind {
        StatementKind::Query(query) => select(env, &query),
        _ => Err(Error::new(Code::LogicalError, "a SELECT became another statement")),
    }
}

/// The rows of a query that may begin anew as long as it gave none.
pub struct Patient {
    source: Option<StreamSource>,
    again: Option<Again>,
}

impl Patient {
    /// From what the query's first beginning came to. Called on a blocking thread of the query runtime.
    ///
    /// # Errors
    /// The first beginning's, where it is not for want of memory that others have, or stays so.
    pub fn new(
        env: &Arc<QueryEnv>,
        sql: &[u8],
        begun: Result<(Vec<Output>, StreamSource)>,
    ) -> Result<(Vec<Output>, Patient)> {
        let kept = sql.len() as u64 <= limits::SQL_BYTES;
        let mut again = kept.then(|| Again { env: Arc::clone(env), sql: sql.to_vec(), left: TIMES, turn: None });
        let (header, source) = match (begun, &mut again) {
            (Err(refused), Some(again)) => env.shared.runtime.clone().block_on(again.begin(refused))?,
            (begun, _) => begun?,
        };
        Ok((header, Patient { source: Some(source), again }))
    }
}

#[async_trait]
impl BlockSource for Patient {
    async fn next(&mut self) -> Result<Option<Block>> {
        loop {
            let Some(source) = &mut self.source else { return Ok(None) };
            match (source.next().await, &mut self.again) {
                (Err(refused), Some(again)) => {
                    // What it holds goes first.
                    self.source = None;
                    self.source = Some(again.begin(refused).await?.1);
                }
                (answer, _) => {
                    self.again = None;
                    return answer;
                }
            }
        }
    }
    fn rows_before_limit(&self) -> Option<u64> {
        self.source.as_ref().and_then(BlockSource::rows_before_limit)
    }
    fn rows_before_aggregation(&self) -> Option<u64> {
        self.source.as_ref().and_then(BlockSource::rows_before_aggregation)
    }
    fn totals(&mut self) -> Option<Block> {
        self.source.as_mut().and_then(BlockSource::totals)
    }
    fn extremes(&mut self) -> Option<Block> {
        self.source.as_mut().and_then(BlockSource::extremes)
    }
}
