//! The memory of a request while it is decoded. The body does not bound it: an empty record is a whole row, a byte may become six of
//! text or eight of a bucket, and each block has its own copy of a resource.
//!
//! Invariant: a usual record costs comparisons with a constant here, and nothing that other threads share. Once memory was refused
//! the request fails ([`RequestMemory::end`]), so whoever asked may stop as for a record that is too large.

use super::reject::{Fault, Reason};
use olly_types::budget::{Exceeded, Reservation};
use olly_types::{heap, limits};
use std::cell::{Cell, OnceCell, RefCell};

/// Texts and lists of up to so many bytes are made without asking; for larger ones memory is taken in such steps.
const UNASKED_BYTES: usize = 256 << 10;

/// Holds what the closed blocks take, or what decoding has taken and is about to if that is more.
pub struct RequestMemory {
    held: RefCell<Reservation>,
    /// Bytes of it that are the body's.
    body: u64,
    blocks: Cell<u64>,
    /// What the thread had on the heap as decoding began.
    heap: Cell<i64>,
    refused: OnceCell<Exceeded>,
}

impl RequestMemory {
    /// `held` has `reserved` bytes for decoding already. All of that runs on this thread.
    pub fn new(held: Reservation, reserved: u64) -> RequestMemory {
        RequestMemory {
            body: held.bytes().saturating_sub(reserved),
            held: RefCell::new(held),
            blocks: Cell::new(0),
            heap: Cell::new(heap::of_this_thread()),
            refused: OnceCell::new(),
        }
    }

    /// What is held now, and the refusal if there was one.
    pub fn end(self) -> (Reservation, Option<Exceeded>) {
        (self.held.into_inner(), self.refused.into_inner())
    }

    /// Holds the bytes of a block that was closed.
    pub fn add_block(&self, bytes: u64) -> Result<(), Exceeded> {
        self.blocks.update(|before| before + bytes);
        self.cover(self.blocks.get())
    }

    /// Before so many bytes are copied or grow: there is room for them twice more, beside all that was taken.
    #[inline]
    pub fn ask(&self, bytes: usize) -> Result<(), Fault> {
        if bytes <= UNASKED_BYTES { Ok(()) } else { self.ask_much(bytes as u64) }
    }

    /// The same for what has been made of a record so far, which is not made to its end where it is too large for a row.
    #[inline]
    pub fn check_bytes(&self, bytes: usize) -> Result<(), Fault> {
        match bytes {
            ..=UNASKED_BYTES => Ok(()),
            _ if bytes as u64 > limits::ROW_BYTES => Err(Fault::Row(Reason::RowTooLarge)),
            _ => self.ask_much(bytes as u64),
        }
    }

    /// The same for a list in a record (events, links, exemplars, a value's pairs) that has so many items and gets another. Two bytes on
    /// the wire make one, which takes 64 or more while it is read.
    #[inline]
    pub fn check_items(&self, items: usize) -> Result<(), Fault> {
        self.check_bytes(64 * (items + 1))
    }

    #[cold]
    fn ask_much(&self, bytes: u64) -> Result<(), Fault> {
        let taken = u64::try_from(heap::of_this_thread() - self.heap.get()).unwrap_or(0);
        // For what may never be taken a request waits for others, but is not refused for good.
        let most = self.held.borrow().budget().limit().saturating_sub(self.body);
        let wanted = (taken + 2 * bytes).min(most).max(taken);
        self.cover(wanted - wanted % UNASKED_BYTES as u64).map_err(|_| Fault::Row(Reason::RowTooLarge))
    }

    /// Sees that so many bytes are held beside the body.
    fn cover(&self, bytes: u64) -> Result<(), Exceeded> {
        if let Some(refused) = self.refused.get() {
            return Err(refused.clone());
        }
        let mut held = self.held.borrow_mut();
        let more = self.body.saturating_add(bytes).saturating_sub(held.bytes());
        if more == 0 {
            return Ok(());
        }
        let before = heap::of_this_thread();
        let given = hold_more(&mut held, more);
        // A cache that gives way is freed on this thread.
        self.heap.update(|began| began + heap::of_this_thread() - before);
        given.map_err(|e| self.refused.get_or_init(|| e).clone())
    }
}

/// Adds to the memory of a request. A refusal names all that it needs, not this step alone: that decides whether a retry can help.
pub(crate) fn hold_more(held: &mut Reservation, more: u64) -> Result<(), Exceeded> {
    let own = held.bytes();
    held.grow(more).map_err(|e| Exceeded { requested: own.saturating_add(more), used: e.used.saturating_sub(own), ..e })
}
