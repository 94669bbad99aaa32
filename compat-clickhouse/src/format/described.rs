//! Columns of formats whose data says what they are.

use super::arrow_import::{Import, optional};
use super::arrow_read::{schema_of_file, schema_of_stream};
use super::row_binary::named_types;
use super::{FormatOptions, Kind, avro_read, input, parquet_read, reader};
use crate::input::{Held, Slice};
use arrow::array::new_empty_array;
use arrow::datatypes::{DataType, Field, FieldRef};
use olly_types::budget::Reservation;
use olly_types::text::Cursor;
use olly_types::{Code, Error, Result, Type};

/// Names and types of the columns; None: the format does not say them. `memory` grows by a block that must be read for them.
pub(super) fn columns(
    name: &str,
    data: &[u8],
    options: &FormatOptions,
    memory: &mut Reservation,
) -> Result<Option<Vec<(String, Type)>>> {
    let format = input(name)?;
    let inference = Inference { is_parquet: format.kind == Kind::Parquet, all_nullable: options.infer.all_nullable };
    let of_fields = |fields: &[std::sync::Arc<Field>]| {
        let columns = fields.iter().map(|f| Ok((f.name().clone(), inference.of_column(f)?)));
        columns.collect::<Result<Vec<_>>>().map(Some)
    };
    match format.kind {
        Kind::Parquet => of_fields(&parquet_read::fields(data)?),
        Kind::Arrow => of_fields(&schema_of_file(data)?.fields),
        Kind::ArrowStream => of_fields(&schema_of_stream(data)?.fields),
        Kind::Avro => avro_read::columns(data).map(Some),
        Kind::Native => {
            let mut bytes = Slice(data);
            let mut source = Held::new(&mut bytes, memory).until(&options.infer.cancel);
            let first = futures::executor::block_on(reader(name, &[], options)?.next(&mut source))?;
            let first = first.ok_or_else(|| {
                Error::new(
                    Code::CannotExtractTableStructure,
                    "The table structure cannot be extracted from an empty file",
                )
            })?;
            Ok(Some(first.block.columns.into_iter().map(|(name, ty, _)| (name, ty)).collect()))
        }
        Kind::RowBinary { .. } if format.heads() == (true, true) => named_types(&mut Cursor::whole(data)).map(Some),
        _ => Ok(None),
    }
}

/// Where the types of Arrow's fields are Nullable.
#[derive(Clone, Copy)]
struct Inference {
    /// The elements of its tuples are in their place, and a tuple itself only where nothing in it may be missing.
    is_parquet: bool,
    /// All or none; None: where the schema lets them be so.
    all_nullable: Option<bool>,
}

impl Inference {
    /// A dictionary stays one only where it is a whole column.
    fn of_column(self, field: &Field) -> Result<Type> {
        let ty = self.of_field(field, false)?;
        let is_coded = matches!(field.data_type(), DataType::Dictionary(..)) && ty.can_be_low_cardinality();
        Ok(if is_coded { Type::low_cardinality(ty) } else { ty })
    }

    /// `inherits`: it stands for the NULL of a struct around it.
    fn of_field(self, field: &Field, inherits: bool) -> Result<Type> {
        let nullable = self.all_nullable.unwrap_or(field.is_nullable() || inherits);
        let ty = match field.data_type() {
            DataType::List(item) | DataType::LargeList(item) | DataType::FixedSizeList(item, _) => {
                Type::array(self.of_field(item, false)?)
            }
            DataType::Map(entries, _) => match entries.data_type() {
                DataType::Struct(pair) if pair.len() == 2 => {
                    Type::map(self.of_field(&pair[0], false)?.base().clone(), self.of_field(&pair[1], false)?)
                }
                _ => return Err(Error::unsupported(format!("the type {}", field.data_type()))),
            },
            DataType::Struct(fields) => {
                let passed = nullable && self.is_parquet;
                let parts = fields.iter().map(|f| Ok((Some(f.name().as_str().into()), self.of_field(f, passed)?)));
                let is_own = !passed || field.is_nullable() && !inherits && fields.iter().all(is_always_there);
                return Ok(optional(Type::Tuple(parts.collect::<Result<Vec<_>>>()?.into()), nullable && is_own));
            }
            // It is kept as one.
            DataType::Null if self.is_parquet => Type::Int32,
            DataType::Decimal256(p @ 1..=38, s) if (0..=*p as i8).contains(s) => Type::Decimal(*p, *s as u8),
            plain => Import::default().column(&new_empty_array(plain), field, None)?.0,
        };
        Ok(optional(ty, nullable))
    }
}

/// Whether Parquet calls a field required, and all that is in it.
fn is_always_there(field: &FieldRef) -> bool {
    match field.data_type() {
        _ if field.is_nullable() => false,
        DataType::Struct(fields) => fields.iter().all(is_always_there),
        ty => !ty.is_nested(),
    }
}
