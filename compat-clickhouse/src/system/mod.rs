//! Tables of database `system`, made when they are asked for.
//!
//! Invariant: a query sees its own tenant's rows only (queries, processes, sizes of tables), the operator's also the node's figures;
//! names and types of columns are ClickHouse's (checked with chDB 26.9), and a table that has nothing to say here is empty rather
//! than missing.

mod catalog;
mod columns;
mod dictionaries;
mod engine;
mod files;
mod hadoop_snappy;
mod log;
mod merge_tree;
pub(crate) mod names;
mod node;
mod part_log;
mod parts;

pub use log::{Counts, Log};
pub use node::{Figure, Figures, ServerSetting};

use crate::block::Block;
use crate::format::{self, FormatOptions};
use crate::input::{Held, Slice};
use olly_query::engine::files::PackedFile;
use olly_query::engine::{Data, Detected, FileFormat, Given, NextBlock, RowsEncoder, SystemContext, SystemTables};
use olly_query::expr::meter;
use olly_types::budget::Reservation;
use olly_types::part_log::PartLog;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// The provider of system tables.
pub struct Tables {
    pub(crate) log: Arc<Log>,
    part_log: Arc<PartLog>,
    settings: Vec<ServerSetting>,
    figures: Box<dyn Fn() -> Figures + Send + Sync>,
}

impl Tables {
    /// Tables over the logs of queries and of parts, and over what the server alone knows: its configuration, and its figures at the time of asking.
    pub fn new(
        log: Arc<Log>,
        part_log: Arc<PartLog>,
        settings: Vec<ServerSetting>,
        figures: impl Fn() -> Figures + Send + Sync + 'static,
    ) -> Arc<Tables> {
        Arc::new(Tables { log, part_log, settings, figures: Box::new(figures) })
    }
}

/// A table that has rows. Those without are in `columns.tsv` alone.
pub(crate) struct Table {
    pub name: &'static str,
    /// Names of the columns that rows have, in their order; the others hold their types' defaults.
    pub filled: &'static str,
    pub rows: fn(&Tables, &SystemContext<'_>) -> Result<Vec<Vec<Value>>>,
}

fn all() -> impl Iterator<Item = &'static Table> {
    catalog::TABLES
        .iter()
        .chain(dictionaries::TABLES)
        .chain(parts::TABLES)
        .chain(part_log::TABLES)
        .chain(engine::TABLES)
        .chain(node::TABLES)
        .chain(merge_tree::TABLES)
        .chain(names::TABLES)
}

impl SystemTables for Tables {
    fn list(&self) -> Vec<String> {
        columns::tables().map(str::to_string).collect()
    }

    fn schema(&self, name: &str) -> Option<Vec<(String, Type)>> {
        Some(columns::of(name)?.iter().map(|c| (c.name.to_string(), c.ty.clone())).collect())
    }

    fn alias(&self, table: &str, column: &str) -> Option<&'static str> {
        columns::of(table)?.iter().find(|c| c.name == column)?.alias
    }

    fn rows(&self, name: &str, context: &SystemContext<'_>) -> Result<Block> {
        let Some(header) = columns::of(name) else {
            return Err(Error::new(Code::UnknownTable, format!("Table system.{name} does not exist")));
        };
        let table = all().find(|t| t.name == name);
        let filled: Vec<&str> = table.map(|t| t.filled.split(' ').collect()).unwrap_or_default();
        let rows = table.map_or(Ok(Vec::new()), |t| (t.rows)(self, context))?;
        let mut block = Block { columns: Vec::with_capacity(header.len()), rows: rows.len() };
        for column in header {
            let at = filled.iter().position(|f| *f == column.source());
            let default = Value::default_of(&column.ty);
            let value = |row: &Vec<Value>| match at.and_then(|at| row.get(at)) {
                Some(value) => column.value(value.clone()),
                None => default.clone(),
            };
            let values: Vec<Value> = rows.iter().map(value).collect();
            let array = olly_types::value::array_of(&values, &column.ty)?;
            block.columns.push((column.name.to_string(), column.ty.clone(), array));
            meter::catch_up()?;
        }
        Ok(block)
    }

    fn read(
        &self,
        name: &str,
        (data, columns): Data<'_>,
        cx: &SystemContext<'_>,
        memory: &mut Reservation,
    ) -> Result<Block> {
        let options = format_options(cx)?;
        // Nothing is waited for: all bytes are there.
        let mut source = Slice(data);
        let mut input = Held::new(&mut source, memory).until(cx.cancel);
        futures::executor::block_on(format::table(name, columns, &mut input, &options))
    }

    fn given(
        &self,
        name: &str,
        (data, columns): Data<'_>,
        cx: &SystemContext<'_>,
        memory: &mut Reservation,
    ) -> Result<Given> {
        let options = FormatOptions { defaults_for_omitted_fields: true, ..format_options(cx)? };
        let mut source = Slice(data);
        let mut input = Held::new(&mut source, memory).until(cx.cancel);
        Ok(futures::executor::block_on(format::given(name, columns, &mut input, &options))?.unwrap_or_default())
    }

    fn describe(&self, name: &str, data: &[u8], cx: &SystemContext<'_>) -> Result<Vec<(String, Type)>> {
        let mut options = format_options(cx)?;
        options.infer.cancel = cx.cancel.clone();
        options.infer.is_lenient = cx.is_stored;
        let columns = format::columns_of(name, data, &options, &mut cx.engine.budget.empty());
        cx.cancel.check()?;
        columns
    }

    fn detect(&self, data: &[u8], cx: &SystemContext<'_>) -> Result<Detected> {
        let mut options = format_options(cx)?;
        options.infer.cancel = cx.cancel.clone();
        let found = format::detect(data, &options, &mut cx.engine.budget.empty());
        cx.cancel.check()?;
        found
    }

    fn head(
        &self,
        file: PackedFile,
        name: Option<&str>,
        cx: &SystemContext<'_>,
        memory: &mut Reservation,
    ) -> Result<Vec<u8>> {
        files::head(file, name, cx, memory)
    }

    fn decoder(
        &self,
        name: &str,
        (file, columns): (PackedFile, &[(String, Type)]),
        tells_omitted: bool,
        cx: &SystemContext<'_>,
        memory: Reservation,
    ) -> Result<NextBlock> {
        let mut options = format_options(cx)?;
        options.defaults_for_omitted_fields = tells_omitted;
        files::check_not_empty(&file, name)?;
        files::decoder(format::reader(name, columns, &options)?, file, cx, memory)
    }

    fn check_format(&self, name: &str) -> Result<()> {
        let unknown = format::find(name).is_none().then(|| format::unknown(name));
        unknown.filter(|e| e.code == Code::UnknownFormat).map_or(Ok(()), Err)
    }

    fn appends(&self, name: &str, cx: &SystemContext<'_>) -> Result<bool> {
        let format = format::find(name).ok_or_else(|| format::unknown(name))?;
        Ok(!format.kind.is_one_document(&format_options(cx)?))
    }

    fn encoder(&self, wanted: &FileFormat<'_>, cx: &SystemContext<'_>) -> Result<Box<dyn RowsEncoder>> {
        files::encoder(wanted, cx)
    }

    fn writers(&self) -> Option<olly_query::engine::Writers> {
        Some(format::row_writer)
    }
}

/// Shorthands for rows.
pub(crate) fn s(text: impl AsRef<str>) -> Value {
    Value::bytes(text.as_ref().as_bytes())
}
pub(crate) fn u(n: impl Into<u64>) -> Value {
    Value::UInt(n.into())
}
pub(crate) fn flag(b: bool) -> Value {
    Value::UInt(u64::from(b))
}
/// A UUID of 128 bits in its carrier's order.
pub(crate) fn uuid(n: u128) -> Value {
    Value::bytes(olly_types::text::uuid_from_halves((n >> 64) as u64, n as u64))
}
/// Seconds of a time for DateTime.
pub(crate) fn seconds(t: olly_types::UnixNanos) -> Value {
    Value::UInt(t.0.div_euclid(1_000_000_000).clamp(0, i64::from(u32::MAX)) as u64)
}

/// A Date.
fn date(t: olly_types::UnixNanos) -> Value {
    Value::UInt(t.0.div_euclid(86_400_000_000_000).clamp(0, 65_535) as u64)
}

/// How the query's settings want formats to be read and written.
fn format_options(cx: &SystemContext<'_>) -> Result<FormatOptions> {
    FormatOptions::read(cx.settings, cx.engine.clock.now().0.div_euclid(1_000_000_000))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rows_fill_columns_that_there_are() {
        for t in all() {
            let columns = columns::of(t.name).unwrap_or_else(|| panic!("{} has no columns", t.name));
            let mut filled: Vec<&str> = t.filled.split(' ').collect();
            for name in &filled {
                assert!(columns.iter().any(|c| c.name == *name), "{}: {name}", t.name);
            }
            filled.sort_unstable();
            assert!(filled.windows(2).all(|pair| pair[0] != pair[1]), "{} twice", t.name);
        }
        assert!(Tables::new(Arc::default(), Arc::default(), Vec::new(), Figures::default).schema("nope").is_none());
    }
}
