//! Subqueries of expressions: scalar ones and EXISTS.
//!
//! Invariant: a scalar subquery or EXISTS is asked once, however often a statement names or writes it. A random one has one value so.

use super::correlated::Subquery;
use super::identifier::is_standard;
use super::lambda::{Let, lambda_of};
use super::recursive::reads_no_step;
use super::{Binder, Outer, Scope};
use crate::expr::{Expr, metered};
use crate::plan::{Bound, Col, Output, Plan};
use crate::sql::ast;
use crate::sql::display::{format_expr, format_query};
use crate::sql::lexer::{Lexer, TokenKind};
use crate::sql::rewrite::columns_read;
use olly_types::error::tried;
use olly_types::hash::content_hash;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::rc::Rc;

/// Values of scalar subqueries that outlast a binder: a statement binds each field of VALUES by itself.
#[derive(Default)]
pub(crate) struct Scalars(HashMap<u128, Expr>);

/// So many of these are kept; each of a million rows may have another.
const KEPT_SCALARS: usize = 32;

impl Binder<'_> {
    /// Binds an expression without columns, whose scalar subqueries have the values that are `known` of them.
    pub(crate) fn field(&self, e: &ast::Expr, known: &mut Scalars) -> Result<Expr> {
        let before: Vec<u128> = known.0.keys().copied().collect();
        self.scalars.replace(std::mem::take(&mut known.0));
        let bound = self.standalone(e, &[]);
        known.0 = self.scalars.take();
        if known.0.len() > KEPT_SCALARS {
            known.0.retain(|meaning, _| before.contains(meaning));
        }
        bound
    }

    /// Binds the query of a definition for its columns, which must not depend on the rows that tables have now: a scalar subquery that
    /// fails, or has not one row, gives the defaults of its types, as all do in ClickHouse. The plan is not to be run.
    pub(crate) fn described(&self, query: &ast::Query) -> Result<Bound> {
        self.describes.set(true);
        let bound = self.idle(query)?;
        // ClickHouse asks a SELECT for the types of its list, and a UNION for its header.
        if matches!(query, ast::Query::Set(_)) { self.as_shown(bound) } else { Ok(bound) }
    }

    /// The same for a view that is being made: names mean what they will in its stored text.
    pub(crate) fn described_as_view(&self, query: &ast::Query) -> Result<Bound> {
        self.defines_view.set(true);
        self.described(query)
    }

    /// Binds a query whose plan is not to be run: of its subqueries only those are asked that give a constant.
    pub(crate) fn idle(&self, query: &ast::Query) -> Result<Bound> {
        self.is_idle.set(true);
        self.query(query, &Rc::default())
    }

    /// Binds what is run in such a query too if it `is_asked`, and so needs its sets.
    pub(super) fn to_run<T>(&self, is_asked: bool, bind: impl FnOnce() -> T) -> T {
        let around = self.is_idle.get();
        self.is_idle.set(around && !is_asked);
        let bound = bind();
        self.is_idle.set(around);
        bound
    }

    /// What a subquery has given; None where it has failed in the query of a definition.
    pub(super) fn unless_described<T>(&self, outcome: Result<T>) -> Result<Option<T>> {
        // What is not supported would fail over any rows, and is told now.
        let is_missing = outcome.as_ref().is_err_and(|e| e.code == Code::NotImplemented);
        if self.describes.get() && !is_missing { tried(outcome) } else { outcome.map(Some) }
    }

    /// Binds a subquery of an expression.
    ///
    /// # Errors
    /// 48 where it names a column of the query around it.
    pub(super) fn subquery<'q>(&self, q: &ast::Query, s: &mut Scope<'q>) -> Result<Bound> {
        // It is asked by itself, as those of [`Binder::of_value`] are.
        let bound = self.indirectly_if(false, || self.with_arguments(q, s));
        match &bound {
            Err(e) if e.code == Code::UnknownIdentifier => {
                let names = self.unknown.take();
                let parts: Vec<&str> = names.iter().map(String::as_str).collect();
                let prefixes = (1..=parts.len()).rev().filter_map(|n| parts.get(..n));
                for known in prefixes {
                    let mut rest = parts.iter().skip(known.len());
                    let has_rest = |e: Expr| rest.try_fold(e, |e, part| self.subcolumn(e, part)).is_ok();
                    if self.try_identifier(known, s).is_ok_and(|e| e.is_some_and(has_rest)) {
                        let text = format!("a correlated subquery ({} is of the query around it)", names.join("."));
                        return Err(Error::unsupported(text));
                    }
                }
                *self.unknown.borrow_mut() = names;
            }
            _ => {}
        }
        bound
    }

    /// Binds a query that reads no rows around it. A constant that a function or a lambda is called with is no column.
    pub(super) fn with_arguments(&self, q: &ast::Query, s: &Scope<'_>) -> Result<Bound> {
        let (outer, read, before) = (subquery_outer(s), self.scans.borrow().len(), self.hide_further_out(s));
        let bound = loop {
            let unknown = match self.query(q, &outer) {
                Err(e) if e.code == Code::UnknownIdentifier => e,
                other => break other,
            };
            let name = self.unknown.borrow().first().cloned().unwrap_or_default();
            match self.parameter_of_lambda(&name, s) {
                Ok(Some(value)) if value.as_literal().is_some() && self.name_around(&[name.as_str()]).is_none() => {
                    self.around.borrow_mut().push((vec![name], value));
                    self.scans.borrow_mut().truncate(read);
                }
                Ok(_) => break Err(unknown),
                Err(e) => break Err(e),
            }
        };
        let reads_around = bound.as_ref().is_ok_and(|bound| self.reads_around(&bound.plan));
        self.around.replace(before);
        if reads_around { Err(super::correlated::refused("behind IN")) } else { bound }
    }

    pub(super) fn scalar_subquery<'q>(&self, q: &ast::Query, s: &mut Scope<'q>) -> Result<Expr> {
        if let Some(value) = self.of_arguments.borrow().get(&std::ptr::from_ref(q)) {
            return value.clone();
        }
        let outer = correlated_outer(s);
        let known = |meaning: Option<u128>| self.scalars.borrow().get(&meaning?).cloned();
        // Most need no alias of the lists around them, and so have one value wherever they stand: `count() AS count` changes nothing.
        let mut plain = Outer::clone(&outer);
        plain.aliases.retain(|name, _| outer.with.contains_key(name));
        // Turned, it is not the key of the same text where that has looked for aliases and found none.
        let by_itself = self.meaning_beside(q, &plain, &[]).map(|meaning| meaning.rotate_left(1));
        if let Some(value) = known(by_itself) {
            return Ok(value);
        }
        let (meaning, asked) = (self.meaning(q, &outer), self.aliases_asked.get());
        if let Some(value) = known(meaning) {
            self.asks_aliases();
            return Ok(value);
        }
        let subquery = self.to_run(true, || self.of_value(q, &outer, s))?;
        if !subquery.around.is_empty() {
            return self.value_attached(subquery, s);
        }
        reads_no_step(q, &outer)?;
        let value = self.only_row(subquery.bound)?;
        if let Some(meaning) = meaning.filter(|_| subquery.is_closed) {
            let key = by_itself.filter(|_| self.aliases_asked.get() == asked).unwrap_or(meaning);
            self.scalars.borrow_mut().insert(key, value.clone());
        }
        Ok(value)
    }

    /// The values of the subqueries that are being bound may depend on the aliases around them.
    pub(super) fn asks_aliases(&self) {
        self.aliases_asked.set(self.aliases_asked.get() + 1);
    }

    /// Binds a scalar subquery or that of EXISTS. One that is asked by itself reads the inserted rows of the table that a
    /// materialized view follows, also where it stands in a plain view; a correlated one is a part of that view's plan.
    fn of_value<'q>(&self, q: &ast::Query, outer: &Rc<Outer<'q>>, s: &mut Scope<'q>) -> Result<Subquery> {
        if self.env.inserted.is_some() && self.indirect.get() {
            let read = self.scans.borrow().len();
            let alone = self.indirectly_if(false, || self.correlated(q, outer, s))?;
            if alone.around.is_empty() {
                return Ok(alone);
            }
            self.scans.borrow_mut().truncate(read);
        }
        self.correlated(q, outer, s)
    }

    /// A hash of all that decides a subquery's answer: its text, what its words may stand for here, and the settings. None where
    /// texts do not tell: inside of a correlated subquery, and for a step of a recursive CTE.
    pub(super) fn meaning(&self, q: &ast::Query, outer: &Outer<'_>) -> Option<u128> {
        if !self.around.borrow().is_empty() {
            return None;
        }
        self.meaning_beside(q, outer, &[])
    }

    /// The same among the subqueries of one SELECT, which all have the same queries around them. `lets`: the calls of functions that it
    /// stands in, whose constant arguments it may read.
    pub(super) fn meaning_beside(&self, q: &ast::Query, outer: &Outer<'_>, lets: &[Let]) -> Option<u128> {
        let mut texts = vec![format_query(q)];
        let (mut seen, mut ctes, mut next) = (BTreeSet::new(), Vec::new(), 0);
        while let Some(text) = texts.get(next) {
            let new: Vec<String> = words(text)?.into_iter().filter(|word| seen.insert(word.clone())).collect();
            for word in &new {
                let with = std::iter::successors(outer.with.get(word), |(_, before)| before.with.get(word));
                let mut exprs: Vec<_> = outer.aliases.get(word).into_iter().chain(with.map(|(e, _)| e)).collect();
                // A query has the expressions of its own WITH among its aliases too.
                exprs.dedup_by(|a, b| std::ptr::eq(**a, **b));
                texts.extend(exprs.into_iter().map(|e| format!("{word} = {}", format_expr(e))));
                texts.extend(self.env.shared.catalog.function(word).map(|lambda| lambda.to_string()));
                for cte in std::iter::successors(outer.ctes.get(word), |cte| cte.hides.as_ref()) {
                    if cte.rows.is_some() {
                        return None;
                    }
                    let names: Vec<&str> = cte.columns.iter().map(|name| name.value.as_str()).collect();
                    ctes.push((word.clone(), names, cte.recursive, cte.settings.changed().collect::<Vec<_>>()));
                    texts.push(format_query(cte.query));
                }
            }
            next += 1;
        }
        let (settings, given, borrowed) = (self.settings(), self.given.borrow(), self.borrowed.borrow());
        let settings: Vec<_> = settings.changed().collect();
        let given: Option<BTreeMap<_, _>> = given.as_ref().map(|values| values.iter().collect());
        let open: Vec<&String> = borrowed.iter().map(|(_, name)| name).filter(|name| seen.contains(*name)).collect();
        let arguments = lets.iter().flat_map(|call| &call.values).filter(|(name, _)| seen.contains(name));
        let arguments: Vec<_> = arguments.map(|(name, e)| (name, e.as_literal().map(|_| e.key()))).collect();
        let all = (texts, ctes, settings, given, open, arguments, self.indirect.get());
        Some(content_hash(format!("{all:?}").as_bytes()))
    }

    /// The only row of a query as a constant: a tuple of several columns, NULL where there is none.
    fn only_row(&self, bound: Bound) -> Result<Expr> {
        let bound = self.as_shown(bound)?;
        let columns = bound.columns.clone();
        // A single value becomes Nullable; several are a tuple of what they are.
        let ty_of = |c: &Output| {
            if columns.len() == 1 && c.ty.can_be_nullable() { Type::nullable(c.ty.clone()) } else { c.ty.clone() }
        };
        let types: Vec<Type> = columns.iter().map(ty_of).collect();
        let row = self.unless_described(self.row_of(bound, &types))?.flatten();
        let row = row.or_else(|| self.describes.get().then(|| types.iter().map(Value::default_of).collect()));
        match (row, types.as_slice()) {
            (_, []) => Err(Error::new(Code::LogicalError, "scalar subquery without columns")),
            (None, [ty]) if !ty.is_nullable() => {
                let text = format!("Scalar subquery returned empty result of type {ty} which cannot be Nullable");
                Err(Error::new(Code::ScalarSubqueryTooManyRows, text))
            }
            (row, [ty]) => Ok(Expr::literal(row.and_then(|mut row| row.pop()).unwrap_or(Value::Null), ty.clone())),
            (None, _) => Ok(Expr::literal(Value::Null, Type::nullable(Type::tuple(types.iter().cloned())))),
            (Some(values), _) => {
                let mut seen = std::collections::HashSet::new();
                let name = |(i, c): (usize, &Output)| {
                    let name = if seen.contains(&c.name) { format!("{}_{i}", c.name) } else { c.name.clone() };
                    seen.insert(name.clone());
                    Some(name.into())
                };
                let elements = columns.iter().enumerate().map(name).zip(types.iter().cloned()).collect();
                Ok(Expr::literal(Value::Tuple(values.into()), Type::Tuple(elements)))
            }
        }
    }

    /// The values of a query's row in these types; None where it has none.
    fn row_of(&self, bound: Bound, types: &[Type]) -> Result<Option<Vec<Value>>> {
        let block = self.run(bound, 2)?;
        if block.rows > 1 {
            return Err(Error::new(Code::ScalarSubqueryTooManyRows, "Scalar subquery returned more than one row"));
        }
        let values = block
            .columns
            .iter()
            .zip(types)
            .map(|((_, _, array), ty)| metered::only_value(array, ty, &self.env.context));
        (block.rows == 1).then(|| values.collect::<Result<Vec<Value>>>()).transpose()
    }

    pub(super) fn exists<'q>(&self, q: &ast::Query, s: &mut Scope<'q>) -> Result<Expr> {
        let outer = correlated_outer(s);
        // The value of the same subquery is kept under the hash itself.
        let meaning = self.meaning(q, &outer).map(|meaning| !meaning);
        if let Some(value) = meaning.and_then(|meaning| self.scalars.borrow().get(&meaning).cloned()) {
            self.asks_aliases();
            s.exists.push((q, value.as_literal() == Some(&Value::UInt(1))));
            return Ok(value);
        }
        let subquery = self.to_run(true, || self.of_value(q, &outer, s))?;
        if !subquery.around.is_empty() {
            return self.exists_attached(subquery, s);
        }
        reads_no_step(q, &s.outer)?;
        // What its list would give is not computed.
        let one = Col { id: self.fresh(), ty: Type::UInt8 };
        let columns = super::changed::outputs([&one].into_iter());
        let exprs = vec![(one, Expr::literal(Value::UInt(1), Type::UInt8))];
        let plan = Plan::Project { input: subquery.bound.plan.into(), exprs };
        let first = self.unless_described(self.run(Bound { plan, columns, totals: None }, 1))?;
        let found = first.is_some_and(|block| block.rows > 0);
        s.exists.push((q, found));
        let value = Expr::literal(Value::UInt(u64::from(found)), Type::UInt8);
        if let Some(meaning) = meaning.filter(|_| subquery.is_closed) {
            self.scalars.borrow_mut().insert(meaning, value.clone());
        }
        Ok(value)
    }
}

/// Bytes of a name before one of its dots: each beginning is copied.
const LONGEST_PATH: usize = 256;

/// The names in a canonical text: of those with dots the parts, and all that they begin with. None where one has an escape, or is
/// too long.
fn words(text: &str) -> Option<Vec<String>> {
    let (mut lexer, mut out) = (Lexer::new(text.as_bytes(), 0, 0), Vec::new());
    // The parts of the name so far, with the dot behind them.
    let mut path = String::new();
    loop {
        let token = lexer.next_token();
        let word = || text.get(token.start as usize..token.end as usize);
        let name = match token.kind {
            TokenKind::BareWord => word()?,
            TokenKind::QuotedIdent => {
                word().and_then(|quoted| quoted.get(1..quoted.len() - 1)).filter(|name| !name.contains('\\'))?
            }
            TokenKind::End => return Some(out),
            TokenKind::Dot if path.len() > LONGEST_PATH => return None,
            TokenKind::Dot if !path.is_empty() => {
                path.push('.');
                continue;
            }
            _ => {
                path.clear();
                continue;
            }
        };
        out.extend(name.split('.').chain(name.contains('.').then_some(name)).map(str::to_string));
        if path.ends_with('.') {
            path.push_str(name);
            out.push(path.clone());
        } else {
            name.clone_into(&mut path);
        }
    }
}

/// What a subquery inside of an expression sees.
pub(crate) fn subquery_outer<'q>(s: &Scope<'q>) -> Rc<Outer<'q>> {
    if s.aliases.is_empty() && s.lets.is_empty() {
        return Rc::clone(&s.outer);
    }
    let mut outer = Outer::clone(&s.outer);
    for (name, e) in &s.aliases {
        if !s.is_open(name) {
            outer.aliases.insert(name.clone(), *e);
        } else if let Some((_, before)) = s.outer.with.get(name).filter(|(own, _)| std::ptr::eq(*own, *e)) {
            // In `WITH (SELECT n + 1) AS n` the name means what it did before.
            outer.with.remove(name);
            outer.with.extend(before.with.get(name).map(|earlier| (name.clone(), earlier.clone())));
        }
    }
    // The parameters of a function or lambda that is called hide them.
    for (name, _) in s.lets.iter().flat_map(|called| &called.values) {
        outer.aliases.remove(name);
        outer.with.remove(name);
    }
    Rc::new(outer)
}

/// What a subquery sees that may read the rows around it. A name that means a column there hides the expressions of that name: it is
/// unknown in the subquery, and so [`Binder::correlated`] finds the column.
fn correlated_outer<'q>(s: &Scope<'q>) -> Rc<Outer<'q>> {
    let mut outer = subquery_outer(s);
    if s.is_stored {
        Rc::make_mut(&mut outer).has_stored_rows = true;
    }
    let columns = s.sources.iter().flat_map(|source| &source.columns).map(|c| &*c.name);
    for name in columns.chain(s.items.iter().filter_map(|item| item.alias.as_deref())) {
        let is_known = outer.aliases.contains_key(name) || outer.with.contains_key(name);
        let is_alias = || s.aliases.contains_key(name) && !s.columns_first && !s.is_open(name);
        if is_known && !is_alias() && lambda_of(name, s).is_none() {
            let outer = Rc::make_mut(&mut outer);
            outer.aliases.remove(name);
            outer.with.remove(name);
        }
        if !outer.renames.is_empty() {
            // An alias that renames the column is not passed over.
            let of_column = outer.with.values().filter(|(e, _)| columns_read(e) == [name]);
            let of_column: Vec<_> = of_column.map(|(e, _)| std::ptr::from_ref(*e)).collect();
            Rc::make_mut(&mut outer).renames.retain(|e, _| !of_column.contains(e));
        }
        if is_standard(name) {
            Rc::make_mut(&mut outer).columns.push(name.to_string());
        }
    }
    outer
}
