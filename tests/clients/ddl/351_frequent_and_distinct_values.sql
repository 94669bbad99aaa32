-- topK and -Distinct in one step, through states, and in frames. The value v is there 2v + 1 times.
CREATE TABLE t (n UInt32, v UInt32, s String) ENGINE = MergeTree ORDER BY n;
INSERT INTO t SELECT number, toUInt32(sqrt(number)) AS v, repeat('value ', v) FROM numbers(64);
SELECT topK(1)(v), topK(7)(v), topK(8)(v), topK(9)(v), topK(3)(length(s)), topK(2)(s), topKWeighted(3)(v, intDiv(100000, v * v * v + 1)) FROM t;
SELECT topK(2)((v, s)), topK(2)([v]), topK(2)(map('k', v)), topK(2)(toLowCardinality(s)), topK(2)(nullIf(v, 7)), topK(2)(toDecimal32(v, 2)), approx_top_k(3)(v) FROM t;
SELECT v % 3 AS k, topK(2)(s), topKIf(2)(v, v > 6) FROM t GROUP BY k ORDER BY k;
CREATE TABLE states (k UInt8, top AggregateFunction(topK(3), String), total AggregateFunction(sumDistinct, UInt32)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO states SELECT n % 5 AS k, topKState(3)(s), sumDistinctState(v) FROM t GROUP BY k;
SELECT topKMerge(3)(top), sumDistinctMerge(total) FROM states;
SELECT n, topK(1)(v) OVER w, sumDistinct(v) OVER w FROM t WHERE n IN (0, 1, 2, 3, 4) WINDOW w AS (ORDER BY n DESC) ORDER BY n LIMIT 3;
SELECT v % 3 AS k, sumDistinct(v), avgDistinct(v / 2), arraySort(groupArrayDistinct(s)), argMaxDistinct(s, v), sumDistinctIf(v, v > 6), arraySort(groupUniqArray(v)) FROM t GROUP BY k ORDER BY k;
SELECT topK(v), sumDistinct(v) FROM t WHERE n > 64;
