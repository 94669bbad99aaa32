"""Rows of OTLP for which a CHECK, a TTL, a default or a view of their table cannot be computed: they alone are refused, and their sender is told why."""
import time

import pytest
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest

from lib.server import QueryError
from test_otlp_http import count, logs, post, send_bodies, send_spans, service  # noqa: F401

WORDS = ["1", "never", "2", "3", "soon", "later", "4"]
DEFINITIONS = {
    "the time of a TTL": "MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(Body))",
    "the condition of a TTL": "MODIFY TTL toDateTime(Timestamp) + INTERVAL 1 DAY WHERE toUInt16(Body) > 2",
    "the TTL of a column": "MODIFY COLUMN ScopeName String TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(Body))",
    "a column that a TTL reads": "ADD COLUMN until DateTime MATERIALIZED toDateTime(Timestamp) + toIntervalDay(toUInt16(Body)), MODIFY TTL until",
    "a Nested that a TTL reads whole": "ADD COLUMN `n.text` Array(String) DEFAULT [Body], MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(n[1].1))",
    "a CHECK": "ADD CONSTRAINT small CHECK toUInt16(Body) < 100",
}


@pytest.mark.parametrize("case", DEFINITIONS)
def test_the_other_rows_are_stored(own, service, case):
    server = own().start()
    server.query(f"ALTER TABLE otel_logs {DEFINITIONS[case]}")
    server.query("ALTER TABLE otel_logs ADD COLUMN lot UInt64 MATERIALIZED rand64()")
    server.query("CREATE MATERIALIZED VIEW lots ENGINE = MergeTree ORDER BY lot AS SELECT lot FROM otel_logs")
    told = send_bodies(server, service, *WORDS)
    assert told.rejected_log_records == 3
    assert told.error_message.startswith("3 rejected: a CHECK, a TTL or a default cannot be computed (the first in otel_logs: ") and "'never'" in told.error_message
    assert send_bodies(server, service, "none", "of these").rejected_log_records == 2
    server.query("OPTIMIZE TABLE otel_logs FINAL")
    assert server.query("SELECT Body, ScopeName FROM otel_logs ORDER BY Body").split() == ["1", "2", "3", "4"]
    assert server.query("SELECT lot FROM otel_logs ORDER BY lot") == server.query("SELECT lot FROM lots ORDER BY lot")


def test_a_check_is_named_however_long_its_error(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD CONSTRAINT filled CHECK Body != '', ADD CONSTRAINT small CHECK toUInt16(Body) < 100")
    told = send_bodies(server, service, "1", "long" * 500)
    assert told.rejected_log_records == 1 and "Constraint `small`: " in told.error_message and "filled" not in told.error_message


def test_thousands_of_rows_that_fail_among_others(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(LogAttributes['days'])), ADD CONSTRAINT few CHECK LogAttributes['days'] != '2'")
    request = logs(service, *[time.time_ns()] * 3000)
    for n, record in enumerate(request.resource_logs[0].scope_logs[0].log_records):
        record.attributes.add(key="n").value.int_value = n
        if n % 3:
            record.attributes.add(key="days").value.int_value = n % 3
    status, answer, _ = post(server, "/v1/logs", request.SerializeToString())
    assert status == 200 and b"1000 rejected: a CHECK does not hold" in answer and b"1000 rejected: a CHECK, a TTL or a default cannot" in answer, answer
    assert server.query("SELECT count(), countIf(toUInt32(LogAttributes['n']) % 3 = 1) FROM otel_logs") == "1000\t1000\n"


def test_a_default_that_no_ttl_reads_refuses_nothing_beside_one_that_fails(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD COLUMN n UInt8 MATERIALIZED intDiv(1, length(Body) - 2), MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(Body))")
    assert send_bodies(server, service, "1", "10", "x").rejected_log_records == 1
    assert count(server, service) == 2


def made_again(server, name, columns):
    """A table like otel_logs with more columns, and a default for the body."""
    text = server.query("SHOW CREATE otel_logs", fmt="TSVRaw").replace("default.otel_logs", name)
    return text.replace("`Body` String", f"{columns}, `Body` String DEFAULT 'none'")


def test_a_default_that_fails_leaves_the_other_columns_alone(own, service):
    server = own().start()
    text = made_again(server, "otel_logs", "n UInt16 DEFAULT toUInt16(Body), twice UInt32 DEFAULT 2 * n, lot UInt64 DEFAULT rand64()")
    server.query("DROP TABLE otel_logs")
    server.query(text)
    assert send_bodies(server, service, "1", "x").rejected_log_records == 0
    rows = server.query("SELECT Body, lot FROM otel_logs ORDER BY Body")
    assert rows.split()[::2] == ["1", "x"] and server.query("SELECT Body, lot FROM otel_logs ORDER BY Body") == rows
    with pytest.raises(QueryError, match="'x'"):
        server.query("SELECT twice FROM otel_logs")


def test_a_row_is_refused_where_it_cannot_be_older_than_the_column_that_fails(own, service):
    server = own().start()
    text = made_again(server, "other", "n UInt16 DEFAULT toUInt16(Body), second DateTime DEFAULT toDateTime(Timestamp)")
    server.query(text.replace("TTL toDateTime(Timestamp)", "TTL second"))
    server.query("EXCHANGE TABLES other AND otel_logs")
    assert send_bodies(server, service, "1", "x", "2").rejected_log_records == 1
    server.query("OPTIMIZE TABLE otel_logs FINAL")
    assert server.query("SELECT n, second = toDateTime(Timestamp) FROM otel_logs ORDER BY n") == "1\t1\n2\t1\n"


def test_a_row_is_refused_where_the_others_would_lose_a_value_when_its_source_expires(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD COLUMN n UInt16 DEFAULT toUInt16(if(Body = '', '0', Body))")
    server.query("ALTER TABLE otel_logs MODIFY COLUMN Body String TTL toDateTime(Timestamp) - INTERVAL 1 SECOND")
    assert send_bodies(server, service, "404", "x").rejected_log_records == 1
    assert server.query("SELECT Body, n FROM otel_logs") == "\t404\n"


def test_a_copied_table_has_its_own_columns_in_rows_for_which_a_default_fails(own, service):
    server = own().start()
    for sql in ("ALTER TABLE otel_logs ADD COLUMN day Date32", "CREATE TABLE other AS otel_logs", "EXCHANGE TABLES other AND otel_logs",
                "ALTER TABLE otel_logs ADD COLUMN n UInt16 DEFAULT toUInt16(Body)"):
        server.query(sql)
    assert send_bodies(server, service, "1").rejected_log_records == 0 == send_bodies(server, service, "2", "x").rejected_log_records
    assert server.query("SELECT count(), uniqExact(day) FROM otel_logs") == "3\t1\n"


def test_beside_a_view_the_row_alone_is_refused_for_which_a_default_fails(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD COLUMN n UInt16 DEFAULT toUInt16(Body)")
    server.query("CREATE MATERIALIZED VIEW v ENGINE = MergeTree ORDER BY Body AS SELECT Body FROM otel_logs")
    told = send_bodies(server, service, "1", "")
    assert told.rejected_log_records == 1 and "default of column n" in told.error_message
    assert server.query("SELECT n FROM otel_logs") == server.query("SELECT Body FROM v") == "1\n"


def test_a_sender_keeps_its_rows_while_a_distributed_table_has_a_column_more_than_its_table(own, service):
    server = own().start()
    for sql in ("CREATE TABLE l (Body String) ENGINE = MergeTree ORDER BY Body", "CREATE TABLE d (Body String, more UInt8) ENGINE = Distributed(any, default, l)",
                "CREATE MATERIALIZED VIEW v TO d AS SELECT Body FROM otel_logs"):
        server.query(sql)
    assert post(server, "/v1/logs", logs(service, time.time_ns()).SerializeToString())[0] == 503


def test_a_later_replica_takes_no_rows(own, service):
    server = own().start()
    for name in ("first", "second"):
        server.query(f"CREATE TABLE {name} AS otel_logs ENGINE = ReplicatedMergeTree('/logs', '{name}')")
    server.query("EXCHANGE TABLES second AND otel_logs")
    status, answer, _ = post(server, "/v1/logs", logs(service, time.time_ns()).SerializeToString())
    assert status == 503 and b"only stands for default.first" in answer, answer


@pytest.mark.parametrize("broken, mended", [
    ("DETACH TABLE otel_logs", "ATTACH TABLE otel_logs"),
    ("EXCHANGE TABLES otel_logs AND last", "DROP TABLE otel_logs"),
    ("DETACH TABLE first", "ATTACH TABLE first"),
    ("DROP TABLE last", "DROP VIEW second"),
    ("EXCHANGE TABLES last AND plain", "DROP VIEW second"),
])
def test_a_probe_tells_that_a_definition_keeps_requests_out(own, service, broken, mended):
    server = own().start()
    for sql in ("CREATE TABLE first (Body String) ENGINE = Null", "CREATE TABLE last (Body String) ORDER BY ()", "CREATE VIEW plain AS SELECT 'a' AS Body",
                "CREATE MATERIALIZED VIEW v TO first AS SELECT Body FROM otel_logs", "CREATE MATERIALIZED VIEW second TO last AS SELECT Body FROM first"):
        server.query(sql)
    request = logs(service, time.time_ns()).SerializeToString()
    for change, status, told in ((broken, 503, "OTLP is refused for otel_logs: "), (mended, 200, "ready")):
        server.query(change)
        probed, text = server.console("/ready/otlp")
        assert probed == status and text.startswith(told) and server.ready(), text
        assert post(server, "/v1/logs", request)[0] == status


def test_a_view_with_too_many_partitions_is_no_overload(own, service):
    server = own().start()
    server.query("CREATE MATERIALIZED VIEW v ENGINE = MergeTree PARTITION BY Body ORDER BY tuple() AS SELECT Body FROM otel_logs")
    request = logs(service, *[time.time_ns()] * 101)
    for n, record in enumerate(request.resource_logs[0].scope_logs[0].log_records):
        record.body.string_value = str(n)
    status, answer, _ = post(server, "/v1/logs", request.SerializeToString())
    assert status == 400 and b"Too many partitions" in answer, answer


def test_rows_with_too_long_a_partition_key_are_refused_alone(own, service):
    server = own().start()
    made = server.query("SHOW CREATE TABLE otel_logs FORMAT TSVRaw")
    server.query(made.replace("CREATE", "CREATE OR REPLACE", 1).replace("PARTITION BY toDate(Timestamp)", "PARTITION BY (toDate(Timestamp), Body)"))
    told = send_bodies(server, service, "a", "x" * 5000, "b" * 4000, "y" * 6000)
    assert told.rejected_log_records == 2
    assert told.error_message.startswith("2 rejected: the partition key is too long (the first in otel_logs: ") and "4096 bytes" in told.error_message
    assert send_bodies(server, service, "x" * 5000).rejected_log_records == 1
    server.query("CREATE MATERIALIZED VIEW v ENGINE = MergeTree PARTITION BY repeat(Body, 2) ORDER BY () AS SELECT Body FROM otel_logs")
    told = send_bodies(server, service, "c", "z" * 3000)
    assert told.rejected_log_records == 1 and "a materialized view fails" in told.error_message and "4096 bytes" in told.error_message
    assert server.query("SELECT left(Body, 1) AS first FROM otel_logs ORDER BY first").split() == ["a", "b", "c"]


def test_a_resource_that_is_too_long_for_a_partition_key_is_refused_with_its_rows(own, service):
    server = own().start()
    made = server.query("SHOW CREATE TABLE otel_logs FORMAT TSVRaw")
    server.query(made.replace("CREATE", "CREATE OR REPLACE", 1).replace("PARTITION BY toDate(Timestamp)", "PARTITION BY (toDate(Timestamp), ResourceAttributes)"))
    request = logs(service, *[time.time_ns()] * 3)
    request.resource_logs.append(logs(service, *[time.time_ns()] * 2).resource_logs[0])
    request.resource_logs[0].resource.attributes.add(key="long").value.string_value = "x" * 5000
    status, answer, _ = post(server, "/v1/logs", request.SerializeToString())
    assert status == 200 and b"3 rejected: the partition key is too long" in answer, answer
    assert server.query("SELECT count() FROM otel_logs") == "2\n"


def test_no_alter_takes_a_column_from_under_a_view(own, service):
    server = own().start()
    for sql in ("ALTER TABLE otel_logs ADD COLUMN method String MATERIALIZED LogAttributes['method']", "CREATE TABLE teams (team String) ENGINE = Memory",
                "CREATE MATERIALIZED VIEW v ENGINE = MergeTree ORDER BY () AS SELECT method FROM otel_logs WHERE Body NOT IN (SELECT team FROM teams)"):
        server.query(sql)
    with pytest.raises(QueryError, match="Code: 524.*default.v needs the columns"):
        server.query("ALTER TABLE otel_logs RENAME COLUMN method TO verb")
    # That of another table may go: the sender keeps its rows until it is back.
    request = logs(service, time.time_ns()).SerializeToString()
    for change, status in (("team TO name", 503), ("name TO team", 200)):
        server.query(f"ALTER TABLE teams RENAME COLUMN {change}")
        assert post(server, "/v1/logs", request)[0] == status


@pytest.mark.parametrize("broken, mended", [
    ("RENAME DICTIONARY d TO away", "RENAME DICTIONARY away TO d"),
    ("ALTER TABLE target ADD COLUMN more UInt8 DEFAULT dictHas('e', 'a'); DETACH DICTIONARY e", "ATTACH DICTIONARY e"),
    ("ALTER TABLE otel_logs ADD COLUMN more UInt8 DEFAULT dictHas('e', Body); DETACH DICTIONARY e", "ATTACH DICTIONARY e"),
    ("ALTER TABLE otel_logs ADD CONSTRAINT c CHECK NOT dictHas('e', Body); DETACH DICTIONARY e", "ATTACH DICTIONARY e"),
    ("CREATE TABLE rest (n UInt8) ENGINE = Null; CREATE TABLE front AS rest ENGINE = Distributed(default, default, rest); CREATE MATERIALIZED VIEW before TO front AS SELECT 1 AS n FROM otel_logs;"
     "CREATE MATERIALIZED VIEW behind ENGINE = Memory AS SELECT dictHas('e', toString(n)) AS m FROM front; DETACH DICTIONARY e", "ATTACH DICTIONARY e"),
    ("EXCHANGE TABLES target AND other", "EXCHANGE TABLES target AND other"),
    ("ALTER TABLE other MODIFY COLUMN n MATERIALIZED [1], ADD COLUMN m UInt8; EXCHANGE TABLES target AND other", "EXCHANGE TABLES target AND other"),
    ("ALTER TABLE target ADD CONSTRAINT c CHECK n + 1", "ALTER TABLE target DROP CONSTRAINT c"),
    ("ALTER TABLE otel_logs ADD CONSTRAINT c CHECK length(Body)", "ALTER TABLE otel_logs DROP CONSTRAINT c"),
    ("CREATE TABLE front AS target ENGINE = Distributed(default, default, other); CREATE MATERIALIZED VIEW far TO front AS SELECT 1 AS n FROM otel_logs", "DROP VIEW far"),
    ("CREATE TABLE front (n UInt8, m UInt8 DEFAULT dictHas('e', toString(n))) ENGINE = Buffer(default, target, 1, 1, 1, 1, 1, 1, 1);"
     "CREATE MATERIALIZED VIEW far TO front AS SELECT 1 AS n FROM otel_logs; DETACH DICTIONARY e", "DROP VIEW far"),
    ("CREATE MATERIALIZED VIEW joins ENGINE = Memory AS SELECT n FROM otel_logs LEFT JOIN (SELECT k, toUInt8(k) AS n FROM words) AS known ON Body = k;"
     "INSERT INTO words VALUES ('hello')", "TRUNCATE words"),
    ("CREATE MATERIALIZED VIEW pairs ENGINE = Memory AS SELECT n FROM otel_logs CROSS JOIN (SELECT toUInt8(k) AS n FROM words) AS known;"
     "INSERT INTO words VALUES ('hello')", "TRUNCATE words"),
    ("INSERT INTO words VALUES ('a'); CREATE MATERIALIZED VIEW shares ENGINE = Memory AS SELECT (SELECT intDiv(10, count()) FROM words) AS n FROM otel_logs;"
     "TRUNCATE words", "INSERT INTO words VALUES ('a')"),
    ("CREATE MATERIALIZED VIEW back TO target AS SELECT n FROM target", "DROP VIEW back"),
])
def test_the_sender_keeps_its_rows_while_a_definition_would_fail_for_any(own, service, broken, mended):
    server = own().start()
    dictionary = "CREATE DICTIONARY {} (k String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'words')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0)".format
    for sql in ("CREATE TABLE words (k String) ORDER BY k", dictionary("d"), dictionary("e"),
                "CREATE TABLE target (n UInt8) ORDER BY ()", "CREATE TABLE other (n Array(UInt8)) ORDER BY ()",
                "CREATE MATERIALIZED VIEW v TO target AS SELECT dictHas('d', Body) AS n FROM otel_logs"):
        server.query(sql)
    request = logs(service, time.time_ns()).SerializeToString()
    for change, status in ((broken, 503), (mended, 200)):
        for sql in change.split(";"):
            server.query(sql)
        assert post(server, "/v1/logs", request)[0] == status
    assert server.query("SELECT (SELECT count() FROM otel_logs), count() FROM target") == "1\t1\n"


@pytest.mark.parametrize("rest", [
    "otel_logs INNER JOIN {} ON Body = k",
    "otel_logs LEFT JOIN {} ON Body = k SETTINGS max_rows_to_read = 200000",
    "(SELECT Body FROM otel_logs WHERE Body != '1') AS own LEFT JOIN {} ON Body = k",
])
def test_and_while_a_large_table_fails_in_a_join(own, service, rest):
    server = own().start()
    server.query("CREATE TABLE words ORDER BY k AS SELECT toString(number) AS k, '1' AS v FROM numbers(110000)")
    joined = rest.format("(SELECT k, toUInt8(v) AS n FROM words) AS known")
    server.query(f"CREATE MATERIALIZED VIEW v ENGINE = Memory AS SELECT n, throwIf(Body = '7') AS thrown FROM {joined}")
    # Its own rows may still be at fault, and trials leave the tries for finding them.
    assert send_bodies(server, service, *map(str, range(1000))).rejected_log_records == 1
    server.query("INSERT INTO words VALUES ('a', 'never')")
    assert post(server, "/v1/logs", logs(service, time.time_ns()).SerializeToString())[0] == 503


@pytest.mark.parametrize("definition", [
    "ALTER TABLE otel_logs ADD CONSTRAINT c CHECK NOT dictHas('d', Body)",
    "CREATE MATERIALIZED VIEW v ENGINE = Memory AS SELECT dictHas('d', Body) AS n FROM otel_logs",
    "CREATE MATERIALIZED VIEW v ENGINE = Memory AS SELECT Body FROM otel_logs WHERE Body IN (SELECT k FROM words) SETTINGS max_rows_in_set = 1",
])
def test_and_while_another_table_has_outgrown_a_limit(own, service, definition):
    server = own().start()
    for sql in ("CREATE TABLE words (k String) ORDER BY k",
                "CREATE DICTIONARY d (k String) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k FROM words SETTINGS max_rows_to_read = 1')) "
                "LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0)", definition):
        server.query(sql)
    request = logs(service, time.time_ns()).SerializeToString()
    for change, status in (("INSERT INTO words VALUES ('a'), ('b')", 503), ("TRUNCATE words", 200)):
        server.query(change)
        assert post(server, "/v1/logs", request)[0] == status
    assert count(server, service) == 1


@pytest.mark.parametrize("value", ["toIPv4(any(Body))", "any(Body)", "intDiv(count(), countIf(Body = 'rare'))"])
def test_but_not_where_an_aggregate_of_its_rows_fails_as_that_of_none(own, service, value):
    server = own().start()
    server.query("CREATE TABLE target (n IPv4) ENGINE = Memory")
    server.query(f"CREATE MATERIALIZED VIEW v TO target AS SELECT {value} AS n FROM otel_logs")
    assert post(server, "/v1/logs", logs(service, time.time_ns()).SerializeToString())[0] == 400


def test_but_not_for_a_definition_that_its_rows_do_not_reach(own, service):
    server = own().start()
    for sql in ("CREATE TABLE rare (Body String) ENGINE = Null", "CREATE TABLE teams (team String) ENGINE = Memory",
                "CREATE MATERIALIZED VIEW picks TO rare AS SELECT Body FROM otel_logs WHERE Body = 'rare'",
                "CREATE MATERIALIZED VIEW broken ENGINE = Memory AS SELECT Body FROM rare WHERE Body IN (SELECT team FROM teams)", "DROP TABLE teams",
                "CREATE MATERIALIZED VIEW fails ENGINE = Memory AS SELECT throwIf(Body != 'rare') AS n FROM otel_logs"):
        server.query(sql)
    assert post(server, "/v1/logs", logs(service, time.time_ns()).SerializeToString())[0] == 400


@pytest.mark.parametrize("query, refused, taken", [
    ("quantileState(n) AS q", "MODIFY COLUMN n UInt32", "MODIFY COLUMN n DEFAULT 2"),
    ("*", "RENAME COLUMN n TO m", "MODIFY COLUMN n UInt32"),
    ("*", "MODIFY COLUMN n MATERIALIZED 1", "ADD COLUMN m UInt8"),
])
def test_nor_what_a_view_gives_its_table(own, service, query, refused, taken):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD COLUMN n UInt16 DEFAULT 1")
    server.query(f"CREATE MATERIALIZED VIEW v ENGINE = MergeTree ORDER BY () AS SELECT {query} FROM otel_logs")
    with pytest.raises(QueryError, match="Code: 524.*default.v needs the columns"):
        server.query(f"ALTER TABLE otel_logs {refused}")
    server.query(f"ALTER TABLE otel_logs {taken}")
    assert post(server, "/v1/logs", logs(service, time.time_ns()).SerializeToString())[0] == 200
    assert server.query("SELECT count() FROM v") == "1\n"


def test_a_record_is_too_large_by_what_would_be_stored(own, service):
    server = own().start()
    request = logs(service, *[time.time_ns()] * 2)
    request.resource_logs[0].scope_logs[0].log_records[0].body.bytes_value = bytes(13 << 20)
    status, answer, _ = post(server, "/v1/logs", request.SerializeToString())
    assert status == 200 and b"1 rejected: the record is larger" in answer, answer
    assert count(server, service) == 1


def test_so_is_a_span_with_its_events_and_links(own):
    server, now = own().start(), time.time_ns()
    request = ExportTraceServiceRequest()
    spans = request.resource_spans.add().scope_spans.add().spans
    large, _ = (spans.add(trace_id=b"t" * 16, span_id=b"s" * 8, name=name, start_time_unix_nano=now) for name in ("large", "small"))
    for owner in (large, large.events.add(), large.links.add()):
        owner.attributes.add(key="k").value.bytes_value = bytes(9 << 19)
    status, answer, _ = post(server, "/v1/traces", request.SerializeToString())
    assert status == 200 and b"1 rejected: the record is larger" in answer, answer
    assert server.query("SELECT SpanName FROM otel_traces") == "small\n"


def test_an_array_that_no_ttl_reads_need_not_fit_its_nested(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD COLUMN `n.size` Array(UInt64) DEFAULT [length(Body)], ADD COLUMN `n.text` Array(String) DEFAULT [Body], "
                 "MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(n.text[1]))")
    assert send_bodies(server, service, *WORDS).rejected_log_records == 3
    assert server.query("SELECT n.size[1] FROM otel_logs").split() == ["1"] * 4


@pytest.mark.parametrize("definition", ["MODIFY TTL toDateTime(Timestamp) + INTERVAL 1 DAY WHERE dictHas('default.d', Body)",
                                        "ADD COLUMN listed UInt8 MATERIALIZED dictHas('default.d', Body), MODIFY TTL toDateTime(Timestamp) + INTERVAL 1 DAY WHERE listed"])
def test_a_dictionary_that_has_outgrown_a_limit_costs_no_row(own, service, definition):
    server = own().start()
    server.query("CREATE TABLE words (k String, v UInt8) ENGINE = MergeTree ORDER BY k")
    server.query("CREATE DICTIONARY d (k String, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(QUERY 'SELECT k, v FROM words SETTINGS max_rows_to_read = 1')) "
                 "LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0)")
    server.query(f"ALTER TABLE otel_logs {definition}")
    server.query("INSERT INTO words VALUES ('a', 1), ('b', 2)")
    assert server.stop() == 0
    assert send_bodies(server.start(), service, *WORDS).rejected_log_records == 0
    assert count(server, service) == len(WORDS)


def test_what_fails_for_any_row_refuses_the_request(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD CONSTRAINT odd CHECK length(Body)")
    status, answer, _ = post(server, "/v1/logs", logs(service, time.time_ns()).SerializeToString())
    assert status == 503 and b"does not return a value of type UInt8" in answer, answer


def test_the_times_of_traces_are_those_of_the_spans_that_are_stored(own):
    server = own().start()
    server.query("ALTER TABLE otel_traces MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(SpanName))")
    now = time.time_ns()
    assert send_spans(server, (1, "1", now, now), (2, "never", now, now)) == 1
    assert server.query("SELECT TraceId FROM otel_traces_trace_id_ts") == server.query("SELECT TraceId FROM otel_traces")


@pytest.mark.parametrize("view", ["ENGINE = Memory AS SELECT toUInt16(Body) AS n FROM otel_logs", "TO numbers AS SELECT Body AS n FROM otel_logs",
                                  "TO numbers AS SELECT sum(toUInt16(Body)) AS n FROM otel_logs GROUP BY ServiceName"])
def test_a_view_that_fails_for_some_rows_costs_no_others(own, service, view):
    server = own().start()
    server.query("CREATE TABLE numbers (n UInt16) ENGINE = Memory")
    server.query("CREATE MATERIALIZED VIEW bodies ENGINE = Memory AS SELECT Body FROM otel_logs")
    server.query(f"CREATE MATERIALIZED VIEW v {view}")
    told = send_bodies(server, service, *WORDS)
    assert told.rejected_log_records == 3
    assert told.error_message.startswith("3 rejected: a materialized view fails") and "'never'" in told.error_message and "default.v" in told.error_message
    for table in ("otel_logs", "bodies"):
        assert server.query(f"SELECT Body FROM {table} ORDER BY Body").split() == ["1", "2", "3", "4"]
    assert server.query("SELECT sum(toUInt16(n)) FROM v") == "10\n"


@pytest.mark.parametrize("bad, most", [(3, 3), (20, 500)])
def test_of_many_such_rows_the_neighbours_go_too_and_are_counted(own, service, bad, most):
    server = own().start()
    server.query("CREATE MATERIALIZED VIEW v ENGINE = Memory AS SELECT toUInt16(Body) AS n FROM otel_logs")
    bodies = ["never" if n % (3000 // bad) == 7 else str(n) for n in range(3000)]
    rejected = send_bodies(server, service, *bodies).rejected_log_records
    assert bad <= rejected <= most
    assert count(server, service) == int(server.query("SELECT uniqExact(n) FROM v")) == int(server.query("SELECT count() FROM v")) == 3000 - rejected


def test_so_are_the_times_of_traces_where_a_view_fails(own):
    server, now = own().start(), time.time_ns()
    server.query("ALTER TABLE otel_traces_trace_id_ts ADD COLUMN short String MATERIALIZED left(TraceId, 2)")
    server.query("CREATE MATERIALIZED VIEW v ENGINE = Memory AS SELECT toUInt16(CAST(SpanName AS String)) AS n FROM otel_traces")
    assert send_spans(server, *[(trace, "never" if trace % 2 else "1", now, now) for trace in range(1, 9)]) == 4
    assert server.query("SELECT short FROM otel_traces_trace_id_ts ORDER BY ALL").split() == ["02", "04", "06", "08"]


@pytest.mark.parametrize("rest", ["LEFT JOIN few ON length(Body) = k SETTINGS max_rows_to_read = 1500", "LIMIT 2"])
def test_each_try_of_a_view_has_its_own_limits(own, service, rest):
    server = own().start()
    server.query("CREATE TABLE few ENGINE = MergeTree ORDER BY k AS SELECT number AS k FROM numbers(1000)")
    server.query(f"CREATE MATERIALIZED VIEW v ENGINE = Memory AS SELECT toUInt16(Body) AS n FROM otel_logs {rest}")
    rejected = send_bodies(server, service, *WORDS).rejected_log_records
    assert 0 < rejected <= 3 and count(server, service) == len(WORDS) - rejected
