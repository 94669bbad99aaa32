-- ClickHouse does not read what its keys leave out, so a condition does not fail for it, although it stands first.
CREATE TABLE t (ts DateTime64(9), service LowCardinality(String), a Map(String, String)) ENGINE = MergeTree PARTITION BY toDate(ts) ORDER BY (service, toDateTime(ts))
TTL toDateTime(ts) + INTERVAL 70 YEAR;
INSERT INTO t VALUES ('2024-01-01 10:00:00', 'a', {'status': 'none'}), ('2024-01-02 10:00:00', 'b', {'status': '500'}), ('2024-01-03 10:00:00', 'c', {'status': '200'});
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND ts > '2024-01-02 00:00:00';
SELECT * FROM t WHERE toInt32(a['status']) >= 500 AND (ts >= toDateTime(1704153600) AND ts <= toDateTime(1704412800));
SELECT service FROM t WHERE toInt32(a['status']) >= 100 AND ts BETWEEN '2024-01-02 00:00:00' AND '2024-01-05 00:00:00' ORDER BY ts DESC LIMIT 5;
SELECT service, count() FROM t WHERE toInt32(a['status']) >= 500 AND toDate(ts) = '2024-01-02' GROUP BY service;
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND toStartOfDay(ts) >= '2024-01-02 00:00:00';
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND toStartOfInterval(ts, INTERVAL 1 MINUTE) >= '2024-01-02 00:00:00';
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND toDateTime(ts) >= '2024-01-02 00:00:00';
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND toYYYYMMDD(ts) >= 20240102;
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND service > 'a';
SELECT count() FROM t PREWHERE toInt32(a['status']) >= 500 WHERE ts > '2024-01-02 00:00:00';
CREATE VIEW failed AS SELECT ts, service FROM t WHERE toInt32(a['status']) >= 500;
SELECT * FROM failed WHERE ts > '2024-01-02 00:00:00';
SELECT f.service, n FROM failed AS f JOIN (SELECT 'b' AS service, 1 AS n) AS o ON f.service = o.service WHERE f.ts > '2024-01-02 00:00:00';
OPTIMIZE TABLE t FINAL;
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND ts > '2024-01-02 00:00:00';
-- It fails for the rows that are read.
SELECT count() FROM t WHERE toInt32(a['status']) >= 500 AND ts > '2024-01-01 00:00:00';
-- A condition on a key that may fail itself stays behind those that guard it.
CREATE TABLE keyed (k String, kind String) ENGINE = MergeTree ORDER BY k;
INSERT INTO keyed VALUES ('1', 'number'), ('x', 'word');
SELECT k FROM keyed WHERE kind = 'number' AND toInt32(k) = 1 SETTINGS optimize_move_to_prewhere = 0, use_primary_key = 0;
CREATE TABLE timed (ts DateTime64(3), is_known UInt8) ENGINE = MergeTree ORDER BY ts;
INSERT INTO timed VALUES ('1900-01-01 00:00:00', 0), ('2024-01-01 10:00:00', 1);
SELECT ts FROM timed WHERE is_known AND toUnixTimestamp(ts) != 5 SETTINGS optimize_move_to_prewhere = 0, use_primary_key = 0;
SELECT ts FROM timed WHERE is_known AND toStartOfInterval(ts, INTERVAL 1 HOUR, toDateTime64('2024-01-01', 3)) != '2024-01-01'
SETTINGS optimize_move_to_prewhere = 0, use_primary_key = 0, short_circuit_function_evaluation = 'force_enable';
-- Other engines read all rows.
CREATE TABLE plain ENGINE = Memory AS SELECT * FROM t;
SELECT count() FROM plain WHERE toInt32(a['status']) >= 500 AND ts > '2024-01-02 00:00:00';
