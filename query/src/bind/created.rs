//! Calls of functions that CREATE FUNCTION has made: each binds the lambda's body with the arguments in place of the parameters.

use super::{Binder, Clause, Scope};
use crate::engine::Used;
use crate::expr::Expr;
use crate::func::registry;
use crate::sql::rewrite::{each_part, inline_aliases};
use crate::sql::{ParseOptions, ast, parse_expression};
use olly_types::{Code, Error, Result};

impl Binder<'_> {
    /// The call, if the name is that of such a function.
    pub(super) fn created(&self, f: &ast::FunctionCall, s: &mut Scope<'_>) -> Result<Option<Expr>> {
        if f.parameters.is_some() {
            return Ok(None);
        }
        let Some(mut lambda) = self.lambda_created(&f.name, s)? else { return Ok(None) };
        // The body is spared what its call is. APPLY makes calls that do not tell.
        if !f.form.is_stored() && !s.is_stored {
            as_written_now(&mut lambda.body);
        }
        inline_aliases(&mut lambda.body)?;
        self.called(&lambda, f, s).map(Some)
    }

    /// Notes such a function where a call has its name in the place of a lambda: `arrayMap(twice, a)`. Not in a table's expression,
    /// which must not change with the function.
    pub(super) fn note_referred(&self, f: &ast::FunctionCall, s: &mut Scope<'_>) -> Result<()> {
        if s.forbid != Some(Clause::TableExpression)
            && let Some(name) = super::lambda::name_for_lambda(f)
            && let Some(lambda) = self.lambda_created(name, s)?
        {
            s.referred.insert(name.to_string(), lambda.params.len());
        }
        Ok(())
    }

    fn lambda_created(&self, name: &str, s: &Scope<'_>) -> Result<Option<ast::Lambda>> {
        if registry::find(name).is_some() {
            return Ok(None);
        }
        let Some(text) = self.env.shared.catalog.function(name) else { return Ok(None) };
        self.env.counters.used.note(Used::CreatedFunction, name);
        let parsed =
            parse_expression(text.as_bytes(), ParseOptions { earlier: s.is_earlier, ..ParseOptions::stored() })
                .map_err(|e| Error::new(e.error_code(), format!("function {name}: {e}")))?;
        match parsed.kind {
            ast::ExprKind::Lambda(lambda) => Ok(Some(*lambda)),
            _ => Err(Error::new(Code::LogicalError, format!("function {name} is no lambda"))),
        }
    }
}

/// Makes the calls in a stored text those of a statement, which are spared no refusal.
pub(crate) fn as_written_now(e: &mut ast::Expr) {
    each_part(e, &mut |part| {
        if let ast::ExprKind::Function(f) = &mut part.kind
            && f.form.is_stored()
        {
            f.form = if f.form.is_operator() { ast::CallForm::Operator } else { ast::CallForm::Call };
        }
    });
}
