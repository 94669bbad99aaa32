-- Several tables as one: which columns `*` has, which databases are meant, and how many rows they hold.
CREATE TABLE m1 (a UInt8, b UInt8 MATERIALIZED a + 1, c UInt8 ALIAS a + 1, d UInt8 ALIAS 1, e UInt8 MATERIALIZED 5) ENGINE = MergeTree ORDER BY a;
CREATE TABLE m2 (a UInt8, b UInt8 MATERIALIZED a + 2, c UInt8 ALIAS a + 1, d UInt8, e UInt8 ALIAS 5) ENGINE = MergeTree ORDER BY a;
INSERT INTO m1 (a) VALUES (1), (2);
INSERT INTO m2 (a) VALUES (3);
SELECT * FROM merge('^m[12]$') ORDER BY a;
SELECT a FROM merge('', '^m[12]$') ORDER BY a;
CREATE DATABASE ddl_edges;
CREATE TABLE ddl_edges.m1 (a UInt8) ENGINE = Memory;
INSERT INTO ddl_edges.m1 VALUES (9);
SELECT _database, _table, a FROM merge(REGEXP('^ddl'), '^m[12]$') ORDER BY a;
SELECT * FROM merge(REGEXP('^none'), '^m');
CREATE TABLE g1 (a UInt8) ENGINE = Merge(concat(currentDatabase(), '_edges'), '^m[12]$');
CREATE TABLE g2 (a UInt8) ENGINE = Merge(REGEXP('^ddl'), '^m[12]$');
CREATE TABLE g3 (a UInt8) ENGINE = Merge(currentDatabase(), '^none');
SELECT _database, a FROM g2 ORDER BY a;
SELECT name, engine_full, total_rows FROM system.tables WHERE database = 'ddl' AND engine = 'Merge' ORDER BY name;
CREATE TABLE ddl_edges.g4 AS merge(currentDatabase(), '^g1$');
SHOW CREATE TABLE ddl_edges.g4;
CREATE TABLE ddl_edges.g5 AS merge('^m1$');
SELECT a FROM ddl_edges.g5 ORDER BY a;
DROP DATABASE ddl_edges;

-- Changes of columns are mutations.
CREATE TABLE mu (a UInt8, b UInt8, c UInt8) ENGINE = MergeTree ORDER BY a;
ALTER TABLE mu ADD COLUMN d UInt8, DROP COLUMN c, MODIFY COLUMN b UInt32 DEFAULT 3, MODIFY COLUMN a COMMENT 'x';
ALTER TABLE mu DROP COLUMN IF EXISTS d;
ALTER TABLE mu RENAME COLUMN b TO bb;
SELECT mutation_id, command, is_done FROM system.mutations WHERE database = 'ddl' AND table = 'mu' ORDER BY mutation_id, command;

-- SETTINGS of a column.
CREATE TABLE cs (a UInt8 SETTINGS (index_granularity = 1)) ENGINE = MergeTree ORDER BY tuple();
CREATE TABLE cs (a UInt8 COMMENT 'x' CODEC(LZ4) SETTINGS (min_compress_block_size = 100, max_compress_block_size = 200), b UInt8) ENGINE = MergeTree ORDER BY tuple();
ALTER TABLE cs MODIFY COLUMN a UInt16;
ALTER TABLE cs MODIFY COLUMN a MODIFY SETTING min_compress_block_size = 5;
ALTER TABLE cs MODIFY COLUMN b UInt8 SETTINGS (max_compress_block_size = 7);
SHOW CREATE TABLE cs;
ALTER TABLE cs MODIFY COLUMN a RESET SETTING max_compress_block_size;
ALTER TABLE cs MODIFY COLUMN b REMOVE SETTINGS;
ALTER TABLE cs MODIFY COLUMN z MODIFY SETTING min_compress_block_size = 5;
SHOW CREATE TABLE cs;

-- A projection keeps what a function was.
CREATE FUNCTION edge_plus AS x -> x + 1;
CREATE TABLE pr (a UInt8, PROJECTION p (SELECT edge_plus(a) ORDER BY a)) ENGINE = MergeTree ORDER BY a;
DROP FUNCTION edge_plus;
ALTER TABLE pr ADD PROJECTION q (SELECT SUM(a));
SHOW CREATE TABLE pr;

-- The only row of a key goes through its columns' functions.
CREATE TABLE ag (k UInt8, g SimpleAggregateFunction(groupArrayArray(2), Array(UInt8)), u SimpleAggregateFunction(groupUniqArrayArray, Array(UInt8)), m SimpleAggregateFunction(sumMap, Map(UInt8, UInt64))) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO ag VALUES (1, [1, 2, 3], [1, 1], {2:1, 1:1, 2:3});
SELECT * FROM ag;

-- Values in the types that are declared for them.
SELECT * FROM values('t Tuple(a UInt8, b UInt8)', CAST((1, 2), 'Tuple(b UInt8, a UInt8)'));
CREATE VIEW times (d Date, t DateTime, e Date, n Nullable(Date)) AS SELECT toDate32('1900-01-01') AS d, toDateTime64('2200-01-01', 0) AS t, toDate32('2200-01-01') AS e, e AS n;
SELECT * FROM times;
CREATE TABLE bu (a UInt8, c UInt8 ALIAS a + 2, z UInt8 ALIAS a + 4) ENGINE = Buffer(currentDatabase(), m1, 1, 100, 100, 100, 100, 100000, 100000);
SELECT a, c, z FROM bu ORDER BY a;
CREATE DICTIONARY di (a UInt8, b UInt8) PRIMARY KEY a SOURCE(CLICKHOUSE(TABLE 'm1')) LAYOUT(HASHED()) LIFETIME(0);
SELECT *, dictGet(di, 'b', a) AS found FROM di ORDER BY a;
SELECT key.types FROM system.dictionaries WHERE database = 'ddl' AND name = 'di';

-- NULL in tables of engines Set and Join.
CREATE TABLE st (a Nullable(UInt8), b UInt8) ENGINE = Set;
INSERT INTO st VALUES (NULL, 1), (1, 1);
SELECT a, b, (a, b) IN st, (a, b) NOT IN st FROM values('a Nullable(UInt8), b UInt8', (NULL, 1), (NULL, 2), (0, 1), (1, 1)) ORDER BY a, b;
CREATE TABLE jo (k UInt8, v UInt8, w Array(UInt8)) ENGINE = Join(ANY, LEFT, k) SETTINGS join_use_nulls = 1;
INSERT INTO jo VALUES (1, 7, [1]);
SELECT a, joinGet(jo, 'v', a) AS v, joinGet(jo, 'w', a) AS w FROM m1 ORDER BY a;
SELECT a, v FROM m1 ANY LEFT JOIN jo ON a = k ORDER BY a;
SELECT a, v FROM m1 ANY LEFT JOIN jo ON a = k ORDER BY a SETTINGS join_use_nulls = 1;
