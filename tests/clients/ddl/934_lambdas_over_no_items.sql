-- What most functions make of an item of [] is Nothing, whatever they take.
SELECT arrayMap(x -> x + 1, []) AS a, arrayMap(x -> toString(x), []) AS b, arrayMap(x -> lower(x)[1].2, []) AS c, arrayMap(x -> x > 1 AND isNull(x), []) AS d;
SELECT arrayCount(x -> x % 2 = 0, []) AS a, arraySort(x -> -x, []) AS b, arrayFilter(x -> x LIKE 'a%', []) AS c, arrayExists(x -> x = number, []) AS d FROM numbers(2);
SELECT mapFilter((k, v) -> v > 1, map()) AS a, mapAll((k, v) -> v, map()) AS b, mapApply((k, v) -> (k, v * 2), map()) AS c;
SELECT arrayMap(y -> arrayMap(x -> x + y, []), [1, 2]) AS a, arrayMap(x -> arrayMap(y -> x + y, [1, 2]), []) AS b;
-- Some have types of their own.
SELECT arrayMap(x -> (x + 1, [x], CAST(x, 'Int8'), toInt8OrDefault(x), toTypeName(x), toNullable(x), if(rand() % 2, x, 2)), []) AS a;
SELECT arrayMap(x -> lower(x, 1), []);
-- What was accepted as a definition is understood when it is read back.
CREATE TABLE t (s String, hit UInt8 DEFAULT arrayExists(x -> lower(x) = s, [])) ENGINE = MergeTree ORDER BY s;
CREATE MATERIALIZED VIEW kept ENGINE = Memory AS SELECT s FROM t WHERE NOT arrayExists(x -> startsWith(s, x), []);
CREATE VIEW v AS SELECT hit, length(arrayMap(x -> x + 1, [])) AS n, arrayExists(x -> s LIKE concat(lower(x), '%'), []) AS found FROM t;
INSERT INTO t (s) VALUES ('a');
SELECT * FROM kept;
SELECT * FROM v;
