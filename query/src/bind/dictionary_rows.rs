//! The rows of dictionaries: loaded by the first query that needs them, and again when they are too old.
//!
//! What only checks a definition, and asks for no constant key, loads none. Else a migration that makes its tables before it fills the source would leave
//! an empty dictionary behind.

use super::dictionary::{Dictionary, bad, is_direct, is_of_networks, null_apart};
use super::{Binder, Scope, call_named, cast};
use crate::ddl::dictionary::{layout_of, lifetime, open_end, read_default};
use crate::engine::dictionaries::{Lifetime, Loaded};
use crate::engine::{Session, Used};
use crate::expr::metered::value_at;
use crate::expr::networks::Network;
use crate::expr::{Expr, KeyedRows, LOOK, metered};
use crate::func::filler;
use crate::plan::cut::{Count, Cut};
use crate::plan::{Bound, Col, Output, Plan};
use crate::sql::ast;
use arrow::array::{ArrayRef, AsArray, UInt32Array, new_empty_array};
use futures::FutureExt;
use olly_types::error::tried;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashSet;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;

/// The networks that texts name, each once, and the rows that have them first.
fn distinct_networks(texts: &ArrayRef) -> Result<(UInt32Array, Vec<Network>)> {
    let (mut places, mut found, mut seen) = (Vec::new(), Vec::new(), HashSet::new());
    for (row, text) in texts.as_binary_view().iter().enumerate() {
        let network = Network::parse(&String::from_utf8_lossy(text.unwrap_or_default()))?;
        if seen.insert(network) {
            places.push(row as u32);
            found.push(network);
        }
    }
    Ok((places.into(), found))
}

/// The type by which a dictionary's rows are found for a column of its key.
pub(super) fn key_type(made_by: &ast::CreateDictionary, column: &ColumnDef) -> Type {
    match layout_of(made_by).starts_with("COMPLEX_KEY") {
        true => column.ty.base().clone(),
        false if is_of_networks(made_by) => Type::Ipv6,
        false => Type::UInt64,
    }
}

impl Binder<'_> {
    /// Whether nobody will evaluate what is being bound.
    pub(super) fn only_checks(&self) -> bool {
        self.is_idle.get() || self.env.checks_definition && self.run.is_none()
    }

    /// The rows in which these keys are looked for. Where nobody will, they have no columns: asking them is an error.
    pub(super) fn rows_for(&self, dictionary: &Dictionary, keys: &[Expr]) -> Result<Arc<KeyedRows>> {
        if !self.only_checks() || keys.iter().all(|key| key.as_literal().is_some()) {
            return self.dictionary_rows(&dictionary.schema, &dictionary.made_by);
        }
        let none = [new_empty_array(&Type::UInt64.carrier())];
        KeyedRows::new(vec![Type::UInt64], &none, Vec::new(), None, &self.env.memory).map(Arc::new)
    }

    /// A dictionary's rows as this query sees them; the same at every use.
    pub(super) fn dictionary_rows(
        &self,
        schema: &TableSchema,
        made_by: &ast::CreateDictionary,
    ) -> Result<Arc<KeyedRows>> {
        if let Some(rows) = self.dictionaries.borrow().get(&schema.id) {
            return Ok(Arc::clone(rows));
        }
        self.env.counters.used.note(Used::Dictionary, &format!("{}.{}", schema.database, schema.name));
        let rows = self.latest_rows(schema, made_by)?;
        self.dictionaries.borrow_mut().insert(schema.id, Arc::clone(&rows));
        Ok(rows)
    }

    /// A dictionary's rows as they were loaded, or are loaded now.
    fn latest_rows(&self, schema: &TableSchema, made_by: &ast::CreateDictionary) -> Result<Arc<KeyedRows>> {
        let shared = &self.env.shared;
        let slot = shared.dictionaries.slot(&*shared.catalog, self.env.session.tenant.tenant, schema.id);
        let uptime = self.env.context.uptime;
        if let Some(rows) = slot.get(lifetime(made_by), uptime) {
            return Ok(rows);
        }
        // As in ClickHouse the old rows serve while new ones are loaded: else all queries of a dashboard would load them at once.
        // For rows that nobody has used for long the others wait, or an INSERT would store what the source said days ago.
        let (mut turn, mut waited) = (slot.turn(), Duration::ZERO);
        while turn.is_none() && waited < slot.patience(lifetime(made_by), uptime) {
            crate::ddl::wait(self.env, async { tokio::time::sleep(LOOK).map(Ok).await })?;
            (turn, waited) = (slot.turn(), waited + LOOK);
        }
        if let Some(rows) = slot.get(lifetime(made_by), uptime) {
            return Ok(rows);
        }
        let serves = turn.is_none() && lifetime(made_by) != Lifetime::Query;
        if let Some(old) = slot.get(Lifetime::Ever, uptime).filter(|_| serves) {
            return Ok(old);
        }
        // ClickHouse takes any name there.
        let known: Vec<_> =
            made_by.settings.iter().filter(|own| crate::settings::find(&own.name).is_some()).cloned().collect();
        // All who read it later get these rows: nothing of this query may have a part in them, nor the temporary tables and
        // the database of its session.
        let mut env = self.env.of_server_with(&known)?;
        env.session = Arc::new(Session::new(self.env.session.tenant.clone(), &schema.database));
        (env.database, env.context.database) = (Arc::clone(&schema.database), Arc::clone(&schema.database));
        let env = Arc::new(env);
        let began = env.shared.clock.uptime();
        let loaded = crate::engine::execute::with_binder(&env, |loader| {
            loader.depth.set(self.depth.get());
            loader.loads.set(true);
            loader.load_dictionary(schema, made_by)
        });
        let named = |e: Error| Error {
            message: format!("{}: while loading dictionary {}", e.message, schema.table_ref()),
            ..e
        };
        let rows = match loaded.inspect_err(|e| slot.fail(e)).map_err(named) {
            Ok(rows) => rows,
            // As in ClickHouse the rows outlive their LIFETIME while the source fails; not where it is this query that does.
            Err(e) if lifetime(made_by) != Lifetime::Query && e.code != Code::MemoryLimitExceeded => {
                self.env.cancel.check()?;
                return slot.get(Lifetime::Ever, uptime).ok_or(e);
            }
            Err(e) => return Err(e),
        };
        // Counts begin anew with a load, but not with one of those that each query makes.
        let rows = Arc::new(match slot.get(Lifetime::Ever, uptime) {
            Some(before) if lifetime(made_by) == Lifetime::Query => rows.counted_with(&before),
            _ => rows,
        });
        let took = Duration::from_nanos((env.shared.clock.uptime() - began).max(0) as u64);
        slot.put(Loaded { rows: Arc::clone(&rows), at: self.env.context.now, uptime, took });
        Ok(rows)
    }

    /// The DEFAULT of an attribute. What an earlier build has let in, and is no text of its type, is converted as by CAST.
    fn attribute_default(&self, column: &ColumnDef, e: &ast::Expr) -> Result<Value> {
        if let Some(value) = tried(read_default(self.env, column, e))? {
            return Ok(value);
        }
        let (context, ty) = (&self.env.context, &column.ty);
        let named = |e: Error| Error { message: format!("{} (the DEFAULT of {})", e.message, column.name), ..e };
        let value = cast(self.expr(e, &mut Scope::new(Rc::default()))?, ty, context).map_err(named)?;
        value.as_literal().cloned().ok_or_else(|| bad(format!("The default of {} is no constant", column.name)))
    }

    fn load_dictionary(&self, schema: &TableSchema, made_by: &ast::CreateDictionary) -> Result<KeyedRows> {
        let internal = |e: arrow::error::ArrowError| Error::new(Code::LogicalError, format!("a dictionary: {e}"));
        let context = &self.env.context;
        // `limit`, `offset` and `additional_result_filter` among its own SETTINGS are about these rows.
        self.settings.replace(Rc::new(self.env.settings.clone()));
        let query = super::query_of(schema)?;
        let bound = self.query(&query, &Rc::default())?;
        // So is the filter among those of its query, which have ended with that.
        if matches!(query, ast::Query::Select(_)) {
            self.settings.replace(self.settings_of(&query, false)?.0);
        }
        let mut bound = self.result_filtered(bound)?;
        self.settings.replace(Rc::new(self.env.settings.clone()));
        // By their names where the query has all of these, else by their places.
        let named = schema.columns.iter().map(|c| bound.columns.iter().find(|given| *given.name == *c.name).cloned());
        if let Some(named) = named.collect() {
            bound.columns = named;
        } else if let Some((least, _)) = &made_by.range
            && schema.columns.first().is_some_and(|c| *c.name == *least.value)
            && let Some(first) = bound.columns.get_mut(..made_by.primary_key.len() + 2)
        {
            // A source gives the key before the range, also where the dictionary shows it behind.
            first.rotate_right(2);
        }
        if bound.columns.len() != schema.columns.len() {
            let (given, wanted) = (bound.columns.len(), schema.columns.len());
            let text = format!("The source of dictionary {} gives {given} columns, not {wanted}", schema.table_ref());
            return Err(Error::new(Code::TupleSizeMismatch, text));
        }
        let layout = layout_of(made_by);
        let simple = !layout.starts_with("COMPLEX_KEY");
        let in_networks = is_of_networks(made_by);
        let (mut exprs, mut columns, mut keys) = (Vec::new(), Vec::new(), Vec::new());
        let mut show = |e: Expr| {
            let col = Col { id: self.fresh(), ty: e.ty.clone() };
            columns.push(Output { id: col.id, name: String::new(), ty: col.ty.clone() });
            exprs.push((col, e));
        };
        let own = |c: &Output, ty: &Type| cast(c.expr(), ty, context);
        for key in &made_by.primary_key {
            let found = schema.columns.iter().zip(&bound.columns).find(|(c, _)| *c.name == *key.value);
            let (column, given) = found.ok_or_else(|| bad(format!("Unknown key attribute '{}'", key.value)))?;
            if in_networks && column.ty != Type::String {
                let text = format!("Key attribute of ip_trie dictionary must be of type String, got {}", column.ty);
                return Err(bad(text));
            }
            let ty = if in_networks { Type::String } else { key_type(made_by, column) };
            if !simple && column.ty.is_nullable() {
                let (is_null, value) = null_apart(given.expr(), &ty, context)?;
                show(is_null);
                keys.push(Type::UInt8);
                show(value);
            } else {
                show(own(given, &ty)?);
            }
            keys.push(ty);
        }
        // In dictionaries of earlier builds the ends of ranges are as Nullable as they are declared.
        let open = |c: &ColumnDef, a: &ast::DictionaryAttribute| {
            open_end(made_by, &c.name, &Type::parse(&a.data_type.text).ok()?).filter(|_| !c.ty.is_nullable())
        };
        for ((c, a), given) in schema.columns.iter().zip(&made_by.attributes).zip(&bound.columns) {
            show(match open(c, a) {
                Some(end) => {
                    let args = vec![own(given, &Type::nullable(c.ty.clone()))?, Expr::literal(end, c.ty.clone())];
                    cast(call_named("ifNull", args, context)?, &c.ty, context)?
                }
                None => own(given, &c.ty)?,
            });
        }
        let by = exprs.iter().take(keys.len()).map(|(col, _)| col.expr()).collect();
        let mut plan = Plan::Project { input: bound.plan.into(), exprs };
        if made_by.range.is_none() && !in_networks && !is_direct(made_by) {
            // Of rows with one key hash tables keep the first.
            let fetch =
                if layout.contains("HASHED") || layout.contains("ARRAY") { Count::First(1) } else { Count::Last(1) };
            plan =
                Plan::LimitBy { input: plan.into(), keys: by, cut: Cut { skip: Count::First(0), fetch: Some(fetch) } };
        }
        let block = self.run_source(Bound { plan, columns, totals: None })?;
        let mut arrays: Vec<_> = block.columns.into_iter().map(|(_, _, array)| array).collect();
        let mut values = arrays.split_off(keys.len());
        let (mut count, mut networks) = (block.rows, Vec::new());
        if let Some(texts) = arrays.first().filter(|_| in_networks) {
            let (places, found) = distinct_networks(texts)?;
            for array in &mut values {
                *array = metered::take(array, &places).map_err(internal)?;
            }
            let short = found.iter().all(|n| n.is_ipv4());
            let texts: Vec<Value> = found.iter().map(|n| Value::bytes(n.text(short))).collect();
            let is_key = |c: &&ColumnDef| made_by.primary_key.iter().any(|k| *k.value == *c.name);
            if let Some((_, column)) = schema.columns.iter().zip(&mut values).find(|(c, _)| is_key(c)) {
                *column = array_of(&texts, &Type::String)?;
            }
            let addresses: Vec<Value> = found.iter().map(|n| Value::bytes(n.address())).collect();
            (arrays, keys) = (vec![array_of(&addresses, &Type::Ipv6)?], vec![Type::Ipv6]);
            (count, networks) = (found.len(), found);
        }
        let ranges = match &made_by.range {
            Some((least, most)) => {
                let end = |name: &ast::Ident, open: i128| -> Result<Vec<i128>> {
                    let found = schema.columns.iter().zip(&values).find(|(c, _)| *c.name == *name.value);
                    let (c, array) = found.ok_or_else(|| bad(format!("Unknown range attribute '{}'", name.value)))?;
                    let ty = c.ty.base();
                    if !(ty.is_integer() || ty.is_temporal() || ty.is_enum()) {
                        return Err(Error::unsupported(format!("a dictionary's RANGE of type {ty}")));
                    }
                    let value = |i| Ok(value_at(array, i, &c.ty)?.as_i128().unwrap_or(open));
                    (0..block.rows).map(value).collect()
                };
                Some(end(least, i128::MIN)?.into_iter().zip(end(most, i128::MAX)?).collect())
            }
            None => None,
        };
        // Whether a key is there, and behind the rows what a key has that is not.
        let mut found = vec![Value::UInt(1); count];
        found.push(Value::UInt(0));
        let mut columns = vec![array_of(&found, &Type::UInt8)?];
        for ((c, a), array) in schema.columns.iter().zip(&made_by.attributes).zip(&values) {
            let default = match a.default.as_ref().filter(|_| open(c, a).is_none()) {
                Some(e) => self.attribute_default(c, e)?,
                None => filler(&c.ty),
            };
            let default = array_of(&[default], &c.ty)?;
            columns.push(arrow::compute::concat(&[array.as_ref(), default.as_ref()]).map_err(internal)?);
        }
        let rows = KeyedRows::new(keys, &arrays, columns, ranges, &self.env.shared.budget)?;
        if in_networks {
            return Ok(rows.in_networks(&networks));
        }
        if is_direct(made_by) {
            return rows.last_of_each(&arrays);
        }
        let strategy = made_by
            .layout
            .iter()
            .flat_map(|l| &l.args)
            .find(|(name, _)| name.eq_ignore_ascii_case("range_lookup_strategy"));
        let greatest = matches!(strategy, Some((_, ast::Expr { kind: ast::ExprKind::Literal(ast::Literal::String(s)), .. })) if &s[..] == b"max");
        Ok(if greatest { rows.greatest_range() } else { rows })
    }
}
