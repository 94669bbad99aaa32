//! USING and NATURAL: the columns by which rows meet, in one type for both tables.

use super::Way;
use crate::bind::join_on::narrower;
use crate::bind::marks::unmarked;
use crate::bind::{Binder, Scope, Source, call_named, cast, coerce};
use crate::expr::{Expr, ExprKind};
use crate::plan::{Col, Join};
use crate::sql::ast;
use crate::typing::{are_alike, are_equal, common_type};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashSet;

/// A column of USING: both sides' in one type, or in equal ones, each with the columns (table, place) that it stands for.
pub(super) struct Using {
    pub name: String,
    /// The place among the items of ARRAY JOIN of the one that the name means on the left.
    pub item: Option<usize>,
    pub ty: Type,
    pub sides: [(Expr, Vec<(usize, usize)>); 2],
    /// What is compared: the sides as they were, where that type does not hold all of their values.
    pub keys: (Expr, Expr),
}

/// The columns of the tables before the last one that this has as well, in their order, as USING names them.
pub(super) fn common_columns(sources: &[Source], span: ast::Span) -> Vec<ast::Expr> {
    let Some((last, before)) = sources.split_last() else { return Vec::new() };
    let mut open: HashSet<&str> = last.columns.iter().filter(|c| c.asterisk).map(|c| &*c.name).collect();
    let both = before.iter().flat_map(|t| &t.columns).filter(|c| c.asterisk && open.remove(&*c.name));
    let named = both.map(|c| ast::Ident { value: c.name.to_string(), quoted: true, span });
    let identifier = |i| ast::ExprKind::Identifier(vec![i]);
    named.map(|i| ast::Expr { kind: identifier(i), alias: None, span, depth: 1, parenthesized: false }).collect()
}

/// Whether the name of one of these has a dot in it.
pub(super) fn has_dot(column: &ast::Expr) -> bool {
    matches!(&column.kind, ast::ExprKind::Identifier(parts) if parts.iter().any(|part| part.value.contains('.')))
}

/// Whether a column of USING has another name in the right table.
pub(super) fn is_renamed(column: &ast::Expr) -> bool {
    let ast::ExprKind::Identifier(parts) = &column.kind else { return false };
    column.alias.as_ref().is_some_and(|alias| !matches!(parts.as_slice(), [own] if own.value == alias.value))
}

impl Binder<'_> {
    /// The columns of USING, each in a type which all that the name stands for have from here on. The two
    /// lists get what is computed of the tables for it.
    pub(super) fn using<'q>(
        &self,
        columns: &[ast::Expr],
        way: Way,
        before: usize,
        [of_left, of_right]: &mut [Vec<(Col, Expr)>; 2],
        s: &mut Scope<'q>,
    ) -> Result<Vec<Using>> {
        // Each row that is given has equal keys in both tables.
        let all_meet = !way.asof && matches!(way.kind, Join::Inner | Join::Match { outer: false, .. });
        let mut out = Vec::new();
        // Such a key becomes a column, or a later outer join would compute it of the defaults in a row without a partner.
        let may_go_on = s.joins_several;
        let is_computed = |e: &Expr| may_go_on && e.as_column().is_none() && e.as_literal().is_none();
        // They read the columns before any of these has another type.
        let listed = columns.iter().map(|c| self.listed_key(c, s)).collect::<Result<Vec<_>>>()?;
        for (c, listed) in columns.iter().zip(listed) {
            let ast::ExprKind::Identifier(parts) = &c.kind else {
                return Err(Error::new(Code::BadArguments, "USING takes names of columns"));
            };
            let name = parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join(".");
            // `USING (v AS id)`: the right table's is `id`.
            let right_name = c.alias.as_ref().map_or(name.as_str(), |alias| alias.value.as_str());
            let place = |t: usize, s: &Scope<'q>| {
                let name = if t == before { right_name } else { name.as_str() };
                let c = s.sources.get(t)?.columns.iter().position(|c| *c.name == *name)?;
                Some((t, c))
            };
            let first = (0..before).find_map(|t| place(t, s));
            let own = first.map(|first| self.key_among_twins(&name, first, before, s));
            let item =
                s.items.iter().rposition(|i| i.alias.as_deref() == Some(&name) || own.is_some() && i.column == own);
            let is_listed = listed.is_some();
            let item = item.filter(|_| !is_listed);
            let (known, stands) = match (s.merged.get(&name), item.and_then(|i| s.items.get(i))) {
                _ if is_listed => (listed, Vec::new()),
                (Some(merged), _) => (Some(merged.value.clone()), merged.stands.clone()),
                (None, Some(item)) => (Some(item.expr.clone()), Vec::new()),
                (None, None) => (None, own.into_iter().collect()),
            };
            let unknown = || {
                let text = format!("JOIN using identifier `{name}` cannot be resolved from both tables");
                Error::new(Code::UnknownIdentifier, text)
            };
            let r = place(before, s).ok_or_else(unknown)?;
            let right = unmarked(&self.named_column(s, r.0, r.1)?);
            let column = |s: &mut Scope<'q>| {
                own.ok_or_else(unknown).and_then(|(t, c)| self.named_column(s, t, c)).map(|e| unmarked(&e))
            };
            let left = known.clone().map_or_else(|| column(s), Ok)?;
            let narrow = narrower(&left.ty, &right.ty).filter(|_| all_meet);
            let keys = narrow.is_some().then(|| (left.clone(), right.clone()));
            let mut types = [left.ty.clone(), right.ty.clone()];
            // Of Bool and UInt8 the first is the common one, and a RIGHT JOIN shows the right table's keys.
            if way.optional == [true, false] && types.iter().any(|ty| *ty.base() == Type::Bool) {
                types.reverse();
            }
            let ty = narrow.map_or_else(|| common_type(&types), Ok)?;
            let cut = |e: Expr, ty: &Type| if keys.is_some() { cast(e, ty, &self.env.context) } else { Ok(e) };
            for &(t, c) in &stands {
                let e = self.source_column(s, t, c)?;
                // An earlier join may have no row of its table.
                let own = ty.nullable_like(&e.ty);
                // A time keeps its zone, a Bool its name.
                if !are_alike(&e.ty, &own) {
                    let e = self.column_of(cut(e, &own)?, &own, of_left)?;
                    s.changed.insert((t, c), e);
                } else if is_computed(&e) {
                    let value = self.column_of(e.clone(), &e.ty, of_left)?;
                    self.keep_parts_hidden(&s.marked(e, t, c), &s.marked(value.clone(), t, c), &mut s.items);
                    s.change(t, c, value);
                }
            }
            let left = match known {
                Some(value) if are_equal(&value.ty, &ty) => self.column_of(value.clone(), &value.ty, of_left)?,
                Some(value) => self.column_of(cut(value, &ty)?, &ty, of_left)?,
                None => column(s)?,
            };
            let right = match are_alike(&right.ty, &ty) {
                true if !is_computed(&right) => right,
                true => self.column_of(right.clone(), &right.ty, of_right)?,
                false => self.column_of(cut(right, &ty)?, &ty, of_right)?,
            };
            s.changed.insert(r, right.clone());
            if let Some(source) = s.sources.last_mut() {
                // Beside a key of the list `*` shows the columns of both tables.
                let names = if is_listed { &mut source.equal } else { &mut source.using };
                names.push(name.clone());
            }
            let keys = keys.unwrap_or_else(|| (left.clone(), right.clone()));
            let right = if way.optional == [true, false] { self.as_common(right, &ty, of_right)? } else { right };
            out.push(Using { name, item, ty, sides: [(left, stands), (right, vec![r])], keys });
        }
        Ok(out)
    }

    /// The key of a RIGHT JOIN: what is computed of it goes by the common type, and a header has its own.
    fn as_common(&self, key: Expr, common: &Type, exprs: &mut Vec<(Col, Expr)>) -> Result<Expr> {
        if key.ty == *common || !are_equal(&key.ty, common) {
            return Ok(key);
        }
        // The list reads the table's columns, not those that it computes itself.
        let listed = exprs.iter().find(|(column, _)| key.as_column() == Some(column.id));
        let value = self.column_of(listed.map_or(&key, |(_, e)| e).clone(), common, exprs)?;
        self.note_type(&value, key.ty);
        Ok(value)
    }

    /// The value in this type as a column that a plan computes.
    fn column_of(&self, e: Expr, ty: &Type, exprs: &mut Vec<(Col, Expr)>) -> Result<Expr> {
        if e.ty == *ty && matches!(e.kind, ExprKind::Column(_)) {
            return Ok(e);
        }
        let column = Col { id: self.fresh(), ty: ty.clone() };
        let value = Expr::column(column.id, ty.clone());
        exprs.push((column, coerce(e, ty, &self.env.context)?));
        Ok(value)
    }

    /// Of the two columns of a FULL JOIN's USING the one whose table has a row. They are equal where both have.
    pub(super) fn either(&self, l: Expr, r: Expr, common: &Type) -> Result<Expr> {
        let context = &self.env.context;
        let common = &common.nullable_like(&l.ty);
        let l = if are_equal(&l.ty, common) { coerce(l, common, context)? } else { l };
        let ty = l.ty.clone();
        let default = Expr::literal(Value::default_of(&ty), ty.clone());
        let none = match ty.unnamed() {
            _ if ty.is_nullable() => call_named("isNull", vec![l.clone()], context)?,
            // Its default may hold NULL.
            Type::Tuple(_) => self.distinct(l.clone(), default, false)?,
            // -0 equals the default, but comes of a row.
            Type::Float32 | Type::Float64 => {
                let bits = call_named("reinterpretAsUInt64", vec![l.clone()], context)?;
                call_named("equals", vec![bits, Expr::literal(Value::UInt(0), Type::UInt64)], context)?
            }
            _ => call_named("equals", vec![l.clone(), default], context)?,
        };
        coerce(call_named("if", vec![none, r, l], context)?, &ty, context)
    }
}
