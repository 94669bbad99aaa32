//! The messages of Arrow's streams and files: what the library will make of one is reserved before it sees it.
//!
//! Invariant: no buffer is unpacked to more than it declares, and all that a message declares has room.

use super::arrow_import::bad;
use super::arrow_read::unpacks_beyond;
use super::panics::guarded;
use crate::input::BlockMemory;
use arrow::array::{Array, ArrayData, ArrayRef, RecordBatch};
use arrow::buffer::Buffer;
use arrow::datatypes::{DataType, FieldRef, Schema, SchemaRef};
use arrow_ipc::reader::{read_dictionary, read_record_batch};
use arrow_ipc::{CompressionType, Message, MessageHeader};
use olly_types::{Code, Error, Result};
use std::collections::HashMap;
use std::sync::Arc;

/// Most that a message may unpack to, however much memory there is.
const MAX_UNPACKED: usize = 4 << 30;
/// What a field takes for each buffer of its dictionary: the library copies the list of them, and so does the import.
const OF_A_BUFFER: usize = 3 * size_of::<Buffer>();

/// A schema and its dictionaries.
pub(super) struct Decoder {
    pub schema: SchemaRef,
    dictionaries: HashMap<i64, ArrayRef>,
    /// Memory of each dictionary.
    sizes: HashMap<i64, usize>,
    /// Fields that have a dictionary, which may be the same for all, and the most buffers that one has had.
    coded: usize,
    buffers: usize,
}

impl Decoder {
    pub fn new(schema: arrow_ipc::Schema<'_>) -> Result<Decoder> {
        let schema = guarded(|| Ok(arrow_ipc::convert::fb_to_schema(schema)))?;
        let fields: Vec<FieldRef> = schema.fields().iter().map(unchecked_field).collect();
        let schema = Arc::new(Schema::new(fields));
        let coded =
            schema.flattened_fields().iter().filter(|f| matches!(f.data_type(), DataType::Dictionary(..))).count();
        Ok(Decoder { schema, dictionaries: HashMap::new(), sizes: HashMap::new(), coded, buffers: 0 })
    }

    /// Memory of the dictionaries.
    pub fn kept(&self) -> usize {
        let lists = self.buffers.saturating_mul(self.coded * OF_A_BUFFER);
        self.sizes.values().copied().fold(lists, usize::saturating_add)
    }

    /// The rows of a message, and the memory that they keep from being freed; None of a dictionary.
    /// `own`: what the body takes, where it is no part of a file.
    ///
    /// # Errors
    /// 117 for damaged data, 131 and 241 for a message that unpacks to too much, 48 for more of a dictionary whose values may overlap.
    pub fn decode(
        &mut self,
        message: Message<'_>,
        (body, own): (&Buffer, usize),
        room: &mut BlockMemory<'_>,
    ) -> Result<Option<(RecordBatch, usize)>> {
        let version = message.version();
        if let Some(batch) = message.header_as_record_batch() {
            let pinned = self.kept().saturating_add(own + reserve(batch, body, room)?);
            let schema = Arc::clone(&self.schema);
            let read = || read_record_batch(body, batch, schema, &self.dictionaries, None, &version).map_err(bad);
            return Ok(Some((guarded(read)?, pinned)));
        }
        let Some(dictionary) = message.header_as_dictionary_batch() else {
            let kind = message.header_type();
            return if kind == MessageHeader::NONE { Ok(None) } else { Err(bad(format!("a message of {kind:?}"))) };
        };
        let values = dictionary.data().ok_or_else(|| bad("a dictionary without values"))?;
        let (id, mut size) = (dictionary.id(), own + reserve(values, body, room)?);
        // Values without any buffer get a mask once a NULL is added to them.
        size += values.nodes().iter().flatten().map(|node| node.length() as usize / 8).sum::<usize>();
        let before = self.sizes.get(&id).copied().unwrap_or(0);
        if dictionary.isDelta() {
            if self.dictionaries.get(&id).is_some_and(|values| may_overlap(&values.to_data())) {
                return Err(Error::unsupported("a delta of a dictionary of Arrow that holds unions or views of lists"));
            }
            // Both are copied into one.
            size = size.saturating_add(before);
            room.take(size)?;
        }
        guarded(|| read_dictionary(body, dictionary, &self.schema, &mut self.dictionaries, &version).map_err(bad))?;
        // Such values may be of other dictionaries, and keep them when those are replaced.
        if self.dictionaries.get(&id).is_some_and(|values| values.data_type().is_nested()) {
            size = size.saturating_add(self.kept().saturating_sub(before));
        }
        self.sizes.insert(id, size);
        self.buffers = self.buffers.max(self.dictionaries.get(&id).map_or(0, |values| buffers_of(&values.to_data())));
        Ok(None)
    }
}

fn buffers_of(data: &ArrayData) -> usize {
    data.buffers().len() + data.child_data().iter().map(buffers_of).sum::<usize>()
}

/// Whether many values may show the same elements: a copy would have these for each.
fn may_overlap(data: &ArrayData) -> bool {
    matches!(data.data_type(), DataType::ListView(_) | DataType::LargeListView(_) | DataType::Union(..))
        || data.child_data().iter().any(may_overlap)
}

/// Makes room for a batch; gives the bytes that its buffers unpack to.
fn reserve(batch: arrow_ipc::RecordBatch<'_>, body: &[u8], room: &mut BlockMemory<'_>) -> Result<usize> {
    let size = |n: i64| usize::try_from(n).map_err(|_| bad(format!("a size of {n}")));
    let codec = batch.compression().map(|compression| compression.codec());
    let (mut left, mut unpacked, mut beside, mut frames) = (body.len(), 0usize, 0usize, Vec::new());
    for buffer in batch.buffers().iter().flatten() {
        let (offset, length) = (size(buffer.offset())?, size(buffer.length())?);
        let bytes = body.get(offset..).and_then(|rest| rest.get(..length));
        let bytes = bytes.ok_or_else(|| bad("a buffer lies outside of its message"))?;
        left = left.checked_sub(length).ok_or_else(|| bad("buffers lie in each other"))?;
        let head = bytes.split_first_chunk::<8>().filter(|_| codec.is_some());
        match head.map(|(declared, rest)| (i64::from_le_bytes(*declared), rest)) {
            // What is not packed is copied where it is not aligned.
            None if bytes.as_ptr().addr().is_multiple_of(16) => {}
            None | Some((-1, _)) => beside += length,
            Some((0, _)) => {}
            Some((declared, packed)) => {
                let declared = size(declared)?;
                unpacked = unpacked.saturating_add(declared);
                frames.push((packed, declared));
            }
        }
    }
    // A byte for each value, also of those that have a bit or no buffer at all: masks are made for them.
    for node in batch.nodes().iter().flatten() {
        beside = beside.saturating_add(size(node.length())?);
    }
    let all = unpacked.saturating_add(beside);
    if all > MAX_UNPACKED {
        let text = format!("a record batch unpacks to more than {MAX_UNPACKED} bytes");
        return Err(Error::new(Code::TooLargeStringSize, text));
    }
    room.take(all)?;
    // The library stops Zstandard at the declared length, but not LZ4.
    let lies = |(packed, n): (&[u8], usize)| unpacks_beyond(lz4_flex::frame::FrameDecoder::new(packed), n);
    if codec == Some(CompressionType::LZ4_FRAME) && frames.into_iter().any(lies) {
        return Err(bad("a buffer is longer than it says"));
    }
    Ok(unpacked)
}

fn unchecked_field(field: &FieldRef) -> FieldRef {
    Arc::new(field.as_ref().clone().with_data_type(unchecked(field.data_type())))
}

/// Texts as bytes: the library would check each for UTF-8, which a String need not be, though millions of views may show the same
/// megabytes.
fn unchecked(ty: &DataType) -> DataType {
    match ty {
        DataType::Utf8 => DataType::Binary,
        DataType::LargeUtf8 => DataType::LargeBinary,
        DataType::Utf8View => DataType::BinaryView,
        DataType::List(f) => DataType::List(unchecked_field(f)),
        DataType::LargeList(f) => DataType::LargeList(unchecked_field(f)),
        DataType::ListView(f) => DataType::ListView(unchecked_field(f)),
        DataType::LargeListView(f) => DataType::LargeListView(unchecked_field(f)),
        DataType::FixedSizeList(f, n) => DataType::FixedSizeList(unchecked_field(f), *n),
        DataType::Map(f, sorted) => DataType::Map(unchecked_field(f), *sorted),
        DataType::Struct(fields) => DataType::Struct(fields.iter().map(unchecked_field).collect()),
        DataType::Union(fields, mode) => {
            DataType::Union(fields.iter().map(|(id, f)| (id, unchecked_field(f))).collect(), *mode)
        }
        DataType::Dictionary(key, value) => DataType::Dictionary(key.clone(), Box::new(unchecked(value))),
        DataType::RunEndEncoded(ends, f) => DataType::RunEndEncoded(Arc::clone(ends), unchecked_field(f)),
        ty => ty.clone(),
    }
}
