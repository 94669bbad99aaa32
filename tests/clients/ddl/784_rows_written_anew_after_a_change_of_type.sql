-- What the columns had in their former types is blanked in such rows, and must not be read again: no blank is a number or an address.
CREATE TABLE t (k UInt8, n String, ip LowCardinality(String), e Enum8('x' = 3, '7' = 4), m Map(LowCardinality(String), String), p Tuple(a String, b Nullable(Int8)), d Decimal(50, 2), z Nullable(String), q AggregateFunction(quantile(0.5), UInt8), twice String MATERIALIZED concat(toString(n), '0')) ENGINE = MergeTree ORDER BY k;
INSERT INTO t SELECT number, '5', '1.2.3.4', '7', map('a', '1'), ('2', NULL), 1.5, '3', initializeAggregation('quantileState(0.5)', 4) FROM numbers(3);
ALTER TABLE t MODIFY COLUMN n UInt32, MODIFY COLUMN ip IPv4, MODIFY COLUMN e String, MODIFY COLUMN m Map(String, UInt8), MODIFY COLUMN p Tuple(a UInt8, b Nullable(Int16)), MODIFY COLUMN d String, MODIFY COLUMN z UInt8 DEFAULT 9, MODIFY COLUMN q AggregateFunction(quantile(0.9), UInt8), MODIFY COLUMN twice UInt32 SETTINGS mutations_sync = 2;
ALTER TABLE t UPDATE n = n + 1, ip = '4.3.2.1', e = '8', m = map('b', 2), p = (3, 4), d = 'none', z = 1, q = q WHERE k = 1 SETTINGS mutations_sync = 2;
SELECT * EXCEPT q, finalizeAggregation(q), twice FROM t ORDER BY k;
ALTER TABLE t MODIFY COLUMN n String, MODIFY COLUMN e UInt8 SETTINGS mutations_sync = 2;
ALTER TABLE t UPDATE n = '77', e = e + 1 WHERE k > 0 SETTINGS mutations_sync = 2;
SELECT k, n, e, twice FROM t ORDER BY k;
CREATE TABLE s (k UInt8, t DateTime, n String, l LowCardinality(String), a SimpleAggregateFunction(max, UInt8), q AggregateFunction(quantile(0.5), UInt8), xMap Nested(k UInt8, v UInt8)) ENGINE = SummingMergeTree ORDER BY k;
INSERT INTO s SELECT number, 5, '5', 'l', 1, initializeAggregation('quantileState(0.5)', 4), [1], [200] FROM numbers(2);
ALTER TABLE s MODIFY COLUMN n UInt32, MODIFY COLUMN l String, MODIFY COLUMN a SimpleAggregateFunction(max, UInt16), MODIFY COLUMN q AggregateFunction(quantile(0.9), UInt8), MODIFY COLUMN `xMap.v` Array(UInt16) SETTINGS mutations_sync = 2;
INSERT INTO s SELECT 1, 5, 6, 'l', 300, initializeAggregation('quantileState(0.9)', 4), [1], [200];
OPTIMIZE TABLE s FINAL;
SELECT * EXCEPT q, finalizeAggregation(q) FROM s ORDER BY k;
ALTER TABLE s MODIFY TTL t + 1 GROUP BY k SET n = max(n) SETTINGS mutations_sync = 2;
SELECT * EXCEPT q, finalizeAggregation(q) FROM s ORDER BY k;
