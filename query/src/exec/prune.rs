//! Conditions of a filter by which parts and granules can be skipped. Each is implied by the filter: rows that a skipped
//! granule holds cannot pass it, and every row that is read is filtered again above the scan.

use super::time_bounds::{self, time_of};
use crate::expr::{Expr, ExprKind};
use crate::func::EvalContext;
use crate::func::num::ten_to;
use crate::plan::Comparison;
use crate::plan::packed::origin;
use crate::plan::udf::ExprUdf;
use crate::typing::{are_exact, common_type};
use datafusion::logical_expr::Expr as DfExpr;
use olly_types::port::{Bound, Prune, ScanColumn};
use olly_types::{Type, Value};
use std::sync::Arc;

/// Columns of a scan by their names in the plan.
pub type Named<'a> = &'a dyn Fn(&str) -> Option<(ScanColumn, Type)>;

/// What the columns of an expression are in a scan; None: something else.
pub type Columns = Vec<Option<(ScanColumn, Type)>>;

/// Nodes of an expression that stands in the place of the column which a subquery has computed by it.
const MOST_NODES: usize = 64;

/// Alternatives of an OR by which granules are judged: each of them is asked about each granule.
const MOST_ALTERNATIVES: usize = 256;

/// All conditions that the filters imply.
pub fn conditions(filters: &[DfExpr], named: Named<'_>, context: &EvalContext) -> Vec<Prune> {
    let all = predicates(filters, named);
    all.iter().flat_map(|(e, columns)| Implied { columns, context }.by(e, true)).collect()
}

/// The filters as expressions, each with the columns of the scan that it reads.
pub fn predicates(filters: &[DfExpr], named: Named<'_>) -> Vec<(Expr, Columns)> {
    let of = |filter: &DfExpr| {
        let (udf, args) = ExprUdf::of(filter).filter(|(udf, _)| udf.predicate)?;
        let mut columns = Columns::new();
        Some((over_scan(udf, args, MOST_NODES, named, &mut columns), columns))
    };
    filters.iter().filter_map(of).collect()
}

/// A call as one expression, with what its arguments are computed of, as far as calls of `room` nodes in all lead.
fn over_scan(udf: &ExprUdf, args: &[DfExpr], room: usize, named: Named<'_>, columns: &mut Columns) -> Expr {
    let mut known: Vec<Option<Expr>> = vec![None; args.len()];
    udf.expr.rewrite(&mut |e| {
        let ExprKind::Column(i) = e.kind else { return None };
        let arg = args.get(i)?;
        let made = || {
            let computed = ExprUdf::of(arg).filter(|(own, _)| !own.predicate && own.expr.ty == e.ty);
            // Asked on the way down too: the depths of the subqueries' expressions add up to more than the stack has.
            let computed = computed.and_then(|(own, args)| {
                let left = room.checked_sub(own.expr.nodes())?;
                Some(over_scan(own, args, left + 1, named, columns))
            });
            computed.filter(|own| own.nodes() <= MOST_NODES).unwrap_or_else(|| {
                columns.push(match (arg, origin(arg)) {
                    (DfExpr::Column(c), _) => named(&c.name),
                    (_, DfExpr::Column(c)) => named(&c.name).filter(|(_, ty)| !matches!(ty, Type::LowCardinality(_))),
                    _ => None,
                });
                Expr::column(columns.len() - 1, e.ty.clone())
            })
        };
        Some(known[i].get_or_insert_with(made).clone())
    })
}

/// Finds what a filter implies.
struct Implied<'a> {
    columns: &'a Columns,
    context: &'a EvalContext,
}

impl Implied<'_> {
    /// The column of the scan whose values an expression has.
    fn column(&self, e: &Expr) -> Option<&(ScanColumn, Type)> {
        match e.unwidened().kind {
            ExprKind::Column(i) => self.columns.get(i)?.as_ref(),
            _ => None,
        }
    }

    /// What holds for all rows where a condition is true, or (`is` says which) false. NULL is neither.
    fn by(&self, e: &Expr, is: bool) -> Vec<Prune> {
        if let Some(known) = e.truth(self.context) {
            return if known == Some(is) { Vec::new() } else { vec![Prune::Any(Vec::new())] };
        }
        let (name, args) = match &e.unwidened().kind {
            ExprKind::Call { function, args } => (function.name, args.as_slice()),
            ExprKind::InSet { args, set, negated } if *negated != is => {
                let Some(members) = set.members() else { return Vec::new() };
                let at = |i: usize| members.iter().filter_map(|m| m.get(i).cloned()).collect();
                let own = args.iter().zip(&set.types).enumerate().filter(|(_, (arg, ty))| arg.ty.base() == *ty);
                return own.filter_map(|(i, (arg, _))| self.among(arg, at(i))).collect();
            }
            ExprKind::Column(_) => {
                let flag = self.column(e).filter(|(_, ty)| ty.base().is_unsigned_integer());
                let bound = Some(Bound { value: Value::UInt(u64::from(is)), inclusive: true });
                let (low, high) = if is { (bound, None) } else { (None, bound) };
                let one = flag.map(|(c, _)| Prune::Range { column: c.clone(), low, high, domain: None });
                return one.into_iter().collect();
            }
            _ => return Vec::new(),
        };
        match (name, args) {
            ("not", [own]) => self.by(own, !is),
            ("and" | "or", _) if (name == "and") == is => args.iter().flat_map(|own| self.by(own, is)).collect(),
            ("and" | "or", _) => any(args.iter().map(|own| self.by(own, is))),
            ("if", [condition, yes, no]) => match condition.truth(self.context) {
                Some(known) => self.by(if known == Some(true) { yes } else { no }, is),
                None => Vec::new(),
            },
            ("like" | "hasToken" | "startsWith" | "endsWith", [text, needle]) if is => self.search(name, text, needle),
            ("has", [list, own]) if is => self.listed(list, own).into_iter().collect(),
            ("empty" | "notEmpty", [text]) => {
                let nothing = Expr::literal(Value::bytes(""), Type::String);
                let is_text = *text.ty.base() == Type::String;
                let is_empty = is == (name == "empty");
                is_text.then(|| self.comparison("equals", text, &nothing, is_empty)).flatten().into_iter().collect()
            }
            (_, [a, b]) => self.comparison(name, a, b, is).into_iter().collect(),
            _ => Vec::new(),
        }
    }

    /// An expression has one of these values of its type.
    fn among(&self, e: &Expr, values: Vec<Value>) -> Option<Prune> {
        if let Some((c, _)) = self.column(e) {
            return Some(Prune::In { column: c.clone(), values });
        }
        let (of, _) = self.column(time_of(e)?)?;
        let number = |value: &&Value| value.as_i128();
        let literal = |value: &Value| Expr::literal(value.clone(), e.ty.base().clone());
        let (least, most) = (literal(values.iter().min_by_key(number)?), literal(values.iter().max_by_key(number)?));
        time_bounds::range(e, of, &[("greaterOrEquals", &least), ("lessOrEquals", &most)], self.context)
    }

    /// `has([…], e)`
    fn listed(&self, list: &Expr, e: &Expr) -> Option<Prune> {
        let (Some(Value::Array(values)), Type::Array(ty)) = (list.as_literal(), &list.ty) else { return None };
        let alike = are_exact(ty, &e.ty) && !ty.is_nullable() && common_type(&[Type::clone(ty), e.ty.clone()]).is_ok();
        let (c, _) = self.column(e).filter(|_| alike)?;
        Some(Prune::In { column: c.clone(), values: values.to_vec() })
    }

    fn search(&self, name: &str, text: &Expr, needle: &Expr) -> Vec<Prune> {
        let column = self.column(text).filter(|(_, ty)| *ty.base() == Type::String);
        let (Some((column, _)), Some(Value::Bytes(needle))) = (column, needle.as_literal()) else { return Vec::new() };
        let (run, prefix) = match name {
            "like" => (longest_run(needle).map(Arc::from), needle.split(|b| b"%_\\".contains(b)).next()),
            _ => (Some(Arc::clone(needle)), (name == "startsWith").then_some(&**needle)),
        };
        let contains =
            run.filter(|run| !run.is_empty()).map(|needle| Prune::Contains { column: column.clone(), needle });
        let begins = prefix.filter(|prefix| !prefix.is_empty()).map(|prefix| {
            let bound = |text: &[u8], inclusive| Bound { value: Value::Bytes(text.into()), inclusive };
            let raised = prefix.iter().rposition(|b| *b < u8::MAX);
            let high = raised.map(|at| bound(&[&prefix[..at], &[prefix[at] + 1]].concat(), false));
            Prune::Range { column: column.clone(), low: Some(bound(prefix, true)), high, domain: None }
        });
        contains.into_iter().chain(begins).collect()
    }

    fn comparison(&self, name: &str, a: &Expr, b: &Expr, is: bool) -> Option<Prune> {
        // NaN meets neither a comparison nor its opposite.
        if !is && (a.ty.base().is_float() || b.ty.base().is_float()) {
            return None;
        }
        let (e, constant, is_turned) = if b.as_literal().is_some() { (a, b, false) } else { (b, a, true) };
        let (value, from) = (constant.as_literal().filter(|v| !v.is_null())?, constant.ty.base());
        let is_empty_text = *e.ty.base() == Type::String && *from == Type::String && value.as_bytes()?.is_empty();
        let name = match Comparison::named(name).map(|order| if is { order } else { order.opposite() }) {
            Some(order) => (if is_turned { order.turned() } else { order }).name(),
            None if !matches!(name, "equals" | "notEquals") => return None,
            None if is == (name == "equals") => "equals",
            None => is_empty_text.then_some("greater")?,
        };
        if let Some(items) = e.call("tuple") {
            return self.leading(name, items.first()?, constant);
        }
        if let Some(range) = self.quotient(name, e, constant) {
            return Some(range);
        }
        if let Some((c, ty)) = self.column(e) {
            if name == "equals" && *ty.base() == Type::String && *from == Type::String {
                // A list of one: filters over texts know values, not ranges.
                return Some(Prune::In { column: c.clone(), values: vec![value.clone()] });
            }
            if let Some((low, high)) = bounds(name, e.ty.base(), value, from, self.context) {
                return Some(Prune::Range { column: c.clone(), low, high, domain: None });
            }
        }
        let both = [("greaterOrEquals", constant), ("lessOrEquals", constant)];
        let inequalities: &[_] = if name == "equals" { &both } else { &[(name, constant)] };
        time_bounds::range(e, &self.column(time_of(e)?)?.0, inequalities, self.context)
    }

    /// Of `(first, …) < (x, …)`, as pages are asked for: the first elements are in that order, or equal.
    fn leading(&self, name: &str, first: &Expr, tuple: &Expr) -> Option<Prune> {
        let (Some(Value::Tuple(values)), Type::Tuple(types)) = (tuple.as_literal(), &tuple.ty) else { return None };
        let other = Expr::literal(values.first()?.clone(), types.first()?.1.clone());
        // Other pairs of types are compared in tuples in ways of their own.
        let alike = are_exact(&first.ty, &other.ty) || unit(first.ty.base()).and(unit(other.ty.base())).is_some();
        let name = if Comparison::named(name)?.is_less() { "lessOrEquals" } else { "greaterOrEquals" };
        alike.then(|| self.comparison(name, first, &other, true)).flatten()
    }

    /// Of `Duration / 1e6 > 500` and `intDiv(k, 1000) = 5`: a column of integers in a larger unit.
    fn quotient(&self, name: &str, e: &Expr, constant: &Expr) -> Option<Prune> {
        let [own, by] = e.call("divide").or_else(|| e.call("intDiv"))? else { return None };
        let (c, _) = self.column(own).filter(|(_, ty)| ty.base().is_integer())?;
        let (ty, by_ty) = (own.ty.base(), by.ty.base());
        let divisor = float(by.as_literal()?, by_ty).filter(|divisor| (1.0..=1e18).contains(divisor))?;
        // Beside a signed operand intDiv reads an unsigned one as signed.
        let keeps_signs = by_ty.is_unsigned_integer() && (ty.is_unsigned_integer() || *ty == Type::Int64);
        let cut = match e.call("intDiv") {
            Some(_) => keeps_signs.then_some(divisor)?,
            None => (*e.ty.base() == Type::Float64).then_some(0.0)?,
        };
        let (least, most) = dividends(float(constant.as_literal()?, constant.ty.base())?, divisor, cut)?;
        let (low, high) = around(name, integer(least, ty), integer(most, ty));
        Some(Prune::Range { column: c.clone(), low, high, domain: None })
    }
}

/// What holds where all conditions of one of the alternatives do. Lists of one column become one, by which rows are sifted too.
fn any(alternatives: impl Iterator<Item = Vec<Prune>>) -> Vec<Prune> {
    let mut open: Vec<Vec<Prune>> = Vec::new();
    for all in alternatives.filter(|all| !all.contains(&Prune::Any(Vec::new()))) {
        match (open.last_mut().map(Vec::as_mut_slice), all.as_slice()) {
            (_, []) => return Vec::new(),
            (Some([Prune::In { column, values }]), [Prune::In { column: own, values: more }]) if column == own => {
                values.extend_from_slice(more);
            }
            _ => open.push(all),
        }
    }
    match open.len() {
        1 => open.remove(0),
        n if n > MOST_ALTERNATIVES => Vec::new(),
        _ => vec![Prune::Any(open)],
    }
}

/// Longest text without wildcards in a LIKE pattern, at least 2 bytes.
fn longest_run(pattern: &[u8]) -> Option<Vec<u8>> {
    let mut best: Vec<u8> = Vec::new();
    let mut run: Vec<u8> = Vec::new();
    let mut bytes = pattern.iter();
    while let Some(b) = bytes.next() {
        match b {
            b'%' | b'_' => {
                if run.len() > best.len() {
                    best = std::mem::take(&mut run);
                }
                run.clear();
            }
            b'\\' => match bytes.next() {
                Some(n @ (b'%' | b'_' | b'\\')) => run.push(*n),
                Some(n) => run.extend([b'\\', *n]),
                None => run.push(b'\\'),
            },
            b => run.push(*b),
        }
    }
    if run.len() > best.len() {
        best = run;
    }
    (best.len() >= 2).then_some(best)
}

const SECOND: i128 = 1_000_000_000;

/// Nanoseconds in a unit of a time type.
fn unit(ty: &Type) -> Option<i128> {
    match ty {
        Type::DateTime(_) => Some(SECOND),
        Type::DateTime64(p, _) => Some(10i128.pow(9u32.checked_sub(u32::from(*p))?)),
        _ => None,
    }
}

/// The value of a time type at or below (`up`: at or above) a moment, clamped to what the type holds.
fn ticks(nanos: i128, ty: &Type, up: bool) -> Option<Value> {
    let unit = unit(ty)?;
    let mut n = nanos.div_euclid(unit);
    if up && n * unit != nanos {
        n += 1;
    }
    match ty {
        Type::DateTime(_) if n < 0 => (!up).then_some(Value::UInt(0)),
        Type::DateTime(_) => u32::try_from(n).ok().map(|n| Value::UInt(u64::from(n))),
        _ => i64::try_from(n).ok().map(Value::Int),
    }
}

/// A text in a column's own type, as comparisons read it.
fn parsed(value: &Value, from: &Type, to: &Type, context: &EvalContext) -> Option<Value> {
    if *from != Type::String || *to == Type::String {
        return None;
    }
    let literal = Expr::literal(value.clone(), Type::String);
    crate::bind::cast(literal, to, context).ok()?.as_literal().cloned()
}

type Bounds = (Option<Bound>, Option<Bound>);

/// Bounds from `column op x`, where x is known to be between two values.
fn around(name: &str, least: Option<Value>, most: Option<Value>) -> Bounds {
    let bound = |value: Option<Value>| value.map(|value| Bound { value, inclusive: true });
    let low = least.filter(|_| matches!(name, "equals" | "greater" | "greaterOrEquals"));
    let high = most.filter(|_| matches!(name, "equals" | "less" | "lessOrEquals"));
    (bound(low), bound(high))
}

/// A number as a bound of a column of integers, which need not be able to hold it.
fn integer(n: i128, ty: &Type) -> Option<Value> {
    let (signed, unsigned) = (i64::try_from(n).ok().map(Value::Int), u64::try_from(n).ok().map(Value::UInt));
    if ty.is_unsigned_integer() { unsigned.or(signed) } else { signed.or(unsigned) }
}

/// The float nearest to an integer or a float; None for NaN and for other types.
fn float(value: &Value, ty: &Type) -> Option<f64> {
    match value {
        Value::Float(f) if ty.is_float() => (!f.is_nan()).then_some(*f),
        _ => value.as_i128().filter(|_| ty.is_integer()).map(|n| n as f64),
    }
}

/// Whole numbers between which are all that give a quotient, where the division may cut off a rest below `cut`. They leave far more room
/// than the roundings of floats take, here and in the query.
fn dividends(quotient: f64, divisor: f64, cut: f64) -> Option<(i128, i128)> {
    let middle = quotient * divisor;
    let room = cut + (middle.abs() + cut) * 1e-12;
    middle.is_finite().then(|| ((middle - room).floor() as i128, (middle + room).ceil() as i128))
}

/// Bounds of a column from `column op value`.
fn bounds(name: &str, ty: &Type, value: &Value, from: &Type, context: &EvalContext) -> Option<Bounds> {
    let both = |value: Value, exact: bool| -> Bounds {
        let strict = Some(Bound { value: value.clone(), inclusive: false });
        let weak = Some(Bound { value, inclusive: true });
        match name {
            "equals" => (weak.clone(), weak),
            "less" => (None, if exact { strict } else { weak }),
            "lessOrEquals" => (None, weak),
            "greater" => (if exact { strict } else { weak }, None),
            _ => (weak, None),
        }
    };
    if ty.is_float() {
        // No float is between an integer and the float nearest to it. Scans take -0 for 0, as comparisons do.
        let nearest = float(value, from)?;
        return Some(both(Value::Float(nearest), value.as_i128().is_none_or(|n| n == nearest as i128)));
    }
    if let Type::Decimal(digits, scale) = ty {
        if from.is_float() {
            let (least, most) = dividends(float(value, from)?, ten_to(*scale), 0.0)?;
            return Some(around(name, Some(Value::Decimal(least)), Some(Value::Decimal(most))));
        }
        // With more digits than the column's, before or behind the point, the comparison may overflow.
        let power = |digits: u8| 10i128.checked_pow(u32::from(digits));
        let own = value.as_i128().filter(|_| from.is_integer() || from.is_decimal())?;
        let n = own.checked_mul(power(scale.checked_sub(from.scale().unwrap_or(0))?)?)?;
        return (n.checked_abs()? < power(*digits)?).then(|| both(Value::Decimal(n), true));
    }
    if ty == from {
        return match ty {
            Type::Array(_) | Type::Map(..) | Type::Tuple(_) => None,
            _ => Some(both(value.clone(), true)),
        };
    }
    if (ty.is_integer() || ty.is_enum()) && from.is_integer() {
        return Some(both(integer(value.as_i128()?, ty)?, true));
    }
    if let Value::Float(f) = value
        && ty.is_integer()
        && f.is_finite()
    {
        // They are compared exactly; a fraction is rounded away from the values that pass.
        let whole = if matches!(name, "less" | "lessOrEquals") { f.ceil() } else { f.floor() };
        return Some(both(integer(whole as i128, ty)?, f.fract() == 0.0));
    }
    if let (Some(_), Some(unit)) = (unit(ty), unit(from)) {
        let n = value.as_i128()? * unit;
        return Some(around(name, ticks(n, ty, false), ticks(n, ty, true)));
    }
    let parsed = parsed(value, from, ty, context)?;
    Some(both(parsed, false))
}
