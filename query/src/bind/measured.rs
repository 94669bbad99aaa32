//! Columns of system tables that only a look at the rows of other tables tells: how many keys a Set or Join table has, when the rows
//! of a part expire, and how many parts the rows in memory count as.
//!
//! Invariant: no rows are read for a query that does not use such a column. A table that cannot be read fails no query: its keys are NULL
//! where that is for lack of memory or the like, and else what the store knows is told.

use super::{Binder, Scope, Source, Target, cast, view_query};
use crate::engine::execute::with_binder;
use crate::exec::QueryEnv;
use crate::expr::Expr;
use crate::expr::metered::value_at;
use crate::plan::ColId;
use crate::sql::display::quoted_ident;
use olly_types::schema::{Engine, TableSchema};
use olly_types::{Result, Type, Value};
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, OnceLock};

const KEYS: &str = "total_rows";
const EXPIRY: [&str; 2] = ["delete_ttl_info_min", "delete_ttl_info_max"];
/// The system table finds these itself, once it is told that they are used.
const PARTS: [&str; 3] = ["parts", "active_parts", "total_marks"];

/// Of larger tables the store's parts tell when they go.
const MOST_ROWS: u64 = 100_000;

/// Rows of a system table by their names, which zeros join, with a value for each of its columns of this kind.
type Found = Vec<(String, Vec<Value>)>;

/// Such a column.
#[derive(Clone)]
pub(crate) struct Measured {
    /// Has what the store knows.
    known: ColId,
    /// The same at each use.
    found: Arc<OnceLock<Found>>,
    /// See [`crate::exec::system_rows::Unmade::counts_parts`].
    counts_parts: Arc<AtomicBool>,
}

/// Makes those columns of a system table such that are.
pub(super) fn mark(table: &str, source: &mut Source, counts_parts: &Arc<AtomicBool>) {
    let is_such = |name: &str| match table {
        "tables" => name == KEYS || PARTS.contains(&name),
        "parts" => EXPIRY.contains(&name),
        _ => false,
    };
    let found = Arc::new(OnceLock::new());
    for column in source.columns.iter_mut().filter(|c| is_such(&c.name)) {
        if let Target::Column(known) = column.target {
            let (found, counts_parts) = (Arc::clone(&found), Arc::clone(counts_parts));
            column.target = Target::Measured(Measured { known, found, counts_parts });
        }
    }
}

impl Binder<'_> {
    /// The expression of such a column. `table`: its place among the scope's.
    pub(super) fn measured_column<'q>(
        &self,
        column: &Measured,
        (name, ty): (&str, &Type),
        table: usize,
        s: &mut Scope<'q>,
    ) -> Result<Expr> {
        let known = Expr::column(column.known, ty.clone());
        if PARTS.contains(&name) {
            column.counts_parts.store(true, Ordering::Relaxed);
            return Ok(known);
        }
        // No filter or limit of the session is about these queries.
        let env = Arc::new(self.env.of_server_with(&[])?);
        let of_parts = EXPIRY.iter().position(|own| *own == name);
        let found = column.found.get_or_init(|| if of_parts.is_some() { expiries(&env) } else { keys(&env) });
        env.cancel.check()?;
        if found.is_empty() {
            return Ok(known);
        }
        let row = match of_parts {
            Some(_) => r"concat(`database`, '\0', `table`, '\0', `name`)",
            None => r"concat(`database`, '\0', `name`)",
        };
        let list = |values: Vec<Value>, ty: Type| Expr::literal(Value::Array(values.into()), Type::array(ty));
        let names = list(found.iter().map(|(names, _)| Value::bytes(names.as_bytes())).collect(), Type::String);
        let values = found.iter().filter_map(|(_, values)| values.get(of_parts.unwrap_or(0)).cloned());
        let values =
            list(values.collect(), if of_parts.is_some() { Type::UInt64 } else { Type::nullable(Type::UInt64) });
        let place = self.simple_call("indexOf", vec![names, self.table_expression(table, name, row, s)?])?;
        let value = cast(self.simple_call("arrayElement", vec![values, place.clone()])?, ty, &self.env.context)?;
        let is_found = self.simple_call("greater", vec![place, Expr::literal(Value::UInt(0), Type::UInt8)])?;
        cast(self.simple_call("if", vec![is_found, value, known])?, ty, &self.env.context)
    }
}

/// A temporary table has no database.
fn name_of(t: &TableSchema) -> String {
    if t.database.is_empty() {
        quoted_ident(&t.name)
    } else {
        format!("{}.{}", quoted_ident(&t.database), quoted_ident(&t.name))
    }
}

/// The rows of a query, which may read a table of engine Set.
fn answer(env: &Arc<QueryEnv>, query: &str) -> Result<Vec<Vec<Value>>> {
    let query = view_query(query)?;
    let block = with_binder(env, |b| {
        b.members.set(true);
        b.run(b.query(&query, &Rc::default())?, usize::MAX)
    })?;
    (0..block.rows).map(|row| block.columns.iter().map(|(_, ty, array)| value_at(array, row, ty)).collect()).collect()
}

/// All tables that have keys in the place of rows.
fn keys(env: &Arc<QueryEnv>) -> Found {
    let temporary = env.session.temporaries().into_iter().map(|rows| rows.schema);
    let all = env.shared.catalog.all_tables().into_iter().chain(temporary);
    all.filter_map(|t| Some((format!("{}\0{}", t.database, t.name), keys_of(env, &t)?))).collect()
}

fn keys_of(env: &Arc<QueryEnv>, t: &TableSchema) -> Option<Vec<Value>> {
    let distinct = match t.engine {
        Engine::Set => format!("* FROM {}", name_of(t)),
        Engine::Join => {
            let keys: Vec<String> = super::keyed_table::keys_of(t).iter().map(|key| quoted_ident(key)).collect();
            let is_key: Vec<String> = keys.iter().map(|key| format!("isNotNull({key})")).collect();
            format!("{} FROM {} WHERE {}", keys.join(", "), name_of(t), is_key.join(" AND "))
        }
        Engine::MaterializedView => {
            let inner = crate::ddl::inner_of(&*env.shared.catalog, t).filter(|t| t.engine.has_rows())?;
            return keys_of(env, &inner);
        }
        _ => return None,
    };
    match answer(env, &format!("SELECT count() FROM (SELECT DISTINCT {distinct})")) {
        // The store counts a key as often as it was inserted.
        Err(e) if e.is_cut_short() => Some(vec![Value::Null]),
        rows => rows.ok()?.pop(),
    }
}

/// All parts that ClickHouse would have of small tables with a TTL.
fn expiries(env: &Arc<QueryEnv>) -> Found {
    env.shared.catalog.all_tables().iter().filter_map(|t| expiries_of(env, t)).flatten().collect()
}

fn expiries_of(env: &Arc<QueryEnv>, t: &TableSchema) -> Option<Found> {
    let time = crate::ddl::time_of_all_rows(t)?;
    let rows: u64 = env.shown_parts(t.id)?.iter().map(|p| p.rows.rows).sum();
    if !(1..=MOST_ROWS).contains(&rows) {
        return None;
    }
    let time = format!("toUInt64(clamp(toInt64({}), 0, {}))", super::expiry::moment(env, t, &time), u32::MAX);
    // The time 0 means never.
    let (ends, table) = (format!("minIf({time}, {time} > 0), max({time})"), name_of(t));
    let query = format!("SELECT {ends}, _part FROM {table} GROUP BY _part SETTINGS max_partitions_to_read = -1");
    let part = |mut row: Vec<Value>| match row.pop()? {
        Value::Bytes(part) => Some((format!("{}\0{}\0{}", t.database, t.name, String::from_utf8_lossy(&part)), row)),
        _ => None,
    };
    answer(env, &query).ok()?.into_iter().map(part).collect()
}
