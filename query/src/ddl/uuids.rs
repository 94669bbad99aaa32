//! The UUIDs of new tables and databases.

use crate::exec::QueryEnv;
use olly_types::{Code, Error, Result};
use uuid::Uuid;

/// The one that a statement gives; a random one where it gives none, or zeros.
///
/// # Errors
/// 376 for a text that is none, 57 for one that a table or a database has.
pub(super) fn new_uuid(env: &QueryEnv, given: Option<&[u8]>) -> Result<u128> {
    let Some(id) = wanted(given)? else { return Ok(Uuid::new_v4().as_u128()) };
    let catalog = &env.shared.catalog;
    let is_taken = catalog.databases().iter().any(|d| {
        d.uuid == id || catalog.tables(&d.name).iter().chain(&catalog.detached(&d.name)).any(|t| t.uuid == id)
    });
    if is_taken || env.session.temporaries().iter().any(|rows| rows.schema.uuid == id) {
        return Err(taken(id));
    }
    Ok(id)
}

/// What `UUID '…'` asks for.
pub(super) fn wanted(given: Option<&[u8]>) -> Result<Option<u128>> {
    let Some(text) = given else { return Ok(None) };
    let (high, low) = olly_types::text::uuid_to_halves(&olly_types::text::parse_uuid(text)?);
    Ok(Some((u128::from(high) << 64) | u128::from(low)).filter(|id| *id != 0))
}

pub(super) fn taken(id: u128) -> Error {
    Error::new(Code::TableAlreadyExists, format!("Mapping for table with UUID={} already exists", Uuid::from_u128(id)))
}
