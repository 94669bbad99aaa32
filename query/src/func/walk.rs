//! Regular expressions that one walk over a text decides, as most of those are that take a number or a word out of a line:
//! texts and repeated sets of letters one after the other, of which each ends where the next begins (`took ([0-9]+) ms`).
//! A general engine looks at such a text several times.
//!
//! Invariant: a match is the one that the `regex` crate finds; where that is not sure, nothing is said.

use super::re2;
use memchr::memmem::Finder;
use std::iter::Peekable;
use std::ops::Range;
use std::str::Chars;

pub(super) struct Walk {
    steps: Vec<Step>,
    /// The steps of the first group, or all.
    group: Range<usize>,
    /// Texts with other letters than those of ASCII are not for it: one of its sets has some of them.
    ascii: bool,
    /// What finds the text that the expression begins with.
    first: Option<Finder<'static>>,
}

enum Step {
    Text(Vec<u8>),
    Set {
        members: Box<Members>,
        least: usize,
        most: usize,
    },
    /// The text's end.
    End,
}

/// Which bytes are in a set.
type Members = [bool; 256];

/// A match, and what its first group has of it: all, where there is no group.
pub(super) struct Found {
    pub whole: Range<usize>,
    pub group: Range<usize>,
}

/// A search that would take long.
pub(super) struct Unsure;

/// Failed attempts may look at so many times the bytes up to where they came before the search is left to the engine, which never
/// looks at a byte more than a few times. So all searches of a text together take a time that grows as its length does.
const PATIENCE: usize = 4;

/// Most bytes of a pattern. An attempt may go through all of it without getting on in the text, and nothing stops a walk.
const LONGEST: usize = 1 << 10;

impl Walk {
    /// None for a pattern that takes more than that.
    pub fn of(pattern: &[u8]) -> Option<Walk> {
        let read = re2::to_regex(std::str::from_utf8(pattern).ok()?).ok().filter(|read| read.len() <= LONGEST)?;
        let mut walk = Walk { steps: Vec::new(), group: 0..0, ascii: false, first: None };
        let mut parts = Parts { chars: read.chars().peekable(), groups: 0, apart: 0 };
        walk.read(&mut parts, 0)?;
        if walk.group.is_empty() {
            walk.group = 0..walk.steps.len();
        }
        walk.first = match walk.steps.first()? {
            Step::Text(text) => Some(Finder::new(text).into_owned()),
            // Where a match begins is sure only if it begins with something.
            Step::Set { least: 1.., .. } => None,
            _ => return None,
        };
        walk.is_decided().then_some(walk)
    }

    /// The steps of what is left, or of a group up to its end.
    fn read(&mut self, parts: &mut Parts<'_>, depth: usize) -> Option<()> {
        loop {
            let Some(c) = parts.chars.next() else { return (depth == 0).then_some(()) };
            match c {
                ')' => return (depth > 0).then_some(()),
                '(' if depth < DEEPEST => self.read_group(parts, depth)?,
                '(' | '|' | '^' | '*' | '+' | '?' | '{' => return None,
                '$' => self.steps.push(Step::End),
                '.' => {
                    self.ascii = true;
                    self.add_set(Box::new([true; 256]), parts)?;
                }
                '[' => {
                    let members = self.read_set(parts)?;
                    self.add_set(members, parts)?;
                }
                c => {
                    let c = parts.letter(c)?;
                    if !parts.is_repeated() {
                        self.add_text(c, parts.apart);
                    } else if c.is_ascii() {
                        let mut members = Box::new([false; 256]);
                        members[c as usize] = true;
                        self.add_set(members, parts)?;
                    } else {
                        return None;
                    }
                }
            }
        }
    }

    fn read_group(&mut self, parts: &mut Parts<'_>, depth: usize) -> Option<()> {
        let counts = parts.chars.next_if_eq(&'?').is_none();
        if !counts {
            parts.chars.next_if_eq(&':')?;
        }
        parts.groups += usize::from(counts);
        let (number, start) = (parts.groups, self.steps.len());
        parts.apart = start;
        self.read(parts, depth + 1)?;
        parts.apart = self.steps.len();
        if parts.is_repeated() {
            return None;
        }
        if counts && number == 1 {
            // An empty group would be taken for none.
            self.group = Some(start..self.steps.len()).filter(|steps| !steps.is_empty())?;
        }
        Some(())
    }

    /// The members of a set in brackets, as `re2::to_regex` writes it: a minus stands for ranges alone.
    fn read_set(&mut self, parts: &mut Parts<'_>) -> Option<Box<Members>> {
        let without = parts.chars.next_if_eq(&'^').is_some();
        let mut members = Box::new([false; 256]);
        loop {
            let low = match parts.chars.next()? {
                ']' => break,
                '[' => return None,
                c => parts.letter(c)?,
            };
            let high = match parts.chars.next_if_eq(&'-') {
                Some(_) => {
                    let c = parts.chars.next()?;
                    parts.letter(c)?
                }
                None => low,
            };
            self.ascii |= !high.is_ascii();
            (low..=high).take_while(char::is_ascii).for_each(|c| members[c as usize] = true);
        }
        if without {
            self.ascii = true;
            members.iter_mut().for_each(|member| *member = !*member);
        }
        Some(members)
    }

    /// Ends the text before it with another letter, if that is of the same group.
    fn add_text(&mut self, c: char, apart: usize) {
        let (last, mut bytes) = (self.steps.len(), [0; 4]);
        let letter = c.encode_utf8(&mut bytes).as_bytes();
        match self.steps.last_mut() {
            Some(Step::Text(text)) if last > apart => text.extend_from_slice(letter),
            _ => self.steps.push(Step::Text(letter.to_vec())),
        }
    }

    /// A set as often as what follows says.
    fn add_set(&mut self, members: Box<Members>, parts: &mut Parts<'_>) -> Option<()> {
        let (least, most) = parts.times()?;
        self.steps.push(Step::Set { members, least, most });
        Some(())
    }

    /// Whether each repetition ends where the next step begins, whatever the text: only then there is no other way to match.
    fn is_decided(&self) -> bool {
        // What may stand behind a step.
        let mut next = [false; 256];
        for (i, step) in self.steps.iter().enumerate().rev() {
            match step {
                Step::Text(text) => {
                    next = [false; 256];
                    text.iter().take(1).for_each(|b| next[usize::from(*b)] = true);
                }
                Step::End if i + 1 == self.steps.len() => {}
                Step::End => return false,
                Step::Set { members, least, most } => {
                    if least < most && members.iter().zip(&next).any(|(own, next)| *own && *next) {
                        return false;
                    }
                    let through = *least == 0;
                    next.iter_mut().zip(members.iter()).for_each(|(next, own)| *next = *own || through && *next);
                }
            }
        }
        true
    }

    /// Whether the walk is made for a text. It is asked once for all matches, since it looks at the whole text.
    pub fn takes(&self, text: &[u8]) -> bool {
        !self.ascii || text.is_ascii()
    }

    /// The first match that begins at `from` or behind it, in a text that the walk takes.
    pub fn find(&self, text: &[u8], from: usize) -> Result<Option<Found>, Unsure> {
        let (mut at, mut wasted, mut reached) = (from, 0, from);
        while let Some(start) = self.next_start(text, at) {
            let end = match self.matched(text, start) {
                Ok(found) => return Ok(Some(found)),
                Err(end) => end,
            };
            wasted += end - start;
            reached = reached.max(end);
            if wasted > PATIENCE * (reached - from) {
                return Err(Unsure);
            }
            at = match self.steps.first() {
                // Whatever begins later in the same run ends with it too.
                Some(Step::Set { members, most: usize::MAX, .. }) => {
                    start + text.iter().skip(start).take_while(|b| members[usize::from(**b)]).count()
                }
                _ => start + 1,
            };
        }
        Ok(None)
    }

    fn next_start(&self, text: &[u8], from: usize) -> Option<usize> {
        let rest = text.get(from..)?;
        let found = match (&self.first, self.steps.first()) {
            (Some(finder), _) => finder.find(rest),
            (None, Some(Step::Set { members, .. })) => rest.iter().position(|b| members[usize::from(*b)]),
            _ => None,
        };
        found.map(|at| from + at)
    }

    /// The match that begins at `start`, or how far its steps went.
    fn matched(&self, text: &[u8], start: usize) -> Result<Found, usize> {
        let mut at = start;
        let mut group = start..start;
        for (i, step) in self.steps.iter().enumerate() {
            if i == self.group.start {
                group.start = at;
            }
            let rest = text.get(at..).unwrap_or_default();
            match step {
                Step::Text(own) if rest.starts_with(own) => at += own.len(),
                Step::Set { members, least, most } => {
                    let count = rest.iter().take(*most).take_while(|b| members[usize::from(**b)]).count();
                    at += count;
                    if count < *least {
                        return Err(at);
                    }
                }
                Step::End if rest.is_empty() => {}
                Step::Text(_) | Step::End => return Err(at),
            }
            if i + 1 == self.group.end {
                group.end = at;
            }
        }
        Ok(Found { whole: start..at, group })
    }
}

/// Groups within groups.
const DEEPEST: usize = 20;

/// A pattern on its way into steps.
struct Parts<'p> {
    chars: Peekable<Chars<'p>>,
    /// Groups that have begun.
    groups: usize,
    /// Steps before the last border of a group: no text goes on over it.
    apart: usize,
}

impl Parts<'_> {
    /// The letter that `c` is, or begins; None for what is no single letter.
    fn letter(&mut self, c: char) -> Option<char> {
        if c != '\\' {
            return Some(c);
        }
        match self.chars.next()? {
            't' => Some('\t'),
            'n' => Some('\n'),
            'f' => Some('\x0c'),
            'r' => Some('\r'),
            'x' => {
                self.chars.next_if_eq(&'{')?;
                let digits: String = self.chars.by_ref().take_while(|c| *c != '}').collect();
                char::from_u32(u32::from_str_radix(&digits, 16).ok()?)
            }
            c => Some(c).filter(|c| c.is_ascii_punctuation()),
        }
    }

    fn is_repeated(&mut self) -> bool {
        matches!(self.chars.peek(), Some('*' | '+' | '?' | '{'))
    }

    /// How often the part before comes, at least and at most. None where it takes as few as it can.
    fn times(&mut self) -> Option<(usize, usize)> {
        if !self.is_repeated() {
            return Some((1, 1));
        }
        let times = match self.chars.next()? {
            '*' => (0, usize::MAX),
            '+' => (1, usize::MAX),
            '?' => (0, 1),
            _ => {
                let text: String = self.chars.by_ref().take_while(|c| *c != '}').collect();
                match text.split_once(',') {
                    None => (text.parse().ok()?, text.parse().ok()?),
                    Some((least, "")) => (least.parse().ok()?, usize::MAX),
                    Some((least, most)) => (least.parse().ok()?, most.parse().ok()?),
                }
            }
        };
        Some(times).filter(|(least, most)| least <= most && !self.is_repeated())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use regex::bytes::RegexBuilder;

    const TEXTS: [&str; 16] = [
        "",
        "user-17 GET /api/v1/items/93 took 12 ms",
        "took  ms took 5ms",
        "tootook 1",
        "aaaaaaaaaaaaaaaaaaaaaaaa1",
        "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa",
        "a=1;b=;c=33",
        "\"status\":200,\"path\":\"/x\"",
        "12 123 1234",
        "é=5 ü=6",
        "x\ny=2\n",
        "ab\u{0}12",
        "2024-01-02T03:04:05Z [error] it",
        "[a] [b",
        "  x",
        "-1-2--3",
    ];

    #[test]
    fn matches_are_those_of_the_engine() {
        let walked = [
            "[0-9]+",
            "took ([0-9]+)",
            r"took\s+(\d+) ?ms",
            "[a-z]+1",
            "a+1",
            "=([^;]+)",
            "\"status\":([0-9]{3})",
            r"[0-9]{2}",
            r"\d{1,3}",
            r"(\w+)=",
            r"\[([a-z]+)\]",
            r"([0-9]+)$",
            "(é)=([0-9])",
            r"\d+-\d+",
            "[^ ]+ [^ ]+",
            "a",
            "x\\s*y",
        ];
        for pattern in walked {
            let walk = Walk::of(pattern.as_bytes()).unwrap_or_else(|| panic!("{pattern} is walked"));
            let regex = RegexBuilder::new(&re2::to_regex(pattern).unwrap()).dot_matches_new_line(true).build().unwrap();
            for text in TEXTS.into_iter().filter(|text| walk.takes(text.as_bytes())) {
                for from in 0..=text.len() {
                    let Ok(found) = walk.find(text.as_bytes(), from) else { continue };
                    let want = regex.captures_at(text.as_bytes(), from);
                    let want = want.map(|c| (c.get(0).unwrap().range(), c.get(1).or(c.get(0)).unwrap().range()));
                    assert_eq!(found.map(|f| (f.whole, f.group)), want, "{pattern} in {text:?} from {from}");
                }
            }
        }
    }

    #[test]
    fn what_has_several_ways_or_none_is_left_to_the_engine() {
        for pattern in [
            "a|b",
            ".*b",
            "[a-z]*x",
            "^a",
            r"\bx",
            "a?",
            "",
            "(a)?b",
            "(a*)",
            "a+?",
            "[0-9]+[5-9]",
            "a$b",
            "(",
            "a{3,2}",
            "(?i)a",
            "[[:alpha:]]+",
            "é+",
        ] {
            assert!(Walk::of(pattern.as_bytes()).is_none(), "{pattern}");
        }
        let walk = Walk::of(b"a[a-z]*1").unwrap();
        assert!(walk.find("a".repeat(10_000).as_bytes(), 0).is_err(), "each letter would be a beginning");
        let text = "a".repeat(100) + &" ".repeat(10_000);
        assert!(walk.find(text.as_bytes(), 0).is_err(), "what follows does not make the attempts cheaper");
        assert!(!Walk::of(b"[^a]+").unwrap().takes("é".as_bytes()));
    }
}
