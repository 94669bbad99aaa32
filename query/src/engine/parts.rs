//! The parts that ClickHouse would have of a table of few rows: an INSERT makes one in each partition that it touches, OPTIMIZE joins
//! those of a partition, a mutation makes another version of each. `system.parts`, `_part` and `ALTER … DROP PART` name these.
//!
//! Invariant: they are told only while they have as many rows as the table. Where rows came in another way, or before the last start,
//! the store's own parts are told.

use crate::func::hash_algorithms::sip;
use olly_types::partition::{self, Partitions};
use olly_types::port::PartInfo;
use olly_types::schema::{ColumnDef, TableSchema};
use olly_types::ty::Wide;
use olly_types::{Result, TableId, TenantId, Type, Value, limits};
use parking_lot::Mutex;
use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

/// So many parts of a table are known at most, and of so many tables.
const MOST_PARTS: usize = 1000;
const MOST_TABLES: usize = 10_000;
/// Bytes of all parts together. Beyond them the tables that take the most are lost.
const MOST_BYTES: usize = limits::SHOWN_PARTS_BYTES as usize;

/// Rows of an INSERT in one partition.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Came {
    /// As `system.parts.partition` has it.
    pub partition: Arc<str>,
    pub partition_id: Arc<str>,
    pub rows: u64,
    /// They came in a large block, which is not sorted and does not stay in the table's data group.
    pub is_scattered: bool,
    /// The least number of arrival among them, in a table that folds rows ([`olly_types::schema::FoldDef::arrival`]).
    pub arrival: Option<u64>,
    /// The least and the greatest value of [`time_column`], in seconds since 1970.
    pub times: Option<(i64, i64)>,
    /// When the last of them came, in seconds since 1970.
    pub at: i64,
    /// Projections that came to the table later, or were cleared.
    pub lacks: BTreeSet<String>,
    /// The table's [`default_codec`] when they were written.
    pub codec: String,
}

impl Came {
    /// Counts more rows of the partition among these.
    pub fn add(&mut self, more: &Came) {
        self.rows += more.rows;
        self.is_scattered |= more.is_scattered;
        self.arrival = self.arrival.min(more.arrival);
        self.times = self.times.zip(more.times).map(|(a, b)| (a.0.min(b.0), a.1.max(b.1)));
        self.at = self.at.max(more.at);
        self.lacks.extend(more.lacks.iter().cloned());
    }
}

/// The codec of columns that name none, as it is asked for. Pages choose their own.
pub fn default_codec(table: &TableSchema) -> String {
    let asked = table.setting("default_compression_codec").unwrap_or_default().to_ascii_uppercase();
    match asked.as_str() {
        "" => "LZ4".to_string(),
        "ZSTD" => "ZSTD(1)".to_string(),
        "LZ4HC" => "LZ4HC(0)".to_string(),
        _ => asked,
    }
}

/// The column whose range ClickHouse tells of each part: the one Date that the partition key reads, or else the one time.
pub fn time_column(table: &TableSchema) -> Option<&ColumnDef> {
    let is_read = |c: &&ColumnDef| crate::ddl::key_reads(table, &table.partition_key, c);
    let of_type = |wanted: fn(&Type) -> bool| -> Vec<&ColumnDef> {
        table.declared_stored().filter(|c| wanted(&c.ty)).filter(is_read).collect()
    };
    let mut found = of_type(|ty| *ty == Type::Date);
    if found.is_empty() {
        found = of_type(|ty| matches!(ty, Type::DateTime(_) | Type::DateTime64(..)));
    }
    found.pop().filter(|_| found.is_empty())
}

fn are_granules_adaptive(table: &TableSchema) -> bool {
    table.whole_setting("index_granularity_bytes").unwrap_or(10 << 20) > 0
}

/// A part.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownPart {
    pub rows: Came,
    /// The first and the last INSERT that it has rows of.
    pub blocks: (u64, u64),
    /// How often it was merged.
    pub level: u32,
    /// The mutation that made it; 0: none.
    pub mutation: u64,
}

impl ShownPart {
    /// `all_1_3_1`, with the mutation behind it.
    pub fn name(&self) -> String {
        let (id, (first, last)) = (&self.rows.partition_id, self.blocks);
        let mutation = if self.mutation > 0 { format!("_{}", self.mutation) } else { String::new() };
        format!("{id}_{first}_{last}_{}{mutation}", self.level)
    }
    pub fn data_version(&self) -> u64 {
        if self.mutation > 0 { self.mutation } else { self.blocks.0 }
    }
    /// Whether it has one file for all columns, as small parts have unless the table's settings want one for each.
    pub fn is_compact(&self, table: &TableSchema, bytes: u64) -> bool {
        let is_small = bytes < table.whole_setting("min_bytes_for_wide_part").unwrap_or(10 << 20)
            || self.rows.rows < table.whole_setting("min_rows_for_wide_part").unwrap_or(0);
        is_small && are_granules_adaptive(table)
    }
    /// As many as ClickHouse makes of narrow rows. In a compact part less than half of one joins the one before it.
    pub fn granules(&self, table: &TableSchema, bytes: u64) -> u64 {
        let (rows, size) = (self.rows.rows, table.index_granularity());
        let is_joined = rows > size && rows % size < size.div_ceil(2) && self.is_compact(table, bytes);
        if is_joined { rows / size } else { rows.div_ceil(size) }
    }
    /// One for each granule, and one for the end of the last where they may differ in size.
    pub fn marks(&self, table: &TableSchema, bytes: u64) -> u64 {
        self.granules(table, bytes) + u64::from(are_granules_adaptive(table))
    }
    /// About the memory that it takes.
    fn bytes(&self) -> usize {
        let lacks: usize = self.rows.lacks.iter().map(|name| size_of::<String>() + name.len()).sum();
        size_of::<ShownPart>()
            + self.rows.partition.len()
            + self.rows.partition_id.len()
            + self.rows.codec.len()
            + lacks
    }
    /// Whether a statement about partitions is about it.
    pub fn is_meant(&self, which: &Partitions) -> bool {
        match which {
            Partitions::All => true,
            Partitions::Named(name) => **name == *self.rows.partition,
            Partitions::None | Partitions::Within(..) => false,
            Partitions::Part(name) => *name == self.name(),
        }
    }
}

#[derive(Debug, Default)]
struct Known {
    /// The last number that a block or a mutation got.
    last: u64,
    /// In the order in which their rows are read.
    parts: Vec<ShownPart>,
    detached: Vec<ShownPart>,
    /// There were too many, or nobody knows which rows are whose.
    lost: bool,
    /// Of its parts, as [`All::bytes`] has them.
    bytes: usize,
}

impl Known {
    fn lose(&mut self) {
        self.parts = Vec::new();
        self.lost = true;
    }
    fn add(&mut self, rows: Came, level: u32) {
        self.last += 1;
        self.parts.push(ShownPart { rows, blocks: (self.last, self.last), level, mutation: 0 });
        if self.parts.len() > MOST_PARTS {
            self.lose();
        }
    }
}

#[derive(Debug, Default)]
struct All {
    tables: BTreeMap<(TenantId, TableId), Known>,
    bytes: usize,
}

/// Of all tables.
#[derive(Debug, Default)]
pub struct ShownParts(Mutex<All>);

impl ShownParts {
    fn with<T>(&self, tenant: TenantId, table: TableId, change: impl FnOnce(&mut Known) -> T) -> T {
        let mut guard = self.0.lock();
        let all = &mut *guard;
        if all.tables.len() > MOST_TABLES {
            *all = All::default();
        }
        let known = all.tables.entry((tenant, table)).or_default();
        let answer = change(known);
        all.bytes -= known.bytes;
        known.bytes = known.parts.iter().chain(&known.detached).map(ShownPart::bytes).sum();
        all.bytes += known.bytes;
        while all.bytes > MOST_BYTES
            && let Some(largest) = all.tables.values_mut().max_by_key(|known| known.bytes)
        {
            all.bytes -= largest.bytes;
            *largest = Known { last: largest.last, lost: true, ..Known::default() };
        }
        answer
    }

    /// About the memory that they take, for the limit's metric.
    pub fn bytes(&self) -> u64 {
        self.0.lock().bytes as u64
    }

    /// Whether what an INSERT brings is to be told.
    pub fn wants(&self, tenant: TenantId, table: TableId) -> bool {
        self.0.lock().tables.get(&(tenant, table)).is_none_or(|known| !known.lost)
    }

    /// An INSERT brought rows, `merged` or as they came; None: nobody knows how many in which partition.
    pub fn inserted(&self, tenant: TenantId, table: TableId, came: Option<Vec<Came>>, merged: bool) {
        self.with(tenant, table, |known| match came {
            Some(_) if known.lost => {}
            Some(came) => came.into_iter().for_each(|rows| known.add(rows, u32::from(merged))),
            None => known.lose(),
        });
    }

    /// The number of a mutation.
    pub fn next_mutation(&self, tenant: TenantId, table: TableId) -> u64 {
        self.with(tenant, table, |known| {
            known.last += 1;
            known.last
        })
    }

    /// The mutation was refused: its number is the next one's.
    pub fn give_back(&self, tenant: TenantId, table: TableId, mutation: u64) {
        self.with(tenant, table, |known| known.last -= u64::from(known.last == mutation));
    }

    /// A mutation is done. `codec`: the table's by now.
    pub fn mutated(&self, tenant: TenantId, table: TableId, mutation: u64, codec: &str) {
        self.with(tenant, table, |known| {
            for p in &mut known.parts {
                (p.mutation, p.rows.codec) = (mutation, codec.to_string());
            }
        });
    }

    /// The parts of these partitions have a projection from now on, or have it not.
    pub fn projected(&self, tenant: TenantId, table: TableId, which: &Partitions, name: &str, has: bool) {
        self.with(tenant, table, |known| {
            for p in known.parts.iter_mut().filter(|p| p.is_meant(which)) {
                if has {
                    p.rows.lacks.remove(name);
                } else {
                    p.rows.lacks.insert(name.to_string());
                }
            }
        });
    }

    /// Parts of partitions were joined: of all that are meant, or of the one that has the most. `codec`: the table's by now.
    pub fn joined(&self, tenant: TenantId, table: TableId, which: &Partitions, whole: bool, codec: &str) {
        self.with(tenant, table, |known| {
            let mut counts: BTreeMap<Arc<str>, usize> = BTreeMap::new();
            for p in known.parts.iter().filter(|p| p.is_meant(which)) {
                *counts.entry(Arc::clone(&p.rows.partition)).or_default() += 1;
            }
            if !whole {
                let most = counts.iter().filter(|(_, n)| **n > 1).max_by_key(|(_, n)| **n);
                counts = most.map(|(name, n)| (Arc::clone(name), *n)).into_iter().collect();
            }
            let mut joined: Vec<ShownPart> = Vec::with_capacity(known.parts.len());
            for p in known.parts.drain(..) {
                if !counts.contains_key(&p.rows.partition) {
                    joined.push(p);
                    continue;
                }
                match joined.iter_mut().find(|own| own.rows.partition == p.rows.partition) {
                    Some(own) => {
                        own.blocks = (own.blocks.0.min(p.blocks.0), own.blocks.1.max(p.blocks.1));
                        own.level = own.level.max(p.level + 1);
                        own.mutation = own.mutation.max(p.mutation);
                        own.rows.add(&p.rows);
                    }
                    None => {
                        let rows = Came { codec: codec.to_string(), ..p.rows };
                        joined.push(ShownPart { rows, level: p.level + 1, ..p });
                    }
                }
            }
            known.parts = joined;
        });
    }

    /// A partition's rows have these [times](Came::times) now, which tells of its part if that is the only one.
    pub fn timed(&self, tenant: TenantId, table: TableId, partition: &str, times: (i64, i64)) {
        self.with(tenant, table, |known| {
            let mut own = known.parts.iter_mut().filter(|p| *p.rows.partition == *partition);
            if let (Some(only), None) = (own.next(), own.next()) {
                only.rows.times = Some(times);
            }
        });
    }

    /// The partitions have so many rows now.
    pub fn counted(&self, tenant: TenantId, table: TableId, rows: &HashMap<String, u64>) {
        self.with(tenant, table, |known| {
            let mut sums: HashMap<Arc<str>, (u64, usize)> = HashMap::new();
            for p in &known.parts {
                let sum = sums.entry(Arc::clone(&p.rows.partition)).or_default();
                *sum = (sum.0 + p.rows.rows, sum.1 + 1);
            }
            let now = |name: &str| rows.get(name).copied().unwrap_or(0);
            if sums.iter().any(|(name, (sum, parts))| now(name) != *sum && *parts > 1 && now(name) > 0) {
                return known.lose();
            }
            for p in &mut known.parts {
                let rows = now(&p.rows.partition);
                if rows == 0 || sums.get(&p.rows.partition).is_some_and(|(_, parts)| *parts == 1) {
                    p.rows.rows = rows;
                }
            }
        });
    }

    /// Partitions are gone; `detached`: they may come back.
    pub fn dropped(&self, tenant: TenantId, table: TableId, which: &Partitions, detached: bool) {
        self.with(tenant, table, |known| {
            let (gone, kept): (Vec<_>, Vec<_>) =
                std::mem::take(&mut known.parts).into_iter().partition(|p| p.is_meant(which));
            known.parts = kept;
            if detached {
                known.detached.extend(gone);
            }
            // An empty table is as good as a new one.
            known.lost &= *which != Partitions::All;
        });
    }

    /// Detached partitions are gone for good.
    pub fn dropped_detached(&self, tenant: TenantId, table: TableId, which: &Partitions) {
        self.with(tenant, table, |known| known.detached.retain(|p| !p.is_meant(which)));
    }

    /// Detached partitions are back.
    pub fn attached(&self, tenant: TenantId, table: TableId, which: &Partitions) {
        self.with(tenant, table, |known| {
            let (back, left): (Vec<_>, Vec<_>) =
                std::mem::take(&mut known.detached).into_iter().partition(|p| p.is_meant(which));
            known.detached = left;
            back.into_iter().for_each(|p| known.add(p.rows, 0));
        });
    }

    /// Those that were detached and not brought back, where they have the rows of `stored`, the store's detached parts of all tables.
    /// Else none: a name stands for all that is detached of its partition, and must not for rows that it never had.
    pub fn detached(&self, tenant: TenantId, table: TableId, stored: &[PartInfo]) -> Vec<ShownPart> {
        let known = self.0.lock().tables.get(&(tenant, table)).map(|known| known.detached.clone()).unwrap_or_default();
        if known.is_empty() {
            return known;
        }
        let mut rows: HashMap<&str, (u64, u64)> = HashMap::new();
        for p in &known {
            rows.entry(&*p.rows.partition).or_default().0 += p.rows.rows;
        }
        for p in stored.iter().filter(|p| p.table == table) {
            rows.entry(p.partition.as_str()).or_default().1 += p.rows;
        }
        let same = rows.into_values().all(|(told, there)| told == there);
        if same { known } else { Vec::new() }
    }

    /// Parts of one table's partitions came to another, in the place of its own, or left the first.
    pub fn copied(&self, tenant: TenantId, (from, into): (TableId, TableId), which: &Partitions, how: Copied) {
        let came = self.with(tenant, from, |known| {
            let meant = |p: &&ShownPart| p.is_meant(which);
            let came: Option<Vec<ShownPart>> =
                (!known.lost).then(|| known.parts.iter().filter(meant).cloned().collect());
            if how == Copied::Moved {
                known.parts.retain(|p| !p.is_meant(which));
            }
            came
        });
        self.with(tenant, into, |known| {
            if how == Copied::Replaced {
                known.last += 1;
                known.parts.retain(|p| !p.is_meant(which));
            }
            match came {
                // Copies arrive anew.
                Some(came) => came.into_iter().for_each(|p| known.add(Came { arrival: None, ..p.rows }, p.level)),
                None => known.lose(),
            }
        });
    }

    /// Nobody knows any more which of the table's rows are whose.
    pub fn lose(&self, tenant: TenantId, table: TableId) {
        self.with(tenant, table, Known::lose);
    }

    /// The tables are gone.
    pub fn forget(&self, tables: &[TableId]) {
        let mut all = self.0.lock();
        all.tables.retain(|(_, table), _| !tables.contains(table));
        all.bytes = all.tables.values().map(|known| known.bytes).sum();
    }

    /// The parts of a table that has so many rows, in the order in which these are read; None: they are not known.
    pub fn of(&self, tenant: TenantId, table: TableId, rows: u64) -> Option<Vec<ShownPart>> {
        let all = self.0.lock();
        let Some(known) = all.tables.get(&(tenant, table)) else { return (rows == 0).then(Vec::new) };
        let sum: u64 = known.parts.iter().map(|p| p.rows.rows).sum();
        (sum == rows).then(|| known.parts.clone())
    }
}

/// How parts come from another table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Copied {
    Attached,
    Replaced,
    Moved,
}

/// [`partition_id`] of a table's partition that the store knows by this name.
pub fn partition_id_of(table: &TableSchema, name: &str) -> Result<String> {
    Ok(partition_id(&partition::values(name, &table.partition_types())?))
}

/// ClickHouse's name of a partition: its numbers and days, or a hash of the values where there are others.
pub fn partition_id(values: &[(Value, Type)]) -> String {
    if values.is_empty() {
        return "all".to_string();
    }
    let number = |(value, ty): &(Value, Type)| match (value, ty.unnamed()) {
        (Value::UInt(_), Type::Date) => {
            let day = partition::text(&[(value.clone(), Type::Date)]).ok()?;
            Some(day.replace('-', ""))
        }
        // ClickHouse looks at the outer type alone, and else writes the value as a literal.
        (Value::UInt(n), Type::Nullable(_) | Type::LowCardinality(_)) if *ty.base() == Type::Ipv4 => {
            Some(format!("'{}'", std::net::Ipv4Addr::from(*n as u32)))
        }
        (Value::Int(_), ty) if ty.base().scale().is_some() => None,
        (Value::UInt(n), _) => Some(n.to_string()),
        (Value::Int(n), _) => Some(n.to_string()),
        _ => None,
    };
    if let Some(numbers) = values.iter().map(number).collect::<Option<Vec<String>>>() {
        return numbers.join("-");
    }
    let mut bytes = Vec::new();
    for (value, ty) in values {
        field(value, ty, &mut bytes);
    }
    let hash = sip::hash128(&bytes, 0, 0).to_le_bytes();
    hash.into_iter().flat_map(olly_types::text::hex_pair).map(char::from).collect()
}

/// A value as ClickHouse hashes it: the number of its kind, and its bytes.
fn field(value: &Value, ty: &Type, out: &mut Vec<u8>) {
    let mut of = |kind: u8, bytes: &[u8]| {
        out.push(kind);
        out.extend_from_slice(bytes);
    };
    match (value, ty.base()) {
        (Value::Null, _) => of(0, &[]),
        (Value::UInt(n), Type::Ipv4) => of(30, &(*n as u32).to_le_bytes()),
        (Value::UInt(n), _) => of(1, &n.to_le_bytes()),
        (Value::Int(n), ty) if ty.scale().is_some() => of(20, &n.to_le_bytes()),
        (Value::Int(n), _) => of(2, &n.to_le_bytes()),
        (Value::Float(f), _) => of(3, &f.to_le_bytes()),
        (Value::Decimal(n), Type::Decimal(..=9, _)) => of(19, &(*n as i32).to_le_bytes()),
        (Value::Decimal(n), Type::Decimal(..=18, _)) => of(20, &(*n as i64).to_le_bytes()),
        (Value::Decimal(n), _) => of(21, &n.to_le_bytes()),
        (Value::Bytes(b), Type::Uuid) => {
            let (high, low) = olly_types::text::uuid_to_halves(b);
            of(4, &[high.to_le_bytes(), low.to_le_bytes()].concat());
        }
        (Value::Bytes(b), Type::Wide(wide)) => {
            let kind = match wide {
                Wide::UInt128 => 4,
                Wide::Int128 => 5,
                Wide::Decimal(..) => 23,
                Wide::UInt256 => 24,
                Wide::Int256 => 25,
            };
            out.push(kind);
            wide.put_wire(b, out);
        }
        (Value::Bytes(b), _) => {
            of(16, &(b.len() as u64).to_le_bytes());
            out.extend_from_slice(b);
        }
        (Value::Array(items), Type::Array(item)) => {
            of(17, &(items.len() as u64).to_le_bytes());
            items.iter().for_each(|value| field(value, item, out));
        }
        (Value::Tuple(items), Type::Tuple(types)) => {
            of(18, &(items.len() as u64).to_le_bytes());
            items.iter().zip(types.iter()).for_each(|(value, (_, ty))| field(value, ty, out));
        }
        (Value::Map(pairs), Type::Map(key, value)) => {
            of(26, &(pairs.len() as u64).to_le_bytes());
            for (k, v) in pairs.iter() {
                out.push(18);
                out.extend_from_slice(&2u64.to_le_bytes());
                field(k, key, out);
                field(v, value, out);
            }
        }
        (Value::Array(_) | Value::Tuple(_) | Value::Map(_), _) => {}
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn came(partition: &str, rows: u64) -> Came {
        Came { partition: partition.into(), partition_id: partition.into(), rows, ..Came::default() }
    }

    #[test]
    fn parts_have_the_names_of_clickhouse() {
        let (tenant, table, parts) = (TenantId(0), TableId(1), ShownParts::default());
        let names = |rows| {
            let known = parts.of(tenant, table, rows).unwrap();
            known.iter().map(ShownPart::name).collect::<Vec<_>>().join(" ")
        };
        parts.inserted(tenant, table, Some(vec![came("1", 2), came("2", 1)]), false);
        parts.inserted(tenant, table, Some(vec![came("1", 1)]), false);
        assert_eq!(names(4), "1_1_1_0 2_2_2_0 1_3_3_0");
        parts.joined(tenant, table, &Partitions::All, false, "LZ4");
        assert_eq!(names(4), "1_1_3_1 2_2_2_0");
        parts.inserted(tenant, table, Some(vec![came("1", 1)]), false);
        parts.joined(tenant, table, &Partitions::All, true, "LZ4");
        assert_eq!(names(5), "1_1_4_2 2_2_2_1");
        let mutation = parts.next_mutation(tenant, table);
        parts.mutated(tenant, table, mutation, "LZ4");
        parts.counted(tenant, table, &HashMap::from([("1".to_string(), 3), ("2".to_string(), 1)]));
        assert_eq!(names(4), "1_1_4_2_5 2_2_2_1_5");
        parts.dropped(tenant, table, &Partitions::Named("1".into()), true);
        parts.attached(tenant, table, &Partitions::All);
        assert_eq!(names(4), "2_2_2_1_5 1_6_6_0");
        assert_eq!(parts.of(tenant, table, 5), None);
        parts.inserted(tenant, table, None, false);
        assert!(!parts.wants(tenant, table));
        parts.dropped(tenant, table, &Partitions::All, false);
        assert_eq!((names(0).as_str(), parts.wants(tenant, table)), ("", true));
    }

    #[test]
    fn the_table_whose_parts_take_the_most_memory_is_lost() {
        let (tenant, large, small, parts) = (TenantId(0), TableId(1), TableId(2), ShownParts::default());
        let insert = |table, bytes| parts.inserted(tenant, table, Some(vec![came(&"x".repeat(bytes), 1)]), false);
        insert(large, MOST_BYTES * 3 / 8);
        assert!(parts.of(tenant, large, 1).is_some());
        insert(small, MOST_BYTES / 4);
        assert!(parts.of(tenant, large, 1).is_none() && !parts.wants(tenant, large));
        assert!(parts.of(tenant, small, 1).is_some());
        parts.forget(&[small]);
        assert_eq!(parts.bytes(), 0);
    }

    #[test]
    fn partitions_have_the_ids_of_clickhouse() {
        let text = |t: &str| (Value::bytes(t), Type::String);
        assert_eq!(partition_id(&[(Value::UInt(19_782), Type::Date), (Value::Int(-5), Type::Int8)]), "20240229--5");
        assert_eq!(partition_id(&[text("x")]), "8b8f0fede53df97513a9fb4cb19dc1e4");
        assert_eq!(partition_id(&[(Value::Decimal(150), Type::Decimal(10, 2))]), "007e2937f2c1dc02133e19db4b226f3b");
        let tuple = Value::Tuple([Value::UInt(1), Value::bytes("x")].into());
        let ty = Type::tuple([Type::UInt8, Type::String]);
        assert_eq!(partition_id(&[(tuple, ty)]), "67996053195b4d35e751aede5eabacc8");
        assert_eq!(partition_id(&[(Value::Null, Type::String)]), "2b16b490a87466b6a6d34fd9027f3c3d");
        assert_eq!(partition_id(&[(Value::Float(1.5), Type::Float64)]), "11876ff8640afac37203e8651c527cea");
        assert_eq!(partition_id(&[text("a"), (Value::Int(-1), Type::Int32)]), "c6dde60c272bf5447fb30ee936e54149");
    }
}
