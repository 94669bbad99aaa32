//! How functions reach the output formats, which the compatibility layer has.

use super::{Block, Settings};
use olly_types::{Result, UnixNanos};

/// Writes a block as a whole result: with what stands before and behind its rows.
pub type WriteWhole = Box<dyn Fn(&Block, &mut Vec<u8>) -> Result<()>>;

/// Gives the writer of a format, by its name, the settings and the start of the query.
pub type Writers = fn(&str, &Settings, UnixNanos) -> Result<WriteWhole>;
