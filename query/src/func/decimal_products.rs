//! Products and quotients of decimals in 76 digits, with as many behind the point as are asked for.

use super::num::{Vals, overflow, try_zip};
use super::wide::{column, numbers, power};
use super::{Arg, Call, FUNCTION, Family, Function};
use arrow::array::ArrayRef;
use arrow::datatypes::i256;
use olly_types::{Code, Error, Result, Type, Value};

const BASE: Function = Function { family: Family::Arithmetic, arity: (2, 3), ..FUNCTION };

pub const FUNCTIONS: &[Function] = &[
    Function {
        name: "multiplyDecimal",
        syntax: "multiplyDecimal(a, b[, scale])",
        description: "The product of two decimals, cut to a scale: the greater one of the two where none is given.",
        examples: &["SELECT multiplyDecimal(toDecimal256(-12, 0), toDecimal32(-2.1, 1), 1)"],
        infer: |a| result_type(a, "multiplyDecimal"),
        eval: |c| {
            let (own, scale) = scales(c);
            let spare = power((own[0] + own[1]).saturating_sub(scale));
            let more = power(scale.saturating_sub(own[0] + own[1]));
            each(c, |a, b| {
                let product = a.checked_mul(b).ok_or_else(too_large)?;
                product.wrapping_div(spare).checked_mul(more).ok_or_else(too_large)
            })
        },
        ..BASE
    },
    Function {
        name: "divideDecimal",
        syntax: "divideDecimal(a, b[, scale])",
        description: "The quotient of two decimals, cut to a scale: the greater one of the two where none is given.",
        examples: &["SELECT divideDecimal(toDecimal256(-12, 0), toDecimal32(2.1, 1), 10)"],
        infer: |a| result_type(a, "divideDecimal"),
        eval: |c| {
            let (own, scale) = scales(c);
            let more = power((scale + own[1]).saturating_sub(own[0]));
            let spare = power(own[0].saturating_sub(scale + own[1]));
            each(c, |a, b| {
                if b == i256::ZERO {
                    return Err(Error::new(Code::IllegalDivision, "Division by zero"));
                }
                Ok(a.checked_mul(more).ok_or_else(too_large)?.wrapping_div(b).wrapping_div(spare))
            })
        },
        ..BASE
    },
];

fn too_large() -> Error {
    Error::new(Code::DecimalOverflow, "Numeric overflow: result bigger that Decimal256")
}

fn result_type(args: &[Arg], name: &str) -> Result<Type> {
    let illegal = |text: String| Err(Error::new(Code::IllegalTypeOfArgument, text));
    let digits: Vec<u8> = args.iter().take(2).filter_map(|a| a.ty.decimal_digits()).map(|(_, scale)| scale).collect();
    let [a, b] = digits[..] else { return illegal(format!("Arguments for {name} function must be Decimal")) };
    let Some(scale) = args.get(2) else { return Ok(Type::decimal(76, a.max(b))) };
    match scale.constant.as_ref().map(Value::as_i128) {
        None => {
            let text = format!("Illegal column of third argument of function {name}. Should be constant UInt8");
            Err(Error::new(Code::IllegalColumn, text))
        }
        Some(Some(n @ 0..=76)) => Ok(Type::decimal(76, n as u8)),
        _ => illegal(format!("Illegal value of third argument of function {name}: must be integer in range [0, 76]")),
    }
}

/// Digits behind the points of the arguments, and of the result.
fn scales(call: &Call<'_>) -> ([u32; 2], u32) {
    let of = |ty: &Type| ty.decimal_digits().map_or(0, |(_, scale)| u32::from(scale));
    ([of(&call.types[0]), of(&call.types[1])], of(call.result))
}

fn each(call: &Call<'_>, f: impl Fn(i256, i256) -> Result<i256>) -> Result<ArrayRef> {
    let values = |i: usize| Ok::<_, Error>(Vals::Many(numbers(&call.array(i)?, &call.types[i])?.into()));
    let most = power(76);
    let fits = |n: i256| if n < most && n > most.wrapping_neg() { Ok(n) } else { Err(overflow()) };
    column(try_zip(&values(0)?, &values(1)?, call.rows, |a, b| f(a, b).and_then(fits))?, call.result)
}
