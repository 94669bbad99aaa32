//! How much two columns of categories have to do with each other: Cramér's V, Theil's U, the coefficient of contingency.

use super::groups::{Group, Grouped, before_growth, sorted};
use super::{AGGREGATE, Aggregate};
use crate::expr::metered;
use crate::func::num::array;
use crate::state::{Reader, put_bytes, put_u64};
use arrow::array::ArrayRef;
use arrow::row::Rows;
use olly_types::{Result, Type};
use std::collections::HashMap;

macro_rules! association {
    ($name:literal, $doc:literal, $f:expr) => {
        Aggregate {
            name: $name,
            arity: (2, 2),
            syntax: concat!($name, "(a, b)"),
            description: $doc,
            examples: &[concat!("SELECT ", $name, "(number % 3, number % 2) FROM numbers(10)")],
            grows: true,
            infer: |_, _| Ok(Type::Float64),
            create: |_, _| Ok(Grouped::<Pairs>::boxed($f)),
            ..AGGREGATE
        }
    };
}

pub const AGGREGATES: &[Aggregate] = &[
    association!("cramersV", "Cramér's V: from 0, where nothing associates the two, to 1.", |t| {
        if t.smaller() < 2.0 { f64::NAN } else { (t.square() / (t.smaller() - 1.0)).sqrt() }
    }),
    association!("cramersVBiasCorrected", "Cramér's V without the part that chance has in small samples.", |t| {
        let (a, b, free) = (t.a.len() as f64, t.b.len() as f64, t.rows - 1.0);
        let square = (t.square() - (a - 1.0) * (b - 1.0) / free).max(0.0);
        let corrected = |n: f64| n - (n - 1.0) * (n - 1.0) / free;
        if t.smaller() < 2.0 { f64::NAN } else { (square / (corrected(a).min(corrected(b)) - 1.0)).sqrt() }
    }),
    association!("contingency", "Pearson's coefficient of contingency.", |t| {
        let square = t.square();
        (square / (1.0 + square)).sqrt()
    }),
    association!("theilsU", "Theil's U: which part of the uncertainty about a is gone where b is known.", |t| {
        let share = |count: &u64, of: f64| *count as f64 / of;
        let entropy: f64 = t.a.iter().map(|n| share(n, t.rows)).map(|p| -p * p.ln()).sum();
        let rest: f64 = t.pairs.iter().map(|(_, b, n)| -share(n, t.rows) * share(n, t.b[*b] as f64).ln()).sum();
        // With signs as ClickHouse has them, whose answer is -0 where b says nothing.
        if entropy == 0.0 { 0.0 } else { (rest - entropy) / -entropy }
    }),
];

/// The table of counts: of each value of either column, and of the pairs that were met.
struct Table {
    rows: f64,
    a: Vec<u64>,
    b: Vec<u64>,
    pairs: Vec<(usize, usize, u64)>,
}

impl Table {
    fn smaller(&self) -> f64 {
        self.a.len().min(self.b.len()) as f64
    }
    /// φ²: chi squared for each row.
    fn square(&self) -> f64 {
        // The sum is 1 then, and the root of what rounding leaves above it far from 0.
        if self.smaller() < 2.0 {
            return 0.0;
        }
        let part = |(a, b, n): &(usize, usize, u64)| {
            let n = *n as f64;
            n * n / (self.a[*a] as f64 * self.b[*b] as f64)
        };
        (self.pairs.iter().map(part).sum::<f64>() - 1.0).max(0.0)
    }
}

/// How often each pair was met. State: both sides' bytes and the count, by ascending bytes.
#[derive(Default)]
struct Pairs(HashMap<(Box<[u8]>, Box<[u8]>), u64>);

impl Pairs {
    fn count(&mut self, a: &[u8], b: &[u8], times: u64) -> Result<isize> {
        let room = size_of::<((Box<[u8]>, Box<[u8]>), u64)>() + 1;
        let before = self.0.capacity();
        before_growth(self.0.len(), before, room)?;
        let count = self.0.entry((a.into(), b.into())).or_default();
        let new = *count == 0;
        *count = count.saturating_add(times);
        let held = if new { a.len() + b.len() + 32 } else { 0 };
        Ok((held + (self.0.capacity() - before) * room) as isize)
    }

    fn table(&self) -> Table {
        let mut table = Table { rows: 0.0, a: Vec::new(), b: Vec::new(), pairs: Vec::with_capacity(self.0.len()) };
        let (mut places_a, mut places_b) = (HashMap::new(), HashMap::new());
        // In one order, so that the last digits are the same each time.
        for ((a, b), n) in sorted(&self.0) {
            let (next_a, next_b) = (places_a.len(), places_b.len());
            let (a, b) = (*places_a.entry(a).or_insert(next_a), *places_b.entry(b).or_insert(next_b));
            table.a.resize(places_a.len(), 0);
            table.b.resize(places_b.len(), 0);
            table.a[a] = table.a[a].saturating_add(*n);
            table.b[b] = table.b[b].saturating_add(*n);
            table.rows += *n as f64;
            table.pairs.push((a, b, *n));
        }
        table
    }
}

impl Group for Pairs {
    type Columns = [Rows; 2];
    type Spec = fn(&Table) -> f64;
    fn columns(_: &Self::Spec, args: &[ArrayRef]) -> Result<Self::Columns> {
        Ok([metered::keys(&args[..1])?, metered::keys(&args[1..2])?])
    }
    fn add(&mut self, _: &Self::Spec, [a, b]: &Self::Columns, row: usize) -> Result<isize> {
        self.count(a.row(row).data(), b.row(row).data(), 1)
    }
    fn save(&self, _: &Self::Spec, out: &mut Vec<u8>) -> Result<()> {
        for ((a, b), n) in sorted(&self.0) {
            put_bytes(out, a);
            put_bytes(out, b);
            put_u64(out, *n);
        }
        Ok(())
    }
    fn merge(&mut self, _: &Self::Spec, state: &[u8]) -> Result<isize> {
        let mut r = Reader(state);
        let mut grown = 0;
        while !r.is_empty() {
            let (a, b, n) = (r.bytes()?, r.bytes()?, r.u64()?);
            grown += self.count(a, b, n)?;
        }
        Ok(grown)
    }
    fn finish(measure: &Self::Spec, groups: &mut [Self]) -> Result<ArrayRef> {
        let of = |g: &mut Pairs| {
            let table = g.table();
            if table.rows < 2.0 { f64::NAN } else { measure(&table) }
        };
        Ok(array(groups.iter_mut().map(of).collect::<Vec<f64>>()))
    }
}
