-- EXPLAIN tells its plan in spite of FORMAT Null, unless a setting wants it dropped.
EXPLAIN SYNTAX SELECT 1 FORMAT Null;
EXPLAIN SYNTAX SELECT 1 FORMAT Null SETTINGS ignore_format_null_for_explain = 0;
EXPLAIN SYNTAX SELECT 1 SETTINGS ignore_format_null_for_explain = 0 FORMAT Null;
SET ignore_format_null_for_explain = 0;
EXPLAIN SYNTAX SELECT 1;
EXPLAIN SYNTAX SELECT 1 FORMAT Null;
EXPLAIN SYNTAX SELECT 1 FORMAT null;
EXPLAIN SYNTAX SELECT 1 FORMAT Null SETTINGS ignore_format_null_for_explain = 1;
EXPLAIN SYNTAX SELECT 1 SETTINGS ignore_format_null_for_explain = 1 FORMAT Null;
SELECT 1 FORMAT Null SETTINGS ignore_format_null_for_explain = 1;
