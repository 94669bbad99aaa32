//! Several tables as one: those that `merge` finds by their names, and one on all the addresses that `remote` is given.

use super::behind::readable;
use super::table::system_schema;
use super::table_function::arguments;
use super::virtuals::{PLACES, SAMPLE_FACTOR, is_virtual};
use super::{Binder, Outer, Scope, Source, SourceColumn, Target, cast};
use crate::engine::files::without_braces;
use crate::exec::TableRows;
use crate::expr::Expr;
use crate::func::{EvalContext, NamePattern, those_that};
use crate::insert::nested_of_name;
use crate::plan::{Bound, Col, Plan};
use crate::sql::ast::{self, ExprKind, TableName};
use crate::typing::common_type;
use olly_types::error::tried;
use olly_types::port::CatalogView;
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::{Code, Error, Result, Type, Value};
use std::cell::Cell;
use std::rc::Rc;
use std::sync::Arc;

/// A table of several, with its columns: name, value, and whether `*` shows it.
type Part = (Plan, Vec<(Arc<str>, Expr, bool)>);

/// Tables of which each stands behind the one before.
const DEEPEST: usize = 100;
/// Addresses of one call.
const MOST: usize = 100;
/// Bytes of them all as they are written.
const LONGEST: usize = 4096;

/// How many shards an address names, which are all this server: `127.0.0.{1,2}`, `localhost:9000,127.0.0.{1..3}`; of replicas (`|`)
/// one is read.
///
/// # Errors
/// 48 where one is another server's.
pub(super) fn addresses(text: &str, port: u16) -> Result<usize> {
    let too_many = || Error::new(Code::BadArguments, format!("Table function remote: more than {MOST} addresses"));
    if text.len() > LONGEST {
        return Err(too_many());
    }
    let own = format!(":{port}");
    let here = |address: &str| {
        let host = address.strip_suffix(&own).unwrap_or(address);
        host == "localhost" || host.parse::<std::net::IpAddr>().is_ok_and(|ip| ip.is_loopback())
    };
    let (mut shards, mut from, mut depth) = (0, 0, 0usize);
    for (i, c) in text.char_indices().chain([(text.len(), ',')]) {
        match c {
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            ',' if depth == 0 || i == text.len() => {
                let part = text.get(from..i).unwrap_or_default().trim();
                shards += without_braces(part).map_err(|_| too_many())?.len();
                if shards > MOST {
                    return Err(too_many());
                }
                // Replicas are one shard, but addresses of their own.
                for addresses in without_braces(&part.replace('|', ",")).map_err(|_| too_many())? {
                    if let Some(other) = addresses.split(',').find(|address| !here(address)) {
                        return Err(Error::unsupported(format!("table function remote of another server ({other})")));
                    }
                }
                from = i + 1;
            }
            _ => {}
        }
    }
    Ok(shards)
}

/// How many shards a cluster has, all of them this server: its own, and those that ClickHouse's configurations have to try clusters
/// with, which are one server too.
pub(crate) fn of_cluster(name: &str) -> Option<usize> {
    match name {
        super::table_function::CLUSTER
        | "test_shard_localhost"
        | "test_cluster_one_shard_two_replicas"
        | "test_cluster_one_shard_three_replicas_localhost" => Some(1),
        "test_cluster_two_shards"
        | "test_cluster_two_shards_localhost"
        | "test_cluster_two_shards_internal_replication"
        | "test_cluster_two_shard_three_replicas_localhost" => Some(2),
        _ => None,
    }
}

/// The virtual columns of a table on shards: that of a row, from 1, and how many there are.
pub(super) const NUMBER: &str = "_shard_num";
pub(super) const COUNT: &str = "_shard_count";

/// Whether a table's rows are those of several shards.
pub(super) fn has_several(source: &Source) -> bool {
    source.columns.iter().any(|c| *c.name == *COUNT && !c.asterisk && matches!(c.target, Target::Column(_)))
}

/// The shards of a Distributed table.
pub(super) fn of_table(schema: &TableSchema) -> usize {
    let arguments = schema.engine_arguments.as_deref().unwrap_or_default();
    let cluster = arguments.split(',').next().unwrap_or_default().trim();
    of_cluster(cluster.trim_matches(|c| "'`\"".contains(c))).unwrap_or(1)
}

/// Whether it names a sharding key, behind its cluster, database and table.
pub(super) fn has_key(schema: &TableSchema) -> bool {
    call_of(schema).is_ok_and(|call| call.args.len() > 3)
}

/// Whether a table function reads its table on shards.
pub(super) fn is_remote(f: &ast::FunctionCall) -> bool {
    matches!(f.name.as_str(), "remote" | "cluster" | "clusterAllReplicas")
}

/// The shard of a query's first table that answers the query for itself. Shards that stand behind shards are counted through.
pub(super) struct OneShard {
    /// From 0.
    wanted: usize,
    /// How many there are, as far as the table has been bound.
    among: Cell<usize>,
}

impl OneShard {
    /// Its place among the `count` that stand behind each of those met so far.
    fn place(&self, count: usize) -> usize {
        let before = self.among.replace(self.among.get().saturating_mul(count));
        self.wanted / before % count
    }
}

impl Binder<'_> {
    /// A query; with `distributed_group_by_no_merge` each shard of its first table answers it for itself. Those of its other tables,
    /// and of views, are read as one table.
    pub(super) fn by_shards<'q>(
        &self,
        select: &'q ast::Select,
        outer: &Rc<Outer<'q>>,
        with: &[&'q ast::Select],
    ) -> Result<Bound> {
        let apart = self.settings().u64_or("distributed_group_by_no_merge", 0)?;
        // Where one is asked for already, this is the query of a table `AS remote(…)`.
        if apart == 0 || select.from.is_none() || self.next_shard.borrow().is_some() {
            return self.select(select, outer, with);
        }
        let answer = |wanted: usize| {
            let shard = Rc::new(OneShard { wanted, among: Cell::new(1) });
            self.work.add(self.env, super::QUERY_NODES)?;
            let bound = self.for_shard(Some(Rc::clone(&shard)), || self.select(select, outer, with));
            bound.map(|bound| (bound, shard.among.get()))
        };
        let (first, shards) = answer(0)?;
        if shards == 1 {
            return Ok(first);
        }
        if apart > 1 {
            return Err(Error::unsupported("distributed_group_by_no_merge = 2 of several shards"));
        }
        let others = (1..shards).map(|shard| answer(shard).map(|(bound, _)| bound));
        self.union_of([Ok(first)].into_iter().chain(others).collect::<Result<_>>()?, false)
    }

    /// Binds a query of whose first table only that shard is read.
    pub(super) fn for_shard<T>(&self, shard: Option<Rc<OneShard>>, bind: impl FnOnce() -> T) -> T {
        self.next_shard.replace(shard);
        let bound = bind();
        self.next_shard.take();
        bound
    }

    /// One table on so many shards, which `table` binds for each, as the rows of all; or of the one that [`Binder::by_shards`] asks for.
    /// `has_key`: the table names a sharding key.
    pub(super) fn of_shards(
        &self,
        (count, has_key): (usize, bool),
        table: impl Fn() -> Result<(Plan, Source)>,
        alias: Option<String>,
    ) -> Result<(Plan, Source)> {
        if count > 1 && has_key && self.settings().bool_or("optimize_skip_unused_shards", false)? {
            // Here each of them has all rows, whatever the key says.
            return Err(Error::unsupported("optimize_skip_unused_shards of several shards"));
        }
        let facts = |shard: usize| [(NUMBER, shard as u64 + 1), (COUNT, count as u64)];
        let asked = self.shard.borrow().as_ref().map(|shard| shard.place(count));
        if let Some(shard) = asked.or((count == 1).then_some(0)) {
            let (plan, mut source) = table()?;
            for (name, value) in facts(shard) {
                let target = Target::Alias(format!("toUInt32({value})").into());
                source.columns.push(SourceColumn { name: name.into(), ty: Type::UInt32, target, asterisk: false });
            }
            return Ok((plan, source));
        }
        let parts = (0..count).map(|shard| {
            let (plan, source) = table()?;
            let (plan, mut own) = self.part(plan, source, |_| true)?;
            for (name, value) in facts(shard) {
                own.push((name.into(), Expr::literal(Value::UInt(value), Type::UInt32), false));
            }
            Ok((plan, own))
        });
        self.all_rows_of(parts.collect::<Result<_>>()?, alias)
    }

    /// A table with those of its columns that are wanted.
    pub(super) fn part(&self, plan: Plan, source: Source, wanted: impl Fn(&SourceColumn) -> bool) -> Result<Part> {
        let columns: Vec<(usize, Arc<str>, bool)> = source
            .columns
            .iter()
            .enumerate()
            .filter(|(_, c)| wanted(c))
            .map(|(i, c)| (i, Arc::clone(&c.name), c.asterisk))
            .collect();
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        let mut own = Vec::with_capacity(columns.len());
        for (i, name, asterisk) in columns {
            match self.source_column(&mut scope, 0, i) {
                Ok(e) => own.push((name, e, asterisk)),
                // What a table cannot tell of its parts concerns only who names it.
                Err(_) if !asterisk && is_virtual(&name) => {}
                Err(e) => return Err(e),
            }
        }
        Ok((plan, own))
    }

    /// The rows of all parts, with the columns of all, a new one behind that which it follows: defaults where a part has none.
    pub(super) fn all_rows_of(&self, parts: Vec<Part>, alias: Option<String>) -> Result<(Plan, Source)> {
        let mut all: Vec<(Arc<str>, Vec<Type>, bool)> = Vec::new();
        for (_, own) in &parts {
            let mut behind = all.len();
            for (name, e, asterisk) in own {
                let known = all.iter().position(|(n, ..)| n == name);
                match known.and_then(|at| all.get_mut(at)) {
                    Some((_, types, _)) if types.contains(&e.ty) => {}
                    Some((_, types, _)) => types.push(e.ty.clone()),
                    None => all.insert(behind, (Arc::clone(name), vec![e.ty.clone()], *asterisk)),
                }
                behind = known.unwrap_or(behind) + 1;
            }
        }
        let mut columns: Vec<SourceColumn> = Vec::with_capacity(all.len());
        let mut cols: Vec<Col> = Vec::with_capacity(all.len());
        for (name, types, asterisk) in all {
            let (id, ty) = (self.fresh(), common_type(&types)?);
            cols.push(Col { id, ty: ty.clone() });
            columns.push(SourceColumn { name, ty, target: Target::Column(id), asterisk });
        }
        let mut inputs = Vec::with_capacity(parts.len());
        for (input, own) in parts {
            let mut exprs = Vec::with_capacity(cols.len());
            for (col, column) in cols.iter().zip(&columns) {
                let e = match own.iter().find(|(name, ..)| *name == column.name) {
                    Some((_, e, _)) => super::coerce(e.clone(), &col.ty, &self.env.context)?,
                    None => self.lacking(&column.name, &col.ty, &own)?,
                };
                exprs.push((col.clone(), e));
            }
            inputs.push(Plan::Project { input: input.into(), exprs });
        }
        let plan = Plan::Union { inputs, columns: cols };
        Ok((plan, Source::new(alias, None, columns)))
    }

    /// The rows of a table of engine Merge, in its columns.
    pub(super) fn merged_table(&self, schema: &Arc<TableSchema>, alias: Option<String>) -> Result<(Plan, Source)> {
        let name = Some((Arc::clone(&schema.database), Arc::clone(&schema.name)));
        let f = call_of(schema)?;
        // It is none of its own tables.
        let merged = self.through(schema, || self.merge(&f, None, Some(schema)));
        let (plan, source) = match merged {
            // No table matches yet.
            Err(e) if e.code == Code::CannotExtractTableStructure => {
                self.last.set(false);
                let none = TableRows { schema: Arc::clone(schema), columns: Vec::new(), rows: 0 };
                return self.memory_source(&none, alias, name);
            }
            found => found?,
        };
        let offered = |c: &ColumnDef| {
            // An ALIAS is none of them, and needs no place.
            let read = source.columns.iter().find(|own| own.name == c.name);
            self.offered(
                c,
                self.env.context.stored_type(&c.ty),
                read.map_or(Target::Stored(c.id), |own| own.target.clone()),
            )
        };
        let mut columns: Vec<SourceColumn> = readable(schema).map(offered).collect();
        // Those that it does not declare are the virtual ones of its tables.
        columns.extend(source.columns.into_iter().filter(|c| schema.column_named(&c.name).is_none()));
        Ok((plan, Source::new(alias, name, columns)))
    }

    /// A table of a Merge table in the stored columns that this declares, and the virtual ones that are handed on: with `places`.
    fn as_declared(&self, (plan, mut own): Part, merge: &TableSchema, places: &[&str]) -> Result<Part> {
        let mut all = Vec::new();
        for c in merge.declared_stored() {
            let ty = self.env.context.stored_type(&c.ty);
            let value = match own.iter().find(|(name, ..)| *name == c.name) {
                Some((_, e, _)) => cast(e.clone(), &ty, &self.env.context)?,
                None => self.lacking(&c.name, &ty, &own)?,
            };
            // CAST keeps the zone that a time has.
            all.push((Arc::clone(&c.name), super::coerce(value, &ty, &self.env.context)?, true));
        }
        own.retain(|(name, ..)| merge.declared_stored().all(|c| c.name != *name));
        all.extend(own.into_iter().filter(|(name, ..)| is_of_table(name) || places.contains(&&**name)));
        Ok((plan, all))
    }

    /// What a table has for a column that is not among its own: the default, and in a Nested one for each element of another array.
    fn lacking(&self, name: &str, ty: &Type, own: &[(Arc<str>, Expr, bool)]) -> Result<Expr> {
        let (context, empty) = (&self.env.context, Expr::literal(Value::default_of(ty), ty.clone()));
        let (Some(nested), Type::Array(item)) = (nested_of_name(name, ty), ty) else { return Ok(empty) };
        let is_beside = |(other, e, _): &&(Arc<str>, Expr, bool)| nested_of_name(other, &e.ty) == Some(nested);
        let Some((_, other, _)) = own.iter().find(is_beside) else { return Ok(empty) };
        let length = super::call_named("length", vec![other.clone()], context)?;
        let filler = Expr::literal(crate::func::filler(item), Type::clone(item));
        super::coerce(super::call_named("arrayResize", vec![empty, length, filler], context)?, ty, context)
    }

    /// Binds what stands behind a table.
    ///
    /// # Errors
    /// 306 where that leads back to the table, or through too many others.
    pub(super) fn through<T>(&self, schema: &TableSchema, bind: impl FnOnce() -> Result<T>) -> Result<T> {
        if self.open.borrow().contains(&schema.table_ref()) {
            let text = format!("What stands behind table {} leads back to it", schema.table_ref());
            return Err(Error::new(Code::TooDeepRecursion, text));
        }
        if self.open.borrow().len() >= DEEPEST {
            let text = format!("Too many tables stand behind each other. Maximum: {DEEPEST}");
            return Err(Error::new(Code::TooDeepRecursion, text));
        }
        self.open.borrow_mut().push(schema.table_ref());
        let bound = self.indirectly(bind);
        self.open.borrow_mut().pop();
        bound
    }

    /// The tables that a call of `merge` reads.
    pub(super) fn merged_tables(&self, f: &ast::FunctionCall) -> Result<Vec<Arc<TableSchema>>> {
        let wanted = Wanted::of(f, &self.env.database, &self.env.context, |e| self.text(f, e))?;
        self.with_system(&wanted, wanted.among(&*self.env.shared.catalog, None)?)
    }

    /// These tables of the catalog and those of `system` that are wanted, by their names.
    fn with_system(&self, wanted: &Wanted<'_>, mut tables: Vec<Arc<TableSchema>>) -> Result<Vec<Arc<TableSchema>>> {
        if wanted.is_of_system()? {
            let names = those_that(self.env.shared.system.list(), |name| wanted.tables.finds(name))?;
            tables.extend(names.into_iter().filter_map(|name| system_schema(self.env, &name)));
            tables.sort_unstable_by(|a, b| (&a.database, &a.name).cmp(&(&b.database, &b.name)));
        }
        Ok(tables)
    }

    /// `merge([database,] 'regular expression of table names')`; `of`: the table of engine Merge that it stands for.
    pub(super) fn merge(
        &self,
        f: &ast::FunctionCall,
        alias: Option<String>,
        of: Option<&TableSchema>,
    ) -> Result<(Plan, Source)> {
        let wanted = Wanted::of(f, &self.env.database, &self.env.context, |e| self.text(f, e))?;
        let listed = wanted.among(&*self.env.shared.catalog, of)?;
        let tables =
            self.with_system(&wanted, listed.into_iter().filter_map(|table| self.held_table(table)).collect())?;
        if tables.is_empty() {
            if wanted.lacks_database(&*self.env.shared.catalog) {
                // `system` is in no catalog either.
                let unknown = super::table::unknown_table(self.env, &wanted.database, "");
                if unknown.code == Code::UnknownDatabase {
                    return Err(unknown);
                }
            }
            let text = "There are no tables satisfied provided regexp, you must specify table structure manually";
            return Err(Error::new(Code::CannotExtractTableStructure, text));
        }
        let mut parts: Vec<Part> = Vec::with_capacity(tables.len());
        let last = self.last.get();
        // They take a look at each table's parts, and so are made only for a SELECT that names one.
        let mut places = if self.names_place.get() { PLACES.to_vec() } else { Vec::new() };
        places.retain(|name| tables.iter().map(|t| &**t).chain(of).all(|t| t.column_named(name).is_none()));
        let mut untold: Vec<&str> = Vec::new();
        let before = self.scans.borrow().len();
        if tables.len() > 1 {
            // The shards of several tables give one answer.
            self.shard.take();
        }
        for table in &tables {
            // FINAL and SAMPLE are each table's.
            self.last.set(last);
            let name =
                TableName { database: Some(ast::Ident::new(&*table.database)), name: ast::Ident::new(&*table.name) };
            let (plan, source) = self.indirectly(|| self.named_table(&name, None))?;
            let (plan, source) = self.sampled(plan, source)?;
            let is_handed_on = |name: &str| {
                is_of_table(name) || places.contains(&name) || !is_virtual(name) || table.column_named(name).is_some()
            };
            let part = self.part(plan, source, |c| c.asterisk || is_handed_on(&c.name))?;
            // They are empty for a table without parts, but not for one that cannot tell them. As in ClickHouse, no Merge table does
            // to another.
            if table.engine.is_merge_tree() || !table.engine.has_rows() {
                let tells =
                    |place: &str| table.engine != Engine::Merge && part.1.iter().any(|(name, ..)| **name == *place);
                untold.extend(places.iter().copied().filter(|place| !tells(place)));
            }
            parts.push(match of {
                Some(merge) => self.as_declared(part, merge, &places)?,
                None => part,
            });
        }
        self.scans.borrow().iter().skip(before).for_each(|scan| scan.borrow_mut().is_merged = true);
        // A table that folds no rows is read as it is.
        self.last.set(false);
        for (_, own) in &mut parts {
            own.retain(|(name, ..)| !untold.contains(&&**name));
        }
        let (plan, mut source) = self.all_rows_of(parts, alias)?;
        for column in source.columns.iter_mut().filter(|_| of.is_none()) {
            let own: Vec<&ColumnDef> =
                tables.iter().filter_map(|t| readable(t).find(|c| c.name == column.name)).collect();
            let Some(first) = own.first() else { continue };
            if own.iter().any(|c| c.default_kind != first.default_kind || c.default != first.default) {
                // A column that the tables make in different ways is a plain one of them all.
                column.asterisk = true;
            } else if own.len() < tables.len() {
                // An ALIAS is computed for the tables that lack it, too.
                column.target = self.offered(first, column.ty.clone(), column.target.clone()).target;
            }
        }
        Ok((plan, source))
    }
}

/// The pattern of `REGEXP('…')`, which stands for all databases that it finds.
pub(crate) fn inside_regexp(e: &ast::Expr) -> Option<&ast::Expr> {
    match &e.kind {
        ExprKind::Function(f) if f.name.eq_ignore_ascii_case("regexp") && f.args.len() == 1 => f.args.first(),
        _ => None,
    }
}

/// What the arguments of `merge` ask for.
struct Wanted<'c> {
    database: String,
    /// Where `database` is a pattern.
    databases: Option<NamePattern<'c>>,
    tables: NamePattern<'c>,
}

impl<'c> Wanted<'c> {
    /// `current`: the database that is meant where none is named. `text`: what an argument says.
    fn of(
        f: &ast::FunctionCall,
        current: &str,
        context: &'c EvalContext,
        text: impl Fn(&ast::Expr) -> Result<String>,
    ) -> Result<Wanted<'c>> {
        let (database, tables) = match f.args.as_slice() {
            [tables] => (None, tables),
            [database, tables] => (Some(database), tables),
            _ => return Err(arguments(f, "a database and a regular expression of table names")),
        };
        let several = database.and_then(inside_regexp);
        let database = match several.or(database).map(&text).transpose()? {
            Some(name) if several.is_some() || !name.is_empty() => name,
            _ => current.to_string(),
        };
        let databases = several.map(|_| NamePattern::new(database.as_bytes(), context)).transpose()?;
        Ok(Wanted { database, databases, tables: NamePattern::new(text(tables)?.as_bytes(), context)? })
    }

    /// Whether it names one database, which is not there.
    fn lacks_database(&self, catalog: &dyn CatalogView) -> bool {
        self.databases.is_none() && catalog.database(&self.database).is_none()
    }

    /// Whether `system` is among its databases.
    fn is_of_system(&self) -> Result<bool> {
        self.databases.as_ref().map_or(Ok(self.database == "system"), |databases| databases.finds("system"))
    }

    /// Those tables of the catalog, by their names and without `of`.
    fn among(&self, catalog: &dyn CatalogView, of: Option<&TableSchema>) -> Result<Vec<Arc<TableSchema>>> {
        let tables = match &self.databases {
            Some(databases) => those_that(catalog.all_tables(), |t| databases.finds(&t.database))?,
            None => catalog.tables(&self.database),
        };
        let mut tables = those_that(tables, |t| self.tables.finds(&t.name))?;
        tables.retain(|t| of.is_none_or(|own| own.table_ref() != t.table_ref()));
        tables.sort_unstable_by(|a, b| (&a.database, &a.name).cmp(&(&b.database, &b.name)));
        Ok(tables)
    }
}

/// A call with the arguments of a table's engine: that of `merge` which one of engine Merge stands for.
fn call_of(table: &TableSchema) -> Result<Box<ast::FunctionCall>> {
    let call = format!("merge({})", table.engine_arguments.as_deref().unwrap_or_default());
    match crate::sql::expression_of(&call)?.kind {
        ExprKind::Function(f) => Ok(f),
        _ => Err(Error::new(Code::LogicalError, "a table of engine Merge of nothing")),
    }
}

/// The tables that one of engine Merge reads now; None where its arguments are no texts, or name a database that is not there.
///
/// # Errors
/// Where the query of `context` has no memory for its patterns, or must end.
pub fn tables_of_merge(
    catalog: &dyn CatalogView,
    merge: &TableSchema,
    context: &EvalContext,
) -> Result<Option<Vec<Arc<TableSchema>>>> {
    let Ok(f) = call_of(merge) else { return Ok(None) };
    let text = |e: &ast::Expr| match &e.kind {
        ExprKind::Literal(ast::Literal::String(text)) => Ok(String::from_utf8_lossy(text).into_owned()),
        _ => Err(arguments(&f, "texts")),
    };
    let wanted = tried(Wanted::of(&f, &merge.database, context, text))?;
    wanted.filter(|own| !own.lacks_database(catalog)).map(|own| own.among(catalog, Some(merge))).transpose()
}

/// The virtual columns that tell which of several tables a row is of, and how much of that is read.
fn is_of_table(column: &str) -> bool {
    matches!(column, "_table" | "_database" | SAMPLE_FACTOR)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn addresses_of_this_server_are_shards() {
        assert_eq!(addresses("127.0.0.1", 9000).ok(), Some(1));
        assert_eq!(addresses("127.0.0.{1,2}", 9000).ok(), Some(2));
        assert_eq!(addresses("127.0.0.{1..10}:9000,localhost", 9000).ok(), Some(11));
        assert_eq!(addresses("127.0.0.1|127.0.0.2", 9000).ok(), Some(1));
        assert_eq!(addresses("127.0.0.{1|2}", 9000).ok(), Some(1));
        assert_eq!(addresses("127.0.{0|1}.{1|2},127.{0,1}.0.{1|2}", 9000).ok(), Some(3));
        assert!(addresses("127.0.0.1|10.0.0.1", 9000).is_err());
        assert!(addresses(&format!("127.0.0.{}", "{1|2}".repeat(100)), 9000).is_err());
        assert!(addresses(&format!("127.0.0.{}", "{1}".repeat(100_000)), 9000).is_err());
        assert!(addresses("10.0.0.1", 9000).is_err());
        assert!(addresses("127.0.0.{1..1000000}", 9000).is_err());
    }
}
