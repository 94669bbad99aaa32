//! Functions of bitmaps: sets of integers as groupBitmap's states hold them (`agg::bitmap_set`).

use super::array::{flat, item, list_of, lists};
use super::coerce::coerce;
use super::num::{Native, array, flags, illegal, int_shape, natives, vals};
use super::state_column::{StateColumn, each, states};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::agg::bitmap;
use crate::agg::bitmap_set::{Bitmap, largest};
use crate::expr::meter;
use crate::with_native;
use arrow::array::{ArrayRef, ListArray};
use olly_types::ty::StateOf;
use olly_types::{Code, Error, Result, Type};
use std::borrow::Cow;
use std::sync::Arc;

const BASE: Function = Function { family: Family::Bit, arity: (1, 1), ..FUNCTION };

/// What a bitmap is: a number of it.
macro_rules! number {
    ($name:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(bitmap)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(bitmapBuild([1, 2, 3]))")],
            infer: |a| member(a, 0, $name).map(|_| Type::UInt64),
            eval: |c| {
                let (sets, largest) = (sets(c, 0)?, largest(&element(&c.types[0], $name)?));
                let f: fn(&Bitmap, u64) -> u64 = $f;
                Ok(array(each(c.rows, |row| Ok(f(&*sets.get(row)?, largest)))?))
            },
            ..BASE
        }
    };
}

/// Whether two bitmaps are so.
macro_rules! test {
    ($name:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            arity: (2, 2),
            syntax: concat!($name, "(a, b)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(bitmapBuild([1, 2, 3]), bitmapBuild([2, 3]))")],
            infer: |a| of_one_type(a, $name).map(|()| Type::UInt8),
            eval: |c| {
                let (a, b) = (sets(c, 0)?, sets(c, 1)?);
                let f: fn(&Bitmap, &Bitmap) -> bool = $f;
                Ok(flags(each(c.rows, |row| Ok(f(&*a.get(row)?, &*b.get(row)?)))?))
            },
            ..BASE
        }
    };
}

/// A bitmap of two.
macro_rules! both {
    ($name:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            arity: (2, 2),
            syntax: concat!($name, "(a, b)"),
            description: $doc,
            examples: &[concat!("SELECT bitmapToArray(", $name, "(bitmapBuild([1, 2, 3]), bitmapBuild([3, 4, 5])))")],
            infer: |a| of_one_type(a, $name).map(|()| a[0].ty.clone()),
            eval: |c| {
                let (a, b) = (sets(c, 0)?, sets(c, 1)?);
                let f: fn(Bitmap, Cow<'_, Bitmap>) -> Result<Bitmap> = $f;
                bitmaps(c.rows, |row| f(a.get(row)?.into_owned(), b.get(row)?))
            },
            ..BASE
        }
    };
}

/// How many integers it has.
macro_rules! count {
    ($name:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            arity: (2, 2),
            syntax: concat!($name, "(a, b)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(bitmapBuild([1, 2, 3]), bitmapBuild([3, 4, 5]))")],
            infer: |a| of_one_type(a, $name).map(|()| Type::UInt64),
            eval: |c| {
                let (a, b) = (sets(c, 0)?, sets(c, 1)?);
                let f: fn(usize, usize, usize) -> usize = $f;
                let counted = each(c.rows, |row| {
                    let (a, b) = (a.get(row)?, b.get(row)?);
                    Ok(f(a.len(), b.len(), shared(&a, &b)) as u64)
                });
                Ok(array(counted?))
            },
            ..BASE
        }
    };
}

/// A part of a bitmap, which two unsigned integers choose.
macro_rules! part {
    ($name:literal, $args:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            arity: (3, 3),
            syntax: concat!($name, $args),
            description: $doc,
            examples: &[concat!("SELECT bitmapToArray(", $name, "(bitmapBuild([1, 2, 3, 4, 5]), 2, 4))")],
            infer: |a| {
                member(a, 0, $name)?;
                match a[1..].iter().find(|a| !is_unsigned(&a.ty)) {
                    Some(other) => Err(illegal(&other.ty, $name)),
                    None => Ok(a[0].ty.clone()),
                }
            },
            eval: |c| {
                let (sets, a, b) = (sets(c, 0)?, vals::<u64>(c, 1)?, vals::<u64>(c, 2)?);
                let f: fn(&Bitmap, u64, u64) -> Result<Bitmap> = $f;
                bitmaps(c.rows, |row| f(&*sets.get(row)?, a.get(row), b.get(row)))
            },
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "bitmapBuild",
        syntax: "bitmapBuild(array)",
        description: "The bitmap of an array's integers.",
        examples: &["SELECT bitmapCardinality(bitmapBuild([1, 2, 2]))"],
        infer: |a| {
            let item = item(&a[0].ty, "bitmapBuild")?.without_low_cardinality().clone();
            int_shape(&item).ok_or_else(|| illegal(&a[0].ty, "bitmapBuild"))?;
            Ok(Type::AggregateFunction(Arc::new(StateOf::new("groupBitmap", &[], &[item]))))
        },
        eval: |c| {
            let item = item(&c.types[0], "bitmapBuild")?;
            let (plain, list) = (item.without_low_cardinality(), list_of(c, 0)?);
            let (items, largest) = (natives::<u64>(&coerce(&flat(&list), &item, plain)?)?, largest(plain));
            bitmaps(c.rows, |row| Bitmap::of(row_of(&list, &items, row).iter().map(|v| v & largest)))
        },
        ..BASE
    },
    Function {
        name: "bitmapToArray",
        syntax: "bitmapToArray(bitmap)",
        description: "The integers of a bitmap.",
        examples: &["SELECT bitmapToArray(bitmapBuild([1, 2, 3]))"],
        infer: |a| member(a, 0, "bitmapToArray").map(Type::array),
        eval: |c| {
            let (sets, ty) = (sets(c, 0)?, element(&c.types[0], "bitmapToArray")?);
            let (mut lengths, mut items) = (Vec::with_capacity(c.rows), Vec::new());
            for row in 0..c.rows {
                let values = sets.get(row)?.values();
                meter::before_growth(items.len() + values.len(), items.capacity(), 8)?;
                lengths.push(values.len());
                items.extend(values);
            }
            let items = with_native!(ty, T => Ok(array(items.into_iter().map(T::of_u64).collect::<Vec<T>>())))?;
            lists(c.result, lengths, items)
        },
        ..BASE
    },
    number!("bitmapCardinality", "Number of integers.", |set, _| set.len() as u64),
    number!(
        "bitmapMin",
        "The smallest integer, those of signed types taken as unsigned; the largest of 32 or 64 bits where there is none.",
        |set, largest| set.iter().min().unwrap_or(largest.max(u64::from(u32::MAX)))
    ),
    number!(
        "bitmapMax",
        "The largest integer, those of signed types taken as unsigned; 0 where there is none.",
        |set, _| set.iter().max().unwrap_or(0)
    ),
    Function {
        name: "bitmapContains",
        arity: (2, 2),
        syntax: "bitmapContains(bitmap, x)",
        description: "Whether the bitmap has an integer, those of signed types taken as unsigned.",
        examples: &["SELECT bitmapContains(bitmapBuild([1, 2, 3]), 2)"],
        infer: |a| {
            member(a, 0, "bitmapContains")?;
            int_shape(&a[1].ty).map(|_| Type::UInt8).ok_or_else(|| illegal(&a[1].ty, "bitmapContains"))
        },
        eval: |c| {
            let (sets, x) = (sets(c, 0)?, vals::<u64>(c, 1)?);
            Ok(flags(each(c.rows, |row| Ok(sets.get(row)?.contains(x.get(row))))?))
        },
        ..BASE
    },
    test!("bitmapHasAll", "Whether the first bitmap has all integers of the second one.", |a, b| {
        shared(a, b) == b.len()
    }),
    test!("bitmapHasAny", "Whether the two bitmaps have an integer in common.", |a, b| shared(a, b) > 0),
    both!("bitmapAnd", "The integers of both bitmaps.", |mut a, b| {
        a.intersect(&b);
        Ok(a)
    }),
    both!("bitmapOr", "The integers of either bitmap.", |mut a, b| { a.unite(b.into_owned()).map(|()| a) }),
    both!("bitmapXor", "The integers that one of the two bitmaps has.", |mut a, b| { a.differ(&b).map(|()| a) }),
    both!("bitmapAndnot", "The integers that only the first bitmap has.", |mut a, b| {
        a.subtract(&b);
        Ok(a)
    }),
    count!("bitmapAndCardinality", "Number of integers of both bitmaps.", |_, _, shared| shared),
    count!("bitmapOrCardinality", "Number of integers of either bitmap.", |a, b, shared| a + b - shared),
    count!("bitmapXorCardinality", "Number of integers that one of the two bitmaps has.", |a, b, shared| {
        a + b - 2 * shared
    }),
    count!("bitmapAndnotCardinality", "Number of integers that only the first bitmap has.", |a, _, shared| a - shared),
    part!(
        "bitmapSubsetInRange",
        "(bitmap, start, end)",
        "The integers from start on that are below end.",
        |set, start, end| { Bitmap::of(set.values().into_iter().filter(|v| (start..end).contains(v))) }
    ),
    part!(
        "bitmapSubsetLimit",
        "(bitmap, start, limit)",
        "The integers from start on, the smallest ones where there are more than the limit.",
        |set, start, limit| set.smallest(start, limit)
    ),
    part!(
        "subBitmap",
        "(bitmap, offset, limit)",
        "The integers by ascending value, without the first ones, up to the limit.",
        |set, offset, limit| {
            let mut values = set.values();
            values.sort_unstable();
            let [offset, limit] = [offset, limit].map(|n| usize::try_from(n).unwrap_or(usize::MAX));
            Bitmap::of(values.into_iter().skip(offset).take(limit))
        }
    ),
    Function {
        name: "bitmapTransform",
        arity: (3, 3),
        syntax: "bitmapTransform(bitmap, from, to)",
        description: "The bitmap with the integers of one array replaced by those of another, one after the other.",
        examples: &["SELECT bitmapToArray(bitmapTransform(bitmapBuild([1, 2, 3]), [1, 2], [10, 20]))"],
        infer: |a| {
            member(a, 0, "bitmapTransform")?;
            match a[1..].iter().find(|a| !matches!(&a.ty, Type::Array(t) if is_unsigned(t))) {
                Some(other) => Err(illegal(&other.ty, "bitmapTransform")),
                None => Ok(a[0].ty.clone()),
            }
        },
        eval: transform,
        plain_inside: true,
        ..BASE
    },
];

fn is_unsigned(ty: &Type) -> bool {
    int_shape(ty).is_some_and(|(signed, _)| !signed)
}

/// The type of a bitmap's integers.
fn element(ty: &Type, name: &str) -> Result<Type> {
    bitmap::item(ty).filter(|t| int_shape(t).is_some()).ok_or_else(|| illegal(ty, name))
}

fn member(args: &[Arg], i: usize, name: &str) -> Result<Type> {
    element(&args[i].ty, name)
}

fn of_one_type(args: &[Arg], name: &str) -> Result<()> {
    let (a, b) = (member(args, 0, name)?, member(args, 1, name)?);
    if a == b {
        return Ok(());
    }
    let text = format!("The nested type in bitmaps must be the same, but one is {a}, and the other is {b}");
    Err(Error::new(Code::IllegalTypeOfArgument, text))
}

/// An argument's bitmaps.
fn sets(call: &Call<'_>, i: usize) -> Result<StateColumn<Bitmap>> {
    StateColumn::of(call, i, Bitmap::read)
}

/// A column of bitmaps.
fn bitmaps(rows: usize, mut f: impl FnMut(usize) -> Result<Bitmap>) -> Result<ArrayRef> {
    states(rows, |row, out| {
        f(row)?.save(false, out);
        Ok(())
    })
}

/// Number of integers of both.
fn shared(a: &Bitmap, b: &Bitmap) -> usize {
    let (short, long) = if a.len() < b.len() { (a, b) } else { (b, a) };
    short.iter().filter(|v| long.contains(*v)).count()
}

/// What of a list's flattened items belongs to a row.
fn row_of<'a>(list: &ListArray, items: &'a [u64], row: usize) -> &'a [u64] {
    let offsets = list.value_offsets();
    let at = |i: usize| (offsets[i] - offsets[0]) as usize;
    &items[at(row)..at(row + 1)]
}

fn transform(call: &Call<'_>) -> Result<ArrayRef> {
    let (sets, largest) = (sets(call, 0)?, largest(&element(&call.types[0], "bitmapTransform")?));
    let (from, to) = (list_of(call, 1)?, list_of(call, 2)?);
    let (froms, tos) = (natives::<u64>(&flat(&from))?, natives::<u64>(&flat(&to))?);
    bitmaps(call.rows, |row| {
        let (from, to) = (row_of(&from, &froms, row), row_of(&to, &tos, row));
        if from.len() != to.len() {
            return Err(Error::new(Code::BadArguments, "From array size and to array size mismatch"));
        }
        let pairs = || from.iter().copied().zip(to.iter().copied()).filter(|(from, to)| from != to);
        if let Some((_, to)) = pairs().find(|(_, to)| *to > largest) {
            let text =
                format!("Replacement value {to} does not fit into the bitmap element type, the maximum is {largest}");
            return Err(Error::new(Code::BadArguments, text));
        }
        let mut set = sets.get(row)?.into_owned();
        set.replace(pairs());
        Ok(set)
    })
}
