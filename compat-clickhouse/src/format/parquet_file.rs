//! The bytes of a Parquet file by their places: of one in memory, or of one that stays on the disk.
//!
//! Invariant: what was read of the disk is reserved for as long as anything shows a part of it.

use bytes::Bytes;
use olly_query::engine::files::Ranges;
use olly_query::expr::CancelToken;
use olly_types::Result;
use olly_types::budget::Reservation;
use parquet::errors::{ParquetError, Result as Parquet};
use parquet::file::reader::{ChunkReader, Length};
use std::collections::HashMap;
use std::ops::Range;
use std::sync::Arc;

#[derive(Clone)]
pub struct ParquetFile {
    pub(super) size: usize,
    read: Arc<dyn Fn(Range<usize>) -> Result<Bytes> + Send + Sync>,
}

/// Bytes, and their memory.
struct Reserved {
    bytes: Vec<u8>,
    _held: Reservation,
}

impl AsRef<[u8]> for Reserved {
    fn as_ref(&self) -> &[u8] {
        &self.bytes
    }
}

impl ParquetFile {
    pub(super) fn in_memory(all: Bytes) -> ParquetFile {
        ParquetFile { size: all.len(), read: Arc::new(move |range| Ok(all.slice(range))) }
    }

    /// What is read is held of the same budget as `memory`.
    pub fn on_disk(file: Ranges, memory: Reservation, cancel: CancelToken) -> ParquetFile {
        let size = file.size as usize;
        let read = move |range: Range<usize>| {
            cancel.check()?;
            let mut held = memory.sibling();
            held.resize(range.len() as u64)?;
            let mut bytes = vec![0; range.len()];
            (file.read)(range.start as u64, &mut bytes)?;
            Ok(Bytes::from_owner(Reserved { bytes, _held: held }))
        };
        ParquetFile { size, read: Arc::new(read) }
    }

    /// The same file, of which these parts are read now, and not again.
    pub(super) fn keeping(&self, parts: Vec<Range<usize>>) -> Result<ParquetFile> {
        let (file, mut kept) = (self.clone(), HashMap::new());
        for part in parts {
            kept.insert(part.clone(), self.get(part)?);
        }
        let read = move |range: Range<usize>| kept.get(&range).cloned().map_or_else(|| file.get(range), Ok);
        Ok(ParquetFile { size: self.size, read: Arc::new(read) })
    }

    /// As many of these bytes as it has.
    pub(super) fn get(&self, range: Range<usize>) -> Result<Bytes> {
        let end = range.end.min(self.size);
        (self.read)(range.start.min(end)..end)
    }
}

/// The pages of one column of a row group, for the library, which asks for them by their places in the file.
pub(super) struct Chunk {
    pub start: u64,
    pub bytes: Bytes,
}

impl Chunk {
    fn within(&self, place: u64) -> Parquet<u64> {
        place.checked_sub(self.start).ok_or_else(|| ParquetError::General("a page lies before its column".into()))
    }
}

impl Length for Chunk {
    fn len(&self) -> u64 {
        self.start + self.bytes.len() as u64
    }
}

impl ChunkReader for Chunk {
    type T = <Bytes as ChunkReader>::T;
    fn get_read(&self, start: u64) -> Parquet<Self::T> {
        self.bytes.get_read(self.within(start)?)
    }
    fn get_bytes(&self, start: u64, length: usize) -> Parquet<Bytes> {
        self.bytes.get_bytes(self.within(start)?, length)
    }
}
