//! What Parquet's metadata claims, looked at before the library makes room for it: lengths of lists, depth of the schema, sizes of
//! pages (source: Apache Thrift's compact protocol, parquet.thrift).
//!
//! Invariant: nothing here allocates by a number that was read.

use olly_types::{Code, Error, Result, Type, limits};
use parquet::file::metadata::ParquetMetaData;
use parquet::schema::types::ColumnDescriptor;

/// Largest footer.
const FOOTER: usize = 16 << 20;
/// Deepest nesting of columns.
const DEPTH: usize = 100;
/// Largest page, unpacked.
const PAGE: i64 = 64 << 20;
/// Most that the pages that are read side by side may unpack to.
const PAGES: i64 = 256 << 20;
/// Values of arrays in one column of a row group: a single row may have all of them.
const NESTED: i64 = 1 << 27;

const MAGIC: &[u8] = b"PAR1";

// Types of the compact protocol.
const TRUE: u8 = 1;
const FALSE: u8 = 2;
const INT8: u8 = 3;
const INT32: u8 = 5;
const LIST: u8 = 9;
const STRUCT: u8 = 12;

pub(super) fn bad(e: impl std::fmt::Display) -> Error {
    Error::new(Code::IncorrectData, format!("Error while reading Parquet data: {e}"))
}

/// Bytes of the compact protocol.
struct Compact<'a> {
    bytes: &'a [u8],
}

impl Compact<'_> {
    fn take(&mut self, n: u64) -> Result<()> {
        let rest = usize::try_from(n).ok().and_then(|n| self.bytes.get(n..));
        self.bytes = rest.ok_or_else(|| bad("the metadata is shorter than it says"))?;
        Ok(())
    }

    fn byte(&mut self) -> Result<u8> {
        let first = self.bytes.first().copied().unwrap_or(0);
        self.take(1)?;
        Ok(first)
    }

    fn varint(&mut self) -> Result<u64> {
        let mut n = 0u64;
        for shift in 0..10 {
            let b = self.byte()?;
            n |= u64::from(b & 0x7f).checked_shl(7 * shift).unwrap_or(0);
            if b & 0x80 == 0 {
                return Ok(n);
            }
        }
        Err(bad("a number of more than 10 bytes"))
    }

    fn int(&mut self) -> Result<i64> {
        let n = self.varint()?;
        Ok((n >> 1) as i64 ^ -((n & 1) as i64))
    }

    /// The type and number of a list's elements, each of which takes a byte at least.
    fn list(&mut self) -> Result<(u8, u64)> {
        let head = self.byte()?;
        let n = if head >> 4 == 15 { self.varint()? } else { u64::from(head >> 4) };
        if n > self.bytes.len() as u64 {
            return Err(bad(format!("a list of {n} elements is longer than the metadata")));
        }
        Ok((head & 15, n))
    }

    /// The fields of a struct; `field` takes the value of each.
    fn fields(&mut self, mut field: impl FnMut(&mut Self, i64, u8) -> Result<()>) -> Result<()> {
        let mut id = 0i64;
        loop {
            let head = self.byte()?;
            if head == 0 {
                return Ok(());
            }
            id = if head >> 4 == 0 { self.int()? } else { id.saturating_add(i64::from(head >> 4)) };
            field(self, id, head & 15)?;
        }
    }

    fn skip(&mut self, ty: u8, depth: usize) -> Result<()> {
        if depth > DEPTH {
            return Err(bad("the metadata is nested too deeply"));
        }
        match ty {
            TRUE | FALSE => Ok(()),
            INT8 => self.take(1),
            4..=6 => self.varint().map(|_| ()),
            7 => self.take(8),
            8 => {
                let n = self.varint()?;
                self.take(n)
            }
            LIST | 10 => {
                let (ty, n) = self.list()?;
                // Booleans take a byte in lists.
                let ty = if ty == TRUE || ty == FALSE { INT8 } else { ty };
                (0..n).try_for_each(|_| self.skip(ty, depth + 1))
            }
            STRUCT => self.fields(|c, _, ty| c.skip(ty, depth + 1)),
            ty => Err(bad(format!("type {ty} in the metadata"))),
        }
    }
}

/// Looks at a file's footer.
///
/// # Errors
/// 117 for what is no Parquet file, and for metadata whose numbers cannot be.
pub(super) fn check_footer(file: &[u8]) -> Result<()> {
    let tail = file.len().checked_sub(8).and_then(|at| file.get(at..)).filter(|_| file.starts_with(MAGIC));
    let tail = tail.filter(|t| t.ends_with(MAGIC)).ok_or_else(|| bad("not a Parquet file"))?;
    let length = tail.first_chunk::<4>().map_or(0, |n| u32::from_le_bytes(*n)) as usize;
    let end = file.len() - 8;
    let footer = end.checked_sub(length).filter(|_| length <= FOOTER).and_then(|from| file.get(from..end));
    let mut c = Compact { bytes: footer.ok_or_else(|| bad(format!("a footer of {length} bytes")))? };
    // For each open group of the schema, the children that are still to come.
    let mut open: Vec<i64> = Vec::new();
    c.fields(|c, id, ty| match (id, ty) {
        (2, LIST) => {
            let (_, n) = c.list()?;
            if n > 16 * limits::COLUMNS {
                return Err(bad(format!("a schema of {n} elements")));
            }
            (0..n).try_for_each(|_| {
                let mut children = 0;
                c.fields(|c, id, ty| {
                    if (id, ty) != (5, INT32) {
                        return c.skip(ty, 0);
                    }
                    children = c.int()?;
                    Ok(())
                })?;
                while open.last() == Some(&0) {
                    open.pop();
                }
                if let Some(left) = open.last_mut() {
                    *left -= 1;
                }
                if children > 0 {
                    open.push(children);
                }
                if open.len() > DEPTH { Err(bad("columns are nested too deeply")) } else { Ok(()) }
            })
        }
        (4, LIST) => {
            let (ty, n) = c.list()?;
            if n > i16::MAX as u64 {
                return Err(bad(format!("{n} row groups")));
            }
            (0..n).try_for_each(|_| c.skip(ty, 0))
        }
        _ => c.skip(ty, 0),
    })
}

/// Looks at the headers of all pages; gives the most memory that those of one row group take side by side.
///
/// # Errors
/// 117 for pages that lie outside of the file, or unpack to more than the bounds.
pub(super) fn check_pages(file: &[u8], metadata: &ParquetMetaData) -> Result<usize> {
    let mut most = 0;
    for group in metadata.row_groups() {
        let mut side_by_side = 0;
        for column in group.columns() {
            let (start, length) = column.byte_range();
            let range = usize::try_from(start).ok().zip(usize::try_from(start.saturating_add(length)).ok());
            let chunk = range
                .and_then(|(from, to)| file.get(from..to))
                .ok_or_else(|| bad("a column lies outside of the file"))?;
            let nested = column.column_descr().max_rep_level() > 0;
            let (mut c, mut largest, mut values) = (Compact { bytes: chunk }, 0, 0i64);
            while !c.bytes.is_empty() {
                let (size, packed, n) = page(&mut c)?;
                largest = largest.max(size);
                values = values.saturating_add(n);
                c.take(packed)?;
            }
            // Runs of equal values take no bytes; without them there are not many more values than bits.
            if nested && values > NESTED.min((1 << 22) + 64 * chunk.len() as i64) {
                return Err(bad(format!("arrays of {values} values in one row group")));
            }
            // NULL, and a key of a dictionary, take the whole width once they are read.
            let width = fixed_width(column.column_descr());
            if nested && width > Type::WIDEST_NUMBER && values.saturating_mul(width as i64) > PAGES {
                return Err(bad(format!("arrays of {values} values of {width} bytes in one row group")));
            }
            side_by_side += 2 * largest;
        }
        if side_by_side > PAGES {
            return Err(bad(format!("pages that unpack to {side_by_side} bytes, more than {PAGES}")));
        }
        most = most.max(side_by_side);
    }
    Ok(most as usize)
}

/// Bytes of each value of a column whose type says them; else 0.
pub(super) fn fixed_width(column: &ColumnDescriptor) -> usize {
    let is_fixed = column.physical_type() == parquet::basic::Type::FIXED_LEN_BYTE_ARRAY;
    usize::try_from(column.type_length()).ok().filter(|_| is_fixed).unwrap_or(0)
}

/// A page's header: its size unpacked and packed, and its number of values.
fn page(c: &mut Compact<'_>) -> Result<(i64, u64, i64)> {
    let (mut size, mut packed, mut values, mut dictionary) = (0, 0, 0, false);
    c.fields(|c, id, ty| match (id, ty) {
        (2, INT32) => {
            size = c.int()?;
            Ok(())
        }
        (3, INT32) => {
            packed = c.int()?;
            Ok(())
        }
        (5 | 7 | 8, STRUCT) => {
            dictionary = id == 7;
            c.fields(|c, id, ty| {
                if (id, ty) != (1, INT32) {
                    return c.skip(ty, 0);
                }
                values = c.int()?;
                Ok(())
            })
        }
        _ => c.skip(ty, 0),
    })?;
    if !(0..=PAGE).contains(&size) || values < 0 || dictionary && values > size {
        return Err(bad(format!("a page of {values} values in {size} bytes")));
    }
    let packed = u64::try_from(packed).map_err(|_| bad("a page of a negative size"))?;
    Ok((size, packed, values))
}
