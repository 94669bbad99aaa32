-- Indexes, constraints and projections of a view without a table of its own are only shown.
CREATE TABLE source (a UInt8) ENGINE = MergeTree ORDER BY a;
CREATE TABLE target (a UInt8) ENGINE = MergeTree ORDER BY a;
CREATE VIEW v (a UInt8, CONSTRAINT c CHECK a > 5, INDEX i a TYPE minmax, PROJECTION p (SELECT a ORDER BY a)) AS SELECT a FROM source;
CREATE MATERIALIZED VIEW m TO target (a UInt8, INDEX i a TYPE set(3) GRANULARITY 2, CONSTRAINT c CHECK a > 5) AS SELECT a FROM source;
SHOW CREATE v;
SHOW CREATE m;
SELECT create_table_query FROM system.tables WHERE database = currentDatabase() AND name IN ('m', 'v') ORDER BY name;
INSERT INTO source VALUES (1);
INSERT INTO m VALUES (2);
SELECT * FROM v;
SELECT * FROM target ORDER BY a;
SELECT count() FROM system.data_skipping_indices WHERE database = currentDatabase();
CREATE TABLE copy AS m ENGINE = MergeTree ORDER BY a;
SHOW CREATE copy;
ALTER TABLE m MODIFY QUERY SELECT a FROM source WHERE a > 0;
SHOW CREATE m;
ALTER TABLE v MODIFY COMMENT 'x';
SHOW CREATE v;

-- So are the columns of a view with parameters.
CREATE VIEW p (a UInt16 COMMENT 'x', b Nested(x int), c DEFAULT 1) AS SELECT {x:UInt8} AS a;
ALTER TABLE p MODIFY COMMENT 'y';
SHOW CREATE p;
SELECT * FROM p(x = 1);
DESCRIBE p;
SELECT count() FROM system.columns WHERE database = currentDatabase() AND table = 'p';
CREATE VIEW wrong (a Nosuch) AS SELECT {x:UInt8} AS a;
CREATE VIEW wrong (a UInt16, a UInt8) AS SELECT {x:UInt8} AS a;
