CREATE TABLE a (id UInt8, k UInt8) ENGINE = Memory;
CREATE TABLE b (id UInt8, k UInt8) ENGINE = Memory;
CREATE TABLE c (w UInt8) ENGINE = Memory;
CREATE TABLE p (id UInt8, s String, n Nullable(UInt8)) ENGINE = MergeTree ORDER BY id;
INSERT INTO a VALUES (1, 10), (2, 0), (3, 0);
INSERT INTO b VALUES (1, 30), (2, 40);
INSERT INTO c VALUES (1), (2);
INSERT INTO p VALUES (1, 'a', 20), (2, '', NULL);

-- Only a join that is alone prefers its left table.
SELECT a.id FROM a JOIN b ON a.id = b.id AND k > 0;
SELECT a.id FROM a JOIN b ON a.id = b.id AND k > 0 JOIN c ON w = b.id;
SELECT a.id FROM a LEFT JOIN b ON id = b.id, c;
SELECT a.id FROM a JOIN b ON a.id = b.id ARRAY JOIN [k] AS z JOIN c ON w = b.id;
SELECT id FROM a JOIN b USING id JOIN c ON w = id ORDER BY id;

-- A comparison with NULL keeps no row without a partner.
SELECT a.id, p.id FROM a LEFT JOIN p ON a.id = p.id OR p.s = '' WHERE a.k <= p.n ORDER BY ALL;
SELECT a.id, p.id FROM a LEFT JOIN p ON a.id = p.id WHERE a.k != p.n OR a.k = 0 ORDER BY ALL;
SELECT a.id, p.id FROM a FULL JOIN p ON a.id = p.id + 1 WHERE if(a.k < p.n, 0, 1) ORDER BY ALL;
SELECT a.id, p.id FROM a ANY LEFT JOIN p ON a.id = p.id WHERE a.k < p.n ORDER BY ALL;

SELECT id + 1 AS k, COLUMNS(k) FROM a;
SELECT sum(COLUMNS(k)) AS k FROM a;
SELECT k AS k, COLUMNS(k) FROM a;
SELECT a.k AS k, COLUMNS(k), tuple(COLUMNS(id, k)) AS s FROM a;
SELECT k AS k, sum(COLUMNS(k)) AS s FROM a GROUP BY k ORDER BY k;
SELECT COLUMNS(id, arr) FROM (SELECT id, [k, 1] AS arr FROM a) ARRAY JOIN arr AS arr;

CREATE TABLE sums (k UInt8, v UInt8) ENGINE = SummingMergeTree ORDER BY k SETTINGS enable_block_number_column = 1, enable_block_offset_column = 1;
INSERT INTO sums VALUES (1, 1);
UPDATE sums SET v = 2 WHERE k = 1;
SELECT * FROM sums;

-- ours: COLUMNS of the alias k
SELECT id AS k, COLUMNS(k) FROM a;
SET analyzer_compatibility_join_using_top_level_identifier = 1;
CREATE TABLE made (q UInt8, e UInt8 ALIAS arraySum(x -> x, [q])) ENGINE = Memory;
INSERT INTO made VALUES (2);
SELECT e AS id, b.k FROM made JOIN b USING id;
SELECT 1 + 1 AS id, b.k FROM a JOIN b USING id;
SELECT 2 AS id, b.k FROM system.one AS t JOIN b USING id;
-- ours: USING of an alias of a literal
SELECT 2 AS id, b.k FROM a JOIN b USING id;
-- ours: or with a lambda
SELECT arrayMap(x -> x + id, [1])[1] AS id, b.k FROM a JOIN b USING id;
