//! The rows of an INSERT into a session's table, which has each column as one array.
//!
//! Invariant: the table gets them when the statement ends, all or none, as one of ClickHouse's engine Memory does. It is copied once for
//! that, not for each block.

use crate::exec::{QueryEnv, TableRows};
use arrow::array::{Array, ArrayRef};
use olly_types::batch::{concatenated, value_bytes};
use olly_types::budget::Reservation;
use olly_types::schema::TableSchema;
use olly_types::{Code, ColumnId, Error, Result};
use std::collections::BTreeMap;
use std::sync::Arc;

pub(super) struct Added {
    columns: BTreeMap<ColumnId, Vec<ArrayRef>>,
    rows: usize,
    /// Of the process' memory, like the table: that may be larger than a query's.
    held: Reservation,
}

impl Added {
    pub fn new(env: &QueryEnv) -> Added {
        Added { columns: BTreeMap::new(), rows: 0, held: env.shared.budget.empty() }
    }

    /// Takes complete rows; answers their bytes.
    pub fn push(&mut self, columns: Vec<(ColumnId, ArrayRef)>, rows: usize) -> Result<u64> {
        let bytes = columns.iter().map(|(_, array)| value_bytes(array)).sum();
        self.held.grow(bytes)?;
        self.rows += rows;
        columns.into_iter().for_each(|(id, array)| self.columns.entry(id).or_default().push(array));
        Ok(bytes)
    }

    /// Puts the rows behind those that the table has.
    pub fn store(self, env: &QueryEnv, schema: &Arc<TableSchema>) -> Result<()> {
        if self.rows == 0 {
            return Ok(());
        }
        let Some(old) = env.session.temporary(&schema.name) else {
            return Err(Error::new(Code::UnknownTable, format!("Table {} does not exist", schema.name)));
        };
        let Added { columns: added, rows, mut held } = self;
        held.grow(old.columns.iter().map(|(_, array)| value_bytes(array)).sum())?;
        let mut columns = Vec::with_capacity(added.len());
        for (id, parts) in added {
            let before = old.columns.iter().filter(|(own, _)| *own == id).map(|(_, array)| array);
            let parts: Vec<&dyn Array> = before.chain(&parts).map(AsRef::as_ref).collect();
            columns.push((id, concatenated(&parts)?));
        }
        held.resize(columns.iter().map(|(_, array)| value_bytes(array)).sum())?;
        env.session.set_temporary(TableRows { schema: Arc::clone(schema), columns, rows: old.rows + rows }, held);
        Ok(())
    }
}
