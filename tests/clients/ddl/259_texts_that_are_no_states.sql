-- A text that came behind the check and is no state is no damage: its column gets its former type back.
CREATE TABLE t (k UInt8, s String) ENGINE = MergeTree PARTITION BY k ORDER BY k;
INSERT INTO t VALUES (1, 'j');
ALTER TABLE t DETACH PARTITION 1;
ALTER TABLE t MODIFY COLUMN s AggregateFunction(avg, UInt64);
ALTER TABLE t ATTACH PARTITION 1;
ALTER TABLE t MODIFY COLUMN s String;
SELECT * FROM t;
