//! formatRow: the values of a row as a line of an output format.
//!
//! The usual formats are laid out here. The others get one of the server's writers for each row, which takes many times as long.

use super::text::build;
use super::{Call, FUNCTION, Family, Function, Nulls};
use crate::engine::{Block, Settings};
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::batch::value_bytes;
use olly_types::text::{Printer, Style, TextOptions};
use olly_types::{Code, Error, Result, Type, Value};

macro_rules! format_row {
    ($name:literal, $end:literal, $doc:literal) => {
        Function {
            name: $name,
            family: Family::Conversion,
            nulls: Nulls::Own,
            arity: (2, usize::MAX),
            syntax: concat!($name, "(format, x, …)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "('CSV', 1, 'good')")],
            infer: |a| layout(a.first().and_then(|a| a.constant.as_ref())).map(|_| Type::String),
            eval: |c| rows(c, 1, &Signs::of(&layout(c.constant(0)?.as_ref())?, &Settings::default(), $end)?),
            ..FUNCTION
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    format_row!("formatRow", true, "The values as a row of an output format, with the end of its line."),
    format_row!("formatRowNoNewline", false, "The values as a row of an output format, without the end of its line."),
    Function {
        name: AS_SET,
        family: Family::Internal,
        nulls: Nulls::Own,
        arity: (6, usize::MAX),
        syntax: "__formatRow(format, between, null, end, tuples apart, x, …)",
        description: "formatRow with what the settings of CSV and TSV make of a row.",
        infer: |_| Ok(Type::String),
        eval: |c| {
            let text = |i: usize| -> Result<Vec<u8>> {
                Ok(c.constant(i)?.as_ref().and_then(Value::as_bytes).unwrap_or_default().to_vec())
            };
            let tuples_apart = c.constant(4)? == Some(Value::UInt(1));
            rows(c, 5, &Signs { between: text(1)?, null: text(2)?, end: text(3)?, tuples_apart })
        },
        ..FUNCTION
    },
    Function {
        name: AS_RESULT,
        family: Family::Internal,
        nulls: Nulls::Own,
        arity: (5, usize::MAX),
        syntax: "__formatResult(format, names, settings, ended, x, …)",
        description: "formatRow of a format in which each row is written as a whole result.",
        infer: |_| Ok(Type::String),
        eval: results,
        ..FUNCTION
    },
];

/// The function that takes what [`as_result`] gives behind the format.
pub const AS_RESULT: &str = "__formatResult";

/// The function that takes what [`as_set`] gives behind the format.
pub const AS_SET: &str = "__formatRow";

/// The format whose rows have names: the binder makes one tuple of the arguments, that has them.
pub const NAMED: &str = "JSONEachRow";

/// What settings may change of a row.
#[derive(PartialEq)]
struct Signs {
    between: Vec<u8>,
    /// In CSV and TSV.
    null: Vec<u8>,
    end: Vec<u8>,
    tuples_apart: bool,
}

impl Signs {
    fn of(layout: &Layout, settings: &Settings, ended: bool) -> Result<Signs> {
        let text = |name: &str, usual: &str| settings.get(name).unwrap_or(usual).as_bytes().to_vec();
        let (between, null, crlf) = match layout.style {
            Style::Csv => (
                // No character is the zero byte.
                vec![text("format_csv_delimiter", layout.between).first().copied().unwrap_or(0)],
                text("format_csv_null_representation", "\\N"),
                settings.bool_or("output_format_csv_crlf_end_of_line", false)?,
            ),
            Style::Escaped | Style::Raw => (
                layout.between.as_bytes().to_vec(),
                text("format_tsv_null_representation", "\\N"),
                settings.bool_or("output_format_tsv_crlf_end_of_line", false)?,
            ),
            _ => (layout.between.as_bytes().to_vec(), Vec::new(), false),
        };
        // formatRowNoNewline drops the last byte alone.
        let end = [layout.end, if crlf { "\r" } else { "" }, if layout.line && ended { "\n" } else { "" }].concat();
        let tuples_apart = layout.style == Style::Csv
            && settings.bool_or("output_format_csv_serialize_tuple_into_separate_columns", true)?;
        Ok(Signs { between, null, end: end.into_bytes(), tuples_apart })
    }
}

/// The constants for [`AS_SET`], where the settings change the rows of a format. `ended`: with the ends of their lines.
pub fn as_set(format: Option<&Value>, settings: &Settings, ended: bool) -> Result<Option<[(Value, Type); 4]>> {
    let layout = layout(format)?;
    let signs = Signs::of(&layout, settings, ended)?;
    if signs == Signs::of(&layout, &Settings::default(), ended)? {
        return Ok(None);
    }
    let text = |bytes: Vec<u8>| (Value::bytes(bytes), Type::String);
    let apart = (Value::UInt(u64::from(signs.tuples_apart)), Type::UInt8);
    Ok(Some([text(signs.between), text(signs.null), text(signs.end), apart]))
}

/// Formats that have variants with names and types before their rows, in small letters.
const WITH_HEADS: &[&str] = &[
    "csv",
    "customseparated",
    "jsoncompacteachrow",
    "jsoncompactstringseachrow",
    "lineasstring",
    "raw",
    "rowbinary",
    "tabseparated",
    "tabseparatedraw",
    "tsv",
    "tsvraw",
];

/// The other formats that the server's writers have rows of as ClickHouse's function has.
const OF_WRITERS: &[&str] = &[
    "bsoneachrow",
    "customseparated",
    "hivetext",
    "jsoncompactstringseachrow",
    "jsonl",
    "jsonlines",
    "jsonstringseachrow",
    "lineasstring",
    "markdown",
    "md",
    "msgpack",
    "ndjson",
    "prettyjsoneachrow",
    "prettyjsonlines",
    "prettyndjson",
    "rowbinary",
    "sqlinsert",
    "tskv",
    "vertical",
];

/// Formats with rows that are not written here yet: most of them end with statistics.
const KNOWN: &[&[u8]] = &[
    b"json",
    b"jsoncompact",
    b"jsoncompactstrings",
    b"jsonobjecteachrow",
    b"jsonstrings",
    b"protobuf",
    b"rawblob",
    b"template",
    b"xml",
];

/// Whether the rows of a format are written by [`AS_RESULT`].
pub fn is_of_writers(format: &str) -> bool {
    let name = format.to_ascii_lowercase();
    match name.strip_suffix("withnamesandtypes").or_else(|| name.strip_suffix("withnames")) {
        Some(plain) => WITH_HEADS.contains(&plain),
        None => OF_WRITERS.contains(&name.as_str()),
    }
}

/// The constants for [`AS_RESULT`]: the names of the values, the changed settings as names and values in turn, and `ended`.
pub fn as_result(names: &[String], settings: &Settings, ended: bool) -> [(Value, Type); 3] {
    let names = names.iter().map(|name| Value::bytes(name.as_bytes())).collect();
    let changed = settings.changed().flat_map(|(name, value)| [name, value].map(Value::bytes)).collect();
    let texts = Type::array(Type::String);
    [(Value::Array(names), texts.clone()), (Value::Array(changed), texts), (Value::UInt(u64::from(ended)), Type::UInt8)]
}

/// Each row as a result of its own.
fn results(call: &Call<'_>) -> Result<ArrayRef> {
    let text = |value: &Value| String::from_utf8_lossy(value.as_bytes().unwrap_or_default()).into_owned();
    let texts = |i: usize| -> Result<Vec<String>> {
        let Some(Value::Array(all)) = call.constant(i)? else { return Ok(Vec::new()) };
        Ok(all.iter().map(text).collect())
    };
    let format = text(&call.constant(0)?.unwrap_or(Value::Null));
    let Some(writers) = call.context.writers else {
        return Err(Error::unsupported(format!("formatRow with the format {format}")));
    };
    let (mut settings, mut changed) = (Settings::default(), texts(2)?.into_iter());
    while let (Some(name), Some(value)) = (changed.next(), changed.next()) {
        settings.set_own(&name, value);
    }
    let write = writers(&format, &settings, call.context.now)?;
    let ended = call.constant(3)? == Some(Value::UInt(1));
    let (mut block, mut columns) = (Block { columns: Vec::new(), rows: 1 }, Vec::new());
    for (name, (i, ty)) in texts(1)?.into_iter().zip(call.types.iter().enumerate().skip(4)) {
        let plain = ty.without_inner_dictionaries();
        let column = super::coerce::coerce(&call.array(i)?, ty, &plain)?;
        block.columns.push((name, plain, column.slice(0, 0)));
        columns.push(column);
    }
    check_room(&columns)?;
    build(call.rows, |row, out| {
        meter::tick()?;
        for ((_, _, one), column) in block.columns.iter_mut().zip(&columns) {
            *one = column.slice(row, 1);
        }
        write(&block, out)?;
        if !ended && out.last() == Some(&b'\n') {
            out.pop();
        }
        Ok(())
    })
}

/// Error 241 where the values would not fit once they are written out: a row is written in one go, and may have the same bytes many
/// times. Nothing stays held, for [`build`] holds what is written.
fn check_room(columns: &[ArrayRef]) -> Result<()> {
    let _frame = meter::frame();
    meter::more(columns.iter().map(value_bytes).sum::<u64>() as usize)
}

/// How a format writes a row.
struct Layout {
    style: Style,
    start: &'static str,
    between: &'static str,
    end: &'static str,
    /// Whether a line ends behind it.
    line: bool,
}

fn layout(format: Option<&Value>) -> Result<Layout> {
    let Some(Value::Bytes(name)) = format else {
        return Err(Error::new(Code::IllegalTypeOfArgument, "First argument to formatRow must be a format name"));
    };
    let plain = |style, between| Layout { style, start: "", between, end: "", line: true };
    Ok(match name.to_ascii_lowercase().as_slice() {
        b"csv" => plain(Style::Csv, ","),
        b"tsv" | b"tabseparated" => plain(Style::Escaped, "\t"),
        b"tsvraw" | b"tabseparatedraw" | b"raw" => plain(Style::Raw, "\t"),
        b"values" => Layout { style: Style::Quoted, start: "(", between: ",", end: ")", line: false },
        b"jsoncompacteachrow" => Layout { style: Style::Json, start: "[", between: ", ", end: "]", line: true },
        b"jsoneachrow" => plain(Style::Json, ""),
        b"native" | b"parquet" | b"arrow" | b"arrowstream" | b"orc" | b"avro" | b"null" | b"pretty"
        | b"prettycompact" | b"prettyspace" => {
            let text = format!(
                "Cannot turn rows into a {} format strings. formatRow function supports only row output formats",
                String::from_utf8_lossy(name)
            );
            return Err(Error::new(Code::BadArguments, text));
        }
        other if !KNOWN.contains(&other) && !is_of_writers(&String::from_utf8_lossy(other)) => {
            return Err(Error::new(Code::UnknownFormat, format!("Unknown format {}", String::from_utf8_lossy(name))));
        }
        _ => return Err(Error::unsupported(format!("formatRow with the format {}", String::from_utf8_lossy(name)))),
    })
}

/// `first`: the argument at which the values begin.
fn rows(call: &Call<'_>, first: usize, signs: &Signs) -> Result<ArrayRef> {
    let layout = layout(call.constant(0)?.as_ref())?;
    let options = TextOptions { json_named_tuples_as_objects: true, ..TextOptions::clone(&call.context.formats) };
    let arrays = (first..call.args.len()).map(|i| call.array(i)).collect::<Result<Vec<_>>>()?;
    check_room(&arrays)?;
    let typed = arrays.iter().zip(call.types.iter().skip(first));
    let printers = typed.map(|(array, ty)| Printer::new(array, ty, &options)).collect::<Result<Vec<_>>>()?;
    build(call.rows, |row, out| {
        out.extend_from_slice(layout.start.as_bytes());
        for (i, printer) in printers.iter().enumerate() {
            if i > 0 {
                out.extend_from_slice(&signs.between);
            }
            value(printer, row, layout.style, signs, out);
        }
        out.extend_from_slice(&signs.end);
        Ok(())
    })
}

fn value(printer: &Printer<'_>, row: usize, style: Style, signs: &Signs, out: &mut Vec<u8>) {
    match printer.tuple_parts() {
        _ if printer.is_null(row) && matches!(style, Style::Csv | Style::Escaped | Style::Raw) => {
            out.extend_from_slice(&signs.null);
        }
        // In CSV each element is a column.
        Some(parts) if signs.tuples_apart => {
            for (i, part) in parts.iter().enumerate() {
                if i > 0 {
                    out.extend_from_slice(&signs.between);
                }
                value(part, row, style, signs, out);
            }
        }
        _ => printer.write(row, style, out),
    }
}

/// The type of a tuple with the names of its elements.
pub fn with_names(tuple: &Type, names: Vec<String>) -> Type {
    match tuple {
        Type::Tuple(elements) => Type::Tuple(
            elements.iter().zip(names).map(|((_, ty), name)| (Some(name.as_str().into()), ty.clone())).collect(),
        ),
        other => other.clone(),
    }
}
