//! parseDateTime and its kin: times in a notation that a format describes, in MySQL's letters here, in Joda's in `joda`.

use super::calendar::{MONTHS, WEEKDAYS};
use super::cast::OnError;
use super::num::array;
use super::text::Texts;
use super::time_fields::{Fields, Input, century};
use super::{Arg, Call, FUNCTION, Family, Function, Nulls, TimeLetters};
use crate::expr::meter;
use arrow::array::{Array, ArrayRef, PrimitiveArray};
use arrow::datatypes::{Int64Type, UInt32Type};
use olly_types::text::Zone;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const BASE: Function = Function { family: Family::Conversion, arity: (1, 3), ..FUNCTION };

macro_rules! parse {
    ($name:literal, $aliases:expr, $on_error:ident, $what:literal, $example:literal) => {
        Function {
            name: $name,
            aliases: $aliases,
            syntax: concat!($name, "(s[, format[, zone]])"),
            description: concat!($what, "."),
            examples: &[concat!("SELECT ", $name, $example)],
            // The text under a NULL is none that fails.
            nulls: if matches!(OnError::$on_error, OnError::Fail) { Nulls::Own } else { Nulls::Propagate },
            infer: |a| result_of(a, $name, OnError::$on_error),
            eval: |c| evaluate(c, $name, OnError::$on_error),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    parse!(
        "parseDateTime",
        &["TO_UNIXTIME"],
        Fail,
        "DateTime of a text that is as MySQL's format says",
        "('02/Jan/2024', '%d/%b/%Y')"
    ),
    parse!(
        "parseDateTimeOrNull",
        &["str_to_date"],
        Null,
        "DateTime of a text that is as MySQL's format says, NULL where it is not",
        "('x', '%Y')"
    ),
    parse!(
        "parseDateTimeOrZero",
        &[],
        Default,
        "DateTime of a text that is as MySQL's format says, 0 where it is not",
        "('2024', '%Y')"
    ),
    parse!(
        "parseDateTime64",
        &[],
        Fail,
        "DateTime64(6) of a text that is as MySQL's format says",
        "('2024-01-02 03:04:05.6')"
    ),
    parse!(
        "parseDateTime64OrNull",
        &[],
        Null,
        "DateTime64(6) of a text that is as MySQL's format says, NULL where it is not",
        "('x', '%Y')"
    ),
    parse!(
        "parseDateTime64OrZero",
        &[],
        Default,
        "DateTime64(6) of a text that is as MySQL's format says, 0 where it is not",
        "('2024', '%Y')"
    ),
    parse!(
        "parseDateTimeInJodaSyntax",
        &[],
        Fail,
        "DateTime of a text that is as Joda's format says",
        "('02/Jan/2024', 'dd/MMM/yyyy')"
    ),
    parse!(
        "parseDateTimeInJodaSyntaxOrNull",
        &[],
        Null,
        "DateTime of a text that is as Joda's format says, NULL where it is not",
        "('x', 'yyyy')"
    ),
    parse!(
        "parseDateTimeInJodaSyntaxOrZero",
        &[],
        Default,
        "DateTime of a text that is as Joda's format says, 0 where it is not",
        "('2024', 'yyyy')"
    ),
    parse!(
        "parseDateTime64InJodaSyntax",
        &[],
        Fail,
        "DateTime64 of a text that is as Joda's format says, with as many digits behind the second as the format has",
        "('2024 5.25', 'yyyy s.SS')"
    ),
    parse!(
        "parseDateTime64InJodaSyntaxOrNull",
        &[],
        Null,
        "DateTime64 of a text that is as Joda's format says, NULL where it is not",
        "('x', 'yyyy')"
    ),
    parse!(
        "parseDateTime64InJodaSyntaxOrZero",
        &[],
        Default,
        "DateTime64 of a text that is as Joda's format says, 0 where it is not",
        "('2024', 'yyyy')"
    ),
];

/// The format of a function where none is given; None for functions of other files.
pub(crate) fn usual(name: &str) -> Option<&'static str> {
    let kind = name.strip_prefix("parseDateTime")?;
    match kind.trim_end_matches("OrNull").trim_end_matches("OrZero") {
        "" => Some("%Y-%m-%d %H:%i:%s"),
        "64" => Some("%Y-%m-%d %H:%i:%s.%f"),
        "InJodaSyntax" | "64InJodaSyntax" => Some("yyyy-MM-dd HH:mm:ss"),
        _ => None,
    }
}

/// A part of a format: a byte of the text, or what a letter that stands there so many times stands for.
#[derive(Clone, Copy)]
pub(super) enum Item {
    Byte(u8),
    Field(u8, usize),
}

/// A function's format, read.
struct Format {
    items: Vec<Item>,
    joda: bool,
    /// For a DateTime64.
    fractional: bool,
    letters: TimeLetters,
}

impl Format {
    fn read(name: &str, text: Option<&[u8]>, letters: TimeLetters) -> Result<Format> {
        let text = text.or_else(|| usual(name).map(str::as_bytes)).unwrap_or_default();
        let joda = name.contains("Joda");
        let items = if joda { super::joda::items(text)? } else { items(text)? };
        Ok(Format { items, joda, fractional: name.contains("64"), letters })
    }
    /// Digits behind the second of a DateTime64.
    fn scale(&self) -> Result<u8> {
        if !self.joda {
            return Ok(6);
        }
        let digits = self.items.iter().find_map(|item| match item {
            Item::Field(b'S', digits) => Some(*digits),
            _ => None,
        });
        match digits.unwrap_or(0) {
            digits @ 0..=6 => Ok(digits as u8),
            digits @ 7..=9 => {
                let text = format!("Precision {digits} is invalid (must be [0, 6])");
                Err(Error::new(Code::CannotParseDateTime, text))
            }
            digits => {
                let text = format!("Scale {digits} is too large for DateTime64. Maximum is up to nanoseconds (9)");
                Err(Error::new(Code::ArgumentOutOfBound, text))
            }
        }
    }
    /// Ticks since the epoch; None for a text that is not as the format says.
    fn time(&self, text: &[u8], zone: Zone, per_second: i64) -> Result<Option<i64>> {
        let mut input = Input(text);
        let mut fields = Fields::new(self.fractional);
        for item in &self.items {
            let read = match item {
                Item::Byte(b) => input.eat(*b).then_some(()),
                Item::Field(letter, count) if self.joda => {
                    super::joda::field(&mut fields, &mut input, *letter, *count)?
                }
                Item::Field(letter, _) => field(&mut fields, &mut input, *letter, self.letters),
            };
            if read.is_none() {
                return Ok(None);
            }
        }
        let seconds = fields.seconds(zone).filter(|s| input.0.is_empty() && (self.fractional || *s >= 0));
        Ok(seconds.and_then(|s| {
            if self.fractional { s.checked_mul(per_second)?.checked_add(fields.fraction) } else { Some(s) }
        }))
    }
}

fn result_of(args: &[Arg], name: &str, on_error: OnError) -> Result<Type> {
    if *args[0].ty.base() == Type::Nothing {
        return Ok(args[0].ty.clone());
    }
    if *args[0].ty.base() != Type::String {
        let text = format!(
            "A value of illegal type was provided as 1st argument 'time' to function '{name}'. Expected: String, got: {}",
            args[0].ty
        );
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    let constant = |i: usize, what: &str| match args.get(i).map(|a| (&a.constant, &a.ty)) {
        None => Ok(None),
        Some((Some(Value::Bytes(text)), _)) => Ok(Some(Arc::clone(text))),
        Some((_, ty)) => {
            let text = format!(
                "A value of illegal type was provided as argument '{what}' to function '{name}'. Expected: const String, got: {ty}"
            );
            Err(Error::new(if ty.is_string() { Code::IllegalColumn } else { Code::IllegalTypeOfArgument }, text))
        }
    };
    let format = Format::read(name, constant(1, "format")?.as_deref(), TimeLetters::default())?;
    let zone = constant(2, "timezone")?.map_or_else(|| "UTC".into(), |z| String::from_utf8_lossy(&z).into_owned());
    Zone::load(&zone)?;
    let zone = Some(zone.as_str().into());
    let ty = if format.fractional { Type::DateTime64(format.scale()?, zone) } else { Type::DateTime(zone) };
    Ok(if on_error == OnError::Null || args.iter().any(|a| a.ty.is_nullable()) { Type::nullable(ty) } else { ty })
}

fn evaluate(call: &Call<'_>, name: &str, on_error: OnError) -> Result<ArrayRef> {
    if *call.types[0].base() == Type::Nothing {
        return call.array(0);
    }
    let format = match if call.args.len() > 1 { call.constant(1)? } else { None } {
        Some(Value::Bytes(format)) => Format::read(name, Some(&format), call.context.modes.times)?,
        _ => Format::read(name, None, call.context.modes.times)?,
    };
    let ty = call.result.base();
    let zone = Zone::load(ty.time_zone().unwrap_or("UTC"))?;
    let per_second = ty.ticks_of_one() as i64;
    let texts = Texts::of(call, 0)?;
    let nulls = call.array(0)?.logical_nulls();
    let mut times = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        if row % 4096 == 4095 {
            meter::tick()?;
        }
        if nulls.as_ref().is_some_and(|n| n.is_null(row)) {
            times.push(None);
            continue;
        }
        let time = format.time(texts.get(row), zone, per_second)?;
        if time.is_none() && on_error == OnError::Fail {
            let text = String::from_utf8_lossy(texts.get(row)).into_owned();
            let text = format!("Cannot parse '{text}' by the format of function {name}");
            return Err(Error::new(Code::CannotParseDateTime, text));
        }
        times.push(time);
    }
    // Beside a Nullable argument the result is asked for without its own NULLs.
    Ok(match (format.fractional, call.result.is_nullable() || on_error == OnError::Null) {
        (true, true) => Arc::new(times.into_iter().collect::<PrimitiveArray<Int64Type>>()),
        (true, false) => array(times.into_iter().map(|t| t.unwrap_or(0)).collect::<Vec<i64>>()),
        // A time beyond the last DateTime wraps, as in ClickHouse.
        (false, true) => {
            Arc::new(times.into_iter().map(|t| t.map(|t| t as u32)).collect::<PrimitiveArray<UInt32Type>>())
        }
        (false, false) => array(times.into_iter().map(|t| t.unwrap_or(0) as u32).collect::<Vec<u32>>()),
    })
}

/// The parts of a format of MySQL's.
fn items(format: &[u8]) -> Result<Vec<Item>> {
    let mut out = Vec::new();
    let mut bytes = format.iter().copied();
    while let Some(b) = bytes.next() {
        if b != b'%' {
            out.push(Item::Byte(b));
            continue;
        }
        let Some(letter) = bytes.next() else {
            let text = "'%' must not be the last character in the format string, use '%%' instead";
            return Err(Error::new(Code::BadArguments, text));
        };
        let whole: &[u8] = match letter {
            b'F' => b"%Y-%m-%d",
            b'T' => b"%H:%i:%s",
            b'D' => b"%m/%d/%y",
            b'R' => b"%H:%i",
            b'r' => b"%h:%i %p",
            _ => b"",
        };
        match letter {
            b'F' | b'T' | b'D' | b'R' | b'r' => out.extend(items(whole)?),
            b'%' => out.push(Item::Byte(b'%')),
            b'n' => out.push(Item::Byte(b'\n')),
            b't' => out.push(Item::Byte(b'\t')),
            b'Y' | b'y' | b'C' | b'G' | b'g' | b'm' | b'c' | b'M' | b'b' | b'd' | b'e' | b'j' | b'V' | b'a' | b'W'
            | b'u' | b'w' | b'H' | b'k' | b'h' | b'I' | b'l' | b'i' | b's' | b'S' | b'f' | b'p' | b'z' => {
                out.push(Item::Field(letter, 1));
            }
            // ClickHouse has none of them either.
            b'Q' | b'U' | b'v' | b'x' | b'X' => {
                return Err(Error::unsupported(format!("parseDateTime with %{}", char::from(letter))));
            }
            _ => {
                let text = format!(
                    "Incorrect syntax, symbol is not supported '{}' for function parseDateTime",
                    char::from(letter)
                );
                return Err(Error::new(Code::BadArguments, text));
            }
        }
    }
    Ok(out)
}

/// Reads what a letter of MySQL's stands for; None where the text has something else there.
fn field(f: &mut Fields, input: &mut Input<'_>, letter: u8, letters: TimeLetters) -> Option<()> {
    // Where these must be two digits they are read like all others of two.
    let short = |input: &mut Input<'_>, low, high| match letters.two_digits {
        true => input.loose(2, low, high),
        false => input.number(1, 2, low, high),
    };
    match letter {
        b'Y' | b'G' => f.year(input.loose(4, 0, 9999)?)?,
        b'y' | b'g' => f.year(century(input.loose(2, 0, 99)?))?,
        b'C' => f.century(input.loose(2, 0, 99)?),
        b'm' => f.month(input.loose(2, 1, 12)?),
        b'c' => f.month(short(input, 1, 12)?),
        b'M' => f.month(input.name(&MONTHS, None)? + 1),
        b'b' => f.month(input.name(&MONTHS, Some(3))? + 1),
        b'd' => f.day(input.loose(2, 1, 31)?),
        b'e' if letters.wants_spaced_day && input.eat(b' ') => f.day(input.loose(1, 1, 31)?),
        b'e' if letters.wants_spaced_day => f.day(input.loose(2, 1, 31)?),
        b'e' => f.day(input.padded(1, 31)?),
        b'j' => f.day_of_year(input.loose(3, 1, 366)?),
        b'V' => f.week(input.loose(2, 1, 53)?),
        b'a' => f.weekday(input.name(&WEEKDAYS, Some(3))? + 1),
        b'W' => f.weekday(input.name(&WEEKDAYS, None)? + 1),
        b'u' => f.weekday(input.number(1, 1, 1, 7)?),
        b'w' => f.weekday((input.number(1, 1, 0, 7)? + 6) % 7 + 1),
        b'H' => f.hour(input.loose(2, 0, 23)?),
        b'k' => f.hour(short(input, 0, 23)?),
        b'h' | b'I' => f.half_hour(input.loose(2, 1, 12)?),
        b'l' => f.half_hour(short(input, 1, 12)?),
        b'i' => f.minute = input.loose(2, 0, 59)?,
        b's' | b'S' => f.second = input.loose(2, 0, 59)?,
        b'f' => {
            let before = input.0.len();
            let digits = input.number(1, 6, 0, 999_999)?;
            f.fraction = digits * 10i64.pow(6u32.saturating_sub((before - input.0.len()) as u32));
        }
        b'p' => f.afternoon = input.name(&["am", "pm"], None)? == 1,
        b'z' => {
            let west = input.eat(b'-');
            (west || input.eat(b'+')).then_some(())?;
            let seconds = input.unchecked(2)? * 3600 + input.unchecked(2)? * 60;
            f.offset = Some(if west { -seconds } else { seconds });
        }
        _ => return None,
    }
    Some(())
}
