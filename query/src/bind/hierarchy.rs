//! Dictionaries whose rows name a parent: `dictGetHierarchy` and its like. What they answer is made for all keys when the query is bound,
//! and found as a dictionary's rows are.

use super::dictionary::Dictionary;
use super::keyed_table::Lookup;
use super::{Binder, Scope, call_named, cast};
use crate::expr::metered::value_at;
use crate::expr::{Expr, KeyedRows};
use crate::sql::ast;
use arrow::array::{Array, ArrayRef, ListArray, UInt64Array};
use arrow::buffer::OffsetBuffer;
use arrow::datatypes::DataType;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::{BTreeMap, HashSet};
use std::sync::Arc;

/// Steps from a key to the root that are looked at, as in ClickHouse.
const DEEPEST: usize = 1_000;

struct Parents {
    /// None: NULL.
    by_key: BTreeMap<u64, Option<u64>>,
    /// The attribute's default, which is no ancestor.
    of_roots: Option<u64>,
}

/// Keys with a list each.
struct Lists {
    keys: Vec<u64>,
    ends: Vec<usize>,
    items: Vec<u64>,
    held: Reservation,
}

impl Lists {
    fn push(&mut self, key: u64, items: impl IntoIterator<Item = u64>) -> Result<()> {
        let before = self.items.len();
        self.items.extend(items);
        self.keys.push(key);
        self.ends.push(self.items.len());
        self.held.grow(8 * (self.items.len() - before + 2) as u64)?;
        Ok(())
    }
}

impl Binder<'_> {
    /// The call, if the function is one of hierarchies.
    pub(super) fn hierarchy_call<'q>(&self, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Option<Expr>> {
        let (least, most) = match f.name.as_str() {
            "dictGetHierarchy" | "dictGetChildren" | "dictGetRoot" => (2, 2),
            "dictGetDescendants" => (2, 3),
            "dictIsIn" => (3, 3),
            _ => return Ok(None),
        };
        if !(least..=most).contains(&f.args.len()) {
            let text = format!("Number of arguments for function {} doesn't match: passed {}", f.name, f.args.len());
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        let Some((name, args)) = f.args.split_first() else { return Ok(None) };
        let dictionary = self.dictionary_named(name, s)?;
        let context = &self.env.context;
        let mut bound = args.iter().map(|a| self.expr(a, s)).collect::<Result<Vec<_>>>()?.into_iter();
        let (Some(key), second) = (bound.next(), bound.next()) else { return Ok(None) };
        let number = |e: &Expr| {
            let known =
                if e.ty.is_nullable() { call_named("assumeNotNull", vec![e.clone()], context)? } else { e.clone() };
            cast(known, &Type::UInt64, context)
        };
        let or_null = |value: Expr, of: &Expr| {
            if !of.ty.is_nullable() {
                return Ok(value);
            }
            let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
            call_named("if", vec![call_named("isNull", vec![of.clone()], context)?, null, value], context)
        };
        // How many steps down; None: up.
        let level = match f.name.as_str() {
            "dictGetChildren" => Some(1),
            "dictGetDescendants" => match second.as_ref().map(|e| (e.as_literal(), &e.ty)) {
                None => Some(0),
                Some((Some(Value::UInt(level)), ty)) if ty.is_unsigned_integer() => Some(*level),
                Some((_, ty)) => {
                    let text = format!(
                        "Illegal type of third argument of function {}. Expected const unsigned integer. Actual type {ty}",
                        f.name
                    );
                    return Err(Error::new(Code::IllegalTypeOfArgument, text));
                }
            },
            _ => None,
        };
        let rows = self.made_once(&dictionary.schema, Lookup::Relatives(level), || {
            let all = self.dictionary_rows(&dictionary.schema, &dictionary.made_by)?;
            let parents = self.parents(&dictionary, &all)?;
            let rows = match level {
                Some(level) => self.descendants(&parents, level)?,
                None => self.ancestors(&parents)?,
            };
            Ok(rows.counted_with(&all))
        })?;
        let found = self.looked_up(&rows, 0, Type::array(Type::UInt64), vec![number(&key)?])?;
        match (f.name.as_str(), second) {
            ("dictIsIn", Some(ancestor)) => {
                let is_in = call_named("has", vec![found, number(&ancestor)?], context)?;
                let is_in = or_null(or_null(is_in, &key)?, &ancestor)?;
                super::as_call_of(is_in, &[key.clone(), ancestor], context).map(Some)
            }
            ("dictGetRoot", _) => {
                let last = Expr::literal(Value::Int(-1), Type::Int8);
                or_null(call_named("arrayElement", vec![found, last], context)?, &key).map(Some)
            }
            _ => Ok(Some(found)),
        }
    }

    fn parents(&self, dictionary: &Dictionary, rows: &KeyedRows) -> Result<Parents> {
        let at = dictionary.made_by.attributes.iter().position(|a| a.flags.contains(&"HIERARCHICAL"));
        let key = dictionary.made_by.primary_key.first();
        let key = dictionary.schema.columns.iter().position(|c| key.is_some_and(|k| *c.name == *k.value));
        let (Some(at), Some(key)) = (at, key) else {
            let text = format!("Dictionary {} does not support hierarchy", dictionary.schema.table_ref());
            return Err(Error::new(Code::UnsupportedMethod, text));
        };
        let is_nullable = dictionary.schema.columns.get(at).is_some_and(|c| c.ty.is_nullable());
        let default = match dictionary.made_by.attributes.get(at).and_then(|a| a.default.as_ref()) {
            Some(e) => self.expr(e, &mut Scope::new(Default::default()))?.as_literal().and_then(Value::as_i128),
            None => (!is_nullable).then_some(0),
        };
        let values = |i: usize| -> Result<Vec<Option<u64>>> {
            let column = dictionary.schema.columns.get(i).zip(rows.column(i + 1));
            let Some((c, array)) = column else { return Ok(Vec::new()) };
            let value = |row| Ok(value_at(&array, row, &c.ty)?.as_i128().and_then(|n| u64::try_from(n).ok()));
            (0..array.len()).map(value).collect()
        };
        let mut out = BTreeMap::new();
        for (key, parent) in values(key)?.into_iter().zip(values(at)?) {
            if let Some(key) = key {
                // Of equal keys, as a DIRECT dictionary has them, the last counts.
                out.insert(key, parent);
            }
        }
        Ok(Parents { by_key: out, of_roots: default.and_then(|n| u64::try_from(n).ok()) })
    }

    fn lists(&self) -> Lists {
        Lists { keys: Vec::new(), ends: Vec::new(), items: Vec::new(), held: self.env.memory.empty() }
    }

    /// Each key and its ancestors, up to the root.
    fn ancestors(&self, parents: &Parents) -> Result<KeyedRows> {
        let mut out = self.lists();
        for key in parents.by_key.keys() {
            let mut path = vec![*key];
            let mut at = *key;
            while let Some(parent) = parents.by_key.get(&at).copied().flatten().filter(|p| Some(*p) != parents.of_roots)
            {
                if path.len() >= DEEPEST || path.contains(&parent) {
                    break;
                }
                path.push(parent);
                at = parent;
            }
            out.push(*key, path)?;
            self.env.cancel.check()?;
        }
        self.lists_by_key(out)
    }

    /// The keys below each one, so many steps down; 0: at any depth.
    fn descendants(&self, parents: &Parents, level: u64) -> Result<KeyedRows> {
        let mut children: BTreeMap<u64, Vec<u64>> = BTreeMap::new();
        for (key, parent) in parents.by_key.iter().filter_map(|(key, parent)| Some((key, (*parent)?))) {
            children.entry(parent).or_default().push(*key);
        }
        let mut out = self.lists();
        for start in children.keys() {
            let (mut found, mut seen) = (Vec::new(), HashSet::new());
            let mut open = vec![(*start, 0u64)];
            while let Some((key, depth)) = open.pop() {
                for child in children.get(&key).into_iter().flatten() {
                    if !seen.insert(*child) {
                        continue;
                    }
                    if level == 0 || depth + 1 == level {
                        found.push(*child);
                    }
                    if level == 0 || depth + 1 < level {
                        open.push((*child, depth + 1));
                    }
                }
            }
            out.push(*start, found)?;
            self.env.cancel.check()?;
        }
        self.lists_by_key(out)
    }

    fn lists_by_key(&self, lists: Lists) -> Result<KeyedRows> {
        let internal = |e: arrow::error::ArrowError| Error::new(Code::LogicalError, format!("a hierarchy: {e}"));
        let DataType::List(field) = Type::array(Type::UInt64).carrier() else {
            return Err(Error::new(Code::LogicalError, "an array that is no list"));
        };
        let mut offsets = vec![0i32];
        // Behind the rows: what a key has that is not there.
        for end in lists.ends.iter().copied().chain([lists.items.len()]) {
            offsets.push(i32::try_from(end).map_err(|_| Error::new(Code::TooLargeArraySize, "Too large a hierarchy"))?);
        }
        let items: ArrayRef = Arc::new(UInt64Array::from(lists.items));
        let column = ListArray::try_new(field, OffsetBuffer::new(offsets.into()), items, None).map_err(internal)?;
        let keys: ArrayRef = Arc::new(UInt64Array::from(lists.keys));
        KeyedRows::new(vec![Type::UInt64], &[keys], vec![Arc::new(column)], None, &self.env.memory)
    }
}
