//! The granules in which a column has its least and its greatest value, by what parts note of each.
//!
//! Invariant: a granule is left out only for another whose rows are all the tenant's, and whose bounds are values that it has: those
//! of whole numbers and times are, those of texts are cut.

use super::prune;
use crate::part::reader::PartReader;
use olly_types::{ColumnDef, TenantId};
use std::sync::Arc;

/// One granule for either end, and all of which nothing is known; each by the place of its part and its own.
pub(super) fn granules(parts: &[Arc<PartReader>], tenant: TenantId, def: &ColumnDef) -> Vec<(usize, usize)> {
    let mut wanted = Vec::new();
    let mut least: Option<(i128, (usize, usize))> = None;
    let mut greatest = least;
    for (place, part) in parts.iter().enumerate() {
        let own = part.footer.tenant_rows(tenant);
        let column = part.footer.column(def.id).filter(|column| column.ty == def.ty);
        for granule in 0..part.footer.granules.len() {
            let (rows, at) = (part.granule_rows(granule), (place, granule));
            let column = column.filter(|_| own.start <= rows.start && rows.end <= own.end);
            let range = column.and_then(|column| prune::range(column, granule).ok().flatten());
            let Some((min, max)) = range.and_then(|(min, max)| min.as_i128().zip(max.as_i128())) else {
                wanted.push(at);
                continue;
            };
            least = least.filter(|(known, _)| *known <= min).or(Some((min, at)));
            greatest = greatest.filter(|(known, _)| *known >= max).or(Some((max, at)));
        }
    }
    wanted.extend(least.into_iter().chain(greatest).map(|(_, at)| at));
    wanted
}
