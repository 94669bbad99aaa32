-- Types under a name or inside of a Nullable do what the types themselves do.
SET allow_suspicious_primary_key = 1, allow_experimental_nullable_tuple_type = 1;

-- As keys of rows that fold.
CREATE TABLE named (a SimpleAggregateFunction(max, String), b SimpleAggregateFunction(anyLast, LowCardinality(String)), c SimpleAggregateFunction(groupArrayArray, Array(UInt8)), v UInt8) ENGINE = ReplacingMergeTree ORDER BY (a, b, c);
INSERT INTO named VALUES ('a', 'b', [1], 1), ('c', 'd', [], 2);
INSERT INTO named VALUES ('a', 'b', [1], 3);
SELECT * FROM named FINAL ORDER BY v;

-- Over windows.
SELECT v, lagInFrame(b) OVER (ORDER BY v), argMin(b, v) OVER (ORDER BY v) FROM named FINAL ORDER BY v;

-- As keys of joinGet.
CREATE TABLE by_map (k Map(LowCardinality(String), String), v UInt8) ENGINE = Join(ANY, LEFT, k);
INSERT INTO by_map VALUES ({'a': 'b'}, 1), ({}, 2);
CREATE TABLE maps ENGINE = Memory AS SELECT CAST(map('a', arrayJoin(['b', 'c'])) AS Map(LowCardinality(String), String)) AS m;
SELECT m, joinGet('by_map', 'v', m) AS found FROM maps ORDER BY found;
CREATE TABLE by_name (k SimpleAggregateFunction(anyLast, LowCardinality(String)), v UInt8) ENGINE = Join(ANY, LEFT, k);
INSERT INTO by_name VALUES ('b', 7);
SELECT v, joinGet('by_name', 'v', b) AS found FROM named FINAL ORDER BY v;

-- Inside of arrays, tuples and maps.
CREATE TABLE inside (id UInt8, r Ring, m Map(String, Point), a Array(SimpleAggregateFunction(max, Nullable(UInt8))), t Nullable(Tuple(LowCardinality(String), UInt8)), l Array(SimpleAggregateFunction(any, LowCardinality(String)))) ENGINE = Memory;
INSERT INTO inside VALUES (1, [(1, 2)], {'a': (1, 2)}, [NULL], ('a', 1), ['a']), (2, [(1, 3)], {'a': (1, 3)}, [0], NULL, ['b']);
SELECT uniq(r), uniq(m), uniq(a), uniqCombined(r, id), uniqHLL12(m) FROM inside;
SELECT byteSize(r), byteSize(a) FROM inside ORDER BY id;
SELECT min(t), groupArray(t) FROM inside;
SELECT arrayUnion(l, l), arrayMax(l) FROM inside ORDER BY id;

-- A dictionary asks the type for the default.
CREATE TABLE days (id UInt64, d Date32) ENGINE = Memory;
CREATE DICTIONARY of_days (id UInt64, d Date32) PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE 'days' DB 'ddl')) LAYOUT(HASHED()) LIFETIME(0);
SELECT dictGet('of_days', 'd', 1) AS d;

-- Rows without a key cancel each other, whichever INSERT has brought them.
CREATE TABLE signs (sign Int8, version UInt8) ENGINE = VersionedCollapsingMergeTree(sign, version) ORDER BY tuple();
INSERT INTO signs VALUES (1, 1), (1, 2), (1, 3), (1, 4), (1, 5), (1, 6), (1, 7);
INSERT INTO signs VALUES (-1, 1);
INSERT INTO signs VALUES (-1, 2);
INSERT INTO signs VALUES (-1, 3);
INSERT INTO signs VALUES (-1, 4);
INSERT INTO signs VALUES (-1, 5);
INSERT INTO signs VALUES (-1, 6);
OPTIMIZE TABLE signs FINAL;
SELECT * FROM signs ORDER BY version, sign;
