"""What tables hold after INSERT … FORMAT of data that leaves fields out, has NULLs, more columns or other types, beside chDB."""
import datetime
import gzip
import io

import pytest

from lib.peer import PeerError
from lib.server import QueryError

pytest.importorskip("chdb")
pa = pytest.importorskip("pyarrow")
parquet = pytest.importorskip("pyarrow.parquet")

MEMORY = "ENGINE = Memory"
REPLACING = "ENGINE = ReplacingMergeTree ORDER BY k"

# Columns, format, data; and settings.
TEXTS = [
    ("x String DEFAULT 'd', y LowCardinality(String) DEFAULT 'e', z Int8 DEFAULT 3", "TSV", "\\N\t\\N\t\\N\na\tb\t1\n"),
    ("x String", "TSV", "NULL\n", "format_tsv_null_representation = 'NULL'"),
    ("x String DEFAULT 'd', y Int32 DEFAULT 2, z Array(Int8)", "TSKV", "x=\\N\ty=\\N\tz=\\N\n"),
    ("k Int8, x Nullable(Int8) DEFAULT 5, y Nullable(Float64), z Nullable(String) DEFAULT 's'", "CSV", "1,,,\n2,\\N,\\N,\\N\n"),
    ("k Int8, x Nullable(Int8) DEFAULT 5, z Nullable(String) DEFAULT 's'", "CSV", "1,,\n", "input_format_csv_empty_as_default = 0"),
    ("x String DEFAULT 'd', y Int8 DEFAULT 3", "JSONStringsEachRow", '{"x":"NULL","y":"ᴺᵁᴸᴸ"}'),
    ("a Int8, b Int8 DEFAULT a + 1, c Int8 DEFAULT b * 2, d Date32", "JSONEachRow", '{"a":1}{"a":2,"b":7}{"c":9,"d":1}{"a":3,"b":null}'),
    ("x Int8, y Int8 DEFAULT 3", "JSONColumns", '{"x":[1]}', "input_format_defaults_for_omitted_fields = 0"),
    ("x Int8, y Int8 DEFAULT 3", "JSONEachRow", '{"x":1}', "input_format_defaults_for_omitted_fields = 0"),
    ("a DateTime, b DateTime64(3), c DateTime64(3), d DateTime64(3)", "JSONEachRow", '{"a":1.7e9,"b":1.700000000123e+09,"c":-1.5e1,"d":-0.5}'),
    ("a Int8, b String", "CSV", "1,a,\n2,b\n"),
    ("a Int8, b String", "TSKV", "a=1\tb=hello\na=2\tb=hel"),
    ("a Int8", "JSONEachRow", '[{"a":1},{"a":2}'),
    ("a Int8", "JSONEachRow", '[{"a":1},{"a":2}]'),
    ("a Int8", "JSON", '[{"a":1},{"a":2}'),
    ("a Int8", "JSON", '[{"a":1},{"a":2}]'),
    ("a Int8", "JSONObjectEachRow", '{"x":{"a":4},'),
    ("x String", "JSONEachRow", '{"x":"a\\udc80"}'),
    ("x Enum8('a' = 1, '2' = 3, 'b' = 2)", "JSONEachRow", '{"x":2}{"x":"2"}'),
    ("a Nullable(String), b Int8 DEFAULT 3", "CustomSeparated", "null\tnull\n", "format_custom_escaping_rule = 'JSON'"),
    ("a Nullable(String), b Int8 DEFAULT 3", "CustomSeparated", "NULL\tNULL\n", "format_custom_escaping_rule = 'Quoted'"),
    ("a Nullable(String), b Int8 DEFAULT 3", "CustomSeparated", "x\t\n\t1\n", "format_custom_escaping_rule = 'CSV'"),
    ("a Int8 DEFAULT 3, b String", "TSKV", "a=\tb=x\n", "input_format_tsv_empty_as_default = 1"),
    ("a Int8, b String", "TSV", "1\tx\n2\ty\r\n", "output_format_tsv_crlf_end_of_line = 1"),
    ("a Int8, b String, c Int8", "CSV", '1,"a\n2,b,2\nc",x\n3,d,3\n', "input_format_allow_errors_num = 5"),
    ("a Int8", "JSONEachRow", '{"a":1}\nx\n{"a":3}\n', "input_format_allow_errors_num = 1"),
    ("a Int8, d Date", "CSV", '1,2020-01-01\n2,"2020-01-01\n3,2020-01-01\n"\n4,2020-01-01\n', "input_format_allow_errors_num = 5"),
    ("a Int8, d Date", "JSONEachRow", '{"a":1}\n[INFO] started\n{"a":2,"d":"2020-01\n{"a":3}\n', "input_format_allow_errors_num = 5"),
    ("a Int8", "JSONObjectEachRow", '{"x":{"a":4}}\n{"y":{"a":5}}'),
    ("a Int8", "JSONObjectEachRow", '{"x":{"a":4}}\n'),
    ("a String, b String", "Regexp", "x\n", "format_regexp = '(.)', format_regexp_skip_unmatched = 1"),
    ("a String", "Regexp", "a,b\n", "format_regexp = '(.*)', format_regexp_escaping_rule = 'CSV'"),
    ("a Int8", "RowBinaryWithNames", "\x02\x01a\x01b\x01\x00"),
    ("d Date", "CSV", "2200-01-01\n", "date_time_overflow_behavior = 'throw'"),
    ("x Int8 DEFAULT 1, y DateTime64(9), z Array(Decimal(38, 20))", "Values", "(DEFAULT, 1700000000.123456789, [0.12345678901234567891]), (2 + 2, 1, [])"),
]

# Columns, and those of the data.
TABLES = [
    ("a Int8, b Int8 DEFAULT 3", {"extra": [[2]], "a": [1], "B": [4]}),
    ("a Int8 DEFAULT 3", {"extra": [2]}),
    ("x Array(Int8) DEFAULT [7]", {"x": [[1, None], None, [2]]}),
    ("x Array(String)", {"x": pa.array([[None], [None]], pa.list_(pa.string()))}),
    ("x Map(String, Int8)", {"x": pa.array([[("b", 1), ("c", None)], None], pa.map_(pa.string(), pa.int8()))}),
    ("x Nested(keys String, values Int32)", {"x": pa.array([[("b", 1), ("c", None)], None], pa.map_(pa.string(), pa.int8()))}),
    ("x Tuple(a Nullable(Int8), b String)", {"x": [{"a": 1, "b": "z"}, None, {"a": None, "b": None}]}),
    ("x Nested(a Int32, b String)", {"x": [[{"a": 1, "b": "x"}, None], None]}),
    ("x UUID, y Array(IPv6)", {"x": pa.array([bytes(range(16))], pa.binary(16)), "y": pa.array([[bytes(range(16))]], pa.list_(pa.binary(16)))}),
    ("x Tuple(a Int8, b Int8) DEFAULT (8, 9)", {"x": [{"a": 1, "b": 2}, None]}),
    ("x Tuple(c Int8, d Int8)", {"x": [{"a": 1, "b": 2}]}),
    ("x Date32, y Date32, z Date32 DEFAULT 3", {"x": pa.array([None, 5], pa.date32())}),
    ("`n.t` Int8 DEFAULT 9", {"n": [{"t": -5}, None, {"t": None}]}),
    ("x String", {"x": pa.array([b"\xff\xfe"]).view(pa.string())}),
    ("x DateTime64(3, 'Asia/Tokyo'), y DateTime64(3) DEFAULT 5", {"x": ["2024-01-02 03:04:05", None], "y": [None, "2024-01-02 03:04:05"]}),
    ("x Date", {"x": pa.array([-100], pa.date32())}),
    *((f"x {to}", {"x": pa.array([2_932_897], pa.date32())}) for to in ("Date32", "Int32")),
    *((f"x {to}", {"x": pa.array([datetime.date(2019, 4, 14)], pa.date64())}) for to in ("String", "Date32", "DateTime")),
    # Under the NULL stands a number that does not fit.
    *((f"x Nullable(Decimal({p}, 2))", {"x": pa.Array.from_buffers(pa.decimal128(p, 2), 2, [pa.py_buffer(b"\x01"), pa.py_buffer(b"\x07" + bytes(15) + b"\x7f" * 16)])}) for p in (9, 18)),
    ("x DateTime, y Date", {"x": pa.array([-600_000], pa.timestamp("s", "UTC")), "y": pa.array([-600_000], pa.timestamp("s", "UTC"))}),
    ("x DateTime, y Date", {"x": pa.array([80_000], pa.timestamp("s", "+00:00")), "y": pa.array([80_000], pa.timestamp("s", "+00:00"))}),
    *((f"x {to}", {"x": pa.array([datetime.time(3, 4, 5, 678_000)], unit)}) for to in ("Int64", "String", "DateTime64(6)") for unit in (pa.time64("us"), pa.time32("ms"))),
]

# Columns, format, and the query of which chDB writes the data.
WRITTEN = [
    ("x Int32 DEFAULT 7", "Avro", "SELECT arrayJoin([1, NULL])::Nullable(Int32) AS x"),
    ("x Int32 DEFAULT 7", "MsgPack", "SELECT arrayJoin([1, NULL])::Nullable(Int32) AS x"),
    ("x DateTime, y DateTime64(3)", "Avro", "SELECT toDate('2020-01-01') AS x, x AS y"),
    ("x Decimal(18, 4)", "Avro", "SELECT toDecimal64(1.25, 2) AS x"),
    ("x Date32, y Date32", "Native", "SELECT arrayJoin([toDate32(5), NULL]) AS x, 1 AS unknown"),
    ("x Int8", "Native", "SELECT arrayJoin(['a', NULL])::Nullable(Enum8('a' = 5)) AS x"),
    ("x DateTime", "BSONEachRow", "SELECT toDateTime64('2020-01-01', 3) AS x"),
]


@pytest.fixture
def check(server, peer, tmp_path):
    """Inserts data into a table of both; fails unless both hold the same, or both refuse it."""
    client = server.client()

    def one(columns, name, data, settings="", engine=MEMORY):
        (tmp_path / "data").write_bytes(data)
        settings = f"SETTINGS {settings}" if settings else ""
        create = f"CREATE OR REPLACE TABLE default.inserted ({columns}) {engine}"
        select = f"SELECT hex(toString(tuple(*))), * APPLY (c -> toValidUTF8(toString(c))) FROM default.inserted {'' if engine == MEMORY else 'FINAL'}"
        client.query(create)
        peer.run(create)
        try:
            peer.run(f"INSERT INTO default.inserted FROM INFILE '{tmp_path / 'data'}' {settings} FORMAT {name}")
        except PeerError:
            with pytest.raises(QueryError):
                client.query(f"INSERT INTO default.inserted {settings} FORMAT {name}", data)
            return
        client.query(f"INSERT INTO default.inserted {settings} FORMAT {name}", data)
        assert client.query(select, fmt="TSV") == peer.run(select, "TSV")

    yield one
    client.query("DROP TABLE IF EXISTS default.inserted")
    peer.run("DROP TABLE IF EXISTS default.inserted")
    client.close()


@pytest.mark.parametrize("case", TEXTS, ids=lambda case: f"{case[1]} {case[0]}")
def test_texts(check, case):
    columns, name, data, *settings = case
    check(columns, name, data.encode(), *settings)


@pytest.mark.parametrize("blanks", [0, 300_000], ids=["in the statement", "beyond max_query_size"])
@pytest.mark.parametrize("case", [
    ("a DateTime, b DateTime, c Nullable(Date), d Nullable(Int8)", "(-1, 1700000000123, '2020-01-02 03:04:05', '300')"),
    ("a Decimal(5, 2)", "(1234.5)"),
    ("a DateTime('UTC'), b DateTime", "(toDateTime('2020-01-01 00:00:00'), toDateTime(5, 'Asia/Tokyo'))", "session_timezone = 'Asia/Tokyo'"),
    ("a Int8 DEFAULT 7, b String", "(nullIf(1, 1), /* , */ 'a' || ')'), -- (\n(1, 'b')"),
    ("a Array(Int8), b Map(String, Date), c Tuple(Int8)", "([1, NULL], {'a': '2020-01-01'}, (1)), ([1 + 1], map('b', 5), tuple(2))"),
], ids=lambda case: case[0])
def test_values_of_any_length(check, case, blanks):
    columns, rows, *settings = case
    check(columns, "Values", (rows + " " * blanks).encode(), *settings)


def test_each_expression_of_long_values_is_evaluated_by_itself(db):
    db.query("CREATE TABLE t (id UUID, n UInt32) ENGINE = ReplacingMergeTree ORDER BY id")
    db.query("INSERT INTO t VALUES " + ", ".join(f"(generateUUIDv4(), {{one:UInt8}} + {i})" for i in range(20_000)), param_one=1)
    assert db.query("SELECT count(), min(n), max(n) FROM t FINAL", fmt="TSV") == "20000\t1\t20000\n"


def test_the_last_row_wins_whatever_rows_omit(check):
    check("k Int8, a Int8, s String", "JSONEachRow", b'{"k":1,"a":3,"s":"old"}{"k":1,"s":"mid"}{"k":1,"a":3,"s":"new"}', engine=REPLACING)
    check("k Int8, a Int8 DEFAULT 9, s String", "CSV", b"1,3,old\n1,,mid\n1,3,new\n2,,a\n2,1,b\n2,,c\n", engine=REPLACING)
    check("k Int8, a Int8, g Int8", "JSONEachRow", b'{"k":1,"a":3,"g":1}{"k":1,"g":-1}{"k":1,"a":4,"g":1}', engine="ENGINE = CollapsingMergeTree(g) ORDER BY k")


def test_defaults_of_rows_in_several_blocks(check):
    rows = (f'{{"k":{i % 1000},"a":{i}}}' if i < 70_000 or i % 3 else f'{{"k":{i % 1000}}}' for i in range(140_000))
    check("k Int32, a Int32 DEFAULT -k", "JSONEachRow", "\n".join(rows).encode(), engine=REPLACING)


@pytest.mark.parametrize("case", TABLES, ids=lambda case: case[0])
def test_arrow_and_parquet(check, case):
    table, file, stream = pa.table(case[1]), io.BytesIO(), io.BytesIO()
    parquet.write_table(table, file)
    with pa.ipc.new_stream(stream, table.schema) as writer:
        writer.write_table(table)
    check(case[0], "Parquet", file.getvalue())
    check(case[0], "ArrowStream", stream.getvalue())


@pytest.mark.parametrize("name", ["Native", "ArrowStream", "Parquet"])
@pytest.mark.parametrize("setting", ["input_format_defaults_for_omitted_fields", "input_format_skip_unknown_fields"])
def test_nulls_and_unknown_columns_by_settings(check, peer, name, setting):
    unknown = ", 1 AS unknown" if name == "Native" else ""
    data = peer.session.query(f"SELECT arrayJoin([1, NULL]) AS x{unknown}", name).bytes()
    check("x Int32 DEFAULT 7", name, data, f"{setting} = 0")


@pytest.mark.parametrize("case", WRITTEN, ids=lambda case: f"{case[1]} {case[0]}")
def test_other_types_than_were_written(check, peer, case):
    columns, name, query = case
    check(columns, name, peer.session.query(query, name).bytes())


@pytest.mark.parametrize("version", ["1.0", "2.0"])
def test_checksums_of_parquet(check, version):
    file = io.BytesIO()
    parquet.write_table(pa.table({"x": ["one", None, "two"]}), file, compression="none", write_page_checksum=True, write_statistics=False, data_page_version=version)
    damaged = file.getvalue().replace(b"two", b"twa")
    check("x String", "Parquet", file.getvalue())
    check("x String", "Parquet", damaged)
    check("x String", "Parquet", damaged, "input_format_parquet_verify_checksums = 0")


@pytest.mark.parametrize("five, fewer", [(b"\x16\x0a\x19\x1c", b"\x16\x00\x19\x1c"), (b"\x15\x0a\x15\x00", b"\x15\x04\x15\x00")], ids=["footer", "page"])
def test_parquet_that_tells_of_fewer_rows_than_its_groups(check, five, fewer):
    file = io.BytesIO()
    parquet.write_table(pa.table({"a": pa.array(range(5), pa.int32())}), file, compression="none", write_statistics=False, use_dictionary=False, store_schema=False)
    assert five in file.getvalue()
    check("a Int32", "Parquet", file.getvalue().replace(five, fewer, 1))


@pytest.mark.parametrize("name", ["Native", "ArrowStream", "Parquet"])
def test_input_has_its_structure_whatever_the_data_has(db, peer, name):
    db.query("CREATE TABLE t (a String, b String, c String) ENGINE = Memory")
    data = peer.session.query("SELECT 2 AS b, 0 AS z, 300 AS a", name).bytes()
    db.query(f"INSERT INTO t SELECT * FROM input('a UInt8, b Float32, c Int8') FORMAT {name}", data)
    assert db.query("SELECT * FROM t", fmt="TSV") == "44\t2\t0\n"


@pytest.mark.parametrize("name", ["Native", "ArrowStream", "Parquet"])
def test_an_external_table_has_its_structure_whatever_the_data_has(db, peer, name):
    data = peer.session.query("SELECT 2 AS b, 0 AS z, 300 AS a", name).bytes()
    body = b'--X\r\nContent-Disposition: form-data; name="e"\r\n\r\n' + data + b"\r\n--X--\r\n"
    form = {"headers": {"Content-Type": "multipart/form-data; boundary=X"}, "e_format": name, "e_structure": "a UInt8, b Float32, c Int8"}
    assert db.query("SELECT *, toTypeName(b) FROM e", body, fmt="TSV", **form) == "44\t2\t0\tFloat32\n"


def test_parts_of_arrow_beside_the_whole(check, peer):
    data = peer.session.query("SELECT map('a', 1) AS m, (1, 'x')::Tuple(a Int8, b String) AS s", "ArrowStream").bytes()
    check("`m.values` Array(Int64), m Map(String, Int32), s Tuple(a Int8, b String), `s.a` Int8", "ArrowStream", data)


@pytest.mark.parametrize("name", ["ArrowStream", "Parquet"])
def test_days_begin_in_the_zone_of_the_session(check, peer, name):
    data = peer.session.query("SELECT arrayJoin([toDate32('2020-01-02'), NULL]) AS a, toDate32('2020-01-03') AS b, a AS c", name).bytes()
    check("a Nullable(DateTime), b DateTime64(3), c Nullable(DateTime('America/Lima'))", name, data, "session_timezone = 'Asia/Tokyo'")


def test_batches_with_and_without_null_are_one_block(db):
    table, stream = pa.table({"x": [1, None, 3]}), io.BytesIO()
    with pa.ipc.new_stream(stream, table.schema) as writer:
        writer.write_table(table, max_chunksize=1)
    db.query("CREATE TABLE t (x Int8 DEFAULT 7, CONSTRAINT small CHECK x != 3) ENGINE = MergeTree ORDER BY x")
    with pytest.raises(QueryError, match="small"):
        db.query("INSERT INTO t FORMAT ArrowStream", stream.getvalue())
    assert db.query("SELECT count() FROM t", fmt="TSV") == "0\n"
    db.query("ALTER TABLE t DROP CONSTRAINT small")
    db.query("INSERT INTO t FORMAT ArrowStream", stream.getvalue())
    assert db.query("SELECT x FROM t ORDER BY x", fmt="TSV") == "1\n3\n7\n"


def test_damaged_avro(check, peer):
    data = peer.session.query("SELECT 'two' AS x SETTINGS output_format_avro_codec = 'snappy'", "Avro").bytes()
    count = data.index(data[-16:]) + 16
    check("x String", "Avro", data)
    check("x String", "Avro", data.replace(b"two", b"twa"))
    check("x String", "Avro", data[:count] + b"\x01" + data[count + 1:])  # -1 rows


def test_one_arrow_file_behind_another(check, peer):
    files = (peer.session.query(f"SELECT toInt32(number) AS a, 'xy' || toString(a + 10) AS b FROM numbers({n})", "Arrow").bytes() for n in (2, 20))
    check("a Int32, b String", "Arrow", b"".join(files))


def test_the_body_is_read_behind_the_end_of_a_document(db):
    db.query("CREATE TABLE t (a Int8) ENGINE = Memory")
    packed = gzip.compress(b'{"meta": [{"name": "a", "type": "Int8"}], "data": [{"a": 1}]}' + b" " * 600_000)
    with pytest.raises(QueryError, match="Cannot decode"):
        db.raw("INSERT INTO t FORMAT JSON", packed[:-8] + bytes(4) + packed[-4:], headers={"Content-Encoding": "gzip"})
    db.raw("INSERT INTO t FORMAT JSON", packed, headers={"Content-Encoding": "gzip"})


@pytest.mark.parametrize("name, row", [("TSV", "{}\t{}\n"), ("JSONEachRow", '{{"id":{},"s":"{}"}}\n')])
@pytest.mark.parametrize("rows, long", [(70_000, {65_000: 3_000_000}), (117, dict.fromkeys(range(17), 1_000_000))], ids=["by rows", "by bytes"])
def test_rows_behind_a_block_that_fills_when_the_body_has_ended(db, name, row, rows, long):
    """A long row has the reader wait for as much again, and the body ends before that."""
    db.query("CREATE TABLE t (id UInt32, s String) ENGINE = MergeTree ORDER BY id")
    data = "".join(row.format(i, "x" * long.get(i, 3)) for i in range(rows)).encode()
    db.raw(f"INSERT INTO t FORMAT {name}", data)
    db.raw(f"INSERT INTO t FORMAT {name}", gzip.compress(data, 1), headers={"Content-Encoding": "gzip"})
    assert db.query("SELECT count(), uniqExact(id) FROM t", fmt="TSV") == f"{2 * rows}\t{rows}\n"


@pytest.mark.parametrize("name, row", [("CSV", "{},{}\n"), ("JSONEachRow", '{{"id":{},"s":"{}"}}\n')])
@pytest.mark.parametrize("rows", [20_000, 120_000])
def test_a_retry_is_known_behind_an_alter(db, name, row, rows):
    db.query("CREATE TABLE t (id UInt32, s String) ENGINE = MergeTree ORDER BY id")
    data = "".join(row.format(i, "x" * 200) for i in range(rows)).encode()
    insert = f"INSERT INTO t {'(id, s)' if name == 'CSV' else ''} FORMAT {name}"
    for change in ("ADD COLUMN z String DEFAULT repeat('z', 100)", "DROP COLUMN z", "COMMENT COLUMN s 'done'"):
        db.query(insert, data, insert_deduplication_token="once")
        assert db.query("SELECT count(), uniqExact(id) FROM t", fmt="TSV") == f"{rows}\t{rows}\n"
        db.query(f"ALTER TABLE t {change}")


def test_a_retry_that_is_cut_in_other_places_loses_no_row(db):
    db.query("CREATE TABLE t (id UInt32, n Int256) ENGINE = MergeTree ORDER BY id")
    data = "".join(f"{i},1\n" for i in range(60_000)).encode()
    db.query("INSERT INTO t FORMAT CSV", data, insert_deduplication_token="once")
    # As if the first try had ended early; narrower rows make fewer and longer pieces.
    db.query("DELETE FROM t WHERE id >= 20000")
    db.query("ALTER TABLE t MODIFY COLUMN n Int8")
    db.query("INSERT INTO t FORMAT CSV", data, insert_deduplication_token="once")
    assert db.query("SELECT uniqExact(id) FROM t", fmt="TSV") == "60000\n"


def test_a_retry_behind_a_new_view_loses_no_row(db):
    db.query("CREATE TABLE t (id UInt32, s String) ENGINE = MergeTree ORDER BY id")
    data = "".join(f"{i},{'x' * 1000}\n" for i in range(3000)).encode()
    db.query("INSERT INTO t FORMAT CSV", data, insert_deduplication_token="once")
    # As if the first try had ended early; beside a view a block is not cut.
    db.query("DELETE FROM t WHERE id >= 1500")
    db.query("CREATE MATERIALIZED VIEW v ENGINE = Null AS SELECT id FROM t")
    db.query("INSERT INTO t FORMAT CSV", data, insert_deduplication_token="once")
    assert db.query("SELECT uniqExact(id) FROM t", fmt="TSV") == "3000\n"


def test_a_retry_of_folded_rows_behind_a_new_view_loses_no_row(db):
    data = "".join(f"{i}\n" for i in range(100)).encode()
    db.query("CREATE TABLE t (id UInt32) ENGINE = ReplacingMergeTree ORDER BY id")
    db.query("INSERT INTO t FORMAT CSV", data, insert_deduplication_token="once")
    # As if only some data groups had got their rows; beside a view one gets all.
    db.query("DELETE FROM t WHERE id >= 50")
    db.query("CREATE MATERIALIZED VIEW v ENGINE = Null AS SELECT id FROM t")
    db.query("INSERT INTO t FORMAT CSV", data, insert_deduplication_token="once")
    assert db.query("SELECT uniqExact(id) FROM t", fmt="TSV") == "100\n"


@pytest.mark.parametrize("rows", [1, 100_000])
def test_a_retry_of_folded_rows_with_drawn_keys_is_stored_once(db, rows):
    db.query("CREATE TABLE t (id UUID DEFAULT generateUUIDv4(), v UInt64) ENGINE = SummingMergeTree ORDER BY id")
    for _ in range(20 if rows == 1 else 2):
        db.query("INSERT INTO t (v) FORMAT CSV", b"1\n" * rows, insert_deduplication_token="once")
    assert db.query("SELECT sum(v) FROM t", fmt="TSV") == f"{rows}\n"


def test_a_retry_with_drawn_keys_into_a_table_that_is_spread_loses_no_row(db):
    db.query("CREATE TABLE t (id UInt64, v UInt64) ENGINE = ReplacingMergeTree ORDER BY id")
    db.query("INSERT INTO t SELECT number, 1000 FROM numbers(100)")
    db.query("ALTER TABLE t MODIFY COLUMN id DEFAULT rand64()")
    data = "".join(f"{i}\n" for i in range(100)).encode()
    db.query("INSERT INTO t (v) FORMAT CSV", data, insert_deduplication_token="once")
    db.query("DELETE FROM t WHERE v BETWEEN 50 AND 99")
    db.query("INSERT INTO t (v) FORMAT CSV", data, insert_deduplication_token="once")
    assert db.query("SELECT uniqExact(v) FROM t WHERE v < 100", fmt="TSV") == "100\n"


def test_equal_rows_that_tables_on_their_way_change_are_other_rows(db):
    db.query("CREATE TABLE t (origin String DEFAULT 'last', v UInt32) ENGINE = MergeTree ORDER BY v SETTINGS non_replicated_deduplication_window = 9")
    for name, columns, behind in (("middle", "origin String DEFAULT 'middle', v UInt32", "t"), ("first", "origin String DEFAULT 'last', v UInt32", "middle"),
                                  ("narrow", "origin String DEFAULT 'last', v UInt8", "t")):
        db.query(f"CREATE TABLE {name} ({columns}) ENGINE = Distributed(any, currentDatabase(), {behind})")
    for name, v in (("first", 1), ("middle", 1), ("narrow", 258), ("t", 258)):
        db.query(f"INSERT INTO {name} (v) SELECT toUInt32({v}) ORDER BY ALL")
    assert db.rows("SELECT origin, v FROM t ORDER BY v, origin") == [["last", 1], ["middle", 1], ["last", 2], ["last", 258]]


def test_rows_that_are_sent_again_through_a_widened_distributed_table_are_stored(db):
    db.query("CREATE TABLE t (v UInt32) ENGINE = MergeTree ORDER BY v SETTINGS non_replicated_deduplication_window = 9")
    db.query("CREATE TABLE d (v UInt8) ENGINE = Distributed(any, currentDatabase(), t)")
    insert = "INSERT INTO d SELECT toUInt32(70000) ORDER BY ALL"
    for sql in (insert, insert, "ALTER TABLE d MODIFY COLUMN v UInt16", insert, insert):
        db.query(sql)
    assert db.rows("SELECT v FROM t ORDER BY v") == [[70000 % 256], [70000 % 65536]]


def test_a_distributed_table_takes_no_column_that_its_table_has_not(db):
    db.query("CREATE TABLE t (a UInt8, b UInt8) ENGINE = MergeTree ORDER BY a")
    db.query("CREATE TABLE d AS t ENGINE = Distributed(any, currentDatabase(), t)")
    db.query("ALTER TABLE t RENAME COLUMN b TO c")
    with pytest.raises(QueryError, match="Code: 16.*No such column b"):
        db.query("INSERT INTO d VALUES (1, 2)")


def test_equal_rows_through_tables_with_other_defaults_are_other_rows(db):
    db.query("CREATE TABLE t (origin String DEFAULT 'last', v UInt32) ENGINE = MergeTree ORDER BY v SETTINGS non_replicated_deduplication_window = 9")
    for name, default in (("a", "DEFAULT 'a'"), ("b", "DEFAULT 'b'"), ("none", "")):
        db.query(f"CREATE TABLE {name} (origin String {default}, v UInt32) ENGINE = Distributed(any, currentDatabase(), t)")
    for sql in (*(f"{name} (v) VALUES (1)" for name in ("a", "b", "none", "t")), "a VALUES ('given', 1)", "b VALUES ('given', 1)", "t VALUES ('given', 1)"):
        db.query(f"INSERT INTO {sql}")
    assert db.query("SELECT origin FROM t ORDER BY 1", fmt="TSV") == "\na\nb\ngiven\nlast\n"


@pytest.mark.parametrize("statement, told", [
    ("ALTER TABLE t UPDATE `n.a` = [1] WHERE 1", "different array sizes"),
    ("ALTER TABLE t DELETE WHERE k = 1, UPDATE v = 9 WHERE k = (SELECT min(k) FROM t)", "a later command"),
    ("SELECT hasAllTokens(s, 'oba') FROM (SELECT s FROM t)", "index x"),
    ("SELECT hasAllTokens(other, 'oba') FROM (SELECT s AS other FROM t)", "index x"),
    ("SELECT CAST('1234567890123456789012345', 'Decimal(20, 2)') FORMAT Parquet", "more digits"),
    ("SELECT toDateTime64('2290-01-01 00:00:00', 7, 'UTC') FORMAT Parquet", "no room"),
])
def test_what_would_be_wrong_is_refused(db, statement, told):
    db.query("CREATE TABLE t (k UInt8, v UInt8, s String, n Nested(a UInt8, b String), INDEX x s TYPE text(tokenizer = ngrams(3))) ENGINE = MergeTree ORDER BY k SAMPLE BY k")
    db.query("INSERT INTO t VALUES (1, 1, 'foobar', [1, 2], ['a', 'b']), (2, 2, '', [1], ['a'])")
    before = db.query("SELECT * FROM t ORDER BY k")
    with pytest.raises(QueryError, match=told):
        db.query(statement, wait_end_of_query=1)
    assert db.query("SELECT * FROM t ORDER BY k") == before


def of_one_resource(rows):
    keys = pa.array([f"key {i}" for i in range(10)] * rows)
    return pa.MapArray.from_arrays(pa.array(range(0, 10 * rows + 1, 10), pa.int32()), keys, keys)


@pytest.mark.parametrize("column, values, options", [
    ("Map(String, String)", lambda: of_one_resource(500_000), {}),
    ("String", lambda: pa.array(["stack frame " * 600] * 10_000), {"use_dictionary": False, "data_page_size": 1 << 30}),
], ids=["maps that pack to nothing", "a page of 72 MB"])
def test_parquet_that_is_packed_well_or_has_large_pages(db, column, values, options):
    file, values = io.BytesIO(), values()
    parquet.write_table(pa.table({"x": values}), file, compression="zstd", **options)
    db.query(f"CREATE TABLE t (x {column}) ENGINE = Null")
    db.query("CREATE MATERIALIZED VIEW seen ENGINE = Memory AS SELECT count() AS n, sum(length(x)) AS items FROM t")
    db.query("INSERT INTO t FORMAT Parquet", file.getvalue())
    assert db.query("SELECT sum(n), sum(items) FROM seen", fmt="TSV") == f"{len(values)}\t{len(values) * len(values[0].as_py())}\n"


def test_a_million_rows_of_many_categories(db):
    one = pa.DictionaryArray.from_arrays(pa.repeat(pa.scalar(0, pa.int8()), 1_000_000), ["a"])
    table, stream = pa.table({f"c{i}": one for i in range(17)}), io.BytesIO()
    with pa.ipc.new_stream(stream, table.schema) as writer:
        writer.write_table(table)
    db.query(f"CREATE TABLE t ({', '.join(f'{name} String' for name in table.column_names)}) ENGINE = Null")
    db.query("INSERT INTO t FORMAT ArrowStream", stream.getvalue())


REQUIRED = pa.field("a", pa.int8(), nullable=False)


@pytest.mark.parametrize("values, structure", [
    (pa.array([{"a": 1}, None], pa.struct([REQUIRED])), "auto"),
    (pa.array([[{"a": 1}, None]], pa.list_(pa.struct([REQUIRED]))), "auto"),
    (pa.array([{"a": 1, "b": 2}, None], pa.struct([REQUIRED, ("b", pa.int8())])), "auto"),
    (pa.array([{"s": {"a": 1}}, {"s": None}, None], pa.struct([("s", pa.struct([REQUIRED]))])), "auto"),
    (pa.array([86_400_000, None], pa.timestamp("ms", "America/New_York")), "x Date"),
    (pa.array(["2020-01-02 03:04:05.678", None]), "x DateTime64(3)"),
    (pa.array([["2020-01-02 03:04:05.678", None]]), "x Array(DateTime64(3))"),
    (pa.array([1, None]), "x String"),
    (pa.array([{"a": 1, "b": None}, None]), "x Tuple(a Int8, b Int8)"),
    (pa.array([[("a", None), ("b", 1)]], pa.map_(pa.string(), pa.int8())), "x Map(String, LowCardinality(String))"),
    (pa.array([[None], []]), "x Array(Int8)"),
], ids=str)
def test_nulls_of_files(peer, db, tmp_path, values, structure):
    table = pa.table({"x": values})
    parquet.write_table(table, tmp_path / "Parquet")
    with pa.ipc.new_stream(tmp_path / "ArrowStream", table.schema) as writer:
        writer.write_table(table)
    for name in ("Parquet", "ArrowStream"):
        select = f"SELECT x, toTypeName(x) FROM format({name}, '{structure}', unhex('{(tmp_path / name).read_bytes().hex()}'))".replace("'auto', ", "")
        assert db.query(select, fmt="TSV") == peer.run(select, "TSV")


@pytest.mark.parametrize("structure", [
    "`c.i` Tuple(a Int64, b Int64)",
    "`c.i` Tuple(a Nullable(Int64), b String), `c.k` Int64",
    "`c.i` Tuple(a Int64, y Int64), `c.z` Int64",
    "`c.i` Tuple(Int64, Int64)",
    "`c.i.a` Int64, `c.k` Int64",
])
def test_a_field_fills_no_tuple_of_other_names(peer, db, tmp_path, structure):
    table = pa.table({"c": [{"i": {"x": 1, "y": 2}, "k": 5}]})
    parquet.write_table(table, tmp_path / "Parquet")
    with pa.ipc.new_stream(tmp_path / "ArrowStream", table.schema) as writer:
        writer.write_table(table)
    for name in ("Parquet", "ArrowStream"):
        select = f"SELECT * FROM format({name}, '{structure}', unhex('{(tmp_path / name).read_bytes().hex()}'))"
        assert db.query(select, fmt="TSV") == peer.run(select, "TSV")


def test_intervals_of_arrow(db, peer):
    select = "SELECT toIntervalSecond(3) AS s, [toIntervalNanosecond(-4)] AS ns, toIntervalDay(5) AS d"
    assert pa.ipc.open_stream(db.raw(f"{select} FORMAT ArrowStream")).read_all() == pa.ipc.open_stream(peer.session.query(select, "ArrowStream").bytes()).read_all()


def test_an_empty_text_that_is_cut_between_its_quotes(db):
    """Rows of an odd length: some piece of the body ends at each of their bytes."""
    db.query("CREATE TABLE t (a Int32, r Array(String)) ENGINE = Memory")
    body = gzip.compress(b'{"a":1,"r":""}\n' * 100_000)
    db.query("INSERT INTO t FORMAT JSONEachRow", body, headers={"Content-Encoding": "gzip"}, input_format_json_empty_as_default=1)
    assert db.query("SELECT count() FROM t", fmt="TSV") == "100000\n"


def test_lines_that_a_pattern_skips_are_no_row(db):
    db.query("CREATE TABLE t (a Int32) ENGINE = Memory")
    body = (b"x" * 9_999 + b"\n") * 4_000 + b"a=1\n"
    db.query("INSERT INTO t FORMAT Regexp", body, format_regexp="^a=(1)", format_regexp_skip_unmatched=1)
    assert db.query("SELECT a FROM t", fmt="TSV") == "1\n"
