-- What a definition means for later statements: computed columns, keys, text indexes, dictionaries.

-- An UPDATE reaches what is computed of a column by any way, each behind what it reads.
CREATE TABLE m (k UInt8, u Tuple(x UInt8, y UInt8), v UInt8, a UInt8 ALIAS v + 1, last UInt8 MATERIALIZED v + w, w UInt8 MATERIALIZED a + 1, x UInt8 MATERIALIZED u.x, n Nested(p UInt8, q String)) ENGINE = MergeTree ORDER BY k;
INSERT INTO m VALUES (1, (2, 1), 1, [1, 2], ['a', 'b']);
SET mutations_sync = 2;
ALTER TABLE m UPDATE u = (5, 1), v = 5 WHERE 1;
SELECT w, x, last FROM m;
ALTER TABLE m UPDATE `n.p` = [3], `n.q` = ['c'] WHERE 1;
SELECT n.p, n.q FROM m;
ALTER TABLE m MODIFY COLUMN w UInt8 MATERIALIZED 50;
ALTER TABLE m MATERIALIZE COLUMN w;
SELECT w, last FROM m;
DELETE FROM m WHERE 1 SETTINGS enable_lightweight_delete = 0;

-- Keys.
CREATE TABLE p (u Tuple(x UInt8, y String), a Array(UInt8)) ENGINE = MergeTree PARTITION BY a.size0 ORDER BY u.x;
INSERT INTO p VALUES ((2, 'a'), []), ((1, 'b'), []);
SELECT * FROM p;
CREATE TABLE o (a UInt8, f Float32, d Date) ENGINE = MergeTree PARTITION BY (concat(toString(a), 'f'), toYYYYMM(d)) ORDER BY a;
ALTER TABLE o ADD COLUMN c UInt8, MODIFY ORDER BY (a, c) SETTINGS data_type_default_nullable = 1;
ALTER TABLE o DROP COLUMN c;
SELECT name, type, is_in_sorting_key, is_in_partition_key, numeric_precision, datetime_precision FROM system.columns WHERE database = currentDatabase() AND table = 'o';
INSERT INTO o VALUES (1, 0, '2020-01-05', 0), (1, -0., '2020-01-05', 0), (1, 0, '2020-01-07', 0), (1, 0, '2020-01-07', 0);
INSERT INTO o VALUES (1, 0, '2020-01-02', 0);
OPTIMIZE TABLE o FINAL DEDUPLICATE;
SELECT rows, min_date, max_date, min_time, modification_time > now() - 600 FROM system.parts WHERE database = currentDatabase() AND table = 'o' AND active;
CREATE TABLE e (t DateTime64(3, 'UTC')) ENGINE = MergeTree PARTITION BY toDate(t) ORDER BY t;
INSERT INTO e VALUES ('2020-01-01 01:00:00.5'), ('2020-01-01 02:00:00');
SELECT min_date, min_time, max_time FROM system.parts WHERE database = currentDatabase() AND table = 'e';

-- Searches for tokens go by the table's text index.
CREATE TABLE l (s String, b String, m Map(String, String), INDEX x s TYPE text(tokenizer = ngrams(3)), INDEX y b TYPE text(tokenizer = splitByNonAlpha, preprocessor = lower(b)), INDEX z mapValues(m) TYPE text(tokenizer = 'array')) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO l VALUES ('foobar', 'Foo bar', {'a': 'b c'});
SELECT hasAllTokens(s, 'oba') AS a, hasAllTokens(s, 'oba', 'splitByNonAlpha') AS c, hasAnyTokens(mapValues(m), ['b']) AS d, hasAllTokens(m['a'], 'b') AS e, hasToken(b, 'FOO') AS f FROM l;
SELECT count() FROM l WHERE hasToken(b, 'FOO') AND hasAllTokens(b, ['foo']) AND hasPhrase(b, 'FOO bar');
SELECT count() FROM l WHERE hasAllTokens(b, ['FOO']);

-- Dictionaries.
CREATE TABLE d (k String, n UInt8, v String) ENGINE = MergeTree ORDER BY (k, v);
INSERT INTO d VALUES ('01', 1, 'x'), ('a', 1, 'y');
CREATE DICTIONARY by_text (k String, v String) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'd')) LIFETIME(0) LAYOUT(HASHED());
SELECT dictGet(by_text, 'v', '1') AS a, dictGet(by_text, 'v', 'a') AS b, dictGet(by_text, 'v', toLowCardinality(k)) AS c FROM d;
WITH 'by_text' AS name SELECT dictGet(name, 'v', 'a') AS a;
CREATE DICTIONARY by_two (k String, n UInt8, v String) PRIMARY KEY k, n SOURCE(CLICKHOUSE(TABLE 'd')) LIFETIME(0) LAYOUT(HASHED());
SELECT dictGet(by_two, 'v', ('a', 1)) AS a;
SELECT dictGet(by_two, 'v', ('a', 257)) AS a;
CREATE DICTIONARY flat (n UInt64, v String) PRIMARY KEY n SOURCE(CLICKHOUSE(TABLE 'd')) LIFETIME(0) LAYOUT(FLAT());
CREATE DICTIONARY hashed (n UInt64, v String) PRIMARY KEY n SOURCE(CLICKHOUSE(TABLE 'd')) LIFETIME(0) LAYOUT(HASHED());
SELECT * FROM flat, hashed;

-- Tables for joins, and views.
CREATE TABLE jr (k UInt8, v String) ENGINE = Join(ANY, RIGHT, k);
CREATE TABLE js (k UInt8, v String) ENGINE = Join(SEMI, LEFT, k);
INSERT INTO jr VALUES (1, 'a'), (1, 'b');
INSERT INTO js VALUES (1, 'a'), (1, 'b');
SELECT * FROM (SELECT toUInt8(1) AS k) AS n ANY RIGHT JOIN jr USING k ORDER BY v;
SELECT * FROM js;
SELECT count() FROM merge('^d$') SETTINGS additional_table_filters = {'d': 'v = \'x\''};
CREATE VIEW sums AS SELECT COUNT(), SUM(number) FROM numbers(2);
SELECT * FROM sums;
CREATE VIEW by_hash AS SELECT number FROM numbers(3) WHERE MD5(toString(number)) = {h:String};
SELECT * FROM by_hash(h = MD5('1'));
CREATE TABLE source (k UInt8) ENGINE = Null;
CREATE TABLE target (k UInt8, v UInt8) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW filler TO target AS SELECT k, k AS v FROM source;
ALTER TABLE target MODIFY COLUMN v UInt8 MATERIALIZED 7;
INSERT INTO source VALUES (1);
SELECT k, v FROM target;
CREATE TABLE `é` (k UInt8) ENGINE = Memory;
SHOW TABLES ILIKE 'É';
DROP TABLE target SETTINGS check_referential_table_dependencies = 1;

-- What a SummingMergeTree sums, and which rows it keeps.
CREATE TABLE s (k UInt8, v Int8, aMap Nested(a String, c Decimal(9, 2)), bMap Nested(a Date, c Int128), cMap Nested(a UInt8, c Nullable(Int8)), dMap Nested(a Float64, c Int8), eMap Nested(a UInt8, c Int8)) ENGINE = SummingMergeTree((v, bMap)) ORDER BY (k, eMap.a);
INSERT INTO s SELECT 1, 1, ['a'], [5], [1], [5], [1], [5], [1], [5], [1], [5] FROM numbers(2);
INSERT INTO s SELECT 1, 1, ['a', 'b'], [7, 1], [1], [5], [1], [5], [1], [5], [1], [5];
SELECT * FROM s FINAL;
CREATE TABLE kept (k UInt8, v Int8, w SimpleAggregateFunction(any, String)) ENGINE = SummingMergeTree ORDER BY k;
INSERT INTO kept VALUES (1, 0, 'a');
SELECT * FROM kept FINAL;

-- Defaults in any order; a later command of an ALTER that reads what the earlier one leaves alone.
CREATE TABLE u (k UInt8, v UInt8, a DEFAULT b + 1, b DEFAULT k * 2) ENGINE = MergeTree ORDER BY k;
INSERT INTO u (k) VALUES (1), (2);
ALTER TABLE u UPDATE v = 1 WHERE k = 1, DELETE WHERE k IN (SELECT k FROM u WHERE b = 4);
SELECT * FROM u;

-- Sums beyond the digits of their type; a column whose name begins that of a key.
CREATE TABLE big (`http.method` String, http UInt64, aMap Nested(id UInt8, v Decimal(9, 2), w Decimal(18, 2), x Decimal(20, 0))) ENGINE = SummingMergeTree ORDER BY `http.method`;
INSERT INTO big VALUES ('a', 1, [1], [9999999.99], [9999999999999999.99], [99999999999999999999]), ('a', 1, [1], [9999999.99], [1], [1]);
SELECT * FROM big FINAL;
INSERT INTO big VALUES ('a', 1, [1], [9999999.99], [1], [1]);
OPTIMIZE TABLE big FINAL;
SELECT * FROM big;
