//! `INSERT INTO t SELECT … FROM input('structure') FORMAT f`: the query reads the rows that come with the statement.

use super::statement::{Pending, statement};
use crate::engine::execute::Outcome;
use crate::engine::{Block, BlockSink, Given};
use crate::exec::QueryEnv;
use crate::sql::ast::{self, InsertSource};
use async_trait::async_trait;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, Type};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::sync::atomic::Ordering;

/// The name that the rows have among the tables that came with the query; none can be called so.
pub(crate) const INPUT: &str = "input()";

/// Keeps the rows until all are there.
struct InputSink {
    env: Arc<QueryEnv>,
    insert: ast::Insert,
    columns: Vec<(String, Type)>,
    rows: Vec<Block>,
    held: Reservation,
}

/// The INSERT waits for its data. `through`: the query, and the structure of what it reads.
pub(super) fn pending(env: &Arc<QueryEnv>, insert: &ast::Insert, through: &(ast::Query, Vec<u8>)) -> Result<Outcome> {
    let (query, structure) = through;
    let columns = crate::ddl::create::structure(env, &String::from_utf8_lossy(structure))?;
    let (format, data) = match &insert.source {
        InsertSource::Values { data } => ("Values".to_string(), *data),
        InsertSource::Format { name, data } => (name.value.clone(), *data),
        // The client sends its rows as blocks.
        InsertSource::Infile { .. } => ("Native".to_string(), ast::Span::new(0, 0)),
        _ => return Err(Error::new(Code::InvalidUsageOfInput, "FORMAT must be specified for function input()")),
    };
    let insert = ast::Insert { source: InsertSource::Query(query.clone()), through: None, ..insert.clone() };
    let held = env.memory.reserve(0)?;
    let sink = InputSink { env: Arc::clone(env), insert, columns: columns.clone(), rows: Vec::new(), held };
    let inline = data.start as usize..data.end.max(data.start) as usize;
    Ok(Outcome::Insert(Pending {
        columns,
        table: None,
        format: Some(format),
        inline: Some(inline),
        sink: Box::new(sink),
    }))
}

#[async_trait]
impl BlockSink for InputSink {
    async fn write(&mut self, given: Given) -> Result<()> {
        // Formats with types of their own may have others than the structure, another order, or fewer columns.
        let block = match given.block.header() == self.columns {
            true => given.block,
            false => super::with_defaults(&self.env, &given, &self.columns, &BTreeMap::new())?,
        };
        self.held.grow(block.columns.iter().map(|(_, _, a)| olly_types::batch::value_bytes(a)).sum())?;
        if block.rows > 0 {
            self.rows.push(block);
        }
        Ok(())
    }
    async fn finish(&mut self) -> Result<(u64, u64)> {
        let rows = match Block::joined(std::mem::take(&mut self.rows))? {
            Some(rows) => rows,
            None => {
                let empty = |(name, ty): &(String, Type)| {
                    (name.clone(), ty.clone(), arrow::array::new_empty_array(&ty.carrier()))
                };
                Block { columns: self.columns.iter().map(empty).collect(), rows: 0 }
            }
        };
        let env = Arc::new(self.env.with_external(INPUT, rows));
        let insert = self.insert.clone();
        let done =
            env.shared.runtime.clone().spawn_blocking(move || statement(&env, &insert, b"", false).map(|_| ())).await;
        done.map_err(|e| Error::new(Code::LogicalError, format!("the thread of the query failed: {e}")))??;
        let counters = &self.env.counters;
        Ok((counters.written_rows.load(Ordering::Relaxed), counters.written_bytes.load(Ordering::Relaxed)))
    }
}
