-- The columns that a view with parameters lists are shown, and count for nothing.
CREATE VIEW v (number String COMMENT 'c', z UInt8 DEFAULT 1) AS SELECT number FROM numbers(3) WHERE number = {x:UInt8};
SHOW CREATE v;
SELECT *, toTypeName(number) FROM v(x = 1);
DESCRIBE v;
DESCRIBE v(x = 1);
SELECT name FROM system.columns WHERE database = currentDatabase();
SELECT create_table_query FROM system.tables WHERE database = currentDatabase();
RENAME TABLE v TO w;
SHOW CREATE w;
