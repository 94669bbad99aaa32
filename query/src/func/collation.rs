//! Texts in the order of a language (`ORDER BY … COLLATE 'de'`): each becomes a sort key whose bytes are in that order.

use super::text::build;
use super::{Arg, FUNCTION, Family, Function};
use arrow::array::{Array, ArrayRef, AsArray, ListArray};
use arrow::datatypes::DataType;
use icu_collator::options::CollatorOptions;
use icu_collator::{Collator, CollatorBorrowed, CollatorPreferences};
use icu_locale_core::Locale;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

pub const FUNCTIONS: &[Function] = &[Function {
    name: "__collated",
    syntax: "__collated(text, locale)",
    description: "Bytes in the order that texts have in a language.",
    family: Family::Internal,
    arity: (2, 2),
    infer: key_type,
    eval: |call| {
        let collator = match call.constant(1)? {
            Some(Value::Bytes(locale)) => collator(&String::from_utf8_lossy(&locale))?,
            _ => return Err(Error::new(Code::LogicalError, "COLLATE without a constant locale")),
        };
        keys(&call.array(0)?, &call.types[0], &collator)
    },
    ..FUNCTION
}];

fn key_type(args: &[Arg]) -> Result<Type> {
    if let Some(Value::Bytes(locale)) = &args[1].constant {
        collator(&String::from_utf8_lossy(locale))?;
    }
    match &args[0].ty {
        Type::String => Ok(Type::String),
        Type::Array(item) if item.base() == &Type::String => Ok(args[0].ty.clone()),
        _ => Err(Error::new(
            Code::BadCollation,
            "Collations could be specified only for String, LowCardinality(String), Nullable(String) or for Array or Tuple, containing them",
        )),
    }
}

/// Locales with an order of their own, and their languages' names, as ICU has them.
pub fn locales() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("collations.tsv").lines().filter_map(|line| line.split_once('\t'))
}

/// # Errors
/// 186 for a language without an order.
fn collator(locale: &str) -> Result<CollatorBorrowed<'static>> {
    let unknown = || Error::new(Code::UnsupportedCollationLocale, format!("Unsupported collation locale: {locale}"));
    if locale.contains('@') {
        return Err(Error::unsupported(format!("COLLATE '{locale}', a variant of a language's order")));
    }
    let tag = locale.replace('_', "-");
    let language = tag.split('-').next().unwrap_or_default();
    if !locales().any(|(name, _)| name.eq_ignore_ascii_case(language)) {
        return Err(unknown());
    }
    let locale: Locale = tag.parse().map_err(|_| unknown())?;
    Collator::try_new(CollatorPreferences::from(&locale), CollatorOptions::default()).map_err(|_| unknown())
}

fn keys(array: &ArrayRef, ty: &Type, collator: &CollatorBorrowed<'_>) -> Result<ArrayRef> {
    if let (Type::Array(item), DataType::List(field)) = (ty, ty.carrier()) {
        let lists = array.as_list::<i32>();
        let values = keys(lists.values(), item, collator)?;
        return Ok(Arc::new(ListArray::new(field, lists.offsets().clone(), values, lists.nulls().cloned())));
    }
    let text = |row: usize| match array.data_type() {
        DataType::FixedSizeBinary(_) => array.as_fixed_size_binary().value(row),
        _ => array.as_binary_view().value(row),
    };
    let made = build(array.len(), |row, out| {
        if !array.is_null(row) {
            let Ok(()) = collator.write_sort_key_utf8_to(text(row), out);
        }
        Ok(())
    })?;
    super::coerce::with_nulls(made, array)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn sorted(locale: &str, texts: &[&str]) -> Vec<String> {
        let collator = collator(locale).unwrap();
        let key = |t: &&str| {
            let mut out = Vec::new();
            let Ok(()) = collator.write_sort_key_utf8_to(t.as_bytes(), &mut out);
            out
        };
        let mut texts = texts.to_vec();
        texts.sort_by_key(key);
        texts.into_iter().map(str::to_string).collect()
    }

    #[test]
    fn languages_have_their_own_orders() {
        assert_eq!(sorted("en", &["z", "ä", "a", "ö", "o"]), ["a", "ä", "o", "ö", "z"]);
        assert_eq!(sorted("sv", &["z", "ä", "a", "ö", "o"]), ["a", "o", "z", "ä", "ö"]);
        assert_eq!(sorted("en_US", &["ab", "a b", "A", "a", "1", "-"]), ["-", "1", "a", "A", "a b", "ab"]);
        assert_eq!(collator("qq").unwrap_err().code, Code::UnsupportedCollationLocale);
    }
}
