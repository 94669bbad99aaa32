-- A column that is read by an expression is one like others to INTERPOLATE: the rows that WITH FILL makes have 0 in it, not its default.
CREATE TABLE t (n UInt8, x Int64, d Date DEFAULT '2020-01-01', e Int64 DEFAULT x + 3 TTL d + INTERVAL 80 YEAR, r Int16) ENGINE = ReplacingMergeTree ORDER BY n;
INSERT INTO t (n, x, r) VALUES (1, 10, 4), (5, 50, 6);
ALTER TABLE t ADD COLUMN y Int64 DEFAULT x * 2, ADD COLUMN c Int64 DEFAULT 7, MODIFY COLUMN r Int64;
INSERT INTO t (n, x, y, c) VALUES (9, 90, 1, 1);
SELECT n, x, x + y AS z FROM t ORDER BY n WITH FILL INTERPOLATE (x AS z);
SELECT n, x, x + c AS z FROM t ORDER BY n WITH FILL INTERPOLATE (x AS z);
SELECT n, x, y, x + y AS z FROM t ORDER BY n WITH FILL INTERPOLATE (x AS z);
SELECT n, x, x + e + r AS z FROM t ORDER BY n WITH FILL INTERPOLATE (x AS z);
SELECT n, x, x + e AS z FROM t FINAL ORDER BY n WITH FILL INTERPOLATE (x AS z);
SELECT n, y, x + y AS z FROM t ORDER BY n WITH FILL INTERPOLATE (y AS z);
SELECT n, x FROM t ORDER BY n WITH FILL INTERPOLATE (x AS x + y);
SELECT n, x, x + c AS z FROM t GROUP BY n, x, c ORDER BY n WITH FILL INTERPOLATE (x AS z);
SELECT n, x, x + c AS z, sum(x) OVER () AS all_x FROM t ORDER BY n WITH FILL INTERPOLATE (x AS z);
SELECT n, x, x + c AS z FROM t LEFT JOIN (SELECT 1 AS n) AS o USING (n) ORDER BY n WITH FILL INTERPOLATE (x AS z);
