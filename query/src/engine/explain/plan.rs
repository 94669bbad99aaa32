//! `EXPLAIN PLAN`: the steps of a bound query in the words of ClickHouse, as a tree for people or as JSON for tools.

use crate::agg::combinator::Resolved;
use crate::exec::QueryEnv;
use crate::expr::{Expr, ExprKind};
use crate::plan::cut::{Count, Cut};
use crate::plan::{AggCall, Bound, Col, ColId, Join, Pick, Plan, Scan, SortKey};
use crate::sql::shown_arguments;
use crate::sql::without_secrets;
use olly_types::port::{Access, ScanPlan};
use olly_types::text::{Style, TextOptions, Zone, print_value};
use olly_types::{Result, Type, Value};
use std::collections::HashMap;
use std::fmt::Write;
use std::sync::Arc;

/// What EXPLAIN PLAN shows.
#[derive(Clone, Copy, Debug)]
pub struct Options {
    /// A tree of lines; else only indentation.
    pub pretty: bool,
    /// Without steps that only compute expressions.
    pub compact: bool,
    pub header: bool,
    pub description: bool,
    pub indexes: bool,
    pub actions: bool,
    pub json: bool,
}

/// A step of the plan.
struct Step {
    kind: &'static str,
    description: String,
    details: Vec<(&'static str, String)>,
    header: Vec<(String, String)>,
    /// What is left of a table's parts.
    read: Option<ScanPlan>,
    children: Vec<Step>,
}

/// The text of EXPLAIN. `reads` are the scans with what they leave out, each with its database and table.
pub fn text(env: &Arc<QueryEnv>, bound: &Bound, reads: Vec<(String, String, ScanPlan)>, o: &Options) -> Result<String> {
    let mut steps = Steps { names: HashMap::new(), reads, env };
    let plan = steps.step(&bound.plan)?;
    if o.json {
        let mut out = String::from("[\n  {\n    \"Plan\": ");
        plan.json(o, &mut 0, 2, &mut out);
        out.push_str("\n  }\n]");
        return Ok(out);
    }
    let mut out = String::new();
    let plans = if o.compact { plan.without_expressions() } else { vec![plan] };
    if o.pretty {
        let names: Vec<&str> = bound.columns.iter().map(|c| c.name.as_str()).collect();
        let _ = writeln!(out, "Output: {}\n", names.join(", "));
        plans.iter().for_each(|p| p.tree(o, ["", ""], &mut out));
    } else {
        plans.iter().for_each(|p| p.indented(o, 0, &mut out));
    }
    Ok(out)
}

/// Makes steps of a plan, whose columns get their names from below.
struct Steps<'a> {
    names: HashMap<ColId, String>,
    reads: Vec<(String, String, ScanPlan)>,
    env: &'a Arc<QueryEnv>,
}

impl Steps<'_> {
    fn step(&mut self, plan: &Plan) -> Result<Step> {
        let mut details = Vec::new();
        let (kind, description, inputs): (_, String, Vec<&Plan>) = match plan {
            Plan::One => ("ReadFromSystemOne", String::new(), vec![]),
            Plan::Numbers { id, .. } => {
                self.names.insert(*id, "number".to_string());
                ("ReadFromSystemNumbers", String::new(), vec![])
            }
            Plan::Random { .. } => ("ReadFromStorage", "GenerateRandom".to_string(), vec![]),
            Plan::Values { .. } | Plan::Batches { .. } | Plan::System(_) => {
                ("ReadFromPreparedSource", String::new(), vec![])
            }
            Plan::Scan(scan) => return Ok(self.scan(&scan.borrow(), plan)),
            Plan::Filter { input, .. } => ("Filter", String::new(), vec![input]),
            Plan::Project { input, .. } | Plan::Extend { input, .. } => ("Expression", String::new(), vec![input]),
            Plan::ArrayJoin { input, .. } => ("ArrayJoin", String::new(), vec![input]),
            Plan::Aggregate { input, .. } => ("Aggregating", String::new(), vec![input]),
            Plan::Totals { input, .. } => ("TotalsHaving", String::new(), vec![input]),
            Plan::Distinct { input } => ("Distinct", "DISTINCT".to_string(), vec![input]),
            Plan::Sort { input, .. } => ("Sorting", "Sorting for ORDER BY".to_string(), vec![input]),
            Plan::Cut { input, ends: Some(_), .. } => {
                ("LimitRange", "LIMIT range (AFTER/UNTIL)".to_string(), vec![input])
            }
            Plan::Limit { input, .. } | Plan::Cut { input, .. } => ("Limit", "LIMIT".to_string(), vec![input]),
            Plan::Fill { input, .. } => ("Filling", String::new(), vec![input]),
            Plan::LimitBy { input, .. } => ("LimitBy", String::new(), vec![input]),
            Plan::Fold { input, .. } => ("Merging", "FINAL".to_string(), vec![input]),
            Plan::SetOperation { left, right, what } => (
                "IntersectOrExcept",
                if what.intersect { "INTERSECT" } else { "EXCEPT" }.to_string(),
                vec![left, right],
            ),
            Plan::Window { input, .. } => ("Window", String::new(), vec![input]),
            Plan::Join { left, right, .. } => ("Join", String::new(), vec![left, right]),
            Plan::Union { inputs, .. } => ("Union", String::new(), inputs.iter().collect()),
        };
        let children = inputs.into_iter().map(|i| self.step(i)).collect::<Result<Vec<Step>>>()?;
        match plan {
            Plan::Filter { predicate, .. } => details.push(("Filter column", self.expr(predicate))),
            Plan::Project { exprs, .. } | Plan::Extend { exprs, .. } | Plan::ArrayJoin { arrays: exprs, .. } => {
                let written: Vec<String> = exprs.iter().map(|(_, e)| self.expr(e)).collect();
                details.push(("Actions", written.join(", ")));
                self.name(exprs.iter().map(|(c, _)| c), written);
            }
            Plan::Aggregate { keys, aggs, .. } => {
                let written: Vec<String> = keys.iter().map(|(_, e)| self.expr(e)).collect();
                details.push(("Keys", written.join(", ")));
                self.name(keys.iter().map(|(c, _)| c), written);
                let calls: Vec<String> = aggs.iter().map(|(_, a)| self.call(a)).collect();
                details.push(("Aggregates", calls.join(", ")));
                self.name(aggs.iter().map(|(c, _)| c), calls);
            }
            Plan::Sort { keys, fetch, .. } => {
                details.push(("Sort description", self.keys(keys)));
                details.extend(fetch.map(|n| ("Limit", n.to_string())));
            }
            Plan::Limit { skip, fetch, .. } => {
                details.extend(fetch.map(|n| ("Limit", n.to_string())));
                details.push(("Offset", skip.to_string()));
            }
            Plan::Cut { cut, .. } => limits(cut, &mut details),
            Plan::LimitBy { keys, cut, .. } => {
                details.push(("Columns", self.exprs(keys)));
                limits(cut, &mut details);
            }
            Plan::Window { partition, order, calls, .. } => {
                if !partition.is_empty() {
                    details.push(("Partition by", self.exprs(partition)));
                }
                if !order.is_empty() {
                    details.push(("Order by", self.keys(order)));
                }
                let written: Vec<String> = calls.iter().map(|(_, a, _)| self.call(a)).collect();
                details.push(("Functions", written.join(", ")));
                self.name(calls.iter().map(|(c, _, _)| c), written);
            }
            Plan::Join { kind, by, .. } => {
                details.push(("Type", join(*kind).to_string()));
                let written = by.iter().map(|way| {
                    let keys = way.on.iter().map(|(a, b)| format!("{} = {}", self.expr(a), self.expr(b)));
                    let compared = way.compared.iter().map(|own| {
                        format!("{}({}, {})", own.order.name(), self.expr(&own.left), self.expr(&own.right))
                    });
                    keys.chain(compared).chain(way.residual.iter().map(|e| self.expr(e))).collect::<Vec<_>>().join(", ")
                });
                let all = written.collect::<Vec<_>>().join(" OR ");
                if !all.is_empty() {
                    details.push(("Join conditions", all));
                }
            }
            Plan::Union { inputs, columns } => {
                let first = inputs.first().map(Plan::columns).unwrap_or_default();
                let names = first.iter().map(|c| self.column(c.id)).collect();
                self.name(columns.iter(), names);
            }
            _ => {}
        }
        Ok(Step { kind, description, details, header: self.header(plan), read: None, children })
    }

    fn scan(&mut self, scan: &Scan, plan: &Plan) -> Step {
        let schema = scan.snapshot.schema();
        for (id, column, _) in &scan.columns {
            let name =
                schema.column(column.column).map_or_else(|| column.column.to_string(), |c| without_secrets(&c.name));
            let name = match &column.access {
                Access::Whole => name,
                Access::MapValue(key) => format!("{name}[{}]", self.value(&Value::bytes(key), &Type::String)),
                Access::MapContains(key) => {
                    format!("mapContains({name}, {})", self.value(&Value::bytes(key), &Type::String))
                }
                Access::MapKeys => format!("{name}.keys"),
                Access::Size if schema.column(column.column).is_some_and(|c| c.ty == Type::String) => {
                    format!("{name}.size")
                }
                Access::Size => format!("{name}.size0"),
                Access::Place | Access::Number => "_part_offset".to_string(),
            };
            self.names.insert(*id, name);
        }
        let own = |r: &(String, String, ScanPlan)| r.0 == *scan.database && r.1 == *scan.table;
        let read = self.reads.iter().position(own).map(|at| self.reads.remove(at).2);
        let mut details = Vec::new();
        if let Some(r) = &read {
            details.push(("Parts", r.parts_read.to_string()));
            details.push(("Granules", r.granules_read.to_string()));
        }
        Step {
            kind: "ReadFromMergeTree",
            description: format!("{}.{}", scan.database, scan.table),
            details,
            header: self.header(plan),
            read,
            children: Vec::new(),
        }
    }

    fn name<'c>(&mut self, columns: impl Iterator<Item = &'c Col>, names: Vec<String>) {
        self.names.extend(columns.map(|c| c.id).zip(names));
    }

    fn column(&self, id: ColId) -> String {
        self.names.get(&id).cloned().unwrap_or_else(|| crate::plan::column_name(id))
    }

    fn header(&self, plan: &Plan) -> Vec<(String, String)> {
        plan.columns().iter().map(|c| (self.column(c.id), c.ty.to_string())).collect()
    }

    fn exprs(&self, all: &[Expr]) -> String {
        all.iter().map(|e| self.expr(e)).collect::<Vec<_>>().join(", ")
    }

    fn keys(&self, keys: &[SortKey]) -> String {
        let key = |k: &SortKey| format!("{} {}", self.expr(&k.expr), if k.descending { "DESC" } else { "ASC" });
        keys.iter().map(key).collect::<Vec<_>>().join(", ")
    }

    fn call(&self, a: &AggCall) -> String {
        let Resolved { name, parameters, .. } = &*a.resolved;
        let parameters: Vec<String> = parameters.iter().map(|p| format!("{p:?}")).collect();
        let parameters = if parameters.is_empty() { String::new() } else { format!("({})", parameters.join(", ")) };
        format!("{name}{parameters}({})", self.exprs(&a.args))
    }

    fn expr(&self, e: &Expr) -> String {
        match &e.kind {
            ExprKind::Column(id) => self.column(*id),
            ExprKind::Literal(v) => self.value(v, &e.ty),
            ExprKind::Call { function, args } => {
                match shown_arguments(function.name).and_then(|shown| args.get(..shown)) {
                    Some(shown) => format!("{}({}, '[HIDDEN]')", function.name, self.exprs(shown)),
                    None => format!("{}({})", function.name, self.exprs(args)),
                }
            }
            ExprKind::Lambda { parameters, body, .. } => format!("lambda({}, {})", parameters.len(), self.expr(body)),
            ExprKind::Parameter { depth, index } => format!("x{depth}_{index}"),
            ExprKind::InSet { args, negated, .. } => {
                format!("{}({}, set)", if *negated { "notIn" } else { "in" }, self.exprs(args))
            }
            ExprKind::Lookup { args, .. } => format!("lookup({})", self.exprs(args)),
        }
    }

    /// A value as it stands in queries.
    fn value(&self, value: &Value, ty: &Type) -> String {
        let written = || -> Result<String> {
            let options: TextOptions = self.env.settings.text_options(Zone::Utc, 0)?;
            Ok(String::from_utf8_lossy(&print_value(value, ty, Style::Quoted, &options)?).into_owned())
        };
        written().unwrap_or_else(|_| format!("{value:?}"))
    }
}

fn limits(cut: &Cut, details: &mut Vec<(&'static str, String)>) {
    let count = |c: &Count| match c {
        Count::First(n) => n.to_string(),
        Count::Last(n) => format!("-{n}"),
        Count::Share(part) => part.to_string(),
    };
    details.extend(cut.fetch.as_ref().map(|c| ("Limit", count(c))));
    details.push(("Offset", count(&cut.skip)));
}

fn join(kind: Join) -> &'static str {
    match kind {
        Join::Inner => "inner",
        Join::Left => "left",
        Join::Full => "full",
        Join::Cross => "cross",
        Join::Anti => "left anti",
        Join::Match { pick: Pick::Closest, .. } => "asof",
        Join::Match { pick: Pick::Same, .. } => "paste",
        Join::Match { .. } => "any",
    }
}

impl Step {
    /// The steps that do more than compute.
    fn without_expressions(self) -> Vec<Step> {
        let children = self.children.into_iter().flat_map(Step::without_expressions).collect();
        if self.kind == "Expression" { children } else { vec![Step { children, ..self }] }
    }

    /// Name and description.
    fn title(&self, o: &Options) -> String {
        match self.description.as_str() {
            text if o.description && !text.is_empty() => format!("{} ({text})", self.kind),
            _ => self.kind.to_string(),
        }
    }

    /// The lines that stand under the title.
    fn lines(&self, o: &Options) -> Vec<String> {
        let mut out = Vec::new();
        if o.header {
            let columns = self.header.iter().enumerate();
            out.extend(columns.map(|(i, (n, t))| format!("{}{n} {t}", if i == 0 { "Header: " } else { "        " })));
        }
        let shown = self.details.iter().filter(|(name, _)| o.actions || *name != "Actions");
        out.extend(shown.map(|(name, value)| format!("{name}: {value}").trim_end().to_string()));
        if let Some(read) = self.read.as_ref().filter(|_| o.indexes) {
            out.push("Indexes:".to_string());
            out.push("  PrimaryKey".to_string());
            out.push(format!("    Parts: {}/{}", read.parts_read, read.parts_total));
            out.push(format!("    Granules: {}/{}", read.granules_read, read.granules_total));
        }
        out
    }

    /// `lead`: what stands before the title, and before all that follows.
    fn tree(&self, o: &Options, lead: [&str; 2], out: &mut String) {
        let _ = writeln!(out, "{}{}", lead[0], self.title(o));
        let bar = if self.children.is_empty() { "   " } else { "│  " };
        for line in self.lines(o) {
            let _ = writeln!(out, "{}{bar}{line}", lead[1]);
        }
        for (i, child) in self.children.iter().enumerate() {
            let (branch, below) =
                if i + 1 < self.children.len() { ("├──", "│  ") } else { ("└──", "   ") };
            child.tree(o, [&format!("{}{branch}", lead[1]), &format!("{}{below}", lead[1])], out);
        }
    }

    fn indented(&self, o: &Options, depth: usize, out: &mut String) {
        let lead = "  ".repeat(depth);
        let _ = writeln!(out, "{lead}{}", self.title(o));
        for line in self.lines(o) {
            let _ = writeln!(out, "{lead}{line}");
        }
        self.children.iter().for_each(|c| c.indented(o, depth + 1, out));
    }

    /// The step as JSON; `next` numbers the steps.
    fn json(&self, o: &Options, next: &mut usize, depth: usize, out: &mut String) {
        let lead = "  ".repeat(depth + 1);
        let mut fields = vec![("Node Type", quoted(self.kind)), ("Node Id", quoted(&format!("{}_{next}", self.kind)))];
        *next += 1;
        if o.description && !self.description.is_empty() {
            fields.push(("Description", quoted(&self.description)));
        }
        if o.header {
            let column = |(n, t): &(String, String)| format!("{{\"Name\": {}, \"Type\": {}}}", quoted(n), quoted(t));
            fields.push(("Header", format!("[{}]", self.header.iter().map(column).collect::<Vec<_>>().join(", "))));
        }
        if o.actions {
            fields.extend(self.details.iter().map(|(name, value)| (*name, quoted(value))));
        }
        if let Some(r) = self.read.as_ref().filter(|_| o.indexes) {
            fields.push((
                "Indexes",
                format!(
                    "[\n{lead}  {{\n{lead}    \"Type\": \"PrimaryKey\",\n{lead}    \"Initial Parts\": {},\n\
                     {lead}    \"Selected Parts\": {},\n{lead}    \"Initial Granules\": {},\n\
                     {lead}    \"Selected Granules\": {}\n{lead}  }}\n{lead}]",
                    r.parts_total, r.parts_read, r.granules_total, r.granules_read
                ),
            ));
        }
        if !self.children.is_empty() {
            let mut plans = Vec::new();
            for child in &self.children {
                let mut text = String::new();
                child.json(o, next, depth + 2, &mut text);
                plans.push(format!("{lead}  {text}"));
            }
            fields.push(("Plans", format!("[\n{}\n{lead}]", plans.join(",\n"))));
        }
        let fields: Vec<String> = fields.iter().map(|(name, value)| format!("{lead}\"{name}\": {value}")).collect();
        let _ = write!(out, "{{\n{}\n{}}}", fields.join(",\n"), "  ".repeat(depth));
    }
}

/// A text in JSON.
fn quoted(text: &str) -> String {
    let mut out = Vec::new();
    olly_types::text::write_json_string(text.as_bytes(), false, &mut out);
    String::from_utf8_lossy(&out).into_owned()
}
