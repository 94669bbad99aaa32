//! URLs as long as ClickHouse takes them: drivers put queries and their parameters there. hyper refuses more than 64 KiB, so the end
//! of a long one is taken out of what it reads, and given back to the request that it makes. So is all from a `<`, `>` or `"` on, which
//! hyper refuses too, and curl sends as it is typed.
//!
//! Invariant: bytes are taken only between the end of one request's body and the next end of a line, and never that end itself: where
//! requests begin and end stays hyper's matter alone.
//!
//! Since all heads pass here, their memory is asked for here too.

use super::guard::Fate;
use crate::input::asked_for;
use hyper::http::request::Parts;
use olly_types::budget::Reservation;
use olly_types::{Code, Error, Result};
use parking_lot::Mutex;
use std::sync::Arc;

/// Bytes of a query string that hyper gets before any are taken.
const KEPT: usize = 32 << 10;
/// Bytes of a query string: the default of ClickHouse's `http_max_uri_size`.
const QUERY_BYTES: usize = 1 << 20;

/// What a connection has read of its next request's first line.
pub struct LongUrls {
    line: Mutex<Line>,
    held: Mutex<Held>,
}

/// The memory of a connection's heads.
struct Held {
    memory: Reservation,
    /// Bytes of the longest that hyper has seen: it keeps its buffer as long as the connection.
    longest: usize,
}

impl Held {
    /// For a head of which hyper has `seen` so many bytes while others were `taken`, and for the copy that is made of them.
    fn resize(&mut self, seen: usize, taken: usize) -> Result<()> {
        let longest = self.longest.max(seen);
        self.memory.resize(asked_for(2 * (longest + taken)) as u64)?;
        self.longest = longest;
        Ok(())
    }
}

#[derive(Default)]
struct Line {
    /// The body of the request before.
    behind: Option<Fate>,
    /// Bytes that hyper got behind that body.
    given: usize,
    at: At,
    /// Bytes of the query string that hyper got.
    kept: usize,
    taken: Vec<u8>,
    headers: Headers,
}

/// Counts the lines behind one of which bytes were taken. Only behind a request's first line are they as many as it has headers: of a
/// request that was sent ahead hyper may have had a part, so that the middle of a header looked like a first line.
/// `Content-Length` does not count, of which hyper drops repeats.
#[derive(Default)]
struct Headers {
    /// Lines that have ended, with that one.
    lines: usize,
    /// The beginning of the present one.
    begin: Vec<u8>,
    has_ended: bool,
}

impl Headers {
    const LENGTH: &[u8] = b"content-length:";

    fn count(&mut self, bytes: &[u8]) {
        for byte in bytes {
            match byte {
                _ if self.has_ended => return,
                b'\r' => {}
                b'\n' if self.begin.is_empty() && self.lines > 0 => self.has_ended = true,
                b'\n' => self.lines += usize::from(!std::mem::take(&mut self.begin).eq_ignore_ascii_case(Self::LENGTH)),
                _ if self.begin.len() < Self::LENGTH.len() => self.begin.push(*byte),
                _ => {}
            }
        }
    }

    fn are_those_of(&self, request: &Parts) -> bool {
        self.has_ended && self.lines == 1 + request.headers.iter().filter(|(name, _)| *name != "content-length").count()
    }
}

/// Where in the line the next byte stands.
#[derive(Clone, Copy, Default, PartialEq)]
enum At {
    #[default]
    Method,
    Path,
    Query,
    /// Behind the query string, or in what is no first line: of a request that was sent ahead, hyper may have a part already.
    Elsewhere,
}

/// The query string of a request whose URL was shortened.
#[derive(Clone)]
struct Whole {
    text: String,
    _memory: Arc<Reservation>,
}

/// A request's query string, however long it is.
pub fn query_string(request: &Parts) -> Option<&str> {
    request.extensions.get::<Whole>().map(|whole| whole.text.as_str()).or(request.uri.query())
}

impl Line {
    /// Whether the next byte is taken.
    fn takes(&mut self, byte: u8) -> bool {
        // hyper would refuse half a character.
        let is_enough = self.kept >= KEPT && !matches!(byte, 0x80..=0xBF) || matches!(byte, b'<' | b'>' | b'"');
        match (self.at, byte) {
            (At::Method, b'A'..=b'Z') => {}
            (At::Method, b' ') => self.at = At::Path,
            (At::Method | At::Elsewhere, _) | (_, b' ' | b'#' | b'\r' | b'\n') => self.at = At::Elsewhere,
            (At::Path, b'?') => self.at = At::Query,
            (At::Path, _) => {}
            (At::Query, _) if self.taken.is_empty() && !is_enough => self.kept += 1,
            (At::Query, _) => {
                if self.taken.len() < QUERY_BYTES {
                    self.taken.push(byte);
                }
                return true;
            }
        }
        false
    }
}

impl LongUrls {
    /// `held`: nothing yet, of the memory that heads may have.
    pub fn new(held: Reservation) -> LongUrls {
        LongUrls { line: Mutex::default(), held: Mutex::new(Held { memory: held, longest: 0 }) }
    }

    /// To be called before each read. Only then is it sure that what hyper got is a head alone, without the beginning of a body.
    ///
    /// # Errors
    /// 241 where there is no memory for it.
    pub fn hold_unfinished(&self) -> Result<()> {
        let line = self.line.lock();
        self.held.lock().resize(line.given, line.taken.len())
    }

    /// Takes out of bytes that were just read what hyper is not to see. Gives how many are left at their beginning.
    pub fn shorten(&self, read: &mut [u8]) -> usize {
        let mut line = self.line.lock();
        if line.behind.as_ref().is_some_and(|body| !body.has_ended()) {
            // hyper itself throws away a short body that nobody has asked for, and goes on to the next head.
            if !line.behind.as_ref().is_some_and(Fate::is_awaited) {
                line.given += read.len();
            }
            return read.len();
        }
        // What is taken is one stretch, which ends with the query string.
        let (mut kept, mut taken) = (0, 0);
        for byte in &*read {
            if line.at == At::Elsewhere {
                break;
            } else if line.takes(*byte) {
                taken += 1;
            } else if taken == 0 {
                kept += 1;
            }
        }
        if !line.taken.is_empty() {
            line.headers.count(read.get(kept + taken..).unwrap_or_default());
        }
        if taken > 0 {
            read.copy_within(kept + taken.., kept);
        }
        line.given += read.len() - taken;
        read.len() - taken
    }

    /// Gives the request that hyper has just made its [`query_string`]. To be called before hyper reads on; `body`: that request's.
    ///
    /// # Errors
    /// Where it is longer than [`QUERY_BYTES`], or no UTF-8; 241 where there is no memory for the head.
    pub fn restore(&self, request: &mut Parts, body: Fate) -> Result<()> {
        let next = Line { behind: Some(body), ..Line::default() };
        let Line { kept, taken, headers, .. } = std::mem::replace(&mut *self.line.lock(), next);
        let url = request.uri.path_and_query().map_or(0, |url| url.as_str().len());
        let seen = url + request.headers.iter().map(|(name, value)| name.as_str().len() + value.len()).sum::<usize>();
        let mut held = self.held.lock();
        held.resize(seen, 0)?;
        if taken.is_empty() {
            return Ok(());
        }
        let Some(begin) = request.uri.query().filter(|begin| begin.len() == kept && headers.are_those_of(request))
        else {
            return Err(Error::new(
                Code::BadArguments,
                "A header that was sent ahead looks like a URL. Wait for each answer",
            ));
        };
        if kept + taken.len() > QUERY_BYTES {
            let text = format!(
                "The URL is too long: its parameters may have {QUERY_BYTES} bytes (http_max_uri_size). Send the query \
                 in the body of a POST, and its parameters as fields of a multipart form"
            );
            return Err(Error::new(Code::BadArguments, text));
        }
        let end = str::from_utf8(&taken).map_err(|_| Error::new(Code::BadArguments, "The URL is not UTF-8"))?;
        let memory = Arc::new(held.memory.budget().reserve(asked_for(2 * end.len()) as u64)?);
        request.extensions.insert(Whole { text: [begin, end].concat(), _memory: memory });
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use olly_types::budget::Budget;

    /// What hyper gets of a text that is read in steps, and what is taken.
    fn shortened(sent: &str, step: usize) -> (String, String) {
        let urls = LongUrls::new(Budget::root(0).empty());
        let (mut sent, mut seen) = (sent.as_bytes().to_vec(), Vec::new());
        for read in sent.chunks_mut(step) {
            let left = urls.shorten(read);
            seen.extend_from_slice(&read[..left]);
        }
        (String::from_utf8(seen).unwrap(), String::from_utf8(urls.line.into_inner().taken).unwrap())
    }

    #[test]
    fn only_the_end_of_a_long_query_string_is_taken_however_it_is_read() {
        let head = format!(" HTTP/1.1\r\nA: b {}\r\n\r\n", "c".repeat(2 * KEPT));
        for length in (KEPT - 4..KEPT + 4).chain([3 * KEPT]) {
            let start = format!("GET /?{}{}", "x".repeat(length % 2), "ä".repeat(length / 2));
            for rest in [head.clone(), format!("#fragment{head}")] {
                for step in [1, 7, 8192, usize::MAX] {
                    let (seen, taken) = shortened(&format!("{start}{rest}"), step);
                    let kept = seen.strip_suffix(rest.as_str()).unwrap();
                    assert!(kept.len() <= KEPT + 7, "{length} by {step}");
                    assert_eq!(format!("{kept}{taken}"), start, "{length} by {step}");
                }
            }
        }
    }

    #[test]
    fn a_head_that_has_not_ended_is_held_unless_it_is_short() {
        for start in ["GET /?", "GET / HTTP/1.1\r\nA: "] {
            let memory = Budget::root(1 << 20);
            let urls = LongUrls::new(memory.empty());
            let read = |text: &str| {
                urls.shorten(&mut text.as_bytes().to_vec());
                urls.hold_unfinished().map(|()| memory.used()).map_err(|e| e.code)
            };
            assert_eq!(read(&format!("{start:a<60000}")), Ok(0));
            assert_eq!(read(&"a".repeat(340_000)), Ok(asked_for(800_000) as u64));
            assert_eq!(read(&"a".repeat(400_000)), Err(Code::MemoryLimitExceeded));
            drop(urls);
            assert_eq!(memory.used(), 0);
        }
    }

    #[test]
    fn nothing_is_taken_of_a_path_a_fragment_or_the_rest_of_a_head_that_was_sent_ahead() {
        for start in ["GET /", "GET /?a#", "", "a?", "Referer: /?", "\r\nGET /?"] {
            let sent = format!("{start}{} HTTP/1.1\r\n\r\n", "A".repeat(2 * KEPT));
            assert_eq!(shortened(&sent, 8192).0, sent, "{start}");
        }
    }
}
