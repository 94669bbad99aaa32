//! `INSERT INTO t SELECT … FROM input('structure') FORMAT f`: the query reads the rows that come with the statement.
//!
//! Invariant: the query sees the end of its rows only where the data has ended. A sender that fails or goes away ends the query.

use super::statement::{Pending, statement};
use crate::engine::execute::Outcome;
use crate::engine::{Block, BlockSink, Given};
use crate::exec::QueryEnv;
use crate::exec::batches::{DataRows, streamed};
use crate::plan::{Batches, NextBatch};
use crate::sql::ast::{self, InsertSource};
use async_trait::async_trait;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, Type};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use tokio::sync::mpsc;
use tokio::task::JoinHandle;

/// Keeps the rows while they are few, and beyond that gives them to the query as they come.
struct InputSink {
    env: Arc<QueryEnv>,
    insert: ast::Insert,
    columns: Vec<(String, Type)>,
    held: Reservation,
    state: State,
}

enum State {
    Gathering(Vec<Block>),
    /// What is sent: blocks, and None for the end of the data.
    Running(mpsc::Sender<Option<Block>>, JoinHandle<Result<()>>),
    /// The query wants no more rows.
    Ended,
}

/// The rows that are still coming, for the one who asks first.
struct Coming(Mutex<Option<NextBatch>>);

impl std::fmt::Debug for Coming {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("input")
    }
}

impl Batches for Coming {
    fn open(self: Arc<Self>, _: &[usize]) -> NextBatch {
        let mut own = None;
        Box::new(move || {
            own = own.take().or_else(|| self.0.lock().take());
            let twice = || Error::new(Code::InvalidUsageOfInput, "Trying to read from input() twice");
            own.as_mut().ok_or_else(twice)?()
        })
    }
}

/// The INSERT waits for its data. `through`: the query, and the structure of what it reads.
pub(super) fn pending(env: &Arc<QueryEnv>, insert: &ast::Insert, through: &(ast::Query, Vec<u8>)) -> Result<Outcome> {
    let (query, structure) = through;
    let columns = crate::ddl::create::structure(env, &String::from_utf8_lossy(structure))?;
    let (format, data) = match &insert.source {
        InsertSource::Values { data } => ("Values".to_string(), *data),
        InsertSource::Format { name, data } => (name.value.clone(), *data),
        // The client sends its rows as blocks.
        InsertSource::Infile { .. } => ("Native".to_string(), ast::Span::new(0, 0)),
        _ => return Err(Error::new(Code::InvalidUsageOfInput, "FORMAT must be specified for function input()")),
    };
    let insert = ast::Insert { source: InsertSource::Query(query.clone()), through: None, ..insert.clone() };
    let held = env.memory.reserve(0)?;
    let sink =
        InputSink { env: Arc::clone(env), insert, columns: columns.clone(), held, state: State::Gathering(Vec::new()) };
    let inline = data.start as usize..data.end.max(data.start) as usize;
    Ok(Outcome::Insert(Pending {
        columns,
        table: None,
        format: Some(format),
        inline: Some(inline),
        sink: Box::new(sink),
    }))
}

impl InputSink {
    fn run(&self, rows: DataRows) -> JoinHandle<Result<()>> {
        let (env, insert) = (Arc::new(self.env.with_input(rows)), self.insert.clone());
        self.env.shared.runtime.spawn_blocking(move || statement(&env, &insert, b"", false).map(|_| ()))
    }

    fn start(&self) -> State {
        let (sender, mut receiver) = mpsc::channel(1);
        let (runtime, cancel) = (self.env.shared.runtime.clone(), self.env.cancel.clone());
        let next = streamed(&self.env, move || {
            let cut = || Error::new(Code::CannotReadAllData, "The data of input() has not come whole");
            runtime.block_on(async {
                tokio::select! {
                    sent = receiver.recv() => sent.ok_or_else(cut),
                    error = cancel.ended() => Err(error),
                }
            })
        });
        let rows = DataRows::Streamed(self.columns.clone(), Arc::new(Coming(Mutex::new(Some(next)))));
        State::Running(sender, self.run(rows))
    }

    /// Waits until the query has room for a block, or has ended. None: until it has ended with the data.
    async fn send(&mut self, block: Option<Block>) -> Result<()> {
        let State::Running(sender, query) = &mut self.state else { return Ok(()) };
        let is_last = block.is_none();
        let done = tokio::select! {
            done = &mut *query => done,
            sent = sender.send(block) => match sent {
                Ok(()) if !is_last => return Ok(()),
                _ => query.await,
            },
        };
        self.state = State::Ended;
        done.map_err(thread_failed)?
    }
}

fn thread_failed(e: tokio::task::JoinError) -> Error {
    Error::new(Code::LogicalError, format!("the thread of the query failed: {e}"))
}

impl Drop for InputSink {
    fn drop(&mut self) {
        if matches!(self.state, State::Running(..)) {
            self.env.cancel.cancel();
        }
    }
}

#[async_trait]
impl BlockSink for InputSink {
    async fn write(&mut self, given: Given) -> Result<()> {
        // Formats with types of their own may have others than the structure, another order, or fewer columns.
        let block = match given.block.header() == self.columns {
            true => given.block,
            false => super::with_defaults(&self.env, &given, &self.columns, &BTreeMap::new())?,
        };
        if block.rows == 0 {
            return Ok(());
        }
        let State::Gathering(blocks) = &mut self.state else { return self.send(Some(block)).await };
        self.held.grow(block.bytes())?;
        blocks.push(block);
        if self.held.bytes() > DataRows::FEW_BYTES {
            let blocks = std::mem::take(blocks);
            self.state = self.start();
            for block in blocks {
                self.send(Some(block)).await?;
            }
            self.held.resize(0)?;
        }
        Ok(())
    }
    async fn finish(&mut self) -> Result<(u64, u64)> {
        if let State::Gathering(blocks) = &mut self.state {
            let rows = Block::joined(std::mem::take(blocks))?.unwrap_or_else(|| Block::empty(&self.columns));
            self.run(DataRows::Whole(rows)).await.map_err(thread_failed)??;
        }
        self.send(None).await?;
        let counters = &self.env.counters;
        Ok((counters.written_rows.load(Ordering::Relaxed), counters.written_bytes.load(Ordering::Relaxed)))
    }
    async fn stop(&mut self) {
        let State::Running(sender, query) = std::mem::replace(&mut self.state, State::Ended) else { return };
        self.env.cancel.cancel();
        drop(sender);
        // Rows that it is writing must not appear behind the answer, which counts them. Its own error only follows from ours.
        let _ = query.await;
    }
}
