-- mapPopulateSeries takes the columns of a rollup, and keeps the names of their types.
CREATE TABLE a (k UInt8, m SimpleAggregateFunction(sumMap, Map(UInt8, UInt64)), ks SimpleAggregateFunction(groupArrayArray, Array(UInt8)), vs SimpleAggregateFunction(groupArrayArray, Array(UInt64)), top SimpleAggregateFunction(max, UInt8), n SimpleAggregateFunction(sum, UInt64)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO a VALUES (1, {1: 2, 4: 5}, [1, 3], [4, 5], 6, 7), (3, {}, [2, 1], [1, 2], 4, 8);
SELECT mapPopulateSeries(m), mapPopulateSeries(m, top) FROM a ORDER BY k;
SELECT mapPopulateSeries(ks, vs), mapPopulateSeries(ks, [1, 2]), mapPopulateSeries([1, 2], vs, 4) FROM a ORDER BY k;
SELECT mapPopulateSeries(map(top, n), 7), mapPopulateSeries([top], [n], 7) FROM a ORDER BY k;
SELECT mapPopulateSeries(groupArray(k), groupArray(n)) FROM a;
