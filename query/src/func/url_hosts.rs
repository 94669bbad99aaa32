//! Hosts of URLs as RFC 3986 has them, with users, passwords and IPv6 addresses, and the part before the path as it stands.

use super::num::{Vals, array, illegal, vals};
use super::text::{Texts, slices, want_string};
use super::url::{BASE, bare, part, port_at, port_of, scheme_end, top_level};
use super::{Family, Function};
use olly_types::Type;
use olly_types::cityhash::city_hash_64;

pub const FUNCTIONS: &[Function] = &[
    part!(
        "domainRFC",
        "domain by RFC 3986: behind a user and a password too.",
        host,
        "http://user:password@www.example.com:80/a"
    ),
    part!(
        "domainWithoutWWWRFC",
        "domainWithoutWWW by RFC 3986.",
        |s| bare(host(s)),
        "http://user:password@www.example.com:80/a"
    ),
    part!(
        "topLevelDomainRFC",
        "topLevelDomain by RFC 3986.",
        |s| top_level(host(s)),
        "http://user:password@www.example.com:80/a"
    ),
    part!(
        "netloc",
        "What stands between the scheme and the path: user, password, host and port.",
        netloc,
        "http://user:password@www.example.com:80/a"
    ),
    Function {
        constant_in_block: &[1],
        ..port_of!("portRFC", "port by RFC 3986.", port, "http://user:password@example.com:80/")
    },
    Function {
        name: "URLHash",
        family: Family::Hash,
        arity: (1, 2),
        syntax: "URLHash(url[, level])",
        description: "CityHash64 of the URL, or of it up to a level of URLHierarchy, without a `/`, `?` or `#` at its end.",
        examples: &["SELECT URLHash('https://www.clickhouse.com/docs', 0)"],
        infer: |a| {
            if a[0].ty != Type::String {
                return Err(illegal(&a[0].ty, "URLHash"));
            }
            match a.get(1) {
                Some(level) if !level.ty.is_integer() => Err(illegal(&level.ty, "URLHash")),
                _ => Ok(Type::UInt64),
            }
        },
        eval: |c| {
            let t = Texts::of(c, 0)?;
            let levels = if c.args.len() > 1 { Some(vals::<u64>(c, 1)?) } else { None };
            let hash = |r| {
                let s = t.get(r);
                let s = levels.as_ref().map_or(s, |levels| up_to_level(s, levels.get(r)));
                city_hash_64(s.strip_suffix(b"/").or(s.strip_suffix(b"?")).or(s.strip_suffix(b"#")).unwrap_or(s))
            };
            Ok(array((0..c.rows).map(hash).collect::<Vec<u64>>()))
        },
        ..BASE
    },
];

/// Where the host stands.
fn host_range(s: &[u8]) -> Option<std::ops::Range<usize>> {
    if s.len() < 2 {
        return None;
    }
    let from = scheme_end(s, b"[")?;
    // An IPv6 address stands in brackets.
    let mut bracketed = s.get(from) == Some(&b'[');
    let (mut start, mut end) = (from + usize::from(bracketed), s.len());
    let (mut dot, mut colon) = (None, None);
    // Letters that only a user may have, whether there was one, and whether a password would end at the colon.
    let (mut odd, mut user, mut wrong) = (false, false, false);
    for (i, b) in s.iter().enumerate().skip(from) {
        match b {
            b'[' if i < start => {}
            b']' if bracketed => return (!odd && start < i).then_some(start..i),
            b'.' | b'@' if bracketed => return None,
            b':' if bracketed => {}
            b'.' if user || colon.is_none() => dot = Some(i),
            b':' if user || colon.is_some() => {
                end = i;
                break;
            }
            b':' => colon = Some(i),
            b'/' | b'?' | b'#' => {
                end = i;
                break;
            }
            b'@' if wrong => return None,
            b'@' if user => {
                end = i;
                break;
            }
            b'@' => {
                bracketed = s.get(i + 1) == Some(&b'[');
                (odd, user, start) = (false, true, i + 1 + usize::from(bracketed));
            }
            b';' | b'=' | b'&' | b'~' | b'%' => odd = true,
            b' ' | b'\t' | b'<' | b'>' | b'{' | b'}' | b'|' | b'\\' | b'^' | b'[' | b']' => {
                colon?;
                wrong = true;
            }
            _ => {}
        }
    }
    if odd {
        return None;
    }
    if !user {
        end = colon.unwrap_or(end);
    }
    let dot = dot?;
    let behind = s.get(dot + 1).copied();
    (start < end && end - dot != 1 && !matches!(behind, Some(b':' | b'/' | b'?' | b'#'))).then_some(start..end)
}

pub(super) fn host(s: &[u8]) -> &[u8] {
    host_range(s).and_then(|r| s.get(r)).unwrap_or_default()
}

fn port(s: &[u8]) -> Option<u16> {
    let behind = s.get(host_range(s)?.end..)?;
    port_at(behind.strip_prefix(b"]").unwrap_or(behind))
}

/// ClickHouse's way: without a user it ends at the last `/` or the last `?`, whichever stands first.
fn netloc(s: &[u8]) -> &[u8] {
    let Some(from) = scheme_end(s, b"").map(|from| if s.len() > 2 { from } else { 0 }) else { return b"" };
    let mut user = false;
    // Where each of these stood last.
    let (mut slash, mut question, mut odd) = (s.len(), s.len(), s.len());
    for (i, b) in s.iter().enumerate().skip(from) {
        match b {
            b'/' | b'?' if user => return s.get(from..i).unwrap_or_default(),
            b'/' => slash = i,
            b'?' => question = i,
            b'#' => return s.get(from..i).unwrap_or_default(),
            b'@' => (user, odd) = (true, s.len()),
            b';' | b'=' | b'&' | b'~' | b'%' if !user => odd = i,
            b';' | b'=' | b'&' | b'~' | b'%' | b' ' | b'\t' | b'<' | b'>' | b'{' | b'}' | b'|' | b'\\' | b'^'
            | b'[' | b']' => return s.get(from..slash.min(question).min(i)).unwrap_or_default(),
            _ => {}
        }
    }
    let end = if user { s.len() } else { slash.min(question).min(odd) };
    s.get(from..end).unwrap_or_default()
}

/// The URL up to a level: the host is 0, and each part of the path one more; nothing where it has fewer.
fn up_to_level(s: &[u8], level: u64) -> &[u8] {
    let Some(host) = super::url::behind_scheme(s) else { return if level == 0 { s } else { b"" } };
    let ends = |b: &u8| b"/?#".contains(b);
    let after = |at: usize| s.iter().skip(at).position(ends).map_or(s.len(), |n| at + n + 1);
    let mut at = after(host);
    for _ in 0..level {
        at += s.iter().skip(at).take_while(|b| ends(b)).count();
        if at >= s.len() {
            return b"";
        }
        at = after(at);
    }
    s.get(..at).unwrap_or(s)
}
