//! The row that WITH FILL has come to: which one is missing next before a row of the input.
//!
//! Several columns count like digits: the last one that has an end (TO, STALENESS) goes first, and starts again as those before it
//! go on. What a query asks for that would never come to an end, or that its columns cannot hold, is an error.

use crate::expr::metered::value_at;
use crate::expr::{Expr, eval};
use crate::func::{Column, EvalContext};
use arrow::datatypes::i256;
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};

/// A value of a filled column: numbers as they are carried.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Point {
    Int(i128),
    Float(f64),
}

impl Point {
    /// None of NULL, and of what cannot be filled.
    pub fn of(value: &Value) -> Option<Point> {
        match value {
            Value::Float(f) => Some(Point::Float(*f)),
            value => value.as_i128().map(Point::Int),
        }
    }
    /// The same of a value that may be a wide integer.
    ///
    /// # Errors
    /// 48 for one that an Int128 does not hold.
    pub fn of_type(value: &Value, ty: &Type) -> Result<Option<Point>> {
        let (Value::Bytes(carrier), Type::Wide(wide)) = (value, ty.base()) else { return Ok(Point::of(value)) };
        match wide.get(carrier).to_i128().filter(|n| wide.is_signed() || *n >= 0) {
            Some(n) => Ok(Some(Point::Int(n))),
            None => Err(Error::unsupported("WITH FILL of numbers beyond the range of Int128")),
        }
    }
    fn is_finite(self) -> bool {
        !matches!(self, Point::Float(f) if !f.is_finite())
    }
    fn same(self, other: Point) -> bool {
        match (self, other) {
            (Point::Float(a), Point::Float(b)) => a == b || a.is_nan() && b.is_nan(),
            (a, b) => a == b,
        }
    }
    /// The value in a column's type, where that has it.
    fn value(self, ty: &Type) -> Option<Value> {
        let n = match self {
            Point::Float(f) => return Some(Value::Float(f)),
            Point::Int(n) => n,
        };
        let range = match ty.base() {
            Type::Wide(wide) => {
                return (wide.is_signed() || n >= 0).then(|| Value::bytes(wide.carried(i256::from_i128(n))));
            }
            Type::Bool => 0..=1,
            Type::UInt8 => 0..=i128::from(u8::MAX),
            Type::UInt16 | Type::Date => 0..=i128::from(u16::MAX),
            Type::UInt32 | Type::DateTime(_) => 0..=i128::from(u32::MAX),
            Type::UInt64 => 0..=i128::from(u64::MAX),
            Type::Int8 => i128::from(i8::MIN)..=i128::from(i8::MAX),
            Type::Int16 => i128::from(i16::MIN)..=i128::from(i16::MAX),
            Type::Int32 | Type::Date32 => i128::from(i32::MIN)..=i128::from(i32::MAX),
            _ => i128::from(i64::MIN)..=i128::from(i64::MAX),
        };
        let value = u64::try_from(n).map(Value::UInt).or_else(|_| i64::try_from(n).map(Value::Int)).ok()?;
        range.contains(&n).then_some(value)
    }
}

/// How far a column goes on.
#[derive(Clone)]
pub enum Step {
    By(Point),
    /// So many months and the like: an expression over the value and over how many.
    Calendar(Expr, i64),
}

/// One column WITH FILL.
#[derive(Clone)]
pub struct FillColumn {
    pub ty: Type,
    pub descending: bool,
    pub from: Option<Point>,
    pub to: Option<Point>,
    pub step: Step,
    pub staleness: Option<Step>,
}

fn invalid(text: &str) -> Error {
    Error::new(Code::InvalidWithFillExpression, text)
}

fn beyond() -> Error {
    invalid("WITH FILL comes to a value beyond the range of its column")
}

impl FillColumn {
    /// Whether `a` comes before `b`. NaN is the greatest, as in ClickHouse, wherever ORDER BY has put it.
    pub fn before(&self, a: Point, b: Point) -> bool {
        let (a, b) = if self.descending { (b, a) } else { (a, b) };
        match (a, b) {
            (Point::Int(a), Point::Int(b)) => a < b,
            (Point::Float(a), Point::Float(b)) => a < b || b.is_nan() && !a.is_nan(),
            (Point::Int(a), Point::Float(b)) => (a as f64) < b,
            (Point::Float(a), Point::Int(b)) => a < b as f64,
        }
    }

    fn nearer(&self, a: Option<Point>, b: Option<Point>) -> Option<Point> {
        match (a, b) {
            (Some(a), Some(b)) => Some(if self.before(a, b) { a } else { b }),
            (a, b) => a.or(b),
        }
    }

    fn after(&self, value: Point, step: &Step, times: i64, context: &EvalContext) -> Result<Point> {
        match (step, value) {
            (Step::By(Point::Int(by)), Point::Int(n)) => {
                by.checked_mul(i128::from(times)).and_then(|by| n.checked_add(by)).map(Point::Int).ok_or_else(beyond)
            }
            (Step::By(Point::Float(by)), Point::Float(f)) => Ok(Point::Float(f + by * times as f64)),
            (Step::Calendar(e, n), value) => {
                let many = Value::Int(n.checked_mul(times).ok_or_else(beyond)?);
                let value = value.value(&self.ty).ok_or_else(beyond)?;
                let inputs =
                    [Column::Array(array_of(&[value], &self.ty)?), Column::Array(array_of(&[many], &Type::Int64)?)];
                let array = match eval(e, &inputs, 1, context)? {
                    Column::Array(a) | Column::Const(a) => a,
                    Column::Lambda(_) => return Err(beyond()),
                };
                Point::of(&value_at(&array, 0, &e.ty)?).ok_or_else(beyond)
            }
            _ => Err(invalid("The step of WITH FILL is of another kind than its column")),
        }
    }

    /// The next value.
    fn next(&self, value: Point, context: &EvalContext) -> Result<Point> {
        let next = self.after(value, &self.step, 1, context)?;
        if self.before(value, next) {
            return Ok(next);
        }
        Err(invalid("The step of WITH FILL does not lead on in the direction of ORDER BY"))
    }

    /// The last value that steps come to without passing `to`.
    fn up_to(&self, mut value: Point, to: Point, context: &EvalContext) -> Result<Point> {
        if let (Step::By(Point::Int(by)), Point::Int(from), Point::Int(to)) = (&self.step, value, to) {
            let short = to.checked_sub(from).and_then(|way| way.checked_rem(*by));
            return short.map(|short| Point::Int(to - short)).ok_or_else(beyond);
        }
        let mut times: i64 = 1;
        while times > 0 {
            let next = self.after(value, &self.step, times, context)?;
            if self.before(value, next) && !self.before(to, next) {
                // Floats that are so far apart have no digit for a single step, and the way to an infinite one has no end.
                if times == i64::MAX && matches!(to, Point::Float(_)) {
                    return Ok(to);
                }
                value = next;
                times = times.saturating_mul(2);
            } else {
                times /= 2;
            }
        }
        Ok(value)
    }
}

/// The columns WITH FILL, and where they are.
pub struct FillRow<'a> {
    columns: &'a [FillColumn],
    context: &'a EvalContext,
    pub row: Vec<Option<Point>>,
    /// The input's row that comes next; all NULL behind the last.
    pub next: Vec<Option<Point>>,
    /// Where each column ends, without its last value: TO, or what is nearer of it and STALENESS.
    ends: Vec<Option<Point>>,
    /// `row` has gone out.
    pub made: bool,
    /// `row` was moved since [`FillRow::settle`].
    moved: bool,
}

impl<'a> FillRow<'a> {
    pub fn new(columns: &'a [FillColumn], context: &'a EvalContext) -> FillRow<'a> {
        let ends = columns.iter().map(|c| c.to).collect();
        let nulls = vec![None; columns.len()];
        FillRow { columns, context, row: nulls.clone(), next: nulls, ends, made: false, moved: false }
    }

    /// The values of `row` in the columns' types.
    pub fn values(&self) -> Result<Vec<Value>> {
        let value = |(point, column): (&Option<Point>, &FillColumn)| match point {
            None => Ok(Value::default_of(&column.ty)),
            Some(point) => point.value(&column.ty).ok_or_else(beyond),
        };
        self.row.iter().zip(self.columns).map(value).collect()
    }

    /// Begins with the first row of a prefix; whether a row is missing before it.
    pub fn enter(&mut self, values: &[Option<Point>]) -> bool {
        for (i, (value, column)) in values.iter().zip(self.columns).enumerate() {
            if let Some(from) = column.from
                && !value.is_some_and(|value| value.same(from))
            {
                self.start(i);
                self.made = false;
                return value.is_some_and(|value| column.before(from, value));
            }
            self.row[i] = *value;
        }
        false
    }

    /// The columns from this one on have their first values.
    pub fn start(&mut self, from: usize) {
        for (value, column) in self.row.iter_mut().zip(self.columns).skip(from) {
            *value = column.from;
        }
    }

    /// Whether the first of two rows comes before the second; what is NULL in one of them does not count.
    fn earlier(&self, a: &[Option<Point>], b: &[Option<Point>]) -> bool {
        for ((a, b), column) in a.iter().zip(b).zip(self.columns) {
            if let (Some(a), Some(b)) = (a, b)
                && !a.same(*b)
            {
                return column.before(*a, *b);
            }
        }
        false
    }
    pub fn is_before_next(&self) -> bool {
        self.earlier(&self.row, &self.next)
    }
    pub fn is_behind_next(&self) -> bool {
        self.earlier(&self.next, &self.row)
    }

    /// There was no row of the input yet.
    pub fn is_first(&self) -> bool {
        self.next.iter().all(Option::is_none) && self.row.iter().any(Option::is_some)
    }

    /// Whether some column has an end, and the first such one has not come to it.
    pub fn has_room(&self) -> Option<bool> {
        if self.ends.iter().all(Option::is_none) {
            return None;
        }
        let ended = self.row.iter().zip(&self.ends).zip(self.columns);
        let mut first = ended.filter_map(|((row, end), column)| Some(column.before((*row)?, (*end)?)));
        Some(first.next().unwrap_or(true))
    }

    /// STALENESS counts from a row of the input. Behind a NULL only TO is left.
    pub fn refresh(&mut self, values: &[Option<Point>]) -> Result<()> {
        for ((end, value), column) in self.ends.iter_mut().zip(values).zip(self.columns) {
            *end = column.to;
            if let (Some(staleness), Some(value)) = (&column.staleness, value) {
                let last = column.after(*value, staleness, 1, self.context)?;
                // Below 0 where nothing is: no row then.
                let unsigned = column.ty.base().is_unsigned_integer();
                let last = if unsigned && matches!(last, Point::Int(n) if n < 0) { *value } else { last };
                *end = column.nearer(column.to, Some(last));
            }
        }
        Ok(())
    }

    /// Takes the columns behind one that has come to the next row's value to their first values. Whether that row is missing.
    fn align(&mut self, from: usize) -> bool {
        let mut missing = false;
        for (i, column) in self.columns.iter().enumerate().skip(from) {
            let (next, end) = (self.next[i], self.ends[i]);
            self.row[i] = column.from.or(next);
            let before = |other: Option<Point>| match (self.row[i], other) {
                (_, None) => true,
                (Some(value), Some(other)) => column.before(value, other),
                (None, Some(_)) => false,
            };
            missing |= before(next) && before(end);
        }
        missing
    }

    /// Goes on by one step; whether the row it comes to is missing.
    pub fn go_on(&mut self) -> Result<bool> {
        let open = |i: usize| {
            let border = self.columns[i].nearer(self.ends[i], self.next[i]);
            matches!((self.row[i], border), (Some(value), Some(border)) if !value.same(border))
        };
        let Some(at) = (0..self.row.len()).find(|i| open(*i)) else { return Ok(false) };
        let (column, Some(value)) = (&self.columns[at], self.row[at]) else { return Ok(false) };
        let (next, end) = (self.next[at], self.ends[at]);
        let passed = |value: Point| {
            next.is_some_and(|next| column.before(next, value)) || end.is_some_and(|end| !column.before(value, end))
        };
        if !value.is_finite() || next.is_some_and(|n| !n.is_finite()) || passed(value) {
            return Ok(false);
        }
        for i in (at + 1..self.row.len()).rev() {
            let (Some(value), Some(end)) = (self.row[i], self.ends[i]) else { continue };
            let value = self.columns[i].next(value, self.context)?;
            if self.columns[i].before(value, end) {
                self.row[i] = Some(value);
                self.start(i + 1);
                self.moved = true;
                return Ok(true);
            }
        }
        let value = column.next(value, self.context)?;
        if passed(value) {
            return Ok(false);
        }
        self.row[at] = Some(value);
        self.moved = true;
        if next.is_some_and(|next| value.same(next)) {
            return Ok(self.align(at + 1));
        }
        self.start(at + 1);
        Ok(true)
    }

    /// Passes over what STALENESS leaves out before the next row; whether the row it comes to is missing.
    pub fn catch_up(&mut self) -> Result<bool> {
        for at in 0..self.row.len() {
            let (Some(value), Some(next)) = (self.row[at], self.next[at]) else { continue };
            if value.same(next) {
                continue;
            }
            let column = &self.columns[at];
            if column.before(next, value) {
                return Ok(false);
            }
            let value = column.up_to(value, next, self.context)?;
            self.row[at] = Some(value);
            if value.same(next) {
                self.moved = true;
                return Ok(self.align(at + 1));
            }
            for (value, column) in self.row.iter_mut().zip(self.columns).skip(at + 1) {
                *value = column.to;
            }
            self.moved = false;
            return Ok(false);
        }
        Ok(false)
    }

    /// The row has gone out.
    pub fn went_out(&mut self) {
        self.made = true;
        self.moved = false;
    }

    /// Before a row of the input goes out: a row that was come to and is none that is missing may be one later.
    pub fn settle(&mut self) {
        if std::mem::take(&mut self.moved) {
            self.made = false;
        }
    }
}
