//! Data as one table: external tables, and the table function `format`.

use super::{FormatOptions, Kind, input, reader, structure};
use crate::block::{Block, Given};
use crate::input::Input;
use olly_query::expr::copies;
use olly_types::budget::Reservation;
use olly_types::{Code, Result, Type};
use std::collections::HashSet;

/// All rows of some data, with the defaults of their types where the data has no values.
///
/// # Errors
/// As the format's reader.
pub async fn table(
    name: &str,
    columns: &[(String, Type)],
    source: &mut dyn Input,
    options: &FormatOptions,
) -> Result<Block> {
    let options = FormatOptions { defaults_for_omitted_fields: false, ..options.clone() };
    Ok(given(name, columns, source, &options).await?.map_or_else(|| Block::empty(columns), |given| given.block))
}

/// All rows of some data, and where they leave values out; None where there are none. What is gathered beyond the one block that any
/// reader has is held of the source.
///
/// # Errors
/// As the format's reader.
pub async fn given(
    name: &str,
    columns: &[(String, Type)],
    source: &mut dyn Input,
    options: &FormatOptions,
) -> Result<Option<Given>> {
    let mut blocks = reader(name, columns, options)?;
    let mut all: Vec<Given> = Vec::new();
    while let Some(given) = blocks.next(source).await? {
        let given = blocks.in_order(given);
        if !all.is_empty() {
            source.hold(given.block.bytes() as usize)?;
        }
        all.push(given);
    }
    if all.len() > 1 {
        // Blocks of Native and JSONColumns each name their own columns.
        let named: HashSet<String> =
            all.iter().flat_map(|given| &given.block.columns).map(|(name, ..)| name.clone()).collect();
        for given in all.iter_mut().filter(|given| given.block.columns.len() < named.len()) {
            blocks.add_missing(given, source, |name, _| named.contains(name))?;
        }
        let arrays = all.iter().flat_map(|given| &given.block.columns);
        source.hold(arrays.map(|(_, _, array)| copies::whole(array)).sum())?;
    }
    Given::joined(all)
}

/// The columns of some data in a format that nobody described.
///
/// # Errors
/// As [`structure`].
pub fn columns_of(
    name: &str,
    data: &[u8],
    options: &FormatOptions,
    memory: &mut Reservation,
) -> Result<Vec<(String, Type)>> {
    match super::described::columns(name, data, options, memory)? {
        Some(columns) => Ok(columns),
        None => structure(input(name)?, data, options),
    }
}

/// Whether the first [`most_bytes`](super::guess::InferOptions::most_bytes) of some data are too few to tell its columns, and its
/// format where that has no `name`.
pub fn needs_more(name: Option<&str>, head: &[u8], options: &FormatOptions, memory: &mut Reservation) -> Result<bool> {
    Ok(match name.map(input).transpose()?.map(|format| format.kind) {
        Some(Kind::Parquet | Kind::Arrow) => true,
        None if [&b"PAR1"[..], b"ORC", b"ARROW1"].iter().any(|mark| head.starts_with(mark)) => true,
        // Its first block tells, which may have any size.
        Some(Kind::Native) | None => {
            columns_of("Native", head, options, memory).is_err_and(|e| e.code == Code::AttemptToReadAfterEof)
        }
        _ => false,
    })
}
