-- A column whose default is NULL for rows from before it cannot be read. To make it Nullable is the way out.
CREATE TABLE t (k UInt32, a Map(String, String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, {}), (2, {'status': '200'});
ALTER TABLE t ADD COLUMN status UInt16 DEFAULT toUInt16OrNull(a['status']), ADD COLUMN v UInt32 MATERIALIZED nullIf(k, 1), ADD COLUMN s String DEFAULT nullIf(a['status'], '');
INSERT INTO t (k, a, status, s) VALUES (3, {}, 404, 'x');
ALTER TABLE t MODIFY COLUMN status Nullable(UInt16), MODIFY COLUMN v Nullable(UInt64), MODIFY COLUMN s LowCardinality(Nullable(String));
INSERT INTO t (k) VALUES (4);
SELECT k, status, v, s FROM t ORDER BY k;
OPTIMIZE TABLE t FINAL;
SELECT k, status, v, s FROM t ORDER BY k;
