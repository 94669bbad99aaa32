//! formatRow: the values of a row as a line of an output format.

use super::text::build;
use super::{Call, FUNCTION, Family, Function, Nulls};
use arrow::array::ArrayRef;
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
            eval: |c| rows(c, $end),
            ..FUNCTION
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    format_row!("formatRow", true, "The values as a row of an output format, with the end of its line."),
    format_row!("formatRowNoNewline", false, "The values as a row of an output format, without the end of its line."),
];

/// The format whose rows have names: the binder makes one tuple of the arguments, that has them.
pub const NAMED: &str = "JSONEachRow";

/// The settings of a format that its rows are not written by.
pub fn ignored(format: &str) -> &'static [&'static str] {
    match layout(Some(&Value::bytes(format))).map(|layout| layout.style) {
        Ok(Style::Csv) => {
            &["format_csv_delimiter", "format_csv_null_representation", "output_format_csv_crlf_end_of_line"]
        }
        Ok(Style::Escaped | Style::Raw) => &["format_tsv_null_representation", "output_format_tsv_crlf_end_of_line"],
        _ => &[],
    }
}

/// Formats with rows that are not written here yet, in small letters.
const KNOWN: &[&[u8]] = &[
    b"customseparated",
    b"customseparatedwithnames",
    b"csvwithnames",
    b"csvwithnamesandtypes",
    b"json",
    b"jsoncompact",
    b"jsoncompactstrings",
    b"jsoncompactstringseachrow",
    b"jsonstrings",
    b"jsonstringseachrow",
    b"markdown",
    b"msgpack",
    b"prettycompact",
    b"protobuf",
    b"rowbinary",
    b"tabseparatedwithnames",
    b"tabseparatedwithnamesandtypes",
    b"template",
    b"tskv",
    b"tsvwithnames",
    b"tsvwithnamesandtypes",
    b"vertical",
    b"xml",
];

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
        b"native" | b"parquet" | b"arrow" | b"arrowstream" | b"orc" | b"avro" | b"null" => {
            let text = format!(
                "Cannot turn rows into a {} format strings. formatRow function supports only row output formats",
                String::from_utf8_lossy(name)
            );
            return Err(Error::new(Code::BadArguments, text));
        }
        other if !KNOWN.contains(&other) => {
            return Err(Error::new(Code::UnknownFormat, format!("Unknown format {}", String::from_utf8_lossy(name))));
        }
        _ => return Err(Error::unsupported(format!("formatRow with the format {}", String::from_utf8_lossy(name)))),
    })
}

fn rows(call: &Call<'_>, ended: bool) -> Result<ArrayRef> {
    let layout = layout(call.constant(0)?.as_ref())?;
    let options = TextOptions { json_named_tuples_as_objects: true, ..TextOptions::clone(&call.context.formats) };
    let arrays = (1..call.args.len()).map(|i| call.array(i)).collect::<Result<Vec<_>>>()?;
    let printers = arrays.iter().zip(call.types.iter().skip(1)).map(|(array, ty)| Printer::new(array, ty, &options));
    let printers = printers.collect::<Result<Vec<_>>>()?;
    build(call.rows, |row, out| {
        out.extend_from_slice(layout.start.as_bytes());
        for (i, printer) in printers.iter().enumerate() {
            if i > 0 {
                out.extend_from_slice(layout.between.as_bytes());
            }
            value(printer, row, layout.style, out);
        }
        out.extend_from_slice(layout.end.as_bytes());
        if layout.line && ended {
            out.push(b'\n');
        }
        Ok(())
    })
}

fn value(printer: &Printer<'_>, row: usize, style: Style, out: &mut Vec<u8>) {
    match printer.tuple_parts() {
        _ if printer.is_null(row) && style == Style::Raw => out.extend_from_slice(b"\\N"),
        // In CSV each element is a column.
        Some(parts) if style == Style::Csv && !printer.is_null(row) => {
            for (i, part) in parts.iter().enumerate() {
                if i > 0 {
                    out.push(b',');
                }
                value(part, row, style, out);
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
