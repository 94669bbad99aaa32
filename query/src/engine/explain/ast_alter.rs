//! Commands of ALTER in syntax trees.

use super::ast::{Node, expr, leaf, list, node, union};
use super::ast_statement::{column, constraint, identifier, index, projection, texts, ttl};
use crate::sql::ast::*;

pub fn command(c: &AlterCommand) -> Node {
    let after = |position: &Option<ColumnPosition>| match position {
        Some(ColumnPosition::After(column)) => Some(identifier(column)),
        _ => None,
    };
    let with = |first: Node, more: Option<Node>| std::iter::once(first).chain(more).collect::<Vec<_>>();
    let place = |p: &Option<Partition>| p.as_ref().map(partition);
    let (name, parts) = match c {
        AlterCommand::AddColumn { column: c, position, .. } => ("ADD_COLUMN", with(column(c), after(position))),
        AlterCommand::DropColumn { column, .. } => ("DROP_COLUMN", vec![identifier(column)]),
        AlterCommand::ClearColumn { column, partition, .. } => {
            ("DROP_COLUMN", with(identifier(column), place(partition)))
        }
        AlterCommand::ModifyColumn { column: c, position, .. } => ("MODIFY_COLUMN", with(column(c), after(position))),
        AlterCommand::ModifyColumnRemove { column, .. } => ("MODIFY_COLUMN", vec![declared(column)]),
        AlterCommand::AddEnumValues { column, members, .. } => ("MODIFY_COLUMN", vec![declared(column), list(members)]),
        AlterCommand::ModifyColumnSetting { column, .. } => ("MODIFY_COLUMN", vec![declared(column), leaf("Set")]),
        AlterCommand::ModifyColumnResetSetting { column, names, .. } => {
            ("MODIFY_COLUMN", vec![declared(column), identifiers(names)])
        }
        AlterCommand::RenameColumn { from, to, .. } => ("RENAME_COLUMN", vec![identifier(from), identifier(to)]),
        AlterCommand::CommentColumn { column, comment, .. } => {
            ("COMMENT_COLUMN", vec![identifier(column), texts(comment)])
        }
        AlterCommand::MaterializeColumn { column, partition } => {
            ("MATERIALIZE_COLUMN", with(identifier(column), place(partition)))
        }
        AlterCommand::ModifyComment { comment } => ("MODIFY_COMMENT", vec![texts(comment)]),
        AlterCommand::ModifyOrderBy { expr: e } => ("MODIFY_ORDER_BY", vec![expr(e)]),
        AlterCommand::ModifySampleBy { expr: e } => ("MODIFY_SAMPLE_BY", vec![expr(e)]),
        AlterCommand::RemoveSampleBy => ("REMOVE_SAMPLE_BY", Vec::new()),
        AlterCommand::ModifyTtl { ttl: elements } => ("MODIFY_TTL", vec![ttl(elements)]),
        AlterCommand::RemoveTtl => ("REMOVE_TTL", Vec::new()),
        AlterCommand::MaterializeTtl { partition } => ("MATERIALIZE_TTL", place(partition).into_iter().collect()),
        AlterCommand::ModifySetting { .. } => ("MODIFY_SETTING", vec![leaf("Set")]),
        AlterCommand::ResetSetting { names } => ("RESET_SETTING", vec![identifiers(names)]),
        AlterCommand::ModifyQuery { query } => ("MODIFY_QUERY", vec![union(query)]),
        AlterCommand::ModifySqlSecurity(_) => ("MODIFY_SQL_SECURITY", vec![leaf("View SQL Security")]),
        AlterCommand::ModifyRefresh { .. } => ("MODIFY_REFRESH", vec![refresh()]),
        AlterCommand::AddIndex { index: i, position, .. } => ("ADD_INDEX", with(index(i), after(position))),
        AlterCommand::DropIndex { name, .. } => ("DROP_INDEX", vec![identifier(name)]),
        AlterCommand::ClearIndex { name, partition, .. } => ("DROP_INDEX", with(identifier(name), place(partition))),
        AlterCommand::MaterializeIndex { name, partition, .. } => {
            ("MATERIALIZE_INDEX", with(identifier(name), place(partition)))
        }
        AlterCommand::AddProjection { projection: p, position, .. } => {
            ("ADD_PROJECTION", with(projection(p), after(position)))
        }
        AlterCommand::ModifyProjection { projection: p, .. } => ("MODIFY_PROJECTION", vec![projection(p)]),
        AlterCommand::DropProjection { name, .. } => ("DROP_PROJECTION", vec![identifier(name)]),
        AlterCommand::ClearProjection { name, partition, .. } => {
            ("DROP_PROJECTION", with(identifier(name), place(partition)))
        }
        AlterCommand::MaterializeProjection { name, partition, .. } => {
            ("MATERIALIZE_PROJECTION", with(identifier(name), place(partition)))
        }
        AlterCommand::AddConstraint { constraint: c, .. } => ("ADD_CONSTRAINT", vec![constraint(c)]),
        AlterCommand::ModifyConstraint { constraint: c, .. } => ("MODIFY_CONSTRAINT", vec![constraint(c)]),
        AlterCommand::DropConstraint { name, .. } => ("DROP_CONSTRAINT", vec![identifier(name)]),
        AlterCommand::Statistics(s) => return statistics(s),
        AlterCommand::Delete { partition, filter } => {
            ("DELETE", place(partition).into_iter().chain([expr(filter)]).collect())
        }
        AlterCommand::Update { assignments: a, partition, filter } => {
            ("UPDATE", place(partition).into_iter().chain([expr(filter), assignments(a)]).collect())
        }
        AlterCommand::DropPartition { detached, partition: p } => {
            (if *detached { "DROP_DETACHED_PARTITION" } else { "DROP_PARTITION" }, vec![partition(p)])
        }
        AlterCommand::DetachPartition { partition: p } => ("DROP_PARTITION", vec![partition(p)]),
        AlterCommand::ForgetPartition { partition: p } => ("FORGET_PARTITION", vec![partition(p)]),
        AlterCommand::AttachPartition { partition: p, from } => {
            (if from.is_some() { "REPLACE_PARTITION" } else { "ATTACH_PARTITION" }, vec![partition(p)])
        }
        AlterCommand::ReplacePartition { partition: p, .. } => ("REPLACE_PARTITION", vec![partition(p)]),
        AlterCommand::MovePartitionToTable { partition: p, .. }
        | AlterCommand::MovePartitionToPlace { partition: p, .. } => ("MOVE_PARTITION", vec![partition(p)]),
        AlterCommand::FetchPartition { partition: p, .. } => ("FETCH_PARTITION", vec![partition(p)]),
        AlterCommand::Freeze { partition: Some(p), .. } => ("FREEZE_PARTITION", vec![partition(p)]),
        AlterCommand::Freeze { .. } => ("FREEZE_ALL", Vec::new()),
        AlterCommand::Unfreeze { partition: Some(p), .. } => ("UNFREEZE_PARTITION", vec![partition(p)]),
        AlterCommand::Unfreeze { .. } => ("UNFREEZE_ALL", Vec::new()),
        AlterCommand::ApplyDeletedMask { partition } => ("APPLY_DELETED_MASK", place(partition).into_iter().collect()),
        AlterCommand::RewriteParts { partition } => ("REWRITE_PARTS", place(partition).into_iter().collect()),
        AlterCommand::ApplyPatches { partition } => ("APPLY_PATCHES", place(partition).into_iter().collect()),
    };
    node(format!("AlterCommand {name}"), parts)
}

pub fn partition(p: &Partition) -> Node {
    match p {
        Partition::Expr(e) => node("Partition", vec![expr(e)]),
        Partition::Id(id) => {
            let literal = texts(id);
            node(format!("Partition_ID {}", literal.label().replacen(' ', "_", 1)), vec![literal])
        }
        Partition::All => leaf("Partition_ID "),
        Partition::Part(name) => texts(name),
        Partition::Several(all) => node("ExpressionList", all.iter().map(partition).collect()),
    }
}

pub fn assignments(all: &[(Ident, Expr)]) -> Node {
    node("ExpressionList", all.iter().map(|(c, e)| node(format!("Assignment {}", c.value), vec![expr(e)])).collect())
}

/// REFRESH of a view.
pub fn refresh() -> Node {
    node("Refresh strategy definition", vec![leaf("TimeInterval")])
}

fn declared(column: &Ident) -> Node {
    leaf(format!("ColumnDeclaration {}", column.value))
}

fn identifiers(names: &[Ident]) -> Node {
    node("ExpressionList", names.iter().map(identifier).collect())
}

fn statistics(s: &AlterStatistics) -> Node {
    let mut lists = vec![identifiers(&s.columns)];
    if !s.kinds.is_empty() {
        lists.push(node("ExpressionList", s.kinds.iter().map(|k| leaf(format!("Function {}", k.value))).collect()));
    }
    let named = (!s.columns.is_empty()).then(|| node("Stat", lists));
    let verb = if s.verb == "CLEAR" { "DROP" } else { s.verb };
    node(
        format!("AlterCommand {verb}_STATISTICS"),
        named.into_iter().chain(s.partition.as_ref().map(partition)).collect(),
    )
}

/// `CODEC(…)` and `STATISTICS(…)` of a column.
pub fn property(name: &str, items: &[Expr]) -> Node {
    let item = |e: &Expr| match &e.kind {
        ExprKind::Function(f) if f.args.is_empty() => leaf(format!("Function {}", f.name)),
        ExprKind::Function(f) => node(format!("Function {}", f.name), vec![list(&f.args)]),
        ExprKind::Identifier(parts) => {
            leaf(format!("Function {}", parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join(".")))
        }
        _ => expr(e),
    };
    node(format!("Function {name}"), vec![node("ExpressionList", items.iter().map(item).collect())])
}
