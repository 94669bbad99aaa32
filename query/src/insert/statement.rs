//! INSERT: which columns, and where the rows come from.

use super::ValuesInput;
use super::views::{Way, way_to_rows};
use super::write::{Destination, GATHER_BYTES, GATHER_ROWS, TableSink, Writer};
use crate::bind::table::find_table;
use crate::engine::execute::{Outcome, readonly, stream, with_binder};
use crate::engine::{Block, BlockSink, BlockSource, Used};
use crate::exec::QueryEnv;
use crate::func::{EvalContext, NamePattern, those_that};
use crate::sql::ast::{self, InsertColumns, InsertSource, InsertTarget};
use crate::sql::lexer::{Lexer, TokenKind};
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::{Code, DefaultKind, Error, Result, TableId, Type};
use std::ops::Range;
use std::rc::Rc;
use std::sync::Arc;

/// An INSERT that waits for its rows.
pub struct Pending {
    pub columns: Vec<(String, Type)>,
    pub table: Option<Arc<TableSchema>>,
    pub format: Option<String>,
    pub inline: Option<Range<usize>>,
    pub sink: Box<dyn BlockSink>,
}

/// The columns an INSERT names, or all that can be inserted into.
pub fn target_columns(
    schema: &TableSchema,
    columns: &InsertColumns,
    context: &EvalContext,
) -> Result<Vec<(String, Type)>> {
    let all = || schema.columns.iter().filter(|c| c.insertable());
    match columns {
        InsertColumns::All => {
            Ok(all().filter(|c| c.in_asterisk()).map(|c| (c.name.to_string(), c.ty.clone())).collect())
        }
        InsertColumns::List(names) => {
            let mut out: Vec<(String, Type)> = Vec::with_capacity(names.len());
            for n in names {
                // An ALIAS is no column of the table here.
                let named = |name: &str| schema.column_named(name).filter(|c| c.default_kind != DefaultKind::Alias);
                let bare = without_table(schema, &n.value).filter(|_| !n.quoted);
                let Some(def) = bare.and_then(named).or_else(|| named(&n.value)) else {
                    let known = all().map(|c| &*c.name);
                    let near = olly_types::near::column_hint(&n.value, known);
                    let text = format!("No such column {} in table {}.{}{near}", n.value, schema.database, schema.name);
                    let code = if bare.is_some() { Code::UnknownIdentifier } else { Code::NoSuchColumnInTable };
                    return Err(Error::new(code, text));
                };
                if !def.insertable() {
                    let text = format!(
                        "Cannot insert column {}, because it is {} column",
                        n.value,
                        def.default_kind.keyword()
                    );
                    return Err(Error::new(Code::IllegalColumn, text));
                }
                if out.iter().any(|(o, _)| **o == *def.name) {
                    return Err(Error::new(
                        Code::DuplicateColumn,
                        format!("Column {} specified more than once", n.value),
                    ));
                }
                out.push((def.name.to_string(), def.ty.clone()));
            }
            Ok(out)
        }
        InsertColumns::Matchers(list) => {
            let mut names = Vec::new();
            for e in list {
                // What a matcher has found is a column's whole name, whatever it begins with.
                let quoted = match &e.kind {
                    ast::ExprKind::Identifier(parts) => matches!(parts.as_slice(), [whole] if whole.quoted),
                    _ => true,
                };
                names.extend(
                    matched(schema, e, context)?.into_iter().map(|name| ast::Ident { quoted, ..ast::Ident::new(name) }),
                );
            }
            if names.is_empty() {
                return Err(Error::new(Code::EmptyListOfColumnsPassed, "Empty list of columns to insert"));
            }
            target_columns(schema, &InsertColumns::List(names), context)
        }
    }
}

/// What is left of `t.x` or `db.t.x`, where that is this table.
fn without_table<'n>(schema: &TableSchema, name: &'n str) -> Option<&'n str> {
    let behind = |name: &'n str, part: &str| name.strip_prefix(part)?.strip_prefix('.');
    behind(name, &schema.database).and_then(|rest| behind(rest, &schema.name)).or_else(|| behind(name, &schema.name))
}

/// The names for which an item among the columns of an INSERT stands.
fn matched(schema: &TableSchema, e: &ast::Expr, context: &EvalContext) -> Result<Vec<String>> {
    let dotted = |parts: &[ast::Ident]| parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join(".");
    let (qualifier, pattern, transformers) = match &e.kind {
        ast::ExprKind::Asterisk(star) => (&star.qualifier, None, &star.transformers),
        ast::ExprKind::Columns(matcher) => (&matcher.qualifier, Some(&matcher.pattern), &matcher.transformers),
        _ => return Ok(vec![crate::sql::column_name(e)]),
    };
    if !qualifier.is_empty() && without_table(schema, &format!("{}.*", dotted(qualifier))) != Some("*") {
        let text = format!("Unknown qualified identifier: {}", dotted(qualifier));
        return Err(Error::new(Code::UnknownIdentifier, text));
    }
    let mut names: Vec<String> = match pattern {
        Some(ast::ColumnsPattern::List(list)) => list.iter().map(crate::sql::column_name).collect(),
        _ => target_columns(schema, &InsertColumns::All, context)?.into_iter().map(|(name, _)| name).collect(),
    };
    if let Some(ast::ColumnsPattern::Regex(pattern)) = pattern {
        let pattern = NamePattern::new(pattern, context)?;
        names = those_that(names, |name| pattern.finds(name))?;
    }
    for transformer in transformers {
        match transformer {
            ast::Transformer::Except { strict, columns } => {
                if let Some(missing) = columns.iter().find(|c| *strict && !names.contains(&c.value)) {
                    let text = format!("Columns transformer EXCEPT expects following column(s): {}", missing.value);
                    return Err(Error::new(Code::NoSuchColumnInTable, text));
                }
                names.retain(|name| columns.iter().all(|c| c.value != *name));
            }
            ast::Transformer::ExceptRegex { pattern } => {
                let pattern = NamePattern::new(pattern, context)?;
                names = those_that(names, |name| Ok(!pattern.finds(name)?))?;
            }
            _ => return Err(Error::unsupported("a transformer other than EXCEPT in INSERT's columns")),
        }
    }
    Ok(names)
}

/// The table that takes the rows of an INSERT by name.
fn table(env: &Arc<QueryEnv>, name: &ast::TableName) -> Result<Destination> {
    if name.database.as_ref().is_some_and(|d| d.value.eq_ignore_ascii_case("system")) {
        return Err(Error::new(Code::TableIsReadOnly, "Tables of database system cannot be inserted into"));
    }
    crate::bind::table::is_not_external(env, name)?;
    let database = name.database.as_ref().map(|d| d.value.as_str());
    let temporary = if database.is_none() { env.session.temporary(&name.name.value) } else { None };
    let of_session = temporary.is_some();
    let named = match temporary {
        Some(rows) => rows.schema,
        None => {
            readonly(env, "INSERT query")?;
            find_table(env, database, &name.name.value)?
        }
    };
    if !of_session && !crate::ddl::create::is_unfinished(&named.name) {
        env.counters.uses(&named.database, &named.name);
    }
    if matches!(named.engine, Engine::View | Engine::Dictionary | Engine::DictionaryTable | Engine::Merge)
        || named.engine.is_function() && named.target().is_none()
    {
        return Err(super::views::not_written(named.engine));
    }
    let Way { target: schema, fronts, completing, is_buffered } = way_to_rows(env, &named)?;
    // The rows are in the store, where no INSERT takes any away.
    if schema.engine == Engine::File && env.settings.bool_or("engine_file_truncate_on_insert", false)? {
        let totals = env.shared.snapshots.totals(env.session.tenant.tenant, schema.id);
        if of_session || totals.is_none_or(|(rows, _)| rows > 0) {
            return Err(Error::unsupported("setting engine_file_truncate_on_insert for a File table with rows"));
        }
    }
    // The names of a replicated table have one definition.
    let has_own = super::views::is_front(&named) || named.engine == Engine::MaterializedView;
    let named = if has_own { named } else { Arc::clone(&schema) };
    Ok(Destination { named, schema, fronts, completing, is_buffered, temporary: of_session })
}

/// What a table function takes rows as: a table that is in no catalog.
fn function(env: &Arc<QueryEnv>, f: &ast::FunctionCall, source: &InsertSource) -> Result<Arc<TableSchema>> {
    if f.name != "null" {
        return Err(Error::unsupported(format!("INSERT INTO FUNCTION {}", f.name)));
    }
    let columns = match (with_binder(env, |binder| binder.structure_of_null(f))?, source) {
        (Some(columns), _) => columns,
        (None, InsertSource::Query(q)) => {
            let bound = with_binder(env, |b| b.query(q, &Rc::default()))?;
            bound.columns.into_iter().map(|c| (c.name, c.ty)).collect()
        }
        (None, _) => vec![("dummy".to_string(), Type::UInt8)],
    };
    let columns = columns.into_iter().zip(1..).map(|((name, ty), id)| ColumnDef::plain(id, &name, ty)).collect();
    let table = TableSchema::plain(TableId(0), "null", columns);
    Ok(Arc::new(TableSchema { engine: Engine::Null, database: "".into(), ..table }))
}

/// The table with its MATERIALIZED columns as such that take what an INSERT gives for them.
pub(crate) fn with_computed(schema: &TableSchema) -> TableSchema {
    let mut schema = schema.clone();
    for c in schema.columns.iter_mut().filter(|c| c.default_kind == DefaultKind::Materialized) {
        c.default_kind = DefaultKind::Default;
    }
    schema
}

/// A materialized view as the table for which a format is read, where that gives fields that are left out other defaults than the
/// `next` one would. It hands on these `columns` alone: the others get the defaults of that one.
fn read_for_view(view: &TableSchema, next: &TableSchema, columns: &[(String, Type)]) -> Option<Arc<TableSchema>> {
    if view.engine != Engine::MaterializedView || view.view.as_ref()?.inner_engine.is_some() {
        return None;
    }
    let mut differs = false;
    let mut front = view.clone();
    for c in front.columns.iter_mut().filter(|c| c.default_kind != DefaultKind::Alias) {
        if columns.iter().any(|(name, _)| **name == *c.name) {
            // One that it does not take is an error there.
            differs |= next.column_named(&c.name).filter(|own| own.insertable())?.default != c.default;
            c.default_kind = DefaultKind::Default;
        } else {
            c.default_kind = DefaultKind::Ephemeral;
        }
    }
    differs.then(|| Arc::new(front))
}

/// 48 where one of these `columns` is EPHEMERAL, and a column that is computed behind a Buffer table reads it: ClickHouse loses the
/// value on the way, and computes by the default. So does a table that completes the rows here.
fn needs_no_lost_value(to: &Destination, columns: &[(String, Type)]) -> Result<()> {
    if !to.is_buffered || !to.completing.is_empty() {
        return Ok(());
    }
    let is_given =
        |c: &ColumnDef| c.default_kind == DefaultKind::Ephemeral && columns.iter().any(|(name, _)| **name == *c.name);
    if !to.schema.columns.iter().any(is_given) {
        return Ok(());
    }
    let arrives = |c: &ColumnDef| to.named.column_named(&c.name).is_some_and(ColumnDef::in_asterisk);
    let computed = to.schema.declared_stored().filter(|c| !arrives(c)).filter_map(|c| c.default.as_deref());
    let read = crate::ddl::inputs_beside(&to.schema, computed.collect(), arrives);
    read.into_iter().find(|c| is_given(c)).map_or(Ok(()), |c| {
        let what = format!("a value for the EPHEMERAL column {}, which is read behind a Buffer table,", c.name);
        Err(Error::unsupported(what))
    })
}

/// Runs or prepares an INSERT. `cut`: there is more data than `sql` holds, so none of it is read here.
pub fn statement(env: &Arc<QueryEnv>, insert: &ast::Insert, sql: &[u8], cut: bool) -> Result<Outcome> {
    // Of a table this is asked once it is known to be none of the session's.
    if let InsertTarget::Function(f) = &insert.target {
        readonly(env, "INSERT query")?;
        if crate::bind::TABLE_FUNCTIONS.contains(&f.name.as_str()) {
            env.counters.used.note(Used::TableFunction, &f.name);
        }
    }
    if matches!(insert.source, InsertSource::Infile { .. }) && !env.context.client.is_native() {
        return Err(Error::unsupported("FROM INFILE other than by clickhouse-client, which reads the file,"));
    }
    if insert.partition_by.is_some() {
        return Err(Error::unsupported("INSERT … PARTITION BY"));
    }
    let to = match &insert.target {
        InsertTarget::Table(name) => table(env, name)?,
        InsertTarget::Function(f) if matches!(f.name.as_str(), "remote" | "cluster" | "clusterAllReplicas") => {
            table(env, &with_binder(env, |b| b.written_by(f))?)?
        }
        InsertTarget::Function(f) if f.name == "file" => super::file::table(env, f, &insert.source)?.into(),
        InsertTarget::Function(f) => function(env, f, &insert.source)?.into(),
    };
    let open = env.settings.bool_or("insert_allow_materialized_columns", false)?;
    let opened = |table: &Arc<TableSchema>| if open { Arc::new(with_computed(table)) } else { Arc::clone(table) };
    let named = opened(&to.named);
    let listed = matches!(insert.columns, InsertColumns::List(_));
    let columns = target_columns(if listed { &named } else { &to.named }, &insert.columns, &env.context)?;
    needs_no_lost_value(&to, &columns)?;
    // A session's table is in memory, where a full disk and merges are no hindrance.
    if !to.temporary {
        env.shared.proposer.patient_admission()?;
    }
    if let Some(through) = &insert.through {
        return super::input::pending(env, insert, through);
    }
    let query: Option<&ast::Query> = if let InsertSource::Query(q) = &insert.source { Some(q) } else { None };
    // A Buffer table writes its rows by the server's settings.
    let buffer = to.completing.iter().position(|t| t.engine == Engine::Buffer);
    let on_the_way = |(at, table): (usize, &Arc<TableSchema>)| {
        if buffer.is_some_and(|buffer| buffer < at) { Arc::clone(table) } else { opened(table) }
    };
    let schema = on_the_way((to.completing.len(), &to.schema));
    let mut completing: Vec<Arc<TableSchema>> = to.completing.iter().enumerate().map(on_the_way).collect();
    if query.is_none()
        && let Some(view) = read_for_view(&named, completing.first().unwrap_or(&schema), &columns)
    {
        completing.insert(0, view);
    }
    let to = Destination { schema: Arc::clone(&schema), completing, ..to };
    let mut writer = Writer::new(Arc::clone(env), to, query)?;
    if let InsertTarget::Function(f) = &insert.target
        && f.name == "file"
    {
        writer.file = Some(super::file::FileSink::open(env, f, &schema)?);
    }
    let pending = |data: Option<(&str, ast::Span)>, writer: Writer| -> Result<Outcome> {
        let sink = Box::new(TableSink::new(writer, columns.clone())?);
        let inline = data.map(|(_, span)| span.start as usize..span.end.max(span.start) as usize);
        let format = data.map(|(format, _)| format.to_string());
        Ok(Outcome::Insert(Pending { columns: columns.clone(), table: Some(Arc::clone(&named)), format, inline, sink }))
    };
    match &insert.source {
        InsertSource::Infile { .. } => pending(None, writer),
        InsertSource::Values { data } => {
            let text = data.text(sql);
            if !cut && has_no_rows(text) {
                return pending(Some(("Values", ast::Span::new(sql.len(), sql.len()))), writer);
            }
            if cut || env.settings.input_format().is_some() {
                return pending(Some(("Values", *data)), writer);
            }
            with_values(env, TableSink::new(writer, columns.clone())?, &columns, text)
        }
        InsertSource::Format { name, data } => pending(Some((&name.value, *data)), writer),
        InsertSource::Query(q) => select(env, &mut writer, &columns, q),
    }
}

/// Whether only comments and semicolons follow VALUES: a client of the native protocol then sends its rows as blocks.
fn has_no_rows(text: &[u8]) -> bool {
    let mut lexer = Lexer::new(text, 0, 0);
    let mut kinds = std::iter::repeat_with(|| lexer.next_token().kind);
    kinds.find(|kind| *kind != TokenKind::Semicolon) == Some(TokenKind::End)
}

fn with_values(env: &Arc<QueryEnv>, mut sink: TableSink, columns: &[(String, Type)], text: &[u8]) -> Result<Outcome> {
    let mut own = env.settings.changed().filter(|(name, _)| name.starts_with("input_format_values_"));
    own.try_for_each(|(name, value)| crate::settings::check_for_formats(name, value))?;
    env.counters.used.note(Used::Format, "Values");
    let mut input = ValuesInput::new(env, columns)?;
    input.push(text);
    while let Some(given) = input.block(true)? {
        env.shared.runtime.block_on(sink.write(given))?;
    }
    env.shared.runtime.block_on(sink.finish())?;
    Ok(Outcome::Done)
}

fn select(env: &Arc<QueryEnv>, writer: &mut Writer, columns: &[(String, Type)], q: &ast::Query) -> Result<Outcome> {
    // One thread gives the rows in the same order again, and so the same blocks.
    let env = &if writer.deduplicates() { Arc::new(env.on_one_thread()?) } else { Arc::clone(env) };
    let (bound, reads_tables) = with_binder(env, |binder| {
        let mut q = q.clone();
        binder.written_file.set(writer.file.as_ref().and_then(|file| file.look()));
        super::structure::give(binder, &mut q, writer.table(), columns)?;
        let bound = binder.query(&q, &Rc::default())?;
        Ok((bound, !binder.scans.borrow().is_empty()))
    })?;
    // A table gives other blocks than in ClickHouse, and a token alone knows only an INSERT of one block again.
    let (enough_rows, enough_bytes) =
        if reads_tables || writer.deduplicates() { (GATHER_ROWS, GATHER_BYTES) } else { enough(env)? };
    if bound.columns.len() != columns.len() {
        let text = format!(
            "Number of columns doesn't match: the table takes {}, the query gives {}",
            columns.len(),
            bound.columns.len()
        );
        return Err(Error::new(Code::TupleSizeMismatch, text));
    }
    writer.takes_nulls(env.settings.bool_or("insert_null_as_default", true)?);
    let (header, mut source) = stream(env, bound)?;
    env.shared.runtime.clone().block_on(async {
        let mut sink_rows: Vec<Block> = Vec::new();
        let mut rows = 0;
        let mut held = env.memory.reserve(0)?;
        while let Some(mut block) = source.next().await? {
            for ((name, _, _), (target, _)) in block.columns.iter_mut().zip(columns) {
                name.clone_from(target);
            }
            rows += block.rows;
            held.grow(block.columns.iter().map(|(_, _, a)| olly_types::batch::value_bytes(a)).sum())?;
            sink_rows.push(block);
            if rows >= enough_rows || held.bytes() >= enough_bytes {
                rows = 0;
                writer.goes_on();
                write_all(writer, &mut sink_rows).await?;
                held.resize(0)?;
            }
        }
        write_all(writer, &mut sink_rows).await
    })?;
    // As in ClickHouse, what would fail for any row fails without rows too.
    if writer.written().0 == 0 {
        header.iter().zip(columns).try_for_each(|(given, (name, _))| writer.converts(&given.ty, name))?;
    }
    writer.end()?;
    Ok(Outcome::Done)
}

/// The rows, and the bytes, from which on a query's blocks are written as one. Settings can only make them fewer. 0 leaves it to
/// the other setting; where both are, no blocks are joined.
fn enough(env: &QueryEnv) -> Result<(usize, u64)> {
    let rows = env.settings.u64_or("min_insert_block_size_rows", GATHER_ROWS as u64)?;
    let bytes = env.settings.u64_or("min_insert_block_size_bytes", GATHER_BYTES)?;
    let within = |own: u64, most: u64| if own == 0 && (rows, bytes) != (0, 0) { most } else { own.min(most) };
    Ok((within(rows, GATHER_ROWS as u64) as usize, within(bytes, GATHER_BYTES)))
}

async fn write_all(writer: &mut Writer, blocks: &mut Vec<Block>) -> Result<()> {
    if let Some(block) = Block::joined(std::mem::take(blocks))? {
        writer.write(block.into()).await?;
    }
    Ok(())
}
