-- toString and CAST cut the zeros of a Time64 by the setting, down to three digits; formats, arrays and concat do not.
SET date_time_64_output_format_cut_trailing_zeros_align_to_groups_of_thousands = 1;
SELECT toString(toTime64('12:00:00.1', 1)), toString(toTime64('12:00:00', 0)), toString(toTime64('12:00:00', 2)), toString(toTime64('12:00:00.1234', 4)), toString(toTime64('12:00:00.1234567', 7));
SELECT toString(toNullable(toTime64('12:00:00.1', 6))), toString(materialize(toTime64('1:00:00', 9))), toString(toTime64('-1:00:00.000001', 9)), toString(toTime64('999:00:00.1', 8));
SELECT CAST(toTime64('12:00:00.1', 6) AS String), CAST(toTime64('12:00:00.1', 6) AS Nullable(String)), CAST([toTime64('1:00:00', 9)] AS Array(String));
SELECT toTime64('12:00:00.1', 6), concat(toTime64('12:00:00.1', 6), 'x'), toString([toTime64('12:00:00.1', 6)]), toString(toTime('12:00:00'));
