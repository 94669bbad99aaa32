//! SET and SETTINGS: from the literals of a statement to [`Settings`].

use super::Settings;
use crate::settings::Kind;
use crate::sql::{ParseOptions, ast, parse_statement};
use olly_types::{Code, Error, Result};
use std::collections::HashMap;

/// Applies `name = value` pairs of a statement.
pub fn apply_settings(
    settings: &mut Settings,
    changes: &[ast::SettingChange],
    parameters: &HashMap<String, String>,
) -> Result<()> {
    for change in changes {
        if let Some(ty) = change.lacks_value() {
            return Err(crate::settings::without_value(&change.name, ty));
        }
        match &change.value {
            ast::SettingValue::Default => settings.reset(&change.name)?,
            ast::SettingValue::Literal(l) if crate::settings::is_own(&change.name) => {
                let mut literal = String::new();
                crate::sql::display::write_literal(&mut literal, l);
                settings.set_own(&change.name, literal);
            }
            // ClickHouse cuts a float off where the setting is a whole number.
            ast::SettingValue::Literal(ast::Literal::Float(f))
                if *f > 0.0 && matches!(crate::settings::kind_of(&change.name), Some(Kind::UInt | Kind::Int)) =>
            {
                settings.set(&change.name, &f.trunc().to_string())?;
            }
            ast::SettingValue::Literal(l) => settings.set(&change.name, &setting_text(l))?,
            ast::SettingValue::Parameter(p) => {
                let value = parameters.get(&p.name).ok_or_else(|| {
                    Error::new(Code::UnknownQueryParameter, format!("Substitution `{}` is not set", p.name))
                })?;
                let mut text = Vec::new();
                olly_types::text::unescape(value.as_bytes(), &mut text)?;
                settings.set(&change.name, &String::from_utf8_lossy(&text))?;
            }
            ast::SettingValue::Function(f) => {
                return Err(Error::unsupported(format!("setting {} = {}(…)", change.name, f.name)));
            }
        }
    }
    Ok(())
}

/// The settings under which a statement that has failed was to answer, and the format that it names: those `before` it, with as much
/// of its own as can be read.
pub fn output_asked(sql: &[u8], mut before: Settings) -> (Settings, Option<String>) {
    let Ok(statement) = parse_statement(sql, ParseOptions::default()) else { return (before, None) };
    for changes in statement.setting_clauses() {
        // A clause that is refused changes nothing.
        let _ = before.change(|settings| apply_settings(settings, changes, &HashMap::new()));
    }
    let format = before.output_format(statement.format.as_ref());
    (before, format)
}

/// How the names of parameters begin among settings.
pub(super) const PARAMETER: &str = "param_";

/// A literal as a setting's text.
pub fn setting_text(l: &ast::Literal) -> String {
    match l {
        ast::Literal::String(s) => String::from_utf8_lossy(s).into_owned(),
        ast::Literal::Bool(b) => u8::from(*b).to_string(),
        ast::Literal::UInt(n) => n.to_string(),
        ast::Literal::Int(n) => n.to_string(),
        ast::Literal::Float(f) => f.to_string(),
        other => {
            let mut out = String::new();
            crate::sql::display::write_literal(&mut out, other);
            out
        }
    }
}
