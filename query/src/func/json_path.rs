//! JSONPath as ClickHouse's SQL/JSON functions take it: `$`, `.name`, `."name"`, `['name']`, `[name]`, `[0]`, `[0 to 2]`, `[0, 2]`, `[*]`.

use super::json_value::Json;
use crate::expr::metered::ask;
use crate::sql::lexer::{Lexer, TokenKind, unquote};
use olly_types::{Code, Error, Result};

pub enum Step {
    Member(Vec<u8>),
    /// Positions from 0: from, and one past the end.
    Ranges(Vec<(usize, usize)>),
    /// `[*]`
    Every,
}

pub struct Path {
    /// Those that it begins with: of what is not below them no tree need be made.
    names: Vec<Vec<u8>>,
    steps: Vec<Step>,
}

impl Path {
    /// # Errors
    /// 36 where the text is no path that ClickHouse takes.
    pub fn parse(text: &[u8]) -> Result<Path> {
        let mut steps = parse(text).ok_or_else(|| {
            Error::new(Code::BadArguments, format!("Unable to parse JSONPath: {}", String::from_utf8_lossy(text)))
        })?;
        let name = |step: &Step| if let Step::Member(name) = step { Some(name.clone()) } else { None };
        let names: Vec<Vec<u8>> = steps.iter().map_while(name).collect();
        Ok(Path { steps: steps.split_off(names.len()), names })
    }
    /// The names that it begins with.
    pub fn names(&self) -> Vec<&[u8]> {
        self.names.iter().map(Vec::as_slice).collect()
    }
    /// Calls `f` with all values that the path leads to from the one below its [`Path::names`], in order.
    ///
    /// # Errors
    /// The meter's: each `[0, 0]` doubles them.
    pub fn visit<R>(&self, root: Option<Json<'_>>, f: impl FnOnce(&[&Json<'_>]) -> Result<R>) -> Result<R> {
        match &root {
            None => f(&[]),
            Some(root) if self.steps.is_empty() => f(&[root]),
            Some(root) => f(&self.find(root)?),
        }
    }
    fn find<'j>(&self, root: &'j Json<'j>) -> Result<Vec<&'j Json<'j>>> {
        let mut found = vec![root];
        for step in &self.steps {
            let mut next = Vec::new();
            for value in found {
                match (step, value) {
                    (Step::Member(name), value) => next.extend(value.member(name, false)),
                    (Step::Every, Json::Array(items)) => next.extend(items),
                    (Step::Ranges(ranges), Json::Array(items)) => {
                        for (from, to) in ranges {
                            next.extend(items.get(*from..(*to).min(items.len())).unwrap_or_default());
                            ask(next.len() * size_of::<&Json>())?;
                        }
                    }
                    _ => {}
                }
            }
            found = next;
        }
        Ok(found)
    }
}

fn name_byte(b: u8) -> bool {
    b.is_ascii_alphanumeric() || matches!(b, b'_' | b'$' | 0x80..)
}

fn space(s: &mut &[u8]) {
    while let [b' ' | b'\t' | b'\n' | b'\r', rest @ ..] = s {
        *s = rest;
    }
}

/// A name in quotes, with the escapes of SQL.
fn quoted(s: &mut &[u8]) -> Option<Vec<u8>> {
    let token = Lexer::new(s, 0, 0).next_token();
    if !matches!(token.kind, TokenKind::String | TokenKind::QuotedIdent) {
        return None;
    }
    let (name, rest) = s.split_at_checked(token.end as usize)?;
    *s = rest;
    Some(unquote(name)).filter(|name| !name.is_empty())
}

fn bare(s: &mut &[u8]) -> Option<Vec<u8>> {
    let end = s.iter().position(|b| !name_byte(*b)).unwrap_or(s.len());
    let (name, rest) = s.split_at(end);
    *s = rest;
    (!name.is_empty()).then(|| name.to_vec())
}

fn number(s: &mut &[u8]) -> Option<usize> {
    space(s);
    let end = s.iter().position(|b| !b.is_ascii_digit()).unwrap_or(s.len());
    let (digits, rest) = s.split_at(end);
    *s = rest;
    space(s);
    std::str::from_utf8(digits).ok()?.parse::<u32>().ok().map(|n| n as usize)
}

fn parse(text: &[u8]) -> Option<Vec<Step>> {
    let mut s = text;
    space(&mut s);
    s = s.strip_prefix(b"$")?;
    let mut steps = Vec::new();
    loop {
        space(&mut s);
        match s.split_first() {
            None => return Some(steps),
            Some((b'.', rest)) => {
                s = rest;
                space(&mut s);
                let name = if matches!(s.first(), Some(b'"' | b'`')) { quoted(&mut s) } else { bare(&mut s) };
                steps.push(Step::Member(name?));
            }
            Some((b'[', rest)) => {
                s = rest;
                space(&mut s);
                match s.first()? {
                    b'*' => {
                        s = s.get(1..)?;
                        steps.push(Step::Every);
                    }
                    b'"' | b'\'' | b'`' => steps.push(Step::Member(quoted(&mut s)?)),
                    b if !b.is_ascii_digit() => steps.push(Step::Member(bare(&mut s)?)),
                    _ => {
                        let mut ranges = Vec::new();
                        loop {
                            let from = number(&mut s)?;
                            let mut range = (from, from + 1);
                            if let [b't' | b'T', b'o' | b'O', rest @ ..] = s {
                                s = rest;
                                range.1 = number(&mut s)?;
                                if range.1 <= from {
                                    return None;
                                }
                            }
                            ranges.push(range);
                            match s.strip_prefix(b",") {
                                Some(rest) => s = rest,
                                None => break,
                            }
                        }
                        steps.push(Step::Ranges(ranges));
                    }
                }
                space(&mut s);
                s = s.strip_prefix(b"]")?;
            }
            Some(_) => return None,
        }
    }
}
