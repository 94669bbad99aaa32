-- The same texts are other rows where they are converted in another way.
CREATE TABLE w (t DateTime('UTC')) ORDER BY t SETTINGS non_replicated_deduplication_window = 10;
INSERT INTO w SELECT '01/02/2020 10:00:00' ORDER BY ALL;
INSERT INTO w SELECT '01/02/2020 10:00:00' ORDER BY ALL SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
INSERT INTO w SELECT '01/02/2020 10:00:00' ORDER BY ALL SETTINGS cast_string_to_date_time_mode = 'best_effort_us';
INSERT INTO w SELECT '01/02/2020 10:00:00' ORDER BY ALL SETTINGS log_comment = 'again';
SELECT t FROM w ORDER BY t;

-- An alias in the time of a TTL hides no column from its condition.
CREATE TABLE t (d Date, x UInt8) ORDER BY d TTL d + toIntervalDay(1 AS x) WHERE x = 1;
INSERT INTO t VALUES ('2020-01-01', 0), ('2020-01-02', 1);
OPTIMIZE TABLE t FINAL;
SELECT * FROM t;

CREATE TABLE m (a Int32, m Int32 MATERIALIZED (a + 1 AS a) + (a AS c)) ORDER BY tuple();
INSERT INTO m VALUES (1);
SELECT m FROM m;
ALTER TABLE m MATERIALIZE COLUMN m SETTINGS mutations_sync = 2;
SELECT m FROM m;

EXPLAIN SYNTAX SELECT encrypt('aes-128-ecb', 'a', '1234567890123456'), HMAC('sha256', 'a', 'key');
SELECT formatQuery('SELECT `interval`, `interval` * x, `interval` = s, toIntervalDay(1) FROM t GROUP BY `interval`');
-- ours: is no constant, or Nullable
SELECT inIgnoreSet(NULL, (number, 1)) FROM numbers(1);
