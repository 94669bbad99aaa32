//! ALTER TABLE: a new version of a table's schema. Parts stay as they are: columns have ids, and what an older part lacks is
//! made when it is read.
//!
//! Invariant: a column's type never changes under its id. A column of another type is another column, which has the old one's
//! values in the rows from before.

use super::alter_column::Columns;
use super::alter_engine::{no_ttl, supported};
use super::columns::{self, refuse, text_of};
use super::create::{constraint, event_time, is_prefix, key_text, reads};
use super::function::stored_key;
use super::index::index;
use super::table_settings::settings;
use super::{as_it_is, dependents, guards, keys, mutate, older_rows, partition, propose, tenants, ttl, turns, view};
use crate::bind::table::find_table;
use crate::engine::Mutation;
use crate::engine::execute::{Outcome, readonly};
use crate::exec::QueryEnv;
use crate::sql::ast::{self, AlterCommand, ColumnPosition};
use crate::sql::display::{format_alter_command, format_expr};
use crate::sql::expression_of;
use crate::sql::rewrite::{columns_read, is_within};
use olly_types::catalog::CatalogCommand;
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::{Class, Code, Error, Result};
use std::sync::Arc;

/// How often an ALTER begins anew where a statement of another kind or tenant was faster.
pub(super) const ATTEMPTS: usize = 10;

pub fn alter(env: &Arc<QueryEnv>, a: &ast::AlterTable) -> Result<Outcome> {
    let database = a.name.database.as_ref().map(|d| d.value.as_str());
    let name = &a.name.name.value;
    // Beside a database TEMPORARY says nothing, as in ClickHouse.
    if database.is_none() && (a.temporary || env.session.temporary(name).is_some()) {
        return super::temporary::alter(env, name, &a.commands);
    }
    // The statement may have been let in for a temporary table that has gone since.
    readonly(env, "ALTER query")?;
    let table = find_table(env, database, name)?;
    only_definition(env, &table, &a.commands)?;
    partition::follow_each_other(&a.commands)?;
    super::clear::check(&table, &a.commands)?;
    let all = super::clear::by_kind(env, &table, &a.commands)?;
    if all.iter().skip(1).any(|(of_rows, _)| !of_rows) {
        super::tenants::may(env, "alter", &table)?;
    }
    // As in ClickHouse: those of one kind that follow each other are done together.
    let mut done = 0;
    for some in all.chunk_by(|a, b| a.0 == b.0 && partition::is_one(a.1) == partition::is_one(b.1)) {
        let commands: Vec<&AlterCommand> = some.iter().map(|(_, command)| *command).collect();
        let are_of_rows = some.iter().all(|(of_rows, _)| *of_rows);
        of_one_kind(env, &table, &commands, are_of_rows).map_err(|e| match done {
            0 => e,
            _ => super::not_again(&format!("The commands before number {} are done", done + 1), e),
        })?;
        done += some.len();
    }
    Ok(Outcome::Done)
}

/// Commands that all change rows, or all the definition.
fn of_one_kind(env: &Arc<QueryEnv>, table: &TableSchema, commands: &[&AlterCommand], are_of_rows: bool) -> Result<()> {
    let stores = env.settings.bool_or("materialize_ttl_after_modify", true)?
        && env.settings.bool_or("allow_non_metadata_alters", true)?;
    if stores && !are_of_rows && commands.iter().any(|c| sets_ttl(c)) {
        store_before_ttl(env, &as_it_is(env, table)?, commands)?;
    }
    // Between `before` and `after` comes no other ALTER, whose TTL this one would apply.
    let turn = (!are_of_rows).then(|| turns::of_definition(env, table)).transpose()?;
    let before = as_it_is(env, table)?;
    if are_of_rows { change_rows(env, &before, commands) } else { define(env, table, commands) }?;
    super::projection::note(env, &before, commands);
    let Some(after) = env.shared.catalog.table_by_id(table.id).filter(|_| !are_of_rows) else { return Ok(()) };
    drop(turn);
    // What NULL becomes is drawn once, not by each query.
    let is_drawn = |t: &TableSchema, c: &ColumnDef| {
        older_rows::in_place_of_null(t, c)
            .any(|(to, text)| before.column(to.id).is_none() && keys::is_drawn_anew(env, text))
    };
    if after.engine.has_rows() && after.columns.iter().any(|c| is_drawn(&after, c)) {
        let done = "The column has its new type, but what its NULLs became is not stored, and no new TTL is applied: MATERIALIZE COLUMN and MATERIALIZE TTL do that";
        older_rows::store_for_alter(env, &after, is_drawn).map_err(|e| super::not_again(done, e))?;
    }
    // A RENAME changes the texts of defaults, and not what they give.
    let is_modified = |c: &ColumnDef| {
        commands
            .iter()
            .any(|own| matches!(own, AlterCommand::ModifyColumn { column, .. } if column.name.value == *c.name))
    };
    let is_exposed = |t: &TableSchema, c: &ColumnDef| {
        let is_another = |old: &ColumnDef| old.default != c.default && is_modified(c);
        older_rows::would_expire(t, c)
            && before.column(c.id).is_none_or(|old| is_another(old) || !older_rows::would_expire(&before, old))
    };
    if stores && after.columns.iter().any(|c| is_exposed(&after, c)) {
        let done = "The table has the new column or default, but older rows do not store it, and lose it when what it is computed of expires: MATERIALIZE COLUMN stores it";
        older_rows::store_for_alter(env, &after, is_exposed).map_err(|e| super::not_again(done, e))?;
    }
    if !env.settings.bool_or("materialize_ttl_after_modify", true)? {
        return Ok(());
    }
    if has_new_ttl(commands, &before, &after) {
        let all = AlterCommand::MaterializeTtl { partition: None };
        change_rows(env, &after, &[&all]).map_err(|e| not_applied("TTL", e))?;
    } else if is_retimed(&before, &after) {
        older_rows::store_for_alter(env, &after, older_rows::is_young_time)
            .map_err(|e| not_applied("type of the time of its TTL", e))?;
    }
    Ok(())
}

/// Stores what older rows compute of columns that get a TTL by these commands: that hides their values at once. One that
/// gets another default too is stored afterwards.
fn store_before_ttl(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, commands: &[&AlterCommand]) -> Result<()> {
    if !table.columns.iter().any(|c| older_rows::is_computed(table, c)) || tenants::may(env, "alter", table).is_err() {
        return Ok(());
    }
    // What is wrong with them is told where they are carried out.
    let Ok(next) = altered(env, table, commands) else { return Ok(()) };
    let is_exposed = |t: &TableSchema, c: &ColumnDef| {
        !older_rows::would_expire(t, c)
            && next.column(c.id).is_some_and(|then| then.default == c.default && older_rows::would_expire(&next, then))
    };
    if table.columns.iter().any(|c| is_exposed(table, c)) {
        older_rows::store_for_alter(env, table, is_exposed)
    } else {
        Ok(())
    }
}

/// Tells that the definition is changed: else the error would read as if nothing were, and to say the ALTER again would do nothing.
fn not_applied(what: &str, e: Error) -> Error {
    let done = format!("The table has the new {what}, but it was not applied to all rows: MATERIALIZE TTL does that");
    let first = " once those for which it fails are updated or deleted; or give the table a TTL that cannot fail";
    super::not_again(&if e.is_cut_short() { done } else { done + first }, e)
}

/// Under `allow_non_metadata_alters = 0`: 524 where ClickHouse would write parts anew for a change of the definition.
pub(super) fn only_definition(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, commands: &[AlterCommand]) -> Result<()> {
    use AlterCommand::*;
    if env.settings.bool_or("allow_non_metadata_alters", true)? || !table.engine.is_merge_tree() {
        return Ok(());
    }
    let own: Vec<&AlterCommand> = commands.iter().filter(|c| !of_rows(c)).collect();
    let next = altered(env, table, &own)?;
    let drops = |c: &AlterCommand| matches!(c, ClearColumn { .. }) || drops_files(c);
    let expires = has_new_ttl(&own, table, &next) && env.settings.bool_or("materialize_ttl_after_modify", true)?;
    if expires || commands.iter().any(drops) || !changed_columns(table, &next).is_empty() {
        let text = "The commands will modify data on disk, but setting `allow_non_metadata_alters` is disabled";
        return Err(Error::new(Code::AlterOfColumnIsForbidden, text));
    }
    Ok(())
}

/// Whether ClickHouse takes the files of an index, a projection or statistics out of its parts.
fn drops_files(command: &AlterCommand) -> bool {
    use AlterCommand::*;
    matches!(command, ClearIndex { .. } | ClearProjection { .. } | DropIndex { .. } | DropProjection { .. })
        || matches!(command, Statistics(s) if matches!(s.verb, "CLEAR" | "DROP"))
}

fn has_new_ttl(commands: &[&AlterCommand], before: &TableSchema, after: &TableSchema) -> bool {
    commands.iter().any(|c| sets_ttl(c)) && ttl::all(before) != ttl::all(after)
}

/// Columns that have gone, or have another name or type: that is a mutation in ClickHouse.
fn changed_columns<'t>(table: &'t TableSchema, next: &TableSchema) -> Vec<&'t ColumnDef> {
    let stays = |c: &ColumnDef, now: &ColumnDef| !now.hidden && now.name == c.name && now.kept == c.kept;
    let differs = |c: &ColumnDef| next.column(c.id).is_none_or(|now| !stays(c, now));
    // More members of an Enum are none, nor is another zone.
    let follows =
        |c: &ColumnDef, now: &ColumnDef| now.former == Some(c.id) && now.name == c.name && c.ty.is_stored_as(&now.ty);
    let is_kept = |c: &ColumnDef| next.columns.iter().any(|now| follows(c, now));
    table.declared_stored().filter(|c| differs(c) && !is_kept(c)).collect()
}

/// Whether the time by which parts are dropped has got another type: they have none of it until their rows store it.
fn is_retimed(before: &TableSchema, after: &TableSchema) -> bool {
    before.ttl.as_ref().zip(after.ttl.as_ref()).is_some_and(|(old, new)| {
        old.column != new.column && after.column(old.column).is_some_and(|former| former.hidden)
    })
}

/// Commands that change rows: all of partitions, or all mutations. Where one is refused, none has changed any.
fn change_rows(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, commands: &[&AlterCommand]) -> Result<()> {
    if commands.iter().all(|command| partition::is_one(command)) {
        commands.iter().skip(1).try_for_each(|command| partition::check(env, table, command))?;
        return super::one_by_one(commands, |command| partition::command(env, table, command));
    }
    let own = mutate::with_rows(env, table);
    for command in commands {
        env.cancel.check()?;
        guards::mutation(own.as_deref().unwrap_or(table), command)?;
        if let AlterCommand::Update { partition: None, filter, .. } = command
            && !(env.settings.get("alter_update_mode") == Some("lightweight")
                && mutate::takes_patches(env, table).is_ok())
        {
            guards::narrow_condition(env, table, filter)?;
        }
    }
    mutate::commands(env, table, commands, format_alter_command)?;
    super::expire::behind_updates(env, table, commands);
    let whole = commands.iter().copied().find(|c| matches!(c, AlterCommand::MaterializeTtl { partition: None }));
    if let (Some(command), Ok(own)) = (whole, own)
        && !own.earlier_ttls.is_empty()
    {
        let _turn = turns::of_definition(env, &own)?;
        // The TTL holds for all rows now, unless another has come meanwhile.
        if as_it_is(env, &own)?.earlier_ttls == own.earlier_ttls {
            let noted = define(env, &own, &[command]);
            // Of a shared table that is for the operator to say: a tenant's own rows are done.
            noted.or_else(|e| if e.code == Code::AccessDenied { Ok(()) } else { Err(e) })?;
        }
    }
    Ok(())
}

/// Whether a command changes rows, not the definition.
pub(super) fn of_rows(command: &AlterCommand) -> bool {
    matches!(
        command,
        AlterCommand::Delete { .. }
            | AlterCommand::Update { .. }
            | AlterCommand::MaterializeColumn { .. }
            | AlterCommand::MaterializeTtl { .. }
            | AlterCommand::MaterializeIndex { .. }
            | AlterCommand::MaterializeProjection { .. }
            | AlterCommand::ApplyDeletedMask { .. }
            | AlterCommand::ApplyPatches { .. }
            | AlterCommand::RewriteParts { .. }
            | AlterCommand::ClearColumn { partition: Some(_), .. }
    ) || partition::is_one(command)
}

fn sets_ttl(command: &AlterCommand) -> bool {
    match command {
        AlterCommand::ModifyColumn { column, .. } => column.ttl.is_some(),
        command => matches!(command, AlterCommand::ModifyTtl { .. }),
    }
}

/// Commands that change the table's definition. The caller has the turn for that.
fn define(env: &Arc<QueryEnv>, found: &TableSchema, commands: &[&AlterCommand]) -> Result<()> {
    let mut attempt = 0;
    loop {
        attempt += 1;
        let (seen, table) = (turns::Seen::now(env), super::replica::owner(env, as_it_is(env, found)?)?);
        let next = altered(env, &table, commands)?;
        if next == *table {
            list_mutation(env, &table, commands, &[]);
            return Ok(());
        }
        if let Some(check) = env.shared.facts.check_alter {
            check(&table, &next)?;
        }
        let next = TableSchema { version: olly_types::SchemaVersion(table.version.0 + 1), ..next };
        tenants::breaks_nothing(env, &table, &next)?;
        dependents::needs_nothing_of_its_own(env, &table, &next)?;
        let _turn = seen.turn(env, &next, |env| altered(env, &table, commands))?;
        as_it_is(env, found)?;
        for command in commands {
            if let AlterCommand::DropColumn { column, .. } = command {
                dependents::unread_by_views(env, &table, &next, &column.value)?;
            }
        }
        dependents::keeps_views_of_otlp(env, &table, &next)?;
        let changed = changed_columns(&table, &next);
        guards::indexed_columns(&table, &next, &changed)?;
        let following = super::replica::following(env, &table.table_ref(), &next);
        match propose(env, super::replica::together(following, CatalogCommand::AlterTable { table: Box::new(next) })) {
            Err(e) if e.code == Code::Aborted && e.class == Class::Retry && attempt < ATTEMPTS => continue,
            done => {
                done?;
                list_mutation(env, &table, commands, &changed);
                return Ok(());
            }
        }
    }
}

/// Tells `system.parts` and `system.mutations` of the commands that have changed these columns, and of those for which
/// ClickHouse goes through the files of indexes, projections and statistics, whether there are any or not.
fn list_mutation(env: &QueryEnv, table: &TableSchema, commands: &[&AlterCommand], changed: &[&ColumnDef]) {
    let shown = |command: &AlterCommand| {
        let name = match command {
            AlterCommand::DropColumn { column, .. } | AlterCommand::ClearColumn { column, .. } => &column.value,
            AlterCommand::RenameColumn { from, .. } => &from.value,
            AlterCommand::ModifyColumn { column, .. } if column.data_type.is_some() => &column.name.value,
            AlterCommand::Statistics(s) if s.verb == "MATERIALIZE" => return Some(format_alter_command(command)),
            _ => return drops_files(command).then(|| format_alter_command(command)),
        };
        // All columns of a Nested go by its name.
        changed.iter().any(|c| is_within(&c.name, name)).then(|| format_alter_command(command))
    };
    let commands: Vec<String> = commands.iter().copied().filter_map(shown).collect();
    if !table.engine.is_merge_tree() || commands.is_empty() && changed.is_empty() {
        return;
    }
    let (parts, tenant, now) = (&env.shared.parts, env.session.tenant.tenant, env.shared.clock.now());
    let number = parts.next_mutation(tenant, table.id);
    parts.mutated(tenant, table.id, number, &crate::engine::default_codec(table));
    let mutation = Mutation {
        tenant,
        table: table.id,
        number,
        commands,
        query_id: Arc::clone(&env.context.query_id),
        created: now,
        finished: None,
        is_told: false,
    };
    env.shared.mutations.begin(mutation).finish(now);
}

/// The table as the commands, one after the other, make it.
pub(super) fn altered(
    env: &Arc<QueryEnv>,
    table: &Arc<TableSchema>,
    commands: &[&AlterCommand],
) -> Result<TableSchema> {
    let (env, mut next) = (&env.for_definition(), TableSchema::clone(table));
    let mut change = Columns::new(env, table);
    for command in commands {
        env.cancel.check()?;
        supported(next.engine, command)?;
        if !change.apply(&mut next, command)? {
            clause(env, &mut next, command, &change.added)?;
        }
    }
    if next == **table {
        return Ok(next);
    }
    change.breaks_nothing(&next)?;
    if next.order_by_clause != table.order_by_clause {
        keys::without_defaults(&next, &change.added)?;
    }
    ttl::settle_groupings(env, &mut next)
        .map_err(|e| if next.ttl_text == table.ttl_text { ttl::broken(e) } else { e })?;
    change.sweep(&mut next);
    let visible: Vec<_> = next.declared().cloned().collect();
    if !visible.iter().any(|c| c.is_stored()) && next.engine != Engine::View {
        return Err(super::alter_column::none_left());
    }
    // A view with parameters has none.
    if !visible.is_empty() {
        columns::check_names(&visible)?;
        // ClickHouse writes the list anew, of what the view has.
        if let Some(view) = &mut next.view {
            view.idle_elements.clear();
        }
    }
    // What an earlier build let into a table does not keep it from being altered.
    let newly = |check: &dyn Fn(&TableSchema) -> Result<()>, next: &TableSchema| match check(next) {
        Err(_) if check(table).is_err() => Ok(()),
        checked => checked,
    };
    if next.engine != Engine::View {
        newly(&|t| columns::check_types(&t.columns), &next)?;
    }
    if next.engine.is_merge_tree() {
        newly(&|t| columns::check_reserved(&t.columns), &next)?;
        newly(&|t| super::statistics::check(&t.columns), &next)?;
        newly(&|t| super::fold::check_tuples(t.engine, &t.columns), &next)?;
    }
    columns::settle(env, &mut next.columns)?;
    super::keys::stay_apart(table, &next)?;
    newly(&super::readers::ttls_read_stored, &next)?;
    newly(&columns::check_ttl, &next)?;
    if next.columns != table.columns || next.ttl_text != table.ttl_text {
        newly(&|t| ttl::never_null(env, t), &next)?;
    }
    super::fold::check_maps(next.engine, &next.columns, |c| change.added.iter().any(|name| **name == *c.name))?;
    if next.columns != table.columns {
        super::index::still_fit(env, table, &next)?;
    }
    super::projection::check(env, table, &next, commands)?;
    if next.event_time.is_none_or(|id| next.column(id).is_none_or(|c| c.hidden)) {
        next.event_time = event_time(&next.columns, &next);
    }
    if next.view.is_none() {
        crate::insert::Completer::new(env, Arc::new(next.clone()))?;
    }
    columns::check_calls(env, &next, commands.iter().copied().flat_map(columns::given_by))?;
    Ok(next)
}

/// Commands on the table itself; `added`: columns that the same statement has added.
fn clause(env: &Arc<QueryEnv>, t: &mut TableSchema, command: &AlterCommand, added: &[String]) -> Result<()> {
    use AlterCommand::*;
    let missing = |what: &str, name: &str| {
        Err(Error::new(Code::BadArguments, format!("Wrong {what} name. Cannot find {what} `{name}` to drop")))
    };
    match command {
        ModifyComment { comment } => t.comment = text_of(&Some(comment.clone())),
        ModifyOrderBy { expr } => order_by(env, t, expr, added)?,
        ModifySampleBy { expr } => {
            reads(expr, &t.columns)?;
            let primary = super::partition::primary_key(t);
            super::create::samples(env, t, expr, &expression_of(&format!("tuple({primary})"))?, &t.columns)?;
            t.sampling_key_text = format_expr(expr);
        }
        RemoveSampleBy if t.sampling_key_text.is_empty() => {
            return Err(Error::new(Code::BadArguments, "Table doesn't have SAMPLE BY, cannot remove"));
        }
        RemoveSampleBy => t.sampling_key_text.clear(),
        ModifyTtl { ttl: elements } => ttl::modify(env, t, elements)?,
        MaterializeTtl { .. } => t.earlier_ttls.clear(),
        RemoveTtl if t.ttl_text.is_empty() => return Err(no_ttl()),
        RemoveTtl => (t.ttl, t.ttl_text, t.earlier_ttls) = (None, String::new(), Vec::new()),
        ModifySetting { settings: changes } => {
            let merge_tree = t.engine.is_merge_tree();
            let given = if merge_tree { settings(changes)? } else { super::engine::own_settings(t, changes)? };
            with_settings(t, |t| {
                super::table_settings::modify(&mut t.settings, &mut t.written_settings, given, changes)
            })?;
        }
        ResetSetting { names } => {
            let known = |name: &ast::Ident| super::table_settings::find(&name.value).is_some();
            if let Some(name) = names.iter().find(|name| !known(name)) {
                let text = format!(
                    "Cannot reset setting '{}' because it doesn't exist for MergeTree engines family",
                    name.value
                );
                return Err(Error::new(Code::BadArguments, text));
            }
            with_settings(t, |t| {
                t.settings.retain(|(n, _)| !names.iter().any(|name| name.value == *n));
                t.written_settings.retain(|n, _| !names.iter().any(|name| name.value == *n));
            })?;
        }
        AddIndex { index: wanted, .. } if wanted.index_type.is_none() && wanted.granularity.is_none() => {
            if !env.settings.bool_or("allow_create_index_without_type", false)? {
                let text = "CREATE INDEX without TYPE is forbidden. SET allow_create_index_without_type=1 to ignore this statements";
                return Err(Error::new(Code::IncorrectQuery, text));
            }
        }
        AddIndex { if_not_exists, index: wanted, position } => {
            if t.indexes.iter().any(|i| i.name == wanted.name.value) {
                let text = format!("Cannot add index {}: index with this name already exists", wanted.name.value);
                return if *if_not_exists { Ok(()) } else { Err(Error::new(Code::IllegalColumn, text)) };
            }
            let made = index(env, wanted, &t.columns, &t.indexes)?;
            let place = match position {
                None => t.indexes.len(),
                Some(ColumnPosition::First) => 0,
                Some(ColumnPosition::After(name)) => match t.indexes.iter().position(|i| i.name == name.value) {
                    Some(i) => i + 1,
                    None => return missing("index", &name.value),
                },
            };
            t.indexes.insert(place, made);
        }
        DropIndex { if_exists, name } => {
            let before = t.indexes.len();
            t.indexes.retain(|i| i.name != name.value);
            if t.indexes.len() == before && !if_exists {
                return missing("index", &name.value);
            }
        }
        // Parts have their own ways to skip, for all rows. ClickHouse does not ask whether the name is known.
        ClearIndex { .. } | ClearProjection { .. } => {}
        AddProjection { if_not_exists, projection, position } => {
            if *if_not_exists && t.projections.iter().any(|p| p.name == projection.name.value) {
                return Ok(());
            }
            let place = match position {
                Some(ColumnPosition::First) => Some(0),
                Some(ColumnPosition::After(name)) => {
                    t.projections.iter().position(|p| p.name == name.value).map(|i| i + 1)
                }
                None => None,
            };
            super::projection::add(env, t, projection)?;
            if let Some(behind) = place.and_then(|place| t.projections.get_mut(place..)) {
                behind.rotate_right(1);
            }
        }
        ModifyProjection { if_exists, projection } => super::projection::modify(env, t, *if_exists, projection)?,
        DropProjection { if_exists, name } => {
            let known = t.projections.iter().any(|p| p.name == name.value);
            if !known && !if_exists {
                return Err(super::projection::unknown(&name.value));
            }
            t.projections.retain(|p| p.name != name.value);
        }
        AddConstraint { if_not_exists, constraint: wanted } => {
            if t.constraints.iter().any(|c| c.name == wanted.name.value) {
                let text =
                    format!("Cannot add constraint {}: constraint with this name already exists", wanted.name.value);
                return if *if_not_exists { Ok(()) } else { Err(Error::new(Code::IllegalColumn, text)) };
            }
            t.constraints.push(constraint(env, wanted));
        }
        ModifyConstraint { if_exists, constraint: wanted } => {
            let name = &wanted.name.value;
            match t.constraints.iter_mut().find(|c| c.name == *name) {
                Some(own) => *own = constraint(env, wanted),
                None if *if_exists => {}
                None => {
                    let text = format!("Wrong constraint name. Cannot find constraint `{name}` to modify");
                    return Err(Error::new(Code::BadArguments, text));
                }
            }
        }
        DropConstraint { if_exists, name } => {
            let before = t.constraints.len();
            t.constraints.retain(|c| c.name != name.value);
            if t.constraints.len() == before && !if_exists {
                return missing("constraint", &name.value);
            }
        }
        ModifyQuery { query } => view::modify_query(env, t, query)?,
        Statistics(s) => super::statistics::alter(env, t, s)?,
        ModifySqlSecurity(given) => {
            let security = view::security(env, t.engine, given)?;
            t.view.iter_mut().for_each(|v| v.security.clone_from(&security));
        }
        other => {
            let name = format!("{other:?}");
            let words = name.split([' ', '{']).next().unwrap_or_default();
            return Err(Error::unsupported(format!("ALTER TABLE … {words}")));
        }
    }
    Ok(())
}

/// Changes settings. Those by which parts are made may only be said again as they are written (472).
fn with_settings(t: &mut TableSchema, change: impl FnOnce(&mut TableSchema)) -> Result<()> {
    super::table_settings::note_granularity(t);
    let written = |t: &TableSchema, name: &str| {
        t.written_settings.get(name).cloned().or_else(|| t.setting(name).map(str::to_string))
    };
    let before = super::table_settings::FIXED.map(|name| (name, written(t, name)));
    let was_sound = super::table_settings::check_granule_bytes(t).is_ok();
    change(t);
    match before.iter().find(|(name, was)| written(t, name) != *was) {
        Some((name, _)) => {
            Err(Error::new(Code::ReadonlySetting, format!("Setting '{name}' is readonly for storage 'MergeTree'")))
        }
        None if was_sound => super::table_settings::check_granule_bytes(t),
        None => Ok(()),
    }
}

/// `MODIFY ORDER BY`: the key that is shown grows by columns that are new, whose values are equal in all rows from before. Parts
/// go on being sorted by what they were.
fn order_by(env: &Arc<QueryEnv>, t: &mut TableSchema, expr: &ast::Expr, added: &[String]) -> Result<()> {
    refuse(!t.descending.is_empty(), "MODIFY ORDER BY of a sorting key that descends")?;
    refuse(t.order_by_clause.is_empty(), "MODIFY ORDER BY of a table that the server has made")?;
    let texts = |e: &ast::Expr| keys::parts(e).into_iter().map(crate::sql::name::column_name).collect::<Vec<String>>();
    if texts(expr) == texts(&stored_key(&t.order_by_clause)?) {
        return Ok(());
    }
    reads(expr, &t.columns)?;
    let primary = stored_key(if t.primary_key_clause.is_empty() { &t.order_by_clause } else { &t.primary_key_clause })?;
    is_prefix(&primary, expr)?;
    let old: Vec<String> = keys::parts(&stored_key(&t.order_by_clause)?).iter().map(|p| format_expr(p)).collect();
    for part in keys::parts(expr).iter().filter(|p| !old.contains(&format_expr(p))) {
        let is_new = |name: &String| match t.column_named(name) {
            Some(_) => added.contains(name),
            None => added.iter().any(|column| crate::sql::rewrite::is_within(name, column)),
        };
        if let Some(known) = columns_read(part).iter().find(|name| !is_new(name)) {
            let text = format!(
                "Existing column {known} is used in the expression that was added to the sorting key. You can add expressions that use only the newly added columns"
            );
            return Err(Error::new(Code::BadArguments, text));
        }
    }
    keys::once(env, expr)?;
    let nullable = t.is_on("allow_nullable_key");
    for part in keys::parts(expr).into_iter().filter(|p| !old.contains(&format_expr(p))) {
        keys::key_columns(env, part, "Sorting key", nullable, &mut t.columns.clone())?;
    }
    super::fold::add_keys(t, &old, &keys::parts(expr))?;
    (t.primary_key_clause, t.primary_key_text) = (format_expr(&primary), key_text(&primary));
    t.order_by_clause = format_expr(expr);
    t.sort_key_text = key_text(expr);
    Ok(())
}
