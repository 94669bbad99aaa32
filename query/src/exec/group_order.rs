//! The order in which ClickHouse's aggregation gives few groups out, which results without ORDER BY and aggregates over subqueries
//! show: that of its hash tables' places.

use super::QueryEnv;
use super::gather::Gathered;
use super::node::only;
use super::rows::RowOperator;
use crate::expr::meter;
use crate::expr::metered::value_at;
use crate::func::crc::{CASTAGNOLI, ONES};
use crate::func::set_order::{MOST, Table, binary, text_hash, width};
use crate::plan::udf::to_df;
use arrow::array::{ArrayRef, RecordBatch, UInt32Array};
use arrow::compute::{concat_batches, take_record_batch};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::{StreamExt, TryStreamExt};
use olly_types::text::parse_value;
use olly_types::{Result, Type, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// The tables' places at first.
const FIRST_PLACES: usize = 256;

#[derive(Debug)]
pub struct GroupOrder {
    /// The columns of those keys whose conditions may be asked before the groups are made.
    keys: Vec<String>,
    types: Vec<Type>,
    /// For each key `toString(x)` the type of its column here. ClickHouse groups by `x` instead, whose type is in `types`.
    written: Vec<Option<Type>>,
    method: Method,
}

/// How a table keeps keys.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Method {
    /// One place for each value of at most 16 bits.
    Bits,
    /// Numbers, or several keys side by side, in words of 64 bits; behind as many bytes that say which are NULL.
    Words { words: usize, nulls: usize },
    /// One String that is not Nullable, in one table.
    Packed,
    /// One other text, in tables by length.
    Text,
    /// Bytes of all the keys one behind the other.
    Serialized,
    /// One text by its bytes alone.
    Dictionary,
}

/// Where a group stands: the table, and its hash there.
type Place = (u8, u64);

/// The tables in their order: of NULL, of the key of zeroes or of no bytes, and of the others. [`Method::Text`] has four for these:
/// of one, two and three words, and of the rest.
const NULL: u8 = 0;
const ZERO: u8 = 1;
const OTHERS: u8 = 2;

impl GroupOrder {
    /// `types`: for each key that ClickHouse groups by, its type there, and that of the column here if this has its texts instead.
    pub fn new(keys: Vec<String>, types: Vec<(Type, Option<Type>)>) -> GroupOrder {
        let (types, written): (Vec<Type>, Vec<Option<Type>>) = types.into_iter().unzip();
        let method = method(&types);
        GroupOrder { keys, types, written, method }
    }

    /// Whether the groups have this order however many rows they are of.
    pub fn is_fixed(&self) -> bool {
        self.method == Method::Bits
    }

    /// The rows' numbers in ClickHouse's order.
    fn order(&self, keys: &[ArrayRef], rows: usize) -> Result<Vec<u32>> {
        let places = (0..rows).map(|row| self.place(keys, row)).collect::<Result<Vec<Place>>>()?;
        if self.method == Method::Bits {
            let mut order: Vec<u32> = (0..rows as u32).collect();
            order.sort_by_key(|row| places[*row as usize]);
            return Ok(order);
        }
        let by_length = self.method == Method::Text;
        let table = if by_length { Table::doubling } else { Table::new };
        let mut tables = BTreeMap::new();
        for (row, place) in (0..).zip(places) {
            let (which, hash) = match place {
                (ZERO, _) if !by_length => (OTHERS, None),
                (which, hash) => (which, Some(hash)),
            };
            tables.entry(which).or_insert_with(|| table(FIRST_PLACES)).add(row, hash)?;
        }
        Ok(tables.values_mut().map(Table::take).collect::<Result<Vec<_>>>()?.concat())
    }

    fn place(&self, keys: &[ArrayRef], row: usize) -> Result<Place> {
        let mut sized: Vec<(usize, Vec<u8>)> = Vec::with_capacity(keys.len());
        let mut nulls = 0u32;
        for (i, (key, ty)) in keys.iter().zip(&self.types).enumerate() {
            let mut bytes = Vec::new();
            let value = match self.written.get(i) {
                Some(Some(column)) => match value_at(key, row, column)? {
                    Value::Bytes(text) => parse_value(&text, ty.base(), &Default::default())?,
                    other => other,
                },
                _ => value_at(key, row, ty)?,
            };
            if self.method == Method::Serialized {
                binary(&value, ty, true, &mut bytes)?;
            } else if value.is_null() {
                nulls |= 1 << i;
            } else if let (Value::Bytes(text), Type::String) = (&value, ty.base()) {
                bytes.extend_from_slice(text);
            } else {
                binary(&value, ty.base(), true, &mut bytes)?;
            }
            sized.push((width(ty.base()).unwrap_or_default(), bytes));
        }
        if let (1, 1, false) = (sized.len(), nulls, matches!(self.method, Method::Words { nulls: 1.., .. })) {
            return Ok((NULL, 0));
        }
        let words_of = |bytes: &[u8], words: usize| -> u64 {
            let zeroes = (words * 8).saturating_sub(bytes.len());
            CASTAGNOLI.each(CASTAGNOLI.text(ONES, bytes), std::iter::repeat_n(0, zeroes))
        };
        let all = |sized: Vec<(usize, Vec<u8>)>| sized.into_iter().flat_map(|(_, b)| b).collect::<Vec<u8>>();
        let table = |is_zero: bool| if is_zero { ZERO } else { OTHERS };
        Ok(match &self.method {
            Method::Bits => {
                let bytes = all(sized);
                (OTHERS, bytes.iter().rev().fold(0, |n, b| n << 8 | u64::from(*b)))
            }
            Method::Words { words, nulls: 0 } => {
                // ClickHouse puts the widest first only where it packs whole columns at once.
                let has_dictionary = self.types.iter().any(|t| matches!(t, Type::LowCardinality(_)));
                if *words <= 2 && !has_dictionary && sized.iter().all(|(width, _)| width.is_power_of_two()) {
                    sized.sort_by_key(|(width, _)| std::cmp::Reverse(*width));
                }
                let bytes = all(sized);
                (table(bytes.iter().all(|b| *b == 0)), words_of(&bytes, *words))
            }
            Method::Words { words, nulls: map } => {
                let mut bytes: Vec<u8> = nulls.to_le_bytes().into_iter().take(*map).collect();
                bytes.extend(all(sized));
                (table(bytes.iter().all(|b| *b == 0)), words_of(&bytes, *words))
            }
            Method::Text => {
                let bytes = all(sized);
                let text = bytes.as_slice();
                let words = text.len().div_ceil(8);
                match text {
                    [] => (ZERO, 0),
                    [.., 0] => (OTHERS + 3, text_hash(text)),
                    _ if words <= 3 => (OTHERS + words as u8 - 1, words_of(text, words)),
                    _ => (OTHERS + 3, text_hash(text)),
                }
            }
            Method::Packed | Method::Dictionary => {
                let text = all(sized);
                let is_word = self.method == Method::Packed && text.len() < 8;
                (table(text.is_empty()), if is_word { words_of(&text, 1) } else { text_hash(&text) })
            }
            Method::Serialized => (OTHERS, text_hash(&all(sized))),
        })
    }
}

/// The method that ClickHouse takes for keys of these types.
fn method(types: &[Type]) -> Method {
    let dictionaries = types.iter().any(|t| matches!(t, Type::LowCardinality(_)));
    let nullable = types.iter().any(Type::is_nullable);
    let widths: Option<Vec<usize>> = types.iter().map(|t| width(t.base())).collect();
    if let [one] = types {
        match (one.base(), widths.as_deref()) {
            (Type::String | Type::FixedString(_), _) if dictionaries => return Method::Dictionary,
            (Type::String, _) if !nullable => return Method::Packed,
            (Type::String | Type::FixedString(_), _) => return Method::Text,
            (_, Some([1 | 2])) => return Method::Bits,
            (_, Some([4 | 8])) => return Method::Words { words: 1, nulls: 0 },
            _ => {}
        }
    }
    let Some(widths) = widths else { return Method::Serialized };
    let bytes: usize = widths.iter().sum();
    match (nullable, dictionaries) {
        (true, false) if bytes + 2 <= 16 => Method::Words { words: 2, nulls: 2 },
        (true, false) if bytes + 4 <= 32 => Method::Words { words: 4, nulls: 4 },
        (true, _) => Method::Serialized,
        (false, false) if bytes <= 2 => Method::Bits,
        (false, false) if bytes <= 8 => Method::Words { words: 1, nulls: 0 },
        (false, _) if bytes <= 16 => Method::Words { words: 2, nulls: 0 },
        (false, _) if bytes <= 32 => Method::Words { words: 4, nulls: 0 },
        _ => Method::Serialized,
    }
}

impl RowOperator for GroupOrder {
    fn name(&self) -> &'static str {
        "GroupOrderExec"
    }
    fn prunable(&self) -> bool {
        true
    }
    /// ClickHouse's tables do not hold the groups that a condition on keys drops.
    fn deciding(&self) -> &[String] {
        &self.keys
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let mut input = only(inputs, "GROUP BY")?;
        let (schema, env) = (input.schema(), Arc::clone(env));
        let most = if self.is_fixed() { 1 << 17 } else { MOST };
        let (places, out) = (keys.first().cloned().unwrap_or_default(), Arc::clone(&schema));
        let ordered = futures::stream::once(async move {
            let mut all = Gathered::new(&env);
            while all.rows <= most
                && let Some(batch) = input.next().await
            {
                env.cancel.check().map_err(to_df)?;
                all.push(batch?)?;
            }
            let rows = all.rows;
            let mut batches: Vec<RecordBatch> = all.slice(0..rows).collect();
            if rows > 1 && rows <= most {
                let whole = concat_batches(&schema, &batches)?;
                let keys: Vec<ArrayRef> = places.iter().map(|k| Arc::clone(whole.column(*k))).collect();
                let _metered = meter::enter(&env.context);
                // Where the order is not known, or there is no room to find it, they stay as they came.
                if let Ok(order) = self.order(&keys, rows) {
                    batches = vec![take_record_batch(&whole, &UInt32Array::from(order))?];
                }
            }
            Ok::<_, DataFusionError>(futures::stream::iter(batches.into_iter().map(Ok)).chain(input))
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(out, ordered.try_flatten())))
    }
}
