-- The TTL stays in force, and the values for which it fails have not expired.
CREATE TABLE t (k UInt8, days String, d DateTime, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, '1', '2090-01-01', 'a'), (2, 'x', '2020-01-01', 'b'), (3, '', '2090-01-01', 'c');
-- code: 6
ALTER TABLE t MODIFY COLUMN s TTL d + toIntervalDay(toUInt8(days));
SELECT * FROM t ORDER BY k;
SELECT k, s, upper(s) FROM t WHERE s > 'a' ORDER BY k;
INSERT INTO t VALUES (4, 'x', '2090-01-01', 'd');

-- Also where it was not applied.
CREATE TABLE u (k UInt8, n UInt8, d DateTime, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO u SELECT number, number % 3, '2090-01-01', 'a' FROM numbers(200);
ALTER TABLE u MODIFY COLUMN s TTL d + toIntervalDay(intDiv(6, n)) SETTINGS materialize_ttl_after_modify = 0;
SELECT s, count() FROM u GROUP BY s;
