//! The Query packet.

use super::packet::{MAX_NAME, MAX_TEXT};
use crate::input::{Input, read_array, read_string, read_u8, read_utf8, read_varint};
use olly_query::engine::ClientVersion;
use olly_query::settings::{self, Kind};
use olly_types::text::{Cursor, parameter_text, read_quoted_string};
use olly_types::{Code, Error, Result};

/// A client's query.
#[derive(Debug, Default)]
pub struct ClientQuery {
    pub query_id: String,
    pub client_name: String,
    pub os_user: String,
    pub hostname: String,
    pub version: ClientVersion,
    pub quota_key: String,
    /// User and id of the query that this one is a part of, where another server asks.
    pub initial: Option<(String, String)>,
    /// The span that asks, as W3C's `traceparent` writes it.
    pub traceparent: Option<String>,
    pub settings: Vec<(String, String)>,
    /// The user's own, as literals.
    pub own_settings: Vec<(String, String)>,
    pub stage: u64,
    pub compressed: bool,
    pub sql: Vec<u8>,
    /// As texts in TabSeparated escaping.
    pub parameters: Vec<(String, String)>,
}

/// Settings or parameters of one query.
const MAX_SETTINGS: usize = 10_000;

impl ClientQuery {
    /// Reads the packet behind its id.
    pub async fn read(input: &mut dyn Input, revision: u64) -> Result<ClientQuery> {
        let mut q = ClientQuery { query_id: read_utf8(input, MAX_NAME).await?, ..ClientQuery::default() };
        if revision >= 54_032 {
            client_info(input, revision, &mut q).await?;
        }
        if revision >= 54_429 {
            q.take_settings(strings(input).await?)?;
        } else {
            q.settings = binary(input).await?;
        }
        if revision >= 54_441 {
            // The secret of other servers of a cluster; ordinary clients send none.
            if !read_string(input, MAX_NAME).await?.is_empty() {
                return Err(Error::new(Code::AuthenticationFailed, "Interserver authentication failed"));
            }
        }
        q.stage = read_varint(input).await?;
        q.compressed = match read_varint(input).await? {
            0 => false,
            1 => true,
            n => return Err(Error::new(Code::IncorrectData, format!("Unknown compression flag {n}"))),
        };
        q.sql = read_string(input, MAX_TEXT).await?;
        if revision >= 54_459 {
            for (name, _, value) in strings(input).await? {
                q.parameters.push((name, parameter(value)?));
            }
        }
        Ok(q)
    }

    /// Clients and servers of other versions have other settings: one that is unknown here counts only where its sender says that it
    /// is important, as in ClickHouse.
    fn take_settings(&mut self, all: Vec<(String, u64, Vec<u8>)>) -> Result<()> {
        for (name, flags, value) in all {
            let is_own = settings::is_own(&name);
            if flags & IMPORTANT == 0 && !is_own && settings::find(&name).is_none() {
                continue;
            }
            let is_literal = is_own && flags & OWN != 0;
            let value = String::from_utf8(if is_literal { value } else { unquoted(flags, value)? })
                .map_err(|_| Error::new(Code::IncorrectData, format!("the value of setting {name} is not UTF-8")))?;
            if is_literal {
                self.own_settings.push((name, literal(&value)));
            } else {
                self.settings.push((name, value));
            }
        }
        Ok(())
    }
}

/// A parameter comes as a quoted literal of its TabSeparated text.
fn parameter(value: Vec<u8>) -> Result<String> {
    if !value.starts_with(b"'") {
        return Ok(parameter_text(value));
    }
    let mut text = Vec::new();
    read_quoted_string(&mut Cursor::whole(&value), &mut text)?;
    Ok(parameter_text(text))
}

/// Flag of a setting without which the query must not run.
const IMPORTANT: u64 = 1;
/// Flag of a user's own setting, whose value is a literal.
const OWN: u64 = 2;
/// Kind of a query that a server asks to answer another.
const SECONDARY: u8 = 2;

/// The text of a setting's value.
fn unquoted(flags: u64, value: Vec<u8>) -> Result<Vec<u8>> {
    if flags & OWN == 0 || !value.starts_with(b"'") {
        return Ok(value);
    }
    let mut text = Vec::new();
    read_quoted_string(&mut Cursor::whole(&value), &mut text)?;
    Ok(text)
}

/// The literal of a value as ClickHouse's `Field::dump` writes it: a text in quotes, a number behind the name of its type. Others stay
/// as they are, and `getSetting` refuses them.
fn literal(dump: &str) -> String {
    match dump.split_once('_') {
        Some(("UInt64" | "Int64", number)) => number.to_string(),
        Some(("Float64", number)) if number.parse::<i128>().is_ok() => format!("{number}."),
        Some(("Float64", number)) => number.to_string(),
        Some(("Bool", value)) => matches!(value, "1" | "true").to_string(),
        _ => dump.to_string(),
    }
}

/// A name that is only shown, and so need not be UTF-8.
async fn any_name(input: &mut dyn Input) -> Result<String> {
    Ok(String::from_utf8_lossy(&read_string(input, MAX_NAME).await?).into_owned())
}

/// Reads what the client says of itself and of why it asks.
async fn client_info(input: &mut dyn Input, revision: u64, q: &mut ClientQuery) -> Result<()> {
    let kind = read_u8(input).await?;
    if kind == 0 {
        return Ok(());
    }
    let initial = (read_utf8(input, MAX_NAME).await?, read_utf8(input, MAX_NAME).await?);
    // initial_address
    read_string(input, MAX_NAME).await?;
    if revision >= 54_449 {
        read_array::<8>(input).await?;
    }
    let interface = read_u8(input).await?;
    match interface {
        1 => {
            q.os_user = any_name(input).await?;
            q.hostname = any_name(input).await?;
            q.client_name = any_name(input).await?;
            let (major, minor) = (read_varint(input).await? as u32, read_varint(input).await? as u32);
            q.version = ClientVersion { revision: read_varint(input).await? as u32, major, minor, patch: 0 };
        }
        2 => {
            read_u8(input).await?;
            q.client_name = any_name(input).await?;
            if revision >= 54_443 {
                read_string(input, MAX_NAME).await?;
            }
            if revision >= 54_447 {
                read_string(input, MAX_NAME).await?;
            }
        }
        _ => {}
    }
    if revision >= 54_060 {
        q.quota_key = any_name(input).await?;
    }
    if revision >= 54_448 {
        read_varint(input).await?;
    }
    if interface == 1 && revision >= 54_401 {
        q.version.patch = read_varint(input).await? as u32;
    }
    if revision >= 54_442 && read_u8(input).await? != 0 {
        let high = u64::from_le_bytes(read_array(input).await?);
        let low = u64::from_le_bytes(read_array(input).await?);
        let span = u64::from_le_bytes(read_array(input).await?);
        // tracestate
        read_string(input, MAX_NAME).await?;
        let flags = read_u8(input).await?;
        q.traceparent = Some(format!("00-{high:016x}{low:016x}-{span:016x}-{flags:02x}"));
    }
    if revision >= 54_453 {
        for _ in 0..3 {
            read_varint(input).await?;
        }
    }
    q.initial = (kind == SECONDARY).then_some(initial);
    Ok(())
}

/// Names, flags and values, up to an empty name.
async fn strings(input: &mut dyn Input) -> Result<Vec<(String, u64, Vec<u8>)>> {
    let mut out = Vec::new();
    loop {
        let name = read_utf8(input, MAX_NAME).await?;
        if name.is_empty() {
            return Ok(out);
        }
        let flags = read_varint(input).await?;
        out.push((name, flags, read_string(input, MAX_TEXT).await?));
        if out.len() > MAX_SETTINGS {
            return Err(Error::new(Code::IncorrectData, "too many settings in one query"));
        }
    }
}

/// Names and values in the binary form of revisions below 54429: how a value is read depends on the setting's type.
async fn binary(input: &mut dyn Input) -> Result<Vec<(String, String)>> {
    let mut out = Vec::new();
    loop {
        let name = read_utf8(input, MAX_NAME).await?;
        if name.is_empty() {
            return Ok(out);
        }
        let value = match settings::kind_of(&name) {
            Some(Kind::UInt | Kind::Bool | Kind::Seconds | Kind::Milliseconds) => read_varint(input).await?.to_string(),
            Some(Kind::Int) => {
                let n = read_varint(input).await?;
                ((n >> 1) as i64 ^ -((n & 1) as i64)).to_string()
            }
            Some(Kind::Float | Kind::Text) => read_utf8(input, MAX_TEXT).await?,
            // The bytes behind an unknown name cannot be skipped.
            None => return Err(settings::unknown(&name)),
        };
        out.push((name, value));
        if out.len() > MAX_SETTINGS {
            return Err(Error::new(Code::IncorrectData, "too many settings in one query"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_setting_of_the_users_own_keeps_its_type() {
        let dumps = ["UInt64_5", "Int64_-5", "Float64_1.5", "Float64_2", "Bool_1", "'UInt64_5'"];
        let mut q = ClientQuery::default();
        q.take_settings(dumps.map(|dump| ("SQL_a".to_string(), OWN, dump.into())).into()).unwrap();
        let literals: Vec<&str> = q.own_settings.iter().map(|(_, literal)| literal.as_str()).collect();
        assert_eq!(literals, ["5", "-5", "1.5", "2.", "true", "'UInt64_5'"]);
    }
}
