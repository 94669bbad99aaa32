//! `file('name')`: rows of files of the server.

use super::table::counted_as;
use super::{Binder, Source};
use crate::engine::files::{Files, PackedFile, is_in_archive, is_pattern, matching, told_by};
use crate::engine::{Block, SystemContext, Used};
use crate::exec::batches::DataRows;
use crate::exec::file_rows::{FileRows, Found, partition_keys, virtual_columns};
use crate::exec::limits::Counted;
use crate::expr::Expr;
use crate::plan::Plan;
use crate::sql::ast;
use olly_types::error::tried;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// Columns, and the expressions of those that have a DEFAULT.
pub(super) type Told = (Option<Vec<(String, Type)>>, BTreeMap<String, String>);

/// What the arguments of `file` say.
#[derive(Clone)]
pub(crate) struct NamedFile {
    pub files: Arc<dyn Files>,
    pub name: String,
    /// None: neither the call nor the name says it.
    pub format: Option<String>,
    pub structure: Option<Vec<(String, Type)>>,
    /// The expressions of those of its columns that have a DEFAULT.
    pub defaults: BTreeMap<String, String>,
    /// What was said of it; None: the name of each file tells.
    compression: Option<String>,
}

impl NamedFile {
    /// That of one of the files that it means.
    pub fn compression_of(&self, name: &str) -> Option<String> {
        match &self.compression {
            Some(method) => Some(method.clone()).filter(|method| method != "none"),
            None => told_by(name).1.map(str::to_string),
        }
    }

    /// One of the files that it means.
    pub fn one(&self, Found { name, size, .. }: &Found) -> PackedFile {
        let compression = self.compression_of(name);
        PackedFile { files: Arc::clone(&self.files), name: name.clone(), size: *size, compression }
    }
}

impl Binder<'_> {
    pub(crate) fn files(&self) -> Result<Arc<dyn Files>> {
        self.env.context.server.files.clone().ok_or_else(|| match self.env.session.tenant.tenant.is_operator() {
            true => Error::unsupported("files of the server"),
            false => Error::new(Code::AccessDenied, "The files of the server are for users of tenant 0 alone"),
        })
    }

    /// `file(path[, format[, structure[, compression]]])`
    pub(crate) fn named_file(&self, f: &ast::FunctionCall) -> Result<NamedFile> {
        let given = f.args.iter().map(|a| self.text(f, a)).collect::<Result<Vec<_>>>()?;
        let [name, more @ ..] = given.as_slice() else { return Err(signature()) };
        if more.len() > 3 {
            return Err(signature());
        }
        // As a pattern of plain files it would find none, and the answer have no rows.
        if is_in_archive(name) && self.settings().bool_or("allow_archive_path_syntax", true)? {
            return Err(Error::unsupported(format!("a file in an archive ({name})")));
        }
        let own = |i: usize| more.get(i).filter(|text| !text.eq_ignore_ascii_case("auto"));
        let format = own(0).cloned().or(told_by(name).0.map(str::to_string));
        if format.is_none() && !is_pattern(name) && self.files()?.look(name)?.is_none() {
            return Err(Error::new(Code::CannotStat, format!("File {name} doesn't exist")));
        }
        let compression = own(2).filter(|method| !method.is_empty()).cloned();
        let (structure, defaults) = self.told_columns(own(1).map(String::as_str))?;
        Ok(NamedFile { files: self.files()?, name: name.clone(), format, structure, defaults, compression })
    }

    /// What the structure of some data says, where one is given.
    pub(super) fn told_columns(&self, structure: Option<&str>) -> Result<Told> {
        let declared = structure.map(|text| crate::ddl::create::structure_with_defaults(self.env, text)).transpose()?;
        let defaults =
            declared.iter().flatten().filter_map(|c| Some((c.name.to_string(), c.default.clone()?))).collect();
        Ok((declared.map(|all| all.into_iter().map(|c| (c.name.to_string(), c.ty)).collect()), defaults))
    }

    /// Whether values that some data leaves out are computed. ClickHouse's reader of Values tells of them whatever the setting says.
    pub(super) fn fills(&self, format: &str, defaults: &BTreeMap<String, String>) -> Result<bool> {
        let is_wanted = || self.settings().bool_or("input_format_defaults_for_omitted_fields", true);
        Ok(!defaults.is_empty() && (format.eq_ignore_ascii_case("Values") || is_wanted()?))
    }

    /// The function `file(path[, default])`: all that a file holds.
    pub(super) fn content(&self, f: &ast::FunctionCall, args: &[Expr]) -> Result<Expr> {
        let name = match args.first().map(|a| (&a.ty, a.as_literal())) {
            Some((Type::String, Some(Value::Bytes(name)))) => String::from_utf8_lossy(name).into_owned(),
            Some((Type::String, _)) => return Err(Error::unsupported("function file of names that are no constants")),
            Some((other, _)) => return Err(crate::func::num::illegal(other, "file")),
            None => return Err(signature()),
        };
        let default = args.get(1);
        if args.len() > 2 || default.is_some_and(|d| !matches!(d.ty.base(), Type::String | Type::Nothing)) {
            let text = format!("Arguments of function {} are a path and a default text", f.name);
            return Err(Error::new(Code::IllegalTypeOfArgument, text));
        }
        let files = self.files()?;
        let size = files.look(&name)?.map_or(0, |(size, _)| size);
        self.env.hold(self.env.memory.reserve(size)?);
        match (files.read(&name), default) {
            (Ok(data), None) => Ok(Expr::literal(Value::bytes(data), Type::String)),
            (Ok(data), Some(default)) => {
                let ty = Type::String.nullable_like(&default.ty);
                Ok(Expr::literal(Value::bytes(data), ty))
            }
            (Err(e), Some(default)) if e.code == Code::FileDoesNotExist => {
                let ty = Type::String.nullable_like(&default.ty);
                super::cast(default.clone(), &ty, &self.env.context)
            }
            (Err(e), _) => Err(e),
        }
    }

    pub(super) fn file(&self, f: &ast::FunctionCall, alias: Option<String>) -> Result<(Plan, Source)> {
        let file = self.named_file(f)?;
        let settings = Rc::clone(&self.settings.borrow());
        let context = SystemContext { is_stored: f.form.is_stored(), ..self.env.system_context(&settings) };
        let found = self.found(&file)?;
        let (format, mut columns) = self.format_and_columns(&file, &found, &context)?;
        // The first file says which columns are folders.
        let mut keys = Vec::new();
        if let Some(first) = found.first() {
            self.env.counters.used.note(Used::Format, &format);
            let by_folders = settings.bool_or("use_hive_partitioning", true)?;
            let folders = if by_folders { partition_keys(&first.name) } else { BTreeMap::new() };
            columns = self.with_keys(columns, &folders, &context)?;
            keys.extend(folders.keys().map(|key| key.to_string()));
            if columns.iter().all(|(column, _)| keys.contains(column)) {
                let text = format!("All columns of {} are folders of its path", file.files.path(&first.name));
                return Err(Error::new(Code::IncorrectData, text));
            }
        }
        // The statement would read its own rows, or find that it has emptied the file.
        let is_written = found.iter().any(|own| Some((own.size, own.changed)) == self.written_file.get());
        // Beside a given structure other folders are virtual columns.
        let shown = file.structure.as_ref().map_or(columns.len(), Vec::len);
        let fills = self.fills(&format, &file.defaults)?;
        let (env, settings) = (Arc::clone(self.env), settings.as_ref().clone());
        let virtuals = virtual_columns(&columns);
        let rows = Arc::new(FileRows { env, settings, file, found, format, columns, virtuals, keys, fills });
        let whole = match is_written {
            true => rows.whole(u64::MAX)?,
            // What fails may be in a column that nobody reads.
            false if rows.is_read_by_columns() => tried(rows.whole(DataRows::FEW_BYTES))?.flatten(),
            false => rows.whole(DataRows::FEW_BYTES)?,
        };
        let rows = match whole {
            Some(block) => DataRows::Whole(block),
            None => DataRows::Streamed(rows.header(), rows),
        };
        let (plan, mut source) = self.data_source(&rows, alias);
        // What `*` leaves out.
        source.columns.iter_mut().skip(shown).for_each(|c| c.asterisk = false);
        Ok((plan, source))
    }

    pub(super) fn data_source(&self, rows: &DataRows, alias: Option<String>) -> (Plan, Source) {
        match rows {
            DataRows::Whole(block) => counted_as(self.rows_source(block, alias, None), Counted::Columns),
            DataRows::Streamed(header, rows) => {
                let (empty, source) = self.rows_source(&Block::empty(header), alias, None);
                (Plan::Batches { columns: empty.columns(), rows: Arc::clone(rows), counted: Counted::Columns }, source)
            }
        }
    }

    /// The files that a name means.
    fn found(&self, file: &NamedFile) -> Result<Vec<Found>> {
        let names = match is_pattern(&file.name) {
            true => matching(&*file.files, &file.name, &self.env.cancel)?,
            false => vec![file.name.clone()],
        };
        let mut found = Vec::with_capacity(names.len());
        for name in names {
            self.env.cancel.check()?;
            let is_known = file.structure.is_some() || !found.is_empty();
            match file.files.look(&name)? {
                Some((0, _)) if self.settings().bool_or("engine_file_skip_empty_files", false)? => {}
                Some((size, changed)) => found.push(Found { name, size, changed }),
                None if is_known && self.settings().bool_or("engine_file_empty_if_not_exists", false)? => {}
                None => {
                    let code = if is_known { Code::FileDoesNotExist } else { Code::CannotStat };
                    return Err(Error::new(code, format!("File {} doesn't exist", file.files.path(&name))));
                }
            }
        }
        Ok(found)
    }

    /// As the call says them, or else the first file that is not empty.
    fn format_and_columns(
        &self,
        file: &NamedFile,
        found: &[Found],
        context: &SystemContext<'_>,
    ) -> Result<(String, Vec<(String, Type)>)> {
        if let (Some(format), Some(columns)) = (&file.format, &file.structure) {
            return Ok((format.clone(), columns.clone()));
        }
        let (system, mut held) = (&self.env.shared.system, self.env.memory.empty());
        for (at, own) in found.iter().enumerate() {
            let head = system.head(file.one(own), file.format.as_deref(), context, &mut held)?;
            if head.is_empty() && at + 1 < found.len() {
                continue;
            }
            let (format, shown) = match &file.format {
                Some(format) => (format.clone(), None),
                None => system.detect(&head, context).map(|told| (told.format.to_string(), told.columns))?,
            };
            let known = file.structure.clone().or(shown);
            let columns = known.map_or_else(|| system.describe(&format, &head, context), Ok)?;
            return Ok((format, columns));
        }
        let text = "The table structure cannot be extracted, because there are no files with provided path";
        Err(Error::new(Code::CannotExtractTableStructure, text))
    }

    /// The columns of a file, and behind them one for each other key of its path, of the type that its value seems to have.
    fn with_keys(
        &self,
        mut columns: Vec<(String, Type)>,
        keys: &BTreeMap<&str, &str>,
        context: &SystemContext<'_>,
    ) -> Result<Vec<(String, Type)>> {
        for (key, value) in keys {
            if columns.iter().any(|(name, _)| name == key) {
                continue;
            }
            let seen = self.env.shared.system.describe("TSVRaw", value.as_bytes(), context).unwrap_or_default();
            let ty = match seen.first().map(|(_, ty)| ty.base()) {
                // As `month=01`, which is a text to a format.
                _ if value.parse::<i64>().is_ok() => Type::Int64,
                Some(Type::String) => Type::low_cardinality(Type::String),
                other => other.cloned().unwrap_or(Type::String),
            };
            columns.push((key.to_string(), ty));
        }
        Ok(columns)
    }
}

fn signature() -> Error {
    let text = "The signature of table function file shall be the following: filename[, format[, structure[, compression_method]]]";
    Error::new(Code::NumberOfArgumentsDoesNotMatch, text)
}
