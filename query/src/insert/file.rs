//! `INSERT INTO FUNCTION file('name')`.
//!
//! Invariant: a file has one writer at a time, and one that fails takes back what it added: half of a compressed stream would
//! make the rows before and behind it unreadable.

use crate::bind::NamedFile;
use crate::ddl::turns::{self, Subject, Turn};
use crate::engine::execute::with_binder;
use crate::engine::files::{Files, compression_of, is_pattern};
use crate::engine::{Block, FileFormat, RowsEncoder};
use crate::exec::QueryEnv;
use crate::expr::meter;
use crate::sql::ast::{self, InsertSource};
use arrow::array::ArrayRef;
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, TableId};
use std::rc::Rc;
use std::sync::Arc;

/// Bytes of [`FileFormat::head`].
const HEAD: u64 = 16;

/// The file's columns as a table that is in no catalog: those that the call describes, or those of the query.
pub fn table(env: &Arc<QueryEnv>, f: &ast::FunctionCall, source: &InsertSource) -> Result<Arc<TableSchema>> {
    let file = with_binder(env, |b| b.named_file(f))?;
    if !file.defaults.is_empty() {
        return Err(Error::unsupported("a default in the structure of a file that is written"));
    }
    let columns = match (file.structure, source) {
        (Some(columns), _) => columns,
        (None, InsertSource::Query(q)) => {
            let bound = with_binder(env, |b| b.query(q, &Rc::default()))?;
            bound.columns.into_iter().map(|c| (c.name, c.ty)).collect()
        }
        (None, _) => {
            let text = "The structure of the file must be given: file('name', 'format', 'column Type, …')";
            return Err(Error::new(Code::CannotExtractTableStructure, text));
        }
    };
    let columns = columns.into_iter().zip(1..).map(|((name, ty), id)| ColumnDef::plain(id, &name, ty)).collect();
    let table = TableSchema::plain(TableId(0), "file", columns);
    Ok(Arc::new(TableSchema { engine: Engine::Null, database: "".into(), ..table }))
}

/// Keeps other writers from a file.
fn turn_at(env: &QueryEnv, files: &dyn Files, name: &str) -> Result<Turn> {
    turns::wait(env, Subject::File(files.path(name).into()))
}

/// Encodes rows and puts them behind those that the file has.
pub struct FileSink {
    files: Arc<dyn Files>,
    name: String,
    _turn: Turn,
    encoder: Box<dyn RowsEncoder>,
    env: Arc<QueryEnv>,
    /// Bytes of the file that stay before the rows.
    kept: u64,
    /// The file's size, while some of the rows are in it and their end is not.
    unfinished: Option<u64>,
}

impl Drop for FileSink {
    fn drop(&mut self) {
        // At another size somebody else has written too: through a link, or from outside.
        if self.unfinished.is_some_and(|size| size > self.kept && self.size() == Some(size)) {
            // The statement has failed already, and tells why.
            let _ = self.files.cut(&self.name, self.kept);
        }
    }
}

impl FileSink {
    pub fn open(env: &Arc<QueryEnv>, f: &ast::FunctionCall, schema: &TableSchema) -> Result<FileSink> {
        let file = with_binder(env, |b| b.named_file(f))?;
        // A file of that very name would leave those that it stands for as they are, and be read with them.
        if is_pattern(&file.name) {
            let text = format!("File {} is in readonly mode because of globs in its path", file.name);
            return Err(Error::new(Code::DatabaseAccessDenied, text));
        }
        let compression = file.compression_of(&file.name);
        let NamedFile { files, mut name, format, .. } = file;
        let Some(format) = format else {
            let text = "The format of a file that is written must be given, or be told by the ending of its name";
            return Err(Error::new(Code::CannotDetectFormat, text));
        };
        env.counters.used.note(crate::engine::Used::Format, &format);
        let setting = |name| env.settings.bool_or(name, false);
        let anew = setting("engine_file_truncate_on_insert")?;
        let mut turn = turn_at(env, &*files, &name)?;
        let mut kept = if anew { 0 } else { files.look(&name)?.map_or(0, |(size, _)| size) };
        // Nothing may follow a stream of brotli.
        let method = compression.as_deref().and_then(compression_of);
        let brotli = method == Some("br");
        let context = env.system_context(&env.settings);
        if kept > 0 && (brotli || !env.shared.system.appends(&format, &context)?) {
            if !setting("engine_file_allow_create_multiple_files")? {
                let format = if brotli { "brotli" } else { format.as_str() };
                let text = format!(
                    "File {} already exists and data cannot be appended to this file as the {format} format doesn't support appends. You can enable truncate on insertion with the `engine_file_truncate_on_insert` setting or creation of another file with `engine_file_allow_create_multiple_files`",
                    files.path(&name)
                );
                return Err(Error::new(Code::CannotAppendToFile, text));
            }
            (name, turn) = free_name(env, &*files, &name)?;
            kept = 0;
        }
        let behind_others = kept > 0;
        let head =
            if behind_others && method == Some("snappy") { files.ranges(&name)?.head(HEAD)? } else { Vec::new() };
        let header: Vec<_> = schema.columns.iter().map(|c| (c.name.to_string(), c.ty.clone())).collect();
        let wanted = FileFormat {
            format: &format,
            compression: compression.as_deref(),
            header: &header,
            behind_others,
            head: &head,
        };
        let encoder = env.shared.system.encoder(&wanted, &context)?;
        Ok(FileSink { files, name, _turn: turn, encoder, env: Arc::clone(env), kept, unfinished: None })
    }

    pub fn write(&mut self, schema: &TableSchema, rows: usize, columns: Vec<(ColumnId, ArrayRef)>) -> Result<()> {
        let named = columns.into_iter().filter_map(|(id, array)| {
            let column = schema.column(id)?;
            Some((column.name.to_string(), column.ty.clone(), array))
        });
        let mut rest = Some(Block { columns: named.collect(), rows });
        while let Some(block) = rest {
            let _metered = meter::enter(&self.env.context);
            let mut out = Vec::new();
            rest = self.encoder.piece(block, &mut out)?;
            self.put(&out)?;
        }
        Ok(())
    }

    fn put(&mut self, data: &[u8]) -> Result<()> {
        let written = self.files.write(&self.name, data, self.unfinished.is_none() && self.kept == 0);
        let size = self.unfinished.unwrap_or(self.kept) + data.len() as u64;
        // A write that fails may have added some of its bytes.
        self.unfinished = if written.is_ok() { Some(size) } else { self.size() };
        written
    }

    /// As [`Files::look`].
    pub fn look(&self) -> Option<(u64, olly_types::UnixNanos)> {
        self.files.look(&self.name).ok().flatten()
    }

    fn size(&self) -> Option<u64> {
        self.look().map(|(size, _)| size)
    }

    pub fn end(mut self) -> Result<()> {
        let mut out = Vec::new();
        self.encoder.end(&mut out)?;
        self.put(&out)?;
        self.unfinished = None;
        Ok(())
    }
}

/// `a.1.parquet`, where `a.parquet` is taken. One at which another writer has the turn may have no file yet.
fn free_name(env: &QueryEnv, files: &dyn Files, name: &str) -> Result<(String, Turn)> {
    let folder = name.rfind('/').map_or(0, |at| at + 1);
    let dot = name[folder..].find('.').map_or(name.len(), |at| folder + at);
    for n in 1u64.. {
        let next = format!("{}.{n}{}", &name[..dot], &name[dot..]);
        let turn = turn_at(env, files, &next)?;
        if files.look(&next)?.is_none() {
            return Ok((next, turn));
        }
    }
    Err(Error::new(Code::CannotAppendToFile, format!("There is no free name beside {name}")))
}
