//! Texts in the order of a language (`ORDER BY … COLLATE 'de'`): each becomes a sort key whose bytes are in that order.

use super::text::build;
use super::{Arg, FUNCTION, Family, Function};
use crate::expr::internal;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, StructArray};
use arrow::datatypes::DataType;
use icu_collator::options::{AlternateHandling, CaseLevel, CollatorOptions, MaxVariable, Strength};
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
        keys(&call.array(0)?, &collator)
    },
    ..FUNCTION
}];

fn key_type(args: &[Arg]) -> Result<Type> {
    if let Some(Value::Bytes(locale)) = &args[1].constant {
        collator(&String::from_utf8_lossy(locale))?;
    }
    if !has_texts(&args[0].ty) {
        return Err(Error::new(
            Code::BadCollation,
            "Collations could be specified only for String, LowCardinality(String), Nullable(String) or for Array or Tuple, containing them",
        ));
    }
    Ok(args[0].ty.without_names())
}

/// Whether a language has a say in the order of a type's values. It has none in that of maps and FixedStrings.
pub fn has_texts(ty: &Type) -> bool {
    match ty.base() {
        Type::String => true,
        Type::Array(item) => has_texts(item),
        Type::Tuple(elements) => elements.iter().any(|(_, ty)| has_texts(ty)),
        _ => false,
    }
}

/// Locales with an order of their own, and their languages' names, as ICU has them.
pub fn locales() -> impl Iterator<Item = (&'static str, &'static str)> {
    include_str!("collations.tsv").lines().filter_map(|line| line.split_once('\t'))
}

/// # Errors
/// 48 for keywords of a locale that the library cannot follow: another order of scripts, or of accents than the language has.
pub fn check_keywords(locale: &str) -> Result<()> {
    let tag = locale.replace('_', "-").to_ascii_lowercase();
    let mut words = tag.split('-').skip_while(|word| *word != "u").peekable();
    while let Some(key) = words.next() {
        let is_on = words.peek() != Some(&"false");
        if key == "kr" || key == "kb" && is_on != tag.starts_with("fr-ca") {
            return Err(Error::unsupported(format!("the keyword {key} of COLLATE '{locale}' (leave it out)")));
        }
    }
    Ok(())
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
    // The library reads `co`, `kf` and `kn` of a locale's keywords, and passes over the others.
    let lower = tag.to_ascii_lowercase();
    let keywords: Vec<&str> = lower.split('-').skip_while(|word| *word != "u").collect();
    let mut options = CollatorOptions::default();
    for (i, key) in keywords.iter().enumerate() {
        match (*key, keywords.get(i + 1).copied().unwrap_or_default()) {
            ("ks", "level1") => options.strength = Some(Strength::Primary),
            ("ks", "level2") => options.strength = Some(Strength::Secondary),
            ("ks", "level3") => options.strength = Some(Strength::Tertiary),
            ("ks", "level4") => options.strength = Some(Strength::Quaternary),
            ("ks", "identic") => options.strength = Some(Strength::Identical),
            ("ka", "shifted") => options.alternate_handling = Some(AlternateHandling::Shifted),
            ("ka", "noignore") => options.alternate_handling = Some(AlternateHandling::NonIgnorable),
            ("kc", "false") => options.case_level = Some(CaseLevel::Off),
            // Without a value it is true.
            ("kc", _) => options.case_level = Some(CaseLevel::On),
            ("kv", "space") => options.max_variable = Some(MaxVariable::Space),
            ("kv", "punct") => options.max_variable = Some(MaxVariable::Punctuation),
            ("kv", "symbol") => options.max_variable = Some(MaxVariable::Symbol),
            ("kv", "currency") => options.max_variable = Some(MaxVariable::Currency),
            _ => {}
        }
    }
    let locale: Locale = tag.parse().map_err(|_| unknown())?;
    Collator::try_new(CollatorPreferences::from(&locale), options).map_err(|_| unknown())
}

/// The same carrier, with sort keys in the place of its texts.
fn keys(array: &ArrayRef, collator: &CollatorBorrowed<'_>) -> Result<ArrayRef> {
    match array.data_type() {
        DataType::BinaryView => {
            let texts = array.as_binary_view();
            let made = build(array.len(), |row, out| {
                if !array.is_null(row) {
                    let Ok(()) = collator.write_sort_key_utf8_to(texts.value(row), out);
                }
                Ok(())
            })?;
            super::coerce::with_nulls(made, array)
        }
        DataType::Dictionary(..) => {
            let coded = array.as_any_dictionary();
            Ok(coded.with_values(keys(coded.values(), collator)?))
        }
        DataType::List(field) => {
            let lists = array.as_list::<i32>();
            let items = keys(lists.values(), collator)?;
            let made = ListArray::try_new(Arc::clone(field), lists.offsets().clone(), items, lists.nulls().cloned());
            Ok(Arc::new(made.map_err(internal)?))
        }
        DataType::Struct(fields) => {
            let parts = array.as_struct().columns().iter().map(|part| keys(part, collator));
            let parts = parts.collect::<Result<Vec<_>>>()?;
            let made = StructArray::try_new_with_length(fields.clone(), parts, array.nulls().cloned(), array.len());
            Ok(Arc::new(made.map_err(internal)?))
        }
        _ => Ok(Arc::clone(array)),
    }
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
