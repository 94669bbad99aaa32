//! All pages of a part: what they take, and whether each of them is whole.

use super::format::{ColumnMeta, FRAME_BYTES, PageRef};
use super::reader::{PartReader, read_page};
use crate::error::Error;
use olly_types::port::ColumnSize;

impl PartReader {
    /// Bytes of each column. They are summed once: tools ask for `system.columns` all the time.
    pub fn column_sizes(&self) -> &[ColumnSize] {
        self.column_sizes.get_or_init(|| {
            let mut seen = std::collections::HashSet::new();
            let size = |c: &ColumnMeta| {
                let own = column_pages(c).filter(|p| p.len > 0 && seen.insert(p.offset));
                let bytes = own.map(|p| u64::from(p.len) + FRAME_BYTES as u64).sum();
                ColumnSize {
                    part: Some(self.footer.id),
                    column: c.id,
                    bytes,
                    uncompressed_bytes: c.uncompressed_bytes(self.footer.rows),
                }
            };
            self.footer.columns.iter().map(size).collect()
        })
    }

    /// Every page of the file, checked from disk: their number, and the errors of the damaged ones, or why the file cannot be opened.
    pub fn verify_pages(&self) -> (u64, Vec<Error>) {
        let mut seen = std::collections::BTreeMap::new();
        for p in self.footer.columns.iter().flat_map(column_pages) {
            seen.insert(p.offset, p);
        }
        seen.retain(|_, p| p.len > 0);
        let n = seen.len() as u64;
        let file = match self.file.get() {
            Ok(file) => file,
            Err(e) => return (n, vec![e]),
        };
        let errors = seen
            .into_values()
            .filter_map(|p| read_page(&*file, &self.path, self.footer.id, self.bytes, p).err())
            .collect();
        (n, errors)
    }
}

/// All pages of a column.
fn column_pages(c: &ColumnMeta) -> impl Iterator<Item = PageRef> + '_ {
    let lists = [Some(&c.pages), c.dict.as_ref().map(|d| &d.pages), c.filters.as_ref()];
    let maps = c.map.iter().flat_map(|m| m.subs.iter().map(|s| &s.pages).chain([&m.overflow]));
    let shapes = c.map.iter().map(|m| m.shapes);
    lists.into_iter().flatten().chain(maps).flat_map(|p| p.0.iter().copied()).chain(shapes)
}
