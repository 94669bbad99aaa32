-- The name of a SimpleAggregateFunction goes where its LowCardinality is made Nullable, or anew.
CREATE TABLE sm (k UInt32, s SimpleAggregateFunction(max, LowCardinality(String)), n SimpleAggregateFunction(max, LowCardinality(Nullable(String)))) ENGINE = AggregatingMergeTree ORDER BY k;
INSERT INTO sm VALUES (1, 'a', 'a');
CREATE TABLE t (k UInt32, s LowCardinality(String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'a'), (2, 'b');
SELECT sm.s, n FROM t LEFT JOIN sm USING k ORDER BY k SETTINGS join_use_nulls = 1;
SELECT s FROM (SELECT s FROM sm FULL JOIN t USING s) WHERE (1, s) IN (SELECT k, s FROM t) SETTINGS join_use_nulls = 1;
CREATE VIEW v AS SELECT sm.s FROM t LEFT JOIN sm USING k SETTINGS join_use_nulls = 1;
SELECT * FROM v ORDER BY ALL;
SELECT lower(s), coalesce(s), assumeNotNull(s), least(s), reverse(s), translate(s, 'a', 'b'), domain(s), coalesce(n), nullIf(n, 'b'), least(n), if(k = 1, s, s), defaultValueOfArgumentType(s) FROM sm;
-- One that is Nullable already stays as it is.
SELECT arrayFirstOrNull(y -> 1, [materialize(toIPv6('::1')::SimpleAggregateFunction(any, Nullable(IPv6)))]) AS r;
SELECT arrayElementOrNull([materialize(1::SimpleAggregateFunction(any, Nullable(Int32)))], 1) AS r;
SELECT firstNonDefault(s), firstNonDefault(n), toNullable(n), toNullable(s) FROM sm;
CREATE TABLE twice (s SimpleAggregateFunction(max, Nullable(String)) NULL) ENGINE = Memory;
