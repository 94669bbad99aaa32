-- Without templates ClickHouse converts bare values, which have forgotten their types.
CREATE TABLE t (s String, d Date, n UInt8) ENGINE = Memory;
SET input_format_values_deduce_templates_of_expressions = 0;
INSERT INTO t VALUES (concat('a', 'b'), toDate('2020-01-01') + 1, 1 + 1), (1 + 1, toDateTime('2020-01-01 10:00:00', 'UTC'), length('abc'));
SELECT * FROM t;

-- ours: without a CAST
INSERT INTO t (s) VALUES (toDate(1));

-- ours: without a CAST
INSERT INTO t (s) VALUES (NOT true);
