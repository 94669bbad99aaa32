//! `LIKE … ESCAPE`: its patterns written with the usual escape character, so that nothing else needs to know of another.

use super::num::illegal;
use super::text::{Texts, build};
use super::{Arg, Call};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

pub(super) fn pattern_type(args: &[Arg]) -> Result<Type> {
    // ClickHouse takes no FixedString; stored views may have a constant one.
    let is_text = |a: &Arg| a.ty == Type::String || a.ty.is_string() && a.constant.is_some();
    if let Some(other) = args.iter().find(|a| !is_text(a)) {
        return Err(illegal(&other.ty, "like"));
    }
    match &args[1].constant {
        None => Err(Error::new(Code::IllegalColumn, "The ESCAPE argument of LIKE must be constant")),
        Some(Value::Bytes(escape)) if escape.len() != 1 => {
            Err(Error::new(Code::BadArguments, "The ESCAPE argument of LIKE must be a single ASCII character"))
        }
        Some(_) => Ok(Type::String),
    }
}

pub(super) fn usual_pattern(call: &Call<'_>) -> Result<ArrayRef> {
    let (patterns, escapes) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    build(call.rows, |row, out| {
        let (pattern, escape) = (patterns.get(row), escapes.get(row).first());
        let mut bytes = pattern.iter();
        while let Some(b) = bytes.next() {
            if Some(b) != escape {
                out.extend(std::iter::repeat_n(*b, if *b == b'\\' { 2 } else { 1 }));
                continue;
            }
            match bytes.next() {
                Some(next @ (b'%' | b'_' | b'\\')) => out.extend([b'\\', *next]),
                Some(next) if next == b => out.push(*next),
                _ => {
                    let text =
                        format!("Invalid escape sequence in LIKE pattern '{}'", String::from_utf8_lossy(pattern));
                    return Err(Error::new(Code::CannotParseEscapeSequence, text));
                }
            }
        }
        Ok(())
    })
}
