//! The registry of settings: all names of ClickHouse's, their types and defaults, and what each does here.
//!
//! [`table`] has those that do something here or that clients send; `others.tsv` the rest, with nothing but what a client may look up.
//! Invariant: a setting that would change an answer and has no effect here is taken at its default only. A name that ClickHouse
//! does not have either is an error that says the nearest one.

mod enumerations;
mod table;

pub(crate) use enumerations::Enumeration;

use olly_types::text::parse_size;
use olly_types::{Code, Error, Result};
use std::collections::{BTreeMap, HashMap};
use std::sync::OnceLock;

/// How a value is read, from text and from the native protocol's old binary form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    UInt,
    Int,
    Bool,
    Seconds,
    Milliseconds,
    Float,
    /// Texts, enumerations, single characters.
    Text,
}

/// What a setting does here.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    Works,
    /// Taken and without effect: answers do not depend on it.
    Accepted,
    /// Any value but the default would change answers and is refused (code 48).
    DefaultOnly,
    /// As `DefaultOnly`, with these values: as a rule those that mean what the default does here.
    Only(&'static [&'static str]),
}

/// A setting.
#[derive(Clone, Copy, Debug)]
pub struct Setting {
    pub name: &'static str,
    pub kind: Kind,
    /// ClickHouse's name of the type.
    pub type_name: &'static str,
    pub default: &'static str,
    pub effect: Effect,
    pub description: &'static str,
    pub tier: Tier,
    /// The setting that this name is another one of; empty for most.
    pub alias_for: &'static str,
}

/// How settled ClickHouse says that a setting is; the numbers are those of `system.settings`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tier {
    Production = 0,
    Obsolete = 4,
    Experimental = 8,
    Beta = 12,
    PrivatePreview = 16,
}

/// ClickHouse's settings (26.9) that [`table`] does not have, or not all of: name, type, effect (`+`: accepted, `-`: its default
/// only, `*`: it works, `=`: as in the table), the first letter of the tier (V for PrivatePreview), default, and what it is an alias for.
const OTHERS: &str = include_str!("others.tsv");

/// All settings, by name.
pub fn all() -> &'static [Setting] {
    static ALL: OnceLock<Vec<Setting>> = OnceLock::new();
    ALL.get_or_init(|| {
        let mut all: BTreeMap<&'static str, Setting> = table::SETTINGS.iter().map(|s| (s.name, *s)).collect();
        for line in OTHERS.lines() {
            let mut cells = line.split('\t');
            let mut cell = || cells.next().unwrap_or_default();
            let (name, type_name, effect, tier, default, alias_for) = (cell(), cell(), cell(), cell(), cell(), cell());
            let setting = all.entry(name).or_insert_with(|| Setting {
                name,
                kind: kind_of_type(type_name),
                type_name,
                default: if default == "\\n" { "\n" } else { default },
                effect: match effect {
                    "+" => Effect::Accepted,
                    "*" => Effect::Works,
                    _ => Effect::DefaultOnly,
                },
                description: "",
                tier: Tier::Production,
                alias_for: "",
            });
            setting.alias_for = alias_for;
            setting.tier = match tier {
                "O" => Tier::Obsolete,
                "E" => Tier::Experimental,
                "B" => Tier::Beta,
                "V" => Tier::PrivatePreview,
                _ => Tier::Production,
            };
        }
        all.into_values().collect()
    })
}

fn kind_of_type(name: &str) -> Kind {
    match name {
        "UInt64" | "NonZeroUInt64" | "MaxThreads" => Kind::UInt,
        "Int64" | "Int32" => Kind::Int,
        "Bool" => Kind::Bool,
        "Seconds" => Kind::Seconds,
        "Milliseconds" => Kind::Milliseconds,
        "Float" | "Double" => Kind::Float,
        _ => Kind::Text,
    }
}

/// The setting of a name.
pub fn find(name: &str) -> Option<&'static Setting> {
    static NAMES: OnceLock<HashMap<&'static str, &'static Setting>> = OnceLock::new();
    NAMES.get_or_init(|| all().iter().map(|s| (s.name, s)).collect()).get(name).copied()
}

/// 53: the name of a setting of that type stands alone, as only that of a Bool may.
pub(crate) fn without_value(name: &str, ty: &str) -> Error {
    let text = format!("Setting '{name}' has type {ty}, so it cannot be set without a value. Write '{name} = <value>'");
    Error::new(Code::TypeMismatch, text)
}

/// The name under which a setting is kept: of an alias, that of the setting which it stands for.
pub fn kept_name(name: &str) -> &str {
    find(name).map(|s| s.alias_for).filter(|other| !other.is_empty()).unwrap_or(name)
}

/// Whether a name may be that of a user's own setting, which has no effect but that `getSetting` tells it. ClickHouse allows `SQL_`,
/// which Tableau sets; `custom_` is what its documentation has in examples of the configuration.
pub fn is_own(name: &str) -> bool {
    name.starts_with("SQL_") || name.starts_with("custom_")
}

/// How the value of a setting is read.
pub fn kind_of(name: &str) -> Option<Kind> {
    find(name).map(|s| s.kind)
}

/// The value as it is kept, after a check.
///
/// # Errors
/// 115 for an unknown name, 36 for a value that cannot be read, 48 for one that is not supported.
pub fn check(name: &str, value: &str) -> Result<String> {
    let Some(setting) = find(name) else {
        return Err(unknown(name));
    };
    let bad = |what: &str| {
        let code = match setting.kind {
            Kind::Bool => Code::CannotParseBool,
            Kind::Seconds | Kind::Milliseconds | Kind::Float => Code::CannotParseNumber,
            // ClickHouse reads numbers as they are written: one out of range is no text that cannot be read.
            _ if value.parse::<f64>().is_ok() => Code::CannotConvertType,
            _ => Code::CannotParseInputAssertionFailed,
        };
        Err(Error::new(code, format!("Cannot parse value '{value}' of setting {name} as {what}")))
    };
    let text = value.trim();
    let kept = match setting.kind {
        Kind::Bool => match text.to_ascii_lowercase().as_str() {
            "1" | "true" | "on" | "yes" => "1".to_string(),
            "0" | "false" | "off" | "no" => "0".to_string(),
            _ if text.parse::<u64>().is_ok() => {
                let text = format!("Field value {text} is out of range of bool type");
                return Err(Error::new(Code::CannotConvertType, text));
            }
            _ => return bad("a Bool"),
        },
        Kind::UInt if setting.type_name == "MaxThreads" && text.trim_start_matches('\'').starts_with("auto") => {
            "0".to_string()
        }
        Kind::UInt => match parse_size(text) {
            Some(0) if setting.type_name == "NonZeroUInt64" => {
                return Err(Error::new(Code::BadArguments, "A setting's value has to be greater than 0."));
            }
            Some(n) => n.to_string(),
            None => return bad("a number"),
        },
        Kind::Int => match text.parse::<i64>() {
            Ok(n) => n.to_string(),
            Err(_) => return bad("a number"),
        },
        Kind::Seconds | Kind::Milliseconds | Kind::Float => match text.parse::<f64>() {
            Ok(f) if f.is_finite() => text.to_string(),
            _ => return bad("a number"),
        },
        Kind::Text => match Enumeration::of(setting.type_name) {
            Some(words) => words.check(text).map(|()| text.to_string())?,
            None if name == "session_timezone" && !value.is_empty() && olly_types::text::Zone::load(value).is_err() => {
                return Err(Error::new(Code::BadArguments, format!("Invalid time zone: {value}")));
            }
            None => value.to_string(),
        },
    };
    if !is_of_formats(name) {
        is_taken(setting, &kept)?;
    }
    Ok(kept)
}

/// Whether only the readers and writers of formats look at a setting. Over the native protocol these are the client's, which sends it
/// all the same: so its value is refused by [`check_for_formats`] alone.
fn is_of_formats(name: &str) -> bool {
    let starts = ["input_format_", "output_format_", "format_schema", "format_template_"];
    starts.iter().any(|start| name.starts_with(start)) && !name.contains("_native_")
}

/// # Errors
/// 48 for a value that the server's own formats cannot obey.
pub fn check_for_formats(name: &str, value: &str) -> Result<()> {
    find(name).filter(|_| is_of_formats(name)).map_or(Ok(()), |setting| is_taken(setting, value))
}

fn is_taken(setting: &Setting, value: &str) -> Result<()> {
    let taken = match setting.effect {
        Effect::Works | Effect::Accepted => true,
        Effect::DefaultOnly => same(setting, value),
        Effect::Only(values) => values.contains(&value.trim()),
    };
    let only = if setting.default.is_empty() { "''" } else { setting.default };
    taken
        .then_some(())
        .ok_or_else(|| Error::unsupported(format!("setting {} = '{value}' (only {only} is)", setting.name)))
}

/// Whether a value is the default.
fn same(setting: &Setting, value: &str) -> bool {
    if setting.default.eq_ignore_ascii_case(value) {
        return true;
    }
    matches!((setting.default.parse::<f64>(), value.parse::<f64>()), (Ok(a), Ok(b)) if a == b)
}

/// The error for a name that is no setting's.
pub fn unknown(name: &str) -> Error {
    let near = olly_types::near::hint(name, all().iter().map(|s| s.name));
    Error::new(Code::UnknownSetting, format!("Unknown setting '{name}'{near}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_are_sorted_and_defaults_are_taken() {
        for pair in all().windows(2) {
            assert!(pair[0].name < pair[1].name, "{}", pair[1].name);
        }
        for pair in table::SETTINGS.windows(2) {
            assert!(pair[0].name < pair[1].name, "{}", pair[1].name);
        }
        for s in all() {
            assert!(check(s.name, s.default).is_ok(), "{} = {}", s.name, s.default);
        }
        assert!(all().len() > 1_800);
        let old = find("enable_analyzer").unwrap();
        assert_eq!((old.tier, old.alias_for), (Tier::Obsolete, "allow_experimental_analyzer"));
    }

    #[test]
    fn values_are_checked() {
        assert_eq!(check("max_block_size", "10K").as_deref(), Ok("10000"));
        assert_eq!(check("extremes", "true").as_deref(), Ok("1"));
        assert_eq!(check("max_execution_time", "1.5").as_deref(), Ok("1.5"));
        assert_eq!(check("max_block_size", "x").unwrap_err().code, Code::CannotParseInputAssertionFailed);
        assert_eq!(check("max_block_size", "-1").unwrap_err().code, Code::CannotConvertType);
        let refused =
            all().iter().find(|s| s.kind == Kind::Bool && s.default == "0" && s.effect == Effect::DefaultOnly);
        assert_eq!(check(refused.unwrap().name, "1").unwrap_err().code, Code::NotImplemented);
        assert_eq!(check("max_block_size", "0").unwrap_err().code, Code::BadArguments);
        assert_eq!(check("allow_custom_error_code_in_throwif", "0").as_deref(), Ok("0"));
        let e = check("max_blok_size", "1").unwrap_err();
        assert_eq!(e.code, Code::UnknownSetting);
        assert!(e.message.contains("'max_block_size'"), "{}", e.message);
    }
}
