//! GROUP BY: its keys, and the sets of them that ROLLUP, CUBE and GROUPING SETS stand for.

use super::{Binder, Scope};
use crate::bind::grouping::{Grouped, all_keys};
use crate::bind::position::{item_at, position};
use crate::bind::star::Item;
use crate::bind::{Clause, coerce};
use crate::expr::Expr;
use crate::plan::{Col, GroupingSets};
use crate::sql::ast;
use olly_types::{Error, Result, Type, Value};
use std::collections::HashMap;

/// What GROUP BY says.
#[derive(Default)]
pub(super) struct GroupBy {
    /// There is a GROUP BY.
    pub written: bool,
    /// GROUP BY ALL: the list says the keys.
    pub all: bool,
    /// Each key once, with its column behind the aggregation.
    pub keys: Vec<(Col, Expr)>,
    /// The places of keys by their texts.
    places: HashMap<String, usize>,
    pub sets: Option<GroupingSets>,
    /// True of CUBE, false of ROLLUP.
    pub cube: Option<bool>,
    /// ROLLUP or CUBE without a GROUP BY.
    pub keyless_sets: bool,
    pub totals: bool,
    /// Keys that may become NULL are parts of others.
    parts: bool,
    /// The columns of SELECT's list, once a position was looked for behind a `*`.
    listed: Option<Vec<Listed>>,
}

/// A column of SELECT's list.
enum Listed {
    /// One of those that a `*` stands for.
    Matched(Expr),
    /// The expression at a position of the list as it is written, which is bound only if it is a key.
    Written(i64),
}

/// Sets of keys that one aggregation may have: each row is counted in each.
const MAX_GROUPING_SETS: usize = 4096;

impl GroupBy {
    /// Takes a key, and says its place.
    pub fn add(&mut self, key: Expr, binder: &Binder<'_>) -> usize {
        *self.places.entry(key.key()).or_insert_with(|| {
            self.keys.push((Col { id: binder.fresh(), ty: key.ty.clone() }, key));
            self.keys.len() - 1
        })
    }

    /// What the clauses behind it see. `all`: the list has yet to tell the keys.
    fn grouped(&self, all: bool) -> Grouped {
        let keys = self.keys.iter().map(|(c, k)| (k.key(), c.clone())).collect();
        Grouped { keys, sets: self.sets.as_ref().map(|sets| sets.id), all, untold: None, parts: self.parts }
    }
}

/// The sets that CUBE, or else ROLLUP, makes of keys.
fn subsets(keys: &[usize], cube: bool) -> Result<Vec<Vec<usize>>> {
    if !cube {
        return Ok((0..=keys.len()).rev().map(|n| keys.iter().take(n).copied().collect()).collect());
    }
    if keys.len() > MAX_GROUPING_SETS.ilog2() as usize {
        return Err(Error::unsupported(format!("CUBE of {} keys", keys.len())));
    }
    let set = |without: usize| keys.iter().copied().filter(|place| (without >> place) & 1 == 0).collect();
    Ok((0..1 << keys.len()).map(set).collect())
}

/// `(a, b)` is two keys. A tuple that only the binder has made, as the item of a Nested, is one: that shows in sets of keys alone.
pub(super) fn keys_of(key: Expr, s: &Scope<'_>) -> Vec<Expr> {
    let parts = key.call("tuple").filter(|_| !s.has_sets || s.written_tuples.contains(&key.key()));
    parts.map(<[Expr]>::to_vec).unwrap_or_else(|| vec![key])
}

impl Binder<'_> {
    pub(super) fn group_by<'q>(&self, sel: &'q ast::Select, s: &mut Scope<'q>) -> Result<GroupBy> {
        let mut group = GroupBy { keyless_sets: sel.keyless_cube.is_some(), ..GroupBy::default() };
        let Some(written) = &sel.group_by else { return Ok(group) };
        group.written = true;
        group.totals = written.with_totals;
        s.forbid = Some(Clause::GroupBy);
        let sets: Option<Vec<Vec<usize>>> = match &written.kind {
            ast::GroupByKind::All => {
                group.all = true;
                None
            }
            ast::GroupByKind::Keys(list) => {
                for key in self.group_keys(list, false, &mut group, sel, s)? {
                    group.add(key, self);
                }
                None
            }
            ast::GroupByKind::Rollup(list) | ast::GroupByKind::Cube(list) => {
                group.cube = Some(matches!(written.kind, ast::GroupByKind::Cube(_)));
                group.all = list.is_empty();
                let keys = self.set_places(list, &mut group, sel, s)?;
                group.cube.filter(|_| !group.all).map(|cube| subsets(&keys, cube)).transpose()?
            }
            ast::GroupByKind::GroupingSets(lists) => {
                Some(lists.iter().map(|list| self.set_places(list, &mut group, sel, s)).collect::<Result<_>>()?)
            }
        };
        s.forbid = None;
        let of_rows = !matches!(written.kind, ast::GroupByKind::GroupingSets(_));
        // One set is a plain GROUP BY, which has totals, unless its keys are to be Nullable.
        let is_plain = group.totals && !of_rows && !self.settings().bool_or("group_by_use_nulls", false)?;
        if let Some(sets) = sets.filter(|sets| !is_plain || sets.len() > 1) {
            self.grouping_sets(sets, of_rows, &mut group, s)?;
        }
        s.grouped = Some(group.grouped(group.all));
        Ok(group)
    }

    /// ROLLUP or CUBE behind GROUP BY ALL, once the list has told the keys. Whether the list is to be bound again, because what it
    /// means depends on them.
    pub(super) fn sets_of_all(&self, items: &[Item], group: &mut GroupBy, s: &mut Scope<'_>) -> Result<bool> {
        let Some(cube) = group.cube.filter(|_| group.all) else { return Ok(false) };
        for key in all_keys(items, s).into_iter().flat_map(|key| keys_of(key, s)) {
            group.add(key, self);
        }
        if !group.keys.is_empty() {
            let keys: Vec<usize> = (0..group.keys.len()).collect();
            self.grouping_sets(subsets(&keys, cube)?, true, group, s)?;
        }
        let has_asked = s.grouped.replace(group.grouped(false)).is_some_and(|before| before.untold.is_some());
        let again = has_asked || group.sets.is_some() && self.settings().bool_or("group_by_use_nulls", false)?;
        if again && !s.cyclic {
            s.cache.clear();
            s.windows.clear();
        }
        Ok(again)
    }

    /// The places of a set's keys, each once.
    fn set_places<'q>(
        &self,
        list: &'q [ast::Expr],
        group: &mut GroupBy,
        sel: &'q ast::Select,
        s: &mut Scope<'q>,
    ) -> Result<Vec<usize>> {
        let mut out = Vec::new();
        for key in self.group_keys(list, true, group, sel, s)? {
            let place = group.add(key, self);
            if !out.contains(&place) {
                out.push(place);
            }
        }
        Ok(out)
    }

    /// `GROUP BY (a, b)` is `GROUP BY a, b`, also where an alias stands for the tuple. `of_sets`: they are those of ROLLUP, CUBE or GROUPING SETS.
    fn group_keys<'q>(
        &self,
        list: &'q [ast::Expr],
        of_sets: bool,
        group: &mut GroupBy,
        sel: &'q ast::Select,
        s: &mut Scope<'q>,
    ) -> Result<Vec<Expr>> {
        let mut out = Vec::new();
        for e in list {
            let e = match self.position(e)? {
                Some(n) if sel.projection.iter().any(crate::sql::is_several) => {
                    out.push(self.behind_star(n, &sel.projection, group, s)?);
                    continue;
                }
                Some(n) => item_at(&sel.projection, n)?,
                None => e,
            };
            if crate::sql::is_several(e) {
                let mut items = Vec::new();
                self.expand(e, s, &mut items)?;
                out.extend(items.into_iter().map(|item| item.expr));
                continue;
            }
            match (&e.kind, e.alias.is_none()) {
                // Of sets `()` is a key as any other constant.
                (ast::ExprKind::Function(f), true)
                    if f.name == "tuple" && f.parameters.is_none() && !(of_sets && f.args.is_empty()) =>
                {
                    for part in &f.args {
                        out.push(self.expr(part, s)?);
                    }
                }
                _ => out.extend(keys_of(self.list_expr(e, s)?, s)),
            }
        }
        Ok(out)
    }

    fn grouping_sets(
        &self,
        sets: Vec<Vec<usize>>,
        of_rows: bool,
        group: &mut GroupBy,
        s: &mut Scope<'_>,
    ) -> Result<()> {
        if group.totals && !of_rows {
            return Err(Error::unsupported("WITH TOTALS with GROUPING SETS"));
        }
        if sets.len() > MAX_GROUPING_SETS || group.keys.len() > 60 {
            return Err(Error::unsupported("so many GROUPING SETS or keys of them"));
        }
        // DataFusion tells sets apart by 64 bits: one for each key, and the others count the repeats of a set.
        if group.keys.len() + (usize::BITS - most_repeats(&sets).leading_zeros()) as usize > 64 {
            return Err(Error::unsupported("one set so many times in GROUPING SETS of so many keys"));
        }
        // DataFusion cannot give out such keys, and those of sets are not made bytes.
        let is_empty: fn(&Type) -> bool = |ty| matches!(ty.base(), Type::Tuple(all) if all.is_empty());
        // One that stands alone and is never NULL has one value.
        let is_constant = |ty: &Type| is_empty(ty) && !ty.is_nullable();
        if group.keys.iter().any(|(_, key)| !is_constant(&key.ty) && key.ty.is_or_holds(is_empty)) {
            return Err(Error::unsupported("an empty tuple inside of a key of ROLLUP, CUBE or GROUPING SETS"));
        }
        if self.settings().bool_or("group_by_use_nulls", false)? {
            let texts: Vec<String> = group.keys.iter().map(|(_, key)| key.key()).collect();
            for (column, key) in &mut group.keys {
                // `GROUP BY k, k + 1`: what the second one is would change with the first one's type.
                let (mut parts, mut within) = (0, 0);
                key.visit(&mut |part| {
                    parts += 1;
                    within += usize::from(parts > 1 && texts.contains(&part.key()));
                });
                group.parts |= within > 0;
                if s.cyclic || is_empty(&key.ty) || (matches!(key.ty, Type::Tuple(_)) && key.as_literal().is_some()) {
                    let what = "group_by_use_nulls = 1 with a constant tuple as a key, or aliases that name each other";
                    return Err(Error::unsupported(what));
                }
                if key.ty.can_be_nullable() {
                    column.ty = Type::nullable(key.ty.clone());
                } else if matches!(key.ty.unnamed(), Type::LowCardinality(_)) {
                    column.ty = Type::nullable(key.ty.unnamed().clone());
                }
            }
            // What aliases were bound to has no NULL yet.
            s.cache.clear();
        }
        group.sets = Some(GroupingSets { sets, id: self.fresh(), of_rows });
        Ok(())
    }

    /// A set of constants alone has a group of no rows, as the empty one has. Where there is such a set, the constants, which nobody
    /// reads, are taken out of the keys. Gives what then makes [`GroupingSets::id`] as it is for the sets that were written.
    pub(super) fn without_constant_sets(
        &self,
        keys: &mut Vec<(Col, Expr)>,
        sets: &mut GroupingSets,
    ) -> Result<Option<(Col, Expr)>> {
        let varies = |(_, key): &(Col, Expr)| key.as_literal().is_none();
        let kept: Vec<usize> = (0..keys.len()).filter(|place| keys.get(*place).is_some_and(varies)).collect();
        if sets.sets.iter().all(|set| set.is_empty() || set.iter().any(|place| kept.contains(place))) {
            return Ok(None);
        }
        let written = ids_of(&sets.sets, keys.len());
        keys.retain(varies);
        for set in &mut sets.sets {
            *set = set.iter().filter_map(|place| kept.binary_search(place).ok()).collect();
        }
        let column = Col { id: std::mem::replace(&mut sets.id, self.fresh()), ty: Type::UInt64 };
        let args = vec![Expr::column(sets.id, Type::UInt64), ids_of(&sets.sets, keys.len()), written];
        let id = coerce(self.simple_call("transform", args)?, &column.ty, &self.env.context)?;
        Ok(Some((column, id)))
    }

    /// The expression that a position means where it lies behind a `*` of the list, or is a part of what that stands for.
    fn behind_star<'q>(&self, n: i64, list: &[ast::Expr], group: &mut GroupBy, s: &mut Scope<'q>) -> Result<Expr> {
        let listed = group.listed.take().map_or_else(|| self.columns_listed(list, s), Ok)?;
        match item_at(group.listed.insert(listed).as_slice(), n)? {
            Listed::Matched(column) => self.counted_copy(column),
            Listed::Written(place) => self.expr(item_at(list, *place)?, s),
        }
    }

    fn columns_listed<'q>(&self, list: &[ast::Expr], s: &mut Scope<'q>) -> Result<Vec<Listed>> {
        let mut listed = Vec::new();
        for (place, e) in (1..).zip(list) {
            let mut own = Vec::new();
            match self.expand(e, s, &mut own)? {
                true => listed.extend(own.into_iter().map(|item| Listed::Matched(item.expr))),
                false => listed.push(Listed::Written(place)),
            }
        }
        Ok(listed)
    }

    /// `GROUP BY 2`, where numbers mean columns of the list: the second one; -1 is the last.
    pub(super) fn position(&self, e: &ast::Expr) -> Result<Option<i64>> {
        let Some(n) = position(e) else { return Ok(None) };
        Ok(self.settings().bool_or("enable_positional_arguments", true)?.then_some(n))
    }
}

/// The array of what [`GroupingSets::id`] is for each set. Above the bits of so many `keys` DataFusion counts how often it stood before.
fn ids_of(sets: &[Vec<usize>], keys: usize) -> Expr {
    let mut counts: HashMap<u64, u64> = HashMap::new();
    let mut ids = Vec::with_capacity(sets.len());
    for set in sets {
        let without = (0..keys).fold(0u64, |bits, place| (bits << 1) | u64::from(!set.contains(&place)));
        let before = counts.entry(without).or_default();
        ids.push(Value::UInt((*before << keys) | without));
        *before += 1;
    }
    Expr::literal(Value::Array(ids.into()), Type::array(Type::UInt64))
}

/// How often the most frequent set stands again, in any order of its keys.
fn most_repeats(sets: &[Vec<usize>]) -> usize {
    let mut counts: HashMap<Vec<usize>, usize> = HashMap::new();
    for mut set in sets.iter().cloned() {
        set.sort_unstable();
        *counts.entry(set).or_default() += 1;
    }
    counts.into_values().max().map_or(0, |most| most - 1)
}
