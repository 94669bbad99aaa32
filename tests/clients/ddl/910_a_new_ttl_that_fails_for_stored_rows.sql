-- The TTL stays in force. It can be applied once the rows for which it fails are changed or gone.
CREATE TABLE t (k UInt8, days String, d DateTime) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'x', '2090-01-01'), (2, '1', '2020-01-01'), (3, '1', '2090-01-01');
-- code: 6
ALTER TABLE t MODIFY TTL d + toIntervalDay(toUInt8(days));
SELECT * FROM t ORDER BY k;
ALTER TABLE t UPDATE days = '2' WHERE days = 'x' SETTINGS mutations_sync = 2;
ALTER TABLE t MATERIALIZE TTL SETTINGS mutations_sync = 2;
SELECT * FROM t ORDER BY k;
