SELECT formatQuery('CREATE INDEX i ON t (a) TYPE minmax');
SELECT formatQuery('CREATE INDEX IF NOT EXISTS i ON db.t ON CLUSTER c (a, b) TYPE set(3) GRANULARITY 2');
SELECT formatQuery('DROP INDEX IF EXISTS i ON db.t ON CLUSTER c');
SELECT formatQuery('ATTACH DICTIONARY IF NOT EXISTS db.d');
SELECT formatQuery('CREATE TABLE t (a UInt8 PRIMARY KEY, b UInt8) ENGINE = MergeTree ORDER BY (a, b)');
SELECT formatQuery('CREATE MATERIALIZED VIEW v (a UInt8 PRIMARY KEY, b UInt8 PRIMARY KEY) ENGINE = MergeTree AS SELECT 1 AS a');
SELECT formatQuery('SELECT -(1) + a, a - -(1), - -(1), NOT -(1), (-(1))[1], -(1 AS x) + 1, -a + 1, a IN -(1)');
SELECT formatQuery('SELECT f() OVER ()[1], f() OVER w[1], f() OVER w.1, some, t.some');
