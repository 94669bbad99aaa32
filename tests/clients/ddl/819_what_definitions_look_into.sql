-- What a TTL looks into stays.
CREATE TABLE src (k UInt64, n UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO src VALUES (1, 50);
CREATE DICTIONARY dd (k UInt64, n UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE src)) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY d2 (k UInt64, n UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE src)) LAYOUT(HASHED()) LIFETIME(0);
CREATE TABLE jj (k UInt64, n UInt8) ENGINE = Join(ANY, LEFT, k);
INSERT INTO jj VALUES (1, 50);
CREATE TABLE jt (k UInt64, d Date, v String TTL d + toIntervalYear(joinGet('ddl.jj', 'n', k))) ENGINE = MergeTree ORDER BY k;
SET allow_suspicious_ttl_expressions = 1;
CREATE TABLE dt (k UInt64, d Date, v String TTL d + toIntervalYear(dictGet('ddl.dd', 'n', k))) ENGINE = MergeTree ORDER BY k;
SET allow_suspicious_ttl_expressions = 0;
CREATE TABLE dw (k UInt64, d Date) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 1 DAY DELETE WHERE NOT dictHas('ddl.d2', k);
INSERT INTO jt VALUES (1, '2020-01-01', 'a');
INSERT INTO dt VALUES (1, '2020-01-01', 'a');
INSERT INTO dw VALUES (1, '2020-01-01');
DROP TABLE jj;
SELECT * FROM jt;
DROP DICTIONARY dd;
SELECT * FROM dt;
DROP DICTIONARY d2;
OPTIMIZE TABLE dw FINAL;
ALTER TABLE dw ADD COLUMN z UInt8;

-- It names its database.
CREATE TABLE ret (k UInt8, days UInt16) ENGINE = Join(ANY, LEFT, k);
-- code: 48
CREATE TABLE t (k UInt8, d Date) ENGINE = MergeTree ORDER BY k TTL d + toIntervalDay(joinGet('ret', 'days', k));

-- IN as a function keeps its Set table.
CREATE TABLE st (k UInt8) ENGINE = Set;
CREATE TABLE fi (k UInt8, v UInt8 DEFAULT in(k, st)) ENGINE = MergeTree ORDER BY k;
DROP TABLE st;
INSERT INTO fi (k) VALUES (1);

-- A key has no call whose function may be replaced.
CREATE FUNCTION hides_its_parameter AS x -> arraySum(arrayMap(x -> x + 1, x));
-- ours: hides_its_parameter
CREATE TABLE u (a Array(UInt8)) ENGINE = ReplacingMergeTree ORDER BY hides_its_parameter(a);
DROP FUNCTION hides_its_parameter;

-- That of a projection is inlined like others.
CREATE FUNCTION one_more AS x -> x + 1;
CREATE TABLE projected (k UInt8, v UInt8, PROJECTION p (SELECT * ORDER BY one_more(v))) ENGINE = MergeTree ORDER BY one_more(k);
DROP FUNCTION one_more;

-- No TTL looks into what is made of its table.
CREATE TABLE cy (k UInt64, d Date) ENGINE = MergeTree ORDER BY k;
CREATE DICTIONARY cd (k UInt64, d Date) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE cy)) LAYOUT(HASHED()) LIFETIME(0);
ALTER TABLE cy MODIFY TTL d + INTERVAL 1 DAY DELETE WHERE NOT dictHas('ddl.cd', k);
DROP DICTIONARY cd;
