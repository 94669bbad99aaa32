"""Requests as `@clickhouse/client` 1.25, Java's client-v2 0.11 (and JDBC above it) and the Rust crate `clickhouse` 0.15 put them on the wire. Their suites
run in `make clients`."""
import http.client
import json
import socket
import struct
import tempfile
import time

import lz4.block
import lz4.frame
import clickhouse_connect
import pytest

from lib.peer import own_database

JS = {"Authorization": "Basic ZGVmYXVsdDo=", "Connection": "keep-alive", "User-Agent": "clickhouse-js/1.25.0 (lv:nodejs/v20.20.2; os:linux)"}
JAVA = {"Authorization": "Basic ZGVmYXVsdDo=", "Connection": "keep-alive", "Content-Type": "text/plain", "X-ClickHouse-Format": "RowBinaryWithNamesAndTypes",
        "User-Agent": "clickhouse-java-v2/0.11.2 (lv:java/17.0.15; os:Linux; hc:ahc_5.6.4)"}

RUST = {"Authorization": "Basic ZGVmYXVsdDo=", "User-Agent": "clickhouse-rs/0.15.3 (lv:rust/1.89.0; os:linux)"}


@pytest.fixture
def send(server, db):
    """Sends a request; a list as its body goes in chunks."""
    connection = http.client.HTTPConnection(server.address["clickhouse-http"], timeout=60)

    def one(target, headers, body):
        database = {"X-ClickHouse-Database": db.database} if headers["User-Agent"].startswith("clickhouse-java") else {}
        connection.request("POST", target if database else f"{target}&database={db.database}", body, {**headers, **database}, encode_chunked=isinstance(body, list))
        response = connection.getresponse()
        return response.status, response.headers, response.read()

    yield one
    connection.close()


def unframed(data):
    """What ClickHouse's own frames of LZ4 hold."""
    out = b""
    while data:
        method, packed, size = struct.unpack("<BII", data[16:25])
        assert method == 0x82
        out += lz4.block.decompress(data[25:16 + packed], uncompressed_size=size)
        data = data[16 + packed:]
    return out


def form(boundary, parts, head=""):
    """A multipart body."""
    return "".join(f'--{boundary}\r\nContent-Disposition: form-data; name="{name}"\r\n{head}\r\n{value}\r\n' for name, value in parts.items()) + f"--{boundary}--\r\n"


def test_javascript_queries(send):
    status, headers, body = send("/?query_id=js-1&param_s=it%5C%27s&default_format=JSONEachRow", JS, "SELECT {s: String} AS s, 1 AS n -- ours")
    assert (status, headers["X-ClickHouse-Format"], headers["X-ClickHouse-Query-Id"], json.loads(body)) == (200, "JSONEachRow", "js-1", {"s": "it's", "n": 1})
    boundary = "----clickhouse-js-0c5e7b1a-93a2-4a8e-8f7e-6d1f3a1c2b4d"
    typed = {**JS, "Content-Type": f"multipart/form-data; boundary={boundary}"}
    parts = {"query": "SELECT length({l: Array(String)}) AS n", "param_l": "[" + ",".join(f"'id-{i}'" for i in range(30000)) + "]"}
    assert json.loads(send("/?query_id=js-2&default_format=JSONCompactEachRow", typed, form(boundary, parts))[2]) in ([30000], ["30000"])
    status, headers, body = send("/?query_id=js-3&default_format=JSON", JS, "SELECT nope")
    assert (status, headers["X-ClickHouse-Exception-Code"]) == (404, "47") and body.startswith(b"Code: 47. DB::Exception: ") and b"(UNKNOWN_IDENTIFIER)" in body


def test_javascript_has_time_to_read_of_an_error(server):
    """Node throws away what a stream has not looked at yet when the connection breaks. The time is taken from before the request, which
    needs next to none: when this process reads of the error is not when it was sent."""
    with socket.create_connection(("127.0.0.1", server.port("clickhouse-http")), timeout=60) as connection:
        sql, began = b"SELECT number, throwIf(number = 2) FROM numbers(3)", time.monotonic()
        connection.sendall(b"POST /?max_block_size=1&default_format=JSONEachRow HTTP/1.1\r\nHost: a\r\nContent-Length: %d\r\n\r\n%s" % (len(sql), sql))
        answer = b"".join(iter(lambda: connection.recv(1 << 16), b""))
    assert answer.endswith(b"\r\n__exception__\r\n\r\n") and time.monotonic() - began > 0.1, answer


def test_javascript_inserts(send, db):
    db.query("CREATE TABLE t (id UInt32, name String) ENGINE = MergeTree ORDER BY id")
    status, headers, _ = send("/?query=INSERT+INTO+t+FORMAT+JSONCompactEachRow&query_id=js-4", JS, [b'[1,"a"]\n', b'[2,"', b'b"]\n'])
    assert status == 200 and json.loads(headers["X-ClickHouse-Summary"])["written_rows"] == "2"
    assert db.rows("SELECT * FROM t ORDER BY id") == [[1, "a"], [2, "b"]]


def test_java_reads_rows_in_frames(send):
    sql = """SELECT number, toString(number)::LowCardinality(Nullable(String)) AS s, [number, NULL] AS a, map('k', (number, 'x')) AS m, toDateTime64(number, 3, 'Asia/Tokyo') AS t,
        toDecimal128(number, 5) AS d, CAST(number % 2 + 1, 'Enum8(\\'a\\' = 1, \\'b\\' = 2)') AS e, toIPv6('::1') AS ip, number::Int256 AS big, toUUID('01234567-89ab-cdef-0123-456789abcdef') AS id
        FROM numbers(1000)"""
    with own_database(tempfile.mkdtemp(prefix="olly-chdb-"), "java") as engine:
        theirs = engine.query(sql, "RowBinaryWithNamesAndTypes").bytes()
    status, headers, body = send("/?query_id=java-1&compress=1", JAVA, sql)
    assert (status, headers["X-ClickHouse-Timezone"]) == (200, "UTC") and unframed(body) == theirs
    status, _, body = send("/?query_id=java-2&compress=1", JAVA, "SELECT nope")
    assert status == 404 and unframed(body).startswith(b"Code: 47. ")


def test_java_asks_for_schemas(send, db):
    db.query("CREATE TABLE t (id UInt32, name String DEFAULT 'x') ENGINE = MergeTree ORDER BY id")
    described = unframed(send("/?compress=1", {**JAVA, "X-ClickHouse-Format": "TSKV"}, "DESCRIBE TABLE `t`")[2]).decode().splitlines()
    assert described[1].split("\t")[:4] == ["name=name", "type=String", "default_type=DEFAULT", "default_expression=\\'x\\'"]
    asked = send("/?compress=1", {**JAVA, "X-ClickHouse-Format": "TSKV"}, "DESC (SELECT number, toString(number) AS s FROM numbers(10) WHERE number > NULL)")
    assert unframed(asked[2]).startswith(b"name=number\ttype=UInt64\t")


def test_java_writes_objects(send, db):
    db.query("CREATE TABLE t (id Int32, name String DEFAULT 'unnamed') ENGINE = MergeTree ORDER BY id")
    rows = b"".join(b"\0" + struct.pack("<i", i) + (b"\1" if i % 2 else b"\0\1" + str(i).encode()) for i in range(4))
    status, headers, _ = send("/?compress=1", {**JAVA, "X-ClickHouse-Format": "RowBinaryWithDefaults"}, [b"INSERT INTO t \n FORMAT RowBinaryWithDefaults \n" + rows[:11], rows[11:]])
    assert status == 200 and json.loads(headers["X-ClickHouse-Summary"])["written_rows"] == "4"
    assert db.rows("SELECT * FROM t ORDER BY id") == [[0, "0"], [1, "unnamed"], [2, "2"], [3, "unnamed"]]


def test_java_packs_statements_and_forms(send):
    packed = {**JAVA, "X-ClickHouse-Format": "TSV", "Accept-Encoding": "lz4", "Content-Encoding": "lz4"}
    status, headers, body = send("/?enable_http_compression=1", packed, lz4.frame.compress(b"SELECT 42"))
    assert (status, headers["Content-Encoding"], lz4.frame.decompress(body)) == (200, "lz4", b"42\n")
    boundary = "httpclient_boundary_b9156acd-335a-4ddd-b342-3282d43286e6"
    typed = {**JAVA, "X-ClickHouse-Format": "TSV", "Content-Type": f"multipart/form-data; charset=ISO-8859-1; boundary={boundary}"}
    parts = {"param_s": "it's\\t\"q\"\\\\", "param_n": "41", "query": "SELECT {s: String}, {n: Int32} + 1"}
    assert send("/?wait_end_of_query=1", typed, form(boundary, parts, "Content-Type: text/plain; charset=UTF-8\r\n"))[2] == b"it\\'s\\t\"q\"\\\\\t42\n"


def test_rust_writes_and_reads_rows(send, db):
    created = "CREATE TABLE `t`(id UInt64, data LowCardinality(String)) ENGINE = MergeTree ORDER BY (id ASC)"
    assert send("/?wait_end_of_query=1", RUST, created)[0] == 200
    described = send("/?default_format=RowBinaryWithNamesAndTypes&query_id=rust-1-describe", RUST, "DESCRIBE TABLE `t`")[2]
    assert b"\x02id\x06UInt64" in described and b"\x04data\x16LowCardinality(String)" in described
    rows = b"\x02\x02id\x04data\x06UInt64\x16LowCardinality(String)" + b"".join(struct.pack("<Q", n) + b"\x03foo" for n in (2, 1))
    target = "/?query=INSERT+INTO+%60t%60%28%60id%60%2C%60data%60%29+FORMAT+RowBinaryWithNamesAndTypes&query_id=rust-1"
    assert send(target, RUST, [rows[:40], rows[40:]])[0] == 200
    answer = send("/?default_format=RowBinaryWithNamesAndTypes", {**RUST, "Accept-Encoding": "lz4"}, "SELECT `id`,`data` FROM `t` ORDER BY () ASC")
    assert answer[1]["Content-Encoding"] == "lz4" and lz4.frame.decompress(answer[2]) == rows[:-24] + rows[-12:] + rows[-24:-12]
    db.query("SYSTEM FLUSH LOGS")
    log = "SELECT query_kind, http_user_agent FROM system.query_log WHERE query_id LIKE 'rust-1%' AND type = 'QueryFinish' ORDER BY event_time_microseconds"
    assert db.rows(log) == [[kind, RUST["User-Agent"]] for kind in ("Describe", "Insert")]


def test_rust_sends_parameters_as_a_form(send):
    boundary = "clickhouse-rs-4d6s8Wq1LxPz0aBc"
    typed = {**RUST, "Content-Type": f"multipart/form-data; boundary={boundary}"}
    parts = {"query": "SELECT {a: Array(String)} AS a, {s: String} AS s", "param_a": "['a','bc']", "param_s": "\x01\\\\ \"'\udcff"}
    body = form(boundary, parts).encode("utf-8", "surrogateescape")
    assert send("/?default_format=RowBinary", typed, body)[2] == b"\x02\x01a\x02bc\x06\x01\\ \"'\xff"


def test_each_block_is_a_chunk(server, db):
    """Cursors hand out what arrives together."""
    connection = http.client.HTTPConnection(server.address["clickhouse-http"], timeout=60)
    connection.request("POST", "/?default_format=CSV&max_block_size=1", "SELECT number FROM system.numbers LIMIT 3", RUST)
    response = connection.getresponse()
    assert list(iter(response.read1, b"")) == [b"0\n", b"1\n", b"2\n"]
    connection.close()


def test_an_error_in_what_is_one_block_to_clickhouse_has_its_status(send):
    """Clients that do not know the tag of errors in a body would only see a connection that breaks."""
    status, headers, _ = send("/?", JS, "SELECT throwIf(number = 60000) FROM numbers(65000)")
    assert (status, headers["X-ClickHouse-Exception-Code"]) == (400, "395")
    assert json.loads(send("/?", JS, "SELECT number FROM numbers(20000)")[1]["X-ClickHouse-Summary"])["result_rows"] == "20000"


@pytest.mark.parametrize("settings", ["", "send_progress_in_http_headers=1&http_headers_progress_interval_ms=10"])
def test_php_finds_headers_by_their_spelling(send, settings):
    _, headers, body = send(f"/?{settings}", JS, "SELECT '\\r\\nx-clickhouse-a: b\\r\\n\\r\\n' WHERE NOT sleep(0.1) FORMAT RawBLOB")
    assert {"X-ClickHouse-Summary", "X-ClickHouse-Query-Id", "X-ClickHouse-Server-Display-Name"} <= set(headers.keys())
    assert body == b"\r\nx-clickhouse-a: b\r\n\r\n"


def test_native_of_a_protocol_begins_with_its_rows(server):
    """By these bytes clickhouse-connect decides whether to use the protocol, which alone tells the zone of a DateTime."""
    client = server.client()
    assert client.raw("SELECT 1 AS check FORMAT Native", client_protocol_version=54405)[8:] == b"\x01\x01\x05check\x05UInt8\x01"
    assert client.raw("SELECT 1 AS check WHERE 0 FORMAT Native", client_protocol_version=54405) == b""
    connect = clickhouse_connect.get_client(host="127.0.0.1", port=server.port("clickhouse-http"))
    assert connect.query("SELECT toDateTime(0, 'Asia/Tokyo')").first_row[0].hour == 9
