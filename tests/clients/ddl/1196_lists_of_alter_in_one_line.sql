-- In one line the lists of ALTER's commands begin with a second blank; not so over several lines, nor in `system.mutations`.
SELECT formatQuerySingleLine(s) AS one, formatQuery(s) AS several FROM (SELECT arrayJoin([
    'ALTER TABLE t UPDATE a = 1, b = 2 WHERE c',
    'ALTER TABLE t RESET SETTING a, b',
    'ALTER TABLE t MODIFY COLUMN c RESET SETTING a',
    'ALTER TABLE t MODIFY COLUMN c ADD ENUM VALUES (\'a\' = 1, \'b\' = 2)',
    'ALTER TABLE t ADD STATISTICS a, b TYPE tdigest, uniq',
    'ALTER TABLE t MATERIALIZE STATISTICS IF EXISTS a',
    'ALTER TABLE t MATERIALIZE STATISTICS ALL',
    'UPDATE t SET a = 1 WHERE c']) AS s);
CREATE TABLE t (a UInt8) ENGINE = MergeTree ORDER BY ();
INSERT INTO t VALUES (1);
ALTER TABLE t UPDATE a = 2 WHERE 1 SETTINGS mutations_sync = 1;
SELECT command FROM system.mutations WHERE database = currentDatabase();
