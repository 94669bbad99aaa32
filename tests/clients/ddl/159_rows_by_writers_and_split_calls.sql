CREATE TABLE t (id UInt8, s LowCardinality(String), n Nullable(Int32), at DateTime('UTC'), b String DEFAULT formatRow('CSV', id, at)) ENGINE = MergeTree ORDER BY (id, formatRow('TSV', at));
INSERT INTO t (id, s, n, at) VALUES (1, 'p', 1, '2024-03-05 06:07:08'), (2, 'q"', NULL, '2024-03-06 00:00:00'), (3, 'p', 3, '2024-03-07 00:00:00');
SELECT b FROM t ORDER BY id;

-- One writer begins again for each row.
SELECT formatRow('JSON', id, s) a, formatRow('JSONCompact', n) c, formatRow('JSONStrings', id) d, formatRow('XML', id, n) e FROM t ORDER BY id SETTINGS output_format_write_statistics = 0;
SELECT JSONExtractUInt(formatRow('JSON', id), 'rows') a, formatRow('JSONEachRowWithProgress', id) c, hex(formatRow('RawBLOB', id, s)) d FROM t ORDER BY id;
SELECT formatRow('Values', id) a, formatRow('SQLInsert', id) c, formatRow('Vertical', id) d, formatRow('CustomSeparatedWithNames', id) e FROM t ORDER BY id SETTINGS format_custom_row_between_delimiter = '|';
SELECT formatRow('JSONEachRow', id) a, formatRow('PrettyJSONEachRow', id) c FROM t ORDER BY id SETTINGS output_format_json_array_of_rows = 1;
SELECT formatRow('JSONEachRow', (id, 2)::Tuple(x UInt8, y UInt8) AS pair) a FROM t ORDER BY id SETTINGS output_format_json_named_tuples_as_objects = 0;
SELECT formatRow('CSV', at) a, toTypeName(formatRow('JSONEachRow', s)) c FROM t ORDER BY id SETTINGS date_time_output_format = 'iso';
SELECT hex(a) FROM (SELECT formatRow('CSV', true, 2) a SETTINGS bool_true_representation = 'y', format_csv_delimiter = '');
SELECT groupFormat('JSONLines')(number) a, groupFormat('TSKV')(number) c, groupFormat('Values')(number) d FROM numbers(3);

-- What is no format of rows, also where there is no row.
SELECT formatRow('JSONColumns', number) FROM numbers(0);
SELECT formatRow('PrettyMonoBlock', 1);
SELECT formatRow('Regexp', 1);
SELECT formatRow('Foo', number) FROM numbers(0);
SELECT formatRow(materialize('CSV'), 1);
SELECT formatRow('CSV');

-- Keys that come again.
SELECT sipHash64Keyed((number % 2 + toUInt64(0), toUInt64(7))::Tuple(UInt64, UInt64), number, [number], 'a') a, hex(sipHash128Keyed((intDiv(number, 2), toUInt64(7)), toString(number))) c FROM numbers(5);
SELECT sipHash64Keyed((number, number), 1) a FROM numbers(0);

-- Tuples are computed once, however deep and whatever their elements are.
SELECT ((((((((((((((((((number, toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5), toNullable(0.5)) <=> (1, 0.5) AS a FROM numbers(2);
SELECT (n, s) <=> (1, 'p') a, (n, [id, NULL]) IS DISTINCT FROM (NULL, [2, NULL]) c, ((n, 0.5), id) <=> ((NULL, 0.5), 2) d FROM t ORDER BY id;

-- Names that a format does not write do not tell two calls apart.
SELECT formatRow('CSV', number AS z) r, count() FROM numbers(2) GROUP BY formatRow('CSV', number) ORDER BY r;
WITH number + 1 AS k SELECT formatRow('TSV', k) r FROM numbers(2) GROUP BY formatRow('TSV', number + 1) ORDER BY r;
SELECT count() FROM numbers(2) n GROUP BY formatRow('Values', number + 1) HAVING formatRow('Values', n.number + 1) = '(1)';
SELECT formatRow('CSVWithNames', number) a, formatRow('TSKV', number) b FROM numbers(1);
