-- Arrays, maps and tuples as keys of GROUP BY, DISTINCT, LIMIT BY and set operations, with LowCardinality and NULL at each depth, and
-- with lengths around the greatest that one byte says.
SET allow_suspicious_low_cardinality_types = 1, allow_experimental_nullable_tuple_type = 1;
CREATE TABLE t (id UInt64, m Map(LowCardinality(String), String), mn Map(LowCardinality(String), LowCardinality(Nullable(String))), ma Map(UInt8, Array(Nullable(Int16))), a Array(LowCardinality(String)), long Array(UInt8), aa Array(Array(String)), am Array(Map(LowCardinality(String), Float32)), f Array(LowCardinality(Nullable(FixedString(70)))), w Array(Tuple(Decimal(30, 2), Decimal(5, 1), UUID, Int256, Enum8('a' = 1, 'b' = 2), LowCardinality(Date))), t Tuple(x LowCardinality(String), y Array(Nullable(String)), z Nullable(UInt8)), nt Nullable(Tuple(x LowCardinality(String), y Array(UInt8)))) ENGINE = MergeTree ORDER BY id;
INSERT INTO t WITH intHash32(number) AS h SELECT number, if(h % 5 = 0, map(), if(h % 5 = 1, map('b', toString(h % 7), 'a', ''), map('a', '', 'b', toString(h % 7), concat('a key of some length ', toString(h % 3)), 'v'))), map(toString(h % 4), [NULL, '', 'x'][h % 3 + 1]), map(h % 2, arrayMap(x -> if((h + x) % 3 = 0, NULL, x - 1), range(h % 4)), 9, []), arrayMap(x -> repeat('x', 253 + (h + x) % 4), range(h % 3)), arrayWithConstant(253 + h % 4, 255), [[['a', 'b']], [['a'], ['b']], [['ab']], [[], ['a', 'b']], [['']], [[]], []][h % 7 + 1], arrayMap(x -> map(toString(x), [1.5, nan, 0, -0.][h % 4 + 1]), range(h % 3)), arrayMap(x -> if((h + x) % 4 = 0, NULL, toString(h % 5)), range(h % 3)), arrayMap(x -> (h % 2, x, reinterpretAsUUID(MD5(toString(x))), -1, 1 + h % 2, toDate(h % 5)), range(h % 3)), (toString(h % 2), [nullIf(toString(h % 3), '1')], nullIf(h % 5, 2)), if(h % 3 = 0, NULL, (if(h % 2 = 0, '', 'x'), range(h % 4))) FROM numbers(0, 600);
INSERT INTO t WITH intHash32(number) AS h SELECT number, if(h % 5 = 0, map(), if(h % 5 = 1, map('b', toString(h % 7), 'a', ''), map('a', '', 'b', toString(h % 7), concat('a key of some length ', toString(h % 3)), 'v'))), map(toString(h % 4), [NULL, '', 'x'][h % 3 + 1]), map(h % 2, arrayMap(x -> if((h + x) % 3 = 0, NULL, x - 1), range(h % 4)), 9, []), arrayMap(x -> repeat('x', 253 + (h + x) % 4), range(h % 3)), arrayWithConstant(253 + h % 4, 255), [[['a', 'b']], [['a'], ['b']], [['ab']], [[], ['a', 'b']], [['']], [[]], []][h % 7 + 1], arrayMap(x -> map(toString(x), [1.5, nan, 0, -0.][h % 4 + 1]), range(h % 3)), arrayMap(x -> if((h + x) % 4 = 0, NULL, toString(h % 5)), range(h % 3)), arrayMap(x -> (h % 2, x, reinterpretAsUUID(MD5(toString(x))), -1, 1 + h % 2, toDate(h % 5)), range(h % 3)), (toString(h % 2), [nullIf(toString(h % 3), '1')], nullIf(h % 5, 2)), if(h % 3 = 0, NULL, (if(h % 2 = 0, '', 'x'), range(h % 4))) FROM numbers(600, 600);
SELECT m, toTypeName(m), count(), min(id) AS first FROM t GROUP BY m ORDER BY first;
SELECT mn, toTypeName(mn), count(), min(id) AS first FROM t GROUP BY mn ORDER BY first;
SELECT ma, toTypeName(ma), count(), min(id) AS first FROM t GROUP BY ma ORDER BY first;
SELECT a, toTypeName(a), count(), min(id) AS first FROM t GROUP BY a ORDER BY first;
SELECT long, toTypeName(long), count(), min(id) AS first FROM t GROUP BY long ORDER BY first;
SELECT aa, toTypeName(aa), count(), min(id) AS first FROM t GROUP BY aa ORDER BY first;
SELECT am, toTypeName(am), count(), min(id) AS first FROM t GROUP BY am ORDER BY first;
SELECT f, toTypeName(f), count(), min(id) AS first FROM t GROUP BY f ORDER BY first;
SELECT w, toTypeName(w), count(), min(id) AS first FROM t GROUP BY w ORDER BY first;
SELECT t, toTypeName(t), count(), min(id) AS first FROM t GROUP BY t ORDER BY first;
SELECT nt, toTypeName(nt), count(), min(id) AS first FROM t GROUP BY nt ORDER BY first;
SELECT count(), sum(cityHash64(toString(tuple(m, mn, ma, a, long, aa, am, f, w, t, nt)))) FROM (SELECT DISTINCT m, mn, ma, a, long, aa, am, f, w, t, nt FROM t);
SELECT id, m, mn FROM t ORDER BY id DESC LIMIT 1 BY m, mn LIMIT 30;
SELECT id, aa, nt FROM t ORDER BY id LIMIT 1, 1 BY aa, nt;
SELECT DISTINCT m FROM (SELECT m FROM t ORDER BY id LIMIT 40) ORDER BY m;
SELECT * FROM (SELECT m FROM t WHERE id < 30 EXCEPT DISTINCT SELECT CAST(m, 'Map(String, String)') FROM t WHERE id BETWEEN 30 AND 40) ORDER BY m;
SELECT * FROM (SELECT [toUInt8(number)] AS k FROM numbers(4) INTERSECT SELECT [nullIf(number, 2)] FROM numbers(3)) ORDER BY k;
SELECT [(), ()] AS e, [] AS n, [NULL] AS u, count() FROM t GROUP BY materialize(e), materialize(n), materialize(u), e, n, u;
-- Conditions on keys are asked before the groups are made.
SELECT m, count() FROM t GROUP BY m HAVING m['b'] = '3' ORDER BY m;
SELECT * FROM (SELECT mapFilter((k, v) -> k != 'a', m) AS x, aa, count() FROM t GROUP BY x, aa) WHERE x['b'] = '3' AND arrayExists(y -> has(y, x['c']), aa) ORDER BY ALL;
SELECT * FROM (SELECT DISTINCT aa, t FROM t) WHERE aa = [['ab']] AND t.z = 1 ORDER BY toString(t);
SELECT * FROM (SELECT * FROM (SELECT DISTINCT m, mn FROM t) GROUP BY m, mn) WHERE empty(m) AND mn['1'] = 'x';
SELECT mn, count() AS n FROM t GROUP BY mn WITH TOTALS ORDER BY min(id);
SELECT m, count() AS n FROM t WHERE id < 9 GROUP BY ROLLUP(m) ORDER BY m, n;
-- Groups of many batches.
SELECT count(), sum(cityHash64(k, n)) FROM (SELECT CAST(map(concat('attribute.', toString(number % 50)), toString(number % 70001)), 'Map(LowCardinality(String), String)') AS k, count() AS n FROM numbers(100000) GROUP BY k);
SELECT k, groupArray(m), groupArray(2)(t), groupArrayIf(a, n % 2), array_agg([m]), groupArray(()), groupArray((1, 'c')), groupArrayIf(t, 0), groupArrayIf(t, nullIf(n, 1) > 0)
FROM (SELECT number AS n, n % 2 AS k, CAST(map(toString(n), nullIf(n, 2)), 'Map(LowCardinality(String), Nullable(UInt64))') AS m, range(n) AS a,
    CAST((-0., toString(n), nullIf(n, 3), n / 7), 'Tuple(f Float32, s LowCardinality(String), n Nullable(Int128), d Decimal(9, 2))') AS t FROM numbers(6)) GROUP BY k ORDER BY k;
SELECT groupArray((number, [NULL])), groupArray(CAST((1, 2), 'Point')), groupArray([CAST((1, 2), 'Point')]), groupArray([]), groupArrayIf([1], NULL) FROM numbers(2);
SELECT groupArray((number, 'a')) AS a, toTypeName(a) FROM numbers(0);
SELECT number % 2 AS k, arraySort(groupArray((number, toString(number)))) AS a FROM numbers(4) GROUP BY ROLLUP(k) HAVING length(a) > 1 ORDER BY a;
SELECT number % 2 AS k, arraySort(groupArray((number, [k]))) FROM numbers(4) GROUP BY k WITH TOTALS ORDER BY k;
SELECT sum(cityHash64(arraySort(a))) FROM (SELECT groupArray((number, toString(number), [number % 3])) AS a FROM numbers_mt(100000) GROUP BY number % 20000);
SELECT arrayMap(x -> finalizeAggregation(x.1), groupArray(tuple(s))) FROM (SELECT sumState(number) AS s FROM numbers(3));
