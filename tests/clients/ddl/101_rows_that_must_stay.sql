-- Statements that must not take or change rows: those that are refused, and those that mean others.
SET mutations_sync = 2;

CREATE TABLE t (k UInt8, a Int32) ENGINE = MergeTree PARTITION BY k ORDER BY k;
INSERT INTO t VALUES (1, 300), (2, 20), (255, 5);
ALTER TABLE t DROP PARTITION 257;
ALTER TABLE t DROP PARTITION -1;
ALTER TABLE t DROP PARTITION 2.5;
ALTER TABLE t DROP PARTITION '257';
ALTER TABLE t DROP PARTITION ID '';
ALTER TABLE t DELETE IN PARTITION 257 WHERE 1;
ALTER TABLE t DROP PARTITION 1, DROP PARTITION 'x';
ALTER TABLE t DELETE WHERE 1, UPDATE nope = 1 WHERE 1;
ALTER TABLE t UPDATE a = 5 WHERE 1, UPDATE k = 1 WHERE 1;
ALTER TABLE t UPDATE a = 5 WHERE 1, DELETE WHERE nope;
SELECT * FROM t ORDER BY ALL;
ALTER TABLE t DETACH PARTITION 1;
ALTER TABLE t CLEAR COLUMN a;
ALTER TABLE t ATTACH PARTITION 1;
SELECT * FROM t ORDER BY ALL;
DELETE FROM t WHERE _partition_id = '2';
SELECT * FROM t ORDER BY ALL;

CREATE TABLE source (k UInt8, a Int32) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW v TO t AS SELECT k, a FROM source;
ALTER TABLE v DELETE WHERE 1;
ALTER TABLE v UPDATE a = 1 WHERE 1;
ALTER TABLE v DROP PARTITION 1;
OPTIMIZE TABLE v;
SELECT * FROM t ORDER BY ALL;

CREATE TABLE named (d Date, s String) ENGINE = MergeTree PARTITION BY (d, s) ORDER BY s;
INSERT INTO named VALUES ('2020-01-01', 'a'), ('2020-01-02', 'a');
ALTER TABLE named DROP PARTITION ('2020-01-01 10:00:00', 'a');
ALTER TABLE named DROP PARTITION (toDateTime('2020-01-01 10:00:00'), 'a');
ALTER TABLE named DROP PARTITION (20200101, 'a');
ALTER TABLE named DROP PARTITION ID '20200101a';
ALTER TABLE named DROP PARTITION (toDate('2020-01-02'), 'a');
SELECT * FROM named;

CREATE TABLE keyed (a Int32, m Int32 MATERIALIZED a) ENGINE = ReplacingMergeTree ORDER BY m;
INSERT INTO keyed VALUES (1), (2), (3);
ALTER TABLE keyed UPDATE a = 2 WHERE 1;
SELECT a, m FROM keyed FINAL ORDER BY m;

-- From 10:00 on it is tomorrow in the session's zone.
CREATE TABLE expiring (d DateTime, a Int32 TTL toDate(d) + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY d TTL toDate(d) + INTERVAL 1 DAY;
INSERT INTO expiring VALUES (now() + 60, 5);
SELECT a FROM expiring SETTINGS session_timezone = 'Pacific/Kiritimati';
OPTIMIZE TABLE expiring FINAL SETTINGS session_timezone = 'Pacific/Kiritimati';
SELECT a FROM expiring;

CREATE TABLE retyped (k UInt8, at String, pair Tuple(x Int32, y Int32), e Enum8('a' = 1, 'b' = 2)) ENGINE = MergeTree ORDER BY k;
INSERT INTO retyped VALUES (1, '2020-01-02 23:00:00', (1, 2), 'a');
ALTER TABLE retyped MODIFY COLUMN at DateTime, MODIFY COLUMN pair Tuple(y Int32, z String, x Int32), MODIFY COLUMN e Enum8('c' = 1, 'b' = 2);
SELECT toUInt32(at), pair, e FROM retyped SETTINGS session_timezone = 'Asia/Tokyo';

CREATE TABLE pairs (a Tuple(x Int8, y Int8), b Tuple(y Int16, x Int16)) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO pairs VALUES ((1, 2), (1, 2));
SELECT a = b, a IN (SELECT b FROM pairs), [a, b] FROM pairs;
SELECT CAST(a, 'Tuple(y Int8, x Int8)'), CAST(a, 'Tuple(p Int8, q Int8)'), CAST(a, 'Tuple(y String)'), CAST([a], 'Array(Tuple(y Int8, z Nullable(Int8)))') FROM pairs;
SELECT CAST(a, 'Tuple(z String)') FROM pairs;
INSERT INTO pairs SELECT b, a FROM pairs;
SELECT * FROM pairs ORDER BY ALL;

-- Values that are shown alike.
CREATE TABLE alike (t DateTime('Europe/Berlin'), s String) ENGINE = MergeTree PARTITION BY (t, s) ORDER BY s;
INSERT INTO alike VALUES (1603585800, 'a'), (1603589400, 'a'), (1603585800, '\xfe'), (1603585800, '\xff');
ALTER TABLE alike DROP PARTITION (1603589400, 'a');
ALTER TABLE alike DROP PARTITION (1603585800, '\xff');
SELECT toUInt32(t), hex(s) FROM alike ORDER BY ALL;

CREATE TABLE in_order (k Int32, x Int32, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO in_order VALUES (1, 3000, '1'), (2, 0, 'x');
ALTER TABLE in_order UPDATE x = x / 10 WHERE 1, MODIFY COLUMN x Int8, MODIFY COLUMN x Int16;
ALTER TABLE in_order DELETE WHERE k = 2, MODIFY COLUMN s Int32;
ALTER TABLE in_order UPDATE s = x + 1 WHERE 1, RENAME COLUMN s TO c;
SELECT * FROM in_order;
