//! The format of data that nobody named, as ClickHouse tells it (checked with chDB 26.9): by its first bytes, or the first format in which
//! it shows columns.
//!
//! Invariant: data that may be JSON, Values or CSV to ClickHouse, but beyond what is inferred here, is refused and not taken for another format.

use super::guess::{InferOptions, What};
use super::header::BYTE_ORDER_MARK;
use super::infer::of_meta;
use super::infer_value::literal;
use super::text_read::{escaped_line, split_fields};
use super::{FormatOptions, columns_of};
use olly_types::budget::Reservation;
use olly_types::error::tried;
use olly_types::text::Cursor;
use olly_types::{Code, Error, Result, Type};

/// The name of the format of `data`. `memory` grows by what must be read for that.
///
/// # Errors
/// 715 where none fits.
pub fn detect(data: &[u8], o: &FormatOptions, memory: &mut Reservation) -> Result<&'static str> {
    if let Some(name) = by_marks(data) {
        return Ok(name);
    }
    // The columns that some data has in a format; none: it is not of that.
    let mut columns = |name: &str, data: &[u8]| match columns_of(name, data, o, memory) {
        Err(e) if matches!(e.code, Code::NotImplemented | Code::EmptyListOfColumnsPassed) => Err(e),
        // Letters beyond ASCII are a large number of rows to Native.
        Err(e) if e.code == Code::TooManyRows => Ok(Vec::new()),
        found => tried(found).map(Option::unwrap_or_default),
    };
    let text = data.strip_prefix(BYTE_ORDER_MARK).unwrap_or(data);
    let mut signs = text.iter().filter(|b| !b.is_ascii_whitespace()).copied();
    let begin = [signs.next(), signs.next(), signs.next()].map(Option::unwrap_or_default);
    let has_objects = matches!(begin, [b'{', b'"', _] | [b'[', b'{', b'"']);
    let has_meta = matches!(of_meta(&mut Cursor::whole(text)), Ok(Some(_)));
    for (name, may_fit) in [
        ("Native", true),
        ("Values", matches!(begin, [b'(', ..])),
        ("JSONObjectEachRow", has_objects),
        ("JSONColumns", has_objects),
        ("JSONCompactColumns", matches!(begin, [b'[', b'[', _])),
        ("JSONCompact", has_meta),
        ("JSONEachRow", matches!(begin, [b'{', ..] | [b'[', b'{', _])),
        ("TSKV", !has_objects && has_only_pairs(text, &o.infer)),
    ] {
        if may_fit && !columns(name, data)?.is_empty() {
            return Ok(name);
        }
    }
    if !has_objects && !begins_with_values(text, o) {
        // Nearly every text is of both: the one with more columns is meant.
        let (csv, tsv) = (columns("CSV", data)?.len(), columns("TSV", data)?.len());
        if tsv > csv.max(1) {
            // ClickHouse does not count the fields of the first line of CSV that has only texts, and fails at them later.
            let behind = text.splitn(2, |b| *b == b'\n').nth(1).filter(|_| csv == 0).unwrap_or_default();
            let rest = columns("CSV", behind)?;
            if rest.len() < tsv || rest.iter().any(|(_, ty)| *ty.base() != Type::String) {
                return Ok("TSV");
            }
        } else if csv > 0 {
            return Ok("CSV");
        }
    }
    let text = "The data format cannot be detected by the contents of the files. You can specify the format manually";
    Err(Error::new(Code::CannotDetectFormat, text))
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

/// Whether a text begins with a row of Values, and not with a tuple as a field of TabSeparated.
fn begins_with_values(text: &[u8], o: &FormatOptions) -> bool {
    let mut c = Cursor::whole(text);
    literal(&mut c, o, 0).is_some_and(|row| matches!(row.what, What::Tuple(_))) && c.peek() != Some(b'\t')
}

/// Whether the rows that tell the columns are whole lines of `name=value`.
fn has_only_pairs(text: &[u8], o: &InferOptions) -> bool {
    let mut c = Cursor::whole(text);
    for _ in 0..o.rows {
        let Some(row) = escaped_line(&mut c) else { break };
        let are_pairs = row.is_empty() || split_fields(row, false).all(|pair| pair == b"tskv" || pair.contains(&b'='));
        if !are_pairs || !c.since(0).ends_with(b"\n") {
            return false;
        }
    }
    true
}
