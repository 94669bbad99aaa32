-- Definitions with one mistake each, beside their right neighbours.
CREATE TABLE t (a UInt8, b String, at DateTime) ENGINE = MergeTree ORDER BY a;

-- Types.
CREATE TABLE x (a DateTime('Europe/Nowhere')) ENGINE = Memory;
CREATE TABLE x (a Array(DateTime64(3, 'utc'))) ENGINE = Memory;
ALTER TABLE t ADD COLUMN z DateTime('nope');
ALTER TABLE t MODIFY COLUMN at DateTime('nope');
ALTER TABLE t MODIFY COLUMN at DateTime('Asia/Tokyo');
CREATE TABLE x (a Tuple(`null` Int8)) ENGINE = Memory;
CREATE TABLE x (a Date(1)) ENGINE = Memory;
CREATE TABLE x (a UUID(1)) ENGINE = Memory;
CREATE TABLE x (a String(1, 2)) ENGINE = Memory;
CREATE TABLE x (a Int8(1, 2)) ENGINE = Memory;
CREATE TABLE x (a Float32(1, 2, 3)) ENGINE = Memory;
CREATE TABLE x (a Decimal('a', 1)) ENGINE = Memory;
CREATE TABLE x (a Decimal(5, 1.5)) ENGINE = Memory;
CREATE TABLE x (a Decimal(5, 1, 1)) ENGINE = Memory;
CREATE TABLE x (a Decimal32(1, 1)) ENGINE = Memory;
CREATE TABLE x (a DateTime64('UTC')) ENGINE = Memory;
CREATE TABLE x (a DateTime64(3, 'UTC', 1)) ENGINE = Memory;
CREATE TABLE x (a Time('UTC')) ENGINE = Memory;

-- Keys.
CREATE TABLE x (a Array(Nullable(Int8))) ENGINE = MergeTree ORDER BY a;
CREATE TABLE x (a Int8, n Nullable(Int8)) ENGINE = MergeTree PARTITION BY [n] ORDER BY a;
CREATE TABLE keyed (a Array(Nullable(Int8))) ENGINE = MergeTree ORDER BY a SETTINGS allow_nullable_key = 1;
CREATE TABLE x (c Array(Int8)) ENGINE = MergeTree ORDER BY arrayJoin(c);
CREATE TABLE x (a Int8) ENGINE = MergeTree ORDER BY a IN (SELECT 1);

-- Indexes, projections and statistics.
CREATE TABLE x (a Int8, c Array(Int8), INDEX i arrayJoin(c) TYPE minmax) ENGINE = MergeTree ORDER BY a;
CREATE TABLE x (a Int8, INDEX i (SELECT 1) TYPE minmax) ENGINE = MergeTree ORDER BY a;
ALTER TABLE t ADD INDEX i b TYPE text(tokenizer = 'nope');
ALTER TABLE t ADD INDEX i b TYPE text(tokenizer = ngram(3));
ALTER TABLE t ADD INDEX i b TYPE text(preprocessor = lower(b));
ALTER TABLE t ADD INDEX i b TYPE text('array');
ALTER TABLE t ADD INDEX i b TYPE text(tokenizer = array, tokenizer = array);
ALTER TABLE t ADD INDEX i b TYPE text(tokenizer = ngrams(3), preprocessor = lower(b));
ALTER TABLE t ADD PROJECTION p (SELECT a);
ALTER TABLE t ADD PROJECTION p (SELECT sum(a) + 1);
CREATE TABLE x (a Int8 STATISTICS(uniq, uniq)) ENGINE = MergeTree ORDER BY a;
ALTER TABLE t ADD STATISTICS a TYPE uniq, uniq;

-- Engines.
CREATE TABLE x (a Int8) ENGINE = Join(SEMI, INNER, a);
CREATE TABLE x (a Int8) ENGINE = Join(ANY, FULL, a);
CREATE TABLE x (a Int8) ENGINE = Join(ANY, LEFT, a) SETTINGS nope = 1;
CREATE TABLE x (a Int8) ENGINE = Null SETTINGS nope = 1;
CREATE TABLE x (a Int8) ENGINE = Merge(currentDatabase(), '(');
CREATE TABLE x (a Int8) ENGINE = Merge(REGEXP('('), 't');
CREATE TABLE x (a Int8) ENGINE = Merge(currentDatabase(), 1);

-- Views and dictionaries.
CREATE VIEW x (a, b) AS SELECT 1;
CREATE VIEW x (a) AS SELECT * FROM t;
CREATE DICTIONARY x (a UInt64, b String) PRIMARY KEY a SOURCE(NULL()) LAYOUT(FLAT());
CREATE DICTIONARY x (a UInt64, b String) PRIMARY KEY a SOURCE(NULL()) LAYOUT(HASHED()) LIFETIME(MIN 5 MAX 1);
CREATE DICTIONARY x (a UInt64, b String) PRIMARY KEY a SOURCE(NULL()) LAYOUT(DIRECT()) LIFETIME(1);
CREATE DICTIONARY direct (a UInt64, b String) PRIMARY KEY a SOURCE(NULL()) LAYOUT(COMPLEX_KEY_DIRECT()) LIFETIME(0);
EXISTS TABLE x;
