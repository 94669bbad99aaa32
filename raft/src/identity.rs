//! Who a data folder belongs to, and its layout: `LOCK`, `IDENTITY`, `wal/`, `groups/<id>/`, `tmp/` (DESIGN D21).
//!
//! Invariant: `IDENTITY` is the last thing that is made in a new folder, so a folder that has it has a log, and one that
//! does not has never acknowledged anything.
//!
//! The log and the groups may be volumes of their own, which can be mixed up. So each has an empty file whose name says whose it is.

use olly_env::{Disk, Env, Open, disk};
use olly_types::hash::content_hash;
use olly_types::{Code, Error, GroupId, NodeId, Result};
use olly_wal::Name;

/// Version of the folder's layout that this build reads and writes.
pub const FORMAT_EPOCH: u32 = 1;
const FILE: &str = "IDENTITY";
const MAX_BYTES: u64 = 4096;
/// The ending of the file that names a folder's node.
const OWNER: &str = ".owner";

/// What `IDENTITY` says.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Identity {
    /// The cluster, drawn at random when it was made.
    pub cluster: u128,
    /// This node; never reused in the cluster.
    pub node: NodeId,
    pub format_epoch: u32,
    /// Number of data groups; fixed when the cluster was made.
    pub data_groups: u32,
}

impl Identity {
    /// The file's text: one `key value` a line, and a check over the lines before it.
    pub(crate) fn encode(&self) -> String {
        let body = format!(
            "ollystack data folder\nformat {}\ncluster {:032x}\nnode {}\ndata_groups {}\n",
            self.format_epoch, self.cluster, self.node, self.data_groups
        );
        let check = content_hash(body.as_bytes());
        format!("{body}check {check:032x}\n")
    }

    pub(crate) fn decode(text: &str) -> Result<Identity> {
        let corrupt = |what: String| Error::fatal(Code::CorruptedData, format!("{FILE}: {what}"));
        let Some((body, check)) = text.rfind("check ").map(|at| text.split_at(at)) else {
            return Err(corrupt("no check line".into()));
        };
        let mut lines = body.lines();
        if lines.next() != Some("ollystack data folder") {
            return Err(corrupt("not the identity of an ollystack data folder".into()));
        }
        let mut value = |key: &str| {
            let line = lines.next().unwrap_or_default();
            line.strip_prefix(key)
                .and_then(|v| v.strip_prefix(' '))
                .map(str::to_string)
                .ok_or_else(|| corrupt(format!("expected `{key} …`, got `{line}`")))
        };
        let number = |key: &str, v: String| v.parse::<u64>().map_err(|_| corrupt(format!("{key} reads `{v}`")));
        let format_epoch = number("format", value("format")?)?;
        // Before the check: another version may have other lines.
        if format_epoch != u64::from(FORMAT_EPOCH) {
            let message =
                format!("{FILE}: the folder has format {format_epoch}, this build reads and writes {FORMAT_EPOCH}");
            return Err(Error::fatal(Code::NotImplemented, message));
        }
        let expected = check.trim_end().strip_prefix("check ").unwrap_or_default().to_string();
        let got = format!("{:032x}", content_hash(body.as_bytes()));
        if expected != got {
            return Err(corrupt(format!("expected check {expected}, got {got}")));
        }
        let cluster = value("cluster")?;
        let cluster = u128::from_str_radix(&cluster, 16).map_err(|_| corrupt(format!("cluster reads `{cluster}`")))?;
        let node = NodeId(number("node", value("node")?)?);
        let data_groups = number("data_groups", value("data_groups")?)?;
        if !(1..=15).contains(&data_groups) {
            return Err(corrupt(format!("{data_groups} data groups")));
        }
        Ok(Identity { cluster, node, format_epoch: FORMAT_EPOCH, data_groups: data_groups as u32 })
    }

    /// Reads the folder's identity; None in a new folder.
    pub fn read(env: &Env) -> Result<Option<Identity>> {
        match disk::read_all(&*env.disk, FILE, MAX_BYTES) {
            Ok(bytes) => {
                let text = String::from_utf8(bytes)
                    .map_err(|_| Error::fatal(Code::CorruptedData, format!("{FILE} is not text")))?;
                Identity::decode(&text).map(Some)
            }
            Err(e) if e.is_not_found() => Ok(None),
            Err(e) => Err(disk_error(&e)),
        }
    }

    pub(crate) fn write(&self, env: &Env) -> Result<()> {
        disk::replace_durably(&*env.disk, FILE, self.encode().as_bytes()).map_err(|e| disk_error(&e))
    }

    fn owner_file(&self) -> String {
        format!("{:032x}-{}{OWNER}", self.cluster, self.node)
    }

    /// The folders that name their node.
    fn folders(&self) -> impl Iterator<Item = String> {
        std::iter::once("wal".to_string()).chain((0..=self.data_groups).map(|id| group_dir(GroupId(id))))
    }

    /// A finding for each of these that names another one. One that names none is of an earlier build, or was never used.
    pub(crate) fn foreign_folders(&self, env: &Env) -> Result<Vec<String>> {
        let (own, mut found) = (self.owner_file(), Vec::new());
        // The archives of macOS put a `._NAME` beside each file.
        let is_other = |e: &&disk::DirEntry| e.name.ends_with(OWNER) && !e.name.ends_with(&own);
        for dir in self.folders() {
            if let Some(other) = inside(env, &dir)?.iter().find(is_other) {
                found.push(format!("{dir} is of another node than {FILE}: expected {own} in it, got {}", other.name));
            }
        }
        Ok(found)
    }

    /// Names this node in them, once they have proved to fit each other. On a full disk that is left to a later start.
    pub(crate) fn claim_folders(&self, disk: &dyn Disk) -> Result<()> {
        let claim = |dir: String| {
            let path = disk::join(&dir, &self.owner_file());
            if disk.exists(&path)? {
                return Ok(());
            }
            // A copy may have left out that of the catalog, which is empty until its first snapshot.
            disk::create_dir_durably(disk, &dir)?;
            disk.open(&path, Open::REPLACE)?;
            disk.sync_dir(&dir)
        };
        match self.folders().try_for_each(claim) {
            Err(e) if !e.is_full() => Err(disk_error(&e)),
            _ => Ok(()),
        }
    }
}

/// What a folder holds, which may be a file system of its own; nothing where it is missing.
fn inside(env: &Env, dir: &str) -> Result<Vec<disk::DirEntry>> {
    match env.disk.list(dir) {
        Ok(entries) => Ok(entries.into_iter().filter(|entry| entry.name != "lost+found").collect()),
        Err(e) if e.is_not_found() => Ok(Vec::new()),
        Err(e) => Err(disk_error(&e)),
    }
}

/// A group's folder.
pub(crate) fn group_dir(group: GroupId) -> String {
    format!("groups/{group}")
}

/// An error of the disk as a caller of the node sees it.
pub(crate) fn disk_error(e: &olly_env::DiskError) -> Error {
    match e {
        olly_env::DiskError::Full { .. } => Error::retry(Code::NotEnoughSpace, e.to_string()),
        olly_env::DiskError::Locked { .. } => {
            Error::new(Code::Aborted, format!("The data folder is in use by another process: {e}"))
        }
        e if e.is_denied() => {
            let advice = "this user may not; run it as the user that the data folder belongs to";
            Error::fatal(Code::Aborted, format!("{e}: {advice}"))
        }
        _ => Error::fatal(Code::Aborted, e.to_string()),
    }
}

/// Refuses a folder without `IDENTITY` where `wal/`, `groups/` or `tmp/` hold what no unfinished first start leaves: the node
/// removes files in them. Other names beside them are not its business.
pub(crate) fn check_new(env: &Env) -> Result<()> {
    let inside = |dir: &str| inside(env, dir);
    let (log, others): (Vec<_>, Vec<_>) = inside("wal")?.into_iter().partition(|e| Name::parse(&e.name).is_some());
    let mut foreign: Vec<String> = others.iter().map(|entry| disk::join("wal", &entry.name)).collect();
    for entry in inside("groups")? {
        let path = disk::join("groups", &entry.name);
        if !entry.is_dir || entry.name.parse::<u32>().is_err() || !inside(&path)?.is_empty() {
            foreign.push(path);
        }
    }
    foreign.extend(inside("tmp")?.iter().map(|entry| disk::join("tmp", &entry.name)));
    let Some(path) = foreign.first() else { return Ok(()) };
    if !log.is_empty() {
        let message = format!("{FILE} is missing, but there is a log and {path}: this is not a new data folder");
        return Err(Error::fatal(Code::CorruptedData, message));
    }
    let message = format!(
        "this is no data folder (it has no {FILE}) and holds {path}, but wal/, groups/ and tmp/ must be the server's \
         alone. Nothing was removed; give it a new or an empty folder"
    );
    Err(Error::new(Code::BadArguments, message))
}

/// Removes the spills of queries from `tmp/`: the node writes nothing else there. Their folder stays, which may be a mount point.
pub(crate) fn remove_spills(env: &Env) -> Result<()> {
    let disk = &*env.disk;
    disk::create_dir_durably(disk, "tmp").map_err(|e| disk_error(&e))?;
    match inside(env, "tmp")?.iter().find(|entry| entry.name == "spill") {
        Some(entry) if entry.is_dir => empty(env, "tmp/spill"),
        Some(_) => disk.remove("tmp/spill").map_err(|e| disk_error(&e)),
        None => Ok(()),
    }
}

/// Removes what is [`inside`] of a folder. Links are not followed.
fn empty(env: &Env, dir: &str) -> Result<()> {
    for entry in inside(env, dir)? {
        let path = disk::join(dir, &entry.name);
        let removed = if entry.is_dir {
            empty(env, &path)?;
            env.disk.remove_dir(&path)
        } else {
            env.disk.remove(&path)
        };
        removed.map_err(|e| disk_error(&e))?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_what_it_wrote_and_refuses_damage() {
        let env = Env::sim(1);
        assert_eq!(Identity::read(&env).unwrap(), None);
        let id = Identity { cluster: 0xabc << 100, node: NodeId(7), format_epoch: FORMAT_EPOCH, data_groups: 2 };
        id.write(&env).unwrap();
        assert_eq!(Identity::read(&env).unwrap(), Some(id));
        let text = id.encode();
        for at in 0..text.len() - 1 {
            for bit in 0..7 {
                let mut damaged = text.clone().into_bytes();
                damaged[at] ^= 1 << bit;
                if let Ok(damaged) = String::from_utf8(damaged) {
                    assert!(Identity::decode(&damaged).is_err(), "{damaged}");
                }
            }
        }
        let newer = text.replace("format 1", "format 2");
        assert_eq!(Identity::decode(&newer).unwrap_err().code, Code::NotImplemented);
    }
}
