//! What a manifest says: tables, parts, how far they are flushed, remembered requests, Raft's own state.
//!
//! Invariant: the state is what its operations, applied in order to an empty one, give; a snapshot is such a list too.

use crate::bytes::{Get, Put};
use crate::error::{Error, Result};
use crate::shard::LogPosition;
use olly_types::command::SourcePosition;
use olly_types::{GroupId, LogIndex, PartId, RequestId, SchemaVersion, TableId, TableSchema};
use std::collections::{BTreeMap, BTreeSet, VecDeque};
use std::sync::Arc;

/// A part as the manifest knows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct PartEntry {
    pub id: PartId,
    pub bytes: u64,
    pub rows: u64,
    pub level: u32,
    /// Canonical bytes of the partition; parts of one partition may be merged.
    pub partition: Arc<[u8]>,
    /// Over the decoded rows in order, and as a set.
    pub hash: u128,
    pub sum: u128,
    /// When the command that made it was proposed.
    pub created_at: i64,
}

/// A remembered request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct IdEntry {
    pub table: TableId,
    pub index: u64,
    /// Place among the entry's requests.
    pub ordinal: u32,
    pub time: i64,
    pub id: RequestId,
}

/// A merge command that was applied, and whose merge is still to be done: the log need not keep it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MergeEntry {
    pub table: TableId,
    /// Index of the command, and when it was proposed.
    pub index: u64,
    pub time: i64,
    pub version: SchemaVersion,
    pub parts: Vec<PartId>,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct TableState {
    /// All versions that the log may still name, oldest first.
    pub schemas: Vec<Arc<TableSchema>>,
    /// Rows of entries below this index are in parts or gone.
    pub flushed: u64,
    /// Rows and request ids of entries below this are gone (TRUNCATE).
    pub truncated: u64,
    /// Index of the command that dropped the table.
    pub dropped: Option<u64>,
    pub parts: BTreeMap<PartId, PartEntry>,
    /// Parts whose rows no query sees, each under a label: 0 of those that were detached.
    pub aside: BTreeMap<PartId, (u128, PartEntry)>,
    /// Rows that entries below this index stage are in parts or gone.
    pub staged: u64,
}

impl TableState {
    /// All parts that have files.
    pub fn files(&self) -> impl Iterator<Item = &PartEntry> {
        self.parts.values().chain(self.aside.values().map(|(_, p)| p))
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct State {
    pub group: GroupId,
    pub tables: BTreeMap<TableId, TableState>,
    /// Remembered requests of each table, in log order.
    pub ids: BTreeMap<TableId, VecDeque<IdEntry>>,
    /// Requests of entries below this are decided: they were stored, but for those in `passed_over`.
    pub decided: u64,
    /// What a replay passes over: duplicates among the requests, as (entry, request in it), and with 0 for the request the entries
    /// whose command about parts is carried out or refused.
    pub passed_over: Vec<(u64, u32)>,
    /// As earlier builds wrote it: of entries from `decided` on, `ids` has every request that was stored below this.
    pub ids_through: u64,
    pub positions: BTreeMap<(String, u32), u64>,
    /// First index of each leadership, in order.
    pub terms: Vec<LogPosition>,
    pub memberships: Vec<(LogPosition, Arc<[u8]>)>,
    /// Entries below this are not needed any more.
    pub through: u64,
    /// Merges to be done, by the index of their command. (One that is done is also void: its parts are gone.) An entry without
    /// parts is no merge: it keeps the schema version of another job, which a newer version has overtaken.
    pub merges: BTreeMap<u64, MergeEntry>,
    /// Entries whose moves from table to table are to be done.
    pub accepted: BTreeSet<u64>,
}

/// A change of the state.
#[derive(Clone, Debug)]
pub(crate) enum Op {
    Group(GroupId),
    Schema(Arc<TableSchema>),
    AddPart(TableId, PartEntry),
    RemovePart(TableId, PartId),
    Flushed(TableId, u64),
    Truncated(TableId, u64),
    Dropped(TableId, u64),
    /// The log does not name the table any more.
    Forget(TableId),
    Ids(Vec<IdEntry>),
    /// So many ids are gone, the oldest of all tables. Earlier builds wrote it.
    ForgetOldestIds(u64),
    /// Earlier builds wrote it.
    IdsThrough(u64),
    Position(SourcePosition),
    Term(LogPosition),
    Membership(LogPosition, Arc<[u8]>),
    Through(u64),
    /// So many ids of the table are gone, its oldest.
    ForgetIds(TableId, u64),
    /// Requests of entries below this are decided; more of [`State::passed_over`].
    Decided(u64, Vec<(u64, u32)>),
    /// A merge to be done.
    Merge(MergeEntry),
    /// The merge or move of the command with this index is done, or void.
    Merged(u64),
    /// The move of the command with this index is to be done, whatever later ones did to its tables.
    Accepted(u64),
    /// A part that is there, and whose rows no query sees.
    Aside(TableId, u128, PartEntry),
    RemoveAside(TableId, PartId),
    Staged(TableId, u64),
}

fn put_part_id(id: PartId, out: &mut Vec<u8>) {
    out.u32(id.group.0);
    out.u64(id.index.0);
    out.u32(id.ordinal);
}
fn part_id(get: &mut Get<'_>) -> Result<PartId> {
    Ok(PartId { group: GroupId(get.u32()?), index: LogIndex(get.u64()?), ordinal: get.u32()? })
}
fn put_entry(p: &PartEntry, out: &mut Vec<u8>) {
    put_part_id(p.id, out);
    out.var(p.bytes);
    out.var(p.rows);
    out.var(u64::from(p.level));
    out.blob(&p.partition);
    out.u128(p.hash);
    out.u128(p.sum);
    out.u64(p.created_at as u64);
}
fn entry(get: &mut Get<'_>) -> Result<PartEntry> {
    let id = part_id(get)?;
    let (bytes, rows) = (get.var()?, get.var()?);
    let level = get.count_upto(u32::MAX as usize)? as u32;
    let partition = get.blob()?.into();
    let (hash, sum) = (get.u128()?, get.u128()?);
    Ok(PartEntry { id, bytes, rows, level, partition, hash, sum, created_at: get.u64()? as i64 })
}
fn put_part_ids(ids: &[PartId], out: &mut Vec<u8>) {
    out.var(ids.len() as u64);
    ids.iter().for_each(|id| put_part_id(*id, out));
}
fn part_ids(get: &mut Get<'_>) -> Result<Vec<PartId>> {
    let n = get.count(16)?;
    (0..n).map(|_| part_id(get)).collect()
}
fn put_position(p: LogPosition, out: &mut Vec<u8>) {
    out.u64(p.index.0);
    out.u64(p.term);
    out.u64(p.leader);
}
fn position(get: &mut Get<'_>) -> Result<LogPosition> {
    Ok(LogPosition { index: LogIndex(get.u64()?), term: get.u64()?, leader: get.u64()? })
}

impl Op {
    fn put(&self, out: &mut Vec<u8>) -> Result<()> {
        match self {
            Op::Group(g) => {
                out.u8(0);
                out.u32(g.0);
            }
            Op::Schema(s) => {
                out.u8(1);
                let json = serde_json::to_vec(s).map_err(|e| Error::damaged("a schema", e.to_string()))?;
                out.blob(&json);
            }
            Op::AddPart(t, p) => {
                out.u8(2);
                out.u32(t.0);
                put_entry(p, out);
            }
            Op::Aside(t, label, p) => {
                out.u8(20);
                out.u32(t.0);
                out.u128(*label);
                put_entry(p, out);
            }
            Op::RemovePart(t, id) | Op::RemoveAside(t, id) => {
                out.u8(if matches!(self, Op::RemovePart(..)) { 3 } else { 21 });
                out.u32(t.0);
                put_part_id(*id, out);
            }
            Op::Flushed(t, n) | Op::Truncated(t, n) | Op::Dropped(t, n) | Op::ForgetIds(t, n) | Op::Staged(t, n) => {
                out.u8(match self {
                    Op::Flushed(..) => 4,
                    Op::Truncated(..) => 5,
                    Op::Dropped(..) => 6,
                    Op::Staged(..) => 22,
                    _ => 15,
                });
                out.u32(t.0);
                out.u64(*n);
            }
            Op::Forget(t) => {
                out.u8(7);
                out.u32(t.0);
            }
            Op::Ids(ids) => {
                out.u8(8);
                out.var(ids.len() as u64);
                for i in ids {
                    out.u32(i.table.0);
                    out.u64(i.index);
                    out.u32(i.ordinal);
                    out.u64(i.time as u64);
                    out.u128(i.id.0);
                }
            }
            Op::ForgetOldestIds(n) | Op::IdsThrough(n) | Op::Through(n) | Op::Merged(n) | Op::Accepted(n) => {
                out.u8(match self {
                    Op::ForgetOldestIds(_) => 9,
                    Op::IdsThrough(_) => 10,
                    Op::Through(_) => 11,
                    Op::Accepted(_) => 23,
                    _ => 18,
                });
                out.u64(*n);
            }
            Op::Position(p) => {
                out.u8(12);
                out.blob(p.source.as_bytes());
                out.u32(p.partition);
                out.u64(p.offset);
            }
            Op::Term(p) => {
                out.u8(13);
                put_position(*p, out);
            }
            Op::Membership(p, blob) => {
                out.u8(14);
                put_position(*p, out);
                out.blob(blob);
            }
            Op::Decided(n, places) => {
                out.u8(16);
                out.u64(*n);
                out.var(places.len() as u64);
                for (index, ordinal) in places {
                    out.u64(*index);
                    out.u32(*ordinal);
                }
            }
            Op::Merge(m) => {
                out.u8(17);
                out.u32(m.table.0);
                out.u64(m.index);
                out.u64(m.time as u64);
                out.u32(m.version.0);
                put_part_ids(&m.parts, out);
            }
        }
        Ok(())
    }

    fn get(get: &mut Get<'_>) -> Result<Op> {
        Ok(match get.u8()? {
            0 => Op::Group(GroupId(get.u32()?)),
            1 => {
                let schema = serde_json::from_slice(get.blob()?);
                Op::Schema(Arc::new(schema.map_err(|e| Error::damaged("a schema", e.to_string()))?))
            }
            2 => Op::AddPart(TableId(get.u32()?), entry(get)?),
            3 => Op::RemovePart(TableId(get.u32()?), part_id(get)?),
            4 => Op::Flushed(TableId(get.u32()?), get.u64()?),
            5 => Op::Truncated(TableId(get.u32()?), get.u64()?),
            6 => Op::Dropped(TableId(get.u32()?), get.u64()?),
            7 => Op::Forget(TableId(get.u32()?)),
            8 => {
                let n = get.count(40)?;
                let mut ids = Vec::with_capacity(n);
                for _ in 0..n {
                    ids.push(IdEntry {
                        table: TableId(get.u32()?),
                        index: get.u64()?,
                        ordinal: get.u32()?,
                        time: get.u64()? as i64,
                        id: RequestId(get.u128()?),
                    });
                }
                Op::Ids(ids)
            }
            9 => Op::ForgetOldestIds(get.u64()?),
            10 => Op::IdsThrough(get.u64()?),
            11 => Op::Through(get.u64()?),
            12 => {
                let source = std::str::from_utf8(get.blob()?).map_err(|_| Error::damaged("UTF-8", "other bytes"))?;
                Op::Position(SourcePosition { source: source.to_string(), partition: get.u32()?, offset: get.u64()? })
            }
            13 => Op::Term(position(get)?),
            14 => Op::Membership(position(get)?, get.blob()?.into()),
            15 => Op::ForgetIds(TableId(get.u32()?), get.u64()?),
            16 => {
                let (decided, n) = (get.u64()?, get.count(12)?);
                let places = (0..n).map(|_| Ok((get.u64()?, get.u32()?))).collect::<Result<_>>()?;
                Op::Decided(decided, places)
            }
            17 => Op::Merge(MergeEntry {
                table: TableId(get.u32()?),
                index: get.u64()?,
                time: get.u64()? as i64,
                version: SchemaVersion(get.u32()?),
                parts: part_ids(get)?,
            }),
            18 => Op::Merged(get.u64()?),
            19 => return Err(Error::damaged("no delete marks, which this build does not read", "a part with some")),
            20 => Op::Aside(TableId(get.u32()?), get.u128()?, entry(get)?),
            21 => Op::RemoveAside(TableId(get.u32()?), part_id(get)?),
            22 => Op::Staged(TableId(get.u32()?), get.u64()?),
            23 => Op::Accepted(get.u64()?),
            n => return Err(Error::damaged("a manifest operation of at most 23", n.to_string())),
        })
    }
}

/// Bytes of a list of operations.
pub(crate) fn encode(ops: &[Op]) -> Result<Vec<u8>> {
    let mut out = Vec::new();
    out.var(ops.len() as u64);
    for op in ops {
        op.put(&mut out)?;
    }
    Ok(out)
}

pub(crate) fn decode(bytes: &[u8]) -> Result<Vec<Op>> {
    let mut get = Get::new(bytes);
    let n = get.count(5)?;
    let mut ops = Vec::with_capacity(n.min(1 << 16));
    for _ in 0..n {
        ops.push(Op::get(&mut get)?);
    }
    get.end()?;
    Ok(ops)
}

impl State {
    pub fn apply(&mut self, op: Op) {
        match op {
            Op::Group(g) => self.group = g,
            Op::Schema(s) => {
                let schemas = &mut self.tables.entry(s.id).or_default().schemas;
                let from = schemas.partition_point(|old| old.version < s.version);
                let to = schemas.partition_point(|old| old.version <= s.version);
                schemas.drain(from..to);
                schemas.insert(from, s);
            }
            Op::AddPart(t, p) => {
                self.tables.entry(t).or_default().parts.insert(p.id, p);
            }
            // Wherever it is: the table may have been emptied while a job changed that.
            Op::RemovePart(t, id) | Op::RemoveAside(t, id) => {
                let t = self.tables.entry(t).or_default();
                t.parts.remove(&id);
                t.aside.remove(&id);
            }
            Op::Aside(t, label, p) => {
                self.tables.entry(t).or_default().aside.insert(p.id, (label, p));
            }
            Op::Staged(t, n) => {
                let t = self.tables.entry(t).or_default();
                t.staged = t.staged.max(n);
            }
            Op::Flushed(t, n) => {
                let t = self.tables.entry(t).or_default();
                t.flushed = t.flushed.max(n);
            }
            Op::Truncated(t, n) => {
                let t = self.tables.entry(t).or_default();
                t.truncated = t.truncated.max(n);
                t.flushed = t.flushed.max(n);
            }
            Op::Dropped(t, n) => self.tables.entry(t).or_default().dropped = Some(n),
            Op::Forget(t) => {
                self.tables.remove(&t);
                self.ids.remove(&t);
                self.merges.retain(|_, m| m.table != t);
            }
            Op::Ids(ids) => {
                for id in ids {
                    self.ids.entry(id.table).or_default().push_back(id);
                }
            }
            Op::ForgetOldestIds(n) => {
                for _ in 0..n {
                    let place = |ids: &VecDeque<IdEntry>| ids.front().map(|e| (e.index, e.ordinal));
                    let with_ids = self.ids.iter_mut().filter(|(_, ids)| !ids.is_empty());
                    let Some((_, oldest)) = with_ids.min_by_key(|(_, ids)| place(ids)) else { break };
                    oldest.pop_front();
                }
            }
            Op::ForgetIds(t, n) => {
                if let Some(ids) = self.ids.get_mut(&t) {
                    ids.drain(..(n as usize).min(ids.len()));
                    if ids.is_empty() {
                        self.ids.remove(&t);
                    }
                }
            }
            Op::Decided(n, places) => {
                self.decided = n;
                self.passed_over.extend(places);
            }
            Op::Merge(m) => {
                self.merges.insert(m.index, m);
            }
            Op::Merged(index) => {
                self.merges.remove(&index);
                self.accepted.remove(&index);
            }
            Op::Accepted(index) => {
                self.accepted.insert(index);
            }
            Op::IdsThrough(n) => self.ids_through = n,
            Op::Through(n) => {
                self.through = n;
                // A job's version is of use only while the log has its command.
                self.merges.retain(|index, m| *index >= n || !m.parts.is_empty());
            }
            Op::Position(p) => {
                let offset = self.positions.entry((p.source, p.partition)).or_default();
                *offset = (*offset).max(p.offset);
            }
            Op::Term(p) => {
                if self.terms.last().is_none_or(|l| (l.term, l.leader) != (p.term, p.leader)) {
                    self.terms.push(p);
                }
            }
            Op::Membership(p, blob) => {
                if self.memberships.last().is_none_or(|(l, _)| l.index < p.index) {
                    self.memberships.push((p, blob));
                }
            }
        }
    }

    /// Operations that make this state from an empty one.
    pub fn ops(&self) -> Vec<Op> {
        let mut ops = vec![Op::Group(self.group)];
        for (id, t) in &self.tables {
            ops.extend(t.schemas.iter().map(|s| Op::Schema(Arc::clone(s))));
            ops.push(Op::Flushed(*id, t.flushed));
            ops.push(Op::Truncated(*id, t.truncated));
            ops.extend(t.dropped.map(|n| Op::Dropped(*id, n)));
            ops.extend(t.parts.values().map(|p| Op::AddPart(*id, p.clone())));
            ops.extend(t.aside.values().map(|(label, p)| Op::Aside(*id, *label, p.clone())));
            if t.staged > 0 {
                ops.push(Op::Staged(*id, t.staged));
            }
        }
        ops.push(Op::Ids(self.ids.values().flatten().copied().collect()));
        if self.ids_through > self.decided {
            ops.push(Op::IdsThrough(self.ids_through));
        }
        ops.push(Op::Decided(self.decided, self.passed_over.clone()));
        ops.extend(self.positions.iter().map(|((source, partition), offset)| {
            Op::Position(SourcePosition { source: source.clone(), partition: *partition, offset: *offset })
        }));
        ops.extend(self.terms.iter().map(|p| Op::Term(*p)));
        ops.extend(self.memberships.iter().map(|(p, b)| Op::Membership(*p, Arc::clone(b))));
        ops.extend(self.merges.values().map(|m| Op::Merge(m.clone())));
        ops.extend(self.accepted.iter().map(|index| Op::Accepted(*index)));
        ops.push(Op::Through(self.through));
        ops
    }

    /// The log position with this index, by the leaderships.
    pub fn position(&self, index: u64) -> Option<LogPosition> {
        let term = self.terms.iter().rev().find(|p| p.index.0 <= index)?;
        Some(LogPosition { index: LogIndex(index), ..*term })
    }

    /// Leaderships, memberships and places to pass over that entries from `through` on do not need are forgotten.
    pub fn trim(&mut self) {
        let last = self.through.saturating_sub(1);
        let keep = self.terms.partition_point(|p| p.index.0 <= last).saturating_sub(1);
        self.terms.drain(..keep);
        let keep = self.memberships.partition_point(|(p, _)| p.index.0 <= last).saturating_sub(1);
        self.memberships.drain(..keep);
        self.passed_over.retain(|(index, _)| *index >= self.through);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const GOLDEN: &[u8] = include_bytes!("../../tests/fixtures/v1/operations");

    /// Every operation but the schema, whose JSON may gain fields.
    fn every() -> Vec<Op> {
        let part = |index| PartId { group: GroupId(1), index: LogIndex(index), ordinal: 2 };
        let (table, at) = (TableId(7), LogPosition { index: LogIndex(300), term: 3, leader: 1 });
        let entry = PartEntry {
            id: part(300),
            bytes: 70_000,
            rows: 900,
            level: 1,
            partition: Arc::from(&b"p"[..]),
            hash: 1 << 100,
            sum: 1 << 101,
            created_at: -5,
        };
        let id = IdEntry { table, index: 290, ordinal: 1, time: 77, id: RequestId(1 << 99) };
        let position = SourcePosition { source: "topic".to_string(), partition: 3, offset: 99 };
        vec![
            Op::Group(GroupId(1)),
            Op::AddPart(table, entry),
            Op::RemovePart(table, part(200)),
            Op::Flushed(table, 301),
            Op::Truncated(table, 100),
            Op::Dropped(table, 302),
            Op::Forget(table),
            Op::Ids(vec![id]),
            Op::ForgetOldestIds(1),
            Op::IdsThrough(250),
            Op::Through(280),
            Op::Position(position),
            Op::Term(at),
            Op::Membership(at, Arc::from(&b"members"[..])),
            Op::ForgetIds(table, 4),
            Op::Decided(303, vec![(290, 0), (302, 6)]),
            Op::Merge(MergeEntry {
                table,
                index: 299,
                time: 78,
                version: SchemaVersion(2),
                parts: vec![part(1), part(2)],
            }),
            Op::Merged(299),
        ]
    }

    #[test]
    fn what_is_set_aside_comes_back() {
        let Some(Op::AddPart(table, entry)) = every().into_iter().find(|op| matches!(op, Op::AddPart(..))) else {
            panic!("no part")
        };
        let ops = vec![Op::Aside(table, 1 << 70, entry.clone()), Op::Staged(table, 9), Op::Accepted(8)];
        let mut state = State::default();
        decode(&encode(&ops).unwrap()).unwrap().into_iter().for_each(|op| state.apply(op));
        let own = &state.tables[&table];
        assert_eq!(
            (own.aside.get(&entry.id), own.staged, own.files().count(), state.accepted.contains(&8)),
            (Some(&(1 << 70, entry.clone())), 9, 1, true)
        );
        assert_eq!(decode(&encode(&state.ops()).unwrap()).unwrap().len(), state.ops().len());
        let gone = decode(&encode(&[Op::RemoveAside(table, entry.id)]).unwrap()).unwrap();
        gone.into_iter().for_each(|op| state.apply(op));
        assert!(state.tables[&table].aside.is_empty());
    }

    /// The fixture is written by `OLLYSTACK_WRITE_GOLDEN=DIR`.
    #[test]
    fn golden_operations() {
        let bytes = encode(&every()).unwrap();
        if let Ok(dir) = std::env::var("OLLYSTACK_WRITE_GOLDEN") {
            let env = olly_env::Env::real(std::path::Path::new(&dir)).unwrap();
            return olly_env::disk::replace_durably(&*env.disk, "operations", &bytes).unwrap();
        }
        assert!(bytes == GOLDEN, "wrote {bytes:02x?}");
        assert_eq!(format!("{:?}", decode(GOLDEN).unwrap()), format!("{:?}", every()));
        let refused = decode(&[1, 19, 0, 0, 0, 0, 0]).unwrap_err().to_string();
        assert!(refused.contains("delete marks"), "{refused}");
    }
}
