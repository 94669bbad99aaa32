//! Whole numbers in the expressions of VALUES have 64 bits in ClickHouse, so that one template fits all rows: `bitShiftLeft(1, 10)` is
//! 1024 there, and 0 in a SELECT.
//!
//! Invariant: an expression stays as it is unless it calls a function whose value may depend on that.

use crate::bind::literal_type;
use crate::exec::QueryEnv;
use crate::sql::ast::{self, ExprKind, Literal};
use crate::sql::{rewrite, walk};
use olly_types::Type;

/// The expression as its template has it. None where its value is the same.
pub(super) fn widened(env: &QueryEnv, e: &ast::Expr) -> Option<ast::Expr> {
    if !has(e, &|e| sees_widths(&e.kind)) || has(e, &|e| e.alias.is_some() || fits_no_template(env, &e.kind)) {
        return None;
    }
    let mut wide = e.clone();
    widen(&mut wide);
    (wide != *e).then_some(wide)
}

fn has(e: &ast::Expr, is_such: &dyn Fn(&ast::Expr) -> bool) -> bool {
    let mut found = is_such(e);
    walk::for_each_child(e, &mut |child| found = found || has(child, is_such));
    found
}

/// A call that reads the bytes of numbers, or may overflow a narrow one. A bitmap has to get the type of its column.
fn sees_widths(kind: &ExprKind) -> bool {
    const FAMILIES: [&str; 9] = ["bit", "byteswap", "ceil", "floor", "intdiv", "reinterpret", "round", "trunc", "xxh"];
    let ExprKind::Function(call) = kind else { return false };
    let name = call.name.to_ascii_lowercase();
    // The usual `round(1.25, 1)`: with its CAST a row takes three times as long.
    let is_of_float = call.args.first().is_some_and(|e| matches!(e.kind, ExprKind::Literal(Literal::Float(_))));
    if is_of_float && matches!(name.as_str(), "ceil" | "floor" | "round" | "trunc" | "truncate") {
        return false;
    }
    FAMILIES.iter().any(|family| name.starts_with(family)) && !name.starts_with("bitmap")
        || name.contains("hash")
        || name.starts_with("fromunixtimestamp")
        || matches!(name.as_str(), "bin" | "farmfingerprint64" | "from_unixtime" | "halfmd5" | "hex" | "modulolegacy")
}

/// A literal or a call that ClickHouse cannot read by a template. It computes the expression as a SELECT does then.
fn fits_no_template(env: &QueryEnv, kind: &ExprKind) -> bool {
    match kind {
        // BETWEEN has its literals twice, `trim` wants a constant, and templates know no functions of users.
        ExprKind::Function(call) => {
            matches!(call.form, ast::CallForm::Rewritten)
                || call.name.starts_with("trim") && call.args.len() == 2
                || env.shared.catalog.function(&call.name).is_some()
        }
        ExprKind::Literal(value) => is_irregular(value),
        _ => false,
    }
}

/// Whether a literal has an array of arrays, or a tuple without NULL that has tuples, or texts beside numbers.
fn is_irregular(value: &Literal) -> bool {
    match value {
        Literal::Array(items) | Literal::Tuple(items) if is_call(value) => items.iter().any(is_irregular),
        Literal::Array(items) => items.iter().any(|l| matches!(l, Literal::Array(_))),
        Literal::Tuple(items) if !items.contains(&Literal::Null) => {
            let texts = items.iter().filter(|l| matches!(l, Literal::String(_))).count();
            (1..items.len()).contains(&texts) || items.iter().any(|l| matches!(l, Literal::Tuple(_)))
        }
        _ => false,
    }
}

/// What has both arrays and tuples is no literal to ClickHouse, but a call of `array` or `tuple`.
fn is_call(value: &Literal) -> bool {
    match value {
        Literal::Array(items) => items.iter().any(|l| matches!(l, Literal::Tuple(_)) || is_call(l)),
        Literal::Tuple(items) => items.iter().any(|l| matches!(l, Literal::Array(_)) || is_call(l)),
        _ => false,
    }
}

fn widen(e: &mut ast::Expr) {
    match &e.kind {
        ExprKind::Literal(value @ (Literal::Array(items) | Literal::Tuple(items))) if is_call(value) => {
            let name = if matches!(value, Literal::Array(_)) { "array" } else { "tuple" };
            let args = items.iter().map(|l| ast::Expr::bare(ExprKind::Literal(l.clone()))).collect();
            e.kind = ExprKind::Function(Box::new(ast::FunctionCall::new(name, args)));
            rewrite::for_each_child(e, &mut widen);
        }
        // Templates do not look into these.
        ExprKind::Lambda(_) => {}
        ExprKind::Literal(Literal::Tuple(items)) if items.contains(&Literal::Null) => {}
        ExprKind::Literal(value) => {
            let Some(ty) = wider_type(value) else { return };
            let name = Literal::String(ty.to_string().into_bytes());
            let args = [value.clone(), name].map(|l| ast::Expr::bare(ExprKind::Literal(l)));
            e.kind = ExprKind::Function(Box::new(ast::FunctionCall::new("CAST", args.into())));
        }
        _ => rewrite::for_each_child(e, &mut widen),
    }
}

/// That of a number, and of an array or a tuple with numbers or Bools.
fn wider_type(value: &Literal) -> Option<Type> {
    let wide = |ty: &Type| match ty.base() {
        own if own.is_signed_integer() => Type::Int64.nullable_like(ty),
        own if own.is_unsigned_integer() => Type::UInt64.nullable_like(ty),
        _ => ty.clone(),
    };
    let own = literal_type(value).ok()?;
    let wider = match &own {
        Type::Array(item) => Type::array(wide(item)),
        Type::Tuple(elements) => Type::tuple(elements.iter().map(|(_, ty)| wide(ty))),
        Type::Bool => return None,
        single => wide(single),
    };
    (wider != own).then_some(wider)
}
