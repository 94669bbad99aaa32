//! The least and the greatest value of each column of a result (setting `extremes`).
//!
//! Invariant: they are those of `min` and `max`, but a tuple has them element by element.

use super::QueryEnv;
use super::node::only;
use super::rows::RowOperator;
use crate::agg::{States, combinator::resolve};
use crate::engine::Block;
use crate::expr::meter;
use crate::plan::udf::to_df;
use crate::plan::{ColId, Output, Plan};
use arrow::array::{ArrayRef, AsArray, StructArray};
use arrow::datatypes::DataType;
use datafusion::common::Result as DfResult;
use datafusion::physical_plan::SendableRecordBatchStream;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use futures::StreamExt;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result, Type};
use parking_lot::Mutex;
use std::sync::Arc;

pub struct Extremes {
    columns: Vec<(String, Type, Ends)>,
    any: bool,
    /// What the states take.
    held: Option<Reservation>,
}

enum Ends {
    /// The states of `min` and `max`, each with the type of its answer.
    Value([(Type, Box<dyn States>); 2]),
    Tuple(Vec<(Type, Ends)>),
    /// Those of the tuples that are not NULL, and whether there are any.
    TupleOrNull(Box<Ends>, bool),
}

impl Ends {
    fn new(ty: &Type) -> Result<Ends> {
        if let Type::Nullable(inner) = ty.unnamed()
            && matches!(inner.unnamed(), Type::Tuple(_))
        {
            return Ok(Ends::TupleOrNull(Box::new(Ends::new(inner)?), false));
        }
        if let Type::Tuple(elements) = ty.unnamed() {
            return Ok(Ends::Tuple(
                elements.iter().map(|(_, t)| Ok((t.clone(), Ends::new(t)?))).collect::<Result<_>>()?,
            ));
        }
        let end = |name| {
            let aggregate = resolve(name, Vec::new(), std::slice::from_ref(ty))?;
            Ok::<_, Error>((aggregate.result.clone(), aggregate.create()?))
        };
        Ok(Ends::Value([end("min")?, end("max")?]))
    }

    fn add(&mut self, array: &ArrayRef) -> Result<()> {
        match self {
            Ends::Value(ends) => {
                let groups = vec![0; array.len()];
                ends.iter_mut().try_for_each(|(_, states)| states.update(std::slice::from_ref(array), &groups, 1))
            }
            Ends::Tuple(elements) => {
                let columns = array.as_struct_opt().map_or(&[][..], StructArray::columns);
                elements.iter_mut().zip(columns).try_for_each(|((_, ends), column)| ends.add(column))
            }
            Ends::TupleOrNull(ends, any) => {
                let present = arrow::compute::is_not_null(array).map_err(crate::expr::internal)?;
                *any |= present.true_count() > 0;
                ends.add(&arrow::compute::filter(array, &present).map_err(crate::expr::internal)?)
            }
        }
    }

    fn bytes(&self) -> usize {
        match self {
            Ends::Value(ends) => ends.iter().map(|(_, states)| states.bytes()).sum(),
            Ends::Tuple(elements) => elements.iter().map(|(_, ends)| ends.bytes()).sum(),
            Ends::TupleOrNull(ends, _) => ends.bytes(),
        }
    }

    /// Two rows: the least and the greatest value.
    fn finish(&mut self, ty: &Type) -> Result<ArrayRef> {
        match self {
            Ends::Value(ends) => {
                let mut rows = Vec::with_capacity(2);
                for (result, states) in ends {
                    rows.push(crate::func::coerce::coerce(&states.finish(0, 1)?, result, ty)?);
                }
                let rows: Vec<&dyn arrow::array::Array> = rows.iter().map(|r| r.as_ref()).collect();
                arrow::compute::concat(&rows).map_err(crate::expr::internal)
            }
            Ends::Tuple(elements) => {
                let DataType::Struct(fields) = ty.carrier() else {
                    return Err(Error::new(Code::LogicalError, "a tuple that is no struct"));
                };
                let columns = elements.iter_mut().map(|(t, ends)| ends.finish(t)).collect::<Result<_>>()?;
                let tuple = StructArray::try_new_with_length(fields, columns, None, 2);
                Ok(Arc::new(tuple.map_err(crate::expr::internal)?))
            }
            Ends::TupleOrNull(ends, true) => ends.finish(ty),
            Ends::TupleOrNull(_, false) => Ok(arrow::array::new_null_array(&ty.carrier(), 2)),
        }
    }
}

impl Extremes {
    pub fn new(header: &[Output]) -> Result<Extremes> {
        let columns = header.iter().map(|o| Ok((o.name.clone(), o.ty.clone(), Ends::new(&o.ty)?)));
        Ok(Extremes { columns: columns.collect::<Result<_>>()?, any: false, held: None })
    }

    /// The first `rows` of each column.
    pub fn add<'a>(&mut self, columns: impl Iterator<Item = &'a ArrayRef>, rows: usize, env: &QueryEnv) -> Result<()> {
        self.any |= rows > 0;
        let metered = meter::enter(&env.context);
        self.columns.iter_mut().zip(columns).try_for_each(|((.., ends), array)| ends.add(&array.slice(0, rows)))?;
        drop(metered);
        let bytes: usize = self.columns.iter().map(|(.., ends)| ends.bytes()).sum();
        Ok(self.held.get_or_insert_with(|| env.memory.empty()).resize(bytes as u64)?)
    }

    /// None of a result without rows.
    pub fn finish(self) -> Result<Option<Block>> {
        if !self.any {
            return Ok(None);
        }
        let columns = self.columns.into_iter().map(|(name, ty, mut ends)| {
            let rows = ends.finish(&ty)?;
            Ok((name, ty, rows))
        });
        Ok(Some(Block { columns: columns.collect::<Result<_>>()?, rows: 2 }))
    }
}

/// The extremes of the rows that reach a statement's limit, where this is more than a number of first rows. It passes them on.
pub struct Seen {
    /// Those of the result.
    pub columns: Vec<ColId>,
    /// How many of the first rows count.
    most: usize,
    extremes: Mutex<Option<Extremes>>,
}

impl std::fmt::Debug for Seen {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str("Extremes")
    }
}

impl Seen {
    pub fn new(header: &[Output], most: usize) -> Result<Seen> {
        let extremes = Mutex::new(Some(Extremes::new(header)?));
        Ok(Seen { columns: header.iter().map(|o| o.id).collect(), most, extremes })
    }

    /// That of a statement's plan.
    pub(super) fn of(plan: &Plan) -> Option<Arc<Seen>> {
        match plan {
            Plan::Project { input, .. } => Seen::of(input),
            Plan::Cut { seen, .. } => seen.clone(),
            _ => None,
        }
    }

    /// What they came to, once the rows have gone by.
    pub(super) fn take(&self) -> Option<Extremes> {
        self.extremes.lock().take()
    }
}

impl RowOperator for Seen {
    fn name(&self) -> &'static str {
        "ExtremesExec"
    }
    fn run(
        self: Arc<Self>,
        inputs: Vec<SendableRecordBatchStream>,
        keys: &[Vec<usize>],
        env: &Arc<QueryEnv>,
    ) -> DfResult<SendableRecordBatchStream> {
        let input = only(inputs, "extremes")?;
        let (schema, places) = (input.schema(), keys.first().cloned().unwrap_or_default());
        let (mut left, env) = (self.most, Arc::clone(env));
        let passed = input.map(move |batch| -> DfResult<_> {
            let batch = batch?;
            let rows = batch.num_rows().min(left);
            left -= rows;
            if let Some(extremes) = self.extremes.lock().as_mut() {
                let columns = places.iter().filter_map(|place| batch.columns().get(*place));
                extremes.add(columns, rows, &env).map_err(to_df)?;
            }
            Ok(batch)
        });
        Ok(Box::pin(RecordBatchStreamAdapter::new(schema, passed)))
    }
}
