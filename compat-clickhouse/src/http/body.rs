//! A request's body as [`Input`]: content encodings taken off as it comes.
//!
//! Invariant: a body that comes slowly holds no thread, and one that unpacks to much holds no more than a chunk of it.

use super::encode::Encoding;
use super::feed::{BrotliStream, Feed, Lz4Frames, ZlibStreams};
use super::guard::Guarded;
use crate::input::{Buffer, CHUNK, Input, Pieces, asked_for};
use async_trait::async_trait;
use http_body_util::BodyExt;
use olly_query::engine::files::MoreBytes;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};
use std::io::{ErrorKind, Read};

/// The largest window of a zstd frame, as a power of two: what a sender of this content encoding may ask for (RFC 9659).
const ZSTD_WINDOW_LOG: u32 = 23;
/// Memory that an xz decoder may take: enough for what all presets up to 7 make.
const XZ_MEMORY: u64 = 20 << 20;
/// The largest window of either in a file, as a power of two: that of `zstd --long`, and enough for `xz -9`.
const FILE_WINDOW_LOG: u32 = 27;

/// What the decoder of an encoding has filled of its window, once it gave so many bytes. Some fill it before they give any.
fn window(encoding: Encoding, unpacked: usize) -> usize {
    match encoding {
        Encoding::Zstd => unpacked.min(1 << ZSTD_WINDOW_LOG),
        Encoding::Xz => unpacked.min(XZ_MEMORY as usize),
        Encoding::Brotli if unpacked >= CHUNK => 16 << 20,
        Encoding::Lz4 if unpacked >= CHUNK => 4 << 20,
        // A few bytes fill the table of a block, of which nothing is given before its end.
        Encoding::Bzip2 => 4 << 20,
        _ => 0,
    }
}

/// A body's bytes.
pub struct BodyInput {
    source: Source,
    /// For the decoder's window.
    held: Reservation,
    unpacked: usize,
    /// The decoder was given bytes. A body without any is empty in every encoding.
    begun: bool,
    buffer: Buffer,
}

enum Source {
    Plain(Guarded),
    /// The body, what of it is not decoded yet, and the decoder, which reads from there.
    Encoded(Guarded, Encoding, Feed, Box<dyn Read + Send>),
    Empty,
}

impl BodyInput {
    /// A body in a content encoding (None: as it is).
    ///
    /// # Errors
    /// 48 for an encoding we do not know.
    pub fn new(body: Guarded, encoding: Option<&str>, held: Reservation) -> Result<BodyInput> {
        let source = match encoding.map(Encoding::of).transpose()?.flatten() {
            None => Source::Plain(body),
            Some(encoding) => {
                let feed = Feed::new(encoding);
                let decoder = decoder(encoding, feed.clone()).map_err(|e| {
                    Error::new(Code::CannotDecompress, format!("Cannot decode the request's body: {e}"))
                })?;
                Source::Encoded(body, encoding, feed, decoder)
            }
        };
        Ok(BodyInput { source, held, unpacked: 0, begun: false, buffer: Buffer::default() })
    }

    /// A body that was read already.
    pub fn read(bytes: Vec<u8>, held: Reservation) -> BodyInput {
        BodyInput { source: Source::Empty, held, unpacked: 0, begun: false, buffer: Buffer::of(bytes) }
    }

    /// Reads up to `most` bytes ahead; true when the body ended before. `held` is made twice what is there: a copy of it
    /// follows.
    pub async fn gather(&mut self, most: usize, held: &mut Reservation) -> Result<bool> {
        while self.buffered().len() < most {
            if !self.more().await? {
                return Ok(true);
            }
            held.resize(2 * self.buffered().len() as u64)?;
        }
        Ok(false)
    }
}

/// The decoder of a content encoding; it answers `WouldBlock` where its feed is empty, and goes on from there.
pub(super) fn decoder(encoding: Encoding, feed: Feed) -> std::io::Result<Box<dyn Read + Send>> {
    decoder_within(encoding, feed, ZSTD_WINDOW_LOG, XZ_MEMORY)
}

fn decoder_within(encoding: Encoding, feed: Feed, zstd_log: u32, xz: u64) -> std::io::Result<Box<dyn Read + Send>> {
    Ok(match encoding {
        Encoding::Zstd => {
            let mut decoder = zstd::stream::read::Decoder::new(feed)?;
            decoder.window_log_max(zstd_log)?;
            Box::new(decoder)
        }
        Encoding::Brotli => Box::new(BrotliStream::new(feed)),
        Encoding::Lz4 => Box::new(Lz4Frames::new(feed)),
        Encoding::Snappy => Box::new(snap::read::FrameDecoder::new(feed)),
        Encoding::Gzip => Box::new(flate2::read::MultiGzDecoder::new(feed)),
        Encoding::Deflate => Box::new(ZlibStreams::new(feed)),
        Encoding::Xz => {
            let stream = liblzma::stream::Stream::new_stream_decoder(xz, liblzma::stream::CONCATENATED)?;
            Box::new(liblzma::read::XzDecoder::new_stream(feed, stream))
        }
        Encoding::Bzip2 => Box::new(bzip2::read::MultiBzDecoder::new(feed)),
    })
}

/// The data of a file in an encoding. `filled` is for the decoder's window.
pub(crate) fn unpacking(encoding: Encoding, mut packed: Pieces, mut filled: Reservation) -> Result<MoreBytes> {
    let bad = |e: std::io::Error| Error::new(Code::CannotDecompress, format!("Cannot decompress: {e}"));
    let feed = Feed::new(encoding);
    let mut decoder = decoder_within(encoding, feed.clone(), FILE_WINDOW_LOG, 1 << FILE_WINDOW_LOG).map_err(bad)?;
    let head = packed.ahead(CHUNK)?;
    if head.is_empty() {
        return Ok(Box::new(|_| Ok(false)));
    }
    let widest = declared_window(encoding, head);
    let (mut chunk, mut unpacked) = (vec![0; CHUNK], 0usize);
    Ok(Box::new(move |out| {
        loop {
            match decoder.read(&mut chunk) {
                Ok(n) => {
                    unpacked = unpacked.saturating_add(n);
                    filled.resize(unpacked.min(widest).max(window(encoding, unpacked)) as u64)?;
                    out.extend_from_slice(chunk.get(..n).unwrap_or_default());
                    return Ok(n > 0);
                }
                Err(e) if e.kind() == ErrorKind::WouldBlock => {
                    let piece = bytes::Bytes::copy_from_slice(packed.ahead(1)?);
                    packed.consume(piece.len());
                    if piece.is_empty() { feed.end() } else { feed.push(piece) }
                }
                Err(e) => return Err(bad(e)),
            }
        }
    }))
}

/// Bytes of the window that the first frame of a file asks for; the most that may be where that cannot be told. Sources: RFC 8878,
/// 3.1.1.1.2; The .xz File Format 1.2.1, 3.1 and 5.3.1.
fn declared_window(encoding: Encoding, head: &[u8]) -> usize {
    let told = match (encoding, head) {
        // Of several segments: an exponent, and eighths.
        (Encoding::Zstd, [0x28, 0xb5, 0x2f, 0xfd, flags, size, ..]) if flags & 0x20 == 0 => {
            Some((8 + u64::from(size & 7)) << (7 + (size >> 3)))
        }
        // The filter LZMA2 in the header of the first block, which follows the stream's.
        (Encoding::Xz, _) => head.array_windows().take(40).skip(14).find_map(|filter| match filter {
            [0x21, 1, size @ ..40] => Some((2 | u64::from(size & 1)) << (size / 2 + 11)),
            _ => None,
        }),
        (Encoding::Zstd, _) => None,
        _ => Some(0),
    };
    told.unwrap_or(u64::MAX).min(1 << FILE_WINDOW_LOG) as usize
}

/// The next bytes of a body as it is on the wire; None at its end.
async fn frame(body: &mut Guarded) -> Result<Option<bytes::Bytes>> {
    loop {
        match body.frame().await {
            None => return Ok(None),
            Some(Ok(frame)) => {
                if let Ok(data) = frame.into_data() {
                    return Ok(Some(data));
                }
            }
            Some(Err(e)) => {
                let code = match e.kind() {
                    ErrorKind::TimedOut => Code::SocketTimeout,
                    _ => Code::CannotReadAllData,
                };
                return Err(Error::new(code, format!("Cannot read the request's body: {e}")));
            }
        }
    }
}

#[async_trait]
impl Input for BodyInput {
    fn buffered(&self) -> &[u8] {
        self.buffer.unread()
    }

    fn consume(&mut self, n: usize) {
        self.buffer.consume(n);
    }

    async fn more(&mut self) -> Result<bool> {
        let chunk = match &mut self.source {
            Source::Empty => return Ok(false),
            Source::Plain(body) => frame(body).await?,
            Source::Encoded(body, encoding, feed, decoder) => loop {
                // A few bytes unpack for minutes without a wait for more: the thread's other connections get their turn.
                tokio::task::yield_now().await;
                let mut chunk = vec![0; CHUNK];
                match decoder.read(&mut chunk) {
                    Ok(0) => break None,
                    Ok(n) => {
                        self.unpacked = self.unpacked.saturating_add(n);
                        self.held.resize(asked_for(window(*encoding, self.unpacked)) as u64)?;
                        chunk.truncate(n);
                        break Some(chunk.into());
                    }
                    Err(e) if e.kind() == ErrorKind::Interrupted => {}
                    Err(e) if e.kind() == ErrorKind::WouldBlock => match frame(body).await? {
                        Some(data) => {
                            self.held.resize(asked_for(window(*encoding, self.unpacked)) as u64)?;
                            self.begun |= !data.is_empty();
                            feed.push(data);
                        }
                        None if !self.begun => break None,
                        None => feed.end(),
                    },
                    Err(e) => {
                        let text = format!("Cannot decode the request's body: {e}");
                        return Err(Error::new(Code::CannotDecompress, text));
                    }
                }
            },
        };
        let Some(chunk) = chunk else {
            self.source = Source::Empty;
            self.held.resize(0)?;
            return Ok(false);
        };
        self.buffer.tail().extend_from_slice(&chunk);
        Ok(true)
    }

    fn memory(&self) -> Option<Reservation> {
        Some(self.held.sibling())
    }
}

/// Decodes a body that comes in pieces, for fuzzing. A bomb is unpacked chunk by chunk, not further than a client's body.
pub(super) fn fuzz(encoding: Encoding, packed: &[u8]) {
    let feed = Feed::new(encoding);
    let Ok(mut decoder) = decoder(encoding, feed.clone()) else { return };
    let mut pieces = packed.chunks(1 + packed.len() / 5);
    let (mut chunk, mut unpacked) = (vec![0; CHUNK], 0);
    while unpacked < olly_types::limits::REQUEST_BODY_BYTES as usize / 16 {
        match decoder.read(&mut chunk) {
            Ok(0) => return,
            Ok(n) => unpacked += n,
            Err(e) if e.kind() == ErrorKind::WouldBlock => match pieces.next() {
                Some(piece) => feed.push(bytes::Bytes::copy_from_slice(piece)),
                None => feed.end(),
            },
            Err(_) => return,
        }
    }
}
