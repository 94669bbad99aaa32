//! `/health`, `/ready`, `/ready/otlp` and `/metrics`, and the cluster listener's identity page.
//!
//! Invariant: on an address that other machines reach, only the first three answer those who are no user of tenant 0.

use crate::auth::OtlpAuth;
use crate::memory::Watch;
use crate::metrics;
use crate::web::{self, Speaks};
use axum::Router;
use axum::extract::{ConnectInfo, Request, State};
use axum::http::StatusCode;
use axum::middleware::{self, Next};
use axum::response::{IntoResponse, Response};
use axum::routing::get;
use olly_compat_clickhouse::auth::Auth;
use olly_compat_clickhouse::connections::Connections;
use olly_compat_clickhouse::stalls::Stalls;
use olly_ingest::{Authenticator, IngestMetrics};
use olly_query::engine::{ProcessList, ShownParts};
use olly_raft::{Identity, Node, ShardOptions};
use olly_types::budget::Budget;
use olly_types::port::CatalogView;
use parking_lot::RwLock;
use std::net::SocketAddr;
use std::sync::Arc;
use tokio::net::TcpListener;
use tokio_util::sync::CancellationToken;

/// What the console shows; parts come when the node has recovered.
pub struct ConsoleState {
    pub budget: Arc<Budget>,
    /// What the process takes that no reservation covers.
    watch: Arc<Watch>,
    parts: RwLock<Option<Parts>>,
}

/// The running node's sources of figures.
#[derive(Clone)]
pub struct Parts {
    pub node: Arc<Node>,
    /// As tenant 0 sees it: no other tenant's view is to fail a probe.
    pub catalog: Arc<dyn CatalogView>,
    pub ingest: Arc<IngestMetrics>,
    pub connections: Arc<Connections>,
    pub stalls: Arc<Stalls>,
    pub processes: Arc<ProcessList>,
    pub shown_parts: Arc<ShownParts>,
    pub merge_failures: Arc<olly_query::ddl::MergeFailures>,
    /// The memory, files and limits that the data groups work with.
    pub shards: ShardOptions,
    pub log: Arc<olly_compat_clickhouse::system::Log>,
    /// What OTLP requests hold.
    pub otlp_budget: Arc<Budget>,
}

impl ConsoleState {
    pub fn new(budget: Arc<Budget>, watch: Arc<Watch>) -> ConsoleState {
        ConsoleState { budget, watch, parts: RwLock::new(None) }
    }
    /// From here on `/ready` answers 200, as long as reads and writes are served.
    pub fn ready(&self, parts: Parts) {
        *self.parts.write() = Some(parts);
    }
    /// None until then.
    pub fn parts(&self) -> Option<Parts> {
        self.parts.read().clone()
    }
}

/// Pages for the operator, where the listener's address is open to others.
fn for_operators<S: Clone + Send + Sync + 'static>(pages: Router<S>, listener: &TcpListener, auth: Auth) -> Router<S> {
    if listener.local_addr().is_ok_and(|a| a.ip().is_loopback()) {
        return pages;
    }
    let auth = Arc::new(OtlpAuth(auth));
    pages.route_layer(middleware::from_fn(move |request: Request, next: Next| {
        let peer = request.extensions().get::<ConnectInfo<SocketAddr>>().map(|c| c.0);
        let user = auth.authenticate(request.headers(), peer);
        async move {
            match user {
                Ok(user) if user.tenant.is_operator() => next.run(request).await,
                Ok(_) => (StatusCode::FORBIDDEN, "This page is for users of tenant 0.\n").into_response(),
                Err(e) => {
                    let ask = [("www-authenticate", "Basic realm=\"OllyStack\"")];
                    (StatusCode::UNAUTHORIZED, ask, format!("{}\n", e.message)).into_response()
                }
            }
        }
    }))
}

/// Serves `places` connections at once, until `stop`.
pub async fn serve(
    listener: TcpListener,
    places: usize,
    state: Arc<ConsoleState>,
    auth: Auth,
    stop: CancellationToken,
) {
    let pages = Router::new()
        .route("/", get(|| async { "OllyStack. See /health, /ready, /ready/otlp and /metrics.\n" }))
        .route("/metrics", get(figures));
    let app = for_operators(pages, &listener, auth)
        .route("/health", get(|| async { "ok\n" }))
        .route("/ready", get(ready))
        .route("/ready/otlp", get(ready_for_otlp))
        .with_state(state);
    web::serve("console", listener, app, Speaks::Http, Connections::new(places), stop).await;
}

async fn ready(State(state): State<Arc<ConsoleState>>) -> Response {
    let ready = state.parts.read().as_ref().map(|p| p.node.ready());
    let refused = |why: String| (StatusCode::SERVICE_UNAVAILABLE, format!("{why}\n")).into_response();
    match ready {
        Some(Ok(())) => "ready\n".into_response(),
        Some(Err(e)) => refused(e.message),
        None => refused("starting: neither reads nor writes are served yet".into()),
    }
}

/// Apart from `/ready`: a node that its balancer leaves out for one table loses the other signals too, and the statement that mends it.
async fn ready_for_otlp(State(state): State<Arc<ConsoleState>>) -> Response {
    let blocked = state.parts().map(|parts| olly_ingest::schema::blocked_tables(&*parts.catalog)).unwrap_or_default();
    if blocked.is_empty() {
        return ready(State(state)).await;
    }
    // Everyone may read it, so it has no names that users gave.
    let why = "detached, not fitting, or with a view whose table is missing. The log and the senders are told which";
    (StatusCode::SERVICE_UNAVAILABLE, format!("OTLP is refused for {}: {why}\n", blocked.join(", "))).into_response()
}

async fn figures(State(state): State<Arc<ConsoleState>>) -> Response {
    let parts = state.parts();
    let body = metrics::text(&state.budget, &state.watch, parts.as_ref());
    ([("content-type", "text/plain; version=0.0.4")], body).into_response()
}

/// The cluster listener, until replication: who this node is and which build it runs.
pub async fn serve_identity(
    listener: TcpListener,
    places: usize,
    identity: Identity,
    auth: Auth,
    stop: CancellationToken,
) {
    let page =
        format!("cluster {:032x}\nnode {}\nversion {}\n", identity.cluster, identity.node, env!("CARGO_PKG_VERSION"));
    let pages = Router::new().route("/identity", get(move || async move { page.clone() }));
    let app = for_operators(pages, &listener, auth);
    web::serve("cluster", listener, app, Speaks::Http, Connections::new(places), stop).await;
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_compat_clickhouse::auth::User;
    use olly_types::TenantId;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    #[tokio::test]
    async fn others_are_asked_for_a_password() {
        // printf %s secret | sha256sum
        let hash = "2bb80d537b1da3e38bd30361aa855686bde0eacd7162fef6a25fe97bf527a25b";
        let user = |name: &str, tenant| User::new(name, hash, TenantId(tenant)).unwrap();
        let auth = Auth { users: vec![user("default", 0), user("shop", 7)] };
        let budget = Budget::root(1 << 30);
        let stop = CancellationToken::new();
        let _stopped = stop.clone().drop_guard();
        for (address, open) in [("127.0.0.1:0", true), ("0.0.0.0:0", false)] {
            let listener = TcpListener::bind(address).await.unwrap();
            let port = listener.local_addr().unwrap().port();
            let state = Arc::new(ConsoleState::new(Arc::clone(&budget), Watch::new(&budget)));
            tokio::spawn(serve(listener, 128, state, auth.clone(), stop.clone()));
            let status = async |path: &str, credentials: &str| {
                let mut socket = tokio::net::TcpStream::connect(("127.0.0.1", port)).await.unwrap();
                let head = format!("GET {path} HTTP/1.1\r\nHost: x\r\nConnection: close\r\n{credentials}\r\n");
                socket.write_all(head.as_bytes()).await.unwrap();
                let mut answer = String::new();
                socket.read_to_string(&mut answer).await.unwrap();
                answer.split(' ').nth(1).unwrap().parse::<u16>().unwrap()
            };
            for path in ["/", "/metrics"] {
                let closed = |code| if open { 200 } else { code };
                assert_eq!(status(path, "").await, closed(401), "{address}{path}");
                // default:wrong, shop:secret, default:secret
                assert_eq!(status(path, "Authorization: Basic ZGVmYXVsdDp3cm9uZw==\r\n").await, closed(401));
                assert_eq!(status(path, "Authorization: Basic c2hvcDpzZWNyZXQ=\r\n").await, closed(403));
                assert_eq!(status(path, "Authorization: Basic ZGVmYXVsdDpzZWNyZXQ=\r\n").await, 200);
            }
            assert_eq!((status("/health", "").await, status("/ready", "").await), (200, 503));
            assert_eq!(status("/ready/otlp", "").await, 503);
        }
    }
}
