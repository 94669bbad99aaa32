-- A batch of a cross join has several kept rows, or a part of the pairs of a wide one: each pair comes once, and in its place.
CREATE TABLE t (id UInt32, s String, l LowCardinality(String), n Nullable(UInt8), a Array(String), m Map(LowCardinality(String), UInt32), p Tuple(UInt32, FixedString(2))) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, concat('a text of some length ', toString(number)), toString(number % 2000), nullIf(number % 5, 0), arrayMap(x -> toString(x), range(number % 4)), map(toString(number % 7), number), (number, 'ab') FROM numbers(6000);
SELECT * FROM (SELECT * FROM t ORDER BY id LIMIT 4) AS a CROSS JOIN numbers(3) AS b;
SELECT * FROM numbers(3) AS b CROSS JOIN t ORDER BY id, number LIMIT 8188, 5;
SELECT cityHash64(groupArray((id, number))) FROM t CROSS JOIN numbers(3) AS b;
SELECT id, s, l, number FROM t CROSS JOIN numbers(3) AS b LIMIT 8188, 5;
SELECT count(), sum(cityHash64(toString((id, s, l, n, a, m, p, number)))) FROM t CROSS JOIN numbers(3) AS b;
SELECT count(), sum(cityHash64(toString((x.id, y.s, y.l, y.n, y.a, y.m, y.p)))) FROM t AS x CROSS JOIN (SELECT * FROM t ORDER BY id LIMIT 3) AS y;
SELECT count(), sum(cityHash64(s, l, g, c)) FROM t CROSS JOIN (SELECT id % 3 AS g, count() AS c FROM t GROUP BY g) AS b SETTINGS merge_tree_min_rows_for_concurrent_read = 0, max_threads = 3;
SELECT count(), sum(id * number) FROM t CROSS JOIN numbers(10) AS b WHERE id < 50 SETTINGS max_block_size = 7;
-- No columns on one side or on both, and no rows.
SELECT count(), sum(id) FROM t CROSS JOIN numbers(3) AS b;
SELECT count(), sum(number) FROM t CROSS JOIN numbers(3) AS b;
SELECT count() FROM t CROSS JOIN numbers(3) AS b;
SELECT * FROM t CROSS JOIN (SELECT number FROM numbers(3) WHERE number > 5) AS b;
SELECT * FROM (SELECT * FROM t WHERE s = '') AS a CROSS JOIN numbers(3) AS b;
-- A wide row among narrow ones, on either side.
SELECT count(), sum(r[-1] * (number + 1)) FROM (SELECT range(toUInt64(if(number = 20, 100000, number))) AS r FROM numbers(40)) AS a CROSS JOIN numbers(13) AS b;
SELECT count(), sum(r[-1] * (b.number + 1)) FROM numbers(40) AS b CROSS JOIN (SELECT range(toUInt64(if(number = 2, 100000, number))) AS r FROM numbers(5)) AS a;
