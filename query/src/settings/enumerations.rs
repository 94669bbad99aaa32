//! Settings of queries and of tables whose value is one of some words.

use olly_types::{Code, Error, Result};

/// ClickHouse's (26.9): the name of the type, the code for another word, and the words. `test_system_tables.py` compares them with chDB's.
const ALL: &str = include_str!("enumerations.tsv");

/// Types whose value is a list of such words.
const LISTS: [&str; 3] = ["JoinAlgorithm", "JoinOrderAlgorithm", "MySQLDataTypesSupport"];

pub(crate) struct Enumeration {
    name: &'static str,
    code: Code,
    words: &'static str,
}

impl Enumeration {
    /// None for a type that is no enumeration.
    pub fn of(name: &'static str) -> Option<Enumeration> {
        let (code, words) =
            ALL.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('\t'))?.split_once('\t')?;
        Some(Enumeration { name, code: Code::from_number(code.parse().ok()?)?, words })
    }

    /// # Errors
    /// The type's own code, for a word that it has not.
    pub fn check(&self, value: &str) -> Result<()> {
        let words: Vec<&str> = self.words.split(',').collect();
        let wrong = match LISTS.contains(&self.name) {
            true => value.split([',', ' ']).find(|word| !word.is_empty() && !words.contains(word)),
            false => Some(value).filter(|word| !words.contains(word)),
        };
        let Some(wrong) = wrong else { return Ok(()) };
        Err(Error::new(self.code, format!("Unexpected value of {}: '{wrong}'. Must be one of {words:?}", self.name)))
    }
}
