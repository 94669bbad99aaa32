//! Rows as results of their own, for `formatRow` and `groupFormat`: one writer begins and ends a result for each.

use super::{Format, FormatOptions, Head, Kind, Summary, Writer};
use crate::block::Block;
use olly_query::engine::{RowWriter, Settings};
use olly_types::text::TextOptions;
use olly_types::{Code, Error, Result, Type};

struct EachRow {
    writer: Box<dyn Writer>,
    between: Option<&'static str>,
    shows_names: bool,
}

impl RowWriter for EachRow {
    fn whole(&mut self, row: &Block, out: &mut Vec<u8>) -> Result<()> {
        self.writer.begin(out)?;
        self.writer.block(row, out)?;
        self.writer.end(&Summary::default(), out)
    }
    fn between(&self) -> Option<&'static str> {
        self.between
    }
    fn shows_names(&self) -> bool {
        self.shows_names
    }
}

/// # Errors
/// As [`super::writer`], and 36 for a format that is not written row by row.
pub fn row_writer(
    name: &str,
    header: &[(String, Type)],
    settings: &Settings,
    texts: &TextOptions,
) -> Result<Box<dyn RowWriter>> {
    let format = super::output(name)?;
    if !format.kind.is_of_rows() {
        let text = format!(
            "Cannot turn rows into a {name} format strings. formatRow function supports only row output formats"
        );
        return Err(Error::new(Code::BadArguments, text));
    }
    // Their writers cannot begin again. ClickHouse's numbers the objects through each of its blocks.
    if matches!(format.kind, Kind::Avro | Kind::JsonObjectEachRow | Kind::Prometheus) {
        return Err(Error::unsupported(format!("formatRow with the format {name}")));
    }
    let mut options = FormatOptions::read(settings, texts.now_seconds)?;
    // Keys and mutations have the server's texts, whatever the session has set. A subquery may have its own words for Bool.
    options.text = TextOptions { bool_words: options.text.bool_words.take(), ..texts.clone() };
    let writer = super::writer(name, header, &options)?;
    Ok(Box::new(EachRow { writer, between: between(format, &options), shows_names: shows_names(format) }))
}

fn shows_names(format: &Format) -> bool {
    match format.kind {
        _ if format.head != Head::None => true,
        Kind::Csv
        | Kind::Custom
        | Kind::HiveText
        | Kind::JsonCompactEachRow { .. }
        | Kind::LineAsString
        | Kind::MessagePack
        | Kind::RawBlob
        | Kind::RowBinary { .. }
        | Kind::Tsv { .. }
        | Kind::Values => false,
        _ => true,
    }
}

/// What stands between the rows of a format that has nothing before and behind them.
fn between(format: &Format, options: &FormatOptions) -> Option<&'static str> {
    match format.kind {
        _ if format.head != Head::None => None,
        Kind::Csv | Kind::JsonCompactEachRow { .. } | Kind::Tskv | Kind::Tsv { .. } => Some(""),
        Kind::JsonEachRow { .. } if !options.json_array_of_rows => Some(""),
        Kind::Values => Some(","),
        _ => None,
    }
}
