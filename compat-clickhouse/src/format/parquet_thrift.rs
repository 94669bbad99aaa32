//! Parquet's metadata, walked without being kept (source: Apache Thrift's compact protocol, parquet.thrift).
//!
//! Invariant: what passes here is read alike by the library. That reads a field by its number whatever type it says to have, and
//! would find other lengths than were checked in one that says another.

use super::parquet_bounds::bad;
use Shape::{Any, Binary, Bool, Byte, Double, Int, List, Struct};
use olly_types::Result;
use olly_types::varint::{take_varint, unzigzag};

/// Deepest nesting, of metadata and of columns.
pub(super) const DEPTH: usize = 100;

/// What a value must be.
#[derive(Clone, Copy)]
pub(super) enum Shape {
    /// A field that the library does not know.
    Any,
    Bool,
    Byte,
    Int,
    Double,
    Binary,
    List(&'static Shape),
    /// The fields from number 1 on.
    Struct(&'static [Shape]),
}

const EMPTY: Shape = Struct(&[]);
const INTS: Shape = List(&Int);
const PAIRS: Shape = List(&Struct(&[Binary, Binary]));
const STATISTICS: Shape = Struct(&[Binary, Binary, Int, Int, Binary, Binary, Bool, Bool, Int]);
const TIME: Shape = Struct(&[Bool, Struct(&[EMPTY; 3])]);
const CIPHER: Shape = Struct(&[Binary, Binary, Bool]);
#[rustfmt::skip]
const LOGICAL: Shape = Struct(&[
    EMPTY, EMPTY, EMPTY, EMPTY, Struct(&[Int, Int]), EMPTY, TIME, TIME, Any, Struct(&[Byte, Bool]),
    EMPTY, EMPTY, EMPTY, EMPTY, EMPTY, Struct(&[Byte]), Struct(&[Binary]), Struct(&[Binary, Int]),
]);
#[rustfmt::skip]
const COLUMN: Shape = Struct(&[
    Int, INTS, List(&Binary), Int, Int, Int, Int, PAIRS, Int, Int,
    Int, STATISTICS, List(&Struct(&[Int; 3])), Int, Int, Struct(&[Int, INTS, INTS]),
    Struct(&[Struct(&[Double; 8]), INTS]),
]);
const KEY: Shape = Struct(&[EMPTY, Struct(&[List(&Binary), Binary])]);
const CHUNK: Shape = Struct(&[Binary, Int, COLUMN, Int, Int, Int, Int, KEY, Binary]);
const GROUP: Shape = Struct(&[List(&CHUNK), Int, Int, List(&Struct(&[Int, Bool, Bool])), Int, Int, Int]);
const ELEMENT: Shape = Struct(&[Int, Int, Int, Binary, Int, Int, Int, Int, Int, LOGICAL]);
const ORDERS: Shape = List(&Struct(&[EMPTY]));
pub(super) const FILE: Shape =
    Struct(&[Int, List(&ELEMENT), Int, List(&GROUP), PAIRS, Binary, ORDERS, Struct(&[CIPHER; 2]), Binary]);
const DATA: Shape = Struct(&[Int, Int, Int, Int, STATISTICS]);
const DATA_2: Shape = Struct(&[Int, Int, Int, Int, Int, Int, Bool, STATISTICS]);
pub(super) const PAGE_HEADER: Shape = Struct(&[Int, Int, Int, Int, DATA, EMPTY, Struct(&[Int, Int, Bool]), DATA_2]);

/// A value that was not read yet: the type that it says, and what it must be.
#[derive(Clone, Copy)]
pub(super) struct Item {
    ty: u8,
    shape: Shape,
}

impl Item {
    /// The struct that some bytes begin with.
    pub fn root(shape: Shape) -> Item {
        Item { ty: 12, shape }
    }

    fn new(ty: u8, shape: Shape) -> Result<Item> {
        match (shape, ty) {
            (Any, _) | (Bool, 1 | 2) | (Byte, 3) | (Int, 4..=6) | (Double, 7) => Ok(Item { ty, shape }),
            (Binary, 8) | (List(_), 9 | 10) | (Struct(_), 12) => Ok(Item { ty, shape }),
            _ => Err(bad(format!("type {ty} in the place of another in the metadata"))),
        }
    }

    /// A boolean field has its value in its type.
    pub fn is_true(self) -> bool {
        self.ty == 1
    }
}

/// Bytes of the compact protocol.
pub(super) struct Compact<'a> {
    pub bytes: &'a [u8],
    /// How many were passed.
    pub structs: usize,
}

impl<'a> Compact<'a> {
    pub fn new(bytes: &'a [u8]) -> Compact<'a> {
        Compact { bytes, structs: 0 }
    }

    pub fn take(&mut self, n: u64) -> Result<&'a [u8]> {
        let parts = usize::try_from(n).ok().and_then(|n| self.bytes.split_at_checked(n));
        let (taken, rest) = parts.ok_or_else(|| bad("the data is shorter than it says"))?;
        self.bytes = rest;
        Ok(taken)
    }

    fn byte(&mut self) -> Result<u8> {
        Ok(self.take(1)?.first().copied().unwrap_or(0))
    }

    pub fn varint(&mut self) -> Result<u64> {
        take_varint(|| self.byte())?.ok_or_else(|| bad("a number of more than 10 bytes"))
    }

    pub fn int(&mut self) -> Result<i64> {
        self.varint().map(unzigzag)
    }

    /// A number of 32 bits that is not negative: the library would cut a longer one.
    pub fn size(&mut self) -> Result<usize> {
        let n = self.int()?;
        if (0..=i64::from(i32::MAX)).contains(&n) { Ok(n as usize) } else { Err(bad(format!("a size of {n}"))) }
    }

    pub fn binary(&mut self) -> Result<&'a [u8]> {
        let n = self.varint()?;
        self.take(n)
    }

    /// What a list's elements are, and their number; each takes a byte at least.
    pub fn list(&mut self, list: Item) -> Result<(Item, u64)> {
        let head = self.byte()?;
        let n = if head >> 4 == 15 { self.varint()? } else { u64::from(head >> 4) };
        if n > self.bytes.len() as u64 {
            return Err(bad(format!("a list of {n} elements is longer than the metadata")));
        }
        // The library skips them as if they took no bytes; no footer or header has any.
        if n > 0 && matches!(head & 15, 1 | 2) {
            return Err(bad("a list of booleans in the metadata"));
        }
        let shape = match list.shape {
            List(shape) if n > 0 => *shape,
            _ => Any,
        };
        Ok((Item::new(head & 15, shape)?, n))
    }

    /// The fields of a struct; `field` takes the value of each.
    pub fn fields(&mut self, of: Item, mut field: impl FnMut(&mut Self, i16, Item) -> Result<()>) -> Result<()> {
        let shapes: &[Shape] = if let Struct(shapes) = of.shape { shapes } else { &[] };
        let mut id = 0i16;
        self.structs += 1;
        loop {
            let head = self.byte()?;
            if head & 15 == 0 {
                return Ok(());
            }
            let next = if head >> 4 == 0 { self.int()? } else { i64::from(id) + i64::from(head >> 4) };
            id = i16::try_from(next).map_err(|_| bad(format!("field {next} in the metadata")))?;
            let shape = usize::try_from(next - 1).ok().and_then(|at| shapes.get(at)).copied().unwrap_or(Any);
            field(self, id, Item::new(head & 15, shape)?)?;
        }
    }

    pub fn skip(&mut self, item: Item, depth: usize) -> Result<()> {
        if depth > DEPTH {
            return Err(bad("the metadata is nested too deeply"));
        }
        match item.ty {
            1 | 2 => Ok(()),
            3 => self.take(1).map(|_| ()),
            4..=6 => self.varint().map(|_| ()),
            7 => self.take(8).map(|_| ()),
            8 => self.binary().map(|_| ()),
            9 | 10 => {
                let (element, n) = self.list(item)?;
                (0..n).try_for_each(|_| self.skip(element, depth + 1))
            }
            12 => self.fields(item, |c, _, field| c.skip(field, depth + 1)),
            ty => Err(bad(format!("type {ty} in the metadata"))),
        }
    }
}
