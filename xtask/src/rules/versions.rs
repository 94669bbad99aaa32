//! Libraries that must be in the build once.

use crate::repo::{Repo, Violation};

/// The formats unpack a page of Parquet or a buffer of Arrow first themselves, to see that it is no longer than it says. That proves
/// something only of the same decoder.
pub fn decoders(repo: &Repo) -> Vec<Violation> {
    let Some(lock) = repo.text("Cargo.lock") else { return Vec::new() };
    let decoders = |package: &str| -> Vec<&str> {
        let name = format!("name = \"{package}\"\n");
        let entry = lock.split("[[package]]").find(|entry| entry.contains(&name)).unwrap_or_default();
        entry.lines().filter(|line| line.contains("\"lz4_flex") || line.contains("\"brotli")).map(str::trim).collect()
    };
    let (ours, theirs) = (decoders("olly-compat-clickhouse"), [decoders("arrow-ipc"), decoders("parquet")].concat());
    if theirs.len() == 3 && theirs.iter().all(|decoder| ours.contains(decoder)) {
        return Vec::new();
    }
    let what = format!("Arrow and Parquet unpack with {theirs:?}, the formats check with {ours:?}");
    vec![Violation::new("Cargo.lock", 0, "same decoders", what)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn another_version_of_a_decoder_is_found() {
        let found = |ours: &str| {
            let package = |name: &str, uses: &str| format!("[[package]]\nname = \"{name}\"\n{uses}\n");
            let lock = package("arrow-ipc", "\"lz4_flex 1\",")
                + &package("parquet", "\"brotli\",\n\"lz4_flex 1\",")
                + &package("olly-compat-clickhouse", ours);
            decoders(&Repo::of(&[("Cargo.lock", &lock)])).len()
        };
        assert_eq!((found("\"brotli\",\n\"lz4_flex 1\","), found("\"brotli\",\n\"lz4_flex 2\",")), (0, 1));
    }
}
