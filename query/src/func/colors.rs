//! Colours as screens take them (sRGB) and as people see them (Oklab, and Oklch, which is Oklab by chroma and hue).
//! Source of the matrices: B. Ottosson, "A perceptual color space for image processing", 2020.

use super::num::*;
use super::{Arg, Call, FUNCTION, Family, Function, LowCardinality};
use arrow::array::{ArrayRef, AsArray, StructArray};
use olly_types::{Code, Error, Result, Type};
use std::sync::Arc;

const BASE: Function = Function {
    family: Family::Other,
    arity: (1, 2),
    low_cardinality: LowCardinality::Plain,
    plain_inside: true,
    ..FUNCTION
};

/// A radian of a degree with the digits that ClickHouse gives it.
const RADIAN: f64 = 0.017_453_292_51;
/// The degrees of a radian, likewise.
const DEGREES: f64 = 57.295_779_513_1;
/// The exponent of sRGB without another one.
const GAMMA: f64 = 2.2;
/// Chroma below which a colour is a grey, which has no hue.
const GREY: f64 = 1e-6;

macro_rules! color {
    ($name:literal, $doc:literal, $example:literal, $f:expr) => {
        Function {
            name: $name,
            syntax: concat!($name, "(color[, gamma])"),
            description: $doc,
            examples: &[$example],
            infer: |a| color(a, $name),
            eval: |c| each(c, $f),
            ..BASE
        }
    };
}

pub const FUNCTIONS: &[Function] = &[
    color!(
        "colorSRGBToOKLAB",
        "Lightness and the two axes of Oklab, of red, green and blue up to 255.",
        "SELECT round(colorSRGBToOKLAB((128, 64, 32)).1, 6)",
        oklab
    ),
    color!(
        "colorSRGBToOKLCH",
        "Lightness, chroma and hue in degrees of Oklch, of red, green and blue up to 255.",
        "SELECT round(colorSRGBToOKLCH((128, 64, 32)).3, 6)",
        |rgb, gamma| {
            let [l, a, b] = oklab(rgb, gamma);
            let chroma = (a * a + b * b).sqrt();
            if chroma.is_nan() || chroma < GREY {
                return [l, 0.0, 0.0];
            }
            let hue = b.atan2(a) * DEGREES;
            [l, chroma, if hue < 0.0 { hue + 360.0 } else { hue }]
        }
    ),
    color!(
        "colorOKLABToSRGB",
        "Red, green and blue up to 255 of a colour in Oklab.",
        "SELECT round(colorOKLABToSRGB((0.4466, 0.0991, 0.04)).1, 6)",
        srgb
    ),
    color!(
        "colorOKLCHToSRGB",
        "Red, green and blue up to 255 of a colour in Oklch.",
        "SELECT round(colorOKLCHToSRGB((0.6, 0.12, 40)).1, 6)",
        |[l, chroma, hue], gamma| srgb([l, chroma * (hue * RADIAN).cos(), chroma * (hue * RADIAN).sin()], gamma)
    ),
];

fn color(args: &[Arg], name: &str) -> Result<Type> {
    let wrong = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    let number = |t: &Type| t.is_number() || t.is_decimal();
    let Type::Tuple(parts) = &args[0].ty else {
        return wrong(format!("First argument for function {name} must be a tuple"));
    };
    if parts.len() != 3 {
        let n = parts.len();
        return wrong(format!(
            "First argument of function {name} must be a tuple of size 3, a tuple of size {n} was provided"
        ));
    }
    if parts.iter().any(|(_, t)| !number(t)) {
        return wrong(format!("Tuple elements of first argument of function {name} must be numbers"));
    }
    if args.get(1).is_some_and(|gamma| !number(&gamma.ty)) {
        return wrong(format!("Second argument of function {name} must be a number"));
    }
    Ok(Type::tuple([Type::Float64, Type::Float64, Type::Float64]))
}

fn each(call: &Call<'_>, f: impl Fn([f64; 3], f64) -> [f64; 3]) -> Result<ArrayRef> {
    let color = call.array(0)?;
    let parts = color.as_struct().columns().iter().map(decimals_as_floats).collect::<Result<Vec<_>>>()?;
    let gamma = if call.args.len() > 1 { Some(decimals_as_floats(&call.array(1)?)?) } else { None };
    let mut out = [const { Vec::new() }; 3];
    for row in 0..call.rows {
        let gamma = gamma.as_ref().map_or(GAMMA, |g| g[row]);
        let values = f([parts[0][row], parts[1][row], parts[2][row]], gamma);
        out.iter_mut().zip(values).for_each(|(column, value)| column.push(value));
    }
    let arrow::datatypes::DataType::Struct(fields) = call.result.carrier() else {
        return Err(illegal(call.result, "a function of colours"));
    };
    let columns = out.into_iter().map(array::<f64>).collect();
    Ok(Arc::new(StructArray::try_new(fields, columns, None).map_err(crate::expr::internal)?))
}

/// A matrix times a vector.
fn apply(matrix: [[f64; 3]; 3], [a, b, c]: [f64; 3]) -> [f64; 3] {
    matrix.map(|[x, y, z]| x * a + y * b + z * c)
}

fn oklab(rgb: [f64; 3], gamma: f64) -> [f64; 3] {
    let linear = rgb.map(|x| (x / 255.0).powf(gamma));
    let cones = apply(
        [
            [0.4122214708, 0.5363325363, 0.0514459929],
            [0.2119034982, 0.6806995451, 0.1073969566],
            [0.0883024619, 0.2817188376, 0.6299787005],
        ],
        linear,
    );
    apply(
        [
            [0.2104542553, 0.7936177850, -0.0040720468],
            [1.9779984951, -2.4285922050, 0.45059370996],
            [0.0259040371, 0.7827717662, -0.8086757660],
        ],
        cones.map(f64::cbrt),
    )
}

fn srgb(lab: [f64; 3], gamma: f64) -> [f64; 3] {
    let cones = apply(
        [[1.0, 0.3963377774, 0.2158037573], [1.0, -0.1055613458, -0.0638541728], [1.0, -0.0894841775, -1.2914855480]],
        lab,
    );
    let linear = apply(
        [
            [4.0767416621, -3.3077115913, 0.2309699292],
            [-1.2684380046, 2.6097574011, -0.3413193965],
            [-0.0041960863, -0.7034186147, 1.7076147010],
        ],
        cones.map(|x| x * x * x),
    );
    // A gamma of -0 is 0.
    linear.map(|x| x.clamp(0.0, 1.0).powf(1.0 / (gamma + 0.0)) * 255.0)
}
