-- A key that has sorted by a collation decides nothing where it stands again.
CREATE TABLE t (s String, i UInt8) ENGINE = Memory;
INSERT INTO t VALUES ('b', 1), ('a', 2), ('A', 3), ('a', 4);
SELECT i FROM t ORDER BY s COLLATE 'en-u-ks-level1', t.s, i;
SELECT s AS x, i FROM t ORDER BY s COLLATE 'en-u-ks-level1', x DESC, 1 COLLATE 'en', i;
SELECT i FROM t ORDER BY s || 'x' COLLATE 'en-u-ks-level1', s || 'x', i;
SELECT i FROM (SELECT *, s AS z FROM t) ORDER BY s COLLATE 'en-u-ks-level1', z, i;
