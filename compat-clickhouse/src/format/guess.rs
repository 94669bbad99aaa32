//! What the values of a column may be, where nobody described them: one guess for each, and what holds them all.

use super::checks::check_fields;
use olly_query::expr::CancelToken;
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

/// What a value may be.
#[derive(Clone, Debug, PartialEq)]
pub enum What {
    /// NULL, or nothing at all.
    Nothing,
    Bool,
    /// True: some are negative.
    Int(bool),
    UInt,
    Float,
    Date,
    DateTime,
    DateTime64,
    String,
    Array(Box<Guess>),
    /// Its keys and its values.
    Map(Box<Guess>, Box<Guess>),
    Tuple(Vec<(Option<std::string::String>, Guess)>),
}

/// A guess, and whether some of the values were NULL.
#[derive(Clone, Debug, PartialEq)]
pub struct Guess {
    pub what: What,
    pub null: bool,
}

impl From<What> for Guess {
    fn from(what: What) -> Guess {
        Guess { what, null: false }
    }
}

/// When types are Nullable (`schema_inference_make_columns_nullable`).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Nullable {
    Never,
    #[default]
    Always,
    /// Where a NULL was seen.
    Seen,
}

/// Settings of schema inference.
#[derive(Clone, Debug)]
pub struct InferOptions {
    /// Numbers may be integers, texts dates and times.
    pub integers: bool,
    pub dates: bool,
    pub times: bool,
    /// Times are DateTime64 whether they have a fraction or not.
    pub only_datetime64: bool,
    /// `1e5` is a number in texts.
    pub exponents: bool,
    /// Numbers in quotes are numbers, in CSV and in JSON.
    pub csv_numbers: bool,
    pub json_numbers: bool,
    /// Tuples in quotes are texts in CSV.
    pub csv_tuples_as_texts: bool,
    /// Fields are more than texts.
    pub csv_best_effort: bool,
    pub tsv_best_effort: bool,
    /// Objects are named tuples, not maps.
    pub named_tuples: bool,
    /// Where they are neither: objects with members are texts.
    pub objects_as_strings: bool,
    /// A place that holds objects and other values is a text.
    pub ambiguous_as_texts: bool,
    pub bools_as_numbers: bool,
    pub numbers_as_strings: bool,
    /// Numbers of different types have none in common.
    pub numbers_apart: bool,
    /// Nor have any two of numbers, Bools and texts.
    pub kinds_apart: bool,
    /// For stored texts: what earlier builds took passes, although ClickHouse refuses it.
    pub is_lenient: bool,
    /// What is unknown at the end is a text.
    pub incomplete_as_strings: bool,
    /// A column whose values have no type in common, or none that is known in all its parts, is one of texts.
    pub or_texts: bool,
    /// Arrays of different values have the type Array(Dynamic).
    pub dynamic_arrays: bool,
    pub nullable: Nullable,
    /// Inside of a tuple that was NULL somewhere, only that is Nullable which was NULL too.
    pub null_tuples_as_seen: bool,
    /// Whether all or none of the types of Arrow and Parquet are Nullable; None: those of which the data says so.
    pub all_nullable: Option<bool>,
    /// Types of columns that are known (`schema_inference_hints`).
    pub hints: Vec<(String, Type)>,
    /// Names of columns for formats without (`column_names_for_schema_inference`).
    pub names: Vec<String>,
    /// Values in a row of MsgPack, which does not say it; 0: nobody does.
    pub message_pack_columns: u64,
    /// Rows that are looked at.
    pub rows: u64,
    /// Bytes that are looked at, up to the end of a row.
    pub bytes: usize,
    /// Of the query that asks. Once it must end, guesses fail, and what is made of them does not count.
    pub cancel: CancelToken,
}

/// ClickHouse's `input_format_max_bytes_to_read_for_schema_inference`.
const BYTES: usize = 32 << 20;

impl Default for InferOptions {
    fn default() -> Self {
        InferOptions {
            integers: true,
            dates: true,
            times: true,
            only_datetime64: false,
            exponents: false,
            csv_numbers: false,
            json_numbers: false,
            csv_tuples_as_texts: true,
            csv_best_effort: true,
            tsv_best_effort: true,
            named_tuples: true,
            objects_as_strings: true,
            ambiguous_as_texts: false,
            bools_as_numbers: true,
            numbers_as_strings: true,
            numbers_apart: false,
            kinds_apart: false,
            is_lenient: false,
            incomplete_as_strings: true,
            or_texts: false,
            dynamic_arrays: true,
            nullable: Nullable::Always,
            null_tuples_as_seen: false,
            all_nullable: None,
            hints: Vec::new(),
            names: Vec::new(),
            message_pack_columns: 0,
            rows: 25_000,
            bytes: BYTES,
            cancel: CancelToken::default(),
        }
    }
}

impl InferOptions {
    /// Whether the row behind so many rows and bytes is looked at. The first one is in any case.
    pub fn looks_on(&self, rows: u64, bytes: usize) -> bool {
        rows == 0 || rows < self.rows && bytes < self.bytes
    }

    /// Bytes within which a header is told from rows, and a format from others, however few tell the types.
    pub fn bytes_of_form(&self) -> usize {
        self.bytes.max(BYTES)
    }

    /// Bytes beyond which no row is looked at that could be read.
    pub fn most_bytes(&self) -> usize {
        self.bytes_of_form().saturating_add(olly_types::limits::ROW_BYTES as usize)
    }

    /// For formats whose fields are texts, and to which the settings of JSON mean nothing.
    pub fn of_texts(&self) -> InferOptions {
        InferOptions { or_texts: true, bools_as_numbers: false, numbers_as_strings: false, ..self.clone() }
    }
}

impl What {
    pub(super) fn is_text(&self) -> bool {
        *self == What::String || self.is_time()
    }
    pub(super) fn is_number(&self) -> bool {
        matches!(self, What::Int(_) | What::UInt | What::Float)
    }
    fn is_time(&self) -> bool {
        matches!(self, What::Date | What::DateTime | What::DateTime64)
    }
    fn is_scalar(&self) -> bool {
        !matches!(self, What::Array(_) | What::Map(..) | What::Tuple(_))
    }

    fn with(self, other: What, o: &InferOptions) -> Option<What> {
        use What::*;
        Some(match (self, other) {
            (Nothing, x) | (x, Nothing) => x,
            (a, b) if a == b => a,
            (Int(a), Int(b)) => Int(a | b),
            (a, b) if o.numbers_apart && a.is_number() && b.is_number() => return None,
            (Int(false), UInt) | (UInt, Int(false)) => UInt,
            (Int(true), UInt) | (UInt, Int(true)) => return None,
            (a, b) if a.is_number() && b.is_number() => Float,
            (a, b) if o.kinds_apart && a.is_scalar() && !(a.is_text() && b.is_text()) => return None,
            (Bool, n) | (n, Bool) if n.is_number() => return o.bools_as_numbers.then_some(n),
            (a, b) if a.is_time() && b.is_time() => {
                if a == DateTime64 || b == DateTime64 {
                    DateTime64
                } else {
                    DateTime
                }
            }
            (a, b) if a.is_scalar() && b.is_scalar() => {
                return (o.numbers_as_strings || !a.is_number() && !b.is_number()).then_some(String);
            }
            (Array(a), Array(b)) => Array(a.with(*b, o)?.into()),
            (Map(k, a), Map(l, b)) => match k.beside(*l, o).zip(a.beside(*b, o)) {
                Some((keys, values)) => Map(keys.into(), values.into()),
                None => return (!o.kinds_apart).then_some(String),
            },
            (Tuple(a), Tuple(b)) if o.or_texts && a.len() != b.len() => return None,
            (Tuple(mut a), Tuple(b)) => {
                for (i, (name, guess)) in b.into_iter().enumerate() {
                    o.cancel.check().ok()?;
                    let same = |(at, (n, _)): (usize, &(Option<std::string::String>, Guess))| match &name {
                        Some(_) => *n == name,
                        None => at == i,
                    };
                    match a.iter().enumerate().position(same).and_then(|at| a.get_mut(at)) {
                        Some((_, known)) => *known = std::mem::replace(known, Nothing.into()).with(guess, o)?,
                        None => a.push((name, guess)),
                    }
                }
                Tuple(a)
            }
            (Tuple(_), _) | (_, Tuple(_)) if o.ambiguous_as_texts => String,
            _ => return None,
        })
    }
}

impl Guess {
    /// NULL.
    pub fn null() -> Guess {
        Guess { what: What::Nothing, null: true }
    }

    /// What holds the values of both; None: nothing does.
    pub fn with(self, other: Guess, o: &InferOptions) -> Option<Guess> {
        let null = self.null || other.null;
        Some(Guess { what: self.what.with(other.what, o)?, null })
    }

    /// As [`Guess::with`] for elements of one array, which are not texts and numbers together.
    pub fn beside(self, other: Guess, o: &InferOptions) -> Option<Guess> {
        let text = |g: &Guess| g.what.is_text();
        let number = |g: &Guess| g.what == What::Bool || g.what.is_number();
        if text(&self) && number(&other) || number(&self) && text(&other) { None } else { self.with(other, o) }
    }

    /// How many guesses it is made of, itself included: its memory goes by that.
    pub fn fields(&self) -> usize {
        1 + match &self.what {
            What::Array(inner) => inner.fields(),
            What::Map(key, value) => key.fields() + value.fields(),
            What::Tuple(parts) => parts.iter().map(|(_, g)| g.fields()).sum::<usize>(),
            _ => 0,
        }
    }

    /// Whether every part is known.
    pub fn is_complete(&self) -> bool {
        match &self.what {
            What::Nothing => false,
            What::Array(inner) | What::Map(_, inner) => inner.is_complete(),
            What::Tuple(parts) => !parts.is_empty() && parts.iter().all(|(_, g)| g.is_complete()),
            _ => true,
        }
    }

    /// The type that holds the values.
    pub fn ty(&self, o: &InferOptions) -> Type {
        self.ty_within(false, o)
    }

    /// `as_seen`: it is inside of a tuple for which [`InferOptions::null_tuples_as_seen`] holds.
    fn ty_within(&self, as_seen: bool, o: &InferOptions) -> Type {
        let plain = match &self.what {
            What::Array(inner) => return Type::Array(Arc::new(inner.ty_within(as_seen, o))),
            What::Map(key, value) => return Type::map(key.ty(o).base().clone(), value.ty_within(as_seen, o)),
            What::Tuple(parts) if !parts.is_empty() => {
                let as_seen = as_seen || self.null && o.null_tuples_as_seen;
                let part = |(name, guess): &(Option<String>, Guess)| {
                    (name.as_deref().map(Arc::from), guess.ty_within(as_seen, o))
                };
                let mut parts: Vec<_> = parts.iter().map(part).collect();
                parts.sort_by(|a, b| a.0.cmp(&b.0));
                Type::Tuple(parts.into())
            }
            What::Nothing | What::String | What::Tuple(_) => Type::String,
            What::Bool => Type::Bool,
            What::Int(_) | What::UInt if !o.integers => Type::Float64,
            What::Int(_) => Type::Int64,
            What::UInt => Type::UInt64,
            What::Float => Type::Float64,
            What::Date => Type::Date,
            What::DateTime => Type::DateTime(None),
            What::DateTime64 => Type::DateTime64(9, None),
        };
        let is_nullable = match o.nullable {
            // A Bool is Nullable all the same, as in ClickHouse.
            Nullable::Never => plain == Type::Bool && !as_seen,
            Nullable::Always => self.null || !as_seen,
            Nullable::Seen => self.null,
        };
        if is_nullable { Type::nullable(plain) } else { plain }
    }
}

/// The columns seen so far, in their order, and the sum of their [`Guess::fields`].
#[derive(Default)]
pub struct Seen(pub Vec<(String, Guess)>, usize);

impl Seen {
    pub fn see(&mut self, name: &str, guess: Guess, o: &InferOptions) -> Result<()> {
        o.cancel.check()?;
        let Some((_, known)) = self.0.iter_mut().find(|(n, _)| n == name) else {
            if self.0.len() as u64 >= olly_types::limits::COLUMNS {
                return Err(Error::new(Code::TooManyColumns, "too many columns in data without a structure"));
            }
            self.1 += guess.fields();
            self.0.push((name.to_string(), guess));
            return check_fields(self.1);
        };
        if o.hints.iter().any(|(hinted, _)| hinted == name) {
            return Ok(());
        }
        let (before, now) = (known.clone(), guess.clone());
        let text = || o.or_texts.then_some(Guess { what: What::String, null: before.null || now.null });
        *known = std::mem::replace(known, What::Nothing.into()).with(guess, o).or_else(text).ok_or_else(|| {
            let text = format!(
                "Automatically defined type {} for column '{name}' differs from type defined by previous rows: {}",
                now.ty(o),
                before.ty(o)
            );
            Error::new(Code::TypeMismatch, text)
        })?;
        self.1 = self.1 + known.fields() - before.fields();
        check_fields(self.1)
    }

    /// A row of values without names of their own.
    pub fn row(&mut self, names: &[String], row: Vec<Guess>, o: &InferOptions) -> Result<()> {
        for (i, guess) in row.into_iter().enumerate() {
            match names.get(i).or_else(|| o.names.get(i)) {
                Some(name) => self.see(name, guess, o)?,
                None => self.see(&format!("c{}", i + 1), guess, o)?,
            }
        }
        Ok(())
    }

    /// Names and types, those that hints say included.
    ///
    /// # Errors
    /// 117 for a column of nothing but NULL, where that is no text.
    pub fn columns(self, o: &InferOptions) -> Result<Vec<(String, Type)>> {
        let column = |(name, guess): (String, Guess)| {
            if let Some((_, ty)) = o.hints.iter().find(|(hinted, _)| *hinted == name) {
                return Ok((name, ty.clone()));
            }
            if o.or_texts && !guess.is_complete() {
                // ClickHouse puts its type for the unknown in the column's place, and forgets that it saw NULL.
                return Ok((name, Guess::from(What::String).ty(o)));
            }
            if !o.incomplete_as_strings && !guess.is_complete() {
                let text = format!(
                    "Cannot determine type for column '{name}' by the first {} rows of data, most likely this column \
                     contains only Nulls or empty Arrays/Maps",
                    o.rows
                );
                return Err(Error::new(Code::IncorrectData, text));
            }
            let ty = guess.ty(o);
            Ok((name, ty))
        };
        self.0.into_iter().map(column).collect()
    }
}
