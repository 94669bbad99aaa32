//! The binary `ollystack`: command line, logging, exit codes.

mod admin;
mod allocator;
mod auth;
mod broken;
mod config;
mod console;
mod demo;
mod doors;
mod memory;
mod metrics;
mod progress;
mod run;
mod sql;
mod system_tables;
mod user_files;
mod web;

use anyhow::Result;
use clap::{Parser, Subcommand};
use config::{Config, ServerArgs};
use std::path::PathBuf;
use std::process::ExitCode;
use tokio::signal::unix::{SignalKind, signal};
use tracing_subscriber::filter::{EnvFilter, LevelFilter};

/// OllyStack: logs, metrics and traces in one store, queried with ClickHouse SQL.
#[derive(Parser)]
#[command(
    name = "ollystack",
    version,
    propagate_version = true,
    after_help = "Examples:\n  ollystack server --data ./data\n  ollystack sql \"SELECT count() FROM otel_logs\"\n  ollystack demo --exit"
)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Run a node
    #[command(
        after_help = "Examples:\n  ollystack server --data ./data\n  ollystack server --data /var/lib/ollystack --memory 8GiB --retention-logs 14d\n  ollystack server --config ollystack.toml --otlp-grpc off"
    )]
    Server(Box<ServerArgs>),
    /// Start a server, let a simulated shop send telemetry, and find its incident with five questions
    #[command(
        after_help = "Examples:\n  ollystack demo\n  ollystack demo --exit\n  ollystack demo --data ./demo-data\n  ollystack demo --clickhouse-http 127.0.0.1:18123 --clickhouse-native off"
    )]
    Demo(demo::DemoArgs),
    /// Ask a running server in SQL: one query, standard input, or interactively
    #[command(
        after_help = "Examples:\n  ollystack sql \"SELECT count() FROM otel_logs\"\n  echo 'SELECT 1; SELECT 2' | ollystack sql\n  ollystack sql --format JSONEachRow \"SHOW TABLES\"\n  ollystack sql \"INSERT INTO t FORMAT CSV\" < rows.csv"
    )]
    Sql(sql::SqlArgs),
    /// Look into the write-ahead log of a node
    #[command(after_help = "Examples:\n  ollystack wal inspect ./data\n  ollystack wal inspect ./data | grep segment")]
    Wal {
        #[command(subcommand)]
        command: WalCommand,
    },
    /// Verify the data of a stopped node: identity, log, catalog, manifests, every page's checksum
    #[command(
        after_help = "Ends with 0 when all is well, with 1 when something is damaged or cannot be read.\n\nExamples:\n  ollystack check ./data"
    )]
    Check {
        /// The node's data folder
        dir: PathBuf,
    },
}

#[derive(Subcommand)]
enum WalCommand {
    /// Print segments and records; while the node runs, the newest may be missing
    #[command(after_help = "Examples:\n  ollystack wal inspect ./data")]
    Inspect {
        /// The node's data folder
        dir: PathBuf,
    },
}

/// Exit code after an I/O error (EX_IOERR of sysexits.h).
const IO_ERROR: u8 = 74;
/// Exit code after a wrong command line or configuration, as clap has it.
const WRONG_COMMAND: u8 = 2;

fn main() -> ExitCode {
    allocator::prepare();
    let cli = Cli::parse();
    olly_compat_clickhouse::format::quiet_decoder_panics();
    let result = match cli.command {
        Command::Server(args) => block_on(server(*args)),
        Command::Demo(args) => block_on(demonstrate(args)),
        Command::Sql(args) => block_on(sql::run(args)),
        Command::Wal { command: WalCommand::Inspect { dir } } => admin::wal_inspect(&dir).map(|()| ExitCode::SUCCESS),
        Command::Check { dir } => admin::check(&dir).map(|clean| ExitCode::from(u8::from(!clean))),
    };
    result.unwrap_or_else(|e| {
        eprintln!("ollystack: {e:#}");
        ExitCode::FAILURE
    })
}

fn block_on(future: impl Future<Output = Result<ExitCode>>) -> Result<ExitCode> {
    // Answers are put into their formats here, whose writers go down a type level by level.
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .thread_name("io")
        .thread_stack_size(run::STACK)
        .enable_all()
        .build()?;
    let result = runtime.block_on(future);
    runtime.shutdown_background();
    result
}

fn log() {
    let given = std::env::var("OLLYSTACK_LOG").ok().filter(|text| !text.is_empty());
    // A word that is no level would be taken for the one module that may speak: even errors would go untold.
    let has_levels =
        |text: &&str| text.split(',').all(|part| part.contains('=') || part.parse::<LevelFilter>().is_ok());
    // openraft warns of each election, also of a lone voter's.
    let usual = |level: LevelFilter| EnvFilter::new(format!("{level},openraft=warn,openraft::core::raft_core=error"));
    let filter = given.as_deref().filter(has_levels).and_then(|text| match text.parse() {
        Ok(level @ (LevelFilter::WARN | LevelFilter::INFO)) => Some(usual(level)),
        _ => EnvFilter::try_new(text).ok(),
    });
    let unknown = given.filter(|_| filter.is_none());
    let filter = filter.unwrap_or_else(|| usual(LevelFilter::INFO));
    let ansi = std::io::IsTerminal::is_terminal(&std::io::stderr());
    // A line that cannot be written (a full disk, a pipe without a reader) is lost: to report that on standard error would panic.
    let lines = tracing_subscriber::fmt().log_internal_errors(false);
    lines.with_env_filter(filter).with_ansi(ansi).with_writer(std::io::stderr).init();
    if let Some(text) = unknown {
        tracing::warn!("OLLYSTACK_LOG is '{text}', which is none of error, warn, info, debug and trace; info holds");
    }
}

async fn server(args: ServerArgs) -> Result<ExitCode> {
    log();
    let config = match config::check_variables().and_then(|()| Config::read(&args)) {
        Ok(config) => config,
        Err(e) => {
            eprintln!("ollystack: {e:#}");
            return Ok(ExitCode::from(WRONG_COMMAND));
        }
    };
    config.warn_of_open_default();
    let mut terminate = signal(SignalKind::terminate())?;
    let mut interrupt = signal(SignalKind::interrupt())?;
    let mut hangup = signal(SignalKind::hangup())?;
    tokio::spawn(async move {
        while hangup.recv().await.is_some() {
            tracing::warn!("SIGHUP does nothing: a changed configuration is in force after a restart");
        }
    });
    // Not dropped at a signal: that would wait for the node's jobs, and hear no second one.
    let mut starting = std::pin::pin!(run::start(&config, true));
    let running = tokio::select! {
        running = &mut starting => running?,
        // Nothing is acknowledged yet; a recovery that was left begins anew.
        _ = terminate.recv() => std::process::exit(0),
        _ = interrupt.recv() => std::process::exit(0),
    };
    tokio::select! {
        error = running.poisoned() => {
            tracing::error!("the node stops after an I/O error: {error}");
            // At once: nothing may be acknowledged any more, and memory is not to be trusted over the disk.
            std::process::exit(IO_ERROR.into());
        }
        _ = terminate.recv() => tracing::info!("terminated"),
        _ = interrupt.recv() => tracing::info!("interrupted"),
    }
    tokio::select! {
        sound = running.shutdown() => Ok(ExitCode::from(if sound { 0 } else { IO_ERROR })),
        // Asked again: at once. Nothing acknowledged is lost, the next start recovers.
        _ = terminate.recv() => std::process::exit(1),
        _ = interrupt.recv() => std::process::exit(1),
    }
}

/// A server on free ports where the usual ones are taken, and the demo against it.
async fn demonstrate(args: demo::DemoArgs) -> Result<ExitCode> {
    let started = std::time::Instant::now();
    let temporary = match &args.data {
        Some(_) => None,
        None => Some(tempfile::tempdir()?),
    };
    let data = args.data.clone().or_else(|| temporary.as_ref().map(|t| t.path().to_path_buf()));
    let given = args.listeners.clone();
    let config = Config::read(&ServerArgs { data, listeners: given, ..ServerArgs::default() })?;
    let (config, taken) = config.on_free_ports(&args.listeners);
    for (name, listen) in [("otlp-grpc", config.otlp_grpc), ("clickhouse-http", config.clickhouse_http)] {
        anyhow::ensure!(listen.is_some(), "--{name} off: the demo sends its telemetry and asks its questions there");
    }
    let running = run::start(&config, false).await?;
    let address = |name: &str| running.address(name).ok_or_else(|| anyhow::anyhow!("the listener {name} is off"));
    for (name, taken) in taken {
        println!("{taken} is taken, {name} is on {} instead (--{name} ADDRESS chooses another).", address(name)?);
    }
    let endpoints = demo::Endpoints {
        otlp_grpc: address("otlp-grpc")?,
        otlp_http: running.address("otlp-http"),
        clickhouse_native: running.address("clickhouse-native"),
        clickhouse_http: address("clickhouse-http")?,
        console: running.address("console"),
    };
    let remote = sql::Remote::local(endpoints.clickhouse_http);
    let ask = |question: &'static str| {
        let remote = &remote;
        async move {
            let mut answer = Vec::new();
            remote.run(question, &mut answer).await?;
            Ok(demo::Table::from_tsv(&String::from_utf8_lossy(&answer)))
        }
    };
    let (mut terminate, mut hangup) = (signal(SignalKind::terminate())?, signal(SignalKind::hangup())?);
    let result = tokio::select! {
        result = demo::run(&args, &endpoints, started, ask) => result,
        error = running.poisoned() => {
            eprintln!("ollystack: the node stops after an I/O error: {error}");
            std::process::exit(IO_ERROR.into());
        }
        _ = terminate.recv() => Ok(()),
        // Its terminal has gone.
        _ = hangup.recv() => Ok(()),
        _ = tokio::signal::ctrl_c() => Ok(()),
    };
    running.shutdown().await;
    result.map(|()| ExitCode::SUCCESS)
}
