//! JOIN: its kinds and strictness, the conditions by which rows meet, and what the columns of both sides mean above it.
//!
//! Invariant: a side whose rows may be without a partner has nothing computed above the join that ClickHouse computes below it: there
//! each column holds its type's default, or NULL with join_use_nulls.

mod using;

use super::case::truth;
use super::column::place;
use super::join_on::{Keyed, constants, equality, ids, joins, last_of_keys, settle, with_arrays, within};
use super::marks::take_off;
use super::random::has_random_column;
use super::{Binder, Scope, Source, SourceColumn, Target};
use crate::bind::Clause;
use crate::expr::{Expr, ExprKind};
use crate::plan::{Alternative, Col, Comparison, Inequality, Join, Nulls, Pick, Plan, no_keys};
use crate::sql::ast::{self, JoinKind, JoinStrictness};
use crate::typing::common_type;
use olly_types::schema::{ColumnDef, Engine};
use olly_types::{Code, Error, Result, Type};
use std::borrow::Cow;
use std::ops::Range;
use using::{Using, common_columns, has_dot, is_renamed};

/// What a column of USING means without a table's name.
pub(crate) struct Merged {
    pub value: Expr,
    /// It is the right table's, so that the left one's own is another.
    pub right: bool,
    /// The columns (table, place) whose value it may be: a later USING gives them its type.
    pub stands: Vec<(usize, usize)>,
}

/// How a join is done.
#[derive(Clone, Copy)]
pub(super) struct Way {
    kind: Join,
    /// The right table is on the left of the plan: RIGHT is LEFT from there.
    swapped: bool,
    /// Whether the left and the right table may have nothing for a row.
    optional: [bool; 2],
    asof: bool,
    /// Rows may meet by any condition.
    free: bool,
    /// Nobody sees which partner a row has got.
    any_partner: bool,
}

impl Way {
    /// A correlated subquery: each row gets the first of its rows that meets it, or for EXISTS any.
    pub(super) fn subquery(exists: bool) -> Way {
        let kind = Join::Match { pick: Pick::First, outer: true };
        Way { kind, swapped: false, optional: [false, true], asof: false, free: true, any_partner: exists }
    }

    fn of(kind: JoinKind, strictness: JoinStrictness) -> Result<Way> {
        let asof = strictness == JoinStrictness::Asof;
        let way = |kind, swapped, optional| Way { kind, swapped, optional, asof, free: false, any_partner: false };
        let right = kind == JoinKind::Right;
        let outer = if right { [true, false] } else { [false, true] };
        let first = |outer| Join::Match { pick: Pick::First, outer };
        Ok(match (kind, strictness) {
            (JoinKind::Cross | JoinKind::Comma, _) => way(Join::Cross, false, [false; 2]),
            (JoinKind::Paste, _) => way(Join::Match { pick: Pick::Same, outer: false }, false, [false; 2]),
            (JoinKind::Inner, JoinStrictness::All) => way(Join::Inner, false, [false; 2]),
            (JoinKind::Left | JoinKind::Right, JoinStrictness::All) => way(Join::Left, right, outer),
            (JoinKind::Full, JoinStrictness::All) => way(Join::Full, false, [true; 2]),
            (JoinKind::Inner, JoinStrictness::Any) => {
                way(Join::Match { pick: Pick::Once, outer: false }, false, [false; 2])
            }
            (JoinKind::Left | JoinKind::Right, JoinStrictness::Any) => way(first(true), right, outer),
            (JoinKind::Full, JoinStrictness::Any) => return Err(Error::unsupported("ANY FULL JOIN")),
            (_, JoinStrictness::Semi) => way(first(false), right, outer),
            (_, JoinStrictness::Anti) => way(Join::Anti, right, outer),
            (JoinKind::Inner | JoinKind::Left, JoinStrictness::Asof) => {
                let outer = kind == JoinKind::Left;
                way(Join::Match { pick: Pick::Closest, outer }, false, [false, outer])
            }
            (_, JoinStrictness::Asof) => {
                return Err(Error::unsupported("ASOF JOIN other than ASOF and ASOF LEFT"));
            }
        })
    }
}

pub(super) fn extended(input: Plan, exprs: Vec<(Col, Expr)>) -> Plan {
    if exprs.is_empty() { input } else { Plan::Extend { input: input.into(), exprs } }
}

/// Notes the columns of a table that its ON says to be equal to what their names mean among the tables before it.
fn note_equal(on: &ast::Expr, table: usize, s: &mut Scope<'_>) {
    let ast::ExprKind::Function(f) = &on.kind else { return };
    if f.name.eq_ignore_ascii_case("and") {
        f.args.iter().for_each(|e| note_equal(e, table, s));
    }
    let ("equals" | "isNotDistinctFrom", [a, b]) = (f.name.as_str(), f.args.as_slice()) else { return };
    let column = |e: &ast::Expr| {
        let ast::ExprKind::Identifier(parts) = &e.kind else { return None };
        let names: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
        let (t, c) = place(&names, &s.sources, false).ok().flatten()?;
        // A name that means this table's column by itself stays that.
        (t != table || *s.sources.get(t)?.columns.get(c)?.name != *names.join(".")).then_some((t, c))
    };
    let (Some(a), Some(b)) = (column(a), column(b)) else { return };
    let (left, (t, c)) = (a.min(b), a.max(b));
    let Some((own, before)) = s.sources.split_last_mut().filter(|_| t == table) else { return };
    let Some(name) = own.columns.get(c).map(|c| c.name.to_string()) else { return };
    let is_meant = match s.merged.get(&name) {
        Some(merged) => merged.stands == [left],
        None => place(&[name.as_str()], before, false).ok().flatten() == Some(left),
    };
    if is_meant {
        own.equal.push(name);
    }
}

impl Binder<'_> {
    pub(super) fn join<'q>(&self, mut left: Plan, join: &ast::Join, s: &mut Scope<'q>) -> Result<Plan> {
        let strictness = self.strictness(join)?;
        let old = strictness == JoinStrictness::Any
            && self.settings().bool_or("any_join_distinct_right_table_keys", false)?;
        let way = match join.kind {
            // As in old versions: all rows of the left table that have a partner.
            JoinKind::Inner if old => Way::of(JoinKind::Left, JoinStrictness::Semi)?,
            JoinKind::Right if old => {
                return Err(Error::unsupported("ANY RIGHT JOIN with any_join_distinct_right_table_keys"));
            }
            kind => Way::of(kind, strictness)?,
        };
        let (mut right, source) = self.right_table(&join.table, s)?;
        // Only a table of the catalog has a database in its source's name.
        if let (ast::TableExprKind::Table(_), Some((database, name))) = (&join.table.kind, &source.name)
            && let Some(table) = self.table_to_read(database, name).filter(|t| t.engine == Engine::Join)
        {
            let nulls = self.settings().bool_or("join_use_nulls", false)?;
            super::keyed_table::fits(&table, join.kind, strictness, nulls)?;
        }
        // Each of them would use the right table's rows for itself: give those without a partner, or take each once.
        let takes_once =
            join.kind == JoinKind::Paste || join.kind == JoinKind::Inner && strictness == JoinStrictness::Any && !old;
        if (way.optional[0] || takes_once) && s.sources.first().is_some_and(super::shards::has_several) {
            return Err(Error::unsupported("RIGHT, FULL, ANY INNER and PASTE JOIN of a table on several shards"));
        }
        self.note_direct(&source)?;
        let before = s.sources.len();
        let own = join.table.alias.as_ref().map(|a| a.value.as_str());
        if let Some(alias) = own.filter(|own| s.sources.iter().any(|t| t.alias.as_deref() == Some(*own))) {
            let text = format!("Multiple table expressions with alias {alias}");
            return Err(Error::new(Code::MultipleExpressionsForAlias, text));
        }
        s.add_joined(&join.table, source);
        let has_totals = s.sources.iter().any(|t| t.totals.is_some());
        if has_totals {
            s.beside_totals.extend([&left, &right].into_iter().flat_map(super::constant_columns::of));
        }
        // NATURAL JOIN without a common column is an inner one, whichever it says.
        let natural = join.constraint == ast::JoinConstraint::Natural && join.strictness.is_none() && !old;
        let is_inner = natural && common_columns(&s.sources, join.span).is_empty();
        let way = if is_inner { Way::of(JoinKind::Inner, strictness)? } else { way };
        left = self.alias_columns(left, 0..before, way.optional[0] || has_totals, s);
        right = self.alias_columns(right, before..before + 1, way.optional[1] || has_totals, s);
        let (mut on, mut conditions, mut using) = (Vec::new(), Vec::new(), Vec::new());
        match &join.constraint {
            ast::JoinConstraint::None if matches!(join.kind, JoinKind::Cross | JoinKind::Comma) => {}
            // All rows have one key.
            ast::JoinConstraint::None if join.kind == JoinKind::Paste => on.push(constants(true)),
            ast::JoinConstraint::None => {
                return Err(Error::new(Code::InvalidJoinOnExpression, "Expected ON or USING after JOIN"));
            }
            ast::JoinConstraint::Using(_) | ast::JoinConstraint::Natural => {
                let common = match &join.constraint {
                    ast::JoinConstraint::Using(columns) => Cow::Borrowed(columns.as_slice()),
                    _ => Cow::Owned(common_columns(&s.sources, join.span)),
                };
                if join.constraint == ast::JoinConstraint::Natural && !s.is_stored && common.iter().any(has_dot) {
                    // ClickHouse does not compare them.
                    return Err(Error::unsupported("NATURAL JOIN of tables that share a name with a dot"));
                }
                if way.optional[0] && common.iter().any(is_renamed) {
                    // In ClickHouse the name means another value there than `*` shows under it.
                    return Err(Error::unsupported("an alias in USING of a RIGHT or FULL JOIN"));
                }
                if common.is_empty() {
                    on.push(constants(true));
                }
                let mut typed = [Vec::new(), Vec::new()];
                using = self.using(&common, way, before, &mut typed, s)?;
                let [of_left, of_right] = typed;
                (left, right) = (extended(left, of_left), extended(right, of_right));
                for Using { keys: (l, r), .. } in &using {
                    on.push(self.join_key(l.clone(), r.clone())?);
                }
                if way.swapped {
                    on = on.into_iter().map(|(l, r)| (r, l)).collect();
                }
            }
            ast::JoinConstraint::On(e) => {
                if join.kind == JoinKind::Inner {
                    note_equal(e, before, s);
                }
                let keep = s.forbid.replace(Clause::JoinOn);
                conditions = self.conditions(e, &right, s)?;
                conditions.iter_mut().for_each(take_off);
                s.forbid = keep;
                [left, right] = with_arrays([left, right], s)?;
                if let [Expr { kind: ExprKind::Column(_), .. }] = conditions.as_slice() {
                    return Err(Error::new(Code::InvalidJoinOnExpression, "JOIN ON takes a condition, not a column"));
                }
                if let [only] = conditions.as_slice()
                    && only.as_literal().is_some()
                    && !matches!(only.ty.base(), Type::UInt8 | Type::Bool | Type::Nothing)
                    && !s.is_stored
                {
                    return Err(Error::new(
                        Code::InvalidJoinOnExpression,
                        format!("Wrong type {} of JOIN expression", only.ty),
                    ));
                }
                [left, right] = self.before_join([left, right], &mut conditions);
            }
        }
        let (left, right) = if way.swapped { (right, left) } else { (left, right) };
        let nulls = Nulls::default();
        let plan = self.joined(way, left, right, on, conditions, &nulls)?;
        self.above(way, before, using, &nulls, s)?;
        Ok(plan)
    }

    /// ANY, ALL, …, as written or by the setting.
    fn strictness(&self, join: &ast::Join) -> Result<JoinStrictness> {
        if let Some(strictness) = join.strictness {
            return Ok(strictness);
        }
        match self.settings().get("join_default_strictness").unwrap_or("ALL") {
            "ALL" => Ok(JoinStrictness::All),
            "ANY" => Ok(JoinStrictness::Any),
            _ if matches!(join.kind, JoinKind::Cross | JoinKind::Comma | JoinKind::Paste) => Ok(JoinStrictness::All),
            _ => {
                let text = "Expected ANY or ALL in JOIN section, because setting (join_default_strictness) is empty";
                Err(Error::new(Code::ExpectedAllOrAny, text))
            }
        }
    }

    /// Columns of tables that are computed of others (ALIAS, and those that came later than rows), computed for the tables' own rows:
    /// `all` where a later row may have none of these, else the random ones, which stay the same where a row is repeated.
    /// A constant ALIAS is one in all rows, as in ClickHouse. What cannot be bound says so to who names it.
    pub(super) fn alias_columns(&self, mut plan: Plan, tables: Range<usize>, all: bool, s: &mut Scope<'_>) -> Plan {
        for t in tables {
            if !all && !s.sources.get(t).is_some_and(has_random_column) {
                continue;
            }
            let mut exprs = Vec::new();
            for c in 0..s.sources.get(t).map_or(0, |source| source.columns.len()) {
                let made = s
                    .sources
                    .get(t)
                    .is_some_and(|source| source.columns.get(c).is_some_and(|c| made(source, c, s.names_virtual)));
                if !made || s.changed.contains_key(&(t, c)) {
                    continue;
                }
                let own = s.sources.get(t).and_then(|source| Some((source, source.columns.get(c)?)));
                let is_alias = own
                    .is_some_and(|(source, c)| matches!(c.target, Target::Alias(_)) && !self.is_virtual_in(source, c));
                if let Ok(e) = self.source_column(s, t, c)
                    && !matches!(e.kind, ExprKind::Column(_))
                    && (!is_alias || e.as_literal().is_none())
                    && (all || e.has_random())
                {
                    let column = Col { id: self.fresh(), ty: e.ty.clone() };
                    let value = column.expr();
                    self.keep_parts_hidden(&s.marked(e.clone(), t, c), &s.marked(value.clone(), t, c), &mut s.items);
                    s.change(t, c, value);
                    exprs.push((column, e));
                }
            }
            plan = self.share_random(plan, exprs.iter_mut().map(|(_, e)| e).collect(), Vec::new(), &[]);
            plan = extended(plan, exprs);
        }
        plan
    }

    /// The join of two plans, the second of which is the optional one, if one is.
    pub(super) fn joined(
        &self,
        way: Way,
        mut left: Plan,
        mut right: Plan,
        mut on: Vec<(Expr, Expr)>,
        conditions: Vec<Expr>,
        nulls: &Nulls,
    ) -> Result<Plan> {
        let (left_ids, right_ids) = (ids(&left), ids(&right));
        // With USING the last key is what ASOF compares.
        let by_name = way.asof && conditions.is_empty();
        let picks = matches!(way.kind, Join::Match { .. }) && !way.free;
        let conditions = if picks { self.factored(&conditions, &left_ids, &right_ids)? } else { conditions };
        // Values without a common type are compared all the same, where that is no JOIN's condition.
        let is_no_key = |e: &Expr| {
            let key = |(a, b): (&Expr, &Expr)| self.join_key(a.clone(), b.clone());
            way.free && equality(e, &left_ids, &right_ids).map(key).is_some_and(|key| key.is_err())
        };
        let (compared, conditions): (Vec<Expr>, Vec<Expr>) = conditions.into_iter().partition(is_no_key);
        let Keyed { on: keys, mut rest, .. } = self.keyed(conditions, &left_ids, &right_ids)?;
        rest.extend(compared);
        on.extend(keys);
        let mut kind = way.kind;
        if way.asof && on.len() <= usize::from(by_name) {
            if !by_name {
                // That the inequality is missing is told first.
                self.closest(&mut rest, &left_ids, &right_ids)?;
            }
            return Err(Error::unsupported("ASOF JOIN without an equality of columns"));
        }
        let closest = match on.pop_if(|_| by_name) {
            Some((left, right)) => Some(self.asof(Inequality { left, order: Comparison::GreaterOrEquals, right })?),
            None => way.asof.then(|| self.closest(&mut rest, &left_ids, &right_ids)).transpose()?,
        };
        let mut alternatives = match on.is_empty() {
            true => self.without_keys(way, &mut rest, &left_ids, &right_ids)?,
            false => vec![Keyed { on, compared: Vec::from_iter(closest), ..Keyed::default() }],
        };
        // Rows of the left look their partners up by equal keys.
        let looks_up = !(way.optional[0] || way.free || way.asof);
        if let [only] = alternatives.as_mut_slice() {
            rest.append(&mut only.rest);
            if looks_up && rest.is_empty() {
                right = self.asked_by_key(right, &only.on);
            }
            kind = if only.on.is_empty() { Join::Cross } else { kind };
        }
        // What one side alone decides is decided before partners are looked for.
        if matches!(kind, Join::Match { .. } | Join::Anti) {
            right = self.filtered_by(right, rest.extract_if(.., |e| within(e, &right_ids)).collect())?;
        }
        if let Join::Match { pick, outer } = &mut kind {
            let of_left = |e: &mut Expr| !*outer && (within(e, &left_ids) || e.as_literal().is_some());
            left = self.filtered_by(left, rest.extract_if(.., of_left).collect())?;
            // A constant beside ASOF asks nothing of a partner.
            let is_mixed = rest.iter().any(|e| !(within(e, &left_ids) || way.asof && e.as_literal().is_some()));
            *pick = picked(way, *pick, &alternatives, is_mixed)?;
            let takes_last = self.settings().bool_or("join_any_take_last_row", false)?
                && !self.settings().joins_only_by(&["partial_merge", "full_sorting_merge"]);
            if takes_last && looks_up && !is_mixed && *pick != Pick::Same {
                let [only] = alternatives.as_slice() else {
                    return Err(Error::unsupported("join_any_take_last_row in a JOIN by alternatives (OR)"));
                };
                right = last_of_keys(right, &only.on);
            }
        }
        // An inner join's further conditions are a filter over it.
        let above = if matches!(kind, Join::Cross | Join::Inner) { std::mem::take(&mut rest) } else { Vec::new() };
        let whole = |own: Keyed| {
            let residual = self.all([own.rest, rest.clone()].concat())?;
            Ok(Alternative { on: own.on, compared: own.compared, residual, is_inner_only: own.is_inner_only })
        };
        let by = alternatives.into_iter().map(whole).collect::<Result<_>>()?;
        let mut join = Plan::Join { left: left.into(), right: right.into(), kind, by, nulls: Nulls::clone(nulls) };
        super::join_range::without_crossing(&mut join);
        self.filtered_by(join, above)
    }

    /// How rows meet where no equality must hold for all: by alternatives, which are taken out of the conditions, within a range,
    /// or each with each.
    fn without_keys(
        &self,
        way: Way,
        conditions: &mut Vec<Expr>,
        left: &[usize],
        right: &[usize],
    ) -> Result<Vec<Keyed>> {
        let alternatives = if way.free { Vec::new() } else { self.alternatives(conditions, left, right)? };
        if !alternatives.is_empty() {
            return Ok(alternatives);
        }
        let is_inner = matches!(way.kind, Join::Inner | Join::Cross);
        if !is_inner && !way.free {
            settle(conditions);
        }
        let mut is_inner_only = false;
        let on = match conditions.as_slice() {
            _ if is_inner => Vec::new(),
            [only] if only.as_literal().is_some() => vec![constants(truth(&conditions.remove(0)) == Some(true))],
            all if way.free || joins(all, way.kind, left, right) => vec![constants(true)],
            // A WHERE above may still make it an inner one.
            _ if matches!(way.kind, Join::Left | Join::Full) => {
                is_inner_only = true;
                vec![constants(true)]
            }
            _ => return Err(no_keys()),
        };
        // The one partner of a row is the first in its table's order, which sorting would lose.
        let is_picked = matches!(way.kind, Join::Match { .. }) && !way.any_partner;
        let compared = if is_picked { Vec::new() } else { self.range(conditions, left, right)? };
        Ok(vec![Keyed { on, compared, rest: Vec::new(), is_inner_only }])
    }

    fn all(&self, conditions: Vec<Expr>) -> Result<Option<Expr>> {
        if conditions.is_empty() { Ok(None) } else { self.connective("and", conditions).map(Some) }
    }

    pub(super) fn filtered_by(&self, plan: Plan, conditions: Vec<Expr>) -> Result<Plan> {
        Ok(match self.all(conditions)? {
            Some(predicate) => Plan::Filter { input: plan.into(), predicate },
            None => plan,
        })
    }

    /// What columns mean above the join.
    fn above<'q>(&self, way: Way, before: usize, using: Vec<Using>, nulls: &Nulls, s: &mut Scope<'q>) -> Result<()> {
        let [left, right] = way.optional;
        let use_nulls = self.settings().bool_or("join_use_nulls", false)?;
        if use_nulls {
            for t in (0..before).filter(|_| left).chain((before..before + 1).filter(|_| right)) {
                s.nulls.entry(t).or_insert_with(|| Nulls::clone(nulls));
            }
            if left {
                for merged in s.merged.values_mut() {
                    merged.value = self.or_null(merged.value.clone(), nulls)?;
                }
                for item in &mut s.items {
                    item.expr = self.or_null(item.expr.clone(), nulls)?;
                }
            }
        }
        for Using { name, item, ty, sides: [(l, of_left), (r, of_right)], .. } in using {
            let shown = |e: Expr, optional| if use_nulls && optional { self.or_null(e, nulls) } else { Ok(e) };
            let (l, r) = (shown(l, left)?, shown(r, right)?);
            let (value, stands) = match way.optional {
                [true, true] => (self.either(l, r, &ty)?, [of_left, of_right].concat()),
                [true, false] => (r, of_right),
                _ => (l, of_left),
            };
            // An alias comes before the name of USING; `t.array` stays the left table's own item.
            if let Some(item) = item.and_then(|i| s.items.get_mut(i)).filter(|item| item.alias.is_some()) {
                item.expr = value.clone();
            }
            s.merged.insert(name, Merged { value, right: way.optional == [true, false], stands });
        }
        // What aliases meant in a condition was the columns below.
        s.cache.clear();
        Ok(())
    }

    /// The column as it is where a join has no row for it: NULL, where the type can have it.
    pub(super) fn or_null(&self, e: Expr, nulls: &Nulls) -> Result<Expr> {
        if e.ty.is_nullable() || matches!(e.ty.unnamed(), Type::Array(_) | Type::Map(..) | Type::AggregateFunction(_)) {
            return Ok(e);
        }
        let ty = Type::nullable(e.ty.clone());
        let ExprKind::Column(of) = e.kind else { return super::coerce(e, &ty, &self.env.context) };
        let mut nulls = nulls.borrow_mut();
        if let Some((c, _)) = nulls.iter().find(|(_, known)| *known == of) {
            return Ok(Expr::column(c.id, ty));
        }
        let id = self.fresh();
        nulls.push((Col { id, ty: ty.clone() }, of));
        self.note_shown(id, &e);
        Ok(Expr::column(id, ty))
    }

    /// Both sides of an equality in one type.
    pub(super) fn join_key(&self, l: Expr, r: Expr) -> Result<(Expr, Expr)> {
        let plain = |ty: &Type| ty.without_simple().without_low_cardinality().clone();
        let (a, b) = (plain(&l.ty), plain(&r.ty));
        let common = match common_type(&[a.clone(), b.clone()]) {
            Ok(common) => common,
            // UInt64 with a signed type: the numbers are compared.
            Err(_) if a.base().is_integer() && b.base().is_integer() => {
                let number = Type::Decimal(20, 0);
                if a.is_nullable() || b.is_nullable() { Type::nullable(number) } else { number }
            }
            Err(_) => {
                let text = format!("Cannot infer common type for JOIN keys of types {} and {}", l.ty, r.ty);
                return Err(Error::new(Code::NoCommonType, text));
            }
        };
        Ok((super::coerce(l, &common, &self.env.context)?, super::coerce(r, &common, &self.env.context)?))
    }
}

/// Which partner a row gets by these alternatives. `is_mixed`: beside them stands a condition on both tables.
fn picked(way: Way, pick: Pick, alternatives: &[Keyed], is_mixed: bool) -> Result<Pick> {
    let is_plain = !is_mixed && alternatives.iter().all(|own| own.rest.is_empty());
    match (pick, alternatives.len() > 1) {
        // ClickHouse gives a row of the right the first of the left that any of them finds.
        (_, true) if way.swapped => Err(Error::unsupported("ANY RIGHT and SEMI RIGHT JOIN by alternatives (OR)")),
        _ if is_plain => Ok(pick),
        (Pick::Once, true) => Err(Error::unsupported("ANY INNER JOIN by alternatives (OR) of more than equalities")),
        // As in ClickHouse, rows of the right may then be partners of several.
        (Pick::First | Pick::Once, _) => Ok(Pick::First),
        _ => {
            let text =
                "Non equi conditions from JOIN ON section are supported only for ALL INNER/LEFT/FULL/RIGHT JOINs";
            Err(Error::new(Code::InvalidJoinOnExpression, text))
        }
    }
}

/// Whether a column's values are computed. `virtuals`: those count that most queries do not name.
pub(super) fn made(source: &Source, column: &SourceColumn, virtuals: bool) -> bool {
    match &column.target {
        Target::Alias(_) | Target::PartitionOf(_) => virtuals || !super::virtuals::NAMES.contains(&&*column.name),
        Target::Stored(id) => source.scan.as_ref().is_some_and(|scan| {
            let scan = scan.borrow();
            scan.snapshot.schema().column(*id).is_some_and(ColumnDef::is_read_by_expression)
        }),
        Target::Expiring(..) | Target::OfPart | Target::Number | Target::Measured(_) => true,
        Target::Column(_) => false,
    }
}
