//! Bytes in function bodies: string arguments read row by row, string results built.

use super::{Arg, Call, Column};
use crate::expr::meter;
use arrow::array::{Array, ArrayRef, AsArray, BinaryViewArray, FixedSizeBinaryArray};
use memchr::memmem::Finder;
use olly_types::views::TextColumn;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// A String or FixedString argument; an Enum's values are its names.
pub struct Texts {
    values: Values,
    constant: bool,
}

enum Values {
    Views(BinaryViewArray),
    Fixed(FixedSizeBinaryArray),
}

impl Texts {
    pub fn of(call: &Call<'_>, i: usize) -> Result<Texts> {
        let (mut array, constant) = match call.args.get(i) {
            Some(Column::Array(a)) => (Arc::clone(a), false),
            Some(Column::Const(a)) => (Arc::clone(a), true),
            _ => return Err(Error::new(Code::LogicalError, format!("argument {i} is missing"))),
        };
        if let Some(ty) = call.types.get(i).filter(|t| t.is_enum()) {
            array = super::coerce::coerce(&array, ty, &Type::String)?;
        }
        Ok(Texts { constant, ..Texts::of_column(&array)? })
    }
    /// Of a carrier of String or FixedString.
    pub fn of_column(array: &ArrayRef) -> Result<Texts> {
        let values = match (array.as_binary_view_opt(), array.as_fixed_size_binary_opt()) {
            (Some(views), _) => Values::Views(views.clone()),
            (_, Some(fixed)) => Values::Fixed(fixed.clone()),
            _ => return Err(super::num::not_of(array.data_type(), "a string")),
        };
        Ok(Texts { values, constant: false })
    }
    /// Bytes of all its texts: about what a result takes that is much like them.
    pub fn bytes(&self) -> usize {
        match &self.values {
            Values::Views(a) => a.lengths().map(|l| l as usize).sum(),
            Values::Fixed(a) => a.len() * a.value_length() as usize,
        }
    }
    pub fn is_const(&self) -> bool {
        self.constant
    }
    /// Whether the text of each of so many rows contains the needle.
    pub fn containing(&self, needle: &Finder<'_>, rows: usize) -> Vec<bool> {
        let at_once = match &self.values {
            Values::Views(texts) if texts.len() == rows => olly_types::search::containing(texts, needle),
            _ => None,
        };
        at_once.unwrap_or_else(|| (0..rows).map(|row| needle.find(self.get(row)).is_some()).collect())
    }
    #[inline]
    pub fn get(&self, row: usize) -> &[u8] {
        let row = if self.constant { 0 } else { row };
        match &self.values {
            Values::Views(a) => a.value(row),
            Values::Fixed(a) => a.value(row),
        }
    }
}

/// Bytes of a result after which it is asked whether more fit.
const ASK_BYTES: usize = 256 << 10;

/// Bytes of a text from which on each few steps of a search look at the query's end: every one of them may read all of it.
pub const LONG: usize = 64 << 10;

/// Looks at the query's end before the `step`th match in a text is searched, where that may take long.
pub fn tick_in(text: &[u8], step: usize) -> Result<()> {
    if text.len() > LONG && step.is_multiple_of(4) { meter::tick() } else { Ok(()) }
}

/// A String result, one call of `f` per row, appending right behind the rows before it, which it must leave alone. `bytes` are
/// those of all rows, about.
pub fn append(rows: usize, bytes: usize, mut f: impl FnMut(usize, &mut Vec<u8>) -> Result<()>) -> Result<ArrayRef> {
    let mut out = TextColumn::with_capacity(rows, bytes);
    let (mut total, mut asked) = (0usize, 0usize);
    let mut metered = meter::Rows::of_call();
    for row in 0..rows {
        metered.begin()?;
        let text = out.text();
        let start = text.len();
        f(row, text)?;
        total += text.len().saturating_sub(start) + ROW_BYTES;
        out.end()?;
        if total - asked > ASK_BYTES {
            meter::room(total)?;
            asked = total;
        }
    }
    Ok(Arc::new(out.finish()))
}

/// Appends what `f` makes of each byte, sixteen at once. The last sixteen overlap those before: one by one the rest of a line would take
/// as long as all else.
#[inline]
pub fn put_mapped(text: &[u8], out: &mut Vec<u8>, f: impl Fn(&u8) -> u8) {
    let Some(last) = text.last_chunk::<16>() else { return out.extend(text.iter().map(f)) };
    let end = out.len() + text.len();
    for block in text.as_chunks::<16>().0 {
        out.extend_from_slice(&block.map(|b| f(&b)));
    }
    out.truncate(end - last.len());
    out.extend_from_slice(&last.map(|b| f(&b)));
}

/// Each row counts some, so that the query's end is looked at where the results are short too.
const ROW_BYTES: usize = 64;

/// As [`append`], for functions that look at what they wrote: `f` gets a buffer that starts empty.
pub fn build(rows: usize, mut f: impl FnMut(usize, &mut Vec<u8>) -> Result<()>) -> Result<ArrayRef> {
    let mut out = TextColumn::with_capacity(rows, 0);
    let mut buffer = Vec::new();
    let (mut total, mut asked) = (0usize, 0usize);
    // What a row asks for comes on top of the rows before it.
    let mut own = Some(meter::frame());
    let mut metered = meter::Rows::of_call();
    for row in 0..rows {
        metered.begin()?;
        buffer.clear();
        f(row, &mut buffer)?;
        if buffer.len() > ASK_BYTES {
            // It is copied into the result.
            meter::room(buffer.capacity() + buffer.len())?;
        }
        out.push(&buffer)?;
        total += buffer.len() + ROW_BYTES;
        if total - asked > ASK_BYTES {
            drop(own.take());
            meter::room(total + buffer.capacity())?;
            own = Some(meter::frame());
            asked = total;
        }
    }
    Ok(Arc::new(out.finish()))
}

/// At least `width` digits, with zeros in front.
pub fn padded(n: i64, width: usize, out: &mut Vec<u8>) {
    if let (2, 0..100) = (width, n) {
        let n = n as u8;
        return out.extend_from_slice(&[b'0' + n / 10, b'0' + n % 10]);
    }
    if !(0..10i64.pow(width as u32)).contains(&n) {
        return out.extend(format!("{n:0width$}").into_bytes());
    }
    let start = out.len();
    out.resize(start + width, b'0');
    let mut rest = n as u32;
    for digit in out[start..].iter_mut().rev() {
        *digit += (rest % 10) as u8;
        rest /= 10;
    }
}

/// Asks within a long row whether its result may grow on; `asked` is the buffer's length when that was last asked, at first that
/// at which the row began.
#[inline]
pub fn ask(out: &[u8], asked: &mut usize) -> Result<()> {
    if out.len() - *asked > ASK_BYTES {
        *asked = out.len();
        // A buffer doubles as it grows, and is copied into the result.
        meter::room(out.len().saturating_mul(2))?;
    }
    Ok(())
}

/// A String result of slices.
pub fn slices<'a>(rows: usize, mut f: impl FnMut(usize) -> &'a [u8]) -> Result<ArrayRef> {
    let mut out = TextColumn::with_capacity(rows, 0);
    let (mut total, mut asked) = (0usize, 0usize);
    let mut metered = meter::Rows::of_call();
    for row in 0..rows {
        metered.begin()?;
        let value = f(row);
        out.push(value)?;
        total += value.len() + ROW_BYTES;
        if total - asked > ASK_BYTES {
            meter::room(total)?;
            asked = total;
        }
    }
    Ok(Arc::new(out.finish()))
}

/// Error 43 unless the type is String, FixedString or an Enum, whose names some functions read.
pub fn want_named(ty: &Type, name: &str) -> Result<()> {
    if ty.is_enum() { Ok(()) } else { want_string(ty, name) }
}

/// Error 43 unless the type is String or FixedString.
pub fn want_string(ty: &Type, name: &str) -> Result<()> {
    if ty.is_string() { Ok(()) } else { Err(super::num::illegal(ty, name)) }
}

/// The type of a function whose first argument is a String, and no FixedString (error 43).
pub fn of_string(args: &[Arg], name: &str, result: Type) -> Result<Type> {
    if args[0].ty == Type::String { Ok(result) } else { Err(super::num::illegal(&args[0].ty, name)) }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::func::EvalContext;
    use olly_types::budget::Budget;

    #[test]
    fn a_row_counts_beside_those_before_it_and_its_copy() {
        let run = |limit: u64, rows: usize| {
            let memory = Budget::root(limit);
            let context = EvalContext { memory: Arc::clone(&memory), ..crate::expr::empty_context() };
            let _metered = meter::enter(&context);
            let _frame = meter::frame();
            let built = build(rows, |_, out| {
                out.resize(1 << 20, b'x');
                Ok(())
            });
            built.map(|_| memory.used())
        };
        assert!(run(3 << 20, 1).unwrap() >= 2 << 20, "the row and its copy");
        assert!(run(9 << 20, 6).unwrap() >= 7 << 20, "all rows and the last one's buffer");
        assert_eq!(run(4 << 20, 6).unwrap_err().code, Code::MemoryLimitExceeded);
    }
}
