//! Errors for unknown names, with the known ones near them.

use super::Scope;
use olly_types::near::column_hint;
pub use olly_types::near::{hint, nearest};
use olly_types::{Code, Error};

/// The error for a name that nothing here has.
pub(super) fn unknown_name(names: &[&str], s: &Scope<'_>) -> Error {
    let whole = names.join(".");
    let known = names_of(s, names.len() > 1);
    let near = column_hint(&whole, known.iter().map(String::as_str));
    Error::new(Code::UnknownIdentifier, format!("Unknown expression or function identifier `{whole}`{near}"))
}

/// The error for a key that is written as a part of its map's name (`attributes.http.method`), with how to ask for it.
pub(super) fn with_brackets(missing: Error, (map, key): (&[&str], &[&str])) -> Error {
    let (map, key) = (map.join("."), olly_types::text::quote(&key.join(".")));
    Error { message: format!("{}. For the value of a key write {map}[{key}]", missing.message), ..missing }
}

/// Names that an expression may have: columns, aliases, parameters of lambdas; `whole`: columns behind their tables' names too.
fn names_of(s: &Scope<'_>, whole: bool) -> Vec<String> {
    let mut out: Vec<String> = s.aliases.keys().cloned().collect();
    // The first of equally near ones is told, which must be the same each time.
    out.sort_unstable();
    out.extend(s.lambdas.iter().flatten().map(|(name, _)| name.to_string()));
    for t in &s.sources {
        let columns = || t.columns.iter().map(|c| c.name.to_string());
        out.extend(columns());
        if whole {
            out.extend(t.alias.iter().flat_map(|alias| columns().map(move |c| format!("{alias}.{c}"))));
            out.extend(t.name.iter().flat_map(|(db, table)| {
                columns().flat_map(move |c| [format!("{table}.{c}"), format!("{db}.{table}.{c}")])
            }));
        }
    }
    out
}

/// The error for a function that is not here: whether ClickHouse has it, or nobody.
pub(super) fn unknown_function(name: &str) -> Error {
    if crate::func::missing::is_missing(name) {
        return crate::func::missing::error(name);
    }
    let names = crate::agg::registry::all().iter().map(|a| a.name);
    let names = names.chain(crate::func::registry::all().iter().map(|f| f.name)).filter(|n| !n.starts_with("__"));
    Error::new(Code::UnknownFunction, format!("Function with name `{name}` does not exist{}", hint(name, names)))
}
