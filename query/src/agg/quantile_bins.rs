//! What `quantile` keeps of many values: how many there are, and the least and the greatest, of each of some thousand bins.
//!
//! A bin has the values that are one Float64 but for their last bits. As few bits are left out as make the bins few enough: the uniform
//! collapse of UDDSketch (Epicoco et al., "UDDSketch: Accurate Tracking of Quantiles in Data Streams", 2020). So up to [`MOST`] distinct
//! floats stay apart, and of values within 32 powers of two no bin is wider than 1/128 of its values.
//!
//! Invariant: the bins depend on the values alone, not on their order nor on how states were merged.

use super::ranked::{Ranked, Spread, damaged};
use super::whole::Word;
use crate::state::Reader;
use olly_types::Result;

const MOST: usize = 4096;
/// Of the table in which bins are looked up.
const SLOTS: usize = 4 * MOST;
/// Without so many bits sign and exponent are left, which have [`MOST`] values.
const MOST_CUT: u8 = 52;

/// How many of their last bits must be left out for two values to be one.
#[inline]
fn bits_apart<T: Ranked>(a: T, b: T) -> u8 {
    (u64::BITS - (a.float().to_bits() ^ b.float().to_bits()).leading_zeros()) as u8
}

#[derive(Clone, Copy)]
struct Bin<T> {
    least: T,
    greatest: T,
    count: u64,
}

impl<T: Ranked> Bin<T> {
    #[inline]
    fn join(&mut self, other: Bin<T>) {
        self.least = std::cmp::min_by(self.least, other.least, T::order);
        self.greatest = std::cmp::max_by(self.greatest, other.greatest, T::order);
        self.count = self.count.saturating_add(other.count);
    }
}

/// State: the number of bits that are left out as a byte; then of each bin, ascending, its least and greatest value and its count.
#[derive(Clone)]
pub(super) struct Bins<T> {
    bins: Vec<Bin<T>>,
    cut: u8,
}

impl<T> Default for Bins<T> {
    fn default() -> Self {
        Bins { bins: Vec::new(), cut: 0 }
    }
}

impl<T: Spread> Bins<T> {
    pub(super) fn add(&mut self, mut values: Vec<T>) {
        self.count_known(&mut values);
        if values.is_empty() {
            return;
        }
        values.sort_unstable_by(T::order);
        let runs = values.chunk_by(|a, b| bits_apart(*a, *b) <= self.cut);
        self.bins.extend(runs.map(|run| Bin { least: run[0], greatest: run[run.len() - 1], count: run.len() as u64 }));
        self.collapse();
    }

    /// Takes out values whose bin is there, and is found by its last bits. That is nearly all, and spares their sort.
    fn count_known(&mut self, values: &mut Vec<T>) {
        if values.is_empty() || self.bins.is_empty() {
            return;
        }
        let slot = |value: T| (value.float().to_bits() >> self.cut) as usize % SLOTS;
        let mut numbers = vec![u16::MAX; SLOTS];
        self.bins.iter().zip(0..).for_each(|(bin, number)| numbers[slot(bin.least)] = number);
        values.retain(|&value| {
            let bin = self.bins.get_mut(usize::from(numbers[slot(value)]));
            let own = bin.filter(|bin| bits_apart(bin.least, value) <= self.cut);
            own.map(|bin| bin.join(Bin { least: value, greatest: value, count: 1 })).is_none()
        });
    }

    pub(super) fn merge(&mut self, state: &[u8]) -> Result<()> {
        let (mut state, mut more) = (Reader(state), Vec::new());
        let cut = u8::take(&mut state)?;
        while !state.is_empty() && more.len() < MOST {
            more.push(Bin { least: T::read(&mut state)?, greatest: T::read(&mut state)?, count: state.u64()? });
        }
        let is_bin = |bin: &Bin<T>| {
            bin.count > 0 && bin.least.order(&bin.greatest).is_le() && bits_apart(bin.least, bin.greatest) <= cut
        };
        if !state.is_empty() || cut > MOST_CUT || more.is_empty() || !more.iter().all(is_bin) {
            return Err(damaged());
        }
        self.cut = self.cut.max(cut);
        self.bins.extend(more);
        self.collapse();
        Ok(())
    }

    /// Puts the bins in order, and joins neighbours until they are few enough.
    fn collapse(&mut self) {
        // They are two runs, which this sort merges.
        self.bins.sort_by(|a, b| a.least.order(&b.least));
        let mut borders = [0; u64::BITS as usize + 1];
        self.bins.windows(2).for_each(|pair| borders[usize::from(bits_apart(pair[0].least, pair[1].least))] += 1);
        while borders[usize::from(self.cut) + 1..].iter().sum::<usize>() >= MOST {
            self.cut += 1;
        }
        self.bins.dedup_by(|next, bin| {
            let is_same = bits_apart(bin.least, next.least) <= self.cut;
            if is_same {
                bin.join(*next);
            }
            is_same
        });
        self.bins.shrink_to_fit();
    }

    pub(super) fn save(&self, out: &mut Vec<u8>) {
        self.cut.put(out);
        for bin in &self.bins {
            bin.least.wide().put(out);
            bin.greatest.wide().put(out);
            bin.count.put(out);
        }
    }

    pub(super) fn bytes(&self) -> usize {
        size_of::<Self>() + self.bins.capacity() * size_of::<Bin<T>>()
    }

    /// How many values there are, and the one at a place below that, as if those of a bin were evenly spread.
    pub(super) fn into_sorted(self) -> (usize, impl Fn(usize) -> T) {
        let (mut starts, mut all) = (Vec::with_capacity(self.bins.len()), 0u64);
        for bin in &self.bins {
            starts.push(all);
            all = all.saturating_add(bin.count);
        }
        let at = move |place: usize| {
            let number = starts.partition_point(|start| *start <= place as u64) - 1;
            let (Bin { least, greatest, count }, step) = (self.bins[number], place as u64 - starts[number]);
            let is_greatest = step == count - 1 || least.order(&greatest).is_eq();
            if is_greatest { greatest } else { least.towards(greatest, step, count - 1) }
        };
        (all as usize, at)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn state<T: Spread>(bins: &Bins<T>) -> Vec<u8> {
        let mut out = Vec::new();
        bins.save(&mut out);
        out
    }

    fn of<T: Spread>(values: &[T]) -> Bins<T> {
        let mut bins = Bins::default();
        bins.add(values.to_vec());
        bins
    }

    /// Within 32 powers of two, in no order.
    fn durations() -> Vec<f64> {
        (0..50_000u64).map(|n| ((n * n * 7919 % 100_003) as f64 / 100_003.0 * 32.0).exp2()).collect()
    }

    #[test]
    fn neither_order_nor_merges_change_a_byte() {
        let values = [durations(), vec![0.0, -0.0, -1.5, f64::INFINITY, f64::MIN]].concat();
        for rows in [999, 4097, 30_000] {
            let (mut added, mut merged) = (Bins::default(), Bins::<f64>::default());
            values.chunks(rows).for_each(|some| added.add(some.to_vec()));
            values.rchunks(rows).for_each(|some| merged.merge(&state(&of(some))).unwrap());
            assert!(state(&added) == state(&of(&values)) && state(&merged) == state(&added), "{rows}");
        }
    }

    #[test]
    fn every_place_is_within_the_bound_and_the_ends_are_exact() {
        let mut values = durations();
        let (n, at) = of(&values).into_sorted();
        values.sort_unstable_by(f64::total_cmp);
        assert_eq!((n, at(0), at(n - 1)), (values.len(), values[0], values[n - 1]));
        assert!(values.iter().enumerate().all(|(place, value)| (at(place) - value).abs() <= value / 128.0));
    }

    #[test]
    fn a_damaged_state_is_refused_or_answers() {
        let whole = state(&of(&[i64::MIN, 7, 7, i64::MAX - 2, i64::MAX - 1, i64::MAX]));
        for (place, byte) in (0..whole.len()).flat_map(|place| [0, 52, 0x80, 0xff].map(|byte| (place, byte))) {
            let (mut state, mut bins) = (whole.clone(), Bins::<i64>::default());
            state[place] = byte;
            if bins.merge(&state).and_then(|()| bins.merge(&state)).is_ok() {
                let (n, at) = bins.into_sorted();
                assert!([0, n / 2, n - 2, n - 1].map(at).is_sorted());
            }
        }
    }
}
