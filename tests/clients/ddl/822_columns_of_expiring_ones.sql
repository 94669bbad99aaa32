-- What older rows compute of a column outlives that one's values, as behind a merge or a mutation in ClickHouse.
CREATE TABLE p (t DateTime, body String) ENGINE = MergeTree ORDER BY t;
INSERT INTO p VALUES ('2020-01-01 00:00:00', 'status=500'), ('2090-01-01 00:00:00', 'status=200');
ALTER TABLE p ADD COLUMN st String DEFAULT extract(body, '=(.*)'), ADD COLUMN class String MATERIALIZED substring(st, 1, 1);
ALTER TABLE p DELETE WHERE t > '2080-01-01' SETTINGS mutations_sync = 2;
ALTER TABLE p MODIFY COLUMN body String TTL t + INTERVAL 7 DAY SETTINGS mutations_sync = 2;
SELECT body, st, class FROM p;
OPTIMIZE TABLE p FINAL;
SELECT body, st, class FROM p;

-- Values that have expired stay away.
ALTER TABLE p ADD COLUMN late String DEFAULT concat('<', body, '>');
SELECT late FROM p;

INSERT INTO p;
INSERT INTO p (t) SETTINGS async_insert = 1;

-- One ALTER does not take both the default of older rows and what it reads.
CREATE TABLE t (k UInt32, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'x');
ALTER TABLE t ADD COLUMN d String DEFAULT s;
ALTER TABLE t MODIFY COLUMN d REMOVE DEFAULT, DROP COLUMN s;
ALTER TABLE t MODIFY COLUMN d String DEFAULT '', DROP COLUMN s;
ALTER TABLE t MODIFY COLUMN d LowCardinality(String) DEFAULT '', DROP COLUMN s;
SELECT * FROM t;
ALTER TABLE t DROP COLUMN d, DROP COLUMN s;
SELECT * FROM t;

CREATE TABLE retyped (k UInt32, s String) ENGINE = MergeTree ORDER BY k;
ALTER TABLE retyped ADD COLUMN d String DEFAULT s;
ALTER TABLE retyped MODIFY COLUMN s LowCardinality(String), MODIFY COLUMN d REMOVE DEFAULT, DROP COLUMN s;

-- A default that comes with the TTL is the one that counts.
CREATE TABLE r (t DateTime, body String) ENGINE = MergeTree ORDER BY t;
INSERT INTO r VALUES ('2090-01-01 00:00:00', 'x');
ALTER TABLE r ADD COLUMN n UInt32 DEFAULT toUInt32(body);
ALTER TABLE r MODIFY COLUMN n UInt32 DEFAULT toUInt32OrZero(body) + 1, MODIFY COLUMN body String TTL t + INTERVAL 7 DAY SETTINGS mutations_sync = 2;
SELECT body, n FROM r;

-- A view shows the TTL of a column of its own table.
CREATE MATERIALIZED VIEW mv (t DateTime, body String TTL t + INTERVAL 7 DAY) ENGINE = MergeTree ORDER BY t AS SELECT t, body FROM r;
ALTER TABLE mv MODIFY QUERY SELECT t, upper(body) AS body FROM r;
INSERT INTO r (t, body) VALUES ('2090-01-01 00:00:00', 'y');
SELECT body FROM mv;

-- Also where the statement has given the column two other types before.
CREATE TABLE twice (k UInt8, a UInt32, b UInt32 DEFAULT a + 1) ENGINE = MergeTree ORDER BY k;
INSERT INTO twice (k, a) VALUES (1, 10);
ALTER TABLE twice MODIFY COLUMN a UInt64, MODIFY COLUMN a String, MODIFY COLUMN b REMOVE DEFAULT, DROP COLUMN a;
SELECT * FROM twice;
