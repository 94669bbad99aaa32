//! UUID and IP addresses in text. Invariant: carriers are in sort order (UUID's second half first, DESIGN D6).

use super::hex::{hex_digit, hex_pair};
use crate::error::{Code, Error, Result};
use std::net::{Ipv4Addr, Ipv6Addr};

/// A UUID or IPv6 in its carrier's bytes.
pub type Uuid = [u8; 16];

/// Carrier bytes of a UUID given as the two halves that ClickHouse keeps (high = the first eight bytes of the text).
pub fn uuid_from_halves(high: u64, low: u64) -> Uuid {
    let mut out = [0; 16];
    out[..8].copy_from_slice(&low.to_be_bytes());
    out[8..].copy_from_slice(&high.to_be_bytes());
    out
}

/// The halves (high, low) of a UUID's carrier.
pub fn uuid_to_halves(carrier: &[u8]) -> (u64, u64) {
    let half = |range: std::ops::Range<usize>| {
        carrier.get(range).and_then(|b| <[u8; 8]>::try_from(b).ok()).map_or(0, u64::from_be_bytes)
    };
    (half(8..16), half(0..8))
}

/// Where the two digits of each byte begin in the text with dashes.
const UUID_PLACES: [usize; 16] = [0, 2, 4, 6, 9, 11, 14, 16, 19, 21, 24, 26, 28, 30, 32, 34];

/// `8-4-4-4-12` in lower case.
pub fn write_uuid(carrier: &[u8], out: &mut Vec<u8>) {
    let (high, low) = uuid_to_halves(carrier);
    let bytes = ((u128::from(high) << 64) | u128::from(low)).to_be_bytes();
    let mut text = [b'-'; 36];
    for (at, b) in UUID_PLACES.iter().zip(&bytes) {
        [text[*at], text[*at + 1]] = hex_pair(*b);
    }
    out.extend_from_slice(&text);
}

/// 36 characters with dashes, or 32 hex digits; the carrier's bytes.
pub fn parse_uuid(text: &[u8]) -> Result<Uuid> {
    let fail = || Error::new(Code::CannotParseUuid, format!("Cannot parse uuid {}", String::from_utf8_lossy(text)));
    // The bits of all digits together: above 15 where one is none.
    let mut all = 0;
    let mut half = |places: &[usize]| {
        places.iter().fold(0u64, |n, at| {
            let (first, second) = (hex_digit(text[*at]), hex_digit(text[*at + 1]));
            all |= first | second;
            n << 8 | u64::from(first << 4 | second)
        })
    };
    let (high, low) = match text.len() {
        32 => (half(&[0, 2, 4, 6, 8, 10, 12, 14]), half(&[16, 18, 20, 22, 24, 26, 28, 30])),
        36 if [8, 13, 18, 23].iter().all(|at| text[*at] == b'-') => (half(&UUID_PLACES[..8]), half(&UUID_PLACES[8..])),
        _ => return Err(fail()),
    };
    if all > 15 { Err(fail()) } else { Ok(uuid_from_halves(high, low)) }
}

pub fn write_ipv4(n: u32, out: &mut Vec<u8>) {
    // Each number is written with three digits and a dot; only the digits that count stay.
    let (mut text, mut end) = ([0u8; 16], 0);
    for b in n.to_be_bytes() {
        let zeros = usize::from(b < 100) + usize::from(b < 10);
        let padded = u32::from_le_bytes([b'0' + b / 100, b'0' + b / 10 % 10, b'0' + b % 10, b'.']);
        text[end..end + 4].copy_from_slice(&(padded >> (8 * zeros)).to_le_bytes());
        end += 4 - zeros;
    }
    out.extend_from_slice(&text[..end - 1]);
}

/// Four numbers with dots between them, as functions read an address.
pub fn parse_ipv4(text: &[u8]) -> Result<u32> {
    dotted(text, false)
}

/// As [`parse_ipv4`], but numbers may have zeros before them (`192.168.001.001`): so a value of the type is read.
pub(super) fn parse_padded_ipv4(text: &[u8]) -> Result<u32> {
    dotted(text, true)
}

fn dotted(text: &[u8], may_be_padded: bool) -> Result<u32> {
    let number = |part: &[u8]| {
        if !(1..=4).contains(&part.len()) || (matches!(part, [b'0', _, ..]) && !may_be_padded) {
            return None;
        }
        let n = part.iter().try_fold(0, |n, b| b.is_ascii_digit().then(|| n * 10 + u32::from(b - b'0')))?;
        (n <= 255).then_some(n)
    };
    let mut numbers = text.split(|b| *b == b'.').map(number);
    let address = (0..4).try_fold(0u32, |n, _| Some(n << 8 | numbers.next()??));
    address.filter(|_| numbers.next().is_none()).ok_or_else(|| Error::new(Code::CannotParseIpv4, "Invalid IPv4 value"))
}

/// The text of an IPv6 address in network order: the first longest run of zeros as `::`, IPv4 forms with dots.
pub fn write_ipv6(bytes: &[u8], out: &mut Vec<u8>) {
    let mut words = [0u16; 8];
    for (w, pair) in words.iter_mut().zip(bytes.as_chunks().0) {
        *w = u16::from_be_bytes(*pair);
    }
    let (mut best, mut best_len, mut i) = (0, 0, 0);
    while i < 8 {
        let run = words[i..].iter().take_while(|w| **w == 0).count();
        if run > best_len {
            (best, best_len) = (i, run);
        }
        i += run.max(1);
    }
    if best_len < 2 {
        best_len = 0;
    }
    let mut i = 0;
    while i < 8 {
        if best_len > 0 && i == best {
            out.extend_from_slice(b"::");
            i += best_len;
            continue;
        }
        if i > 0 && !(best_len > 0 && i == best + best_len) {
            out.push(b':');
        }
        // ::a.b.c.d and ::ffff:a.b.c.d
        if i == 6 && best == 0 && (best_len == 6 || (best_len == 5 && words[5] == 0xffff)) {
            let tail = (u32::from(words[6]) << 16) | u32::from(words[7]);
            return write_ipv4(tail, out);
        }
        let digits = (words[i] | 1).ilog2() / 4 + 1;
        out.extend_from_slice(&words[i].to_be_bytes().map(hex_pair).as_flattened()[4 - digits as usize..]);
        i += 1;
    }
}

/// As [`parse_ipv6`]; where it may be padded, all numbers of an IPv4 but the first may have zeros before them (`192.168.001.001`).
pub(super) fn parse_ipv6_value(text: &[u8], may_be_padded: bool) -> Result<Uuid> {
    parse_ipv6(text).or_else(|e| {
        let ipv4 = dotted(text, may_be_padded && !matches!(text, [b'0', b'0'..=b'9', ..])).map_err(|_| e)?;
        Ok(Ipv4Addr::from(ipv4).to_ipv6_mapped().octets())
    })
}

/// IPv6, or an IPv4 as `::ffff:a.b.c.d`; network order.
pub fn parse_ipv6(text: &[u8]) -> Result<Uuid> {
    let fail = || Error::new(Code::CannotParseIpv6, "Invalid IPv6 value");
    let text = std::str::from_utf8(text).map_err(|_| fail())?;
    if let Ok(v4) = text.parse::<Ipv4Addr>() {
        return Ok(v4.to_ipv6_mapped().octets());
    }
    // To ClickHouse `:::` between groups is `::`, and that may stand for no group unless it ends the text.
    let lenient = || {
        let (left, right) = text.split_once("::")?;
        let right = if left.is_empty() { right } else { right.strip_prefix(':').unwrap_or(right) };
        if right.is_empty() || right.starts_with(':') || right.contains("::") {
            return None;
        }
        let whole = if left.is_empty() { right.to_owned() } else { format!("{left}:{right}") };
        format!("{left}::{right}").parse::<Ipv6Addr>().or_else(|_| whole.parse()).ok()
    };
    // The numbers of an IPv4 at its end may have zeros before them.
    let padded = || {
        let (groups, last) = text.rsplit_once(':').filter(|(_, last)| last.contains('.'))?;
        let last = Ipv4Addr::from(parse_padded_ipv4(last.as_bytes()).ok()?);
        format!("{groups}:{last}").parse::<Ipv6Addr>().ok()
    };
    text.parse::<Ipv6Addr>().ok().or_else(lenient).or_else(padded).map(|a| a.octets()).ok_or_else(fail)
}
