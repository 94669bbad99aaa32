-- A check of an ALTER that a limit cuts short has found nothing out: the ALTER is not done.
CREATE TABLE known (x UInt64) ENGINE = MergeTree ORDER BY x;
INSERT INTO known SELECT number FROM numbers(50);
CREATE TABLE t (a UInt8, b UInt8, c UInt8) ENGINE = MergeTree ORDER BY a;
CREATE MATERIALIZED VIEW v ENGINE = MergeTree ORDER BY b AS SELECT (SELECT length(arrayStringConcat(groupArray(repeat('x', 200000 + x)))) FROM known) AS n, b FROM t;
INSERT INTO t VALUES (1, 2, 3);
ALTER TABLE t DROP COLUMN b;
ALTER TABLE t DROP COLUMN b SETTINGS max_memory_usage = 100000;
ALTER TABLE t DROP COLUMN c;
INSERT INTO t VALUES (4, 5);
SELECT * FROM t ORDER BY a;
SELECT * FROM v ORDER BY b;
