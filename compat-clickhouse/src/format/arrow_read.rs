//! Arrow streams, read as they come, and Arrow files, whose index stands at their end: they are held whole.
//!
//! Invariant: no length in the data is believed: messages grow with the bytes that arrived, a file's blocks lie inside the
//! file, and what a column may unpack to is bounded.

use super::FormatOptions;
use super::arrow_import::{Wanted, bad};
use crate::block::Given;
use crate::input::{Input, Slice};
use arrow::array::RecordBatch;
use arrow::buffer::Buffer;
use arrow::datatypes::SchemaRef;
use arrow_ipc::reader::{FileDecoder, StreamDecoder};
use flatbuffers::VerifierOptions;
use olly_types::{Code, Error, Result, Type, limits};
use std::collections::VecDeque;
use std::sync::Arc;

/// Reads record batches.
pub struct ArrowReader {
    kind: Kind,
    wanted: Wanted,
}

enum Kind {
    /// A stream whose schema was not looked at yet.
    Begins,
    /// A stream, and the bytes given to the decoder since its last batch.
    Stream(StreamDecoder, usize),
    /// A file that was not read yet.
    File,
    /// A file's blocks that are still to be decoded.
    Blocks { schema: SchemaRef, decoder: FileDecoder, file: Buffer, blocks: VecDeque<arrow_ipc::Block> },
}

/// Largest encoded record batch of a stream.
const MAX_BATCH: usize = 256 << 20;
/// Largest file. What it takes is the query's memory, which mostly ends before.
const MAX_FILE: u64 = 1 << 30;
/// `ARROW1` and two bytes of padding.
const MAGIC: &[u8] = b"ARROW1";

/// The decoder's own checks may meet lengths that overflow in damaged data; its panics must not end the server.
pub(super) fn guarded<T>(decode: impl FnOnce() -> Result<T>) -> Result<T> {
    std::panic::catch_unwind(std::panic::AssertUnwindSafe(decode)).unwrap_or_else(|_| Err(bad("damaged data")))
}

impl ArrowReader {
    /// `columns`: those of the table.
    pub fn new(file: bool, columns: &[(String, Type)], options: &FormatOptions) -> ArrowReader {
        let kind = if file { Kind::File } else { Kind::Begins };
        ArrowReader { kind, wanted: Wanted::new(columns, options, options.arrow_columns) }
    }

    pub async fn next(&mut self, input: &mut dyn Input) -> Result<Option<Given>> {
        self.read(input).await?.map(|batch| guarded(|| self.wanted.given(&batch))).transpose()
    }

    async fn read(&mut self, input: &mut dyn Input) -> Result<Option<RecordBatch>> {
        if matches!(self.kind, Kind::File) {
            self.kind = open(Buffer::from_vec(whole(input, "Arrow").await?))?;
        }
        if matches!(self.kind, Kind::Begins) {
            check_schema(input).await?;
            self.kind = Kind::Stream(StreamDecoder::new(), 0);
        }
        match &mut self.kind {
            Kind::Begins => Ok(None),
            Kind::Stream(decoder, since) => next_of_stream(decoder, since, input).await,
            Kind::File => Ok(None),
            Kind::Blocks { decoder, file, blocks, .. } => {
                input.hold(file.len())?;
                while let Some(b) = blocks.pop_front() {
                    let bytes = slice(file, &b)?;
                    let found = guarded(|| decoder.read_record_batch(&b, &bytes).map_err(bad))?;
                    if found.is_some() {
                        return Ok(found);
                    }
                }
                Ok(None)
            }
        }
    }
}

async fn next_of_stream(
    decoder: &mut StreamDecoder,
    since: &mut usize,
    input: &mut dyn Input,
) -> Result<Option<RecordBatch>> {
    loop {
        if crate::input::at_end(input).await? {
            decoder.finish().map_err(bad)?;
            return Ok(None);
        }
        let bytes = input.buffered();
        let have = bytes.len();
        let mut buffer = Buffer::from_slice_ref(bytes);
        let decoded = guarded(|| decoder.decode(&mut buffer).map_err(bad));
        let used = have - buffer.len();
        input.consume(used);
        *since += used;
        if *since > MAX_BATCH {
            return Err(bad(format!("a record batch of more than {MAX_BATCH} bytes")));
        }
        match decoded? {
            Some(batch) => {
                *since = 0;
                return Ok(Some(batch));
            }
            None if used == 0 => return Err(bad("bytes behind the end of the stream")),
            None => {}
        }
    }
}

/// Largest metadata of a schema.
const MAX_SCHEMA: usize = 4 << 20;

/// What a schema of so many bytes may hold. Its tables may share parts, so that a few bytes are a tree of millions.
fn tree_of(bytes: usize) -> VerifierOptions {
    VerifierOptions {
        max_tables: 16 * limits::COLUMNS as usize,
        max_apparent_size: 16 * bytes + (64 << 10),
        ..VerifierOptions::default()
    }
}

/// Looks at a stream's first message, its schema, before the decoder makes fields of it; nothing is consumed.
async fn check_schema(input: &mut dyn Input) -> Result<()> {
    if crate::input::at_end(input).await? {
        return Ok(());
    }
    crate::input::need(input, 8).await?;
    let word = |at: usize, b: &[u8]| b.get(at..at + 4).and_then(|w| w.try_into().ok()).map_or(0, u32::from_le_bytes);
    // Before Arrow 0.15 there was no mark of continuation.
    let from = if word(0, input.buffered()) == u32::MAX { 8 } else { 4 };
    let length = word(from - 4, input.buffered()) as usize;
    if length > MAX_SCHEMA {
        return Err(bad(format!("a schema of {length} bytes")));
    }
    crate::input::need(input, from + length).await?;
    let message = input.buffered().get(from..from + length).unwrap_or_default();
    if message.is_empty() {
        return Ok(());
    }
    arrow_ipc::root_as_message_with_opts(&tree_of(length), message).map_err(bad)?;
    Ok(())
}

/// All bytes of a file of a format whose index stands at its end, held of the query's memory.
///
/// # Errors
/// 117 for more than [`MAX_FILE`] bytes, 241 where there is no room.
pub(super) async fn whole(input: &mut dyn Input, format: &str) -> Result<Vec<u8>> {
    let mut all = Vec::new();
    while !crate::input::at_end(input).await? {
        let have = input.buffered();
        if (all.len() + have.len()) as u64 > MAX_FILE {
            let text = format!(
                "Error while reading {format} data: a file of more than {MAX_FILE} bytes (its index stands at its end, so that it is held \
                 whole; formats without one, such as ArrowStream, have no such limit)"
            );
            return Err(Error::new(Code::TooLargeStringSize, text));
        }
        let (n, before) = (have.len(), all.capacity());
        all.extend_from_slice(have);
        input.consume(n);
        input.hold(all.capacity() - before)?;
    }
    Ok(all)
}

/// The schema of a file.
pub(super) fn schema_of_file(file: &[u8]) -> Result<SchemaRef> {
    match open(Buffer::from_slice_ref(file))? {
        Kind::Blocks { schema, .. } => Ok(schema),
        _ => Err(bad("no schema in the footer")),
    }
}

/// The schema that a stream begins with.
pub(super) fn schema_of_stream(data: &[u8]) -> Result<SchemaRef> {
    futures::executor::block_on(check_schema(&mut Slice(data)))?;
    let mut decoder = StreamDecoder::new();
    guarded(|| {
        decoder.decode(&mut Buffer::from_slice_ref(data)).map_err(bad)?;
        decoder.schema().ok_or_else(|| bad("the stream has no schema"))
    })
}

/// Reads a file's index and its dictionaries.
fn open(file: Buffer) -> Result<Kind> {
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
        let footer = arrow_ipc::root_as_footer_with_opts(&tree_of(footer.len()), footer).map_err(bad)?;
        let schema = footer.schema().ok_or_else(|| bad("no schema in the footer"))?;
        if !schema.endianness().equals_to_target_endianness() {
            return Err(bad("the file is of another byte order"));
        }
        let schema = Arc::new(arrow_ipc::convert::fb_to_schema(schema));
        let mut decoder = FileDecoder::new(Arc::clone(&schema), footer.version());
        for b in footer.dictionaries().iter().flatten() {
            decoder.read_dictionary(b, &slice(&file, b)?).map_err(bad)?;
        }
        let blocks = footer.recordBatches().iter().flatten().copied().collect();
        Ok(Kind::Blocks { schema, decoder, file: file.clone(), blocks })
    })
}

/// The bytes of a block, which must lie inside the file.
fn slice(file: &Buffer, b: &arrow_ipc::Block) -> Result<Buffer> {
    let outside = || bad("a block lies outside of the file");
    let offset = usize::try_from(b.offset()).map_err(|_| outside())?;
    let head = usize::try_from(b.metaDataLength()).map_err(|_| outside())?;
    let length = usize::try_from(b.bodyLength()).ok().and_then(|n| n.checked_add(head)).ok_or_else(outside)?;
    if head < 8 || offset.checked_add(length).is_none_or(|end| end > file.len()) {
        return Err(outside());
    }
    Ok(file.slice_with_length(offset, length))
}
