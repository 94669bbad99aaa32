//! External tables: files of a form that a query reads as tables.

use super::multipart;
use super::request::{PARAMETER, Parameters, described};
use crate::block::{Block, sent_bytes};
use crate::format::{self, FormatOptions};
use crate::input::{Held, Slice};
use olly_query::engine::ExternalTable;
use olly_types::budget::Reservation;
use olly_types::text::parameter_text;
use olly_types::{Code, Error, Result, Type};
use std::collections::{BTreeMap, HashSet};

/// The files of a form; its other fields go to `p`. `held` has their bytes twice, and grows by what escapes add.
pub(super) fn files(
    fields: Vec<multipart::Part>,
    p: &mut Parameters,
    held: &mut Reservation,
) -> Result<Vec<multipart::Part>> {
    // A table's own name may end as those of descriptions do: `log_types`.
    let names = fields.iter().map(|field| field.name.as_str()).chain(p.external.iter().map(|(name, _)| name.as_str()));
    let tables: HashSet<String> = names.filter_map(described).map(str::to_string).collect();
    let mut files = Vec::new();
    for field in fields {
        if field.name.starts_with(PARAMETER) {
            let escaped: usize = field.data.utf8_chunks().map(|chunk| chunk.invalid().len()).sum();
            held.grow((2 * r"\xFF".len() * escaped) as u64)?;
            p.set(&field.name, parameter_text(field.data), true)?;
        } else if field.name == "query" || (described(&field.name).is_some() && !tables.contains(&field.name)) {
            let text = String::from_utf8(field.data)
                .map_err(|_| Error::new(Code::BadArguments, "a field of the form is not UTF-8"))?;
            p.set(&field.name, text, true)?;
        } else {
            files.push(field);
        }
    }
    // So may a setting's: `date_time_output_format`.
    let sent: HashSet<&str> = files.iter().map(|file| file.name.as_str()).collect();
    for (name, value) in &p.external {
        if olly_query::settings::find(name).is_some() && described(name).is_none_or(|table| !sent.contains(table)) {
            p.settings.push((name.clone(), value.clone()));
        }
    }
    Ok(files)
}

/// Files as tables; those of one name are one table. `held` grows by their rows.
pub(super) async fn tables(
    files: Vec<multipart::Part>,
    p: &Parameters,
    options: &FormatOptions,
    held: &mut Reservation,
) -> Result<Vec<ExternalTable>> {
    let mut named: BTreeMap<String, (Vec<Block>, _)> = BTreeMap::new();
    for file in files {
        let (block, columns) = rows_of(&file, p, options, held).await?;
        let (blocks, structure) = named.entry(file.name).or_insert((Vec::new(), None));
        if block.header() != columns {
            *structure = Some(columns);
        }
        blocks.push(block);
    }
    let mut tables = Vec::with_capacity(named.len());
    for (name, (blocks, structure)) in named {
        if blocks.len() > 1 {
            held.grow(blocks.iter().map(Block::bytes).sum())?;
        }
        tables.extend(Block::joined(blocks)?.map(|rows| ExternalTable { name, rows, structure }));
    }
    Ok(tables)
}

/// The rows of a file, and the columns that it is said to have.
async fn rows_of(
    file: &multipart::Part,
    p: &Parameters,
    options: &FormatOptions,
    held: &mut Reservation,
) -> Result<(Block, Vec<(String, Type)>)> {
    let get = |suffix: &str| {
        let wanted = format!("{}{suffix}", file.name);
        p.external.iter().find(|(n, _)| *n == wanted).map(|(_, v)| v.as_str())
    };
    let bad = |e: Error| Error::new(e.code, format!("external table {}: {}", file.name, e.message));
    let columns: Vec<(String, Type)> = if let Some(structure) = get("_structure") {
        format::structure::columns(structure).map_err(bad)?
    } else if let Some(types) = get("_types") {
        format::structure::numbered(types).map_err(bad)?
    } else {
        return Err(Error::new(
            Code::BadArguments,
            format!("Neither {0}_structure nor {0}_types have not been provided for external table {0}", file.name),
        ));
    };
    let name = get("_format").unwrap_or("TabSeparated");
    let (before, mut source) = (held.bytes(), Slice(&file.data));
    let block = format::table(name, &columns, &mut Held::new(&mut source, held), options).await.map_err(bad)?;
    held.resize(before + sent_bytes(&file.name, &block))?;
    Ok((block, columns))
}
