-- What is computed of sorted rows, the keys of rows that are filled, and conditions on the keys of windows.

SET allow_deprecated_error_prone_window_functions = 1;
CREATE TABLE t (x UInt8, s String, v Int32) ENGINE = MergeTree ORDER BY (s, x);
INSERT INTO t VALUES (0, 'a', 1), (1, 'b', 10), (3, 'a', 100), (4, 'a', 1000), (6, 'b', 10000);
SELECT x, runningDifference(v) FROM t ORDER BY x WITH FILL;
SELECT x, neighbor(x, 1) FROM t ORDER BY x WITH FILL;
SELECT x, rowNumberInAllBlocks() FROM t ORDER BY x DESC LIMIT 1 BY s;
SELECT x, rowNumberInAllBlocks() FROM t ORDER BY x DESC OFFSET 2;
SELECT x, rowNumberInAllBlocks() FROM t ORDER BY x DESC LIMIT 2 OFFSET 2 WITH TIES;
SELECT x, rowNumberInAllBlocks() FROM t ORDER BY x DESC LIMIT -2;
SELECT x, rowNumberInAllBlocks() FROM t ORDER BY x DESC LIMIT 2 OFFSET 2;

SELECT s, upper(s) AS z, x FROM t ORDER BY s, z, x WITH FILL;
SELECT g, x FROM (SELECT (s, 1) AS g, x FROM t) ORDER BY g, x WITH FILL;
SELECT s, x FROM t ORDER BY s COLLATE 'en', x WITH FILL;
SELECT x, s, upper(s) AS z FROM t ORDER BY x WITH FILL, s, z INTERPOLATE;
SELECT toDateTime(x * 60) AS m FROM t WHERE x > 0 ORDER BY m WITH FILL FROM toDateTime(0) STEP INTERVAL 60000 MILLISECOND;

SELECT count() FROM t ARRAY JOIN [1] AS a, [1, 2, 3] AS b SETTINGS enable_unaligned_array_join = 1;
SELECT lag(d, 1, 0) OVER (ORDER BY x) FROM (SELECT x, CAST(v AS Decimal(10, 2)) AS d FROM t) ORDER BY x;

SELECT x, n FROM (SELECT x, s, row_number() OVER (PARTITION BY s ORDER BY x DESC) AS n FROM t) WHERE s = 'b' AND x = 1 SETTINGS force_primary_key = 1;
SELECT x FROM (SELECT x, s AS k FROM t ORDER BY x DESC LIMIT 1 BY k) WHERE k = 'a' AND x < 9 SETTINGS force_primary_key = 1;
SELECT x, n, c FROM (SELECT x, s, row_number() OVER (PARTITION BY s ORDER BY x) AS n, count() OVER () AS c FROM t) WHERE s = 'b' ORDER BY x;
SELECT x, n, c FROM (SELECT x, s, count() OVER () AS c, row_number() OVER (PARTITION BY s ORDER BY x) AS n FROM t) WHERE s = 'b' ORDER BY x;
SELECT x, n FROM (SELECT x, s, row_number() OVER (PARTITION BY s ORDER BY x) AS n FROM t ORDER BY x LIMIT 2) WHERE s = 'a';
SELECT count() FROM t WHERE s = 'b' OR 'All' = 'b' SETTINGS force_primary_key = 1;
