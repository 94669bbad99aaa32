-- A value that WITH computes of a column may take that column's name in the list.
CREATE TABLE spans (time DateTime('UTC'), service String, duration Int64) ENGINE = MergeTree ORDER BY time;
INSERT INTO spans SELECT toDateTime('2026-01-01 00:00:00', 'UTC') + number * 1500, ['a', 'b'][number % 2 + 1], number * 10 FROM numbers(6);
WITH sum(duration) AS total, total + 1 AS more SELECT total AS duration, more FROM spans;
WITH sum(duration) AS total SELECT service, total AS duration FROM spans GROUP BY service HAVING duration > 60 ORDER BY duration;
WITH toStartOfHour(time) AS hour SELECT hour AS time, count() FROM spans GROUP BY time ORDER BY time;
WITH toStartOfHour(time) AS hour SELECT hour AS time, count() FROM spans GROUP BY hour ORDER BY hour;
WITH duration / 10 AS tens SELECT tens + 1 AS duration FROM spans WHERE duration > 4 ORDER BY tens DESC;
WITH duration + 1 AS next SELECT next AS duration FROM spans WHERE duration = 10 SETTINGS prefer_column_name_to_alias = 1;
WITH duration + 1 AS next, next AS duration SELECT service FROM spans ORDER BY time LIMIT 1;

-- States that are merged for the query around, and read on the way.
CREATE TABLE minutes (time DateTime('UTC'), digest AggregateFunction(quantilesExact(0.5, 0.9), Int64)) ENGINE = AggregatingMergeTree ORDER BY time;
INSERT INTO minutes SELECT toStartOfHour(time) AS hour, quantilesExactState(0.5, 0.9)(duration) FROM spans GROUP BY hour;
SELECT quantilesExactMerge(0.5, 0.9)(digest), arraySort(groupArray(middle)) FROM (WITH quantilesExactMergeState(0.5, 0.9)(digest) AS merged, finalizeAggregation(merged) AS levels SELECT time, merged AS digest, levels[1] AS middle FROM minutes GROUP BY time);

-- A name that was the column for the first who asked stays the column.
SELECT duration + 1 AS next, next AS duration, duration * 10 FROM spans ORDER BY time LIMIT 2;
SELECT duration + 1 AS next, next AS duration FROM spans WHERE duration = 20;
SELECT sum(duration) AS total, total AS duration FROM spans WHERE duration > 20;
WITH sum(duration) AS total SELECT total, total AS duration FROM spans WHERE duration > 20;

-- So may an expression of which a part has an alias.
SELECT toString(max(time) AS latest) AS time FROM spans;
SELECT (toDate(time) AS day) + 1 AS time FROM spans ORDER BY 1 LIMIT 1;
SELECT arraySum(groupArray(duration) AS durations) / length(durations) AS duration FROM spans;
SELECT (duration + 4 AS longer) * 2 AS twice, longer AS duration FROM spans WHERE longer > 40 ORDER BY time;
SELECT (duration + 4 AS longer) * 2 + longer AS thrice, longer AS duration FROM spans ORDER BY time LIMIT 2;
SELECT mapFromArrays(arrayMap(x -> x.1, JSONExtractKeysAndValues(labels, 'String') AS pairs), arrayMap(x -> x.2, pairs)) AS labels FROM (SELECT '{"job":"api","zone":"b"}' AS labels);
