//! The insert pipeline: rows as given → complete rows (casts, defaults, hidden keys) → blocks per data group → proposed.
//!
//! Invariant: a block is a pure function of the request's rows and settings, so that a retried request makes equal ids.

mod arrival;
mod block_order;
mod complete;
mod file;
mod fold;
mod halves;
mod ids;
mod input;
mod made;
mod nested;
mod otlp;
pub(crate) mod part_order;
mod partitions;
mod routing;
mod sections;
mod statement;
mod storable;
mod structure;
mod temporary;
mod uncast;
mod values;
mod views;
mod widths;
mod write;

pub(crate) use arrival::{OFFSET_BITS, arrive_after, arriving};
pub use complete::Completer;
pub use made::partitions_of;
pub(crate) use nested::{blank, structure as nested_of, structure_named as nested_of_name};
pub use otlp::completing;
pub(crate) use partitions::Touched;
pub(crate) use routing::{by_routing, settle_routing};
pub(crate) use statement::with_computed;
pub use statement::{Pending, statement};
pub(crate) use structure::{add_external, with_defaults};
pub use values::ValuesInput;
pub(crate) use views::home_of;
pub use views::target_of;
pub(crate) use write::stored;
pub use write::{TableSink, Writer};
