-- Types in one line.
CREATE TABLE u (u Tuple(a Int8, b Int8), n Nested(a Int8, b Tuple(x Int8, y Int8))) ENGINE = Memory;
SHOW CREATE u;
SHOW CREATE u SETTINGS print_pretty_type_names = 0;
SELECT formatQuery('CREATE TABLE u (u Tuple(a Int8, b Int8)) ENGINE = Memory') AS q SETTINGS print_pretty_type_names = false;

-- DESCRIBE reads no rows.
DESCRIBE format(JSONEachRow, '{"a": "x"}') SETTINGS schema_inference_hints = 'a UInt8';
DESCRIBE format(CSV, 'a UInt8', 'x');
SELECT * FROM format(CSV, 'a UInt8', 'x');
CREATE VIEW bad AS SELECT * FROM format(CSV, 'a UInt8', 'x');
DESCRIBE format(Nonsense, 'a UInt8', 'x');
DESCRIBE format(JSONEachRow, '{"a": ');

-- A view that is made before its table.
CREATE TABLE source (a UInt8) ENGINE = Null;
CREATE MATERIALIZED VIEW v TO later AS SELECT a FROM source;
SET allow_materialized_view_with_bad_select = 1;
CREATE MATERIALIZED VIEW v TO later AS SELECT a FROM source;
SHOW CREATE v;
INSERT INTO source VALUES (1);
SELECT * FROM v;
CREATE TABLE later (a UInt64, b UInt8 DEFAULT 7) ENGINE = MergeTree ORDER BY a;
INSERT INTO source VALUES (2);
SELECT * FROM later;
SELECT * FROM v;
CREATE MATERIALIZED VIEW own TO own AS SELECT a FROM source;
CREATE MATERIALIZED VIEW far TO nowhere.later AS SELECT a FROM source;
DROP VIEW far;
CREATE MATERIALIZED VIEW one TO other AS SELECT a FROM source;
CREATE MATERIALIZED VIEW other TO one AS SELECT a FROM source;
INSERT INTO source VALUES (3);
SELECT * FROM one;
