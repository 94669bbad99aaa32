//! Names that give way to what they stand for: aliases, and the parameters of a lambda.

use super::{each_part, for_each_child, is_within};
use crate::sql::ast::*;
use crate::sql::display::format_expr;
use olly_types::{Code, Error, Result, schema};

/// Puts what aliases inside of an expression stand for in the place of their names: `(a + 1 AS b) * b`.
///
/// # Errors
/// 168 where that makes too much of it.
pub fn inline_aliases(e: &mut Expr) -> Result<()> {
    expand_aliases(std::slice::from_mut(e))?;
    drop_aliases(e);
    Ok(())
}

/// The texts of expressions that know each other's aliases, for a longer text in which these would hide the columns of their names.
/// Only those go: some functions read an alias as a name.
///
/// # Errors
/// Those of [`expand_aliases`].
pub fn beside_columns<'e>(
    all: impl IntoIterator<Item = &'e Expr>,
    columns: &[schema::ColumnDef],
) -> Result<Vec<String>> {
    fn unhide(e: &mut Expr, columns: &[schema::ColumnDef]) {
        e.alias.take_if(|alias| columns.iter().any(|c| is_within(&c.name, &alias.value)));
        for_each_child(e, &mut |part| unhide(part, columns));
    }
    let mut all: Vec<Expr> = all.into_iter().cloned().collect();
    expand_aliases(&mut all)?;
    all.iter_mut().for_each(|e| unhide(e, columns));
    Ok(all.iter().map(format_expr).collect())
}

/// [`inline_aliases`] of expressions that know each other's aliases. These stay where they are: some functions read them as names.
///
/// # Errors
/// 168 where that makes too much of it.
pub fn expand_aliases(all: &mut [Expr]) -> Result<()> {
    let (mut known, mut added) = (Vec::new(), 0);
    all.iter().for_each(|e| given_aliases(e, &mut known, &mut added));
    all.iter_mut().try_for_each(|e| expand(e, &mut known, &mut added, 0))
}

/// The expression of a column's definition, in which no name means an alias any more.
///
/// # Errors
/// Those of syntax and of [`expand_aliases`].
pub fn expanded(text: &str) -> Result<Expr> {
    let mut e = crate::sql::expression_of(text)?;
    expand_aliases(std::slice::from_mut(&mut e))?;
    Ok(e)
}

/// What names stand for, the nearest last. None for a lambda's parameter, and for an alias inside of its own expression.
type Meanings = Vec<(String, Option<Expr>)>;

/// What a copy takes, in parts. A long text counts as many.
fn weight(e: &Expr) -> usize {
    crate::sql::walk::count_nodes(e, usize::MAX).max(e.span.end.saturating_sub(e.span.start) as usize / 64)
}

/// Those in a lambda are its own.
fn given_aliases(e: &Expr, known: &mut Meanings, added: &mut usize) {
    if let Some(alias) = e.alias.as_ref().filter(|_| *added <= MOST_NODES) {
        // Aliases inside of each other copy the same parts again and again; a few around a long list must pass.
        *added += weight(e) / 16;
        known.push((alias.value.clone(), Some(e.clone())));
    }
    if !matches!(e.kind, ExprKind::Lambda(_)) {
        crate::sql::walk::for_each_child(e, &mut |c| given_aliases(c, known, added));
    }
}

/// `added` counts the parts that came for names; `depth` is the number of levels above `e`.
fn expand(e: &mut Expr, known: &mut Meanings, added: &mut usize, depth: usize) -> Result<()> {
    let outside = known.len();
    known.extend(e.alias.iter().map(|alias| (alias.value.clone(), None)));
    let mut meant = None;
    match &e.kind {
        ExprKind::Identifier(parts) => {
            let nearest = known.iter().rfind(|(name, _)| matches!(parts.as_slice(), [own] if own.value == *name));
            meant = nearest.and_then(|(_, value)| value.clone().map(Box::new));
        }
        ExprKind::Lambda(l) => {
            given_aliases(&l.body, known, added);
            known.extend(l.params.iter().map(|p| (p.value.clone(), None)));
        }
        _ => {}
    }
    *added += meant.as_deref().map_or(0, weight);
    let is_deep = meant.as_ref().is_some_and(|value| depth + usize::from(value.depth) > crate::sql::DEFAULT_MAX_DEPTH);
    if *added > MOST_NODES || is_deep {
        return Err(Error::new(Code::TooBigAst, "AST is too big after aliases are expanded"));
    }
    let mut done = Ok(());
    if let Some(mut value) = meant {
        expand(&mut value, known, added, depth + 1)?;
        if e.alias.is_some() {
            value.alias = e.alias.take();
        }
        *e = *value;
    } else {
        for_each_child(e, &mut |c| {
            if done.is_ok() {
                done = expand(c, known, added, depth + 1);
            }
        });
    }
    known.truncate(outside);
    done
}

fn check_size(e: &Expr) -> Result<()> {
    if crate::sql::walk::count_nodes(e, MOST_NODES) > MOST_NODES {
        return Err(Error::new(Code::TooBigAst, format!("AST is too big. Maximum: {MOST_NODES}")));
    }
    Ok(())
}

/// A lambda's body with the arguments in the place of its parameters. As in ClickHouse each such name in a subquery is one, whatever
/// columns that has. None where they cannot be put: before a dot, and in a lambda with a parameter of that name.
///
/// # Errors
/// 168 where that makes too much of it.
pub fn applied(lambda: &Lambda, args: &[Expr]) -> Result<Option<Expr>> {
    let mut body = Expr::clone(&lambda.body);
    inline_aliases(&mut body)?;
    let place = |name: &Ident| lambda.params.iter().position(|p| p.value == name.value);
    // By the text too: the span of a subquery does not tell what was put into it.
    let size = |arg: &Expr| crate::sql::walk::count_nodes(arg, MOST_NODES).max(format_expr(arg).len() / 16);
    let sizes: Vec<usize> = args.iter().map(size).collect();
    let (mut is_open, mut has_query, mut nodes) = (false, false, 0usize);
    each_part(&mut body, &mut |e| match &e.kind {
        ExprKind::Identifier(parts) => {
            if let Some(size) = parts.first().and_then(place).and_then(|i| sizes.get(i)) {
                is_open |= parts.len() > 1;
                nodes += size;
            }
        }
        ExprKind::Lambda(inner) => is_open |= inner.params.iter().any(|p| place(p).is_some()),
        ExprKind::Subquery(_) => has_query = true,
        _ => {}
    });
    if is_open || nodes > MOST_NODES {
        return Ok(None);
    }
    // What is put in is not visited: an argument may read a column that is called as a parameter.
    each_part(&mut body, &mut |e| {
        let ExprKind::Identifier(parts) = &e.kind else { return };
        let Some(arg) = parts.first().and_then(place).and_then(|i| args.get(i)) else { return };
        let alias = e.alias.take().or_else(|| arg.alias.clone());
        *e = Expr { alias, ..arg.clone() };
    });
    if has_query {
        // The parser bounds how deep queries are in each other.
        let options = crate::sql::ParseOptions {
            max_query_size: crate::sql::DEFAULT_MAX_QUERY_SIZE,
            ..crate::sql::ParseOptions::stored()
        };
        return Ok(crate::sql::parse_expression(format_expr(&body).as_bytes(), options).ok());
    }
    check_size(&body).map(|()| Some(body))
}

/// Parts of an expression whose aliases are inlined.
const MOST_NODES: usize = 50_000;

pub(crate) fn drop_aliases(e: &mut Expr) {
    e.alias = None;
    for_each_child(e, &mut drop_aliases);
}
