"""Every call of clickhouse-connect that asks or writes, over HTTP to a server of ours and in chDB: what the caller gets must be the same."""
import datetime as dt
import decimal
import math
import uuid
from zoneinfo import ZoneInfo

import clickhouse_connect
import numpy
import pandas
import polars
import pyarrow
import pytest
from clickhouse_connect.driver.exceptions import DatabaseError

from lib.peer import store

KINDS = """CREATE TABLE kinds (id UInt8, i8 Int8, i64 Int64, u64 UInt64, i128 Int128, u256 UInt256, f32 Float32, f64 Nullable(Float64), flag Bool, s String, code FixedString(3),
lc LowCardinality(String), lcn LowCardinality(Nullable(String)), d Date, d32 Date32, t DateTime, berlin DateTime64(0, 'Europe/Berlin'), t64 DateTime64(3), tokyo DateTime64(9, 'Asia/Tokyo'),
uid UUID, v4 IPv4, v6 IPv6, e Enum8('one' = 1, 'two' = 2), price Decimal(18, 4), ns Nullable(String), ni Nullable(Int32), nt Nullable(DateTime),
nd Nullable(Date), list Array(Nullable(String)), m Map(String, UInt32), p Tuple(a Int32, b String)) ENGINE = MergeTree ORDER BY id"""
FILL = """INSERT INTO kinds SELECT number, number - 60, number * -1000000007, 18446744073709551615 - number, toInt128('-1701411834604692317316873037158') * number, toUInt256(number) * 99999999999,
number / 4, if(number % 3 = 0, NULL, number / 7), number % 2, concat('row ', toString(number)), toFixedString(leftPad(toString(number), 3, 'x'), 3), ['a', 'b', ''][number % 3 + 1], [NULL, 'b'][number % 2 + 1],
toDate('2026-01-01') + number * 7, toDate32('1925-03-01') + number * 301, toDateTime('2026-03-28 12:00:00') + number * 3600, toDateTime('2026-03-28 12:00:00') + number * 3600,
toDateTime64('1969-12-31 23:59:58.123', 3) + number, toDateTime64('2026-03-28 12:00:00.123456789', 9, 'Asia/Tokyo') + number, toUUID('01234567-89ab-cdef-0123-456789abcd00'), toIPv4(number + 167772160),
toIPv6('2001:db8::1'), number % 2 + 1, toDecimal64(number, 4) / 8, if(number % 5 = 0, NULL, toString(number)), if(number % 4 = 0, NULL, number - 50),
if(number % 6 = 0, NULL, toDateTime('2026-03-28 12:00:00') + number), if(number % 6 = 1, NULL, toDate('2026-03-28') + number), arrayMap(x -> if(x = 1, NULL, toString(x)), range(number % 4)),
map('k', number, 'l', 1), (number, toString(number)) FROM numbers(100)"""
ALL = "SELECT * FROM kinds ORDER BY id"
SMALL = "SELECT id, i64, f64, flag, s, lcn, d, t, t64, price, ns, ni, nt FROM kinds ORDER BY id"
PLAIN = "SELECT id, i64, f32, s, d, t, t64 FROM kinds ORDER BY id"
BLOCKS = {"max_block_size": 30, "max_threads": 1}


def rows(stream):
    with stream:
        return list(stream)


def glued(stream):
    """The blocks of a stream as one: where it is cut is the server's matter."""
    with stream:
        blocks = list(stream)
    if isinstance(blocks[0], pandas.DataFrame):
        return pandas.concat(blocks, ignore_index=True)
    if isinstance(blocks[0], polars.DataFrame):
        return polars.concat(blocks)
    if isinstance(blocks[0], pyarrow.Table | pyarrow.RecordBatch):
        return pyarrow.concat_tables([b if isinstance(b, pyarrow.Table) else pyarrow.Table.from_batches([b]) for b in blocks])
    if isinstance(blocks[0], numpy.ndarray):
        return numpy.concatenate(blocks)
    return [row for block in blocks for row in block]


def columns(stream):
    with stream:
        return [sum((list(column) for column in parts), []) for parts in zip(*stream, strict=True)]


ASKED = {
    "query": lambda c: c.query(ALL),
    "query_columns": lambda c: c.query(ALL, column_oriented=True).result_columns,
    "named_results": lambda c: list(c.query(SMALL).named_results()),
    "first_item": lambda c: (c.query(SMALL).first_item, c.query(SMALL).first_row, c.query(SMALL).row_count),
    "no_none": lambda c: c.query(SMALL, use_none=False),
    "no_rows": lambda c: c.query("SELECT id, s FROM kinds WHERE id > 200"),
    "limit_0": lambda c: c.query("SELECT * FROM kinds LIMIT 0"),
    "query_formats": lambda c: c.query("SELECT u64, uid, v4, v6, d, t, e, code, s FROM kinds ORDER BY id",
                                       query_formats={"UInt64": "signed", "UUID": "string", "IP*": "string", "Date*": "int", "Enum*": "int", "FixedString": "string", "String": "bytes"}),
    "column_formats": lambda c: c.query("SELECT u64, uid, m, p, list FROM kinds ORDER BY id", column_formats={"u64": "signed", "uid": "string", "p": "tuple"}),
    "encoding": lambda c: c.query("SELECT unhex('E4F6FC') AS s", encoding="latin-1"),
    "parameters": lambda c: c.query("SELECT id FROM kinds WHERE id < {n:UInt8} AND s IN {l:Array(String)} ORDER BY {c:Identifier}", parameters={"n": 9, "l": ["row 3", "row 5"], "c": "id"}),
    "client_parameters": lambda c: c.query("SELECT id FROM kinds WHERE d = %(d)s AND t >= %(t)s OR s = %(s)s OR id IN %(i)s ORDER BY id",
                                           parameters={"d": dt.date(2026, 1, 8), "t": dt.datetime(2026, 3, 1), "s": "row '\\", "i": (4, 6)}),
    "positional_parameters": lambda c: c.query("SELECT %s, %s", parameters=(13, "it's")),
    "aware_parameter": lambda c: c.query("SELECT {t:DateTime64(6)} AS a, {d:Date32} AS d, {u:UUID} AS u, {f:Float64} AS f, {b:Bool} AS b2",
                                         parameters={"t": dt.datetime(2026, 7, 1, 12, 0, 1, tzinfo=ZoneInfo("Europe/Berlin")), "d": dt.date(1931, 2, 3), "u": uuid.UUID(int=5), "f": math.pi, "b": True}),
    "nested_parameters": lambda c: c.query("SELECT {a:Array(Array(Nullable(String)))} AS a, {t:Tuple(UInt8, String)} AS t, {d:Decimal(18, 4)} AS d, {n:Array(UInt64)} AS n",
                                           parameters={"a": [["x\ty", None], []], "t": (1, "a\\b"), "d": decimal.Decimal("1.2345"), "n": []}),
    "query_tz": lambda c: c.query("SELECT t, berlin, t64, tokyo FROM kinds ORDER BY id", query_tz="America/New_York"),
    "column_tzs": lambda c: c.query("SELECT t, berlin, t64 FROM kinds ORDER BY id", column_tzs={"t": "Asia/Kolkata"}),
    "aware": lambda c: c.query("SELECT t, berlin, t64, tokyo, nt FROM kinds ORDER BY id", tz_mode="aware"),
    "schema": lambda c: c.query("SELECT t, berlin, t64, tokyo, nt FROM kinds ORDER BY id", tz_mode="schema"),
    "settings": lambda c: c.query("SELECT getSetting('max_block_size') AS b, getSetting('max_result_rows') AS r", settings={"max_block_size": 777, "max_result_rows": 10}),
    "session_timezone": lambda c: c.query("SELECT toString(t) AS s, t, toDateTime('2026-07-01 00:00:00') AS u FROM kinds ORDER BY id", settings={"session_timezone": "America/Lima"},
                                          query_tz="America/Lima"),  # chDB has no header that would tell the client
    "comments": lambda c: c.query("-- why\nSELECT /* what */ 1 AS a # so"),
    "describe": lambda c: c.query("DESCRIBE TABLE kinds"),
    "show": lambda c: c.query("SHOW TABLES"),
    "exists": lambda c: c.query("EXISTS TABLE kinds"),
    "with": lambda c: c.query("WITH x AS (SELECT 1 AS a) SELECT a, a + 1 AS b FROM x"),
    "totals": lambda c: c.query("SELECT flag, count() AS n FROM kinds GROUP BY flag WITH TOTALS ORDER BY flag"),
    "column_block_stream": lambda c: columns(c.query_column_block_stream(SMALL, settings=BLOCKS)),
    "row_block_stream": lambda c: glued(c.query_row_block_stream(SMALL, settings=BLOCKS)),
    "rows_stream": lambda c: rows(c.query_rows_stream(SMALL, settings=BLOCKS)),
    "raw_query": lambda c: [c.raw_query(f"{SMALL} LIMIT 7", fmt=f) for f in (None, "CSVWithNames", "JSONEachRow", "JSONCompactEachRowWithNamesAndTypes", "TSVWithNamesAndTypes", "Values", "RowBinary")],
    "raw_stream": lambda c: b"".join(iter(lambda s=c.raw_stream(SMALL, fmt="CSV"): s.read(1000), b"")),
    "query_np": lambda c: c.query_np(PLAIN),
    "query_np_one_type": lambda c: c.query_np("SELECT f32, f32 * 2 AS g FROM kinds ORDER BY id"),
    "query_np_strings": lambda c: c.query_np("SELECT s, lc FROM kinds ORDER BY id", max_str_len=10),
    "query_np_stream": lambda c: glued(c.query_np_stream(PLAIN, settings=BLOCKS)),
    "query_df": lambda c: c.query_df(ALL),
    "query_df_old_types": lambda c: c.query_df(SMALL, use_extended_dtypes=False),
    "query_df_aware": lambda c: c.query_df("SELECT t, berlin, t64, tokyo, nt FROM kinds ORDER BY id", tz_mode="aware"),
    "query_df_tz": lambda c: c.query_df("SELECT t, berlin, t64 FROM kinds ORDER BY id", query_tz="Asia/Kolkata"),
    "query_df_empty": lambda c: c.query_df("SELECT * FROM kinds WHERE id > 200"),
    "query_df_stream": lambda c: glued(c.query_df_stream(PLAIN, settings=BLOCKS)),
    "query_arrow": lambda c: c.query_arrow("SELECT * EXCEPT (i128, u256) FROM kinds ORDER BY id"),
    "query_arrow_wide": lambda c: c.query_arrow("SELECT i128, u256 FROM kinds ORDER BY id"),
    "query_arrow_binary": lambda c: c.query_arrow("SELECT s, lc, ns, list FROM kinds ORDER BY id", use_strings=False),
    "query_arrow_stream": lambda c: glued(c.query_arrow_stream(SMALL, settings=BLOCKS)),
    "query_df_arrow": lambda c: c.query_df_arrow(SMALL),
    "query_df_arrow_polars": lambda c: c.query_df_arrow(SMALL, dataframe_library="polars"),
    "query_df_arrow_stream": lambda c: glued(c.query_df_arrow_stream(PLAIN, settings=BLOCKS)),
    "query_df_arrow_stream_polars": lambda c: glued(c.query_df_arrow_stream(PLAIN, settings=BLOCKS, dataframe_library="polars")),
    "command": lambda c: [c.command(q) for q in ("SELECT 13", "SELECT 'a'", "SELECT 1, 'x'", "SELECT number FROM numbers(3)", "SELECT 1 WHERE 0", "SHOW TABLES", "EXISTS kinds")],
    "command_parameters": lambda c: c.command("SELECT {a:UInt8} + 1", parameters={"a": 1}),
    "query_context": lambda c: [c.query(context=c.create_query_context(context=first, parameters={"n": n})) for first in [c.create_query_context("SELECT id, s FROM kinds WHERE id = {n:UInt8}", parameters={"n": 1})] for n in (3, 4)],
    "explain": lambda c: c.query("EXPLAIN SYNTAX SELECT id FROM kinds WHERE id = 1"),
}
FRAME = pandas.DataFrame({"id": [1, 2, 3], "s": ["a", None, "ü"], "f": [0.5, math.nan, -1.0], "t": pandas.to_datetime(["2026-03-01 01:02:03.004", None, "1969-12-31 23:59:59.5"]), "n": pandas.array([1, None, -3], dtype="Int64")})
TARGET = "(id UInt32, s Nullable(String), f Nullable(Float64), t Nullable(DateTime64(3)), n Nullable(Int64))"
COLUMNS = [[1, 2, 3], ["a", None, "c"], [0.5, None, 1e300], [dt.datetime(2026, 3, 1, 1, 2, 3, 4000), None, dt.datetime(2030, 1, 1)], [None, -(2**63), 5]]
NAMES = ["id", "s", "f", "t", "n"]


def twice(c):
    context = c.create_insert_context("w", NAMES)
    for at in (10, 20):
        context.data = [[at + i, "x", 1.5, None, at] for i in range(3)]
        c.insert(context=context)


WRITTEN = {  # into a table of the columns above
    "rows": lambda c: c.insert("w", list(zip(*COLUMNS, strict=True)), column_names=NAMES),
    "all_columns": lambda c: c.insert("w", list(zip(*COLUMNS, strict=True))),
    "some_columns": lambda c: c.insert("w", [[7, "x"], [8, None]], column_names=["id", "s"]),
    "column_oriented": lambda c: c.insert("w", COLUMNS, column_names=NAMES, column_oriented=True),
    "column_type_names": lambda c: c.insert("w", [[7, "x"]], column_names=["id", "s"], column_type_names=["UInt32", "String"]),
    "context": twice,
    "settings": lambda c: c.insert("w", list(zip(*COLUMNS, strict=True)), column_names=NAMES, settings={"async_insert": 1, "wait_for_async_insert": 1}),
    "numpy": lambda c: c.insert("w", numpy.array([[1, 4], [2, 5]]), column_names=["id", "n"]),
    "insert_df": lambda c: c.insert_df("w", FRAME),
    "insert_df_aware": lambda c: c.insert_df("w", FRAME.assign(t=FRAME["t"].dt.tz_localize("Asia/Tokyo"))),
    "insert_arrow": lambda c: c.insert_arrow("w", pyarrow.Table.from_pandas(FRAME, preserve_index=False)),
    "insert_df_arrow": lambda c: c.insert_df_arrow("w", FRAME.convert_dtypes(dtype_backend="pyarrow")),
    "insert_df_polars": lambda c: c.insert_df_arrow("w", polars.DataFrame({"id": [1, 2], "s": ["a", None], "t": [dt.datetime(2026, 1, 1), None]})),
    "raw_insert": lambda c: [c.raw_insert("w", insert_block=b"1,a,0.5,2026-03-01 00:00:00.5,\\N\n", fmt="CSV"), c.raw_insert("w", ["id", "s"], b'{"id":5,"s":"\xc3\xbc"}\n{"id":6}\n', fmt="JSONEachRow"),
                             c.raw_insert("w", ["id", "n"], "7\t8\n9\t-1\n", fmt="TSV")],
    "command_with_data": lambda c: c.command("INSERT INTO w (id, s) FORMAT TSV", data="1\ta\n2\tb\n"),
    "command_insert": lambda c: c.command("INSERT INTO w (id, s) SELECT number, toString(number) FROM numbers(4)"),
    "query_insert": lambda c: c.query("INSERT INTO w (id) VALUES (1), (2)"),
}


def plain(value):
    """What a call gave, as something that can be compared and printed: types belong to it, NaN equals itself."""
    if isinstance(value, clickhouse_connect.driver.query.QueryResult):
        return [value.column_names, [t.name for t in value.column_types], plain(value.result_rows)]
    if isinstance(value, pandas.DataFrame):
        return [list(value.columns), [str(t) for t in value.dtypes], plain(value.to_dict("split")["data"])]
    if isinstance(value, polars.DataFrame):
        return [str(value.schema), plain(value.rows())]
    if isinstance(value, pyarrow.Table):
        return [[str(field.remove_metadata()) for field in value.schema], plain(value.to_pylist())]
    if isinstance(value, numpy.ndarray):
        return [str(value.dtype), value.shape, plain(value.tolist())]
    if isinstance(value, dict):
        return {k: plain(v) for k, v in value.items()}
    if isinstance(value, list | tuple):
        return [type(value).__name__, *map(plain, value)]
    if isinstance(value, dt.datetime):
        return f"{type(value).__name__} {value.isoformat()} {value.tzinfo}"
    return f"{type(value).__name__} {value!r}"


def first_difference(ours, theirs, path=""):
    if isinstance(ours, list) and isinstance(theirs, list):
        for i, (a, b) in enumerate(zip(ours, theirs, strict=False)):
            if a != b:
                return first_difference(a, b, f"{path}[{i}]")
    return f"{path}: ours {str(ours)[:700]}\n chDB {str(theirs)[:700]}"


def outcome(call, client):
    try:
        return plain(call(client))
    except DatabaseError as refused:
        return str(refused)


@pytest.fixture(scope="module")
def both(server, tmp_path_factory):
    """The same client twice, each with the same tables."""
    ours = clickhouse_connect.get_client(host="127.0.0.1", port=server.port("clickhouse-http"))
    theirs = clickhouse_connect.get_client(interface="chdb", path=store(tmp_path_factory.mktemp("chdb")))
    for client in (ours, theirs):
        client.command("CREATE DATABASE connect")
        client.database = "connect"
        client.command("USE connect")
        client.command(KINDS)
        client.command(FILL)
    yield ours, theirs
    for client in (ours, theirs):
        client.command("DROP DATABASE connect")
        client.close()


@pytest.mark.parametrize("name", ASKED)
def test_asked(both, name):
    ours, theirs = (outcome(ASKED[name], client) for client in both)
    assert not isinstance(theirs, str) or "Code: " not in theirs, theirs
    assert ours == theirs, first_difference(ours, theirs)


@pytest.mark.parametrize("name", WRITTEN)
def test_written(both, name):
    got = []
    for client in both:
        client.command(f"CREATE OR REPLACE TABLE w {TARGET} ENGINE = MergeTree ORDER BY id")
        WRITTEN[name](client)
        got.append(plain(client.query("SELECT * FROM w ORDER BY id")))
    assert len(got[1][2]) > 1 and got[0] == got[1], first_difference(*got)


@pytest.mark.parametrize("sql", [
    "SELECT nothing FROM kinds", "SELECT * FROM nowhere", "SELECT nofunction(1)", "SELEC 1", "SELECT toInt8('x')", "SELECT 1 SETTINGS nosetting = 1", "SELECT throwIf(number = 3, 'so') FROM numbers(9)",
    "SELECT s + 1 FROM kinds", "SELECT 1 FORMAT Nothing", "DROP TABLE nowhere", "SELECT {a:UInt8}", "INSERT INTO kinds (nowhere) VALUES (1)",
])
def test_refused(both, sql):
    codes = []
    for client in both:
        with pytest.raises(DatabaseError) as refused:
            client.query(sql)
        codes.append((refused.value.code, refused.value.name) if hasattr(refused.value, "code") else str(refused.value).split(" DB::")[0])
    assert codes[0] == codes[1]
