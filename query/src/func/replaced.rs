//! Parts of texts replaced: those that a text or a regular expression finds.

use super::Call;
use super::compiled::Patterns;
use super::regexp::Regex;
use super::search::regex_of;
use super::text::{Texts, append, ask};
use super::walk::{Unsure, Walk};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result};

pub(super) fn replace(call: &Call<'_>, all: bool) -> Result<ArrayRef> {
    let (texts, from, to) = (Texts::of(call, 0)?, Texts::of(call, 1)?, Texts::of(call, 2)?);
    let constant = from.is_const().then(|| memchr::memmem::Finder::new(from.get(0)));
    append(call.rows, texts.bytes(), |row, out| {
        let (s, needle) = (texts.get(row), from.get(row));
        let (mut start, mut asked) = (0, out.len());
        if !needle.is_empty() {
            let own;
            let finder = match &constant {
                Some(finder) => finder,
                None => {
                    own = memchr::memmem::Finder::new(needle);
                    &own
                }
            };
            // Its iterator would be a copy of the finder for each row.
            while let Some(before) = finder.find(&s[start..]) {
                out.extend_from_slice(&s[start..start + before]);
                out.extend_from_slice(to.get(row));
                start += before + needle.len();
                ask(out, &mut asked)?;
                if !all {
                    break;
                }
            }
        }
        out.extend_from_slice(&s[start..]);
        Ok(())
    })
}

/// Whether a pattern is a text as it stands and a replacement names no groups, of which `\0` is none here. ClickHouse replaces
/// these as texts, with the backslashes that the replacement has.
fn is_plain(pattern: &[u8], replacement: &[u8]) -> bool {
    let named = replacement.windows(2).any(|w| matches!(w, [b'\\', b'1'..=b'9']));
    !named && !pattern.iter().any(|b| b"\\^$.[]?*+{}()|".contains(b))
}

/// Each match of a walk, or the first one, replaced by a text.
fn replace_walked(call: &Call<'_>, walk: &Walk, regex: &Regex, all: bool) -> Result<ArrayRef> {
    let (texts, to) = (Texts::of(call, 0)?, Texts::of(call, 2)?);
    let to = to.get(0);
    append(call.rows, texts.bytes(), |row, out| {
        let s = texts.get(row);
        let (mut start, mut asked, mut step) = (0, out.len(), 0);
        let walked = walk.takes(s);
        loop {
            super::text::tick_in(s, step)?;
            step += 1;
            ask(out, &mut asked)?;
            let found = if walked { walk.find(s, start) } else { Err(Unsure) };
            let found = match found {
                Ok(found) => found.map(|found| found.whole),
                Err(Unsure) => regex.find_at(s, start)?,
            };
            let Some(found) = found else { break };
            out.extend_from_slice(&s[start..found.start]);
            out.extend_from_slice(to);
            start = found.end;
            if !all {
                break;
            }
        }
        out.extend_from_slice(&s[start..]);
        Ok(())
    })
}

pub(super) fn replace_regexp(call: &Call<'_>, all: bool) -> Result<ArrayRef> {
    let (texts, patterns, to) = (Texts::of(call, 0)?, Texts::of(call, 1)?, Texts::of(call, 2)?);
    if !texts.is_const() && patterns.is_const() && to.is_const() && is_plain(patterns.get(0), to.get(0)) {
        return replace(call, all);
    }
    // Their errors for what is no pattern are others here.
    let mut compiled = Patterns::new(call.context, patterns.is_const(), |pattern| {
        let bad = |why: &str| {
            Error::new(Code::BadArguments, format!("The pattern argument is not a valid re2 pattern: {why}"))
        };
        let text = std::str::from_utf8(pattern).map_err(|_| bad("invalid UTF-8"))?;
        regex_of(text.as_bytes(), false).map_err(|e| if e.is_cut_short() { e } else { bad(&e.message) })
    });
    if patterns.is_const()
        && to.is_const()
        && !to.get(0).contains(&b'\\')
        && let Some(walk) = Walk::of(patterns.get(0))
    {
        return replace_walked(call, &walk, compiled.get(patterns.get(0))?, all);
    }
    append(call.rows, texts.bytes(), |row, out| {
        let regex = compiled.get(patterns.get(row))?;
        let (s, replacement) = (texts.get(row), to.get(row));
        if patterns.get(row).is_empty() {
            out.extend_from_slice(s);
            return Ok(());
        }
        // An empty match right after another one counts, and the search goes on a byte later.
        let (mut start, mut at, mut asked, mut step) = (0, 0, out.len(), 0);
        // Groups take longer to find than a match.
        let mut groups = replacement.contains(&b'\\').then(|| regex.groups());
        while at <= s.len() {
            super::text::tick_in(s, step)?;
            step += 1;
            let found = match &mut groups {
                Some(groups) => regex.captures_at(groups, s, at)?,
                None => regex.find_at(s, at)?,
            };
            let Some(whole) = found else { break };
            ask(out, &mut asked)?;
            out.extend_from_slice(&s[start..whole.start]);
            start = whole.end;
            at = if !all {
                usize::MAX
            } else if whole.is_empty() {
                whole.end + 1
            } else {
                whole.end
            };
            let Some(groups) = &groups else {
                out.extend_from_slice(replacement);
                continue;
            };
            let mut chars = replacement.iter().copied().peekable();
            while let Some(b) = chars.next() {
                match (b, chars.peek().copied()) {
                    (b'\\', Some(d @ b'0'..=b'9')) => {
                        chars.next();
                        let group = usize::from(d - b'0');
                        if group >= regex.captures_len() {
                            let text = format!(
                                "Id {group} in replacement string is an invalid substitution, regexp has only {} capturing groups",
                                regex.captures_len() - 1
                            );
                            return Err(Error::new(Code::BadArguments, text));
                        }
                        out.extend_from_slice(groups.of(group, s));
                        ask(out, &mut asked)?;
                    }
                    // Another character stands for itself.
                    (b'\\', Some(other)) => {
                        chars.next();
                        out.push(other);
                    }
                    _ => out.push(b),
                }
            }
        }
        out.extend_from_slice(&s[start..]);
        Ok(())
    })
}
