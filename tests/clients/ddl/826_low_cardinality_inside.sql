-- A number that is computed of a LowCardinality text is LowCardinality, also inside of arrays, tuples and maps.
CREATE TABLE e (k UInt8, v LowCardinality(String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO e VALUES (1, '3'), (2, 'x');
SELECT mapAdd(map('a', length(v)), map('a', length(v))), mapSubtract(map(v, length(v)), map(v, 2)) FROM e ORDER BY k;
SELECT pointInPolygon((toFloat64OrZero(v) + 1, toFloat64OrZero(v) + 1), [(0, 0), (0, 3), (3, 3), (3, 0)]) FROM e ORDER BY k;
SELECT L1Norm([length(v)]), arrayDotProduct([length(v)], [2]), L2Distance([length(v), length(v)], [1, 2]), cosineDistance([length(v)], [2]) FROM e ORDER BY k;
SELECT L1Norm((length(v), 1)), L2Distance((length(v), 1), (1, 2)), dotProduct((length(v), 1), (1, 2)) FROM e ORDER BY k;
SELECT sipHash64Keyed((cityHash64(v), toUInt64(1)), 'a'), hex(sipHash128Keyed((cityHash64(v), toUInt64(1)), [v])) FROM e ORDER BY k;
SELECT timeSeriesFromGrid(toDateTime(0, 'UTC'), toDateTime(0, 'UTC'), 30, [toFloat64OrZero(v)]) FROM e ORDER BY k;
SELECT (length(v), 1) + (1, 2), (length(v), 1) * 2, -(length(v), 1), tupleDivide((length(v), 1), (1, 2)) FROM e ORDER BY k;
SELECT arrayROCAUC([length(v), length(v)], [0, 1]), arraySimilarity([v], ['3'], [length(v)], [1]) FROM e ORDER BY k;
SELECT financialNetPresentValue(1., [toFloat64OrZero(v), toFloat64OrZero(v)]) FROM e ORDER BY k;
SELECT wkt((toFloat64OrZero(v), 1.)), flipCoordinates((toFloat64OrZero(v), 1.)) FROM e ORDER BY k;
SELECT bitmapToArray(bitmapTransform(bitmapBuild([toUInt64(1)]), [length(v)], [length(v) + 5])) FROM e ORDER BY k;

SELECT concatAssumeInjective([k], [k]), concatAssumeInjective((k, 1), (k, 2)), concatAssumeInjective(v, 'a'), concatAssumeInjective(v, NULL) FROM e ORDER BY k;
SELECT concatAssumeInjective(v) FROM e;
