//! The text of a request, and the data of an INSERT behind it.
//!
//! Invariant: what of a body was not given to the engine as text is read as the INSERT's data, or the request is refused.

use super::request::Parameters;
use crate::format;
use crate::input::{Buffer, Held, Input, asked_for};
use crate::service::Service;
use async_trait::async_trait;
use olly_query::engine::InsertSink;
use olly_query::sql::ParseOptions;
use olly_query::sql::ast::{InsertSource, StatementKind};
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, limits};
use std::collections::HashMap;
use std::sync::Arc;

/// The text of a request: the `query` parameter and the body, or as much of the body as can be SQL where data follows. Of SQL
/// at most `most` bytes. True: more data follows behind the text. `held` grows by a long one, for which the query's
/// parameters are asked of `identifiers`.
pub(super) async fn statement(
    prefix: &[u8],
    input: &mut dyn Input,
    most: usize,
    identifiers: impl FnOnce() -> HashMap<String, String>,
    held: &mut Reservation,
) -> Result<(Vec<u8>, bool)> {
    let (mut ended, before) = (false, held.bytes());
    while input.buffered().len() <= most {
        if !input.more().await? {
            ended = true;
            break;
        }
        // The bytes as they came, the text, and the engine's copy of it.
        held.resize(before + asked_for(3 * input.buffered().len()) as u64)?;
    }
    let mut sql = prefix.to_vec();
    sql.extend_from_slice(input.buffered());
    if ended && input.buffered().len() <= most {
        limits::seen::SQL_BYTES.note(sql.len() as u64);
        return Ok((sql, false));
    }
    // More than SQL may have: only the data of an INSERT.
    let too_large = || {
        Error::new(
            Code::SyntaxError,
            format!(
                "Max query size exceeded (can be increased with the `max_query_size` setting): more than {most} bytes"
            ),
        )
    };
    let identifiers = identifiers();
    let options = ParseOptions { max_query_size: most, identifiers: Some(&identifiers), ..ParseOptions::default() };
    let parsed = olly_query::sql::parse_statement(&sql, options).map_err(|_| too_large())?;
    match parsed.kind {
        StatementKind::Insert(i) if matches!(i.source, InsertSource::Values { .. } | InsertSource::Format { .. }) => {
            Ok((sql, true))
        }
        _ => Err(too_large()),
    }
}

/// Bytes of the query's text, then the rest of the body.
struct Chain<'a> {
    head: Buffer,
    rest: &'a mut dyn Input,
}

#[async_trait]
impl Input for Chain<'_> {
    fn buffered(&self) -> &[u8] {
        if self.head.unread().is_empty() { self.rest.buffered() } else { self.head.unread() }
    }
    fn consume(&mut self, n: usize) {
        let of_head = n.min(self.head.unread().len());
        self.head.consume(of_head);
        self.rest.consume(n - of_head);
    }
    async fn more(&mut self) -> Result<bool> {
        if self.head.unread().is_empty() {
            return self.rest.more().await;
        }
        // The head grows by what is there, so that a row may span both.
        if self.rest.buffered().is_empty() && !self.rest.more().await? {
            return Ok(false);
        }
        self.head.tail().extend_from_slice(self.rest.buffered());
        let n = self.rest.buffered().len();
        self.rest.consume(n);
        Ok(true)
    }
}

/// Reads the data of an INSERT into its sink. `prefix` bytes of `sql` did not come from `input`.
pub(super) async fn insert(
    sink: &mut InsertSink,
    p: &Parameters,
    sql: &[u8],
    prefix: usize,
    input: &mut dyn Input,
    service: &Arc<Service>,
) -> Result<()> {
    let mut options = service.format_options(&sink.settings)?;
    options.native_revision = p.client_protocol_version;
    // Clients write Native blocks without the protocol's framing whatever revision they read at.
    if sink.format.as_ref().is_some_and(|name| name.eq_ignore_ascii_case("native")) {
        options.native_revision = 0;
    }
    let mut reader = format::reader_for(sink, &options)?;
    let start = sink.inline.as_ref().map_or(sql.len(), |r| r.start);
    // What the URL's text ends with may be line feeds.
    let head = sql.get(start..prefix).filter(|h| !h.trim_ascii().is_empty()).unwrap_or(&[]).to_vec();
    input.consume(start.saturating_sub(prefix));
    let mut data = Chain { head: Buffer::of(head), rest: input };
    let mut held = sink.hold();
    loop {
        let mut source = Held::new(&mut data, &mut held).until(&sink.cancel);
        // KILL QUERY and the deadline do not wait for a sender that has paused.
        let read = tokio::select! {
            biased;
            read = reader.next_to_the_end(&mut source) => read?,
            error = sink.cancel.ended() => return Err(error),
        };
        let Some(given) = read else { break };
        held.resize(0)?;
        sink.write(given).await?;
        // A small file of Parquet may be blocks for minutes, and a table that keeps none waits for no disk.
        tokio::task::yield_now().await;
    }
    Ok(())
}
