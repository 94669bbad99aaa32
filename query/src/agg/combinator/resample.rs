//! -Resample: ranges of the last argument apart (`avgResample(0, 100, 10)(x, age)`), as an array.

use super::rows::filter_rows;
use super::{COMBINATOR, Combinator};
use crate::agg::States;
use crate::expr::meter;
use crate::func::array::lists_of;
use crate::func::num::wides;
use crate::state::{Reader, put_bytes};
use arrow::array::{ArrayRef, BooleanArray};
use olly_types::{Code, Error, Result, Type, Value};

pub const RESAMPLE: Combinator = Combinator {
    name: "Resample",
    description: "Ranges of the last argument apart, as an array. Its parameters (start, end, step) stand behind the function's.",
    own_argument: true,
    infer: |inner, parameters, types| {
        let (own, others, _) = split(&inner.name(), parameters, types)?;
        inner.infer(own, others).map(Type::array)
    },
    create: |inner, parameters, types| {
        let (own, others, ranges) = split(&inner.name(), parameters, types)?;
        let item = inner.infer(own, others)?;
        Ok(Box::new(Resample { item, ranges, inner: inner.create(own, others)?, total: 0 }))
    },
    ..COMBINATOR
};

#[derive(Clone, Copy)]
struct Ranges {
    start: i128,
    end: i128,
    step: i128,
    count: usize,
}

/// Most ranges, as in ClickHouse.
const MOST: i128 = 1 << 20;

/// Parameters and argument types of the function, and the ranges.
fn split<'a>(name: &str, parameters: &'a [Value], types: &'a [Type]) -> Result<(&'a [Value], &'a [Type], Ranges)> {
    let bad = |code, text: &str| Error::new(code, text.replace("{}", name));
    let count = "Incorrect number of parameters for aggregate function with Resample suffix";
    let (own, ranges) = parameters
        .len()
        .checked_sub(3)
        .map(|n| parameters.split_at(n))
        .ok_or_else(|| bad(Code::NumberOfArgumentsDoesNotMatch, count))?;
    // ClickHouse reads the ends in the key's sign.
    let is_unsigned = |t: &Type| t.is_unsigned_integer() || matches!(t, Type::Date | Type::DateTime(_));
    let unsigned = types.last().is_some_and(|key| is_unsigned(key.unnamed()));
    let number = |v: &Value| match v.as_i128() {
        Some(n) if unsigned => Ok(i128::from(n as u64)),
        Some(n) => Ok(i128::from(n as i64)),
        None => Err(bad(Code::BadGet, "Parameters of aggregate function {}Resample should be integers")),
    };
    let (start, end, step) = (number(&ranges[0])?, number(&ranges[1])?, number(&ranges[2])?);
    if step <= 0 {
        let text = "The step given in function {}Resample should not be zero";
        return Err(bad(Code::ArgumentOutOfBound, text));
    }
    let count = ((end - start).max(0) + step - 1) / step;
    if count > MOST {
        let text = "The range given in function {}Resample contains too many elements";
        return Err(bad(Code::ArgumentOutOfBound, text));
    }
    let fine = |t: &Type| {
        t.is_integer() || t.is_enum() || matches!(t, Type::Date | Type::Date32 | Type::DateTime(_) | Type::Interval(_))
    };
    match types.split_last() {
        Some((key, others)) if fine(key.unnamed()) => {
            Ok((own, others, Ranges { start, end, step, count: count as usize }))
        }
        _ => {
            let text = "Illegal types of argument for aggregate function {}Resample, the type of the last argument should be \
                        native integer or integer-like";
            Err(bad(Code::IllegalTypeOfArgument, text))
        }
    }
}

/// Group `g` has the inner groups from `g * count` on. State: that of each range with its length.
struct Resample {
    item: Type,
    ranges: Ranges,
    inner: Box<dyn States>,
    total: usize,
}

/// Bytes that a state takes at least.
const STATE_BYTES: usize = 16;

impl Resample {
    /// The number of inner groups.
    fn grow(&mut self, total: usize) -> Result<usize> {
        if total > self.total {
            meter::more((total - self.total).saturating_mul(self.ranges.count).saturating_mul(STATE_BYTES))?;
            self.total = total;
        }
        let all = self.total.saturating_mul(self.ranges.count);
        if u32::try_from(all).is_err() {
            return Err(Error::new(Code::TooManyRows, "more than 2^32 groups of -Resample"));
        }
        Ok(all)
    }
}

impl States for Resample {
    fn update(&mut self, args: &[ArrayRef], groups: &[u32], total: usize) -> Result<()> {
        let all = self.grow(total)?;
        let Some((keys, rest)) = args.split_last() else {
            return Err(Error::new(Code::LogicalError, "-Resample without a key"));
        };
        let Ranges { start, end, step, count } = self.ranges;
        let keys = wides(keys)?;
        let keep: BooleanArray = keys.iter().map(|k| Some((start..end).contains(k))).collect();
        let (rest, groups) = filter_rows(rest, groups, &keep)?;
        let keys = keys.into_iter().filter(|k| (start..end).contains(k));
        let parts: Vec<u32> =
            groups.iter().zip(keys).map(|(g, k)| *g * count as u32 + ((k - start) / step) as u32).collect();
        self.inner.update(&rest, &parts, all)
    }
    fn save(&self, group: usize, out: &mut Vec<u8>) -> Result<()> {
        for i in 0..self.ranges.count {
            let mut state = Vec::new();
            self.inner.save(group * self.ranges.count + i, &mut state)?;
            put_bytes(out, &state);
        }
        Ok(())
    }
    fn merge(&mut self, state: &[u8], group: usize, total: usize) -> Result<()> {
        let all = self.grow(total)?;
        let mut r = Reader(state);
        for i in 0..if state.is_empty() { 0 } else { self.ranges.count } {
            self.inner.merge(r.bytes()?, group * self.ranges.count + i, all)?;
        }
        Ok(())
    }
    fn finish(&mut self, from: usize, to: usize) -> Result<ArrayRef> {
        self.grow(to)?;
        let count = self.ranges.count;
        let values = self.inner.finish(from * count, to * count)?;
        lists_of(&self.item, std::iter::repeat_n(count, to - from), values)
    }
    fn drop_first(&mut self, n: usize) {
        self.inner.drop_first(n * self.ranges.count);
        self.total = self.total.saturating_sub(n);
    }
    fn bytes(&self) -> usize {
        self.inner.bytes()
    }
}
