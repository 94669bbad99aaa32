//! Conditions that hold for no row whatever there is: comparisons with what a type has not, and such that exclude each other.

use crate::expr::{Expr, ExprKind};
use crate::func::num::int_shape;
use olly_types::{Type, Value};
use std::cmp::Ordering::{self, Equal, Greater, Less};
use std::collections::HashMap;

/// Whether conditions that must all hold exclude each other to ClickHouse, which looks at that where none of them can be NULL.
pub(super) fn excluded(conjuncts: &[&Expr]) -> bool {
    if conjuncts.iter().any(|e| e.ty.is_nullable()) {
        return false;
    }
    let mut known: HashMap<String, Vec<(Relation, &Value)>> = HashMap::new();
    let mut ranges: HashMap<String, Range> = HashMap::new();
    for e in conjuncts {
        let Some((subject, relation, value, ty)) = comparison(e) else { continue };
        if subject.ty.is_integer() && subject.ty != Type::Bool && ty.is_number() {
            let range = ranges.entry(subject.key()).or_insert_with(|| Range::of(&subject.ty));
            range.narrow(relation, value);
            if range.is_empty() {
                return true;
            }
        } else if subject.ty.base() == ty.base() && !ty.is_decimal() || subject.ty.is_float() && ty.is_number() {
            let others = known.entry(subject.key()).or_default();
            if others.iter().any(|other| exclude(*other, (relation, value))) {
                return true;
            }
            others.push((relation, value));
        }
    }
    false
}

#[derive(Clone, Copy, PartialEq)]
enum Relation {
    Is,
    IsNot,
    Below,
    UpTo,
    Above,
    From,
}

impl Relation {
    fn holds(self, order: Ordering) -> bool {
        match self {
            Relation::Is => order == Equal,
            Relation::IsNot => order != Equal,
            Relation::Below => order == Less,
            Relation::UpTo => order != Greater,
            Relation::Above => order == Greater,
            Relation::From => order != Less,
        }
    }
}

/// What is compared, how, and with which constant.
fn comparison(e: &Expr) -> Option<(&Expr, Relation, &Value, &Type)> {
    let ExprKind::Call { function, args } = &e.kind else { return None };
    let [a, b] = args.as_slice() else { return None };
    let (subject, other, turned) = match (a.as_literal(), b.as_literal()) {
        (None, Some(_)) => (a, b, false),
        (Some(_), None) => (b, a, true),
        _ => return None,
    };
    let relation = match (function.name, turned) {
        ("equals", _) => Relation::Is,
        ("notEquals", _) => Relation::IsNot,
        ("less", false) | ("greater", true) => Relation::Below,
        ("lessOrEquals", false) | ("greaterOrEquals", true) => Relation::UpTo,
        ("greater", false) | ("less", true) => Relation::Above,
        ("greaterOrEquals", false) | ("lessOrEquals", true) => Relation::From,
        _ => return None,
    };
    Some((subject, relation, other.as_literal()?, &other.ty))
}

fn order(a: &Value, b: &Value) -> Option<Ordering> {
    match (a.as_bytes(), b.as_bytes(), a.as_i128(), b.as_i128()) {
        (Some(a), Some(b), ..) => Some(a.cmp(b)),
        (_, _, Some(a), Some(b)) => Some(a.cmp(&b)),
        _ => float(a)?.partial_cmp(&float(b)?),
    }
}

/// None for an integer that a float might round.
fn float(value: &Value) -> Option<f64> {
    match value {
        Value::Float(f) => Some(*f),
        other => other.as_i128().filter(|n| n.unsigned_abs() <= 1 << f64::MANTISSA_DIGITS).map(|n| n as f64),
    }
}

fn exclude(a: (Relation, &Value), b: (Relation, &Value)) -> bool {
    use Relation::{Above, Below, From, Is, UpTo};
    let Some(order) = order(a.1, b.1) else { return false };
    match (a.0, b.0) {
        (Is, relation) => !relation.holds(order),
        (relation, Is) => !relation.holds(order.reverse()),
        // What is above the one and below the other lies between them.
        (Above | From, Below | UpTo) => order == Greater || order == Equal && (a.0, b.0) != (From, UpTo),
        (Below | UpTo, Above | From) => order == Less || order == Equal && (a.0, b.0) != (UpTo, From),
        _ => false,
    }
}

/// Integers that are left, from one end to the other. An end that is excluded stays as it is written: to ClickHouse `n > 5 AND n < 6`
/// may hold.
struct Range {
    low: (i128, bool),
    high: (i128, bool),
    not: Vec<i128>,
}

impl Range {
    fn of(ty: &Type) -> Range {
        let (signed, bytes) = int_shape(ty).unwrap_or((true, 8));
        let bits = u32::from(bytes) * 8;
        let (low, high) = if signed { (-(1 << (bits - 1)), (1 << (bits - 1)) - 1) } else { (0, (1 << bits) - 1) };
        Range { low: (low, false), high: (high, false), not: Vec::new() }
    }
    fn is_empty(&self) -> bool {
        let ((low, above), (high, below)) = (self.low, self.high);
        low > high || low == high && (above || below || self.not.contains(&low))
    }
    fn narrow(&mut self, relation: Relation, value: &Value) {
        // The largest integer up to the value, and whether it is the value.
        let (floor, exact) = match value {
            Value::Float(f) if f.is_finite() => (f.floor() as i128, f.fract() == 0.0),
            other => match other.as_i128() {
                Some(n) => (n, true),
                None => return,
            },
        };
        match relation {
            Relation::Is if exact => {
                self.low = self.low.max((floor, false));
                self.high = self.high.min((floor, false));
            }
            Relation::Is => self.high = (self.low.0, true),
            Relation::IsNot if exact => self.not.push(floor),
            Relation::IsNot => {}
            Relation::Below if exact && floor <= self.high.0 => self.high = (floor, true),
            Relation::Below | Relation::UpTo if floor < self.high.0 => self.high = (floor, false),
            Relation::Above if exact && floor >= self.low.0 => self.low = (floor, true),
            Relation::From if exact && floor > self.low.0 => self.low = (floor, false),
            Relation::Above | Relation::From if !exact && floor >= self.low.0 => self.low = (floor + 1, false),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ranges_end_where_nothing_is_left() {
        let left = |ty: &Type, all: &[(Relation, Value)]| {
            let mut range = Range::of(ty);
            all.iter().for_each(|(relation, value)| range.narrow(*relation, value));
            !range.is_empty()
        };
        assert!(!left(&Type::UInt8, &[(Relation::Above, Value::UInt(255))]));
        assert!(left(&Type::UInt8, &[(Relation::Above, Value::UInt(254))]));
        assert!(!left(&Type::Int32, &[(Relation::Is, Value::Float(0.5))]));
        assert!(!left(&Type::Int8, &[(Relation::Below, Value::Int(-128))]));
        assert!(left(&Type::UInt64, &[(Relation::From, Value::UInt(u64::MAX))]));
    }
}
