-- Arguments of Distributed, Buffer and File that have no effect here are checked all the same.
CREATE TABLE t (k UInt64, s String, f Float64, n Nullable(UInt8), at DateTime64(3), a UInt8 ALIAS 1) ENGINE = MergeTree ORDER BY k;

-- chDB has no cluster, and looks for it after the sharding key: test_ddl.py has the keys that are right.
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, s);
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, f);
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, n);
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, at);
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, (k, k));
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, a);
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, cityHash64(missing));
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, missing(k));
CREATE TABLE d AS t ENGINE = Distributed(default, currentDatabase(), t, sum(k));

CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 0, 1, 1, 1, 1, 1, 1);
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, -1, 1, 1, 1, 1, 1);
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, 1, 1, -1.5, 1, 1, 1);
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, k, 1, 1, 1, 1, 1);
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, 1 + 1, 1, 1, 1, 1, 1);
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, NULL, 1, 1, 1, 1, 1);
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, 1, 1, 1e30, 1, 1, 1);
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, 1, 1, nan, 1, 1, 1);
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, 1, 1, 1, 1, 1, 1, 1, 1, 1, '1');
CREATE TABLE b AS t ENGINE = Buffer(currentDatabase(), t, true, 1.5, 0, 1e6, 1, 1, 18446744073709551615);
CREATE TABLE b2 AS b;

CREATE TABLE f (k UInt8) ENGINE = File(Missing);
CREATE TABLE f (k UInt8) ENGINE = File('');
CREATE TABLE f (k UInt8) ENGINE = File(1);
CREATE TEMPORARY TABLE f (k UInt8) ENGINE = File(Missing);
CREATE MATERIALIZED VIEW f ENGINE = File(Missing) AS SELECT k FROM t;
CREATE TABLE f1 (k UInt8) ENGINE = File(csv);
CREATE TABLE f2 (k UInt8) ENGINE = File(concat('T', 'SV'));
CREATE TABLE f3 (k UInt8) ENGINE = File(Pretty);
CREATE TABLE f4 (k UInt8) ENGINE = File(ORC);
SHOW TABLES;
