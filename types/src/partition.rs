//! Names of a table's partitions.

use crate::limits::PARTITION_KEY_BYTES;
use crate::schema::TableSchema;
use crate::text::{TextOptions, parse_value, to_text};
use crate::value::{Value, array_of, value_at};
use crate::{Code, Error, PartId, Result, Type};

const NULL: &str = "ᴺᵁᴸᴸ";
/// Stands in a name before the exact values.
const EXACTLY: char = '\u{1f}';

/// Of how many rows the keys are compared at once: so few that they need no memory of the budget. An item of an array takes some 20
/// bytes then, and a value that rows share is copied for each.
pub fn rows_at_once(table: &TableSchema) -> usize {
    /// Of their texts.
    const BYTES: u64 = 1 << 20;
    const OF_NUMBERS: usize = 1 << 16;
    let are_numbers = table.partition_types().iter().all(|ty| ty.carrier().is_primitive());
    if are_numbers { OF_NUMBERS } else { (BYTES / PARTITION_KEY_BYTES) as usize }
}

/// The name of the partition that has these values in its key, as [`value_at`] gives them: no other has the same. It is what
/// ClickHouse shows (`2030-01-01`, `(203001,'a')`); where other values look alike (an hour that comes twice, bytes that are no UTF-8),
/// the values follow exactly.
pub fn text(values: &[(Value, Type)]) -> Result<String> {
    let (own, key): (Vec<Value>, Vec<Type>) = values.iter().cloned().unzip();
    let mut name = match values {
        [] => return Ok("tuple()".to_string()),
        [(Value::Null, _)] => return Ok(NULL.to_string()),
        [(value, ty)] => String::from_utf8_lossy(&printed(value.clone(), ty)?).into_owned(),
        _ => {
            String::from_utf8_lossy(&printed(Value::Tuple(own.clone().into()), &Type::tuple(key.clone()))?).into_owned()
        }
    };
    if name.contains(EXACTLY) || !self::values(&name, &key).is_ok_and(|read| read == values) {
        name = name.replace(EXACTLY, "\u{fffd}");
        name.push(EXACTLY);
        // A character for each byte.
        name.extend(printed(Value::Tuple(own.into()), &in_utc(&key))?.into_iter().map(char::from));
    }
    Ok(name)
}

/// A name without the exact values.
fn plain(name: &str) -> &str {
    name.split_once(EXACTLY).map_or(name, |(plain, _)| plain)
}

/// What `system.parts.partition` has of a name, for a key of these types. Of one text that is all its bytes, which the name need not
/// begin with: zeros at the end of a FixedString, and what is no UTF-8.
pub fn shown(name: &str, key: &[Type]) -> Value {
    let is_text = matches!(key, [ty] if matches!(ty.base(), Type::String | Type::FixedString(_)));
    match is_text.then(|| values(name, key).ok()?.pop()).flatten() {
        Some((text @ Value::Bytes(_), _)) => text,
        _ => Value::bytes(plain(name)),
    }
}

/// The values of which [`text`] made a name, for a key of these types.
pub fn values(name: &str, key: &[Type]) -> Result<Vec<(Value, Type)>> {
    let read = |text: &[u8], ty: &Type| parse_value(text, ty, &TextOptions::default());
    let all = match (name.split_once(EXACTLY), key) {
        (Some((_, exact)), _) => read(&exact.chars().map(|c| c as u8).collect::<Vec<_>>(), &in_utc(key))?,
        (None, []) => return Ok(Vec::new()),
        (None, [ty]) if ty.is_nullable() && name == NULL => return Ok(vec![(Value::Null, ty.clone())]),
        (None, [ty]) => return Ok(vec![(read(name.as_bytes(), ty.base())?, ty.clone())]),
        (None, several) => read(name.as_bytes(), &Type::tuple(several.iter().cloned()))?,
    };
    let Value::Tuple(items) = all else { return Err(Error::new(Code::LogicalError, "a tuple was read as none")) };
    Ok(items.iter().cloned().zip(key.iter().cloned()).collect())
}

fn in_utc(key: &[Type]) -> Type {
    Type::tuple(key.iter().cloned()).with_zones(&|_| None)
}

fn printed(value: Value, ty: &Type) -> Result<Vec<u8>> {
    let array = to_text(&array_of(&[value], ty)?, ty, &TextOptions::default())?;
    Ok(value_at(&array, 0, &Type::String)?.as_bytes().map(<[u8]>::to_vec).unwrap_or_default())
}

/// What a statement does with whole partitions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartitionChange {
    Drop,
    /// The rows leave the table, and can come back.
    Detach,
    /// Those that were detached come back.
    Attach,
    DropDetached,
}

/// Partitions that a command means.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Partitions {
    All,
    Named(String),
    /// An ID that no partition has.
    None,
    /// The part of this name alone.
    Part(String),
    /// These parts of the partition of this name, and none that come to it later.
    Within(String, Vec<PartId>),
}

impl Partitions {
    /// Whether a part is meant, of the partition of this text.
    pub fn has(&self, partition: &str, part: PartId) -> bool {
        match self {
            Partitions::All => true,
            Partitions::Named(name) => name == partition,
            Partitions::None => false,
            Partitions::Part(name) => *name == part.to_string(),
            Partitions::Within(_, parts) => parts.contains(&part),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_that_look_alike_have_names_of_their_own() {
        let (time, text_or_null) = (Type::DateTime(Some("Europe/Berlin".into())), Type::nullable(Type::String));
        for (a, b, ty) in [
            (Value::UInt(1_603_585_800), Value::UInt(1_603_589_400), time),
            (Value::bytes([0xfe]), Value::bytes([0xff]), Type::String),
            (Value::bytes([0xfe, 0]), Value::bytes([0xff, 0]), Type::FixedString(2)),
            (Value::bytes("\u{1f}"), Value::bytes("\u{fffd}"), Type::String),
            (Value::Null, Value::bytes(NULL), text_or_null),
        ] {
            let name = |value: &Value| text(&[(value.clone(), ty.clone())]).unwrap();
            assert_eq!(plain(&name(&a)), plain(&name(&b)));
            for value in [a, b] {
                assert_eq!(values(&name(&value), std::slice::from_ref(&ty)).unwrap(), [(value, ty.clone())]);
            }
        }
    }

    #[test]
    fn partitions_have_clickhouse_names() {
        let date = (Value::UInt(21_915), Type::Date);
        assert_eq!(text(std::slice::from_ref(&date)).unwrap(), "2030-01-01");
        let several = [(Value::UInt(203_001), Type::UInt32), (Value::bytes("a'b"), Type::String), date];
        assert_eq!(text(&several).unwrap(), "(203001,'a\\'b','2030-01-01')");
        assert_eq!(text(&[(Value::bytes("x y"), Type::String)]).unwrap(), "x y");
        let key: Vec<Type> = several.iter().map(|(_, ty)| ty.clone()).collect();
        assert_eq!(values(&text(&several).unwrap(), &key).unwrap(), several);
        let part = PartId { group: crate::GroupId(1), index: crate::LogIndex(2), ordinal: 0 };
        assert!(!Partitions::Named("1".into()).has("2", part));
        assert!(Partitions::Part(part.to_string()).has("2", part));
    }
}
