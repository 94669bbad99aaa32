//! Columns as CREATE and ALTER declare them.

use super::codecs::codec_of;
use super::readers::{in_declared_key, is_named, reads_column};
use crate::agg::combinator::is_aggregate;
use crate::agg::combinator::state::{checked, holds_its_results};
use crate::bind::{Binder, aggregate_name, cast, visible};
use crate::exec::QueryEnv;
use crate::sql::display::format_expr;
use crate::sql::rewrite::{columns_read, expand_aliases, expanded, is_within, qualify_part};
use crate::sql::walk::{find_call, for_each_child};
use crate::sql::{ast, expression_of};
use olly_types::schema::{ColumnDef, DefaultKind, Engine, TableSchema};
use olly_types::text::Zone;
use olly_types::ty::SERVER_ZONE;
use olly_types::{Code, Error, Result, Type, limits};
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// Copies that a text of a definition has on its way into the catalog, about.
pub(super) const TEXT_COPIES: u64 = 16;

/// Refuses what is not there, by name.
pub(super) fn refuse(yes: bool, what: &str) -> Result<()> {
    if yes { Err(Error::unsupported(what)) } else { Ok(()) }
}

pub(super) fn text_of(bytes: &Option<Vec<u8>>) -> String {
    bytes.as_ref().map(|c| String::from_utf8_lossy(c).into_owned()).unwrap_or_default()
}

/// The list of columns of CREATE, with their types and defaults checked.
pub(super) fn declared(env: &Arc<QueryEnv>, list: &[ast::ColumnDef]) -> Result<Vec<ColumnDef>> {
    let nullable = env.settings.bool_or("data_type_default_nullable", false)?;
    let (mut out, mut next) = (Vec::new(), 1);
    for c in list {
        let mut own = added(env, c, &mut next, nullable)?;
        if let [column] = own.as_mut_slice()
            && is_null_by_default(c)
            && !column.ty.is_nullable()
        {
            let ty = column.ty.clone();
            column.ty = if matches!(ty, Type::LowCardinality(_)) { Type::nullable(ty) } else { or_null(ty)? };
        }
        out.extend(own);
    }
    settle(env, &mut out)?;
    let untyped: Vec<&ast::ColumnDef> = list.iter().filter(|c| c.data_type.is_none() && c.nullable.is_none()).collect();
    for column in out.iter_mut().filter(|own| nullable && untyped.iter().any(|c| c.name.value == *own.name)) {
        column.ty = or_null(column.ty.clone())?;
    }
    Ok(out)
}

/// `c String DEFAULT NULL`, by which other databases mean a column that may be NULL.
fn is_null_by_default(c: &ast::ColumnDef) -> bool {
    let default = c.default.as_ref().filter(|d| d.kind == ast::DefaultKind::Default).and_then(|d| d.expr.as_ref());
    let is_null = default.is_some_and(|e| matches!(e.kind, ast::ExprKind::Literal(ast::Literal::Null)));
    is_null && c.data_type.is_some() && c.nullable.is_none()
}

/// The type of a column that is declared NULL.
pub(super) fn or_null(ty: Type) -> Result<Type> {
    if !ty.is_nullable() && (!ty.can_be_nullable() || matches!(ty, Type::LowCardinality(_))) {
        return Err(Error::new(
            Code::IllegalTypeOfArgument,
            format!("Nested type {ty} cannot be inside Nullable type"),
        ));
    }
    Ok(Type::nullable(ty))
}

/// Refuses NULL and NOT NULL behind a type that is Nullable.
pub(super) fn says_null_once(c: &ast::ColumnDef, ty: &Type) -> Result<()> {
    if c.nullable.is_some() && matches!(ty.unnamed(), Type::Nullable(_)) {
        let text = "Can't use [NOT] NULL modifier with Nullable type.";
        return Err(Error::new(Code::IllegalSyntaxForDataType, text));
    }
    Ok(())
}

/// A column; one of type Nested is an array for each of its elements. Where only the default tells the type, it is Nothing until
/// [`settle`]. Ids are given from `next` on. `nullable`: the column is so unless it says NOT NULL.
pub(super) fn added(env: &QueryEnv, c: &ast::ColumnDef, next: &mut u32, nullable: bool) -> Result<Vec<ColumnDef>> {
    let flatten = env.settings.bool_or("flatten_nested", true)?;
    let ignored = env.settings.bool_or("compatibility_ignore_collation_in_create_table", true)?;
    refuse(c.collate.is_some() && !ignored, "COLLATE of a column")?;
    if c.is_auto_increment() {
        if env.settings.bool_or("compatibility_ignore_auto_increment_in_create_table", false)? {
            return added(env, &c.without_auto_increment(), next, nullable);
        }
        let text = "AUTO_INCREMENT is not supported. To ignore the keyword in column declaration, set `compatibility_ignore_auto_increment_in_create_table` to true";
        return Err(Error::new(Code::SyntaxError, text));
    }
    let settings = super::table_settings::of_column(&c.settings)?;
    let mut id = || {
        *next += 1;
        *next - 1
    };
    let (kind, expr) = default_of(c)?;
    let mut ty = match &c.data_type {
        Some(t) => Some(checked(&Type::parse(&t.text)?)?),
        None => None,
    };
    ty.iter().try_for_each(|ty| suspicious(env, ty))?;
    ty.iter().try_for_each(|ty| says_null_once(c, ty))?;
    refuse(c.nullable == Some(true) && ty.is_none(), "NULL of a column without a type")?;
    if c.nullable.unwrap_or(nullable) {
        ty = ty.map(or_null).transpose()?;
    }
    c.ttl.iter().try_for_each(|time| super::ttl::declared(env, time))?;
    if let Some(Type::Nested(shape)) = &ty
        && flatten
        && let Type::Array(item) = &**shape
        && let Type::Tuple(elements) = &**item
    {
        refuse(kind != DefaultKind::None, "a default of a Nested column")?;
        let (mut out, mut held) = (Vec::with_capacity(elements.len()), env.memory.empty());
        for (name, t) in elements.iter() {
            env.cancel.check()?;
            let name = format!("{}.{}", c.name.value, name.as_deref().unwrap_or_default());
            let mut column = ColumnDef::plain(id(), &name, Type::array(t.clone()));
            column.codec = codec_of(env, c, &column)?;
            column.comment = text_of(&c.comment);
            column.ttl = c.ttl.as_ref().map(format_expr);
            column.settings.clone_from(&settings);
            super::table_settings::note_written(&mut column.written_settings, &settings, &c.settings);
            // Each element has all that is said of the Nested.
            let texts = [&name, &column.comment].into_iter().chain(&column.codec).chain(&column.ttl);
            let texts = texts.chain(settings.iter().flat_map(|(name, value)| [name, value]));
            held.grow(TEXT_COPIES * texts.map(String::len).sum::<usize>() as u64)?;
            out.push(column);
        }
        env.hold(held);
        return Ok(out);
    }
    if ty.is_none() && expr.is_none() {
        let text = format!("Column {} has neither a type nor a default", c.name.value);
        return Err(Error::new(Code::SyntaxError, text));
    }
    let mut column = ColumnDef::plain(id(), &c.name.value, ty.unwrap_or(Type::Nothing));
    column.default_kind = kind;
    column.default = expr.as_ref().map(|e| kept_text(env, e));
    column.codec = codec_of(env, c, &column)?;
    column.comment = text_of(&c.comment);
    column.ttl = c.ttl.as_ref().map(format_expr);
    column.statistics = c.statistics.as_deref().map(|list| super::statistics::kinds(env, list)).transpose()?;
    super::table_settings::note_written(&mut column.written_settings, &settings, &c.settings);
    column.settings = settings;
    Ok(vec![column])
}

/// Types that are hardly ever meant: a dictionary of values that are as short as its keys, texts of one great length.
///
/// # Errors
/// 455 without `allow_suspicious_low_cardinality_types`, 44 without `allow_suspicious_fixed_string_types`.
pub(super) fn suspicious(env: &QueryEnv, ty: &Type) -> Result<()> {
    let inside = env.settings.bool_or("validate_experimental_and_suspicious_types_inside_nested_types", true)?;
    let part = |what: &dyn Fn(&Type) -> bool| part_of(ty, what).filter(|_| inside || what(ty));
    let found = |what: &dyn Fn(&Type) -> bool, setting: &str| {
        let allowed = env.settings.get(setting) == Some("1");
        part(what).filter(|_| !allowed)
    };
    if let Some(time) = part(&|t| matches!(t, Type::Time(_)))
        && env.settings.get("enable_time_time64_type") == Some("0")
    {
        let text = format!(
            "Cannot create column with type '{time}' because Time type is not allowed. Set setting enable_time_time64_type = 1 in order to allow it"
        );
        return Err(Error::new(Code::IllegalColumn, text));
    }
    if let Some(found) = found(&short_dictionary, "allow_suspicious_low_cardinality_types") {
        let text = format!(
            "Creating columns of type {found} is prohibited by default due to expected negative impact on performance. It can be enabled with the `allow_suspicious_low_cardinality_types` setting."
        );
        return Err(Error::new(Code::SuspiciousTypeForLowCardinality, text));
    }
    if let Some(found) =
        found(&|t| matches!(t, Type::FixedString(n) if *n > 256), "allow_suspicious_fixed_string_types")
    {
        let text = format!(
            "Cannot create column with type '{found}' because fixed string with size > 256 is suspicious. Set setting allow_suspicious_fixed_string_types = 1 in order to allow it"
        );
        return Err(Error::new(Code::IllegalColumn, text));
    }
    Ok(())
}

/// 36 for a type that parses, but that no new column may have: with an unknown zone, an element called `null`, as the mask of
/// NULLs is, or a function whose results are of another type.
pub(super) fn declarable(ty: &Type) -> Result<()> {
    let fault = |part: &Type| match part {
        Type::DateTime(Some(zone)) | Type::DateTime64(_, Some(zone)) if &**zone != SERVER_ZONE => {
            Zone::load(zone).err()
        }
        Type::Tuple(elements) if elements.iter().any(|(name, _)| name.as_deref() == Some("null")) => {
            Some(Error::new(Code::BadArguments, "Tuple element name 'null' is reserved"))
        }
        _ => holds_its_results(part).err(),
    };
    part_of(ty, &|part| fault(part).is_some()).and_then(fault).map_or(Ok(()), Err)
}

fn short_dictionary(ty: &Type) -> bool {
    matches!(ty, Type::LowCardinality(inner) if !matches!(inner.base(), Type::String | Type::FixedString(_) | Type::Uuid))
}

/// The first type inside of a type that is so.
pub(super) fn part_of<'a>(ty: &'a Type, is: &dyn Fn(&Type) -> bool) -> Option<&'a Type> {
    if is(ty) {
        return Some(ty);
    }
    match ty {
        Type::Nullable(inner) | Type::LowCardinality(inner) | Type::Array(inner) | Type::Nested(inner) => {
            part_of(inner, is)
        }
        Type::Map(key, value) => part_of(key, is).or_else(|| part_of(value, is)),
        Type::Tuple(elements) => elements.iter().find_map(|(_, element)| part_of(element, is)),
        _ => None,
    }
}

/// Kind and expression of a declared default.
pub(super) fn default_of(c: &ast::ColumnDef) -> Result<(DefaultKind, Option<ast::Expr>)> {
    let Some(d) = &c.default else { return Ok((DefaultKind::None, None)) };
    let kind = match d.kind {
        ast::DefaultKind::Default => DefaultKind::Default,
        ast::DefaultKind::Materialized => DefaultKind::Materialized,
        ast::DefaultKind::Alias => DefaultKind::Alias,
        ast::DefaultKind::Ephemeral => DefaultKind::Ephemeral,
        ast::DefaultKind::AutoIncrement => return Err(Error::unsupported("AUTO_INCREMENT")),
    };
    Ok((kind, d.expr.clone()))
}

/// The names that a default reads, each once.
fn names_read(text: &str) -> Result<Vec<String>> {
    let mut read = columns_read(&expression_of(text)?);
    read.sort_unstable();
    read.dedup();
    Ok(read)
}

/// Refuses columns that need themselves, or each other.
fn no_circle(env: &QueryEnv, columns: &[ColumnDef]) -> Result<()> {
    let mut needs: BTreeMap<&str, Vec<&str>> = BTreeMap::new();
    for c in columns.iter().filter(|c| !c.hidden) {
        let Some(text) = &c.default else { continue };
        env.cancel.check()?;
        let read = names_read(text)?;
        let others = columns.iter().filter(|o| !o.hidden && o.default.is_some());
        // As in ClickHouse, the default of a Nested's array may name the whole of that.
        needs.insert(&c.name, others.filter(|o| is_named(columns, &read, o)).map(|o| &*o.name).collect());
    }
    // Who needs nobody that is left goes; a circle stays.
    while let Some(free) = needs.iter().find(|(_, of)| !of.iter().any(|n| needs.contains_key(n))).map(|(n, _)| *n) {
        env.cancel.check()?;
        needs.remove(free);
    }
    let Some(first) = needs.keys().next().copied() else { return Ok(()) };
    let mut way = vec![first];
    while let Some(next) = way.last().and_then(|n| needs.get(n)?.iter().find(|n| needs.contains_key(**n))) {
        let seen = way.contains(next);
        way.push(*next);
        if seen {
            break;
        }
    }
    let text = format!("Cyclic alias detected in column DEFAULT expressions: {}", way.join(" -> "));
    Err(Error::new(Code::CyclicAliases, text))
}

/// Gives columns the types that their defaults tell, and binds every default over the table as it will be.
pub(super) fn settle(env: &Arc<QueryEnv>, columns: &mut [ColumnDef]) -> Result<()> {
    no_circle(env, columns)?;
    let typed = |columns: &[ColumnDef]| visible(columns.iter().filter(|c| c.ty != Type::Nothing));
    let is_untyped = |c: &ColumnDef| c.ty == Type::Nothing && c.default.is_some();
    let mut open: Vec<(usize, Vec<String>)> = Vec::new();
    for (i, c) in columns.iter().enumerate().filter(|(_, c)| is_untyped(c)) {
        open.push((i, names_read(c.default.as_deref().unwrap_or_default())?));
    }
    while !open.is_empty() {
        // Each behind those that it reads.
        let mut first = 0;
        for (at, (_, read)) in open.iter().enumerate() {
            env.cancel.check()?;
            let mut others = open.iter().filter_map(|(other, _)| columns.get(*other));
            if !others.any(|c| read.iter().any(|name| is_within(name, &c.name))) {
                first = at;
                break;
            }
        }
        let (i, _) = open.remove(first);
        let text = columns.get(i).and_then(|c| c.default.as_deref()).unwrap_or_default();
        let bound = Binder::of_defaults(env).standalone(&expanded(text)?, &typed(columns))?;
        if let Some(c) = columns.get_mut(i) {
            c.ty = bound.ty.in_session_zone();
        }
    }
    let all = typed(columns);
    for c in columns.iter().filter(|c| !c.hidden) {
        env.cancel.check()?;
        if let Some(text) = &c.default {
            let written = expanded(text)?;
            of_one_row(&written, "A default", Code::ThereIsNoDefaultValue, Code::ThereIsNoDefaultValue)?;
            let bound = Binder::of_defaults(env).standalone(&written, &all)?;
            cast(bound, &c.ty, &env.context)?;
        }
        if let Some(text) = &c.ttl {
            let bound = Binder::new(env, None).standalone(&expression_of(text)?, &all)?;
            super::keys::expires(&bound.ty)?;
        }
    }
    Ok(())
}

/// The text of a default or a constraint, in which tables of engine Set have their database.
pub(super) fn kept_text(env: &QueryEnv, e: &ast::Expr) -> String {
    format_expr(&qualified(env, e))
}

fn qualified(env: &QueryEnv, e: &ast::Expr) -> ast::Expr {
    let mut e = e.clone();
    qualify_sets(env, &env.database, &mut e);
    e
}

/// Gives the names behind IN this database, where it has such a table of engine Set.
pub(super) fn qualify_sets(env: &QueryEnv, database: &str, e: &mut ast::Expr) {
    qualify_part(e, database, &|name| {
        env.shared.catalog.table(database, name).is_some_and(|t| t.engine == Engine::Set)
    });
}

/// Binds those of a statement's expressions that the table got as defaults, checks and TTLs of columns. Their kept texts are spared the
/// refusals of queries, since an earlier build may have let them in; what is written now is not.
pub(super) fn check_calls<'e>(
    env: &Arc<QueryEnv>,
    t: &TableSchema,
    written: impl Iterator<Item = &'e ast::Expr>,
) -> Result<()> {
    let checks = t.constraints.iter().filter(|c| !c.assume).map(|c| c.expression.as_str());
    let of_columns = t.columns.iter().flat_map(|c| [c.default.as_deref(), c.ttl.as_deref()]).flatten();
    let computed: BTreeSet<&str> = of_columns.chain(checks).collect();
    let assumptions = t.constraints.iter().filter(|c| c.assume && !env.is_copying_definition);
    let assumed: BTreeSet<&str> = assumptions.map(|c| c.expression.as_str()).collect();
    let all = visible(&t.columns);
    for mut e in written.map(|e| qualified(env, e)) {
        let text = format_expr(&e);
        let is_computed = computed.contains(text.as_str());
        if !is_computed && !assumed.contains(text.as_str()) {
            continue;
        }
        expand_aliases(std::slice::from_mut(&mut e))?;
        match Binder::of_defaults(env).standalone(&e, &all) {
            Ok(_) => {}
            Err(error) if is_computed => return Err(error),
            Err(error) => may_be_assumed(t, &e, error)?,
        }
    }
    Ok(())
}

/// Whether an ASSUME that does not bind is taken all the same. Nobody computes it, so ClickHouse asks for no types: an ALTER may
/// change those of its columns, and what SHOW CREATE prints then must still make the table.
fn may_be_assumed(t: &TableSchema, e: &ast::Expr, error: Error) -> Result<()> {
    of_one_row(e, "A constraint", Code::NotImplemented, Code::IncorrectQuery)?;
    // Binding may have ended before it came to one.
    let aggregates = |f: &ast::FunctionCall| {
        f.over.is_none() && crate::func::registry::find(&f.name).is_none() && is_aggregate(&aggregate_name(f))
    };
    if let Some(f) = find_call(e, &aggregates) {
        let text = format!("Aggregate function {} is found in a constraint", f.name);
        return Err(Error::new(Code::IllegalAggregation, text));
    }
    if error.is_cut_short() || matches!(error.code, Code::UnknownIdentifier | Code::IllegalAggregation) {
        return Err(error);
    }
    super::create::reads(e, &t.columns)
}

/// The default and the TTL that a statement gives a column.
pub(super) fn given_to(column: &ast::ColumnDef) -> Vec<&ast::Expr> {
    column.default.iter().filter_map(|default| default.expr.as_ref()).chain(&column.ttl).collect()
}

/// The same of a command, or its constraint.
pub(super) fn given_by(command: &ast::AlterCommand) -> Vec<&ast::Expr> {
    use ast::AlterCommand::*;
    match command {
        AddColumn { column, .. } | ModifyColumn { column, .. } => given_to(column),
        AddConstraint { constraint, .. } | ModifyConstraint { constraint, .. } => vec![&constraint.expr],
        _ => Vec::new(),
    }
}

/// Refuses what is no value of a row, with the codes that ClickHouse has in that place for a subquery and for `arrayJoin`.
pub(super) fn of_one_row(e: &ast::Expr, place: &str, of_subquery: Code, of_array_join: Code) -> Result<()> {
    let (code, what) = match &e.kind {
        ast::ExprKind::Subquery(_) => (of_subquery, "subqueries"),
        _ if crate::bind::joins_array(e) => (of_array_join, "array joins"),
        _ => {
            let mut checked = Ok(());
            for_each_child(e, &mut |part| {
                if checked.is_ok() {
                    checked = of_one_row(part, place, of_subquery, of_array_join);
                }
            });
            return checked;
        }
    };
    Err(Error::new(code, format!("{place} cannot contain {what}")))
}

/// Refuses a TTL of columns that cannot have one.
pub(super) fn check_ttl(t: &TableSchema) -> Result<()> {
    // A table AS a function only shows the TTL of what it reads.
    let Some(column) = t.columns.iter().find(|c| c.ttl.is_some() && !t.engine.is_function()) else { return Ok(()) };
    if !t.engine.is_merge_tree() {
        let text = format!("Engine {} doesn't support TTL clause", t.engine.name());
        return Err(Error::new(Code::BadArguments, text));
    }
    for text in t.columns.iter().filter_map(|c| c.ttl.as_deref()) {
        if columns_read(&expression_of(text)?).is_empty() {
            let text = format!("TTL expression {text} does not depend on any of the columns of the table");
            return Err(Error::new(Code::BadArguments, text));
        }
    }
    match t.columns.iter().find(|c| c.ttl.is_some() && in_declared_key(t, c)) {
        Some(key) => Err(Error::new(Code::IllegalColumn, format!("Trying to set TTL for key column {}", key.name))),
        None => {
            let own = |c: &ColumnDef| c.ttl.as_deref().is_some_and(|text| reads_column(&t.columns, text, c));
            refuse(t.columns.iter().any(own), "TTL of a column by its own values")?;
            refuse(!column.is_stored(), "TTL of a column that is not stored")
        }
    }
}

/// What holds of the columns of any table but a plain view.
pub(super) fn check(columns: &[ColumnDef]) -> Result<()> {
    check_names(columns)?;
    check_types(columns)
}

/// Error 370 for a type that has no values.
pub(super) fn check_types(columns: &[ColumnDef]) -> Result<()> {
    let has_none = |c: &&ColumnDef| {
        let mut item = c.ty.base();
        while let Type::Array(inner) = item {
            item = inner.base();
        }
        !c.hidden && *item == Type::Nothing
    };
    let Some(c) = columns.iter().find(has_none) else { return Ok(()) };
    let text = format!("Data type {} of column '{}' cannot be used in tables", c.ty, c.name);
    Err(Error::new(Code::DataTypeCannotBeUsedInTables, text))
}

/// 44 for a name under which ClickHouse stores values of its own in the parts of a MergeTree.
pub(super) fn check_reserved(columns: &[ColumnDef]) -> Result<()> {
    const RESERVED: [&str; 3] = ["_block_number", "_block_offset", "_row_exists"];
    let Some(c) = columns.iter().find(|c| !c.hidden && RESERVED.contains(&&*c.name)) else { return Ok(()) };
    let text = format!("The column name '{}' is reserved for a persistent virtual column of MergeTree engines", c.name);
    Err(Error::new(Code::IllegalColumn, text))
}

/// What holds of those of a view too.
pub(super) fn check_names(columns: &[ColumnDef]) -> Result<()> {
    if columns.is_empty() {
        return Err(Error::new(Code::EmptyListOfColumnsQueried, "A table must have at least one column"));
    }
    if columns.len() as u64 > limits::COLUMNS {
        let text = format!("Too many columns: {}. Maximum: {}", columns.len(), limits::COLUMNS);
        return Err(Error::new(Code::TooManyColumns, text));
    }
    if !columns.iter().any(ColumnDef::is_stored) {
        return Err(Error::new(Code::EmptyListOfColumnsPassed, "Cannot CREATE table without physical columns"));
    }
    for (i, c) in columns.iter().enumerate() {
        if columns.iter().take(i).any(|o| o.name == c.name) {
            let text = format!("Cannot add column {}: column with this name already exists", c.name);
            return Err(Error::new(Code::IllegalColumn, text));
        }
    }
    Ok(())
}
