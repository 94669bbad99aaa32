//! Correlated subqueries: EXISTS and scalar ones that read columns of the query around them.
//!
//! They become joins: what a subquery asks of the rows around it is taken out of its plan, and a row gets the first of the
//! subquery's rows that meets it, as in ClickHouse. Invariant: a plan that stays has no column of the query around it; where it
//! would, the subquery is refused by name.

use super::aggregate::by_rows;
use super::case::flag;
use super::column::place;
use super::common_terms::with_common_keys;
use super::dependent::reads;
use super::join::{Way, made};
use super::marks::unmarked;
use super::once::{is_closed, is_repeatable};
use super::select::join_arrays;
use super::{Binder, Outer, Scope, SourceColumn, Target};
use crate::bind::Clause;
use crate::expr::{Expr, ExprKind, may_fail};
use crate::plan::{Bound, Col, ColId, Nulls, Plan};
use crate::sql::ast;
use olly_types::error::tried;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;

/// A subquery that is joined before the next operator.
pub(crate) struct Attached {
    plan: Plan,
    /// Columns of the query around it.
    around: BTreeSet<ColId>,
    /// See [`Subquery::nullable`].
    nullable: BTreeSet<ColId>,
    /// See [`Subquery::computed`].
    computed: BTreeMap<ColId, Expr>,
    /// Of EXISTS: the column that says so.
    found: Option<Col>,
    nulls: Nulls,
    /// Columns that the rows have of it.
    pub gives: Vec<ColId>,
}

impl Attached {
    pub(super) fn is_read_by(&self, e: &Expr) -> bool {
        e.columns().iter().any(|id| self.gives.contains(id))
    }

    /// What it reads of the rows around it.
    pub(super) fn reads(&self) -> Vec<(ColId, Expr)> {
        let value = |(id, column): (ColId, Expr)| (id, self.computed.get(&id).cloned().unwrap_or(column));
        reads(&self.plan, &self.around).into_iter().map(value).collect()
    }
}

/// A bound subquery, and the columns of the query around it that it reads.
pub(super) struct Subquery {
    pub bound: Bound,
    pub around: BTreeSet<ColId>,
    /// Those that it names itself, or an ALIAS column that it names: a row with NULL in one finds nothing.
    nullable: BTreeSet<ColId>,
    /// The values of those that stand for a stored column which is read by an expression. What that is made of is none of its business,
    /// and may be NULL where the value is not.
    computed: BTreeMap<ColId, Expr>,
    /// It has a row whatever there is.
    always_one: bool,
    /// It has no name of that query's tables at all, not even one of a constant.
    pub is_closed: bool,
}

pub(super) fn refused(what: &str) -> Error {
    Error::unsupported(format!("a correlated subquery {what}"))
}

/// Whether the names are those of a column of the query, of an item of its ARRAY JOIN, or of a parameter.
fn has_name(names: &[String], s: &Scope<'_>) -> bool {
    let parts: Vec<&str> = names.iter().map(String::as_str).collect();
    let parameters = s.lambdas.iter().flatten().map(|(name, _)| name);
    let given = s.lets.iter().flat_map(|called| &called.values).map(|(name, _)| name);
    let mut others = parameters.chain(given).chain(s.items.iter().filter_map(|item| item.alias.as_ref()));
    !matches!(place(&parts, &s.sources, false), Ok(None)) || others.any(|name| names.first() == Some(name))
}

impl Binder<'_> {
    /// A name that the query around has too is not that of a query further out. Gives all that were known, to be put back.
    pub(super) fn hide_further_out(&self, s: &Scope<'_>) -> Vec<(Vec<String>, Expr)> {
        let before = self.around.borrow().clone();
        self.around.borrow_mut().retain(|(names, _)| !has_name(names, s));
        before
    }

    /// Binds a subquery of an expression. Names that neither it nor `outer` knows are looked for in the query around it.
    pub(super) fn correlated<'q>(&self, q: &ast::Query, outer: &Rc<Outer<'q>>, s: &mut Scope<'q>) -> Result<Subquery> {
        let before = self.hide_further_out(s);
        let known = self.around.borrow().len();
        let read = self.scans.borrow().len();
        // Inside, a lambda's parameter would be taken for that of the subquery's own lambda: a column stands in for it.
        let (mut parameters, mut computed) = (BTreeSet::new(), BTreeMap::new());
        let bound = loop {
            let unknown = match self.query(q, outer) {
                Err(e) if e.code == Code::UnknownIdentifier => e,
                other => break other,
            };
            let names = self.unknown.take();
            let parts: Vec<&str> = names.iter().map(String::as_str).collect();
            let mut found = Ok(None);
            let resolving = s.resolving.len();
            s.resolving.append(&mut self.masked.borrow_mut());
            for prefix in (1..=parts.len()).rev().filter_map(|n| parts.get(..n)) {
                let named = |e: Expr| (prefix.iter().map(|p| p.to_string()).collect::<Vec<_>>(), unmarked(&e));
                found = tried(self.try_identifier(prefix, s)).map(|e| e.flatten().map(named));
                if !matches!(found, Ok(None)) {
                    break;
                }
            }
            s.resolving.truncate(resolving);
            match found {
                Err(e) => break Err(e),
                Ok(Some(mut found)) if !self.around.borrow().iter().any(|(n, _)| *n == found.0) => {
                    if found.1.reads_parameters(0) {
                        let id = self.fresh();
                        parameters.insert(id);
                        found.1 = Expr::column(id, found.1.ty.clone());
                    } else if found.1.as_column().is_none() {
                        match self.with_stand_ins(&found.1, &mut computed, s) {
                            Ok(own) => found.1 = own,
                            Err(e) => break Err(e),
                        }
                    }
                    self.around.borrow_mut().push(found);
                    self.scans.borrow_mut().truncate(read);
                }
                _ => {
                    *self.unknown.borrow_mut() = names;
                    break Err(unknown);
                }
            }
        };
        let own = self.around.replace(before).split_off(known);
        let mut around: BTreeSet<ColId> = own.iter().flat_map(|(_, e)| e.columns()).collect();
        let mut bound = bound?;
        if !parameters.is_empty() && !reads(&bound.plan, &parameters).is_empty() {
            return Err(super::lambda::out_of_reach("A subquery"));
        }
        if !around.is_empty() && self.forbids("allow_correlated_subqueries") {
            let text = "A subquery reads columns of the query around it, and 'allow_correlated_subqueries' is set to 0";
            return Err(Error::new(Code::UnsupportedMethod, text));
        }
        if !around.is_empty() {
            // Conditions that hold for all rows, or for none, read nothing.
            bound.plan = self.decided(bound.plan)?;
            if reads(&bound.plan, &around).is_empty() {
                around.clear();
            }
        }
        if around.is_empty() && self.reads_around(&bound.plan) {
            return Err(refused("that reads columns of a query further out"));
        }
        let (always_one, mut nullable) = (always_one(&bound.plan), BTreeSet::new());
        for (names, e) in own.iter().filter(|_| !around.is_empty()) {
            let is_column = matches!(e.kind, ExprKind::Column(_));
            let is_alias = names.last().is_some_and(|name| s.has_alias_column(name));
            if is_column || is_alias {
                nullable.extend(e.columns());
            }
            if is_alias && !is_column && e.ty.is_nullable() {
                // Its own value counts as well.
                let predicate = self.simple_call("isNotNull", vec![e.clone()])?;
                bound.plan = Plan::Filter { input: bound.plan.into(), predicate };
            }
        }
        Ok(Subquery { bound, around, nullable, computed, always_one, is_closed: own.is_empty() })
    }

    /// An expression with a column of [`Subquery::computed`] in the place of each stored one that is read by an expression.
    fn with_stand_ins(&self, e: &Expr, computed: &mut BTreeMap<ColId, Expr>, s: &mut Scope<'_>) -> Result<Expr> {
        let (read, mut places) = (e.columns(), Vec::new());
        for (t, source) in s.sources.iter().enumerate() {
            let Some(scan) = &source.scan else { continue };
            let is_read =
                |id| scan.borrow().columns.iter().any(|(own, column, _)| column.column == id && read.contains(own));
            let is_meant =
                |c: &SourceColumn| matches!(c.target, Target::Stored(id) if is_read(id)) && made(source, c, false);
            places.extend(source.columns.iter().enumerate().filter(|(_, c)| is_meant(c)).map(|(c, _)| (t, c)));
        }
        let mut stand_ins = HashMap::new();
        for (t, c) in places {
            let value = self.source_column(s, t, c)?;
            if value.as_column().is_none() {
                let id = self.fresh();
                stand_ins.insert(value.key(), Expr::column(id, value.ty.clone()));
                computed.insert(id, value);
            }
        }
        Ok(if stand_ins.is_empty() { e.clone() } else { e.rewrite(&mut |part| stand_ins.get(&part.key()).cloned()) })
    }

    /// The plan without conditions that hold for all rows; one that holds for none is all that is left of a filter.
    fn decided(&self, plan: Plan) -> Result<Plan> {
        let below = |input: Box<Plan>| self.decided(*input).map(Box::new);
        Ok(match plan {
            Plan::Filter { input, predicate } => {
                let conjuncts = predicate.operands("and");
                let input = self.decided(*input)?;
                if conjuncts.iter().any(|e| constant(e) == Some(false)) || super::contradictions::excluded(&conjuncts) {
                    let predicate = Expr::literal(Value::UInt(0), Type::UInt8);
                    return Ok(Plan::Filter { input: input.into(), predicate });
                }
                let open = conjuncts.into_iter().filter(|e| constant(e) != Some(true)).cloned().collect();
                self.filtered_by(input, open)?
            }
            Plan::Project { input, exprs } => Plan::Project { input: below(input)?, exprs },
            Plan::Extend { input, exprs } => Plan::Extend { input: below(input)?, exprs },
            Plan::Limit { input, skip, fetch } => Plan::Limit { input: below(input)?, skip, fetch },
            Plan::Aggregate { input, keys, aggs, sets, states, written } => {
                Plan::Aggregate { input: below(input)?, keys, aggs, sets, states, written }
            }
            plan => plan,
        })
    }

    /// What a name means in the query around, where that is looked for.
    pub(super) fn name_around(&self, names: &[&str]) -> Option<(Expr, usize)> {
        let around = self.around.borrow();
        let found =
            around.iter().filter(|(known, _)| names.starts_with(&known.iter().map(String::as_str).collect::<Vec<_>>()));
        found.max_by_key(|(known, _)| known.len()).map(|(known, e)| (e.clone(), known.len()))
    }

    /// The value of the subquery for each row; NULL where there is none.
    pub(super) fn value_attached<'q>(&self, q: Subquery, s: &mut Scope<'q>) -> Result<Expr> {
        let [column] = q.bound.columns.as_slice() else {
            let text = format!(
                "A correlated subquery used as an expression must return exactly one column, but it returns {}",
                q.bound.columns.len()
            );
            return Err(Error::new(Code::TupleSizeMismatch, text));
        };
        let nulls = Nulls::default();
        let value = self.or_null(column.expr(), &nulls)?;
        let gives = value.columns();
        let (around, nullable, computed) = (q.around, q.nullable, q.computed);
        self.attach(Attached { plan: q.bound.plan, around, nullable, computed, found: None, nulls, gives }, s)?;
        Ok(value)
    }

    /// Whether the subquery has a row for each row.
    pub(super) fn exists_attached<'q>(&self, q: Subquery, s: &mut Scope<'q>) -> Result<Expr> {
        if q.always_one {
            return Ok(Expr::literal(Value::UInt(1), Type::UInt8));
        }
        let found = Col { id: self.fresh(), ty: Type::UInt8 };
        let (value, gives) = (Expr::column(found.id, Type::UInt8), vec![found.id]);
        let nulls = Nulls::default();
        let (around, nullable, computed) = (q.around, q.nullable, q.computed);
        self.attach(Attached { plan: q.bound.plan, around, nullable, computed, found: Some(found), nulls, gives }, s)?;
        Ok(value)
    }

    fn attach(&self, subquery: Attached, s: &mut Scope<'_>) -> Result<()> {
        if s.in_aggregate {
            return Err(refused("inside of an aggregate function"));
        }
        if subquery.plan.any_expr(&mut |e| e.reads_parameters(0)) {
            return Err(super::lambda::out_of_reach("A subquery"));
        }
        if let Some(place) = s.forbid.filter(|place| *place != Clause::Where) {
            return Err(refused(&format!("in {place}")));
        }
        s.attached.push(subquery);
        Ok(())
    }

    /// The same as [`Self::join_subqueries`] behind some calls of `arrayJoin`, of which one may be over the answer of a subquery.
    pub(super) fn join_arrays_and_subqueries(
        &self,
        mut plan: Plan,
        calls: Vec<(ColId, String, Expr)>,
        condition: Option<&Expr>,
        s: &mut Scope<'_>,
    ) -> Result<Plan> {
        for call in calls {
            // Those up to it were bound before the call, and so read the items of earlier calls alone.
            if let Some(last) = s.attached.iter().rposition(|subquery| subquery.is_read_by(&call.2)) {
                let later = s.attached.split_off(last + 1);
                plan = self.join_subqueries(plan, Some(condition.unwrap_or(&flag(true))), s)?;
                s.attached = later;
            }
            plan = join_arrays(plan, vec![call]);
        }
        self.join_subqueries(plan, condition, s)
    }

    /// The rows with what their subqueries have for them. `condition`: what these rows must meet afterwards, while later clauses are
    /// still to be bound; None once all are.
    pub(super) fn join_subqueries(&self, mut plan: Plan, condition: Option<&Expr>, s: &mut Scope<'_>) -> Result<Plan> {
        let attached = std::mem::take(&mut s.attached);
        let is_no_join = |own: &Attached| self.lift(own.plan.clone(), &own.around, own.found.is_some()).is_err();
        let mut asking = None;
        if attached.iter().any(is_no_join) {
            if is_closed(&plan) && !is_repeatable(&plan) {
                // Fewer rows are kept then, and fewer read.
                plan = self.left_by(plan, condition)?;
            }
            self.make_repeatable(&mut plan, condition.is_none())?;
            if self.run.is_some() && !self.is_idle.get() && plan.any_expr(&mut |e| e.has_random()) {
                return Err(refused("beside random values of PREWHERE, ARRAY JOIN, ON or a subquery WITH TOTALS"));
            }
            asking = Some(self.left_by(plan.clone(), condition)?);
        }
        for subquery in attached {
            self.count_step(0)?;
            let mut reads = subquery.reads();
            let known: BTreeSet<ColId> = plan.columns().iter().map(|c| c.id).collect();
            if !reads.iter().flat_map(|(_, e)| e.columns()).all(|id| known.contains(&id)) {
                return Err(refused("that reads columns of a query further out"));
            }
            for (id, value) in
                reads.iter_mut().filter(|(id, _)| subquery.computed.contains_key(id) && !known.contains(id))
            {
                let column = Col { id: *id, ty: value.ty.clone() };
                let value = std::mem::replace(value, column.expr());
                plan = Plan::Extend { input: plan.into(), exprs: vec![(column, value)] };
            }
            let Attached { plan: own, around, nullable, found, nulls, .. } = subquery;
            plan = match self.lift(own.clone(), &around, found.is_some()) {
                Ok((mut own, mut conditions)) => {
                    // As in ClickHouse, a row with NULL among these values finds nothing. A comparison sees to that itself.
                    for (id, value) in reads.iter().filter(|(id, e)| nullable.contains(id) && e.ty.is_nullable()) {
                        if !conditions.iter().any(|e| compares(e, *id)) {
                            conditions.push(self.simple_call("isNotNull", vec![value.clone()])?);
                        }
                    }
                    let way = Way::subquery(found.is_some());
                    if let Some(found) = found {
                        let exprs = vec![(found, Expr::literal(Value::UInt(1), Type::UInt8))];
                        own = Plan::Extend { input: own.into(), exprs };
                    }
                    self.joined(way, plan, own, Vec::new(), conditions, &nulls)?
                }
                Err(e) if e.code == Code::NotImplemented => {
                    self.by_values(with_asking(plan, asking.as_ref(), &reads), own, reads, found, &nulls)?
                }
                Err(e) => return Err(e),
            };
        }
        Ok(plan)
    }

    /// The rows that a condition leaves as far as it asks no subquery.
    fn left_by(&self, rows: Plan, condition: Option<&Expr>) -> Result<Plan> {
        let Some(condition) = condition.map(unmarked) else { return Ok(rows) };
        let is_known =
            |e: &&Expr| rows.has_all(&e.columns()) && e.deterministic() && !e.depends_on_order() && !may_fail(e);
        let terms: Vec<Expr> = condition.operands("and").into_iter().filter(is_known).cloned().collect();
        if terms.is_empty() {
            return Ok(rows);
        }
        let predicate = self.connective("and", terms)?;
        super::select::filter(self.partnered(rows, &predicate)?, predicate, "WHERE")
    }

    /// The same behind an aggregation: `reads` has what each subquery reads of the groups.
    pub(super) fn join_to_groups(
        &self,
        mut plan: Plan,
        subqueries: Vec<(Attached, Vec<(ColId, Expr)>)>,
    ) -> Result<Plan> {
        if subqueries.is_empty() {
            return Ok(plan);
        }
        self.make_repeatable(&mut plan, true)?;
        let groups = plan.clone();
        for (Attached { plan: own, found, nulls, .. }, reads) in subqueries {
            self.count_step(0)?;
            plan = self.by_values(with_asking(plan, Some(&groups), &reads), own, reads, found, &nulls)?;
        }
        Ok(plan)
    }

    /// Takes the conditions that read columns of `around` out of a plan, which then has all that they read of it.
    fn lift(&self, plan: Plan, around: &BTreeSet<ColId>, exists: bool) -> Result<(Plan, Vec<Expr>)> {
        let free = |e: &Expr| e.columns().iter().any(|c| around.contains(c));
        if !plan.any_expr(&mut |e| free(e)) {
            return Ok((plan, Vec::new()));
        }
        Ok(match plan {
            Plan::Filter { input, predicate } => {
                // Below a condition it matters which rows there are.
                let (input, mut lifted) = self.lift(*input, around, false)?;
                let conjuncts = with_common_keys(&predicate);
                let (of_both, own): (Vec<&Expr>, Vec<&Expr>) = conjuncts.into_iter().partition(|e| free(e));
                lifted.extend(of_both.into_iter().cloned());
                (self.filtered_by(input, own.into_iter().cloned().collect())?, lifted)
            }
            Plan::Project { input, mut exprs } => {
                let (input, lifted) = self.lift(*input, around, exists)?;
                if exprs.iter().any(|(_, e)| free(e)) {
                    return Err(refused("that computes with columns of the query around it"));
                }
                for e in &lifted {
                    e.visit(&mut |e| {
                        if let ExprKind::Column(id) = e.kind
                            && !around.contains(&id)
                            && !exprs.iter().any(|(c, _)| c.id == id)
                        {
                            exprs.push((Col { id, ty: e.ty.clone() }, e.clone()));
                        }
                    });
                }
                (Plan::Project { input: input.into(), exprs }, lifted)
            }
            Plan::Aggregate { input, mut keys, aggs, sets: None, states, written } if states.is_empty() => {
                let (input, lifted) = self.lift(*input, around, exists)?;
                if keys.iter().any(|(_, e)| free(e)) || aggs.iter().any(|(_, a)| a.args.iter().any(free)) {
                    return Err(refused("that aggregates columns of the query around it"));
                }
                let grouped = keys.iter().any(|(_, e)| e.as_literal().is_none());
                if exists && keys.is_empty() {
                    return Err(refused("of EXISTS that aggregates: it always has a row"));
                }
                let mut out = Vec::with_capacity(lifted.len());
                for e in lifted {
                    out.push(self.by_key(e, around, &mut keys)?);
                }
                if keys.is_empty() {
                    // No rows make no group here either.
                    let key = Col { id: self.fresh(), ty: Type::UInt8 };
                    keys.push((key, Expr::literal(Value::UInt(0), Type::UInt8)));
                }
                let aggs = match grouped {
                    true => aggs,
                    false => aggs.into_iter().map(|(c, a)| Ok((c, by_rows(&a)?))).collect::<Result<_>>()?,
                };
                (Plan::Aggregate { input: input.into(), keys, aggs, sets: None, states, written }, out)
            }
            Plan::Sort { input, keys, fetch: None, is_written } if !keys.iter().any(|k| free(&k.expr)) => {
                let (input, lifted) = self.lift(*input, around, exists)?;
                (Plan::Sort { input: input.into(), keys, fetch: None, is_written }, lifted)
            }
            Plan::Extend { input, exprs } if !exprs.iter().any(|(_, e)| free(e)) => {
                let (input, lifted) = self.lift(*input, around, exists)?;
                (Plan::Extend { input: input.into(), exprs }, lifted)
            }
            // Whether there is a row does not depend on how many there may be.
            Plan::Limit { input, skip: 0, fetch } if exists && fetch != Some(0) => {
                return self.lift(*input, around, exists);
            }
            Plan::Sort { input, .. } if exists => return self.lift(*input, around, exists),
            Plan::Limit { .. } | Plan::Cut { .. } | Plan::Sort { .. } | Plan::LimitBy { .. } | Plan::Fill { .. } => {
                return Err(refused("with a LIMIT"));
            }
            _ => return Err(refused("with a condition on the query around it inside of its FROM, DISTINCT or UNION")),
        })
    }

    /// A condition on a column of an aggregation's input as one on a group, which has the column as a key.
    fn by_key(&self, condition: Expr, around: &BTreeSet<ColId>, keys: &mut Vec<(Col, Expr)>) -> Result<Expr> {
        let outside = |e: &Expr| e.columns().iter().all(|c| around.contains(c));
        if outside(&condition) {
            return Ok(condition);
        }
        let ExprKind::Call { function, args } = &condition.kind else { return Err(ungrouped()) };
        let [a, b] = args.as_slice() else { return Err(ungrouped()) };
        // Where no type holds both, several groups may equal one value: 0 and -0 an integer, many decimals a float.
        let is_inexact =
            || [a, b].iter().any(|e| e.ty.base().is_float()) && self.join_key(a.clone(), b.clone()).is_err();
        if function.name != "equals" || outside(a) == outside(b) || is_inexact() {
            return Err(ungrouped());
        }
        let mut key = |e: &Expr| {
            if outside(e) {
                return Ok(e.clone());
            }
            if e.columns().iter().any(|c| around.contains(c)) {
                return Err(ungrouped());
            }
            let column = Col { id: self.fresh(), ty: e.ty.clone() };
            let value = Expr::column(column.id, e.ty.clone());
            keys.push((column, e.clone()));
            Ok(value)
        };
        let args = vec![key(a)?, key(b)?];
        Ok(Expr { kind: ExprKind::Call { function, args }, ty: condition.ty })
    }
}

/// Rows for [`Binder::by_values`], and those that ask: as they were `before` any subquery was joined, if they have what this one reads.
/// Else each subquery would double the plan.
fn with_asking(plan: Plan, before: Option<&Plan>, reads: &[(ColId, Expr)]) -> (Plan, Plan) {
    let asking = before.filter(|rows| reads.iter().all(|(_, e)| rows.has_all(&e.columns()))).unwrap_or(&plan).clone();
    (plan, asking)
}

/// Whether a condition compares the column itself, and so holds for no NULL in it.
fn compares(condition: &Expr, id: ColId) -> bool {
    let names = ["equals", "notEquals", "less", "lessOrEquals", "greater", "greaterOrEquals"];
    let args = names.iter().find_map(|name| condition.call(name)).unwrap_or_default();
    args.iter().any(|e| matches!(e.unwidened().kind, ExprKind::Column(own) if own == id))
}

/// The truth of a condition that is the same for all rows.
fn constant(e: &Expr) -> Option<bool> {
    if let ExprKind::InSet { set, negated, .. } = &e.kind {
        // Of what is written in the set some may be no value of the type.
        return (!e.ty.is_nullable() && set.few.as_ref().is_some_and(Vec::is_empty)).then_some(*negated);
    }
    let ExprKind::Call { function, args } = &e.kind else {
        return super::case::truth(e);
    };
    let mut each = args.iter().map(constant);
    match (function.name, args.as_slice()) {
        ("not", [only]) => constant(only).map(|known| !known),
        ("isNull", [only]) if !only.ty.is_nullable() => Some(false),
        ("isNotNull", [only]) if !only.ty.is_nullable() => Some(true),
        ("and", _) if super::contradictions::excluded(&args.iter().collect::<Vec<_>>()) => Some(false),
        ("and" | "or", _) => {
            let settles = function.name == "or";
            match each.clone().any(|known| known == Some(settles)) {
                true => Some(settles),
                false => each.all(|known| known == Some(!settles)).then_some(!settles),
            }
        }
        _ => None,
    }
}

/// An aggregation without keys has a row whatever there is.
fn always_one(plan: &Plan) -> bool {
    match plan {
        Plan::Project { input, .. } | Plan::Extend { input, .. } | Plan::Sort { input, .. } => always_one(input),
        Plan::Limit { input, skip: 0, fetch } => *fetch != Some(0) && always_one(input),
        Plan::Aggregate { keys, sets: None, .. } => keys.is_empty(),
        _ => false,
    }
}

fn ungrouped() -> Error {
    refused("that aggregates by anything but equalities with the query around it")
}
