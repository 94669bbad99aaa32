//! The packet TableColumns, ahead of the header of an INSERT. A client that reads a format itself sends whole blocks, so it needs the
//! table's defaults for the fields that its rows leave out.
//!
//! The text is what ClickHouse's `ColumnsDescription::parse` reads: a version, a count, and a line for each column.

use super::packet::server;
use crate::codec::names::{known_to_18, without_bool, without_states};
use crate::codec::put_string;
use olly_query::engine::InsertSink;
use olly_types::text::{quote, write_escaped};
use olly_types::{ColumnDef, Result};

/// First revision that knows the packet.
const SINCE: u64 = 54_410;

/// Appends it where a column that the client sends has a default. `of_18`: see [`known_to_18`].
pub fn write(sink: &InsertSink, revision: u64, of_18: bool, out: &mut Vec<u8>) -> Result<()> {
    let Some(table) = sink.table.as_ref().filter(|_| revision >= SINCE) else { return Ok(()) };
    let is_sent = |c: &ColumnDef| sink.columns.iter().any(|(name, _)| **name == *c.name);
    // A client fails at a type that it does not know, also that of a column which it does not send.
    let is_known = |c: &ColumnDef| !of_18 || is_sent(c) && known_to_18(&c.ty);
    let told: Vec<&ColumnDef> = table.declared().filter(|c| without_states(&c.ty) == c.ty && is_known(c)).collect();
    if sink.settings.bool_or("input_format_defaults_for_omitted_fields", true)?
        && told.iter().any(|c| c.default.is_some() && is_sent(c))
    {
        out.push(server::TABLE_COLUMNS);
        put_string("", out);
        put_string(description(&told, of_18), out);
    }
    Ok(())
}

fn description(columns: &[&ColumnDef], of_18: bool) -> Vec<u8> {
    let mut out = format!("columns format version: 1\n{} columns:\n", columns.len()).into_bytes();
    for c in columns {
        let name = c.name.replace('\\', "\\\\").replace('`', "\\`");
        out.extend_from_slice(format!("`{name}` ").as_bytes());
        let ty = if of_18 { without_bool(&c.ty) } else { c.ty.clone() }.to_string();
        write_escaped(ty.as_bytes(), &mut out);
        if let Some(default) = &c.default {
            out.extend_from_slice(format!("\t{}\t", c.default_kind.keyword()).as_bytes());
            let cast = of_18.then(|| default_for_18(default, &ty));
            write_escaped(cast.as_ref().unwrap_or(default).as_bytes(), &mut out);
        }
        out.push(b'\n');
    }
    out
}

/// 18.16 converts nothing, since its servers put the CAST into the table's definition, and has no words for truth.
fn default_for_18(default: &str, ty: &str) -> String {
    let value = match default {
        "true" => "1",
        "false" => "0",
        other => other,
    };
    format!("CAST({value}, {})", quote(ty))
}
