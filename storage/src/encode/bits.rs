//! Bit packing and bit streams.
//!
//! Invariant: `unpack(pack(v, w), w, n) == v` for values below 2^w; readers check the length before they allocate.

use crate::error::{Error, Result};

/// Bits that hold `n`.
pub(crate) fn width(n: u64) -> u32 {
    64 - n.leading_zeros()
}

/// Bytes of `n` values of `w` bits.
pub(crate) fn packed_len(n: usize, w: u32) -> usize {
    (n * w as usize).div_ceil(8)
}

/// Appends the low `w` bits of each value, least significant bit first.
pub(crate) fn pack(values: impl Iterator<Item = u64>, w: u32, out: &mut Vec<u8>) {
    if w == 0 {
        return;
    }
    let mask = if w == 64 { u64::MAX } else { (1 << w) - 1 };
    let (mut word, mut used) = (0u128, 0u32);
    for v in values {
        word |= u128::from(v & mask) << used;
        used += w;
        if used >= 64 {
            out.extend_from_slice(&(word as u64).to_le_bytes());
            word >>= 64;
            used -= 64;
        }
    }
    let rest = used.div_ceil(8) as usize;
    out.extend_from_slice(word.to_le_bytes().get(..rest).unwrap_or_default());
}

/// What pages of integers are decoded to: the low bits of 64. Sums wrap, so that those of low bits are the low bits of sums.
pub(crate) trait Word: Copy + Default {
    fn of(bits: u64) -> Self;
    fn plus(self, other: Self) -> Self;
}

macro_rules! words {
    ($($t:ty),*) => {$(
        impl Word for $t {
            fn of(bits: u64) -> $t {
                bits as $t
            }
            fn plus(self, other: $t) -> $t {
                self.wrapping_add(other)
            }
        }
    )*};
}
words!(u8, u16, u32, u64, i8, i16, i32, i64);

/// Values of at most so many bits lie whole within eight bytes, wherever in the first of these they begin.
const WITHIN_EIGHT: u32 = 57;

/// Reads as many values of `w` bits as `out` has places, and adds `base` to each.
pub(crate) fn unpack_words<T: Word>(bytes: &[u8], w: u32, base: u64, out: &mut [T]) -> Result<()> {
    if w == 0 {
        out.fill(T::of(base));
        return Ok(());
    }
    if w > WITHIN_EIGHT {
        let (n, mut places) = (out.len(), out.iter_mut());
        return unpack(bytes, w, n, |v| {
            if let Some(to) = places.next() {
                *to = T::of(v.wrapping_add(base));
            }
        });
    }
    check(bytes, w, out.len())?;
    let (mask, each) = ((1u64 << w) - 1, (WITHIN_EIGHT / w) as usize);
    // Shifts by constants take two thirds of the time, and these widths are those of nearly all codes and lengths.
    macro_rules! by_width {
        ($($known:literal)*) => {
            match w {
                $($known => unpack_eights(bytes, $known, base, out),)*
                _ => unpack_eights(bytes, w as usize, base, out),
            }
        };
    }
    let done = by_width!(1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16);
    let mut bit = done * w as usize;
    for values in out.get_mut(done..).unwrap_or_default().chunks_mut(each) {
        let own = bytes.get(bit / 8..).unwrap_or_default();
        let eight = own.first_chunk::<8>().copied().unwrap_or_else(|| last(own));
        let mut window = u64::from_le_bytes(eight) >> (bit % 8);
        for to in values {
            *to = T::of((window & mask).wrapping_add(base));
            window >>= w;
        }
        bit += each * w as usize;
    }
    Ok(())
}

/// The first values of [`unpack_words`], and how many they are. Eight begin at a byte and lie within 64, always at the same places.
#[inline(always)]
fn unpack_eights<T: Word>(bytes: &[u8], w: usize, base: u64, out: &mut [T]) -> usize {
    let mut done = 0;
    for values in out.as_chunks_mut::<8>().0 {
        let Some(own) = bytes.get(done / 8 * w..).and_then(<[u8]>::first_chunk::<64>) else { break };
        let at = |i: usize| {
            let eight = own.get(i * w / 8..).and_then(<[u8]>::first_chunk::<8>).copied().unwrap_or_default();
            T::of(((u64::from_le_bytes(eight) >> (i * w % 8)) & ((1 << w) - 1)).wrapping_add(base))
        };
        // Written out: the builds of tests do not unroll a loop, and how long it then takes depends on where the linker puts it.
        *values = [at(0), at(1), at(2), at(3), at(4), at(5), at(6), at(7)];
        done += 8;
    }
    done
}

/// Fewer than eight bytes, and zeroes behind them.
fn last(bytes: &[u8]) -> [u8; 8] {
    let mut eight = [0u8; 8];
    for (to, from) in eight.iter_mut().zip(bytes) {
        *to = *from;
    }
    eight
}

fn check(bytes: &[u8], w: u32, n: usize) -> Result<()> {
    if w > 64 || bytes.len() < packed_len(n, w) {
        return Err(Error::damaged(format!("{n} values of {w} bits"), format!("{} bytes", bytes.len())));
    }
    Ok(())
}

/// Reads `n` values of `w` bits and hands each to `each`.
pub(crate) fn unpack(bytes: &[u8], w: u32, n: usize, mut each: impl FnMut(u64)) -> Result<()> {
    check(bytes, w, n)?;
    if w == 0 {
        for _ in 0..n {
            each(0);
        }
        return Ok(());
    }
    let mask = if w == 64 { u64::MAX } else { (1u64 << w) - 1 };
    let (whole, rest) = bytes.as_chunks();
    let mut chunks = whole.iter();
    let (mut word, mut have) = (0u128, 0u32);
    for _ in 0..n {
        if have < w {
            let next = match chunks.next() {
                Some(c) => u64::from_le_bytes(*c),
                None => u64::from_le_bytes(last(rest)),
            };
            word |= u128::from(next) << have;
            have += 64;
        }
        each(word as u64 & mask);
        word >>= w;
        have -= w;
    }
    Ok(())
}

/// Writes a stream of bit fields, most significant bit first.
#[derive(Default)]
pub(crate) struct BitWriter {
    bytes: Vec<u8>,
    word: u64,
    used: u32,
}

impl BitWriter {
    /// The low `n` (at most 64) bits of `v`.
    pub fn put(&mut self, v: u64, n: u32) {
        if n == 0 {
            return;
        }
        let v = if n == 64 { v } else { v & ((1 << n) - 1) };
        let room = 64 - self.used;
        if n < room {
            self.word |= v << (room - n);
            self.used += n;
            return;
        }
        self.word |= v >> (n - room);
        self.bytes.extend_from_slice(&self.word.to_be_bytes());
        let rest = n - room;
        self.word = if rest == 0 { 0 } else { v << (64 - rest) };
        self.used = rest;
    }
    pub fn finish(mut self) -> Vec<u8> {
        let rest = self.used.div_ceil(8) as usize;
        self.bytes.extend_from_slice(self.word.to_be_bytes().get(..rest).unwrap_or_default());
        self.bytes
    }
}

/// Reads what [`BitWriter`] wrote.
pub(crate) struct BitReader<'a> {
    bytes: &'a [u8],
    /// Bit position.
    at: usize,
}

impl<'a> BitReader<'a> {
    pub fn new(bytes: &'a [u8]) -> BitReader<'a> {
        BitReader { bytes, at: 0 }
    }
    /// The next `n` (at most 64) bits.
    pub fn get(&mut self, n: u32) -> Result<u64> {
        let end = self.at + n as usize;
        if end > self.bytes.len() * 8 {
            return Err(Error::damaged(format!("{n} more bits"), "the end"));
        }
        let mut window = [0u8; 16];
        let from = self.at / 8;
        let slice = self.bytes.get(from..(from + 9).min(self.bytes.len())).unwrap_or_default();
        for (to, from) in window.iter_mut().zip(slice) {
            *to = *from;
        }
        let shifted = u128::from_be_bytes(window) << (self.at % 8);
        self.at = end;
        Ok(if n == 0 { 0 } else { (shifted >> (128 - n)) as u64 })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_of_every_width_come_back() {
        for w in 1..=64u32 {
            for n in [0u64, 1, 7, 8, 9, 100, 513, 1024] {
                let values: Vec<u64> = (1..=n).map(|i| i.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> (64 - w)).collect();
                let (mut bytes, mut back) = (Vec::new(), vec![0u64; values.len()]);
                pack(values.iter().copied(), w, &mut bytes);
                unpack_words(&bytes, w, 5, &mut back).unwrap();
                assert!(back.iter().map(|v| v.wrapping_sub(5)).eq(values), "{n} values of {w} bits");
            }
        }
    }
}
