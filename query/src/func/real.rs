//! Float32 and Float64 as one.

use super::num::Native;

/// A float that a function computes in.
pub trait Real:
    Native
    + Default
    + std::ops::Add<Output = Self>
    + std::ops::Sub<Output = Self>
    + std::ops::Mul<Output = Self>
    + std::ops::Div<Output = Self>
{
    fn abs(self) -> Self;
    fn sqrt(self) -> Self;
    fn larger(self, other: Self) -> Self;
    /// `self + a * b`, rounded once.
    fn plus_product(self, a: Self, b: Self) -> Self;
    /// Powers are taken in 64 bits.
    fn power(self, p: f64) -> Self;
}
macro_rules! real {
    ($t:ty) => {
        impl Real for $t {
            fn abs(self) -> Self {
                <$t>::abs(self)
            }
            fn sqrt(self) -> Self {
                <$t>::sqrt(self)
            }
            fn larger(self, other: Self) -> Self {
                <$t>::max(self, other)
            }
            fn plus_product(self, a: Self, b: Self) -> Self {
                a.mul_add(b, self)
            }
            fn power(self, p: f64) -> Self {
                f64::from(self).powf(p) as $t
            }
        }
    };
}
real!(f32);
real!(f64);
