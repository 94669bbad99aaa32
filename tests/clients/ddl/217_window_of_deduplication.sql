-- A window of deduplication that is set to 0 forgets its blocks; one that only gets another size does not.
CREATE TABLE t (k UInt8) ENGINE = MergeTree ORDER BY k SETTINGS non_replicated_deduplication_window = 100;
INSERT INTO t VALUES (1);
ALTER TABLE t MODIFY SETTING non_replicated_deduplication_window = 50;
INSERT INTO t VALUES (1);
SELECT count() FROM t;
ALTER TABLE t MODIFY SETTING non_replicated_deduplication_window = 0;
ALTER TABLE t MODIFY SETTING non_replicated_deduplication_window = 100;
INSERT INTO t VALUES (1);
INSERT INTO t VALUES (1);
SELECT count() FROM t;
INSERT INTO t SETTINGS insert_deduplication_token = 'a' VALUES (2);
ALTER TABLE t RESET SETTING non_replicated_deduplication_window;
ALTER TABLE t MODIFY SETTING non_replicated_deduplication_window = 100;
INSERT INTO t VALUES (1);
INSERT INTO t SETTINGS insert_deduplication_token = 'a' VALUES (2);
SELECT k, count() FROM t GROUP BY k ORDER BY k;
