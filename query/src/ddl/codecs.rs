//! `CODEC(…)` of columns: checked, recorded and shown; parts choose their own encodings.

use crate::exec::QueryEnv;
use crate::sql::display::format_expr;
use crate::sql::{ast, expression_of};
use olly_types::schema::ColumnDef;
use olly_types::ty::fixed_width;
use olly_types::{Code, Error, Result, Type};
use std::mem::discriminant;

/// Codecs that compress by themselves, and nothing may follow.
const GENERIC: &[&str] = &["NONE", "LZ4", "LZ4HC", "ZSTD", "Default"];
/// Codecs that change how values are written.
const TRANSFORMS: &[&str] = &["Delta", "DoubleDelta", "Gorilla", "T64", "FPC", "GCD", "ALP"];
/// ClickHouse's that are not merely recorded: who asks for one that encrypts relies on it, and the others are experimental.
const MISSING: &[&str] = &["AES_128_GCM_SIV", "AES_256_GCM_SIV", "Quantized", "ZXC"];
/// Those for series of floats.
const FLOATS: &[&str] = &["Gorilla", "FPC", "ALP"];

/// The arguments of a column's CODEC(…) as ClickHouse writes them back: `Delta(8), ZSTD(1)`.
pub(super) fn codec_of(env: &QueryEnv, c: &ast::ColumnDef, column: &ColumnDef) -> Result<Option<String>> {
    let Some(list) = &c.codec else { return Ok(None) };
    if !column.is_stored() {
        let text = format!("Cannot specify codec for column type {}", column.default_kind.keyword());
        return Err(Error::new(Code::BadArguments, text));
    }
    codec_text(env, list, Some(&column.ty)).map(Some)
}

/// `ty`: None where they are for all columns of a table.
///
/// # Errors
/// 432 for a codec that does not exist, 36, 378, 431 and 433 for one that cannot be used with the type or its arguments, 36 for a
/// combination without sense where `allow_suspicious_codecs` is off.
pub(super) fn codec_text(env: &QueryEnv, list: &[ast::Expr], ty: Option<&Type>) -> Result<String> {
    let mut values = Vec::new();
    if let Some(ty) = ty {
        leaves(ty, &mut values);
    }
    let mut alike = true;
    let mut names = Vec::with_capacity(list.len());
    let mut texts = Vec::with_capacity(list.len());
    for e in list {
        let (name, args) = family(e)?;
        names.push(name);
        for value in &values {
            applies(name, args.is_empty(), value)?;
        }
        let whole = arguments(name, args)?;
        alike &= values.iter().zip(values.iter().skip(1)).all(|(a, b)| writes_alike(name, args.is_empty(), a, b));
        let width = values.first().and_then(|t| width(t)).unwrap_or(1);
        texts.push(match name {
            "ZSTD" => {
                let window = args.get(1).map(|window| format!(", {}", format_expr(window)));
                format!("ZSTD({}{})", whole.unwrap_or(1), window.unwrap_or_default())
            }
            "LZ4HC" => format!("LZ4HC({})", whole.unwrap_or(0)),
            "FPC" => format!("FPC({})", whole.unwrap_or(12)),
            "Delta" | "Gorilla" if args.is_empty() => format!("{name}({width})"),
            "DoubleDelta" => name.to_string(),
            _ => format_expr(e),
        });
    }
    if !alike {
        // What was written holds for each type of the values in its way.
        texts = list.iter().map(format_expr).collect();
    }
    let text = texts.join(", ");
    if names.contains(&"ALP") && !env.settings.bool_or("enable_alp_codec", false)? {
        let text = "Codec ALP is in beta and not yet recommended for production use. You can enable it with the 'enable_alp_codec' setting.";
        return Err(Error::new(Code::BadArguments, text));
    }
    if !env.settings.bool_or("allow_suspicious_codecs", false)? {
        sensible(&names, &text, ty.is_none() || values.iter().any(|t| t.is_float()))?;
    }
    Ok(text)
}

/// The name and the arguments of a codec that can be had.
fn family(e: &ast::Expr) -> Result<(&str, &[ast::Expr])> {
    let (name, args): (&str, &[ast::Expr]) = match &e.kind {
        ast::ExprKind::Identifier(parts) => (parts.first().map_or("", |p| p.value.as_str()), &[]),
        ast::ExprKind::Function(f) => (&f.name, &f.args),
        _ => return Err(Error::new(Code::SyntaxError, format!("{} is no codec", format_expr(e)))),
    };
    if MISSING.contains(&name) {
        return Err(Error::unsupported(format!("codec {name}")));
    }
    if !GENERIC.contains(&name) && !TRANSFORMS.contains(&name) {
        return Err(Error::new(Code::UnknownCodec, format!("Unknown codec family: {name}")));
    }
    Ok((name, args))
}

/// Checks a table's setting that names codecs. ClickHouse reads it in capitals, and so finds no `Delta` there.
pub(super) fn check_setting(value: &str) -> Result<()> {
    match expression_of(&format!("CODEC({})", value.to_ascii_uppercase()))?.kind {
        ast::ExprKind::Function(list) => list.args.iter().try_for_each(|e| {
            let (name, args) = family(e)?;
            arguments(name, args).map(|_| ())
        }),
        _ => Err(Error::new(Code::SyntaxError, format!("{value} is no codec"))),
    }
}

/// Whether a codec is the same one for values of two types. `bare`: it has no arguments.
fn writes_alike(name: &str, bare: bool, a: &Type, b: &Type) -> bool {
    match name {
        "T64" | "GCD" => discriminant(a) == discriminant(b) && width(a) == width(b),
        "FPC" | "ALP" => width(a) == width(b),
        "Delta" | "DoubleDelta" | "Gorilla" if bare => width(a) == width(b),
        _ => true,
    }
}

/// Refuses combinations that compress nothing, or worse than without.
fn sensible(names: &[&str], text: &str, floats: bool) -> Result<()> {
    let first = |list: &[&str]| names.iter().position(|n| list.contains(n));
    let why = if names.len() > 1 && names.contains(&"NONE") {
        "it does not make sense to have codec NONE along with other compression codecs"
    } else if names.iter().rev().skip(1).any(|n| GENERIC.contains(n)) {
        "it does not make sense to apply any transformations after generic compression algorithm"
    } else if first(FLOATS).is_some() && !floats {
        "it does not make sense to apply a floating-point time series codec to non-floating-point columns"
    } else if first(&["Delta", "DoubleDelta"]).is_some_and(|delta| first(FLOATS).is_some_and(|f| delta < f)) {
        "floating point time series codecs do delta compression implicitly by themselves"
    } else if names.iter().all(|n| matches!(*n, "Delta" | "GCD")) {
        "it does not compress anything. You may want to add a generic compression algorithm after other transformations"
    } else {
        return Ok(());
    };
    let text = format!(
        "The combination of compression codecs {text} is meaningless, because {why}. (Note: you can enable setting 'allow_suspicious_codecs' to skip this check)"
    );
    Err(Error::new(Code::BadArguments, text))
}

/// Checks the arguments; the first where it is a number.
fn arguments(name: &str, args: &[ast::Expr]) -> Result<Option<u64>> {
    let most = match name {
        "ZSTD" | "FPC" => 2,
        "LZ4HC" | "Delta" | "DoubleDelta" | "Gorilla" | "T64" => 1,
        _ => 0,
    };
    if args.len() > most {
        return Err(match name {
            "NONE" | "LZ4" => {
                Error::new(Code::DataTypeCannotHaveArguments, format!("Compression codec {name} cannot have arguments"))
            }
            "Default" => Error::new(Code::BadArguments, "Default codec cannot have any arguments"),
            _ => {
                let text = format!("{name} codec must have at most {most} parameters, given {}", args.len());
                Error::new(Code::IllegalSyntaxForCodecType, text)
            }
        });
    }
    let Some(first) = args.first() else { return Ok(None) };
    let number = match &first.kind {
        ast::ExprKind::Literal(ast::Literal::UInt(n)) => Some(*n),
        // A level may be negative. ClickHouse shows it without a sign, and takes its low 32 bits.
        ast::ExprKind::Literal(ast::Literal::Int(n)) if matches!(name, "ZSTD" | "LZ4HC") => Some(n.cast_unsigned()),
        _ => None,
    };
    let illegal = |text: String| Err(Error::new(Code::IllegalCodecParameter, text));
    match (name, number) {
        ("T64", None) => match &first.kind {
            ast::ExprKind::Literal(ast::Literal::String(s)) if matches!(s.as_slice(), b"bit" | b"byte") => Ok(None),
            _ => illegal(format!("Wrong modification for T64: {}", format_expr(first))),
        },
        ("T64", _) | (_, None) => Err(Error::new(Code::BadGet, format!("Codec {name}: bad get of its argument"))),
        ("ZSTD", Some(n)) if n as i32 > 22 => illegal(format!("ZSTD codec can't have level more than 22, given {n}")),
        ("FPC", Some(n)) if !(1..=28).contains(&n) => illegal("Codec 'FPC' level must be between 1 and 28".to_string()),
        ("Delta" | "Gorilla" | "DoubleDelta", Some(n)) if !matches!(n, 1 | 2 | 4 | 8) => {
            illegal(format!("{name} value for {name} codec can be 1, 2, 4 or 8, given {n}"))
        }
        _ => Ok(number),
    }
}

/// Refuses a type for a column whose codecs, as [`codec_text`] gave them, cannot write it.
pub(super) fn still_apply(codecs: &str, ty: &Type) -> Result<()> {
    let mut values = Vec::new();
    leaves(ty, &mut values);
    for codec in codecs.split(", ") {
        let name = codec.split_once('(').map_or(codec, |(name, _)| name);
        values.iter().try_for_each(|value| applies(name, name == codec, value))?;
    }
    Ok(())
}

/// Refuses a codec that cannot write values of a type. `bare`: it has no arguments.
fn applies(name: &str, bare: bool, ty: &Type) -> Result<()> {
    let refused = |why: &str| {
        Err(Error::new(Code::BadArguments, format!("Codec {name} is not applicable for {ty} because {why}")))
    };
    let plain = ty.is_integer() || ty.is_decimal() || ty.is_temporal() || matches!(ty, Type::Wide(_));
    match name {
        "Delta" | "Gorilla" | "DoubleDelta" if bare => {
            let number = plain || ty.is_float() || ty.is_enum() || matches!(ty, Type::Ipv4 | Type::Time(_));
            match width(ty) {
                _ if name == "DoubleDelta" && !number => refused("the data type is not numeric"),
                None => refused("the data type is not of fixed size"),
                Some(1 | 2 | 4 | 8) => Ok(()),
                Some(_) => refused("it is only applicable for data types of size 1, 2, 4, 8 bytes"),
            }
        }
        "T64" => {
            let known = plain || ty.is_enum() || matches!(ty, Type::Ipv4 | Type::Time(_));
            if known && width(ty).is_some_and(|w| w <= 8) {
                return Ok(());
            }
            let text = format!("T64 codec is not supported for specified type {ty}");
            Err(Error::new(Code::IllegalSyntaxForCodecType, text))
        }
        "FPC" | "ALP" if !matches!(ty, Type::Float32 | Type::Float64) => refused("the data type is not Float*"),
        "GCD" if !plain => refused("it can only be used with Int*, UInt*, Decimal*, Date* or DateTime* types"),
        _ => Ok(()),
    }
}

/// The types of the values that a column of a type holds in the end.
fn leaves<'a>(ty: &'a Type, out: &mut Vec<&'a Type>) {
    match ty {
        Type::Nullable(t) | Type::LowCardinality(t) | Type::Array(t) | Type::Nested(t) => leaves(t, out),
        Type::SimpleAggregateFunction(_, t) => leaves(t, out),
        Type::Map(k, v) => [k, v].into_iter().for_each(|t| leaves(t, out)),
        Type::Tuple(elements) => elements.iter().for_each(|(_, t)| leaves(t, out)),
        _ => out.push(ty),
    }
}

/// Bytes of a value of fixed size.
fn width(ty: &Type) -> Option<usize> {
    fixed_width(&ty.carrier())
}
