"""clickhouse-driver: the native protocol at revision 54468 down to ours, plain, LZ4 and ZSTD."""
import contextlib
import datetime as dt
import decimal
import ipaddress
import math
import socket
import threading
import time
import uuid

import pytest
from clickhouse_driver import Client, errors
from clickhouse_driver.block import RowOrientedBlock
from clickhouse_driver.protocol import ServerPacketTypes

from lib.wait import ENDLESS, running, until

UTC = dt.timezone.utc


@pytest.fixture(params=[False, "lz4", "zstd"], ids=["plain", "lz4", "zstd"])
def client(request, server, db):
    client = Client("127.0.0.1", server.port("clickhouse-native"), database=db.database, compression=request.param)
    yield client
    client.disconnect()


# The driver itself sends a fraction before 1970 as one after it (`int()` of the seconds rounds towards zero), so none is here.
TYPES = [
    ("UInt8", [0, 255]), ("UInt16", [65535]), ("UInt32", [2**32 - 1]), ("UInt64", [2**64 - 1]), ("Int8", [-128]), ("Int16", [-(2**15)]),
    ("Int32", [-(2**31)]), ("Int64", [-(2**63)]), ("Float32", [0.5, -1.25]), ("Float64", [1e300, -0.1]), ("Bool", [True, False]),
    ("String", ["", "Größe\t✓", "x" * 70000]), ("FixedString(3)", ["abc"]), ("Date", [dt.date(2026, 3, 1)]), ("Date32", [dt.date(1930, 1, 2)]),
    ("DateTime", [dt.datetime(2026, 3, 1, 12, 34, 56)]), ("DateTime('Europe/Berlin')", [dt.datetime(2026, 7, 1, 12, 0)]),
    ("DateTime64(3)", [dt.datetime(2026, 3, 1, 12, 34, 56, 789000)]), ("DateTime64(6)", [dt.datetime(2026, 3, 1, 1, 2, 3, 500001), dt.datetime(1969, 12, 31, 23, 59, 59)]),
    ("UUID", [uuid.UUID("61f0c404-5cb3-11e7-907b-a6006ad3dba0")]), ("Enum8('b' = -2, 'a' = 1)", ["a", "b"]), ("Enum16('x' = 1000)", ["x"]),
    ("IPv4", [ipaddress.ip_address("10.1.2.3")]), ("IPv6", [ipaddress.ip_address("2001:db8::1")]), ("Decimal(9, 2)", [decimal.Decimal("-123.45")]),
    ("Decimal(18, 4)", [decimal.Decimal("99999999999999.9999")]), ("Decimal(38, 10)", [decimal.Decimal("-1234567890123456789.0000000001")]),
    ("LowCardinality(String)", ["a", "b", "a", ""]), ("LowCardinality(Nullable(String))", ["a", None, ""]), ("Nullable(Int32)", [None, -7]),
    ("Nullable(String)", [None, "", "x"]), ("Array(UInt8)", [[], [1, 255]]), ("Array(Array(Nullable(Int16)))", [[[1, None], []]]),
    ("Array(LowCardinality(String))", [["a", "b", "a"], []]), ("Tuple(UInt8, String)", [(7, "q")]), ("Array(Tuple(String, Float64))", [[("a", 1.5)]]),
    ("Map(String, UInt64)", [{"a": 1, "b": 2}, {}]), ("Map(LowCardinality(String), String)", [{"k": "v", "l": ""}, {}]),
    ("Array(Map(LowCardinality(String), String))", [[{"k": "v"}, {}], []]), ("Tuple(a Int32, b Array(String))", [(1, ["x"])]),
    ("LowCardinality(FixedString(2))", ["ab", "cd"]), ("LowCardinality(Nullable(FixedString(2)))", ["ab", None]), ("Array(LowCardinality(Nullable(String)))", [["a", None], []]),
    ("DateTime64(0)", [dt.datetime(2026, 3, 1, 12, 34, 56)]), ("DateTime64(9, 'Asia/Tokyo')", [dt.datetime(2026, 3, 1, 12, 34, 56, 789012)]),
    ("Nullable(FixedString(2))", [None, "ab"]), ("Nullable(Enum8('a' = 1))", [None, "a"]), ("Nullable(IPv4)", [None, ipaddress.ip_address("10.1.2.3")]),
    ("Nullable(Bool)", [None, True]), ("Nullable(Date)", [None, dt.date(2026, 3, 1)]), ("Map(String, Array(Nullable(Int8)))", [{"a": [1, None]}, {}]),
    ("Tuple(Array(UInt8), Map(String, String), Nullable(Float64))", [([1, 2], {"k": "v"}, None)]), ("Array(Array(Array(String)))", [[[["a"], []], []]]),
    ("Nullable(DateTime64(9))", [None]), ("Nullable(UUID)", [None, uuid.UUID(int=5)]), ("Nullable(Decimal(9, 2))", [None, decimal.Decimal("1.50")]),
]


@pytest.mark.parametrize("kind,rows", TYPES, ids=[t for t, _ in TYPES])
def test_types_there_and_back(client, kind, rows):
    client.execute(f"CREATE TABLE t (n UInt32, v {kind}) ENGINE = MergeTree ORDER BY n")
    assert client.execute("INSERT INTO t (n, v) VALUES", list(enumerate(rows))) == len(rows)
    back, columns = client.execute("SELECT n, v FROM t ORDER BY n", with_column_types=True)
    assert columns == [("n", "UInt32"), ("v", kind)]
    for (n, value), wanted in zip(back, rows, strict=True):
        if isinstance(value, dt.datetime) and value.tzinfo:
            value = value.replace(tzinfo=None)
        assert value == wanted, n


def test_nested(client):
    client.execute("CREATE TABLE t (id UInt8, Events Nested(Name LowCardinality(String), At DateTime64(9), Attributes Map(LowCardinality(String), String))) ENGINE = MergeTree ORDER BY id")
    names = [name for name, *_ in client.execute("DESCRIBE TABLE t")]
    assert names == ["id", "Events.Name", "Events.At", "Events.Attributes"]
    client.execute("INSERT INTO t (id, Events.Name, Events.At, Events.Attributes) VALUES", [(1, ["a", "b"], [dt.datetime(2026, 1, 1)] * 2, [{"k": "v"}, {}]), (2, [], [], [])])
    assert client.execute("SELECT id, Events.Name, Events.Attributes FROM t ORDER BY id") == [(1, ["a", "b"], [{"k": "v"}, {}]), (2, [], [])]


def test_ten_thousand_rows_in_blocks(client):
    client.execute("CREATE TABLE t (id UInt32, s String, m Map(LowCardinality(String), String)) ENGINE = MergeTree ORDER BY id")
    rows = [(i, f"row {i}", {"k": str(i % 7)}) for i in range(10_000)]
    client.execute("INSERT INTO t VALUES", rows, settings={"insert_block_size": 1000})
    assert client.execute("SELECT count(), sum(id), uniqExact(m['k']) FROM t") == [(10_000, 49_995_000, 7)]
    assert sorted(client.execute_iter("SELECT id, s, m FROM t", settings={"max_block_size": 777})) == rows


def test_few_rows_come_as_one_block(client):
    """ch-go takes no second block where it was given no function for it, and rows with a key are spread over groups."""
    client.execute("CREATE TABLE t (id UInt8) ENGINE = MergeTree ORDER BY id")
    client.execute("INSERT INTO t VALUES", [(n,) for n in range(1, 41)])
    # What is there goes out with each report of progress.
    assert sorted(client.execute("SELECT * FROM t", settings={"interactive_delay": 60_000_000})) == [(n,) for n in range(1, 41)]
    assert client.last_query.profile_info.blocks == 1
    client.execute("SELECT number FROM numbers(100)", settings={"max_block_size": 10})
    assert client.last_query.profile_info.blocks == 10


def test_table_function_null_takes_rows(client):
    assert client.execute("INSERT INTO FUNCTION null('x UInt64, s String') VALUES", [(1, "a"), (2, "b")]) == 2
    client.execute("INSERT INTO FUNCTION null('x UInt64') SELECT number FROM numbers(10)")
    with pytest.raises(errors.ServerException) as caught:
        client.execute("INSERT INTO FUNCTION null('x UInt8') SELECT 'a'")
    assert caught.value.code == 6


def test_columnar_and_parameters(client):
    client.execute("CREATE TABLE t (a UInt8, b String) ENGINE = MergeTree ORDER BY a")
    client.execute("INSERT INTO t VALUES", [[1, 2, 3], ["x", "y", "z"]], columnar=True)
    assert client.execute("SELECT b FROM t WHERE a > %(low)s ORDER BY a", {"low": 1}) == [("y",), ("z",)]


def test_server_side_parameters(server, db):
    side = Client("127.0.0.1", server.port("clickhouse-native"), settings={"server_side_params": True})
    assert side.execute("SELECT {x:UInt8} + 1 AS y, {s:String} AS s", {"x": 4, "s": "it's\t\\"}) == [(5, "it's\t\\")]
    side.disconnect()


def test_progress_and_profile(client):
    progress = client.execute_with_progress("SELECT sum(number) FROM numbers(3000000)")
    assert progress.get_result() == [(4499998500000,)]
    assert client.last_query.progress.rows >= 3_000_000
    client.execute("SELECT number FROM numbers(100) LIMIT 7")
    assert client.last_query.profile_info.rows == 7


def test_floats_that_are_no_numbers(client):
    (row,) = client.execute("SELECT nan, inf, -inf, toFloat32(0.1)")
    assert math.isnan(row[0]) and row[1:3] == (math.inf, -math.inf) and abs(row[3] - 0.1) < 1e-7


def test_error_codes_and_the_connection_lives_on(client):
    for sql, code in (("SELECT * FROM nowhere", 60), ("SELECT nothing", 47), ("SELECT f_(1)", 46), ("SELEC", 62), ("SELECT toUInt8('x')", 6)):
        with pytest.raises(errors.ServerException) as raised:
            client.execute(sql)
        assert raised.value.code == code, raised.value
    assert client.execute("SELECT 1") == [(1,)]


def test_an_error_in_the_middle_of_a_stream(client):
    with pytest.raises(errors.ServerException) as raised:
        client.execute("SELECT throwIf(number = 500000) FROM numbers(1000000)")
    assert raised.value.code == 395
    assert client.execute("SELECT 2") == [(2,)]


def test_a_refused_insert_leaves_the_connection_usable(client):
    client.execute("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a")
    with pytest.raises(errors.Error):
        client.execute("INSERT INTO t (nope) VALUES", [(1,)])
    assert client.execute("SELECT count() FROM t") == [(0,)]


@pytest.mark.parametrize("cancels", [False, True])
def test_an_exception_is_the_last_answer_of_an_insert(client, cancels):
    client.execute("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a")
    connection = client.connection
    connection.send_query("INSERT INTO t VALUES")
    connection.send_external_tables(None)
    client.receive_sample_block()
    connection.send_data(RowOrientedBlock([("other", "UInt8")], [(1,)]))
    assert connection.receive_packet().type == ServerPacketTypes.EXCEPTION
    if cancels:
        connection.send_cancel()
    # Not by `execute`, which would connect again where its Ping fails.
    assert client.process_ordinary_query("SELECT 7") == [(7,)]


def send_blocks(client, blocks, table=""):
    """Each of one row, with UInt8 columns of these names; and their end."""
    for names, row in blocks:
        client.connection.send_data(RowOrientedBlock([(name, "UInt8") for name in names], [row]), table_name=table)
    client.connection.send_data(RowOrientedBlock())


@pytest.mark.parametrize("source", ["VALUES", "SELECT * FROM input('a UInt8, b UInt8') FORMAT Native"])
def test_blocks_of_an_insert_go_by_names(client, source):
    client.execute("CREATE TABLE t (a UInt8, b UInt8) ENGINE = MergeTree ORDER BY a")
    client.connection.send_query(f"INSERT INTO t {source}")
    client.connection.send_external_tables(None)
    client.receive_sample_block()
    send_blocks(client, [("a", [1]), ("ba", [3, 2]), ("ab", [4, 5])])
    client.receive_end_of_query()
    assert client.execute("SELECT * FROM t ORDER BY a") == [(1, 0), (2, 3), (4, 5)]


@pytest.mark.parametrize("blocks, code", [([("aa", [1, 2])], 44), ([("a", [1]), ("ab", [2, 3])], 10)])
def test_no_column_of_an_external_table_gets_lost(client, blocks, code):
    client.execute("SELECT 1")
    client.connection.send_query("SELECT * FROM e")
    send_blocks(client, blocks, "e")
    assert client.connection.receive_packet().exception.code == code


def test_an_external_table_hides_a_stored_one_from_all_statements(client):
    client.execute("CREATE TABLE t ENGINE = MergeTree ORDER BY a AS SELECT 1 AS a")
    external = [{"name": "t", "structure": [("b", "String")], "data": [{"b": "x"}]}]
    assert [row[:2] for row in client.execute("DESCRIBE t", external_tables=external)] == [("b", "String")]
    for sql in ("TRUNCATE TABLE t", "DROP TABLE t", "DELETE FROM t WHERE 1", "INSERT INTO t SELECT 2"):
        with pytest.raises(errors.ServerException, match="external table t"):
            client.execute(sql, external_tables=external)
    assert client.execute("SELECT * FROM t") == [(1,)]


@pytest.mark.parametrize("end", [";", " ;\n", " -- why", " /* why */;"])
def test_blocks_follow_values_that_have_no_rows(client, end):
    client.execute("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a")
    assert client.execute(f"INSERT INTO t VALUES{end}", [(1,), (2,)]) == 2
    assert client.execute("SELECT sum(a) FROM t") == [(3,)]


@pytest.mark.parametrize("end, rows", [("TSV\n\n", [("",)]), ("LineAsString\n \n", [(" ",)]), ("JSONEachRow\n\n ", [])])
def test_blanks_in_the_text_are_data(client, end, rows):
    """The rows are chDB's. The server waited for blocks, and the client for the end."""
    client.execute("CREATE TABLE t (s String) ENGINE = Memory")
    client.execute(f"INSERT INTO t FORMAT {end}")
    assert client.execute("SELECT s FROM t") == rows


@pytest.mark.parametrize("end", ["TSV \n", "Native\n\n  ", "Values\n\n  "])
def test_blocks_follow_blanks_that_are_no_data(client, end):
    client.execute("CREATE TABLE t (s String) ENGINE = Memory")
    assert client.execute(f"INSERT INTO t FORMAT {end}", [("a",)]) == 1


def test_unknown_settings_are_named(client):
    with pytest.raises(errors.ServerException) as raised:
        client.execute("SELECT 1 SETTINGS no_such_setting = 1")
    assert raised.value.code == 115 and "no_such_setting" in str(raised.value)


def test_cancel(server, client):
    query_id = str(uuid.uuid4())
    failed = []

    def run():
        try:
            client.execute(ENDLESS, query_id=query_id)
        except Exception as error:
            failed.append(error)

    thread = threading.Thread(target=run)
    thread.start()
    until(lambda: running(server, query_id), what="the query in system.processes")
    server.query(f"KILL QUERY WHERE query_id = '{query_id}'")
    thread.join(30)
    assert not thread.is_alive() and getattr(failed[0], "code", None) == 394, failed
    until(lambda: running(server, query_id) == 0, what="the end of a killed query")


@pytest.mark.parametrize("sql", [ENDLESS, f"WITH ({ENDLESS}) AS n SELECT n"], ids=["while it runs", "while it is planned"])
def test_a_cancel_packet_ends_the_query(server, db, sql):
    client = Client("127.0.0.1", server.port("clickhouse-native"))
    query_id = str(uuid.uuid4())
    progress = client.execute_with_progress(sql, query_id=query_id)
    until(lambda: running(server, query_id), what="the query in system.processes")
    client.cancel(with_column_types=False)
    until(lambda: running(server, query_id) == 0, 15, "the end of a cancelled query")
    del progress
    client.disconnect()


def test_a_client_that_reads_slowly_can_cancel(server):
    client, query_id = Client("127.0.0.1", server.port("clickhouse-native")), str(uuid.uuid4())
    client.execute_with_progress("SELECT repeat(toString(number), 20) FROM system.numbers", query_id=query_id)
    connection = client.connection
    connection.socket.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 1 << 18)
    until(lambda: running(server, query_id), what="the query in system.processes")
    # Until the server is ahead of the client, which is what slow means.
    began = time.monotonic()
    until(lambda: connection.socket.recv(1 << 16) and time.monotonic() > began + 1)
    connection.send_cancel()
    connection.socket.settimeout(0.1)

    def ended():
        with contextlib.suppress(TimeoutError):
            connection.socket.recv(1 << 19)
        return running(server, query_id) == 0

    until(ended, what="the end of a cancelled query")
    client.disconnect()


def test_a_short_query_gives_its_rows_though_it_is_cancelled_at_once(server):
    """Short is a tenth of a second, which a busy machine may miss."""
    client = Client("127.0.0.1", server.port("clickhouse-native"))
    for _ in range(20):
        began = time.monotonic()
        client.execute_with_progress("SELECT toInt32(2) AS x")
        assert client.cancel(with_column_types=True) == ([(2,)], [("x", "Int32")]) or time.monotonic() - began >= 0.1
    client.disconnect()


def test_a_query_that_is_planned_ends_with_its_connection(server):
    client = Client("127.0.0.1", server.port("clickhouse-native"))
    query_id = str(uuid.uuid4())
    progress = client.execute_with_progress(f"WITH ({ENDLESS}) AS n SELECT n", query_id=query_id)
    until(lambda: running(server, query_id), what="the query in system.processes")
    client.disconnect()
    until(lambda: running(server, query_id) == 0, 15, "the end of a query that nobody waits for")
    del progress


def test_a_connection_keeps_its_state(server, db):
    client = Client("127.0.0.1", server.port("clickhouse-native"), database=db.database)
    client.execute("CREATE TEMPORARY TABLE kept (a UInt8, b String DEFAULT 'd')")
    client.execute("INSERT INTO kept (a) VALUES", [(1,), (2,)])
    client.execute("SET max_block_size = 77")
    assert client.execute("SELECT *, getSetting('max_block_size') FROM kept ORDER BY a") == [(1, "d", 77), (2, "d", 77)]
    client.execute("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a")
    # However an insert is waited for, its rows are there when it is answered.
    for wait in (0, 1):
        client.execute("INSERT INTO t VALUES", [(wait,)], settings={"async_insert": 1, "wait_for_async_insert": wait})
        client.execute(f"INSERT INTO t SETTINGS async_insert = 1, wait_for_async_insert = {wait} VALUES ({wait + 2})")
        client.execute("INSERT INTO t SETTINGS max_insert_threads = 1 VALUES", [(wait + 4,)])
    assert client.execute("SELECT groupArray(a) FROM (SELECT a FROM t ORDER BY a)") == [([0, 1, 2, 3, 4, 5],)]
    client.disconnect()
    with pytest.raises(errors.ServerException) as raised:
        client.execute("SELECT * FROM kept")
    assert raised.value.code == 60
    client.disconnect()


@pytest.mark.parametrize("options,error,words", [
    ({"password": "wrong"}, errors.ServerException, "Code: 516"), ({"user": "nobody"}, errors.ServerException, "Code: 516"),
    ({"database": "nowhere"}, errors.ServerException, "Code: 81"), ({"secure": True, "verify": False}, errors.NetworkError, "WRONG_VERSION_NUMBER"),
], ids=["password", "user", "database", "TLS"])
def test_who_is_refused_is_told_why(server, options, error, words):
    client = Client("127.0.0.1", server.port("clickhouse-native"), **options)
    with pytest.raises(error, match=words):
        client.execute("SELECT 1")
    client.disconnect()


def test_an_insert_whose_client_has_paused_is_killed(client, db):
    client.execute("CREATE TABLE paused (id UInt32) ENGINE = MergeTree ORDER BY id")

    def rows():
        yield from ((i,) for i in range(2500))
        db.query("KILL QUERY WHERE query_id = 'paused' SYNC")
        yield from ((i,) for i in range(2500))

    with pytest.raises(errors.ServerException) as told:
        client.execute("INSERT INTO paused VALUES", rows(), query_id="paused", settings={"insert_block_size": 1000})
    assert told.value.code == 394
    assert db.query("SELECT count() FROM paused", fmt="TSV") == "0\n"


def test_an_insert_whose_client_has_paused_within_a_block_is_killed(server, db):
    db.query("CREATE TABLE paused (id UInt8) ENGINE = MergeTree ORDER BY id")
    client = Client("127.0.0.1", server.port("clickhouse-native"), database=db.database)
    client.execute("SELECT 1")
    connection = client.connection
    connection.send_query("INSERT INTO paused VALUES", query_id="paused-within")
    connection.send_external_tables(None)
    client.receive_sample_block()
    # A Data packet of one column and two rows, but for the last of them.
    connection.socket.sendall(b"\x02\x00\x01\x00\x02\xff\xff\xff\xff\x00\x01\x02\x02id\x05UInt8\x00\x07")
    db.query("KILL QUERY WHERE query_id = 'paused-within' SYNC", max_execution_time=20)
    connection.socket.sendall(b"\x08")
    assert connection.receive_packet().exception.code == 394
    assert client.execute("SELECT count() FROM paused") == [(0,)]
    client.disconnect()


def test_format_null_sends_no_rows(client):
    assert client.execute("SELECT number FROM numbers(100000) FORMAT Null", with_column_types=True) == ([], [("number", "UInt64")])
    assert client.last_query.progress.rows == 100000
    assert client.execute("SELECT 1 FORMAT JSON") == [(1,)]


def test_the_process_list_tells_who_asks(server):
    client = Client("127.0.0.1", server.port("clickhouse-native"), settings={"quota_key": "mine"})
    told = "SELECT client_hostname, client_version_major > 0, client_revision >= 54460, quota_key, http_method FROM system.processes WHERE query_id = queryID()"
    assert client.execute(told) == [(socket.gethostname(), 1, 1, "mine", "UNKNOWN")]
    client.disconnect()


def test_a_block_of_70_mb(client):
    """With compression it is one frame."""
    client.execute("CREATE TABLE wide (s String EPHEMERAL, n UInt64 DEFAULT length(s), last String DEFAULT substring(s, -2)) ENGINE = Memory")
    client.execute("INSERT INTO wide (s) VALUES", [["x" * 999_998 + f"{i:02}"] for i in range(70)])
    assert client.execute("SELECT sum(n), uniqExact(last) FROM wide") == [(70_000_000, 70)]


@pytest.mark.parametrize("revision", [54213, 54405])
def test_drivers_of_old_revisions_get_the_types_that_columns_have(server, db, revision):
    """Those of clickhouse-go 1.x and of clickhouse-cpp before 2.3, which know DateTime64."""
    client = Client("127.0.0.1", server.port("clickhouse-native"), database=db.database, client_revision=revision)
    client.execute("CREATE TABLE old (t DateTime64(3), d Date32, m Map(String, LowCardinality(String))) ENGINE = Memory")
    rows = [(dt.datetime(2026, 3, 1, 12, 34, 56, 789000), dt.date(1930, 1, 2), {"a": "b"})]
    client.execute("INSERT INTO old VALUES", rows)
    assert client.execute("SELECT * FROM old") == rows
    client.disconnect()


def test_the_texts_of_a_large_block_arrive_as_they_are(client):
    """The server reads them into several buffers."""
    client.execute("CREATE TABLE t (n UInt32, s String, a Array(Nullable(String)), l LowCardinality(String)) ENGINE = MergeTree ORDER BY n")
    rows = [(n, text := f"{n};" * (n % 90), [None, text], text) for n in range(40_000)]
    client.execute("INSERT INTO t VALUES", rows)
    assert client.execute("SELECT * FROM t ORDER BY n") == rows


def test_what_clickhouse_client_sends_of_its_options(server, db):
    """`-d`, `--format`, `--format_schema`; the files of INTO OUTFILE and FROM INFILE are its own business."""
    db.query("CREATE TABLE t (a UInt8, b UInt8 DEFAULT 7) ORDER BY a")
    options = {"database": db.database, "output_format": "Protobuf", "format_schema": "a:b", "input_format": "CSV"}
    with Client("127.0.0.1", port=server.port("clickhouse-native"), settings=options) as client:
        client.execute("INSERT INTO t (a) FROM INFILE 'a.csv'", [(1,)])
        client.execute("INSERT INTO t FROM INFILE 'a.csv' SELECT n, n FROM input('n UInt8') FORMAT CSV", [(2,)])
        client.execute("SET readonly = 1")
        client.settings = {"database": db.database, "output_format": "CSV"}
        assert client.execute("SELECT * FROM t ORDER BY a INTO OUTFILE 'a.bin'") == [(1, 7), (2, 2)]
    with Client("127.0.0.1", port=server.port("clickhouse-native")) as client:
        client.execute(f"SET database = '{db.database}'")
        assert client.execute("SELECT count() FROM t") == [(2,)]
        client.execute("USE system")
        assert client.execute("SELECT currentDatabase()") == [("system",)]


def test_clickhouse_client_sends_the_rows_of_input_as_blocks_beside_its_text(server, db):
    """As its source has it under `async_insert`. The driver counts its versions as clickhouse-client does."""
    db.query("CREATE TABLE t (n UInt8) ENGINE = Memory")
    with Client("127.0.0.1", server.port("clickhouse-native"), database=db.database, client_name="client") as client:
        client.execute("INSERT INTO t SELECT n + 1 FROM input('n UInt8') FORMAT CSV 1\n2\n", [(1,), (2,)])
    assert db.query("SELECT n FROM t") == "2\n3\n"
