//! `CASE x WHEN …`, choices by a constant, and the equality to which NULL is a value.

use super::call::over_dictionary;
use super::{Binder, Scope};
use crate::expr::Expr;
use crate::func::EvalContext;
use crate::func::coerce::with_strings;
use crate::sql::ast;
use olly_types::{Code, Error, Result, Type, Value};

impl Binder<'_> {
    /// `CASE x WHEN v THEN r … ELSE e END`: the first value that equals x decides.
    pub(super) fn case<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        let mut args = Vec::with_capacity(f.args.len());
        for a in &f.args {
            self.argument(a, s, &mut args)?;
        }
        if args.len() < 4 || !args.len().is_multiple_of(2) {
            let text =
                format!("Function {} expects an even number of arguments: (expr, when1, then1, ..., else)", f.name);
            return Err(Error::new(Code::BadArguments, text));
        }
        // By an item of `[]` it is Nothing, as most functions of one are.
        if args[0].ty == Type::Nothing && !f.form.is_stored() {
            return Ok(args.swap_remove(0));
        }
        if s.is_untaken {
            super::untaken::replace_texts("caseWithExpression", &mut args);
        }
        if let Some((value, rest)) = args.split_first().filter(|_| !f.form.is_stored()) {
            rest.as_chunks::<2>().0.iter().try_for_each(|[when, _]| self.has_settings_of_when(value, when))?;
        }
        let lookup = if f.form.is_stored() { None } else { types_of_lookup(&args) };
        let found = super::literal::or_signed(self, f, args, s, |args| self.case_of(args))?;
        // Arrays, tuples and maps as results are chosen by comparisons.
        if let Some((value, sought)) = lookup.filter(|_| !found.ty.base().is_compound()) {
            super::refused_calls::is_looked_up("CASE", &value, &sought)?;
        }
        Ok(found)
    }

    fn case_of(&self, mut args: Vec<Expr>) -> Result<Expr> {
        let (value, rest) = (args.remove(0), args);
        self.count_copies(&value, rest.len() / 2)?;
        let (looks_up, pairs) = (is_lookup(&rest), rest.as_chunks::<2>().0);
        let mixed = pairs.iter().any(|[when, _]| when.ty.base() != rest[0].ty.base());
        // Among plain results a text is looked up by the digits of numbers.
        let is_number = |e: &Expr| e.ty.is_integer() && e.ty != Type::Bool;
        let by_digits = looks_up
            && *value.ty.base() == Type::String
            && pairs.iter().all(|[when, then]| is_number(when) && !then.ty.base().is_compound());
        let mut out = Vec::with_capacity(rest.len() + 1);
        for pair in rest.chunks(2) {
            match pair {
                [when, then] => {
                    let when = match when.ty {
                        Type::FixedString(_) if looks_up && mixed && value.ty.base().is_string() => {
                            super::coerce(when.clone(), &Type::String, &self.env.context)?
                        }
                        _ if by_digits => self.simple_call("toString", vec![when.clone()])?,
                        _ => when.clone(),
                    };
                    out.push(self.case_holds(&value, &when, looks_up)?);
                    out.push(then.clone());
                }
                other => out.extend_from_slice(other),
            }
        }
        // One branch would be `if`, which keeps the zero bytes of a FixedString.
        let fixed = |e: &Expr| with_strings(&e.ty) != e.ty.without_inner_dictionaries();
        if let [_, yes, no] = out.as_mut_slice()
            && (fixed(yes) || fixed(no))
            && let Ok(ty) = crate::typing::common_type(&[yes.ty.clone(), no.ty.clone()])
        {
            *yes = super::coerce(yes.clone(), &ty, &self.env.context)?;
            *no = super::coerce(no.clone(), &ty, &self.env.context)?;
        }
        let mut found = self.simple_call("multiIf", out)?;
        if over_dictionary(std::iter::once(&value).chain(&rest)) && found.ty.can_be_low_cardinality() {
            let ty = Type::low_cardinality(found.ty.clone());
            found = super::coerce(found, &ty, &self.env.context)?;
        }
        if found.as_literal().is_some() && value.as_literal().is_some() {
            // To ClickHouse the choice among constants is none itself.
            return self.simple_call("materialize", vec![found]);
        }
        Ok(found)
    }

    /// Whether the value is that of a WHEN. Among `constant` results it is looked up, by all of its bytes.
    fn case_holds(&self, value: &Expr, when: &Expr, constant: bool) -> Result<Expr> {
        let null = |e: &Expr| matches!(e.as_literal(), Some(Value::Null));
        if null(when) {
            return self.simple_call("isNull", vec![value.clone()]);
        }
        if null(value) {
            return self.simple_call("isNull", vec![when.clone()]);
        }
        let looks_up_null = constant && when.as_literal().is_some_and(is_or_has_null);
        if looks_up_null || value.ty.is_nullable() && when.ty.is_nullable() {
            return self.distinct(value.clone(), when.clone(), false);
        }
        let padded = matches!(when.as_literal(), Some(Value::Bytes(text)) if text.ends_with(&[0]));
        if constant && padded && *value.ty.base() == Type::String && matches!(when.ty.base(), Type::FixedString(_)) {
            // As in `transform` no text is found by it. The value is read, so that the choice is no constant.
            return self.simple_call("notEquals", vec![value.clone(), value.clone()]);
        }
        let whole = |e: &Expr| match e.ty.base() {
            Type::FixedString(_) if constant => {
                self.simple_call("concat", vec![e.clone(), Expr::literal(Value::bytes(""), Type::String)])
            }
            _ => Ok(e.clone()),
        };
        self.simple_call("equals", vec![whole(value)?, whole(when)?])
    }

    /// [`Binder::distinct`] as it is written, whose type says where it runs over a dictionary.
    pub(super) fn distinct_call(&self, a: Expr, b: Expr, differ: bool) -> Result<Expr> {
        let dictionary = over_dictionary([&a, &b]);
        let found = self.distinct(a, b, differ)?;
        let ty = Type::low_cardinality(found.ty.clone());
        if dictionary { super::coerce(found, &ty, &self.env.context) } else { Ok(found) }
    }

    /// `a IS [NOT] DISTINCT FROM b`, `a <=> b`: NULL equals NULL and nothing else.
    pub(super) fn distinct(&self, a: Expr, b: Expr, differ: bool) -> Result<Expr> {
        distinct_values(a, b, differ, &self.env.context)
    }
}

/// Of what follows the value of a CASE. The values of WHEN are looked up as an array's, unless NULL is among them; ELSE may be
/// anything.
fn is_lookup(rest: &[Expr]) -> bool {
    let mut pairs = rest.as_chunks().0.iter();
    pairs.all(|[when, then]| when.as_literal().is_some_and(|v| *v != Value::Null) && then.as_literal().is_some())
}

/// The type of the value of a CASE and that of the values of WHEN, where the one is looked up among the others.
fn types_of_lookup(args: &[Expr]) -> Option<(Type, Type)> {
    let (value, rest) = args.split_first().filter(|(_, rest)| is_lookup(rest))?;
    let sought: Vec<Type> = rest.as_chunks().0.iter().map(|[when, _]| when.ty.clone()).collect();
    Some((value.ty.clone(), crate::typing::common_type(&sought).ok()?))
}

/// Whether a value is NULL, or a tuple with one at any depth.
fn is_or_has_null(value: &Value) -> bool {
    match value {
        Value::Tuple(parts) => parts.iter().any(is_or_has_null),
        other => *other == Value::Null,
    }
}

pub(super) fn flag(yes: bool) -> Expr {
    Expr::literal(Value::UInt(u64::from(yes)), Type::UInt8)
}

fn distinct_values(a: Expr, b: Expr, differ: bool, context: &EvalContext) -> Result<Expr> {
    let call = |name: &str, args: Vec<Expr>| super::call_named(name, args, context);
    let compare = if differ { "notEquals" } else { "equals" };
    let are_null = || Ok::<_, Error>(vec![call("isNull", vec![a.clone()])?, call("isNull", vec![b.clone()])?]);
    if *a.ty.base() == Type::Nothing || *b.ty.base() == Type::Nothing {
        return call(compare, are_null()?);
    }
    let mut values = call(compare, vec![a.clone(), b.clone()])?;
    if let (Type::Tuple(x), Type::Tuple(y)) = (a.ty.base(), b.ty.base())
        && x.len() == y.len()
        && !x.is_empty()
        && values.ty.is_nullable()
    {
        // NULL is a value in their elements too. They are taken apart once they are computed: here each would copy its tuple.
        let args = vec![a.clone(), b.clone(), flag(differ)];
        values = super::call::typed_call("__distinctElements", args, Type::UInt8, context)?;
    }
    if !a.ty.is_nullable() && !b.ty.is_nullable() {
        return super::coerce(call("ifNull", vec![values, flag(differ)])?, &Type::UInt8, context);
    }
    if a.ty.base().is_float() && b.ty.base().is_float() {
        // Beside a Nullable one NaN is as NULL is: not distinct from itself.
        let nans = call("and", vec![call("isNaN", vec![a.clone()])?, call("isNaN", vec![b.clone()])?])?;
        values = match differ {
            true => call("and", vec![values, call("not", vec![nans])?])?,
            false => call("or", vec![values, nans])?,
        };
    }
    let values = call("ifNull", vec![values, flag(differ)])?;
    call("if", vec![call("or", are_null()?)?, call(compare, are_null()?)?, values])
}

/// What `__distinctElements(a, b, differ)` computes: [`Binder::distinct`] of two tuples, by their elements.
pub(crate) fn distinct_elements(args: &[Expr], context: &EvalContext) -> Result<Expr> {
    let wrong = || Error::new(Code::LogicalError, "two tuples and a flag are expected");
    let [a, b, differ] = args else { return Err(wrong()) };
    let (Type::Tuple(types), Some(differ)) = (a.ty.base(), truth(differ)) else { return Err(wrong()) };
    let elements = |tuple: &Expr| super::elements(tuple, types.len(), context);
    let mut each = vec![flag(!differ)];
    for (own, other) in elements(a)?.into_iter().zip(elements(b)?) {
        each.push(distinct_values(own, other, differ, context)?);
    }
    super::coerce(super::call_named(if differ { "or" } else { "and" }, each, context)?, &Type::UInt8, context)
}

/// A call whose value is known without that of its arguments: whether something IS NULL that cannot be, AND beside false, OR beside
/// true. It is a constant to ClickHouse, on which types and GROUP BY depend. What arrayJoin repeats its rows for stays.
pub(super) fn foregone(function: &str, args: &[Expr], s: &Scope<'_>, context: &EvalContext) -> Result<Option<Expr>> {
    Ok(whatever_arguments(function, args, context)?.filter(|_| !args.iter().any(|e| is_repeated(e, s))))
}

/// The value of such a call, whatever it reads.
pub(super) fn whatever_arguments(function: &str, args: &[Expr], context: &EvalContext) -> Result<Option<Expr>> {
    let is = |name: &str| function.eq_ignore_ascii_case(name);
    let (holds, ty) = match args {
        [value] if (is("isNull") || is("isNotNull")) && !value.ty.is_nullable() => (is("isNotNull"), Type::UInt8),
        _ if (is("and") || is("or")) && args.iter().any(|e| truth(e) == Some(is("or"))) => {
            (is("or"), super::call_named(function, args.to_vec(), context)?.ty)
        }
        _ => return Ok(None),
    };
    Ok(Some(Expr::literal(Value::UInt(u64::from(holds)), ty)))
}

/// Of a constant integer.
pub(super) fn truth(e: &Expr) -> Option<bool> {
    Some(e.as_literal()?.as_i128()? != 0)
}

/// Of `if` by a constant condition: the places of the branch that is taken, and of the other one.
pub(super) fn branches(args: &[Expr]) -> Option<(usize, usize)> {
    let [condition, _, _] = args else { return None };
    // One constant among others may decide.
    let decided = |name: &str, by: bool| condition.call(name)?.iter().any(|e| truth(e) == Some(by)).then_some(by);
    let null = (condition.as_literal() == Some(&Value::Null)).then_some(false);
    let holds = truth(condition).or(null).or_else(|| decided("and", false)).or_else(|| decided("or", true))?;
    Some(if holds { (1, 2) } else { (2, 1) })
}

/// Whether it reads an item of an arrayJoin.
pub(super) fn is_repeated(e: &Expr, s: &Scope<'_>) -> bool {
    e.columns().iter().any(|c| s.joined.iter().any(|(id, ..)| id == c))
}
