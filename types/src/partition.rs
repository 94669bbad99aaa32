//! Names of a table's partitions.

use crate::text::{ColumnBuilder, TextOptions, parse_text, to_text};
use crate::value::{Value, array_of, value_at};
use crate::{PartId, Result, Type};

const NULL: &str = "ᴺᵁᴸᴸ";

/// The values of a partition key as `system.parts.partition` has them: `2030-01-01`, `(203001,'a')`.
pub fn text(values: &[(Value, Type)]) -> Result<String> {
    let (value, ty) = match values {
        [] => return Ok("tuple()".to_string()),
        [(Value::Null, _)] => return Ok(NULL.to_string()),
        [(value, ty)] => (value.clone(), ty.clone()),
        several => (
            Value::Tuple(several.iter().map(|(v, _)| v.clone()).collect()),
            Type::tuple(several.iter().map(|(_, t)| t.clone())),
        ),
    };
    let array = to_text(&array_of(&[value], &ty)?, &ty, &TextOptions::default())?;
    let text = value_at(&array, 0, &Type::String)?;
    Ok(text.as_bytes().map(|b| String::from_utf8_lossy(b).into_owned()).unwrap_or_default())
}

/// The values of which [`text`] made a name, for a key of these types.
pub fn values(name: &str, key: &[Type]) -> Result<Vec<(Value, Type)>> {
    let ty = match key {
        [] => return Ok(Vec::new()),
        [ty] if ty.is_nullable() && name == NULL => return Ok(vec![(Value::Null, ty.clone())]),
        [ty] => ty.clone(),
        several => Type::tuple(several.iter().cloned()),
    };
    let mut column = ColumnBuilder::new(&ty);
    parse_text(name.as_bytes(), &ty, &TextOptions::default(), &mut column)?;
    Ok(match value_at(&column.finish()?, 0, &ty)? {
        Value::Tuple(items) if key.len() > 1 => items.iter().cloned().zip(key.iter().cloned()).collect(),
        value => vec![(value, ty)],
    })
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
}

impl Partitions {
    /// Whether a part is meant, of the partition of this text.
    pub fn has(&self, partition: &str, part: PartId) -> bool {
        match self {
            Partitions::All => true,
            Partitions::Named(name) => name == partition,
            Partitions::None => false,
            Partitions::Part(name) => *name == part.to_string(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
