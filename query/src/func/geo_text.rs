//! Geometries as texts and bytes: WKT, WKB, SVG.

use super::geo_shapes::{Point, SHAPES, Shapes, kind, want};
use super::num::*;
use super::text::{Texts, build, want_string};
use super::{Call, Function};
use crate::expr::metered::{self, array_of};
use arrow::array::ArrayRef;
use olly_types::ty::Geo;
use olly_types::{Code, Error, Result, Type, Value};

macro_rules! reads {
    ($name:literal, $aliases:expr, $geo:ident, $doc:literal, $example:literal, $read:expr) => {
        Function {
            name: $name,
            aliases: $aliases,
            syntax: concat!($name, "(s)"),
            description: $doc,
            examples: &[$example],
            infer: |a| want_string(&a[0].ty, $name).map(|()| Type::Geo(Geo::$geo)),
            eval: |c| {
                let texts = Texts::of(c, 0)?;
                let read = |row| $read(texts.get(row), Geo::$geo);
                array_of(&(0..c.rows).map(read).collect::<Result<Vec<Value>>>()?, c.result)
            },
            ..SHAPES
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "wkt",
        aliases: &["WKT"],
        syntax: "wkt(geometry)",
        description: "The geometry as Well-known text.",
        examples: &["SELECT wkt((0., 1.))"],
        infer: |a| want(&a[0].ty).map(|_| Type::String),
        eval: write_wkt,
        ..SHAPES
    },
    Function {
        name: "svg",
        low_cardinality: super::LowCardinality::Dictionary,
        aliases: &["SVG"],
        arity: (1, 2),
        syntax: "svg(geometry[, style])",
        description: "The geometry as elements of an SVG image, with a style of CSS.",
        examples: &["SELECT svg((0., 1.))"],
        infer: |a| {
            want(&a[0].ty)?;
            match a.get(1) {
                Some(style) => want_string(&style.ty, "svg").map(|()| Type::String),
                None => Ok(Type::String),
            }
        },
        eval: write_svg,
        ..SHAPES
    },
    Function {
        name: "wkb",
        aliases: &["WKB"],
        syntax: "wkb(geometry)",
        description: "The geometry as Well-known binary, the lowest byte first.",
        examples: &["SELECT hex(wkb(readWKTPoint('POINT(1 2)')))"],
        infer: |a| match &a[0].ty {
            Type::Geo(geo) if *geo != Geo::Ring => Ok(Type::String),
            other => Err(Error::new(Code::BadArguments, format!("wkb function is not supported for type {other}"))),
        },
        eval: write_wkb,
        ..SHAPES
    },
    reads!(
        "readWKTPoint",
        &[],
        Point,
        "The Point of a Well-known text.",
        "SELECT readWKTPoint('POINT (1.2 3.4)')",
        read_wkt
    ),
    reads!(
        "readWKTMultiPoint",
        &[],
        MultiPoint,
        "The MultiPoint of a Well-known text.",
        "SELECT readWKTMultiPoint('MULTIPOINT ((1 1), (2 2))')",
        read_wkt
    ),
    reads!(
        "readWKTLineString",
        &[],
        LineString,
        "The LineString of a Well-known text.",
        "SELECT readWKTLineString('LINESTRING (1 1, 2 2, 3 3)')",
        read_wkt
    ),
    reads!(
        "readWKTMultiLineString",
        &[],
        MultiLineString,
        "The MultiLineString of a Well-known text.",
        "SELECT readWKTMultiLineString('MULTILINESTRING ((1 1, 2 2), (4 4, 5 5))')",
        read_wkt
    ),
    reads!(
        "readWKTRing",
        &[],
        Ring,
        "The ring of a Polygon without holes in Well-known text.",
        "SELECT readWKTRing('POLYGON((0 0,3 0,3 3,0 0))')",
        read_wkt
    ),
    reads!(
        "readWKTPolygon",
        &[],
        Polygon,
        "The Polygon of a Well-known text.",
        "SELECT readWKTPolygon('POLYGON((2 0,10 0,10 10,2 0))')",
        read_wkt
    ),
    reads!(
        "readWKTMultiPolygon",
        &[],
        MultiPolygon,
        "The MultiPolygon of a Well-known text.",
        "SELECT readWKTMultiPolygon('MULTIPOLYGON(((2 0,10 0,10 10,2 0)))')",
        read_wkt
    ),
    reads!(
        "readWKBPoint",
        &["ST_PointFromWKB"],
        Point,
        "The Point of a Well-known binary.",
        "SELECT readWKBPoint(wkb(readWKTPoint('POINT(1 2)')))",
        read_wkb
    ),
    reads!(
        "readWKBMultiPoint",
        &["ST_MPointFromWKB"],
        MultiPoint,
        "The MultiPoint of a Well-known binary.",
        "SELECT readWKBMultiPoint(wkb(readWKTMultiPoint('MULTIPOINT(1 2,3 4)')))",
        read_wkb
    ),
    reads!(
        "readWKBLineString",
        &["ST_LineFromWKB"],
        LineString,
        "The LineString of a Well-known binary.",
        "SELECT readWKBLineString(wkb(readWKTLineString('LINESTRING(1 2,3 4)')))",
        read_wkb
    ),
    reads!(
        "readWKBMultiLineString",
        &["ST_MLineFromWKB"],
        MultiLineString,
        "The MultiLineString of a Well-known binary.",
        "SELECT readWKBMultiLineString(wkb(readWKTMultiLineString('MULTILINESTRING((1 2,3 4))')))",
        read_wkb
    ),
    reads!(
        "readWKBPolygon",
        &["ST_PolyFromWKB"],
        Polygon,
        "The Polygon of a Well-known binary.",
        "SELECT readWKBPolygon(wkb(readWKTPolygon('POLYGON((0 0,3 0,3 3))')))",
        read_wkb
    ),
    reads!(
        "readWKBMultiPolygon",
        &["ST_MPolyFromWKB"],
        MultiPolygon,
        "The MultiPolygon of a Well-known binary.",
        "SELECT readWKBMultiPolygon(wkb(readWKTMultiPolygon('MULTIPOLYGON(((0 0,3 0,3 3)))')))",
        read_wkb
    ),
];

/// A number with six digits, as C++'s streams write it.
fn number(x: f64, out: &mut Vec<u8>) -> Result<()> {
    if !x.is_finite() {
        let what = if x.is_nan() { "NaN" } else { "infinite" };
        return Err(Error::new(Code::IllegalTypeOfArgument, format!("Point's component must not be {what}")));
    }
    let rounded = format!("{x:.5e}");
    let (digits, exponent) = rounded.split_once('e').unwrap_or((rounded.as_str(), "0"));
    let exponent: i32 = exponent.parse().unwrap_or_default();
    let short = |s: &str| {
        if s.contains('.') { s.trim_end_matches('0').trim_end_matches('.').to_string() } else { s.to_string() }
    };
    let text = if (-4..6).contains(&exponent) {
        short(&format!("{x:.*}", (5 - exponent) as usize))
    } else {
        let sign = if exponent < 0 { '-' } else { '+' };
        format!("{}e{sign}{:02}", short(digits), exponent.abs())
    };
    out.extend_from_slice(text.as_bytes());
    Ok(())
}

/// Whether a ring ends where it begins, but for the last bit.
fn is_closed(ring: &[Point]) -> bool {
    let near = |(a, b): (&f64, &f64)| (a - b).abs() <= f64::EPSILON * a.abs().max(b.abs()).max(1.0);
    ring.first().zip(ring.last()).is_none_or(|(first, last)| first.iter().zip(last).all(near))
}

/// Points with signs between the coordinates and the points; closed where the first is to stand at the end again.
fn points(points: &[Point], between: [&str; 2], close: bool, out: &mut Vec<u8>) -> Result<()> {
    let again = points.first().filter(|_| close && !is_closed(points));
    for (i, [x, y]) in points.iter().chain(again).enumerate() {
        if i > 0 {
            out.extend_from_slice(between[1].as_bytes());
        }
        number(*x, out)?;
        out.extend_from_slice(between[0].as_bytes());
        number(*y, out)?;
    }
    Ok(())
}

fn write_wkt(call: &Call<'_>) -> Result<ArrayRef> {
    let (geo, shapes) = (want(&call.types[0])?, Shapes::of(call, 0)?);
    let close = matches!(geo, Geo::Polygon | Geo::MultiPolygon);
    let (name, _) = wkt_shape(geo);
    let several = geo == Geo::MultiPolygon;
    let between = if geo == Geo::MultiPoint { "),(" } else { "," };
    build(call.rows, |row, out| {
        out.extend_from_slice(name.as_bytes());
        out.push(b'(');
        let polygons = shapes.polygons(row);
        for (i, polygon) in polygons.iter().enumerate() {
            out.extend_from_slice(if i > 0 { b"," } else { b"" });
            out.extend_from_slice(if several { b"(" } else { b"" });
            // A polygon of nothing has no rings.
            let empty = polygon.len() == 1 && polygon[0].is_empty() && geo != Geo::MultiLineString;
            for (k, ring) in polygon.iter().enumerate().filter(|_| !empty) {
                let inner = !matches!(geo, Geo::Point | Geo::LineString);
                out.extend_from_slice(if k > 0 { b"," } else { b"" });
                out.extend_from_slice(if inner { b"(" } else { b"" });
                points(ring, [" ", between], close, out)?;
                out.extend_from_slice(if inner { b")" } else { b"" });
            }
            out.extend_from_slice(if several { b")" } else { b"" });
        }
        out.push(b')');
        Ok(())
    })
}

fn write_svg(call: &Call<'_>) -> Result<ArrayRef> {
    let (geo, shapes) = (want(&call.types[0])?, Shapes::of(call, 0)?);
    let styles = if call.args.len() > 1 { Some(Texts::of(call, 1)?) } else { None };
    // Rings of more than two points are closed, the outer one with the clock and holes against it.
    let turned = |ring: &[Point], hole: bool| {
        let mut ring = ring.to_vec();
        if let Some(first) = ring.first().copied().filter(|_| ring.len() > 2 && !is_closed(&ring)) {
            ring.push(first);
        }
        let area = ring.windows(2).fold(0.0, |sum, p| sum + (p[0][0] + p[1][0]) * (p[0][1] - p[1][1]));
        if ring.len() > 2 && (if hole { -area } else { area }) < 0.0 {
            ring.reverse();
        }
        ring
    };
    build(call.rows, |row, out| {
        let style = styles.as_ref().map_or(&b""[..], |s| s.get(row));
        let end = |out: &mut Vec<u8>, behind: &str| {
            out.extend_from_slice(b"\" style=\"");
            out.extend_from_slice(style);
            out.extend_from_slice(behind.as_bytes());
        };
        for polygon in shapes.polygons(row) {
            match geo {
                Geo::Point | Geo::MultiPoint => {
                    for [x, y] in polygon[0] {
                        out.extend_from_slice(b"<circle cx=\"");
                        number(*x, out)?;
                        out.extend_from_slice(b"\" cy=\"");
                        number(*y, out)?;
                        out.extend_from_slice(b"\" r=\"5");
                        end(out, "\"/>");
                    }
                }
                Geo::Ring => {
                    out.extend_from_slice(b"<polygon points=\"");
                    points(&turned(polygon[0], false), [",", " "], false, out)?;
                    end(out, "\"/>");
                }
                Geo::LineString | Geo::MultiLineString => {
                    for line in polygon {
                        out.extend_from_slice(b"<polyline points=\"");
                        points(line, [",", " "], false, out)?;
                        end(out, ";fill:none\"/>");
                    }
                }
                Geo::Polygon | Geo::MultiPolygon => {
                    out.extend_from_slice(b"<g fill-rule=\"evenodd\"><path d=\"");
                    for (k, ring) in polygon.into_iter().enumerate().filter(|(_, ring)| !ring.is_empty()) {
                        out.extend_from_slice(b"M ");
                        points(&turned(ring, k > 0), [",", " L "], false, out)?;
                    }
                    out.extend_from_slice(b" z ");
                    end(out, "\"/></g>");
                }
            }
        }
        Ok(())
    })
}

/// The name in Well-known text, and how many arrays the points are in.
fn wkt_shape(geo: Geo) -> (&'static str, usize) {
    match geo {
        Geo::Point => ("POINT", 0),
        Geo::MultiPoint => ("MULTIPOINT", 1),
        Geo::LineString => ("LINESTRING", 1),
        Geo::MultiLineString => ("MULTILINESTRING", 2),
        Geo::Ring => ("POLYGON", 2),
        Geo::Polygon => ("POLYGON", 2),
        Geo::MultiPolygon => ("MULTIPOLYGON", 3),
    }
}

fn is_sign(byte: &u8) -> bool {
    matches!(byte, b'(' | b')' | b',')
}

/// Words and signs of a Well-known text.
struct Words<'a> {
    all: Vec<&'a [u8]>,
    at: usize,
}

impl<'a> Words<'a> {
    fn of(text: &'a [u8]) -> Words<'a> {
        let (mut all, mut at) = (Vec::new(), 0);
        while at < text.len() {
            let rest = &text[at..];
            let n = if is_sign(&rest[0]) {
                1
            } else {
                rest.iter().position(|b| is_sign(b) || b.is_ascii_whitespace()).unwrap_or(rest.len())
            };
            if n > 0 {
                all.push(&rest[..n]);
            }
            at += n.max(1);
        }
        Words { all, at: 0 }
    }
    fn peek(&self) -> &'a [u8] {
        self.all.get(self.at).copied().unwrap_or_default()
    }
    fn take(&mut self, word: &[u8]) -> bool {
        let found = self.peek().eq_ignore_ascii_case(word);
        self.at += usize::from(found);
        found
    }
    /// Coordinates up to the next sign; those that lack are 0.
    fn point(&mut self) -> Option<Value> {
        let mut out = [0.0; 2];
        for x in &mut out {
            let word = self.peek();
            if matches!(word, b"(" | b")" | b"," | b"") {
                break;
            }
            *x = std::str::from_utf8(word).ok()?.parse().ok()?;
            self.at += 1;
        }
        Some(Value::Tuple(out.map(Value::Float).into()))
    }
    /// `depth` levels of arrays in brackets, of points. `enclosed`: each of these has brackets too.
    fn shape(&mut self, depth: usize, enclosed: bool) -> Option<Value> {
        let mut out = Vec::new();
        if depth == 0 && enclosed {
            return self.take(b"(").then(|| self.point())?.filter(|_| self.take(b")"));
        }
        if depth == 0 {
            return self.point();
        }
        if self.take(b"EMPTY") {
            return Some(Value::Array([].into()));
        }
        if !self.take(b"(") {
            return None;
        }
        while !self.take(b")") {
            let before = self.at;
            out.push(self.shape(depth - 1, enclosed)?);
            // Points may stand behind each other without a comma.
            if !self.take(b",") && depth > 1 && self.peek() != b")" {
                return None;
            }
            if self.at == before || self.at >= self.all.len() {
                return None;
            }
        }
        Some(Value::Array(out.into()))
    }
}

fn read_wkt(text: &[u8], geo: Geo) -> Result<Value> {
    let shown = || String::from_utf8_lossy(text).into_owned();
    let bad = |why: &str| Error::new(Code::CannotParseText, format!("Cannot parse WKT string: {why} in '{}'", shown()));
    let (name, depth) = wkt_shape(geo);
    // As a word, and as a part of a value.
    const WORD_BYTES: usize = 128;
    metered::ask(WORD_BYTES * text.iter().filter(|b| is_sign(b) || b.is_ascii_whitespace()).count())?;
    let mut words = Words::of(text);
    if !words.take(name.as_bytes()) {
        return Err(bad(&format!("Should start with '{name}'")));
    }
    // The first point of several tells how all are written.
    let enclosed = geo == Geo::Point || geo == Geo::MultiPoint && words.all.get(2).is_some_and(|word| *word == b"(");
    let shape = words.shape(depth, enclosed);
    let shape = shape.filter(|_| words.at == words.all.len()).ok_or_else(|| bad("it is malformed"))?;
    match (geo, shape) {
        (Geo::Ring, Value::Array(rings)) if rings.len() > 1 => Err(bad("a ring has no holes")),
        (Geo::Ring, Value::Array(rings)) => Ok(rings.first().cloned().unwrap_or_else(|| Value::Array([].into()))),
        (_, shape) => Ok(with_outer_rings(shape, geo)),
    }
}

/// A polygon has an outer ring, if an empty one.
fn with_outer_rings(shape: Value, geo: Geo) -> Value {
    match (geo, shape) {
        (Geo::Polygon, Value::Array(rings)) if rings.is_empty() => Value::Array([Value::Array([].into())].into()),
        (Geo::MultiPolygon, Value::Array(polygons)) => {
            Value::Array(polygons.iter().map(|polygon| with_outer_rings(polygon.clone(), Geo::Polygon)).collect())
        }
        (_, shape) => shape,
    }
}

/// The kind's number in Well-known binary; that of its parts, where they are geometries of their own.
fn wkb_code(geo: Geo) -> (u32, Option<Geo>) {
    match geo {
        Geo::Point => (1, None),
        Geo::LineString => (2, None),
        Geo::Ring | Geo::Polygon => (3, None),
        Geo::MultiPoint => (4, Some(Geo::Point)),
        Geo::MultiLineString => (5, Some(Geo::LineString)),
        Geo::MultiPolygon => (6, Some(Geo::Polygon)),
    }
}

fn write_wkb(call: &Call<'_>) -> Result<ArrayRef> {
    let Some(geo) = kind(&call.types[0]) else { return Err(illegal(&call.types[0], "wkb")) };
    let shapes = Shapes::of(call, 0)?;
    let count = |n: usize, out: &mut Vec<u8>| out.extend_from_slice(&(n as u32).to_le_bytes());
    let head = |geo: Geo, out: &mut Vec<u8>| {
        out.push(1);
        out.extend_from_slice(&wkb_code(geo).0.to_le_bytes());
    };
    let line = |points: &[Point], out: &mut Vec<u8>| {
        count(points.len(), out);
        points.iter().flatten().for_each(|x| out.extend_from_slice(&x.to_le_bytes()));
    };
    let rings = |polygon: &[&[Point]], out: &mut Vec<u8>| {
        // A polygon of nothing has no rings.
        let polygon = if matches!(polygon, [[]]) { &polygon[..0] } else { polygon };
        count(polygon.len(), out);
        polygon.iter().for_each(|ring| line(ring, out));
    };
    build(call.rows, |row, out| {
        head(geo, out);
        let polygons = shapes.polygons(row);
        match geo {
            Geo::Point => polygons[0][0][0].iter().for_each(|x| out.extend_from_slice(&x.to_le_bytes())),
            Geo::LineString | Geo::Ring => line(polygons[0][0], out),
            Geo::Polygon => rings(&polygons[0], out),
            Geo::MultiPoint => {
                count(polygons[0][0].len(), out);
                for point in polygons[0][0] {
                    head(Geo::Point, out);
                    point.iter().for_each(|x| out.extend_from_slice(&x.to_le_bytes()));
                }
            }
            Geo::MultiLineString => {
                count(polygons[0].len(), out);
                for part in &polygons[0] {
                    head(Geo::LineString, out);
                    line(part, out);
                }
            }
            Geo::MultiPolygon => {
                count(polygons.len(), out);
                for polygon in &polygons {
                    head(Geo::Polygon, out);
                    rings(polygon, out);
                }
            }
        }
        Ok(())
    })
}

struct Bytes<'a> {
    rest: &'a [u8],
    little: bool,
}

impl Bytes<'_> {
    fn take<const N: usize>(&mut self) -> Result<[u8; N]> {
        let Some((bytes, rest)) = self.rest.split_first_chunk::<N>() else {
            let text = format!("Cannot read all data. Bytes read: {}. Bytes expected: {N}", self.rest.len());
            return Err(Error::new(Code::CannotReadAllData, text));
        };
        self.rest = rest;
        let mut bytes = *bytes;
        if !self.little {
            bytes.reverse();
        }
        Ok(bytes)
    }
    fn list(&mut self, mut each: impl FnMut(&mut Self) -> Result<Value>) -> Result<Value> {
        let n = u32::from_le_bytes(self.take()?);
        let mut out = Vec::new();
        // What is not there ends it, whatever the number says.
        for _ in 0..n {
            out.push(each(self)?);
        }
        Ok(Value::Array(out.into()))
    }
    fn point(&mut self) -> Result<Value> {
        let (x, y) = (f64::from_le_bytes(self.take()?), f64::from_le_bytes(self.take()?));
        Ok(Value::Tuple([Value::Float(x), Value::Float(y)].into()))
    }
    fn geometry(&mut self, geo: Geo) -> Result<Value> {
        let bad = |text: &str| Error::new(Code::BadArguments, format!("Error while reading WKB format: {text}"));
        self.little = match self.rest.split_first() {
            Some((order @ 0..=1, rest)) => {
                self.rest = rest;
                *order == 1
            }
            _ => return Err(bad("Incorrect first flag")),
        };
        let (code, part) = wkb_code(geo);
        if u32::from_le_bytes(self.take()?) != code {
            return Err(bad(&format!("it is no {geo:?}")));
        }
        match (geo, part) {
            (_, Some(part)) => self.list(|b| b.geometry(part)),
            (Geo::Point, _) => self.point(),
            (Geo::LineString, _) => self.list(Self::point),
            _ => self.list(|b| b.list(Self::point)),
        }
    }
}

fn read_wkb(text: &[u8], geo: Geo) -> Result<Value> {
    Bytes { rest: text, little: true }.geometry(geo).map(|shape| with_outer_rings(shape, geo))
}
