//! What in a table's definition reads a column. `a.b` is a part of column `a`, unless another column is called so.

use super::subcolumns::{leaves, subcolumns};
use super::ttl;
use crate::exec::QueryEnv;
use crate::insert::nested_of;
use crate::sql::rewrite::{columns_read, drop_aliases, expand_aliases, inline_aliases, is_within};
use crate::sql::{ast, expression_of};
use olly_types::schema::{ColumnDef, DefaultKind, TableSchema};
use olly_types::{Code, ColumnId, Error, Result};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Spares parsing, which is asked for every pair of columns: a name is written as it is but for escapes and quotes around its parts.
fn may_name(text: &str, name: &str) -> bool {
    text.contains(name) || text.contains(['\\', '`'])
}

/// Whether an expression reads the column.
pub fn reads(text: &str, column: &str) -> bool {
    may_name(text, column) && expression_of(text).is_ok_and(|e| columns_read(&e).iter().any(|n| is_within(n, column)))
}

/// Whether it names the column itself, not only a subcolumn.
pub fn reads_whole(text: &str, column: &str) -> bool {
    may_name(text, column) && expression_of(text).is_ok_and(|e| columns_read(&e).iter().any(|n| n == column))
}

/// Other columns that are called as if they were parts of this one: `http.status` beside `http`. Not those for which it has a part of
/// that name, which may be meant as well.
pub(super) fn namesakes(columns: &[ColumnDef], column: &ColumnDef) -> Vec<Arc<str>> {
    let is_part = |name: &str| subcolumns(&column.name, &column.ty).iter().any(|(own, _)| own == name);
    let others = columns.iter().filter(|c| !c.hidden && c.name != column.name && is_within(&c.name, &column.name));
    others.filter(|c| !is_part(&c.name)).map(|c| Arc::clone(&c.name)).collect()
}

/// 36 where a value in one column of a MergeTree table is called as one in another (`p.x` beside a tuple `p`), unless it was so
/// `before`: keys and TTLs that read the one would come to read the other.
pub(super) fn names_differ(t: &TableSchema, before: Option<&TableSchema>) -> Result<()> {
    if !t.engine.is_merge_tree() {
        return Ok(());
    }
    let known = before.map(shared_names).unwrap_or_default();
    match shared_names(t).into_iter().find(|(name, _)| !known.contains_key(name)) {
        Some((name, [one, other])) => {
            let text = format!("Columns `{one}` and `{other}` both have a value that is called `{name}`: rename one");
            Err(Error::new(Code::BadArguments, text))
        }
        None => Ok(()),
    }
}

/// Such names, each with two columns that have it.
fn shared_names(t: &TableSchema) -> BTreeMap<String, [&str; 2]> {
    let (mut owners, mut shared) = (BTreeMap::new(), BTreeMap::new());
    for column in t.declared_stored() {
        for name in leaves(&column.name, &column.ty) {
            let first = *owners.entry(name.clone()).or_insert(&*column.name);
            if *first != *column.name {
                shared.insert(name, [first, &*column.name]);
            }
        }
    }
    shared
}

/// 48 where a column has come under a name by which a TTL has read a part of another: rows would expire by the new one's values.
pub(super) fn takes_no_ttl(t: &TableSchema, before: &TableSchema) -> Result<()> {
    let is_new = |c: &&ColumnDef| before.column_named(&c.name).is_none();
    if !t.declared().any(|c| is_new(&c)) {
        return Ok(());
    }
    let read_in = |t: &TableSchema| -> Vec<String> {
        let earlier = t.earlier_ttls.iter().map(|own| own.text.as_str());
        ttl::all(t).into_iter().chain(earlier).flat_map(ttl::names).collect()
    };
    let (mut read, then) = (read_in(t), read_in(before));
    read.retain(|name| then.contains(name));
    let taker = t.declared().filter(is_new).find(|c| is_named(&t.columns, &read, c));
    taker.map_or(Ok(()), |c| {
        Err(Error::unsupported(format!(
            "a column `{}`, as a TTL calls a part of another one (remove that TTL first),",
            c.name
        )))
    })
}

/// Refuses to take a column's values while a constraint, the key of a projection or the TTL of a column reads it.
pub(super) fn may_be_unstored(t: &TableSchema, column: &ColumnDef) -> Result<()> {
    let is_read = |text: &str| reads_column(&t.columns, text, column);
    let breaks = |code: Code, what: String| {
        Error::new(code, format!("Cannot apply ALTER because it breaks {what}: '{}' would not be stored", column.name))
    };
    if let Some(k) = t.constraints.iter().find(|k| is_read(&k.expression)) {
        return Err(breaks(Code::UnknownIdentifier, format!("constraint {}", k.name)));
    }
    for p in &t.projections {
        let (aggregates, keys) = super::projection::projection_keys(&p.query);
        if keys.iter().any(|key| is_read(key)) {
            let code = if aggregates { Code::AlterOfColumnIsForbidden } else { Code::UnknownIdentifier };
            return Err(breaks(code, format!("projection {}", p.name)));
        }
    }
    is_in_no_column_ttl(t, column)
}

/// 47 where the TTL of a column reads this one, which is not stored.
fn is_in_no_column_ttl(t: &TableSchema, column: &ColumnDef) -> Result<()> {
    expiring_by(t, column).next().map_or(Ok(()), |other| {
        let text = format!("Missing columns: '{}' while processing the TTL of column `{}`", column.name, other.name);
        Err(Error::new(Code::UnknownIdentifier, text))
    })
}

/// The same of all that are not stored: values would expire by what an ALIAS says when they are read.
pub(super) fn ttls_read_stored(t: &TableSchema) -> Result<()> {
    t.declared().filter(|c| !c.is_stored()).try_for_each(|c| is_in_no_column_ttl(t, c))
}

/// The columns whose TTL reads this one.
fn expiring_by<'t>(t: &'t TableSchema, column: &ColumnDef) -> impl Iterator<Item = &'t ColumnDef> {
    t.columns.iter().filter(|c| c.ttl.as_deref().is_some_and(|ttl| reads_column(&t.columns, ttl, column)))
}

/// Whether one of the names that an expression reads means the column, or a part of it.
pub(super) fn is_named(columns: &[ColumnDef], read: &[String], column: &ColumnDef) -> bool {
    let mut names = read.iter().filter(|name| is_within(name, &column.name));
    names.any(|name| !namesakes(columns, column).iter().any(|other| is_within(name, other)))
}

/// The same, or the whole of its Nested, where no column is called so.
pub(super) fn is_among(columns: &[ColumnDef], read: &[String], column: &ColumnDef) -> bool {
    let is_read =
        |nested: &str| read.iter().any(|name| name == nested) && columns.iter().all(|c| c.hidden || *c.name != *nested);
    is_named(columns, read, column) || nested_of(column).is_some_and(is_read)
}

/// Whether an expression over these columns reads that one.
pub(crate) fn reads_column(columns: &[ColumnDef], text: &str, column: &ColumnDef) -> bool {
    let nested = nested_of(column);
    // An alias hides a Nested of its name. A column counts all the same: keys know no aliases.
    may_name(text, nested.unwrap_or(&column.name))
        && expression_of(text).is_ok_and(|mut e| {
            nested.is_some() && inline_aliases(&mut e).is_err() || is_among(columns, &columns_read(&e), column)
        })
}

/// The columns that some expressions read, also by way of the defaults of these.
pub(crate) fn inputs<'t>(t: &'t TableSchema, texts: Vec<&'t str>) -> Vec<&'t ColumnDef> {
    inputs_beside(t, texts, |_| false)
}

/// The same but for columns whose values are given, and what only their defaults read.
pub(crate) fn inputs_beside<'t>(
    t: &'t TableSchema,
    mut texts: Vec<&'t str>,
    is_given: impl Fn(&ColumnDef) -> bool,
) -> Vec<&'t ColumnDef> {
    let mut read = Vec::new();
    // Each with whether a text so far reads it: in a chain of defaults all would be asked again for each link.
    let mut left: Vec<(&ColumnDef, bool)> = t.columns.iter().filter(|c| !is_given(c)).map(|c| (c, false)).collect();
    loop {
        for (c, is_read) in &mut left {
            *is_read = *is_read || texts.iter().any(|text| reads_column(&t.columns, text, c));
        }
        let Some(at) = left.iter().position(|(_, is_read)| *is_read) else { return read };
        let (column, _) = left.swap_remove(at);
        texts.clear();
        texts.extend(column.default.as_deref());
        read.push(column);
    }
}

/// Those of some columns whose defaults read another of them, each behind those that it reads.
pub(super) fn computed_of_each_other(env: &QueryEnv, t: &TableSchema, ids: &[ColumnId]) -> Result<Vec<ColumnId>> {
    let mut found = Vec::new();
    for column in t.columns.iter().filter(|c| ids.contains(&c.id)) {
        env.cancel.check()?;
        let read = inputs(t, column.default.as_deref().into_iter().collect());
        if read.iter().any(|c| ids.contains(&c.id)) {
            // A column has more inputs than any that it reads.
            found.push((read.len(), column.id));
        }
    }
    found.sort_unstable();
    Ok(found.into_iter().map(|(_, id)| id).collect())
}

/// An expression over a table's columns with what its ALIAS columns stand for in their places.
///
/// # Errors
/// Those of syntax; 168 where that makes too much of it.
pub(crate) fn without_alias_columns(t: &TableSchema, text: &str) -> Result<ast::Expr> {
    let is_alias = |c: &ColumnDef| c.default_kind == DefaultKind::Alias;
    if !t.columns.iter().any(is_alias) {
        return expression_of(text);
    }
    let mut all = vec![expression_of(text)?];
    for column in inputs(t, vec![text]).into_iter().filter(|c| is_alias(c)) {
        let mut value = expression_of(column.default.as_deref().unwrap_or_default())?;
        inline_aliases(&mut value)?;
        all.push(ast::Expr { alias: Some(Box::new(ast::Ident::new(&*column.name))), ..value });
    }
    if all.len() > 1 {
        expand_aliases(&mut all)?;
        all.iter_mut().for_each(drop_aliases);
    }
    Ok(all.swap_remove(0))
}

/// Whether a key holds the column, itself or in an expression.
pub fn key_reads(t: &TableSchema, key: &[ColumnId], column: &ColumnDef) -> bool {
    let is_read = |text: &str| reads_column(&t.columns, text, column);
    let is_made_of = |k: &ColumnDef| k.hidden && k.default.as_deref().is_some_and(is_read);
    key.iter().filter_map(|id| t.column(*id)).any(|k| k.id == column.id || is_made_of(k))
}

/// Whether any key of the table does, or its routing: the column must stay, with its name and type.
pub(crate) fn in_key(t: &TableSchema, column: &ColumnDef) -> bool {
    in_declared_key(t, column) || key_reads(t, &t.routing, column)
}

/// Whether a key of its definition does: the values must stay too. Those of the routing may change, since no read goes by it.
pub(crate) fn in_declared_key(t: &TableSchema, column: &ColumnDef) -> bool {
    let keys = [&t.sort_key, &t.partition_key];
    // MODIFY ORDER BY adds to the key that is shown alone.
    let is_shown = reads_column(&t.columns, &format!("tuple({})", t.sort_key_text), column);
    keys.iter().any(|key| key_reads(t, key, column))
        || is_shown
        || reads_column(&t.columns, &t.sampling_key_text, column)
}

/// Refuses (524) a change of a column that the routing alone reads. SHOW CREATE has it in no key, so the message says why.
pub(super) fn chooses_no_group(t: &TableSchema, column: &ColumnDef) -> Result<()> {
    if !key_reads(t, &t.routing, column) || in_declared_key(t, column) {
        return Ok(());
    }
    let (table, name) = (&t.name, &column.name);
    let text = format!(
        "Column {name} chooses the data group of each new row of {table}, so it cannot be cleared, dropped, renamed or given \
         another type. To empty it, use ALTER TABLE with UPDATE {name} = defaultValueOfArgumentType({name}) WHERE 1; for another \
         name or type, add a column beside it"
    );
    Err(Error::new(Code::AlterOfColumnIsForbidden, text))
}

/// Whether a column tells where a row is, or which of several stays: no UPDATE may change it.
pub(crate) fn identifies_rows(t: &TableSchema, column: &ColumnDef) -> bool {
    let mut marks = t.fold.iter().flat_map(|f| [&f.version, &f.sign]).flatten();
    in_declared_key(t, column) || marks.any(|own| *own == column.name)
}

/// Whether a MATERIALIZED column reads it, itself or through an ALIAS.
pub(super) fn is_materialized_from(t: &TableSchema, column: &ColumnDef) -> bool {
    let mut made = t.columns.iter().filter(|c| c.default_kind == DefaultKind::Materialized && !c.hidden);
    made.any(|c| c.default.as_deref().is_some_and(|text| reads_column(&t.columns, text, column)))
        || !crate::bind::changed::made_of(t, std::iter::once(column.id)).is_empty()
}

/// What reads a column, beside keys and defaults.
#[derive(PartialEq)]
pub(super) enum Reader {
    Ttl,
    /// By the column's [`first_id`].
    ColumnTtl(ColumnId),
    Index(String),
    Constraint(String),
}

impl Reader {
    /// As messages call it.
    pub fn shown(&self, t: &TableSchema) -> String {
        match self {
            Reader::Ttl => "the TTL of the table".to_string(),
            Reader::ColumnTtl(id) => {
                let column = t.declared().find(|c| first_id(t, c) == *id);
                format!("the TTL of column `{}`", column.map_or("", |c| &*c.name))
            }
            Reader::Index(name) => format!("skip index {name}"),
            Reader::Constraint(name) => format!("constraint {name}"),
        }
    }
}

/// The id that a column had in its first type: no other name or type changes it.
fn first_id(t: &TableSchema, column: &ColumnDef) -> ColumnId {
    t.lineage(column).last().map_or(column.id, |first| first.id)
}

/// The TTLs, indexes and constraints that read a column.
pub(super) fn readers(t: &TableSchema, column: &ColumnDef) -> Vec<Reader> {
    let is_read = |text: &str| reads_column(&t.columns, text, column);
    let mut out = Vec::new();
    if is_among(&t.columns, &ttl::names(&t.ttl_text), column) {
        out.push(Reader::Ttl);
    }
    out.extend(expiring_by(t, column).map(|c| Reader::ColumnTtl(first_id(t, c))));
    out.extend(t.indexes.iter().filter(|i| is_read(&i.expression)).map(|i| Reader::Index(i.name.clone())));
    out.extend(t.constraints.iter().filter(|k| is_read(&k.expression)).map(|k| Reader::Constraint(k.name.clone())));
    out
}
