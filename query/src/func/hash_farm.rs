//! FarmHash 1.1 (Google, `farmhash.cc`): `Fingerprint64`, and `Hash64` as it is on machines with SSE 4.1.

use olly_types::cityhash::{K0, K1, K2, fetch32 as half, fetch64 as word, shift_mix, weak32 as weak};

fn mix(u: u64, v: u64, mul: u64) -> u64 {
    let a = shift_mix((u ^ v).wrapping_mul(mul));
    shift_mix((v ^ a).wrapping_mul(mul)).wrapping_mul(mul)
}

fn to16(s: &[u8]) -> u64 {
    let n = s.len();
    let mul = K2.wrapping_add(n as u64 * 2);
    match s {
        [] => K2,
        [first, .., last] | [first @ last] if n < 4 => {
            let middle = s.get(n / 2).copied().unwrap_or(0);
            let y = u64::from(*first) + (u64::from(middle) << 8);
            let z = n as u64 + (u64::from(*last) << 2);
            shift_mix(y.wrapping_mul(K2) ^ z.wrapping_mul(K0)).wrapping_mul(K2)
        }
        _ if n < 8 => mix((n as u64).wrapping_add(half(s, 0) << 3), half(s, n - 4), mul),
        _ => {
            let (a, b) = (word(s, 0).wrapping_add(K2), word(s, n - 8));
            let c = b.rotate_right(37).wrapping_mul(mul).wrapping_add(a);
            let d = a.rotate_right(25).wrapping_add(b).wrapping_mul(mul);
            mix(c, d, mul)
        }
    }
}

/// The two sums that 17 and more bytes begin with: of the first 16 and the last 16 of them.
fn ends(s: &[u8], first: u64, mul: u64) -> (u64, u64) {
    let n = s.len();
    let (a, b) = (word(s, 0).wrapping_mul(first), word(s, 8));
    let (c, d) = (word(s, n - 8).wrapping_mul(mul), word(s, n - 16).wrapping_mul(K2));
    let u = a.wrapping_add(b).rotate_right(43).wrapping_add(c.rotate_right(30)).wrapping_add(d);
    (u, a.wrapping_add(b.wrapping_add(K2).rotate_right(18)).wrapping_add(c))
}

fn to32(s: &[u8]) -> u64 {
    let mul = K2.wrapping_add(s.len() as u64 * 2);
    let (u, v) = ends(s, K1, mul);
    mix(u, v, mul)
}

fn to64(s: &[u8]) -> u64 {
    let n = s.len();
    let mul = K2.wrapping_add(n as u64 * 2);
    let (y, v) = ends(s, K2, mul);
    let z = mix(y, v, mul);
    let a = word(s, 0).wrapping_mul(K2);
    let (e, f) = (word(s, 16).wrapping_mul(mul), word(s, 24));
    let g = y.wrapping_add(word(s, n - 32)).wrapping_mul(mul);
    let h = z.wrapping_add(word(s, n - 24)).wrapping_mul(mul);
    let u = e.wrapping_add(f).rotate_right(43).wrapping_add(g.rotate_right(30)).wrapping_add(h);
    mix(u, e.wrapping_add(f.wrapping_add(a).rotate_right(18)).wrapping_add(g), mul)
}

/// `Fingerprint` of two words.
pub(super) fn combine(a: u64, b: u64) -> u64 {
    const MUL: u64 = 0x9ddf_ea08_eb38_2d69;
    let x = shift_mix((a ^ b).wrapping_mul(MUL));
    let y = (b ^ x).wrapping_mul(MUL);
    let z = (y ^ y >> 44).wrapping_mul(MUL);
    (z ^ z >> 41).wrapping_mul(MUL)
}

/// `Fingerprint64`.
pub(super) fn fingerprint(s: &[u8]) -> u64 {
    let n = s.len();
    match n {
        0..=16 => return to16(s),
        17..=32 => return to32(s),
        33..=64 => return to64(s),
        _ => {}
    }
    let seed = 81u64;
    let mut x = seed.wrapping_mul(K2).wrapping_add(word(s, 0));
    let mut y = seed.wrapping_mul(K1).wrapping_add(113);
    let mut z = shift_mix(y.wrapping_mul(K2).wrapping_add(113)).wrapping_mul(K2);
    let (mut v, mut w) = ((0u64, 0u64), (0u64, 0u64));
    for at in (0..(n - 1) / 64 * 64).step_by(64) {
        x = x.wrapping_add(y).wrapping_add(v.0).wrapping_add(word(s, at + 8)).rotate_right(37).wrapping_mul(K1);
        y = y.wrapping_add(v.1).wrapping_add(word(s, at + 48)).rotate_right(42).wrapping_mul(K1);
        x ^= w.1;
        y = y.wrapping_add(v.0).wrapping_add(word(s, at + 40));
        z = z.wrapping_add(w.0).rotate_right(33).wrapping_mul(K1);
        v = weak(s, at, v.1.wrapping_mul(K1), x.wrapping_add(w.0));
        w = weak(s, at + 32, z.wrapping_add(w.1), y.wrapping_add(word(s, at + 16)));
        (x, z) = (z, x);
    }
    let mul = K1.wrapping_add((z & 0xff) << 1);
    // The last 64 bytes, some of them again.
    let at = n - 64;
    w.0 = w.0.wrapping_add((n as u64 - 1) & 63);
    v.0 = v.0.wrapping_add(w.0);
    w.0 = w.0.wrapping_add(v.0);
    x = x.wrapping_add(y).wrapping_add(v.0).wrapping_add(word(s, at + 8)).rotate_right(37).wrapping_mul(mul);
    y = y.wrapping_add(v.1).wrapping_add(word(s, at + 48)).rotate_right(42).wrapping_mul(mul);
    x ^= w.1.wrapping_mul(9);
    y = y.wrapping_add(v.0.wrapping_mul(9)).wrapping_add(word(s, at + 40));
    z = z.wrapping_add(w.0).rotate_right(33).wrapping_mul(mul);
    v = weak(s, at, v.1.wrapping_mul(mul), x.wrapping_add(w.0));
    w = weak(s, at + 32, z.wrapping_add(w.1), y.wrapping_add(word(s, at + 16)));
    (x, z) = (z, x);
    let first = mix(v.0, w.0, mul).wrapping_add(shift_mix(y).wrapping_mul(K0)).wrapping_add(z);
    mix(first, mix(v.1, w.1, mul).wrapping_add(x), mul)
}

/// 32 bytes and two seeds as one word.
fn block(s: &[u8], at: usize, mul: u64, seeds: (u64, u64)) -> u64 {
    let (u, v) = ends(s.get(at..at + 32).unwrap_or_default(), K1, mul);
    let (u, v) = (u.wrapping_add(seeds.0), v.wrapping_add(seeds.1));
    let a = shift_mix((u ^ v).wrapping_mul(mul));
    shift_mix((v ^ a).wrapping_mul(mul))
}

/// `Hash64`.
pub(super) fn hash(s: &[u8]) -> u64 {
    let n = s.len();
    let none = (0, 0);
    match n {
        33..=64 => {
            let mul = K2.wrapping_sub(30);
            let long = mul.wrapping_add(2 * n as u64);
            let (a, b) = (block(s, 0, mul, none), block(s, n - 32, long, none));
            b.wrapping_mul(long).wrapping_add(a).wrapping_mul(long)
        }
        65..=96 => {
            let mul = K2.wrapping_sub(114);
            let long = mul.wrapping_add(2 * n as u64);
            let (a, b) = (block(s, 0, mul, none), block(s, 32, long, none));
            let c = block(s, n - 32, long, (a, b));
            c.wrapping_mul(9).wrapping_add(a >> 17).wrapping_add(b >> 21).wrapping_mul(long)
        }
        257..=511 => long(s),
        512.. => super::hash_farm_long::by_registers(s),
        _ => fingerprint(s),
    }
}

fn turned(x: u64, y: u64, mul: u64, by: u32) -> u64 {
    let a = shift_mix((x ^ y).wrapping_mul(mul));
    (y ^ a).wrapping_mul(mul).rotate_right(by).wrapping_mul(mul)
}

/// More than 256 bytes.
fn long(s: &[u8]) -> u64 {
    let n = s.len();
    let mut x = 81u64;
    let mut y = 113u64;
    let mut z = shift_mix(y.wrapping_mul(K2)).wrapping_mul(K2);
    let (mut v, mut w) = ((81u64, 0u64), (0u64, 0u64));
    let mut u = x.wrapping_sub(z);
    x = x.wrapping_mul(K2);
    let mul = K2.wrapping_add(u & 0x82);
    for at in (0..(n - 1) / 64 * 64).step_by(64) {
        let a: [u64; 8] = std::array::from_fn(|i| word(s, at + 8 * i));
        x = x.wrapping_add(a[0]).wrapping_add(a[1]).rotate_right(26).wrapping_mul(9);
        y = y.wrapping_add(a[2]).rotate_right(29);
        z = z.wrapping_add(a[3]).wrapping_mul(mul);
        v.0 = v.0.wrapping_add(a[4]).rotate_right(33);
        v.1 = v.1.wrapping_add(a[5]).wrapping_add(a[1]).rotate_right(30);
        w.0 = (w.0.wrapping_add(a[6]) ^ x).wrapping_mul(9);
        w.1 = w.1.wrapping_add(a[7]);
        z = z.rotate_right(32).wrapping_add(w.1);
        w.1 = w.1.wrapping_add(z);
        z = z.wrapping_mul(9);
        (u, y) = (y, u);
        z = z.wrapping_add(a[0]).wrapping_add(a[6]);
        v.0 = v.0.wrapping_add(a[2]);
        v.1 = v.1.wrapping_add(a[3]);
        w.0 = w.0.wrapping_add(a[4]);
        w.1 = w.1.wrapping_add(a[5]).wrapping_add(a[6]);
        x = x.wrapping_add(a[1]);
        y = y.wrapping_add(a[7]).wrapping_add(v.0);
        v.0 = v.0.wrapping_add(x).wrapping_sub(y);
        v.1 = v.1.wrapping_add(w.0);
        w.0 = w.0.wrapping_add(v.1);
        w.1 = w.1.wrapping_add(x).wrapping_sub(y);
        x = x.wrapping_add(w.1);
        w.1 = w.1.rotate_right(34);
        (u, z) = (z, u);
    }
    let at = n - 64;
    u = u.wrapping_mul(9);
    v = (v.0.rotate_right(20), v.1.rotate_right(28));
    w.0 = w.0.wrapping_add((n as u64 - 1) & 63);
    u = u.wrapping_add(y);
    y = y.wrapping_add(u);
    x = y.wrapping_sub(x).wrapping_add(v.0).wrapping_add(word(s, at + 8)).rotate_right(37).wrapping_mul(mul);
    y = (y ^ v.1 ^ word(s, at + 48)).rotate_right(42).wrapping_mul(mul);
    x ^= w.1.wrapping_mul(9);
    y = y.wrapping_add(v.0).wrapping_add(word(s, at + 40));
    z = z.wrapping_add(w.0).rotate_right(33).wrapping_mul(mul);
    v = weak(s, at, v.1.wrapping_mul(mul), x.wrapping_add(w.0));
    w = weak(s, at + 32, z.wrapping_add(w.1), y.wrapping_add(word(s, at + 16)));
    let first = mix(v.0.wrapping_add(x), w.0 ^ y, mul).wrapping_add(z).wrapping_sub(u);
    turned(first, turned(v.1.wrapping_add(y), w.1.wrapping_add(z), K2, 30) ^ x, K2, 31)
}
