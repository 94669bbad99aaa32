//! Prometheus, written: the text format that it scrapes. Rows of one metric stand side by side.

use super::FormatOptions;
use super::write::{Summary, Writer};
use crate::block::Block;
use arrow::array::Array;
use olly_query::expr::value_at;
use olly_types::text::{Style, print, write_escaped};
use olly_types::{Code, Error, Result, Type, Value};

/// Places of the columns, found by their names.
struct Places {
    name: usize,
    value: usize,
    help: Option<usize>,
    kind: Option<usize>,
    labels: Option<usize>,
    timestamp: Option<usize>,
}

type Label = (Vec<u8>, Vec<u8>);

/// A line of a metric.
struct Line {
    /// Sorted by name.
    labels: Vec<Label>,
    value: Vec<u8>,
    timestamp: Vec<u8>,
}

impl Line {
    fn label(&self, label: &str) -> Option<&[u8]> {
        self.labels.iter().find(|(name, _)| name == label.as_bytes()).map(|(_, text)| text.as_slice())
    }
    fn has(&self, label: &str) -> bool {
        self.label(label).is_some()
    }
    fn number(&self, label: &str) -> f64 {
        String::from_utf8_lossy(self.label(label).unwrap_or_default()).trim_start_matches('+').parse().unwrap_or(0.0)
    }
    /// Behind buckets stands the sum, and then the count.
    fn rank(&self) -> u8 {
        if self.has("sum") { 1 } else { 2 * u8::from(self.has("count")) }
    }
}

/// A metric whose rows may go on.
#[derive(Default)]
struct Metric {
    name: Vec<u8>,
    help: Vec<u8>,
    kind: Vec<u8>,
    lines: Vec<Line>,
}

pub struct Prometheus {
    options: FormatOptions,
    places: Places,
    metric: Metric,
}

impl Prometheus {
    /// # Errors
    /// 36 for columns that are missing, or of other types.
    pub fn new(header: &[(String, Type)], options: FormatOptions) -> Result<Prometheus> {
        let bad = |text: String| Error::new(Code::BadArguments, format!("{text} output format 'Prometheus'."));
        let labels = Type::Map(Type::String.into(), Type::String.into());
        let find = |name: &str, fits: &dyn Fn(&Type) -> bool| match header.iter().position(|(n, _)| n == name) {
            Some(at) if header.get(at).is_some_and(|(_, t)| fits(t)) => Ok(Some(at)),
            Some(at) => {
                let ty = header.get(at).map_or_else(String::new, |(_, t)| t.to_string());
                Err(bad(format!("Illegal type '{ty}' of column '{name}' for")))
            }
            None => Ok(None),
        };
        let (text, number) = (|t: &Type| t.is_string(), |t: &Type| t.is_number() || t.is_decimal() || t.is_wide());
        let optional = |name: &str, fits: &dyn Fn(&Type) -> bool| {
            find(name, &|t: &Type| fits(if let Type::Nullable(inner) = t { inner } else { t }))
        };
        let needed = |name: &str, at: Option<usize>| at.ok_or_else(|| bad(format!("Column '{name}' is required for")));
        let places = Places {
            name: needed("name", find("name", &text)?)?,
            value: needed("value", find("value", &number)?)?,
            help: optional("help", &text)?,
            kind: optional("type", &text)?,
            labels: find("labels", &|t| *t == labels)?,
            timestamp: optional("timestamp", &number)?,
        };
        Ok(Prometheus { options, places, metric: Metric::default() })
    }

    fn flush(&mut self, out: &mut Vec<u8>) {
        let mut metric = std::mem::take(&mut self.metric);
        if metric.lines.is_empty() {
            return;
        }
        let name = metric.name.as_slice();
        let help: Vec<u8> = metric.help.iter().map(|b| if *b == b'\n' { b' ' } else { *b }).collect();
        for (word, text) in [("# HELP ", &help), ("# TYPE ", &metric.kind)] {
            if !text.is_empty() {
                out.extend_from_slice(word.as_bytes());
                out.extend_from_slice(name);
                out.push(b' ');
                out.extend_from_slice(text);
                out.push(b'\n');
            }
        }
        let histogram = metric.kind == b"histogram";
        let special = histogram || metric.kind == b"summary";
        if special {
            let bucket = if histogram { "le" } else { "quantile" };
            metric.lines.sort_by_key(Line::rank);
            // No bucket passes a line that is none.
            for run in metric.lines.split_mut(|line| line.rank() > 0 || !line.has(bucket)) {
                run.sort_by(|a, b| a.number(bucket).total_cmp(&b.number(bucket)));
            }
        }
        if histogram {
            complete(&mut metric.lines);
        }
        for line in &metric.lines {
            let suffix = match line.rank() {
                1 if special => "_sum",
                2 if special => "_count",
                _ if special && line.has("le") => "_bucket",
                _ => "",
            };
            out.extend_from_slice(name);
            out.extend_from_slice(suffix.as_bytes());
            let hidden = |label: &[u8]| special && matches!(label, b"sum" | b"count");
            write_labels(line.labels.iter().filter(|(label, _)| !hidden(label)), out);
            out.push(b' ');
            let value: &[u8] = match line.value.as_slice() {
                b"inf" => b"+Inf",
                b"-inf" => b"-Inf",
                b"nan" => b"NaN",
                value => value,
            };
            out.extend_from_slice(value);
            if !line.timestamp.is_empty() && line.timestamp != b"0" {
                out.push(b' ');
                out.extend_from_slice(&line.timestamp);
            }
            out.push(b'\n');
        }
        out.push(b'\n');
    }
}

/// `{a="b",c="d"}`, if there are any. The escapes are ClickHouse's, which are more than Prometheus has.
fn write_labels<'a>(labels: impl Iterator<Item = &'a Label>, out: &mut Vec<u8>) {
    let start = out.len();
    for (name, text) in labels {
        out.push(if out.len() == start { b'{' } else { b',' });
        out.extend_from_slice(name);
        out.extend_from_slice(b"=\"");
        for b in text {
            match *b {
                b'"' => out.extend_from_slice(b"\\\""),
                b'\'' => out.push(b'\''),
                b => write_escaped(&[b], out),
            }
        }
        out.push(b'"');
    }
    if out.len() > start {
        out.push(b'}');
    }
}

/// Adds the count that the last bucket says, or that bucket.
fn complete(lines: &mut Vec<Line>) {
    let bucket = lines.iter().rfind(|line| line.label("le").is_some_and(|text| text == b"+Inf"));
    let (name, text, from) = match (bucket, lines.iter().rfind(|line| line.has("count"))) {
        (Some(bucket), None) => ("count", "", bucket),
        (None, Some(count)) => ("le", "+Inf", count),
        _ => return,
    };
    let (value, timestamp) = (from.value.clone(), from.timestamp.clone());
    lines.push(Line { labels: vec![(name.into(), text.into())], value, timestamp });
}

impl Writer for Prometheus {
    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let text = |at: usize, row: usize| -> Result<Vec<u8>> {
            let Some((_, ty, array)) = block.columns.get(at).filter(|(.., array)| !array.is_null(row)) else {
                return Ok(Vec::new());
            };
            print(array, row, ty, Style::Raw, &self.options.text)
        };
        let optional = |at: Option<usize>, row: usize| at.map_or_else(|| Ok(Vec::new()), |at| text(at, row));
        let mut rows = Vec::with_capacity(block.rows);
        for row in 0..block.rows {
            let mut labels: Vec<Label> = Vec::new();
            if let Some((_, ty, array)) = self.places.labels.and_then(|at| block.columns.get(at))
                && let Value::Map(pairs) = value_at(array, row, ty)?
            {
                let word = |v: &Value| v.as_bytes().unwrap_or_default().to_vec();
                labels.extend(pairs.iter().map(|(k, v)| (word(k), word(v))));
                // Of equal names the first counts.
                labels.sort_by(|a, b| a.0.cmp(&b.0));
                labels.dedup_by(|a, b| a.0 == b.0);
            }
            let line =
                Line { labels, value: text(self.places.value, row)?, timestamp: optional(self.places.timestamp, row)? };
            rows.push((
                text(self.places.name, row)?,
                optional(self.places.help, row)?,
                optional(self.places.kind, row)?,
                line,
            ));
        }
        for (name, help, kind, line) in rows {
            if name != self.metric.name {
                self.flush(out);
                self.metric.name = name;
            }
            // The first row that has one tells it.
            for (known, told) in [(&mut self.metric.help, help), (&mut self.metric.kind, kind)] {
                if known.is_empty() {
                    *known = told;
                }
            }
            self.metric.lines.push(line);
        }
        Ok(())
    }

    fn end(&mut self, _summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        self.flush(out);
        Ok(())
    }
}
