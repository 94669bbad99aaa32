//! Arguments of the engines whose merges fold rows, and the hidden column of their tables by which the last row is known.

use super::columns::refuse;
use crate::sql::ast;
use crate::sql::display::format_expr;
use crate::sql::rewrite::columns_read;
use olly_types::schema::{ColumnDef, DefaultKind, Engine, FoldDef, Folding, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, Type};
use std::sync::Arc;

/// The name of a column that is an argument.
fn name(e: &ast::Expr) -> Result<Arc<str>> {
    match &e.kind {
        ast::ExprKind::Identifier(parts) => {
            let parts: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
            Ok(parts.join(".").into())
        }
        _ => Err(Error::new(Code::BadArguments, "Wrong number of engine arguments.")),
    }
}

/// 42 for an engine with arguments and none of the clauses by which ClickHouse tells today's syntax from its first one. To take the
/// empty key, as is done beside one of them, would fold all rows into one.
pub(super) fn key_is_not_forgotten(c: &ast::CreateTable) -> Result<()> {
    let s = &c.storage;
    let has_arguments = s.engine.as_ref().and_then(|e| e.args.as_ref()).is_some_and(|args| !args.is_empty());
    let has_key = [&s.order_by, &s.primary_key, &s.partition_by, &s.sample_by].iter().any(|key| key.is_some());
    let has_element = c.elements.as_ref().is_some_and(|e| {
        e.primary_key.is_some() || e.marked_key().is_some() || !e.indexes.is_empty() || !e.projections.is_empty()
    });
    let has_setting = s.settings.iter().any(|s| !matches!(s.value, ast::SettingValue::Default));
    if !has_arguments || has_key || has_element || has_setting {
        return Ok(());
    }
    let text = "ORDER BY or PRIMARY KEY clause is missing: an engine with arguments needs one";
    Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text))
}

struct Arguments<'a> {
    engine: &'static str,
    columns: &'a [ColumnDef],
}

impl Arguments<'_> {
    fn column(&self, name: &str, missing: &str) -> Result<&ColumnDef> {
        let found = self.columns.iter().find(|c| !c.hidden && c.is_stored() && *c.name == *name);
        found.ok_or_else(|| Error::new(Code::NoSuchColumnInTable, missing))
    }

    fn version(&self, e: &ast::Expr) -> Result<Arc<str>> {
        let name = name(e)?;
        let column = self.column(&name, &format!("Version column {name} does not exist in table declaration."))?;
        let base: &Type = match column.ty.unnamed() {
            Type::LowCardinality(inner) => inner,
            ty => ty,
        };
        if !(base.is_number() || base.is_wide_integer() || base.is_temporal() || matches!(base, Type::Time(_))) {
            let text = format!(
                "The column {name} cannot be used as a version column for storage {} because it is of type {} (must be of an integer type or of type Date/DateTime/DateTime64).",
                self.engine, column.ty
            );
            return Err(Error::new(Code::BadTypeOfField, text));
        }
        Ok(name)
    }

    /// A column that must be of one type.
    fn of_type(&self, e: &ast::Expr, what: &str, ty: &Type) -> Result<Arc<str>> {
        let name = name(e)?;
        let column = self.column(&name, &format!("{what} column {name} does not exist in table declaration."))?;
        let own = column.ty.unnamed();
        if own != ty && (own, ty) != (&Type::Bool, &Type::UInt8) {
            let text = format!(
                "{what} column ({name}) for storage {} must have type {ty}. Provided column of type {}.",
                self.engine, column.ty
            );
            return Err(Error::new(Code::BadTypeOfField, text));
        }
        Ok(name)
    }

    /// `a` or `(a, b)`: what is summed, or has its last value.
    fn measures(&self, e: &ast::Expr, schema: &TableSchema) -> Result<Vec<Arc<str>>> {
        let may_be_keys = schema.is_on(match schema.engine.folding() {
            Some(Folding::Summing) => "allow_summing_columns_in_partition_or_order_key",
            _ => "allow_coalescing_columns_in_partition_or_order_key",
        });
        let mut out: Vec<Arc<str>> = Vec::new();
        for part in super::keys::parts(e) {
            let name = name(part)?;
            if out.contains(&name) {
                let text = format!("Column {name} is listed multiple times in the list of columns to sum.");
                return Err(Error::new(Code::BadArguments, text));
            }
            if self.columns.iter().any(|c| crate::insert::nested_of(c) == Some(&name)) {
                out.push(name);
                continue;
            }
            let missing = format!("Column {name} listed in columns to sum does not exist in table declaration.");
            let column = self.column(&name, &missing)?;
            for (what, key) in [("sorting", &schema.sort_key), ("partition", &schema.partition_key)] {
                // Where a setting allows it, the column keeps its value.
                if !may_be_keys && is_of_key(column, key, self.columns) {
                    let text = format!(
                        "Columns: {name} listed both in columns to sum and in {what} key. That is not allowed."
                    );
                    return Err(Error::new(Code::BadArguments, text));
                }
            }
            out.push(name);
        }
        Ok(out)
    }
}

/// Completes the schema of a table whose merges fold rows; `own`: arguments of the engine.
pub(super) fn complete(schema: &mut TableSchema, own: &[ast::Expr], columns: &mut Vec<ColumnDef>) -> Result<()> {
    let Some(folding) = schema.engine.folding() else { return Ok(()) };
    let (engine, arrival) = (schema.engine.name(), super::create::next_id(columns));
    let wrong = |takes: &str| {
        let text = format!("With extended storage definition syntax storage {engine} requires {takes}");
        Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text))
    };
    let mut fold =
        FoldDef { arrival, version: None, deleted: None, sign: None, measures: Vec::new(), added_keys: Vec::new() };
    let args = Arguments { engine, columns };
    match (folding, own) {
        (Folding::Replacing, []) => {}
        (Folding::Replacing, [version]) => fold.version = Some(args.version(version)?),
        (Folding::Replacing, [version, deleted]) => {
            fold.version = Some(args.version(version)?);
            if name(version)? == name(deleted)? {
                let text = format!("The version and is_deleted column cannot be the same column ({}).", name(version)?);
                return Err(Error::new(Code::BadArguments, text));
            }
            fold.deleted = Some(args.of_type(deleted, "is_deleted", &Type::UInt8)?);
        }
        (Folding::Replacing, _) => return wrong("0 to 2 parameters"),
        (Folding::Aggregating, []) => measured(schema, columns)?,
        (Folding::Aggregating, _) => return wrong("no parameters"),
        (Folding::Summing | Folding::Coalescing, []) => {}
        (Folding::Summing | Folding::Coalescing, [measures]) => fold.measures = args.measures(measures, schema)?,
        (Folding::Summing | Folding::Coalescing, _) => return wrong("0 to 1 parameters"),
        (Folding::Collapsing, [sign]) => fold.sign = Some(args.of_type(sign, "Sign", &Type::Int8)?),
        (Folding::Collapsing, _) => return wrong("1 parameters"),
        (Folding::VersionedCollapsing, [sign, version]) => {
            fold.sign = Some(args.of_type(sign, "Sign", &Type::Int8)?);
            let version = args.version(version)?;
            if fold.sign.as_ref() == Some(&version) {
                let text = format!("The version and sign column cannot be the same column ({version}).");
                return Err(Error::new(Code::BadArguments, text));
            }
            // Rows of one version are equal rows.
            if let Some(id) = columns.iter().find(|c| c.name == version).map(|c| c.id)
                && !schema.sort_key.contains(&id)
            {
                schema.sort_key.push(id);
                let known = if schema.sort_key_text.is_empty() { "" } else { ", " };
                schema.sort_key_text.push_str(known);
                crate::sql::display::write_ident(&mut schema.sort_key_text, &version);
            }
            fold.version = Some(version);
        }
        (Folding::VersionedCollapsing, _) => return wrong("2 parameters"),
    }
    check_maps(schema.engine, columns, |_| true)?;
    check_tuples(schema.engine, columns)?;
    columns.push(ColumnDef { hidden: true, ..ColumnDef::plain(arrival.0, "order of arrival", Type::UInt64) });
    schema.fold = Some(Box::new(fold));
    Ok(())
}

/// Refuses `new` columns of a SummingMergeTree that would be summed by several keys.
pub(super) fn check_maps(engine: Engine, columns: &[ColumnDef], new: impl Fn(&ColumnDef) -> bool) -> Result<()> {
    let several = |c: &ColumnDef| new(c) && crate::bind::map_to_sum(columns, c).is_some_and(|(_, keys)| keys > 1);
    let is_summed = engine.folding() == Some(Folding::Summing);
    refuse(is_summed && columns.iter().any(several), "several keys of a Nested table …Map in a SummingMergeTree")
}

/// Refuses the columns of a CoalescingMergeTree of which ClickHouse keeps the first row's value, whatever their function is.
pub(super) fn check_tuples(engine: Engine, columns: &[ColumnDef]) -> Result<()> {
    let is_lost = |c: &ColumnDef| match &c.ty {
        Type::SimpleAggregateFunction(function, ty) => **function != *"any" && matches!(**ty, Type::Tuple(_)),
        _ => false,
    };
    let any = engine.folding() == Some(Folding::Coalescing) && columns.iter().filter(|c| !c.hidden).any(is_lost);
    refuse(any, "a SimpleAggregateFunction of a tuple in a CoalescingMergeTree")
}

/// Refuses a column of which a key reads subcolumns alone, where ClickHouse sums it or takes its last value: a column that a key
/// reads keeps its first one here.
pub(super) fn check_subcolumns(t: &TableSchema) -> Result<()> {
    let Some(fold) = &t.fold else { return Ok(()) };
    let is_folded = |c: &&ColumnDef| match (t.engine.folding(), &c.ty) {
        (_, Type::AggregateFunction(_) | Type::SimpleAggregateFunction(..)) => false,
        (Some(Folding::Summing), ty) => ty.base().is_number() || ty.base().is_decimal() || ty.base().is_wide(),
        (folding, _) => folding == Some(Folding::Coalescing),
    };
    let is_listed = |c: &&ColumnDef| fold.measures.is_empty() || fold.measures.contains(&c.name);
    let is_whole = |c: &ColumnDef| is_of_key(c, &t.sort_key, &t.columns) || is_of_key(c, &t.partition_key, &t.columns);
    let mut folded = t.declared_stored().filter(is_folded).filter(is_listed);
    let Some(column) = folded.find(|c| super::readers::in_declared_key(t, c) && !is_whole(c)) else { return Ok(()) };
    let (name, engine) = (&column.name, t.engine.name());
    Err(Error::unsupported(format!("A subcolumn of {name} in a key of a {engine} (make it a column of its own)")))
}

/// Whether a column is a part of a key, or one of its expressions reads it.
fn is_of_key(column: &ColumnDef, key: &[ColumnId], columns: &[ColumnDef]) -> bool {
    let hidden = columns.iter().filter(|c| c.hidden && key.contains(&c.id));
    let exprs = hidden.filter_map(|c| crate::sql::expression_of(c.default.as_deref()?).ok());
    key.contains(&column.id) || exprs.flat_map(|e| columns_read(&e)).any(|name| *name == *column.name)
}

/// 36 for columns of an AggregatingMergeTree that would have any value of those of a key.
fn measured(schema: &TableSchema, columns: &[ColumnDef]) -> Result<()> {
    let loose = |c: &&ColumnDef| {
        !c.hidden
            && matches!(c.default_kind, DefaultKind::None | DefaultKind::Default)
            && !matches!(c.ty, Type::AggregateFunction(_) | Type::SimpleAggregateFunction(..))
            && !is_of_key(c, &schema.sort_key, columns)
            && !is_of_key(c, &schema.partition_key, columns)
    };
    // A table without any measure may have what it wants.
    let measure = |c: &ColumnDef| matches!(c.ty, Type::AggregateFunction(_) | Type::SimpleAggregateFunction(..));
    if !columns.iter().any(measure) || schema.is_on("allow_dimensions_outside_sorting_key") {
        return Ok(());
    }
    let loose: Vec<&str> = columns.iter().filter(loose).map(|c| &*c.name).collect();
    if loose.is_empty() {
        return Ok(());
    }
    let text = format!(
        "Column(s) {} of the AggregatingMergeTree table are neither part of the sorting key nor aggregate measures (AggregateFunction or SimpleAggregateFunction)",
        loose.join(", ")
    );
    Err(Error::new(Code::BadArguments, text))
}

/// Lets merges tell rows apart by the parts that MODIFY ORDER BY adds to a key of `old` parts, as texts.
pub(super) fn add_keys(t: &mut TableSchema, old: &[String], new: &[&ast::Expr]) -> Result<()> {
    let (engine, is_versioned) = (t.engine.name(), t.engine.folding() == Some(Folding::VersionedCollapsing));
    let Some(fold) = &mut t.fold else { return Ok(()) };
    // Its rows lie in any data group.
    refuse(old.is_empty(), &format!("MODIFY ORDER BY of a {engine} without a key"))?;
    let (kept, added): (Vec<&ast::Expr>, Vec<_>) = new.iter().partition(|part| old.contains(&format_expr(part)));
    let all_stay = old.iter().all(|text| kept.iter().any(|part| format_expr(part) == *text));
    let are_columns = added.iter().all(|part| matches!(part.kind, ast::ExprKind::Identifier(_)));
    refuse(is_versioned, &format!("MODIFY ORDER BY of a {engine}"))?;
    refuse(!all_stay || !are_columns, &format!("MODIFY ORDER BY of a {engine} other than by adding columns"))?;
    for part in added {
        fold.added_keys.push(name(part)?);
    }
    Ok(())
}

/// What a column is to merges that choose among rows by it.
fn role(t: &TableSchema, name: &str) -> Option<&'static str> {
    let fold = t.fold.as_ref()?;
    let roles = [(&fold.version, "version"), (&fold.deleted, "is_deleted"), (&fold.sign, "sign")];
    roles.into_iter().find(|(own, _)| own.as_deref() == Some(name)).map(|(_, role)| role)
}

fn forbidden(what: &str, role: Option<&str>, name: &str) -> Result<()> {
    let text = role.map(|role| format!("Trying to ALTER {what} {role} ({name}) column."));
    text.map_or(Ok(()), |text| Err(Error::new(Code::AlterOfColumnIsForbidden, text)))
}

/// Refuses to take a column's name or the column away that merges look at.
pub(super) fn keeps(t: &TableSchema, what: &str, name: &str) -> Result<()> {
    let summed = t.fold.as_ref().is_some_and(|fold| fold.measures.iter().any(|m| **m == *name));
    forbidden(what, role(t, name).or(summed.then_some("columns to sum")), name)
}

/// Refuses to clear a column by which merges choose among rows.
pub(super) fn keeps_values(t: &TableSchema, name: &str) -> Result<()> {
    forbidden("DROP", role(t, name), name)
}

/// Refuses the sign a TTL or a default, and `is_deleted` unless its type is said too, as ClickHouse does. Rows would vanish as their
/// sign expires, and deleted ones come back.
pub(super) fn keeps_marks(t: &TableSchema, column: &ast::ColumnDef) -> Result<()> {
    let name = &column.name.value;
    let is_kept = |role: &&str| *role == "sign" || *role == "is_deleted" && column.data_type.is_none();
    let gives_values = column.ttl.is_some() || column.default.is_some();
    forbidden("the TTL or the default of", role(t, name).filter(|role| gives_values && is_kept(role)), name)
}

/// Refuses a type for such a column in which other rows would be chosen.
pub(super) fn keeps_order(t: &TableSchema, column: &ColumnDef, to: &Type) -> Result<()> {
    let Some(role) = role(t, &column.name) else { return Ok(()) };
    let integer = |ty: &Type| match ty {
        Type::Wide(wide) if wide.is_integer() => Some((wide.is_signed(), wide.bytes())),
        ty => ty.carrier().primitive_width().filter(|_| ty.is_integer()).map(|bytes| (ty.is_signed_integer(), bytes)),
    };
    let same = match (&column.ty, to) {
        (Type::DateTime(_), Type::DateTime(_)) | (Type::DateTime64(..), Type::DateTime64(..)) => true,
        (from, to) => integer(from).zip(integer(to)).is_some_and(|((signed, bytes), to)| {
            to == (signed, bytes) || role == "version" && to.0 == signed && to.1 > bytes
        }),
    };
    let text = format!(
        "Cannot alter {role} column {} from type {} to type {to}: merges would choose other rows",
        column.name, column.ty
    );
    if same { Ok(()) } else { Err(Error::new(Code::AlterOfColumnIsForbidden, text)) }
}
