-- It needs each of the arrays.
CREATE TABLE t (k UInt8, n Nested(a UInt8, b String), first UInt8 MATERIALIZED n[1].1) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, [7], ['x']);
ALTER TABLE t DROP COLUMN n.a;
ALTER TABLE t DROP COLUMN n.b;
ALTER TABLE t DROP COLUMN n;
SELECT *, first FROM t;
ALTER TABLE t DROP COLUMN first;
ALTER TABLE t DROP COLUMN n.a;
SELECT * FROM t;

-- Not where a column has the name of the Nested.
CREATE TABLE u (k UInt8, n UInt8, `n.a` Array(UInt8), twice UInt16 MATERIALIZED n * 2) ENGINE = MergeTree ORDER BY k;
ALTER TABLE u DROP COLUMN `n.a`;
INSERT INTO u VALUES (1, 2);
SELECT *, twice FROM u;

-- Nor where an alias has it.
CREATE TABLE b (k UInt8, `n.x` Array(UInt8), m UInt64 DEFAULT (k + 1 AS n) * n) ENGINE = MergeTree ORDER BY k;
ALTER TABLE b DROP COLUMN `n.x`;
INSERT INTO b (k) VALUES (2);
SELECT * FROM b;
