//! ClickHouse's compressed frames: a CityHash128 of the rest, method, two sizes, payload.
//!
//! Invariant: nothing is decompressed before its hash matched and the memory for both sizes is granted.

pub use olly_types::cityhash::city_hash_128;

use crate::input::{Input, asked_for, need, read_vec};
use async_trait::async_trait;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};

/// Method of a frame's payload.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Method {
    None,
    Lz4,
    Zstd,
}

/// Largest frame, compressed and decompressed, as in ClickHouse. Most clients cut at 1 to 10 MiB; clickhouse-driver makes one frame
/// of a block, however large.
pub const MAX_FRAME: usize = 1 << 30;
/// Bytes put into one frame by us, and given out at once of a larger one.
const FRAME: usize = 1 << 20;
/// Method byte and two sizes, which the compressed size counts too.
const HEAD: usize = 9;

fn damaged(what: impl Into<String>) -> Error {
    Error::new(Code::CannotDecompress, what)
}

/// Appends `data` as frames.
pub fn compress(data: &[u8], method: Method, out: &mut Vec<u8>) -> Result<()> {
    for piece in data.chunks(FRAME) {
        let (byte, payload) = match method {
            Method::None => (0x02, piece.to_vec()),
            Method::Lz4 => (0x82, lz4_flex::block::compress(piece)),
            Method::Zstd => (
                0x90,
                zstd::bulk::compress(piece, 1)
                    .map_err(|e| Error::new(Code::CannotDecompress, format!("Cannot compress: {e}")))?,
            ),
        };
        let start = out.len();
        out.extend_from_slice(&[0; 16]);
        out.push(byte);
        out.extend_from_slice(&((payload.len() + HEAD) as u32).to_le_bytes());
        out.extend_from_slice(&(piece.len() as u32).to_le_bytes());
        out.extend_from_slice(&payload);
        let (low, high) = city_hash_128(out.get(start + 16..).unwrap_or(&[]));
        if let Some(hash) = out.get_mut(start..start + 16) {
            hash[..8].copy_from_slice(&low.to_le_bytes());
            hash[8..].copy_from_slice(&high.to_le_bytes());
        }
    }
    Ok(())
}

/// Payload of a frame (method, sizes, data) whose hash was checked.
fn payload(frame: &[u8], size: usize) -> Result<Vec<u8>> {
    let data = frame.get(HEAD..).unwrap_or(&[]);
    match frame.first() {
        Some(0x02) if data.len() == size => Ok(data.to_vec()),
        Some(0x02) => Err(damaged("Cannot decompress: sizes of an uncompressed frame differ")),
        Some(0x82) => {
            // LZ4 cannot grow data by more than 255 times: a larger claim is a lie, found before anything is allocated.
            if size / 256 > data.len() {
                return Err(damaged("Cannot decompress: the frame claims more data than LZ4 can hold"));
            }
            let mut out = vec![0; size];
            match lz4_flex::block::decompress_into(data, &mut out) {
                Ok(n) if n == size => Ok(out),
                Ok(n) => Err(damaged(format!("Cannot decompress: {n} bytes instead of {size}"))),
                Err(e) => Err(damaged(format!("Cannot decompress: {e}"))),
            }
        }
        // The most that zstd makes of four bytes is a block of 128 KiB.
        Some(0x90) if size / (32 << 10) > data.len() => {
            Err(damaged("Cannot decompress: the frame claims more data than zstd can hold"))
        }
        Some(0x90) => match zstd::bulk::decompress(data, size) {
            Ok(out) if out.len() == size => Ok(out),
            Ok(out) => Err(damaged(format!("Cannot decompress: {} bytes instead of {size}", out.len()))),
            Err(e) => Err(damaged(format!("Cannot decompress: {e}"))),
        },
        method => Err(damaged(format!("Unknown compression method: {}", method.copied().unwrap_or(0)))),
    }
}

/// Holds so many bytes, where the source has a bound.
fn room(held: &mut Option<Reservation>, bytes: usize) -> Result<()> {
    if let Some(held) = held {
        held.resize(asked_for(bytes) as u64)?;
    }
    Ok(())
}

/// Reads the next frame beside the `kept` bytes of earlier ones; None at a clean end.
async fn read_frame(input: &mut dyn Input, held: &mut Option<Reservation>, kept: usize) -> Result<Option<Vec<u8>>> {
    if crate::input::at_end(input).await? {
        return Ok(None);
    }
    need(input, 16 + HEAD).await?;
    let head = input.buffered().get(..16 + HEAD).ok_or_else(crate::input::unexpected_end)?;
    let word = |at: usize| head.get(at..at + 8).and_then(|b| <[u8; 8]>::try_from(b).ok()).map_or(0, u64::from_le_bytes);
    let size = |at: usize| {
        head.get(at..at + 4).and_then(|b| <[u8; 4]>::try_from(b).ok()).map_or(0, u32::from_le_bytes) as usize
    };
    let (low, high, packed, plain) = (word(0), word(8), size(17), size(21));
    if !(HEAD..=MAX_FRAME).contains(&packed) || plain > MAX_FRAME {
        return Err(Error::new(
            Code::TooLargeSizeCompressed,
            format!("Too large size_compressed: {packed} or decompressed: {plain}. Most likely corrupted data."),
        ));
    }
    input.consume(16);
    let mut frame = Vec::new();
    while frame.len() < packed {
        let piece = FRAME.min(packed - frame.len());
        room(held, kept + frame.len() + piece)?;
        read_vec(input, piece, &mut frame).await?;
    }
    if city_hash_128(&frame) != (low, high) {
        return Err(Error::new(
            Code::ChecksumDoesNotMatch,
            format!("Checksum doesn't match: corrupted data. Size of compressed block: {packed}"),
        ));
    }
    // What it unpacks to is copied behind what is kept.
    let copy = if kept > 0 { plain } else { 0 };
    room(held, kept + packed + plain + copy)?;
    payload(&frame, plain).map(Some)
}

/// Frames read as plain bytes.
pub struct Frames<'a> {
    input: &'a mut dyn Input,
    held: Option<Reservation>,
    buffer: Vec<u8>,
    from: usize,
    /// The end of what was given out: readers copy what is buffered before they ask for memory.
    to: usize,
}

impl<'a> Frames<'a> {
    pub fn new(input: &'a mut dyn Input) -> Self {
        let held = input.memory();
        Frames { input, held, buffer: Vec::new(), from: 0, to: 0 }
    }

    /// Whether all of the frames that were read is consumed.
    pub fn is_drained(&self) -> bool {
        self.from == self.buffer.len()
    }
}

#[async_trait]
impl Input for Frames<'_> {
    fn buffered(&self) -> &[u8] {
        self.buffer.get(self.from..self.to).unwrap_or(&[])
    }
    fn consume(&mut self, n: usize) {
        self.from = (self.from + n).min(self.to);
    }
    async fn more(&mut self) -> Result<bool> {
        if self.to == self.buffer.len() {
            self.buffer.drain(..self.from);
            (self.from, self.to) = (0, self.buffer.len());
            self.buffer.shrink_to(2 * self.to);
            let Some(plain) = read_frame(self.input, &mut self.held, self.to).await? else { return Ok(false) };
            if self.buffer.is_empty() {
                self.buffer = plain;
            } else {
                self.buffer.extend_from_slice(&plain);
            }
            room(&mut self.held, self.buffer.len())?;
        }
        self.to = self.buffer.len().min(self.to + FRAME);
        Ok(true)
    }
    fn hold(&mut self, bytes: usize) -> Result<()> {
        self.input.hold(bytes)
    }
    fn keep(&mut self, bytes: usize) -> Result<()> {
        self.input.keep(bytes)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::input::{Dripping, Held, Slice};
    use olly_types::budget::Budget;

    #[test]
    fn hashes_as_the_reference_does() {
        // From the clickhouse-cityhash package 1.0.2.6, as halves of its 128-bit number: the word that a frame carries
        // first is the upper one (clickhouse-driver, `read_binary_uint128`).
        for (n, low, high) in [
            (0u32, 0x3cb5_40c3_92e5_1e29u64, 0x3df0_9dfc_64c0_9a2bu64),
            (1, 0x58a8_8a3c_8a31_e91a, 0x5a03_ab4f_802b_3f6c),
            (3, 0x3230_1bf0_c250_612d, 0x3108_fa6b_1da1_6986),
            (4, 0x25e1_c052_f640_8d75, 0x2b36_229b_a99a_a334),
            (7, 0x252e_8c01_5f4c_9bd0, 0x4d69_55e1_bc46_24e3),
            (8, 0xf2f9_f118_5545_d8ba, 0x9feb_346c_e8e3_5a98),
            (9, 0x0854_364f_e84a_ef88, 0x8088_5008_a99d_77f2),
            (15, 0x70f9_9883_5a68_4c59, 0x1443_b647_0aa1_c7ff),
            (16, 0x9b65_11d6_4404_77c7, 0x4e7e_2890_890c_933d),
            (17, 0x8a17_c6d0_4d54_31ae, 0xf0e9_ed04_b1c7_f44e),
            (31, 0xd427_62ed_f050_8928, 0x99f1_8511_2aa9_cd7e),
            (32, 0x45c6_069d_82f7_b2fc, 0xadf0_df93_5f46_a6c9),
            (64, 0xab8b_4e41_4117_0843, 0x37e8_81b2_006b_0cf6),
            (100, 0x8522_ef78_7e57_0a9c, 0xced6_81c7_8ad6_c6cf),
            (127, 0x461e_b40c_3963_012e, 0x2484_cd18_dc14_7d2c),
            (128, 0x28a8_97f9_bc9c_1b9f, 0x51bf_f790_5691_1c90),
            (143, 0xe980_bd41_eb51_6895, 0x2306_b4d4_14b0_d326),
            (144, 0xa99c_aea4_6164_a108, 0x9ba1_7602_9dbc_7f22),
            (145, 0x9eb4_a68b_ece0_2725, 0x5942_21bd_aeb6_df1a),
            (200, 0x0981_ef4f_519d_4454, 0xaf07_d3bb_a57a_0d5b),
            (272, 0x1016_3f6d_ef12_91c2, 0x48b2_0684_ded0_3309),
            (1000, 0x70f5_4ed5_2c30_8cc0, 0x99dd_0d90_658d_4424),
        ] {
            let bytes: Vec<u8> = (0..n).map(|i| ((i * 7 + n) % 256) as u8).collect();
            assert_eq!(city_hash_128(&bytes), (high, low), "{n} bytes");
        }
    }

    #[test]
    fn frames_come_back_and_damage_is_found() {
        let data: Vec<u8> = (0..3_000_000u32).flat_map(|i| (i / 7).to_le_bytes()).collect();
        for method in [Method::None, Method::Lz4, Method::Zstd] {
            let mut packed = Vec::new();
            compress(&data, method, &mut packed).expect("frames");
            let mut source = Dripping::new(&packed, 70_001);
            let mut back = Vec::new();
            futures::executor::block_on(read_vec(&mut Frames::new(&mut source), data.len(), &mut back)).expect("data");
            assert_eq!(back, data);
            for at in [0, 15, 16, 17, 20, 24, 25, 1000] {
                let mut bad = packed.clone();
                bad[at] ^= 0x40;
                let mut source = Slice(&bad);
                let mut back = Vec::new();
                let mut frames = Frames::new(&mut source);
                let read = read_vec(&mut frames, data.len(), &mut back);
                assert!(futures::executor::block_on(read).is_err(), "{method:?} byte {at}");
            }
        }
    }

    /// A frame with the right hash, whatever it claims.
    fn frame(method: u8, plain: u32, payload: &[u8]) -> Vec<u8> {
        let packed = (HEAD + payload.len()) as u32;
        let frame = [&[method][..], &packed.to_le_bytes()[..], &plain.to_le_bytes()[..], payload].concat();
        let (low, high) = city_hash_128(&frame);
        [&low.to_le_bytes()[..], &high.to_le_bytes()[..], &frame[..]].concat()
    }

    #[test]
    fn bombs_are_refused() {
        for (method, plain, budget, code) in [
            (0x82, 1 << 30, u64::MAX, Code::CannotDecompress),
            (0x90, 1 << 30, u64::MAX, Code::CannotDecompress),
            (0x90, 1 << 30, 1 << 29, Code::MemoryLimitExceeded),
            (0x90, (1 << 30) + 1, u64::MAX, Code::TooLargeSizeCompressed),
        ] {
            let bytes = frame(method, plain, &[0; 10]);
            let (mut source, mut memory) = (Slice(&bytes), Budget::root(budget).empty());
            let mut held = Held::new(&mut source, &mut memory);
            let refused = futures::executor::block_on(Frames::new(&mut held).more()).unwrap_err();
            assert_eq!(refused.code, code, "{method} {plain} {budget}");
        }
    }

    #[test]
    fn a_large_frame_is_given_out_in_pieces() {
        let bytes = frame(0x90, 65 << 20, &zstd::bulk::compress(&vec![7; 65 << 20], 1).unwrap());
        let mut source = Slice(&bytes);
        let mut frames = Frames::new(&mut source);
        for left in (0..65).rev() {
            assert!(futures::executor::block_on(frames.more()).unwrap());
            assert_eq!(frames.buffered().len(), FRAME);
            frames.consume(FRAME);
            assert_eq!(frames.is_drained(), left == 0);
        }
        assert!(!futures::executor::block_on(frames.more()).unwrap());
    }
}
