-- In a constant ClickHouse finds no Enum by a text, and no text by an Enum. In a column it does.
CREATE TABLE t (level Enum8('info' = 1, 'error' = 2), s String) ENGINE = Memory;
INSERT INTO t VALUES ('error', 'error');
SELECT has([level], s) AS a, mapContains(map(level, 1), s) AS b, mapContains(map(s, 1), level) AS c FROM t;
SELECT has(map('error', 1), level) AS a, mapContains(map('error', 1), toString(level)) AS b FROM t;
SELECT has(CAST((SELECT groupArray(level) FROM t) AS Array(String)), 'error') AS a;
-- ours: a text looked for among constants of an Enum
SELECT has((SELECT groupArray(level) FROM t), 'error');
-- ours: a text looked for among constants of an Enum
SELECT indexOf([CAST('error' AS Enum8('error' = 2))], s) FROM t;
-- ours: a text looked for among constants of an Enum
SELECT mapContains(map(CAST('error' AS Enum8('error' = 2)), 1), s) FROM t;
-- ours: a text looked for among constants of an Enum
SELECT mapContainsValue(map(1, CAST('error' AS Enum8('error' = 2))), s) FROM t;
-- ours: an Enum looked for among constant texts
SELECT mapContains(map('error', 1), level) FROM t;
