-- LowCardinality columns of thousands of values, over many batches: first rows, lookups and ARRAY JOIN.
CREATE TABLE spans (id UInt64, op LowCardinality(String), kind LowCardinality(Nullable(String)), m Map(LowCardinality(String), String), events Array(Tuple(LowCardinality(String), UInt8))) ENGINE = MergeTree ORDER BY id;
INSERT INTO spans SELECT number, concat('operation number ', toString(number * 7 % 3000)), if(number % 11 = 0, NULL, toString(number % 5)), map(concat('attribute.key.', toString(number % 2000)), toString(number % 3), 'host', 'h'), arrayMap(i -> (concat('event number ', toString((number + i) % 1500)), i), range(number % 3)) FROM numbers(20000);
SELECT * FROM spans ORDER BY id + 1 DESC LIMIT 3;
SELECT *, toTypeName(op), toTypeName(m) FROM spans ORDER BY op DESC, id LIMIT 3 OFFSET 700;
SELECT id, kind FROM spans ORDER BY kind DESC NULLS FIRST, id DESC LIMIT 3;
SELECT id, kind FROM spans ORDER BY kind NULLS LAST, op, id LIMIT 3;
SELECT id, events FROM spans ORDER BY events DESC, id LIMIT 3;
SELECT count(), sum(cityHash64(id, op, toString(m), toString(events))) FROM (SELECT * FROM spans ORDER BY cityHash64(id) LIMIT 1500);
SELECT count(), sum(c), sum(cityHash64(toString(m))) FROM (SELECT m, count() AS c FROM spans GROUP BY m ORDER BY c DESC, toString(m) LIMIT 1500);
SELECT count(), sum(cityHash64(k, toString(m), toString(events))) FROM spans ARRAY JOIN mapKeys(m) AS k;
CREATE TABLE by_id (id UInt64, op LowCardinality(String), kind LowCardinality(Nullable(String)), m Map(LowCardinality(String), String)) ENGINE = Join(ANY, LEFT, id);
INSERT INTO by_id SELECT id, op, kind, m FROM spans;
SELECT joinGet(by_id, 'op', number * 9000), joinGet(by_id, 'm', number * 9000) FROM numbers(4);
SELECT sum(cityHash64(id, joinGet(by_id, 'op', id + 5))), sum(cityHash64(id, toString(joinGet(by_id, 'm', id + 5)))) FROM spans;
-- A constant map of many keys: the first of equal keys counts, and a key that is not there has the default.
WITH mapFromArrays(arrayMap(i -> toString(i % 30), range(40)), range(1, 41)) AS a SELECT groupArray(a[toString(number)]), sum(mapContains(a, toString(number))) FROM numbers(35);
WITH mapFromArrays(arrayMap(i -> toString(i % 30), range(40)), range(1, 41)) AS a SELECT groupArray(a[toLowCardinality(toString(number))]), count(a[if(number % 2 = 0, NULL, toString(number))]) FROM numbers(35);
WITH (SELECT mapFromArrays(groupArray(op), groupArray(n)) FROM (SELECT op, min(id) AS n FROM spans WHERE id < 100 GROUP BY op)) AS a SELECT sum(a[op]) FROM spans;
-- A session's table gets the blocks of an INSERT together, or none.
CREATE TEMPORARY TABLE own (id UInt64, op LowCardinality(String), m Map(LowCardinality(String), String));
INSERT INTO own SELECT number, toString(number % 3000), map(toString(number % 7), 'v') FROM numbers(300000);
INSERT INTO own SELECT id, op, m FROM spans;
INSERT INTO own (id) SELECT number + throwIf(number = 2500000) FROM numbers(3000000);
SELECT count(), uniqExact(op), sum(cityHash64(id, op, toString(m))) FROM own;
