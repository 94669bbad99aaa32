//! `x > ALL(array)` and `x = SOME(array)`: calls of functions over arrays, as ClickHouse rewrites them.

use super::*;

const COMPARISONS: [&str; 6] = ["equals", "notEquals", "less", "greater", "lessOrEquals", "greaterOrEquals"];

/// Behind these, earlier builds have read and stored `ALL(x)` and `SOME(x)` as calls.
const OTHER_TESTS: [&str; 10] = [
    "isDistinctFrom",
    "isNotDistinctFrom",
    "like",
    "notLike",
    "ilike",
    "notILike",
    "match",
    "notMatch",
    "matchCaseInsensitive",
    "notMatchCaseInsensitive",
];

/// Where the right side of a comparison is `ALL(array)` or `SOME(array)`: whether it is the first, and the array.
pub(super) fn array_of(operator: &str, rhs: &Expr, stored: bool) -> Option<(bool, Expr)> {
    let ExprKind::Function(call) = &rhs.kind else { return None };
    let [array] = call.args.as_slice() else { return None };
    let all = call.name.eq_ignore_ascii_case("ALL");
    let named = all || call.name.eq_ignore_ascii_case("SOME");
    let plain = !rhs.parenthesized && call.parameters.is_none() && call.over.is_none() && array.alias.is_none();
    let compares = || COMPARISONS.contains(&operator) || (!stored && OTHER_TESTS.contains(&operator));
    (named && plain && compares()).then(|| (all, array.clone()))
}

impl Parser<'_> {
    /// The comparison of `lhs` with all elements of the array, or with some.
    pub(super) fn over_array(&mut self, lhs: Expr, name: &str, all: bool, array: Expr, end: Span) -> Parsed<Expr> {
        let span = lhs.span.to(end);
        if matches!((name, all), ("equals", false) | ("notEquals", true)) {
            let has = self.op("has", vec![array, lhs], span)?;
            return if all { self.op("not", vec![has], span) } else { Ok(has) };
        }
        // The parameter hides no name of the left side.
        let written = crate::sql::column_name(&lhs);
        let words: HashSet<&str> = written.split(|c: char| !c.is_alphanumeric() && c != '_').collect();
        let (mut parameter, mut tried) = ("_a".to_string(), 0);
        while words.contains(parameter.as_str()) {
            tried += 1;
            parameter = format!("_a{tried}");
        }
        let parameter = Ident::new(parameter);
        let element = self.node(ExprKind::Identifier(vec![parameter.clone()]), span, 0)?;
        let body = self.op(name, vec![lhs, element], span)?;
        let below = body.depth;
        let lambda = Lambda { params: vec![parameter], body, as_call: None };
        let lambda = self.node(ExprKind::Lambda(Box::new(lambda)), span, below)?;
        self.op(if all { "arrayAll" } else { "arrayExists" }, vec![lambda, array], span)
    }
}
