//! Typed expressions: what the binder makes of syntax, and their evaluation over Arrow columns. The same evaluator serves
//! constant folding, defaults and keys in the insert pipeline, and lambdas; in plans each call becomes a DataFusion function.
//!
//! Invariant: every node knows its ClickHouse type; Arrow only carries it.

pub mod copies;
mod draws;
mod eval;
mod failures;
mod hoist;
mod keyed;
mod lambda;
pub mod meter;
pub(crate) mod metered;
pub mod networks;
mod set;
mod short;
pub mod turn;

pub(crate) use draws::take_out_draws;
pub use eval::{eval, eval_call, repeat};
pub(crate) use eval::{internal, without_nulls};
pub(crate) use failures::of_ttl;
pub use keyed::KeyedRows;
pub use lambda::LambdaFn;
pub use metered::{ask, hold_texts, to_text, value_at};
pub use set::{SharedSet, ValueSet};
pub(crate) use short::{certain_arguments, fails_itself, may_fail};

use crate::func::Function;
use olly_types::{Code, Error, Result, Type, UnixNanos, Value};
use std::ops::Range;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// An expression with its type.
#[derive(Clone)]
pub struct Expr {
    pub kind: ExprKind,
    pub ty: Type,
}

/// What an expression does.
#[derive(Clone)]
pub enum ExprKind {
    /// Column of the input, by position.
    Column(usize),
    Literal(Value),
    Call {
        function: &'static Function,
        args: Vec<Expr>,
    },
    /// Argument of a higher-order function. `ty` of the node is the type of the body.
    Lambda {
        parameters: Vec<Type>,
        body: Arc<Expr>,
        /// A hash of the names that a query gives the parameters, or 0. They are a part of [`Expr::key`] only where it draws for each element.
        names: u64,
    },
    /// Parameter of an enclosing lambda: how many lambdas out (0 = the nearest), and which.
    Parameter {
        depth: usize,
        index: usize,
    },
    /// `args IN set`: UInt8, or Nullable(UInt8) where an argument is Nullable.
    InSet {
        args: Vec<Expr>,
        set: SharedSet,
        negated: bool,
    },
    /// What rows have in a column for the key that the arguments are; where the rows have ranges, the last argument is a point.
    Lookup {
        args: Vec<Expr>,
        rows: Arc<KeyedRows>,
        column: usize,
        /// Whether the keys count as asked for: not where the same call looks for them twice.
        counts: bool,
    },
}

impl Expr {
    /// The same values without the name that SimpleAggregateFunction gives their type.
    #[must_use]
    pub fn unnamed(self) -> Expr {
        Expr { ty: self.ty.without_simple(), ..self }
    }
    /// A text that two expressions share exactly when they compute the same thing in the same way, but for [`Function::idle_argument`].
    pub fn key(&self) -> String {
        let mut out = String::new();
        self.write_key(&mut out);
        out
    }
    /// Types are written with `#`: a stored time and one of the session have one name of their type, but other calendars.
    fn write_key(&self, out: &mut String) {
        use std::fmt::Write;
        let _ = match &self.kind {
            ExprKind::Column(i) => write!(out, "#{i}"),
            ExprKind::Literal(v) => write!(out, "{v:?}:{:#}", self.ty),
            ExprKind::Parameter { depth, index } => write!(out, "^{depth}.{index}"),
            ExprKind::Call { function, args } => {
                let _ = write!(out, "{}:{:#}(", function.name, self.ty.without_simple());
                for (place, a) in args.iter().enumerate() {
                    if function.idle_argument != Some(place) {
                        a.write_key(out);
                    }
                    out.push(',');
                }
                write!(out, ")")
            }
            ExprKind::Lambda { parameters, body, names } => {
                let _ = write!(out, "\\{}->", parameters.len());
                if self.draws_for_elements() {
                    // To ClickHouse `x -> rand(x)` and `y -> rand(y)` are two calls.
                    let _ = write!(out, "{names} ");
                }
                body.write_key(out);
                Ok(())
            }
            ExprKind::InSet { args, set, negated } => {
                let _ = write!(out, "in{negated}{:p}(", Arc::as_ptr(set));
                for a in args {
                    a.write_key(out);
                    out.push(',');
                }
                write!(out, ")")
            }
            ExprKind::Lookup { args, rows, column, .. } => {
                let _ = write!(out, "of{:p}.{column}:{:#}(", Arc::as_ptr(rows), self.ty);
                for a in args {
                    a.write_key(out);
                    out.push(',');
                }
                write!(out, ")")
            }
        };
    }
    /// Its arguments, or a lambda's body.
    pub fn children(&self) -> &[Expr] {
        match &self.kind {
            ExprKind::Call { args, .. } | ExprKind::InSet { args, .. } | ExprKind::Lookup { args, .. } => args,
            ExprKind::Lambda { body, .. } => std::slice::from_ref(&**body),
            ExprKind::Column(_) | ExprKind::Literal(_) | ExprKind::Parameter { .. } => &[],
        }
    }
    /// The same over other children, each made of its place and the one that stands there.
    pub fn with_children(&self, f: &mut dyn FnMut(usize, &Expr) -> Expr) -> Expr {
        let mut place = None;
        self.rewrite(&mut |child| place.replace(place.map_or(0, |i| i + 1)).map(|i| f(i, child)))
    }
    /// Calls `f` on this expression and all below it.
    pub fn visit(&self, f: &mut dyn FnMut(&Expr)) {
        f(self);
        self.children().iter().for_each(|child| child.visit(f));
    }
    /// The columns it reads, each once, ascending.
    pub fn columns(&self) -> Vec<usize> {
        let mut out = Vec::new();
        self.visit(&mut |e| out.extend(e.as_column()));
        out.sort_unstable();
        out.dedup();
        out
    }
    /// Whether it reads parameters of lambdas around it, `inside` of which do not count.
    pub fn reads_parameters(&self, inside: usize) -> bool {
        self.reads_parameters_at(inside..usize::MAX)
    }
    /// Whether it reads a parameter of the lambdas that are so far out; the nearest one is at 0.
    pub fn reads_parameters_at(&self, depths: Range<usize>) -> bool {
        match &self.kind {
            ExprKind::Parameter { depth, .. } => depths.contains(depth),
            ExprKind::Call { args, .. } | ExprKind::InSet { args, .. } | ExprKind::Lookup { args, .. } => {
                args.iter().any(|a| a.reads_parameters_at(depths.clone()))
            }
            ExprKind::Lambda { body, .. } => body.reads_parameters_at(depths.start + 1..depths.end.saturating_add(1)),
            _ => false,
        }
    }
    /// The expression as it stands within so many more lambdas.
    pub fn within(&self, lambdas: usize) -> Expr {
        fn moved(e: &Expr, by: usize, inside: usize) -> Expr {
            let each = |args: &[Expr]| args.iter().map(|a| moved(a, by, inside)).collect();
            let kind = match &e.kind {
                ExprKind::Parameter { depth, index } if *depth >= inside => {
                    ExprKind::Parameter { depth: depth + by, index: *index }
                }
                ExprKind::Call { function, args } => ExprKind::Call { function, args: each(args) },
                ExprKind::InSet { args, set, negated } => {
                    ExprKind::InSet { args: each(args), set: Arc::clone(set), negated: *negated }
                }
                ExprKind::Lookup { args, rows, column, counts } => {
                    ExprKind::Lookup { args: each(args), rows: Arc::clone(rows), column: *column, counts: *counts }
                }
                ExprKind::Lambda { parameters, body, names } => ExprKind::Lambda {
                    parameters: parameters.clone(),
                    body: Arc::new(moved(body, by, inside + 1)),
                    names: *names,
                },
                other => other.clone(),
            };
            Expr { kind, ty: e.ty.clone() }
        }
        if lambdas == 0 { self.clone() } else { moved(self, lambdas, 0) }
    }
    /// [`Expr::rewrite`] for putting columns in the place of parts. A constant stays one: a function may take no column there.
    pub fn rewrite_varying(&self, f: &mut dyn FnMut(&Expr) -> Option<Expr>) -> Expr {
        self.rewrite(&mut |x| if x.as_literal().is_some() { None } else { f(x) })
    }
    /// The expression with each part that `f` answers replaced by the answer, from the top.
    pub fn rewrite(&self, f: &mut dyn FnMut(&Expr) -> Option<Expr>) -> Expr {
        if let Some(e) = f(self) {
            // A function that was not shown the name of a SimpleAggregateFunction does not get it this way.
            return if e.ty.simple().is_some() && self.ty.simple().is_none() { e.unnamed() } else { e };
        }
        let kind = match &self.kind {
            ExprKind::Call { function, args } => {
                ExprKind::Call { function, args: args.iter().map(|a| a.rewrite(f)).collect() }
            }
            ExprKind::InSet { args, set, negated } => ExprKind::InSet {
                args: args.iter().map(|a| a.rewrite(f)).collect(),
                set: Arc::clone(set),
                negated: *negated,
            },
            ExprKind::Lookup { args, rows, column, counts } => ExprKind::Lookup {
                args: args.iter().map(|a| a.rewrite(f)).collect(),
                rows: Arc::clone(rows),
                column: *column,
                counts: *counts,
            },
            ExprKind::Lambda { parameters, body, names } => {
                ExprKind::Lambda { parameters: parameters.clone(), body: Arc::new(body.rewrite(f)), names: *names }
            }
            other => other.clone(),
        };
        Expr { kind, ty: self.ty.clone() }
    }
    /// Whether evaluating it twice gives the same.
    pub fn deterministic(&self) -> bool {
        let mut yes = true;
        self.visit(&mut |e| {
            if let ExprKind::Call { function, .. } = &e.kind {
                yes &= function.deterministic;
            }
        });
        yes
    }
    /// Whether it, or a part of it, is a call of a random function.
    pub fn has_random(&self) -> bool {
        let mut yes = false;
        self.visit(&mut |e| yes |= matches!(&e.kind, ExprKind::Call { function, .. } if function.is_random()));
        yes
    }
    /// The expression for [`eval`] over columns that have these numbers in a plan.
    ///
    /// # Errors
    /// 49 where it reads another one.
    pub fn by_places(&self, ids: &[usize]) -> Result<Expr> {
        let mut is_whole = true;
        let placed = self.rewrite(&mut |e| {
            let id = e.as_column()?;
            let place = ids.iter().position(|own| *own == id);
            is_whole &= place.is_some();
            Some(Expr::column(place?, e.ty.clone()))
        });
        if is_whole { Ok(placed) } else { Err(Error::new(Code::LogicalError, "an expression lacks a column")) }
    }
    /// Whether its value for a row depends on the rows before.
    pub fn depends_on_order(&self) -> bool {
        self.is_of_order() || self.children().iter().any(Expr::depends_on_order)
    }
    /// Whether its value for a row depends on where the row's block begins or ends.
    pub fn depends_on_block(&self) -> bool {
        let mut yes = false;
        self.visit(&mut |e| {
            if let ExprKind::Call { function, args } = &e.kind {
                yes |= (function.depends_on_block)(args.len());
            }
        });
        yes
    }
    /// Whether this is a call of a function of the rows' order (`runningDifference`, `neighbor`).
    pub(crate) fn is_of_order(&self) -> bool {
        matches!(&self.kind, ExprKind::Call { function, .. } if function.depends_on_order)
    }
    /// Whether this is a call of the function of this name.
    pub fn call(&self, name: &str) -> Option<&[Expr]> {
        match &self.kind {
            ExprKind::Call { function, args } if function.name == name => Some(args),
            _ => None,
        }
    }
    /// Whether a condition that reads no column is true, false or (None inside) NULL; None where it reads some, is random or fails.
    pub fn truth(&self, context: &crate::func::EvalContext) -> Option<Option<bool>> {
        if !self.columns().is_empty() || !self.deterministic() {
            return None;
        }
        let (crate::func::Column::Array(one) | crate::func::Column::Const(one)) = eval(self, &[], 1, context).ok()?
        else {
            return None;
        };
        match value_at(&one, 0, &self.ty).ok()? {
            Value::Null => Some(None),
            Value::Float(f) => Some(Some(f != 0.0)),
            other => Some(Some(other.as_i128()? != 0)),
        }
    }
    /// How many expressions it is made of, itself included.
    pub fn nodes(&self) -> usize {
        let mut n = 0;
        self.visit(&mut |_| n += 1);
        n
    }
    /// What is inside of conversions that change no value: to a wider integer, to Nullable, to and from LowCardinality.
    pub fn unwidened(&self) -> &Expr {
        let ExprKind::Call { function, args } = &self.kind else { return self };
        let converts = match function.name {
            "__coerce" | "CAST" | "_CAST" | "toNullable" | "toLowCardinality" => true,
            "toString" | "toUInt16" | "toUInt32" | "toUInt64" | "toInt16" | "toInt32" | "toInt64" => args.len() == 1,
            _ => false,
        };
        let Some(own) = args.first().filter(|own| converts && (self.ty.is_nullable() || !own.ty.is_nullable())) else {
            return self;
        };
        let (from, to) = (own.ty.base(), self.ty.base());
        let wider = || crate::typing::common_type(&[from.clone(), to.clone()]).is_ok_and(|both| both == *to);
        let is_same = from == to || from.is_integer() && to.is_integer() && *to != Type::Bool && wider();
        if is_same { own.unwidened() } else { self }
    }
    /// What a chain of AND or of OR is made of, however it is nested; the expression itself where it is none.
    pub fn operands(&self, name: &str) -> Vec<&Expr> {
        self.call(name).map_or_else(|| vec![self], |args| args.iter().flat_map(|own| own.operands(name)).collect())
    }

    pub fn literal(value: Value, ty: Type) -> Expr {
        Expr { kind: ExprKind::Literal(value), ty }
    }
    pub fn column(index: usize, ty: Type) -> Expr {
        Expr { kind: ExprKind::Column(index), ty }
    }
    pub fn as_column(&self) -> Option<usize> {
        match self.kind {
            ExprKind::Column(id) => Some(id),
            _ => None,
        }
    }
    pub fn as_literal(&self) -> Option<&Value> {
        match &self.kind {
            ExprKind::Literal(v) => Some(v),
            _ => None,
        }
    }
}

/// How often a waiting query looks whether it must end.
pub(crate) const LOOK: std::time::Duration = std::time::Duration::from_millis(50);

/// Ends a query: by KILL, a closed connection, or its deadline.
#[derive(Clone, Debug, Default)]
pub struct CancelToken {
    state: Arc<CancelState>,
    /// Nanoseconds that who holds this one has beyond the deadline.
    grace: i64,
}

#[derive(Debug, Default)]
struct CancelState {
    cancelled: AtomicBool,
    timed_out: AtomicBool,
    calls: std::sync::atomic::AtomicU64,
    /// The uptime at which it ends, and the clock.
    deadline: Option<(i64, Arc<dyn olly_types::port::Clock>)>,
}

impl CancelToken {
    /// A token that also ends at an uptime of the clock, in nanoseconds.
    pub fn with_deadline(deadline: i64, clock: Arc<dyn olly_types::port::Clock>) -> CancelToken {
        let state = CancelState { deadline: Some((deadline, clock)), ..CancelState::default() };
        CancelToken { state: Arc::new(state), grace: 0 }
    }
    /// A token of the same query for who may go on for so many nanoseconds behind its deadline.
    pub(crate) fn with_grace(&self, grace: i64) -> CancelToken {
        CancelToken { state: Arc::clone(&self.state), grace }
    }
    pub fn cancel(&self) {
        self.state.cancelled.store(true, Ordering::Relaxed);
    }
    /// A number that no other call of the query's random functions has.
    pub(crate) fn next_call(&self) -> u64 {
        self.state.calls.fetch_add(1, Ordering::Relaxed)
    }
    pub fn is_cancelled(&self) -> bool {
        self.state.cancelled.load(Ordering::Relaxed)
    }
    /// Whether the query was ended by its deadline.
    pub fn timed_out(&self) -> bool {
        self.state.timed_out.load(Ordering::Relaxed)
    }
    /// Waits until the query must end, and says why.
    pub async fn ended(&self) -> Error {
        loop {
            tokio::time::sleep(LOOK).await;
            if let Err(e) = self.check() {
                return e;
            }
        }
    }
    /// Fails with 394 once cancelled, with 159 once the deadline is past.
    pub fn check(&self) -> Result<()> {
        if self.is_cancelled() {
            return Err(was_cancelled());
        }
        if let Some((deadline, clock)) = &self.state.deadline
            && clock.uptime() >= deadline.saturating_add(self.grace)
        {
            self.state.timed_out.store(true, Ordering::Relaxed);
            return Err(ran_too_long());
        }
        Ok(())
    }
    /// Why a query that was dropped has ended: who finds its deadline past cancels it too.
    pub(crate) fn cause(&self) -> Error {
        if self.timed_out() { ran_too_long() } else { was_cancelled() }
    }
}

fn was_cancelled() -> Error {
    Error::new(Code::QueryWasCancelled, "Query was cancelled")
}

fn ran_too_long() -> Error {
    Error::new(Code::TimeoutExceeded, "Timeout exceeded: the query ran longer than max_execution_time")
}

/// A context for evaluating nothing: typing a conversion on an empty column.
pub(crate) fn empty_context() -> crate::func::EvalContext {
    crate::func::EvalContext {
        time_zone: "UTC".into(),
        now: UnixNanos(0),
        began: UnixNanos(0),
        clock: None,
        seed: 0,
        database: "".into(),
        user: "".into(),
        query_id: "".into(),
        initial_query_id: "".into(),
        host_name: "".into(),
        version: "",
        client: std::sync::Arc::default(),
        server: std::sync::Arc::default(),
        uptime: 0,
        cancel: CancelToken::default(),
        any_time_notation: false,
        formats: std::sync::Arc::default(),
        writers: None,
        modes: crate::func::Modes::default(),
        rows: std::sync::Arc::default(),
        regexes: std::sync::Arc::default(),
        tags: std::sync::Arc::default(),
        memory: olly_types::budget::Budget::root(u64::MAX),
    }
}
