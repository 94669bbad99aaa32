//! When the time of a TTL has come, for rows and for values of a column.
//!
//! Invariant: as in ClickHouse, a time beyond the range of its column's type does not wrap into the past, and the time 0 means never.

use super::call::typed_call;
use super::changed::{Partition, outputs};
use super::{Binder, Scope, call_named, cast};
use crate::ddl::{reads_column, terms_of_ttl};
use crate::exec::QueryEnv;
use crate::expr::{Expr, may_fail, of_ttl};
use crate::plan::{Bound, Plan};
use crate::sql::display::{format_expr, quoted_ident};
use crate::sql::rewrite::{beside_columns, for_each_child, is_within};
use crate::sql::{ast, expression_of};
use olly_types::schema::{ColumnDef, DefaultKind, TableSchema};
use olly_types::text::quote;
use olly_types::{Result, Type, Value};
use std::sync::Arc;

/// Which values of a column with a TTL are read as its default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Hidden {
    #[default]
    Expired,
    /// See [`has_truly_passed`].
    TrulyExpired,
    /// Only those that a default reads. For all that writes rows anew, and is not there to take values away.
    InDefaults,
    /// For TTLs' times and the table's TTL, which ClickHouse applies before those of columns, and for the defaults that its merges store before.
    None,
}

/// How who applies TTLs sees a table. The default is how all others do.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct TtlView {
    pub hidden: Hidden,
    /// Of a table that folds rows: those with a later number of arrival are left alone.
    pub arrived_by: Option<u64>,
    /// Whether it is an error that a column's TTL fails for a row. Else that value has not expired.
    pub is_strict: bool,
}

/// The text of the condition that `time`, an expression over a table's columns, has passed.
pub(crate) fn has_passed(env: &Arc<QueryEnv>, table: &TableSchema, time: &ast::Expr) -> String {
    let moment = moment(env, table, time);
    format!("{moment} <= now() AND toInt64({moment}) != 0")
}

/// The same, but not because it has wrapped into the past, as `toDateTime(t) + INTERVAL 100 YEAR` does, nor because it is made of a
/// value that another TTL has taken.
pub(crate) fn has_truly_passed(env: &Arc<QueryEnv>, table: &TableSchema, time: &ast::Expr) -> String {
    let all = [vec![has_passed(env, table, time)], has_not_wrapped(env, table, time), is_not_blanked(env, table, time)];
    all.concat().join(" AND ")
}

/// The conditions that no column of a time has expired and stores the default of its type.
fn is_not_blanked(env: &Arc<QueryEnv>, table: &TableSchema, time: &ast::Expr) -> Vec<String> {
    let text = format_expr(time);
    let read = table
        .columns
        .iter()
        .filter(|c| c.default.is_none() && c.ttl.is_some() && reads_column(&table.columns, &text, c));
    let is_whole = |c: &ColumnDef| {
        let (expired, name) = (has_passed(env, table, &expression_of(c.ttl.as_deref()?).ok()?), quoted_ident(&c.name));
        Some(format!("NOT ({expired} AND {name} IS NOT DISTINCT FROM defaultValueOfArgumentType({name}))"))
    };
    read.filter_map(is_whole).collect()
}

/// The conditions that no sum or conversion is long before the time that it is made of.
fn has_not_wrapped(env: &Arc<QueryEnv>, table: &TableSchema, time: &ast::Expr) -> Vec<String> {
    /// How names begin, and the seconds that such a function may go back: where clocks are put back, and in `toStartOfISOYear`.
    const BACK: [(&str, i64); 4] = [("plus", 7200), ("add", 7200), ("to", 371 * 86_400), ("cast", 371 * 86_400)];
    let columns = super::visible(&table.columns);
    let is_time =
        |e: &ast::Expr| Binder::new(env, None).standalone(e, &columns).is_ok_and(|e| e.ty.base().is_temporal());
    let ast::ExprKind::Function(call) = &time.kind else { return Vec::new() };
    let mut all: Vec<String> = call.args.iter().flat_map(|arg| has_not_wrapped(env, table, arg)).collect();
    let name = call.name.to_ascii_lowercase();
    if let Some((_, back)) = BACK.iter().find(|(start, _)| name.starts_with(start))
        && is_time(time)
        && let Some(source) = call.args.iter().find(|arg| is_time(arg))
    {
        let (own, source) = (seconds(env, table, time), seconds(env, table, source));
        all.push(format!("ifNull({own} >= {source} - {back}, 1)"));
    }
    all
}

/// The text of such a time in Unix seconds.
fn seconds(env: &Arc<QueryEnv>, table: &TableSchema, time: &ast::Expr) -> String {
    format!("toInt64({})", moment(env, table, time))
}

/// The text of such a time as a DateTime64 of seconds.
pub(super) fn moment(env: &Arc<QueryEnv>, table: &TableSchema, time: &ast::Expr) -> String {
    let columns = super::visible(&table.columns);
    let is_elsewhere = *env.context.time_zone != *crate::time::SERVER.name();
    let server = is_elsewhere.then(|| env.as_of_server().ok().map(Arc::new)).flatten();
    // The text is joined to others, in which no alias of this one may hide a column.
    let unhidden = beside_columns([time], &table.columns).and_then(|text| expression_of(&text.concat()));
    let (time, binder) = (unhidden.as_ref().unwrap_or(time), Binder::new(env, None));
    let with_wide = |is_wide: &mut dyn FnMut() -> bool| {
        let mut wide = time.clone();
        widen(&binder, &mut wide, &columns, is_wide);
        if let Some(server) = &server {
            begin_days(&Binder::new(server, None), &mut wide, &columns);
        }
        binder.standalone(&wide, &columns).is_ok().then_some(wide)
    };
    let mut times = 0;
    let all = with_wide(&mut || {
        times += 1;
        true
    });
    // A few functions take no wide times (`d % 60`): the others are widened all the same.
    let wide = all.or_else(|| {
        let (mut chosen, mut widest) = (Vec::new(), None);
        for _ in 0..times {
            let mut choices = chosen.iter().copied().chain([true]);
            let tried = with_wide(&mut || choices.next().unwrap_or(false));
            chosen.push(tried.is_some());
            widest = tried.or(widest);
        }
        widest
    });
    let time = format_expr(wide.as_ref().unwrap_or(time));
    // A day begins in the server's zone, whoever asks.
    format!("toDateTime64({time}, 0, '{}')", crate::time::SERVER.name())
}

/// Gives the times that an expression reads of its columns wider types: what is added to them does not wrap then. `is_wide` is asked of each in turn.
fn widen(binder: &Binder<'_>, e: &mut ast::Expr, columns: &[(String, Type)], is_wide: &mut dyn FnMut() -> bool) {
    match &mut e.kind {
        ast::ExprKind::Identifier(_) => {}
        ast::ExprKind::Lambda(lambda) => {
            let free = beside_parameters(lambda, columns);
            return widen(binder, &mut lambda.body, &free, is_wide);
        }
        _ => return for_each_child(e, &mut |e| widen(binder, e, columns, is_wide)),
    }
    let Ok(Expr { ty, .. }) = binder.standalone(e, columns) else { return };
    let text = match ty.base() {
        Type::Date => format!("toDate32({})", format_expr(e)),
        Type::DateTime(_) => format!("toDateTime64({}, 0)", format_expr(e)),
        _ if widened(&ty) != ty => format!("CAST({}, {})", format_expr(e), quote(&widened(&ty).to_string())),
        _ => return,
    };
    if is_wide()
        && let Ok(wide) = expression_of(&text)
    {
        *e = wide;
    }
}

/// The columns that a lambda's parameters do not hide.
fn beside_parameters(lambda: &ast::Lambda, columns: &[(String, Type)]) -> Vec<(String, Type)> {
    columns.iter().filter(|(name, _)| !lambda.params.iter().any(|own| is_within(name, &own.value))).cloned().collect()
}

/// A type with Date32 for Date and DateTime64 for DateTime, at any depth.
fn widened(ty: &Type) -> Type {
    match ty {
        _ if !ty.is_or_holds(|own| matches!(own.base(), Type::Date | Type::DateTime(_))) => ty.clone(),
        Type::Date => Type::Date32,
        Type::DateTime(zone) => Type::DateTime64(0, zone.clone()),
        Type::Nullable(own) => Type::nullable(widened(own)),
        Type::LowCardinality(own) | Type::SimpleAggregateFunction(_, own) | Type::Nested(own) => widened(own),
        Type::Array(item) => Type::array(widened(item)),
        Type::Map(key, value) => Type::map(widened(key), widened(value)),
        Type::Tuple(elements) => Type::Tuple(elements.iter().map(|(name, ty)| (name.clone(), widened(ty))).collect()),
        other => other.clone(),
    }
}

/// Gives the days of which an expression makes times (`toDateTime(d)`, `d + INTERVAL 1 HOUR`) their beginning in the server's zone,
/// unless it names another. Answers whether the expression itself is a day. `binder`: one without the session's zone.
fn begin_days(binder: &Binder<'_>, e: &mut ast::Expr, columns: &[(String, Type)]) -> bool {
    if let ast::ExprKind::Lambda(lambda) = &mut e.kind {
        let free = beside_parameters(lambda, columns);
        begin_days(binder, &mut lambda.body, &free);
        return false;
    }
    let mut days = Vec::new();
    for_each_child(e, &mut |child| days.push(begin_days(binder, child, columns)));
    let Ok(bound) = binder.standalone(e, columns) else { return false };
    let (ty, server) = (bound.ty.base(), crate::time::SERVER.name());
    if matches!(ty, Type::DateTime(_) | Type::DateTime64(..)) && ty.time_zone().is_none_or(|zone| zone == server) {
        let mut days = days.into_iter();
        for_each_child(e, &mut |child| {
            if days.next() == Some(true)
                && let Ok(time) = expression_of(&format!("toDateTime64({}, 0, '{server}')", format_expr(child)))
            {
                *child = time;
            }
        });
    }
    matches!(ty, Type::Date | Type::Date32)
}

impl Binder<'_> {
    /// These times of all rows of a table, in Unix seconds: Int64 or NULL.
    pub(crate) fn seconds_of(&self, table: &TableSchema, times: &[ast::Expr]) -> Result<Bound> {
        let (schema, plan, _, mut scope, _) = self.with_places(table, &Vec::new())?;
        let mut exprs = Vec::new();
        for time in times {
            let value = self.expr(&expression_of(&seconds(self.env, &schema, time))?, &mut scope)?;
            self.add_to(&mut exprs, cast(value, &Type::nullable(Type::Int64), &self.env.context)?);
        }
        let columns = outputs(exprs.iter().map(|(col, _)| col));
        Ok(Bound { plan: Plan::Project { input: plan.into(), exprs }, columns, totals: None })
    }

    /// The places of a partition's rows, for each of which all times and conditions of the table's TTLs are computed.
    pub(crate) fn computing_ttls(&self, table: &TableSchema, partition: &Partition) -> Result<Bound> {
        let (schema, mut plan, _, mut scope, place) = self.placed(table, partition)?;
        for term in terms_of_ttl(&schema)? {
            let text = format_expr(&term);
            let value = self.hiding(Hidden::None, || self.expr(&term, &mut scope)).map_err(|e| of_ttl(e, &text))?;
            plan = self.computing(plan, value, &text)?;
        }
        Ok(Bound { plan, columns: outputs([&place].into_iter()), totals: None })
    }

    /// The same rows, or the error of a TTL's term that fails for one.
    pub(super) fn computing(&self, plan: Plan, term: Expr, text: &str) -> Result<Plan> {
        if !may_fail(&term) {
            return Ok(plan);
        }
        let args = vec![term, Expr::literal(Value::bytes(text), Type::String)];
        super::select::filter(plan, typed_call("__computed", args, Type::UInt8, &self.env.context)?, "TTL")
    }

    /// Binds with the values that columns store, expired or not.
    pub(crate) fn unhidden<T>(&self, bind: impl FnOnce() -> T) -> T {
        self.hiding(Hidden::InDefaults, bind)
    }

    /// Binds a column's default, which must not bring to light what has expired.
    pub(super) fn as_default<T>(&self, bind: impl FnOnce() -> T) -> T {
        if self.ttl_view.get().hidden == Hidden::InDefaults { self.hiding(Hidden::Expired, bind) } else { bind() }
    }

    fn hiding<T>(&self, hidden: Hidden, bind: impl FnOnce() -> T) -> T {
        let view = self.ttl_view.replace(TtlView { hidden, ..self.ttl_view.get() });
        let bound = bind();
        self.ttl_view.set(view);
        bound
    }

    /// Whether a column's value has expired; None where it has no TTL. `table`: its place among the scope's.
    pub(super) fn has_expired<'q>(
        &self,
        schema: &TableSchema,
        column: &ColumnDef,
        table: usize,
        s: &mut Scope<'q>,
    ) -> Result<Option<Expr>> {
        let Some(ttl) = &column.ttl else { return Ok(None) };
        let passed = match self.ttl_view.get().hidden {
            Hidden::Expired => has_passed(self.env, schema, &expression_of(ttl)?),
            Hidden::TrulyExpired => has_truly_passed(self.env, schema, &expression_of(ttl)?),
            Hidden::InDefaults | Hidden::None => return Ok(None),
        };
        let passed = self.hiding(Hidden::None, || self.stored_expression(table, &column.name, &passed, s))?;
        if self.ttl_view.get().is_strict || !may_fail(&passed) {
            return Ok(Some(passed));
        }
        let ty = passed.ty.clone();
        typed_call("__orFalse", vec![passed], ty, &self.env.context).map(Some)
    }

    /// A column's value, and its default from the time on that its TTL tells.
    pub(super) fn unexpired<'q>(
        &self,
        value: Expr,
        schema: &TableSchema,
        column: &ColumnDef,
        table: usize,
        s: &mut Scope<'q>,
    ) -> Result<Expr> {
        let Some(gone) = self.has_expired(schema, column, table, s)? else { return Ok(value) };
        let (context, ty) = (&self.env.context, value.ty.clone());
        let given = matches!(column.default_kind, DefaultKind::Default | DefaultKind::Materialized);
        let default = match column.default.as_ref().filter(|_| given) {
            Some(text) => cast(self.stored_default(schema, table, &column.name, text, s)?, &ty, context)?,
            None => Expr::literal(Value::default_of(&column.ty), ty.clone()),
        };
        let value = call_named("if", vec![gone, default, value], context)?;
        if value.ty == ty { Ok(value) } else { cast(value, &ty, context) }
    }
}
