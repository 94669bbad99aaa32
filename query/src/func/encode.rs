//! Values as texts of other alphabets and back: base64, binary digits, code points, XML, UUIDs as bytes.

use super::num::*;
use super::reinterpret::{Raw, bytes_of_type};
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::text::{
    hex_digit, read_any_base64, read_base64, uuid_from_halves, uuid_to_halves, write_base64, write_base64_url,
    write_uuid,
};
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::String, arity: (1, 1), ..FUNCTION };
const UUID: Function = Function { family: Family::Uuid, ..BASE };

macro_rules! text {
    ($name:literal, $aliases:expr, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            aliases: $aliases,
            syntax: concat!($name, "(s)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "('YWJj')")],
            infer: |a| want_string(&a[0].ty, $name).map(|()| Type::String),
            eval: |c| {
                let t = Texts::of(c, 0)?;
                build(c.rows, |r, out| $f(t.get(r), out))
            },
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    text!("base64Encode", &["TO_BASE64"], "Bytes in base64.", |s, out| {
        write_base64(s, out);
        Ok(())
    }),
    text!("base64Decode", &["FROM_BASE64"], "Bytes from base64.", |s, out| decode64(s, true, out)
        .ok_or_else(|| bad64(s, "base64Decode"))),
    text!("tryBase64Decode", &[], "Bytes from base64, empty where it is none.", |s, out: &mut Vec<u8>| {
        if decode64(s, true, out).is_none() {
            out.clear();
        }
        Ok(())
    }),
    text!("base64URLEncode", &[], "Bytes in the URL alphabet of base64, without padding.", |s, out| {
        write_base64_url(s, out);
        Ok(())
    }),
    text!("base64URLDecode", &[], "Bytes from the URL alphabet of base64.", |s, out| decode64(s, false, out)
        .ok_or_else(|| bad64(s, "base64URLDecode"))),
    text!(
        "tryBase64URLDecode",
        &[],
        "Bytes from the URL alphabet of base64, empty where it is none.",
        |s, out: &mut Vec<u8>| {
            if decode64(s, false, out).is_none() {
                out.clear();
            }
            Ok(())
        }
    ),
    text!("unbin", &[], "Bytes of binary digits; another character counts as 1.", |s: &[u8], out: &mut Vec<u8>| {
        unbin(s, out);
        Ok(())
    }),
    text!("encodeXMLComponent", &[], "`<`, `&`, `>`, quotes as XML entities.", |s: &[u8], out: &mut Vec<u8>| {
        for b in s {
            match b {
                b'<' => out.extend_from_slice(b"&lt;"),
                b'&' => out.extend_from_slice(b"&amp;"),
                b'>' => out.extend_from_slice(b"&gt;"),
                b'"' => out.extend_from_slice(b"&quot;"),
                b'\'' => out.extend_from_slice(b"&apos;"),
                b => out.push(*b),
            }
        }
        Ok(())
    }),
    Function {
        name: "bin",
        case_insensitive: true,
        syntax: "bin(x)",
        description: "Binary digits of the bytes.",
        examples: &["SELECT bin(5)"],
        injective: true,
        infer: |a| match a[0].ty {
            Type::Ipv6 => Ok(Type::String),
            _ => super::hex::no_state(&a[0].ty, "bin").and_then(|()| bytes_of_type(a, "bin")).map(|()| Type::String),
        },
        eval: bin,
        ..BASE
    },
    Function {
        name: "char",
        case_insensitive: true,
        arity: (1, usize::MAX),
        tells_too_few: true,
        syntax: "char(n, …)",
        description: "The bytes of the codes.",
        examples: &["SELECT char(104, 105)"],
        infer: |a| match a.iter().find(|a| !a.ty.is_number()) {
            Some(a) => Err(illegal(&a.ty, "char")),
            None => Ok(Type::String),
        },
        eval: |c| {
            let codes: Vec<Vals<i64>> = (0..c.args.len()).map(|i| vals::<i64>(c, i)).collect::<Result<_>>()?;
            build(c.rows, |r, out| {
                out.extend(codes.iter().map(|n| n.get(r) as u8));
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "UUIDStringToNum",
        syntax: "UUIDStringToNum(s)",
        description: "The 16 bytes of a UUID's text; zeroes where it has not 36 characters, of which the separators may be any.",
        examples: &["SELECT hex(UUIDStringToNum('612f3c40-5d3b-217e-707b-6a546a3d7b29'))"],
        arity: (1, 2),
        infer: |a| {
            want_string(&a[0].ty, "UUIDStringToNum")?;
            swapped(a.get(1), "UUIDStringToNum").map(|_| Type::FixedString(16))
        },
        eval: |c| {
            let (t, swap) = (Texts::of(c, 0)?, variant(c)?);
            // Where the two digits of each byte begin.
            const PLACES: [usize; 16] = [0, 2, 4, 6, 9, 11, 14, 16, 19, 21, 24, 26, 28, 30, 32, 34];
            let bytes = |r: usize| match <&[u8; 36]>::try_from(t.get(r)) {
                Ok(text) => PLACES.map(|at| (hex_digit(text[at]) << 4).wrapping_add(hex_digit(text[at + 1]))),
                Err(_) => [0; 16],
            };
            super::hash::fixed_array(16, (0..c.rows).map(|r| swapped_bytes(bytes(r), swap)))
        },
        ..UUID
    },
    Function {
        name: "UUIDNumToString",
        syntax: "UUIDNumToString(bytes)",
        description: "The text of a UUID's 16 bytes.",
        examples: &["SELECT UUIDNumToString(toFixedString('a/<@];!~p{jTj={)', 16))"],
        arity: (1, 2),
        injective: true,
        infer: |a| match &a[0].ty {
            Type::FixedString(16) => swapped(a.get(1), "UUIDNumToString").map(|_| Type::String),
            other => Err(illegal(other, "UUIDNumToString")),
        },
        eval: |c| {
            let (t, swap) = (Texts::of(c, 0)?, variant(c)?);
            build(c.rows, |r, out| {
                let bytes = swapped_bytes(t.get(r).try_into().unwrap_or_default(), swap);
                let half = |at: usize| bytes.iter().skip(at).take(8).fold(0u64, |n, b| n << 8 | u64::from(*b));
                write_uuid(&uuid_from_halves(half(0), half(8)), out);
                Ok(())
            })
        },
        ..UUID
    },
    Function {
        name: "UUIDToNum",
        syntax: "UUIDToNum(uuid)",
        description: "The 16 bytes of a UUID.",
        examples: &["SELECT hex(UUIDToNum(toUUID('612f3c40-5d3b-217e-707b-6a546a3d7b29')))"],
        arity: (1, 2),
        infer: |a| match &a[0].ty {
            Type::Uuid => swapped(a.get(1), "UUIDToNum").map(|_| Type::FixedString(16)),
            other => Err(illegal(other, "UUIDToNum")),
        },
        eval: |c| {
            let (t, swap) = (Texts::of(c, 0)?, variant(c)?);
            super::hash::fixed_array(16, (0..c.rows).map(|r| swapped_bytes(in_order(t.get(r)), swap)))
        },
        ..UUID
    },
];

/// Whether the variant that an argument names has its first three groups in the order of Microsoft's GUIDs.
fn swapped(variant: Option<&Arg>, name: &str) -> Result<bool> {
    let Some(arg) = variant else { return Ok(false) };
    if !matches!(arg.ty, Type::Int8 | Type::UInt8) {
        let text =
            format!("Illegal type {} of second argument of function {name}, expected Int8 or UInt8 type", arg.ty);
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    match arg.constant.as_ref().map(Value::as_i128) {
        Some(Some(n @ 1..=2)) => Ok(n == 2),
        Some(n) => {
            let text = format!("Expected UUID variant, got {}", n.unwrap_or_default());
            Err(Error::new(Code::ArgumentOutOfBound, text))
        }
        None => {
            Err(Error::new(Code::IllegalColumn, format!("Argument at index 1 for function {name} must be constant")))
        }
    }
}

fn variant(call: &Call<'_>) -> Result<bool> {
    Ok(call.args.len() > 1 && vals::<i64>(call, 1)?.get(0) == 2)
}

fn swapped_bytes(mut bytes: [u8; 16], swap: bool) -> [u8; 16] {
    if swap {
        for group in [0..4, 4..6, 6..8] {
            if let Some(group) = bytes.get_mut(group) {
                group.reverse();
            }
        }
    }
    bytes
}

/// A UUID's bytes as they are written.
fn in_order(carrier: &[u8]) -> [u8; 16] {
    let (high, low) = uuid_to_halves(carrier);
    (u128::from(high) << 64 | u128::from(low)).to_be_bytes()
}

fn bad64(s: &[u8], name: &str) -> Error {
    Error::new(Code::IncorrectData, format!("Invalid {name} value ({}), cannot be decoded", String::from_utf8_lossy(s)))
}

/// Of the common alphabet where it is `padded`, else of either. ASCII white space is passed over (but for the vertical tab).
fn decode64(s: &[u8], padded: bool, out: &mut Vec<u8>) -> Option<()> {
    let read = if padded { read_base64 } else { read_any_base64 };
    read(s, out).or_else(|| read(&s.iter().copied().filter(|b| !b.is_ascii_whitespace()).collect::<Vec<u8>>(), out))
}

fn unbin(s: &[u8], out: &mut Vec<u8>) {
    let bit = |b: &u8| u8::from(*b != b'0');
    let (head, rest) = s.split_at(s.len() % 8);
    // Zeros before whole bytes make none.
    let first = head.iter().fold(0, |n, b| n << 1 | bit(b));
    if first != 0 || (1..8).contains(&s.len()) {
        out.push(first);
    }
    out.extend(rest.as_chunks::<8>().0.iter().map(|c| c.iter().fold(0, |n, b| n << 1 | bit(b))));
}

fn bin(call: &Call<'_>) -> Result<ArrayRef> {
    let ty = &call.types[0];
    let digits = |b: u8, out: &mut Vec<u8>| out.extend((0..8).rev().map(|i| b'0' + (b >> i & 1)));
    if matches!(ty, Type::Uuid | Type::Ipv6) {
        let texts = Texts::of(call, 0)?;
        return build(call.rows, |r, out| {
            // A UUID's carrier has the second half first.
            let (a, b) = texts.get(r).split_at(8);
            let (a, b) = if *ty == Type::Uuid { (b, a) } else { (a, b) };
            a.iter().chain(b).for_each(|b| digits(*b, out));
            Ok(())
        });
    }
    let raw = Raw::of(call)?;
    let number = !(ty.is_string() || ty.is_float() || ty.decimal_digits().is_some());
    build(call.rows, |r, out| {
        let bytes = raw.get(r);
        if number {
            // From the highest byte on; leading zero bytes are left out.
            let skip = bytes.iter().rev().take_while(|b| **b == 0).count().min(bytes.len() - 1);
            bytes.iter().rev().skip(skip).for_each(|b| digits(*b, out));
        } else {
            bytes.iter().for_each(|b| digits(*b, out));
        }
        Ok(())
    })
}
