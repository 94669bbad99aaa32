-- Tables of the engines Join and Set under OPTIMIZE, DELETE, RENAME and TRUNCATE.
CREATE TABLE j (k UInt32, v String) ENGINE = Join(ANY, LEFT, k);
INSERT INTO j VALUES (1, 'a'), (2, 'b'), (1, 'c');
INSERT INTO j VALUES (1, 'd'), (3, 'e');
OPTIMIZE TABLE j;
OPTIMIZE TABLE j FINAL;
OPTIMIZE TABLE j DEDUPLICATE;
OPTIMIZE TABLE j PARTITION tuple();
SELECT * FROM j ORDER BY ALL;
-- Rows that lost against the deleted one do not come back.
ALTER TABLE j DELETE WHERE v = 'a';
SELECT * FROM j ORDER BY ALL;
RENAME TABLE j TO renamed;
SELECT joinGet('renamed', 'v', toUInt32(3));
TRUNCATE renamed;
INSERT INTO renamed VALUES (3, 'n');
SELECT joinGet('renamed', 'v', toUInt32(3));

CREATE TABLE s (k UInt32) ENGINE = Set;
INSERT INTO s VALUES (1);
OPTIMIZE TABLE s;
SELECT 1 IN s, 2 IN s;
TRUNCATE s;
SELECT 1 IN s;
