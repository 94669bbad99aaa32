-- A view makes more rows of a block than one batch of the log has.
CREATE TABLE source (n UInt32) ENGINE = Null;
CREATE TABLE target (a UInt8, s LowCardinality(String)) ENGINE = Memory;
CREATE MATERIALIZED VIEW many TO target AS SELECT toUInt8(intDiv(i, 5000)) AS a, if(i < 1048000, 'early', 'late') AS s FROM source ARRAY JOIN range(n) AS i;
INSERT INTO source VALUES (1050000);
SELECT s, count(), sum(a) FROM target GROUP BY s ORDER BY s;

-- The new rows of an UPDATE are many MB that take next to nothing in the log.
CREATE TABLE packed (k UInt8, a Array(UInt8)) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO packed SELECT 1, arrayWithConstant(1000, 1) FROM numbers(27000);
OPTIMIZE TABLE packed FINAL;
ALTER TABLE packed UPDATE k = 2 WHERE 1 SETTINGS mutations_sync = 1;
SELECT count(), sum(k), sum(length(a)) FROM packed;
