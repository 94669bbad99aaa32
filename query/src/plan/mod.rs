//! The bound query: a small logical plan over columns with unique numbers, lowered to DataFusion by [`lower`].
//!
//! Invariant: a column number is given out once per query, and its type never changes on the way up.

mod ahead;
mod alternative;
mod batches;
pub mod codec;
pub mod cut;
mod join;
mod late;
pub mod lower;
mod lower_groups;
mod lower_rows;
mod needs;
mod nodes;
pub(crate) mod packed;
mod parts;
mod searches;
mod shared;
mod text_numbers;
pub mod udaf;
pub mod udf;
mod unordered_folds;
mod unread_windows;

use crate::agg::combinator::Resolved;
use crate::engine::Settings;
use crate::engine::size_limits::SizeLimit;
use crate::exec::extremes::Seen;
use crate::exec::fill_row::FillColumn;
use crate::exec::fold::Stay;
use crate::exec::limits::Counted;
use crate::exec::most_partitions::MostPartitions;
use crate::exec::numbers::Series;
use crate::exec::random_rows::RandomRows;
use crate::exec::set_operation::SetOperation;
use crate::exec::system_rows::Unmade;
use crate::exec::totals::{Sums, Totals};
use crate::expr::Expr;
use crate::window::Frame;
use arrow::array::ArrayRef;
use cut::{Cut, Ends};
use olly_types::port::{Access, ScanColumn, TableSnapshot};
use olly_types::{ColumnId, Type};
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::Arc;

pub use alternative::{Alternative, no_keys};
pub use batches::{Batches, Made, NextBatch};
pub use needs::{Order, Width};

/// Conditions that one filter may have side by side. DataFusion's AND has two operands, so each is a level of whatever reads or copies it.
pub(crate) const MOST_CONDITIONS: usize = 1_000;

/// Number of a column within a query.
pub type ColId = usize;

/// A column of a plan's output.
#[derive(Clone, Debug)]
pub struct Col {
    pub id: ColId,
    pub ty: Type,
}

impl Col {
    /// The expression that reads it.
    pub fn expr(&self) -> Expr {
        Expr::column(self.id, self.ty.clone())
    }
}

/// Name of a column in the DataFusion plan.
pub fn column_name(id: ColId) -> String {
    format!("c{id}")
}

/// Reading one table of the store. Columns are asked for while binding.
#[derive(Clone)]
pub struct Scan {
    pub snapshot: Arc<dyn TableSnapshot>,
    pub database: Arc<str>,
    pub table: Arc<str>,
    pub columns: Vec<(ColId, ScanColumn, Type)>,
    /// Its rows are looked up, as those of a table of engine Set or Join: no limit of the query counts them.
    pub is_lookup: bool,
    /// It is one of the tables of `merge()` or of a Merge table.
    pub is_merged: bool,
    /// Only the first rows in the order of its key are wanted, or the extremes of that: ClickHouse reads little else.
    pub is_cut_by_key: bool,
    pub most_partitions: Option<MostPartitions>,
    /// Of the query that reads it, for their limits.
    pub settings: Rc<Settings>,
}

impl Scan {
    /// The number of a column in some access; `fresh` gives a new one.
    pub fn column(&mut self, column: ColumnId, access: Access, ty: &Type, fresh: impl FnOnce() -> ColId) -> ColId {
        let wanted = ScanColumn { column, access };
        if let Some((id, _, _)) = self.columns.iter().find(|(_, c, _)| *c == wanted) {
            return *id;
        }
        let id = fresh();
        self.columns.push((id, wanted, ty.clone()));
        id
    }
}

/// A call of an aggregate.
#[derive(Clone)]
pub struct AggCall {
    pub resolved: Arc<Resolved>,
    pub args: Vec<Expr>,
}

#[derive(Clone)]
pub struct SortKey {
    pub expr: Expr,
    pub descending: bool,
    pub nulls_first: bool,
}

/// What is counted of an aggregation that a query has written.
#[derive(Clone, Copy)]
pub struct Written {
    /// `max_rows_to_group_by`
    pub most: Option<SizeLimit>,
    /// To ClickHouse each of its sets of keys is an aggregation of its own: GROUPING SETS.
    pub is_by_sets: bool,
}

/// ROLLUP, CUBE, GROUPING SETS.
#[derive(Clone)]
pub struct GroupingSets {
    /// Places of keys, which come in the order of the sets in which they stand first.
    pub sets: Vec<Vec<usize>>,
    /// A column with a bit for each key, the last key's the lowest: 1 where the group's set is without it.
    pub id: ColId,
    /// There are no groups of no rows (ROLLUP, CUBE); otherwise the set without keys has one.
    pub of_rows: bool,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Join {
    Inner,
    Left,
    Full,
    Cross,
    /// Rows of the left without a partner.
    Anti,
    /// A row of the left has one partner at most.
    Match {
        pick: Pick,
        /// Rows without a partner stay.
        outer: bool,
    },
}

impl Join {
    /// Whether rows of the left without a partner are given.
    pub fn keeps_left(self) -> bool {
        matches!(self, Join::Left | Join::Full | Join::Anti | Join::Match { outer: true, .. })
    }

    /// For the left and the right side: whether without some of its rows only those rows are missing that are made of them.
    pub fn is_rowwise(self) -> [bool; 2] {
        match self {
            Join::Inner | Join::Cross => [true, true],
            Join::Full | Join::Match { pick: Pick::Once | Pick::Same, .. } => [false, false],
            Join::Left | Join::Anti | Join::Match { .. } => [true, false],
        }
    }
}

/// Which of the rows of the right that meet a join's conditions a row of the left gets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Pick {
    First,
    /// The first, which no other row gets.
    Once,
    /// The one that is closest by [`Alternative::compared`]: ASOF.
    Closest,
    /// The one in the same place: PASTE.
    Same,
}

/// How a value of the left compares with one of the right.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Comparison {
    Less,
    LessOrEquals,
    Greater,
    GreaterOrEquals,
}

impl Comparison {
    /// That of the function of this name.
    pub fn named(function: &str) -> Option<Comparison> {
        [Self::Less, Self::LessOrEquals, Self::Greater, Self::GreaterOrEquals]
            .into_iter()
            .find(|c| c.name() == function)
    }
    pub fn name(self) -> &'static str {
        match self {
            Self::Less => "less",
            Self::LessOrEquals => "lessOrEquals",
            Self::Greater => "greater",
            Self::GreaterOrEquals => "greaterOrEquals",
        }
    }
    pub fn is_less(self) -> bool {
        matches!(self, Self::Less | Self::LessOrEquals)
    }
    /// The same with its sides exchanged.
    #[must_use]
    pub fn turned(self) -> Comparison {
        match self {
            Self::Less => Self::Greater,
            Self::LessOrEquals => Self::GreaterOrEquals,
            Self::Greater => Self::Less,
            Self::GreaterOrEquals => Self::LessOrEquals,
        }
    }
    /// What holds where this one is false, NaN aside.
    #[must_use]
    pub fn opposite(self) -> Comparison {
        match self {
            Self::Less => Self::GreaterOrEquals,
            Self::LessOrEquals => Self::Greater,
            Self::Greater => Self::LessOrEquals,
            Self::GreaterOrEquals => Self::Less,
        }
    }
}

/// An inequality between the sides of a join: of expressions, or of columns by their names or places.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Inequality<T> {
    pub left: T,
    pub order: Comparison,
    pub right: T,
}

/// Columns of a join that hold NULL where a row has no partner, each with the one that holds the type's default there. They are
/// asked for while binding.
pub type Nulls = Rc<RefCell<Vec<(Col, ColId)>>>;

/// What ARRAY JOIN makes of rows with arrays of these lengths.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct Lengths {
    /// An empty array is one of a default: LEFT ARRAY JOIN.
    pub left: bool,
    /// Defaults follow the items of the shorter arrays; else all of a row are equally long.
    pub unaligned: bool,
    /// Items that an earlier row had may be left out: only the distinct ones are wanted, of one array.
    pub firsts: bool,
}

/// Whether values of the type may be long for an array or a map in them.
pub fn has_array(ty: &Type) -> bool {
    match ty {
        Type::Array(_) | Type::Map(..) => true,
        Type::Nullable(t) => has_array(t),
        Type::Tuple(elements) => elements.iter().any(|(_, t)| has_array(t)),
        _ => false,
    }
}

/// How rows of equal keys are told apart, and which of them stay.
#[derive(Clone)]
pub struct Fold {
    pub keys: Vec<Expr>,
    /// Of two rows of a key the later one has the greater of these.
    pub order: Vec<Expr>,
    /// 1 of a row, -1 of one that cancels it.
    pub sign: Option<ColId>,
    /// Rows of a key are folded only as long as one after the other has the same value here.
    pub runs_of: Option<ColId>,
    /// A row and the one that cancels it go only where both have the same value here, a String.
    pub pairs_of: Option<ColId>,
    pub stay: Stay,
}

/// Operators.
#[derive(Clone)]
pub enum Plan {
    /// One row without columns.
    One,
    /// A column of UInt64.
    Numbers {
        id: ColId,
        series: Series,
        /// As [`Scan::settings`].
        settings: Rc<Settings>,
    },
    /// `generateRandom`
    Random {
        rows: RandomRows,
        /// As [`Scan::settings`].
        settings: Rc<Settings>,
    },
    /// Rows in memory.
    Values {
        columns: Vec<Col>,
        arrays: Vec<ArrayRef>,
        rows: usize,
        counted: Counted,
    },
    Batches {
        columns: Vec<Col>,
        rows: Arc<dyn Batches>,
        counted: Counted,
    },
    /// Becomes [`Plan::Values`] before the plan is lowered.
    System(Rc<Unmade>),
    Scan(Rc<RefCell<Scan>>),
    Filter {
        input: Box<Plan>,
        predicate: Expr,
    },
    /// Exactly these columns.
    Project {
        input: Box<Plan>,
        exprs: Vec<(Col, Expr)>,
    },
    /// All columns of the input, and these.
    Extend {
        input: Box<Plan>,
        exprs: Vec<(Col, Expr)>,
    },
    /// One row for each item of the arrays, which is in their columns; the others repeat.
    ArrayJoin {
        input: Box<Plan>,
        arrays: Vec<(Col, Expr)>,
        lengths: Lengths,
    },
    Aggregate {
        input: Box<Plan>,
        keys: Vec<(Col, Expr)>,
        aggs: Vec<(Col, AggCall)>,
        /// GROUP BY of several sets of the keys.
        sets: Option<GroupingSets>,
        /// The state of each aggregate as text, where they are merged further up.
        states: Vec<Col>,
        /// None for one that no query has written, as that of FINAL.
        written: Option<Written>,
    },
    /// WITH TOTALS: passes groups on, whose states it merges.
    Totals {
        input: Box<Plan>,
        sums: Arc<Sums>,
        states: Vec<ColId>,
        /// What tells the groups of all keys from those of fewer (see [`GroupingSets::id`]).
        sets: Option<ColId>,
    },
    Distinct {
        input: Box<Plan>,
    },
    Sort {
        input: Box<Plan>,
        keys: Vec<SortKey>,
        fetch: Option<usize>,
        /// By ORDER BY. The limits of sorts hold for no others: ClickHouse has those rows in order without one.
        is_written: bool,
    },
    Limit {
        input: Box<Plan>,
        skip: usize,
        fetch: Option<usize>,
    },
    /// ORDER BY … WITH FILL.
    Fill {
        input: Box<Plan>,
        /// Keys of ORDER BY before the first column that is filled.
        prefix: Vec<SortKey>,
        /// Columns that these are made of: rows that are made have the values of their prefix there.
        copied: Vec<ColId>,
        columns: Vec<(ColId, FillColumn)>,
        /// INTERPOLATE: columns, each with its value over the columns of the row before.
        interpolate: Vec<(ColId, Expr)>,
    },
    /// Limits that are more than two numbers (see [`crate::exec::limit`]).
    Cut {
        input: Box<Plan>,
        cut: Cut,
        /// WITH TIES: by these keys, of which the input is sorted.
        ties: Option<Vec<SortKey>>,
        /// The limit is the length of each range between these.
        ends: Option<Ends>,
        /// The rows behind the last one are read too: somebody counts them.
        to_end: bool,
        /// Takes the extremes of the rows that come.
        seen: Option<Arc<Seen>>,
    },
    /// The limit holds for each distinct value of the keys.
    LimitBy {
        input: Box<Plan>,
        keys: Vec<Expr>,
        cut: Cut,
    },
    /// Of the rows of each key, those that merges leave: FINAL.
    Fold {
        input: Box<Plan>,
        fold: Fold,
    },
    /// Both give columns of the same types; those of the left one go on.
    SetOperation {
        left: Box<Plan>,
        right: Box<Plan>,
        what: SetOperation,
    },
    /// The rows with columns of functions over one window. They come out in its order.
    Window {
        input: Box<Plan>,
        partition: Vec<Expr>,
        order: Vec<SortKey>,
        calls: Vec<(Col, AggCall, Frame)>,
    },
    Join {
        left: Box<Plan>,
        right: Box<Plan>,
        kind: Join,
        /// Rows meet by any of these: one, unless the condition is an OR. That of a cross join has no keys.
        by: Vec<Alternative>,
        nulls: Nulls,
    },
    /// All inputs give these columns, in order.
    Union {
        inputs: Vec<Plan>,
        columns: Vec<Col>,
    },
}

impl Plan {
    /// Its rows in an order that no query has written, such as that in which FINAL sees them.
    pub fn in_order(self, keys: Vec<SortKey>) -> Plan {
        Plan::Sort { input: self.into(), keys, fetch: None, is_written: false }
    }

    /// Columns of the output.
    pub fn columns(&self) -> Vec<Col> {
        match self {
            Plan::One => Vec::new(),
            Plan::Numbers { id, .. } => vec![Col { id: *id, ty: Type::UInt64 }],
            Plan::Values { columns, .. } | Plan::Batches { columns, .. } => columns.clone(),
            Plan::Random { rows, .. } => rows.columns.iter().map(|c| c.column.clone()).collect(),
            Plan::System(table) => table.columns.clone(),
            Plan::Scan(scan) => {
                scan.borrow().columns.iter().map(|(id, _, ty)| Col { id: *id, ty: ty.clone() }).collect()
            }
            Plan::Filter { input, .. }
            | Plan::Distinct { input }
            | Plan::Sort { input, .. }
            | Plan::LimitBy { input, .. }
            | Plan::Cut { input, .. }
            | Plan::Fill { input, .. }
            | Plan::Totals { input, .. }
            | Plan::Fold { input, .. }
            | Plan::SetOperation { left: input, .. }
            | Plan::Limit { input, .. } => input.columns(),
            Plan::Project { exprs, .. } => exprs.iter().map(|(c, _)| c.clone()).collect(),
            Plan::ArrayJoin { input, arrays: exprs, .. } | Plan::Extend { input, exprs } => {
                let mut out = input.columns();
                out.extend(exprs.iter().map(|(c, _)| c.clone()));
                out
            }
            Plan::Aggregate { keys, aggs, sets, states, .. } => {
                let id = sets.iter().map(|s| Col { id: s.id, ty: Type::UInt64 });
                let columns = keys.iter().map(|(c, _)| c).chain(aggs.iter().map(|(c, _)| c));
                columns.chain(states).cloned().chain(id).collect()
            }
            Plan::Window { input, calls, .. } => {
                let mut out = input.columns();
                out.extend(calls.iter().map(|(c, _, _)| c.clone()));
                out
            }
            Plan::Join { left, right, nulls, .. } => {
                let mut out = left.columns();
                out.extend(right.columns());
                out.extend(nulls.borrow().iter().map(|(c, _)| c.clone()));
                out
            }
            Plan::Union { columns, .. } => columns.clone(),
        }
    }
}

/// A bound query: its plan, and the names and order of its result.
pub struct Bound {
    pub plan: Plan,
    pub columns: Vec<Output>,
    /// WITH TOTALS, here or in a subquery whose rows these are.
    pub totals: Option<Totals>,
}

/// A column of a result.
#[derive(Clone, Debug)]
pub struct Output {
    pub id: ColId,
    pub name: String,
    pub ty: Type,
}

impl Output {
    /// The expression that reads it.
    pub fn expr(&self) -> Expr {
        Expr::column(self.id, self.ty.clone())
    }
}
