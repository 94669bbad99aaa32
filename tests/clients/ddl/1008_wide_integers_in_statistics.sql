-- Integers of 128 and 256 bits in aggregates and windows that compute with floats.
CREATE TABLE w (n UInt8, i Int128, u UInt256, maybe Nullable(Int256), s SimpleAggregateFunction(max, UInt128)) ENGINE = MergeTree ORDER BY n;
INSERT INTO w SELECT number, (toInt128(number) - 3) * toInt128('100000000000000000000001'), bitShiftLeft(toUInt256(number + 1), 200), if(number % 4 = 0, NULL, number * number), number FROM numbers(12);
SELECT avgWeighted(i, 1.5), avgWeighted(n, u), avgWeighted(u, u), avgWeighted(maybe, s), avgWeightedIf(i, s, n > 5) FROM w;
SELECT avgWeighted(i, n), avgWeighted(i, -n), avgWeighted(maybe, 2) FROM w;
SELECT histogram(2)(maybe), histogram(20)(s), regr_count(i, maybe), round(gini(u), 9), round(gini(maybe), 9) FROM w;
SELECT round(simpleLinearRegression(s, maybe).1, 9), round(exponentialMovingAverage(5)(maybe, s), 9), round(rankCorr(i, u), 9) FROM w;
SELECT round(studentTTest(i, n % 2).1, 9), round(welchTTest(u, n % 2).1, 9), round(meanZTest(0.7, 0.45, 0.95)(maybe, n % 2).1, 9), round(analysisOfVariance(s, n % 3).1, 9) FROM w;
SELECT round(mannWhitneyUTest(i, n % 2).1, 9), round(kolmogorovSmirnovTest(u, n % 2).1, 9) FROM w;
-- ours: Illegal type UInt256
SELECT mannWhitneyUTest(n, u + n % 2) FROM w;
SELECT round(studentTTestOneSample(s, 4).1, 9) FROM w;
SELECT analysisOfVariance(n, s) FROM w;
SELECT round(rankCorrMerge(x), 9), toTypeName(any(x)) FROM (SELECT rankCorrState(i, s) AS x FROM w GROUP BY n % 2);
SELECT round(exponentialTimeDecayedSum(10)(s, s) OVER o, 6), round(exponentialTimeDecayedCount(10)(s) OVER o, 6), round(exponentialTimeDecayedMax(10)(s, n) OVER o, 6),
    nonNegativeDerivative(i, toDateTime(n)) OVER o FROM w WINDOW o AS (ORDER BY n) ORDER BY n;
SELECT arrayProduct([i, 3]), arrayProduct([i, i]), arrayProduct([u, u, 5]), arrayProduct(x -> s, range(n % 3)) FROM w ORDER BY n;

CREATE TABLE tiny (x UInt8) ENGINE = TinyLog;
CREATE TABLE file (x UInt8) ENGINE = File(CSV);
CREATE TABLE over_tiny (x UInt8) ENGINE = Merge(currentDatabase(), '^tiny');
SELECT name, total_rows FROM system.tables WHERE database = currentDatabase() AND name LIKE '%tiny' ORDER BY name;
INSERT INTO tiny VALUES (1);
INSERT INTO file VALUES (1);
SELECT name, total_rows, total_bytes > 0 FROM system.tables WHERE database = currentDatabase() AND name != 'w' ORDER BY name;
