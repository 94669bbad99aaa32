CREATE TABLE l (id UInt8, `service.name` String) ENGINE = Memory;
CREATE TABLE m (id UInt8, `service.team` String) ENGINE = Memory;
INSERT INTO l VALUES (1, 'name');
INSERT INTO m VALUES (1, 'team'), (2, 'other');
-- A view finds a subquery's column by the name that it had while the view was made.
CREATE VIEW v AS SELECT m.service.team, upper(s.`m.service.team`) AS loud FROM (SELECT * FROM l JOIN m USING id) AS s;
SELECT * FROM v;
CREATE MATERIALIZED VIEW w ENGINE = Memory AS WITH c AS (SELECT * FROM l JOIN m USING id) SELECT `m.service.team` AS team FROM c;
INSERT INTO l VALUES (2, 'second');
SELECT * FROM w;
-- The part of an alias comes before a column of that name, unless it is quoted whole.
SELECT CAST(tuple(upper(service.name)), 'Tuple(name String)') AS service, service.name FROM l WHERE service.name = 'NAME';
SELECT CAST(tuple('x'), 'Tuple(other String)') AS service, service.name FROM l WHERE id = 1;
SELECT CAST(tuple('x'), 'Tuple(name String)') AS service, `service.name` FROM l WHERE id = 1;
CREATE VIEW x AS SELECT service.name FROM l ARRAY JOIN [CAST(tuple(id), 'Tuple(name UInt8)')] AS service WHERE id = 1;
SELECT * FROM x;
-- So it is with the arrays of a Nested, whose name means them inside of such an alias.
CREATE TABLE n (Events Nested(Name String, n UInt8)) ENGINE = Memory;
INSERT INTO n VALUES (['a', 'b'], [1, 2]);
SELECT Events.Name FROM n ARRAY JOIN arrayFilter(e -> e.n > 1, Events) AS Events;
SELECT arrayReverse(Events) AS Events, Events.Name FROM n;
SELECT arrayJoin(Events) AS Events FROM n WHERE Events.n = 2;
SELECT Events AS Events, Events.Name FROM n ARRAY JOIN Events;
-- Each of these names has an alias bound in vain, which counts.
-- ours: too big
SELECT a1.x+a1.x AS a0, a2.x+a2.x AS a1, a3.x+a3.x AS a2, a4.x+a4.x AS a3, a5.x+a5.x AS a4, a6.x+a6.x AS a5, a7.x+a7.x AS a6, a8.x+a8.x AS a7,
    a9.x+a9.x AS a8, a10.x+a10.x AS a9, a11.x+a11.x AS a10, a12.x+a12.x AS a11, a13.x+a13.x AS a12, a14.x+a14.x AS a13, a15.x+a15.x AS a14, a16.x+a16.x AS
    a15, a17.x+a17.x AS a16, a18.x+a18.x AS a17, a19.x+a19.x AS a18, a20.x+a20.x AS a19, a21.x+a21.x AS a20, a22.x+a22.x AS a21, a23.x+a23.x AS a22,
    a24.x+a24.x AS a23 FROM (SELECT 1 AS `a1.x`, 1 AS `a2.x`, 1 AS `a3.x`, 1 AS `a4.x`, 1 AS `a5.x`, 1 AS `a6.x`, 1 AS `a7.x`, 1 AS `a8.x`, 1 AS `a9.x`, 1
    AS `a10.x`, 1 AS `a11.x`, 1 AS `a12.x`, 1 AS `a13.x`, 1 AS `a14.x`, 1 AS `a15.x`, 1 AS `a16.x`, 1 AS `a17.x`, 1 AS `a18.x`, 1 AS `a19.x`, 1 AS
    `a20.x`, 1 AS `a21.x`, 1 AS `a22.x`, 1 AS `a23.x`, 1 AS `a24.x`) SETTINGS max_expanded_ast_elements = 2000;
