//! formatRow: the values of a row as a result in an output format, which one of the server's writers lays out.

use super::text::build;
use super::{Call, EvalContext, FUNCTION, Family, Function, Nulls};
use crate::engine::{Block, RowWriter, Settings};
use crate::expr::meter;
use arrow::array::ArrayRef;
use olly_types::batch::value_bytes;
use olly_types::{Code, Error, Result, Type, Value};

macro_rules! format_row {
    ($name:literal, $doc:literal) => {
        Function {
            name: $name,
            family: Family::Conversion,
            nulls: Nulls::Own,
            arity: (2, usize::MAX),
            syntax: concat!($name, "(format, x, …)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "('CSV', 1, 'good')")],
            // The binder has made `AS_RESULT` of the calls that name a format.
            infer: |_| {
                Err(Error::new(Code::IllegalTypeOfArgument, "First argument to formatRow must be a format name"))
            },
            ..FUNCTION
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    format_row!("formatRow", "The values as a row of an output format, with the end of its line."),
    format_row!("formatRowNoNewline", "The values as a row of an output format, without the end of its line."),
    AS_RESULT,
];

/// The function that takes what [`constants`] gives before the values.
pub const AS_RESULT: Function = Function {
    name: "__formatResult",
    family: Family::Internal,
    nulls: Nulls::Own,
    arity: (5, usize::MAX),
    syntax: "__formatResult(format, names, settings, ended, x, …)",
    description: "formatRow with the names of its values and the settings of its query.",
    infer: |_| Ok(Type::String),
    eval: results,
    ..FUNCTION
};

/// The format, the names of the values, the changed settings as names and values in turn, and whether the line's end stays.
pub fn constants(format: &str, names: &[String], settings: &Settings, ended: bool) -> [(Value, Type); 4] {
    let names = names.iter().map(|name| Value::bytes(name.as_bytes())).collect();
    let changed = settings.changed().flat_map(|(name, value)| [name, value].map(Value::bytes)).collect();
    let texts = Type::array(Type::String);
    [
        (Value::bytes(format), Type::String),
        (Value::Array(names), texts.clone()),
        (Value::Array(changed), texts),
        (Value::UInt(u64::from(ended)), Type::UInt8),
    ]
}

/// Names for so many values that have none.
pub fn numbered(values: usize) -> Vec<String> {
    (1..=values).map(|i| format!("c{i}")).collect()
}

/// The writer of a format for columns.
///
/// # Errors
/// 73 and 399 where results have no such format, 36 where it is not one of rows.
pub fn writer(
    format: &str,
    header: &[(String, Type)],
    settings: &Settings,
    context: &EvalContext,
) -> Result<Box<dyn RowWriter>> {
    let writers = context.writers.ok_or_else(|| Error::unsupported("formatRow in this place"))?;
    writers(format, header, settings, &context.formats)
}

/// Each row as a result of its own.
fn results(call: &Call<'_>) -> Result<ArrayRef> {
    let text = |value: &Value| String::from_utf8_lossy(value.as_bytes().unwrap_or_default()).into_owned();
    let texts = |i: usize| -> Result<Vec<String>> {
        let Some(Value::Array(all)) = call.constant(i)? else { return Ok(Vec::new()) };
        Ok(all.iter().map(text).collect())
    };
    let format = text(&call.constant(0)?.unwrap_or(Value::Null));
    let (mut settings, mut changed) = (Settings::default(), texts(2)?.into_iter());
    while let (Some(name), Some(value)) = (changed.next(), changed.next()) {
        settings.set_own(&name, value);
    }
    let ended = call.constant(3)? == Some(Value::UInt(1));
    let (mut block, mut columns) = (Block { columns: Vec::new(), rows: 1 }, Vec::new());
    for (name, (i, ty)) in texts(1)?.into_iter().zip(call.types.iter().enumerate().skip(4)) {
        let plain = ty.without_inner_dictionaries();
        let column = super::coerce::coerce(&call.array(i)?, ty, &plain)?;
        block.columns.push((name, plain, column.slice(0, 0)));
        columns.push(column);
    }
    check_room(&columns)?;
    let mut writer = writer(&format, &block.header(), &settings, call.context)?;
    build(call.rows, |row, out| {
        meter::tick()?;
        for ((_, _, one), column) in block.columns.iter_mut().zip(&columns) {
            *one = column.slice(row, 1);
        }
        writer.whole(&block, out)?;
        if !ended && out.last() == Some(&b'\n') {
            out.pop();
        }
        Ok(())
    })
}

/// Error 241 where the values would not fit once they are written out: a row is written in one go, and may have the same bytes many
/// times. Nothing stays held, for [`build`] holds what is written.
fn check_room(columns: &[ArrayRef]) -> Result<()> {
    let _frame = meter::frame();
    meter::more(columns.iter().map(value_bytes).sum::<u64>() as usize)
}
