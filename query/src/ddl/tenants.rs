//! What the operator's ALTER and OPTIMIZE mean for the other tenants of a table that OTLP fills or has filled.
//!
//! A scan has the rows of one tenant, and a name means what that tenant has made. So the operator's statement is asked, or carried out,
//! once more in the name of each.
//! Invariant: the operator is told a tenant's number, a view's name and an error's code; no value, and no text of theirs.

use super::dependents::broken_view;
use crate::engine::TenantView;
use crate::engine::tenant::{denied, with_views};
use crate::exec::QueryEnv;
use crate::insert::Completer;
use olly_types::catalog::is_shared_table;
use olly_types::schema::TableSchema;
use olly_types::{Code, Error, Result, TenantId};
use std::sync::Arc;

/// Does what a table's definition means for its rows: for those of who asks, and for the operator then for those of each other tenant.
pub(super) fn for_each_tenant(
    env: &Arc<QueryEnv>,
    table: &TableSchema,
    work: impl Fn(&Arc<QueryEnv>) -> Result<()>,
) -> Result<()> {
    work(env)?;
    // A session's tables are in no database.
    let Some(all) = env.shared.of_all.as_ref().filter(|_| !table.database.is_empty()) else { return Ok(()) };
    let mut failed: Vec<(TenantId, Error)> = Vec::new();
    for tenant in all.snapshots.tenants(table.id).into_iter().filter(|tenant| !tenant.is_operator()) {
        // The rows of one do not keep those of the next beyond their time.
        if let Err(e) = work(&env.of_tenant(TenantView::of(tenant, all), tenant)?) {
            env.cancel.check()?;
            failed.push((tenant, e));
        }
    }
    let Some((_, first)) = failed.first() else { return Ok(()) };
    let tenants: Vec<String> = failed.iter().map(|(tenant, _)| tenant.to_string()).collect();
    let message = format!("It fails for the rows of tenant {}, whose values are not shown", tenants.join(", "));
    Err(Error { code: first.code, class: first.class, message })
}

/// 497 for `what` only the operator may do to a shared table, before the steps ahead of it have changed any rows.
pub(super) fn may(env: &QueryEnv, what: &str, table: &TableSchema) -> Result<()> {
    if env.session.tenant.tenant.is_operator() || !is_shared_table(&table.database, &table.name) {
        return Ok(());
    }
    Err(denied(what, &table.database, &table.name))
}

/// 524 for a definition of a shared table under which the writes or the TTL of another tenant would fail. The operator neither sees
/// their views nor can mend them.
pub(super) fn breaks_nothing(env: &QueryEnv, table: &TableSchema, next: &TableSchema) -> Result<()> {
    let Some(all) = &env.shared.of_all else { return Ok(()) };
    let is_same =
        table.columns == next.columns && table.constraints == next.constraints && table.ttl_text == next.ttl_text;
    if is_same || !is_shared_table(&table.database, &table.name) {
        return Ok(());
    }
    let mut tenants = all.snapshots.tenants(table.id);
    tenants.extend(with_views(&*all.catalog, table));
    for tenant in tenants.into_iter().filter(|tenant| !tenant.is_operator()) {
        let own = env.of_tenant(TenantView::of(tenant, all), tenant)?;
        let forbidden = |why: &str| -> Result<()> {
            env.cancel.check()?;
            let text = format!("Cannot apply ALTER because it breaks the table for tenant {tenant}: {why}");
            Err(Error::new(Code::AlterOfColumnIsForbidden, text))
        };
        let is_complete = |t: &TableSchema| {
            Completer::new(&own, Arc::new(t.clone())).is_ok() && super::ttl::has_meaning(&own, t).is_ok()
        };
        if table.view.is_none() && is_complete(table) && !is_complete(next) {
            return forbidden("a default, a constraint or a TTL looks into a dictionary or a table that it has not");
        }
        if let Some(view) = broken_view(&own, table, next)? {
            return forbidden(&format!("its materialized view {view} needs the columns as they are"));
        }
    }
    Ok(())
}
