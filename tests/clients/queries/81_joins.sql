-- ARRAY JOIN, joins of every kind, table functions, correlated subqueries, recursive CTEs.

-- ARRAY JOIN: names, types, several arrays, Nested and Map columns, joins.

SELECT id, t FROM events ARRAY JOIN tags AS t WHERE id < 4 ORDER BY id, t;

SELECT id, tags FROM events ARRAY JOIN tags WHERE id < 4 ORDER BY id, tags;

SELECT id, tags, t FROM events ARRAY JOIN tags AS t WHERE id < 4 ORDER BY id, t;

-- unordered
SELECT * FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b;

-- unordered
SELECT * FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b AS c;

-- unordered
SELECT * FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b AS c, [3,4] AS d;

-- unordered
SELECT *, c, d FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b AS c, [3,4,5] AS d SETTINGS enable_unaligned_array_join = 1;

-- unordered
SELECT a, b, c FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b, arrayEnumerate(b) AS c;

-- unordered
SELECT a, b, c FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b AS b, arrayMap(x -> x + 1, b) AS c;

SELECT a, b FROM (SELECT 1 AS a, []::Array(UInt8) AS b) LEFT ARRAY JOIN b;

SELECT a, b FROM (SELECT 1 AS a, []::Array(Nullable(UInt8)) AS b) LEFT ARRAY JOIN b;

SELECT a, b, c FROM (SELECT 1 AS a, []::Array(UInt8) AS b, ['x'] AS c) LEFT ARRAY JOIN b, c;

-- unordered
SELECT a, m FROM (SELECT 1 AS a, map('x', 1, 'y', 2) AS m) ARRAY JOIN m;

-- unordered
SELECT a, m, toTypeName(m), m.1, m.2 FROM (SELECT 1 AS a, map('x', 1, 'y', 2) AS m) ARRAY JOIN m;

-- unordered
SELECT a, k FROM (SELECT 1 AS a, map('x', 1, 'y', 2) AS m) ARRAY JOIN m AS k;

-- unordered
SELECT a, k, v FROM (SELECT 1 AS a, map('x', 1, 'y', 2) AS m) ARRAY JOIN m.keys AS k, m.values AS v;

-- unordered
SELECT a, k, v FROM (SELECT 1 AS a, map('x', 1, 'y', 2) AS m) ARRAY JOIN mapKeys(m) AS k, mapValues(m) AS v;

-- unordered
SELECT a FROM (SELECT 1 AS a) ARRAY JOIN [1,2];

-- unordered
SELECT a, [1,2] FROM (SELECT 1 AS a) ARRAY JOIN [1,2];

SELECT x FROM system.one ARRAY JOIN [1,2] AS x;

SELECT x, y FROM system.one ARRAY JOIN [1,2] AS x ARRAY JOIN [3,4] AS y;

SELECT x, y FROM system.one ARRAY JOIN [[1,2],[3]] AS x ARRAY JOIN x AS y;

SELECT Events.Name, Events.Timestamp FROM otel_traces ARRAY JOIN Events ORDER BY Events.Timestamp LIMIT 2;

SELECT Events FROM otel_traces ARRAY JOIN Events ORDER BY Events.Timestamp LIMIT 2;

SELECT e.Name, toTypeName(e.Name), e FROM otel_traces ARRAY JOIN Events AS e ORDER BY e.Timestamp LIMIT 2;

SELECT Events.Name, Events.Timestamp FROM otel_traces ARRAY JOIN Events.Name WHERE Timestamp < '2026-03-01 03:00:00' ORDER BY Timestamp LIMIT 2;

SELECT n, Events.Name, t FROM otel_traces ARRAY JOIN Events.Name AS n, Events.Timestamp AS t ORDER BY t LIMIT 2;

SELECT Events.Name FROM otel_traces ARRAY JOIN Events.Name, Events.Timestamp ORDER BY Events.Timestamp LIMIT 2;

SELECT * FROM otel_traces ARRAY JOIN Events ORDER BY Events.Timestamp LIMIT 1;

SELECT count() FROM events ARRAY JOIN tags;

SELECT count() FROM events LEFT ARRAY JOIN tags;

SELECT count(), sum(n) FROM events ARRAY JOIN nums AS n WHERE n > 3;

SELECT id, t FROM events ARRAY JOIN tags AS t PREWHERE id < 4 ORDER BY id, t;

SELECT id, tags.size0, t FROM events ARRAY JOIN tags AS t WHERE id < 4 ORDER BY id, t;

SELECT id, length(tags), t FROM events ARRAY JOIN tags AS t WHERE id < 4 ORDER BY id, t;

SELECT id, arrayJoin(tags) AS x, t FROM events ARRAY JOIN tags AS t WHERE id < 3 ORDER BY id, t, x;

SELECT id, tags AS z, t FROM events ARRAY JOIN z AS t WHERE id < 3 ORDER BY id, t;

SELECT id AS z, z + 1 AS w, t FROM events ARRAY JOIN [w, z] AS t WHERE id < 3 ORDER BY id, t;

SELECT events.id, events.tags, e.tags FROM events AS e ARRAY JOIN tags WHERE id < 3 ORDER BY id, tags;

SELECT e.id, e.tags, tags FROM events AS e ARRAY JOIN tags WHERE id < 3 ORDER BY id, tags;

SELECT e.id, e.tags, tags FROM events AS e ARRAY JOIN e.tags WHERE id < 3 ORDER BY id, tags;

-- ARRAY JOIN beside other clauses.

-- unordered
SELECT c FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b AS c, [3,4,5] AS d;

-- unordered
SELECT a FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b AS c, [3,4,5] AS d;

SELECT count() FROM (SELECT 1 AS a, [1,2] AS b) ARRAY JOIN b AS c, [3,4,5] AS d;

SELECT id, nums, tags FROM events ARRAY JOIN nums AS tags WHERE id = 2;

SELECT id AS t, t FROM events ARRAY JOIN tags AS t WHERE id = 2;

SELECT upper(t) AS t, t FROM events ARRAY JOIN tags AS t WHERE id = 2;

SELECT upper(tags) AS x, x FROM events ARRAY JOIN tags WHERE id = 2 AND x != '';

SELECT e.* FROM events e ARRAY JOIN tags WHERE id = 2;

SELECT * EXCEPT (matrix, pairs) FROM events e ARRAY JOIN tags, arrayEnumerate(tags) AS i WHERE id = 2;

SELECT * FROM events e ARRAY JOIN maybe AS m WHERE id = 2;

-- unordered
SELECT m, toTypeName(m) FROM events e ARRAY JOIN maybe AS m WHERE id < 8;

-- unordered
SELECT m, toTypeName(m) FROM events e LEFT ARRAY JOIN maybe AS m WHERE id < 8;

SELECT s.name, e.id, t FROM services s JOIN events e ON s.tier = e.id ARRAY JOIN e.tags AS t ORDER BY ALL;

SELECT name, id, tags FROM services s JOIN events e ON s.tier = e.id ARRAY JOIN tags ORDER BY ALL;

SELECT name, id, tags, e.tags FROM services s JOIN events e ON s.tier = e.id ARRAY JOIN tags ORDER BY ALL;

SELECT name, id, tags, e.tags FROM services s JOIN events e ON s.tier = e.id ARRAY JOIN e.tags ORDER BY ALL;

SELECT name, id, t FROM events e ARRAY JOIN tags AS t JOIN services s ON s.tier = e.id ORDER BY ALL;

SELECT name, id, t FROM events e ARRAY JOIN nums AS t JOIN services s ON s.tier = t ORDER BY ALL LIMIT 10;

SELECT name, id, nums FROM events e ARRAY JOIN nums JOIN services s ON s.tier = nums ORDER BY ALL LIMIT 10;

SELECT name, id, nums FROM events e ARRAY JOIN nums JOIN services s ON s.tier = e.nums ORDER BY ALL LIMIT 10;

-- unordered
SELECT * FROM (SELECT 1 AS a, [1,2] AS b) x ARRAY JOIN b AS c JOIN (SELECT 2 AS c, 'z' AS d) y ON x.a = y.c - 1;

-- unordered
SELECT * FROM (SELECT 1 AS a, [1,2] AS b) x JOIN (SELECT 2 AS c, [5,6] AS d) y ON x.a = y.c - 1 ARRAY JOIN b, d;

-- unordered
SELECT x.b, y.d, b, d FROM (SELECT 1 AS a, [1,2] AS b) x JOIN (SELECT 2 AS c, [5,6] AS d) y ON x.a = y.c - 1 ARRAY JOIN b, d;

SELECT t, count() FROM events ARRAY JOIN tags AS t GROUP BY t ORDER BY t;

SELECT tags, count() FROM events ARRAY JOIN tags GROUP BY tags ORDER BY tags;

SELECT tags AS x, count() FROM events ARRAY JOIN tags GROUP BY x ORDER BY x;

SELECT p, p.1, p.2 FROM events ARRAY JOIN pairs AS p WHERE id < 6 ORDER BY ALL;

SELECT pairs.1, pairs.2 FROM events ARRAY JOIN pairs WHERE id < 6 ORDER BY ALL;

SELECT x, y FROM events ARRAY JOIN pairs.1 AS x, pairs.2 AS y WHERE id < 6 ORDER BY ALL;

SELECT counts, counts.keys, counts.1 FROM events ARRAY JOIN counts WHERE id < 6 ORDER BY ALL;

SELECT counts.keys, counts.values FROM events ARRAY JOIN counts.keys, counts.values WHERE id < 6 ORDER BY ALL;

SELECT key, value FROM otel_logs ARRAY JOIN mapKeys(LogAttributes) AS key, mapValues(LogAttributes) AS value ORDER BY ALL LIMIT 3;

SELECT LogAttributes.keys, LogAttributes.values FROM otel_logs ARRAY JOIN LogAttributes ORDER BY ALL LIMIT 3;

SELECT a.1 AS k, count() c FROM otel_logs ARRAY JOIN LogAttributes AS a GROUP BY k ORDER BY c DESC, k;

SELECT x, row FROM events ARRAY JOIN matrix AS row ARRAY JOIN row AS x WHERE id < 4 ORDER BY ALL;

SELECT id, matrix FROM events ARRAY JOIN matrix WHERE id < 4 ORDER BY ALL;

SELECT id, matrix FROM events ARRAY JOIN matrix ARRAY JOIN matrix WHERE id < 4 ORDER BY ALL;

SELECT id, n, s FROM events ARRAY JOIN nums AS n, nums AS s WHERE id = 2;

SELECT (SELECT max(t) FROM events ARRAY JOIN tags AS t);

SELECT id IN (SELECT n FROM events ARRAY JOIN nums AS n) FROM events WHERE id < 4 ORDER BY id;

WITH [1,2,3] AS arr SELECT x FROM system.one ARRAY JOIN arr AS x;

WITH [1,2,3] AS arr SELECT arr FROM system.one ARRAY JOIN arr;

-- unordered
SELECT arr FROM (SELECT 1) ARRAY JOIN range(3) AS arr;

SELECT [1,2,3] AS arr, x FROM system.one ARRAY JOIN arr AS x;

SELECT [1,2,3] AS arr FROM system.one ARRAY JOIN arr;

-- unordered
SELECT i, n FROM (SELECT [10,20,30] AS nums) ARRAY JOIN nums AS n, arrayEnumerate(nums) AS i;

-- unordered
SELECT n + 1 AS m, n FROM (SELECT [10,20,30] AS nums) ARRAY JOIN nums AS n WHERE m > 15;

SELECT id FROM events ARRAY JOIN tags AS t, nums AS n WHERE id = 3 LIMIT 1;

-- unordered
SELECT * FROM (SELECT 1 AS a, ['x','y'] AS `n.k`, [1,2] AS `n.v`) ARRAY JOIN n;

-- unordered
SELECT n.k, n.v, n FROM (SELECT 1 AS a, ['x','y'] AS `n.k`, [1,2] AS `n.v`) ARRAY JOIN n;

-- unordered
SELECT n.k FROM (SELECT 1 AS a, ['x','y'] AS `n.k`, [1,2] AS `n.v`) ARRAY JOIN n.k;

-- unordered
SELECT m.k, m.v, n.k FROM (SELECT 1 AS a, ['x','y'] AS `n.k`, [1,2] AS `n.v`) ARRAY JOIN n AS m;

SELECT TraceId, Events.Name FROM otel_traces LEFT ARRAY JOIN Events ORDER BY TraceId, SpanId LIMIT 3;

SELECT id, t FROM events ARRAY JOIN [arrayJoin(tags)] AS t WHERE id = 2;

SELECT id, t FROM events ARRAY JOIN (SELECT [1,2]) AS t WHERE id = 2;

SELECT id, t FROM events ARRAY JOIN emptyArrayUInt8() AS t WHERE id = 2;

SELECT id, t FROM events LEFT ARRAY JOIN emptyArrayUInt8() AS t WHERE id = 2;

SELECT id, t, toTypeName(t) FROM events LEFT ARRAY JOIN [NULL, 1] AS t WHERE id = 2;

SELECT id, tags[1], t FROM events ARRAY JOIN tags AS t WHERE id = 2 ORDER BY t DESC;

-- More of ARRAY JOIN.

SELECT id, tags AS z, z FROM events ARRAY JOIN z WHERE id = 2;

SELECT id, tags AS z, z, t FROM events ARRAY JOIN z AS t, tags WHERE id = 2;

-- unordered
SELECT * FROM (SELECT 1 AS a, [1,2] AS b) x JOIN (SELECT 2 AS c, 'z' AS d) y ON x.a = y.c - 1 ARRAY JOIN b AS d;

-- unordered
SELECT * FROM (SELECT 1 AS a, [1,2] AS b) x ARRAY JOIN b AS a;

-- unordered
SELECT x.a, a FROM (SELECT 1 AS a, [1,2] AS b) x ARRAY JOIN b AS a;

SELECT (SELECT 1), t FROM events ARRAY JOIN (SELECT [1,2]) AS t WHERE id = 2;

-- unordered
SELECT a, b, c FROM (SELECT 1 AS a, []::Array(UInt8) AS b, ['x','y'] AS c) LEFT ARRAY JOIN b, c SETTINGS enable_unaligned_array_join = 1;

-- unordered
SELECT a, b, c FROM (SELECT 1 AS a, []::Array(UInt8) AS b, ['x','y'] AS c) ARRAY JOIN b, c SETTINGS enable_unaligned_array_join = 1;

SELECT a, m FROM (SELECT 1 AS a, map()::Map(String, UInt8) AS m) LEFT ARRAY JOIN m;

SELECT id, e.counts.keys FROM events e ARRAY JOIN counts.keys WHERE id = 2;

SELECT id, counts.keys, counts FROM events e ARRAY JOIN counts.keys WHERE id = 2;

SELECT id, length(tags), tags FROM events ARRAY JOIN tags WHERE id = 2;

SELECT COLUMNS('tag') FROM events ARRAY JOIN tags WHERE id = 2;

SELECT events.* EXCEPT (matrix, pairs, point, counts, maybe, scores) FROM events ARRAY JOIN tags, nums AS n WHERE id = 3;

-- unordered
SELECT x.*, y.* FROM (SELECT 1 AS a, [1,2] AS b) x JOIN (SELECT 2 AS c, [3,4] AS d) y ON x.a = y.c - 1 ARRAY JOIN b, d;

SELECT Events.Name AS n, count() FROM otel_traces ARRAY JOIN Events GROUP BY n ORDER BY n;

SELECT Events.Attributes['exception.type'] AS n, count() FROM otel_traces ARRAY JOIN Events GROUP BY n ORDER BY n;

SELECT e.Attributes['exception.type'] AS n, count() FROM otel_traces ARRAY JOIN Events AS e GROUP BY n ORDER BY n;

SELECT a['exception.type'] AS n, count() FROM otel_traces ARRAY JOIN Events.Attributes AS a GROUP BY n ORDER BY n;

SELECT id FROM events ARRAY JOIN tags AS t ORDER BY t, id LIMIT 2;

SELECT DISTINCT t FROM events ARRAY JOIN tags AS t ORDER BY t LIMIT 2;

SELECT groupArray(t) FROM (SELECT id, tags FROM events WHERE id < 9 ORDER BY id DESC) ARRAY JOIN tags AS t;

-- Joins of each kind and strictness, USING, join_use_nulls.

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT a, l.a, r.a, toTypeName(a), toTypeName(l.a), toTypeName(r.a) FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT a, l.a, r.a, toTypeName(a), toTypeName(l.a), toTypeName(r.a) FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT a, l.a, r.a, toTypeName(a), toTypeName(l.a), toTypeName(r.a) FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT a, l.a, r.a, toTypeName(a), toTypeName(l.a), toTypeName(r.a) FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l INNER JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT a, l.a, r.a FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT a, l.a, r.a FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT a, l.a, r.a FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT SEMI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT SEMI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l SEMI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l SEMI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT SEMI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT SEMI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ANY LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ANY INNER JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ANY RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ANY LEFT JOIN values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ANY INNER JOIN values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ANY RIGHT JOIN values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ON l.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ANY INNER JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS q ON q.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ANY LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS q ON q.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ANY RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS q ON q.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r SEMI LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS q ON q.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r SEMI RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS q ON q.a = r.a ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL SETTINGS join_default_strictness = 'ANY';

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a ORDER BY ALL SETTINGS join_default_strictness = 'ANY';

-- unordered
SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l PASTE JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r;

SELECT * FROM (SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ORDER BY a) x PASTE JOIN (SELECT * FROM values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ORDER BY a DESC) y;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT SEMI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND r.t != 'r2' ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND r.t = 'r2' ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND l.s = 'l2' ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ANY LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND r.t != 'r2' ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ANY LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND l.s < r.t ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT SEMI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND l.s < r.t ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT ANTI JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND l.s < r.t ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND l.s < r.t ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND l.s = 'l2' ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND r.t = 'r2' ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND r.t = 'r2' ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND l.s = 'l2' ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND l.s < r.t ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a OR l.s = r.t ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a OR l.s = r.t ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON 1 ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON 0 ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON 1 = 1 ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l RIGHT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = 2 ORDER BY ALL;

-- USING over types and several joins, ASOF, conditions.

SELECT a, l.a, r.a FROM (SELECT toNullable(1) AS a UNION ALL SELECT NULL) l FULL JOIN (SELECT 2 AS a UNION ALL SELECT 0) r USING a ORDER BY ALL;

SELECT a, l.a, r.a FROM (SELECT toNullable(1) AS a UNION ALL SELECT NULL) l FULL JOIN (SELECT toNullable(2) AS a UNION ALL SELECT NULL) r USING a ORDER BY ALL;

SELECT a, l.a, r.a FROM (SELECT 1 AS a UNION ALL SELECT 0) l FULL JOIN (SELECT toNullable(2) AS a UNION ALL SELECT NULL) r USING a ORDER BY ALL;

SELECT a, l.a, r.a FROM (SELECT toNullable(1) AS a UNION ALL SELECT NULL) l RIGHT JOIN (SELECT 2 AS a UNION ALL SELECT 0) r USING a ORDER BY ALL;

SELECT a, l.a, r.a FROM (SELECT 1 AS a UNION ALL SELECT 0) l LEFT JOIN (SELECT toNullable(2) AS a UNION ALL SELECT NULL) r USING a ORDER BY ALL;

SELECT a, x.a, y.a, z.a FROM (SELECT 1 AS a UNION ALL SELECT 2) x FULL JOIN (SELECT 2 AS a UNION ALL SELECT 3) y USING a FULL JOIN (SELECT 3 AS a UNION ALL SELECT 4) z USING a ORDER BY ALL;

SELECT a, x.a, y.a, z.a FROM (SELECT 1 AS a UNION ALL SELECT 2) x RIGHT JOIN (SELECT 2 AS a UNION ALL SELECT 3) y USING a LEFT JOIN (SELECT 3 AS a UNION ALL SELECT 4) z USING a ORDER BY ALL;

SELECT a, x.a, y.a, z.a FROM (SELECT 1 AS a UNION ALL SELECT 2) x LEFT JOIN (SELECT 2 AS a UNION ALL SELECT 3) y USING a RIGHT JOIN (SELECT 3 AS a UNION ALL SELECT 4) z USING a ORDER BY ALL;

SELECT * FROM (SELECT 1 AS a, 'x' AS s UNION ALL SELECT 2, 'x2') x FULL JOIN (SELECT 2 AS a, 'y' AS t UNION ALL SELECT 3, 'y3') y USING a FULL JOIN (SELECT 3 AS a, 'z' AS u UNION ALL SELECT 4, 'z4') z USING a ORDER BY ALL;

SELECT a, b, s, t FROM (SELECT 1 AS a, 1 AS b, 'x' AS s) x FULL JOIN (SELECT 1 AS a, 2 AS b, 't' AS t) y USING (a, b) ORDER BY ALL;

SELECT * FROM (SELECT 1 AS a, 1 AS b, 'x' AS s) x RIGHT JOIN (SELECT 't' AS t, 2 AS b, 1 AS a) y USING (b, a) ORDER BY ALL;

SELECT * FROM (SELECT 1 AS a, 1 AS b, 'x' AS s) x FULL JOIN (SELECT 't' AS t, 2 AS b, 1 AS a) y USING (b, a) ORDER BY ALL;

SELECT a + 1, count() FROM (SELECT 1 AS a) x FULL JOIN (SELECT 2 AS a) y USING a GROUP BY a ORDER BY a;

SELECT a FROM (SELECT 1 AS a) x FULL JOIN (SELECT 2 AS a) y USING a WHERE a = 2;

SELECT a FROM (SELECT 1 AS a) x RIGHT JOIN (SELECT 2 AS a) y USING a WHERE a = 2;

SELECT x.a, y.a FROM (SELECT 1 AS a) x RIGHT JOIN (SELECT 2 AS a) y USING a WHERE x.a = 0;

SELECT a, toTypeName(a) FROM (SELECT 'x'::LowCardinality(String) AS a) x FULL JOIN (SELECT 'y' AS a) y USING a ORDER BY a;

SELECT a, toTypeName(a) FROM (SELECT 'x'::LowCardinality(String) AS a) x FULL JOIN (SELECT 'y'::LowCardinality(String) AS a) y USING a ORDER BY a;

SELECT a, toTypeName(a) FROM (SELECT 'x'::LowCardinality(String) AS a) x RIGHT JOIN (SELECT 'y' AS a) y USING a ORDER BY a;

SELECT a, toTypeName(a) FROM (SELECT 'x' AS a) x RIGHT JOIN (SELECT 'y'::LowCardinality(String) AS a) y USING a ORDER BY a;

SELECT a, toTypeName(a), x.a, y.a, toTypeName(x.a), toTypeName(y.a) FROM (SELECT 'x' AS a) x LEFT JOIN (SELECT 'y'::LowCardinality(String) AS a) y USING a ORDER BY a;

SELECT x.a, y.a FROM (SELECT toUInt64(1) AS a) x FULL JOIN (SELECT toInt64(-1) AS a) y ON x.a = y.a ORDER BY x.a;

SELECT x.a, y.a FROM (SELECT toDate('2026-03-01') AS a) x FULL JOIN (SELECT toDateTime('2026-03-01 00:00:00') AS a) y ON x.a = y.a ORDER BY x.a;

SELECT x.a, y.a FROM (SELECT arrayJoin([0.0, nan, -0.0]) AS a) x FULL JOIN (SELECT arrayJoin([0.0, nan]) AS a) y ON x.a = y.a ORDER BY x.a, y.a;

SELECT x.a, y.a FROM (SELECT (1, 'a') AS a) x FULL JOIN (SELECT (1, 'b') AS a) y ON x.a = y.a ORDER BY ALL;

SELECT x.a, y.a FROM (SELECT [1] AS a) x RIGHT JOIN (SELECT [1] AS a) y ON x.a = y.a ORDER BY ALL;

SELECT x.a, y.m, toTypeName(y.m), y.m['k'] FROM (SELECT 1 AS a) x LEFT JOIN (SELECT 2 AS a, map('k', 'v') AS m) y ON x.a = y.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT s.name, l.ServiceName, l.LogAttributes['thread'], length(l.LogAttributes), l.SeverityNumber FROM services s LEFT JOIN otel_logs l ON s.name = l.ServiceName AND l.EventName != '' WHERE l.ServiceName IS NULL ORDER BY 1 SETTINGS join_use_nulls = 1;

SELECT x.a, y.a, z.a FROM (SELECT 1 AS a) x LEFT JOIN (SELECT 2 AS a) y ON x.a = y.a LEFT JOIN (SELECT 0 AS a) z ON y.a = z.a SETTINGS join_use_nulls = 1;

SELECT x.a, y.a, z.a FROM (SELECT 1 AS a) x LEFT JOIN (SELECT 2 AS a) y ON x.a = y.a LEFT JOIN (SELECT 0 AS a) z ON y.a = z.a SETTINGS join_use_nulls = 0;

SELECT x.a, y.a, z.a, toTypeName(x.a) FROM (SELECT 1 AS a) x FULL JOIN (SELECT 2 AS a) y ON x.a = y.a FULL JOIN (SELECT 2 AS a) z ON y.a = z.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT x.a, count(y.a), count(), sum(y.a), max(y.a) FROM (SELECT number AS a FROM numbers(3)) x LEFT JOIN (SELECT 2 AS a) y ON x.a = y.a GROUP BY x.a ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT x.a FROM (SELECT number AS a FROM numbers(3)) x LEFT JOIN (SELECT 2 AS a) y ON x.a = y.a WHERE y.a IS NULL ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM (SELECT number AS a FROM numbers(3)) x LEFT JOIN (SELECT 2 AS a, 'q' AS q) y USING a WHERE q IS NULL ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT * FROM (SELECT number AS a FROM numbers(3)) x, (SELECT 2 AS b) y WHERE a = b SETTINGS join_use_nulls = 1;

SELECT * FROM (SELECT number AS a FROM numbers(3)) x INNER JOIN (SELECT 2 AS b) y ON a = b SETTINGS join_use_nulls = 1;

SELECT e.a FROM (SELECT 1 AS a) x LEFT SEMI JOIN (SELECT 1 AS a) e ON x.a = e.a;

SELECT x.a, y.t, y.v FROM (SELECT 1 AS a, 5 AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t, t * 10 AS v) y ON x.a = y.a AND x.t >= y.t;

SELECT x.a, y.t, y.v FROM (SELECT 1 AS a, 5 AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t, t * 10 AS v) y ON x.a = y.a AND x.t > y.t;

SELECT x.a, y.t, y.v FROM (SELECT 1 AS a, 4 AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t, t * 10 AS v) y ON x.a = y.a AND x.t > y.t;

SELECT x.a, y.t, y.v FROM (SELECT 1 AS a, 4 AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t, t * 10 AS v) y ON x.a = y.a AND x.t < y.t;

SELECT x.a, y.t, y.v FROM (SELECT 1 AS a, 4 AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t, t * 10 AS v) y ON x.a = y.a AND x.t <= y.t;

SELECT x.a, x.t, y.t, y.v FROM (SELECT 1 AS a, arrayJoin([0,4,5,9]) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t, t * 10 AS v) y ON x.a = y.a AND x.t >= y.t ORDER BY x.t;

SELECT x.a, x.t, y.t, y.v FROM (SELECT 1 AS a, arrayJoin([0,4,5,9]) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t, t * 10 AS v) y USING (a, t) ORDER BY x.t;

SELECT * FROM (SELECT 1 AS a, arrayJoin([0,4,5,9]) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t, t * 10 AS v) y USING (a, t) ORDER BY ALL;

SELECT t, x.t, y.t, toTypeName(t) FROM (SELECT 1 AS a, arrayJoin([0,4,5,9]) AS t) x ASOF JOIN (SELECT 1 AS a, toUInt16(arrayJoin([1,4,6])) AS t, t * 10 AS v) y USING (a, t) ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5,9]) AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t) y ON x.a = y.a AND y.t <= x.t ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5,NULL]) AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4,NULL]) AS t) y ON x.a = y.a AND y.t <= x.t ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5,NULL]) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, arrayJoin([1,4,NULL]) AS t) y ON x.a = y.a AND y.t <= x.t ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5]) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, arrayJoin([1,4]) AS t) y ON x.a = y.a AND y.t <= x.t ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5]) AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4]) AS t, 2 AS b) y ON x.a = y.a AND y.t <= x.t AND y.b = 2 ORDER BY ALL;

SELECT count(), sum(l.SeverityNumber), sum(t.Duration) FROM otel_logs l ASOF JOIN otel_traces t ON l.ServiceName = t.ServiceName AND l.Timestamp >= t.Timestamp;

SELECT x.t + 1, y.t FROM (SELECT 1 AS a, toDateTime('2026-03-01 00:00:10') AS t) x ASOF JOIN (SELECT 1 AS a, toDateTime64('2026-03-01 00:00:09.5', 3) AS t) y ON x.a = y.a AND x.t >= y.t ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, 5 AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4,6]) AS t) y ON x.a = y.a AND x.t >= y.t + 2;

SELECT * FROM (SELECT number AS a FROM numbers(3)) x ANY LEFT JOIN (SELECT number % 2 AS a, 7 AS b FROM numbers(4)) y ON x.a = y.a AND x.a != y.b ORDER BY ALL;

SELECT * FROM (SELECT 1 AS a) x JOIN (SELECT 1 AS a, 2 AS b) y ON x.a = y.a JOIN (SELECT 2 AS b, 3 AS c) z ON y.b = z.b;

SELECT * FROM (SELECT 1 AS a) x JOIN (SELECT 1 AS a, 2 AS b) y ON x.a = y.a JOIN (SELECT 2 AS b, 3 AS c) z USING b;

SELECT * FROM (SELECT 1 AS a) x JOIN (SELECT 1 AS a, 2 AS b) y USING a JOIN (SELECT 2 AS b, 3 AS c) z USING b;

SELECT * FROM (SELECT 1 AS a) x LEFT JOIN (SELECT 1 AS a, 2 AS b) y USING a RIGHT JOIN (SELECT 2 AS b, 3 AS c, 1 AS a) z USING (a, b);

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(4)) x LEFT JOIN (SELECT number AS n FROM numbers(4)) y ON x.n < y.n AND x.n + 3 > y.n ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(4)) x RIGHT JOIN (SELECT number AS n FROM numbers(4)) y ON x.n < y.n AND x.n + 3 > y.n ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(4)) x FULL JOIN (SELECT number AS n FROM numbers(4)) y ON x.n < y.n AND x.n + 3 > y.n ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(4)) x RIGHT JOIN (SELECT number AS n FROM numbers(4)) y ON x.n = y.n + 1 OR x.n = y.n + 2 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(4)) x FULL JOIN (SELECT number AS n FROM numbers(4)) y ON x.n = y.n + 1 OR x.n = y.n + 2 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(4)) x RIGHT JOIN (SELECT number AS n FROM numbers(4)) y ON x.n = y.n AND x.n < 2 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(4)) x FULL JOIN (SELECT number AS n FROM numbers(4)) y ON x.n = y.n AND x.n < 2 AND y.n > 0 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(4)) x LEFT ANTI JOIN (SELECT number AS n FROM numbers(4)) y ON x.n = y.n + 1 OR x.n = y.n + 2 ORDER BY ALL;

SELECT x.a, y.a FROM (SELECT arrayJoin([1,NULL]) AS a) x FULL JOIN (SELECT arrayJoin([1,NULL]) AS a) y ON x.a = y.a ORDER BY ALL;

SELECT x.a, y.a FROM (SELECT arrayJoin([1,NULL]) AS a) x LEFT ANTI JOIN (SELECT arrayJoin([1,NULL]) AS a) y ON x.a = y.a ORDER BY ALL;

SELECT x.a, y.a FROM (SELECT arrayJoin([1,NULL]) AS a) x RIGHT ANTI JOIN (SELECT arrayJoin([1,NULL]) AS a) y ON x.a = y.a ORDER BY ALL;

SELECT x.a, y.a FROM (SELECT 1 AS a) x PASTE JOIN (SELECT arrayJoin([1,2]) AS a) y;

SELECT * FROM (SELECT 1 AS a) x PASTE JOIN (SELECT 3 AS b) y PASTE JOIN (SELECT 4 AS c) z;

SELECT x.a, y.a FROM (SELECT 1 AS a) x, (SELECT 2 AS a) y, (SELECT 3 AS a) z WHERE x.a = 1;

SELECT * FROM (SELECT 1 AS a) x, (SELECT 2 AS b) y LEFT JOIN (SELECT 2 AS b, 3 AS c) z ON y.b = z.b;

SELECT * FROM (SELECT 1 AS a) x LEFT JOIN (SELECT 2 AS b) y ON x.a = y.b CROSS JOIN (SELECT 2 AS b, 3 AS c) z;

-- Keys and conditions at their edges.

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON y.n = 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x RIGHT JOIN (SELECT number AS n FROM numbers(3)) y ON x.n = 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x RIGHT JOIN (SELECT number AS n FROM numbers(3)) y ON x.n > 5 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x SEMI LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON y.n = 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANTI LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON y.n = 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANTI LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON y.n > 9 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANTI LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANTI LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON 0 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x SEMI LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANY LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANY INNER JOIN (SELECT number AS n FROM numbers(3)) y ON 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x SEMI LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON x.n < y.n AND x.n + 3 > y.n ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANTI LEFT JOIN (SELECT number AS n FROM numbers(3)) y ON x.n < y.n AND x.n + 3 > y.n ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANTI RIGHT JOIN (SELECT number AS n FROM numbers(3)) y ON x.n = y.n OR x.n = y.n + 1 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANY RIGHT JOIN (SELECT number AS n FROM numbers(3)) y ON x.n = y.n AND x.n < 2 ORDER BY ALL;

SELECT x.n, y.n FROM (SELECT number AS n FROM numbers(3)) x ANY INNER JOIN (SELECT number AS n FROM numbers(3)) y ON x.n = y.n AND x.n < 2 AND y.n > 0 ORDER BY ALL;

SELECT x.a, y.a FROM (SELECT arrayJoin([0.0, nan, -0.0]) AS a) x JOIN (SELECT arrayJoin([0.0, nan]) AS a) y ON x.a = y.a ORDER BY x.a, y.a;

SELECT x.a, y.a FROM (SELECT arrayJoin([0.0, nan, -0.0]) AS a, 1 AS b) x JOIN (SELECT arrayJoin([0.0, nan]) AS a, 1 AS b) y ON x.a = y.a AND x.b = y.b ORDER BY x.a, y.a;

SELECT x.a, y.a FROM (SELECT materialize(-0.0) AS a, 1 AS b) x JOIN (SELECT materialize(0.0) AS a, 1 AS b) y ON x.a = y.a;

SELECT x.a, y.a FROM (SELECT toFloat32(number) * -1 AS a FROM numbers(2)) x JOIN (SELECT toFloat32(number) AS a FROM numbers(2)) y ON x.a = y.a;

SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, 5 AS t) x ASOF JOIN (SELECT 1 AS a, 4 AS t, number AS v FROM numbers(5)) y ON x.a = y.a AND x.t >= y.t;

SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, 4 AS t) x ASOF JOIN (SELECT 1 AS a, 4 AS t, number AS v FROM numbers(5)) y ON x.a = y.a AND x.t >= y.t;

SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, 4 AS t) x ASOF JOIN (SELECT 1 AS a, 4 AS t, number AS v FROM numbers(5)) y ON x.a = y.a AND x.t <= y.t;

SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, 3 AS t) x ASOF JOIN (SELECT 1 AS a, 4 AS t, number AS v FROM numbers(5)) y ON x.a = y.a AND x.t < y.t;

SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, 5 AS t) x ASOF JOIN (SELECT 1 AS a, 4 AS t, number AS v FROM numbers(5)) y ON x.a = y.a AND x.t > y.t;

-- unordered
SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, arrayJoin([0,3,7,9]) AS t) x ASOF JOIN (SELECT 1 AS a, intDiv(number, 3) AS t, number AS v FROM numbers(25)) y ON x.a = y.a AND x.t >= y.t;

-- unordered
SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, arrayJoin([0,3,7,9]) AS t) x ASOF JOIN (SELECT 1 AS a, intDiv(number, 3) AS t, number AS v FROM numbers(25)) y ON x.a = y.a AND x.t <= y.t;

-- unordered
SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, arrayJoin([0,3,7,9]) AS t) x ASOF JOIN (SELECT 1 AS a, intDiv(number, 3) AS t, number AS v FROM numbers(25)) y ON x.a = y.a AND x.t > y.t;

-- unordered
SELECT x.t, y.t, y.v FROM (SELECT 1 AS a, arrayJoin([0,3,7,9]) AS t) x ASOF JOIN (SELECT 1 AS a, intDiv(24 - number, 3) AS t, number AS v FROM numbers(25)) y ON x.a = y.a AND x.t >= y.t;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5]) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, arrayJoin([1,4]) AS t, 2 AS b) y ON x.a = y.a AND y.t <= x.t AND x.t < 5 ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5]) AS t) x ASOF JOIN (SELECT 1 AS a, arrayJoin([1,4]) AS t, 2 AS b) y ON x.a = y.a AND y.t <= x.t AND x.t != 5 ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5]) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, arrayJoin([1,4]) AS t, 2 AS b) y ON x.a = y.a AND y.t <= x.t AND x.t != 5 ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, arrayJoin([0,4,5]) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, arrayJoin([1,4]) AS t, 2 AS b) y ON x.a = y.a AND y.t <= x.t AND y.t < 4 ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, toDecimal32(5, 2) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, toDecimal32(4.5, 2) AS t) y ON x.a = y.a AND y.t <= x.t ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, toDecimal32(5, 2) AS t) x ASOF LEFT JOIN (SELECT 1 AS a, toDecimal64(4.5, 4) AS t) y ON x.a = y.a AND y.t <= x.t ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT 1 AS a, toDate('2026-03-02') AS t) x ASOF LEFT JOIN (SELECT 1 AS a, toDate('2026-03-01') AS t) y ON x.a = y.a AND y.t <= x.t ORDER BY ALL;

SELECT x.t, y.t FROM (SELECT NULL::Nullable(UInt8) AS a, 5 AS t) x ASOF LEFT JOIN (SELECT NULL::Nullable(UInt8) AS a, 4 AS t) y ON x.a = y.a AND y.t <= x.t ORDER BY ALL;

SELECT l.a, r.a FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a WHERE r.a = 0 ORDER BY ALL;

SELECT l.a FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l ANY JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT l.a FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT ANY JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a ORDER BY ALL;

SELECT count() FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l GLOBAL ANY LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r USING a;

SELECT count() FROM otel_logs l SEMI LEFT JOIN otel_traces t ON l.TraceId = t.TraceId;

SELECT count() FROM otel_logs l ANTI LEFT JOIN otel_traces t ON l.ServiceName = t.ServiceName AND t.StatusCode = 'Error';

SELECT ServiceName, count(), sum(Duration) > 0 FROM otel_logs ANY LEFT JOIN otel_traces USING (ServiceName) GROUP BY ServiceName ORDER BY ServiceName;

SELECT l.a, t FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND t IN ('r2', 'r3') ORDER BY ALL;

SELECT l.a, t FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND (l.s = 'l2' OR r.t = 'r3') ORDER BY ALL;

SELECT l.a, t FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON (l.a = r.a AND l.s = 'l2') OR (l.a = r.a AND r.t = 'r3') ORDER BY ALL;

SELECT l.a, t FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON (l.a = r.a AND l.s = 'l2') OR (l.a = r.a AND r.t = 'r3') ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND 1 ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l FULL JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a = r.a AND 0 ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l LEFT JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON NULL ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON NULL ORDER BY ALL;

SELECT * FROM values('a UInt8, s String', (1, 'l1'), (1, 'l1b'), (2, 'l2'), (3, 'l3')) AS l JOIN values('a UInt16, t String, n Nullable(Int8), lc LowCardinality(String), arr Array(UInt8)', (2, 'r2', 1, 'x', [1]), (2, 'r2b', NULL, 'y', [2]), (3, 'r3', 3, 'z', [3]), (4, 'r4', 4, 'w', [4])) AS r ON l.a + r.a = 4 ORDER BY ALL;

-- Table functions.

-- unordered
SELECT * FROM values('a UInt8, b String', (1, 'x'), (2, 'y'));

-- unordered
SELECT * FROM VALUES('a UInt8, b String', (1, 'x'), (2, 'y'));

-- unordered
SELECT * FROM VALUES((1, 'x'), (2, 'y'));

-- unordered
SELECT * FROM values('a UInt8', 1, 2, 3);

-- unordered
SELECT * FROM values(1, 2, 3);

-- unordered
SELECT * FROM values('x', 'y');

SELECT * FROM values('a String', 'y');

-- unordered
SELECT * FROM values(('x'), ('y'));

SELECT * FROM values('a UInt8, b String', (1, 'x')) AS t;

SELECT t.a FROM values('a UInt8, b String', (1 + 1, upper('x'))) AS t;

-- unordered
SELECT * FROM values((1, NULL), (2.5, 'y'));

-- unordered
SELECT * FROM values('a UInt8', (1), (2));

SELECT * FROM values('a Tuple(UInt8, String)', (1, 'x'));

SELECT * FROM values('a Tuple(UInt8, String)', ((1, 'x')));

SELECT * FROM values('a UInt8');

-- unordered
SELECT * FROM values([1,2], [3]);

-- unordered
SELECT * FROM (VALUES (1, 'a'), (2, 'b')) AS t;

-- unordered
SELECT * FROM (VALUES (1, 'a'), (2, 'b')) AS t(x, y);

SELECT sum(a) FROM values('a UInt64', 1, 2, 3) WHERE a > 1;

SELECT * FROM view(SELECT 1 AS a, 2 AS b);

SELECT v.a FROM view(SELECT 1 AS a, 2 AS b) AS v;

SELECT * FROM view(SELECT number FROM numbers(3) ORDER BY number DESC);

SELECT count() FROM merge('corpus', '^services$');

SELECT name, _table, _database FROM merge('corpus', '^services$') ORDER BY name LIMIT 2;

SELECT * FROM merge('^(services|events)$') ORDER BY ALL LIMIT 2;

SELECT _table, count() FROM merge('otel_metrics_(gauge|sum)') GROUP BY _table ORDER BY _table;

SELECT Value, MetricName FROM merge('otel_metrics_(gauge|sum)') ORDER BY ALL LIMIT 3;

SELECT toTypeName(Value) FROM merge('otel_metrics_(gauge|sum)') LIMIT 1;

SELECT count() FROM merge(currentDatabase(), 'services');

SELECT count() FROM remote('127.0.0.1', 'corpus', 'services');

SELECT count() FROM remote('127.0.0.1', corpus.services);

SELECT count() FROM remote('127.0.0.1', system.one);

SELECT count() FROM remote('127.0.0.1', numbers(3));

SELECT count() FROM remote('localhost', system, one, 'default', '');

-- unordered
SELECT * FROM generateSeries(1, 5);

-- unordered
SELECT * FROM generate_series(1, 10, 3);

SELECT * FROM generate_series(5, 1);

SELECT * FROM generate_series(5, 5);

-- unordered
SELECT * FROM numbers(3) AS n;

SELECT count(), toTypeName(any(number)) FROM numbers(10, 5);

SELECT * FROM numbers_mt(2, 6, 3) ORDER BY number;

-- unordered
SELECT * FROM zeros(3);

-- unordered
SELECT * FROM zeros_mt(2);

SELECT count(), sum(zero) FROM zeros(1000);

-- unordered
SELECT zero FROM zeros() LIMIT 2;

-- unordered
SELECT zero FROM system.zeros LIMIT 2;

-- unordered
SELECT zero FROM system.zeros_mt LIMIT 2;

SELECT * FROM null('a UInt8, b String');

SELECT a, toTypeName(a) FROM null('a UInt8, b String');

SELECT count() FROM null('a UInt8');

-- unordered
DESCRIBE TABLE values('a UInt8, b String', (1, 'x'));

DESCRIBE TABLE numbers(3);

SELECT a FROM values('a UInt8 DEFAULT 3, b String', (1, 'x'));

SELECT * FROM values('a Enum8(\'x\' = 1)', 'x');

SELECT * FROM services WHERE name = 'ads' SETTINGS additional_table_filters = {'services': 'tier = 1'};

SELECT sum(number) FROM numbers(10) SETTINGS additional_table_filters = {'numbers': 'number < 3'};

-- Table functions with joins and filters.

-- unordered
SELECT * FROM values('a UInt8, b String', (1, 'x'), (2, 3));

-- unordered
SELECT * FROM values('a UInt8, b Nullable(String)', (1, 'x'), (2, NULL));

SELECT * FROM values('a Float64, b Date, c UUID, d IPv4, e Decimal(9,2)', (1, '2026-03-01', '61f0c404-5cb3-11e7-907b-a6006ad3dba0', '10.0.0.1', 1.25));

-- unordered
SELECT * FROM values('a Int8', -1, 5);

-- unordered
SELECT * FROM values('a DateTime64(3)', '2026-03-01 00:00:00.123', '2026-03-01');

SELECT * FROM values('a Date', toDate('2026-03-01') + 1);

-- unordered
SELECT * FROM values('a Array(String)', ['x'], []);

SELECT * FROM values('a UInt8', 1.0);

SELECT * FROM values('a String', 1);

-- unordered
SELECT * FROM values('a Bool', true, 0);

SELECT _table, name FROM merge('corpus', 'serv') WHERE tier = 1 ORDER BY name LIMIT 1;

SELECT * FROM merge('corpus', 'serv') m WHERE m.tier = 1 ORDER BY name LIMIT 1;

SELECT id, name, toTypeName(id) FROM merge('^(services|events)$') WHERE id = 3 ORDER BY ALL LIMIT 2;

SELECT * FROM (SELECT 1) AS x JOIN (VALUES (1, 2)) AS y ON 1;

-- unordered
SELECT a.number, b.zero FROM numbers(2) a, zeros(2) b;

SELECT * FROM values('a UInt8, b String', (1, 'x')) v JOIN numbers(2) n ON v.a = n.number;

-- unordered
SELECT number FROM view(SELECT number FROM numbers(3)) WHERE number > 0;

SELECT * FROM remote('127.0.0.1', view(SELECT 1 AS a));

SELECT name, s.tier FROM remote('127.0.0.1', corpus.services) AS s ORDER BY name LIMIT 1;

SELECT sum(number) FROM numbers(10) AS n SETTINGS additional_table_filters = {'n': 'number < 3'};

SELECT count() FROM services s SETTINGS additional_table_filters = {'s': 'tier = 1'};

SELECT count() FROM services s SETTINGS additional_table_filters = {'services': 'tier = 1'};

SELECT count() FROM corpus.services s SETTINGS additional_table_filters = {'corpus.services': 'tier = 1 AND team = \'web\''};

SELECT a.name, b.name FROM services a JOIN services b ON a.tier = b.tier ORDER BY ALL LIMIT 5 SETTINGS additional_table_filters = {'a': 'tier = 1', 'b': 'team = \'web\''};

SELECT a.name, b.name FROM services a LEFT JOIN services b ON a.name = b.name ORDER BY ALL LIMIT 5 SETTINGS additional_table_filters = {'b': 'team = \'web\''};

SELECT a.name, b.name FROM services a FULL JOIN services b ON a.name = b.name ORDER BY ALL SETTINGS additional_table_filters = {'b': 'team = \'web\''};

SELECT count() FROM events ARRAY JOIN tags SETTINGS additional_table_filters = {'events': 'id < 5'};

-- Correlated subqueries and recursive CTEs.

SELECT name FROM services s WHERE EXISTS (SELECT 1 FROM otel_logs l WHERE l.ServiceName = s.name AND l.SeverityText = 'FATAL') ORDER BY name;

SELECT name FROM services s WHERE NOT EXISTS (SELECT 1 FROM otel_logs l WHERE l.ServiceName = s.name) ORDER BY name;

SELECT name, EXISTS (SELECT 1 FROM otel_logs l WHERE l.ServiceName = s.name) AS e FROM services s ORDER BY name;

SELECT name, (SELECT count() FROM otel_logs l WHERE l.ServiceName = s.name) AS c FROM services s ORDER BY name;

SELECT name, (SELECT max(SeverityNumber) FROM otel_logs l WHERE l.ServiceName = s.name) AS c, toTypeName(c) FROM services s ORDER BY name;

SELECT x.n, (SELECT y.v FROM (SELECT 1 AS n, 'one' AS v UNION ALL SELECT 2, 'two') y WHERE y.n = x.n) AS v FROM (SELECT number AS n FROM numbers(3)) x ORDER BY n;

SELECT x.n, (SELECT y.v FROM (SELECT 1 AS n, 'one' AS v UNION ALL SELECT 1, 'one') y WHERE y.n = x.n) AS v FROM (SELECT number AS n FROM numbers(3)) x ORDER BY n;

SELECT x.n FROM (SELECT number AS n FROM numbers(3)) x WHERE EXISTS (SELECT 1 FROM (SELECT number AS n FROM numbers(3)) y WHERE y.n < x.n) ORDER BY n;

SELECT x.n FROM (SELECT number AS n FROM numbers(3)) x WHERE EXISTS (SELECT * FROM (SELECT number AS n FROM numbers(3)) y WHERE y.n = x.n + 1) AND x.n > 0 ORDER BY n;

SELECT x.n FROM (SELECT number AS n FROM numbers(3)) x WHERE EXISTS (SELECT 1 FROM (SELECT number AS n FROM numbers(3)) y WHERE y.n = x.n + 1) OR x.n = 2 ORDER BY n;

SELECT x.n FROM (SELECT number AS n FROM numbers(5)) x WHERE x.n > (SELECT avg(y.n) FROM (SELECT number AS n FROM numbers(5)) y WHERE y.n % 2 = x.n % 2) ORDER BY n;

SELECT x.n, (SELECT count() FROM (SELECT number AS n FROM numbers(5)) y WHERE y.n = x.n GROUP BY y.n) AS v FROM (SELECT number * 3 AS n FROM numbers(3)) x ORDER BY n;

SELECT name, (SELECT count() FROM otel_logs WHERE ServiceName = name) AS c FROM services ORDER BY name;

SELECT name, (SELECT count() FROM otel_logs WHERE ServiceName = services.name) AS c FROM services ORDER BY name;

SELECT x.n, (SELECT any(y.v) FROM (SELECT 1 AS n, 'one' AS v) y WHERE y.n = x.n) AS v FROM (SELECT number AS n FROM numbers(3)) x ORDER BY n;

SELECT x.n, (SELECT z.c FROM (SELECT y.n AS n, count() AS c FROM (SELECT number % 2 AS n FROM numbers(5)) y GROUP BY y.n) z WHERE z.n = x.n) AS v FROM (SELECT number AS n FROM numbers(3)) x ORDER BY n;

SELECT x.n, (SELECT 1 FROM numbers(1) WHERE x.n = 1) AS v, toTypeName(v) FROM (SELECT number AS n FROM numbers(3)) x ORDER BY n;

SELECT x.n FROM (SELECT number AS n FROM numbers(3)) x WHERE EXISTS (SELECT 1 FROM (SELECT number AS n FROM numbers(3)) y WHERE y.n = x.n AND EXISTS (SELECT 1 FROM (SELECT 1 AS n) z WHERE z.n = y.n)) ORDER BY n;

SELECT x.n, EXISTS (SELECT 1 FROM (SELECT number AS n FROM numbers(2)) y WHERE y.n = x.n) FROM (SELECT number AS n FROM numbers(3)) x ORDER BY n;

-- unordered
WITH RECURSIVE t AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 5) SELECT * FROM t;

WITH RECURSIVE t AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 5) SELECT sum(n) FROM t;

WITH RECURSIVE t AS (SELECT 1 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 300) SELECT sum(n), toTypeName(any(n)) FROM t;

WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 300) SELECT sum(n), count(), toTypeName(any(n)) FROM t;

WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 3000) SELECT sum(n), count() FROM t SETTINGS max_recursive_cte_evaluation_depth = 5000;

-- unordered
WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t) SELECT n FROM t LIMIT 5;

WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 10) SELECT n FROM t ORDER BY n SETTINGS max_recursive_cte_evaluation_depth = 10;

WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 10) SELECT n FROM t ORDER BY n SETTINGS max_recursive_cte_evaluation_depth = 11;

-- unordered
WITH RECURSIVE t(n) AS (SELECT 1::UInt64 UNION ALL SELECT n + 1 FROM t WHERE n < 5) SELECT * FROM t;

WITH RECURSIVE tree AS (SELECT SpanId AS id, ParentSpanId AS parent, TraceId AS trace, 0::UInt64 AS depth FROM otel_traces WHERE ParentSpanId = '' UNION ALL SELECT c.SpanId, c.ParentSpanId, c.TraceId, t.depth + 1 FROM otel_traces c JOIN tree t ON c.ParentSpanId = t.id AND c.TraceId = t.trace) SELECT depth, count() FROM tree GROUP BY depth ORDER BY depth;

WITH RECURSIVE t AS (SELECT 1 AS n) SELECT * FROM t;

WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 3 UNION ALL SELECT n + 10 FROM t WHERE n < 3) SELECT * FROM t ORDER BY n;

WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 3), u AS (SELECT n * 2 AS m FROM t) SELECT t.n, u.m FROM t, u ORDER BY ALL;

WITH RECURSIVE fib AS (SELECT 0::UInt64 AS a, 1::UInt64 AS b, 1::UInt64 AS i UNION ALL SELECT b, a + b, i + 1 FROM fib WHERE i < 10) SELECT a FROM fib ORDER BY i;

WITH RECURSIVE t AS (SELECT 'a' AS s UNION ALL SELECT concat(s, 'b') FROM t WHERE length(s) < 4) SELECT s FROM t ORDER BY s;

WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT x.n + 1 FROM t x JOIN t y ON x.n = y.n WHERE x.n < 3) SELECT * FROM t ORDER BY n;

SELECT * FROM (WITH RECURSIVE t AS (SELECT 1::UInt64 AS n UNION ALL SELECT n + 1 FROM t WHERE n < 3) SELECT n FROM t) ORDER BY n;

-- Over the tables, several clauses at once.

SELECT l.* FROM values('a UInt8, s String', (1, 'l1'), (2, 'l2')) AS l JOIN values('a UInt16', 1, 2) AS r USING a ORDER BY ALL;

SELECT r.* FROM values('a UInt8, s String', (1, 'l1'), (2, 'l2')) AS l FULL JOIN values('a UInt16', 1, 3) AS r USING a ORDER BY ALL;

SELECT s.team, count(), sum(l.SeverityNumber) FROM services s RIGHT JOIN otel_logs l ON s.name = l.ServiceName GROUP BY s.team ORDER BY s.team;

SELECT s.name, t.n FROM services s FULL JOIN (SELECT ServiceName AS name, count() AS n FROM otel_traces WHERE Duration > 5000000 GROUP BY name) t ON s.name = t.name ORDER BY ALL;

SELECT name, n FROM services FULL JOIN (SELECT ServiceName AS name, count() AS n FROM otel_traces GROUP BY name) t USING name ORDER BY ALL;

SELECT name, toTypeName(name), n FROM services RIGHT JOIN (SELECT ServiceName AS name, count() AS n FROM otel_traces GROUP BY name) t USING name ORDER BY ALL;

SELECT name, n, owner, toTypeName(owner), slo FROM services RIGHT JOIN (SELECT ServiceName AS name, count() AS n FROM otel_traces GROUP BY name) t USING name ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT e.id, t, s.name FROM events e ARRAY JOIN tags AS t LEFT JOIN services s ON s.tier = e.id % 4 WHERE e.id < 8 ORDER BY ALL;

SELECT id, n, i FROM events ARRAY JOIN nums AS n, arrayEnumerate(nums) AS i WHERE n % 7 = 0 AND i > 1 ORDER BY ALL;

SELECT ServiceName, e.Name, count() FROM otel_traces LEFT ARRAY JOIN Events AS e GROUP BY ALL ORDER BY ALL;

SELECT Links.TraceId, SpanName FROM otel_traces ARRAY JOIN Links WHERE SpanKind = 'Client' ORDER BY ALL LIMIT 5;

SELECT ServiceName, uniqExact(k) FROM otel_logs ARRAY JOIN mapKeys(LogAttributes) AS k GROUP BY ServiceName ORDER BY ServiceName;

SELECT k, topK(1)(v) FROM otel_logs ARRAY JOIN ResourceAttributes.keys AS k, ResourceAttributes.values AS v WHERE k = 'deployment.environment' GROUP BY k;

SELECT MetricName, bound, sum(c) FROM otel_metrics_histogram ARRAY JOIN ExplicitBounds AS bound, arraySlice(BucketCounts, 1, length(ExplicitBounds)) AS c GROUP BY ALL ORDER BY ALL;

SELECT l.ServiceName, count(), countIf(t.SpanName != '') FROM otel_logs l ASOF LEFT JOIN otel_traces t ON l.ServiceName = t.ServiceName AND t.Timestamp <= l.Timestamp GROUP BY 1 ORDER BY 1;

SELECT l.ServiceName, sum(t.Duration) FROM otel_logs l ASOF JOIN otel_traces t ON l.ServiceName = t.ServiceName AND t.Timestamp > l.Timestamp WHERE l.SeverityText = 'ERROR' GROUP BY 1 ORDER BY 1;

SELECT l.ServiceName, sum(t.Duration) FROM otel_logs l ASOF JOIN otel_traces t USING (ServiceName, Timestamp) GROUP BY 1 ORDER BY 1;

SELECT t.ServiceName, count() FROM otel_traces t LEFT ANTI JOIN otel_logs l ON t.TraceId = l.TraceId GROUP BY 1 ORDER BY 1;

SELECT name FROM services s LEFT SEMI JOIN otel_traces t ON s.name = t.ServiceName AND t.StatusCode = 'Error' ORDER BY name;

SELECT name FROM services s LEFT ANTI JOIN otel_traces t ON s.name = t.ServiceName AND t.StatusCode = 'Error' ORDER BY name;

SELECT DISTINCT t.ServiceName FROM services s RIGHT ANTI JOIN otel_traces t ON s.name = t.ServiceName ORDER BY 1;

SELECT a.id, b.id, a.dec9, b.dec9 FROM typed a FULL JOIN (SELECT * FROM typed WHERE id % 2 = 0) b ON a.id = b.id + 1 WHERE a.id < 5 AND b.id < 5 ORDER BY ALL;

SELECT a.id, b.id, b.uuid, b.e8, b.lcn, b.ni, b.dt9z, b.ip6, b.fs FROM typed a LEFT JOIN (SELECT * FROM typed WHERE id = 3) b ON a.id = b.id WHERE a.id IN (2, 3) ORDER BY a.id SETTINGS join_use_nulls = 1;

SELECT b.uuid, b.e8, b.lcn, b.ni, b.dt9z, b.ip6, b.fs, b.id, a.id FROM (SELECT * FROM typed WHERE id = 3) b RIGHT JOIN typed a ON a.id = b.id WHERE a.id IN (2, 3) ORDER BY a.id;

SELECT count(), countIf(a.id = 0), countIf(b.id = 0) FROM typed a FULL JOIN typed b ON a.lcn = b.lcn AND a.id = b.id;

SELECT a.e8, count() FROM typed a FULL JOIN (SELECT 'red'::Enum8('red' = -1, 'green' = 0, 'blue' = 1) AS e8) b USING e8 GROUP BY 1 ORDER BY 1;

SELECT name, (SELECT count() FROM otel_traces t WHERE t.ServiceName = s.name AND t.StatusCode = 'Error') AS errors, (SELECT max(Duration) FROM otel_traces t WHERE t.ServiceName = s.name) AS slowest FROM services s ORDER BY name;

SELECT name FROM services s WHERE tier = 1 AND EXISTS (SELECT 1 FROM otel_traces t WHERE t.ServiceName = s.name AND t.Duration > 10000000) ORDER BY name;

SELECT ServiceName, count() FROM otel_logs l WHERE NOT EXISTS (SELECT 1 FROM otel_traces t WHERE t.TraceId = l.TraceId) GROUP BY ServiceName ORDER BY ServiceName;

SELECT count() FROM otel_traces t WHERE Duration > (SELECT avg(Duration) FROM otel_traces u WHERE u.ServiceName = t.ServiceName);

SELECT s.name, x.n FROM services s LEFT JOIN (SELECT ServiceName, count() AS n FROM otel_logs GROUP BY ServiceName) x ON s.name = x.ServiceName AND x.n > 100 ORDER BY s.name SETTINGS join_use_nulls = 1;

SELECT coalesce(x.n, 7) AS n, x.n IS NULL FROM services s LEFT JOIN (SELECT ServiceName, count() AS n FROM otel_logs GROUP BY ServiceName) x ON s.name = x.ServiceName ORDER BY n SETTINGS join_use_nulls = 1;

SELECT a.n, b.n, c.n FROM (SELECT number AS n FROM numbers(3)) a LEFT JOIN (SELECT number + 1 AS n FROM numbers(3)) b ON a.n = b.n RIGHT JOIN (SELECT number * 2 AS n FROM numbers(3)) c ON b.n = c.n ORDER BY ALL;

SELECT a.n, b.n, c.n FROM (SELECT number AS n FROM numbers(3)) a LEFT JOIN (SELECT number + 1 AS n FROM numbers(3)) b ON a.n = b.n RIGHT JOIN (SELECT number * 2 AS n FROM numbers(3)) c ON b.n = c.n ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT n, a.n, b.n, c.n FROM (SELECT number AS n FROM numbers(3)) a FULL JOIN (SELECT number + 1 AS n FROM numbers(3)) b USING n FULL JOIN (SELECT number * 2 AS n FROM numbers(4)) c USING n ORDER BY ALL SETTINGS join_use_nulls = 1;

SELECT n, toTypeName(n) FROM (SELECT toUInt8(number) AS n FROM numbers(3)) a FULL JOIN (SELECT toInt16(number + 1) AS n FROM numbers(3)) b USING n FULL JOIN (SELECT toInt64(number * 2) AS n FROM numbers(4)) c USING n ORDER BY ALL;

SELECT a.n, toTypeName(a.n), b.n, toTypeName(b.n) FROM (SELECT toUInt8(number) AS n FROM numbers(3)) a FULL JOIN (SELECT toInt16(number + 1) AS n FROM numbers(3)) b USING n FULL JOIN (SELECT toInt64(number * 2) AS n FROM numbers(4)) c USING n ORDER BY ALL;

SELECT number, x FROM numbers(3) ARRAY JOIN range(number) AS x ORDER BY ALL;

SELECT number, x, y FROM numbers(4) ARRAY JOIN range(number) AS x, arrayMap(i -> i * number, range(number)) AS y ORDER BY ALL;

SELECT sum(x) FROM numbers(1000) ARRAY JOIN range(number) AS x;

SELECT x, count() FROM numbers(100) LEFT ARRAY JOIN range(number % 5) AS x GROUP BY x ORDER BY x;

SELECT arrayJoin([1, 2]) AS a, arrayJoin(['x', 'y']) AS b ORDER BY ALL;

SELECT id, arrayJoin(counts) AS c, c.1, c.2 FROM events WHERE id < 4 ORDER BY ALL;

SELECT id, arrayJoin(tags) AS t FROM events WHERE t != '' AND id < 7 ORDER BY ALL;

SELECT count() FROM services a, services b, services c WHERE a.tier = b.tier AND b.team = c.team;

SELECT a.name, b.name FROM services a CROSS JOIN services b WHERE a.name < b.name AND a.tier = b.tier ORDER BY ALL LIMIT 5;

SELECT * FROM (SELECT number AS n, n % 2 AS k FROM numbers(5)) a ANY RIGHT JOIN (SELECT number AS m, m % 3 AS k FROM numbers(5)) b USING k ORDER BY m;

SELECT k, n, m FROM (SELECT number AS n, n % 2 AS k FROM numbers(5)) a SEMI LEFT JOIN (SELECT number AS m, m % 3 AS k FROM numbers(5)) b USING k ORDER BY n;

SELECT toDate(Timestamp) AS d, count() FROM otel_logs WHERE ServiceName IN (SELECT name FROM services s ANY LEFT JOIN (SELECT 'web' AS team, 1 AS ok) t USING team WHERE ok = 1) GROUP BY d ORDER BY d;

WITH RECURSIVE up AS (SELECT SpanId, ParentSpanId, TraceId, 0 AS depth FROM otel_traces WHERE StatusCode = 'Error' UNION ALL SELECT t.SpanId, t.ParentSpanId, t.TraceId, up.depth + 1 FROM otel_traces t JOIN up ON t.SpanId = up.ParentSpanId AND t.TraceId = up.TraceId) SELECT depth, count(), uniqExact(TraceId) FROM up GROUP BY depth ORDER BY depth;

SELECT v.b, e.id FROM VALUES('b String, c UInt32', ('x', 1), ('y', 2)) v LEFT JOIN events e ON e.id = v.c ORDER BY ALL;

SELECT _table, max(TimeUnix) FROM merge('corpus', '^otel_metrics') WHERE ServiceName = 'cart' GROUP BY _table ORDER BY _table;

SELECT count() FROM otel_logs l JOIN otel_traces t ON l.ServiceName = t.ServiceName AND l.Timestamp BETWEEN t.Timestamp AND t.Timestamp + 1;

SELECT groupArray(x) FROM (SELECT number AS x FROM numbers(4) ORDER BY x DESC) a PASTE JOIN (SELECT number AS y FROM numbers(4) ORDER BY y) b;

SELECT x, y FROM (SELECT number AS x FROM numbers(3) ORDER BY x DESC) a PASTE JOIN (SELECT number AS y FROM numbers(5)) b;

SELECT id, t FROM events ARRAY JOIN tags AS t WHERE id > 1000;

SELECT count() FROM events LEFT ARRAY JOIN tags AS t WHERE id > 1000;

SELECT a.id, count() FROM events a ARRAY JOIN tags AS t JOIN (SELECT tags AS u FROM events ARRAY JOIN tags) b ON t = u GROUP BY a.id ORDER BY a.id LIMIT 5;

SELECT t AS x, upper(x) AS y FROM events ARRAY JOIN tags AS t GROUP BY x ORDER BY x;

SELECT DISTINCT t, length(t) FROM events ARRAY JOIN tags AS t ORDER BY t LIMIT 2 OFFSET 1;

SELECT id, t FROM events ARRAY JOIN tags AS t ORDER BY id DESC, t LIMIT 1 BY id LIMIT 4;

SELECT id, has(nums, n + 1) FROM events ARRAY JOIN nums AS n WHERE id < 6 ORDER BY ALL;

SELECT arrayMap(x -> x + n, nums) FROM events ARRAY JOIN nums AS n WHERE id = 3 ORDER BY ALL;

SELECT sumIf(n, t = 'red'), count(DISTINCT t) FROM events ARRAY JOIN nums AS n ARRAY JOIN tags AS t;

SELECT id FROM events WHERE id IN (SELECT id FROM events ARRAY JOIN nums AS n WHERE n > 45) ORDER BY id;

SELECT p.1 AS name, sum(p.2) FROM events ARRAY JOIN pairs AS p GROUP BY name ORDER BY name;

SELECT point.x, t FROM events ARRAY JOIN tags AS t WHERE id = 2 ORDER BY t;

SELECT s.name AS n, l.n FROM services s LEFT JOIN (SELECT ServiceName AS n, count() AS c FROM otel_logs GROUP BY n) l ON s.name = l.n WHERE l.c > 50 ORDER BY 1;

SELECT team AS t, count() FROM services s JOIN otel_logs l ON s.name = l.ServiceName WHERE t != 'web' GROUP BY t ORDER BY t;

SELECT x.k, y.k FROM (SELECT NULL::Nullable(String) AS k UNION ALL SELECT 'a') x FULL JOIN (SELECT 'a' AS k UNION ALL SELECT '') y ON x.k = y.k ORDER BY ALL;

SELECT k FROM (SELECT NULL::Nullable(String) AS k UNION ALL SELECT 'a') x FULL JOIN (SELECT 'a' AS k UNION ALL SELECT '') y USING k ORDER BY ALL;

SELECT k, toTypeName(k) FROM (SELECT NULL::Nullable(String) AS k UNION ALL SELECT 'a') x LEFT JOIN (SELECT 'a' AS k UNION ALL SELECT '') y USING k ORDER BY ALL;

SELECT k, toTypeName(k) FROM (SELECT toLowCardinality('a') AS k UNION ALL SELECT 'b') x FULL JOIN (SELECT toNullable('a') AS k UNION ALL SELECT NULL) y USING k ORDER BY ALL;

SELECT k, v FROM (SELECT 1.5 AS k, 'l' AS v) x FULL JOIN (SELECT -0.0 AS k, 'r' AS w) y USING k ORDER BY ALL;

SELECT x.d, y.d FROM (SELECT toDate('2026-03-01') + number AS d FROM numbers(3)) x FULL JOIN (SELECT toDate('2026-03-02') + number AS d FROM numbers(3)) y ON x.d = y.d ORDER BY ALL;

SELECT d FROM (SELECT toDate('2026-03-01') + number AS d FROM numbers(3)) x FULL JOIN (SELECT toDateTime('2026-03-02 00:00:00') + number * 86400 AS d FROM numbers(3)) y USING d ORDER BY ALL;

SELECT count() FROM services a ANY LEFT JOIN services b ON a.team = b.team AND b.tier = 2 WHERE b.name != '';

SELECT a.name, b.tier FROM services a ANY LEFT JOIN (SELECT team, max(tier) AS tier FROM services GROUP BY team) b ON a.team = b.team AND a.tier < b.tier ORDER BY a.name;

SELECT a.name FROM services a SEMI LEFT JOIN services b ON a.team = b.team AND a.tier < b.tier ORDER BY a.name;

SELECT a.name FROM services a ANTI LEFT JOIN services b ON a.team = b.team AND a.tier < b.tier ORDER BY a.name;

SELECT b.name FROM services a ANTI RIGHT JOIN services b ON a.team = b.team AND a.tier < b.tier ORDER BY b.name;

SELECT * FROM (SELECT 1 AS a WHERE 0) x FULL JOIN (SELECT 2 AS b WHERE 0) y ON x.a = y.b;

SELECT * FROM (SELECT 1 AS a WHERE 0) x FULL JOIN (SELECT 2 AS b) y ON x.a = y.b;

SELECT * FROM (SELECT 1 AS a) x ANY LEFT JOIN (SELECT 2 AS b WHERE 0) y ON x.a = y.b;

SELECT * FROM (SELECT 1 AS a) x ANTI LEFT JOIN (SELECT 2 AS b WHERE 0) y ON x.a = y.b;

SELECT * FROM (SELECT 1 AS a) x SEMI LEFT JOIN (SELECT 2 AS b WHERE 0) y ON x.a = y.b;

SELECT count() FROM (SELECT 1 AS a) x ASOF LEFT JOIN (SELECT 2 AS a, 1 AS t WHERE 0) y ON x.a = y.a AND x.a >= y.t;

SELECT s.name, (SELECT l.Body FROM otel_logs l WHERE l.ServiceName = s.name AND l.EventName = 'none') AS b FROM services s ORDER BY s.name LIMIT 2;

SELECT name, tier FROM services s WHERE tier = (SELECT max(tier) FROM services x WHERE x.team = s.team) ORDER BY name;

SELECT name, (SELECT count() FROM services x WHERE x.team = s.team AND x.tier = s.tier) AS c FROM services s ORDER BY name;

SELECT name, (SELECT uniqExact(tier) FROM services x WHERE x.team = s.team AND x.name != 'ads') AS c FROM services s ORDER BY name;

SELECT name FROM services s WHERE EXISTS (SELECT 1 FROM services x WHERE x.team = s.team AND x.tier > s.tier) ORDER BY name;

SELECT name FROM services s WHERE NOT EXISTS (SELECT 1 FROM services x WHERE x.team = s.team AND x.name > s.name) ORDER BY name;

SELECT if(EXISTS (SELECT 1 FROM otel_logs l WHERE l.ServiceName = s.name), 'yes', 'no') AS logs, name FROM services s ORDER BY name;

SELECT name FROM services s WHERE owner IS NOT NULL AND (SELECT count() FROM otel_logs l WHERE l.ServiceName = s.name) > 100 ORDER BY name;

SELECT name, slo FROM services s WHERE slo > (SELECT avg(slo) FROM services x WHERE x.team = s.team) ORDER BY name;

WITH t AS (SELECT team, max(tier) AS m FROM services GROUP BY team) SELECT name FROM services s WHERE tier = (SELECT m FROM t WHERE t.team = s.team) ORDER BY name;

WITH RECURSIVE d AS (SELECT toDate('2026-03-01') AS day UNION ALL SELECT day + 1 FROM d WHERE day < '2026-03-05') SELECT day, count(l.Body) FROM d LEFT JOIN otel_logs l ON toDate(l.Timestamp) = day GROUP BY day ORDER BY day;

WITH RECURSIVE t AS (SELECT 1 AS a, 'x' AS b UNION ALL SELECT a + 1, concat(b, toString(a)) FROM t WHERE a < 5) SELECT a, b FROM t ORDER BY a DESC LIMIT 2;

WITH RECURSIVE t AS (SELECT toNullable(1) AS n UNION ALL SELECT if(n < 3, n + 1, NULL) FROM t WHERE n IS NOT NULL) SELECT n FROM t ORDER BY n;

SELECT * FROM values('a Array(UInt8)', [1, 2], [3]) ARRAY JOIN a ORDER BY a;

SELECT c1, count() FROM values('x', 'y', 'x') GROUP BY c1 ORDER BY c1;

SELECT * FROM values((1, [1, 2], 'a'), (2, [], 'b')) ORDER BY c1;

SELECT * FROM values('a DateTime(\'UTC\'), b Decimal(9, 2)', ('2026-03-01 10:00:00', 1.5), ('2026-03-02 10:00:00', 2)) ORDER BY a;
