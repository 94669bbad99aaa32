//! Which partitions the rows of a block are in, and which rows get none.
//!
//! Invariant: only new rows are held to limits; those that are stored are compared and named whatever their keys.
//!
//! To measure a name (`name_bytes`) costs too much for each row of an INSERT, so that has two steps. [`check_keys`] measures the rows
//! whose values alone are too large, before anything is made of them; [`Touched::within_limit`] then one row of each partition. OTLP
//! refuses single rows, and has them in stored form: [`long_keys`] measures each, and a shared value once.

use crate::exec::QueryEnv;
use crate::expr::metered::value_at;
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, AsArray, UInt32Array};
use arrow::buffer::BooleanBuffer;
use arrow::datatypes::UInt32Type;
use olly_types::batch::{
    Batch, dictionary_of, has_dictionary, is_interned, spread_bytes_by_row, to_carrier, value_bytes,
    with_short_dictionaries,
};
use olly_types::budget::Reservation;
use olly_types::limits::PARTITION_KEY_BYTES;
use olly_types::partition::rows_at_once;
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
        let (mut firsts, mut of_rows) = (Vec::new(), Vec::with_capacity(rows));
        let mut numbers: HashMap<Vec<u8>, u32> = HashMap::new();
        let step = rows_at_once(table);
        for at in (0..rows).step_by(step) {
            let some = arrays.iter().map(|array| some_rows(array, at, step.min(rows - at)));
            let values = metered::keys(&some.collect::<Result<Vec<_>>>()?)?;
            for value in &values {
                let next = firsts.len() as u32;
                let number = numbers.get(value.data()).copied().unwrap_or(next);
                if number == next {
                    numbers.insert(value.data().to_vec(), next);
                    firsts.push(of_rows.len());
                }
                of_rows.push(number);
            }
        }
        Ok(Touched { keys, firsts, of_rows })
    }

    /// Of complete rows that are inserted; 252 where they touch more than `max_partitions_per_insert_block` allows, 131 where one
    /// of these would have too long a name.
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
        // Few bytes may make a long text, as by the names of an Enum: to tell that takes too long for each row.
        let longest = touched.firsts.iter().map(|row| name_bytes(&touched.keys, *row)).max().unwrap_or(0);
        check_name(table, longest)?;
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

/// Refuses rows whose values in the partition key are too long (131), and gives the memory in which its tuples, arrays and maps are
/// compared, where no two rows share a value and each is a partition of its own (241).
pub(super) fn check_keys(
    env: &QueryEnv,
    table: &TableSchema,
    rows: usize,
    columns: &[(ColumnId, ArrayRef)],
) -> Result<Reservation> {
    let own = columns.iter().filter(|(id, _)| table.partition_key.contains(id));
    let keys: Vec<_> = own.filter_map(|(id, array)| Some((Arc::clone(array), table.column(*id)?.ty.clone()))).collect();
    let arrays: Vec<_> = keys.iter().map(|(array, _)| Arc::clone(array)).collect();
    if !arrays.iter().all(|array| array.data_type().is_primitive()) {
        let sizes = spread_bytes_by_row(&arrays, rows).into_iter().enumerate();
        let mut large = sizes.filter(|(_, bytes)| !fits(*bytes));
        large.try_for_each(|(row, _)| check_name(table, name_bytes(&keys, row)))?;
    }
    Ok(env.memory.reserve(metered::encoding_bytes(&arrays))?)
}

fn fits(bytes: u64) -> bool {
    bytes <= PARTITION_KEY_BYTES
}

/// Refuses (131) a new row whose values in the partition key have too many bytes as a text.
fn check_name(table: &TableSchema, bytes: u64) -> Result<()> {
    if fits(bytes) {
        limits::seen::PARTITION_KEY_BYTES.note(bytes);
        return Ok(());
    }
    let text = format!(
        "A row has about {bytes} bytes in PARTITION BY {:.200} of table {}, over the limit of {PARTITION_KEY_BYTES} bytes. \
         Partition by a hash of long values instead, as by cityHash64(…) % 16",
        crate::sql::without_secrets(&table.partition_key_text),
        table.table_ref()
    );
    Err(Error::new(Code::TooLargeStringSize, text))
}

/// Of the name of a row's partition, about. What stands behind a NULL is no part of it.
fn name_bytes(keys: &[(ArrayRef, Type)], row: usize) -> u64 {
    let given = keys.iter().filter(|(array, _)| array.is_valid(row));
    given.map(|(array, ty)| text_bytes(array.as_ref(), ty, 0, row..row + 1)).sum()
}

/// Where some rows of a stored batch have too long a key: the error (131) of the first, and which rows are good.
pub(super) fn long_keys(table: &TableSchema, batch: &Batch) -> Result<Option<(Error, BooleanBuffer)>> {
    let keys = table.partition_key.iter().filter_map(|id| table.column(*id).zip(batch.column(*id)));
    if keys.clone().all(|(_, own)| own.array.data_type().is_primitive()) {
        return Ok(None);
    }
    let mut sums = vec![0; batch.rows];
    for (def, own) in keys {
        // A map that all rows of a resource share is not made for each of them.
        let shared = own.array.as_dictionary_opt::<UInt32Type>().filter(|_| is_interned(&own.array, &def.ty));
        let values = to_carrier(shared.map_or(&own.array, |shared| shared.values()), &def.ty)?;
        let key = [(Arc::clone(&values), def.ty.clone())];
        let sizes: Vec<u64> = (0..values.len()).map(|at| name_bytes(&key, at)).collect();
        for (row, sum) in sums.iter_mut().enumerate() {
            let at = shared.map_or(Some(row), |shared| shared.key(row));
            *sum += at.and_then(|at| sizes.get(at)).copied().unwrap_or(0);
        }
    }
    if check_name(table, sums.iter().copied().max().unwrap_or(0)).is_ok() {
        return Ok(None);
    }
    let first = sums.iter().find_map(|bytes| check_name(table, *bytes).err());
    Ok(first.map(|first| (first, sums.iter().map(|bytes| fits(*bytes)).collect())))
}

/// So many rows from one on. The row format is made of all values of a dictionary, however few the rows.
fn some_rows(array: &ArrayRef, at: usize, rows: usize) -> Result<ArrayRef> {
    if !has_dictionary(array.data_type()) {
        return Ok(array.slice(at, rows));
    }
    let picks = UInt32Array::from_iter_values((at..at + rows).map(|row| row as u32));
    with_short_dictionaries(&metered::take(array, &picks).map_err(internal)?)
}

/// A column of the key, or of a dictionary the places of its distinct values.
fn comparable(array: &ArrayRef, ty: &Type) -> Result<ArrayRef> {
    let Type::LowCardinality(inner) = ty else { return Ok(Arc::clone(array)) };
    let distinct = dictionary_of(array, inner)?;
    let dictionary = distinct
        .as_dictionary_opt::<UInt32Type>()
        .ok_or_else(|| Error::new(Code::LogicalError, "a LowCardinality column has no dictionary"))?;
    let values = dictionary.values();
    if (0..values.len()).any(|i| value_bytes(&values.slice(i, 1)) > VALUE_BYTES) {
        return Err(Error::unsupported(format!(
            "a LowCardinality value of more than {VALUE_BYTES} bytes in PARTITION BY"
        )));
    }
    Ok(Arc::new(dictionary.keys().clone()))
}
