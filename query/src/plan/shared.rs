//! What expressions compute several times, as they do where an alias is used again, is computed once, in steps below them.
//!
//! Invariant: an expression reads a shared value only where it would have computed it for all rows anyway, so nothing fails that a
//! condition would have kept from it.

use super::lower::Lower;
use super::nodes::Steps;
use super::udf::{df_column, df_expr};
use super::{ColId, column_name};
use crate::expr::{Expr, ExprKind, certain_arguments, fails_itself};
use datafusion::logical_expr::{Expr as DfExpr, LogicalPlan};
use olly_types::{Result, Type, Value};
use std::borrow::Cow;
use std::collections::{HashMap, HashSet};
use std::sync::Arc;

/// Nodes from which an expression of cheap functions is worth a column.
const WORTH: usize = 6;

/// Steps that are put below; values that would need more are computed where they stand.
const MOST_STEPS: usize = 8;

/// Shared values that are texts, arrays or the like: all are in memory at once.
const MOST_WIDE: usize = 8;

/// What tells a node from others of the same type and children.
#[derive(PartialEq, Eq, Hash)]
enum Own {
    Name(&'static str),
    Column(usize),
    Key(String),
    /// Something large, by its address, and a number that goes with it.
    At(usize, usize),
}

impl Own {
    fn of(e: &Expr) -> Own {
        match &e.kind {
            ExprKind::Call { function, .. } => Own::Name(function.name),
            ExprKind::Lambda { parameters, .. } => Own::Key(format!("{parameters:?}")),
            ExprKind::InSet { set, negated, .. } => Own::At(Arc::as_ptr(set).addr(), usize::from(*negated)),
            ExprKind::Lookup { rows, column, .. } => Own::At(Arc::as_ptr(rows).addr(), *column),
            ExprKind::Literal(Value::Array(items) | Value::Tuple(items)) => Own::At(items.as_ptr().addr(), 0),
            ExprKind::Literal(Value::Map(pairs)) => Own::At(pairs.as_ptr().addr(), 0),
            ExprKind::Literal(Value::Bytes(text)) if text.len() > 1024 => Own::At(text.as_ptr().addr(), 0),
            ExprKind::Literal(value) => Own::Key(format!("{value:?}")),
            ExprKind::Column(id) => Own::Column(*id),
            ExprKind::Parameter { .. } => Own::Key(e.key()),
        }
    }
}

/// All equal subexpressions.
struct Node<'e> {
    expr: &'e Expr,
    children: Vec<usize>,
    size: usize,
    is_dear: bool,
    is_random: bool,
    reads_columns: bool,
    /// How many places could read it from a column.
    uses: usize,
}

/// What may be read from columns at a place: None where it is evaluated for all rows; behind a condition what that has computed.
type Readable<'a> = Option<&'a HashSet<usize>>;

/// The distinct subexpressions of some expressions, by their numbers.
#[derive(Default)]
struct Graph<'e> {
    nodes: Vec<Node<'e>>,
    numbers: hashbrown::HashMap<(Own, &'e Type, Vec<usize>), usize>,
    /// What stands for nodes that were written, and how many steps that needs below it.
    written: HashMap<usize, (Expr, usize)>,
    /// The shared values, each with the step that computes it, from 0.
    values: Vec<(usize, ColId, Expr)>,
}

impl<'e> Graph<'e> {
    fn number(&mut self, expr: &'e Expr) -> usize {
        let children: Vec<usize> = expr.children().iter().map(|child| self.number(child)).collect();
        let nodes = &mut self.nodes;
        *self.numbers.entry((Own::of(expr), &expr.ty, children)).or_insert_with_key(|(.., children)| {
            let any = |is: fn(&Node<'_>) -> bool| children.iter().any(|child| is(&nodes[*child]));
            let node = Node {
                expr,
                children: children.clone(),
                size: children.iter().map(|child| nodes[*child].size).sum::<usize>() + 1,
                is_dear: fails_itself(expr) || any(|n| n.is_dear),
                is_random: matches!(expr.kind, ExprKind::Call { function, .. } if !function.deterministic)
                    || any(|n| n.is_random),
                reads_columns: matches!(expr.kind, ExprKind::Column(_)) || any(|n| n.reads_columns),
                uses: 0,
            };
            nodes.push(node);
            nodes.len() - 1
        })
    }

    /// Whether a node can be read from a column here, and is worth one. What is evaluated for all rows is inside of no lambda.
    fn is_candidate(&self, n: usize, readable: Readable<'_>) -> bool {
        let node = &self.nodes[n];
        let is_worth = node.reads_columns && !node.is_random && (node.is_dear || node.size >= WORTH);
        is_worth && matches!(node.expr.kind, ExprKind::Call { .. }) && readable.is_none_or(|known| known.contains(&n))
    }

    /// A node's children, each with what is readable in it.
    fn each_child(&mut self, n: usize, readable: Readable<'_>, f: &mut dyn FnMut(&mut Self, usize, Readable<'_>)) {
        let (children, certain) = (self.nodes[n].children.clone(), certain_arguments(self.nodes[n].expr));
        let mut computed = HashSet::new();
        if readable.is_none() && certain < children.len() {
            let mut open = children[..certain].to_vec();
            while let Some(own) = open.pop() {
                let node = &self.nodes[own];
                if computed.insert(own) {
                    open.extend(node.children.iter().take(certain_arguments(node.expr)));
                }
            }
        }
        for (i, child) in children.into_iter().enumerate() {
            f(self, child, if i < certain { readable } else { readable.or(Some(&computed)) });
        }
    }

    fn count(&mut self, n: usize, readable: Readable<'_>) {
        if !self.is_candidate(n, readable) {
            return self.each_child(n, readable, &mut Graph::count);
        }
        self.nodes[n].uses += 1;
        if self.nodes[n].uses == 1 {
            self.each_child(n, None, &mut Graph::count);
        }
    }

    /// The expression over shared values, and how many steps these need. `id` gives an unused one.
    fn write(&mut self, n: usize, readable: Readable<'_>, id: &dyn Fn() -> ColId) -> (Expr, usize) {
        let is_candidate = self.is_candidate(n, readable);
        if let Some(known) = self.written.get(&n).filter(|_| is_candidate) {
            return known.clone();
        }
        let (mut children, mut steps) = (Vec::new(), 0);
        self.each_child(n, readable.filter(|_| !is_candidate), &mut |graph, child, readable| {
            let (own, below) = graph.write(child, readable, id);
            children.push(Some(own));
            steps = steps.max(below);
        });
        let e = self.nodes[n].expr.with_children(&mut |i, own| children[i].take().unwrap_or_else(|| own.clone()));
        let is_wide = |e: &Expr| e.ty.carrier().primitive_width().is_none();
        let has_room = || !is_wide(&e) || self.values.iter().filter(|(.., own)| is_wide(own)).count() < MOST_WIDE;
        if !is_candidate || self.nodes[n].uses < 2 || steps >= MOST_STEPS || !has_room() {
            return (e, steps);
        }
        let id = id();
        let column = (Expr::column(id, e.ty.clone()), steps + 1);
        self.values.push((steps, id, e));
        self.written.insert(n, column.clone());
        column
    }
}

impl Lower<'_> {
    /// The rows with further columns for what the expressions repeat, and the expressions over those.
    pub(super) fn shared<'e>(
        &self,
        mut rows: LogicalPlan,
        exprs: Vec<&'e Expr>,
    ) -> Result<(LogicalPlan, Vec<Cow<'e, Expr>>)> {
        if exprs.iter().all(|e| e.children().is_empty()) {
            return Ok((rows, exprs.into_iter().map(Cow::Borrowed).collect()));
        }
        let (mut graph, mut roots) = (Graph::default(), Vec::with_capacity(exprs.len()));
        for e in &exprs {
            self.env.cancel.check()?;
            let root = graph.number(e);
            graph.count(root, None);
            roots.push(root);
        }
        if graph.nodes.iter().all(|node| node.uses < 2) {
            return Ok((rows, exprs.into_iter().map(Cow::Borrowed).collect()));
        }
        let mut written = Vec::with_capacity(roots.len());
        for root in roots {
            self.env.cancel.check()?;
            written.push(Cow::Owned(graph.write(root, None, &|| self.fresh()).0));
        }
        graph.values.sort_by_key(|(step, ..)| *step);
        for step in graph.values.chunk_by(|a, b| a.0 == b.0) {
            let mut list: Vec<DfExpr> = rows.schema().fields().iter().map(|f| df_column(f.name())).collect();
            list.extend(step.iter().map(|(_, id, e)| df_expr(e, &self.context).alias(column_name(*id))));
            rows = rows.project(list)?;
        }
        Ok((rows, written))
    }

    /// Rows with the columns `kept` and these values.
    pub(super) fn computed<'e>(
        &self,
        rows: LogicalPlan,
        mut kept: Vec<DfExpr>,
        values: impl Iterator<Item = (ColId, &'e Expr)>,
    ) -> Result<LogicalPlan> {
        let (ids, exprs): (Vec<ColId>, Vec<&Expr>) = values.unzip();
        let (rows, exprs) = self.shared(rows, exprs)?;
        kept.extend(ids.into_iter().zip(exprs).map(|(id, e)| df_expr(&e, &self.context).alias(column_name(id))));
        rows.project(kept)
    }
}
