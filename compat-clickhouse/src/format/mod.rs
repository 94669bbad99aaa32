//! Formats of results and of inserted data.
//!
//! Invariant: writers keep no more than the block at hand (column-wise formats say what else waits), readers no more than one
//! block and one row, or hold what a format cannot be read without; every format is listed once, in [`FORMATS`], from which
//! `system.formats`, readers, writers and the errors for unknown names are made.

mod arrow_columns;
mod arrow_import;
mod arrow_message;
mod arrow_read;
mod arrow_write;
mod avro;
mod avro_read;
mod avro_schema;
mod bson;
mod checks;
mod csv;
mod csv_read;
mod custom;
mod days;
mod described;
mod detect;
mod each_row;
mod flatten;
mod guess;
mod hash;
mod header;
mod hive_text;
mod infer;
mod infer_typed;
mod infer_value;
mod json;
mod json_columns;
mod json_columns_read;
mod json_progress;
mod json_read;
mod message_pack;
mod names;
mod npy;
mod odbc;
pub mod options;
#[cfg(test)]
mod page;
mod panics;
mod parquet_bounds;
mod parquet_file;
mod parquet_pages;
mod parquet_read;
mod parquet_thrift;
mod parquet_write;
mod pretty;
mod pretty_options;
mod prometheus;
mod read;
mod regexp;
mod row_binary;
mod rule;
mod size;
mod sql_insert;
pub(crate) mod structure;
mod table;
mod template;
mod text_read;
mod tsv;
mod upright;
mod values;
mod whole;
mod write;
mod xml;

pub use checks::NativeTypes;
pub use detect::detect;
pub use each_row::row_writer;
pub use options::FormatOptions;
pub use panics::quiet_decoder_panics;
pub use parquet_bounds::ends as ends_of_parquet;
pub use parquet_file::ParquetFile;
pub use read::{BlockReader, reader, reader_for};
pub use size::WrittenSize;
pub use table::{columns_of, given, needs_more, table};
pub use write::{Row, Rows, Summary, Writer, writer};

use infer::structure;
use olly_types::{Code, Error, Result};

/// How the rows of a format look; formats of one kind differ in their heads alone.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    Arrow,
    ArrowStream,
    Avro,
    Bson,
    Csv,
    Custom,
    Hash,
    HiveText,
    /// `meta`, `data`, totals, counts.
    Json {
        compact: bool,
        strings: bool,
    },
    JsonAsObject,
    JsonAsString,
    /// One array for each column.
    JsonColumns(Columns),
    /// `[…]` a line.
    JsonCompactEachRow {
        strings: bool,
    },
    /// `{…}` a line.
    JsonEachRow {
        strings: bool,
    },
    /// `{…}` over several lines.
    JsonPrettyEachRow,
    JsonObjectEachRow,
    /// Rows, progress and counts, each in an object of its own.
    JsonProgress {
        compact: bool,
        strings: bool,
    },
    LineAsString,
    Markdown,
    MessagePack,
    Native,
    Npy,
    Odbc,
    Null,
    Parquet,
    Pretty(pretty::Look),
    Prometheus,
    RawBlob,
    Regexp,
    RowBinary {
        /// A byte before each value says whether it is the column's default.
        defaults: bool,
    },
    SqlInsert,
    Template,
    Tskv,
    Tsv {
        raw: bool,
    },
    Values,
    Vertical,
    Xml,
}

impl Kind {
    /// Whether ClickHouse writes it row by row, and not by blocks or columns.
    fn is_of_rows(self) -> bool {
        !matches!(
            self,
            Kind::Arrow
                | Kind::ArrowStream
                | Kind::Hash
                | Kind::JsonColumns(_)
                | Kind::Native
                | Kind::Npy
                | Kind::Odbc
                | Kind::Null
                | Kind::Parquet
                | Kind::Pretty(_)
                | Kind::Template
        )
    }

    /// Whether a file of it is a whole, behind whose end no rows are read.
    pub fn is_one_document(self, options: &FormatOptions) -> bool {
        match self {
            Kind::Arrow | Kind::ArrowStream | Kind::Avro | Kind::Npy | Kind::Parquet | Kind::Xml => true,
            Kind::Json { .. } | Kind::JsonColumns(Columns::Metadata) | Kind::JsonObjectEachRow => true,
            Kind::Custom => !options.custom.result_after.is_empty(),
            _ => false,
        }
    }

    /// Whether its writer can begin another result. ClickHouse's of JSONObjectEachRow numbers the objects through each of its blocks.
    fn begins_again(self) -> bool {
        self.is_of_rows() && !matches!(self, Kind::Avro | Kind::JsonObjectEachRow | Kind::Prometheus)
    }
}

/// The forms of JSON by columns.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Columns {
    /// `{"a": […], …}`
    Named,
    /// `[[…], …]`
    Compact,
    /// `{"meta": …, "data": {"a": […], …}, …}`
    Metadata,
}

/// What stands before the rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Head {
    None,
    Names,
    NamesAndTypes,
}

/// What a format can do.
#[derive(Clone, Copy, Debug)]
pub struct Format {
    pub name: &'static str,
    pub kind: Kind,
    pub head: Head,
    pub input: bool,
    pub output: bool,
    /// MIME type of HTTP answers; empty for formats that are read only.
    pub content_type: &'static str,
}

impl Format {
    /// Whether names and types stand before the rows.
    fn heads(&self) -> (bool, bool) {
        (self.head != Head::None, self.head == Head::NamesAndTypes)
    }
}

/// Which ways a format goes.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Ways {
    Both,
    Read,
    Write,
}
use Ways::{Both, Read, Write};

const fn headed(name: &'static str, kind: Kind, head: Head, ways: Ways, content_type: &'static str) -> Format {
    let (input, output) = match ways {
        Both => (true, true),
        Read => (true, false),
        Write => (false, true),
    };
    Format { name, kind, head, input, output, content_type }
}

const fn format(name: &'static str, kind: Kind, ways: Ways, content_type: &'static str) -> Format {
    headed(name, kind, Head::None, ways, content_type)
}

const TSV: &str = "text/tab-separated-values; charset=UTF-8";
const CSV: &str = "text/csv; charset=UTF-8; header=absent";
const CSV_NAMES: &str = "text/csv; charset=UTF-8; header=present";
const JSON: &str = "application/json; charset=UTF-8";
const LINES: &str = "application/x-ndjson; charset=UTF-8";
const TEXT: &str = "text/plain; charset=UTF-8";
const BYTES: &str = "application/octet-stream";

const EACH_ROW: Kind = Kind::JsonEachRow { strings: false };
const COMPACT: Kind = Kind::JsonCompactEachRow { strings: false };
const COMPACT_STRINGS: Kind = Kind::JsonCompactEachRow { strings: true };
const TAB: Kind = Kind::Tsv { raw: false };
const RAW: Kind = Kind::Tsv { raw: true };
const ROW_BINARY: Kind = Kind::RowBinary { defaults: false };
const PRETTY: Kind = Kind::Pretty(pretty::Look::Full);
const PRETTY_COMPACT: Kind = Kind::Pretty(pretty::Look::Compact);
const PRETTY_SPACE: Kind = Kind::Pretty(pretty::Look::Space);

/// All formats, other names of one included, sorted by name. Ways and MIME types are ClickHouse's (26.9).
#[rustfmt::skip]
pub const FORMATS: &[Format] = &[
    format("Arrow", Kind::Arrow, Both, BYTES),
    format("ArrowStream", Kind::ArrowStream, Both, BYTES),
    format("Avro", Kind::Avro, Both, BYTES),
    format("BSONEachRow", Kind::Bson, Both, BYTES),
    format("CSV", Kind::Csv, Both, CSV),
    headed("CSVWithNames", Kind::Csv, Head::Names, Both, CSV_NAMES),
    headed("CSVWithNamesAndTypes", Kind::Csv, Head::NamesAndTypes, Both, CSV_NAMES),
    format("CustomSeparated", Kind::Custom, Both, TEXT),
    format("CustomSeparatedIgnoreSpaces", Kind::Custom, Read, ""),
    headed("CustomSeparatedIgnoreSpacesWithNames", Kind::Custom, Head::Names, Read, ""),
    headed("CustomSeparatedIgnoreSpacesWithNamesAndTypes", Kind::Custom, Head::NamesAndTypes, Read, ""),
    headed("CustomSeparatedWithNames", Kind::Custom, Head::Names, Both, TEXT),
    headed("CustomSeparatedWithNamesAndTypes", Kind::Custom, Head::NamesAndTypes, Both, TEXT),
    format("Hash", Kind::Hash, Write, TEXT),
    format("HiveText", Kind::HiveText, Write, TEXT),
    format("JSON", Kind::Json { compact: false, strings: false }, Both, JSON),
    format("JSONAsObject", Kind::JsonAsObject, Read, ""),
    format("JSONAsString", Kind::JsonAsString, Read, ""),
    format("JSONColumns", Kind::JsonColumns(Columns::Named), Both, JSON),
    format("JSONColumnsWithMetadata", Kind::JsonColumns(Columns::Metadata), Both, JSON),
    format("JSONCompact", Kind::Json { compact: true, strings: false }, Both, JSON),
    format("JSONCompactColumns", Kind::JsonColumns(Columns::Compact), Both, JSON),
    format("JSONCompactEachRow", COMPACT, Both, TEXT),
    headed("JSONCompactEachRowWithNames", COMPACT, Head::Names, Both, TEXT),
    headed("JSONCompactEachRowWithNamesAndTypes", COMPACT, Head::NamesAndTypes, Both, TEXT),
    format("JSONCompactEachRowWithProgress", Kind::JsonProgress { compact: true, strings: false }, Write, JSON),
    format("JSONCompactStrings", Kind::Json { compact: true, strings: true }, Write, JSON),
    format("JSONCompactStringsEachRow", COMPACT_STRINGS, Both, TEXT),
    headed("JSONCompactStringsEachRowWithNames", COMPACT_STRINGS, Head::Names, Both, TEXT),
    headed("JSONCompactStringsEachRowWithNamesAndTypes", COMPACT_STRINGS, Head::NamesAndTypes, Both, TEXT),
    format("JSONCompactStringsEachRowWithProgress", Kind::JsonProgress { compact: true, strings: true }, Write, JSON),
    format("JSONEachRow", EACH_ROW, Both, LINES),
    format("JSONEachRowWithProgress", Kind::JsonProgress { compact: false, strings: false }, Write, JSON),
    format("JSONL", EACH_ROW, Both, LINES),
    format("JSONLines", EACH_ROW, Both, LINES),
    format("JSONObjectEachRow", Kind::JsonObjectEachRow, Both, JSON),
    format("JSONStrings", Kind::Json { compact: false, strings: true }, Write, JSON),
    format("JSONStringsEachRow", Kind::JsonEachRow { strings: true }, Both, LINES),
    format("JSONStringsEachRowWithProgress", Kind::JsonProgress { compact: false, strings: true }, Write, JSON),
    format("LineAsString", Kind::LineAsString, Both, TSV),
    headed("LineAsStringWithNames", Kind::LineAsString, Head::Names, Write, TSV),
    headed("LineAsStringWithNamesAndTypes", Kind::LineAsString, Head::NamesAndTypes, Write, TSV),
    format("MD", Kind::Markdown, Write, TEXT),
    format("Markdown", Kind::Markdown, Write, TEXT),
    format("MsgPack", Kind::MessagePack, Both, BYTES),
    format("NDJSON", EACH_ROW, Both, LINES),
    format("Native", Kind::Native, Both, BYTES),
    format("Npy", Kind::Npy, Write, BYTES),
    format("Null", Kind::Null, Write, TEXT),
    format("ODBCDriver2", Kind::Odbc, Write, BYTES),
    format("Parquet", Kind::Parquet, Both, BYTES),
    format("Pretty", PRETTY, Write, TEXT),
    format("PrettyCompact", PRETTY_COMPACT, Write, TEXT),
    format("PrettyCompactMonoBlock", PRETTY_COMPACT, Write, TEXT),
    format("PrettyCompactNoEscapes", PRETTY_COMPACT, Write, TEXT),
    format("PrettyCompactNoEscapesMonoBlock", PRETTY_COMPACT, Write, TEXT),
    format("PrettyJSONEachRow", Kind::JsonPrettyEachRow, Write, LINES),
    format("PrettyJSONLines", Kind::JsonPrettyEachRow, Write, LINES),
    format("PrettyMonoBlock", PRETTY, Write, TEXT),
    format("PrettyNDJSON", Kind::JsonPrettyEachRow, Write, LINES),
    format("PrettyNoEscapes", PRETTY, Write, TEXT),
    format("PrettyNoEscapesMonoBlock", PRETTY, Write, TEXT),
    format("PrettySpace", PRETTY_SPACE, Write, TEXT),
    format("PrettySpaceMonoBlock", PRETTY_SPACE, Write, TEXT),
    format("PrettySpaceNoEscapes", PRETTY_SPACE, Write, TEXT),
    format("PrettySpaceNoEscapesMonoBlock", PRETTY_SPACE, Write, TEXT),
    format("Prometheus", Kind::Prometheus, Write, "text/plain; version=0.0.4; charset=UTF-8"),
    format("Raw", RAW, Both, TSV),
    format("RawBLOB", Kind::RawBlob, Both, TEXT),
    headed("RawWithNames", RAW, Head::Names, Both, TSV),
    headed("RawWithNamesAndTypes", RAW, Head::NamesAndTypes, Both, TSV),
    format("Regexp", Kind::Regexp, Read, ""),
    format("RowBinary", ROW_BINARY, Both, BYTES),
    format("RowBinaryWithDefaults", Kind::RowBinary { defaults: true }, Read, ""),
    headed("RowBinaryWithNames", ROW_BINARY, Head::Names, Both, BYTES),
    headed("RowBinaryWithNamesAndTypes", ROW_BINARY, Head::NamesAndTypes, Both, BYTES),
    headed("RowBinaryWithNamesAndTypesAndDefaults", Kind::RowBinary { defaults: true }, Head::NamesAndTypes, Read, ""),
    format("SQLInsert", Kind::SqlInsert, Write, TEXT),
    format("TSKV", Kind::Tskv, Both, TSV),
    format("TSV", TAB, Both, TSV),
    format("TSVRaw", RAW, Both, TSV),
    headed("TSVRawWithNames", RAW, Head::Names, Both, TSV),
    headed("TSVRawWithNamesAndTypes", RAW, Head::NamesAndTypes, Both, TSV),
    headed("TSVWithNames", TAB, Head::Names, Both, TSV),
    headed("TSVWithNamesAndTypes", TAB, Head::NamesAndTypes, Both, TSV),
    format("TabSeparated", TAB, Both, TSV),
    format("TabSeparatedRaw", RAW, Both, TSV),
    headed("TabSeparatedRawWithNames", RAW, Head::Names, Both, TSV),
    headed("TabSeparatedRawWithNamesAndTypes", RAW, Head::NamesAndTypes, Both, TSV),
    headed("TabSeparatedWithNames", TAB, Head::Names, Both, TSV),
    headed("TabSeparatedWithNamesAndTypes", TAB, Head::NamesAndTypes, Both, TSV),
    format("Template", Kind::Template, Both, TEXT),
    format("TemplateIgnoreSpaces", Kind::Template, Read, ""),
    format("Values", Kind::Values, Both, TEXT),
    format("Vertical", Kind::Vertical, Write, TEXT),
    format("XML", Kind::Xml, Write, "application/xml; charset=UTF-8"),
];

/// ClickHouse's formats that are not here.
pub(crate) const MISSING: &[&str] = &[
    "AvroConfluent",
    "Buffers",
    "DWARF",
    "Form",
    "GeoJSON",
    "MySQLDump",
    "MySQLWire",
    "ORC",
    "One",
    "PNG",
    "ParquetMetadata",
    "PostgreSQLWire",
    "Protobuf",
    "ProtobufList",
    "ProtobufSingle",
    "Puffin",
    "PuffinMetadata",
];

/// The format of a name (in any case, as in ClickHouse).
pub fn find(name: &str) -> Option<&'static Format> {
    FORMATS.iter().find(|f| f.name == name).or_else(|| FORMATS.iter().find(|f| f.name.eq_ignore_ascii_case(name)))
}

/// Error 73 with the nearest name, or 48 for a format that ClickHouse has and this server has not.
pub fn unknown(name: &str) -> Error {
    if let Some(missing) = MISSING.iter().find(|m| m.eq_ignore_ascii_case(name)) {
        return Error::unsupported(format!("format {missing}"));
    }
    let near = olly_types::near::hint(name, FORMATS.iter().map(|f| f.name));
    Error::new(Code::UnknownFormat, format!("Unknown format {name}{near}"))
}

/// The format of a name that results are written in.
///
/// # Errors
/// As [`unknown`], and 399 for a format that is read only.
pub fn output(name: &str) -> Result<&'static Format> {
    let format = find(name).ok_or_else(|| unknown(name))?;
    let unfit = || Error::new(Code::FormatIsNotSuitableForOutput, format!("Format {name} is not suitable for output"));
    if format.output { Ok(format) } else { Err(unfit()) }
}

/// The format of a name that data is read in.
///
/// # Errors
/// As [`unknown`], and 85 for a format that is written only.
pub fn input(name: &str) -> Result<&'static Format> {
    let format = find(name).ok_or_else(|| unknown(name))?;
    let unfit = || Error::new(Code::FormatIsNotSuitableForInput, format!("Format {name} is not suitable for input"));
    if format.input { Ok(format) } else { Err(unfit()) }
}
