-- Three and more `LIKE '%word%'` of one text in an OR are one search: the answers are those of each by itself.
CREATE TABLE t (id UInt8, s String, n Nullable(String), l LowCardinality(String), f FixedString(8)) ENGINE = MergeTree ORDER BY id;
INSERT INTO t SELECT number, ['', 'a.b', 'axb', 'ERROR (x)', 'error', 'Größe', 'GRÖSSE', 'a|b', 'x\0y', '\xff time\xfe', '1 K', 'ſet', 'a\nb', '[a-z]+', '100%', 'a_b', 'a\\b', 'warn'][number + 1] AS s,
    if(number % 5 = 0, NULL, s), s, substring(s, 1, 8) FROM numbers(18);
SELECT id, s LIKE '%a.b%' OR s LIKE '%(x)%' OR s LIKE '%a|b%' OR s LIKE '%[a-z]+%' OR s LIKE '%ß%' OR s LIKE '%\0%' OR s LIKE '%\n%' OR s LIKE '%time%' AS found FROM t ORDER BY id;
SELECT id, s ILIKE '%error%' OR s ILIKE '%GRÖ%' OR s ILIKE '%Time%' OR s ILIKE '%A.B%' AS found FROM t ORDER BY id;
SELECT id, n LIKE '%a%' OR n LIKE '%e%' OR n LIKE '%0%' AS found, n LIKE '%a%' OR n LIKE '%e%' OR n LIKE '%0%' OR id = 5 AS more, NOT more FROM t ORDER BY id;
SELECT id, l LIKE '%a%' OR l LIKE '%e%' OR l LIKE '%0%' AS coded, f LIKE '%a%' OR f LIKE '%e%' OR f LIKE '%0%' AS fixed, s LIKE '%a%' OR s LIKE '%e%' OR s LIKE '%0%' OR false AS flag FROM t ORDER BY id;
-- Other patterns, kinds and texts between them.
SELECT id, s LIKE '%\%%' OR s LIKE '%a_b%' OR s LIKE '%\xff%' OR s LIKE 'w%' AS patterns, s LIKE '%%' OR s LIKE '%q%' OR s LIKE '%qq%' AS always FROM t ORDER BY id;
SELECT id, s LIKE '%ERR%' OR s LIKE '%WARN%' OR s LIKE '%AXB%' OR s ILIKE '%TIME%' OR n LIKE '%1%' OR lower(s) LIKE '%z%' OR lower(s) LIKE '%sse%' OR lower(s) LIKE '%|%' AS mixed FROM t ORDER BY id;
SELECT groupArray(id) FROM (SELECT id FROM t WHERE id > 1 AND (s LIKE '%rr%' OR s LIKE '%arn%' OR s LIKE '%xb%') ORDER BY id);
SELECT id, arrayFilter(w -> w LIKE '%a%' OR w LIKE '%x%' OR w LIKE '%K%', splitByChar(' ', s)) AS words FROM t ORDER BY id;
-- What stands behind them is not asked of the rows that they find.
SELECT countIf(s LIKE '%a%' OR s LIKE '%e%' OR s LIKE '%E%' OR intDiv(1, id - 4) = 7) FROM t;
