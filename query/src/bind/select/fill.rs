//! ORDER BY … WITH FILL: from what is written to numbers of the columns' types, and INTERPOLATE over the result's columns.

use super::interpolated::Name;
use super::{Binder, Scope};
use crate::bind::{Source, SourceColumn, Target, call_named};
use crate::exec::fill_row::{FillColumn, Point, Step};
use crate::expr::{Expr, ExprKind};
use crate::func::num::ten_to;
use crate::plan::{Output, Plan, SortKey};
use crate::sql::ast;
use crate::sql::walk::find_call;
use olly_types::ty::IntervalUnit;
use olly_types::{Code, Error, Result, Type, Value};
use std::rc::Rc;

fn invalid(text: String) -> Error {
    Error::new(Code::InvalidWithFillExpression, text)
}

/// Columns of the result that are keys of ORDER BY as they are written; rows are sorted by parts of tuples, and by collations.
#[derive(Default)]
pub(super) struct Written {
    /// Those before the first that is filled.
    pub before: Vec<usize>,
    pub others: Vec<usize>,
    /// What else INTERPOLATE reads.
    pub names: Vec<Name>,
}

impl Binder<'_> {
    /// `keys`: those of ORDER BY, over the columns of `plan`. `filled`: places of keys that are filled, each with that in the text.
    pub(super) fn fill(
        &self,
        plan: Plan,
        (keys, mut written): (&[SortKey], Written),
        filled: &[(usize, usize)],
        outputs: &[Output],
        sel: &ast::Select,
        s: &mut Scope<'_>,
    ) -> Result<Plan> {
        let Some(ast::OrderBy::Items { items, interpolate }) = &sel.order_by else { return Ok(plan) };
        let Some((first, _)) = filled.first() else { return Ok(plan) };
        let mut columns = Vec::with_capacity(filled.len());
        for (place, item) in filled {
            let fill = items.get(*item).and_then(|o| o.fill.as_ref());
            let (Some(key), Some(fill)) = (keys.get(*place), fill) else { continue };
            let ExprKind::Column(id) = key.expr.kind else {
                return Err(Error::new(Code::LogicalError, "a key of WITH FILL that is no column"));
            };
            if columns.iter().any(|(known, _)| *known == id) {
                return Err(invalid("WITH FILL stands twice at one column of ORDER BY".into()));
            }
            columns.push((id, self.fill_column(fill, &key.expr.ty.without_simple(), key.descending, s)?));
        }
        let by_prefix = self.settings().bool_or("use_with_fill_by_sorting_prefix", true)?;
        let prefix = keys.get(..*first).filter(|_| by_prefix).unwrap_or_default().to_vec();
        for (place, key) in keys.iter().enumerate() {
            // INTERPOLATE may read keys that the list does not show.
            if let ExprKind::Column(id) = key.expr.kind
                && !outputs.iter().any(|o| o.id == id)
            {
                let own = if place < *first { &mut written.before } else { &mut written.others };
                own.push(id);
            }
        }
        let interpolate = match interpolate {
            None => Vec::new(),
            Some(list) => self.interpolate(list, &written, outputs, sel, s)?,
        };
        let copied = if by_prefix { written.before } else { Vec::new() };
        Ok(Plan::Fill { input: plan.into(), prefix, copied, columns, interpolate })
    }

    fn fill_column(&self, fill: &ast::Fill, ty: &Type, descending: bool, s: &mut Scope<'_>) -> Result<FillColumn> {
        let base = match ty {
            Type::Nullable(t) => &**t,
            t => t,
        };
        let filled = base.is_integer() || base.is_wide_integer() || base.is_float() || base.is_temporal();
        if !filled {
            return Err(incompatible(ty));
        }
        let mut point = |e: &Option<ast::Expr>, clause: &str| match e {
            None => Ok(None),
            Some(e) => {
                let (value, given) = self.fill_constant(e, clause, s)?;
                if given.is_temporal() && !given.equals_but_for_zones(base) {
                    return Err(incompatible(ty));
                }
                if given.is_temporal() {
                    return Ok(Point::of(&value));
                }
                if let ("TO", Value::Float(seconds), Type::DateTime64(digits, _)) = (clause, &value, base) {
                    return Ok(Some(tick_behind(*seconds, *digits, descending)));
                }
                let point = number(&value, &given, base).ok_or_else(|| incompatible(ty))?;
                if base.is_unsigned_integer() && matches!(point, Point::Int(n) if n < 0) {
                    return Err(invalid(format!("WITH FILL bound values cannot be negative for unsigned type {base}")));
                }
                Ok(Some(point))
            }
        };
        let (from, to) = (point(&fill.from, "FROM")?, point(&fill.to, "TO")?);
        let step = match &fill.step {
            None => number(&Value::Int(if descending { -1 } else { 1 }), &Type::Int8, base).map(Step::By),
            Some(e) => Some(self.fill_step(e, "STEP", ty, descending, s)?),
        };
        let step = step.ok_or_else(|| incompatible(ty))?;
        let staleness =
            fill.staleness.as_ref().map(|e| self.fill_step(e, "STALENESS", ty, descending, s)).transpose()?;
        if staleness.is_some() && from.is_some() {
            return Err(invalid("WITH FILL STALENESS cannot be used together with WITH FILL FROM".into()));
        }
        let column = FillColumn { ty: ty.clone(), descending, from, to, step, staleness };
        if let (Some(from), Some(to)) = (from, to)
            && column.before(to, from)
        {
            return Err(invalid("WITH FILL TO comes before FROM in the direction of ORDER BY".into()));
        }
        Ok(column)
    }

    /// A constant of a filled column, and its type.
    fn fill_constant(&self, e: &ast::Expr, clause: &str, s: &mut Scope<'_>) -> Result<(Value, Type)> {
        let wrong = || {
            let text = format!("Sort FILL {clause} expression must be constant with numeric type, got ");
            invalid(text + &crate::sql::column_name(e))
        };
        let bound = self.expr(e, s).map_err(|e| if e.code == Code::UnknownIdentifier { wrong() } else { e })?;
        match bound.as_literal() {
            Some(Value::Null) | None => Err(wrong()),
            Some(value) => {
                let ty = bound.ty.base();
                let is_number = ty.is_integer() || ty.is_wide_integer() || ty.is_float();
                let taken = is_number || ty.is_temporal() || matches!(ty, Type::Interval(_));
                if taken { Ok((value.clone(), ty.clone())) } else { Err(wrong()) }
            }
        }
    }

    fn fill_step(&self, e: &ast::Expr, clause: &str, ty: &Type, descending: bool, s: &mut Scope<'_>) -> Result<Step> {
        let base = ty.base();
        let (value, given) = self.fill_constant(e, clause, s)?;
        let (sign, step) = match given {
            Type::Interval(unit) => {
                let n = value.as_i128().and_then(|n| i64::try_from(n).ok()).ok_or_else(|| incompatible(ty))?;
                let step = self.interval(unit, n, clause, ty, base)?;
                let is_finer = crate::time::unit_digits(unit) > base.scale().unwrap_or(0);
                let is_stored = || s.is_stored || find_call(e, &|call| call.form.is_stored()).is_some();
                // ClickHouse passes over it, however many there are.
                if clause == "STALENESS" && is_finer && !is_stored() {
                    return Err(Error::unsupported(format!("STALENESS in a finer unit than {base} has")));
                }
                (n.signum(), step)
            }
            _ => {
                let step = number(&value, &given, base).ok_or_else(|| incompatible(ty))?;
                let sign = match step {
                    Point::Int(n) => n.signum() as i64,
                    Point::Float(0.0) => 0,
                    Point::Float(f) => f.signum() as i64,
                };
                (sign, Step::By(step))
            }
        };
        if sign == 0 && clause == "STEP" {
            return Err(invalid("WITH FILL STEP value cannot be zero".into()));
        }
        let back = if descending { 1 } else { -1 };
        if sign == back {
            let (what, order) = if descending { ("positive", "descending") } else { ("negative", "ascending") };
            let text = format!("WITH FILL {clause} value cannot be {what} for sorting in {order} direction");
            return Err(invalid(text));
        }
        Ok(step)
    }

    fn interval(&self, unit: IntervalUnit, n: i64, clause: &str, ty: &Type, base: &Type) -> Result<Step> {
        use IntervalUnit::*;
        if !base.is_temporal() {
            let text = format!("{clause} of Interval type can be used only with Date/DateTime types, but got {base}");
            return Err(invalid(text));
        }
        let days = matches!(base, Type::Date | Type::Date32);
        // Nanoseconds of what is a fixed time.
        let fixed: i128 = match unit {
            Nanosecond => 1,
            Microsecond => 1_000,
            Millisecond => 1_000_000,
            Second => 1_000_000_000,
            Minute => 60_000_000_000,
            Hour => 3_600_000_000_000,
            Day if days => 1,
            Week if days => 7,
            _ => 0,
        };
        if fixed > 0 && days && !matches!(unit, Day | Week) {
            return Err(invalid(format!("Value of {clause} is too low. Must be >= 1 day")));
        }
        if fixed > 0 {
            let tick = match base {
                Type::DateTime64(digits, _) => 10i128.pow(9 - u32::from(*digits).min(9)),
                _ if days => 1,
                _ => 1_000_000_000,
            };
            // A unit that is finer than the column fills nothing, whatever their number.
            let ticks = if fixed < tick && clause == "STEP" {
                i128::from(n.signum()) << 80
            } else {
                i128::from(n) * fixed / tick
            };
            return Ok(Step::By(Point::Int(ticks)));
        }
        let name = match unit {
            Day => "addDays",
            Week => "addWeeks",
            Month => "addMonths",
            Quarter => "addQuarters",
            _ => "addYears",
        };
        let args = vec![Expr::column(0, ty.clone()), Expr::column(1, Type::Int64)];
        let added = call_named(name, args, &self.env.context)?;
        if !added.ty.equals_but_for_zones(ty) {
            return Err(incompatible(ty));
        }
        Ok(Step::Calendar(added, n))
    }

    /// Columns of the result with their values in rows that are made, over the columns of the row before.
    fn interpolate(
        &self,
        list: &[ast::Interpolate],
        written: &Written,
        outputs: &[Output],
        sel: &ast::Select,
        constants: &Scope<'_>,
    ) -> Result<Vec<(usize, Expr)>> {
        let sorted = |id: usize| written.before.contains(&id) || written.others.contains(&id);
        let mut out: Vec<(usize, Expr)> = Vec::new();
        if list.is_empty() {
            for o in outputs {
                if !sorted(o.id) && !out.iter().any(|(id, _)| *id == o.id) {
                    out.push((o.id, o.expr()));
                }
            }
            return Ok(out);
        }
        for (reader, i) in list.iter().enumerate() {
            let mut scope = Scope::new(Rc::clone(&constants.outer));
            let mut columns = Vec::new();
            for own in written.names.iter().filter(|name| name.reader == reader) {
                scope.changed.insert((0, columns.len()), own.expr.clone());
                let (name, ty) = (own.name.as_str().into(), own.expr.ty.clone());
                columns.push(SourceColumn { name, ty, target: Target::Column(self.fresh()), asterisk: false });
            }
            columns.extend(named(outputs, sel));
            scope.sources.push(Source::new(None, None, columns));
            let target = ast::Expr::bare(ast::ExprKind::Identifier(vec![i.column.clone()]));
            let column = self.expr(&target, &mut scope)?;
            let value = i.expr.as_ref().map(|e| self.expr(e, &mut scope)).transpose()?;
            let is_hidden_key = column.columns().iter().any(|id| sorted(*id) && !outputs.iter().any(|o| o.id == *id));
            if !is_hidden_key && !outputs.iter().any(|o| o.name == i.column.value) {
                // A column that the result has not, or under another name: nobody sees its values.
                continue;
            }
            let ExprKind::Column(id) = column.kind else {
                return Err(Error::unsupported(format!("INTERPOLATE of {}", i.column.value)));
            };
            if sorted(id) {
                let text = format!(
                    "Column '{}' is participating in ORDER BY expression and can't be INTERPOLATE output",
                    i.column.value
                );
                return Err(invalid(text));
            }
            if !scope.aggs.is_empty() {
                return Err(Error::new(Code::NotAnAggregate, "An aggregate function cannot stand in INTERPOLATE"));
            }
            if !scope.windows.is_empty() || !scope.pending.is_empty() {
                return Err(Error::unsupported("a window function or arrayJoin in INTERPOLATE"));
            }
            let value = match value {
                None => column.clone(),
                Some(e) => crate::bind::cast(e, &column.ty, &self.env.context)?,
            };
            // The list may show the column several times.
            let same = |o: &&Output| o.name == i.column.value && o.ty == column.ty && o.id != id && !sorted(o.id);
            out.extend(outputs.iter().filter(same).map(|o| (o.id, value.clone())));
            out.push((id, value));
        }
        Ok(out)
    }
}

fn incompatible(ty: &Type) -> Error {
    invalid(format!("Incompatible types of WITH FILL expression values with column type {ty}"))
}

/// The first tick that does not come before a time. FROM and STEP are cut to ticks, but TO is compared as it is.
fn tick_behind(seconds: f64, digits: u8, descending: bool) -> Point {
    let unit = ten_to(digits);
    let nearest = (seconds * unit).round();
    let more = if descending { -i128::from(nearest / unit > seconds) } else { i128::from(nearest / unit < seconds) };
    Point::Int((nearest as i128).saturating_add(more))
}

/// A number as the column has it: seconds for times.
fn number(value: &Value, given: &Type, ty: &Type) -> Option<Point> {
    if given.is_wide_integer() && ty.is_wide_integer() {
        return Point::of_type(value, given).ok().flatten();
    }
    let scale = |digits: u8| 10i128.pow(u32::from(digits));
    match (value, ty) {
        (Value::Float(f), t) if t.is_float() => Some(Point::Float(*f)),
        (Value::Float(f), Type::DateTime64(digits, _)) => Some(Point::Int((f * scale(*digits) as f64) as i128)),
        (Value::Float(_), _) => None,
        (value, t) => {
            let n = value.as_i128()?;
            Some(match t {
                t if t.is_float() => Point::Float(n as f64),
                Type::DateTime64(digits, _) => Point::Int(n * scale(*digits)),
                _ => Point::Int(n),
            })
        }
    }
}

/// The result's columns as INTERPOLATE knows them: by aliases and by names of columns, not by texts of expressions.
fn named(outputs: &[Output], sel: &ast::Select) -> Vec<SourceColumn> {
    let plain = |e: &ast::Expr| e.alias.is_none() && !matches!(e.kind, ast::ExprKind::Identifier(_));
    let texts: Vec<String> = sel.projection.iter().filter(|&e| plain(e)).map(crate::sql::column_name).collect();
    let column = |o: &Output| SourceColumn {
        name: o.name.as_str().into(),
        ty: o.ty.clone(),
        target: Target::Column(o.id),
        asterisk: true,
    };
    outputs.iter().filter(|o| !texts.contains(&o.name)).map(column).collect()
}
