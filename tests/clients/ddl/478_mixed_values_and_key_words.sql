-- Values of an array or map that have no common type are converted one by one.
CREATE TABLE t (k UInt8, s Array(LowCardinality(String)), d Array(Date), m Map(String, String), n Array(Nullable(Int32))) ENGINE = Memory;
INSERT INTO t VALUES (1, [toString(1), 2, NULL], [toDate(5), '2020-01-01'], map('a', 1, 'b', 'x', 'c', 1.5), [1 + 1, '2', 'x', NULL]);
SELECT * FROM t;

-- A default that is a column with the name of a key word.
CREATE TABLE e (`ttl` Int8, `first` Int8, a Int8 EPHEMERAL `ttl`, b Int8 EPHEMERAL `first` + 1, c Int8 EPHEMERAL COMMENT 'x') ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE f AS e;
SHOW CREATE TABLE f;
