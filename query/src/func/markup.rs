//! Texts out of HTML and XML: entities decoded, and what stands between the tags.

use super::text::{Texts, build, of_string};
use super::{FUNCTION, Family, Function};
use olly_types::Type;
use olly_types::text::push_code;
use std::collections::HashMap;
use std::sync::OnceLock;

const BASE: Function = Function { family: Family::String, arity: (1, 1), ..FUNCTION };

/// Bytes of the longest entity between `&` and `;`, and a few more.
const LONGEST: usize = 40;

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "decodeHTMLComponent",
        syntax: "decodeHTMLComponent(s)",
        description: "Entities of HTML, such as `&lt;` and `&#65;`, as their characters.",
        examples: &["SELECT decodeHTMLComponent('&lt;b&gt; &copy; &#65;')"],
        infer: |a| of_string(a, "decodeHTMLComponent", Type::String),
        eval: |c| {
            let (texts, known) = (Texts::of(c, 0)?, entities());
            build(c.rows, |r, out| {
                decode(texts.get(r), |name| known.get(name).map(Vec::as_slice), out);
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "decodeXMLComponent",
        syntax: "decodeXMLComponent(s)",
        description: "Entities of XML, such as `&lt;` and `&#65;`, as their characters.",
        examples: &["SELECT decodeXMLComponent('&lt;b&gt; &#65;')"],
        infer: |a| of_string(a, "decodeXMLComponent", Type::String),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            build(c.rows, |r, out| {
                decode(texts.get(r), xml_entity, out);
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "extractTextFromHTML",
        syntax: "extractTextFromHTML(html)",
        description: "What stands between the tags, scripts and styles left out, with single spaces.",
        examples: &["SELECT extractTextFromHTML('<p>Hello <b>World</b></p><script>x</script>')"],
        infer: |a| of_string(a, "extractTextFromHTML", Type::String),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            build(c.rows, |r, out| {
                Page { html: texts.get(r), at: 0 }.text(out);
                Ok(())
            })
        },
        ..BASE
    },
];

/// The entities of the HTML standard (WHATWG, "Named character references") that end in a semicolon: texts by name.
fn entities() -> &'static HashMap<&'static [u8], Vec<u8>> {
    static ENTITIES: OnceLock<HashMap<&'static [u8], Vec<u8>>> = OnceLock::new();
    ENTITIES.get_or_init(|| {
        let text = |codes: &str| -> String {
            codes.split('+').filter_map(|c| u32::from_str_radix(c, 16).ok().and_then(char::from_u32)).collect()
        };
        let all = include_str!("html_entities.txt").split_whitespace().filter_map(|entry| entry.split_once('='));
        all.map(|(name, codes)| (name.as_bytes(), text(codes).into_bytes())).collect()
    })
}

fn xml_entity(name: &[u8]) -> Option<&'static [u8]> {
    Some(match name {
        b"lt" => b"<",
        b"gt" => b">",
        b"amp" => b"&",
        b"quot" => b"\"",
        b"apos" => b"'",
        _ => return None,
    })
}

fn decode<'a>(s: &[u8], named: impl Fn(&[u8]) -> Option<&'a [u8]>, out: &mut Vec<u8>) {
    let mut rest = s;
    while let Some(at) = memchr::memchr(b'&', rest) {
        let (plain, behind) = rest.split_at(at);
        out.extend_from_slice(plain);
        let entity = behind.get(1..).unwrap_or_default();
        let end = memchr::memchr(b';', entity.get(..LONGEST.min(entity.len())).unwrap_or_default());
        let name = end.and_then(|end| entity.get(..end)).unwrap_or_default();
        let decoded = match name {
            [b'#', digits @ ..] => code_point(digits).map(|n| push_code(n, out)).is_some(),
            name => named(name).map(|text| out.extend_from_slice(text)).is_some(),
        };
        if decoded {
            rest = entity.get(name.len() + 1..).unwrap_or_default();
        } else {
            out.push(b'&');
            rest = entity;
        }
    }
    out.extend_from_slice(rest);
}

/// The number of `#65` or `#x41` without its `#`: at most seven characters, and at most Unicode's highest.
fn code_point(digits: &[u8]) -> Option<u32> {
    let (digits, radix) = match digits {
        [b'x' | b'X', hex @ ..] if !hex.is_empty() => (hex, 16),
        _ => (digits, 10),
    };
    let prefix = usize::from(radix == 16);
    if digits.is_empty() || digits.len() + prefix > 7 || !digits.iter().all(u8::is_ascii_alphanumeric) {
        return None;
    }
    let number = u32::from_str_radix(std::str::from_utf8(digits).ok()?, radix).ok()?;
    (number <= 0x10_ffff).then_some(number)
}

fn is_space(b: u8) -> bool {
    matches!(b, b' ' | b'\t' | b'\n' | 0x0b | 0x0c | b'\r')
}

/// HTML that is read from `at` on. It need not be well formed: what is no comment, CDATA section, script or style is text and tags.
///
/// Source: the rules of ClickHouse's `extractTextFromHTML.cpp`; a part that does not end is text behind its opening.
struct Page<'a> {
    html: &'a [u8],
    at: usize,
}

impl Page<'_> {
    fn rest(&self) -> &[u8] {
        self.html.get(self.at..).unwrap_or_default()
    }
    /// Where a byte is found next, or the end.
    fn next(&self, byte: u8) -> usize {
        memchr::memchr(byte, self.rest()).map_or(self.html.len(), |at| self.at + at)
    }
    /// Steps over a text that more follows.
    fn skip(&mut self, text: &[u8]) -> bool {
        let here = self.rest().len() > text.len() && self.rest().starts_with(text);
        self.at += if here { text.len() } else { 0 };
        here
    }
    fn skip_spaces(&mut self) {
        self.at += self.rest().iter().take_while(|b| is_space(**b)).count();
    }

    fn text(&mut self, out: &mut Vec<u8>) {
        while self.at < self.html.len() {
            self.words(out);
            let _ = self.comment()
                || self.verbatim(Some(&mut *out))
                || self.element(b"script")
                || self.element(b"style")
                || self.tag();
        }
    }

    /// Words up to the next `<`, with one space between them and before them.
    fn words(&mut self, out: &mut Vec<u8>) {
        let end = self.next(b'<');
        let text = self.html.get(self.at..end).unwrap_or_default();
        for word in text.split(|b| is_space(*b)).filter(|w| !w.is_empty()) {
            if out.last().is_some_and(|b| *b != b' ') {
                out.push(b' ');
            }
            out.extend_from_slice(word);
        }
        self.at = end;
    }

    fn comment(&mut self) -> bool {
        if !self.skip(b"<!--") {
            return false;
        }
        let mut from = self.at;
        while let Some(at) = self.html.get(from..).and_then(|rest| memchr::memchr(b'>', rest)) {
            let ends = at > 2 && self.html.get(from..from + at).is_some_and(|s| s.ends_with(b"--"));
            from += at + 1;
            // Where it does not end, it is stepped over up to the last `>`.
            self.at = from;
            if ends {
                break;
            }
        }
        true
    }

    /// A CDATA section, as it stands.
    fn verbatim(&mut self, out: Option<&mut Vec<u8>>) -> bool {
        if !self.skip(b"<![CDATA[") {
            return false;
        }
        if let Some(end) = memchr::memmem::find(self.rest(), b"]]>") {
            if let Some(out) = out {
                out.extend_from_slice(self.rest().get(..end).unwrap_or_default());
            }
            self.at += end + 3;
        }
        true
    }

    /// An element of this name with its content.
    fn element(&mut self, name: &[u8]) -> bool {
        let start = self.at;
        let opens = self.skip(b"<") && self.skip(name);
        if !opens || !self.rest().first().is_some_and(|b| is_space(*b) || *b == b'>') {
            self.at = start;
            return false;
        }
        let end = self.next(b'>');
        if end >= self.html.len() {
            return false;
        }
        self.at = end + 1;
        loop {
            self.at = self.next(b'<');
            if self.at + 1 >= self.html.len() {
                return true;
            }
            if self.verbatim(None) {
                continue;
            }
            self.at += 1;
            if !self.skip(b"/") || !self.skip(name) {
                continue;
            }
            self.skip_spaces();
            match self.rest().first() {
                None => return true,
                Some(b'>') => {
                    self.at += 1;
                    return true;
                }
                Some(_) => {}
            }
        }
    }

    fn tag(&mut self) -> bool {
        let here = self.rest().first() == Some(&b'<');
        if here {
            self.at = (self.next(b'>') + 1).min(self.html.len());
        }
        here
    }
}
