//! The clause ARRAY JOIN: arrays whose items get a row each, and what the query calls the items.
//!
//! An array without an alias is hidden by its items: whoever names it means these. With an alias both are there.

use super::column::{candidates, place};
use super::select::join_arrays;
use super::{Binder, Scope};
use crate::bind::Clause;
use crate::expr::Expr;
use crate::func::EvalContext;
use crate::plan::{Col, Lengths, Plan};
use crate::sql::ast;
use crate::sql::rewrite::columns_read;
use olly_types::{Code, Error, Result, Type};

/// Items that ARRAY JOIN has given rows.
pub(crate) struct Item {
    /// `AS name`; of `nested AS name` also `name.part`.
    pub alias: Option<String>,
    /// [`Expr::key`] of the array that they hide.
    pub array: Option<String>,
    /// That array's table and place there, where it is a column.
    pub column: Option<(usize, usize)>,
    /// How that array is written where it is a part of a column (`map.keys`), or all of a Nested.
    pub part: Option<String>,
    pub expr: Expr,
}

/// Refuses the name of an array that is an alias over its own column (`splitByChar(',', s) AS s`): ClickHouse applies that to each item
/// once more.
fn not_of_itself(name: &str, s: &Scope<'_>) -> Result<()> {
    let reads_it = |e: &ast::Expr| {
        !matches!(e.kind, ast::ExprKind::Identifier(_)) && columns_read(e).iter().any(|read| read == name)
    };
    if !s.columns_first && s.aliases.get(name).copied().is_some_and(reads_it) {
        return Err(Error::unsupported(format!(
            "ARRAY JOIN of the alias {name} over its own column, without AS and another name,"
        )));
    }
    Ok(())
}

impl Binder<'_> {
    pub(super) fn array_join_clause<'q>(&self, plan: Plan, clause: &ast::ArrayJoin, s: &mut Scope<'q>) -> Result<Plan> {
        let plan = self.alias_columns(plan, 0..s.sources.len(), false, s);
        let forbidden = s.forbid.replace(Clause::ArrayJoin);
        let mut arrays: Vec<(Col, Expr)> = Vec::new();
        let mut items: Vec<Item> = Vec::new();
        let mut names: Vec<String> = Vec::new();
        let mut join = |array: Expr| -> Result<Expr> {
            let array = as_array(array, "ARRAY JOIN", &self.env.context)?;
            let ty = item_type(&array.ty);
            let id = self.fresh();
            arrays.push((Col { id, ty: ty.clone() }, array));
            Ok(Expr::column(id, ty))
        };
        for e in &clause.exprs {
            if is_matcher(e)? {
                let mut matched = Vec::new();
                self.expand(e, s, &mut matched)?;
                for super::star::Item { name, expr } in matched {
                    // What APPLY has made of a column does not hide it.
                    let column = place(&name.split('.').collect::<Vec<_>>(), &s.sources, false).ok().flatten();
                    let array = column.is_some().then(|| expr.key());
                    items.push(Item { alias: None, array, column, part: None, expr: join(expr)? });
                }
                continue;
            }
            let written: Vec<&str> = match &e.kind {
                ast::ExprKind::Identifier(parts) => parts.iter().map(|p| p.value.as_str()).collect(),
                _ => Vec::new(),
            };
            let alias = e.alias.as_ref().map(|a| a.value.clone());
            if let Some(name) = alias.clone().or_else(|| (!written.is_empty()).then(|| written.join("."))) {
                if names.contains(&name) {
                    return Err(Error::new(
                        Code::BadArguments,
                        format!("ARRAY JOIN multiple columns with name {name}"),
                    ));
                }
                names.push(name);
            }
            let Some((nested, parts)) = nested(&written, s)? else {
                let given = self.expr(e, s)?;
                let hides = alias.is_none() && !written.is_empty();
                if hides && !s.is_stored {
                    not_of_itself(&written.join("."), s)?;
                }
                let column = if hides { place(&written, &s.sources, false)? } else { None };
                let part = (hides && column.is_none()).then(|| written.join("."));
                items.push(Item { alias, array: hides.then(|| given.key()), column, part, expr: join(given)? });
                continue;
            };
            // By itself the name may be that of another table's Nested.
            let is_taken = self::nested(&[nested.as_str()], s).ok().flatten().is_some_and(|(_, first)| first != parts);
            let nested = if is_taken { written.join(".") } else { nested };
            let mut tuple = Vec::with_capacity(parts.len());
            for (table, column, part) in parts {
                let given = self.named_column(s, table, column)?;
                let (array, own) = match &alias {
                    Some(alias) => (None, Some(format!("{alias}.{part}"))),
                    None => (Some(given.key()), None),
                };
                let expr = join(given)?;
                tuple.push((part, expr.clone()));
                let column = array.is_some().then_some((table, column));
                items.push(Item { alias: own, array, column, part: None, expr });
            }
            let ty = Type::Tuple(tuple.iter().map(|(n, e)| (Some(n.as_str().into()), e.ty.clone())).collect());
            let args = tuple.into_iter().map(|(_, e)| e).collect();
            let whole = super::call::typed_call("tuple", args, ty, &self.env.context)?;
            // `t.nested` is hidden as well.
            let hidden = if alias.is_none() { self.whole_nested(&written, s).ok().flatten() } else { None };
            let (array, part) = hidden.map(|array| (array.key(), nested.clone())).unzip();
            items.push(Item { alias: alias.or(Some(nested)), array, column: None, part, expr: whole });
        }
        if arrays.is_empty() {
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "ARRAY JOIN requires at least one array"));
        }
        s.forbid = forbidden;
        s.items.extend(items);
        // What the arrays' aliases meant so far may have items in it now.
        s.cache.clear();
        let unaligned = self.settings().bool_or("enable_unaligned_array_join", false)?;
        let lengths = Lengths { left: clause.left, unaligned, firsts: false };
        let plan = join_arrays(plan, std::mem::take(&mut s.pending));
        let plan = self.share_random(plan, arrays.iter_mut().map(|(_, array)| array).collect(), Vec::new(), &[]);
        Ok(Plan::ArrayJoin { input: plan.into(), arrays, lengths })
    }

    /// A column that was `old` is `new` from here on: items that hid a part of it (`map.keys`) go on doing so.
    pub(super) fn keep_parts_hidden(&self, old: &Expr, new: &Expr, items: &mut [Item]) {
        for item in items {
            let Some(written) = item.part.clone() else { continue };
            // The names of a database and a table may stand before the column's.
            for before in 1..written.split('.').count() {
                let part_of = |whole: &Expr| {
                    written.split('.').skip(before).try_fold(whole.clone(), |e, part| self.subcolumn(e, part))
                };
                if let (Ok(was), Ok(is)) = (part_of(old), part_of(new))
                    && item.array == Some(was.key())
                {
                    item.array = Some(is.key());
                }
            }
        }
    }
}

impl Scope<'_> {
    /// The items of an alias of ARRAY JOIN, the last one's where several have it.
    ///
    /// # Errors
    /// 182 in PREWHERE, which is done before.
    pub(super) fn item(&self, name: &str) -> Result<Option<Expr>> {
        let found = self.items.iter().rev().find(|i| i.alias.as_deref() == Some(name));
        found.map(|i| self.after_prewhere(i, name)).transpose()
    }

    /// What a table's column or a part of it means: its items where ARRAY JOIN has hidden it.
    ///
    /// # Errors
    /// As those of [`Scope::item`].
    pub(super) fn shown(&self, mut e: Expr) -> Result<Expr> {
        if self.items.is_empty() {
            return Ok(e);
        }
        let mut key = e.key();
        for item in &self.items {
            if item.array.as_ref() == Some(&key) {
                e = self.after_prewhere(item, "an array")?;
                key = e.key();
            }
        }
        Ok(e)
    }

    /// Notes that a table's column is `value` from here on. Items that hid it go on doing so.
    pub(super) fn change(&mut self, table: usize, column: usize, value: Expr) {
        let key = self.marked(value.clone(), table, column).key();
        // A later ARRAY JOIN of the name has hidden the items of the first.
        if let Some(item) = self.items.iter_mut().find(|item| item.column == Some((table, column))) {
            item.array = Some(key);
        }
        self.changed.insert((table, column), value);
    }

    fn after_prewhere(&self, item: &Item, name: &str) -> Result<Expr> {
        if self.forbid == Some(Clause::Prewhere) {
            let text = format!("Invalid column {name} in PREWHERE: it is joined by ARRAY JOIN");
            return Err(Error::new(Code::IllegalPrewhere, text));
        }
        Ok(item.expr.clone())
    }
}

/// `*` or `COLUMNS(…)`.
///
/// # Errors
/// 48 with REPLACE, which in ClickHouse changes the name in the other clauses too, but to the array and not to its items.
fn is_matcher(e: &ast::Expr) -> Result<bool> {
    let transformers = match &e.kind {
        ast::ExprKind::Asterisk(star) => &star.transformers,
        ast::ExprKind::Columns(matcher) => &matcher.transformers,
        _ => return Ok(false),
    };
    if transformers.iter().any(|t| matches!(t, ast::Transformer::Replace { .. })) {
        return Err(Error::unsupported("REPLACE in ARRAY JOIN"));
    }
    Ok(true)
}

/// The array whose items are a value's: a map is one of tuples.
///
/// # Errors
/// 53 for a value that has no items.
pub(super) fn as_array(e: Expr, place: &str, context: &EvalContext) -> Result<Expr> {
    match e.ty.unnamed() {
        Type::Array(_) => Ok(Expr { ty: e.ty.unnamed().clone(), kind: e.kind }),
        Type::Map(k, v) => {
            let pair = [(Some("keys".into()), (**k).clone()), (Some("values".into()), (**v).clone())];
            super::call::typed_call("__entries", vec![e], Type::array(Type::Tuple(pair.into())), context)
        }
        ty => {
            // The clause and the function have codes of their own.
            let code = if place.starts_with("Function") { Code::IllegalTypeOfArgument } else { Code::TypeMismatch };
            Err(Error::new(code, format!("{place} requires an Array or a Map. Actual: {ty}")))
        }
    }
}

pub(super) fn item_type(array: &Type) -> Type {
    match array {
        Type::Array(item) => (**item).clone(),
        other => other.clone(),
    }
}

/// A column of a Nested: its table, its place there, and its name within the Nested.
pub(super) type Part = (usize, usize, String);

/// The columns `name.part` of a Nested, and what it is called without its table, where the names mean one and nothing else.
pub(super) fn nested(names: &[&str], s: &Scope<'_>) -> Result<Option<(String, Vec<Part>)>> {
    let whole = names.join(".");
    let is_alias = s.aliases.contains_key(&whole) && !s.is_open(&whole);
    if names.is_empty() || is_alias || place(names, &s.sources, false)?.is_some() {
        return Ok(None);
    }
    for (t, source) in s.sources.iter().enumerate().filter(|(_, source)| !source.yields(names, &s.sources)) {
        for (name, _) in candidates(source, names, false) {
            let part = |n: &str| n.strip_prefix(&*name)?.strip_prefix('.').map(str::to_string);
            let columns = source.columns.iter().enumerate().filter(|(_, c)| matches!(c.ty, Type::Array(_)));
            let parts: Vec<Part> = columns.filter_map(|(c, column)| Some((t, c, part(&column.name)?))).collect();
            if !parts.is_empty() {
                return Ok(Some((name, parts)));
            }
        }
    }
    Ok(None)
}
