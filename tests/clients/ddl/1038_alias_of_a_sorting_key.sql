-- An alias of a whole sorting key, or of a part of one with directions, is refused.
CREATE TABLE k0 (a Int32, b Int32) ENGINE = MergeTree ORDER BY (a AS x);
CREATE TABLE k1 (a Int32, b Int32) ENGINE = MergeTree ORDER BY ((a AS x));
CREATE TABLE k2 (a Int32, b Int32) ENGINE = MergeTree ORDER BY ((a, b) AS x);
CREATE TABLE k3 (a Int32, b Int32) ENGINE = MergeTree ORDER BY (a + 1 AS x) PARTITION BY b;
CREATE TABLE k4 (a Int32, b Int32) ENGINE = MergeTree ORDER BY (a AS x) DESC;
CREATE TABLE k5 (a Int32, b Int32) ENGINE = MergeTree ORDER BY ((a AS x) DESC, b);
CREATE TABLE k6 (a Int32, b Int32) ENGINE = MergeTree ORDER BY ((a AS x), b ASC);
CREATE TABLE k7 (a Int32, b Int32) ENGINE = MergeTree ORDER BY (b DESC, (a AS x));
CREATE TABLE filled ENGINE = MergeTree ORDER BY (a AS x) AS SELECT 1 AS a;
-- Elsewhere it may stand.
CREATE TABLE m0 (a Int32, b Int32) ENGINE = MergeTree ORDER BY (a AS x, b);
CREATE TABLE m1 (a Int32, b Int32) ENGINE = MergeTree ORDER BY ((a AS x), b);
CREATE TABLE m2 (a Int32, b Int32) ENGINE = MergeTree ORDER BY abs(a AS x);
CREATE TABLE m3 (a Int32, b Int32) ENGINE = MergeTree ORDER BY (a AS x) + 1;
CREATE TABLE m4 (a Int32, b Int32) ENGINE = MergeTree ORDER BY tuple(a AS x);
CREATE TABLE m5 (a Int32, b Int32) ENGINE = MergeTree ORDER BY (abs(a AS x), b DESC);
CREATE TABLE m6 (a Int32, b Int32) ENGINE = MergeTree PARTITION BY (a AS x) ORDER BY a;
CREATE TABLE t (a Int32, b Int32) ENGINE = MergeTree ORDER BY a;
ALTER TABLE t MODIFY ORDER BY (a AS x);
SHOW TABLES;
