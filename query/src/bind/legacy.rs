//! Calls that settings give another meaning.

use super::call::{cast, element, over_dictionary, typed_call};
use super::names::Names;
use super::{Binder, Scope, call_named, coerce};
use crate::expr::Expr;
use crate::sql::display::is_plain_ident;
use crate::sql::{Namer, ast};
use crate::typing::{are_floats_and_numbers, common_type};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::BTreeSet;
use std::sync::Arc;

impl Binder<'_> {
    /// The call as the query's settings want it, if they want it in another way; or its arguments changed.
    pub(super) fn by_settings(&self, f: &ast::FunctionCall, args: &mut [Expr]) -> Result<Option<Expr>> {
        let on = |setting: &str, default| self.settings().bool_or(setting, default);
        match f.name.to_ascii_lowercase().as_str() {
            // Not outside of queries: keys, defaults and their like are computed whatever a session has set.
            name @ ("if"
            | "multiif"
            | "casewithoutexpression"
            | "casewithoutexpr"
            | "coalesce"
            | "ifnull"
            | "array"
            | "map")
                if self.depth.get() > 0 && on("allow_lossy_numeric_supertype", false)? =>
            {
                for places in of_one_type(name, args) {
                    self.as_floats(args, &places)?;
                }
                Ok(None)
            }
            "locate" if !on("function_locate_has_mysql_compatible_argument_order", true)? => {
                call_named("position", args.to_vec(), &self.env.context).map(Some)
            }
            "json_value" if on("function_json_value_return_type_allow_nullable", false)? => {
                let context = &self.env.context;
                let there = crate::func::registry::find("__jsonValueExists")
                    .ok_or_else(|| Error::new(Code::LogicalError, "internal function __jsonValueExists is missing"))?;
                let there = super::call(there, args.to_vec(), context)?;
                let value = call_named(&f.name, args.to_vec(), context)?;
                let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
                call_named("if", vec![there, value, null], context).map(Some)
            }
            "geotoh3" if self.settings().get("geotoh3_argument_order") == Some("lon_lat") => {
                if let [lon, lat, _] = args {
                    std::mem::swap(lon, lat);
                }
                Ok(None)
            }
            "h3togeo" if on("h3togeo_lon_lat_result_order", false)? => self.longitude_first(args).map(Some),
            name if (name.starts_with("multimatch") || name.starts_with("multifuzzymatch"))
                && self.forbids("allow_hyperscan") =>
            {
                let text = "Hyperscan functions are disabled, because setting 'allow_hyperscan' is set to 0";
                Err(Error::new(Code::FunctionNotAllowed, text))
            }
            "_cast" => self.cast_as_written(args),
            "least" | "greatest" if on("least_greatest_legacy_null_behavior", false)? => self.null_of_any(f, args),
            name if has_letters(name) && !on("formatdatetime_parsedatetime_m_is_month_name", true)? => {
                if let Some(format) = args.get_mut(1)
                    && let Some(Value::Bytes(text)) = format.as_literal()
                {
                    *format = Expr::literal(Value::bytes(minutes(text)), Type::String);
                }
                Ok(None)
            }
            "date_trunc" | "datetrunc" if on("function_date_trunc_return_type_behavior", false)? => {
                let usual = call_named(&f.name, args.to_vec(), &self.env.context)?;
                typed_call("date_trunc", args.to_vec(), narrower(&usual.ty), &self.env.context).map(Some)
            }
            "totimezone"
            | "fromunixtimestamp64second"
            | "fromunixtimestamp64milli"
            | "fromunixtimestamp64micro"
            | "fromunixtimestamp64nano"
                if args.get(1).is_some_and(|zone| zone.ty.base().is_string() && zone.as_literal().is_none())
                    && on("allow_nonconst_timezone_arguments", false)? =>
            {
                // The type can name no zone then.
                let utc = Expr::literal(Value::bytes("UTC"), Type::String);
                let usual = call_named(&f.name, vec![args[0].clone(), utc], &self.env.context)?;
                let ty = usual.ty.with_zones(&|_| None);
                typed_call(&f.name, args.to_vec(), ty, &self.env.context).map(Some)
            }
            _ if args.first().is_some_and(|time| time.ty.base().is_temporal())
                && on("enable_extended_results_for_datetime_functions", false)? =>
            {
                let own = crate::func::registry::find(&f.name).filter(|own| EXTENDED.contains(&own.name));
                own.map_or(Ok(None), |own| self.extended(own.name, args))
            }
            _ => Ok(None),
        }
    }

    /// Makes Float64 of the arguments in these places, where they are floats and other numbers that no type holds exactly.
    fn as_floats(&self, args: &mut [Expr], places: &[usize]) -> Result<()> {
        let types: Vec<Type> = places.iter().filter_map(|i| args.get(*i)).map(|a| a.ty.clone()).collect();
        if !are_floats_and_numbers(&types) || common_type(&types).is_ok() {
            return Ok(());
        }
        for i in places {
            if let Some(arg) = args.get_mut(*i).filter(|a| !matches!(a.ty.base(), Type::Float64 | Type::Nothing)) {
                *arg = call_named("toFloat64", vec![arg.clone()], &self.env.context)?;
            }
        }
        Ok(())
    }

    /// `h3ToGeo` with its elements the other way round.
    fn longitude_first(&self, args: &[Expr]) -> Result<Expr> {
        let context = &self.env.context;
        let usual = call_named("h3ToGeo", args.to_vec(), context)?;
        let Type::Tuple(named) = &usual.ty else {
            return Err(Error::unsupported("h3ToGeo of a Nullable under h3togeo_lon_lat_result_order"));
        };
        let turned = call_named("tuple", vec![element(&usual, 2, context)?, element(&usual, 1, context)?], context)?;
        cast(turned, &Type::Tuple(named.iter().rev().cloned().collect()), context)
    }

    /// The start of a unit as a Date32 or a DateTime64, where the time is one.
    fn extended(&self, name: &str, args: &[Expr]) -> Result<Option<Expr>> {
        let has_origin = args.get(2).is_some_and(|origin| origin.ty.base().is_temporal());
        let scale = match args.first().map(|a| a.ty.base()) {
            Some(Type::Date32 | Type::DateTime64(..)) if name == "toStartOfInterval" => 0,
            // Of these the type alone is wider: the values end where those of the usual one do.
            Some(Type::Date | Type::DateTime(_)) if name == "toStartOfInterval" && !has_origin => {
                let usual = call_named(name, args.to_vec(), &self.env.context)?;
                let ty = wider(&usual.ty, 0);
                return cast(usual, &ty, &self.env.context).map(Some);
            }
            Some(Type::Date32) => 3,
            Some(Type::DateTime64(scale, _)) => *scale,
            _ => return Ok(None),
        };
        let usual = call_named(name, args.to_vec(), &self.env.context)?;
        typed_call(name, args.to_vec(), wider(&usual.ty, scale), &self.env.context).map(Some)
    }

    /// A tuple whose elements have the names of what they are made of, where all have one.
    pub(super) fn named_tuple(&self, f: &ast::FunctionCall, args: &[Expr], s: &Scope<'_>) -> Result<Option<Expr>> {
        let parameters = &self.parameters();
        let name = |e: &ast::Expr| match (&e.alias, &e.kind) {
            (Some(alias), _) => Some(alias.value.clone()),
            // Stored texts may ask for the element of `t.x` as `x`.
            (None, ast::ExprKind::Identifier(parts)) if f.form.is_stored() => parts.last().map(|p| p.value.clone()),
            (None, ast::ExprKind::Identifier(parts)) => {
                Some(Names { scope: s, parameters, subqueries: 0 }.identifier(parts))
            }
            _ => None,
        };
        let each = |e: &ast::Expr| match s.matched_by(e) {
            Some(columns) => columns.iter().cloned().map(Some).collect(),
            None => vec![name(e)],
        };
        let names: Option<Vec<String>> = f.args.iter().flat_map(each).collect();
        let Some(names) = names.filter(|n| n.len() == args.len() && n.iter().all(|n| is_plain_ident(n))) else {
            return Ok(None);
        };
        if names.iter().collect::<BTreeSet<_>>().len() < names.len() || names.is_empty() {
            return Ok(None);
        }
        let tuple = call_named("tuple", args.to_vec(), &self.env.context)?;
        let Type::Tuple(elements) = &tuple.ty else { return Ok(None) };
        let named = names.iter().zip(elements.iter()).map(|(n, (_, t))| (Some(Arc::from(n.as_str())), t.clone()));
        let ty = Type::Tuple(named.collect());
        coerce(tuple, &ty, &self.env.context).map(Some)
    }

    /// NULL where any argument is.
    fn null_of_any(&self, f: &ast::FunctionCall, args: &mut [Expr]) -> Result<Option<Expr>> {
        let context = &self.env.context;
        let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
        if args.iter().any(|a| *a.ty.base() == Type::Nothing) {
            return Ok(Some(null));
        }
        let missing = args.iter().filter(|a| a.ty.is_nullable());
        let missing = missing.map(|a| call_named("isNull", vec![a.clone()], context)).collect::<Result<Vec<_>>>()?;
        let Some(any) = missing.into_iter().map(Ok).reduce(|a, b| call_named("or", vec![a?, b?], context)) else {
            return Ok(None);
        };
        let values = args.iter().map(|a| call_named("assumeNotNull", vec![a.clone()], context));
        let value = call_named(&f.name, values.collect::<Result<_>>()?, context)?;
        let found = call_named("if", vec![any?, null, value], context)?;
        if !over_dictionary(args.iter()) || !found.ty.can_be_low_cardinality() {
            return Ok(Some(found));
        }
        let ty = Type::low_cardinality(found.ty.clone());
        coerce(found, &ty, context).map(Some)
    }

    /// `_CAST` gives the type as it is written: a time does not keep the zone of the value.
    fn cast_as_written(&self, args: &[Expr]) -> Result<Option<Expr>> {
        let [value, wanted] = args else { return Ok(None) };
        let (Some(_), Some(Value::Bytes(text))) = (value.ty.base().time_zone(), wanted.as_literal()) else {
            return Ok(None);
        };
        cast(value.clone(), &Type::parse(&String::from_utf8_lossy(text))?, &self.env.context).map(Some)
    }
}

/// The places of the arguments that the function of this name, in small letters, brings to one type; a map has two such lists.
fn of_one_type(name: &str, args: &[Expr]) -> Vec<Vec<usize>> {
    let n = args.len();
    match name {
        "array" => vec![(0..n).collect()],
        "map" => vec![(0..n).step_by(2).collect(), (1..n).step_by(2).collect()],
        // What stands behind the first that cannot be NULL does not count.
        "coalesce" | "ifnull" => {
            let end = args.iter().position(|a| !a.ty.is_nullable()).map_or(n, |i| i + 1);
            vec![(0..end).collect()]
        }
        _ => vec![(1..n).filter(|i| i % 2 == 1 || i + 1 == n).collect()],
    }
}

/// Whether the function of this name, in small letters, takes a format with MySQL's letters.
fn has_letters(name: &str) -> bool {
    let parses = ["", "64"].iter().any(|bits| {
        let rest = name.strip_prefix("parsedatetime").and_then(|rest| rest.strip_prefix(bits));
        matches!(rest, Some("" | "ornull" | "orzero"))
    });
    parses
        || matches!(
            name,
            "formatdatetime" | "date_format" | "str_to_date" | "fromunixtimestamp" | "from_unixtime" | "to_unixtime"
        )
}

/// Functions whose results have a wider range by `enable_extended_results_for_datetime_functions`.
const EXTENDED: &[&str] = &[
    "timeSlot",
    "toLastDayOfMonth",
    "toLastDayOfWeek",
    "toMonday",
    "toStartOfDay",
    "toStartOfFifteenMinutes",
    "toStartOfFiveMinute",
    "toStartOfFiveMinutes",
    "toStartOfHour",
    "toStartOfISOYear",
    "toStartOfInterval",
    "toStartOfMinute",
    "toStartOfMonth",
    "toStartOfQuarter",
    "toStartOfTenMinutes",
    "toStartOfWeek",
    "toStartOfYear",
];

/// The type with a wider range.
fn wider(ty: &Type, scale: u8) -> Type {
    match ty {
        Type::Nullable(t) => Type::Nullable(Arc::new(wider(t, scale))),
        Type::LowCardinality(t) => Type::LowCardinality(Arc::new(wider(t, scale))),
        Type::Date => Type::Date32,
        Type::DateTime(zone) => Type::DateTime64(scale, zone.clone()),
        ty => ty.clone(),
    }
}

/// The type with the range of a Date or a DateTime.
fn narrower(ty: &Type) -> Type {
    match ty {
        Type::Nullable(t) => Type::Nullable(Arc::new(narrower(t))),
        Type::LowCardinality(t) => Type::LowCardinality(Arc::new(narrower(t))),
        Type::Date32 => Type::Date,
        Type::DateTime64(0, zone) => Type::DateTime(zone.clone()),
        ty => ty.clone(),
    }
}

/// A format in which `%M` is the minute.
fn minutes(format: &[u8]) -> Vec<u8> {
    let mut out = Vec::with_capacity(format.len());
    let mut letter = false;
    for b in format {
        out.push(if letter && *b == b'M' { b'i' } else { *b });
        letter = !letter && *b == b'%';
    }
    out
}
