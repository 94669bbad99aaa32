-- Rows from before a column, fields without a value for an Enum, and what is told of parts and files.
SET mutations_sync = 2;

-- A merge stores a column where one of its parts has it: in partition 1, and not `never`.
CREATE TABLE mixed (k UInt8) ENGINE = MergeTree ORDER BY k PARTITION BY k % 2;
INSERT INTO mixed VALUES (1), (2);
ALTER TABLE mixed ADD COLUMN a UInt8, ADD COLUMN b UInt8, ADD COLUMN c UInt8, ADD COLUMN d Date32;
INSERT INTO mixed VALUES (3, 3, 3, 3, '2020-01-01');
ALTER TABLE mixed ADD COLUMN never UInt8;
ALTER TABLE mixed MODIFY COLUMN a UInt16;
OPTIMIZE TABLE mixed FINAL;
SELECT * FROM mixed ORDER BY k;
ALTER TABLE mixed MODIFY COLUMN a String, MODIFY COLUMN b Nullable(UInt8), MODIFY COLUMN c DEFAULT 7, MODIFY COLUMN d String, MODIFY COLUMN never DEFAULT 8;
SELECT * FROM mixed ORDER BY k;

-- The rows keep their order.
CREATE TABLE keyless (k UInt8) ENGINE = MergeTree ORDER BY tuple();
INSERT INTO keyless VALUES (3), (2);
ALTER TABLE keyless ADD COLUMN a UInt8, ADD COLUMN b UInt8 DEFAULT k + 1;
INSERT INTO keyless VALUES (9, 1, 1), (1, 1, 1);
OPTIMIZE TABLE keyless;
ALTER TABLE keyless MODIFY COLUMN a DEFAULT 5, MODIFY COLUMN b DEFAULT 5;
SELECT * FROM keyless;

-- Only the partition that is named, and also where the row that had the column is folded away.
CREATE TABLE named (p String, k UInt8, v UInt8) ENGINE = ReplacingMergeTree(v) ORDER BY k PARTITION BY p;
INSERT INTO named VALUES ('a', 1, 9), ('b', 2, 9);
ALTER TABLE named ADD COLUMN x UInt8;
INSERT INTO named VALUES ('a', 1, 1, 1);
OPTIMIZE TABLE named PARTITION 'a' FINAL;
ALTER TABLE named MODIFY COLUMN x DEFAULT 5;
SELECT * FROM named ORDER BY k;

-- In a Memory table they have what the column's type has now, and never its DEFAULT.
CREATE TABLE kept (k UInt8, `n.a` Array(UInt8)) ENGINE = Memory;
INSERT INTO kept VALUES (1, [1, 2]);
ALTER TABLE kept ADD COLUMN a UInt8, ADD COLUMN b UInt8, ADD COLUMN c UInt8 DEFAULT 5, ADD COLUMN d Date32, ADD COLUMN e Nullable(UInt8), ADD COLUMN `n.b` Array(UInt8);
INSERT INTO kept (k) VALUES (2);
SELECT * FROM kept ORDER BY k;
ALTER TABLE kept MODIFY COLUMN a String, MODIFY COLUMN b Nullable(UInt8), MODIFY COLUMN c String, MODIFY COLUMN d String;
SELECT * FROM kept ORDER BY k;
ALTER TABLE kept MODIFY COLUMN e DEFAULT 3;
ALTER TABLE kept DELETE WHERE k = 2;
SELECT * FROM kept;
ALTER TABLE kept ADD COLUMN own UInt8 ALIAS k + 1;
ALTER TABLE kept MODIFY COLUMN own UInt8 DEFAULT k + 2;
SELECT k, own FROM kept;

-- A field without a value is an Enum's 0. What is not named, and NULL in VALUES, is its first member.
CREATE TABLE signs (k UInt8, e Enum8('minus' = -1, 'zero' = 0), d Enum16('minus' = -1, 'zero' = 0, 'plus' = 1) DEFAULT 'plus') ENGINE = Memory;
INSERT INTO signs FORMAT CSV 1,\N,\N;
INSERT INTO signs (e, d, k) FORMAT CSV ,,2;
INSERT INTO signs FORMAT JSONEachRow {"k": 3, "e": null, "d": null} {"k": 4} {"k": 5, "e": null};
INSERT INTO signs VALUES (6, DEFAULT, DEFAULT);
INSERT INTO signs VALUES (7, NULL, NULL);
INSERT INTO signs (k) VALUES (8);
INSERT INTO signs SELECT 9, NULL, NULL;
SELECT * FROM signs ORDER BY k;
SELECT * FROM format(TSKV, $$k UInt8, e Enum16('minus' = -1, 'zero' = 0)$$, 'k=1\nk=2\te=\\N\n');
SELECT * FROM format(CSVWithNames, $$k UInt8, e Enum8('minus' = -1, 'zero' = 0)$$, 'k\n1');
SELECT * FROM format(MsgPack, $$k UInt8, e Enum8('minus' = -1, 'zero' = 0)$$, unhex('01c0'));
SELECT * FROM format(CSV, $$t Tuple(Enum8('minus' = -1, 'zero' = 0), UInt8), n Nullable(Enum8('minus' = -1, 'zero' = 0))$$, '\\N,1,\\N\n');
SELECT * FROM format(JSONEachRow, $$t Tuple(a Enum8('minus' = -1, 'zero' = 0), b UInt8), r Array(Enum8('minus' = -1, 'zero' = 0))$$, '{"t": {"b": 1}, "r": [null]} {"t": null} {}');

-- Parts have the projections that there were, and those that were materialized since.
CREATE TABLE projected (k UInt8, v UInt8, PROJECTION z (SELECT k ORDER BY k)) ENGINE = MergeTree ORDER BY k PARTITION BY k SETTINGS default_compression_codec = 'zstd';
INSERT INTO projected VALUES (1, 1), (2, 1);
ALTER TABLE projected ADD PROJECTION b (SELECT sum(v));
INSERT INTO projected VALUES (3, 1);
ALTER TABLE projected ADD PROJECTION IF NOT EXISTS b (SELECT sum(v));
SELECT partition, default_compression_codec, projections FROM system.parts WHERE database = currentDatabase() AND table = 'projected' AND active ORDER BY partition;
ALTER TABLE projected MATERIALIZE PROJECTION b IN PARTITION 1;
ALTER TABLE projected CLEAR PROJECTION z IN PARTITION 3;
SELECT partition, projections FROM system.parts WHERE database = currentDatabase() AND table = 'projected' AND active ORDER BY partition;
ALTER TABLE projected DROP PROJECTION b;
SELECT partition, projections FROM system.parts WHERE database = currentDatabase() AND table = 'projected' AND active ORDER BY partition;
SELECT default_compression_codec, projections FROM system.parts WHERE database = currentDatabase() AND table = 'keyless' AND active;
