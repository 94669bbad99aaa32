//! Characters as ClickHouse steps over them: the first byte says how many there are, nothing is validated.

/// Bytes of the character that begins with this one.
pub(super) fn length(first: u8) -> usize {
    match first {
        0xC0..=0xDF => 2,
        0xE0..=0xEF => 3,
        0xF0..=0xF7 => 4,
        _ => 1,
    }
}

/// Where the character that starts at `at` ends; within the text.
pub(super) fn end_of(s: &[u8], at: usize) -> usize {
    (at + s.get(at).map_or(1, |b| length(*b))).min(s.len())
}

/// Whether a byte begins a character: all do that are not made to continue one.
pub(super) fn begins(byte: u8) -> bool {
    byte & 0xC0 != 0x80
}

/// Characters as `lengthUTF8` counts them: the bytes that begin one.
pub(super) fn count(s: &[u8]) -> usize {
    s.iter().filter(|b| begins(**b)).count()
}

/// Where these bytes are, and then the end of the text.
pub(super) fn borders(s: &[u8]) -> impl Iterator<Item = usize> {
    s.iter().enumerate().filter(|(_, b)| begins(**b)).map(|(at, _)| at).chain([s.len()])
}

/// Where the character starts that is `n` behind the one at `at`.
pub(super) fn forward(s: &[u8], mut at: usize, n: u64) -> usize {
    for _ in 0..n {
        if at >= s.len() {
            break;
        }
        at = end_of(s, at);
    }
    at
}

/// Where the last `n` characters start, and how many there are in a text that may have fewer. On the way back a byte that
/// begins no character belongs to what is before it.
pub(super) fn backward(s: &[u8], n: u64) -> (usize, u64) {
    let (mut at, mut steps) = (s.len(), 0);
    while at > 0 && steps < n {
        at -= 1;
        while at > 0 && !begins(s[at]) {
            at -= 1;
        }
        steps += 1;
    }
    (at, steps)
}

/// Characters from an offset counted from 1, or from the end where it is negative: all of them, `length`, or where that is
/// negative those up to as many before the end.
pub(super) fn part(s: &[u8], offset: i64, length: Option<i64>) -> &[u8] {
    let (start, steps) = match offset {
        0 => return b"",
        1.. => (forward(s, 0, offset as u64 - 1), 0),
        _ => backward(s, offset.unsigned_abs()),
    };
    let end = match length {
        None => s.len(),
        Some(length) => {
            let length = match (offset > 0, length >= 0) {
                (true, true) => length,
                (true, false) => (count(s) as i64 + length).saturating_sub(offset - 1),
                // What an offset before the text says too much is taken from the length.
                (false, true) => length.saturating_sub_unsigned(offset.unsigned_abs() - steps),
                (false, false) => length.saturating_add_unsigned(steps),
            };
            forward(s, start, length.max(0) as u64)
        }
    };
    s.get(start..end).unwrap_or_default()
}

/// Every `n` characters in a row (or bytes, where `utf8` is not set), as the places where they start and end.
pub(super) struct Windows<'a> {
    text: &'a [u8],
    utf8: bool,
    start: usize,
    /// Where the last window ended; None where there are too few characters.
    end: Option<usize>,
    first: bool,
}

impl<'a> Windows<'a> {
    pub(super) fn of(text: &'a [u8], n: usize, utf8: bool) -> Windows<'a> {
        let mut windows = Windows { text, utf8, start: 0, end: None, first: true };
        let mut end = 0;
        for _ in 0..n {
            if end >= text.len() {
                return windows;
            }
            end = windows.step(end);
        }
        windows.end = Some(end);
        windows
    }
    fn step(&self, at: usize) -> usize {
        if self.utf8 { end_of(self.text, at) } else { at + 1 }
    }
}

impl Iterator for Windows<'_> {
    type Item = std::ops::Range<usize>;
    fn next(&mut self) -> Option<Self::Item> {
        let end = self.end?;
        if !std::mem::take(&mut self.first) {
            if end >= self.text.len() {
                return None;
            }
            self.start = self.step(self.start);
            self.end = Some(self.step(end));
        }
        self.end.map(|end| self.start..end)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_of_what_is_no_utf8_are_clickhouses() {
        assert_eq!(part(b"\xACa", -2, Some(1)), b"\xAC");
        assert_eq!(part(b"\xACa", -4, Some(3)), b"\xAC");
        assert_eq!(part(b"a\xAC", -1, Some(1)), b"a");
        assert_eq!(part(b"a\xAC", -1, None), b"a\xAC");
        assert_eq!(part("aßc".as_bytes(), 2, Some(-1)), "ß".as_bytes());
        assert_eq!(part("aßc".as_bytes(), i64::MIN, Some(i64::MAX)), "aß".as_bytes());
        assert_eq!(part("aßc".as_bytes(), i64::MAX, Some(i64::MIN)), b"");
    }

    #[test]
    fn windows_stay_within_the_text() {
        let all = |s: &[u8], n, utf8| Windows::of(s, n, utf8).collect::<Vec<_>>();
        assert_eq!(all(b"abc", 2, false), [0..2, 1..3]);
        assert_eq!(all("aßc".as_bytes(), 2, true), [0..3, 1..4]);
        assert_eq!(all(b"ba\xF0", 2, true), [0..2, 1..3]);
        assert!(all(b"ab", 3, false).is_empty());
        assert!(all(b"", 1, true).is_empty());
    }
}
