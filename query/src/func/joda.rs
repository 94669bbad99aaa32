//! Formats of times in the letters of Joda-Time: formatDateTimeInJodaSyntax, and how parseDateTimeInJodaSyntax reads a text.

use super::calendar::{MONTHS, Moment, WEEKDAYS, moment};
use super::datetime::call_zone;
use super::num::illegal;
use super::parse_time::Item;
use super::text::build;
use super::time_fields::{Fields, Input};
use super::{Call, FUNCTION, Family, Function};
use crate::time::{Instants, Offsets};
use arrow::array::ArrayRef;
use olly_types::text::Zone;
use olly_types::{Code, Error, Result, Type, Value};

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "formatDateTimeInJodaSyntax",
        family: Family::DateTime,
        arity: (2, 3),
        syntax: "formatDateTimeInJodaSyntax(time, format[, zone])",
        description: "The time as text, in Joda's format.",
        examples: &["SELECT formatDateTimeInJodaSyntax(toDateTime('2024-03-05 06:07:08', 'UTC'), 'EEEE, d MMM yyyy')"],
        infer: |a| {
            moment(a, 2, "formatDateTimeInJodaSyntax")?;
            match &a[1].constant {
                _ if !a[1].ty.is_string() => Err(illegal(&a[1].ty, "formatDateTimeInJodaSyntax")),
                Some(Value::Bytes(format)) => items(format)?.into_iter().try_for_each(printable).map(|()| Type::String),
                _ => {
                    let text = "Argument at index 1 for function formatDateTimeInJodaSyntax must be constant";
                    Err(Error::new(Code::IllegalColumn, text))
                }
            }
        },
        eval: format,
        ..FUNCTION
    },
    // The binder makes another call of it where there is a format.
    Function {
        name: "fromUnixTimestampInJodaSyntax",
        family: Family::Conversion,
        arity: (1, 3),
        syntax: "fromUnixTimestampInJodaSyntax(n[, format[, zone]])",
        description: "DateTime of seconds, or its text in Joda's format.",
        examples: &["SELECT fromUnixTimestampInJodaSyntax(0, 'yyyy', 'UTC')"],
        infer: |a| match &a[0].ty {
            ty if ty.is_integer() => Ok(Type::DateTime(None)),
            ty => Err(illegal(ty, "fromUnixTimestampInJodaSyntax")),
        },
        eval: |c| super::conversion::to(c, super::cast::OnError::Fail),
        ..FUNCTION
    },
];

/// The parts of a format: runs of a letter, and text, in single quotes where it has letters.
pub(super) fn items(format: &[u8]) -> Result<Vec<Item>> {
    let mut out = Vec::new();
    let mut rest = format;
    while let [first, after @ ..] = rest {
        match (first, after) {
            (b'\'', [b'\'', after @ ..]) => {
                out.push(Item::Byte(b'\''));
                rest = after;
            }
            (b'\'', _) => rest = quoted(after, &mut out)?,
            (letter, _) if letter.is_ascii_alphabetic() => {
                if !b"GCYyxwEeDMdaKhHkmsSzZ".contains(letter) {
                    return Err(Error::unsupported(format!("times in the format {}", char::from(*letter))));
                }
                let count = rest.iter().take_while(|b| *b == letter).count();
                out.push(Item::Field(*letter, count));
                rest = rest.get(count..).unwrap_or_default();
            }
            (byte, after) => {
                out.push(Item::Byte(*byte));
                rest = after;
            }
        }
    }
    Ok(out)
}

/// Text up to the closing quote, two of which are one of the text; what stands behind it.
fn quoted<'a>(text: &'a [u8], out: &mut Vec<Item>) -> Result<&'a [u8]> {
    let mut rest = text;
    loop {
        match rest {
            [b'\'', b'\'', after @ ..] => {
                out.push(Item::Byte(b'\''));
                rest = after;
            }
            [b'\'', after @ ..] => return Ok(after),
            [byte, after @ ..] => {
                out.push(Item::Byte(*byte));
                rest = after;
            }
            [] => return Err(Error::new(Code::BadArguments, "No closing single quote for literal")),
        }
    }
}

/// What ClickHouse reads but does not write either.
fn printable(item: Item) -> Result<()> {
    match item {
        Item::Field(b'z', ..4) => Err(Error::unsupported("short names of time zones")),
        Item::Field(b'Z', _) => Err(Error::unsupported("offsets of time zones in Joda's format")),
        _ => Ok(()),
    }
}

fn format(call: &Call<'_>) -> Result<ArrayRef> {
    let items = match call.constant(1)? {
        Some(Value::Bytes(format)) => items(&format)?,
        _ => return Err(Error::new(Code::IllegalColumn, "the format is not constant")),
    };
    let instants = Instants::of(call, 0)?;
    let zone = call_zone(call, 2)?;
    let mut offsets = Offsets::new(zone);
    let digits = usize::from(call.types[0].scale().unwrap_or(0));
    build(call.rows, |row, out| {
        let m = Moment::of(&instants, row, &mut offsets);
        for item in &items {
            match *item {
                Item::Byte(b) => out.push(b),
                Item::Field(b'z', _) => out.extend_from_slice(zone.name().as_bytes()),
                // No more than nine digits, whatever the format says.
                Item::Field(b'S', count) => m.fraction(digits, count.min(9), out),
                Item::Field(letter, count) => write(&m, letter, count, out),
            }
        }
        Ok(())
    })
}

fn write(m: &Moment, letter: u8, count: usize, out: &mut Vec<u8>) {
    let hour = m.time / 3600;
    let mut name = |names: &[&str], place: usize| {
        let name = names.get(place).copied().unwrap_or_default().as_bytes();
        out.extend_from_slice(if count > 3 { name } else { name.get(..3).unwrap_or_default() });
    };
    let number = match letter {
        b'G' => {
            let (long, short) = if m.year > 0 { ("Anno Domini", "AD") } else { ("Before Christ", "BC") };
            return out.extend_from_slice(if count > 3 { long } else { short }.as_bytes());
        }
        b'a' => return out.extend_from_slice(if hour < 12 { b"AM" } else { b"PM" }),
        b'E' => return name(&WEEKDAYS, m.weekday()),
        b'M' if count > 2 => return name(&MONTHS, m.month as usize - 1),
        b'Y' | b'y' if count == 2 => m.year % 100,
        // The year of its era: there is no year 0.
        b'Y' if m.year < 1 => 1 - m.year,
        b'Y' | b'y' => m.year,
        b'C' => m.year / 100,
        b'x' => m.iso_week().0,
        b'w' => m.iso_week().1,
        b'e' => m.weekday() as i64 + 1,
        b'D' => m.day_of_year(),
        b'M' => m.month,
        b'd' => m.day,
        b'K' => hour % 12,
        b'h' => (hour + 11) % 12 + 1,
        b'H' => hour,
        b'k' => (hour + 23) % 24 + 1,
        b'm' => m.time / 60 % 60,
        _ => m.time % 60,
    };
    let start = out.len();
    olly_types::text::write_int(number.into(), out);
    out.splice(start..start, std::iter::repeat_n(b'0', count.saturating_sub(out.len() - start)));
}

/// Reads what a run of a letter stands for; None where the text has something else there.
///
/// # Errors
/// 36 for a time zone that there is none of.
pub(super) fn field(f: &mut Fields, input: &mut Input<'_>, letter: u8, count: usize) -> Result<Option<()>> {
    if letter == b'z' {
        // Its name is all that is left of the text.
        f.zone = Some(Zone::load(&String::from_utf8_lossy(std::mem::take(&mut input.0)))?);
        return Ok(Some(()));
    }
    Ok(part(f, input, letter, count))
}

fn part(f: &mut Fields, input: &mut Input<'_>, letter: u8, count: usize) -> Option<()> {
    let two = count.max(2);
    match letter {
        b'G' => (input.name(&["ad"], None)? == 0).then_some(())?,
        b'C' => f.century(input.number(1, count, 0, 99)?),
        b'Y' | b'y' | b'x' => {
            // The year of an era has no sign.
            let negative = letter != b'Y' && input.eat(b'-');
            if letter != b'Y' && !negative {
                input.eat(b'+');
            }
            let year = if count == 2 { input.short_year()? } else { input.number(1, count, 0, 9999)? };
            f.year(if negative { -year } else { year })?;
        }
        b'w' => f.week(input.number(1, two, 1, 53)?),
        b'e' => f.weekday(input.number(1, count, 1, 7)?),
        b'E' => f.weekday(input.name_or_start(&WEEKDAYS)? + 1),
        b'D' => f.day_of_year(input.number(1, count.max(3), 1, 366)?),
        b'M' if count > 2 => f.month(input.name_or_start(&MONTHS)? + 1),
        b'M' => f.month(input.number(1, two, 1, 12)?),
        b'd' => f.day(input.number(1, two, 1, 31)?),
        b'a' => f.afternoon = input.name(&["am", "pm"], None)? == 1,
        b'K' => f.half_hour(input.number(1, two, 0, 11)?),
        b'h' => f.half_hour(input.number(1, two, 1, 12)?),
        b'H' => f.hour(input.number(1, two, 0, 23)?),
        b'k' => f.hour(input.number(1, two, 1, 24)?),
        b'm' => f.minute = input.number(1, two, 0, 59)?,
        b's' => f.second = input.number(1, two, 0, 59)?,
        b'S' => f.fraction = input.number(1, two, 0, 999_999)?,
        b'Z' => f.offset = Some(offset(input, two)?),
        _ => return None,
    }
    Some(())
}

/// Seconds east of Greenwich as a sign, hours and minutes of up to `digits` digits each.
fn offset(input: &mut Input<'_>, digits: usize) -> Option<i64> {
    let west = input.eat(b'-');
    (west || input.eat(b'+')).then_some(())?;
    // One digit will do where the text goes on behind it.
    let mut number = |high| if input.0.len() < 2 { None } else { input.number(1, digits, 0, high) };
    let seconds = number(23)? * 3600 + number(59)? * 60;
    Some(if west { -seconds } else { seconds })
}
