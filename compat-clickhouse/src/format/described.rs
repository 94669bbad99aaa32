//! Columns of formats whose data says what they are.

use super::arrow_import::{Import, optional};
use super::arrow_read::{schema_of_file, schema_of_stream};
use super::row_binary::named_types;
use super::{FormatOptions, Kind, avro_read, input, parquet_read, reader};
use crate::input::{Held, Slice};
use arrow::array::new_empty_array;
use arrow::datatypes::{DataType, Field};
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
    let of_fields = |fields: &[std::sync::Arc<Field>]| {
        let columns = fields.iter().map(|f| Ok((f.name().clone(), of_field(f)?)));
        columns.collect::<Result<Vec<_>>>().map(Some)
    };
    let format = input(name)?;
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

/// The type of a column of Arrow's, Nullable where the schema lets it be so.
fn of_field(field: &Field) -> Result<Type> {
    let ty = match field.data_type() {
        DataType::List(item) | DataType::LargeList(item) | DataType::FixedSizeList(item, _) => {
            Type::array(of_field(item)?)
        }
        DataType::Map(entries, _) => match entries.data_type() {
            DataType::Struct(pair) if pair.len() == 2 => {
                Type::map(of_field(&pair[0])?.base().clone(), of_field(&pair[1])?)
            }
            _ => return Err(Error::unsupported(format!("the type {}", field.data_type()))),
        },
        DataType::Struct(fields) => {
            let parts = fields.iter().map(|f| Ok((Some(f.name().as_str().into()), of_field(f)?)));
            Type::Tuple(parts.collect::<Result<Vec<_>>>()?.into())
        }
        plain => Import::default().column(&new_empty_array(plain), field, None)?.0,
    };
    Ok(optional(ty, field.is_nullable()))
}
