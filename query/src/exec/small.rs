//! Queries over few rows run in one partition: nothing is gained by several, and rows keep the order in which they were read, as in
//! ClickHouse, whoever sees it (a result without ORDER BY, groupArray, any, DISTINCT, LIMIT).

use super::QueryEnv;
use crate::plan::Plan;

/// Rows that one partition reads, unless a setting names another number.
const SMALL: u64 = 100_000;

/// Up to how many rows are few. More get the plans of large tables, which tests thereby have for small ones too.
pub(crate) fn few_rows(env: &QueryEnv) -> u64 {
    env.settings.u64_or("merge_tree_min_rows_for_concurrent_read", SMALL).unwrap_or(SMALL)
}

/// Whether a plan reads so few rows.
pub fn is_small(env: &QueryEnv, plan: &Plan) -> bool {
    read(env, plan, true).is_some_and(|rows| rows <= few_rows(env))
}

/// Whether a plan reads so few rows, or ends with a LIMIT of so few.
pub(crate) fn gives_few(env: &QueryEnv, plan: &Plan) -> bool {
    match plan {
        Plan::Limit { fetch: Some(rows), .. } if *rows as u64 <= few_rows(env) => true,
        Plan::Filter { input, .. } | Plan::Project { input, .. } | Plan::Extend { input, .. } => gives_few(env, input),
        _ => is_small(env, plan),
    }
}

/// How many rows a plan reads at most (of files: about), where that is known. `limited`: of what has no known end, as many as its limit takes.
pub(super) fn read(env: &QueryEnv, plan: &Plan, limited: bool) -> Option<u64> {
    match plan {
        Plan::One => Some(1),
        Plan::Values { rows, .. } => Some(*rows as u64),
        Plan::Batches { rows, .. } => rows.count(),
        Plan::System(_) | Plan::Random { .. } => None,
        Plan::Numbers { series, .. } => series.count,
        Plan::Scan(scan) => {
            let table = scan.borrow().snapshot.schema().id;
            env.shared.snapshots.totals(env.session.tenant.tenant, table).map(|(rows, _)| rows)
        }
        Plan::Limit { input, fetch, .. } => read(env, input, limited).or(fetch.filter(|_| limited).map(|n| n as u64)),
        other => other.inputs().try_fold(0u64, |sum, input| sum.checked_add(read(env, input, limited)?)),
    }
}
