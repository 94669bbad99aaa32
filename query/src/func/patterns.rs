//! Several regular expressions at once (`multiMatchAny`), matches counted, and where one of them stands.

use super::compiled::once;
use super::num::{Vals, array, flags, illegal, illegal_pair, vals};
use super::regexp::Regex;
use super::search::{regex_of, regex_with_spaces_of_perl};
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::metered::array_of;
use arrow::array::{Array, ArrayRef, AsArray};
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::StringSearch, arity: (2, 2), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "regexpExtract",
        aliases: &["REGEXP_EXTRACT", "REGEXP_SUBSTR"],
        arity: (2, 3),
        syntax: "regexpExtract(s, pattern[, group])",
        description: "What a group of the regular expression matches first, the first one if none is said; 0 is the whole match.",
        examples: &["SELECT regexpExtract('100-200', '(\\\\d+)-(\\\\d+)', 2)"],
        infer: |a| match (&a[0].ty, &a[1].ty, a.get(2)) {
            (s, p, _) if !s.is_string() || !p.is_string() => Err(illegal_pair(s, p, "regexpExtract")),
            (_, _, Some(group)) if !super::wide::is_integer(&group.ty) => Err(illegal(&group.ty, "regexpExtract")),
            _ => Ok(Type::String),
        },
        eval: extract_group,
        ..BASE
    },
    Function {
        name: "regexpPosition",
        aliases: &["regexpInstr", "regexp_instr"],
        arity: (2, 7),
        syntax: "regexpPosition(s, pattern[, start[, occurrence[, after[, flags[, group]]]]])",
        description: "Byte position of a match, or of the byte behind it where `after` is 1, or of a group; 0 where there is none.",
        examples: &["SELECT regexpPosition('aXbXc', 'X', 1, 2)"],
        infer: position_type,
        eval: position,
        ..BASE
    },
    Function {
        name: "countMatches",
        syntax: "countMatches(s, pattern)",
        description: "Number of matches of a regular expression that are not empty.",
        examples: &["SELECT countMatches('a1b2', '[0-9]')"],
        infer: |a| counted(a, "countMatches"),
        eval: |c| count(c, false),
        ..BASE
    },
    Function {
        name: "countMatchesCaseInsensitive",
        syntax: "countMatchesCaseInsensitive(s, pattern)",
        description: "countMatches in any case.",
        examples: &["SELECT countMatchesCaseInsensitive('aA', 'a')"],
        infer: |a| counted(a, "countMatchesCaseInsensitive"),
        eval: |c| count(c, true),
        ..BASE
    },
    Function {
        name: "multiMatchAny",
        syntax: "multiMatchAny(s, patterns)",
        description: "Whether any of the regular expressions matches.",
        examples: &["SELECT multiMatchAny('abc', ['^x', 'c$'])"],
        infer: |a| patterns(a, "multiMatchAny").map(|()| Type::UInt8),
        eval: any,
        ..BASE
    },
    Function {
        name: "multiMatchAnyIndex",
        syntax: "multiMatchAnyIndex(s, patterns)",
        description: "Place of the regular expression whose match ends first, 0 where none matches.",
        examples: &["SELECT multiMatchAnyIndex('abc', ['^x', 'c$'])"],
        infer: |a| patterns(a, "multiMatchAnyIndex").map(|()| Type::UInt64),
        eval: |c| Ok(array(matched(c)?.into_iter().map(|m| m.first().copied().unwrap_or(0)).collect::<Vec<u64>>())),
        ..BASE
    },
    Function {
        name: "multiMatchAllIndices",
        syntax: "multiMatchAllIndices(s, patterns)",
        description: "Places of the regular expressions that match, by the end of their first matches.",
        examples: &["SELECT multiMatchAllIndices('abc', ['^x', 'c$', 'a'])"],
        infer: |a| patterns(a, "multiMatchAllIndices").map(|()| Type::array(Type::UInt64)),
        eval: |c| {
            let rows = matched(c)?;
            let lists: Vec<Value> =
                rows.into_iter().map(|m| Value::Array(m.into_iter().map(Value::UInt).collect())).collect();
            array_of(&lists, c.result)
        },
        ..BASE
    },
];

fn extract_group(call: &Call<'_>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let regex = super::search::constant_pattern(call, 1)?;
    let usual = i64::from(regex.captures_len() > 1);
    let groups = if call.args.len() > 2 { vals::<i64>(call, 2)? } else { Vals::One(usual) };
    let mut found = regex.groups();
    build(call.rows, |row, out| {
        let group = usize::try_from(groups.get(row)).ok().filter(|g| *g < regex.captures_len());
        let Some(group) = group else {
            let (i, n) = (groups.get(row), regex.captures_len());
            let text = format!("Index value {i} in function regexpExtract is out-of-range, should be in [0, {n})");
            return Err(Error::new(Code::PositionalArgumentOutOfRange, text));
        };
        regex.captures_at(&mut found, texts.get(row), 0)?;
        out.extend_from_slice(found.of(group, texts.get(row)));
        Ok(())
    })
}

/// Of what type each argument of regexpPosition is, and whether it must be constant.
fn position_type(args: &[Arg]) -> Result<Type> {
    for (i, arg) in args.iter().enumerate() {
        let (text, constant) = (matches!(i, 0 | 1 | 5), matches!(i, 1 | 5));
        if text && arg.ty != Type::String || !text && !arg.ty.is_integer() {
            return Err(illegal(&arg.ty, "regexpPosition"));
        }
        if constant && arg.constant.is_none() {
            let text = format!("Argument {} of function regexpPosition must be a constant string", i + 1);
            return Err(Error::new(Code::IllegalColumn, text));
        }
    }
    Ok(Type::UInt64)
}

/// The pattern under flags: `.` matches no newline unless they say so.
fn flagged(call: &Call<'_>, pattern: &[u8], flags: &[u8]) -> Result<Regex> {
    let (mut any_case, mut lines, mut newline) = (false, false, false);
    for flag in flags {
        match flag {
            b'i' => any_case = true,
            b'c' => any_case = false,
            b'm' | b'n' => lines = true,
            b's' => newline = true,
            other => {
                let text = format!(
                    "Unknown regex flag '{}' for function regexpPosition. Supported flags are 'i', 'c', 'm', 'n', 's'",
                    char::from(*other)
                );
                return Err(Error::new(Code::BadArguments, text));
            }
        }
    }
    let prefix = format!("(?{}{})", if lines { "m" } else { "" }, if newline { "s" } else { "-s" });
    let compile: fn(&[u8]) -> Result<Regex> = if any_case { |p| regex_of(p, true) } else { |p| regex_of(p, false) };
    once(call.context, compile, &[prefix.as_bytes(), pattern].concat())
}

fn position(call: &Call<'_>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let constant = |i: usize| if i < call.args.len() { call.constant(i) } else { Ok(None) };
    let (pattern, flags) = (constant(1)?, constant(5)?);
    let bytes = |v: &Option<Value>| v.as_ref().and_then(Value::as_bytes).map(<[u8]>::to_vec).unwrap_or_default();
    let regex = flagged(call, &bytes(&pattern), &bytes(&flags))?;
    // An empty match is none, but for that of no pattern at all.
    let empty = bytes(&pattern).is_empty() && bytes(&flags).is_empty();
    let number = |i: usize, usual: i64| if i < call.args.len() { vals::<i64>(call, i) } else { Ok(Vals::One(usual)) };
    let (starts, occurrences, after, groups) = (number(2, 1)?, number(3, 1)?, number(4, 0)?, number(6, 0)?);
    let mut found = regex.groups();
    let place = |row: usize| -> Result<u64> {
        let s = texts.get(row);
        let (start, occurrence, after, group) =
            (starts.get(row), occurrences.get(row), after.get(row), groups.get(row));
        for (wrong, what) in [
            (start < 1, "'position' for function regexpPosition must be >= 1"),
            (occurrence < 1, "'occurrence' for function regexpPosition must be >= 1"),
            (after != 0 && after != 1, "'return_option' for function regexpPosition must be 0 or 1"),
        ] {
            if wrong {
                return Err(Error::new(Code::BadArguments, format!("Argument {what}")));
            }
        }
        let group = usize::try_from(group).ok().filter(|g| *g < regex.captures_len());
        let Some(group) = group else {
            let text = "Argument 'subexpression' of function regexpPosition is out-of-range";
            return Err(Error::new(Code::PositionalArgumentOutOfRange, text));
        };
        let mut at = start as usize - 1;
        for step in 0..occurrence {
            super::text::tick_in(s, step as usize)?;
            if at > s.len() {
                break;
            }
            let Some(whole) = regex.captures_at(&mut found, s, at)? else { break };
            if !empty && whole.is_empty() {
                break;
            }
            if step + 1 == occurrence {
                return Ok(found
                    .get(group)
                    .filter(|m| empty || !m.is_empty())
                    .map_or(0, |m| if after == 1 { m.end } else { m.start } as u64 + 1));
            }
            // After an empty match the search goes on a byte later.
            at = whole.end.max(whole.start + 1);
        }
        Ok(0)
    };
    Ok(array((0..call.rows).map(place).collect::<Result<Vec<u64>>>()?))
}

fn counted(args: &[Arg], name: &str) -> Result<Type> {
    args.iter().try_for_each(|a| want_string(&a.ty, name))?;
    Ok(Type::UInt64)
}

fn count(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let Some(Value::Bytes(pattern)) = call.constant(1)? else {
        return Err(Error::new(Code::IllegalColumn, "The pattern of countMatches must be a constant"));
    };
    let compile: fn(&[u8]) -> Result<Regex> = if any_case { |p| regex_of(p, true) } else { |p| regex_of(p, false) };
    let regex = once(call.context, compile, &pattern)?;
    let count = |s: &[u8]| -> Result<u64> {
        let (mut found, mut at, mut step) = (0, 0, 0);
        while at < s.len()
            && let Some(m) = regex.find_at(s, at)?
            && !(m.is_empty() && call.context.modes.matches_end_at_empty)
        {
            super::text::tick_in(s, step)?;
            step += 1;
            found += u64::from(!m.is_empty());
            at = m.end + usize::from(m.is_empty());
        }
        Ok(found)
    };
    Ok(array((0..call.rows).map(|r| count(texts.get(r))).collect::<Result<Vec<u64>>>()?))
}

fn patterns(args: &[Arg], name: &str) -> Result<()> {
    want_string(&args[0].ty, name)?;
    match &args[1].ty {
        Type::Array(t) if t.without_low_cardinality().is_string() => super::needles::searchable(args, name),
        other => Err(illegal(other, name)),
    }
}

/// Refuses patterns that are longer than one, or all of them, may be.
fn short_enough(list: &ArrayRef, item: &Type, (one, all): (u64, u64)) -> Result<()> {
    if one == 0 && all == 0 {
        return Ok(());
    }
    let mut total = 0;
    for i in 0..list.len() {
        let length = crate::expr::value_at(list, i, item)?.as_bytes().map_or(0, <[u8]>::len) as u64;
        total += length;
        for (length, most, what) in [(length, one, "Regexp length"), (total, all, "Total regexp lengths")] {
            if most > 0 && length > most {
                return Err(Error::new(Code::BadArguments, format!("{what} too large ({length} > {most})")));
            }
        }
    }
    Ok(())
}

/// To Hyperscan a `$` that ends a pattern, or one of its alternatives, may stand before a last line feed.
fn with_ends_of_perl(pattern: &[u8]) -> Vec<u8> {
    // Inside of a pattern with classes or quoted text it may be a letter.
    let (has_class, is_quoted) = (pattern.contains(&b'['), pattern.windows(2).any(|pair| pair == br"\Q"));
    let (mut out, mut escaped) = (Vec::with_capacity(pattern.len()), false);
    for (at, byte) in pattern.iter().enumerate() {
        let ends = pattern.get(at + 1).is_none_or(|next| !has_class && matches!(next, b'|' | b')'));
        if *byte == b'$' && ends && !escaped && !is_quoted {
            out.extend(br"\n?");
        }
        escaped = !escaped && *byte == b'\\';
        out.push(*byte);
    }
    out
}

fn one_of_many(pattern: &[u8]) -> Result<Regex> {
    regex_with_spaces_of_perl(&with_ends_of_perl(pattern))
        .map_err(|e| if e.is_cut_short() { e } else { Error::new(Code::BadArguments, e.message) })
}

/// The patterns of each row, or of all rows where they are constant.
fn compiled(call: &Call<'_>) -> Result<Vec<Vec<Regex>>> {
    let one = |list: &ArrayRef| -> Result<Vec<Regex>> {
        let Type::Array(item) = &call.types[1] else { return Ok(Vec::new()) };
        short_enough(list, item, call.context.modes.longest_patterns)?;
        (0..list.len())
            .map(|i| {
                let value = crate::expr::value_at(list, i, item)?;
                let pattern = value.as_bytes().unwrap_or_default();
                if call.is_const(1) { once(call.context, one_of_many, pattern) } else { one_of_many(pattern) }
            })
            .collect()
    };
    let lists = call.unrepeated(1)?;
    let lists = lists.as_list::<i32>();
    (0..lists.len()).map(|row| one(&lists.value(row))).collect()
}

fn any(call: &Call<'_>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let (all, list_at) = (compiled(call)?, call.row_of(1));
    let of = |row: usize| all.get(list_at(row)).map_or(&[][..], Vec::as_slice);
    let has = |row: usize| -> Result<bool> {
        for pattern in of(row) {
            if pattern.is_match(texts.get(row))? {
                return Ok(true);
            }
        }
        Ok(false)
    };
    (0..call.rows).map(has).collect::<Result<Vec<bool>>>().map(flags)
}

/// For each row the patterns that match, counted from 1, by the end of the match that ends first.
fn matched(call: &Call<'_>) -> Result<Vec<Vec<u64>>> {
    let texts = Texts::of(call, 0)?;
    let (all, list_at) = (compiled(call)?, call.row_of(1));
    let of = |row: usize| all.get(list_at(row)).map_or(&[][..], Vec::as_slice);
    let in_order = |row: usize| -> Result<Vec<u64>> {
        let mut ends: Vec<(usize, u64)> = Vec::new();
        for (n, pattern) in (1u64..).zip(of(row)) {
            ends.extend(pattern.shortest_match(texts.get(row))?.map(|end| (end, n)));
        }
        ends.sort_unstable();
        Ok(ends.into_iter().map(|(_, n)| n).collect())
    };
    (0..call.rows).map(in_order).collect()
}
