-- 0 and -0 are one key inside of a tuple or an array too, so a condition that tells them apart is asked of the row that stays.
CREATE TABLE r (k Tuple(Float64, UInt8), a Array(Float32), v UInt8) ENGINE = ReplacingMergeTree ORDER BY (k, a);
SYSTEM STOP MERGES r;
INSERT INTO r VALUES ((0., 1), [0.], 1);
INSERT INTO r VALUES ((-0., 1), [-0.], 2);
SELECT v FROM r FINAL;
SELECT v FROM r FINAL WHERE 1 / k.1 > 0;
SELECT v FROM r FINAL WHERE 1 / a[1] > 0;
