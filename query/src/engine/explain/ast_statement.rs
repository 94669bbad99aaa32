//! Syntax trees of statements other than queries.

use super::ast::{Node, call, expr, leaf, list, node, table, table_kind, union};
use super::ast_alter::{assignments, command, partition, property, refresh};
use super::ast_type;
use crate::sql::ast::*;
use olly_types::{Error, Result};

/// The tree of a statement, without what may follow any.
pub fn tree(kind: &StatementKind) -> Result<Node> {
    Ok(match kind {
        StatementKind::Query(q) => union(q),
        StatementKind::Insert(i) => insert(i),
        StatementKind::CreateDatabase(c) => {
            let mut parts = vec![identifier(&c.name)];
            if c.engine.is_some() || !c.settings.is_empty() {
                let storage = Storage { engine: c.engine.clone(), settings: c.settings.clone(), ..Storage::default() };
                parts.extend(storage_definition(&storage, None));
            }
            parts.extend(c.comment.as_deref().map(texts));
            node(format!("CreateQuery {} ", c.name.value), parts)
        }
        StatementKind::CreateTable(c) => create_table(c),
        StatementKind::CreateView(c) => create_view(c),
        StatementKind::Drop(d) => drop(d),
        StatementKind::Undrop { name, .. } => named("UndropQuery", name, "", Vec::new()),
        StatementKind::Rename(r) => {
            let database = matches!(r.kind, ObjectKind::Database);
            let names = r.pairs.iter().flat_map(|(a, b)| [a, b]);
            node("Rename", names.flat_map(|n| if database { vec![identifier(&n.name)] } else { path(n) }).collect())
        }
        StatementKind::Alter(a) => match a.commands.as_slice() {
            [AlterCommand::AddIndex { index: i, .. }] if a.of_index => {
                named("CreateIndexQuery", &a.name, "", vec![identifier(&i.name), index(i)])
            }
            [AlterCommand::DropIndex { name, .. }] if a.of_index => {
                named("DropIndexQuery", &a.name, "", vec![identifier(name)])
            }
            all => named("AlterQuery", &a.name, "", vec![node("ExpressionList", all.iter().map(command).collect())]),
        },
        StatementKind::CommentDatabase { name, comment, .. } => {
            let own = node("AlterCommand MODIFY_DATABASE_COMMENT", vec![texts(comment)]);
            node(format!("AlterQuery {} ", name.value), vec![node("ExpressionList", vec![own]), identifier(name)])
        }
        StatementKind::Optimize(o) => {
            let mut suffix = String::new();
            if o.is_final {
                suffix.push_str("_final");
            }
            if o.deduplicate {
                suffix.push_str("_deduplicate");
            }
            if o.cleanup {
                suffix.push_str("_cleanup");
            }
            let mut parts: Vec<Node> = o.partition.iter().map(partition).collect();
            if !o.dry_run.is_empty() {
                suffix.push_str("_dry_run");
                parts.push(node("ExpressionList", o.dry_run.iter().map(|name| texts(name)).collect()));
            }
            named("OptimizeQuery", &o.name, &suffix, parts)
        }
        StatementKind::Delete(d) => {
            let parts = d.partition.as_ref().map(partition).into_iter().chain([expr(&d.filter)]);
            named("DeleteQuery", &d.name, "", parts.collect())
        }
        StatementKind::Update(u) => {
            let mut parts = path(&u.name);
            parts.extend(u.partition.as_ref().map(partition));
            parts.extend([expr(&u.filter), assignments(&u.assignments)]);
            node(label("UpdateQuery", &u.name, ""), parts)
        }
        StatementKind::Describe(d) => node("DescribeQuery", vec![table(&d.target)]),
        StatementKind::Show(s) => show(s),
        StatementKind::Exists { kind, name, .. } => about("Exists", *kind, name),
        StatementKind::Use { database } => node(format!("UseQuery {}", database.value), vec![identifier(database)]),
        StatementKind::Set { .. } => leaf("Set"),
        StatementKind::Explain(e) => {
            let mut parts = Vec::new();
            if !e.settings.is_empty() {
                parts.push(leaf("Set"));
            }
            parts.push(tree(&e.statement.kind)?);
            node(format!("Explain {}", e.kind.words()), parts)
        }
        StatementKind::Kill(k) => {
            let filter = expr(&k.filter);
            let how = if k.test {
                "TEST"
            } else if k.sync {
                "SYNC"
            } else {
                "ASYNC"
            };
            node(format!("KillQueryQuery {} {how}", filter.label().replacen(' ', "_", 1)), vec![filter])
        }
        StatementKind::System(_) => leaf("SYSTEM query"),
        StatementKind::Check { name: Some(name), .. } => named("CheckQuery", name, "", Vec::new()),
        StatementKind::Check { name: None, .. } => leaf("CheckAllQuery"),
        StatementKind::CheckDatabase { name } => node(format!("CheckQuery {}", name.value), vec![identifier(name)]),
        StatementKind::CheckGrant { .. } => leaf("CheckGrantQuery"),
        StatementKind::Parallel(all) => {
            let parts = all.iter().map(|one| tree(&one.kind)).collect::<Result<Vec<Node>>>()?;
            let first = parts.first().map_or("", |part| part.label()).replace(' ', "_");
            node(format!("ParallelWithQuery {} {first}", parts.len()), parts)
        }
        StatementKind::Transaction { .. } => leaf("ASTTransactionControl"),
        StatementKind::Unsupported { name, .. } => return Err(Error::unsupported(name)),
        StatementKind::CreateDictionary(_) => return Err(Error::unsupported("EXPLAIN AST CREATE DICTIONARY")),
        StatementKind::CreateFunction(f) => {
            node(format!("CreateSQLFunctionQuery {}", f.name.value), vec![identifier(&f.name), expr(&f.body)])
        }
    })
}

pub fn identifier(name: &Ident) -> Node {
    leaf(format!("Identifier {}", name.value))
}

/// A text as a literal.
pub fn texts(bytes: &[u8]) -> Node {
    leaf(format!("Literal {}", crate::sql::literal_name(&Literal::String(bytes.to_vec()))))
}

/// Database and name as nodes of their own.
fn path(name: &TableName) -> Vec<Node> {
    name.database.iter().chain([&name.name]).map(identifier).collect()
}

fn label(query: &str, name: &TableName, suffix: &str) -> String {
    format!("{query} {} {}{suffix}", name.database.as_ref().map_or("", |d| &d.value), name.name.value)
}

/// A statement about one table, whose name comes last.
fn named(query: &str, name: &TableName, suffix: &str, mut parts: Vec<Node>) -> Node {
    parts.append(&mut path(name));
    node(label(query, name, suffix), parts)
}

/// A statement about a table, a view, a dictionary or a database.
fn about(verb: &str, kind: ObjectKind, name: &TableName) -> Node {
    match kind {
        ObjectKind::Database => node(format!("{verb}DatabaseQuery {} ", name.name.value), path(name)),
        ObjectKind::View => named(&format!("{verb}ViewQuery"), name, "", Vec::new()),
        ObjectKind::Dictionary => named(&format!("{verb}DictionaryQuery"), name, "", Vec::new()),
        _ => named(&format!("{verb}TableQuery"), name, "", Vec::new()),
    }
}

fn insert(i: &Insert) -> Node {
    let mut parts = match &i.target {
        InsertTarget::Table(name) => path(name),
        InsertTarget::Function(f) => vec![call(f, None)],
    };
    parts.extend(i.partition_by.as_ref().map(expr));
    match &i.columns {
        InsertColumns::All => {}
        InsertColumns::List(names) => parts.push(node("ExpressionList", names.iter().map(identifier).collect())),
        InsertColumns::Matchers(matchers) => parts.push(list(matchers)),
    }
    match &i.source {
        InsertSource::Query(q) => parts.push(union(q)),
        InsertSource::Infile { file, compression, .. } => {
            parts.push(texts(file));
            parts.extend(compression.as_deref().map(texts));
        }
        _ => {}
    }
    let of_query = matches!(&i.source, InsertSource::Query(q) if !q.settings().is_empty());
    if !i.settings.is_empty() || of_query {
        parts.push(leaf("Set"));
    }
    node("InsertQuery  ", parts)
}

fn created(attach: bool, name: &TableName) -> String {
    let verb = if attach { "AttachQuery" } else { "CreateQuery" };
    let database = name.database.as_ref().map(|d| format!("{} ", d.value)).unwrap_or_default();
    format!("{verb} {database}{}", name.name.value)
}

fn create_table(c: &CreateTable) -> Node {
    let mut parts = path(&c.name);
    parts.extend(c.elements.as_ref().map(columns_definition));
    let elements = c.elements.as_ref();
    let marked = elements.and_then(|e| e.columns.iter().find(|c| c.primary_key));
    let marked = marked.map(|c| Expr {
        kind: ExprKind::Identifier(vec![c.name.clone()]),
        alias: None,
        span: c.span,
        depth: 1,
        parenthesized: false,
    });
    parts.extend(storage_definition(&c.storage, elements.and_then(|e| e.primary_key.as_ref()).or(marked.as_ref())));
    let comment = c.comment.as_deref().map(texts);
    let last = match &c.source {
        CreateSource::Query { query, .. } => [comment, Some(union(query))],
        CreateSource::Function(f) => [Some(call(f, None)), comment],
        CreateSource::Table { .. } | CreateSource::None => [comment, None],
    };
    parts.extend(last.into_iter().flatten());
    node(created(c.attach, &c.name), parts)
}

fn create_view(c: &CreateView) -> Node {
    let mut parts = path(&c.name);
    parts.extend(c.sql_security.as_ref().map(|_| leaf("View SQL Security")));
    parts.extend(c.refresh.as_ref().map(|_| refresh()));
    parts.extend(c.elements.as_ref().map(columns_definition));
    if !c.column_names.is_empty() {
        parts.push(node("ExpressionList", c.column_names.iter().map(identifier).collect()));
    }
    parts.extend(c.comment.as_deref().map(texts));
    parts.push(union(&c.query));
    if c.materialized && (c.to.is_some() || c.storage != Storage::default()) {
        parts.push(node("ViewTargets", storage_definition(&c.storage, None).into_iter().collect()));
    }
    node(created(c.attach, &c.name), parts)
}

fn columns_definition(e: &TableElements) -> Node {
    let lists = [
        e.columns.iter().map(column).collect::<Vec<_>>(),
        e.indexes.iter().map(index).collect(),
        e.constraints.iter().map(constraint).collect(),
        e.projections.iter().map(projection).collect(),
    ];
    let filled = lists.into_iter().filter(|l| !l.is_empty()).map(|l| node("ExpressionList", l));
    node("Columns definition", filled.collect())
}

pub fn column(c: &ColumnDef) -> Node {
    let mut parts: Vec<Node> = c.data_type.iter().map(|t| ast_type::tree(&t.text)).collect();
    if let Some(default) = &c.default {
        parts.push(match &default.expr {
            Some(e) => expr(e),
            // A column that is written only by way of others has its type's default.
            None => {
                let ty = c.data_type.as_ref().map(|t| texts(t.text.as_bytes()));
                node("Function defaultValueOfTypeName", vec![node("ExpressionList", ty.into_iter().collect())])
            }
        });
    }
    parts.extend(c.comment.as_deref().map(texts));
    parts.extend(c.codec.as_ref().map(|codec| property("CODEC", codec)));
    if !c.settings.is_empty() {
        parts.push(leaf("Set"));
    }
    parts.extend(c.statistics.as_ref().map(|s| property("STATISTICS", s)));
    parts.extend(c.ttl.as_ref().map(expr));
    node(format!("ColumnDeclaration {}", c.name.value), parts)
}

pub fn index(i: &IndexDef) -> Node {
    let mut parts = vec![expr(&i.expr)];
    let kind = |t: &FunctionCall| {
        node(format!("Function {}", t.name), i.is_called.then(|| list(&t.args)).into_iter().collect())
    };
    parts.extend(i.index_type.as_ref().map(kind));
    node("Index", parts)
}

pub fn constraint(c: &ConstraintDef) -> Node {
    node("Constraint", vec![expr(&c.expr)])
}

pub fn projection(p: &ProjectionDef) -> Node {
    let mut parts = match &p.body {
        ProjectionBody::Query(q) => vec![projection_query(q)],
        ProjectionBody::Index { keys, kind } => vec![list(keys), engine(&kind.value, &[])],
    };
    if !p.settings.is_empty() {
        parts.push(leaf("Set"));
    }
    node("Projection", parts)
}

fn projection_query(q: &Select) -> Node {
    let mut parts = vec![list(&q.projection)];
    if let Some(GroupByKind::Keys(keys)) = q.group_by.as_ref().map(|g| &g.kind) {
        parts.push(list(keys));
    }
    if let Some(OrderBy::Items { items, .. }) = &q.order_by {
        parts.push(match items.as_slice() {
            [one] => expr(&one.expr),
            many => {
                let keys = node("ExpressionList", many.iter().map(|o| expr(&o.expr)).collect());
                node("Function tuple", vec![keys])
            }
        });
    }
    node("ProjectionSelectQuery", parts)
}

/// An engine or an index's type: without arguments it has no list of them.
fn engine(name: &str, args: &[Expr]) -> Node {
    let arguments = (!args.is_empty()).then(|| list(args));
    node(format!("Function {name}"), arguments.into_iter().collect())
}

fn storage_definition(s: &Storage, key: Option<&Expr>) -> Option<Node> {
    let mut parts = Vec::new();
    parts.extend(s.engine.as_ref().map(|e| engine(&e.name, e.args.as_deref().unwrap_or_default())));
    parts.extend([s.partition_by.as_ref(), s.primary_key.as_ref().or(key)].into_iter().flatten().map(expr));
    parts.extend(s.order_by.as_ref().map(|key| sorting_key(key, &s.descending)));
    parts.extend(s.sample_by.as_ref().map(expr));
    if !s.ttl.is_empty() {
        parts.push(ttl(&s.ttl));
    }
    if !s.settings.is_empty() {
        parts.push(leaf("Set"));
    }
    (!parts.is_empty()).then(|| node("Storage definition", parts))
}

fn sorting_key(key: &Expr, descending: &Descending) -> Node {
    let directed = |e: &Expr| node("StorageOrderByElement", vec![expr(e)]);
    match descending.directed_parts(key) {
        Some(parts) => node("Function tuple", vec![node("ExpressionList", parts.iter().map(directed).collect())]),
        None if descending.whole => directed(key),
        None => expr(key),
    }
}

pub fn ttl(elements: &[TtlElement]) -> Node {
    let element =
        |t: &TtlElement| node("TTLElement", std::iter::once(&t.expr).chain(t.filter.as_ref()).map(expr).collect());
    node("ExpressionList", elements.iter().map(element).collect())
}

fn drop(d: &DropStatement) -> Node {
    let query = match d.action {
        DropAction::Drop => "DropQuery",
        DropAction::Detach => "DetachQuery",
        DropAction::Truncate => "TruncateQuery",
    };
    match (d.kind, d.names.as_slice()) {
        (ObjectKind::Function, _) => leaf("DropFunctionQuery"),
        (ObjectKind::Database, [name]) => node(format!("{query} {} ", name.name.value), path(name)),
        (_, [name]) => named(query, name, "", Vec::new()),
        (_, names) => {
            let tables = names.iter().map(|n| table_kind(&TableExprKind::Table(n.clone()), None)).collect();
            node(format!("{query}  "), vec![node("ExpressionList", tables)])
        }
    }
}

fn show(s: &Show) -> Node {
    let from = |database: &Option<Ident>| node("ShowTables", database.iter().map(identifier).collect());
    match s {
        Show::Tables { from: database, .. } | Show::Dictionaries { from: database, .. } => from(database),
        Show::Databases(_) | Show::Settings { .. } | Show::Merges(_) | Show::Clusters(_) | Show::Cluster { .. } => {
            from(&None)
        }
        Show::Columns { .. } => leaf("ShowColumns"),
        Show::Indexes { .. } => leaf("ShowIndexes"),
        Show::Create { kind, name, .. } => about("ShowCreate", *kind, name),
        Show::Processlist => leaf("ShowProcesslistQuery"),
        Show::Setting { .. } => leaf("ShowSetting"),
        Show::Functions(_) => leaf("ShowFunctions"),
        Show::Engines => leaf("ShowEngineQuery"),
        Show::Grants { .. } => leaf("ShowGrantsQuery"),
        Show::Access { what, .. } => leaf(format!("SHOW {what} query")),
    }
}
