//! What answers have in common: headers, errors, summaries.

use super::encode::{Encoder, Encoding};
use super::request::header;
use super::{Body, full, status};
use crate::format::{self, Format, FormatOptions};
use crate::service::Service;
use bytes::Bytes;
use hyper::header::{HeaderName, HeaderValue};
use hyper::{HeaderMap, Response, StatusCode};
use olly_query::engine::{QueryCounters, Settings};
use olly_types::{Error, Result, Type};
use std::sync::atomic::AtomicU64;
use std::sync::atomic::Ordering::Relaxed;

pub(super) const CORS: [(&str, &str); 4] = [
    ("access-control-allow-origin", "*"),
    (
        "access-control-allow-headers",
        "origin, x-requested-with, x-clickhouse-format, x-clickhouse-user, x-clickhouse-key, x-clickhouse-database, Authorization, Content-Type, Content-Encoding",
    ),
    ("access-control-allow-methods", "POST, GET, OPTIONS"),
    ("access-control-max-age", "86400"),
];

/// Headers that a browser's script may read.
const EXPOSED: &str = "X-ClickHouse-Query-Id,X-ClickHouse-Summary,X-ClickHouse-Server-Display-Name,X-ClickHouse-Format,\
X-ClickHouse-Timezone,X-ClickHouse-Exception-Code,X-ClickHouse-Exception-Tag";

const PLAIN: &str = "text/plain; charset=UTF-8";

/// A text with a status.
pub(super) fn plain(code: StatusCode, text: impl Into<Bytes>) -> Response<Body> {
    let mut r = Response::new(full(text));
    *r.status_mut() = code;
    put(r.headers_mut(), "content-type", PLAIN);
    r
}

/// Sets a header, if its value can be one.
pub(super) fn put(headers: &mut HeaderMap, name: &'static str, value: impl AsRef<str>) {
    if let Ok(value) = HeaderValue::from_str(value.as_ref()) {
        headers.insert(HeaderName::from_static(name), value);
    }
}

/// The headers of `http_response_headers`, which an answer without an error has instead of its own.
pub(super) fn asked_headers(settings: &Settings) -> HeaderMap {
    let header =
        |(name, value): (String, Vec<u8>)| HeaderName::try_from(name).ok().zip(HeaderValue::try_from(value).ok());
    let mut headers: HeaderMap = settings.response_headers().into_iter().filter_map(header).collect();
    // A link could make a page or a script of any answer. Neither may use the password that the browser keeps, for another site.
    if headers.contains_key("content-type") {
        headers.append("content-security-policy", HeaderValue::from_static("sandbox allow-scripts"));
        headers.insert("cross-origin-resource-policy", HeaderValue::from_static("same-origin"));
    }
    headers
}

/// The result that an error takes the place of, under `http_write_exception_in_output_format`.
pub(super) struct Failed {
    format: &'static Format,
    header: Vec<(String, Type)>,
    options: FormatOptions,
}

impl Failed {
    pub const SETTING: &str = "http_write_exception_in_output_format";

    /// None where errors are plain texts: without that setting, or a format to write them in.
    pub fn of(
        service: &Service,
        settings: &Settings,
        format: Option<&str>,
        header: &[(String, Type)],
    ) -> Option<Failed> {
        settings.get(Self::SETTING).filter(|value| *value == "1")?;
        let (format, options) = (format::output(format?).ok()?, service.format_options(settings).ok()?);
        Some(Failed { format, header: header.to_vec(), options })
    }

    /// A result without rows that has the message, and its content type; None where the format has no place for it.
    fn document(&self, message: &str) -> Option<(Vec<u8>, &'static str)> {
        let (mut writer, mut out) = (format::writer(self.format.name, &self.header, &self.options).ok()?, Vec::new());
        writer.begin(&mut out).ok()?;
        writer.fail(message, &mut out).then_some((out, self.format.content_type))
    }
}

/// What all answers to one query share.
pub(super) struct Answer {
    pub query_id: String,
    /// Marks an error in the middle of a result.
    pub tag: String,
    /// Pages of other sites may read the answer: only where the request says so, as in ClickHouse.
    pub cors: bool,
    pub zone: String,
    pub version: &'static str,
    /// ClickHouse's own frames around the body.
    pub frames: bool,
    pub encoding: Option<Encoding>,
    /// Of the encoding.
    pub level: u32,
    pub failed: Option<Failed>,
}

impl Answer {
    /// Takes what settings say of the answer to a request with these headers.
    pub fn obey(&mut self, request: &HeaderMap, settings: &Settings) -> Result<()> {
        self.cors = request.contains_key("origin") && settings.bool_or("add_http_cors_header", false)?;
        self.encoding = match header(request, "accept-encoding") {
            Some(accept) if settings.bool_or("enable_http_compression", true)? => Encoding::choose(&accept),
            _ => None,
        };
        self.level = settings.get("http_zlib_compression_level").and_then(|v| v.parse().ok()).unwrap_or(3);
        Ok(())
    }

    pub fn headers(&self, headers: &mut HeaderMap) {
        put(headers, "x-clickhouse-query-id", &self.query_id);
        put(headers, "x-clickhouse-timezone", &self.zone);
        put(headers, "x-clickhouse-exception-tag", &self.tag);
        put(headers, "access-control-expose-headers", EXPOSED);
        if self.cors {
            put(headers, "access-control-allow-origin", "*");
        }
    }

    /// An error before anything of the result was sent.
    pub fn error(&self, e: &Error) -> Response<Body> {
        let text = status::text(e, self.version);
        let document = self.failed.as_ref().and_then(|failed| failed.document(text.trim_end()));
        let (text, content_type) = document.unwrap_or_else(|| (text.into_bytes(), PLAIN));
        // Credentials that are wrong may be a client's that does not even know what it asked for: no compression.
        let bare = matches!(status::status(e), StatusCode::FORBIDDEN | StatusCode::UNAUTHORIZED);
        let frames = self.frames && !bare;
        let encoding = self.encoding.filter(|_| !bare);
        let body = Encoder::short(frames, encoding, &text);
        let mut r = plain(status::status(e), body.unwrap_or(text));
        put(r.headers_mut(), "content-type", content_type);
        self.headers(r.headers_mut());
        put(r.headers_mut(), "x-clickhouse-exception-code", e.code.number().to_string());
        if let Some(e) = encoding {
            put(r.headers_mut(), "content-encoding", e.name());
        }
        r
    }
}

/// `X-ClickHouse-Summary` and `-Progress`: counters as text, and the most memory that the query has held.
pub(super) fn summary(c: &QueryCounters, elapsed_ns: u64, memory: u64) -> String {
    let n = |a: &AtomicU64| a.load(Relaxed);
    format!(
        "{{\"read_rows\":\"{}\",\"read_bytes\":\"{}\",\"written_rows\":\"{}\",\"written_bytes\":\"{}\",\
         \"total_rows_to_read\":\"{}\",\"result_rows\":\"{}\",\"result_bytes\":\"{}\",\"elapsed_ns\":\"{elapsed_ns}\",\
         \"memory_usage\":\"{memory}\"}}",
        n(&c.read_rows),
        n(&c.read_bytes),
        n(&c.written_rows),
        n(&c.written_bytes),
        n(&c.total_rows),
        n(&c.result_rows),
        n(&c.result_bytes)
    )
}

/// Sixteen letters and digits that no result contains by accident.
pub(super) fn tag() -> String {
    let digits = uuid::Uuid::new_v4().simple().to_string();
    digits.chars().take(16).collect()
}

/// The answer to a statement without rows.
pub(super) fn done(
    service: &Service,
    counters: &QueryCounters,
    memory: u64,
    started: i64,
    answer: &Answer,
) -> Response<Body> {
    let mut r = plain(StatusCode::OK, Bytes::new());
    answer.headers(r.headers_mut());
    let elapsed = service.backend.nanos_since(started);
    put(r.headers_mut(), "x-clickhouse-summary", summary(counters, elapsed, memory));
    r
}
