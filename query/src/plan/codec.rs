//! Functions, aggregates and windows of plans as bytes: an expression is its tree of names, types and values, an aggregate its name,
//! parameters and argument types, a window its keys and calls. Plans cross nodes by it (DESIGN D6).
//!
//! Invariant: what is read computes what was written ([`Expr::key`] is the same, sets by their members); bytes that nothing
//! here wrote end in an error, in bounded memory. Both ends run the same version: names are resolved by this build's registry.

use crate::agg::combinator::{Resolved, resolve};
use crate::exec::window::{Argument, Call, Key, Windows};
use crate::expr::{Expr, ExprKind, ValueSet};
use crate::func::registry;
use crate::state::{Reader, put_bytes, put_u64, put_value, take_value};
use crate::window::{Bound, Frame, Unit};
use olly_types::{Code, Error, Result, Type, limits};
use std::sync::Arc;

/// First byte of each encoding.
const VERSION: u8 = 1;

fn bad(what: &str) -> Error {
    Error::new(Code::CorruptedData, format!("plan: {what}"))
}

fn put_type(out: &mut Vec<u8>, ty: &Type) {
    put_bytes(out, format!("{ty:#}").as_bytes());
}

fn put_types(out: &mut Vec<u8>, types: &[Type]) {
    put_u64(out, types.len() as u64);
    types.iter().for_each(|t| put_type(out, t));
}

fn take_type(r: &mut Reader<'_>) -> Result<Type> {
    Type::parse_stored(std::str::from_utf8(r.bytes()?).map_err(|_| bad("a type is no text"))?)
}

fn take_types(r: &mut Reader<'_>) -> Result<Vec<Type>> {
    (0..r.count(8)?).map(|_| take_type(r)).collect()
}

fn take_name<'a>(r: &mut Reader<'a>) -> Result<&'a str> {
    std::str::from_utf8(r.bytes()?).map_err(|_| bad("a name is no text"))
}

/// An expression as bytes.
///
/// # Errors
/// 48 for a set too large to be sent by its members.
pub fn encode_expr(e: &Expr) -> Result<Vec<u8>> {
    let mut out = vec![VERSION];
    put_expr(&mut out, e)?;
    Ok(out)
}

fn put_list(out: &mut Vec<u8>, list: &[Expr]) -> Result<()> {
    put_u64(out, list.len() as u64);
    list.iter().try_for_each(|e| put_expr(out, e))
}

fn put_expr(out: &mut Vec<u8>, e: &Expr) -> Result<()> {
    put_type(out, &e.ty);
    match &e.kind {
        ExprKind::Column(i) => {
            out.push(0);
            put_u64(out, *i as u64);
        }
        ExprKind::Literal(v) => {
            out.push(1);
            put_value(out, v);
        }
        ExprKind::Call { function, args } => {
            out.push(2);
            put_bytes(out, function.name.as_bytes());
            put_list(out, args)?;
        }
        ExprKind::Lambda { parameters, body, .. } => {
            out.push(3);
            put_types(out, parameters);
            put_expr(out, body)?;
        }
        ExprKind::Parameter { depth, index } => {
            out.push(4);
            put_u64(out, *depth as u64);
            put_u64(out, *index as u64);
        }
        ExprKind::InSet { args, set, negated } => {
            out.push(5);
            out.push(u8::from(*negated));
            put_list(out, args)?;
            put_types(out, &set.types);
            let members = set
                .members()
                .ok_or_else(|| Error::unsupported(format!("sending a set of {} members with a plan", set.len())))?;
            put_u64(out, members.len() as u64);
            members.iter().flatten().for_each(|v| put_value(out, v));
        }
        ExprKind::Lookup { .. } => return Err(Error::unsupported("sending a dictionary with a plan")),
    }
    Ok(())
}

/// Reads what [`encode_expr`] wrote.
pub fn decode_expr(bytes: &[u8]) -> Result<Expr> {
    let mut r = Reader(bytes);
    if r.array::<1>()? != [VERSION] {
        return Err(bad("unknown version"));
    }
    let e = take_expr(&mut r, 0)?;
    if r.is_empty() { Ok(e) } else { Err(bad("bytes after the expression")) }
}

fn take_list(r: &mut Reader<'_>, depth: u64) -> Result<Vec<Expr>> {
    (0..r.count(9)?).map(|_| take_expr(r, depth + 1)).collect()
}

fn take_expr(r: &mut Reader<'_>, depth: u64) -> Result<Expr> {
    if depth > limits::SQL_DEPTH {
        return Err(bad("an expression is nested too deeply"));
    }
    let ty = take_type(r)?;
    let kind = match r.array::<1>()?[0] {
        0 => ExprKind::Column(r.u64()? as usize),
        1 => ExprKind::Literal(take_value(r)?),
        2 => {
            let name = take_name(r)?;
            let function = registry::find(name).ok_or_else(|| bad(&format!("no function {name} here")))?;
            ExprKind::Call { function, args: take_list(r, depth)? }
        }
        3 => ExprKind::Lambda { parameters: take_types(r)?, body: Arc::new(take_expr(r, depth + 1)?), names: 0 },
        4 => ExprKind::Parameter { depth: r.u64()? as usize, index: r.u64()? as usize },
        5 => {
            let negated = r.array::<1>()?[0] != 0;
            let args = take_list(r, depth)?;
            let mut set = ValueSet::new(take_types(r)?)?;
            let width = set.types.len();
            if args.len() != width || width == 0 {
                return Err(bad("a set of another width than its arguments"));
            }
            for _ in 0..r.count(width)? {
                let row = (0..width).map(|_| take_value(r)).collect::<Result<Vec<_>>>()?;
                set.add_values(&row)?;
            }
            ExprKind::InSet { args, set: Arc::new(set), negated }
        }
        kind => return Err(bad(&format!("unknown kind {kind} of expression"))),
    };
    Ok(Expr { kind, ty })
}

/// An aggregate as bytes.
pub fn encode_aggregate(a: &Resolved) -> Vec<u8> {
    let mut out = vec![VERSION];
    put_bytes(&mut out, a.name.as_bytes());
    put_u64(&mut out, a.parameters.len() as u64);
    a.parameters.iter().for_each(|v| put_value(&mut out, v));
    put_types(&mut out, &a.types);
    out
}

/// Reads what [`encode_aggregate`] wrote.
pub fn decode_aggregate(bytes: &[u8]) -> Result<Resolved> {
    let mut r = Reader(bytes);
    if r.array::<1>()? != [VERSION] {
        return Err(bad("unknown version"));
    }
    let name = take_name(&mut r)?;
    let parameters = (0..r.count(1)?).map(|_| take_value(&mut r)).collect::<Result<Vec<_>>>()?;
    let types = take_types(&mut r)?;
    if r.is_empty() { resolve(name, parameters, &types) } else { Err(bad("bytes after the aggregate")) }
}

const UNITS: [Unit; 3] = [Unit::Rows, Unit::Range, Unit::Groups];

fn put_frame(out: &mut Vec<u8>, frame: Frame) {
    out.push(UNITS.iter().position(|u| *u == frame.unit).unwrap_or_default() as u8);
    for bound in [frame.start, frame.end] {
        let (kind, n) = match bound {
            Bound::Unbounded => (0, 0),
            Bound::Preceding(n) => (1, n),
            Bound::Current => (2, 0),
            Bound::Following(n) => (3, n),
        };
        out.push(kind);
        out.extend(n.to_le_bytes());
    }
}

fn take_frame(r: &mut Reader<'_>) -> Result<Frame> {
    let unit = r.array::<1>()?[0] as usize;
    let mut bound = || -> Result<Bound> {
        let kind = r.array::<1>()?[0];
        let n = u32::from_le_bytes(r.array()?);
        Ok(match kind {
            0 => Bound::Unbounded,
            1 => Bound::Preceding(n),
            2 => Bound::Current,
            3 => Bound::Following(n),
            kind => return Err(bad(&format!("unknown bound {kind} of a frame"))),
        })
    };
    let (start, end) = (bound()?, bound()?);
    Ok(Frame { unit: *UNITS.get(unit).ok_or_else(|| bad("unknown unit of a frame"))?, start, end })
}

fn put_keys(out: &mut Vec<u8>, keys: &[Key]) {
    put_u64(out, keys.len() as u64);
    for k in keys {
        put_bytes(out, k.column.as_bytes());
        out.extend([u8::from(k.descending), u8::from(k.nulls_first)]);
    }
}

fn take_keys(r: &mut Reader<'_>) -> Result<Vec<Key>> {
    let key = |r: &mut Reader<'_>| -> Result<Key> {
        let column = take_name(r)?.to_string();
        let [descending, nulls_first] = r.array()?;
        Ok(Key { column, descending: descending != 0, nulls_first: nulls_first != 0 })
    };
    (0..r.count(10)?).map(|_| key(r)).collect()
}

/// What a window's node computes, as bytes.
pub fn encode_windows(w: &Windows) -> Vec<u8> {
    let mut out = vec![VERSION];
    put_keys(&mut out, &w.partition);
    put_keys(&mut out, &w.order);
    out.push(u8::from(w.value.is_some()));
    if let Some((name, ty)) = &w.value {
        put_bytes(&mut out, name.as_bytes());
        put_bytes(&mut out, ty.to_string().as_bytes());
    }
    put_u64(&mut out, w.calls.len() as u64);
    for c in &w.calls {
        put_bytes(&mut out, c.column.as_bytes());
        put_bytes(&mut out, &encode_aggregate(&c.function));
        put_u64(&mut out, c.args.len() as u64);
        for a in &c.args {
            match a {
                Argument::Column(name) => {
                    out.push(0);
                    put_bytes(&mut out, name.as_bytes());
                }
                Argument::Constant(v) => {
                    out.push(1);
                    put_value(&mut out, v);
                }
            }
        }
        put_frame(&mut out, c.frame);
    }
    out
}

/// Reads what [`encode_windows`] wrote.
pub fn decode_windows(bytes: &[u8]) -> Result<Windows> {
    let mut r = Reader(bytes);
    if r.array::<1>()? != [VERSION] {
        return Err(bad("unknown version"));
    }
    let (partition, order) = (take_keys(&mut r)?, take_keys(&mut r)?);
    let value = match r.array::<1>()? {
        [0] => None,
        _ => Some((take_name(&mut r)?.to_string(), take_type(&mut r)?)),
    };
    let argument = |r: &mut Reader<'_>| -> Result<Argument> {
        Ok(match r.array::<1>()? {
            [0] => Argument::Column(take_name(r)?.to_string()),
            _ => Argument::Constant(take_value(r)?),
        })
    };
    let call = |r: &mut Reader<'_>| -> Result<Call> {
        let column = take_name(r)?.to_string();
        let function = Arc::new(decode_aggregate(r.bytes()?)?);
        let args: Vec<Argument> = (0..r.count(2)?).map(|_| argument(r)).collect::<Result<_>>()?;
        if args.len() != function.types.len() {
            return Err(bad("a window function with other arguments than its types"));
        }
        Ok(Call { column, function, args, frame: take_frame(r)? })
    };
    let calls = (0..r.count(35)?).map(|_| call(&mut r)).collect::<Result<_>>()?;
    if r.is_empty() { Ok(Windows { partition, order, value, calls }) } else { Err(bad("bytes after the windows")) }
}

#[cfg(test)]
#[path = "codec_tests.rs"]
mod tests;
