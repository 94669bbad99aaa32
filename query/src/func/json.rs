//! JSON in texts: JSONExtract and its kin, SQL/JSON paths, toJSONString. What is not there, or is of another kind, gives the
//! result type's default, as in ClickHouse.

use super::json_convert::{Conversions, convert};
use super::json_lists;
use super::json_path::Path;
use super::json_value::Json;
use super::num::*;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, Column, EvalContext, FUNCTION, Family, Function, LowCardinality};
use crate::expr::meter;
use crate::expr::metered::{array_of, ask, hold_fixed, hold_texts_of};
use arrow::array::ArrayRef;
use olly_types::views::TextColumn;
use olly_types::{Code, Error, Result, Type, Value};
use std::borrow::Cow;
use std::sync::Arc;

const BASE: Function =
    Function { family: Family::Json, arity: (1, usize::MAX), low_cardinality: LowCardinality::Own, ..FUNCTION };
const PATH: Function = Function { arity: (2, 2), low_cardinality: LowCardinality::Dictionary, ..BASE };

macro_rules! extract {
    ($name:literal, $any_case:literal, $doc:expr, $ty:expr, $f:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(json[, name or position, …])"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "('{\"a\":[1]}', 'a')")],
            infer: |a| path_types(a, a.len(), $name).map(|()| $ty),
            infer_uncomputed: Some(|_| Ok($ty)),
            eval: |c| values(c, c.args.len(), $any_case, $f),
            ..BASE
        }
    };
}
macro_rules! text {
    ($name:literal, $any_case:literal, $doc:expr, $write:expr) => {
        Function {
            eval: |c| texts(c, $any_case, $write),
            ..extract!($name, $any_case, $doc, Type::String, |_, _| Ok(None))
        }
    };
}
macro_rules! list {
    ($name:literal, $any_case:literal, $doc:expr, $item:expr, $eval:ident) => {
        Function {
            eval: |c| json_lists::$eval(c, $any_case),
            ..extract!($name, $any_case, $doc, Type::array($item), |_, _| Ok(None))
        }
    };
}
macro_rules! number {
    ($name:literal, $any_case:literal, $ty:ident) => {
        extract!($name, $any_case, concat!("The value as ", stringify!($ty), "."), Type::$ty, |v, _| Ok(match v {
            Some((_, Json::Bool(_))) | None => None,
            // Most numbers are of the type already.
            Some((_, Json::Int(n))) if Type::$ty == Type::Int64 => Some(Value::Int(*n)),
            Some((_, v)) => convert(v, &Type::$ty, &Conversions::default()).unwrap_or(None),
        }))
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "isValidJSON",
        arity: (1, 1),
        syntax: "isValidJSON(json)",
        description: "Whether the text is JSON.",
        examples: &["SELECT isValidJSON('{}')"],
        infer: |a| json_text(&a[0].ty, "isValidJSON").map(|()| Type::UInt8),
        infer_uncomputed: Some(|_| Ok(Type::UInt8)),
        eval: |c| {
            let t = plain(c, 0, |c| Texts::of(c, 0))?;
            Ok(flags((0..c.rows).map(|r| Json::parse(t.get(r)).is_some()).collect()))
        },
        ..BASE
    },
    extract!("JSONHas", false, "Whether there is a value at the path.", Type::UInt8, |v, _| Ok(
        v.map(|_| Value::UInt(1))
    )),
    extract!("JSONLength", false, "Number of elements or members.", Type::UInt64, |v, _| Ok(v.map(|(_, v)| {
        Value::UInt(match v {
            Json::Array(items) => items.len() as u64,
            Json::Object(members) => members.len() as u64,
            _ => 0,
        })
    }))),
    extract!("JSONKey", false, "Name of the member at the position.", Type::String, |v, _| Ok(v
        .and_then(|(name, _)| name)
        .map(Value::bytes))),
    extract!("JSONType", false, "Kind of the value.", kinds(), |v, _| Ok(v.map(|(_, v)| Value::Int(match v {
        Json::Null => 0,
        Json::Text(_) => 34,
        Json::Array(_) => 91,
        Json::Bool(_) => 98,
        Json::Double(_) => 100,
        Json::Int(_) => 105,
        Json::UInt(_) => 117,
        Json::Object(_) => 123,
    })))),
    number!("JSONExtractInt", false, Int64),
    number!("JSONExtractUInt", false, UInt64),
    number!("JSONExtractFloat", false, Float64),
    number!("JSONExtractIntCaseInsensitive", true, Int64),
    number!("JSONExtractUIntCaseInsensitive", true, UInt64),
    number!("JSONExtractFloatCaseInsensitive", true, Float64),
    extract!("JSONExtractBool", false, "Whether the value is true or a non-zero integer.", Type::UInt8, truth),
    extract!("JSONExtractBoolCaseInsensitive", true, "JSONExtractBool with names in any case.", Type::UInt8, truth),
    text!("JSONExtractString", false, "A text's content; other values as JSON.", write_content),
    text!("JSONExtractStringCaseInsensitive", true, "JSONExtractString with names in any case.", write_content),
    text!("JSONExtractRaw", false, "The value as JSON.", write_raw),
    text!("JSONExtractRawCaseInsensitive", true, "JSONExtractRaw with names in any case.", write_raw),
    list!("JSONExtractArrayRaw", false, "The elements as JSON.", Type::String, raw_items),
    list!(
        "JSONExtractArrayRawCaseInsensitive",
        true,
        "JSONExtractArrayRaw with names in any case.",
        Type::String,
        raw_items
    ),
    list!("JSONExtractKeys", false, "The members' names.", Type::String, keys),
    list!("JSONExtractKeysCaseInsensitive", true, "JSONExtractKeys with names in any case.", Type::String, keys),
    list!(
        "JSONExtractKeysAndValuesRaw",
        false,
        "The members: name and value as JSON.",
        Type::tuple([Type::String, Type::String]),
        raw_pairs
    ),
    list!(
        "JSONExtractKeysAndValuesRawCaseInsensitive",
        true,
        "JSONExtractKeysAndValuesRaw with names in any case.",
        Type::tuple([Type::String, Type::String]),
        raw_pairs
    ),
    Function {
        name: "JSONExtract",
        arity: (2, usize::MAX),
        syntax: "JSONExtract(json[, name or position, …], type)",
        description: "The value in a type.",
        examples: &["SELECT JSONExtract('{\"a\":[1]}', 'a', 'Array(Int8)')"],
        infer: |a| typed(a, "JSONExtract"),
        infer_uncomputed: Some(|a| named_type(a, "JSONExtract")),
        eval: |c| extract_typed(c, false),
        ..BASE
    },
    Function {
        name: "JSONExtractCaseInsensitive",
        arity: (2, usize::MAX),
        syntax: "JSONExtractCaseInsensitive(json[, name or position, …], type)",
        description: "JSONExtract with names in any case.",
        examples: &["SELECT JSONExtractCaseInsensitive('{\"A\":1}', 'a', 'Int8')"],
        infer: |a| typed(a, "JSONExtractCaseInsensitive"),
        infer_uncomputed: Some(|a| named_type(a, "JSONExtractCaseInsensitive")),
        eval: |c| extract_typed(c, true),
        ..BASE
    },
    Function {
        name: "JSONExtractKeysAndValues",
        arity: (2, usize::MAX),
        syntax: "JSONExtractKeysAndValues(json[, name or position, …], type)",
        description: "The members whose values fit a type: name and value.",
        examples: &["SELECT JSONExtractKeysAndValues('{\"a\":1}', 'Int8')"],
        infer: |a| Ok(Type::array(Type::tuple([Type::String, typed(a, "JSONExtractKeysAndValues")?]))),
        eval: |c| extract_pairs(c, false),
        ..BASE
    },
    Function {
        name: "JSONExtractKeysAndValuesCaseInsensitive",
        arity: (2, usize::MAX),
        syntax: "JSONExtractKeysAndValuesCaseInsensitive(json[, name or position, …], type)",
        description: "JSONExtractKeysAndValues with names in any case.",
        examples: &["SELECT JSONExtractKeysAndValuesCaseInsensitive('{\"X\":{\"a\":1}}', 'x', 'Int8')"],
        infer: |a| Ok(Type::array(Type::tuple([Type::String, typed(a, "JSONExtractKeysAndValuesCaseInsensitive")?]))),
        eval: |c| extract_pairs(c, true),
        ..BASE
    },
    Function {
        name: "JSON_VALUE",
        tells_too_few: true,
        syntax: "JSON_VALUE(json, path)",
        description: "The first plain value at a JSONPath.",
        examples: &["SELECT JSON_VALUE('{\"a\":1}', '$.a')"],
        infer: |a| json_path(a, "JSON_VALUE", Type::String),
        eval: |c| {
            let whole = c.context.modes.whole_json_values;
            found_texts(c, |values, out| {
                match first_value(values, whole) {
                    Some(Json::Text(text)) => out.extend_from_slice(text),
                    Some(other) => other.write_shortest(out),
                    None => {}
                }
                Ok(())
            })
        },
        ..PATH
    },
    Function {
        name: "__jsonValueExists",
        family: Family::Internal,
        syntax: "__jsonValueExists(json, path)",
        description: "Whether there is what JSON_VALUE gives.",
        infer: |a| json_path(a, "JSON_VALUE", Type::UInt8),
        eval: |c| {
            let whole = c.context.modes.whole_json_values;
            found_flags(c, |values| first_value(values, whole).is_some())
        },
        ..PATH
    },
    Function {
        name: "JSON_QUERY",
        tells_too_few: true,
        syntax: "JSON_QUERY(json, path)",
        description: "All values at a JSONPath, as a JSON array.",
        examples: &["SELECT JSON_QUERY('{\"a\":1}', '$.a')"],
        infer: |a| json_path(a, "JSON_QUERY", Type::String),
        eval: |c| {
            found_texts(c, |v, out| {
                for (i, value) in v.iter().enumerate() {
                    out.extend_from_slice(if i == 0 { &b"["[..] } else { &b", "[..] });
                    value.write_shortest(out);
                    // A path may lead to one value any number of times.
                    ask(out.len())?;
                }
                if !v.is_empty() {
                    out.push(b']');
                }
                Ok(())
            })
        },
        ..PATH
    },
    Function {
        name: "JSON_EXISTS",
        tells_too_few: true,
        syntax: "JSON_EXISTS(json, path)",
        description: "Whether there is a value at a JSONPath.",
        examples: &["SELECT JSON_EXISTS('{\"a\":1}', '$.a')"],
        infer: |a| json_path(a, "JSON_EXISTS", Type::UInt8),
        eval: |c| found_flags(c, |values| !values.is_empty()),
        ..PATH
    },
    Function {
        name: "toJSONString",
        arity: (1, 1),
        low_cardinality: LowCardinality::Dictionary,
        syntax: "toJSONString(x)",
        description: "The value as JSON.",
        examples: &["SELECT toJSONString([1, 2])"],
        infer: |_| Ok(Type::String),
        eval: |c| {
            let array = c.array(0)?;
            meter::within_frame(|| hold_texts_of(&array, &c.types[0], &c.context.formats))?;
            let printer = olly_types::text::Printer::new(&array, &c.types[0], &c.context.formats)?;
            build(c.rows, |row, out| {
                printer.write(row, olly_types::text::Style::Json, out);
                Ok(())
            })
        },
        ..BASE
    },
];

fn kinds() -> Type {
    let members: Vec<(String, i8)> = [
        ("Null", 0),
        ("String", 34),
        ("Array", 91),
        ("Bool", 98),
        ("Double", 100),
        ("Int64", 105),
        ("UInt64", 117),
        ("Object", 123),
    ]
    .into_iter()
    .map(|(n, v)| (n.to_string(), v))
    .collect();
    let text: Vec<String> = members.iter().map(|(n, v)| format!("'{n}' = {v}")).collect();
    Type::parse(&format!("Enum8({})", text.join(", "))).unwrap_or(Type::Int8)
}

/// JSON functions take LowCardinality off by themselves: their results never have it.
fn json_text(ty: &Type, name: &str) -> Result<()> {
    match ty {
        Type::LowCardinality(t) if **t == Type::String => Ok(()),
        Type::String => Ok(()),
        t => Err(illegal(t, name)),
    }
}

/// Reads argument `i`, which is the only one of the call that `read` gets, without LowCardinality.
fn plain<T>(call: &Call<'_>, i: usize, read: impl FnOnce(&Call<'_>) -> Result<T>) -> Result<T> {
    let (Some(arg), Some(ty)) = (call.args.get(i), call.types.get(i)) else {
        return Err(Error::new(Code::LogicalError, format!("argument {i} is missing")));
    };
    let own = ty.without_low_cardinality();
    let spread = |a: &ArrayRef| arrow::compute::cast(a, &own.carrier()).map_err(crate::expr::internal);
    let arg = match arg {
        Column::Array(a) if own != ty => Column::Array(spread(a)?),
        Column::Const(a) if own != ty => Column::Const(spread(a)?),
        arg => arg.clone(),
    };
    read(&Call {
        args: &[arg],
        types: std::slice::from_ref(own),
        result: call.result,
        rows: call.rows,
        context: call.context,
    })
}

/// A text, and names or positions up to argument `to`.
fn path_types(args: &[Arg], to: usize, name: &str) -> Result<()> {
    json_text(&args[0].ty, name)?;
    match args.get(1..to).unwrap_or_default().iter().find(|a| !is_key(a.ty.without_low_cardinality())) {
        Some(a) => Err(Error::new(
            Code::IllegalTypeOfArgument,
            format!(
                "The argument of function {name} should be a string with a key or an integer, illegal type: {}",
                a.ty
            ),
        )),
        None => Ok(()),
    }
}

fn is_key(ty: &Type) -> bool {
    *ty == Type::String || ty.is_integer()
}

enum Key {
    Name(Texts),
    Position(Vals<i64>),
}

pub(super) type Found<'j> = (Option<&'j [u8]>, &'j Json<'j>);

fn walk<'j>(root: &'j Json<'j>, keys: &[Key], row: usize, any_case: bool) -> Option<Found<'j>> {
    let mut at: Found<'j> = (None, root);
    for key in keys {
        at = match key {
            // ClickHouse reads positions in 32 bits.
            Key::Position(n) => at.1.at(i64::from(n.get(row) as i32))?,
            Key::Name(names) => {
                let Json::Object(members) = at.1 else { return None };
                let name = names.get(row);
                let same = |n: &[u8]| if any_case { n.eq_ignore_ascii_case(name) } else { n == name };
                let (n, v) = members.iter().find(|(n, _)| same(n))?;
                (Some(&**n), v)
            }
        };
    }
    Some(at)
}

/// The names of a path that has no positions and is the same for every row.
fn names(keys: &[Key]) -> Option<Vec<&[u8]>> {
    keys.iter()
        .map(|key| match key {
            Key::Name(names) if names.is_const() => Some(names.get(0)),
            _ => None,
        })
        .collect()
}

/// `f` of the value at each row's path. A constant text is parsed once.
pub(super) fn each<T>(
    call: &Call<'_>,
    to: usize,
    any_case: bool,
    mut f: impl FnMut(Option<Found<'_>>) -> Result<T>,
) -> Result<Vec<T>> {
    let texts = plain(call, 0, |c| Texts::of(c, 0))?;
    let mut keys = Vec::new();
    for i in 1..to {
        keys.push(if call.types[i].base().is_string() {
            Key::Name(plain(call, i, |c| Texts::of(c, 0))?)
        } else {
            Key::Position(plain(call, i, |c| vals(c, 0))?)
        });
    }
    let constant = if texts.is_const() && call.rows > 0 { Json::parse(texts.get(0)) } else { None };
    let mut out = Vec::with_capacity(call.rows);
    if let (false, Some(names)) = (texts.is_const(), names(&keys)) {
        for row in 0..call.rows {
            let found = Json::find(texts.get(row), &names, any_case);
            out.push(f(found.as_ref().map(|v| (names.last().copied(), v)))?);
        }
        return Ok(out);
    }
    let mut metered = crate::expr::meter::Rows::of_call();
    for row in 0..call.rows {
        metered.begin()?;
        let parsed = if texts.is_const() { None } else { Json::parse(texts.get(row)) };
        let root = if texts.is_const() { constant.as_ref() } else { parsed.as_ref() };
        out.push(f(root.and_then(|root| walk(root, &keys, row, any_case)))?);
    }
    Ok(out)
}

fn values(
    call: &Call<'_>,
    to: usize,
    any_case: bool,
    f: impl Fn(Option<Found<'_>>, &EvalContext) -> Result<Option<Value>>,
) -> Result<ArrayRef> {
    hold_fixed(call.rows, call.result)?;
    let default = super::json_convert::missing(call.result);
    let values = each(call, to, any_case, |v| Ok(f(v, call.context)?.unwrap_or_else(|| default.clone())))?;
    array_of(&values, call.result)
}

fn truth(v: Option<Found<'_>>, _: &EvalContext) -> Result<Option<Value>> {
    Ok(v.map(|(_, v)| {
        Value::UInt(u64::from(match v {
            Json::Bool(b) => *b,
            Json::Int(n) => *n != 0,
            Json::UInt(n) => *n != 0,
            _ => false,
        }))
    }))
}

/// A text's content, other values as JSON.
pub(super) fn content<'j>(v: &'j Json) -> Cow<'j, [u8]> {
    match v {
        Json::Text(s) => Cow::Borrowed(s),
        other => Cow::Owned(other.raw()),
    }
}

/// Texts that `write` makes of the values at the rows' paths, empty where there is none.
fn texts(call: &Call<'_>, any_case: bool, write: impl Fn(&Json, &mut Vec<u8>)) -> Result<ArrayRef> {
    let mut out = TextColumn::with_capacity(call.rows, 0);
    each(call, call.args.len(), any_case, |v| {
        if let Some((_, v)) = v {
            write(v, out.text());
        }
        out.end()
    })?;
    Ok(Arc::new(out.finish()))
}

/// As [`content`] has it, but nothing for null.
pub(super) fn write_content(v: &Json, out: &mut Vec<u8>) {
    match v {
        Json::Null => {}
        Json::Text(s) => out.extend_from_slice(s),
        other => other.write(out),
    }
}

pub(super) fn write_raw(v: &Json, out: &mut Vec<u8>) {
    v.write(out);
}

fn typed(args: &[Arg], name: &str) -> Result<Type> {
    path_types(args, args.len() - 1, name)?;
    named_type(args, name)
}

/// The type that the last argument names.
fn named_type(args: &[Arg], name: &str) -> Result<Type> {
    let Some(Value::Bytes(text)) = args.last().and_then(|a| a.constant.as_ref()) else {
        return Err(Error::new(
            Code::IllegalColumn,
            format!("The last argument of function {name} should be a constant string specifying the return data type"),
        ));
    };
    let ty = Type::parse(&String::from_utf8_lossy(text))?;
    supported(&ty, name)?;
    Ok(ty)
}

/// Types that a JSON value can be read as.
fn supported(ty: &Type, name: &str) -> Result<()> {
    match ty {
        Type::Nullable(t) | Type::LowCardinality(t) | Type::Array(t) => supported(t, name),
        Type::Tuple(elements) => elements.iter().try_for_each(|(_, t)| supported(t, name)),
        Type::Map(k, v) if k.without_low_cardinality().is_string() => supported(v, name),
        Type::Map(..) | Type::Nothing | Type::Interval(_) => Err(Error::new(
            Code::IllegalTypeOfArgument,
            format!("Function {name} doesn't support the return type schema: {ty}"),
        )),
        _ => Ok(()),
    }
}

fn extract_typed(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    if call.result.without_inner_dictionaries() == Type::map(Type::String, Type::String) {
        return json_lists::map(call, any_case);
    }
    let conversions = Conversions::of(call.context)?;
    values(call, call.args.len() - 1, any_case, |v, _| match v {
        Some((_, v)) => convert(v, call.result, &conversions),
        None => Ok(None),
    })
}

fn extract_pairs(call: &Call<'_>, any_case: bool) -> Result<ArrayRef> {
    let Type::Array(pair) = call.result else { return Err(illegal(call.result, "JSONExtractKeysAndValues")) };
    let Type::Tuple(parts) = &**pair else { return Err(illegal(pair, "JSONExtractKeysAndValues")) };
    let Some((_, ty)) = parts.last() else { return Err(illegal(pair, "JSONExtractKeysAndValues")) };
    if *ty == Type::String {
        return json_lists::text_pairs(call, any_case);
    }
    let conversions = Conversions::of(call.context)?;
    values(call, call.args.len() - 1, any_case, |v, _| {
        let Some((_, Json::Object(members))) = v else { return Ok(None) };
        hold_fixed(members.len(), ty)?;
        let mut out = Vec::new();
        for (name, v) in members {
            if let Some(v) = convert(v, ty, &conversions)? {
                out.push(Value::Tuple([Value::bytes(name), v].into()));
            }
        }
        Ok(Some(Value::Array(out.into())))
    })
}

/// The first value that JSON_VALUE gives of those at a path: arrays and objects only where `whole` ones are wanted.
fn first_value<'j>(values: &[&'j Json<'j>], whole: bool) -> Option<&'j Json<'j>> {
    values.iter().copied().find(|v| whole || !matches!(v, Json::Array(_) | Json::Object(_)))
}

fn json_path(args: &[Arg], name: &str, ty: Type) -> Result<Type> {
    json_text(&args[0].ty, name)?;
    want_string(&args[1].ty, name)?;
    match &args[1].constant {
        Some(Value::Bytes(text)) => Path::parse(text).map(|_| ty),
        _ => Err(Error::new(
            Code::IllegalTypeOfArgument,
            "JSONPath functions require second argument to be a constant string",
        )),
    }
}

/// The texts of a call, and its path.
fn with_path(call: &Call<'_>) -> Result<(Texts, Path)> {
    let path = match call.args.get(1) {
        Some(Column::Const(_)) => Path::parse(Texts::of(call, 1)?.get(0))?,
        _ => return Err(Error::new(Code::IllegalColumn, "the JSONPath is not constant")),
    };
    Ok((plain(call, 0, |c| Texts::of(c, 0))?, path))
}

/// What `write` makes of the values that the path leads to in each row.
fn found_texts(call: &Call<'_>, write: impl Fn(&[&Json], &mut Vec<u8>) -> Result<()>) -> Result<ArrayRef> {
    let (texts, path) = with_path(call)?;
    let names = path.names();
    build(call.rows, |row, out| path.visit(Json::find(texts.get(row), &names, false), |values| write(values, out)))
}

/// Whether `holds` of them.
fn found_flags(call: &Call<'_>, holds: impl Fn(&[&Json]) -> bool) -> Result<ArrayRef> {
    let (texts, path) = with_path(call)?;
    let names = path.names();
    let of_row = |row| path.visit(Json::find(texts.get(row), &names, false), |values| Ok(holds(values)));
    Ok(flags((0..call.rows).map(of_row).collect::<Result<_>>()?))
}
