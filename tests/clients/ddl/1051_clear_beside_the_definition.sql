-- A CLEAR that is done by rows is no part of one change of the definition, as it is in ClickHouse.
SET mutations_sync = 2;
CREATE TABLE t (k Int32, a Int32, m Int32 MATERIALIZED a + 1) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 10);
-- code: 48
ALTER TABLE t CLEAR COLUMN a, DROP COLUMN nope;
ALTER TABLE t CLEAR COLUMN a, CLEAR COLUMN nope;
SELECT k, a, m FROM t;
-- ours: say it alone
ALTER TABLE t CLEAR COLUMN a, MODIFY COLUMN m REMOVE MATERIALIZED;
SELECT k, m FROM t;
CREATE TABLE v (k Int32, a Int32) ENGINE = MergeTree PARTITION BY k ORDER BY k;
INSERT INTO v VALUES (1, 10);
-- ours: say it alone
ALTER TABLE v RENAME COLUMN a TO x, CLEAR COLUMN IF EXISTS x IN PARTITION 1;
-- The TTL would go by the values from before the CLEAR.
CREATE TABLE w (k Int32, a Int32 DEFAULT 30000, m Int32 MATERIALIZED a + 1) ENGINE = MergeTree ORDER BY k;
INSERT INTO w VALUES (1, 10);
-- ours: say it alone
ALTER TABLE w (MODIFY TTL toDate(m)), (CLEAR COLUMN a);
SELECT k FROM w;
