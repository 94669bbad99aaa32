-- Keys of maps and names of elements may have dots.
CREATE TABLE t (k UInt8, m Map(String, String), n Map(String, Nullable(UInt8)), p Map(String, Tuple(a UInt8)), q Tuple(`service.name` Nullable(String), service Tuple(id UInt8)), ar Array(Tuple(`x.y` UInt8))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, {'http.method': 'GET', 'body': 'abc', 'body.size': '77'}, {'a': NULL, 'a.null': 5}, {'x': (1), 'x.a': (2)}, ('shop', (3)), [(4), (5)]);
SELECT m.`key_body.size`, m.`key_http.method`, m.key_body, n.key_a.null, p.key_x.a FROM t;
SELECT `m.key_body.size`, t.m.key_http.method FROM t;
SELECT q.`service.name`, q.service.id, q.service.name.null, ar.`x.y`, ar.x.y FROM t;
SELECT e.`x.y` FROM t ARRAY JOIN ar AS e;
SELECT q.`service.name` FROM (SELECT q FROM t);
SELECT q AS own, own.`service.name`, arrayMap(e -> e.x.y, ar) FROM t;
SELECT q.`service.other` FROM t;
SELECT x.a.b, y.a.b, y.a.c FROM (SELECT CAST(((2, 3), 1) AS Tuple(a Tuple(b Int8, c Int8), `a.b` Int8)) AS x, CAST((1, (2, 3)) AS Tuple(`a.b` Int8, a Tuple(b Int8, c Int8))) AS y);

-- What rows have of a column of a Nested, or of a tuple, that they were not given.
CREATE TABLE e (k UInt8, n Nested(a UInt8, d Date32)) ENGINE = MergeTree ORDER BY k;
INSERT INTO e (k, n.a) VALUES (1, [1]);
ALTER TABLE e ADD COLUMN n.b Array(Enum8('p' = 3)), ADD COLUMN n.c Array(Enum8('p' = -1, 'q' = 0)), ADD COLUMN n.e Array(Date32), ADD COLUMN c Tuple(d Date32);
ALTER TABLE e ADD COLUMN n.f Array(Nullable(String)), ADD COLUMN n.g Array(LowCardinality(String)), ADD COLUMN n.h Array(Array(UInt8)), ADD COLUMN n.i Array(FixedString(2)), ADD COLUMN n.j Array(DateTime64(3, 'Asia/Tokyo'));
ALTER TABLE e ADD COLUMN n.l Array(Map(String, UInt8)), ADD COLUMN n.m Array(Tuple(a UUID, b Decimal(9, 2))), ADD COLUMN day Date32;
SELECT * FROM e;
SELECT count() FROM e ARRAY JOIN n WHERE n.c = 'p' AND n.b = 'p';
OPTIMIZE TABLE e FINAL;
SELECT * FROM e;
SELECT CAST(tuple(1) AS Tuple(a UInt8))::Tuple(a UInt8, b Enum8('p' = -1, 'q' = 0));

-- Of Bool and UInt8 a RIGHT JOIN takes the right one.
SELECT * FROM (SELECT true AS k) AS l RIGHT JOIN (SELECT materialize(2) AS k) AS r USING k;
SELECT * FROM (SELECT 1 AS k) AS l RIGHT JOIN (SELECT materialize(true) AS k) AS r USING k;
SELECT * FROM (SELECT materialize(true) AS k) AS l FULL JOIN (SELECT materialize(1) AS k) AS r USING k;

CREATE TABLE sp (k UInt8, sMap Nested(code UInt8, n UInt8), `sMap.total` UInt8) ENGINE = SummingMergeTree ORDER BY k;
INSERT INTO sp VALUES (1, [1], [1], 1);
INSERT INTO sp VALUES (1, [1, 2], [1, 1], 1);
OPTIMIZE TABLE sp FINAL;
SELECT * FROM sp;

CREATE TABLE r (id UInt8, `service.name` String, `a.n` Int8) ENGINE = MergeTree ORDER BY id;
INSERT INTO r VALUES (1, 'a', 1), (2, 'b', 2);
SELECT * REPLACE (upper(service.name) AS `service.name`) FROM r WHERE service.name = 'A';
SELECT * REPLACE (-a.n AS `a.n`) FROM r ORDER BY a.n LIMIT 1;
SELECT * REPLACE (-a.n AS `a.n`) FROM r ORDER BY r.a.n LIMIT 1;

-- A table of several has fewer arrays in a Nested.
CREATE TABLE o1 (id UInt8, E Nested(a UInt8)) ENGINE = MergeTree ORDER BY id;
CREATE TABLE o2 (id UInt8, E Nested(a UInt8, b LowCardinality(String), c Nullable(UInt8))) ENGINE = MergeTree ORDER BY id;
CREATE TABLE every AS o2 ENGINE = Merge(currentDatabase(), '^o[12]$');
INSERT INTO o1 VALUES (1, [1, 2]);
SELECT * FROM merge('^o[12]$');
SELECT id, E.a, E.b FROM every ARRAY JOIN E ORDER BY E.a;
INSERT INTO o2 SELECT * FROM generateRandom('id UInt8, E Nested(a UInt8, b String, c Nullable(UInt8))') LIMIT 50;
SELECT count(), uniqExact(length(E.a)) > 1 FROM o2;

CREATE TABLE brief (t DateTime, E Nested(a UInt8, b String) TTL t + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY t;
SHOW CREATE TABLE brief;
INSERT INTO brief VALUES ('2001-01-01 00:00:00', [1], ['a']), ('2100-01-01 00:00:00', [2], ['b']);
OPTIMIZE TABLE brief FINAL;
SELECT * FROM brief ORDER BY t;
