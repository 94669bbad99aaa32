//! Columns that tables have beside those they declare, and that no `*` shows: `_table`, `_partition_id` and others.

use super::{Binder, Scope, Source, SourceColumn, Target, call_named, cast, shards};
use crate::engine::ShownPart;
use crate::exec::merged::is_read_by_parts;
use crate::expr::Expr;
use crate::insert::OFFSET_BITS;
use crate::sql::display::quoted_ident;
use olly_types::port::Access;
use olly_types::schema::TableSchema;
use olly_types::text::quote;
use olly_types::{Code, ColumnId, Error, Result, Type};
use std::cmp::Ordering;
use std::rc::Rc;
use std::sync::{Arc, LazyLock};

/// The names of all.
pub(super) const NAMES: &[&str] = &[
    "_table",
    "_database",
    SAMPLE_FACTOR,
    "_row_exists",
    "_partition_id",
    "_partition_value",
    "_disk_name",
    "_part_uuid",
];

/// The factor by which sums over a sample are smaller than those over all rows.
pub(super) const SAMPLE_FACTOR: &str = "_sample_factor";

/// Those that tell where a row is stored, and that a Merge table has of its tables.
pub(super) const PLACES: [&str; 2] = ["_part", "_partition_id"];

/// What a row's part tells, for tables whose parts are known ([`crate::engine::ShownParts`]).
const OF_PARTS: &[(&str, Type)] = &[
    ("_part", Type::String),
    ("_part_index", Type::UInt64),
    ("_part_offset", Type::UInt64),
    ("_part_starting_offset", Type::UInt64),
    ("_part_data_version", Type::UInt64),
    ("_block_number", Type::UInt64),
    ("_block_offset", Type::UInt64),
];

/// Whether a name is that of such a column, of any table.
pub(crate) fn is_virtual(name: &str) -> bool {
    const OTHERS: &[&str] =
        &[NUMBER, ARRIVAL, shards::NUMBER, shards::COUNT, "_path", "_file", "_size", "_time", "_row_number"];
    NAMES.contains(&name) || OTHERS.contains(&name) || OF_PARTS.iter().any(|(own, _)| *own == name)
}

/// What is in no catalog with the `_table` and `_database` that ClickHouse has for it.
pub(super) fn with_origin(mut source: Source, database: &str, table: &str) -> Source {
    for (name, value) in [("_table", table), ("_database", database)] {
        source.columns.retain(|c| c.asterisk || *c.name != *name);
        if source.columns.iter().all(|c| *c.name != *name) {
            source.columns.push(unlisted(name, label(), text(&quote(value))));
        }
    }
    source
}

/// The number of a row in the table, for the expressions of these.
const NUMBER: &str = "number of the row";
/// Its number of arrival, in a table that folds rows or [numbers](TableSchema::numbered) them.
const ARRIVAL: &str = "arrival of the row";

/// Whether a name is one of these two, which no query writes.
pub(super) fn is_internal(name: &str) -> bool {
    name == NUMBER || name == ARRIVAL
}

/// Those that are the same in every MergeTree. Each query has them, and hardly any names one.
static CONSTANTS: LazyLock<[SourceColumn; 4]> = LazyLock::new(|| {
    [
        unlisted(SAMPLE_FACTOR, Type::Float64, text("1")),
        unlisted("_row_exists", Type::UInt8, text("1")),
        unlisted("_disk_name", label(), text("'default'")),
        unlisted("_part_uuid", Type::Uuid, text("'00000000-0000-0000-0000-000000000000'")),
    ]
});

/// Likewise those of rows that are read from the store as they are.
static OF_SCANS: LazyLock<Vec<SourceColumn>> = LazyLock::new(|| {
    let of_parts = OF_PARTS
        .iter()
        .map(|(name, ty)| unlisted(name, if *name == "_part" { label() } else { ty.clone() }, Target::OfPart));
    of_parts.chain([unlisted(NUMBER, Type::UInt64, Target::Number)]).collect()
});

fn unlisted(name: &str, ty: Type, target: Target) -> SourceColumn {
    SourceColumn { name: name.into(), ty, target, asterisk: false }
}

fn label() -> Type {
    Type::low_cardinality(Type::String)
}

fn text(expression: &str) -> Target {
    Target::Alias(expression.into())
}

/// A column or an expression of a partition key.
pub(crate) struct KeyPart {
    text: String,
    ty: Type,
    /// The column that has an expression's values.
    hidden: Option<ColumnId>,
}

impl Binder<'_> {
    /// The virtual columns of a table, each as an expression over its own. `scanned`: its rows are read from the store as they are.
    pub(super) fn virtual_columns(&self, schema: &TableSchema, scanned: bool) -> Vec<SourceColumn> {
        let mut all = Vec::with_capacity(NAMES.len() + OF_SCANS.len() + 1);
        all.push(unlisted("_table", label(), text(&quote(&schema.name))));
        all.push(unlisted("_database", label(), text(&quote(&schema.database))));
        if schema.engine.is_merge_tree() {
            let has_uuids = schema.is_on("assign_part_uuids");
            all.extend(CONSTANTS.iter().filter(|c| !has_uuids || &*c.name != "_part_uuid").cloned());
            let key = partition(schema);
            if let Some(key) = &key {
                let ty = Type::tuple(key.iter().map(|part| part.ty.clone()));
                all.push(unlisted("_partition_value", ty, Target::PartitionOf(Arc::clone(key))));
            }
            all.push(unlisted("_partition_id", label(), key.map_or_else(|| text("'all'"), Target::PartitionOf)));
        }
        if schema.engine.is_merge_tree() && scanned {
            all.extend(OF_SCANS.iter().cloned());
            all.extend(schema.arrival().map(|id| unlisted(ARRIVAL, Type::UInt64, Target::Stored(id))));
        }
        all.retain(|c| !schema.columns.iter().any(|own| own.name == c.name));
        all
    }

    /// Whether a column is one of these, and not one that its table declares under such a name.
    pub(super) fn is_virtual_in(&self, source: &Source, column: &SourceColumn) -> bool {
        let table = || source.name.as_ref().and_then(|(database, name)| self.env.shared.catalog.table(database, name));
        !column.asterisk && is_virtual(&column.name) && table().is_none_or(|t| t.column_named(&column.name).is_none())
    }

    /// ClickHouse's name of the partition that has a tuple as its key.
    pub(super) fn partition_id(&self, key: Expr) -> Result<Expr> {
        super::call::typed_call("__partitionId", vec![key], Type::String, &self.env.context)
    }

    /// `_partition_id` or `_partition_value`. An expression of the key is read as it was stored: the query's settings may make
    /// something else of it.
    pub(super) fn of_partition_key(
        &self,
        table: usize,
        name: &str,
        key: &[KeyPart],
        s: &mut Scope<'_>,
    ) -> Result<Expr> {
        let mut values = Vec::with_capacity(key.len());
        for part in key {
            let ty = self.env.context.stored_type(&part.ty);
            let stored = part.hidden.zip(s.sources.get(table)).and_then(|(id, source)| match &source.scan {
                Some(scan) => Some(scan.borrow_mut().column(id, Access::Whole, &ty, || self.fresh())),
                None => source.folded.iter().find(|(own, _)| *own == id).map(|(_, col)| col.id),
            });
            values.push(match stored {
                Some(id) => Expr::column(id, ty),
                None => self.table_expression(table, name, &part.text, s)?,
            });
        }
        let value = call_named("tuple", values, &self.env.context)?;
        if name == "_partition_id" { self.partition_id(value) } else { Ok(value) }
    }

    /// The number of a row in the order in which its table is read.
    pub(super) fn row_number(&self, source: &Source) -> Result<Expr> {
        let missing = || Error::new(Code::LogicalError, "rows without numbers");
        let scan = Rc::clone(source.scan.as_ref().ok_or_else(missing)?);
        let any = scan.borrow().snapshot.schema().stored_columns().next().map(|c| c.id).ok_or_else(missing)?;
        let id = scan.borrow_mut().column(any, Access::Number, &Type::UInt64, || self.fresh());
        Ok(Expr::column(id, Type::UInt64))
    }

    /// `_part` and its like: what the part has that the row is in.
    pub(super) fn of_part<'q>(&self, table: usize, name: &str, ty: &Type, s: &mut Scope<'q>) -> Result<Expr> {
        let unknown = "a table with rows from OTLP, from very many INSERTs or from before the last start";
        let refused = || Error::unsupported(format!("{name} of {unknown}"));
        let schema = s.sources.get(table).and_then(|source| source.scan.as_ref());
        let schema = Arc::clone(schema.ok_or_else(refused)?.borrow().snapshot.schema());
        let parts = self.env.shown_parts(schema.id);
        let is_in_order =
            parts.as_ref().is_some_and(|parts| parts.is_empty() || is_read_by_parts(self.env, &schema, parts));
        if let Some(text) = as_stored(name).filter(|_| schema.numbered.is_some() && !is_in_order) {
            return self.table_expression(table, name, &text, s);
        }
        let parts = parts.ok_or_else(refused)?;
        let place = if is_in_order {
            Some(place_by_number(&parts))
        } else {
            let arrival = if schema.fold.is_some() { format!("`{ARRIVAL}`") } else { "0".to_string() };
            // It goes by the virtual `_partition_id`, which a column of that name hides.
            let is_known =
                !matches!(name, "_part_offset" | "_block_offset") && schema.column_named("_partition_id").is_none();
            place_by_arrival(&parts, &arrival).filter(|_| is_known)
        };
        let unordered = || Error::unsupported(format!("{name} of rows that are not read in the order of their parts"));
        let place = place.ok_or_else(unordered)?;
        let text = text_of(name, &parts, &place)
            .ok_or_else(|| Error::unsupported(format!("{name} of parts that OPTIMIZE has joined")))?;
        cast(self.table_expression(table, name, &text, s)?, ty, &self.env.context)
    }
}

/// The expression of a row's block or offset where ClickHouse's are not known, by the number that it got when it came.
fn as_stored(name: &str) -> Option<String> {
    match name {
        "_block_number" => Some(format!("bitShiftRight(`{ARRIVAL}`, {OFFSET_BITS})")),
        "_block_offset" => Some(format!("bitAnd(`{ARRIVAL}`, {})", (1u64 << OFFSET_BITS) - 1)),
        _ => None,
    }
}

fn list(values: Vec<String>) -> String {
    format!("[{}]", values.join(", "))
}

/// The number of each part's first row, and that of all rows.
fn borders(parts: &[ShownPart]) -> Vec<String> {
    let ends = parts.iter().scan(0, |at, p| {
        *at += p.rows.rows;
        Some(*at)
    });
    std::iter::once(0).chain(ends).map(|n: u64| n.to_string()).collect()
}

/// The expression of the place of a row's part among these, from 1, where rows are read in their order.
fn place_by_number(parts: &[ShownPart]) -> String {
    format!("arrayFirstIndex(e -> e > `{NUMBER}`, {})", list(borders(parts).split_off(1)))
}

/// The same in any order: a part has the rows of its partition that arrived before those of the next. None where that is not known.
fn place_by_arrival(parts: &[ShownPart], arrival: &str) -> Option<String> {
    let (mut ids, mut starts, mut ends) = (Vec::new(), Vec::new(), Vec::new());
    for (i, part) in parts.iter().enumerate() {
        let (mut start, mut end) = (0, u64::MAX);
        for (_, other) in parts.iter().enumerate().filter(|(j, p)| *j != i && p.rows.partition == part.rows.partition) {
            let (own, other) = (part.rows.arrival?, other.rows.arrival?);
            match other.cmp(&own) {
                Ordering::Less => start = own,
                Ordering::Equal => return None,
                Ordering::Greater => end = end.min(other),
            }
        }
        ids.push(quote(&part.rows.partition_id));
        starts.push(start.to_string());
        ends.push(end.to_string());
    }
    let inside = format!("i = _partition_id AND s <= {arrival} AND {arrival} < e");
    Some(format!("arrayFirstIndex((i, s, e) -> {inside}, {}, {}, {})", list(ids), list(starts), list(ends)))
}

/// The expression of such a column; None where merges have mixed what it tells.
fn text_of(name: &str, parts: &[ShownPart], place: &str) -> Option<String> {
    if parts.is_empty() {
        return Some(if name == "_part" { "''" } else { "0" }.to_string());
    }
    // ClickHouse counts parts in the order of their partitions' names and their blocks.
    let mut order: Vec<usize> = (0..parts.len()).collect();
    order.sort_by_key(|i| parts.get(*i).map(|p| (Arc::clone(&p.rows.partition_id), p.blocks)));
    let (mut indexes, mut offsets, mut sum) = (vec![0; parts.len()], vec![0; parts.len()], 0);
    for (index, i) in order.iter().enumerate() {
        if let (Some(own), Some(offset), Some(part)) = (indexes.get_mut(*i), offsets.get_mut(*i), parts.get(*i)) {
            (*own, *offset) = (index, sum);
            sum += part.rows.rows;
        }
    }
    let numbers = |value: &dyn Fn(&ShownPart) -> u64| list(parts.iter().map(|p| value(p).to_string()).collect());
    if name.starts_with("_block") && parts.iter().any(|p| p.blocks.0 != p.blocks.1) {
        return None;
    }
    let values = match name {
        "_part" => list(parts.iter().map(|p| quote(&p.name())).collect()),
        "_part_index" => list(indexes.iter().map(usize::to_string).collect()),
        "_part_starting_offset" => list(offsets.iter().map(u64::to_string).collect()),
        "_part_data_version" => numbers(&ShownPart::data_version),
        "_block_number" => numbers(&|p| p.blocks.0),
        _ => return Some(format!("`{NUMBER}` - arrayElement({}, {place})", list(borders(parts)))),
    };
    Some(format!("arrayElement({values}, {place})"))
}

/// The parts of the partition key; None where there are none.
fn partition(schema: &TableSchema) -> Option<Arc<[KeyPart]>> {
    let part = |id: &ColumnId| {
        let column = schema.column(*id)?;
        let text = match &column.default {
            Some(text) if column.hidden => text.clone(),
            _ => quoted_ident(&column.name),
        };
        Some(KeyPart { text, ty: column.ty.clone(), hidden: column.hidden.then_some(*id) })
    };
    let parts: Vec<KeyPart> = schema.partition_key.iter().map(part).collect::<Option<_>>()?;
    (!parts.is_empty()).then(|| parts.into())
}
