-- Of equal extremes the earlier INSERT's stays, however many threads read the table.
CREATE TABLE last (k UInt32, m AggregateFunction(argMax, String, DateTime)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO last SELECT number, argMaxState('first', toDateTime(1)) FROM numbers(70000) GROUP BY number;
INSERT INTO last SELECT number, argMaxState('second', toDateTime(1)) FROM numbers(70000) GROUP BY number;
SELECT finalizeAggregation(m) AS x, count() FROM last FINAL GROUP BY x ORDER BY x;
OPTIMIZE TABLE last FINAL;
SELECT finalizeAggregation(m) AS x, count() FROM last GROUP BY x ORDER BY x;

-- DISTINCT keeps the order of the block, which says what a ReplacingMergeTree keeps.
CREATE TABLE raw (k UInt32, i UInt64) ENGINE = Null;
CREATE TABLE latest (k UInt32, i UInt64) ENGINE = ReplacingMergeTree ORDER BY k;
CREATE MATERIALIZED VIEW once TO latest AS SELECT DISTINCT k, i FROM raw;
INSERT INTO raw SELECT number % 10, number FROM numbers(110000);
SELECT k, i FROM latest FINAL ORDER BY k;

-- A view sees the whole block however much it makes of it, and a retry is known whatever it makes the second time.
CREATE TABLE small (n UInt64) ENGINE = MergeTree ORDER BY n SETTINGS non_replicated_deduplication_window = 100;
CREATE TABLE large (k UInt64, c UInt64, s String) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW grows TO large AS SELECT n % 3200 AS k, count() AS c, repeat('x', 10000) AS s FROM small WHERE n NOT IN (SELECT k FROM large) GROUP BY k;
INSERT INTO small SETTINGS insert_deduplication_token = 'a' SELECT number % 3200 FROM numbers(6400);
SELECT count(), sum(c) FROM large;
INSERT INTO small SETTINGS insert_deduplication_token = 'a' SELECT number % 3200 FROM numbers(6400);
SELECT count() FROM small;
TRUNCATE TABLE large;
DROP VIEW grows;
CREATE MATERIALIZED VIEW grows TO large AS SELECT n AS k, 1 AS c, rightPad(toString(n), 10000, 'x') AS s FROM small;
-- ours: insert fewer rows at once
INSERT INTO small SELECT number FROM numbers(8000);

-- Folded rows of more bytes than an entry has.
CREATE TABLE wide (k UInt16, s SimpleAggregateFunction(max, String)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO wide SELECT number, randomString(300000 + number % 2) FROM numbers(300);
INSERT INTO wide SELECT number, '' FROM numbers(300);
OPTIMIZE TABLE wide FINAL;
SELECT count(), sum(length(s)) FROM wide;
