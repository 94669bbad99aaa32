//! The hash algorithms behind the SQL hashes, over bytes and words. All are the published ones; where versions differ, ClickHouse's.

fn word<const N: usize>(s: &[u8], at: usize) -> [u8; N] {
    s.get(at..at + N).and_then(|b| <[u8; N]>::try_from(b).ok()).unwrap_or([0; N])
}
fn u64_at(s: &[u8], at: usize) -> u64 {
    u64::from_le_bytes(word(s, at))
}
fn u32_at(s: &[u8], at: usize) -> u32 {
    u32::from_le_bytes(word(s, at))
}

/// The finalizer of MurmurHash3.
pub(crate) fn murmur_mix(mut x: u64) -> u64 {
    x = (x ^ x >> 33).wrapping_mul(0xff51_afd7_ed55_8ccd);
    x = (x ^ x >> 33).wrapping_mul(0xc4ce_b9fe_1a85_ec53);
    x ^ x >> 33
}

/// Thomas Wang's hash of 64 bits into 32, with ClickHouse's salt.
pub(super) fn int_hash_32(x: u64) -> u32 {
    wang_mix(x ^ 0x75D9_543D_E018_BF45)
}
/// The same without a salt.
pub(crate) fn wang_mix(mut x: u64) -> u32 {
    x = (!x).wrapping_add(x << 18);
    x ^= x.rotate_right(31);
    x = x.wrapping_mul(21);
    x ^= x.rotate_right(11);
    x = x.wrapping_add(x << 6);
    x ^= x.rotate_right(22);
    x as u32
}

/// SipHash-2-4 with a key (Aumasson, Bernstein 2012), ending in 64 bits, or in ClickHouse's own 128 bits.
pub mod sip {
    /// A hash of words that still come.
    pub struct State {
        v: [u64; 4],
    }
    impl State {
        pub fn new(k0: u64, k1: u64) -> State {
            let v = [
                0x736f_6d65_7073_6575 ^ k0,
                0x646f_7261_6e64_6f6d ^ k1,
                0x6c79_6765_6e65_7261 ^ k0,
                0x7465_6462_7974_6573 ^ k1,
            ];
            State { v }
        }
        fn round(&mut self) {
            let [v0, v1, v2, v3] = &mut self.v;
            *v0 = v0.wrapping_add(*v1);
            *v1 = v1.rotate_left(13) ^ *v0;
            *v0 = v0.rotate_left(32);
            *v2 = v2.wrapping_add(*v3);
            *v3 = v3.rotate_left(16) ^ *v2;
            *v0 = v0.wrapping_add(*v3);
            *v3 = v3.rotate_left(21) ^ *v0;
            *v2 = v2.wrapping_add(*v1);
            *v1 = v1.rotate_left(17) ^ *v2;
            *v2 = v2.rotate_left(32);
        }
        fn feed(&mut self, m: u64) {
            self.v[3] ^= m;
            self.round();
            self.round();
            self.v[0] ^= m;
        }
        /// Takes whole words; returns the bytes behind the last.
        pub fn words<'a>(&mut self, s: &'a [u8]) -> &'a [u8] {
            let (words, rest) = s.as_chunks::<8>();
            words.iter().for_each(|w| self.feed(u64::from_le_bytes(*w)));
            rest
        }
        /// Ends with the bytes behind the last word; `length`: of all.
        fn end(mut self, rest: &[u8], length: usize) -> [u64; 4] {
            let mut last = [0; 8];
            last[..rest.len()].copy_from_slice(rest);
            last[7] = length as u8;
            self.feed(u64::from_le_bytes(last));
            self.v[2] ^= 0xff;
            (0..4).for_each(|_| self.round());
            self.v
        }
        /// ClickHouse's 128 bits.
        pub fn end128(self, rest: &[u8], length: usize) -> u128 {
            let v = self.end(rest, length);
            u128::from(v[0] ^ v[1]) | u128::from(v[2] ^ v[3]) << 64
        }
    }

    fn run(s: &[u8], k0: u64, k1: u64) -> [u64; 4] {
        let mut state = State::new(k0, k1);
        let rest = state.words(s);
        state.end(rest, s.len())
    }

    pub fn hash64(s: &[u8], k0: u64, k1: u64) -> u64 {
        run(s, k0, k1).iter().fold(0, |a, b| a ^ b)
    }
    pub fn hash128(s: &[u8], k0: u64, k1: u64) -> u128 {
        let v = run(s, k0, k1);
        u128::from(v[0] ^ v[1]) | u128::from(v[2] ^ v[3]) << 64
    }
}

/// Austin Appleby's MurmurHash 2 and 3.
pub mod murmur {
    use super::{u32_at, u64_at};

    pub fn hash2_32(s: &[u8], seed: u32) -> u32 {
        const M: u32 = 0x5bd1_e995;
        let mut h = seed ^ s.len() as u32;
        let (words, rest) = s.as_chunks::<4>();
        for w in words {
            let mut k = u32_at(w, 0).wrapping_mul(M);
            k ^= k >> 24;
            h = h.wrapping_mul(M) ^ k.wrapping_mul(M);
        }
        if !rest.is_empty() {
            rest.iter().enumerate().for_each(|(i, b)| h ^= u32::from(*b) << (8 * i));
            h = h.wrapping_mul(M);
        }
        h ^= h >> 13;
        h = h.wrapping_mul(M);
        h ^ h >> 15
    }

    pub fn hash2_64(s: &[u8], seed: u64) -> u64 {
        const M: u64 = 0xc6a4_a793_5bd1_e995;
        let mut h = seed ^ (s.len() as u64).wrapping_mul(M);
        let (words, rest) = s.as_chunks::<8>();
        for w in words {
            let mut k = u64_at(w, 0).wrapping_mul(M);
            k ^= k >> 47;
            h = (h ^ k.wrapping_mul(M)).wrapping_mul(M);
        }
        if !rest.is_empty() {
            rest.iter().enumerate().for_each(|(i, b)| h ^= u64::from(*b) << (8 * i));
            h = h.wrapping_mul(M);
        }
        h ^= h >> 47;
        h = h.wrapping_mul(M);
        h ^ h >> 47
    }

    pub fn hash3_32(s: &[u8], seed: u32) -> u32 {
        let mix = |k: u32| k.wrapping_mul(0xcc9e_2d51).rotate_left(15).wrapping_mul(0x1b87_3593);
        let mut h = seed;
        let (words, rest) = s.as_chunks::<4>();
        for w in words {
            h = (h ^ mix(u32_at(w, 0))).rotate_left(13).wrapping_mul(5).wrapping_add(0xe654_6b64);
        }
        let mut k = 0;
        rest.iter().enumerate().for_each(|(i, b)| k ^= u32::from(*b) << (8 * i));
        if !rest.is_empty() {
            h ^= mix(k);
        }
        h ^= s.len() as u32;
        h = (h ^ h >> 16).wrapping_mul(0x85eb_ca6b);
        h = (h ^ h >> 13).wrapping_mul(0xc2b2_ae35);
        h ^ h >> 16
    }

    pub fn hash3_128(s: &[u8]) -> (u64, u64) {
        const C1: u64 = 0x87c3_7b91_1142_53d5;
        const C2: u64 = 0x4cf5_ad43_2745_937f;
        let first = |k: u64| k.wrapping_mul(C1).rotate_left(31).wrapping_mul(C2);
        let second = |k: u64| k.wrapping_mul(C2).rotate_left(33).wrapping_mul(C1);
        let finish = super::murmur_mix;
        let (mut a, mut b) = (0u64, 0u64);
        let (words, rest) = s.as_chunks::<16>();
        for w in words {
            a ^= first(u64_at(w, 0));
            a = a.rotate_left(27).wrapping_add(b).wrapping_mul(5).wrapping_add(0x52dc_e729);
            b ^= second(u64_at(w, 8));
            b = b.rotate_left(31).wrapping_add(a).wrapping_mul(5).wrapping_add(0x3849_5ab5);
        }
        let mut tail = [0; 16];
        tail[..rest.len()].copy_from_slice(rest);
        b ^= second(u64_at(&tail, 8));
        a ^= first(u64_at(&tail, 0));
        a ^= s.len() as u64;
        b ^= s.len() as u64;
        a = a.wrapping_add(b);
        b = b.wrapping_add(a);
        a = finish(a);
        b = finish(b);
        a = a.wrapping_add(b);
        (a, b.wrapping_add(a))
    }
}

/// metrohash64_1 with seed 0 (J. Andrew Rogers).
pub fn metro64(s: &[u8]) -> u64 {
    const K: [u64; 4] = [0xC83A_91E1, 0x8648_DBDB, 0x7BDE_C03B, 0x2F58_70A5];
    let mut h = K[2].wrapping_mul(K[0]).wrapping_add(s.len() as u64);
    let mut at = 0;
    if s.len() >= 32 {
        let mut v = [h; 4];
        while at + 32 <= s.len() {
            for i in 0..4 {
                v[i] = v[i].wrapping_add(u64_at(s, at + 8 * i).wrapping_mul(K[i]));
                v[i] = v[i].rotate_right(29).wrapping_add(v[(i + 2) % 4]);
            }
            at += 32;
        }
        let turn = |a: u64, b: u64, k: u64, c: u64| a.wrapping_add(b).wrapping_mul(k).wrapping_add(c).rotate_right(33);
        v[2] ^= turn(v[0], v[3], K[0], v[1]).wrapping_mul(K[1]);
        v[3] ^= turn(v[1], v[2], K[1], v[0]).wrapping_mul(K[0]);
        v[0] ^= turn(v[0], v[2], K[0], v[3]).wrapping_mul(K[1]);
        v[1] ^= turn(v[1], v[3], K[1], v[2]).wrapping_mul(K[0]);
        h = h.wrapping_add(v[0] ^ v[1]);
    }
    if s.len() - at >= 16 {
        let mut a = h.wrapping_add(u64_at(s, at).wrapping_mul(K[0])).rotate_right(33).wrapping_mul(K[1]);
        let mut b = h.wrapping_add(u64_at(s, at + 8).wrapping_mul(K[1])).rotate_right(33).wrapping_mul(K[2]);
        a ^= a.wrapping_mul(K[0]).rotate_right(35).wrapping_add(b);
        b ^= b.wrapping_mul(K[3]).rotate_right(35).wrapping_add(a);
        h = h.wrapping_add(b);
        at += 16;
    }
    for (width, turn) in [(8, 33), (4, 15), (2, 13), (1, 25)] {
        if s.len() - at >= width {
            let mut bytes = [0; 8];
            bytes[..width].copy_from_slice(s.get(at..at + width).unwrap_or(&[0; 8][..width]));
            h = h.wrapping_add(u64::from_le_bytes(bytes).wrapping_mul(K[3]));
            h ^= h.rotate_right(turn).wrapping_mul(K[1]);
            at += width;
        }
    }
    h ^= h.rotate_right(33);
    h = h.wrapping_mul(K[0]);
    h ^ h.rotate_right(33)
}

/// wyhash (Wang Yi), final version 3, with its usual secret and seed 0.
pub fn wy64(s: &[u8]) -> u64 {
    const SECRET: [u64; 4] =
        [0xa076_1d64_78bd_642f, 0xe703_7ed1_a0b4_28db, 0x8ebc_6af0_9c88_c6e3, 0x5899_65cc_7537_4cc3];
    fn fold(a: u64, b: u64) -> u64 {
        let product = u128::from(a) * u128::from(b);
        product as u64 ^ (product >> 64) as u64
    }
    let pair = |s: &[u8], secret: u64, seed: u64| fold(u64_at(s, 0) ^ secret, u64_at(s, 8) ^ seed);
    let n = s.len();
    let half = |at: usize| u64::from(u32_at(s, at));
    let mut seed = SECRET[0];
    let (a, b) = match s {
        [] => (0, 0),
        [first, .., last] | [first @ last] if n < 4 => {
            let middle = s.get(n / 2).copied().unwrap_or(0);
            (u64::from(*first) << 16 | u64::from(middle) << 8 | u64::from(*last), 0)
        }
        _ if n <= 16 => {
            let inner = n / 8 * 4;
            (half(0) << 32 | half(inner), half(n - 4) << 32 | half(n - 4 - inner))
        }
        _ => {
            let mut rest = s;
            let mut lanes = [seed; 3];
            while rest.len() > 48 {
                for (i, lane) in lanes.iter_mut().enumerate() {
                    *lane = pair(rest.get(16 * i..).unwrap_or_default(), SECRET[i + 1], *lane);
                }
                rest = rest.get(48..).unwrap_or_default();
            }
            if n > 48 {
                seed = lanes[0] ^ lanes[1] ^ lanes[2];
            }
            while rest.len() > 16 {
                seed = pair(rest, SECRET[1], seed);
                rest = rest.get(16..).unwrap_or_default();
            }
            (u64_at(s, n - 16), u64_at(s, n - 8))
        }
    };
    fold(SECRET[1] ^ n as u64, fold(a ^ SECRET[1], b ^ seed))
}
