-- Keys of a map are in a dictionary also where their LowCardinality stands inside a SimpleAggregateFunction.
CREATE TABLE named_keys (k UInt8, m Map(SimpleAggregateFunction(any, LowCardinality(String)), String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO named_keys VALUES (1, {'a': 'b', '': 'c'}), (2, {});
SELECT k, m, m['a'], toString(mapKeys(m)), length(m) FROM named_keys ORDER BY k;
DELETE FROM named_keys WHERE 0;
SELECT k, m, m['a'], toString(mapKeys(m)), length(m) FROM named_keys ORDER BY k;
