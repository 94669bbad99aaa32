//! The machine's disk: a folder, reached through the operating system.
//!
//! Invariant: every path stays inside the root (components are checked), and a handle opened `durable` has its bytes
//! on the device when a write returns, whether the file system takes `O_DIRECT` or not. A root that is moved or replaced is an I/O
//! error from then on: open files would stay in one folder, and new ones go to another.

use std::fs;
use std::io::ErrorKind;
use std::os::unix::fs::{DirBuilderExt, FileExt, MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Arc, Weak};
use std::time::Duration;

use parking_lot::Mutex;
use rustix::fs::{AtFlags, FlockOperation, OFlags, StatxFlags};
use rustix::io::Errno;

use crate::disk::{DirEntry, Disk, DiskError, File, LockGuard, Open, Result, components};

/// Direct-write block assumed where the kernel (before 6.1) does not tell.
const DEFAULT_DIRECT_BLOCK: usize = 4096;
const EINVAL: i32 = 22;
/// How often an open that waits for a descriptor is tried again, and the time in between.
const DESCRIPTOR_TRIES: u32 = 500;
const DESCRIPTOR_PAUSE: Duration = Duration::from_millis(20);

/// A folder of the machine's file system.
pub struct RealDisk {
    /// Without links, which may come to lead elsewhere.
    root: PathBuf,
    /// The folder that this was when it was opened.
    folder: fs::File,
    /// Files that are open for durable writes, by the paths that this process has given them.
    durable: Mutex<Vec<(String, Weak<RealFile>)>>,
}

/// Bytes of the file system that a folder is on, full or not; None where the system does not say.
pub fn total_space(folder: &Path) -> Option<u64> {
    rustix::fs::statvfs(folder).ok().map(|stat| stat.f_blocks.saturating_mul(stat.f_frsize))
}

impl RealDisk {
    /// Opens `root`, creating it and its parents when missing, each durable in the one above. A new `root` is closed to all but its
    /// owner and group.
    pub fn open(root: &Path) -> Result<RealDisk> {
        let error = |e| DiskError::from_io("create_dir", &root.display().to_string(), &e);
        let missing = root.ancestors().take_while(|folder| !folder.as_os_str().is_empty() && !folder.exists()).count();
        root.parent().map_or(Ok(()), fs::create_dir_all).map_err(error)?;
        fs::DirBuilder::new().recursive(true).mode(0o750).create(root).map_err(error)?;
        // Also those that were there: an earlier run may have ended between the two steps.
        for (level, above) in root.ancestors().skip(1).enumerate() {
            // One that may be written and not read cannot be synced. An error counts only where something was made:
            // the others may be on a file system that knows no sync.
            if let Ok(above) = fs::File::open(Path::new(".").join(above))
                && let Err(e) = above.sync_all()
                && level < missing
            {
                return Err(error(e));
            }
        }
        // A relative path may be all that this user can follow.
        let root = root.canonicalize().unwrap_or_else(|_| root.to_path_buf());
        let folder = options(Open::READ).custom_flags(OFlags::PATH.bits().cast_signed()).open(&root).map_err(error)?;
        Ok(RealDisk { root, folder, durable: Mutex::default() })
    }

    fn path(&self, op: &'static str, path: &str) -> Result<PathBuf> {
        if has_left(&self.folder, &self.root) {
            return Err(gone(op, &self.root.display().to_string()));
        }
        let mut full = self.root.clone();
        for part in components(op, path)? {
            full.push(part);
        }
        Ok(full)
    }

    /// Takes those out of the watched files that this process is about to rename, remove or replace.
    fn unwatch(&self, path: &str) -> Vec<Weak<RealFile>> {
        self.durable.lock().extract_if(.., |(own, _)| own == path).map(|(_, file)| file).collect()
    }

    /// Fails where a file that takes durable writes is no longer at its path: they would succeed, and no start would find them.
    fn check_names(&self) -> Result<()> {
        let mut durable = self.durable.lock();
        durable.retain(|(_, file)| file.strong_count() > 0);
        let is_lost = |(path, file): &&(String, Weak<RealFile>)| {
            file.upgrade().is_some_and(|file| has_left(&file.buffered, &self.root.join(path)))
        };
        durable.iter().find(is_lost).map_or(Ok(()), |(path, _)| Err(gone("write", path)))
    }

    /// Locks the file that `open` gives, and the root too: a lock file that somebody has removed as stale would be made anew, and
    /// let a second writer in.
    fn locked(&self, path: &str, open: &fs::OpenOptions, how: FlockOperation) -> Result<Box<dyn LockGuard>> {
        let root = locked_folder(&self.root, path, how)?;
        let file = open.open(self.path("lock", path)?).map_err(|e| DiskError::from_io("lock", path, &e))?;
        match rustix::fs::flock(&file, how) {
            Ok(()) => Ok(Box::new(RealLock { _file: Some(file), _folder: root })),
            Err(Errno::WOULDBLOCK) => Err(DiskError::Locked { path: path.to_string() }),
            Err(e) => Err(DiskError::from_io("lock", path, &e.into())),
        }
    }
}

/// The folder, open and locked as far as that goes: not all file systems lock folders (NFS), and one may be entered without being read.
/// `named`: what the error calls the lock.
fn locked_folder(folder: &Path, named: &str, how: FlockOperation) -> Result<Option<fs::File>> {
    match fs::File::open(folder).ok() {
        Some(open) if rustix::fs::flock(&open, how) == Err(Errno::WOULDBLOCK) => {
            Err(DiskError::Locked { path: named.to_string() })
        }
        open => Ok(open),
    }
}

/// Whether a path leads to something else than an open file, or to nothing. Where the system does not say, it has not.
fn has_left(file: &fs::File, path: &Path) -> bool {
    match (file.metadata(), fs::metadata(path)) {
        (Ok(own), Ok(found)) => (own.dev(), own.ino()) != (found.dev(), found.ino()),
        (_, found) => found.is_err_and(|e| matches!(e.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory)),
    }
}

fn gone(op: &'static str, path: &str) -> DiskError {
    let message = "it was moved, removed or replaced while it was in use".to_string();
    DiskError::Io { op, path: path.to_string(), errno: 0, message }
}

fn options(how: Open) -> fs::OpenOptions {
    let mut o = fs::OpenOptions::new();
    o.read(true).write(how.write).truncate(how.truncate);
    if how.create_new {
        o.create_new(true);
    } else {
        o.create(how.create);
    }
    o
}

/// An open that found no descriptor has not touched the disk, so it may be tried again, as no write or sync may.
fn opened(options: &fs::OpenOptions, path: &Path, waits: bool) -> std::io::Result<fs::File> {
    let mut tries = if waits { DESCRIPTOR_TRIES } else { 0 };
    loop {
        match options.open(path) {
            Err(e) if tries > 0 && DiskError::from_io("open", "", &e).no_descriptor() => tries -= 1,
            done => return done,
        }
        std::thread::sleep(DESCRIPTOR_PAUSE);
    }
}

impl Disk for RealDisk {
    fn open(&self, path: &str, how: Open) -> Result<Arc<dyn File>> {
        let full = self.path("open", path)?;
        let error = |e: std::io::Error| DiskError::from_io("open", path, &e);
        let buffered = opened(&options(how), &full, how.waits).map_err(error)?;
        let mut direct = None;
        if how.durable {
            // The name exists now, so the second handle neither creates nor truncates.
            let mut o = options(Open { create: false, create_new: false, truncate: false, ..how });
            o.custom_flags((OFlags::DIRECT | OFlags::DSYNC).bits().cast_signed());
            direct = match opened(&o, &full, how.waits) {
                Ok(file) => direct_block(&file).map(|block| (file, block)),
                Err(e) if e.raw_os_error() == Some(EINVAL) => None,
                Err(e) => return Err(error(e)),
            };
        }
        let (direct, alignment) = match direct {
            Some((file, block)) => (Some(file), block),
            None => (None, 1),
        };
        let use_direct = AtomicBool::new(direct.is_some());
        let path = path.to_string();
        let file = Arc::new(RealFile { buffered, direct, use_direct, durable: how.durable, alignment, path });
        if how.durable {
            self.durable.lock().push((file.path.clone(), Arc::downgrade(&file)));
        }
        Ok(file)
    }

    fn rename(&self, from: &str, to: &str) -> Result<()> {
        let (old, new) = (self.path("rename", from)?, self.path("rename", to)?);
        let (moved, _replaced) = (self.unwatch(from), self.unwatch(to));
        fs::rename(old, new).map_err(|e| DiskError::from_io("rename", from, &e))?;
        self.durable.lock().extend(moved.into_iter().map(|file| (to.to_string(), file)));
        Ok(())
    }

    fn remove(&self, path: &str) -> Result<()> {
        self.unwatch(path);
        fs::remove_file(self.path("remove", path)?).map_err(|e| DiskError::from_io("remove", path, &e))
    }

    fn remove_dir(&self, path: &str) -> Result<()> {
        fs::remove_dir(self.path("remove_dir", path)?).map_err(|e| DiskError::from_io("remove_dir", path, &e))
    }

    fn create_dir_all(&self, path: &str) -> Result<()> {
        fs::create_dir_all(self.path("create_dir", path)?).map_err(|e| DiskError::from_io("create_dir", path, &e))
    }

    fn list(&self, path: &str) -> Result<Vec<DirEntry>> {
        let error = |e: std::io::Error| DiskError::from_io("list", path, &e);
        let mut entries = Vec::new();
        for entry in fs::read_dir(self.path("list", path)?).map_err(error)? {
            let entry = entry.map_err(error)?;
            let is_dir = entry.file_type().map_err(error)?.is_dir();
            // A name that is not UTF-8 is not ours; a lossy form keeps it visible in listings.
            entries.push(DirEntry { name: entry.file_name().to_string_lossy().into_owned(), is_dir });
        }
        entries.sort();
        Ok(entries)
    }

    fn sync_dir(&self, path: &str) -> Result<()> {
        let error = |e: std::io::Error| DiskError::from_io("sync_dir", path, &e);
        opened(&options(Open::READ), &self.path("sync_dir", path)?, true).map_err(error)?.sync_all().map_err(error)
    }

    fn exists(&self, path: &str) -> Result<bool> {
        self.path("exists", path)?.try_exists().map_err(|e| DiskError::from_io("exists", path, &e))
    }

    fn lock(&self, path: &str) -> Result<Box<dyn LockGuard>> {
        let open = options(Open { write: true, create: true, ..Open::READ });
        self.locked(path, &open, FlockOperation::NonBlockingLockExclusive)
    }

    fn lock_to_read(&self, path: &str) -> Result<Box<dyn LockGuard>> {
        self.locked(path, &options(Open::READ), FlockOperation::NonBlockingLockShared)
    }

    fn lock_folder(&self, path: &str) -> Result<Box<dyn LockGuard>> {
        let folder = locked_folder(&self.path("lock", path)?, path, FlockOperation::NonBlockingLockExclusive)?;
        Ok(Box::new(RealLock { _file: None, _folder: folder }))
    }

    fn free_space(&self) -> Result<u64> {
        self.check_names()?;
        let stat = rustix::fs::statvfs(self.path("statvfs", "")?)
            .map_err(|e| DiskError::from_io("statvfs", "", &std::io::Error::from(e)))?;
        Ok(stat.f_bavail.saturating_mul(stat.f_frsize))
    }
}

/// Keeps the descriptors, and with them the lock.
struct RealLock {
    _file: Option<fs::File>,
    _folder: Option<fs::File>,
}

impl LockGuard for RealLock {}

/// The block of direct writes, or `None` where the file system has none.
fn direct_block(file: &fs::File) -> Option<usize> {
    match rustix::fs::statx(file, c"", AtFlags::EMPTY_PATH, StatxFlags::DIOALIGN) {
        Ok(stat) if stat.stx_mask & StatxFlags::DIOALIGN.bits() != 0 => {
            let block = stat.stx_dio_offset_align as usize;
            (block.is_power_of_two() && block <= DEFAULT_DIRECT_BLOCK).then(|| block.max(512))
        }
        _ => Some(DEFAULT_DIRECT_BLOCK),
    }
}

struct RealFile {
    buffered: fs::File,
    direct: Option<fs::File>,
    /// Cleared when the file system accepts the flag but not the write.
    use_direct: AtomicBool,
    durable: bool,
    alignment: usize,
    path: String,
}

impl RealFile {
    fn error(&self, op: &'static str, e: &std::io::Error) -> DiskError {
        DiskError::from_io(op, &self.path, e)
    }
}

impl File for RealFile {
    fn read_at(&self, offset: u64, buf: &mut [u8]) -> Result<usize> {
        let mut done = 0;
        while let Some(rest) = buf.get_mut(done..).filter(|rest| !rest.is_empty()) {
            match self.buffered.read_at(rest, offset + done as u64) {
                Ok(0) => break,
                Ok(n) => done += n,
                Err(e) if e.kind() == ErrorKind::Interrupted => {}
                Err(e) => return Err(self.error("read", &e)),
            }
        }
        Ok(done)
    }

    fn write_at(&self, offset: u64, buf: &[u8]) -> Result<()> {
        if let Some(direct) = self.direct.as_ref().filter(|_| self.use_direct.load(Ordering::Acquire)) {
            match direct.write_all_at(buf, offset) {
                Ok(()) => return Ok(()),
                Err(e) if e.raw_os_error() == Some(EINVAL) => {
                    // Misaligned: the caller's mistake. Aligned: a file system that takes the flag and not the write.
                    let aligned = |n: usize| n.is_multiple_of(self.alignment);
                    if !aligned(buf.len()) || !aligned(offset as usize) || !aligned(buf.as_ptr() as usize) {
                        let message = format!("direct write of {} bytes at {offset} is misaligned", buf.len());
                        return Err(DiskError::Invalid { op: "write", path: self.path.clone(), message });
                    }
                    self.use_direct.store(false, Ordering::Release);
                }
                Err(e) => return Err(self.error("write", &e)),
            }
        }
        self.buffered.write_all_at(buf, offset).map_err(|e| self.error("write", &e))?;
        if self.durable { self.sync_data() } else { Ok(()) }
    }

    fn sync_data(&self) -> Result<()> {
        self.buffered.sync_data().map_err(|e| self.error("sync", &e))
    }

    fn sync_all(&self) -> Result<()> {
        self.buffered.sync_all().map_err(|e| self.error("sync", &e))
    }

    fn set_len(&self, len: u64) -> Result<()> {
        self.buffered.set_len(len).map_err(|e| self.error("set_len", &e))
    }

    fn len(&self) -> Result<u64> {
        Ok(self.buffered.metadata().map_err(|e| self.error("stat", &e))?.len())
    }

    fn alignment(&self) -> usize {
        self.alignment
    }

    fn is_direct(&self) -> bool {
        self.use_direct.load(Ordering::Acquire)
    }
}
