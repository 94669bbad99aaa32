//! -ArgMin and -ArgMax: an aggregate of the rows with the least, or greatest, last argument (`sumArgMax(x, version)`).

use super::parts::Parts;
use super::rows::filter_rows;
use super::{COMBINATOR, Combinator, Combined, count_error};
use crate::agg::groups::value_heap;
use crate::agg::kept::{Keep, compare};
use crate::agg::{States, take_first};
use crate::expr::metered::value_at;
use crate::func::num::illegal;
use crate::state::{Reader, put_value, take_value};
use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Code, Error, Result, Type, Value};
use std::cmp::Ordering;
use std::sync::Arc;

pub const ARG_MIN: Combinator = Combinator {
    name: "ArgMin",
    description: "Only the rows with the least last argument.",
    create: |inner, parameters, types| create(inner, parameters, types, Keep::Least),
    ..BASE
};

pub const ARG_MAX: Combinator = Combinator {
    name: "ArgMax",
    description: "Only the rows with the greatest last argument.",
    create: |inner, parameters, types| create(inner, parameters, types, Keep::Greatest),
    ..BASE
};

const BASE: Combinator = Combinator {
    own_argument: true,
    infer: |inner, parameters, types| match types.split_last() {
        None => Err(count_error(&inner.name(), 0, (1, usize::MAX))),
        Some((key, _)) if matches!(key.base(), Type::AggregateFunction(_)) => Err(illegal(key, &inner.name())),
        Some((_, others)) => inner.infer(parameters, others),
    },
    ..COMBINATOR
};

fn create(inner: &Arc<Combined>, parameters: &[Value], types: &[Type], keep: Keep) -> Result<Box<dyn States>> {
    let Some((key, others)) = types.split_last() else {
        return Err(Error::new(Code::LogicalError, "a row is chosen by no argument"));
    };
    // ClickHouse compares these keys row by row, with and without GROUP BY.
    let keep = match keep {
        Keep::Least if key.base().is_compound() => Keep::LeastByRows,
        Keep::Greatest if key.base().is_compound() => Keep::GreatestByRows,
        _ => keep,
    };
    let (inner, parameters, others) = (Arc::clone(inner), parameters.to_vec(), others.to_vec());
    let make = move || inner.create(&parameters, &others);
    let parts = Parts::new(make()?);
    Ok(Box::new(ByKey { key: key.clone(), keep, make: Box::new(make), parts, groups: Vec::new(), heap: 0 }))
}

/// State: the key, then that of its rows.
struct ByKey {
    key: Type,
    keep: Keep,
    make: Box<dyn Fn() -> Result<Box<dyn States>> + Send>,
    parts: Parts,
    /// Of each group: the best key so far, and the part that its rows are.
    groups: Vec<Option<(Value, u32)>>,
    heap: usize,
}

/// Parts of keys that are the best no more, beside as many as there are groups, before they are given up.
const LEFT_OVER: usize = 1024;

impl ByKey {
    fn grow(&mut self, total: usize) {
        self.groups.resize(total.max(self.groups.len()), None);
    }
    /// The part of a group's rows with this key, if there is no better one. NaN itself equals no key, so it has one row.
    fn part(&mut self, group: usize, key: &Value) -> Option<u32> {
        let is_nan = matches!(key, Value::Float(f) if f.is_nan());
        let slot = &mut self.groups[group];
        match slot {
            Some(_) if is_nan => return None,
            Some((best, part)) if compare(key, best, self.keep) == Some(Ordering::Equal) => return Some(*part),
            Some((best, _)) if !self.keep.takes(compare(key, best, self.keep)) => return None,
            _ => {}
        }
        let part = self.parts.add();
        self.heap += value_heap(key);
        if let Some((old, _)) = slot.replace((key.clone(), part)) {
            self.heap = self.heap.saturating_sub(value_heap(&old));
        }
        Some(part)
    }
    /// Gives up the parts of keys that were better once.
    fn compact(&mut self) -> Result<()> {
        if self.parts.len() <= 2 * self.groups.len() + LEFT_OVER {
            return Ok(());
        }
        let mut parts = Parts::new((self.make)()?);
        let mut state = Vec::new();
        for (_, part) in self.groups.iter_mut().flatten() {
            state.clear();
            self.parts.save(*part, &mut state)?;
            *part = parts.add();
            parts.merge(&mut Reader(&state), *part)?;
        }
        self.parts = parts;
        Ok(())
    }
}

impl States for ByKey {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        self.grow(total);
        let Some((keys, rest)) = args.split_last() else {
            return Err(Error::new(Code::LogicalError, "a row is chosen by no argument"));
        };
        let keys: Vec<Value> = (0..keys.len()).map(|i| value_at(keys, i, &self.key)).collect::<Result<_>>()?;
        // The best keys first, so that only their rows are aggregated.
        let mut parts: Vec<Option<u32>> = keys.iter().zip(groups).map(|(key, g)| self.part(*g as usize, key)).collect();
        for (part, g) in parts.iter_mut().zip(groups) {
            *part = part.filter(|own| matches!(self.groups.get(*g as usize), Some(Some((_, best))) if best == own));
        }
        let keep: BooleanArray = parts.iter().map(|p| Some(p.is_some())).collect();
        let (rest, _) = filter_rows(rest, &[], &keep)?;
        self.parts.update(&rest, &parts.into_iter().flatten().collect::<Vec<u32>>())?;
        self.compact()
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        let Some(Some((key, part))) = self.groups.get(group) else { return Ok(()) };
        put_value(out, key);
        self.parts.save(*part, out)
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        self.grow(total);
        if state.is_empty() {
            return Ok(());
        }
        let mut r = Reader(state);
        let key = take_value(&mut r)?;
        match self.part(group, &key) {
            Some(part) => self.parts.merge(&mut r, part)?,
            None => return Ok(()),
        }
        self.compact()
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.grow(to);
        let mut none = None;
        let parts = self.groups[from..to].iter().map(|g| match g {
            Some((_, part)) => *part,
            None => *none.get_or_insert_with(|| self.parts.add()),
        });
        let parts = parts.collect();
        self.parts.finish(parts)
    }
    fn drop_first(&mut self, n: usize) {
        let gone: usize = take_first(&mut self.groups, n).into_iter().flatten().map(|(k, _)| value_heap(&k)).sum();
        self.heap = self.heap.saturating_sub(gone);
        if self.groups.is_empty() {
            self.parts.clear();
        }
    }
    fn bytes(&self) -> usize {
        self.parts.bytes() + self.heap + self.groups.capacity() * size_of::<Option<(Value, u32)>>()
    }
}
