//! How alike texts are by their n-grams: `ngramDistance` and `ngramSearch`, over four bytes or three characters.
//!
//! Source: ClickHouse's `FunctionsStringSimilarity.cpp`. N-grams are told apart by 16 bits of a CRC-32C, so that different
//! ones may count as one; letters of either case are made equal by single bits of their bytes.

use super::character_steps::{Windows, end_of};
use super::crc::{CASTAGNOLI, ONES};
use super::num::{array, illegal};
use super::text::Texts;
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

/// Bytes of the longest text that is compared; longer ones have nothing in common with others.
const MOST: usize = 1 << 15;

macro_rules! compared {
    ($name:literal, $distance:literal, $utf8:literal, $any_case:literal, $doc:literal) => {
        Function {
            name: $name,
            family: Family::StringSearch,
            arity: (2, 2),
            syntax: concat!($name, "(s, needle)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "('ClickHouse', 'ClickHouses')")],
            infer: |a| texts_type(a, $name),
            eval: |c| compare(c, $distance, Grams { utf8: $utf8, any_case: $any_case }),
            ..FUNCTION
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    compared!("ngramDistance", true, false, false, "Share of the 4-grams that only one of the texts has."),
    compared!("ngramDistanceCaseInsensitive", true, false, true, "ngramDistance, ASCII letters in any case."),
    compared!(
        "ngramDistanceUTF8",
        true,
        true,
        false,
        "Share of the 3-grams of characters that only one of the texts has."
    ),
    compared!("ngramDistanceCaseInsensitiveUTF8", true, true, true, "ngramDistanceUTF8, many letters in any case."),
    compared!("ngramSearch", false, false, false, "Share of the needle's 4-grams that the text has."),
    compared!("ngramSearchCaseInsensitive", false, false, true, "ngramSearch, ASCII letters in any case."),
    compared!("ngramSearchUTF8", false, true, false, "Share of the needle's 3-grams of characters that the text has."),
    compared!("ngramSearchCaseInsensitiveUTF8", false, true, true, "ngramSearchUTF8, many letters in any case."),
];

/// Constants that are too long are refused, though long values of columns aren't.
fn texts_type(args: &[Arg], name: &str) -> Result<Type> {
    if let Some(other) = args.iter().find(|a| a.ty != Type::String) {
        return Err(illegal(&other.ty, name));
    }
    let (what, constant) = match &args[1].constant {
        Some(needle) => ("needle", Some(needle)),
        None => ("haystack", args[0].constant.as_ref()),
    };
    if constant.and_then(Value::as_bytes).is_some_and(|s| s.len() > MOST) {
        let text = format!("String size of {what} is too big for function {name}. Should be at most {MOST}");
        return Err(Error::new(Code::TooLargeStringSize, text));
    }
    Ok(Type::Float32)
}

#[derive(Clone, Copy)]
struct Grams {
    utf8: bool,
    any_case: bool,
}

impl Grams {
    /// The 16 bits that stand for each n-gram.
    fn of(self, s: &[u8], out: &mut Vec<u16>) {
        out.clear();
        if self.utf8 {
            out.extend(Windows::of(s, 3, true).map(|w| {
                let first = end_of(s, w.start);
                let second = end_of(s, first);
                let [a, b, c] = [w.start..first, first..second, second..w.end].map(|r| self.character(s, r));
                CASTAGNOLI.word(c.into(), u64::from(a) << 32 | u64::from(b)) as u16
            }));
        } else {
            out.extend(s.array_windows().map(|gram: &[u8; 4]| {
                let gram = if self.any_case { gram.map(|b| b.to_ascii_lowercase()) } else { *gram };
                CASTAGNOLI.word(ONES, u32::from_le_bytes(gram).into()) as u16
            }));
        }
    }
    /// A character's bytes as a little-endian number.
    fn character(self, s: &[u8], range: std::ops::Range<usize>) -> u32 {
        let bytes = s.get(range).unwrap_or_default();
        let letter = bytes.iter().rev().fold(0, |n, b| n << 8 | u32::from(*b));
        let case = match bytes.len() {
            1 => 1 << 5,
            2 => 1 << 13 | 1 << 5 | 1,
            3 => 1 << 21 | 1 << 13 | 1 << 5 | 1,
            _ => 1 << 29 | 1 << 21 | 1 << 13 | 1 << 5 | 1,
        };
        if self.any_case { letter & !case } else { letter }
    }
}

fn compare(call: &Call<'_>, distance: bool, grams: Grams) -> Result<ArrayRef> {
    let (texts, needles) = (Texts::of(call, 0)?, Texts::of(call, 1)?);
    // How often the needle has each n-gram more than the text so far.
    let mut counts = vec![0i32; 1 << 16];
    let (mut of_needle, mut of_text) = (Vec::new(), Vec::new());
    let mut out: Vec<f32> = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        let (s, needle) = (texts.get(row), needles.get(row));
        if row % 64 == 0 {
            meter::tick()?;
        }
        if s.len() > MOST || needle.len() > MOST {
            out.push(if distance { 1.0 } else { 0.0 });
            continue;
        }
        grams.of(needle, &mut of_needle);
        grams.of(s, &mut of_text);
        of_needle.iter().for_each(|g| counts[usize::from(*g)] += 1);
        let mut differing = of_needle.len();
        for gram in &of_text {
            let count = &mut counts[usize::from(*gram)];
            if *count > 0 {
                differing -= 1;
            } else if distance {
                differing += 1;
            }
            *count -= 1;
        }
        of_needle.iter().chain(&of_text).for_each(|g| counts[usize::from(*g)] = 0);
        out.push(if distance {
            differing as f32 / (of_needle.len() + of_text.len()).max(1) as f32
        } else {
            1.0 - differing as f32 / of_needle.len().max(1) as f32
        });
    }
    Ok(array(out))
}
