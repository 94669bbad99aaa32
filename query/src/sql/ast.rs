//! The syntax tree of ClickHouse's SQL dialect.
//!
//! Operators are function calls under the names ClickHouse's parser gives them (`a + b` is `plus(a, b)`), with [`CallForm`]
//! telling how they were written. What ClickHouse's parser rewrites is rewritten here in the same way, so that names of
//! result columns come out equal: `count(DISTINCT x)` is `countDistinct(x)`, `f(x) FILTER (WHERE c)` is `fIf(x, c)`,
//! `CASE WHEN` is `multiIf`, `1::UInt8` is `CAST('1', 'UInt8')`, a tuple or array of literals is one literal.
//! Invariant: no expression is deeper than the parser's limit, so recursion over a tree is bounded.

pub use super::ast_ddl::*;
pub use super::ast_dictionary::*;
pub use super::ast_query::*;
pub use super::ast_statement::*;

/// A byte range of the query text. Spans never take part in comparing trees.
#[derive(Debug, Clone, Copy, Default)]
pub struct Span {
    pub start: u32,
    pub end: u32,
}

impl PartialEq for Span {
    fn eq(&self, _: &Span) -> bool {
        true
    }
}

impl Span {
    pub fn new(start: usize, end: usize) -> Span {
        Span { start: start.min(u32::MAX as usize) as u32, end: end.min(u32::MAX as usize) as u32 }
    }

    /// The smallest span that holds both.
    pub fn to(self, other: Span) -> Span {
        Span { start: self.start.min(other.start), end: self.end.max(other.end) }
    }

    /// The text of the span; empty if `sql` is not the text that was parsed.
    pub fn text<'a>(&self, sql: &'a [u8]) -> &'a [u8] {
        sql.get(self.start as usize..self.end as usize).unwrap_or_default()
    }
}

/// One part of a name. `quoted` tells `x` in backticks or double quotes from a bare word.
#[derive(Debug, Clone)]
pub struct Ident {
    pub value: String,
    pub quoted: bool,
    pub span: Span,
}

/// Quoting is only a way of writing: `x` and `` `x` `` are the same name.
impl PartialEq for Ident {
    fn eq(&self, other: &Ident) -> bool {
        self.value == other.value
    }
}

impl Ident {
    pub fn new(value: impl Into<String>) -> Ident {
        Ident { value: value.into(), quoted: false, span: Span::default() }
    }
}

/// A literal value. Integers beyond UInt64 (or below Int64) are Float64, as in ClickHouse.
#[derive(Clone)]
pub enum Literal {
    Null,
    Bool(bool),
    UInt(u64),
    /// A number written with a minus.
    Int(i64),
    Float(f64),
    /// Bytes; not necessarily UTF-8.
    String(Vec<u8>),
    /// `[…]` of literals only.
    Array(Vec<Literal>),
    /// `(…)` of literals only; at least one element.
    Tuple(Vec<Literal>),
    /// `{k: v}`: only in SETTINGS and in rows of VALUES.
    Map(Vec<(Literal, Literal)>),
}

/// Floats are compared by their bits, so that NaN equals itself.
/// Texts as they are written: `EXPLAIN AST` and failing tests show them.
impl std::fmt::Debug for Literal {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&super::name::literal_name(self))
    }
}

impl PartialEq for Literal {
    fn eq(&self, other: &Literal) -> bool {
        match (self, other) {
            (Literal::Null, Literal::Null) => true,
            (Literal::Bool(a), Literal::Bool(b)) => a == b,
            (Literal::UInt(a), Literal::UInt(b)) => a == b,
            (Literal::Int(a), Literal::Int(b)) => a == b,
            (Literal::Float(a), Literal::Float(b)) => a.to_bits() == b.to_bits(),
            (Literal::String(a), Literal::String(b)) => a == b,
            (Literal::Array(a), Literal::Array(b)) | (Literal::Tuple(a), Literal::Tuple(b)) => a == b,
            (Literal::Map(a), Literal::Map(b)) => a == b,
            _ => false,
        }
    }
}

/// An expression with its alias (`expr AS alias` may stand anywhere).
#[derive(Debug, Clone, PartialEq)]
pub struct Expr {
    pub kind: ExprKind,
    pub alias: Option<Box<Ident>>,
    pub span: Span,
    /// Levels of expressions below and including this one; at most the parser's limit.
    pub depth: u16,
    /// Written in parentheses of its own. `(a AND b) AND c` is not flattened because of it.
    pub parenthesized: bool,
}

impl Expr {
    /// One that stands in no text, without an alias.
    pub fn bare(kind: ExprKind) -> Expr {
        Expr { kind, alias: None, span: Span::default(), depth: 1, parenthesized: false }
    }

    /// `*`
    pub fn asterisk(span: Span) -> Expr {
        let kind = ExprKind::Asterisk(Box::new(Asterisk { qualifier: Vec::new(), transformers: Vec::new() }));
        Expr { kind, alias: None, span, depth: 1, parenthesized: false }
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum ExprKind {
    Literal(Literal),
    /// A name of one or more parts: `x`, `t.x`, `db.t.x`, `n.a`. Which part is what, the binder decides.
    Identifier(Vec<Ident>),
    /// `*`, `t.*`, with `EXCEPT`, `REPLACE`, `APPLY`.
    Asterisk(Box<Asterisk>),
    /// `COLUMNS('re')`, `COLUMNS(a, b)`, `t.COLUMNS(…)`.
    Columns(Box<ColumnsMatcher>),
    Function(Box<FunctionCall>),
    /// `x -> …`, `(x, y) -> …`
    Lambda(Box<Lambda>),
    /// `(SELECT …)`: a scalar, the right side of IN, or the argument of `exists`.
    Subquery(Box<Query>),
    /// `{name:Type}`, any type but Identifier (those are resolved while parsing).
    Parameter(Box<Parameter>),
}

#[derive(Debug, Clone, PartialEq)]
pub struct Parameter {
    pub name: String,
    pub data_type: TypeName,
    /// The type as it is written, by which ClickHouse names the column.
    pub written: String,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Lambda {
    pub params: Vec<Ident>,
    pub body: Expr,
    /// Where it is written `lambda(tuple(x), …)`, the form of that tuple.
    pub as_call: Option<CallForm>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct Asterisk {
    /// `t.*`: the parts before the asterisk.
    pub qualifier: Vec<Ident>,
    pub transformers: Vec<Transformer>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct ColumnsMatcher {
    pub qualifier: Vec<Ident>,
    pub pattern: ColumnsPattern,
    pub transformers: Vec<Transformer>,
}

#[derive(Debug, Clone, PartialEq)]
pub enum ColumnsPattern {
    Regex(Vec<u8>),
    /// Each an identifier or a qualified one.
    List(Vec<Expr>),
}

#[derive(Debug, Clone, PartialEq)]
pub enum Transformer {
    /// `EXCEPT [STRICT] (a, b)`
    Except { strict: bool, columns: Vec<Ident> },
    /// `EXCEPT('re')`
    ExceptRegex { pattern: Vec<u8> },
    /// `REPLACE [STRICT] (expr AS a, …)`
    Replace { strict: bool, items: Vec<(Expr, Ident)> },
    /// `APPLY(f[, 'prefix'])`, `APPLY f(params)`. ClickHouse shows the prefix for the columns' names, and does not use it.
    ApplyFunction { name: Ident, parameters: Option<Vec<Expr>>, prefix: Vec<u8> },
    /// `APPLY(x -> …[, 'prefix'])`
    ApplyLambda(Lambda, Vec<u8>),
}

/// A call. `name` is as written for calls, and ClickHouse's name for operators and special forms.
#[derive(Debug, Clone, PartialEq)]
pub struct FunctionCall {
    pub name: String,
    /// `quantile(0.9)(x)`: the first list. `None` if there was only one.
    pub parameters: Option<Vec<Expr>>,
    pub args: Vec<Expr>,
    /// `any(x) IGNORE NULLS`
    pub nulls: Option<NullsAction>,
    pub over: Option<Box<Over>>,
    pub form: CallForm,
    /// `f(x SETTINGS a = 1)`: only in table functions.
    pub settings: Vec<SettingChange>,
}

impl FunctionCall {
    /// `name(args)` and no more.
    pub fn new(name: impl Into<String>, args: Vec<Expr>) -> FunctionCall {
        let (name, form) = (name.into(), CallForm::Call);
        FunctionCall { name, parameters: None, args, nulls: None, over: None, form, settings: Vec::new() }
    }
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum NullsAction {
    Respect,
    Ignore,
}

/// How a call was written; two calls that differ only in it are equal.
#[derive(Debug, Clone, Copy, Default)]
pub enum CallForm {
    /// `f(x)`
    #[default]
    Call,
    /// The same in a text of the catalog, where an earlier build may have let pass what is refused now.
    Stored,
    /// An operator, `[…]`, `(…)`, `CASE`, `INTERVAL`, `EXTRACT(… FROM …)`, …
    Operator,
    /// The same in a text of the catalog.
    StoredOperator,
    /// Operators that stand for another syntax (BETWEEN): written as operators, not merged with a neighbouring AND.
    Rewritten,
}

impl CallForm {
    pub fn is_operator(self) -> bool {
        matches!(self, CallForm::Operator | CallForm::StoredOperator)
    }
    pub fn is_stored(self) -> bool {
        matches!(self, CallForm::Stored | CallForm::StoredOperator)
    }
}

impl PartialEq for CallForm {
    fn eq(&self, _: &CallForm) -> bool {
        true
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum Over {
    /// `OVER w`
    Named(Ident),
    /// `OVER (…)`
    Spec(WindowSpec),
}

#[derive(Debug, Clone, PartialEq, Default)]
pub struct WindowSpec {
    /// `OVER (w ORDER BY …)`
    pub parent: Option<Ident>,
    pub partition_by: Vec<Expr>,
    pub order_by: Vec<OrderItem>,
    pub frame: Option<WindowFrame>,
}

#[derive(Debug, Clone, PartialEq)]
pub struct WindowFrame {
    pub unit: FrameUnit,
    pub start: FrameBound,
    /// CURRENT ROW if not written.
    pub end: FrameBound,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum FrameUnit {
    Rows,
    Range,
    Groups,
}

#[derive(Debug, Clone, PartialEq)]
pub enum FrameBound {
    UnboundedPreceding,
    Preceding(Expr),
    CurrentRow,
    Following(Expr),
    UnboundedFollowing,
}

/// `name = value`
#[derive(Debug, Clone, PartialEq)]
pub struct SettingChange {
    pub name: String,
    pub value: SettingValue,
    /// The name stands alone, for `name = true`.
    pub alone: bool,
    pub span: Span,
}

impl SettingChange {
    /// Whether it says what UNION, INTERSECT or EXCEPT means without ALL and DISTINCT.
    pub fn is_set_mode(&self) -> bool {
        self.name.ends_with("_default_mode")
    }
    /// The type of a query's setting that stands alone although it is no Bool.
    pub fn lacks_value(&self) -> Option<&'static str> {
        let known = self.alone.then(|| crate::settings::find(&self.name))??;
        Some(known.type_name).filter(|ty| *ty != "Bool")
    }
}

#[derive(Debug, Clone, PartialEq)]
pub enum SettingValue {
    Literal(Literal),
    /// `name = DEFAULT`
    Default,
    Parameter(Parameter),
    /// `disk = disk(type = s3, …)`
    Function(FunctionCall),
}

/// A type as written, with white space normalised: `Map(String, UInt8)`, `Enum8('a' = 1)`.
#[derive(Debug, Clone, PartialEq)]
pub struct TypeName {
    pub text: String,
    pub span: Span,
}
