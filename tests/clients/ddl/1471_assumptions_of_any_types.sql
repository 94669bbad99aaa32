-- An ASSUME needs its columns, and no types that fit: what SHOW CREATE prints after an ALTER makes the table again.
CREATE TABLE t (k UInt8, a UInt8, CONSTRAINT c ASSUME a + 1 > 0) ENGINE = MergeTree ORDER BY k;
ALTER TABLE t DROP COLUMN a, ADD COLUMN a String;
SHOW CREATE TABLE t;
CREATE TABLE again (k UInt8, a String, CONSTRAINT c ASSUME (a + 1) > 0) ENGINE = MergeTree ORDER BY k;
INSERT INTO again VALUES (1, 'x');
SELECT * FROM again WHERE a = 'x';
ALTER TABLE again ADD CONSTRAINT d ASSUME k > 'x';
ALTER TABLE again MODIFY CONSTRAINT d ASSUME length(k) > 0;
ALTER TABLE again ADD CONSTRAINT e ASSUME arrayExists(x -> x + a > 0, [1]);
ALTER TABLE again ADD CONSTRAINT f ASSUME noSuchFunction(k);
SHOW CREATE TABLE again;
ALTER TABLE again DROP COLUMN a;

CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME length(k) > nowhere) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME noSuchFunction(nowhere)) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME k.x > 0) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME sum(k) > 0) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME arrayJoin([k]) > 0) ENGINE = Memory;
-- ours: subqueries
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME k = (SELECT 1)) ENGINE = Memory;
