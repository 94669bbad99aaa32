-- A setting that formats refuse is refused for VALUES in the text too.
CREATE TABLE t (x String) ENGINE = Memory;
INSERT INTO t SETTINGS input_format_values_accurate_types_of_literals = 1 VALUES (toString(abs(1.5))), (toString(abs(9007199254740993)));
SELECT * FROM t;
-- ClickHouse would store 9007199254740992.

-- ours: input_format_values_accurate_types_of_literals
INSERT INTO t SETTINGS input_format_values_accurate_types_of_literals = 0 VALUES (toString(abs(1.5))), (toString(abs(9007199254740993)));
