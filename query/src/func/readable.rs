//! Sizes and spans of time as people write them, as numbers: parseReadableSize, parseTimeDelta, parseISO8601Duration.

use super::cast::OnError;
use super::num::{array, illegal};
use super::text::Texts;
use super::{Arg, Call, FUNCTION, Family, Function, Nulls};
use arrow::array::{ArrayRef, PrimitiveArray};
use arrow::datatypes::UInt64Type;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const BASE: Function = Function { family: Family::Other, arity: (1, 1), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "parseReadableSize",
        syntax: "parseReadableSize(s)",
        description: "Bytes of a size such as '1.5 GiB' or '20 MB', rounded up.",
        examples: &["SELECT parseReadableSize('1.5 GiB')"],
        infer: |a| text(a, "parseReadableSize").map(|()| Type::UInt64),
        eval: |c| sizes(c, OnError::Fail),
        ..BASE
    },
    Function {
        name: "parseReadableSizeOrNull",
        syntax: "parseReadableSizeOrNull(s)",
        description: "Bytes of a size such as '1.5 GiB', NULL where the text is none.",
        examples: &["SELECT parseReadableSizeOrNull('x')"],
        infer: |a| text(a, "parseReadableSizeOrNull").map(|()| Type::nullable(Type::UInt64)),
        eval: |c| sizes(c, OnError::Null),
        ..BASE
    },
    Function {
        name: "parseReadableSizeOrZero",
        syntax: "parseReadableSizeOrZero(s)",
        description: "Bytes of a size such as '1.5 GiB', 0 where the text is none.",
        examples: &["SELECT parseReadableSizeOrZero('x')"],
        infer: |a| text(a, "parseReadableSizeOrZero").map(|()| Type::UInt64),
        eval: |c| sizes(c, OnError::Default),
        ..BASE
    },
    Function {
        name: "parseTimeDelta",
        tells_too_few: true,
        syntax: "parseTimeDelta(s)",
        description: "Seconds of a span such as '1 day 2 hours' or '11s+22min'; a month has 30.5 days, a year 365.",
        examples: &["SELECT parseTimeDelta('1 day 2 hours')"],
        infer: |a| text(a, "parseTimeDelta").map(|()| Type::Float64),
        eval: |c| spans(c, "parseTimeDelta", time_delta),
        ..BASE
    },
    Function {
        name: "parseISO8601Duration",
        syntax: "parseISO8601Duration(s)",
        description: "Seconds of a duration of ISO 8601 in weeks, days, hours, minutes and seconds.",
        examples: &["SELECT parseISO8601Duration('P1DT2H')"],
        nulls: Nulls::Typed,
        infer: |a| text(a, "parseISO8601Duration").map(|()| Type::Float64),
        eval: |c| spans(c, "parseISO8601Duration", iso_duration),
        ..BASE
    },
];

fn text(args: &[Arg], name: &str) -> Result<()> {
    if matches!(args[0].ty, Type::String | Type::Nothing) { Ok(()) } else { Err(illegal(&args[0].ty, name)) }
}

fn sizes(call: &Call<'_>, on_error: OnError) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let sizes = (0..call.rows).map(|row| size(texts.get(row)));
    Ok(match on_error {
        OnError::Fail => array(sizes.collect::<Result<Vec<u64>>>()?),
        OnError::Default => array(sizes.map(|s| s.unwrap_or(0)).collect::<Vec<u64>>()),
        _ => Arc::new(sizes.map(std::result::Result::ok).collect::<PrimitiveArray<UInt64Type>>()),
    })
}

/// Bytes of a number and a unit.
fn size(text: &[u8]) -> Result<u64> {
    let bad = |code: Code, what: &str| {
        let text = String::from_utf8_lossy(text);
        Err(Error::new(code, format!("Invalid expression for function parseReadableSize - {what} (\"{text}\")")))
    };
    let Some((number, rest)) = float(text) else {
        return bad(Code::CannotParseNumber, "Unable to parse readable size numeric component");
    };
    if !number.is_finite() || number < 0.0 {
        return bad(Code::BadArguments, "Invalid numeric component");
    }
    let rest = rest.trim_ascii_start();
    let (unit, rest) = rest.split_at(rest.iter().position(u8::is_ascii_whitespace).unwrap_or(rest.len()));
    let factor = match unit.to_ascii_lowercase().as_slice() {
        b"b" => 1.0,
        b"kib" => 1024.0,
        b"mib" => 1_048_576.0,
        b"gib" => 1_073_741_824.0,
        b"tib" => 1_099_511_627_776.0,
        b"pib" => 1_125_899_906_842_624.0,
        b"eib" => 1_152_921_504_606_846_976.0,
        b"kb" => 1e3,
        b"mb" => 1e6,
        b"gb" => 1e9,
        b"tb" => 1e12,
        b"pb" => 1e15,
        b"eb" => 1e18,
        _ => return bad(Code::CannotParseText, "Unknown readable size unit"),
    };
    if !rest.is_empty() {
        return bad(Code::UnexpectedDataAfterParsedValue, "Found trailing characters after readable size string");
    }
    let bytes = (number * factor).ceil();
    // 2^64.
    if bytes >= 18_446_744_073_709_551_616.0 {
        return bad(Code::BadArguments, "Result is too big for output type");
    }
    Ok(bytes as u64)
}

/// The number that a text starts with, and what follows.
fn float(text: &[u8]) -> Option<(f64, &[u8])> {
    let digits = |at: usize| text.iter().skip(at).take_while(|b| b.is_ascii_digit()).count();
    let sign = usize::from(matches!(text.first(), Some(b'+' | b'-')));
    for name in [&b"inf"[..], b"nan"] {
        if text.get(sign..sign + 3).is_some_and(|t| t.eq_ignore_ascii_case(name)) {
            return Some((f64::NAN, text.get(sign + 3..)?));
        }
    }
    let mut end = sign + digits(sign);
    if text.get(end) == Some(&b'.') {
        end += 1 + digits(end + 1);
    }
    if !text.get(sign..end)?.iter().any(u8::is_ascii_digit) {
        return None;
    }
    if matches!(text.get(end), Some(b'e' | b'E')) {
        let signed = end + 1 + usize::from(matches!(text.get(end + 1), Some(b'+' | b'-')));
        if digits(signed) > 0 {
            end = signed + digits(signed);
        }
    }
    let number = std::str::from_utf8(text.get(..end)?).ok()?.parse().ok()?;
    Some((number, text.get(end..)?))
}

fn spans(call: &Call<'_>, name: &str, seconds: fn(&[u8]) -> Option<f64>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let spans = (0..call.rows).map(|row| {
        seconds(texts.get(row)).ok_or_else(|| {
            let text = String::from_utf8_lossy(texts.get(row));
            Error::new(Code::BadArguments, format!("Invalid argument of function {name}, str: \"{text}\""))
        })
    });
    Ok(array(spans.collect::<Result<Vec<f64>>>()?))
}

/// Digits, and a point with digits, that a text starts with.
fn plain_number(text: &[u8]) -> Option<(f64, &[u8])> {
    let digits = |at: usize| text.iter().skip(at).take_while(|b| b.is_ascii_digit()).count();
    let mut end = digits(0);
    if end == 0 {
        return None;
    }
    if text.get(end) == Some(&b'.') {
        let fraction = digits(end + 1);
        (fraction > 0).then_some(())?;
        end += 1 + fraction;
    }
    Some((std::str::from_utf8(text.get(..end)?).ok()?.parse().ok()?, text.get(end..)?))
}

/// Numbers with units, one after the other, or with a sign between them. Full stops at the end do not count.
fn time_delta(text: &[u8]) -> Option<f64> {
    const SEPARATORS: &[u8] = b";-+,:";
    let bare = |text: &[u8]| text.iter().take_while(|b| **b == b' ').count();
    let last = text.iter().rposition(|b| !matches!(b, b' ' | b'.'))?;
    let mut rest = text.get(bare(text)..=last)?;
    let mut sum = 0.0;
    loop {
        let (number, after) = plain_number(rest)?;
        let after = after.get(bare(after)..)?;
        let end = after.iter().position(|b| b.is_ascii_digit() || *b == b' ' || SEPARATORS.contains(b));
        let (unit, after) = after.split_at(end.unwrap_or(after.len()));
        sum += number * unit_seconds(std::str::from_utf8(unit).ok()?)?;
        rest = after.get(bare(after)..)?;
        if rest.is_empty() {
            return Some(sum);
        }
        if let [first, after @ ..] = rest
            && SEPARATORS.contains(first)
        {
            rest = after.get(bare(after)..)?;
        }
    }
}

fn unit_seconds(unit: &str) -> Option<f64> {
    Some(match unit {
        "years" | "year" | "yr" | "y" => 31_536_000.0,
        "months" | "month" | "mo" => 2_635_200.0,
        "weeks" | "week" | "w" => 604_800.0,
        "days" | "day" | "d" => 86_400.0,
        "hours" | "hour" | "hr" | "h" => 3600.0,
        "minutes" | "minute" | "min" | "m" => 60.0,
        "seconds" | "second" | "sec" | "s" => 1.0,
        "milliseconds" | "millisecond" | "millisec" | "ms" => 1e-3,
        // The Greek letter, and the sign for micro.
        "microseconds" | "microsecond" | "microsec" | "\u{3bc}s" | "\u{b5}s" | "us" => 1e-6,
        "nanoseconds" | "nanosecond" | "nanosec" | "ns" => 1e-9,
        _ => return None,
    })
}

/// `P2W3DT4H5M6.7S`, each part once and in that order. Years and months have no length.
fn iso_duration(text: &[u8]) -> Option<f64> {
    const PARTS: &[(bool, u8, f64)] = &[
        (false, b'W', 604_800.0),
        (false, b'D', 86_400.0),
        (true, b'H', 3600.0),
        (true, b'M', 60.0),
        (true, b'S', 1.0),
    ];
    let mut rest = text.strip_prefix(b"P")?;
    let (mut below_day, mut next, mut sum) = (false, 0, 0.0);
    loop {
        if let Some(after) = rest.strip_prefix(b"T").filter(|_| !below_day) {
            (below_day, rest) = (true, after);
        }
        let (number, after) = plain_number(rest)?;
        let [letter, after @ ..] = after else { return None };
        let place = PARTS.iter().position(|part| (part.0, part.1) == (below_day, *letter)).filter(|at| *at >= next)?;
        sum += number * PARTS.get(place)?.2;
        (next, rest) = (place + 1, after);
        if rest.is_empty() {
            return Some(sum);
        }
    }
}
