-- A default with an alias does not read the column of that name.
CREATE TABLE z (a UInt8, t UInt8, b UInt8 DEFAULT (a + 1 AS t) * t) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO z (a, t) VALUES (1, 7);
ALTER TABLE z ADD COLUMN c UInt8 DEFAULT (a + 1 AS t) + t;
ALTER TABLE z DROP COLUMN a;
ALTER TABLE z DROP COLUMN t;
INSERT INTO z (a) VALUES (2);
SELECT * FROM z ORDER BY a;
CREATE TABLE own (a UInt8, t UInt8, b UInt8 DEFAULT (t + 1 AS t) * 2) ENGINE = MergeTree ORDER BY a;
ALTER TABLE own DROP COLUMN t;
