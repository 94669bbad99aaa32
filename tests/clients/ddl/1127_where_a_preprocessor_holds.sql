-- The preprocessor of a text index holds for searches that are conditions on the table's rows.
CREATE TABLE t (k UInt8, s String, INDEX i s TYPE text(tokenizer = splitByNonAlpha, preprocessor = lower(s))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'Hello World'), (2, 'hello world'), (3, 'other');
SELECT k FROM t WHERE NOT (hasToken(s, 'hello') OR k = 9) ORDER BY k;
SELECT k FROM t WHERE CAST(hasToken(s, 'hello') AS UInt8) ORDER BY k;
SELECT k FROM t WHERE ifNull(hasToken(s, 'hello'), 0) ORDER BY k;
WITH 'x' AS sought SELECT k FROM t WHERE if(sought = '', 1, hasToken(s, 'hello')) ORDER BY k;
SELECT k FROM t ORDER BY k SETTINGS additional_table_filters = {'t': 'hasAnyTokens(s, ''hello'')'};

-- A call that is equal to one in WHERE has its value, up to a join or an aggregation.
SELECT countIf(hasToken(s, 'hello')), countIf(hasToken(s, 'world')) FROM t WHERE hasToken(s, 'hello') OR hasToken(s, 'world');
SELECT k, hasToken(t.s, 'hello'), hasToken(s, 'world') FROM t WHERE hasToken(s, 'hello') ORDER BY k;
SELECT hasToken(s, 'hello'), count() FROM t WHERE hasToken(s, 'hello') GROUP BY hasToken(s, 'hello');
SELECT hasToken(s, 'hello'), count() FROM t WHERE hasToken(s, 'hello') GROUP BY ALL;
SELECT s, hasToken(s, 'hello') FROM t WHERE hasToken(s, 'hello') GROUP BY s ORDER BY s;
SELECT countIf(hasToken(s, 'hello')) FROM t PREWHERE hasToken(s, 'hello');
SELECT countIf(hasToken(s, 'hello')) FROM t JOIN numbers(4) AS n ON k = number WHERE hasToken(s, 'hello');

-- ClickHouse's plan moves some other conditions to the table.
-- ours: outside of WHERE
SELECT s FROM t GROUP BY s HAVING hasToken(s, 'hello') ORDER BY s;
-- ours: outside of WHERE
SELECT k FROM numbers(4) AS n JOIN t ON k = number AND hasToken(s, 'hello') ORDER BY k;
SELECT k, any(s) AS x FROM t GROUP BY k HAVING hasToken(x, 'hello') ORDER BY k;
SELECT s, count() FROM t GROUP BY s WITH TOTALS HAVING hasToken(s, 'hello') ORDER BY s;
