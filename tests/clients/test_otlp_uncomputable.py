"""Rows of OTLP for which a CHECK or a TTL of their table cannot be computed: they alone are refused, and their sender is told why."""
import time

import pytest

from test_otlp_http import count, logs, post, send_bodies, send_spans, service  # noqa: F401

WORDS = ["1", "never", "2", "3", "soon", "later", "4"]
DEFINITIONS = {
    "the time of a TTL": "MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(Body))",
    "the condition of a TTL": "MODIFY TTL toDateTime(Timestamp) + INTERVAL 1 DAY WHERE toUInt16(Body) > 2",
    "the TTL of a column": "MODIFY COLUMN ScopeName String TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(Body))",
    "a column that a TTL reads": "ADD COLUMN until DateTime MATERIALIZED toDateTime(Timestamp) + toIntervalDay(toUInt16(Body)), MODIFY TTL until",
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
    assert told.error_message.startswith("3 rejected: a CHECK or a TTL cannot be computed (the first in otel_logs: ") and "'never'" in told.error_message
    assert send_bodies(server, service, "none", "of these").rejected_log_records == 2
    server.query("OPTIMIZE TABLE otel_logs FINAL")
    assert server.query("SELECT Body, ScopeName FROM otel_logs ORDER BY Body").split() == ["1", "2", "3", "4"]
    assert server.query("SELECT lot FROM otel_logs ORDER BY lot") == server.query("SELECT lot FROM lots ORDER BY lot")


def test_thousands_of_rows_that_fail_among_others(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(LogAttributes['days'])), ADD CONSTRAINT few CHECK LogAttributes['days'] != '2'")
    request = logs(service, *[time.time_ns()] * 3000)
    for n, record in enumerate(request.resource_logs[0].scope_logs[0].log_records):
        record.attributes.add(key="n").value.int_value = n
        if n % 3:
            record.attributes.add(key="days").value.int_value = n % 3
    status, answer, _ = post(server, "/v1/logs", request.SerializeToString())
    assert status == 200 and b"1000 rejected: a CHECK does not hold" in answer and b"1000 rejected: a CHECK or a TTL cannot" in answer, answer
    assert server.query("SELECT count(), countIf(toUInt32(LogAttributes['n']) % 3 = 1) FROM otel_logs") == "1000\t1000\n"


def test_a_default_that_no_ttl_reads_refuses_nothing_beside_one_that_fails(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD COLUMN n UInt8 MATERIALIZED intDiv(1, length(Body) - 2), MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(Body))")
    assert send_bodies(server, service, "1", "10", "x").rejected_log_records == 1
    assert count(server, service) == 2


def test_what_fails_for_any_row_refuses_the_request(own, service):
    server = own().start()
    server.query("ALTER TABLE otel_logs ADD CONSTRAINT odd CHECK length(Body)")
    status, answer, _ = post(server, "/v1/logs", logs(service, time.time_ns()).SerializeToString())
    assert status == 400 and b"does not return a value of type UInt8" in answer, answer


def test_the_times_of_traces_are_those_of_the_spans_that_are_stored(own):
    server = own().start()
    server.query("ALTER TABLE otel_traces MODIFY TTL toDateTime(Timestamp) + toIntervalDay(toUInt16(SpanName))")
    now = time.time_ns()
    assert send_spans(server, (1, "1", now, now), (2, "never", now, now)) == 1
    assert server.query("SELECT TraceId FROM otel_traces_trace_id_ts") == server.query("SELECT TraceId FROM otel_traces")
