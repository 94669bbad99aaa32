-- Of numbers only those are made that a condition may leave, however far apart they are.
SET max_rows_to_read = 100000;
SELECT number, blockSize() FROM system.numbers WHERE number IN (5, 1000000000000, 7) LIMIT 3;
SELECT number FROM system.numbers WHERE number BETWEEN 5 AND 6 OR number BETWEEN 100000000000 AND 100000000001;
SELECT number FROM system.numbers WHERE (number < 3 OR number IN (50, 1000000, 18446744073709551615)) AND (number > 1 AND number < 60 OR number > 1e18);
SELECT number FROM system.numbers WHERE number BETWEEN 1 AND 4 OR number BETWEEN 3 AND 6 OR number = 7 OR number = 2;
SELECT number FROM system.numbers WHERE number > 18446744073709551613;
SELECT count() FROM numbers(1000) WHERE number IN (1, 999, 1000) SETTINGS max_rows_to_read = 2;
SELECT number FROM numbers(10) WHERE number > 2.5 AND number < 5.5 OR number < -1 OR number >= toDecimal32(8.5, 1);
SELECT * FROM numbers(3, 1000000000000000, 7) WHERE number BETWEEN 700000000000 AND 700000000010;
SELECT * FROM numbers(3, 30, 7) WHERE number IN (2, 3, 10, 11, 31, 38) SETTINGS max_block_size = 2;
SELECT * FROM generate_series(0, 1000000000000000, 7) WHERE generate_series > 700000000000 AND generate_series < 700000000015;
SELECT * FROM generate_series(20, 1, -7) WHERE generate_series < 15;
SELECT * FROM numbers(18446744073709551614, 4) WHERE number != 0;
SET max_rows_to_read = 0;
SELECT number FROM system.numbers WHERE number NOT BETWEEN 2 AND 100000000000 LIMIT 4;
