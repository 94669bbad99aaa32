-- All digits of sumKahan, which ClickHouse adds in four lanes where it can.
CREATE VIEW terms AS SELECT number AS n, toInt32(intHash32(number)) / 7 AS x FROM numbers(203);
SELECT sumKahan(x), sumKahanIf(x, n % 3 != 0), sumKahan(if(n % 5, x, NULL)), sumKahan(toFloat32(x)), sumKahan(intHash64(n)) FROM terms;
SELECT sumKahan(x) FROM terms SETTINGS max_block_size = 50;
SELECT n % 7 AS k, sumKahan(x) FROM terms GROUP BY k ORDER BY k;
SELECT toUInt32(n % 7) AS k, sumKahan(x) FROM terms GROUP BY k ORDER BY k;
-- Of frames that move: those that grow may have another last digit.
SELECT sumKahan(x) OVER (ORDER BY n ROWS 9 PRECEDING) FROM terms ORDER BY n LIMIT 20 OFFSET 10;
SELECT sumKahan(x) FROM terms WHERE x > 1e30;
SELECT sumKahan(inf), sumKahan(-0.);
SELECT toUInt32(n % 40) AS k, finalizeAggregation(sumKahanState(x)) FROM terms GROUP BY k ORDER BY k;
SELECT sumKahanMerge(s) FROM (SELECT sumKahanState(x) AS s FROM terms GROUP BY toUInt32(n % 7) AS k ORDER BY k LIMIT 7);
