//! arrayIntersect: what all arrays have, in the narrowest of their types.

use super::array::{bounds, choose_into, item, list_of, lists};
use super::cast::{OnError, convert};
use super::conversion_cast::accurate_values;
use super::num::illegal;
use super::seen::{Items, Seen};
use super::wide::shape;
use super::{Arg, Call, EvalContext};
use crate::expr::{internal, metered};
use arrow::array::{Array, ArrayRef, AsArray, ListArray};
use arrow::buffer::NullBuffer;
use arrow::compute::kernels::cmp;
use arrow::compute::nullif;
use olly_types::{Code, Error, Result, Type};

/// Of the narrowest of the element types, as what all arrays have fits each of them; of nothing where one array is.
pub(super) fn result_type(args: &[Arg]) -> Result<Type> {
    let items = args.iter().map(|a| item(&a.ty, "arrayIntersect")).collect::<Result<Vec<_>>>()?;
    if items.contains(&Type::Nothing) {
        return Ok(Type::array(Type::Nothing));
    }
    let Some(first) = args.first() else { return Err(Error::unsupported("arrayIntersect without arrays")) };
    if items.iter().all(|t| Some(t) == items.first()) {
        return Ok(first.ty.clone());
    }
    narrowest_of(&items, false).map(Type::array)
}

fn narrowest_of(items: &[Type], any_null: bool) -> Result<Type> {
    let plain: Vec<Type> = items.iter().map(Type::without_inner_dictionaries).collect();
    narrowest(&plain.iter().collect::<Vec<_>>(), any_null).ok_or_else(|| match crate::typing::common_type(&plain) {
        Ok(_) => Error::unsupported("arrayIntersect of arrays of different types"),
        Err(_) => {
            let names: Vec<String> = plain.iter().map(Type::to_string).collect();
            Error::new(Code::NoCommonType, format!("There is no subtype for types {}", names.join(", ")))
        }
    })
}

/// At each depth it is Nullable where all types are; with `any_null` where one is, so that each can be cast to it.
fn narrowest(types: &[&Type], any_null: bool) -> Option<Type> {
    let bases: Vec<&Type> = types.iter().map(|t| t.base()).collect();
    let first = *bases.first()?;
    let base = match first {
        _ if bases.iter().all(|t| t.equals_but_for_zones(first)) => first.clone(),
        _ if bases.iter().all(|t| matches!(t, Type::Bool | Type::UInt8)) => first.clone(),
        _ if bases.iter().all(|t| matches!(t, Type::Date | Type::DateTime(_))) => Type::Date,
        _ if bases.iter().all(|t| t.is_string()) => {
            let mut fixed = bases.iter().copied().filter(|t| **t != Type::String);
            let one = fixed.next()?;
            fixed.all(|other| other == one).then(|| one.clone())?
        }
        Type::Array(_) => {
            let items = bases.iter().map(|t| if let Type::Array(item) = t { Some(&**item) } else { None });
            Type::array(narrowest(&items.collect::<Option<Vec<&Type>>>()?, any_null)?)
        }
        Type::Tuple(own) => {
            let mut elements = Vec::with_capacity(own.len());
            for at in 0..own.len() {
                let parts = bases.iter().map(|t| match t {
                    Type::Tuple(all) if all.len() == own.len() => all.get(at).map(|(_, ty)| ty),
                    _ => None,
                });
                elements.push(narrowest(&parts.collect::<Option<Vec<&Type>>>()?, any_null)?);
            }
            Type::tuple(elements)
        }
        _ if bases.iter().all(|t| shape(t).is_some() || t.is_float()) => {
            let integers = bases.iter().filter_map(|t| shape(t).map(|(signed, bytes)| ((bytes, signed), *t)));
            match integers.min_by_key(|(size, _)| *size) {
                Some((_, Type::Bool)) => Type::UInt8,
                Some((_, ty)) => ty.clone(),
                None => Type::Float32,
            }
        }
        _ => return None,
    };
    let with_null = types.iter().filter(|t| t.is_nullable()).count();
    Some(if with_null == types.len() || any_null && with_null > 0 { Type::nullable(base) } else { base })
}

/// An argument, with its items as they are compared.
struct Side {
    list: ListArray,
    /// The type of the items of `list`.
    ty: Type,
    items: Items,
    /// NULL where an integer or a time is none of the common type.
    fitting: Option<NullBuffer>,
}

impl Side {
    /// `common`: the narrowest type, where the arguments' types differ. Integers and times are compared by value; all else is cast
    /// to it: 1.5 among integers is 1.
    fn of(call: &Call<'_>, at: usize, ty: &Type, common: Option<&Type>) -> Result<Side> {
        let (mut list, mut ty) = (list_of(call, at)?, ty.clone());
        if let Some(common) = common {
            let exact = match (ty.base(), common.base()) {
                (Type::DateTime(_), Type::Date) => Some(midnights(list.values(), &ty, call.context)?),
                (own, _) if shape(own).is_none() => None,
                (_, Type::Bool) => Some(accurate_values(list.values(), &ty, &Type::UInt8, call.context)?),
                (_, number) => Some(accurate_values(list.values(), &ty, number, call.context)?),
            };
            if let Some(values) = exact {
                let given = list.values().logical_nulls();
                let fitting = values.logical_nulls().map(|own| match given {
                    Some(given) => NullBuffer::new(own.inner() | &!given.inner()),
                    None => own,
                });
                return Ok(Side { list, ty, items: Items::of(&values)?, fitting });
            }
            // What does not fit is an error, unless the argument itself may have NULL.
            let common = if ty.is_nullable() { common } else { common.base() };
            let (from, to) = (Type::array(ty), Type::array(common.clone()));
            list = convert(&call.array(at)?, &from, &to, call.context, OnError::Fail)?.as_list::<i32>().clone();
            ty = common.clone();
        }
        Ok(Side { items: Items::of(list.values())?, list, ty, fitting: None })
    }

    /// The items of a row that may be in the result.
    fn candidates(&self, row: usize) -> impl Iterator<Item = u32> {
        let (from, to) = bounds(&self.list, row);
        (from..to).filter(|i| self.fitting.as_ref().is_none_or(|fitting| fitting.is_valid(*i as usize)))
    }
}

/// The days that begin at these times; NULL for other times.
fn midnights(times: &ArrayRef, ty: &Type, context: &EvalContext) -> Result<ArrayRef> {
    let (day, time) = (Type::nullable(Type::Date), Type::nullable(ty.base().clone()));
    let times = convert(times, ty, &time, context, OnError::Fail)?;
    let days = convert(&times, &time, &day, context, OnError::Fail)?;
    let starts = convert(&days, &day, &time, context, OnError::Fail)?;
    nullif(&days, &cmp::neq(&times, &starts).map_err(internal)?).map_err(internal)
}

pub(super) fn intersect(call: &Call<'_>) -> Result<ArrayRef> {
    let Type::Array(t) = call.result else { return Err(illegal(call.result, "arrayIntersect")) };
    if **t == Type::Nothing {
        return lists(call.result, vec![0; call.rows], olly_types::batch::empty_carrier(t));
    }
    let types = call.types.iter().map(|t| item(t, "arrayIntersect")).collect::<Result<Vec<_>>>()?;
    let common = types.iter().any(|own| *own != **t).then(|| narrowest_of(&types, true)).transpose()?;
    let sides = types.iter().enumerate().map(|(at, ty)| Side::of(call, at, ty, common.as_ref()));
    let sides = sides.collect::<Result<Vec<_>>>()?;
    let Some((first, others)) = sides.split_first() else { return Err(illegal(call.result, "arrayIntersect")) };
    let own = Type::array(first.ty.clone());
    let mut seen = Seen::of(&first.items);
    // At the first place of each value in the first array: how many arrays have it, counted up to the first that lacks it.
    let mut met: Vec<u32> = Vec::new();
    let chosen = choose_into(&first.list, &own, |from, to, row, chosen| {
        let place = |item: u32| (item - from) as usize;
        seen.clear();
        met.clear();
        metered::ask(place(to) * size_of::<u32>())?;
        met.resize(place(to), 0);
        for i in first.candidates(row) {
            met[place(i)] = u32::from(seen.first(i)?);
        }
        for (before, side) in (1..).zip(others) {
            for own in side.candidates(row).filter_map(|i| seen.find(side.items.key(i))) {
                let count = &mut met[place(own)];
                *count += u32::from(*count == before);
            }
        }
        chosen.extend((from..to).filter(|i| met[place(*i)] as usize == sides.len()));
        Ok(())
    })?;
    convert(&chosen, &own, call.result, call.context, OnError::Fail)
}
