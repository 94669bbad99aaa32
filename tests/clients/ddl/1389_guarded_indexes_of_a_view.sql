-- The setting of a view's own table holds for a mutation that names the view.
SET mutations_sync = 2;
CREATE TABLE s (k UInt8, a UInt8) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW v (k UInt8, a UInt8, INDEX i a TYPE minmax) ENGINE = MergeTree ORDER BY k SETTINGS alter_column_secondary_index_mode = 'throw' AS SELECT k, a FROM s;
INSERT INTO s VALUES (1, 2), (3, 4);
ALTER TABLE v DELETE WHERE k = 1;
ALTER TABLE v UPDATE a = 0 WHERE k = 3;
SELECT * FROM v ORDER BY k;
