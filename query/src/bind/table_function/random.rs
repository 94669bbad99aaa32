//! `generateRandom('a UInt8, …'[, seed[, longest text[, longest array]]])`: rows without end.

use super::arguments;
use crate::bind::{Binder, Source, SourceColumn, Target};
use crate::exec::random_rows::{RandomColumn, RandomRows};
use crate::exec::random_values::Longest;
use crate::expr::Expr;
use crate::insert::nested_of_name;
use crate::plan::{Bound, Col, ColId, Plan};
use crate::sql::ast::{self, ExprKind, Literal};
use olly_types::hash::content_hash;
use olly_types::{Code, Error, Result};

/// ClickHouse's limit of both lengths.
const LONGEST: u64 = 1 << 30;

impl Binder<'_> {
    pub(super) fn random(&self, f: &ast::FunctionCall, alias: Option<String>) -> Result<(Plan, Source)> {
        let (structure, numbers) = match f.args.as_slice() {
            [structure, numbers @ ..] if numbers.len() < 4 && self.constant_text(structure).is_some() => {
                (self.text(f, structure)?, numbers)
            }
            numbers if numbers.len() < 4 => {
                let seed = numbers.first().map_or(Ok(self.env.context.seed), |e| self.count(f, e))?;
                // ClickHouse draws other columns by it.
                if !numbers.is_empty() && !f.form.is_stored() {
                    return Err(Error::unsupported("generateRandom with a seed and no structure"));
                }
                (any_structure(seed), numbers)
            }
            _ => return Err(arguments(f, "at most a structure, a seed, the longest text and the longest array")),
        };
        let number = |i: usize, default: u64| match numbers.get(i) {
            Some(ast::Expr { kind: ExprKind::Literal(Literal::Null), .. }) | None => Ok(default),
            Some(e) => self.count(f, e),
        };
        let length = |i: usize, what: &str, code: Code| match number(i, 10)? {
            n if n > LONGEST => {
                Err(Error::new(code, format!("Too large {what} size in GenerateRandom: {n}, maximum: {LONGEST}")))
            }
            n => Ok(n),
        };
        // As in ClickHouse only equal calls of a statement have the same rows.
        let seed = number(0, self.env.context.seed ^ content_hash(structure.as_bytes()) as u64)?;
        let array = length(2, "array", Code::TooLargeArraySize)?;
        let longest = Longest { text: length(1, "string", Code::TooLargeStringSize)?, array };
        let (mut columns, mut named) = (Vec::new(), Vec::new());
        for (name, ty) in crate::ddl::create::structure_of_rows(self.env, &structure)? {
            let (id, nested) = (self.fresh(), nested_of_name(&name, &ty).map(Into::into));
            columns.push(RandomColumn { column: Col { id, ty: ty.clone() }, nested });
            named.push(SourceColumn { name: name.into(), ty, target: Target::Column(id), asterisk: true });
        }
        let rows = RandomRows { columns, seed, longest, limit: None };
        Ok((Plan::Random { rows, settings: self.settings() }, Source::new(alias, None, named)))
    }
}

/// Fits random rows to the query that has them in its FROM, as ClickHouse does, whose values depend on that: columns are drawn in
/// the order in which the `list` and then the other clauses name them, and no more rows at once than the `limit` takes.
pub(in crate::bind) fn fit_to_reader(mut plan: &mut Plan, list: &[(Col, Expr)], mut limit: Option<usize>) {
    // Every query comes here, so expressions are looked into only when random rows are found.
    let mut readers: Vec<&Expr> = Vec::new();
    loop {
        match plan {
            Plan::Filter { input, predicate } => {
                limit = limit.filter(|_| predicate.as_literal().is_some());
                readers.push(predicate);
                plan = input;
            }
            Plan::ArrayJoin { input, arrays: exprs, .. } | Plan::Extend { input, exprs } => {
                readers.extend(exprs.iter().map(|(_, e)| e));
                (plan, limit) = (input, None);
            }
            Plan::Random { rows, .. } => {
                let mut read: Vec<ColId> = Vec::new();
                for e in list.iter().map(|(_, e)| e).chain(readers) {
                    e.visit(&mut |part| read.extend(part.as_column()));
                }
                let place = |c: &RandomColumn| read.iter().position(|id| *id == c.column.id).unwrap_or(usize::MAX);
                rows.columns.sort_by_cached_key(place);
                rows.limit = limit.map(|rows| rows as u64);
                return;
            }
            _ => return,
        }
    }
}

/// Takes the list off the `SELECT *` that a table of engine GenerateRandom stands for: the query that names the table is the reader.
pub(in crate::bind) fn drop_list(bound: &mut Bound) {
    let Plan::Project { input, exprs } = &bound.plan else { return };
    let drawn = |id: ColId| exprs.iter().find(|(c, _)| c.id == id)?.1.as_column();
    let ids: Option<Vec<ColId>> = bound.columns.iter().map(|c| drawn(c.id)).collect();
    if let Some(ids) = ids.filter(|_| input.is_random()) {
        bound.columns.iter_mut().zip(ids).for_each(|(c, id)| c.id = id);
        bound.plan = Plan::clone(input);
    }
}

/// Up to five columns of types that a seed chooses.
fn any_structure(seed: u64) -> String {
    const TYPES: [&str; 10] =
        ["UInt8", "Int64", "Float64", "String", "Date", "DateTime", "UUID", "IPv4", "Array(UInt16)", "Nullable(Int32)"];
    let of = |i: u64| {
        let place = seed.rotate_left(7 * i as u32) % TYPES.len() as u64;
        TYPES.get(place as usize).copied().unwrap_or("UInt8")
    };
    (1..=1 + seed % 5).map(|i| format!("c{i} {}", of(i))).collect::<Vec<_>>().join(", ")
}
