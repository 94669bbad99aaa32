-- What mutations and merges store for good: defaults in rows from before their column, and what has expired.
SET mutations_sync = 2;

-- A column is moved to another, and the first is dropped.
CREATE TABLE moved (k UInt8, s String) ENGINE = MergeTree ORDER BY k PARTITION BY k % 2;
INSERT INTO moved VALUES (1, 'precious'), (2, 'dear');
ALTER TABLE moved ADD COLUMN d String DEFAULT s, ADD COLUMN m String MATERIALIZED concat(s, '!'), ADD COLUMN half String DEFAULT s;
INSERT INTO moved (k, s, d) VALUES (3, 'later', 'own');
ALTER TABLE moved MATERIALIZE COLUMN d;
ALTER TABLE moved MATERIALIZE COLUMN m;
ALTER TABLE moved MATERIALIZE COLUMN half IN PARTITION 1;
ALTER TABLE moved MODIFY COLUMN d REMOVE DEFAULT;
ALTER TABLE moved MODIFY COLUMN m REMOVE MATERIALIZED;
ALTER TABLE moved MODIFY COLUMN half DEFAULT 'other';
ALTER TABLE moved DROP COLUMN s;
SELECT * FROM moved ORDER BY k;

-- What is random is drawn once.
ALTER TABLE moved ADD COLUMN u UUID DEFAULT generateUUIDv4();
ALTER TABLE moved MATERIALIZE COLUMN u;
SELECT uniqExact(u) FROM (SELECT u FROM moved UNION ALL SELECT u FROM moved WHERE k > 0);

-- A merge stores them too; OPTIMIZE of a single part is none.
CREATE TABLE merged (k UInt8, s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO merged VALUES (1, 'old');
ALTER TABLE merged ADD COLUMN x String DEFAULT concat(s, '!'), ADD COLUMN bare UInt8;
OPTIMIZE TABLE merged;
ALTER TABLE merged UPDATE s = 'new' WHERE 1;
SELECT * FROM merged;
OPTIMIZE TABLE merged FINAL;
ALTER TABLE merged UPDATE s = 'newer' WHERE 1;
ALTER TABLE merged MODIFY COLUMN bare DEFAULT 3;
SELECT * FROM merged;

CREATE TABLE latest (k UInt8, v UInt8) ENGINE = ReplacingMergeTree ORDER BY k;
INSERT INTO latest VALUES (1, 1), (2, 1);
ALTER TABLE latest ADD COLUMN x UInt8 DEFAULT v + 10;
INSERT INTO latest (k, v) VALUES (1, 2);
ALTER TABLE latest MATERIALIZE COLUMN x;
ALTER TABLE latest MODIFY COLUMN x DEFAULT 0;
SELECT * FROM latest FINAL ORDER BY k;

-- Times beyond the range of their type have not passed, and 0 means never.
CREATE TABLE century (k UInt8, d DateTime('UTC')) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 100 YEAR;
INSERT INTO century VALUES (1, '2026-01-01 00:00:00'), (2, 4294967295), (3, '2006-03-01 00:00:00');
OPTIMIZE TABLE century FINAL;
SELECT k FROM century ORDER BY k;
CREATE TABLE own_time (k UInt8, d DateTime('UTC')) ENGINE = MergeTree ORDER BY k TTL d;
INSERT INTO own_time VALUES (1, '2020-01-01 00:00:00'), (2, 0), (3, 1), (4, 4294967295);
OPTIMIZE TABLE own_time FINAL;
SELECT k FROM own_time ORDER BY k;
CREATE TABLE days (k UInt8, d Date) ENGINE = MergeTree ORDER BY k TTL d + 10;
INSERT INTO days VALUES (1, '2020-01-01'), (2, 0), (3, '2149-06-06'), (4, '2120-01-01');
OPTIMIZE TABLE days FINAL;
SELECT k FROM days ORDER BY k;
CREATE TABLE fine (k UInt8, d DateTime64(3, 'UTC')) ENGINE = MergeTree ORDER BY k TTL d;
INSERT INTO fine VALUES (1, '1960-01-01'), (2, '1970-01-01'), (3, '1970-01-01 00:00:00.5'), (4, '2200-01-01');
OPTIMIZE TABLE fine FINAL;
SELECT k FROM fine ORDER BY k;

-- Values that have expired do not come back.
CREATE TABLE secrets (k UInt8, d DateTime('UTC'), far String TTL d + INTERVAL 100 YEAR, near String DEFAULT 'gone' TTL d, late String) ENGINE = MergeTree ORDER BY k;
INSERT INTO secrets VALUES (1, '2020-01-01 00:00:00', 'a', 'a', 'a'), (2, 0, 'b', 'b', 'b'), (3, '2100-01-01 00:00:00', 'c', 'c', 'c');
OPTIMIZE TABLE secrets FINAL;
ALTER TABLE secrets MODIFY COLUMN near REMOVE TTL;
SELECT k, near, late, far != '' OR k = 2 FROM secrets ORDER BY k;
ALTER TABLE secrets MODIFY COLUMN late String TTL d;
ALTER TABLE secrets MODIFY COLUMN late REMOVE TTL;
SELECT k, late FROM secrets ORDER BY k;

-- A new TTL holds for the rows that are there, unless a setting says that it shall not.
CREATE TABLE aged (k UInt8, d DateTime('UTC')) ENGINE = MergeTree ORDER BY k PARTITION BY k % 2;
INSERT INTO aged VALUES (1, '2020-01-01 00:00:00'), (2, '2020-01-01 00:00:00'), (3, '2100-01-01 00:00:00'), (4, '2100-01-01 00:00:00'), (5, '2000-01-01 00:00:00');
ALTER TABLE aged MATERIALIZE TTL;
ALTER TABLE aged MODIFY TTL d + INTERVAL 1 DAY DELETE WHERE k = 5;
SELECT k FROM aged ORDER BY k;
ALTER TABLE aged MODIFY TTL d + INTERVAL 1 DAY SETTINGS materialize_ttl_after_modify = 0;
SELECT k FROM aged ORDER BY k;
ALTER TABLE aged MATERIALIZE TTL IN PARTITION 0;
SELECT k FROM aged ORDER BY k;
SELECT command FROM system.mutations WHERE database = currentDatabase() AND table = 'aged' ORDER BY command;

-- Rows whose time is computed, since its column is younger than they are, do not count as those of 1970.
CREATE TABLE young (k UInt8, d DateTime('UTC')) ENGINE = MergeTree ORDER BY k;
INSERT INTO young VALUES (1, '2100-01-01 00:00:00');
ALTER TABLE young MODIFY COLUMN d DateTime64(3, 'UTC');
ALTER TABLE young MODIFY TTL d + INTERVAL 1 DAY SETTINGS materialize_ttl_after_modify = 0;
ALTER TABLE young DELETE WHERE 0;
SELECT sleep(2);
SELECT * FROM young;
ALTER TABLE young MATERIALIZE TTL;
SELECT * FROM young;
