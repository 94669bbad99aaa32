-- Maps with more than 131,072 distinct keys in a part are written whole. The first DELETE takes no row, and flushes.
CREATE TABLE t (id UInt32, m Map(LowCardinality(String), String)) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, mapFromArrays(arrayMap(i -> concat('k', toString(number * 100 + i)), range(100)) || ['a', 'a'], arrayMap(i -> toString(i), range(100)) || [toString(number % 3), 'second']) FROM numbers(1500);
ALTER TABLE t DELETE WHERE id = 4000000000 SETTINGS mutations_sync = 2;
SELECT m['a'] AS a, count(), sum(length(m)) FROM t GROUP BY a ORDER BY a;
SELECT id FROM t WHERE m['k123455'] = '55';
SELECT id FROM t WHERE mapContains(m, 'k100001');
SELECT countIf(mapContains(m, 'a')), countIf(mapContains(m, 'none')), sum(cityHash64(m.keys, m.values)) FROM t;
ALTER TABLE t UPDATE m = map() WHERE id = 1000 SETTINGS mutations_sync = 2;
SELECT countIf(mapContains(m, 'a')), countIf(mapContains(m, 'k100001')), min(length(m)), sum(length(mapKeys(m))) FROM t;
-- The dictionary of a part, of some megabytes, does not make the portions of an expression single rows.
CREATE TABLE u (id UInt32, s LowCardinality(String)) ENGINE = MergeTree ORDER BY id;
INSERT INTO u SELECT number, concat(repeat('k', 100), toString(number)) FROM numbers(60000);
ALTER TABLE u DELETE WHERE id = 4000000000 SETTINGS mutations_sync = 2;
SELECT sum(length([s, s])), sum(cityHash64((s, id))) FROM u;
