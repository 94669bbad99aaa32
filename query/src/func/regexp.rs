//! A compiled regular expression whose searches end with their query. A search may take a step for each byte and each place in
//! the pattern, and the library cannot be stopped in one: where that may be long, `regexp_steps` searches instead.
//!
//! Invariant: both find the same matches and groups, which are those of `regex::bytes::Regex`.

use super::regexp_steps::Stepped;
use crate::expr::meter;
use olly_types::Result;
use regex_automata::util::captures::Captures;
use regex_automata::util::syntax;
use regex_automata::{Anchored, Input, PatternID, meta};
use regex_syntax::hir::{Hir, HirKind};
use std::cell::Cell;
use std::ops::Range;
use std::sync::Arc;
use std::time::{Duration, Instant};

/// Most bytes of a compiled pattern.
const COMPILED: usize = 16 << 20;
/// Most bytes of a search for groups. It has the places of all groups in each state: about the compiled size for each group.
const SEARCH: usize = 64 << 20;
/// Most steps that searches may take between two looks at the query's end: about a second's work, of which usual patterns need a
/// thousandth.
const UNWATCHED: usize = 1 << 28;
/// The [`width`] up to which the library searches in texts of any length.
const NARROW: usize = 64;

/// How a pattern is read.
#[derive(Clone, Copy, Default)]
pub struct Reading {
    pub any_case: bool,
    /// Each byte is a character.
    pub bytes: bool,
    /// `.` is a line feed too.
    pub dot_is_all: bool,
}

/// A clone has a memory of its own for its searches. These fail as [`meter::tick`] does.
#[derive(Clone, Debug)]
pub struct Regex {
    pattern: Arc<str>,
    usual: meta::Regex,
    width: usize,
    /// None where the pattern is [`NARROW`].
    stepped: Option<Box<Stepped>>,
}

/// The places of a match's groups; 0 is all of it.
pub struct Groups(Captures);

impl Groups {
    /// None for one that takes no part in the match, or is not there.
    pub fn get(&self, group: usize) -> Option<Range<usize>> {
        self.0.get_group(group).map(|place| place.range())
    }
    /// What a group has of the text that was searched.
    pub fn of<'t>(&self, group: usize, text: &'t [u8]) -> &'t [u8] {
        self.get(group).and_then(|place| text.get(place)).unwrap_or_default()
    }
    /// What each has but for group 0.
    pub fn each<'t>(&self, text: &'t [u8]) -> impl Iterator<Item = &'t [u8]> {
        (1..self.0.group_len()).map(move |group| self.of(group, text))
    }
    /// The number of the group that has a name.
    pub fn named(&self, name: &str) -> Option<usize> {
        self.0.group_info().to_index(PatternID::ZERO, name)
    }
}

impl Regex {
    /// Compiles what [`to_regex`](super::re2::to_regex) gave.
    ///
    /// # Errors
    /// For what is no pattern, and for one that is too large, by itself or for the number of its groups.
    pub fn new(pattern: &str, reading: Reading) -> Result<Regex, String> {
        let syntax = syntax::Config::new()
            .utf8(false)
            .unicode(!reading.bytes)
            .case_insensitive(reading.any_case)
            .dot_matches_new_line(reading.dot_is_all);
        let hir = syntax::parse_with(pattern, &syntax).map_err(|e| e.to_string())?;
        let within = |most: usize| {
            let config = meta::Config::new().utf8_empty(false).nfa_size_limit(Some(most));
            meta::Builder::new().configure(config).build_from_hir(&hir).map_err(|e| match e.size_limit() {
                Some(most) => format!("Compiled regex exceeds size limit of {most} bytes."),
                None => e.to_string(),
            })
        };
        let mut usual = within(COMPILED)?;
        let most = SEARCH / usual.group_info().group_len(PatternID::ZERO).max(1);
        if most < COMPILED {
            usual = within(most)?;
        }
        // Of plain texts, however many, a search is at no more places than the longest has.
        let is_list = matches!(hir.kind(), HirKind::Alternation(_)) && hir.properties().is_alternation_literal();
        let width = hir.properties().maximum_len().filter(|_| is_list).unwrap_or_else(|| width(&hir));
        let pattern: Arc<str> = pattern.into();
        let stepped = (width > NARROW).then(|| Box::new(Stepped::new(&pattern, syntax, usual.memory_usage())));
        Ok(Regex { pattern, usual, width, stepped })
    }

    /// What it was compiled of.
    pub fn as_str(&self) -> &str {
        &self.pattern
    }

    /// How many groups it has, with group 0.
    pub fn captures_len(&self) -> usize {
        self.usual.group_info().group_len(PatternID::ZERO)
    }

    /// Room for the groups of one match after another.
    pub fn groups(&self) -> Groups {
        Groups(self.usual.create_captures())
    }

    #[inline]
    pub fn is_match(&self, text: &[u8]) -> Result<bool> {
        let input = Input::new(text).earliest(true);
        match self.way(&input, self.width)? {
            None => Ok(self.usual.is_match(input)),
            Some(stepped) => Ok(stepped.end(&input)?.is_some()),
        }
    }

    /// The first place at which it is known that there is a match.
    pub fn shortest_match(&self, text: &[u8]) -> Result<Option<usize>> {
        let input = Input::new(text).earliest(true);
        match self.way(&input, self.width)? {
            None => Ok(self.usual.search_half(&input).map(|end| end.offset())),
            Some(stepped) => stepped.end(&input),
        }
    }

    /// The first match that begins at `from` or behind it. Anchors see the whole text.
    #[inline]
    pub fn find_at(&self, text: &[u8], from: usize) -> Result<Option<Range<usize>>> {
        let input = Input::new(text).span(from..text.len());
        match self.way(&input, self.width)? {
            None => Ok(self.usual.search(&input).map(|found| found.range())),
            Some(stepped) => stepped.find(&input),
        }
    }

    /// The same, with its groups, which take longer to find.
    pub fn captures_at(&self, groups: &mut Groups, text: &[u8], from: usize) -> Result<Option<Range<usize>>> {
        // Each step copies the places of all groups.
        let each = self.width.saturating_mul(1 + groups.0.slots().len() / 32);
        let mut input = Input::new(text).span(from..text.len());
        let mut way = self.way(&input, each)?;
        groups.0.set_pattern(None);
        if let Some(stepped) = way {
            // The match may be far shorter than the text.
            let Some(whole) = stepped.find(&input)? else { return Ok(None) };
            input = input.span(whole).anchored(Anchored::Yes);
            way = self.way(&input, each)?;
        }
        match way {
            None => self.usual.search_captures(&input, &mut groups.0),
            Some(stepped) => {
                let found = stepped.groups(&input, groups.0.slots_mut())?;
                groups.0.set_pattern(found.then_some(PatternID::ZERO));
            }
        }
        Ok(groups.get(0))
    }

    /// Who makes a search that may take so many steps for `each` byte; None for the library.
    #[inline]
    fn way(&self, input: &Input<'_>, each: usize) -> Result<Option<&Stepped>> {
        let steps = each.saturating_mul(input.get_span().len());
        let all = STEPS.get().saturating_add(steps);
        STEPS.set(all);
        if all < UNWATCHED {
            return Ok(None);
        }
        look()?;
        Ok(self.stepped.as_deref().filter(|_| steps >= UNWATCHED))
    }
}

thread_local! {
    /// Steps that this thread's searches may have taken since the last [`look`] that let them go on: many short ones take long too.
    static STEPS: Cell<usize> = const { Cell::new(0) };
    static LOOKED: Cell<Option<Instant>> = const { Cell::new(None) };
}

/// Looks at the query's end. Only searches that did take long let other queries in, for few of those run at once.
#[cold]
fn look() -> Result<()> {
    const LONG: Duration = Duration::from_millis(50);
    if LOOKED.get().is_some_and(|last| last.elapsed() < LONG) {
        meter::room(0)?;
    } else {
        meter::tick()?;
    }
    LOOKED.set(Some(Instant::now()));
    STEPS.set(0);
    Ok(())
}

/// For code in a function that has no errors: no match where the query must end. The function's caller finds the error.
pub(super) fn unless_stopped(found: Result<Option<Range<usize>>>) -> Option<Range<usize>> {
    found.unwrap_or_else(|e| {
        meter::refused(Err(e));
        None
    })
}

/// At how many places of a pattern a search may be at once, about. Of the states of one set of letters it is in one at a time.
fn width(hir: &Hir) -> usize {
    match hir.kind() {
        HirKind::Empty | HirKind::Class(_) | HirKind::Look(_) => 1,
        HirKind::Literal(text) => text.0.len(),
        HirKind::Capture(group) => width(&group.sub).saturating_add(2),
        HirKind::Concat(parts) | HirKind::Alternation(parts) => parts.iter().map(width).fold(0, usize::saturating_add),
        HirKind::Repetition(repeated) => {
            let copies = repeated.max.unwrap_or(repeated.min).max(1) as usize;
            let choices = repeated.max.map_or(1, |most| most.saturating_sub(repeated.min)) as usize;
            width(&repeated.sub).saturating_mul(copies).saturating_add(choices)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::func::{EvalContext, re2};
    use olly_types::Code;
    use proptest::prelude::*;
    use proptest::sample::select;

    fn compiled(pattern: &str) -> Regex {
        Regex::new(&re2::to_regex(pattern).unwrap(), Reading { dot_is_all: true, ..Reading::default() }).unwrap()
    }

    fn assert_both_ways_find_what_the_library_finds(pattern: &str, texts: &[&[u8]]) {
        let read = re2::to_regex(pattern).unwrap();
        let library = regex::bytes::RegexBuilder::new(&read).dot_matches_new_line(true).build().unwrap();
        let syntax = syntax::Config::new().utf8(false).dot_matches_new_line(true);
        let stepped = Some(Box::new(Stepped::new(&read.as_str().into(), syntax, 0)));
        let wide = Regex { width: UNWATCHED, stepped, ..compiled(pattern) };
        for (regex, text) in [&compiled(pattern), &wide].into_iter().flat_map(|r| texts.iter().map(move |t| (r, *t))) {
            assert_eq!(regex.is_match(text).unwrap(), library.is_match(text), "{pattern} in {text:?}");
            let mut groups = regex.groups();
            for from in 0..=text.len() {
                let what = format!("{pattern} in {text:?} from {from}, width {}", regex.width);
                let wanted = library.captures_at(text, from);
                let place = |group: usize| wanted.as_ref().and_then(|all| all.get(group)).map(|m| m.range());
                assert_eq!(regex.find_at(text, from).unwrap(), place(0), "{what}");
                assert_eq!(regex.captures_at(&mut groups, text, from).unwrap(), place(0), "{what}");
                assert!((0..4).all(|group| groups.get(group) == place(group)), "{what}");
                // As where the automata give up.
                let input = Input::new(text).span(from..text.len());
                let found = wide.stepped.as_ref().unwrap().groups(&input, groups.0.slots_mut()).unwrap();
                groups.0.set_pattern(found.then_some(PatternID::ZERO));
                assert!((0..4).all(|group| groups.get(group) == place(group)), "{what}");
            }
        }
    }

    #[test]
    fn both_ways_find_what_the_library_finds() {
        let patterns = r"a a* (a*)* (a|ab)(c|bcd)? (a+?)(a*) (?:(a)|(b))+ (|a)+ (a|)*b ^a ^(.*)$ (?m)^(\w*)$ c$ \b(\w+)\b \B (\pL+)=(\d{1,2})
            (?i)(É|k)+ [^a]{2} (.*?)(b+) ab|a|abc (a){0}(b) took\s(\d+) $ (?:^|,)([^,]*)";
        let texts: [&[u8]; 8] =
            [b"", b"aaa", b"abcd abc", b"ba\nab\n", "é=5 Éék=123".as_bytes(), b"\xffa\xc3b", b"took 12,,x", b"bbaabc"];
        patterns.split_whitespace().for_each(|pattern| assert_both_ways_find_what_the_library_finds(pattern, &texts));
    }

    fn random_pattern() -> impl Strategy<Value = String> {
        let atoms = &["a", "b", "ab", "é", ".", "[^a]", r"\w", " ", "", "^", "$", r"\b", "(?m:^)", "(?m:$)"][..];
        let times = &["*", "+", "?", "*?", "+?", "??", "{2}", "{0,2}", "{1,}?"][..];
        select(atoms).prop_map(String::from).prop_recursive(4, 12, 2, move |part| {
            prop_oneof![
                (part.clone(), part.clone()).prop_map(|(a, b)| a + &b),
                (part.clone(), part.clone()).prop_map(|(a, b)| format!("({a}|{b})")),
                (part, select(times)).prop_map(|(a, times)| format!("({a}){times}")),
            ]
        })
    }

    proptest! {
        #[test]
        fn so_they_do_for_random_patterns(pattern in random_pattern(), text in "[abé \n]{0,8}") {
            assert_both_ways_find_what_the_library_finds(&pattern, &[text.as_bytes()]);
        }
    }

    #[test]
    fn plain_patterns_and_lists_of_words_are_narrow() {
        let words: Vec<String> = (0..5000).map(|n| format!("word{n}")).collect();
        let id = "[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}";
        for pattern in [r"(\pL+)=(\S*)", r"(\d{1,3}\.){3}\d{1,3}", id, words.join("|").as_str()] {
            assert!(compiled(pattern).stepped.is_none(), "{pattern:.50}");
        }
        assert!(compiled("(a?){100}").stepped.is_some());
    }

    #[test]
    fn many_short_searches_end_with_their_query() {
        let (regex, text) = (compiled("x[ab]{1000}"), [b'a'; 1000]);
        let context = EvalContext { cancel: Default::default(), ..crate::expr::empty_context() };
        let _metered = meter::enter(&context);
        context.cancel.cancel();
        let ended = (0..1000).find_map(|_| regex.is_match(&text).err());
        assert_eq!(ended.map(|e| e.code), Some(Code::QueryWasCancelled));
        assert!(regex.is_match(b"").is_err(), "so does each one behind it");
    }
}
