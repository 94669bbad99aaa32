//! The rows of the table function `file`, block by block.
//!
//! Invariant: one file is open at a time, and memory holds a few blocks of it. Arrow, and Parquet inside of a compression, hold that file too.

use super::QueryEnv;
use super::batches::streamed;
use crate::bind::{NamedFile, call_named, cast};
use crate::engine::{Block, Given, NextBlock, Settings};
use crate::expr::{Expr, eval, meter, repeat};
use crate::func::Column;
use crate::plan::{Batches, NextBatch};
use arrow::array::{ArrayRef, Int64Array, NullArray};
use olly_types::error::tried;
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, UnixNanos, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// What a value is expected to take in a file.
const VALUE_BYTES: u64 = 8;

/// A file as the query has found it.
#[derive(Clone)]
pub struct Found {
    pub name: String,
    pub size: u64,
    pub changed: UnixNanos,
}

#[derive(Clone)]
pub struct FileRows {
    pub env: Arc<QueryEnv>,
    /// Those of the query that has it in its FROM.
    pub settings: Settings,
    pub file: NamedFile,
    pub found: Vec<Found>,
    pub format: String,
    /// Without the virtual ones.
    pub columns: Vec<(String, Type)>,
    /// Of [`virtual_columns`].
    pub virtuals: Vec<(&'static str, Type)>,
    /// The columns whose values are folders of the path.
    pub keys: Vec<String>,
    /// Whether what the data leaves out is computed by the defaults of the structure.
    pub fills: bool,
}

impl std::fmt::Debug for FileRows {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.file.name)
    }
}

impl Batches for FileRows {
    fn open(self: Arc<Self>, read: &[usize]) -> NextBatch {
        // Without any column of the data there would be no rows.
        let stored =
            || self.columns.iter().zip(0..).filter(|((name, _), _)| !self.keys.contains(name)).map(|(_, at)| at);
        let any = stored().next().filter(|_| !stored().any(|at| read.contains(&at)));
        let (header, own) = (self.header(), self.columns.len());
        let is_made = |at| read.contains(&at) || at < own && (!self.is_read_by_columns() || any == Some(at));
        let made: Vec<bool> = (0..header.len()).map(is_made).collect();
        let (columns, virtuals) = (chosen(&self.columns, &made), chosen(&self.virtuals, &made[own..]));
        let mut next = Arc::new(FileRows { columns, virtuals, ..(*self).clone() }).blocks();
        let widened = move |Block { columns, rows }| {
            let mut columns = columns.into_iter();
            let each = |((name, ty), is_made): (&(String, Type), &bool)| {
                let unread = || (name.clone(), ty.clone(), Arc::new(NullArray::new(rows)) as ArrayRef);
                is_made.then(|| columns.next()).flatten().unwrap_or_else(unread)
            };
            Block { columns: header.iter().zip(&made).map(each).collect(), rows }
        };
        streamed(&self.env, move || Ok(next()?.map(&widened)))
    }
    fn count(&self) -> Option<u64> {
        // Files may be packed very well, and what is streamed is never few.
        Some((self.size() / VALUE_BYTES / self.columns.len().max(1) as u64).max(1 << 19))
    }
}

fn chosen<T: Clone>(all: &[T], which: &[bool]) -> Vec<T> {
    all.iter().zip(which).filter(|(_, is)| **is).map(|(own, _)| own.clone()).collect()
}

impl FileRows {
    /// The columns of its blocks.
    pub fn header(&self) -> Vec<(String, Type)> {
        let virtuals = self.virtuals.iter().map(|(name, ty)| (name.to_string(), ty.clone()));
        self.columns.iter().cloned().chain(virtuals).collect()
    }

    /// Whether columns that nobody reads are left out. Other formats go through all values anyway, and a default may read any column.
    pub fn is_read_by_columns(&self) -> bool {
        !self.fills && self.format.eq_ignore_ascii_case("Parquet")
    }

    fn size(&self) -> u64 {
        self.found.iter().map(|own| own.size).sum()
    }

    /// All rows, held for as long as the query goes on; None where they, or their files, have more bytes than that.
    pub fn whole(self: &Arc<Self>, most: u64) -> Result<Option<Block>> {
        if self.size() > most {
            return Ok(None);
        }
        let (mut next, mut blocks, mut held) = (self.blocks(), Vec::new(), self.env.memory.empty());
        while let Some(block) = next()? {
            if held.bytes() + block.bytes() > most {
                return Ok(None);
            }
            held.grow(block.bytes())?;
            blocks.push(block);
        }
        if blocks.len() > 1 {
            held.grow(held.bytes())?;
        }
        let block = Block::joined(blocks)?.unwrap_or_else(|| Block::empty(&self.header()));
        held.resize(block.bytes())?;
        self.env.hold(held);
        Ok(Some(block))
    }

    fn blocks(self: &Arc<Self>) -> impl FnMut() -> Result<Option<Block>> + Send + use<> {
        let (rows, mut at) = (Arc::clone(self), 0);
        // Of the file at hand, with how many rows it has given.
        let mut reading: Option<(NextBlock, usize)> = None;
        move || {
            while let Some(file) = rows.found.get(at) {
                rows.env.cancel.check()?;
                let (next, before) = match &mut reading {
                    Some(reading) => reading,
                    None => reading.insert((rows.decoder(file)?, 0)),
                };
                if let Some(given) = next().map_err(|e| rows.in_file(file, e))? {
                    let block = rows.completed(given, file, *before)?;
                    *before += block.rows;
                    return Ok(Some(block));
                }
                (reading, at) = (None, at + 1);
            }
            Ok(None)
        }
    }

    fn decoder(&self, file: &Found) -> Result<NextBlock> {
        let stored: Vec<_> = self.columns.iter().filter(|(name, _)| !self.keys.contains(name)).cloned().collect();
        let (system, context) = (&self.env.shared.system, self.env.system_context(&self.settings));
        let data = (self.file.one(file), stored.as_slice());
        system.decoder(&self.format, data, self.fills, &context, self.env.memory.empty())
    }

    /// A pattern may stand for thousands.
    fn in_file(&self, file: &Found, e: Error) -> Error {
        let path = self.file.files.path(&file.name);
        Error { message: format!("{}: (in file/uri {path})", e.message.trim_end_matches('.')), ..e }
    }

    /// A block of a file with all columns of the [header](FileRows::header). `before`: rows of the file before it.
    fn completed(&self, Given { mut block, defaults }: Given, file: &Found, before: usize) -> Result<Block> {
        let _metered = meter::enter(&self.env.context);
        let (path, folders) = (self.file.files.path(&file.name), partition_keys(&file.name));
        for (place, (key, ty)) in self.columns.iter().enumerate().filter(|(_, (name, _))| self.keys.contains(name)) {
            let text = || format!("The path {path} has no folder {key}=…, as the first one (use_hive_partitioning)");
            let value = folders.get(key.as_str()).ok_or_else(|| Error::new(Code::IncorrectData, text()))?;
            let values = repeat(&self.folder_value(key, value, ty.base())?, block.rows)?;
            block.columns.insert(place.min(block.columns.len()), (key.clone(), ty.base().clone(), values));
        }
        if self.fills {
            let given = Given { block, defaults };
            block = crate::insert::with_defaults(&self.env, &given, &self.columns, &self.file.defaults)?;
        }
        as_wanted(&self.env, &mut block, &self.columns)?;
        for (name, ty) in &self.virtuals {
            let each = |value| repeat(&array_of(&[value], ty)?, block.rows);
            let array: ArrayRef = match *name {
                "_path" => each(Value::bytes(path.as_str()))?,
                "_file" => each(Value::bytes(path.rsplit('/').next().unwrap_or(&path)))?,
                "_size" => each(Value::UInt(file.size))?,
                "_time" => {
                    each(Value::UInt(file.changed.0.div_euclid(1_000_000_000).clamp(0, u32::MAX.into()) as u64))?
                }
                _ => Arc::new(Int64Array::from_iter_values(before as i64..(before + block.rows) as i64)),
            };
            block.columns.push((name.to_string(), ty.clone(), array));
        }
        Ok(block)
    }

    /// The value of a folder `key=text`. CAST would make NULL of what is none of the type, and wrap what is too large.
    fn folder_value(&self, key: &str, text: &str, ty: &Type) -> Result<ArrayRef> {
        let context = &self.env.context;
        let literal = |text: &str| Expr::literal(Value::bytes(text), Type::String);
        // A text wraps where a number does not.
        let value =
            if ty.is_integer() { call_named("toInt256", vec![literal(text)], context) } else { Ok(literal(text)) };
        let value = value.and_then(|value| call_named("accurateCast", vec![value, literal(&ty.to_string())], context));
        let value = tried(value.and_then(|value| eval(&value, &[], 1, context)?.into_array(1)))?;
        value.ok_or_else(|| {
            let text = format!("Cannot convert the folder {key}={text} to type {ty} (use_hive_partitioning)");
            Error::new(Code::TypeMismatch, text)
        })
    }
}

/// The columns that tell of a row's file, unless that has such of its own.
pub fn virtual_columns(own: &[(String, Type)]) -> Vec<(&'static str, Type)> {
    let all = [
        ("_path", Type::low_cardinality(Type::String)),
        ("_file", Type::low_cardinality(Type::String)),
        ("_size", Type::nullable(Type::UInt64)),
        ("_time", Type::nullable(Type::DateTime(None))),
        ("_row_number", Type::nullable(Type::Int64)),
    ];
    all.into_iter().filter(|(name, _)| own.iter().all(|(own, _)| own != name)).collect()
}

/// Formats with types of their own may have others than those that are asked for.
pub fn as_wanted(env: &QueryEnv, block: &mut Block, wanted: &[(String, Type)]) -> Result<()> {
    let context = &env.context.for_inserted_values(env.context.formats.null_as_default);
    for ((_, ty, array), (_, wanted)) in block.columns.iter_mut().zip(wanted) {
        if ty == wanted {
            continue;
        }
        let call = cast(Expr::column(0, ty.clone()), wanted, context)?;
        *array = eval(&call, &[Column::Array(Arc::clone(array))], block.rows, context)?.into_array(block.rows)?;
        *ty = wanted.clone();
    }
    Ok(())
}

/// The folders `key=value` of a path, as Hive names those of partitions.
pub fn partition_keys(path: &str) -> BTreeMap<&str, &str> {
    let folders = path.rsplit('/').skip(1);
    folders.filter_map(|folder| folder.split_once('=')).filter(|(key, _)| !key.is_empty()).collect()
}
