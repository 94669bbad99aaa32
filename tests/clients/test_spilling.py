"""Sorts and aggregations of more rows than their memory holds, on one thread and on many: the answers are chDB's, which has no limit."""
import contextlib
import functools
import socket

import pytest

from lib.holds import with_processors
from lib.server import QueryError, Server

MIB = 1 << 20
NO_DISK = {"max_temporary_data_on_disk_size_for_query": 1}
TABLES = [
    "CREATE DATABASE spilling ENGINE = Atomic",
    "CREATE TABLE spilling.t ENGINE = MergeTree PARTITION BY n % 8 ORDER BY n AS SELECT number AS n, intHash32(n) AS r FROM numbers(1500000)",
    # The 3,000 rows with the least `k` have 40 KB each.
    """CREATE TABLE spilling.skewed ENGINE = ReplacingMergeTree PARTITION BY n % 4 ORDER BY n AS
       SELECT number AS n, cityHash64(n) % 100000 AS k, repeat(toString(n + 1000000), if(k < 1500, 5700, 1)) AS v FROM numbers(200000) SETTINGS max_block_size = 8000""",
    # No merge folds the rows of a key, which are in several partitions.
    """CREATE TABLE spilling.versions ENGINE = ReplacingMergeTree(r) PARTITION BY n % 3 ORDER BY k AS
       SELECT n, r, toString(n % 100000) AS k, repeat(toString(n), 100) AS v FROM spilling.t WHERE n < 220000""",
]
KEYS = [
    "toInt8(r)", "toInt64(intHash64(n))", "toFloat32(toInt8(r) / (n % 5))", "nullIf(r % 9, 3)", "toDecimal128(toInt16(r), 2)", "toInt256(toInt8(r))",
    "reinterpretAsUUID(MD5(toString(r % 99)))", r"concat(repeat('a', r % 23), repeat('\0', n % 3))", "concat('/api/v1/items/', toString(r % 5000))",
    "toLowCardinality(nullIf(toString(r % 40), '7'))", "toLowCardinality(toFixedString(toString(r % 40), 80))", "range(r % 3, n % 5)",
    "CAST(map(toString(r % 7), toString(n % 11)), 'Map(LowCardinality(String), String)')", "(r % 3, toString(r % 100))",
]


@pytest.fixture(scope="module")
def spilling(tmp_path_factory):
    folder = tmp_path_factory.mktemp("spilling")
    server = Server(folder / "data", "--memory", "2GiB", env=with_processors(folder, 16)).start()
    try:
        for sql in TABLES:
            server.query(sql)
        yield server
    finally:
        server.end()


@pytest.fixture(scope="module")
def ours(spilling):
    return spilling.query


@pytest.fixture(scope="module")
def theirs(peer):
    for sql in TABLES:
        peer.run(sql)
    yield functools.cache(lambda sql: peer.run(sql, "TSV"))
    peer.run("DROP DATABASE spilling")


def spilled(ours, sql, **settings):
    """The answer to a query that cannot do without the disk."""
    with pytest.raises(QueryError, match="temporary files"):
        ours(sql, **settings | NO_DISK)
    return ours(sql, **settings)


@pytest.mark.parametrize("key", KEYS)
def test_keys_have_one_order_in_memory_and_in_merges(ours, theirs, key):
    """Batches of 1,000 rows make more runs than are merged at once."""
    for direction, threads in (("ASC", 1), ("DESC NULLS FIRST", 3)):
        sql = f"SELECT {key} AS k, n FROM spilling.t WHERE n < 120000 ORDER BY k {direction}, r, n"
        answers = [ours(sql, max_threads=threads, **NO_DISK), spilled(ours, sql, max_threads=threads, max_block_size=1000, max_bytes_before_external_sort=1)]
        assert [answer == theirs(sql) for answer in answers] == [True, True], sql


@pytest.mark.parametrize("mib", [8, 1024])
def test_equal_rows_keep_their_order(ours, mib):
    """Through several passes over files, and through the merge of runs in memory."""
    rows = "SELECT number % 3 AS k, number AS n FROM numbers(3000000) ORDER BY k"
    sql = f"SELECT countIf(k * 1000000 + intDiv(n, 3) = rowNumberInAllBlocks()) FROM ({rows})"
    assert ours(sql, max_threads=1, max_memory_usage=mib * MIB) == "3000000\n"


@pytest.mark.parametrize("rows", [
    "SELECT intHash32(number) AS k FROM numbers(1000000)",
    "SELECT intHash32(number) AS k, v FROM numbers(5000) AS a, (SELECT repeat(toString(number), 500000) AS v FROM numbers(1)) AS b",
])
def test_rows_that_are_narrow_or_share_their_text_need_no_disk(ours, rows):
    ours(f"{rows} ORDER BY k FORMAT Null", max_memory_usage=100 * MIB, **NO_DISK)


def test_the_copies_of_a_shared_text_take_little_of_the_disk(ours):
    """They are 250 MB."""
    sql = "SELECT number, repeat('x', 5000) FROM numbers(50000) ORDER BY intHash64(number) FORMAT Null"
    spilled(ours, sql, max_bytes_before_external_sort=100_000, max_temporary_data_on_disk_size_for_query=10 * MIB)


def test_many_small_runs_become_few_files(own, tmp_path):
    """Some 700 runs, and a budget in which all could be merged at once. A sort keeps its files while nobody reads its rows."""
    sql = "SELECT number, repeat('x', 100) FROM numbers(700000) ORDER BY number % 1000"
    with contextlib.closing(own("--memory", "64GiB").start().client()) as client:
        client.send(sql, max_block_size=1000, max_bytes_before_external_sort=1)
        assert client.connection.sock.recv(12, socket.MSG_PEEK) == b"HTTP/1.1 200"
        assert 2 <= sum(path.is_file() for path in (tmp_path / "data" / "tmp" / "spill").rglob("*")) < 300
        is_equal = list(map(int, client.receive().split()[::2])) == sorted(range(700000), key=lambda n: n % 1000)
    assert is_equal


def test_texts_that_begin_with_each_other(spilling):
    """To compare all that is left of them for each seven bytes would take time by the cube of their number."""
    began = spilling.cpu_seconds()
    lengths = spilling.query("SELECT length(s) FROM (SELECT repeat('a', 15000 - number) AS s FROM numbers(15000) ORDER BY s)", max_execution_time=100)
    # Not by the clock: the other lanes of the tests have the same processors.
    assert spilling.cpu_seconds() - began < 30
    assert lengths.split() == [str(n + 1) for n in range(15000)]


@pytest.mark.parametrize("threads, mib", [(1, 48), (1, 100), (2, 64), (8, 100), (8, 256)])
@pytest.mark.parametrize("rows", [
    "SELECT n, v FROM spilling.skewed ORDER BY k, n",
    "SELECT n, v FROM spilling.skewed ORDER BY k DESC, v",
    "SELECT n, v FROM spilling.skewed ORDER BY k, n LIMIT 5000",
])
def test_a_sort_that_brings_its_wide_rows_together(ours, theirs, rows, threads, mib):
    sql = f"SELECT n, cityHash64(v) FROM ({rows})"
    # Without a LIMIT ClickHouse may leave the sort of a subquery out.
    is_equal = spilled(ours, sql, max_threads=threads, max_memory_usage=mib * MIB) == theirs(rows.replace("n, v", "n, cityHash64(v)"))
    assert is_equal


@pytest.mark.parametrize("threads, mib", [(2, 48), (2, 64), (8, 128)])
def test_final_sorts_the_rows_that_it_cannot_keep(ours, theirs, threads, mib):
    """Under the first limit their number says so; under the others their width, while they are read."""
    sql = "SELECT count(), sum(cityHash64(*)) FROM spilling.versions FINAL"
    assert ours(sql, max_threads=threads, **NO_DISK) == theirs(sql)
    assert spilled(ours, sql, max_threads=threads, max_memory_usage=mib * MIB) == theirs(sql)


def test_rows_of_final_that_tie_stand_in_the_order_of_their_key(ours, theirs):
    """So pages of them lack no row."""
    page = "SELECT k FROM spilling.versions FINAL ORDER BY length(k){} LIMIT 10 OFFSET 50000"
    assert ours(page.format(""), max_threads=4) == theirs(page.format(", k"))


@pytest.mark.parametrize("threads, mib", [(8, 128), (8, 256), (16, 512)])
@pytest.mark.parametrize("groups", [
    "SELECT repeat(toString(n), 20) AS k, count() FROM spilling.t GROUP BY k",
    "SELECT hex(SHA256(toString(n))) AS k, n % 7 AS j, min(r), any(toString(n)) FROM spilling.t GROUP BY k, j",
])
def test_groups_are_spilled_by_many_threads(ours, theirs, groups, threads, mib):
    sql = f"SELECT count(), sum(cityHash64(*)) FROM ({groups})"
    assert spilled(ours, sql, max_threads=threads, max_memory_usage=mib * MIB) == theirs(sql)


@pytest.mark.parametrize("threads, mib", [(1, 64), (2, 100), (8, 256)])
@pytest.mark.parametrize("groups", [
    "SELECT k, v, count() FROM spilling.skewed GROUP BY k, v",
    "SELECT DISTINCT v FROM spilling.skewed",
    "SELECT k, count(), arraySort(groupArray(v)) FROM spilling.skewed GROUP BY k",
    "SELECT number % 300 AS k, quantileExact(intHash64(number) / 2) FROM numbers_mt(15000000) GROUP BY k",
])
def test_groups_with_wide_keys_or_states(ours, theirs, groups, threads, mib):
    sql = f"SELECT count(), sum(cityHash64(*)) FROM ({groups})"
    assert spilled(ours, sql, max_threads=threads, max_memory_usage=mib * MIB) == theirs(sql)


ALL_GROUPS = {"max_bytes_before_external_group_by": 1, "group_by_two_level_threshold": 1, "max_block_size": 3000}


@pytest.mark.parametrize("key", [*KEYS, "r % 50, toString(n % 9)"])
def test_a_key_that_was_spilled_many_times_has_one_group(ours, theirs, key):
    groups = f"SELECT count(), sum(n), uniqExact(r % 70), toString(sumMap([n % 3], [r])) FROM spilling.t WHERE n < 120000 GROUP BY {key}"
    sql = f"SELECT count(), sum(cityHash64(*)) FROM ({groups})"
    for threads in (1, 3):
        assert spilled(ours, sql, max_threads=threads, **ALL_GROUPS) == theirs(sql)


def test_spilled_states_keep_the_order_of_their_rows(ours):
    sql = "SELECT countIf(a = range(k, 200000, 40)) FROM (SELECT number % 40 AS k, groupArray(number) AS a FROM numbers(200000) GROUP BY k)"
    assert spilled(ours, sql, max_threads=1, **ALL_GROUPS) == "40\n"


def test_groups_of_a_thread_that_failed_are_no_answer(ours):
    with pytest.raises(QueryError) as error:
        ours("SELECT r % 1000 AS k, sum(throwIf(n = 1499999)) FROM spilling.t GROUP BY k LIMIT 1", max_threads=8)
    assert error.value.code == 395
