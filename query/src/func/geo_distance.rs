//! Distances between places on the Earth, and whether points lie in ellipses.
//!
//! Near places lie on a plane whose scale depends on the latitude, far ones on a sphere, with ClickHouse's tables and their
//! errors (source: ClickHouse `src/Functions/greatCircleDistance.cpp`); in 32 bits unless an argument is Float64.

use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use olly_types::{Code, Error, Result, Type};
use std::f64::consts::PI;
use std::sync::LazyLock;

const BASE: Function = Function { family: Family::Other, arity: (4, 4), ..FUNCTION };

/// Radius of the sphere with the Earth's surface, in metres, twice.
const DIAMETER: f64 = 2.0 * 6_371_007.180_918_474;

/// The Taylor series of the arc sine behind its first term.
const ARC_SINE: [f64; 3] = [0.166_666_666_666_666, 0.075, 0.044_642_857_142_857];

#[derive(Clone, Copy, PartialEq)]
enum Measure {
    Degrees,
    Sphere,
    Ellipsoid,
}

macro_rules! distance {
    ($name:literal, $doc:literal, $measure:ident) => {
        Function {
            name: $name,
            syntax: concat!($name, "(lon1, lat1, lon2, lat2)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(37.6, 55.7, -0.1, 51.5)")],
            infer: |a| coordinates(a, $name),
            eval: |c| distances(c, Measure::$measure),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    distance!("greatCircleDistance", "Metres between two places on a sphere, of degrees.", Sphere),
    distance!("geoDistance", "Metres between two places on the ellipsoid WGS-84, of degrees.", Ellipsoid),
    distance!("greatCircleAngle", "Degrees between two places as the centre of the Earth sees them.", Degrees),
    Function {
        name: "pointInEllipses",
        arity: (6, usize::MAX),
        syntax: "pointInEllipses(x, y, x0, y0, a0, b0, …)",
        description: "Whether the point lies in any of the ellipses of a centre and half axes.",
        examples: &["SELECT pointInEllipses(10., 10., 10., 9.1, 1., 0.9999)"],
        infer: |a| {
            if a.len() % 4 != 2 {
                let text = "Incorrect number of arguments of function pointInEllipses. Must be 2 for your point plus 4 * N for ellipses (x_i, y_i, a_i, b_i)";
                return Err(Error::new(Code::NumberOfArgumentsDoesNotMatch, text));
            }
            match a.iter().enumerate().find(|(i, a)| a.ty != Type::Float64 || *i > 1 && a.constant.is_none()) {
                Some((i, a)) => {
                    let text = format!(
                        "Illegal type {} of argument {} of function pointInEllipses. Must be const Float64",
                        a.ty,
                        i + 1
                    );
                    Err(Error::new(Code::IllegalTypeOfArgument, text))
                }
                None => Ok(Type::UInt8),
            }
        },
        eval: |c| {
            let (x, y) = (vals::<f64>(c, 0)?, vals::<f64>(c, 1)?);
            let numbers = (2..c.args.len()).map(|i| Ok(vals::<f64>(c, i)?.get(0))).collect::<Result<Vec<f64>>>()?;
            let inside = |x: f64, y: f64| {
                numbers.as_chunks::<4>().0.iter().any(|e| {
                    let (dx, dy) = (x - e[0], y - e[1]);
                    // A half axis below 0 has nothing within it.
                    let near = dx.abs() <= e[2] && dy.abs() <= e[3];
                    near && (dx / e[2]).powi(2) + (dy / e[3]).powi(2) <= 1.0
                })
            };
            Ok(flags(zip(&x, &y, c.rows, inside)))
        },
        ..BASE
    },
];

fn coordinates(args: &[Arg], name: &str) -> Result<Type> {
    if let Some((i, other)) = args.iter().enumerate().find(|(_, a)| !a.ty.is_number() && !a.ty.is_decimal()) {
        let text = format!("Illegal type {} of argument {} of function {name}. Must be numeric", other.ty, i + 1);
        return Err(Error::new(Code::IllegalTypeOfArgument, text));
    }
    Ok(if args.iter().any(|a| a.ty == Type::Float64) { Type::Float64 } else { Type::Float32 })
}

fn distances(call: &Call<'_>, measure: Measure) -> Result<ArrayRef> {
    let columns = (0..4).map(|i| decimals_as_floats(&call.array(i)?)).collect::<Result<Vec<_>>>()?;
    let place = |row: usize| [columns[0][row], columns[1][row], columns[2][row], columns[3][row]];
    if *call.result == Type::Float64 {
        return Ok(array((0..call.rows).map(|r| wide::distance(measure, place(r))).collect::<Vec<f64>>()));
    }
    Ok(array((0..call.rows).map(|r| narrow::distance(measure, place(r).map(|x| x as f32))).collect::<Vec<f32>>()))
}

macro_rules! precision {
    ($module:ident, $t:ident) => {
        mod $module {
            use super::{ARC_SINE, DIAMETER, LazyLock, Measure, PI};

            /// Steps of a whole circle, of arc sines, and of latitudes.
            const CIRCLE: usize = 1024;
            const ARCS: usize = 512;
            const LATITUDES: usize = 1024;

            struct Tables {
                cos: Vec<$t>,
                /// asin(sqrt(x)).
                arc: Vec<$t>,
                /// Squares of a degree's length along the latitude and the meridian.
                degrees: Vec<($t, $t)>,
                sphere: Vec<($t, $t)>,
                ellipsoid: Vec<($t, $t)>,
            }

            static TABLES: LazyLock<Tables> = LazyLock::new(|| {
                let square = |x: f64| x * x;
                let latitudes = || (0..=LATITUDES).map(|i| i as f64 * (PI / LATITUDES as f64) - PI * 0.5);
                let metres = DIAMETER as $t * PI as $t / 360.0;
                Tables {
                    cos: (0..=CIRCLE).map(|i| (i as f64 * 2.0 * PI / CIRCLE as f64).cos() as $t).collect(),
                    arc: (0..=ARCS).map(|i| (i as f64 / ARCS as f64).sqrt().asin() as $t).collect(),
                    degrees: latitudes().map(|l| (square(l.cos()) as $t, 1.0)).collect(),
                    sphere: latitudes()
                        .map(|l| (square(DIAMETER * PI / 360.0 * l.cos()) as $t, metres * metres))
                        .collect(),
                    ellipsoid: latitudes()
                        .map(|l| {
                            let along = 111_415.13 * l.cos() - 94.55 * (3.0 * l).cos() + 0.12 * (5.0 * l).cos();
                            let up = 111_132.09 - 566.05 * (2.0 * l).cos() + 1.20 * (4.0 * l).cos();
                            (square(along) as $t, square(up) as $t)
                        })
                        .collect(),
                }
            });

            fn index(x: $t) -> usize {
                x as i64 as usize
            }
            fn between(from: $t, to: $t, part: $t) -> $t {
                from + (to - from) * part
            }
            /// Cosine, moved on by `shift` steps of the table.
            fn cos(table: &[$t], x: $t, shift: usize) -> $t {
                let place = x.abs() * (CIRCLE as $t / PI as $t / 2.0);
                let i = index(place);
                let part = place - i as $t;
                let i = i.wrapping_sub(shift) % CIRCLE;
                between(table[i], table[i + 1], part)
            }
            fn arc(table: &[$t], x: $t) -> $t {
                if x < 0.122 {
                    let y = x.sqrt();
                    let [a, b, c] = ARC_SINE.map(|k| k as $t);
                    return y + x * y * a + x * x * y * b + x * x * x * y * c;
                }
                if x < 0.948 {
                    let x = x * ARCS as $t;
                    let i = index(x);
                    return between(table[i], table[i + 1], x - i as $t);
                }
                x.sqrt().asin()
            }
            fn apart(a: $t, b: $t) -> $t {
                let d = (a - b).abs();
                if d > 180.0 { 360.0 - d } else { d }
            }

            pub fn distance(measure: Measure, [lon1, lat1, lon2, lat2]: [$t; 4]) -> $t {
                let t = &*TABLES;
                let (up, along) = (apart(lat1, lat2), apart(lon1, lon2));
                if along < 13.0 {
                    let scale = match measure {
                        Measure::Degrees => &t.degrees,
                        Measure::Sphere => &t.sphere,
                        Measure::Ellipsoid => &t.ellipsoid,
                    };
                    let middle = (lat1 + lat2 + 180.0) * LATITUDES as $t / 360.0;
                    let i = index(middle) % LATITUDES;
                    let part = middle - i as $t;
                    let of_along = between(scale[i].0, scale[i + 1].0, part);
                    let of_up = between(scale[i].1, scale[i + 1].1, part);
                    return (of_up * up * up + of_along * along * along).sqrt();
                }
                let (degree, half) = ((PI / 180.0) as $t, (PI / 360.0) as $t);
                let sine = |x: $t| cos(&t.cos, x * half, CIRCLE / 4);
                let (a, b) = (sine(up), sine(along));
                let x = a * a + cos(&t.cos, lat1 * degree, 0) * cos(&t.cos, lat2 * degree, 0) * (b * b);
                let factor = if measure == Measure::Degrees { 360.0 / PI as $t } else { DIAMETER as $t };
                factor * arc(&t.arc, x)
            }
        }
    };
}
precision!(wide, f64);
precision!(narrow, f32);
