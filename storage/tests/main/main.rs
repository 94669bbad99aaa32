//! Tests of the shard over simulated disks.
#![allow(clippy::unwrap_used)]

mod common;
mod encodings;
mod faults;
mod golden;
mod incoming;
mod lanes;
mod memory;
mod needs;
mod order;
mod replays;
mod rewrites;
mod shard;
