//! ORDER BY.

use super::{Binder, Scope};
use crate::bind::marks;
use crate::bind::position::item_at;
use crate::bind::star::Item;
use crate::expr::{Expr, ExprKind};
use crate::func::collation::{check_keywords, has_texts};
use crate::plan::{ColId, SortKey};
use crate::sql::ast;
use crate::sql::display::format_expr;
use olly_types::{Code, Error, Result, Type};

impl Binder<'_> {
    /// The keys, and places of those that are WITH FILL: among the keys and in the text.
    pub(super) fn order_by<'q>(
        &self,
        sel: &'q ast::Select,
        items: &[Item],
        s: &mut Scope<'q>,
    ) -> Result<(Vec<SortKey>, Vec<(usize, usize)>)> {
        let (mut out, mut fills) = (Vec::new(), Vec::new());
        let all = self.settings().bool_or("enable_order_by_all", true)?;
        match &sel.order_by {
            None => {}
            Some(ast::OrderBy::All { descending, nulls }) if !all => {
                let (kind, span) = (ast::ExprKind::Identifier(vec![ast::Ident::new("all")]), Default::default());
                let column = ast::Expr { kind, alias: None, span, depth: 1, parenthesized: false };
                let nulls_first = *nulls == Some(ast::NullsOrder::First);
                out.push(SortKey { expr: self.expr(&column, s)?, descending: *descending, nulls_first });
            }
            Some(ast::OrderBy::All { descending, nulls }) => {
                // One that `*` or COLUMNS brings cannot be what the writer meant.
                let is_all = |name: &str| name.eq_ignore_ascii_case("all");
                let is_written = |e: &ast::Expr| match (&e.alias, &e.kind) {
                    (Some(alias), _) => is_all(&alias.value),
                    (None, ast::ExprKind::Identifier(parts)) => parts.last().is_some_and(|last| is_all(&last.value)),
                    _ => false,
                };
                if items.iter().any(|item| is_all(&item.name)) && sel.projection.iter().any(is_written) {
                    let text = "Cannot use ORDER BY ALL to sort a column with name 'all'";
                    return Err(Error::new(Code::UnexpectedExpression, text));
                }
                for item in items {
                    let nulls_first = *nulls == Some(ast::NullsOrder::First);
                    out.push(SortKey { expr: item.expr.clone(), descending: *descending, nulls_first });
                }
            }
            Some(ast::OrderBy::Items { items: list, .. }) => {
                let mut collated: Vec<(&ast::Expr, String)> = Vec::new();
                for (written, o) in list.iter().enumerate() {
                    let mut expr = match self.position(&o.expr)? {
                        Some(n) => self.counted_copy(&item_at(items, n)?.expr)?,
                        None => self.one_column(&o.expr, s)?,
                    };
                    // ClickHouse sorts by a key once: what its collation takes for equal stays so.
                    let is_again = |(earlier, key): &(&ast::Expr, String)| {
                        *key == expr.key() && !are_two_columns(earlier, &o.expr, s)
                    };
                    let is_repeated = o.fill.is_none() && collated.iter().any(is_again);
                    if let Some(locale) = &o.collate {
                        collated.push((&o.expr, expr.key()));
                        expr = self.collated(expr, locale, o.is_stored)?;
                    }
                    if is_repeated {
                        continue;
                    }
                    // A function of keys before it decides nothing (ClickHouse leaves it out: -0 and 0 stay as they come).
                    let columns = expr.columns();
                    let known =
                        |c: &ColId| out.iter().any(|k: &SortKey| matches!(k.expr.kind, ExprKind::Column(x) if x == *c));
                    let call =
                        matches!(expr.kind, ExprKind::Call { .. }) && expr.deterministic() && !marks::has_any(&expr);
                    if call && list.iter().all(|o| o.fill.is_none()) && !columns.is_empty() && columns.iter().all(known)
                    {
                        continue;
                    }
                    if o.fill.is_some() {
                        let is_new = sel.from.as_ref().is_some_and(|from| !from.is_stored);
                        let is_same = |earlier: &ast::OrderItem| format_expr(&earlier.expr) == format_expr(&o.expr);
                        if is_new && !columns.is_empty() && list.iter().take(written).any(is_same) {
                            let text =
                                "An expression of ORDER BY cannot be WITH FILL where it stands for the second time";
                            return Err(Error::new(Code::InvalidWithFillExpression, text));
                        }
                        fills.push((out.len(), written));
                    }
                    let nulls_first = o.nulls == Some(ast::NullsOrder::First);
                    out.push(SortKey { expr, descending: o.descending, nulls_first });
                }
            }
        }
        Ok((out, fills))
    }
}

impl Binder<'_> {
    /// A sort key by a language's order; texts in tuples have theirs each.
    ///
    /// # Errors
    /// 262 for what has no texts, 186 for a language without an order.
    pub(in crate::bind) fn collated(&self, e: Expr, locale: &[u8], is_stored: bool) -> Result<Expr> {
        if !is_stored {
            check_keywords(&String::from_utf8_lossy(locale))?;
        }
        let context = &self.env.context;
        if let Type::Tuple(elements) = &e.ty
            && has_texts(&e.ty)
        {
            let text = |part: Expr| {
                if has_texts(&part.ty) { self.collated(part, locale, is_stored) } else { Ok(part) }
            };
            let parts = self.copied_elements(&e, elements.len())?;
            let parts = parts.into_iter().map(text).collect::<Result<Vec<_>>>()?;
            return crate::bind::call_named("tuple", parts, context);
        }
        let function = crate::func::registry::find("__collated")
            .ok_or_else(|| Error::new(Code::LogicalError, "internal function __collated is missing"))?;
        let locale = Expr::literal(olly_types::Value::bytes(locale), Type::String);
        crate::bind::call(function, vec![e, locale], context)
    }

    /// A key to sort by: an expression, or the column for which a matcher stands.
    ///
    /// # Errors
    /// 48 where it stands for several, as in ClickHouse.
    pub(in crate::bind) fn one_column<'q>(&self, e: &ast::Expr, s: &mut Scope<'q>) -> Result<Expr> {
        let mut keys = Vec::new();
        self.argument(e, s, &mut keys)?;
        match (keys.pop(), keys.is_empty()) {
            (Some(key), true) => Ok(key),
            _ => {
                let text = format!("ORDER BY {}, a matcher of more than one column,", crate::sql::column_name(e));
                Err(Error::unsupported(text))
            }
        }
    }
}

/// Whether these name different columns of the tables, which may be bound to one expression: `s` and `z` of `(SELECT s, s AS z …)`.
fn are_two_columns(a: &ast::Expr, b: &ast::Expr, s: &Scope<'_>) -> bool {
    let column = |e: &ast::Expr| match &e.kind {
        ast::ExprKind::Identifier(parts) => match parts.as_slice() {
            [name] if s.aliases.contains_key(&name.value) => None,
            parts => parts.last().map(|name| name.value.clone()),
        },
        _ => None,
    };
    column(a).zip(column(b)).is_some_and(|(a, b)| a != b)
}

/// Sort keys of an expression: a tuple is sorted by its elements.
pub(in crate::bind) fn sort_keys(
    e: Expr,
    descending: bool,
    nulls_first: bool,
    out: &mut Vec<SortKey>,
    binder: &Binder<'_>,
) -> Result<()> {
    if let Type::Tuple(elements) = &e.ty {
        let parts: Vec<Expr> = match &e.kind {
            ExprKind::Call { function, args } if function.name == "tuple" => args.clone(),
            _ => binder.copied_elements(&e, elements.len())?,
        };
        for part in parts {
            sort_keys(part, descending, nulls_first, out, binder)?;
        }
        return Ok(());
    }
    if let Type::Nullable(inner) = &e.ty
        && let Type::Tuple(_) = inner.unnamed()
    {
        // Whole NULLs stand apart, whatever the direction.
        let context = &binder.env.context;
        let null = crate::bind::call_named("isNull", vec![e.clone()], context)?;
        out.push(SortKey { expr: null, descending: nulls_first, nulls_first: false });
        return sort_keys(
            crate::bind::call_named("assumeNotNull", vec![e], context)?,
            descending,
            nulls_first,
            out,
            binder,
        );
    }
    out.push(SortKey { expr: e, descending, nulls_first });
    Ok(())
}
