-- Zero and the empty text are members like others: they may find their place taken, and make the table grow.
SELECT arrayUnion([170], [0]), arrayUnion(range(1, 33), [0]), cityHash64(arrayUnion(range(1, 129), [0])) AS h;
SELECT arrayUnion(arrayMap(x -> toString(x), range(1, 33)), ['']) AS a;
SELECT number FROM numbers(1, 300) WHERE arrayUnion([toString(number)], [''])[1] != '' ORDER BY number;
-- Values that are placed by their bytes.
SELECT arrayUnion(arrayMap(x -> toDateTime64(x, 3, 'UTC'), range(8))) AS a, arrayUnion(arrayMap(x -> toIPv4(x), range(8))) AS b;
SELECT arrayUnion(arrayMap(x -> toIPv6(toIPv4(x)), range(8))) AS a;
SELECT toString(arrayUnion(arrayMap(x -> CAST(x AS Time), range(8)))) AS a, toString(arrayUnion(arrayMap(x -> toIntervalDay(x), range(8)))) AS b;
SELECT arraySymmetricDifference(CAST(['a', 'b', 'c', 'd'] AS Array(Enum8('a' = 0, 'b' = 1, 'c' = -2, 'd' = 3))), []) AS a;
SELECT arrayUnion([toInt128(1)], [toInt128(3)]);
