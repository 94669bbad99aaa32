//! `s LIKE '%a%' OR s LIKE '%b%' OR …` as one regular expression, which reads each text once however many words are sought.
//!
//! Invariant: only neighbours are joined, so that every other term is evaluated for the same rows as before.

use crate::expr::{Expr, ExprKind};
use crate::func::registry::find;
use crate::func::simple_needle;
use olly_types::{Type, Value};
use std::fmt::Write;

/// Fewer words are found faster one by one.
const FEWEST: usize = 3;
/// Words of one expression, and bytes of a word: beyond these the library gives up its search for many literals at once.
const MOST: usize = 64;
const LONGEST: usize = 100;

/// `text LIKE '%word%'` or its ILIKE.
struct Search<'e> {
    text: &'e Expr,
    word: &'e str,
    any_case: bool,
}

impl Search<'_> {
    fn of(e: &Expr) -> Option<Search<'_>> {
        let [text, pattern] = e.call("like").or_else(|| e.call("ilike"))? else { return None };
        let word = std::str::from_utf8(simple_needle(pattern.as_literal()?.as_bytes()?)?).ok()?;
        // Of a LowCardinality each value is searched only once anyway.
        let is_plain = *text.ty.base() == Type::String && *text.ty.without_low_cardinality() == text.ty;
        let is_joined = is_plain && pattern.ty == Type::String && (1..=LONGEST).contains(&word.len());
        (is_joined && text.deterministic() && !text.depends_on_order()).then(|| Search {
            text,
            word,
            any_case: e.call("ilike").is_some(),
        })
    }

    fn goes_with(&self, other: &Search<'_>) -> bool {
        self.any_case == other.any_case && self.text.key() == other.text.key()
    }
}

/// The expression with such searches joined, wherever they stand in it; None where it has none.
pub(super) fn joined(e: &Expr) -> Option<Expr> {
    let mut has_some = false;
    e.visit(&mut |part| has_some |= part.call("or").is_some_and(|terms| terms.iter().any(|t| Search::of(t).is_some())));
    has_some.then(|| rewritten(e))
}

fn rewritten(e: &Expr) -> Expr {
    e.rewrite(&mut |part| {
        let ExprKind::Call { function, args } = &part.kind else { return None };
        (function.name == "or").then(|| {
            let terms: Vec<_> = args.iter().map(|term| (term, Search::of(term))).collect();
            let runs = terms.chunk_by(|a, b| matches!((&a.1, &b.1), (Some(a), Some(b)) if a.goes_with(b)));
            let mut args = Vec::new();
            for run in runs.flat_map(|run| run.chunks(MOST)) {
                match as_one(run) {
                    Some(one) => args.push(one),
                    None => args.extend(run.iter().map(|(term, _)| rewritten(term))),
                }
            }
            match <[Expr; 1]>::try_from(args) {
                Ok([only]) => only,
                Err(args) => Expr { kind: ExprKind::Call { function, args }, ty: part.ty.clone() },
            }
        })
    })
}

/// A call of `match` for searches of one text and one kind.
fn as_one(run: &[(&Expr, Option<Search<'_>>)]) -> Option<Expr> {
    let (first, Some(Search { text, any_case, .. })) = run.first().filter(|_| run.len() >= FEWEST)? else {
        return None;
    };
    let mut pattern = String::from(if *any_case { "(?i)" } else { "" });
    for (_, search) in run {
        for c in search.as_ref()?.word.chars() {
            let _ = write!(pattern, "\\x{{{:x}}}", u32::from(c));
        }
        pattern.push('|');
    }
    pattern.pop();
    let args = vec![rewritten(text), Expr::literal(Value::bytes(pattern), Type::String)];
    Some(Expr { kind: ExprKind::Call { function: find("match")?, args }, ty: first.ty.clone() })
}
