-- A Date32 that no Date is finds the nearest one.
CREATE TABLE days (d Date, v Int32) ENGINE = Memory;
INSERT INTO days VALUES ('1970-01-01', 1), ('2020-07-27', 2), ('2149-06-06', 3);
CREATE DICTIONARY by_day (d Date, v Int32) PRIMARY KEY d SOURCE(CLICKHOUSE(TABLE days)) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
SELECT dictGet(by_day, 'v', toDate32('1950-01-01')) AS a, dictGet(by_day, 'v', tuple(toDate32('2200-01-01'))) AS b;
SELECT x, dictGet(by_day, 'v', x) AS v FROM values('x Nullable(Date32)', '1950-01-01', NULL, '2020-07-27', '2020-07-28', '2200-01-01');
-- A Nested that loses a LowCardinality loses its name.
SET flatten_nested = 0;
CREATE TABLE nests (n Nested(x LowCardinality(String)), m Nested(x String)) ENGINE = Memory;
INSERT INTO nests VALUES ([tuple('a')], [tuple('b')]);
SELECT min(n), any(n), groupArray(n), min(m), groupArray(m) FROM nests;
SELECT lag(n) OVER () AS a, lag(m) OVER () AS b, [n][1] AS c, arrayFilter(x -> 1, [n]) AS d FROM nests;
