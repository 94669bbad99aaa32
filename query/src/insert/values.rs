//! Rows in the format Values, wherever they stand: literals straight into the columns' builders, anything else through the binder.
//!
//! Invariant: what a row becomes does not depend on how long its data is, nor on the pieces in which that comes.

use crate::bind::{Scalars, cast, integer_range, literal};
use crate::engine::execute::with_binder;
use crate::engine::{Block, Given};
use crate::exec::QueryEnv;
use crate::expr::{Expr, metered};
use crate::func::EvalContext;
use crate::sql::ast::{self, Literal};
use crate::sql::display::format_expr;
use crate::sql::insert_values::{Field, ValuesLimits, ValuesReader};
use crate::sql::rewrite::expand_aliases;
use arrow::array::BooleanArray;
use olly_types::budget::{Budget, Reservation};
use olly_types::error::tried;
use olly_types::text::{ColumnBuilder, Cursor, DateTimeInput, Room, TextOptions, parse_text, read_quoted, text_of};
use olly_types::ty::Wide;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// Rows, and bytes of memory, at which a block is handed on.
const BLOCK_ROWS: usize = 65_536;
const BLOCK_BYTES: usize = 16 << 20;
/// Memory is asked for in steps of this.
const STEP: u64 = 64 << 10;

/// A column that is being read.
struct Target {
    name: String,
    ty: Type,
    builder: ColumnBuilder,
    /// Of each row, whether it takes the column's default.
    defaults: Vec<bool>,
}

impl Target {
    /// Reads a field as the column's type does, with all its digits, where that takes all of it; so many bytes.
    fn read(&mut self, rest: &[u8], options: &TextOptions) -> Option<usize> {
        let is_number = matches!(rest.first()?, b'0'..=b'9' | b'-');
        // A number for a DateTime64 may have to be converted, and NULL may mean a default.
        let is_converted = is_number && matches!(self.ty.base(), Type::DateTime64(..));
        if is_converted || !is_number && !b"'[({".contains(rest.first()?) {
            return None;
        }
        let (mut c, rows) = (Cursor::whole(rest), self.builder.len());
        read_quoted(&mut c, &self.ty, options, &mut self.builder).ok()?;
        c.skip_space();
        if !matches!(c.peek(), Some(b',' | b')')) {
            self.builder.truncate(rows);
            return None;
        }
        Some(c.position())
    }
}

/// Makes blocks of the text of rows, which may come in pieces.
pub struct ValuesInput {
    fields: Fields,
    reader: ValuesReader,
    targets: Vec<Target>,
    /// Rows without a value take the default of their table, not that of their type.
    by_table: bool,
    /// Of the block that is being made.
    rows: usize,
    held: Reservation,
    /// Where arrays ask for memory while they grow.
    room: Room,
}

/// What gives the fields of rows their values.
struct Fields {
    /// The statement that evaluates expressions. None: there may only be literals.
    env: Option<Arc<QueryEnv>>,
    context: EvalContext,
    /// `input_format_values_interpret_expressions`
    converts_texts: bool,
    /// `input_format_values_deduce_templates_of_expressions`
    has_templates: bool,
    scalars: Scalars,
}

impl ValuesInput {
    /// For the rows of an INSERT.
    pub(crate) fn new(env: &Arc<QueryEnv>, columns: &[(String, Type)]) -> Result<ValuesInput> {
        let converts_texts = env.settings.bool_or("input_format_values_interpret_expressions", true)?;
        let has_templates = env.settings.bool_or("input_format_values_deduce_templates_of_expressions", true)?;
        let (context, scalars) = (EvalContext::clone(&env.context), Scalars::default());
        let fields = Fields { env: Some(Arc::clone(env)), context, converts_texts, has_templates, scalars };
        Ok(Self::of(fields, columns, env.settings.bool_or("input_format_defaults_for_omitted_fields", true)?))
    }

    /// For data outside of an INSERT, in which an expression is an error (6). `times_in_casts`: how a time is read that
    /// `basic` does not read; None where nothing is cast.
    pub fn of_literals(
        columns: &[(String, Type)],
        options: &TextOptions,
        by_table: bool,
        times_in_casts: Option<DateTimeInput>,
    ) -> ValuesInput {
        let (time_zone, formats) =
            (options.zone.name().into(), Arc::new(TextOptions { dates_alone: false, ..options.clone() }));
        let mut context = EvalContext { time_zone, formats, ..crate::expr::empty_context() };
        context.modes.times_in_casts = times_in_casts.unwrap_or_default();
        if options.times_in_range {
            context.modes.behind_times = crate::func::BehindTimes::Fails;
        }
        // A time without its year is of this one.
        context.now.0 = options.now_seconds.saturating_mul(1_000_000_000);
        let (has_templates, scalars) = (times_in_casts.is_some(), Scalars::default());
        Self::of(Fields { env: None, context, converts_texts: true, has_templates, scalars }, columns, by_table)
    }

    fn of(fields: Fields, columns: &[(String, Type)], by_table: bool) -> ValuesInput {
        let limits = ValuesLimits { max_row_size: olly_types::limits::ROW_BYTES as usize, ..ValuesLimits::default() };
        // Each INSERT is read by a thread of its own.
        let room = Room::among_many(fields.context.memory.empty());
        let target = |(name, ty): &(String, Type)| {
            let mut builder = ColumnBuilder::new(ty);
            builder.within(&room);
            Target { name: name.clone(), ty: ty.clone(), builder, defaults: Vec::new() }
        };
        let (targets, held) = (columns.iter().map(target).collect(), fields.context.memory.empty());
        ValuesInput { fields, reader: ValuesReader::new(limits), targets, by_table, rows: 0, held, room }
    }

    /// Has a reader of literals ask this memory, before it is given bytes. That of an INSERT keeps its query's.
    pub fn within(&mut self, memory: &Arc<Budget>) {
        if self.fields.env.is_some() {
            return;
        }
        self.fields.context.memory = Arc::clone(memory);
        (self.held, self.room) = (memory.empty(), Room::among_many(memory.empty()));
        self.targets.iter_mut().for_each(|target| target.builder.within(&self.room));
    }

    /// Takes the next bytes of the text.
    pub fn push(&mut self, text: &[u8]) {
        self.reader.push(text);
    }

    /// Bytes that are not read yet.
    pub fn unread(&self) -> usize {
        self.reader.buffered()
    }

    /// The next block, made on a thread of the queries where expressions are evaluated. None: it needs more bytes, or, with `last`,
    /// there are no more rows.
    ///
    /// # Errors
    /// 62 for what is no row of so many fields; those of reading and converting a value, with its column and row.
    pub async fn next(mut self: Box<Self>, last: bool) -> Result<(Box<ValuesInput>, Option<Given>)> {
        let runtime = self.fields.env.as_ref().map(|env| env.shared.runtime.clone());
        let Some(runtime) = runtime else { return self.block(last).map(|block| (self, block)) };
        let read = move || -> Result<_> {
            let block = self.block(last)?;
            // Others would get the block's memory while it waits for the task that counts it next.
            let mut on_its_way = self.held.sibling();
            on_its_way.force(block.as_ref().map_or(0, |given| given.block.bytes()));
            Ok((self, block, on_its_way))
        };
        let failed = |e| Error::new(Code::LogicalError, format!("the thread that reads VALUES failed: {e}"));
        let (input, block, _) = runtime.spawn_blocking(read).await.map_err(failed)??;
        Ok((input, block))
    }

    /// [`ValuesInput::next`] for a thread that may wait.
    pub(super) fn block(&mut self, last: bool) -> Result<Option<Given>> {
        let options = Arc::clone(&self.fields.context.formats);
        while let Some(fields) =
            self.reader.next_row_with(last, &mut |i, text| self.targets.get_mut(i)?.read(text, &options))?
        {
            self.room.check()?;
            self.row(fields)?;
            let made: usize = self.targets.iter().map(|t| t.builder.memory()).sum();
            let bytes = (made + self.reader.buffered()) as u64;
            if bytes > self.held.bytes() {
                let bytes = bytes.saturating_sub(self.room.held() as u64);
                self.held.resize(bytes.next_multiple_of(STEP))?;
            }
            if self.rows >= BLOCK_ROWS || made >= BLOCK_BYTES {
                return self.take().map(Some);
            }
        }
        if last && self.rows > 0 { self.take().map(Some) } else { Ok(None) }
    }

    fn row(&mut self, fields: Vec<Field>) -> Result<()> {
        let (number, wanted) = (self.reader.rows(), self.targets.len());
        if fields.len() != wanted {
            let text = format!("Row {number} of VALUES has {} values, the table takes {wanted} columns", fields.len());
            return Err(Error::new(Code::SyntaxError, text));
        }
        for (field, target) in fields.into_iter().zip(&mut self.targets) {
            let placed =
                |e: Error, name| Error { message: format!("{} (column {name}, row {number})", e.message), ..e };
            // ClickHouse takes NULL for an Enum as an expression, and gives that the first member.
            let is_converted = target.ty.is_enum() && !matches!(field, Field::Default);
            self.fields.append(field, target).map_err(|e| placed(e, &target.name))?;
            let omitted = target.builder.len() == self.rows;
            if omitted && is_converted {
                target.builder.append_default();
            } else if omitted {
                target.builder.append_blank();
            }
            target.defaults.push(omitted && self.by_table);
        }
        self.rows += 1;
        Ok(())
    }

    fn take(&mut self) -> Result<Given> {
        self.fields.context.cancel.check()?;
        self.room.check()?;
        let mut given = Given::from(Block { columns: Vec::new(), rows: std::mem::take(&mut self.rows) });
        for Target { name, ty, builder, defaults } in &mut self.targets {
            let defaults = std::mem::take(defaults);
            if defaults.contains(&true) {
                given.defaults.insert(name.clone(), BooleanArray::from(defaults));
            }
            let values = std::mem::replace(builder, ColumnBuilder::new(ty)).finish()?;
            builder.within(&self.room);
            given.block.columns.push((name.clone(), ty.clone(), values));
        }
        self.held.resize(0)?;
        Ok(given)
    }
}

/// A literal as a type wants it: one in parentheses alone is a tuple of one element for a type that is such, and itself for others.
fn unwrapped(l: Literal, ty: &Type) -> Literal {
    match (l, ty.unnamed().base()) {
        (Literal::Tuple(items), Type::Tuple(elements)) if items.len() == elements.len() => {
            Literal::Tuple(items.into_iter().zip(elements.iter()).map(|(l, (_, t))| unwrapped(l, t)).collect())
        }
        (Literal::Tuple(mut items), ty) if items.len() == 1 => match items.pop() {
            Some(one) => unwrapped(one, ty),
            None => Literal::Tuple(items),
        },
        (Literal::Array(items), Type::Array(t)) => Literal::Array(items.into_iter().map(|l| unwrapped(l, t)).collect()),
        (l, _) => l,
    }
}

/// An array or map whose values are each converted to the type that a column has for them. Those without a common type are a
/// Variant in ClickHouse, which it converts so. Those of a map it converts by other rules (`true` is `1`, a day its number).
fn item_by_item(mut e: ast::Expr, ty: &Type) -> Option<ast::Expr> {
    let ast::ExprKind::Function(f) = &mut e.kind else { return None };
    let (item, step) = match (f.name.as_str(), ty.unnamed()) {
        ("array", Type::Array(item)) => (item, 1),
        ("map", Type::Map(_, value))
            if *value.base() == Type::String && f.args.iter().skip(1).step_by(2).all(has_one_text) =>
        {
            (value, 2)
        }
        _ => return None,
    };
    let name = ast::Expr::bare(ast::ExprKind::Literal(Literal::String(item.to_string().into_bytes())));
    for value in f.args.iter_mut().skip(step - 1).step_by(step) {
        // NULL may mean the default.
        if !matches!(value.kind, ast::ExprKind::Literal(Literal::Null)) {
            let call = ast::FunctionCall::new("CAST", vec![value.clone(), name.clone()]);
            *value = ast::Expr::bare(ast::ExprKind::Function(Box::new(call)));
        }
    }
    Some(e)
}

/// Whether both rules make the same text of a value. Of a whole float ClickHouse's for maps keeps the point.
fn has_one_text(value: &ast::Expr) -> bool {
    match &value.kind {
        ast::ExprKind::Literal(Literal::Float(x)) => x.fract().abs() > 0.0,
        ast::ExprKind::Literal(l) => {
            matches!(l, Literal::Null | Literal::UInt(_) | Literal::Int(_) | Literal::String(_))
        }
        _ => false,
    }
}

impl Fields {
    /// Appends a field's value to its column; nothing where the column's default is meant.
    fn append(&mut self, field: Field, target: &mut Target) -> Result<()> {
        match field {
            Field::Default | Field::Taken => Ok(()),
            Field::Number { value, text } => self.number(&value, &text, target),
            Field::Literal(value) => match unwrapped(value, &target.ty) {
                Literal::String(text) => self.text(&text, target),
                value => self.converted(literal(&value)?, target),
            },
            Field::Expr(mut e) => {
                let no_literal =
                    || Error::new(Code::CannotParseText, format!("Cannot parse expression here: {}", format_expr(&e)));
                let env = self.env.as_ref().ok_or_else(no_literal)?;
                env.cancel.check()?;
                expand_aliases(std::slice::from_mut(e.as_mut()))?;
                let is_uncast = !self.has_templates || super::uncast::has_no_template(&e);
                // Each by itself: equal calls of a random function have a value each.
                let mut bind = |e: &ast::Expr| with_binder(env, |binder| binder.field(e, &mut self.scalars));
                let as_template = match super::widths::widened(env, &e).filter(|_| !is_uncast) {
                    // Where that fails ClickHouse too takes the expression as it is.
                    Some(wide) => {
                        let fits = |own: Expr| cast(own.clone(), &target.ty, &self.context).map(|_| own);
                        tried(bind(&wide).and_then(fits))?
                    }
                    None => None,
                };
                let value = match as_template.map_or_else(|| bind(&e), Ok) {
                    Err(mixed) if mixed.code == Code::NoCommonType => bind(&item_by_item(*e, &target.ty).ok_or(mixed)?),
                    bound => bound,
                }?;
                super::uncast::check_order(&value.ty, &target.ty)?;
                if is_uncast {
                    super::uncast::check(&value, &target.ty)?;
                }
                self.converted(value, target)
            }
        }
    }

    fn text(&self, text: &[u8], target: &mut Target) -> Result<()> {
        let (base, is_nullable) = (target.ty.base(), target.ty.is_nullable());
        if *base == Type::String {
            return target.builder.append_bytes(text);
        }
        if !is_nullable || !is_beyond(text, base) {
            let Err(e) = parse_text(text, &target.ty, &self.context.formats, &mut target.builder) else {
                return Ok(());
            };
            // ClickHouse casts what it cannot read, and CAST has a setting of its own for the notations of times.
            let is_time = matches!(base, Type::DateTime(_) | Type::DateTime64(..));
            if is_time && self.has_templates && self.context.formats.date_time_input == DateTimeInput::Basic {
                return self.converted(Expr::literal(Value::bytes(text), Type::String), target);
            }
            if !is_nullable && self.context.casts_to_default(base) {
                target.builder.append_default();
                return Ok(());
            }
            // What is no such value is a text to convert, and gives NULL; but for words of a list, and long decimals.
            let is_wrong = matches!(base, Type::Bool | Type::Enum8(_) | Type::Enum16(_))
                || e.code == Code::ArgumentOutOfBound && matches!(base, Type::Decimal(..));
            if is_wrong || !is_nullable || !self.converts_texts {
                return Err(e);
            }
        }
        target.builder.append_null();
        Ok(())
    }

    fn number(&self, value: &Literal, text: &str, target: &mut Target) -> Result<()> {
        let options = &*self.context.formats;
        let digits = text.trim_start_matches(['-', '+']).bytes().all(|c| c.is_ascii_digit());
        let as_text = match target.ty.base() {
            Type::Time(_) if let Literal::Float(seconds) = value => {
                return read_quoted(
                    &mut Cursor::whole(seconds.to_string().as_bytes()),
                    &target.ty,
                    options,
                    &mut target.builder,
                );
            }
            Type::Time(_) | Type::DateTime(_) if digits => {
                return read_quoted(&mut Cursor::whole(text.as_bytes()), &target.ty, options, &mut target.builder);
            }
            Type::DateTime64(..) if digits && options.times_as_ticks => {
                return read_quoted(&mut Cursor::whole(text.as_bytes()), &target.ty, options, &mut target.builder);
            }
            Type::DateTime64(p, _)
                if text.parse::<i64>().is_ok_and(|n| n.checked_mul(10i64.pow((*p).into())).is_none()) =>
            {
                return Err(Error::new(Code::DecimalOverflow, "Numeric value is out of range for DateTime64"));
            }
            Type::Decimal(..) | Type::Wide(Wide::Decimal(..)) | Type::Float32 | Type::Float64 => true,
            t => (t.is_integer() || t.is_wide_integer()) && digits,
        };
        // Seconds beyond the year 9999 are kept, which a conversion would not do.
        let is_read = matches!(target.ty.base(), Type::DateTime64(..)) && (!digits || text.parse::<i64>().is_ok());
        if is_read && exactly(text.as_bytes(), target, options) {
            return Ok(());
        }
        if !as_text {
            return self.converted(literal(value)?, target);
        }
        match parse_text(text.as_bytes(), &target.ty, options, &mut target.builder) {
            Err(e) if digits && matches!(value, Literal::Float(_)) => Err(e),
            // More digits than a decimal has.
            Err(e) if e.code == Code::ArgumentOutOfBound => Err(e),
            // `0x10`, `0b11` and `1_000` are numbers of SQL alone.
            Err(_) => self.converted(literal(value)?, target),
            Ok(()) => Ok(()),
        }
    }

    fn converted(&self, mut e: Expr, target: &mut Target) -> Result<()> {
        let options = &*self.context.formats;
        // Only its value tells whether the default is meant.
        if e.ty.is_nullable() && !target.ty.is_nullable() && e.as_literal().is_none() {
            e = Expr::literal(self.evaluated(&e, &e.ty)?, e.ty.clone());
        }
        if matches!(e.as_literal(), Some(Value::Null)) {
            return null(target, options);
        }
        // CAST makes no FixedString of a number.
        if matches!(target.ty.base(), Type::FixedString(_)) && e.ty.base().is_number() {
            let text = Type::String.nullable_like(&e.ty);
            e = cast(e, &text, &self.context)?;
        }
        let e = match cast(e.clone(), &target.ty, &self.context) {
            // NULL inside of an array, a tuple or a map is the default there, as texts have it.
            Err(error) if options.null_as_default => {
                // The text of a time must be that of the column's zone.
                let is_time = |ty: &Type| matches!(ty.base(), Type::DateTime(_) | Type::DateTime64(..));
                if e.ty.is_or_holds(is_time) && target.ty.is_or_holds(is_time) {
                    e = tried(cast(e.clone(), &with_nulls_inside(&target.ty), &self.context))?.unwrap_or(e);
                }
                let Some(text) = nested(&e, &target.ty, options)? else { return Err(error) };
                return parse_text(&text, &target.ty, options, &mut target.builder).map_err(|_| error);
            }
            e => e?,
        };
        if let Some(v) = e.as_literal() {
            return target.builder.append_value(v);
        }
        target.builder.append_value(&self.evaluated(&e, &target.ty)?)
    }

    /// What is no constant to the binder (rand(), generateUUIDv4(), …), for one row.
    fn evaluated(&self, e: &Expr, ty: &Type) -> Result<Value> {
        let array = super::complete::default_values(e, Vec::new(), (0, 1), &self.context, &mut Default::default())?;
        metered::only_value(&array, ty, &self.context)
    }
}

/// Reads a literal's text as the column's type does, with all its digits; false where that does not take all of it.
fn exactly(text: &[u8], target: &mut Target, options: &TextOptions) -> bool {
    let (mut c, rows) = (Cursor::whole(text), target.builder.len());
    let whole = read_quoted(&mut c, &target.ty, options, &mut target.builder).is_ok() && c.peek().is_none();
    if !whole {
        target.builder.truncate(rows);
    }
    whole
}

/// Whether a text is a whole number that an integer type has no room for. A column without NULL takes its low bits.
pub(super) fn is_beyond(text: &[u8], ty: &Type) -> bool {
    let digits = text.strip_prefix(b"-").or(text.strip_prefix(b"+")).unwrap_or(text);
    if !ty.is_integer() || *ty == Type::Bool || digits.is_empty() || !digits.iter().all(u8::is_ascii_digit) {
        return false;
    }
    let number = digits.iter().fold(0i128, |n, d| n.saturating_mul(10).saturating_add(i128::from(d - b'0')));
    let (least, greatest) = integer_range(ty);
    !(least..=greatest).contains(&if text.starts_with(b"-") { -number } else { number })
}

fn null(target: &mut Target, options: &TextOptions) -> Result<()> {
    if target.ty.is_nullable() {
        target.builder.append_null();
        return Ok(());
    }
    if !options.null_as_default {
        let text = format!("Cannot insert NULL value into a column of type '{}'", target.ty);
        return Err(Error::new(Code::CannotInsertNullInOrdinaryColumn, text));
    }
    Ok(())
}

/// A type in which all single values but the keys of maps may be NULL.
fn with_nulls_inside(ty: &Type) -> Type {
    match ty.unnamed() {
        Type::Array(item) => Type::array(with_nulls_inside(item)),
        Type::Map(key, value) => Type::map(Type::clone(key), with_nulls_inside(value)),
        Type::Tuple(elements) => Type::tuple(elements.iter().map(|(_, ty)| with_nulls_inside(ty))),
        single => Type::nullable(single.base().clone()),
    }
}

/// The text of a constant array, tuple or map, for who reads it with these options.
fn nested(e: &Expr, ty: &Type, options: &TextOptions) -> Result<Option<Vec<u8>>> {
    let (Some(value), Type::Array(_) | Type::Tuple(_) | Type::Map(..)) = (e.as_literal(), ty.unnamed()) else {
        return Ok(None);
    };
    text_of(value, &e.ty, &TextOptions { zone: options.zone, ..TextOptions::default() })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_beyond_their_type_are_known() {
        for (text, ty, beyond) in [
            ("2147483647", Type::Int32, false),
            ("2147483648", Type::Int32, true),
            ("-2147483648", Type::Int32, false),
            ("-2147483649", Type::Int32, true),
            ("+0000000000000005", Type::UInt8, false),
            ("-1", Type::UInt8, true),
            ("99999999999999999999999999999999999999999999999", Type::Int64, true),
            ("5.7", Type::Int8, false),
            ("", Type::Int8, false),
            ("300", Type::String, false),
        ] {
            assert_eq!(is_beyond(text.as_bytes(), &ty), beyond, "{text} as {ty}");
        }
    }
}
