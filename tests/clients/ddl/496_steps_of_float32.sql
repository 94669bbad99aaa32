-- Each step of a sum is rounded to 32 bits.
SELECT sumWithOverflow(toFloat32(if(number = 0, 16777216, 1))) FROM numbers(3);
SELECT sumWithOverflow(toFloat32(if(number = 0, 16777216, 1))) FROM numbers(100);
SELECT number % 2 AS k, sumWithOverflow(toFloat32(if(number = 0, 16777216, 1))) FROM numbers(200) GROUP BY k ORDER BY k;
SELECT finalizeAggregation(sumWithOverflowState(toFloat32(number / 2))) FROM numbers(10);
CREATE TABLE t (k UInt8, f Float32) ENGINE = SummingMergeTree ORDER BY k;
INSERT INTO t VALUES (1, 16777216), (1, 1), (1, 1), (2, 0.5), (2, 0.25);
SELECT * FROM t FINAL ORDER BY k;
-- A signalling NaN keeps its bits.
SELECT reinterpretAsUInt32(reinterpretAsFloat32(0x7f800001)), reinterpretAsUInt32(reinterpret(materialize(0xff800001), 'Float32'));
SELECT reinterpretAsUInt32(reinterpretAsFloat32(0x7fc00001)), reinterpretAsUInt32(toFloat32(nan));
