-- An UPDATE of what a TTL reads applies it.
CREATE TABLE t (d Date, k Int32, gone UInt8, v UInt8) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 1 DAY WHERE gone = 1;
INSERT INTO t VALUES ('2020-01-01', 1, 0, 0), ('2020-01-01', 2, 0, 0), ('2120-01-01', 3, 0, 0);
ALTER TABLE t UPDATE gone = 1 WHERE k != 2 SETTINGS mutations_sync = 2;
SELECT k FROM t ORDER BY k;
CREATE TABLE g (d Date, k Int32, v UInt8) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 1 DAY GROUP BY k SET v = sum(v);
INSERT INTO g VALUES ('2120-01-01', 1, 1), ('2120-01-01', 1, 2), ('2120-01-01', 2, 4), ('2120-01-01', 2, 8);
ALTER TABLE g UPDATE d = '2020-01-01' WHERE k = 1 SETTINGS mutations_sync = 2;
SELECT k, v FROM g ORDER BY ALL;
CREATE TABLE p (d Date, k Int32) ENGINE = MergeTree PARTITION BY k ORDER BY k TTL d + INTERVAL 1 DAY;
INSERT INTO p VALUES ('2120-01-01', 1), ('2120-01-01', 2), ('2120-01-01', 3);
ALTER TABLE p UPDATE d = '2020-01-01' IN PARTITION 2 WHERE 1 SETTINGS mutations_sync = 2;
SELECT k FROM p ORDER BY k;
CREATE TABLE r (k Int32, n UInt64) ENGINE = MergeTree ORDER BY k;
INSERT INTO r SELECT number, 99 FROM numbers(5);
ALTER TABLE r UPDATE n = rowNumberInAllBlocks() WHERE 1 SETTINGS mutations_sync = 2;
ALTER TABLE r UPDATE _row_exists = 0 WHERE k = 1 SETTINGS mutations_sync = 2;
SELECT * FROM r ORDER BY k;
-- ours: beside the condition of a mutation
ALTER TABLE r UPDATE n = rowNumberInAllBlocks() WHERE k > 2 SETTINGS mutations_sync = 2;
-- ours: beside the condition of a mutation
ALTER TABLE r DELETE WHERE k > 0 AND rowNumberInAllBlocks() % 2 = 0 SETTINGS mutations_sync = 2;
-- NULL is an open end of a range, also where the dictionary declares none.
CREATE TABLE s (id UInt64, a Nullable(Date), b Nullable(Date), v String) ENGINE = Memory;
INSERT INTO s VALUES (1, '2020-01-01', NULL, 'since'), (2, NULL, '2020-01-01', 'until');
CREATE DICTIONARY d (id UInt64, a Date, b Date, v String) PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE s)) LAYOUT(RANGE_HASHED()) RANGE(MIN a MAX b) LIFETIME(0);
SELECT dictGet(d, 'v', 1, toDate('2100-01-01')), dictGet(d, 'v', 2, toDate('1980-01-01')), dictGet(d, 'v', 2, toDate('2100-01-01'));
SELECT * FROM d ORDER BY id;
-- A row for which a TTL fails would keep its partition from expiring.
CREATE TABLE f (id UInt64, ts String, n String, v UInt8 TTL toDateTime(n)) ORDER BY id TTL parseDateTimeBestEffort(ts) + INTERVAL 1 YEAR WHERE intDiv(1, id) >= 0;
INSERT INTO f VALUES (1, '', '2090-01-01', 1);
INSERT INTO f VALUES (0, '2090-01-01', '2090-01-01', 1);
INSERT INTO f VALUES (1, '2090-01-01', 'x', 1);
INSERT INTO f VALUES (2, '2020-01-01 00:00:00', '2090-01-01', 1), (3, '2090-01-01 00:00:00', '2090-01-01', 1);
OPTIMIZE TABLE f FINAL;
SELECT id FROM f;
