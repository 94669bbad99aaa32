//! Tables of engines Join and Set: rows for joins by the table's own key, for `joinGet` and for IN.

use super::{Binder, Scope, Source, call_named, cast, coerce};
use crate::engine::Settings;
use crate::exec::limits::Counted;
use crate::expr::{Expr, KeyedRows};
use crate::plan::cut::{Count, Cut};
use crate::plan::{Bound, Col, Output, Plan};
use crate::sql::ast::{self, JoinKind, JoinStrictness};
use crate::sql::lexer::{Lexer, Token, TokenKind, unquote};
use olly_types::schema::{Engine, TableSchema};
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};
use std::rc::Rc;
use std::sync::Arc;

/// What `Join(ANY, LEFT, k, …)` says, each word as written.
struct Declared {
    strictness: String,
    kind: String,
    keys: Vec<String>,
}

/// By tokens: names like `not` and `interval` are kept without quotes, and would be no expressions.
fn declared(schema: &TableSchema) -> Declared {
    let text = schema.engine_arguments.as_deref().unwrap_or_default().as_bytes();
    let mut lexer = Lexer::new(text, 0, 0);
    let tokens = std::iter::repeat_with(|| lexer.next_token()).take_while(|t| t.kind != TokenKind::End);
    let tokens: Vec<Token> = tokens.collect();
    let value = |t: &Token| unquote(text.get(t.start as usize..t.end as usize).unwrap_or_default());
    let name =
        |parts: &[Token]| String::from_utf8_lossy(&parts.iter().flat_map(value).collect::<Vec<u8>>()).into_owned();
    let mut names = tokens.split(|t| t.kind == TokenKind::Comma).map(name);
    let mut word = || names.next().unwrap_or_default().to_uppercase();
    let (strictness, kind) = (word(), word());
    Declared { strictness, kind, keys: names.collect() }
}

/// The keys of a table of engine Join.
pub(super) fn keys_of(schema: &TableSchema) -> Vec<String> {
    declared(schema).keys
}

/// The keys of a table of engine Join that shows one row of each; None for any other table.
pub(crate) fn unique_keys(schema: &TableSchema) -> Option<Vec<String>> {
    let own = (schema.engine == Engine::Join).then(|| declared(schema))?;
    (own.strictness != "ALL" && own.kind != "RIGHT").then_some(own.keys)
}

fn incompatible(text: String) -> Error {
    Error::new(Code::IncompatibleTypeOfJoin, text)
}

/// Whether the table is made to give NULL for a key that it has not.
fn uses_nulls(schema: &TableSchema) -> bool {
    schema.is_on("join_use_nulls")
}

/// Refuses a join of another kind than the one that its right table is made for; `nulls`: the query's `join_use_nulls`.
pub(super) fn fits(schema: &TableSchema, kind: JoinKind, strictness: JoinStrictness, nulls: bool) -> Result<()> {
    if matches!(kind, JoinKind::Left | JoinKind::Full) && uses_nulls(schema) && !nulls {
        let table = schema.table_ref();
        let text = format!("Table {table} needs the same join_use_nulls setting as present in LEFT or FULL JOIN");
        return Err(incompatible(text));
    }
    let own = declared(schema);
    let kinds = matches!(
        (own.kind.as_str(), kind),
        ("LEFT", JoinKind::Left) | ("INNER", JoinKind::Inner) | ("RIGHT", JoinKind::Right) | ("FULL", JoinKind::Full)
    );
    let strict = matches!(
        (own.strictness.as_str(), strictness),
        ("ANY", JoinStrictness::Any)
            | ("ALL", JoinStrictness::All)
            | ("SEMI", JoinStrictness::Semi)
            | ("ANTI", JoinStrictness::Anti)
    );
    if kinds && strict {
        return Ok(());
    }
    Err(incompatible(format!("Table '{}' has incompatible type of JOIN.", schema.table_ref())))
}

/// Spares the right table of a join the limits of rows, if it is a dictionary: ClickHouse asks that for the keys of the left one.
fn look_up(table: &mut Plan) {
    match table {
        Plan::Values { counted, .. } if matches!(counted, Counted::Rows(_)) => *counted = Counted::LookedUp,
        Plan::Project { input, .. } | Plan::Extend { input, .. } | Plan::Filter { input, .. } => look_up(input),
        _ => {}
    }
}

/// What is found by a key.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Lookup {
    Column(String),
    /// In a dictionary's hierarchy the descendants down to a level, or the ancestors.
    Relatives(Option<u64>),
}

impl Binder<'_> {
    /// Whether a name behind IN is that of a table of engine Set.
    pub(super) fn is_set_table(&self, parts: &[ast::Ident], s: &Scope<'_>) -> bool {
        match parts {
            [database, name] => self.engine_of(Some(database), name, s) == Some(Engine::Set),
            [name] => self.engine_of(None, name, s) == Some(Engine::Set),
            _ => false,
        }
    }

    /// The engine of the table that a name means, if it means one.
    fn engine_of(&self, database: Option<&ast::Ident>, name: &ast::Ident, s: &Scope<'_>) -> Option<Engine> {
        let database = match database {
            Some(database) => database.value.as_str(),
            None if s.outer.ctes.contains_key(&name.value) => return None,
            None => match self.env.session.temporary(&name.value) {
                Some(rows) => return Some(rows.schema.engine),
                None => &*self.env.database,
            },
        };
        self.env.shared.catalog.table(database, &name.value).map(|t| t.engine)
    }

    /// Binds a table of engine Set or Join for looking up. ClickHouse has these ready in memory, so a query's limits and filters
    /// of tables are not about them: with a part of the rows, keys that are there would not be found.
    pub(super) fn for_lookup<T>(&self, bind: impl FnOnce() -> Result<T>) -> Result<T> {
        let around = self.settings();
        let mut inside = Settings::clone(&around);
        inside.reset("additional_table_filters")?;
        self.settings.replace(Rc::new(inside));
        let before = self.scans.borrow().len();
        let looked_up = self.looks_up.replace(true);
        let bound = bind();
        self.looks_up.set(looked_up);
        self.settings.replace(around);
        self.scans.borrow().iter().skip(before).for_each(|scan| scan.borrow_mut().is_lookup = true);
        bound
    }

    /// The right table of a join.
    pub(super) fn right_table(&self, t: &ast::TableExpr, s: &Scope<'_>) -> Result<(Plan, Source)> {
        let is_join = |t: &ast::TableName| self.engine_of(t.database.as_ref(), &t.name, s) == Some(Engine::Join);
        match &t.kind {
            ast::TableExprKind::Table(name) if is_join(name) => self.for_lookup(|| self.table_in(t, s)),
            ast::TableExprKind::Subquery(_) => self.table_in(t, s),
            _ => {
                let (mut plan, source) = self.table_in(t, s)?;
                look_up(&mut plan);
                Ok((plan, source))
            }
        }
    }

    /// The rows of a table of engine Join: those that can be a partner, so none of the key NULL, and of others often the first alone.
    pub(super) fn rows_of_join(&self, schema: &TableSchema, mut plan: Plan, source: Source) -> Result<(Plan, Source)> {
        let own = declared(schema);
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        let keys = own.keys.iter().map(|k| {
            let missing = || Error::new(Code::LogicalError, format!("a table of engine Join lacks its key {k}"));
            self.column(&[k.as_str()], &mut scope)?.ok_or_else(missing)
        });
        let keys = keys.collect::<Result<Vec<Expr>>>()?;
        let source = scope.sources.pop().ok_or_else(|| Error::new(Code::LogicalError, "a join without its table"))?;
        // A join that shows the rows without a partner has them all.
        let has_all = self.looks_up.get() && matches!(own.kind.as_str(), "RIGHT" | "FULL");
        for key in keys.iter().filter(|key| key.ty.is_nullable() && !has_all) {
            plan = Plan::Filter { input: plan.into(), predicate: self.simple_call("isNotNull", vec![key.clone()])? };
        }
        if unique_keys(schema).is_none() {
            return Ok((plan, source));
        }
        let last = schema.is_on("join_any_take_last_row");
        let cut = Cut { skip: Count::First(0), fetch: Some(if last { Count::Last(1) } else { Count::First(1) }) };
        Ok((Plan::LimitBy { input: plan.into(), keys, cut }, source))
    }

    /// A name that `joinGet` is given: a constant text, or a bare word, which is an alias of one unless it `is_known` itself.
    fn name_given<'q>(
        &self,
        f: &ast::FunctionCall,
        e: &ast::Expr,
        is_known: impl Fn(&str) -> bool,
        s: &mut Scope<'q>,
    ) -> Result<String> {
        let text = |e: Expr| e.as_literal()?.as_bytes().map(|text| String::from_utf8_lossy(text).into_owned());
        let ast::ExprKind::Identifier(parts) = &e.kind else {
            let illegal =
                || Error::new(Code::IllegalTypeOfArgument, format!("Illegal argument of function {}", f.name));
            return text(self.expr(e, s)?).ok_or_else(illegal);
        };
        let names: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
        let written = names.join(".");
        if is_known(&written) {
            return Ok(written);
        }
        Ok(self.try_identifier(&names, s)?.and_then(text).unwrap_or(written))
    }

    /// The table that `joinGet` names. One of the session comes before that of the database, and has no database.
    fn table_to_get_from(&self, text: &str) -> Result<Arc<TableSchema>> {
        if let Some(rows) = self.env.session.temporary(text).filter(|rows| rows.schema.engine == Engine::Join) {
            return Ok(rows.schema);
        }
        let (database, name) = self.looked_into(text);
        self.table_to_read(database, name).ok_or_else(|| super::table::unknown_table(self.env, database, name))
    }

    /// `joinGet(table, 'column', key, …)`, `joinGetOrNull(…)`
    pub(super) fn join_get<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        let context = &self.env.context;
        let [table, column, keys @ ..] = f.args.as_slice() else {
            let text = format!("Number of arguments for function {} doesn't match: should be at least 3", f.name);
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        };
        let table = self.name_given(f, table, |name| self.table_to_get_from(name).is_ok(), s)?;
        let schema = self.table_to_get_from(&table)?;
        let column = self.name_given(f, column, |name| schema.column_named(name).is_some(), s)?;
        let own = declared(&schema);
        if schema.engine != Engine::Join || own.strictness != "ANY" || own.kind != "LEFT" {
            return Err(incompatible(format!("{} only supports StorageJoin of type Left Any", f.name)));
        }
        if keys.len() != own.keys.len() {
            let text = format!("Number of keys of function {} doesn't match: should be {}", f.name, own.keys.len());
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        let mut args = Vec::with_capacity(keys.len());
        for (i, (key, name)) in keys.iter().zip(&own.keys).enumerate() {
            let key = self.expr(key, s)?;
            let wanted = schema.column_named(name).map_or(Type::Nothing, |c| c.ty.clone());
            // A time is the same key in any zone, and a text with or without a dictionary.
            if !key
                .ty
                .without_inner_dictionaries()
                .base()
                .equals_but_for_zones(wanted.without_inner_dictionaries().base())
            {
                let text = format!(
                    "Type mismatch in joinGet key {i}: found type {}, while the needed type is {wanted}",
                    key.ty
                );
                return Err(Error::new(Code::TypeMismatch, text));
            }
            let plain = key.ty.without_inner_dictionaries();
            args.push(coerce(key, &plain, context)?);
        }
        // ClickHouse keeps the keys apart from the values. Stored texts may ask for one.
        let is_there = f.form.is_stored() || !own.keys.contains(&column);
        let ty =
            schema.column_named(&column).filter(|_| is_there).map(|c| context.stored_type(&c.ty)).ok_or_else(|| {
                Error::new(Code::NoSuchColumnInTable, format!("StorageJoin doesn't contain column {column}"))
            })?;
        let rows =
            self.made_once(&schema, Lookup::Column(column.clone()), || self.rows_by_key(&schema, &own.keys, &column))?;
        // A key that is NULL is not there, and the value keeps its type.
        let plain = args.iter().map(|key| call_named("assumeNotNull", vec![key.clone()], context));
        let value = self.looked_up(&rows, 1, ty.clone(), plain.collect::<Result<_>>()?)?;
        let found = self.looked_up(&rows, 0, Type::UInt8, args)?;
        // Arrays and maps have no NULL: they are empty.
        let or_null = f.name != "joinGet" && ty.base().can_be_nullable();
        if or_null || (uses_nulls(&schema) && (ty.is_nullable() || ty.can_be_nullable())) {
            let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
            let value = call_named("if", vec![found, value, null], context)?;
            return if ty.is_nullable() { coerce(value, &ty, context) } else { Ok(value) };
        }
        if !found.ty.is_nullable() {
            return Ok(value);
        }
        let default = Expr::literal(Value::default_of(&ty), ty.clone());
        cast(call_named("if", vec![found, value, default], context)?, &ty, context)
    }

    /// Rows to look into, made once for a statement: calls are equal only where they have the same ones, as a key of groups must.
    pub(super) fn made_once(
        &self,
        table: &TableSchema,
        what: Lookup,
        make: impl FnOnce() -> Result<KeyedRows>,
    ) -> Result<Arc<KeyedRows>> {
        let key = (table.table_ref(), what);
        if let Some(rows) = self.lookups.borrow().get(&key) {
            return Ok(Arc::clone(rows));
        }
        let rows = Arc::new(make()?);
        self.lookups.borrow_mut().insert(key, Arc::clone(&rows));
        Ok(rows)
    }

    /// Whether a key is there, and a column, by the table's key.
    fn rows_by_key(&self, schema: &Arc<TableSchema>, keys: &[String], column: &str) -> Result<KeyedRows> {
        let (plan, source) = match schema.database.is_empty() {
            true => self.named_table(&ast::TableName { database: None, name: ast::Ident::new(&*schema.name) }, None)?,
            false => self.for_lookup(|| self.catalog_table(schema, None))?,
        };
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        let (mut exprs, mut columns, mut types) = (Vec::new(), Vec::new(), Vec::new());
        for name in keys.iter().map(String::as_str).chain([column]) {
            let missing =
                || Error::new(Code::NoSuchColumnInTable, format!("StorageJoin doesn't contain column {name}"));
            let e = self.column(&[name], &mut scope)?.ok_or_else(missing)?;
            let plain = e.ty.base().without_inner_dictionaries();
            let e = if types.len() < keys.len() { cast(e, &plain, &self.env.context)? } else { e };
            let col = Col { id: self.fresh(), ty: e.ty.clone() };
            types.push(col.ty.clone());
            columns.push(Output { id: col.id, name: name.to_string(), ty: col.ty.clone() });
            exprs.push((col, e));
        }
        let plan = Plan::Project { input: plan.into(), exprs };
        let block = self.run_source(Bound { plan, columns, totals: None })?;
        let mut arrays: Vec<_> = block.columns.into_iter().map(|(_, _, array)| array).collect();
        let (value, ty) = match (arrays.pop(), types.pop()) {
            (Some(value), Some(ty)) => (value, ty),
            _ => return Err(Error::new(Code::LogicalError, "a join without columns")),
        };
        let mut found = vec![Value::UInt(1); block.rows];
        found.push(Value::UInt(0));
        let default = array_of(&[Value::default_of(&ty)], &ty)?;
        let value = arrow::compute::concat(&[value.as_ref(), default.as_ref()]).map_err(crate::expr::internal)?;
        let columns = vec![array_of(&found, &Type::UInt8)?, value];
        KeyedRows::new(types, &arrays, columns, None, &self.env.memory)
    }
}
