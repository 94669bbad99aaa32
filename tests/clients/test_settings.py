"""Settings whose effect only a client sees: packets of the native protocol, and answers of whole requests."""
import json
import logging
import re

import pytest
from clickhouse_driver import Client, errors

from lib.server import QueryError
from lib.wait import until


@pytest.fixture
def native(server, db):
    client = Client("127.0.0.1", server.port("clickhouse-native"), database=db.database, compression="lz4")
    yield client
    client.disconnect()


def test_extremes(native, db):
    # The driver puts them behind the rows.
    assert native.execute("SELECT number, toString(9 - number) AS s FROM numbers(3)", settings={"extremes": 1}) == [(0, "9"), (1, "8"), (2, "7"), (0, "7"), (2, "9")]
    answer = json.loads(db.query("SELECT number AS n, (n, 5 - n) AS t FROM numbers(3) SETTINGS extremes = 1 FORMAT JSON"))
    assert answer["extremes"] == {"min": {"n": 0, "t": [0, 3]}, "max": {"n": 2, "t": [2, 5]}}
    assert db.query("SELECT number FROM numbers(3) ORDER BY number DESC LIMIT 2 SETTINGS extremes = 1") == "2\n1\n\n1\n2\n"
    assert "extremes" not in json.loads(db.query("SELECT number FROM numbers(0) SETTINGS extremes = 1 FORMAT JSON"))


def test_totals(native, db):
    sql = "SELECT number % 2 AS k, count() AS c FROM numbers(5) GROUP BY k WITH TOTALS ORDER BY k"
    assert native.execute(sql) == [(0, 3), (1, 2), (0, 5)]
    assert native.execute(sql + " LIMIT 1") == [(0, 3), (0, 5)]
    assert db.query(sql) == "0\t3\n1\t2\n\n0\t5\n"
    assert db.query(sql + " FORMAT CSV") == "0,3\n1,2\n\n0,5\n"
    assert json.loads(db.query(sql + " FORMAT JSON"))["totals"] == {"k": 0, "c": 5}
    assert json.loads(db.query(sql + " FORMAT JSONCompact"))["totals"] == [0, 5]
    assert db.query(sql + " FORMAT JSONEachRow") == '{"k":0,"c":3}\n{"k":1,"c":2}\n'


def test_low_cardinality_is_plain_where_it_is_asked_for(native):
    native.execute("CREATE TABLE t (l LowCardinality(String), n LowCardinality(Nullable(String)), m Map(LowCardinality(String), String)) ENGINE = MergeTree ORDER BY l")
    plain = {"low_cardinality_allow_in_native_format": 0}
    rows = [("a", None, {"k": "v"}), ("b", "x", {})]
    assert native.execute("INSERT INTO t VALUES", rows, settings=plain) == 2
    kinds = lambda **settings: [kind for _, kind in native.execute("SELECT * FROM t ORDER BY l", with_column_types=True, settings=settings)[1]]  # noqa: E731
    assert kinds() == ["LowCardinality(String)", "LowCardinality(Nullable(String))", "Map(LowCardinality(String), String)"]
    assert kinds(**plain) == ["String", "Nullable(String)", "Map(String, String)"]
    assert native.execute("SELECT * FROM t ORDER BY l", settings=plain) == rows


def test_logs_of_a_query_come_with_it(server, native, caplog):
    caplog.set_level(logging.DEBUG, logger="clickhouse_driver.log")
    native.execute("SELECT 1")
    native.execute("SELECT 2", settings={"send_logs_level": "error"})
    assert not caplog.records
    native.execute("SELECT 1 + 1 AS told", settings={"send_logs_level": "debug"})
    assert "SELECT 1 + 1 AS told" in caplog.text and re.search(r"Read \d+ rows", caplog.text)
    caplog.clear()
    with pytest.raises(errors.ServerException):
        native.execute("SELECT nowhere", settings={"send_logs_level": "error"})
    assert "Code: 47" in caplog.text and "stage" not in caplog.text
    # clickhouse-driver sends the halves of a trace's id the other way round.
    span = {"opentelemetry_traceparent": "00-00000000000000020000000000000001-00000000000000ff-01"}
    Client("127.0.0.1", server.port("clickhouse-native"), settings=span).execute("SELECT 1", settings={"send_logs_level": "trace"})
    assert "OpenTelemetry traceparent '00-00000000000000010000000000000002-00000000000000ff-01'" in caplog.text


def test_files_of_spreadsheets_are_read(db):
    db.query("CREATE TABLE t (id String, name String) ENGINE = MergeTree ORDER BY id")
    db.query("INSERT INTO t FORMAT CSVWithNames", body="\ufeffid,name\r\n1,a\r\n".encode())
    db.query("INSERT INTO t FORMAT CSV", body=b"name,id\nb,2\n")
    assert db.query("SELECT * FROM t ORDER BY id") == "1\ta\n2\tb\n"


def test_an_error_at_the_end_is_the_answer_where_it_is_waited_for(db):
    sql = "SELECT throwIf(number = 99999) FROM numbers(100000) SETTINGS max_block_size = 1000"
    with pytest.raises(Exception) as error:
        db.query(sql, http_wait_end_of_query=1)
    assert "395" in str(error.value) and "0\n0\n" not in str(error.value)


def test_what_connections_say_of_settings_of_other_versions(native):
    # As in ClickHouse: a name that nobody knows counts only where its sender says that it is important.
    assert native.execute("SELECT 1", settings={"no_such_setting": 1}) == [(1,)]
    strict = Client("127.0.0.1", native.connection.port, settings_is_important=True)
    with pytest.raises(errors.ServerException) as raised:
        strict.execute("SELECT 1", settings={"no_such_setting": 1})
    assert raised.value.code == 115
    strict.disconnect()


def test_sessions_settings_and_their_ways_back(db):
    session = {"session_id": "settings-" + db.database}
    db.query("SET max_threads = 3, profile = 'default'", **session)
    ask = "SELECT value, changed FROM system.settings WHERE name = 'max_threads'"
    assert db.query(ask, **session) == "3\t1\n"
    db.query("SET max_threads = DEFAULT", **session)
    assert db.query(ask, **session).endswith("\t0\n")
    for sql, code in (("SET profile = 'nobody'", 180), ("SET ROLE nobody", 511), ("SELECT 1 SETTINGS max_block_size = 0", 36)):
        with pytest.raises(QueryError) as raised:
            db.query(sql)
        assert raised.value.code == code, sql
    db.query("SET ROLE DEFAULT")
    assert db.query("1 + 1 AS two", implicit_select=1) == "2\n"
    assert db.one("SELECT count() FROM system.settings") > 1800


def test_the_query_log_says_what_was_asked(db):
    db.query("CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY a")
    query_id = "log-" + db.database
    db.query("SELECT count() FROM t WHERE a = 5", query_id=query_id, log_comment="why")
    ask = f"""SELECT query_kind, tables, databases, log_comment, interface, toString(address), normalized_query_hash = normalizedQueryHash('SELECT count() FROM t WHERE a = 6'),
        ProfileEvents['SelectQuery'] FROM system.query_log WHERE query_id = '{query_id}' AND type = 'QueryFinish' FORMAT JSONCompactEachRow"""
    until(lambda: db.query(ask), what="the query in query_log")
    assert json.loads(db.query(ask)) == ["Select", [f"{db.database}.t"], [db.database], "why", "HTTP", "::ffff:127.0.0.1", 1, 1]
    assert db.rows("SELECT query_kind, interface, length(Settings) >= 0 FROM system.processes WHERE query LIKE '%FROM system.processes%'") == [["Select", "HTTP", 1]]



def test_what_operators_keep_is_limited(db):
    rows = "numbers(100)"
    for sql, code in ((f"SELECT number FROM {rows} ORDER BY number SETTINGS max_rows_to_sort = 10", 396), (f"SELECT number FROM {rows} ORDER BY number SETTINGS max_bytes_to_sort = 10", 396),
                      (f"SELECT DISTINCT number FROM {rows} SETTINGS max_rows_in_distinct = 10", 191),
                      (f"SELECT count() FROM {rows} AS a JOIN {rows} AS b ON a.number = b.number SETTINGS max_rows_in_join = 10", 191)):
        with pytest.raises(QueryError) as raised:
            db.query(sql)
        assert raised.value.code == code and "10" in raised.value.body, sql
        assert db.query(sql.replace("= 10", "= 1000000") + " FORMAT Null") == ""


def test_settings_of_one_s_own(native, db):
    """Names that ClickHouse's configuration allows: `SQL_` as it comes, `custom_` in its documentation."""
    asked = "SELECT getSetting('custom_a') AS a, toTypeName(a), getSetting('SQL_b') AS b, toTypeName(b)"
    assert db.rows(asked, custom_a="it's", SQL_b=5) == [["it's", "String", "5", "String"]]
    assert db.rows(f"{asked} SETTINGS custom_a = -1.5, SQL_b = 5") == [[-1.5, "Float64", 5, "UInt8"]]
    native.execute("SET custom_a = 'x', SQL_b = true")
    assert native.execute(asked) == [("x", "String", True, "Bool")]
    with pytest.raises(QueryError) as raised:
        db.query("SELECT getSetting('custom_c')")
    assert raised.value.code == 115 and "Unknown setting 'custom_c'" in str(raised.value)


# Settings that say whether, for how long and with which means a statement runs, or what it is to do.
GOVERNING = re.compile("|".join([
    "database", "(input_)?format", "allow_(ddl|non_metadata_alters)", "(allow_experimental|enable)_lightweight_.*", "readonly", "max_(execution_time|memory_usage.*|query_size)",
    "max_(ast_.*|expanded_ast_elements|parser_depth|partitions_per_insert_block|.*_size_to_drop|temporary_data_.*)", "materialize_ttl_after_modify",
    "optimize_(on_insert|throw_if_noop)", "(input_|output_)?format_.*", "http_.*", "enable_http_compression", "log_.*", "send_.*", "replace_running_query.*",
    "min_free_disk_.*_to_perform_insert", "max_concurrent_queries_for_user", "max_estimated_execution_time", "timeout_before_checking_execution_speed",
    "insert_deduplication_token", "deduplicate_insert.*", "default_.*", "query_cache_.*", "explain_.*", "schema_inference_.*", "column_names_for_.*",
]))
# Another value than the default, by name or by type. Flags are turned, and numbers are 1.
OTHER = {
    "additional_result_filter": "0", "additional_table_filters": "{'t':'k > 5','u':'k > 5'}", "bool_false_representation": "no",
    "bool_true_representation": "yes", "force_data_skipping_indices": "i", "force_optimize_projection_name": "p", "ignore_data_skipping_indices": "i",
    "DateTimeInputFormat": "basic", "DateTimeOutputFormat": "iso", "IntervalOutputFormat": "kusto",
    "DateTimeOverflowBehavior": "saturate", "GeoToH3ArgumentOrder": "lon_lat", "JoinAlgorithm": "grace_hash", "JoinStrictness": "ANY",
    "LightweightDeleteMode": "lightweight_update",
    "output_format": "CSV", "OverflowMode": "break",
    "OverflowModeGroupBy": "any", "SetOperationMode": "DISTINCT", "Timezone": "Asia/Tokyo", "TotalsMode": "before_having",
}
# Expressions whose values depend on settings: by what they are taken to mean, and also by how they are evaluated.
MEANT = "toString((n IN (1, 2), least(n, 5), locate('1', s), toTypeName(CAST(toNullable(k) AS UInt64)), formatDateTime(d, '%M')))"
EVALUATED = f"concat({MEANT}, toString((toUnixTimestamp(toDateTime(s)), splitByChar('-', s, 2), toString(k > 1 AND true))))"
COLUMNS = "k UInt32, a UInt32, n Nullable(UInt8), d DateTime, s String"
ROWS = "INSERT INTO t (k, a, n, d, s) VALUES " + ", ".join(f"({k % 4}, {k}, {k % 3 or 'NULL'}, {1577836800 + k}, '2020-01-01 00:00:00')" for k in range(8))
ADD = f"ALTER TABLE t ADD COLUMN x String DEFAULT {EVALUATED}"
# What follows `CREATE TABLE t`, then statements, of which those with `!` get the settings. `u` has the structure of `t` where it is made.
REWRITES = {
    "sums": [f"({COLUMNS}) ENGINE = SummingMergeTree ORDER BY k", "!" + ROWS, ROWS, ADD, "!OPTIMIZE TABLE t FINAL"],
    "states": [f"({COLUMNS}, m SimpleAggregateFunction(sum, UInt64) DEFAULT a) ENGINE = AggregatingMergeTree ORDER BY (k, n, s, d, a) SETTINGS allow_nullable_key = 1",
               "!" + ROWS, ROWS, "!OPTIMIZE TABLE t FINAL"],
    "last values": [f"({COLUMNS}) ENGINE = CoalescingMergeTree PARTITION BY a % 3 ORDER BY k", "!" + ROWS, ROWS, ADD, "!OPTIMIZE TABLE t FINAL"],
    "signs": [f"({COLUMNS}, g Int8 DEFAULT if(a = 4, -1, 1)) ENGINE = CollapsingMergeTree(g) ORDER BY k", "!" + ROWS, ROWS, "!OPTIMIZE TABLE t FINAL"],
    "versions": [f"({COLUMNS}, g Int8 DEFAULT if(a = 4, -1, 1)) ENGINE = VersionedCollapsingMergeTree(g, k) ORDER BY k", "!" + ROWS, ROWS, "!OPTIMIZE TABLE t FINAL"],
    "cleanup": [f"({COLUMNS}, g UInt8 DEFAULT a = 4) ENGINE = ReplacingMergeTree(a, g) ORDER BY k SETTINGS allow_experimental_replacing_merge_with_cleanup = 1",
                "!" + ROWS, ROWS, "!OPTIMIZE TABLE t FINAL CLEANUP"],
    "keys": [f"({COLUMNS}) ENGINE = ReplacingMergeTree PARTITION BY ifNull(n IN (1, 2), 7) ORDER BY {EVALUATED}", "!" + ROWS, ROWS, "OPTIMIZE TABLE t FINAL"],
    "repeats": [f"({COLUMNS}) ORDER BY k", ROWS, ROWS, ADD, "!OPTIMIZE TABLE t FINAL DEDUPLICATE"],
    "mutations": [f"({COLUMNS}, m String MATERIALIZED {MEANT}) ORDER BY k", ROWS, "CREATE TABLE u AS t", "INSERT INTO u (k) VALUES (0), (1), (2)",
                  "!ALTER TABLE t UPDATE n = NULL WHERE k = 1", "!DELETE FROM t WHERE k NOT IN (SELECT k FROM u)", "!ALTER TABLE t DELETE WHERE a = 2"],
    "columns": [f"({COLUMNS}, m String MATERIALIZED '', c String DEFAULT {EVALUATED}) PARTITION BY k ORDER BY k", ROWS, ADD,
                f"ALTER TABLE t MODIFY COLUMN m String MATERIALIZED {EVALUATED}", "!ALTER TABLE t MATERIALIZE COLUMN m", "!ALTER TABLE t MATERIALIZE COLUMN x",
                "!ALTER TABLE t CLEAR COLUMN c IN PARTITION 0", "!ALTER TABLE t MODIFY COLUMN a UInt8"],
    "times": [f"({COLUMNS}, c String DEFAULT {EVALUATED} TTL d + INTERVAL 1 DAY) ORDER BY k", ROWS, "!ALTER TABLE t MODIFY TTL d + INTERVAL 1 DAY WHERE n NOT IN (1)",
              ROWS, "!ALTER TABLE t MATERIALIZE TTL", ROWS, "!OPTIMIZE TABLE t FINAL"],
    "partitions": [f"({COLUMNS}) PARTITION BY k ORDER BY a", ROWS, ADD, "!CREATE TABLE u CLONE AS t", "!ALTER TABLE u ATTACH PARTITION 0 FROM t",
                   "!ALTER TABLE u REPLACE PARTITION 1 FROM t", "!ALTER TABLE t MOVE PARTITION 2 TO TABLE u", "!ALTER TABLE t DETACH PARTITION 3",
                   "!ALTER TABLE t ATTACH PARTITION 3", "!ALTER TABLE t DROP PARTITION 0"],
}


def other_values(db):
    """Each setting that has an effect and does not govern a statement, with another value than its default."""
    found = {}
    for name, kind, value in db.rows("SELECT name, type, value FROM system.settings WHERE NOT match(description, '(without effect|supported)\\\\)$')"):
        if not GOVERNING.fullmatch(name):
            is_number = re.search(r"Int\d|Double|Float|Threads", kind)
            found[name] = 1 - int(value) if kind == "Bool" else 1 if is_number else OTHER.get(name) or OTHER[kind]
    return found


@pytest.mark.parametrize("name", REWRITES)
def test_no_setting_changes_what_becomes_of_stored_rows(db, name):
    def left(settings):
        for table in "tu":
            db.query(f"DROP TABLE IF EXISTS {table}")
        db.query(f"CREATE TABLE t {REWRITES[name][0]}")
        for sql in REWRITES[name][1:]:
            try:
                db.query(sql.lstrip("!"), **(settings if sql[0] == "!" else {}))
            except QueryError as error:
                assert settings, sql
                return f"{sql}: {error}"
        read = "SELECT _partition_id, * FROM {} ORDER BY ALL SETTINGS asterisk_include_materialized_columns = 1"
        return [db.query(read.format(table)) for table in db.query("SHOW TABLES").split()]

    wanted, settings = left({}), other_values(db)
    if left(settings) != wanted:
        # As few as still make a difference.
        for one in list(settings):
            fewer = {own: value for own, value in settings.items() if own != one}
            settings = fewer if left(fewer) != wanted else settings
        assert left(settings) == wanted, settings


def test_a_default_that_needs_a_setting_is_read_under_it(db):
    named = {"enable_named_columns_in_function_tuple": 1}
    db.query("CREATE TABLE needy (a UInt8, b UInt8) ORDER BY a")
    db.query("INSERT INTO needy VALUES (1, 2)")
    db.query("ALTER TABLE needy ADD COLUMN x UInt8 MATERIALIZED tupleElement(tuple(a, b), 'b')", **named)
    assert db.query("SELECT x FROM needy", **named) == "2\n"
    db.query("ALTER TABLE needy UPDATE b = 3 WHERE 1", **named)
    assert db.query("SELECT x FROM needy", **named) == "3\n"
