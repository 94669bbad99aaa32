//! The tables for which OTLP is refused until somebody changes a definition, for probes.
//!
//! Invariant: only the catalog is asked. So anybody may ask at any rate, and the answer changes with the mend, also where no sender
//! is let through to show it.

use super::{DATABASE, TABLES, TableDef};
use olly_types::port::CatalogView;
use olly_types::schema::{Engine, TableRef};
use std::collections::HashSet;

/// The names of those that are detached or do not fit, or whose views lead to a table that is missing.
pub fn blocked_tables(catalog: &dyn CatalogView) -> Vec<&'static str> {
    let is_blocked = |def: &'static TableDef| {
        let own = TableRef { database: DATABASE.into(), name: def.name.into() };
        let takes_rows = def.resolve(catalog).is_ok() || is_made_again(catalog, &own);
        !takes_rows || has_dead_end(catalog, &own)
    };
    TABLES.into_iter().filter(|&def| is_blocked(def)).map(|def| def.name).collect()
}

/// Whether a name is that of a dropped table which the next request brings back.
fn is_made_again(catalog: &dyn CatalogView, table: &TableRef) -> bool {
    let is_default = &*table.database == DATABASE && TABLES.iter().any(|def| def.name == &*table.name);
    is_default && catalog.table(DATABASE, &table.name).is_none() && !catalog.is_detached(DATABASE, &table.name)
}

/// Whether the views of a table, or what their rows come to, name a target that is not there, or is a plain view.
fn has_dead_end(catalog: &dyn CatalogView, table: &TableRef) -> bool {
    let (mut open, mut seen) = (catalog.views_of(&table.database, &table.name), HashSet::new());
    while let Some(next) = open.pop() {
        let Some(target) = next.target().filter(|_| seen.insert(next.id)) else { continue };
        let found = catalog.table(&target.database, &target.name);
        if found.as_ref().map_or_else(|| !is_made_again(catalog, target), |table| table.engine == Engine::View) {
            return true;
        }
        open.extend(found);
        open.extend(catalog.views_of(&target.database, &target.name));
    }
    false
}
