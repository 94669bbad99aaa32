-- What libraries for ClickHouse send.

-- Alembic alters columns in standard SQL. SET is also the name of a type, which the column must not get.
CREATE TABLE t (id UInt32, v Int8 DEFAULT 3) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, -1);
ALTER TABLE t ALTER COLUMN v SET DEFAULT 5;
ALTER TABLE t ALTER COLUMN v SET NOT NULL;
ALTER TABLE t ALTER COLUMN v Int16;
ALTER TABLE t MODIFY COLUMN v TYPE Int16;
SELECT * FROM t;
ALTER TABLE t ALTER COLUMN v TYPE `Int16`;
ALTER TABLE t ALTER COLUMN v DEFAULT 7;
ALTER TABLE t ALTER COLUMN v COMMENT 'value';
SHOW CREATE t;

-- SQLAlchemy reads codecs back. They get their arguments where they are the same for all values of a column.
CREATE TABLE coded (
    a Map(String, Int8) CODEC(ZSTD),
    b Tuple(UInt32, Int32) CODEC(Delta, ZSTD),
    c Tuple(Int8, Int32) CODEC(Delta, ZSTD),
    d Tuple(Int8, Int32) CODEC(Delta(4), LZ4HC),
    e Tuple(UInt32, Int32) CODEC(T64, ZSTD),
    f Tuple(DateTime64(3), DateTime64(6)) CODEC(T64, ZSTD),
    g Tuple(Float32, Float64) CODEC(FPC, ZSTD),
    h Tuple(Float64, Float64) CODEC(FPC, ZSTD)
) ENGINE = MergeTree ORDER BY ();
SELECT name, compression_codec FROM system.columns WHERE database = currentDatabase() AND table = 'coded' ORDER BY name;

-- Ibis learns the columns of a query from a view of it.
CREATE TEMPORARY TABLE own (a Int8);
CREATE VIEW probe AS WITH df AS (SELECT * FROM own) SELECT *, a + 1 AS b FROM df;
DESCRIBE probe;
DROP TEMPORARY TABLE own;
SELECT * FROM probe;
DROP VIEW probe;

-- SQLGlot leaves this name of standard SQL as it is.
SELECT SESSION_USER;
