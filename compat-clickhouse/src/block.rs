//! Blocks as they pass between formats and the engine.
use olly_types::Result;
use olly_types::batch::{fitting_rows, has_dictionary, spread_bytes, used_bytes};

pub use olly_query::engine::{Block, Given};

/// Bytes of values that are written as one piece.
const PIECE: u64 = 1 << 20;
/// And at most, where the first rows are wider than the others or have the wide values of a dictionary.
const LARGEST_PIECE: u64 = 16 << 20;

/// What a column of a block takes beside its name, its type and its values.
const COLUMN: usize = 512;
/// What a byte of a type's text may become: each element of a tuple is an array, even of no rows.
pub const TYPE_FACTOR: usize = 64;

/// Memory of a block that a client has sent under a name: without a single row it may be mostly names and types.
pub fn sent_bytes(name: &str, block: &Block) -> u64 {
    let heads = block.columns.iter().map(|(name, ty, _)| COLUMN + name.len() + TYPE_FACTOR * ty.to_string().len());
    (name.len() + heads.sum::<usize>()) as u64 + block.bytes()
}

/// Some rows of a block.
pub fn slice(block: &Block, from: usize, rows: usize) -> Block {
    let columns = block.columns.iter().map(|(name, ty, a)| (name.clone(), ty.clone(), a.slice(from, rows))).collect();
    Block { columns, rows }
}

/// As many rows of a block as make about [`PIECE`] bytes, and the others. Views of the same bytes, small in memory, are as
/// long as ever where they are written.
pub fn parted(block: Block) -> (Block, Option<Block>) {
    let bytes: u64 = block.columns.iter().map(|(_, _, a)| used_bytes(a)).sum();
    let rows = (PIECE.saturating_mul(block.rows as u64) / bytes.max(1)).max(1);
    // A rest that is not much more goes with them.
    let rows = if rows.saturating_mul(2) >= block.rows as u64 { block.rows } else { rows as usize };
    // Many formats write the names of the columns in each row.
    let names: usize = block.columns.iter().map(|(name, ..)| name.len()).sum();
    let rows = rows.min((LARGEST_PIECE as usize / names.max(1)).max(1));
    let spread = |from, to| block.columns.iter().map(|(_, _, a)| spread_bytes(a.as_ref(), from, to)).sum::<u64>();
    // Without dictionaries both measures are one, and each takes a look at all texts.
    let fits = bytes <= LARGEST_PIECE && !block.columns.iter().any(|(_, _, a)| has_dictionary(a.data_type()));
    let rows = if fits { rows } else { fitting_rows(rows, LARGEST_PIECE, spread) };
    if rows == block.rows {
        return (block, None);
    }
    (slice(&block, 0, rows), Some(slice(&block, rows, block.rows - rows)))
}

/// Small blocks that become one, of at most so many rows and bytes.
pub struct Few {
    blocks: Vec<Block>,
    rows: u64,
    bytes: u64,
    most: (u64, u64),
}

impl Few {
    pub fn new(rows: u64, bytes: u64) -> Few {
        Few { blocks: Vec::new(), rows: 0, bytes: 0, most: (rows, bytes) }
    }

    /// Whether the next block may be one with those that wait.
    pub fn has_room(&self, next: &Block) -> bool {
        self.blocks.is_empty() || self.rows + next.rows as u64 <= self.most.0 && self.bytes < self.most.1
    }

    pub fn add(&mut self, block: Block) {
        self.rows += block.rows as u64;
        self.bytes += block.bytes();
        self.blocks.push(block);
    }

    /// What waits, as one block.
    ///
    /// # Errors
    /// When the blocks are of different columns.
    pub fn take(&mut self) -> Result<Option<Block>> {
        (self.rows, self.bytes) = (0, 0);
        Block::joined(std::mem::take(&mut self.blocks))
    }
}
