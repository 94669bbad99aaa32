//! Credentials on the OTLP listeners: the same users as ClickHouse's, by `Authorization: Basic` or `X-ClickHouse-User/-Key`.

use http::HeaderMap;
use olly_compat_clickhouse::auth::Auth;
use olly_compat_clickhouse::http::{basic_credentials, header};
use olly_ingest::Authenticator;
use olly_types::port::TenantCtx;
use olly_types::{Code, Error, Result};
use std::net::{IpAddr, Ipv4Addr, SocketAddr};

/// The users of the configuration.
pub struct OtlpAuth(pub Auth);

impl Authenticator for OtlpAuth {
    fn authenticate(&self, headers: &HeaderMap, peer: Option<SocketAddr>) -> Result<TenantCtx> {
        let text = |name: &str| header(headers, name).unwrap_or_default().into_owned();
        let bad = || Error::new(Code::AuthenticationFailed, "Authorization must be `Basic base64(user:password)`");
        let (user, password) = match headers.get("authorization").map(|v| String::from_utf8_lossy(v.as_bytes())) {
            Some(value) => {
                let basic = value.split_once(' ').filter(|(scheme, _)| scheme.eq_ignore_ascii_case("basic"));
                basic.and_then(|(_, encoded)| basic_credentials(encoded)).ok_or_else(bad)?
            }
            None => (text("x-clickhouse-user"), text("x-clickhouse-key")),
        };
        // Without a known address nobody is taken for local.
        let address = peer.map_or(IpAddr::V4(Ipv4Addr::UNSPECIFIED), |p| p.ip());
        self.0.check(&user, &password, address)
    }
}
