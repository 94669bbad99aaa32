//! Lambdas as functions see them: a body over the elements of arrays, with the row's own columns in reach.

use super::hoist::{hoisted, with_one_draw};
use super::short::Place;
use super::{Expr, ExprKind};
use crate::func::{Column, EvalContext};
use arrow::array::{Array, ArrayRef, DictionaryArray, UInt32Array};
use arrow::datatypes::DataType;
use olly_types::batch::{spread_bytes, value_bytes};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::BTreeMap;
use std::sync::Arc;

/// Elements that a lambda's body is evaluated over at once.
const PART_ELEMENTS: usize = 64 << 10;

/// Bytes that the copies of rows' arrays, one for each element, may take at once.
const PART_BYTES: u64 = 8 << 20;

/// What a body reads beside its own parameters.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Captured {
    Column(usize),
    /// How many lambdas further out than the next, and which of its parameters.
    Parameter(usize, usize),
}

/// All of that, each with whether it is only asked for single elements: `a[i]`.
type Reads = BTreeMap<Captured, bool>;

/// Notes what an expression captures that stands within `lambdas` lambdas, the body's own among them.
fn note(e: &Expr, lambdas: usize, is_indexed: bool, reads: &mut Reads) {
    let captured = match &e.kind {
        ExprKind::Column(i) => Captured::Column(*i),
        ExprKind::Parameter { depth, index } if *depth >= lambdas => Captured::Parameter(depth - lambdas, *index),
        kind => {
            let lambdas = lambdas + usize::from(matches!(kind, ExprKind::Lambda { .. }));
            let indexes = e.call("arrayElement").is_some();
            return e.children().iter().enumerate().for_each(|(i, own)| note(own, lambdas, indexes && i == 0, reads));
        }
    };
    *reads.entry(captured).or_insert(true) &= is_indexed;
}

/// Whether a call that reads no parameter is better made once for each row. An array stays unless it is only indexed: it would be
/// copied for each element.
fn is_worth_a_column(e: &Expr, is_indexed: bool) -> bool {
    (is_indexed || !matches!(e.ty, Type::Array(_) | Type::Map(..))) && e.deterministic() && !e.columns().is_empty()
}

/// A lambda bound to the columns of the rows it is used on.
#[derive(Clone)]
pub struct LambdaFn {
    pub parameters: Vec<Type>,
    /// Type of the body.
    pub result: Type,
    pub(super) body: Arc<Expr>,
    /// Columns of the enclosing rows.
    pub(super) columns: Arc<[Column]>,
    /// Parameters of the enclosing lambdas, the nearest last.
    pub(super) outer: Arc<[Vec<Column>]>,
    pub(super) rows: usize,
    pub(super) context: EvalContext,
}

impl LambdaFn {
    /// The value of a body that depends on nothing.
    pub fn constant(&self) -> Option<&Value> {
        self.body.as_literal()
    }
    /// The same for one row, where the body gives all rows the same: it reads nothing but its own parameters.
    pub(super) fn for_one_row(&self) -> Option<LambdaFn> {
        let is_closed = self.body.columns().is_empty() && !self.body.reads_parameters(1) && self.body.deterministic();
        is_closed.then(|| LambdaFn { rows: 1, ..self.clone() })
    }
    /// Evaluates the body once per element. `lengths[i]` elements belong to row `i`; `arguments` are the flattened elements,
    /// one array per parameter, in carrier form. The answer has one value per element.
    pub fn eval(&self, lengths: &[usize], arguments: &[ArrayRef]) -> Result<ArrayRef> {
        let total: usize = lengths.iter().sum();
        if lengths.len() != self.rows || arguments.iter().any(|a| a.len() != total) {
            return Err(Error::new(Code::LogicalError, "lambda arguments have the wrong length"));
        }
        let mut reads = Reads::new();
        note(&self.body, 1, false, &mut reads);
        let arrays = self.copied(&reads);
        if !arrays.is_empty()
            && total > self.rows
            && let Some(own) = self.with_hoisted()
        {
            return own.eval(lengths, arguments);
        }
        // Which row an element is of matters to a body that reads more than its own parameters.
        let mut rows = lengths.iter().enumerate().flat_map(|(row, n)| std::iter::repeat_n(row as u32, *n));
        let mut from = 0;
        let mut evaluated = |elements: usize| {
            self.context.check()?;
            let arguments: Vec<ArrayRef> = arguments.iter().map(|a| a.slice(from, elements)).collect();
            from += elements;
            let mut own = Vec::new();
            if !reads.is_empty() {
                own.reserve_exact(elements);
                rows.by_ref().take(elements).for_each(|row| own.push(row));
            }
            self.part(elements, own, &arguments, &reads)
        };
        // In parts, so that columns of the rows that are repeated per element, and what the body takes, stay small.
        let longest = lengths.iter().copied().max().unwrap_or(0) as u64;
        let copies = arrays.iter().map(|a| value_bytes(a)).sum::<u64>().saturating_mul(longest);
        let all = if copies > PART_BYTES { by_bytes(lengths, &arrays) } else { pieces(total, PART_ELEMENTS).collect() };
        if all.len() <= 1 {
            return evaluated(total);
        }
        let mut parts: Vec<ArrayRef> = Vec::new();
        for elements in all {
            let made = {
                let _frame = super::meter::frame();
                evaluated(elements)?
            };
            super::meter::keep(crate::exec::held::held_bytes(&made) as usize)?;
            parts.push(made);
        }
        super::eval::joined(&parts)
    }

    /// The arrays and maps among what is captured that are copied for each element.
    fn copied(&self, reads: &Reads) -> Vec<&ArrayRef> {
        let own = |captured: &Captured| {
            let column = match *captured {
                Captured::Column(i) => self.columns.get(i)?,
                Captured::Parameter(out, i) => self.outer.iter().rev().nth(out)?.get(i)?,
            };
            if let Column::Array(array) = column { Some(array).filter(|a| has_items(a)) } else { None }
        };
        reads.iter().filter(|(_, is_indexed)| !**is_indexed).filter_map(|(captured, _)| own(captured)).collect()
    }

    /// The same with the calls that read no parameter made once for each row: `x -> x / arraySum(a)`. None where there are none, or one
    /// fails, maybe for a row that would not have asked for it.
    fn with_hoisted(&self) -> Option<LambdaFn> {
        let (body, columns) =
            hoisted(&self.body, is_worth_a_column, &self.columns, self.rows, &self.context).ok()??;
        Some(LambdaFn { body: Arc::new(body), columns: columns.into(), ..self.clone() })
    }

    /// The body over some elements, each of the row that `rows` says where the body reads of its row.
    fn part(&self, total: usize, rows: Vec<u32>, arguments: &[ArrayRef], reads: &Reads) -> Result<ArrayRef> {
        let rows = UInt32Array::from(rows);
        let spread = |columns: &[Column], captured: &dyn Fn(usize) -> Captured| -> Result<Vec<Column>> {
            let mut out = Vec::with_capacity(columns.len());
            for (i, c) in columns.iter().enumerate() {
                out.push(match (c, reads.get(&captured(i))) {
                    (Column::Array(a), None) => Column::Array(a.slice(0, 0)),
                    (Column::Array(a), Some(true)) if has_items(a) => Column::Array(shared(a, &rows)?),
                    (Column::Array(a), _) => Column::Array(taken(a, &rows)?),
                    (other, _) => other.clone(),
                });
            }
            Ok(out)
        };
        let columns = spread(&self.columns, &Captured::Column)?;
        let outer = self.outer.iter().zip((0..self.outer.len()).rev());
        let mut parameters: Vec<Vec<Column>> =
            outer.map(|(own, out)| spread(own, &|i| Captured::Parameter(out, i))).collect::<Result<_>>()?;
        parameters.push(arguments.iter().map(|a| Column::Array(Arc::clone(a))).collect());
        if self.body.has_random() {
            let place = Place { columns: &columns, parameters: &parameters, rows: total, context: &self.context };
            return with_one_draw(&self.body, &place)?.into_array(total);
        }
        super::eval::eval_in(&self.body, &columns, &parameters, total, &self.context)?.into_array(total)
    }
}

fn has_items(array: &ArrayRef) -> bool {
    matches!(array.data_type(), DataType::List(_) | DataType::Map(..))
}

fn taken(array: &ArrayRef, rows: &UInt32Array) -> Result<ArrayRef> {
    super::meter::more(super::copies::taken(array, rows))?;
    super::metered::take(array, rows).map_err(super::eval::internal)
}

/// These rows, which ascend, as a dictionary that has each once. `arrayElement` alone reads such a column.
fn shared(array: &ArrayRef, rows: &UInt32Array) -> Result<ArrayRef> {
    let (first, end) = rows.values().first().zip(rows.values().last()).map_or((0, 0), |(a, b)| (*a, b + 1));
    // A slice would keep the items of all other rows, which a look-up may convert.
    let is_all = (end - first) as usize == array.len();
    let each = if is_all { Arc::clone(array) } else { taken(array, &UInt32Array::from_iter_values(first..end))? };
    let keys: UInt32Array = rows.unary(|row| row - first);
    Ok(Arc::new(DictionaryArray::try_new(keys, each).map_err(super::eval::internal)?))
}

/// So many elements in parts of `most`.
fn pieces(elements: usize, most: usize) -> impl Iterator<Item = usize> {
    (0..elements).step_by(most).map(move |from| most.min(elements - from))
}

/// Parts for which the copies of captured arrays take about [`PART_BYTES`] at most.
fn by_bytes(lengths: &[usize], arrays: &[&ArrayRef]) -> Vec<usize> {
    let (mut parts, mut open, mut bytes) = (Vec::new(), 0, 0u64);
    for (row, length) in lengths.iter().copied().enumerate().filter(|(_, length)| *length > 0) {
        let each: u64 = arrays.iter().map(|a| spread_bytes(a.as_ref(), row, row + 1)).sum();
        let copies = each.saturating_mul(length as u64);
        if bytes.saturating_add(copies) > PART_BYTES {
            parts.extend(pieces(std::mem::take(&mut open), PART_ELEMENTS));
            bytes = 0;
        }
        if copies > PART_BYTES {
            parts.extend(pieces(length, (PART_BYTES / each).clamp(1, PART_ELEMENTS as u64) as usize));
        } else {
            (open, bytes) = (open + length, bytes + copies);
        }
    }
    parts.extend(pieces(open, PART_ELEMENTS));
    parts
}
