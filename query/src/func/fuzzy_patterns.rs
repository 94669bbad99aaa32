//! Texts searched with some typing errors: the functions of multiMatch with an edit distance.

use super::num::{array, flags, illegal, vals};
use super::text::{Texts, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use crate::expr::metered::{array_of, value_at};
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::StringSearch, arity: (3, 3), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "multiFuzzyMatchAny",
        syntax: "multiFuzzyMatchAny(s, distance, patterns)",
        description: "Whether a part of the text is any of the patterns but for so many characters put in, left out or changed.",
        examples: &["SELECT multiFuzzyMatchAny('hello world', 1, ['helo'])"],
        infer: |a| fuzzy_type(a, "multiFuzzyMatchAny").map(|()| Type::UInt8),
        eval: |c| Ok(flags(matched(c)?.into_iter().map(|m| !m.is_empty()).collect())),
        ..BASE
    },
    Function {
        name: "multiFuzzyMatchAnyIndex",
        syntax: "multiFuzzyMatchAnyIndex(s, distance, patterns)",
        description: "Place of a pattern that matches within the distance, 0 where none does.",
        examples: &["SELECT multiFuzzyMatchAnyIndex('hello world', 1, ['xyzzy', 'helo'])"],
        infer: |a| fuzzy_type(a, "multiFuzzyMatchAnyIndex").map(|()| Type::UInt64),
        eval: |c| Ok(array(matched(c)?.into_iter().map(|m| m.first().copied().unwrap_or(0)).collect::<Vec<u64>>())),
        ..BASE
    },
    Function {
        name: "multiFuzzyMatchAllIndices",
        syntax: "multiFuzzyMatchAllIndices(s, distance, patterns)",
        description: "Places of all patterns that match within the distance.",
        examples: &["SELECT multiFuzzyMatchAllIndices('hello world', 1, ['wrld', 'xyzzy', 'helo'])"],
        infer: |a| fuzzy_type(a, "multiFuzzyMatchAllIndices").map(|()| Type::array(Type::UInt64)),
        eval: |c| {
            let lists = matched(c)?.into_iter().map(|m| Value::Array(m.into_iter().map(Value::UInt).collect()));
            array_of(&lists.collect::<Vec<_>>(), c.result)
        },
        ..BASE
    },
];

fn fuzzy_type(args: &[Arg], name: &str) -> Result<()> {
    want_string(&args[0].ty, name)?;
    if !args[1].ty.is_unsigned_integer() {
        return Err(illegal(&args[1].ty, name));
    }
    match &args[2].ty {
        Type::Array(t) if t.is_string() => super::needles::searchable(&[args[0].clone(), args[2].clone()], name),
        other => Err(illegal(other, name)),
    }
}

/// For each row the places, from 1 on, of the patterns that are found: the one that ends first before others.
fn matched(call: &Call<'_>) -> Result<Vec<Vec<u64>>> {
    let (texts, distances) = (Texts::of(call, 0)?, vals::<u64>(call, 1)?);
    let (lists, list_at) = (call.unrepeated(2)?, call.row_of(2));
    let row = |row: usize| -> Result<Vec<u64>> {
        let Value::Array(patterns) = value_at(&lists, list_at(row), &call.types[2])? else {
            return Ok(Vec::new());
        };
        let mut found = Vec::new();
        for (place, pattern) in (1u64..).zip(patterns.iter().filter_map(Value::as_bytes)) {
            if let Some(end) = within(texts.get(row), pattern, distances.get(row) as usize)? {
                found.push((end, place));
            }
        }
        found.sort_unstable();
        Ok(found.into_iter().map(|(_, place)| place).collect())
    };
    (0..call.rows).map(row).collect()
}

/// Where the first part of the text ends that is the pattern but for so many edits (Sellers' algorithm).
fn within(s: &[u8], pattern: &[u8], distance: usize) -> Result<Option<usize>> {
    let shown = || String::from_utf8_lossy(pattern).into_owned();
    if pattern.iter().any(|b| b"\\^$.[]?*+{}()|".contains(b)) {
        return Err(Error::unsupported(format!("multiFuzzyMatch of the regular expression '{}'", shown())));
    }
    if pattern.len() <= distance {
        let text = format!(
            "Pattern '{}' failed with error 'Approximate matching patterns that reduce to vacuous patterns are disallowed.'",
            shown()
        );
        return Err(Error::new(Code::BadArguments, text));
    }
    // The least edits of each start of the pattern that end at this place of the text.
    let mut edits: Vec<usize> = (0..=pattern.len()).collect();
    for (step, byte) in s.iter().enumerate() {
        if step % 1024 == 1023 {
            meter::tick()?;
        }
        let mut diagonal = 0;
        for (i, letter) in pattern.iter().enumerate() {
            let next = (diagonal + usize::from(letter != byte)).min(edits[i] + 1).min(edits[i + 1] + 1);
            diagonal = edits[i + 1];
            edits[i + 1] = next;
        }
        if edits[pattern.len()] <= distance {
            return Ok(Some(step));
        }
    }
    Ok(None)
}
