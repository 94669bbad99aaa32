"""What a start does to the TTL of the OpenTelemetry tables where statements have changed, moved or replaced them."""
import re

import pytest

from test_otlp_http import post


@pytest.mark.parametrize("ttl", ["toDateTime(Timestamp) + INTERVAL 7 DAY WHERE Body != 'kept', toDateTime(Timestamp) + INTERVAL 365 DAY", "toDateTime(Timestamp) + INTERVAL 7 DAY WHERE Body != 'kept'",
                                 "toDateTime(Timestamp) + toIntervalDay(365)"])
def test_a_flag_that_is_raised_ends_no_rule_that_may_keep_rows_longer(own, ttl):
    server = own("--retention-logs", "7d").start()
    server.query(f"ALTER TABLE otel_logs MODIFY TTL {ttl}")
    shown = server.query("SHOW CREATE otel_logs")
    server.stop()
    server.flags[1] = "14d"
    assert server.start().query("SHOW CREATE otel_logs") == shown
    server.stop()
    server.flags[1] = "10d"
    assert "toIntervalDay(10)" in server.start().query("SHOW CREATE otel_logs"), "one that is lowered does"


@pytest.mark.parametrize("away, back", [
    (["DETACH TABLE otel_logs"], ["ATTACH TABLE otel_logs"]),
    (["RENAME TABLE otel_logs TO old"], []),
    (["CREATE TABLE n AS otel_logs", "EXCHANGE TABLES otel_logs AND n"], ["EXCHANGE TABLES otel_logs AND n"]),
])
@pytest.mark.parametrize("flags", [[], ["--retention-logs", "400d"]])
def test_a_table_that_is_away_at_a_start_leaves_its_retention(own, away, back, flags):
    server = own("--retention-logs", "365d").start()
    for sql in away:
        server.query(sql)
    server.stop()
    server.flags = flags
    server.start()
    for sql in (*back, "DROP TABLE otel_metrics_summary"):
        server.query(sql)
    assert post(server, "/v1/metrics", b"")[0] == 200 and server.query("EXISTS otel_metrics_summary") == "1\n"
    assert f"toIntervalDay({400 if flags and 'EXCHANGE' not in away[-1] else 365})" in server.query("SHOW CREATE otel_logs")


def test_a_flag_has_changed_once_and_whatever_was_in_its_place_then(own):
    def ttl_under(*flags):
        server.stop()
        server.flags = ["--retention-logs", *flags] if flags else []
        return int(re.search(r"toIntervalDay\((\d+)\)", server.start().query("SHOW CREATE otel_logs"))[1])
    server = own("--retention-logs", "90d").start()
    server.query("DETACH TABLE otel_logs")
    server.stop()
    server.flags[1] = "7d"
    server.start().query("ATTACH TABLE otel_logs")
    assert (ttl_under("7d"), ttl_under()) == (90, 90)
    for sql in ("CREATE TABLE n AS otel_logs", "EXCHANGE TABLES n AND otel_logs"):
        server.query(sql)
    assert ttl_under("365d") == 90
    server.query("DROP TABLE n")
    assert ttl_under() == 90
    server.query("DROP TABLE otel_logs")
    assert post(server, "/v1/logs", b"")[0] == 200 and ttl_under() == 365
