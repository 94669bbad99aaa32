"""Values that are small in memory and gigabytes as texts: by the names in their type, by digits and escapes, by the words of settings.
Their rows go out in pieces, and what is too long for one is refused before it is made."""
import json
from concurrent.futures import ThreadPoolExecutor

import pytest

from lib.server import QueryError
from test_repeated_values import first_bytes, small  # noqa: F401

NAME, WORD = "n" * 2000, "w" * 20_000
ENUM = f"Enum8('{NAME}' = 1, 'b' = 2)"
MEMBERS = f"CAST(arrayWithConstant(n, materialize(1)) AS Array({ENUM}))"
TUPLES = f"CAST(arrayMap(x -> tuple(1), range(n)) AS Array(Tuple({NAME} UInt8)))"


def refused(server, sql, code=241, **options):
    with pytest.raises(QueryError, match=f"Code: {code}"):
        server.query(sql, **options)


def test_names_in_one_value(small):
    uses = ["a", "toString(a)", "concat('', a)", "arrayStringConcat(a)", "CAST(a AS Array(String))", "groupConcat(a)", "formatRow('CSV', a)",
            "a FORMAT Pretty", "a FORMAT Parquet", "mapFromArrays(a, a) AS m FORMAT BSONEachRow", "any(a) FROM numbers(1) GROUP BY number WITH TOTALS LIMIT 0"]
    for value, use in [*((MEMBERS, use) for use in uses), (TUPLES, "toJSONString(a)"), (TUPLES, "a FORMAT JSONEachRow")]:
        sql = f"{value} AS a SELECT {use}"
        small.query(f"WITH 100 AS n, {sql}")
        refused(small, f"WITH 400000 AS n, {sql}")


def test_only_the_names_that_are_shown_count(small):
    short = f"CAST(arrayWithConstant(400000, materialize(2)) AS Array({ENUM}))"
    assert small.query(f"SELECT length(toString({short}))") == "1600001\n"
    assert len(small.client().raw(f"WITH 400000 AS n SELECT {MEMBERS} AS a FORMAT RowBinary")) == 400_003


@pytest.mark.parametrize("form", ["Arrow", "ArrowStream", "Avro", "Parquet"])
def test_binary_formats_have_no_digits(small, form):
    assert small.client().raw(f"SELECT range(number + 3000000)::Array(UInt64) AS a FROM numbers(1) FORMAT {form}", max_memory_usage=150 << 20, wait_end_of_query=1)


def test_digits_and_escapes_of_one_value(small):
    days = "arrayFlatten(arrayWithConstant(40, arrayWithConstant(1000000, materialize(today()))))"
    controls = r"repeat(repeat(materialize('\x01'), 1000), 60000)"
    for sql in (days, f"toString({days})", f"{controls} FORMAT JSONEachRow", f"toJSONString({controls})"):
        refused(small, f"SELECT {sql}")


@pytest.mark.parametrize("value, form, settings", [
    ("materialize(NULL::Nullable(UInt8))", "TSV", {"format_tsv_null_representation": WORD}),
    ("materialize(true)", "CSV", {"bool_true_representation": WORD}),
    ("1", "CustomSeparated", {"format_custom_row_before_delimiter": WORD}),
    ("1", "Template", {"format_template_row_format": WORD + "${a:CSV}"}),
    (f"'{WORD[:20]}'", "Template", {"format_template_row_format": "${a:Raw}" * 2000}),
    ("1", "SQLInsert", {"output_format_sql_insert_table_name": WORD, "output_format_sql_insert_max_batch_size": 1}),
], ids=lambda value: value[:12] if isinstance(value, str) else "")
def test_words_of_settings_in_each_row(small, value, form, settings):
    given = ", ".join(f"{name} = '{text}'" for name, text in settings.items())
    first = first_bytes(small, f"SELECT {value} AS a FROM numbers(65000) SETTINGS {given} FORMAT {form}")
    assert WORD.encode() in first


@pytest.mark.parametrize("name", ["a.csv.gz", "a.parquet", "a.arrow", "a.native"])
def test_a_file_is_written_in_pieces(small, name):
    """All rows of a block together would be told as more than the memory."""
    columns = ", ".join(f"toUInt8(number) AS {NAME[:100]}{i}" for i in range(60))
    small.query(f"INSERT INTO FUNCTION file('{name}') SELECT {columns} FROM numbers(70000)")
    assert small.query(f"SELECT count() FROM file('{name}')") == "70000\n"


def test_a_partition_has_no_endless_name(small):
    small.query(f"CREATE TABLE t (a Array({ENUM})) ENGINE = MergeTree PARTITION BY a ORDER BY ()")
    small.query(f"INSERT INTO t WITH 2 AS n SELECT {MEMBERS}")
    refused(small, f"INSERT INTO t WITH 400000 AS n SELECT {MEMBERS}", 131)
    assert small.query("SELECT count() FROM t") == "1\n"
    # Few bytes, and several rows, which are sorted by their partitions.
    small.query(f"CREATE TABLE e (a Array(Enum8('{WORD * 10}' = 1))) ENGINE = MergeTree PARTITION BY a ORDER BY ()")
    refused(small, "INSERT INTO e SELECT arrayWithConstant(4000 + number, 1) FROM numbers(2)", 131)


@pytest.mark.parametrize("key, fits, too_long", [("s", 4000, 5000), ("(n, s, upper(s))", 2000, 2100), ("tuple(tuple(s))", 4000, 5000),
                                                 ("arrayWithConstant(length(s), 1)", 650, 700), ("map(s, n)", 4000, 1_000_000)])
def test_a_partition_key_has_a_limit(small, key, fits, too_long):
    small.query(f"CREATE TABLE t (n UInt8, s String) ENGINE = MergeTree PARTITION BY {key} ORDER BY ()")
    small.query("CREATE TABLE source (n UInt8, s String) ENGINE = Null")
    small.query("CREATE MATERIALIZED VIEW v TO t AS SELECT * FROM source")
    for table in ("t", "source"):
        insert = f"INSERT INTO {table} SELECT 1, repeat('x', arrayJoin([1, {{}}, 2]))"
        small.query(insert.format(fits))
        with pytest.raises(QueryError, match=r"Code: 131.* bytes in PARTITION BY .* of table default.t, over the limit of 4096 bytes.*hash"):
            small.query(insert.format(too_long))
    assert small.query("SELECT count() FROM t") == "6\n"
    assert 0.9 < small.metrics()['limit_fill{limit="partition_key_bytes"}'] <= 1


def test_a_long_text_that_is_not_in_the_partition_key_does_not_count(small):
    small.query("CREATE TABLE t (s String) ENGINE = MergeTree PARTITION BY (cityHash64(s) % 16, left(s, 1), nullIf(s, upper(s))) ORDER BY () SETTINGS allow_nullable_key = 1")
    small.query("INSERT INTO t SELECT repeat('X', 10000 + number) FROM numbers(3)")
    assert small.query("SELECT count() FROM t") == "3\n"


def test_arrays_in_a_partition_key_ask_before_they_are_compared(small):
    small.query("CREATE TABLE t (a Array(UInt8)) ENGINE = MergeTree PARTITION BY a ORDER BY ()")
    row = b"\xd8\x04" + bytes(600)
    refused(small, "INSERT INTO t FORMAT RowBinary", body=row * 20_000, max_memory_usage=150 << 20)


def test_stored_partition_keys_are_compared_within_the_memory(own):
    server = own("--memory", "256MiB").start()
    server.query("CREATE TABLE t (n UInt16, a Array(UInt8)) ENGINE = ReplacingMergeTree PARTITION BY a ORDER BY n")
    for first in (0, 5000):
        server.query("INSERT INTO t FORMAT RowBinary", body=b"".join(n.to_bytes(2, "little") + b"\xd8\x04" + bytes(600) for n in range(first, first + 5000)))
    # A small table that folds is read in the order of its partitions.
    with ThreadPoolExecutor(4) as pool:
        assert [len(rows.split()) for rows in pool.map(server.query, ["SELECT n FROM t"] * 4)] == [10_000] * 4
    assert server.peak_mib() < 256 * 5 // 4


def test_a_parameter_has_no_endless_name(small):
    sql = f"SELECT length({{a:Array({ENUM})}})"
    assert small.query(sql, params={"a": "[1,2]"}) == "2\n"
    assert small.query(sql, params={"a": f"[{'1,' * 60_000}1]"}) == "60001\n"


@pytest.mark.parametrize("constant", ["{text:String}", "written", "computed"])
def test_a_long_constant_in_many_places(small, constant):
    text = "t" * 100_000

    def ask(places, use="{}"):
        uses = ", ".join([use.format(constant)] * places)
        return small.query(f"WITH '{text}' AS written, repeat('t', 100000) AS computed SELECT ignore(number, {uses}) AS a FROM numbers(1)", params={"text": text})

    assert ask(100) == "0\n"
    assert ask(500, "length({})") == "0\n"
    with pytest.raises(QueryError, match="Code: 241"):
        ask(3000)


@pytest.mark.parametrize("use", ["{} FORMAT TSVWithNamesAndTypes", "{} FORMAT Avro", "toTypeName(tuple({}))"])
def test_a_long_type_in_many_places(small, use):
    def sql(places):
        return f"WITH CAST(materialize(1) AS Enum8('{WORD * 5}' = 1)) AS e SELECT " + use.format(", ".join(["e"] * places))

    small.client().raw(sql(1))
    refused(small, sql(200), 168)


def test_a_long_name_in_many_columns(small):
    refused(small, f"SELECT {'*, ' * 6000}1 FROM (SELECT 1 AS {WORD * 5}) FORMAT TSVWithNames", 168)


def test_texts_of_npy_count_as_long_as_the_longest(small):
    refused(small, f"SELECT if(number = 0, '{WORD}', '') FROM numbers(60000) FORMAT Npy", "(241|396)")


def test_the_defaults_of_wide_dictionaries_are_asked_for(small):
    nulls = ", ".join(f"CAST(materialize(NULL) AS LowCardinality(Nullable(FixedString({4_000_000 + i}))))" for i in range(150))
    refused(small, f"SELECT {nulls} FORMAT Native", allow_suspicious_fixed_string_types=1, allow_suspicious_low_cardinality_types=1)


def test_symbols_of_avro_in_the_arrays_of_a_tuple(small, db):
    def long(n):
        return bytes([2 * n & 127 | 128, 2 * n >> 7 & 127 | 128, 2 * n >> 14])

    def record(name, fields):
        return {"type": "record", "name": name, "fields": [{"name": field, "type": ty} for field, ty in fields]}

    items = [{"type": "enum", "name": "e", "symbols": [WORD]}, *["e"] * 15]
    schema = json.dumps(record("r", [("a", record("q", [(f"f{i}", {"type": "array", "items": item}) for i, item in enumerate(items)]))])).encode()
    row, mark = (long(3000) + bytes(3001)) * len(items), bytes(16)
    file = b"Obj\x01\x02\x16avro.schema" + long(len(schema)) + schema + b"\0" + mark + long(1) + long(len(row)) + row + mark
    # The first has no memory for as much as a row may have.
    for server, code in (small, 241), (db, 131):
        server.query(f"CREATE TABLE t (a Tuple({', '.join(f'f{i} Array(String)' for i in range(len(items)))})) ENGINE = Null")
        refused(server, "INSERT INTO t FORMAT Avro", code, body=file)


def test_a_set_counts_once_in_each_place(own):
    server = own("--memory", "256MiB").start()
    hits = " + ".join(f"(x{i} IN ids)" for i in range(6))
    texts = ", ".join(f"hex(MD5(toString(number + {i}))) AS x{i}" for i in range(6))
    assert server.query(f"WITH (SELECT groupArray(hex(MD5(toString(number)))) FROM numbers(100000)) AS ids SELECT {hits} FROM (SELECT {texts} FROM numbers(1))") == "6\n"
