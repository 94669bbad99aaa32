-- Constants beside other conditions of an outer join without keys.
CREATE TABLE l (a Int32) ENGINE = Memory;
CREATE TABLE r (b Int32) ENGINE = Memory;
INSERT INTO l VALUES (1), (3);
INSERT INTO r VALUES (1), (4);
SELECT * FROM l LEFT JOIN r ON 1 = 1 AND b = 4 ORDER BY ALL;
SELECT * FROM l RIGHT JOIN r ON a = 3 AND true ORDER BY ALL;
SELECT * FROM l LEFT JOIN r ON b = 4 AND b IS NOT NULL ORDER BY ALL;
SELECT * FROM l LEFT JOIN r ON b = 4 AND NULL ORDER BY ALL;
SELECT * FROM l LEFT JOIN r ON a < b AND 0 ORDER BY ALL;
SELECT * FROM l FULL JOIN r ON a = 1 AND b IS NULL ORDER BY ALL;
SELECT * FROM l FULL JOIN r ON 1 = 1 AND 2 = 2 ORDER BY ALL;
SELECT * FROM l LEFT ANY JOIN r ON a = 1 AND 0 ORDER BY ALL;
SELECT * FROM l LEFT SEMI JOIN r ON b = 4 AND 1 ORDER BY ALL;
SELECT a FROM l LEFT ANTI JOIN r ON b = 4 AND 0 ORDER BY ALL;
SELECT * FROM l LEFT JOIN r ON a = 1 AND 1;
SELECT * FROM l FULL JOIN r ON b = 4 AND 1;
-- An equality that each alternative of WHERE has is a key: nobody could wait for all pairs of these rows.
SELECT count(), sum(x.number) FROM numbers(200000) AS x, numbers(200000) AS y
WHERE (x.number = y.number AND x.number % 7 = 1 AND y.number < 500) OR (y.number % 1000 = 3 AND x.number = y.number);
-- One that some have not is none.
SELECT * FROM l, r WHERE (a = b AND a = 1) OR (a = b AND a = 3) OR b = 4 ORDER BY ALL;
SELECT * FROM l LEFT JOIN r ON a = b WHERE (b = 0 AND a = 3) OR (b = 0 AND a = 1) ORDER BY ALL;
