//! `file('name')`: rows of files of the server.

use super::{Binder, Source};
use crate::engine::files::{Files, is_in_archive, is_pattern, matching, told_by};
use crate::engine::{Block, Given, SystemContext, Used};
use crate::expr::{Expr, eval, repeat};
use crate::func::Column;
use crate::plan::Plan;
use crate::sql::ast;
use arrow::array::{ArrayRef, Int64Array};
use olly_types::error::tried;
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, UnixNanos, Value};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// Columns, and the expressions of those that have a DEFAULT.
pub(super) type Told = (Option<Vec<(String, Type)>>, BTreeMap<String, String>);

/// What the arguments of `file` say.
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

    /// Whether values that some data leaves out are computed.
    pub(super) fn fills(&self, defaults: &BTreeMap<String, String>) -> Result<bool> {
        Ok(!defaults.is_empty() && self.settings().bool_or("input_format_defaults_for_omitted_fields", true)?)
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
        let names = if is_pattern(&file.name) {
            matching(&*file.files, &file.name, &self.env.cancel)?
        } else {
            vec![file.name.clone()]
        };
        let mut held = self.env.memory.reserve(0)?;
        let by_folders = settings.bool_or("use_hive_partitioning", true)?;
        let fills = self.fills(&file.defaults)?;
        // The first file says which columns are folders.
        let (mut columns, mut keys, mut blocks) = (file.structure.clone(), None, Vec::new());
        let (mut kept, mut format) = (0, file.format.clone());
        for name in &names {
            self.env.cancel.check()?;
            let path = file.files.path(name);
            let Some((size, changed)) = file.files.look(name)? else {
                if settings.bool_or("engine_file_empty_if_not_exists", false)? && columns.is_some() {
                    continue;
                }
                let code = if columns.is_some() { Code::FileDoesNotExist } else { Code::CannotStat };
                return Err(Error::new(code, format!("File {path} doesn't exist")));
            };
            held.grow(size)?;
            let mut data = file.files.read(name)?;
            if let Some(compression) = file.compression_of(name) {
                data = self.env.shared.system.unpack(&compression, &data, &mut held)?;
            }
            // An empty file tells no format and no structure; a later one may.
            if data.is_empty() && (columns.is_none() || format.is_none()) && names.last() != Some(name) {
                continue;
            }
            let system = &self.env.shared.system;
            if format.is_none() {
                let found = system.detect(&data, &context)?;
                (format, columns) = (Some(found.format.to_string()), columns.or(found.columns));
            }
            let format = format.as_deref().unwrap_or_default();
            self.env.counters.used.note(Used::Format, format);
            let folders = if by_folders { partition_keys(name) } else { BTreeMap::new() };
            if keys.is_none() {
                let known = columns.take().map_or_else(|| system.describe(format, &data, &context), Ok)?;
                columns = Some(self.with_keys(known, &folders, &context)?);
            }
            let keys = keys.get_or_insert_with(|| folders.keys().map(|key| key.to_string()).collect::<Vec<_>>());
            let wanted = columns.as_deref().unwrap_or_default();
            let stored: Vec<_> = wanted.iter().filter(|(column, _)| !keys.contains(column)).cloned().collect();
            if stored.is_empty() {
                return Err(Error::new(Code::IncorrectData, format!("All columns of {path} are folders of its path")));
            }
            let Given { mut block, defaults } = match fills {
                true => system.given(format, (&data, &stored), &context, &mut held)?,
                false => Given::from(system.read(format, (&data, &stored), &context, &mut held)?),
            };
            for (place, (key, ty)) in wanted.iter().enumerate().filter(|(_, (column, _))| keys.contains(column)) {
                let text =
                    || format!("The path {path} has no folder {key}=…, as the first one (use_hive_partitioning)");
                let value = folders.get(key.as_str()).ok_or_else(|| Error::new(Code::IncorrectData, text()))?;
                let values = repeat(&self.folder_value(key, value, ty.base())?, block.rows)?;
                block.columns.insert(place.min(block.columns.len()), (key.clone(), ty.base().clone(), values));
            }
            if fills {
                block = crate::insert::with_defaults(self.env, &Given { block, defaults }, wanted, &file.defaults)?;
            }
            self.as_wanted(&mut block, wanted)?;
            add_virtual_columns(&mut block, &path, size, changed)?;
            kept += block.bytes();
            held.resize(kept)?;
            blocks.push(block);
        }
        let Some(columns) = columns.filter(|_| format.is_some()) else {
            let text = "The table structure cannot be extracted, because there are no files with provided path";
            return Err(Error::new(Code::CannotExtractTableStructure, text));
        };
        let block = match Block::joined(blocks)? {
            Some(block) => block,
            None => {
                let empty = columns.iter().map(|(n, ty)| Ok((n.clone(), ty.clone(), array_of(&[], ty)?)));
                let mut block = Block { columns: empty.collect::<Result<_>>()?, rows: 0 };
                add_virtual_columns(&mut block, "", 0, UnixNanos(0))?;
                block
            }
        };
        held.resize(block.bytes())?;
        let (plan, mut source) = self.rows_source(&block, alias, None);
        // What `*` leaves out.
        source.columns.iter_mut().skip(columns.len()).for_each(|c| c.asterisk = false);
        self.env.hold(held);
        Ok((plan, source))
    }

    /// The value of a folder `key=text`. CAST would make NULL of what is none of the type, and wrap what is too large.
    fn folder_value(&self, key: &str, text: &str, ty: &Type) -> Result<ArrayRef> {
        let context = &self.env.context;
        let literal = |text: &str| Expr::literal(Value::bytes(text), Type::String);
        // A text wraps where a number does not.
        let value = if ty.is_integer() {
            super::call_named("toInt256", vec![literal(text)], context)
        } else {
            Ok(literal(text))
        };
        let value =
            value.and_then(|value| super::call_named("accurateCast", vec![value, literal(&ty.to_string())], context));
        let value = tried(value.and_then(|value| eval(&value, &[], 1, context)?.into_array(1)))?;
        value.ok_or_else(|| {
            let text = format!("Cannot convert the folder {key}={text} to type {ty} (use_hive_partitioning)");
            Error::new(Code::TypeMismatch, text)
        })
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

    /// Formats with types of their own may have others than those that are asked for.
    pub(super) fn as_wanted(&self, block: &mut Block, wanted: &[(String, Type)]) -> Result<()> {
        let context = &self.env.context.for_inserted_values(self.env.context.formats.null_as_default);
        for ((_, ty, array), (_, wanted)) in block.columns.iter_mut().zip(wanted) {
            if ty == wanted {
                continue;
            }
            let call = super::cast(Expr::column(0, ty.clone()), wanted, context)?;
            *array = eval(&call, &[Column::Array(Arc::clone(array))], block.rows, context)?.into_array(block.rows)?;
            *ty = wanted.clone();
        }
        Ok(())
    }
}

/// Gives the rows of a file the columns that tell of it, unless it has such of its own.
fn add_virtual_columns(block: &mut Block, path: &str, size: u64, changed: UnixNanos) -> Result<()> {
    let seconds = changed.0.div_euclid(1_000_000_000).clamp(0, i64::from(u32::MAX)) as u64;
    let last = path.rsplit('/').next().unwrap_or(path);
    for (column, ty, value) in [
        ("_path", Type::low_cardinality(Type::String), Value::bytes(path)),
        ("_file", Type::low_cardinality(Type::String), Value::bytes(last)),
        ("_size", Type::nullable(Type::UInt64), Value::UInt(size)),
        ("_time", Type::nullable(Type::DateTime(None)), Value::UInt(seconds)),
    ] {
        if !block.columns.iter().any(|(n, ..)| n == column) {
            let array = array_of(&vec![value; block.rows], &ty)?;
            block.columns.push((column.to_string(), ty, array));
        }
    }
    if !block.columns.iter().any(|(n, ..)| n == "_row_number") {
        let numbers: ArrayRef = Arc::new(Int64Array::from_iter_values(0..block.rows as i64));
        block.columns.push(("_row_number".to_string(), Type::nullable(Type::Int64), numbers));
    }
    Ok(())
}

/// The folders `key=value` of a path, as Hive names those of partitions.
fn partition_keys(path: &str) -> BTreeMap<&str, &str> {
    let folders = path.rsplit('/').skip(1);
    folders.filter_map(|folder| folder.split_once('=')).filter(|(key, _)| !key.is_empty()).collect()
}

fn signature() -> Error {
    let text = "The signature of table function file shall be the following: filename[, format[, structure[, compression_method]]]";
    Error::new(Code::NumberOfArgumentsDoesNotMatch, text)
}
