//! Binary forms of columns: Native blocks and RowBinary rows.

pub mod names;
pub mod native;
pub mod native_read;
pub mod native_write;

pub use olly_types::varint::put_varint;

/// Appends a string with its varint length.
pub fn put_string(s: impl AsRef<[u8]>, out: &mut Vec<u8>) {
    put_varint(s.as_ref().len() as u64, out);
    out.extend_from_slice(s.as_ref());
}
