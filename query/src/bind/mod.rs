//! From syntax to a typed plan: names, aliases, types.
//!
//! ClickHouse's alias rules: an alias may be used anywhere in its SELECT, an alias shadows a column, and inside of its own
//! expression the name means the column. Subqueries see the CTEs, WITH expressions and aliases of the queries around them.

mod aggregate;
mod aggregate_parameters;
mod array_join;
mod array_operators;
mod behind;
pub(crate) mod block_size;
mod call;
mod case;
pub(crate) mod changed;
mod clause;
mod column;
mod common_terms;
mod compare;
mod constant_columns;
mod constant_null;
mod contradictions;
mod copied;
mod correlated;
mod created;
mod cycles;
mod dependent;
mod dictionary;
mod dictionary_rows;
mod earlier_views;
pub(crate) mod expiry;
mod expr;
mod facts;
mod files;
mod folded;
mod from;
mod grouping;
mod handed_down;
mod hierarchy;
mod hints;
mod identifier;
mod idle_joins;
mod in_set;
pub mod information_schema;
mod intervals;
mod join;
mod join_on;
mod join_range;
mod joined_texts;
mod json_paths;
mod kept_names;
mod keyed_table;
mod lambda;
mod legacy;
mod literal;
mod map_search;
mod marks;
mod measured;
mod moved;
mod names;
mod once;
mod parameter;
pub mod parameterized;
mod partners;
mod position;
mod random;
mod readers;
mod recursive;
mod refused_calls;
mod replace;
mod sample;
mod scope;
mod secrets;
mod select;
mod settings;
mod shards;
mod shown;
mod star;
mod subquery;
mod summed;
mod summed_maps;
pub mod table;
mod table_function;
mod text_index;
mod times;
pub(crate) mod ttl_groups;
mod tuple_or_null;
mod twins;
mod union;
mod untaken;
mod virtuals;
mod window;
mod work;

use crate::engine::Settings;
use crate::exec::QueryEnv;
use crate::exec::totals::TotalsBelow;
use crate::expr::{Expr, KeyedRows};
use crate::plan::{Bound, ColId, Made, Scan};
use crate::sql::ast;
use clause::Clause;
use olly_types::{Code, ColumnId, Error, Result, Type};
use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, HashMap};
use std::rc::Rc;
use std::sync::Arc;
use work::Work;

pub use behind::view_query;
pub(crate) use behind::{query_of, view_query_with};
pub use call::{as_call_of, call, call_named, cast, coerce, element, elements};
pub(crate) use case::distinct_elements;
pub(crate) use created::as_written_now;
pub(crate) use expr::aggregate_name;
pub(crate) use files::NamedFile;
pub(crate) use folded::constant;
pub use hints::hint;
pub(crate) use in_set::integer_range;
pub(crate) use keyed_table::unique_keys;
pub use literal::literal;
pub(crate) use literal::literal_type;
pub(crate) use marks::joins_array;
pub(crate) use parameter::with_parameters;
pub(crate) use scope::Scope;
pub(crate) use settings::is_setting_of_texts;
pub(crate) use shards::inside_regexp;
pub use shards::tables_of_merge;
pub(crate) use subquery::Scalars;
pub(crate) use summed::map_to_sum;
pub use table_function::{HERE as TABLE_FUNCTIONS, KNOWN as REFUSED_TABLE_FUNCTIONS};
pub(crate) use union::with_mode;
pub(crate) use virtuals::is_virtual;
pub(crate) use work::{GAINED, nodes_with, substituted};

/// Runs a bound subquery while binding: rows of its columns.
pub type RunSubquery<'a> = &'a dyn Fn(Bound, Take<'_>) -> Result<()>;
/// Takes batches of a subquery; false ends it.
pub type Take<'a> = &'a mut dyn FnMut(arrow::array::RecordBatch) -> Result<bool>;

/// Binds one statement's queries.
pub struct Binder<'a> {
    pub env: &'a Arc<QueryEnv>,
    run: Option<RunSubquery<'a>>,
    /// Those of the query that is being bound.
    settings: RefCell<Rc<Settings>>,
    next: Cell<ColId>,
    depth: Cell<usize>,
    /// Whether the rows of the outermost query are a statement's result.
    answers: Cell<bool>,
    /// How many UNIONs, one in the other, that query begins with down to the one that is bound.
    unions: Cell<usize>,
    /// How many subqueries have their numbers before those in the query of FROM that is bound next.
    numbered: Cell<usize>,
    /// Rows of a block of the SELECT that was bound last (see `block_size.rs`).
    given_block: Cell<Option<usize>>,
    work: Work,
    /// Values of the parameters of a view that is bound; None: the query's own are meant.
    given: RefCell<Option<Arc<HashMap<String, String>>>>,
    /// Right sides of IN: equal ones are one, so that an expression that is written twice is the same.
    sets: RefCell<Vec<crate::expr::SharedSet>>,
    /// Values of the scalar subqueries that were asked, by what these mean (see `subquery.rs`).
    scalars: RefCell<HashMap<u128, Expr>>,
    /// Rows of the queries of `WITH … AS MATERIALIZED`, likewise (see [`Binder::materialized`]).
    cte_rows: RefCell<HashMap<u128, Arc<Made>>>,
    /// What those in the arguments of the table function that is bound have given: they see the WITH around it.
    of_arguments: RefCell<HashMap<*const ast::Query, Result<Expr>>>,
    /// Columns of subqueries that hold a large number that is written out, each with the signed type that it may have.
    signed: RefCell<HashMap<ColId, Type>>,
    /// Columns for which a header has another type than their own (see `shown.rs`).
    shown: RefCell<HashMap<ColId, Type>>,
    /// Dictionaries as the query has found them first: all its calls see one load, whatever is reloaded meanwhile.
    dictionaries: RefCell<HashMap<olly_types::TableId, Arc<KeyedRows>>>,
    /// What was made of a table to look into (see [`Binder::made_once`]).
    lookups: RefCell<BTreeMap<(olly_types::TableRef, keyed_table::Lookup), Arc<KeyedRows>>>,
    /// The key columns of DIRECT dictionaries that are right tables of joins.
    direct: RefCell<Vec<ColId>>,
    /// The name that was not found last: one of a query around the one that is bound makes it a correlated subquery.
    unknown: RefCell<Vec<String>>,
    /// Tables that stand for others, which are being bound.
    open: RefCell<Vec<olly_types::TableRef>>,
    /// Names that a subquery has of the queries around it.
    around: RefCell<Vec<(Vec<String>, Expr)>>,
    /// Aliases of queries around that are being bound in a subquery: one that holds the subquery does not mean itself there.
    borrowed: RefCell<Vec<(*const ast::Expr, String)>>,
    /// The names of those in which the name stands that was not found last: in the query around it means no alias of these names.
    masked: RefCell<Vec<String>>,
    /// Whether FINAL stands behind the table that is bound, and nobody has seen to it yet.
    last: Cell<bool>,
    /// [`Scope::names_place`] of the SELECT whose FROM is bound.
    names_place: Cell<bool>,
    /// Whether what stored rows get by their table's definition is bound (see [`Binder::as_of_table`]).
    is_of_table: Cell<bool>,
    /// The SAMPLE behind the table that is bound.
    sample: RefCell<Option<ast::Sample>>,
    /// Whether IN may read a table of engine Set although subqueries are refused.
    reads_sets: bool,
    /// Whether the source of a dictionary is bound.
    loads: Cell<bool>,
    /// Whether an `additional_result_filter` in what is bound can only be a stored text's own (see [`Binder::may_read_view`]).
    has_stored_filter: Cell<bool>,
    /// Whether rows are read for IN, and so may be those of a table of engine Set.
    members: Cell<bool>,
    /// Whether a table of engine Set or Join is bound for looking up (see [`Binder::for_lookup`]).
    looks_up: Cell<bool>,
    /// Whether what is bound stands behind another table, a view or IN: the rows of an INSERT are not all of their table there.
    indirect: Cell<bool>,
    /// All that has been bound in some FROM.
    tables: RefCell<Vec<earlier_views::NamesOfTable>>,
    pub(crate) ttl_view: Cell<expiry::TtlView>,
    /// Whether a view was read without the values of its parameters. It has no columns, which is told of those that are named.
    unmade: Cell<bool>,
    /// Whether only the columns of the query are wanted (see [`Binder::described`]).
    describes: Cell<bool>,
    /// Whether that query is to become a view's.
    defines_view: Cell<bool>,
    /// Whether nobody will run what is being bound: its sets may stay empty.
    is_idle: Cell<bool>,
    /// How often a subquery has looked for a name among the aliases in the lists of the queries around it, or may have.
    aliases_asked: Cell<usize>,
    /// The one shard to read of the table that is being bound, and of that which is bound next.
    shard: RefCell<Option<Rc<shards::OneShard>>>,
    next_shard: RefCell<Option<Rc<shards::OneShard>>>,
    /// Size and last change of the file that the statement writes. Links to it have the same.
    pub(crate) written_file: Cell<Option<(u64, olly_types::UnixNanos)>>,
    /// Tables read, for EXPLAIN ESTIMATE and the query log.
    pub scans: RefCell<Vec<Rc<RefCell<Scan>>>>,
}

/// Queries inside queries deeper than this are refused.
const MAX_SUBQUERY_DEPTH: usize = 100;
/// Nodes that a query in a query counts as: its plan has some operators with the names and types of their columns.
const QUERY_NODES: usize = 64;

impl<'a> Binder<'a> {
    /// `run` executes subqueries whose answer is needed while binding; without it they are refused.
    pub fn new(env: &'a Arc<QueryEnv>, run: Option<RunSubquery<'a>>) -> Binder<'a> {
        Binder {
            env,
            run,
            settings: RefCell::new(Rc::new(env.settings.clone().without_cut())),
            next: Cell::new(0),
            depth: Cell::new(0),
            answers: Cell::new(false),
            unions: Cell::new(0),
            numbered: Cell::new(0),
            given_block: Cell::new(None),
            work: Work::default(),
            given: RefCell::default(),
            sets: RefCell::default(),
            scalars: RefCell::default(),
            cte_rows: RefCell::default(),
            of_arguments: RefCell::default(),
            signed: RefCell::default(),
            shown: RefCell::default(),
            dictionaries: RefCell::default(),
            lookups: RefCell::default(),
            direct: RefCell::default(),
            unknown: RefCell::default(),
            open: RefCell::default(),
            around: RefCell::default(),
            borrowed: RefCell::default(),
            masked: RefCell::default(),
            last: Cell::new(false),
            names_place: Cell::new(false),
            is_of_table: Cell::new(false),
            sample: RefCell::default(),
            reads_sets: false,
            aliases_asked: Cell::new(0),
            shard: RefCell::default(),
            next_shard: RefCell::default(),
            loads: Cell::new(false),
            has_stored_filter: Cell::new(false),
            members: Cell::new(false),
            looks_up: Cell::new(false),
            indirect: Cell::new(false),
            tables: RefCell::default(),
            ttl_view: Cell::default(),
            unmade: Cell::new(false),
            describes: Cell::new(false),
            defines_view: Cell::new(false),
            is_idle: Cell::new(false),
            written_file: Cell::new(None),
            scans: RefCell::default(),
        }
    }
    /// For defaults and constraints, which unlike keys may depend on what a table of engine Set has now.
    pub(crate) fn of_defaults(env: &'a Arc<QueryEnv>) -> Binder<'a> {
        Binder { reads_sets: true, ..Binder::new(env, None) }
    }
    pub(crate) fn fresh(&self) -> ColId {
        let id = self.next.get();
        self.next.set(id + 1);
        id
    }
    pub(crate) fn run(&self, bound: Bound, limit: usize) -> Result<crate::engine::Block> {
        let header = bound.columns.clone();
        let (mut batches, mut rows, mut held) = (Vec::new(), 0, self.env.memory.reserve(0)?);
        self.feed(bound, &mut |batch| {
            let batch = crate::exec::held::shortened(batch).map_err(crate::plan::udf::from_df)?;
            rows += batch.num_rows();
            held.grow(batch.columns().iter().map(olly_types::batch::value_bytes).sum())?;
            batches.push(batch);
            Ok(rows < limit)
        })?;
        crate::exec::run::joined(&batches, &header, rows)
    }
    /// The rows that a dictionary or a table for joins is made of: also where subqueries are refused, as in the default of a column.
    pub(crate) fn run_source(&self, bound: Bound) -> Result<crate::engine::Block> {
        match self.run {
            Some(_) => self.run(bound, usize::MAX),
            None => crate::engine::execute::with_binder(self.env, |binder| binder.run(bound, usize::MAX)),
        }
    }
    /// Runs a subquery now and gives its batches to `take`, until it answers false.
    pub(crate) fn feed(&self, bound: Bound, take: Take<'_>) -> Result<()> {
        match self.run {
            Some(run) => run(bound, take),
            None => Err(Error::unsupported("a subquery here")),
        }
    }
    /// Binds the query whose rows are a statement's result: `limit`, `offset` and `additional_result_filter` are about these alone.
    pub fn answer(&self, query: &ast::Query) -> Result<Bound> {
        self.settings.replace(Rc::new(self.env.settings.clone()));
        self.answers.set(true);
        self.as_shown(self.result_filtered(self.query(query, &Rc::default())?)?)
    }
    /// Whether the query that is being bound is that one.
    fn is_answer(&self) -> bool {
        self.answers.get() && self.depth.get() == 1
    }
    /// Whether the extremes of the query that is being bound are asked for: it is that one, or one of its UNION.
    fn has_extremes(&self) -> Result<bool> {
        let is_shown = self.answers.get() && self.depth.get() == self.unions.get() + 1;
        Ok(is_shown && self.env.settings.bool_or("extremes", false)?)
    }
    /// Binds a query with its set operators.
    pub fn query(&self, query: &ast::Query, outer: &Rc<Outer<'_>>) -> Result<Bound> {
        let bound = self.query_in_union(query, outer, &[], false).map_err(|e| match e.code {
            // An alias that stands for itself is no name to ClickHouse.
            Code::CyclicAliases if e.message.starts_with(CIRCLE) => Error { code: Code::UnknownIdentifier, ..e },
            _ => e,
        })?;
        if self.unmade.take() {
            return Err(Error::new(Code::EmptyListOfColumnsPassed, "Empty list of columns passed"));
        }
        Ok(bound)
    }
    /// Binds a query of a UNION, which sees the WITH of the UNION's first query too; `last`: the UNION's SETTINGS stand at its end.
    fn query_in_union<'q>(
        &self,
        query: &'q ast::Query,
        outer: &Rc<Outer<'q>>,
        with: &[&'q ast::Select],
        last: bool,
    ) -> Result<Bound> {
        let asked = self.env.settings.u64_or("max_subquery_depth", 0)? as usize;
        if self.depth.get() >= MAX_SUBQUERY_DEPTH || asked > 0 && self.depth.get() > asked {
            let most = if asked == 0 { MAX_SUBQUERY_DEPTH } else { asked };
            let text = format!("Too deep subqueries. Maximum: {most}");
            return Err(Error::new(Code::TooDeepSubqueries, text));
        }
        self.work.add(self.env, QUERY_NODES)?;
        let outermost =
            outer.statement.is_none().then(|| Rc::new(Outer { statement: Some(query), ..Outer::clone(outer) }));
        let outer = outermost.as_ref().unwrap_or(outer);
        let (inside, cut) = self.settings_of(query, last)?;
        let outside = self.settings.replace(inside);
        self.depth.set(self.depth.get() + 1);
        let bound = self.work.of_query(|| match query {
            ast::Query::Select(select) => self.by_shards(select, outer, with),
            ast::Query::Set(chain) => {
                let unions = self.unions.get();
                self.unions.set(unions + usize::from(self.depth.get() == unions + 1));
                let bound = self.union(chain, outer, with);
                self.unions.set(unions);
                self.given_block.set(None);
                bound
            }
        });
        let bound = bound.and_then(|bound| {
            work::check_texts(bound.columns.iter().map(|column| &column.ty))?;
            self.cut_by_settings(bound, cut)
        });
        self.depth.set(self.depth.get() - 1);
        self.settings.replace(outside);
        bound
    }
    /// Binds an expression over the columns of a table only (defaults, keys): `columns[i]` becomes Column(i).
    pub fn standalone(&self, expr: &ast::Expr, columns: &[(String, Type)]) -> Result<Expr> {
        let mut scope = Scope::new(Rc::new(Outer::default()));
        let column = |(i, (name, ty)): (usize, &(String, Type))| SourceColumn {
            name: name.as_str().into(),
            ty: ty.clone(),
            target: Target::Column(i),
            asterisk: true,
        };
        scope.sources.push(Source::new(None, None, columns.iter().enumerate().map(column).collect()));
        self.next.set(columns.len());
        scope.forbid = Some(Clause::TableExpression);
        let bound = self.expr(expr, &mut scope)?;
        if !scope.pending.is_empty() {
            return Err(Error::new(Code::BadArguments, "arrayJoin cannot stand in a table's expression"));
        }
        Ok(bound)
    }
}

/// The names and types of the columns that statements see, for [`Binder::standalone`].
pub(crate) fn visible<'c>(columns: impl IntoIterator<Item = &'c olly_types::schema::ColumnDef>) -> Vec<(String, Type)> {
    columns.into_iter().filter(|c| !c.hidden).map(|c| (c.name.to_string(), c.ty.clone())).collect()
}

/// What subqueries see of the queries around them.
#[derive(Clone, Default)]
pub struct Outer<'q> {
    /// The outermost of them, in which all readers of the CTEs stand.
    statement: Option<&'q ast::Query>,
    ctes: HashMap<String, Rc<Cte<'q>>>,
    /// Expressions of WITH, each with what was before it and may have the same name. They mean what they say where they are used.
    with: HashMap<String, (&'q ast::Expr, Rc<Outer<'q>>)>,
    /// Aliases of the queries around a subquery of an expression. To ClickHouse they are what is written: their names mean columns of the
    /// subquery first.
    aliases: HashMap<String, &'q ast::Expr>,
    /// Each query gives all its aliases to the subqueries of its FROM (see `handed_down.rs`).
    hands_down: bool,
    /// Of aliases that are handed down and only rename, what each hides: that is meant where the other name is unknown.
    renames: HashMap<*const ast::Expr, &'q ast::Expr>,
    /// Columns of the queries around that are called as a function without parentheses is: `today`.
    columns: Vec<String>,
    /// A name that is unknown in the subquery of a stored text may be a column of the rows around it.
    has_stored_rows: bool,
}

/// `WITH name (columns) AS (query)`. Its names mean what they do where it is read, as in ClickHouse.
#[derive(Clone)]
pub(crate) struct Cte<'q> {
    query: &'q ast::Query,
    columns: &'q [ast::Ident],
    /// What its name meant before, and means inside of it.
    hides: Option<Rc<Cte<'q>>>,
    /// In force where it is written.
    settings: Rc<Settings>,
    /// What a reader of it counts as (see [`names::Subqueries`]).
    subqueries: usize,
    /// It is of a WITH RECURSIVE, and may read itself.
    recursive: bool,
    /// All its readers are to get the same rows.
    materialized: bool,
    /// What it means to itself.
    rows: Option<recursive::Rows>,
}

/// A table in FROM.
pub(crate) struct Source {
    pub alias: Option<String>,
    /// Database and table.
    pub name: Option<(Arc<str>, Arc<str>)>,
    /// Of a query of WITH, the name that it has there.
    pub cte: Option<String>,
    /// In a join, a hash of what is read and how: equal where a table is joined with itself (see `twins.rs`).
    pub identity: Option<u128>,
    /// It has an alias, and its own name is what the second of two tables is called, which is not its twin. ClickHouse means the first
    /// by that name: `t.x` of `t AS a FINAL JOIN t`.
    pub keeps_name: bool,
    pub columns: Vec<SourceColumn>,
    pub scan: Option<Rc<RefCell<Scan>>>,
    /// Columns merged by USING with one of a table before: no part of `*`, and never ambiguous.
    pub using: Vec<String>,
    /// Columns that the ON of an inner join makes equal to what their names meant before: never ambiguous either.
    pub equal: Vec<String>,
    /// Of a subquery WITH TOTALS.
    pub totals: Option<TotalsBelow>,
    /// Behind FINAL, where the scan gives no more columns: the stored ones that the rows have, hidden ones too.
    pub folded: Vec<(ColumnId, crate::plan::Col)>,
    /// Behind FINAL, the table whose rows were folded.
    pub folded_table: Option<Arc<olly_types::schema::TableSchema>>,
}

impl Source {
    /// A table with nothing but its columns.
    pub fn new(alias: Option<String>, name: Option<(Arc<str>, Arc<str>)>, columns: Vec<SourceColumn>) -> Source {
        Source {
            alias,
            name,
            cte: None,
            identity: None,
            keeps_name: false,
            columns,
            scan: None,
            using: Vec::new(),
            equal: Vec::new(),
            totals: None,
            folded: Vec::new(),
            folded_table: None,
        }
    }

    /// Its name, whatever its alias is.
    fn own_name(&self) -> Option<&str> {
        self.name.as_ref().map(|(_, table)| &**table).or(self.cte.as_deref())
    }
}

#[derive(Clone)]
pub(crate) struct SourceColumn {
    pub name: Arc<str>,
    pub ty: Type,
    pub target: Target,
    pub asterisk: bool,
}

/// How the error of aliases that stand for each other begins.
const CIRCLE: &str = "Cyclic aliases: ";

/// What stands behind a column's name.
#[derive(Clone)]
pub(crate) enum Target {
    Column(ColId),
    Stored(ColumnId),
    /// A column of the plan that has what one of a table stores, which has a TTL.
    Expiring(ColId, Arc<olly_types::schema::TableSchema>, ColumnId),
    /// The text of an ALIAS column.
    Alias(Arc<str>),
    /// What the row's part tells (see `virtuals.rs`), and the row's number.
    OfPart,
    /// `_partition_id` or `_partition_value`, by the parts of the partition key.
    PartitionOf(Arc<[virtuals::KeyPart]>),
    Number,
    /// What a system table tells of the rows of others.
    Measured(measured::Measured),
}
