-- A migration makes its tables first, and fills the source of a dictionary afterwards.
CREATE TABLE src (k UInt64, s String) ENGINE = Memory;
CREATE DICTIONARY d (k UInt64, s String DEFAULT 'none') PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'src' DB 'ddl')) LAYOUT(HASHED()) LIFETIME(300);
CREATE TABLE ev (k UInt64, s String MATERIALIZED dictGet('ddl.d', 's', k), CONSTRAINT c CHECK dictHas('ddl.d', k) OR k > 1) ORDER BY k;
SELECT status FROM system.dictionaries WHERE database = 'ddl' AND name = 'd';
ALTER TABLE ev ADD COLUMN t String DEFAULT dictGetOrDefault('ddl.d', 's', k, 'x');
SELECT status FROM system.dictionaries WHERE database = 'ddl' AND name = 'd';
CREATE VIEW v AS SELECT dictGet('ddl.d', 's', k) AS s FROM ev;
CREATE VIEW w AS SELECT * FROM d;
SELECT status FROM system.dictionaries WHERE database = 'ddl' AND name = 'd';
CREATE MATERIALIZED VIEW mv ENGINE = Memory AS SELECT dictGetOrNull('ddl.d', 's', k) AS s FROM ev;
SELECT status FROM system.dictionaries WHERE database = 'ddl' AND name = 'd';
CREATE TABLE target (s String) ENGINE = Memory;
CREATE MATERIALIZED VIEW mv2 TO target AS SELECT dictGet('ddl.d', 's', k) AS s FROM ev;
CREATE TABLE copy AS ev;
DESCRIBE (SELECT dictGet('ddl.d', 's', k) FROM ev);
SELECT status FROM system.dictionaries WHERE database = 'ddl' AND name = 'd';
INSERT INTO src VALUES (1, 'a');
INSERT INTO ev (k) VALUES (1), (2);
SELECT k, s, t FROM ev ORDER BY k;
SELECT * FROM v ORDER BY s;
SELECT * FROM w;
SELECT * FROM mv ORDER BY s;
SELECT * FROM target ORDER BY s;
-- The source need not be there yet.
CREATE DICTIONARY early (k String, n UInt8, s String) PRIMARY KEY k, n SOURCE(CLICKHOUSE(TABLE 'later' DB 'ddl')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(300);
CREATE TABLE uses (k String, s String DEFAULT dictGet('ddl.early', 's', (k, 1))) ORDER BY k;
CREATE TABLE later ENGINE = Memory AS SELECT 'k' AS k, 1 AS n, 'found' AS s;
INSERT INTO uses (k) VALUES ('k');
SELECT * FROM uses;
CREATE TABLE filled ENGINE = Memory AS SELECT dictGet('ddl.early', 's', (k, 1)) AS s, (SELECT max(dictGet('ddl.d', 's', k)) FROM ev) AS m FROM uses;
SELECT * FROM filled;
-- The DEFAULT of an attribute is a text of its type.
CREATE TABLE wide (id UInt64, a Nullable(String), b Nullable(String), t DateTime, n UInt32, s String, u String, m Map(String, String), day Date, x Nullable(Int8), ok Bool) ORDER BY id;
CREATE DICTIONARY texts (id UInt64 DEFAULT '', a Nullable(String) DEFAULT '', b Nullable(String) DEFAULT 'null', t DateTime DEFAULT '0000-00-00 00:00:00', n UInt32 DEFAULT '',
  s String DEFAULT NULL, u String DEFAULT 'a\\tb''c', m Map(String, String) DEFAULT '{}', day Date DEFAULT '2020-01-02', x Nullable(Int8) DEFAULT NULL, ok Bool DEFAULT 'true')
  PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE wide)) LAYOUT(HASHED()) LIFETIME(0);
SELECT dictGet(texts, ('a', 'b', 't', 'n', 's', 'u', 'm', 'day', 'x', 'ok'), 2) AS v;
CREATE DICTIONARY computed (k UInt64, u String EXPRESSION 'upper(s)', n UInt64 EXPRESSION 'k * 10', s String EXPRESSION '') PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE src)) LAYOUT(HASHED()) LIFETIME(0);
SELECT dictGet(computed, ('u', 'n', 's'), 1) AS v;
CREATE DICTIONARY uneven (id UInt64, day Date, t DateTime, s String) PRIMARY KEY id SOURCE(CLICKHOUSE(TABLE wide)) LAYOUT(RANGE_HASHED()) RANGE(MIN day MAX t) LIFETIME(0);
-- What only a default reads is not computed for rows that need none.
CREATE TABLE given (s String, e UInt8 EPHEMERAL toUInt8(s), n UInt8 DEFAULT e, a UInt8 ALIAS toUInt8(s), m UInt8 DEFAULT a) ORDER BY s;
INSERT INTO given VALUES ('x', 1, 2);
INSERT INTO given (s) VALUES ('7');
SELECT * FROM given ORDER BY s;
