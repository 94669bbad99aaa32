//! Sqids: short texts that stand for lists of numbers (<https://sqids.org>), with the alphabet of its specification.

use super::num::{illegal, int_shape, vals};
use super::text::{Texts, build};
use super::{Call, FUNCTION, Family, Function};
use crate::expr::metered::array_of;
use aho_corasick::AhoCorasick;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::LazyLock;

type Alphabet = [u8; 62];

/// Words that no id may show: the list of Sqids' specification (MIT License, © 2023-present Sqids maintainers).
const WORDS: &str = include_str!("sqid_words.txt");

const BASE: Function = Function { family: Family::Other, ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "sqidEncode",
        aliases: &["sqid"],
        arity: (1, usize::MAX),
        syntax: "sqidEncode(n, …)",
        description: "A short text of letters and digits that stands for the numbers (https://sqids.org).",
        examples: &["SELECT sqidEncode(1, 2, 3, 4, 5)"],
        infer: |a| match a.iter().find(|a| !matches!(int_shape(&a.ty), Some((false, _)))) {
            Some(other) => Err(illegal(&other.ty, "sqidEncode")),
            None => Ok(Type::String),
        },
        eval: |c| {
            let numbers = (0..c.args.len()).map(|i| vals::<u64>(c, i)).collect::<Result<Vec<_>>>()?;
            let mut row_numbers = Vec::with_capacity(numbers.len());
            build(c.rows, |row, out| {
                row_numbers.clear();
                row_numbers.extend(numbers.iter().map(|n| n.get(row)));
                encode(&row_numbers, out)
            })
        },
        ..BASE
    },
    Function {
        name: "sqidDecode",
        arity: (1, 1),
        syntax: "sqidDecode(s)",
        description: "The numbers that a text of sqidEncode stands for; none for another text.",
        examples: &["SELECT sqidDecode('gXHfJ1C6dN')"],
        infer: |a| match &a[0].ty {
            Type::String => Ok(Type::array(Type::UInt64)),
            other => Err(illegal(other, "sqidDecode")),
        },
        eval: decoded,
        ..BASE
    },
];

/// The usual letters, as encoding and decoding begin with them.
static LETTERS: LazyLock<Alphabet> = LazyLock::new(|| {
    let mut letters = *b"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
    shuffle(&mut letters);
    letters
});

/// The words, and what finds them all.
static AVOIDED: LazyLock<Option<(Vec<&'static str>, AhoCorasick)>> = LazyLock::new(|| {
    let words: Vec<&str> = WORDS.lines().collect();
    let search = AhoCorasick::new(&words).ok()?;
    Some((words, search))
});

fn shuffle(letters: &mut Alphabet) {
    let n = letters.len();
    for i in 0..n - 1 {
        let j = n - 1 - i;
        let to = (i * j + usize::from(letters[i]) + usize::from(letters[j])) % n;
        letters.swap(i, to);
    }
}

fn encode(numbers: &[u64], id: &mut Vec<u8>) -> Result<()> {
    let n = LETTERS.len();
    let letter = |v: &u64| usize::from(LETTERS[(*v % n as u64) as usize]);
    let start = numbers.iter().enumerate().map(|(i, v)| letter(v) + i).sum::<usize>() + numbers.len();
    for attempt in 0..=n {
        let mut letters = *LETTERS;
        letters.rotate_left((start + attempt) % n);
        id.clear();
        id.push(letters[0]);
        letters.reverse();
        for (i, number) in numbers.iter().enumerate() {
            // The first letter stands between numbers, the others are digits.
            if i > 0 {
                id.push(letters[0]);
                shuffle(&mut letters);
            }
            let (at, mut rest, digits) = (id.len(), *number, n as u64 - 1);
            loop {
                id.push(letters[1 + (rest % digits) as usize]);
                rest /= digits;
                if rest == 0 {
                    break;
                }
            }
            id[at..].reverse();
        }
        if !is_avoided(id) {
            return Ok(());
        }
    }
    Err(Error::new(Code::BadArguments, "Reached max attempts to re-generate the ID"))
}

/// Words of three letters count as the whole id, those with a digit at its start and end, others anywhere.
fn is_avoided(id: &[u8]) -> bool {
    let Some((words, search)) = &*AVOIDED else { return false };
    let id = id.to_ascii_lowercase();
    search.find_overlapping_iter(&id).any(|found| {
        let word = words.get(found.pattern().as_usize()).copied().unwrap_or_default();
        if id.len() <= 3 || word.len() <= 3 {
            return word.len() == id.len();
        }
        let ends = found.start() == 0 || found.end() == id.len();
        ends || !word.bytes().any(|b| b.is_ascii_digit())
    })
}

fn decoded(call: &Call<'_>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let mut rows = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        crate::expr::meter::tick()?;
        let numbers = decode(texts.get(row)).into_iter().map(Value::UInt).collect();
        rows.push(Value::Array(numbers));
    }
    array_of(&rows, call.result)
}

fn decode(id: &[u8]) -> Vec<u64> {
    let mut numbers = Vec::new();
    let Some((first, mut id)) = id.split_first() else { return numbers };
    let place = |letters: &Alphabet, letter: &u8| letters.iter().position(|l| l == letter);
    let Some(start) = place(&LETTERS, first).filter(|_| id.iter().all(|l| LETTERS.contains(l))) else {
        return numbers;
    };
    let mut letters = *LETTERS;
    letters.rotate_left(start);
    letters.reverse();
    while !id.is_empty() {
        let end = id.iter().position(|l| *l == letters[0]);
        let (digits, rest) = id.split_at(end.unwrap_or(id.len()));
        if digits.is_empty() {
            return numbers;
        }
        let digit = |l: &u8| place(&letters, l).unwrap_or(1) as u64 - 1;
        let base = letters.len() as u64 - 1;
        numbers.push(digits.iter().fold(0u64, |n, l| n.wrapping_mul(base).wrapping_add(digit(l))));
        id = rest.get(1..).unwrap_or_default();
        if end.is_some() {
            shuffle(&mut letters);
        }
    }
    numbers
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ids_and_their_numbers() {
        let id = |numbers: &[u64]| {
            let mut id = Vec::new();
            encode(numbers, &mut id).expect("an id");
            String::from_utf8(id).expect("letters")
        };
        assert_eq!(id(&[1, 2, 3, 4, 5]), "gXHfJ1C6dN");
        // Its first id would be a word.
        assert_eq!(id(&[4_572_721]), "JExTR");
        assert_eq!(decode(b"aho1e"), [4_572_721]);
        for numbers in [&[0][..], &[u64::MAX], &[7, 7, 7], &[0, u64::MAX, 1 << 40]] {
            assert_eq!(decode(id(numbers).as_bytes()), numbers);
        }
        assert!(decode(b"").is_empty() && decode(b"a-b").is_empty());
    }
}
