-- groupUniqArray has its values in the order of ClickHouse's hash table, which grows twice or more for these sizes.
CREATE VIEW v AS SELECT arrayJoin([1, 2, 8, 9, 40, 150]) AS size, (number * 7 + 3) % size AS n FROM numbers(300);
SELECT size, groupUniqArray(n), groupUniqArray(toInt8(n - 5)), groupUniqArray(n / 3), groupUniqArray(toFloat32(n)), groupUniqArray(n > 3), groupUniqArray(nullIf(n, 1)) FROM v GROUP BY size;
SELECT size, groupUniqArray(toString(n)), groupUniqArray(repeat('ab', n % 20)), groupUniqArray(toFixedString(toString(n), 3)), groupUniqArray(toLowCardinality(toString(n))) FROM v GROUP BY size;
SELECT size, groupUniqArray(toDate(n)), groupUniqArray(toDateTime(n)), groupUniqArray(toIPv4(n)), groupUniqArray(CAST(n % 3, 'Enum8(''a'' = 0, ''b'' = 1, ''c'' = 2)')) FROM v GROUP BY size;
SELECT size, groupUniqArray(toDate32(n)), groupUniqArray(toDateTime64(n, 3)), groupUniqArray(toDecimal32(n, 2)), groupUniqArray(toDecimal128(n, 2)), groupUniqArray(toDecimal256(n, 2)) FROM v GROUP BY size;
SELECT size, groupUniqArray(toInt128(n) - 5), groupUniqArray(toUInt256(n)), groupUniqArray(toInt32(n - 5)), groupUniqArray(CAST(n % 3 * 500, 'Enum16(''a'' = 0, ''b'' = 500, ''c'' = 1000)')) FROM v GROUP BY size;
SELECT size, groupUniqArray(reinterpretAsUUID(MD5(toString(n)))), groupUniqArray(toIPv6(toIPv4(n))) FROM v GROUP BY size;
SELECT size, groupUniqArray(range(n % 12)), groupUniqArray([toString(n)]), groupUniqArray([nullIf(n, 1)]), groupUniqArray([[n]]) FROM v GROUP BY size;
SELECT size, groupUniqArray((n, 1)), groupUniqArray((n, toString(n))), groupUniqArray(map(toString(n), n)) FROM v GROUP BY size;
SELECT size, groupUniqArray(5)(n), groupUniqArrayIf(n, n > 2), groupUniqArrayArray([n, n + 1]), arrayReduce('groupUniqArray', groupArray(n)) FROM v GROUP BY size;
SELECT groupUniqArray(number * 3 % 1000) FROM numbers(20000);
-- Beside a set that is too large for that.
SELECT number < 5 AS k, length(groupUniqArray(number) AS a), if(k, a, [arraySum(a)]) FROM numbers(20000) GROUP BY k;
SELECT length(groupUniqArray(x)) FROM (SELECT (number, sumState(number)) AS x FROM numbers(2) GROUP BY number);
