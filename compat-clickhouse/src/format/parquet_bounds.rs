//! What Parquet's metadata claims, looked at before the library makes room for it: lengths of lists, depth of the schema, sizes of
//! pages.
//!
//! Invariant: nothing here allocates by a number that was read.

use super::checks::crc32;
use super::parquet_file::ParquetFile;
use super::parquet_thrift::{Compact, DEPTH, FILE, Item, PAGE_HEADER};
use olly_types::{Code, Error, Result, Type, limits};
use parquet::arrow::ProjectionMask;
use parquet::basic::{Compression, ConvertedType, Type as Physical};
use parquet::file::metadata::{ColumnChunkMetaData, RowGroupMetaData};
use parquet::schema::types::ColumnDescriptor;
use std::ops::Range;

/// Largest footer.
const FOOTER: usize = 16 << 20;
/// Most memory that the library may make of one.
const FOOTER_MEMORY: usize = 256 << 20;
/// What it makes of one of the footer's structs, on average.
const STRUCT_MEMORY: usize = 128;
/// Largest page, unpacked. DuckDB and fastparquet make one of a whole column of a row group. It is the query's memory.
const PAGE: usize = 1 << 30;
/// Values of arrays in one column of a row group: a single row may have all of them, and offsets have 32 bits.
const NESTED: usize = i32::MAX as usize;
/// Their bytes, where each is wider than any number.
const WIDE_NESTED: usize = 256 << 20;
/// What the decoders of a column take however small its pages are, and with a context of Zstandard (measured: 24 KiB).
const DECODERS: usize = 8 << 10;
const ZSTD_DECODERS: usize = 32 << 10;
/// Bytes of row groups that are read together, and what each of their columns counts for beside its own.
const TOGETHER: usize = 1 << 20;
const OF_A_COLUMN: usize = 128;

const MAGIC: &[u8] = b"PAR1";
/// The number of that encoding.
const DELTA_BYTE_ARRAY: i64 = 7;

pub(super) fn bad(e: impl std::fmt::Display) -> Error {
    Error::new(Code::IncorrectData, format!("Error while reading Parquet data: {e}"))
}

/// A file without its pages, which says all about its columns; None where it does not begin as Parquet.
pub fn ends(file: &ParquetFile) -> Result<Option<Vec<u8>>> {
    if file.get(0..MAGIC.len())? != MAGIC {
        return Ok(None);
    }
    let end = file.size.saturating_sub(8);
    let length = file.get(end..file.size)?.first_chunk::<4>().map_or(0, |n| u32::from_le_bytes(*n)) as usize;
    let from = end.saturating_sub(length.min(FOOTER)).max(MAGIC.len());
    Ok(Some([MAGIC, &file.get(from..file.size)?].concat()))
}

/// Looks at the footer of a file, or of its [`ends`]; gives the memory that it will take.
///
/// # Errors
/// 117 for what is no Parquet file, and for metadata whose numbers cannot be.
pub(super) fn check_footer(file: &[u8]) -> Result<usize> {
    let tail = file.len().checked_sub(8).and_then(|at| file.get(at..)).filter(|_| file.starts_with(MAGIC));
    let tail = tail.filter(|t| t.ends_with(MAGIC)).ok_or_else(|| bad("not a Parquet file"))?;
    let length = tail.first_chunk::<4>().map_or(0, |n| u32::from_le_bytes(*n)) as usize;
    let end = file.len() - 8;
    let footer = end.checked_sub(length).filter(|_| length <= FOOTER).and_then(|from| file.get(from..end));
    let mut c = Compact::new(footer.ok_or_else(|| bad(format!("a footer of {length} bytes")))?);
    let mut memory = length;
    c.fields(Item::root(FILE), |c, id, item| match id {
        2 => check_schema(c, item).map(|paths| memory += paths),
        4 => {
            let (group, n) = c.list(item)?;
            if n > i16::MAX as u64 {
                return Err(bad(format!("{n} row groups")));
            }
            (0..n).try_for_each(|_| c.skip(group, 0))
        }
        _ => c.skip(item, 0),
    })?;
    memory += c.structs * STRUCT_MEMORY;
    if memory > FOOTER_MEMORY { Err(bad(format!("a footer that unfolds to {memory} bytes"))) } else { Ok(memory) }
}

/// Gives the bytes of the paths of all elements: each column has a copy of the names above it.
fn check_schema(c: &mut Compact<'_>, schema: Item) -> Result<usize> {
    let (element, n) = c.list(schema)?;
    if n > 16 * limits::COLUMNS {
        return Err(bad(format!("a schema of {n} elements")));
    }
    // For each open group, the children that are still to come and the bytes of its path.
    let mut open: Vec<(usize, usize)> = Vec::new();
    let mut paths = 0;
    for _ in 0..n {
        let (mut children, mut path) = (0, size_of::<String>());
        c.fields(element, |c, id, item| match id {
            4 => c.binary().map(|name| path += name.len()),
            5 => c.size().map(|n| children = n),
            _ => c.skip(item, 0),
        })?;
        if children as u64 > n {
            return Err(bad(format!("a group of {children} columns")));
        }
        while matches!(open.last(), Some((0, _))) {
            open.pop();
        }
        if let Some((left, above)) = open.last_mut() {
            *left -= 1;
            path += *above;
        }
        paths += path;
        if children > 0 {
            open.push((children, path));
        }
        if open.len() > DEPTH {
            return Err(bad("columns are nested too deeply"));
        }
    }
    Ok(paths)
}

/// The columns of a row group that are `read`.
pub(super) fn columns_of<'a>(
    group: &'a RowGroupMetaData,
    read: &'a ProjectionMask,
) -> impl Iterator<Item = &'a ColumnChunkMetaData> {
    group.columns().iter().enumerate().filter(move |(leaf, _)| read.leaf_included(*leaf)).map(|(_, column)| column)
}

/// The row groups of a file of this length as they are read: each by itself, and small ones together up to the rows of a `batch`.
///
/// # Errors
/// 117 for columns that lie outside of the file, or in each other.
pub(super) fn runs_of(
    groups: &[RowGroupMetaData],
    read: &ProjectionMask,
    file: usize,
    batch: usize,
) -> Result<Vec<Range<usize>>> {
    let mut runs: Vec<Range<usize>> = Vec::new();
    let (mut left, mut rows, mut bytes) = (file, 0usize, 0usize);
    for (at, group) in groups.iter().enumerate() {
        let mut own = 0;
        for column in columns_of(group, read) {
            let length = range_of(column, file)?.len();
            left = left.checked_sub(length).ok_or_else(|| bad("columns lie in each other"))?;
            own += length + OF_A_COLUMN;
        }
        (rows, bytes) = (rows.saturating_add(group.num_rows() as usize), bytes + own);
        match runs.last_mut() {
            Some(run) if rows <= batch && bytes <= TOGETHER => run.end += 1,
            _ => {
                runs.push(at..at + 1);
                (rows, bytes) = (group.num_rows() as usize, own);
            }
        }
    }
    Ok(runs)
}

/// What the headers of the pages of some row groups say, of the columns that are read.
#[derive(Default)]
pub(super) struct Sizes {
    /// Bytes of the largest, unpacked.
    pub largest: usize,
    /// Bytes of all values once they are read, roughly.
    pub values: usize,
    /// Some are texts with prefixes, which may be any longer than that.
    pub has_prefixes: bool,
    /// Bytes of the decoders of one row group.
    pub decoders: usize,
}

/// Looks at the headers of all pages of the columns that are `read`. `verify`: also at the checksums of those that have one.
///
/// # Errors
/// 117 for pages that lie outside of the file, are damaged, lack rows, or unpack to more than the bounds.
pub(super) fn check_pages(
    file: &ParquetFile,
    groups: &[RowGroupMetaData],
    read: &ProjectionMask,
    verify: bool,
) -> Result<Sizes> {
    let mut sizes = Sizes::default();
    for group in groups {
        let mut decoders = 0;
        for column in columns_of(group, read) {
            let chunk = file.get(range_of(column, file.size)?)?;
            let nested = column.column_descr().max_rep_level() > 0;
            let (mut c, mut largest, mut values, mut of_a_word) = (Compact::new(&chunk), 0, 0usize, 0);
            while !c.bytes.is_empty() {
                let page = Header::read(&mut c)?;
                if verify && page.checksum.is_some_and(|told| told != crc32(page.stored)) {
                    return Err(bad("Page CRC checksum verification failed"));
                }
                largest = page.size.max(largest);
                if page.is_dictionary {
                    of_a_word = page.size / page.values.max(1);
                } else {
                    values = values.saturating_add(page.values);
                    let unpacked = page.size.max(page.values * of_a_word);
                    let beside = page.values * of_nested(column.column_descr());
                    sizes.values = sizes.values.saturating_add(unpacked + beside);
                    sizes.has_prefixes |= page.has_prefixes && fixed_width(column.column_descr()) == 0;
                }
            }
            // The library ends where the pages do, whatever rows the group has.
            if (values as i64) < group.num_rows() {
                return Err(bad(format!("{values} values in a row group of {} rows", group.num_rows())));
            }
            if nested && values > NESTED {
                return Err(bad(format!("arrays of {values} values in one row group")));
            }
            // NULL, and a key of a dictionary, take the whole width once they are read.
            let width = fixed_width(column.column_descr());
            if nested && width > Type::WIDEST_NUMBER && values.saturating_mul(width) > WIDE_NESTED {
                return Err(bad(format!("arrays of {values} values of {width} bytes in one row group")));
            }
            sizes.largest = sizes.largest.max(largest);
            decoders += if matches!(column.compression(), Compression::ZSTD(_)) { ZSTD_DECODERS } else { DECODERS };
        }
        sizes.decoders = sizes.decoders.max(decoders);
    }
    Ok(sizes)
}

/// Where the pages of a column stand in a file of this length.
pub(super) fn range_of(column: &ColumnChunkMetaData, file: usize) -> Result<Range<usize>> {
    let (start, length) = column.byte_range();
    let end = start.checked_add(length).filter(|end| *end <= file as u64);
    Ok(start as usize..end.ok_or_else(|| bad("a column lies outside of the file"))? as usize)
}

/// Bytes of each value of a column whose type says them; else 0.
pub(super) fn fixed_width(column: &ColumnDescriptor) -> usize {
    let is_fixed = column.physical_type() == Physical::FIXED_LEN_BYTE_ARRAY;
    usize::try_from(column.type_length()).ok().filter(|_| is_fixed).unwrap_or(0)
}

/// Bytes of a value that was read, NULL or not; of a text those of its view.
pub(super) fn width(column: &ColumnDescriptor) -> usize {
    match column.physical_type() {
        Physical::BOOLEAN => 1,
        Physical::INT32 | Physical::FLOAT => 4,
        Physical::INT64 | Physical::DOUBLE => 8,
        _ => fixed_width(column).max(16),
    }
}

/// Bytes of an element of an array with its levels and offsets. 0 outside of arrays, where the rows of a batch bound the values.
pub(super) fn of_nested(column: &ColumnDescriptor) -> usize {
    // The library copies decimals into numbers of 128 or 256 bits.
    let copy = match column.converted_type() {
        ConvertedType::DECIMAL if column.type_precision() > 38 || fixed_width(column) > 16 => 32,
        ConvertedType::DECIMAL => 16,
        _ => 0,
    };
    match column.max_rep_level() {
        ..=0 => 0,
        depth => width(column) + copy + 4 * depth as usize,
    }
}

/// A page as it stands in the file.
#[derive(Default)]
pub(super) struct Header<'a> {
    /// Bytes, unpacked.
    pub size: usize,
    values: usize,
    is_dictionary: bool,
    has_prefixes: bool,
    /// CRC-32 of `stored`.
    checksum: Option<u32>,
    /// All bytes behind its header.
    stored: &'a [u8],
    /// Those of its bytes that the codec reads.
    pub packed: &'a [u8],
}

impl<'a> Header<'a> {
    /// Goes on to the next page.
    pub fn read(c: &mut Compact<'a>) -> Result<Header<'a>> {
        let (mut page, mut length, mut levels, mut is_packed) = (Header::default(), 0, [0; 2], true);
        c.fields(Item::root(PAGE_HEADER), |c, id, item| match id {
            1 => match c.size()? {
                kind @ (0 | 2 | 3) => {
                    page.is_dictionary = kind == 2;
                    Ok(())
                }
                // Nobody writes pages of an index, and the library may take what they hold for the next header.
                kind => Err(bad(format!("a page of kind {kind}"))),
            },
            2 => c.size().map(|n| page.size = n),
            3 => c.size().map(|n| length = n),
            4 => c.int().map(|n| page.checksum = Some(n as u32)),
            5 | 7 | 8 => {
                if id == 8 {
                    (levels, is_packed) = ([0; 2], true);
                }
                c.fields(item, |c, field, item| match (id, field) {
                    (_, 1) => c.size().map(|n| page.values = page.values.max(n)),
                    (5, 2) | (8, 4) => c.int().map(|n| page.has_prefixes = n == DELTA_BYTE_ARRAY),
                    (8, 5) => c.size().map(|n| levels[0] = n),
                    (8, 6) => c.size().map(|n| levels[1] = n),
                    (8, 7) => {
                        is_packed = item.is_true();
                        Ok(())
                    }
                    _ => c.skip(item, 0),
                })
            }
            _ => c.skip(item, 0),
        })?;
        if page.size > PAGE || page.is_dictionary && page.values > page.size {
            return Err(bad(format!("a page of {} values in {} bytes", page.values, page.size)));
        }
        page.stored = c.take(length as u64)?;
        page.packed = page.stored.get(levels[0] + levels[1]..).filter(|_| is_packed).unwrap_or_default();
        Ok(page)
    }
}
