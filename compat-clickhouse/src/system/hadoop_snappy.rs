//! Snappy as ClickHouse has it in files: the blocks of Hadoop's `BlockCompressorStream`. Each is its unpacked size, then pieces of raw
//! Snappy behind their own sizes until there is as much; sizes have 32 bits, big-endian.
//!
//! Invariant: a piece is unpacked only into memory that was granted.

use crate::input::{Input, Pieces};
use olly_query::engine::files::MoreBytes;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};

/// Bytes put into one block by us: readers have a buffer of a fixed size, Hadoop's of 256 KiB.
const BLOCK: usize = 64 << 10;

/// How Snappy's framing format begins. No block has the size that this would say.
pub const MARK: &[u8] = b"\xff\x06\x00\x00sNaPpY";

/// Whether a file is in that format instead, as earlier builds wrote them.
pub fn is_framed(head: &[u8]) -> bool {
    head.starts_with(MARK)
}

/// Appends `data` as blocks.
pub fn pack(data: &[u8], out: &mut Vec<u8>) -> Result<()> {
    let mut encoder = snap::raw::Encoder::new();
    for block in data.chunks(BLOCK) {
        let piece =
            encoder.compress_vec(block).map_err(|e| Error::new(Code::LogicalError, format!("Cannot compress: {e}")))?;
        out.extend_from_slice(&(block.len() as u32).to_be_bytes());
        out.extend_from_slice(&(piece.len() as u32).to_be_bytes());
        out.extend_from_slice(&piece);
    }
    Ok(())
}

fn bad(why: impl std::fmt::Display) -> Error {
    Error::new(Code::CannotDecompress, format!("Cannot decompress: {why}"))
}

/// Takes a size off the front.
fn size(packed: &mut Pieces) -> Result<usize> {
    let size = *packed.ahead(4)?.first_chunk::<4>().ok_or_else(|| bad("a block ends early"))?;
    packed.consume(4);
    Ok(u32::from_be_bytes(size) as usize)
}

/// A file's data. `held` is for the piece at hand.
pub fn unpacking(mut packed: Pieces, mut held: Reservation) -> MoreBytes {
    // Of the block at hand.
    let mut left = 0;
    Box::new(move |out| {
        while left == 0 {
            if packed.ahead(1)?.is_empty() {
                return Ok(false);
            }
            left = size(&mut packed)?;
        }
        let length = size(&mut packed)?;
        // Not by what the size says, which may be that of no Snappy.
        while let Some(there) = Some(packed.buffered().len()).filter(|there| *there < length) {
            held.resize(2 * there as u64)?;
            if packed.ahead(there + 1)?.len() == there {
                return Err(bad("a block ends early"));
            }
        }
        let piece = packed.buffered().get(..length).unwrap_or_default();
        let plain = snap::raw::decompress_len(piece).map_err(bad)?;
        left = left.checked_sub(plain).ok_or_else(|| bad("a piece is longer than its block"))?;
        // Vectors double.
        held.resize(2 * (length + plain) as u64)?;
        let from = out.len();
        out.resize(from + plain, 0);
        snap::raw::Decoder::new().decompress(piece, out.get_mut(from..).unwrap_or_default()).map_err(bad)?;
        packed.consume(length);
        Ok(true)
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::budget::Budget;

    fn read(packed: &[u8]) -> Result<Vec<u8>> {
        let mut bytes = Vec::from(packed).into_iter();
        let packed = Pieces::new(Box::new(move |out| Ok(bytes.next().inspect(|byte| out.push(*byte)).is_some())));
        let (mut more, mut out) = (unpacking(packed, Budget::root(1 << 20).empty()), Vec::new());
        while more(&mut out)? {}
        Ok(out)
    }

    #[test]
    fn blocks_come_back() {
        let data: Vec<u8> = (0..50_000u32).flat_map(u32::to_le_bytes).collect();
        let mut packed = Vec::new();
        pack(&data, &mut packed).unwrap();
        assert!(read(&packed).unwrap() == data);
    }

    #[test]
    fn a_block_has_what_it_says() {
        let two_pieces = b"\0\0\0\x03\0\0\0\x04\x02\x04xy\0\0\0\x03\x01\0z";
        assert_eq!(read(two_pieces).unwrap(), b"xyz");
        for cut in 1..two_pieces.len() {
            assert_eq!(read(&two_pieces[..cut]).unwrap_err().code, Code::CannotDecompress, "{cut}");
        }
        assert_eq!(read(b"\0\0\0\x01\0\0\0\x04\x02\x04xy").unwrap_err().code, Code::CannotDecompress);
        let gigabyte = b"\x40\0\0\0\0\0\0\x05\x80\x80\x80\x80\x04";
        assert_eq!(read(gigabyte).unwrap_err().code, Code::MemoryLimitExceeded);
    }
}
