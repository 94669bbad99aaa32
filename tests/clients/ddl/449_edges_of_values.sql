-- A time and the window of windowFunnel wrap beyond 64 bits.
SELECT windowFunnel(18446744073709551615)(number + 5, number = 0, number = 1) AS a, windowFunnel(10, 'strict_once')(18446744073709551610 + number, number < 2, number = 2, number = 3) AS b FROM numbers(4);

-- These tuples lose their LowCardinality.
SELECT nullIf(materialize((toLowCardinality('a'), 1)), ('b', 1)) AS a, nullIf(toLowCardinality(toString(number)), 'a') AS b FROM numbers(1);
SELECT flattenTuple(CAST(('a', ['b']), 'Tuple(a LowCardinality(String), b Array(LowCardinality(String)))')) AS a;

-- MATERIALIZE COLUMN stores -0 for 0.
CREATE TABLE t (f Float64, g Float64 MATERIALIZED f, a Array(Float64) MATERIALIZED [f]) ENGINE = MergeTree ORDER BY ();
INSERT INTO t VALUES (0);
ALTER TABLE t MODIFY COLUMN g MATERIALIZED -f, MODIFY COLUMN a MATERIALIZED [-f];
ALTER TABLE t MATERIALIZE COLUMN g SETTINGS mutations_sync = 2;
ALTER TABLE t MATERIALIZE COLUMN a SETTINGS mutations_sync = 2;
SELECT g, a FROM t;

-- By the rules Quoted and JSON no type is inferred of nothing but NULL, empty arrays and empty maps.
DESCRIBE format(CustomSeparated, '{}\n') SETTINGS format_custom_escaping_rule = 'Quoted';
DESCRIBE format(CustomSeparated, 'null\n') SETTINGS format_custom_escaping_rule = 'JSON';
DESCRIBE format(Regexp, '[]\n') SETTINGS format_regexp = '(.*)', format_regexp_escaping_rule = 'Quoted';
DESCRIBE format(CustomSeparated, '[]\n[1]\n') SETTINGS format_custom_escaping_rule = 'Quoted';
