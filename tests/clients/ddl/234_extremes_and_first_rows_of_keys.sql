-- Enough rows for scans that leave some out: min and max of keys, and first rows that come in their order, nearly so, or against it.
CREATE TABLE t (k Int64, ts DateTime('UTC'), n Nullable(Int32), v UInt8) ENGINE = MergeTree ORDER BY (k, ts, n) SETTINGS allow_nullable_key = 1;
INSERT INTO t SELECT toInt64(number) - 1000, 1700000000 + number * 7919 % 100003, if(number % 3 = 0, NULL, number), number % 251 FROM numbers(120000);
SELECT min(k), max(k), min(ts), max(ts), min(n), max(n) FROM t;
SELECT min(k), max(v), count() FROM t;
SELECT minIf(k, v = 250), max(-k) FROM t;
SELECT k FROM t WHERE k = (SELECT max(k) FROM t);
SELECT count(), sum(k), max(k) FROM (SELECT k FROM t ORDER BY k LIMIT 20000);
SELECT count(), sum(k), min(k) FROM (SELECT k FROM t ORDER BY k DESC LIMIT 20000);
SELECT count(), sum(k) FROM (SELECT k FROM t ORDER BY intDiv(k, 10), v, k LIMIT 20005);
DELETE FROM t WHERE k < 0 OR k > 118000;
SELECT min(k), max(k) FROM t;
