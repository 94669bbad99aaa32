-- Chosen keys are compared by their values, also inside of tuples and arrays, and in 256 bits.
SELECT sumMapFiltered([[toDateTime64(2, 1, 'UTC')]])([[toDateTime64(2, 2, 'UTC')], [toDateTime64(0.2, 2, 'UTC')]], [1, 2]) AS a,
    sumMapFiltered([(toDateTime64(2, 1, 'UTC'), 1)])([(toDateTime64(2, 3, 'UTC'), 1)], [1]) AS b;
SELECT sumMapFiltered([toDecimal256(-2, 1)])([toDecimal256(-2, 2), toDecimal256('-0.2', 2)], [1, 2]) AS a,
    sumMapFiltered([toDecimal256(2, 3), toDecimal256('0.201', 3)])([toDecimal256(2, 1), toDecimal256('0.2', 1)], [1, 2]) AS b;
-- No key is one of another kind or width.
SELECT sumMapFiltered([(1, 1)])([(toIPv4(1), 1)], [1]) AS a, sumMapFiltered([[2000]])([[toDateTime64(2, 3, 'UTC')]], [1]) AS b,
    sumMapFiltered([toInt256(2)])([toDecimal256(2, 0)], [1]) AS c, sumMapFiltered([toInt128(2)])([toUInt128(2)], [1]) AS d;
SELECT finalizeAggregation(sumMapFilteredState([nan, 1.5])([nan, 1.5, 2], [1, 2, 3])) AS a;
-- ours: with a parameter of
SELECT finalizeAggregation(sumMapFilteredState([toDecimal256(2, 1)])([toDecimal256(2, 2)], [1])) AS a;
-- Under -Tuple all elements get one parameter.
SELECT sumMapFilteredTuple([toDecimal32(2, 1)])(([toDecimal32(2, 2), toDecimal32(0.2, 2)], [toDecimal32(2, 2)]), ([1, 2], [3])) AS a,
    groupArrayInsertAtTuple([2], 3)(tuple([toDecimal32(1, 2)]), tuple(1)) AS b;
SELECT groupArrayInsertAtTuple(7, 3)((1, 1000), (1, 2)) AS a, sumMapFilteredTuple([1])(([1], [1, 1000]), ([2], [3, 4])) AS b;
-- ours: with a parameter of
SELECT sumMapFilteredTuple([toDecimal32(2, 1)])(([toDecimal32(2, 2)], [toDecimal32(2, 1)]), ([1], [3])) AS a;
-- ours: with a parameter of Int128
SELECT groupArrayInsertAt(toInt128(5), 3)('a', 1) AS a;
