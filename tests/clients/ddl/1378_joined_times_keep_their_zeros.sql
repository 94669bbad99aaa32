SELECT arrayStringConcat([t]), concat(t, 'a'), toString(t), toString([t]) FROM (SELECT toDateTime64(5, 6, 'UTC') AS t)
SETTINGS date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands = 1;
