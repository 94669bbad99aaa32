-- An alias that is called as a unit would be that unit in the stored text.
-- ours: dateDiff by an alias that is called as a unit
CREATE VIEW v AS SELECT 'hour' AS d, dateDiff(`d`, toDateTime(0), toDateTime(86400)) AS r;
-- ours: dateDiff by an alias that is called as a unit
CREATE VIEW inside AS SELECT * FROM (SELECT 'hour' AS d, DATE_DIFF("d", toDateTime(0), toDateTime(86400)) AS r);
SELECT 'hour' AS d, dateDiff(`d`, toDateTime(0), toDateTime(86400)) AS r;
CREATE VIEW bare AS SELECT 'hour' AS d, dateDiff(d, toDateTime(0), toDateTime(86400)) AS r;
SELECT * FROM bare;
CREATE VIEW other AS SELECT 'hour' AS unit, dateDiff(`unit`, toDateTime(0), toDateTime(86400)) AS r;
SELECT * FROM other;
CREATE VIEW enclosed AS SELECT 'hour' AS d, dateDiff((d), toDateTime(0), toDateTime(86400)) AS r;
SELECT * FROM enclosed;
