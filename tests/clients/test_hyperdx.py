"""What HyperDX asks over HTTP, as its JavaScript client sends it, beside chDB."""
import json

import pytest

from lib import hyperdx
from lib.hyperdx import answer, statements


@pytest.fixture(scope="module")
def theirs():
    """chDB's answers: to what is asked of the server, and of tables."""
    return hyperdx.chdb_answers("discovery.sql", "questions.sql")


@pytest.fixture(scope="module")
def ask(server):
    """Sends one statement with HyperDX's settings and parameters."""
    for statement in statements("tables.sql"):
        server.query(statement)
    yield lambda sql, form="JSON": server.query(f"{sql} \nFORMAT {form}", params=hyperdx.PARAMETERS, **hyperdx.SETTINGS, **hyperdx.OF_HTTP)
    server.query("DROP DATABASE hdx")


def test_discovery(ask, theirs):
    for query, (columns, _) in zip(statements("discovery.sql"), theirs[0], strict=True):
        assert answer(ask(query))[0] == columns, query


def test_questions(ask, theirs):
    for query, (columns, rows) in zip(statements("questions.sql"), theirs[1], strict=True):
        ours = answer(ask(query))
        assert ours[0] == columns, query
        assert ours[1] == rows, query


def test_a_page_of_a_search_comes_by_the_line(ask):
    lines = ask("SELECT Timestamp, Body FROM hdx.otel_logs ORDER BY Timestamp LIMIT 2", "JSONCompactEachRowWithNamesAndTypes").splitlines()
    assert [json.loads(line) for line in lines] == [
        ["Timestamp", "Body"], ["DateTime64(9)", "String"], ["2026-03-01T00:00:00.000000000Z", 'Order #0 Failed to fetch: timeout {"user": {"id": "u1"}}'],
        ["2026-03-01T00:00:01.789000000Z", "Order #1 done"]]


def test_a_row_of_a_search_is_found_again_by_its_block_and_offset(own):
    """HyperDX asks for both where a table has these settings, as those of its collector do, and opens a row by them."""
    server = own("--memtable", "64KiB").start()
    server.query("""CREATE TABLE logs (t DateTime, body String) ENGINE = MergeTree PARTITION BY toDate(t) ORDER BY t
                    SETTINGS enable_block_number_column = 1, enable_block_offset_column = 1, non_replicated_deduplication_window = 10""")
    for first in (0, 0, 70_000):
        server.query(f"INSERT INTO logs SELECT 1800000000 + number % 2, toString(number) FROM numbers({first}, 70000)", insert_deduplication_token=first)
    search = "SELECT body, _block_number, _block_offset FROM logs WHERE body LIKE '%999' ORDER BY t DESC, body LIMIT 200"
    found = server.client().rows(search)
    assert len(found) == 140 and max(max(row[1:]) for row in found) < 2**53
    server.stop()
    server.start()
    for change in ("ALTER TABLE logs ADD COLUMN n UInt8", "ALTER TABLE logs UPDATE n = 1 WHERE 1", "DELETE FROM logs WHERE body = '1'", "OPTIMIZE TABLE logs FINAL"):
        server.query(change)
        assert server.client().rows(search) == found, change
    body, number, offset = found[0]
    assert server.query(f"SELECT body FROM logs WHERE _block_number = {number} AND _block_offset = {offset}") == f"{body}\n"
    server.query("CREATE TABLE copy AS logs")
    server.query("ALTER TABLE copy ATTACH PARTITION ALL FROM logs")
    server.query("ALTER TABLE logs ATTACH PARTITION ALL FROM copy")
    assert server.query("SELECT count(), uniqExact(_block_number, _block_offset) FROM logs") == "279998\t279998\n"
