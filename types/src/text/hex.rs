//! Hexadecimal digits.

const SMALL: &[u8; 16] = b"0123456789abcdef";
const CAPITAL: &[u8; 16] = b"0123456789ABCDEF";

/// The two digits of a byte.
#[inline]
pub fn hex_pair(byte: u8) -> [u8; 2] {
    [SMALL[usize::from(byte >> 4)], SMALL[usize::from(byte & 15)]]
}

/// The same in capitals.
#[inline]
pub fn capital_hex_pair(byte: u8) -> [u8; 2] {
    [CAPITAL[usize::from(byte >> 4)], CAPITAL[usize::from(byte & 15)]]
}

/// Appends the [`hex_pair`] of each byte.
#[inline]
pub fn write_hex(bytes: &[u8], out: &mut Vec<u8>) {
    out.extend(bytes.iter().flat_map(|byte| hex_pair(*byte)));
}

/// Whether [`write_hex`] may have written a text.
#[inline]
pub fn is_written_hex(text: &[u8]) -> bool {
    text.len().is_multiple_of(2) && text.iter().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'))
}

/// The bytes that such a text spells. Without a table, so that the compiler makes many at once.
#[inline]
pub fn written_bytes(text: &[u8]) -> impl Iterator<Item = u8> + '_ {
    let value = |digit: u8| if digit <= b'9' { digit.wrapping_sub(b'0') } else { digit.wrapping_sub(b'a' - 10) };
    text.as_chunks().0.iter().map(move |[high, low]| value(*high) << 4 | value(*low))
}

/// The value of a digit, 255 of another byte. By a table: in ids no processor guesses whether a letter comes next.
#[inline]
pub fn hex_digit(byte: u8) -> u8 {
    static VALUES: [u8; 256] = {
        let (mut values, mut i) = ([u8::MAX; 256], 0);
        while i < 16 {
            values[SMALL[i] as usize] = i as u8;
            values[CAPITAL[i] as usize] = i as u8;
            i += 1;
        }
        values
    };
    VALUES[usize::from(byte)]
}
