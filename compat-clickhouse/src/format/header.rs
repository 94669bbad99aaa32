//! What may stand before the rows of a text, whether its format has a header or not: a byte-order mark, and the columns' names.

use super::read::Rows;
use super::{Format, Head, Kind};
use olly_types::text::Cursor;
use olly_types::{Code, Error, Result, Type};

/// U+FEFF, with which some programs begin each file.
pub const BYTE_ORDER_MARK: &[u8] = b"\xef\xbb\xbf";

/// Whether texts of a type are always UTF-8: a mark before them is none of their bytes.
pub fn is_utf8(ty: &Type) -> bool {
    match ty.base() {
        Type::String | Type::FixedString(_) | Type::Map(..) => false,
        Type::Array(element) => is_utf8(element),
        Type::Tuple(elements) => elements.iter().all(|(_, t)| is_utf8(t)),
        _ => true,
    }
}

/// Whether a byte order mark at the beginning is no part of the first value, which is of this type if it is no name.
pub(super) fn may_be_marked(format: &Format, first: Option<&Type>) -> bool {
    match format.kind {
        Kind::Bson | Kind::RowBinary { .. } | Kind::MessagePack | Kind::RawBlob | Kind::LineAsString => false,
        Kind::Tskv | Kind::Values | Kind::JsonAsString | Kind::Json { .. } => true,
        Kind::JsonEachRow { .. } | Kind::JsonObjectEachRow => true,
        _ => format.head != Head::None || first.is_none_or(is_utf8),
    }
}

/// A header's names, and its types where it has them.
pub type Header = (Vec<String>, Option<Vec<String>>);

/// The header before the rows. `names`, `types`: the format has a row of them; `detects`: where it has none, the data may.
/// `texts` reads a row.
pub fn read_header(
    c: &mut Cursor<'_>,
    rows: &Rows,
    (names, types): (bool, bool),
    detects: bool,
    mut texts: impl FnMut(&mut Cursor<'_>) -> Result<Vec<String>>,
) -> Result<Option<Header>> {
    if !names {
        return if detects { detect(c, rows, texts) } else { Ok(None) };
    }
    Ok(Some((texts(c)?, if types { Some(texts(c)?) } else { None })))
}

/// The header that a format without one begins with, by ClickHouse's rule: the first row's texts are all names of columns, or all
/// columns are among them; a second row of nothing but types belongs to it.
fn detect(
    c: &mut Cursor<'_>,
    rows: &Rows,
    mut texts: impl FnMut(&mut Cursor<'_>) -> Result<Vec<String>>,
) -> Result<Option<Header>> {
    let start = c.position();
    let names = |row: &Vec<String>| {
        row.iter().all(|name| rows.find(name).is_some()) || rows.columns.iter().all(|(name, _)| row.contains(name))
    };
    let Some(names) = texts(c).ok().filter(names) else {
        c.seek(start);
        return Ok(None);
    };
    let second = c.position();
    let types = texts(c).ok().filter(|row| row.iter().all(|name| Type::parse(name).is_ok()));
    if types.is_none() {
        c.seek(second);
    }
    // `text` and `char` are names of String too, and may as well be a row.
    let is_doubtful =
        |name: &&String| Type::parse(name).is_ok_and(|ty| ty.to_string().replace(' ', "") != name.replace(' ', ""));
    if let Some(name) = types.iter().flatten().find(is_doubtful).filter(|_| rows.options.with_types_use_header) {
        let text = format!(
            "'{name}' in the second row may be a type or a value: name the format …WithNames or …WithNamesAndTypes"
        );
        return Err(Error::new(Code::IncorrectData, text));
    }
    Ok(Some((names, types)))
}
