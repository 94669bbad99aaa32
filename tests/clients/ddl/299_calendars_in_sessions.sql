-- Stored times under session_timezone, on the night before clocks change there.
CREATE TABLE f (k UInt64, t DateTime, u DateTime64(3), s SimpleAggregateFunction(max, DateTime)) ENGINE = Memory;
INSERT INTO f SELECT 1, toDateTime('2020-03-28 23:30:00') AS t, t, t;
CREATE TABLE by_key (k UInt64, t DateTime) ENGINE = Join(ANY, LEFT, k);
INSERT INTO by_key SELECT k, t FROM f;
CREATE DICTIONARY d (k UInt64, t DateTime) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'f' DB 'ddl')) LAYOUT(HASHED()) LIFETIME(0);
-- In ClickHouse a dictionary has the zone of the session that loads it.
SYSTEM RELOAD DICTIONARY d;
SET session_timezone = 'Europe/Berlin';
SELECT toUInt32(addDays(t, 3)), toUInt32(u + INTERVAL 1 MONTH), toUInt32(t + INTERVAL 1 DAY + INTERVAL 1 DAY) FROM f;
SELECT t FROM f ORDER BY t WITH FILL TO toDateTime(1585656000) STEP INTERVAL 1 DAY;
SELECT s FROM f ORDER BY s WITH FILL TO toDateTime(1585656000) STEP INTERVAL 1 DAY;
SELECT toHour(dictGet('d', 't', k)), toHour(dictGetOrDefault('d', 't', k, t + 0)), toHour(joinGet('by_key', 't', k)) FROM f;
SELECT toHour(dictGetOrDefault('d', 't', toUInt64(2), toDateTime(1585438200)));
SELECT toHour(if(0, t, t + 0)), toHour(if(0, t + 0, t)), toHour(if(0, s, t + 0)), toHour(if(k = 1, s, t + 0)) FROM f;
SELECT toString(toTime(t)), toString(toTime64(u, 3)), toUInt32(toTimeWithFixedDate(t)), toHour(toUTCTimestamp(t, 'UTC')) FROM f;
