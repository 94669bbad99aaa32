-- Lists of values of each kind, from rows and from stored states.
CREATE TABLE v ENGINE = MergeTree ORDER BY n AS SELECT number AS n, (toInt8(1 - number % 3), toFloat32(number % 3 / 4), repeat('some text ', number % 3), range(number % 3),
    map(toLowCardinality('k'), toDecimal32(number % 3, 2)), nullIf(number % 3, 1), toDate(number % 3), toFixedString('a', 2)) AS t FROM numbers(7);
SELECT groupArray(t) AS a, groupArray(2)(t) AS b, arraySort(x -> x.1, groupUniqArray(t)) AS c FROM v;
SELECT groupArray(t) AS a, groupUniqArray(t) AS b FROM v WHERE n > 7;
CREATE TABLE s ENGINE = MergeTree ORDER BY k AS SELECT intDiv(n, 3) AS k, groupArrayState(4)(t) AS a, groupUniqArrayState(t) AS u, groupUniqArrayState(2)(n) AS l FROM v GROUP BY k;
SELECT groupArrayMerge(4)(a) AS a, arraySort(x -> x.1, groupUniqArrayMerge(u)) AS u, length(groupUniqArrayMerge(2)(l)) AS l FROM s;
SELECT n, groupArray((n, t.3)) OVER (ORDER BY n) AS a, arraySort(groupUniqArray(t.3) OVER (ORDER BY n)) AS u FROM v ORDER BY n;
SELECT sum(cityHash64(arraySort(a))) AS a, sum(cityHash64(arraySort(u))) AS u
FROM (SELECT groupArray((number, toString(number))) AS a, groupUniqArray(concat('a long common beginning ', toString(number % 5000))) AS u FROM numbers_mt(20000) GROUP BY number % 3);

-- Timings with few and with many different times.
SELECT number % 2 AS k, quantilesTiming(0, 0.02, 0.5, 0.9, 1)(if(k, toInt64(number) - 100, toInt64(number % 900))) AS i, quantilesTiming(0, 0.02, 0.5, 1)(number / 3 - 7) AS f,
    quantileTimingWeighted(0.3)(number, number % 3) AS w FROM numbers(40000) GROUP BY k ORDER BY k;
SELECT quantilesTimingMerge(0.01, 0.5, 0.99)(s) AS q FROM (SELECT quantilesTimingState(0.01, 0.5, 0.99)(number) AS s FROM numbers(20000) GROUP BY number < 1000);
SELECT quantilesTiming(0, 1)(x) AS q FROM (SELECT arrayJoin([-0.5, 7.9, nan, 1e9]) AS x);

-- Rows that are chosen by tuples with floats and Nullables.
SELECT number % 2 AS k, argMax(number, (intDiv(number, 10), -number / 3)) AS a, argMin(number, (toNullable(number % 5), (-number / 3, 'a'))) AS b,
    max((number % 3 / 2, toString(number))) AS c, min((nullIf(number % 3, 1), number / 2)) AS d, argMax(number, (if(number % 4 < 2, 0., -0.), number)) AS e,
    argMin(number, (if(number < 4, nan, 1.), number)) AS f FROM numbers(40) GROUP BY k ORDER BY k;
