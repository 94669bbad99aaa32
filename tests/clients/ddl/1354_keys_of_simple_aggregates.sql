-- The columns of a rollup are keys of -Map as their values are, and keep the names of their types.
CREATE TABLE a (k UInt8, s SimpleAggregateFunction(any, String), top SimpleAggregateFunction(max, UInt8), n SimpleAggregateFunction(sum, UInt64), t SimpleAggregateFunction(max, DateTime64(3, 'UTC'))) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO a VALUES (1, 'b', 6, 7, 1), (2, 'a', 4, 8, 2), (3, 'b', 4, 9, 2);
SELECT sumMap([s], [n]), maxMap([top], [n]), minMap([t], [k]) FROM a;
SELECT sumMap(map(s, n)), maxMap(map(top, n)), avgMap(map(top, n)) FROM a;
SELECT sumMapMerge(x), sumMapMerge(y) FROM (SELECT sumMapState([s], [n]) AS x, sumMapState(map(s, n)) AS y FROM a GROUP BY k);
SELECT sumMapFiltered(['a'])([s], [k]) AS x, sumMapFilteredWithOverflow([4])([top], [n]) AS y FROM a;
SELECT sumMap(map(t, n)) FROM a;
