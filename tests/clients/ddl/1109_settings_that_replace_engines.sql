-- In ClickHouse these make a Null table of one that reads files, which then keeps no rows.
-- ours: restore_replace_external_engines_to_null
SET restore_replace_external_engines_to_null = 1;
-- ours: restore_replace_external_table_functions_to_null
SET restore_replace_external_table_functions_to_null = 1;
SET restore_replace_external_engines_to_null = 0;
