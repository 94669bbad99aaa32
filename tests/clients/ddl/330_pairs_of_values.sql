-- Arrays, maps and tuples against each other, and what is looked for in them, by each way in which two columns are compared.
CREATE TABLE p (id UInt8, names Array(LowCardinality(String)), name LowCardinality(String), bounds Array(Float64), counts Array(UInt64), maybe Array(Nullable(Int16)),
    prices Array(Decimal(9, 2)), ids Array(FixedString(2)), m Map(LowCardinality(String), String), level LowCardinality(Nullable(String))) ENGINE = MergeTree ORDER BY id;
INSERT INTO p VALUES (1, ['exception', 'retry'], 'retry', [0.5, 250], [0, 18446744073709551615], [1, NULL], [1.5, 2], ['a', 'ab'], {'a': 'x', 'b': 'y'}, 'a'),
    (2, [], 'retry', [], [], [], [], [], {}, NULL), (3, ['exception'], 'other', [nan, -0.0, 9007199254740992], [9007199254740993], [NULL], [-1], ['b'], {'a': 'x'}, 'b'),
    (4, ['a name of more than twelve bytes', 'retry', 'retry'], 'retry', [250, inf], [250], [1, -1], [1.5], ['ab', 'a'], {'b': 'x'}, 'a');
SELECT id, has(names, 'exception'), indexOf(names, 'retry'), countEqual(names, name), hasAny(names, ['retry', 'x']), hasAll(names, ['retry', 'exception']), arrayRemove(names, 'retry') FROM p ORDER BY id;
SELECT id, has(bounds, 250), indexOf(bounds, 0), indexOf(bounds, 0.5), has(bounds, nan), hasAny(bounds, [1., 250.]), hasSubstr(bounds, [0.5, 250.]), has([0.5, 2.], id / 2) FROM p ORDER BY id;
SELECT id, names = ['exception'], names < ['exception', 's'], names != [], bounds = [0.5, 250], bounds > [250.], bounds = bounds, counts >= [250], counts = [] FROM p ORDER BY id;
SELECT id, maybe = [1, NULL], maybe < [1, 0], has(maybe, NULL), indexOf(maybe, -1), prices = [toDecimal32(1.5, 2)], has(prices, toDecimal32(2, 2)), ids < [toFixedString('ab', 2)], indexOf(ids, toFixedString('a', 2)) FROM p ORDER BY id;
SELECT id, m = map('a', 'x'), m != map('a', 'x', 'b', 'y'), mapContainsValue(m, 'y'), greatest(bounds, [250.]), least(maybe, [1, 0]) FROM p ORDER BY id;
SELECT id, (id, name) > (2, 'retry'), (id / 2, id) <= (1, 2.5), (level, id) < ('b', 0), [(id, [name])] = [(2, ['retry'])] FROM p ORDER BY id;
-- More rows than a dictionary has values, and than a mask has bits in a word.
CREATE TABLE r ENGINE = MergeTree ORDER BY n AS SELECT number AS n, toLowCardinality(toString(number % 5)) AS k, toLowCardinality(nullIf(toString(number % 3), '0')) AS maybe, toUInt8(number * 32) AS flag FROM numbers(203);
SELECT countIf(k IN ('1', '7')), countIf(k NOT IN ('1', '2')), countIf(maybe IN ('1')), countIf(maybe NOT IN ('1')), countIf(isNull(maybe IN ('1'))) FROM r;
SELECT sum(if(flag, intDiv(n, 3), 0)), countIf(flag AND n % 3), countIf(maybe = '1' OR k LIKE '%2%' OR k LIKE '%3%'), countIf(isNull(maybe = '1' AND k LIKE '%2%')),
    sum(multiIf(maybe = '1', n, n % 7 = 0, 1, intDiv(n, n % 7))) FROM r;
