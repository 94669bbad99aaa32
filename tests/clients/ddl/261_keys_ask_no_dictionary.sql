-- What a dictionary has changes: rows would be sorted, folded and skipped by values that they no longer have.
CREATE TABLE words (k String, v UInt8) ENGINE = MergeTree ORDER BY k;
CREATE DICTIONARY d (k String, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE 'words')) LAYOUT(COMPLEX_KEY_HASHED()) LIFETIME(0);
CREATE TABLE o (t DateTime, b String) ORDER BY dictGet('ddl.d', 'v', b);
CREATE TABLE o (t DateTime, b String) ORDER BY t PARTITION BY dictHas('ddl.d', b);
CREATE TABLE o (t DateTime, b String, INDEX i dictGet('ddl.d', 'v', b) TYPE minmax) ORDER BY t;
CREATE TABLE o (t DateTime, b String) ORDER BY t TTL t + dictGetUInt8('ddl.d', 'v', b);
CREATE TABLE o (t DateTime, b String) ORDER BY t TTL t + dictGetUInt8('ddl.d', 'v', b) SETTINGS allow_suspicious_ttl_expressions = 1;
ALTER TABLE o ADD COLUMN v String TTL t + dictHas('ddl.d', b);
ALTER TABLE o MODIFY TTL t WHERE dictHas('ddl.d', b);
DROP TABLE o;
