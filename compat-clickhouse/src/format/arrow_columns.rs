//! Which columns of a table those of Arrow, and so of Parquet, fill.
//!
//! Invariant: a column of the data that fills none is not looked at.

use super::FormatOptions;
use super::arrow_import::{Import, Reading, bad, optional};
use super::flatten::{Column, check_cases, flatten};
use super::options::ColumnRules;
use crate::block::{Block, Given};
use crate::input::BlockMemory;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, MapArray, RecordBatch, StructArray, UInt32Array};
use arrow::compute::{is_null, take};
use arrow::datatypes::{DataType, Field, Fields};
use olly_types::batch::value_bytes;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// Rows of one batch.
const MAX_ROWS: usize = 1 << 27;

/// The columns that are to be filled.
pub(super) struct Wanted {
    columns: Vec<(String, Type)>,
    /// NULL stands for what the table has as the default.
    null_is_default: bool,
    reading: Reading,
}

impl Wanted {
    pub fn new(columns: &[(String, Type)], options: &FormatOptions, rules: ColumnRules) -> Wanted {
        let reading = Reading {
            times_in_range: options.text.times_in_range,
            saturates: options.days_saturate,
            session: options.text.zone,
            rules,
        };
        let null_is_default = options.text.null_as_default && options.defaults_for_omitted_fields;
        Wanted { columns: columns.to_vec(), null_is_default, reading }
    }

    /// Whether a column of the data may fill one of them, itself or by its fields.
    pub fn may_need(&self, name: &str) -> bool {
        self.columns.iter().any(|(own, _)| self.reading.rules.fills(name, own))
    }

    /// Refuses a batch of which it is not clear in any case what fills what.
    fn check_names(&self, batch: &RecordBatch) -> Result<()> {
        let fields = || batch.schema_ref().fields().iter().map(|field| field.name().as_str());
        let is_filled = |own: &&str| fields().any(|name| self.reading.rules.fills(name, own));
        check_cases(fields().filter(|name| self.may_need(name)))?;
        check_cases(self.columns.iter().map(|(own, _)| own.as_str()).filter(is_filled))
    }

    /// [`Wanted::block`], where a struct that is NULL stands for the default of its column: so in Arrow, not in Parquet.
    pub fn given(&self, batch: &RecordBatch, pinned: usize, room: BlockMemory<'_>) -> Result<Given> {
        let mut given = Given::from(self.read(batch, pinned, room, true)?);
        for (name, ty) in self.columns.iter().filter(|_| self.null_is_default) {
            let mut all = batch.schema_ref().fields().iter().zip(batch.columns());
            if let Type::Tuple(_) = ty
                && let Some((_, array)) = all.find(|(field, _)| self.reading.rules.same(field.name(), name))
                && array.null_count() > 0
            {
                given.defaults.insert(name.clone(), is_null(array).map_err(bad)?);
            }
        }
        Ok(given)
    }

    /// What a batch has of them; its other columns are not looked at. `pinned`: the memory that its arrays are parts of.
    pub fn block(&self, batch: &RecordBatch, pinned: usize, room: BlockMemory<'_>) -> Result<Block> {
        self.read(batch, pinned, room, false)
    }

    fn read(&self, batch: &RecordBatch, pinned: usize, room: BlockMemory<'_>, is_arrow: bool) -> Result<Block> {
        if batch.num_columns() == 0 && batch.num_rows() > 0 || batch.num_rows() > MAX_ROWS {
            return Err(bad(format!("a batch of {} rows in {} columns", batch.num_rows(), batch.num_columns())));
        }
        let rules = self.reading.rules;
        if rules.any_case {
            self.check_names(batch)?;
        }
        let mut import = Import::new(self.reading, room, is_arrow);
        let mut out = Block { columns: Vec::new(), rows: batch.num_rows() };
        for (field, array) in batch.schema().fields().iter().zip(batch.columns()) {
            out.columns.extend(self.filled(&self.columns, field, array, &mut import)?);
        }
        // Who gathers blocks counts their values, not what else those keep from being freed.
        if pinned / 2 > out.bytes() as usize {
            copy_all(&mut out.columns, &mut import)?;
        }
        self.add_parts(batch, &mut import, &mut out, is_arrow)?;
        let lacks = |name: &&String| rules.needs_all && !out.columns.iter().any(|(own, ..)| own == *name);
        if let Some(name) = self.columns.iter().map(|(name, _)| name).find(lacks) {
            return Err(Error::new(Code::ThereIsNoColumn, format!("Column '{name}' is not present in the data")));
        }
        Ok(out)
    }

    /// Those of `columns` that a column of the data fills: the one of its name, or else those of its fields.
    fn filled(
        &self,
        columns: &[(String, Type)],
        field: &Field,
        array: &ArrayRef,
        import: &mut Import<'_>,
    ) -> Result<Vec<Column>> {
        let rules = self.reading.rules;
        let own = columns.iter().find(|(name, _)| rules.same(name, field.name())).map(|(_, ty)| ty.clone());
        import.is_whole = own.is_some();
        let Some(wanted) = own.or_else(|| self.of_fields(columns, field)) else { return Ok(Vec::new()) };
        let (ty, array) = import.column(array, field, Some(&wanted))?;
        flatten((field.name().clone(), ty, array), columns, rules)
    }

    /// Fills the columns that are still missing with the fields of what has a column as a whole, and in Arrow with a map's `keys` and
    /// `values`.
    fn add_parts(&self, batch: &RecordBatch, import: &mut Import<'_>, out: &mut Block, is_arrow: bool) -> Result<()> {
        let rules = self.reading.rules;
        for (field, array) in batch.schema().fields().iter().zip(batch.columns()) {
            let has = |name: &str| out.columns.iter().any(|(own, ..)| rules.same(own, name));
            let map = array.as_map_opt();
            let has_parts = match is_arrow {
                true => map.is_some() || has_struct(field.data_type()) && has(field.name()),
                false => map.is_none() && has_struct(field.data_type()),
            };
            if !has_parts {
                continue;
            }
            // In Parquet what has a column may be a field itself.
            let is_inside = |name: &str| out.columns.iter().any(|(own, ..)| rules.part_of(own, name).is_some());
            let is_missing =
                |name: &str| rules.part_of(field.name(), name).is_some() && !has(name) && (is_arrow || is_inside(name));
            let missing: Vec<_> = self.columns.iter().filter(|(name, _)| is_missing(name)).cloned().collect();
            if missing.is_empty() {
                continue;
            }
            let array = map.map_or_else(|| Ok(Arc::clone(array)), entries_of)?;
            let field = Field::new(field.name(), array.data_type().clone(), true);
            let mut parts = self.filled(&missing, &field, &array, import)?;
            copy_all(&mut parts, import)?;
            out.columns.extend(parts);
        }
        Ok(())
    }

    /// What a struct, or a list of them, is wanted as whose fields have `columns` (`Events.Name`); None where none has.
    fn of_fields(&self, columns: &[(String, Type)], column: &Field) -> Option<Type> {
        let listed = column.data_type().is_list();
        let field = |(name, ty): &(String, Type)| {
            let name = self.reading.rules.part_of(column.name(), name)?;
            let wanted = match (ty, listed) {
                (Type::Array(item), true) => Type::clone(item),
                _ if listed || matches!(ty.base(), Type::Tuple(_)) => ty.clone(),
                // Its NULL stays one, so that the column's own DEFAULT takes its place.
                _ => optional(ty.base().clone(), true),
            };
            Some((name.to_string(), wanted))
        };
        let mut fields: Vec<(String, Type)> = columns.iter().filter_map(field).collect();
        let values = match column.data_type() {
            DataType::List(item) | DataType::LargeList(item) | DataType::FixedSizeList(item, _) => item.data_type(),
            other => other,
        };
        if let DataType::Struct(all) = values {
            // So is a field whose own fields have them (`Span.Link.Id`).
            for inner in all.iter() {
                if !fields.iter().any(|(name, _)| self.reading.rules.same(name, inner.name())) {
                    fields.extend(self.of_fields(&fields, inner).map(|ty| (inner.name().clone(), ty)));
                }
            }
            // The others are left out, for their DEFAULTs: a tuple of them alone would get the defaults of their types.
            fields.retain(|(name, _)| all.iter().any(|inner| self.reading.rules.same(name, inner.name())));
        }
        let tuple = (!fields.is_empty())
            .then(|| Type::Tuple(fields.into_iter().map(|(name, ty)| (Some(name.into()), ty)).collect()))?;
        Some(if listed { Type::array(tuple) } else { tuple })
    }
}

/// Whether values have fields with names of their own; those of a map's entries are none.
fn has_struct(ty: &DataType) -> bool {
    match ty {
        DataType::List(item) | DataType::LargeList(item) | DataType::FixedSizeList(item, _) => {
            has_struct(item.data_type())
        }
        DataType::Map(entry, _) => {
            matches!(entry.data_type(), DataType::Struct(pair) if pair.iter().any(|f| has_struct(f.data_type())))
        }
        other => other.is_nested(),
    }
}

/// Maps as lists of structs with the fields `keys` and `values`.
fn entries_of(map: &MapArray) -> Result<ArrayRef> {
    let (fields, parts, nulls) = map.entries().clone().into_parts();
    let named = fields.iter().zip(["keys", "values"]).map(|(field, name)| field.as_ref().clone().with_name(name));
    let pairs = StructArray::try_new(named.collect::<Fields>(), parts, nulls).map_err(bad)?;
    let item = Arc::new(Field::new("item", pairs.data_type().clone(), true));
    let list = ListArray::try_new(item, map.offsets().clone(), Arc::new(pairs), map.nulls().cloned()).map_err(bad)?;
    Ok(Arc::new(list))
}

/// Gives columns buffers of their own, once there is room for these.
fn copy_all(columns: &mut [Column], import: &mut Import<'_>) -> Result<()> {
    import.reserve(columns.iter().map(|(_, _, array)| value_bytes(array) as usize).sum(), 1)?;
    for (_, _, array) in columns {
        *array = copied(array)?;
    }
    Ok(())
}

/// The same values in buffers of their own.
fn copied(array: &ArrayRef) -> Result<ArrayRef> {
    // Of views `compact` keeps the mask.
    if array.data_type() == &DataType::BinaryView && array.nulls().is_some() {
        let rows = UInt32Array::from_iter_values(0..array.len() as u32);
        return take(array, &rows, None).and_then(|own| olly_query::exec::compact(&own)).map_err(bad);
    }
    olly_query::exec::compact(array).map_err(bad)
}
