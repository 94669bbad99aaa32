CREATE TABLE t (id UInt32, m Map(LowCardinality(String), String), p Map(String, UInt8), a Array(LowCardinality(Nullable(String)))) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, {'z': '1', 'a key that is long': '2'}, {'x': 1}, ['b', NULL]), (2, {}, {}, []), (3, {'a key that is long': '3', 'b': '4', 'b': '5'}, {'y': 2, 'x': 3}, [NULL, 'a', 'b']), (4, {'z': '6', 'c': ''}, {'x': 4}, ['a']), (5, {'z': '7'}, {'w': 5}, ['c']);
-- Keys stay in the order in which they are first met.
SELECT DISTINCT arrayJoin(mapKeys(m)) AS k FROM t;
SELECT DISTINCT k FROM t ARRAY JOIN m.keys AS k LIMIT 2 OFFSET 1;
SELECT DISTINCT arrayJoin(a) FROM t;
SELECT DISTINCT arrayJoin(m.keys) FROM (SELECT m FROM t ORDER BY id DESC LIMIT 3 OFFSET 1);
-- As the plans of large tables have it.
SET merge_tree_min_rows_for_concurrent_read = 1;
SELECT DISTINCT arrayJoin(m.keys) AS k FROM t WHERE id > 1 ORDER BY k;
SELECT DISTINCT arrayJoin(p.keys) AS k FROM t ORDER BY k;
SELECT DISTINCT arrayJoin(mapKeys(m)) AS k FROM t WHERE k != 'b' AND id > length(k) ORDER BY k;
SELECT DISTINCT arrayJoin(mapKeys(m)) AS k, id FROM t ORDER BY ALL;
SELECT DISTINCT k FROM t LEFT ARRAY JOIN m.keys AS k ORDER BY k;
SELECT count() FROM (SELECT DISTINCT arrayJoin(m.keys) FROM t);
WITH sampled AS (SELECT getSubcolumn(m, 'keys') AS ks FROM t LIMIT 100) SELECT DISTINCT lowCardinalityKeys(arrayJoin(ks)) AS k FROM sampled ORDER BY k;
WITH sampled AS (SELECT m.keys AS ks FROM t ORDER BY id LIMIT 2 OFFSET 2) SELECT arraySort(groupUniqArrayArray(100)(ks)) FROM sampled;
SELECT arraySort(groupUniqArrayArray(mapKeys(m)) AS ks), toTypeName(ks), length(groupUniqArrayArray(2)(mapKeys(m))), uniqExactArray(mapKeys(m)), minArray(mapKeys(m)), maxArray(m.keys), countArray(mapKeys(m)) FROM t;
SELECT id % 2 AS g, arraySort(groupUniqArrayArray(mapKeys(m))), uniqArray(a) FROM t GROUP BY g WITH TOTALS ORDER BY g;
SELECT m.keys AS ks, m.values, p.keys, arrayMap(x -> has(m.keys, x), ['b', 'z']), toTypeName(ks) FROM t WHERE has(m.keys, 'z') ORDER BY id;
SELECT p.keys AS ks, count() FROM t GROUP BY ks ORDER BY ks;
