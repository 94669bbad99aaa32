//! IP addresses: texts and numbers of them, ranges.

use super::hash::fixed_array;
use super::num::*;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality, Nulls};
use crate::agg::groups::tuples;
use arrow::array::{ArrayRef, FixedSizeBinaryArray, UInt32Array};
use olly_types::text::{parse_ipv4, parse_ipv6, write_ipv4, write_ipv6};
use olly_types::{Code, Error, Result, Type, Value};
use std::net::Ipv4Addr;
use std::sync::Arc;

const BASE: Function = Function { family: Family::Ip, arity: (1, 1), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "IPv4NumToString",
        aliases: &["INET_NTOA"],
        case_insensitive: false,
        syntax: "IPv4NumToString(n)",
        description: "The address of a number as text.",
        examples: &["SELECT IPv4NumToString(3232235777)"],
        injective: true,
        infer: |a| v4_number(a, "IPv4NumToString"),
        eval: |c| v4_texts(c, write_ipv4),
        ..BASE
    },
    Function {
        name: "IPv4NumToStringClassC",
        syntax: "IPv4NumToStringClassC(n)",
        description: "The address of a number as text with xxx for its last byte.",
        examples: &["SELECT IPv4NumToStringClassC(3232235777)"],
        infer: |a| v4_number(a, "IPv4NumToStringClassC"),
        eval: |c| {
            v4_texts(c, |n, out| {
                write_ipv4(n, out);
                while out.last().is_some_and(|b| *b != b'.') {
                    out.pop();
                }
                out.extend_from_slice(b"xxx");
            })
        },
        ..BASE
    },
    Function {
        name: "IPv4StringToNum",
        aliases: &["INET_ATON"],
        syntax: "IPv4StringToNum(s)",
        description: "The number of an address.",
        examples: &["SELECT IPv4StringToNum('192.168.1.1')"],
        infer: |a| want_string(&a[0].ty, "IPv4StringToNum").map(|()| Type::UInt32),
        eval: |c| {
            let wrong = || Error::new(Code::CannotParseIpv4, "Invalid IPv4 value");
            v4_numbers(c, || if c.context.modes.addresses_or_default { Ok(Some(0)) } else { Err(wrong()) })
        },
        ..BASE
    },
    Function {
        name: "IPv4StringToNumOrDefault",
        syntax: "IPv4StringToNumOrDefault(s)",
        description: "The number of an address, 0 where it is none.",
        examples: &["SELECT IPv4StringToNumOrDefault('x')"],
        infer: |a| want_string(&a[0].ty, "IPv4StringToNumOrDefault").map(|()| Type::UInt32),
        eval: |c| v4_numbers(c, || Ok(Some(0))),
        ..BASE
    },
    Function {
        name: "IPv4StringToNumOrNull",
        syntax: "IPv4StringToNumOrNull(s)",
        description: "The number of an address, NULL where it is none.",
        examples: &["SELECT IPv4StringToNumOrNull('x')"],
        infer: |a| want_string(&a[0].ty, "IPv4StringToNumOrNull").map(|()| Type::nullable(Type::UInt32)),
        eval: |c| v4_numbers(c, || Ok(None)),
        ..BASE
    },
    Function {
        name: "IPv6NumToString",
        aliases: &["INET6_NTOA"],
        syntax: "IPv6NumToString(bytes)",
        description: "The address of 16 bytes as text.",
        examples: &["SELECT IPv6NumToString(toIPv6('::1'))"],
        injective: true,
        infer: |a| match &a[0].ty {
            Type::FixedString(16) | Type::Ipv6 => Ok(Type::String),
            other => Err(illegal(other, "IPv6NumToString")),
        },
        eval: |c| {
            let t = Texts::of(c, 0)?;
            build(c.rows, |r, out| {
                write_ipv6(t.get(r), out);
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "IPv6StringToNum",
        aliases: &["INET6_ATON"],
        syntax: "IPv6StringToNum(s)",
        description: "The 16 bytes of an address; IPv4 is mapped.",
        examples: &["SELECT hex(IPv6StringToNum('::1'))"],
        infer: |a| want_string(&a[0].ty, "IPv6StringToNum").map(|()| Type::FixedString(16)),
        eval: |c| {
            let wrong = || Error::new(Code::CannotParseIpv6, "Invalid IPv6 value");
            v6_bytes(c, || if c.context.modes.addresses_or_default { Ok(Some([0; 16])) } else { Err(wrong()) })
        },
        ..BASE
    },
    Function {
        name: "IPv6StringToNumOrDefault",
        syntax: "IPv6StringToNumOrDefault(s)",
        description: "The 16 bytes of an address, zeroes where it is none.",
        examples: &["SELECT hex(IPv6StringToNumOrDefault('x'))"],
        infer: |a| want_string(&a[0].ty, "IPv6StringToNumOrDefault").map(|()| Type::FixedString(16)),
        eval: |c| v6_bytes(c, || Ok(Some([0; 16]))),
        ..BASE
    },
    Function {
        name: "IPv6StringToNumOrNull",
        syntax: "IPv6StringToNumOrNull(s)",
        description: "The 16 bytes of an address, NULL where it is none.",
        examples: &["SELECT IPv6StringToNumOrNull('x')"],
        infer: |a| want_string(&a[0].ty, "IPv6StringToNumOrNull").map(|()| Type::nullable(Type::FixedString(16))),
        eval: |c| v6_bytes(c, || Ok(None)),
        ..BASE
    },
    Function {
        name: "IPv4ToIPv6",
        syntax: "IPv4ToIPv6(ip)",
        description: "The mapped IPv6 address.",
        examples: &["SELECT IPv4ToIPv6(toIPv4('1.2.3.4'))"],
        injective: true,
        infer: |a| match a[0].ty {
            Type::Ipv4 => Ok(Type::Ipv6),
            Type::UInt32 => Ok(Type::FixedString(16)),
            ref other => Err(super::num::illegal(other, "IPv4ToIPv6")),
        },
        eval: |c| fixed_array(16, borrowed::<u32>(&c.array(0)?)?.iter().copied().map(mapped)),
        ..BASE
    },
    Function {
        name: "cutIPv6",
        arity: (3, 3),
        syntax: "cutIPv6(ip, bytes, bytes of IPv4)",
        description: "The address as text with so many of its last bytes 0: the second number is for mapped IPv4 addresses.",
        examples: &["SELECT cutIPv6(toIPv6('2001:db8::cafe:f00d'), 2, 0)"],
        infer: |a| {
            if !matches!(a[0].ty, Type::Ipv6 | Type::FixedString(16)) {
                return Err(illegal(&a[0].ty, "cutIPv6"));
            }
            match a.iter().skip(1).find(|a| a.ty != Type::UInt8 || matches!(a.constant, Some(Value::UInt(17..)))) {
                Some(other) => Err(illegal(&other.ty, "cutIPv6")),
                None => Ok(Type::String),
            }
        },
        eval: |c| {
            let (t, long, short) = (Texts::of(c, 0)?, vals::<u8>(c, 1)?, vals::<u8>(c, 2)?);
            build(c.rows, |r, out| {
                let mut address = t.get(r).to_vec();
                let cut = if address.starts_with(&mapped(0)[..12]) { short.get(r) } else { long.get(r) };
                let kept = address.len().saturating_sub(usize::from(cut));
                address.iter_mut().skip(kept).for_each(|b| *b = 0);
                write_ipv6(&address, out);
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "isIPv4String",
        syntax: "isIPv4String(s)",
        description: "Whether the text is an IPv4 address.",
        examples: &["SELECT isIPv4String('1.2.3.4')"],
        infer: |a| want_string(&a[0].ty, "isIPv4String").map(|()| Type::UInt8),
        eval: |c| {
            let t = Texts::of(c, 0)?;
            Ok(flags((0..c.rows).map(|r| parse_ipv4(t.get(r)).is_ok()).collect()))
        },
        ..BASE
    },
    Function {
        name: "isIPv6String",
        syntax: "isIPv6String(s)",
        description: "Whether the text is an IPv6 address.",
        examples: &["SELECT isIPv6String('::1')"],
        infer: |a| want_string(&a[0].ty, "isIPv6String").map(|()| Type::UInt8),
        eval: |c| {
            let t = Texts::of(c, 0)?;
            Ok(flags((0..c.rows).map(|r| parse_ipv4(t.get(r)).is_err() && parse_ipv6(t.get(r)).is_ok()).collect()))
        },
        ..BASE
    },
    Function {
        name: "isIPAddressInRange",
        arity: (2, 2),
        syntax: "isIPAddressInRange(address, prefix)",
        description: "Whether the address is in a CIDR prefix.",
        examples: &["SELECT isIPAddressInRange('10.1.2.3', '10.0.0.0/8')"],
        nulls: Nulls::Own,
        infer: |a| {
            let (address, prefix) = (a[0].ty.base(), a[1].ty.base());
            if !matches!(address, Type::Ipv4 | Type::Ipv6 | Type::String | Type::Nothing) {
                return Err(illegal(address, "isIPAddressInRange"));
            }
            if matches!(prefix, Type::String | Type::Nothing) {
                Ok(Type::UInt8)
            } else {
                Err(illegal(prefix, "isIPAddressInRange"))
            }
        },
        eval: in_range,
        ..BASE
    },
    Function {
        name: "IPv4CIDRToRange",
        arity: (2, 2),
        nulls: Nulls::Propagate,
        low_cardinality: LowCardinality::Plain,
        syntax: "IPv4CIDRToRange(ip, bits)",
        description: "First and last address of the prefix.",
        examples: &["SELECT IPv4CIDRToRange(toIPv4('10.1.2.3'), 8)"],
        infer: |a| {
            v4_number(a, "IPv4CIDRToRange")?;
            bits_type(a, "IPv4CIDRToRange").map(|()| Type::tuple([Type::Ipv4, Type::Ipv4]))
        },
        eval: |c| {
            let (n, bits) = (natives::<u32>(&c.array(0)?)?, vals::<u8>(c, 1)?);
            let low = |row: usize| u32::MAX.checked_shr(u32::from(bits.get(row))).unwrap_or(0);
            let (first, last) = n.iter().enumerate().map(|(row, n)| (n & !low(row), n | low(row))).unzip();
            tuples(c.result, vec![array::<u32>(first), array::<u32>(last)])
        },
        ..BASE
    },
    Function {
        name: "IPv6CIDRToRange",
        arity: (2, 2),
        low_cardinality: LowCardinality::Plain,
        syntax: "IPv6CIDRToRange(ip, bits)",
        description: "First and last address of the prefix.",
        examples: &["SELECT IPv6CIDRToRange(toIPv6('2001:db8::1'), 32)"],
        infer: |a| {
            if !matches!(a[0].ty, Type::Ipv6 | Type::FixedString(16)) {
                return Err(illegal(&a[0].ty, "IPv6CIDRToRange"));
            }
            bits_type(a, "IPv6CIDRToRange").map(|()| Type::tuple([Type::Ipv6, Type::Ipv6]))
        },
        eval: |c| {
            let (t, bits) = (Texts::of(c, 0)?, vals::<u8>(c, 1)?);
            let n = |row: usize| <[u8; 16]>::try_from(t.get(row)).map_or(0, u128::from_be_bytes);
            let low = |row: usize| u128::MAX.checked_shr(u32::from(bits.get(row))).unwrap_or(0);
            let first = fixed_array(16, (0..c.rows).map(|row| (n(row) & !low(row)).to_be_bytes()))?;
            let last = fixed_array(16, (0..c.rows).map(|row| (n(row) | low(row)).to_be_bytes()))?;
            tuples(c.result, vec![first, last])
        },
        ..BASE
    },
];

fn v4_number(args: &[Arg], name: &str) -> Result<Type> {
    match &args[0].ty {
        Type::Ipv4 | Type::UInt8 | Type::UInt16 | Type::UInt32 => Ok(Type::String),
        other => Err(illegal(other, name)),
    }
}
fn bits_type(args: &[Arg], name: &str) -> Result<()> {
    if args[1].ty == Type::UInt8 { Ok(()) } else { Err(illegal(&args[1].ty, name)) }
}
fn v4_texts(call: &Call<'_>, f: impl Fn(u32, &mut Vec<u8>)) -> Result<ArrayRef> {
    let n = vals::<u32>(call, 0)?;
    build(call.rows, |r, out| {
        f(n.get(r), out);
        Ok(())
    })
}
/// What `read` makes of each text; of those that it does not take what `otherwise` gives, where None is NULL.
fn parsed<T>(
    call: &Call<'_>,
    read: impl Fn(&[u8]) -> Option<T>,
    otherwise: impl Fn() -> Result<Option<T>>,
) -> Result<Vec<Option<T>>> {
    let t = Texts::of(call, 0)?;
    (0..call.rows).map(|r| read(t.get(r)).map_or_else(&otherwise, |address| Ok(Some(address)))).collect()
}
fn v4_numbers(call: &Call<'_>, otherwise: impl Fn() -> Result<Option<u32>>) -> Result<ArrayRef> {
    Ok(Arc::new(UInt32Array::from(parsed(call, |s| parse_ipv4(s).ok(), otherwise)?)))
}
fn mapped(v4: u32) -> [u8; 16] {
    Ipv4Addr::from(v4).to_ipv6_mapped().octets()
}
fn either(s: &[u8]) -> Option<[u8; 16]> {
    parse_ipv4(s).map(mapped).or_else(|_| parse_ipv6(s)).ok()
}
fn v6_bytes(call: &Call<'_>, otherwise: impl Fn() -> Result<Option<[u8; 16]>>) -> Result<ArrayRef> {
    let all = parsed(call, either, otherwise)?.into_iter();
    Ok(Arc::new(FixedSizeBinaryArray::try_from_sparse_iter_with_size(all, 16).map_err(crate::expr::internal)?))
}

enum Address {
    V4(u32),
    V6(u128),
}
fn address(s: &[u8]) -> Result<Address> {
    if let Ok(n) = parse_ipv4(s) {
        return Ok(Address::V4(n));
    }
    match parse_ipv6(s) {
        Ok(b) => Ok(Address::V6(u128::from_be_bytes(b))),
        Err(_) => Err(Error::new(
            Code::CannotParseText,
            format!("Neither IPv4 nor IPv6 address: '{}'", String::from_utf8_lossy(s)),
        )),
    }
}
fn prefix(s: &[u8]) -> Result<(Address, u32)> {
    let bad = |text: String| Error::new(Code::CannotParseText, text);
    let text = String::from_utf8_lossy(s);
    let Some((ip, bits)) = text.split_once('/') else {
        return Err(bad(format!("The text does not contain '/': {text}")));
    };
    let address = address(ip.as_bytes())?;
    let most = if matches!(address, Address::V4(_)) { 32 } else { 128 };
    match bits.parse::<u32>() {
        Ok(bits) if bits <= most => Ok((address, bits)),
        _ => Err(bad(format!("The CIDR has a malformed prefix bits: {text}"))),
    }
}
fn in_range(call: &Call<'_>) -> Result<ArrayRef> {
    use arrow::array::Array;
    if call.types.iter().any(|t| *t.base() == Type::Nothing) {
        return Ok(flags(vec![false; call.rows]));
    }
    let kind = call.types[0].base().clone();
    let nulls = [call.array(0)?.logical_nulls(), call.array(1)?.logical_nulls()];
    let prefixes = Texts::of(call, 1)?;
    let constant = prefixes.is_const() && call.rows > 0 && nulls[1].as_ref().is_none_or(|n| n.null_count() == 0);
    let one = if constant { Some(prefix(prefixes.get(0))?) } else { None };
    let numbers = if kind == Type::Ipv4 { Some(vals::<u32>(call, 0)?) } else { None };
    let texts = if numbers.is_none() { Some(Texts::of(call, 0)?) } else { None };
    let mut out = Vec::with_capacity(call.rows);
    for r in 0..call.rows {
        // NULL is in no range.
        if nulls.iter().flatten().any(|n| n.is_null(r)) {
            out.push(false);
            continue;
        }
        let own;
        let (net, bits) = match &one {
            Some(p) => p,
            None => {
                own = prefix(prefixes.get(r))?;
                &own
            }
        };
        let ip = match (&numbers, &texts) {
            (Some(n), _) => Address::V4(n.get(r)),
            (_, Some(t)) if kind == Type::Ipv6 => {
                Address::V6(<[u8; 16]>::try_from(t.get(r)).map_or(0, u128::from_be_bytes))
            }
            (_, Some(t)) => address(t.get(r))?,
            _ => return Err(Error::new(Code::LogicalError, "no address")),
        };
        out.push(match (ip, net) {
            (Address::V4(ip), Address::V4(net)) => (ip ^ net).checked_shr(32 - bits).unwrap_or(0) == 0 || *bits == 0,
            (Address::V6(ip), Address::V6(net)) => (ip ^ net).checked_shr(128 - bits).unwrap_or(0) == 0 || *bits == 0,
            _ => false,
        });
    }
    Ok(flags(out))
}
