//! Calls with OVER: which function, over which window, with which frame. Each distinct one becomes a column that the windows' stage
//! of SELECT makes.

use super::select::sort_keys;
use super::{Binder, Scope};
use crate::agg::combinator::{Resolved, first_name, resolve, resolve_call};
use crate::expr::Expr;
use crate::plan::{AggCall, Col, ColId, SortKey};
use crate::sql::ast;
use crate::window::{Bound, Frame, FramesOf, Unit, check, limits};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::BTreeSet;
use std::sync::Arc;

/// A call over a window.
#[derive(Clone)]
pub(crate) struct WindowCall {
    pub column: Col,
    key: String,
    pub call: AggCall,
    pub window: Window,
    pub frame: Frame,
}

impl WindowCall {
    pub fn exprs(&mut self) -> impl Iterator<Item = &mut Expr> {
        let keys = self.window.order.iter_mut().map(|k| &mut k.expr);
        self.call.args.iter_mut().chain(&mut self.window.partition).chain(keys)
    }
}

/// `(PARTITION BY … ORDER BY … ROWS …)`. Constants among the keys are left out.
#[derive(Clone, Default)]
pub(crate) struct Window {
    pub partition: Vec<Expr>,
    pub order: Vec<SortKey>,
    frame: Option<Frame>,
    /// Expressions of ORDER BY, constants included, and whether one is a tuple.
    written: usize,
    tuple: bool,
    /// The keys' names and whether they descend: by these ClickHouse orders the windows of a query.
    pub names: Vec<(String, bool)>,
}

impl Scope<'_> {
    /// Whether a column is one of a window function, or has the items of an `arrayJoin` over one.
    pub fn of_window(&self, column: ColId) -> bool {
        let windows = self.windows.iter().map(|w| w.column.id);
        let is_item = || self.pending.iter().any(|(id, _, _)| *id == column);
        windows.clone().any(|id| id == column) || is_item() && self.with_items(windows.collect()).contains(&column)
    }

    /// Some columns, and those of the calls of `arrayJoin` over them.
    pub(super) fn with_items(&self, mut columns: BTreeSet<ColId>) -> BTreeSet<ColId> {
        // Each call stands behind those that it reads.
        for (id, _, array) in &self.pending {
            if array.columns().iter().any(|c| columns.contains(c)) {
                columns.insert(*id);
            }
        }
        columns
    }
}

fn bad(text: impl Into<String>) -> Error {
    Error::new(Code::BadArguments, text)
}

impl Binder<'_> {
    /// A call with OVER, as a column that [`Binder::windows`] is to make.
    pub(super) fn window_call<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        let misplaced = |place: &str| {
            let text = format!("Window function {} is found {place} in query", f.name);
            Error::new(Code::IllegalAggregation, text)
        };
        if let Some(place) = s.forbid {
            return Err(misplaced(&format!("in {place}")));
        }
        if s.in_window {
            return Err(misplaced("inside another window function"));
        }
        if s.in_aggregate {
            return Err(misplaced("inside an aggregate function"));
        }
        let name = self.aggregate_called(f)?;
        let parameters = self.aggregate_parameters(f, s)?;
        s.in_window = true;
        let parts = self.aggregate_arguments(f, s).and_then(|args| Ok((args, self.over(f, s)?)));
        s.in_window = false;
        let (mut args, window) = parts?;
        let keys = window.partition.iter().chain(window.order.iter().map(|k| &k.expr));
        if keys.clone().any(|key| key.reads_parameters(0)) {
            return Err(super::lambda::out_of_reach("A window"));
        }
        if args.iter().chain(keys).flat_map(Expr::columns).any(|c| s.of_window(c)) {
            return Err(misplaced("inside another window function"));
        }
        if ["rank", "denseRank", "dense_rank"].iter().any(|rank| rank.eq_ignore_ascii_case(&name))
            && self.settings().bool_or("allow_rank_dense_rank_arguments", false)?
        {
            args.clear();
        }
        let parameters = self.parameter_values(f, &name, &parameters, &args)?;
        let name = super::aggregate::or_null_first(f, name, &parameters, &args)?;
        let given = args.first().map(|a| a.ty.clone());
        self.prepared(&name, &mut args)?;
        let given = given.zip(args.first().map(|a| a.ty.clone()));
        let resolved = self.over_window(&name, parameters, &mut args)?;
        let resolved = if s.is_earlier { resolved } else { resolved.or_nothing()? };
        let frame = frame_of(&resolved, &window)?;
        let mut key = format!("{}{:?}{:?}{frame:?}", first_name(&name), resolved.parameters, resolved.types);
        for e in args.iter().chain(&window.partition) {
            key.push_str(&e.key());
            key.push(',');
        }
        for k in &window.order {
            key.push_str(&format!("{}{}{}", k.expr.key(), k.descending, k.nulls_first));
        }
        let ty = resolved.result.clone();
        let id = match s.windows.iter().find(|w| w.key == key) {
            Some(known) => known.column.id,
            None => {
                let column = Col { id: self.fresh(), ty: ty.clone() };
                let id = column.id;
                let call = AggCall { resolved: Arc::new(resolved), args };
                s.windows.push(WindowCall { column, key, call, window, frame });
                id
            }
        };
        self.state_of_given(Expr::column(id, ty), given)
    }

    /// The function for its arguments, which become what it wants.
    fn over_window(&self, name: &str, parameters: Vec<Value>, args: &mut [Expr]) -> Result<Resolved> {
        let types = |args: &[Expr]| args.iter().map(|a| a.ty.clone()).collect::<Vec<Type>>();
        let resolved = resolve_call(name, parameters, &types(args))?;
        let Some(only) = resolved.over_windows_only() else { return Ok(resolved) };
        if only.constant && args.first().is_some_and(|a| a.as_literal().is_none()) {
            return Err(bad(format!("Argument of '{name}' function must be a constant")));
        }
        if let (true, [value, _, default]) = (only.default, &mut *args)
            && default.ty != value.ty
        {
            *default = super::coerce(default.clone(), value.ty.without_low_cardinality(), &self.env.context)?;
            return resolve(name, Vec::new(), &types(args));
        }
        Ok(resolved)
    }

    fn over<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Window> {
        match f.over.as_deref() {
            Some(ast::Over::Named(name)) => self.named_window(name, s.definitions.len(), s),
            Some(ast::Over::Spec(spec)) => self.window(spec, s.definitions.len(), s),
            None => Ok(Window::default()),
        }
    }

    /// Looks at all definitions of WINDOW, used or not.
    pub(super) fn check_windows<'q>(&self, s: &mut Scope<'q>) -> Result<()> {
        let (definitions, arrays, aggs) = (s.definitions, s.pending.len(), s.aggs.len());
        for (i, (name, spec)) in definitions.iter().enumerate() {
            if definitions.iter().take(i).any(|(other, _)| other.value == name.value) {
                return Err(bad(format!("Window '{}' is already defined", name.value)));
            }
            s.in_window = true;
            let bound = self.window(spec, i, s);
            s.in_window = false;
            bound?;
        }
        // An arrayJoin in one that is not used repeats no rows, and an aggregate there makes no group.
        s.pending.truncate(arrays);
        s.aggs.truncate(aggs);
        Ok(())
    }

    /// `defined`: how many of the definitions count. A window extends those before it.
    fn named_window<'q>(&self, name: &ast::Ident, defined: usize, s: &mut Scope<'q>) -> Result<Window> {
        let definitions: &'q [(ast::Ident, ast::WindowSpec)] = s.definitions;
        let found = definitions.iter().take(defined).enumerate().find(|(_, (n, _))| n.value == name.value);
        let Some((i, (_, spec))) = found else {
            return Err(bad(format!("Window '{}' does not exist", name.value)));
        };
        self.window(spec, i, s)
    }

    fn window<'q>(&self, spec: &ast::WindowSpec, defined: usize, s: &mut Scope<'q>) -> Result<Window> {
        let mut window = Window::default();
        if let Some(parent) = &spec.parent {
            window = self.named_window(parent, defined, s)?;
            let refused = |what: &str| {
                bad(format!("A window definition that extends '{}' is not allowed to override {what}", parent.value))
            };
            if window.frame.is_some() {
                return Err(bad(format!("Parent window '{}' is not allowed to define a frame", parent.value)));
            }
            if !spec.partition_by.is_empty() {
                return Err(refused("PARTITION BY"));
            }
            if !spec.order_by.is_empty() && window.written > 0 {
                return Err(refused("a non-empty ORDER BY"));
            }
        }
        for e in &spec.partition_by {
            let mut keys = Vec::new();
            self.argument(e, s, &mut keys)?;
            for (key, name) in keys.into_iter().zip(sort_names(e, s)).filter(|(key, _)| key.as_literal().is_none()) {
                window.names.push((name, false));
                let mut flat = Vec::new();
                sort_keys(key.unnamed(), false, false, &mut flat, self)?;
                window.partition.extend(flat.into_iter().map(|k| k.expr));
            }
        }
        for o in &spec.order_by {
            // WITH FILL says nothing here.
            let mut key = self.one_column(&o.expr, s)?;
            if let Some(locale) = &o.collate {
                key = self.collated(key, locale, o.is_stored)?;
            }
            window.written += 1;
            window.tuple |= matches!(key.ty, Type::Tuple(_));
            if key.as_literal().is_none() {
                window.names.extend(sort_names(&o.expr, s).into_iter().map(|name| (name, o.descending)));
                let nulls_first = o.nulls == Some(ast::NullsOrder::First);
                sort_keys(key.unnamed(), o.descending, nulls_first, &mut window.order, self)?;
            }
        }
        window.partition.retain(|e| e.as_literal().is_none());
        window.order.retain(|k| k.expr.as_literal().is_none());
        if let Some(frame) = &spec.frame {
            let frame = self.frame(frame, s)?;
            let outside = matches!((frame.start, frame.end), (Bound::Following(1..), _) | (_, Bound::Preceding(1..)));
            let peers = window.written == 1 && window.order.is_empty() && !window.tuple && !outside;
            window.frame = Some(match frame.by_value() {
                // All rows have the one value of a constant.
                true if peers => Frame::whole(Unit::Range),
                true => by_value(frame, &window)?,
                false => frame,
            });
        }
        Ok(window)
    }

    fn frame<'q>(&self, frame: &ast::WindowFrame, s: &mut Scope<'q>) -> Result<Frame> {
        let unit = match frame.unit {
            ast::FrameUnit::Rows => Unit::Rows,
            ast::FrameUnit::Range => Unit::Range,
            ast::FrameUnit::Groups => Unit::Groups,
        };
        let mut bound = |b: &ast::FrameBound, end: bool| -> Result<Bound> {
            Ok(match b {
                ast::FrameBound::CurrentRow => Bound::Current,
                ast::FrameBound::UnboundedPreceding if end => {
                    return Err(bad("Frame end cannot be UNBOUNDED PRECEDING"));
                }
                ast::FrameBound::UnboundedFollowing if !end => {
                    return Err(bad("Frame start cannot be UNBOUNDED FOLLOWING"));
                }
                ast::FrameBound::UnboundedPreceding | ast::FrameBound::UnboundedFollowing => Bound::Unbounded,
                ast::FrameBound::Preceding(e) => Bound::Preceding(offset(&self.expr(e, s)?, end, unit)?),
                ast::FrameBound::Following(e) => Bound::Following(offset(&self.expr(e, s)?, end, unit)?),
            })
        };
        let (start, end) = (bound(&frame.start, false)?, bound(&frame.end, true)?);
        let goes = match (start, end) {
            (Bound::Unbounded, _) | (_, Bound::Unbounded) | (Bound::Current, Bound::Current) => true,
            (Bound::Preceding(_), Bound::Current | Bound::Following(_)) | (Bound::Current, Bound::Following(_)) => true,
            (Bound::Preceding(a), Bound::Preceding(b)) => a >= b,
            (Bound::Following(a), Bound::Following(b)) => a <= b,
            (Bound::Following(_) | Bound::Current, _) => false,
        };
        if !goes {
            return Err(bad("The start of a window's frame does not precede its end"));
        }
        Ok(Frame { unit, start, end })
    }
}

/// A constant number of rows, groups or units of the key.
fn offset(e: &Expr, end: bool, unit: Unit) -> Result<u32> {
    let which = if end { "end" } else { "begin" };
    let Some(value) = e.as_literal().filter(|_| e.ty.base().is_number()) else {
        return Err(bad(format!("Window frame {which} OFFSET expression must be constant with numeric type")));
    };
    let whole = value.as_i128().filter(|_| e.ty.base().is_integer()).and_then(|n| i32::try_from(n).ok());
    whole.filter(|n| (0..i32::MAX).contains(n)).map(i32::unsigned_abs).ok_or_else(|| {
        bad(format!(
            "Frame {which} offset for '{}' frame must be a nonnegative 32-bit integer",
            format!("{unit:?}").to_uppercase()
        ))
    })
}

/// The frame with its offsets as values of the key of ORDER BY, where that has distances.
fn by_value(mut frame: Frame, window: &Window) -> Result<Frame> {
    if window.written != 1 {
        let text = "The RANGE OFFSET window frame requires exactly one ORDER BY column";
        return Err(bad(format!("{text}, {} given", window.written)));
    }
    let ([key], false) = (window.order.as_slice(), window.tuple) else {
        return Err(Error::unsupported("a RANGE frame with an offset over ORDER BY a constant or a tuple"));
    };
    check(&key.expr.ty)?;
    for bound in [&mut frame.start, &mut frame.end] {
        let (Bound::Preceding(n) | Bound::Following(n)) = bound else { continue };
        if *key.expr.ty.base() == Type::Bool {
            *n = (*n).min(1);
        }
        if limits(&key.expr.ty).is_some_and(|(_, most)| i128::from(*n) > most) {
            let text = format!("Cannot convert value '{n}': it cannot be represented as {}", key.expr.ty);
            return Err(Error::new(Code::ArgumentOutOfBound, text));
        }
    }
    Ok(frame)
}

/// The frame that a function has, which may not be what is written.
fn frame_of(function: &Resolved, window: &Window) -> Result<Frame> {
    let written = window.frame;
    let whole = |unit, may: bool| match written {
        None => Ok(Frame::whole(unit)),
        Some(frame) if may => Ok(frame),
        Some(_) => Err(bad(format!("Unsupported window frame type for function '{}'", function.name))),
    };
    match function.over_windows_only().map(|only| only.frames) {
        None | Some(FramesOf::Written) => Ok(written.unwrap_or(Frame::DEFAULT)),
        Some(FramesOf::Partition) if written.is_some() => {
            let name = &function.name;
            Err(bad(format!("Window function '{name}' does not expect window frame to be explicitly specified")))
        }
        Some(FramesOf::Partition) => Ok(Frame::whole(Unit::Rows)),
        Some(FramesOf::Peers) => whole(Unit::Range, written == Some(Frame::whole(Unit::Range))),
        Some(FramesOf::Ordered) => {
            let all = written.is_some_and(|f| f.start == Bound::Unbounded && f.end == Bound::Unbounded);
            if window.order.is_empty() {
                return Err(bad(format!("Window function '{}' needs a window with ORDER BY", function.name)));
            }
            whole(Unit::Rows, all)
        }
    }
}

/// The names in ClickHouse's plans of the keys that were just bound of an expression, as far as their order depends on them.
fn sort_names<'q>(e: &ast::Expr, s: &Scope<'q>) -> Vec<String> {
    if let Some((_, matched)) = s.matched.last().filter(|_| crate::sql::is_several(e)) {
        return matched.iter().map(|name| format!("__table1.{name}")).collect();
    }
    let e = match &e.kind {
        ast::ExprKind::Identifier(parts) => match parts.as_slice() {
            [name] => s.aliases.get(&name.value).copied().unwrap_or(e),
            _ => e,
        },
        _ => e,
    };
    match &e.kind {
        ast::ExprKind::Identifier(parts) => {
            vec![format!("__table1.{}", parts.last().map(|p| p.value.as_str()).unwrap_or_default())]
        }
        _ => vec![crate::sql::column_name(&ast::Expr { alias: None, ..e.clone() })],
    }
}
