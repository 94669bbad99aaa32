//! Rows that were made before the query runs, as a leaf: those of a recursive CTE, and of `loop`.

use super::QueryEnv;
use super::source::{Pull, SourceExec};
use crate::plan::lower::schema_of;
use crate::plan::udf::from_df;
use crate::plan::{Col, Made};
use arrow::array::{RecordBatch, RecordBatchOptions};
use arrow::datatypes::SchemaRef;
use async_trait::async_trait;
use datafusion::catalog::{Session, TableProvider};
use datafusion::common::Result as DfResult;
use datafusion::logical_expr::{Expr as DfExpr, TableType};
use datafusion::physical_plan::ExecutionPlan;
use std::sync::Arc;

#[derive(Debug)]
pub struct MadeTable {
    schema: SchemaRef,
    rows: Arc<Made>,
    /// Rows of a batch at most.
    most: usize,
}

impl MadeTable {
    pub fn new(columns: &[Col], rows: &Arc<Made>, env: &QueryEnv) -> MadeTable {
        MadeTable { schema: schema_of(columns), rows: Arc::clone(rows), most: env.settings.batch_rows() }
    }
}

#[async_trait]
impl TableProvider for MadeTable {
    fn schema(&self) -> SchemaRef {
        Arc::clone(&self.schema)
    }
    fn table_type(&self) -> TableType {
        TableType::Base
    }
    async fn scan(
        &self,
        _: &dyn Session,
        projection: Option<&Vec<usize>>,
        _: &[DfExpr],
        _: Option<usize>,
    ) -> DfResult<Arc<dyn ExecutionPlan>> {
        let all: Vec<usize> = (0..self.schema.fields().len()).collect();
        let shown: Vec<usize> = projection.unwrap_or(&all).clone();
        let schema = Arc::new(self.schema.project(&shown)?);
        let (rows, most, out) = (Arc::clone(&self.rows), self.most, Arc::clone(&schema));
        // Batch, and how many of its rows were given.
        let mut at = (0, 0);
        let pull: Pull = Box::new(move || {
            if rows.repeats && at.0 == rows.batches.len() {
                at.0 = 0;
            }
            let Some((arrays, all)) = rows.batches.get(at.0) else {
                return match &rows.end {
                    Some(e) => Err(e.clone()),
                    None => Ok(None),
                };
            };
            let (from, n) = (at.1, most.min(all - at.1));
            let columns = shown.iter().filter_map(|i| arrays.get(*i)).map(|a| a.slice(from, n)).collect();
            at = if from + n < *all { (at.0, from + n) } else { (at.0 + 1, 0) };
            let options = RecordBatchOptions::new().with_row_count(Some(n));
            RecordBatch::try_new_with_options(Arc::clone(&out), columns, &options)
                .map(Some)
                .map_err(|e| from_df(e.into()))
        });
        let total = (!self.rows.repeats).then(|| self.rows.count());
        Ok(Arc::new(SourceExec::new("ReadFromPreparedSource".into(), schema, vec![pull], total, false)))
    }
}
