-- OPTIMIZE folds rows before it takes the expired ones away: these still replace, cancel and are added to others.

CREATE TABLE replaced (k UInt8, v UInt8, d Date) ENGINE = ReplacingMergeTree ORDER BY k TTL d + INTERVAL 1 DAY SETTINGS max_bytes_to_merge_at_max_space_in_pool = 0;
INSERT INTO replaced VALUES (1, 1, '2100-01-01'), (2, 1, '2001-01-01'), (3, 1, '2001-01-01');
INSERT INTO replaced VALUES (1, 2, '2001-01-01'), (2, 2, '2100-01-01'), (4, 2, '2100-01-01');
OPTIMIZE TABLE replaced FINAL;
SELECT * FROM replaced ORDER BY ALL;

CREATE TABLE marked (k UInt8, ver UInt8, del UInt8, d Date) ENGINE = ReplacingMergeTree(ver, del) ORDER BY k TTL d + INTERVAL 1 DAY SETTINGS max_bytes_to_merge_at_max_space_in_pool = 0;
INSERT INTO marked VALUES (1, 1, 0, '2100-01-01');
INSERT INTO marked VALUES (1, 2, 1, '2001-01-01'), (2, 1, 0, '2100-01-01');
OPTIMIZE TABLE marked FINAL;
SELECT * FROM marked FINAL ORDER BY ALL;

CREATE TABLE cancelled (k UInt8, sign Int8, d Date) ENGINE = CollapsingMergeTree(sign) ORDER BY k TTL d + INTERVAL 1 DAY SETTINGS max_bytes_to_merge_at_max_space_in_pool = 0;
INSERT INTO cancelled VALUES (1, 1, '2001-01-01'), (2, 1, '2100-01-01');
INSERT INTO cancelled VALUES (1, -1, '2100-01-01');
OPTIMIZE TABLE cancelled FINAL;
SELECT * FROM cancelled ORDER BY ALL;

CREATE TABLE summed (k UInt8, v UInt32, d Date) ENGINE = SummingMergeTree ORDER BY k TTL d + INTERVAL 1 DAY SETTINGS max_bytes_to_merge_at_max_space_in_pool = 0;
INSERT INTO summed VALUES (1, 1, '2100-01-01'), (2, 1, '2001-01-01');
INSERT INTO summed VALUES (1, 10, '2001-01-01'), (2, 10, '2100-01-01');
OPTIMIZE TABLE summed FINAL;
SELECT * FROM summed ORDER BY ALL;

-- Of repeated rows the first stays, also where it is older than a column; and it has the default stored.
CREATE TABLE repeated (k UInt8, v UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO repeated VALUES (1, 1), (2, 1);
ALTER TABLE repeated ADD COLUMN n UInt8 DEFAULT 7;
INSERT INTO repeated VALUES (1, 2, 7), (2, 2, 0);
OPTIMIZE TABLE repeated FINAL DEDUPLICATE BY k, n;
ALTER TABLE repeated MODIFY COLUMN n DEFAULT 8;
SELECT * FROM repeated ORDER BY ALL;

-- A default would make the key of rows from before that of others.
CREATE TABLE keyed (k UInt8, v UInt8) ENGINE = ReplacingMergeTree ORDER BY k;
INSERT INTO keyed VALUES (1, 1);
ALTER TABLE keyed ADD COLUMN o Int32, MODIFY ORDER BY (k, o);
INSERT INTO keyed VALUES (1, 5, 11);
OPTIMIZE TABLE keyed FINAL;
-- ours: A default for o
ALTER TABLE keyed MODIFY COLUMN o DEFAULT 11;
SELECT * FROM keyed FINAL ORDER BY ALL;
