//! WITH RECURSIVE: a CTE that reads itself.
//!
//! Its rows are made while the query is bound: those of the first query of its UNION, then again and again what the others make
//! of the rows of the step before, until they make none. Invariant: the rows are held of the query's memory; where there are more
//! steps than max_recursive_cte_evaluation_depth, or a later one fails, the query ends with an error once it has read the rows that there are.

use super::readers::reads;
use super::{Binder, Cte, Outer, Source, SourceColumn, Target};
use crate::exec::limits::Counted;
use crate::expr::Expr;
use crate::plan::{Bound, Col, Made, Output, Plan};
use crate::sql::ast;
use crate::sql::walk::is_new;
use crate::typing::{are_equal, common_type};
use olly_types::batch::value_bytes;
use olly_types::{Code, Error, Result, Type};
use std::rc::Rc;
use std::sync::Arc;

/// Rows that are there already, as a table.
#[derive(Clone)]
pub(crate) struct Rows {
    columns: Arc<[(String, Type)]>,
    rows: Arc<Made>,
}

/// Times that types are looked for in which the rows of all steps fit.
const TYPINGS: usize = 8;

impl<'q> Cte<'q> {
    /// Its UNION, if it reads itself by this name; None to its own steps, which have rows.
    pub(super) fn recursion(&self, name: &str) -> Option<&'q ast::SetChain> {
        match self.query {
            ast::Query::Set(chain) if self.recursive && self.rows.is_none() && reads(self.query, name) => Some(chain),
            _ => None,
        }
    }
}

impl Binder<'_> {
    /// The CTE as a table if it reads itself. `outer`: what its query sees.
    pub(super) fn recursive<'q>(
        &self,
        name: &str,
        cte: &Cte<'q>,
        outer: &Rc<Outer<'q>>,
        alias: Option<String>,
    ) -> Result<Option<(Plan, Source)>> {
        if let Some(rows) = &cte.rows {
            return Ok(Some(self.made_source(rows, alias)));
        }
        let Some(chain) = cte.recursion(name) else { return Ok(None) };
        let is_all = |(operator, _): &(ast::SetOperator, ast::Query)| {
            self.meant_operator(*operator, chain) == ast::SetOperator::UnionAll
        };
        if !chain.rest.iter().all(is_all) {
            let text = format!("Recursive CTE subquery {name}: only UNION ALL union mode is supported");
            return Err(Error::new(Code::UnsupportedMethod, text));
        }
        // As in ClickHouse each step asks all but the first, whether they read the CTE or not, and whatever the parentheses.
        let mut first = &chain.first;
        let mut again: Vec<&ast::Query> = chain.rest.iter().map(|(_, query)| query).collect();
        while let ast::Query::Set(inner) = first
            && inner.rest.iter().all(is_all)
        {
            again = inner.rest.iter().map(|(_, query)| query).chain(again).collect();
            first = &inner.first;
        }
        let start = self.query(first, outer)?;
        let names: Vec<String> = match cte.columns {
            [] => start.columns.iter().map(|c| c.name.clone()).collect(),
            own if own.len() == start.columns.len() => own.iter().map(|c| c.value.clone()).collect(),
            own => {
                let text = format!("{} column names are given for {} columns", own.len(), start.columns.len());
                return Err(Error::new(Code::TupleSizeMismatch, text));
            }
        };
        let table = |types: &[Type], made: Made| Rows {
            columns: names.iter().cloned().zip(types.iter().cloned()).collect(),
            rows: Arc::new(made),
        };
        let is_shared = self.settings().bool_or("enable_global_with_statement", true)?;
        // In views of earlier builds such names mean the tables.
        let with = chain.leader().filter(|leader| is_shared && !leader.is_earlier);
        let step = |rows: Rows| {
            // Each step's plan is gone before the next is made.
            self.work.for_a_while(|| self.together(&again, &with_rows(outer, name, cte, rows), with.as_slice()))
        };
        let mut types: Vec<Type> = start.columns.iter().map(|c| c.ty.clone()).collect();
        for _ in 0..TYPINGS {
            let made = step(table(&types, Made::new(&self.env.memory)?))?;
            if made.columns.len() != types.len() {
                let text = format!("Recursive CTE {name}: {} columns, then {}", types.len(), made.columns.len());
                return Err(Error::new(Code::SizesOfColumnsDoNotMatch, text));
            }
            if self.reads_around(&start.plan) || self.reads_around(&made.plan) {
                return Err(Error::new(
                    Code::UnsupportedMethod,
                    format!("Recursive CTE '{name}' cannot be correlated"),
                ));
            }
            counts_no_rows(&made.plan, name, cte)?;
            let wider = types.iter().zip(&made.columns).map(|(own, c)| {
                common_type(&[own.clone(), c.ty.clone()]).map(|ty| if are_equal(own, &ty) { own.clone() } else { ty })
            });
            let wider = wider.collect::<Result<Vec<_>>>()?;
            if wider == types {
                break;
            }
            types = wider;
        }
        let most = self.settings().u64_or("max_recursive_cte_evaluation_depth", 1000)?;
        let mut out = Made::new(&self.env.memory)?;
        let mut next = self.typed(start, &types)?;
        let mut steps = 0;
        loop {
            let block = match self.run(next, usize::MAX) {
                // A LIMIT may never get there.
                Err(e) if steps > 0 && !e.is_cut_short() => {
                    out.end = Some(e);
                    break;
                }
                block => block?,
            };
            if block.rows == 0 {
                break;
            }
            let arrays: Vec<_> = block.columns.into_iter().map(|(_, _, array)| array).collect();
            out.held.grow(arrays.iter().map(value_bytes).sum())?;
            out.batches.push((arrays.clone(), block.rows));
            steps += 1;
            if steps > most {
                let text = format!(
                    "Maximum recursive CTE evaluation depth ({most}) exceeded, during evaluation of {name}. Consider raising max_recursive_cte_evaluation_depth setting"
                );
                out.end = Some(Error::new(Code::TooDeepRecursion, text));
                break;
            }
            let mut last = Made::new(&self.env.memory)?;
            last.batches.push((arrays, block.rows));
            next = self.typed(step(table(&types, last))?, &types)?;
        }
        Ok(Some(self.made_source(&table(&types, out), alias)))
    }

    /// The rows of all these queries of a UNION, which see the WITH of `with`.
    fn together<'q>(
        &self,
        queries: &[&'q ast::Query],
        outer: &Rc<Outer<'q>>,
        with: &[&'q ast::Select],
    ) -> Result<Bound> {
        let bounds = queries.iter().map(|q| self.query_in_union(q, outer, with, false)).collect::<Result<Vec<_>>>()?;
        self.union_of(bounds, false)
    }

    fn typed(&self, bound: Bound, types: &[Type]) -> Result<Bound> {
        let mut exprs = Vec::with_capacity(types.len());
        let mut columns = Vec::with_capacity(types.len());
        for (c, ty) in bound.columns.into_iter().zip(types) {
            let id = self.fresh();
            let e = super::coerce(c.expr(), ty, &self.env.context)?;
            exprs.push((Col { id, ty: ty.clone() }, e));
            columns.push(Output { id, name: c.name, ty: ty.clone() });
        }
        Ok(Bound { plan: Plan::Project { input: bound.plan.into(), exprs }, columns, totals: None })
    }

    fn made_source(&self, table: &Rows, alias: Option<String>) -> (Plan, Source) {
        let mut columns = Vec::with_capacity(table.columns.len());
        let mut cols = Vec::with_capacity(table.columns.len());
        for (name, ty) in table.columns.iter() {
            let id = self.fresh();
            cols.push(Col { id, ty: ty.clone() });
            let (name, ty, target) = (name.as_str().into(), ty.clone(), Target::Column(id));
            columns.push(SourceColumn { name, ty, target, asterisk: true });
        }
        let plan = Plan::Batches { columns: cols, rows: Arc::clone(&table.rows) as Arc<_>, counted: Counted::Nothing };
        (plan, Source::new(alias, None, columns))
    }
}

/// What the queries of a recursive CTE see: its name means the rows of the step before.
fn with_rows<'q>(outer: &Outer<'q>, name: &str, cte: &Cte<'q>, rows: Rows) -> Rc<Outer<'q>> {
    let mut outer = outer.clone();
    outer.ctes.insert(name.to_string(), Rc::new(Cte { rows: Some(rows), ..cte.clone() }));
    Rc::new(outer)
}

fn counts_rows(e: &Expr) -> bool {
    e.call("rowNumberInAllBlocks").is_some() || e.children().iter().any(counts_rows)
}

/// Refuses `rowNumberInAllBlocks` in a plan of a step: each has its own count, where ClickHouse counts on.
fn counts_no_rows(plan: &Plan, name: &str, cte: &Cte<'_>) -> Result<()> {
    if is_new(cte.query) && plan.any_expr(&mut counts_rows) {
        let what = format!("rowNumberInAllBlocks in a step of the recursive CTE {name} (number its result)");
        return Err(Error::unsupported(what));
    }
    Ok(())
}

/// The same for a query behind IN, which each step around it asks anew.
pub(super) fn counts_no_members(plan: &Plan, outer: &Outer<'_>) -> Result<()> {
    outer.ctes.iter().filter(|(_, cte)| cte.rows.is_some()).try_for_each(|(name, cte)| counts_no_rows(plan, name, cte))
}

/// Refuses a scalar subquery or EXISTS over the rows of the step before: ClickHouse asks it once, before there are any.
pub(super) fn reads_no_step(query: &ast::Query, outer: &Outer<'_>) -> Result<()> {
    match outer.ctes.iter().find(|(name, cte)| cte.rows.is_some() && is_new(query) && reads(query, name)) {
        Some((name, _)) => Err(Error::unsupported(format!(
            "a scalar subquery or EXISTS over the recursive CTE {name} in its own step"
        ))),
        None => Ok(()),
    }
}
