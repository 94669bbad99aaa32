//! External tables: files of a form that a query reads as tables.

use super::multipart;
use super::request::Parameters;
use crate::block::{Block, sent_bytes};
use crate::format::{self, FormatOptions};
use crate::input::{Held, Slice};
use crate::service::Service;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, Type, limits};

/// A file of a form as a table. `held` grows by its rows.
pub(super) async fn external_table(
    file: multipart::Part,
    p: &Parameters,
    service: &Service,
    held: &mut Reservation,
) -> Result<(String, Block)> {
    let get = |suffix: &str| {
        let wanted = format!("{}{suffix}", file.name);
        p.external.iter().find(|(n, _)| *n == wanted).map(|(_, v)| v.as_str())
    };
    let bad = |e: Error| Error::new(e.code, format!("external table {}: {}", file.name, e.message));
    let columns: Vec<(String, Type)> = if let Some(structure) = get("_structure") {
        split_types(structure)
            .map_err(bad)?
            .iter()
            .map(|c| {
                let (name, ty) = c.trim().split_once(' ').unwrap_or((c, ""));
                Ok((name.trim_matches('`').to_string(), Type::parse(ty.trim())?))
            })
            .collect::<Result<_>>()
            .map_err(bad)?
    } else if let Some(types) = get("_types") {
        let parse = |(i, t): (usize, &String)| Ok((format!("_{}", i + 1), Type::parse(t.trim())?));
        split_types(types).map_err(bad)?.iter().enumerate().map(parse).collect::<Result<_>>().map_err(bad)?
    } else {
        return Err(Error::new(
            Code::BadArguments,
            format!("Neither {0}_structure nor {0}_types have not been provided for external table {0}", file.name),
        ));
    };
    let options = FormatOptions {
        text: olly_types::text::TextOptions { now_seconds: service.now_seconds(), ..Default::default() },
        ..Default::default()
    };
    let name = get("_format").unwrap_or("TabSeparated");
    let (before, mut source) = (held.bytes(), Slice(&file.data));
    let block = format::table(name, &columns, &mut Held::new(&mut source, held), &options).await.map_err(bad)?;
    held.resize(before + sent_bytes(&file.name, &block))?;
    Ok((file.name, block))
}

/// Splits at commas outside of brackets. Errors: 131 for a text longer than a type may be, 161 for more columns than a block may have.
fn split_types(text: &str) -> Result<Vec<String>> {
    if text.len() > Type::LONGEST_TEXT {
        let text = format!("its structure is longer than {} bytes", Type::LONGEST_TEXT);
        return Err(Error::new(Code::TooLargeStringSize, text));
    }
    let (mut depth, mut out, mut current) = (0i32, Vec::new(), String::new());
    for c in text.chars() {
        match c {
            '(' => depth += 1,
            ')' => depth -= 1,
            ',' if depth == 0 => {
                out.push(std::mem::take(&mut current));
                continue;
            }
            _ => {}
        }
        current.push(c);
    }
    out.push(current);
    if out.len() as u64 > limits::COLUMNS * 4 {
        return Err(Error::new(Code::TooManyColumns, format!("a structure of {} columns", out.len())));
    }
    Ok(out)
}
