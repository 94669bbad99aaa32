//! Projections on their way down to where their columns come from.
//!
//! DataFusion's rule puts one that computes below a filter whose columns it has too (`SELECT f(x) … WHERE id = 7 ORDER BY id`). There it
//! would see the rows that the filter keeps out: an error of a row that nobody asked for, and work for nothing.

use datafusion::common::config::ConfigOptions;
use datafusion::common::tree_node::{Transformed, TransformedResult, TreeNode};
use datafusion::error::Result;
use datafusion::physical_expr::expressions::Column;
use datafusion::physical_optimizer::PhysicalOptimizerRule;
use datafusion::physical_plan::ExecutionPlan;
use datafusion::physical_plan::filter::FilterExec;
use datafusion::physical_plan::projection::{ProjectionExec, remove_unnecessary_projections, try_embed_projection};
use std::sync::Arc;

/// The rule in the place of DataFusion's.
#[derive(Debug)]
pub struct Projections;

/// The name of DataFusion's.
pub const NAME: &str = "ProjectionPushdown";

impl PhysicalOptimizerRule for Projections {
    fn optimize(&self, plan: Arc<dyn ExecutionPlan>, _: &ConfigOptions) -> Result<Arc<dyn ExecutionPlan>> {
        plan.transform_down(|node| {
            if !computes_over_filter(&node) {
                return remove_unnecessary_projections(node);
            }
            let projection = node.downcast_ref::<ProjectionExec>();
            let filter = projection.and_then(|p| Some((p, p.input().downcast_ref::<FilterExec>()?)));
            let Some((projection, filter)) = filter else { return Ok(Transformed::no(node)) };
            // The filter leaves out columns that only it reads.
            let embedded = try_embed_projection(projection, filter)?;
            Ok(embedded.map_or_else(|| Transformed::no(Arc::clone(&node)), Transformed::yes))
        })
        .data()
    }
    fn name(&self) -> &str {
        NAME
    }
    fn schema_check(&self) -> bool {
        true
    }
}

/// Whether projections stand on a filter, of which one computes. DataFusion makes one of them, and moves it at once.
fn computes_over_filter(mut node: &Arc<dyn ExecutionPlan>) -> bool {
    let mut computes = false;
    while let Some(projection) = node.downcast_ref::<ProjectionExec>() {
        computes |= projection.expr().iter().any(|e| e.expr.downcast_ref::<Column>().is_none());
        node = projection.input();
    }
    computes && node.is::<FilterExec>()
}
