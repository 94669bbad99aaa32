//! Searches of a regular expression byte by byte, with looks at the query's end between: for a wide pattern in a long text.
//!
//! The automata are the library's, and so is the plan (`regex_automata::meta`): a lazy DFA finds where a match ends, one that reads
//! backwards where it begins, and where these give up, or groups are wanted, all ways through the NFA are followed side by side
//! (Pike's machine; Cox, "Regular Expression Matching: the Virtual Machine Approach").
//! Invariant: of the matches that begin first it finds the one that the pattern prefers.

use crate::expr::meter::{self, Comparisons};
use olly_types::{Code, Error, Result};
use parking_lot::Mutex;
use regex_automata::hybrid::dfa::{Cache, DFA};
use regex_automata::nfa::thompson::{self, NFA, State, WhichCaptures};
use regex_automata::util::prefilter::Prefilter;
use regex_automata::util::primitives::{NonMaxUsize, StateID};
use regex_automata::util::syntax;
use regex_automata::{Anchored, Input, MatchKind};
use std::ops::Range;
use std::sync::{Arc, OnceLock};

/// Where a group begins or ends.
type Slot = Option<NonMaxUsize>;

#[derive(Debug)]
pub(super) struct Stepped {
    source: Arc<Source>,
    /// The states that the DFAs have made, forwards and backwards, between searches.
    caches: [Mutex<Option<Cache>>; 2],
}

#[derive(Debug)]
struct Source {
    pattern: Arc<str>,
    syntax: syntax::Config,
    /// What the library has compiled it to.
    bytes: usize,
    /// Made for the first search: most patterns meet no long text.
    automata: OnceLock<Automata>,
}

#[derive(Debug)]
struct Automata {
    nfa: NFA,
    /// None where a cache would hold too few of its states.
    forwards: Option<DFA>,
    backwards: Option<DFA>,
    /// Finds the texts that all matches begin with.
    beginnings: Option<Prefilter>,
}

/// What a DFA says.
enum Said {
    At(usize),
    Nowhere,
    /// It needs a new state for most bytes.
    GaveUp,
}

impl Clone for Stepped {
    fn clone(&self) -> Stepped {
        Stepped { source: Arc::clone(&self.source), caches: Default::default() }
    }
}

impl Stepped {
    /// Of a pattern that the library has compiled to so many bytes.
    pub fn new(pattern: &Arc<str>, syntax: syntax::Config, bytes: usize) -> Stepped {
        let source = Source { pattern: Arc::clone(pattern), syntax, bytes, automata: OnceLock::new() };
        Stepped { source: Arc::new(source), caches: Default::default() }
    }

    /// Where the first match ends.
    pub fn end(&self, input: &Input<'_>) -> Result<Option<usize>> {
        Ok(self.search(input, false)?.map(|found| found.end))
    }

    pub fn find(&self, input: &Input<'_>) -> Result<Option<Range<usize>>> {
        self.search(input, true)
    }

    /// Whether there is a match; `slots` get the places of its groups.
    pub fn groups(&self, input: &Input<'_>, slots: &mut [Slot]) -> Result<bool> {
        follow(&self.source.automata()?.nfa, input, slots)
    }

    /// The first match; unless it is wanted `whole`, what lies before it may come with it.
    fn search(&self, input: &Input<'_>, whole: bool) -> Result<Option<Range<usize>>> {
        let automata = self.source.automata()?;
        let mut input = input.clone();
        if let Some(beginnings) = &automata.beginnings {
            let Some(first) = beginnings.find(input.haystack(), input.get_span()) else { return Ok(None) };
            input.set_start(first.start);
        }
        match self.ask(automata, &input, true)? {
            Said::Nowhere => return Ok(None),
            Said::At(end) if !whole || automata.nfa.is_always_start_anchored() => return Ok(Some(input.start()..end)),
            Said::At(end) => {
                let before = input.clone().span(input.start()..end).anchored(Anchored::Yes);
                if let Said::At(start) = self.ask(automata, &before, false)? {
                    return Ok(Some(start..end));
                }
            }
            Said::GaveUp => {}
        }
        let mut slots = [None; 2];
        follow(&automata.nfa, &input, &mut slots)?;
        let [start, end] = slots;
        Ok(start.zip(end).map(|(start, end)| start.get()..end.get()))
    }

    fn ask(&self, automata: &Automata, input: &Input<'_>, forwards: bool) -> Result<Said> {
        let [ahead, back] = &self.caches;
        let (dfa, kept) = if forwards { (&automata.forwards, ahead) } else { (&automata.backwards, back) };
        let Some(dfa) = dfa else { return Ok(Said::GaveUp) };
        let mut cache = kept.lock().take().unwrap_or_else(|| dfa.create_cache());
        let said = last_match(dfa, &mut cache, input, forwards);
        *kept.lock() = Some(cache);
        said
    }
}

impl Source {
    fn automata(&self) -> Result<&Automata> {
        if let Some(automata) = self.automata.get() {
            return Ok(automata);
        }
        let internal = |why: String| Error::new(Code::LogicalError, format!("a pattern compiled only once: {why}"));
        meter::ahead(super::re2::bytes_to_read(&self.pattern, false).unwrap_or_default() + 2 * self.bytes)?;
        let hir = syntax::parse_with(&self.pattern, &self.syntax).map_err(|e| internal(e.to_string()))?;
        let compiled = |config: thompson::Config| {
            let nfa = thompson::Compiler::new().configure(config.utf8(false)).build_from_hir(&hir);
            nfa.map_err(|e| internal(e.to_string()))
        };
        let lazy = |nfa: NFA, kind: MatchKind| {
            // It gives up where the library's does.
            let config = DFA::config().minimum_cache_clear_count(Some(3)).minimum_bytes_per_state(Some(10));
            DFA::builder().configure(config.match_kind(kind)).build_from_nfa(nfa).ok()
        };
        let nfa = compiled(thompson::Config::new())?;
        let turned = compiled(thompson::Config::new().reverse(true).which_captures(WhichCaptures::None))?;
        let (forwards, backwards) = (lazy(nfa.clone(), MatchKind::LeftmostFirst), lazy(turned, MatchKind::All));
        let beginnings = Prefilter::from_hir_prefix(MatchKind::LeftmostFirst, &hir)
            .filter(|beginnings| beginnings.is_fast() && !nfa.is_always_start_anchored());
        Ok(self.automata.get_or_init(|| Automata { nfa, forwards, backwards, beginnings }))
    }
}

/// The last place at which a DFA is in a match on its way through a text, or the earliest where the input says so.
fn last_match(dfa: &DFA, cache: &mut Cache, input: &Input<'_>, forwards: bool) -> Result<Said> {
    cache.search_start(0);
    let first = if forwards { dfa.start_state_forward(cache, input) } else { dfa.start_state_reverse(cache, input) };
    let Ok(mut state) = first else { return Ok(Said::GaveUp) };
    // Few bytes need a new state, which takes time by those of the NFA.
    let (mut steps, each) = (Comparisons::default(), 1 + dfa.get_nfa().states().len() / 256);
    let (text, span, mut said) = (input.haystack(), input.get_span(), Said::Nowhere);
    // A match shows one byte late, since `\b` and `$` go by what follows it.
    for done in 0..span.len() + 1 {
        steps.add(each)?;
        cache.search_update(done);
        let at = if forwards { span.start + done } else { span.end - done };
        let next = match text.get(if forwards { at } else { at.wrapping_sub(1) }) {
            Some(byte) => dfa.next_state(cache, state, *byte),
            None => dfa.next_eoi_state(cache, state),
        };
        let Ok(next) = next else { return Ok(Said::GaveUp) };
        state = next;
        if state.is_match() {
            said = Said::At(at);
        }
        if state.is_dead() || state.is_match() && input.get_earliest() {
            break;
        }
    }
    Ok(said)
}

/// The ways through an NFA that have come to one place of a text, those first that the pattern prefers.
#[derive(Default)]
struct Ways {
    states: Vec<StateID>,
    /// Equally many for each.
    slots: Vec<Slot>,
}

/// What is left to do on a way before it reads a byte.
enum Left {
    Visit(StateID),
    /// A slot gets back what it had before a branch.
    Restore(usize, Slot),
}

/// Whether there is a match, by all ways side by side. `found`, which are two at least, get the places of its first groups.
fn follow(nfa: &NFA, input: &Input<'_>, found: &mut [Slot]) -> Result<bool> {
    let first = if input.get_anchored().is_anchored() { nfa.start_anchored() } else { nfa.start_unanchored() };
    let (mut now, mut next) = (Ways { states: vec![first], slots: vec![None; found.len()] }, Ways::default());
    // For each state one more than the place at which it was visited last: a later way to it is a worse one.
    let mut visited = vec![0usize; nfa.states().len()];
    let (text, mut left, mut steps, mut matched) = (input.haystack(), Vec::new(), Comparisons::default(), false);
    for at in input.start()..=input.end() {
        let byte = text.get(at).copied();
        let mut visits = 0;
        'ways: for (from, slots) in now.states.iter().zip(now.slots.chunks_exact_mut(found.len())) {
            left.push(Left::Visit(*from));
            while let Some(step) = left.pop() {
                let id = match step {
                    Left::Visit(id) => id,
                    Left::Restore(slot, before) => {
                        slots[slot] = before;
                        continue;
                    }
                };
                visits += 1;
                if std::mem::replace(&mut visited[id.as_usize()], at + 1) == at + 1 {
                    continue;
                }
                let mut to = None;
                match nfa.state(id) {
                    State::ByteRange { trans } => to = byte.filter(|b| trans.matches_byte(*b)).map(|_| trans.next),
                    State::Sparse(ranges) => to = byte.and_then(|b| ranges.matches_byte(b)),
                    State::Dense(table) => to = byte.and_then(|b| table.matches_byte(b)),
                    State::Look { look, next: behind } if nfa.look_matcher().matches(*look, text, at) => {
                        left.push(Left::Visit(*behind));
                    }
                    State::Look { .. } | State::Fail => {}
                    State::Union { alternates } => left.extend(alternates.iter().rev().copied().map(Left::Visit)),
                    State::BinaryUnion { alt1, alt2 } => left.extend([Left::Visit(*alt2), Left::Visit(*alt1)]),
                    State::Capture { next: behind, slot, .. } => {
                        if let Some(place) = slots.get_mut(slot.as_usize()) {
                            left.push(Left::Restore(slot.as_usize(), std::mem::replace(place, NonMaxUsize::new(at))));
                        }
                        left.push(Left::Visit(*behind));
                    }
                    State::Match { .. } => {
                        // The ways behind this one are worse; those before it go on, and may match later.
                        found.copy_from_slice(slots);
                        matched = true;
                        left.clear();
                        break 'ways;
                    }
                }
                if let Some(to) = to {
                    next.states.push(to);
                    next.slots.extend_from_slice(slots);
                }
            }
        }
        if next.states.is_empty() || matched && input.get_earliest() {
            break;
        }
        steps.add(visits + next.slots.len() / 32)?;
        std::mem::swap(&mut now, &mut next);
        next.states.clear();
        next.slots.clear();
    }
    Ok(matched)
}
