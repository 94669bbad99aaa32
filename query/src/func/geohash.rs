//! Geohashes: places as texts, each character of which halves the world five times, longitude and latitude by turns.

use super::array::lists;
use super::num::*;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality};
use crate::expr::meter;
use arrow::array::{ArrayRef, BinaryViewArray, StructArray};
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const BASE: Function = Function { family: Family::Other, ..FUNCTION };

const ALPHABET: &[u8; 32] = b"0123456789bcdefghjkmnpqrstuvwxyz";
/// Most characters of a geohash.
const LONGEST: u32 = 12;
/// Most geohashes of a box.
const MOST: f64 = 10_000_000.0;

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "geohashEncode",
        arity: (2, 3),
        syntax: "geohashEncode(longitude, latitude[, precision])",
        description: "The geohash of a place, 12 characters long or as long as `precision` says.",
        examples: &["SELECT geohashEncode(-5.60302734375, 42.593994140625, 5)"],
        infer: |a| {
            floats(&a[..2], "geohashEncode")?;
            match a.get(2) {
                Some(p) if !p.ty.is_integer() => Err(illegal(&p.ty, "geohashEncode")),
                _ => Ok(Type::String),
            }
        },
        eval: |c| {
            let (x, y) = (vals::<f64>(c, 0)?, vals::<f64>(c, 1)?);
            let precision = if c.args.len() > 2 { vals::<i64>(c, 2)? } else { Vals::One(0) };
            build(c.rows, |row, out| {
                let (x, y) = (x.get(row), y.get(row));
                if !x.is_finite() || !y.is_finite() {
                    return Err(Error::unsupported("geohashEncode of NaN or infinity"));
                }
                encode(x, y, length(precision.get(row)), out);
                Ok(())
            })
        },
        ..BASE
    },
    Function {
        name: "geohashDecode",
        arity: (1, 1),
        low_cardinality: LowCardinality::Plain,
        syntax: "geohashDecode(s)",
        description: "Longitude and latitude of the middle of a geohash's area.",
        examples: &["SELECT geohashDecode('ezs42')"],
        infer: |a| {
            want_string(&a[0].ty, "geohashDecode")?;
            let named = |name: &str| (Some(name.into()), Type::Float64);
            Ok(Type::Tuple([named("longitude"), named("latitude")].into()))
        },
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            let (x, y): (Vec<f64>, Vec<f64>) = (0..c.rows).map(|row| decode(texts.get(row))).unzip();
            let arrow::datatypes::DataType::Struct(fields) = c.result.carrier() else {
                return Err(illegal(c.result, "geohashDecode"));
            };
            let places = StructArray::try_new(fields, vec![array(x), array(y)], None);
            Ok(Arc::new(places.map_err(crate::expr::internal)?))
        },
        ..BASE
    },
    Function {
        name: "geohashesInBox",
        arity: (5, 5),
        low_cardinality: LowCardinality::Plain,
        syntax: "geohashesInBox(longitude_min, latitude_min, longitude_max, latitude_max, precision)",
        description: "The geohashes whose areas cover a box.",
        examples: &["SELECT geohashesInBox(24.48, 40.56, 24.785, 40.81, 4)"],
        infer: |a| {
            floats(&a[..4], "geohashesInBox")?;
            if a[1..4].iter().any(|other| other.ty != a[0].ty) {
                let text =
                    "Illegal type of argument of geohashesInBox all coordinate arguments must have the same type";
                return Err(Error::new(Code::IllegalTypeOfArgument, text));
            }
            if a[4].ty == Type::UInt8 {
                Ok(Type::array(Type::String))
            } else {
                Err(illegal(&a[4].ty, "geohashesInBox"))
            }
        },
        eval: cover,
        ..BASE
    },
];

fn floats(args: &[Arg], name: &str) -> Result<()> {
    match args.iter().find(|a| !a.ty.is_float()) {
        Some(other) => Err(illegal(&other.ty, name)),
        None => Ok(()),
    }
}

fn length(precision: i64) -> u32 {
    u32::try_from(precision).ok().filter(|n| (1..=LONGEST).contains(n)).unwrap_or(LONGEST)
}

/// Longitudes and latitudes that are still possible, the next half being taken by turns.
struct Area {
    sides: [(f64, f64); 2],
    turn: usize,
}

impl Area {
    fn whole() -> Area {
        Area { sides: [(-180.0, 180.0), (-90.0, 90.0)], turn: 0 }
    }
    fn middle(&self, side: usize) -> f64 {
        (self.sides[side].0 + self.sides[side].1) / 2.0
    }
    fn halve(&mut self, upper: bool) {
        let middle = self.middle(self.turn);
        let side = &mut self.sides[self.turn];
        *(if upper { &mut side.0 } else { &mut side.1 }) = middle;
        self.turn = 1 - self.turn;
    }
}

fn encode(x: f64, y: f64, length: u32, out: &mut Vec<u8>) {
    let mut area = Area::whole();
    for _ in 0..length {
        let mut code = 0;
        for _ in 0..5 {
            let upper = [x, y][area.turn] >= area.middle(area.turn);
            area.halve(upper);
            code = code << 1 | usize::from(upper);
        }
        out.push(ALPHABET[code]);
    }
}

fn decode(text: &[u8]) -> (f64, f64) {
    let mut area = Area::whole();
    for b in text.iter().take(LONGEST as usize) {
        // ClickHouse takes a character that is none for the last one.
        let code = ALPHABET.iter().position(|c| c == b).unwrap_or(31);
        for bit in (0..5).rev() {
            area.halve(code >> bit & 1 == 1);
        }
    }
    (area.middle(0), area.middle(1))
}

fn cover(call: &Call<'_>) -> Result<ArrayRef> {
    let sides = (0..4).map(|i| vals::<f64>(call, i)).collect::<Result<Vec<_>>>()?;
    let precision = vals::<i64>(call, 4)?;
    let (mut out, mut lengths) = (Vec::new(), Vec::with_capacity(call.rows));
    for row in 0..call.rows {
        let [left, low, right, high] = [0, 1, 2, 3].map(|i: usize| sides[i].get(row));
        if !(left <= right && low <= high) {
            lengths.push(0);
            continue;
        }
        let length = length(precision.get(row));
        // Where an axis's areas begin, how far apart, and how many there are.
        let axis = |from: f64, to: f64, end: f64, bits: u32| {
            let step = 2.0 * end / (1u64 << bits) as f64;
            let (from, to) = (from.max(-end), to.min(end));
            let first = (from / step).floor();
            (first * step, step, if to < from { None } else { Some((to / step).ceil() - first) })
        };
        let (x, dx, columns) = axis(left, right, 180.0, (5 * length).div_ceil(2));
        let (y, dy, rows) = axis(low, high, 90.0, 5 * length / 2);
        // Outside of the world the nearest one, and one for a box without an area that lies on a border.
        let (columns, rows) = columns.zip(rows).filter(|(c, r)| c * r > 0.0).unwrap_or((1.0, 1.0));
        if columns * rows > MOST {
            let text = format!(
                "geohashesInBox would produce {} array elements, which is bigger than the allowed maximum of {MOST}",
                columns * rows
            );
            return Err(Error::new(Code::TooLargeArraySize, text));
        }
        meter::room((out.len() + (columns * rows) as usize).saturating_mul(64))?;
        for i in 0..columns as u32 {
            for j in 0..rows as u32 {
                let mut text = Vec::with_capacity(length as usize);
                encode(x + f64::from(i) * dx, y + f64::from(j) * dy, length, &mut text);
                out.push(text);
            }
        }
        lengths.push((columns * rows) as usize);
    }
    lists(call.result, lengths, Arc::new(BinaryViewArray::from_iter_values(out)))
}
