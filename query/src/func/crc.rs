//! Cyclic redundancy checks, from a state on and with nothing inverted: those of SQL, and the one that ClickHouse's hashes take of the processor.
//!
//! Most inputs are a word or two, for which a library's set-up takes longer than the sum. Eight bytes go at once, each by its own table
//! (Kounavis and Berry, "A Systematic Approach to Building High Performance Software-Based CRC Generators", 2005).

/// CRC-32C, as the instructions of SSE 4.2 compute it.
pub static CASTAGNOLI: Crc = Crc::of(0x82f6_3b78);
/// That of zlib.
pub static IEEE: Crc = Crc::of(0xedb8_8320);
/// CRC-64 of ECMA-182.
pub static ECMA: Crc = Crc::of(0xc96c_5795_d787_0f42);

/// The state of 32 bits that most begin with.
pub const ONES: u64 = u32::MAX as u64;

/// A reflected CRC of up to 64 bits. Table `n` has what each byte leaves with `n` zero bytes behind it.
pub struct Crc([[u64; 256]; 8]);

impl Crc {
    const fn of(polynomial: u64) -> Crc {
        let (mut tables, mut byte) = ([[0; 256]; 8], 0);
        while byte < 256 {
            let (mut state, mut bit) = (byte as u64, 0);
            while bit < 64 {
                state = if state & 1 == 1 { state >> 1 ^ polynomial } else { state >> 1 };
                tables[bit / 8][byte] = state;
                bit += 1;
            }
            byte += 1;
        }
        Crc(tables)
    }

    /// The state behind bytes that come one by one.
    #[inline]
    pub fn each(&self, state: u64, bytes: impl IntoIterator<Item = u8>) -> u64 {
        bytes.into_iter().fold(state, |state, byte| state >> 8 ^ self.0[0][usize::from(state as u8 ^ byte)])
    }

    /// The state behind the eight bytes of a word, the lowest first.
    #[inline]
    pub fn word(&self, state: u64, word: u64) -> u64 {
        let bytes = (state ^ word).to_be_bytes();
        self.0.iter().zip(bytes).fold(0, |state, (table, byte)| state ^ table[usize::from(byte)])
    }

    /// The state behind a text.
    #[inline]
    pub fn text(&self, state: u64, text: &[u8]) -> u64 {
        let (words, rest) = text.as_chunks();
        let state = words.iter().fold(state, |state, word| self.word(state, u64::from_le_bytes(*word)));
        self.each(state, rest.iter().copied())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Source: Greg Cook's catalogue of CRC algorithms (ISCSI, ISO-HDLC, XZ).
    #[test]
    fn the_published_check_values() {
        let check = |crc: &Crc, ones: u64| crc.text(ones, b"123456789") ^ ones;
        assert_eq!(check(&CASTAGNOLI, ONES), 0xe306_9283);
        assert_eq!(check(&IEEE, ONES), 0xcbf4_3926);
        assert_eq!(check(&ECMA, u64::MAX), 0x995d_c9bb_df19_39fa);
    }
}
