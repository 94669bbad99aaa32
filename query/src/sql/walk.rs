//! Visiting the parts of an expression or a query.

use super::ast::*;

/// Calls `f` on each expression directly below `e`: arguments, parameters, window parts, lambda bodies. Not into subqueries.
pub fn for_each_child<'a>(e: &'a Expr, f: &mut dyn FnMut(&'a Expr)) {
    match &e.kind {
        ExprKind::Literal(_) | ExprKind::Identifier(_) | ExprKind::Parameter(_) | ExprKind::Subquery(_) => {}
        ExprKind::Lambda(l) => f(&l.body),
        ExprKind::Asterisk(a) => transformers(&a.transformers, f),
        ExprKind::Columns(c) => {
            if let ColumnsPattern::List(list) = &c.pattern {
                list.iter().for_each(&mut *f);
            }
            transformers(&c.transformers, f);
        }
        ExprKind::Function(call) => {
            call.parameters.iter().flatten().for_each(&mut *f);
            call.args.iter().for_each(&mut *f);
            if let Some(Over::Spec(w)) = call.over.as_deref() {
                w.partition_by.iter().for_each(&mut *f);
                w.order_by.iter().for_each(|o| f(&o.expr));
                if let Some(frame) = &w.frame {
                    for b in [&frame.start, &frame.end] {
                        if let FrameBound::Preceding(e) | FrameBound::Following(e) = b {
                            f(e);
                        }
                    }
                }
            }
        }
    }
}

fn transformers<'a>(list: &'a [Transformer], f: &mut dyn FnMut(&'a Expr)) {
    for t in list {
        match t {
            Transformer::Replace { items, .. } => items.iter().for_each(|(e, _)| f(e)),
            Transformer::ApplyFunction { parameters: Some(p), .. } => p.iter().for_each(&mut *f),
            Transformer::ApplyLambda(l, _) => f(&l.body),
            _ => {}
        }
    }
}

/// The expressions of a SELECT's clauses behind its FROM, but for those of INTERPOLATE, which has names of its own.
pub fn clauses(select: &Select) -> Vec<&Expr> {
    let mut all: Vec<&Expr> =
        [&select.prewhere, &select.filter, &select.having, &select.qualify].into_iter().flatten().collect();
    match select.group_by.as_ref().map(|g| &g.kind) {
        Some(GroupByKind::Keys(keys) | GroupByKind::Rollup(keys) | GroupByKind::Cube(keys)) => all.extend(keys),
        Some(GroupByKind::GroupingSets(sets)) => all.extend(sets.iter().flatten()),
        Some(GroupByKind::All) | None => {}
    }
    if let Some(OrderBy::Items { items, .. }) = &select.order_by {
        all.extend(items.iter().map(|item| &item.expr));
        all.extend(
            items.iter().flat_map(|item| &item.fill).flat_map(|f| [&f.from, &f.to, &f.step, &f.staleness]).flatten(),
        );
    }
    for (_, window) in &select.windows {
        all.extend(window.partition_by.iter().chain(window.order_by.iter().map(|item| &item.expr)));
    }
    if let Some(limit_by) = &select.limit_by {
        all.extend(limit_by.by.iter().flatten().chain([&limit_by.limit]).chain(&limit_by.offset));
    }
    all.extend(select.range.iter().flat_map(|range| [&range.after, &range.until]).flatten());
    all.extend([&select.limit, &select.offset].into_iter().flatten());
    all
}

/// The first call in the tree of `e`, outer ones first, that is `wanted`. Not in subqueries.
pub fn find_call<'a>(e: &'a Expr, wanted: &dyn Fn(&FunctionCall) -> bool) -> Option<&'a FunctionCall> {
    if let ExprKind::Function(f) = &e.kind
        && wanted(f)
    {
        return Some(f);
    }
    let mut found = None;
    for_each_child(e, &mut |child| found = found.or_else(|| find_call(child, wanted)));
    found
}

/// Expressions in the tree of `e`, counted up to `max` (a literal's elements and subqueries count by their text's length).
pub fn count_nodes(e: &Expr, max: usize) -> usize {
    let mut stack = vec![e];
    let mut n = 0;
    while let Some(e) = stack.pop() {
        n += match &e.kind {
            ExprKind::Subquery(_) | ExprKind::Literal(Literal::Array(_) | Literal::Tuple(_)) => {
                1 + (e.span.end.saturating_sub(e.span.start) / 2) as usize
            }
            _ => 1,
        };
        if n > max {
            return n;
        }
        for_each_child(e, &mut |c| stack.push(c));
    }
    n
}

/// The SELECT with which a query begins, whose WITH the other queries of a UNION may see.
pub fn first_select(query: &Query) -> &Select {
    match query {
        Query::Select(select) => select,
        Query::Set(chain) => first_select(&chain.first),
    }
}

/// Whether a query is sure to be no part of a stored text. One without FROM does not tell.
pub fn is_new(query: &Query) -> bool {
    match query {
        Query::Select(select) => select.from.as_ref().is_some_and(|from| !from.is_stored),
        Query::Set(chain) => is_new(&chain.first) || chain.rest.iter().any(|(_, query)| is_new(query)),
    }
}
