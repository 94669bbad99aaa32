//! What comes with a query (external tables, and the scalars of another server), and what other servers ask before theirs.

use super::Connection;
use crate::block::{Block, sent_bytes};
use crate::codec::{put_string, put_varint};
use crate::input::{Held, Input, read_utf8, read_varint};
use crate::native::packet::{self, MAX_NAME, client, server};
use olly_query::engine::{ExternalTable, Session};
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};
use std::collections::HashSet;
use tokio::io::AsyncWrite;

/// Most external tables of one query, and most scalars.
const MAX_EXTERNAL: usize = 100;
const MAX_SCALARS: usize = 10_000;
/// Most bytes of all of them, in memory.
const MAX_EXTERNAL_BYTES: u64 = 256 << 20;

/// What came with a query.
pub(super) struct Sent {
    pub tables: Vec<ExternalTable>,
    pub scalars: Vec<(String, Block)>,
    _held: Reservation,
}

/// The blocks of an external table as one.
fn as_table(blocks: Vec<Block>) -> Result<Option<Block>> {
    let mut seen = HashSet::new();
    for (name, ..) in blocks.iter().take(1).flat_map(|first| &first.columns) {
        // Both columns would have the values of the first.
        if !seen.insert(name.clone()) {
            let text = format!("Cannot add column {name}: column with this name already exists");
            return Err(Error::new(Code::IllegalColumn, text));
        }
    }
    Block::joined(blocks)
}

impl<I: Input, W: AsyncWrite + Unpin + Send> Connection<I, W> {
    /// Data and Scalar packets up to an empty block.
    pub(super) async fn sent_with_query(&mut self, compressed: bool) -> Result<Sent> {
        let mut held = self.service.forms.empty();
        let mut tables: Vec<(String, Vec<Block>)> = Vec::new();
        let mut scalars = Vec::new();
        let mut bytes = 0u64;
        loop {
            let id = read_varint(&mut self.input).await?;
            if id != client::DATA && id != client::SCALAR {
                return Err(Error::new(
                    Code::UnexpectedPacketFromClient,
                    format!("Unexpected packet {id} received from client: expected Data"),
                ));
            }
            let name = packet::read_block_name(&mut self.input).await?;
            let mut input = Held::of_request(&mut self.input, &mut held);
            let block = packet::read_block(&mut input, self.revision, compressed).await?;
            if id == client::DATA && block.columns.is_empty() && block.rows == 0 {
                if !name.is_empty() {
                    continue;
                }
                let mut all = Vec::with_capacity(tables.len());
                for (name, blocks) in tables {
                    let table = as_table(blocks)
                        .map_err(|e| Error { message: format!("external table {name}: {}", e.message), ..e })?;
                    all.extend(table.map(|rows| ExternalTable { name, rows, structure: None }));
                }
                return Ok(Sent { tables: all, scalars, _held: held });
            }
            bytes += sent_bytes(&name, &block);
            held.resize(bytes)?;
            if id == client::SCALAR {
                scalars.push((name, block));
            } else {
                let name = if name.is_empty() { "_data".to_string() } else { name };
                // A table comes in as many blocks as its client likes.
                match tables.iter_mut().find(|(n, _)| *n == name) {
                    Some((_, blocks)) => blocks.push(block),
                    None => tables.push((name, vec![block])),
                }
            }
            if tables.len() > MAX_EXTERNAL || scalars.len() > MAX_SCALARS || bytes > MAX_EXTERNAL_BYTES {
                return Err(Error::new(Code::LimitExceeded, "external tables are too many or too large"));
            }
        }
    }

    /// Which of another server's tables are here, and whether their replicas are behind.
    pub(super) async fn tables_status(&mut self, session: &Session) -> Result<()> {
        let n = read_varint(&mut self.input).await?;
        if n > 10_000 {
            return Err(Error::new(Code::IncorrectData, "too many tables in TablesStatusRequest"));
        }
        let catalog = self.service.backend.catalog(session.tenant.tenant);
        let mut found = Vec::new();
        let mut held = self.service.budget.empty();
        let mut input = Held::new(&mut self.input, &mut held);
        for _ in 0..n {
            let database = read_utf8(&mut input, MAX_NAME).await?;
            let table = read_utf8(&mut input, MAX_NAME).await?;
            // Of the server's own databases a query says itself what is missing.
            let known = database == "system"
                || olly_query::bind::information_schema::is_standard(&database)
                || catalog.table(&database, &table).is_some();
            if known {
                // The answer has the names again.
                input.hold(database.len() + table.len())?;
                found.push((database, table));
            }
        }
        self.out.push(server::TABLES_STATUS);
        put_varint(found.len() as u64, &mut self.out);
        for (database, table) in found {
            put_string(database, &mut self.out);
            put_string(table, &mut self.out);
            // Not replicated in ClickHouse's sense: a client needs no delay.
            self.out.push(0);
        }
        self.flush().await
    }
}
