//! Names in INTERPOLATE that are more than a column of the result: constants, what the list does not show, and aliases that are made of
//! the column that is interpolated.

use super::{Binder, Scope};
use crate::bind::marks;
use crate::bind::star::Item;
use crate::expr::{Expr, ExprKind};
use crate::plan::{Col, ColId, Output};
use crate::sql::ast;
use crate::sql::rewrite::columns_read;
use olly_types::Result;
use std::collections::{HashMap, HashSet};

/// Such a name, and what it means.
pub(super) struct Name {
    /// The place in INTERPOLATE of what reads it.
    pub reader: usize,
    pub name: String,
    pub expr: Expr,
    /// The place in the list of the interpolated column, where it is made of that: it is computed anew for each row.
    target: Option<usize>,
}

impl Binder<'_> {
    /// They are bound as the list is. One that means nothing is left out, and told when INTERPOLATE is bound.
    pub(super) fn interpolated(&self, sel: &ast::Select, items: &[Item], s: &mut Scope<'_>) -> Result<Vec<Name>> {
        let mut out = Vec::new();
        let Some(ast::OrderBy::Items { interpolate: Some(list), .. }) = &sel.order_by else { return Ok(out) };
        let shown = |name: &str| items.iter().find(|item| item.name == name);
        for (reader, i) in list.iter().enumerate() {
            let own = i.column.value.as_str();
            let place = items.iter().position(|item| item.name == own);
            let mut open: Vec<String> = i.expr.iter().flat_map(columns_read).collect();
            open.push(own.to_string());
            let mut seen = HashSet::new();
            while let Some(name) = open.pop() {
                if !seen.insert(name.clone()) || name == own && place.is_some() {
                    continue;
                }
                let target = place.filter(|_| is_made_of(&name, own, s));
                let expr = if let Some(item) = shown(&name) {
                    (target.is_some() || item.expr.as_literal().is_some()).then(|| item.expr.clone())
                } else if let Some((e, _)) = s.outer.with.get(&name) {
                    open.extend(columns_read(e));
                    None
                } else if name.split_once('.').is_some_and(|(whole, _)| shown(whole).is_some()) {
                    None
                } else {
                    let parts: Vec<ast::Ident> = name.split('.').map(ast::Ident::new).collect();
                    s.attempt(|s| self.identifier(&parts, s).map(Some))?
                };
                out.extend(expr.map(|expr| Name { reader, name, expr, target }));
            }
        }
        Ok(out)
    }

    /// The names over the columns of `exprs`, which gets what they need: in rows that are made it is 0, unless it is a key.
    /// `known`: these columns by [`Expr::key`], of which those of `sorted` are the keys of ORDER BY.
    /// `computed`: see [`Scope::computed_columns`]. They are columns like others, whatever they are made of.
    pub(super) fn carried_along(
        &self,
        mut names: Vec<Name>,
        outputs: &[Output],
        (known, sorted): (&HashMap<String, ColId>, &[String]),
        computed: &HashSet<String>,
        exprs: &mut Vec<(Col, Expr)>,
    ) -> Vec<Name> {
        for name in &mut names {
            let id = name.target.and_then(|place| outputs.get(place)).map(|o| o.id);
            let target = exprs.iter().find(|(c, _)| Some(c.id) == id).map(|(c, e)| (c.id, e.key()));
            name.expr = name.expr.rewrite_varying(&mut |x| {
                let key = x.key();
                if let Some(id) = known.get(&key).filter(|_| sorted.contains(&key)) {
                    return Some(Expr::column(*id, x.ty.clone()));
                }
                if let Some((id, own)) = &target {
                    if key == *own {
                        return Some(Expr::column(*id, x.ty.clone()));
                    }
                    let mut is_computed = !known.contains_key(&key) && !matches!(x.kind, ExprKind::Column(_));
                    x.visit(&mut |part| is_computed |= part.key() == *own);
                    if is_computed && marks::value_of(x).is_none() && !computed.contains(&key) {
                        return None;
                    }
                }
                let id = self.fresh();
                exprs.push((Col { id, ty: x.ty.clone() }, x.clone()));
                Some(Expr::column(id, x.ty.clone()))
            });
        }
        names
    }
}

/// Whether a name stands for an expression with another name in it, through any number of aliases.
fn is_made_of(name: &str, other: &str, s: &Scope<'_>) -> bool {
    let (mut open, mut seen) = (vec![name.to_string()], HashSet::new());
    while let Some(name) = open.pop() {
        if name == other {
            return true;
        }
        let alias = s.aliases.get(&name).copied();
        open.extend(alias.filter(|_| seen.insert(name)).into_iter().flat_map(columns_read));
    }
    false
}
