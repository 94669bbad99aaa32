//! KILL QUERY, KILL MUTATION: the condition is looked at for each that the tenant sees.

use crate::bind::Binder;
use crate::engine::ProcessInfo;
use crate::engine::execute::{Outcome, readonly, text_block, with_binder};
use crate::exec::{QueryEnv, run};
use crate::expr::metered::value_at;
use crate::expr::{LOOK, eval};
use crate::func::Column;
use crate::sql::ast::{Expr, Kill, KillKind};
use crate::sql::display::format_expr;
use crate::sql::{ParseOptions, without_secrets};
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};
use std::rc::Rc;
use std::sync::Arc;

pub fn kill(env: &Arc<QueryEnv>, k: &Kill) -> Result<Outcome> {
    super::columns::refuse(k.on_cluster.is_some(), "KILL … ON CLUSTER")?;
    match k.kind {
        KillKind::Query => {}
        KillKind::Mutation => return mutations(env, k),
        _ => return Err(Error::unsupported(format!("KILL {:?}", k.kind).to_uppercase())),
    }
    let tenant = env.session.tenant.tenant;
    let running: Vec<_> =
        env.shared.processes.list(tenant).into_iter().filter(|p| p.record.query_id != env.context.query_id).collect();
    let meant = meant(env, &k.filter, &running)?;
    let own_only = readonly(env, "KILL query").is_err();
    let (mut rows, mut denied) = (Vec::new(), false);
    for ProcessInfo { record: p, .. } in meant {
        if own_only && p.user != env.session.tenant.user {
            denied = true;
            continue;
        }
        if !k.test {
            env.shared.processes.kill(tenant, &p.query_id);
        }
        let status = match (k.test, k.sync) {
            (true, _) => "unknown_status",
            (false, true) => "finished",
            (false, false) => "waiting",
        };
        rows.push(vec![status.to_string(), p.query_id.to_string(), p.user.to_string(), without_secrets(&p.query)]);
    }
    if denied && rows.is_empty() {
        return Err(Error::new(Code::AccessDenied, "Not allowed to kill a query of another user in readonly mode"));
    }
    // Who asks for SYNC is answered when they have ended.
    while k.sync && !k.test && !ended(env, &rows) {
        env.cancel.check()?;
        env.shared.runtime.clone().block_on(tokio::time::sleep(LOOK));
    }
    let header = ["kill_status", "query_id", "user", "query"];
    Ok(if rows.is_empty() { Outcome::Done } else { Outcome::Block(text_block(&header, &rows)?) })
}

/// Those of the queries that meet a condition. The usual ones need no plan, so that they are answered however busy the server is.
fn meant<'p>(env: &Arc<QueryEnv>, filter: &Expr, running: &'p [ProcessInfo]) -> Result<Vec<&'p ProcessInfo>> {
    let columns: Vec<(String, Type)> = [
        ("query_id", Type::String),
        ("user", Type::String),
        ("query", Type::String),
        ("current_database", Type::String),
        ("initial_query_id", Type::String),
        ("initial_user", Type::String),
        ("elapsed", Type::Float64),
    ]
    .into_iter()
    .map(|(n, t)| (n.to_string(), t))
    .collect();
    let Ok(condition) = Binder::new(env, None).standalone(filter, &columns) else {
        let ids = texts(env, "query_id", "processes", filter)?;
        return Ok(running.iter().filter(|p| ids.iter().flatten().any(|id| **id == *p.record.query_id)).collect());
    };
    let uptime = env.shared.clock.uptime();
    let mut found = Vec::new();
    for process in running {
        let p = &process.record;
        let values = [
            Value::bytes(p.query_id.as_bytes()),
            Value::bytes(p.user.as_bytes()),
            Value::bytes(without_secrets(&p.query).as_bytes()),
            Value::bytes(p.database.as_bytes()),
            Value::bytes(p.query_id.as_bytes()),
            Value::bytes(p.user.as_bytes()),
            Value::Float((uptime - process.uptime) as f64 / 1e9),
        ];
        let mut arrays = Vec::new();
        for (v, (_, t)) in values.iter().zip(&columns) {
            arrays.push(Column::Array(array_of(std::slice::from_ref(v), t)?));
        }
        let answer = match eval(&condition, &arrays, 1, &env.context)? {
            Column::Array(a) | Column::Const(a) => a,
            Column::Lambda(_) => return Err(Error::new(Code::IllegalTypeOfArgument, "the condition is a lambda")),
        };
        if crate::func::meeting(&answer)?.value(0) {
            found.push(process);
        }
    }
    Ok(found)
}

/// Whether none of the queries that were killed runs any more; their ids are in the second column.
fn ended(env: &QueryEnv, killed: &[Vec<String>]) -> bool {
    let running = env.shared.processes.list(env.session.tenant.tenant);
    !running.iter().any(|p| killed.iter().filter_map(|row| row.get(1)).any(|id| **id == *p.record.query_id))
}

/// Columns of texts of those rows of a table of `system` that meet a condition.
fn texts(env: &Arc<QueryEnv>, columns: &str, table: &str, filter: &Expr) -> Result<Vec<Vec<String>>> {
    let text = format!("SELECT {columns} FROM system.{table} WHERE {}", format_expr(filter));
    let bound =
        with_binder(env, |b| b.query(&crate::bind::view_query_with(&text, ParseOptions::restated())?, &Rc::default()))?;
    let mut rows: Vec<Vec<String>> = Vec::new();
    run::feed(env, bound, &mut |batch| {
        for i in 0..batch.num_rows() {
            let value = |column| -> Result<String> {
                let value = value_at(column, i, &Type::String)?;
                Ok(String::from_utf8_lossy(value.as_bytes().unwrap_or_default()).into_owned())
            };
            rows.push(batch.columns().iter().map(value).collect::<Result<_>>()?);
        }
        Ok(true)
    })?;
    Ok(rows)
}

/// Takes mutations off the list; one that runs ends with its query, if the log has not heard of it yet.
fn mutations(env: &Arc<QueryEnv>, k: &Kill) -> Result<Outcome> {
    let names = ["database", "table", "mutation_id", "command"];
    let mut rows = texts(env, &names.join(", "), "mutations", &k.filter)?;
    // It takes the right to make one.
    let may = readonly(env, "KILL query").is_ok() && env.settings.bool_or("allow_ddl", true)?;
    if !k.test && !rows.is_empty() && !may {
        let text = "Not allowed to kill mutation in readonly mode, or under allow_ddl = 0";
        return Err(Error::new(Code::AccessDenied, text));
    }
    let tenant = env.session.tenant.tenant;
    for row in &mut rows {
        let name = |column: usize| row.get(column).map(String::as_str).unwrap_or_default();
        let status = match env.shared.catalog.table(name(0), name(1)) {
            _ if k.test => "unknown_status",
            Some(table) => match env.shared.mutations.remove(tenant, table.id, name(2)) {
                Some(running) if running.finished.is_none() => {
                    // Its later commands end in any case.
                    env.shared.processes.kill(running.tenant, &running.query_id);
                    if running.is_told { "cant_cancel" } else { "waiting" }
                }
                Some(_) => "waiting",
                None => "finished",
            },
            None => "finished",
        };
        row.insert(0, status.to_string());
    }
    let header = ["kill_status"].into_iter().chain(names).collect::<Vec<_>>();
    Ok(if rows.is_empty() { Outcome::Done } else { Outcome::Block(text_block(&header, &rows)?) })
}
