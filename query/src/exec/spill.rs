//! Where a query's sorts and aggregations spill: a folder of its own, made with the first file.
//!
//! Invariant: a query that spills nothing touches no disk, and its files share one limit, whichever of its subqueries wrote them.
//! They keep no descriptors, which the log may need.

use crate::plan::udf::{SPILL_LIMIT, from_df, to_df};
use bytes::Bytes;
use datafusion::common::{DataFusionError, Result as DfResult};
use datafusion::execution::disk_manager::{DiskManager, DiskManagerBuilder, DiskManagerMode};
use datafusion::execution::{SpillFile, SpillWriter, TempFileFactory};
use futures::Stream;
use olly_env::scratch::ScratchFile;
use olly_types::{Code, Error, Result};
use parking_lot::Mutex;
use std::io::{self, BufWriter, Write};
use std::path::PathBuf;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

/// Bytes that are read at once.
pub(super) const READ_BYTES: u64 = 128 << 10;
/// Bytes that are gathered for a write. Arrow gives each buffer of a batch and each padding by itself, and each write opens the file.
const WRITE_BYTES: usize = 64 << 10;

/// The spilled files of one query.
#[derive(Debug)]
pub struct Spill {
    /// The server's folder for all queries.
    folder: PathBuf,
    /// Bytes that the query may have there at once.
    limit: u64,
    own: Mutex<Option<Arc<Folder>>>,
}

/// The query's folder.
#[derive(Debug)]
struct Folder {
    /// Makes the folder, and removes it when it is dropped. It is asked for no files: it would keep each of them open.
    _maker: DiskManager,
    path: PathBuf,
    limit: u64,
    used: AtomicU64,
    /// Files so far.
    made: AtomicU64,
}

impl Spill {
    pub fn new(folder: PathBuf, limit: u64) -> Spill {
        Spill { folder, limit, own: Mutex::new(None) }
    }

    /// Bytes that lie there now.
    pub fn used(&self) -> u64 {
        self.own.lock().as_ref().map_or(0, |folder| folder.used.load(Ordering::Relaxed))
    }

    fn own(&self) -> Result<Arc<Folder>> {
        let mut own = self.own.lock();
        if let Some(made) = &*own {
            return Ok(Arc::clone(made));
        }
        let builder = DiskManagerBuilder::default().with_mode(DiskManagerMode::Directories(vec![self.folder.clone()]));
        let maker = builder.build().map_err(from_df)?;
        let path =
            maker.temp_dir_paths().pop().ok_or_else(|| Error::new(Code::LogicalError, "no folder to spill to"))?;
        let (used, made) = (AtomicU64::new(0), AtomicU64::new(0));
        Ok(Arc::clone(own.insert(Arc::new(Folder { _maker: maker, path, limit: self.limit, used, made }))))
    }
}

impl TempFileFactory for Spill {
    fn create_temp_file(&self, _description: &str) -> DfResult<Arc<dyn SpillFile>> {
        let folder = self.own().map_err(to_df)?;
        let file = ScratchFile::at(folder.path.join(folder.made.fetch_add(1, Ordering::Relaxed).to_string()));
        Ok(Arc::new(Handle(Arc::new(Spilled { file, folder, bytes: AtomicU64::new(0) }))))
    }
}

/// A file, from its first write until its last handle goes.
struct Spilled {
    file: ScratchFile,
    folder: Arc<Folder>,
    bytes: AtomicU64,
}

impl Spilled {
    fn append(&self, data: &[u8]) -> io::Result<()> {
        let (more, limit) = (data.len() as u64, self.folder.limit);
        let written = if self.folder.used.fetch_add(more, Ordering::Relaxed) + more > limit {
            Err(io::Error::other(format!("the {SPILL_LIMIT} would be more than {limit} bytes")))
        } else {
            self.file.append(data)
        };
        if written.is_ok() {
            self.bytes.fetch_add(more, Ordering::Release);
        } else {
            self.folder.used.fetch_sub(more, Ordering::Relaxed);
        }
        written
    }
}

impl Drop for Spilled {
    fn drop(&mut self) {
        self.folder.used.fetch_sub(self.bytes.load(Ordering::Relaxed), Ordering::Relaxed);
    }
}

/// A file as DataFusion holds it. Its readers and writers may outlive that, so they share what is inside.
struct Handle(Arc<Spilled>);

impl SpillFile for Handle {
    fn size(&self) -> Option<u64> {
        Some(self.0.bytes.load(Ordering::Acquire))
    }

    fn read_stream(&self) -> DfResult<Pin<Box<dyn Stream<Item = DfResult<Bytes>> + Send>>> {
        let (spilled, mut at) = (Arc::clone(&self.0), 0u64);
        let pieces = std::iter::from_fn(move || {
            // A repartition reads a file while it grows.
            let (from, length) = (at, spilled.bytes.load(Ordering::Acquire).saturating_sub(at).min(READ_BYTES));
            at += length;
            (length > 0)
                .then(|| spilled.file.read(from, length as usize).map(Bytes::from).map_err(DataFusionError::IoError))
        });
        Ok(Box::pin(futures::stream::iter(pieces)))
    }

    fn open_writer(&self) -> DfResult<Box<dyn SpillWriter>> {
        Ok(Box::new(Writer(BufWriter::with_capacity(WRITE_BYTES, Handle(Arc::clone(&self.0))))))
    }
}

impl Write for Handle {
    fn write(&mut self, data: &[u8]) -> io::Result<usize> {
        self.0.append(data).map(|()| data.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

/// A `BufWriter` that can be a [`SpillWriter`]. Readers see what is flushed: a repartition flushes before it tells them of a batch.
struct Writer(BufWriter<Handle>);

impl Write for Writer {
    fn write(&mut self, data: &[u8]) -> io::Result<usize> {
        self.0.write(data)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

impl SpillWriter for Writer {
    fn finish(&mut self) -> DfResult<()> {
        self.flush().map_err(DataFusionError::IoError)
    }
}
