//! OPTIMIZE: rows of equal key as merges of all parts would leave them, and without repeated rows. Parts are merged as they come, so
//! what is left to do for other tables is what ClickHouse's merges do besides: defaults are stored, and what has expired goes.
//!
//! Invariant: rows that others were made of go with the command that brings these.

use super::changes::Changes;
use super::expire::expire;
use super::mixed::Mixed;
use super::mutate::{Meant, changeable, meant, settled, snapshot_of_step};
use super::older_rows::store_older;
use super::readers::in_declared_key;
use super::tenants::for_each_tenant;
use super::ttl::Occasion;
use crate::bind::changed::Readers;
use crate::bind::table::find_any_table;
use crate::engine::execute::{Outcome, with_binder};
use crate::exec::{QueryEnv, run};
use crate::sql::display::{format_expr, quoted_ident};
use crate::sql::{ast, expression_of};
use arrow::array::{AsArray, BooleanArray, RecordBatch};
use arrow::datatypes::UInt64Type;
use olly_types::partition::Partitions;
use olly_types::port::{Merges, Settled, Verify};
use olly_types::rows::Place;
use olly_types::schema::{ColumnDef, Engine, Folding, TableSchema};
use olly_types::{Code, ColumnId, Error, Result};
use std::collections::HashSet;
use std::sync::Arc;

pub(super) fn optimize(env: &Arc<QueryEnv>, o: &ast::Optimize) -> Result<Outcome> {
    if o.name.database.is_none()
        && let Some(rows) = env.session.temporary(&o.name.name.value)
        && rows.schema.engine.is_merge_tree()
    {
        super::columns::refuse(!o.dry_run.is_empty(), "OPTIMIZE … DRY RUN of a temporary table")?;
        let changes = o.deduplicate || !super::ttl::all(&rows.schema).is_empty();
        super::columns::refuse(changes, "OPTIMIZE of a temporary table with DEDUPLICATE or a TTL")?;
        return Ok(Outcome::Done);
    }
    let table = find_any_table(env, &o.name)?;
    if !o.dry_run.is_empty() {
        can_run_dry(env, &table, o)?;
    }
    let engine = super::inner_of(&*env.shared.catalog, &table).map_or(table.engine, |inner| inner.engine);
    // ClickHouse only flushes a Buffer table, and packs the memory of a Join table anew.
    let asks_more = o.is_final || o.deduplicate || o.cleanup || o.partition.is_some();
    if matches!(engine, Engine::Buffer | Engine::Join) && !asks_more {
        return Ok(Outcome::Done);
    }
    if !engine.is_merge_tree() && engine != Engine::MaterializedView {
        let text = format!("Method optimize is not supported by storage {}", engine.name());
        return Err(Error::new(Code::NotImplemented, text));
    }
    let own = changeable(env, &table)?;
    if o.cleanup && o.dry_run.is_empty() && !matches!(own.engine.folding(), Some(Folding::Replacing)) {
        let text = "Cannot OPTIMIZE with CLEANUP table: only ReplacingMergeTree can be CLEANUP";
        return Err(Error::new(Code::CannotAssignOptimize, text));
    }
    if o.cleanup && !own.is_on("allow_experimental_replacing_merge_with_cleanup") {
        return Err(Error::new(Code::SupportIsDisabled, "Experimental merges with CLEANUP are not allowed"));
    }
    let partition = meant(env, &own, &o.partition)?;
    // What merges make of rows does not depend on who asks for them.
    let (statement, mut server) = (env, env.as_of_server()?);
    server.parameters.clone_from(&statement.parameters);
    let env = &Arc::new(server);
    let by = o.deduplicate.then_some(o.deduplicate_by.as_slice());
    let deduplicates = same_by(env, &own, by)?.is_some();
    if !o.dry_run.is_empty() {
        return Ok(Outcome::Done);
    }
    if o.deduplicate {
        super::guards::deduplication(&own)?;
    }
    let which = match (&o.partition, &partition.by_id) {
        (None, _) => Partitions::All,
        (_, Some(by_id)) => by_id.clone(),
        _ => super::which::of_values(&partition.values)?,
    };
    if o.is_final {
        undamaged(env, &own, &which)?;
    }
    let merges = o.is_final || has_parts_to_merge(env, &own);
    // Rows that folding takes away count too.
    let mixed = if merges { Mixed::of(env, &own, &partition)? } else { Mixed::default() };
    // First, as in ClickHouse: a row that has expired still replaces or cancels earlier ones. And rows that are written anew lose
    // their places, by which the first of repeated ones is told.
    if deduplicates || own.fold.is_some() {
        settled(env, &own, |settled| {
            let is_folded = fold(env, &own, &partition, by, (!o.cleanup).then_some(settled))?.is_some();
            Ok(is_folded && (!o.cleanup || clean_up(env, &own, &partition, settled)?))
        })?;
    }
    if merges {
        mixed.store(env, &own)?;
        store_older(env, &own, &partition)?;
    }
    if o.is_final && !env.shared.proposer.are_stopped(own.id, Merges::OfTtl) {
        for_each_tenant(env, &own, |env| expire(env, &own, &partition, Occasion::Optimize))?;
    }
    done(statement, &own, &which, o.is_final)
}

/// Reads the parts through, as a merge of them all would: the error names the first that is damaged.
fn undamaged(env: &QueryEnv, table: &TableSchema, which: &Partitions) -> Result<()> {
    let tenant = env.session.tenant.tenant;
    let parts = env.shared.snapshots.parts_of(table.id).into_iter();
    let own = parts.filter(|p| p.tenant.is_none_or(|t| t == tenant));
    // Nobody knows the partition of one that is lost.
    for part in own.filter(|p| p.lost || which.has(&p.partition, p.id)) {
        env.cancel.check()?;
        env.shared.snapshots.verify_part(part.id, Verify::Checksums)?;
    }
    Ok(())
}

/// `DRY RUN PARTS`, a merge whose result is thrown away, tells only whether these parts could be merged.
fn can_run_dry(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, o: &ast::Optimize) -> Result<()> {
    let bad = |what: &str| Err(Error::new(Code::BadArguments, format!("OPTIMIZE DRY RUN {what}")));
    if !table.engine.is_merge_tree() {
        return bad("is only supported for MergeTree family tables");
    }
    if o.is_final || o.partition.is_some() {
        return bad("is incompatible with FINAL and PARTITION");
    }
    let id = changeable(env, table)?.id;
    // Names and partitions, as `system.parts` has them.
    let parts: Vec<(String, String)> = match env.shown_parts(id) {
        Some(shown) => shown.iter().map(|p| (p.name(), p.rows.partition.to_string())).collect(),
        None => {
            let own = env.shared.snapshots.parts_of(id).into_iter();
            own.map(|p| (p.id.to_string(), p.partition)).collect()
        }
    };
    let mut partitions = HashSet::new();
    for name in o.dry_run.iter().map(|name| String::from_utf8_lossy(name)) {
        let Some((_, partition)) = parts.iter().find(|(own, _)| *own == name) else {
            let code = if name.split('_').count() < 4 { Code::BadDataPartName } else { Code::NoSuchDataPart };
            return Err(Error::new(code, format!("Part {name} not found in table {}", table.table_ref())));
        };
        partitions.insert(partition);
    }
    if partitions.len() > 1 { bad("takes parts of one partition") } else { Ok(()) }
}

/// Whether ClickHouse may have several parts of one partition.
fn has_parts_to_merge(env: &QueryEnv, table: &TableSchema) -> bool {
    let mut seen = HashSet::new();
    env.shown_parts(table.id).is_none_or(|parts| parts.into_iter().any(|p| !seen.insert(p.rows.partition)))
}

/// Notes what became of the table's parts.
fn done(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, which: &Partitions, is_final: bool) -> Result<Outcome> {
    crate::exec::merged::note(env, table);
    let count = || env.shown_parts(table.id).map(|parts| parts.len());
    let before = count();
    env.shared.parts.joined(env.session.tenant.tenant, table.id, which, is_final, &crate::engine::default_codec(table));
    let same = before.is_some() && before == count() && (!is_final || before == Some(0));
    if same && env.settings.bool_or("optimize_throw_if_noop", false)? {
        let text = "Cannot OPTIMIZE table: There are no parts that can be merged.";
        return Err(Error::new(Code::CannotAssignOptimize, text));
    }
    super::partition::recount(env, table);
    Ok(Outcome::Done)
}

/// The columns of `DEDUPLICATE BY`, where that takes rows which folding leaves.
fn same_by(env: &Arc<QueryEnv>, table: &TableSchema, by: Option<&[ast::Expr]>) -> Result<Option<Vec<ColumnId>>> {
    by.map_or(Ok(None), |by| beyond_folding(table, compared(env, table, by)?))
}

/// Columns by which rows are told to be the same.
fn compared(env: &Arc<QueryEnv>, table: &TableSchema, by: &[ast::Expr]) -> Result<Vec<ColumnId>> {
    let shown = || table.declared_stored();
    if by.is_empty() {
        return Ok(shown().map(|c| c.id).collect());
    }
    let mut written = Vec::new();
    for e in by {
        written.extend(names_written(e).ok_or_else(|| {
            let text = format!(
                "Syntax error: DEDUPLICATE BY takes names of columns, * and COLUMNS(…) with EXCEPT, not {}",
                format_expr(e)
            );
            Error::new(Code::SyntaxError, text)
        })?);
    }
    let mut names = Vec::new();
    for e in by {
        let own = with_binder(env, |b| b.named_columns(table, std::slice::from_ref(e))).map_err(|e| match e.code {
            Code::UnknownIdentifier => Error::new(Code::NoSuchColumnInTable, e.message),
            _ => e,
        })?;
        // Here a pattern picks among the columns that `*` has.
        let is_pattern =
            matches!(&e.kind, ast::ExprKind::Columns(some) if matches!(some.pattern, ast::ColumnsPattern::Regex(_)));
        names.extend(
            own.into_iter().filter(|name| !is_pattern || table.column_named(name).is_some_and(ColumnDef::insertable)),
        );
    }
    if names.is_empty() {
        return Err(Error::new(Code::EmptyListOfColumnsQueried, "DEDUPLICATE BY matches no column of the table"));
    }
    // Without it more rows would be equal than were meant.
    if let Some(other) = written.into_iter().find(|name| shown().all(|c| *c.name != **name)) {
        let code =
            if table.column_named(&other).is_some() { Code::NoSuchColumnInTable } else { Code::NotFoundColumnInBlock };
        return Err(Error::new(code, format!("DEDUPLICATE BY takes whole stored columns, and {other} is none")));
    }
    let mut seen = HashSet::new();
    if let Some(twice) = names.iter().find(|name| !seen.insert(*name)) {
        return Err(Error::new(Code::BadArguments, format!("Column {twice} queried more than once")));
    }
    let found: Vec<ColumnId> = shown().filter(|c| names.iter().any(|n| **n == *c.name)).map(|c| c.id).collect();
    let is_key = |c: &ColumnDef| in_declared_key(table, c) || table.folding_key().contains(&c.id);
    if let Some(key) = shown().find(|c| !found.contains(&c.id) && is_key(c)) {
        let text = format!(
            "DEDUPLICATE BY expression must include all columns used in table's ORDER BY, PRIMARY KEY, or PARTITION BY but '{}' is missing",
            key.name
        );
        return Err(Error::new(Code::ThereIsNoColumn, text));
    }
    Ok(found)
}

/// The names in an element of `DEDUPLICATE BY`; None where it is more than a choice of columns.
fn names_written(e: &ast::Expr) -> Option<Vec<String>> {
    let only_picks = |qualifier: &[ast::Ident], all: &[ast::Transformer]| {
        qualifier.is_empty()
            && all.iter().all(|t| matches!(t, ast::Transformer::Except { .. } | ast::Transformer::ExceptRegex { .. }))
    };
    match &e.kind {
        _ if e.alias.is_some() || e.parenthesized => None,
        ast::ExprKind::Identifier(parts) if parts.len() == 1 => Some(vec![crate::sql::column_name(e)]),
        ast::ExprKind::Asterisk(all) => only_picks(&all.qualifier, &all.transformers).then(Vec::new),
        ast::ExprKind::Columns(some) => only_picks(&some.qualifier, &some.transformers).then(|| match &some.pattern {
            ast::ColumnsPattern::List(list) => list.iter().map(crate::sql::column_name).collect(),
            ast::ColumnsPattern::Regex(_) => Vec::new(),
        }),
        _ => None,
    }
}

/// `by`, where folding can leave rows that are equal there. It comes first in ClickHouse: equal rows of a sum are not repeated ones.
fn beyond_folding(table: &TableSchema, by: Vec<ColumnId>) -> Result<Option<Vec<ColumnId>>> {
    let Some((folding, fold)) = table.engine.folding().zip(table.fold.as_deref()) else { return Ok(Some(by)) };
    let by_sign = by.iter().filter_map(|id| table.column(*id)).any(|c| fold.sign.as_ref() == Some(&c.name));
    match folding {
        _ if folding.makes_rows() && table.sort_key.is_empty() => Ok(Some(by)),
        Folding::Collapsing if !by_sign => {
            Err(Error::unsupported("DEDUPLICATE BY without the sign of a CollapsingMergeTree"))
        }
        Folding::VersionedCollapsing => Err(Error::unsupported("DEDUPLICATE of a VersionedCollapsingMergeTree")),
        _ => Ok(None),
    }
}

/// Folds the rows in parts, which the caller has settled; `last`: for no later step. By how many they are fewer; None: a part was
/// dropped meanwhile.
pub(super) fn fold(
    env: &Arc<QueryEnv>,
    table: &TableSchema,
    partition: &Meant,
    by: Option<&[ast::Expr]>,
    last: Option<&dyn Settled>,
) -> Result<Option<u64>> {
    let (changes, schema, stored) = folded(env, table, partition, by, last)?;
    let fewer = changes.fewer();
    let done = changes.propose(env, &schema, &stored, true)?;
    env.renew();
    Ok(done.then_some(fewer))
}

/// What folding changes; the table as it is by now, and the columns of the rows that come.
fn folded(
    env: &Arc<QueryEnv>,
    table: &TableSchema,
    partition: &Meant,
    by: Option<&[ast::Expr]>,
    last: Option<&dyn Settled>,
) -> Result<(Changes, Arc<TableSchema>, Vec<ColumnId>)> {
    env.renew();
    // All rows go but those that are left as they are.
    let mut changes = Changes::new(env, table, partition.by_id.as_ref())?;
    // Rows may differ in a column that has come while the statement waited for its turn.
    let now = snapshot_of_step(env, table, last)?;
    let by = same_by(env, &now, by)?;
    let all = with_binder(env, |b| b.all_places(table, &partition.values))?;
    run::feed(env, all, &mut |batch| changes.add(&batch).map(|()| true))?;
    let left = with_binder(env, |b| b.unhidden(|| b.remaining(table, &partition.values, by.as_deref())))?;
    changes.bring(env, &left.schema, &left.stored);
    run::feed(env, left.bound, &mut |batch| stays(&mut changes, &batch).map(|()| true))?;
    Ok((changes, left.schema, left.stored))
}

/// Takes the rows away that are marked as deleted, from parts that were folded. False: others have come or gone since, and nothing was
/// changed. A mark that went before the rows that it hides would bring these back.
fn clean_up(env: &Arc<QueryEnv>, table: &TableSchema, partition: &Meant, last: &dyn Settled) -> Result<bool> {
    let (mut changes, schema, _) = folded(env, table, partition, None, Some(last))?;
    let mut done = changes.fewer() == 0;
    if let Some(column) = schema.fold.as_ref().and_then(|f| f.deleted.as_deref()).filter(|_| done) {
        // An UPDATE or a clone may have brought other values. ClickHouse merges no part with one, and so keeps its row.
        let is_marked = expression_of(&format!("{} = 1", quoted_ident(column)))?;
        let marked = with_binder(env, |b| {
            b.unhidden(|| b.changed(&schema, &partition.values, &is_marked, &[], Readers::Follow))
        })?;
        run::feed(env, marked.bound, &mut |batch| changes.add(&batch).map(|()| true))?;
        done = changes.propose(env, &schema, &[], true)?;
    }
    env.renew();
    Ok(done)
}

/// Rows that are left: the place of each, and where new ones are made, of how many rows, and its columns.
pub(super) fn stays(changes: &mut Changes, batch: &RecordBatch) -> Result<()> {
    let wrong = || Error::new(Code::LogicalError, "rows without their places");
    let places = batch.columns().first().and_then(|c| c.as_fixed_size_binary_opt()).ok_or_else(wrong)?;
    let Some(counts) = batch.columns().get(1) else {
        places.iter().flatten().filter_map(Place::from_bytes).for_each(|place| changes.keep(place));
        return Ok(());
    };
    let counts = counts.as_primitive_opt::<UInt64Type>().ok_or_else(wrong)?;
    let made: BooleanArray = counts.values().iter().map(|n| Some(*n > 1)).collect();
    for (place, made) in places.iter().zip(made.iter()) {
        if let (Some(place), Some(false)) = (place.and_then(Place::from_bytes), made) {
            changes.keep(place);
        }
    }
    let new = arrow::compute::filter_record_batch(batch, &made).map_err(crate::expr::internal)?;
    let columns: Vec<usize> = (0..new.num_columns()).filter(|i| *i != 1).collect();
    changes.add(&new.project(&columns).map_err(crate::expr::internal)?)
}
