//! Parquet's pages on their way to the library's decoders.
//!
//! Invariant: a page unpacks to no more than its header says, and what will be made of it is reserved before it is decoded. It
//! stays so while it is read, and until the batch is out whose texts are views of it. A buffer that grows is there twice while it is
//! moved: the library fills one column after the other, so there is room for the largest once more.

use super::arrow_read::unpacks_beyond;
use super::parquet_bounds::{Header, bad, fixed_width, of_nested, range_of, width};
use super::parquet_file::{Chunk, ParquetFile};
use super::parquet_thrift::Compact;
use bytes::Bytes;
use olly_query::expr::CancelToken;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};
use parking_lot::Mutex;
use parquet::arrow::arrow_reader::RowGroups;
use parquet::basic::{Compression, ConvertedType, Encoding, Type as Physical};
use parquet::column::page::{Page, PageIterator, PageMetadata, PageReader};
use parquet::errors::{ParquetError, Result as Parquet};
use parquet::file::metadata::{ParquetMetaData, RowGroupMetaData};
use parquet::file::serialized_reader::SerializedPageReader;
use parquet::schema::types::ColumnDescPtr;
use std::ops::Range;
use std::sync::Arc;

/// Texts of one page whose lengths stand before them.
const TEXTS: u64 = 1 << 25;
/// Bytes of the widest decimal.
const DECIMAL: u64 = 32;
/// Bytes of one level of an element of an array, and of both.
const LEVEL: usize = 2;
const LEVELS: usize = 2 * LEVEL;
/// What the buffer for the texts of a page with prefixes begins with.
const FIRST_BUFFER: usize = 4096;
/// The Julian day of 1970-01-01.
const EPOCH: i128 = 2_440_588;

/// The memory of a page, and of what is made of it.
#[derive(Clone, Copy, Default)]
struct Cost {
    bytes: usize,
    /// Of these, the largest buffer that doubles on its way.
    doubling: usize,
    /// Its values, where they are those of arrays.
    elements: usize,
}

/// The memory of the pages of a [`Source`].
#[derive(Default)]
pub(super) struct Meter {
    memory: Option<Reservation>,
    /// A batch may have millions of pages, which take time and no memory.
    cancel: CancelToken,
    taken: usize,
    /// Of that, the pages that were read to their end, and their elements.
    passed: usize,
    elements: usize,
    /// The column at hand, and those of the elements that are its own: each further page moves them to a longer buffer.
    gathered: (usize, usize),
    /// The most that this has moved for the batch at hand.
    moved: usize,
    /// The largest [`Cost::doubling`]: a page may serve many batches.
    doubling: usize,
    /// The levels of the batch before, which the library keeps until it has the next.
    levels: usize,
    /// The library hands on only the text of an error.
    pub failure: Option<Error>,
}

impl Meter {
    pub fn new(memory: Option<Reservation>, cancel: CancelToken) -> Meter {
        Meter { memory, cancel, ..Meter::default() }
    }

    fn reserve(&mut self) -> Result<()> {
        let bytes = self.taken.saturating_add(self.moved + self.doubling + self.levels);
        if let Some(memory) = &mut self.memory {
            memory.resize(bytes as u64)?;
        }
        Ok(())
    }

    /// A page of a column was read to its end.
    fn pass(&mut self, column: usize, page: Cost) {
        let before = if self.gathered.0 == column { self.gathered.1 } else { 0 };
        self.gathered = (column, before + page.elements);
        self.passed += page.bytes;
        self.elements += page.elements;
    }

    /// The next page of the column at hand, whose values have this `width`.
    fn take(&mut self, page: Cost, width: usize) -> Result<()> {
        self.cancel.check()?;
        self.taken = self.taken.saturating_add(page.bytes);
        self.moved = self.moved.max(self.gathered.1 * (width + LEVELS));
        self.doubling = self.doubling.max(page.doubling);
        self.reserve()
    }

    /// A batch is decoded; gives the memory that its arrays are parts of.
    pub fn decoded(&mut self) -> Result<usize> {
        (self.gathered, self.moved, self.levels) = ((0, 0), 0, 0);
        self.reserve().map(|()| self.taken)
    }

    /// A batch is out.
    pub fn release(&mut self) -> Result<()> {
        self.taken = self.taken.saturating_sub(std::mem::take(&mut self.passed));
        self.levels = LEVELS * std::mem::take(&mut self.elements);
        self.reserve()
    }
}

/// All pages of some row groups.
#[derive(Clone)]
pub(super) struct Source {
    pub file: ParquetFile,
    pub metadata: Arc<ParquetMetaData>,
    pub groups: Range<usize>,
    pub meter: Arc<Mutex<Meter>>,
    /// Of a batch.
    pub rows: usize,
}

impl Source {
    fn groups(&self) -> &[RowGroupMetaData] {
        self.metadata.row_groups().get(self.groups.clone()).unwrap_or_default()
    }
}

impl RowGroups for Source {
    fn num_rows(&self) -> usize {
        self.groups().iter().map(|group| group.num_rows() as usize).fold(0, usize::saturating_add)
    }
    fn column_chunks(&self, column: usize) -> Parquet<Box<dyn PageIterator>> {
        Ok(Box::new(Chunks { source: self.clone(), column, group: 0 }))
    }
    fn row_groups(&self) -> Box<dyn Iterator<Item = &RowGroupMetaData> + '_> {
        Box::new(self.groups().iter())
    }
    fn metadata(&self) -> &ParquetMetaData {
        &self.metadata
    }
}

/// One column of each row group.
struct Chunks {
    source: Source,
    column: usize,
    group: usize,
}

impl Chunks {
    fn open(&self, group: &RowGroupMetaData) -> Parquet<Box<dyn PageReader>> {
        let Source { file, meter, rows, .. } = &self.source;
        let chunk = group.columns().get(self.column).ok_or_else(|| general(&bad("a row group lacks a column")))?;
        let range = range_of(chunk, file.size).map_err(|e| general(&e))?;
        let start = range.start as u64;
        let ahead = file.get(range).map_err(|e| general(meter.lock().failure.insert(e)))?;
        let placed = Arc::new(Chunk { start, bytes: ahead.clone() });
        let pages = Pages {
            reader: SerializedPageReader::new(placed, chunk, group.num_rows() as usize, None)?,
            ahead,
            codec: chunk.compression(),
            column: chunk.column_descr_ptr(),
            leaf: self.column,
            rows: *rows,
            meter: Arc::clone(meter),
            dictionary: Cost::default(),
            data: Cost::default(),
        };
        Ok(Box::new(pages))
    }
}

impl Iterator for Chunks {
    type Item = Parquet<Box<dyn PageReader>>;
    fn next(&mut self) -> Option<Self::Item> {
        let group = self.source.groups().get(self.group)?;
        self.group += 1;
        Some(self.open(group))
    }
}

impl PageIterator for Chunks {}

fn general(e: &Error) -> ParquetError {
    ParquetError::General(e.message.clone())
}

/// The pages of one column of a row group.
struct Pages {
    reader: SerializedPageReader<Chunk>,
    /// The bytes of those that it has not given yet.
    ahead: Bytes,
    codec: Compression,
    column: ColumnDescPtr,
    /// Its number.
    leaf: usize,
    rows: usize,
    meter: Arc<Mutex<Meter>>,
    /// Memory of the dictionary, and of the page at hand.
    dictionary: Cost,
    data: Cost,
}

impl Pages {
    fn read(&mut self) -> Result<Option<Page>> {
        if self.ahead.is_empty() {
            return Ok(None);
        }
        let mut c = Compact::new(&self.ahead);
        check_size(&Header::read(&mut c)?, self.codec)?;
        let used = self.ahead.len() - c.bytes.len();
        self.ahead = self.ahead.slice(used..);
        let Some(page) = self.reader.get_next_page().map_err(bad)? else { return Ok(None) };
        if self.column.physical_type() == Physical::INT96
            && (page.is_dictionary_page() || page.encoding() == Encoding::PLAIN)
            && let Ok(values) = self.behind_levels(&page)
        {
            check_times(values.bytes)?;
        }
        let cost = self.cost(&page)?;
        let place = if page.is_dictionary_page() { &mut self.dictionary } else { &mut self.data };
        let mut meter = self.meter.lock();
        meter.pass(self.leaf, std::mem::replace(place, cost));
        meter.take(cost, width(&self.column))?;
        Ok(Some(page))
    }

    /// A page and what the decoders will take for it, beside a value for each row of a batch.
    fn cost(&self, page: &Page) -> Result<Cost> {
        let (column, values, own) = (&*self.column, page.num_values() as usize, page.buffer().len());
        if page.is_dictionary_page() {
            if column.converted_type() == ConvertedType::DECIMAL && column.physical_type() == Physical::BYTE_ARRAY {
                check_numbers(page.buffer())?;
            }
            // Those of a fixed width stay in the page.
            let words = if fixed_width(column) > 0 { 0 } else { values * width(column) };
            return Ok(Cost { bytes: own + words, ..Cost::default() });
        }
        let is_nested = column.max_rep_level() > 0;
        let elements = if is_nested { values } else { 0 };
        // The levels of repetition are gathered piece by piece.
        let mut cost = Cost { bytes: own + elements * of_nested(column), doubling: elements * LEVEL, elements };
        let has_prefixes = page.encoding() == Encoding::DELTA_BYTE_ARRAY;
        if !has_prefixes && page.encoding() != Encoding::DELTA_LENGTH_BYTE_ARRAY {
            return Ok(cost);
        }
        // The library makes a list of all lengths at once, as long as the page's data says.
        let (mut c, mut all, mut prefix, mut suffix) = (self.behind_levels(page)?, 0usize, 0usize, 0usize);
        if has_prefixes {
            lengths(&mut c, values, |length| (all, prefix) = (all + length, prefix.max(length)))?;
        }
        cost.bytes += 8 * lengths(&mut c, values, |length| suffix = suffix.max(length))?;
        if has_prefixes {
            // Such texts are copies, each made of one more copy of the text before.
            let (longest, most) = (c.bytes.len().min(prefix + suffix), if is_nested { values } else { self.rows });
            let copies = (all + c.bytes.len()).min(longest * most);
            cost.bytes += FIRST_BUFFER + copies + longest;
            cost.doubling += copies;
        }
        Ok(cost)
    }

    /// The values of a page.
    fn behind_levels<'a>(&self, page: &'a Page) -> Result<Compact<'a>> {
        let mut c = Compact::new(page.buffer());
        match page {
            Page::DataPage { rep_level_encoding: rep, def_level_encoding: def, .. } => {
                let levels = [(self.column.max_rep_level(), *rep), (self.column.max_def_level(), *def)];
                for (_, encoding) in levels.into_iter().filter(|(most, _)| *most > 0) {
                    if encoding != Encoding::RLE {
                        return Err(bad(format!("levels in {encoding:?} before values in {:?}", page.encoding())));
                    }
                    sized(&mut c)?;
                }
            }
            Page::DataPageV2 { rep_levels_byte_len: rep, def_levels_byte_len: def, .. } => {
                c.take(u64::from(*rep) + u64::from(*def))?;
            }
            Page::DictionaryPage { .. } => {}
        }
        Ok(c)
    }
}

impl Drop for Pages {
    fn drop(&mut self) {
        let mut meter = self.meter.lock();
        meter.pass(self.leaf, self.dictionary);
        meter.pass(self.leaf, self.data);
    }
}

impl Iterator for Pages {
    type Item = Parquet<Page>;
    fn next(&mut self) -> Option<Self::Item> {
        self.get_next_page().transpose()
    }
}

impl PageReader for Pages {
    fn get_next_page(&mut self) -> Parquet<Option<Page>> {
        self.read().map_err(|e| {
            let told = general(&e);
            self.meter.lock().failure = Some(e);
            told
        })
    }
    fn peek_next_page(&mut self) -> Parquet<Option<PageMetadata>> {
        self.reader.peek_next_page()
    }
    fn skip_next_page(&mut self) -> Parquet<()> {
        self.get_next_page().map(|_| ())
    }
    fn at_record_boundary(&mut self) -> Parquet<bool> {
        self.reader.at_record_boundary()
    }
}

/// The library unpacks these codecs to their end, and only then compares the size.
fn check_size(page: &Header<'_>, codec: Compression) -> Result<()> {
    let (packed, size) = (page.packed, page.size);
    let lies = match codec {
        Compression::GZIP(_) => unpacks_beyond(flate2::read::MultiGzDecoder::new(packed), size),
        // 0x11 is no part of RFC 7932: it asks for a window of up to 1 GiB.
        Compression::BROTLI(_) => {
            packed.first() == Some(&0x11) || unpacks_beyond(brotli::Decompressor::new(packed, 4096), size)
        }
        Compression::LZ4 => unpacks_beyond(lz4_flex::frame::FrameDecoder::new(packed), size),
        _ => false,
    };
    if lies { Err(bad("a page is longer than it says")) } else { Ok(()) }
}

/// Passes bytes that have their length before them; gives that.
fn sized(c: &mut Compact<'_>) -> Result<u64> {
    let length = u64::from(c.take(4)?.first_chunk::<4>().map_or(0, |n| u32::from_le_bytes(*n)));
    c.take(length).map(|_| length)
}

/// Numbers of a dictionary are copied for each row, not viewed.
fn check_numbers(page: &[u8]) -> Result<()> {
    let mut c = Compact::new(page);
    while c.bytes.len() >= 4 {
        if sized(&mut c)? > DECIMAL {
            return Err(bad(format!("a decimal of more than {DECIMAL} bytes")));
        }
    }
    Ok(())
}

/// Error 321 for a time of INT96 (nanoseconds of the day, and that day) that 64 bits do not hold: the library would wrap it.
fn check_times(mut values: &[u8]) -> Result<()> {
    while let Some((of_day, rest)) = values.split_first_chunk::<8>()
        && let Some((day, rest)) = rest.split_first_chunk::<4>()
    {
        let day = i128::from(i32::from_le_bytes(*day));
        if i64::try_from((day - EPOCH) * 86_400_000_000_000 + i128::from(i64::from_le_bytes(*of_day))).is_err() {
            let text = format!("INT96 timestamp out of range of DateTime64(9): julian day {day}");
            return Err(Error::new(Code::ValueIsOutOfRangeOfDataType, text));
        }
        values = rest;
    }
    Ok(())
}

/// Passes at most `most` lengths in DELTA_BINARY_PACKED (source: Encodings.md of Parquet); gives their number.
fn lengths(c: &mut Compact<'_>, most: usize, mut each: impl FnMut(usize)) -> Result<usize> {
    let (block, parts, count, mut last) = (c.varint()?, c.varint()?, c.varint()?, c.int()? as i32);
    if count > TEXTS.min(most as u64) {
        return Err(bad(format!("{count} lengths in a page of {most} values")));
    }
    let of_part = block.checked_div(parts).filter(|n| (1..=TEXTS).contains(n));
    let of_part = of_part.ok_or_else(|| bad(format!("blocks of {block} lengths in {parts} parts")))?;
    let mut give = |n: i32| usize::try_from(n).map(&mut each).map_err(|_| bad(format!("a length of {n}")));
    if count > 0 {
        give(last)?;
    }
    let mut left = count.saturating_sub(1);
    while left > 0 {
        let least = c.int()? as i32;
        for bits in c.take(parts)?.iter().map(|bits| u64::from(*bits)) {
            if left == 0 {
                break;
            }
            if bits > 32 {
                return Err(bad(format!("lengths of {bits} bits")));
            }
            let (packed, n) = (c.take(bits * of_part / 8)?, of_part.min(left));
            for bit in (0..n).map(|i| i * bits) {
                let bytes = packed.iter().skip(bit as usize / 8).take(5);
                let word = bytes.rev().fold(0u64, |word, b| (word << 8) | u64::from(*b));
                last = last.wrapping_add(least).wrapping_add(((word >> (bit % 8)) & ((1 << bits) - 1)) as i32);
                give(last)?;
            }
            left -= n;
        }
    }
    Ok(count as usize)
}
