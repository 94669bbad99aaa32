-- Changes of type where rows have no value, and statements on dictionaries and on tables of the rarer engines.
SET mutations_sync = 2;

-- Rows from before a column have nothing to convert.
CREATE TABLE young (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO young VALUES (1);
ALTER TABLE young ADD COLUMN a String, ADD COLUMN b String, ADD COLUMN c String DEFAULT 'x', ADD COLUMN d String, ADD COLUMN e UInt8, ADD COLUMN f String DEFAULT '7';
ALTER TABLE young MODIFY COLUMN a UInt8;
ALTER TABLE young MODIFY COLUMN b UInt8 DEFAULT 5, MODIFY COLUMN c UInt8 DEFAULT 6;
ALTER TABLE young MODIFY COLUMN d Date, MODIFY COLUMN e Enum8('a' = 1), MODIFY COLUMN f UInt8;
SELECT * FROM young;
ALTER TABLE young ADD COLUMN g Array(UInt8), ADD COLUMN h String DEFAULT 'x';
ALTER TABLE young MODIFY COLUMN g UInt8;
ALTER TABLE young MODIFY COLUMN h UInt8;
ALTER TABLE young RENAME COLUMN a TO z, MODIFY COLUMN z String;
CREATE TABLE halves (k UInt8) ENGINE = MergeTree ORDER BY k PARTITION BY k;
INSERT INTO halves VALUES (1);
ALTER TABLE halves ADD COLUMN s String, ADD COLUMN n Nullable(String);
INSERT INTO halves VALUES (2, '5', NULL), (3, '6', '7');
ALTER TABLE halves MODIFY COLUMN s UInt8, MODIFY COLUMN n UInt8 DEFAULT 9;
SELECT * FROM halves ORDER BY k;
CREATE TABLE held (k UInt8) ENGINE = Memory;
INSERT INTO held VALUES (1);
ALTER TABLE held ADD COLUMN s String;
ALTER TABLE held MODIFY COLUMN s UInt8 DEFAULT 5;
SELECT * FROM held;
CREATE TEMPORARY TABLE own (k UInt8, s String) ENGINE = Memory;
INSERT INTO own VALUES (1, '2');
ALTER TABLE own MODIFY COLUMN s UInt8;
SELECT * FROM own;

CREATE TABLE joined (k UInt8, a Array(String), m Map(String, UInt8), s String) ENGINE = Join(ANY, LEFT, k);
INSERT INTO joined VALUES (1, ['a'], {'a': 1}, 's');
SELECT toUInt8(number) AS n, joinGetOrNull(joined, 'a', n) AS a, joinGetOrNull(joined, 'm', n) AS m, joinGetOrNull(joined, 's', n) AS s FROM numbers(2);
CHECK TABLE joined;
CREATE TABLE members (k UInt8) ENGINE = Set;
CHECK TABLE members;
CREATE TABLE filed (k UInt8) ENGINE = File(CSV);
CHECK TABLE filed;
CREATE TABLE merged (k UInt8) ENGINE = Merge(currentDatabase(), '^halves$');
TRUNCATE TABLE merged;
CREATE TABLE drawn AS merged ENGINE = GenerateRandom(1);
SELECT count() FROM (SELECT k FROM drawn LIMIT 3);
CREATE VIEW asked AS SELECT k FROM halves WHERE k = {p:UInt8};
ALTER TABLE asked MODIFY COMMENT 'by a key';
SHOW CREATE VIEW asked;
SELECT * FROM asked(p = 2);

CREATE TABLE words (k UInt64, s String) ENGINE = Memory;
CREATE DICTIONARY dict (s String DEFAULT 'x', k UInt32) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'words')) LAYOUT(FLAT()) LIFETIME(0) COMMENT 'old';
ALTER TABLE dict MODIFY COMMENT 'new';
SHOW CREATE DICTIONARY dict;
CREATE TABLE copy AS dict;
CREATE TABLE copy AS dict ENGINE = MergeTree ORDER BY k;
SHOW CREATE TABLE copy;
ALTER TABLE dict MODIFY COMMENT '';
SHOW CREATE DICTIONARY dict;
TRUNCATE TABLE dict;

-- A map counts among the arrays that sizes are numbered by.
CREATE TABLE maps (a Array(Map(String, Nullable(UInt8))), b Map(String, Map(String, Array(UInt8))), c Array(Array(Map(UInt8, UInt8)))) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO maps VALUES ([{'a': 1}, {}], {'a': {'b': [1, 2, 3], 'c': []}}, [[{1: 1, 2: 2}]]);
DESCRIBE maps SETTINGS describe_include_subcolumns = 1, describe_compact_output = 1;
SELECT a.size0, a.size1, b.size0, b.values.size1, b.values.values.size2, c.size1, c.size2 FROM maps;
