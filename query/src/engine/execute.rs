//! One statement from text to [`Execution`]: who does it, once it is admitted.

use super::admit::{Admitted, admit, has_database};
use super::again::Patient;
use super::caller::{Link, answer_of};
use super::setting_clauses::{PARAMETER, apply_settings, setting_text};
use super::{BlockSource, Done, Engine, Execution, InsertSink, Phase, QueryText, RowStream, Session, Settings, Shared};
use crate::bind::Binder;
use crate::ddl::table_settings::take_those_of_queries;
use crate::engine::Block;
use crate::exec::{QueryEnv, before_limit, known, run};
use crate::expr::CancelToken;
use crate::func::EvalContext;
use crate::plan::{Bound, Output};
use crate::sql::ast::{self, StatementKind};
use crate::sql::is_ping;
use async_trait::async_trait;
use olly_types::budget::Budget;
use olly_types::port::TenantCtx;
use olly_types::text::TextOptions;
use olly_types::{Code, Error, Result, TenantId, Type, UnixNanos, Value};
use std::cell::Cell;
use std::collections::HashMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// A finished block as a stream.
pub struct OneBlock(pub Option<Block>);

#[async_trait]
impl BlockSource for OneBlock {
    async fn next(&mut self) -> Result<Option<Block>> {
        Ok(self.0.take())
    }
}

/// What a statement's own part gives, before it is dressed for the protocol.
pub enum Outcome {
    Stream(Vec<Output>, Box<dyn BlockSource>),
    Block(Block),
    Insert(crate::insert::Pending),
    Done,
}

impl Engine {
    /// Runs one statement for a session. Rows are not computed before they are asked for; DDL and INSERT … SELECT are
    /// done when this returns. Everything heavy runs on [`Shared::runtime`].
    pub async fn execute(&self, session: &Arc<Session>, query: QueryText) -> Result<Execution> {
        let (shared, session) = (self.of(session.tenant.tenant), Arc::clone(session));
        // Waking a thread and being woken by it take longer than a ping. Settings could give it any work (`additional_result_filter`).
        if is_ping(&query.sql) && query.settings.is_empty() && session.settings().changed().next().is_none() {
            return execute(shared, session, query, &Link::default());
        }
        let runtime = shared.runtime.clone();
        answer_of(&runtime, query.cancel.clone(), move |caller| execute(shared, session, query, caller)).await
    }
}

/// Nanoseconds that a client has to read the rows which were found in time, where the deadline is no error: ClickHouse's
/// `http_send_timeout`.
const LAST_ROWS: i64 = 30_000_000_000;

fn execute(shared: Arc<Shared>, session: Arc<Session>, query: QueryText, caller: &Link) -> Result<Execution> {
    let Admitted { statement, settings, parameters, context, finish } = admit(&shared, &session, &query, caller)?;
    let (query_id, cancel, counters) = (Arc::clone(&context.query_id), context.cancel.clone(), query.counters);
    // EXPLAIN put before a query that is timed with FORMAT Null still tells its plan.
    let tells_plan = matches!(statement.kind, StatementKind::Explain(_))
        && settings.bool_or("ignore_format_null_for_explain", true)?;
    let ignored = |name: &str| tells_plan && name.eq_ignore_ascii_case("Null");
    let format = settings.output_format(statement.format.as_ref()).filter(|name| !ignored(name));
    let memory = Arc::clone(&context.memory);
    let mut env = QueryEnv::new(
        Arc::clone(&shared),
        Arc::clone(&session),
        settings.clone(),
        context,
        parameters,
        Arc::clone(&counters),
        memory,
    );
    env.scalars = query.scalars;
    env.port = query.client.port;
    let described = crate::insert::add_external(&mut env, query.external);
    let env = Arc::new(env);
    let outcome = described.and_then(|()| statement_outcome(&env, &statement, &query.sql, query.cut));
    let (header, source): (Vec<_>, Box<dyn BlockSource>) = match outcome {
        Ok(Outcome::Block(block)) => (block.header(), Box::new(OneBlock(Some(block)))),
        Ok(Outcome::Stream(outputs, source)) => (outputs.into_iter().map(|o| (o.name, o.ty)).collect(), source),
        Ok(Outcome::Done) => {
            let peak_memory = finish.memory.peak();
            finish.done(Ok(()));
            return Ok(Execution::Done(Done { query_id, counters, peak_memory, settings }));
        }
        Ok(Outcome::Insert(pending)) => {
            return Ok(Execution::Insert(InsertSink {
                query_id,
                columns: pending.columns,
                table: pending.table,
                format: settings.input_format().map(str::to_string).or(pending.format),
                inline: pending.inline,
                settings,
                counters,
                cancel,
                memory: Arc::clone(&finish.memory),
                env: Some(env),
                sink: pending.sink,
                finish: Some(finish),
            }));
        }
        Err(e) => {
            let e = counters.told(e);
            finish.refused(e.clone());
            return Err(e);
        }
    };
    let cancel = if settings.ends_quietly() { cancel.with_grace(LAST_ROWS) } else { cancel };
    Ok(Execution::Rows(RowStream {
        query_id,
        header,
        format,
        settings,
        counters,
        cancel,
        memory: Arc::clone(&finish.memory),
        source,
        finish: Some(finish),
    }))
}

/// The time zone that a query's settings ask for, and how they want texts of values.
pub(super) fn formats_of(shared: &Shared, settings: &Settings, now: UnixNanos) -> Result<(Arc<str>, Arc<TextOptions>)> {
    let zone = settings.get("session_timezone").filter(|z| !z.is_empty()).map(Arc::from);
    let time_zone = zone.unwrap_or_else(|| Arc::clone(&shared.facts.time_zone));
    let zone = olly_types::text::Zone::load(&time_zone)?;
    let formats = Arc::new(settings.text_options(zone, now.0.div_euclid(1_000_000_000))?);
    Ok((time_zone, formats))
}

/// What functions may look at, of a query without settings, a name and limits of its own.
pub(super) fn context_of(shared: &Shared, session: &Session, now: UnixNanos) -> EvalContext {
    EvalContext {
        time_zone: Arc::clone(&shared.facts.time_zone),
        now,
        began: now,
        clock: Some(Arc::clone(&shared.clock)),
        seed: rand::random(),
        database: session.database(),
        user: Arc::clone(&session.tenant.user),
        query_id: "".into(),
        initial_query_id: "".into(),
        host_name: Arc::clone(&shared.facts.host_name),
        version: shared.facts.version,
        client: Arc::default(),
        server: Arc::new(shared.facts.of_tenant(session.tenant.tenant)),
        uptime: shared.clock.uptime(),
        cancel: CancelToken::default(),
        any_time_notation: false,
        formats: Arc::default(),
        writers: shared.system.writers(),
        modes: crate::func::Modes::default(),
        rows: Arc::default(),
        regexes: Arc::default(),
        tags: Arc::default(),
        memory: Arc::clone(&shared.budget),
    }
}

/// Surroundings for what the server asks itself in a tenant's name: materialized views over OTLP's rows, folding and TTL merges.
pub fn server_env(
    shared: &Arc<Shared>,
    tenant: TenantId,
    settings: Settings,
    memory: Arc<Budget>,
) -> Result<Arc<QueryEnv>> {
    let session = Arc::new(Session::new(TenantCtx { tenant, user: "default".into() }, ""));
    let now = shared.clock.now();
    let (time_zone, formats) = formats_of(shared, &settings, now)?;
    let context = EvalContext { time_zone, formats, memory: Arc::clone(&memory), ..context_of(shared, &session, now) };
    let shared = Arc::clone(shared);
    Ok(Arc::new(QueryEnv::new(shared, session, settings, context, HashMap::new(), Arc::default(), memory)))
}

pub(crate) fn readonly(env: &QueryEnv, what: &str) -> Result<()> {
    if env.settings.u64_or("readonly", 0)? != 0 {
        return Err(Error::new(Code::Readonly, format!("Cannot execute {what} in readonly mode")));
    }
    Ok(())
}

pub(super) fn statement_outcome(
    env: &Arc<QueryEnv>,
    statement: &ast::Statement,
    sql: &[u8],
    cut: bool,
) -> Result<Outcome> {
    if statement.outfile.is_some() && !env.context.client.is_native() {
        return Err(Error::unsupported("INTO OUTFILE other than by clickhouse-client, which writes the file,"));
    }
    let mut given = crate::bind::with_parameters(env, &statement.kind, sql)?;
    given.iter_mut().for_each(take_those_of_queries);
    match &given.as_ref().unwrap_or(statement).kind {
        StatementKind::Query(q) => {
            let (header, source) = Patient::new(env, sql, select(env, q))?;
            Ok(Outcome::Stream(header, Box::new(source)))
        }
        StatementKind::Insert(i) => crate::insert::statement(env, i, sql, cut),
        StatementKind::Explain(e) => super::explain::explain(env, e),
        StatementKind::Parallel(all) => super::parallel::run(env, all, sql),
        StatementKind::Use { database } => {
            let name = &database.value;
            if !has_database(&env.shared, name) {
                return Err(crate::bind::table::unknown_table(env, name, ""));
            }
            env.session.set(|s| s.reset("database"), Vec::new(), &env.shared.sessions)?;
            env.session.set_database(name);
            Ok(Outcome::Done)
        }
        StatementKind::Set { changes } => {
            let (own, changes): (Vec<_>, Vec<_>) = changes.iter().cloned().partition(|c| c.name.starts_with(PARAMETER));
            let apply = |s: &mut Settings| apply_settings(s, &changes, &env.parameters);
            // A request may be held to less than its session.
            env.settings.clone().change(apply)?;
            let mut pairs = Vec::new();
            for change in own {
                match (change.name.strip_prefix(PARAMETER), &change.value) {
                    (None | Some(""), _) => {
                        return Err(Error::new(Code::BadArguments, "Parameter name cannot be empty."));
                    }
                    (Some(name), ast::SettingValue::Literal(ast::Literal::String(text))) => {
                        pairs.push((name.to_string(), olly_types::text::parameter_text(text.clone())));
                    }
                    (Some(name), ast::SettingValue::Literal(l)) => pairs.push((name.to_string(), setting_text(l))),
                    _ => return Err(Error::unsupported(format!("setting {} to no literal", change.name))),
                }
            }
            env.session.set(|s| s.change(apply), pairs, &env.shared.sessions)?;
            Ok(Outcome::Done)
        }
        other => crate::ddl::statement(env, other, |what| {
            if crate::ddl::is_of_session(env, other)? {
                return Ok(());
            }
            readonly(env, what)?;
            if !env.settings.bool_or("allow_ddl", true)? {
                let text = "Cannot execute query. DDL queries are prohibited for the user (setting allow_ddl = 0)";
                return Err(Error::new(Code::QueryIsProhibited, text));
            }
            Ok(())
        }),
    }
}

/// Binds a query with the means to run its subqueries.
pub fn with_binder<T>(env: &Arc<QueryEnv>, f: impl FnOnce(&Binder<'_>) -> Result<T>) -> Result<T> {
    let (began, ran) = (Instant::now(), Cell::new(Duration::ZERO));
    let run = |bound: Bound, take: crate::bind::Take<'_>| {
        let began = Instant::now();
        let fed = run::feed(env, bound, take);
        ran.set(ran.get() + began.elapsed());
        fed
    };
    let bound = f(&Binder::new(env, Some(&run)));
    env.counters.spend(Phase::Bind, began.elapsed().saturating_sub(ran.get()));
    bound
}

/// A SELECT as a running stream.
pub(super) fn select(env: &Arc<QueryEnv>, q: &ast::Query) -> Result<(Vec<Output>, run::StreamSource)> {
    let bound = with_binder(env, |binder| binder.answer(q))?;
    let totals = bound.totals.clone();
    super::cached::cacheable(env, q)?;
    if let Some(source) = known::stream(env, &bound)? {
        return Ok((bound.columns, source.answer(totals)?));
    }
    let (header, source) = stream(env, bound)?;
    Ok((header, source.answer(totals)?))
}

/// A bound query as a running stream.
pub fn stream(env: &Arc<QueryEnv>, mut bound: Bound) -> Result<(Vec<Output>, run::StreamSource)> {
    let header = bound.columns.clone();
    let planned = run::Planned::new(env, &mut bound)?;
    let limit = before_limit::BeforeLimit::of(env, &bound.plan);
    drop(bound);
    Ok((header.clone(), planned.start(header, limit)?))
}

/// A block of String columns.
pub fn text_block(names: &[&str], rows: &[Vec<String>]) -> Result<Block> {
    let columns: Vec<(&str, Type)> = names.iter().map(|name| (*name, Type::String)).collect();
    let rows: Vec<Vec<Value>> = rows.iter().map(|row| row.iter().map(|v| Value::bytes(v.as_str())).collect()).collect();
    value_block(&columns, &rows)
}

/// A block of rows of values; where a row is short, of defaults.
pub fn value_block(header: &[(&str, Type)], rows: &[Vec<Value>]) -> Result<Block> {
    let mut columns = Vec::with_capacity(header.len());
    for (i, (name, ty)) in header.iter().enumerate() {
        let value = |row: &Vec<Value>| row.get(i).cloned().unwrap_or_else(|| Value::default_of(ty));
        let values: Vec<Value> = rows.iter().map(value).collect();
        columns.push((name.to_string(), ty.clone(), olly_types::value::array_of(&values, ty)?));
    }
    Ok(Block { columns, rows: rows.len() })
}
