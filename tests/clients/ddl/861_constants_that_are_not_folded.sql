-- What has one value in all rows and is no literal: ignore, isConstant, indexHint, and what lambdas make of constants.
CREATE TABLE t (k UInt8, name LowCardinality(String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'x'), (2, 'y');
SELECT isConstant(indexHint(k = 1)), isConstant(indexHint(k) + 1), isConstant(identity(1)), isConstant(identity(k)), isConstant(ignore(k)), isConstant(isConstant(1)) FROM t;
SELECT isConstant(arrayMap(x -> x + 1, [1])), isConstant(arrayMap(x -> materialize(x), [1])), isConstant(arraySum(x -> x, [1]) IN (1, 2));
SELECT isConstant(arrayMap(x -> rand(), [1])), isConstant(arrayExists(x -> x = k, [1])), isConstant(arrayFold((a, x) -> a + x, [1], toUInt64(0))) FROM t;
SELECT isConstant(CASE 1 WHEN 1 THEN 2 ELSE 3 END);
SELECT concat(name, toString(ignore(k))), name = toString(isConstant(k)), toLowCardinality(k) + ignore(1), toLowCardinality(k) + isConstant(1) FROM t ORDER BY k;
SELECT toFixedString(name, ignore(k) + 1) FROM t;

-- The arguments of ignore are computed.
SELECT ignore(throwIf(k)) FROM t;
SELECT count() FROM t WHERE NOT ignore(intDiv(1, k - 1));
SELECT count() FROM t WHERE NOT ignore(*);
SELECT count() FROM t WHERE k > 0 AND ignore(throwIf(k));
SELECT number FROM system.numbers WHERE ignore(number) SETTINGS max_rows_to_read = 1000000;
SELECT ignore(k), count() FROM t;
SELECT k, ignore(rank() OVER (ORDER BY k DESC)) FROM t;
SELECT ignore(NULL), ignore(), ignore(name), ignore(toNullable(k)), ignore([k], (k, name)), ignore(sumState(k) OVER ()) FROM t;
SELECT ignore(k), count() FROM t WHERE k = 9 GROUP BY ALL;
SELECT ignore(sum(k)) FROM t WHERE k = 9 GROUP BY ALL;

-- As keys.
SELECT identity(1) AS a, indexHint(k) AS b, ignore(k) + 1 AS c, isConstant(1) AS d, count() FROM t GROUP BY a, b, c, d WITH TOTALS;
SELECT arrayMap(x -> x + 1, [1]) AS c, k, count() FROM t GROUP BY c, k WITH TOTALS ORDER BY k;
SELECT arraySum(x -> x, [1]) AS c, count() FROM t GROUP BY CUBE(c, k) ORDER BY ALL;
SELECT arraySum(x -> x, [1]) AS c, grouping(c), count() FROM t GROUP BY GROUPING SETS ((c), (), (k)) ORDER BY ALL;
SELECT arraySum(x -> x, [1]) AS c, c + 1, count() FROM t GROUP BY ROLLUP(c) ORDER BY ALL SETTINGS group_by_use_nulls = 1;
SELECT arraySum(x -> x, [1]) AS c, grouping(c) FROM t GROUP BY ROLLUP(c) ORDER BY ALL SETTINGS group_by_use_nulls = 1;
SELECT arraySum(x -> x + k, [1]) AS c, count() FROM t GROUP BY ROLLUP(c) ORDER BY ALL;
SELECT arrayMap(x -> x + 1, [1]) AS c FROM t GROUP BY c WITH TOTALS;
SELECT arraySum(x -> x, [1]) AS c, count() FROM t GROUP BY ROLLUP(c) HAVING c = 1 ORDER BY c;

-- These are no constants as keys.
CREATE TABLE aliased (k UInt8, one ALIAS arraySum(x -> x, [1])) ENGINE = MergeTree ORDER BY k;
INSERT INTO aliased VALUES (1);
SELECT one, count() FROM aliased GROUP BY ROLLUP(one) ORDER BY ALL;
SELECT _table, upper(_database) AS d, _sample_factor, count() FROM t GROUP BY _table, d, _sample_factor WITH TOTALS;
SELECT _table, count() FROM t GROUP BY ROLLUP(_table) ORDER BY ALL SETTINGS group_by_use_nulls = 1;
SELECT arrayMap(x -> materialize(x), [1]) AS c, count() FROM t GROUP BY c WITH TOTALS;

-- Of a window whose type alone is asked nothing is left.
SELECT k, toTypeName(rank() OVER (ORDER BY k DESC)) FROM t;
