//! Bytes as texts of few letters and back: Base32 (RFC 4648) and Base58 (Bitcoin's alphabet).

use super::num::illegal;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::String, arity: (1, 1), ..FUNCTION };

macro_rules! code {
    ($name:literal, $encode:ident, $decode:ident, $decode_name:literal, $try_name:literal, $encoded:literal, $most:literal) => {
        [
            Function {
                name: concat!($name, "Encode"),
                syntax: concat!($name, "Encode(s)"),
                description: concat!("The bytes in ", $name, "."),
                examples: &[concat!("SELECT ", $name, "Encode('Encoded')")],
                infer: |a| want_string(&a[0].ty, concat!($name, "Encode")).map(|()| Type::String),
                eval: |c| {
                    let texts = Texts::of(c, 0)?;
                    build(c.rows, |row, out| $encode(texts.get(row), out))
                },
                ..BASE
            },
            Function {
                name: $decode_name,
                arity: (1, $most),
                syntax: concat!($decode_name, "(s)"),
                description: concat!("The bytes of a text in ", $name, "; another text is an error."),
                examples: &[concat!("SELECT ", $decode_name, "('", $encoded, "')")],
                infer: |a| decoded_type(a, $decode_name),
                eval: |c| decoded(c, $decode, Some($decode_name)),
                ..BASE
            },
            Function {
                name: $try_name,
                arity: (1, $most),
                syntax: concat!($try_name, "(s)"),
                description: concat!("The bytes of a text in ", $name, "; nothing of another text."),
                examples: &[concat!("SELECT ", $try_name, "('!')")],
                infer: |a| decoded_type(a, $try_name),
                eval: |c| decoded(c, $decode, None),
                ..BASE
            },
        ]
    };
}

pub const BASE32: &[Function] =
    &code!("base32", base32_encode, base32_decode, "base32Decode", "tryBase32Decode", "IVXGG33EMVSA====", 1);
pub const BASE58: &[Function] =
    &code!("base58", base58_encode, base58_decode, "base58Decode", "tryBase58Decode", "3dc8KtHrwM", 2);

/// Behind the text may stand how many bytes it must give, 0 for any.
fn decoded_type(args: &[Arg], name: &str) -> Result<Type> {
    want_string(&args[0].ty, name)?;
    match args.get(1) {
        Some(size) if !size.ty.is_unsigned_integer() => Err(illegal(&size.ty, name)),
        Some(size) if size.constant.is_none() => {
            Err(Error::new(Code::IllegalColumn, format!("Argument at index 1 for function {name} must be constant")))
        }
        _ => Ok(Type::String),
    }
}

/// `strict`: the function's name, for what cannot be decoded.
fn decoded(call: &Call<'_>, decode: fn(&[u8], &mut Vec<u8>) -> Result<bool>, strict: Option<&str>) -> Result<ArrayRef> {
    let texts = Texts::of(call, 0)?;
    let size = if call.args.len() > 1 { call.constant(1)? } else { None };
    let size = size.as_ref().and_then(Value::as_i128).filter(|size| *size > 0);
    build(call.rows, |row, out| {
        let text = texts.get(row);
        if decode(text, out)? && size.is_none_or(|size| size == out.len() as i128) {
            return Ok(());
        }
        out.clear();
        match strict {
            None => Ok(()),
            Some(name) => {
                let text = format!("Invalid {name} value ({}), cannot be decoded", String::from_utf8_lossy(text));
                Err(Error::new(Code::IncorrectData, text))
            }
        }
    })
}

const LETTERS32: &[u8; 32] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";

fn base32_encode(s: &[u8], out: &mut Vec<u8>) -> Result<()> {
    for part in s.chunks(5) {
        let bits = part.iter().fold(0u64, |n, b| n << 8 | u64::from(*b)) << (8 * (5 - part.len()));
        let letters = (part.len() * 8).div_ceil(5);
        for i in 0..8 {
            let letter = LETTERS32[(bits >> (35 - 5 * i) & 31) as usize];
            out.push(if i < letters { letter } else { b'=' });
        }
    }
    Ok(())
}

/// Whole groups of eight letters, of either case; bits that belong to no byte must be zero.
fn base32_decode(s: &[u8], out: &mut Vec<u8>) -> Result<bool> {
    if !s.len().is_multiple_of(8) {
        return Ok(false);
    }
    let groups = s.len() / 8;
    for (i, group) in s.chunks(8).enumerate() {
        let letters = group.iter().position(|b| *b == b'=').unwrap_or(8);
        let bytes = letters * 5 / 8;
        let padded = group[letters..].iter().all(|b| *b == b'=');
        if !padded || letters == 0 || letters < 8 && i + 1 < groups || (bytes * 8).div_ceil(5) != letters {
            return Ok(false);
        }
        let mut bits = 0u64;
        for letter in &group[..letters] {
            let Some(value) = LETTERS32.iter().position(|l| l.eq_ignore_ascii_case(letter)) else { return Ok(false) };
            bits = bits << 5 | value as u64;
        }
        bits <<= 5 * (8 - letters);
        if bytes < 5 && bits << (24 + 8 * bytes) != 0 {
            return Ok(false);
        }
        out.extend_from_slice(&bits.to_be_bytes()[3..3 + bytes]);
    }
    Ok(true)
}

const LETTERS58: &[u8; 58] = b"123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";

/// Digits of `to` of a number whose digits are of `from`, the most significant first; leading zeros are kept one for one.
fn converted(digits: &[u8], from: u32, to: u32) -> Result<Vec<u8>> {
    let zeros = digits.iter().take_while(|d| **d == 0).count();
    let mut out: Vec<u8> = Vec::new();
    for (i, digit) in digits.iter().enumerate().skip(zeros) {
        if i % 1024 == 0 {
            meter::tick()?;
        }
        let mut carry = u32::from(*digit);
        for d in &mut out {
            carry += u32::from(*d) * from;
            *d = (carry % to) as u8;
            carry /= to;
        }
        while carry > 0 {
            out.push((carry % to) as u8);
            carry /= to;
        }
    }
    out.extend(std::iter::repeat_n(0, zeros));
    out.reverse();
    Ok(out)
}

/// Bytes that base58 takes at most (`function_base58_max_input_size`): its time grows with their square.
const MOST58: usize = 10_000;

fn too_large58(s: &[u8]) -> Error {
    let text = format!("Too large input for base58: {} bytes, maximum is {MOST58} bytes", s.len());
    Error::new(Code::TooLargeStringSize, text)
}

fn base58_encode(s: &[u8], out: &mut Vec<u8>) -> Result<()> {
    if s.len() > MOST58 {
        return Err(too_large58(s));
    }
    out.extend(converted(s, 256, 58)?.into_iter().map(|d| LETTERS58[usize::from(d)]));
    Ok(())
}

fn base58_decode(s: &[u8], out: &mut Vec<u8>) -> Result<bool> {
    if s.len() > MOST58 {
        return Ok(false);
    }
    let digits = s.iter().map(|b| LETTERS58.iter().position(|l| l == b).map(|d| d as u8));
    let Some(digits) = digits.collect::<Option<Vec<u8>>>() else { return Ok(false) };
    out.extend(converted(&digits, 58, 256)?);
    Ok(true)
}
