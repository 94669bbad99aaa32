-- Sums of sparkbar stop at the largest number of their type, which is divided by the count of those that fitted.
SELECT sparkbar(8)(toUInt8(intDiv(number * number, 360000)), 1) FROM numbers(2000);
SELECT sparkbar(8)(number % 24, 1), sparkbar(5)(number % 24, toInt8(1)), sparkbar(4, 0, 40)(number % 24, number % 24 < 12) FROM numbers(10000);
SELECT sparkbar(3)(number, toUInt8([100, 100, 100, 200, 200, 200, 10, 20, 30][number + 1])) FROM numbers(9);
-- ours: sparkbar of y whose sums are beyond their type
SELECT sparkbar(2)(number, toUInt8([250, 10, 10, 1, 1, 1][number + 1])) FROM numbers(6);
