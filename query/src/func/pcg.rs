//! O'Neill's permuted congruential generators of 128 bits, by which ClickHouse draws what a seed decides.

/// `xsl_rr_128_64`.
pub(crate) struct Pcg {
    state: u128,
    increment: u128,
}

impl Pcg {
    /// `pcg64`, with its default increment.
    pub fn new(seed: u64) -> Pcg {
        let increment = 0x5851_F42D_4C95_7F2D_1405_7B7E_F767_814F;
        let mut pcg = Pcg { state: u128::from(seed).wrapping_add(increment), increment };
        pcg.draw();
        pcg
    }

    /// `pcg64_fast`, which only multiplies.
    pub fn fast(seed: u64) -> Pcg {
        Pcg { state: u128::from(seed) | 3, increment: 0 }
    }

    pub fn draw(&mut self) -> u64 {
        self.state = self.state.wrapping_mul(0x2360_ED05_1FC6_5DA4_4385_DF64_9FCC_F645).wrapping_add(self.increment);
        ((self.state >> 64) as u64 ^ self.state as u64).rotate_right((self.state >> 122) as u32)
    }

    pub fn draw_wide(&mut self) -> u128 {
        u128::from(self.draw()) | u128::from(self.draw()) << 64
    }

    /// One of `0..n`, by drawing as many bits as that takes until they fit.
    pub fn below(&mut self, n: u32) -> u32 {
        if n < 2 {
            return 0;
        }
        let unused = (n - 1).leading_zeros();
        loop {
            let drawn = (self.draw() as u32) << unused >> unused;
            if drawn < n {
                return drawn;
            }
        }
    }
}
