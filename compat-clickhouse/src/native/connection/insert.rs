//! INSERT over a connection: rows in the query's text, or Data packets that are acknowledged one by one.

use super::waiting::was_cancelled;
use super::{After, Connection};
use crate::block::Block;
use crate::format;
use crate::input::{Held, Input, Slice, at_end, read_varint};
use crate::native::events::Events;
use crate::native::packet::{self, client, server};
use crate::native::table_columns;
use olly_query::engine::InsertSink;
use olly_types::{Code, Error, Result};
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use tokio::io::AsyncWrite;

/// Takes away the sink of an INSERT that has failed, once it stores nothing more.
async fn give_up(sink: &mut Option<InsertSink>, e: &Error) {
    if let Some(mut open) = sink.take() {
        open.fail(e).await;
    }
}

impl<I: Input, W: AsyncWrite + Unpin + Send> Connection<I, W> {
    /// Takes the rows of an INSERT: from the query's text, or as blocks.
    pub(super) async fn insert(&mut self, mut sink: InsertSink, sql: &[u8], compressed: bool) -> Result<After> {
        let mut events = Events::new(self.revision, true, &self.service.backend.facts().host_name);
        let (counters, memory) = (Arc::clone(&sink.counters), Arc::clone(sink.memory()));
        let started = self.service.backend.uptime();
        // Blanks may be rows, as of TSV, and their sender has no blocks. Behind the two formats that announce blocks they are none.
        let announces = |name: &str| name.eq_ignore_ascii_case("Values") || name.eq_ignore_ascii_case("Native");
        let is_padding = |text: &[u8]| text.trim_ascii().is_empty() && sink.format.as_deref().is_none_or(announces);
        let inline = sink.inline.clone().and_then(|r| sql.get(r)).filter(|b| !b.is_empty() && !is_padding(b));
        // clickhouse-client sends the rows of `input()` as blocks, also where it has left them in the text (under `async_insert`).
        let follows = sink.table.is_none() && self.is_official;
        if let Some(data) = inline.filter(|_| !follows) {
            let read = self.inline(&mut sink, data).await;
            match sink.end(read).await {
                Ok((rows, bytes)) => {
                    counters.written_rows.fetch_max(rows, Relaxed);
                    counters.written_bytes.fetch_max(bytes, Relaxed);
                    let now = self.service.backend.now().0;
                    let elapsed = self.service.backend.nanos_since(started);
                    if self.revision >= packet::WRITTEN_PROGRESS {
                        packet::Progress::default().write(&counters, elapsed, self.revision, &mut self.out);
                    }
                    events.write(&counters, &memory, elapsed, now, &mut self.out)?;
                    self.out.push(server::END_OF_STREAM);
                    self.flush().await?;
                }
                Err(e) => self.fail(&counters.told(e)).await?,
            }
            return Ok(After::Go);
        }
        self.input.patience(Some(self.service.options.waits.receive));
        let method = Self::method(compressed);
        self.obey(&sink.settings)?;
        let types = format::NativeTypes::read(&sink.settings)?;
        table_columns::write(&sink, self.revision, self.of_18, &mut self.out)?;
        self.block(server::DATA, &Block::empty(&sink.columns), method)?;
        self.flush().await?;
        let mut sink = Some(sink);
        let after = self.blocks(&mut sink, (events, started), &types, compressed).await;
        if let Err(e) = &after {
            give_up(&mut sink, e).await;
        }
        after
    }

    /// Takes Data packets up to the empty one. The sink is taken away when the INSERT has ended.
    async fn blocks(
        &mut self,
        sink: &mut Option<InsertSink>,
        (mut events, started): (Events, i64),
        types: &format::NativeTypes,
        compressed: bool,
    ) -> Result<After> {
        let Some(open) = sink else { return Ok(After::Go) };
        let (counters, memory) = (Arc::clone(&open.counters), Arc::clone(open.memory()));
        loop {
            // KILL QUERY and the deadline do not wait for a client that has paused.
            let ended = match &*sink {
                Some(open) => tokio::select! {
                    biased;
                    read = at_end(&mut self.input) => read.map(|_| None)?,
                    error = open.cancel.ended() => Some(error),
                },
                None => None,
            };
            if let Some(error) = ended {
                give_up(sink, &error).await;
                self.fail(&counters.told(error)).await?;
            }
            // The exception was the INSERT's last answer. Who has heard it may send no more blocks, and an end of the stream for its
            // Cancel would be taken for that of its next query.
            if sink.is_none()
                && (at_end(&mut self.input).await? || self.input.buffered().first() != Some(&(client::DATA as u8)))
            {
                return Ok(After::Go);
            }
            let id = read_varint(&mut self.input).await?;
            match id {
                client::DATA => {}
                client::CANCEL => {
                    give_up(sink, &was_cancelled()).await;
                    self.out.push(server::END_OF_STREAM);
                    self.flush().await?;
                    return Ok(After::Go);
                }
                client::PING => {
                    self.out.push(server::PONG);
                    self.flush().await?;
                    continue;
                }
                _ => {
                    return Err(Error::new(
                        Code::UnexpectedPacketFromClient,
                        format!("Unexpected packet {id} received from client: expected Data"),
                    ));
                }
            }
            let (block, ended) = self.data(sink, compressed).await?;
            if let Some(error) = ended {
                self.fail(&counters.told(error)).await?;
            }
            let last = block.columns.is_empty() && block.rows == 0;
            if last {
                // After an exception the client's end is all that was waited for.
                let Some(sink) = sink.take() else { return Ok(After::Go) };
                match sink.finish().await {
                    Ok((rows, bytes)) => {
                        counters.written_rows.fetch_max(rows, Relaxed);
                        counters.written_bytes.fetch_max(bytes, Relaxed);
                        let now = self.service.backend.now().0;
                        let elapsed = self.service.backend.nanos_since(started);
                        // No progress: clients do not expect any here, and ClickHouse sends none.
                        events.write(&counters, &memory, elapsed, now, &mut self.out)?;
                        self.out.push(server::END_OF_STREAM);
                        self.flush().await?;
                    }
                    Err(e) => self.fail(&counters.told(e)).await?,
                }
                return Ok(After::Go);
            }
            if let Some(open) = sink.as_mut() {
                let written = match types.check(&block, &open.columns) {
                    Ok(()) if block.rows > 0 => open.write(block.into()).await,
                    other => other,
                };
                match written {
                    Ok(()) => {
                        events.none(&mut self.out)?;
                        self.flush().await?;
                    }
                    Err(e) => {
                        give_up(sink, &e).await;
                        self.fail(&counters.told(e)).await?;
                    }
                }
            }
        }
    }

    /// The block of a Data packet. Where the INSERT must end meanwhile it ends at once, and why comes with the block: the packet is
    /// read to its end all the same.
    async fn data(&mut self, sink: &mut Option<InsertSink>, compressed: bool) -> Result<(Block, Option<Error>)> {
        // Also of a block that is only read to its end, after an error.
        let mut held = sink.as_ref().map_or_else(|| self.service.budget.empty(), InsertSink::hold);
        let cancel = sink.as_ref().map(|open| open.cancel.clone());
        let (input, revision) = (&mut self.input, self.revision);
        let mut read = std::pin::pin!(async {
            packet::read_block_name(input).await?;
            packet::read_block(&mut Held::new(input, &mut held), revision, compressed).await
        });
        let Some(cancel) = cancel else { return Ok((read.await?, None)) };
        let error = tokio::select! {
            biased;
            block = &mut read => return Ok((block?, None)),
            error = cancel.ended() => error,
        };
        give_up(sink, &error).await;
        Ok((read.await?, Some(error)))
    }

    async fn inline(&mut self, sink: &mut InsertSink, data: &[u8]) -> Result<()> {
        let options = self.service.format_options(&sink.settings)?;
        let mut reader = format::reader_for(sink, &options)?;
        let mut input = Slice(data);
        while let Some(given) = reader.next(&mut input).await? {
            sink.write(given).await?;
        }
        Ok(())
    }
}
