-- A partition's ID is sought without asking the store, which has no temporary table.
CREATE TEMPORARY TABLE t (a UInt8) ENGINE = MergeTree PARTITION BY a ORDER BY a;
INSERT INTO t VALUES (1);
CHECK TABLE t PARTITION ID '2' SETTINGS check_query_single_value_result = 1;
