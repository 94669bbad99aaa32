//! A connection's socket under hyper, with five things that hyper has no words for: header lines that go out while a query still
//! runs, capitals inside of headers' names, knowing when a body's bytes have left, an end to waiting for a client that does not take
//! its answer, and requests of which some end with their client and others do not.
//!
//! Invariant: bytes of ours go out only before the first byte of an answer's head.

use super::long_url::LongUrls;
use crate::stalls::{Watched, given_up};
use futures::future::BoxFuture;
use parking_lot::Mutex;
use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::task::{Context, Poll, ready};
use std::time::Duration;
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;
use tokio::net::tcp::{OwnedReadHalf, OwnedWriteHalf};

/// Most bytes of early header lines that wait for a slow client; further lines are left out.
const MAX_EARLY: usize = 16 << 10;

/// What a connection's handler knows of its socket.
pub struct Wire {
    /// Flushes of hyper's that are complete.
    flushes: AtomicU64,
    waker: futures::task::AtomicWaker,
    /// Whether nothing more goes out, and who waits to write.
    cut: AtomicBool,
    writer: futures::task::AtomicWaker,
    /// The request at hand changes nothing.
    only_reads: AtomicBool,
    /// See [`Wire::carries`].
    answer: Mutex<Option<Arc<Watched>>>,
    out: Mutex<Out>,
}

struct Out {
    socket: OwnedWriteHalf,
    /// Early header lines that the socket did not take yet.
    waiting: Vec<u8>,
    /// The status line went out with the first early line: hyper's own is left out.
    begun: bool,
    next: Next,
}

/// What hyper is about to write.
#[derive(Clone, Copy, PartialEq)]
enum Next {
    Head,
    /// A head behind its status line.
    Headers,
    Body,
}

/// The socket as hyper reads and writes it.
pub struct Socket {
    read: OwnedReadHalf,
    wire: Arc<Wire>,
    urls: Option<Arc<LongUrls>>,
    /// How long the client may take nothing, and what runs meanwhile.
    patience: Duration,
    stuck: Option<BoxFuture<'static, io::Error>>,
}

impl Socket {
    /// A write's outcome, or the end of patience.
    fn patient(&mut self, polled: Poll<io::Result<usize>>, cx: &mut Context<'_>) -> Poll<io::Result<usize>> {
        if polled.is_ready() {
            self.stuck = None;
            return polled;
        }
        let stuck =
            self.stuck.get_or_insert_with(|| Box::pin(given_up(self.patience, self.wire.answer.lock().clone())));
        let Poll::Ready(e) = stuck.as_mut().poll(cx) else { return Poll::Pending };
        self.stuck = None;
        Poll::Ready(Err(e))
    }
}

/// Both sides of a connection whose client may take nothing for so long. `urls` sees what is read before hyper does.
pub fn split(socket: TcpStream, patience: Duration, urls: Option<Arc<LongUrls>>) -> (Socket, Arc<Wire>) {
    let (read, socket) = socket.into_split();
    let out = Mutex::new(Out { socket, waiting: Vec::new(), begun: false, next: Next::Body });
    let wire = Wire {
        flushes: AtomicU64::new(0),
        waker: Default::default(),
        cut: AtomicBool::new(false),
        writer: Default::default(),
        only_reads: AtomicBool::new(false),
        answer: Mutex::default(),
        out,
    };
    let wire = Arc::new(wire);
    (Socket { read, wire: Arc::clone(&wire), urls, patience, stuck: None }, wire)
}

impl Wire {
    /// Sends a header line of an answer whose head is yet to come, and with the first of them the status 200.
    pub fn header_line(&self, name: &str, value: &str) {
        let mut out = self.out.lock();
        let out = &mut *out;
        if out.waiting.len() > MAX_EARLY {
            return;
        }
        if !out.begun {
            out.begun = true;
            out.waiting.extend_from_slice(b"HTTP/1.1 200 OK\r\n");
        }
        out.waiting.extend_from_slice(format!("{name}: {value}\r\n").as_bytes());
        // What does not go out now goes before the rest of the head; an error will meet hyper, too.
        while !out.waiting.is_empty() {
            match out.socket.try_write(&out.waiting) {
                Ok(n) if n > 0 => drop(out.waiting.drain(..n)),
                _ => break,
            }
        }
    }

    /// An answer is about to be given to hyper.
    pub fn answers(&self) {
        self.out.lock().next = Next::Head;
    }

    /// Names the answer at hand, for the time in which its client takes nothing. Its last bytes outlive its query.
    pub(super) fn carries(&self, answer: Arc<Watched>) {
        *self.answer.lock() = Some(answer);
    }

    /// Says whether the request at hand ends with its client. One that was sent whole and changes something does not.
    pub fn ends_with_client(&self, only_reads: bool) {
        self.only_reads.store(only_reads, Ordering::Release);
    }

    /// Ready when the client of such a request has closed its side. For the task of the connection, behind each poll of that.
    pub fn poll_deserted(&self, cx: &mut Context<'_>) -> Poll<()> {
        if !self.only_reads.load(Ordering::Acquire) {
            return Poll::Pending;
        }
        match self.out.lock().socket.as_ref().poll_peek(cx, &mut ReadBuf::new(&mut [0])) {
            Poll::Ready(Ok(0) | Err(_)) => Poll::Ready(()),
            // Bytes are those of the next request.
            Poll::Ready(Ok(_)) | Poll::Pending => Poll::Pending,
        }
    }

    /// Ends the connection at its next write: the client does not read.
    pub fn cut(&self) {
        self.cut.store(true, Ordering::Release);
        self.writer.wake();
        self.waker.wake();
    }

    /// The error of a connection that was cut; else the writer is woken when it is.
    fn whole(&self, cx: &Context<'_>) -> io::Result<()> {
        self.writer.register(cx.waker());
        if self.cut.load(Ordering::Acquire) { Err(io::ErrorKind::ConnectionAborted.into()) } else { Ok(()) }
    }

    /// Flushes that are complete so far.
    pub fn flushes(&self) -> u64 {
        self.flushes.load(Ordering::Acquire)
    }

    /// Ready when there were more flushes than `seen`.
    pub fn poll_flushed(&self, seen: u64, cx: &Context<'_>) -> Poll<()> {
        if self.flushes() > seen {
            return Poll::Ready(());
        }
        self.waker.register(cx.waker());
        if self.flushes() > seen { Poll::Ready(()) } else { Poll::Pending }
    }
}

/// The head at the beginning of `bytes`, with ClickHouse's own headers as it spells them: `X-ClickHouse-Query-Id`. PHP's client and
/// scripts with `grep` find no others.
fn respelled(bytes: &[u8]) -> Vec<u8> {
    const OWN: &[u8] = b"X-ClickHouse-";
    let end = bytes.windows(4).position(|w| w == b"\r\n\r\n").unwrap_or(0);
    let mut head = bytes.get(..end).unwrap_or_default().to_vec();
    for line in head.split_mut(|b| *b == b'\n') {
        let name = line.split_mut(|b| *b == b':').next().and_then(|name| name.split_at_mut_checked(OWN.len()));
        if let Some((prefix, rest)) = name.filter(|(prefix, _)| prefix.eq_ignore_ascii_case(OWN)) {
            prefix.copy_from_slice(OWN);
            rest.split_mut(|b| *b == b'-').filter_map(<[u8]>::first_mut).for_each(u8::make_ascii_uppercase);
        }
    }
    head
}

impl Out {
    /// Writes what hyper gives.
    fn poll_write(&mut self, cx: &mut Context<'_>, pieces: &[io::IoSlice<'_>]) -> Poll<io::Result<usize>> {
        let mut pieces = pieces.iter().skip_while(|piece| piece.is_empty());
        let first = pieces.next().map_or(&[][..], |piece| piece);
        if self.begun {
            return self.poll_head(cx, first);
        }
        // The end of an earlier answer may still stand before it, and must stay as it is.
        let is_head = self.next == Next::Headers || self.next == Next::Head && first.starts_with(b"HTTP/1.");
        let head = if is_head { respelled(first) } else { Vec::new() };
        let own = [&head[..], first.get(head.len()..).unwrap_or_default()].map(io::IoSlice::new);
        let all: Vec<io::IoSlice<'_>> = own.into_iter().chain(pieces.copied()).collect();
        let written = ready!(Pin::new(&mut self.socket).poll_write_vectored(cx, &all));
        self.next = Next::Body;
        Poll::Ready(written)
    }

    /// Sends the early lines that wait; then what of `bytes`, the beginning of a head, went out with them.
    fn poll_head(&mut self, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        while !self.waiting.is_empty() {
            let n = ready!(Pin::new(&mut self.socket).poll_write(cx, &self.waiting))?;
            if n == 0 {
                return Poll::Ready(Err(io::ErrorKind::WriteZero.into()));
            }
            self.waiting.drain(..n);
        }
        // hyper makes a head in one piece.
        (self.begun, self.next) = (false, Next::Headers);
        Poll::Ready(Ok(bytes.windows(2).position(|w| w == b"\r\n").map_or(bytes.len(), |at| at + 2)))
    }
}

impl AsyncRead for Socket {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let before = buf.filled().len();
        loop {
            if let Some(Err(e)) = self.urls.as_deref().map(LongUrls::hold_unfinished) {
                return Poll::Ready(Err(io::Error::new(io::ErrorKind::OutOfMemory, e.to_string())));
            }
            ready!(Pin::new(&mut self.read).poll_read(cx, buf))?;
            let (Some(urls), Some(read @ [_, ..])) = (&self.urls, buf.filled_mut().get_mut(before..)) else { break };
            let left = urls.shorten(read);
            buf.set_filled(before + left);
            // No bytes would mean the end of the connection.
            if left > 0 {
                break;
            }
        }
        Poll::Ready(Ok(()))
    }
}

impl AsyncWrite for Socket {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        self.poll_write_vectored(cx, &[io::IoSlice::new(bytes)])
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        pieces: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        self.wire.whole(cx)?;
        let polled = self.wire.out.lock().poll_write(cx, pieces);
        self.patient(polled, cx)
    }

    fn is_write_vectored(&self) -> bool {
        true
    }

    fn poll_flush(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.wire.whole(cx)?;
        // hyper calls this when all it had is written.
        ready!(Pin::new(&mut self.wire.out.lock().socket).poll_flush(cx))?;
        self.wire.flushes.fetch_add(1, Ordering::AcqRel);
        self.wire.waker.wake();
        Poll::Ready(Ok(()))
    }

    fn poll_shutdown(self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.wire.out.lock().socket).poll_shutdown(cx)
    }
}
