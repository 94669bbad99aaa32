//! What TTLs do to the rows that are there, in ClickHouse's order: rows go, rows are grouped, values become defaults.
//!
//! Invariant: each step goes by the TTL that the table has when it reads the rows, and is complete without the next.

use super::alter_column::to_clear;
use super::changes::Changes;
use super::keys::is_drawn_anew;
use super::mutate::{Meant, all_meant, changeable, rewrite_settled, settled, snapshot_of_step};
use super::older_rows::{exposed, is_young_time};
use super::optimize::{fold, stays};
use super::readers::is_among;
use super::ttl::{self, Occasion};
use crate::bind::Binder;
use crate::bind::changed::{AsRead, Placed, Readers, made_of};
use crate::bind::expiry::{Hidden, TtlView};
use crate::engine::execute::with_binder;
use crate::exec::runs::Runs;
use crate::exec::{QueryEnv, run};
use crate::expr::of_ttl;
use crate::sql::ast::AlterCommand;
use olly_types::port::{Merges, Settled};
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::{ColumnId, Error, Result};
use std::sync::Arc;

/// One pass over the rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Step<'c> {
    /// Rows go that were written under the n-th of the TTLs that the table has had.
    Delete(usize),
    /// The n-th GROUP BY.
    Group(usize),
    /// Columns store what they are read as.
    Values,
    /// Rows that are older than these columns store them, which they compute of one that expires. Their ALTER does that, unless it is
    /// killed or they come behind it. As in a merge of ClickHouse's they compute it of what they store, expired or not: so it is
    /// never too late while [`Step::Values`] has not been.
    Older(&'c [ColumnId]),
}

/// The TTLs of a table at work.
pub(super) struct Expiry<'a> {
    /// With the server's settings.
    pub env: &'a Arc<QueryEnv>,
    /// As it was at the beginning.
    pub table: &'a TableSchema,
    pub occasion: Occasion,
    /// See [`TtlView::arrived_by`].
    pub arrived_by: Option<u64>,
}

/// Does all that the TTLs of a table mean for its rows now.
pub(super) fn expire(env: &Arc<QueryEnv>, table: &TableSchema, meant: &Meant, occasion: Occasion) -> Result<()> {
    let env = &Arc::new(env.as_of_server()?);
    let expiry = Expiry { env, table, occasion, arrived_by: None };
    for step in expiry.steps()? {
        settled(env, table, |settled| {
            if let Step::Group(_) = step {
                if !expiry.has_rows(step, meant)? {
                    return Ok(true);
                }
                // A row that is replaced counts in no group.
                if table.fold.is_some() && fold(env, table, meant, None, None)?.is_none() {
                    return Ok(false);
                }
            }
            expiry.take(step, meant, Some(settled))
        })
        .map_err(|e| expiry.named(e, meant))?;
    }
    Ok(())
}

/// Behind an ALTER that has updated or cleared a column which a TTL reads, as in ClickHouse: what a TTL merge would do later is done at once.
/// The statement has succeeded, whatever becomes of this.
pub(super) fn behind_updates(env: &Arc<QueryEnv>, table: &Arc<TableSchema>, commands: &[&AlterCommand]) {
    let Ok(table) = &changeable(env, table) else { return };
    // Of a table that folds rows the one that has expired may hide an earlier one.
    let waits = table.fold.is_some() || table.is_on("ttl_only_drop_parts") || !table.expires_by_itself();
    if waits || env.shared.proposer.are_stopped(table.id, Merges::OfTtl) {
        return;
    }
    let read: Vec<String> = ttl::all(table).into_iter().flat_map(ttl::names).collect();
    let behind = |command: &&AlterCommand| {
        let (assigned, partition): (Vec<ColumnId>, _) = match command {
            AlterCommand::Update { assignments, partition, .. } => (
                assignments.iter().filter_map(|(name, _)| Some(table.column_named(&name.value)?.id)).collect(),
                partition,
            ),
            AlterCommand::ClearColumn { column, partition, .. } => {
                (to_clear(table, true, &column.value)?.iter().map(|(_, c)| c.id).collect(), partition)
            }
            _ => return Ok(()),
        };
        let made = made_of(table, assigned.iter().copied());
        if !assigned.iter().filter_map(|id| table.column(*id)).chain(made).any(|c| is_among(&table.columns, &read, c)) {
            return Ok(());
        }
        all_meant(env, table, partition)?.iter().try_for_each(|meant| expire(env, table, meant, Occasion::Merge))
    };
    if let Err(error) = commands.iter().try_for_each(behind) {
        tracing::warn!(%error, table = %table.table_ref(), "rows that an UPDATE has made expire stay until a TTL merge");
    }
}

impl Expiry<'_> {
    pub fn steps(&self) -> Result<Vec<Step<'static>>> {
        let deletes = (0..ttl::over(self.env, self.table, self.occasion)?.len()).map(Step::Delete);
        let groups = (0..ttl::groupings(self.env, self.table, self.occasion)?.len()).map(Step::Group);
        let values = (!self.columns(self.table).is_empty()).then_some(Step::Values);
        Ok(deletes.chain(groups).chain(values).collect())
    }

    /// Whether a step would change anything. The parts need not be settled.
    pub fn has_rows(&self, step: Step<'_>, meant: &Meant) -> Result<bool> {
        let now = self.env.renewed(self.table.id)?;
        let Some(Placed { mut bound, .. }) = meant.bind(self.env, |b| self.rows(b, &now, step, meant))? else {
            return Ok(false);
        };
        bound.columns.truncate(1);
        let mut is_empty = true;
        run::feed(self.env, bound, &mut |batch| {
            is_empty = batch.num_rows() == 0;
            Ok(is_empty)
        })?;
        self.env.renew();
        Ok(!is_empty)
    }

    /// Computes the rows of a step, and changes nothing.
    pub fn rehearse(&self, step: Step<'_>, meant: &Meant) -> Result<()> {
        let now = self.env.renewed(self.table.id)?;
        let placed = meant.bind(self.env, |b| self.rows(b, &now, step, meant))?;
        placed.map_or(Ok(()), |placed| run::feed(self.env, placed.bound, &mut |_| Ok(true)))
    }

    /// The error of a step as that of the TTL which fails for these rows, if one does. A function does not tell where it is called, so
    /// each is computed by itself.
    pub fn named(&self, e: Error, meant: &Meant) -> Error {
        if e.is_cut_short() {
            return e;
        }
        self.env.renew();
        let bound = meant.bind(self.env, |b| b.computing_ttls(self.table, &meant.values));
        let computed = bound.and_then(|bound| run::feed(self.env, bound, &mut |_| Ok(true)));
        self.env.renew();
        computed.err().filter(|own| !own.is_cut_short()).unwrap_or(e)
    }

    /// Takes a step in parts that the caller has settled; `last`: for no later one. False: one was dropped meanwhile.
    pub fn take(&self, step: Step<'_>, meant: &Meant, last: Option<&dyn Settled>) -> Result<bool> {
        match step {
            Step::Group(nth) => self.group(nth, meant, last).map_err(|e| of_ttl(e, &self.table.ttl_text)),
            _ => rewrite_settled(self.env, self.table, meant, last, |b, now| self.rows(b, now, step, meant)),
        }
    }

    /// The rows for whose sake a step is taken.
    fn rows(&self, b: &Binder<'_>, now: &TableSchema, step: Step<'_>, meant: &Meant) -> Result<Option<Placed>> {
        b.ttl_view.set(self.view(step));
        let found = match step {
            Step::Delete(nth) => {
                ttl::over(self.env, now, self.occasion_for(now))?.into_iter().nth(nth).map(|(mut values, gone)| {
                    values.extend(meant.values.iter().cloned());
                    b.changed(now, &values, &gone, &[], Readers::Follow)
                })
            }
            Step::Group(nth) => {
                let groupings = ttl::groupings(self.env, now, self.occasion_for(now))?;
                groupings.get(nth).map(|by| b.to_be_grouped(now, &meant.values, by))
            }
            Step::Older(ids) => {
                let ids: Vec<ColumnId> = exposed(now).into_iter().filter(|id| ids.contains(id)).collect();
                (!ids.is_empty()).then(|| b.as_read(now, &meant.values, &ids, AsRead::Computed))
            }
            Step::Values => {
                let which = if self.occasion == Occasion::Merge { AsRead::Stale } else { AsRead::Computed };
                Some(self.columns(now))
                    .filter(|ids| !ids.is_empty())
                    .map(|ids| b.as_read(now, &meant.values, &ids, which))
            }
        };
        found.transpose()
    }

    /// All expired rows go, and those of their groups come with the same command.
    fn group(&self, nth: usize, meant: &Meant, last: Option<&dyn Settled>) -> Result<bool> {
        let env = self.env;
        env.renew();
        let mut changes = Changes::new(env, self.table, meant.by_id.as_ref())?;
        let now = snapshot_of_step(env, self.table, last)?;
        let Some(by) = ttl::groupings(env, &now, self.occasion_for(&now))?.into_iter().nth(nth) else {
            return Ok(true);
        };
        let (Placed { schema, bound, stored }, plan) = with_binder(env, |b| {
            b.ttl_view.set(self.view(Step::Group(nth)));
            b.grouped_by_ttl(&now, &meant.values, &by)
        })?;
        changes.bring(env, &schema, &stored);
        let mut runs = Runs::new(env, &plan);
        run::feed(env, bound, &mut |batch| {
            let (expired, groups) = runs.push(&batch)?;
            changes.add(&expired.project(&[0]).map_err(crate::expr::internal)?)?;
            groups.map_or(Ok(()), |groups| stays(&mut changes, &groups)).map(|()| true)
        })?;
        runs.finish()?.map_or(Ok(()), |rest| stays(&mut changes, &rest))?;
        changes.propose(env, &schema, &stored, true)
    }

    fn view(&self, step: Step<'_>) -> TtlView {
        let hidden = match (step, self.occasion) {
            (Step::Values, Occasion::Merge) => Hidden::TrulyExpired,
            (Step::Values, _) => Hidden::Expired,
            (Step::Group(_), _) => Hidden::InDefaults,
            (Step::Delete(_) | Step::Older(_), _) => Hidden::None,
        };
        TtlView { hidden, arrived_by: self.arrived_by, is_strict: true }
    }

    /// MATERIALIZE TTL does not mean a TTL that has come since it began, and was not to be applied.
    fn occasion_for(&self, now: &TableSchema) -> Occasion {
        match self.occasion {
            Occasion::Materialize if now.earlier_ttls != self.table.earlier_ttls => Occasion::Optimize,
            occasion => occasion,
        }
    }

    /// Those of [`Step::Values`].
    fn columns(&self, table: &TableSchema) -> Vec<ColumnId> {
        let read: Vec<String> = ttl::all(table).into_iter().flat_map(ttl::names).collect();
        let is_meant = |c: &&ColumnDef| match self.occasion {
            // What `now()` gave would be stale again at once.
            Occasion::Merge => {
                c.ttl.is_some() && !c.default.as_deref().is_some_and(|text| is_drawn_anew(self.env, text))
            }
            // What a TTL reads is stored, or a later default would move it.
            _ => c.ttl.is_some() || is_young_time(table, c) || table.is_young(c) && is_among(&table.columns, &read, c),
        };
        table.declared_stored().filter(is_meant).map(|c| c.id).collect()
    }
}
