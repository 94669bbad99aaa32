-- groupConcat makes texts of its values where a text names it, too.
SELECT arrayReduce('groupConcat', [1, 2, 3]) AS a, arrayReduce('groupConcat(\',\')', [1.5, NULL, 3]) AS b, arrayReduce('groupConcat(\',\', 2)', range(5)) AS c;
SELECT arrayReduce('groupConcat', [toDate(1)]) AS a, arrayReduce('groupConcat', [[1], [2]]) AS b, arrayReduce('groupConcat', [true, false]) AS c, arrayReduce('groupConcat', [(1, 'a')]) AS d, arrayReduce('groupConcat', [map('a', 1)]) AS e;
SELECT arrayReduce('groupConcat', [toDecimal32(1.5, 3)]) AS a, arrayReduce('groupConcat', [toDateTime64(1.5, 3, 'Asia/Tokyo')]) AS b, arrayReduce('groupConcat', [CAST('x' AS Enum('x' = 4))]) AS c, arrayReduce('groupConcat', [toIPv4('1.2.3.4')]) AS d, arrayReduce('groupConcat', [['a', NULL]]) AS e;
SELECT arrayReduce('groupConcat(\'-\')', range(number)) AS a, arrayReduce('group_concat', [toLowCardinality(number)]) AS b FROM numbers(4);
SELECT arrayReduce('groupConcat', emptyArrayUInt8()) AS a, arrayReduce('groupConcat', [CAST(NULL AS Nullable(Int8))]) AS b;
SELECT arrayReduce('groupConcat', [NULL]) AS a;
SELECT arrayReduce('groupConcatIf', [1, 2, 3], [1, 0, 1]) AS a, arrayReduce('groupConcatArray', [[1, 2], [3]]) AS b, arrayReduce('groupConcatForEach', [[1, 2], [3]]) AS c, arrayReduce('groupConcatOrNull', emptyArrayUInt8()) AS d;
SELECT arrayReduceInRanges('groupConcat(\',\')', [(1, 2), (2, 2)], [1, 2, 3]) AS a, toTypeName(arrayReduceInRanges('groupConcatState', [(1, 2)], [1, 2, 3])) AS b;
SELECT initializeAggregation('groupConcat', number) AS a, initializeAggregation('groupConcat', nullIf(number, 1)) AS b, initializeAggregation('groupConcat', toLowCardinality(number)) AS c FROM numbers(2);
SELECT toTypeName(initializeAggregation('groupConcatState', 1)) AS a, toTypeName(arrayReduce('groupConcatState', [1.5, NULL])) AS b, finalizeAggregation(arrayReduce('groupConcatState(\',\')', [1, 2])) AS c;
SELECT groupConcatMerge(s) FROM (SELECT initializeAggregation('groupConcatState', number) AS s FROM numbers(3));
SELECT arrayReduce('groupConcatMerge', [initializeAggregation('groupConcatState', 1), initializeAggregation('groupConcatState', 2)]) AS a;
SELECT arrayMap(x -> arrayReduce('groupConcat', x), [[1, 2], [3]]) AS a;
SELECT arrayReduce('groupConcat', [toDateTime(0, 'UTC')]) AS a, arrayReduce('groupConcat', [toDecimal32(1, 2)]) AS b SETTINGS date_time_output_format = 'iso', output_format_decimal_trailing_zeros = 1;
CREATE TABLE t (a Array(UInt16), s String DEFAULT arrayReduce('groupConcat(\'.\')', a)) ENGINE = MergeTree ORDER BY ();
INSERT INTO t (a) VALUES ([1, 20, 3]);
SELECT * FROM t;
