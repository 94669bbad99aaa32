-- A grid whose end and step have no digits of a second has the type of its start.
SELECT timeSeriesRange(toDateTime(0, 'Asia/Tokyo'), toDateTime64(60, 0), 30) AS a, timeSeriesRange(toUInt32(0), toDateTime64(60, 0), 30) AS b;
SELECT timeSeriesRange(toDateTime(0), toDateTime(60), toDecimal32(30, 0)) AS a, timeSeriesRange(toDateTime64(0, 0), toDateTime(60), 30) AS b;
SELECT timeSeriesFromGrid(toDateTime(0), toDateTime64(60, 0), 30, [1, NULL, 3]) AS a, timeSeriesFromGrid(toDateTime(0), toDateTime64(60, 3), 30, [1, 2, 3]) AS b;
