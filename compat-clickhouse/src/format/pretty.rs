//! Tables for people: Pretty, PrettyCompact, PrettySpace.
//!
//! Invariant: a table may be many times its values, so it asks the [`meter`] for its cells and lines, and with that looks at its
//! query's end.

use super::FormatOptions;
use super::pretty_options::{PrettyOptions, Title};
use super::upright::Vertical;
use super::write::{Summary, Writer, printers};
use crate::block::{Block, slice};
use olly_query::expr::meter;
use olly_query::func::other::readable_quantity;
use olly_types::text::{Printer, Style, text_width};
use olly_types::{Code, Error, Result, Type};
use std::collections::VecDeque;

/// Characters that a table's lines may have together, as far as they are padded: it is drawn at once, and one wide value widens them all.
const MOST_PLACES: usize = 128 << 20;

/// The frame around a table.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Look {
    Full,
    Compact,
    Space,
}

pub(super) fn right_aligned(ty: &Type) -> bool {
    let t = ty.base();
    let time = matches!(t, Type::Date | Type::Date32 | Type::DateTime(_) | Type::DateTime64(..) | Type::Time(_));
    time || (t.is_number() && *t != Type::Bool) || t.is_decimal() || t.is_wide() || matches!(t, Type::Interval(_))
}

/// A line of a value, its width, and whether it goes on.
type Line = (Vec<u8>, usize, bool);

/// A value as it is written.
struct Cell {
    lines: Vec<Line>,
    /// The first line as it was.
    first: String,
}

impl Cell {
    /// `from`: the column at which the value begins.
    fn new(p: &Printer<'_>, row: usize, o: &PrettyOptions, most: usize, from: usize) -> Result<Cell> {
        let mut text = Vec::new();
        if p.is_null(row) && o.ascii {
            text.extend_from_slice(b"NULL")
        } else {
            p.write(row, Style::Raw, &mut text)
        }
        let whole = text.split(|b| o.multiline && *b == b'\n');
        let count = whole.clone().count();
        meter::ahead(count * size_of::<Line>() + 2 * text.len())?;
        let first = String::from_utf8_lossy(whole.clone().next().unwrap_or_default()).into_owned();
        // Bytes that are no UTF-8 are written as they are, and take no room.
        let line = |line: &[u8]| {
            let width = line.utf8_chunks().fold(0, |at, chunk| at + text_width(chunk.valid(), from + at));
            if width <= most {
                return (line.to_vec(), width, false);
            }
            let (mut at, mut end) = (0, 0);
            'kept: for chunk in line.utf8_chunks() {
                for c in chunk.valid().chars() {
                    at += text_width(c.encode_utf8(&mut [0; 4]), from + at);
                    if at > most {
                        break 'kept;
                    }
                    end += c.len_utf8();
                }
                end += chunk.invalid().len();
            }
            (line.get(..end).unwrap_or_default().to_vec(), most, true)
        };
        let mut lines = Vec::with_capacity(count);
        lines.extend(whole.map(line));
        Ok(Cell { lines, first })
    }

    fn width(&self) -> usize {
        self.lines.iter().map(|(_, width, _)| *width).max().unwrap_or(0)
    }
}

/// A framed table: of more rows than are shown the first and the last half, which are collected until the end.
pub struct Pretty {
    look: Look,
    options: FormatOptions,
    rows: u64,
    first: Vec<Block>,
    last: VecDeque<Block>,
    /// The first table was wide and short, so that all are written by `vertical`.
    upright: Option<bool>,
    vertical: Vertical,
}

fn rows_of<'a>(blocks: impl IntoIterator<Item = &'a Block>) -> u64 {
    blocks.into_iter().map(|b| b.rows as u64).sum()
}

impl Pretty {
    /// `escapes`: there may be colors.
    pub fn new(look: Look, mut options: FormatOptions, escapes: bool) -> Pretty {
        let text = &mut options.text;
        text.named_tuples_as_lines = options.pretty.tuples_as_json;
        // That JSON is for people: the settings of the JSON formats are not for it.
        (text.json_quote_64bit_integers, text.json_quote_64bit_floats) = (false, false);
        (text.json_quote_denormals, text.json_quote_decimals) = (true, false);
        (text.json_named_tuples_as_objects, text.json_skip_null_in_named_tuples) = (true, false);
        (text.json_escape_forward_slashes, text.json_map_as_array_of_tuples) = (true, false);
        let vertical = Vertical::new(options.clone());
        options.pretty.color &= escapes;
        Pretty { look, options, rows: 0, first: Vec::new(), last: VecDeque::new(), upright: None, vertical }
    }

    /// Draws rows of `all`. `cut`: so many rows stand before those that are left out, and the number of the next.
    fn table(&mut self, block: &Block, all: u64, cut: Option<(usize, u64)>, out: &mut Vec<u8>) -> Result<()> {
        let o = &self.options.pretty;
        let columns = printers(block, &self.options)?;
        let right: Vec<bool> = block.columns.iter().map(|(_, t, _)| right_aligned(t)).collect();
        // A value alone is shown whole, as all are under a width of 0.
        let alone = all == 1 && block.columns.len() == 1 && !o.cut_single_value;
        let most = if alone || o.max_value_width == 0 { usize::MAX } else { o.max_value_width };
        let number = |i: usize| match cut {
            Some((before, next)) if i >= before => next + (i - before) as u64,
            _ => i as u64 + 1,
        };
        let numbers = all.to_string().len() + 2;
        let margin = if o.row_numbers { numbers } else { 0 };
        let (mut names, mut widths) = (Vec::new(), vec![0; columns.len()]);
        meter::ahead(block.rows * (size_of::<Vec<Cell>>() + columns.len() * size_of::<Cell>()))?;
        let mut cells: Vec<Vec<Cell>> = (0..block.rows).map(|_| Vec::with_capacity(columns.len())).collect();
        // Tabs are measured as if there were row numbers.
        let mut from = numbers + if self.look == Look::Space { 1 } else { 2 };
        for ((column, (name, ..)), w) in columns.iter().zip(&block.columns).zip(&mut widths) {
            for (row, cells) in cells.iter_mut().enumerate() {
                let cell = Cell::new(column, row, o, most, from)?;
                *w = cell.width().min(o.max_pad_width).min(o.max_value_width).max(*w);
                cells.push(cell);
            }
            let name = o.title(&name.replace('\n', "\\n"), *w);
            *w = name.width.min(o.max_pad_width).max(*w);
            names.push(name);
            from += *w + 3;
        }
        let several_lines = cells.iter().flatten().any(|cell| cell.lines.len() > 1);
        // Only a table can show that rows are left out between others.
        if *self.upright.get_or_insert_with(|| cut.is_none() && o.vertical.fits(all as usize, &widths, several_lines)) {
            return self.vertical.rows(block, out);
        }
        let lines: usize = cells.iter().filter_map(|row| row.iter().map(|cell| cell.lines.len()).max()).sum();
        if lines.saturating_mul(widths.iter().map(|w| w + 3).sum()) > MOST_PLACES {
            let text = "The table is too large to be drawn: lower output_format_pretty_max_rows or output_format_pretty_max_column_pad_width";
            return Err(Error::new(Code::TooManyRowsOrBytes, text));
        }
        let numeric: Vec<bool> = block.columns.iter().map(|(_, t, _)| right_aligned(t) && !is_time(t)).collect();
        let mut pen = Pen { out, widths: &widths, numeric: &numeric, margin, look: self.look, options: o };
        pen.room()?;
        pen.head(&names, &right);
        for (i, row) in cells.iter().enumerate() {
            if i > 0 {
                pen.between();
            }
            if cut.is_some_and(|(before, _)| before == i) {
                pen.gap();
                pen.between();
            }
            let last = row.last().zip(block.columns.last());
            let tip = last.and_then(|(cell, (_, ty, _))| readable(ty, &cell.first, o.tip));
            pen.row(row, &right, o.row_numbers.then(|| number(i)), tip)?;
        }
        match self.look {
            _ if o.footer_rows.is_some_and(|n| all as usize >= n) => pen.foot(&names, &right),
            Look::Space => {}
            _ => pen.rule(["└", "─", "┴", "┘"]),
        }
        Ok(())
    }
}

pub(super) fn is_time(ty: &Type) -> bool {
    let t = ty.base();
    t.is_temporal() || matches!(t, Type::Time(_) | Type::Interval(_))
}

/// `12.35 million` beside a large number; those that look like hashes have none.
pub(super) fn readable(ty: &Type, text: &str, from: f64) -> Option<String> {
    if !right_aligned(ty) || is_time(ty) {
        return None;
    }
    // The shortest text of a Float32 is another number as a Float64.
    let n: f64 = if *ty.base() == Type::Float32 { text.parse::<f32>().ok()?.into() } else { text.parse().ok()? };
    if from == 0.0 || n.abs() <= from || !n.is_finite() || n.abs() > 1e17 && n.abs() <= u64::MAX as f64 {
        return None;
    }
    Some(readable_quantity(n))
}

/// What stands beside a large number.
pub(super) fn tip(text: &str, o: &PrettyOptions) -> String {
    if o.color { format!("\x1b[90m -- {text}\x1b[0m") } else { format!(" -- {text}") }
}

/// A value, or the beginning of the whole one, as a terminal shows it: thousands of numbers underlined, spaces at the end of
/// texts red.
pub(super) fn highlight(text: &[u8], whole: &str, numeric: bool, o: &PrettyOptions, out: &mut Vec<u8>) {
    if !o.color {
        return out.extend_from_slice(text);
    }
    for chunk in text.utf8_chunks() {
        if chunk.invalid().is_empty() {
            out.extend_from_slice(highlighted(chunk.valid(), whole, numeric, o).as_bytes());
        } else {
            out.extend_from_slice(chunk.valid().as_bytes());
            out.extend_from_slice(chunk.invalid());
        }
    }
}

fn highlighted(text: &str, whole: &str, numeric: bool, o: &PrettyOptions) -> String {
    if !numeric || !o.digit_groups {
        let kept = text.trim_end_matches(' ');
        if numeric || kept.len() == text.len() || !o.trailing_spaces {
            return text.to_string();
        }
        return format!("{kept}\x1b[31m\x1b[4m{}\x1b[0m", text.get(kept.len()..).unwrap_or_default());
    }
    let first = usize::from(whole.starts_with('-'));
    let digits = whole.bytes().skip(first).take_while(u8::is_ascii_digit).count();
    if digits < 5 {
        return text.to_string();
    }
    let mut out = String::with_capacity(text.len() + 16);
    for (i, c) in text.char_indices() {
        // How many digits follow in the whole part.
        let left = (first + digits).checked_sub(i + 1).filter(|_| i >= first);
        if left.is_some_and(|n| n > 0 && n % 3 == 0) {
            out.push_str(&format!("\x1b[4m{c}\x1b[0m"));
        } else {
            out.push(c);
        }
    }
    out
}

struct Pen<'a> {
    out: &'a mut Vec<u8>,
    widths: &'a [usize],
    numeric: &'a [bool],
    margin: usize,
    look: Look,
    options: &'a PrettyOptions,
}

impl Pen<'_> {
    /// Asks for a line with the three at most that follow it, in characters of three bytes; and for a copy of the text so far, which
    /// is made when that grows, and when it is sent.
    fn room(&self) -> Result<()> {
        let places: usize = self.widths.iter().map(|w| w + 3).sum();
        meter::ahead(self.out.len() + 4 * 3 * places)
    }
    /// Writes a part of the frame, or what stands for it where there is only ASCII.
    fn put(&mut self, s: &str) {
        if !self.options.ascii {
            return self.out.extend_from_slice(s.as_bytes());
        }
        self.out.extend(s.chars().map(|c| match c {
            '─' | '━' => b'-',
            '│' | '┃' => b'|',
            '↴' => b'\\',
            '↳' => b'>',
            '⋯' => b'~',
            ' ' => b' ',
            _ => b'+',
        }));
    }
    fn text(&mut self, s: &str) {
        self.out.extend_from_slice(s.as_bytes());
    }
    fn fill(&mut self, s: &str, n: usize) {
        (0..n).for_each(|_| self.put(s));
    }
    fn spaces(&mut self, n: usize) {
        let space = if self.options.no_break_spaces { "\u{a0}" } else { " " };
        (0..n).for_each(|_| self.out.extend_from_slice(space.as_bytes()));
    }
    fn indent(&mut self) {
        self.spaces(self.margin);
    }
    /// A mark that is no part of a value.
    fn mark(&mut self, s: &str, color: &str) {
        if self.options.color {
            self.text(&format!("\x1b[{color}m"));
        }
        self.put(s);
        if self.options.color {
            self.text("\x1b[0m");
        }
    }
    fn rule(&mut self, [left, line, cross, right]: [&str; 4]) {
        self.indent();
        self.put(left);
        let widths = std::mem::take(&mut self.widths);
        for (i, w) in widths.iter().enumerate() {
            if i > 0 {
                self.put(cross);
            }
            self.fill(line, w + 2);
        }
        self.widths = widths;
        self.put(right);
        self.text("\n");
    }
    /// A name with what fills its column: before those of numbers, behind others.
    fn name(&mut self, Title { text: name, width }: &Title, w: usize, right: bool, fill: &str) {
        let pad = w.saturating_sub(*width);
        let blank = fill == " ";
        let pad_if = |pen: &mut Self, wanted: bool| match wanted {
            true if blank => pen.spaces(pad),
            true => pen.fill(fill, pad),
            false => {}
        };
        pad_if(self, right);
        self.text(&if self.options.color { format!("\x1b[1m{name}\x1b[0m") } else { name.to_string() });
        pad_if(self, !right);
    }
    fn names(&mut self, names: &[Title], right: &[bool], fill: &str, edges: [&str; 3]) {
        self.indent();
        self.put(edges[0]);
        let edge = |pen: &mut Self| if fill == " " { pen.spaces(1) } else { pen.put(fill) };
        for (i, ((name, w), r)) in names.iter().zip(self.widths.to_vec()).zip(right).enumerate() {
            if i > 0 {
                self.put(edges[1]);
            }
            edge(self);
            self.name(name, w, *r, fill);
            edge(self);
        }
        self.put(edges[2]);
        self.text("\n");
    }
    fn head(&mut self, names: &[Title], right: &[bool]) {
        match self.look {
            Look::Full => {
                self.rule(["┏", "━", "┳", "┓"]);
                self.names(names, right, " ", ["┃", "┃", "┃"]);
                self.rule(["┡", "━", "╇", "┩"]);
            }
            Look::Compact => self.names(names, right, "─", ["┌", "┬", "┐"]),
            Look::Space => {
                self.indent();
                for (i, ((name, w), r)) in names.iter().zip(self.widths.to_vec()).zip(right).enumerate() {
                    self.spaces(if i > 0 { 3 } else { 1 });
                    self.name(name, w, *r, " ");
                }
                self.text("\n\n");
            }
        }
    }
    /// Between two rows.
    fn between(&mut self) {
        if self.look == Look::Full {
            self.rule(["├", "─", "┼", "┤"]);
        }
    }
    /// In the place of rows that are left out.
    fn gap(&mut self) {
        self.indent();
        let inner: usize = self.widths.iter().map(|w| w + 3).sum();
        let wide = if self.look == Look::Space { inner.saturating_sub(2) } else { inner + 1 };
        (0..wide).for_each(|i| self.put(if i & 1 == 0 { "─" } else { " " }));
        self.text("\n");
    }
    fn foot(&mut self, names: &[Title], right: &[bool]) {
        if self.look == Look::Compact {
            return self.names(names, right, "─", ["└", "┴", "┘"]);
        }
        if self.look == Look::Space {
            self.text("\n");
            return self.head(names, right);
        }
        self.rule(["┢", "━", "╈", "┪"]);
        self.names(names, right, " ", ["┃", "┃", "┃"]);
        self.rule(["┗", "━", "┻", "┛"]);
    }
    fn row(&mut self, cells: &[Cell], right: &[bool], number: Option<u64>, beside: Option<String>) -> Result<()> {
        let frame = if self.look == Look::Space { "" } else { "│" };
        for line in 0..cells.iter().map(|c| c.lines.len()).max().unwrap_or(1) {
            self.room()?;
            match (number, line) {
                (Some(n), 0) => {
                    let label = format!("{n}. ");
                    self.spaces(self.margin.saturating_sub(label.len()));
                    self.text(&if self.options.color { format!("\x1b[90m{label}\x1b[0m") } else { label });
                }
                _ => self.indent(),
            }
            self.put(frame);
            for (i, (cell, r)) in cells.iter().zip(right).enumerate() {
                if i > 0 {
                    if frame.is_empty() { self.spaces(1) } else { self.put(frame) }
                }
                self.cell(cell, line, i, *r);
            }
            self.put(frame);
            if let Some(text) = &beside {
                self.text(&tip(text, self.options));
            }
            self.text("\n");
        }
        Ok(())
    }
    /// A line of a value, between spaces or what stands for them: marks of lines that go on.
    fn cell(&mut self, cell: &Cell, line: usize, column: usize, right: bool) {
        let (text, width, cut) = match cell.lines.get(line) {
            Some((text, width, cut)) => (text.as_slice(), *width, *cut),
            None => (b"".as_slice(), 0, false),
        };
        if line > 0 && line < cell.lines.len() {
            self.mark("↳", "90")
        } else {
            self.spaces(1)
        }
        let pad = self.widths.get(column).map_or(0, |w| w.saturating_sub(width));
        if right {
            self.spaces(pad);
        }
        let numeric = self.numeric.get(column).copied().unwrap_or(false);
        highlight(text, &cell.first, numeric, self.options, self.out);
        if !right {
            self.spaces(pad);
        }
        let goes_on = line + 1 < cell.lines.len();
        if cut {
            self.mark("⋯", "31;1");
        }
        if goes_on {
            self.mark("↴", "90");
        } else if !cut {
            self.spaces(1);
        }
    }
}

impl Writer for Pretty {
    fn block(&mut self, block: &Block, _out: &mut Vec<u8>) -> Result<()> {
        let most = self.options.pretty.max_rows;
        self.rows += block.rows as u64;
        let room = (most - most / 2).saturating_sub(rows_of(&self.first)).min(block.rows as u64) as usize;
        if room > 0 {
            self.first.push(slice(block, 0, room));
        }
        if room < block.rows && most > 1 {
            self.last.push_back(slice(block, room, block.rows - room));
        }
        let mut extra = rows_of(&self.last).saturating_sub(most / 2) as usize;
        while let Some(oldest) = self.last.front_mut().filter(|_| extra > 0) {
            let n = extra.min(oldest.rows);
            extra -= n;
            if n == oldest.rows {
                self.last.pop_front();
            } else {
                *oldest = slice(oldest, n, oldest.rows - n);
            }
        }
        Ok(())
    }

    fn waiting(&self) -> usize {
        self.first.iter().chain(&self.last).map(Block::bytes).sum::<u64>() as usize
    }

    fn end(&mut self, summary: &Summary, out: &mut Vec<u8>) -> Result<()> {
        let (before, behind) = (rows_of(&self.first), rows_of(&self.last));
        let shown = before + behind;
        let cut = (shown < self.rows && behind > 0).then(|| (before as usize, self.rows - behind + 1));
        let blocks = std::mem::take(&mut self.first).into_iter().chain(std::mem::take(&mut self.last)).collect();
        if let Some(block) = Block::joined(blocks)? {
            self.table(&block, self.rows, cut, out)?;
        }
        // Said too where all rows are as many as may be shown.
        if self.rows > 0 && self.rows >= self.options.pretty.max_rows && self.upright != Some(true) {
            out.extend_from_slice(if self.look == Look::Space { b"\n" } else { b"" });
            out.extend_from_slice(format!("Showed {shown} out of {} rows.\n", self.rows).as_bytes());
        }
        for (label, block) in [("Totals", &summary.totals), ("Extremes", &summary.extremes)] {
            if let Some(block) = block.as_ref().filter(|b| b.rows > 0) {
                out.extend_from_slice(format!("\n{label}:\n").as_bytes());
                self.table(block, block.rows as u64, None, out)?;
            }
        }
        Ok(())
    }
}
