//! `ollystack sql`: a small client over the HTTP interface. One query, standard input, or interactive with history.

use crate::broken::Rows;
use crate::progress::{self, Figures, Progress};
use anyhow::{Result, anyhow};
use bytes::Bytes;
use clap::Args;
use http_body_util::combinators::UnsyncBoxBody;
use http_body_util::{BodyExt, Full, StreamBody};
use hyper_util::client::legacy::Client;
use hyper_util::client::legacy::connect::HttpConnector;
use hyper_util::rt::TokioExecutor;
use olly_query::sql::display::quote_ident;
use olly_query::sql::{split_statements, wants_rows};
use olly_types::Code;
use std::io::{ErrorKind, IsTerminal, Read, Write};
use std::process::ExitCode;
use std::sync::atomic::AtomicBool;
use std::sync::atomic::Ordering::Relaxed;
use std::time::{Duration, Instant};

#[derive(Args)]
pub struct SqlArgs {
    /// Statements, separated by `;`. Without them standard input is read, or a prompt shown. An INSERT with FORMAT or
    /// VALUES and no rows behind that takes them from standard input
    pub query: Option<String>,
    /// The server's ClickHouse HTTP address, also as http://HOST:PORT
    #[arg(long, default_value = "127.0.0.1:8123", value_name = "ADDRESS", value_parser = server_address)]
    pub server: String,
    /// Database of names without one
    #[arg(long, default_value = "default")]
    pub database: String,
    /// Who asks
    #[arg(long, default_value = "default", value_name = "NAME", value_parser = user_name)]
    pub user: String,
    /// The password; better given as OLLYSTACK_PASSWORD
    #[arg(long, default_value = "", env = "OLLYSTACK_PASSWORD", hide_env_values = true)]
    pub password: String,
    /// Output format [default: PrettyCompact on a terminal, TabSeparated otherwise]
    #[arg(long)]
    pub format: Option<String>,
    /// Print time, rows and memory of each query to standard error
    #[arg(long)]
    pub stats: bool,
}

/// How often a running query is asked for its progress.
const TICK: Duration = Duration::from_millis(200);
/// How long the server keeps a session that is not used: the most that it allows.
const SESSION_SECONDS: u32 = 3600;
/// Bytes of standard input in one piece of an INSERT's body.
const PIECE: usize = 256 << 10;

type RequestBody = UnsyncBoxBody<Bytes, std::io::Error>;

/// A server to ask over HTTP.
pub struct Remote {
    client: Client<HttpConnector, RequestBody>,
    args: SqlArgs,
    /// Keeps SET, USE and temporary tables between statements.
    session: String,
    has_session: AtomicBool,
    format: String,
    interactive: bool,
    /// Whether a progress line is drawn (on a terminal).
    bar: bool,
}

/// A name alone: the password has an option of its own.
fn user_name(text: &str) -> Result<String> {
    if text.contains(':') {
        return Err(anyhow!("a name has no colon; the password is given with --password, or as OLLYSTACK_PASSWORD"));
    }
    Ok(text.to_string())
}

/// HOST:PORT of an address that may be written as a URL; without a port it is ClickHouse's.
fn server_address(text: &str) -> Result<String> {
    let bad = |why: &str| anyhow!("{why}; give it as HOST:PORT, such as 127.0.0.1:8123");
    if text.starts_with("https://") {
        return Err(bad("TLS is not supported here"));
    }
    let host = text.strip_prefix("http://").unwrap_or(text).trim_end_matches('/');
    let authority: http::uri::Authority = host.parse().map_err(|e| bad(&format!("{e}")))?;
    if host.contains('@') {
        return Err(bad("a user is given with --user, and the password as OLLYSTACK_PASSWORD"));
    }
    Ok(if authority.port().is_some() { host.to_string() } else { format!("{host}:8123") })
}

/// What `help` says at the prompt.
const HELP: &str = "\
Statements end with `;` and may go over several lines. ClickHouse SQL; what is there: SELECT name FROM system.functions;
  SHOW TABLES;  DESCRIBE otel_logs;       what can be asked
  SELECT … FORMAT Vertical;  SELECT … \\G  another format for one answer
  SET max_threads = 1;  USE system;       hold until you leave
  help, exit                              need no `;` (also ?, quit, \\q)
  Ctrl-C                                  cancels the query that runs, or clears what was typed; Ctrl-D leaves";

fn encode(text: &str) -> String {
    let mut out = String::new();
    for b in text.bytes() {
        if b.is_ascii_alphanumeric() || b"-_.".contains(&b) {
            out.push(b as char);
        } else {
            out.push_str(&format!("%{b:02X}"));
        }
    }
    out
}

impl Remote {
    /// The server of this process, for the demo.
    pub fn local(address: std::net::SocketAddr) -> Remote {
        let args = SqlArgs {
            query: None,
            server: address.to_string(),
            database: "default".into(),
            user: "default".into(),
            password: String::new(),
            format: None,
            stats: false,
        };
        Remote {
            client: Client::builder(TokioExecutor::new()).build_http(),
            has_session: AtomicBool::new(false),
            args,
            session: format!("demo-{}", std::process::id()),
            format: "TabSeparatedWithNames".into(),
            interactive: false,
            bar: false,
        }
    }

    /// Runs one statement and streams its answer to `out`.
    pub async fn run(&self, sql: &str, out: &mut impl Write) -> Result<()> {
        self.send(sql, false, &self.format, out).await
    }

    fn request(&self, uri: &str, body: RequestBody) -> Result<http::Request<RequestBody>> {
        let a = &self.args;
        http::Request::post(uri)
            .header("X-ClickHouse-User", &a.user)
            .header("X-ClickHouse-Key", &a.password)
            .body(body)
            .map_err(|e| anyhow!("--server {}: {e}", a.server))
    }

    /// What the server says of a running query; None when it is over.
    async fn figures(&self, id: &str) -> Option<Figures> {
        let sql = format!(
            "SELECT read_rows, total_rows_approx, read_bytes, memory_usage, peak_memory_usage FROM system.processes WHERE query_id = '{id}'"
        );
        Figures::parse(&self.ask(&sql, "").await.ok()?)
    }

    /// The answer to a statement of our own. Errors: the server cannot be reached, or refuses it.
    async fn ask(&self, sql: &str, parameters: &str) -> Result<String> {
        let uri = format!("http://{}/?default_format=TabSeparated&log_queries=0&{parameters}", self.args.server);
        let request = self.request(&uri, text_body(sql.to_string()))?;
        let response = self.client.request(request).await.map_err(|e| self.unreachable(&e))?;
        let ok = response.status().is_success();
        let body = response.into_body().collect().await?.to_bytes();
        let text = String::from_utf8_lossy(&body).trim_end().to_string();
        if ok { Ok(text) } else { Err(anyhow!("{text}")) }
    }

    /// The parameters of a request in our session, which is begun in the database of the command line unless it is there.
    async fn in_session(&self) -> Result<String> {
        let session = format!("session_id={}&session_timeout={SESSION_SECONDS}", self.session);
        if !self.has_session.load(Relaxed) {
            let mut begin = String::from("USE ");
            quote_ident(&mut begin, if self.args.database.is_empty() { "default" } else { &self.args.database });
            // With a database that is not there the request is refused before it makes a session.
            self.ask(&begin, &format!("{session}&database={}", encode(&self.args.database))).await?;
            self.has_session.store(true, Relaxed);
        }
        // A new one would take the next statement without the limits, the database and the temporary tables of this one.
        Ok(session + "&session_check=1")
    }

    /// Frees what the server keeps for us. It does so by itself in the end.
    async fn end_session(&self) {
        if self.has_session.swap(false, Relaxed) {
            let parameters = format!("session_id={}&session_check=1&close_session=1", self.session);
            let _ = tokio::time::timeout(Duration::from_secs(1), self.ask("SELECT 1", &parameters)).await;
        }
    }

    fn unreachable(&self, e: &dyn std::error::Error) -> anyhow::Error {
        let server = &self.args.server;
        anyhow!("cannot reach the server at {server}: {}; is `ollystack server` running there?", cause(e))
    }

    async fn cancel(&self, id: &str) {
        // The query ends with its connection too.
        let _ = self.ask(&format!("KILL QUERY WHERE query_id = '{id}'"), "").await;
    }

    /// Runs one statement; with `data`, standard input is what it inserts.
    async fn send(&self, sql: &str, data: bool, format: &str, out: &mut impl Write) -> Result<()> {
        let a = &self.args;
        let id = format!("{}-{:08x}", self.session, rand::random::<u32>());
        // Under either of these an error may come as a part of a good answer.
        const PLAIN_ERRORS: &str = "send_progress_in_http_headers=0&http_write_exception_in_output_format=0";
        let (server, format, session) = (&a.server, encode(format), self.in_session().await?);
        let mut uri = format!("http://{server}/?default_format={format}&{session}&query_id={id}&{PLAIN_ERRORS}");
        let body = if data {
            uri.push_str(&format!("&query={}", encode(sql)));
            standard_input()
        } else {
            text_body(sql.to_string())
        };
        let started = Instant::now();
        let mut progress = Progress::start(self.bar);
        let mut tick = tokio::time::interval(TICK);
        tick.set_missed_tick_behavior(tokio::time::MissedTickBehavior::Delay);
        let mut interrupt = Interrupt::new(self.interactive)?;
        let mut asked = std::pin::pin!(self.client.request(self.request(&uri, body)?));
        let response = loop {
            tokio::select! {
                biased;
                response = &mut asked => break response,
                () = interrupt.hit() => {
                    progress.erase();
                    self.cancel(&id).await;
                    return Err(anyhow!("Cancelled."));
                }
                _ = tick.tick() => self.show(&id, &mut progress).await,
            }
        };
        progress.erase();
        let response = response.map_err(|e| self.unreachable(&e))?;
        let code =
            response.headers().get("X-ClickHouse-Exception-Code").and_then(|v| v.to_str().ok()?.parse::<i32>().ok());
        if code == Some(Code::SessionNotFound as i32) {
            self.has_session.store(false, Relaxed);
            return Err(anyhow!(
                "The statement did not run: the server was started anew, or has waited for an hour, and what SET, USE and temporary tables had made is gone"
            ));
        }
        let failed = code.is_some() || !response.status().is_success();
        let summary = response.headers().get("X-ClickHouse-Summary").and_then(|v| v.to_str().ok()).map(str::to_string);
        let tag = response.headers().get("X-ClickHouse-Exception-Tag").and_then(|v| v.to_str().ok());
        let mut rows = Rows::new(tag.filter(|_| !failed));
        let mut body = response.into_body();
        let mut error = Vec::new();
        let mut broken = None;
        // On one terminal, rows and a progress line would mix.
        let mixed = std::io::stdout().is_terminal();
        let mut wrote = false;
        loop {
            let frame = tokio::select! {
                biased;
                frame = body.frame() => frame,
                () = interrupt.hit() => {
                    progress.erase();
                    self.cancel(&id).await;
                    return Err(anyhow!("Cancelled."));
                }
                _ = tick.tick(), if !(wrote && mixed) => {
                    self.show(&id, &mut progress).await;
                    continue;
                }
            };
            let Some(frame) = frame else { break };
            progress.erase();
            let frame = match frame {
                Ok(frame) => frame,
                Err(e) => {
                    broken = Some(format!("the answer broke off: {}", cause(&e)));
                    break;
                }
            };
            if let Some(data) = frame.data_ref() {
                wrote = true;
                if failed { error.extend_from_slice(data) } else { rows.write(data, out)? }
            }
        }
        progress.erase();
        let told = rows.end(out)?;
        out.flush()?;
        // What the server said comes before what the connection did.
        if let Some(why) = told.or(broken) {
            return Err(anyhow!("{why}"));
        }
        if failed {
            return Err(anyhow!("{}", String::from_utf8_lossy(&error).trim_end()));
        }
        if self.interactive || a.stats {
            eprintln!("{}", line(started.elapsed().as_secs_f64(), summary.as_deref(), &progress.figures));
        }
        Ok(())
    }

    async fn show(&self, id: &str, progress: &mut Progress) {
        if progress.is_shown()
            && let Some(figures) = self.figures(id).await
        {
            progress.draw(figures);
        }
    }

    async fn script(&self, text: &str) -> Result<ExitCode> {
        let mut out = std::io::stdout().lock();
        let mut spans = split_statements(text.as_bytes()).into_iter();
        while let Some(span) = spans.next() {
            let statement = text.get(span.start as usize..span.end as usize).unwrap_or_default();
            let data = self.args.query.is_some() && !std::io::stdin().is_terminal() && wants_rows(statement.as_bytes());
            let is_vertical = text.get(span.end as usize..).is_some_and(|rest| rest.trim_start().starts_with("\\G"));
            match self.send(statement, data, if is_vertical { "Vertical" } else { &self.format }, &mut out).await {
                // The reader of a pipe went away: that is no error of ours, unless there was more to do.
                Err(e) if e.downcast_ref::<std::io::Error>().is_some_and(|e| e.kind() == ErrorKind::BrokenPipe) => {
                    return match spans.len() {
                        0 => Ok(ExitCode::SUCCESS),
                        left => Err(anyhow!("the output was closed, and {left} of the statements did not run")),
                    };
                }
                result => result?,
            }
        }
        Ok(ExitCode::SUCCESS)
    }
}

fn text_body(text: String) -> RequestBody {
    Full::new(Bytes::from(text)).map_err(|e| match e {}).boxed_unsync()
}

/// Standard input in pieces, as it comes.
fn standard_input() -> RequestBody {
    use tokio::io::AsyncReadExt;
    let pieces = futures::stream::try_unfold(tokio::io::stdin(), |mut input| async move {
        let mut piece = bytes::BytesMut::with_capacity(PIECE);
        let n = input.read_buf(&mut piece).await?;
        Ok::<_, std::io::Error>((n > 0).then(|| (hyper::body::Frame::data(piece.freeze()), input)))
    });
    BodyExt::boxed_unsync(StreamBody::new(pieces))
}

/// Whether the last statement of a text has its `;`, not one inside of a string or comment: then what follows is another.
fn is_complete(text: &str) -> bool {
    let count = |text: &str| split_statements(text.as_bytes()).len();
    [";", "\\G"].iter().any(|end| text.trim_end().ends_with(end)) && count(&format!("{text}\nx")) > count(text)
}

/// Ctrl-C, where there is a prompt to go back to; otherwise it ends the program, and with it the query. One that comes
/// while nobody waits is not lost.
struct Interrupt(Option<tokio::signal::unix::Signal>);

impl Interrupt {
    fn new(interactive: bool) -> Result<Interrupt> {
        use tokio::signal::unix::{SignalKind, signal};
        Ok(Interrupt(if interactive { Some(signal(SignalKind::interrupt())?) } else { None }))
    }
    async fn hit(&mut self) {
        let hit = match &mut self.0 {
            Some(signal) => signal.recv().await,
            None => None,
        };
        if hit.is_none() {
            std::future::pending::<()>().await;
        }
    }
}

fn cause(e: &dyn std::error::Error) -> String {
    let mut deepest = e;
    while let Some(next) = deepest.source() {
        deepest = next;
    }
    deepest.to_string()
}

/// Seconds, rows and memory of a query, from the server's summary and the progress that was heard.
fn line(seconds: f64, summary: Option<&str>, heard: &Figures) -> String {
    let summary: serde_json::Value = summary.and_then(|s| serde_json::from_str(s).ok()).unwrap_or_default();
    let number = |key: &str| summary.get(key).and_then(|v| v.as_str()).and_then(|s| s.parse::<u64>().ok()).unwrap_or(0);
    let rows = number("read_rows").max(heard.read_rows);
    let rate = progress::count(rows as f64 / seconds.max(1e-9));
    let memory = progress::bytes(number("memory_usage").max(heard.peak_memory));
    format!("{seconds:.3} s, {} rows read ({rate} rows/s), peak memory {memory}", progress::count(rows as f64))
}

pub async fn run(args: SqlArgs) -> Result<ExitCode> {
    let terminal = std::io::stdout().is_terminal();
    let format =
        args.format.clone().unwrap_or_else(|| if terminal { "PrettyCompact" } else { "TabSeparated" }.to_string());
    let session = format!("ollystack-sql-{}-{}", std::process::id(), rand::random::<u64>());
    let query = args.query.clone();
    let interactive = query.is_none() && std::io::stdin().is_terminal();
    let client = Client::builder(TokioExecutor::new()).build_http();
    let remote = Remote { client, args, session, has_session: AtomicBool::new(false), format, interactive, bar: true };
    let ended = match query {
        Some(query) => remote.script(&query).await,
        None if interactive => prompt(&remote).await,
        None => {
            let mut text = String::new();
            std::io::stdin().read_to_string(&mut text)?;
            remote.script(&text).await
        }
    };
    remote.end_session().await;
    ended
}

/// Statements end with `;`; until then lines are joined. History is kept in the user's home.
async fn prompt(remote: &Remote) -> Result<ExitCode> {
    let mut editor = rustyline::DefaultEditor::new()?;
    let history = std::env::var_os("HOME").map(|h| std::path::PathBuf::from(h).join(".ollystack_history"));
    if let Some(path) = &history {
        // A first start has no history.
        let _ = editor.load_history(path);
    }
    // A server that is not there, or does not let us in, is told of before the first question.
    let version = remote.ask("SELECT version()", &remote.in_session().await?).await?;
    let server = &remote.args.server;
    eprintln!(
        "Connected to {server}, which speaks as ClickHouse {version}. Statements end with `;`, Ctrl-D leaves, `help` helps."
    );
    let mut pending = String::new();
    loop {
        let text = tokio::task::block_in_place(|| {
            editor.readline(if pending.is_empty() { "ollystack> " } else { "        -> " })
        });
        match text {
            Ok(text) => {
                let word = text.trim().trim_end_matches(';').to_ascii_lowercase();
                if pending.is_empty() && word.is_empty() {
                    continue;
                }
                if pending.is_empty() && matches!(word.as_str(), "exit" | "quit" | "q" | "\\q") {
                    break;
                }
                if pending.is_empty() && matches!(word.as_str(), "help" | "?" | "\\h" | "\\?") {
                    eprintln!("{HELP}");
                    continue;
                }
                pending.push_str(&text);
                pending.push('\n');
                if !is_complete(&pending) {
                    continue;
                }
                let whole = std::mem::take(&mut pending);
                let _ = editor.add_history_entry(whole.trim());
                if let Err(e) = remote.script(&whole).await {
                    eprintln!("{e}");
                }
            }
            Err(rustyline::error::ReadlineError::Interrupted) => pending.clear(),
            Err(rustyline::error::ReadlineError::Eof) => break,
            Err(e) => return Err(e.into()),
        }
    }
    if let Some(path) = &history {
        editor.save_history(path)?;
    }
    Ok(ExitCode::SUCCESS)
}
