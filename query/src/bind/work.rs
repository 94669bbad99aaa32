//! How large a statement became once its names were replaced by what they stand for.
//!
//! `WITH number AS a0, a0 + a0 AS a1, a1 + a1 AS a2, …` doubles at each name, and so do CTEs that read each other twice: a short
//! text may stand for more nodes than any memory holds. They are counted as they are made.

use super::Binder;
use crate::exec::QueryEnv;
use crate::expr::{Expr, ExprKind};
use crate::plan::{Col, ColId};
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, Type, Value};
use std::cell::{Cell, RefCell};
use std::collections::HashMap;

/// Nodes after which the query's end and memory are looked at.
const LOOK: usize = 256;
/// Bytes that a node takes here and in the plans that are made of it.
const NODE_BYTES: u64 = 256;
/// Copies that names and plans make of a constant, about: a text of 100 KB in 1,000 places took 700 MiB.
const CONSTANT_COPIES: u64 = 8;
/// Bytes of a statement's constants that are not counted.
const FEW_CONSTANTS: u64 = 4 << 20;
/// Levels that a call may become: whatever reads an expression takes some of the stack for each.
const DEEPEST: usize = 3_000;
/// Joins, ARRAY JOINs, windows and set operations that may stand on each other in a plan, for the same reason.
const MOST_STEPS: usize = 1_000;
/// Bytes of a thread's stack that binding may take, some 4 KiB for each call in another. The rest of the 16 MiB is for what is
/// evaluated at the bottom.
const MOST_STACK: usize = 10 << 20;
/// Parts of a type that are not counted: each element of a wide tuple may be read by an expression that has the whole.
const FEW_PARTS: usize = 10_000;
/// Parts of a type after which no more are counted: more nodes than a statement may have.
const MOST_PARTS: usize = 1 << 23;
/// Bytes of the text of a call's type, and of all types of a query's columns. Heads of formats, errors and `toTypeName` make it unasked.
const TYPE_TEXTS: usize = 16 << 20;
/// Levels of arrays, tuples and maps in a type: the writer of Parquet takes some 10 KiB of the stack for each.
const DEEPEST_TYPE: usize = 400;
/// What a part of a type, or a member of an Enum, takes in that text beside its name, about.
const PART_TEXT: usize = 8;

/// Counts the nodes of one statement.
#[derive(Default)]
pub(super) struct Work {
    nodes: Cell<usize>,
    looked: Cell<usize>,
    /// Bytes of its constants, each as often as it stands there.
    constants: Cell<u64>,
    /// Those on each other in the query that is being bound.
    steps: Cell<usize>,
    held: RefCell<Option<Reservation>>,
}

impl Work {
    /// Counts nodes that are about to be made.
    ///
    /// # Errors
    /// 168 beyond max_expanded_ast_elements, 159 or 394 where the query must end, 241 where memory is used up.
    pub fn add(&self, env: &QueryEnv, nodes: usize) -> Result<()> {
        let all = self.nodes.get().saturating_add(nodes);
        self.nodes.set(all);
        if all - self.looked.get() < LOOK {
            return Ok(());
        }
        self.look(env)
    }

    /// The errors of [`Work::add`] for the nodes that have been counted.
    pub fn look(&self, env: &QueryEnv) -> Result<()> {
        let all = self.nodes.get();
        self.looked.set(all);
        env.cancel.check()?;
        let limit = env.settings.u64_or("max_expanded_ast_elements", 500_000)?;
        if limit > 0 && all as u64 > limit {
            let text = format!("Query is too big after aliases and subqueries are expanded. Maximum: {limit}");
            return Err(Error::new(Code::TooBigAst, text));
        }
        let bytes = all as u64 * NODE_BYTES + self.constants.get().saturating_sub(FEW_CONSTANTS) * CONSTANT_COPIES;
        let mut held = self.held.borrow_mut();
        match &mut *held {
            Some(held) => held.resize(bytes)?,
            None => *held = Some(env.memory.reserve(bytes)?),
        }
        Ok(())
    }

    /// Binds an expression. One that comes to a constant counts by that, and no longer by those that it was computed of.
    pub fn of_expression(&self, env: &QueryEnv, bind: impl FnOnce() -> Result<Expr>) -> Result<Expr> {
        let before = self.constants.get();
        let bound = bind()?;
        if let Some(value) = bound.as_literal() {
            let all = before + carried_bytes(value);
            self.constants.set(all);
            if all > FEW_CONSTANTS {
                self.look(env)?;
            }
        } else if let ExprKind::InSet { args, .. } = &bound.kind
            && args.iter().all(|arg| arg.as_column().is_some())
        {
            // Plans share a set, so it counts once.
            self.constants.update(|all| before + all.saturating_sub(before) / CONSTANT_COPIES);
        }
        Ok(bound)
    }

    /// Binds a call, and counts what it has become beyond the nodes that were counted meanwhile: many stand for an expression that has
    /// an argument several times, which may be such a call itself. Who copies an argument once for each of a list counts beforehand.
    /// Its type counts where that is larger: `(x, x)` doubles one with three nodes.
    pub fn of_call(&self, env: &QueryEnv, bind: impl FnOnce() -> Result<Expr>) -> Result<Expr> {
        check_stack()?;
        let before = self.nodes.get();
        let bound = bind()?;
        let mut made = 0;
        check_depth(depth(&bound, &mut made))?;
        // Each call around a large expression walks it again, though it adds no node.
        if made >= LOOK {
            env.cancel.check()?;
        }
        self.add(env, made.max(parts(&bound.ty)).saturating_sub(self.nodes.get() - before))?;
        check_texts([&bound.ty])?;
        Ok(bound)
    }

    /// Binds what is no part of the statement's plan, and counts only meanwhile.
    pub fn for_a_while<T>(&self, bind: impl FnOnce() -> T) -> T {
        let (nodes, looked, constants) = (self.nodes.get(), self.looked.get(), self.constants.get());
        let bound = bind();
        self.nodes.set(nodes);
        self.looked.set(looked);
        self.constants.set(constants);
        bound
    }

    /// Binds a query, whose steps stand beside those of the queries before it.
    pub fn of_query<T>(&self, bind: impl FnOnce() -> Result<T>) -> Result<T> {
        check_stack()?;
        let beside = self.steps.take();
        let bound = bind();
        self.steps.set(beside.max(self.steps.get()));
        bound
    }
}

/// Refuses to go deeper where the stack runs out. Calls, aliases, lambdas and subqueries have a limit each, but these multiply, and a
/// default or a dictionary on the way has a binder that counts anew: only the stack knows of them all.
fn check_stack() -> Result<()> {
    thread_local! {
        /// What this thread had left where it bound a query's outermost part.
        static WHOLE: Cell<usize> = const { Cell::new(0) };
    }
    let Some(left) = stacker::remaining_stack() else { return Ok(()) };
    let whole = WHOLE.get().max(left);
    WHOLE.set(whole);
    if whole - left <= MOST_STACK {
        return Ok(());
    }
    Err(Error::new(Code::TooDeepAst, "Query is too deep after aliases, functions and views are expanded"))
}

/// Bytes of a constant in a plan, about.
fn carried_bytes(value: &Value) -> u64 {
    match value {
        Value::Bytes(text) => text.len() as u64,
        Value::Array(items) | Value::Tuple(items) => items.iter().map(carried_bytes).sum(),
        Value::Map(pairs) => pairs.iter().map(|(key, value)| carried_bytes(key) + carried_bytes(value)).sum(),
        _ => 8,
    }
}

/// Levels of an expression; its nodes are added to `nodes`.
fn depth(expr: &Expr, nodes: &mut usize) -> usize {
    *nodes += 1;
    1 + expr.children().iter().map(|child| depth(child, nodes)).max().unwrap_or(0)
}

/// Refuses an expression of so many levels.
pub(super) fn check_depth(levels: usize) -> Result<()> {
    if levels <= DEEPEST {
        return Ok(());
    }
    Err(Error::new(Code::TooDeepAst, format!("AST is too deep after calls are expanded. Maximum: {DEEPEST}")))
}

/// The types within a type beyond [`FEW_PARTS`], as often as each stands there. Here they are shared, but not in what is made of them.
fn parts(ty: &Type) -> usize {
    fn count(ty: &Type, n: &mut usize) {
        if *n >= MOST_PARTS {
            return;
        }
        let mut part = |ty: &Type| {
            *n += 1;
            count(ty, n);
        };
        match ty.base() {
            Type::Array(item) => part(item),
            Type::Map(key, value) => {
                part(key);
                part(value);
            }
            Type::Tuple(elements) => elements.iter().for_each(|(_, ty)| part(ty)),
            _ => {}
        }
    }
    let mut n = 0;
    count(ty, &mut n);
    n.saturating_sub(FEW_PARTS)
}

/// Refuses types whose texts are too long together: an Enum with long names is shared however many columns or elements have it.
/// Also one that is too deep: the calls of aliases and subqueries add up.
pub(super) fn check_texts<'t>(types: impl IntoIterator<Item = &'t Type>) -> Result<()> {
    /// What is left of so many bytes.
    fn without(left: usize, ty: &Type) -> Option<usize> {
        let left = left.checked_sub(PART_TEXT)?;
        match ty.base() {
            Type::Enum8(members) => left.checked_sub(members.iter().map(|(name, _)| PART_TEXT + name.len()).sum()),
            Type::Enum16(members) => left.checked_sub(members.iter().map(|(name, _)| PART_TEXT + name.len()).sum()),
            Type::Array(item) => without(left, item),
            Type::Map(key, value) => without(without(left, key)?, value),
            Type::Tuple(elements) => elements
                .iter()
                .try_fold(left, |left, (name, ty)| without(left.checked_sub(name.as_deref().map_or(0, str::len))?, ty)),
            Type::AggregateFunction(state) => state.arguments.iter().try_fold(left, without),
            _ => Some(left),
        }
    }
    let mut left = TYPE_TEXTS;
    for ty in types {
        left = without(left, ty).ok_or_else(|| {
            let text = format!("Query is too big: the names of its types would have more than {TYPE_TEXTS} bytes");
            Error::new(Code::TooBigAst, text)
        })?;
        if levels(ty) > DEEPEST_TYPE {
            return Err(Error::new(Code::TooDeepAst, format!("A type is nested too deep. Maximum: {DEEPEST_TYPE}")));
        }
    }
    Ok(())
}

/// Arrays, tuples, maps and states that a type has in each other.
fn levels(ty: &Type) -> usize {
    match ty.base() {
        Type::Array(item) => 1 + levels(item),
        Type::Map(key, value) => 1 + levels(key).max(levels(value)),
        Type::Tuple(elements) => 1 + elements.iter().map(|(_, ty)| levels(ty)).max().unwrap_or(0),
        Type::AggregateFunction(state) => 1 + state.arguments.iter().map(levels).max().unwrap_or(0),
        _ => 0,
    }
}

/// The nodes that an expression would have with the `value`s of its columns in their places; None where it would be too deep. Asked
/// before it is made: each subquery of a chain may double it.
pub(crate) fn nodes_with<'e>(e: &Expr, value: impl Fn(ColId) -> Option<&'e Expr>) -> Option<usize> {
    /// Nodes and levels, with those that are known in the places of columns.
    fn size(e: &Expr, known: &HashMap<ColId, (usize, usize)>) -> (usize, usize) {
        if let Some(own) = e.as_column().and_then(|id| known.get(&id)) {
            return *own;
        }
        let below = e.children().iter().map(|child| size(child, known));
        below.fold((1, 1), |(nodes, depth), (more, own)| (nodes + more, depth.max(own + 1)))
    }
    let known = e.columns().into_iter().filter_map(|id| Some((id, size(value(id)?, &HashMap::new())))).collect();
    let (nodes, depth) = size(e, &known);
    (depth <= DEEPEST).then_some(nodes)
}

/// An expression over a list's columns as one over the list's input; None where that would have more than `most` nodes, or be too deep.
/// It is taken, so that who goes down a plan holds one at a time.
pub(crate) fn substituted(e: Expr, list: &[(Col, Expr)], most: usize) -> Option<Expr> {
    let value = |id| list.iter().find(|(c, _)| c.id == id).map(|(_, own)| own);
    (nodes_with(&e, value)? <= most).then(|| super::select::with(&e, list))
}

/// Nodes that the expressions of one clause may gain together where they are [`substituted`].
pub(crate) const GAINED: usize = 200_000;

/// Nodes that the copies of one expression may have where no binder counts them: some hundred MiB.
const COPIED: usize = 2_000_000;

/// Refuses an expression that is too large to be copied so often. For the rewrites of functions, which have no [`Work`]: that learns of
/// their copies only when they are made.
pub(super) fn check_copies(expr: &Expr, times: usize) -> Result<()> {
    if expr.nodes().saturating_mul(times) <= COPIED {
        return Ok(());
    }
    Err(Error::new(
        Code::TooBigAst,
        format!("Query is too big: a tuple would be computed for each of its {times} elements"),
    ))
}

impl Binder<'_> {
    /// Counts copies of an expression that are about to be made.
    pub(super) fn count_copies(&self, expr: &Expr, times: usize) -> Result<()> {
        self.work.add(self.env, expr.nodes().saturating_mul(times))
    }

    /// A copy of an expression, counted with its type.
    pub(super) fn counted_copy(&self, expr: &Expr) -> Result<Expr> {
        self.count_copies(expr, 1)?;
        self.count_type(expr.clone())
    }

    /// Counts the type of what a name stands for.
    pub(super) fn count_type(&self, expr: Expr) -> Result<Expr> {
        self.work.add(self.env, parts(&expr.ty)).map(|()| expr)
    }

    /// Counts a step that is about to be put on the plan, and hands on so many columns.
    pub(super) fn count_step(&self, columns: usize) -> Result<()> {
        let steps = self.work.steps.get() + 1;
        if steps > MOST_STEPS {
            let text =
                format!("Too many joins, ARRAY JOINs, windows and set operations on each other. Maximum: {MOST_STEPS}");
            return Err(Error::new(Code::TooDeepAst, text));
        }
        self.work.steps.set(steps);
        self.work.add(self.env, columns)
    }

    /// All `n` elements of a tuple, each of which has a copy of it.
    pub(super) fn copied_elements(&self, tuple: &Expr, n: usize) -> Result<Vec<Expr>> {
        self.count_copies(tuple, n)?;
        super::elements(tuple, n, &self.env.context)
    }
}
