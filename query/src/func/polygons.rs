//! Polygons on a plane: area, length of the edge, convex hull, and whether a point lies inside.

use super::geo_shapes::{Point, SHAPES, Shapes, kind, want};
use super::num::*;
use super::{Arg, Call, Column, Function};
use crate::expr::meter;
use crate::expr::metered::array_of;
use arrow::array::ArrayRef;
use olly_types::ty::Geo;
use olly_types::{Code, Error, Result, Type, Value};
use std::f64::consts::{PI, TAU};

macro_rules! measure {
    ($name:literal, $points:literal, $doc:literal, $f:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(polygon)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "([[(0., 0.), (0., 5.), (5., 5.), (5., 0.)]])")],
            infer: |a| match want(&a[0].ty)? {
                Geo::Point if !$points => {
                    let text = concat!("The argument of function ", $name, " must not be Point");
                    Err(Error::new(Code::IllegalTypeOfArgument, text))
                }
                _ => Ok(Type::Float64),
            },
            eval: |c| measured(c, $f),
            ..SHAPES
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    measure!("polygonAreaCartesian", false, "Area, negative where the points stand against the clock.", area),
    measure!(
        "areaCartesian",
        true,
        "Area, negative where the points stand against the clock; 0 of points and lines.",
        area
    ),
    measure!("polygonPerimeterCartesian", false, "Length of all rings as they are given.", length),
    measure!("perimeterCartesian", true, "Length of all rings as they are given; 0 of points and lines.", length),
    measure!("polygonAreaSpherical", false, "Area on a sphere of radius 1, of points of degrees.", area_on_sphere),
    measure!("areaSpherical", true, "Area on a sphere of radius 1, of points of degrees.", area_on_sphere),
    measure!("polygonPerimeterSpherical", false, "Length of all rings on a sphere of radius 1.", length_on_sphere),
    measure!("perimeterSpherical", true, "Length of all rings on a sphere of radius 1.", length_on_sphere),
    Function {
        name: "polygonConvexHullCartesian",
        syntax: "polygonConvexHullCartesian(geometry)",
        description: "The least polygon without dents around all points.",
        examples: &["SELECT polygonConvexHullCartesian([[[(0., 0.), (0., 5.), (5., 5.), (5., 0.), (2., 3.)]]])"],
        infer: |a| match want(&a[0].ty)? {
            Geo::Point => {
                let text = "The argument of function polygonConvexHullCartesian must not be Point";
                Err(Error::new(Code::IllegalTypeOfArgument, text))
            }
            _ => Ok(Type::Geo(Geo::Polygon)),
        },
        eval: hulls,
        ..SHAPES
    },
    Function {
        name: "pointInPolygon",
        arity: (2, usize::MAX),
        tells_too_few: true,
        syntax: "pointInPolygon((x, y), polygon, …)",
        description: "Whether the point lies in the polygon: a ring, rings of which the others are holes, or several such. Holes may be arguments of their own.",
        examples: &["SELECT pointInPolygon((3., 3.), [(6, 0), (8, 4), (5, 8), (0, 2)])"],
        infer: inside_type,
        eval: inside_all,
        ..SHAPES
    },
];

fn measured(call: &Call<'_>, f: impl Fn(&[Point]) -> Result<f64>) -> Result<ArrayRef> {
    if matches!(kind(&call.types[0]), Some(Geo::Point | Geo::MultiPoint | Geo::LineString | Geo::MultiLineString)) {
        return Ok(array(vec![0f64; call.rows]));
    }
    let shapes = Shapes::of(call, 0)?;
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        if row % 1024 == 0 {
            meter::tick()?;
        }
        let mut all = 0.0;
        for polygon in shapes.polygons(row) {
            // Each polygon's sum for itself, so that rounding is as ClickHouse's.
            let mut sum = 0.0;
            for ring in polygon {
                sum += f(ring)?;
            }
            all += sum;
        }
        out.push(all);
    }
    Ok(array(out))
}

/// Of fewer than four points it is 0, the first of a closed ring standing at its end again.
fn area(ring: &[Point]) -> Result<f64> {
    if ring.len() < 4 {
        return Ok(0.0);
    }
    Ok(ring.windows(2).fold(0.0, |sum, p| sum + (p[0][0] + p[1][0]) * (p[0][1] - p[1][1])) / 2.0)
}

fn length(ring: &[Point]) -> Result<f64> {
    Ok(ring.windows(2).fold(0.0, |sum, p| {
        let (x, y) = (p[0][0] - p[1][0], p[0][1] - p[1][1]);
        sum + (x * x + y * y).sqrt()
    }))
}

/// The sum of what lies between each side and the equator.
fn area_on_sphere(ring: &[Point]) -> Result<f64> {
    if ring.len() < 4 {
        return Ok(0.0);
    }
    // A ring that crosses the prime meridian an odd number of times goes around a pole; ClickHouse thinks so of one that is not closed, too.
    let (mut sum, mut around) = (0.0, false);
    for side in ring.windows(2) {
        let [[x, y], [to_x, to_y]] = [side[0], side[1]].map(|p| p.map(f64::to_radians));
        let (a, b) = ((y / 2.0).tan(), (to_y / 2.0).tan());
        sum += 2.0 * ((a + b) / (1.0 + a * b) * ((to_x - x) / 2.0).tan()).atan();
        around ^= (to_x.rem_euclid(TAU) - x.rem_euclid(TAU)).abs() > PI;
    }
    if around {
        return Err(Error::unsupported(
            "the area of a polygon around a pole, or of an open ring across the prime meridian",
        ));
    }
    Ok(sum)
}

fn length_on_sphere(ring: &[Point]) -> Result<f64> {
    Ok(ring.windows(2).fold(0.0, |sum, side| {
        let [[x, y], [to_x, to_y]] = [side[0], side[1]].map(|p| p.map(f64::to_radians));
        let (up, along) = (((to_y - y) / 2.0).sin(), ((to_x - x) / 2.0).sin());
        sum + 2.0 * (up * up + y.cos() * to_y.cos() * along * along).sqrt().asin()
    }))
}

/// Twice the area that b and c span from a; positive where c lies to the left.
fn turn(a: Point, b: Point, c: Point) -> f64 {
    (b[0] - a[0]) * (c[1] - a[1]) - (b[1] - a[1]) * (c[0] - a[0])
}

fn hulls(call: &Call<'_>) -> Result<ArrayRef> {
    let shapes = Shapes::of(call, 0)?;
    // The later rings of a polygon are its holes, and do not count wherever they lie.
    let counted = if matches!(kind(&call.types[0]), Some(Geo::MultiLineString)) { usize::MAX } else { 1 };
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        meter::tick()?;
        let rings = shapes.polygons(row).into_iter().flat_map(|rings| rings.into_iter().take(counted));
        let mut points: Vec<Point> = rings.flatten().copied().collect();
        points.sort_by(|a, b| a[0].total_cmp(&b[0]).then(a[1].total_cmp(&b[1])));
        points.dedup();
        // From left to right above, and back below: with the clock.
        let mut ring: Vec<Point> = Vec::new();
        for back in [false, true] {
            let start = ring.len().saturating_sub(1);
            let mut next = |p: Point| {
                while ring.len() >= start + 2 && turn(ring[ring.len() - 2], ring[ring.len() - 1], p) >= 0.0 {
                    ring.pop();
                }
                if ring.last() != Some(&p) {
                    ring.push(p);
                }
            };
            if back { points.iter().rev().for_each(|p| next(*p)) } else { points.iter().for_each(|p| next(*p)) }
        }
        // A ring has four points, whatever they are.
        if let Some(first) = ring.first().copied() {
            while ring.len() < 4 {
                ring.push(first);
            }
        }
        let ring = ring.into_iter().map(|[x, y]| Value::Tuple([Value::Float(x), Value::Float(y)].into())).collect();
        out.push(Value::Array([Value::Array(ring)].into()));
    }
    array_of(&out, call.result)
}

fn inside_type(args: &[Arg]) -> Result<Type> {
    let number = |t: &Type| t.is_number() || t.is_decimal();
    let point = |t: &Type| matches!(t, Type::Tuple(e) if e.len() == 2 && e.iter().all(|(_, t)| number(t)));
    let wrong = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    match args[0].ty.unnamed() {
        Type::Tuple(e) if e.len() != 2 => {
            let text = "Argument 1 for function pointInPolygon must have exactly two elements";
            return Err(Error::new(Code::BadArguments, text));
        }
        t if !point(t) => {
            return wrong(format!("Argument 1 for function pointInPolygon must contain a tuple, got {t}"));
        }
        _ => {}
    }
    for (i, arg) in args.iter().enumerate().skip(1) {
        let (mut inner, mut depth) = (arg.ty.unnamed(), 0);
        while let Type::Array(t) = inner {
            (inner, depth) = (t.unnamed(), depth + 1);
        }
        if !point(inner) || !(1..=3).contains(&depth) {
            let ty = &arg.ty;
            return wrong(format!("Argument {} for function pointInPolygon must be arrays of points, got {ty}", i + 1));
        }
        if args.len() > 2 {
            if arg.constant.is_none() {
                let text =
                    "Multi-argument version of function pointInPolygon works only with const Polygon/MultiPolygon";
                return Err(Error::new(Code::BadArguments, text));
            }
            if depth > 1 {
                return Err(Error::unsupported(
                    "pointInPolygon with polygons in several arguments (give one MultiPolygon)",
                ));
            }
        }
    }
    Ok(Type::UInt8)
}

fn inside_all(call: &Call<'_>) -> Result<ArrayRef> {
    let points = Shapes::of(call, 0)?;
    let point = |row: usize| points.polygons(row)[0][0][0];
    if call.args[1..].iter().any(|a| !matches!(a, Column::Const(_))) {
        let shapes = Shapes::of(call, 1)?;
        let mut out = Vec::with_capacity(call.rows);
        for row in 0..call.rows {
            meter::tick()?;
            out.push(shapes.polygons(row).iter().any(|polygon| crosses(polygon, point(row))));
        }
        return Ok(flags(out));
    }
    if call.rows == 0 {
        return Ok(flags(Vec::new()));
    }
    // Constants: rings in several arguments are one polygon.
    let one = Call { rows: 1, ..*call };
    let shapes = (1..call.args.len()).map(|i| Shapes::of(&one, i)).collect::<Result<Vec<_>>>()?;
    let polygons = match &shapes[..] {
        [shape] => shape.polygons(0),
        rings => vec![rings.iter().flat_map(|s| s.polygons(0)).flatten().collect()],
    };
    let polygons: Vec<Vec<&[Point]>> = polygons.into_iter().filter(|p| p.iter().any(|r| !r.is_empty())).collect();
    polygons.iter().try_for_each(|p| valid(p))?;
    let grid = Grid::of(&polygons);
    let mut out = Vec::with_capacity(call.rows);
    for row in 0..call.rows {
        if row % 256 == 0 {
            meter::tick()?;
        }
        out.push(polygons.iter().any(|polygon| grid.holds(polygon, point(row))));
    }
    Ok(flags(out))
}

/// The sides of a ring, that from the last point to the first included.
fn sides(ring: &[Point]) -> impl Iterator<Item = (Point, Point)> + '_ {
    ring.iter().copied().zip(ring.iter().copied().cycle().skip(1)).filter(|(a, b)| a != b)
}

/// Whether a ray to the right crosses an odd number of sides: points on left and lower sides are inside, others not.
fn crosses(polygon: &[&[Point]], [x, y]: Point) -> bool {
    let crossed =
        |(a, b): &(Point, Point)| (a[1] > y) != (b[1] > y) && x < (b[0] - a[0]) * (y - a[1]) / (b[1] - a[1]) + a[0];
    polygon.iter().flat_map(|ring| sides(ring)).filter(crossed).count() % 2 == 1
}

/// Error 36 where a ring has no area or sides of the polygon cross.
fn valid(polygon: &[&[Point]]) -> Result<()> {
    let bad = |why: &str| Err(Error::new(Code::BadArguments, format!("Polygon is not valid: {why}")));
    for ring in polygon {
        if sides(ring).count() < 3 {
            return bad("Geometry has too few points");
        }
    }
    let all: Vec<(Point, Point)> = polygon.iter().flat_map(|ring| sides(ring)).collect();
    for (i, (a, b)) in all.iter().enumerate() {
        if i % 64 == 0 {
            meter::tick()?;
        }
        for (c, d) in &all[i + 1..] {
            let apart = |k: usize| a[k].max(b[k]) < c[k].min(d[k]) || c[k].max(d[k]) < a[k].min(b[k]);
            if apart(0) || apart(1) {
                continue;
            }
            let (p, q) = (turn(*a, *b, *c) * turn(*a, *b, *d), turn(*c, *d, *a) * turn(*c, *d, *b));
            if p < 0.0 && q < 0.0 {
                return bad("Geometry has invalid self-intersections");
            }
        }
    }
    Ok(())
}

/// Parts of each side of the box around constant polygons: a point on an edge belongs to a polygon only where that has some
/// area in the part in which the point lies, as in ClickHouse's index of polygons.
const PARTS: f64 = 8.0;

struct Grid {
    low: Point,
    high: Point,
}

impl Grid {
    fn of(polygons: &[Vec<&[Point]>]) -> Grid {
        let all = || polygons.iter().flatten().copied().flatten();
        let least = |k: usize| all().map(|p| p[k]).fold(f64::INFINITY, f64::min);
        let most = |k: usize| all().map(|p| p[k]).fold(f64::NEG_INFINITY, f64::max);
        Grid { low: [least(0), least(1)], high: [most(0), most(1)] }
    }
    fn holds(&self, polygon: &[&[Point]], at: Point) -> bool {
        if (0..2).any(|k| !(at[k] >= self.low[k] && at[k] <= self.high[k])) {
            return false;
        }
        // Directions of the sides that the point is on.
        let mut directions = Vec::new();
        for (a, b) in polygon.iter().flat_map(|ring| sides(ring)) {
            let within = |k: usize| at[k] >= a[k].min(b[k]) && at[k] <= a[k].max(b[k]);
            if within(0) && within(1) && (b[0] - a[0]) * (at[1] - a[1]) == (b[1] - a[1]) * (at[0] - a[0]) {
                let ends = [a, b].into_iter().filter(|end| *end != at);
                directions.extend(ends.map(|end| (end[1] - at[1]).atan2(end[0] - at[0]).rem_euclid(TAU)));
            }
        }
        if directions.is_empty() {
            return crosses(polygon, at);
        }
        // Which ways lead on within the part.
        let size = [0, 1].map(|k: usize| (self.high[k] - self.low[k]) / PARTS);
        let ways = [0, 1].map(|k: usize| {
            let part = ((at[k] - self.low[k]) / size[k]).floor().min(PARTS - 1.0);
            (at[k] > self.low[k] + part * size[k], at[k] < self.low[k] + (part + 1.0) * size[k])
        });
        directions.extend([0.0, PI / 2.0, PI, PI * 1.5]);
        directions.sort_by(f64::total_cmp);
        let step = size[0].min(size[1]) * 1e-6;
        let next = directions.iter().copied().skip(1).chain([directions[0] + TAU]);
        directions.iter().zip(next).filter(|(from, to)| *from < to).any(|(from, to)| {
            let (y, x) = ((from + to) / 2.0).sin_cos();
            let open = |way: f64, (back, on): (bool, bool)| if way > 0.0 { on } else { back };
            open(x, ways[0]) && open(y, ways[1]) && crosses(polygon, [at[0] + x * step, at[1] + y * step])
        })
    }
}
