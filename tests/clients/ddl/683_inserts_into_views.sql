-- Fields that a format leaves out get the view's defaults; columns that the INSERT leaves out, and NULL of a query, the table's.
CREATE TABLE t (k UInt8, x UInt8 DEFAULT 30, y UInt8 DEFAULT x + 1) ENGINE = MergeTree ORDER BY k;
CREATE TABLE source (k UInt8) ENGINE = Null;
CREATE MATERIALIZED VIEW bare TO t AS SELECT k, k AS x FROM source;
CREATE MATERIALIZED VIEW own TO t (k UInt8, x UInt8 DEFAULT k + 100, y UInt8 DEFAULT x + 2) AS SELECT k, k AS x, k AS y FROM source;
INSERT INTO bare FORMAT JSONEachRow {"k": 1} {"k": 2, "x": null} {"k": 3, "x": 7};
INSERT INTO bare VALUES (4, NULL), (5, DEFAULT), (6, 7);
INSERT INTO bare (k) VALUES (7);
INSERT INTO bare SELECT 8, nullIf(materialize(toUInt8(1)), 1);
INSERT INTO own FORMAT JSONEachRow {"k": 11} {"k": 12, "x": null} {"k": 13, "x": 7};
INSERT INTO own VALUES (14, NULL, NULL), (15, DEFAULT, 7);
INSERT INTO own (k, x) VALUES (16, NULL);
INSERT INTO own (k, y) VALUES (17, NULL);
INSERT INTO own (k, x) SELECT 18, nullIf(materialize(toUInt8(1)), 1);
INSERT INTO own SETTINGS input_format_defaults_for_omitted_fields = 0 FORMAT JSONEachRow {"k": 19};
SELECT * FROM t ORDER BY k;
