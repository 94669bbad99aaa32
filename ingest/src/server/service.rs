//! The way of a request: who → may we → read → decompress → decode → complete → propose → answer.
//!
//! Invariant: memory is reserved before it is used, and held until the proposer has answered.

use super::body::{Encoding, decompress};
use super::failure::Failure;
use super::refusals::Refusals;
use crate::auth::Authenticator;
use crate::counters::{IngestMetrics, Outcome};
use crate::otlp::{self, Frame, Ignored, Rejections, Signal, hold_more};
use crate::schema::{self, Retention, create_missing};
use bytes::Bytes;
use olly_types::budget::{Budget, Reservation};
use olly_types::port::{
    CatalogView, Clock, Completed, InsertPipeline, Patience, Proposer, TenantCtx, WriteBlock, Written,
};
use olly_types::{Code, Error};
use std::sync::Arc;
use tokio::sync::{Mutex, Semaphore};

/// Memory that decoding takes beside the body, as a multiple of the decompressed body: columns with ids in hex, and the
/// encoded entry.
const DECODE_FACTOR: u64 = 3;
/// JSON goes through its protobuf form, which may be this many times as long (a list of one-digit doubles).
const JSON_FACTOR: u64 = 5;
/// Smaller requests are decoded where they are: a hop to another thread costs more.
const INLINE_BYTES: usize = 8 << 10;
/// Newest event time taken: a day ahead (DESIGN D23).
const FUTURE_NANOS: i64 = 86_400_000_000_000;
/// 2020-01-01. A clock that shows less was not set yet, and all rows would be too far ahead of it.
const SET_NANOS: i64 = 1_577_836_800_000_000_000;

/// Settings of the listeners.
#[derive(Clone, Debug)]
pub struct Config {
    /// Requests decoded at once.
    pub decoders: usize,
    /// Origins that browsers may send from; `*` = any.
    pub cors_origins: Vec<String>,
    /// Of tables that were dropped and are made again.
    pub retention: Retention,
}

impl Default for Config {
    fn default() -> Self {
        let decoders = std::thread::available_parallelism().map_or(2, |n| n.get());
        Config { decoders, cors_origins: vec!["*".into()], retention: Retention::default() }
    }
}

/// What a stored request is answered.
#[derive(Clone, Debug, Default)]
pub struct Accepted {
    pub rows: u64,
    pub rejections: Rejections,
    /// Unknown keys of a body in JSON.
    pub ignored: Ignored,
}

pub(super) struct Inner {
    pipeline: Arc<dyn InsertPipeline>,
    pub proposer: Arc<dyn Proposer>,
    pub catalog: Arc<dyn CatalogView>,
    pub budget: Arc<Budget>,
    pub clock: Arc<dyn Clock>,
    pub authenticator: Arc<dyn Authenticator>,
    pub config: Config,
    pub metrics: Arc<IngestMetrics>,
    pub refusals: Refusals,
    /// Apart, for they come by thousands and would leave no line for the others.
    pub overloads: Refusals,
    decoders: Arc<Semaphore>,
    /// Held while dropped tables are made again.
    making: Mutex<()>,
}

/// OTLP over gRPC and HTTP. Cheap to clone.
#[derive(Clone)]
pub struct OtlpService {
    pub(super) inner: Arc<Inner>,
}

/// How a body is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Syntax {
    Protobuf,
    Json,
}

/// The sender's address, as axum's or tonic's listener knows it.
pub(super) fn peer_of(extensions: &http::Extensions) -> Option<std::net::SocketAddr> {
    use axum::extract::ConnectInfo;
    use tonic::transport::server::TcpConnectInfo;
    let axum = extensions.get::<ConnectInfo<std::net::SocketAddr>>().map(|c| c.0);
    axum.or_else(|| extensions.get::<TcpConnectInfo>().and_then(TcpConnectInfo::remote_addr))
}

impl OtlpService {
    /// `budget` is what all requests together may hold.
    pub fn new(
        pipeline: Arc<dyn InsertPipeline>,
        proposer: Arc<dyn Proposer>,
        catalog: Arc<dyn CatalogView>,
        budget: Arc<Budget>,
        clock: Arc<dyn Clock>,
        authenticator: Arc<dyn Authenticator>,
        config: Config,
    ) -> OtlpService {
        let decoders = Arc::new(Semaphore::new(config.decoders.max(1)));
        let metrics = Arc::new(IngestMetrics::default());
        OtlpService {
            inner: Arc::new(Inner {
                pipeline,
                proposer,
                catalog,
                budget,
                clock,
                authenticator,
                config,
                metrics,
                refusals: Refusals::default(),
                overloads: Refusals::default(),
                decoders,
                making: Mutex::default(),
            }),
        }
    }

    pub fn metrics(&self) -> Arc<IngestMetrics> {
        Arc::clone(&self.inner.metrics)
    }

    /// Refuses a sender before its body is read.
    pub(super) fn admit(
        &self,
        headers: &http::HeaderMap,
        peer: Option<std::net::SocketAddr>,
    ) -> Result<TenantCtx, Failure> {
        let tenant = self.inner.authenticator.authenticate(headers, peer)?;
        self.inner.proposer.admission().map_err(|e| match Failure::from(e) {
            f if f.retry_after.is_some() => f,
            f => Failure::overloaded(f.message),
        })?;
        Ok(tenant)
    }

    /// Decodes and stores a body. `held` is what was reserved while it was read.
    pub(super) async fn store(
        &self,
        signal: Signal,
        tenant: TenantCtx,
        body: Bytes,
        encoding: Encoding,
        syntax: Syntax,
        mut held: Reservation,
    ) -> Result<Accepted, Failure> {
        self.inner.ensure_tables(signal).await?;
        let small = encoding == Encoding::Identity && body.len() <= INLINE_BYTES;
        let inner = Arc::clone(&self.inner);
        let work = move || {
            let body = decompress(body, encoding, &mut held)?;
            let bytes = body.len() as u64;
            let (decoded, writes) = inner.decode(signal, &tenant, &body, syntax, &mut held)?;
            Ok::<_, Failure>((decoded, writes, bytes, held))
        };
        let (mut decoded, writes, bytes, mut held) = if small {
            work()?
        } else {
            let permit = Arc::clone(&self.inner.decoders).acquire_owned().await;
            let permit = permit.map_err(|_| Failure::overloaded("the server is stopping"))?;
            // The place goes with the work, which runs on when its sender has gone.
            let work = move || {
                let _permit = permit;
                work()
            };
            tokio::task::spawn_blocking(work)
                .await
                .map_err(|e| Failure::from(Error::new(Code::LogicalError, e.to_string())))??
        };
        let Completed { blocks: writes, violations, held: of_views } =
            self.inner.pipeline.complete(writes, otlp::trace_times_anew).await?;
        // Rows of that table are made of spans, and are no records of the sender.
        for violation in violations.into_iter().filter(|v| *v.table != *schema::TRACE_ID_TS.name) {
            decoded.rows = decoded.rows.saturating_sub(violation.rows);
            decoded.rejections.add_violation(violation);
        }
        // The body is gone; what is still held are the columns and the entry made of them.
        let columns: u64 = writes.iter().map(|w| w.bytes).sum();
        let keep = held.bytes().min(columns.saturating_mul(2));
        held.resize(keep)?;
        let mut outcome = Outcome::Stored;
        if !writes.is_empty() {
            let written = self.inner.proposer.write(writes, Patience::Short).await?;
            if written.iter().all(|w| *w == Written::Duplicate) {
                outcome = Outcome::Duplicate;
            }
        }
        self.inner.metrics.rows(signal, decoded.rows, &decoded.rejections, bytes, columns);
        self.inner.metrics.ended(signal, outcome);
        drop((held, of_views));
        Ok(decoded)
    }
}

impl Inner {
    /// Tables of OTLP that were dropped come back with the next request that would fill them: who empties a table so wants
    /// what comes after it.
    async fn ensure_tables(&self, signal: Signal) -> Result<(), Error> {
        let missing = || signal.tables().iter().any(|t| self.catalog.table(schema::DATABASE, t.name).is_none());
        if !missing() {
            return Ok(());
        }
        let _making = self.making.lock().await;
        if missing() {
            create_missing(&*self.proposer, &*self.catalog, &self.config.retention).await?;
        }
        Ok(())
    }

    fn decode(
        &self,
        signal: Signal,
        tenant: &TenantCtx,
        body: &[u8],
        syntax: Syntax,
        held: &mut Reservation,
    ) -> Result<(Accepted, Vec<WriteBlock>), Failure> {
        let frame = self.frame(signal, tenant);
        let transcoded;
        let (message, ignored) = match syntax {
            Syntax::Protobuf => (body, Ignored::default()),
            Syntax::Json => {
                let before = held.bytes();
                hold_more(held, (body.len() as u64).saturating_mul(JSON_FACTOR))?;
                let (bytes, ignored) = otlp::json_to_protobuf(signal, body)?;
                transcoded = bytes;
                held.resize(before + transcoded.len() as u64)?;
                (transcoded.as_slice(), ignored)
            }
        };
        let reserved = (message.len() as u64).saturating_mul(DECODE_FACTOR);
        hold_more(held, reserved)?;
        let decoded = otlp::decode_within(signal, message, &frame, held, reserved)?;
        let accepted = Accepted { rows: decoded.accepted, rejections: decoded.rejections.clone(), ignored };
        let id = otlp::request_id(tenant.tenant, signal.name(), body);
        let writes = decoded.into_writes(tenant.tenant, id, &*self.catalog)?;
        Ok((accepted, writes))
    }

    fn frame(&self, signal: Signal, tenant: &TenantCtx) -> Frame {
        let now = self.clock.now().0;
        // Too old is only what none of the signal's tables would keep.
        let seconds = signal.tables().iter().map(|def| {
            let table = self.catalog.table(schema::DATABASE, def.name);
            table.and_then(|table| def.kept(&table)).unwrap_or(i64::MAX)
        });
        let kept = seconds.max().unwrap_or(i64::MAX).saturating_mul(1_000_000_000);
        Frame {
            tenant: tenant.tenant,
            groups: self.catalog.data_groups(),
            now,
            oldest: now.saturating_sub(kept).max(0),
            newest: if now < SET_NANOS { i64::MAX } else { now.saturating_add(FUTURE_NANOS) },
        }
    }
}
