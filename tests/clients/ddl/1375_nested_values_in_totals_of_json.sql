-- `output_format_json_pretty_print` is for the rows: totals and extremes have each value in one line.
SELECT (1, 2)::Tuple(a Int8, b Int8) AS t, [t] AS u, map(1, 2) AS m, count() GROUP BY t WITH TOTALS FORMAT JSON SETTINGS extremes = 1, output_format_write_statistics = 0;
SELECT (1, 2)::Tuple(a Int8, b Int8) AS t, count() GROUP BY t WITH TOTALS FORMAT JSONColumnsWithMetadata SETTINGS output_format_write_statistics = 0;
