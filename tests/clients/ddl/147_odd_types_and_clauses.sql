-- WITH ROLLUP and WITH CUBE without keys need an aggregate, and stay in a query's text.
SELECT 1 WITH ROLLUP;
SELECT number FROM numbers(2) WITH CUBE;
SELECT count() c FROM numbers(2) WITH ROLLUP;
SELECT count() c FROM numbers(0) WITH CUBE;
SELECT count() c FROM numbers(2) WITH TOTALS WITH ROLLUP;
SELECT formatQuery('SELECT count() FROM t WITH CUBE WITH TOTALS') a, formatQuery('SELECT count() FROM t WITH TOTALS WITH ROLLUP HAVING 1') b, formatQuerySingleLine('SELECT count() FROM t WITH ROLLUP') c;
SELECT formatQuery('SELECT a FROM t GROUP BY CUBE(a) WITH TOTALS') a;
EXPLAIN SYNTAX SELECT count() FROM numbers(1) WITH ROLLUP;
CREATE VIEW rolled AS SELECT count() AS c FROM numbers(2) WITH ROLLUP;
SHOW CREATE rolled;
SELECT * FROM rolled;

-- So does the prefix of APPLY, which names nothing.
SELECT formatQuery('SELECT * APPLY(x -> x + 1, ''p'') APPLY(quantile(0.5), ''a''''b'') APPLY(sum, '''') FROM t') a;
SELECT formatQuerySingleLine('SELECT f(* APPLY(x -> x + 1, ''p''), 1), f(* APPLY(x -> x + 1), 1), COLUMNS(a) APPLY(f, ''q'') FROM t') a;
SELECT * APPLY(toString, 'p_') FROM numbers(1);
EXPLAIN SYNTAX SELECT * APPLY(toString, 'p') FROM numbers(1);
EXPLAIN SYNTAX SELECT * APPLY(x -> x + 1, 'p') FROM numbers(1);

-- An empty tuple's type is written without parentheses, and sumMappedArrays as sumMap.
SELECT CAST((), 'Tuple()'), CAST(() AS Tuple()), ()::Tuple(), CAST([] AS Array(Tuple())), CAST(tuple(()) AS Tuple(a Tuple()));
CREATE TABLE spelled (a Tuple(), b Array(Tuple()), c SimpleAggregateFunction(sumMappedArrays, Tuple(Array(UInt8), Array(UInt64))), d SimpleAggregateFunction(minMappedArrays, Tuple(Array(UInt8), Array(UInt64))), e SimpleAggregateFunction(sumMap, Map(UInt8, UInt64))) ENGINE = Memory;
SHOW CREATE spelled;
SELECT * FROM spelled;

-- transform seeks floats that the type of x does not have in vain.
SELECT transform(materialize(toDecimal32(1, 2)), [1e7, 1], [2, 3], 0) a, transform(materialize(1), [1e30, -300.5, 1], [2, 4, 3], 0) b, transform(materialize(true), [nan, 1], [2, 3], 0) c, transform(materialize(toDate32(1)), [nan, 1], [2, 3], 0) d, transform(materialize(1.), [nan, 1], [2, 3], 0) e, transform(materialize(toNullable(1)), [NULL, 1.], [2, 3], 0) f;

-- The default of getSettingOrDefault makes the result Nullable, or NULL, as any argument does.
SELECT getSettingOrDefault('custom_x', NULL::Nullable(Int32)) a, getSettingOrDefault('custom_x', NULL::Nullable(Date)) b, getSettingOrDefault('custom_x', NULL::Nullable(Float32)) c, getSettingOrDefault('custom_x', NULL::Nullable(Decimal(5, 2))) d, getSettingOrDefault('custom_x', NULL::LowCardinality(Nullable(String))) e, getSettingOrDefault('custom_x', 5::Nullable(Int32)) f;
SELECT getSettingOrDefault('max_block_size', NULL) a, getSettingOrDefault('max_block_size', toNullable(1)) b, getSettingOrDefault('max_block_size', NULL::Nullable(String)) c, getSettingOrDefault('max_block_size', toLowCardinality('a')) d, getSettingOrDefault('max_block_size', 1) e;

-- Times that are out of the range that a view declares are its end, also inside of other values.
CREATE VIEW ends (a Array(DateTime('UTC')), t Tuple(DateTime('UTC'), UInt8), m Map(UInt8, Date), d Date, e Array(Array(Nullable(Date)))) AS SELECT [x] a, (x, 1) t, map(1, x) m, x d, [[x, NULL]] e FROM (SELECT toDateTime64(arrayJoin(['2020-01-02 03:04:05', '2200-01-01 00:00:00']), 0, 'UTC') x);
SELECT * FROM ends ORDER BY d;

-- States of groupConcat tell the type that their texts were made of.
SELECT toTypeName(groupConcatState(number)) a, toTypeName(groupConcatState(',')(toDate(number))) b, toTypeName(groupConcatState(toNullable(number))) c, toTypeName(groupConcatIfState(number, 1)) d, toTypeName(groupConcatArrayState([number])) e, toTypeName(groupConcatState(toLowCardinality(toDate(1)))) f, toTypeName(groupConcatState([1])) g, toTypeName(groupConcatState(toString(number))) h FROM numbers(2);
SELECT toTypeName(groupConcatState(number) OVER ()) a FROM numbers(1);
SELECT toTypeName(groupConcatStateIf(toNullable(number), 1)) a FROM numbers(1);
SELECT finalizeAggregation(groupConcatState('-')(number)) a, groupConcat('-')(number) b FROM numbers(3);
CREATE TABLE joined (k UInt8, s AggregateFunction(groupConcat(','), UInt64)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO joined SELECT 1, groupConcatState(',')(7 + number * 0) FROM numbers(2);
INSERT INTO joined SELECT 1, groupConcatState(',')(7 + number * 0) FROM numbers(1);
SELECT groupConcatMerge(',')(s) a, toTypeName(groupConcatMergeState(',')(s)) b FROM joined;
SELECT finalizeAggregation(s) a FROM joined FINAL;

-- Wide numbers.
SELECT arrayPartialSort(toUInt256('18446744073709551617'), [3, 2, 1, 0])[1] a, arrayPartialSort(toUInt256('18446744073709551616'), [3, 2, 1, 0]) b, arrayPartialReverseSort(toInt128(-1), [2, 3, 1]) c, mapPartialSort((k, v) -> v, toInt128(1), map(1, 2, 3, 1)) d;
SELECT arrayTopK(toInt128(1), [1, 2]);
SELECT positiveModuloOrNull(toInt128(-5), 3) a, positiveModuloOrNull(-5, toUInt256(3)) b, positiveModuloOrNull(toInt128(-5), 0) c, positiveModuloOrNull(toInt128('-170141183460469231731687303715884105728'), -1) d, positiveModuloOrNull(toInt128(-5), 1.5) e, positiveModuloOrNull(-128, toInt128(-1)) f, positiveModuloOrNull(toInt128(-5), -3) g, positiveModuloOrNull(-1.5, toUInt256(0)) h;
SELECT positiveModuloOrNull(toInt256(-7), toInt128(number)) a, positiveModuloOrNull(nullIf(toInt128(number), toInt128(2)), 2) b FROM numbers(4);
SELECT positiveModuloOrNull(toDecimal256(-5, 1), 3);
SELECT varPopStable(toInt128(number)) a, round(stddevSampStable(toDecimal256(number, 2)), 9) b, round(corrStable(toUInt256(number * number), toDecimal256(number, 3)), 9) c, covarPopStable(toInt128(number), number) d, boundingRatio(toInt128(number), toDecimal256(number * 2, 1)) e, varPopStable(toDateTime64(number, 3)) f FROM numbers(4);
SELECT regr_slope(toInt128(number), number) FROM numbers(3);
SELECT quantileExact(toInt128(number)) a, quantilesExact(0, 0.5, 1)(toUInt256(toInt256(1) - number)) b, quantilesExact(0, 0.5, 1)(toInt256(1) - number) c, quantileExactIf(toInt256(number), 0) d, quantileExact(CAST(number AS Decimal(50, 2))) e, quantileExactLow(toDecimal256(number, 2)) f, quantileExactHigh(toDecimal256(number, 2)) g, quantile(toInt128(number)) h FROM numbers(4);
SELECT quantileExactMerge(s) a FROM (SELECT quantileExactState(toUInt128(number)) s FROM numbers(9) GROUP BY number % 2);
SELECT quantileExactHigh(toInt128(number)) FROM numbers(4);
SELECT quantileExactInclusive(toDecimal256(number, 2)) FROM numbers(4);
