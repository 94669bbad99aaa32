//! groupFormat: groupConcat of rows in an output format.

use super::{Binder, call_named};
use crate::expr::Expr;
use crate::func::format_row::AS_RESULT;
use olly_types::{Code, Error, Result, Type, Value};

/// Suffixes that leave a function's own arguments as they are.
const PLAIN: [&str; 4] = ["If", "OrNull", "OrDefault", "Distinct"];

impl Binder<'_> {
    /// The name under which groupFormat is computed, with its parameters and arguments made what that one takes; None for any
    /// other aggregate, and where other suffixes stand behind it.
    ///
    /// # Errors
    /// 42 where it has not its one parameter, and those of formatRow.
    pub(super) fn joined_texts(
        &self,
        name: &str,
        parameters: &mut Vec<Value>,
        args: &mut Vec<Expr>,
    ) -> Result<Option<String>> {
        let Some(suffixes) = name.strip_prefix("groupFormat") else { return Ok(None) };
        let mut rest = suffixes;
        while let Some(shorter) = PLAIN.iter().find_map(|suffix| rest.strip_suffix(suffix)) {
            rest = shorter;
        }
        if !rest.is_empty() {
            return Ok(None);
        }
        let own = args.len().saturating_sub(usize::from(suffixes.contains("If")));
        let [Value::Bytes(format)] = parameters.as_slice() else {
            let text = "Aggregate function groupFormat requires exactly one parameter: format name";
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        };
        let context = &self.env.context;
        let values: Vec<Expr> = args.drain(..own).collect();
        let format = String::from_utf8_lossy(format).into_owned();
        let (mut text, between) = self.formatted(&AS_RESULT, &format, &[], &values, true)?;
        let between = between.ok_or_else(|| Error::unsupported(format!("groupFormat with the format {format}")))?;
        // Rows with a NULL are left out.
        for value in values.into_iter().filter(|v| v.ty.is_nullable()) {
            let null = Expr::literal(Value::Null, Type::nullable(Type::Nothing));
            text = call_named("if", vec![call_named("isNull", vec![value], context)?, null, text], context)?;
        }
        args.insert(0, text);
        *parameters = vec![Value::bytes(between)];
        Ok(Some(format!("groupConcat{suffixes}")))
    }
}
