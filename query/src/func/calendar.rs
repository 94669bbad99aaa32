//! Dates and times as texts (formatDateTime, dateName), as counts of units since the epoch (toRelative…Num), as weeks, and
//! made of their parts (makeDate, makeDateTime).

use super::calendar_make::{make_date, make_time, make_time64, numbers};
use super::calendar_week::{week, week_type};
use super::conversion::zone as zone_name;
use super::datetime::{call_zone, no_constant_text, zone_or_own};
pub(super) use super::moment::{MONTHS, Moment, WEEKDAYS};
use super::moment::{Number, Piece};
use super::num::*;
use super::text::{append, build};
use super::{Arg, Call, FUNCTION, Family, Function, TimeLetters};
use crate::time::{self, Instants, Offsets, zone_of};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::DateTime, arity: (1, 2), ..FUNCTION };

macro_rules! relative {
    ($name:literal, $ty:ident, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(time[, zone])"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(toDateTime('2024-03-05 06:07:08', 'UTC'))")],
            infer: |a| moment(a, 1, $name).map(|()| Type::$ty),
            eval: |c| counted(c, $f),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "formatDateTime",
        aliases: &["DATE_FORMAT"],
        arity: (2, 3),
        syntax: "formatDateTime(time, format[, zone])",
        description: "The time as text, in MySQL's format.",
        examples: &["SELECT formatDateTime(toDateTime('2024-03-05 06:07:08', 'UTC'), '%F %T')"],
        infer: |a| {
            moment(a, 2, "formatDateTime")?;
            match &a[1].constant {
                _ if !a[1].ty.is_string() => Err(illegal(&a[1].ty, "formatDateTime")),
                Some(Value::Bytes(f)) => {
                    let tokens = parse(f, TimeLetters::default())?;
                    let zoned = tokens.iter().any(|t| matches!(t, Token::Piece(Piece::Offset)));
                    let day = matches!(a[0].ty, Type::Date | Type::Date32);
                    if zoned && day { Err(illegal(&a[0].ty, "timezoneOffset")) } else { Ok(Type::String) }
                }
                _ => Err(Error::new(
                    Code::IllegalColumn,
                    "Argument at index 1 for function formatDateTime must be constant",
                )),
            }
        },
        eval: format,
        ..BASE
    },
    Function {
        name: "dateName",
        case_insensitive: true,
        arity: (2, 3),
        syntax: "dateName(part, time[, zone])",
        description: "A part of the time as text.",
        examples: &["SELECT dateName('month', toDate('2024-03-05'))"],
        infer: |a| {
            let Some(Value::Bytes(part)) = &a[0].constant else {
                return Err(no_constant_text(&a[0].ty, "dateName"));
            };
            piece_named(part)?;
            moment(a.get(1..).unwrap_or_default(), 1, "dateName").map(|()| Type::String)
        },
        eval: date_name,
        ..BASE
    },
    Function {
        name: "monthName",
        case_insensitive: true,
        arity: (1, 1),
        syntax: "monthName(time)",
        description: "Name of the month.",
        examples: &["SELECT monthName(toDate('2024-03-05'))"],
        infer: |a| match a[0].ty {
            Type::Date32 => Err(illegal(&a[0].ty, "monthName")),
            _ => moment(a, 1, "monthName").map(|()| Type::String),
        },
        eval: |c| {
            let instants = Instants::of(c, 0)?;
            let mut offsets = Offsets::new(zone_of(&c.types[0], c.context)?);
            build(c.rows, |r, out| {
                Moment::of(&instants, r, &mut offsets).whole(&mut offsets).piece(Piece::MonthName, out);
                Ok(())
            })
        },
        ..BASE
    },
    relative!("toRelativeYearNum", UInt16, "Year.", |m| m.year),
    relative!("toRelativeQuarterNum", UInt32, "Quarters since the year 0.", |m| m.year * 4 + (m.month - 1) / 3),
    // Both are of 16 bits: months wrap, weeks end.
    relative!("toRelativeMonthNum", UInt32, "Months since the year 0.", |m| i64::from((m.year * 12 + m.month) as u16)),
    relative!("toRelativeWeekNum", UInt32, "Weeks since the epoch, from Mondays on.", |m| (m.days + 3)
        .div_euclid(7)
        .min(65_535)),
    Function {
        eval: |c| {
            // West of Greenwich a DateTime may be of the day before the first one, which wraps.
            let before = if matches!(c.types[0].base(), Type::DateTime(_)) { 65_535 } else { 0 };
            counted(c, |m| if m.days < 0 { before } else { m.days.min(65_535) })
        },
        ..relative!("toRelativeDayNum", UInt32, "Days since the epoch, as a Date has them.", |m| m.days)
    },
    Function {
        name: "toRelativeHourNum",
        syntax: "toRelativeHourNum(time[, zone])",
        description: "Hours since the epoch.",
        examples: &["SELECT toRelativeHourNum(toDateTime('2024-03-05 06:07:08', 'UTC'))"],
        infer: |a| moment(a, 1, "toRelativeHourNum").map(|()| Type::UInt32),
        eval: hours,
        ..BASE
    },
    relative!("toRelativeMinuteNum", UInt32, "Minutes since the epoch.", |m| m.utc.div_euclid(60)),
    relative!("toRelativeSecondNum", UInt32, "Seconds since the epoch.", |m| m.utc),
    Function {
        name: "toWeek",
        aliases: &["week"],
        arity: (1, 3),
        case_insensitive: false,
        syntax: "toWeek(time[, mode[, zone]])",
        description: "Number of the week, as MySQL's WEEK.",
        examples: &["SELECT toWeek(toDate('2024-03-05'))"],
        infer: |a| week_type(a, "toWeek").map(|()| Type::UInt8),
        eval: |c| week(c, false),
        ..BASE
    },
    Function {
        name: "toYearWeek",
        aliases: &["yearweek"],
        case_insensitive: true,
        arity: (1, 3),
        syntax: "toYearWeek(time[, mode[, zone]])",
        description: "Year and number of the week, as MySQL's YEARWEEK.",
        examples: &["SELECT toYearWeek(toDate('2024-03-05'))"],
        infer: |a| week_type(a, "toYearWeek").map(|()| Type::UInt32),
        eval: |c| week(c, true),
        ..BASE
    },
    Function {
        name: "makeDate",
        case_insensitive: true,
        arity: (2, 3),
        syntax: "makeDate(year, month, day), makeDate(year, day)",
        description: "The date of its parts; the epoch where it is beyond Date.",
        examples: &["SELECT makeDate(2024, 3, 5)"],
        infer: |a| numbers(a, a.len(), "makeDate").map(|()| Type::Date),
        eval: make_date,
        ..BASE
    },
    Function {
        name: "makeDate32",
        arity: (2, 3),
        syntax: "makeDate32(year, month, day), makeDate32(year, day)",
        description: "The Date32 of its parts; the epoch where it is beyond Date32.",
        examples: &["SELECT makeDate32(1924, 3, 5)"],
        infer: |a| numbers(a, a.len(), "makeDate32").map(|()| Type::Date32),
        eval: make_date,
        ..BASE
    },
    Function {
        name: "makeDateTime64",
        arity: (6, 9),
        syntax: "makeDateTime64(year, month, day, hour, minute, second[, fraction[, precision[, zone]]])",
        description: "The DateTime64 of its parts.",
        examples: &["SELECT makeDateTime64(2024, 3, 5, 6, 7, 8, 90)"],
        infer: |a| {
            numbers(a, 7, "makeDateTime64")?;
            let precision = match a.get(7).map(|a| a.constant.as_ref().and_then(Value::as_i128)) {
                None => 3,
                Some(Some(p @ 0..=9)) => p as u8,
                Some(_) => {
                    return Err(Error::new(
                        Code::ArgumentOutOfBound,
                        "The precision of makeDateTime64 must be a constant of 0 to 9",
                    ));
                }
            };
            Ok(Type::DateTime64(precision, zone_name(a.get(8), "makeDateTime64")?))
        },
        eval: make_time64,
        ..BASE
    },
    Function {
        name: "makeDateTime",
        arity: (6, 7),
        syntax: "makeDateTime(year, month, day, hour, minute, second[, zone])",
        description: "The DateTime of its parts.",
        examples: &["SELECT makeDateTime(2024, 3, 5, 6, 7, 8, 'UTC')"],
        infer: |a| {
            numbers(a, 6, "makeDateTime")?;
            Ok(Type::DateTime(zone_name(a.get(6), "makeDateTime")?))
        },
        eval: make_time,
        ..BASE
    },
];

fn hours(call: &Call<'_>) -> Result<ArrayRef> {
    let zone = call_zone(call, 1)?;
    let (whole, epoch) = (time::has_whole_hours(zone), zone.offset_at(0));
    // Where the offset is or was no whole hours, and before 1970, ClickHouse counts from a day before the epoch's offset.
    let since = |utc: i64| if whole && utc >= 0 { utc } else { utc.saturating_add(86_400 - epoch) };
    counted(call, |m| since(m.utc).div_euclid(3600))
}

pub(super) fn moment(args: &[Arg], zone: usize, name: &str) -> Result<()> {
    match args.first() {
        Some(a) if a.ty.is_temporal() => {}
        Some(a) => return Err(illegal(&a.ty, name)),
        None => return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, format!("function {name} wants a time"))),
    }
    zone_name(args.get(zone), name).map(|_| ())
}

enum Token {
    Text(Vec<u8>),
    Piece(Piece),
    /// Digits below the second, six where the type has none.
    Fraction,
}

/// # Errors
/// 36 for a letter that ClickHouse does not know, 48 for one that it does not support either.
fn parse(format: &[u8], letters: TimeLetters) -> Result<Vec<Token>> {
    use Piece::*;
    let mut out = Vec::new();
    let mut bytes = format.iter();
    let text = |b: &[u8], out: &mut Vec<Token>| match out.last_mut() {
        Some(Token::Text(t)) => t.extend_from_slice(b),
        _ => out.push(Token::Text(b.to_vec())),
    };
    while let Some(b) = bytes.next() {
        if *b != b'%' {
            text(&[*b], &mut out);
            continue;
        }
        let Some(letter) = bytes.next() else {
            return Err(Error::new(
                Code::BadArguments,
                "'%' must not be the last character in the format string, use '%%' instead",
            ));
        };
        let pieces: &[(Piece, &[u8])] = match letter {
            b'c' if letters.bare => &[(Plain(Number::Month), b"")],
            b'k' if letters.bare => &[(Plain(Number::Hour), b"")],
            b'l' if letters.bare => &[(Plain(Number::HourTwelve), b"")],
            b'e' if letters.spaced_day => &[(DaySpaced, b"")],
            b'a' => &[(WeekdayShort, b"")],
            b'b' => &[(MonthShort, b"")],
            b'c' | b'm' => &[(Month, b"")],
            b'C' => &[(Century, b"")],
            b'd' => &[(Day, b"")],
            b'D' => &[(Month, b"/"), (Day, b"/"), (YearShort, b"")],
            b'e' => &[(DayBare, b"")],
            b'F' => &[(Year, b"-"), (Month, b"-"), (Day, b"")],
            b'g' => &[(IsoYearShort, b"")],
            b'G' => &[(IsoYear, b"")],
            b'h' | b'I' | b'l' => &[(HourTwelve, b"")],
            b'H' | b'k' => &[(Hour, b"")],
            b'i' => &[(Minute, b"")],
            b'j' => &[(DayOfYear, b"")],
            b'M' => &[(MonthName, b"")],
            b'p' => &[(HalfDay, b"")],
            b'Q' => &[(Quarter, b"")],
            b'r' => &[(HourTwelve, b":"), (Minute, b" "), (HalfDay, b"")],
            b'R' => &[(Hour, b":"), (Minute, b"")],
            b's' | b'S' => &[(Second, b"")],
            b'T' => &[(Hour, b":"), (Minute, b":"), (Second, b"")],
            b'u' => &[(WeekdayFromMonday, b"")],
            b'V' => &[(IsoWeek, b"")],
            b'w' => &[(WeekdayFromSunday, b"")],
            b'W' => &[(Weekday, b"")],
            b'y' => &[(YearShort, b"")],
            b'Y' => &[(Year, b"")],
            b'z' => &[(Offset, b"")],
            b'f' => {
                out.push(Token::Fraction);
                continue;
            }
            b'n' => {
                text(b"\n", &mut out);
                continue;
            }
            b't' => {
                text(b"\t", &mut out);
                continue;
            }
            b'%' => {
                text(b"%", &mut out);
                continue;
            }
            b'U' => return Err(Error::new(Code::NotImplemented, "format is not supported for WEEK (Sun-Sat)")),
            b'v' => return Err(Error::new(Code::NotImplemented, "format is not supported for WEEK (Mon-Sun)")),
            b'x' | b'X' => {
                return Err(Error::new(Code::NotImplemented, "format is not supported for YEAR for week"));
            }
            other => {
                let c = char::from(*other);
                return Err(Error::new(
                    Code::BadArguments,
                    format!("Incorrect syntax '%{c}', symbol is not supported '{c}' for function formatDateTime"),
                ));
            }
        };
        for (piece, after) in pieces {
            out.push(Token::Piece(*piece));
            if !after.is_empty() {
                text(after, &mut out);
            }
        }
    }
    Ok(out)
}

fn format(call: &Call<'_>) -> Result<ArrayRef> {
    let letters = call.context.modes.times;
    let tokens = match call.constant(1)? {
        Some(Value::Bytes(f)) => parse(&f, letters)?,
        _ => return Err(Error::new(Code::IllegalColumn, "the format is not constant")),
    };
    let instants = Instants::of(call, 0)?;
    let mut offsets = Offsets::new(call_zone(call, 2)?);
    let digits = match &call.types[0] {
        Type::DateTime64(p, _) => usize::from(*p),
        _ => 0,
    };
    // Neighbours are often of one time, and mostly of one day.
    let (mut last, mut text, mut before) = (None, Vec::new(), None);
    append(call.rows, 0, |row, out| {
        let ticks = instants.ticks(row);
        if last == Some(ticks) {
            out.extend_from_slice(&text);
            return Ok(());
        }
        let start = out.len();
        let m = Moment::beside(before.as_ref(), &instants, row, &mut offsets);
        for token in &tokens {
            match token {
                Token::Text(t) => match t[..] {
                    [letter] => out.push(letter),
                    _ => out.extend_from_slice(t),
                },
                Token::Piece(p) => m.piece(*p, out),
                Token::Fraction if digits == 0 => {
                    out.extend_from_slice(if letters.single_zero { b"0" } else { b"000000" });
                }
                Token::Fraction => {
                    m.fraction(digits, if letters.single_zero || letters.own_digits { digits } else { 6 }, out);
                }
            }
        }
        (last, before) = (Some(ticks), Some(m));
        text.clear();
        text.extend_from_slice(out.get(start..).unwrap_or_default());
        Ok(())
    })
}

fn piece_named(part: &[u8]) -> Result<Piece> {
    let name = String::from_utf8_lossy(part).to_ascii_lowercase();
    Ok(match name.as_str() {
        "year" => Piece::Plain(Number::Year),
        "quarter" => Piece::Quarter,
        "month" => Piece::MonthName,
        "dayofyear" => Piece::Plain(Number::DayOfYear),
        "day" => Piece::Plain(Number::Day),
        "week" => Piece::Plain(Number::Week),
        "weekday" => Piece::Weekday,
        "hour" => Piece::Plain(Number::Hour),
        "minute" => Piece::Plain(Number::Minute),
        "second" => Piece::Plain(Number::Second),
        _ => {
            return Err(Error::new(
                Code::BadArguments,
                format!("{name} doesn't look like datepart name in function dateName"),
            ));
        }
    })
}

fn date_name(call: &Call<'_>) -> Result<ArrayRef> {
    let piece = match call.constant(0)? {
        Some(Value::Bytes(part)) => piece_named(&part)?,
        _ => return Err(Error::new(Code::IllegalColumn, "the part is not constant")),
    };
    let instants = Instants::of(call, 1)?;
    let mut offsets = Offsets::new(zone_or_own(call, 2, 1)?);
    build(call.rows, |row, out| {
        Moment::of(&instants, row, &mut offsets).whole(&mut offsets).piece(piece, out);
        Ok(())
    })
}

fn counted(call: &Call<'_>, f: impl Fn(&Moment) -> i64) -> Result<ArrayRef> {
    let instants = Instants::of(call, 0)?;
    let mut offsets = Offsets::new(call_zone(call, 1)?);
    let values: Vec<i64> = (0..call.rows).map(|r| f(&Moment::of(&instants, r, &mut offsets))).collect();
    if *call.result == Type::UInt16 {
        return Ok(array(values.into_iter().map(|v| v.max(0) as u16).collect::<Vec<u16>>()));
    }
    Ok(array(values.into_iter().map(|v| v.clamp(0, i64::from(u32::MAX)) as u32).collect::<Vec<u32>>()))
}
