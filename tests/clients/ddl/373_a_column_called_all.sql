-- ORDER BY ALL is ambiguous only where the list itself names such a column.
CREATE TABLE counts (failed UInt8, `all` UInt8) ENGINE = Memory;
INSERT INTO counts VALUES (2, 5), (1, 9), (2, 3);
SELECT * FROM counts ORDER BY ALL;
SELECT counts.* FROM counts ORDER BY ALL DESC;
SELECT COLUMNS('l') FROM counts ORDER BY ALL;
SELECT * REPLACE (-`all` AS `all`) FROM counts ORDER BY ALL;
SELECT * FROM counts ORDER BY all SETTINGS enable_order_by_all = 0;
SELECT *, `all` FROM counts ORDER BY ALL;
SELECT failed, counts.`all` FROM counts ORDER BY ALL;
SELECT failed AS ALL FROM counts ORDER BY ALL;
