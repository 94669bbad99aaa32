//! From a request to a response.

use super::answer::{Answer, CORS, Failed, asked_headers, done, plain, put, summary, tag};
use super::body::BodyInput;
use super::guard::{Fate, Guarded};
use super::insert::{insert, statement};
use super::long_url::query_string;
use super::request::{Parameters, credentials, decode, header};
use super::result::{self, Running, telling};
use super::session::{self, Wanted};
use super::wire::Wire;
use super::{Body, external, full, multipart, play, status};
use crate::compress::Frames;
use crate::input::Input;
use crate::service::Service;
use bytes::Bytes;
use hyper::http::request::Parts;
use hyper::{HeaderMap, Method, Response, StatusCode, Version};
use olly_query::engine::setting_clauses::output_asked;
use olly_query::engine::{ClientInfo, Execution, HttpMethod, QueryText, Session, Settings};
use olly_query::sql::Effect;
use olly_types::{Code, Error, Result, limits};
use std::borrow::Cow;
use std::net::SocketAddr;
use std::sync::Arc;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Duration;

/// Bytes of a multipart body, which is held whole, of the server's memory.
const MULTIPART_BYTES: usize = 1 << 30;

/// Answers a request. `whole`: an error where the end of its long URL could not be given back to it, or its head found no memory.
pub async fn handle(
    parts: Parts,
    whole: Result<()>,
    (body, fate): (Guarded, Fate),
    service: Arc<Service>,
    peer: SocketAddr,
    wire: Arc<Wire>,
) -> Response<Body> {
    let head = parts.method == Method::HEAD;
    let mut response = match whole {
        Ok(()) => route(parts, body, &service, peer, &wire).await,
        Err(e) => plain(status::status(&e), format!("{e}\n")),
    };
    close_unread(&mut response, &fate);
    put(response.headers_mut(), "x-clickhouse-server-display-name", &service.display_name);
    put(response.headers_mut(), "keep-alive", format!("timeout={}", super::KEEP_ALIVE.as_secs()));
    // Or a page of another site could load an answer as its script, with the password that the browser keeps.
    put(response.headers_mut(), "x-content-type-options", "nosniff");
    if head {
        *response.body_mut() = full(Bytes::new());
    }
    response
}

/// What is left of a body that was refused is thrown away; no request can follow it.
fn close_unread(response: &mut Response<Body>, fate: &Fate) {
    if response.status().as_u16() >= 400 && fate.ends_connection() {
        put(response.headers_mut(), "connection", "close");
    }
}

async fn route(
    parts: Parts,
    body: Guarded,
    service: &Arc<Service>,
    peer: SocketAddr,
    wire: &Arc<Wire>,
) -> Response<Body> {
    let get = matches!(parts.method, Method::GET | Method::HEAD);
    let has_body = parts.headers.contains_key("transfer-encoding")
        || header(&parts.headers, "content-length").is_some_and(|n| n != "0");
    let has_query = query_string(&parts).is_some_and(|q| has_body || q.split('&').any(|p| p.starts_with("query=")));
    match parts.uri.path() {
        _ if parts.method == Method::OPTIONS => {
            let mut r = Response::new(full(Bytes::new()));
            *r.status_mut() = StatusCode::NO_CONTENT;
            CORS.iter().for_each(|(n, v)| put(r.headers_mut(), n, v));
            r
        }
        "/ping" | "/replicas_status" if get => plain(StatusCode::OK, "Ok.\n"),
        "/play" if get => {
            let mut r = plain(StatusCode::OK, play::PAGE);
            put(r.headers_mut(), "content-type", "text/html; charset=UTF-8");
            put(r.headers_mut(), "content-security-policy", play::POLICY);
            r
        }
        "/" | "" if get && !has_query => plain(StatusCode::OK, "Ok.\n"),
        "/" | "" | "/query" if get || parts.method == Method::POST => query(&parts, body, service, peer, wire).await,
        path => plain(
            StatusCode::NOT_FOUND,
            format!(
                "There is no handle {path}\nUse / or /ping for health checks.\nOr /replicas_status for more sophisticated \
                 health checks.\nSend queries from your program with POST method or GET /?query=...\n\n\
                 Use clickhouse-client:\n\nFor interactive data analysis:\n    clickhouse-client\n\n\
                 For batch query processing:\n    clickhouse-client --query='SELECT 1' > result\n"
            ),
        ),
    }
}

async fn query(
    parts: &Parts,
    body: Guarded,
    service: &Arc<Service>,
    peer: SocketAddr,
    wire: &Arc<Wire>,
) -> Response<Body> {
    let mut answer = Answer {
        query_id: String::new(),
        tag: tag(),
        cors: false,
        zone: service.backend.facts().time_zone.to_string(),
        version: service.backend.facts().version,
        frames: false,
        encoding: None,
        level: 3,
        failed: None,
    };
    match run(parts, body, service, peer, wire, &mut answer).await {
        Ok(r) => r,
        Err(e) => answer.error(&e),
    }
}

async fn run(
    parts: &Parts,
    body: Guarded,
    service: &Arc<Service>,
    peer: SocketAddr,
    wire: &Arc<Wire>,
    answer: &mut Answer,
) -> Result<Response<Body>> {
    let headers = &parts.headers;
    let get = matches!(parts.method, Method::GET | Method::HEAD);
    let boundary = header(headers, "content-type").as_deref().and_then(multipart::boundary);
    let mut p = Parameters::read(query_string(parts).unwrap_or(""), boundary.is_some())?;
    let (user, password) = credentials(headers, &p)?;
    let tenant = service.login(&user, &password, peer.ip())?;
    answer.query_id = match header(headers, "x-clickhouse-query-id") {
        Some(id) if p.query_id.is_empty() => id.into_owned(),
        _ if p.query_id.is_empty() => uuid::Uuid::new_v4().to_string(),
        _ => p.query_id.clone(),
    };
    answer.frames = p.compress;
    let mut settings = p.over(Settings::default());
    answer.obey(headers, &settings)?;
    if parts.method == Method::POST
        && !headers.contains_key("content-length")
        && !headers.contains_key("transfer-encoding")
    {
        return Err(Error::new(
            Code::HttpLengthRequired,
            "The Transfer-Encoding is not chunked and there is no Content-Length header for POST request",
        ));
    }
    let share = if boundary.is_some() { &service.forms } else { &service.budget };
    let mut raw = BodyInput::new(body, header(headers, "content-encoding").as_deref(), share.empty())?;
    let mut files = Vec::new();
    // Kept until the query has run.
    let mut held = share.empty();
    if let Some(boundary) = &boundary {
        if !raw.gather(MULTIPART_BYTES, &mut held).await? {
            return Err(Error::new(Code::QueryIsTooLarge, "A multipart body may have 1 GiB at most"));
        }
        let fields = multipart::parse(raw.buffered(), boundary)?;
        raw = BodyInput::read(Vec::new(), share.empty());
        files = external::files(fields, &mut p, &mut held)?;
    }
    let database = header(headers, "x-clickhouse-database").map_or_else(|| p.database.clone(), Cow::into_owned);
    if !database.is_empty()
        && !matches!(database.to_ascii_lowercase().as_str(), "system" | "information_schema")
        && service.backend.catalog(tenant.tenant).database(&database).is_none()
    {
        return Err(Error::new(Code::UnknownDatabase, format!("Database {database} does not exist")));
    }

    let in_use = match p.session_id.take() {
        Some(id) => {
            let wanted = Wanted { id, timeout: p.session_timeout, check: p.session_check, close: p.close_session };
            Some(session::take(service, &tenant, wanted)?)
        }
        None => None,
    };
    let session = match &in_use {
        Some(s) => Arc::clone(&s.session),
        None => Arc::new(Session::new(tenant, "")),
    };
    // A kept session has settings of its own, and a form may have brought more.
    if in_use.is_some() || boundary.is_some() {
        settings = p.over(session.settings());
        answer.obey(headers, &settings)?;
    }
    p.wait_end_of_query |= settings.bool_or("http_wait_end_of_query", false)?;
    p.buffer_size = p.buffer_size.max(settings.u64_or("http_response_buffer_size", 0)? as usize);
    let external = if files.is_empty() {
        Vec::new()
    } else {
        let options = service.format_options(&settings)?;
        external::tables(files, &p, &options, &mut held).await?
    };

    // Early header lines are no part of HTTP/1.0's or a HEAD's answer.
    let tells = settings.bool_or("send_progress_in_http_headers", false)?
        && parts.version == Version::HTTP_11
        && parts.method != Method::HEAD;
    let progress = tells.then(|| {
        let ms = settings.get("http_headers_progress_interval_ms").and_then(|v| v.parse().ok()).unwrap_or(100);
        Duration::from_millis(u64::clamp(ms, 10, 3_600_000))
    });
    let mut frames;
    let input: &mut dyn Input = if p.decompress {
        frames = Frames::new(&mut raw);
        &mut frames
    } else {
        &mut raw
    };
    let prefix = if p.query.is_empty() { Vec::new() } else { format!("{}\n", p.query).into_bytes() };
    let most = largest_sql(&settings)?;
    let identifiers = || session.parameters().into_iter().chain(p.parameters.iter().cloned()).collect();
    let (sql, cut) = statement(&prefix, input, most, identifiers, &mut held).await?;
    let reads = Effect::of(&sql) == Effect::Reads;
    wire.ends_with_client(reads);
    let text = QueryText {
        sql: sql.clone(),
        cut,
        parameters: std::mem::take(&mut p.parameters),
        query_id: answer.query_id.clone(),
        database,
        settings: std::mem::take(&mut p.settings),
        own_settings: Vec::new(),
        // A link must not change anything.
        read_only: get,
        external,
        scalars: Vec::new(),
        cancel: None,
        counters: Arc::default(),
        client: ClientInfo {
            name: header(headers, "user-agent").unwrap_or_default().into_owned(),
            address: peer.to_string(),
            interface: "HTTP",
            port: service.options.native_port.unwrap_or(0),
            http_port: service.options.http_port.unwrap_or(0),
            quota_key: header(headers, "x-clickhouse-quota").map_or_else(|| p.quota_key.clone(), Cow::into_owned),
            http_method: match parts.method {
                Method::GET => HttpMethod::Get,
                Method::POST => HttpMethod::Post,
                Method::HEAD => HttpMethod::Head,
                _ => HttpMethod::Unknown,
            },
            url: told_url(parts),
            headers: told_headers(headers),
            ..ClientInfo::default()
        },
    };
    let started = service.backend.uptime();
    let wanted_format = header(headers, "x-clickhouse-format").map(Cow::into_owned).or(p.default_format.take());
    let format_of = |settings: &Settings, named: Option<&str>| {
        named.or(wanted_format.as_deref()).or(settings.text("default_format")).map(str::to_string)
    };
    let counters = Arc::clone(&text.counters);
    let told = || counters.has_progress().then(|| summary(&counters, service.backend.nanos_since(started), 0));
    let execution = telling(execute(service, &session, text, reads), progress, wire, told).await;
    let execution = execution.inspect_err(|_| {
        // Only for that setting is the statement parsed once more.
        if settings.get(Failed::SETTING).is_none() && !String::from_utf8_lossy(&sql).contains(Failed::SETTING) {
            return;
        }
        let (settings, named) = output_asked(&sql, settings);
        answer.failed = Failed::of(service, &settings, format_of(&settings, named.as_deref()).as_deref(), &[]);
    })?;
    let (in_force, named, columns) = match &execution {
        Execution::Rows(rows) => (&rows.settings, rows.format.as_deref(), &rows.header[..]),
        Execution::Insert(sink) => (&sink.settings, None, &[][..]),
        Execution::Done(d) => (&d.settings, None, &[][..]),
    };
    let format = format_of(in_force, named);
    answer.failed = Failed::of(service, in_force, format.as_deref(), columns);
    let asked = asked_headers(in_force);
    // Clients of binary formats show times without a zone of their own in this one.
    if let Some(zone) = in_force.get("session_timezone").filter(|zone| !zone.is_empty()) {
        answer.zone = zone.to_string();
    }
    let mut response = match execution {
        Execution::Rows(rows) => {
            let query = Running { service: Arc::clone(service), started, in_use, p, progress, wire: Arc::clone(wire) };
            result::rows(rows, format, query, answer).await?
        }
        Execution::Insert(mut sink) => {
            let (counters, memory) = (Arc::clone(&sink.counters), Arc::clone(sink.memory()));
            let read = insert(&mut sink, &p, &sql, prefix.len(), input, service).await;
            let (rows, bytes) = sink.end(read).await.map_err(|e| counters.told(e))?;
            counters.written_rows.fetch_max(rows, Relaxed);
            counters.written_bytes.fetch_max(bytes, Relaxed);
            done(service, &counters, memory.peak(), started, answer)
        }
        Execution::Done(d) => done(service, &d.counters, d.peak_memory, started, answer),
    };
    response.headers_mut().extend(asked);
    Ok(response)
}

/// Path and query that a query may read, and put into tables: without the password.
fn told_url(request: &Parts) -> String {
    let path = request.uri.path();
    let Some(query) = query_string(request) else { return path.to_string() };
    let is_secret = |part: &str| part.split_once('=').is_some_and(|(name, _)| decode(name) == b"password");
    let told = query.split('&').map(|part| if is_secret(part) { "password=[HIDDEN]" } else { part });
    format!("{path}?{}", told.collect::<Vec<&str>>().join("&"))
}

/// The headers that a query may read.
fn told_headers(headers: &HeaderMap) -> Vec<(String, String)> {
    let secret = |name: &str| ["authorization", "authentication"].contains(&name) || name.starts_with("x-clickhouse-");
    let told = headers.iter().filter(|(name, _)| !secret(name.as_str()));
    told.map(|(name, value)| (name.to_string(), String::from_utf8_lossy(value.as_bytes()).into_owned())).collect()
}

/// Runs a statement on a task of its own: one that changes something ends even when its connection is cut.
async fn execute(service: &Arc<Service>, session: &Arc<Session>, text: QueryText, reads: bool) -> Result<Execution> {
    struct AbortOnDrop(tokio::task::AbortHandle, bool);
    impl Drop for AbortOnDrop {
        fn drop(&mut self) {
            if self.1 {
                self.0.abort();
            }
        }
    }
    let (service, session) = (Arc::clone(service), Arc::clone(session));
    let task = tokio::spawn(async move { service.backend.execute(&session, text).await });
    let _guard = AbortOnDrop(task.abort_handle(), reads);
    task.await.map_err(|e| Error::new(Code::LogicalError, format!("the query's task ended: {e}")))?
}

/// The longest text of SQL that a request may have: `max_query_size`, of which 0 is the most that a body may have.
fn largest_sql(settings: &Settings) -> Result<usize> {
    let most = limits::REQUEST_BODY_BYTES;
    let asked = settings.u64_or("max_query_size", limits::SQL_BYTES)?;
    Ok(if asked == 0 { most } else { asked.min(most) } as usize)
}
