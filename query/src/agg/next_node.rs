//! sequenceNextNode: which event follows a chain of events.

use super::groups::{Group, Grouped, push};
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::func::num::{illegal, natives};
use crate::state::{Reader, put_bytes, put_u64};
use arrow::array::{ArrayRef, AsArray, BinaryViewArray};
use olly_types::{Code, Error, Result, Type, Value};
use std::sync::Arc;

/// Most events of a chain.
const MOST: usize = 64;

/// Arguments before the events: time, value, and whether a chain may begin here.
const BEFORE: usize = 3;

pub const AGGREGATES: &[Aggregate] = &[Aggregate {
    name: "sequenceNextNode",
    nulls: AggregateNulls::SkipPlain,
    arity: (BEFORE, MOST + BEFORE),
    parameters: (0, usize::MAX),
    syntax: "sequenceNextNode(direction, base)(time, value, base_condition, event, …)",
    description: "The value that follows a chain of events, 'forward' or 'backward' from a row on that meets the condition: the first \
                  one ('head'), the last one ('tail'), or the 'first_match' or 'last_match' of the first event.",
    examples: &[
        "SELECT sequenceNextNode('forward', 'head')(number, toString(number), number = 0, number = 0) FROM numbers(3)",
    ],
    grows: true,
    infer: |p, a| {
        const NAME: &str = "sequenceNextNode";
        let (_, base) = search(p)?;
        if matches!(base, Base::FirstMatch | Base::LastMatch) && a.len() == BEFORE {
            let text = "Aggregate function sequenceNextNode requires at least 4 arguments when base is first_match or last_match.";
            return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
        }
        if !a[0].is_unsigned_integer() && !matches!(a[0], Type::Date | Type::DateTime(_)) {
            return Err(illegal(&a[0], NAME));
        }
        if a[1] != Type::String {
            return Err(illegal(&a[1], NAME));
        }
        match a[2..].iter().find(|t| !matches!(t, Type::UInt8 | Type::Bool)) {
            Some(t) => Err(illegal(t, NAME)),
            None => Ok(Type::nullable(Type::String)),
        }
    },
    create: |p, a| {
        let (forward, base) = search(p)?;
        Ok(Grouped::<Nodes>::boxed(Spec { forward, base, events: a.len() - BEFORE }))
    },
    ..AGGREGATE
}];

#[derive(Clone, Copy, PartialEq)]
enum Base {
    Head,
    Tail,
    FirstMatch,
    LastMatch,
}

struct Spec {
    forward: bool,
    base: Base,
    events: usize,
}

/// Whether the search goes forward, and from where.
fn search(parameters: &[Value]) -> Result<(bool, Base)> {
    let bad = |text: String| Err(Error::new(Code::BadArguments, text));
    let [Value::Bytes(direction), Value::Bytes(base)] = parameters else {
        let text = "Aggregate function 'sequenceNextNode' requires 2 parameters (direction, head)";
        return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
    };
    let unknown = |text: &[u8]| {
        let text = String::from_utf8_lossy(text);
        let text = format!("Aggregate function sequenceNextNode doesn't support a parameter: {text}");
        Err(Error::new(Code::BadArguments, text))
    };
    let forward = match &**direction {
        b"forward" => true,
        b"backward" => false,
        other => return unknown(other),
    };
    let base = match &**base {
        b"head" => Base::Head,
        b"tail" => Base::Tail,
        b"first_match" => Base::FirstMatch,
        b"last_match" => Base::LastMatch,
        other => return unknown(other),
    };
    match (forward, base) {
        (true, Base::Tail) => bad("Invalid argument combination of 'tail' with 'forward'".into()),
        (false, Base::Head) => bad("Invalid argument combination of 'head' with 'backward'".into()),
        found => Ok(found),
    }
}

struct Node {
    time: u32,
    value: Box<[u8]>,
    events: u64,
    may_begin: bool,
}

/// State: of each row time and events (u64), whether a chain may begin there (u8), and the value.
#[derive(Default)]
struct Nodes(Vec<Node>);

impl Nodes {
    fn push(&mut self, node: Node) -> Result<isize> {
        let held = node.value.len() as isize + 16;
        Ok(held + push(&mut self.0, node)?)
    }

    /// The value behind the chain.
    fn next(&mut self, spec: &Spec) -> Option<&[u8]> {
        let nodes = &mut self.0;
        if nodes.len() <= spec.events {
            return None;
        }
        nodes.sort_by(|a, b| (a.time, &a.value).cmp(&(b.time, &b.value)));
        let matches = |n: &Node| n.may_begin && n.events & 1 != 0;
        let base = match spec.base {
            Base::Head => Some(0).filter(|i| nodes[*i].may_begin),
            Base::Tail => Some(nodes.len() - 1).filter(|i| nodes[*i].may_begin),
            Base::FirstMatch => nodes.iter().position(matches),
            Base::LastMatch => nodes.iter().rposition(matches),
        }?;
        let at = |i: usize| if spec.forward { base.checked_add(i) } else { base.checked_sub(i) };
        let chained = |i: usize| at(i).and_then(|at| nodes.get(at)).is_some_and(|n| (n.events >> i) & 1 != 0);
        if !(0..spec.events).all(chained) {
            return None;
        }
        at(spec.events).and_then(|at| self.0.get(at)).map(|n| &*n.value)
    }
}

impl Group for Nodes {
    type Columns = (Vec<u32>, ArrayRef, Vec<Vec<u8>>);
    type Spec = Spec;
    fn columns(_: &Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok((natives(&args[0])?, Arc::clone(&args[1]), args[2..].iter().map(natives::<u8>).collect::<Result<_>>()?))
    }
    fn add(&mut self, _: &Spec, (times, values, flags): &Self::Columns, row: usize) -> Result<isize> {
        let mut events = 0;
        for (i, flag) in flags.iter().skip(1).enumerate() {
            events |= u64::from(flag[row] != 0) << i;
        }
        let value = values.as_binary_view().value(row).into();
        let may_begin = flags.first().is_some_and(|f| f[row] != 0);
        self.push(Node { time: times[row], value, events, may_begin })
    }
    fn save(&self, _: &Spec, out: &mut Vec<u8>) -> Result<()> {
        for node in &self.0 {
            put_u64(out, u64::from(node.time));
            put_u64(out, node.events);
            out.push(u8::from(node.may_begin));
            put_bytes(out, &node.value);
        }
        Ok(())
    }
    fn merge(&mut self, _: &Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() {
            let (time, events, may_begin) = (r.u64()? as u32, r.u64()?, r.array::<1>()? != [0]);
            grown += self.push(Node { time, value: r.bytes()?.into(), events, may_begin })?;
        }
        Ok(grown)
    }
    fn finish(spec: &Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        Ok(Arc::new(BinaryViewArray::from_iter(groups.iter_mut().map(|g| g.next(spec)))))
    }
}
