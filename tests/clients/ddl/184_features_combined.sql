-- Features of queries that meet each other.
CREATE TABLE t (id UInt32, a Array(Int32), tags Array(String), m Map(String, UInt8), tp Tuple(p UInt8, q String)) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, [1, 2], ['x', 'y'], {'a': 1}, (1, 'u')), (2, [], [], {}, (2, '')), (4, [3, 3, -1], ['x'], {'a': 2}, (1, 'v'));

-- Scalar subqueries in the arguments of a table function see WITH; the query of `view` does not.
WITH c AS (SELECT 3 x) SELECT * FROM numbers(assumeNotNull((SELECT x FROM c)));
WITH c AS (SELECT 3 x), d AS (SELECT * FROM generate_series(1, assumeNotNull((SELECT x FROM c)))) SELECT * FROM d;
WITH c AS (SELECT 3 x) SELECT * FROM values('x UInt8', (SELECT x FROM c), (SELECT x + 1 FROM c));
WITH c AS (SELECT 3 x) SELECT id FROM t JOIN numbers(assumeNotNull((SELECT x FROM c))) n ON id = number ORDER BY id;
WITH 2 AS n SELECT * FROM numbers(n, assumeNotNull((SELECT n)));
WITH t AS (SELECT 2 id) SELECT * FROM numbers(assumeNotNull((SELECT max(id) FROM t)));
WITH t AS (SELECT 2 id) SELECT * FROM remote('127.0.0.1', numbers(assumeNotNull((SELECT max(id) FROM t))));
WITH t AS (SELECT 2 id) SELECT * FROM view(SELECT * FROM numbers(assumeNotNull((SELECT max(id) FROM t))));
WITH c AS (SELECT 3 x) SELECT * FROM view(SELECT * FROM c);
WITH c AS (SELECT 3 x) SELECT * FROM numbers(assumeNotNull((SELECT y FROM c)));
CREATE VIEW counted AS WITH c AS (SELECT count() x FROM t) SELECT * FROM numbers(assumeNotNull((SELECT x FROM c)));
SELECT * FROM counted;
CREATE VIEW up_to AS SELECT id FROM t WHERE id <= {n:UInt8};
WITH c AS (SELECT 3 x) SELECT * FROM up_to(n = (SELECT x FROM c)) ORDER BY id;

-- FINAL of a view with parameters does nothing.
CREATE TABLE r (k UInt8) ENGINE = ReplacingMergeTree ORDER BY k;
SYSTEM STOP MERGES r;
INSERT INTO r VALUES (1);
INSERT INTO r VALUES (1);
CREATE VIEW of_key AS SELECT k FROM r WHERE k = {k:UInt8};
SELECT * FROM of_key(k = 1) FINAL;

-- An arrayJoin in a branch that a constant never takes repeats no rows, if the other branch has the call's type.
SELECT if(0, arrayJoin(tags), 'all') z, count() FROM t GROUP BY z;
SELECT if(1, arrayJoin(tags), 'all') z, count() FROM t GROUP BY z ORDER BY z;
SELECT CASE WHEN 1 = 0 THEN arrayJoin(tags) ELSE 'all' END z FROM t;
SELECT if(0, arrayJoin(a), id::Int32) z FROM t ORDER BY z;
SELECT if(0, arrayJoin(a), id) z FROM t ORDER BY z;
SELECT if(0, arrayJoin([1, 2]), -1) z;
SELECT if(NULL, arrayJoin([1, 2]), 5) z;
SELECT multiIf(0, arrayJoin([1, 2]), 0, 1, 5) z;
SELECT if(0, arrayJoin([1, 2]), arrayJoin([3, 4, 5])) z;
SELECT if(0, toUInt8(1 + arrayJoin(arrayJoin([[1, 2], [3]]))), toUInt8(length(arrayJoin([[1, 2], [3]])))) z;
SELECT if(0, tag, 'all') z, arrayJoin(tags) AS tag FROM t ORDER BY tag;
SELECT arrayJoin(tags) AS tag, if(0, tag, 'all') z FROM t ORDER BY tag;
WITH arrayJoin(tags) AS tag SELECT if(0, tag, 'all') z, if(1, 'none', tag) y FROM t;

-- A function's name in the place of a lambda has that function's parameters.
CREATE FUNCTION combined_next AS x -> x + 1;
CREATE FUNCTION combined_less AS (x, y) -> x < y;
SELECT arrayMap(combined_next, a), arraySum(combined_next, a) FROM t ORDER BY id;
SELECT arrayMap(combined_less, [1], [2]), arrayMap(combined_less, [(2, 1)]), mapFilter(combined_less, map(1, 2, 4, 3));
SELECT arrayMap(combined_next, [1], [2]);
SELECT arrayMap(combined_next, [1]) FROM (SELECT [5] combined_next);
DROP FUNCTION combined_next;
DROP FUNCTION combined_less;
SELECT arrayMap(plus, [(1, 2)]), mapFilter(less, map(1, 2, 4, 3)), arrayPartialSort(negate, 3, [1, 2, 3]);
SELECT arrayMap(toString, [(1, 2)]), arrayMap(substring, ['abc'], [2]), arrayFold(plus, [1, 2], 0::UInt64);
SELECT arrayMap(plus, [1]);

-- Arrays behind a lambda, and that of arrayJoin, may be what a matcher finds.
SELECT arrayMap((x, y) -> x + y, *) FROM (SELECT [1] p, [2] q);
SELECT arrayMap(x -> x + 1, COLUMNS('^a$')) FROM t ORDER BY id;
SELECT arrayJoin(*) FROM (SELECT [1, 2] p);
SELECT arrayJoin(*) FROM (SELECT [1] p, [2] q);

-- IN of one call is not Nullable; of a column or a part of one it is.
SELECT 3 IN (count()), 4 NOT IN (max(id)), 1 IN (count(), 1), max(id) z, 4 IN (z) FROM t;
SELECT 1 IN (row_number() OVER ()), 1 IN (arrayJoin([1]));
SELECT 1 IN (m['a']), 2 IN (length(a)), 1 IN (tp.p), 1 IN (tp.1), 2 IN (a.size0), 1 IN (id), 1 IN (t.id) FROM t ORDER BY id;

-- Lists of quantiles keep their lengths under aggregate_functions_null_for_empty.
SELECT quantiles(0.1, 0.5)(id), quantilesExactIf(0.5)(id, 1), quantile(0.5)(id), quantilesBFloat16Weighted(0.5)(id, id) FROM t WHERE 0 SETTINGS aggregate_functions_null_for_empty = 1;
SELECT categoricalInformationValue(number = 1, number = 2) FROM numbers(0) SETTINGS aggregate_functions_null_for_empty = 1;
-- Each call counts by itself, through all blocks.
SELECT sum(i), sum(j), max(i), max(j) FROM (SELECT rowNumberInAllBlocks() AS i, j FROM (SELECT rowNumberInAllBlocks() AS j FROM numbers(50000))) SETTINGS max_block_size = 100;
