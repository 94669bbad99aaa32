SET mutations_sync = 2;
-- An added array of a Nested is as long as those that were stored since, also where it has become the oldest.
CREATE TABLE n (id UInt8, n Nested(a UInt8)) ENGINE = MergeTree ORDER BY id;
INSERT INTO n VALUES (1, [1, 2]);
ALTER TABLE n ADD COLUMN n.b Array(String);
ALTER TABLE n ADD COLUMN n.c Array(UInt16);
ALTER TABLE n UPDATE `n.c` = `n.a` WHERE 1;
CREATE TABLE cleared CLONE AS n;
ALTER TABLE n DROP COLUMN n.a;
SELECT * FROM n;
SELECT n.b, n.c FROM n ARRAY JOIN n;
OPTIMIZE TABLE n FINAL;
SELECT * FROM n;
ALTER TABLE cleared CLEAR COLUMN n.a;
SELECT * FROM cleared;
CREATE TABLE e (id UInt8, m Map(String, UInt8)) ENGINE = MergeTree ORDER BY id;
INSERT INTO e VALUES (1, {'a': 1}), (2, {});
ALTER TABLE e ADD COLUMN e.kind Array(Enum8('x' = 1));
ALTER TABLE e ADD COLUMN e.key Array(String) DEFAULT mapKeys(m);
ALTER TABLE e MATERIALIZE COLUMN e.key;
SELECT * FROM e ORDER BY id;

-- Of several types in one ALTER the last counts.
CREATE TABLE f (id UInt8, a Nullable(UInt8), b UInt16, c String) ENGINE = MergeTree ORDER BY id;
INSERT INTO f VALUES (1, NULL, 300, '7'), (2, 2, 2, '8');
ALTER TABLE f MODIFY COLUMN a Nullable(UInt16), MODIFY COLUMN a UInt16 DEFAULT 5;
ALTER TABLE f MODIFY COLUMN b UInt8, MODIFY COLUMN b UInt16;
ALTER TABLE f MODIFY COLUMN c LowCardinality(String), MODIFY COLUMN c UInt8, MODIFY COLUMN c UInt32;
INSERT INTO f VALUES (3, 3, 3, 3);
SELECT * FROM f ORDER BY id;
SHOW CREATE f;

-- The default that a column had in an earlier type is no part of a key, and needs no dictionary.
CREATE TABLE k (svc String, x UInt8 DEFAULT length(svc)) ENGINE = MergeTree ORDER BY svc;
INSERT INTO k (svc) VALUES ('ab');
ALTER TABLE k MODIFY COLUMN x UInt16;
ALTER TABLE k MODIFY COLUMN svc LowCardinality(String);
SELECT * FROM k;
CREATE TABLE pairs (id UInt64, a String) ENGINE = Memory;
INSERT INTO pairs VALUES (1, 'one');
CREATE DICTIONARY d (id UInt64, a String) PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE 'pairs' DB 'ddl')) LAYOUT(FLAT()) LIFETIME(0);
CREATE TABLE named (id UInt64, a String DEFAULT dictGet('ddl.d', 'a', id)) ENGINE = MergeTree ORDER BY id;
INSERT INTO named (id) VALUES (1);
ALTER TABLE named MODIFY COLUMN a LowCardinality(String);
DROP DICTIONARY d;
ALTER TABLE named MODIFY COLUMN a REMOVE DEFAULT;
DROP DICTIONARY d;
SELECT * FROM named;

-- In VALUES ClickHouse takes a tuple's elements by their places, or else by their names.
CREATE TABLE t (v Tuple(dst String, src UInt16)) ENGINE = Memory;
INSERT INTO t VALUES (CAST(('1', 2), 'Tuple(dst String, src UInt8)')), (CAST(('3', '4'), 'Tuple(src String, dst String)'));
SELECT * FROM t;
-- ours: named in another order
INSERT INTO t VALUES (CAST((1, '2'), 'Tuple(src UInt8, dst String)'));
