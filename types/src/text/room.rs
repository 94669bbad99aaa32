//! Memory that builders ask for while a block is read: a few bytes of data may become a row of hundreds of MiB.
//!
//! Invariant: a refusal stays. Parsers try other ways with a value that failed, or leave its row out; [`Room::check`] tells it all the same.

use crate::budget::{Exceeded, Reservation};
use crate::error::Result;
use std::sync::{Arc, Mutex, MutexGuard, OnceLock, PoisonError};

/// Most that is asked for the buffers that were outgrown, which stay with the process for a while. Each processor may be reading a block,
/// but few at once find memory for more than this.
const OUTGROWN: u64 = 16 << 20;

/// What the builders of one block share ([`super::ColumnBuilder::within`]). The default has no bound.
#[derive(Clone, Debug, Default)]
pub struct Room(Option<Arc<Shared>>);

#[derive(Debug)]
struct Shared {
    taken: Mutex<Taken>,
    /// What is asked for, of the bytes that the builders have.
    asked: fn(u64) -> u64,
    refused: OnceLock<Exceeded>,
}

#[derive(Debug)]
struct Taken {
    bytes: u64,
    held: Reservation,
}

impl Shared {
    fn taken(&self) -> MutexGuard<'_, Taken> {
        self.taken.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// A builder has `after` bytes in the place of `before`.
    fn change(&self, before: u64, after: u64) -> std::result::Result<(), Exceeded> {
        let mut taken = self.taken();
        let bytes = taken.bytes - before + after;
        taken.held.resize((self.asked)(bytes))?;
        taken.bytes = bytes;
        Ok(())
    }
}

impl Room {
    /// Of the memory that a reservation of nothing is of; None: without a bound.
    pub fn new(memory: Option<Reservation>) -> Room {
        memory.map(|held| Room::asking(held, |bytes| bytes.saturating_add(bytes.min(OUTGROWN)))).unwrap_or_default()
    }

    /// For readers of which any number are in the midst of a row at once, so that together they take all that they are given. They
    /// ask for all buffers that were outgrown.
    pub fn among_many(memory: Reservation) -> Room {
        Room::asking(memory, |bytes| bytes.saturating_mul(2))
    }

    fn asking(held: Reservation, asked: fn(u64) -> u64) -> Room {
        let taken = Mutex::new(Taken { bytes: 0, held });
        Room(Some(Arc::new(Shared { taken, asked, refused: OnceLock::new() })))
    }

    /// Bytes that are reserved for the builders now.
    pub fn held(&self) -> usize {
        self.0.as_ref().map_or(0, |shared| shared.taken().held.bytes() as usize)
    }

    /// # Errors
    /// 241 once a builder was refused.
    pub fn check(&self) -> Result<()> {
        match self.0.as_ref().and_then(|shared| shared.refused.get()) {
            Some(refused) => Err(refused.clone().into()),
            None => Ok(()),
        }
    }

    /// For a builder whose values take `width` bytes at least.
    pub(super) fn share(&self, width: usize) -> Option<Share> {
        self.0.as_ref().map(|shared| Share { shared: Arc::clone(shared), width: width as u64, values: 0 })
    }
}

/// One builder's part of a [`Room`], which goes back with it.
#[derive(Debug)]
pub(super) struct Share {
    shared: Arc<Shared>,
    width: u64,
    /// It has room for so many.
    values: u64,
}

impl Share {
    /// Room for one value more than `len`. It doubles as the builder's buffer does, which is there twice while it is moved.
    pub(super) fn grow(&mut self, len: usize) -> Result<()> {
        if (len as u64) < self.values {
            return Ok(());
        }
        let values = (len as u64 + 1).next_power_of_two();
        if let Err(refused) = self.shared.change(self.values * self.width, values * self.width) {
            return Err(self.shared.refused.get_or_init(|| refused).clone().into());
        }
        self.values = values;
        Ok(())
    }
}

impl Drop for Share {
    fn drop(&mut self) {
        if self.values > 0 {
            // To hold less is never refused.
            let _ = self.shared.change(self.values * self.width, 0);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::budget::Budget;
    use crate::text::ColumnBuilder;
    use crate::{Code, Type};

    #[test]
    fn an_array_asks_before_it_grows() {
        let budget = Budget::root(50 << 20);
        let room = Room::new(Some(budget.empty()));
        let mut column = ColumnBuilder::new(&Type::parse("Array(Tuple(UInt8, FixedString(1048575)))").unwrap());
        column.within(&room);
        for n in 1..=32u64 {
            column.next_item().unwrap().append_default();
            assert_eq!(budget.used(), if n > 16 { 48 << 20 } else { n.next_power_of_two() << 21 });
        }
        assert!(room.check().is_ok());
        assert_eq!(column.next_item().unwrap_err().code, Code::MemoryLimitExceeded);
        drop(column);
        assert_eq!((budget.used(), room.check().unwrap_err().code), (0, Code::MemoryLimitExceeded));
    }
}
