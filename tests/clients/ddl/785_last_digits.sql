-- Floats to their last digit. Each sum is of several columns and lengths: one alone is often right by chance.
CREATE VIEW v AS SELECT number AS n, cityHash64(n) / 1e17 - 30 AS x, cityHash64(n, 1) / 1e13 AS y, sqrt(n) AS z, n % 3 > 0 AS c, n % 5 > 0 AS d, if(c, x, NULL) AS nx, if(d, y, NULL) AS ny FROM numbers({rows:UInt64});

-- Without keys.
SELECT sum(materialize(0.1)), avg(number / 7), stddevPop(number / 7) FROM numbers(1000);
SELECT COLUMNS('[xyz]') APPLY sum, COLUMNS('[xyz]') APPLY avg, COLUMNS('[xyz]') APPLY sumCount FROM v(rows = 15);
SELECT COLUMNS('[xyz]') APPLY sum, COLUMNS('[xyz]') APPLY avg, COLUMNS('[xyz]') APPLY sumCount FROM v(rows = 16);
SELECT COLUMNS('[xyz]') APPLY sum, COLUMNS('[xyz]') APPLY avg, COLUMNS('[xyz]') APPLY sumCount FROM v(rows = 1003);
SELECT COLUMNS('[xyz]') APPLY sum, COLUMNS('[xyz]') APPLY avg FROM v(rows = 30001) WHERE c;
SELECT COLUMNS('[xyz]') APPLY varPop, COLUMNS('[xyz]') APPLY stddevSamp, skewPop(x), kurtSamp(z), corr(x, y), covarPop(nx, ny), covarSamp(n, z) FROM v(rows = 1003);
SELECT varPop(cityHash64(n)), varPop(toDecimal64(x, 6)), varSamp(toDecimal128(y, 9)), varPop(toInt128(cityHash64(n))), covarPop(toFloat32(x), y) FROM v(rows = 1003);
SELECT sumIf(x, d), sumIf(nx, d), avgIf(ny, c), varPopIf(nx, d), sumOrNull(y), sumOrDefault(nx), sumOrNullIf(ny, c), sumIfOrDefault(nx, d), sumIf(y, nx > 0), sum(toLowCardinality(z)) FROM v(rows = 1003);
SELECT sumArray([x, y]), avgArray([nx, z]), sumIfArray([y], [c]), finalizeAggregation(sumState(nx)), finalizeAggregation(avgIfState(y, c)) FROM v(rows = 1003);
SELECT sum(x), avg(y), sum(z) FROM v(rows = 1003) GROUP BY 'one';
-- These get their rows one by one.
SELECT sumArrayIf([x, y], c), finalizeAggregation(sumStateIf(y, c)), sumSimpleState(z), sumForEach([x, y]), sumTuple((x, y)), arrayReduce('sum', groupArray(y)) FROM v(rows = 1003);
-- What does not count may be anything.
SELECT sumIf(1 / (n % 3), c), avg(nullIf(1 / (n % 3), inf)), varPopIf(log(n % 3), c), sumIf(nx, NOT c), avgOrNullIf(x, n > 100) FROM v(rows = 100);

-- Several blocks.
SELECT sum(x), avg(y), varPop(z), sumIf(z, c), avg(nx) FROM v(rows = 100000);
SELECT sum(x), avg(y), varPop(z), sumIf(z, c), avg(nx) FROM v(rows = 300007) SETTINGS max_threads = 1;
SELECT sum(x), avg(y), varPop(z), sumIf(z, c), avg(nx) FROM v(rows = 1003) SETTINGS max_block_size = 37;

-- By a key of one byte, and by others.
SELECT n % 3 AS k, sum(x), avg(y), sumCount(z), finalizeAggregation(avgState(x)), varPop(x), sum(nx), sumIf(y, d) FROM v(rows = 1003) GROUP BY k;
SELECT toString(c) AS k, sum(x), avg(y) FROM v(rows = 100000) GROUP BY k ORDER BY k;
SELECT CAST(n % 2, 'Enum8(''a'' = 0, ''b'' = 1)') AS k, sum(x), avg(y), sum(z) FROM v(rows = 1003) GROUP BY k WITH TOTALS;
SELECT c, sum(x), avg(y), sumArray([z]) FROM v(rows = 1003) GROUP BY c;
SELECT c, d, sum(x), avg(y), corr(x, z) FROM v(rows = 1003) GROUP BY c, d;
SELECT toNullable(c) AS k, sum(x), avg(y) FROM v(rows = 1003) GROUP BY k;

-- A table.
CREATE TABLE t ENGINE = MergeTree ORDER BY n AS SELECT * FROM v(rows = 20000);
SELECT sum(x), avg(y), stddevPop(z), sum(nx) FROM t;
SELECT c, sum(x), avg(y) FROM t GROUP BY c;

-- Windows.
SELECT stddevPop(x) OVER (ORDER BY n ROWS 40 PRECEDING), corr(nx, y) OVER (PARTITION BY n > 40), varSamp(y) OVER (ORDER BY intDiv(n, 21)), sumCount(z) OVER () FROM v(rows = 90) ORDER BY n;
SELECT varPop(y) OVER (ORDER BY n) FROM v(rows = 25);

-- Float32 stays one at each step.
SELECT sumWithOverflow(f) FROM values('f Float32', 16777216, 1, 1);
SELECT sumWithOverflow(toFloat32(x)), sumWithOverflowIf(toFloat32(y), c), sum(toFloat32(z)) FROM v(rows = 1003);
SELECT c, sumWithOverflow(toFloat32(x)) FROM v(rows = 1003) GROUP BY c;
CREATE TABLE summed (k UInt8, f Float32) ENGINE = SummingMergeTree ORDER BY k;
INSERT INTO summed SELECT c, z FROM v(rows = 1003);
INSERT INTO summed SELECT c, x FROM v(rows = 1003);
SELECT * FROM summed FINAL ORDER BY k;

-- Vectors.
CREATE VIEW pairs AS SELECT arrayMap(i -> cityHash64(i, number) / 1e18 - 7, range(number + 1)) AS a, arrayMap(e -> 1 / e, a) AS b, a::Array(Float32) AS f, b::Array(Float32) AS g FROM numbers(70);
SELECT arrayDotProduct(a, reverse(b)), L1Norm(a), L1Distance(a, b), L2Distance(a, b), LinfDistance(a, b), cosineDistance(a, b) FROM pairs;
SELECT arrayDotProduct(f, reverse(g)), L1Norm(f), L1Distance(f, g), L2Distance(f, g), L2Distance(a, g) FROM pairs;
-- Whether ClickHouse rounds the squares of a norm depends on the processor. These are exact, so that the order of adding alone decides.
WITH f::Array(Float64) AS x, g::Array(Float64) AS y, arrayMap(e -> toFloat32(round(e * 300)), a) AS short
SELECT L2Norm(x), L2SquaredNorm(y), L2Normalize(x)[1], L2Norm(short), L2SquaredNorm(short) FROM pairs;

-- Elementary functions.
SELECT sin(x), cos(x), exp(x), exp2(x), exp10(x), log(y), log2(y), log10(z), log1p(z), atan2(x, z), tanh(x / 50), asinh(x), acosh(z), sigmoid(x) FROM v(rows = 3000);
SELECT exp10(arrayJoin([-inf, -400, -323.2, -310.5, -5, 0, 22, 23, 308.1, 308.5, 309, inf, nan]));
