//! JSON documents as a whole: counted, merged, laid out. Numbers are read and written as RapidJSON does it, which ClickHouse
//! uses here: with the error of one multiplication by a power of ten, and always with a fraction or an exponent.

use super::json_value::Json;
use super::num::*;
use super::text::{Texts, build};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use crate::expr::metered::ask;
use arrow::array::{ArrayRef, UInt64Array};
use olly_types::text::JsonEscapes;
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

const BASE: Function = Function { family: Family::Json, arity: (1, 1), ..FUNCTION };

/// Most spaces by which prettyPrintJSON indents.
const MOST_INDENT: i128 = 32;

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "JSONArrayLength",
        aliases: &["JSON_ARRAY_LENGTH"],
        syntax: "JSONArrayLength(json)",
        description: "Number of elements of the array that the text is; NULL where it is none.",
        examples: &["SELECT JSONArrayLength('[1, 2, 3]')"],
        infer: |a| documents(a, "JSONArrayLength").map(|()| Type::nullable(Type::UInt64)),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            let lengths = (0..c.rows).map(|row| match Json::parse(texts.get(row)) {
                Some(Json::Array(items)) => Some(items.len() as u64),
                _ => None,
            });
            Ok(Arc::new(lengths.collect::<UInt64Array>()))
        },
        ..BASE
    },
    Function {
        name: "JSONMergePatch",
        aliases: &["jsonMergePatch"],
        arity: (1, usize::MAX),
        syntax: "JSONMergePatch(json, …)",
        description: "The first object with the members of the others, which win; objects in objects are merged too.",
        examples: &["SELECT JSONMergePatch('{\"a\":1}', '{\"a\":2,\"b\":3}')"],
        infer: |a| documents(a, "JSONMergePatch").map(|()| Type::String),
        eval: merge_all,
        ..BASE
    },
    Function {
        name: "prettyPrintJSON",
        arity: (1, 2),
        syntax: "prettyPrintJSON(json[, indent])",
        description: "The document over several lines, each level indented by some more spaces (4 without `indent`).",
        examples: &["SELECT prettyPrintJSON('{\"a\":1,\"b\":\"hello\"}')"],
        infer: |a| {
            documents(&a[..1], "prettyPrintJSON")?;
            if let Some(indent) = a.get(1) {
                if !indent.ty.is_unsigned_integer() || indent.ty == Type::Bool {
                    return Err(illegal(&indent.ty, "prettyPrintJSON"));
                }
                match indent.constant.as_ref().and_then(Value::as_i128) {
                    None => {
                        let text = "The indent of function prettyPrintJSON must be constant";
                        return Err(Error::new(Code::IllegalColumn, text));
                    }
                    Some(n) if n > MOST_INDENT => {
                        let text = format!(
                            "Indent parameter of function prettyPrintJSON must be between 0 and {MOST_INDENT}, got {n}"
                        );
                        return Err(Error::new(Code::BadArguments, text));
                    }
                    Some(_) => {}
                }
            }
            Ok(Type::String)
        },
        eval: |c| {
            let indent = if c.args.len() > 1 { vals::<u64>(c, 1)?.get(0) as usize } else { 4 };
            let texts = Texts::of(c, 0)?;
            build(c.rows, |row, out| {
                let Some(node) = Node::parse(texts.get(row)) else {
                    return Err(Error::new(Code::BadArguments, "Invalid JSON string in function prettyPrintJSON"));
                };
                node.lay_out(indent, 0, out)
            })
        },
        ..BASE
    },
];

fn documents(args: &[Arg], name: &str) -> Result<()> {
    match args.iter().find(|a| a.ty != Type::String) {
        Some(other) => Err(illegal(&other.ty, name)),
        None => Ok(()),
    }
}

/// A document whose names and plain values are as they are written.
#[derive(Clone)]
enum Node {
    Plain(Vec<u8>),
    Array(Vec<Node>),
    Object(Vec<(Vec<u8>, Node)>),
}

impl Node {
    fn parse(text: &[u8]) -> Option<Node> {
        // What is read below is valid, and not nested too deep.
        Json::parse(text)?;
        Reader { text, at: 0 }.node()
    }
    fn merge(&mut self, patch: Node, comparisons: &mut meter::Comparisons) -> Result<()> {
        match (self, patch) {
            (Node::Object(members), Node::Object(patch)) => {
                for (name, value) in patch {
                    comparisons.add(members.len())?;
                    match members.iter_mut().find(|(n, _)| *n == name) {
                        Some((_, old)) => old.merge(value, comparisons)?,
                        None => members.push((name, value)),
                    }
                }
            }
            (old, new) => *old = new,
        }
        Ok(())
    }
    fn write(&self, out: &mut Vec<u8>) {
        let mut first = true;
        let mut next = |out: &mut Vec<u8>| {
            if !std::mem::replace(&mut first, false) {
                out.push(b',');
            }
        };
        match self {
            Node::Plain(text) => out.extend_from_slice(text),
            Node::Array(items) => {
                out.push(b'[');
                for item in items {
                    next(out);
                    item.write(out);
                }
                out.push(b']');
            }
            Node::Object(members) => {
                out.push(b'{');
                for (name, value) in members {
                    next(out);
                    out.extend_from_slice(name);
                    out.push(b':');
                    value.write(out);
                }
                out.push(b'}');
            }
        }
    }
    fn lay_out(&self, indent: usize, level: usize, out: &mut Vec<u8>) -> Result<()> {
        let line = |level: usize, out: &mut Vec<u8>| {
            out.push(b'\n');
            out.resize(out.len() + indent * level, b' ');
            // A value of one byte may have 32 KiB before it, and the text doubles as it grows.
            ask(out.len())
        };
        match self {
            Node::Array(items) if !items.is_empty() => {
                for (i, item) in items.iter().enumerate() {
                    out.push(if i == 0 { b'[' } else { b',' });
                    line(level + 1, out)?;
                    item.lay_out(indent, level + 1, out)?;
                }
                line(level, out)?;
                out.push(b']');
            }
            Node::Object(members) if !members.is_empty() => {
                for (i, (name, value)) in members.iter().enumerate() {
                    out.push(if i == 0 { b'{' } else { b',' });
                    line(level + 1, out)?;
                    out.extend_from_slice(name);
                    out.extend_from_slice(b": ");
                    value.lay_out(indent, level + 1, out)?;
                }
                line(level, out)?;
                out.push(b'}');
            }
            plain => plain.write(out),
        }
        Ok(())
    }
}

/// Reads what is known to be JSON.
struct Reader<'a> {
    text: &'a [u8],
    at: usize,
}

impl Reader<'_> {
    /// The next byte that is no space.
    fn peek(&mut self) -> Option<u8> {
        while self.text.get(self.at)?.is_ascii_whitespace() {
            self.at += 1;
        }
        self.text.get(self.at).copied()
    }
    fn node(&mut self) -> Option<Node> {
        match self.peek()? {
            b'[' => {
                let mut items = Vec::new();
                self.at += 1;
                while self.peek()? != b']' {
                    items.push(self.node()?);
                    self.at += usize::from(self.peek()? == b',');
                }
                self.at += 1;
                Some(Node::Array(items))
            }
            b'{' => {
                let mut members = Vec::new();
                self.at += 1;
                while self.peek()? != b'}' {
                    let name = self.string()?;
                    self.peek()?;
                    self.at += 1;
                    members.push((name, self.node()?));
                    self.at += usize::from(self.peek()? == b',');
                }
                self.at += 1;
                Some(Node::Object(members))
            }
            b'"' => self.string().map(Node::Plain),
            _ => {
                let rest = self.text.get(self.at..)?;
                let ends = |b: &u8| matches!(b, b',' | b']' | b'}') || b.is_ascii_whitespace();
                let word = &rest[..rest.iter().position(ends).unwrap_or(rest.len())];
                self.at += word.len();
                Some(Node::Plain(if word[0].is_ascii_alphabetic() { word.to_vec() } else { number(word) }))
            }
        }
    }
    fn string(&mut self) -> Option<Vec<u8>> {
        let start = self.at;
        self.at += 1;
        while *self.text.get(self.at)? != b'"' {
            self.at += 1 + usize::from(self.text[self.at] == b'\\');
        }
        self.at += 1;
        let Json::Text(content) = Json::parse(&self.text[start..self.at])? else { return None };
        let mut out = Vec::new();
        JsonEscapes { capitals: true, ..JsonEscapes::default() }.write(&content, &mut out);
        Some(out)
    }
}

fn number(text: &[u8]) -> Vec<u8> {
    let (sign, digits) = match text.split_first() {
        Some((b'-', digits)) => ("-", digits),
        _ => ("", text),
    };
    let whole = digits.iter().take_while(|b| b.is_ascii_digit()).count();
    let most = if sign.is_empty() { u128::from(u64::MAX) } else { 1 << 63 };
    let digit = |b: &u8| f64::from(b - b'0');
    // The integer, as long as it is one of 64 bits; then a float.
    let (mut exact, mut value, mut seen) = (0u128, None, 0);
    for (i, b) in digits[..whole].iter().enumerate() {
        match &mut value {
            Some(value) => *value = *value * 10.0 + digit(b),
            None => {
                let next = exact * 10 + u128::from(b - b'0');
                if next > most {
                    value = Some(exact as f64 * 10.0 + digit(b));
                } else {
                    exact = next;
                    seen = i;
                }
            }
        }
    }
    let mut rest = &digits[whole..];
    if rest.is_empty() && value.is_none() {
        return if exact == 0 { b"0".to_vec() } else { text.to_vec() };
    }
    let mut exponent = 0i32;
    if let Some((b'.', behind)) = rest.split_first() {
        let count = behind.iter().take_while(|b| b.is_ascii_digit()).count();
        let mut fraction = behind[..count].iter();
        if value.is_none() {
            while exact < 1 << 53 {
                let Some(b) = fraction.next() else { break };
                exact = exact * 10 + u128::from(b - b'0');
                exponent -= 1;
                seen += usize::from(exact != 0);
            }
        }
        let mut float = value.unwrap_or(exact as f64);
        for b in fraction {
            if seen < 17 {
                float = float * 10.0 + digit(b);
                exponent -= 1;
                seen += usize::from(float > 0.0);
            }
        }
        value = Some(float);
        rest = &behind[count..];
    }
    if let Some((_, power)) = rest.split_first() {
        let power = std::str::from_utf8(power).unwrap_or_default();
        let most = if power.starts_with('-') { -100_000 } else { 100_000 };
        exponent += power.parse::<i32>().unwrap_or(most).clamp(-100_000, 100_000);
    }
    let ten = |n: i32| format!("1e{n}").parse::<f64>().unwrap_or(f64::INFINITY);
    let scaled = |value: f64, exponent: i32| match exponent {
        ..-308 => 0.0,
        -308..0 => value / ten(-exponent),
        _ => value * ten(exponent.min(308)),
    };
    let value = value.unwrap_or(exact as f64);
    let value = if exponent < -308 { scaled(scaled(value, -308), exponent + 308) } else { scaled(value, exponent) };
    let mut out = sign.as_bytes().to_vec();
    float(value, &mut out);
    out
}

/// The shortest digits that give the value; an exponent from 10^21 on and below 10^-6.
fn float(value: f64, out: &mut Vec<u8>) {
    if value == 0.0 {
        out.extend_from_slice(b"0.0");
        return;
    }
    let text = format!("{value:e}");
    let (digits, exponent) = text.split_once('e').unwrap_or((text.as_str(), "0"));
    let digits = digits.replace('.', "");
    // The point's place among the digits.
    let point = exponent.parse::<i32>().unwrap_or_default() + 1;
    let n = digits.len() as i32;
    let text = match point {
        _ if n <= point && point <= 21 => format!("{digits}{}.0", "0".repeat((point - n) as usize)),
        1..=21 => format!("{}.{}", &digits[..point as usize], &digits[point as usize..]),
        -5..=0 => format!("0.{}{digits}", "0".repeat(-point as usize)),
        _ if n == 1 => format!("{digits}e{}", point - 1),
        _ => format!("{}.{}e{}", &digits[..1], &digits[1..], point - 1),
    };
    out.extend_from_slice(text.as_bytes());
}

fn merge_all(call: &Call<'_>) -> Result<ArrayRef> {
    let texts = (0..call.args.len()).map(|i| Texts::of(call, i)).collect::<Result<Vec<_>>>()?;
    let mut comparisons = meter::Comparisons::default();
    build(call.rows, |row, out| {
        let mut merged = Node::Object(Vec::new());
        for (i, text) in texts.iter().enumerate() {
            match Node::parse(text.get(row)) {
                // The first stays as it is, names that repeat included.
                Some(first @ Node::Object(_)) if i == 0 => merged = first,
                Some(patch @ Node::Object(_)) => merged.merge(patch, &mut comparisons)?,
                Some(_) => {
                    let text = "Wrong JSON string to merge. Expected JSON object";
                    return Err(Error::new(Code::BadArguments, text));
                }
                None => return Err(Error::new(Code::BadArguments, "Wrong JSON string to merge: Invalid value")),
            }
        }
        merged.write(out);
        Ok(())
    })
}
