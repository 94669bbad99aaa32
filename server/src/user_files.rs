//! The files that queries read and write by name: those in the folder `user_files` of the data folder.
//!
//! Invariant: no name leads out of the folder, whatever links are in it.

use olly_query::engine::files::{Files, MoreBytes, Ranges};
use olly_types::{Code, Error, Result, UnixNanos};
use std::io::{ErrorKind, Write};
use std::os::unix::fs::FileExt;
use std::path::{Component, Path, PathBuf};
use std::sync::Arc;
use std::time::UNIX_EPOCH;

/// Bytes that are read of a file at once.
const PIECE: u64 = 256 << 10;
/// Those at the end of a piece that are read again with the next one, to see that it is of the same file.
const OVERLAP: usize = 16 << 10;

#[derive(Debug)]
pub struct UserFiles(PathBuf);

fn failed(path: &Path, e: &std::io::Error) -> Error {
    let (code, what) = match e.kind() {
        ErrorKind::NotFound => (Code::FileDoesNotExist, "open"),
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => (Code::NotEnoughSpace, "write"),
        _ => (Code::CannotStat, "open"),
    };
    Error::new(code, format!("Cannot {what} file {}: {e}", path.display()))
}

fn changed(path: &Path) -> Error {
    Error::new(
        Code::CannotReadAllData,
        format!("File {} was cut short or written anew while it was read", path.display()),
    )
}

impl UserFiles {
    /// Made with the first file.
    pub fn of(data: &Path) -> Arc<UserFiles> {
        let data = data.canonicalize().unwrap_or_else(|_| data.to_path_buf());
        Arc::new(UserFiles(data.join("user_files")))
    }

    pub fn folder(&self) -> &Path {
        &self.0
    }

    /// The path of a name, which may also be given whole.
    fn resolve(&self, name: &str) -> Result<PathBuf> {
        let outside = || {
            let text = format!("File {name} is not inside {}", self.0.display());
            Error::new(Code::DatabaseAccessDenied, text)
        };
        let given = Path::new(name);
        let within = if given.is_absolute() { given.strip_prefix(&self.0).map_err(|_| outside())? } else { given };
        if within.components().any(|part| !matches!(part, Component::Normal(_) | Component::CurDir)) {
            return Err(outside());
        }
        let path = self.0.join(within);
        // Links count as what they lead to; of what is new the folder that is there does, and a link to nothing could be to anywhere.
        let mut within = path.ancestors().take_while(|part| part.starts_with(&self.0));
        // The folder itself may be a link, to another disk.
        let root = self.0.canonicalize().unwrap_or_else(|_| self.0.clone());
        match within.find_map(|part| part.canonicalize().ok()) {
            Some(known) if !known.starts_with(&root) => Err(outside()),
            _ if path.is_symlink() && !path.exists() => Err(outside()),
            // Who opens a pipe waits for its other end.
            _ if path.metadata().is_ok_and(|found| !found.is_file() && !found.is_dir()) => {
                Err(Error::new(Code::CannotStat, format!("{} is neither a file nor a folder", path.display())))
            }
            _ => Ok(path),
        }
    }
}

impl Files for UserFiles {
    fn path(&self, name: &str) -> String {
        self.0.join(name).components().collect::<PathBuf>().display().to_string()
    }

    fn list(&self, folder: &str) -> Result<Vec<String>> {
        let path = self.resolve(folder)?;
        let entries = match std::fs::read_dir(&path) {
            Err(e) if e.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
            entries => entries.map_err(|e| failed(&path, &e))?,
        };
        let way = path.ancestors().take_while(|part| part.starts_with(&self.0));
        let way: Vec<PathBuf> = way.filter_map(|part| part.canonicalize().ok()).collect();
        let mut names = Vec::new();
        for entry in entries {
            let entry = entry.map_err(|e| failed(&path, &e))?;
            let folder = entry.path().is_dir();
            // By a link back to a folder on the way here, `**` would find the same files again and again.
            if folder && entry.path().canonicalize().is_ok_and(|to| way.contains(&to)) {
                continue;
            }
            if let Ok(name) = entry.file_name().into_string() {
                names.push(if folder { name + "/" } else { name });
            }
        }
        Ok(names)
    }

    fn look(&self, name: &str) -> Result<Option<(u64, UnixNanos)>> {
        let path = self.resolve(name)?;
        match std::fs::metadata(&path) {
            Ok(found) if found.is_file() => {
                let changed = found.modified().ok().and_then(|t| t.duration_since(UNIX_EPOCH).ok()).unwrap_or_default();
                Ok(Some((found.len(), UnixNanos(changed.as_nanos() as i64))))
            }
            Ok(_) => Ok(None),
            Err(e) if e.kind() == ErrorKind::NotFound => Ok(None),
            Err(e) => Err(failed(&path, &e)),
        }
    }

    fn read(&self, name: &str) -> Result<Vec<u8>> {
        let path = self.resolve(name)?;
        std::fs::read(&path).map_err(|e| failed(&path, &e))
    }

    fn open(&self, name: &str) -> Result<MoreBytes> {
        let path = self.resolve(name)?;
        let file = std::fs::File::open(&path).map_err(|e| failed(&path, &e))?;
        let size = file.metadata().map_err(|e| failed(&path, &e))?.len();
        let (mut at, mut before) = (0, Vec::new());
        Ok(Box::new(move |out| {
            let (from, wanted) = (out.len(), PIECE.min(size - at));
            out.resize(from + wanted as usize, 0);
            let piece = out.get_mut(from..).unwrap_or_default();
            // Its time would also change by rows that are appended, which do no harm.
            let mut again = vec![0; before.len()];
            let read =
                file.read_exact_at(piece, at).and_then(|()| file.read_exact_at(&mut again, at - before.len() as u64));
            match read {
                Err(e) if e.kind() != ErrorKind::UnexpectedEof => return Err(failed(&path, &e)),
                Ok(()) if again == before => {}
                _ => return Err(changed(&path)),
            }
            (at, before) = (at + wanted, piece.rchunks(OVERLAP).next().unwrap_or_default().to_vec());
            Ok(wanted > 0)
        }))
    }

    fn ranges(&self, name: &str) -> Result<Ranges> {
        let path = self.resolve(name)?;
        let file = std::fs::File::open(&path).map_err(|e| failed(&path, &e))?;
        let state = |file: &std::fs::File| file.metadata().and_then(|now| Ok((now.len(), now.modified()?)));
        let first = state(&file).map_err(|e| failed(&path, &e))?;
        let read = move |at, bytes: &mut [u8]| {
            let read = file.read_exact_at(bytes, at);
            match state(&file).map_err(|e| failed(&path, &e))? == first {
                true => read.map_err(|e| failed(&path, &e)),
                false => Err(changed(&path)),
            }
        };
        Ok(Ranges { size: first.0, read: Box::new(read) })
    }

    fn write(&self, name: &str, data: &[u8], anew: bool) -> Result<()> {
        let path = self.resolve(name)?;
        let folder = path.parent().unwrap_or(&self.0);
        std::fs::create_dir_all(folder).map_err(|e| failed(folder, &e))?;
        let mut options = std::fs::OpenOptions::new();
        options.create(true).write(true).append(!anew).truncate(anew);
        let mut file = options.open(&path).map_err(|e| failed(&path, &e))?;
        file.write_all(data).map_err(|e| failed(&path, &e))
    }

    fn cut(&self, name: &str, size: u64) -> Result<()> {
        let path = self.resolve(name)?;
        let file = std::fs::OpenOptions::new().write(true).open(&path);
        file.and_then(|file| file.set_len(size)).map_err(|e| failed(&path, &e))
    }
}
