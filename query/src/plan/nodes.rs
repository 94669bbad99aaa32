//! Nodes of DataFusion's logical plan, made directly. Its builder resolves names and types as if they came from SQL, by several
//! walks over each expression; ours are bound already, and those walks took a fifth of all planning (docs/decisions/planning.md).
//!
//! Invariant: a node's columns have the names, qualifiers and types that the builder would give them, on which DataFusion's rules rely.

use super::lower::df;
use super::udaf::AggUdf;
use super::udf::ExprUdf;
use arrow::datatypes::FieldRef;
use datafusion::catalog::TableProvider;
use datafusion::common::{DFSchema, TableReference};
use datafusion::datasource::provider_as_source;
use datafusion::logical_expr::expr_rewriter::normalize_col;
use datafusion::logical_expr::{
    Aggregate, Expr, ExprSchemable, Filter, LogicalPlan, LogicalPlanBuilder, Projection, Sort, SortExpr,
};
use olly_types::{Code, Error, Result};
use std::collections::HashMap;
use std::sync::Arc;

/// All columns of a table, under a name that the plan has once.
pub(super) fn scan(name: String, table: Arc<dyn TableProvider>) -> Result<LogicalPlan> {
    let scan = LogicalPlanBuilder::scan(TableReference::bare(name), provider_as_source(table), None);
    scan.and_then(LogicalPlanBuilder::build).map_err(df)
}

/// Steps over a plan. Expressions name its columns without qualifiers.
pub(super) trait Steps {
    fn project(self, values: Vec<Expr>) -> Result<LogicalPlan>;
    /// `condition` is a Boolean.
    fn filter(self, condition: Expr) -> Result<LogicalPlan>;
    fn aggregate(self, keys: Vec<Expr>, calls: Vec<Expr>) -> Result<LogicalPlan>;
    /// `fetch`: rows that are wanted of the first ones.
    fn sort(self, keys: Vec<SortExpr>, fetch: Option<usize>) -> Result<LogicalPlan>;
}

impl Steps for LogicalPlan {
    fn project(self, mut values: Vec<Expr>) -> Result<LogicalPlan> {
        values.iter_mut().try_for_each(|value| qualify(value, &self))?;
        let schema = schema_of(values.iter(), self.schema())?;
        Projection::try_new_with_schema(values, Arc::new(self), schema).map(LogicalPlan::Projection).map_err(df)
    }

    fn filter(self, mut condition: Expr) -> Result<LogicalPlan> {
        qualify(&mut condition, &self)?;
        Ok(LogicalPlan::Filter(Filter::new(condition, Arc::new(self))))
    }

    fn aggregate(self, mut keys: Vec<Expr>, mut calls: Vec<Expr>) -> Result<LogicalPlan> {
        keys.iter_mut().chain(&mut calls).try_for_each(|e| qualify(e, &self))?;
        let made = if matches!(keys.as_slice(), [Expr::GroupingSet(_)]) {
            Aggregate::try_new(Arc::new(self), keys, calls)
        } else {
            let schema = schema_of(keys.iter().chain(&calls), self.schema())?;
            Aggregate::try_new_with_schema(Arc::new(self), keys, calls, schema)
        };
        made.map(LogicalPlan::Aggregate).map_err(df)
    }

    fn sort(self, mut keys: Vec<SortExpr>, fetch: Option<usize>) -> Result<LogicalPlan> {
        keys.iter_mut().try_for_each(|key| qualify(&mut key.expr, &self))?;
        Ok(LogicalPlan::Sort(Sort { expr: keys, input: Arc::new(self), fetch }))
    }
}

/// Gives the columns of an expression the qualifiers that they have in `input`.
fn qualify(mut e: &mut Expr, input: &LogicalPlan) -> Result<()> {
    loop {
        e = match e {
            Expr::Alias(alias) => &mut alias.expr,
            // Thousands of conditions are a chain to the left.
            Expr::BinaryExpr(both) => {
                qualify(&mut both.right, input)?;
                &mut both.left
            }
            Expr::Column(column) => {
                let (qualifier, _) = column_named(&column.name, input.schema())?;
                column.relation = qualifier.cloned();
                return Ok(());
            }
            Expr::Literal(..) => return Ok(()),
            Expr::ScalarFunction(call) => return call.args.iter_mut().try_for_each(|arg| qualify(arg, input)),
            Expr::AggregateFunction(call) => {
                return call.params.args.iter_mut().try_for_each(|arg| qualify(arg, input));
            }
            other => {
                *other = normalize_col(std::mem::take(other), input).map_err(df)?;
                return Ok(());
            }
        };
    }
}

fn column_named<'s>(name: &str, input: &'s DFSchema) -> Result<(Option<&'s TableReference>, &'s FieldRef)> {
    let mut named = input.iter().filter(|(_, field)| field.name() == name);
    match (named.next(), named.next()) {
        (Some(only), None) => Ok(only),
        _ => Err(Error::new(Code::LogicalError, format!("a plan has not exactly one column {name}"))),
    }
}

fn schema_of<'e>(values: impl Iterator<Item = &'e Expr>, input: &DFSchema) -> Result<Arc<DFSchema>> {
    let fields = values.map(|value| column_of(value, input)).collect::<Result<_>>()?;
    DFSchema::new_with_metadata(fields, HashMap::new()).map(Arc::new).map_err(df)
}

/// The column that a projection or an aggregation makes of a value.
fn column_of(value: &Expr, input: &DFSchema) -> Result<(Option<TableReference>, FieldRef)> {
    match value {
        Expr::Column(column) => {
            let (qualifier, field) = column_named(&column.name, input)?;
            return Ok((qualifier.cloned(), Arc::clone(field)));
        }
        Expr::Alias(alias) => {
            if let Some((ours, _)) = ExprUdf::of(&alias.expr) {
                return Ok((None, ours.field(&alias.name)?));
            }
            let own = match &*alias.expr {
                Expr::Column(column) => Arc::clone(column_named(&column.name, input)?.1),
                Expr::AggregateFunction(call) if call.func.inner().is::<AggUdf>() => {
                    call.func.return_field(&[]).map_err(df)?
                }
                _ => return value.to_field(input).map_err(df),
            };
            return Ok((None, Arc::new(Arc::unwrap_or_clone(own).with_name(&alias.name))));
        }
        _ => {}
    }
    value.to_field(input).map_err(df)
}
