"""While a mutation looks for its rows, the parts of those that come later are merged: else writes would be refused in the end."""
import concurrent.futures

import pytest

from lib.wait import until

ROWS = 900
# What each leaves of the sum of three INSERTs.
STATEMENTS = {"UPDATE v = v + 1 WHERE late = 0 AND": 6 * ROWS, "DELETE WHERE late = 0 AND k % 3 = 0 AND": 2 * ROWS}


@pytest.mark.parametrize("engine", ["MergeTree", "SummingMergeTree(v)"])
@pytest.mark.parametrize("change", STATEMENTS, ids=lambda change: change.split()[0])
def test_later_parts_are_merged_and_no_row_is_lost(own, engine, change):
    node = own("--memtable", "1KiB").start()
    slow = f"ALTER TABLE t {change} 0 IN (SELECT sleep(2)) SETTINGS mutations_sync = 2"

    def merges():
        return int(node.query("SELECT count() FROM system.part_log WHERE table = 't' AND event_type = 'MergeParts'"))

    def insert(late, first=0):
        node.query(f"INSERT INTO t SELECT number, {late}, 1 FROM numbers({first}, {ROWS})")

    def merged_meanwhile():
        """On a busy machine the statement may end first: then all is tried anew."""
        node.query(f"CREATE OR REPLACE TABLE t (k UInt32, late UInt8, v UInt64) ENGINE = {engine} ORDER BY (late, k)")
        for first in range(0, 3 * ROWS, ROWS):
            insert(0, first)
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            running = pool.submit(node.client().query, slow, query_id="slow")
            # The subquery begins to read once the statement has its rows.
            began = "SELECT count() FROM system.processes WHERE query_id = 'slow' AND read_rows > 0"
            until(lambda: running.done() or node.query(began) == "1\n", what="the mutation")
            before, inserts, seen = merges(), 0, False
            while not running.done():
                insert(1)
                inserts += 1
                seen |= merges() > before and node.query("SELECT sum(v) FROM t WHERE late = 0") == f"{3 * ROWS}\n"
            running.result()
        assert node.query("SELECT sumIf(v, late = 0), sumIf(v, late = 1) FROM t") == f"{STATEMENTS[change]}\t{ROWS * inserts}\n"
        return seen

    until(merged_meanwhile, 60, "a merge beside the mutation")


@pytest.mark.parametrize("keys", [100_000, 140_000])
def test_an_update_does_not_wait_for_the_memory_that_its_scan_holds(own, keys):
    """Its new rows are written while the scan waits, and beside the two of them a dictionary leaves no room. Two of its INSERTs fill the memtables:
    the next waits for their flush. Beside the larger one two scans are mostly too many, and it begins anew with one that reads nothing ahead."""
    node = own("--memory", "512MiB").start()
    node.query("CREATE TABLE t (id UInt64, name String, body String) ORDER BY id")
    for first in range(0, 120_000, 15_000):
        node.query(f"INSERT INTO t SELECT number, 'old', repeat(hex(cityHash64(number)), if(number % 500 = 0, 40000, 200)) FROM numbers({first}, 15000)")
    node.query(f"CREATE TABLE source ORDER BY k AS SELECT number AS k, repeat(hex(cityHash64(number)), 60) AS v FROM numbers({keys})")
    node.query("CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'source')) LAYOUT(HASHED()) LIFETIME(0)")
    node.query("SYSTEM RELOAD DICTIONARY d")
    node.query("ALTER TABLE t UPDATE name = 'new' WHERE id % 3 = 0 SETTINGS max_threads = 2")
    assert node.query("SELECT count(), countIf(name = 'new') FROM t") == "120000\t40000\n"
