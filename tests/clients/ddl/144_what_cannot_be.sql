-- Definitions and clauses that ClickHouse refuses, each beside its neighbours that it takes.
CREATE TABLE a (id UInt8, x UInt8, s String, f FixedString(2)) ENGINE = Memory;
CREATE TABLE b (id UInt8, y UInt8) ENGINE = Memory;
INSERT INTO a VALUES (1, 2, 'a', 'ab'), (2, 3, 'b', 'cd');
INSERT INTO b VALUES (2, 1), (3, 2);

-- The words before JOIN.
SELECT x FROM a ANY CROSS JOIN b;
SELECT x FROM a CROSS ALL JOIN b;
SELECT x FROM a ANY PASTE JOIN b;
SELECT x FROM a NATURAL ANY JOIN b;
SELECT x FROM a NATURAL LEFT SEMI JOIN b;
SELECT x FROM a NATURAL CROSS JOIN b;
SELECT x FROM a INNER SEMI JOIN b USING id;
SELECT x FROM a ANTI FULL JOIN b USING id;
SELECT x FROM a SEMI JOIN b USING id;
SELECT x FROM a NATURAL LEFT JOIN b ORDER BY x;
CREATE VIEW semi AS SELECT x FROM a ANTI JOIN b USING id;
SELECT * FROM semi;

-- Clauses.
SELECT x FROM a OFFSET 1 ROWS FETCH FIRST 1 ROWS ONLY;
SELECT x FROM a ORDER BY x OFFSET 1 ROWS FETCH FIRST 1 ROWS ONLY;
SELECT x FROM a ORDER BY f COLLATE 'en';
SELECT * REPLACE (x + 1 AS x) REPLACE (x + 2 AS x) FROM a;
SELECT x FROM a WHERE x IN (1, 2, 3) SETTINGS max_rows_in_set = 2;
SELECT x FROM a WHERE x IN (1, 2, 2) SETTINGS max_rows_in_set = 2;
SELECT x FROM a WHERE x IN (1, 2, 3) SETTINGS max_rows_in_set = 2, set_overflow_mode = 'break';
SELECT x FROM a WHERE x = 1 OR x = 2 OR x = 7 OR x = 8 SETTINGS max_rows_in_set = 5;
SELECT 1 FROM numbers(3) GROUP BY ALL WITH ROLLUP;
SELECT count() FROM numbers(3) WITH CUBE;

-- What arrayJoin makes of aggregates is no key.
SELECT arrayJoin([count(), 9]) FROM numbers(3) GROUP BY ALL;
SELECT arrayJoin([count(), number % 2]) + 1 AS v FROM numbers(3) GROUP BY ALL ORDER BY v;
SELECT number % 2 AS k, arrayJoin(groupArray(number)) AS v FROM numbers(3) GROUP BY ALL ORDER BY v;
SELECT arrayJoin(arrayJoin([groupArray(number), [7]])) AS v FROM numbers(3) GROUP BY ALL ORDER BY v;
SELECT arrayJoin([count(), arrayJoin([5, 6])]) AS v FROM numbers(3) GROUP BY ALL ORDER BY v;

-- Columns without values are for views alone.
CREATE TABLE n (x Array(Nothing)) ENGINE = Memory;
CREATE TABLE n ENGINE = Memory AS SELECT NULL AS x;
CREATE TABLE n (y UInt8, x ALIAS []) ENGINE = Memory;
CREATE TEMPORARY TABLE n (x Array(Array(Nullable(Nothing))));
CREATE TABLE n AS view(SELECT [] AS x);
CREATE MATERIALIZED VIEW n ENGINE = Memory AS SELECT [] AS x FROM b;
ALTER TABLE b ADD COLUMN z Array(Nothing);
CREATE VIEW v AS SELECT NULL AS x, [] AS e, id FROM b;
SELECT * FROM v;
DESCRIBE v;
ALTER TABLE v MODIFY COMMENT 'of nothing';
CREATE TABLE n AS v ENGINE = Memory;

CREATE OR REPLACE TABLE IF NOT EXISTS o (x UInt8) ENGINE = Memory;
REPLACE TABLE IF NOT EXISTS b (x UInt8) ENGINE = Memory;
CREATE OR REPLACE FUNCTION IF NOT EXISTS same_again AS x -> x;
CREATE MATERIALIZED VIEW m TO a SQL SECURITY INVOKER AS SELECT id FROM b;
CREATE MATERIALIZED VIEW m TO a AS SELECT id FROM b;
ALTER TABLE m MODIFY SQL SECURITY INVOKER;

-- Keys and indexes.
CREATE TABLE k (x UInt8) ENGINE = MergeTree ORDER BY x + now();
CREATE TABLE k (d Date) ENGINE = MergeTree PARTITION BY d > today() ORDER BY d;
CREATE TABLE i (x UInt8, s String, r Array(String), n Nullable(String), m Map(LowCardinality(String), String), d Decimal(9, 2), t DateTime64(3), u UUID, e Enum('a' = 1), l LowCardinality(String), st AggregateFunction(sum, UInt8)) ENGINE = MergeTree ORDER BY x;
ALTER TABLE i ADD INDEX i1 (x, 1) TYPE minmax;
ALTER TABLE i ADD INDEX i2 tuple() TYPE minmax;
ALTER TABLE i ADD INDEX i3 rand() TYPE minmax;
ALTER TABLE i ADD INDEX i4 x + now() TYPE minmax;
ALTER TABLE i ADD INDEX i5 st TYPE minmax;
ALTER TABLE i ADD INDEX i6 (m, r) TYPE minmax;
ALTER TABLE i ADD INDEX i7 x TYPE set;
ALTER TABLE i ADD INDEX i8 x TYPE set('a');
ALTER TABLE i ADD INDEX i9 x TYPE set(1 + 1);
ALTER TABLE i ADD INDEX i10 st TYPE set(0);
ALTER TABLE i ADD INDEX i11 x TYPE bloom_filter(1);
ALTER TABLE i ADD INDEX i12 x TYPE bloom_filter(1.5);
ALTER TABLE i ADD INDEX i13 x TYPE bloom_filter(0.1, 1);
ALTER TABLE i ADD INDEX i14 m TYPE bloom_filter;
ALTER TABLE i ADD INDEX i15 d TYPE bloom_filter;
ALTER TABLE i ADD INDEX i16 toDate32(t) TYPE bloom_filter;
ALTER TABLE i ADD INDEX i17 [r] TYPE bloom_filter;
ALTER TABLE i ADD INDEX i18 (x, r, n, t, u, e, l, toInt128(x), x > 1, toIPv4(s), mapKeys(m), [toLowCardinality(n)]) TYPE bloom_filter(0.01);
ALTER TABLE i ADD INDEX i19 x TYPE tokenbf_v1(256, 2, 0);
ALTER TABLE i ADD INDEX i20 n TYPE tokenbf_v1(256, 2, 0);
ALTER TABLE i ADD INDEX i21 s TYPE tokenbf_v1(256, 2);
ALTER TABLE i ADD INDEX i22 s TYPE tokenbf_v1(0, 2, 0);
ALTER TABLE i ADD INDEX i23 s TYPE tokenbf_v1(256, 0, 0);
ALTER TABLE i ADD INDEX i24 s TYPE tokenbf_v1(-1, 2, 0);
ALTER TABLE i ADD INDEX i25 (s, r, l, toIPv6(s), mapValues(m)) TYPE tokenbf_v1(256, 2, 0);
ALTER TABLE i ADD INDEX i26 s TYPE ngrambf_v1(0, 256, 2, 0);
ALTER TABLE i ADD INDEX i27 s TYPE ngrambf_v1(9, 256, 2, 0);
ALTER TABLE i ADD INDEX i28 s TYPE sparse_grams(3, 100, 512);
ALTER TABLE i ADD INDEX i29 s TYPE sparse_grams(3, 100, 5, 512, 3, 0);
ALTER TABLE i ADD INDEX i30 x TYPE text(tokenizer = splitByNonAlpha);
ALTER TABLE i ADD INDEX i31 s TYPE text;
ALTER TABLE i ADD INDEX i32 (s, l) TYPE text(tokenizer = 'array');
ALTER TABLE i ADD INDEX i33 n TYPE text(tokenizer = 'array');
ALTER TABLE i ADD INDEX i34 mapKeys(m) TYPE text(tokenizer = 'array');
ALTER TABLE i ADD INDEX i35 [n] TYPE bloom_filter;
ALTER TABLE i ADD INDEX i36 m TYPE text(tokenizer = 'array');
ALTER TABLE i ADD INDEX i37 m TYPE text(tokenizer = keyValuePairs);
ALTER TABLE i ADD INDEX i38 s TYPE text(tokenizer = keyValuePairs);
ALTER TABLE i ADD INDEX i39 (byteSize(s), CASE x WHEN 1 THEN 2 ELSE 3 END) TYPE minmax;
ALTER TABLE i ADD INDEX i40 s TYPE text(tokenizer = splitByString(['keyValuePairs']));
SELECT name, type_full, expr FROM system.data_skipping_indices WHERE database = currentDatabase() ORDER BY name;
