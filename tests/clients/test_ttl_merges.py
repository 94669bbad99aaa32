"""Tables with TTLs, left to themselves: they come to hold what ClickHouse's do after a merge, and lose nothing whose time has not come."""
import random

import pytest

from lib.peer import own_database
from lib.server import QueryError
from lib.stored import held
from lib.wait import until

SOON = "SETTINGS merge_with_ttl_timeout = 1"
COLUMNS = "k UInt32, t DateTime, days UInt16, v UInt64, s String"
# Every third row is of 2090, the others of the first days of 2020.
ROWS = "SELECT number % 7, toDateTime(if(number % 3 = 0, '2090-01-01', '2020-01-01')) + number * 300 + {n}, number % 2 * 20000, number, toString(number % 5) FROM numbers(900)"
TABLES = {
    "plain": f"({COLUMNS}) ENGINE = MergeTree ORDER BY k TTL t + INTERVAL 1 MONTH",
    "conditions": f"({COLUMNS}) ENGINE = MergeTree PARTITION BY toDate(t) ORDER BY k TTL t + INTERVAL 1 DAY WHERE s = '1', t + INTERVAL 1 YEAR WHERE v < 100, t + INTERVAL 50 YEAR",
    "of_each_row": f"({COLUMNS}) ENGINE = MergeTree PARTITION BY (days, s) ORDER BY k TTL t + toIntervalDay(days)",
    "grouped": f"({COLUMNS}) ENGINE = MergeTree PARTITION BY toYYYYMM(t) ORDER BY (k, toStartOfDay(t), t) TTL t + INTERVAL 1 DAY GROUP BY k, toStartOfDay(t) SET v = sum(v), s = max(s), t + INTERVAL 1 DAY WHERE k = 3",
    "replacing": f"({COLUMNS}) ENGINE = ReplacingMergeTree ORDER BY v TTL t + INTERVAL 1 DAY WHERE toSecond(t) = 2",
}


@pytest.fixture
def node(own):
    return own("--memtable", "1KiB").start()


def flushed(server):
    until(lambda: held(server, "memtable") == 0, 60, "parts")


def comes_to(server, sql, wanted):
    until(lambda: server.query(sql) == wanted, limit=90, what=f"{wanted[:99]!r} of {sql}")


def all_were_looked_at(server):
    """Partitions that are due take turns: when a new table has had two, all others have had one."""
    flushed(server)
    server.query(f"CREATE OR REPLACE TABLE witness (t DateTime, n UInt64) ENGINE = MergeTree ORDER BY n TTL t WHERE n > 0 {SOON}")
    for _ in range(2):
        server.query("INSERT INTO witness SELECT 1, number FROM numbers(900)")
        comes_to(server, "SELECT max(n) FROM witness", "0\n")


def rewrites(server, table):
    return int(server.query(f"SELECT count() FROM system.part_log WHERE table = '{table}' AND event_type = 'MutatePart'"))


def failures(server):
    return server.metrics()['merges_failed_total{kind="ttl"}']


def test_parts_come_to_hold_what_clickhouse_has_after_its_merges(node, tmp_path_factory):
    with own_database(tmp_path_factory.mktemp("chdb"), "expiring") as peer:
        for name, table in TABLES.items():
            node.query(f"CREATE TABLE {name} {table} {SOON}")
            peer.query(f"CREATE TABLE {name} {table} SETTINGS max_bytes_to_merge_at_max_space_in_pool = 0")
            node.query(f"SYSTEM STOP TTL MERGES {name}")
            for n in range(3):
                for system in (node, peer):
                    system.query(f"INSERT INTO {name} {ROWS.format(n=n)}")
            peer.query(f"OPTIMIZE TABLE {name} FINAL")
        flushed(node)
        node.query("SYSTEM START TTL MERGES")
        for name in TABLES:
            sql = f"SELECT * FROM {name} ORDER BY ALL"
            wanted = str(peer.query(sql, "TSV"))
            assert 0 < wanted.count("\n") < 2700
            comes_to(node, sql, wanted)


def test_rows_go_when_their_time_comes_in_a_part_that_was_looked_at(node):
    node.query(f"CREATE TABLE t (t DateTime, n UInt64) ENGINE = MergeTree ORDER BY n TTL t {SOON}")
    node.query("INSERT INTO t SELECT now() + [-9, 6, 9999][number % 3 + 1], number FROM numbers(900)")
    comes_to(node, "SELECT count(), min(n % 3) FROM t", "300\t2\n")


def test_values_leave_the_disk_and_nothing_is_written_twice(node):
    node.query("CREATE TABLE t (t DateTime, k UInt8, n UInt64, s String TTL t + 1, f Float64 DEFAULT nan TTL t + 1, m Map(String, Nullable(UInt8)) TTL t + 1,"
               " u AggregateFunction(sum, UInt64) TTL t + 1, at DateTime DEFAULT now() TTL t + 1, wrapped UInt8 TTL toDateTime(t) + INTERVAL 100 YEAR"
               f") ENGINE = MergeTree ORDER BY k TTL t + 1 WHERE k = 9 {SOON}")
    node.query("INSERT INTO t SELECT if(number < 100, '2090-01-01', '2020-01-01'), number % 10, 1, 'secret', 1, map('a', 1), initializeAggregation('sumState', number), 1, 1 FROM numbers(900)")
    node.query(f"CREATE TABLE counts (t DateTime, k UInt8, n UInt64) ENGINE = MergeTree ORDER BY k TTL t + 1 GROUP BY k SET n = count() {SOON}")
    node.query("INSERT INTO counts SELECT 1, number > 0, 0 FROM numbers(900)")
    all_were_looked_at(node)
    assert rewrites(node, "t") and rewrites(node, "counts")
    node.stop()
    node.start()
    all_were_looked_at(node)
    assert rewrites(node, "t") == rewrites(node, "counts") == 0
    node.query("ALTER TABLE t MODIFY COLUMN s REMOVE TTL, MODIFY COLUMN wrapped REMOVE TTL")
    assert node.query("SELECT s, sum(wrapped) FROM t GROUP BY s ORDER BY s") == "\t720\nsecret\t100\n"
    node.query("ALTER TABLE counts RENAME COLUMN n TO rows")
    node.query("INSERT INTO counts SELECT 1, 2, 0 FROM numbers(900)")
    comes_to(node, "SELECT rows FROM counts ORDER BY k", "1\n899\n900\n")


@pytest.mark.parametrize("by", ["SYSTEM START TTL MERGES", "OPTIMIZE TABLE t FINAL", "ALTER TABLE t UPDATE s = '' WHERE k > 0 SETTINGS mutations_sync = 2"])
def test_values_leave_the_disk_in_their_former_types_too(node, by):
    size = "SELECT sum(bytes_on_disk) > 100000 FROM system.parts WHERE table = 't' AND active"
    node.query(f"CREATE TABLE t (t DateTime, k UInt32, s String TTL t + 1) ENGINE = MergeTree ORDER BY k {SOON}")
    node.query("SYSTEM STOP TTL MERGES")
    for ty in ("FixedString(1000)", "LowCardinality(String)"):
        node.query("INSERT INTO t SELECT if(number = 0, '2090-01-01', '2020-01-01'), number, randomPrintableASCII(1000) FROM numbers(900)")
        node.query(f"ALTER TABLE t MODIFY COLUMN s {ty}", allow_suspicious_fixed_string_types=1)
    flushed(node)
    assert node.query(size) == "1\n"
    if by.startswith("OPTIMIZE"):
        node.query("ALTER TABLE t MODIFY SETTING max_number_of_merges_with_ttl_in_pool = 0")
        node.query("SYSTEM START TTL MERGES")
    node.query(by)
    comes_to(node, size, "0\n")
    node.query("ALTER TABLE t MODIFY COLUMN s REMOVE TTL")
    assert node.query("SELECT length(s) AS n, count() FROM t GROUP BY n ORDER BY n") == "0\t1798\n1000\t2\n"


def test_an_earlier_ttl_keeps_its_time_in_the_former_type(node):
    node.query(f"CREATE TABLE t (t DateTime, k UInt32) ENGINE = MergeTree ORDER BY k TTL t + INTERVAL 50 YEAR {SOON}")
    node.query("INSERT INTO t SELECT '2020-01-01', number FROM numbers(900)")
    node.query("ALTER TABLE t MODIFY TTL t + 1", materialize_ttl_after_modify=0)
    node.query("ALTER TABLE t MODIFY COLUMN t DateTime64(3)")
    all_were_looked_at(node)
    assert node.query("SELECT count() FROM t") == "900\n"


def test_what_must_stay_stays(node):
    spared = {
        "stopped": ("TTL t + 1", "", "SYSTEM STOP TTL MERGES stopped"),
        "all_stopped": ("TTL t + 1", "", "SYSTEM STOP MERGES all_stopped"),
        "forbidden": ("TTL t + 1", ", max_number_of_merges_with_ttl_in_pool = 0", ""),
        "only_parts": ("TTL t + 1", ", ttl_only_drop_parts = 1", ""),
        "only_parts_by_days": ("TTL t + toIntervalDay(days)", ", ttl_only_drop_parts = 1", ""),
        "wrapped": ("TTL toDateTime(t) + INTERVAL 100 YEAR", "", ""),
        "wrapped_by_a_day": ("TTL toDate(t) + 65535", "", ""),
        "cleared": ("TTL t + 2 WHERE s = ''", "", "ALTER TABLE cleared MODIFY COLUMN s TTL t + 1"),
        "moved": ("TTL t + 1 TO VOLUME 'default'", "", ""),
        "never": ("TTL toDateTime(days * 0)", "", ""),
        "time_was_cleared": ("TTL t + INTERVAL 50 YEAR", "", "ALTER TABLE time_was_cleared MODIFY COLUMN t TTL toDateTime(k + 1)"),
        "had_none": ("", "", ""),
        "had_a_longer": ("TTL t + INTERVAL 50 YEAR", "", ""),
    }
    for name, (ttl, settings, before) in spared.items():
        node.query(f"CREATE TABLE {name} ({COLUMNS}) ENGINE = MergeTree ORDER BY k {ttl} {SOON}{settings}")
        node.query(before or "SELECT 1")
        node.query(f"INSERT INTO {name} {ROWS.format(n=0)}")
        if name.startswith("had_"):
            node.query(f"ALTER TABLE {name} MODIFY TTL t + 2, t + 1 GROUP BY k", materialize_ttl_after_modify=0)
            node.query(f"INSERT INTO {name} (t) SELECT 1 FROM numbers(900)")
    all_were_looked_at(node)
    for name in spared:
        comes_to(node, f"SELECT count() FROM {name}", "900\n")


def test_times_of_which_a_ttl_makes_never_or_a_late_one_stay(node, tmp_path_factory):
    tables = {
        "first_day": ("DateTime", "toDate(t)", "toDateTime(number + 1)"),
        "before_1970": ("DateTime64(0)", "toDateTime(t) + 1", "toDateTime64('1960-01-01', 0) + number"),
        "gone": ("DateTime64(0)", "t + 1", "toDateTime64('1960-01-01', 0) + number"),
    }
    with own_database(tmp_path_factory.mktemp("chdb"), "early") as peer:
        for name, (ty, ttl, time) in tables.items():
            for system in (node, peer):
                system.query(f"CREATE TABLE {name} (t {ty}) ENGINE = MergeTree ORDER BY t TTL {ttl} {SOON}")
                system.query(f"INSERT INTO {name} SELECT {time} FROM numbers(900)")
            peer.query(f"OPTIMIZE TABLE {name} FINAL")
        all_were_looked_at(node)
        for name in tables:
            comes_to(node, f"SELECT count() FROM {name}", str(peer.query(f"SELECT count() FROM {name}", "TSV")))


def test_whole_parts_go_by_any_time_under_ttl_only_drop_parts(node):
    """As SigNoz keeps logs: each row says for how many days."""
    node.query(f"CREATE TABLE t ({COLUMNS}) ENGINE = MergeTree PARTITION BY (toYear(t), days) ORDER BY k TTL t + toIntervalDay(days) {SOON}, ttl_only_drop_parts = 1")
    node.query(f"INSERT INTO t {ROWS.format(n=0)}")
    comes_to(node, "SELECT count(), countIf(t < now() AND days = 0) FROM t", "600\t0\n")


def test_whole_parts_go_that_the_store_cannot_judge(node):
    changes = {"retyped": ("t + 1", "COLUMN t DateTime64(3)"), "had_another": ("toStartOfMonth(t) + 1", "TTL t + 2")}
    for name, (ttl, change) in changes.items():
        node.query(f"CREATE TABLE {name} (t DateTime, k UInt32) ENGINE = MergeTree ORDER BY k TTL {ttl} {SOON}, ttl_only_drop_parts = 1")
        node.query(f"SYSTEM STOP TTL MERGES {name}")
        node.query(f"INSERT INTO {name} SELECT '2020-01-01', number FROM numbers(900)")
        node.query(f"ALTER TABLE {name} MODIFY {change}", materialize_ttl_after_modify=0)
    node.query("SYSTEM START TTL MERGES")
    for name in changes:
        comes_to(node, f"SELECT count() FROM {name}", "0\n")


@pytest.mark.parametrize("anew", [("DROP COLUMN u", "ADD COLUMN u DateTime"), ("CLEAR COLUMN u",)], ids=["dropped", "cleared"])
def test_an_earlier_ttl_means_no_later_column_of_the_name(node, anew):
    node.query(f"CREATE TABLE t (t DateTime, u DateTime, k UInt32) ENGINE = MergeTree ORDER BY k TTL u + 1 {SOON}")
    node.query("INSERT INTO t SELECT '2020-01-01', '2090-01-01', number FROM numbers(900)")
    for change in ("MODIFY TTL t + 1", *anew):
        node.query(f"ALTER TABLE t {change}", materialize_ttl_after_modify=0)
    all_were_looked_at(node)
    assert node.query("SELECT count() FROM t") == "900\n"


@pytest.mark.parametrize("engine, whole", [("MergeTree", 0), ("MergeTree", 1), ("ReplacingMergeTree", 0)])
def test_rows_that_an_alter_has_not_reached_come_to_store_what_they_compute_of_an_expiring_column(node, engine, whole):
    node.query(f"CREATE TABLE t (k UInt32, t DateTime, s String TTL t + 1) ENGINE = {engine} ORDER BY k TTL t + INTERVAL 1 DAY {SOON}, ttl_only_drop_parts = {whole}")
    node.query("INSERT INTO t SELECT number, '2090-01-01', 'abc' FROM numbers(900)")
    flushed(node)
    for change in ("DETACH PARTITION tuple()", "ADD COLUMN u String DEFAULT upper(s)", "ATTACH PARTITION tuple()"):
        node.query(f"ALTER TABLE t {change}")
    all_were_looked_at(node)
    before = rewrites(node, "t")
    all_were_looked_at(node)
    assert rewrites(node, "t") == before, "they are written again and again"
    node.query("ALTER TABLE t MODIFY COLUMN u DEFAULT 'not stored'")
    assert node.query("SELECT u, s, count() FROM t GROUP BY ALL") == "ABC\tabc\t900\n"


@pytest.mark.parametrize("engine", ["MergeTree", "ReplacingMergeTree"])
def test_such_rows_store_each_column_that_they_can_before_its_source_is_taken(node, engine):
    """The sources have expired before any TTL merge has seen the rows."""
    node.query(f"CREATE TABLE t (k UInt32, t DateTime, a String TTL t + 1, b String TTL t + 2) ENGINE = {engine} ORDER BY k {SOON}")
    node.query("SYSTEM STOP TTL MERGES t")
    node.query("INSERT INTO t SELECT number, '2020-01-01', 'aaa', 'bbb' FROM numbers(900)")
    added = ("ADD COLUMN ua String DEFAULT upper(a), ADD COLUMN fails UInt8 DEFAULT throwIf(a != ''), ADD COLUMN ub String DEFAULT upper(b), "
             "ADD COLUMN drawn UInt64 DEFAULT rand64() + length(a), ADD COLUMN copy UInt64 DEFAULT drawn FIRST")
    for change in ("DETACH PARTITION tuple()", added, "ATTACH PARTITION tuple()", "RENAME COLUMN b TO c"):
        node.query(f"ALTER TABLE t {change}")
    node.query("SYSTEM START TTL MERGES t")
    until(lambda: node.query("SELECT DISTINCT ua, ub, a, c, copy = drawn FROM t") == "AAA\tBBB\t\t\t1\n", what="the stored columns")
    assert failures(node) == 0 and any("cannot store a column" in line and "fails" in line for line in node.log)


def test_values_wait_for_older_rows_that_meet_a_limit(node):
    node.query(f"CREATE TABLE t (k UInt32, t DateTime, a String TTL t + 1) ENGINE = MergeTree ORDER BY k {SOON}")
    node.query("SYSTEM STOP TTL MERGES t")
    node.query("INSERT INTO t SELECT number, '2020-01-01', 'aaa' FROM numbers(900)")
    added = "ADD COLUMN slow UInt64 DEFAULT length(a) + sleepEachRow(1), ADD COLUMN ua String DEFAULT upper(a)"
    for change in ("DETACH PARTITION tuple()", added, "ATTACH PARTITION tuple()"):
        node.query(f"ALTER TABLE t {change}")
    node.query("SYSTEM START TTL MERGES t")
    until(lambda: failures(node) > 0, what="a TTL merge that fails")
    node.query("ALTER TABLE t DROP COLUMN slow")
    until(lambda: node.query("SELECT DISTINCT ua, a FROM t") == "AAA\t\n", what="the stored column")


def test_older_rows_store_nothing_of_a_value_that_is_only_hidden_nor_of_a_default_that_fails(node):
    node.query(f"CREATE TABLE t (k UInt32, t DateTime64(0), s String TTL toDateTime(t) + INTERVAL 100 YEAR) ENGINE = MergeTree ORDER BY k {SOON}")
    node.query(f"CREATE TABLE f (k UInt32, t DateTime, s String TTL t + 1) ENGINE = MergeTree ORDER BY k {SOON}")
    for table, day, column in (("t", "2026-01-01", "u String DEFAULT upper(s)"), ("f", "2090-01-01", "n UInt16 DEFAULT toUInt16(s)")):
        node.query(f"INSERT INTO {table} SELECT number, '{day}', 'abc' FROM numbers(900)")
        for change in ("DETACH PARTITION tuple()", f"ADD COLUMN {column}", "ATTACH PARTITION tuple()"):
            node.query(f"ALTER TABLE {table} {change}")
    all_were_looked_at(node)
    node.query("ALTER TABLE t MODIFY COLUMN s REMOVE TTL")
    assert node.query("SELECT DISTINCT s, u FROM t") == "abc\tABC\n"
    assert failures(node) == 0 and any("cannot store a column" in line for line in node.log)


def test_folding_takes_no_value_that_is_only_hidden(node):
    node.query("CREATE TABLE t (k UInt32, t DateTime, v UInt64 TTL t + 1) ENGINE = SummingMergeTree ORDER BY k"
               " SETTINGS min_age_to_force_merge_seconds = 1, max_number_of_merges_with_ttl_in_pool = 0")
    for _ in range(2):
        node.query("INSERT INTO t SELECT number, '2020-01-01', 1 FROM numbers(900)")
    until(lambda: int(node.query("SELECT count() FROM t")) < 1800, 90, "the folding")
    assert node.query("SELECT count(), sum(v) FROM t FINAL") == "900\t0\n"
    node.query("ALTER TABLE t MODIFY COLUMN v REMOVE TTL")
    assert node.query("SELECT sum(v) FROM t") == "1800\n"


@pytest.mark.parametrize("engine", ["MergeTree", "ReplacingMergeTree", "SummingMergeTree"])
def test_no_default_brings_a_hidden_value_to_light(node, engine):
    node.query(f"CREATE TABLE t (k UInt8, t DateTime, n UInt8, u String TTL t + 1, v String DEFAULT upper(u) TTL t + 1) ENGINE = {engine} ORDER BY k")
    node.query("SYSTEM STOP TTL MERGES t")
    for _ in range(2):
        node.query("INSERT INTO t VALUES (1, '2020-01-01', 1, 'secret', 'other')")
    for sql in ("ALTER TABLE t ADD COLUMN w String DEFAULT upper(u)", "OPTIMIZE TABLE t FINAL", "ALTER TABLE t MATERIALIZE COLUMN w"):
        node.query(sql)
        for final in (0, 1):
            assert node.query("SELECT DISTINCT u, v, w FROM t", final=final) == "\t\t\n", sql


def test_no_grouping_brings_a_hidden_value_to_light(node):
    node.query("CREATE TABLE t (k UInt8, t DateTime, u String TTL t + 1) ENGINE = MergeTree ORDER BY k TTL t + 5 GROUP BY k")
    for sql in ("SYSTEM STOP TTL MERGES t", "INSERT INTO t VALUES (1, 1, 'secret'), (1, 1, 'secret')", "ALTER TABLE t ADD COLUMN w String DEFAULT upper(u)", "ALTER TABLE t MATERIALIZE TTL"):
        node.query(sql)
    assert node.query("SELECT u, w FROM t") == "\t\n"


def test_a_new_type_must_suit_the_values_that_are_only_hidden(node):
    node.query("CREATE TABLE t (t DateTime, s String DEFAULT '0' TTL t + 1) ENGINE = MergeTree ORDER BY ()")
    node.query("SYSTEM STOP TTL MERGES t")
    node.query("INSERT INTO t VALUES ('2020-01-01', 'junk'), ('2090-01-01', '6')")
    retype = "ALTER TABLE t MODIFY COLUMN s UInt8 DEFAULT 0"
    with pytest.raises(QueryError, match="MATERIALIZE TTL"):
        node.query(retype)
    for sql in ("SYSTEM START TTL MERGES t", "ALTER TABLE t MATERIALIZE TTL", retype, "ALTER TABLE t MODIFY COLUMN s REMOVE TTL"):
        node.query(sql)
    assert node.query("SELECT s FROM t ORDER BY t") == "0\n6\n"


def test_a_ttl_that_fails_is_told_and_keeps_no_other_partition(node):
    node.query(f"CREATE TABLE t ({COLUMNS}) ENGINE = MergeTree PARTITION BY k ORDER BY k TTL t GROUP BY k SET v = intDiv(sum(v), k) {SOON}")
    node.query("INSERT INTO t (k, t, v) SELECT number % 2, 1, 1 FROM numbers(900)")
    comes_to(node, "SELECT count(), sum(v) FROM t GROUP BY k ORDER BY k", "450\t450\n1\t450\n")
    until(lambda: any("the TTL was not applied" in line and "default.t" in line for line in node.log), what="the warning")
    assert failures(node) > 0


@pytest.mark.parametrize("change, named", [
    ("MODIFY TTL t + toIntervalDay(toUInt8(s))", "t + toIntervalDay(toUInt8(s))"),
    ("MODIFY COLUMN v UInt64 TTL t + toIntervalDay(toUInt8(s))", "t + toIntervalDay(toUInt8(s))"),
    ("ADD COLUMN until DateTime MATERIALIZED t + toIntervalDay(toUInt8(s)), MODIFY TTL until", "until"),
])
def test_a_new_ttl_that_fails_for_stored_rows_is_named_with_advice_that_works(node, change, named):
    node.query(f"CREATE TABLE t ({COLUMNS}, other UInt8 TTL t + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY k")
    node.query("INSERT INTO t (k, t, v, s) VALUES (1, '2090-01-01', 1, 'x'), (2, '2090-01-01', 1, 'y'), (3, '2020-01-01', 1, '1')")
    with pytest.raises(QueryError, match="has the new TTL.*updated or deleted") as first:
        node.query(f"ALTER TABLE t {change}")
    with pytest.raises(QueryError) as again:
        node.query("ALTER TABLE t MATERIALIZE TTL")
    for told in (first.value.body, again.value.body):
        assert f"(TTL {named})" in told and "OrZero" not in told
    node.query("ALTER TABLE t UPDATE s = '1' WHERE s = 'x'")
    node.query("ALTER TABLE t DELETE WHERE s = 'y'")
    node.query("ALTER TABLE t MATERIALIZE TTL")
    assert node.query("SELECT k FROM t WHERE v = 1") == "1\n"


def test_writes_name_the_ttl_that_fails_and_do_not_advise_zero_days(node):
    node.query(f"CREATE TABLE t ({COLUMNS}) ENGINE = MergeTree ORDER BY k TTL t + INTERVAL 1 DAY WHERE v = 7, t + toIntervalDay(toUInt8(s))")
    node.query("INSERT INTO t (k, t, s) VALUES (1, '2090-01-01', '1')")
    for write in ("INSERT INTO t (k, t, s) VALUES (2, '2090-01-01', 'x')", "ALTER TABLE t UPDATE s = 'x' WHERE 1"):
        with pytest.raises(QueryError) as failed:
            node.query(write)
        assert "at begin of string (TTL t + toIntervalDay(toUInt8(s)))" in failed.value.body


def test_values_expire_beside_those_for_which_their_ttl_fails(node):
    node.query(f"CREATE TABLE t ({COLUMNS}) ENGINE = MergeTree ORDER BY k")
    node.query("INSERT INTO t (k, t, v, s) SELECT number, '2020-01-01', 1, if(number % 7 = 3, 'x', '1') FROM numbers(200)")
    node.query("ALTER TABLE t MODIFY COLUMN v TTL t + toIntervalDay(toUInt8(s)) SETTINGS materialize_ttl_after_modify = 0")
    assert node.query("SELECT s, v, count() FROM t GROUP BY ALL ORDER BY s") == "1\t0\t171\nx\t1\t29\n"


def test_no_setting_by_which_a_ttl_fails_shows_what_has_expired(node):
    node.query(f"CREATE TABLE t ({COLUMNS}) ENGINE = MergeTree ORDER BY k")
    node.query("INSERT INTO t (k, v, s) VALUES (100, 1, '1 Jan 2020')")
    node.query("ALTER TABLE t MODIFY COLUMN v TTL toDateTime(s) + length(range(k)) SETTINGS materialize_ttl_after_modify = 0")
    for setting in ("cast_string_to_date_time_mode = 'basic'", "function_range_max_elements_in_block = 5"):
        assert node.query(f"SELECT v FROM t SETTINGS {setting}") == "0\n"


def test_a_ttl_that_names_a_nested_whole_keeps_its_arrays(node):
    """ClickHouse refuses such a TTL."""
    node.query("CREATE TABLE t (t DateTime, n Nested(a UInt8, b UInt8)) ENGINE = MergeTree ORDER BY () TTL t + toIntervalDay(n[1].1)")
    with pytest.raises(QueryError, match="breaks the TTL of the table"):
        node.query("ALTER TABLE t DROP COLUMN n.a")


def test_a_ttl_merge_gives_way_to_writes_before_its_last_step(node):
    endless = "arraySum(i -> editDistance(repeat('a', 60000 + i), repeat('b', 60000 + i)), range(least(count(), 200)))"
    node.query(f"CREATE TABLE t ({COLUMNS} TTL t) ENGINE = MergeTree ORDER BY k TTL t GROUP BY k SET v = {endless} {SOON}")
    inserts = []

    def has_given_way():
        inserts.append(node.query("INSERT INTO t (t, v) SELECT 1, number FROM numbers(900)"))
        flushed(node)
        return failures(node) > 0

    until(has_given_way, 90, "the end of the TTL merge")
    until(lambda: any("the TTL was not applied" in line for line in node.log), what="the warning")
    assert "cancelled" in next(line for line in node.log if "the TTL was not applied" in line)
    assert node.query("SELECT count(), sum(v) FROM t") == f"{900 * len(inserts)}\t{sum(range(900)) * len(inserts)}\n"


def test_sums_stay_through_writes_reads_and_kills(node):
    """The first rows are in both data groups, since they came before the TTL."""
    seed = random.randrange(1 << 32)
    chance, total = random.Random(seed), 0
    node.query(f"CREATE TABLE t (k UInt32, t DateTime, v UInt64) ENGINE = MergeTree ORDER BY (k, t) {SOON}")

    def rows():
        count, got = map(int, node.query("SELECT count(), sum(v) FROM t").split())
        assert got == total, f"seed {seed}"
        return count

    for turn in range(5):
        node.query("INSERT INTO t SELECT number % 5000, number + 1, 1 FROM numbers(100000)")
        total += 100_000
        if turn == 0:
            node.query("ALTER TABLE t MODIFY TTL t + 1 GROUP BY k SET v = sum(v)")
        is_at_work = "SELECT 1 FROM system.merges WHERE is_mutation"
        until(lambda: rows() <= 10_000 or node.query(is_at_work) or chance.random() < 0.01, limit=90, what="a TTL merge")
        node.kill()
        node.start()
    until(lambda: rows() <= 10_000, limit=90, what="the groups")


def test_many_groups_need_no_more_memory_than_a_merge_has(own):
    server = own("--memory", "512MiB").start()
    server.query("CREATE TABLE t (k LowCardinality(String), t DateTime, v UInt64, s String, m Map(LowCardinality(String), String)) ENGINE = MergeTree ORDER BY (k, t)"
                 f" TTL t + 1 GROUP BY k, t SET v = sum(v) {SOON}")
    server.query("SYSTEM STOP TTL MERGES t")
    server.query("INSERT INTO t SELECT toString(number % 100), 1 + intDiv(number, 200), 1, 'the text of row ' || toString(number), map('a', toString(number % 50)) FROM numbers(3000000)")
    server.query("ALTER TABLE t DELETE WHERE v = 0")  # flushes
    server.query("SYSTEM START TTL MERGES t")
    until(lambda: server.query("SELECT count() FROM t") == "1500000\n" or "not applied" in server.tail(), limit=300, what="the groups")
    assert server.query("SELECT count(), sum(v), countIf(m['a'] = toString(toUInt8(k) % 50)) FROM t") == "1500000\t3000000\t1500000\n", server.tail()


def test_keys_of_a_table_that_folds_stay_together_when_it_gets_group_by(db):
    db.query("CREATE TABLE t (k UInt32, t DateTime, v UInt64) ENGINE = SummingMergeTree ORDER BY (k, t)")
    db.query("INSERT INTO t SELECT number, '2090-01-01', 1 FROM numbers(50)")
    db.query("ALTER TABLE t MODIFY TTL t GROUP BY k SET v = sum(v)")
    db.query("INSERT INTO t SELECT number, '2090-01-01', 1 FROM numbers(50)")
    db.query("OPTIMIZE TABLE t FINAL")
    assert db.query("SELECT count(), sum(v) FROM t") == "50\t100\n"
