-- The name of a SimpleAggregateFunction goes only with a LowCardinality or Nullable that it stands around.
CREATE TABLE s (k UInt8, a SimpleAggregateFunction(any, String), u SimpleAggregateFunction(max, UInt8), n SimpleAggregateFunction(max, Nullable(UInt8)),
    ns SimpleAggregateFunction(any, Nullable(String)), ls SimpleAggregateFunction(any, LowCardinality(String)),
    z Nullable(UInt8), l LowCardinality(String), nl LowCardinality(Nullable(String)), p Point) ENGINE = Memory;
INSERT INTO s VALUES (1, 'a', 5, 4, 'ns', 'ls', 3, 'l', 'nl', (1, 2));
SELECT [a, l], [l, a], [a, nl], [ns, nl], [ns, l], [a, ls], [ls, a], [u, n], [n, u] FROM s;
SELECT if(k, a, l), if(k, l, a), if(k, a, nl), if(k, ns, nl), if(k, u, n), if(k, n, u) FROM s;
SELECT * FROM (SELECT a AS r FROM s UNION ALL SELECT nl FROM s) ORDER BY r;
SELECT * FROM (SELECT a AS r FROM s UNION ALL SELECT l FROM s) ORDER BY r;
SELECT least(n, n), least(n, z), least(n, u), least(u, z), least(u, n), least(u, u), greatest(u, NULL), greatest(ns, 'x'), greatest(ns, nl) FROM s;
SELECT arrayFold((c, x) -> (c.1 + x, c.2), [1], p) AS point, arrayFold((c, x) -> toUInt8(c + x), [1], u) AS number, arrayFold((c, x) -> c, [1], n) AS optional FROM s;
