//! Leaves of physical plans, and that of a table's scan. Batches are made on blocking threads and handed over
//! through a short queue, so that readers wait when the query does.

use super::limits::{Limit, ReadLimits};
use super::merged::Merged;
use super::most_partitions::MostPartitions;
use super::node::leaf;
use super::numbered::Numbered;
use super::unread::Unread;
use super::{QueryEnv, prune, pulled};
use crate::engine::Used;
use crate::plan::udf::{from_df, to_df};
use crate::plan::{Scan, column_name, lower::field};
use arrow::array::{ArrayRef, RecordBatch, RecordBatchOptions};
use arrow::datatypes::{Field, Schema, SchemaRef};
use async_trait::async_trait;
use datafusion::catalog::{Session, TableProvider};
use datafusion::common::stats::Precision;
use datafusion::common::tree_node::TreeNodeRecursion;
use datafusion::common::{DataFusionError, Result as DfResult, Statistics};
use datafusion::execution::TaskContext;
use datafusion::logical_expr::{Expr as DfExpr, TableProviderFilterPushDown, TableType};
use datafusion::physical_expr::EquivalenceProperties;
use datafusion::physical_plan::execution_plan::{Boundedness, EmissionType, SchedulingType};
use datafusion::physical_plan::{
    DisplayAs, DisplayFormatType, ExecutionPlan, Partitioning, PlanProperties, SendableRecordBatchStream,
};
use olly_types::port::{Access, Bound, First, Prune, ScanColumn, ScanPlan, ScanRequest, ScanStream, TableSnapshot};
use olly_types::schema::TableSchema;
use olly_types::{Code, Error, Result, Type};
use parking_lot::Mutex;
use std::fmt::Display;
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::time::Instant;

/// Makes batches, on a blocking thread.
pub(super) type Pull = Box<dyn FnMut() -> Result<Option<RecordBatch>> + Send>;

/// A leaf with some partitions, each read once.
pub struct SourceExec {
    label: Arc<dyn Display + Send + Sync>,
    schema: SchemaRef,
    partitions: Mutex<Vec<Option<Pull>>>,
    rows: Option<u64>,
    /// Whether ClickHouse knows that number too when it chooses the sides of a join.
    pub(super) is_estimated: bool,
    properties: Arc<PlanProperties>,
    scan: Option<Scanned>,
    /// Places of the columns by which ClickHouse leaves parts and granules unread. None where it is no MergeTree.
    pub(super) keys: Option<Arc<[usize]>>,
}

/// What a source over a table reads, where it may be read in any order.
struct Scanned {
    snapshot: Arc<dyn TableSnapshot>,
    request: Arc<ScanRequest>,
    reading: Arc<Reading>,
}

/// What the streams of a scan share.
struct Reading {
    schema: SchemaRef,
    types: Vec<Type>,
    limits: ReadLimits,
    unread: Option<Unread>,
    env: Arc<QueryEnv>,
}

impl std::fmt::Debug for SourceExec {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}", self.label)
    }
}

impl SourceExec {
    pub(super) fn new(
        label: impl Display + Send + Sync + 'static,
        schema: SchemaRef,
        pulls: Vec<Pull>,
        rows: Option<u64>,
        endless: bool,
    ) -> SourceExec {
        let properties = PlanProperties::new(
            EquivalenceProperties::new(Arc::clone(&schema)),
            Partitioning::UnknownPartitioning(pulls.len()),
            EmissionType::Incremental,
            if endless { Boundedness::Unbounded { requires_infinite_memory: false } } else { Boundedness::Bounded },
        )
        // Their rows come over a channel, where tokio sees to it that others have their turn.
        .with_scheduling_type(SchedulingType::Cooperative);
        let partitions = Mutex::new(pulls.into_iter().map(Some).collect());
        let properties = Arc::new(properties);
        SourceExec {
            label: Arc::new(label),
            schema,
            partitions,
            rows,
            is_estimated: true,
            properties,
            scan: None,
            keys: None,
        }
    }

    /// The rows that ClickHouse expects of it.
    pub(super) fn expected_rows(&self) -> Option<usize> {
        self.rows.filter(|_| self.is_estimated).map(|rows| rows as usize)
    }

    /// The same for the first rows in the order of a column; None where nothing is left out for it.
    pub(super) fn with_first(
        &self,
        column: usize,
        first: &dyn Fn(&ScanColumn, &Type) -> First,
    ) -> DfResult<Option<SourceExec>> {
        let Some(scan) = &self.scan else { return Ok(None) };
        let (Some(column), Some(ty)) = (scan.request.columns.get(column), scan.reading.types.get(column)) else {
            return Ok(None);
        };
        if column.access != Access::Whole || ty.is_nullable() || !ty.carrier().is_integer() {
            return Ok(None);
        }
        let request = ScanRequest { first: Some(first(column, ty)), ..ScanRequest::clone(&scan.request) };
        let partitions = self.properties.partitioning.partition_count().max(1);
        let mut shares: Vec<Vec<Pull>> = (0..partitions).map(|_| Vec::new()).collect();
        for (i, stream) in scan.snapshot.scan(&request, partitions).map_err(to_df)?.into_iter().enumerate() {
            if let Some(share) = shares.get_mut(i % partitions) {
                share.push(pull(stream, Arc::clone(&scan.reading), true));
            }
        }
        let pulls = shares.into_iter().map(chained).collect();
        let source = SourceExec::new(Arc::clone(&self.label), Arc::clone(&self.schema), pulls, self.rows, false);
        Ok(Some(SourceExec { keys: self.keys.clone(), ..source }))
    }
}

/// One after the other, the last first.
fn chained(mut pulls: Vec<Pull>) -> Pull {
    Box::new(move || {
        while let Some(pull) = pulls.last_mut() {
            if let Some(batch) = pull()? {
                return Ok(Some(batch));
            }
            pulls.pop();
        }
        Ok(None)
    })
}

impl DisplayAs for SourceExec {
    fn fmt_as(&self, _: DisplayFormatType, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}", self.label)
    }
}

impl ExecutionPlan for SourceExec {
    leaf!("SourceExec");
    fn execute(&self, partition: usize, context: Arc<TaskContext>) -> DfResult<SendableRecordBatchStream> {
        let pull = self.partitions.lock().get_mut(partition).and_then(Option::take);
        let pull = pull.ok_or_else(|| DataFusionError::Internal("a source was read twice".into()))?;
        let is_in_step = context.session_config().get_extension::<pulled::InStep>().is_some();
        let stream = if is_in_step { pulled::in_step } else { pulled::stream };
        Ok(stream(Arc::clone(&self.schema), pull))
    }
    #[allow(deprecated)]
    fn partition_statistics(&self, _: Option<usize>) -> DfResult<Arc<Statistics>> {
        let mut s = Statistics::new_unknown(&self.schema);
        if let Some(rows) = self.rows {
            s.num_rows = Precision::Inexact(rows as usize);
        }
        Ok(Arc::new(s))
    }
}

/// A stored table in a plan.
#[derive(Debug)]
pub struct ScanTable {
    schema: SchemaRef,
    columns: Vec<(ScanColumn, Type)>,
    label: String,
    /// See [`Scan::is_lookup`].
    is_lookup: bool,
    /// See [`Scan::is_merged`].
    is_merged: bool,
    /// See [`Scan::is_cut_by_key`].
    is_cut_by_key: bool,
    most_partitions: Option<MostPartitions>,
    limits: Vec<Limit>,
    snapshot: Snapshot,
    env: Env,
}

/// Wrappers without contents in Debug.
struct Snapshot(Arc<dyn TableSnapshot>);
struct Env(Arc<QueryEnv>);
impl std::fmt::Debug for Snapshot {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("snapshot")
    }
}
impl std::fmt::Debug for Env {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("query")
    }
}

impl ScanTable {
    pub fn new(scan: &Scan, env: Arc<QueryEnv>) -> Result<ScanTable> {
        let fields: Vec<Field> = scan.columns.iter().map(|(id, _, ty)| field(&column_name(*id), ty)).collect();
        Ok(ScanTable {
            schema: Arc::new(Schema::new(fields)),
            columns: scan.columns.iter().map(|(_, c, ty)| (c.clone(), ty.clone())).collect(),
            label: format!("{}.{}", scan.database, scan.table),
            is_lookup: scan.is_lookup,
            is_merged: scan.is_merged,
            is_cut_by_key: scan.is_cut_by_key,
            most_partitions: scan.most_partitions,
            limits: Limit::all(&scan.settings)?,
            snapshot: Snapshot(Arc::clone(&scan.snapshot)),
            env: Env(env),
        })
    }

    fn named(&self, name: &str) -> Option<(ScanColumn, Type)> {
        self.columns.get(self.schema.index_of(name).ok()?).cloned()
    }

    fn keys_among(&self, projection: &[usize]) -> Option<Arc<[usize]>> {
        let table = self.snapshot.0.schema();
        let keys = || table.sort_key.iter().chain(&table.partition_key).chain(&table.event_time);
        let is_key = |i: usize| self.columns.get(i).is_some_and(|(c, _)| keys().any(|id| *id == c.column));
        let places = projection.iter().enumerate().filter(|(_, i)| is_key(**i));
        table.engine.is_merge_tree().then(|| places.map(|(place, _)| place).collect())
    }

    /// Refuses what does not use the indexes that settings demand. Counting all rows needs none.
    fn demanded(&self, projection: &[usize], filters: &[DfExpr]) -> Result<()> {
        let table = self.snapshot.0.schema();
        if !table.engine.is_merge_tree() || projection.is_empty() && filters.is_empty() {
            return Ok(());
        }
        let empty = || Ok(self.snapshot.0.plan(&self.request(&[], &[], None))?.rows == 0);
        super::demanded::check(&self.env.0, table, filters, &|name| self.named(name), &empty)
    }

    /// What is read for these filters and columns.
    pub fn request(&self, projection: &[usize], filters: &[DfExpr], limit: Option<usize>) -> ScanRequest {
        let columns = projection.iter().filter_map(|i| self.columns.get(*i)).map(|(c, _)| c.clone()).collect();
        let prune = prune::conditions(filters, &|name| self.named(name), &self.env.0.context);
        ScanRequest {
            columns,
            prune,
            batch_rows: self.env.0.settings.batch_rows(),
            limit: limit.filter(|_| filters.is_empty()),
            first: None,
            memory: Some(Arc::clone(&self.env.0.memory)),
            schema: Some(Arc::clone(self.snapshot.0.schema())),
        }
    }
}

#[async_trait]
impl TableProvider for ScanTable {
    fn schema(&self) -> SchemaRef {
        Arc::clone(&self.schema)
    }
    fn table_type(&self) -> TableType {
        TableType::Base
    }
    fn supports_filters_pushdown(&self, filters: &[&DfExpr]) -> DfResult<Vec<TableProviderFilterPushDown>> {
        Ok(vec![TableProviderFilterPushDown::Inexact; filters.len()])
    }
    async fn scan(
        &self,
        state: &dyn Session,
        projection: Option<&Vec<usize>>,
        filters: &[DfExpr],
        limit: Option<usize>,
    ) -> DfResult<Arc<dyn ExecutionPlan>> {
        let all: Vec<usize>;
        let projection = match projection {
            Some(p) => p.as_slice(),
            None => {
                all = (0..self.columns.len()).collect();
                &all
            }
        };
        let mut request = self.request(projection, filters, limit);
        if !self.is_lookup {
            super::limits::columns(&self.env.0, request.columns.len()).map_err(to_df)?;
        }
        if super::demanded::is_wanted(&self.env.0) {
            self.demanded(projection, filters).map_err(to_df)?;
        }
        if let Some(most) = self.most_partitions {
            most.check(&self.env.0, &*self.snapshot.0, filters, &|name| self.named(name), &request).map_err(to_df)?;
        }
        let whole = Arc::new(self.schema.project(projection)?);
        let numbered = Numbered::of(&mut request);
        let schema = numbered.below(&whole);
        let single = state.config().target_partitions() == 1;
        // The binder tells a row's part by its number in this order.
        let merged = match &request.schema {
            Some(table) if single || numbered.is_wanted() => Merged::of(&self.env.0, &Arc::clone(table), &mut request),
            _ => None,
        };
        let plan = self.snapshot.0.plan(&request).map_err(to_df)?;
        let limits = if self.is_lookup {
            ReadLimits::default()
        } else {
            self.env.0.counters.total_rows.fetch_add(plan.rows, Ordering::Relaxed);
            ReadLimits::of(&self.env.0, &self.limits).map_err(to_df)?
        };
        // Engines without keys give rows in the order in which they came.
        let ordered = !self.snapshot.0.schema().engine.is_merge_tree();
        // Of other tables the scan knows no names: rows in memory get theirs when they come to be parts.
        if !ordered && plan.rows > 0 && self.snapshot.0.schema().partition_key.is_empty() {
            self.env.0.counters.used.note(Used::Partition, &format!("{}.all", self.label));
        }
        let most = if ordered || numbered.is_wanted() { 1 } else { state.config().target_partitions().max(1) };
        let streams = self.snapshot.0.scan(&request, most).map_err(to_df)?;
        let stored = projection.iter().filter_map(|i| self.columns.get(*i)).filter(|(c, _)| c.access != Access::Number);
        let mut types: Vec<Type> = stored.map(|(_, t)| t.clone()).collect();
        let mut read = Arc::clone(&schema);
        if let Some(merged) = &merged {
            let own = self.snapshot.0.schema();
            let keys: Vec<Type> = merged.keys.iter().filter_map(|id| own.column(*id)).map(|c| c.ty.clone()).collect();
            let fields = keys.iter().enumerate().map(|(i, ty)| Arc::new(field(&format!("key{i}"), ty)));
            read = Arc::new(Schema::new(schema.fields().iter().cloned().chain(fields).collect::<Vec<_>>()));
            types.extend(keys);
        }
        let env = Arc::clone(&self.env.0);
        let unread = match limits.is_near() && !ordered {
            true => {
                let conditions = prune::predicates(filters, &|name| self.named(name));
                Unread::of(&env, self.snapshot.0.schema(), &conditions, &request.columns, &plan, self.is_cut_by_key)
                    .map_err(to_df)?
            }
            false => None,
        };
        let reading = Arc::new(Reading { schema: Arc::clone(&read), types, limits, unread, env });
        // Rows by which ClickHouse begins may come last here, unless the scan is told of the order (`with_first`).
        let may_stop = !self.is_cut_by_key;
        let mut pulls: Vec<Pull> = streams.into_iter().map(|own| pull(own, Arc::clone(&reading), may_stop)).collect();
        if pulls.is_empty() {
            pulls.push(Box::new(|| Ok(None)));
        }
        let is_as_stored = merged.is_none();
        if let Some(merged) = merged {
            let (rows, is_numbered) = (request.batch_rows, numbered.is_wanted());
            pulls = match <[Pull; 1]>::try_from(pulls) {
                Ok([below]) => vec![merged.sorted(below, read, Arc::clone(&schema), rows, is_numbered)],
                Err(_) => return Err(DataFusionError::Internal("a small table in several partitions".into())),
            };
        }
        let is_large = plan.rows > super::small::few_rows(&self.env.0);
        if numbered.is_wanted() {
            pulls = pulls.into_iter().map(|below| numbered.above(below, Arc::clone(&whole))).collect();
        } else if !filters.is_empty() && is_large {
            let together = |below| super::small_batches::together(below, Arc::clone(&whole), request.batch_rows);
            pulls = pulls.into_iter().map(together).collect();
        }
        let (request, table) = (Arc::new(request), Arc::clone(self.snapshot.0.schema()));
        let label = Described { name: self.label.clone(), table, request: Arc::clone(&request), plan };
        let mut source = SourceExec::new(label, whole, pulls, Some(plan.rows), false);
        source.keys = self.keys_among(projection);
        // Of few rows the order shows which one is taken of several that are equal.
        if !ordered && !numbered.is_wanted() && request.limit.is_none() && is_large && is_as_stored {
            source.scan = Some(Scanned { snapshot: Arc::clone(&self.snapshot.0), request, reading });
        }
        Ok(Arc::new(source))
    }
}

/// The scans of an optimized plan: database, table, and what each would read. `with_merged`: see [`Scan::is_merged`].
pub fn scans(
    plan: &datafusion::logical_expr::LogicalPlan,
    with_merged: bool,
) -> Result<Vec<(String, String, ScanPlan)>> {
    use datafusion::common::tree_node::TreeNode;
    let mut out = Vec::new();
    plan.apply(|node| {
        if let datafusion::logical_expr::LogicalPlan::TableScan(scan) = node
            && let Ok(provider) = datafusion::datasource::source_as_provider(&scan.source)
        {
            let any: &dyn std::any::Any = provider.as_ref();
            if let Some(table) = any.downcast_ref::<ScanTable>().filter(|table| with_merged || !table.is_merged) {
                let all: Vec<usize> = (0..table.columns.len()).collect();
                let projection = scan.projection.as_deref().unwrap_or(&all);
                let request = table.request(projection, &scan.filters, scan.fetch);
                let plan = table.snapshot.0.plan(&request).map_err(to_df)?;
                let schema = table.snapshot.0.schema();
                out.push((schema.database.to_string(), schema.name.to_string(), plan));
            }
        }
        Ok(TreeNodeRecursion::Continue)
    })
    .map_err(from_df)?;
    Ok(out)
}

/// The line of EXPLAIN, which is written only when it is asked for.
struct Described {
    name: String,
    table: Arc<TableSchema>,
    request: Arc<ScanRequest>,
    plan: ScanPlan,
}

impl Display for Described {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&describe(&self.name, &self.request, &self.plan, &self.table))
    }
}

fn describe(table: &str, request: &ScanRequest, plan: &ScanPlan, schema: &TableSchema) -> String {
    let name = |c: &ScanColumn| {
        let base = schema.column(c.column).map_or_else(|| c.column.to_string(), |d| d.name.to_string());
        match &c.access {
            olly_types::port::Access::Whole => base,
            olly_types::port::Access::MapValue(k) => format!("{base}['{}']", String::from_utf8_lossy(k)),
            olly_types::port::Access::MapContains(k) => format!("{base} contains '{}'", String::from_utf8_lossy(k)),
            olly_types::port::Access::MapKeys => format!("{base}.keys"),
            olly_types::port::Access::Size => format!("length({base})"),
            olly_types::port::Access::Place => "place".to_string(),
            olly_types::port::Access::Number => "number".to_string(),
        }
    };
    let columns: Vec<String> = request.columns.iter().map(name).collect();
    let conditions: Vec<String> = request.prune.iter().map(|p| written(p, &name)).collect();
    format!(
        "ReadFromTable ({table}) columns=[{}] conditions=[{}] parts={}/{} granules={}/{} rows={}",
        columns.join(", "),
        conditions.join(", "),
        plan.parts_read,
        plan.parts_total,
        plan.granules_read,
        plan.granules_total,
        plan.rows
    )
}

/// The batches of a scan; one without rows where none was found for a while, so that nothing above waits with what it has.
/// `may_stop`: at a limit of the mode `break`.
fn pull(mut stream: Box<dyn ScanStream>, reading: Arc<Reading>, may_stop: bool) -> Pull {
    Box::new(move || {
        let Reading { schema, types, limits, unread, env } = &*reading;
        let began = Instant::now();
        let batch = loop {
            env.cancel.check()?;
            let Some(batch) = stream.next_batch()? else { return Ok(None) };
            let unread = unread.as_ref().map_or(0, |unread| unread.among(&batch, &env.context));
            // Of rows that were passed over only the stored bytes are known, which in parts are packed.
            let bytes = if batch.passed_over > 0 { batch.value_bytes.max(batch.read_bytes) } else { batch.value_bytes };
            if !limits.read((batch.rows + batch.passed_over) as u64, unread, bytes)? && may_stop {
                return Ok(None);
            }
            if batch.rows > 0 || batch.passed_over == 0 {
                break batch;
            }
            if began.elapsed() >= pulled::WAIT {
                return Ok(Some(RecordBatch::new_empty(Arc::clone(schema))));
            }
        };
        let mut arrays: Vec<ArrayRef> = Vec::with_capacity(batch.arrays.len());
        for (array, ty) in batch.arrays.into_iter().zip(types.iter()) {
            if array.data_type() != &ty.carrier() {
                let text = format!("a scan gave {} for a column of type {ty}", array.data_type());
                return Err(Error::new(Code::LogicalError, text));
            }
            arrays.push(array);
        }
        let options = RecordBatchOptions::new().with_row_count(Some(batch.rows));
        RecordBatch::try_new_with_options(Arc::clone(schema), arrays, &options)
            .map(Some)
            .map_err(|e| from_df(DataFusionError::from(e)))
    })
}

/// A condition of a scan for people.
fn written(condition: &Prune, name: &dyn Fn(&ScanColumn) -> String) -> String {
    match condition {
        Prune::Range { column, low, high, .. } => {
            let side = |b: &Option<Bound>, open: &str, closed: &str| {
                b.as_ref()
                    .map(|b| format!("{}{:?}", if b.inclusive { closed } else { open }, b.value))
                    .unwrap_or_default()
            };
            format!("{} {}{}", name(column), side(low, ">", ">="), side(high, "<", "<="))
        }
        Prune::In { column, values } => match &values[..] {
            [one] => format!("{} = {one:?}", name(column)),
            many => format!("{} in {} values", name(column), many.len()),
        },
        Prune::Contains { column, needle } => {
            format!("{} contains '{}'", name(column), String::from_utf8_lossy(needle))
        }
        Prune::Any(any) if any.is_empty() => "never".to_string(),
        Prune::Any(any) => {
            let all = |all: &Vec<Prune>| all.iter().map(|own| written(own, name)).collect::<Vec<_>>().join(" and ");
            format!("({})", any.iter().map(all).collect::<Vec<_>>().join(" or "))
        }
    }
}
