//! Lambdas: as arguments of functions, and called by a name that WITH gave them (`WITH x -> x * 2 AS twice SELECT twice(21)`).
//!
//! A call by name binds the body with the arguments in place of the parameters.

use super::names::Names;
use super::star::Item;
use super::{Binder, Scope};
use crate::expr::{Expr, ExprKind};
use crate::func::Function;
use crate::sql::{Namer, ast, column_name_with};
use olly_types::cityhash::city_hash_64;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// Parameters of a lambda that is called by name, each with its argument.
pub(crate) struct Let {
    /// How many lambdas were around the call.
    pub at: usize,
    pub values: Vec<(String, Expr)>,
}

/// The lambda that a parameter or an alias stands for, of this query or of the WITH of one around it.
pub(super) fn lambda_of<'q>(name: &str, s: &Scope<'q>) -> Option<&'q ast::Lambda> {
    let lambda = |e: &'q ast::Expr| match &e.kind {
        ast::ExprKind::Lambda(l) => Some(&**l),
        _ => None,
    };
    if let Some((_, passed)) = s.passed.iter().rev().find(|(parameter, _)| parameter == name) {
        return Some(*passed);
    }
    s.aliases.get(name).copied().and_then(lambda).or_else(|| lambda(s.outer.with.get(name)?.0))
}

/// The name that a call has where its function takes a lambda.
pub(super) fn name_for_lambda(call: &ast::FunctionCall) -> Option<&str> {
    let [ast::Expr { kind: ast::ExprKind::Identifier(parts), .. }, _, ..] = call.args.as_slice() else { return None };
    let [name] = parts.as_slice() else { return None };
    crate::func::registry::find(&call.name)?.lambda_parameters.is_some().then_some(name.value.as_str())
}

/// The lambda that a function's name stands for in the place of one: `arrayMap(toString, a)`. It has as many parameters as the
/// function, or one for each array where that number is open. What the query has under that name comes first.
pub(super) fn of_function(call: &ast::FunctionCall, s: &Scope<'_>) -> Option<ast::Lambda> {
    let name = name_for_lambda(call)?;
    let count = match crate::func::registry::find(name).filter(|f| f.family != crate::func::Family::Internal) {
        Some(f) if f.arity.0 == f.arity.1 && f.arity.0 > 0 => f.arity.0,
        Some(_) => call.args.len() - 1,
        None => *s.referred.get(name)?,
    };
    let taken = s.aliases.contains_key(name)
        || s.outer.with.contains_key(name)
        || s.passed.iter().any(|(n, _)| n == name)
        || s.lambdas.iter().flatten().any(|(n, _)| n == name)
        || s.lets.iter().flat_map(|l| &l.values).any(|(n, _)| n == name)
        || s.sources.iter().flat_map(|t| &t.columns).any(|c| *c.name == *name);
    if taken {
        return None;
    }
    let params: Vec<ast::Ident> = (0..count).map(|i| ast::Ident::new(format!("__function_ref_arg_{i}"))).collect();
    let args = params.iter().map(|p| ast::Expr::bare(ast::ExprKind::Identifier(vec![p.clone()]))).collect();
    let form = if call.form.is_stored() { ast::CallForm::Stored } else { ast::CallForm::Call };
    let body = ast::FunctionCall { form, ..ast::FunctionCall::new(name, args) };
    Some(ast::Lambda { params, body: ast::Expr::bare(ast::ExprKind::Function(Box::new(body))), as_call: None })
}

/// The lambda that `APPLY(name)` stands for: a call with the column.
pub(super) fn calling(name: &ast::Ident, parameters: &Option<Vec<ast::Expr>>) -> ast::Lambda {
    let column = ast::Ident::new("__column");
    let call = ast::FunctionCall {
        parameters: parameters.clone(),
        ..ast::FunctionCall::new(
            name.value.clone(),
            vec![ast::Expr::bare(ast::ExprKind::Identifier(vec![column.clone()]))],
        )
    };
    ast::Lambda { params: vec![column], body: ast::Expr::bare(ast::ExprKind::Function(Box::new(call))), as_call: None }
}

/// A lambda that gets arguments of these types, with its bound body.
fn with_body(l: &ast::Lambda, parameters: Vec<Type>, body: Expr) -> Expr {
    let names: Vec<&str> = l.params.iter().map(|p| p.value.as_str()).collect();
    let (names, ty) = (city_hash_64(format!("{names:?}").as_bytes()), body.ty.clone());
    Expr { kind: ExprKind::Lambda { parameters, body: Arc::new(body), names }, ty }
}

/// Names of a lambda's body with the name of its argument in the parameter's place.
struct Applied<'a, 's, 'q> {
    names: Names<'s, 'q>,
    parameter: &'a str,
    argument: &'a str,
}

impl Namer for Applied<'_, '_, '_> {
    fn identifier(&mut self, parts: &[ast::Ident]) -> String {
        match parts {
            [name] if name.value == self.parameter => self.argument.to_string(),
            parts => self.names.identifier(parts),
        }
    }
    fn subquery(&mut self, query: &ast::Query) -> String {
        self.names.subquery(query)
    }
    fn columns(&mut self, matcher: &ast::Expr) -> Option<String> {
        self.names.columns(matcher)
    }
    fn secret(&mut self, argument: &ast::Expr) -> Option<String> {
        self.names.secret(argument)
    }
    fn parameter(&mut self, parameter: &ast::Parameter) -> String {
        self.names.parameter(parameter)
    }
}

impl Binder<'_> {
    /// What APPLY makes of a column.
    pub(super) fn applied<'q>(&self, l: &ast::Lambda, item: Item, s: &mut Scope<'q>) -> Result<Item> {
        let [parameter] = l.params.as_slice() else {
            let text = format!("Lambda of APPLY takes one argument, but {} are given", l.params.len());
            return Err(Error::new(Code::BadArguments, text));
        };
        s.lets.push(Let { at: s.lambdas.len(), values: vec![(parameter.value.clone(), item.expr)] });
        let body = self.body(l, s).inspect(|_| self.find_secrets(&l.body, s));
        s.lets.pop();
        let expr = body?;
        let subqueries = s.subqueries;
        s.subqueries = subqueries.saturating_add(super::names::Subqueries::new(&s.outer).in_expr(&l.body));
        let names = Names { scope: s, parameters: &self.parameters(), subqueries };
        let mut names = Applied { names, parameter: &parameter.value, argument: &item.name };
        Ok(Item { name: column_name_with(&l.body, &mut names), expr })
    }

    pub(super) fn lambda<'q>(
        &self,
        l: &ast::Lambda,
        types: Vec<Type>,
        function: &str,
        s: &mut Scope<'q>,
    ) -> Result<Expr> {
        // A single parameter over several arrays' items takes them as a tuple only in functions that say so themselves.
        if let [Type::Tuple(parts)] = types.as_slice()
            && parts.len() == l.params.len()
            && parts.len() > 1
        {
            return self.lambda_of_parts(l, types, s);
        }
        let same = |i: usize, name: &str| l.params.iter().take(i).any(|p| p.value == name);
        if let Some((_, p)) = l.params.iter().enumerate().find(|(i, p)| same(*i, &p.value)) {
            let text = format!("Lambda with multiple arguments with same name {}", p.value);
            return Err(Error::new(Code::BadArguments, text));
        }
        if l.params.len() != types.len() {
            let text = format!(
                "Lambda of function {function} takes {} parameters, but {} are given",
                l.params.len(),
                types.len()
            );
            let code = if types.is_empty() { Code::NumberOfArgumentsDoesNotMatch } else { Code::IllegalTypeOfArgument };
            return Err(Error::new(code, text));
        }
        if s.lambdas.len() > 100 {
            return Err(Error::new(Code::TooDeepAst, "lambdas are nested too deeply"));
        }
        s.lambdas.push(l.params.iter().map(|p| p.value.clone()).zip(types.iter().cloned()).collect());
        let body = self.body(l, s);
        s.lambdas.pop();
        Ok(with_body(l, types, body?))
    }

    /// A lambda whose parameters are the parts of each tuple.
    fn lambda_of_parts<'q>(&self, l: &ast::Lambda, types: Vec<Type>, s: &mut Scope<'q>) -> Result<Expr> {
        let Some(ty) = types.first().cloned() else { return Err(Error::new(Code::LogicalError, "no parameter")) };
        let tuple = Expr { kind: ExprKind::Parameter { depth: 0, index: 0 }, ty };
        let parts = super::elements(&tuple, l.params.len(), &self.env.context)?;
        self.lambda_by(l, types, parts, s)
    }

    /// A lambda over a map whose one parameter is the tuple of a key and its value, which are of `types`.
    pub(super) fn lambda_of_entries<'q>(&self, l: &ast::Lambda, types: Vec<Type>, s: &mut Scope<'q>) -> Result<Expr> {
        let side = |(index, ty): (usize, &Type)| Expr { kind: ExprKind::Parameter { depth: 0, index }, ty: ty.clone() };
        let entry = self.simple_call("tuple", types.iter().enumerate().map(side).collect())?;
        let named = ["keys", "values"].into_iter().zip(&types).map(|(name, ty)| (Some(Arc::from(name)), ty.clone()));
        let entry = super::coerce(entry, &Type::Tuple(named.collect()), &self.env.context)?;
        self.lambda_by(l, types, vec![entry], s)
    }

    /// A lambda that gets arguments of `types`, while its parameters stand for `values` that are made of these.
    fn lambda_by<'q>(&self, l: &ast::Lambda, types: Vec<Type>, values: Vec<Expr>, s: &mut Scope<'q>) -> Result<Expr> {
        // The arguments themselves have no names.
        s.lambdas.push(types.iter().map(|ty| (String::new(), ty.clone())).collect());
        let values = l.params.iter().map(|p| p.value.clone()).zip(values).collect();
        s.lets.push(Let { at: s.lambdas.len(), values });
        let body = self.body(l, s);
        s.lets.pop();
        s.lambdas.pop();
        Ok(with_body(l, types, body?))
    }

    /// The body of a lambda, whose own aliases it alone sees.
    fn body<'q>(&self, l: &ast::Lambda, s: &mut Scope<'q>) -> Result<Expr> {
        let own = s
            .inner_aliases
            .iter()
            .filter(|(lambda, name, _)| std::ptr::eq(*lambda, l) && !s.aliases.contains_key(*name));
        let own: Vec<(&'q str, &'q ast::Expr)> = own.map(|(_, name, e)| (*name, *e)).collect();
        for (name, e) in &own {
            s.aliases.insert(name.to_string(), e);
        }
        let around = s.lambdas_settle().then(|| std::mem::take(&mut s.cache));
        let body = self.expr(&l.body, s);
        if let Some(cache) = around {
            s.cache = cache;
        }
        for (name, _) in &own {
            s.aliases.remove(*name);
        }
        body
    }

    /// A parameter of a lambda around the expression, the nearest first.
    pub(super) fn parameter_of_lambda(&self, name: &str, s: &Scope<'_>) -> Result<Option<Expr>> {
        let lambdas = s.lambdas.len();
        for inside in (0..=lambdas).rev() {
            // What is called by name within that many lambdas, then the parameters of the innermost of these.
            for called in s.lets.iter().rev().filter(|l| l.at == inside) {
                if let Some((_, value)) = called.values.iter().find(|(n, _)| n == name) {
                    self.count_copies(value, 1)?;
                    return Ok(Some(value.within(lambdas - inside)));
                }
            }
            let frame = inside.checked_sub(1).and_then(|i| s.lambdas.get(i));
            if let Some((index, (_, ty))) = frame.and_then(|f| f.iter().enumerate().find(|(_, (n, _))| n == name)) {
                let kind = ExprKind::Parameter { depth: lambdas - inside, index };
                return Ok(Some(Expr { kind, ty: ty.clone() }));
            }
        }
        Ok(None)
    }

    /// A call of a lambda by its name, if the name is a lambda's.
    pub(super) fn called_alias<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Option<Expr>> {
        if f.parameters.is_some() {
            return Ok(None);
        }
        let Some(l) = lambda_of(&f.name, s) else { return Ok(None) };
        self.called(l, f, s).map(Some)
    }

    /// The body of a lambda that is called by a name, with the call's arguments in place of its parameters.
    pub(super) fn called(&self, l: &ast::Lambda, f: &ast::FunctionCall, s: &mut Scope<'_>) -> Result<Expr> {
        // An alias may have the name too, but no parentheses.
        let own = format!("{}()", f.name);
        if s.resolving.contains(&own) {
            return Err(Error::new(Code::UnsupportedMethod, format!("Recursive lambda {}", f.name)));
        }
        let (mut args, mut lambdas, first) = (Vec::new(), Vec::new(), self.next.get());
        for a in &f.args {
            match self.named_lambda(a, s)? {
                Some(lambda) => lambdas.push((args.len() + lambdas.len(), lambda)),
                None => self.argument(a, s, &mut args)?,
            }
        }
        let given = args.len() + lambdas.len();
        if l.params.len() != given {
            let text = format!("Lambda {} expect {} arguments. Actual: {given}", f.name, l.params.len());
            return Err(Error::new(Code::BadArguments, text));
        }
        let (mut names, known) = (Vec::new(), s.passed.len());
        for (place, p) in l.params.iter().enumerate() {
            match lambdas.iter().find(|(at, _)| *at == place) {
                Some((_, lambda)) => s.passed.push((p.value.clone(), *lambda)),
                None => names.push(p.value.clone()),
            }
        }
        let values = names.into_iter().zip(args).collect();
        s.lets.push(Let { at: s.lambdas.len(), values });
        s.resolving.push(own);
        let body = self.body(l, s);
        s.resolving.pop();
        let called = s.lets.pop();
        s.passed.truncate(known);
        let body = body?;
        s.forget_unused(l, &called.map(|own| own.values).unwrap_or_default(), &body, first);
        Ok(body)
    }

    /// The lambda that an argument names, where the name is no value's.
    fn named_lambda<'q>(&self, argument: &ast::Expr, s: &mut Scope<'q>) -> Result<Option<&'q ast::Lambda>> {
        let ast::ExprKind::Identifier(parts) = &argument.kind else { return Ok(None) };
        let [name] = parts.as_slice() else { return Ok(None) };
        let Some(lambda) = lambda_of(&name.value, s) else { return Ok(None) };
        Ok(self.try_identifier(&[name.value.as_str()], s)?.is_none().then_some(lambda))
    }
}

/// Whether a lambda around goes over `[]` or `map()`, and so is never computed.
pub(super) fn is_idle(s: &Scope<'_>) -> bool {
    s.lambdas.iter().flatten().any(|(_, ty)| *ty == Type::Nothing)
}

/// What stands for a call on an item of `[]` or `map()`: that item, of which there is none. In stored texts such a call keeps its
/// type, if it has one.
pub(super) fn of_no_item(f: &ast::FunctionCall, function: &Function, args: &[Expr], s: &Scope<'_>) -> Option<Expr> {
    let fits = (function.arity.0..=function.arity.1).contains(&args.len());
    let keeps_type = || f.form.is_stored() && super::call::result_type(function, args).is_ok();
    if !is_idle(s) || !fits || function.sees_nothing || keeps_type() {
        return None;
    }
    args.iter().find(|arg| arg.ty == Type::Nothing && arg.reads_parameters(0)).cloned()
}

/// The error for what is computed of whole rows, and reads a parameter of the lambda around it.
pub(super) fn out_of_reach(what: &str) -> Error {
    Error::new(Code::NotFoundColumnInBlock, format!("{what} cannot read a parameter of the lambda around it"))
}
