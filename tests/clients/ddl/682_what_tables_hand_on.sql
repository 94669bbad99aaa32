-- A Buffer table gives its table the ordinary columns alone, whatever the INSERT's settings.
CREATE TABLE t (k UInt8, e UInt8 EPHEMERAL 3, d UInt8 DEFAULT e + 1, m UInt8 MATERIALIZED k + 10) ENGINE = MergeTree ORDER BY k;
CREATE TABLE alike AS t ENGINE = Buffer(ddl, t, 1, 0, 0, 0, 0, 0, 0);
CREATE TABLE plain (k UInt8, e UInt8, m UInt8) ENGINE = Buffer(ddl, t, 1, 0, 0, 0, 0, 0, 0);
CREATE TABLE kinds (k UInt8, e UInt8 DEFAULT 3, m UInt8 DEFAULT k + 10) ENGINE = Buffer(ddl, t, 1, 0, 0, 0, 0, 0, 0);
CREATE TABLE computes (k UInt8, d UInt8 MATERIALIZED 20) ENGINE = Buffer(ddl, t, 1, 0, 0, 0, 0, 0, 0);
INSERT INTO alike (k, e) VALUES (1, 7);
INSERT INTO alike (k, e, m) SETTINGS insert_allow_materialized_columns = 1 VALUES (2, 7, 7);
INSERT INTO plain VALUES (3, 7, 7);
INSERT INTO plain SETTINGS insert_allow_materialized_columns = 1 VALUES (4, 7, 7);
INSERT INTO kinds VALUES (5, 7, 7);
INSERT INTO computes VALUES (6);
INSERT INTO computes (k, d) SETTINGS insert_allow_materialized_columns = 1 VALUES (7, 7);
SELECT k, d, m FROM t ORDER BY k;

-- A table AS remote() keeps what it computes, unless a setting says otherwise.
CREATE TABLE u (k UInt8, x UInt8 DEFAULT 30, m UInt8 MATERIALIZED 40) ENGINE = MergeTree ORDER BY k;
CREATE TABLE r (k UInt8, x UInt8 MATERIALIZED 20, m UInt8 MATERIALIZED 50) AS remote('127.0.0.1', ddl.u);
INSERT INTO r VALUES (1);
INSERT INTO r (k) SETTINGS insert_allow_materialized_columns = 1 VALUES (2);
INSERT INTO r (k, x, m) SETTINGS insert_allow_materialized_columns = 1 VALUES (3, 7, 8);
SELECT k, x, m FROM u ORDER BY k;

-- A view's column that its Buffer table has not gets no further.
CREATE TABLE source (k UInt8) ENGINE = Null;
CREATE TABLE narrow (k UInt8) ENGINE = Buffer(ddl, u, 1, 0, 0, 0, 0, 0, 0);
SET allow_materialized_view_with_bad_select = 1;
CREATE MATERIALIZED VIEW wide TO narrow AS SELECT k, k AS x FROM source;
INSERT INTO source VALUES (4);
SELECT k, x FROM u WHERE k = 4;
