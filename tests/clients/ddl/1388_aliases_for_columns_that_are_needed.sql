-- A stored column does not become an ALIAS, and lose its values, while a constraint or the key of a projection reads it.
CREATE TABLE t (k UInt8, a UInt8, b UInt8, c UInt8, CONSTRAINT positive CHECK a > 0, PROJECTION p (SELECT k, b, c ORDER BY b)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 2, 3, 4);
ALTER TABLE t MODIFY COLUMN a UInt8 ALIAS k;
ALTER TABLE t MODIFY COLUMN b UInt8 ALIAS k;
SELECT k, a, b, c FROM t;
ALTER TABLE t DROP CONSTRAINT positive, MODIFY COLUMN a UInt8 ALIAS k;
SELECT k, a, b FROM t;

CREATE TABLE g (k UInt8, a UInt8, b UInt8, PROJECTION p (SELECT a, sum(b) GROUP BY a)) ENGINE = MergeTree ORDER BY k;
ALTER TABLE g MODIFY COLUMN a UInt8 ALIAS k;
SELECT * FROM g;
