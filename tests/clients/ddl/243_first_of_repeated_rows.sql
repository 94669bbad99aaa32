-- Of repeated rows the one that came first stays, also where its part was written anew after the others.
SET mutations_sync = 2;
CREATE TABLE t (k UInt8, v String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'first'), (9, 'goes');
ALTER TABLE t DELETE WHERE 0;
INSERT INTO t VALUES (1, 'second'), (2, 'alone');
ALTER TABLE t DELETE WHERE k = 9;
OPTIMIZE TABLE t FINAL DEDUPLICATE BY k;
SELECT * FROM t ORDER BY k;

CREATE TABLE p (k UInt8, v String) ENGINE = MergeTree PARTITION BY k % 2 ORDER BY k;
INSERT INTO p VALUES (1, 'first'), (2, 'first'), (9, 'goes');
ALTER TABLE p DELETE WHERE 0;
INSERT INTO p VALUES (1, 'second'), (2, 'second');
ALTER TABLE p DELETE WHERE k = 9;
OPTIMIZE TABLE p PARTITION 1 FINAL DEDUPLICATE BY k;
SELECT * FROM p ORDER BY k, v;
