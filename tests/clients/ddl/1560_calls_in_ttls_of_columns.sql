-- A column's new TTL is spared no refusal: by a shorter key it would take values that ClickHouse keeps.
CREATE TABLE t (k UInt8, d DateTime, m Map(FixedString(2), UInt8), c UInt8 TTL if(m[toFixedString('a', 2)] = 4, d, d + INTERVAL 90 YEAR)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, '2000-01-01', {'a': 4}, 9), (2, '2000-01-01', {'b': 4}, 9);
OPTIMIZE TABLE t FINAL;
SELECT k, c FROM t ORDER BY k;
-- ours: a shorter key than a map of FixedString(2) has
CREATE TABLE u (k UInt8, d DateTime, m Map(FixedString(2), UInt8), c UInt8 TTL d + m['a']) ENGINE = MergeTree ORDER BY k;
-- ours: a shorter key than a map of FixedString(2) has
CREATE TABLE w (k UInt8, d DateTime, m Map(FixedString(2), UInt8)) ENGINE = MergeTree ORDER BY k TTL d WHERE m['a'] = 4;
-- ours: a shorter key than a map of FixedString(2) has
ALTER TABLE t MODIFY COLUMN c UInt8 TTL d + m['a'];
-- ours: a shorter key than a map of FixedString(2) has
ALTER TABLE t ADD COLUMN e UInt8 TTL d + m['a'];
