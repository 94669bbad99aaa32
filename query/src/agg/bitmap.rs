//! groupBitmap: sets of integers, and what several of them have together. The count has the argument's own type, as in ClickHouse.

use super::bitmap_set::{Bitmap, largest};
use super::groups::{Group, Grouped};
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::func::num::{Native, array, illegal, int_of, int_shape, natives};
use crate::with_native;
use arrow::array::{ArrayRef, AsArray, BinaryViewArray};
use olly_types::{Code, Error, Result, Type};

macro_rules! of_states {
    ($name:literal, $doc:literal, $op:ident) => {
        Aggregate {
            name: $name,
            syntax: concat!($name, "(state)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(s) FROM (SELECT groupBitmapState(number) AS s FROM numbers(3))")],
            infer: |_, a| member(&a[0], $name),
            create: |_, a| Ok(Grouped::<Combined>::boxed((member(&a[0], $name)?, Op::$op))),
            ..BASE
        }
    };
}

const BASE: Aggregate = Aggregate { nulls: AggregateNulls::SkipPlain, grows: true, ..AGGREGATE };

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "groupBitmap",
        dear_to_copy: true,
        nulls: AggregateNulls::SkipNullable,
        syntax: "groupBitmap(x)",
        description: "Number of distinct integers; its state is a set for bitmap functions.",
        examples: &["SELECT groupBitmap(number % 5) FROM numbers(20)"],
        infer: |_, a| match int_shape(&a[0]) {
            Some((signed, bytes)) => Ok(int_of(signed, bytes)),
            None => Err(illegal(&a[0], "groupBitmap")),
        },
        create: |_, a| Ok(Grouped::<Set>::boxed(a[0].clone())),
        ..BASE
    },
    of_states!("groupBitmapOr", "Number of integers in any of the sets.", Or),
    of_states!("groupBitmapAnd", "Number of integers in all of the sets.", And),
    of_states!("groupBitmapXor", "Number of integers in an odd number of the sets.", Xor),
];

/// The type in which the integers of a groupBitmap state are counted.
fn member(ty: &Type, name: &str) -> Result<Type> {
    let shape = item(ty).as_ref().and_then(int_shape);
    shape.map(|(signed, bytes)| int_of(signed, bytes)).ok_or_else(|| illegal(ty, name))
}

/// The type of the integers in a groupBitmap state, if it is one of them.
pub fn item(ty: &Type) -> Option<Type> {
    let Type::AggregateFunction(s) = ty else { return None };
    let item = s.arguments.first().filter(|_| &*s.function == "groupBitmap")?;
    Some(item.without_low_cardinality().clone())
}

/// Whether the function's states are those of groupBitmap, whose it takes.
pub fn is_of_sets(name: &str) -> bool {
    matches!(name, "groupBitmapOr" | "groupBitmapAnd" | "groupBitmapXor")
}

fn counts<'a>(sets: impl Iterator<Item = Option<&'a Bitmap>>, ty: &Type) -> Result<ArrayRef> {
    with_native!(ty, T => Ok(array(sets.map(|s| T::of_u64(s.map_or(0, Bitmap::len) as u64)).collect::<Vec<T>>())))
}

#[derive(Default)]
struct Set(Bitmap);

impl Group for Set {
    type Columns = Vec<u64>;
    type Spec = Type;
    fn columns(ty: &Type, args: &[ArrayRef]) -> Result<Vec<u64>> {
        let largest = largest(ty);
        Ok(natives::<u64>(&args[0])?.into_iter().map(|v| v & largest).collect())
    }
    fn add(&mut self, _: &Type, values: &Vec<u64>, row: usize) -> Result<isize> {
        self.0.insert(values[row])
    }
    fn save(&self, _: &Type, out: &mut Vec<u8>) -> Result<()> {
        self.0.save(false, out);
        Ok(())
    }
    fn merge(&mut self, _: &Type, state: &[u8]) -> Result<isize> {
        united(&mut self.0, Bitmap::read(state)?)
    }
    fn finish(ty: &Type, groups: &mut [Self]) -> Result<ArrayRef> {
        counts(groups.iter().map(|g| Some(&g.0)), ty)
    }
}

/// Both sets in the first one; by how many bytes it grew.
fn united(own: &mut Bitmap, other: Bitmap) -> Result<isize> {
    let before = own.heap();
    own.unite(other)?;
    Ok(own.heap() as isize - before as isize)
}

#[derive(Clone, Copy)]
enum Op {
    Or,
    And,
    Xor,
}

/// What is left of the sets so far; None before the first one. State: that of the set, which has a byte at least.
#[derive(Default)]
struct Combined(Option<Bitmap>);

impl Combined {
    fn meet(&mut self, op: Op, other: Bitmap) -> Result<isize> {
        let Some(own) = &mut self.0 else {
            let bytes = other.heap();
            self.0 = Some(other);
            return Ok(bytes as isize);
        };
        let before = own.heap();
        match op {
            Op::Or => return united(own, other),
            Op::And => own.intersect(&other),
            Op::Xor => own.differ(&other)?,
        }
        Ok(own.heap() as isize - before as isize)
    }
}

impl Group for Combined {
    type Columns = BinaryViewArray;
    type Spec = (Type, Op);
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<BinaryViewArray> {
        let states = args[0].as_binary_view_opt().cloned();
        states.ok_or_else(|| Error::new(Code::LogicalError, "states that are no bytes"))
    }
    fn add(&mut self, (_, op): &Self::Spec, states: &BinaryViewArray, row: usize) -> Result<isize> {
        let state = super::combinator::state::bytes(states.value(row))?;
        self.meet(*op, Bitmap::read(state.unwrap_or_default())?)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        if let Some(set) = &self.0 {
            set.save(true, out);
        }
        Ok(())
    }
    fn merge(&mut self, (_, op): &Self::Spec, state: &[u8]) -> Result<isize> {
        self.meet(*op, Bitmap::read(state)?)
    }
    fn finish((ty, _): &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        counts(groups.iter().map(|g| g.0.as_ref()), ty)
    }
}
