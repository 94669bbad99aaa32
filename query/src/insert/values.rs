//! Rows of INSERT … VALUES in the query text: literals straight into the columns' builders, anything else through the binder.

use crate::bind::{Binder, cast, integer_range, literal};
use crate::engine::{Block, Given};
use crate::exec::QueryEnv;
use crate::expr::Expr;
use crate::sql::ast::Literal;
use crate::sql::insert_values::{Field, ValuesLimits, ValuesReader};
use arrow::array::BooleanArray;
use olly_types::text::{ColumnBuilder, Cursor, TextOptions, parse_text, read_quoted, to_text};
use olly_types::ty::Wide;
use olly_types::value::{array_of, value_at};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashMap;
use std::sync::Arc;

/// Rows per block handed on.
const BLOCK_ROWS: usize = 65_536;

struct Target {
    ty: Type,
    builder: ColumnBuilder,
    /// Rows that take the column's default.
    defaults: Vec<bool>,
    any: bool,
}

impl Target {
    fn new(ty: &Type) -> Target {
        Target { ty: ty.clone(), builder: ColumnBuilder::new(ty), defaults: Vec::new(), any: false }
    }
    fn default(&mut self) {
        self.builder.append_default();
        self.any = true;
    }
}

pub fn values(
    env: &Arc<QueryEnv>,
    columns: &[(String, Type)],
    text: &[u8],
    write: &mut dyn FnMut(Given) -> Result<()>,
) -> Result<()> {
    let options = TextOptions::clone(&env.context.formats);
    let limits = ValuesLimits { max_row_size: olly_types::limits::ROW_BYTES as usize, ..ValuesLimits::default() };
    let mut reader = ValuesReader::new(limits);
    reader.push(text);
    let mut targets: Vec<Target> = columns.iter().map(|(_, t)| Target::new(t)).collect();
    let by_table = env.settings.bool_or("input_format_defaults_for_omitted_fields", true)?;
    let mut rows = 0;
    let mut number = 0u64;
    let mut held = env.memory.reserve(text.len() as u64)?;
    while let Some(fields) = reader.next_row(true)? {
        number += 1;
        if fields.len() != columns.len() {
            let text = format!(
                "Row {number} of VALUES has {} values, the table takes {} columns",
                fields.len(),
                columns.len()
            );
            return Err(Error::new(Code::SyntaxError, text));
        }
        for ((field, target), (name, _)) in fields.into_iter().zip(&mut targets).zip(columns) {
            append(env, field, target, &options)
                .map_err(|e| Error { message: format!("{} (column {name}, row {number})", e.message), ..e })?;
            let was = target.any;
            target.defaults.push(was && by_table);
            target.any = false;
        }
        rows += 1;
        if rows >= BLOCK_ROWS {
            env.cancel.check()?;
            write(given(columns, &mut targets, rows)?)?;
            rows = 0;
        }
    }
    held.resize(0)?;
    if rows > 0 {
        write(given(columns, &mut targets, rows)?)?;
    }
    Ok(())
}

fn given(columns: &[(String, Type)], targets: &mut [Target], rows: usize) -> Result<Given> {
    let mut out = Vec::with_capacity(columns.len());
    let mut defaults = HashMap::new();
    for ((name, ty), target) in columns.iter().zip(targets) {
        let done = std::mem::replace(target, Target::new(ty));
        if done.defaults.iter().any(|d| *d) {
            defaults.insert(name.clone(), BooleanArray::from(done.defaults));
        }
        out.push((name.clone(), ty.clone(), done.builder.finish()?));
    }
    Ok(Given { block: Block { columns: out, rows }, defaults })
}

/// A literal as a type wants it: one in parentheses alone is a tuple of one element for a type that is such, and itself for others.
fn unwrapped(l: Literal, ty: &Type) -> Literal {
    match (l, ty.unnamed().base()) {
        (Literal::Tuple(items), Type::Tuple(elements)) if items.len() == elements.len() => {
            Literal::Tuple(items.into_iter().zip(elements.iter()).map(|(l, (_, t))| unwrapped(l, t)).collect())
        }
        (Literal::Tuple(mut items), ty) if items.len() == 1 => match items.pop() {
            Some(one) => unwrapped(one, ty),
            None => Literal::Tuple(items),
        },
        (Literal::Array(items), Type::Array(t)) => Literal::Array(items.into_iter().map(|l| unwrapped(l, t)).collect()),
        (l, _) => l,
    }
}

fn append(env: &Arc<QueryEnv>, field: Field, target: &mut Target, options: &TextOptions) -> Result<()> {
    let field = match field {
        Field::Literal(l) => Field::Literal(unwrapped(l, &target.ty)),
        other => other,
    };
    match field {
        Field::Default => {
            target.default();
            Ok(())
        }
        Field::Literal(Literal::Null) => null(target, options),
        Field::Literal(Literal::String(s)) => match target.ty.base() {
            Type::String => target.builder.append_bytes(&s),
            base if target.ty.is_nullable() && is_beyond(&s, base) => {
                target.builder.append_null();
                Ok(())
            }
            base => match parse_text(&s, &target.ty, options, &mut target.builder) {
                // What is no such value is a text to convert, and gives NULL; but for words of a list.
                Err(e)
                    if target.ty.is_nullable()
                        && !matches!(base, Type::Bool | Type::Enum8(_) | Type::Enum16(_))
                        && !(e.code == Code::ArgumentOutOfBound && matches!(base, Type::Decimal(..)))
                        && env.settings.bool_or("input_format_values_interpret_expressions", true)? =>
                {
                    target.builder.append_null();
                    Ok(())
                }
                read => read,
            },
        },
        Field::Number { value, text } => {
            let digits = text.trim_start_matches(['-', '+']).bytes().all(|c| c.is_ascii_digit());
            if let Type::Time(_) = target.ty.base() {
                return read_quoted(&mut Cursor::whole(text.as_bytes()), &target.ty, options, &mut target.builder);
            }
            if let (Type::DateTime64(p, _), Ok(n)) = (target.ty.base(), text.parse::<i64>())
                && n.checked_mul(10i64.pow(u32::from(*p))).is_none()
            {
                return Err(Error::new(Code::DecimalOverflow, "Numeric value is out of range for DateTime64"));
            }
            if matches!(target.ty.base(), Type::DateTime64(..)) && !digits && exactly(text.as_bytes(), target, options)
            {
                return Ok(());
            }
            let as_text = match target.ty.base() {
                Type::Decimal(..) | Type::Wide(Wide::Decimal(..)) | Type::Float32 | Type::Float64 => true,
                t => (t.is_integer() || t.is_wide_integer()) && digits,
            };
            if !as_text {
                return converted(env, literal(&value)?, target, options);
            }
            match parse_text(text.as_bytes(), &target.ty, options, &mut target.builder) {
                Err(e) if digits && matches!(value, Literal::Float(_)) => Err(e),
                // More digits than a decimal has.
                Err(e) if e.code == Code::ArgumentOutOfBound => Err(e),
                // `0x10`, `0b11` and `1_000` are numbers of SQL alone.
                Err(_) => converted(env, literal(&value)?, target, options),
                Ok(()) => Ok(()),
            }
        }
        Field::Inexact { value, text } => match exactly(&text, target, options) {
            true => Ok(()),
            false => append(env, Field::Literal(value), target, options),
        },
        Field::Literal(l) => converted(env, literal(&l)?, target, options),
        Field::Expr(e) => {
            let bound = Binder::new(env, None).standalone(&e, &[])?;
            converted(env, bound, target, options)
        }
    }
}

/// Reads a literal's text as the column's type does, with all its digits; false where that does not take all of it.
fn exactly(text: &[u8], target: &mut Target, options: &TextOptions) -> bool {
    let (mut c, rows) = (Cursor::whole(text), target.builder.len());
    let whole = read_quoted(&mut c, &target.ty, options, &mut target.builder).is_ok() && c.peek().is_none();
    if !whole {
        target.builder.truncate(rows);
    }
    whole
}

/// Whether a text is a whole number that an integer type has no room for. A column without NULL takes its low bits.
fn is_beyond(text: &[u8], ty: &Type) -> bool {
    let digits = text.strip_prefix(b"-").or(text.strip_prefix(b"+")).unwrap_or(text);
    if !ty.is_integer() || *ty == Type::Bool || digits.is_empty() || !digits.iter().all(u8::is_ascii_digit) {
        return false;
    }
    let number = digits.iter().fold(0i128, |n, d| n.saturating_mul(10).saturating_add(i128::from(d - b'0')));
    let (least, greatest) = integer_range(ty);
    !(least..=greatest).contains(&if text.starts_with(b"-") { -number } else { number })
}

fn null(target: &mut Target, options: &TextOptions) -> Result<()> {
    if target.ty.is_nullable() {
        target.builder.append_null();
        return Ok(());
    }
    if !options.null_as_default {
        let text = format!("Cannot insert NULL value into a column of type '{}'", target.ty);
        return Err(Error::new(Code::CannotInsertNullInOrdinaryColumn, text));
    }
    target.default();
    Ok(())
}

/// The text of a constant array, tuple or map.
fn nested(e: &Expr, ty: &Type) -> Result<Option<Vec<u8>>> {
    let (Some(value), Type::Array(_) | Type::Tuple(_) | Type::Map(..)) = (e.as_literal(), ty.unnamed()) else {
        return Ok(None);
    };
    let text = to_text(&array_of(std::slice::from_ref(value), &e.ty)?, &e.ty, &TextOptions::default())?;
    Ok(value_at(&text, 0, &Type::String)?.as_bytes().map(<[u8]>::to_vec))
}

fn converted(env: &Arc<QueryEnv>, e: Expr, target: &mut Target, options: &TextOptions) -> Result<()> {
    let e = if e.ty == target.ty {
        e
    } else if matches!(e.as_literal(), Some(Value::Null)) {
        return null(target, options);
    } else {
        match cast(e.clone(), &target.ty, &env.context) {
            // NULL inside of an array, a tuple or a map is the default there, as texts have it.
            Err(error) if options.null_as_default => {
                let Some(text) = nested(&e, &target.ty)? else { return Err(error) };
                return parse_text(&text, &target.ty, options, &mut target.builder).map_err(|_| error);
            }
            e => e?,
        }
    };
    if let Some(v) = e.as_literal() {
        return target.builder.append_value(v);
    }
    // Not a constant to the binder (rand(), generateUUIDv4(), …): evaluated for this row.
    let array = match crate::expr::eval(&e, &[], 1, &env.context)? {
        crate::func::Column::Array(a) | crate::func::Column::Const(a) => a,
        crate::func::Column::Lambda(_) => return Err(Error::new(Code::LogicalError, "a value is a lambda")),
    };
    target.builder.append_value(&value_at(&array, 0, &target.ty)?)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_beyond_their_type_are_known() {
        for (text, ty, beyond) in [
            ("2147483647", Type::Int32, false),
            ("2147483648", Type::Int32, true),
            ("-2147483648", Type::Int32, false),
            ("-2147483649", Type::Int32, true),
            ("+0000000000000005", Type::UInt8, false),
            ("-1", Type::UInt8, true),
            ("99999999999999999999999999999999999999999999999", Type::Int64, true),
            ("5.7", Type::Int8, false),
            ("", Type::Int8, false),
            ("300", Type::String, false),
        ] {
            assert_eq!(is_beyond(text.as_bytes(), &ty), beyond, "{text} as {ty}");
        }
    }
}
