//! Which requests are stored already (DESIGN D22): decided from the log alone.
//!
//! Invariants: what is remembered is a function of the entries applied, whenever the manifest is written; replaying an entry
//! gives the decision that was taken when it was first applied, wherever the replay starts.
//!
//! Commands about parts are remembered in the same way once they are carried out or refused: a replay passes over them, as over
//! duplicates. Else they would meet the parts as later commands have left them.

use crate::manifest::{IdEntry, Op, State};
use olly_types::{RequestId, TableId, limits};
use std::collections::{BTreeMap, HashMap, HashSet, VecDeque};

const WINDOW_NANOS: i64 = limits::DEDUPLICATION_SECONDS as i64 * 1_000_000_000;

/// The place of an entry's command about parts. Such an entry has no requests, so that of the first is free.
fn command_at(index: u64) -> (u64, u32) {
    (index, 0)
}

/// The ids of a table, oldest first. They are numbered as they come.
#[derive(Default)]
struct Window {
    entries: VecDeque<IdEntry>,
    /// Number of the first.
    first: u64,
    /// Numbers that the manifest has.
    written: std::ops::Range<u64>,
}

impl Window {
    fn end(&self) -> u64 {
        self.first + self.entries.len() as u64
    }
}

/// What a manifest's edit brings up to date.
pub(crate) struct Written {
    /// First number and end of each table's window.
    windows: Vec<(TableId, std::ops::Range<u64>)>,
    passed_over: usize,
}

#[derive(Default)]
pub(crate) struct Dedup {
    windows: BTreeMap<TableId, Window>,
    /// Entry and time of each id that is remembered.
    last: HashMap<(TableId, RequestId), (u64, i64)>,
    /// What a replay must pass over and the manifest does not have: duplicates as (entry, request in it), and commands about parts
    /// that are over ([`command_at`]).
    passed_over: Vec<(u64, u32)>,
    /// Requests of entries below this were decided before the start: stored, but for the ones in `passed_over_before`.
    decided: u64,
    passed_over_before: HashSet<(u64, u32)>,
    /// The same as earlier manifests say it: requests of entries from `decided` on and below this were stored if listed.
    listed: u64,
    stored_before: HashSet<(u64, u32)>,
}

impl Dedup {
    /// As of a manifest whose log is replayed.
    pub fn restore(state: &State) -> Dedup {
        let mut d = Dedup {
            decided: state.decided,
            passed_over_before: state.passed_over.iter().copied().collect(),
            listed: state.ids_through,
            ..Dedup::default()
        };
        for (table, ids) in &state.ids {
            for e in ids {
                d.last.insert((*table, e.id), (e.index, e.time));
                if e.index >= d.decided && e.index < d.listed {
                    d.stored_before.insert((e.index, e.ordinal));
                }
            }
            let written = 0..ids.len() as u64;
            d.windows.insert(*table, Window { entries: ids.clone(), first: 0, written });
        }
        d
    }

    /// Whether what an entry does here was done before the start.
    fn is_replay(&self, index: u64) -> bool {
        index < self.decided.max(self.listed)
    }

    /// Whether the entry's command about parts was carried out or refused before the start. Earlier builds did not note it.
    pub fn is_over(&self, index: u64) -> bool {
        self.passed_over_before.contains(&command_at(index))
    }

    /// The entry's command about parts has had no effect, and shall have none in a replay.
    pub fn pass_over(&mut self, index: u64) {
        self.passed_over.push(command_at(index));
    }

    /// Whether the request is new; if so it is remembered.
    pub fn accept(&mut self, e: IdEntry) -> bool {
        let place = (e.index, e.ordinal);
        if e.index < self.decided {
            return !self.passed_over_before.contains(&place);
        }
        let duplicate = if e.index < self.listed {
            !self.stored_before.contains(&place)
        } else {
            let last = self.last.get(&(e.table, e.id));
            last.is_some_and(|(_, time)| e.time.saturating_sub(*time) <= WINDOW_NANOS)
        };
        if duplicate {
            self.passed_over.push(place);
        } else if !self.is_replay(e.index) {
            self.last.insert((e.table, e.id), (e.index, e.time));
            let window = self.windows.entry(e.table).or_default();
            window.entries.push_back(e);
            if window.entries.len() as u64 > limits::DEDUPLICATION_IDS {
                self.forget(e.table, |_| false, 1);
            }
        }
        !duplicate
    }

    /// Forgets ids that are too old at `time`, of all tables. Called with entries that come now and then.
    pub fn age(&mut self, index: u64, time: i64) {
        if !self.is_replay(index) {
            for table in self.windows.keys().copied().collect::<Vec<_>>() {
                self.forget(table, |e| time.saturating_sub(e.time) > WINDOW_NANOS, 0);
            }
        }
    }

    /// Forgets the ids of a table, whose rows an entry removes.
    pub fn clear(&mut self, index: u64, table: TableId) {
        if !self.is_replay(index) {
            self.forget(table, |_| true, 0);
        }
    }

    /// Forgets the ids that may be of a partition. The others are numbered anew, since a manifest forgets from the front alone.
    pub fn clear_partition(&mut self, index: u64, table: TableId, partition: &str) {
        if self.is_replay(index) {
            return;
        }
        let Some(window) = self.windows.get_mut(&table) else { return };
        let end = window.end();
        for e in window.entries.iter().filter(|e| e.id.may_be_in(partition)) {
            self.last.remove(&(table, e.id));
            window.first = end;
        }
        window.entries.retain(|e| !e.id.may_be_in(partition));
    }

    /// Forgets a table's first ids: `least` and as many as `old` says.
    fn forget(&mut self, table: TableId, old: impl Fn(&IdEntry) -> bool, mut least: u64) {
        let Some(window) = self.windows.get_mut(&table) else { return };
        while let Some(e) = window.entries.pop_front_if(|e| least > 0 || old(e)) {
            least = least.saturating_sub(1);
            window.first += 1;
            // The same id may have been accepted again since.
            if self.last.get(&(table, e.id)).is_some_and(|(index, _)| *index == e.index) {
                self.last.remove(&(table, e.id));
            }
        }
    }

    /// Operations that bring the manifest up to date, `applied` being the first index not applied yet; and what to tell
    /// [`Dedup::written`] when they are durable. `done`: the entry whose command the same edit carries out.
    pub fn ops(&self, applied: u64, done: Option<u64>) -> (Vec<Op>, Written) {
        let (mut ops, mut fresh) = (Vec::new(), Vec::new());
        let mut windows = Vec::with_capacity(self.windows.len());
        for (table, w) in &self.windows {
            let gone = w.first.min(w.written.end) - w.written.start;
            if gone > 0 {
                ops.push(Op::ForgetIds(*table, gone));
            }
            let from = w.written.end.saturating_sub(w.first);
            fresh.extend(w.entries.iter().skip(from as usize).copied());
            windows.push((*table, w.first..w.end()));
        }
        if !fresh.is_empty() {
            ops.push(Op::Ids(fresh));
        }
        let passed_over = self.passed_over.iter().copied().chain(done.map(command_at));
        ops.push(Op::Decided(applied.max(self.decided), passed_over.collect()));
        (ops, Written { windows, passed_over: self.passed_over.len() })
    }

    /// The manifest has what [`Dedup::ops`] gave.
    pub fn written(&mut self, written: Written) {
        for (table, range) in written.windows {
            if let Some(w) = self.windows.get_mut(&table) {
                w.written = range;
                if w.entries.is_empty() && w.written.is_empty() {
                    self.windows.remove(&table);
                }
            }
        }
        self.passed_over.drain(..written.passed_over.min(self.passed_over.len()));
    }

    /// Ids remembered of the table with the most.
    pub fn most(&self) -> u64 {
        self.windows.values().map(|w| w.entries.len() as u64).max().unwrap_or(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Copy)]
    enum Step {
        Write(IdEntry),
        Flush(u64, i64),
        Clear(u64, TableId),
        ClearPartition(u64, TableId),
    }

    /// Applies steps and answers which requests were stored.
    fn run(d: &mut Dedup, steps: &[Step]) -> Vec<bool> {
        let mut stored = Vec::new();
        for step in steps {
            match *step {
                Step::Write(e) => stored.push(d.accept(e)),
                Step::Flush(index, time) => d.age(index, time),
                Step::Clear(index, table) => d.clear(index, table),
                Step::ClearPartition(index, table) => d.clear_partition(index, table, "0"),
            }
        }
        stored
    }

    /// An edit of the manifest.
    fn save(d: &mut Dedup, state: &mut State, applied: u64, through: u64) {
        let (ops, written) = d.ops(applied, None);
        ops.into_iter().chain([Op::Through(through)]).for_each(|op| state.apply(op));
        state.trim();
        d.written(written);
    }

    fn write(table: u32, index: u64, time: i64, id: u64) -> Step {
        let id = RequestId(u128::from(id)).in_partition(&(id % 9).to_string());
        Step::Write(IdEntry { table: TableId(table), index, ordinal: 0, time, id })
    }

    /// A log with repeats near and far, a quiet table, truncations, and a clock that is set back now and then.
    fn log(mut seed: u64) -> Vec<Step> {
        let mut random = move |n: u64| {
            seed ^= seed << 13;
            seed ^= seed >> 7;
            seed ^= seed << 17;
            seed % n
        };
        let mut time = 0i64;
        let step = |index| {
            time += random(400) as i64 * 1_000_000;
            match random(3000) {
                0 => time -= WINDOW_NANOS * 3 / 2,
                1 => return Step::Clear(index, TableId(1)),
                2..6 => return Step::Flush(index, time),
                6 => return Step::ClearPartition(index, TableId(2)),
                _ => {}
            }
            let table = if random(500) == 0 { 3 } else { 1 + random(2) as u32 };
            // Of the newest ids mostly, and across the window's end.
            let back = if random(4) == 0 { random(30_000) } else { 0 };
            write(table, index, time, index.saturating_sub(back))
        };
        (0..60_000).map(step).collect()
    }

    #[test]
    fn decisions_follow_from_the_log_whenever_the_manifest_is_written() {
        for seed in 1..=4u64 {
            let log = log(seed);
            let want = run(&mut Dedup::default(), &log);
            let refused = want.iter().filter(|stored| !**stored).count();
            assert!(refused > 1000, "seed {seed}: {refused} duplicates");
            let writes_below = |end: usize| log.iter().take(end).filter(|s| matches!(s, Step::Write(_))).count();
            let (mut state, mut at) = (State::default(), 0usize);
            // Now and then the shard is closed; the next one replays what is not flushed.
            for lag in [0, 1, 3000, 17_000, 5000, 0] {
                let mut d = Dedup::restore(&state);
                let from = state.through as usize;
                let end = at + 10_000;
                let mut got = run(&mut d, &log[from..at + 4000]);
                save(&mut d, &mut state, at as u64 + 4000, from as u64);
                got.extend(run(&mut d, &log[at + 4000..end]));
                assert!(got == want[writes_below(from)..writes_below(end)], "seed {seed}, from {from} to {end}");
                let through = state.through.max((end - lag) as u64);
                save(&mut d, &mut state, end as u64, through);
                at = end;
                for (table, ids) in &state.ids {
                    assert!(ids.len() as u64 <= limits::DEDUPLICATION_IDS, "{} ids of table {table}", ids.len());
                }
                assert!(d.most() <= limits::DEDUPLICATION_IDS && d.last.len() <= 30_000);
            }
        }
    }

    #[test]
    fn a_quiet_table_keeps_no_ids_of_others() {
        let (mut d, mut state) = (Dedup::default(), State::default());
        for index in 0..50_000 {
            run(&mut d, &[write(if index % 10_000 == 0 { 2 } else { 1 }, index, index as i64, index)]);
            if index % 7000 == 0 {
                save(&mut d, &mut state, index + 1, 0);
            }
        }
        save(&mut d, &mut state, 50_000, 0);
        let kept: Vec<usize> = state.ids.values().map(VecDeque::len).collect();
        assert_eq!((kept, d.last.len()), (vec![limits::DEDUPLICATION_IDS as usize, 5], 10_005));
    }

    #[test]
    fn an_earlier_manifest_lists_what_was_stored() {
        let log = [write(1, 5, 0, 1), write(1, 6, 0, 1), write(1, 7, 0, 2), write(1, 9, 0, 2), write(1, 12, 0, 2)];
        let stored = |step| matches!(step, Step::Write(e) if e.index == 5 || e.index == 7);
        let ids =
            log.into_iter().filter(|s| stored(*s)).filter_map(|s| if let Step::Write(e) = s { Some(e) } else { None });
        let mut state = State::default();
        [Op::Ids(ids.collect()), Op::IdsThrough(10), Op::Through(4)].into_iter().for_each(|op| state.apply(op));
        for end in 0..=log.len() {
            let mut state = state.clone();
            let mut d = Dedup::restore(&state);
            let mut got = run(&mut d, &log[..end]);
            save(&mut d, &mut state, log.get(end).map_or(13, |s| if let Step::Write(e) = s { e.index } else { 0 }), 4);
            let mut again = State::default();
            state.ops().into_iter().for_each(|op| again.apply(op));
            got.truncate(end);
            assert_eq!(got, [true, false, true, false, false][..end]);
            assert_eq!(run(&mut Dedup::restore(&again), &log), [true, false, true, false, false], "from {end}");
        }
    }
}
