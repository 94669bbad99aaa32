-- uniqHLL12 hashes a Time as its bytes; topK cuts a fraction off its size.
SELECT uniqHLL12(t), uniqHLL12(toNullable(t)) FROM (SELECT CAST(toInt32(number) - 5000 AS Time) AS t FROM numbers(10000));
SELECT n, uniqHLL12(CAST(number AS Time)) FROM numbers(300) ARRAY JOIN [3, 16, 17, 40, 300] AS n WHERE number < n GROUP BY n ORDER BY n;
SELECT topK(2.9)(x), topK(2.)(x), topK(2, 3.5)(x), topKWeighted(1.5)(x, 1), approx_top_k(2.5)(x) FROM (SELECT arrayJoin([1, 1, 1, 2, 2, 3]) AS x);
SELECT topK(toDecimal32(2.5, 1))(x) FROM (SELECT arrayJoin([1, 1, 1, 2, 2, 3]) AS x);
SELECT toTypeName(topKState(2.5)(number)) FROM numbers(5);
SELECT topK(0.5)(number) FROM numbers(5);
SELECT topK(-1.5)(number) FROM numbers(5);
SELECT topK(nan)(number) FROM numbers(5);
SELECT topK(1e10)(number) FROM numbers(5);
SELECT topK(1e30)(number) FROM numbers(5);
