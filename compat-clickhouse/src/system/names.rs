//! Lists of names that clients complete from.

use super::{Table, Tables, flag, s};
use olly_query::engine::{SystemContext, SystemTables};
use olly_types::ty::{FAMILIES, in_any_case};
use olly_types::{Engine, Result, Type, Value};

pub(super) const TABLES: &[Table] = &[
    Table { name: "completions", filled: "word context belongs", rows: completions },
    Table { name: "data_type_families", filled: "name case_insensitive alias_to", rows: data_types },
    Table {
        name: "table_engines",
        filled: "name supports_settings supports_skipping_indices supports_projections supports_sort_order \
                 supports_ttl supports_replication supports_deduplication supports_parallel_insert",
        rows: table_engines,
    },
    Table { name: "table_functions", filled: "name description allow_readonly", rows: table_functions },
    Table { name: "aggregate_function_combinators", filled: "name is_internal description", rows: combinators },
    Table {
        name: "database_engines",
        filled: "name",
        rows: |_, _| Ok(["Atomic", "Memory", "Ordinary"].map(|name| vec![s(name)]).to_vec()),
    },
    Table { name: "time_zones", filled: "time_zone", rows: time_zones },
    Table {
        name: "keywords",
        filled: "keyword",
        rows: |_, _| Ok(KEYWORDS.lines().map(|word| vec![s(word)]).collect()),
    },
    Table {
        name: "collations",
        filled: "name language",
        rows: |_, _| Ok(olly_query::func::collation::locales().map(|(name, of)| vec![s(name), s(of)]).collect()),
    },
    Table {
        name: "codecs",
        filled: "name method_byte is_compression is_generic_compression is_timeseries_codec tier",
        rows: codecs,
    },
    Table {
        name: "tokenizers",
        filled: "name",
        rows: |_, _| {
            let names = ["array", "ngrams", "sparseGrams", "splitByNonAlpha", "splitByString"];
            Ok(names.map(|name| vec![s(name)]).to_vec())
        },
    },
    Table {
        name: "data_skipping_index_types",
        filled: "name",
        rows: |_, _| Ok(olly_query::ddl::index::INDEXES.iter().map(|name| vec![s(name)]).collect()),
    },
    Table {
        name: "dictionary_layouts",
        filled: "name is_complex",
        rows: |_, _| {
            let complex = |name: &str| name.starts_with("COMPLEX_KEY") || name == "IP_TRIE";
            let layouts = olly_query::ddl::dictionary::LAYOUTS.iter();
            Ok(layouts.map(|name| vec![s(name.to_lowercase()), flag(complex(name))]).collect())
        },
    },
    Table { name: "dictionary_sources", filled: "name", rows: |_, _| Ok(vec![vec![s("clickhouse")], vec![s("null")]]) },
    Table {
        name: "storage_policies",
        filled: "policy_name volume_name volume_priority disks volume_type max_data_part_size move_factor \
                 prefer_not_to_merge",
        rows: |_, _| Ok(vec![vec![s("default"), s("default"), Value::UInt(1), Value::Array([s("default")].into())]]),
    },
];

/// Words of ClickHouse's SQL (26.9), from which clients complete.
const KEYWORDS: &str = include_str!("keywords.txt");

/// The tables whose first column `system.completions` has, each with what it calls such a word.
const COMPLETED: &[(&str, &str)] = &[
    ("data_type_families", "data type"),
    ("databases", "database"),
    ("formats", "format"),
    ("functions", "function"),
    ("keywords", "keyword"),
    ("merge_tree_settings", "merge tree setting"),
    ("settings", "setting"),
    ("storage_policies", "policy"),
    ("table_engines", "table engine"),
    ("table_functions", "table function"),
];

/// All in one, which clickhouse-client asks a server from 25.8 on for.
fn completions(system: &Tables, cx: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for table in super::all() {
        let Some((_, context)) = COMPLETED.iter().find(|(name, _)| *name == table.name) else { continue };
        let words = (table.rows)(system, cx)?.into_iter().filter_map(|row| row.into_iter().next());
        out.extend(words.map(|word| vec![word, s(context), Value::Null]));
    }
    for name in olly_query::func::page::names().iter().filter(|name| name.aggregate).map(|name| name.name) {
        let pairs = olly_query::agg::combinator::all().iter().map(|c| s(format!("{name}{}", c.name)));
        out.extend(pairs.map(|pair| vec![pair, s("aggregate function combinator pair"), Value::Null]));
    }
    for table in super::catalog::schemas(cx) {
        out.push(vec![s(&table.name), s("table"), s(&table.database)]);
        out.extend(table.declared().map(|c| vec![s(&c.name), s("column"), s(&table.name)]));
    }
    for table in system.built_in() {
        out.push(vec![s(&table.name), s("table"), s(&table.database)]);
        let columns = super::catalog::built_in_columns(system, &table);
        out.extend(columns.into_iter().map(|(name, _)| vec![s(name), s("column"), s(&table.name)]));
    }
    Ok(out)
}

/// Whether a name of a family is one of a type here: as it stands, or with arguments that it can have.
pub(crate) fn is_here(name: &str, family: &str) -> bool {
    let arguments = match family {
        "AggregateFunction" | "SimpleAggregateFunction" => "sum, UInt64",
        "Array" | "LowCardinality" | "Nullable" | "Tuple" | "Variant" => "String",
        "DateTime64" | "Decimal128" | "Decimal256" | "Decimal32" | "Decimal64" | "FixedString" | "Time64" => "3",
        "Decimal" => "9, 2",
        "Enum" | "Enum16" | "Enum8" => "'a' = 1",
        "Map" => "String, String",
        // A list of columns of a table, no type of values.
        "Nested" => return true,
        "QBit" => "Float32, 8",
        _ => return Type::parse(name).is_ok(),
    };
    Type::parse(&format!("{name}({arguments})")).is_ok()
}

fn data_types(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let mut out = Vec::new();
    for (name, aliases) in FAMILIES.iter().filter(|(name, _)| is_here(name, name)) {
        out.push(vec![s(name), flag(in_any_case(name)), s("")]);
        let known = aliases.iter().filter(|alias| is_here(alias, name));
        out.extend(known.map(|alias| vec![s(alias), flag(*alias != "GEOMETRY"), s(name)]));
    }
    Ok(out)
}

/// Codecs that columns may name, with the byte that ClickHouse writes for each.
fn codecs(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    // Compresses; as any bytes; series of floats.
    let codecs = [
        ("ALP", 156, [true, false, true], 12),
        ("Delta", 146, [false, false, false], 0),
        ("DoubleDelta", 148, [true, false, false], 0),
        ("FPC", 152, [true, false, true], 0),
        ("GCD", 154, [false, false, false], 0),
        ("Gorilla", 149, [true, false, true], 0),
        ("LZ4", 130, [true, true, false], 0),
        ("LZ4HC", 130, [true, true, false], 0),
        ("NONE", 2, [false, false, false], 0),
        ("T64", 147, [true, false, false], 0),
        ("ZSTD", 144, [true, true, false], 0),
    ];
    let row = |(name, byte, kinds, tier): (&str, u64, [bool; 3], i64)| {
        let mut row = vec![s(name), Value::UInt(byte)];
        row.extend(kinds.map(flag));
        row.push(Value::Int(tier));
        row
    };
    Ok(codecs.map(row).to_vec())
}

fn table_engines(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    let row = |engine: &Engine| {
        let merge_tree = engine.is_merge_tree();
        let replicated = engine.is_replicated();
        let settings = engine.has_rows() || *engine == Engine::Distributed;
        let parallel =
            merge_tree || matches!(engine, Engine::Buffer | Engine::Distributed | Engine::Memory | Engine::Null);
        let mut row = vec![s(engine.name())];
        row.extend(
            [settings, merge_tree, merge_tree, merge_tree, merge_tree, replicated, replicated, parallel].map(flag),
        );
        row
    };
    Ok(Engine::ALL.iter().map(row).collect())
}

fn table_functions(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    // Those that reach for other servers' tables need more than reading, in ClickHouse.
    let read_only = |name: &str| !matches!(name, "remote" | "zeros" | "zeros_mt");
    let names = olly_query::bind::TABLE_FUNCTIONS.iter();
    Ok(names.map(|name| vec![s(name), s(format!("Table function {name}")), flag(read_only(name))]).collect())
}

fn combinators(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    // The treatment of NULL is one to ClickHouse that queries cannot name.
    let null = vec![s("Null"), flag(true), s("Rows without NULL.")];
    let named = olly_query::agg::combinator::all().iter().map(|c| vec![s(c.name), flag(false), s(c.description)]);
    Ok(named.chain([null]).collect())
}

fn time_zones(_: &Tables, _: &SystemContext<'_>) -> Result<Vec<Vec<Value>>> {
    Ok(olly_types::text::Zone::names().map(|n| vec![s(n)]).collect())
}
