"""Answers that end before their last row (at a deadline that is no error, with an error inside of their format), or are long in coming."""
import gzip
import http.client
import json
from xml.etree import ElementTree

import clickhouse_driver
import pytest

from lib.server import QueryError

BREAKS = "SETTINGS max_execution_time = 0.5, timeout_overflow_mode = 'break'"
FAILS = "SELECT number AS n FROM numbers(10) WHERE NOT throwIf(number = 7, 'a \"<&')"
# Its first rows have gone out when it fails.
FAILS_LATE = "SELECT number AS n, throwIf(number = 7, 'a \"<&') AS t FROM numbers(10) SETTINGS max_block_size = 1"
IN_FORMAT = {"http_write_exception_in_output_format": 1}


@pytest.fixture(params=["streamed", "held back", "native"])
def first_column(request, server):
    """The first column of all rows, and of the totals."""
    if request.param == "native":
        with clickhouse_driver.Client("127.0.0.1", port=server.port("clickhouse-native")) as client:
            yield lambda sql: [row[0] for row in client.execute(sql)]
    else:
        waits = int(request.param == "held back")
        yield lambda sql: [int(line.split("\t")[0]) for line in server.query(sql, wait_end_of_query=waits).splitlines() if line]


def test_rows_flow_until_the_deadline(first_column):
    numbers = first_column(f"SELECT number FROM system.numbers WHERE NOT sleep(0.01) {BREAKS}, max_block_size = 5000")
    assert numbers == list(range(len(numbers)))


def test_groups_and_totals_of_some_rows_are_not_told(first_column):
    assert first_column(f"SELECT count() FROM system.numbers WHERE number % 7 = 1 {BREAKS}") == []
    assert first_column(f"SELECT count() FROM system.numbers GROUP BY number % 2 WITH TOTALS {BREAKS}, extremes = 1") == []


def test_an_insert_that_is_cut_short_is_not_acknowledged(db):
    db.query("CREATE TABLE t (n UInt64) ORDER BY n")
    with pytest.raises(QueryError, match="Code: 159"):
        db.query(f"INSERT INTO t SELECT count() FROM system.numbers WHERE number % 7 = 1 {BREAKS}")


def test_what_a_search_has_found_goes_out_while_it_runs(server):
    with clickhouse_driver.Client("127.0.0.1", port=server.port("clickhouse-native")) as client:
        rows = client.execute_iter("SELECT number FROM system.numbers WHERE intDiv(number, 3) * 2 = 0 SETTINGS max_execution_time = 60")
        assert [next(rows) for _ in range(3)] == [(0,), (1,), (2,)]


def lines(text):
    return [json.loads(line) for line in text.splitlines()]


# The rows of a document, and its error.
READ = {
    "JSON": lambda text: (json.loads(text)["data"], json.loads(text)["exception"]),
    "JSONCompact": lambda text: (json.loads(text)["data"], json.loads(text)["exception"]),
    "JSONEachRow": lambda text: (lines(text)[:-1], lines(text)[-1]["exception"]),
    "JSONCompactEachRow": lambda text: (lines(text)[:-1], lines(text)[-1][0]),
    "JSONEachRowWithProgress": lambda text: (lines(text)[1:-1], lines(text)[-1]["exception"]),
    "JSONObjectEachRow": lambda text: (list(json.loads(text).values())[:-1], json.loads(text)["exception"]),
    "XML": lambda text: (list(ElementTree.fromstring(text.encode()).iter("row")), ElementTree.fromstring(text.encode()).findtext("exception")),
}


@pytest.mark.parametrize("fmt", READ)
def test_an_error_is_the_end_of_a_valid_document(server, fmt):
    rows, error = READ[fmt](server.query(FAILS_LATE, fmt=fmt, **IN_FORMAT))
    assert len(rows) == 7 and error.startswith("Code: 395. DB::Exception: a \"<&")
    for sql, settings, code in [
            (FAILS, {"fmt": fmt, **IN_FORMAT}, 395), (FAILS_LATE, {"fmt": fmt, "wait_end_of_query": 1, **IN_FORMAT}, 395), ("SELEC", {"fmt": fmt, **IN_FORMAT}, 62),
            (f"SELECT nothing FORMAT {fmt} SETTINGS http_write_exception_in_output_format = 1", {}, 47)]:
        client = server.client()
        with pytest.raises(QueryError) as raised:
            client.query(sql, **settings)
        rows, error = READ[fmt](raised.value.body)
        assert rows == [] and error.startswith(f"Code: {code}.") and client.headers["x-clickhouse-exception-code"] == str(code)


def test_so_it_is_of_an_array_of_rows_that_is_compressed(server):
    for fmt in ("JSONEachRow", "PrettyJSONEachRow"):
        packed = server.client().raw(FAILS_LATE, fmt=fmt, headers={"Accept-Encoding": "gzip"}, output_format_json_array_of_rows=1, **IN_FORMAT)
        *rows, last = json.loads(gzip.decompress(packed))
        assert [row["n"] for row in rows] == list(range(7)) and "395" in last["exception"]


def test_other_formats_have_no_place_for_it(server):
    with pytest.raises(QueryError, match="HTTP 400: Code: 395"):
        server.query(FAILS, fmt="CSV", **IN_FORMAT)
    with pytest.raises(http.client.IncompleteRead):
        server.query(FAILS_LATE, fmt="CSV", **IN_FORMAT)


def test_an_answer_that_is_held_back_is_not_the_querys_memory(server):
    text = server.query("SELECT repeat('x', 99 + number % 1) FROM numbers(300000)", max_memory_usage=20_000_000, max_block_size=1000, wait_end_of_query=1)
    assert len(text) == 30_000_000
    with pytest.raises(QueryError, match="HTTP 400: Code: 395"):
        server.query(FAILS_LATE, http_response_buffer_size=100_000)


SLOW = "SELECT number + sleepEachRow(0.1) AS n FROM numbers(8)"


@pytest.mark.parametrize("sql", [f"INSERT INTO t {SLOW}", f"CREATE TABLE u ENGINE = Memory AS {SLOW}", f"SELECT (SELECT sum(n) FROM ({SLOW}))"])
def test_a_client_hears_of_a_statement_that_has_not_answered_yet(server, db, sql):
    """Or its timeout would end a long one."""
    db.query("CREATE TABLE t (n UInt64) ORDER BY n")
    with clickhouse_driver.Client("127.0.0.1", port=server.port("clickhouse-native"), database=db.database, settings={"max_block_size": 1}) as client:
        read = [rows for rows, _ in client.execute_with_progress(sql)]
    assert read[0] < 8 <= read[-1] <= 9
    db.query("DROP TABLE IF EXISTS u")
    db.send(sql, max_block_size=1, send_progress_in_http_headers=1)
    told = db.connection.getresponse().headers.get_all("X-ClickHouse-Progress")
    assert int(json.loads(told[0])["read_rows"]) < 8
