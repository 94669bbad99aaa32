//! SYSTEM: merges that stop, dictionaries that are loaded anew, and the many commands for which there is nothing to do.

use super::{dictionary, mutate};
use crate::bind::table::find_table;
use crate::engine::Shared;
use crate::engine::execute::{Outcome, readonly};
use crate::exec::QueryEnv;
use crate::sql::ast;
use olly_types::port::Merges;
use olly_types::schema::Engine;
use olly_types::{Code, Error, Result};
use std::sync::Arc;

/// Stops or starts the merges of all tables that the user may change, detached ones too. The operator's are those of all tenants: it is
/// who keeps their rows from a wrong clock.
fn stop_all(env: &QueryEnv, which: Merges, stops: bool) {
    let Shared { catalog, proposer, .. } = &**env.shared.of_all.as_ref().unwrap_or(&env.shared);
    for table in catalog.all_with_detached().iter().filter(|table| mutate::takes_mutations(table).is_ok()) {
        // A tenant is denied those that it shares.
        let _ = proposer.stop_merges(table.id, which, stops);
    }
}

/// Commands that are true as soon as they are asked for; all others are refused.
pub(super) fn system(env: &Arc<QueryEnv>, s: &ast::System) -> Result<Outcome> {
    if let Err(refused) = readonly(env, "SYSTEM query") {
        // Without a name these mean the tables that the user may change: none.
        let of_all = s.target.is_none()
            && matches!(s.command.as_str(), "STOP MERGES" | "START MERGES" | "STOP TTL MERGES" | "START TTL MERGES");
        return if of_all { Ok(Outcome::Done) } else { Err(refused) };
    }
    let database = s.target.as_ref().and_then(|t| t.database.as_ref()).map(|d| d.value.as_str());
    let table = || match &s.target {
        Some(name) => find_table(env, database, &name.name.value).map(Some),
        None => Ok(None),
    };
    // As in ClickHouse, a table that is not there has nothing to stop or start; its database must be there.
    let if_there = || match table() {
        Err(e) if e.code == Code::UnknownTable => Ok(None),
        found => found,
    };
    match s.command.as_str() {
        "SYNC REPLICA" if s.if_exists && table().is_err() => Ok(Outcome::Done),
        // Logs are in memory and always up to date.
        "FLUSH LOGS" => Ok(Outcome::Done),
        // An INSERT is answered when its rows are on a quorum and seen by queries, in every mode.
        "SYNC REPLICA"
        | "RESTART REPLICA"
        | "FLUSH DISTRIBUTED"
        | "FLUSH ASYNC INSERT QUEUE"
        | "SYNC DATABASE REPLICA" => {
            if s.command != "SYNC DATABASE REPLICA" {
                let table = table()?;
                let replicas = s.command.ends_with(" REPLICA");
                if let Some(t) = table.filter(|t| replicas && !t.engine.is_replicated()) {
                    let text = format!("Table {}.{} is not replicated", t.database, t.name);
                    return Err(Error::new(Code::BadArguments, text));
                }
            }
            Ok(Outcome::Done)
        }
        // Those that fold rows or take expired ones. The store's own go on.
        "STOP MERGES" | "START MERGES" | "STOP TTL MERGES" | "START TTL MERGES" => {
            let which = if s.command.contains(" TTL ") { Merges::OfTtl } else { Merges::All };
            let stops = s.command.starts_with("STOP ");
            if s.target.is_none() {
                stop_all(env, which, stops);
            } else if let Some(own) = if_there()?.and_then(|named| mutate::changeable(env, &named).ok()) {
                env.shared.proposer.stop_merges(own.id, which, stops)?;
            }
            Ok(Outcome::Done)
        }
        // There are none: tables have one place each, and no node fetches parts of another.
        "STOP MOVES"
        | "START MOVES"
        | "STOP FETCHES"
        | "START FETCHES"
        | "STOP REPLICATED SENDS"
        | "START REPLICATED SENDS"
        | "STOP REPLICATION QUEUES"
        | "START REPLICATION QUEUES"
        | "STOP PULLING REPLICATION LOG"
        | "START PULLING REPLICATION LOG"
        | "STOP DISTRIBUTED SENDS"
        | "START DISTRIBUTED SENDS"
        | "STOP CLEANUP"
        | "START CLEANUP" => if_there().map(|_| Outcome::Done),
        "WAIT LOADING PARTS"
        | "LOAD PRIMARY KEY"
        | "UNLOAD PRIMARY KEY"
        | "PREWARM MARK CACHE"
        | "PREWARM PRIMARY INDEX CACHE" => table().map(|_| Outcome::Done),
        "RESTART REPLICAS" | "RELOAD ASYNCHRONOUS METRICS" => Ok(Outcome::Done),
        // There are no executable functions and no cache of remote files, and unused memory is given back at once.
        "RELOAD FUNCTIONS" | "SYNC FILE CACHE" | "JEMALLOC PURGE" => Ok(Outcome::Done),
        // There are no refreshable views, dictionaries of regions, points of failure or counters of coverage.
        "STOP VIEWS"
        | "START VIEWS"
        | "RELOAD EMBEDDED DICTIONARIES"
        | "DISABLE FAILPOINT"
        | "STOP THREAD FUZZER"
        | "START THREAD FUZZER"
        | "RESET COVERAGE" => Ok(Outcome::Done),
        "UNLOAD DICTIONARIES" => {
            env.shared.dictionaries.forget_all(env.session.tenant.tenant);
            Ok(Outcome::Done)
        }
        "RELOAD DICTIONARIES" => {
            let mut loaded = env.shared.catalog.all_tables();
            loaded.retain(|t| env.shared.dictionaries.status(env.session.tenant.tenant, t.id).loaded.is_some());
            dictionary::reload(env, &loaded)
        }
        "RELOAD DICTIONARY" | "UNLOAD DICTIONARY" => {
            let name = s.target.as_ref().map(|t| t.name.value.as_str()).unwrap_or_default();
            let found = find_table(env, database, name).ok().filter(|t| t.engine == Engine::Dictionary);
            let found =
                found.ok_or_else(|| Error::new(Code::BadArguments, format!("Dictionary (`{name}`) not found")))?;
            if s.command == "RELOAD DICTIONARY" {
                return dictionary::reload(env, &[found]);
            }
            env.shared.dictionaries.forget(env.session.tenant.tenant, found.id);
            Ok(Outcome::Done)
        }
        // No answer depends on one.
        "DROP TEXT INDEX CACHES" | "CLEAR TEXT INDEX CACHES" => Ok(Outcome::Done),
        cache if (cache.starts_with("DROP ") || cache.starts_with("CLEAR ")) && cache.ends_with(" CACHE") => {
            Ok(Outcome::Done)
        }
        other => Err(Error::unsupported(format!("SYSTEM {other}"))),
    }
}
