-- A time is a key of joinGet whatever its zone: that of a stored one is the server's, also under a function's name.
CREATE TABLE by_time (t DateTime, v UInt8) ENGINE = Join(ANY, LEFT, t);
INSERT INTO by_time VALUES (100000, 1);
CREATE TABLE times (t DateTime, s SimpleAggregateFunction(max, DateTime), z DateTime('Europe/Berlin')) ENGINE = Memory;
INSERT INTO times VALUES (100000, 100000, 100000), (200000, 200000, 200000);
SELECT joinGet('by_time', 'v', z) AS found FROM times ORDER BY found;
SET session_timezone = 'Asia/Tokyo';
SELECT joinGet('by_time', 'v', t) AS found FROM times ORDER BY found;
SELECT joinGet('by_time', 'v', s) AS found FROM times ORDER BY found;
SELECT joinGet('by_time', 'v', toDateTime(100000)) AS found;
SELECT joinGet('by_time', 'v', toDate(t)) AS found FROM times;
