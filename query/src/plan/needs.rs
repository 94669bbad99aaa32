//! What a plan asks of how it is run: room for wide rows, and the order of sorted ones.

use super::{Alternative, Join, Pick, Plan, has_array};

/// How wide rows are.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Width {
    #[default]
    Plain,
    /// Groups whose states grow with their rows.
    States,
    /// Arrays, tuples, maps.
    Nested,
    /// FixedStrings of so many bytes in a row that a join repeats, more than [`Width::NARROW`].
    Padded(usize),
}

impl Width {
    /// Bytes of FixedStrings in a row of which a whole batch may be made before it is counted.
    pub const NARROW: usize = 4 << 10;
}

/// Whether DataFusion may drop a sort.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Order {
    Free,
    /// Operators that take one partition see the order of their rows (WITH FILL).
    Kept,
    /// Operators that may work on several at once see it (groupArray over a sorted subquery), or which of equal rows is the first
    /// one (LIMIT BY): the query has one.
    Alone,
}

impl Plan {
    /// How wide the rows are that operators above the scans put together, keep or spill.
    pub fn width(&self) -> Width {
        let wide = |p: &Plan| match p.columns().iter().any(|c| c.ty.is_compound()) {
            true => Width::Nested,
            false => Width::Plain,
        };
        let own = match self {
            Plan::Sort { input, .. }
            | Plan::Distinct { input }
            | Plan::Window { input, .. }
            | Plan::Fold { input, .. } => wide(input),
            Plan::Join { by, .. } => {
                let keys = by.iter().flat_map(Alternative::sides).map(|(key, _)| key.ty.padded_bytes());
                let bytes = keys.chain(self.columns().iter().map(|c| c.ty.padded_bytes())).sum();
                if bytes > Width::NARROW { Width::Padded(bytes) } else { wide(self) }
            }
            Plan::Aggregate { keys, .. } if keys.iter().any(|(c, _)| has_array(&c.ty)) => Width::Nested,
            Plan::Aggregate { keys, aggs, .. } if !keys.is_empty() && aggs.iter().any(|(_, a)| a.resolved.grows()) => {
                Width::States
            }
            _ => Width::Plain,
        };
        self.inputs().map(Plan::width).fold(own, Width::max)
    }
    /// Whether its rows are made of those of an ORDER BY … LIMIT, and come in their order.
    pub(super) fn is_of_first_rows(&self) -> bool {
        match self {
            Plan::Sort { fetch, .. } => fetch.is_some(),
            Plan::Project { input, .. }
            | Plan::Extend { input, .. }
            | Plan::Filter { input, .. }
            | Plan::ArrayJoin { input, .. }
            | Plan::Limit { input, .. }
            | Plan::Cut { input, .. }
            | Plan::LimitBy { input, .. }
            | Plan::Distinct { input } => input.is_of_first_rows(),
            Plan::Window { input, partition, order, .. } => {
                partition.is_empty() && order.is_empty() && input.is_of_first_rows()
            }
            _ => false,
        }
    }
    /// What the sorts without a limit ask for that stand below other operators.
    pub fn inner_sorts(&self) -> Order {
        fn below(plan: &Plan, above: Order) -> Order {
            match plan {
                Plan::Sort { input, fetch, .. } => {
                    let own = if fetch.is_none() { above } else { Order::Free };
                    own.max(below(input, Order::Alone))
                }
                Plan::Project { input, .. } | Plan::Limit { input, .. } | Plan::Totals { input, .. } => {
                    below(input, above)
                }
                Plan::Cut { ends: Some(_), .. } => Order::Alone,
                Plan::Cut { input, .. } | Plan::Fill { input, .. } => below(input, above.max(Order::Kept)),
                Plan::SetOperation { left, right, .. } => {
                    // The order of the right is not the result's, but says which rows an OFFSET leaves there.
                    below(left, above.max(Order::Kept)).max(below(right, Order::Kept))
                }
                Plan::Fold { input, .. } => below(input, Order::Free).max(Order::Kept),
                Plan::Join { kind: Join::Match { pick: Pick::Same, .. }, .. } => Order::Alone,
                other => other.inputs().map(|i| below(i, Order::Alone)).max().unwrap_or(Order::Free),
            }
        }
        below(self, Order::Free)
    }
}
