//! Calls that are answered while they are bound, from the query's settings and from what another server sent with its query.

use super::{Binder, Scope};
use crate::expr::Expr;
use crate::func::format_row;
use crate::sql::ast;
use crate::sql::name::column_name;
use olly_types::value::value_at;
use olly_types::{Code, Error, Result, Type, Value};

impl Binder<'_> {
    /// A setting's value in force.
    fn setting(&self, name: &str) -> Result<Expr> {
        let (value, ty) = self.settings().typed(name)?;
        let threads = self.env.shared.facts.threads as u64;
        Ok(match value {
            Value::UInt(0) if name == "max_threads" => Expr::literal(Value::UInt(threads), Type::UInt64),
            value => Expr::literal(value, ty),
        })
    }

    /// `getSetting('name')`, `shardNum()`, `shardCount()`, `__getScalar('name')`; `name`: the function's, in lower case.
    pub(super) fn fact<'q>(&self, name: &str, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        let wanted = usize::from(!name.starts_with("shard"));
        if f.args.len() != wanted {
            let (name, passed) = (&f.name, f.args.len());
            let text =
                format!("Number of arguments for function {name} doesn't match: passed {passed}, should be {wanted}");
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        // A query that no server has split has the shard 0 of 0.
        let none = || Expr::literal(Value::UInt(0), Type::UInt32);
        match (name, f.args.first()) {
            ("shardnum" | "shardcount", _) => {
                let name = if name == "shardnum" { super::shards::NUMBER } else { super::shards::COUNT };
                let is_it = |c: &super::SourceColumn| *c.name == *name && !c.asterisk;
                match s.sources.first().and_then(|table| table.columns.iter().position(is_it)) {
                    Some(column) => self.source_column(s, 0, column),
                    None => Ok(self.scalar(name)?.unwrap_or_else(none)),
                }
            }
            (_, Some(argument)) => {
                let argument = self.expr(argument, s)?;
                let Some(Value::Bytes(key)) = argument.as_literal() else {
                    let text = format!("The argument of function {} should be a constant string with a name", f.name);
                    return Err(Error::new(Code::IllegalTypeOfArgument, text));
                };
                let key = String::from_utf8_lossy(key);
                if name == "getsetting" {
                    return self.setting(&key);
                }
                let found = self.scalar(&key)?;
                found.ok_or_else(|| Error::new(Code::BadArguments, format!("Scalar `{key}` doesn't exist")))
            }
            (_, None) => Err(Error::new(Code::LogicalError, "a function without its argument")),
        }
    }

    /// `getSettingOrDefault('name', x)`, `hasColumnInTable('database', 'table', 'column')`, `tcpPort()`, and `formatRow` with
    /// the names of its arguments.
    pub(super) fn told<'q>(&self, name: &str, f: &ast::FunctionCall, s: &mut Scope<'q>) -> Result<Expr> {
        let (mut args, mut names) = (Vec::new(), Vec::new());
        for a in &f.args {
            self.argument(a, s, &mut args)?;
            match s.matched.last().filter(|_| crate::sql::is_several(a)) {
                Some((_, matched)) => names.extend(matched.iter().cloned()),
                // As the column of a result is named: without a table's name that says nothing.
                None if a.alias.is_none() && matches!(a.kind, ast::ExprKind::Identifier(_)) => {
                    let (parameters, secrets) = (&self.parameters(), &super::secrets::Secrets::default());
                    let mut known = super::names::Names { scope: s, parameters, subqueries: 0, secrets };
                    names.push(crate::sql::column_name_with(a, &mut known));
                }
                None => names.push(a.alias.as_ref().map_or_else(|| column_name(a), |alias| alias.value.clone())),
            }
        }
        let text = |e: &Expr| match e.as_literal() {
            Some(Value::Bytes(text)) => Ok(String::from_utf8_lossy(text).into_owned()),
            _ => {
                let text = format!("The argument of function {} should be a constant string with a name", f.name);
                Err(Error::new(Code::IllegalTypeOfArgument, text))
            }
        };
        match (name, args.as_slice()) {
            ("getsettingordefault", [key, otherwise]) => match self.setting(&text(key)?) {
                Ok(value) => Ok(super::literal::beside(value, otherwise)),
                Err(e) if e.code == Code::UnknownSetting => {
                    Ok(super::literal::beside(super::literal::by_value(otherwise)?, otherwise))
                }
                Err(e) => Err(e),
            },
            ("hascolumnintable", [database, table, column]) => {
                let (database, table, column) = (text(database)?, text(table)?, text(column)?);
                let table = ast::TableName { database: Some(ast::Ident::new(database)), name: ast::Ident::new(table) };
                let (_, source) = self.named_table(&table, None)?;
                let has = source.columns.iter().any(|c| *c.name == *column);
                Ok(Expr::literal(Value::UInt(u64::from(has)), Type::UInt8))
            }
            ("file", args) => self.content(f, args),
            ("tcpport", []) if self.env.port > 0 => Ok(Expr::literal(Value::UInt(self.env.port.into()), Type::UInt16)),
            ("tcpport", []) => {
                Err(Error::unsupported("tcpPort() where the server has no port for ClickHouse's protocol"))
            }
            ("formatrow" | "formatrownonewline", [format, values @ ..]) => {
                let context = &self.env.context;
                let known = ["formatRow", "formatRowNoNewline"].contains(&f.name.as_str()) && !values.is_empty();
                if known && text(format).is_ok_and(|format| format_row::is_of_writers(&format)) {
                    let own = names.get(1..).unwrap_or_default();
                    let given = format_row::as_result(own, &self.settings(), f.name == "formatRow");
                    let mut all = args.clone();
                    all.splice(1..1, given.map(|(value, ty)| Expr::literal(value, ty)));
                    let function = crate::func::registry::find(format_row::AS_RESULT)
                        .ok_or_else(|| Error::new(Code::LogicalError, "internal function __formatResult is missing"))?;
                    return super::call(function, all, context);
                }
                let named = text(format).is_ok_and(|format| format.eq_ignore_ascii_case(format_row::NAMED));
                if !named || values.is_empty() {
                    return self.row_as_set(&f.name, args.clone());
                }
                let mut tuple = super::call_named("tuple", values.to_vec(), context)?;
                tuple.ty = format_row::with_names(&tuple.ty, names.into_iter().skip(1).collect());
                super::call_named(&f.name, vec![format.clone(), tuple], context)
            }
            (_, args) => {
                let text = format!("Number of arguments for function {} doesn't match: passed {}", f.name, args.len());
                Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text))
            }
        }
    }

    /// `formatRow` or `formatRowNoNewline`, by the settings of CSV and TSV in force.
    pub(super) fn row_as_set(&self, function: &str, mut args: Vec<Expr>) -> Result<Expr> {
        let context = &self.env.context;
        let usual = super::call_named(function, args.clone(), context)?;
        let format = args.first().and_then(Expr::as_literal);
        let Some(signs) = format_row::as_set(format, &self.settings(), function == "formatRow")? else {
            return Ok(usual);
        };
        args.splice(1..1, signs.map(|(value, ty)| Expr::literal(value, ty)));
        let as_set = crate::func::registry::find(format_row::AS_SET)
            .ok_or_else(|| Error::new(Code::LogicalError, "internal function __formatRow is missing"))?;
        super::call(as_set, args, context)
    }

    /// A value that came with the query.
    fn scalar(&self, name: &str) -> Result<Option<Expr>> {
        let found = self.env.scalars.iter().find(|(n, _)| n == name);
        let column = found.and_then(|(_, block)| block.columns.first().filter(|_| block.rows == 1));
        column.map(|(_, ty, array)| Ok(Expr::literal(value_at(array, 0, ty)?, ty.clone()))).transpose()
    }
}
