//! Calls of functions that CREATE FUNCTION has made: each binds the lambda's body with the arguments in place of the parameters.

use super::{Binder, Clause, Scope};
use crate::engine::Used;
use crate::expr::Expr;
use crate::func::registry;
use crate::sql::rewrite::inline_aliases;
use crate::sql::{ParseOptions, ast, parse_expression};
use olly_types::{Code, Error, Result};

impl Binder<'_> {
    /// The call, if the name is that of such a function.
    pub(super) fn created(&self, f: &ast::FunctionCall, s: &mut Scope<'_>) -> Result<Option<Expr>> {
        if f.parameters.is_some() {
            return Ok(None);
        }
        let Some(mut lambda) = self.lambda_created(&f.name)? else { return Ok(None) };
        inline_aliases(&mut lambda.body)?;
        self.called(&lambda, f, s).map(Some)
    }

    /// Notes such a function where a call has its name in the place of a lambda: `arrayMap(twice, a)`. Not in a table's expression,
    /// which must not change with the function.
    pub(super) fn note_referred(&self, f: &ast::FunctionCall, s: &mut Scope<'_>) -> Result<()> {
        if s.forbid != Some(Clause::TableExpression)
            && let Some(name) = super::lambda::name_for_lambda(f)
            && let Some(lambda) = self.lambda_created(name)?
        {
            s.referred.insert(name.to_string(), lambda.params.len());
        }
        Ok(())
    }

    fn lambda_created(&self, name: &str) -> Result<Option<ast::Lambda>> {
        if registry::find(name).is_some() {
            return Ok(None);
        }
        let Some(text) = self.env.shared.catalog.function(name) else { return Ok(None) };
        self.env.counters.used.note(Used::CreatedFunction, name);
        let parsed = parse_expression(text.as_bytes(), ParseOptions::stored())
            .map_err(|e| Error::new(e.error_code(), format!("function {name}: {e}")))?;
        match parsed.kind {
            ast::ExprKind::Lambda(lambda) => Ok(Some(*lambda)),
            _ => Err(Error::new(Code::LogicalError, format!("function {name} is no lambda"))),
        }
    }
}
