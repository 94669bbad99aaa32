-- ClickHouse finds a key that is shorter than a map's FixedStrings only where it reads that value alone.
CREATE TABLE t (k UInt8, m Map(FixedString(2), UInt8), l Map(LowCardinality(FixedString(2)), UInt8), s String) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, {'a': 4, 'bb': 5}, {'a': 4}, 'a');
ALTER TABLE t ADD COLUMN young Map(FixedString(2), UInt8) DEFAULT map('a', 6);
SELECT m[toFixedString('a', 2)], m['bb'], m[s], m.key_a, l[toFixedString('a', 2)], young[toFixedString('a', 2)], m FROM t;
SELECT map(toFixedString('a', 2), 1)['a'];
-- ours: a shorter key than a map of FixedString(2) has
SELECT m['a'], m FROM t;
-- ours: a shorter key than a map of FixedString(2) has
SELECT l['a'] FROM t;
-- ours: a shorter key than a map of FixedString(2) has
SELECT young['a'] FROM t;
-- ours: a shorter key than a map of FixedString(2) has
SELECT arrayElementOrNull(m, 'a') FROM t;
-- ours: a shorter key than a map of FixedString(2) has
ALTER TABLE t UPDATE s = 'b' WHERE m['a'] = 4;
-- ours: a shorter key than a map of FixedString(2) has
ALTER TABLE t ADD COLUMN d UInt8 DEFAULT m['a'];
