-- A File table keeps settings of queries; another gives them to its statement.
CREATE TABLE f (a UInt8) ENGINE = File(CSV) SETTINGS format_csv_delimiter = ';', max_threads = 2;
SHOW CREATE f;
CREATE TABLE m (a UInt8) ENGINE = Memory SETTINGS max_threads = 2;
ALTER TABLE m MODIFY SETTING compress = true;
SHOW CREATE m;
ALTER TABLE m MODIFY SETTING compress = 0;
SHOW CREATE m;
ALTER TABLE m MODIFY SETTING nope = 0;
ALTER TABLE m RESET SETTING compress;
-- The time of a TTL is never NULL.
CREATE TABLE t1 (a UInt8, t Nullable(DateTime)) ENGINE = MergeTree ORDER BY a TTL t + INTERVAL 1 DAY;
CREATE TABLE t1 (a UInt8, t Nullable(Date), b UInt8 TTL t) ENGINE = MergeTree ORDER BY a;
CREATE TABLE t1 (a UInt8, t DateTime, u DateTime, b UInt8 TTL u, n Nullable(DateTime)) ENGINE = MergeTree ORDER BY a TTL t + INTERVAL 1 DAY;
ALTER TABLE t1 MODIFY COLUMN t Nullable(DateTime);
ALTER TABLE t1 MODIFY COLUMN u Nullable(DateTime);
ALTER TABLE t1 MODIFY TTL n;
ALTER TABLE t1 MODIFY TTL assumeNotNull(n);
ALTER TABLE t1 MODIFY COLUMN t Nullable(DateTime);
SHOW CREATE t1;
-- Commands on the files of indexes and projections are mutations.
CREATE TABLE i (a UInt8, b UInt8, INDEX i b TYPE minmax, PROJECTION p (SELECT * ORDER BY b)) ENGINE = MergeTree ORDER BY a;
INSERT INTO i VALUES (1, 2);
SET mutations_sync = 2;
ALTER TABLE i ADD INDEX j b TYPE set(1);
ALTER TABLE i MATERIALIZE INDEX j;
ALTER TABLE i CLEAR INDEX IF EXISTS j IN PARTITION tuple();
ALTER TABLE i DROP INDEX IF EXISTS nope;
ALTER TABLE i DROP INDEX j;
ALTER TABLE i MATERIALIZE PROJECTION p, MATERIALIZE INDEX i;
ALTER TABLE i CLEAR PROJECTION p;
ALTER TABLE i DROP PROJECTION p, DROP INDEX i, DROP COLUMN b;
SELECT mutation_id, command FROM system.mutations WHERE database = 'ddl' AND table = 'i' ORDER BY mutation_id, command;
SELECT name FROM system.parts WHERE database = 'ddl' AND table = 'i' AND active;
