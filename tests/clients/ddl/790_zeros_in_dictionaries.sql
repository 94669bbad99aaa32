-- A LowCardinality has 0 for a -0 that was computed, and keeps one that was read.
SET allow_suspicious_low_cardinality_types = 1;
SELECT toLowCardinality(-0.), toLowCardinality(toFloat32(-0.)), -toLowCardinality(0.), toLowCardinality(materialize(toNullable(-0.)));
SELECT toLowCardinality(x) AS l, l * -1, 1 / l, round(l), CAST(x, 'LowCardinality(Float32)'), CAST([x], 'Array(LowCardinality(Float64))') FROM (SELECT arrayJoin([-0., 1, 0, -0.1, nan]) AS x);
SELECT toLowCardinality(materialize('-0')) AS s, toFloat64(s), CAST(s, 'LowCardinality(Float64)') FROM numbers(3);
SELECT * FROM format(TSV, 'a LowCardinality(Float64)', '-0\n1\n0\n');
SELECT * FROM values('a LowCardinality(Float64)', -0., 1);
CREATE TABLE zeros (f LowCardinality(Float64)) ENGINE = MergeTree ORDER BY ();
INSERT INTO zeros SELECT -0.;
SELECT f, -f FROM zeros;
