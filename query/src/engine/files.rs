//! Files that queries read and write by name: those of one folder of the server.

use crate::expr::CancelToken;
use olly_types::{Code, Error, Result, UnixNanos};
use std::collections::BTreeSet;

/// The folder. Names are paths within it, parted by `/`.
pub trait Files: Send + Sync + std::fmt::Debug {
    /// The path under which the server's machine has a file.
    fn path(&self, name: &str) -> String;
    /// Names of what a folder holds, those of folders with a `/` behind them.
    fn list(&self, folder: &str) -> Result<Vec<String>>;
    /// Size and last change; None: there is no such file.
    fn look(&self, name: &str) -> Result<Option<(u64, UnixNanos)>>;
    fn read(&self, name: &str) -> Result<Vec<u8>>;
    /// The bytes that it has now, piece by piece. Error 33 where it is cut short or written anew meanwhile.
    fn open(&self, name: &str) -> Result<MoreBytes>;
    /// The same by places. Error 33 where it changes meanwhile.
    fn ranges(&self, name: &str) -> Result<Ranges>;
    /// Writes behind what the file has, or in place of it.
    fn write(&self, name: &str, data: &[u8], anew: bool) -> Result<()>;
    /// Takes away what stands behind so many bytes.
    fn cut(&self, name: &str, size: u64) -> Result<()>;
}

/// Appends the next bytes; false at the end.
pub type MoreBytes = Box<dyn FnMut(&mut Vec<u8>) -> Result<bool> + Send>;

/// An open file that is read by places.
pub struct Ranges {
    pub size: u64,
    /// Fills a buffer from a place on.
    pub read: Box<dyn Fn(u64, &mut [u8]) -> Result<()> + Send + Sync>,
}

impl Ranges {
    /// Its first bytes, so many at most.
    pub fn head(&self, bytes: u64) -> Result<Vec<u8>> {
        let mut head = vec![0; bytes.min(self.size) as usize];
        (self.read)(0, &mut head).map(|()| head)
    }
}

/// A file whose rows are to be read.
pub struct PackedFile {
    pub files: std::sync::Arc<dyn Files>,
    pub name: String,
    /// When the query found it.
    pub size: u64,
    /// `gzip`, `zstd`, …
    pub compression: Option<String>,
}

/// Patterns that braces stand for: `{a,b}` and `{1..3}`.
///
/// # Errors
/// 36 for more than 10,000, or for long ones of which there are many.
pub fn without_braces(pattern: &str) -> Result<Vec<String>> {
    const MOST: usize = 10_000;
    const MOST_BYTES: usize = 16 << 20;
    /// No name has more.
    const WIDEST: usize = 255;
    let (mut done, mut bytes) = (Vec::new(), 0);
    let mut open = vec![pattern.to_string()];
    while let Some(text) = open.pop() {
        let parts = text.find('{').and_then(|from| text[from..].find('}').map(|n| (from, from + n)));
        let Some((from, to)) = parts else {
            done.push(text);
            continue;
        };
        let (before, inner, behind) = (&text[..from], &text[from + 1..to], &text[to + 1..]);
        let end = |text| (str::len(text) <= WIDEST).then_some((str::parse::<u64>(text).ok()?, text));
        let ends = inner.split_once("..").and_then(|(a, b)| end(a).zip(end(b)));
        let choices: Vec<String> = match ends.map(|(a, b)| (a.min(b), a.max(b))) {
            Some(((least, first), (most, last))) => {
                let is_padded = first.len() > 1 && first.starts_with('0');
                let width = if is_padded { first.len().max(last.len()) } else { 0 };
                (least..=most).take(MOST + 1).map(|n| format!("{n:0width$}")).collect()
            }
            _ => inner.split(',').map(str::to_string).collect(),
        };
        bytes += choices.iter().map(|choice| before.len() + choice.len() + behind.len()).sum::<usize>();
        if done.len() + open.len() + choices.len() > MOST || bytes > MOST_BYTES {
            return Err(Error::new(Code::BadArguments, format!("The pattern {pattern} stands for too many files")));
        }
        open.extend(choices.into_iter().rev().map(|choice| format!("{before}{choice}{behind}")));
    }
    Ok(done)
}

/// Whether a name holds a wildcard.
pub fn is_pattern(name: &str) -> bool {
    name.contains(['*', '?', '{'])
}

/// Whether a name is `archive :: file`, as ClickHouse tells it: by the ending of the first, or by a wildcard in it.
pub fn is_in_archive(name: &str) -> bool {
    const ENDINGS: [&str; 11] =
        [".zip", ".zipx", ".7z", ".tar", ".tar.gz", ".tgz", ".tar.zst", ".tzst", ".tar.xz", ".tar.bz2", ".tar.lzma"];
    let Some((archive, file)) = name.split_once("::") else { return false };
    let archive = archive.trim_end_matches(' ');
    let is_archive = is_pattern(archive) || ENDINGS.iter().any(|ending| archive.ends_with(ending));
    is_archive && !file.trim_start_matches(' ').is_empty()
}

/// Files that a pattern means, by name; `*` and `?` stay within a folder, `**` goes into all below.
pub fn matching(files: &dyn Files, pattern: &str, cancel: &CancelToken) -> Result<Vec<String>> {
    let mut found = BTreeSet::new();
    for pattern in without_braces(pattern)? {
        if pattern.contains(['*', '?']) {
            // The folders before the first wildcard are a path like any other.
            let plain = pattern.split(['*', '?']).next().and_then(|plain| plain.rfind('/')).map_or(0, |at| at + 1);
            let (folder, rest) = pattern.split_at(plain);
            let mut parts: Vec<&str> = rest.split('/').filter(|part| !matches!(*part, "" | ".")).collect();
            if parts.contains(&"..") {
                return Err(Error::unsupported(format!("`..` behind a wildcard ({pattern})")));
            }
            parts.dedup_by(|a, b| *a == "**" && *b == "**");
            if parts.last() == Some(&"**") {
                parts.push("*");
            }
            walk(files, folder, &parts, cancel, &mut found)?;
        } else if files.look(&pattern)?.is_some() {
            found.insert(pattern);
        }
    }
    Ok(found.into_iter().collect())
}

/// Looks into a folder once for each part that may stand for its names, however many ways several `**` have to come there.
fn walk(
    files: &dyn Files,
    from: &str,
    parts: &[&str],
    cancel: &CancelToken,
    found: &mut BTreeSet<String>,
) -> Result<()> {
    let mut open = vec![(from.to_string(), 0usize)];
    let mut seen = BTreeSet::new();
    while let Some((folder, at)) = open.pop() {
        let Some(part) = parts.get(at) else { continue };
        if !seen.insert((folder.clone(), at)) {
            continue;
        }
        cancel.check()?;
        let (is_any, is_last) = (*part == "**", at + 1 == parts.len());
        for name in files.list(&folder)? {
            let path = format!("{folder}{name}");
            match name.strip_suffix('/') {
                Some(_) if is_any => open.push((path, at)),
                Some(name) if !is_last && fits(name, part) => open.push((path, at + 1)),
                None if is_last && fits(&name, part) => {
                    found.insert(path);
                }
                _ => {}
            }
        }
        if is_any {
            open.push((folder, at + 1));
        }
    }
    Ok(())
}

/// Whether a name fits a pattern of `*` and `?`.
fn fits(name: &str, pattern: &str) -> bool {
    let (name, pattern): (Vec<char>, Vec<char>) = (name.chars().collect(), pattern.chars().collect());
    let (mut n, mut p) = (0, 0);
    // The last star, and how much of the name it has taken.
    let mut star: Option<(usize, usize)> = None;
    while n < name.len() {
        match pattern.get(p) {
            Some('*') => {
                star = Some((p, n));
                p += 1;
            }
            Some(c) if *c == '?' || *c == name[n] => (n, p) = (n + 1, p + 1),
            _ => {
                let Some((at, taken)) = star else { return false };
                star = Some((at, taken + 1));
                (n, p) = (taken + 1, at + 1);
            }
        }
    }
    pattern[p..].iter().all(|c| *c == '*')
}

/// The compression that a name's ending, or another word for it, stands for.
pub fn compression_of(word: &str) -> Option<&'static str> {
    match word.to_ascii_lowercase().as_str() {
        "gz" | "gzip" => Some("gzip"),
        "deflate" => Some("deflate"),
        "zst" | "zstd" => Some("zstd"),
        "xz" | "lzma" => Some("xz"),
        "br" | "brotli" => Some("br"),
        "lz4" => Some("lz4"),
        "bz2" => Some("bz2"),
        "snappy" => Some("snappy"),
        _ => None,
    }
}

/// The format that a name's ending tells, and the compression behind it.
pub fn told_by(name: &str) -> (Option<&'static str>, Option<&'static str>) {
    let last = name.rsplit('/').next().unwrap_or(name);
    let (rest, ending) = last.rsplit_once('.').unwrap_or((last, ""));
    let compression = compression_of(ending);
    let ending = if compression.is_some() { rest.rsplit_once('.').map_or("", |(_, e)| e) } else { ending };
    let format = match ending.to_ascii_lowercase().as_str() {
        "arrow" => "Arrow",
        "avro" => "Avro",
        "bin" => "RowBinary",
        "bson" => "BSONEachRow",
        "csv" => "CSV",
        "csvwithnames" => "CSVWithNames",
        "json" => "JSON",
        "jsoneachrow" | "jsonl" | "ndjson" => "JSONEachRow",
        "md" => "Markdown",
        "messagepack" | "msgpack" => "MsgPack",
        "native" => "Native",
        "npy" => "Npy",
        "orc" => "ORC",
        "parquet" => "Parquet",
        "pb" => "Protobuf",
        "raw" => "TSVRaw",
        "tskv" => "TSKV",
        "tsv" => "TSV",
        "tsvwithnames" => "TSVWithNames",
        "values" => "Values",
        "xml" => "XML",
        _ => return (None, compression),
    };
    (Some(format), compression)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn patterns_and_endings() {
        assert_eq!(without_braces("a{1..3}.{b,c}").unwrap(), ["a1.b", "a1.c", "a2.b", "a2.c", "a3.b", "a3.c"]);
        assert_eq!(without_braces("{08..10}").unwrap(), ["08", "09", "10"]);
        for (range, first) in
            [("{01..100}", "001"), ("{10..01}", "01"), ("{1..010}", "1"), ("{010..1}", "1"), ("{0..10}", "0")]
        {
            assert_eq!(without_braces(range).unwrap()[0], first, "{range}");
        }
        assert!(without_braces("{1..99999999}").is_err());
        let wide = format!("{{{}1..3}}", "0".repeat(70_000));
        assert_eq!(without_braces(&wide).unwrap(), [&wide[1..wide.len() - 1]]);
        assert!(without_braces(&format!("{{1..9999}}{}", "x".repeat(100_000))).is_err());
        for (name, pattern, fit) in [
            ("abc.csv", "*.csv", true),
            ("abc", "a?c", true),
            ("abc", "a?", false),
            ("aXbXc", "a*b*c", true),
            ("", "*", true),
            ("é.csv", "?.csv", true),
        ] {
            assert_eq!(fits(name, pattern), fit, "{name} {pattern}");
        }
        assert_eq!(told_by("a/b.tsv.gz"), (Some("TSV"), Some("gzip")));
        assert_eq!(told_by("x"), (None, None));
    }
}
