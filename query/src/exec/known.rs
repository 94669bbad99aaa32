//! Queries whose one row is known when they are bound: `SELECT 1`, `SELECT version(), timezone()`. Clients ask such things before
//! every use of a kept connection, so no operators are planned for them.

use super::QueryEnv;
use super::run::StreamSource;
use crate::expr::ExprKind;
use crate::plan::{Bound, ColId, Plan, column_name};
use arrow::array::RecordBatch;
use arrow::datatypes::{Field, Schema};
use olly_types::value::array_of;
use olly_types::{Result, Value};
use std::collections::HashMap;
use std::sync::Arc;

/// The stream of a query of constants; None where there is something to compute.
pub fn stream(env: &Arc<QueryEnv>, bound: &Bound) -> Result<Option<StreamSource>> {
    let Some(values) = values(&bound.plan) else { return Ok(None) };
    let mut fields = Vec::with_capacity(bound.columns.len());
    let mut arrays = Vec::with_capacity(bound.columns.len());
    for column in &bound.columns {
        let Some(value) = values.get(&column.id) else { return Ok(None) };
        arrays.push(array_of(std::slice::from_ref(*value), &column.ty)?);
        fields.push(Field::new(column_name(column.id), column.ty.carrier(), true));
    }
    if arrays.is_empty() {
        return Ok(None);
    }
    env.counters.ones(1);
    let batch = RecordBatch::try_new(Arc::new(Schema::new(fields)), arrays).map_err(crate::expr::internal)?;
    Ok(Some(StreamSource::of_batch(Arc::clone(env), bound.columns.clone(), batch)))
}

/// The columns of a plan's only row, where all of them are literals.
fn values(plan: &Plan) -> Option<HashMap<ColId, &Value>> {
    let (input, exprs, keeps) = match plan {
        Plan::One => return Some(HashMap::new()),
        Plan::Project { input, exprs } => (input, exprs, false),
        Plan::Extend { input, exprs } => (input, exprs, true),
        _ => return None,
    };
    let below = values(input)?;
    let mut out = HashMap::with_capacity(exprs.len());
    for (column, expr) in exprs {
        let value = match &expr.kind {
            ExprKind::Column(id) => *below.get(id)?,
            ExprKind::Literal(value) => value,
            _ => return None,
        };
        out.insert(column.id, value);
    }
    if keeps {
        out.extend(below);
    }
    Some(out)
}
