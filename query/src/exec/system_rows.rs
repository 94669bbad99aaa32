//! Rows of the system tables that tell of other tables. They are made when the query's conditions are known: drivers ask about one table
//! of thousands.
//!
//! Invariant: only rows are left out that a condition would leave out anyway. The conditions stay where they are.

use super::QueryEnv;
use super::limits::Counted;
use crate::engine::{Settings, SystemContext};
use crate::expr::metered::value_at;
use crate::expr::{Expr, eval, meter};
use crate::func::Column;
use crate::plan::{Col, ColId, Plan};
use olly_types::batch::held_bytes;
use olly_types::error::tried;
use olly_types::schema::TableRef;
use olly_types::value::array_of;
use olly_types::{Result, Type, Value};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

/// Bytes of system tables that a query has without asking: they tell what is going on however full the memory is.
const UNASKED: u64 = 16 << 20;

/// A system table whose rows are not made yet.
pub struct Unmade {
    pub name: String,
    pub columns: Vec<Col>,
    /// The columns with the name of the table that a row is about, each with its part: 0 for the database, 1 for the table.
    pub naming: Vec<(ColId, usize)>,
    /// Those of the query that reads it.
    pub settings: Rc<Settings>,
    /// Set while the query is bound, if it uses the number of a table's parts or marks.
    pub counts_parts: Arc<AtomicBool>,
}

/// Which part of a table's name a column of a system table has, if that tells of tables.
pub(crate) fn part_of_name(table: &str, column: &str) -> Option<usize> {
    let of_parts = ["parts", "parts_columns", "detached_parts", "part_log", "mutations"];
    let of_definitions = ["tables", "columns", "projections", "constraints", "data_skipping_indices"];
    match (table, column) {
        _ if !of_parts.contains(&table) && !of_definitions.contains(&table) => None,
        (_, "database") => Some(0),
        (_, "table") | ("tables", "name") => Some(1),
        _ => None,
    }
}

/// Puts their rows in the place of all such tables of a plan.
pub(super) fn make(env: &QueryEnv, plan: &mut Plan) -> Result<()> {
    if !has_any(plan) {
        return Ok(());
    }
    // Such functions would tell that rows are missing below them.
    let sees_rows = plan.may_vary() || plan.any_expr(&mut |e| e.depends_on_order() || e.depends_on_block());
    make_under(env, plan, Vec::new(), !sees_rows)
}

fn has_any(plan: &Plan) -> bool {
    matches!(plan, Plan::System(_)) || plan.inputs().any(has_any)
}

/// `above`: conditions without which no row of the plan comes to anything.
fn make_under(env: &QueryEnv, plan: &mut Plan, mut above: Vec<Expr>, narrows: bool) -> Result<()> {
    let passes = match &*plan {
        Plan::System(table) => {
            *plan = made(env, table, if narrows { above.as_slice() } else { &[] })?;
            return Ok(());
        }
        Plan::Filter { predicate, .. } => {
            above.extend(predicate.operands("and").into_iter().cloned());
            [true; 2]
        }
        Plan::Project { exprs, .. } | Plan::Extend { exprs, .. } => {
            let keeps = matches!(*plan, Plan::Extend { .. });
            let source = |id: ColId| match exprs.iter().find(|(own, _)| own.id == id) {
                Some((own, e)) => Some(e.unwidened()).filter(|e| e.ty == own.ty)?.as_column(),
                None => keeps.then_some(id),
            };
            above = above.iter().filter_map(|condition| renumbered(condition, &source)).collect();
            [true; 2]
        }
        Plan::ArrayJoin { .. } => [true; 2],
        Plan::Join { kind, .. } => kind.is_rowwise(),
        _ => [false; 2],
    };
    for (i, input) in plan.parts_mut().1.into_iter().enumerate() {
        let own = if passes.get(i) == Some(&true) { above.clone() } else { Vec::new() };
        make_under(env, input, own, narrows)?;
    }
    Ok(())
}

/// The condition over other columns; None where it reads one that has no other.
fn renumbered(condition: &Expr, other: &dyn Fn(ColId) -> Option<ColId>) -> Option<Expr> {
    let is_known = condition.columns().into_iter().all(|id| other(id).is_some());
    is_known.then(|| condition.rewrite(&mut |e| Some(Expr::column(other(e.as_column()?)?, e.ty.clone()))))
}

/// The rows of a system table, but for those about tables that the conditions leave out.
pub(crate) fn made(env: &QueryEnv, table: &Unmade, conditions: &[Expr]) -> Result<Plan> {
    let part = |id: ColId| table.naming.iter().find(|(own, _)| *own == id).map(|(_, part)| *part);
    let of_names: Vec<Expr> = conditions.iter().filter_map(|condition| renumbered(condition, &part)).collect();
    let unwanted = unwanted(env, &of_names)?;
    let counts_parts = table.counts_parts.load(Ordering::Relaxed);
    let context = SystemContext { unwanted: &unwanted, counts_parts, ..env.system_context(&table.settings) };
    let block = {
        let _metered = meter::enter(&env.context);
        env.shared.system.rows(&table.name, &context)?
    };
    let bytes: u64 = block.columns.iter().map(|(_, _, array)| held_bytes(array)).sum();
    let all = env.system_bytes.fetch_add(bytes, Ordering::Relaxed) + bytes;
    if all > UNASKED {
        env.hold(env.memory.reserve(bytes.min(all - UNASKED))?);
    }
    let arrays = block.columns.into_iter().map(|(_, _, array)| array).collect();
    Ok(Plan::Values { columns: table.columns.clone(), arrays, rows: block.rows, counted: Counted::Columns })
}

/// The tables for which one of these conditions on database and name does not hold.
fn unwanted(env: &QueryEnv, conditions: &[Expr]) -> Result<BTreeSet<TableRef>> {
    let mut unwanted = BTreeSet::new();
    if conditions.is_empty() {
        return Ok(unwanted);
    }
    let mut all: Vec<TableRef> = env.shared.catalog.all_tables().iter().map(|t| t.table_ref()).collect();
    all.extend(env.shared.system.built_in());
    let databases: Vec<Value> = all.iter().map(|t| Value::bytes(t.database.as_bytes())).collect();
    let names: Vec<Value> = all.iter().map(|t| Value::bytes(t.name.as_bytes())).collect();
    let columns = [array_of(&databases, &Type::String)?, array_of(&names, &Type::String)?].map(Column::Array);
    for condition in conditions {
        // One that fails for some name may be guarded by others.
        let Some(Column::Array(answers)) = tried(eval(condition, &columns, all.len(), &env.context))? else { continue };
        for (row, table) in all.iter().enumerate() {
            let answer = value_at(&answers, row, &condition.ty)?;
            if answer == Value::Null || answer.as_i128() == Some(0) {
                unwanted.insert(table.clone());
            }
        }
    }
    Ok(unwanted)
}
