//! Which partitions the rows of a block are in.

use crate::exec::QueryEnv;
use crate::expr::metered;
use crate::expr::metered::value_at;
use arrow::array::{Array, ArrayRef, AsArray};
use olly_types::batch::{dictionary_of, value_bytes};
use olly_types::limits::ROW_BYTES;
use olly_types::schema::TableSchema;
use olly_types::text::text_bytes;
use olly_types::{Code, ColumnId, Error, Result, Type, Value, limits};
use std::collections::{BTreeMap, HashMap};
use std::sync::Arc;

/// Longest value of a LowCardinality column in PARTITION BY: a flush spreads it over all rows that have it.
const VALUE_BYTES: u64 = 1 << 10;

/// The partitions of a block, numbered in the order of their first rows.
pub(crate) struct Touched {
    keys: Vec<(ArrayRef, Type)>,
    /// The first row of each.
    firsts: Vec<usize>,
    /// The partition of each row.
    pub of_rows: Vec<u32>,
}

impl Touched {
    /// `column` gives the columns of the partition key, in carriers.
    pub fn of(table: &TableSchema, rows: usize, column: impl Fn(ColumnId) -> Option<ArrayRef>) -> Result<Touched> {
        let key = |id: &ColumnId| Some((column(*id)?, table.column(*id)?.ty.clone()));
        let keys: Option<Vec<_>> = table.partition_key.iter().map(key).collect();
        let keys = keys.ok_or_else(|| Error::new(Code::LogicalError, "rows without the key of their partition"))?;
        if keys.is_empty() {
            return Ok(Touched { keys, firsts: (0..rows.min(1)).collect(), of_rows: vec![0; rows] });
        }
        let arrays = keys.iter().map(|(array, ty)| comparable(array, ty)).collect::<Result<Vec<_>>>()?;
        let values = metered::keys(&arrays)?;
        let (mut firsts, mut numbers) = (Vec::new(), HashMap::new());
        let number = |row: usize| {
            *numbers.entry(values.row(row).data()).or_insert_with(|| {
                firsts.push(row);
                firsts.len() as u32 - 1
            })
        };
        let of_rows = (0..rows).map(number).collect();
        Ok(Touched { keys, firsts, of_rows })
    }

    /// Of complete rows that are inserted; 252 where they touch more than `max_partitions_per_insert_block` allows.
    pub fn within_limit(
        env: &QueryEnv,
        table: &TableSchema,
        rows: usize,
        columns: &[(ColumnId, ArrayRef)],
    ) -> Result<Touched> {
        let touched = Touched::of(table, rows, |id| Some(Arc::clone(&columns.iter().find(|(own, _)| *own == id)?.1)))?;
        let count = touched.firsts.len() as u64;
        let most = env.settings.u64_or("max_partitions_per_insert_block", limits::INSERT_PARTITIONS)?;
        if most > 0 && count > most && env.settings.bool_or("throw_on_max_partitions_per_insert_block", true)? {
            let text = format!("Too many partitions for single INSERT block (more than {most})");
            return Err(Error::new(Code::TooManyParts, text));
        }
        limits::seen::INSERT_PARTITIONS.note(count);
        Ok(touched)
    }

    /// What each has in the columns of the key.
    pub fn values(&self) -> impl Iterator<Item = Result<Vec<(Value, Type)>>> {
        let of_row = |row: &usize| self.keys.iter().map(|(a, ty)| Ok((value_at(a, *row, ty)?, ty.clone()))).collect();
        self.firsts.iter().map(of_row)
    }

    /// As the store knows them, by their numbers.
    pub fn names(&self) -> Result<Vec<String>> {
        self.values().map(|values| olly_types::partition::text(&values?)).collect()
    }

    /// Some rows by the [names](Touched::names) of their partitions, in the order of their first rows. Values that differ may have one name, as two NaN have.
    pub fn apart<'n>(&self, rows: Vec<u32>, names: &'n [String]) -> Vec<(&'n str, Vec<u32>)> {
        let mut apart: BTreeMap<&str, Vec<u32>> = BTreeMap::new();
        for row in rows {
            let name = self.of_rows.get(row as usize).and_then(|n| names.get(*n as usize));
            apart.entry(name.map_or("", String::as_str)).or_default().push(row);
        }
        let mut apart: Vec<_> = apart.into_iter().collect();
        apart.sort_unstable_by_key(|(_, rows)| rows.first().copied());
        apart
    }
}

/// Refuses rows whose tuples, arrays and maps in the partition key do not fit into memory once no two rows share a value (241), or make
/// too long a name (131). A flush needs them so, and cannot refuse: it would end the process, at each start again.
pub(super) fn check_keys(env: &QueryEnv, table: &TableSchema, columns: &[(ColumnId, ArrayRef)]) -> Result<()> {
    let mut all = 0;
    for (id, array) in columns.iter().filter(|(id, _)| table.partition_key.contains(id)) {
        let Some(column) = table.column(*id).filter(|column| column.ty.base().is_compound()) else { continue };
        let bytes = text_bytes(array, &column.ty, 0, 0..array.len());
        let is_long = |row: usize| text_bytes(array, &column.ty, 0, row..row + 1) > ROW_BYTES;
        if bytes > ROW_BYTES && (0..array.len()).any(is_long) {
            let text = format!("The name of a partition of {} would have more than {ROW_BYTES} bytes", table.name);
            return Err(Error::new(Code::TooLargeStringSize, text));
        }
        all += bytes;
    }
    drop(env.memory.reserve(all)?);
    Ok(())
}

/// A column of the key, or of a dictionary the places of its distinct values.
fn comparable(array: &ArrayRef, ty: &Type) -> Result<ArrayRef> {
    let Type::LowCardinality(inner) = ty else { return Ok(Arc::clone(array)) };
    let distinct = dictionary_of(array, inner)?;
    let dictionary = distinct
        .as_dictionary_opt::<arrow::datatypes::UInt32Type>()
        .ok_or_else(|| Error::new(Code::LogicalError, "a LowCardinality column has no dictionary"))?;
    let values = dictionary.values();
    if (0..values.len()).any(|i| value_bytes(&values.slice(i, 1)) > VALUE_BYTES) {
        return Err(Error::unsupported(format!(
            "a LowCardinality value of more than {VALUE_BYTES} bytes in PARTITION BY"
        )));
    }
    Ok(Arc::new(dictionary.keys().clone()))
}
