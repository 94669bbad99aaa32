//! Recovery: from the files to the state they stand for (DESIGN §4).
//!
//! Only the last segment may have a tail: a segment is put into use after everything before it is durable. In the last
//! one the chain of intact frames ends somewhere; damage at or above the highest LSN that any intact header calls
//! durable is unacknowledged tail and is cut, whatever follows it; damage below is corruption and refused. Invariant:
//! reading changes nothing, so recovery can be repeated and its result is the same.

use std::collections::{BTreeMap, BTreeSet};

use olly_env::{Disk, disk};

use crate::error::{Result, WalError};
use crate::frame::{self, FrameHeader, NoFrame};
use crate::record::{BadRecord, Kind, Lsn, RecordView};
use crate::scan::{ChainEnd, Scanner};
use crate::segment::{Name, SEGMENT_HEADER, SegmentHeader};
use crate::state::{Group, Groups, Place, StateView, decode_state};

/// An unacknowledged tail that was cut.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cut {
    /// The segment's path.
    pub file: String,
    /// Offset at which the log ends.
    pub offset: u64,
    /// The same as a position.
    pub lsn: Lsn,
    /// What was there instead of an intact frame.
    pub reason: String,
    /// Intact frame headers behind the cut (writes that were in flight together).
    pub dropped_frames: u64,
}

/// A segment as recovery found it.
#[derive(Clone, Debug)]
pub(crate) struct FoundSegment {
    pub(crate) path: String,
    pub(crate) header: SegmentHeader,
    /// Offset behind its last frame.
    pub(crate) end: u64,
    /// Bytes of live entries.
    pub(crate) live: u64,
}

/// What the files stand for.
#[derive(Clone, Debug, Default)]
pub(crate) struct Found {
    pub(crate) groups: Groups,
    pub(crate) segments: Vec<FoundSegment>,
    /// Groups that are older than the last segment and have no state in it.
    pub(crate) unstated: BTreeSet<u32>,
    /// Names in reserve.
    pub(crate) spares: Vec<u64>,
    /// Names that were being prefilled.
    pub(crate) unfinished: Vec<u64>,
    /// Sequences that the folder says were put into use.
    pub(crate) tops: Vec<u64>,
    pub(crate) log_id: u64,
    /// Highest epoch seen anywhere.
    pub(crate) epoch: u32,
    /// Where the log ends.
    pub(crate) end: Lsn,
    /// Highest LSN that an intact frame of the chain calls durable.
    pub(crate) claimed: Lsn,
    pub(crate) cut: Option<Cut>,
    pub(crate) frames: u64,
    pub(crate) records: u64,
}

/// The log's names in a folder, by what they stand for; segments in order.
#[derive(Debug, Default)]
pub(crate) struct Names {
    pub(crate) segments: Vec<u64>,
    pub(crate) spares: Vec<u64>,
    pub(crate) unfinished: Vec<u64>,
    pub(crate) tops: Vec<u64>,
}

pub(crate) fn names(disk: &dyn Disk, dir: &str) -> Result<Names> {
    let mut names = Names::default();
    for entry in disk.list(dir)? {
        match Name::parse(&entry.name) {
            Some(Name::Segment(n)) => names.segments.push(n),
            Some(Name::Spare(n)) => names.spares.push(n),
            Some(Name::New(n)) => names.unfinished.push(n),
            Some(Name::Top(n)) => names.tops.push(n),
            None => {}
        }
    }
    names.segments.sort_unstable();
    Ok(names)
}

impl Names {
    /// The segment that must be there and is not: a log without its newest segments would look like a shorter log.
    pub(crate) fn check_top(&self, dir: &str) -> Result<()> {
        match self.tops.iter().max() {
            Some(top) if self.segments.last().is_none_or(|last| last < top) => {
                let path = disk::join(dir, &Name::Segment(*top).file());
                Err(WalError::corrupt(&path, 0, format!("segment {top}, which was put into use"), "no such file"))
            }
            _ => Ok(()),
        }
    }
}

/// Reads a log. Errors: corruption, an unknown version, or the disk's.
pub(crate) fn recover(disk: &dyn Disk, dir: &str) -> Result<Found> {
    let names = names(disk, dir)?;
    names.check_top(dir)?;
    let Names { segments: sequences, spares, unfinished, tops } = names;
    let mut found = Found { spares, unfinished, tops, ..Found::default() };
    let mut scanners = Vec::with_capacity(sequences.len());
    for (i, sequence) in sequences.iter().enumerate() {
        let path = disk::join(dir, &Name::Segment(*sequence).file());
        if let Some(before) = i.checked_sub(1).and_then(|i| sequences.get(i))
            && before + 1 != *sequence
        {
            let missing = disk::join(dir, &Name::Segment(before + 1).file());
            return Err(WalError::corrupt(&missing, 0, format!("segment {}", before + 1), "no such file"));
        }
        let scanner = Scanner::open(disk, &path, *sequence)?;
        if i == 0 {
            found.log_id = scanner.header.log_id;
        } else if scanner.header.log_id != found.log_id {
            let (expected, got) = (format!("log {:016x}", found.log_id), format!("{:016x}", scanner.header.log_id));
            return Err(WalError::corrupt(&path, 16, expected, got));
        }
        scanners.push(scanner);
    }
    let bases: Vec<Lsn> = scanners.iter().map(|s| s.header.base).collect();
    let whole = sequences.first() == Some(&1);
    let mut replay = Replay { found: &mut found, whole, stated: BTreeSet::new(), early: BTreeMap::new() };
    let mut chain_epoch = 0;
    for (i, scanner) in scanners.iter_mut().enumerate() {
        let stop = bases.get(i + 1).copied();
        let sequence = scanner.header.sequence;
        let path = scanner.path.clone();
        replay.found.unstated = replay.found.groups.groups.keys().copied().collect();
        replay.found.epoch = replay.found.epoch.max(scanner.header.epoch);
        replay.found.claimed = replay.found.claimed.max(scanner.header.base);
        let end = scanner
            .chain(stop, &mut chain_epoch, |header, at, body| replay.frame(&path, sequence, header, at, body))?;
        match stop {
            Some(stop) if end.lsn == stop => {}
            Some(stop) => return Err(refuse(&path, &end, stop)),
            None => tail(scanner, &end, replay.found)?,
        }
        replay.found.epoch = replay.found.epoch.max(chain_epoch);
        replay.found.end = end.lsn;
        let (header, end) = (scanner.header, end.offset);
        replay.found.segments.push(FoundSegment { path, header, end, live: 0 });
    }
    if let Some(broken) = replay.early.into_values().find_map(|early| early.broken) {
        return Err(broken);
    }
    settle(&mut found)?;
    for place in found.groups.groups.values().flat_map(|g| &g.places) {
        if let Some(segment) = found.segments.iter_mut().find(|s| s.header.sequence == place.segment) {
            segment.live += place.bytes();
        }
    }
    Ok(found)
}

/// Every entry that the log calls live must have been found.
fn settle(found: &mut Found) -> Result<()> {
    let file = found.segments.first().map_or_else(String::new, |s| s.path.clone());
    for (id, group) in &mut found.groups.groups {
        if let Err(index) = group.settle() {
            let expected = format!("entry {index} of group {id}, which the log calls live");
            return Err(WalError::corrupt(&file, SEGMENT_HEADER as u64, expected, "no record of it in any segment"));
        }
    }
    Ok(())
}

/// The error for a chain that ends below what was durable.
fn refuse(path: &str, end: &ChainEnd, durable: Lsn) -> WalError {
    let (expected, got) = match &end.why {
        Some(NoFrame::Unknown(what)) => {
            return WalError::Unsupported { file: path.to_string(), offset: end.offset, what: what.clone() };
        }
        Some(NoFrame::Damaged { expected, got }) => (expected.clone(), got.clone()),
        Some(NoFrame::Blank) => (format!("frame of LSN {}", end.lsn), "nothing written here".to_string()),
        None => (format!("frame of LSN {}", end.lsn), "end of the segment".to_string()),
    };
    WalError::corrupt(path, end.offset, format!("{expected} (all below LSN {durable} was durable)"), got)
}

/// Tells the tail of the last segment from corruption.
fn tail(scanner: &mut Scanner, end: &ChainEnd, found: &mut Found) -> Result<()> {
    if let Some(NoFrame::Unknown(_)) = end.why {
        return Err(refuse(&scanner.path, end, end.lsn));
    }
    let beyond = scanner.beyond(end.offset + u64::from(scanner.header.block))?;
    if beyond.durable > end.lsn {
        return Err(refuse(&scanner.path, end, beyond.durable));
    }
    found.epoch = found.epoch.max(beyond.epoch).max(end.torn.map_or(0, |h| h.epoch));
    let reason = match &end.why {
        Some(NoFrame::Damaged { expected, got }) => format!("expected {expected}, got {got}"),
        _ => "nothing written here".to_string(),
    };
    // Without an intact header there or behind, it is the blank or recycled rest of the segment.
    if end.torn.is_some() || beyond.headers > 0 {
        found.cut = Some(Cut {
            file: scanner.path.clone(),
            offset: end.offset,
            lsn: end.lsn,
            reason,
            dropped_frames: beyond.headers,
        });
    }
    Ok(())
}

/// A group's records ahead of its first state. Earlier builds left a segment without states when they had been killed
/// right after its activation: once that is the oldest, its records follow others that are gone.
#[derive(Default)]
struct Early {
    /// The last place of each index.
    places: BTreeMap<u64, Place>,
    /// The first record that did not fit: corruption, unless a state follows.
    broken: Option<WalError>,
}

struct Replay<'a> {
    found: &'a mut Found,
    /// No segment has left the log yet.
    whole: bool,
    /// Groups of which all is known since a state or their removal.
    stated: BTreeSet<u32>,
    early: BTreeMap<u32, Early>,
}

impl Replay<'_> {
    fn frame(&mut self, path: &str, sequence: u64, header: &FrameHeader, at: u64, body: &[u8]) -> Result<()> {
        self.found.frames += 1;
        self.found.claimed = self.found.claimed.max(header.durable);
        let log_id = self.found.log_id;
        let walked = frame::each_record(log_id, header, body, |record, offset| {
            self.record(path, sequence, at + offset as u64, record)
        });
        match walked {
            Ok(done) => done,
            Err((offset, BadRecord::Unknown(what))) => {
                Err(WalError::Unsupported { file: path.to_string(), offset: at + offset as u64, what })
            }
            Err((offset, bad)) => {
                let (expected, got) = bad.describe();
                Err(WalError::corrupt(path, at + offset as u64, expected, got))
            }
        }
    }

    /// Says that all is known of a group from here on. If that was not so before, what came of it until here.
    fn state_known(&mut self, group: u32) -> Option<Early> {
        self.found.unstated.remove(&group);
        (!self.whole && self.stated.insert(group)).then(|| self.early.remove(&group).unwrap_or_default())
    }

    fn record(&mut self, path: &str, sequence: u64, offset: u64, r: RecordView<'_>) -> Result<()> {
        self.found.records += 1;
        if r.kind == Kind::GroupState {
            return self.group_state(path, offset, r);
        }
        if r.kind == Kind::Remove {
            self.state_known(r.group);
        }
        // Segments are at most 2 GiB, so offsets and lengths fit.
        let place = Place { segment: sequence, offset: offset as u32, len: r.payload.len() as u32 };
        let applied = self.found.groups.apply(r.group, r.kind, r.index, r.payload, place, &mut |_| ());
        let applied = applied.map_err(|got| WalError::corrupt(path, offset, "a record that fits the ones before", got));
        if self.whole || self.stated.contains(&r.group) {
            return applied;
        }
        let early = self.early.entry(r.group).or_default();
        if matches!(r.kind, Kind::Entry | Kind::Moved) {
            early.places.insert(r.index, place);
        }
        early.broken = early.broken.take().or(applied.err());
        Ok(())
    }

    fn group_state(&mut self, path: &str, offset: u64, r: RecordView<'_>) -> Result<()> {
        let expected = format!("the state of group {}", r.group);
        let view = decode_state(r.payload).map_err(|got| WalError::corrupt(path, offset, expected.as_str(), got))?;
        if let Some(Early { mut places, .. }) = self.state_known(r.group) {
            places.retain(|index, _| (view.first..view.next).contains(index));
            self.found.groups.groups.insert(r.group, Group { moved: places, ..view.into_group() });
            return Ok(());
        }
        match self.found.groups.groups.get(&r.group) {
            None => Err(WalError::corrupt(path, offset, format!("no state of unknown group {}", r.group), "one")),
            Some(known) if StateView::of(known) == view => Ok(()),
            Some(known) => {
                let known = StateView::of(known);
                let expected = format!("{expected}: entries {}..{}", known.first, known.next);
                Err(WalError::corrupt(path, offset, expected, format!("entries {}..{}", view.first, view.next)))
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use olly_env::sim::{CrashPolicy, SimClock, SimDisk};
    use olly_env::{AlignedBuf, Env};

    use super::*;
    use crate::frame::FrameBuilder;
    use crate::options::WalOptions;
    use crate::segment::MIN_SEGMENT;
    use crate::state::encode_state;
    use crate::wal::Wal;

    /// Kind, index and payload of records of group 0.
    type Records<'a> = &'a [(Kind, u64, &'a str)];

    /// Segments of one frame each. A state is that of the records before it; the first `gone` segments are left out.
    fn planted(segments: &[Records<'_>], gone: u64) -> SimDisk {
        let (disk, mut groups, mut base) = (SimDisk::new(), Groups::default(), 0);
        for (sequence, records) in (1u64..).zip(segments) {
            let mut frame = FrameBuilder::new(7, base, AlignedBuf::with_capacity(4096));
            for &(kind, index, payload) in *records {
                if kind == Kind::GroupState {
                    frame.push(0, kind, index, &encode_state(&groups.groups[&0]));
                } else {
                    let place = Place { segment: sequence, offset: 0, len: 0 };
                    groups.apply(0, kind, index, payload.as_bytes(), place, &mut |_| ()).unwrap();
                    frame.push(0, kind, index, payload.as_bytes());
                }
            }
            let header = SegmentHeader { log_id: 7, sequence, base, size: MIN_SEGMENT, block: 512, epoch: 1 };
            let sealed = frame.seal(sequence, base, 1, 512);
            base += sealed.len() as u64;
            let mut image = header.encode().to_vec();
            image.extend_from_slice(sealed.as_slice());
            image.resize(MIN_SEGMENT as usize, 0);
            if sequence > gone {
                disk.plant(&format!("wal/{}", Name::Segment(sequence).file()), &image);
            }
        }
        disk
    }

    fn open(disk: &SimDisk) -> Result<Wal> {
        let env = Env::sim_with(1, Arc::new(disk.clone()), Arc::new(SimClock::new()));
        Wal::open(&env, "wal", WalOptions::for_tests()).map(|(wal, _)| wal)
    }

    #[test]
    fn a_segment_that_an_earlier_build_left_without_states_can_be_the_oldest() {
        use Kind::{Entry, GroupState, HardState, Moved, Purge, Truncate};
        let first: Records<'_> = &[(HardState, 0, "vote"), (Entry, 0, "a"), (Entry, 1, "b"), (Entry, 2, "c")];
        let bare: Records<'_> =
            &[(Purge, 0, ""), (Entry, 3, "cut"), (Truncate, 3, ""), (Entry, 3, "d"), (Moved, 1, "b")];
        let check = |wal: &Wal| {
            let group = wal.group(0).unwrap();
            assert_eq!((group.entries, group.hard_state.as_deref()), (1..4, Some(&b"vote"[..])));
            let read = wal.read(0, 1..4, usize::MAX).unwrap();
            assert_eq!(read.iter().flat_map(|(_, payload)| payload.to_vec()).collect::<Vec<u8>>(), b"bcd");
        };
        check(&open(&planted(&[first, bare, &[(GroupState, 0, ""), (Moved, 2, "c")]], 1)).unwrap());
        // An entry that is nowhere is missed as ever, and so is the state.
        assert!(matches!(open(&planted(&[first, bare, &[(GroupState, 0, "")]], 1)), Err(WalError::Corrupt(_))));
        assert!(matches!(open(&planted(&[first, bare], 1)), Err(WalError::Corrupt(_))));
        // While it is the last one it gets its states, behind its records.
        let bare = [bare, &[(Moved, 2, "c")]].concat();
        let mut disk = planted(&[first, &bare], 0);
        for segments in [2, 1] {
            let wal = open(&disk).unwrap();
            assert_eq!(wal.metrics().segments, segments);
            check(&wal);
            wal.run();
            disk = disk.after_crash(CrashPolicy::DropAll, 0);
        }
    }
}
