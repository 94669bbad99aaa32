//! Files that nobody needs after a crash: what queries spill.
//!
//! They do not go through a [`Disk`](crate::Disk): nothing here is durable, and an error is its query's alone, where one of the node's
//! disk stops the node. Invariant: a file is open only during one read or write, so that however many there are, a thread takes one
//! descriptor.

use std::fs::{File, OpenOptions};
use std::io::{self, Write};
use std::os::unix::fs::FileExt;
use std::path::PathBuf;

/// A file from its first write until this is dropped.
#[derive(Debug)]
pub struct ScratchFile(PathBuf);

impl ScratchFile {
    /// Touches no disk yet. The folder must be there by the first write.
    pub fn at(path: PathBuf) -> ScratchFile {
        ScratchFile(path)
    }

    /// Adds bytes at the end. After an error some of them may be there.
    pub fn append(&self, data: &[u8]) -> io::Result<()> {
        OpenOptions::new().create(true).append(true).open(&self.0)?.write_all(data)
    }

    /// `length` bytes from `offset` on; an error where the file ends before.
    pub fn read(&self, offset: u64, length: usize) -> io::Result<Vec<u8>> {
        let mut data = vec![0; length];
        File::open(&self.0)?.read_exact_at(&mut data, offset)?;
        Ok(data)
    }
}

impl Drop for ScratchFile {
    fn drop(&mut self) {
        // What stays goes with its folder.
        let _ = std::fs::remove_file(&self.0);
    }
}
