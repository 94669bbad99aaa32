-- Of sets the empty tuple is a key.
SELECT count() FROM numbers(3) GROUP BY () WITH ROLLUP;
SELECT count() FROM numbers(3) GROUP BY CUBE((), ());
SELECT count() FROM numbers(0) GROUP BY () WITH ROLLUP;
SELECT count() FROM numbers(0) GROUP BY GROUPING SETS ((tuple()));
SELECT count() AS c FROM numbers(3) GROUP BY (), number WITH ROLLUP ORDER BY c;
SELECT (), count(), grouping(()) AS g FROM numbers(3) GROUP BY () WITH CUBE ORDER BY g;
SELECT count() FROM numbers(3) GROUP BY ();
SELECT count() FROM numbers(0) GROUP BY ();
SELECT count() FROM numbers(3) GROUP BY GROUPING SETS ((), ());
SELECT (), count() FROM numbers(3) GROUP BY ALL WITH ROLLUP;
-- Among constant results CASE finds tuples with NULL.
CREATE TABLE c (n UInt8, t Tuple(Nullable(UInt8), UInt8), u Tuple(UInt8, Tuple(Nullable(String), UInt8)), a Array(Nullable(UInt8))) ENGINE = Memory;
INSERT INTO c VALUES (0, (NULL, 1), (1, (NULL, 1)), [NULL]), (1, (0, 1), (1, ('', 1)), [0]), (2, (NULL, 2), (2, (NULL, 1)), []);
SELECT CASE t WHEN (NULL, 1) THEN 'a' WHEN (0, 1) THEN 'b' ELSE 'c' END, CASE t WHEN (NULL, 1) THEN 'a' END FROM c ORDER BY n;
SELECT CASE t WHEN (NULL, 1) THEN 'a' ELSE toString(n) END, CASE u WHEN (1, (NULL, 1)) THEN 'a' ELSE 'c' END FROM c ORDER BY n;
SELECT CASE (NULL, 1) WHEN (NULL, 1) THEN 'a' ELSE 'c' END;
SELECT CASE t WHEN (NULL, 1) THEN 'a' WHEN (0, 1) THEN toString(n) END, CASE t WHEN materialize((NULL, 1)) THEN 'a' ELSE 'b' END FROM c ORDER BY n;
SELECT CASE a WHEN [NULL] THEN 'a' ELSE 'c' END FROM c ORDER BY n;
-- A field of VALUES knows its own aliases.
CREATE TABLE v (a UInt8, b UInt8) ENGINE = Memory;
INSERT INTO v VALUES ((1 + 1 AS t) * t, 1), ((2 + 1 AS t) * t, (3 AS u) + u), (arraySum(t -> t, [5 AS t, t]), (SELECT 7 AS t));
SELECT * FROM v ORDER BY a;
-- FarmHash has another way from 512 bytes on.
SELECT n, farmHash64(substring(toString(range(2000)), 1, n)) FROM (SELECT arrayJoin([256, 257, 511, 512, 513, 545, 600, 767, 768, 769, 5000]) AS n) ORDER BY n;
SELECT farmHash64(repeat('\xff', 1024)) AS ones, farmHash64(toFixedString('a', 700)), farmHash64([repeat('ab', 300), ''], 1), farmFingerprint64(repeat('ab', 300));
