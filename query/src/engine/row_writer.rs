//! How functions reach the output formats, which the compatibility layer has.

use super::{Block, Settings};
use olly_types::text::TextOptions;
use olly_types::{Result, Type};

/// Writes rows in one format, each as a result of its own.
pub trait RowWriter {
    /// A block of one row, with what stands before and behind the rows of a result.
    fn whole(&mut self, row: &Block, out: &mut Vec<u8>) -> Result<()>;
    /// What joins such results to the one of all their rows; None where nothing does.
    fn between(&self) -> Option<&'static str>;
    /// Whether the names of the columns are in what it writes.
    fn shows_names(&self) -> bool;
}

/// Gives the writer of a format, by its name, the columns, the settings and how the query wants texts of values.
pub type Writers = fn(&str, &[(String, Type)], &Settings, &TextOptions) -> Result<Box<dyn RowWriter>>;
