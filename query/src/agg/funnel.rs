//! How far rows get through a series of conditions: retention, windowFunnel.

use super::groups::{Group, Grouped};
use super::whole::Whole;
use super::{AGGREGATE, Aggregate, AggregateNulls};
use crate::expr::meter;
use crate::func::num::{array, illegal, wides};
use crate::state::Reader;
use arrow::array::{ArrayRef, AsArray};
use olly_types::{Code, Error, Result, Type, Value};

/// Most conditions.
pub(super) const EVENTS: usize = 32;

pub const AGGREGATES: &[Aggregate] = &[
    Aggregate {
        name: "retention",
        arity: (2, EVENTS),
        nulls: AggregateNulls::SkipPlain,
        syntax: "retention(first, condition, …)",
        description: "Whether some row met the first condition, and for each other one whether it was met beside it.",
        examples: &["SELECT retention(number = 1, number = 2, number = 30) FROM numbers(10)"],
        infer: |_, a| conditions(a, 0, "retention").map(|()| Type::array(Type::UInt8)),
        create: |_, a| Ok(Grouped::<Met>::boxed(a.len())),
        ..AGGREGATE
    },
    Aggregate {
        name: "windowFunnel",
        arity: (2, EVENTS + 1),
        parameters: (1, 6),
        grows: true,
        syntax: "windowFunnel(window[, mode, …])(time, condition, …)",
        description: "How many conditions were met one after the other within a window of time.",
        examples: &["SELECT windowFunnel(10)(number, number = 1, number = 3) FROM numbers(10)"],
        infer: |p, a| {
            Funnel::new(p, a.len() - 1)?;
            moment(&a[0], "windowFunnel")?;
            conditions(a, 1, "windowFunnel").map(|()| Type::UInt8)
        },
        create: |p, a| Ok(Steps::states(Funnel::new(p, a.len() - 1)?)),
        ..AGGREGATE
    },
];

/// Checks that the arguments behind the first ones are conditions.
pub(super) fn conditions(args: &[Type], first: usize, name: &str) -> Result<()> {
    match args.iter().enumerate().skip(first).find(|(_, t)| !matches!(t, Type::UInt8 | Type::Bool)) {
        None => Ok(()),
        Some((i, t)) => {
            let text = format!("Illegal type {t} of argument {} of aggregate function {name}, must be UInt8", i + 1);
            Err(Error::new(Code::IllegalTypeOfArgument, text))
        }
    }
}

/// Checks that the type is one of a time as these functions take it.
pub(super) fn moment(ty: &Type, name: &str) -> Result<()> {
    let fine = ty.is_unsigned_integer() && *ty != Type::Bool || matches!(ty, Type::Date | Type::DateTime(_));
    if fine { Ok(()) } else { Err(illegal(ty, name)) }
}

/// The conditions that each row meets, as bits.
pub(super) fn met(conditions: &[ArrayRef]) -> Vec<u32> {
    let mut out = vec![0u32; conditions.first().map_or(0, |c| c.len())];
    for (i, condition) in conditions.iter().enumerate() {
        for (bits, c) in out.iter_mut().zip(condition.as_primitive::<arrow::datatypes::UInt8Type>().values()) {
            *bits |= u32::from(*c != 0) << i;
        }
    }
    out
}

/// The conditions that some row met.
#[derive(Default)]
struct Met(u32);

impl Group for Met {
    type Columns = Vec<u32>;
    type Spec = usize;
    fn columns(_: &usize, args: &[ArrayRef]) -> Result<Vec<u32>> {
        Ok(met(args))
    }
    fn add(&mut self, _: &usize, rows: &Vec<u32>, row: usize) -> Result<isize> {
        self.0 |= rows[row];
        Ok(0)
    }
    fn save(&self, _: &usize, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(&self.0.to_le_bytes());
        Ok(())
    }
    fn merge(&mut self, _: &usize, state: &[u8]) -> Result<isize> {
        self.0 |= u32::from_le_bytes(Reader(state).array()?);
        Ok(0)
    }
    fn finish(count: &usize, groups: &mut [Self]) -> Result<ArrayRef> {
        let flags = groups.iter().flat_map(|g| (0..*count).map(move |i| (g.0 & 1) as u8 & (g.0 >> i) as u8));
        super::quantile::listed_as(*count, &Type::UInt8, groups.len(), array(flags.collect::<Vec<u8>>()))
    }
}

/// Options of windowFunnel.
struct Funnel {
    window: u64,
    steps: usize,
    deduplication: bool,
    order: bool,
    increase: bool,
    once: bool,
    reentry: bool,
}

impl Funnel {
    fn new(parameters: &[Value], steps: usize) -> Result<Funnel> {
        let bad = |text: String| Error::new(Code::BadArguments, text);
        let Some(window) = parameters.first().and_then(|v| u64::try_from(v.as_i128()?).ok()) else {
            return Err(bad("The window of windowFunnel should be an unsigned number".to_string()));
        };
        let mut f =
            Funnel { window, steps, deduplication: false, order: false, increase: false, once: false, reentry: false };
        for option in &parameters[1..] {
            let option = option.as_bytes().map(String::from_utf8_lossy).unwrap_or_default();
            match &*option {
                "strict_deduplication" => f.deduplication = true,
                "strict_order" => f.order = true,
                "strict_increase" => f.increase = true,
                "strict_once" => f.once = true,
                "allow_reentry" => f.reentry = true,
                _ => return Err(bad(format!("Aggregate function windowFunnel doesn't support a parameter: {option}"))),
            }
        }
        if f.reentry && !f.order {
            let text = "allow_reentry option requires strict_order to be enabled in Aggregate function windowFunnel";
            return Err(bad(text.to_string()));
        }
        Ok(f)
    }

    /// What rows mean: (time, step from 0 on or None for none, row). A row that meets several conditions takes the last step first.
    fn events(&self, rows: &[(u64, u32)]) -> Result<Vec<(u64, Option<usize>, usize)>> {
        let count: usize = rows.iter().map(|(_, bits)| bits.count_ones().max(1) as usize).sum();
        // Sorting takes half as much again.
        meter::room(count.saturating_mul(3 * size_of::<(u64, Option<usize>, usize)>() / 2))?;
        let mut events = Vec::with_capacity(count);
        for (row, (time, bits)) in rows.iter().enumerate() {
            if *bits == 0 {
                events.push((*time, None, row));
            }
            events.extend((0..self.steps).rev().filter(|i| bits >> i & 1 == 1).map(|i| (*time, Some(i), row)));
        }
        events.sort_by_key(|(time, step, row)| (*time, *step, if self.once { *row } else { 0 }));
        Ok(events)
    }

    /// Paths so far by the step that they reached: when they began, when they got there, and the rows they are of. Without
    /// `strict_once` one path a step is enough: the newest.
    fn level(&self, rows: &[(u64, u32)]) -> Result<usize> {
        if !rows.is_empty() && !self.order && self.steps == 1 {
            return Ok(1);
        }
        let mut paths: Vec<Vec<(u64, u64, Vec<usize>)>> = vec![Vec::new(); self.steps];
        let mut begun = false;
        for (time, step, row) in self.events(rows)? {
            if self.once {
                // A path for each way to take the rows: there may be many.
                meter::tick()?;
            }
            let Some(step) = step else {
                if begun {
                    break;
                }
                continue;
            };
            if step == 0 {
                self.reach(&mut paths[0], (time, time, vec![row]));
                begun = true;
                continue;
            }
            if self.deduplication && !paths[step].is_empty() {
                break;
            }
            if paths[step - 1].is_empty() {
                match self.order && begun {
                    true if !self.reentry => return Ok(paths.iter().take_while(|p| !p.is_empty()).count()),
                    _ => continue,
                }
            }
            let before = &mut paths[step - 1];
            let mut reached = Vec::new();
            let mut i = 0;
            while let Some((first, last, taken)) = before.get(i) {
                // The sum wraps in ClickHouse too.
                let within = time <= first.wrapping_add(self.window);
                if !within && before.len() > 1 {
                    before.remove(i);
                    continue;
                }
                if within && !(self.once && taken.contains(&row)) && !(self.increase && *last >= time) {
                    let mut taken = taken.clone();
                    taken.push(row);
                    reached.push((*first, time, taken));
                }
                i += 1;
            }
            if step + 1 == self.steps && !reached.is_empty() {
                return Ok(self.steps);
            }
            for path in reached {
                self.reach(&mut paths[step], path);
            }
        }
        Ok(paths.iter().rposition(|p| !p.is_empty()).map_or(0, |i| i + 1))
    }

    fn reach(&self, paths: &mut Vec<(u64, u64, Vec<usize>)>, path: (u64, u64, Vec<usize>)) {
        if !self.once {
            paths.clear();
        }
        paths.push(path);
    }
}

struct Steps;

impl Whole for Steps {
    /// Time, and the conditions met.
    type Row = (u64, u32);
    type Spec = Funnel;
    fn rows(funnel: &Funnel, args: &[ArrayRef]) -> Result<Vec<Option<(u64, u32)>>> {
        let times = wides(&args[0])?.into_iter().map(|t| t as u64);
        Ok(times.zip(met(&args[1..])).map(|(t, bits)| (bits != 0 || funnel.order).then_some((t, bits))).collect())
    }
    fn finish(funnel: &Funnel, groups: Vec<&mut Vec<(u64, u32)>>) -> Result<ArrayRef> {
        let levels = groups.into_iter().map(|rows| funnel.level(rows).map(|n| n as u8));
        Ok(array(levels.collect::<Result<Vec<u8>>>()?))
    }
}
