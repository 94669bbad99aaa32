//! Arrow streams, read as they come, and Arrow files, whose index stands at their end: they are held whole.
//!
//! Invariant: no length in the data is believed: messages grow with the bytes that arrived, a file's blocks lie inside the
//! file, and what a column may unpack to is reserved.

use super::FormatOptions;
use super::arrow_columns::Wanted;
use super::arrow_import::bad;
use super::arrow_message::Decoder;
use super::panics::guarded;
use crate::block::Given;
use crate::input::{BlockMemory, Input, Slice, at_end, need, read_array, unexpected_end};
use arrow::array::RecordBatch;
use arrow::buffer::Buffer;
use arrow::datatypes::SchemaRef;
use arrow_ipc::Message;
use flatbuffers::VerifierOptions;
use olly_types::{Code, Error, Result, Type, limits};
use std::collections::VecDeque;
use std::io::Read;

/// Reads record batches.
pub struct ArrowReader {
    kind: Kind,
    wanted: Wanted,
}

enum Kind {
    /// A stream whose schema was not looked at yet.
    Begins,
    Stream(Decoder),
    /// A file that was not read yet.
    File,
    /// A file's blocks that are still to be decoded, its dictionaries first.
    Blocks(Decoder, Buffer, VecDeque<arrow_ipc::Block>),
}

/// Largest encoded record batch of a stream.
const MAX_BATCH: usize = 256 << 20;
/// Largest metadata of a schema or a batch.
const MAX_METADATA: usize = 4 << 20;
/// Largest file. What it takes is the query's memory, which mostly ends before.
const MAX_FILE: u64 = 1 << 30;
/// `ARROW1` and two bytes of padding.
const MAGIC: &[u8] = b"ARROW1";
/// Stands before the length of a message, since Arrow 0.15.
const CONTINUATION: [u8; 4] = [0xff; 4];

/// Whether a decoder gives more bytes than were declared; none is kept. Other damage is for the one to find who keeps them,
/// so the decoder must be of that one's version: a stricter one would stop where the other goes on.
pub(super) fn unpacks_beyond(decoder: impl Read, declared: usize) -> bool {
    let mut bounded = decoder.take(declared as u64 + 1);
    std::io::copy(&mut bounded, &mut std::io::sink()).is_ok_and(|n| n > declared as u64)
}

impl ArrowReader {
    /// `columns`: those of the table.
    pub fn new(file: bool, columns: &[(String, Type)], options: &FormatOptions) -> ArrowReader {
        let kind = if file { Kind::File } else { Kind::Begins };
        ArrowReader { kind, wanted: Wanted::new(columns, options, options.arrow_columns) }
    }

    pub async fn next(&mut self, input: &mut dyn Input) -> Result<Option<Given>> {
        if matches!(self.kind, Kind::File) {
            let file = Buffer::from_vec(whole(input, "Arrow").await?);
            let (decoder, blocks) = open(&file)?;
            self.kind = Kind::Blocks(decoder, file, blocks);
        }
        if matches!(self.kind, Kind::Begins) {
            let Some(decoder) = begin(input).await? else { return Ok(None) };
            self.kind = Kind::Stream(decoder);
        }
        loop {
            let mut room = BlockMemory::new(input);
            let found = match &mut self.kind {
                Kind::Begins | Kind::File => return Ok(None),
                Kind::Stream(decoder) => {
                    room.take(decoder.kept())?;
                    let Some((metadata, body)) = next_message(&mut room).await.map_err(cut)? else { return Ok(None) };
                    let own = body.len();
                    decoder.decode(message(&metadata)?, (&Buffer::from_vec(body), own), &mut room)?
                }
                Kind::Blocks(decoder, file, blocks) => {
                    let Some(block) = blocks.pop_front() else { return Ok(None) };
                    room.take(decoder.kept().saturating_add(file.len()))?;
                    of_block(decoder, file, &block, &mut room)?
                }
            };
            if let Some((batch, pinned)) = found {
                return guarded(|| self.wanted.given(&batch, pinned, room)).map(Some);
            }
        }
    }
}

/// A stream that ends inside of a batch is a damaged one.
fn cut(e: Error) -> Error {
    if e.code == Code::AttemptToReadAfterEof { bad("the stream ends inside of a message") } else { e }
}

/// The metadata and the body of a stream's next message; None at the end.
async fn next_message(room: &mut BlockMemory<'_>) -> Result<Option<(Vec<u8>, Vec<u8>)>> {
    if at_end(room.input).await? {
        return Ok(None);
    }
    let mut word = read_array::<4>(room.input).await?;
    if word == CONTINUATION {
        word = read_array::<4>(room.input).await?;
    }
    let length = u32::from_le_bytes(word) as usize;
    if length == 0 {
        return if at_end(room.input).await? { Ok(None) } else { Err(bad("bytes behind the end of the stream")) };
    }
    if length > MAX_METADATA {
        return Err(bad(format!("metadata of {length} bytes")));
    }
    let metadata = arriving(room, length).await?;
    let length = message(&metadata)?.bodyLength();
    let Some(length) = usize::try_from(length).ok().filter(|n| *n <= MAX_BATCH) else {
        return Err(bad(format!("a record batch of more than {MAX_BATCH} bytes")));
    };
    Ok(Some((metadata, arriving(room, length).await?)))
}

/// So many bytes, with room for them as they come.
async fn arriving(room: &mut BlockMemory<'_>, length: usize) -> Result<Vec<u8>> {
    let mut all = Vec::new();
    while all.len() < length {
        if at_end(room.input).await? {
            return Err(unexpected_end());
        }
        let n = room.input.buffered().len().min(length - all.len());
        room.take(n)?;
        all.extend_from_slice(room.input.buffered().get(..n).unwrap_or_default());
        room.input.consume(n);
    }
    Ok(all)
}

/// What a schema of so many bytes may hold. Its tables may share parts, so that a few bytes are a tree of millions.
fn tree_of(bytes: usize) -> VerifierOptions {
    VerifierOptions {
        max_tables: 16 * limits::COLUMNS as usize,
        max_apparent_size: 16 * bytes + (64 << 10),
        ..VerifierOptions::default()
    }
}

fn message(metadata: &[u8]) -> Result<Message<'_>> {
    arrow_ipc::root_as_message_with_opts(&tree_of(metadata.len()), metadata).map_err(bad)
}

/// Reads a stream's first message, its schema; None where it has none at all.
async fn begin(input: &mut dyn Input) -> Result<Option<Decoder>> {
    if at_end(input).await? {
        return Ok(None);
    }
    need(input, 8).await?;
    let mut room = BlockMemory::new(input);
    let Some((metadata, _)) = next_message(&mut room).await? else { return Ok(None) };
    let schema = message(&metadata)?.header_as_schema().ok_or_else(|| bad("the stream has no schema"))?;
    Decoder::new(schema).map(Some)
}

/// All bytes of a file of a format whose index stands at its end, held of the query's memory.
///
/// # Errors
/// 117 for more than [`MAX_FILE`] bytes, 241 where there is no room.
pub(super) async fn whole(input: &mut dyn Input, format: &str) -> Result<Vec<u8>> {
    let mut all = Vec::new();
    while !at_end(input).await? {
        let have = input.buffered();
        if (all.len() + have.len()) as u64 > MAX_FILE {
            let text = format!(
                "Error while reading {format} data: a file of more than {MAX_FILE} bytes (its index stands at its end, so that it is held \
                 whole; formats without one, such as ArrowStream, have no such limit)"
            );
            return Err(Error::new(Code::TooLargeStringSize, text));
        }
        let n = have.len();
        all.extend_from_slice(have);
        input.consume(n);
        input.keep(all.capacity())?;
    }
    Ok(all)
}

/// The schema of a file.
pub(super) fn schema_of_file(file: &[u8]) -> Result<SchemaRef> {
    open(file).map(|(decoder, _)| decoder.schema)
}

/// The schema that a stream begins with.
pub(super) fn schema_of_stream(data: &[u8]) -> Result<SchemaRef> {
    let decoder = futures::executor::block_on(begin(&mut Slice(data)))?;
    decoder.map(|decoder| decoder.schema).ok_or_else(|| bad("the stream has no schema"))
}

/// Reads a file's index.
fn open(file: &[u8]) -> Result<(Decoder, VecDeque<arrow_ipc::Block>)> {
    let n = file.len();
    let trailer: [u8; 10] = n
        .checked_sub(10)
        .and_then(|from| file.get(from..))
        .and_then(|t| t.try_into().ok())
        .filter(|_| file.starts_with(MAGIC))
        .ok_or_else(|| bad("not an Arrow file"))?;
    let length = arrow_ipc::reader::read_footer_length(trailer).map_err(bad)?;
    let footer = (n - 10).checked_sub(length).and_then(|from| file.get(from..n - 10));
    let footer = footer.ok_or_else(|| bad("the footer is longer than the file"))?;
    guarded(|| {
        // The list of blocks may be long; that gives the schema no right to be.
        let mut tree = tree_of(footer.len().min(MAX_METADATA));
        tree.max_apparent_size += footer.len();
        let footer = arrow_ipc::root_as_footer_with_opts(&tree, footer).map_err(bad)?;
        let schema = footer.schema().ok_or_else(|| bad("no schema in the footer"))?;
        if !schema.endianness().equals_to_target_endianness() {
            return Err(bad("the file is of another byte order"));
        }
        let mut blocks: VecDeque<arrow_ipc::Block> = footer.dictionaries().iter().flatten().copied().collect();
        blocks.extend(footer.recordBatches().iter().flatten().copied());
        let size = |b: &arrow_ipc::Block| (b.bodyLength() as u64).saturating_add(b.metaDataLength() as u64);
        if blocks.iter().map(size).fold(0, u64::saturating_add) > n as u64 {
            return Err(bad("the blocks are longer than the file"));
        }
        Ok((Decoder::new(schema)?, blocks))
    })
}

/// Decodes a block, which must lie inside the file.
fn of_block(
    decoder: &mut Decoder,
    file: &Buffer,
    b: &arrow_ipc::Block,
    room: &mut BlockMemory<'_>,
) -> Result<Option<(RecordBatch, usize)>> {
    let outside = || bad("a block lies outside of the file");
    let offset = usize::try_from(b.offset()).map_err(|_| outside())?;
    let head = usize::try_from(b.metaDataLength()).map_err(|_| outside())?;
    let length = usize::try_from(b.bodyLength()).map_err(|_| outside())?;
    let rest = file.get(offset..).and_then(|rest| rest.split_at_checked(head));
    let (metadata, _) = rest.filter(|(_, body)| length <= body.len()).ok_or_else(outside)?;
    let metadata = metadata.get(if metadata.starts_with(&CONTINUATION) { 8 } else { 4 }..).ok_or_else(outside)?;
    let message = message(metadata)?;
    // As where one file follows another: the last index points into the first file.
    if message.header_as_record_batch().is_some() && message.bodyLength() != b.bodyLength() {
        return Err(bad("a record batch is not as long as the footer says"));
    }
    decoder.decode(message, (&file.slice_with_length(offset + head, length), 0), room)
}
