"""clickhouse-connect beside its queries: sessions, external data, options of a client, errors in a stream, PEP 249, the asynchronous client."""
import asyncio
import datetime as dt

import clickhouse_connect
import pandas
import pytest
from clickhouse_connect import dbapi
from clickhouse_connect.driver.exceptions import DatabaseError, StreamFailureError
from clickhouse_connect.driver.external import ExternalData

from lib.wait import until


@pytest.fixture
def plain(server, db):
    client = clickhouse_connect.get_client(host="127.0.0.1", port=server.port("clickhouse-http"), database=db.database)
    yield client
    client.close()


def test_sessions(server, plain):
    plain.command("CREATE TEMPORARY TABLE kept (a UInt8)")
    plain.insert("kept", [[1], [2]], column_names=["a"], column_type_names=["UInt8"])
    plain.command("SET max_block_size = 123")
    assert plain.query("SELECT count(), getSetting('max_block_size') FROM kept").first_row == (2, 123)
    address = {"host": "127.0.0.1", "port": server.port("clickhouse-http")}
    other = clickhouse_connect.get_client(**address, session_id="shared", compress=False)
    again = clickhouse_connect.get_client(**address, session_id="shared")
    other.command("CREATE TEMPORARY TABLE both AS SELECT 7 AS a")
    assert again.command("SELECT a FROM both") == 7
    with pytest.raises(DatabaseError, match="UNKNOWN_TABLE"):
        plain.query("SELECT * FROM both")
    # A second query in a session that is at work is refused. (The client reads a stream to its end when it closes it.)
    # The client, both sockets and the server may hold some 60 MB of it that nobody has asked for yet.
    with other.query_row_block_stream("SELECT repeat('x', 1000000) FROM numbers(150)", settings={"max_block_size": 1}) as stream:
        next(iter(stream))
        with pytest.raises(DatabaseError, match="373"):
            again.query("SELECT 1")
    for client in (other, again):
        client.close()


def test_times_are_shown_in_the_zone_of_the_session(plain):
    sql = "SELECT toDateTime('2026-07-01 00:00:00')"
    assert plain.query(sql, settings={"session_timezone": "America/Lima"}).first_row[0].isoformat() == "2026-07-01T00:00:00-05:00"
    plain.command("SET session_timezone = 'Asia/Tokyo'")
    assert plain.query(sql).first_row[0].isoformat() == "2026-07-01T00:00:00+09:00"


def test_external_data(plain):
    data = ExternalData(file_name="films.csv", data=b"1,Alien\n2,Brazil\n", fmt="CSV", structure=["id UInt8", "name String"])
    data.add_file(file_name="marks", data=b"2\t9\n", fmt="TSV", structure="id UInt8, mark UInt8")
    asked = "SELECT name, mark FROM films LEFT JOIN marks USING id ORDER BY id"
    assert plain.query(asked, external_data=data).result_rows == [("Alien", 0), ("Brazil", 9)]
    assert plain.query(f"{asked} LIMIT {{n:UInt8}}", parameters={"n": 1}, external_data=data).result_rows == [("Alien", 0)]
    assert plain.raw_query(asked, fmt="CSV", external_data=data) == b'"Alien",0\n"Brazil",9\n'
    assert plain.query_df(asked, external_data=data)["mark"].tolist() == [0, 9]
    assert plain.command("SELECT max(mark) FROM marks", external_data=data) == 9


def test_options(server, db):
    address = {"host": "127.0.0.1", "port": server.port("clickhouse-http"), "database": db.database}
    named = clickhouse_connect.get_client(**address, client_name="reports", query_limit=5, form_encode_query_params=True, settings={"max_threads": 1}, tz_mode="aware")
    assert named.query("SELECT {s:String}, getSetting('max_threads') FROM numbers(9)", parameters={"s": "x" * 100_000}).result_rows == [("x" * 100_000, 1)] * 5
    assert named.query("SELECT toDateTime(0)").first_row == (dt.datetime(1970, 1, 1, tzinfo=dt.timezone.utc),)
    asked = named.query("SELECT 'who asks'", transport_settings={"X-Request": "1"}).query_id
    until(lambda: named.command(f"SELECT count() FROM system.query_log WHERE query_id = '{asked}' AND http_user_agent LIKE 'reports%' AND type = 'QueryFinish'") == 1, what="the query in the log")
    named.set_client_setting("max_result_rows", 3)
    named.query_limit = 0
    with pytest.raises(DatabaseError, match="396"):
        named.query("SELECT number FROM numbers(9)")
    assert named.min_version("24.8") and not named.min_version("99")
    named.close_connections()
    assert named.ping()
    named.close()
    by_dsn = clickhouse_connect.get_client(dsn=f"clickhouse://default:@127.0.0.1:{address['port']}/{db.database}?query_limit=2&compress=gzip")
    assert by_dsn.query("SELECT currentDatabase() FROM numbers(9)").result_rows == [(db.database,)] * 2
    by_dsn.close()


def test_exception_in_a_stream(plain):
    rows = 0
    with pytest.raises((DatabaseError, StreamFailureError), match="so far"):
        with plain.query_rows_stream("SELECT throwIf(number = 300000, 'so far'), repeat('x', 50) FROM numbers(1000000)", settings={"max_block_size": 1000, "max_threads": 1}) as stream:
            for _ in stream:
                rows += 1
    assert plain.command("SELECT 1") == 1


def test_database_api(server, db):
    """PEP 249, which SQLAlchemy and notebooks use."""
    with dbapi.connect(host="127.0.0.1", port=server.port("clickhouse-http"), database=db.database) as connection, connection.cursor() as cursor:
        cursor.execute("CREATE TABLE t (a UInt8, b Nullable(String)) ENGINE = MergeTree ORDER BY a")
        cursor.executemany("INSERT INTO t (a, b) VALUES (%(a)s, %(b)s)", [{"a": 1, "b": "it's"}, {"a": 2, "b": None}])
        cursor.execute("SELECT a, b FROM t WHERE a < %(n)s ORDER BY a", {"n": 9})
        assert [column[:2] for column in cursor.description] == [("a", "UInt8"), ("b", "Nullable(String)")]
        assert (cursor.rowcount, cursor.fetchone(), cursor.fetchmany(5), cursor.fetchall()) == (2, (1, "it's"), [(2, None)], [])
        cursor.execute("SELECT a, b FROM t WHERE false")
        assert [column[0] for column in cursor.description] == ["a", "b"]
        with pytest.raises(dbapi.Error):
            cursor.execute("SELECT nothing FROM t")


def test_async_client(server, db):
    async def ask():
        client = await clickhouse_connect.get_async_client(host="127.0.0.1", port=server.port("clickhouse-http"), database=db.database)
        async with client:
            await client.command("CREATE TABLE t (a UInt32, s String, at DateTime64(3)) ENGINE = MergeTree ORDER BY a")
            await client.insert("t", [[n, f"s{n}", dt.datetime(2026, 3, 1)] for n in range(1000)])
            await client.insert_df("t", pandas.DataFrame({"a": [1000], "s": ["x"], "at": [pandas.Timestamp("2026-03-02")]}))
            await client.raw_insert("t", ["a", "s"], b"1001,y\n", fmt="CSV")
            answers = await asyncio.gather(*(client.query("SELECT count() + {n:UInt8} FROM t", parameters={"n": n}) for n in range(20)))
            assert [a.first_row[0] for a in answers] == [1002 + n for n in range(20)]
            async with await client.query_row_block_stream("SELECT * FROM t", settings={"max_block_size": 100}) as stream:
                assert sum([len(block) async for block in stream]) == 1002
            async with await client.query_rows_stream("SELECT a FROM t ORDER BY a LIMIT 3") as stream:
                assert [row async for row in stream] == [(0,), (1,), (2,)]
            assert len(await client.query_df("SELECT * FROM t")) == (await client.query_arrow("SELECT * FROM t")).num_rows == len(await client.query_np("SELECT a FROM t")) == 1002
            assert (await client.raw_query("SELECT 1", fmt="JSONEachRow")).strip() == b'{"1":1}'
            assert await client.ping()
            with pytest.raises(DatabaseError, match="60"):
                await client.query("SELECT * FROM nowhere")

    asyncio.run(ask())
