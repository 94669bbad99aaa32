-- Behind INTERVAL, too, several columns take no alias: the text would not read back.
SELECT formatQuery('SELECT INTERVAL t.* FR M');
SELECT formatQuery('SELECT INTERVAL COLUMNS(a) AS x DAY');
SELECT formatQuery('SELECT INTERVAL * FR M') AS a, formatQuery('SELECT INTERVAL t.* DAY') AS b, formatQuery('SELECT INTERVAL t.x FR M') AS c;
