//! Regular expressions, compiled once for a query: its constant patterns come again with each batch of rows.

use super::EvalContext;
use super::regexp::Regex;
use olly_types::{Code, Error, Result};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;

type Compile = fn(&[u8]) -> Result<Regex>;

/// What a query has compiled, by the way in which it did.
pub type Compiled = Arc<Mutex<HashMap<(usize, Vec<u8>), Regex>>>;

/// Patterns that a query keeps compiled; each may take megabytes.
const MOST: usize = 16;

/// A constant pattern.
pub fn once(context: &EvalContext, compile: Compile, pattern: &[u8]) -> Result<Regex> {
    let key = (compile as usize, pattern.to_vec());
    if let Some(regex) = context.regexes.lock().get(&key) {
        // Those who share one wait for each other; a clone has a memory of its own.
        return Ok(regex.clone());
    }
    let regex = compile(pattern)?;
    let mut known = context.regexes.lock();
    if known.len() < MOST {
        known.insert(key, regex.clone());
    }
    Ok(regex)
}

/// Patterns that may change from row to row, compiled once per call, however many rows have them.
pub struct Patterns<'c> {
    compile: Compile,
    /// Where the one pattern of a constant argument is kept.
    constant: Option<&'c EvalContext>,
    current: Option<(Vec<u8>, Regex)>,
    known: HashMap<Vec<u8>, Regex>,
}

/// Distinct patterns of one call that are kept compiled.
const MAX_PATTERNS: usize = 1_000;

impl<'c> Patterns<'c> {
    pub fn new(context: &'c EvalContext, constant: bool, compile: Compile) -> Patterns<'c> {
        Patterns { compile, constant: constant.then_some(context), current: None, known: HashMap::new() }
    }
    pub fn get(&mut self, pattern: &[u8]) -> Result<&Regex> {
        if self.current.as_ref().is_none_or(|(p, _)| p != pattern) {
            let next = match (self.known.remove(pattern), self.constant) {
                (Some(regex), _) => regex,
                (None, Some(context)) => once(context, self.compile, pattern)?,
                (None, None) => (self.compile)(pattern)?,
            };
            if let Some((pattern, regex)) = self.current.replace((pattern.to_vec(), next)) {
                if self.known.len() >= MAX_PATTERNS {
                    self.known.clear();
                }
                self.known.insert(pattern, regex);
            }
        }
        match &self.current {
            Some((_, regex)) => Ok(regex),
            None => Err(Error::new(Code::LogicalError, "pattern was not kept")),
        }
    }
}
