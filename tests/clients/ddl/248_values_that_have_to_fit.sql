CREATE TABLE u (a UInt8, s String, e Enum8('a' = 1, 'c' = 2), t DateTime64(3, 'UTC'), d Decimal(9, 2)) ENGINE = MergeTree ORDER BY a;
INSERT INTO u VALUES (1, 'ab', 'a', 1, 2), (2, 'b', 'c', 2, 0.02);

-- The default of groupArrayInsertAt is a value of the argument's type.
SELECT groupArrayInsertAt(2)(d, a) AS x, groupArrayInsertAt(-1.5)(d, a) AS y, groupArrayInsertAt(toDecimal32(0.295, 3))(d, a) AS z FROM u;
SELECT groupArrayInsertAt(2)(t, a) AS x, groupArrayInsertAt('2020-01-01 00:00:00')(t, a) AS y, groupArrayInsertAt(toDateTime64(2.5, 1, 'UTC'))(t, a) AS z FROM u;
SELECT groupArrayInsertAt([2])([d], a) AS x, groupArrayInsertAt((2, 3))((d, a), a) AS y, groupArrayInsertAtIf(2, 4)(toNullable(d), a, a > 1) AS z FROM u;
SELECT groupArrayInsertAt('c')(e, a) AS x, groupArrayInsertAt('5')(toInt128(a), a) AS y, groupArrayInsertAt('2020-01-01')(toDate(t), a) AS z FROM u;
SELECT groupArrayInsertAt(7)(d, a) OVER (ORDER BY a) AS x FROM u ORDER BY a;
SELECT groupArrayInsertAt('x')(NULL, a) AS x FROM u;
SELECT groupArrayInsertAt(toDecimal32(1.5, 1))(a, a) FROM u;
SELECT groupArrayInsertAt(5)(e, a) FROM u;
SELECT groupArrayInsertAt('z')(e, a) FROM u;

-- Chosen keys count by their values, whatever their scale.
SELECT sumMapFiltered([toDecimal32(2, 1)])([d], [a]) AS x, sumMapFiltered([toDecimal32('2.001', 3), toDecimal32('0.02', 3)])([d], [a]) AS y FROM u;
SELECT sumMapFilteredWithOverflow([toDecimal32(2, 1)])(([d], [a])) AS x, sumMapFilteredIf([toDecimal32(2, 1), NULL])([toNullable(d)], [a], a > 0) AS y FROM u;
SELECT sumMapFiltered([toDateTime64(2, 6, 'UTC')])([t], [a]) AS x, sumMapFiltered([toDateTime64(1, 0, 'UTC')])([t], [a]) AS y, sumMapFiltered([2, 2000])([t], [a]) AS z FROM u;

-- A default and the point of a range are not cut to the dictionary's integers.
CREATE TABLE ranges (k UInt64, lo UInt8, hi UInt8, v UInt8, n Nullable(UInt8)) ENGINE = Memory;
INSERT INTO ranges VALUES (1, 1, 10, 5, NULL);
CREATE DICTIONARY plain (k UInt64, v UInt8, n Nullable(UInt8)) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE ranges)) LAYOUT(HASHED()) LIFETIME(0);
CREATE DICTIONARY ranged (k UInt64, lo UInt8, hi UInt8, v UInt8) PRIMARY KEY k SOURCE(CLICKHOUSE(TABLE ranges)) LAYOUT(RANGE_HASHED()) RANGE(MIN lo MAX hi) LIFETIME(0);
SELECT dictGetOrDefault('plain', 'v', a, a + 100) AS x, dictGetOrDefault('plain', 'v', a, 7.) AS y, dictGetOrDefault('plain', 'n', a, toInt64(7)) AS z FROM u ORDER BY a;
SELECT dictGetOrDefault('plain', 'v', a, -1) FROM u;
SELECT dictGetOrDefault('plain', 'n', a, 300) FROM u;
SELECT dictGetOrDefault('plain', 'v', a, a + 300) FROM u;
SELECT dictGet('ranged', 'v', 1, a * 7) AS x FROM u ORDER BY a;
SELECT dictGet('ranged', 'v', 1, 257);
SELECT dictHas('ranged', 1, a + 256) FROM u;

-- Arrays and maps meet the members of a subquery in their common type.
SELECT [toFloat64(a)] IN (SELECT [1]) AS x, [a] IN (SELECT [2.]) AS y, map(s, toUInt16(a)) IN (SELECT map('ab', 1)) AS z FROM u ORDER BY a;

-- -0 is a key of its own in a FULL JOIN.
SELECT k FROM (SELECT -0. AS k) AS l FULL JOIN (SELECT 1.5 AS k) AS r USING k ORDER BY k;
SELECT k FROM (SELECT toFloat32(1.5) AS k) AS l FULL JOIN (SELECT toFloat32(-0.) AS k) AS r USING k ORDER BY k;

SELECT transform(e, [CAST('a' AS Enum8('a' = 2))], [5], 0) FROM u;
SELECT transform(e, [CAST('b' AS Enum8('b' = 1))], [5], 0) AS x FROM u ORDER BY a;
SELECT hex(t) FROM u;
SELECT * FROM (SELECT 1, 2) AS x (a, a);
SELECT * FROM u JOIN (VALUES (1, 2)) AS x (b, b) ON a = b;
