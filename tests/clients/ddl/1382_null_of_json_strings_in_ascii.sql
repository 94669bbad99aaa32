-- The charset of Pretty's grid says also how JSONStrings and its kin write NULL.
SELECT NULL AS a, NULL::LowCardinality(Nullable(String)) AS b, [NULL] AS c FORMAT JSONStringsEachRow SETTINGS output_format_pretty_grid_charset = 'ASCII';
SELECT nullIf(number, 1) AS k, count() FROM numbers(2) GROUP BY k WITH TOTALS ORDER BY k FORMAT JSONCompactStrings SETTINGS output_format_pretty_grid_charset = 'ASCII', output_format_write_statistics = 0;
SELECT formatRow('JSONStringsEachRow', NULL) SETTINGS output_format_pretty_grid_charset = 'ASCII';
SELECT NULL AS a FORMAT JSONStringsEachRow;
