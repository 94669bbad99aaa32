//! Calls of functions that CREATE FUNCTION has made: each binds the lambda's body with the arguments in place of the parameters.

use super::{Binder, Scope};
use crate::expr::Expr;
use crate::func::registry;
use crate::sql::rewrite::inline_aliases;
use crate::sql::{ast, parse_expression};
use olly_types::{Code, Error, Result};

impl Binder<'_> {
    /// The call, if the name is that of such a function.
    pub(super) fn created(&self, f: &ast::FunctionCall, s: &mut Scope<'_>) -> Result<Option<Expr>> {
        if registry::find(&f.name).is_some() || f.parameters.is_some() {
            return Ok(None);
        }
        let Some(text) = self.env.shared.catalog.function(&f.name) else { return Ok(None) };
        let mut parsed = parse_expression(text.as_bytes(), Default::default())
            .map_err(|e| Error::new(e.error_code(), format!("function {}: {e}", f.name)))?;
        let ast::ExprKind::Lambda(lambda) = &mut parsed.kind else {
            return Err(Error::new(Code::LogicalError, format!("function {} is no lambda", f.name)));
        };
        inline_aliases(&mut lambda.body)?;
        self.called(lambda, f, s).map(Some)
    }
}
