//! `http_response_headers`. It is checked when it is set: a statement that has run must not fail for its answer's headers.

use super::Settings;
use super::settings::pairs_of;
use olly_types::{Code, Error, Result};

pub(super) const SETTING: &str = "http_response_headers";

const MAX_HEADERS: usize = 100;

/// Those that say how the answer is read, and those by which a link from another site would act with the trust that a browser has in this one.
const REFUSED: &[&str] = &[
    "connection",
    "content-encoding",
    "content-length",
    "transfer-encoding",
    "access-control-allow-credentials",
    "alt-svc",
    "clear-site-data",
    "refresh",
    "service-worker-allowed",
    "set-cookie",
    "strict-transport-security",
];

/// Names in small letters, and values.
///
/// # Errors
/// 36 for what can be no header (RFC 9110, 5.1 and 5.5), or is there twice; 48 for those that are refused.
pub(super) fn parse(text: &str) -> Result<Vec<(String, Vec<u8>)>> {
    let bad = |what: &str| Error::new(Code::BadArguments, format!("The setting `{SETTING}` has {what}"));
    let pairs = pairs_of(SETTING, text)?;
    if pairs.len() > MAX_HEADERS {
        return Err(bad(&format!("more than {MAX_HEADERS} entries")));
    }
    let mut headers: Vec<(String, Vec<u8>)> = Vec::with_capacity(pairs.len());
    for (name, value) in &pairs {
        let (name, value) = (name.as_bytes().unwrap_or_default(), value.as_bytes().unwrap_or_default());
        if name.iter().chain(value).any(u8::is_ascii_control) {
            return Err(bad("ASCII control characters"));
        }
        let is_token = name.iter().all(|b| b.is_ascii_alphanumeric() || b"!#$%&'*+-.^_`|~".contains(b));
        if !is_token || !(1..1 << 16).contains(&name.len()) {
            return Err(bad("a name that no header can have"));
        }
        let name = String::from_utf8_lossy(name).to_ascii_lowercase();
        if REFUSED.contains(&name.as_str()) {
            return Err(Error::unsupported(format!("the header {name} in {SETTING}")));
        }
        if headers.iter().any(|(other, _)| *other == name) {
            return Err(bad("duplicate entries"));
        }
        headers.push((name, value.to_vec()));
    }
    Ok(headers)
}

impl Settings {
    /// The headers that an answer over HTTP is to have: names in small letters, and values.
    pub fn response_headers(&self) -> Vec<(String, Vec<u8>)> {
        self.get(SETTING).and_then(|text| parse(text).ok()).unwrap_or_default()
    }
}
