-- Joins by two inequalities: partners are sought in sorted rows, and are those that looking at each pair would find.
CREATE TABLE p (id UInt8, t Nullable(Int32), u UInt64, f Float64, at DateTime64(3, 'UTC')) ENGINE = Memory;
CREATE TABLE r (n UInt8, lo Nullable(Int64), hi Int8, flo Float32, fhi Nullable(Float64), since DateTime('UTC'), until DateTime64(6, 'Asia/Tokyo')) ENGINE = Memory;
INSERT INTO p VALUES (1, 5, 5, 0.5, 10.5), (2, NULL, 18446744073709551615, nan, 20), (3, -3, 0, -0., 0), (4, 10, 10, inf, 30), (5, 10, 7, -1.5, 29.999), (6, 200, 200, 3, 99);
INSERT INTO r VALUES (1, 0, 10, 0, 0.5, 10, 30), (2, NULL, 7, nan, 9, 0, 10.5), (3, -5, -3, -2, -0., 20, 20), (4, 10, 5, 1, nan, 31, 40), (5, 5, 5, 3, inf, 5, 100), (6, 0, 10, -inf, NULL, 200, 300);
SELECT id, n FROM p JOIN r ON t BETWEEN lo AND hi ORDER BY ALL;
SELECT id, n FROM r JOIN p ON t BETWEEN lo AND hi ORDER BY ALL;
SELECT id, n FROM p JOIN r ON lo < t AND hi > t ORDER BY ALL;
SELECT id, n FROM p JOIN r ON t < hi AND t >= lo AND id != n ORDER BY ALL;
SELECT id, n FROM p JOIN r ON t > lo AND t > hi ORDER BY ALL;
SELECT id, n FROM p JOIN r ON u >= lo AND u <= hi ORDER BY ALL;
SELECT id, n FROM p JOIN r ON t <= hi AND u >= lo ORDER BY ALL;
SELECT id, n FROM p, r WHERE t BETWEEN lo AND hi ORDER BY ALL;
SELECT id, n FROM r CROSS JOIN p WHERE t + 1 > lo AND t - 1 < hi AND n < 6 ORDER BY ALL;
SELECT id, n FROM p JOIN r ON f >= flo AND f <= fhi ORDER BY ALL;
SELECT id, n FROM p, r WHERE f > flo AND f < fhi ORDER BY ALL;
SELECT id, n FROM p, r WHERE t >= flo AND t <= fhi ORDER BY ALL;
SELECT id, n FROM p, r WHERE u >= flo AND u <= fhi ORDER BY ALL;
SELECT id, n FROM p JOIN r ON at >= since AND at < until ORDER BY ALL;
SELECT id, n FROM p, r WHERE toString(id) >= toString(n) AND toString(id) < toString(hi) ORDER BY ALL;
SELECT id, n FROM p LEFT JOIN r ON t >= lo AND t <= hi ORDER BY ALL;
SELECT id, n FROM p RIGHT JOIN r ON t >= lo AND t <= hi ORDER BY ALL;
SELECT id, n FROM p FULL JOIN r ON t >= lo AND t <= hi ORDER BY ALL;
SELECT id, n FROM p FULL JOIN r ON t >= lo AND t <= hi WHERE n > 0 ORDER BY ALL;
SELECT id, n FROM p FULL JOIN r ON f >= flo AND f <= fhi ORDER BY ALL SETTINGS join_use_nulls = 1;
SELECT id FROM p SEMI LEFT JOIN r ON t >= lo AND t <= hi ORDER BY ALL;
SELECT id FROM p ANTI LEFT JOIN r ON t >= lo AND t <= hi ORDER BY ALL;
SELECT n FROM p ANTI RIGHT JOIN r ON f >= flo AND f <= fhi ORDER BY ALL;
SELECT id FROM p WHERE EXISTS (SELECT 1 FROM r WHERE p.id >= r.n AND p.id <= r.hi) ORDER BY ALL;
SELECT id, n FROM p JOIN r ON t BETWEEN lo AND hi WHERE n > 100;
-- What an earlier condition guards is not computed of all rows.
SELECT id, n FROM p, r WHERE u != 0 AND intDiv(20, u) >= lo AND intDiv(20, u) <= hi ORDER BY ALL;
-- More rows than a block has, and one range that holds them all.
SELECT count(), sum(a.number), sum(lo) FROM numbers(70000) AS a JOIN (SELECT number * 100 AS lo, if(number = 7, 1000000, lo + 149) AS hi FROM numbers(700)) AS b ON a.number BETWEEN lo AND hi;
SELECT count(), sum(a.number), sum(lo) FROM numbers(70000) AS a FULL JOIN (SELECT number * 200 AS lo, lo + 9 AS hi FROM numbers(700)) AS b ON a.number >= lo AND a.number <= hi;
-- Rows of the left are joined by several threads.
SELECT count(), sum(v) FROM numbers_mt(300000) AS a ANY LEFT JOIN (SELECT number * 3 AS k, number AS v FROM numbers(50000)) AS b ON a.number = b.k;
SELECT count(), sum(number) FROM numbers_mt(300000) AS a ANTI LEFT JOIN (SELECT number * 3 AS k FROM numbers(50000)) AS b ON a.number = b.k;
SELECT count(), sum(v) FROM numbers_mt(300000) AS a ASOF JOIN (SELECT number % 7 AS k, number * 11 AS v FROM numbers(9000)) AS b ON a.number % 7 = b.k AND a.number >= b.v;
SELECT count(), sum(v) FROM numbers_mt(300000) AS a JOIN (SELECT number * 3 AS k, number AS v FROM numbers(50000)) AS b ON a.number = b.k OR a.number = b.v;
