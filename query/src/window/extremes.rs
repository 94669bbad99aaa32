//! min, max, argMin, argMax, any and anyLast over frames: which row of the frame has the answer. For the extremes the rows that may
//! still be it are kept in order, each better than those behind it (a monotonic queue), so that every row comes and goes once.

use super::aggregate::{Counted, differs};
use super::places::{NONE, pick};
use super::{LOOK_ROWS, Rows};
use crate::agg::combinator::Resolved;
use crate::expr::meter;
use crate::expr::metered::array_of;
use crate::func::num::{natives, wides};
use crate::with_native;
use arrow::array::{Array, ArrayRef, AsArray, make_array};
use arrow::datatypes::{DataType, Float32Type, Float64Type};
use olly_types::{Result, Type, Value};
use std::collections::VecDeque;

/// Bytes of a text that take as long to compare as a number, about.
const COMPARED: usize = 64;

pub(super) fn compute(
    name: &str,
    args: &[ArrayRef],
    types: &[Type],
    counted: &Counted,
    rows: &Rows<'_>,
    call: &Resolved,
) -> Result<Option<ArrayRef>> {
    let (Some(values), Some(by), Some(ty)) = (args.first(), args.last(), types.last()) else { return Ok(None) };
    // A NaN in a row that was sliced off is no reason to refuse.
    let by = &crate::exec::with_own_elements(by).map_err(crate::expr::internal)?;
    let at = match name {
        "any" | "any_respect_nulls" => first(counted, rows),
        "anyLast" | "anyLast_respect_nulls" => last(counted, rows),
        "min" | "argMin" | "max" | "argMax" => {
            let sought =
                Sought { greatest: matches!(name, "max" | "argMax"), by_blocks: call.block_search().is_some() };
            match least(by, ty, sought, counted, rows)? {
                Some(at) => at,
                None if holds_none(by) => {
                    by_first_element(by, ty, sought, counted, rows)?.ok_or_else(|| differs(name, ty))?
                }
                None => return Ok(None),
            }
        }
        _ => return Ok(None),
    };
    let none = array_of(&[Value::default_of(&call.result)], &call.result)?;
    pick(values, at, &none).map(Some)
}

#[derive(Clone, Copy)]
struct Sought {
    greatest: bool,
    /// Whether the rows that a frame gains, or all where its start has moved, are a block to [`crate::agg::ties`].
    by_blocks: bool,
}

/// Whether nested values hold NULL or NaN, which ClickHouse compares in one way row by row and in another one in a block.
fn holds_none(values: &ArrayRef) -> bool {
    values.null_count() > 0
        || match values.data_type() {
            DataType::Float32 => values.as_primitive::<Float32Type>().values().iter().any(|f| f.is_nan()),
            DataType::Float64 => values.as_primitive::<Float64Type>().values().iter().any(|f| f.is_nan()),
            _ => values.to_data().child_data().iter().any(|inner| holds_none(&make_array(inner.clone()))),
        }
}

/// As [`least`] of tuples such as (time, value), where the first element alone decides in every frame: what the others hold is
/// then never compared.
fn by_first_element(
    by: &ArrayRef,
    ty: &Type,
    sought: Sought,
    counted: &Counted,
    rows: &Rows<'_>,
) -> Result<Option<Vec<u32>>> {
    let (Type::Tuple(elements), Some(tuples)) = (ty, by.as_struct_opt()) else { return Ok(None) };
    let (Some((_, ty)), Some(keys)) = (elements.first(), tuples.columns().first()) else { return Ok(None) };
    if !(ty.is_integer() || ty.is_temporal()) {
        return Ok(None);
    }
    // The first and the last row with the best key are one where no other has it.
    let keys = wides(keys)?;
    let placed = |step: i64| {
        let keys: Vec<(i128, i64)> = keys.iter().zip(0i64..).map(|(key, row)| (*key, row * step)).collect();
        queue(&keys, 0, sought, counted, rows)
    };
    let (one, other) = (placed(1)?, placed(-1)?);
    Ok((one == other).then_some(one))
}

/// Of each frame the first row that counts.
fn first(counted: &Counted, rows: &Rows<'_>) -> Vec<u32> {
    let frames = rows.frames.start.iter().zip(&rows.frames.end);
    if counted.rows.is_none() {
        return frames.map(|(start, end)| if start < end { *start } else { NONE }).collect();
    }
    let mut at = 0;
    let search = frames.map(|(start, end)| {
        at = at.max(*start);
        while at < *end && !counted.has(at as usize) {
            at += 1;
        }
        if at < *end { at } else { NONE }
    });
    search.collect()
}

/// Of each frame the last row that counts.
fn last(counted: &Counted, rows: &Rows<'_>) -> Vec<u32> {
    let frames = rows.frames.start.iter().zip(&rows.frames.end);
    // The last one so far, and the rows that were looked at.
    let (mut found, mut seen) = (NONE, 0);
    let search = frames.map(|(start, end)| {
        let from = seen.max(*start);
        if let Some(row) = (from..*end).rev().find(|row| counted.has(*row as usize)) {
            found = row;
        }
        seen = seen.max(*end);
        if found != NONE && found >= *start && found < *end { found } else { NONE }
    });
    search.collect()
}

/// Of each frame the row with the least value, or the greatest. None for types that are not compared as numbers or bytes.
fn least(by: &ArrayRef, ty: &Type, sought: Sought, counted: &Counted, rows: &Rows<'_>) -> Result<Option<Vec<u32>>> {
    Ok(Some(match ty {
        Type::Array(_) | Type::Map(..) | Type::Tuple(_) | Type::Nothing => return Ok(None),
        Type::Decimal(..) => queue(&wides(by)?, 0, sought, counted, rows)?,
        _ => match by.data_type() {
            DataType::BinaryView => {
                let texts = by.as_binary_view();
                let texts: Vec<&[u8]> = (0..texts.len()).map(|i| texts.value(i)).collect();
                queue(&texts, texts.iter().map(|text| text.len()).max().unwrap_or(0), sought, counted, rows)?
            }
            DataType::FixedSizeBinary(_) => {
                let texts = by.as_fixed_size_binary();
                queue(&(0..by.len()).map(|i| texts.value(i)).collect::<Vec<&[u8]>>(), 0, sought, counted, rows)?
            }
            _ => with_native!(ty, T => queue(&natives::<T>(by)?, 0, sought, counted, rows))?,
        },
    }))
}

/// `longest`: the bytes of the longest text, which all rows may share.
fn queue<T: PartialOrd>(
    values: &[T],
    longest: usize,
    sought: Sought,
    counted: &Counted,
    rows: &Rows<'_>,
) -> Result<Vec<u32>> {
    // NaN gives way to every number, and to no other NaN.
    let nan = |v: &T| v.partial_cmp(v).is_none();
    let better = |a: u32, b: u32| {
        let (a, b) = (&values[a as usize], &values[b as usize]);
        if sought.greatest { a > b || nan(b) && !nan(a) } else { a < b || nan(b) && !nan(a) }
    };
    let mut out = Vec::with_capacity(rows.len());
    let mut best: VecDeque<u32> = VecDeque::new();
    let (mut seen, mut compared) = (0, meter::Comparisons::default());
    for (i, (start, end)) in rows.frames.start.iter().zip(&rows.frames.end).enumerate() {
        for row in seen.max(*start)..*end {
            if counted.has(row as usize) {
                compared.add(1 + longest / COMPARED)?;
                while best.back().is_some_and(|last| better(row, *last)) {
                    best.pop_back();
                }
                best.push_back(row);
            }
        }
        let block = if i > 0 && rows.frames.start[i - 1] == *start { seen.max(*start) } else { *start };
        seen = seen.max(*end);
        while best.front().is_some_and(|first| first < start) {
            best.pop_front();
        }
        out.push(match best.front().copied() {
            None => NONE,
            Some(first) if !sought.by_blocks || first == block => first,
            Some(first) if first < block => out[i - 1],
            Some(first) => best[best.partition_point(|row| !better(first, *row)) - 1],
        });
        if i % LOOK_ROWS == 0 {
            meter::tick()?;
        }
    }
    Ok(out)
}
