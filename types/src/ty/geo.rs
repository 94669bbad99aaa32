//! Geometries: names that ClickHouse gives to points and to arrays of them (source: ClickHouse `src/DataTypes/DataTypeCustomGeo.cpp`).

use super::Type;
use std::sync::LazyLock;

/// A geometry's type.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Geo {
    Point,
    MultiPoint,
    Ring,
    LineString,
    MultiLineString,
    Polygon,
    MultiPolygon,
}

impl Geo {
    pub const ALL: [Geo; 7] = [
        Geo::Point,
        Geo::MultiPoint,
        Geo::Ring,
        Geo::LineString,
        Geo::MultiLineString,
        Geo::Polygon,
        Geo::MultiPolygon,
    ];

    /// The type whose values these are.
    pub fn shape(self) -> &'static Type {
        static POINT: LazyLock<Type> = LazyLock::new(|| Type::tuple([Type::Float64, Type::Float64]));
        static POINTS: LazyLock<Type> = LazyLock::new(|| Type::array(Type::Geo(Geo::Point)));
        static LINES: LazyLock<Type> = LazyLock::new(|| Type::array(Type::Geo(Geo::LineString)));
        static RINGS: LazyLock<Type> = LazyLock::new(|| Type::array(Type::Geo(Geo::Ring)));
        static POLYGONS: LazyLock<Type> = LazyLock::new(|| Type::array(Type::Geo(Geo::Polygon)));
        match self {
            Geo::Point => &POINT,
            Geo::MultiPoint | Geo::Ring | Geo::LineString => &POINTS,
            Geo::MultiLineString => &LINES,
            Geo::Polygon => &RINGS,
            Geo::MultiPolygon => &POLYGONS,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn geometries_are_arrays_of_points() {
        let shape = "Array(Array(Array(Tuple(Float64, Float64))))";
        assert_eq!(Type::Geo(Geo::MultiPolygon).without_names().to_string(), shape);
        for geo in Geo::ALL {
            let ty = Type::Geo(geo);
            assert_eq!(Type::parse(&ty.to_string()), Ok(ty.clone()));
            assert_eq!(ty.carrier(), ty.without_names().carrier());
        }
        assert!(Type::parse("point").is_err());
        assert!(Type::parse("Nullable(Ring)").is_err());
    }
}
