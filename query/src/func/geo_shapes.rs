//! Geometries as columns: their kind by type, their points by row.

use super::array::flat;
use super::num::*;
use super::{Call, FUNCTION, Family, Function, LowCardinality};
use crate::expr::internal;
use arrow::array::{Array, ArrayRef, AsArray, ListArray, StructArray};
use olly_types::ty::Geo;
use olly_types::{Code, Error, Result, Type};
use std::ops::Range;
use std::sync::Arc;

pub type Point = [f64; 2];

/// What functions of geometries have in common.
pub(super) const SHAPES: Function = Function {
    family: Family::Other,
    arity: (1, 1),
    low_cardinality: LowCardinality::Plain,
    plain_inside: true,
    ..FUNCTION
};

pub const FUNCTIONS: &[Function] = &[Function {
    name: "flipCoordinates",
    syntax: "flipCoordinates(geometry)",
    description: "The geometry with longitude and latitude (or x and y) in each other's place.",
    examples: &["SELECT flipCoordinates((1., 2.))"],
    infer: |a| match kind(&a[0].ty) {
        Some(_) => Ok(a[0].ty.clone()),
        None => Err(illegal(&a[0].ty, "flipCoordinates")),
    },
    eval: |c| flip(&c.array(0)?),
    ..SHAPES
}];

/// The geometry that values of a type are. Without a name an array of points is a ring.
pub(super) fn kind(ty: &Type) -> Option<Geo> {
    match ty {
        Type::Geo(geo) => Some(*geo),
        Type::Tuple(e) if matches!(&**e, [(None, Type::Float64), (None, Type::Float64)]) => Some(Geo::Point),
        Type::Array(t) => match kind(t)? {
            Geo::Point => Some(Geo::Ring),
            Geo::Ring | Geo::MultiPoint => Some(Geo::Polygon),
            Geo::LineString => Some(Geo::MultiLineString),
            Geo::Polygon => Some(Geo::MultiPolygon),
            _ => None,
        },
        _ => None,
    }
}

/// Error 36 where a type is no geometry.
pub(super) fn want(ty: &Type) -> Result<Geo> {
    kind(ty).ok_or_else(|| Error::new(Code::BadArguments, format!("Unknown geometry type {ty}")))
}

/// Whether a function looks at the names of its arguments' types, as a line and a ring are the same values.
pub(crate) fn of_geometries(function: &str) -> bool {
    ["wkt", "wkb", "svg", "flipCoordinates"].contains(&function)
        || ["polygon", "area", "perimeter"].iter().any(|start| function.starts_with(start))
}

/// The points of a column.
pub(super) struct Shapes {
    /// Where the parts of each part begin, from the rows' on.
    levels: Vec<Vec<usize>>,
    points: Vec<Point>,
}

impl Shapes {
    pub fn of(call: &Call<'_>, i: usize) -> Result<Shapes> {
        let mut items = call.array(i)?;
        let mut levels = Vec::new();
        while let Some(list) = items.as_list_opt::<i32>().cloned() {
            let mut starts = vec![0];
            starts.extend(list.offsets().lengths().scan(0, |end, n| {
                *end += n;
                Some(*end)
            }));
            levels.push(starts);
            items = flat(&list);
        }
        let columns = items.as_struct_opt().map(|s| s.columns()).unwrap_or_default();
        let [x, y] = columns else { return Err(illegal(&call.types[i], "a function of geometries")) };
        let points = decimals_as_floats(x)?.into_iter().zip(decimals_as_floats(y)?).map(|(x, y)| [x, y]).collect();
        Ok(Shapes { levels, points })
    }
    fn parts(&self, level: usize, i: usize) -> Range<usize> {
        self.levels.get(level).map_or(i..i + 1, |starts| starts[i]..starts[i + 1])
    }
    /// A row's polygons, of rings of points. What has fewer levels is in one polygon, or one ring.
    pub fn polygons(&self, row: usize) -> Vec<Vec<&[Point]>> {
        match self.levels.len() {
            0 | 1 => vec![vec![&self.points[self.parts(0, row)]]],
            2 => vec![self.parts(0, row).map(|r| &self.points[self.parts(1, r)]).collect()],
            _ => {
                let rings = |p| self.parts(1, p).map(|r| &self.points[self.parts(2, r)]).collect();
                self.parts(0, row).map(rings).collect()
            }
        }
    }
}

fn flip(array: &ArrayRef) -> Result<ArrayRef> {
    if let Some(list) = array.as_list_opt::<i32>() {
        let arrow::datatypes::DataType::List(field) = list.data_type() else { return Ok(Arc::clone(array)) };
        let items = flip(list.values())?;
        let list = ListArray::try_new(Arc::clone(field), list.offsets().clone(), items, None);
        return Ok(Arc::new(list.map_err(internal)?));
    }
    let points = array.as_struct();
    let columns = points.columns().iter().rev().cloned().collect();
    let points = StructArray::try_new(points.fields().clone(), columns, points.nulls().cloned());
    Ok(Arc::new(points.map_err(internal)?))
}
