//! Numbers in ORDER BY, GROUP BY and LIMIT BY that mean an item of SELECT's list.

use crate::sql::ast;
use olly_types::{Code, Error, Result};

/// The number that an expression is, if it is no more than that. To ClickHouse `true` is 1 here too.
pub(super) fn position(e: &ast::Expr) -> Option<i64> {
    match &e.kind {
        ast::ExprKind::Literal(ast::Literal::UInt(n)) => Some(i64::try_from(*n).unwrap_or(i64::MAX)),
        ast::ExprKind::Literal(ast::Literal::Int(n)) => Some(*n),
        ast::ExprKind::Literal(ast::Literal::Bool(yes)) => Some(i64::from(*yes)),
        _ => None,
    }
}

/// The item at a position: from 1 on, or from the end for negative ones.
pub(super) fn item_at<T>(list: &[T], n: i64) -> Result<&T> {
    let far = usize::try_from(n.unsigned_abs()).unwrap_or(usize::MAX);
    let index = if n < 0 { list.len().checked_sub(far) } else { far.checked_sub(1) };
    index.and_then(|i| list.get(i)).ok_or_else(|| {
        let (first, last) = if n < 0 { (format!("-{}", list.len()), -1) } else { ("1".to_string(), list.len() as i64) };
        let text = format!("Positional argument out of bounds: {n} (expected in range [{first}, {last}])");
        Error::new(Code::BadArguments, text)
    })
}
