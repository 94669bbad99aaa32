-- No view and no UPDATE stores a row for which the TTL fails.
CREATE TABLE t (s String, k UInt8, other String, m String MATERIALIZED other) ENGINE = MergeTree ORDER BY k
    TTL toDateTime(s) + INTERVAL 50 YEAR WHERE toUInt8(m) = 9;
INSERT INTO t VALUES ('2020-01-01 00:00:00', 1, '1');
CREATE TABLE source (s String, k UInt8, other String) ENGINE = Null;
CREATE MATERIALIZED VIEW v TO t AS SELECT * FROM source;
INSERT INTO source VALUES ('no time at all', 2, '1');
INSERT INTO source VALUES ('2021-01-01 00:00:00', 3, '1');
ALTER TABLE t UPDATE s = 'no time at all' WHERE k = 9 SETTINGS mutations_sync = 1;
ALTER TABLE t UPDATE s = '2022-01-01 00:00:00', other = '2' WHERE k = 1 SETTINGS mutations_sync = 1;
-- code: 41
ALTER TABLE t UPDATE s = 'no time at all' WHERE k = 1 SETTINGS mutations_sync = 1;
KILL MUTATION WHERE database = currentDatabase() FORMAT Null;
-- code: 6
ALTER TABLE t UPDATE other = 'x' WHERE k = 1 SETTINGS mutations_sync = 1;
KILL MUTATION WHERE database = currentDatabase() FORMAT Null;
OPTIMIZE TABLE t FINAL;
SELECT *, m FROM t ORDER BY k;

-- A view keeps the columns that it reads by `*`, and one that is added under the same name is another.
ALTER TABLE source DROP COLUMN other;
DROP VIEW v;
CREATE MATERIALIZED VIEW v TO t AS SELECT s, k FROM (SELECT * FROM source);
ALTER TABLE source DROP COLUMN k, ADD COLUMN k UInt8;
ALTER TABLE source DROP COLUMN other;

-- So do projections and the expressions of dictionaries keep what they look into.
CREATE TABLE pairs (k UInt64, v String) ENGINE = Memory;
CREATE DICTIONARY d (k UInt64, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'pairs' DB 'ddl')) LAYOUT(FLAT()) LIFETIME(0);
CREATE TABLE p (k UInt64, PROJECTION x (SELECT dictGet('ddl.d', 'v', k) AS w, count() GROUP BY w)) ENGINE = MergeTree ORDER BY k;
DROP DICTIONARY d;
DROP TABLE p;
CREATE DICTIONARY e (k UInt64, w String EXPRESSION dictGet('ddl.d', 'v', k)) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'pairs' DB 'ddl')) LAYOUT(FLAT()) LIFETIME(0);
DROP DICTIONARY d;
DROP DICTIONARY e;
DROP DICTIONARY d;
