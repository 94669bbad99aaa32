//! Random logs of all commands. A shard whose jobs lag, and that is started again and again while an idle table holds the log back,
//! has the parts and rows of one that did each job at once and never stopped.

use crate::common::*;
use crate::faults::{env, moved, rewrite, rows, staged};
use olly_env::Rng;
use olly_env::rng::seeded;
use olly_env::sim::{CrashPolicy, SimDisk};
use olly_storage::check::check_group;
use olly_storage::shard::{Lane, Shard};
use olly_types::command::{Aside, Command, Entry, Rewrite, Staging};
use olly_types::{GroupId, LogIndex, PartId, SchemaVersion, TableId, TableSchema};
use rand::RngExt as _;
use std::sync::Arc;

const SEEDS: u64 = 60;
/// Starts of the shard for each seed, and the entries that come between two of them.
const LIVES: usize = 12;
const ENTRIES: usize = 10;

/// A log that grows. Its commands name the parts of `steady`, which has carried out all that came before.
struct Script {
    rng: Rng,
    log: Vec<Entry>,
    steady: Arc<Shard>,
    idle: Arc<TableSchema>,
    /// In their first versions, which all rows are sent in.
    tables: [Arc<TableSchema>; 2],
}

impl Script {
    fn new(seed: u64) -> Script {
        let steady = open(&env(&SimDisk::new()));
        let (idle, tables) = (logs(1), [logs(2), logs(3)]);
        let mut first: Vec<Command> = tables.iter().chain([&idle]).cloned().map(Command::RegisterSchema).collect();
        first.push(write(&idle, None, &rows(0..1)));
        let mut script = Script { rng: seeded(seed), log: Vec::new(), steady, idle, tables };
        first.into_iter().for_each(|command| script.push(command));
        script
    }

    fn push(&mut self, command: Command) {
        let index = self.log.len() as u64;
        let next = entry(0, index, command);
        self.steady.apply(at(index), &next).unwrap();
        run_all(&self.steady);
        self.log.push(next);
    }

    fn grow(&mut self) {
        let end = self.log.len() + ENTRIES;
        while self.log.len() < end {
            if let Some(command) = self.draw() {
                self.push(command);
            }
        }
    }

    fn pick<T: Clone>(&mut self, all: &[T]) -> Option<T> {
        all.get(self.rng.random_range(0..all.len().max(1))).cloned()
    }

    /// The parts that a table has under a label; 0: those that are detached.
    fn under(&self, table: TableId, label: u128) -> Vec<PartId> {
        let own = self.steady.aside().into_iter().filter(|(own, part)| *own == label && part.table == table);
        own.map(|(_, part)| part.id).collect()
    }

    /// A label that something waits under.
    fn label(&mut self, table: TableId) -> Option<u128> {
        let own = self.steady.aside().into_iter().filter(|(label, part)| *label != 0 && part.table == table);
        let labels: Vec<u128> = own.map(|(label, _)| label).collect();
        self.pick(&labels)
    }

    /// None: there is nothing that the command which was drawn could name.
    fn draw(&mut self) -> Option<Command> {
        let index = self.log.len() as u64;
        let side = self.rng.random_range(0..2usize);
        let (own, other) = (Arc::clone(&self.tables[side]), Arc::clone(&self.tables[1 - side]));
        let table = own.id;
        // Of two partitions now and then.
        let mut new = rows(3 * index..3 * index + 3);
        new.extend(self.rng.random_bool(0.3).then(|| log_row(5000 + index)));
        let live: Vec<_> = self.steady.parts().into_iter().filter(|p| p.table == table).collect();
        let part = self.pick(&live);
        let set = |parts: Vec<PartId>, aside| (!parts.is_empty()).then_some(Command::SetAside { table, parts, aside });
        Some(match self.rng.random_range(0..100u32) {
            0..12 => write(&own, Some(u128::from(self.rng.random_range(0..12u32))), &new),
            12..22 => Command::Flush { table },
            22..29 => {
                let partition = part?.partition;
                let parts: Vec<PartId> = live.iter().filter(|p| p.partition == partition).map(|p| p.id).collect();
                Command::Merge { table, parts: parts.get(..2)?.to_vec() }
            }
            29..31 => Command::DropParts { table, parts: vec![part?.id] },
            31..36 => Command::Rewrite(rewrite(&own, part?.id, &[0], &new)),
            36..45 => staged(&own, Staging::Under(u128::from(index)), &new),
            45..48 => staged(&own, Staging::Under(self.label(table)?), &new),
            48..52 => staged(&own, Staging::Claim(self.label(table)?), &[]),
            52..56 => {
                let staging = Staging::Claim(self.label(table)?);
                Command::Rewrite(Rewrite { staging, ..rewrite(&own, part?.id, &[0], &new) })
            }
            56..64 => moved(&own, part?.id, &other, self.label(other.id)?),
            64..66 => {
                let label = self.label(table)?;
                set(self.under(table, label), Aside::Drop)?
            }
            66..68 => Command::SetAside { table, parts: Vec::new(), aside: Aside::Forget },
            68..75 => set(vec![part?.id], Aside::Detach)?,
            75..80 => set(self.under(table, 0), Aside::Attach)?,
            80 => set(self.under(table, 0), Aside::Drop)?,
            // Too late: the part is not set aside, or not any more.
            81..84 => set(vec![part?.id], Aside::Drop)?,
            // An earlier command once more, which mostly finds its parts gone. Nobody stages under a label that is spent.
            84..91 => {
                let earlier = &self.log[self.rng.random_range(0..self.log.len())].command;
                if matches!(earlier, Command::Rewrite(Rewrite { staging: Staging::Under(_), .. })) {
                    return None;
                }
                earlier.clone()
            }
            91 => Command::ForgetIds { table, partition: part.map(|p| p.partition) },
            92..94 => {
                let mut next = TableSchema::clone(self.steady.tables().iter().find(|t| t.id == table)?);
                next.version = SchemaVersion(next.version.0 + 1);
                next.columns.push(column(100 + next.version.0, &format!("c{index}"), "Nullable(UInt8)"));
                Command::RegisterSchema(Arc::new(next))
            }
            94..96 => Command::Truncate(table),
            96 => {
                self.push(Command::DropTable(table));
                self.tables[side] = logs(index as u32);
                Command::RegisterSchema(Arc::clone(&self.tables[side]))
            }
            // The log is let go, and held back again.
            97 => Command::Flush { table: self.idle.id },
            _ => write(&self.idle, None, &new),
        })
    }
}

/// The parts, those that are set aside, and the rows of each table.
fn held(shard: &Shard) -> (Vec<(PartId, u64)>, Vec<(u128, PartId, u64)>, Vec<Vec<String>>) {
    (
        shard.parts().iter().map(|p| (p.id, p.rows)).collect(),
        shard.aside().iter().map(|(label, p)| (*label, p.id, p.rows)).collect(),
        shard.tables().iter().map(|t| ordered(read(shard, 0, t))).collect(),
    )
}

#[test]
fn a_log_that_is_replayed_again_and_again_changes_nothing() {
    let mut replayed = 0;
    for seed in 0..SEEDS {
        let (mut script, mut disk) = (Script::new(seed), SimDisk::new());
        for life in 1..=LIVES {
            let known = script.log.len();
            script.grow();
            let Script { rng, log, steady, .. } = &mut script;
            let shard = open(&env(&disk));
            let from = shard.applied().map_or(0, |p| p.index.0 as usize + 1);
            replayed += known - from;
            // A life ends with its jobs done, with some left, or before it has come to the end of the log.
            let whole = life == LIVES || rng.random_bool(0.4);
            let end = if whole || rng.random_bool(0.7) { log.len() } else { rng.random_range(from..log.len()) };
            let pace = rng.random_range(0.05..0.8f64);
            for (i, e) in log.iter().enumerate().take(end).skip(from) {
                shard.apply(at(i as u64), e).unwrap_or_else(|e| panic!("seed {seed}, entry {i}: {e}"));
                while rng.random_bool(pace) {
                    let lane = if rng.random_bool(0.5) { Lane::Flush } else { Lane::Merge };
                    shard.run_job(lane).unwrap_or_else(|e| panic!("seed {seed}, entry {i}: {e}"));
                }
            }
            if whole {
                run_all(&shard);
                assert_eq!(held(&shard), held(steady), "seed {seed}, life {life}");
            }
            drop(shard);
            disk = disk.after_crash(CrashPolicy::Sampled, rng.random_range(0..u64::MAX));
        }
        assert_eq!(check_group(&env(&disk), "groups/1").findings, [], "seed {seed}");
    }
    assert!(replayed > SEEDS as usize * LIVES * ENTRIES, "{replayed} entries were replayed");
}

#[test]
fn jobs_that_a_newer_schema_overtook_keep_their_own_in_a_replay() {
    let table = logs(1);
    let mut newer = TableSchema::clone(&table);
    newer.version = SchemaVersion(newer.version.0 + 1);
    newer.columns.pop();
    let part = |index| PartId { group: GroupId(1), index: LogIndex(index), ordinal: 0 };
    let commands = [
        Command::RegisterSchema(Arc::clone(&table)),
        write(&table, None, &rows(0..10)),
        Command::Flush { table: table.id },
        write(&table, None, &rows(10..20)),
        Command::Flush { table: table.id },
        // The jobs of those that follow wait.
        Command::Rewrite(rewrite(&table, part(2), &[0], &rows(20..30))),
        Command::Merge { table: table.id, parts: vec![part(4), part(5)] },
        write(&table, None, &rows(30..40)),
        Command::Flush { table: table.id },
        Command::RegisterSchema(Arc::new(newer)),
    ];
    let log: Vec<Entry> = (0..).zip(commands).map(|(i, c)| entry(0, i, c)).collect();
    let after = |lives: usize| {
        let disk = SimDisk::new();
        let live = || {
            let shard = open(&env(&disk));
            let from = shard.applied().map_or(0, |p| p.index.0 as usize + 1);
            for (i, e) in log.iter().enumerate().skip(from) {
                shard.apply(at(i as u64), e).unwrap();
                if i < 5 {
                    run_all(&shard);
                }
            }
            shard.persist().unwrap();
            shard
        };
        for _ in 1..lives {
            drop(live());
        }
        let shard = live();
        run_all(&shard);
        // The hash is also of the column that was dropped, in the parts that have it.
        (held(&shard), shard.state_hash().unwrap())
    };
    let steady = after(1);
    assert_eq!(after(2), steady);
    assert_eq!(after(3), steady);
}
