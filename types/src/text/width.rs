//! How many columns of a terminal a text takes (ClickHouse 26.9's table, which is Unicode's of the time before most pictures
//! became wide). What came after Unicode 11 it does not know, and counts no column for.

use regex::Regex;
use std::sync::LazyLock;

/// Characters of two columns, in order.
#[rustfmt::skip]
const WIDE: &[(u32, u32)] = &[
    (0x1100, 0x115f), (0x231a, 0x231b), (0x2329, 0x232a), (0x23e9, 0x23ec), (0x23f0, 0x23f0), (0x23f3, 0x23f3), (0x25fd, 0x25fe),
    (0x2614, 0x2615), (0x2648, 0x2653), (0x267f, 0x267f), (0x2693, 0x2693), (0x26a1, 0x26a1), (0x26aa, 0x26ab), (0x26bd, 0x26be),
    (0x26c4, 0x26c5), (0x26ce, 0x26ce), (0x26d4, 0x26d4), (0x26ea, 0x26ea), (0x26f2, 0x26f3), (0x26f5, 0x26f5), (0x26fa, 0x26fa),
    (0x26fd, 0x26fd), (0x2705, 0x2705), (0x270a, 0x270b), (0x2728, 0x2728), (0x274c, 0x274c), (0x274e, 0x274e), (0x2753, 0x2755),
    (0x2757, 0x2757), (0x2795, 0x2797), (0x27b0, 0x27b0), (0x27bf, 0x27bf), (0x2b1b, 0x2b1c), (0x2b50, 0x2b50), (0x2b55, 0x2b55),
    (0x2e80, 0x2e99), (0x2e9b, 0x2ef3), (0x2f00, 0x2fd5), (0x2ff0, 0x2ffb), (0x3000, 0x3029), (0x3030, 0x303e), (0x3041, 0x3096),
    (0x309b, 0x30ff), (0x3105, 0x312f), (0x3131, 0x318e), (0x3190, 0x31ba), (0x31c0, 0x31e3), (0x31f0, 0x321e), (0x3220, 0x3247),
    (0x3250, 0x32fe), (0x3300, 0x4dbf), (0x4e00, 0xa48c), (0xa490, 0xa4c6), (0xa960, 0xa97c), (0xac00, 0xd7a3), (0xf900, 0xfaff),
    (0xfe10, 0xfe19), (0xfe30, 0xfe52), (0xfe54, 0xfe66), (0xfe68, 0xfe6b), (0xff01, 0xff60), (0xffe0, 0xffe6), (0x16fe0, 0x16fe1),
    (0x17000, 0x187f1), (0x18800, 0x18af2), (0x1b000, 0x1b11e), (0x1b170, 0x1b2fb), (0x1f200, 0x1f200),
    (0x1f210, 0x1f219), (0x1f21b, 0x1f22e), (0x1f230, 0x1f231), (0x1f23b, 0x1f23b), (0x1f240, 0x1f248), (0x1f260, 0x1f265),
    (0x1f57a, 0x1f57a), (0x1f5a4, 0x1f5a4), (0x1f6d1, 0x1f6d2), (0x1f6f4, 0x1f6f9), (0x1f919, 0x1f93e), (0x1f940, 0x1f970),
    (0x1f973, 0x1f976), (0x1f97a, 0x1f97a), (0x1f97c, 0x1f97f), (0x1f985, 0x1f9a2), (0x1f9b0, 0x1f9b9), (0x1f9c1, 0x1f9c2),
    (0x1f9d0, 0x1f9ff), (0x20000, 0x2fffd), (0x30000, 0x3fffd),
];

/// Characters of Unicode 11 that take room. The last two were marks then.
static SHOWN: LazyLock<Option<Regex>> =
    LazyLock::new(|| Regex::new(r"[\p{Age:11.0}--[\p{M}\p{Cc}\p{Cf}\p{Cn}\p{Zl}\p{Zp}\x{1cf2}\x{1cf3}]]").ok());

/// Columns that a character takes: none for control characters, combining marks, invisible and unknown ones.
pub fn char_width(c: char) -> usize {
    if c.is_ascii() {
        return usize::from(!c.is_ascii_control());
    }
    let n = u32::from(c);
    let at = WIDE.partition_point(|(_, last)| *last < n);
    if WIDE.get(at).is_some_and(|(first, _)| *first <= n) {
        return 2;
    }
    usize::from(SHOWN.as_ref().is_some_and(|shown| shown.is_match(c.encode_utf8(&mut [0; 4]))))
}

/// Columns of a text that begins at the column `from`: a tab goes on to the next multiple of eight, and what sets colours
/// (`ESC [ … m`) takes none.
pub fn text_width(text: &str, from: usize) -> usize {
    let mut pieces = text.split("\x1b[");
    let first = pieces.next();
    let behind = pieces.map(|piece| piece.split_once(|c| ('@'..='~').contains(&c)).map_or("", |(_, rest)| rest));
    let shown = first.into_iter().chain(behind).flat_map(str::chars);
    shown.fold(0, |at, c| if c == '\t' { (from + at) / 8 * 8 + 8 - from } else { at + char_width(c) })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn widths_are_those_of_a_terminal() {
        assert!(WIDE.windows(2).all(|w| w[0].1 < w[1].0));
        assert_eq!((text_width("größe", 0), text_width("\x1b[31mred\x1b[0m", 0)), (5, 3));
        assert_eq!(text_width("日本\u{1f44d}\u{1f920}", 3), 7);
        assert_eq!((text_width("ab\tc", 5), text_width("ab\tc", 6), text_width("\t", 0)), (4, 11, 8));
        assert_eq!(
            ['\u{e9}', '\u{301}', '\u{378}', '\u{600}', '\u{17000}', '\u{1f971}'].map(char_width),
            [1, 0, 0, 0, 2, 0]
        );
    }
}
