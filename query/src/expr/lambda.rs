//! Lambdas as functions see them: a body over the elements of arrays, with the row's own columns in reach.

use super::Expr;
use crate::func::{Column, EvalContext};
use arrow::array::{Array, ArrayRef, UInt32Array};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// Elements that a lambda's body is evaluated over at once.
const PART_ELEMENTS: usize = 64 << 10;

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
    /// Evaluates the body once per element. `lengths[i]` elements belong to row `i`; `arguments` are the flattened elements,
    /// one array per parameter, in carrier form. The answer has one value per element.
    pub fn eval(&self, lengths: &[usize], arguments: &[ArrayRef]) -> Result<ArrayRef> {
        let total: usize = lengths.iter().sum();
        if lengths.len() != self.rows || arguments.iter().any(|a| a.len() != total) {
            return Err(Error::new(Code::LogicalError, "lambda arguments have the wrong length"));
        }
        // Which row an element is of matters to a body that reads more than its own parameters.
        let (columns, outer) = (self.body.columns(), self.body.reads_parameters(1));
        let mut rows = (outer || !columns.is_empty())
            .then(|| lengths.iter().enumerate().flat_map(|(row, n)| std::iter::repeat_n(row as u32, *n)));
        let mut part = |from: usize, n: usize| {
            self.context.check()?;
            let arguments: Vec<ArrayRef> = arguments.iter().map(|a| a.slice(from, n)).collect();
            let mut own = Vec::new();
            if let Some(rows) = &mut rows {
                own.reserve_exact(n);
                rows.take(n).for_each(|row| own.push(row));
            }
            self.part(own, n, &arguments, &columns, outer)
        };
        // In parts, so that columns of the rows that are repeated per element, and what the body takes, stay small.
        if total <= PART_ELEMENTS {
            return part(0, total);
        }
        let mut parts: Vec<ArrayRef> = Vec::new();
        for from in (0..total).step_by(PART_ELEMENTS) {
            let made = {
                let _frame = super::meter::frame();
                part(from, PART_ELEMENTS.min(total - from))?
            };
            super::meter::keep(crate::exec::held::held_bytes(&made) as usize)?;
            parts.push(made);
        }
        super::eval::joined(&parts)
    }

    /// The body over `total` elements, each of the row that `rows` says where the body reads of its row.
    fn part(
        &self,
        rows: Vec<u32>,
        total: usize,
        arguments: &[ArrayRef],
        reads: &[usize],
        parameters_read: bool,
    ) -> Result<ArrayRef> {
        let rows = UInt32Array::from(rows);
        let spread = |columns: &[Column], reads: &dyn Fn(usize) -> bool| -> Result<Vec<Column>> {
            let mut out = Vec::with_capacity(columns.len());
            for (i, c) in columns.iter().enumerate() {
                out.push(match c {
                    Column::Array(a) if !reads(i) => Column::Array(a.slice(0, 0)),
                    Column::Array(a) => {
                        // A view repeats without its bytes.
                        let view = matches!(a.data_type(), arrow::datatypes::DataType::BinaryView);
                        let all = olly_types::batch::value_bytes(a);
                        let one = if view { 16 } else { all / (a.len().max(1) as u64) };
                        super::meter::more((one as usize).saturating_mul(total))?;
                        Column::Array(arrow::compute::take(a, &rows, None).map_err(super::eval::internal)?)
                    }
                    other => other.clone(),
                });
            }
            Ok(out)
        };
        let columns = spread(&self.columns, &|i| reads.contains(&i))?;
        let mut parameters: Vec<Vec<Column>> =
            self.outer.iter().map(|p| spread(p, &|_| parameters_read)).collect::<Result<_>>()?;
        parameters.push(arguments.iter().map(|a| Column::Array(Arc::clone(a))).collect());
        match super::eval::eval_in(&self.body, &columns, &parameters, total, &self.context)? {
            Column::Array(a) => Ok(a),
            Column::Const(a) => super::repeat(&a, total),
            Column::Lambda(_) => Err(Error::new(Code::LogicalError, "lambda returned a lambda")),
        }
    }
}
