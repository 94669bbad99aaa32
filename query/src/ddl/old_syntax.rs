//! `ENGINE = MergeTree(date, key, 8192)`: the clauses of a MergeTree table as arguments of its engine, as very old statements have
//! them. The table is kept, and shown, with clauses.

use crate::exec::QueryEnv;
use crate::sql::ast::{self, ExprKind, Literal};
use olly_types::{Code, Error, Result};
use std::borrow::Cow;

/// The statement with clauses.
pub(super) fn with_clauses<'c>(env: &QueryEnv, c: &'c ast::CreateTable) -> Result<Cow<'c, ast::CreateTable>> {
    let s = &c.storage;
    let Some(engine) = s.engine.as_ref().filter(|e| e.name.ends_with("MergeTree")) else { return Ok(Cow::Borrowed(c)) };
    let clauses = s.order_by.is_some() || s.primary_key.is_some() || s.partition_by.is_some();
    let args = engine.args.as_deref().unwrap_or_default();
    let text = |e: &ast::Expr| matches!(e.kind, ExprKind::Literal(Literal::String(_)));
    let (replica, own) = match args {
        [path, name, ..] if text(path) && text(name) => args.split_at(2),
        _ => (&[][..], args),
    };
    let size = |e: &ast::Expr| matches!(e.kind, ExprKind::Literal(Literal::UInt(_)));
    let (date, sample, key, granularity, rest) = match own {
        [date, key, n, rest @ ..] if size(n) => (date, None, key, n, rest),
        [date, sample, key, n, rest @ ..] if size(n) => (date, Some(sample), key, n, rest),
        _ => return Ok(Cow::Borrowed(c)),
    };
    if clauses || !matches!(date.kind, ExprKind::Identifier(_)) {
        return Ok(Cow::Borrowed(c));
    }
    if !env.settings.bool_or("allow_deprecated_syntax_for_merge_tree", false)? {
        let text = "This syntax for *MergeTree engine is deprecated. Use extended storage definition syntax with ORDER BY/PRIMARY KEY clause. See also `allow_deprecated_syntax_for_merge_tree` setting.";
        return Err(Error::new(Code::BadArguments, text));
    }
    let mut c = c.clone();
    let month = ast::FunctionCall::new("toYYYYMM", vec![date.clone()]);
    c.storage.partition_by = Some(ast::Expr { kind: ExprKind::Function(Box::new(month)), ..date.clone() });
    c.storage.order_by = Some(key.clone());
    c.storage.sample_by = sample.cloned();
    if let ExprKind::Literal(rows) = &granularity.kind {
        let value = ast::SettingValue::Literal(rows.clone());
        let name = "index_granularity".into();
        c.storage.settings.push(ast::SettingChange { name, value, alone: false, span: granularity.span });
    }
    let left: Vec<ast::Expr> = replica.iter().chain(rest).cloned().collect();
    c.storage.engine = Some(ast::Engine { args: (!left.is_empty()).then_some(left), ..engine.clone() });
    Ok(Cow::Owned(c))
}
