CREATE TABLE a (x Int8, y Int8) ENGINE = MergeTree ORDER BY (x, y) DESC;
CREATE TABLE b (x Int8, y Int8) ENGINE = MergeTree ORDER BY tuple(x, y) DESC;
CREATE TABLE c (x Int8, y Int8) ENGINE = MergeTree ORDER BY (x, y DESC);
CREATE TABLE d (x Int8, s Int8, v UInt8) ENGINE = VersionedCollapsingMergeTree(s, v) ORDER BY x DESC;
SELECT name, sorting_key, primary_key FROM system.tables WHERE database = currentDatabase() ORDER BY name;
