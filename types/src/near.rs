//! "Maybe you meant": the known names near one that is unknown, as all errors of unknown names tell them.

use crate::{Code, Error, Type};

/// Names that are told at most.
const MOST: usize = 2;

/// `. Maybe you meant: ['a','b']`, or nothing.
pub fn hint<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> String {
    let names: Vec<String> = nearest(name, known).iter().take(MOST).map(|n| format!("'{n}'")).collect();
    if names.is_empty() { String::new() } else { format!(". Maybe you meant: [{}]", names.join(",")) }
}

/// The same with one name, as ClickHouse has it for columns: short names are all near each other.
pub fn column_hint<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> String {
    hint(name, first_nearest(name, known).into_iter())
}

/// That a text names no member of an enum, and the member it may mean.
pub fn unknown_member(text: &[u8], ty: &Type) -> Error {
    let text = String::from_utf8_lossy(text);
    let near = match ty {
        Type::Enum8(members) => nearest(&text, members.iter().map(|(name, _)| &**name)),
        Type::Enum16(members) => nearest(&text, members.iter().map(|(name, _)| &**name)),
        _ => Vec::new(),
    };
    let near = near.first().map(|near| format!(", maybe you meant: ['{near}']")).unwrap_or_default();
    Error::new(Code::UnknownElementOfEnum, format!("Unknown element '{text}' for enum{near}"))
}

/// The names that one letter of three apart may be meant, the nearest first.
pub fn nearest<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Vec<&'a str> {
    let mut near = with_distances(name, known);
    near.sort_unstable();
    near.dedup();
    near.into_iter().map(|(_, k)| k).collect()
}

/// The nearest of them; of those that are equally near the one that comes first.
pub fn first_nearest<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    with_distances(name, known).into_iter().min_by_key(|(d, _)| *d).map(|(_, k)| k)
}

fn with_distances<'a>(name: &str, known: impl Iterator<Item = &'a str>) -> Vec<(usize, &'a str)> {
    let limit = name.len().div_ceil(3);
    let lower = name.to_ascii_lowercase();
    known
        .filter(|k| k.len().abs_diff(name.len()) <= name.len() / 3 && !name.is_empty())
        .filter_map(|k| {
            let d = distance(&lower, &k.to_ascii_lowercase());
            (d <= limit).then_some((d, k))
        })
        .collect()
}

/// Levenshtein distance over bytes; long texts are far from each other.
fn distance(a: &str, b: &str) -> usize {
    let (a, b) = (a.as_bytes(), b.as_bytes());
    if a.len() > 128 || b.len() > 128 {
        return usize::MAX;
    }
    let mut row: Vec<usize> = (0..=b.len()).collect();
    for (i, x) in a.iter().enumerate() {
        let mut diagonal = i;
        let mut left = i + 1;
        for (y, cell) in b.iter().zip(row.iter_mut().skip(1)) {
            let next = (diagonal + usize::from(x != y)).min(left + 1).min(*cell + 1);
            diagonal = *cell;
            *cell = next;
            left = next;
        }
        if let Some(first) = row.first_mut() {
            *first = i + 1;
        }
    }
    row.last().copied().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_near_by() {
        let known = ["plus", "minus", "max_threads", "max_thread_pool", "JSONEachRow"];
        let hint = |name| hint(name, known.into_iter());
        assert_eq!(hint("plsu"), ". Maybe you meant: ['plus']");
        assert_eq!(hint("max_thread"), ". Maybe you meant: ['max_threads']");
        assert_eq!(hint("max_thread_poo"), ". Maybe you meant: ['max_thread_pool','max_threads']");
        assert_eq!(hint("jsoneachro"), ". Maybe you meant: ['JSONEachRow']");
        assert_eq!(hint("quantile"), "");
        assert_eq!(hint(""), "");
    }

    #[test]
    fn few_names_are_told() {
        assert_eq!(hint("MergeTre", ["Merge", "MergeTree"].into_iter()), ". Maybe you meant: ['MergeTree']");
        assert_eq!(hint("a", ["ab", "ac"].into_iter()), "");
        assert_eq!(column_hint("lame", ["lime2", "name", "game"].into_iter()), ". Maybe you meant: ['name']");
    }
}
