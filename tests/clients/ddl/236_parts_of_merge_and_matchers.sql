-- A Merge table tells the part and the partition of a row; they are empty for a table without parts.
CREATE TABLE a1 (p UInt8, k UInt32) ENGINE = MergeTree PARTITION BY p ORDER BY k;
CREATE TABLE a2 (p UInt8, k UInt32) ENGINE = MergeTree ORDER BY k;
CREATE TABLE a3 (p UInt8, k UInt32) ENGINE = Memory;
INSERT INTO a1 VALUES (1, 1), (2, 2);
INSERT INTO a2 VALUES (1, 3);
INSERT INTO a3 VALUES (1, 4);
CREATE TABLE m (k UInt64) ENGINE = Merge(currentDatabase(), '^a[12]');
SELECT *, _table, _part, _partition_id FROM m ORDER BY k;
SELECT *, _part, _partition_id FROM merge('^a') ORDER BY k;
SELECT _partition_id, count() FROM m WHERE _partition_id != '1' GROUP BY 1 ORDER BY 1;
SELECT k FROM m WHERE m._part = 'all_1_1_0';
SELECT k, _partition_id FROM merge('^(m|a3)$') ORDER BY k;
SELECT k, _partition_id FROM merge('^a3');
SELECT _part FROM (SELECT * FROM m);

-- Its database must be there when it is read.
CREATE TABLE lost (k UInt8) ENGINE = Merge(no_such_database, '^a');
SELECT * FROM lost;
SELECT total_rows FROM system.tables WHERE database = currentDatabase() AND name = 'lost';
SELECT * FROM merge(no_such_database, '^a');
CREATE TABLE unmade ENGINE = Merge(no_such_database, '^a');
DROP TABLE lost;

-- A table AS a materialized view has the view's comment.
CREATE MATERIALIZED VIEW told ENGINE = MergeTree ORDER BY k AS SELECT * FROM a2 COMMENT 'of the view';
CREATE TABLE copy AS told;
SHOW CREATE TABLE copy;

-- Matchers beside IN, in CASE and in `grouping`.
SELECT * IN (1, 2), * NOT IN (1), nullIn(*, (1)) FROM numbers(2);
SELECT 1 IN (*) FROM numbers(2);
SELECT k FROM a1 WHERE COLUMNS('^k') IN (SELECT 2);
SELECT * IN (1, 2) FROM a1;
SELECT COLUMNS('^none') IN (1, 2) FROM a1;
SELECT CASE COLUMNS('^k') WHEN 1 THEN COLUMNS('^p') ELSE 7 END FROM a1 ORDER BY k;
SELECT CASE * WHEN 1 THEN 5 ELSE 7 END FROM a1;
SELECT p, k, grouping(*) AS g FROM a2 GROUP BY CUBE(p, k) ORDER BY g;
SELECT grouping(COLUMNS('^none')) FROM a2 GROUP BY CUBE(p, k);

-- `is` is an alias where nothing follows that makes it an operator.
SELECT 1 is;
SELECT 1 + 2 is, NULL IS NULL;
SELECT k is FROM a1 ORDER BY k;
SELECT k FROM a1 WHERE k IS;
SELECT 1 IS 2;

-- A zone that is NULL in some rows.
SELECT toString(toDateTime(0), z), formatDateTime(toDateTime(0), '%H', z) FROM (SELECT if(number = 0, NULL, 'Asia/Tokyo') AS z FROM numbers(2));
SELECT toString(toDateTime(0), toLowCardinality(if(number = 0, NULL, 'Asia/Tokyo'))) AS s FROM numbers(2);
SELECT toString(toNullable(toDateTime64(number, 3)), nullIf(['none', 'Asia/Tokyo'][number + 1], 'none')) AS s FROM numbers(2);

-- Sums of maps of wide integers wrap, and take no other type.
SELECT mapAdd(map(1, toInt128('170141183460469231731687303715884105727')), map(1, toInt128(1)), map(2, toInt128(-5))) AS sums;
SELECT mapSubtract(map(1, toUInt128(1)), map(2, toUInt128(1))) AS sums;
SELECT mapSubtract(([1, 2], [toInt256(1), toInt256(5)]), ([3, 2], [toInt256(2), toInt256(7)])) AS sums;
SELECT mapAdd(map(1, toInt128(1)), map(1, 2));
