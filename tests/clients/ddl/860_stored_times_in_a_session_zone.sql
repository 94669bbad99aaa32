-- Stored times have no zone of their own. Under session_timezone groupConcat writes them in the session's, and a text or a day that is
-- sought among them is read in the server's.
CREATE TABLE t (k UInt8, t DateTime, fine DateTime64(3), day DateTime, own DateTime('Asia/Dubai')) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, '2023-11-14 22:13:20', '2023-11-14 22:13:20', '2020-01-01 00:00:00', 0), (2, '2023-11-15 03:00:00', '2023-11-15 03:00:00', '2020-01-02 00:00:00', 0);
SELECT groupConcat(t), groupConcat(',')(fine), groupConcat(own), toString(max(t)) FROM t SETTINGS session_timezone = 'Asia/Tokyo';
SELECT groupConcat([t]), groupConcat((t, 1)), groupConcat(toNullable(t)), groupConcat(toTimeZone(t, 'UTC')) FROM t SETTINGS session_timezone = 'Asia/Tokyo';
SELECT groupConcatArray([t]), groupConcatIf(t, k = 1), groupConcat(toLowCardinality(t)), groupConcat(map(k, t)) FROM t SETTINGS session_timezone = 'Asia/Tokyo';
SELECT groupConcat(t) OVER () FROM t SETTINGS session_timezone = 'Asia/Tokyo';
SELECT toTypeName(groupConcatState(t)), finalizeAggregation(groupConcatState(t)) FROM t SETTINGS session_timezone = 'Asia/Tokyo';

SELECT '2023-11-14 22:13:20' IN (SELECT t FROM t), '2023-11-15 07:13:20' IN (SELECT t FROM t) SETTINGS session_timezone = 'Asia/Tokyo';
SELECT materialize('2023-11-14 22:13:20') IN (SELECT fine FROM t), ('2023-11-14 22:13:20', 1) IN (SELECT t, k FROM t) SETTINGS session_timezone = 'Asia/Tokyo';
SELECT ['2023-11-14 22:13:20'] IN (SELECT [t] FROM t), '2023-11-15 03:00:00' NOT IN (SELECT max(t) FROM t) SETTINGS session_timezone = 'Asia/Tokyo';
SELECT [toDate('2020-01-01')] IN (SELECT [day] FROM t), (toDate('2020-01-01'), 1) IN (SELECT (day, k) FROM t) SETTINGS session_timezone = 'Asia/Tokyo';
SELECT '1970-01-01 09:00:01' IN (SELECT toDateTime(1)), '1970-01-01 04:00:00' IN (SELECT own FROM t) SETTINGS session_timezone = 'Asia/Tokyo';

CREATE DICTIONARY by_number (k UInt64, t DateTime, fine DateTime64(3)) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't')) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY by_time (day DateTime, k UInt8) PRIMARY KEY day SOURCE(CLICKHOUSE(TABLE 't')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
CREATE DICTIONARY by_range (k UInt64, day DateTime, t DateTime, own DateTime) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 't')) LAYOUT(RANGE_HASHED()) RANGE(MIN day MAX t) LIFETIME(0);
SELECT dictHas('by_number', 1), dictHas('by_time', toDateTime(0)), dictHas('by_range', 1, toDateTime(0));
SELECT dictHas('by_time', '2020-01-01 00:00:00'), dictGet('by_time', 'k', tuple('2020-01-02 00:00:00')), dictHas('by_time', toDate('2020-01-01')) SETTINGS session_timezone = 'Asia/Tokyo';
SELECT dictHas('by_time', day), dictHas('by_time', toDateTime('2020-01-01 09:00:00')), dictHas('by_time', toNullable(toString(day))) FROM t SETTINGS session_timezone = 'Asia/Tokyo';
SELECT dictGetOrDefault('by_number', 't', 9, '2020-01-01 00:00:00'), dictGetOrDefault('by_number', 'fine', k + 1, materialize('2020-01-01 00:00:00')) FROM t ORDER BY k SETTINGS session_timezone = 'Asia/Tokyo';
SELECT toHour(dictGetOrDefault('by_number', 't', k + 1, '2020-01-01 00:00:00')) FROM t ORDER BY k SETTINGS session_timezone = 'Asia/Tokyo';
SELECT dictHas('by_range', 1, toDate('2020-01-01')), dictHas('by_range', 2, toDate('2020-01-01')) SETTINGS session_timezone = 'Asia/Tokyo';

-- The session's own times inside of arrays.
SELECT groupConcat([toDateTime(number)]) FROM numbers(2) SETTINGS session_timezone = 'Asia/Tokyo';
