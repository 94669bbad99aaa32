//! Hashes with a key: SipHash with the key of a query, SipHash in 128 bits as its authors have it, and HMAC.

use super::hash::{Algorithm, Sip64, Sip128, any};
use super::hash_algorithms::sip;
use super::split::by_keys;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::{ArrayRef, AsArray};
use arrow::datatypes::UInt64Type;
use hmac::digest::Digest;
use hmac::digest::block_api::BlockSizeUser;
use hmac::{KeyInit, Mac, SimpleHmac};
use olly_types::{Code, Error, Result, Type, Value};
use siphasher::sip128::SipHasher24;

const BASE: Function = Function { family: Family::Hash, ..FUNCTION };

macro_rules! keyed {
    ($name:literal, $doc:literal, $ty:expr, $algorithm:ident) => {
        Function {
            name: $name,
            arity: (1, usize::MAX),
            syntax: concat!($name, "((k0, k1), x, …)"),
            description: concat!($doc, " of the values, of any types, with a key of two UInt64."),
            examples: &[concat!("SELECT hex(", $name, "((toUInt64(1), toUInt64(2)), 'a'))")],
            infer: |a| key_type(a).map(|()| $ty),
            infer_uncomputed: Some(|_| Ok($ty)),
            eval: |c| keyed(c, $algorithm),
            plain_inside: true,
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    keyed!("sipHash64Keyed", "SipHash-2-4", Type::UInt64, Keyed64),
    keyed!("sipHash128Keyed", "ClickHouse's SipHash in 128 bits", Type::FixedString(16), Keyed128),
    keyed!("sipHash128ReferenceKeyed", "SipHash-2-4 in 128 bits", Type::FixedString(16), Reference),
    Function {
        name: "sipHash128Reference",
        syntax: "sipHash128Reference(x, …)",
        description: "SipHash-2-4 in 128 bits with a zero key of the values, of any types.",
        examples: &["SELECT hex(sipHash128Reference('a'))"],
        infer: |_| Ok(Type::FixedString(16)),
        eval: |c| any(c, 0, Reference(Key::default())),
        ..BASE
    },
    Function {
        name: "HMAC",
        case_insensitive: true,
        arity: (3, 3),
        syntax: "HMAC(algorithm, message, key)",
        description: "The message's authentication code by md4, md5, ripemd160, sha1, sha224 to sha512, sha512-224, sha512-256 or sha3-224 to sha3-512.",
        examples: &["SELECT hex(HMAC('sha256', 'message', 'key'))"],
        infer: |a| {
            a.iter().try_for_each(|a| want_string(&a.ty, "HMAC"))?;
            match a[0].constant.as_ref().and_then(Value::as_bytes) {
                Some(name) => code_by(name).map(|_| Type::String),
                None => {
                    Err(Error::new(Code::IllegalColumn, "The algorithm of function HMAC must be a constant string"))
                }
            }
        },
        infer_uncomputed: Some(|a| a.iter().try_for_each(|a| want_string(&a.ty, "HMAC")).map(|()| Type::String)),
        eval: |c| {
            let code = code_by(c.constant(0)?.as_ref().and_then(Value::as_bytes).unwrap_or_default())?;
            let (messages, keys) = (Texts::of(c, 1)?, Texts::of(c, 2)?);
            build(c.rows, |r, out| code(messages.get(r), keys.get(r), out))
        },
        ..BASE
    },
];

#[derive(Clone, Copy, Default, PartialEq, Eq, Hash)]
struct Key {
    low: u64,
    high: u64,
    /// By the query; zeros that it gives make other hashes of NULL than none.
    given: bool,
}

fn key_type(args: &[Arg]) -> Result<()> {
    let bad = |text: &str| Err(Error::new(Code::BadArguments, text));
    match args[0].ty.unnamed() {
        Type::Tuple(parts) if parts.len() == 2 => match parts.iter().all(|(_, t)| *t == Type::UInt64) {
            true => Ok(()),
            false => bad("The elements of the key tuple are not of type UInt64"),
        },
        _ => bad("The key must be of type Tuple(UInt64, UInt64)"),
    }
}

fn keyed<A: Algorithm>(call: &Call<'_>, by: fn(Key) -> A) -> Result<ArrayRef> {
    let keys = call.unrepeated(0)?;
    let [low, high] = [0, 1].map(|half| keys.as_struct().column(half).as_primitive::<UInt64Type>());
    let of = |row: usize| Key { low: low.value(row), high: high.value(row), given: true };
    if call.is_const(0) {
        return any(call, 1, by(of(0)));
    }
    by_keys(call, (0..call.rows).map(of), |key, part| any(part, 1, by(key)))
}

#[derive(Clone, Copy)]
struct Keyed64(Key);

impl Algorithm for Keyed64 {
    type Word = u64;
    fn bytes(self, s: &[u8]) -> u64 {
        sip::hash64(s, self.0.low, self.0.high)
    }
    fn combine(self, a: u64, b: u64) -> u64 {
        self.bytes(&[a.to_le_bytes(), b.to_le_bytes()].concat())
    }
    fn size(n: u64) -> u64 {
        Sip64::size(n)
    }
    fn cut(n: u128) -> u64 {
        Sip64::cut(n)
    }
    fn is_keyed(self) -> bool {
        self.0.given
    }
    fn finish(words: Vec<u64>) -> Result<ArrayRef> {
        Sip64::finish(words)
    }
}

macro_rules! in_128_bits {
    ($name:ident, $hash:expr) => {
        #[derive(Clone, Copy)]
        struct $name(Key);

        impl Algorithm for $name {
            type Word = u128;
            fn bytes(self, s: &[u8]) -> u128 {
                $hash(s, self.0)
            }
            fn combine(self, a: u128, b: u128) -> u128 {
                self.bytes(&[a.to_le_bytes(), b.to_le_bytes()].concat())
            }
            fn size(n: u64) -> u128 {
                Sip128::size(n)
            }
            fn cut(n: u128) -> u128 {
                Sip128::cut(n)
            }
            fn is_keyed(self) -> bool {
                self.0.given
            }
            fn finish(words: Vec<u128>) -> Result<ArrayRef> {
                Sip128::finish(words)
            }
        }
    };
}

in_128_bits!(Keyed128, |s: &[u8], key: Key| sip::hash128(s, key.low, key.high));
in_128_bits!(Reference, |s: &[u8], key: Key| {
    u128::from_le_bytes(SipHasher24::new_with_keys(key.low, key.high).hash(s).as_bytes())
});

/// Appends the code of a message with a key.
type MessageCode = fn(&[u8], &[u8], &mut Vec<u8>) -> Result<()>;

fn code<D: Digest + BlockSizeUser>(message: &[u8], key: &[u8], out: &mut Vec<u8>) -> Result<()> {
    let hmac = <SimpleHmac<D> as KeyInit>::new_from_slice(key);
    let mut hmac = hmac.map_err(|e| Error::new(Code::BadArguments, e.to_string()))?;
    hmac.update(message);
    out.extend_from_slice(hmac.finalize().into_bytes().as_slice());
    Ok(())
}

/// Algorithms that ClickHouse has beside these.
const ELSEWHERE: &[&str] = &[
    "blake2b512",
    "blake2s256",
    "md5-sha1",
    "mdc2",
    "shake128",
    "shake256",
    "sm3",
    "ssl3-md5",
    "ssl3-sha1",
    "whirlpool",
];

fn code_by(algorithm: &[u8]) -> Result<MessageCode> {
    let name = String::from_utf8_lossy(algorithm).to_ascii_lowercase();
    Ok(match name.as_str() {
        "md4" => code::<md4::Md4>,
        "md5" => code::<md5::Md5>,
        "ripemd" | "ripemd160" | "ripemd-160" | "rmd160" => code::<ripemd::Ripemd160>,
        "sha1" | "sha-1" => code::<sha1::Sha1>,
        "sha224" | "sha-224" | "sha2-224" => code::<sha2::Sha224>,
        "sha256" | "sha-256" | "sha2-256" => code::<sha2::Sha256>,
        "sha384" | "sha-384" | "sha2-384" => code::<sha2::Sha384>,
        "sha512" | "sha-512" | "sha2-512" => code::<sha2::Sha512>,
        "sha512-224" => code::<sha2::Sha512_224>,
        "sha512-256" => code::<sha2::Sha512_256>,
        "sha3-224" => code::<sha3::Sha3_224>,
        "sha3-256" => code::<sha3::Sha3_256>,
        "sha3-384" => code::<sha3::Sha3_384>,
        "sha3-512" => code::<sha3::Sha3_512>,
        other if ELSEWHERE.contains(&other) => return Err(Error::unsupported(format!("HMAC by {other}"))),
        other => return Err(Error::new(Code::BadArguments, format!("Invalid hash algorithm: '{other}'"))),
    })
}
