//! What has come of a compressed body and is not decoded yet, as decoders read it: where nothing is there they are told so
//! (`WouldBlock`) instead of waiting on a thread.
//!
//! Invariant: after `WouldBlock` a decoder goes on where it stood. Those of LZ4 and Snappy frames cannot do so in the middle of a
//! block, so they are shown whole ones only (sources: LZ4 Frame Format 1.6.4, Snappy's framing_format.txt).

use super::encode::Encoding;
use bytes::Bytes;
use parking_lot::Mutex;
use std::collections::VecDeque;
use std::io::{BufRead, BufReader, ErrorKind, Read};
use std::ops::RangeInclusive;
use std::sync::Arc;

/// The largest block that an LZ4 frame may declare is 4 MiB; a size beyond this is no size.
const LZ4_BLOCK: usize = 8 << 20;
const LZ4_MAGIC: u32 = 0x184D_2204;
/// Frames that hold no data of the body, but notes of their writer.
const LZ4_SKIPPABLE: RangeInclusive<u32> = 0x184D_2A50..=0x184D_2A5F;
/// A frame's header without its optional fields.
const LZ4_HEADER: usize = 7;

/// Cheap to clone: one side pushes, a decoder reads.
#[derive(Clone)]
pub struct Feed(Arc<Mutex<Queue>>);

struct Queue {
    bytes: VecDeque<u8>,
    ended: bool,
    /// None: every byte may be read as it comes.
    units: Option<Units>,
    /// A brotli stream of which nothing was read yet.
    at_window: bool,
}

/// How a brotli stream begins whose window is beyond the 16 MiB of RFC 7932: the decoder would take up to a gigabyte.
const LARGE_WINDOW: u8 = 0x11;

/// The largest chunk of a Snappy frame that the decoder takes; it refuses a longer one when it sees the length.
const SNAPPY_CHUNK: usize = 128 << 10;

/// Where a decoder of frames may stop.
struct Units {
    snappy: bool,
    /// Bytes at the queue's front that are whole units.
    whole: usize,
    /// In a frame: bytes behind each block, and behind the frame.
    frame: Option<(usize, usize)>,
    /// The last whole unit ends an LZ4 frame: what follows is for the next decoder.
    closed: bool,
    /// Bytes of a skippable frame that have not come yet.
    to_skip: usize,
}

impl Feed {
    pub fn new(encoding: Encoding) -> Feed {
        let snappy = encoding == Encoding::Snappy;
        let framed = snappy || encoding == Encoding::Lz4;
        let units = framed.then_some(Units { snappy, whole: 0, frame: None, closed: false, to_skip: 0 });
        let at_window = encoding == Encoding::Brotli;
        Feed(Arc::new(Mutex::new(Queue { bytes: VecDeque::new(), ended: false, units, at_window })))
    }

    pub fn push(&self, data: Bytes) {
        let mut queue = self.0.lock();
        let Queue { bytes, units, .. } = &mut *queue;
        bytes.extend(&data[..]);
        if let Some(units) = units {
            units.look(bytes);
        }
    }

    /// Nothing follows.
    pub fn end(&self) {
        self.0.lock().ended = true;
    }

    /// Whether all was read; `WouldBlock` while that is not known.
    fn is_exhausted(&self) -> std::io::Result<bool> {
        Ok(self.0.lock().readable()? == 0)
    }

    /// Goes on behind an LZ4 frame, if one was read to its end just now.
    fn next_frame(&self) -> bool {
        let mut queue = self.0.lock();
        let Queue { bytes, units, .. } = &mut *queue;
        let Some(units) = units.as_mut().filter(|units| units.closed && units.whole == 0) else { return false };
        units.closed = false;
        units.look(bytes);
        true
    }
}

impl Queue {
    /// How many bytes a decoder may have now; 0 at the end alone.
    fn readable(&self) -> std::io::Result<usize> {
        // The decoder of LZ4 takes an end of input for the end of the frame, also behind four bytes that begin none.
        if self.units.as_ref().is_some_and(|units| units.whole == usize::MAX) {
            return Err(invalid("the bytes are no frame"));
        }
        let most = self.units.as_ref().map_or(usize::MAX, |units| units.whole).min(self.bytes.len());
        let open = self.units.as_ref().is_some_and(|units| units.frame.is_some() || units.to_skip > 0);
        match most {
            0 if !self.ended => Err(ErrorKind::WouldBlock.into()),
            0 if open || !self.bytes.is_empty() => Err(invalid("the frame ends early")),
            most => Ok(most),
        }
    }
}

fn invalid(text: &'static str) -> std::io::Error {
    std::io::Error::new(ErrorKind::InvalidData, text)
}

/// Streams of zlib one after the other, as one body; the decoder alone ends with the first.
pub struct ZlibStreams(flate2::bufread::ZlibDecoder<BufReader<Feed>>);

impl ZlibStreams {
    pub fn new(feed: Feed) -> ZlibStreams {
        ZlibStreams(flate2::bufread::ZlibDecoder::new(BufReader::new(feed)))
    }
}

impl Read for ZlibStreams {
    fn read(&mut self, out: &mut [u8]) -> std::io::Result<usize> {
        loop {
            let n = self.0.read(out)?;
            if n > 0 || out.is_empty() || self.0.get_mut().fill_buf()?.is_empty() {
                return Ok(n);
            }
            // The decoder begins anew only in exchange for its reader, which has bytes of the next stream.
            let other = BufReader::with_capacity(0, self.0.get_ref().get_ref().clone());
            let rest = self.0.reset(other);
            self.0.reset(rest);
        }
    }
}

/// A brotli stream behind which nothing may stand; the decoder alone ends with it in silence.
pub struct BrotliStream(brotli::Decompressor<Feed>);

impl BrotliStream {
    pub fn new(feed: Feed) -> BrotliStream {
        BrotliStream(brotli::Decompressor::new(feed, 4096))
    }
}

impl Read for BrotliStream {
    fn read(&mut self, out: &mut [u8]) -> std::io::Result<usize> {
        let n = self.0.read(out)?;
        if n > 0 || out.is_empty() {
            return Ok(n);
        }
        // Asked once more, the decoder fails if it has taken bytes that it had no use for.
        if self.0.read(out).is_err() || !self.0.get_ref().is_exhausted()? {
            return Err(invalid("bytes follow the brotli stream"));
        }
        Ok(0)
    }
}

/// LZ4 frames one after the other, as one body; the decoder alone ends with the first.
pub struct Lz4Frames {
    decoder: lz4_flex::frame::FrameDecoder<Feed>,
    feed: Feed,
}

impl Lz4Frames {
    /// `feed` gives whole units.
    pub fn new(feed: Feed) -> Lz4Frames {
        Lz4Frames { decoder: lz4_flex::frame::FrameDecoder::new(feed.clone()), feed }
    }
}

impl Read for Lz4Frames {
    fn read(&mut self, out: &mut [u8]) -> std::io::Result<usize> {
        loop {
            let n = self.decoder.read(out)?;
            if n > 0 || out.is_empty() {
                return Ok(n);
            }
            // A frame's end mark, an empty block, or the end of all. A decoder expects no frame of smaller blocks than its last.
            if self.feed.next_frame() {
                self.decoder = lz4_flex::frame::FrameDecoder::new(self.feed.clone());
            }
            if self.feed.is_exhausted()? {
                return Ok(0);
            }
        }
    }
}

impl Units {
    /// Takes in the units that are complete now.
    fn look(&mut self, bytes: &mut VecDeque<u8>) {
        self.skip(bytes);
        while let Some(n) = self.next(bytes) {
            if n == usize::MAX {
                self.whole = usize::MAX;
                return;
            }
            self.whole += n;
        }
    }

    /// Drops the skippable frames before an LZ4 frame, as they come: the decoder refuses them.
    fn skip(&mut self, bytes: &mut VecDeque<u8>) {
        while !self.snappy && !self.closed && self.frame.is_none() && self.whole == 0 {
            let dropped = self.to_skip.min(bytes.len());
            bytes.drain(..dropped);
            self.to_skip -= dropped;
            match (word_at(bytes, 0), word_at(bytes, 4)) {
                (Some(magic), Some(size)) if LZ4_SKIPPABLE.contains(&magic) => {
                    self.to_skip = (size as usize).saturating_add(8);
                }
                _ => return,
            }
        }
    }

    /// Length of the next unit, when it is complete; `usize::MAX` where the bytes are no frame.
    fn next(&mut self, bytes: &VecDeque<u8>) -> Option<usize> {
        if self.whole == usize::MAX || self.closed {
            return None;
        }
        let byte = |at: usize| bytes.get(self.whole + at).copied();
        let word = |at: usize| word_at(bytes, self.whole + at);
        let there = bytes.len() - self.whole;
        if self.snappy {
            let length = (word(0)? >> 8) as usize;
            return match 4 + length {
                _ if length > SNAPPY_CHUNK => Some(usize::MAX),
                unit => (there >= unit).then_some(unit),
            };
        }
        match self.frame {
            // Its size has not come yet.
            None if LZ4_SKIPPABLE.contains(&word(0)?) => None,
            None => {
                if word(0)? != LZ4_MAGIC {
                    return Some(usize::MAX);
                }
                let flags = byte(4)?;
                let (sized, dictionary) = (flags & 8 != 0, flags & 1 != 0);
                let header = LZ4_HEADER + if sized { 8 } else { 0 } + if dictionary { 4 } else { 0 };
                if there < header {
                    return None;
                }
                let checksum = |bit: u8| if flags & bit != 0 { 4 } else { 0 };
                self.frame = Some((checksum(0x10), checksum(0x04)));
                Some(header)
            }
            Some((_, behind)) if word(0)? == 0 => {
                if there < 4 + behind {
                    return None;
                }
                (self.frame, self.closed) = (None, true);
                Some(4 + behind)
            }
            Some((behind, _)) => {
                let size = (word(0)? & 0x7fff_ffff) as usize;
                match 4 + size + behind {
                    _ if size > LZ4_BLOCK => Some(usize::MAX),
                    unit if there < unit => None,
                    unit => Some(unit),
                }
            }
        }
    }
}

/// The number in four bytes, little-endian.
fn word_at(bytes: &VecDeque<u8>, at: usize) -> Option<u32> {
    let byte = |i: usize| bytes.get(at + i).copied();
    Some(u32::from_le_bytes([byte(0)?, byte(1)?, byte(2)?, byte(3)?]))
}

impl Read for Feed {
    fn read(&mut self, out: &mut [u8]) -> std::io::Result<usize> {
        let mut queue = self.0.lock();
        let most = queue.readable()?;
        let Queue { bytes, units, at_window, .. } = &mut *queue;
        if std::mem::take(at_window) && bytes.front() == Some(&LARGE_WINDOW) {
            return Err(invalid("the brotli window is larger than 16 MiB"));
        }
        let n = bytes.read(out.get_mut(..most.min(out.len())).unwrap_or_default())?;
        if let Some(units) = units {
            units.whole = units.whole.saturating_sub(n);
        }
        Ok(n)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::http::body::decoder;
    use std::io::Write;

    fn lz4(data: &[u8], info: lz4_flex::frame::FrameInfo) -> Vec<u8> {
        let mut e = lz4_flex::frame::FrameEncoder::with_frame_info(info, Vec::new());
        e.write_all(data).unwrap();
        e.finish().unwrap()
    }

    fn encoded(data: &[u8]) -> Vec<(Encoding, Vec<u8>)> {
        use lz4_flex::frame::{BlockMode, BlockSize, FrameInfo};
        let gzip = |d: &[u8]| {
            let mut e = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::fast());
            e.write_all(d).unwrap();
            e.finish().unwrap()
        };
        let zlib = |d: &[u8]| {
            let mut e = flate2::write::ZlibEncoder::new(Vec::new(), flate2::Compression::fast());
            e.write_all(d).unwrap();
            e.finish().unwrap()
        };
        let half = data.len() / 2;
        let zstd = |d: &[u8]| zstd::encode_all(d, 1).unwrap();
        let linked = FrameInfo::new().block_mode(BlockMode::Linked).block_size(BlockSize::Max64KB);
        let summed =
            FrameInfo::new().block_checksums(true).content_checksum(true).content_size(Some(data.len() as u64));
        let notes = b"\x50\x2a\x4d\x18\x03\0\0\0abc\x5f\x2a\x4d\x18\0\0\0\0".as_slice();
        let (first, second) = (lz4(&data[..2], FrameInfo::new()), lz4(&data[2..], FrameInfo::new()));
        let mut all = vec![
            (Encoding::Lz4, [notes, &first[..], notes, &second[..], &notes[..11]].concat()),
            (Encoding::Gzip, gzip(data)),
            (Encoding::Gzip, [gzip(&data[..half]), gzip(&data[half..])].concat()),
            (Encoding::Deflate, zlib(data)),
            (Encoding::Deflate, [zlib(&data[..half]), zlib(&[]), zlib(&data[half..])].concat()),
            (Encoding::Zstd, zstd(data)),
            (Encoding::Zstd, [zstd(&data[..half]), zstd(&data[half..])].concat()),
            (Encoding::Lz4, lz4(data, linked.clone())),
            (Encoding::Lz4, lz4(data, summed)),
            (Encoding::Lz4, [lz4(&data[..half], linked.clone()), lz4(&data[half..], FrameInfo::new())].concat()),
            (Encoding::Lz4, [lz4(&data[..half], linked.clone()), lz4(&data[half..], linked)].concat()),
        ];
        // What answers are encoded by, flushed in the middle.
        for encoding in Encoding::ALL {
            let mut e = crate::http::encode::Encoder::new(
                false,
                Some(encoding),
                3,
                &olly_types::budget::Budget::root(u64::MAX),
            )
            .unwrap();
            let mut packed = e.push(&data[..half]).unwrap();
            packed.extend(e.push(&data[half..]).unwrap());
            packed.extend(e.finish().unwrap());
            all.push((encoding, packed));
        }
        all
    }

    /// Decodes what comes in pieces of `step` bytes.
    fn decode(name: Encoding, packed: &[u8], step: usize) -> std::io::Result<Vec<u8>> {
        let feed = Feed::new(name);
        let mut decoder = decoder(name, feed.clone())?;
        let (mut out, mut pieces, mut chunk) = (Vec::new(), packed.chunks(step), vec![0; 4096]);
        loop {
            match decoder.read(&mut chunk) {
                Ok(0) => return Ok(out),
                Ok(n) => out.extend_from_slice(&chunk[..n]),
                Err(e) if e.kind() == ErrorKind::WouldBlock => match pieces.next() {
                    Some(piece) => feed.push(Bytes::copy_from_slice(piece)),
                    None => feed.end(),
                },
                Err(e) => return Err(e),
            }
        }
    }

    #[test]
    fn what_comes_in_pieces_is_decoded_as_a_whole() {
        let data: Vec<u8> =
            (0..300_000u32).map(|i| (i / 7 % 251) as u8 ^ (i.wrapping_mul(2_654_435_761) >> 30) as u8).collect();
        for (name, packed) in encoded(&data) {
            for step in [1, 2, 3, 5, 100, 4096, 1 << 20] {
                let out = decode(name, &packed, step).unwrap_or_else(|e| panic!("{name:?} in steps of {step}: {e}"));
                assert!(out == data, "{name:?} in steps of {step}: {} bytes", out.len());
            }
            for cut in [1, 3, packed.len() / 2, packed.len() - 1] {
                let got = decode(name, &packed[..cut], 1000);
                assert!(got.is_err(), "{name:?} cut at {cut}: {:?}", got.map(|b| b.len()));
            }
        }
    }

    #[test]
    fn the_beginning_of_another_stream_is_no_end() {
        for (name, packed) in encoded(b"1,2,3,4") {
            for (more, step) in (1..=5).flat_map(|more| [(more, 1), (more, packed.len()), (more, 1000)]) {
                let got = decode(name, &[&packed[..], &packed[..more]].concat(), step);
                assert!(got.is_err(), "{name:?} and {more} bytes in steps of {step}");
                let got = decode(name, &[&packed[..], &b"abcde"[..more]].concat(), step);
                assert!(got.is_err(), "{name:?} and {more} letters in steps of {step}");
            }
        }
    }

    #[test]
    fn what_is_no_frame_is_an_error_at_once() {
        for name in Encoding::ALL.into_iter().filter(|e| *e != Encoding::Brotli) {
            let feed = Feed::new(name);
            let mut decoder = decoder(name, feed.clone()).unwrap();
            feed.push(Bytes::from_static(b"this is no frame of any kind, and never was one"));
            let e = decoder.read(&mut [0; 64]).unwrap_err();
            assert_ne!(e.kind(), ErrorKind::WouldBlock, "{name:?}");
        }
        // A block that says it is larger than any may be.
        let feed = Feed::new(Encoding::Lz4);
        let mut decoder = decoder(Encoding::Lz4, feed.clone()).unwrap();
        let mut frame = lz4(b"x", lz4_flex::frame::FrameInfo::new());
        frame[7..11].copy_from_slice(&0x7fff_ffffu32.to_le_bytes());
        feed.push(frame.into());
        assert_ne!(decoder.read(&mut [0; 64]).unwrap_err().kind(), ErrorKind::WouldBlock);
    }

    #[test]
    fn a_zstd_window_beyond_the_standard_is_refused() {
        let mut e = zstd::stream::write::Encoder::new(Vec::new(), 1).unwrap();
        e.window_log(27).unwrap();
        e.write_all(&vec![7; 9 << 20]).unwrap();
        let packed = e.finish().unwrap();
        assert!(decode(Encoding::Zstd, &packed, 1 << 20).is_err());
    }
}
