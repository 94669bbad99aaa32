//! CLEAR COLUMN among the other commands of an ALTER.
//!
//! Here it is done by rows, or by a new column in the definition. To ClickHouse it is a change of the definition either way: checked and
//! done together with those that stand beside it. Invariant: no values go by an ALTER that ClickHouse refuses for a column's name.

use super::alter::of_rows;
use super::alter_column::{meant, none_left, to_clear};
use super::columns::refuse;
use super::ttl;
use crate::exec::QueryEnv;
use crate::sql::ast::AlterCommand;
use crate::sql::rewrite::is_within;
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::{Code, Error, Result};
use std::sync::Arc;

fn clears(command: &AlterCommand) -> bool {
    matches!(command, AlterCommand::ClearColumn { .. })
}

/// What can be told of the CLEARs of an ALTER before any of its commands is done.
pub(super) fn check(t: &TableSchema, commands: &[AlterCommand]) -> Result<()> {
    spare_one(t, commands)?;
    // Also where it is done by rows, which would reach those behind a view.
    commands.iter().filter(|c| clears(c)).try_for_each(|c| super::alter_engine::supported(t.engine, c))?;
    check_names(t, commands)
}

/// Refuses a statement that clears all columns which it does not drop: ClickHouse counts those as gone too, as far as no mutation or
/// command of partitions stands between.
pub(super) fn spare_one(t: &TableSchema, commands: &[AlterCommand]) -> Result<()> {
    use AlterCommand::{AddColumn, ClearColumn, DropColumn};
    for together in commands.split(|command| of_rows(command) && !clears(command)) {
        let mut gone = Vec::new();
        for command in together {
            match command {
                AddColumn { .. } => return Ok(()),
                ClearColumn { column, .. } | DropColumn { column, .. } => gone.extend(meant(t, &column.value)),
                _ => {}
            }
        }
        if together.iter().any(clears) && t.columns.iter().enumerate().all(|(i, c)| c.hidden || gone.contains(&i)) {
            return Err(none_left());
        }
    }
    Ok(())
}

/// 10 where a column to clear is unknown, or a command needs one that an earlier one clears: while ClickHouse checks them that one is
/// gone, up to the next mutation or command of partitions.
fn check_names(t: &TableSchema, commands: &[AlterCommand]) -> Result<()> {
    let (mut cleared, mut keeps_names): (Vec<&str>, _) = (Vec::new(), true);
    for command in commands {
        if let Some(name) = needed(command).filter(|name| cleared.contains(name)) {
            let text = format!("Wrong column name. Cannot find column `{name}`: this ALTER has cleared it before");
            return Err(Error::new(Code::NotFoundColumnInBlock, text));
        }
        match command {
            AlterCommand::ClearColumn { if_exists, column, .. } => {
                if keeps_names {
                    to_clear(t, *if_exists, &column.value)?;
                }
                cleared.extend(t.column_named(&column.value).map(|c| &*c.name));
            }
            AlterCommand::AddColumn { column, .. } => {
                cleared.retain(|name| **name != column.name.value);
                keeps_names = false;
            }
            _ if of_rows(command) => cleared.clear(),
            _ => keeps_names = false,
        }
    }
    Ok(())
}

/// The column that a command names without IF EXISTS.
fn needed(command: &AlterCommand) -> Option<&str> {
    use AlterCommand::*;
    match command {
        ModifyColumn { if_exists: false, column, .. } => Some(column.name.value.as_str()),
        DropColumn { if_exists: false, column }
        | ClearColumn { if_exists: false, column, .. }
        | CommentColumn { if_exists: false, column, .. }
        | ModifyColumnRemove { if_exists: false, column, .. }
        | RenameColumn { if_exists: false, from: column, .. } => Some(column.value.as_str()),
        _ => None,
    }
}

/// The commands of an ALTER, each with whether it changes rows. 48 where one that clears rows would part a change of the definition.
pub(super) fn by_kind<'c>(
    env: &Arc<QueryEnv>,
    table: &Arc<TableSchema>,
    commands: &'c [AlterCommand],
) -> Result<Vec<(bool, &'c AlterCommand)>> {
    let detaches = commands.iter().any(|c| matches!(c, AlterCommand::DetachPartition { .. }));
    let clears_rows = |command: &AlterCommand| {
        let AlterCommand::ClearColumn { column, .. } = command else { return false };
        detaches || is_cleared_by_rows(env, table, &column.value)
    };
    let mut all: Vec<(bool, &AlterCommand)> = Vec::with_capacity(commands.len());
    for command in commands {
        env.cancel.check()?;
        let by_rows = match command {
            AlterCommand::ClearColumn { if_exists: true, column, partition }
                if is_never_there(table, commands, &column.value) =>
            {
                // Its partition may be miswritten all the same.
                super::mutate::all_meant(env, table, partition)?;
                false
            }
            _ => of_rows(command) || clears_rows(command),
        };
        all.push((by_rows, command));
    }
    for together in all.split(|&(by_rows, c)| by_rows && !clears(c)) {
        let by_rows = together.iter().any(|&(by_rows, _)| by_rows);
        let what = "CLEAR COLUMN that writes rows anew, beside changes of the definition (say it alone),";
        refuse(by_rows && !together.iter().all(|&(_, c)| clears(c) || is_of_no_column(c)), what)?;
    }
    Ok(all)
}

/// Whether the table has no column of a name, and no command may give it one.
fn is_never_there(t: &TableSchema, commands: &[AlterCommand], name: &str) -> bool {
    let is_akin = |own: &str| is_within(own, name) || is_within(name, own);
    let gives = |command: &AlterCommand| match command {
        AlterCommand::AddColumn { column, .. } => is_akin(&column.name.value),
        AlterCommand::RenameColumn { to, .. } => is_akin(&to.value),
        _ => false,
    };
    meant(t, name).is_empty() && !commands.iter().any(gives)
}

fn is_of_no_column(command: &AlterCommand) -> bool {
    use AlterCommand::{ClearIndex, ClearProjection, ModifyComment};
    matches!(command, ClearIndex { .. } | ClearProjection { .. } | ModifyComment { .. })
}

/// Whether a new column in the place of the old will not do for CLEAR: it would clear the partitions that are detached, too, and
/// leave what is made of the column as it is.
fn is_cleared_by_rows(env: &QueryEnv, t: &Arc<TableSchema>, column: &str) -> bool {
    let owner = super::holder(env, t).map_or(t.id, |owner| owner.id);
    let is_read = |c: &ColumnDef| c.is_stored() && super::readers::is_materialized_from(t, c);
    t.engine != Engine::Memory && t.column_named(column).is_some_and(is_read) && !ttl::reads(&t.ttl_text, column)
        || env.shared.snapshots.detached_parts().iter().any(|p| p.table == owner)
}
