//! Bytes that come in pieces: a socket, an HTTP body, frames to decompress, or a slice.
//!
//! Invariant: a decoder asks for bytes and never allocates by a length it has only read: buffers grow with what arrives.

use async_trait::async_trait;
use olly_query::engine::files::MoreBytes;
use olly_query::expr::CancelToken;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncReadExt};

/// A source of bytes with a look-ahead buffer.
#[async_trait]
pub trait Input: Send {
    /// What is there now.
    fn buffered(&self) -> &[u8];
    /// Drops the first `n` buffered bytes.
    fn consume(&mut self, n: usize);
    /// Gets more behind what is buffered; false at the end.
    async fn more(&mut self) -> Result<bool>;
    /// From here on `more` waits no longer than this; None: for ever, until it is called otherwise. Only sockets wait.
    fn patience(&mut self, _limit: Option<Duration>) {}
    /// Room for what a decoder is about to keep of this source's bytes. Errors: 241 where there is none ([`Held`]).
    fn hold(&mut self, _bytes: usize) -> Result<()> {
        Ok(())
    }
    /// Room for all that a decoder works with just now. Calls do not add up, and none gives back: the most that one has asked for
    /// stays held. Errors: as [`Input::hold`].
    fn keep(&mut self, _bytes: usize) -> Result<()> {
        Ok(())
    }
    /// Nothing yet of the same memory, for a decoder that cannot ask its source; None where there is no bound.
    fn memory(&self) -> Option<Reservation> {
        None
    }
    /// Likewise what tells it that its query must end.
    fn cancel(&self) -> CancelToken {
        CancelToken::default()
    }
}

/// What is reserved for buffers of so many bytes. Small ones need nothing: a short statement is read however full the memory is.
/// Each of thousands of connections may have as much.
pub fn asked_for(bytes: usize) -> usize {
    bytes.saturating_sub(128 << 10)
}

/// What a decoder works with for one block, kept of its source.
pub struct BlockMemory<'a> {
    pub input: &'a mut dyn Input,
    bytes: usize,
}

impl<'a> BlockMemory<'a> {
    pub fn new(input: &'a mut dyn Input) -> Self {
        BlockMemory { input, bytes: 0 }
    }

    /// So much more. Errors: 241 where there is none.
    pub fn take(&mut self, bytes: usize) -> Result<()> {
        // No budget has as much, and sums of it do not overflow.
        self.bytes = self.bytes.saturating_add(bytes).min(usize::MAX >> 4);
        self.input.keep(self.bytes)
    }
}

/// A source whose decoder keeps no more than a reservation can grow to.
pub struct Held<'a> {
    input: &'a mut dyn Input,
    memory: &'a mut Reservation,
    bytes: u64,
    /// Those of them that are for the decoder to work with: the most that it has asked to keep.
    kept: usize,
    /// Nothing is reserved while nothing would be [`asked_for`].
    is_request: bool,
    cancel: Option<&'a CancelToken>,
}

impl<'a> Held<'a> {
    /// Reserved at once: a decoder asks for each value.
    const STEP: u64 = 1 << 20;

    pub fn new(input: &'a mut dyn Input, memory: &'a mut Reservation) -> Self {
        let bytes = memory.bytes();
        Held { input, memory, bytes, kept: 0, is_request: false, cancel: None }
    }

    /// For one more block, which has what was held for those before.
    pub fn again(input: &'a mut dyn Input, memory: &'a mut Reservation) -> Self {
        Held { bytes: 0, ..Held::new(input, memory) }
    }

    /// For what comes ahead of a query and stays as long: a short one takes no step of the share that all requests have.
    pub fn of_request(input: &'a mut dyn Input, memory: &'a mut Reservation) -> Self {
        Held { is_request: true, ..Held::new(input, memory) }
    }

    /// No more is given once the query must end: for sources that never wait, so that nobody else could look.
    pub fn until(self, cancel: &'a CancelToken) -> Self {
        Held { cancel: Some(cancel), ..self }
    }
}

#[async_trait]
impl Input for Held<'_> {
    fn buffered(&self) -> &[u8] {
        self.input.buffered()
    }
    fn consume(&mut self, n: usize) {
        self.input.consume(n);
    }
    async fn more(&mut self) -> Result<bool> {
        self.input.more().await
    }
    fn patience(&mut self, limit: Option<Duration>) {
        self.input.patience(limit);
    }
    fn hold(&mut self, bytes: usize) -> Result<()> {
        self.bytes += bytes as u64;
        let is_short = self.is_request && asked_for(self.bytes as usize) == 0;
        if self.bytes > self.memory.bytes() && !is_short {
            self.cancel.map_or(Ok(()), CancelToken::check)?;
            self.memory.resize(self.bytes.next_multiple_of(Self::STEP))?;
        }
        Ok(())
    }
    fn keep(&mut self, bytes: usize) -> Result<()> {
        self.cancel.map_or(Ok(()), CancelToken::check)?;
        let more = bytes.saturating_sub(self.kept);
        self.kept += more;
        self.hold(more)
    }
    fn memory(&self) -> Option<Reservation> {
        Some(self.memory.sibling())
    }
    fn cancel(&self) -> CancelToken {
        self.cancel.cloned().unwrap_or_default()
    }
}

/// The source ended inside a value.
pub fn unexpected_end() -> Error {
    Error::new(Code::AttemptToReadAfterEof, "Attempt to read after eof")
}

/// Waits until `n` bytes are buffered. `n` is small; longer runs go through [`read_vec`].
pub async fn need(input: &mut dyn Input, n: usize) -> Result<()> {
    while input.buffered().len() < n {
        if !input.more().await? {
            return Err(unexpected_end());
        }
    }
    Ok(())
}

/// Whether the source has ended.
pub async fn at_end(input: &mut dyn Input) -> Result<bool> {
    while input.buffered().is_empty() {
        if !input.more().await? {
            return Ok(true);
        }
    }
    Ok(false)
}

pub async fn read_u8(input: &mut dyn Input) -> Result<u8> {
    need(input, 1).await?;
    let b = input.buffered().first().copied().ok_or_else(unexpected_end)?;
    input.consume(1);
    Ok(b)
}

/// A fixed number of bytes.
pub async fn read_array<const N: usize>(input: &mut dyn Input) -> Result<[u8; N]> {
    need(input, N).await?;
    let b = input.buffered().get(..N).and_then(|b| <[u8; N]>::try_from(b).ok()).ok_or_else(unexpected_end)?;
    input.consume(N);
    Ok(b)
}

pub async fn read_u64(input: &mut dyn Input) -> Result<u64> {
    Ok(u64::from_le_bytes(read_array(input).await?))
}

/// LEB128 of at most 64 bits.
pub async fn read_varint(input: &mut dyn Input) -> Result<u64> {
    let mut n = 0u64;
    for shift in 0..10 {
        let b = read_u8(input).await?;
        n |= u64::from(b & 0x7f).checked_shl(7 * shift).unwrap_or(0);
        if b & 0x80 == 0 {
            return Ok(n);
        }
    }
    Err(Error::new(Code::CannotReadAllData, "Cannot read a variable-length integer: more than 10 bytes"))
}

/// Appends `n` bytes to `out` as they arrive.
pub async fn read_vec(input: &mut dyn Input, n: usize, out: &mut Vec<u8>) -> Result<()> {
    let mut left = n;
    while left > 0 {
        let have = input.buffered();
        let take = have.len().min(left);
        if take > out.capacity() - out.len() && asked_for(out.len()) > 0 {
            // Its bytes are there twice while they are moved.
            let mut copy = input.memory();
            copy.iter_mut().try_for_each(|copy| copy.resize(asked_for(out.len()) as u64))?;
            // Not by the size of its first piece, or that would decide whether a block fits.
            out.reserve_exact((out.len() + take).next_power_of_two() - out.len());
        }
        out.extend_from_slice(have.get(..take).unwrap_or(&[]));
        input.consume(take);
        input.hold(take)?;
        left -= take;
        if left > 0 && !input.more().await? {
            return Err(unexpected_end());
        }
    }
    Ok(())
}

/// A string with a varint length of at most `most` bytes.
pub async fn read_string(input: &mut dyn Input, most: u64) -> Result<Vec<u8>> {
    let n = read_varint(input).await?;
    if n > most {
        return Err(Error::new(Code::TooLargeStringSize, format!("Too large string size: {n}, maximum: {most}")));
    }
    let mut out = Vec::new();
    read_vec(input, n as usize, &mut out).await?;
    Ok(out)
}

/// A string that must be UTF-8.
pub async fn read_utf8(input: &mut dyn Input, most: u64) -> Result<String> {
    String::from_utf8(read_string(input, most).await?)
        .map_err(|_| Error::new(Code::IncorrectData, "a name or text of the protocol is not UTF-8"))
}

/// A slice that is all there.
pub struct Slice<'a>(pub &'a [u8]);

#[async_trait]
impl Input for Slice<'_> {
    fn buffered(&self) -> &[u8] {
        self.0
    }
    fn consume(&mut self, n: usize) {
        self.0 = self.0.get(n..).unwrap_or(&[]);
    }
    async fn more(&mut self) -> Result<bool> {
        Ok(false)
    }
}

/// A slice that arrives in pieces of `step` bytes, for tests of streaming readers.
pub struct Dripping<'a> {
    bytes: &'a [u8],
    from: usize,
    to: usize,
    step: usize,
}

impl<'a> Dripping<'a> {
    pub fn new(bytes: &'a [u8], step: usize) -> Self {
        Dripping { bytes, from: 0, to: 0, step: step.max(1) }
    }
}

#[async_trait]
impl Input for Dripping<'_> {
    fn buffered(&self) -> &[u8] {
        self.bytes.get(self.from..self.to).unwrap_or(&[])
    }
    fn consume(&mut self, n: usize) {
        self.from = (self.from + n).min(self.to);
    }
    async fn more(&mut self) -> Result<bool> {
        let to = (self.to + self.step).min(self.bytes.len());
        let grew = to > self.to;
        self.to = to;
        Ok(grew)
    }
}

/// Bytes that a source gets at once.
pub const CHUNK: usize = 64 << 10;

/// What has come of a source and is not consumed yet.
#[derive(Default)]
pub struct Buffer {
    bytes: Vec<u8>,
    from: usize,
}

impl Buffer {
    pub fn of(bytes: Vec<u8>) -> Buffer {
        Buffer { bytes, from: 0 }
    }

    pub fn unread(&self) -> &[u8] {
        self.bytes.get(self.from..).unwrap_or(&[])
    }

    /// Drops the first `n` bytes, or all.
    pub fn consume(&mut self, n: usize) {
        self.from = self.from.saturating_add(n);
        if self.from >= self.bytes.len() {
            self.bytes.clear();
            self.from = 0;
        }
    }

    /// For appending to.
    pub fn tail(&mut self) -> &mut Vec<u8> {
        // What is unread moves only once that makes room for a chunk.
        if self.from >= CHUNK {
            self.bytes.drain(..std::mem::take(&mut self.from));
        }
        &mut self.bytes
    }
}

/// Bytes that nobody has to wait for, such as those of a file, buffered.
pub struct Pieces {
    next: MoreBytes,
    buffer: Buffer,
}

impl Pieces {
    pub fn new(next: MoreBytes) -> Self {
        Pieces { next, buffer: Buffer::default() }
    }

    /// What is buffered once that is `n` bytes, or all that there are.
    pub fn ahead(&mut self, n: usize) -> Result<&[u8]> {
        while self.buffered().len() < n && self.fetch()? {}
        Ok(self.buffered())
    }

    fn fetch(&mut self) -> Result<bool> {
        (self.next)(self.buffer.tail())
    }
}

#[async_trait]
impl Input for Pieces {
    fn buffered(&self) -> &[u8] {
        self.buffer.unread()
    }
    fn consume(&mut self, n: usize) {
        self.buffer.consume(n);
    }
    async fn more(&mut self) -> Result<bool> {
        self.fetch()
    }
}

/// A reader such as a socket, buffered.
pub struct Reader<R> {
    reader: R,
    buffer: Buffer,
    patience: Option<Duration>,
}

impl<R: AsyncRead + Unpin + Send> Reader<R> {
    pub fn new(reader: R) -> Self {
        Reader { reader, buffer: Buffer::default(), patience: None }
    }
}

#[async_trait]
impl<R: AsyncRead + Unpin + Send> Input for Reader<R> {
    fn buffered(&self) -> &[u8] {
        self.buffer.unread()
    }
    fn consume(&mut self, n: usize) {
        self.buffer.consume(n);
        // What a large packet took must not stay with an idle connection.
        if self.buffer.unread().is_empty() && self.buffer.bytes.capacity() > 2 * CHUNK {
            self.buffer = Buffer::default();
        }
    }
    async fn more(&mut self) -> Result<bool> {
        let tail = self.buffer.tail();
        tail.reserve(CHUNK);
        let read = self.reader.read_buf(tail);
        let read = match self.patience {
            None => read.await,
            Some(limit) => tokio::time::timeout(limit, read).await.map_err(|_| {
                let text = format!("Timeout exceeded while receiving data from client. Waited for {limit:?}");
                Error::new(Code::SocketTimeout, text)
            })?,
        };
        let n =
            read.map_err(|e| Error::new(Code::NetworkError, format!("I/O error while reading from the client: {e}")))?;
        Ok(n > 0)
    }
    fn patience(&mut self, limit: Option<Duration>) {
        self.patience = limit;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[tokio::test]
    async fn a_reader_waits_as_long_as_it_is_told() {
        let (mut sender, receiver) = tokio::io::duplex(64);
        let mut reader = Reader::new(receiver);
        reader.patience(Some(Duration::from_millis(20)));
        assert_eq!(reader.more().await.unwrap_err().code, Code::SocketTimeout);
        // What comes later is there all the same.
        tokio::io::AsyncWriteExt::write_all(&mut sender, b"late").await.unwrap();
        assert!(reader.more().await.unwrap());
        assert_eq!(reader.buffered(), b"late");
        drop(sender);
        reader.consume(4);
        assert!(!reader.more().await.unwrap());
    }
}
