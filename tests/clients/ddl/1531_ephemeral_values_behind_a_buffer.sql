-- ClickHouse loses the value of an EPHEMERAL column in a Buffer table: what is computed behind it gets the default.
CREATE TABLE t (k UInt8, e UInt8 EPHEMERAL 7, f UInt8 EPHEMERAL 8, d UInt8 DEFAULT f + 2, m UInt8 MATERIALIZED e + d) ENGINE = MergeTree ORDER BY k;
CREATE TABLE alike AS t ENGINE = Buffer(ddl, t, 1, 0, 0, 0, 0, 0, 0);
CREATE TABLE narrow (k UInt8, f UInt8 EPHEMERAL 8) ENGINE = Buffer(ddl, t, 1, 0, 0, 0, 0, 0, 0);
INSERT INTO alike VALUES (1, 1);
INSERT INTO alike (k, f) VALUES (2, 1);
INSERT INTO narrow VALUES (3);
INSERT INTO t (k, e, f) VALUES (4, 1, 1);
SELECT k, d, m FROM t ORDER BY k;
-- ours: the EPHEMERAL column e, which is read behind a Buffer table
INSERT INTO alike (k, e) VALUES (5, 1);
-- ours: the EPHEMERAL column f, which is read behind a Buffer table
INSERT INTO narrow (k, f) SELECT 6, 1;
