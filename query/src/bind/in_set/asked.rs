//! IN a subquery or a table.
//!
//! Invariant: a SELECT asks a query once for all left sides that need its rows in the same types, however often it names or writes it. So they have the same
//! members, also where these are random, or the first of rows that tie.

use super::kinds::{array_depth, is_numeric, is_whole, numbers_differ, same_moments, widened};
use super::{Binder, Scope, listed, set_type};
use crate::bind::recursive::counts_no_members;
use crate::bind::subquery::subquery_outer;
use crate::bind::tuple_or_null::is_tuple_or_null;
use crate::bind::{call_named, coerce};
use crate::expr::{Expr, SharedSet, ValueSet};
use crate::plan::Bound;
use crate::sql::ast;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// What stands behind IN. In a materialized view a table has other rows by its name than in a query.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Members {
    Query,
    Table,
    /// A table of engine Set.
    Set,
}

/// How the IN is written.
#[derive(Clone, Copy)]
pub(super) struct Question {
    pub negated: bool,
    /// It is of a stored text, which may rely on the left side being cut to the members' type.
    pub is_stored: bool,
}

/// A set that was made of a query.
pub(crate) struct Asked {
    /// The types of the query's columns.
    given: Vec<Type>,
    /// Those of the left side, where what stands for NULL depends on them.
    apart: Vec<Type>,
    set: SharedSet,
}

impl Binder<'_> {
    pub(super) fn in_table<'q>(
        &self,
        left: Expr,
        parts: &[ast::Ident],
        question: Question,
        s: &mut Scope<'q>,
    ) -> Result<Expr> {
        // Only by its whole name is it the same table for all who insert.
        if self.reads_sets && parts.len() == 2 && self.is_set_table(parts, s) {
            return crate::engine::execute::with_binder(self.env, |b| b.in_table(left, parts, question, s));
        }
        let (query, is_set) = (table_query(parts), self.is_set_table(parts, s));
        let name = if let ([name], false) = (parts, s.is_earlier) { Some(name.value.as_str()) } else { None };
        let is_renamed =
            |name: &&str| s.sources.iter().any(|t| t.alias.as_deref() == Some(*name) && t.own_name() != Some(*name));
        if let Some(name) = name.filter(is_renamed).filter(|_| !self.is_of_view(s)) {
            // ClickHouse means what has the alias.
            return Err(Error::unsupported(format!("IN {name}, which is also an alias in FROM (write a subquery)")));
        }
        // A CTE is a subquery: in a materialized view it reads the inserted rows.
        let is_cte = name.is_some_and(|name| s.outer.ctes.contains_key(name));
        let members = || self.indirectly_if(!is_cte, || self.with_arguments(&query, s));
        self.members.set(true);
        let bound = if is_set { self.for_lookup(members) } else { members() };
        self.members.set(false);
        self.in_query(left, (&query, bound?), question, if is_set { Members::Set } else { Members::Table }, s)
    }

    /// `left IN (query)`, where the query is bound.
    pub(super) fn in_query(
        &self,
        left: Expr,
        (query, bound): (&ast::Query, Bound),
        question: Question,
        of: Members,
        s: &mut Scope<'_>,
    ) -> Result<Expr> {
        counts_no_members(&bound.plan, &s.outer)?;
        let is_set = of == Members::Set;
        // What nobody runs has no members.
        let meaning = if self.is_idle.get() { None } else { self.meaning_beside(query, &subquery_outer(s), &s.lets) };
        let Some(meaning) = meaning else { return self.set_of_query(left, bound, question, is_set, &mut Vec::new()) };
        let known = s.members.entry((meaning, of)).or_default();
        let before = known.len();
        let must_be_known = before > 0 && !s.is_stored && bound.plan.draws();
        let found = self.set_of_query(left, bound, question, is_set, known)?;
        if must_be_known && known.len() > before {
            return Err(Error::unsupported("a random subquery behind several IN that need it in different types"));
        }
        Ok(found)
    }

    /// `is_set`: the members are those of a table of engine Set, in whose tuples NULL is a value. `known`: the sets that are made of it.
    fn set_of_query(
        &self,
        left: Expr,
        mut bound: Bound,
        question: Question,
        is_set: bool,
        known: &mut Vec<Asked>,
    ) -> Result<Expr> {
        // The members of `IN (SELECT groupArray(…))` are the elements.
        if let [only] = bound.columns.as_mut_slice()
            && array_depth(&only.ty) == array_depth(&left.ty) + 1
        {
            let array = Expr::column(only.id, only.ty.unnamed().clone());
            (only.id, only.ty) = (self.fresh(), crate::bind::array_join::item_type(&array.ty));
            bound.plan = crate::bind::select::join_arrays(bound.plan, vec![(only.id, String::new(), array)]);
        }
        if is_tuple_or_null(&left.ty) && bound.columns.len() > 1 {
            // NULL is no row of several columns.
            let call = |name: &str, args| call_named(name, args, &self.env.context);
            let found =
                self.set_of_query(call("assumeNotNull", vec![left.clone()])?, bound, question, is_set, known)?;
            return call("if", vec![call("isNull", vec![left])?, listed::of_null(&[], question.negated), found]);
        }
        if let (Type::Tuple(parts), [only]) = (left.ty.base(), bound.columns.as_slice())
            && parts.len() > 1
            && !matches!(only.ty.base(), Type::Tuple(_))
        {
            if *only.ty.base() == Type::String {
                return Err(Error::unsupported("a tuple IN texts of tuples"));
            }
            let text = format!("Number of columns in section IN doesn't match. {} at left, 1 at right", parts.len());
            return Err(Error::new(Code::TupleSizeMismatch, text));
        }
        let dictionary = bound.columns.len() == 1 && matches!(left.ty, Type::LowCardinality(_));
        let mut positions = self.positions(left, bound.columns.len())?;
        let mut apart = Vec::new();
        if self.null_is_value()? || (is_set && positions.len() > 1) {
            if positions.iter().any(|e| e.ty.is_nullable()) {
                apart.extend(positions.iter().map(|e| set_type(&e.ty)));
            }
            (positions, bound) = self.nulls_apart(positions, bound)?;
        }
        let found = self.subquery_set(bound, positions, apart, question, is_set, known)?;
        if dictionary && !matches!(found.ty, Type::LowCardinality(_)) {
            let ty = Type::low_cardinality(found.ty.clone());
            return coerce(found, &ty, &self.env.context);
        }
        Ok(found)
    }

    fn subquery_set(
        &self,
        bound: Bound,
        positions: Vec<Expr>,
        apart: Vec<Type>,
        question: Question,
        is_set: bool,
        known: &mut Vec<Asked>,
    ) -> Result<Expr> {
        if matches!(positions.as_slice(), [only] if set_type(&only.ty) == Type::Nothing) {
            return Ok(Expr::literal(Value::Null, Type::nullable(Type::Nothing)));
        }
        let types: Vec<Type> = bound.columns.iter().map(|c| c.ty.clone()).collect();
        let mut want = Vec::with_capacity(types.len());
        let mut converted = false;
        let mut args = Vec::with_capacity(types.len());
        for (p, t) in positions.iter().zip(&types) {
            let l = set_type(&p.ty);
            let r = if l.is_compound() { widened(&set_type(t), &l) } else { set_type(t) };
            if l == r || l == Type::Nothing {
                want.push(r);
            } else if same_moments(&l, &r) || r == Type::Nothing {
                want.push(l);
            } else if r.is_enum() && (l.is_enum() || l.is_number()) {
                // By their numbers, in the set's width; a name that has another one there is refused as by CAST.
                let none = arrow::array::new_empty_array(&l.carrier());
                crate::func::cast::convert(&none, &l, &r, &self.env.context, crate::func::cast::OnError::Fail)?;
                let number = if matches!(r, Type::Enum8(_)) { Type::Int8 } else { Type::Int16 };
                args.push(call_named(&format!("to{number}"), vec![p.clone()], &self.env.context)?);
                want.push(number);
                continue;
            } else if matches!((&l, &r), (Type::Map(..), Type::Array(_))) {
                return Err(Error::unsupported(format!("{l} IN a subquery of {r}")));
            } else if let (true, Ok(common)) = (
                is_whole(&l) && is_whole(&r) || numbers_differ(&l, &r),
                crate::typing::common_type(&[l.clone(), r.clone()]),
            ) {
                want.push(common);
            } else {
                // The left side becomes the set's type; what does not fit is no member.
                let whole = set_type(&p.ty).nullable_like(&p.ty);
                let value = coerce(p.clone(), &whole, &self.env.context)?;
                if l.is_temporal() && r.is_temporal() {
                    let ty = Type::nullable(r.clone());
                    args.push(crate::bind::call::typed_call("__timeMember", vec![value], ty, &self.env.context)?);
                    want.push(r);
                    converted = true;
                    continue;
                }
                let call = |name: &str, args| call_named(name, args, &self.env.context);
                let name = Expr::literal(Value::bytes(crate::time::naming_server_zone(&r).to_string()), Type::String);
                if matches!((&l, &r), (Type::Time(Some(_)), Type::Time(None))) && !question.is_stored {
                    return Err(Error::new(
                        Code::CannotConvertType,
                        format!("Cannot convert {l} to {r} in IN section"),
                    ));
                }
                // An array or a map cannot be NULL for what does not fit: that is an error.
                let may_fail = l.is_compound() && !r.can_be_nullable() && !question.is_stored;
                let conversion = if may_fail { "accurateCast" } else { "accurateCastOrNull" };
                let mut cast = call(conversion, vec![value.clone(), name])?;
                if matches!(l, Type::DateTime64(..)) && (is_numeric(&r) || r == Type::Time(None)) {
                    // A time with a fraction of a second is no number of a set, nor one of its whole seconds.
                    let whole = call("equals", vec![call("toStartOfSecond", vec![value.clone()])?, value])?;
                    cast = call("if", vec![whole, cast, Expr::literal(Value::Null, Type::nullable(Type::Nothing))])?;
                }
                args.push(cast);
                want.push(r);
                converted = true;
                continue;
            }
            args.push(p.clone());
        }
        let same = known.iter().find(|own| own.given == types && own.apart == apart && own.set.types == want);
        let set = match same.map(|own| Arc::clone(&own.set)) {
            Some(set) => set,
            None => {
                let set = self.members_of(bound, &types, &want, is_set)?;
                known.push(Asked { given: types, apart, set: Arc::clone(&set) });
                set
            }
        };
        let found = self.in_expr(args, set, question.negated)?;
        let ([left], true) = (positions.as_slice(), converted) else { return Ok(found) };
        let call = |name: &str, args| call_named(name, args, &self.env.context);
        let none = Expr::literal(Value::UInt(u64::from(question.negated)), Type::UInt8);
        let found = call("ifNull", vec![found, none])?;
        if !left.ty.is_nullable() {
            return Ok(found);
        }
        let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
        call("if", vec![call("isNull", vec![left.clone()])?, null, found])
    }

    /// The rows of a query, whose columns have these `types`, as a set of those that are wanted.
    fn members_of(&self, bound: Bound, types: &[Type], want: &[Type], is_set: bool) -> Result<SharedSet> {
        let mut set = ValueSet::new(want.to_vec())?.charge(&self.env.memory)?;
        let mut add = |batch: arrow::array::RecordBatch| -> Result<bool> {
            let mut columns = Vec::with_capacity(want.len());
            for ((ty, array), want) in types.iter().zip(batch.columns()).zip(want) {
                let ty2 = want.nullable_like(ty);
                columns.push(crate::func::coerce::coerce(array, ty, &ty2)?);
            }
            if batch.num_rows() > 0 {
                set.add(&columns)?;
            }
            Ok(is_set || self.has_room(&set)?)
        };
        if !self.is_idle.get() {
            self.unless_described(self.feed(bound, &mut add))?;
        }
        Ok(self.shared(set))
    }
}

/// `SELECT * FROM name`
fn table_query(parts: &[ast::Ident]) -> ast::Query {
    let (database, name) = match parts {
        [db, table] => (Some(db.clone()), table.clone()),
        [table, ..] => (None, table.clone()),
        [] => (None, ast::Ident::new("")),
    };
    let span = ast::Span::default();
    let table = ast::TableExpr::bare(ast::TableExprKind::Table(ast::TableName { database, name }), span);
    ast::Query::Select(ast::Select::all_of(ast::From::only(table), span))
}
