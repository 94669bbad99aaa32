//! What stands behind a table's name: rows of the store, rows in memory, a view's query, or another table.

use super::table::counted_as;
use super::virtuals::is_virtual;
use super::{Binder, Scope, Source, SourceColumn, Target, call_named, cast, shards};
use crate::engine::Used;
use crate::exec::TableRows;
use crate::exec::limits::{Counted, Limit};
use crate::exec::most_partitions::MostPartitions;
use crate::expr::{Expr, repeat};
use crate::func::EvalContext;
use crate::plan::{Col, Plan, Scan};
use crate::sql::{ParseOptions, ast, parse_statement};
use olly_types::port::Access;
use olly_types::schema::{ColumnDef, DefaultKind, Engine, TableSchema};
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

pub(super) fn readable(schema: &TableSchema) -> impl Iterator<Item = &ColumnDef> {
    schema.declared().filter(|c| c.default_kind != DefaultKind::Ephemeral)
}

/// Whether a table AS a function reads a column that `*` of the function does not show.
fn is_read_by_name(schema: &TableSchema, c: &ColumnDef) -> bool {
    schema.engine.is_function() && c.default_kind == DefaultKind::Materialized
}

/// The virtual columns that tell which table a row is of.
const ORIGIN: [&str; 2] = ["_table", "_database"];

/// Whether a column is one of these, and names the table behind this one. A view tells its own name.
fn has_origin_behind(schema: &TableSchema, column: &str) -> bool {
    let hands_on = matches!(schema.engine, Engine::Buffer | Engine::Distributed | Engine::Proxy);
    hands_on && ORIGIN.contains(&column) && schema.column_named(column).is_none()
}

impl<'a> Binder<'a> {
    /// Whether `*` stands for a column too: settings may add those that the table computes.
    pub(super) fn in_asterisk(&self, c: &ColumnDef) -> bool {
        let setting = match c.default_kind {
            DefaultKind::Materialized => "asterisk_include_materialized_columns",
            DefaultKind::Alias => "asterisk_include_alias_columns",
            _ => return c.in_asterisk(),
        };
        !c.hidden && self.settings().bool_or(setting, false).is_ok_and(|on| on)
    }

    /// A column as FROM offers it, of this type; `stored` says where its values are.
    pub(super) fn offered(&self, c: &ColumnDef, ty: Type, stored: Target) -> SourceColumn {
        let target = match (c.default_kind, &c.default) {
            (DefaultKind::Alias, Some(text)) => Target::Alias(text.as_str().into()),
            _ => stored,
        };
        SourceColumn { name: Arc::clone(&c.name), ty, target, asterisk: self.in_asterisk(c) }
    }

    /// A table of the catalog.
    pub(super) fn catalog_table(&self, schema: &Arc<TableSchema>, alias: Option<String>) -> Result<(Plan, Source)> {
        if matches!(schema.engine, Engine::View | Engine::MaterializedView) && !schema.database.is_empty() {
            self.env.counters.used.note_path(Used::View, &[&*schema.database, &*schema.name]);
        }
        let (plan, mut source) = self.rows_of(schema, alias)?;
        let scanned = source.scan.is_some() && source.columns.iter().any(|c| matches!(c.target, Target::Stored(_)));
        let mut more = self.virtual_columns(schema, scanned);
        more.retain(|c| !source.columns.iter().any(|own| own.name == c.name));
        source.columns.extend(more);
        Ok((plan, source))
    }

    fn rows_of(&self, schema: &Arc<TableSchema>, alias: Option<String>) -> Result<(Plan, Source)> {
        let name = Some((Arc::clone(&schema.database), Arc::clone(&schema.name)));
        // By the name that it had when its views were looked for: another table may have come to it since.
        let same = |rows: &&TableRows| rows.schema.database == schema.database && rows.schema.name == schema.name;
        let Some(inserted) = self.env.inserted.as_ref().filter(same) else { return self.own_rows_of(schema, alias) };
        if !self.indirect.get() {
            return self.memory_source(inserted, alias, name);
        }
        if schema.engine == Engine::Null {
            return self.own_rows_of(schema, alias);
        }
        if self.last.get() && schema.fold.is_some() {
            return Err(Error::unsupported("FINAL of the table that a materialized view follows"));
        }
        // The table will have them, too, when this view's rows are stored.
        let both = [self.own_rows_of(schema, None)?, self.memory_source(inserted, None, None)?];
        let both = both.into_iter().map(|(plan, source)| self.part(plan, source, |_| true));
        let (plan, source) = self.all_rows_of(both.collect::<Result<_>>()?, alias)?;
        Ok((plan, Source { name, ..source }))
    }

    /// Binds what stands behind a name.
    pub(super) fn indirectly<T>(&self, bind: impl FnOnce() -> T) -> T {
        self.indirectly_if(true, bind)
    }

    /// Binds as behind a name, or else as in a materialized view's own query, which reads the inserted rows alone.
    pub(super) fn indirectly_if<T>(&self, is_indirect: bool, bind: impl FnOnce() -> T) -> T {
        let around = self.indirect.replace(is_indirect);
        let bound = bind();
        self.indirect.set(around);
        bound
    }

    fn own_rows_of(&self, schema: &Arc<TableSchema>, alias: Option<String>) -> Result<(Plan, Source)> {
        let name = Some((Arc::clone(&schema.database), Arc::clone(&schema.name)));
        match (schema.engine, &schema.view) {
            (Engine::Dictionary, _) if !self.only_checks() => {
                let rows = self.dictionary_rows(schema, &crate::ddl::dictionary::definition(schema)?)?;
                let columns = schema.columns.iter().zip(1..).filter_map(|(c, i)| Some((c.id, rows.column(i)?)));
                let rows = TableRows { schema: Arc::clone(schema), columns: columns.collect(), rows: rows.len() };
                let limits = Limit::all(&self.settings())?;
                Ok(counted_as(self.memory_source(&rows, alias, name)?, Counted::Rows(limits)))
            }
            (Engine::Null | Engine::Dictionary, _) => {
                let empty = |c: &ColumnDef| (c.id, arrow::array::new_empty_array(&c.ty.carrier()));
                let columns = schema.stored_columns().map(empty).collect();
                self.memory_source(&TableRows { schema: Arc::clone(schema), columns, rows: 0 }, alias, name)
            }
            // Without values there is no query.
            (Engine::View, Some(view)) if !super::parameterized::parameters_of(&view.query).is_empty() => {
                self.unmade.set(true);
                self.memory_source(&TableRows { schema: Arc::clone(schema), columns: Vec::new(), rows: 0 }, alias, name)
            }
            (engine, Some(_)) if matches!(engine, Engine::View | Engine::DictionaryTable) || engine.is_function() => {
                if engine == Engine::View {
                    self.may_read_view()?;
                }
                let named = readable(schema).filter(|c| is_read_by_name(schema, c));
                let mut query = query_with_columns(schema, named)?;
                // Of a view ClickHouse takes FINAL and SAMPLE, and does nothing; other functions are given them.
                let (is_final, mut is_unseen, mut shard) = (self.last.replace(false), false, None);
                if let (true, ast::Query::Select(select)) = (engine.is_function(), &mut query)
                    && let Some(from) = &mut select.from
                    && let ast::TableExprKind::Function(f) = &from.first.kind
                    && !super::sample::is_view(f)
                {
                    // Whether FINAL of what reads no tables is an error is up to the reader: for a Merge table it is none.
                    is_unseen = is_final && !super::sample::reads_tables(f);
                    (from.first.is_final, from.first.sample) = (is_final && !is_unseen, self.sample.borrow().clone());
                    let name = |name: &str| ast::Expr::bare(ast::ExprKind::Identifier(vec![ast::Ident::new(name)]));
                    shard = self.shard.borrow().clone();
                    if shards::is_remote(f) && shard.is_none() && self.behind_address(f)?.0 > 1 {
                        let facts = [shards::NUMBER, shards::COUNT].into_iter();
                        select.projection.extend(facts.filter(|c| schema.column_named(c).is_none()).map(name));
                    }
                    if self.hands_origin_on(f) {
                        select.projection.extend(ORIGIN.into_iter().filter(|c| has_origin_behind(schema, c)).map(name));
                    }
                }
                let bind = || self.for_shard(shard, || self.indirectly(|| self.query(&query, &Rc::default())));
                let mut bound = self.stored_under(&self.settings(), || self.query_of_view(schema, bind))?;
                self.last.set(is_unseen);
                if engine == Engine::GenerateRandom {
                    super::table_function::drop_list(&mut bound);
                }
                let (plan, source) = super::from::subquery_source(bound, None);
                self.declared(plan, source, schema, alias)
            }
            (Engine::Merge, _) => self.merged_table(schema, alias),
            (Engine::Set, _) if !self.members.get() => {
                Err(Error::new(Code::NotImplemented, "Method read is not supported by storage Set"))
            }
            (_, Some(view)) => {
                let target = view.target.as_ref().ok_or_else(|| Error::new(Code::LogicalError, "a view of nothing"))?;
                let unknown = || super::table::unknown_table(self.env, &target.database, &target.name);
                let target = self.table_to_read(&target.database, &target.name).ok_or_else(unknown)?;
                let is_final = self.last.get();
                let table = || {
                    self.last.set(is_final);
                    self.through(schema, || self.catalog_table(&target, None))
                };
                let (plan, source) = match schema.engine {
                    Engine::Distributed => {
                        self.of_shards((shards::of_table(schema), shards::has_key(schema)), table, None)?
                    }
                    _ => table()?,
                };
                if schema.engine == Engine::Buffer {
                    // It takes FINAL, whether its table folds rows or not.
                    self.last.set(false);
                }
                self.declared(plan, source, schema, alias)
            }
            _ => {
                let snapshot = self.env.snapshot(schema.id)?;
                let own = Arc::clone(snapshot.schema());
                let (plan, source) = self.stored_source(snapshot, Arc::clone(&schema.database), alias);
                if let Some(scan) = &source.scan {
                    scan.borrow_mut().most_partitions = MostPartitions::of(schema, &self.settings());
                }
                // The groups hear of a new name later than the catalog.
                let source = Source { name, ..source };
                if schema.engine == Engine::Join {
                    return self.rows_of_join(schema, plan, source);
                }
                let wanted = self.last.get() || self.settings().bool_or("final", false)?;
                if !wanted || own.fold.is_none() {
                    return Ok((plan, source));
                }
                self.last.set(false);
                self.final_source(plan, source, &own)
            }
        }
    }

    pub(super) fn stored_source(
        &self,
        snapshot: Arc<dyn olly_types::port::TableSnapshot>,
        database: Arc<str>,
        alias: Option<String>,
    ) -> (Plan, Source) {
        let schema = Arc::clone(snapshot.schema());
        let scan = Rc::new(RefCell::new(Scan {
            snapshot,
            database: Arc::clone(&database),
            table: Arc::clone(&schema.name),
            columns: Vec::new(),
            is_lookup: false,
            is_merged: false,
            is_cut_by_key: false,
            most_partitions: None,
            settings: self.settings(),
        }));
        self.scans.borrow_mut().push(Rc::clone(&scan));
        let typed = |c: &ColumnDef| self.env.context.stored_type(&c.ty);
        let columns = readable(&schema).map(|c| self.offered(c, typed(c), Target::Stored(c.id))).collect();
        let name = Some((database, Arc::clone(&schema.name)));
        (Plan::Scan(Rc::clone(&scan)), Source { scan: Some(scan), ..Source::new(alias, name, columns) })
    }

    /// Rows in memory as their table.
    pub(super) fn memory_source(
        &self,
        rows: &TableRows,
        alias: Option<String>,
        name: Option<(Arc<str>, Arc<str>)>,
    ) -> Result<(Plan, Source)> {
        let (mut columns, mut cols, mut arrays) = (Vec::new(), Vec::new(), Vec::new());
        for c in readable(&rows.schema) {
            let (id, ty) = (self.fresh(), self.env.context.stored_type(&c.ty));
            columns.push(self.offered(c, ty.clone(), Target::Column(id)));
            if !c.is_stored() {
                continue;
            }
            cols.push(Col { id, ty });
            arrays.push(match rows.columns.iter().find(|(own, _)| *own == c.id) {
                Some((_, array)) => Arc::clone(array),
                None => repeat(&array_of(&[Value::default_of(&c.ty)], &c.ty)?, rows.rows)?,
            });
        }
        let plan = Plan::Values { columns: cols, arrays, rows: rows.rows, counted: Counted::Nothing };
        Ok((plan, Source::new(alias, name, columns)))
    }

    /// A source as the table that stands before it declares it: its columns by name, in its types.
    fn declared(
        &self,
        plan: Plan,
        source: Source,
        schema: &TableSchema,
        alias: Option<String>,
    ) -> Result<(Plan, Source)> {
        let (plan, mut source) = self.in_declared_types(plan, source, schema, alias)?;
        let mut rest = std::mem::take(&mut source.columns);
        for c in readable(schema) {
            let read = rest.iter().position(|s| s.name == c.name).map(|at| rest.remove(at));
            source.columns.extend(match c.default_kind {
                // The table computes it of its own columns when it is asked for, whatever the source has by that name.
                DefaultKind::Alias => Some(self.offered(c, self.env.context.stored_type(&c.ty), Target::Stored(c.id))),
                _ => read,
            });
        }
        source.columns.extend(rest);
        Ok((plan, source))
    }

    /// The columns that such a table reads of the source, and the virtual ones that it hands on.
    fn in_declared_types(
        &self,
        plan: Plan,
        source: Source,
        schema: &TableSchema,
        alias: Option<String>,
    ) -> Result<(Plan, Source)> {
        let name = Some((Arc::clone(&schema.database), Arc::clone(&schema.name)));
        let mut places = Vec::with_capacity(schema.columns.len());
        for c in readable(schema).filter(|c| c.default_kind != DefaultKind::Alias) {
            let place = source.columns.iter().position(|s| s.name == c.name);
            // Its table has lost the column since; the others can be read.
            if place.is_none() && (schema.engine == Engine::MaterializedView || is_read_by_name(schema, c)) {
                continue;
            }
            let place = place.ok_or_else(|| {
                let text = format!("{}.{} has no column {} to read from", schema.database, schema.name, c.name);
                Error::new(Code::ThereIsNoColumn, text)
            })?;
            places.push((place, c));
        }
        let typed = |c: &ColumnDef| self.env.context.stored_type(&c.ty);
        // An ALIAS of the table behind is computed there, where it reads what this table does not.
        let is_left = |i: &usize| places.iter().all(|(place, _)| place != i);
        let left = || source.columns.iter().enumerate().filter(|(i, _)| is_left(i));
        let reads_more = |s: &SourceColumn| match &s.target {
            Target::Alias(text) => left().any(|(_, other)| crate::ddl::reads(text, &other.name)),
            // So is one that expires, or has its default in rows from before it.
            Target::Stored(id) => source.scan.as_ref().is_some_and(|scan| {
                let table = Arc::clone(scan.borrow().snapshot.schema());
                let Some(own) = table.column(*id).filter(|c| c.is_read_by_expression()) else { return false };
                let of_nested = without_default(&table, own);
                let texts = own.ttl.iter().chain(&own.default).chain(&of_nested).map(String::as_str).collect();
                crate::ddl::inputs(&table, texts).iter().any(|input| left().any(|(_, other)| other.name == input.name))
            }),
            _ => false,
        };
        if places.iter().all(|(i, c)| source.columns.get(*i).is_some_and(|s| s.ty == typed(c) && !reads_more(s))) {
            let mut own: Vec<Option<SourceColumn>> = source.columns.into_iter().map(Some).collect();
            let mut columns: Vec<SourceColumn> = places
                .iter()
                .filter_map(|(i, c)| {
                    own.get_mut(*i)?.take().map(|s| SourceColumn { asterisk: self.in_asterisk(c), ..s })
                })
                .collect();
            // A materialized view or Distributed table has the virtual columns of its table, if it has all columns that these may be
            // made of.
            let has = |c: &SourceColumn| is_virtual(&c.name) || readable(schema).any(|own| own.name == c.name);
            let hands_on = matches!(schema.engine, Engine::MaterializedView | Engine::Distributed);
            let is_whole = hands_on && own.iter().flatten().all(has);
            let stays = |c: &SourceColumn| match &*c.name {
                name if ORIGIN.contains(&name) => has_origin_behind(schema, name),
                name => is_whole && !c.asterisk || [shards::NUMBER, shards::COUNT].contains(&name),
            };
            columns.extend(own.into_iter().flatten().filter(stays).map(|c| SourceColumn { asterisk: false, ..c }));
            return Ok((
                plan,
                Source {
                    scan: source.scan,
                    totals: source.totals,
                    folded: source.folded,
                    folded_table: source.folded_table,
                    ..Source::new(alias, name, columns)
                },
            ));
        }
        if source.totals.is_some() {
            return Err(Error::unsupported("WITH TOTALS in a view whose columns have other types"));
        }
        let mut wanted: Vec<(usize, Arc<str>, Type, bool)> =
            places.iter().map(|(i, c)| (*i, Arc::clone(&c.name), typed(c), self.in_asterisk(c))).collect();
        let origin = source.columns.iter().enumerate().filter(|(_, c)| has_origin_behind(schema, &c.name));
        wanted.extend(origin.map(|(i, c)| (i, Arc::clone(&c.name), c.ty.clone(), false)));
        // Of one shard these are constants.
        let of_shard = |(_, c): (usize, &SourceColumn)| {
            let is_one = matches!(c.target, Target::Alias(_)) && [shards::NUMBER, shards::COUNT].contains(&&*c.name);
            let (name, ty, target) = (Arc::clone(&c.name), c.ty.clone(), c.target.clone());
            is_one.then_some(SourceColumn { name, ty, target, asterisk: false })
        };
        let constants: Vec<SourceColumn> = left().filter_map(of_shard).collect();
        let mut scope = Scope::new(Rc::default());
        scope.sources.push(source);
        let (mut exprs, mut columns) = (Vec::with_capacity(wanted.len()), Vec::with_capacity(wanted.len()));
        for (place, name, ty, asterisk) in wanted {
            let id = self.fresh();
            let value = in_range(self.source_column(&mut scope, 0, place)?, &ty, &self.env.context)?;
            exprs.push((Col { id, ty: ty.clone() }, value));
            columns.push(SourceColumn { name, ty, target: Target::Column(id), asterisk });
        }
        columns.extend(constants);
        let plan = Plan::Project { input: plan.into(), exprs };
        Ok((plan, Source::new(alias, name, columns)))
    }

    /// A stored column that came to its table after rows: those from before have what it was, as far as they have that, or else its
    /// default.
    pub(super) fn added<'q>(
        &self,
        scan: &Rc<RefCell<Scan>>,
        schema: &TableSchema,
        column: &ColumnDef,
        table: usize,
        s: &mut Scope<'q>,
    ) -> Result<Expr> {
        let context = &self.env.context;
        let typed = |c: &ColumnDef| context.stored_type(&c.ty);
        let read = |c: &ColumnDef| {
            let id = scan.borrow_mut().column(c.id, Access::Whole, &typed(c), || self.fresh());
            Expr::column(id, typed(c))
        };
        // The column, what it was before, and so on; each with its mark.
        let chain: Vec<_> = schema.lineage(column).map(|c| (c, c.since.and_then(|id| schema.column(id)))).collect();
        let given = matches!(column.default_kind, DefaultKind::Default | DefaultKind::Materialized) && !column.blank;
        let text = if given { column.default.clone() } else { without_default(schema, column) };
        // Where the column has only changed its type, no row is without a value.
        let mut value = match text.as_deref().filter(|_| schema.is_young(column)) {
            Some(text) => cast(self.stored_default(schema, table, &column.name, text, s)?, &typed(column), context)?,
            // What a part without the column gives.
            _ if chain.len() == 1 => return Ok(read(column)),
            _ => Expr::literal(Value::default_of(&column.ty), typed(column)),
        };
        for (i, (c, since)) in chain.iter().enumerate().rev() {
            let (mut own, mut before) = (read(c), *c);
            // As it was converted, one change after the other.
            for (later, _) in chain.iter().take(i).rev().filter(|(later, _)| !later.undone) {
                let ty = typed(later);
                // NULL became what the change said.
                if let Some(text) = before.default.as_ref().filter(|_| own.ty.is_nullable() && !ty.is_nullable()) {
                    let plain = if let Type::LowCardinality(t) = &ty { (**t).clone() } else { ty.clone() };
                    let default = self.stored_expression(table, &column.name, text, s)?;
                    let default = cast(default, &plain, context)?;
                    own = call_named("ifNull", vec![retyped(own, &Type::nullable(plain), context)?, default], context)?;
                }
                own = retyped(own, &ty, context)?;
                before = *later;
            }
            value = match since {
                Some(mark) => call_named("if", vec![read(mark), own, value], context)?,
                None => own,
            };
        }
        if value.ty == typed(column) { Ok(value) } else { cast(value, &typed(column), context) }
    }

    /// A column's default for rows that are stored. What was given for EPHEMERAL columns is gone: they have their own defaults.
    pub(super) fn stored_default(
        &self,
        schema: &TableSchema,
        table: usize,
        column: &str,
        text: &str,
        s: &mut Scope<'_>,
    ) -> Result<Expr> {
        let own = s.sources.get(table).map_or(0, |source| source.columns.len());
        for c in schema.columns.iter().filter(|c| c.default_kind == DefaultKind::Ephemeral) {
            let lacks = |source: &&mut Source| source.columns.iter().all(|other| other.name != c.name);
            let Some(source) = s.sources.get_mut(table).filter(lacks) else { continue };
            // No constant: what fails for it must do so only in rows that need the default.
            let target = Target::Alias(format!("materialize({})", crate::ddl::default_text(c)).into());
            let ty = self.env.context.stored_type(&c.ty);
            source.columns.push(SourceColumn { name: Arc::clone(&c.name), ty, target, asterisk: false });
        }
        let bound = self.as_default(|| self.stored_expression(table, column, text, s));
        if let Some(source) = s.sources.get_mut(table) {
            source.columns.truncate(own);
        }
        bound
    }
}

/// A value in the type that is declared for it. Unlike CAST this takes a time that is out of range for the end of it.
fn in_range(value: Expr, to: &Type, context: &EvalContext) -> Result<Expr> {
    if value.ty == *to || !narrows_times(&value.ty, to) {
        return cast(value, to, context);
    }
    let ty = cast(Expr::column(0, value.ty.clone()), to, context)?.ty;
    super::call::typed_call("__inRange", vec![value], ty, context)
}

/// Whether a value, or a part of it, may be out of the range of the Date or DateTime that it becomes.
fn narrows_times(from: &Type, to: &Type) -> bool {
    match (from.base(), to.base()) {
        (Type::Array(from), Type::Array(to)) => narrows_times(from, to),
        (Type::Map(k, v), Type::Map(key, value)) => narrows_times(k, key) || narrows_times(v, value),
        // Names may put the elements in another order.
        (Type::Tuple(from), Type::Tuple(to)) => from.iter().any(|(_, a)| to.iter().any(|(_, b)| narrows_times(a, b))),
        (from, Type::Date | Type::DateTime(_)) => {
            matches!(from, Type::Date32 | Type::DateTime64(..)) || from.is_integer()
        }
        _ => false,
    }
}

/// A stored value in the type that its column got later: the same for every reader, as if it had been converted then.
fn retyped(value: Expr, to: &Type, context: &EvalContext) -> Result<Expr> {
    // CAST tells whether there is such a conversion.
    let ty = cast(Expr::column(0, value.ty.clone()), to, context)?.ty;
    if ty == value.ty { Ok(value) } else { super::call::typed_call("__retyped", vec![value], ty, context) }
}

/// What rows from before have in a column without a default: one that came to a Nested as many elements as those of its columns that were there.
/// None: what its type has.
fn without_default(schema: &TableSchema, column: &ColumnDef) -> Option<String> {
    use crate::insert::{blank, nested_of};
    if crate::func::filler(&column.ty) != Value::default_of(&column.ty) {
        return Some(blank(&column.ty, None));
    }
    let own = nested_of(column)?;
    // Another type gives a column a new id.
    let came = |c: &ColumnDef| schema.lineage(c).last().map(|first| first.id);
    let other = schema.stored_columns().find(|c| nested_of(c) == Some(own) && came(c) < came(column))?;
    Some(blank(&column.ty, Some(other)))
}

/// The tree of a view's text.
pub fn view_query(text: &str) -> Result<ast::Query> {
    view_query_with(text, ParseOptions::stored())
}

/// The tree of a view's query, with the meanings that it had when it was written.
pub(crate) fn query_of(view: &TableSchema) -> Result<ast::Query> {
    let own = view.view.as_deref().ok_or_else(|| Error::new(Code::LogicalError, "a view without a query"))?;
    view_query_with(&own.query, ParseOptions::of_view(own))
}

/// The same with more columns behind those of its list: those that the `*` of a table function does not show, as far as they are
/// still there.
fn query_with_columns<'c>(view: &TableSchema, more: impl Iterator<Item = &'c ColumnDef>) -> Result<ast::Query> {
    let mut query = query_of(view)?;
    if let ast::Query::Select(select) = &mut query {
        for c in more {
            let pattern = ast::ColumnsPattern::Regex(format!("^{}$", regex::escape(&c.name)).into_bytes());
            let matcher = ast::ColumnsMatcher { qualifier: Vec::new(), pattern, transformers: Vec::new() };
            select.projection.push(ast::Expr::bare(ast::ExprKind::Columns(Box::new(matcher))));
        }
    }
    Ok(query)
}

pub(crate) fn view_query_with(text: &str, options: ParseOptions<'_>) -> Result<ast::Query> {
    let parsed = parse_statement(text.as_bytes(), options)
        .map_err(|e| Error::new(e.error_code(), format!("the query of a view: {e}")))?;
    match parsed.kind {
        ast::StatementKind::Query(query) => Ok(query),
        _ => Err(Error::new(Code::LogicalError, "the query of a view is none")),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_view_of_an_earlier_build_is_parsed() {
        let text = "SELECT 1 FROM a ALL CROSS JOIN b";
        assert!(view_query(text).is_ok());
        assert!(view_query_with(text, ParseOptions::default()).is_err());
    }
}
