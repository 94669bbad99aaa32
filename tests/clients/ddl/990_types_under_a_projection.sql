-- The keys and the states of a projection's groups keep their types; the columns that they are made of need not.
CREATE TABLE t (k UInt8, s String, d DateTime('UTC'), v UInt8, w UInt8, c UInt8,
    PROJECTION p (SELECT s, d, sum(v), sum(w * 1.5), uniq(toString(w)), COUNT(c) GROUP BY s, d)) ENGINE = MergeTree ORDER BY k;
ALTER TABLE t MODIFY COLUMN s LowCardinality(String);
ALTER TABLE t MODIFY COLUMN d UInt32;
ALTER TABLE t MODIFY COLUMN v UInt16;
ALTER TABLE t MODIFY COLUMN d DateTime('Asia/Tokyo'), MODIFY COLUMN w UInt16, MODIFY COLUMN c Nullable(UInt8);
ALTER TABLE t DROP PROJECTION p, MODIFY COLUMN v UInt16, ADD PROJECTION p (SELECT s, sum(v) GROUP BY s);
SELECT name, type FROM system.columns WHERE database = currentDatabase() AND table = 't' ORDER BY position;
