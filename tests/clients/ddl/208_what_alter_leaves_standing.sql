-- A column with a dot is no part of the column that is called as its beginning.
CREATE TABLE dots (k UInt8, http String, z UInt8, `http.method` String) ENGINE = Memory;
INSERT INTO dots VALUES (1, 'h', 2, 'GET');
ALTER TABLE dots ADD COLUMN q UInt8 AFTER http;
ALTER TABLE dots DROP COLUMN http;
CREATE TABLE dots_again AS dots;
ALTER TABLE dots_again DROP COLUMN IF EXISTS http;
SHOW CREATE dots_again;
SELECT * FROM dots;
CREATE TABLE keyed (k UInt8, h String, `h.m` String, d String DEFAULT h.m, INDEX i `h.m` TYPE minmax) ENGINE = MergeTree ORDER BY (k, lower(`h.m`));
INSERT INTO keyed (k, h, `h.m`) VALUES (1, 'a', 'B');
ALTER TABLE keyed UPDATE h = 'c' WHERE 1 SETTINGS mutations_sync = 2;
ALTER TABLE keyed RENAME COLUMN h TO g;
INSERT INTO keyed (k, g, `h.m`) VALUES (2, 'd', 'E');
SELECT * FROM keyed ORDER BY k;
ALTER TABLE keyed RENAME COLUMN g TO h;
ALTER TABLE keyed DROP COLUMN h;
SHOW CREATE keyed;
CREATE TABLE made (k UInt8, `service.name` String, service String MATERIALIZED upper(`service.name`)) ENGINE = MergeTree ORDER BY k;
INSERT INTO made VALUES (1, 'shop');
SELECT *, service FROM made;

-- Rows that are stored have the defaults of EPHEMERAL columns.
CREATE TABLE given (k UInt8, e UInt8 EPHEMERAL 3, b UInt8 DEFAULT e + 1, m UInt8 MATERIALIZED e * 2) ENGINE = MergeTree ORDER BY k;
INSERT INTO given (k, e) VALUES (1, 7);
ALTER TABLE given MODIFY COLUMN b UInt16, MODIFY COLUMN m String;
SELECT k, b, m FROM given;
ALTER TABLE given ADD COLUMN raw String EPHEMERAL, ADD COLUMN c String DEFAULT concat(raw, '-', toString(e));
INSERT INTO given (k, e, raw) VALUES (2, 5, 'r');
SELECT k, b, m, c FROM given ORDER BY k;
OPTIMIZE TABLE given FINAL;
SELECT k, b, m, c FROM given ORDER BY k;
CREATE TABLE expiring (d Date, e UInt8 EPHEMERAL 3, b UInt8 DEFAULT e + 1 TTL d + INTERVAL 1 DAY) ENGINE = MergeTree ORDER BY d;
INSERT INTO expiring (d, e) VALUES ('2100-01-01', 7);
SELECT * FROM expiring;

-- The commands of one ALTER are judged by the table that they leave.
CREATE TABLE many (k UInt8, a UInt8, d Date, b UInt8 TTL d + INTERVAL 1 DAY, s String, l String DEFAULT lower(s), INDEX i a TYPE minmax, CONSTRAINT c CHECK a > 0) ENGINE = MergeTree ORDER BY k TTL d + INTERVAL 1 YEAR;
ALTER TABLE many DROP COLUMN a, DROP INDEX i;
ALTER TABLE many DROP COLUMN a, DROP INDEX i, DROP CONSTRAINT c;
ALTER TABLE many DROP COLUMN d, DROP COLUMN b;
ALTER TABLE many DROP COLUMN d, DROP COLUMN b, REMOVE TTL;
ALTER TABLE many MODIFY COLUMN s UInt8;
ALTER TABLE many MODIFY COLUMN s UInt8, MODIFY COLUMN l String DEFAULT concat(toString(s), toString(n)), ADD COLUMN n UInt8;
ALTER TABLE many MODIFY COLUMN s UInt16 AFTER s;
SHOW CREATE many;

-- What CREATE refuses.
CREATE TABLE checked (k UInt8, a String, b String, n Nullable(UInt8), x UInt8 ALIAS 1, INDEX i a TYPE tokenbf_v1(256, 2, 0), INDEX j lower(b) TYPE set(1)) ENGINE = MergeTree ORDER BY k;
ALTER TABLE checked MODIFY COLUMN a Nullable(String);
ALTER TABLE checked MODIFY COLUMN b UInt8;
ALTER TABLE checked MODIFY COLUMN a Nullable(String), DROP INDEX i;
ALTER TABLE checked MODIFY COLUMN n Nullable(UInt8) NOT NULL;
ALTER TABLE checked MODIFY COLUMN x CODEC(ZSTD);
ALTER TABLE checked ADD COLUMN p UInt8 PRIMARY KEY;
ALTER TABLE checked MODIFY COLUMN b String PRIMARY KEY;
SHOW CREATE checked;

-- A setting that is made DEFAULT is reset.
CREATE TABLE tuned (k UInt8, a UInt8 SETTINGS (min_compress_block_size = 1)) ENGINE = MergeTree ORDER BY k SETTINGS index_granularity = 4, non_replicated_deduplication_window = 10;
ALTER TABLE tuned MODIFY SETTING non_replicated_deduplication_window = DEFAULT, merge_with_ttl_timeout = 5;
ALTER TABLE tuned MODIFY SETTING index_granularity = DEFAULT;
ALTER TABLE tuned MODIFY COLUMN a MODIFY SETTING min_compress_block_size = DEFAULT;
SHOW CREATE tuned;

-- IF EXISTS asks for a name when its turn comes.
RENAME TABLE IF EXISTS nothing TO none, IF EXISTS dots TO aside, IF EXISTS made TO dots, IF EXISTS aside TO made;
SELECT * FROM made;
SELECT * FROM dots;

-- VALUES: NULL that is computed for the row, and numbers for a FixedString.
CREATE TABLE typed (k UInt8, a UInt8 DEFAULT 5, f FixedString(4), n Nullable(FixedString(4))) ENGINE = MergeTree ORDER BY k;
INSERT INTO typed VALUES (1, if(rand() >= 0, NULL, 1), 12, -1);
INSERT INTO typed VALUES (2, if(rand() >= 0, 1, NULL), 1.5, 1 + 1);
INSERT INTO typed VALUES (3, 1, 12345, 1);
SELECT * FROM typed ORDER BY k;
