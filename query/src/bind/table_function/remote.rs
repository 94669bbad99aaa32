//! The arguments of `remote`, `cluster` and `clusterAllReplicas`.

use super::names::{HERE, KNOWN, OWN_ORIGIN};
use super::{CLUSTER, arguments};
use crate::bind::{Binder, Source, shards};
use crate::plan::Plan;
use crate::sql::ast::{self, ExprKind, TableName};
use olly_types::{Code, Error, Result};

impl Binder<'_> {
    /// What follows in `remote`, `cluster` and `clusterAllReplicas` what must mean this server, and how many shards that is.
    pub(crate) fn behind_address<'f>(&self, f: &'f ast::FunctionCall) -> Result<(usize, &'f [ast::Expr])> {
        if f.name == "remote" {
            let Some((address, table)) = f.args.split_first() else {
                return Err(arguments(f, "an address and a table"));
            };
            let address = self.text(f, address)?;
            return Ok((shards::addresses(&address, self.env.port)?, table));
        }
        let (cluster, table) = match f.args.split_first() {
            Some((cluster, table)) => (self.text(f, cluster)?, table),
            None => (CLUSTER.to_string(), &[][..]),
        };
        match shards::of_cluster(&cluster) {
            Some(count) => Ok((count, table)),
            None => Err(Error::new(Code::ClusterDoesNotExist, format!("Requested cluster '{cluster}' not found"))),
        }
    }

    /// The table function that an argument is. Another call gives a name: `currentDatabase()`.
    pub(super) fn function_in<'e>(&self, f: &ast::FunctionCall, e: &'e ast::Expr) -> Option<&'e ast::FunctionCall> {
        let ExprKind::Function(call) = &e.kind else { return None };
        let is_known = HERE.iter().chain(KNOWN).any(|name| name.eq_ignore_ascii_case(&call.name));
        (is_known || self.text(f, e).is_err()).then_some(&**call)
    }

    /// Whether a function hands on the `_table` and `_database` of what it reads.
    pub(crate) fn hands_origin_on(&self, f: &ast::FunctionCall) -> bool {
        if !shards::is_remote(f) {
            return f.name == "merge";
        }
        let Ok((_, [first, rest @ ..])) = self.behind_address(f) else { return true };
        match self.function_in(f, first) {
            Some(inner) => OWN_ORIGIN.contains(&inner.name.as_str()) || self.hands_origin_on(inner),
            None => self.name_of(f, first, rest).is_ok_and(|name| {
                name.database.is_some_and(|d| !crate::bind::information_schema::is_standard(&d.value))
            }),
        }
    }

    /// The table by name that such a function writes to.
    pub(crate) fn written_by(&self, f: &ast::FunctionCall) -> Result<TableName> {
        match self.behind_address(f)? {
            (1, [first, rest @ ..]) if self.function_in(f, first).is_none() => self.name_of(f, first, rest),
            (2.., _) => Err(Error::unsupported("INSERT into several shards")),
            _ => Err(Error::unsupported(format!("INSERT INTO FUNCTION {} of a table function", f.name))),
        }
    }

    /// `db.table`, or `db, table`.
    pub(super) fn name_of(&self, f: &ast::FunctionCall, first: &ast::Expr, rest: &[ast::Expr]) -> Result<TableName> {
        let first = self.text(f, first)?;
        let (database, table) = match first.split_once('.') {
            Some((database, table)) => (database.to_string(), table.to_string()),
            None => match rest.first() {
                Some(table) if first.is_empty() => (self.env.database.to_string(), self.text(f, table)?),
                Some(table) => (first, self.text(f, table)?),
                None => (self.env.database.to_string(), first),
            },
        };
        Ok(TableName { database: Some(ast::Ident::new(database)), name: ast::Ident::new(table) })
    }

    /// Whether the last of these arguments, which follow the address, is a sharding key: no part of the table's name, nor a text.
    pub(super) fn ends_with_key(&self, f: &ast::FunctionCall, args: &[ast::Expr]) -> Result<bool> {
        let [first, rest @ ..] = args else { return Ok(false) };
        let is_whole = self.function_in(f, first).is_some() || self.text(f, first)?.contains('.');
        let last = rest.get(usize::from(!is_whole)..).and_then(<[_]>::last);
        Ok(last.is_some_and(|e| !matches!(e.kind, ExprKind::Literal(ast::Literal::String(_)))))
    }

    /// The table that `remote` and `cluster` name: `db.table`, `db, table`, or a function.
    pub(super) fn table_of(
        &self,
        f: &ast::FunctionCall,
        args: &[ast::Expr],
        alias: Option<String>,
    ) -> Result<(Plan, Source)> {
        let (plan, mut source) = match args {
            // Behind the table a user, a password and a sharding key may follow: whoever asks this node is known.
            [first, rest @ ..] => match self.function_in(f, first) {
                Some(table) => {
                    let (plan, source) = self.table_function(table, alias)?;
                    self.sampled_call(table, plan, source)?
                }
                None => {
                    let name = self.name_of(f, first, rest)?;
                    // By the table's own name: above it has none.
                    let (plan, source) = self.named_table(&name, alias)?;
                    let (plan, source) = self.sampled(plan, source)?;
                    self.filtered(plan, source)?
                }
            },
            [] => {
                let (plan, source) = self.named_table(&one(), alias)?;
                self.sampled(plan, source)?
            }
        };
        // Only an alias names it.
        source.name = None;
        Ok((plan, source))
    }
}

/// `system.one`
fn one() -> TableName {
    TableName { database: Some(ast::Ident::new("system")), name: ast::Ident::new("one") }
}
