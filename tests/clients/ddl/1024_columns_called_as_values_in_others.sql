-- Two columns may not have a value of one name; sizes, marks of NULL and whole tuples are none.
CREATE TABLE a1 (p Tuple(size UInt8), `p.size` UInt8) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a2 (p Tuple(e Tuple(x UInt8)), `p.e` UInt8) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a3 (p Tuple(e Tuple(x UInt8)), `p.e.x` UInt8) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a4 (p Array(Tuple(x UInt8)), `p.x` UInt8) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a5 (p Array(Tuple(x UInt8)), `p.x` Array(UInt8)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a6 (p Tuple(x UInt8), `p.x` Array(UInt8)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a7 (p Tuple(x UInt8), `p.x` Tuple(y UInt8)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a8 (p Tuple(x UInt8), `p.x` UInt8 ALIAS 1) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE a9 (p Tuple(x UInt8), `p.x` UInt8) ENGINE = Memory;
CREATE TABLE b1 (p Map(String, UInt8), `p.keys` String) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE b2 (p Map(String, Tuple(a UInt8)), `p.values.a` String) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE b3 (p Tuple(UInt8, UInt8), `p.1` String) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE b4 (p Tuple(x Array(UInt8)), `p.x` String) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE b5 (p Tuple(x Map(String, UInt8)), `p.x` String) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE b6 (p Tuple(x Nullable(UInt8)), `p.x.null` UInt8) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE b8 ENGINE = MergeTree ORDER BY tuple() AS SELECT CAST(tuple(1), 'Tuple(x UInt8)') AS p, p.x;
CREATE TABLE b9 (p Tuple(x Tuple(y UInt8)), `p.x` Tuple(y UInt8)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE c1 (p Tuple(x UInt8), `p.x` UInt8 EPHEMERAL) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE c2 (p Map(String, UInt8), `p.keys` Array(String)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE c3 (p Point, `p.1` Float64) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE c4 (p Tuple(x UInt8), `p.x` LowCardinality(String)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE c5 (p Tuple(x UInt8), `p.x` Map(String, UInt8)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE c6 (p Tuple(x UInt8), `p.x` Tuple()) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE d (p Tuple(e Tuple(x UInt8)), q Array(Tuple(x UInt8)), `r.x` UInt8) ENGINE = MergeTree ORDER BY tuple();
ALTER TABLE d ADD COLUMN `p.e` UInt8;
ALTER TABLE d ADD COLUMN `q.x` UInt8;
ALTER TABLE d ADD COLUMN r Tuple(x UInt8);
CREATE TABLE e (p Tuple(y UInt8), `p.x` UInt8) ENGINE = MergeTree ORDER BY tuple();
ALTER TABLE e MODIFY COLUMN p Tuple(y UInt8, x UInt8);
CREATE TABLE copied AS a9 ENGINE = MergeTree ORDER BY tuple();
CREATE MATERIALIZED VIEW twice ENGINE = MergeTree ORDER BY tuple() AS SELECT p, p.y FROM e;

-- A TTL goes on reading what it has read.
CREATE TABLE u (k UInt8, p Tuple(d DateTime, e UInt8), v String) ORDER BY k TTL p.d + INTERVAL 50 YEAR;
INSERT INTO u VALUES (1, ('2026-01-01', 1), 'keep');
CREATE TABLE v (k UInt8, p Tuple(d DateTime, e UInt8), v String TTL p.d + INTERVAL 50 YEAR) ORDER BY k;
-- ours: remove that TTL first
ALTER TABLE u ADD COLUMN `p.d` DateTime, MODIFY COLUMN p String;
-- ours: remove that TTL first
ALTER TABLE v ADD COLUMN `p.d` DateTime ALIAS toDateTime(k);
SELECT k, v FROM u;
CREATE TABLE w (k UInt8, t DateTime, v String TTL t + INTERVAL 50 YEAR, other DateTime) ORDER BY k;
INSERT INTO w VALUES (1, '2026-01-01', 'keep', 0);
ALTER TABLE w MODIFY COLUMN t DateTime ALIAS other, MODIFY COLUMN t REMOVE ALIAS;
ALTER TABLE w ADD COLUMN x UInt8 ALIAS 1, MODIFY COLUMN x REMOVE ALIAS;
ALTER TABLE w RENAME COLUMN t TO since;
SELECT * FROM w;
