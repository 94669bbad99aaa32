//! Syntax tree of queries: SELECT with its clauses, and the operators between several.

use super::ast::{Expr, FunctionCall, Ident, SettingChange, Span, WindowSpec};

/// `SELECT …`, or several joined by set operators.
#[derive(Debug, Clone, PartialEq)]
pub enum Query {
    Select(Box<Select>),
    /// Left to right; INTERSECT binds tighter and is a chain of its own.
    Set(Box<SetChain>),
}

impl Query {
    /// Its SETTINGS: a UNION has those of its [`SetChain::end`].
    pub fn settings(&self) -> &[SettingChange] {
        match self {
            Query::Select(select) => &select.settings,
            Query::Set(chain) => chain.end().map(Query::settings).unwrap_or_default(),
        }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub struct SetChain {
    pub first: Query,
    /// Either only INTERSECTs, or UNIONs and EXCEPTs.
    pub rest: Vec<(SetOperator, Query)>,
    pub span: Span,
}

impl SetChain {
    /// The last query, if its SETTINGS are those of all: a SELECT, or INTERSECTs that no parenthesis closes.
    pub fn end(&self) -> Option<&Query> {
        let (_, last) = self.rest.last()?;
        let has_own = matches!(last, Query::Set(inner) if !inner.intersects() || inner.span.end != self.span.end);
        (!has_own).then_some(last)
    }

    /// The SELECT whose WITH the later queries see: the first, unless parentheses are around it and another one.
    pub fn leader(&self) -> Option<&Select> {
        match &self.first {
            Query::Select(select) => Some(&**select),
            // A parenthesis would be the beginning of this chain alone.
            Query::Set(inner) if inner.intersects() && inner.span.start == self.span.start => inner.leader(),
            Query::Set(_) => None,
        }
    }

    /// Whether it is one of INTERSECTs, which needs no parentheses in one of UNIONs.
    pub fn intersects(&self) -> bool {
        use SetOperator::*;
        !self.rest.is_empty()
            && self.rest.iter().all(|(op, _)| matches!(op, Intersect | IntersectAll | IntersectDistinct))
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SetOperator {
    /// `UNION` alone: the setting union_default_mode decides.
    Union,
    UnionAll,
    UnionDistinct,
    /// Bare `EXCEPT`: the setting except_default_mode decides (ALL).
    Except,
    ExceptAll,
    ExceptDistinct,
    /// Bare `INTERSECT`: the setting intersect_default_mode decides (ALL).
    Intersect,
    IntersectAll,
    IntersectDistinct,
}

#[derive(Debug, Clone, PartialEq)]
pub enum WithItem {
    /// `name AS [MATERIALIZED] (SELECT …)`, `name(a, b) AS (SELECT …)`
    Cte { name: Ident, columns: Vec<Ident>, query: Query, materialized: bool, span: Span },
    /// `expr AS name`: the name is the expression's alias. Without an alias it has no effect, as in ClickHouse.
    Expr(Expr),
}

#[derive(Debug, Clone, PartialEq, Default)]
pub struct Select {
    pub recursive: bool,
    pub with: Vec<WithItem>,
    /// `DISTINCT`. `DISTINCT ON (a, b)` is `LIMIT 1 BY a, b`.
    pub distinct: bool,
    pub projection: Vec<Expr>,
    pub from: Option<From>,
    pub prewhere: Option<Expr>,
    pub filter: Option<Expr>,
    pub group_by: Option<GroupBy>,
    /// `WITH CUBE` (true) or `WITH ROLLUP` without GROUP BY: there is one group, and no subtotals.
    pub keyless_cube: Option<bool>,
    pub having: Option<Expr>,
    pub windows: Vec<(Ident, WindowSpec)>,
    pub qualify: Option<Expr>,
    pub order_by: Option<OrderBy>,
    pub limit_by: Option<LimitBy>,
    /// `LIMIT n`, `TOP n`, `FETCH FIRST n ROWS`.
    pub limit: Option<Expr>,
    pub offset: Option<Expr>,
    pub with_ties: bool,
    /// With it `limit` is the length of each range.
    pub range: Option<Box<LimitRange>>,
    pub settings: Vec<SettingChange>,
    /// It is of a definition that an earlier build may have stored: some names keep the meanings that they had there.
    pub is_earlier: bool,
    pub span: Span,
}

/// Tables left to right: `first`, then joins and array joins in the order written.
#[derive(Debug, Clone, PartialEq)]
pub struct From {
    pub first: TableExpr,
    pub rest: Vec<FromElement>,
    /// Whether it is a part of a definition that the catalog has, which is spared refusals that came after it was made.
    pub is_stored: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub enum FromElement {
    Join(Box<Join>),
    ArrayJoin(ArrayJoin),
}

#[derive(Debug, Clone, PartialEq)]
pub struct TableExpr {
    pub kind: TableExprKind,
    pub alias: Option<Ident>,
    /// `AS t(a, b)`
    pub column_aliases: Vec<Ident>,
    pub is_final: bool,
    pub sample: Option<Sample>,
    pub span: Span,
}

impl TableExpr {
    /// Without alias, FINAL or SAMPLE.
    pub fn bare(kind: TableExprKind, span: Span) -> TableExpr {
        TableExpr { kind, alias: None, column_aliases: Vec::new(), is_final: false, sample: None, span }
    }
}

impl From {
    pub fn only(first: TableExpr) -> From {
        From { first, rest: Vec::new(), is_stored: false }
    }

    /// The first table and those that are joined to it, in the order written.
    pub fn tables(&self) -> impl Iterator<Item = &TableExpr> {
        let joined = self.rest.iter().filter_map(|element| match element {
            FromElement::Join(join) => Some(&join.table),
            FromElement::ArrayJoin(_) => None,
        });
        std::iter::once(&self.first).chain(joined)
    }
}

impl Select {
    /// Whether it sees the CTEs of the [`SetChain::leader`] before it. Views of earlier builds may rely on them beside a WITH too.
    pub fn takes_ctes(&self) -> bool {
        self.with.is_empty() || self.is_earlier
    }

    /// `SELECT * FROM from`
    pub fn all_of(from: From, span: Span) -> Box<Select> {
        Box::new(Select { projection: vec![Expr::asterisk(span)], from: Some(from), span, ..Select::default() })
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum TableExprKind {
    Table(TableName),
    Function(FunctionCall),
    Subquery(Query),
}

/// `[db.]name`
#[derive(Debug, Clone, PartialEq)]
pub struct TableName {
    pub database: Option<Ident>,
    pub name: Ident,
}

/// `SAMPLE ratio [OFFSET ratio]`; a ratio is `0.1` or `1/10`, a number above 1 means rows.
#[derive(Debug, Clone, PartialEq)]
pub struct Sample {
    pub ratio: SampleRatio,
    pub offset: Option<SampleRatio>,
}

/// As written: the texts of two numbers.
#[derive(Debug, Clone, PartialEq)]
pub struct SampleRatio {
    pub numerator: String,
    pub denominator: Option<String>,
}

impl SampleRatio {
    /// Its numerator and its denominator as whole numbers, not reduced; None where they are too large, or it is no number.
    pub fn fraction(&self) -> Option<(u128, u128)> {
        let (over, under) = fraction_of(&self.numerator)?;
        let (by_over, by_under) = self.denominator.as_deref().map_or(Some((1, 1)), fraction_of)?;
        Some((over.checked_mul(by_under)?, under.checked_mul(by_over).filter(|under| *under > 0)?))
    }
}

/// The same of one number's text: `0.1`, `1e-3`.
fn fraction_of(text: &str) -> Option<(u128, u128)> {
    let (digits, exponent) = match text.split_once(['e', 'E']) {
        Some((digits, exponent)) => (digits, exponent.parse::<i32>().ok()?),
        None => (text, 0),
    };
    let (whole, fraction) = digits.split_once('.').unwrap_or((digits, ""));
    let digits: u128 = format!("{whole}{fraction}").parse().ok()?;
    let exponent = exponent.checked_sub(i32::try_from(fraction.len()).ok()?)?;
    let power = 10u128.checked_pow(exponent.unsigned_abs())?;
    Some(if exponent < 0 { (digits, power) } else { (digits.checked_mul(power)?, 1) })
}

#[derive(Debug, Clone, PartialEq)]
pub struct Join {
    pub global: bool,
    pub kind: JoinKind,
    pub strictness: Option<JoinStrictness>,
    pub table: TableExpr,
    pub constraint: JoinConstraint,
    pub span: Span,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JoinKind {
    Inner,
    Left,
    Right,
    Full,
    Cross,
    /// `a, b`
    Comma,
    Paste,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum JoinStrictness {
    Any,
    All,
    Semi,
    Anti,
    Asof,
}

#[derive(Debug, Clone, PartialEq)]
pub enum JoinConstraint {
    None,
    On(Expr),
    Using(Vec<Expr>),
    /// On all columns that both sides have.
    Natural,
}

#[derive(Debug, Clone, PartialEq)]
pub struct ArrayJoin {
    pub left: bool,
    pub exprs: Vec<Expr>,
    pub span: Span,
}

#[derive(Debug, Clone, PartialEq)]
pub struct GroupBy {
    pub kind: GroupByKind,
    pub with_totals: bool,
}

#[derive(Debug, Clone, PartialEq)]
pub enum GroupByKind {
    /// `GROUP BY ALL`
    All,
    /// Empty only for a bare `WITH TOTALS`.
    Keys(Vec<Expr>),
    /// `ROLLUP(…)` or `… WITH ROLLUP`; without keys of `GROUP BY ALL`, as is a CUBE.
    Rollup(Vec<Expr>),
    Cube(Vec<Expr>),
    GroupingSets(Vec<Vec<Expr>>),
}

#[derive(Debug, Clone, PartialEq)]
pub enum OrderBy {
    /// `ORDER BY ALL [DESC] [NULLS …]`
    All {
        descending: bool,
        nulls: Option<NullsOrder>,
    },
    Items {
        items: Vec<OrderItem>,
        interpolate: Option<Vec<Interpolate>>,
    },
}

#[derive(Debug, Clone, PartialEq)]
pub struct OrderItem {
    pub expr: Expr,
    pub descending: bool,
    pub nulls: Option<NullsOrder>,
    pub collate: Option<Vec<u8>>,
    pub fill: Option<Fill>,
    /// It is of a text of the catalog.
    pub is_stored: bool,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NullsOrder {
    First,
    Last,
}

/// `WITH FILL [FROM a] [TO b] [STEP c] [STALENESS d]`
#[derive(Debug, Clone, PartialEq, Default)]
pub struct Fill {
    pub from: Option<Expr>,
    pub to: Option<Expr>,
    pub step: Option<Expr>,
    pub staleness: Option<Expr>,
}

/// `INTERPOLATE (column [AS expr])`
#[derive(Debug, Clone, PartialEq)]
pub struct Interpolate {
    pub column: Ident,
    pub expr: Option<Expr>,
}

/// `LIMIT [offset,] n BY exprs`
#[derive(Debug, Clone, PartialEq)]
pub struct LimitBy {
    pub limit: Expr,
    pub offset: Option<Expr>,
    /// `None`: `LIMIT n BY ALL`.
    pub by: Option<Vec<Expr>>,
}

/// `LIMIT [n] [AFTER condition [ALL]] [UNTIL condition]`, with one of the two at least.
#[derive(Debug, Clone, PartialEq)]
pub struct LimitRange {
    pub after: Option<Expr>,
    pub all: bool,
    pub until: Option<Expr>,
}
