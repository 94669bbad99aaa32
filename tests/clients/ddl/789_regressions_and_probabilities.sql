-- All digits of regressions.
CREATE TABLE points (n UInt32, x Float64, y Float64) ENGINE = Memory;
INSERT INTO points SELECT number, intHash32(number) % 1000 / 7, intHash32(number + 999) % 1000 / 3 FROM numbers(70);
SELECT regr_slope(y, x), regr_intercept(y, x), regr_r2(y, x), regr_avgx(y, x), regr_avgy(y, x), regr_sxx(y, x), regr_syy(y, x), regr_sxy(y, x) FROM points;
SELECT n % 3 AS k, regr_slope(y, x), regr_intercept(y, x), regr_avgx(y, n % 4), regr_sxx(y, n) FROM points GROUP BY k ORDER BY k;
SELECT regr_slopeIf(y, x, n % 3 > 0), regr_sxy(y, if(n % 5 = 0, NULL, x)), finalizeAggregation(regr_r2State(y, x)) FROM points;
SELECT regr_slope(y, x) OVER (ORDER BY n ROWS 20 PRECEDING) FROM points ORDER BY n;
SELECT round(regr_interceptMerge(s), 9) FROM (SELECT regr_interceptStateIf(y, x, n % 4 > 0) AS s FROM points GROUP BY n % 4);
SELECT regr_sxx(y, x), regr_sxy(y, x), regr_r2(y, x), regr_r2(x, y), regr_avgx(y, x) FROM values('y Float64, x Float64', (1, 3), (2, inf), (1, 2));
SELECT regr_avgx(1, x), regr_sxx(1, x) FROM values('x Int64', 9007199254740993, 9007199254740994, 9007199254740994);
SELECT arrayNormalizedGini(groupArray(n), groupArray(y)) FROM points WHERE n < 9;

-- Small probabilities are what is left of 1.
SELECT mannWhitneyUTest(number, number >= 100), mannWhitneyUTest('less')(number, number >= 100), mannWhitneyUTest('greater')(number, number >= 100) FROM numbers(200);
SELECT mannWhitneyUTest(number, number >= 30), anova(number, intDiv(number, 20)) FROM numbers(60);

-- NaN has no rank.
SELECT mannWhitneyUTest(x, y) FROM values('x Float64, y UInt8', (1, 0), (nan, 1), (3, 1), (2, 0), (5, 0), (4, 1));
SELECT mannWhitneyUTest(x, y) FROM values('x Float64, y UInt8', (1, 0), (nan, 1));
SELECT rankCorr(x, y) FROM values('x Float64, y Float64', (1, 3), (nan, 1), (3, 2), (2, 7), (5, 4));
SELECT rankCorr(x, y), rankCorr(x, nan) FROM values('x Float64, y Float64', (1, 3), (nan, 1));

-- Times that are no numbers, and the last one.
SELECT exponentialMovingAverage(3)(number + 1, [1, nan, 4, 2][number + 1]), exponentialMovingAverage(3)(number + 1, [1, inf, inf, -inf][number + 1]) FROM numbers(4);
SELECT quantilesTDigest(0.5)(toDateTime(4294967295));
