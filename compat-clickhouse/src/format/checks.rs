//! What inserted data may not do: be wider than a row, and by settings leave columns out, or have other types than the table.

use super::FormatOptions;
use crate::block::Block;
use olly_query::engine::Settings;
use olly_types::text::ColumnBuilder;
use olly_types::{Code, Error, Result, Type, limits};

/// Error 131 for columns whose FixedStrings are more than a row may be, with one element in each array: defaults would fill them.
pub(super) fn check_width<'a>(types: impl Iterator<Item = &'a Type>) -> Result<()> {
    fn fixed_bytes(ty: &Type) -> u64 {
        match ty.base().carried() {
            Type::FixedString(n) => u64::from(*n),
            Type::Array(item) => fixed_bytes(item),
            Type::Map(key, value) => fixed_bytes(key) + fixed_bytes(value),
            Type::Tuple(elements) => elements.iter().map(|(_, ty)| fixed_bytes(ty)).sum(),
            _ => 0,
        }
    }
    let bytes: u64 = types.map(fixed_bytes).sum();
    if bytes <= limits::ROW_BYTES {
        return Ok(());
    }
    let text = format!("The FixedStrings of a row take {bytes} bytes, more than {}", limits::ROW_BYTES);
    Err(Error::new(Code::TooLargeStringSize, text))
}

/// Fields of a row that are looked at before the columns are known: a byte of data makes one, which takes dozens.
pub(super) const MAX_FIELDS: usize = 32 * limits::COLUMNS as usize;

/// For a row that has so many fields already and gets another.
pub(super) fn check_fields(fields: usize) -> Result<()> {
    if fields < MAX_FIELDS {
        return Ok(());
    }
    Err(Error::new(Code::TooManyColumns, format!("A row of the data has more than {MAX_FIELDS} fields")))
}

/// Error 131 where the types of a header are longer than one may be.
pub(super) fn check_type_texts(types: &[String]) -> Result<()> {
    if types.iter().map(String::len).sum::<usize>() <= Type::LONGEST_TEXT {
        return Ok(());
    }
    let text = format!("The types of a header are longer than {} bytes", Type::LONGEST_TEXT);
    Err(Error::new(Code::TooLargeStringSize, text))
}

/// What the row at hand has taken, where the length of its data does not bound that ([`ColumnBuilder::may_swell`]).
#[derive(Default)]
pub(super) struct Swelling {
    taken: usize,
    /// The column that was filled last, and its memory before.
    last: Option<(usize, usize)>,
}

impl Swelling {
    /// Error 131 where the row is too large for another value. A single one is bounded by its builder.
    pub(super) fn before(&mut self, column: usize, builders: &[ColumnBuilder]) -> Result<()> {
        let memory = |at: usize| builders.get(at).map_or(0, ColumnBuilder::memory);
        if let Some((last, before)) = self.last.replace((column, memory(column))) {
            self.taken += memory(last).saturating_sub(before);
        }
        if self.taken <= ColumnBuilder::ROW_MEMORY {
            return Ok(());
        }
        let text = format!("The values of a row take more than {} bytes", ColumnBuilder::ROW_MEMORY);
        Err(Error::new(Code::TooLargeStringSize, text))
    }
}

impl FormatOptions {
    /// Error 53 where the data leaves out a column that has no NULL, under `input_format_force_null_for_omitted_fields`.
    pub(super) fn check_omitted(&self, columns: &[(String, Type)], is_omitted: impl Fn(usize) -> bool) -> Result<()> {
        if !self.omitted_as_null {
            return Ok(());
        }
        match columns.iter().enumerate().find(|(at, (_, ty))| !ty.is_nullable() && is_omitted(*at)) {
            Some((_, (name, ty))) => {
                let text = format!("Cannot insert NULL value into a column `{name}` of type '{ty}'");
                Err(Error::new(Code::TypeMismatch, text))
            }
            None => Ok(()),
        }
    }
}

/// The types that a Native block may have.
#[derive(Clone, Copy, Debug)]
pub enum NativeTypes {
    Any,
    /// Those that need no cast: without `input_format_native_allow_types_conversion`.
    Same {
        null_as_default: bool,
    },
}

impl NativeTypes {
    /// # Errors
    /// When a setting's value cannot be read.
    pub fn read(s: &Settings) -> Result<NativeTypes> {
        if s.bool_or("input_format_native_allow_types_conversion", true)? {
            return Ok(NativeTypes::Any);
        }
        Ok(NativeTypes::Same { null_as_default: s.bool_or("input_format_null_as_default", true)? })
    }

    /// Looks at a block that is to fill these columns.
    ///
    /// # Errors
    /// 53 for a type that it may not have.
    pub fn check(self, block: &Block, columns: &[(String, Type)]) -> Result<()> {
        let NativeTypes::Same { null_as_default } = self else { return Ok(()) };
        for (name, own, _) in &block.columns {
            if let Some((_, wanted)) = columns.iter().find(|(column, _)| column == name)
                && !needs_no_cast(own, wanted, null_as_default)
            {
                let text = format!("Cannot convert: {own} to {wanted} (column {name})");
                return Err(Error::new(Code::TypeMismatch, text));
            }
        }
        Ok(())
    }
}

/// Whether types differ by no more than dictionaries, zones and names, and by NULL where that stands for the default.
fn needs_no_cast(own: &Type, wanted: &Type, null_as_default: bool) -> bool {
    let same = |a: &Type, b: &Type| needs_no_cast(a, b, null_as_default);
    match (own.unnamed().without_low_cardinality(), wanted.unnamed().without_low_cardinality()) {
        (Type::Nullable(a), Type::Nullable(b)) | (Type::Array(a), Type::Array(b)) => same(a, b),
        (Type::Nullable(a), b) => null_as_default && same(a, b),
        (Type::Map(k, a), Type::Map(l, b)) => same(k, l) && same(a, b),
        (Type::Tuple(a), Type::Tuple(b)) => a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| same(&a.1, &b.1)),
        (Type::DateTime(_), Type::DateTime(_)) | (Type::Bool | Type::UInt8, Type::Bool | Type::UInt8) => true,
        (Type::DateTime64(p, _), Type::DateTime64(q, _)) => p == q,
        (a, b) => a.with_all_digits() == b.with_all_digits(),
    }
}

/// The checksum of Avro's blocks and Parquet's pages.
pub(super) fn crc32(bytes: &[u8]) -> u32 {
    let mut sum = flate2::Crc::new();
    sum.update(bytes);
    sum.sum()
}
