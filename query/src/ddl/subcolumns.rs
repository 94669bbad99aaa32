//! The parts of columns that can be read by names of their own, and DESCRIBE of them.

use crate::engine::execute::{Outcome, value_block};
use crate::engine::size_limits::Limited;
use crate::exec::QueryEnv;
use olly_types::{Result, Type, Value};

/// What DESCRIBE answers: a row for each column, and with `describe_include_subcolumns` one for each of its parts.
pub(super) fn described(env: &QueryEnv, names: &[&str], columns: Vec<(Type, Vec<String>)>) -> Result<Outcome> {
    let named = |ty: &Type| match env.context.formats.one_line_types {
        true => ty.to_string(),
        false => crate::func::pretty_type(ty),
    };
    let with_parts = env.settings.bool_or("describe_include_subcolumns", false)?;
    let row = |cells: Vec<String>, part: bool| {
        let mut row: Vec<Value> = cells.into_iter().take(names.len()).map(Value::bytes).collect();
        row.resize(names.len(), Value::bytes(""));
        row.push(Value::UInt(u64::from(part)));
        row
    };
    let (mut rows, mut more) = (Vec::with_capacity(columns.len()), Vec::new());
    for (ty, mut cells) in columns {
        if let Some(text) = cells.get_mut(1) {
            *text = named(&ty);
        }
        if let (true, Some(name)) = (with_parts, cells.first()) {
            let of_column = |at: usize| cells.get(at).cloned().unwrap_or_default();
            let part = |(n, t): (String, Type)| {
                row(vec![n, named(&t), String::new(), String::new(), of_column(4), of_column(5)], true)
            };
            more.extend(subcolumns(name, &ty).into_iter().map(part));
        }
        rows.push(row(cells, false));
    }
    rows.extend(more);
    let mut header: Vec<(&str, Type)> = names.iter().map(|name| (*name, Type::String)).collect();
    if with_parts {
        header.push(("is_subcolumn", Type::UInt8));
    }
    let block = value_block(&header, &rows)?;
    // A result that is to end at its limit still has the whole block that reached it.
    if let Some(most) = Limited::Answer.by(&env.settings)? {
        most.admits(block.rows as u64, block.bytes())?;
    }
    Ok(Outcome::Block(block))
}

/// Name and type of each part of a column, the parts of parts included.
pub fn subcolumns(name: &str, ty: &Type) -> Vec<(String, Type)> {
    let mut out = Vec::new();
    parts(name, ty, 0, &|t| t, &mut out);
    out
}

/// The names of the values in a column that hold no others: its own, or those of the elements of its tuples and maps. ClickHouse
/// calls its files so; sizes and marks of NULL have files of other names.
pub(super) fn leaves(name: &str, ty: &Type) -> Vec<String> {
    let of = |part: &str, ty: &Type| leaves(&format!("{name}.{part}"), ty);
    match ty.unnamed() {
        Type::Nullable(t) | Type::Array(t) => leaves(name, t),
        Type::Map(k, v) => [of("keys", k), of("values", v)].concat(),
        Type::Tuple(elements) if !elements.is_empty() => {
            elements.iter().enumerate().flat_map(|(i, (own, t))| of(&element_name(i, own.as_deref()), t)).collect()
        }
        _ => vec![name.to_string()],
    }
}

fn element_name(place: usize, own: Option<&str>) -> String {
    own.map_or_else(|| (place + 1).to_string(), str::to_string)
}

/// `depth`: arrays around the type; `around` makes the type of a part of its.
fn parts(name: &str, ty: &Type, depth: usize, around: &dyn Fn(Type) -> Type, out: &mut Vec<(String, Type)>) {
    let mut own = |part: String, ty: Type| out.push((format!("{name}.{part}"), around(ty)));
    match ty.unnamed() {
        Type::String => own("size".into(), Type::UInt64),
        Type::Nullable(t) => {
            own("null".into(), Type::UInt8);
            let nullable = |t: Type| around(if t.can_be_nullable() { Type::nullable(t) } else { t });
            parts(name, t, depth, &nullable, out);
        }
        Type::Array(t) => {
            own(format!("size{depth}"), Type::UInt64);
            if let Type::Tuple(_) | Type::Array(_) | Type::Map(..) | Type::Nullable(_) | Type::String = t.unnamed() {
                parts(name, t, depth + 1, &|t| around(Type::array(t)), out);
            }
        }
        Type::Map(k, v) => {
            own(format!("size{depth}"), Type::UInt64);
            for (part, t) in [("keys", k), ("values", v)] {
                let (name, ty) = (format!("{name}.{part}"), Type::Array(std::sync::Arc::clone(t)));
                out.push((name.clone(), around(ty)));
                parts(&name, t, depth + 1, &|t| around(Type::array(t)), out);
            }
        }
        Type::Tuple(elements) => {
            for (i, (element, t)) in elements.iter().enumerate() {
                let name = format!("{name}.{}", element_name(i, element.as_deref()));
                out.push((name.clone(), around(t.clone())));
                parts(&name, t, depth, around, out);
            }
        }
        _ => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parts_have_the_names_of_clickhouse() {
        let list = |ty: &str| {
            let all = subcolumns("q", &Type::parse(ty).unwrap());
            all.iter().map(|(n, t)| format!("{n} {t}")).collect::<Vec<_>>().join(", ")
        };
        assert_eq!(
            list("Map(String, UInt8)"),
            "q.size0 UInt64, q.keys Array(String), q.keys.size Array(UInt64), q.values Array(UInt8)"
        );
        assert_eq!(list("Array(Array(UInt8))"), "q.size0 UInt64, q.size1 Array(UInt64)");
        assert_eq!(
            list("Array(Tuple(k UInt8, l Nullable(String)))"),
            "q.size0 UInt64, q.k Array(UInt8), q.l Array(Nullable(String)), q.l.null Array(UInt8), q.l.size Array(Nullable(UInt64))"
        );
    }
}
