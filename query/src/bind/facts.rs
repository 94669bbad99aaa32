//! Calls that are answered while they are bound, from the query's settings and from what another server sent with its query.

use super::constant_null::{is_untyped_null, null};
use super::literal::{beside, by_value};
use super::{Binder, Scope};
use crate::expr::Expr;
use crate::expr::metered::value_at;
use crate::func::{Function, format_row};
use crate::sql::ast;
use crate::sql::name::column_name;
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
                if name == "getsetting" && is_untyped_null(&argument) {
                    return Ok(null());
                }
                let Some(Value::Bytes(key)) = argument.as_literal() else {
                    let text = format!("The argument of function {} should be a constant string with a name", f.name);
                    return Err(Error::new(Code::IllegalTypeOfArgument, text));
                };
                let key = String::from_utf8_lossy(key);
                if name == "getsetting" {
                    return Ok(beside(self.setting(&key)?, &argument));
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
                    let parameters = &self.parameters();
                    let mut known = super::names::Names { scope: s, parameters, subqueries: 0 };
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
            ("getsettingordefault", [_, _]) | ("hascolumnintable", [_, _, _]) if args.iter().any(is_untyped_null) => {
                Ok(null())
            }
            ("getsettingordefault", [key, otherwise]) => {
                let value = match self.setting(&text(key)?) {
                    Err(e) if e.code == Code::UnknownSetting => by_value(otherwise)?,
                    found => found?,
                };
                Ok(args.iter().fold(value, beside))
            }
            ("hascolumnintable", [database, table, column]) => {
                let (database, table, column) = (text(database)?, text(table)?, text(column)?);
                let table = ast::TableName { database: Some(ast::Ident::new(database)), name: ast::Ident::new(table) };
                let (_, source) = self.named_table(&table, None)?;
                let has = source.columns.iter().any(|c| *c.name == *column);
                Ok(args.iter().fold(Expr::literal(Value::UInt(u64::from(has)), Type::UInt8), beside))
            }
            ("file", args) => self.content(f, args),
            ("tcpport", []) if self.env.port > 0 => Ok(Expr::literal(Value::UInt(self.env.port.into()), Type::UInt16)),
            ("tcpport", []) => {
                Err(Error::unsupported("tcpPort() where the server has no port for ClickHouse's protocol"))
            }
            ("formatrow" | "formatrownonewline", [format, values @ ..]) => {
                let known = ["formatRow", "formatRowNoNewline"].contains(&f.name.as_str()) && !values.is_empty();
                match text(format) {
                    Ok(format) if known => {
                        let names = names.get(1..).unwrap_or_default();
                        // Parameters of lambdas go by their names, and so does an ALIAS column: it is not its expression.
                        let by_name = values.iter().any(|value| value.reads_parameters(0))
                            || names.iter().any(|name| s.has_alias_column(name));
                        let function = if by_name { &format_row::AS_RESULT } else { &format_row::BY_ANY_NAMES };
                        Ok(self.formatted(function, &format, names, values, f.name == "formatRow")?.0)
                    }
                    // For its error.
                    _ => super::call_named(&f.name, args.clone(), &self.env.context),
                }
            }
            (_, args) => {
                let text = format!("Number of arguments for function {} doesn't match: passed {}", f.name, args.len());
                Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text))
            }
        }
    }

    /// Each row of the values in a format, by the settings in force, and what joins such texts to a result of several rows.
    /// `function`: `AS_RESULT` or its like. `names`: none for values that are numbered. `ended`: with the ends of their lines.
    pub(super) fn formatted(
        &self,
        function: &'static Function,
        format: &str,
        names: &[String],
        values: &[Expr],
        ended: bool,
    ) -> Result<(Expr, Option<&'static str>)> {
        let (settings, context) = (self.settings(), &self.env.context);
        let types = values.iter().map(|value| value.ty.without_inner_dictionaries());
        let header: Vec<(String, Type)> = (0..).map(|place| format_row::name_at(names, place)).zip(types).collect();
        // A format is refused also where no row comes.
        let writer = format_row::writer(format, &header, &settings, context)?;
        let constants = format_row::constants(format, names, &settings, ended).map(|(v, ty)| Expr::literal(v, ty));
        let args = constants.into_iter().chain(values.iter().cloned()).collect();
        Ok((super::call(function, args, context)?, writer.between()))
    }

    /// A value that came with the query.
    fn scalar(&self, name: &str) -> Result<Option<Expr>> {
        let found = self.env.scalars.iter().find(|(n, _)| n == name);
        let column = found.and_then(|(_, block)| block.columns.first().filter(|_| block.rows == 1));
        column.map(|(_, ty, array)| Ok(Expr::literal(value_at(array, 0, ty)?, ty.clone()))).transpose()
    }
}
