-- Where columns of one place meet those of another: by their names or by their places.

CREATE TABLE two (b Int32, a Int32) ENGINE = MergeTree ORDER BY a;
INSERT INTO two SELECT * FROM format(JSONEachRow, '{"a":1,"b":2}');
INSERT INTO two SELECT a, b FROM format(JSONEachRow, '{"a":11,"b":12}');
INSERT INTO two SELECT * FROM format(JSONEachRow, '{"x":21,"y":22}');
INSERT INTO two SELECT * FROM (SELECT * FROM format(JSONEachRow, '{"a":31,"b":32}') WHERE a > 0);
INSERT INTO two SELECT * FROM format(CSV, '41,42') UNION ALL SELECT * FROM format(JSONEachRow, '{"a":51,"b":52}');
SELECT * FROM two ORDER BY ALL;

CREATE TABLE l1 (k UInt8, pod String MATERIALIZED 'p', next UInt8 ALIAS k + 1, t Tuple(a Int32, b Int32), v String) ENGINE = MergeTree ORDER BY k;
CREATE TABLE l2 (k UInt8, pod String, t Tuple(b Int32, a Int32), v UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO l1 VALUES (1, (1, 2), 'x');
INSERT INTO l2 VALUES (2, 'q', (2, 1), 7);
CREATE TABLE alike AS l1 ENGINE = Merge(currentDatabase(), '^l[12]$');
SELECT * FROM alike ORDER BY k;
SELECT pod, t.a, _table FROM alike ORDER BY k;
SELECT count() FROM alike WHERE pod = 'p';
SELECT *, pod, next FROM merge('^l1$');
CREATE TABLE own (k UInt8, z UInt8 ALIAS k + 5, pod String) ENGINE = Merge(currentDatabase(), '^l1$');
SELECT *, z FROM own;
CREATE TABLE told ENGINE = Merge(currentDatabase(), '^l1$');
SELECT * FROM told;
CREATE TABLE p1 (a Int32, b String) ENGINE = Memory;
CREATE TABLE p2 (x Int8, b String, a Int64, c Int32) ENGINE = Memory;
SELECT * FROM merge('^p[12]$');

CREATE TABLE owners (team String, svc String) ENGINE = MergeTree ORDER BY svc;
INSERT INTO owners VALUES ('pay', 'cart');
CREATE DICTIONARY named (svc String, team String) PRIMARY KEY svc SOURCE(CLICKHOUSE(QUERY 'SELECT team, svc, 1 AS more FROM ddl.owners')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
SELECT dictGet('ddl.named', 'team', 'cart');
CREATE DICTIONARY placed (team String DEFAULT 'nobody', svc String) PRIMARY KEY svc SOURCE(CLICKHOUSE(QUERY 'SELECT svc AS x, team AS y FROM ddl.owners')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
SELECT *, dictGet('ddl.placed', 'team', 'other') FROM placed;

SELECT i, i.x, i IS NULL, j.y, toTypeName(j.y), k.l.m FROM format(JSONEachRow, '{"i":{"x":1},"j":[{"y":1}],"k":{"l":{"m":1}}} {"i":null}');
DESCRIBE format(JSONEachRow, '{"i":{"x":1},"j":[{"y":1}]}');
