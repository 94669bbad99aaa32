-- A DELETE of nothing brings rows into parts, which conditions may leave out.
CREATE TABLE t (ts DateTime('Pacific/Apia')) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO t VALUES ('2011-12-29 01:00:00');
ALTER TABLE t DELETE WHERE materialize(0) SETTINGS mutations_sync = 2;
SELECT count() FROM t WHERE addDays(ts, 1) < '2011-12-29 02:00:00';
SELECT count() FROM t WHERE ts + INTERVAL 1 DAY < '2011-12-29 02:00:00';

CREATE TABLE u (ts DateTime) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO u VALUES (2147100000);
ALTER TABLE u DELETE WHERE materialize(0) SETTINGS mutations_sync = 2;
SELECT count() FROM u WHERE intDiv(toUInt32(ts), -2147000000) < 0;
