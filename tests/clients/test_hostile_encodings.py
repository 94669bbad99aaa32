"""Small compressed requests in ClickHouse's own formats and in OTLP: each ends in time, and the process keeps within its memory."""
import bz2
import concurrent.futures
import contextlib
import http.client
import select
import socket
import struct
import time

import pyarrow as pa
import pytest
from clickhouse_cityhash.cityhash import CityHash128

from lib.holds import with_processors
from lib.server import QueryError, Server
from test_hostile import BUDGET_MIB, DEADLINE, GRACE, PEAK_MIB
from test_hostile_bodies import DAMAGED, NO_MEMORY, TAKEN, TOO_LARGE, of_pages, page_of, varint

MIB = 1 << 20
TIMEOUT, TOO_MANY_COLUMNS, TOO_DEEP, NOT_UNPACKED = 159, 161, 167, 271
BAD_ARGUMENTS, MISFIT, MISSING, UNKNOWN_TYPE, NO_PATTERN, NO_STRUCTURE = 36, 44, 48, 50, 427, 636


@pytest.fixture(scope="module")
def shared(tmp_path_factory):
    server = Server(tmp_path_factory.mktemp("encodings") / "data", "--memory", f"{BUDGET_MIB}MiB").start()
    yield server
    server.end()


def zstd(data):
    return pa.Codec("zstd", 1).compress(data, asbytes=True)


def sized(data):
    return varint(len(data)) + data


def native(rows, *columns):
    return varint(len(columns)) + varint(rows) + b"".join(sized(b"a") + sized(ty) + data for ty, data in columns)


def one_word(rows, word):
    return struct.pack("<3Q", 1, 0x600, 1) + word + struct.pack("<Q", rows) + bytes(rows)


def tuple_of(n):
    return b"Tuple(" + b"Int8," * n + b"Int8)"


def frame(data):
    packed = zstd(data)
    rest = b"\x90" + struct.pack("<II", len(packed) + 9, len(data)) + packed
    digest = CityHash128(rest)
    return struct.pack("<2Q", digest >> 64, digest & (2**64 - 1)) + rest


def ending(server, sql, body, encoding="zstd", **settings):
    with contextlib.closing(server.client()) as client:
        try:
            client.raw(sql, body, headers={"Content-Encoding": encoding}, **settings)
        except QueryError as error:
            return error.code
    return TAKEN


# name: the columns, the format, the body, how it ends
BODIES = {
    "one wide word in all rows": ("a FixedString(1000000)", "Native", lambda: native(
        4000, (b"LowCardinality(FixedString(1000000))", one_word(4000, bytes(1_000_000)))), NO_MEMORY),
    "one wide word that may be NULL": ("a FixedString(1000000)", "Native", lambda: native(
        4000, (b"LowCardinality(Nullable(FixedString(1000000)))", one_word(4000, bytes(1_000_000)))), NO_MEMORY),
    "many rows that omit many columns": ("a UInt8, " + ", ".join(f"c{i} String" for i in range(50)), "Native", lambda: native(
        5 * MIB, (b"UInt8", bytes(5 * MIB))), NO_MEMORY),
    "long types of no rows": ("a UInt8", "Native", lambda: native(0, *[(tuple_of(13_000), b"")] * 400), NO_MEMORY),
    "a long type": ("a UInt8", "RowBinaryWithNamesAndTypes", lambda: b"\x01" + sized(b"z") + sized(tuple_of(3_000_000)), TOO_LARGE),
    "empty arrays of a long type": ("a UInt8", "RowBinaryWithNamesAndTypes", lambda: (
        b"\x01" + sized(b"z") + sized(b"Array(" + tuple_of(12_000) + b")") + bytes(200_000)), TAKEN),
    "tuples of empty tuples": ("a UInt8", "RowBinaryWithNamesAndTypes", lambda: (
        b"\x01" + sized(b"z") + sized(b"Array(Tuple(" + b"Tuple()," * 7000 + b"Int8))") + sized(bytes(MIB))), MISSING),
    "fields behind a document's end": ("a Int32", "BSONEachRow", lambda: bytes.fromhex("0d000000001061000100000000"), UNKNOWN_TYPE),
    "a fraction for an integer": ("a Int32", "BSONEachRow", lambda: bytes.fromhex("10000000016100000000000000f83f00"), MISFIT),
    "an integer for a long decimal": ("a Decimal(30, 2)", "MsgPack", lambda: b"\x05", MISFIT),
    "a header of commas": ("a UInt8", "CSVWithNames", lambda: b"," * (30 * MIB) + b"\n", TOO_MANY_COLUMNS),
    "a header of tabs": ("a UInt8", "TSVWithNames", lambda: b"\t" * (15 * MIB) + b"\n", TOO_MANY_COLUMNS),
    "a row of empty texts": ("a Array(String)", "RowBinary", lambda: varint(8_000_000) + bytes(8_000_000), NO_MEMORY),
}


@pytest.mark.parametrize("name", BODIES)
def test_a_small_body_keeps_within_memory(shared, name):
    columns, form, make, end = BODIES[name]
    shared.query(f"CREATE OR REPLACE TABLE t ({columns}) ENGINE = Null", allow_suspicious_fixed_string_types=1)
    assert ending(shared, f"INSERT INTO t FORMAT {form}", zstd(make()), max_memory_usage=100 * MIB) == end
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("form, piece", [("TSV", b"x\n"), ("Native", native(0, (b"UInt8", b""))), ("Values", b" ")])
def test_data_without_rows_ends_at_the_deadline(shared, form, piece):
    shared.query("CREATE OR REPLACE TABLE t (a UInt8) ENGINE = Null")
    body, began = zstd(piece * (16 * MIB // len(piece))) * 400, time.monotonic()
    end = ending(shared, f"INSERT INTO t FORMAT {form}", body, max_execution_time=DEADLINE, input_format_allow_errors_ratio=1)
    assert end in (TIMEOUT, NO_MEMORY, TAKEN) and time.monotonic() - began < DEADLINE + 2 * GRACE


def test_rows_behind_many_unreadable_ones_are_read(shared):
    shared.query("CREATE OR REPLACE TABLE t (a UInt8) ENGINE = Memory")
    assert ending(shared, "INSERT INTO t FORMAT TSV", zstd((b"x\n" * 4096 + b"1\n") * 5), input_format_allow_errors_num=10**6) is TAKEN
    assert shared.query("SELECT count(), sum(a) FROM t") == "5\t5\n"


def test_a_brotli_window_beyond_the_standard_is_refused(shared):
    # A window of 2^30 bytes, and the end.
    assert ending(shared, "SELECT 1", b"\x11\xde", "br") == NOT_UNPACKED
    assert ending(shared, "SELECT", pa.compress(b"1", "brotli", asbytes=True), "br") is TAKEN


@pytest.mark.parametrize("encoding, pack, settings", [("zstd", zstd, {"max_query_size": 0}), ("identity", frame, {"decompress": 1})])
def test_long_statements_at_once(shared, encoding, pack, settings):
    assert ending(shared, "SELECT", pack(b"1"), encoding, **settings) is TAKEN
    body = pack(b"1" + b" " * (63 * MIB))
    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        ends = set(pool.map(lambda _: ending(shared, "SELECT", body, encoding, **settings), range(12)))
    assert ends <= {TAKEN, NO_MEMORY, 62}
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("encoding, body, senders", [("bz2", bz2.compress(b"ab" * 440_000)[:-12], 400), ("identity", b" " * 600_000, 600)], ids=["bzip2", "SQL"])
def test_senders_that_pause(own, encoding, body, senders):
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    head = f"POST /?query=SELECT&max_query_size=0 HTTP/1.1\r\nHost: x\r\nContent-Encoding: {encoding}\r\nContent-Length: {len(body) + 1}\r\n\r\n"
    with contextlib.ExitStack() as stack:
        peers = [stack.enter_context(socket.create_connection(("127.0.0.1", server.port("clickhouse-http")))) for _ in range(senders)]
        for peer in peers:
            peer.sendall(head.encode() + body)
        wait_for = select.poll()
        for peer in peers:
            wait_for.register(peer, select.POLLIN)
        assert wait_for.poll(20_000), "none is refused"
        assert server.query("SELECT 1") == "1\n"
    assert server.peak_mib() <= PEAK_MIB


def test_inference_looks_at_no_endless_row(shared):
    with pytest.raises(QueryError):
        shared.query("DESCRIBE format(CSV, repeat(repeat(',', 1000000), 15))")
    long = """DESCRIBE format(JSONEachRow, '{"a":[0.5,' || repeat('1,', 100000) || '1]}')"""
    assert shared.query(long).split("\t")[1] == "Array(Nullable(Float64))"
    assert shared.peak_mib() <= PEAK_MIB


KEYS = """arrayStringConcat(arrayMap(i -> '"k' || toString(i) || '":1', range(30000)), ',')"""
# name: the format, its data, how it may end beside the deadline
INFERRED = {
    "dashes": ("TSV", "repeat(repeat('-', 1000000), 50)", {TOO_LARGE}),
    "tuples of tuples": ("Values", "'(' || repeat('(' || repeat('1,', 30000) || '1),', 500) || '1)'", {NO_STRUCTURE}),
    "fields of tuples": ("TSV", "repeat('(' || repeat('1,', 30000) || '1)\\t', 500)", {NO_STRUCTURE}),
    "large objects to merge": ("JSONEachRow", f"""repeat('{{"a":{{' || {KEYS} || '}}}}{{"a":{{"z":1}}}}', 20)""", {TAKEN}),
    "empty objects behind a large one": ("JSONColumns", f"""'{{"a":[{{' || {KEYS} || '}}' || repeat(',{{}}', 1000000) || ']}}'""", {TAKEN}),
    "long types": ("RowBinaryWithNamesAndTypes", f"""unhex('e807') || repeat('\\x01a', 1000) || repeat(
        unhex('{varint(len(tuple_of(6000))).hex()}') || 'Tuple(' || repeat('Int8,', 6000) || 'Int8)', 1000)""", {TOO_LARGE}),
    "a block of empty texts": ("Native", f"""unhex('01{varint(50_000_000).hex()}') || '\\x01a\\x06String' || repeat(
        repeat('\\0', 1000000), 50)""", {NO_MEMORY}),
}


@pytest.mark.parametrize("reads_rows", [False, True])
@pytest.mark.parametrize("name", INFERRED)
def test_inference_ends_with_its_query(shared, name, reads_rows):
    form, data, ends = INFERRED[name]
    sql = f"SELECT 1 FROM format({form}, {data}) LIMIT 0" if reads_rows else f"DESCRIBE format({form}, {data})"
    # What only reading the rows runs into does not end a DESCRIBE.
    ends = ends if reads_rows else ends | {TAKEN}
    assert ending(shared, sql, b"", "identity", max_execution_time=DEADLINE) in ends | {TIMEOUT}
    # The answer comes at the deadline, whether the work has ended or not.
    for _ in range(20):
        before = shared.cpu_seconds()
        time.sleep(0.25)
        if shared.cpu_seconds() - before < 0.03:
            break
    else:
        pytest.fail("the work goes on")
    assert shared.peak_mib() <= PEAK_MIB


def test_a_pattern_of_thousands_of_groups_is_refused(shared):
    shared.query("CREATE OR REPLACE TABLE t (a String) ENGINE = Null")
    assert ending(shared, "INSERT INTO t FORMAT Regexp", zstd(b"a" * 5000), format_regexp="(a?)" * 5000) == NO_PATTERN
    assert ending(shared, "SELECT", zstd(b"extractGroups(repeat('a', 5000), repeat('(a?)', 5000))")) == NO_PATTERN
    assert shared.query("SELECT length(extractGroups(repeat('a,', 100), repeat('([^,]*),', 100)))") == "100\n"


def test_unknown_columns_of_row_binary_are_skipped(shared):
    shared.query("CREATE OR REPLACE TABLE t (a UInt8) ENGINE = Memory")
    head = b"\x02" + sized(b"z") + sized(b"a") + sized(b"Map(LowCardinality(String), Tuple(Array(Nullable(Int16)), Tuple()))") + sized(b"UInt8")
    rows = b"\x01" + sized(b"key") + b"\x02\x01\x00\x05\x00" + b"\x07" + b"\x00\x08"
    assert ending(shared, "INSERT INTO t FORMAT RowBinaryWithNamesAndTypes", zstd(head + rows)) is TAKEN
    assert shared.query("SELECT a FROM t ORDER BY a") == "7\n8\n"


@pytest.mark.parametrize("piece, times, tables, end", [
    (b",", 30 * MIB, 1, TOO_LARGE), (b"Int8,", 100_000, 1, TOO_MANY_COLUMNS), (b"Int8,", 999, 9000, NO_MEMORY)])
def test_structures_of_a_form(shared, piece, times, tables, end):
    parts = [(b"t_types", piece * times + b"Int8")] + [(b"t", b"")] * tables
    body = b"".join(b'--X\r\nContent-Disposition: form-data; name="%s"\r\n\r\n%s\r\n' % part for part in parts) + b"--X--\r\n"
    with contextlib.closing(shared.client()) as client, pytest.raises(QueryError) as refused:
        client.raw("SELECT 1", zstd(body), headers={"Content-Encoding": "zstd", "Content-Type": "multipart/form-data; boundary=X"})
    assert refused.value.code == end
    assert shared.peak_mib() <= PEAK_MIB


def packet(kind, name, *columns):
    """A Data or Scalar packet of no rows."""
    heads = b"".join(sized(column) + sized(ty) + b"\x00" for column, ty in columns)
    return bytes([kind]) + sized(name) + frame(b"\x00" + varint(len(columns)) + b"\x00" + heads)


HELLO = b"\x00" + sized(b"test") + b"\x01\x01" + varint(54_460) + sized(b"") + sized(b"default") + sized(b"")
QUERY = b"\x01\x00\x00\x00\x00\x02\x01" + sized(b"SELECT 1") + b"\x00"
# name: what comes first, what is repeated, how often
PACKETS = {
    "the status of long names": (b"\x05" + varint(10_000), lambda: sized(b"system") + sized(b"x" * 65_536), 10_000),
    "scalars of long names": (QUERY, lambda: packet(7, b"x" * 65_536), 10_000),
    "columns of long names": (QUERY, lambda: packet(2, b"t", *[(b"n" * 65_000, b"Int8")] * 200), 200),
    "columns of long types": (QUERY, lambda: packet(2, b"t", *[(b"n", tuple_of(12_000))] * 5), 2000),
}


@pytest.mark.parametrize("name", PACKETS)
def test_names_in_packets_count_as_memory(shared, name):
    first, make, times = PACKETS[name]
    piece = make()
    with socket.create_connection(("127.0.0.1", shared.port("clickhouse-native")), timeout=120) as peer:
        peer.sendall(HELLO)
        assert peer.recv(4096)[0] == 0
        peer.sendall(b"\x00" + first)
        for _ in range(times):
            peer.sendall(piece)
        assert peer.recv(4096)[:5] == b"\x02" + struct.pack("<I", NO_MEMORY)
    assert shared.peak_mib() <= PEAK_MIB


def deep_type(depth):
    return b"Array(" * depth + b"Int8" + b")" * depth


def deep_parquet(depth):
    """Each group is a list of structs."""
    levels = (struct.pack("<I", 2) + b"\x02\x00") * 2
    return of_pages(page_of(levels, len(levels), 1), 0, 1, groups=[b"\x35\x04\x18\x01a\x15\x02\x00"] * depth)


def deep_arrow(depth, new):
    """A schema alone: pyarrow writes no rows that are so deep."""
    ty, out = pa.int8(), pa.BufferOutputStream()
    for _ in range(depth):
        ty = pa.list_(ty)
    new(out, pa.schema({"a": ty})).close()
    return out.getvalue().to_pybytes()


# format: data of a depth, a depth that is decoded, one that is not, and why
DEEP = {
    "Parquet": (deep_parquet, 99, 15_000, DAMAGED),
    "Arrow": (lambda depth: deep_arrow(depth, pa.ipc.new_file), 55, 500, DAMAGED),
    "ArrowStream": (lambda depth: deep_arrow(depth, pa.ipc.new_stream), 55, 500, DAMAGED),
    "Native": (lambda depth: native(1, (deep_type(depth), bytes(8))), 64, 9000, TOO_DEEP),
}


@pytest.mark.parametrize("form", DEEP)
def test_a_deep_schema_overflows_no_stack(shared, form):
    make, most, beyond, end = DEEP[form]
    shared.query("CREATE OR REPLACE TABLE t (a String) ENGINE = Null")
    assert ending(shared, f"INSERT INTO t FORMAT {form}", zstd(make(beyond))) == end
    # Its type may be too deep for what follows.
    assert ending(shared, f"INSERT INTO t FORMAT {form}", zstd(make(most))) != DAMAGED
    assert ending(shared, "", zstd(f"SELECT * FROM format({form}, unhex('{make(most).hex()}'))".encode())) != DAMAGED
    assert shared.query("SELECT 1") == "1\n"


def test_a_deep_type_in_a_packet_overflows_no_stack(shared):
    with socket.create_connection(("127.0.0.1", shared.port("clickhouse-native")), timeout=120) as peer:
        peer.sendall(HELLO)
        assert peer.recv(4096)[0] == 0
        peer.sendall(b"\x00" + QUERY + packet(2, b"t", (b"a", deep_type(9000))))
        assert peer.recv(4096)[:5] == b"\x02" + struct.pack("<I", TOO_DEEP)


def field(number, data=b""):
    return varint(number << 3 | 2) + sized(data)


def request(records, resource=b"", scopes=1):
    return field(1, field(1, resource) + field(2, records) * scopes)


def wide(length, number=1):
    return field(number, field(1, b"k") + field(2, field(1, b"x" * length)))


def gauge(points, description=b""):
    return request(field(2, field(1, b"m") + field(2, description) + field(5, points)))


def span(rest):
    return request(field(2, field(1, b"1" * 16) + field(2, b"1" * 8) + rest))


def escaped(number, length):
    """An attribute whose text is six times as long."""
    return field(number, field(1, b"k") + field(2, field(5, field(1, field(1, b"\1" * length)))))


def maps_in_maps(depth, pairs):
    return field(6, field(1) * pairs + field(1, field(2, maps_in_maps(depth - 1, pairs)))) if depth else b""


# name: the signal, the request, whether it is refused as a whole (or else its one record)
REQUESTS = {
    "a resource as large as a block": ("logs", lambda: request(field(2) * 5000, wide(800_000)), True),
    "scopes of a large resource": ("logs", lambda: request(field(2), wide(700_000), 1_000_000), True),
    "a description as large as a block": ("metrics", lambda: gauge(field(1) * 5000, b"d" * 800_000), True),
    "refused records of a large resource": ("logs", lambda: request(field(2, b"\x09" + struct.pack("<Q", 1 << 62)) * 2000, wide(800_000)), True),
    "spans of a large scope": ("traces", lambda: request(field(1, wide(800_000, 3)) + field(2) * 2000), True),
    "a version as large as a block": ("logs", lambda: request(field(1, field(2, b"v" * 900_000)) + field(2) * 2000), True),
    "empty records": ("logs", lambda: request(field(2) * (10 * MIB)), True),
    "empty exemplars": ("metrics", lambda: gauge(field(1, field(5) * (7 * MIB))), False),
    "empty events": ("traces", lambda: span(field(11) * (7 * MIB)), False),
    "empty links": ("traces", lambda: span(field(13) * (7 * MIB)), False),
    "escapes in a resource": ("logs", lambda: request(field(2), escaped(1, 22 * MIB)), False),
    "escapes in a point": ("metrics", lambda: gauge(field(1, escaped(7, 15 * MIB))), False),
    "escapes in exemplars": ("metrics", lambda: gauge(field(1, field(5, escaped(7, MIB)) * 14)), False),
    "buckets of one byte": ("metrics", lambda: request(field(2, field(10, field(1, field(8, field(2, bytes(15 * MIB))))))), False),
    "empty quantiles": ("metrics", lambda: request(field(2, field(11, field(1, field(6) * (7 * MIB))))), False),
    "empty attributes of a resource": ("logs", lambda: request(field(2), field(1) * (11 * MIB)), False),
    "empty pairs at each depth": ("logs", lambda: request(field(2, field(5, maps_in_maps(28, 262_000)))), False),
    "empty pairs": ("logs", lambda: request(field(2, field(5, field(6, field(1) * (7 * MIB))))), False),
}


@pytest.mark.parametrize("name", REQUESTS)
def test_a_small_otlp_request_keeps_within_memory(shared, name):
    signal, make, whole = REQUESTS[name]
    with contextlib.closing(http.client.HTTPConnection(shared.address["otlp-http"], timeout=120)) as connection:
        connection.request("POST", f"/v1/{signal}", zstd(make()), {"Content-Type": "application/x-protobuf", "Content-Encoding": "zstd"})
        response = connection.getresponse()
        answer = response.read()
    assert response.status == 413 if whole else response.status == 200 and b"1 rejected" in answer, (response.status, answer)
    assert shared.peak_mib() <= PEAK_MIB


def test_requests_of_otlp_ask_for_memory_while_their_records_swell(own, tmp_path):
    server = own("--memory", f"{BUDGET_MIB}MiB", env=with_processors(tmp_path, 16)).start()
    # 15 MiB of a resource, and a record that is refused once it has become 16.
    body = zstd(request(field(2, escaped(6, 3 * MIB)), escaped(1, 5 * MIB // 2)))

    def status(_):
        with contextlib.closing(http.client.HTTPConnection(server.address["otlp-http"], timeout=120)) as connection:
            connection.request("POST", "/v1/logs", body, {"Content-Type": "application/x-protobuf", "Content-Encoding": "zstd"})
            return connection.getresponse().status

    assert status(0) == 200
    with concurrent.futures.ThreadPoolExecutor(16) as pool:
        assert set(pool.map(status, range(16))) <= {200, 429}
    assert server.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("body", [b"%s", b'{"resourceLogs":%s}', b'{"resourceLogs":[{"scopeLogs":[{"logRecords":[{"traceId":%s}]}]}]}'], ids=["all", "list", "id"])
def test_an_error_of_otlp_quotes_the_start_of_a_value(shared, body):
    with contextlib.closing(http.client.HTTPConnection(shared.address["otlp-http"], timeout=120)) as connection:
        connection.request("POST", "/v1/logs", zstd(body % (b'"' + b"\x7f" * MIB + b'"')), {"Content-Type": "application/json", "Content-Encoding": "zstd"})
        response = connection.getresponse()
        assert (response.status, len(response.read()) < 2000) == (400, True)


@pytest.mark.parametrize("encoding, level, code", [("zstd", 22, NO_MEMORY), ("xz", 9, NO_MEMORY), ("zstd", 19, TAKEN), ("xz", 6, TAKEN), ("br", 9, TAKEN)])
def test_the_encoder_of_an_answer_takes_of_the_budget(own, encoding, level, code):
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    client = server.client()
    for sql, wanted in (("SELECT hex(sipHash128(number)) FROM numbers(20000)", code), ("SELECT nope", 47)):
        # The text of an error is encoded too.
        with contextlib.suppress(QueryError):
            client.raw(sql, headers={"Accept-Encoding": encoding}, http_zlib_compression_level=level)
        assert (client.headers["content-encoding"], client.headers.get("x-clickhouse-exception-code")) == (encoding, wanted and str(wanted))
    assert server.peak_mib() < BUDGET_MIB


@pytest.mark.parametrize("rows, form", [
    ("repeat(repeat('\\n', 1000000), 15)", "PrettyCompact"), ("if(number = 0, repeat('x', 10000), '') FROM numbers(9999)", "Pretty")],
    ids=["lines", "padding"])
def test_a_pretty_table_asks_for_memory(shared, rows, form):
    settings = {"output_format_pretty_max_rows": 10_000, "output_format_pretty_max_column_pad_width": 10_000, "max_memory_usage": 100 * MIB}
    assert ending(shared, f"SELECT {rows} FORMAT {form}", b"", "identity", **settings) == NO_MEMORY
    assert shared.peak_mib() <= PEAK_MIB


def test_the_patterns_of_earlier_rows_count(shared):
    sql = r"SELECT sum(match('a', '\\pL{200}' || toString(number))) FROM numbers(100)"
    # Fewer rows at once may fit.
    assert ending(shared, sql, b"", "identity", max_memory_usage=20 * MIB) in (TAKEN, NO_MEMORY)
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("sql, end", [
    (r"SELECT match('a', materialize(repeat('\\pL', 2900)))", NO_MEMORY),
    (r"SELECT replaceRegexpAll('a', materialize(repeat('\\pL', 2900)), '')", NO_MEMORY),
    (r"SELECT match('a', materialize('(?i)' || repeat('[\\Wa]', 5000)))", NO_PATTERN),
    ("SELECT 1 AS a SETTINGS output_format_avro_string_column_pattern = '" + r"\\pL" * 50_000 + "' FORMAT Avro", NO_PATTERN)],
    ids=["long", "to replace", "in any case", "of Avro"])
def test_patterns_are_read_within_memory(shared, sql, end):
    assert ending(shared, "", zstd(sql.encode()), max_memory_usage=20 * MIB) == end
    assert shared.peak_mib() <= PEAK_MIB


def test_the_indents_of_a_formatted_query_are_asked_for(shared):
    def length(items):
        return f"SELECT length(formatQuery(repeat('SELECT * FROM (', 200) || 'SELECT ' || repeat('1,', {items}) || '1' || repeat(')', 200)))"

    # With few indents and with more than are written unasked, an item has its line.
    assert int(shared.query(length(5001))) - int(shared.query(length(1))) == 5000 * len("\n" + "    " * 201 + "1,")
    with concurrent.futures.ThreadPoolExecutor(8) as pool:
        assert set(pool.map(lambda _: ending(shared, length(120_000), b"", "identity", max_memory_usage=50 * MIB), range(8))) == {NO_MEMORY}
    assert shared.peak_mib() <= PEAK_MIB


def deep_list(items):
    return "SELECT * FROM (" * 450 + "SELECT " + "1," * items + "1" + ")" * 450


def shared_with(levels):
    return "WITH a AS (" * levels + "SELECT 1" + ") SELECT 1 UNION ALL SELECT 1" * levels


# name: the statement of a size, a size that passes, one that does not
EXPLAINED = {
    "a deep list": (deep_list, 100, 45_000),
    "a deep type": (lambda n: "CREATE TABLE t (a " + "Tuple(a," * 450 + "a," * n + "a" + ")" * 451, 1000, 120_000),
    "a long WITH of many queries": (lambda n: f"WITH '{'x' * 100_000}' AS a SELECT 1" + " UNION ALL SELECT 1" * n, 20, 8000),
    "WITH in WITH": (shared_with, 5, 40),
}


@pytest.mark.parametrize("kind", ["AST", "SYNTAX"])
@pytest.mark.parametrize("name", EXPLAINED)
def test_the_text_of_explain_is_asked_for(shared, kind, name):
    statement, few, many = EXPLAINED[name]
    for size, end in ((few, TAKEN), (many, NO_MEMORY)):
        assert ending(shared, "", zstd(f"EXPLAIN {kind} {statement(size)}".encode()), max_memory_usage=100 * MIB) == end
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("kind", ["AST", "SYNTAX"])
def test_explain_copies_no_literal_for_each_one_around_it(shared, kind):
    shared.query(f"EXPLAIN {kind} SELECT " + "[(" * 200 + "[" + "1," * 100_000 + "1]" + ",1)]" * 200)
    assert shared.peak_mib() <= PEAK_MIB


def test_the_text_of_show_create_is_asked_for(shared):
    # A view with a parameter is not bound yet, so it may be deeper than a query.
    shared.query(f"CREATE VIEW deep AS SELECT {{a:UInt8}} FROM ({deep_list(45_000)})")
    assert ending(shared, "SHOW CREATE deep", b"", "identity") == NO_MEMORY
    shared.query("DROP VIEW deep")
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("before, behind, end", [(b"", b"\r\n\r\n", BAD_ARGUMENTS), (b'Content-Disposition: form-data; name="param_a"\r\n\r\n', b"", NO_MEMORY)],
                         ids=["head", "parameter"])
def test_bytes_of_a_form_that_are_no_text(shared, before, behind, end):
    body = b"--X\r\n" + before + b"\xff" * (55 * MIB) + behind + b"\r\n--X--\r\n"
    with contextlib.closing(shared.client()) as client, pytest.raises(QueryError, match="too long|Memory limit") as refused:
        client.raw("SELECT 1", zstd(body), headers={"Content-Encoding": "zstd", "Content-Type": "multipart/form-data; boundary=X"})
    assert refused.value.code == end
    assert shared.peak_mib() <= PEAK_MIB


@pytest.mark.parametrize("before", [b"", b"GET /ping HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 1\r\n\r\n1"], ids=["first", "behind an unread body"])
def test_senders_that_pause_in_a_head(own, before):
    server = own("--memory", f"{BUDGET_MIB}MiB").start()
    head = b"GET /?" + b"a" * (0 if before else 1_000_000) + b" HTTP/1.1\r\nA: " + b"b" * 900_000
    with contextlib.ExitStack() as stack:
        wait_for = select.poll()
        for _ in range(400):
            peer = stack.enter_context(socket.create_connection(("127.0.0.1", server.port("clickhouse-http"))))
            if before:
                peer.sendall(before)
                answer = http.client.HTTPResponse(peer)
                answer.begin()
                assert answer.read() == b"Ok.\n"
            wait_for.register(peer, select.POLLIN)
            with contextlib.suppress(ConnectionError):
                peer.sendall(head)
        assert wait_for.poll(20_000), "none is refused"
        assert server.query("SELECT 1") == "1\n"
    assert server.peak_mib() <= PEAK_MIB
