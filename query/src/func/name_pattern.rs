//! A regular expression for names of columns, tables and databases, which is used outside of an evaluation.
//!
//! Invariant: as for those of functions, the query's memory is asked before it is read, and its searches end with the query.

use super::EvalContext;
use super::regexp::{Reading, Regex};
use crate::expr::meter;
use olly_types::Result;

pub(crate) struct NamePattern<'c> {
    regex: Regex,
    context: &'c EvalContext,
}

impl<'c> NamePattern<'c> {
    /// `context`: of the query that needs it.
    ///
    /// # Errors
    /// 427 for what is no pattern, and those of [`meter::room`].
    pub(crate) fn new(pattern: &[u8], context: &'c EvalContext) -> Result<NamePattern<'c>> {
        let text = String::from_utf8_lossy(pattern);
        let _metered = meter::enter(context);
        let regex = super::search::built(&text, super::re2::without_groups(&text), Reading::default())?;
        Ok(NamePattern { regex, context })
    }

    /// Whether it is found in a name.
    pub(crate) fn finds(&self, name: &str) -> Result<bool> {
        let _metered = meter::enter(self.context);
        self.regex.is_match(name.as_bytes())
    }
}

/// Those that fit, or the first error of who is asked.
pub(crate) fn those_that<T>(all: Vec<T>, fits: impl Fn(&T) -> Result<bool>) -> Result<Vec<T>> {
    all.into_iter().filter_map(|one| fits(&one).map(|fits| fits.then_some(one)).transpose()).collect()
}
