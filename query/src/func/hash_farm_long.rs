//! FarmHash 1.1's `Hash64` of long texts as it is on machines with SSE 4.1, whose registers are numbers of 128 bits here.

use super::hash_farm::hash;
use Step::{Add, Shuffle, Swap, Times, Xor};
use olly_types::cityhash::{K1, K2};

/// Twelve registers of state, and [`IN`].
type Registers = [u128; 13];

/// The register with the 16 bytes whose turn it is.
const IN: usize = 12;

/// What happens to the register that is named first.
#[derive(Clone, Copy)]
enum Step {
    Add(usize, usize),
    Xor(usize, usize),
    Swap(usize, usize),
    Shuffle(usize),
    Times(usize),
}

/// The steps for each 16 of 256 bytes.
const ROUND: [&[Step]; 16] = [
    &[Add(0, IN), Shuffle(1), Xor(2, 0), Xor(4, IN), Xor(4, 1), Swap(0, 6)],
    &[Add(5, IN), Shuffle(6), Shuffle(8), Xor(7, 5), Xor(0, IN), Xor(0, 6), Swap(5, 11)],
    &[Add(1, IN), Shuffle(2), Shuffle(4), Xor(5, IN), Xor(5, 2), Swap(10, 4)],
    &[Add(6, IN), Shuffle(7), Shuffle(0), Xor(8, 6), Xor(1, IN), Add(1, 7)],
    &[Add(2, IN), Shuffle(5), Add(4, 2), Xor(6, IN), Xor(6, 11), Swap(8, 2)],
    &[Xor(7, IN), Shuffle(8), Shuffle(1), Add(0, 7), Add(2, IN), Add(2, 8), Swap(1, 7)],
    &[Shuffle(4), Shuffle(6), Times(8), Xor(5, 11), Xor(7, IN), Add(7, 4), Swap(6, 0)],
    &[Add(8, IN), Shuffle(0), Shuffle(2), Xor(1, 8), Xor(10, IN), Xor(10, 0), Swap(11, 5)],
    &[Add(4, IN), Shuffle(5), Shuffle(7), Add(6, 4), Xor(8, IN), Xor(8, 5), Swap(4, 10)],
    &[Add(0, IN), Shuffle(1), Add(2, 0), Xor(4, IN), Xor(4, 1)],
    &[Add(5, IN), Shuffle(6), Shuffle(8), Xor(7, 5), Xor(0, IN), Xor(0, 6), Swap(2, 8)],
    &[Add(1, IN), Shuffle(2), Shuffle(4), Times(5), Xor(5, IN), Xor(5, 2), Swap(7, 1)],
    &[Add(6, IN), Shuffle(7), Shuffle(0), Add(8, 6), Xor(1, IN), Xor(1, 7), Swap(0, 6)],
    &[Add(2, IN), Shuffle(5), Xor(4, 2), Xor(6, IN), Xor(6, 9), Swap(5, 11)],
    &[Add(7, IN), Shuffle(8), Shuffle(1), Xor(0, 7), Xor(2, IN), Xor(2, 8), Swap(10, 4)],
    &[Add(3, IN), Shuffle(4), Shuffle(6), Times(7), Add(5, 3), Xor(7, IN), Xor(7, 4), Swap(3, 9)],
];

/// The steps behind the last bytes.
const END: [&[Step]; 3] = [
    &[Times(0), Shuffle(0), Times(0), Times(3), Shuffle(3), Times(3)],
    &[Times(9), Shuffle(9), Times(9), Times(1), Shuffle(1), Times(1)],
    &[Add(0, 11), Xor(3, 7), Add(9, 8), Add(1, 10), Add(4, 3), Add(5, 9), Xor(6, 1), Add(2, 0)],
];

/// Each half by itself.
fn add(a: u128, b: u128) -> u128 {
    u128::from((a as u64).wrapping_add(b as u64)) | (((a >> 64) + (b >> 64)) << 64)
}

/// Each quarter by a factor of its own.
fn times(a: u128) -> u128 {
    const FACTORS: u128 = 0xbdd6_3339_4554_fa03_343e_33ed_cc9e_2d51;
    let quarter = |at: u32| u128::from(((a >> at) as u32).wrapping_mul((FACTORS >> at) as u32)) << at;
    quarter(0) | quarter(32) | quarter(64) | quarter(96)
}

fn shuffle(a: u128) -> u128 {
    const ORDER: [usize; 16] = [1, 3, 7, 0, 13, 14, 2, 12, 9, 6, 15, 8, 5, 10, 11, 4];
    let bytes = a.to_le_bytes();
    u128::from_le_bytes(ORDER.map(|i| bytes[i]))
}

/// The lower half of a word in each quarter.
fn spread(word: u64) -> u128 {
    u128::from(word as u32) * 0x0000_0001_0000_0001_0000_0001_0000_0001
}

fn run(r: &mut Registers, steps: &[Step]) {
    for step in steps {
        match *step {
            Add(a, b) => r[a] = add(r[a], r[b]),
            Xor(a, b) => r[a] ^= r[b],
            Swap(a, b) => r.swap(a, b),
            Shuffle(a) => r[a] = shuffle(r[a]),
            Times(a) => r[a] = times(r[a]),
        }
    }
}

fn seeded() -> Registers {
    let (a, b) = (u128::from(K2), u128::from(K1));
    let c = (K2 + 113).wrapping_mul(K1 + 9);
    let d = (K2.rotate_right(23) + 27).wrapping_mul(K1.rotate_right(30) + 111);
    let t = shuffle(a);
    let [c_high, c_low, d_high, d_low] = [c >> 32, c, d >> 32, d].map(spread);
    [a, b, t, shuffle(b), a ^ b, b ^ t, t ^ a ^ b, c_high, times(t), d_high, d_low, add(t, c_low), 0]
}

/// Of 512 bytes and more.
pub(super) fn by_registers(s: &[u8]) -> u64 {
    let mut r = seeded();
    let (whole, rest) = s.split_at(s.len() / 256 * 256);
    for (bytes, steps) in whole.as_chunks().0.iter().zip(ROUND.iter().cycle()) {
        r[IN] = u128::from_le_bytes(*bytes);
        run(&mut r, steps);
    }
    r[6] = add(times(r[6]), s.len() as u128);
    if !rest.is_empty() {
        r[7] = add(r[7], r[8].rotate_right(32));
        r[8] = add(times(r[8]), u128::from(hash(rest)));
    }
    END.iter().for_each(|steps| run(&mut r, steps));
    hash([0_usize, 3, 9, 1, 4, 5, 6, 2].map(|i| r[i].to_le_bytes()).as_flattened())
}
