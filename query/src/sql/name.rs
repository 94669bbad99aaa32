//! Names of result columns: what ClickHouse calls a SELECT expression that has no alias.
//!
//! Rules of ClickHouse 26.9's analyzer, checked against chDB by `tests/sql/column_names.py`: operators by their functions'
//! names, tuples and arrays as `(a, b)` and `[a, b]`, lambdas as `lambda(tuple(x), …)`, aliases in place of what they stand for,
//! identifiers without quotes.

use super::ast::*;
use super::display::{write_float, write_string};

/// What a name needs to know beyond the expression itself.
pub trait Namer {
    /// The name of an identifier; by default its parts, joined by dots. ClickHouse drops the table where only one is read.
    fn identifier(&mut self, parts: &[Ident]) -> String {
        parts.iter().map(|p| p.value.as_str()).collect::<Vec<_>>().join(".")
    }

    /// The name of a subquery: ClickHouse numbers them.
    fn subquery(&mut self, _query: &Query) -> String {
        "_subquery1".to_string()
    }

    /// The name of a call that something else stands for: the value of EXISTS, the branch that `if` takes.
    fn value(&mut self, _call: &FunctionCall) -> Option<String> {
        None
    }

    /// The names of the columns that `*` or COLUMNS(…) stands for.
    fn columns(&mut self, _matcher: &Expr) -> Option<String> {
        None
    }

    /// What stands in the place of an argument that is to be kept secret.
    fn secret(&mut self, _argument: &Expr) -> Option<String> {
        None
    }

    /// The lambda that the first argument of a call, a function's name, stands for.
    fn lambda(&mut self, _call: &FunctionCall) -> Option<Lambda> {
        None
    }

    /// The value of a query parameter, as a literal's text.
    fn parameter(&mut self, parameter: &Parameter) -> String {
        format!("{{{}:{}}}", parameter.name, parameter.data_type.text)
    }

    /// The definition of a named window.
    fn window(&mut self, _name: &Ident) -> Option<WindowSpec> {
        None
    }
}

struct Plain;
impl Namer for Plain {}

/// The name of the column that `e` makes: its alias, or its canonical text.
pub fn column_name(e: &Expr) -> String {
    column_name_with(e, &mut Plain)
}

/// As [`column_name`], asking `namer` for what the expression does not say.
pub fn column_name_with(e: &Expr, namer: &mut dyn Namer) -> String {
    let mut out = String::new();
    name_of(e, namer, &mut out);
    out
}

/// Whether an expression may stand for several: a matcher, or a tuple's elements.
pub fn is_several(e: &Expr) -> bool {
    match &e.kind {
        ExprKind::Asterisk(_) | ExprKind::Columns(_) => true,
        ExprKind::Function(f) => f.name == "untuple" && f.args.len() == 1 && f.parameters.is_none(),
        _ => false,
    }
}

/// Whether an argument of this function says no more than that rows are counted: `count(*)`, `countIf(*, x)`.
pub fn means_rows(function: &str, argument: &Expr) -> bool {
    let unqualified = match &argument.kind {
        ExprKind::Asterisk(star) => star.qualifier.is_empty(),
        ExprKind::Columns(matcher) => matcher.qualifier.is_empty(),
        _ => false,
    };
    let counts = |(count, rest): (&str, &str)| {
        const OF_ROWS: [&str; 7] = ["If", "State", "OrNull", "OrDefault", "Resample", "ArgMin", "ArgMax"];
        let mut left = std::iter::successors(Some(rest), |rest| OF_ROWS.iter().find_map(|c| rest.strip_prefix(c)));
        count.eq_ignore_ascii_case("count") && left.any(str::is_empty)
    };
    unqualified && function.split_at_checked("count".len()).is_some_and(counts)
}

fn name_of(e: &Expr, namer: &mut dyn Namer, out: &mut String) {
    if let Some(secret) = namer.secret(e) {
        out.push_str(&secret);
        return;
    }
    if let Some(alias) = &e.alias {
        out.push_str(&alias.value);
        return;
    }
    if is_several(e)
        && let Some(columns) = namer.columns(e)
    {
        out.push_str(&columns);
        return;
    }
    match &e.kind {
        ExprKind::Literal(l) => literal(l, out),
        ExprKind::Identifier(parts) => out.push_str(&namer.identifier(parts)),
        ExprKind::Asterisk(a) => {
            for q in &a.qualifier {
                out.push_str(&q.value);
                out.push('.');
            }
            out.push('*');
        }
        ExprKind::Columns(c) => match &c.pattern {
            ColumnsPattern::Regex(re) => {
                out.push_str("COLUMNS(");
                write_string(out, re);
                out.push(')');
            }
            ColumnsPattern::List(list) => {
                out.push_str("COLUMNS(");
                names(list, namer, out);
                out.push(')');
            }
        },
        ExprKind::Function(f) => function(f, namer, out),
        ExprKind::Lambda(l) => lambda(l, namer, out),
        ExprKind::Subquery(q) => out.push_str(&namer.subquery(q)),
        ExprKind::Parameter(p) => out.push_str(&namer.parameter(p)),
    }
}

fn lambda(l: &Lambda, namer: &mut dyn Namer, out: &mut String) {
    out.push_str("lambda(tuple(");
    let params: Vec<&str> = l.params.iter().map(|p| p.value.as_str()).collect();
    out.push_str(&params.join(", "));
    out.push_str("), ");
    name_of(&l.body, namer, out);
    out.push(')');
}

fn names(list: &[Expr], namer: &mut dyn Namer, out: &mut String) {
    let start = out.len();
    for e in list {
        if is_several(e) && namer.columns(e).is_some_and(|columns| columns.is_empty()) {
            continue;
        }
        if out.len() > start {
            out.push_str(", ");
        }
        name_of(e, namer, out);
    }
}

fn function(f: &FunctionCall, namer: &mut dyn Namer, out: &mut String) {
    if let Some(value) = namer.value(f) {
        out.push_str(&value);
        return;
    }
    let plain = f.parameters.is_none() && f.over.is_none();
    if plain && (f.name == "tuple" || f.name == "array") {
        let (open, close) = if f.name == "tuple" { ('(', ')') } else { ('[', ']') };
        out.push(open);
        names(&f.args, namer, out);
        out.push(close);
        return;
    }
    out.push_str(&f.name);
    if let Some(p) = f.parameters.as_ref().filter(|p| !p.is_empty()) {
        out.push('(');
        names(p, namer, out);
        out.push(')');
    }
    out.push('(');
    match namer.lambda(f) {
        Some(l) => {
            lambda(&l, namer, out);
            out.push_str(", ");
            names(f.args.get(1..).unwrap_or_default(), namer, out);
        }
        None if f.args.first().is_some_and(|first| means_rows(&f.name, first)) => {
            names(f.args.get(1..).unwrap_or_default(), namer, out);
        }
        None => match f.args.first().map(|a| &a.kind) {
            // A dictionary or table of keys, whose name is a text to the function.
            Some(ExprKind::Identifier(parts)) if f.name.starts_with("dict") || f.name.starts_with("joinGet") => {
                let name: Vec<&str> = parts.iter().map(|p| p.value.as_str()).collect();
                out.push_str(&olly_types::text::quote(&name.join(".")));
                if let Some(rest) = f.args.get(1..).filter(|rest| !rest.is_empty()) {
                    out.push_str(", ");
                    names(rest, namer, out);
                }
            }
            _ => names(&f.args, namer, out),
        },
    }
    out.push(')');
    match f.over.as_deref() {
        None => {}
        Some(Over::Spec(w)) => window(w, namer, out),
        Some(Over::Named(name)) => match namer.window(name) {
            Some(w) => window(&w, namer, out),
            None => {
                out.push_str(" OVER ");
                out.push_str(&name.value);
            }
        },
    }
}

fn window(w: &WindowSpec, namer: &mut dyn Namer, out: &mut String) {
    out.push_str(" OVER (");
    let mut parts: Vec<String> = Vec::new();
    if let Some(parent) = &w.parent {
        parts.push(parent.value.clone());
    }
    let mut keys = String::new();
    names(&w.partition_by, namer, &mut keys);
    if !keys.is_empty() {
        parts.push(format!("PARTITION BY {keys}"));
    }
    if !w.order_by.is_empty() {
        let mut p = String::from("ORDER BY ");
        for (i, o) in w.order_by.iter().enumerate() {
            if i > 0 {
                p.push_str(", ");
            }
            name_of(&o.expr, namer, &mut p);
            p.push_str(if o.descending { " DESC" } else { " ASC" });
            match o.nulls {
                Some(NullsOrder::First) => p.push_str(" NULLS FIRST"),
                Some(NullsOrder::Last) => p.push_str(" NULLS LAST"),
                None => {}
            }
            if let Some(c) = &o.collate {
                p.push_str(" COLLATE ");
                p.push_str(&String::from_utf8_lossy(c));
            }
            if let Some(fill) = &o.fill {
                p.push_str(" WITH FILL");
                for (word, e) in [(" FROM ", &fill.from), (" TO ", &fill.to), (" STEP ", &fill.step)] {
                    if let Some(e) = e {
                        p.push_str(word);
                        name_of(e, namer, &mut p);
                    }
                }
            }
        }
        parts.push(p);
    }
    if let Some(frame) = &w.frame {
        let unit = match frame.unit {
            FrameUnit::Rows => "ROWS",
            FrameUnit::Range => "RANGE",
            FrameUnit::Groups => "GROUPS",
        };
        let mut p = format!("{unit} BETWEEN ");
        bound(&frame.start, namer, &mut p);
        p.push_str(" AND ");
        bound(&frame.end, namer, &mut p);
        parts.push(p);
    }
    out.push_str(&parts.join(" "));
    out.push(')');
}

fn bound(b: &FrameBound, namer: &mut dyn Namer, out: &mut String) {
    match b {
        FrameBound::UnboundedPreceding => out.push_str("UNBOUNDED PRECEDING"),
        FrameBound::UnboundedFollowing => out.push_str("UNBOUNDED FOLLOWING"),
        FrameBound::CurrentRow => out.push_str("CURRENT ROW"),
        FrameBound::Preceding(e) => {
            name_of(e, namer, out);
            out.push_str(" PRECEDING");
        }
        FrameBound::Following(e) => {
            name_of(e, namer, out);
            out.push_str(" FOLLOWING");
        }
    }
}

/// A literal's name: as it is written, but for Booleans inside of collections, which are numbers there.
pub fn literal_name(l: &Literal) -> String {
    let mut out = String::new();
    literal(l, &mut out);
    out
}

fn literal(l: &Literal, out: &mut String) {
    match l {
        Literal::Bool(b) => out.push_str(if *b { "true" } else { "false" }),
        Literal::Array(items) => {
            let (mut float, mut other) = (false, false);
            leaves(items, &mut float, &mut other);
            if matches!(items.first(), Some(Literal::Bool(_))) {
                // One of Booleans, whatever numbers are among them.
                let bools = items.iter().map(|i| match i {
                    Literal::UInt(n) => Literal::Bool(*n != 0),
                    other => other.clone(),
                });
                collection(&bools.collect::<Vec<_>>(), '[', ']', out);
            } else if float && !other {
                collection(&items.iter().map(as_float).collect::<Vec<_>>(), '[', ']', out);
            } else {
                collection(items, '[', ']', out);
            }
        }
        Literal::Tuple(items) => collection(items, '(', ')', out),
        Literal::Map(pairs) => {
            out.push('{');
            for (i, (k, v)) in pairs.iter().enumerate() {
                if i > 0 {
                    out.push_str(", ");
                }
                literal(k, out);
                out.push(':');
                literal(v, out);
            }
            out.push('}');
        }
        Literal::Null => out.push_str("NULL"),
        Literal::UInt(n) => out.push_str(&n.to_string()),
        Literal::Int(n) => out.push_str(&n.to_string()),
        Literal::Float(f) => write_float(out, *f),
        Literal::String(s) => write_string(out, s),
    }
}

/// Whether nested arrays hold floats, and anything beside numbers and NULL.
fn leaves(items: &[Literal], float: &mut bool, other: &mut bool) {
    for item in items {
        match item {
            Literal::Array(items) => leaves(items, float, other),
            Literal::Float(_) => *float = true,
            Literal::UInt(_) | Literal::Int(_) | Literal::Null => {}
            _ => *other = true,
        }
    }
}

/// An array of integers and floats is one of floats.
fn as_float(item: &Literal) -> Literal {
    match item {
        Literal::Array(items) => Literal::Array(items.iter().map(as_float).collect()),
        Literal::UInt(n) => Literal::Float(*n as f64),
        Literal::Int(n) => Literal::Float(*n as f64),
        other => other.clone(),
    }
}

fn collection(items: &[Literal], open: char, close: char, out: &mut String) {
    out.push(open);
    for (i, item) in items.iter().enumerate() {
        if i > 0 {
            out.push_str(", ");
        }
        match item {
            Literal::Bool(b) => out.push(if *b { '1' } else { '0' }),
            _ => literal(item, out),
        }
    }
    out.push(close);
}
