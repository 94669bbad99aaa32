-- Columns of a key may be listed where the engine's own setting allows it. They keep their values.
CREATE TABLE no (k Int32, v Int32) ENGINE = SummingMergeTree((k, v)) ORDER BY k;
CREATE TABLE no (k Int32, v Int32) ENGINE = SummingMergeTree((k, v)) ORDER BY -k;
CREATE TABLE no (k Int32, v Int32, p Int32) ENGINE = SummingMergeTree((p, v)) PARTITION BY p % 2 ORDER BY k;
CREATE TABLE no (k Int32, v Int32) ENGINE = SummingMergeTree((k, v)) ORDER BY k SETTINGS allow_coalescing_columns_in_partition_or_order_key = 1;
CREATE TABLE no (k Int32, v Int32) ENGINE = CoalescingMergeTree((k, v)) ORDER BY k SETTINGS allow_summing_columns_in_partition_or_order_key = 1;
CREATE TABLE s (k Int32, p Int32, v Int32, w Int32) ENGINE = SummingMergeTree((k, p, v)) PARTITION BY p ORDER BY k SETTINGS allow_summing_columns_in_partition_or_order_key = 1;
INSERT INTO s VALUES (1, 7, 1, 1), (1, 7, 2, 2), (2, 7, 0, 3), (3, 7, 1, 1), (3, 7, -1, 1);
INSERT INTO s VALUES (1, 7, 5, 9);
SELECT * FROM s FINAL ORDER BY k;
OPTIMIZE TABLE s FINAL;
SELECT * FROM s ORDER BY k;
CREATE TABLE c (k Int32, v Nullable(Int32), w Nullable(Int32)) ENGINE = CoalescingMergeTree((k, v)) ORDER BY k SETTINGS allow_coalescing_columns_in_partition_or_order_key = 1;
INSERT INTO c VALUES (1, 1, 1), (1, 2, 2), (1, NULL, 3), (0, 0, 3);
SELECT * FROM c FINAL ORDER BY k;

-- Times that have no digits.
SELECT hex(toDate32('2020-01-01'));
SELECT BIN(toNullable(materialize(toDate32('2020-01-01'))));
SELECT hex(toDateTime64(1, 3));
SELECT bin(materialize(toDateTime64(1, 3)));
SELECT hex(toDate('2020-01-01')), bin(toDateTime(1));

-- A declared type does not take the zone of a value.
CREATE TABLE t (k UInt64, z DateTime('Asia/Tokyo'), a DateTime ALIAS z, m SimpleAggregateFunction(max, DateTime) ALIAS z) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 0);
SELECT toString(a), toTypeName(a), toString(m), toTypeName(_CAST(z, 'Nullable(DateTime64(3))')), _CAST(z, 'String') FROM t;
CREATE TABLE src (k UInt64, v DateTime) ENGINE = Memory;
CREATE DICTIONARY d (k UInt64, v DateTime) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'src')) LAYOUT(FLAT()) LIFETIME(0);
SELECT dictGetOrDefault(d, 'v', k, z) AS x, toTypeName(x), dictGetOrDefault(d, 'v', 1, z) AS y FROM t;

-- Keys of a Join table in quotes and with dots; a query of WITH hides the table.
CREATE TABLE j (`a, b` UInt8, `n.x` UInt8, `left` UInt8, v String) ENGINE = Join(ANY, LEFT, `a, b`, n.x, left);
INSERT INTO j VALUES (1, 2, 3, 'found');
SELECT joinGet(j, 'v', 1, 2, 3);
CREATE TABLE one (k UInt64, v String) ENGINE = Join(ANY, LEFT, k);
SELECT k, v FROM t INNER JOIN one USING k;
WITH one AS (SELECT toUInt64(1) AS k, 'of WITH' AS v) SELECT k, v FROM t INNER JOIN one USING k;
