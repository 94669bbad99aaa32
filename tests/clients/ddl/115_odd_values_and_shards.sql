-- NULL and NaN inside of arrays and tuples are never the extreme.
SELECT greatest([1, NULL], [1, 2]), least([1, NULL], [1, 2]), greatest([nan], [1.]), least([nan], [1.]), greatest((1, NULL), (1, 2)), least((nan, 1), (1., 1));
SELECT greatest([NULL, 1], [0, 2], [NULL]), greatest([1, NULL], [1]), greatest((NULL, 2), (NULL, 1)), greatest(map(1, nan), map(1, 1.)), greatest((nan, 1), (nan, 2));
SELECT greatest([number], [1]), least((number, 'a'), (1, 'b')), greatest([toFixedString('a', 2)], ['b']) FROM numbers(3);
SELECT startsWithUTF8('é', unhex('C3')) AS a, endsWithUTF8('é', unhex('A9')) AS b, startsWithUTF8('éa', 'é') AS c, endsWithUTF8('aé', 'é') AS d, endsWithUTF8('é', '') AS e, startsWithUTF8([1, 2], [1]) AS f;

-- Types that texts seem to have.
SELECT * FROM format(TSV, '01.5\t01\t-01.5\t{1:2}\t{1.5:2}\t{\'2020-01-01\':1}\t{true:1}\t{[1]:1}\t{NULL:1}\t{1:1,\'a\':2}\t{1:1,-1:1,2.5:1}\t[01]\t[01.5]\t{(1,2):3}');
SELECT * FROM format(TSV, '2020-02-30\t2020-02-32\t2020-13-01\t2020-00-00\t2020-02-30 00:00:00\t2020-01-00\t1950-02-30\t0\t-01\t00');
SELECT * FROM format(TSV, '{1:2}\t{1:2}\t{}\n{1.5:2}\t{\'a\':1}\t{1:1}');
SELECT * FROM format(CSV, '01.5,"{1:2}",2020-02-30,007,-01,000');
SELECT * FROM format(JSONEachRow, '{"d": "2020-02-30", "s": "007"}');
SELECT * FROM format(JSONEachRow, '{"s": "007", "f": "01.5"}') SETTINGS input_format_json_try_infer_numbers_from_strings = 1;
SELECT * FROM format(CSV, '"007","01.5"') SETTINGS input_format_csv_try_infer_numbers_from_strings = 1;
SELECT 1 AS `a/b`, (1, 2)::Tuple(`c/d` UInt8, e UInt8) AS t SETTINGS output_format_json_escape_forward_slashes = 0 FORMAT JSONEachRow;
SELECT 1 AS `a/b` SETTINGS output_format_json_escape_forward_slashes = 0 FORMAT JSONCompactEachRowWithNames;

SET data_type_default_nullable = 1;
CREATE TABLE untyped (a UInt8 NOT NULL, b DEFAULT a, c ALIAS 2, d String) ENGINE = Memory;
DESCRIBE untyped;
CREATE TABLE listed (a UInt8, b DEFAULT [1]) ENGINE = Memory;
SET data_type_default_nullable = 0;

-- NULL as a key of a dictionary and of a table for joins.
CREATE TABLE pairs (k UInt64, s String) ENGINE = Memory;
INSERT INTO pairs VALUES (1, 'a'), (0, 'zero');
CREATE DICTIONARY words (k UInt64, s String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'pairs' DB 'ddl')) LAYOUT(HASHED()) LIFETIME(0);
SELECT dictGetOrDefault(words, 's', x, 'z') FROM values('x Nullable(UInt64)', 1, NULL, 2);
CREATE TABLE partners (k UInt32, v String) ENGINE = Join(ANY, LEFT, k);
INSERT INTO partners VALUES (1, 'a'), (0, 'zero');
SELECT joinGet(partners, 'v', x), joinGetOrNull(partners, 'v', x) FROM values('x Nullable(UInt32)', 1, NULL, 2);
CREATE TABLE unknown (k Nullable(UInt32), v String) ENGINE = Join(ANY, LEFT, k);
INSERT INTO unknown VALUES (NULL, 'null'), (0, 'zero'), (1, 'a');
SELECT * FROM unknown ORDER BY k;
SELECT joinGet(unknown, 'v', x) FROM values('x Nullable(UInt32)', 0, NULL, 2);
DROP DICTIONARY words;

-- Tables on shards.
CREATE TABLE latest (k UInt32, v UInt8) ENGINE = ReplacingMergeTree ORDER BY k;
INSERT INTO latest VALUES (1, 1), (2, 2);
SELECT k FROM remote('localhost,localhost', ddl.latest) ORDER BY k;
SELECT k FROM remote('localhost,localhost', ddl.latest) FINAL ORDER BY k;
SELECT shardNum(), shardCount(), k FROM remote('localhost,localhost', ddl.latest) ORDER BY ALL;
SELECT shardNum() AS shard, count() FROM remote('localhost,localhost', ddl.latest) GROUP BY shard ORDER BY shard;
SELECT _shard_num, shardNum(), shardCount(), * FROM remote('localhost', ddl.latest) ORDER BY k;
SELECT shardNum(), shardCount() FROM (SELECT 7 AS _shard_num);
-- ours: several shards
SELECT count() FROM remote('localhost,localhost', ddl.latest) AS l RIGHT JOIN (SELECT toUInt32(number) AS k FROM numbers(4)) AS r USING k;
