//! Columns of data whose values say their types: BSON and MsgPack (ClickHouse's schema inference, checked with chDB 26.9).
//!
//! Invariant: a value with NULL or an empty list anywhere in it tells nothing of its column, and has the type None here.

use super::checks::{MAX_FIELDS, check_fields};
use super::guess::{InferOptions, Nullable};
use olly_query::typing::common_type;
use olly_types::text::Cursor;
use olly_types::{Code, Error, Result, Type, limits};
use std::collections::HashSet;
use std::sync::Arc;

/// Deepest nesting of values.
const DEPTH: usize = 100;

/// The depth of the parts of a value.
pub(super) fn deeper(depth: usize, o: &InferOptions) -> Result<usize> {
    o.cancel.check()?;
    if depth < DEPTH { Ok(depth + 1) } else { Err(Error::new(Code::IncorrectData, "values are nested too deeply")) }
}

/// How many types one is made of, itself included: its memory goes by that.
fn fields(ty: &Type) -> usize {
    1 + match ty {
        Type::Array(inner) => fields(inner),
        Type::Map(key, value) => fields(key) + fields(value),
        Type::Tuple(parts) => parts.iter().map(|(_, ty)| fields(ty)).sum::<usize>(),
        _ => 0,
    }
}

/// The types of the parts of one value.
#[derive(Default)]
pub(super) struct Parts {
    all: Vec<(Option<Arc<str>>, Type)>,
    fields: usize,
    differ: bool,
    unknown: bool,
}

impl Parts {
    pub(super) fn push(&mut self, name: Option<&str>, ty: Option<Type>) -> Result<()> {
        let Some(ty) = ty else {
            self.unknown = true;
            return Ok(());
        };
        self.differ |= self.all.first().is_some_and(|(_, first)| *first != ty);
        // So many are no tuple: those before stand for it.
        if self.fields >= MAX_FIELDS && !self.differ {
            return Ok(());
        }
        check_fields(self.fields)?;
        self.fields += fields(&ty);
        self.all.push((name.map(Arc::from), ty));
        Ok(())
    }

    /// The `list` of their one type, or the tuple of their several.
    pub(super) fn ty(self, list: impl FnOnce(Type) -> Type) -> Result<Option<Type>> {
        if self.unknown {
            return Ok(None);
        }
        if !self.differ {
            return Ok(self.all.into_iter().next().map(|(_, ty)| list(ty)));
        }
        let mut distinct = HashSet::new();
        if self.all.iter().filter_map(|(name, _)| name.clone()).any(|name| name.is_empty() || !distinct.insert(name)) {
            return Err(Error::new(Code::IncorrectData, "Names of tuple elements must be unique, and cannot be empty"));
        }
        Ok(Some(Type::Tuple(self.all.into())))
    }
}

/// The columns seen so far, in their order.
#[derive(Default)]
pub(super) struct Typed {
    columns: Vec<(String, Option<Type>)>,
    fields: usize,
}

impl Typed {
    pub(super) fn see(&mut self, name: &str, ty: Option<Type>, o: &InferOptions) -> Result<()> {
        o.cancel.check()?;
        let ty = ty.filter(|_| o.hints.iter().all(|(hinted, _)| hinted != name));
        let size = |ty: &Option<Type>| ty.as_ref().map_or(0, fields);
        let Some((_, known)) = self.columns.iter_mut().find(|(n, _)| n == name) else {
            if self.columns.len() as u64 >= limits::COLUMNS {
                return Err(Error::new(Code::TooManyColumns, "too many columns in data without a structure"));
            }
            self.fields += size(&ty);
            self.columns.push((name.to_string(), ty));
            return check_fields(self.fields);
        };
        self.fields -= size(known);
        *known = match (known.take(), ty) {
            (Some(before), Some(now)) if before != now => Some(common_type(&[before, now])?),
            (before, now) => before.or(now),
        };
        self.fields += size(known);
        check_fields(self.fields)
    }
}

/// Names and types of the columns of which `row` sees the values of one row.
pub(super) fn columns(
    c: &mut Cursor<'_>,
    o: &InferOptions,
    row: impl Fn(&mut Cursor<'_>, &mut Typed, &InferOptions) -> Result<()>,
) -> Result<Vec<(String, Type)>> {
    let (mut seen, mut rows) = (Typed::default(), 0);
    while o.looks_on(rows, c.position()) && c.peek().is_some() {
        row(c, &mut seen, o)?;
        rows += 1;
    }
    if seen.columns.is_empty() {
        return Err(Error::new(Code::IncorrectData, "the file is empty"));
    }
    let column = |(name, ty): (String, Option<Type>)| {
        let hint = o.hints.iter().find(|(hinted, _)| *hinted == name).map(|(_, ty)| ty.clone());
        let Some(ty) = hint.or_else(|| ty.map(|ty| with_nulls(&ty, o.nullable))) else {
            let text = format!("Cannot determine type for column '{name}': its values have Nulls or empty Arrays/Maps");
            return Err(Error::new(Code::IncorrectData, text));
        };
        Ok((name, ty))
    };
    seen.columns.into_iter().map(column).collect()
}

fn with_nulls(ty: &Type, nullable: Nullable) -> Type {
    let inner = |ty: &Type| with_nulls(ty, nullable);
    let plain = match ty {
        Type::Array(item) => return Type::array(inner(item)),
        Type::Map(key, value) => return Type::map(inner(key).base().clone(), inner(value)),
        Type::Tuple(parts) => Type::Tuple(parts.iter().map(|(name, ty)| (name.clone(), inner(ty))).collect()),
        other => other.clone(),
    };
    // As in ClickHouse, which does not look at the NULLs that there are.
    let is_nullable = match nullable {
        Nullable::Always => true,
        Nullable::Never => plain == Type::Bool,
        Nullable::Seen => matches!(plain, Type::FixedString(_)),
    };
    if is_nullable { Type::nullable(plain) } else { plain }
}
