//! Running a bound query: planning by DataFusion with the few rules that pay, and the stream of blocks.

use super::QueryEnv;
use super::before_aggregation::BeforeAggregation;
use super::before_limit::BeforeLimit;
use super::blocks::WholeBatches;
use super::extremes::{Extremes, Seen};
use super::handed::{Handed, charged, hand_over};
use super::linear::Linear;
use super::memory::BudgetPool;
use super::spill::Spill;
use super::totals::Totals;
use crate::engine::size_limits::{Limited, SizeLimit};
use crate::engine::{Block, BlockSource, Phase};
use crate::expr::LOOK;
use crate::plan::lower::Lower;
use crate::plan::udf::from_df;
use crate::plan::{Bound, Order, Output, Plan, Width};
use arrow::array::RecordBatch;
use async_trait::async_trait;
use datafusion::execution::TaskContext;
use datafusion::execution::disk_manager::DiskManagerBuilder;
use datafusion::execution::runtime_env::RuntimeEnv;
use datafusion::execution::session_state::{SessionState, SessionStateBuilder};
use datafusion::logical_expr::LogicalPlan;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::{ExecutionPlan, SendableRecordBatchStream, execute_stream_partitioned};
use datafusion::prelude::SessionConfig;
use futures::StreamExt;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, limits};
use std::collections::{HashMap, VecDeque};
use std::sync::{Arc, LazyLock};
use std::time::Instant;
use tokio::sync::mpsc;

/// A bound query as DataFusion's logical plan, with what is needed to make and start its operators.
pub struct Planned {
    plan: LogicalPlan,
    order: Order,
    config: SessionConfig,
    runtime: Arc<RuntimeEnv>,
    env: Arc<QueryEnv>,
    seen: Option<Arc<Seen>>,
    before_aggregation: Option<BeforeAggregation>,
}

impl Planned {
    pub fn new(env: &Arc<QueryEnv>, bound: &mut Bound) -> Result<Planned> {
        let began = Instant::now();
        super::system_rows::make(env, &mut bound.plan)?;
        // The row of totals is made beside the plan.
        if bound.totals.is_none() {
            bound.plan.drop_unread_windows();
            bound.plan.compute_late();
        }
        let order = bound.plan.inner_sorts();
        let config = config(env, &bound.plan, order)?;
        let runtime = runtime(env, config.target_partitions())?;
        if config.target_partitions() > 1 {
            bound.plan.free_folds_of_order(&|rows| super::sort::may_keep(env, rows));
        }
        let mut lower = Lower::new(env);
        let (plan, before_aggregation) = (lower.bound(bound)?, lower.before_aggregation.take());
        env.cancel.check()?;
        env.counters.spend(Phase::Logical, began.elapsed());
        Ok(Planned {
            plan,
            order,
            config,
            runtime,
            env: Arc::clone(env),
            seen: Seen::of(&bound.plan),
            before_aggregation,
        })
    }

    /// DataFusion's state for a plan that goes through its rules.
    fn with_rules(&self) -> SessionState {
        let mut physical = super::rules::physical(&self.env.cancel);
        if self.order != Order::Free {
            // DataFusion takes sorts away that no operator asks for; where a subquery is sorted, ClickHouse's aggregates see that order.
            let at = physical.iter().position(|r| r.name() == "EnsureRequirements").unwrap_or(0);
            physical.insert(at, Arc::new(super::keep_sorts::KeepSorts));
        }
        SessionStateBuilder::new()
            .with_session_id(String::new())
            .with_config(self.config.clone())
            .with_runtime_env(Arc::clone(&self.runtime))
            .with_query_planner(Arc::new(super::rows::Planner(Arc::clone(&self.env))))
            .with_analyzer_rules(Vec::new())
            .with_optimizer_rules(super::rules::logical(&self.env.cancel))
            .with_physical_optimizer_rules(physical)
            .build()
    }

    /// The logical plan after its rules.
    pub fn optimized(&mut self) -> Result<LogicalPlan> {
        optimized(std::mem::take(&mut self.plan), &self.with_rules())
    }

    /// The operators as they would run. Called on a blocking thread.
    pub fn operators(&mut self) -> Result<Arc<dyn ExecutionPlan>> {
        super::guard::guarded(self.physical()?, self.config.batch_size(), &self.env)
    }

    /// DataFusion's physical plan.
    fn physical(&mut self) -> Result<Arc<dyn ExecutionPlan>> {
        if let Some(linear) = Linear::of(&self.plan) {
            let state = without_rules(&self.config);
            return self.env.shared.runtime.block_on(linear.operators(&state, &self.env)).map_err(from_df);
        }
        let state = self.with_rules();
        let plan = optimized(std::mem::take(&mut self.plan), &state)?;
        let made = state.query_planner().create_physical_plan(&plan, &state);
        self.env.shared.runtime.block_on(made).map_err(from_df)
    }

    /// Starts the physical plan, whose partitions run side by side. `before_limit` counts the rows that reach the statement's LIMIT.
    /// Called on a blocking thread.
    pub fn start(mut self, header: Vec<Output>, before_limit: Option<BeforeLimit>) -> Result<StreamSource> {
        let (env, seen, before_aggregation) = (Arc::clone(&self.env), self.seen.take(), self.before_aggregation.take());
        let streams = self.streams(before_limit.as_ref())?;
        let mut source = StreamSource::new(env, header, streams, before_limit);
        (source.seen, source.before_aggregation) = (seen, before_aggregation);
        Ok(source)
    }

    /// The partitions of the physical plan.
    fn streams(mut self, before_limit: Option<&BeforeLimit>) -> Result<Vec<SendableRecordBatchStream>> {
        let began = Instant::now();
        let mut plan = self.physical()?;
        let Planned { config, runtime, env, .. } = self;
        if let Some(count) = before_limit {
            plan = count.counted(&plan)?;
        }
        env.counters.ones(ones(&plan));
        let plan = super::guard::guarded(plan, config.batch_size(), &env)?;
        env.counters.spend(Phase::Physical, began.elapsed());
        let streams = {
            // Some operators start tasks at once.
            let _runtime = env.shared.runtime.enter();
            let context = TaskContext::new(
                None,
                String::new(),
                config,
                HashMap::new(),
                HashMap::new(),
                HashMap::new(),
                HashMap::new(),
                runtime,
            );
            execute_stream_partitioned(plan, Arc::new(context)).map_err(from_df)?
        };
        let noted = |stream: SendableRecordBatchStream| -> SendableRecordBatchStream {
            let (schema, spill) = (stream.schema(), env.spill.get().cloned());
            // What is spilled lies there while rows are merged from it.
            let note = move |_: &_| limits::seen::QUERY_SPILL_BYTES.note(spill.as_ref().map_or(0, |s| s.used()));
            Box::pin(RecordBatchStreamAdapter::new(schema, stream.inspect(note)))
        };
        Ok(streams.into_iter().map(noted).collect())
    }
}

/// DataFusion's configuration for one plan. `order`: what its inner sorts ask for.
fn config(env: &Arc<QueryEnv>, plan: &Plan, order: Order) -> Result<SessionConfig> {
    let mut config = SessionConfig::new()
        .with_target_partitions(threads(env)?)
        .with_batch_size(env.settings.batch_rows())
        .with_round_robin_repartition(false)
        .with_information_schema(false)
        .with_create_default_catalog_and_schema(false);
    // Several partitions would take sorted rows in turns, and share those of a DISTINCT by their hashes, where a materialized view is
    // to keep the order of its block.
    if order == Order::Alone || env.inserted.is_some() && plan.any(|own| matches!(own, Plan::Distinct { .. })) {
        config = config.with_target_partitions(1);
    }
    if super::small::is_small(env, plan) {
        config = config.with_target_partitions(1);
        config.options_mut().optimizer.join_reordering = false;
        if WholeBatches::are_needed(plan) {
            config.set_extension(Arc::new(WholeBatches));
        }
    } else if super::blocks::reads_groups_in_blocks(plan) {
        config = config.with_target_partitions(1);
    }
    if let Some(rows) = rows_of(plan.width()) {
        config = config.with_batch_size(env.settings.batch_rows().min(rows));
    }
    if env.is_in_step {
        config.set_extension(Arc::new(super::pulled::InStep));
    }
    let options = config.options_mut();
    options.optimizer.max_passes = 1;
    options.optimizer.skip_failed_rules = false;
    options.optimizer.enable_dynamic_filter_pushdown = false;
    options.execution.skip_partial_aggregation_probe_ratio_threshold = 1.1;
    Ok(config)
}

/// A state for a linear plan, whose sources look at nothing but its configuration.
fn without_rules(config: &SessionConfig) -> SessionState {
    static BARE: LazyLock<SessionState> = LazyLock::new(|| {
        let bare = SessionStateBuilder::new().with_analyzer_rules(Vec::new()).with_optimizer_rules(Vec::new());
        bare.with_physical_optimizer_rules(Vec::new()).with_session_id(String::new()).build()
    });
    let mut state = SessionState::clone(&BARE);
    *state.config_mut() = config.clone();
    state
}

/// Not by way of the state, whose analyzer has nothing to do here and would copy the plan.
fn optimized(plan: LogicalPlan, state: &SessionState) -> Result<LogicalPlan> {
    state.optimizer().optimize(plan, state, |_, _| {}).map_err(from_df)
}

/// The query's memory, shared by so many partitions, and its place to spill, as DataFusion's operators take them.
pub(super) fn runtime(env: &QueryEnv, partitions: usize) -> Result<Arc<RuntimeEnv>> {
    // Its caches of files and its object stores are never used, and take a query's time to make.
    static UNUSED: LazyLock<RuntimeEnv> = LazyLock::new(RuntimeEnv::default);
    Ok(Arc::new(RuntimeEnv {
        memory_pool: Arc::new(BudgetPool::new(Arc::clone(&env.memory), partitions)),
        disk_manager: Arc::new(disk(env)?.build().map_err(from_df)?),
        ..UNUSED.clone()
    }))
}

/// Bytes of a query's memory that each of more than two threads needs: it has several batches on their way, which nobody can spill.
const THREAD_BYTES: u64 = 64 << 20;

/// `max_threads`, as far as the query has memory for them.
fn threads(env: &QueryEnv) -> Result<usize> {
    let asked = env.settings.u64_or("max_threads", 0)?;
    let asked = if asked == 0 { env.shared.facts.threads as u64 } else { asked.min(64) };
    Ok(asked.clamp(1, (env.memory.limit() / THREAD_BYTES).max(2)) as usize)
}

/// Rows of a batch that operators put together where rows may be so wide: they count rows, not bytes.
fn rows_of(width: Width) -> Option<usize> {
    match width {
        Width::Plain => None,
        Width::States => Some(1024),
        Width::Nested => Some(256),
        Width::Padded(bytes) => Some((super::guard::TARGET as usize / bytes).clamp(1, 256)),
    }
}

/// Where all operators of a query spill.
fn disk(env: &QueryEnv) -> Result<DiskManagerBuilder> {
    let limit = spill_limit(env)?;
    let spill = env.spill.get_or_init(|| Arc::new(Spill::new(env.shared.spill.clone(), limit)));
    Ok(DiskManagerBuilder::default().with_temp_file_factory(Arc::clone(spill) as Arc<_>))
}

/// Bytes on disk that a query's sorts and aggregations may spill. 0 of the setting is the server's limit.
fn spill_limit(env: &QueryEnv) -> Result<u64> {
    let asked = env.settings.u64_or("max_temporary_data_on_disk_size_for_query", 0)?;
    Ok(if asked == 0 { limits::QUERY_SPILL_BYTES } else { asked.min(limits::QUERY_SPILL_BYTES) })
}

/// How many SELECTs of a plan have no FROM.
fn ones(plan: &Arc<dyn ExecutionPlan>) -> u64 {
    u64::from(plan.name() == "PlaceholderRowExec") + plan.children().into_iter().map(ones).sum::<u64>()
}

/// Blocks of a stream that runs on the query runtime.
pub struct StreamSource {
    receiver: mpsc::Receiver<VecDeque<Handed>>,
    /// Batches that were handed over with one that the reader had.
    handed: VecDeque<Handed>,
    /// Memory of the batch that the reader has.
    given: Option<Reservation>,
    /// One a partition; none once they were seen to end.
    tasks: Vec<tokio::task::JoinHandle<()>>,
    header: Vec<Output>,
    env: Arc<QueryEnv>,
    before_limit: Option<BeforeLimit>,
    before_aggregation: Option<BeforeAggregation>,
    rows: u64,
    bytes: u64,
    done: bool,
    /// Of results alone, not of the input of another statement.
    most: Option<SizeLimit>,
    /// Its deadline is no error: of results alone too, or an INSERT would be acknowledged without its last rows.
    ends_quietly: bool,
    /// Those of the rows so far, where they are asked for; then what they came to.
    extremes: Option<Extremes>,
    ends: Option<Block>,
    /// In their place, those of the rows before the limit.
    seen: Option<Arc<Seen>>,
    /// WITH TOTALS; then the row.
    totals: Option<Totals>,
    row: Option<Block>,
}

impl Drop for StreamSource {
    fn drop(&mut self) {
        self.tasks.iter().for_each(tokio::task::JoinHandle::abort);
    }
}

/// Times that batches were handed over, while they wait for the reader.
const QUEUE: usize = 2;

impl StreamSource {
    /// `before_limit`: counts the rows that reach the statement's LIMIT.
    fn new(
        env: Arc<QueryEnv>,
        header: Vec<Output>,
        streams: Vec<SendableRecordBatchStream>,
        before_limit: Option<BeforeLimit>,
    ) -> StreamSource {
        let (sender, receiver) = mpsc::channel(QUEUE);
        let hand = |stream| {
            let (cancel, memory) = (env.cancel.clone(), Arc::clone(&env.memory));
            env.shared.runtime.spawn(hand_over(stream, sender.clone(), cancel, memory))
        };
        let tasks = streams.into_iter().map(hand).collect();
        StreamSource {
            receiver,
            handed: VecDeque::new(),
            given: None,
            tasks,
            header,
            env,
            before_limit,
            before_aggregation: None,
            rows: 0,
            bytes: 0,
            done: false,
            most: None,
            ends_quietly: false,
            extremes: None,
            ends: None,
            seen: None,
            totals: None,
            row: None,
        }
    }

    /// A batch that is there already. No task hands it over: waking a thread takes longer than all else in `SELECT 1`.
    pub fn of_batch(env: Arc<QueryEnv>, header: Vec<Output>, batch: RecordBatch) -> StreamSource {
        let handed = charged(batch, &env.memory);
        let mut source = StreamSource::new(env, header, Vec::new(), None);
        source.handed.push_back(handed);
        source
    }

    /// The result of a client: ends by max_result_rows and max_result_bytes, and has its extremes where they are asked for.
    pub fn answer(mut self, totals: Option<Totals>) -> Result<StreamSource> {
        self.most = Limited::Answer.by(&self.env.settings)?;
        self.totals = totals;
        self.ends_quietly = self.env.settings.ends_quietly();
        if self.seen.is_none() && self.env.settings.bool_or("extremes", false)? {
            self.extremes = Some(Extremes::new(&self.header)?);
        }
        Ok(self)
    }
}

impl StreamSource {
    /// The next batch, None behind the last. The query's end is looked at here too: an operator may be long over one batch.
    async fn receive(&mut self) -> Result<Option<RecordBatch>> {
        loop {
            if let Some(item) = self.handed.pop_front() {
                let (batch, held) = item?;
                self.given = Some(held);
                return Ok(Some(batch));
            }
            match tokio::time::timeout(LOOK, self.receiver.recv()).await {
                Ok(Some(handed)) => self.handed = handed,
                Ok(None) => {
                    // A worker that panicked or was stopped has not given all.
                    let mut ended = Ok(());
                    for task in self.tasks.drain(..) {
                        ended = ended.and(task.await);
                    }
                    self.env.cancel.check()?;
                    return match ended {
                        Ok(()) => Ok(None),
                        Err(e) => Err(Error::new(Code::LogicalError, format!("the query's task failed: {e}"))),
                    };
                }
                Err(_) => self.env.cancel.check()?,
            }
        }
    }

    async fn block(&mut self) -> Result<Option<Block>> {
        if self.done {
            return Ok(None);
        }
        let batch = match self.receive().await {
            Ok(Some(batch)) => batch,
            Ok(None) => {
                self.done = true;
                return Ok(None);
            }
            Err(e) => {
                // They would be of some rows, or of none, and look like those of all.
                (self.done, self.totals, self.extremes, self.seen) = (true, None, None, None);
                return if e.code == Code::TimeoutExceeded && self.ends_quietly { Ok(None) } else { Err(e) };
            }
        };
        let block = block_of(&batch, &self.header);
        self.rows += block.rows as u64;
        if self.most.is_some_and(|most| most.bytes > 0) {
            self.bytes += batch.columns().iter().map(olly_types::batch::value_bytes).sum::<u64>();
        }
        let within = self.most.map_or(Ok(true), |most| most.admits(self.rows, self.bytes));
        self.done = !within.inspect_err(|_| self.done = true)?;
        Ok(Some(block))
    }
}

#[async_trait]
impl BlockSource for StreamSource {
    async fn next(&mut self) -> Result<Option<Block>> {
        let block = self.block().await?;
        match (&block, &mut self.extremes) {
            (Some(block), Some(extremes)) => {
                extremes.add(block.columns.iter().map(|(.., array)| array), block.rows, &self.env)?
            }
            (None, extremes) => {
                if let Some(extremes) = extremes.take().or_else(|| self.seen.as_deref().and_then(Seen::take)) {
                    self.ends = extremes.finish()?;
                }
            }
            _ => {}
        }
        if block.is_none()
            && let Some(totals) = self.totals.take()
        {
            self.row = totals.row(&self.header, &self.env)?;
        }
        Ok(block)
    }
    fn totals(&mut self) -> Option<Block> {
        self.row.take()
    }
    fn extremes(&mut self) -> Option<Block> {
        self.ends.take()
    }
    fn rows_before_limit(&self) -> Option<u64> {
        self.before_limit.as_ref().map(BeforeLimit::rows)
    }
    fn rows_before_aggregation(&self) -> Option<u64> {
        self.before_aggregation.as_ref().map(BeforeAggregation::rows)
    }
}

/// A batch as a block of the result's columns.
pub fn block_of(batch: &RecordBatch, header: &[Output]) -> Block {
    let columns =
        header.iter().zip(batch.columns()).map(|(o, a)| (o.name.clone(), o.ty.clone(), Arc::clone(a))).collect();
    Block { columns, rows: batch.num_rows() }
}

/// Runs a whole query and gives its batches to `take`, until it answers false. Called on a blocking thread.
pub fn feed(env: &Arc<QueryEnv>, mut bound: Bound, take: crate::bind::Take<'_>) -> Result<()> {
    let handle = env.shared.runtime.clone();
    let planned = Planned::new(env, &mut bound)?;
    let header = bound.columns.clone();
    drop(bound);
    if env.is_in_step {
        return feed_in_step(env, planned, take);
    }
    let mut source = planned.start(header, None)?;
    // `take` may wait for the store itself.
    while let Some(batch) = handle.block_on(source.receive())? {
        if !take(batch)? {
            break;
        }
    }
    Ok(())
}

/// The same on this thread, so that the operators rest while `take` works.
fn feed_in_step(env: &QueryEnv, planned: Planned, take: crate::bind::Take<'_>) -> Result<()> {
    let mut batches = futures::stream::select_all(planned.streams(None)?);
    while let Some(batch) = crate::ddl::wait(env, async { batches.next().await.transpose().map_err(from_df) })? {
        let (batch, _held) = charged(batch, &env.memory)?;
        if !take(batch)? {
            break;
        }
    }
    Ok(())
}

/// Runs a whole query for all its rows as one block, with the memory that is held for them. Called on a blocking thread.
pub fn whole(env: &Arc<QueryEnv>, bound: Bound) -> Result<(Block, Reservation)> {
    let header = bound.columns.clone();
    let (mut batches, mut rows, mut held) = (Vec::new(), 0, env.memory.reserve(0)?);
    feed(env, bound, &mut |batch| {
        held.grow(batch.columns().iter().map(olly_types::batch::value_bytes).sum())?;
        rows += batch.num_rows();
        batches.push(batch);
        Ok(true)
    })?;
    Ok((joined(&batches, &header, rows)?, held))
}

/// Batches as one block of a result's columns.
pub fn joined(batches: &[RecordBatch], header: &[Output], rows: usize) -> Result<Block> {
    let mut columns = Vec::with_capacity(header.len());
    for (i, o) in header.iter().enumerate() {
        let parts: Vec<&dyn arrow::array::Array> =
            batches.iter().filter_map(|b| b.columns().get(i)).map(|a| a.as_ref()).collect();
        let array = match parts.as_slice() {
            [] => arrow::array::new_empty_array(&o.ty.carrier()),
            [only] => only.slice(0, only.len()),
            several => olly_types::batch::concatenated(several)?,
        };
        columns.push((o.name.clone(), o.ty.clone(), array));
    }
    Ok(Block { columns, rows })
}

#[cfg(test)]
mod tests {
    use super::*;
    use arrow::array::{Int64Array, RecordBatchOptions};
    use datafusion::arrow::datatypes::{DataType, Field, Schema};
    use olly_types::Type;

    /// A batch, and then what `end` says.
    fn source(env: &Arc<QueryEnv>, end: fn() -> Option<datafusion::common::Result<RecordBatch>>) -> StreamSource {
        let schema = Arc::new(Schema::new(vec![Field::new("a", DataType::Int64, false)]));
        let columns: Vec<arrow::array::ArrayRef> = vec![Arc::new(Int64Array::from(vec![1, 2]))];
        let batch =
            RecordBatch::try_new_with_options(Arc::clone(&schema), columns, &RecordBatchOptions::new()).unwrap();
        let stream = futures::stream::iter(0..2).filter_map(move |i| {
            let next = if i == 0 { Some(Ok(batch.clone())) } else { end() };
            async move { next }
        });
        let stream = Box::pin(RecordBatchStreamAdapter::new(schema, Box::pin(stream)));
        let header = vec![Output { id: 0, name: "a".into(), ty: Type::Int64 }];
        StreamSource::new(Arc::clone(env), header, vec![stream], None)
    }

    #[test]
    fn a_result_ends_with_its_last_row_or_with_an_error() {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).enable_time().build().unwrap();
        let env = crate::fake::query_env(&runtime, 0);
        runtime.block_on(async {
            let mut whole = source(&env, || None);
            assert_eq!(whole.next().await.unwrap().unwrap().rows, 2);
            assert!(whole.next().await.unwrap().is_none());
            assert!(whole.next().await.unwrap().is_none());
            let mut broken = source(&env, || panic!("a function's mistake"));
            assert_eq!(broken.next().await.unwrap().unwrap().rows, 2);
            let error = broken.next().await.err().unwrap();
            assert_eq!(error.code, Code::LogicalError);
            assert!(error.message.contains("a function's mistake"), "{error}");
        });
    }
}
