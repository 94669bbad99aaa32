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
