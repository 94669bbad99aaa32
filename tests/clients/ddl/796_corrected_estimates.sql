-- From 177,700 to 655,360 values uniqCombined takes a bias off its estimate.
SELECT n, uniqCombined(x), uniqCombined64(x) FROM (SELECT arrayJoin([160000, 176000, 178000, 250000, 400000, 650000, 660000]) AS n, arrayJoin(range(n)) AS x) GROUP BY n ORDER BY n;
SELECT uniqCombined(toString(number)), uniqCombined(number, 1), uniqCombined64(number / 3) FROM numbers(300000);
-- Through all of the table.
SELECT groupArray(n) FROM (SELECT uniqCombinedMerge(s) OVER (ORDER BY k) AS n FROM (SELECT intDiv(number, 2500) AS k, uniqCombinedState(number) AS s FROM numbers(670000) GROUP BY k) ORDER BY k);
