-- Stored times without a zone are in the server's, whatever the session's is: also those in states and under a function's name.
CREATE TABLE last (k UInt8, s SimpleAggregateFunction(max, DateTime), a SimpleAggregateFunction(groupArrayArray, Array(DateTime64(3))), m AggregateFunction(max, DateTime)) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO last SELECT 1, toDateTime('2020-01-01 20:00:00') AS t, [t], maxState(t);
CREATE TABLE times (k UInt8, t DateTime, n Nullable(DateTime64(3)), a Array(DateTime)) ENGINE = MergeTree ORDER BY k;
CREATE TABLE texts (k UInt8, t String) ENGINE = Null;
CREATE MATERIALIZED VIEW read TO times AS SELECT k, t FROM texts;
SET session_timezone = 'Asia/Tokyo';
SELECT s, a, toDate(s), toHour(a[1]), toHour(finalizeAggregation(m)) FROM last;
INSERT INTO last SELECT 1, toDateTime('2020-01-02 06:00:00') AS t, [t], maxState(t);
SELECT toHour(max(s)), toHour(maxMerge(m)) FROM last;
SELECT toHour(s), length(a), toHour(finalizeAggregation(m)) FROM last FINAL;
OPTIMIZE TABLE last FINAL;
SELECT toHour(s), length(a), toHour(finalizeAggregation(m)) FROM last;

-- Texts of a query or a view are read in the table's zone, those of a format in the session's.
INSERT INTO times SELECT 1, '2020-01-01 20:00:00' AS x, x, [x];
INSERT INTO texts VALUES (2, '2020-01-01 20:00:00');
INSERT INTO times VALUES (3, '2020-01-01 20:00:00', concat('2020-01-01 ', '20:00:00'), ['2020-01-01 20:00:00']);
SELECT k, toUInt32(t), toUInt32(n), toUInt32(a[1]) FROM times ORDER BY k;
