//! Template, written: each row, and the result around the rows, by a pattern that settings give (`${column:Rule}`).

use super::FormatOptions;
use super::rule::Rule;
use super::write::{Summary, Writer, printers};
use crate::block::Block;
use olly_types::text::Printer;
use olly_types::value::array_of;
use olly_types::{Code, Error, Result, Type, Value};

/// Settings `format_template_…`.
#[derive(Clone, Debug)]
pub struct Patterns {
    pub row: String,
    pub result: String,
    pub between: Vec<u8>,
}

impl Default for Patterns {
    fn default() -> Self {
        Patterns { row: String::new(), result: "${data}".into(), between: b"\n".to_vec() }
    }
}

/// A part of a pattern: text, and the field behind it.
struct Part {
    before: Vec<u8>,
    name: String,
    rule: Rule,
}

/// A pattern's parts, and the text behind the last.
type Pattern = (Vec<Part>, Vec<u8>);

fn invalid(what: impl std::fmt::Display) -> Error {
    Error::new(Code::InvalidTemplateFormat, format!("Invalid format string for Template: {what}"))
}

fn pattern(text: &str) -> Result<Pattern> {
    let (mut parts, mut before, mut rest) = (Vec::new(), Vec::new(), text);
    while let Some((plain, behind)) = rest.split_once('$') {
        before.extend_from_slice(plain.as_bytes());
        if let Some(behind) = behind.strip_prefix('$') {
            before.push(b'$');
            rest = behind;
            continue;
        }
        let field = behind.strip_prefix('{').ok_or_else(|| invalid("Expected '{' or '$' after '$'"))?;
        let unended = || invalid("Expected ':' or '}' after column name");
        let quoted = ['"', '`'].into_iter().find_map(|quote| field.strip_prefix(quote)?.split_once(quote));
        let (name, field) = quoted.unwrap_or_else(|| field.split_at(field.find([':', '}']).unwrap_or(field.len())));
        let (rule, behind) = field.split_once('}').ok_or_else(unended)?;
        let rule = if rule.is_empty() { rule } else { rule.strip_prefix(':').ok_or_else(unended)? };
        let unknown = || Error::new(Code::BadArguments, format!("Unknown escaping rule \"{rule}\""));
        let rule = Rule::named(if rule.is_empty() { "None" } else { rule }).ok_or_else(unknown)?;
        parts.push(Part { before: std::mem::take(&mut before), name: name.to_string(), rule });
        rest = behind;
    }
    before.extend_from_slice(rest.as_bytes());
    Ok((parts, before))
}

pub struct Template {
    options: FormatOptions,
    /// Each field with its column.
    row: (Vec<(Part, usize)>, Vec<u8>),
    result: Pattern,
    rows: u64,
}

impl Template {
    /// # Errors
    /// 474 for patterns that say nothing, 10 for columns that are not there, 36 for unknown rules.
    pub fn new(header: &[(String, Type)], options: FormatOptions) -> Result<Template> {
        let (parts, behind) = pattern(&options.template.row)?;
        if parts.is_empty() {
            return Err(invalid("No columns specified"));
        }
        let place = |part: Part| {
            if part.rule == Rule::None {
                return Err(invalid("Serialization type for file column is not specified"));
            }
            let named = header.iter().position(|(n, _)| *n == part.name);
            let at = named.or_else(|| part.name.parse().ok().filter(|at| *at < header.len()));
            let names: Vec<&str> = header.iter().map(|(n, _)| n.as_str()).collect();
            let missing = || {
                let text =
                    format!("Not found column {} in block. There are only columns: {}", part.name, names.join(", "));
                Error::new(Code::NotFoundColumnInBlock, text)
            };
            let at = at.ok_or_else(missing)?;
            Ok((part, at))
        };
        let parts = parts.into_iter().map(place).collect::<Result<Vec<_>>>()?;
        let result = pattern(&options.template.result)?;
        if result.0.first().is_none_or(|part| part.name != "data") {
            return Err(invalid("${data} must be the first output part"));
        }
        for part in &result.0 {
            let plain = match part.name.as_str() {
                "data" | "totals" | "min" | "max" => true,
                "rows" | "time" | "rows_read" | "bytes_read" => false,
                "rows_before_limit" | "rows_before_aggregation" => false,
                name => return Err(Error::new(Code::SyntaxError, format!("Unknown output part {name}"))),
            };
            if plain != (part.rule == Rule::None) {
                return Err(invalid(match plain {
                    true => "Serialization type for data, totals, min and max must be empty or None",
                    false => "Serialization type for output part is not specified",
                }));
            }
        }
        Ok(Template { options, row: (parts, behind), result, rows: 0 })
    }

    fn write(&self, columns: &[Printer<'_>], row: usize, out: &mut Vec<u8>) {
        for (part, at) in &self.row.0 {
            out.extend_from_slice(&part.before);
            if let Some(p) = columns.get(*at) {
                part.rule.write(p, row, &self.options, out);
            }
        }
        out.extend_from_slice(&self.row.1);
    }
}

impl Writer for Template {
    fn begin(&mut self, out: &mut Vec<u8>) -> Result<()> {
        out.extend_from_slice(self.result.0.first().map_or(&[], |part| &part.before));
        Ok(())
    }

    fn block(&mut self, block: &Block, out: &mut Vec<u8>) -> Result<()> {
        let columns = printers(block, &self.options)?;
        for row in 0..block.rows {
            if self.rows > 0 || row > 0 {
                out.extend_from_slice(&self.options.template.between);
            }
            self.write(&columns, row, out);
        }
        self.rows += block.rows as u64;
        Ok(())
    }

    fn end(&mut self, s: &Summary, out: &mut Vec<u8>) -> Result<()> {
        for part in self.result.0.iter().skip(1) {
            out.extend_from_slice(&part.before);
            let missing = || invalid(format!("Cannot print {} for this request", part.name));
            let one = |block: &Option<Block>, row: usize, out: &mut Vec<u8>| {
                let block = block.as_ref().filter(|b| row < b.rows).ok_or_else(missing)?;
                self.write(&printers(block, &self.options)?, row, out);
                Ok::<_, Error>(())
            };
            let counted = |rows: Option<u64>| rows.map(Value::UInt).ok_or_else(missing);
            let number = match part.name.as_str() {
                "totals" => {
                    one(&s.totals, 0, out)?;
                    continue;
                }
                "min" | "max" => {
                    one(&s.extremes, usize::from(part.name == "max"), out)?;
                    continue;
                }
                "rows" => Value::UInt(self.rows),
                "rows_before_limit" => counted(s.rows_before_limit)?,
                "rows_before_aggregation" => counted(s.rows_before_aggregation)?,
                "rows_read" => Value::UInt(s.read_rows),
                "bytes_read" => Value::UInt(s.read_bytes),
                _ => Value::Float(s.elapsed_ns as f64 / 1e9),
            };
            let ty = if matches!(number, Value::Float(_)) { Type::Float64 } else { Type::UInt64 };
            let array = array_of(&[number], &ty)?;
            part.rule.write(&Printer::new(&array, &ty, &self.options.text)?, 0, &self.options, out);
        }
        out.extend_from_slice(&self.result.1);
        Ok(())
    }
}
