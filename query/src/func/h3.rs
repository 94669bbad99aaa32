//! H3: the Earth in hexagons of 16 sizes, each with a number.

use super::array::lists;
use super::num::*;
use super::text::{Texts, build, want_string};
use super::{Arg, Call, FUNCTION, Family, Function};
use crate::expr::meter;
use crate::expr::metered::array_of;
use arrow::array::ArrayRef;
use h3o::{CellIndex, DirectedEdgeIndex, LatLng, Resolution};
use olly_types::{Code, Error, Result, Type, Value};
use std::collections::HashMap;

const BASE: Function = Function { family: Family::Other, arity: (1, 1), ..FUNCTION };

/// A function of cells, edges or resolutions: each is given as numbers, checked, and gives one value.
macro_rules! each {
    ($name:ident($($arg:ident: $kind:ident),*) -> $ty:expr, $doc:literal, $example:literal, $f:expr) => {
        Function {
            name: stringify!($name),
            arity: ([$(stringify!($arg)),*].len(), [$(stringify!($arg)),*].len()),
            syntax: stringify!($name($($arg),*)),
            description: $doc,
            examples: &[$example],
            infer: |a| {
                let wanted: &[Type] = &[$($kind::TYPE),*];
                typed(a, wanted, stringify!($name)).map(|()| $ty)
            },
            eval: |c| {
                let mut columns = (0..c.args.len()).map(|i| vals::<u64>(c, i)).collect::<Result<Vec<_>>>()?.into_iter();
                $(let $arg = columns.next().unwrap_or(Vals::One(0));)*
                let mut out = Vec::with_capacity(c.rows);
                for row in 0..c.rows {
                    if row % 1024 == 0 {
                        meter::tick()?;
                    }
                    if c.context.modes.cells_or_default && is_no_cell(&[$($kind::of($arg.get(row), "").err()),*]) {
                        out.push(of_no_cell(c.result));
                        continue;
                    }
                    let value: Result<Value> = $f($($kind::of($arg.get(row), stringify!($name))?),*);
                    out.push(value?);
                }
                array_of(&out, c.result)
            },
            ..BASE
        }
    };
}

macro_rules! distance {
    ($name:literal, $doc:literal, $f:ident) => {
        Function {
            name: $name,
            arity: (4, 4),
            syntax: concat!($name, "(lat1, lon1, lat2, lon2)"),
            description: $doc,
            examples: &[concat!("SELECT round(", $name, "(-10., 0., 10., 0.), 3)")],
            infer: |a| {
                let four = [const { Type::Float64 }; 4];
                typed(a, &four, $name).map(|()| Type::Float64)
            },
            eval: |c| distances(c, LatLng::$f),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "geoToH3",
        arity: (3, 3),
        syntax: "geoToH3(lat, lon, resolution)",
        description: "The cell in which a place lies.",
        examples: &["SELECT geoToH3(55.71290588, 37.79506683, 15)"],
        infer: |a| typed(a, &[Type::Float64, Type::Float64, Type::UInt8], "geoToH3").map(|()| Type::UInt64),
        eval: |c| {
            let (lat, lon, size) = (vals::<f64>(c, 0)?, vals::<f64>(c, 1)?, vals::<u64>(c, 2)?);
            let cell = |row| {
                let (lat, lon) = (lat.get(row), lon.get(row));
                Ok(u64::from(place(lat, lon)?.to_cell(Size::of(size.get(row), "geoToH3")?)))
            };
            Ok(array((0..c.rows).map(cell).collect::<Result<Vec<u64>>>()?))
        },
        ..BASE
    },
    Function {
        name: "stringToH3",
        syntax: "stringToH3(s)",
        description: "The number of a cell from its hexadecimal text.",
        examples: &["SELECT stringToH3('89184926cc3ffff')"],
        infer: |a| want_string(&a[0].ty, "stringToH3").map(|()| Type::UInt64),
        eval: |c| {
            let texts = Texts::of(c, 0)?;
            let number = |row| {
                let text = String::from_utf8_lossy(texts.get(row)).into_owned();
                let digits = text.trim_start_matches("0x").trim_end_matches('\0');
                u64::from_str_radix(digits, 16).ok().filter(|n| *n != 0).ok_or_else(|| {
                    let text = format!("Invalid H3 index: {text} in function stringToH3");
                    Error::new(Code::IllegalTypeOfArgument, text)
                })
            };
            Ok(array((0..c.rows).map(number).collect::<Result<Vec<u64>>>()?))
        },
        ..BASE
    },
    Function {
        name: "h3ToString",
        syntax: "h3ToString(index)",
        description: "The hexadecimal text of a cell's number.",
        examples: &["SELECT h3ToString(617420388352917503)"],
        infer: |a| typed(a, &[Type::UInt64], "h3ToString").map(|()| Type::String),
        eval: |c| {
            let numbers = vals::<u64>(c, 0)?;
            build(c.rows, |row, out| {
                out.extend(format!("{:x}", numbers.get(row)).into_bytes());
                Ok(())
            })
        },
        ..BASE
    },
    each!(
        h3IsValid(index: Number) -> Type::UInt8,
        "Whether the number is a cell's.",
        "SELECT h3IsValid(630814730351855103)",
        |n: u64| flag(CellIndex::try_from(n).is_ok())
    ),
    each!(
        h3GetResolution(index: Cell) -> Type::UInt8,
        "The cell's resolution, 0 to 15.",
        "SELECT h3GetResolution(617420388352917503)",
        |c: CellIndex| unsigned(u8::from(c.resolution()))
    ),
    each!(
        h3GetBaseCell(index: Cell) -> Type::UInt8,
        "Number of the cell of resolution 0 that the cell lies in.",
        "SELECT h3GetBaseCell(612916788725809151)",
        |c: CellIndex| unsigned(u8::from(c.base_cell()))
    ),
    each!(
        h3IsPentagon(index: Cell) -> Type::UInt8,
        "Whether the cell is one of the pentagons.",
        "SELECT h3IsPentagon(644721767722457330)",
        |c: CellIndex| flag(c.is_pentagon())
    ),
    each!(
        h3IsResClassIII(index: Cell) -> Type::UInt8,
        "Whether the cell's resolution is odd.",
        "SELECT h3IsResClassIII(617420388352917503)",
        |c: CellIndex| flag(c.resolution().is_class3())
    ),
    each!(
        h3CellAreaM2(index: Cell) -> Type::Float64,
        "The cell's area in square metres.",
        "SELECT round(h3CellAreaM2(579205133326352383))",
        |c: CellIndex| float(c.area_m2())
    ),
    each!(
        h3CellAreaRads2(index: Cell) -> Type::Float64,
        "The cell's area in square radians.",
        "SELECT round(h3CellAreaRads2(579205133326352383), 6)",
        |c: CellIndex| float(c.area_rads2())
    ),
    each!(
        h3GetFaces(index: Cell) -> Type::array(Type::UInt8),
        "The faces of the icosahedron that the cell touches.",
        "SELECT h3GetFaces(599686042433355775)",
        |c: CellIndex| {
            let faces: Vec<Value> = c.icosahedron_faces().iter().map(|f| Value::UInt(u64::from(u8::from(f)))).collect();
            if faces.len() > 1 {
                return Err(Error::unsupported("h3GetFaces of a cell on several faces (their order is not known)"));
            }
            Ok(Value::Array(faces.into()))
        }
    ),
    each!(
        h3ToGeo(index: Cell) -> named("latitude", "longitude", Type::Float64),
        "Latitude and longitude of the cell's middle.",
        "SELECT round(h3ToGeo(644325524701193974).1, 6)",
        |c: CellIndex| Ok(corner(LatLng::from(c)))
    ),
    each!(
        h3ToGeoBoundary(index: Cell) -> places(),
        "Latitudes and longitudes of the cell's corners.",
        "SELECT length(h3ToGeoBoundary(644325524701193974))",
        |c: CellIndex| corners(&c.boundary())
    ),
    each!(
        h3ToParent(index: Cell, resolution: Size) -> Type::UInt64,
        "The cell of a lower resolution that the cell lies in, 0 where there is none.",
        "SELECT h3ToParent(599405990164561919, 3)",
        |c: CellIndex, size| unsigned(c.parent(size).map_or(0, u64::from))
    ),
    each!(
        h3ToCenterChild(index: Cell, resolution: Size) -> Type::UInt64,
        "The cell of a higher resolution in the middle of the cell.",
        "SELECT h3ToCenterChild(577023702256844799, 1)",
        |c: CellIndex, size| {
            let lower = || Error::unsupported("h3ToCenterChild of a lower resolution");
            unsigned(u64::from(c.center_child(size).ok_or_else(lower)?))
        }
    ),
    each!(
        h3ToChildren(index: Cell, resolution: Size) -> Type::array(Type::UInt64),
        "The cells of a higher resolution in the cell.",
        "SELECT length(h3ToChildren(599405990164561919, 6))",
        |c: CellIndex, size| {
            many(c.children_count(size))?;
            // None of a lower resolution.
            if size < c.resolution() { Ok(Value::Array([].into())) } else { cells(c.children(size)) }
        }
    ),
    each!(
        h3kRing(index: Cell, k: Steps) -> Type::array(Type::UInt64),
        "The cells up to k steps away.",
        "SELECT length(h3kRing(644325529233966508, 1))",
        |c: CellIndex, k: u64| {
            many(k.saturating_mul(k).saturating_mul(3))?;
            match c.grid_disk_fast(k as u32).collect::<Option<Vec<CellIndex>>>() {
                Some(rings) => cells(rings.into_iter()),
                None => cells(near_pentagon(c, k as u32)?.into_iter().flatten()),
            }
        }
    ),
    each!(
        h3HexRing(index: Cell, k: Step) -> Type::array(Type::UInt64),
        "The cells k steps away.",
        "SELECT length(h3HexRing(590080540275638271, toUInt16(1)))",
        |c: CellIndex, k: u64| {
            many(k.saturating_mul(6))?;
            let ring: Option<Vec<CellIndex>> = c.grid_ring_fast(k as u32).collect();
            let ring = ring.ok_or_else(|| Error::new(Code::IncorrectData, "there is a pentagon within the ring"))?;
            cells(ring.into_iter())
        }
    ),
    each!(
        h3Distance(start: Cell, end: Cell) -> Type::Int64,
        "Steps between two cells; -1 where they cannot be counted.",
        "SELECT h3Distance(590080540275638271, 590103561300344831)",
        |a: CellIndex, b| Ok(Value::Int(a.grid_distance(b).map_or(-1, i64::from)))
    ),
    each!(
        h3Line(start: Cell, end: Cell) -> Type::array(Type::UInt64),
        "The cells on the way between two.",
        "SELECT length(h3Line(590080540275638271, 590103561300344831))",
        |a: CellIndex, b| {
            let path: Vec<_> = a.grid_path_cells(b).map_err(|e| apart("h3Line", &e))?;
            cells(path.into_iter())
        }
    ),
    each!(
        h3IndexesAreNeighbors(a: Cell, b: Cell) -> Type::UInt8,
        "Whether the cells share an edge.",
        "SELECT h3IndexesAreNeighbors(617420388351344639, 617420388352655359)",
        |a: CellIndex, b| flag(a.is_neighbor_with(b).unwrap_or(false))
    ),
    each!(
        h3GetUnidirectionalEdge(origin: Cell, destination: Cell) -> Type::UInt64,
        "The edge from a cell to its neighbour, 0 where it is none.",
        "SELECT h3GetUnidirectionalEdge(599686042433355775, 599686043507097599)",
        |a: CellIndex, b| unsigned(a.edge(b).map_or(0, u64::from))
    ),
    each!(
        h3GetUnidirectionalEdgesFromHexagon(index: Cell) -> Type::array(Type::UInt64),
        "The edges from a cell to its neighbours.",
        "SELECT length(h3GetUnidirectionalEdgesFromHexagon(599686042433355775))",
        |c: CellIndex| {
            // A pentagon's missing edge is 0.
            let mut edges: Vec<u64> = c.edges().map(u64::from).chain(c.is_pentagon().then_some(0)).collect();
            edges.sort_unstable();
            Ok(Value::Array(edges.into_iter().map(Value::UInt).collect()))
        }
    ),
    each!(
        h3UnidirectionalEdgeIsValid(index: Number) -> Type::UInt8,
        "Whether the number is an edge's.",
        "SELECT h3UnidirectionalEdgeIsValid(1248204388774707199)",
        |n: u64| flag(DirectedEdgeIndex::try_from(n).is_ok())
    ),
    each!(
        h3GetOriginIndexFromUnidirectionalEdge(edge: Edge) -> Type::UInt64,
        "The cell from which an edge leads.",
        "SELECT h3GetOriginIndexFromUnidirectionalEdge(1248204388774707199)",
        |e: DirectedEdgeIndex| unsigned(u64::from(e.origin()))
    ),
    each!(
        h3GetDestinationIndexFromUnidirectionalEdge(edge: Edge) -> Type::UInt64,
        "The cell to which an edge leads.",
        "SELECT h3GetDestinationIndexFromUnidirectionalEdge(1248204388774707199)",
        |e: DirectedEdgeIndex| unsigned(u64::from(e.destination()))
    ),
    each!(
        h3GetIndexesFromUnidirectionalEdge(edge: Edge) -> named("origin", "destination", Type::UInt64),
        "The cells between which an edge leads.",
        "SELECT h3GetIndexesFromUnidirectionalEdge(1248204388774707199)",
        |e: DirectedEdgeIndex| {
            let (a, b) = e.cells();
            Ok(Value::Tuple([Value::UInt(a.into()), Value::UInt(b.into())].into()))
        }
    ),
    each!(
        h3GetUnidirectionalEdgeBoundary(edge: Edge) -> places(),
        "Latitudes and longitudes of an edge's ends.",
        "SELECT length(h3GetUnidirectionalEdgeBoundary(1248204388774707199))",
        |e: DirectedEdgeIndex| corners(&e.boundary())
    ),
    each!(
        h3ExactEdgeLengthM(edge: Edge) -> Type::Float64,
        "An edge's length in metres.",
        "SELECT round(h3ExactEdgeLengthM(1310277011704381439))",
        |e: DirectedEdgeIndex| float(e.length_m())
    ),
    each!(
        h3ExactEdgeLengthKm(edge: Edge) -> Type::Float64,
        "An edge's length in kilometres.",
        "SELECT round(h3ExactEdgeLengthKm(1310277011704381439))",
        |e: DirectedEdgeIndex| float(e.length_km())
    ),
    each!(
        h3ExactEdgeLengthRads(edge: Edge) -> Type::Float64,
        "An edge's length in radians.",
        "SELECT round(h3ExactEdgeLengthRads(1310277011704381439), 6)",
        |e: DirectedEdgeIndex| float(e.length_rads())
    ),
    each!(
        h3EdgeAngle(resolution: Size) -> Type::Float64,
        "Mean length of an edge in degrees.",
        "SELECT round(h3EdgeAngle(10), 9)",
        |r: Resolution| float((ten_digits(r.edge_length_m()) / EARTH_RADIUS).to_degrees())
    ),
    each!(
        h3EdgeLengthM(resolution: Size) -> Type::Float64,
        "Mean length of an edge in metres.",
        "SELECT h3EdgeLengthM(15)",
        |r: Resolution| float(ten_digits(r.edge_length_m()))
    ),
    each!(
        h3EdgeLengthKm(resolution: Size) -> Type::Float64,
        "Mean length of an edge in kilometres.",
        "SELECT h3EdgeLengthKm(15)",
        |r: Resolution| float(ten_digits(r.edge_length_km()))
    ),
    each!(
        h3HexAreaM2(resolution: Size) -> Type::Float64,
        "Mean area of a cell in square metres.",
        "SELECT h3HexAreaM2(13)",
        |r: Resolution| float(r.area_m2())
    ),
    each!(
        h3HexAreaKm2(resolution: Size) -> Type::Float64,
        "Mean area of a cell in square kilometres.",
        "SELECT h3HexAreaKm2(13)",
        |r: Resolution| float(r.area_km2())
    ),
    each!(
        h3NumHexagons(resolution: Size) -> Type::Int64,
        "Number of cells.",
        "SELECT h3NumHexagons(3)",
        |r: Resolution| Ok(Value::Int(r.cell_count() as i64))
    ),
    each!(
        h3GetPentagonIndexes(resolution: Size) -> Type::array(Type::UInt64),
        "The twelve pentagons.",
        "SELECT length(h3GetPentagonIndexes(3))",
        |r: Resolution| cells(r.pentagons())
    ),
    Function {
        name: "h3GetRes0Indexes",
        arity: (0, 0),
        syntax: "h3GetRes0Indexes()",
        description: "All cells of resolution 0.",
        examples: &["SELECT length(h3GetRes0Indexes())"],
        infer: |_| Ok(Type::array(Type::UInt64)),
        eval: |c| {
            let all: Vec<u64> = CellIndex::base_cells().map(u64::from).collect();
            let numbers: Vec<u64> = (0..c.rows).flat_map(|_| all.iter().copied()).collect();
            lists(c.result, vec![all.len(); c.rows], array(numbers))
        },
        ..BASE
    },
    distance!("h3PointDistM", "Metres between two places of degrees.", distance_m),
    distance!("h3PointDistKm", "Kilometres between two places of degrees.", distance_km),
    distance!("h3PointDistRads", "Radians between two places of degrees.", distance_rads),
];

/// Arguments of the types that are wanted; Nothing stands for any unsigned integer.
fn typed(args: &[Arg], wanted: &[Type], name: &str) -> Result<()> {
    let fits = |ty: &Type, wanted: &Type| match wanted {
        Type::Nothing => ty.is_unsigned_integer() && *ty != Type::Bool,
        wanted => ty == wanted,
    };
    match args.iter().zip(wanted).enumerate().find(|(_, (a, w))| !fits(&a.ty, w)) {
        Some((i, (arg, wanted))) => {
            let text = format!("Illegal type {} of argument {} of function {name}. Must be {wanted}", arg.ty, i + 1);
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
        None => Ok(()),
    }
}

/// What an argument is, with the type that it must have.
macro_rules! kind {
    ($name:ident, $ty:ident, $of:ty, $check:expr) => {
        struct $name;
        impl $name {
            const TYPE: Type = Type::$ty;
            fn of(n: u64, name: &str) -> Result<$of> {
                let check: fn(u64, &str) -> Result<$of> = $check;
                check(n, name)
            }
        }
    };
}
kind!(Number, UInt64, u64, |n, _| Ok(n));
kind!(Step, UInt16, u64, |n, _| Ok(n));
kind!(Steps, Nothing, u64, |n, _| Ok(n));
kind!(Cell, UInt64, CellIndex, |n, _| {
    CellIndex::try_from(n).map_err(|_| Error::new(Code::IncorrectData, format!("Invalid H3 cell index: {n}")))
});
kind!(Edge, UInt64, DirectedEdgeIndex, |n, _| {
    let invalid = |_| Error::new(Code::IncorrectData, format!("Invalid H3 directed edge index: {n}"));
    DirectedEdgeIndex::try_from(n).map_err(invalid)
});
kind!(Size, UInt8, Resolution, |n, name| {
    u8::try_from(n).ok().and_then(|n| Resolution::try_from(n).ok()).ok_or_else(|| {
        let text = format!(
            "The argument 'resolution' ({n}) of function {name} is out of bounds because the maximum resolution in H3 library is 15"
        );
        Error::new(Code::ArgumentOutOfBound, text)
    })
});

/// Whether all that is wrong with a row's arguments is a number that is no cell or edge.
fn is_no_cell(errors: &[Option<Error>]) -> bool {
    errors.iter().any(Option::is_some) && errors.iter().flatten().all(|e| e.code == Code::IncorrectData)
}

/// What is given for it under `functions_h3_default_if_invalid`. Only a distance is signed, and 0 would be one.
fn of_no_cell(ty: &Type) -> Value {
    if *ty.base() == Type::Int64 { Value::Int(-1) } else { Value::default_of(ty.base()) }
}

fn unsigned(n: impl Into<u64>) -> Result<Value> {
    Ok(Value::UInt(n.into()))
}
fn flag(yes: bool) -> Result<Value> {
    unsigned(yes)
}
fn float(x: f64) -> Result<Value> {
    Ok(Value::Float(x))
}

fn place(lat: f64, lon: f64) -> Result<LatLng> {
    let wrong = |_| Error::new(Code::IncorrectData, format!("Incorrect coordinates latitude: {lat}, longitude: {lon}"));
    LatLng::new(lat, lon).map_err(wrong)
}

/// Latitude and longitude.
fn corner(place: LatLng) -> Value {
    Value::Tuple([Value::Float(place.lat()), Value::Float(place.lng())].into())
}
fn corners(places: &[LatLng]) -> Result<Value> {
    Ok(Value::Array(places.iter().map(|p| corner(*p)).collect()))
}
/// A tuple of two values of a type.
fn named(first: &str, second: &str, ty: Type) -> Type {
    Type::Tuple([(Some(first.into()), ty.clone()), (Some(second.into()), ty)].into())
}
fn places() -> Type {
    Type::array(Type::tuple([Type::Float64, Type::Float64]))
}

/// Asks for the room of as many cells.
fn many(n: u64) -> Result<()> {
    meter::more(usize::try_from(n.saturating_mul(size_of::<Value>() as u64 * 2)).unwrap_or(usize::MAX))
}
fn cells(cells: impl Iterator<Item = CellIndex>) -> Result<Value> {
    Ok(Value::Array(cells.map(|c| Value::UInt(c.into())).collect()))
}

/// The cells up to `k` steps away where a pentagon breaks the rings. H3 then walks depth first and leaves them in a hash table,
/// whose order ClickHouse shows.
fn near_pentagon(origin: CellIndex, k: u32) -> Result<Vec<Option<CellIndex>>> {
    /// Numbers of a cell's edges, in the order of the walk.
    const WAYS: [u8; 6] = [2, 3, 1, 5, 4, 6];
    let size = h3o::max_grid_disk_size(k);
    // The room of the table, and of the steps to each cell.
    many(size)?;
    let mut table: Vec<Option<CellIndex>> = vec![None; size as usize];
    let mut steps_to: HashMap<CellIndex, u32> = HashMap::new();
    let mut open = vec![(origin, 0u32)];
    let mut work = meter::Comparisons::default();
    while let Some((cell, steps)) = open.pop() {
        work.add(WAYS.len())?;
        match steps_to.get(&cell) {
            Some(known) if *known <= steps => continue,
            Some(_) => {}
            None => {
                let (before, from) = table.split_at_mut((u64::from(cell) % size) as usize);
                if let Some(free) = from.iter_mut().chain(before).find(|slot| slot.is_none()) {
                    *free = Some(cell);
                }
            }
        }
        steps_to.insert(cell, steps);
        if steps < k {
            let edges = WAYS.iter().rev().filter_map(|way| cell.edges().find(|e| u8::from(e.edge()) == *way));
            open.extend(edges.map(|edge| (edge.destination(), steps + 1)));
        }
    }
    Ok(table)
}

fn apart(name: &str, error: &h3o::error::LocalIjError) -> Error {
    Error::new(Code::IncorrectData, format!("function {name}: {error}"))
}

/// In metres: that of the sphere with the area of WGS 84, as H3 has it.
const EARTH_RADIUS: f64 = 6_371_007.180_918_475;

/// Lengths are told with ten digits, nine of them behind the point at most.
fn ten_digits(x: f64) -> f64 {
    let whole = x.max(1.0).log10().floor() as usize + 1;
    format!("{x:.*}", 10usize.saturating_sub(whole).min(9)).parse().unwrap_or(x)
}

fn distances(call: &Call<'_>, f: impl Fn(LatLng, LatLng) -> f64) -> Result<ArrayRef> {
    let columns = (0..4).map(|i| vals::<f64>(call, i)).collect::<Result<Vec<_>>>()?;
    let of = |row: usize| {
        let [a, b, c, d] = [0, 1, 2, 3].map(|i: usize| columns[i].get(row));
        Ok(f(place(a, b)?, place(c, d)?))
    };
    Ok(array((0..call.rows).map(of).collect::<Result<Vec<f64>>>()?))
}
