//! `INSERT INTO FUNCTION file('name')`.

use crate::bind::NamedFile;
use crate::engine::execute::with_binder;
use crate::engine::files::Files;
use crate::engine::{Block, FileFormat, RowsEncoder};
use crate::exec::QueryEnv;
use crate::sql::ast::{self, InsertSource};
use arrow::array::ArrayRef;
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::{Code, ColumnId, Error, Result, TableId};
use std::rc::Rc;
use std::sync::Arc;

/// Formats whose files are a whole: rows cannot follow later.
const WHOLE: &[&str] = &["Arrow", "Avro", "JSON", "Npy", "ORC", "Parquet", "XML"];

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

/// Encodes rows and puts them behind those that the file has.
pub struct FileSink {
    files: Arc<dyn Files>,
    name: String,
    encoder: Box<dyn RowsEncoder>,
    /// The file begins with what is written next.
    anew: bool,
}

impl FileSink {
    pub fn open(env: &Arc<QueryEnv>, f: &ast::FunctionCall, schema: &TableSchema) -> Result<FileSink> {
        let NamedFile { files, mut name, format, compression, .. } = with_binder(env, |b| b.named_file(f))?;
        let setting = |name| env.settings.bool_or(name, false);
        let anew = setting("engine_file_truncate_on_insert")?;
        let mut behind_others = !anew && files.look(&name)?.is_some_and(|(size, _)| size > 0);
        let whole = |format: &str| WHOLE.contains(&format) || format.starts_with("JSON") && !format.contains("EachRow");
        if behind_others && whole(&format) {
            if !setting("engine_file_allow_create_multiple_files")? {
                let text = format!(
                    "File {} already exists and data cannot be appended to this file as the {format} format doesn't support appends. You can enable truncate on insertion with the `engine_file_truncate_on_insert` setting or creation of another file with `engine_file_allow_create_multiple_files`",
                    files.path(&name)
                );
                return Err(Error::new(Code::CannotAppendToFile, text));
            }
            name = free_name(&*files, &name)?;
            behind_others = false;
        }
        let header: Vec<_> = schema.columns.iter().map(|c| (c.name.to_string(), c.ty.clone())).collect();
        let wanted =
            FileFormat { format: &format, compression: compression.as_deref(), header: &header, behind_others };
        let context = env.system_context(&env.settings);
        let encoder = env.shared.system.encoder(&wanted, &context)?;
        Ok(FileSink { files, name, encoder, anew: !behind_others })
    }

    pub fn write(&mut self, schema: &TableSchema, rows: usize, columns: Vec<(ColumnId, ArrayRef)>) -> Result<()> {
        let named = columns.into_iter().filter_map(|(id, array)| {
            let column = schema.column(id)?;
            Some((column.name.to_string(), column.ty.clone(), array))
        });
        let mut out = Vec::new();
        self.encoder.block(&Block { columns: named.collect(), rows }, &mut out)?;
        self.put(&out)
    }

    fn put(&mut self, data: &[u8]) -> Result<()> {
        self.files.write(&self.name, data, std::mem::take(&mut self.anew))
    }

    pub fn end(mut self) -> Result<()> {
        let mut out = Vec::new();
        self.encoder.end(&mut out)?;
        self.put(&out)
    }
}

/// `a.1.parquet`, where `a.parquet` is taken.
fn free_name(files: &dyn Files, name: &str) -> Result<String> {
    let folder = name.rfind('/').map_or(0, |at| at + 1);
    let dot = name[folder..].find('.').map_or(name.len(), |at| folder + at);
    for n in 1u64.. {
        let next = format!("{}.{n}{}", &name[..dot], &name[dot..]);
        if files.look(&next)?.is_none() {
            return Ok(next);
        }
    }
    Err(Error::new(Code::CannotAppendToFile, format!("There is no free name beside {name}")))
}
