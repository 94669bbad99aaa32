//! The part files that are open. A node may have more parts than its process has descriptors: a file that was not read for long is
//! closed, and opened again by its name when it is.
//!
//! Invariant: while a [`Handle`] lives its name is that of its file, unless [`Handle::keep`] came first. Who reads a file that is open
//! takes no lock that other parts share. Beyond the limit are only those that are kept, and closed ones until their reads end.

use crate::error::{Error, Result, later};
use olly_env::{Disk, File, Open};
use parking_lot::Mutex;
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};

struct Slot {
    file: Arc<dyn File>,
    /// Second chance: set at a read, cleared by the hand.
    used: AtomicBool,
}

#[derive(Default)]
struct Ring {
    /// By the numbers of their handles.
    slots: BTreeMap<u64, Arc<Slot>>,
    hand: u64,
}

impl Ring {
    /// Takes out the next that was not read since the hand last passed.
    fn evict(&mut self) -> Option<Arc<Slot>> {
        let round = || self.slots.range(self.hand..).chain(self.slots.range(..self.hand));
        let idle = round().find(|(_, slot)| !slot.used.swap(false, Ordering::Relaxed));
        let number = *idle.or_else(|| round().next())?.0;
        self.hand = number;
        self.slots.remove(&number)
    }
}

/// The open part files of all shards of a node.
pub struct OpenFiles {
    limit: u64,
    ring: Mutex<Ring>,
}

impl OpenFiles {
    /// At most `limit` files, and one at least.
    pub fn new(limit: u64) -> Arc<OpenFiles> {
        Arc::new(OpenFiles { limit: limit.max(1), ring: Mutex::default() })
    }

    /// Files that are open, and the most there may be.
    pub fn fill(&self) -> (u64, u64) {
        (self.ring.lock().slots.len() as u64, self.limit)
    }

    fn add(&self, number: u64, file: Arc<dyn File>) -> Weak<Slot> {
        let slot = Arc::new(Slot { file, used: AtomicBool::new(true) });
        let weak = Arc::downgrade(&slot);
        let mut ring = self.ring.lock();
        let _closed = if ring.slots.len() as u64 >= self.limit { ring.evict() } else { None };
        ring.slots.insert(number, slot);
        drop(ring);
        weak
    }
}

enum Held {
    /// Open for as long as [`OpenFiles`] has it.
    Shared(Weak<Slot>),
    /// Its name may be another file's by now. The error: it was gone before that.
    Kept(Result<Arc<dyn File>>),
}

/// A part's file, open or not.
pub(crate) struct Handle {
    files: Arc<OpenFiles>,
    disk: Arc<dyn Disk>,
    path: String,
    number: u64,
    held: Mutex<Held>,
}

impl Handle {
    /// Opens nothing yet. `number` is no other handle's.
    pub fn new(files: &Arc<OpenFiles>, disk: &Arc<dyn Disk>, path: &str, number: u64) -> Handle {
        let held = Mutex::new(Held::Shared(Weak::new()));
        Handle { files: Arc::clone(files), disk: Arc::clone(disk), path: path.to_string(), number, held }
    }

    /// The file, which stays open while the answer is held. One that is not there is damage; other errors are the disk's.
    pub fn open(&self) -> Result<Arc<dyn File>> {
        let mut held = self.held.lock();
        let open = match &*held {
            Held::Shared(slot) => slot.upgrade(),
            Held::Kept(file) => return file.clone(),
        };
        if let Some(slot) = open {
            slot.used.store(true, Ordering::Relaxed);
            return Ok(Arc::clone(&slot.file));
        }
        let file = match self.disk.open(&self.path, Open::READ) {
            Err(e) if e.is_not_found() => return Err(Error::damaged("a part file", "no such file").at(&self.path, 0)),
            opened => opened?,
        };
        *held = Held::Shared(self.files.add(self.number, Arc::clone(&file)));
        Ok(file)
    }

    /// The same for a read, to which a lack of descriptors says nothing of the part or the disk: it passes.
    pub fn get(&self) -> Result<Arc<dyn File>> {
        self.open().map_err(later)
    }

    /// Holds the file open from now on, so that another may take its name.
    pub fn keep(&self) -> Result<()> {
        let file = match self.get() {
            Err(e) if !matches!(e, Error::Corrupt { .. }) => return Err(e),
            file => file,
        };
        *self.held.lock() = Held::Kept(file);
        Ok(())
    }

    /// Removes the file. If this fails it is an orphan, which the next start removes.
    pub fn remove(&self) {
        let _ = self.disk.remove(&self.path);
    }
}

impl Drop for Handle {
    fn drop(&mut self) {
        // Not closed under the lock: a file without a name gives its blocks back then.
        let _closed = self.files.ring.lock().slots.remove(&self.number);
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_env::sim::{Fault, FaultKind, SimDisk};

    /// Files of one byte, their number, of which two may be open.
    fn handles(count: u8) -> (SimDisk, Arc<OpenFiles>, Vec<Handle>) {
        let (sim, files) = (SimDisk::new(), OpenFiles::new(2));
        let disk: Arc<dyn Disk> = Arc::new(sim.clone());
        let handle = |n: u8| {
            sim.plant(&format!("d/{n}"), &[n]);
            Handle::new(&files, &disk, &format!("d/{n}"), u64::from(n))
        };
        let handles = (0..count).map(handle).collect();
        (sim, files, handles)
    }

    fn byte(handle: &Handle) -> Result<u8> {
        let mut buf = [0xff];
        handle.get()?.read_at(0, &mut buf)?;
        Ok(buf[0])
    }

    #[test]
    fn no_more_are_open_than_may_be() {
        let (sim, files, handles) = handles(5);
        for n in (0..5u8).cycle().take(12) {
            assert_eq!(byte(&handles[usize::from(n)]), Ok(n));
            assert!(files.fill().0 <= 2);
        }
        // The last one is open still.
        let before = sim.counts().reads;
        handles[1].get().unwrap();
        assert_eq!(sim.counts().reads, before);
        drop(handles);
        assert_eq!(files.fill(), (0, 2));
    }

    #[test]
    fn a_lack_of_descriptors_passes_and_a_missing_file_is_damage() {
        let (sim, _, handles) = handles(2);
        sim.set_fault(Some(Fault { at: 0, reads: true, kind: FaultKind::Emfile }));
        let told = olly_types::Error::from(byte(&handles[0]).unwrap_err());
        assert_eq!((told.code, told.class), (olly_types::Code::CannotOpenFile, olly_types::Class::Retry));
        assert!(told.message.contains("d/0") && told.message.contains("ulimit -n"), "{told}");
        assert_eq!(byte(&handles[0]), Ok(0));
        handles[1].remove();
        assert!(matches!(byte(&handles[1]), Err(Error::Corrupt { .. })));
    }

    #[test]
    fn a_file_that_is_kept_is_not_the_next_of_its_name() {
        let (sim, _, handles) = handles(6);
        handles[1].remove();
        for (n, handle) in handles.iter().enumerate().take(2) {
            handle.keep().unwrap();
            sim.plant(&format!("d/{n}"), &[9]);
        }
        for handle in &handles[2..] {
            byte(handle).unwrap();
        }
        assert_eq!(byte(&handles[0]), Ok(0));
        assert!(matches!(byte(&handles[1]), Err(Error::Corrupt { .. })));
    }
}
