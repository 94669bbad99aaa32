//! Keys of groups as one number: texts of which there are few by their numbers, small numbers and times as they are. DataFusion's
//! table of groups is quickest for one number, and slow for texts.
//!
//! Invariant: the numbers of two rows are equal where all of these keys are, and give the keys back.

use super::lower::{Key, Lower};
use super::text_numbers::TextNumbers;
use super::udf::{df_column, df_expr, to_df};
use super::{Col, ColId, Join, Plan};
use crate::expr::{Expr, ExprKind};
use arrow::array::{Array, ArrayRef, AsArray, PrimitiveArray, UInt64Array};
use arrow::buffer::NullBuffer;
use arrow::datatypes::{self as at, DataType, Field, FieldRef};
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::logical_expr::{
    ColumnarValue, Expr as DfExpr, ReturnFieldArgs, ScalarFunctionArgs, ScalarUDF, ScalarUDFImpl, Signature, Volatility,
};
use olly_types::batch::has_dictionary;
use olly_types::{Code, Error, Result, Type};
use std::collections::HashMap;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

/// Texts have numbers where there are no more of them: they stay in memory until the query ends.
const MOST_TEXTS: u64 = 1 << 16;
/// Bits of a key, where it is a number.
const WIDEST: u32 = 32;

/// Where a key stands in the number.
struct Part {
    ty: Type,
    /// None: it is a number itself, with a bit above it that says whether it is one, if it may be NULL.
    texts: Option<TextNumbers>,
    shift: u32,
    bits: u32,
}

/// Keys side by side.
struct Packed(Vec<Part>);

impl Part {
    fn add(&self, array: &ArrayRef, out: &mut [u64]) -> Result<()> {
        if let Some(texts) = &self.texts {
            texts.put(array, self.shift, out)?;
            if texts.greatest() >> self.bits != 0 {
                return Err(Error::new(Code::LogicalError, "more distinct texts in a column than it has"));
            }
            return Ok(());
        }
        let valid = if self.ty.is_nullable() { 1 << (self.bits - 1) } else { 0 };
        macro_rules! add {
            ($($t:ty => $unsigned:ty),*) => {$(
                if let Some(numbers) = array.as_primitive_opt::<$t>() {
                    for (out, n) in out.iter_mut().zip(numbers.values()) {
                        *out |= (u64::from(*n as $unsigned) | valid) << self.shift;
                    }
                    for row in (0..numbers.len()).filter(|i| numbers.null_count() > 0 && numbers.is_null(*i)) {
                        if let Some(out) = out.get_mut(row) {
                            *out &= !(self.mask() << self.shift);
                        }
                    }
                    return Ok(());
                }
            )*};
        }
        add!(at::UInt8Type => u8, at::UInt16Type => u16, at::UInt32Type => u32);
        add!(at::Int8Type => u8, at::Int16Type => u16, at::Int32Type => u32);
        Err(Error::new(Code::LogicalError, format!("{} for a small number", array.data_type())))
    }

    fn mask(&self) -> u64 {
        u64::MAX >> (64 - self.bits)
    }

    /// The key of each of the numbers.
    fn back(&self, packed: &UInt64Array) -> Result<ArrayRef> {
        let own = packed.values().iter().map(|n| n >> self.shift & self.mask());
        if let Some(texts) = &self.texts {
            return texts.texts(own.map(|n| n as u32));
        }
        let valid = |n: u64| n >> (self.bits - 1) == 1;
        let nulls = self.ty.is_nullable().then(|| NullBuffer::from_iter(own.clone().map(valid)));
        macro_rules! back {
            ($($t:ident => $n:ty),*) => {
                match self.ty.carrier() {
                    $(<at::$t as at::ArrowPrimitiveType>::DATA_TYPE => {
                        let values: Vec<$n> = own.map(|n| n as $n).collect();
                        Ok(Arc::new(PrimitiveArray::<at::$t>::new(values.into(), nulls)))
                    })*
                    other => Err(Error::new(Code::LogicalError, format!("{other} for a small number"))),
                }
            };
        }
        back!(UInt8Type => u8, UInt16Type => u16, UInt32Type => u32, Int8Type => i8, Int16Type => i16, Int32Type => i32)
    }
}

/// Makes the number of some keys, or gives one of them back.
struct PackedUdf {
    packed: Arc<Packed>,
    back: Option<usize>,
    signature: Signature,
}

impl PackedUdf {
    fn call(packed: &Arc<Packed>, back: Option<usize>, args: Vec<DfExpr>) -> DfExpr {
        let signature = Signature::user_defined(Volatility::Immutable);
        Arc::new(ScalarUDF::new_from_impl(PackedUdf { packed: Arc::clone(packed), back, signature })).call(args)
    }
    fn key(&self) -> (usize, Option<usize>) {
        (Arc::as_ptr(&self.packed) as usize, self.back)
    }
    /// What the answer is of; None: the number.
    fn part(&self) -> Option<&Part> {
        self.back.and_then(|at| self.packed.0.get(at))
    }
}

impl std::fmt::Debug for PackedUdf {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}{:?}", self.name(), self.back)
    }
}
impl PartialEq for PackedUdf {
    fn eq(&self, other: &Self) -> bool {
        self.key() == other.key()
    }
}
impl Eq for PackedUdf {}
impl Hash for PackedUdf {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.key().hash(state);
    }
}

impl ScalarUDFImpl for PackedUdf {
    fn name(&self) -> &str {
        if self.back.is_none() { "packed" } else { "unpacked" }
    }
    fn signature(&self) -> &Signature {
        &self.signature
    }
    fn coerce_types(&self, types: &[DataType]) -> DfResult<Vec<DataType>> {
        Ok(types.to_vec())
    }
    fn return_type(&self, _: &[DataType]) -> DfResult<DataType> {
        Ok(self.part().map_or(DataType::UInt64, |part| part.ty.carrier()))
    }
    fn return_field_from_args(&self, _: ReturnFieldArgs) -> DfResult<FieldRef> {
        let nullable = self.part().is_some_and(|part| part.ty.is_nullable());
        Ok(Arc::new(Field::new(self.name(), self.return_type(&[])?, nullable)))
    }
    fn invoke_with_args(&self, args: ScalarFunctionArgs) -> DfResult<ColumnarValue> {
        let rows = args.number_rows;
        let arrays = args.args.into_iter().map(|a| a.into_array(rows)).collect::<DfResult<Vec<_>>>()?;
        if let Some(part) = self.part() {
            let packed = arrays.first().and_then(|a| a.as_primitive_opt::<at::UInt64Type>());
            let packed = packed.ok_or_else(|| DataFusionError::Internal("packed keys are no numbers".into()))?;
            return part.back(packed).map(ColumnarValue::Array).map_err(to_df);
        }
        let mut out = vec![0u64; rows];
        for (part, array) in self.packed.0.iter().zip(&arrays) {
            part.add(array, &mut out).map_err(to_df)?;
        }
        Ok(ColumnarValue::Array(Arc::new(UInt64Array::from(out))))
    }
}

/// The expression that a key is, where it was put into a number and taken out again.
pub fn origin(e: &DfExpr) -> &DfExpr {
    let DfExpr::ScalarFunction(out) = e else { return e };
    let Some(at) = out.func.inner().downcast_ref::<PackedUdf>().and_then(|udf| udf.back) else { return e };
    let Some(DfExpr::ScalarFunction(into)) = out.args.first() else { return e };
    if !into.func.inner().is::<PackedUdf>() {
        return e;
    }
    into.args.get(at).unwrap_or(e)
}

/// Keys that a plan has as one column.
pub(super) struct PackedKeys {
    packed: Arc<Packed>,
    /// The column, and which of the keys it has, in order.
    pub name: String,
    keys: Vec<usize>,
    args: Vec<DfExpr>,
}

impl PackedKeys {
    pub fn has(&self, key: usize) -> bool {
        self.keys.contains(&key)
    }
    /// Makes the column.
    pub fn made(&self) -> DfExpr {
        PackedUdf::call(&self.packed, None, self.args.clone()).alias(&self.name)
    }
    /// A key out of the column.
    pub fn key(&self, key: usize) -> Option<DfExpr> {
        let at = self.keys.iter().position(|k| *k == key)?;
        Some(PackedUdf::call(&self.packed, Some(at), vec![df_column(&self.name)]))
    }
}

impl Lower<'_> {
    /// Those of the keys that fit into one number; None where nothing is gained. `groups`: the keys as they are grouped by
    /// otherwise.
    pub(super) fn packed(
        &self,
        input: &Plan,
        keys: &[(Col, Expr)],
        groups: &[(Key, Type)],
    ) -> Result<Option<PackedKeys>> {
        if keys.is_empty() || crate::exec::small::is_small(self.env, input) {
            return Ok(None);
        }
        let (mut parts, mut places, mut args, mut shift) = (Vec::new(), Vec::new(), Vec::new(), 0);
        let mut known = Known::new();
        for (i, ((_, e), (key, _))) in keys.iter().zip(groups).enumerate() {
            let text = *e.ty.base() == Type::String;
            let (bits, texts) = if text {
                let Some(most) = distinct_of(input, e, &mut known).filter(|n| *n <= MOST_TEXTS) else { continue };
                (64 - most.leading_zeros(), Some(TextNumbers::new(&self.env.memory)))
            } else {
                let carrier = key.ty.carrier();
                let Some(width) = carrier.primitive_width().filter(|_| carrier.is_integer()) else { continue };
                (width as u32 * 8 + u32::from(key.ty.is_nullable()), None)
            };
            if bits > WIDEST + 1 || shift + bits > 64 {
                continue;
            }
            // Of a dictionary its codes are enough.
            let arg = if text { e.clone() } else { self.as_key(e)? };
            args.push(df_expr(&arg, &self.context));
            parts.push(Part { ty: key.ty.clone(), texts, shift, bits });
            places.push(i);
            shift += bits;
        }
        if parts.len() < 2 && parts.iter().all(|p| p.texts.is_none()) {
            return Ok(None);
        }
        Ok(Some(PackedKeys { packed: Arc::new(Packed(parts)), name: self.temporary(), keys: places, args }))
    }
}

/// What [`distinct`] has found of the columns that plans compute: each level of subqueries may double the ways to one.
type Known = HashMap<(*const Plan, ColId), Option<u64>>;

/// How many distinct values an expression over a plan's rows has at most, where that is known.
fn distinct_of(plan: &Plan, e: &Expr, known: &mut Known) -> Option<u64> {
    // What is looked up brings the dictionary of all that could be found, and a dictionary's values get numbers whether rows have them or not.
    let mut has_others = false;
    e.visit(&mut |part| {
        has_others |= matches!(part.kind, ExprKind::Lookup { .. }) && has_dictionary(&part.ty.carrier())
    });
    if has_others || !e.deterministic() {
        return None;
    }
    e.columns().into_iter().try_fold(1u64, |all, id| all.checked_mul(distinct(plan, id, known)?))
}

fn distinct(plan: &Plan, id: ColId, known: &mut Known) -> Option<u64> {
    match plan {
        Plan::Scan(scan) => {
            let scan = scan.borrow();
            let (_, column, _) = scan.columns.iter().find(|(own, _, _)| *own == id)?;
            scan.snapshot.distinct(column)
        }
        Plan::Project { input, exprs } | Plan::Extend { input, exprs } => {
            let Some((_, e)) = exprs.iter().find(|(c, _)| c.id == id) else { return distinct(input, id, known) };
            let place = (std::ptr::from_ref(plan), id);
            if let Some(most) = known.get(&place) {
                return *most;
            }
            let most = distinct_of(input, e, known);
            known.insert(place, most);
            most
        }
        Plan::Filter { input, .. }
        | Plan::Sort { input, .. }
        | Plan::Limit { input, .. }
        | Plan::Distinct { input } => distinct(input, id, known),
        Plan::Join { left, right, kind: Join::Inner | Join::Left, .. } => {
            // Rows without a partner have defaults.
            distinct(left, id, known).or_else(|| distinct(right, id, known)?.checked_add(1))
        }
        _ => None,
    }
}
