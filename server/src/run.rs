//! A running node: opens the data folder, wires engine and ports together, and binds the listeners.
//!
//! Invariant: data listeners answer only after recovery; the console answers at once.

use crate::auth::OtlpAuth;
use crate::config::{Config, LEAST_MEMORY};
use crate::console::{self, ConsoleState, Parts};
use crate::doors::{self, Door};
use crate::memory;
use crate::system_tables;
use crate::user_files::UserFiles;
use crate::web::{self, Speaks};
use anyhow::{Context, Result, anyhow};
use olly_compat_clickhouse::connections::Connections;
use olly_compat_clickhouse::service::{ListenerOptions, Service};
use olly_compat_clickhouse::system;
use olly_ingest::OtlpService;
use olly_query::engine::{CLEAN_UP, Disk, Engine, Facts, ProcessList, Shared, Space};
use olly_raft::{Node, OpenFiles, Options, ShardOptions};
use olly_types::budget::Budget;
use olly_types::port::{Clock, Merges};
use olly_types::{Code, Error, TenantId, UnixNanos, limits};
use std::io::ErrorKind;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;
use tokio_util::task::TaskTracker;

/// The edge's clock: the environment's.
struct EdgeClock(Arc<dyn olly_env::Clock>);

impl Clock for EdgeClock {
    fn now(&self) -> UnixNanos {
        UnixNanos(self.0.wall_nanos())
    }
    fn uptime(&self) -> i64 {
        i64::try_from(self.0.mono_nanos()).unwrap_or(i64::MAX)
    }
}

/// How long running requests may go on after a shutdown began, and the connections of cancelled ones after that.
pub const FINISH: Duration = Duration::from_secs(4);
const LEAVE: Duration = Duration::from_secs(2);
/// All of a shutdown: the node's own closing has what requests leave of it. An operator waits ten seconds, and a process ends only
/// when the syncs that it has begun are done.
const WHOLE: Duration = Duration::from_secs(8);
/// The least that connections and the node's closing get. A statement that cleans up may outlast the times of both: what it leaves half
/// done may stay so, while they lose nothing.
const MOMENT: Duration = Duration::from_millis(200);
const _: () = assert!(FINISH.as_millis() + CLEAN_UP.as_millis() + 2 * MOMENT.as_millis() < 10_000);

/// What a stop leaves in the memtables: as much as they may have under any `--memory`. The next start holds all of it before it can
/// flush any, since a flush is an entry behind those rows, and it may have less memory than this one.
const LEFT_UNFLUSHED: u64 = LEAST_MEMORY * limits::MEMTABLE_PERCENT / 100;

/// Bytes of the stack of each thread that works on a query or its answer. Only those that are touched take memory.
pub(crate) const STACK: usize = 16 << 20;
/// Threads of queries beside the runtime's own. Statements, requests of OTLP and evaluations keep theirs while they wait for others,
/// so their limits together must leave some. An INSERT has a second one that waits for the rows of `input()`.
const BLOCKING_THREADS: usize = 1024;
const _: () = assert!(
    2 * limits::RUNNING_QUERIES + limits::COMPLETING_REQUESTS + limits::WAITING_EVALUATIONS < BLOCKING_THREADS as u64
);

/// Addresses that are bound, by listener name.
pub type Addresses = Vec<(&'static str, SocketAddr)>;

/// A node that serves.
pub struct Running {
    pub addresses: Addresses,
    node: Arc<Node>,
    stop: CancellationToken,
    tasks: TaskTracker,
    processes: Arc<ProcessList>,
    _queries: QueryRuntime,
}

/// Queries run here. Ends without waiting: it is dropped inside of another runtime.
struct QueryRuntime(Option<tokio::runtime::Runtime>);

impl Drop for QueryRuntime {
    fn drop(&mut self) {
        if let Some(runtime) = self.0.take() {
            runtime.shutdown_background();
        }
    }
}

/// A line for whoever started the node; that nobody reads it is no error.
fn say(line: std::fmt::Arguments<'_>) {
    use std::io::Write;
    let mut out = std::io::stdout().lock();
    let _ = writeln!(out, "{line}").and_then(|()| out.flush());
}

/// Lets a listener listen, tells of it, and keeps its address.
fn open(door: Option<Door>, addresses: &mut Addresses, print: bool) -> Result<Option<TcpListener>> {
    let Some(door) = door else { return Ok(None) };
    let (name, address, listener) = door.open()?;
    addresses.push((name, address));
    if print {
        say(format_args!("listening {name} {address}"));
    }
    Ok(Some(listener))
}

/// Starts a node. Returns when it has recovered and every listener answers.
pub async fn start(config: &Config, print: bool) -> Result<Running> {
    let stop = CancellationToken::new();
    let tasks = TaskTracker::new();
    let mut addresses = Addresses::new();
    let budget = Budget::root(config.memory);
    memory::compare_with_machine(config.memory);
    let descriptors = doors::descriptors()?;
    let console_door = doors::reserve("console", config.console)?;
    let native_door = doors::reserve("clickhouse-native", config.clickhouse_native)?;
    let http_door = doors::reserve("clickhouse-http", config.clickhouse_http)?;
    let grpc_door = doors::reserve("otlp-grpc", config.otlp_grpc)?;
    let otlp_door = doors::reserve("otlp-http", config.otlp_http)?;
    let cluster_door = doors::reserve("cluster", config.cluster)?;
    let env = doors::folder(&config.data)?;
    let clock: Arc<dyn Clock> = Arc::new(EdgeClock(Arc::clone(&env.clock)));
    olly_types::heap::count_with(crate::allocator::held_by_thread);
    let watch = memory::Watch::new(&budget);
    let console_state = Arc::new(ConsoleState::new(Arc::clone(&budget), Arc::clone(&watch)));
    tasks.spawn(Arc::clone(&watch).keep(stop.clone()));
    if let Some(listener) = open(console_door, &mut addresses, print)? {
        tasks.spawn(console::serve(
            listener,
            descriptors.pages,
            Arc::clone(&console_state),
            config.auth.clone(),
            stop.clone(),
        ));
    }

    let spill = config.data.join("tmp").join("spill");
    let memtable_bytes = config.memtable;
    let shards =
        ShardOptions { memtable_bytes, files: OpenFiles::new(descriptors.part_files), ..ShardOptions::new(&budget) };
    let of_queries = budget.leaving(limits::write_headroom(budget.limit()));
    watch.holders(shards.clone(), Arc::clone(&of_queries));
    // Until the tables have this start's retention: that of the last one would take rows that this one's keeps.
    let stopped = Arc::clone(&shards.stopped);
    stopped.set(None, Merges::OfTtl, true);
    let options = Options { budget: Arc::clone(&budget), shards: Some(shards.clone()), ..Options::default() };
    let began = std::time::Instant::now();
    let node_env = env.clone();
    let refused = |e: Error| doors::not_opened(&config.data, &e);
    let recovery = async {
        let node = tokio::task::spawn_blocking(move || Node::open(node_env, options)).await?.map_err(refused)?;
        node.wait_for_recovery().await.map_err(refused)?;
        anyhow::Ok(Arc::new(node))
    };
    let node = watch.during(recovery).await?;
    tracing::info!(seconds = began.elapsed().as_secs_f32(), "what the log and the manifests hold is recovered");
    match std::fs::create_dir_all(&spill) {
        // The first query that spills makes it.
        Err(e) if matches!(e.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded) => {}
        made => made.with_context(|| format!("cannot make {}", spill.display()))?,
    }
    let retention = config.retention(olly_ingest::Retention::noted(&*node.catalog()));
    match olly_ingest::ensure_schema(&*node.proposer(), &*node.catalog(), &retention).await {
        // Reads and what gives space back are served; the tables are made with the first request that fills them.
        Err(e) if e.code == Code::NotEnoughSpace => tracing::warn!(error = %e, "default tables are missing"),
        made => made.map_err(|e| anyhow!("{e}"))?,
    }
    stopped.set(None, Merges::OfTtl, false);

    olly_query::ddl::create::drop_unfinished(&*node.proposer(), &*node.catalog()).await.map_err(|e| anyhow!("{e}"))?;

    let threads = std::thread::available_parallelism().map_or(2, |n| n.get());
    let queries = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(threads)
        .max_blocking_threads(BLOCKING_THREADS)
        .thread_name("query")
        .thread_stack_size(STACK)
        .on_thread_start(|| {
            olly_env::threads::lower_priority(olly_env::threads::QUERY_NICE);
        })
        .enable_all()
        .build()?;
    let queries = QueryRuntime(Some(queries));
    let handle = queries.0.as_ref().map(|q| q.handle().clone()).context("the query runtime is gone")?;
    let processes = Arc::new(ProcessList::default());
    let log = Arc::new(system::Log::default());
    let disk = olly_env::real::total_space(&config.data).unwrap_or(0);
    let disk_node = Arc::clone(&node);
    let files = UserFiles::of(&config.data);
    let settings = system_tables::settings(config, descriptors.connections, &spill, files.folder());
    let watched = Arc::clone(&console_state);
    let figures = move || system_tables::figures(&watched);
    let system = system::Tables::new(Arc::clone(&log), Arc::clone(&shards.part_log), settings, figures);
    let takes_otlp = grpc_door.is_some() || otlp_door.is_some();
    let shown_parts = Arc::new(olly_query::engine::ShownParts::default());
    let shared = Shared {
        catalog: node.catalog(),
        proposer: node.proposer(),
        snapshots: node.snapshots(),
        clock: Arc::clone(&clock),
        sessions: olly_query::engine::session::share(&of_queries),
        budget: Arc::clone(&of_queries),
        whole_budget: Arc::clone(&budget),
        mutations: Arc::default(),
        parts: Arc::clone(&shown_parts),
        dictionaries: Arc::default(),
        turns: Arc::default(),
        of_all: None,
        processes: Arc::clone(&processes),
        system,
        log: Arc::clone(&log) as Arc<_>,
        spill,
        runtime: handle,
        facts: Facts {
            version: olly_query::func::other::VERSION,
            host_name: host_name().into(),
            time_zone: "UTC".into(),
            threads,
            uuid: node.identity().cluster,
            kernel: kernel().into(),
            disk: Disk(Arc::new(move || {
                let now = disk_node.metrics();
                Space { free: now.disk_free_bytes, total: disk, kept: now.disk_reserved_bytes }
            })),
            files: Some(files),
            check_alter: if takes_otlp { Some(olly_ingest::schema::check_alter) } else { None },
        },
    };
    let engine = Engine::new(shared);
    let merge_failures = Arc::default();
    tasks.spawn(olly_query::ddl::fold_merges(
        engine.clone(),
        Arc::clone(&merge_failures),
        stop.clone().cancelled_owned(),
    ));
    tasks.spawn(olly_query::ddl::ttl_merges(
        engine.clone(),
        Arc::clone(&merge_failures),
        stop.clone().cancelled_owned(),
    ));
    let connections = Connections::new(descriptors.connections);
    let service = Service::new(
        Arc::new(engine.clone()),
        config.auth.clone(),
        Arc::clone(&connections),
        &budget,
        &of_queries,
        ListenerOptions {
            http_port: http_door.as_ref().and_then(Door::port),
            native_port: native_door.as_ref().and_then(Door::port),
            ..ListenerOptions::default()
        },
    );
    let otlp_budget = budget.child("OTLP requests", config.memory / 4);
    let otlp = OtlpService::new(
        Arc::new(engine.clone()),
        node.proposer(),
        node.catalog(),
        Arc::clone(&otlp_budget),
        Arc::clone(&clock),
        Arc::new(OtlpAuth(config.auth.clone())),
        olly_ingest::Config { retention, ..olly_ingest::Config::default() },
    );

    if let Some(listener) = open(native_door, &mut addresses, print)? {
        tasks.spawn(olly_compat_clickhouse::native::serve(listener, Arc::clone(&service), stop.clone()));
    }
    if let Some(listener) = open(http_door, &mut addresses, print)? {
        tasks.spawn(olly_compat_clickhouse::http::serve(listener, Arc::clone(&service), stop.clone()));
    }
    if let Some(listener) = open(grpc_door, &mut addresses, print)? {
        let (reporter, health) = tonic_health::server::health_reporter();
        for name in [
            "",
            "opentelemetry.proto.collector.logs.v1.LogsService",
            "opentelemetry.proto.collector.trace.v1.TraceService",
            "opentelemetry.proto.collector.metrics.v1.MetricsService",
        ] {
            reporter.set_service_status(name, tonic_health::ServingStatus::Serving).await;
        }
        let routes = otlp.grpc_routes().add_service(health).into_axum_router();
        let connections = Arc::clone(&connections);
        tasks.spawn(web::serve("otlp-grpc", listener, routes, Speaks::Grpc, connections, stop.clone()));
    }
    if let Some(listener) = open(otlp_door, &mut addresses, print)? {
        let connections = Arc::clone(&connections);
        tasks.spawn(web::serve("otlp-http", listener, otlp.http_router(), Speaks::Http, connections, stop.clone()));
    }
    if let Some(listener) = open(cluster_door, &mut addresses, print)? {
        tasks.spawn(console::serve_identity(
            listener,
            descriptors.pages,
            node.identity(),
            config.auth.clone(),
            stop.clone(),
        ));
    }
    let metrics = node.metrics();
    tracing::info!(sink = metrics.wal_sink, direct = metrics.wal_direct, "write-ahead log");
    if print {
        let how = if metrics.wal_direct { "O_DIRECT" } else { "buffered" };
        say(format_args!("wal sink {} ({how})", metrics.wal_sink));
    }
    console_state.ready(Parts {
        node: Arc::clone(&node),
        catalog: Arc::clone(&engine.of(TenantId(0)).catalog),
        ingest: otlp.metrics(),
        stalls: Arc::clone(&service.stalls),
        otlp_budget,
        shards,
        log,
        connections,
        processes: Arc::clone(&processes),
        shown_parts,
        merge_failures,
    });
    Ok(Running { addresses, node, stop, tasks, processes, _queries: queries })
}

/// Name and version of the kernel, as `getOSKernelVersion()` answers them.
fn kernel() -> String {
    let version = std::fs::read_to_string("/proc/sys/kernel/osrelease").unwrap_or_default();
    format!("Linux {}", version.trim())
}

/// The host's name, as `hostName()` answers it.
fn host_name() -> String {
    std::fs::read_to_string("/proc/sys/kernel/hostname")
        .map_or_else(|_| "localhost".to_string(), |n| n.trim().to_string())
}

impl Running {
    /// Address of a listener.
    pub fn address(&self, name: &str) -> Option<SocketAddr> {
        self.addresses.iter().find(|(n, _)| *n == name).map(|(_, a)| *a)
    }

    /// Resolves when the node must end: the first I/O error.
    pub async fn poisoned(&self) -> olly_types::Error {
        self.node.poisoned().await
    }

    /// Stops listening and closes the log. What runs may finish for [`FINISH`]; then queries are cancelled. Those that change
    /// something have [`CLEAN_UP`] more, as after KILL QUERY, and connections that do not end within [`LEAVE`] are cut. What they
    /// leave of that time goes to flushes, down to [`LEFT_UNFLUSHED`]. A flush or merge that outlasts [`WHOLE`] is left: the next start
    /// makes it again. Nothing acknowledged is lost either way.
    ///
    /// False: the disk failed meanwhile, or before.
    pub async fn shutdown(self) -> bool {
        let began = tokio::time::Instant::now();
        let after = |time: Duration| (began + time).max(tokio::time::Instant::now() + MOMENT);
        self.stop.cancel();
        self.tasks.close();
        let finished = async {
            self.tasks.wait().await;
            // These go on when their client has left.
            self.processes.changes_ended().await;
        };
        if tokio::time::timeout(FINISH, finished).await.is_err() {
            let n = self.processes.kill_all();
            tracing::info!(queries = n, "what still runs is cancelled");
            if tokio::time::timeout(CLEAN_UP, self.processes.changes_ended()).await.is_err() {
                tracing::warn!("a statement that changes something did not end and is cut");
            }
            if tokio::time::timeout_at(after(FINISH + LEAVE), self.tasks.wait()).await.is_err() {
                tracing::warn!("some connections did not end and are cut");
            }
        }
        // Not beside the statements, whose own flushes would wait behind these. Where it fails, what is left is told below.
        let _ = tokio::time::timeout_at(began + FINISH + LEAVE, self.node.flush_down_to(LEFT_UNFLUSHED)).await;
        let closed = tokio::time::timeout_at(after(WHOLE), self.node.shutdown()).await.is_ok();
        let metrics = self.node.metrics();
        let sound = !metrics.poisoned;
        let unflushed: u64 = metrics.groups.iter().map(|group| group.memtable_bytes).sum();
        if unflushed > LEFT_UNFLUSHED {
            tracing::warn!(
                mib = unflushed >> 20,
                "rows stay unflushed: the next start holds them all, whatever its --memory (docs/operate/configure.md#memory)"
            );
        }
        if !closed {
            tracing::warn!("a flush or merge still runs and is left; the next start makes it again");
            // Dropping the node would wait for it.
            std::mem::forget(self);
        }
        sound
    }
}
