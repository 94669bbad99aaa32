//! What a client says of itself, for the process list, the query log and the functions that tell it.

/// The client's side of the query log.
#[derive(Clone, Debug, Default)]
pub struct ClientInfo {
    pub name: String,
    pub address: String,
    /// `TCP` or `HTTP`.
    pub interface: &'static str,
    /// User and id of another server's query that this one is a part of.
    pub initial: Option<(String, String)>,
    /// The port of this server's native protocol, by which `remote` knows the server; 0: none.
    pub port: u16,
    /// That of its HTTP interface; 0: none.
    pub http_port: u16,
    /// Number of the connection; 0 over HTTP.
    pub connection: u64,
    /// What a native client says of its user and its machine.
    pub os_user: String,
    pub hostname: String,
    pub version: ClientVersion,
    pub quota_key: String,
    pub http_method: HttpMethod,
    /// Path and query of an HTTP request.
    pub url: String,
    /// Names and values of the headers of an HTTP request, without those that say who asks.
    pub headers: Vec<(String, String)>,
}

/// Of a native client; zeros over HTTP.
#[derive(Clone, Copy, Debug, Default)]
pub struct ClientVersion {
    /// Of its protocol.
    pub revision: u32,
    pub major: u32,
    pub minor: u32,
    pub patch: u32,
}

/// The methods of HTTP that bring queries.
#[derive(Clone, Copy, Debug, Default)]
pub enum HttpMethod {
    /// Also of a native client.
    #[default]
    Unknown,
    Get,
    Post,
    Head,
}

impl ClientInfo {
    /// Whether it speaks the native protocol, and so reads and writes formats and files itself.
    pub fn is_native(&self) -> bool {
        self.interface == "TCP"
    }
}
