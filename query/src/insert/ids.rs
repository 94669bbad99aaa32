//! Ids by which the store knows rows that are sent again (DESIGN D22).
//!
//! Invariant: a statement that is sent again makes the same ids, and no two of its own are alike. An id is of the whole block that was
//! given, never of what one data group gets of it: two INSERTs that differ in one row share none.

use super::write::Destination;
use crate::ddl::{inputs, is_drawn_anew};
use crate::engine::Given;
use crate::exec::QueryEnv;
use crate::expr::{internal, metered};
use crate::sql::ast;
use arrow::array::ArrayRef;
use olly_types::batch::{fitting_rows, spread_bytes};
use olly_types::hash::ContentHasher;
use olly_types::schema::{ColumnDef, Engine, TableSchema};
use olly_types::{Code, Error, RequestId, Result, TableId, TenantId, Type, limits};
use std::collections::{BTreeSet, HashMap};
use std::sync::Arc;

/// Rows that are hashed at a time, so that their canonical bytes take little memory.
const HASHED_ROWS: usize = 4096;
/// The same in bytes, where a value that rows share counts for each of them.
const HASHED_BYTES: u64 = 16 << 20;

/// Bytes of rows that go into one entry.
pub(super) const PIECE_BYTES: u64 = limits::ENTRY_BYTES * 3 / 4;
/// Rows of a piece that has an id, however little was given of each.
const PIECE_ROWS: usize = 65_536;

/// The settings by which a value becomes one of another type.
const CONVERSIONS: &[&str] = &[
    "bool_false_representation",
    "bool_true_representation",
    "cast_ipv4_ipv6_default_on_conversion_error",
    "cast_string_to_date_time_mode",
    "date_time_input_format",
    "date_time_output_format",
    "date_time_overflow_behavior",
    "decimal_check_overflow",
    "input_format_ipv4_default_on_conversion_error",
    "input_format_ipv6_default_on_conversion_error",
    "session_timezone",
];

/// How one statement's blocks are known.
pub(super) struct Ids {
    /// Tenants share tables, so an id is of one of them.
    tenant: TenantId,
    /// A table that keeps no rows: its ids are remembered among those of a view's table, which others fill too.
    passing: Option<TableId>,
    /// The columns that a table before the last fills otherwise than that would, each with its table.
    filled_before: Vec<(TableId, Arc<str>)>,
    /// The tables before the last that have a column in another type, and so may change what is given, with these types.
    converting: Vec<(TableId, Type)>,
    /// Rows that are given again after a column has got another type may be stored as other values.
    table: Arc<TableSchema>,
    /// So they may under other [`CONVERSIONS`]: those that are set, with their values.
    conversions: Vec<String>,
    /// The columns whose defaults may give the same rows other keys the next time.
    drawn: Vec<Arc<str>>,
    /// `insert_deduplication_token`
    token: Option<String>,
    /// Blocks are known by their rows, beside the token if there is one.
    by_rows: bool,
    /// How often there was a block of each hash.
    seen: HashMap<u128, u64>,
}

/// The identity of a block, of which its pieces get theirs.
pub(super) struct BlockId {
    pub hash: u128,
    /// Rows of a piece. They follow from what was given: complete rows may have other sizes the next time.
    pub piece_rows: usize,
    /// That is less than all.
    pub is_cut: bool,
    /// A piece is known by which of the block's rows its data group gets, too.
    by_rows: bool,
    /// One group gets all rows of a folding table. A try that spread them by their keys has left only some there.
    is_at_home: bool,
    /// Its rows may have other keys the next time, so that these must not decide which piece a row is in.
    pub has_drawn_keys: bool,
}

impl Ids {
    /// None where each INSERT is stored. `query`: of an INSERT … SELECT.
    pub fn of(env: &QueryEnv, to: &Destination, query: Option<&ast::Query>) -> Result<Option<Ids>> {
        let table = &to.schema;
        let token = env.settings.get("insert_deduplication_token").filter(|t| !t.is_empty()).map(str::to_string);
        match env.settings.get("deduplicate_insert") {
            Some("disable") => return Ok(None),
            Some("backward_compatible_choice") if !env.settings.bool_or("insert_deduplicate", true)? => {
                return Ok(None);
            }
            _ => {}
        }
        // ClickHouse's Buffer table joins what it is given, so equal INSERTs are no equal blocks.
        let by_rows = !to.is_buffered;
        let wanted = match table.deduplicates() {
            Some(false) => false,
            // Without a window of its own a plain MergeTree table knows only tokens.
            _ => token.is_some() || by_rows && table.has_deduplication_window(),
        };
        let possible = query.map_or(Ok(true), |query| is_repeatable(env, query, token.is_some()))?;
        let tenant = env.session.tenant.tenant;
        if !wanted || !possible {
            return Ok(None);
        }
        let before = || to.completing.iter().flat_map(|front| front.declared().map(move |c| (front.id, c)));
        // The first table that has a column fills it.
        let mut filled = BTreeSet::new();
        let fills_otherwise = |(_, c): &(TableId, &ColumnDef)| {
            filled.insert(Arc::clone(&c.name))
                && table.column_named(&c.name).is_none_or(|last| last.default != c.default)
        };
        let converts = |(_, c): &(TableId, &ColumnDef)| other_type(table, &c.name, &c.ty).is_some();
        // Any of those before may end up in a key.
        let drawn_before = before().map(|(_, c)| c).filter(|c| is_drawn(env, c));
        let drawn = drawn_for_keys(env, table).into_iter().chain(drawn_before);
        Ok(Some(Ids {
            tenant,
            passing: (table.engine == Engine::Null).then_some(table.id),
            filled_before: before().filter(fills_otherwise).map(|(front, c)| (front, Arc::clone(&c.name))).collect(),
            converting: before().filter(converts).map(|(front, c)| (front, c.ty.clone())).collect(),
            table: Arc::clone(table),
            conversions: CONVERSIONS
                .iter()
                .filter_map(|name| Some(format!("{name}={}", env.settings.get(name)?)))
                .collect(),
            drawn: drawn.map(|c| Arc::clone(&c.name)).collect(),
            by_rows: token.is_none(),
            token,
            seen: HashMap::new(),
        }))
    }

    /// The statement has several blocks. Sent again it may have other rows in the block of a number, which would be lost if that were
    /// taken for the one that is stored.
    pub fn are_several(&mut self) {
        self.by_rows = true;
    }

    /// Of the next block: its rows as they were given, before defaults such as `now()`, sorting and folding.
    pub fn next(&mut self, given: &Given) -> Result<BlockId> {
        let mut h = ContentHasher::default();
        h.field(&self.tenant.0.to_le_bytes());
        if let Some(table) = self.passing {
            h.field(&table.0.to_le_bytes());
        }
        h.field(self.token.as_deref().unwrap_or_default().as_bytes());
        if self.by_rows {
            hash_rows(given, &self.table, &mut h)?;
            let filling = self.filled_before.iter().filter(|(_, name)| omits(given, name)).map(|(front, _)| front);
            let fronts: BTreeSet<&TableId> = filling.chain(self.converting.iter().map(|(front, _)| front)).collect();
            fronts.iter().for_each(|front| h.field(&front.0.to_le_bytes()));
            self.converting.iter().for_each(|(_, ty)| h.field(ty.to_string().as_bytes()));
            let is_converted = given.stated().any(|(name, ty, _)| other_type(&self.table, name, ty).is_some());
            if is_converted || !self.converting.is_empty() {
                self.conversions.iter().for_each(|setting| h.field(setting.as_bytes()));
            }
        }
        let number = self.seen.entry(h.finish()).or_default();
        h.field(&number.to_le_bytes());
        *number += 1;
        let pieces = given.stated_bytes().div_ceil(PIECE_BYTES).max(1) as usize;
        let piece_rows = given.block.rows.div_ceil(pieces).clamp(1, PIECE_ROWS);
        Ok(BlockId {
            hash: h.finish(),
            piece_rows,
            is_cut: piece_rows < given.block.rows,
            by_rows: self.by_rows,
            is_at_home: false,
            has_drawn_keys: self.drawn.iter().any(|name| omits(given, name)),
        })
    }
}

/// Whether some row of a block gets a column's default.
fn omits(given: &Given, column: &str) -> bool {
    given.block.columns.iter().all(|(name, ..)| name != column)
        || given.defaults.get(column).is_some_and(|mask| mask.true_count() > 0)
}

fn is_drawn(env: &QueryEnv, column: &ColumnDef) -> bool {
    !column.hidden && column.default.as_deref().is_some_and(|text| is_drawn_anew(env, text))
}

/// The columns of a table's keys, and those that these are made of, whose defaults may give something else the next time.
pub(super) fn drawn_for_keys<'t>(env: &QueryEnv, table: &'t TableSchema) -> Vec<&'t ColumnDef> {
    if table.columns.iter().all(|c| c.hidden || c.default.is_none()) {
        return Vec::new();
    }
    let ids = table.sort_key.iter().chain(&table.partition_key).chain(&table.routing);
    let keys: Vec<&ColumnDef> = ids.filter_map(|id| table.column(*id)).collect();
    let read = inputs(table, keys.iter().filter_map(|key| key.default.as_deref()).collect());
    keys.into_iter().chain(read).filter(|c| is_drawn(env, c)).collect()
}

/// The id of a table's piece whose own rows have cancelled: it is remembered with a view's table, which others fill too.
pub(super) fn of_cancelled(id: RequestId, table: TableId) -> RequestId {
    let mut h = ContentHasher::default();
    h.field(&id.0.to_le_bytes());
    h.field(&table.0.to_le_bytes());
    RequestId(h.finish())
}

impl BlockId {
    /// It is one piece, however large: that is none of those that it may have been cut into before.
    pub fn leave_whole(&mut self, rows: usize) {
        (self.piece_rows, self.is_cut) = (rows, false);
    }

    /// It is of a table that folds rows, of which `rows` are left. Which these are depends on settings, so a piece is not known by
    /// them, unless drawn keys choose their groups: a retry is then stored again, rather than taken for other rows.
    pub fn of_folded(&mut self, rows: usize, has_home: bool) {
        (self.is_at_home, self.by_rows) = (has_home, self.has_drawn_keys && !has_home);
        if self.has_drawn_keys {
            // Other rows fold the next time, and the rest would move from one piece to another.
            self.leave_whole(rows);
        }
    }

    /// The id of the `nth` piece that a data group gets. `rows`: which of the block's rows that gets, since a default such as
    /// `rand()` in the key sends others there each time; `partitions`: the names of those that they may be in. `cut`: which of how many parts of the piece it is, where
    /// defaults have made that too large. Cut in another way, also where a column has another type and so another size, a block is
    /// stored again, and no row is taken for another.
    pub fn piece(&self, rows: &[u32], partitions: &BTreeSet<&str>, nth: usize, cut: (usize, usize)) -> RequestId {
        let mut h = ContentHasher::default();
        h.field(&self.hash.to_le_bytes());
        h.field(&(nth as u64).to_le_bytes());
        if self.is_cut || self.has_drawn_keys && cut.1 > 1 {
            h.field(&(self.piece_rows as u64).to_le_bytes());
        }
        if self.is_at_home {
            h.field(b"at home");
        }
        [cut.0, cut.1].into_iter().filter(|_| cut.1 > 1).for_each(|n| h.field(&(n as u64).to_le_bytes()));
        rows.iter().filter(|_| self.by_rows).for_each(|row| h.update(&row.to_le_bytes()));
        partitions.iter().for_each(|name| h.field(name.as_bytes()));
        let id = RequestId(h.finish());
        partitions.first().filter(|_| partitions.len() == 1).map_or(id, |only| id.in_partition(only))
    }
}

/// Whether the rows of a query that is asked again count as the same ones (`deduplicate_insert_select`).
fn is_repeatable(env: &QueryEnv, query: &ast::Query, has_token: bool) -> Result<bool> {
    let ordered = matches!(query, ast::Query::Select(s) if matches!(s.order_by, Some(ast::OrderBy::All { .. })));
    match env.settings.get("deduplicate_insert_select") {
        Some("disable") => Ok(false),
        Some("enable_even_for_bad_queries") => Ok(true),
        Some("force_enable") if !ordered && !has_token => {
            let text = "Deduplication for INSERT SELECT with non-stable SELECT is not possible: give it ORDER BY ALL, or an insert_deduplication_token";
            Err(Error::new(Code::DeduplicationIsNotPossible, text))
        }
        _ => Ok(ordered || has_token),
    }
}

/// The type that a table converts a column to, where it is given in another.
fn other_type<'t>(table: &'t TableSchema, column: &str, given: &Type) -> Option<&'t Type> {
    table.column_named(column).map(|own| &own.ty).filter(|own| *own != given)
}

/// Equal values give equal bytes, however their arrays are laid out and in whatever order the columns were named.
fn hash_rows(given: &Given, table: &TableSchema, h: &mut ContentHasher) -> Result<()> {
    h.field(&(given.block.rows as u64).to_le_bytes());
    let mut columns: Vec<_> = given.stated().collect();
    columns.sort_by_key(|(name, ..)| name);
    for (name, ty, array) in columns {
        h.field(name.as_bytes());
        h.field(ty.to_string().as_bytes());
        if let Some(stored) = other_type(table, name, ty) {
            h.field(stored.to_string().as_bytes());
        }
        let omitted = given.defaults.get(name).filter(|mask| mask.true_count() > 0);
        for array in [Arc::clone(array)].into_iter().chain(omitted.map(|mask| Arc::new(mask.clone()) as ArrayRef)) {
            let field = arrow::row::SortField::new(array.data_type().clone());
            let converter = arrow::row::RowConverter::new(vec![field]).map_err(internal)?;
            let mut at = 0;
            while at < array.len() {
                let bytes = |from: usize, to: usize| spread_bytes(array.as_ref(), at + from, at + to);
                let some = array.slice(at, fitting_rows(HASHED_ROWS.min(array.len() - at), HASHED_BYTES, bytes));
                at += some.len();
                metered::rows(&converter, &[some]).map_err(internal)?.iter().for_each(|row| h.field(row.data()));
            }
        }
    }
    Ok(())
}
