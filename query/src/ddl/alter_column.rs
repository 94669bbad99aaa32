//! Commands of ALTER TABLE on columns.

mod retype;

use super::codecs::{codec_of, still_apply};
use super::columns::{added, declarable, default_of, kept_text, or_null, refuse, says_null_once, suspicious, text_of};
use super::create::since_mark;
use super::readers::{
    Reader, chooses_no_group, in_key, may_be_unstored, names_differ, namesakes, readers, reads, reads_column,
    takes_no_ttl,
};
use super::table_settings::{self, note_written, of_column};
use crate::agg::combinator::state::checked;
use crate::exec::QueryEnv;
use crate::sql::ast::{self, AlterCommand, ColumnPosition};
use crate::sql::display::format_expr;
use crate::sql::expression_of;
use crate::sql::rewrite::{expanded, is_within, rename_column};
use olly_types::catalog::is_shared_table;
use olly_types::schema::{ColumnDef, DefaultKind, Engine, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, Type};
use std::sync::Arc;

/// Changes of one statement.
pub(super) struct Columns<'a> {
    env: &'a Arc<QueryEnv>,
    /// The table before the statement.
    table: &'a TableSchema,
    /// Names that the statement added.
    pub added: Vec<String>,
    /// Names that it gave to columns there were.
    renamed: Vec<String>,
    /// Names of those that it modified.
    modified: Vec<String>,
    /// Those whose default was given, or converted to another type.
    defaulted: Vec<String>,
    /// Columns that it dropped, each with what read it then.
    dropped: Vec<(ColumnDef, Vec<Reader>)>,
}

fn not_found(t: &TableSchema, name: &str, to: &str) -> Error {
    let text = format!("Wrong column name. Cannot find column `{name}` to {to}{}", near(t, name));
    Error::new(Code::NotFoundColumnInBlock, text)
}

/// Whether columns that come to a table are [`ColumnDef::blank`]. Not where OTLP fills it, whose new rows may lack columns too.
fn adds_blank(t: &TableSchema) -> bool {
    t.engine == Engine::Memory && !is_shared_table(&t.database, &t.name)
}

/// A view shows the columns of the table that was made for it, in ClickHouse with their comments.
fn keeps_comments(t: &TableSchema) -> bool {
    t.view.as_ref().is_some_and(|view| view.inner_engine.is_some())
}

fn renamed_and_modified(name: &str) -> Error {
    let text = format!("Cannot rename and modify the same column `{name}` in a single ALTER query");
    Error::new(Code::NotImplemented, text)
}

/// Refuses (524) to do `what` to a column that a key reads, or the routing.
fn in_no_key(t: &TableSchema, column: &ColumnDef, what: &str) -> Result<()> {
    chooses_no_group(t, column)?;
    if in_key(t, column) {
        let text = format!("Trying to ALTER {what} key {} column which is a part of key expression", column.name);
        return Err(Error::new(Code::AlterOfColumnIsForbidden, text));
    }
    Ok(())
}

/// The column that CLEAR names, or those of a Nested, each with its place; none where it need not exist and does not.
pub(super) fn to_clear(t: &TableSchema, if_exists: bool, name: &str) -> Result<Vec<(usize, ColumnDef)>> {
    let found: Vec<_> = meant(t, name).into_iter().filter_map(|i| Some((i, t.columns.get(i)?.clone()))).collect();
    if found.is_empty() && !if_exists {
        return Err(not_found(t, name, "drop"));
    }
    for (_, column) in &found {
        in_no_key(t, column, "DROP")?;
        super::fold::keeps_values(t, &column.name)?;
    }
    Ok(found)
}

pub(super) fn none_left() -> Error {
    Error::new(Code::BadArguments, "Cannot DROP or CLEAR all columns")
}

impl<'a> Columns<'a> {
    pub fn new(env: &'a Arc<QueryEnv>, table: &'a TableSchema) -> Columns<'a> {
        Columns {
            env,
            table,
            added: Vec::new(),
            renamed: Vec::new(),
            modified: Vec::new(),
            defaulted: Vec::new(),
            dropped: Vec::new(),
        }
    }

    /// Does a command; false where it is none on columns.
    pub fn apply(&mut self, t: &mut TableSchema, command: &AlterCommand) -> Result<bool> {
        use AlterCommand::*;
        match command {
            AddColumn { column, .. } | ModifyColumn { column, .. } if column.primary_key => {
                let text = "Cannot specify PRIMARY KEY in ALTER: it can only be defined when the table is created";
                return Err(Error::new(Code::BadArguments, text));
            }
            AddColumn { column, .. } | ModifyColumn { column, .. } if column.collate.is_some() => {
                return Err(Error::unsupported("COLLATE in ALTER"));
            }
            command if self.is_ignored(command) => {}
            AddColumn { if_not_exists, column, position } => self.add(t, *if_not_exists, column, position.as_ref())?,
            DropColumn { if_exists, column } => self.drop(t, *if_exists, &column.value)?,
            ClearColumn { if_exists, column, partition } => {
                refuse(partition.is_some(), "CLEAR COLUMN … IN PARTITION")?;
                for (i, old) in to_clear(t, *if_exists, &column.value)? {
                    // As in ClickHouse, the rows of a Memory table keep their values.
                    if t.engine != Engine::Memory {
                        self.clear(t, i, old)?;
                    }
                }
            }
            ModifyColumn { if_exists, column, position } => self.modify(t, *if_exists, column, position.as_ref())?,
            ModifyColumnRemove { if_exists, column, property } => {
                remove(t, *if_exists, &column.value, property)?;
                self.modified.push(column.value.clone());
                // Parts have no values of what was an ALIAS.
                if let Some(i) = named(t, &column.value).filter(|_| property == "ALIAS") {
                    if self.table.column_named(&column.value).is_none_or(|c| c.default_kind != DefaultKind::Alias) {
                        let text = format!("Column `{}` doesn't have ALIAS, cannot remove it", column.value);
                        return Err(Error::new(Code::BadArguments, text));
                    }
                    let stored = at(t, i)?.clone();
                    self.replace(t, i, stored)?;
                }
            }
            AddEnumValues { if_exists, column, members } => self.add_members(t, *if_exists, &column.value, members)?,
            ModifyColumnSetting { if_exists, column, settings } => {
                let Some(column) = to_modify(t, *if_exists, &column.value)? else { return Ok(true) };
                let given = of_column(settings)?;
                table_settings::modify(&mut column.settings, &mut column.written_settings, given, settings);
            }
            ModifyColumnResetSetting { if_exists, column, names } => {
                let Some(column) = to_modify(t, *if_exists, &column.value)? else { return Ok(true) };
                column.settings.retain(|(own, _)| !names.iter().any(|name| name.value == *own));
                column.written_settings.retain(|own, _| !names.iter().any(|name| name.value == *own));
            }
            RenameColumn { if_exists, from, to } => self.rename(t, *if_exists, &from.value, &to.value)?,
            CommentColumn { if_exists, column, comment } => match named(t, &column.value) {
                Some(_) if keeps_comments(t) => {}
                Some(i) => at(t, i)?.comment = text_of(&Some(comment.clone())),
                None if *if_exists => {}
                None => return Err(not_found(t, &column.value, "comment")),
            },
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Whether IF EXISTS or IF NOT EXISTS makes nothing of a command. ClickHouse asks the table as it was before the statement.
    fn is_ignored(&self, command: &AlterCommand) -> bool {
        use AlterCommand::*;
        let had = |name: &ast::Ident| !meant(self.table, &name.value).is_empty();
        match command {
            AddColumn { if_not_exists: true, column, .. } => had(&column.name),
            ModifyColumn { if_exists: true, column, .. } => !had(&column.name),
            DropColumn { if_exists: true, column }
            | ClearColumn { if_exists: true, column, .. }
            | CommentColumn { if_exists: true, column, .. }
            | ModifyColumnRemove { if_exists: true, column, .. }
            | RenameColumn { if_exists: true, from: column, .. } => !had(column),
            _ => false,
        }
    }

    fn add(
        &mut self,
        t: &mut TableSchema,
        if_not_exists: bool,
        column: &ast::ColumnDef,
        position: Option<&ColumnPosition>,
    ) -> Result<()> {
        let name = &column.name.value;
        let nested = format!("{name}.");
        if t.columns.iter().any(|c| !c.hidden && (*c.name == **name || c.name.starts_with(&nested))) {
            let text = format!("Cannot add column `{name}`: column with this name already exists");
            return if if_not_exists { Ok(()) } else { Err(Error::new(Code::DuplicateColumn, text)) };
        }
        if column.data_type.is_none() {
            let text = format!("Data type have to be specified for column `{name}` to add");
            return Err(Error::new(Code::BadArguments, text));
        }
        let mut next = t.next_column();
        let mut made = added(self.env, &column.without_auto_increment(), &mut next, false)?;
        made.iter().try_for_each(|c| declarable(&c.ty))?;
        t.given_ids = next;
        if t.engine.is_merge_tree() || adds_blank(t) {
            for c in made.iter_mut().filter(|c| c.is_stored()) {
                c.blank = adds_blank(t);
                self.mark(t, c);
            }
        }
        let place = place(t, position)?;
        for (i, c) in made.into_iter().enumerate() {
            self.added.push(c.name.to_string());
            t.columns.insert(place + i, c);
        }
        // All columns are settled once the whole statement is known: they may read those that it adds later.
        Ok(())
    }

    /// Rows from before are told from those that will have the column.
    fn mark(&self, t: &mut TableSchema, column: &mut ColumnDef) {
        let mark = ColumnId(t.next_column().max(column.id.0 + 1));
        t.given_ids = mark.0 + 1;
        column.since = Some(mark);
        t.columns.push(since_mark(mark, &column.name));
    }

    fn drop(&mut self, t: &mut TableSchema, if_exists: bool, name: &str) -> Result<()> {
        let gone: Vec<ColumnDef> = meant(t, name).iter().filter_map(|i| t.columns.get(*i)).cloned().collect();
        if gone.is_empty() {
            return if if_exists { Ok(()) } else { Err(not_found(t, name, "drop")) };
        }
        // Who drops `http` in case it is there does not mean `http.method`, which is no array of a Nested.
        if if_exists && gone.iter().any(|c| *c.name != *name && !matches!(c.ty, Type::Array(_))) {
            return Ok(());
        }
        // A Nested may be summed by its own name.
        super::fold::keeps(t, "DROP", name)?;
        for c in &gone {
            super::fold::keeps(t, "DROP", &c.name)?;
            // This statement may have given a column another type, and so another id.
            let is_of = |now: &ColumnDef, then: &ColumnDef| t.lineage(now).any(|own| own.id == then.id);
            let is_dropped =
                |o: &ColumnDef| gone.iter().chain(self.dropped.iter().map(|(d, _)| d)).any(|g| is_of(g, o));
            let dependent = |t: &TableSchema| {
                let c = t.declared().find(|own| is_of(c, own))?;
                let mut others = t.declared().filter(|o| !is_dropped(o));
                // In a default an alias hides the column of its name.
                let names = |text: &str| reads_column(&t.columns, text, c);
                let needs = |text: &str| names(text) && expanded(text).ok().is_none_or(|e| names(&format_expr(&e)));
                let other = others.find(|o| o.default.as_deref().is_some_and(needs))?;
                Some(Arc::clone(&other.name))
            };
            // Also one whose default this statement has changed: older rows may have their values nowhere else.
            if let Some(other) = dependent(t).or_else(|| dependent(self.table)) {
                let text = format!("Cannot drop column `{}`, because column `{other}` depends on it", c.name);
                // Of a whole Nested ClickHouse only finds that the default has lost its meaning.
                let code = if *c.name == *name { Code::IllegalColumn } else { Code::UnknownIdentifier };
                return Err(Error::new(code, text));
            }
            in_no_key(t, c, "DROP")?;
            self.dropped.push((c.clone(), readers(t, c)));
            super::ttl::forget(t, c)?;
        }
        t.given_ids = t.next_column();
        t.columns.retain(|c| !gone.iter().any(|g| g.id == c.id));
        Ok(())
    }

    /// Refuses a statement that has dropped a column, and left what read it, or after which a name means another. Its commands may come in any order.
    pub fn breaks_nothing(&self, t: &TableSchema) -> Result<()> {
        names_differ(t, Some(self.table))?;
        takes_no_ttl(t, self.table)?;
        let was_stored = |c: &&ColumnDef| self.table.column_named(&c.name).is_some_and(ColumnDef::is_stored);
        t.declared().filter(|c| !c.is_stored()).filter(was_stored).try_for_each(|c| may_be_unstored(t, c))?;
        for (column, before) in self.dropped.iter().filter(|(_, before)| !before.is_empty()) {
            // A constraint goes on with another column of the name: it is of new rows alone.
            let has_heir = t.column_named(&column.name).is_some();
            let is_broken =
                |reader: &&Reader| before.contains(reader) && !(has_heir && matches!(reader, Reader::Constraint(_)));
            if let Some(reader) = readers(t, column).iter().find(is_broken) {
                let (what, name) = (reader.shown(t), &column.name);
                let why = if has_heir && matches!(reader, Reader::Ttl | Reader::ColumnTtl(_)) {
                    format!("stored values would expire by another column `{name}`. Remove that TTL first")
                } else {
                    format!("Missing columns: '{name}'")
                };
                let text = format!("Cannot apply ALTER because it breaks {what}: {why}");
                return Err(Error::new(Code::UnknownIdentifier, text));
            }
        }
        Ok(())
    }

    /// All rows have the column's default: it is a new one of the same name.
    fn clear(&self, t: &mut TableSchema, i: usize, old: ColumnDef) -> Result<()> {
        refuse(!old.is_stored(), "CLEAR of a column that is not stored")?;
        refuse(
            super::readers::is_named(&t.columns, &super::ttl::names(&t.ttl_text), &old),
            "CLEAR of a column that the TTL reads",
        )?;
        refuse(super::readers::is_materialized_from(t, &old), "CLEAR of a column that a MATERIALIZED one reads")?;
        super::ttl::forget(t, &old)?;
        self.replace(t, i, ColumnDef { since: None, blank: false, former: None, ..old })
    }

    /// Puts a new column in the place of one of its name.
    fn replace(&self, t: &mut TableSchema, i: usize, column: ColumnDef) -> Result<()> {
        let mut column = ColumnDef { id: ColumnId(t.next_column()), kept: None, ..column };
        t.given_ids = column.id.0 + 1;
        self.mark(t, &mut column);
        *at(t, i)? = column;
        Ok(())
    }

    fn modify(
        &mut self,
        t: &mut TableSchema,
        if_exists: bool,
        column: &ast::ColumnDef,
        position: Option<&ColumnPosition>,
    ) -> Result<()> {
        let (name, column) = (&column.name.value, &column.without_auto_increment());
        let Some(i) = named(t, name) else {
            let text = format!("Wrong column. Cannot find column `{name}` to modify{}", near(t, name));
            return if if_exists { Ok(()) } else { Err(Error::new(Code::NotFoundColumnInBlock, text)) };
        };
        if self.renamed.contains(name) {
            return Err(renamed_and_modified(name));
        }
        super::fold::keeps_marks(t, column)?;
        self.modified.push(name.clone());
        let had_default = self.table.column_named(name).is_some_and(|c| c.default.is_some());
        if column.default.is_some() || column.data_type.is_some() && had_default {
            if self.defaulted.contains(name) {
                let text =
                    format!("Multiple expressions for alias {name}: give it a default and a type in one MODIFY COLUMN");
                return Err(Error::new(Code::MultipleExpressionsForAlias, text));
            }
            self.defaulted.push(name.clone());
        }
        let old = at(t, i)?.clone();
        let mut next = old.clone();
        if let Some(ty) = &column.data_type {
            next.ty = checked(&Type::parse(&ty.text)?)?;
            suspicious(self.env, &next.ty)?;
            if next.ty != old.ty {
                declarable(&next.ty)?;
            }
            says_null_once(column, &next.ty)?;
        }
        if column.nullable == Some(true) {
            next.ty = or_null(next.ty)?;
        }
        if column.default.is_some() {
            let (kind, expr) = default_of(column)?;
            (next.default_kind, next.default) = (kind, expr.as_ref().map(|e| kept_text(self.env, e)));
        }
        if !column.settings.is_empty() {
            next.settings = of_column(&column.settings)?;
            next.written_settings.clear();
            note_written(&mut next.written_settings, &next.settings, &column.settings);
        }
        if let Some(kinds) = &column.statistics {
            next.statistics = Some(super::statistics::kinds(self.env, kinds)?);
        }
        if let Some(ttl) = &column.ttl {
            super::ttl::declared(self.env, ttl)?;
            next.ttl = Some(format_expr(ttl));
        }
        if let Some(comment) = column.comment.as_ref().filter(|_| !keeps_comments(t)) {
            next.comment = text_of(&Some(comment.clone()));
        }
        if column.codec.is_some() {
            next.codec = codec_of(self.env, column, &next)?;
        } else if let Some(codecs) = next.codec.as_deref().filter(|_| next.ty != old.ty) {
            still_apply(codecs, &next.ty)?;
        }
        let is_another = next.ty != old.ty || next.is_stored() != old.is_stored();
        if next.is_stored() && !old.is_stored() {
            next.blank = adds_blank(t);
            self.replace(t, i, next)?;
        } else if old.is_stored() && !next.is_stored() {
            // ClickHouse would convert values that it has no more, and keeps the column as it is (16).
            let converts = |c: &ColumnDef| c.is_stored() && !c.ty.is_stored_as(&next.ty);
            let is_converted = t.engine.is_merge_tree() && self.table.column_named(name).is_some_and(converts);
            unstore(t, i, &old, next)?;
            refuse(is_converted, "MODIFY of a stored column to an ALIAS of another type")?;
        } else if next.is_stored() && next.ty != old.ty {
            self.retype(t, i, old, next)?;
        } else {
            *at(t, i)? = next;
        }
        if is_another && super::ttl::reads(&t.ttl_text, name) {
            super::ttl::follow(self.env, self.table, t)?;
        }
        if position.is_some_and(|p| !matches!(p, ColumnPosition::After(other) if other.value == *name)) {
            let moved = t.columns.remove(i);
            let place = place(t, position)?;
            t.columns.insert(place, moved);
        }
        Ok(())
    }

    fn add_members(&self, t: &mut TableSchema, if_exists: bool, name: &str, members: &[ast::Expr]) -> Result<()> {
        let Some(old) = to_modify(t, if_exists, name)?.cloned() else { return Ok(()) };
        let Some(i) = named(t, name) else { return Ok(()) };
        let next = ColumnDef { ty: super::enums::with_members(&old, members)?, ..old.clone() };
        if old.is_stored() && (in_key(t, &old) || !old.ty.is_stored_as(&next.ty)) {
            return self.retype(t, i, old, next);
        }
        *at(t, i)? = next;
        Ok(())
    }

    fn rename(&mut self, t: &mut TableSchema, if_exists: bool, from: &str, to: &str) -> Result<()> {
        let Some(i) = named(t, from) else {
            refuse(!meant(t, from).is_empty(), "RENAME of a whole Nested")?;
            return if if_exists { Ok(()) } else { Err(not_found(t, from, "rename")) };
        };
        if self.renamed.iter().any(|n| n == from) {
            let text = "Transitive renames in a single ALTER query are not allowed (don't make sense)";
            return Err(Error::new(Code::NotImplemented, text));
        }
        if named(t, to).is_some() {
            let text = format!("Cannot rename to `{to}`: column with this name already exists");
            return Err(Error::new(Code::DuplicateColumn, text));
        }
        if self.modified.iter().any(|n| n == from) {
            return Err(renamed_and_modified(from));
        }
        if from.contains('.') != to.contains('.') {
            let text = "Cannot rename column from nested struct to normal column and vice versa";
            return Err(Error::new(Code::BadArguments, text));
        }
        if from.contains('.') && from.split('.').next() != to.split('.').next() {
            return Err(Error::new(Code::BadArguments, "Cannot rename column from one nested name to another"));
        }
        let column = at(t, i)?.clone();
        in_no_key(t, &column, "RENAME")?;
        super::fold::keeps(t, "RENAME", from)?;
        let others = namesakes(&t.columns, &column);
        self.renamed.push(to.to_string());
        self.added.iter_mut().filter(|name| name.as_str() == from).for_each(|name| *name = to.to_string());
        at(t, i)?.name = to.into();
        let renamed = |text: &mut String| -> Result<()> {
            if reads(text, from) {
                let mut e = expression_of(text)?;
                rename_column(&mut e, from, to, &others);
                *text = super::text::kept(format_expr(&e))?;
            }
            Ok(())
        };
        t.columns.iter_mut().filter_map(|c| c.default.as_mut()).try_for_each(renamed)?;
        t.columns.iter_mut().filter_map(|c| c.ttl.as_mut()).try_for_each(renamed)?;
        t.indexes.iter_mut().map(|i| &mut i.expression).try_for_each(renamed)?;
        for index in t.indexes.iter_mut().filter(|index| index.family() == "text" && reads(&index.kind, from)) {
            let mut kind = expression_of(&index.kind)?;
            if let ast::ExprKind::Function(kind) = &mut kind.kind {
                super::index::processors(kind).for_each(|e| rename_column(e, from, to, &others));
            }
            index.kind = super::text::kept(format_expr(&kind))?;
        }
        t.constraints.iter_mut().map(|c| &mut c.expression).try_for_each(renamed)?;
        t.earlier_ttls.iter_mut().try_for_each(|earlier| super::ttl::rename(&mut earlier.text, from, to, &others))?;
        super::ttl::rename(&mut t.ttl_text, from, to, &others)
    }

    /// Takes hidden columns away that nothing reads any more.
    pub fn sweep(&self, t: &mut TableSchema) {
        loop {
            let read = |c: &ColumnDef| {
                let keys = t.sort_key.iter().chain(&t.partition_key).chain(&t.routing).chain(&t.event_time);
                keys.copied().any(|id| id == c.id)
                    || t.arrival() == Some(c.id)
                    || t.is_mark(c.id)
                    || t.grouped_mark == Some(c.id)
                    || t.is_former(c.id)
            };
            let kept: Vec<ColumnDef> = t.columns.iter().filter(|c| !c.hidden || read(c)).cloned().collect();
            if kept.len() == t.columns.len() {
                return;
            }
            t.given_ids = t.next_column();
            t.columns = kept;
        }
    }
}

/// An ALIAS takes the place of a stored column, whose values go as with DROP.
fn unstore(t: &mut TableSchema, i: usize, old: &ColumnDef, next: ColumnDef) -> Result<()> {
    refuse(next.default_kind != DefaultKind::Alias, "MODIFY of a stored column to EPHEMERAL")?;
    chooses_no_group(t, old)?;
    if in_key(t, old) {
        let text = format!("Missing columns: '{}' while processing the keys of the table", old.name);
        return Err(Error::new(Code::UnknownIdentifier, text));
    }
    if next.codec.is_some() {
        return Err(Error::new(Code::BadArguments, "Cannot specify codec for column type ALIAS"));
    }
    super::fold::keeps(t, "DROP", &old.name)?;
    super::ttl::forget(t, old)?;
    let id = ColumnId(t.next_column());
    t.given_ids = id.0 + 1;
    *at(t, i)? = ColumnDef { id, since: None, blank: false, former: None, kept: None, role: None, ..next };
    Ok(())
}

/// The column that may be meant.
fn near(t: &TableSchema, name: &str) -> String {
    olly_types::near::column_hint(name, t.declared().map(|c| &*c.name))
}

/// The column that MODIFY names; None where it need not exist and does not.
fn to_modify<'t>(t: &'t mut TableSchema, if_exists: bool, name: &str) -> Result<Option<&'t mut ColumnDef>> {
    let Some(i) = named(t, name) else {
        let text = format!("Wrong column. Cannot find column `{name}` to modify{}", near(t, name));
        return if if_exists { Ok(None) } else { Err(Error::new(Code::NotFoundColumnInBlock, text)) };
    };
    at(t, i).map(Some)
}

/// `MODIFY COLUMN x REMOVE DEFAULT`
fn remove(t: &mut TableSchema, if_exists: bool, name: &str, property: &str) -> Result<()> {
    let Some(column) = to_modify(t, if_exists, name)? else { return Ok(()) };
    let had = match property {
        "DEFAULT" | "MATERIALIZED" | "ALIAS" if column.default_kind.keyword() == property => {
            (column.default_kind, column.default) = (DefaultKind::None, None);
            true
        }
        "COMMENT" => !std::mem::take(&mut column.comment).is_empty(),
        "CODEC" => column.codec.take().is_some(),
        "TTL" => column.ttl.take().is_some(),
        "SETTINGS" => {
            column.settings.clear();
            column.written_settings.clear();
            true
        }
        _ => false,
    };
    if had {
        return Ok(());
    }
    let text = format!("Column `{name}` doesn't have {property}, cannot remove it");
    Err(Error::new(Code::BadArguments, text))
}

fn named(t: &TableSchema, name: &str) -> Option<usize> {
    t.columns.iter().position(|c| !c.hidden && *c.name == *name)
}

/// The place of the column of that name, or else those of a Nested that is called so.
pub(super) fn meant(t: &TableSchema, name: &str) -> Vec<usize> {
    let parts = t.columns.iter().enumerate().filter(|(_, c)| !c.hidden && is_within(&c.name, name));
    named(t, name).map_or_else(|| parts.map(|(i, _)| i).collect(), |own| vec![own])
}

fn at(t: &mut TableSchema, i: usize) -> Result<&mut ColumnDef> {
    t.columns.get_mut(i).ok_or_else(|| Error::new(Code::LogicalError, "a column is gone"))
}

/// Where a column goes: by default behind the last that is seen.
fn place(t: &TableSchema, position: Option<&ColumnPosition>) -> Result<usize> {
    let behind = |found: Option<usize>| found.map(|i| i + 1);
    match position {
        None => Ok(behind(t.columns.iter().rposition(|c| !c.hidden)).unwrap_or(0)),
        Some(ColumnPosition::First) => Ok(0),
        Some(ColumnPosition::After(name)) => behind(meant(t, &name.value).pop()).ok_or_else(|| {
            let text = format!("Wrong column name. Cannot find column {} to insert after", name.value);
            Error::new(Code::NoSuchColumnInTable, text)
        }),
    }
}
