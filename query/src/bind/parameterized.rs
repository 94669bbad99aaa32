//! Views with parameters: `CREATE VIEW v AS SELECT … WHERE a = {x:UInt8}`, read as `v(x = 1)`.

use super::behind::view_query_with;
use super::{Binder, Source};
use crate::engine::Used;
use crate::plan::Plan;
use crate::sql::{ParseOptions, ast};
use olly_types::schema::{Engine, TableSchema};
use olly_types::text::{TextOptions, Zone, write_escaped};
use olly_types::{Result, Type, Value};
use std::collections::HashMap;
use std::rc::Rc;
use std::sync::Arc;

/// The parameters of a query's canonical text, each with its type.
pub fn parameters_of(query: &str) -> Vec<(&str, &str)> {
    let mut out: Vec<(&str, &str)> = Vec::new();
    let (mut quote, mut escaped) = (None, false);
    for (i, c) in query.char_indices() {
        match quote {
            Some(_) if escaped => escaped = false,
            Some(_) if c == '\\' => escaped = true,
            Some(own) if c == own => quote = None,
            Some(_) => {}
            None if matches!(c, '\'' | '`' | '"') => quote = Some(c),
            None if c == '{' => {
                let inside = query.get(i + 1..).and_then(|rest| rest.split_once('}')).map(|(inside, _)| inside);
                if let Some((name, ty)) = inside.and_then(|inside| inside.split_once(':'))
                    // Not a map of SETTINGS.
                    && !name.starts_with('\'')
                    && !out.iter().any(|(own, _)| *own == name)
                {
                    out.push((name, ty));
                }
            }
            None => {}
        }
    }
    out
}

impl Binder<'_> {
    /// The view with parameters that a call in FROM names.
    pub(super) fn called_view(&self, f: &ast::FunctionCall) -> Option<Arc<TableSchema>> {
        let (database, name) =
            f.name.split_once('.').unwrap_or_else(|| (self.database_of(&self.env.database, &f.name), f.name.as_str()));
        let schema = self.env.shared.catalog.table(database, name).filter(|schema| schema.engine == Engine::View)?;
        let has_parameters = schema.view.as_ref().is_some_and(|view| !parameters_of(&view.query).is_empty());
        has_parameters.then_some(schema)
    }

    /// `view(a = 1, b = 'x')`, if there is such a view and it has parameters.
    pub(super) fn view_with_parameters(
        &self,
        f: &ast::FunctionCall,
        alias: Option<String>,
    ) -> Result<Option<(Plan, Source)>> {
        let Some(schema) = self.called_view(f) else { return Ok(None) };
        let Some(view) = &schema.view else { return Ok(None) };
        self.env.counters.used.note_path(Used::View, &[&*schema.database, &*schema.name]);
        self.may_read_view()?;
        // ClickHouse takes FINAL of a view, and does nothing.
        self.last.set(false);
        let mut values = HashMap::new();
        for arg in &f.args {
            let ast::ExprKind::Function(equals) = &arg.kind else { continue };
            if let ("equals", [ast::Expr { kind: ast::ExprKind::Identifier(parts), .. }, value]) =
                (equals.name.as_str(), equals.args.as_slice())
                && let [parameter] = parts.as_slice()
            {
                let value = self.constant(value)?;
                let text =
                    as_parameter(value.as_literal().unwrap_or(&Value::Null), &value.ty, self.env.context.formats.zone)?;
                values.insert(parameter.value.clone(), text);
            }
        }
        let options = ParseOptions { identifiers: Some(&values), ..ParseOptions::of_view(view) };
        let query = view_query_with(&view.query, options)?;
        let around = self.given.replace(Some(std::sync::Arc::new(values)));
        // The names that its arguments read mean nothing inside of it.
        let names = self.around.take();
        let bind = || self.indirectly(|| self.query(&query, &Rc::default()));
        let bound = self.stored_under(&self.settings(), || self.as_of_definer(&schema, bind));
        self.around.replace(names);
        self.given.replace(around);
        let (plan, mut source) = super::from::subquery_source(bound?, alias);
        source.name = Some((Arc::clone(&schema.database), Arc::clone(&schema.name)));
        Ok(Some((plan, source)))
    }
}

/// A value as a parameter's text.
fn as_parameter(value: &Value, ty: &Type, zone: Zone) -> Result<String> {
    let Some(plain) = olly_types::text::text_of(value, ty, &TextOptions { zone, ..TextOptions::default() })? else {
        return Ok("\\N".to_string());
    };
    let mut out = Vec::new();
    match ty.base() {
        Type::Array(_) | Type::Tuple(_) | Type::Map(..) => out.extend_from_slice(&plain),
        _ => write_escaped(&plain, &mut out),
    }
    Ok(olly_types::text::parameter_text(out))
}

#[cfg(test)]
mod tests {
    #[test]
    fn parameters_are_found_outside_of_texts() {
        let text =
            "SELECT '{no:UInt8}', `{nor:this}` FROM t WHERE (a = {x:UInt8}) AND (b IN {y:Array(String)}) AND {x:UInt8}";
        assert_eq!(super::parameters_of(text), [("x", "UInt8"), ("y", "Array(String)")]);
    }
}
