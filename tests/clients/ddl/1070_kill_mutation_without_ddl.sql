-- Who may make no mutation kills none.
CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1), (2);
KILL MUTATION WHERE database = currentDatabase() SETTINGS allow_ddl = 0;
ALTER TABLE t DELETE WHERE k = 1 SETTINGS mutations_sync = 2;
KILL MUTATION WHERE database = currentDatabase() SETTINGS allow_ddl = 0;
SELECT count() FROM system.mutations WHERE database = currentDatabase();
