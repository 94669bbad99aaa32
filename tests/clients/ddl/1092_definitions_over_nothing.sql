-- An index reads no EPHEMERAL column, and a number is no key of a projection.
CREATE TABLE e (k UInt8, x UInt8 EPHEMERAL, INDEX i x TYPE minmax) ORDER BY k;
CREATE TABLE e (k UInt8, x UInt8 EPHEMERAL, a ALIAS k + 1, INDEX j a TYPE minmax) ORDER BY k;
ALTER TABLE e ADD INDEX i x + k TYPE minmax;
ALTER TABLE e ADD PROJECTION p (SELECT k ORDER BY 1);

-- A Buffer table that has no column of its table gives it no rows of defaults.
CREATE TABLE b (z UInt8) ENGINE = Buffer(currentDatabase(), e, 1, 1, 1, 1, 1, 1, 1);
-- ours: no column in common
INSERT INTO b VALUES (1);
OPTIMIZE TABLE b;
SELECT count() FROM e;
