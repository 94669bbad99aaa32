//! Table functions: `FROM name(…)`.

mod converted;
mod declared;
mod names;
mod random;
mod remote;
mod repeated;

pub use names::{HERE, KNOWN};
pub(super) use random::{drop_list, fit_to_reader};

use super::hints::hint;
use super::{Binder, Scope, Source, SourceColumn, Target};
use crate::engine::{Block, SystemContext, Used};
use crate::exec::numbers::Series;
use crate::expr::{Expr, eval, meter, metered};
use crate::func::Column;
use crate::plan::{Col, Plan};
use crate::sql::ast::{self, ExprKind, Literal};
use crate::typing::common_type;
use converted::Written;
use olly_types::schema::Engine;
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;

/// The one cluster that there is: this node, as in ClickHouse's own configuration.
pub(super) const CLUSTER: &str = "default";

/// What `format([Name, ['structure',]] 'data')` has: rows of data in the query itself.
struct Data {
    name: String,
    data: Arc<[u8]>,
    structure: Option<String>,
    columns: Vec<(String, Type)>,
    /// Those that the structure gives, by their columns.
    defaults: BTreeMap<String, String>,
    is_stored: bool,
}

impl Binder<'_> {
    pub(crate) fn table_function(&self, f: &ast::FunctionCall, alias: Option<String>) -> Result<(Plan, Source)> {
        let (plan, mut source) = self.rows_of_function(f, alias)?;
        if names::OWN_ORIGIN.contains(&f.name.as_str()) {
            source = super::virtuals::with_origin(source, "_table_function", &f.name);
        }
        Ok((plan, source))
    }

    /// The columns of a table function. Of `format` no rows are read for them, since these need not fit.
    pub(crate) fn columns_of_function(&self, f: &ast::FunctionCall) -> Result<Vec<(String, Type)>> {
        if f.name.eq_ignore_ascii_case("format") && f.settings.is_empty() {
            return self.data(f).map(|data| data.columns);
        }
        let shown = self.table_function(f, None)?.1.columns.into_iter().filter(|c| c.asterisk);
        Ok(shown.map(|c| (c.name.to_string(), c.ty)).collect())
    }

    fn rows_of_function(&self, f: &ast::FunctionCall, alias: Option<String>) -> Result<(Plan, Source)> {
        if !f.settings.is_empty() {
            return Err(Error::unsupported(format!("SETTINGS of table function {}", f.name)));
        }
        if super::sample::is_view(f) {
            self.may_read_view()?;
            self.last.set(false);
        }
        // These are known in any case.
        let any_case = ["values", "format", "view", "viewIfPermitted"];
        let name = any_case.into_iter().find(|n| f.name.eq_ignore_ascii_case(n)).unwrap_or(&f.name);
        if HERE.contains(&name) {
            self.env.counters.used.note(Used::TableFunction, name);
        }
        match name {
            "numbers" | "numbers_mt" => self.numbers_function(f, alias),
            "generate_series" | "generateSeries" => self.series(f, alias),
            "primes" => {
                let counts = f.args.iter().map(|n| self.count(f, n)).collect::<Result<Vec<_>>>()?;
                if counts.len() > 3 {
                    return Err(arguments(f, "an offset, a length and a step"));
                }
                self.primes(&counts, alias, None)
            }
            "zeros" | "zeros_mt" => {
                let count = match f.args.as_slice() {
                    [] => None,
                    [n] => Some(self.count(f, n)?),
                    _ => return Err(arguments(f, "'length'")),
                };
                Ok(self.zeros(count, alias, None))
            }
            "values" => self.values(&f.args, alias, Written::of(f)),
            "SQLStandardValues" => self.rows_of_values(None, &f.args, alias, Written::of(f)),
            "null" => {
                let columns = self.structure_of_null(f)?.unwrap_or_else(|| vec![("dummy".into(), Type::UInt8)]);
                let columns = columns.into_iter().map(|(name, ty)| Ok((name, ty.clone(), array_of(&[], &ty)?)));
                let block = Block { columns: columns.collect::<Result<_>>()?, rows: 0 };
                Ok(self.rows_source(&block, alias, None))
            }
            "input" => match &self.env.input {
                Some(rows) => Ok(self.data_source(rows, alias)),
                None => {
                    let text = "Input stream is not initialized, input() must be used only in INSERT SELECT query";
                    Err(Error::new(Code::InvalidUsageOfInput, text))
                }
            },
            "view" => match f.args.as_slice() {
                [ast::Expr { kind: ExprKind::Subquery(q), .. }] => {
                    Ok(super::from::subquery_source(self.indirectly(|| self.query(q, &Rc::default()))?, alias))
                }
                _ => Err(Error::new(Code::BadArguments, "Table function 'view' requires a query argument.")),
            },
            "viewIfPermitted" => self.view_if_permitted(f, alias),
            "viewExplain" => {
                let text = match f.args.as_slice() {
                    [text] => self.text(f, text)?,
                    [kind, options, ast::Expr { kind: ExprKind::Subquery(q), .. }] => {
                        let query = crate::sql::display::format_query(q);
                        format!("{} {} {query}", self.text(f, kind)?, self.text(f, options)?)
                    }
                    _ => return Err(Error::new(Code::BadArguments, "Table function 'viewExplain' requires a query.")),
                };
                let block = crate::engine::explain_text(self.env, &text)?;
                Ok(self.rows_source(&block, alias, None))
            }
            "file" => self.file(f, alias),
            "format" => self.rows_of_data(self.data(f)?, alias),
            "dictionary" => match f.args.as_slice() {
                [name] => self.dictionary_table(f, &self.name_of(f, name, &[])?, alias),
                _ => Err(arguments(f, "the name of a dictionary")),
            },
            "generateRandom" => self.random(f, alias),
            "loop" => self.repeated(f, alias),
            "merge" => self.merge(f, alias, None),
            "remote" | "cluster" | "clusterAllReplicas" => {
                let (shards, table) = self.behind_address(f)?;
                let has_key = shards > 1 && self.ends_with_key(f, table)?;
                self.of_shards((shards, has_key), || self.table_of(f, table, alias.clone()), alias.clone())
            }
            name if KNOWN.contains(&name) => Err(Error::unsupported(format!("table function {name}"))),
            name => {
                if let Some(view) = self.view_with_parameters(f, alias)? {
                    return Ok(view);
                }
                let text = format!("Unknown table function {name}{}", hint(name, KNOWN.iter().chain(HERE).copied()));
                Err(Error::new(Code::UnknownFunction, text))
            }
        }
    }

    /// `dictionary('name')`. Stored texts may name any table there.
    fn dictionary_table(
        &self,
        f: &ast::FunctionCall,
        name: &ast::TableName,
        alias: Option<String>,
    ) -> Result<(Plan, Source)> {
        let database = name.database.as_ref().map_or(&*self.env.database, |d| d.value.as_str());
        let table = self.env.shared.catalog.table(database, &name.name.value);
        let missing = || Error::new(Code::BadArguments, format!("Dictionary (`{}`) not found", name.name.value));
        if table.as_ref().is_some_and(|t| t.engine != Engine::Dictionary) && !f.form.is_stored() {
            return Err(missing());
        }
        let is_unknown = |e: &Error| table.is_none() && matches!(e.code, Code::UnknownTable | Code::UnknownDatabase);
        self.named_table(name, alias).map_err(|e| if is_unknown(&e) { missing() } else { e })
    }

    /// `viewIfPermitted(query ELSE function(…))`: the function's rows are for who may not read those of the query.
    fn view_if_permitted(&self, f: &ast::FunctionCall, alias: Option<String>) -> Result<(Plan, Source)> {
        let kinds: Vec<&ExprKind> = f.args.iter().map(|e| &e.kind).collect();
        let [ExprKind::Subquery(query), ExprKind::Function(other)] = kinds.as_slice() else {
            return Err(arguments(f, "a query, and a table function behind ELSE"));
        };
        let other = self.table_function(other, alias.clone())?;
        let bound = match self.indirectly(|| self.query(query, &Rc::default())) {
            Err(e) if e.code == Code::AccessDenied => return Ok(other),
            bound => bound?,
        };
        let wanted = other.1.columns.iter().filter(|c| c.asterisk).map(|c| (&*c.name, &c.ty));
        if !wanted.eq(bound.columns.iter().map(|o| (o.name.as_str(), &o.ty))) {
            let text = "Table function 'viewIfPermitted' requires a query with the columns of the function behind ELSE";
            return Err(Error::new(Code::BadArguments, text));
        }
        Ok(super::from::subquery_source(bound, alias))
    }

    /// The names of a table function's columns.
    pub(crate) fn names_in(&self, f: &ast::FunctionCall) -> Result<Vec<String>> {
        Ok(self.table_function(f, None)?.1.columns.iter().filter(|c| c.asterisk).map(|c| c.name.to_string()).collect())
    }

    /// The columns of `null('…')`; none where it does not tell them.
    pub(crate) fn structure_of_null(&self, f: &ast::FunctionCall) -> Result<Option<Vec<(String, Type)>>> {
        let structure = match f.args.as_slice() {
            [] => None,
            [structure] => Some(self.text(f, structure)?).filter(|text| text != "auto"),
            _ => return Err(arguments(f, "'structure'")),
        };
        structure.map(|text| crate::ddl::create::structure_of_rows(self.env, &text)).transpose()
    }

    fn data(&self, f: &ast::FunctionCall) -> Result<Data> {
        let (name, structure, data) = match f.args.as_slice() {
            [data] => (None, None, data),
            [name, data] => (Some(name), None, data),
            [name, structure, data] => (Some(name), Some(self.text(f, structure)?).filter(|s| s != "auto"), data),
            _ => return Err(arguments(f, "from 1 to 3 arguments: [format, [structure]], data")),
        };
        // The format is found only together with the structure.
        let name = name.map(|e| self.text(f, e)).transpose()?.filter(|name| name != "auto" || structure.is_some());
        let Some(Value::Bytes(data)) = self.constant(data)?.as_literal().cloned() else {
            return Err(Error::new(Code::BadArguments, "The data of table function format must be a text"));
        };
        let settings = Rc::clone(&self.settings.borrow());
        let is_stored = f.form.is_stored();
        let context = SystemContext { is_stored, ..self.env.system_context(&settings) };
        let system = &self.env.shared.system;
        let (name, shown) = match name {
            Some(name) => (name, None),
            None => system.detect(&data, &context).map(|found| (found.format.to_string(), found.columns))?,
        };
        self.env.counters.used.note(Used::Format, &name);
        let (columns, defaults) = self.told_columns(structure.as_deref())?;
        let columns = columns.or(shown).map_or_else(|| system.describe(&name, &data, &context), Ok)?;
        Ok(Data { name, data, structure, columns, defaults, is_stored })
    }

    fn rows_of_data(&self, data: Data, alias: Option<String>) -> Result<(Plan, Source)> {
        let Data { name, data, structure, columns: wanted, defaults, is_stored } = data;
        let (settings, system) = (self.settings(), &self.env.shared.system);
        let context = SystemContext { is_stored, ..self.env.system_context(&settings) };
        let described = structure.filter(|_| name.eq_ignore_ascii_case("Values") && defaults.is_empty());
        let mut held = self.env.memory.reserve(0)?;
        let read = if self.fills(&name, &defaults)? {
            let given = system.given(&name, (&*data, &wanted), &context, &mut held)?;
            crate::insert::with_defaults(self.env, &given, &wanted, &defaults)
        } else {
            system.read(&name, (&*data, &wanted), &context, &mut held)
        };
        match (read, described) {
            (Err(e), Some(structure)) if e.code == Code::CannotParseText => self.computed(&structure, &data, alias),
            (block, _) => {
                let mut block = block?;
                crate::exec::file_rows::as_wanted(self.env, &mut block, &wanted)?;
                held.resize(block.bytes())?;
                self.env.hold(held);
                self.written_source(&block, alias)
            }
        }
    }

    /// Rows of expressions, which the reader of data leaves.
    fn computed(&self, structure: &str, rows: &[u8], alias: Option<String>) -> Result<(Plan, Source)> {
        let rows = rows.trim_ascii().strip_suffix(b";").unwrap_or(rows.trim_ascii());
        let call = [&b"values("[..], olly_types::text::quote(structure).as_bytes(), b", ", rows, b")"].concat();
        let parsed = crate::sql::parse_expression(&call, Default::default())
            .map_err(|e| Error::new(Code::SyntaxError, e.to_string()))?;
        match parsed.kind {
            ExprKind::Function(f) => self.values(&f.args, alias, Written::InFormat),
            _ => Err(Error::new(Code::CannotParseText, "Cannot parse the rows of Values")),
        }
    }

    // ---- arguments ----

    pub(super) fn constant(&self, e: &ast::Expr) -> Result<Expr> {
        let bound = self.expr(e, &mut Scope::new(Rc::default()))?;
        if bound.as_literal().is_some() {
            return Ok(bound);
        }
        if !bound.columns().is_empty() {
            let text = format!("An argument of a table function is not a constant: {}", crate::sql::column_name(e));
            return Err(Error::new(Code::BadArguments, text));
        }
        // Not a constant to the binder (rand(), generateUUIDv4(), …): evaluated once.
        let array = match eval(&bound, &[], 1, &self.env.context)? {
            Column::Array(a) | Column::Const(a) => a,
            Column::Lambda(_) => return Err(Error::new(Code::BadArguments, "a lambda is no value")),
        };
        let value = || Ok(Expr::literal(metered::only_value(&array, &bound.ty, &self.env.context)?, bound.ty.clone()));
        // A text is shared, and as the data of `format` it is in no plan.
        if bound.ty == Type::String { value() } else { self.work.of_expression(self.env, value) }
    }

    /// An argument that is a text, where it may be something else.
    fn constant_text(&self, e: &ast::Expr) -> Option<String> {
        let bound = self.constant(e).ok().filter(|bound| *bound.ty.base() == Type::String)?;
        Some(String::from_utf8_lossy(bound.as_literal()?.as_bytes()?).into_owned())
    }

    /// A number of rows, or where they begin.
    fn count(&self, f: &ast::FunctionCall, e: &ast::Expr) -> Result<u64> {
        let bound = self.constant(e)?;
        let number = match bound.as_literal() {
            Some(Value::Float(n)) if n.fract() == 0.0 && (0.0..18_446_744_073_709_551_616.0).contains(n) => {
                return Ok(*n as u64);
            }
            // Its digits without the point are another number.
            Some(_) if bound.ty.base().scale().is_some_and(|scale| scale > 0) => None,
            Some(value) => value.as_i128().and_then(|n| u64::try_from(n).ok()),
            None => None,
        };
        let wants_literal = matches!(f.name.as_str(), "zeros" | "zeros_mt" | "generateRandom");
        let code = if wants_literal { Code::BadArguments } else { Code::IllegalTypeOfArgument };
        match (number, bound.as_literal()) {
            (Some(n), _) => Ok(n),
            (None, Some(Value::Float(n))) => {
                let text = format!("The value {n} is not representable as UInt64");
                Err(Error::new(code, text))
            }
            _ => {
                let text = format!("Arguments of table function {} must be constant non-negative numbers", f.name);
                Err(Error::new(code, text))
            }
        }
    }

    /// A name, written as one or as a text. One that the query has given to a text stands for that.
    pub(crate) fn text(&self, f: &ast::FunctionCall, e: &ast::Expr) -> Result<String> {
        if let ExprKind::Identifier(parts) = &e.kind {
            let names: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
            let is_text = |value: &Expr| matches!(value.as_literal(), Some(Value::Bytes(_)));
            if !self.name_around(&names).is_some_and(|(value, known)| known == names.len() && is_text(&value)) {
                return Ok(names.join("."));
            }
        }
        match self.constant(e)?.as_literal() {
            Some(Value::Bytes(text)) => Ok(String::from_utf8_lossy(text).into_owned()),
            _ => Err(Error::new(Code::BadArguments, format!("Arguments of table function {} must be texts", f.name))),
        }
    }

    // ---- numbers ----

    /// `primes()`, `primes(n)`, `primes(offset, n)`, `primes(offset, n, step)`.
    pub(super) fn primes(
        &self,
        counts: &[u64],
        alias: Option<String>,
        name: Option<(Arc<str>, Arc<str>)>,
    ) -> Result<(Plan, Source)> {
        let all = "SELECT number AS prime FROM system.numbers WHERE isPrime(number)";
        let query = match counts {
            [n] => format!("{all} LIMIT {n}"),
            [offset, n] => format!("{all} LIMIT {offset}, {n}"),
            [_, _, 0] => {
                let text = "Table function primes requires step to be a positive number";
                return Err(Error::new(Code::BadArguments, text));
            }
            [offset, n, step] => {
                let most = n.saturating_mul(*step);
                format!("SELECT prime FROM ({all} LIMIT {offset}, {most}) WHERE rowNumberInAllBlocks() % {step} = 0")
            }
            _ => all.to_string(),
        };
        let bound = self.query(&super::view_query(&query)?, &Rc::default())?;
        let (plan, mut source) = super::from::subquery_source(bound, alias);
        source.name = name;
        Ok((plan, source))
    }

    /// `numbers()`, `numbers(n)`, `numbers(start, n)`, `numbers(start, n, step)`.
    fn numbers_function(&self, f: &ast::FunctionCall, alias: Option<String>) -> Result<(Plan, Source)> {
        let (start, count, step) = match f.args.as_slice() {
            [] => (0, None, 1),
            [n] => (0, Some(self.count(f, n)?), 1),
            [start, n] => (self.count(f, start)?, Some(self.count(f, n)?), 1),
            [start, n, step] => {
                let (start, n, step) = (self.count(f, start)?, self.count(f, n)?, self.count(f, step)?);
                (start, Some(if step == 0 { 0 } else { n.div_ceil(step) }), step)
            }
            _ => return Err(arguments(f, "'length' or 'offset, length'")),
        };
        if step == 0 {
            let text = format!("Table function {} requires step to be a positive number", f.name);
            return Err(Error::new(Code::BadArguments, text));
        }
        Ok(self.numbers("number", Series { start, step, count }, alias, None))
    }

    /// `generate_series(first, last[, step])`, both ends included.
    fn series(&self, f: &ast::FunctionCall, alias: Option<String>) -> Result<(Plan, Source)> {
        let (first, last, (step, down)) = match f.args.as_slice() {
            [first, last] => (self.count(f, first)?, self.count(f, last)?, (1, false)),
            [first, last, step] => (self.count(f, first)?, self.count(f, last)?, self.step_of_series(f, step)?),
            _ => return Err(arguments(f, "'length' or 'offset, length'")),
        };
        if step == 0 {
            let text = format!("Table function '{}' requires step to be a non-zero number", f.name);
            return Err(Error::new(Code::BadArguments, text));
        }
        let way = if down { first.checked_sub(last) } else { last.checked_sub(first) };
        let count = way.map_or(0, |n| (n / step).saturating_add(1));
        // Sums wrap around.
        let step = if down { step.wrapping_neg() } else { step };
        Ok(self.numbers("generate_series", Series { start: first, step, count: Some(count) }, alias, None))
    }

    /// The length of a step, and whether it goes down.
    fn step_of_series(&self, f: &ast::FunctionCall, e: &ast::Expr) -> Result<(u64, bool)> {
        match self.constant(e)?.as_literal() {
            Some(Value::Int(n)) if *n < 0 => Ok((n.unsigned_abs(), true)),
            Some(Value::Float(n)) if n.fract() == 0.0 && (i64::MIN as f64..0.0).contains(n) => {
                Ok((n.abs() as u64, true))
            }
            _ => Ok((self.count(f, e)?, false)),
        }
    }

    pub(super) fn zeros(
        &self,
        count: Option<u64>,
        alias: Option<String>,
        name: Option<(Arc<str>, Arc<str>)>,
    ) -> (Plan, Source) {
        let (input, mut source) = self.numbers("zero", Series { count, ..Series::ALL }, alias, name);
        let id = self.fresh();
        source.columns =
            vec![SourceColumn { name: "zero".into(), ty: Type::UInt8, target: Target::Column(id), asterisk: true }];
        let exprs = vec![(Col { id, ty: Type::UInt8 }, Expr::literal(Value::UInt(0), Type::UInt8))];
        (Plan::Project { input: input.into(), exprs }, source)
    }

    // ---- rows in the query ----

    /// `values('a UInt8, b String', (1, 'x'), …)`, or without the structure.
    fn values(&self, args: &[ast::Expr], alias: Option<String>, written: Written) -> Result<(Plan, Source)> {
        let structure = match args {
            // To ClickHouse a text that is computed here is a row.
            [
                first @ ast::Expr { kind: ExprKind::Literal(Literal::String(_)) | ExprKind::Identifier(_), .. },
                _,
                ..,
            ] => self.constant_text(first).and_then(|text| crate::ddl::create::structure_of_rows(self.env, &text).ok()),
            _ => None,
        };
        let rows = args.get(usize::from(structure.is_some())..).unwrap_or_default();
        self.rows_of_values(structure, rows, alias, written)
    }

    fn rows_of_values(
        &self,
        structure: Option<Vec<(String, Type)>>,
        rows: &[ast::Expr],
        alias: Option<String>,
        written: Written,
    ) -> Result<(Plan, Source)> {
        if rows.is_empty() {
            let text = "Table function 'values' requires at least 1 argument.";
            return Err(Error::new(Code::TooFewArgumentsForFunction, text));
        }
        let whole = structure.as_ref().is_some_and(|columns| columns.len() == 1);
        // Column by column.
        let mut given: Vec<Vec<Expr>> = Vec::new();
        for (i, row) in rows.iter().enumerate() {
            self.env.cancel.check()?;
            let row = self.constant(row)?;
            let values = match (row.as_literal(), &row.ty) {
                (Some(Value::Tuple(values)), Type::Tuple(types)) if !whole => {
                    values.iter().zip(types.iter()).map(|(v, (_, t))| Expr::literal(v.clone(), t.clone())).collect()
                }
                _ => vec![row],
            };
            if i == 0 {
                given.resize_with(values.len(), Vec::new);
            }
            if values.len() != structure.as_ref().map_or(given.len(), Vec::len) {
                let (code, text) = match &structure {
                    Some(_) => (Code::BadArguments, "Values size should match with the number of columns"),
                    None => (
                        Code::CannotExtractTableStructure,
                        "Cannot determine a common structure for values function arguments: the amount of columns is different for different arguments",
                    ),
                };
                return Err(Error::new(code, text));
            }
            given.iter_mut().zip(values).for_each(|(column, value)| column.push(value));
        }
        let columns: Vec<(String, Type)> = match structure {
            Some(columns) => columns,
            None => {
                let types = given.iter().map(|c| common_type(&c.iter().map(|e| e.ty.clone()).collect::<Vec<_>>()));
                types.enumerate().map(|(i, ty)| Ok((format!("c{}", i + 1), ty?))).collect::<Result<_>>()?
            }
        };
        let mut block = Block { columns: Vec::with_capacity(columns.len()), rows: rows.len() };
        let meters = meter::enter(&self.env.context);
        for ((name, ty), column) in columns.into_iter().zip(given) {
            // A short text becomes a FixedString of its whole width.
            let value = |e| meter::room(0).and_then(|()| self.value_of(e, &ty, written));
            let values = column.into_iter().map(value).collect::<Result<Vec<_>>>()?;
            let array = metered::array_of(&values, &ty)?;
            block.columns.push((name, ty, array));
        }
        drop(meters);
        self.env.hold(self.env.memory.reserve(block.bytes())?);
        self.written_source(&block, alias)
    }
}

pub(super) fn arguments(f: &ast::FunctionCall, wanted: &str) -> Error {
    let text = format!("Table function '{}' requires {wanted}", f.name);
    Error::new(Code::NumberOfArgumentsDoesNotMatch, text)
}
