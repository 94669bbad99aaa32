"""What Vector's `clickhouse` sink sends: its health check, the columns that it asks for, and inserts with each of its options."""
import base64
import gzip
import io
import json
import urllib.parse
import zlib
from compression import zstd

import pyarrow
import pytest

from lib.shippers import kept_by_chdb, request
from lib.wait import until

AGENT = {"User-Agent": "Vector/0.50.0 (x86_64-unknown-linux-gnu 9053198 2025-09-23 14:18:50.944442940)", "Accept-Encoding": "identity"}
EVENT = '{"host":"h","k8s":{"n":3,"pod":"p"},"message":"raw log line","tags":["a","b"],"timestamp":"2026-03-01T10:00:00.123456789Z","unknown":"mystery"}\n'
FLAT = "host String, message String, tags Array(String), timestamp DateTime64(9), `k8s.pod` String, `k8s.n` UInt8"
ASYNC = "async_insert=1&wait_for_async_insert=1&wait_for_async_insert_timeout=30&async_insert_deduplicate=1&async_insert_max_data_size=1000000&async_insert_max_query_number=100&"
# Name: columns, format, options in the order of the sink's URL, rows.
INSERTS = {
    "as it comes": ("host String, message String", "JSONEachRow", "input_format_skip_unknown_fields=1&date_time_input_format=best_effort&", EVENT * 2),
    "nested columns": (FLAT, "JSONEachRow", "input_format_skip_unknown_fields=1&date_time_input_format=best_effort&insert_distributed_one_random_shard=1&", EVENT),
    "a map": ("host String, k8s Map(String, String), timestamp DateTime", "JSONEachRow", "input_format_skip_unknown_fields=1&date_time_input_format=best_effort&", EVENT),
    "a tuple": ("host String, k8s Tuple(pod String, n UInt8)", "JSONEachRow", "input_format_skip_unknown_fields=1&", EVENT),
    "asynchronously": (FLAT, "JSONEachRow", "input_format_skip_unknown_fields=1&date_time_input_format=best_effort&" + ASYNC, EVENT),
    "unknown fields": ("host String, message String", "JSONEachRow", "input_format_skip_unknown_fields=0&", EVENT),
    "another type": ("host String, message UInt8", "JSONEachRow", "input_format_skip_unknown_fields=1&", EVENT),
    "a time as text": ("host String, timestamp String", "JSONEachRow", "input_format_skip_unknown_fields=1&", EVENT),
    "a time in seconds": ("host String, timestamp DateTime('UTC')", "JSONEachRow", "", '{"host":"h","timestamp":1772359200}\n'),
    "whole events": ("event String", "JSONAsString", "", EVENT * 2),
}
ENCODINGS = {"gzip": gzip.compress, "zstd": zstd.compress, "deflate": zlib.compress, None: bytes}


def target(database, table, form, options=""):
    """The sink's URL."""
    return (f"/?input_format_import_nested_json=1&{options}query=INSERT+INTO+%7Bdatabase%3AIdentifier%7D.%7Btable%3AIdentifier%7D+FORMAT+{form}"
            f"&param_database={urllib.parse.quote_plus(database)}&param_table={urllib.parse.quote_plus(table)}")


def post(server, where, body, encoding="gzip", kind="application/x-ndjson"):
    headers = {"Content-Type": kind, **({"Content-Encoding": encoding} if encoding else {}), **AGENT}
    return request(server, "POST", where, headers, ENCODINGS[encoding](body))


def test_health_check(server):
    assert request(server, "GET", "/?query=SELECT%201", AGENT) == (200, "1\n")


def test_inserts(server, db):
    cases = []
    for columns, form, options, rows in INSERTS.values():
        settings = {"input_format_import_nested_json": "1", **dict(urllib.parse.parse_qsl(options))}
        cases.append((columns, form, {k: v for k, v in settings.items() if "async" not in k}, rows))
    for (name, (columns, form, options, rows)), expected in zip(INSERTS.items(), kept_by_chdb(cases), strict=True):
        db.query(f"CREATE OR REPLACE TABLE t ({columns}) ENGINE = MergeTree() ORDER BY tuple()")
        status, text = post(server, target(db.database, "t", form, options), rows.encode())
        if expected is None:
            # Vector sends what is answered by 5xx again and again, unless it begins so.
            assert 400 <= status < 500 or text.startswith(("Code: 117", "Code: 53")), (name, status, text)
            expected = ""
        else:
            assert (status, text) == (200, ""), name
        assert db.query("SELECT * FROM t", fmt="JSONEachRow") == expected, name


@pytest.mark.parametrize("encoding", ENCODINGS)
def test_compression(server, db, encoding):
    db.query("CREATE TABLE `my \"table\"` (host String, message String) ENGINE = MergeTree ORDER BY host")
    where = target(db.database, 'my "table"', "JSONEachRow", "input_format_skip_unknown_fields=1&")
    assert post(server, where, EVENT.encode() * 1000, encoding) == (200, "")
    assert db.query('SELECT count(), any(message) FROM `my "table"`') == "1000\traw log line\n"


def test_arrow(server, db):
    """The sink asks for the columns once, then sends record batches of them."""
    db.query("CREATE TABLE t (id Int64, message LowCardinality(String), at DateTime64(6) DEFAULT now64(6), day Date MATERIALIZED toDate(at), tags Array(String)) ENGINE = MergeTree ORDER BY id")
    asked = urllib.parse.quote_plus("SELECT name, type, default_kind FROM system.columns WHERE database = {db:String} AND table = {tbl:String} "
                                    "AND default_kind IN ('', 'DEFAULT') ORDER BY position FORMAT JSONEachRow")
    status, text = request(server, "GET", f"/?query={asked}&param_db={db.database}&param_tbl=t", AGENT)
    assert status == 200 and [tuple(json.loads(line).values()) for line in text.splitlines()] == [
        ("id", "Int64", ""), ("message", "LowCardinality(String)", ""), ("at", "DateTime64(6)", "DEFAULT"), ("tags", "Array(String)", "")]
    schema = pyarrow.schema([("id", pyarrow.int64()), ("message", pyarrow.string()), ("at", pyarrow.timestamp("us")), ("tags", pyarrow.list_(pyarrow.string()))])
    out = io.BytesIO()
    with pyarrow.ipc.new_stream(out, schema) as stream:
        stream.write_batch(pyarrow.record_batch([[1, 2], ["a", "b"], [1772323200000001, 1772323200000002], [["x"], []]], schema=schema))
    assert post(server, target(db.database, "t", "ArrowStream"), out.getvalue(), kind="application/vnd.apache.arrow.stream") == (200, "")
    assert db.query("SELECT *, day FROM t ORDER BY id") == "1\ta\t2026-03-01 00:00:00.000001\t['x']\t2026-03-01\n2\tb\t2026-03-01 00:00:00.000002\t[]\t2026-03-01\n"


def test_what_is_not_sent_again(server, db):
    """Vector gives up on 4xx, and tries again what is answered by 5xx."""
    assert post(server, target(db.database, "nothing", "JSONEachRow"), EVENT.encode())[0] == 404
    wrong = {"Authorization": "Basic " + base64.b64encode(b"nobody:x").decode()}
    assert request(server, "GET", "/?query=SELECT%201", {**AGENT, **wrong})[0] in (401, 403)


def test_the_query_log_has_no_events(server, db):
    db.query("CREATE TABLE t (host String, message String) ENGINE = MergeTree ORDER BY host")
    where = target(db.database, "t", "JSONEachRow", f"query_id={db.database}&input_format_skip_unknown_fields=1&")
    assert post(server, where, EVENT.encode())[0] == 200
    ask = f"SELECT DISTINCT query FROM system.query_log WHERE query_id = '{db.database}'"
    until(lambda: db.query(ask), what="the insert in query_log")
    assert db.query(ask) == "INSERT INTO {database:Identifier}.{table:Identifier} FORMAT JSONEachRow\n"
