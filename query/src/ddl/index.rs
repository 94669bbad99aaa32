//! Indexes for skipping data: recorded and shown, not built. Their definitions are checked as ClickHouse checks them all the same, so
//! that a schema which works here works there.

use super::columns::of_one_row;
use super::keys::{once, parts, volatile_call};
use crate::bind::Binder;
use crate::exec::QueryEnv;
use crate::sql::ast::{self, ExprKind, Literal};
use crate::sql::display::format_expr;
use crate::sql::expression_of;
use olly_types::schema::{ColumnDef, DefaultKind, IndexDef, TableSchema};
use olly_types::{Code, Error, Result, Type};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// Their kinds.
pub const INDEXES: &[&str] = &[
    "bloom_filter",
    "hypothesis",
    "minmax",
    "ngrambf_v1",
    "set",
    "sparse_grams",
    "text",
    "tokenbf_v1",
    "vector_similarity",
];

/// The tokenizers that ClickHouse takes for an index of type `text`.
const TOKENIZERS: &[&str] = &[
    "array",
    "asciiCJK",
    "icu",
    "keyValuePairs",
    "keyword",
    "ngrambf_v1",
    "ngrams",
    "sparseGrams",
    "sparse_grams",
    "splitByNonAlpha",
    "splitByRegexp",
    "splitByString",
    "tokenbf_v1",
    "unicodeWord",
    "unicode_word",
];

/// The options of an index of type `text`.
const TEXT_OPTIONS: &[&str] = &[
    "dictionary_block_frontcoding_compression",
    "dictionary_block_size",
    "posting_list_block_size",
    "posting_list_codec",
    "postprocessor",
    "preprocessor",
    "support_phrase_search",
    "tokenizer",
];

/// Bytes of the largest filter of tokens.
const FILTER_BYTES: u64 = 1 << 30;

/// What the type of a text index has behind `preprocessor =` and `postprocessor =`: of its options those that read a column.
pub(super) fn processors(kind: &mut ast::FunctionCall) -> impl Iterator<Item = &mut ast::Expr> {
    kind.args.iter_mut().filter_map(|option| match &mut option.kind {
        ast::ExprKind::Function(equals)
            if matches!(format_expr(equals.args.first()?).as_str(), "preprocessor" | "postprocessor") =>
        {
            equals.args.get_mut(1)
        }
        _ => None,
    })
}

/// The definition of an index over a table's columns, beside the `others` that it has.
///
/// # Errors
/// ClickHouse's, with the index's name.
pub(super) fn index(
    env: &Arc<QueryEnv>,
    i: &ast::IndexDef,
    columns: &[ColumnDef],
    others: &[IndexDef],
) -> Result<IndexDef> {
    let Some(kind) = &i.index_type else {
        return Err(Error::new(Code::IncorrectQuery, "TYPE is required for index"));
    };
    let family = kind.name.to_ascii_lowercase();
    if !INDEXES.contains(&family.as_str()) {
        let text = format!("Unknown Index type '{}'. Available index types: {}", kind.name, INDEXES.join(", "));
        return Err(Error::new(Code::IncorrectQuery, text));
    }
    if family == "text" && !env.settings.bool_or("enable_full_text_index", true)? {
        return Err(Error::new(Code::SupportIsDisabled, "Text indexes are disabled by 'enable_full_text_index'"));
    }
    if i.granularity == Some(0) {
        return Err(bad("Index GRANULARITY must be a positive integer"));
    }
    let is_read = |c: &&ColumnDef| c.default_kind != DefaultKind::Ephemeral || env.is_copying_definition;
    let columns: Vec<ColumnDef> = columns.iter().filter(is_read).cloned().collect();
    let mut checked = types(env, &i.expr, &columns).and_then(|types| check(&family, &kind.args, &types));
    if family == "text" && !env.is_copying_definition {
        checked = checked.and_then(|()| names_tokenizer(&kind.args));
    }
    checked.map_err(|e| Error { message: format!("{} (index {})", e.message, i.name.value), ..e })?;
    let arguments = if i.is_called {
        format!("({})", kind.args.iter().map(format_expr).collect::<Vec<_>>().join(", "))
    } else {
        String::new()
    };
    let kind = format!("{}{arguments}", kind.name);
    let expression = super::text::kept_expression(&i.expr)?;
    let is_twin =
        |other: &IndexDef| other.family() == "text" && other.expression == expression && other.name != i.name.value;
    if family == "text" && !env.is_copying_definition && others.iter().any(is_twin) {
        return Err(bad(format!("Column {expression} must not have more than one text index")));
    }
    Ok(IndexDef { name: i.name.value.clone(), expression, kind, granularity: i.granules() })
}

/// Refuses an ALTER after which an index does not take its columns, so that the table could not be made again by its definition.
pub(super) fn still_fit(env: &Arc<QueryEnv>, before: &TableSchema, after: &TableSchema) -> Result<()> {
    // As for a copy: an index that calls what only a new one may not would fail before, too, and so be spared whatever breaks it.
    let env = &Arc::new(env.for_copied_columns()?);
    for i in &after.indexes {
        let Err(e) = fits(env, i, &after.columns) else { continue };
        // What an earlier build, or a setting, let into the table stays.
        if !before.indexes.iter().any(|old| old.name == i.name && fits(env, old, &before.columns).is_err()) {
            let message = format!("Cannot apply ALTER because it breaks skip index {}: {}", i.name, e.message);
            return Err(Error { message, ..e });
        }
    }
    Ok(())
}

/// Whether an index of the catalog takes these columns.
fn fits(env: &Arc<QueryEnv>, i: &IndexDef, columns: &[ColumnDef]) -> Result<()> {
    let args = match expression_of(&i.kind)?.kind {
        ExprKind::Function(f) => f.args,
        _ => Vec::new(),
    };
    check(&i.family(), &args, &types(env, &expression_of(&i.expression)?, columns)?)
}

fn bad(text: impl Into<String>) -> Error {
    Error::new(Code::BadArguments, text.into())
}

/// The types of the values that an index is made of.
fn types(env: &Arc<QueryEnv>, expr: &ast::Expr, columns: &[ColumnDef]) -> Result<Vec<Type>> {
    of_one_row(expr, "An index", Code::BadArguments, Code::IncorrectQuery)?;
    let visible = crate::bind::visible(columns);
    let bound = parts(expr).into_iter().map(|part| Binder::new(env, None).standalone(part, &visible));
    let bound = bound.collect::<Result<Vec<_>>>()?;
    once(env, expr)?;
    if let Some(name) = volatile_call(env, expr, &[]) {
        return Err(bad(format!("An index cannot contain the non-deterministic function {name}")));
    }
    if bound.is_empty() || bound.iter().any(|e| e.as_literal().is_some()) {
        return Err(Error::new(Code::IncorrectQuery, "An index must be made of columns, and cannot contain constants"));
    }
    Ok(bound.into_iter().map(|e| e.ty).collect())
}

/// Whether a kind of index takes these arguments, and values of these types.
fn check(family: &str, args: &[ast::Expr], types: &[Type]) -> Result<()> {
    let takes = |is_taken: fn(&Type) -> bool, code: Code| {
        let other = types.iter().find(|ty| !is_taken(ty));
        other.map_or(Ok(()), |ty| Err(Error::new(code, format!("An index of type {family} takes no {ty}"))))
    };
    let of_tokens = |counts| takes(has_tokens, Code::BadArguments).and_then(|()| token_filter(family, counts, args));
    match family {
        "hypothesis" => Err(Error::new(Code::IllegalIndex, "Index of type 'hypothesis' is no longer supported")),
        "minmax" => takes(|ty| !matches!(ty, Type::AggregateFunction(_)), Code::BadArguments),
        "set" => match literals(args)?.as_slice() {
            [Some(Literal::UInt(_))] => Ok(()),
            _ => Err(Error::new(Code::IncorrectQuery, "A set index takes one argument: the most values, or 0")),
        },
        "bloom_filter" => {
            takes(|ty| !matches!(item_of(ty), Type::Array(_)), Code::BadArguments)?;
            takes(is_hashed, Code::IllegalColumn)?;
            match literals(args)?.as_slice() {
                [] => Ok(()),
                [Some(Literal::Float(share))] if (0.0..=1.0).contains(share) => Ok(()),
                [_] => Err(bad("The share of false positives must be a float between 0 and 1")),
                _ => Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, "A bloom_filter takes one argument at most")),
            }
        }
        "tokenbf_v1" => of_tokens(3..=3),
        "ngrambf_v1" => of_tokens(4..=4),
        "sparse_grams" => of_tokens(5..=6),
        "text" if types.len() > 1 => {
            Err(Error::new(Code::IncorrectNumberOfColumns, "A text index must be made of a single column"))
        }
        "text" if args.is_empty() => Err(bad("A text index needs a tokenizer: text(tokenizer = splitByNonAlpha)")),
        "text" if args.iter().any(asks_for_pairs) => takes(
            |ty| matches!(ty, Type::Map(k, v) if k.base().is_string() && v.base().is_string()),
            Code::BadArguments,
        ),
        "text" => takes(has_texts, Code::BadArguments),
        _ => Ok(()),
    }
}

/// The arguments of a text index are `name = value`, each option once, and one of them is a tokenizer that there is.
fn names_tokenizer(args: &[ast::Expr]) -> Result<()> {
    let (mut given, mut tokenizer) = (Vec::new(), None);
    for e in args {
        let pair: &[ast::Expr] = match &e.kind {
            ExprKind::Function(f) if f.name == "equals" => &f.args,
            _ => &[],
        };
        let [name, value] = pair else { return Err(bad("The arguments of a text index are written name = value")) };
        let name = format_expr(name);
        if !TEXT_OPTIONS.contains(&name.as_str()) {
            let near = crate::bind::hint(&name, TEXT_OPTIONS.iter().copied());
            return Err(bad(format!("Unexpected text index argument: {name}{near}")));
        }
        if given.contains(&name) {
            return Err(bad(format!("Text index '{name}' argument is specified more than once")));
        }
        if name == "tokenizer" {
            tokenizer = Some(value);
        }
        given.push(name);
    }
    let Some(tokenizer) = tokenizer else { return Err(bad("A text index needs one tokenizer")) };
    let name = match &tokenizer.kind {
        ExprKind::Literal(Literal::String(name)) => String::from_utf8_lossy(name).into_owned(),
        ExprKind::Function(f) => f.name.clone(),
        _ => format_expr(tokenizer).replace('`', ""),
    };
    if TOKENIZERS.contains(&name.as_str()) {
        return Ok(());
    }
    Err(bad(format!("Unknown tokenizer: '{name}'{}", crate::bind::hint(&name, TOKENIZERS.iter().copied()))))
}

/// Whether an argument of a text index chooses the tokenizer that takes maps.
fn asks_for_pairs(argument: &ast::Expr) -> bool {
    let text = format_expr(argument);
    text.strip_prefix("tokenizer = ").is_some_and(|name| name.trim_matches(['\'', '(', ')']) == "keyValuePairs")
}

/// None stands for a name.
fn literals(args: &[ast::Expr]) -> Result<Vec<Option<&Literal>>> {
    let mut all = Vec::with_capacity(args.len());
    for e in args {
        all.push(match &e.kind {
            ExprKind::Literal(literal) => Some(literal),
            ExprKind::Identifier(_) => None,
            _ => return Err(Error::new(Code::IncorrectQuery, "Only literals and names can be arguments of an index")),
        });
    }
    Ok(all)
}

/// `(…, bytes, hash functions, seed)`, behind the lengths of n-grams.
fn token_filter(family: &str, counts: RangeInclusive<usize>, args: &[ast::Expr]) -> Result<()> {
    let number = |literal: Option<&Literal>| match literal {
        Some(Literal::UInt(n)) => Ok(*n),
        _ => Err(bad(format!("All arguments of {family} must be unsigned integers"))),
    };
    let numbers = literals(args)?.into_iter().map(number).collect::<Result<Vec<u64>>>()?;
    match numbers.as_slice() {
        _ if !counts.contains(&numbers.len()) => Err(bad(format!("{family} takes {} arguments", counts.start()))),
        [0, _, _, _] => Err(bad("The length of n-grams must be at least 1")),
        [.., bytes, _, _] if !(1..=FILTER_BYTES).contains(bytes) => {
            Err(bad(format!("The size of the filter must be between 1 and {FILTER_BYTES} bytes")))
        }
        [.., 0, _] => Err(bad("The number of hash functions cannot be zero")),
        _ => Ok(()),
    }
}

/// Of an array the type of its items, else its own; without Nullable and LowCardinality.
fn item_of(ty: &Type) -> &Type {
    match ty.base() {
        Type::Array(item) => item.base(),
        other => other,
    }
}

fn is_hashed(ty: &Type) -> bool {
    if matches!(ty.base(), Type::Array(item) if matches!(**item, Type::Nullable(_))) {
        return false;
    }
    match item_of(ty) {
        Type::Wide(wide) => wide.is_integer(),
        Type::Date | Type::DateTime(_) | Type::DateTime64(..) | Type::Uuid | Type::Ipv4 | Type::Ipv6 => true,
        other => other.is_number() || other.is_string() || other.is_enum(),
    }
}

fn has_tokens(ty: &Type) -> bool {
    let value = match ty.base() {
        Type::Array(item) => item,
        _ => ty,
    };
    !value.is_nullable() && (value.base().is_string() || *value.base() == Type::Ipv6)
}

fn has_texts(ty: &Type) -> bool {
    match ty.base() {
        Type::Array(item) => has_texts(item),
        other => other.is_string(),
    }
}
