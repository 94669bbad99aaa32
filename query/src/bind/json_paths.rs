//! JSON_VALUE, JSON_QUERY and JSON_EXISTS of an array or a tuple of paths: the answers stand where the paths stood.

use super::{Binder, call_named, coerce};
use crate::expr::Expr;
use crate::sql::ast;
use olly_types::{Result, Type, Value};

/// The type with `answer` in the place of each text; None where it has anything but texts in arrays and tuples.
fn shaped(paths: &Type, answer: &Type) -> Option<Type> {
    match paths {
        Type::String => Some(answer.clone()),
        Type::Array(item) => shaped(item, answer).map(Type::array),
        Type::Tuple(elements) if !elements.is_empty() => {
            let each = elements.iter().map(|(name, ty)| Some((name.clone(), shaped(ty, answer)?)));
            each.collect::<Option<_>>().map(Type::Tuple)
        }
        _ => None,
    }
}

impl Binder<'_> {
    /// The call, if the function is one of these and has several paths.
    pub(super) fn of_json_paths(&self, f: &ast::FunctionCall, name: &str, args: &[Expr]) -> Result<Option<Expr>> {
        let ("JSON_VALUE" | "JSON_QUERY" | "JSON_EXISTS", [json, paths]) = (name, args) else { return Ok(None) };
        let Some(value @ (Value::Array(_) | Value::Tuple(_))) = paths.as_literal() else { return Ok(None) };
        if !json.ty.base().is_string() || json.ty.is_nullable() && !matches!(paths.ty, Type::Array(_)) {
            return Ok(None);
        }
        let context = &self.env.context;
        let mut json = coerce(json.clone(), json.ty.without_low_cardinality(), context)?;
        if json.ty.is_nullable() {
            // An array is never NULL.
            json = call_named("ifNull", vec![json, Expr::literal(Value::bytes(""), Type::String)], context)?;
        }
        let one = self.at_paths(f, &json, &Value::bytes("$"))?;
        let Some(ty) = shaped(&paths.ty, &one.ty) else { return Ok(None) };
        coerce(self.at_paths(f, &json, value)?, &ty, context).map(Some)
    }

    fn at_paths(&self, f: &ast::FunctionCall, json: &Expr, paths: &Value) -> Result<Expr> {
        let context = &self.env.context;
        let (maker, items) = match paths {
            Value::Array(items) => ("array", items),
            Value::Tuple(items) => ("tuple", items),
            path => {
                self.count_copies(json, 1)?;
                let mut args = vec![json.clone(), Expr::literal(path.clone(), Type::String)];
                return match self.by_settings(f, &mut args)? {
                    Some(e) => Ok(e),
                    None => call_named(&f.name, args, context),
                };
            }
        };
        let answers = items.iter().map(|item| self.at_paths(f, json, item)).collect::<Result<Vec<_>>>()?;
        call_named(maker, answers, context)
    }
}
