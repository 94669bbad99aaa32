//! Content encodings, and a response's bytes on their way out: ClickHouse's frames, then an encoding.

use crate::compress::{Method, compress};
use crate::input::asked_for;
use lz4_flex::frame::{BlockSize, FrameInfo};
use olly_query::expr::turn::apart;
use olly_types::budget::{Budget, Reservation};
use olly_types::{Code, Error, Result};
use std::io::{self, Write};
use std::sync::Arc;

/// Content encodings of requests and responses.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Encoding {
    Zstd,
    Brotli,
    Lz4,
    /// The framing format.
    Snappy,
    Gzip,
    Deflate,
    Xz,
    Bzip2,
}

impl Encoding {
    /// All of them, in the order in which ClickHouse prefers them for answers (`chooseHTTPCompressionMethod`).
    pub const ALL: [Encoding; 8] = [
        Encoding::Zstd,
        Encoding::Brotli,
        Encoding::Lz4,
        Encoding::Snappy,
        Encoding::Gzip,
        Encoding::Deflate,
        Encoding::Xz,
        Encoding::Bzip2,
    ];

    pub fn name(self) -> &'static str {
        match self {
            Encoding::Zstd => "zstd",
            Encoding::Brotli => "br",
            Encoding::Lz4 => "lz4",
            Encoding::Snappy => "snappy",
            Encoding::Gzip => "gzip",
            Encoding::Deflate => "deflate",
            Encoding::Xz => "xz",
            Encoding::Bzip2 => "bz2",
        }
    }

    /// The encoding that a `Content-Encoding` names; None: the body is as it is.
    ///
    /// # Errors
    /// 48 for one that there is not.
    pub fn of(header: &str) -> Result<Option<Encoding>> {
        let name = header.trim().to_ascii_lowercase();
        let name = match name.as_str() {
            // `auto` means by the name of the file, and a body has none. dlt sends Parquet so.
            "" | "identity" | "none" | "auto" => return Ok(None),
            "x-gzip" | "gz" => "gzip",
            "brotli" => "br",
            "lzma" => "xz",
            "zst" => "zstd",
            "bzip2" => "bz2",
            name => name,
        };
        match Encoding::ALL.into_iter().find(|e| e.name() == name) {
            Some(encoding) => Ok(Some(encoding)),
            None => Err(Error::unsupported(format!("Content-Encoding {header}"))),
        }
    }

    /// The encoding to answer an `Accept-Encoding` with; those with `q=0` are left out.
    pub fn choose(accept: &str) -> Option<Encoding> {
        let wanted = |name: &str| {
            accept.split(',').any(|part| {
                let mut fields = part.split(';').map(str::trim);
                let named = fields.next().is_some_and(|n| n.eq_ignore_ascii_case(name));
                named && !fields.any(|f| f.replace(' ', "").eq_ignore_ascii_case("q=0"))
            })
        };
        Encoding::ALL.into_iter().find(|e| wanted(e.name()))
    }
}

/// An encoder over a Vec that is emptied after each write.
trait Coder: Write + Send {
    fn written(&mut self) -> &mut Vec<u8>;
    /// Ends the encoding; gives what was not taken yet.
    fn close(self: Box<Self>) -> io::Result<Vec<u8>>;
}

macro_rules! coders {
    ($($t:ty: $close:expr;)*) => {$(
        impl Coder for $t {
            fn written(&mut self) -> &mut Vec<u8> {
                self.get_mut()
            }
            fn close(self: Box<Self>) -> io::Result<Vec<u8>> {
                let close: fn($t) -> io::Result<Vec<u8>> = $close;
                close(*self)
            }
        }
    )*};
}

coders! {
    zstd::stream::write::Encoder<'static, Vec<u8>>: |w| w.finish();
    brotli::CompressorWriter<Vec<u8>>: |w| Ok(w.into_inner());
    lz4_flex::frame::FrameEncoder<Vec<u8>>: |w| w.finish().map_err(io::Error::other);
    snap::write::FrameEncoder<Vec<u8>>: |w| w.into_inner().map_err(|e| io::Error::other(e.to_string()));
    flate2::write::GzEncoder<Vec<u8>>: |w| w.finish();
    flate2::write::ZlibEncoder<Vec<u8>>: |w| w.finish();
    liblzma::write::XzEncoder<Vec<u8>>: |w| w.finish();
    bzip2::write::BzEncoder<Vec<u8>>: |w| w.finish();
}

/// Brotli's window, as a power of two: 1 MiB. Its memory grows with that.
const BROTLI_WINDOW: u32 = 20;
/// As ClickHouse's. Left to itself the encoder has blocks of up to 4 MiB, and two buffers for them.
const LZ4_BLOCKS: BlockSize = BlockSize::Max256KB;

fn coder(encoding: Encoding, level: u32) -> io::Result<Box<dyn Coder>> {
    let (out, nine) = (Vec::new(), level.clamp(1, 9));
    Ok(match encoding {
        Encoding::Zstd => Box::new(zstd::stream::write::Encoder::new(out, level.clamp(1, 22) as i32)?),
        Encoding::Brotli => Box::new(brotli::CompressorWriter::new(out, 4096, nine, BROTLI_WINDOW)),
        Encoding::Lz4 => {
            Box::new(lz4_flex::frame::FrameEncoder::with_frame_info(FrameInfo::new().block_size(LZ4_BLOCKS), out))
        }
        Encoding::Snappy => Box::new(snap::write::FrameEncoder::new(out)),
        Encoding::Gzip => Box::new(flate2::write::GzEncoder::new(out, flate2::Compression::new(nine))),
        Encoding::Deflate => Box::new(flate2::write::ZlibEncoder::new(out, flate2::Compression::new(nine))),
        Encoding::Xz => Box::new(liblzma::write::XzEncoder::new(out, nine)),
        Encoding::Bzip2 => Box::new(bzip2::write::BzEncoder::new(out, bzip2::Compression::new(nine))),
    })
}

/// The memory that an encoder takes for its window and its tables: what the C library counted of each level, in MiB; a quarter more for those
/// that are written in Rust, whose allocator rounds sizes up (`server/src/allocator.rs` has the test).
fn working_bytes(encoding: Encoding, level: u32) -> u64 {
    let from_level_1: &[u64] = match encoding {
        Encoding::Zstd => &[2, 3, 4, 5, 6, 6, 8, 8, 15, 25, 25, 45, 37, 53, 69, 37, 57, 58, 90, 194, 386, 834],
        Encoding::Brotli => &[4, 4, 4, 11, 14, 19, 24, 34, 56],
        Encoding::Xz => &[9, 17, 32, 48, 94, 94, 186, 370, 674],
        Encoding::Bzip2 => &[2, 3, 4, 5, 6, 7, 8, 9, 10],
        Encoding::Lz4 | Encoding::Snappy | Encoding::Gzip | Encoding::Deflate => &[1],
    };
    from_level_1[(level as usize).clamp(1, from_level_1.len()) - 1] << 20
}

/// Bytes that are encoded on the thread that has them. More would keep it from its other connections, at high levels for seconds.
fn brief(encoding: Encoding, level: u32) -> usize {
    match encoding {
        Encoding::Lz4 | Encoding::Snappy => usize::MAX,
        Encoding::Zstd if level <= 3 => usize::MAX,
        Encoding::Gzip | Encoding::Deflate | Encoding::Brotli if level <= 3 => 64 << 10,
        _ => 0,
    }
}

/// An encoder of so many bytes at most asks for them only when it has had more than a short answer: it has touched few of them by then,
/// and that answer goes out however full the memory is.
const SMALL: u64 = 4 << 20;

/// Encodes what a writer gives.
pub struct Encoder {
    frames: bool,
    /// With the memory that it works in. None also once it has finished.
    coder: Option<(Box<dyn Coder>, Reservation)>,
    /// The memory that a [`SMALL`] one has not asked for yet, and the bytes that it has had.
    owed: u64,
    pushed: usize,
    /// See [`brief`].
    brief: usize,
}

fn failed(e: impl std::fmt::Display) -> Error {
    Error::new(Code::LogicalError, format!("Cannot compress the response: {e}"))
}

impl Encoder {
    /// # Errors
    /// 241 where `memory` has no room for it: at its highest levels an encoder takes hundreds of MiB, however short its input.
    pub fn new(frames: bool, encoding: Option<Encoding>, level: u32, memory: &Arc<Budget>) -> Result<Encoder> {
        let plain = Encoder { frames, coder: None, owed: 0, pushed: 0, brief: usize::MAX };
        let Some(encoding) = encoding else { return Ok(plain) };
        let working = working_bytes(encoding, level);
        let owed = if working <= SMALL { working } else { 0 };
        let held = memory
            .reserve(working - owed)
            .map_err(Error::from)
            .map_err(|e| Error { message: format!("{}. Encoding {} needs it", e.message, encoding.name()), ..e })?;
        let coder = coder(encoding, level).map_err(failed)?;
        Ok(Encoder { coder: Some((coder, held)), owed, brief: brief(encoding, level), ..plain })
    }

    /// A short text as a whole, at the lowest level and whatever memory there is: it may tell that there is none.
    pub fn short(frames: bool, encoding: Option<Encoding>, text: &[u8]) -> Result<Vec<u8>> {
        let mut encoder = Encoder::new(frames, encoding, 1, &Budget::root(u64::MAX))?;
        Ok([encoder.push(text)?, encoder.finish()?].concat())
    }

    /// Takes bytes and gives what can be sent now.
    ///
    /// # Errors
    /// 241, once, where there is no memory for it: it still takes the text of that error.
    pub fn push(&mut self, bytes: &[u8]) -> Result<Vec<u8>> {
        let mut framed = Vec::new();
        let bytes = if self.frames {
            compress(bytes, Method::Lz4, &mut framed)?;
            framed.as_slice()
        } else {
            bytes
        };
        let Some((coder, held)) = &mut self.coder else { return Ok(bytes.to_vec()) };
        self.pushed += bytes.len();
        if asked_for(self.pushed) > 0 {
            held.grow(std::mem::take(&mut self.owed))?;
        }
        let mut encode = || coder.write_all(bytes).and_then(|()| coder.flush()).map_err(failed);
        if bytes.len() > self.brief {
            apart(|_| encode())?;
        } else {
            encode()?;
        }
        Ok(std::mem::take(coder.written()))
    }

    /// Ends the encoding, and gives its memory back.
    pub fn finish(&mut self) -> Result<Vec<u8>> {
        self.coder.take().map_or(Ok(Vec::new()), |(coder, _held)| coder.close().map_err(failed))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_slow_encoding_leaves_the_runtime_to_others() {
        let runtime = tokio::runtime::Builder::new_multi_thread().worker_threads(1).build().unwrap();
        let encodes = runtime.spawn(async {
            let (ran, runs) = std::sync::mpsc::channel();
            tokio::spawn(async move { ran.send(()) });
            Encoder::short(false, Some(Encoding::Bzip2), b"rows").unwrap();
            // This task has not waited for anything, and the runtime has one thread.
            runs.recv_timeout(std::time::Duration::from_secs(60))
        });
        assert_eq!(runtime.block_on(encodes).unwrap(), Ok(()));
    }
}
