-- OPTIMIZE … DEDUPLICATE compares what rows are read as, also where they are older than a column or its type; CLEANUP.

CREATE TABLE wider (k UInt32, v UInt32) ENGINE = MergeTree ORDER BY k;
INSERT INTO wider VALUES (1, 1), (1, 2), (1, 3);
ALTER TABLE wider MODIFY COLUMN v UInt64;
INSERT INTO wider VALUES (1, 3), (1, 0);
OPTIMIZE TABLE wider FINAL DEDUPLICATE;
SELECT * FROM wider ORDER BY ALL;
ALTER TABLE wider MODIFY COLUMN v String;
INSERT INTO wider VALUES (1, '2'), (1, '');
OPTIMIZE TABLE wider FINAL DEDUPLICATE BY k, v;
SELECT * FROM wider ORDER BY ALL;
OPTIMIZE TABLE wider FINAL DEDUPLICATE BY k;
SELECT count() FROM wider;

CREATE TABLE several (k UInt32, e Enum8('a' = 1, 'b' = 2), s String, f Float32) ENGINE = MergeTree PARTITION BY k % 2 ORDER BY k;
INSERT INTO several VALUES (1, 'a', 'x', 0), (1, 'b', 'x', 0), (1, 'b', 'y', 0), (1, 'b', 'y', 1.5), (1, 'b', 'y', 1.5), (2, 'a', 'x', 0);
ALTER TABLE several MODIFY COLUMN e Enum8('a' = 1, 'b' = 2, 'c' = 3), MODIFY COLUMN s LowCardinality(String), MODIFY COLUMN f Float64;
OPTIMIZE TABLE several FINAL DEDUPLICATE;
SELECT * FROM several ORDER BY ALL;

CREATE TABLE added (k UInt32, v UInt32) ENGINE = MergeTree ORDER BY k;
INSERT INTO added VALUES (1, 1), (1, 2), (1, 2);
ALTER TABLE added ADD COLUMN w UInt32 DEFAULT v, ADD COLUMN z UInt8;
INSERT INTO added VALUES (1, 2, 2, 0), (1, 2, 2, 1);
OPTIMIZE TABLE added FINAL DEDUPLICATE BY k, w, z;
SELECT * FROM added ORDER BY ALL;

CREATE TABLE marked (k UInt8, version UInt8, gone UInt8) ENGINE = ReplacingMergeTree(version, gone) ORDER BY k SETTINGS allow_experimental_replacing_merge_with_cleanup = 1;
INSERT INTO marked VALUES (1, 1, 0), (2, 1, 0), (3, 1, 1);
INSERT INTO marked VALUES (1, 2, 1), (3, 2, 0), (4, 1, 1);
OPTIMIZE TABLE marked FINAL CLEANUP;
SELECT * FROM marked ORDER BY k;

-- Twelve months back are 366 days at most: the row has two more to live.
CREATE TABLE back (d DateTime) ENGINE = MergeTree ORDER BY d TTL d + INTERVAL -12 MONTH;
INSERT INTO back VALUES (now() + INTERVAL 368 DAY);
OPTIMIZE TABLE back FINAL;
SELECT sleep(1.5);
SELECT count() FROM back;
