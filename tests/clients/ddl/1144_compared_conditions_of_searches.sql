-- A search stays a condition, and has the preprocessor of its index, in an AND, OR or NOT that is compared with a truth.
CREATE TABLE t (k UInt8, s String, INDEX i s TYPE text(tokenizer = splitByNonAlpha, preprocessor = lower(s))) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, 'Hello World'), (2, 'other'), (3, 'hello');
SELECT k FROM t WHERE (hasToken(s, 'HELLO') AND k > 0) = 1 ORDER BY k;
SELECT k FROM t WHERE true = (hasToken(s, 'HELLO') OR k > 5) ORDER BY k;
SELECT k FROM t WHERE (hasToken(s, 'HELLO') OR k > 5) = 0 ORDER BY k;
SELECT k FROM t WHERE (NOT hasToken(s, 'HELLO')) != 0 ORDER BY k;
SELECT k FROM t WHERE (hasToken(s, 'HELLO') AND k > 0) IS TRUE ORDER BY k;
WITH hasToken(s, 'HELLO') OR k > 5 AS h SELECT k FROM t WHERE h = 1 ORDER BY k;

-- So in a cast that changes nothing, and as the argument of a user's function.
SELECT k FROM t WHERE CAST(hasToken(s, 'HELLO') AS Nullable(UInt8)) ORDER BY k;
WITH (x -> x AND k > 0) AS f SELECT k FROM t WHERE f(hasToken(s, 'HELLO')) ORDER BY k;
CREATE FUNCTION unless_empty AS (sought, found) -> sought = '' OR found;
SELECT k FROM t WHERE unless_empty('HELLO', hasToken(s, 'HELLO')) ORDER BY k;
DROP FUNCTION unless_empty;
SELECT k FROM t WHERE if(isNull(s), 0, hasToken(s, 'HELLO')) ORDER BY k;
