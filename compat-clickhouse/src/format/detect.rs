//! The format of data that nobody named, as ClickHouse tells it (checked with chDB 26.9): by its first bytes, or the first format in which
//! it shows columns.
//!
//! Invariant: data that may be of one format to ClickHouse, but beyond what is inferred here, is refused and not taken for another.

use super::guess::InferOptions;
use super::header::BYTE_ORDER_MARK;
use super::infer::of_meta;
use super::text_read::{escaped_line, split_fields};
use super::{FormatOptions, columns_of};
use olly_query::engine::Detected;
use olly_types::budget::Reservation;
use olly_types::error::tried;
use olly_types::text::Cursor;
use olly_types::{Code, Error, Result, Type, limits};

/// The format of `data`. `memory` grows by what must be read for that.
///
/// # Errors
/// 715 where none fits.
pub fn detect(data: &[u8], o: &FormatOptions, memory: &mut Reservation) -> Result<Detected> {
    if let Some(format) = by_marks(data) {
        return Ok(Detected { format, columns: None });
    }
    let text = data.strip_prefix(BYTE_ORDER_MARK).unwrap_or(data);
    let mut signs = text.iter().filter(|b| !b.is_ascii_whitespace()).copied();
    let begin = [signs.next(), signs.next(), signs.next()].map(Option::unwrap_or_default);
    let has_objects = matches!(begin, [b'{', b'"', _] | [b'[', b'{', b'"']);
    let has_meta = matches!(of_meta(&mut Cursor::whole(text)), Ok(Some(_)));
    // `rows` or `statistics` behind a result is no column. Taken for columns, rows of mixed types would be refused before that shows.
    let is_result = has_meta && signs.nth_back(1) != Some(b']');
    let has_pairs = !has_objects && text.contains(&b'=') && has_only_pairs(text, &o.infer);
    // An array of Bools and numbers tells ClickHouse no type in Values.
    let of_values = FormatOptions { infer: InferOptions { kinds_apart: true, ..o.infer.clone() }, ..o.clone() };
    for (format, may_fit, o) in [
        ("Native", true, o),
        ("Values", matches!(begin, [b'(', ..]), &of_values),
        ("JSONObjectEachRow", has_objects, o),
        ("JSONColumns", has_objects && !is_result, o),
        ("JSONCompactColumns", matches!(begin, [b'[', b'[', _]), o),
        ("JSONCompact", has_meta, o),
        ("JSONEachRow", matches!(begin, [b'{', ..] | [b'[', b'{', _]), o),
        ("TSKV", has_pairs, o),
    ] {
        if may_fit && let columns @ Some(_) = columns(format, data, o, memory)? {
            return Ok(Detected { format, columns });
        }
    }
    // Too many columns for a table must not pass for one of CSV.
    let tabs = text.iter().take_while(|b| **b != b'\n').filter(|b| **b == b'\t').count();
    if !has_objects && !has_pairs && !may_be_values(text) && (tabs as u64) < limits::COLUMNS {
        // Nearly every text is of both: the one with more columns is meant.
        let (csv, tsv) = (width("CSV", data, o, memory)?, width("TSV", data, o, memory)?);
        let (format, best) = if tsv.fields > csv.fields.max(1) { ("TSV", tsv) } else { ("CSV", csv) };
        if best.columns.is_some() {
            return Ok(Detected { format, columns: best.columns });
        }
    }
    let text = "The data format cannot be detected by the contents of the files. You can specify the format manually";
    Err(Error::new(Code::CannotDetectFormat, text))
}

type Columns = Vec<(String, Type)>;

/// The columns that some data has in a format; None: it is not of that.
fn columns(name: &str, data: &[u8], o: &FormatOptions, memory: &mut Reservation) -> Result<Option<Columns>> {
    match columns_of(name, data, o, memory) {
        Err(e) if matches!(e.code, Code::NotImplemented | Code::EmptyListOfColumnsPassed) => Err(e),
        // Letters beyond ASCII are a large number of rows to Native.
        Err(e) if e.code == Code::TooManyRows => Ok(None),
        found => Ok(tried(found)?.filter(|columns| !columns.is_empty())),
    }
}

/// What ClickHouse counts of a text as CSV or as TabSeparated.
struct Width {
    fields: usize,
    /// None where the text cannot be read so.
    columns: Option<Columns>,
}

fn width(name: &str, data: &[u8], o: &FormatOptions, memory: &mut Reservation) -> Result<Width> {
    if let Some(whole) = columns(name, data, o, memory)? {
        return Ok(Width { fields: whole.len(), columns: Some(whole) });
    }
    // Where all are texts it does not count the fields of the first line, and fails at them later.
    let mut lines = data.splitn(2, |b| *b == b'\n');
    let first = columns(name, lines.next().unwrap_or_default(), o, memory)?.unwrap_or_default();
    let rest = columns(name, lines.next().unwrap_or_default(), o, memory)?.unwrap_or_default();
    let are_texts = first.iter().chain(&rest).all(|(_, ty)| *ty.base() == Type::String);
    Ok(Width { fields: if are_texts { rest.len() } else { 0 }, columns: None })
}

/// Binary formats, also those that are not read here: their error names them.
fn by_marks(data: &[u8]) -> Option<&'static str> {
    match data {
        [b'P', b'A', b'R', b'1', .., b'P', b'A', b'R', b'1'] => Some("Parquet"),
        [b'O', b'R', b'C', .., b'O', b'R', b'C', _] => Some("ORC"),
        [b'A', b'R', b'R', b'O', b'W', b'1', 0, 0, ..] => Some("Arrow"),
        [0xff, 0xff, 0xff, 0xff, ..] => Some("ArrowStream"),
        [b'O', b'b', b'j', 1, ..] => Some("Avro"),
        [0x93, b'N', b'U', b'M', b'P', b'Y', ..] => Some("Npy"),
        _ => super::bson::begins_with_document(data).then_some("BSONEachRow"),
    }
}

/// Whether a text begins with a parenthesis, and not with a field of TabSeparated. ClickHouse takes expressions for Values too.
fn may_be_values(text: &[u8]) -> bool {
    let text = text.trim_ascii_start();
    let line = text.split(|b| *b == b'\n').next().unwrap_or_default();
    text.starts_with(b"(") && !line.trim_ascii_end().windows(2).any(|pair| pair == b")\t")
}

/// Whether the rows that tell the columns are whole lines of `name=value`.
fn has_only_pairs(text: &[u8], o: &InferOptions) -> bool {
    let mut c = Cursor::whole(text);
    for _ in 0..o.rows {
        let Some(row) = (c.position() < o.bytes_of_form()).then(|| escaped_line(&mut c)).flatten() else { break };
        let are_pairs = row.is_empty() || split_fields(row, false).all(|pair| pair == b"tskv" || pair.contains(&b'='));
        if !are_pairs || !c.since(0).ends_with(b"\n") {
            return false;
        }
    }
    true
}
