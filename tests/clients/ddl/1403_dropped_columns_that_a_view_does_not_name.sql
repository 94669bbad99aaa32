-- Without the column the subquery would not fit its IN, and each INSERT would fail.
CREATE TABLE t (k Int32, a Int32, b Int32) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW of_t ENGINE = Memory AS SELECT k FROM t WHERE (k, k, k) IN (SELECT * FROM t);
ALTER TABLE t DROP COLUMN a;
INSERT INTO t (k) VALUES (1);

-- The array of a Nested counts in a function of `*`, but not where ARRAY JOIN only takes it along.
CREATE TABLE u (k Int32, n Nested(w Int32, x Int32, y Int32, z Int32)) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW picked ENGINE = Memory AS SELECT k, n.x FROM u;
ALTER TABLE u DROP COLUMN n.w;
CREATE MATERIALIZED VIEW joined ENGINE = Memory AS SELECT k, n.x FROM u ARRAY JOIN n;
ALTER TABLE u DROP COLUMN n.y;
CREATE MATERIALIZED VIEW hashed ENGINE = Memory AS SELECT cityHash64(*) AS h FROM u;
ALTER TABLE u DROP COLUMN n.z;
DESCRIBE u;
