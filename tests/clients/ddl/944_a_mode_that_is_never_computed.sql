-- Only what is computed needs a constant for its mode or zone.
CREATE TABLE t (d Date, mode UInt8, s String) ENGINE = Memory;
INSERT INTO t VALUES ('2024-01-06', 0, 'a');
SELECT toTypeName(toStartOfWeek(d, mode) + 1) AS a, if(0, toDayOfWeek(d, mode), -1) AS b, CASE WHEN 1 THEN s ELSE toString(throwIf(1, s)) END AS c FROM t;
SELECT s FROM t WHERE 1 OR toDayOfWeek(d, mode) = 1;
SELECT if(mode = 9, toDayOfWeek(d, mode), 1) FROM t;
SELECT toTypeName(toDayOfWeek(d, mode) AS a), a FROM t;
SELECT s FROM t WHERE toDayOfWeek(d, mode) = 1 OR 1;
SELECT toDayOfWeek(d, mode) = 1 AND 0 AS a, toDayOfWeek(d, mode) = 1 OR s = 'b' OR 1 AS b FROM t;
SELECT s FROM t WHERE indexHint(toDayOfWeek(d, mode) = 1);
SELECT s FROM t WHERE toDayOfWeek(d, mode) = 1 OR 0;
