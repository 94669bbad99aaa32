//! Projections: recorded and shown. Parts have no second order and no sums of their own, so that no answer depends on them.
//!
//! Invariant: a projection's query binds over the table's columns, also after an ALTER.

use super::columns::refuse;
use crate::agg::combinator::state::{held, is_made_of};
use crate::bind::Binder;
use crate::engine::execute::with_binder;
use crate::exec::QueryEnv;
use crate::plan::{AggCall, Bound, Plan};
use crate::sql::display::{format_expr, format_projection, format_query, write_string};
use crate::sql::rewrite::expand_aliases;
use crate::sql::{ast, column_name};
use olly_types::error::tried;
use olly_types::partition::Partitions;
use olly_types::schema::{ColumnDef, DefaultKind, ProjectionDef, TableSchema};
use olly_types::ty::StateOf;
use olly_types::{Code, Error, Result, Type};
use std::rc::Rc;
use std::sync::Arc;

/// Columns that ClickHouse has in every part, and a projection may name.
const OF_PARTS: &str = "_part_offset UInt64, _part_index UInt64";

/// Settings by which aggregates keep the arguments that they are written with.
const AS_WRITTEN: &str =
    "optimize_arithmetic_operations_in_aggregate_functions = 0, optimize_injective_functions_inside_uniq = 0";

fn illegal(text: String) -> Error {
    Error::new(Code::IllegalProjection, text)
}

/// Tells `system.parts` which parts have which projections after these commands. `table`: as it was before them.
pub(super) fn note(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, commands: &[&ast::AlterCommand]) {
    use ast::AlterCommand::{AddProjection, ClearProjection, MaterializeProjection};
    let is_known = |name: &ast::Ident| table.projections.iter().any(|p| p.name == name.value);
    for command in commands {
        let (name, partition, has) = match command {
            AddProjection { if_not_exists: true, projection, .. } if is_known(&projection.name) => continue,
            AddProjection { projection, .. } => (&projection.name, None, false),
            ClearProjection { name, partition, .. } => (name, partition.as_ref(), false),
            MaterializeProjection { name, partition, .. } => (name, partition.as_ref(), true),
            _ => continue,
        };
        let Ok(own) = super::mutate::with_rows(env, table) else { return };
        // The commands are done: what cannot be told of them is no error.
        if let Ok(which) = partition.map_or(Ok(Partitions::All), |p| super::which::which(env, &own, p)) {
            env.shared.parts.projected(env.session.tenant.tenant, own.id, &which, &name.value, has);
        }
    }
}

/// Adds a projection to a table.
pub(super) fn add(env: &Arc<QueryEnv>, t: &mut TableSchema, p: &ast::ProjectionDef) -> Result<()> {
    let name = &p.name.value;
    if t.projections.iter().any(|own| own.name == *name) {
        return Err(illegal(format!("Cannot add projection {name}: projection with this name already exists.")));
    }
    let made = recorded(env, p)?;
    let plan = bind(env, t, &made)?.plan;
    let (has_to_aggregate, _) = projection_keys(&made.query);
    if has_to_aggregate && aggregation(&plan).is_none() && !env.is_copying_definition {
        return Err(Error::new(Code::BadArguments, format!("Projection {name} needs ORDER BY, or an aggregation")));
    }
    if !env.is_copying_definition {
        check_order(env, t, p)?;
        super::guards::new_projection(t)?;
    }
    t.projections.push(made);
    Ok(())
}

/// Its ORDER BY is a sorting key. A number there is a constant, not the place of a column.
fn check_order(env: &Arc<QueryEnv>, t: &TableSchema, p: &ast::ProjectionDef) -> Result<()> {
    let ast::ProjectionBody::Query(select) = &p.body else { return Ok(()) };
    let (keys, columns) = (sorting_key(select), crate::bind::visible(&t.columns));
    // A key may name an alias of the list, or of WITH.
    let mut expanded: Vec<ast::Expr> = keys.iter().copied().chain(&select.projection).cloned().collect();
    for item in &select.with {
        if let ast::WithItem::Expr(e) = item {
            expanded.push(e.clone());
        }
    }
    expand_aliases(&mut expanded)?;
    for (key, whole) in keys.into_iter().zip(&expanded) {
        if let Some(name) = super::keys::volatile_call(env, key, &[]) {
            return Err(Error::new(
                Code::BadArguments,
                format!("Sorting key cannot contain the non-deterministic function {name}"),
            ));
        }
        if Binder::new(env, None).standalone(whole, &columns).is_ok_and(|e| e.as_literal().is_some()) {
            return Err(Error::new(
                Code::IllegalColumn,
                format!("Sorting key cannot contain constants: {}", format_expr(key)),
            ));
        }
    }
    Ok(())
}

fn aggregation(plan: &Plan) -> Option<&Plan> {
    if matches!(plan, Plan::Aggregate { .. }) { Some(plan) } else { plan.inputs().find_map(aggregation) }
}

/// `MODIFY PROJECTION`: it is said again, with other settings.
pub(super) fn modify(env: &Arc<QueryEnv>, t: &mut TableSchema, if_exists: bool, p: &ast::ProjectionDef) -> Result<()> {
    let name = &p.name.value;
    let Some(own) = t.projections.iter_mut().find(|own| own.name == *name) else {
        return if if_exists { Ok(()) } else { Err(unknown(name)) };
    };
    let made = recorded(env, p)?;
    if projection_text(&made) != projection_text(own) || made.index != own.index {
        let text = format!("Cannot modify projection {name}: only the WITH SETTINGS clause may be changed");
        return Err(Error::new(Code::BadArguments, text));
    }
    *own = made;
    Ok(())
}

pub(super) fn unknown(name: &str) -> Error {
    Error::new(Code::NoSuchProjectionInTable, format!("There is no projection {name} in table."))
}

/// What the catalog keeps of a projection.
fn recorded(env: &QueryEnv, p: &ast::ProjectionDef) -> Result<ProjectionDef> {
    let (mut query, index) = match &p.body {
        ast::ProjectionBody::Query(select) if select.group_by.is_some() && select.order_by.is_some() => {
            return Err(illegal("When aggregation is used in projection, ORDER BY cannot be specified.".to_string()));
        }
        ast::ProjectionBody::Query(select) => (ast::Query::Select(select.clone()), String::new()),
        ast::ProjectionBody::Index { keys, kind } => {
            refuse(kind.value == "commit_order", "a projection of TYPE commit_order")?;
            if kind.value != "basic" {
                let text = format!("Unknown projection index type '{}'. Available: basic", kind.value);
                return Err(Error::new(Code::IncorrectQuery, text));
            }
            let keys = keys.iter().map(format_expr).collect::<Vec<_>>().join(", ");
            (crate::bind::view_query(&format!("SELECT _part_offset ORDER BY {keys}"))?, keys)
        }
    };
    super::function::inline_in_query(env, &mut query)?;
    let settings = super::table_settings::of_projection(&p.settings)?;
    let mut written_settings = std::collections::BTreeMap::new();
    super::table_settings::note_written(&mut written_settings, &settings, &p.settings);
    let (name, query) = (p.name.value.clone(), format_query(&query));
    Ok(ProjectionDef { name, query, index, settings, written_settings })
}

/// A projection's query as it is shown: its ORDER BY is a key, of which ClickHouse would read no directions.
pub fn projection_text(p: &ProjectionDef) -> String {
    crate::bind::view_query(&p.query).map_or_else(|_| p.query.clone(), |query| format_projection(&query))
}

/// Whether a projection aggregates, as one without ORDER BY has to, and by what its rows are sorted.
pub fn projection_keys(query: &str) -> (bool, Vec<String>) {
    let Ok(ast::Query::Select(select)) = crate::bind::view_query(query) else { return (false, Vec::new()) };
    if let Some(group) = &select.group_by {
        let keys: &[ast::Expr] = if let ast::GroupByKind::Keys(keys) = &group.kind { keys } else { &[] };
        return (true, keys.iter().map(column_name).collect());
    }
    (select.order_by.is_none(), sorting_key(&select).into_iter().map(column_name).collect())
}

fn sorting_key(select: &ast::Select) -> Vec<&ast::Expr> {
    match &select.order_by {
        Some(ast::OrderBy::Items { items, .. }) => match items.as_slice() {
            [one] => super::keys::parts(&one.expr),
            several => several.iter().map(|k| &k.expr).collect(),
        },
        _ => Vec::new(),
    }
}

/// Whether the projections of a table fit its columns, as these commands have left them.
pub(super) fn check(
    env: &Arc<QueryEnv>,
    before: &TableSchema,
    t: &TableSchema,
    commands: &[&ast::AlterCommand],
) -> Result<()> {
    let fits = |p: &ProjectionDef| {
        let plan = bind(env, t, p)?.plan;
        let is_dropped = commands
            .iter()
            .any(|c| matches!(c, ast::AlterCommand::DropProjection { name, .. } if name.value == p.name));
        match before.projections.iter().find(|old| old.name == p.name && !is_dropped) {
            Some(old) if before.columns != t.columns => {
                bind(env, before, old).map_or(Ok(()), |old| keeps_groups(&old.plan, &plan))
            }
            _ => Ok(()),
        }
    };
    for p in &t.projections {
        fits(p).map_err(|e| {
            let text = format!("Cannot apply ALTER because it breaks projection {}: {}", p.name, e.message);
            Error { message: text, ..e }
        })?;
    }
    // ClickHouse asks those that the table had: also one that is dropped now, or finds another column under the name.
    for command in commands {
        let ast::AlterCommand::RenameColumn { from, .. } = command else { continue };
        let Some(column) = before.column_named(&from.value) else { continue };
        for p in &before.projections {
            if reads(env, before, p, column)? {
                let text =
                    format!("Trying to ALTER RENAME {} column which is a part of projection {}", column.name, p.name);
                return Err(Error::new(Code::AlterOfColumnIsForbidden, text));
            }
        }
    }
    Ok(())
}

/// Whether a projection names a column, or has it by `*`: without it, it would have no meaning or give other columns.
fn reads(env: &Arc<QueryEnv>, t: &TableSchema, p: &ProjectionDef, column: &ColumnDef) -> Result<bool> {
    let Some(with) = tried(bind(env, t, p))? else { return Ok(false) };
    let mut rest = t.clone();
    rest.columns.retain(|c| c.id != column.id);
    let Some(without) = tried(bind(env, &rest, p))? else { return Ok(true) };
    // To `bind` all columns are ordinary ones.
    let is_ordinary = matches!(column.default_kind, DefaultKind::None | DefaultKind::Default);
    Ok(is_ordinary && with.columns.iter().map(|c| &c.name).ne(without.columns.iter().map(|c| &c.name)))
}

/// ClickHouse has stored the keys and states of a projection's groups, and converts neither.
fn keeps_groups(old: &Plan, new: &Plan) -> Result<()> {
    let (Some(Plan::Aggregate { keys, aggs, .. }), Some(Plan::Aggregate { keys: new_keys, aggs: new_aggs, .. })) =
        (aggregation(old), aggregation(new))
    else {
        return Ok(());
    };
    let stored = |ty: &Type| (held(ty), matches!(ty, Type::LowCardinality(_)));
    for ((from, _), (to, _)) in keys.iter().zip(new_keys) {
        if stored(&from.ty) != stored(&to.ty) {
            let text = format!("Cannot ALTER column: a key would change from {} to {}", from.ty, to.ty);
            return Err(Error::new(Code::AlterOfColumnIsForbidden, text));
        }
    }
    let state = |call: &AggCall| StateOf::new(&call.resolved.name, &call.resolved.parameters, &call.resolved.types);
    for ((_, from), (_, to)) in aggs.iter().zip(new_aggs) {
        let (from, to) = (Type::AggregateFunction(Arc::new(state(from))), state(to));
        // A count is a number, whatever it counts.
        if *to.function != *"count" && !is_made_of(&to, &from)? {
            let text = format!("Conversion from {from} to {} is not supported", Type::AggregateFunction(Arc::new(to)));
            return Err(Error::new(Code::CannotConvertType, text));
        }
    }
    Ok(())
}

fn bind(env: &Arc<QueryEnv>, t: &TableSchema, p: &ProjectionDef) -> Result<Bound> {
    let mut columns = Vec::new();
    for c in t.declared() {
        columns.push(format!("{} {}", crate::sql::display::quoted_ident(&c.name), c.ty));
    }
    let mut structure = String::new();
    write_string(&mut structure, format!("{}, {OF_PARTS}", columns.join(", ")).as_bytes());
    let ast::Query::Select(mut select) = crate::bind::view_query(&p.query)? else {
        return Err(illegal(format!("projection {} is no SELECT", p.name)));
    };
    if select.from.is_some() {
        return Err(illegal(format!("projection {} reads a table", p.name)));
    }
    let rows = format!("SELECT 1 FROM null({structure}) SETTINGS {AS_WRITTEN}");
    let ast::Query::Select(rows) = crate::bind::view_query(&rows)? else {
        return Err(illegal("rows of no table".to_string()));
    };
    select.from = rows.from;
    select.settings = rows.settings;
    with_binder(env, |b| b.query(&ast::Query::Select(select), &Rc::default()))
}
