-- SET of a new TTL is spared no refusal: by a shorter key it would store other values than ClickHouse.
CREATE TABLE t (k UInt8, d DateTime, m Map(FixedString(2), UInt8), c UInt8) ENGINE = MergeTree ORDER BY k TTL d GROUP BY k SET c = max(m[toFixedString('a', 2)]);
-- ours: a shorter key than a map of FixedString(2) has
CREATE TABLE u (k UInt8, d DateTime, m Map(FixedString(2), UInt8), c UInt8) ENGINE = MergeTree ORDER BY k TTL d GROUP BY k SET c = max(m['a']);
-- ours: a shorter key than a map of FixedString(2) has
ALTER TABLE t MODIFY TTL d GROUP BY k SET c = max(m['a']);
