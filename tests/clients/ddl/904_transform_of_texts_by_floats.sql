-- A value is sought where it is the same in the other type.
SELECT x, transform(x, [1.5, 2, 1e21, nan, -0., 0.1, 1e20, inf], range(1, 9), 0) AS a, transform(x, [toFloat32(0.1), toFloat32(2)], [1, 2], 0) AS b FROM (SELECT arrayJoin(['1.5', '2', '2.', '1e21', 'nan', '-0', '0', '0.1', '0.10000000149011612', '100000000000000000000', 'inf', '1.50', '']) AS x);
SELECT transform(x, ['a', '1', ''], [1, 2, 3], 0) AS a FROM (SELECT arrayJoin([1, NULL, 0]) AS x);
SELECT transform(x, [1.5, NULL], [1, 2], 0) AS a, transform(toLowCardinality(x), [1.5], ['b'], 'c') AS b FROM (SELECT arrayJoin(['1.5', NULL, '']) AS x);
SELECT transform('1.5', [1.5], ['a']) AS a, transform('1.14', [1.14], ['a'], 'b') AS b;
-- ours: has signature
SELECT transform(materialize(1.14), ['1.14'], [1], 0);
