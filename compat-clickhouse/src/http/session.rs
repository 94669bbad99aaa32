//! Sessions by name: settings and database kept between requests, one request at a time.
//!
//! Invariant: at most [`MAX`] sessions, and those that each tenant is sure of; a session is dropped when its time is over and nothing runs in it.

use olly_query::engine::Session;
use olly_types::port::TenantCtx;
use olly_types::{Code, Error, Result, TenantId, limits};
use parking_lot::Mutex;
use std::collections::HashMap;
use std::sync::Arc;
use std::time::Duration;

/// Sessions kept at once.
const MAX: usize = 10_000;
/// Longest id, in bytes: it is kept as long as its session, and held of no budget.
const MAX_ID: usize = 1024;
/// Longest time a session may ask for, in seconds.
const MAX_TIMEOUT: i64 = 3600;
/// How often sessions whose time is over are looked for.
const SWEEP: Duration = Duration::from_secs(1);

type Key = (TenantId, Arc<str>, String);

struct Kept {
    session: Arc<Session>,
    busy: bool,
    /// Seconds since the epoch.
    until: i64,
    timeout: i64,
}

#[derive(Default)]
pub struct Sessions {
    kept: Mutex<HashMap<Key, Kept>>,
}

/// A session in use by a request; given back when dropped.
pub struct InUse {
    pub session: Arc<Session>,
    key: Key,
    service: Arc<crate::service::Service>,
    close: bool,
}

impl Drop for InUse {
    fn drop(&mut self) {
        let now = self.service.now_seconds();
        let mut kept = self.service.sessions.kept.lock();
        if self.close {
            kept.remove(&self.key);
        } else if let Some(k) = kept.get_mut(&self.key) {
            k.busy = false;
            k.until = now + k.timeout;
        }
    }
}

/// Drops sessions whose time is over, for ever: their temporary tables hold memory though nobody asks for them again.
pub async fn sweep(service: &crate::service::Service) {
    loop {
        tokio::time::sleep(SWEEP).await;
        let now = service.now_seconds();
        service.sessions.kept.lock().retain(|_, k| k.busy || k.until >= now);
    }
}

/// Whether the tenant may begin another session.
fn has_place<T>(kept: &HashMap<Key, T>, tenant: TenantId) -> bool {
    limits::has_place(MAX as u64, kept.len(), || kept.keys().filter(|key| key.0 == tenant).count())
}

/// What a request says of its session.
pub struct Wanted {
    pub id: String,
    pub timeout: Option<i64>,
    /// The session must exist.
    pub check: bool,
    /// It ends with this request.
    pub close: bool,
}

/// Takes a session for a request.
///
/// # Errors
/// 373 while another request runs in it, 372 where it must exist and does not, 36 for an id that is too long.
pub fn take(service: &Arc<crate::service::Service>, tenant: &TenantCtx, wanted: Wanted) -> Result<InUse> {
    let now = service.now_seconds();
    let timeout = wanted.timeout.unwrap_or(60);
    if !(0..=MAX_TIMEOUT).contains(&timeout) {
        return Err(Error::new(
            Code::InvalidSessionTimeout,
            format!("Session timeout '{timeout}' is larger than max_session_timeout: {MAX_TIMEOUT}"),
        ));
    }
    if wanted.id.len() > MAX_ID {
        let text = format!("The session_id has {} bytes, at most {MAX_ID} are possible", wanted.id.len());
        return Err(Error::new(Code::BadArguments, text));
    }
    let key = (tenant.tenant, Arc::clone(&tenant.user), wanted.id);
    let mut kept = service.sessions.kept.lock();
    if kept.len() >= MAX || kept.get(&key).is_some_and(|k| !k.busy && k.until < now) {
        kept.retain(|_, k| k.busy || k.until >= now);
    }
    if let Some(k) = kept.get_mut(&key) {
        if k.busy {
            return Err(Error::new(
                Code::SessionIsLocked,
                format!("Session {} is locked by a concurrent client", key.2),
            ));
        }
        k.busy = true;
        k.timeout = timeout;
        let session = Arc::clone(&k.session);
        return Ok(InUse { session, key, service: Arc::clone(service), close: wanted.close });
    }
    if wanted.check {
        return Err(Error::new(Code::SessionNotFound, format!("Session {} not found", key.2)));
    }
    if !has_place(&kept, tenant.tenant) {
        return Err(Error::retry(Code::LimitExceeded, format!("more than {MAX} sessions")));
    }
    let session = Arc::new(Session::new(tenant.clone(), ""));
    kept.insert(key.clone(), Kept { session: Arc::clone(&session), busy: true, until: now + timeout, timeout });
    Ok(InUse { session, key, service: Arc::clone(service), close: wanted.close })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tenant_that_has_all_sessions_shuts_no_other_out() {
        let mut kept: HashMap<Key, ()> = HashMap::new();
        for (tenant, places) in [(TenantId(7), MAX), (TenantId(8), MAX / 10)] {
            kept.extend((1..places).map(|n| ((tenant, Arc::from("user"), n.to_string()), ())));
            assert!(has_place(&kept, tenant));
            kept.insert((tenant, Arc::from("user"), "last".to_string()), ());
            assert!(!has_place(&kept, tenant));
        }
    }
}
