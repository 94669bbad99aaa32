CREATE TABLE t (id UInt32, k LowCardinality(String), n Nullable(Int32), a Array(Int32), m Map(String, UInt8), tp Tuple(x UInt8, y Tuple(z String)), ne Nested(p UInt8, q String)) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, 'a', NULL, [1, 2], {'p': 1}, (1, tuple('u')), [1, 2], ['a', 'b']), (2, 'a', 5, [], {}, (2, tuple('v')), [], []), (3, 'b', -2, [3], {'p': 2, 'q': 3}, (1, tuple('u')), [3], ['c']);
CREATE TABLE u (id Int64, k String, n Int16, v UInt8, tp Tuple(x UInt16, s String)) ENGINE = MergeTree ORDER BY id;
INSERT INTO u VALUES (1, 'a', 5, 1, (1, 's')), (3, 'z', 0, 2, (2, 't')), (-4, 'b', -2, 7, (300, 'r'));
CREATE TABLE w (id UInt8, k String, z String) ENGINE = Memory;
INSERT INTO w VALUES (1, 'a', 'one'), (9, 'c', 'nine');

-- Of a table that is joined with itself, the name with the database means the one without an alias.
SELECT ddl.u.id FROM u x JOIN u ON x.id + 2 = u.id;
SELECT ddl.u.id FROM u JOIN u x ON x.id + 2 = u.id;
SELECT ddl.u.id FROM u x JOIN u y ON x.id + 2 = y.id;
SELECT ddl.u.id FROM u x JOIN u ON x.id + 2 = u.id JOIN w ON w.id = x.id;
SELECT x.id, u.id FROM u x JOIN u ON x.id + 2 = ddl.u.id;

-- A column's name keeps the database only where the table's name is not enough.
SELECT ddl.t.id, ddl.u.id, ddl.u.id + 1, ddl.u.tp.x, ddl.u.v FROM t JOIN u ON t.id = u.id ORDER BY ALL;
SELECT ddl.u.id, ddl.t.id FROM t RIGHT JOIN u USING id ORDER BY ALL;
SELECT ddl.t.id, ddl.u.id, ddl.w.z FROM t, u, w WHERE t.id = u.id AND w.id = u.id;
SELECT ddl.u.id + 1 AS id, ddl.u.id, ddl.u.v FROM u ORDER BY ALL;
SELECT ddl.u.id, ddl.u.v FROM t JOIN u AS x ON t.id = x.id ORDER BY ALL;
SELECT u.id FROM (SELECT ddl.u.id FROM t JOIN u ON t.id = u.id) ORDER BY ALL;

-- All of a Nested behind its table's name.
SELECT t.ne, length(t.ne), t.ne.p FROM t ORDER BY id;
SELECT s.ne FROM (SELECT * FROM t) s ORDER BY id;
SELECT a.ne, b.ne FROM t a JOIN t b USING id ORDER BY id;
SELECT ne, t.ne, ddl.t.ne FROM t ARRAY JOIN ne ORDER BY ALL;
SELECT x, t.ne FROM t ARRAY JOIN ne AS x ORDER BY ALL;
SELECT t.ne FROM t ARRAY JOIN ne.p ORDER BY ALL;
SELECT ne.* FROM t ARRAY JOIN ne ORDER BY ALL;

-- A part that the column of one table alone has.
SELECT tp.x, tp.s, tp.y.z FROM t JOIN u USING id ORDER BY ALL;
SELECT tp.s, tp.y.z FROM t, w, u WHERE t.id = u.id AND w.id = u.id;
SELECT tp.x FROM t, w, u WHERE t.id = u.id AND w.id = u.id;
SELECT tp.s FROM t LEFT JOIN u USING id ORDER BY ALL SETTINGS join_use_nulls = 1;
SELECT n.null FROM u JOIN t ON t.id = u.id ORDER BY ALL;

-- Matchers of maps, and of arrays of tuples and maps.
SELECT m.* FROM t ORDER BY id;
SELECT t.m.* EXCEPT keys APPLY length FROM t ORDER BY id;
SELECT m.* FROM t ARRAY JOIN m ORDER BY ALL;
SELECT m.* FROM t ARRAY JOIN m.keys ORDER BY ALL;
SELECT q.* FROM (SELECT [(1, 'a')] q);
SELECT q.`2` FROM (SELECT [(1, 'a')] q);
SELECT q.* FROM (SELECT [[(1, 'a')]]::Array(Array(Tuple(a UInt8, b String))) q);
SELECT q.* FROM (SELECT [map(toLowCardinality('a'), 1)] q);
SELECT q.* FROM (SELECT [1] q) q;

-- COLUMNS behind a qualifier is a pattern, also with a list.
SELECT tp.COLUMNS('^x$') APPLY toString, ne.COLUMNS('p') FROM t ORDER BY id;
SELECT tp.COLUMNS(y, x, nope) FROM t ORDER BY id;
SELECT u.COLUMNS(k, id, k, nope) FROM u ORDER BY id;
SELECT nope.COLUMNS('x') FROM u;

-- Without one the list has an order, and may name parts of columns.
SELECT COLUMNS(k, id, k) FROM u ORDER BY id;
SELECT COLUMNS(tp.x, id, a.size0, m.keys, ne.p, _table) APPLY toString FROM t ORDER BY id;
SELECT COLUMNS(tp.x, t.tp.y.z, t.id) EXCEPT (`tp.x`) FROM t ORDER BY id;
SELECT COLUMNS(u.id, u.k, u.tp.x) FROM t JOIN u USING id ORDER BY id;
SELECT COLUMNS(x) FROM t ARRAY JOIN a AS x ORDER BY ALL;
SELECT COLUMNS(id, nope) FROM u;
SELECT id + 1 AS j, COLUMNS(j) FROM u;

-- What REPLACE makes has the name that it gives.
SELECT w.* REPLACE (upper(w.k) AS k) FROM u JOIN w ON u.id = w.id;
SELECT k FROM (SELECT w.* REPLACE (upper(w.k) AS k) FROM u JOIN w ON u.id = w.id);
SELECT w.* REPLACE (upper(w.k) AS k) APPLY (x -> toString(x)) FROM u JOIN w ON u.id = w.id;
SELECT tp.* REPLACE (tp.x + 1 AS x) FROM t ORDER BY id;
SELECT * REPLACE (-id AS id) FROM w ORDER BY ALL;
