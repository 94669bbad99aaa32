//! What all alternatives of an OR ask: rows meet by `k` in `(k AND a) OR (k AND b)` as they do in `k AND (a OR b)`.
//!
//! Invariant: the conditions that come out hold together exactly where those that went in do.

use super::Binder;
use super::join_on::{equality, within};
use crate::expr::{Expr, may_fail};
use crate::typing::are_exact;
use olly_types::Result;
use std::collections::HashSet;

/// The conditions that each alternative of an OR has; none of any other expression.
fn common(e: &Expr) -> Vec<&Expr> {
    let any = e.operands("or");
    let Some((first, others)) = any.split_first().filter(|(_, others)| !others.is_empty()) else { return Vec::new() };
    let mut all = first.operands("and");
    all.retain(|own| own.deterministic());
    for other in others {
        let keys: HashSet<String> = other.operands("and").into_iter().map(Expr::key).collect();
        all.retain(|own| keys.contains(&own.key()));
    }
    all
}

/// Whether it is an equality that means the same as a key of a join, and may be asked of rows that other conditions keep from it.
pub(super) fn is_safe_key(e: &Expr) -> bool {
    matches!(e.call("equals"), Some([a, b]) if are_exact(&a.ty, &b.ty)) && e.deterministic() && !may_fail(e)
}

/// The conditions that AND joins, each OR behind the safe keys that all of its alternatives have.
pub(super) fn with_common_keys(condition: &Expr) -> Vec<&Expr> {
    let mut all = Vec::new();
    for e in condition.operands("and") {
        all.extend(common(e).into_iter().filter(|own| is_safe_key(own)));
        all.push(e);
    }
    all
}

impl Binder<'_> {
    /// The conditions of an ON with what alternatives have in common taken out of them, where that has a key and the rest is about one
    /// table. As in ClickHouse, a row's partner is then the first that meets any of them, not that of the first alternative.
    pub(super) fn factored(&self, conditions: &[Expr], left: &[usize], right: &[usize]) -> Result<Vec<Expr>> {
        let mut all = Vec::new();
        for e in conditions {
            let shared = common(e);
            let taken: HashSet<String> = shared.iter().copied().map(Expr::key).collect();
            let others = |one: &Expr| -> Vec<Expr> {
                one.operands("and").into_iter().filter(|own| !taken.contains(&own.key())).cloned().collect()
            };
            let rest: Vec<Vec<Expr>> = e.operands("or").into_iter().map(others).collect();
            let is_of = |side: &[usize]| rest.iter().flatten().all(|own| within(own, side));
            // An alternative that asks nothing more leaves nothing of the others.
            let is_all = rest.iter().any(Vec::is_empty);
            let has_key = shared.iter().any(|own| equality(own, left, right).is_some());
            if !(has_key && (is_all || is_of(left) || is_of(right))) {
                all.push(e.clone());
                continue;
            }
            all.extend(shared.into_iter().cloned());
            if !is_all {
                let any = rest.into_iter().map(|own| self.connective("and", own)).collect::<Result<Vec<_>>>()?;
                all.push(self.connective("or", any)?);
            }
        }
        Ok(all)
    }
}
