-- Quantiles that are of their argument's type have its name; floats that a function makes of any number have none.
CREATE TABLE s (k UInt8, a SimpleAggregateFunction(max, UInt16), n SimpleAggregateFunction(max, Nullable(UInt16)), d SimpleAggregateFunction(any, Date), f SimpleAggregateFunction(any, Float64), g SimpleAggregateFunction(any, Float32), r Array(SimpleAggregateFunction(max, UInt8)), p Point) ENGINE = Memory;
INSERT INTO s VALUES (1, 2, 4, 5, 8, 9, [200], (1, 2)), (2, 2, 4, 5, 8, 9, [200], (1, 2));
SELECT median(d), quantiles(0.5)(d), quantileTDigest(d), quantileBFloat16(d), quantileDeterministic(d, k), quantileDD(0.1, 0.5)(d), quantileExactWeightedInterpolated(d, k) FROM s;
SELECT median(f), quantileExactInclusive(f), quantileTDigest(g), quantileTiming(g), quantileBFloat16(f), quantileDeterministic(f, k), quantileExactWeightedInterpolated(f, k) FROM s;
SELECT quantileGK(100, 0.5)(f), quantileExactWeighted(f, k), quantileInterpolatedWeighted(a, k), median(n) FROM s;

-- So have the values of other rows, and sums in the values' own types.
SELECT lag(a) OVER w AS x, lead(a, 1, k) OVER w AS y, lagInFrame(n) OVER w AS z, nth_value(a, 2) OVER w AS v, lag(p) OVER w AS u FROM s WINDOW w AS (ORDER BY k) ORDER BY k;
SELECT sumMapWithOverflow([1], r) AS x, sumMap([1], r) AS y FROM s;

-- A cast keeps the zone of a time rather than the name.
SELECT CAST(t, 'SimpleAggregateFunction(any, DateTime)') AS x, CAST(t, 'SimpleAggregateFunction(any, Nullable(DateTime64(3)))') AS y, CAST(t, 'SimpleAggregateFunction(any, DateTime(\'UTC\'))') AS z, accurateCastOrNull(t, 'SimpleAggregateFunction(any, DateTime)') AS v FROM (SELECT toDateTime(5, 'Asia/Tokyo') AS t);
SELECT accurateCastOrDefault((1, 2), 'Point') AS x, accurateCastOrDefault(k * 200, 'SimpleAggregateFunction(any, UInt8)') AS y FROM s ORDER BY k;
CREATE TABLE z (t DateTime('Asia/Tokyo'), a SimpleAggregateFunction(max, DateTime)) ENGINE = MergeTree ORDER BY t;
INSERT INTO z SELECT toDateTime(5, 'Asia/Tokyo') AS t, t;
ALTER TABLE z ADD COLUMN b SimpleAggregateFunction(max, DateTime) DEFAULT t;
ALTER TABLE z ADD COLUMN c SimpleAggregateFunction(max, DateTime) ALIAS t, ADD COLUMN d DateTime ALIAS t, ADD COLUMN e Nullable(DateTime64(3)) ALIAS t;
-- Columns are as they are declared, whatever zone their expressions have.
SELECT a, b, c, d, e, toHour(d) FROM z WHERE toHour(d) = 0;

-- Partitions are named by the type under such a name, and by literals of addresses in Nullable and LowCardinality.
SET allow_suspicious_primary_key = 1, allow_suspicious_low_cardinality_types = 1;
CREATE TABLE p (a Nullable(IPv4), b Nullable(Date), c LowCardinality(IPv4), d SimpleAggregateFunction(any, Date), e SimpleAggregateFunction(any, IPv4), f IPv4) ENGINE = MergeTree PARTITION BY (a, b, c, d, e, f) ORDER BY tuple() SETTINGS allow_nullable_key = 1;
INSERT INTO p VALUES ('1.2.3.4', 5, '1.2.3.4', 5, '1.2.3.4', '1.2.3.4');
SELECT _partition_id, partitionId(a), partitionId(c) FROM p;
SELECT partition_id FROM system.parts WHERE database = currentDatabase() AND table = 'p';
