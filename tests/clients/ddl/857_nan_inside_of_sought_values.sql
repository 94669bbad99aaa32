-- In searches of arrays and maps NaN equals NaN inside of a tuple, but not by itself.
WITH materialize([(nan, 1)]) AS a, (nan, 1) AS x SELECT has(a, x) AS b, has(a, materialize(x)) AS c, indexOf(a, x) AS d, countEqual(a, x) AS e, hasAny(a, [x]) AS f, hasAll(a, [x]) AS g, hasAny([x], [x]) AS h, has(a, (nan, 2)) AS i, has(a, (1., 1)) AS j;
WITH (nan, 1) AS x SELECT has(materialize([(toNullable(nan), 1)]), x) AS a, has(materialize([(toFloat32(nan), 1)]), x) AS b, hasSubstr(materialize([(toFloat32(nan), 1)]), [x]) AS c, mapContains(materialize(map(x, 1)), x) AS d, mapContainsValue(materialize(map(1, x)), x) AS e;
SELECT has(materialize([nan]), nan) AS a, hasAny(materialize([nan]), [nan]) AS b;
