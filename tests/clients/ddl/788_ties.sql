-- Which of equal rows argMin and argMax take, and the order of equally frequent values in topK.
SELECT argMax(number, number % 3), argMin(number, number % 3), argMax(number, 1), argAndMax(toString(number), number % 3) FROM numbers(24);
SELECT argMin(number, toInt8(number % 3 - 1)), argMin(number, toFloat32(number % 3)), argMax(number, bitNot(toUInt64(number % 3))) FROM numbers(1, 24);
SELECT argMax(number, toDate32(number % 3)), argMax(number, toDateTime64(number % 3, 3)), argMax(number, toDecimal32(number % 3, 1)), argMax(number, toDecimal64(number % 3, 1)) FROM numbers(24);
SELECT argMax(number, toBool(number % 3)), argMax(toLowCardinality(toString(number)), toLowCardinality(number % 3)), argMax(number, CAST(number % 2, 'Enum8(''b'' = 0, ''a'' = 1)')), argMax(number, toIntervalDay(number % 3)) FROM numbers(24);
SELECT argMaxOrNull(number, number % 3), argMaxOrDefault(number, number % 3), finalizeAggregation(argMaxState(number, number % 3)) FROM numbers(24);
SELECT argMax(number, [nan, 1, 1, nan][number + 1]), argMin(number, materialize(nan)), argMax(number, [nan, -inf, -inf, nan][number + 1]) FROM numbers(4);
SELECT argMax(number, number), argMaxOrNull(number, number) FROM numbers(5) WHERE sin(number) > 2;
SELECT argMax(number, number % 3) FROM numbers(24) GROUP BY 'a';
SELECT argMax(number, number % 3) FROM numbers(24) SETTINGS max_block_size = 10;
-- One row for narrow values and for wide ones.
SELECT argMax(number, number % 3) = toUInt64(left(argMax(repeat(leftPad(toString(number), 4, '0'), 500), number % 3), 4)) FROM numbers(5000);

-- Row by row it is the first.
SELECT argMaxIf(number, number % 3, number < 99), argMax(toNullable(number), number % 3), argMax(number, toNullable(number % 3)), argMax(number, toInt128(number % 3)), argMax(number, toDecimal128(number % 3, 1)) FROM numbers(24);
SELECT number % 2 AS k, argMax(number, number % 3), arrayReduce('argMax', [1, 2, 3], [0, 1, 1]) FROM numbers(24) GROUP BY k ORDER BY k;

CREATE TABLE samples (t DateTime, v UInt8) ENGINE = MergeTree ORDER BY t;
INSERT INTO samples VALUES (10, 1), (10, 2), (11, 3), (11, 4), (11, 5);
SELECT argMin(v, t), argMax(v, t) FROM samples;
SELECT argMax(v, t) FROM samples WHERE v > 2;
-- A later block must be better.
CREATE TABLE blocks (t UInt8, v UInt8) ENGINE = Memory;
INSERT INTO blocks VALUES (1, 1), (2, 2);
INSERT INTO blocks VALUES (1, 3), (2, 4);
SELECT argMax(v, t) FROM blocks SETTINGS max_threads = 1;

SELECT argMax(number, number % 3) OVER () FROM numbers(10);
SELECT argMax(number, number % 3) OVER (ORDER BY number), argMax(number, number % 3) OVER (ORDER BY number ROWS 4 PRECEDING), argMin(number, number % 3) OVER (ORDER BY number ROWS BETWEEN 1 FOLLOWING AND 6 FOLLOWING) FROM numbers(10) ORDER BY number;
SELECT argMax(number, number % 3) OVER (ORDER BY number ROWS BETWEEN UNBOUNDED PRECEDING AND 5 FOLLOWING), argMax(number, number % 3) OVER (ORDER BY number ROWS BETWEEN 7 PRECEDING AND 2 PRECEDING) FROM numbers(12) ORDER BY number;
SELECT argMax(number, number % 3) OVER (ORDER BY intDiv(number, 6)) FROM numbers(10) ORDER BY number;
SELECT argMin(number, [nan, nan, nan, 1, 1, nan][number + 1]) OVER (ORDER BY number ROWS 2 PRECEDING) FROM numbers(6) ORDER BY number;
SELECT argMaxIf(number, number % 3, number < 99) OVER (), argMax(number, toNullable(number % 3)) OVER () FROM numbers(7);
SELECT argMax(number, number % 3) OVER (PARTITION BY number % 2 ORDER BY number ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING) FROM numbers(14) ORDER BY number;

SELECT topK(10)(number), topK(3)(number), topK(3)(number % 4), topK(toString(number % 5)), topKWeighted(2)(number, number % 2), approx_top_k(2)(number) FROM numbers(8);
SELECT number % 2 AS k, topK(3)(number % 7), topK(1)(toLowCardinality(toString(number % 9))) FROM numbers(50) GROUP BY k ORDER BY k;
SELECT topK(3)(number), topK(20)(number) FROM numbers(63);

-- Computed arguments do not cut a block, and a condition does not join two.
SELECT argMax(number, number % 3), argMax(toString(number), number % 3), argMin(toLowCardinality(toString(number % 7)), -(number % 3)) FROM numbers(100);
SELECT argMax(a, b), uniqExact(l) FROM (SELECT toString(number) AS a, number % 3 AS b, toLowCardinality(toString(number % 50)) AS l FROM numbers(5000)) WHERE a != '7';
CREATE TABLE thirds (id UInt32, v UInt32) ENGINE = MergeTree ORDER BY id;
SYSTEM STOP MERGES thirds;
INSERT INTO thirds VALUES (2, 0), (3, 5);
INSERT INTO thirds VALUES (4, 0), (5, 5);
INSERT INTO thirds VALUES (6, 0), (7, 5);
SELECT argMax(id, v) FROM thirds WHERE id > 0;
SELECT argMax(id, v + 1) FROM thirds WHERE id + v != 8;
