//! JSON as the functions see it: a parsed value that keeps the order of members and repeated names, and tells integers
//! from fractions as ClickHouse's parser does (an integer beyond 64 bits is a text of its digits).

use crate::expr::meter;
use olly_types::text::{JsonEscapes, parse_float, write_float64, write_int};
use std::borrow::Cow;

/// Nesting that ClickHouse's parser takes.
const MAX_DEPTH: usize = 1024;

/// Names and texts stand in the text that was parsed, unless they have escapes.
#[derive(Clone, Debug, PartialEq)]
pub enum Json<'a> {
    Null,
    Bool(bool),
    Int(i64),
    /// Above the range of `Int` only.
    UInt(u64),
    Double(f64),
    Text(Cow<'a, [u8]>),
    Array(Vec<Json<'a>>),
    Object(Vec<(Cow<'a, [u8]>, Json<'a>)>),
}

impl<'a> Json<'a> {
    /// The value of a whole text, or nothing where it is not JSON.
    pub fn parse(text: &'a [u8]) -> Option<Self> {
        std::str::from_utf8(text).ok()?;
        let mut parser = Parser::new(text);
        let value = parser.value(0)?;
        parser.space();
        (parser.at == text.len()).then_some(value)
    }
    /// The value below a path of names, where a whole text is JSON and has it. Of the other values none is made.
    pub fn find(text: &'a [u8], names: &[&[u8]], any_case: bool) -> Option<Self> {
        std::str::from_utf8(text).ok()?;
        let mut parser = Parser::new(text);
        let value = parser.seek(names, any_case, 0)?;
        parser.space();
        value.filter(|_| parser.at == text.len())
    }
    /// The member of a name: the first of equal ones.
    pub fn member(&self, name: &[u8], any_case: bool) -> Option<&Self> {
        let Json::Object(members) = self else { return None };
        let same = |n: &[u8]| if any_case { n.eq_ignore_ascii_case(name) } else { n == name };
        members.iter().find(|(n, _)| same(n)).map(|(_, v)| v)
    }
    /// The element or member at a position from 1, or from the end where negative, with its name.
    pub fn at(&self, index: i64) -> Option<(Option<&[u8]>, &Self)> {
        let place = |n: usize| match index {
            1.. => usize::try_from(index - 1).ok(),
            0 => None,
            _ => n.checked_sub(usize::try_from(index.unsigned_abs()).ok()?),
        };
        match self {
            Json::Array(items) => Some((None, items.get(place(items.len())?)?)),
            Json::Object(members) => members.get(place(members.len())?).map(|(n, v)| (Some(&**n), v)),
            _ => None,
        }
    }
    /// Without spaces, numbers as ClickHouse prints them.
    pub fn write(&self, out: &mut Vec<u8>) {
        self.write_with(write_float64, |s, out| olly_types::text::write_json_string(s, false, out), out);
    }
    /// As JSON_VALUE and JSON_QUERY have it: a float in the shorter of its two forms, `1e-04` for 0.0001, and texts with fewer escapes.
    pub fn write_shortest(&self, out: &mut Vec<u8>) {
        let float = |f: f64, out: &mut Vec<u8>| {
            let short = format!("{f:e}");
            let (digits, exponent) = short.split_once('e').unwrap_or((&short, "0"));
            let scientific = format!("{digits}e{:+03}", exponent.parse::<i32>().unwrap_or(0));
            let fixed = if f.fract() == 0.0 { format!("{f:.0}") } else { super::text_format::shortest_digits(f) };
            out.extend_from_slice(if fixed.len() <= scientific.len() { fixed } else { scientific }.as_bytes());
        };
        self.write_with(float, |s, out| JsonEscapes::default().write(s, out), out);
    }
    fn write_with(&self, float: fn(f64, &mut Vec<u8>), text: fn(&[u8], &mut Vec<u8>), out: &mut Vec<u8>) {
        match self {
            Json::Null => out.extend_from_slice(b"null"),
            Json::Bool(b) => out.extend_from_slice(if *b { b"true" } else { b"false" }),
            Json::Int(n) => write_int(i128::from(*n), out),
            Json::UInt(n) => write_int(i128::from(*n), out),
            Json::Double(f) => float(*f, out),
            Json::Text(s) => text(s, out),
            Json::Array(items) => {
                out.push(b'[');
                for (i, item) in items.iter().enumerate() {
                    if i > 0 {
                        out.push(b',');
                    }
                    item.write_with(float, text, out);
                }
                out.push(b']');
            }
            Json::Object(members) => {
                out.push(b'{');
                for (i, (name, value)) in members.iter().enumerate() {
                    if i > 0 {
                        out.push(b',');
                    }
                    text(name, out);
                    out.push(b':');
                    value.write_with(float, text, out);
                }
                out.push(b'}');
            }
        }
    }
    pub fn raw(&self) -> Vec<u8> {
        let mut out = Vec::new();
        self.write(&mut out);
        out
    }
}

struct Parser<'a> {
    text: &'a [u8],
    at: usize,
    /// Values begun so far.
    values: usize,
}

/// Values after which is asked whether there is memory for more.
const ASK_VALUES: usize = 4096;

impl<'a> Parser<'a> {
    /// Behind a byte order mark.
    fn new(text: &'a [u8]) -> Parser<'a> {
        Parser { text, at: if text.starts_with("\u{feff}".as_bytes()) { 3 } else { 0 }, values: 0 }
    }

    fn peek(&self) -> Option<u8> {
        self.text.get(self.at).copied()
    }
    fn space(&mut self) {
        while matches!(self.peek(), Some(b' ' | b'\t' | b'\n' | b'\r')) {
            self.at += 1;
        }
    }
    fn eat(&mut self, b: u8) -> Option<()> {
        (self.peek() == Some(b)).then(|| self.at += 1)
    }
    fn word(&mut self, word: &[u8], value: Json<'a>) -> Option<Json<'a>> {
        self.text.get(self.at..)?.starts_with(word).then(|| {
            self.at += word.len();
            value
        })
    }
    /// The first letter of the value that is next, where it may be read.
    fn begin(&mut self, depth: usize) -> Option<u8> {
        self.space();
        self.values += 1;
        if self.values.is_multiple_of(ASK_VALUES) && meter::stop() {
            return None;
        }
        self.peek().filter(|first| depth < MAX_DEPTH || !matches!(first, b'{' | b'['))
    }
    /// The value below a path of names in the value that is next, which is read to its end. None where that is no JSON.
    fn seek(&mut self, names: &[&[u8]], any_case: bool, depth: usize) -> Option<Option<Json<'a>>> {
        let Some((name, below)) = names.split_first() else { return self.value(depth).map(Some) };
        if self.begin(depth)? != b'{' {
            self.skip(depth)?;
            return Some(None);
        }
        // Of equal names the first one counts.
        let (mut met, mut found) = (false, None);
        self.members(|parser, own| {
            if !met && if any_case { own.eq_ignore_ascii_case(name) } else { *own == **name } {
                met = true;
                found = parser.seek(below, any_case, depth + 1)?;
                return Some(());
            }
            parser.skip(depth + 1)
        })?;
        Some(found)
    }
    /// Reads the value that is next and makes nothing of it.
    fn skip(&mut self, depth: usize) -> Option<()> {
        match self.begin(depth)? {
            b'{' => self.members(|parser, _| parser.skip(depth + 1)),
            b'[' => self.items(|parser| parser.skip(depth + 1)),
            b'"' => self.string().map(|_| ()),
            b't' => self.word(b"true", Json::Null).map(|_| ()),
            b'f' => self.word(b"false", Json::Null).map(|_| ()),
            b'n' => self.word(b"null", Json::Null).map(|_| ()),
            _ => self.number().map(|_| ()),
        }
    }
    /// Calls `f` for the value of each member of the object that is next, with its name.
    fn members(&mut self, mut f: impl FnMut(&mut Self, Cow<'a, [u8]>) -> Option<()>) -> Option<()> {
        self.eat(b'{')?;
        self.space();
        if self.eat(b'}').is_some() {
            return Some(());
        }
        loop {
            self.space();
            let name = self.string()?;
            self.space();
            self.eat(b':')?;
            f(self, name)?;
            self.space();
            if self.eat(b',').is_none() {
                return self.eat(b'}');
            }
        }
    }
    /// Calls `f` for each item of the array that is next.
    fn items(&mut self, mut f: impl FnMut(&mut Self) -> Option<()>) -> Option<()> {
        self.eat(b'[')?;
        self.space();
        if self.eat(b']').is_some() {
            return Some(());
        }
        loop {
            f(self)?;
            self.space();
            if self.eat(b',').is_none() {
                return self.eat(b']');
            }
        }
    }
    fn value(&mut self, depth: usize) -> Option<Json<'a>> {
        match self.begin(depth)? {
            b'{' => self.object(depth),
            b'[' => self.array(depth),
            b'"' => self.string().map(Json::Text),
            b't' => self.word(b"true", Json::Bool(true)),
            b'f' => self.word(b"false", Json::Bool(false)),
            b'n' => self.word(b"null", Json::Null),
            _ => self.number(),
        }
    }
    fn object(&mut self, depth: usize) -> Option<Json<'a>> {
        // Most lines of logs fit.
        let mut members = Vec::with_capacity(if depth == 0 { 16 } else { 0 });
        self.members(|parser, name| {
            members.push((name, parser.value(depth + 1)?));
            Some(())
        })?;
        // A list begins with room for four; of the outermost there is but one.
        if depth > 0 {
            members.shrink_to_fit();
        }
        Some(Json::Object(members))
    }
    fn array(&mut self, depth: usize) -> Option<Json<'a>> {
        let mut items = Vec::new();
        self.items(|parser| {
            if meter::refused(meter::before_growth(items.len(), items.capacity(), size_of::<Json>())) {
                return None;
            }
            items.push(parser.value(depth + 1)?);
            Some(())
        })?;
        items.shrink_to_fit();
        Some(Json::Array(items))
    }
    fn unit(&mut self) -> Option<u32> {
        let digits = self.text.get(self.at..self.at + 4)?;
        self.at += 4;
        digits.iter().try_fold(0, |n, d| Some(n << 4 | char::from(*d).to_digit(16)?))
    }
    fn string(&mut self) -> Option<Cow<'a, [u8]>> {
        self.eat(b'"')?;
        // Most texts have nothing to decode.
        let rest = self.text.get(self.at..)?;
        let plain = plain_bytes(rest)?;
        let start = rest.get(..plain)?;
        self.at += plain;
        if self.eat(b'"').is_some() {
            return Some(Cow::Borrowed(start));
        }
        let mut out = start.to_vec();
        loop {
            let b = self.peek()?;
            self.at += 1;
            match b {
                b'"' => return Some(Cow::Owned(out)),
                0..=0x1f => return None,
                b'\\' => {
                    let escape = self.peek()?;
                    self.at += 1;
                    out.push(match escape {
                        b'"' | b'\\' | b'/' => escape,
                        b'b' => 8,
                        b'f' => 12,
                        b'n' => b'\n',
                        b'r' => b'\r',
                        b't' => b'\t',
                        b'u' => {
                            let mut code = self.unit()?;
                            if (0xd800..0xdc00).contains(&code) {
                                self.eat(b'\\')?;
                                self.eat(b'u')?;
                                let low = self.unit()?;
                                if !(0xdc00..0xe000).contains(&low) {
                                    return None;
                                }
                                code = 0x1_0000 + ((code - 0xd800) << 10) + (low - 0xdc00);
                            }
                            let c = char::from_u32(code)?;
                            out.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
                            continue;
                        }
                        _ => return None,
                    });
                }
                _ => out.push(b),
            }
        }
    }
    fn digits(&mut self) -> usize {
        let from = self.at;
        while self.peek().is_some_and(|b| b.is_ascii_digit()) {
            self.at += 1;
        }
        self.at - from
    }
    fn number(&mut self) -> Option<Json<'a>> {
        let from = self.at;
        let _ = self.eat(b'-');
        let zero = self.peek() == Some(b'0');
        let digits = self.digits();
        if digits == 0 || zero && digits > 1 {
            return None;
        }
        let mut whole = true;
        if self.eat(b'.').is_some() {
            whole = false;
            if self.digits() == 0 {
                return None;
            }
        }
        if matches!(self.peek(), Some(b'e' | b'E')) {
            whole = false;
            self.at += 1;
            if matches!(self.peek(), Some(b'+' | b'-')) {
                self.at += 1;
            }
            if self.digits() == 0 {
                return None;
            }
        }
        let text = self.text.get(from..self.at)?;
        if !whole {
            return parse_float(text).filter(|f| f.is_finite()).map(Json::Double);
        }
        let (sign, digits) = text.split_at(text.len() - digits);
        let size = digits.iter().try_fold(0u64, |n, digit| n.checked_mul(10)?.checked_add(u64::from(digit - b'0')));
        let number = size.and_then(|n| match sign.is_empty() {
            true => Some(i64::try_from(n).map_or(Json::UInt(n), Json::Int)),
            false => 0i64.checked_sub_unsigned(n).map(Json::Int),
        });
        Some(number.unwrap_or(Json::Text(text.into())))
    }
}

/// How many bytes stand before the first quote, backslash or control character, looked at eight at a time.
#[inline]
fn plain_bytes(text: &[u8]) -> Option<usize> {
    const ONES: u64 = 0x0101_0101_0101_0101;
    // The top bit of the first byte that is less, and perhaps of later ones, which its borrow reaches.
    let less = |word: u64, than: u8| word.wrapping_sub(ONES * u64::from(than)) & !word & (ONES << 7);
    let (words, rest) = text.as_chunks::<8>();
    for (i, word) in words.iter().enumerate() {
        let word = u64::from_le_bytes(*word);
        let equal = |byte: u8| less(word ^ (ONES * u64::from(byte)), 1);
        let ends = equal(b'"') | equal(b'\\') | less(word, b' ');
        if ends != 0 {
            return Some(8 * i + ends.trailing_zeros() as usize / 8);
        }
    }
    rest.iter().position(|b| matches!(b, b'"' | b'\\' | 0..=0x1f)).map(|i| 8 * words.len() + i)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_byte_ends_a_plain_text_or_not_wherever_it_stands() {
        for byte in 0..=255u8 {
            for (before, filler) in (0..19).flat_map(|n| [b' ', b'#', b']', 0x80, 0xff].map(|filler| (n, filler))) {
                let text = [vec![filler; before], vec![byte, filler, b'"', 0, 0, 0]].concat();
                let ends = matches!(byte, b'"' | b'\\' | 0..=0x1f);
                assert_eq!(plain_bytes(&text), Some(if ends { before } else { before + 2 }), "{text:?}");
            }
        }
    }
}
