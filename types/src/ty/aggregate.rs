//! What an AggregateFunction type says of the function whose states are its values.

use super::Type;
use super::parse::Parser;
use crate::error::{Code, Error, Result};
use crate::text::{quote, write_float64};
use crate::value::Value;
use std::fmt;
use std::sync::Arc;

/// A function with its parameters and the types of its arguments.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct StateOf {
    /// With its combinators: `sumIf`.
    pub function: Arc<str>,
    /// Literals as ClickHouse writes them: `0.5`, `'a'`.
    parameters: Arc<[Arc<str>]>,
    pub arguments: Arc<[Type]>,
}

impl StateOf {
    pub fn new(function: &str, parameters: &[Value], arguments: &[Type]) -> StateOf {
        let parameters = parameters.iter().map(|v| literal(v).into()).collect();
        StateOf { function: function.into(), parameters, arguments: arguments.into() }
    }

    /// The parameters as values.
    ///
    /// # Errors
    /// 62 for a text that is no literal.
    pub fn parameters(&self) -> Result<Vec<Value>> {
        self.parameters.iter().map(|text| Parser::new(text).whole(|p| p.literal(0))).collect()
    }

    /// The function with its parameters, as SimpleAggregateFunction names it: `groupArrayArray(3)`.
    pub fn call(&self) -> Arc<str> {
        match &*self.parameters {
            [] => Arc::clone(&self.function),
            parameters => format!("{}({})", self.function, parameters.join(", ")).into(),
        }
    }

    /// The function of such a text, without arguments.
    ///
    /// # Errors
    /// 62 for any other text.
    pub fn of_call(text: &str) -> Result<StateOf> {
        Parser::new(text).whole(|p| {
            let function = p.word();
            Ok(StateOf::new(function, &p.parameters()?, &[]))
        })
    }

    /// ClickHouse's number of the layout that it keeps such a state in, where there was another one before. It stands before
    /// the function's name.
    fn version(&self) -> u8 {
        let maps = ["sumMap", "minMap", "maxMap"].iter().any(|name| self.function.starts_with(name));
        let arrays = !matches!(self.arguments.first(), Some(Type::Map(..)));
        u8::from(maps && arrays || self.function.contains("Deterministic"))
    }
}

impl fmt::Display for StateOf {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("AggregateFunction(")?;
        if self.version() > 0 {
            write!(f, "{}, ", self.version())?;
        }
        f.write_str(&self.call())?;
        for ty in self.arguments.iter() {
            f.write_str(", ")?;
            fmt::Display::fmt(ty, f)?;
        }
        f.write_str(")")
    }
}

fn literal(value: &Value) -> String {
    let list = |items: &[Value]| items.iter().map(literal).collect::<Vec<_>>().join(", ");
    match value {
        Value::Null => "NULL".to_string(),
        Value::UInt(n) => n.to_string(),
        Value::Int(n) => n.to_string(),
        Value::Decimal(n) => n.to_string(),
        Value::Float(f) => {
            let mut text = Vec::new();
            write_float64(*f, &mut text);
            let text = String::from_utf8_lossy(&text).into_owned();
            // A float that looks like an integer would be read as one.
            if text.bytes().all(|b| b.is_ascii_digit() || b == b'-') { text + "." } else { text }
        }
        Value::Bytes(b) => quote(&String::from_utf8_lossy(b)),
        Value::Array(items) => format!("[{}]", list(items)),
        Value::Tuple(items) => format!("({})", list(items)),
        Value::Map(pairs) => {
            let pair = |(k, v): &(Value, Value)| format!("{}:{}", literal(k), literal(v));
            format!("{{{}}}", pairs.iter().map(pair).collect::<Vec<_>>().join(","))
        }
    }
}

impl Parser<'_> {
    /// A number, a text, NULL, or an array, tuple or map of them: all that is written as a parameter.
    pub(super) fn literal(&mut self, depth: usize) -> Result<Value> {
        if self.eat('[') {
            return Ok(Value::Array(self.items(']', depth, |p| p.literal(depth + 1))?.into()));
        }
        if self.eat('(') {
            return Ok(Value::Tuple(self.items(')', depth, |p| p.literal(depth + 1))?.into()));
        }
        if self.eat('{') {
            let pairs = self.items('}', depth, |p| {
                let key = p.literal(depth + 1)?;
                p.want(':')?;
                Ok((key, p.literal(depth + 1)?))
            })?;
            return Ok(Value::Map(pairs.into()));
        }
        if self.next_is('\'') {
            return Ok(Value::bytes(self.string()?));
        }
        let text = self.number();
        match (text.parse::<u64>(), text.parse::<i64>(), text.parse::<f64>()) {
            (Ok(n), ..) => Ok(Value::UInt(n)),
            (_, Ok(n), _) => Ok(Value::Int(n)),
            (.., Ok(f)) => Ok(Value::Float(f)),
            _ if text.eq_ignore_ascii_case("NULL") => Ok(Value::Null),
            _ => Err(self.error("expected a literal")),
        }
    }

    /// What stands between commas, up to the bracket `end`.
    fn items<T>(&mut self, end: char, depth: usize, item: impl Fn(&mut Self) -> Result<T>) -> Result<Vec<T>> {
        let mut items = Vec::new();
        while !self.eat(end) {
            if depth > 8 || !items.is_empty() && !self.eat(',') {
                return Err(self.error("expected a literal"));
            }
            items.push(item(self)?);
        }
        Ok(items)
    }

    /// Those that may follow a function's name.
    fn parameters(&mut self) -> Result<Vec<Value>> {
        let mut parameters = Vec::new();
        if self.eat('(') {
            while !self.eat(')') {
                if !parameters.is_empty() {
                    self.want(',')?;
                }
                parameters.push(self.literal(0)?);
            }
        }
        Ok(parameters)
    }

    /// What follows `AggregateFunction`.
    pub(super) fn state(&mut self, depth: usize) -> Result<Type> {
        if !self.eat('(') {
            let text = "Data type AggregateFunction requires parameters: \
                        version(optionally), name of aggregate function and list of data types for arguments";
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        let mut function = self.word();
        if function.parse::<u16>().is_ok() {
            self.want(',')?;
            function = self.word();
        }
        if function.is_empty() {
            return Err(self.error("expected the name of an aggregate function"));
        }
        let parameters = self.parameters()?;
        let mut arguments = Vec::new();
        while self.eat(',') {
            arguments.push(self.ty(depth + 1)?);
        }
        self.want(')')?;
        Ok(Type::AggregateFunction(Arc::new(StateOf::new(function, &parameters, &arguments))))
    }

    /// What follows `SimpleAggregateFunction`.
    pub(super) fn simple_state(&mut self, depth: usize) -> Result<Type> {
        self.want('(')?;
        let function = self.word();
        let function = StateOf::new(function, &self.parameters()?, &[]).call();
        self.want(',')?;
        let ty = self.ty(depth + 1)?;
        self.want(')')?;
        Ok(Type::SimpleAggregateFunction(function, Arc::new(ty)))
    }
}

/// What carries the values of a state.
static BYTES: Type = Type::String;

impl Type {
    /// Whether the type is another one under a name of its own: SimpleAggregateFunction, geometries, Nested.
    pub fn is_named(&self) -> bool {
        matches!(self, Type::SimpleAggregateFunction(..) | Type::Geo(_) | Type::Nested(_))
    }
    /// The type without the name that SimpleAggregateFunction gives it, or that geometries have.
    pub fn unnamed(&self) -> &Type {
        match self {
            Type::SimpleAggregateFunction(_, t) => t.unnamed(),
            Type::Geo(geo) => geo.shape(),
            Type::Nested(shape) => shape,
            t => t,
        }
    }
    /// The SimpleAggregateFunction that the type is, or that its Nullable holds.
    pub fn simple(&self) -> Option<&Type> {
        match self {
            Type::SimpleAggregateFunction(..) => Some(self),
            Type::Nullable(t) => t.simple(),
            _ => None,
        }
    }
    /// The type without the name of that one.
    #[must_use]
    pub fn without_simple(&self) -> Type {
        match self {
            Type::SimpleAggregateFunction(_, t) => t.without_simple(),
            Type::Nullable(t) if t.simple().is_some() => Type::nullable(t.without_simple()),
            t => t.clone(),
        }
    }
    /// The type without such names at any depth. Its values are carried alike.
    #[must_use]
    pub fn without_names(&self) -> Type {
        match self.unnamed() {
            Type::Nullable(t) => Type::Nullable(Arc::new(t.without_names())),
            Type::Array(t) => Type::array(t.without_names()),
            Type::Tuple(e) => Type::Tuple(e.iter().map(|(n, t)| (n.clone(), t.without_names())).collect()),
            Type::Map(k, v) => Type::map(k.without_names(), v.without_names()),
            t => t.clone(),
        }
    }
    /// The type whose values stand for those of this one wherever they are kept, written or read: a state's are bytes.
    pub fn carried(&self) -> &Type {
        match self.unnamed() {
            Type::AggregateFunction(_) => &BYTES,
            t => t,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn states_are_named_as_in_clickhouse() {
        for (text, want) in [
            ("AggregateFunction(sum, UInt64)", ""),
            ("AggregateFunction(count)", ""),
            ("AggregateFunction( sum() , UInt8 )", "AggregateFunction(sum, UInt8)"),
            ("AggregateFunction(0, sum, UInt8)", "AggregateFunction(sum, UInt8)"),
            (
                "AggregateFunction(quantiles(0.10, 1.0, 0), Float64)",
                "AggregateFunction(quantiles(0.1, 1., 0), Float64)",
            ),
            ("AggregateFunction(topK(3, 4, 'counts'), UInt8)", ""),
            ("AggregateFunction(groupConcat('\\'\\n'), String)", ""),
            ("AggregateFunction(sumResample(-1, 5, 2), UInt8, UInt8)", ""),
            ("AggregateFunction(sumMap, Map(String, UInt8))", ""),
            ("AggregateFunction(1, sumMap, Array(UInt8), Array(UInt8))", ""),
            ("AggregateFunction(1, quantileDeterministic, UInt8, UInt8)", ""),
            ("SimpleAggregateFunction(anyLast, Nullable(String))", ""),
            ("Array(SimpleAggregateFunction(sum, UInt64))", ""),
        ] {
            let ty = Type::parse(text).unwrap_or_else(|e| panic!("{text}: {e}"));
            let want = if want.is_empty() { text } else { want };
            assert_eq!(ty.to_string(), want);
            assert_eq!(Type::parse(want).unwrap(), ty);
        }
        for text in [
            "AggregateFunction",
            "AggregateFunction()",
            "AggregateFunction(sum(, UInt8)",
            "AggregateFunction(sum(x), UInt8)",
            "Nullable(AggregateFunction(sum, UInt8))",
            "Nullable(SimpleAggregateFunction(sumMap, Map(String, UInt8)))",
        ] {
            assert!(Type::parse(text).is_err(), "{text}");
        }
    }

    #[test]
    fn parameters_come_back() {
        let given = [
            Value::Float(0.5),
            Value::Float(2.0),
            Value::UInt(3),
            Value::Int(-3),
            Value::bytes("a'b\\"),
            Value::Array([Value::UInt(1)].into()),
            Value::Null,
            Value::Tuple([Value::UInt(1)].into()),
            Value::Array([Value::Tuple([Value::Null, Value::bytes("a")].into())].into()),
            Value::Map([(Value::UInt(1), Value::Int(-1)), (Value::UInt(2), Value::Null)].into()),
        ];
        assert_eq!(StateOf::new("f", &given, &[]).parameters().unwrap(), given);
    }
}
