//! States that keep one value: min, max, any, anyLast, argMin, argMax.

use super::encoded::{Builder, put_row};
use super::groups::value_heap;
use super::{States, take_first};
use crate::expr::internal;
use crate::expr::metered::{array_of, hold_fixed, value_at};
use crate::func::num::{Native, array, borrowed};
use crate::state::{Reader, put_bytes, put_value, take_encoded, take_value};
use arrow::array::{Array, ArrayRef, AsArray, make_comparator};
use arrow::compute::SortOptions;
use olly_types::{Result, Type, Value};
use smallvec::SmallVec;
use std::cmp::Ordering;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Keep {
    Least,
    Greatest,
    /// With GROUP BY, where ClickHouse compares values row by row: inside of arrays and tuples NULL is the least and NaN the greatest.
    LeastByRows,
    GreatestByRows,
    First,
    Last,
}

impl Keep {
    /// Whether a value replaces the one kept (`order` of new against kept).
    pub(super) fn takes(self, order: Option<Ordering>) -> bool {
        match self {
            Keep::Least | Keep::LeastByRows => order == Some(Ordering::Less),
            Keep::Greatest | Keep::GreatestByRows => order == Some(Ordering::Greater),
            Keep::First => false,
            Keep::Last => true,
        }
    }
}

/// Order of two values of one type. NaN and NULL (inside arrays and tuples) are never preferred to a value, whichever end is
/// looked for, but for [`Keep::LeastByRows`] and [`Keep::GreatestByRows`].
pub(super) fn compare(new: &Value, kept: &Value, keep: Keep) -> Option<Ordering> {
    let by_rows = matches!(keep, Keep::LeastByRows | Keep::GreatestByRows);
    // Before all values, among them, after them.
    let place = |v: &Value| match v {
        Value::Null if by_rows => 0,
        Value::Float(f) if f.is_nan() && by_rows => 2,
        Value::Float(f) if !f.is_nan() => 1,
        Value::Null | Value::Float(_) if keep == Keep::Greatest => 0,
        Value::Null | Value::Float(_) => 2,
        _ => 1,
    };
    match (place(new), place(kept)) {
        (1, 1) => {}
        (a, b) => return Some(a.cmp(&b)),
    }
    let lists = |a: &[Value], b: &[Value]| {
        for (x, y) in a.iter().zip(b) {
            let order = compare(x, y, keep)?;
            if order != Ordering::Equal {
                return Some(order);
            }
        }
        Some(a.len().cmp(&b.len()))
    };
    match (new, kept) {
        (Value::Float(a), Value::Float(b)) => a.partial_cmp(b),
        (Value::Bytes(a), Value::Bytes(b)) => Some(a.cmp(b)),
        (Value::Array(a), Value::Array(b)) | (Value::Tuple(a), Value::Tuple(b)) => lists(a, b),
        (Value::Map(a), Value::Map(b)) => {
            let flat = |m: &[(Value, Value)]| m.iter().flat_map(|(k, v)| [k.clone(), v.clone()]).collect::<Vec<_>>();
            lists(&flat(a), &flat(b))
        }
        (a, b) => Some(a.as_i128()?.cmp(&b.as_i128()?)),
    }
}

type RowOrder = Box<dyn Fn(usize, usize) -> Option<Ordering>>;

/// [`compare`] for two rows of a column; None where they have to become values for it.
fn row_order(column: &ArrayRef, ty: &Type, keep: Keep) -> Result<Option<RowOrder>> {
    // Arrow has other places for NULL, NaN and -0.
    if !ty.is_or_holds(|own| own.is_nullable() || own.base().is_float() || *own == Type::Nothing) {
        let order = make_comparator(column, column, SortOptions::default()).map_err(internal)?;
        return Ok(Some(Box::new(move |new, kept| Some(order(new, kept)))));
    }
    match ty.carried() {
        _ if column.null_count() > 0 => Ok(None),
        Type::Nullable(plain) => row_order(column, plain, keep),
        Type::Float32 | Type::Float64 => {
            let floats = borrowed::<f64>(column)?.into_owned();
            let order =
                move |new: usize, kept: usize| compare(&Value::Float(floats[new]), &Value::Float(floats[kept]), keep);
            Ok(Some(Box::new(order)))
        }
        Type::Tuple(elements) if let Some(tuple) = column.as_struct_opt() => {
            let parts = tuple.columns().iter().zip(elements.iter()).map(|(part, (_, ty))| row_order(part, ty, keep));
            let Some(parts) = parts.collect::<Result<Option<Vec<RowOrder>>>>()? else { return Ok(None) };
            let equal = Some(Ordering::Equal);
            let order = move |new: usize, kept: usize| {
                parts.iter().map(|part| part(new, kept)).find(|order| *order != equal).unwrap_or(equal)
            };
            Ok(Some(Box::new(order)))
        }
        _ => Ok(None),
    }
}

pub(super) fn one(args: &[Type], keep: Keep) -> Result<Box<dyn States>> {
    let ty = args[0].clone();
    // Numbers have a state without allocation.
    Ok(match ty.carrier() {
        c if c.is_integer() && !ty.is_nullable() && !matches!(ty, Type::LowCardinality(_)) => {
            if c.is_signed_integer() {
                Scalars::<i64>::boxed(ty, keep)
            } else {
                Scalars::<u64>::boxed(ty, keep)
            }
        }
        c if c.is_floating() && !ty.is_nullable() => Scalars::<f64>::boxed(ty, keep),
        _ => Kept::boxed(ty, None, keep),
    })
}

pub(super) fn arg(args: &[Type], keep: Keep) -> Result<Box<dyn States>> {
    let (value, by) = (args[0].clone(), args[1].clone());
    if by.carrier().is_integer() && !by.is_nullable() {
        let signed = by.carrier().is_signed_integer();
        return Ok(Box::new(ByNumber::new(value, signed, keep)));
    }
    Ok(Kept::boxed(value, Some(by), keep))
}

/// Numbers as they are kept: in 64 bits, whatever their width.
trait Scalar: Native {
    fn put(self, out: &mut Vec<u8>);
    fn take(state: &[u8]) -> Result<Self>;
    /// What a group without a row gives.
    fn none(ty: &Type) -> Self;
    fn narrowed<T: Native>(self) -> T;
}

macro_rules! integer_scalar {
    ($($t:ty),*) => {$(
        impl Scalar for $t {
            fn put(self, out: &mut Vec<u8>) {
                out.extend_from_slice(&i128::from(self).to_le_bytes());
            }
            fn take(state: &[u8]) -> Result<$t> {
                Ok(i128::from_le_bytes(Reader(state).array()?) as $t)
            }
            fn none(ty: &Type) -> $t {
                Value::default_of(ty).as_i128().unwrap_or(0) as $t
            }
            fn narrowed<T: Native>(self) -> T {
                T::of_i128(self.into())
            }
        }
    )*};
}
integer_scalar!(i64, u64);

impl Scalar for f64 {
    fn put(self, out: &mut Vec<u8>) {
        out.extend_from_slice(&self.to_le_bytes());
    }
    fn take(state: &[u8]) -> Result<f64> {
        Ok(f64::from_bits(Reader(state).u64()?))
    }
    fn none(_: &Type) -> f64 {
        0.0
    }
    fn narrowed<T: Native>(self) -> T {
        T::of_f64(self)
    }
}

struct Scalars<T> {
    ty: Type,
    keep: Keep,
    groups: Vec<Option<T>>,
}

impl<T: Scalar> Scalars<T> {
    fn boxed(ty: Type, keep: Keep) -> Box<dyn States> {
        Box::new(Scalars::<T> { ty, keep, groups: Vec::new() })
    }

    fn offer(&mut self, values: &[T], groups: &[u32], total: usize) {
        self.groups.resize(total.max(self.groups.len()), None);
        // Anything replaces NaN, as min and max pass over it.
        let is_nan = |kept: T| kept.partial_cmp(&kept).is_none();
        match self.keep {
            Keep::Least | Keep::LeastByRows => self.offer_by(values, groups, |kept, v| v < kept || is_nan(kept)),
            Keep::Greatest | Keep::GreatestByRows => self.offer_by(values, groups, |kept, v| v > kept || is_nan(kept)),
            Keep::First => self.offer_by(values, groups, |_, _| false),
            Keep::Last => self.offer_by(values, groups, |_, _| true),
        }
    }

    fn offer_by(&mut self, values: &[T], groups: &[u32], takes: impl Fn(T, T) -> bool) {
        let better = |kept, v| if takes(kept, v) { v } else { kept };
        if let [only] = &mut self.groups[..] {
            *only = only.iter().chain(values).copied().reduce(better);
            return;
        }
        for (group, v) in groups.iter().zip(values) {
            let slot = &mut self.groups[*group as usize];
            *slot = Some(slot.map_or(*v, |kept| better(kept, *v)));
        }
    }
}

impl<T: Scalar> States for Scalars<T> {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.offer(&borrowed(&args[0])?, groups, total);
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        if let Some(Some(v)) = self.groups.get(group) {
            v.put(out);
        }
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        let value = (!state.is_empty()).then(|| T::take(state)).transpose()?;
        self.offer(value.as_slice(), &[group as u32], total);
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.groups.resize(to.max(self.groups.len()), None);
        let none = T::none(&self.ty);
        let values = self.groups[from..to].iter().map(|v| v.unwrap_or(none));
        crate::with_native!(self.ty, N => Ok(array(values.map(T::narrowed::<N>).collect())))
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.groups, n);
    }
    fn bytes(&self) -> usize {
        self.groups.capacity() * size_of::<Option<T>>()
    }
}

/// Any other type: the kept value, and the value it is chosen by where that is another column.
struct Kept {
    value: Type,
    by: Option<Type>,
    keep: Keep,
    groups: Vec<Option<(Value, Option<Value>)>>,
    /// Of each group, while a batch is gone through: its best row there.
    best: Vec<Option<u32>>,
    heap: usize,
}

fn heap(kept: &(Value, Option<Value>)) -> usize {
    value_heap(&kept.0) + kept.1.as_ref().map_or(0, value_heap)
}

impl Kept {
    fn boxed(value: Type, by: Option<Type>, keep: Keep) -> Box<dyn States> {
        Box::new(Kept { value, by, keep, groups: Vec::new(), best: Vec::new(), heap: 0 })
    }

    /// The rows of a batch that may be kept: one of each group, where rows can be compared without becoming values.
    fn contenders(&mut self, args: &[ArrayRef], groups: &[u32]) -> Result<Vec<u32>> {
        let (column, ty) = self.by.as_ref().map_or((&args[0], &self.value), |by| (&args[1], by));
        let keep = self.keep;
        if matches!(keep, Keep::First | Keep::Last) {
            return Ok(self.best_rows(groups, |_, _| keep == Keep::Last));
        }
        if ty.is_float() {
            let floats = borrowed::<f64>(column)?;
            let order =
                |new: usize, best: usize| compare(&Value::Float(floats[new]), &Value::Float(floats[best]), keep);
            return Ok(self.best_rows(groups, |new, best| keep.takes(order(new, best))));
        }
        // A frame that grows comes row by row, and needs no comparator for each.
        let order = if groups.len() < 2 { None } else { row_order(column, ty, keep)? };
        let Some(order) = order else { return Ok((0..groups.len() as u32).collect()) };
        Ok(self.best_rows(groups, |new, best| keep.takes(order(new, best))))
    }

    fn best_rows(&mut self, groups: &[u32], replaces: impl Fn(usize, usize) -> bool) -> Vec<u32> {
        self.best.resize(self.groups.len(), None);
        let mut met = Vec::new();
        for (row, group) in groups.iter().enumerate() {
            let best = &mut self.best[*group as usize];
            match *best {
                None => met.push(*group),
                Some(best) if !replaces(row, best as usize) => continue,
                Some(_) => {}
            }
            *best = Some(row as u32);
        }
        met.into_iter().filter_map(|group| self.best[group as usize].take()).collect()
    }

    fn offer(&mut self, group: usize, value: impl FnOnce() -> Result<Value>, by: Option<Value>) -> Result<()> {
        let mut value = Some(value);
        let mut own = None;
        let takes = match (&self.groups[group], &by) {
            (None, _) => true,
            (Some((_, Some(kept))), Some(new)) => self.keep.takes(compare(new, kept, self.keep)),
            (Some((kept, _)), _) => match self.keep {
                Keep::First => false,
                Keep::Last => true,
                keep => {
                    let new = value.take().map(|v| v()).transpose()?.unwrap_or(Value::Null);
                    let takes = keep.takes(compare(&new, kept, keep));
                    own = Some(new);
                    takes
                }
            },
        };
        if takes {
            let new = match own {
                Some(new) => new,
                None => value.map(|v| v()).transpose()?.unwrap_or(Value::Null),
            };
            let new = (new, by);
            self.heap += heap(&new);
            if let Some(old) = self.groups[group].replace(new) {
                self.heap -= heap(&old);
            }
        }
        Ok(())
    }
}

impl States for Kept {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), None);
        let (ty, by) = (self.value.clone(), self.by.clone());
        for row in self.contenders(args, groups)? {
            let row = row as usize;
            let by = by.as_ref().map(|by| value_at(&args[1], row, by)).transpose()?;
            self.offer(groups[row] as usize, || value_at(&args[0], row, &ty), by)?;
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        if let Some(Some((value, by))) = self.groups.get(group) {
            let mut inner = Vec::new();
            put_value(&mut inner, value);
            put_bytes(out, &inner);
            if let Some(by) = by {
                put_value(out, by);
            }
        }
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.groups.resize(total.max(self.groups.len()), None);
        if state.is_empty() {
            return Ok(());
        }
        let mut r = Reader(state);
        let value = take_value(&mut Reader(r.bytes()?))?;
        let by = if self.by.is_some() { Some(take_value(&mut r)?) } else { None };
        self.offer(group, || Ok(value), by)
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.groups.resize(to.max(self.groups.len()), None);
        let values: Vec<Value> =
            self.groups[from..to].iter().map(|k| k.as_ref().map_or(Value::Null, |(v, _)| v.clone())).collect();
        let none = Value::default_of(&self.value);
        let values: Vec<Value> = values
            .into_iter()
            .zip(&self.groups[from..to])
            .map(|(v, k)| if k.is_none() { none.clone() } else { v })
            .collect();
        array_of(&values, &self.value)
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.best, n);
        let gone: usize = take_first(&mut self.groups, n).into_iter().flatten().map(|k| heap(&k)).sum();
        self.heap -= gone;
    }
    fn bytes(&self) -> usize {
        self.groups.capacity() * size_of::<Option<(Value, Option<Value>)>>()
            + self.best.capacity() * size_of::<Option<u32>>()
            + self.heap
    }
}

/// Values that are chosen by a whole number. Of a batch each group takes one at most, whatever number of rows replace each other.
struct ByNumber {
    value: Type,
    /// Whether the numbers are.
    signed: bool,
    /// XORed with a number's bits this gives one that is greater where the number is preferred.
    turn: u64,
    /// The greatest of these for each group, and the row of the batch whose value it is yet to take.
    best: Vec<(Option<u64>, Option<u32>)>,
    /// As states have them, so that one takes the room of the one before, and is saved and merged as it is.
    values: Vec<Encoded>,
    heap: usize,
}

/// A number or a short text needs no allocation.
type Encoded = SmallVec<u8, 23>;

fn spilled(value: &Encoded) -> usize {
    if value.spilled() { value.capacity() } else { 0 }
}

impl ByNumber {
    fn new(value: Type, signed: bool, keep: Keep) -> ByNumber {
        let sign = if signed { 1 << 63 } else { 0 };
        let turn = if matches!(keep, Keep::Least | Keep::LeastByRows) { !sign } else { sign };
        ByNumber { value, signed, turn, best: Vec::new(), values: Vec::new(), heap: 0 }
    }
    fn grow(&mut self, total: usize) {
        if total > self.best.len() {
            self.best.resize(total, (None, None));
            self.values.resize(total, Encoded::new());
        }
    }
    fn take(&mut self, group: usize, value: &[u8]) {
        let kept = &mut self.values[group];
        self.heap -= spilled(kept);
        // Texts of one column are of about one length: an eighth more is room for most of those that follow.
        if value.len() > kept.capacity() {
            *kept = Encoded::with_capacity(value.len() + value.len() / 8);
        } else if value.len() < spilled(kept) / 2 {
            *kept = Encoded::with_capacity(value.len());
        }
        kept.clear();
        kept.extend_from_slice_copy(value);
        self.heap += spilled(kept);
    }
}

impl States for ByNumber {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.grow(total);
        let mut changed: Vec<u32> = Vec::new();
        for (row, (g, by)) in groups.iter().zip(borrowed::<u64>(&args[1])?.iter()).enumerate() {
            let (best, from) = &mut self.best[*g as usize];
            if *best < Some(by ^ self.turn) {
                *best = Some(by ^ self.turn);
                if from.replace(row as u32).is_none() {
                    changed.push(*g);
                }
            }
        }
        let mut value = Vec::new();
        for g in changed {
            if let Some(row) = self.best[g as usize].1.take() {
                value.clear();
                put_row(&mut value, &args[0], row as usize, &self.value)?;
                self.take(g as usize, &value);
            }
        }
        Ok(())
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        if let (Some((Some(best), _)), Some(value)) = (self.best.get(group), self.values.get(group)) {
            put_bytes(out, value);
            let by = best ^ self.turn;
            put_value(out, &if self.signed { Value::Int(by as i64) } else { Value::UInt(by) });
        }
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.grow(total);
        if state.is_empty() {
            return Ok(());
        }
        let mut r = Reader(state);
        let value = take_encoded(&mut Reader(r.bytes()?))?;
        let by = Some(take_value(&mut r)?.as_i128().unwrap_or_default() as u64 ^ self.turn);
        if self.best[group].0 < by {
            self.best[group].0 = by;
            self.take(group, value);
        }
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.grow(to);
        // A default may be wider than any state.
        hold_fixed(to - from, &self.value)?;
        let (mut none, mut column) = (Vec::new(), Builder::new(&self.value, to - from)?);
        put_value(&mut none, &Value::default_of(&self.value));
        for value in &self.values[from..to] {
            column.take(&mut Reader(if value.is_empty() { &none } else { value }))?;
        }
        column.finish()
    }
    fn drop_first(&mut self, n: usize) {
        take_first(&mut self.best, n);
        let gone: usize = take_first(&mut self.values, n).iter().map(spilled).sum();
        self.heap -= gone;
    }
    fn bytes(&self) -> usize {
        let each = size_of::<(Option<u64>, Option<u32>)>() + size_of::<Encoded>();
        self.best.capacity().max(self.values.capacity()) * each + self.heap
    }
}
