//! The engines of tables, and what each of them does with rows of equal key.

use serde::{Deserialize, Serialize};

/// Table engines that have their semantics.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Engine {
    MergeTree,
    ReplacingMergeTree,
    SummingMergeTree,
    AggregatingMergeTree,
    CoalescingMergeTree,
    CollapsingMergeTree,
    VersionedCollapsingMergeTree,
    ReplicatedMergeTree,
    ReplicatedReplacingMergeTree,
    ReplicatedSummingMergeTree,
    ReplicatedAggregatingMergeTree,
    ReplicatedCoalescingMergeTree,
    ReplicatedCollapsingMergeTree,
    ReplicatedVersionedCollapsingMergeTree,
    SharedMergeTree,
    SharedReplacingMergeTree,
    SharedSummingMergeTree,
    SharedAggregatingMergeTree,
    Memory,
    Log,
    TinyLog,
    StripeLog,
    /// Without a path: the rows are here, whatever the format.
    File,
    Null,
    Distributed,
    /// Of its inserts the rows go to another table at once.
    Buffer,
    /// The rows of all tables whose names match.
    Merge,
    /// Rows for IN.
    Set,
    /// Rows for joins by a key.
    Join,
    View,
    MaterializedView,
    /// Of CREATE DICTIONARY.
    Dictionary,
    /// Of `CREATE TABLE … AS` a table function: these, and any other.
    SystemNumbers,
    SystemZeros,
    GenerateRandom,
    Values,
    Proxy,
    /// Of CREATE TABLE: the rows of a dictionary.
    DictionaryTable,
}

/// What the merges of an engine make of rows of equal sort key.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Folding {
    /// The row of the highest version, or the last.
    Replacing,
    /// Sums of the numbers.
    Summing,
    /// What the functions in the columns' types say.
    Aggregating,
    /// The last values that are not NULL.
    Coalescing,
    /// The last row, unless as many cancel it.
    Collapsing,
    /// Rows without those that cancel each other.
    VersionedCollapsing,
}

impl Folding {
    /// Whether rows come out that were not there; otherwise some of those that were.
    pub fn makes_rows(self) -> bool {
        matches!(self, Folding::Summing | Folding::Aggregating | Folding::Coalescing)
    }
}

impl Engine {
    /// Those that ENGINE names.
    pub const ALL: &[Engine] = &[
        Engine::MergeTree,
        Engine::ReplacingMergeTree,
        Engine::SummingMergeTree,
        Engine::AggregatingMergeTree,
        Engine::CoalescingMergeTree,
        Engine::CollapsingMergeTree,
        Engine::VersionedCollapsingMergeTree,
        Engine::ReplicatedMergeTree,
        Engine::ReplicatedReplacingMergeTree,
        Engine::ReplicatedSummingMergeTree,
        Engine::ReplicatedAggregatingMergeTree,
        Engine::ReplicatedCoalescingMergeTree,
        Engine::ReplicatedCollapsingMergeTree,
        Engine::ReplicatedVersionedCollapsingMergeTree,
        Engine::SharedMergeTree,
        Engine::SharedReplacingMergeTree,
        Engine::SharedSummingMergeTree,
        Engine::SharedAggregatingMergeTree,
        Engine::Memory,
        Engine::Log,
        Engine::TinyLog,
        Engine::StripeLog,
        Engine::File,
        Engine::Null,
        Engine::Distributed,
        Engine::Buffer,
        Engine::Merge,
        Engine::Set,
        Engine::Join,
        Engine::View,
        Engine::MaterializedView,
        Engine::GenerateRandom,
        Engine::DictionaryTable,
    ];
    pub fn name(self) -> &'static str {
        match self {
            Engine::MergeTree => "MergeTree",
            Engine::ReplacingMergeTree => "ReplacingMergeTree",
            Engine::SummingMergeTree => "SummingMergeTree",
            Engine::AggregatingMergeTree => "AggregatingMergeTree",
            Engine::CoalescingMergeTree => "CoalescingMergeTree",
            Engine::CollapsingMergeTree => "CollapsingMergeTree",
            Engine::VersionedCollapsingMergeTree => "VersionedCollapsingMergeTree",
            Engine::ReplicatedMergeTree => "ReplicatedMergeTree",
            Engine::ReplicatedReplacingMergeTree => "ReplicatedReplacingMergeTree",
            Engine::ReplicatedSummingMergeTree => "ReplicatedSummingMergeTree",
            Engine::ReplicatedAggregatingMergeTree => "ReplicatedAggregatingMergeTree",
            Engine::ReplicatedCoalescingMergeTree => "ReplicatedCoalescingMergeTree",
            Engine::ReplicatedCollapsingMergeTree => "ReplicatedCollapsingMergeTree",
            Engine::ReplicatedVersionedCollapsingMergeTree => "ReplicatedVersionedCollapsingMergeTree",
            Engine::SharedMergeTree => "SharedMergeTree",
            Engine::SharedReplacingMergeTree => "SharedReplacingMergeTree",
            Engine::SharedSummingMergeTree => "SharedSummingMergeTree",
            Engine::SharedAggregatingMergeTree => "SharedAggregatingMergeTree",
            Engine::Memory => "Memory",
            Engine::Log => "Log",
            Engine::TinyLog => "TinyLog",
            Engine::StripeLog => "StripeLog",
            Engine::File => "File",
            Engine::Null => "Null",
            Engine::Distributed => "Distributed",
            Engine::Buffer => "Buffer",
            Engine::Merge => "Merge",
            Engine::Set => "Set",
            Engine::Join => "Join",
            Engine::View => "View",
            Engine::MaterializedView => "MaterializedView",
            Engine::Dictionary | Engine::DictionaryTable => "Dictionary",
            Engine::SystemNumbers => "SystemNumbers",
            Engine::SystemZeros => "SystemZeros",
            Engine::GenerateRandom => "GenerateRandom",
            Engine::Values => "Values",
            Engine::Proxy => "Proxy",
        }
    }
    /// Whether its tables are what a table function gives whenever they are read.
    pub fn is_function(self) -> bool {
        use Engine::{GenerateRandom, Proxy, SystemNumbers, SystemZeros, Values};
        matches!(self, SystemNumbers | SystemZeros | GenerateRandom | Values | Proxy)
    }
    /// Whether its tables have keys, indexes, a TTL and settings.
    pub fn is_merge_tree(self) -> bool {
        self.name().ends_with("MergeTree")
    }
    /// Whether its tables' rows are read in the order in which they came.
    pub fn keeps_order(self) -> bool {
        use Engine::{File, Join, Log, Memory, Set, StripeLog, TinyLog};
        matches!(self, Memory | Log | TinyLog | StripeLog | File | Set | Join)
    }
    /// Whether its tables know blocks that they were given before, and its arguments begin with a path and a name.
    pub fn is_replicated(self) -> bool {
        let name = self.name();
        name.starts_with("Replicated") || name.starts_with("Shared")
    }
    /// What its merges do, where they do more than sort.
    pub fn folding(self) -> Option<Folding> {
        let name = self.name();
        let kind = name.strip_prefix("Replicated").or_else(|| name.strip_prefix("Shared")).unwrap_or(name);
        match kind {
            "ReplacingMergeTree" => Some(Folding::Replacing),
            "SummingMergeTree" => Some(Folding::Summing),
            "AggregatingMergeTree" => Some(Folding::Aggregating),
            "CoalescingMergeTree" => Some(Folding::Coalescing),
            "CollapsingMergeTree" => Some(Folding::Collapsing),
            "VersionedCollapsingMergeTree" => Some(Folding::VersionedCollapsing),
            _ => None,
        }
    }
    /// Whether its tables have rows of their own: not where they are thrown away or are another table's.
    pub fn has_rows(self) -> bool {
        use Engine::{Buffer, Dictionary, DictionaryTable, Distributed, MaterializedView, Merge, Null, View};
        let others = matches!(self, Null | Distributed | Buffer | Merge | View | MaterializedView)
            || matches!(self, Dictionary | DictionaryTable);
        !others && !self.is_function()
    }
}
