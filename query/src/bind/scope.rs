//! What the binder knows while it is in one SELECT.

use super::grouping::Grouped;
use super::in_set::{Asked, Members};
use super::secrets::Secrets;
use super::text_index::Searches;
use super::{Clause, Outer, Source, Target, array_join, correlated, join, lambda, window};
use crate::expr::Expr;
use crate::plan::{AggCall, ColId};
use crate::sql::ast;
use olly_types::Type;
use std::collections::{HashMap, HashSet};
use std::rc::Rc;

/// Names while a SELECT's expressions are bound.
pub(crate) struct Scope<'q> {
    pub outer: Rc<Outer<'q>>,
    pub sources: Vec<Source>,
    /// FROM has two tables in all, and the first is no table function: that has no name of its own to ClickHouse.
    pub is_named_pair: bool,
    /// It has more than two, so that the first join prefers none of its own for a name either.
    pub joins_several: bool,
    /// `single_join_prefer_left_table = 0`. Never in a stored text: a view keeps the names that it was made with.
    pub prefers_no_table: bool,
    /// Rows of a block of FROM's first table, where that is a query (see `block_size.rs`).
    pub read_block: Option<usize>,
    /// What the names of USING stand for.
    pub merged: HashMap<String, join::Merged>,
    /// Columns (table, place) that a join has given another type, or computed below it.
    pub changed: HashMap<(usize, usize), Expr>,
    /// Tables whose columns are NULL where a join has no row for them, and the first such join's list.
    pub nulls: HashMap<usize, crate::plan::Nulls>,
    /// Columns of FROM that are constants (see `constant_columns.rs`).
    pub constants: HashMap<ColId, Expr>,
    /// Those of tables that are joined to rows WITH TOTALS: they have their values in that row.
    pub beside_totals: HashMap<ColId, Expr>,
    /// The list of SELECT.
    pub list: &'q [ast::Expr],
    pub aliases: HashMap<String, &'q ast::Expr>,
    /// What `* REPLACE` puts in the place of columns, where their names mean that (see `replace.rs`).
    pub replaced: HashMap<&'q str, &'q ast::Expr>,
    /// FROM is that of a stored text.
    pub is_stored: bool,
    /// [`ast::Select::is_earlier`]
    pub is_earlier: bool,
    /// What is bound is a branch that a constant never takes, for its type alone (see `untaken.rs`).
    pub is_untaken: bool,
    /// Some name is that of a virtual column.
    pub names_virtual: bool,
    /// Some name is `_part` or `_partition_id`.
    pub names_place: bool,
    /// Of GROUP BY ALL: [`Expr::key`] of the calls that are written outside of aggregates.
    pub written: Option<HashSet<String>>,
    /// Beside sets of keys: the same of the tuples that are written as such.
    pub written_tuples: HashSet<String>,
    /// The values of the columns of tables that are constants here and no constants to GROUP BY, named outside of aggregates.
    pub named_constants: Vec<Expr>,
    /// A name is a column's before it is an alias (`prefer_column_name_to_alias`).
    pub columns_first: bool,
    /// Aliases that stand for two expressions, one of them in a lambda: nobody may use them.
    pub twice: Vec<String>,
    /// Queries of EXISTS that were bound, each with its answer.
    pub exists: Vec<(*const ast::Query, bool)>,
    /// Sets of the queries behind IN, by what these mean and how they are asked (see `in_set/asked.rs`).
    pub members: HashMap<(u128, Members), Vec<Asked>>,
    /// Matchers (`*`) that were arguments, each with the names of its columns: a result's column is named later, by its text alone.
    pub matched: Vec<(*const ast::Expr, Vec<String>)>,
    /// Calls of `if` that one of their branches stands for, by its place.
    pub branches: Vec<(*const ast::FunctionCall, usize)>,
    /// How many subqueries have their numbers, by which columns are named (see [`super::names::Subqueries`]).
    pub subqueries: usize,
    /// What the names of the list's columns do not show.
    pub secrets: Secrets,
    pub resolving: Vec<String>,
    /// Aliases in the middle of an expression, around the one that is bound: `(a + 1 AS a) * 2` reads the column.
    pub inside: Vec<String>,
    /// Names of queries around whose expressions are being bound here.
    pub borrowing: Vec<String>,
    pub cache: HashMap<String, Expr>,
    /// Calls of random functions in WHERE by their keys, each with the column that it means behind it.
    pub random: HashMap<String, (ColId, Expr)>,
    /// Some aliases need each other: the cache says what they mean, also inside of aggregates (see `cycles.rs`).
    pub cyclic: bool,
    /// Aggregates seen, each with its column.
    pub aggs: Vec<(ColId, String, AggCall)>,
    /// The query has ROLLUP, CUBE or GROUPING SETS.
    pub has_sets: bool,
    /// ALIAS columns are told from what is equal to them (see `marks.rs`).
    pub marks: bool,
    /// Where they are: [`Expr::key`] of the named columns of tables that are read by an expression, as one that is younger than some rows.
    pub computed_columns: HashSet<String>,
    /// The query has a GROUP BY.
    pub has_groups: bool,
    /// Once GROUP BY is bound.
    pub grouped: Option<Grouped>,
    pub in_aggregate: bool,
    /// Keys of GROUP BY mean what they are of the rows (see [`super::Binder::whole_key`]).
    pub plain: bool,
    /// Calls over windows seen.
    pub windows: Vec<window::WindowCall>,
    /// Those of WINDOW.
    pub definitions: &'q [(ast::Ident, ast::WindowSpec)],
    pub in_window: bool,
    /// The clause that is being bound, if aggregates may not stand in it.
    pub forbid: Option<Clause>,
    pub searches: Searches<'q>,
    /// arrayJoin calls to be done before the next operator: column, key, array.
    pub pending: Vec<(ColId, String, Expr)>,
    /// Correlated subqueries to be joined before the next operator.
    pub attached: Vec<correlated::Attached>,
    /// All arrayJoin calls seen.
    pub joined: Vec<(ColId, String, Type)>,
    /// Those that are named in aggregates or keys, and in windows: they are done before these, also where folding has left nothing that reads
    /// their items.
    pub joined_for_groups: Vec<ColId>,
    pub joined_for_windows: Vec<ColId>,
    /// What ARRAY JOIN has joined so far.
    pub items: Vec<array_join::Item>,
    pub lambdas: Vec<Vec<(String, Type)>>,
    /// Calls of lambdas by name that are being bound.
    pub lets: Vec<lambda::Let>,
    /// Their parameters whose arguments are lambdas.
    pub passed: Vec<(String, &'q ast::Lambda)>,
    /// Functions of CREATE FUNCTION whose names stand in the place of a lambda, each with the number of its parameters.
    pub referred: HashMap<String, usize>,
    /// Aliases that stand in lambdas, each with the lambda: nobody outside of it sees them.
    pub inner_aliases: Vec<(*const ast::Lambda, &'q str, &'q ast::Expr)>,
}

impl<'q> Scope<'q> {
    /// For the constants of LIMIT and WITH FILL: the query's names, but for those of its tables.
    pub fn without_tables(mut self) -> Scope<'q> {
        self.cache.retain(|_, value| value.as_literal().is_some());
        let (is_earlier, is_stored) = (self.is_earlier, self.is_stored);
        let (aliases, cache, computed_columns) = (self.aliases, self.cache, self.computed_columns);
        Scope { aliases, cache, computed_columns, is_earlier, is_stored, ..Scope::new(self.outer) }
    }

    /// Whether a table of FROM has an ALIAS column of this name.
    pub fn has_alias_column(&self, name: &str) -> bool {
        let mut columns = self.sources.iter().flat_map(|source| &source.columns);
        columns.any(|c| matches!(c.target, Target::Alias(_)) && *c.name == *name)
    }

    pub fn new(outer: Rc<Outer<'q>>) -> Scope<'q> {
        Scope {
            outer,
            sources: Vec::new(),
            is_named_pair: false,
            joins_several: false,
            prefers_no_table: false,
            merged: HashMap::new(),
            read_block: None,
            changed: HashMap::new(),
            nulls: HashMap::new(),
            constants: HashMap::new(),
            beside_totals: HashMap::new(),
            list: &[],
            aliases: HashMap::new(),
            replaced: HashMap::new(),
            is_stored: false,
            is_earlier: false,
            is_untaken: false,
            names_virtual: false,
            names_place: false,
            written: None,
            written_tuples: HashSet::new(),
            named_constants: Vec::new(),
            columns_first: false,
            twice: Vec::new(),
            exists: Vec::new(),
            members: HashMap::new(),
            matched: Vec::new(),
            branches: Vec::new(),
            subqueries: 0,
            secrets: Secrets::default(),
            resolving: Vec::new(),
            inside: Vec::new(),
            borrowing: Vec::new(),
            cache: HashMap::new(),
            cyclic: false,
            aggs: Vec::new(),
            has_sets: false,
            marks: false,
            computed_columns: HashSet::new(),
            has_groups: false,
            grouped: None,
            in_aggregate: false,
            joined_for_groups: Vec::new(),
            joined_for_windows: Vec::new(),
            plain: false,
            windows: Vec::new(),
            definitions: &[],
            in_window: false,
            forbid: None,
            searches: Searches::default(),
            random: HashMap::new(),
            pending: Vec::new(),
            attached: Vec::new(),
            joined: Vec::new(),
            items: Vec::new(),
            lambdas: Vec::new(),
            lets: Vec::new(),
            passed: Vec::new(),
            referred: HashMap::new(),
            inner_aliases: Vec::new(),
        }
    }
}
