//! FROM: tables, subqueries, table functions and joins.

use super::names::Subqueries;
use super::readers::is_read_once;
use super::twins::identified;
use super::{Binder, Outer, Scope, Source, SourceColumn, Target};
use crate::bind::Clause;
use crate::engine::Settings;
use crate::exec::totals::TotalsBelow;
use crate::expr::Expr;
use crate::plan::{Bound, Col, Plan};
use crate::sql::ast;
use crate::sql::rewrite::{columns_read, is_membership};
use olly_types::error::tried;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::{BTreeSet, HashMap};
use std::rc::Rc;

impl<'a> Binder<'a> {
    pub(crate) fn from<'q>(&self, from: Option<&ast::From>, s: &mut Scope<'q>) -> Result<Plan> {
        s.subqueries = self.numbered.take();
        let Some(from) = from else {
            // As ClickHouse has it: a query without FROM reads `system.one`.
            let dummy = SourceColumn {
                name: "dummy".into(),
                ty: Type::UInt8,
                target: Target::Alias("toUInt8(0)".into()),
                asterisk: true,
            };
            let name = Some(("system".into(), "one".into()));
            let columns = vec![dummy];
            s.sources.push(Source::new(None, name, columns));
            return Ok(Plan::One);
        };
        s.is_stored = from.is_stored;
        s.is_named_pair = from.tables().count() == 2
            && !matches!(&from.first.kind, ast::TableExprKind::Function(f) if self.called_view(f).is_none());
        s.joins_several = from.tables().count() > 2;
        s.prefers_no_table = !from.is_stored && self.forbids("single_join_prefer_left_table");
        self.joined_tables_have_names(from)?;
        if !from.is_stored {
            no_table_is_an_alias(from, &self.env.database)?;
            column_aliases_differ(from)?;
            cte_names_differ(from, &s.outer)?;
            using_names_differ(from)?;
        }
        let first = |s: &mut Scope<'q>| self.numbering(&from.first, s, |s| self.table_in(&from.first, s));
        let (mut plan, source) = self.with_block_size(from, s, first)?;
        s.sources.push(if from.rest.is_empty() { source } else { identified(&from.first, source, &s.outer) });
        for element in &from.rest {
            self.count_step(s.items.len())?;
            plan = match element {
                ast::FromElement::Join(join) => self.numbering(&join.table, s, |s| self.join(plan, join, s))?,
                ast::FromElement::ArrayJoin(clause) => {
                    let own = clause.exprs.iter().map(|e| Subqueries::new(&s.outer).in_expr(e));
                    let all = own.fold(s.subqueries, usize::saturating_add);
                    s.subqueries = all;
                    self.array_join_clause(plan, clause, s)?
                }
            };
        }
        if !from.is_stored {
            declared_names_differ(from, s)?;
        }
        if !from.is_stored && self.settings().bool_or("joined_subquery_requires_alias", true)? {
            pasted_names_differ(from, s)?;
        }
        Ok(plan)
    }

    /// 206 for a subquery or table function without an alias that is a side of a JOIN. Behind ARRAY JOIN or PASTE JOIN the first
    /// table is none, and a view with parameters has its own name.
    fn joined_tables_have_names(&self, from: &ast::From) -> Result<()> {
        let mut sides: Vec<&ast::TableExpr> = Vec::new();
        for (place, element) in from.rest.iter().enumerate() {
            if let ast::FromElement::Join(join) = element
                && join.kind != ast::JoinKind::Paste
            {
                sides.push(&join.table);
                sides.extend((place == 0).then_some(&from.first));
            }
        }
        let nameless = |t: &ast::TableExpr| match &t.kind {
            _ if t.alias.is_some() => false,
            ast::TableExprKind::Table(_) => false,
            ast::TableExprKind::Subquery(_) => true,
            ast::TableExprKind::Function(f) => self.called_view(f).is_none(),
        };
        if sides.into_iter().any(nameless) && self.settings().bool_or("joined_subquery_requires_alias", true)? {
            let text = "JOIN of a subquery or table function without an alias (set joined_subquery_requires_alias = 0 to disable restriction)";
            return Err(Error::new(Code::AliasRequired, text));
        }
        Ok(())
    }

    /// Binds a table of FROM. If it is a query, the subqueries in it have the numbers behind its own; in texts of earlier builds, which may
    /// name their columns, they begin anew.
    fn numbering<'q, T>(&self, table: &ast::TableExpr, s: &mut Scope<'q>, bind: impl FnOnce(&mut Scope<'q>) -> T) -> T {
        let (before, own) = (s.subqueries, Subqueries::new(&s.outer).in_table(table));
        self.numbered.set(if own == 0 || s.is_earlier { 0 } else { before.saturating_add(1) });
        let bound = bind(s);
        self.numbered.set(0);
        s.subqueries = before.saturating_add(own);
        bound
    }

    pub(super) fn table_expr(&self, t: &ast::TableExpr, outer: &Rc<Outer<'_>>) -> Result<(Plan, Source)> {
        let around = self.last.replace(t.is_final);
        let sample = self.sample.replace(t.sample.clone());
        let shard = self.shard.replace(self.next_shard.take());
        let bound = self.any_table(t, outer);
        self.shard.replace(shard);
        self.sample.replace(sample);
        let unseen = self.last.replace(around);
        if !unseen || bound.is_err() {
            return bound;
        }
        let (code, what) = match &t.kind {
            ast::TableExprKind::Table(name) if outer.ctes.contains_key(&name.name.value) && name.database.is_none() => {
                (Code::UnsupportedMethod, "a subquery")
            }
            ast::TableExprKind::Subquery(_) => (Code::UnsupportedMethod, "a subquery"),
            _ => (Code::IllegalFinal, "the storage of this table"),
        };
        Err(Error::new(code, format!("FINAL is not supported by {what}")))
    }

    fn any_table(&self, t: &ast::TableExpr, outer: &Rc<Outer<'_>>) -> Result<(Plan, Source)> {
        let alias = t.alias.as_ref().map(|a| a.value.clone());
        let (plan, source) = match &t.kind {
            ast::TableExprKind::Table(name) => {
                let cte = outer.ctes.get(&name.name.value).filter(|_| name.database.is_none());
                match cte {
                    Some(_) if t.sample.is_some() => return Err(no_sample()),
                    Some(cte) => {
                        let (name, here) = (&name.name.value, self.settings.replace(Rc::clone(&cte.settings)));
                        let alias = alias.or_else(|| Some(name.clone()));
                        let inside = outer.inside(name);
                        // With one reader it is a plain CTE, as in ClickHouse.
                        let is_shared = cte.materialized && outer.statement.is_none_or(|all| !is_read_once(all, name));
                        let query = || match is_shared {
                            true => self.materialized(cte.query, &inside),
                            false => self.query(cte.query, &inside),
                        };
                        let bound = match self.to_run(true, || self.recursive(name, cte, &inside, alias.clone())) {
                            Ok(None) => query().and_then(|bound| {
                                let (plan, mut source) = subquery_source(bound, alias);
                                rename(&mut source, cte.columns)?;
                                Ok((plan, source))
                            }),
                            Ok(Some(found)) => Ok(found),
                            Err(e) => Err(e),
                        };
                        self.settings.replace(here);
                        let (plan, source) = bound?;
                        // Each reader would draw anew. In ClickHouse scalar subqueries and views do, and others do not.
                        if is_shared && plan.draws() {
                            return Err(Error::unsupported("a MATERIALIZED query of WITH with random functions"));
                        }
                        (plan, Source { cte: Some(name.clone()), ..source })
                    }
                    None => {
                        let (plan, source) = self.named_table(name, alias)?;
                        let (plan, source) = self.sampled(plan, source)?;
                        self.filtered(plan, source)?
                    }
                }
            }
            ast::TableExprKind::Function(f) => {
                let (plan, source) = self.table_function(f, alias)?;
                let (plan, source) = self.sampled_call(f, plan, source)?;
                self.filtered(plan, source)?
            }
            ast::TableExprKind::Subquery(_) if t.sample.is_some() => return Err(no_sample()),
            ast::TableExprKind::Subquery(q) => subquery_source(self.query(q, outer)?, alias),
        };
        let (plan, mut source) = self.own_columns(plan, source);
        if takes_aliases(t) {
            rename(&mut source, &t.column_aliases)?;
        }
        self.note_table(&source);
        Ok((plan, source))
    }

    /// A table of a query. The arguments of a function may read constants that its aliases or WITH name: `numbers(days)`.
    /// Their scalar subqueries may read all of WITH.
    pub(super) fn table_in<'q>(&self, t: &ast::TableExpr, s: &Scope<'q>) -> Result<(Plan, Source)> {
        let ast::TableExprKind::Function(f) = &t.kind else { return self.table_below(t, s) };
        let known = self.around.borrow().len();
        let read: BTreeSet<String> = f.args.iter().flat_map(columns_read).collect();
        let scope = || Scope::new(Rc::clone(&s.outer));
        let (mut subqueries, mut values) = (Vec::new(), HashMap::new());
        if !s.outer.ctes.is_empty() || !s.outer.with.is_empty() {
            scalar_subqueries(f, &mut subqueries);
        }
        // It is meant for this table, not for those of the subqueries in its arguments.
        let shard = self.next_shard.take();
        for q in subqueries {
            values.insert(std::ptr::from_ref(q), self.scalar_subquery(q, &mut scope()));
        }
        // What is no constant is unknown to the function, which says so.
        let constant = |bound: Result<Expr>| tried(bound).map(|e| e.filter(|e| e.columns().is_empty()));
        let value_of = |name: &str| -> Result<Option<Expr>> {
            if let Some(e) = s.aliases.get(name) {
                let mut own = Scope { aliases: s.aliases.clone(), ..scope() };
                if let Some(value) = constant(self.bind_alias(name, e, false, &mut own))?.filter(Expr::deterministic) {
                    return Ok(Some(value));
                }
            }
            s.outer
                .with
                .get(name)
                .map_or(Ok(None), |with| constant(self.borrow(name.to_string(), with.0, &mut scope())))
        };
        for name in read {
            let value = value_of(&name).inspect_err(|_| self.around.borrow_mut().truncate(known))?;
            self.around.borrow_mut().extend(value.map(|value| (vec![name], value)));
        }
        let before = self.of_arguments.replace(values);
        let bound = self.for_shard(shard, || self.table_expr(t, &s.outer));
        self.of_arguments.replace(before);
        self.around.borrow_mut().truncate(known);
        bound
    }

    /// The columns of a subquery or view, each with a number of its own: `SELECT a AS x, a AS y` has two.
    fn own_columns(&self, plan: Plan, mut source: Source) -> (Plan, Source) {
        let (mut seen, mut copies) = (BTreeSet::new(), Vec::new());
        for c in &mut source.columns {
            if let Target::Column(id) = c.target
                && !seen.insert(id)
            {
                let own = Col { id: self.fresh(), ty: c.ty.clone() };
                c.target = Target::Column(own.id);
                if let Some(totals) = &mut source.totals
                    && let Some(value) = totals.value(id).cloned()
                {
                    totals.add(own.id, value);
                }
                let value = Expr::column(id, c.ty.clone());
                self.note_shown(own.id, &value);
                copies.push((own, value));
            }
        }
        match copies.is_empty() {
            true => (plan, source),
            false => (Plan::Extend { input: plan.into(), exprs: copies }, source),
        }
    }

    /// A table with the filter that the setting `additional_table_filters` has for it: `{'table': 'condition'}`, the table by its
    /// alias, its name in the query's database, or with its database.
    pub(super) fn filtered(&self, plan: Plan, source: Source) -> Result<(Plan, Source)> {
        let settings = self.settings();
        let filters = settings.pairs("additional_table_filters")?;
        let matches = |name: &[u8]| {
            let named = |wanted: &str| name == wanted.as_bytes();
            source.alias.as_deref().is_some_and(named)
                || source.name.as_ref().is_some_and(|(db, table)| {
                    named(&format!("{db}.{table}")) || **db == *self.env.database && named(table)
                })
        };
        let found = filters.iter().find_map(|(table, condition)| match (table, condition) {
            (Value::Bytes(table), Value::Bytes(condition)) if matches(table) => Some(condition),
            _ => None,
        });
        let Some(condition) = found else { return Ok((plan, source)) };
        let parsed = crate::sql::parse_expression(condition, Default::default())?;
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        scope.forbid = Some(Clause::TableFilter);
        let predicate = self.expr(&parsed, &mut scope)?;
        let source = scope.sources.pop().ok_or_else(|| Error::new(Code::LogicalError, "a filter without its table"))?;
        Ok((super::select::filter(plan, predicate, "additional_table_filters")?, source))
    }
}

fn result_filter(settings: &Settings) -> Option<&str> {
    settings.get("additional_result_filter").filter(|v| !v.is_empty())
}

impl Binder<'_> {
    /// 48 under `additional_result_filter`, which ClickHouse applies to the rows of each plain view too. Stored texts that have this
    /// setting keep their meaning.
    pub(super) fn may_read_view(&self) -> Result<()> {
        if result_filter(&self.settings()).is_none() || self.has_stored_filter.get() || self.loads.get() {
            return Ok(());
        }
        Err(Error::unsupported("a view under additional_result_filter"))
    }

    /// Binds a stored text that is read under the settings `around`.
    pub(crate) fn stored_under<T>(&self, around: &Settings, bind: impl FnOnce() -> T) -> T {
        let before = self.has_stored_filter.get();
        self.has_stored_filter.set(before || result_filter(around).is_none());
        let bound = bind();
        self.has_stored_filter.set(before);
        bound
    }

    /// A statement's result with the condition that the setting `additional_result_filter` is.
    pub(crate) fn result_filtered(&self, bound: Bound) -> Result<Bound> {
        let settings = self.settings();
        let Some(text) = result_filter(&settings) else { return Ok(bound) };
        if bound.totals.is_some() {
            // ClickHouse may exchange their columns.
            return Err(Error::unsupported("additional_result_filter beside WITH TOTALS"));
        }
        let parsed = crate::sql::parse_expression(text.as_bytes(), Default::default())?;
        let mut columns = bound.columns.clone();
        let (plan, source) = subquery_source(bound, None);
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        scope.forbid = Some(Clause::ResultFilter);
        let predicate = self.expr(&parsed, &mut scope)?;
        // ClickHouse puts the columns that it reads first. Those of a dictionary's source may go by their places.
        if self.answers.get() {
            let mut read = Vec::new();
            predicate.visit(&mut |e| read.extend(e.as_column()));
            columns.sort_by_key(|c| read.iter().position(|id| *id == c.id).unwrap_or(usize::MAX));
        }
        Ok(Bound { plan: super::select::filter(plan, predicate, "additional_result_filter")?, columns, totals: None })
    }
}

/// The subqueries in a call's arguments that stand for a value; not those of views, IN and EXISTS.
fn scalar_subqueries<'e>(f: &'e ast::FunctionCall, out: &mut Vec<&'e ast::Query>) {
    let is_view = super::sample::is_view(f) || f.name == "viewExplain";
    let reads_rows = is_view || is_membership(&f.name) || super::names::exists(f).is_some();
    for arg in &f.args {
        match &arg.kind {
            ast::ExprKind::Subquery(q) if !reads_rows => out.push(q),
            ast::ExprKind::Function(call) => scalar_subqueries(call, out),
            _ => {}
        }
    }
}

/// The name of a table that is written without its database.
fn bare_name(t: &ast::TableExpr) -> Option<&str> {
    match &t.kind {
        ast::TableExprKind::Table(ast::TableName { database: None, name }) => Some(name.value.as_str()),
        _ => None,
    }
}

/// Refuses `FROM a, b AS a`: ClickHouse reads `b` twice, which nobody means. `database`: the current one.
fn no_table_is_an_alias(from: &ast::From, database: &str) -> Result<()> {
    let is_here = |table: &ast::TableName| table.database.as_ref().is_none_or(|d| d.value == database);
    let tables: Vec<&ast::TableExpr> = from.tables().collect();
    let names: BTreeSet<&str> = tables.iter().copied().filter_map(bare_name).collect();
    let mut aliases = tables.iter().filter_map(|t| {
        let alias = t.alias.as_ref()?.value.as_str();
        let is_own = matches!(&t.kind, ast::TableExprKind::Table(table) if table.name.value == alias && is_here(table));
        (!is_own).then_some(alias)
    });
    match aliases.find(|alias| names.contains(alias)) {
        Some(alias) => Err(Error::unsupported(format!("an alias that is the name of another table in FROM ({alias})"))),
        None => Ok(()),
    }
}

/// Nothing tells equal names apart where PASTE JOIN joins two SELECTs without aliases.
fn pasted_names_differ(from: &ast::From, s: &Scope<'_>) -> Result<()> {
    let Some(ast::FromElement::Join(join)) = from.rest.first() else { return Ok(()) };
    let is_bare_select = |t: &ast::TableExpr| {
        let cte = bare_name(t).and_then(|name| s.outer.ctes.get(name));
        t.alias.is_none()
            && (matches!(&t.kind, ast::TableExprKind::Subquery(ast::Query::Select(_)))
                || cte.is_some_and(|cte| matches!(cte.query, ast::Query::Select(_))))
    };
    if join.kind != ast::JoinKind::Paste || !is_bare_select(&from.first) || !is_bare_select(&join.table) {
        return Ok(());
    }
    let mut seen = BTreeSet::new();
    match s.sources.iter().take(2).flat_map(|source| &source.columns).find(|c| !seen.insert(c.name.to_string())) {
        Some(twice) => {
            let text = format!("Names of columns should be unique in a PASTE JOIN without aliases: {}", twice.name);
            Err(Error::new(Code::BadArguments, text))
        }
        None => Ok(()),
    }
}

/// A bound subquery as a table.
pub(crate) fn subquery_source(bound: crate::plan::Bound, alias: Option<String>) -> (Plan, Source) {
    let columns = bound
        .columns
        .iter()
        .map(|c| SourceColumn {
            name: c.name.as_str().into(),
            ty: c.ty.clone(),
            target: Target::Column(c.id),
            asterisk: true,
        })
        .collect();
    let ids = bound.columns.iter().map(|c| c.id).collect();
    let totals = bound.totals.map(|totals| TotalsBelow { totals, columns: ids });
    (bound.plan, Source { totals, ..Source::new(alias, None, columns) })
}

fn no_sample() -> Error {
    Error::new(Code::UnsupportedMethod, "Table expression modifiers SAMPLE are not supported for subquery")
}

fn rename(source: &mut Source, names: &[ast::Ident]) -> Result<()> {
    if names.is_empty() {
        return Ok(());
    }
    let mut shown: Vec<&mut SourceColumn> = source.columns.iter_mut().filter(|c| c.asterisk).collect();
    if names.len() != shown.len() {
        let text = format!(
            "Number of aliases does not match number of projection columns. Expected {}, got {}",
            shown.len(),
            names.len()
        );
        return Err(Error::new(Code::BadArguments, text));
    }
    for (c, n) in shown.iter_mut().zip(names) {
        c.name = n.value.as_str().into();
    }
    Ok(())
}

/// Error 36 for `(SELECT 1, 2) AS t (a, a)`, whose second column no name would reach.
fn column_aliases_differ(from: &ast::From) -> Result<()> {
    for table in from.tables().filter(|t| takes_aliases(t)) {
        let mut seen = BTreeSet::new();
        if let Some(twice) =
            table.column_aliases.iter().map(|name| name.value.as_str()).find(|name| !seen.insert(*name))
        {
            let text = format!("Duplicate column alias '{twice}' in table expression column list");
            return Err(Error::new(Code::BadArguments, text));
        }
    }
    Ok(())
}

/// Refuses to read `WITH t (a, a) AS …`, of which ClickHouse has the second column's values in both.
fn cte_names_differ(from: &ast::From, outer: &Outer<'_>) -> Result<()> {
    for cte in from.tables().filter_map(|t| outer.ctes.get(bare_name(t)?)) {
        let mut seen = BTreeSet::new();
        if let Some(twice) = cte.columns.iter().map(|name| name.value.as_str()).find(|name| !seen.insert(*name)) {
            return Err(Error::unsupported(format!("a name twice in the list of columns of a CTE ({twice})")));
        }
    }
    Ok(())
}

/// Of tables ClickHouse reads the aliases of columns, and forgets them.
fn takes_aliases(t: &ast::TableExpr) -> bool {
    let rows = |f: &ast::FunctionCall| f.name.eq_ignore_ascii_case("values") || f.name == "SQLStandardValues";
    matches!(&t.kind, ast::TableExprKind::Subquery(_)) || matches!(&t.kind, ast::TableExprKind::Function(f) if rows(f))
}

/// 36 for a name that a USING has twice.
fn using_names_differ(from: &ast::From) -> Result<()> {
    for element in &from.rest {
        let ast::FromElement::Join(join) = element else { continue };
        let ast::JoinConstraint::Using(columns) = &join.constraint else { continue };
        let mut seen = BTreeSet::new();
        for column in columns {
            let ast::ExprKind::Identifier(parts) = &column.kind else { continue };
            let name = parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join(".");
            if let Some(twice) = seen.replace(name) {
                let text = format!("Identifier '{twice}' appears more than once in USING clause");
                return Err(Error::new(Code::BadArguments, text));
            }
        }
    }
    Ok(())
}

/// 44 for a name that the structure of a table function has twice: both columns would have the values of the first.
fn declared_names_differ(from: &ast::From, s: &Scope<'_>) -> Result<()> {
    const WITH_STRUCTURE: [&str; 6] = ["file", "format", "generateRandom", "input", "null", "values"];
    for (table, source) in from.tables().zip(&s.sources) {
        let ast::TableExprKind::Function(f) = &table.kind else { continue };
        if !WITH_STRUCTURE.iter().any(|name| f.name.eq_ignore_ascii_case(name)) {
            continue;
        }
        let mut seen = BTreeSet::new();
        if let Some(twice) = source.columns.iter().filter(|c| c.asterisk).find(|c| !seen.insert(c.name.to_string())) {
            let text = format!("Cannot add column {}: column with this name already exists", twice.name);
            return Err(Error::new(Code::IllegalColumn, text));
        }
    }
    Ok(())
}
