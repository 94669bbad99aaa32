//! What is counted ahead of an aggregation.

use super::{Key, Lower};
use crate::engine::size_limits::SizeLimit;
use crate::exec::before_aggregation::{BeforeAggregation, CountRows};
use crate::exec::most_groups::CountGroups;
use crate::plan::GroupingSets;
use crate::plan::lower_rows::through;
use crate::plan::udf::df_column;
use datafusion::logical_expr::LogicalPlan;
use olly_types::{Result, Type};

impl Lower<'_> {
    pub(super) fn counts_rows(&self) -> Result<bool> {
        self.env.settings.bool_or("rows_before_aggregation", false)
    }

    /// The rows of an aggregation, whose groups are held to `limit`. `apart`: sets of its keys, of which each counts for itself.
    pub(super) fn counted(
        &self,
        mut plan: LogicalPlan,
        keys: &[(Key, Type)],
        apart: Option<&GroupingSets>,
        limit: Option<SizeLimit>,
        counts_rows: bool,
    ) -> Result<LogicalPlan> {
        let all = [(0..keys.len()).collect::<Vec<usize>>()];
        for set in apart.map_or(&all[..], |own| &own.sets) {
            let keys: Vec<String> = set.iter().filter_map(|at| keys.get(*at)).map(|own| own.0.name.clone()).collect();
            if counts_rows {
                let count = self.before_aggregation.get_or_init(BeforeAggregation::default).clone();
                plan = through(CountRows { count, keys: keys.clone() }, plan, Vec::new())?;
            }
            if let Some(limit) = limit.filter(|_| !keys.is_empty()) {
                let columns = keys.iter().map(|name| df_column(name)).collect();
                plan = through(CountGroups { limit, keys }, plan, columns)?;
            }
        }
        Ok(plan)
    }
}
