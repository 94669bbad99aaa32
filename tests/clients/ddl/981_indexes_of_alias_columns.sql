-- An index over an ALIAS column is one over what that stands for.
CREATE TABLE t (a UInt8, s String, x UInt16 ALIAS a + 1, y UInt32 ALIAS x * 2, l String ALIAS lower(s),
    INDEX i x TYPE minmax, INDEX j (y, a) TYPE minmax, INDEX k l TYPE bloom_filter) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1, 'A');
SELECT a FROM t WHERE a = 1 SETTINGS max_bytes_to_read = 100000000;
SELECT a FROM t WHERE x = 2 SETTINGS max_rows_to_read = 1;
SELECT a FROM t WHERE x = 2 SETTINGS force_data_skipping_indices = 'i';
SELECT a FROM t WHERE a + 1 = 2 SETTINGS force_data_skipping_indices = 'i';
SELECT a FROM t WHERE y = 4 SETTINGS force_data_skipping_indices = 'j';
SELECT a FROM t WHERE l = 'a' SETTINGS force_data_skipping_indices = 'k';
SELECT a FROM t WHERE a = 1 SETTINGS force_data_skipping_indices = 'k';
SELECT a FROM t WHERE a = 1 SETTINGS max_partitions_to_read = 1;
SELECT name, expr FROM system.data_skipping_indices WHERE database = currentDatabase() ORDER BY name;
SHOW CREATE t;
