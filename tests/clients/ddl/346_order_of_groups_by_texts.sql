-- Few groups by one String come in ClickHouse's order, whatever the lengths of their texts.
CREATE TABLE t (id UInt32, s String) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, substring(repeat(hex(cityHash64(number % 1000)), 3), 1, number % 1000 % 40) FROM numbers(3000);
SELECT s, count() FROM t WHERE id < 40 GROUP BY s;
SELECT s, max(id) FROM t WHERE id < 200 GROUP BY s;
SELECT cityHash64(groupArray(s)), sum(n) FROM (SELECT s, count() AS n FROM t GROUP BY s);
SELECT k, count() FROM (SELECT nullIf(s, 'x') AS k FROM t WHERE id < 40) GROUP BY k;
