-- Sums and products of states
SELECT finalizeAggregation(sumState(number) * 3), finalizeAggregation(uniqState(number) + uniqState(number + 5)) FROM numbers(10);
SELECT finalizeAggregation(2 * countState()), finalizeAggregation(countState() * 0), finalizeAggregation(groupArrayState(number) * 3), finalizeAggregation(groupArrayState(number) + groupArrayState(number + 1)) FROM numbers(2);
SELECT k, finalizeAggregation(s * 5 + s) FROM (SELECT number % 3 AS k, sumState(number) AS s FROM numbers(10) GROUP BY k) ORDER BY k;
SELECT avgMerge(s) FROM (SELECT avgState(number) * 10 + avgState(number + 11) AS s FROM numbers(5));
SELECT toTypeName(sumState(1) + sumIfState(1, 1)), toTypeName(quantileState(0.1)(1) + quantileState(0.9)(1));
SELECT finalizeAggregation(sumState(0.1) * 1000003), finalizeAggregation(sumState(toNullable(1)) * 0);
SELECT sumState(1) + countState();
SELECT sumState(1) - sumState(1);
SELECT sumState(1) * -1;
SELECT sumState(1) + 1;
SELECT finalizeAggregation(s * materialize(2)) FROM (SELECT sumState(1) AS s);
-- Sixteen bytes beside an address
SELECT toIPv6('::1') = IPv6StringToNum('::1'), IPv6StringToNum(materialize('::2')) > toIPv6('::1'), toIPv6('::1') = toFixedString('::1', 16), toNullable(IPv6StringToNum('::1')) != materialize(toIPv6('::1'));
-- A constant FixedString is read as the other side's type
SELECT toIPv6('::1') = toFixedString('::1', 3), toFixedString('2020-01-01', 10) = toDate('2020-01-01'), toDecimal32(1.5, 1) = toFixedString('1.5', 3);
SELECT number = toFixedString('1', 1), toFixedString('1', 2) = toString(number) FROM numbers(2);
SELECT materialize(toFixedString('1', 1)) = 1;
-- Seconds beyond the calendar in VALUES
CREATE TABLE late (k UInt8, t DateTime64(3, 'UTC'), n Nullable(DateTime64(0, 'UTC'))) ENGINE = Memory;
INSERT INTO late VALUES (1, 1577836800123, 1577836800123), (2, -1577836800123, NULL), (3, 1577836800, -5), (4, +5, 007);
INSERT INTO late VALUES (5, 1577836800123 + 1, 0);
SELECT k, t, toUnixTimestamp64Milli(t), toUnixTimestamp64Milli(n) FROM late ORDER BY k;
