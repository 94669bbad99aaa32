//! Settings of queries and of tables whose value is one of some words.

use olly_types::{Code, Error, Result};
use std::collections::HashMap;
use std::sync::LazyLock;

/// ClickHouse's (26.9): the name of the type, the code for another word, and the words. `test_system_tables.py` compares them with chDB's.
const ALL: &str = include_str!("enumerations.tsv");

/// Types whose value is a list of such words.
const LISTS: [&str; 3] = ["JoinAlgorithm", "JoinOrderAlgorithm", "MySQLDataTypesSupport"];

pub(crate) struct Enumeration {
    name: &'static str,
    code: Code,
    words: Vec<&'static str>,
}

impl Enumeration {
    /// None for a type that is no enumeration.
    pub fn of(name: &str) -> Option<&'static Enumeration> {
        static BY_NAME: LazyLock<HashMap<&str, Enumeration>> =
            LazyLock::new(|| ALL.lines().filter_map(Enumeration::read).map(|own| (own.name, own)).collect());
        BY_NAME.get(name)
    }

    fn read(line: &'static str) -> Option<Enumeration> {
        let mut cells = line.split('\t');
        let (name, code) = (cells.next()?, Code::from_number(cells.next()?.parse().ok()?)?);
        Some(Enumeration { name, code, words: cells.next()?.split(',').collect() })
    }

    /// # Errors
    /// The type's own code, for a word that it has not.
    pub fn check(&self, value: &str) -> Result<()> {
        let words = &self.words;
        let wrong = match LISTS.contains(&self.name) {
            true => value.split([',', ' ']).find(|word| !word.is_empty() && !words.contains(word)),
            false => Some(value).filter(|word| !words.contains(word)),
        };
        let Some(wrong) = wrong else { return Ok(()) };
        Err(Error::new(self.code, format!("Unexpected value of {}: '{wrong}'. Must be one of {words:?}", self.name)))
    }
}
