"""Queries that ask for more than there is: each must end by its deadline, or with the code of a limit."""

import itertools

BIG = "numbers(100000000000)"


def doubling(first, times):
    """`first AS a0, a0 + a0 AS a1, …`: a text of some lines that stands for 2^times operands."""
    return f"{first} AS a0, " + ", ".join(f"a{i} + a{i} AS a{i + 1}" for i in range(times))


# An expression of 16,000 nodes, and a tuple of it and 1,500 others.
LARGE, MANY = f"WITH {doubling('number', 13)}", range(1500)
LONG_TUPLE = f"identity((a13{', number' * len(MANY)}))"

SINGLE = [
    "SELECT arrayReduce('sum' || repeat('If', 1000000), [1])",
    f"{LARGE} SELECT CASE a13 {' '.join(f'WHEN {i} THEN number' for i in MANY)} END FROM numbers(2)",
    f"{LARGE} SELECT a13 IN ({', '.join(f'number + {i}' for i in MANY)}) FROM numbers(2)",
    f"{LARGE} SELECT {LONG_TUPLE} IN ((0{', 1' * len(MANY)})) FROM numbers(2)",
    f"{LARGE} SELECT untuple({LONG_TUPLE}) FROM numbers(2)",
    f"{LARGE} SELECT number FROM numbers(2) ORDER BY {LONG_TUPLE}",
    f"{LARGE} SELECT a13 FROM numbers(2) ORDER BY 1{', 1' * 5000}",
    *(f"{LARGE} SELECT * APPLY (x -> x + a13) FROM numbers(2) {by} 1{', 1' * 5000}" for by in ("GROUP BY", "LIMIT 1 BY")),
    f"SELECT number IN ({'1, ' * 7000}number) FROM numbers(1)",
    f"WITH toIntervalDay(1) AS i SELECT materialize(now()) + (i{', i' * 9000})",
    "SELECT 1 FROM numbers(1) " + " ".join(f"ARRAY JOIN [1] AS a{i}" for i in range(5000)),
    "SELECT " + ", ".join(f"arrayJoin([{i}])" for i in range(5000)),
    "SELECT " + ", ".join(f"sum(1) OVER (ORDER BY number + {i})" for i in range(3000)) + " FROM numbers(2)",
    "SELECT *, * FROM (" * 30 + "SELECT 1" + ")" * 30,
    "SELECT (x, x) AS x FROM (" * 28 + "SELECT number AS x FROM numbers(1)" + ")" * 28,
    "SELECT " + "arrayMap(x -> (x, x), " * 28 + "[number]" + ")" * 28 + " FROM numbers(1)",
    f"SELECT * FROM ({' UNION ALL '.join(['SELECT number AS x FROM numbers(2)'] * 1000)}) WHERE " + " AND ".join(f"x + {i} != 7" for i in range(5000)),
    *(f"SELECT {'(' * 30}number{f' <=> {one})' * 30} FROM numbers(2)" for one in ("1", "toNullable(1)")),
    f"SELECT sum(sipHash64(number)) FROM {BIG}",
    f"SELECT count() FROM {BIG} WHERE number % 7 = 3",
    f"SELECT number, count() FROM {BIG} GROUP BY number",
    f"SELECT toString(number) AS s, count() FROM {BIG} GROUP BY s",
    f"SELECT uniqExact(number) FROM {BIG}",
    f"SELECT uniqExact(toString(number)) FROM {BIG}",
    f"SELECT groupArray(number) FROM {BIG}",
    f"SELECT groupUniqArray(toString(number)) FROM {BIG}",
    f"SELECT number FROM {BIG} ORDER BY sipHash64(number)",
    f"SELECT DISTINCT sipHash64(number) FROM {BIG}",
    f"SELECT count() FROM {BIG} AS a CROSS JOIN {BIG} AS b",
    "SELECT count() FROM numbers(1000000) AS a CROSS JOIN numbers(1000000) AS b WHERE a.number + b.number = 7",
    "SELECT count() FROM numbers(10000000) AS a INNER JOIN numbers(10000000) AS b ON a.number % 10 = b.number % 10",
    f"SELECT count() FROM numbers(10) AS a LEFT JOIN {BIG} AS b ON a.number = b.number",
    f"SELECT count() FROM numbers(10) WHERE number IN (SELECT number FROM {BIG})",
    "SELECT arrayJoin(range(1000000000))",
    "SELECT length(range(100000000000))",
    "SELECT sum(length(range(number))) FROM numbers(10000000)",
    "SELECT arraySum(arrayMap(x -> arraySum(arrayMap(y -> x * y, range(10000))), range(100000)))",
    "SELECT length(repeat('x', 10000000000))",
    "SELECT length(repeat(repeat('x', 1000000), 1000000))",
    "SELECT count() FROM numbers(100000) WHERE length(repeat(toString(number), 100000)) > 5",
    "SELECT groupArray(repeat('x', 1000000)) FROM numbers(1000000)",
    "SELECT max(repeat(toString(number), 10000)) FROM numbers(100000000)",
    "SELECT match(repeat('a', 1000000), '(a*)*b') FROM numbers(1000000)",
    "SELECT count() FROM numbers(100000000) WHERE match(concat(toString(number), repeat('a', 200)), '(a|aa)+$')",
    "SELECT extractAll(repeat(repeat('a1', 10), 1000000), '[a-z][0-9]') FROM numbers(1000)",
    "SELECT replaceRegexpAll(repeat('abc', 1000000), '.', 'xxxxxxxxxxxxxxxx') FROM numbers(1000)",
    "SELECT match('x', '((((((((((a{100}){100}){100}){100}){100}){100}){100}){100}){100}){100}')",
    "SELECT replaceAll(repeat(repeat('a', 10), 1000000), 'a', repeat('b', 1000)) FROM numbers(100)",
    "SELECT splitByChar('a', repeat(repeat('a', 100), 1000000))",
    "SELECT arrayStringConcat(arrayMap(x -> repeat('z', 1000), range(10000000)))",
    "SELECT " + "(" * 5000 + "1" + ")" * 5000,
    "SELECT " + "- " * 5000 + "1",
    "SELECT " + "NOT " * 5000 + "1",
    "SELECT " + "[" * 2000 + "]" * 2000,
    "SELECT " + "+".join(["1"] * 3000),
    "SELECT " + " AND ".join(["number > 1"] * 3000) + " FROM numbers(10)",
    "SELECT " + ", ".join(f"number + {i} AS c{i}" for i in range(5000)) + " FROM numbers(1000000)",
    "SELECT * FROM " + "(SELECT * FROM " * 300 + "numbers(10)" + ")" * 300,
    " UNION ALL ".join(["SELECT number FROM numbers(1000000)"] * 300),
    "SELECT number IN (" + ",".join(map(str, range(50000))) + ") FROM numbers(100000000) FORMAT Null",
    "SELECT quantileExact(number) FROM " + BIG,
    f"SELECT topK(1000)(number) FROM {BIG}",
    f"SELECT argMax(repeat('x', 100), number) FROM {BIG}",
    "SELECT number, arrayMap(x -> toString(x), range(1000)) AS a FROM numbers(10000000) ORDER BY a",
    "SELECT arraySort(x -> sipHash64(x), range(50000000))",
    "SELECT count() FROM (SELECT arrayJoin(range(100000)) AS x FROM numbers(1000000))",
    "SELECT mapFromArrays(arrayMap(x -> toString(x), range(10000000)), range(10000000))",
    "WITH " + ", ".join(f"(SELECT count() FROM {BIG}) AS s{i}" for i in range(20)) + " SELECT " + " + ".join(f"s{i}" for i in range(20)),
]

# Of other families: expansion of names, products of arrays, wide keys and rows, long texts, large plans, large results.
FAMILIES = [
    f"WITH {doubling('number', 40)} SELECT a40 FROM numbers(10)",
    f"SELECT {doubling('rand()', 40)} FROM numbers(10)",
    f"WITH {doubling('number', 40)} SELECT max(a40), min(arrayMap(x -> a39 + x, [1])[1]) FROM numbers(10)",
    f"WITH {doubling('materialize(1)', 40)} SELECT * FROM (SELECT a40)",
    "WITH c0 AS (SELECT 1 AS x), " + ", ".join(f"c{i + 1} AS (SELECT * FROM c{i} UNION ALL SELECT * FROM c{i})" for i in range(40)) + " SELECT count() FROM c40",
    "WITH c0 AS (SELECT number AS x FROM numbers(10)), " + ", ".join(f"c{i + 1} AS (SELECT l.x FROM c{i} AS l CROSS JOIN c{i} AS r)" for i in range(6)) + " SELECT count() FROM c6",
    " UNION ALL ".join(["SELECT 1"] * 5000),
    "SELECT " + ", ".join(["number"] + [f"number + {i}" for i in range(16000)]) + " FROM numbers(10)",
    "SELECT " + ", ".join(["1"] * 49000),
    "SELECT count() FROM numbers(100000000) WHERE toString(number) IN (" + ", ".join(f"'value {i}'" for i in range(45000)) + ")",
    "SELECT " + "[" * 200 + "number" + "]" * 200 + " FROM numbers(100000000)",
    "SELECT arrayMap(x -> arrayMap(y -> arrayMap(z -> toString(x * y * z), range(100)), range(100)), range(1000)) FROM numbers(1000)",
    "SELECT arrayFold((acc, x) -> concat(acc, toString(x)), range(1000000), '')",
    "SELECT arrayFold((acc, x) -> arrayPushBack(acc, x), range(100000), [toUInt64(0)]) FROM numbers(1000)",
    "SELECT count() FROM (SELECT arrayJoin(range(1000)) AS a, arrayJoin(range(1001)) AS b, arrayJoin(range(1002)) AS c, arrayJoin(range(1003)) AS d)",
    "SELECT extractAllGroupsVertical(repeat(repeat('aab', 5), 1000000), '(a+)(b)') FROM numbers(100)",
    r"SELECT replaceRegexpAll(concat(toString(number), repeat('ab', 1000000)), '(a)(b)', '\\2\\1\\2\\1') FROM numbers(100000)",
    "SELECT count() FROM numbers(10000000) WHERE concat(toString(number), repeat('ab', 5000)) LIKE '" + "%a" * 200 + "%z'",
    "SELECT format('{0}{0}{0}{0}{0}{0}{0}{0}', repeat(toString(number), 1000000)) FROM numbers(100000)",
    f"SELECT repeat(toString(number), 100) AS a, repeat(toString(number + 1), 100) AS b, count() FROM {BIG} GROUP BY a, b",
    f"SELECT DISTINCT range(number % 1000), number FROM {BIG}",
    "SELECT a.number, b.number FROM numbers(100000) AS a LEFT JOIN numbers(100000) AS b ON a.number % 2 = b.number % 2 ORDER BY b.number, a.number",
    f"SELECT number % 1000000 AS k, quantiles(0.5, 0.9, 0.99)(number) FROM {BIG} GROUP BY k",
    f"SELECT number % 100000 AS k, uniq(repeat(toString(number), 20)) FROM {BIG} GROUP BY k",
    """SELECT JSONExtractArrayRaw(concat('[', arrayStringConcat(arrayMap(x -> '{"a":1}', range(1250000)), ','), ']')) FROM numbers(100)""",
    """SELECT JSONExtractKeysAndValues(concat('{', arrayStringConcat(arrayMap(x -> concat('"k', toString(x), '":', toString(number)), range(500000)), ','), '}'), 'Int64') FROM numbers(100)""",
    f"SELECT sum(toDecimal128(number, 10) * toDecimal128(number % 1000, 10)) FROM {BIG}",
    "SELECT length(splitByChar(',', arrayStringConcat(arrayMap(x -> repeat('a,', 1000000), range(50)))))",
    "SELECT mapFromArrays(arrayMap(x -> toString(x), range(100000)), range(100000)) AS m, mapKeys(m) FROM numbers(10000)",
    f"SELECT number % 1000 AS k, groupArray(toString(number)) FROM {BIG} GROUP BY k",
    f"SELECT groupUniqArray(range(number % 100)) FROM {BIG}",
    f"SELECT argMax(range(number % 10000), number), max(arrayMap(x -> toString(x), range(number % 1000))) FROM {BIG}",
    "SELECT arrayMap(x -> toString(x + number), range(1000)) AS a FROM numbers(1000000) ORDER BY a LIMIT 100000",
    f"SELECT topK(10000)(repeat(toString(number), 50)) FROM {BIG}",
    "SELECT editDistance(repeat('a', 60000), repeat(toString(number % 10), 60000)) FROM numbers(10000)",
    "SELECT ngrams(repeat(toString(number), 5000000), 3) FROM numbers(100)",
    "SELECT toString(range(30000000)), hex(toString(range(3000000)))",
    "SELECT concat(" + ", ".join(["s"] * 500) + ") FROM (SELECT repeat(toString(number), 1000000) AS s FROM numbers(1000))",
    "SELECT arrayResize([number], 1000000), arrayConcat(range(number % 1000000), range(1000000)) FROM numbers(10000)",
    "SELECT arrayDistinct(arrayMap(x -> toString(x), range(2000000))), arrayReverseSort(arrayMap(x -> toString(x), range(2000000))) FROM numbers(10)",
    "SELECT repeat('x', 1000000) FROM numbers(100000) FORMAT TSV",
    "SELECT number, range(number % 1000) FROM numbers(100000000) FORMAT JSON",
    "SELECT repeat(toString(number), 1000) FROM numbers(100000000) FORMAT Native",
    "SELECT groupArray(number) FROM numbers(10000000) FORMAT RowBinary",
    "SELECT number, map('a', number, 'b', number) FROM numbers(100000000) FORMAT ArrowStream",
    "SELECT * FROM (SELECT number, repeat('y', 100000) FROM numbers(1000000)) FORMAT PrettyCompact",
    "SELECT number, repeat(toString(number), 1000000) AS f FROM numbers(1) ORDER BY number WITH FILL TO 100000 INTERPOLATE (f)",
    "SELECT number, toFixedString('a', 1000000) AS f FROM numbers(1) ORDER BY number WITH FILL TO 100000",
    "SELECT range(number + 100000) AS p, number FROM numbers(1) ORDER BY p, number WITH FILL TO 100000",
    "SELECT * FROM format(JSONEachRow, 'a FixedString(256)', repeat(repeat('{}\\n', 1000), 10000))",
    "SELECT * FROM format(JSONEachRow, 'a FixedString(1000000)', repeat('{}\\n', 10000)) SETTINGS allow_suspicious_fixed_string_types = 1",
    """SELECT * FROM format(JSONColumns, 'a FixedString(1000000), b UInt8', concat('{"b":[', repeat('1,', 10000), '1]}')) SETTINGS allow_suspicious_fixed_string_types = 1""",
    *(f"SELECT length(formatRow('{name}'{', a' * 100})) FROM (SELECT arrayWithConstant(10 + number, repeat('a', 1000000)) AS a FROM numbers(1))"
      for name in ("RowBinary", "SQLInsert", "CSV")),
]

WIDE = "toFixedString('a', 1000000)"
ZEROS = "(SELECT number * 0 AS k FROM numbers(2000)) a"
ONE_WIDE, ONE_ARRAY = (f"(SELECT number AS k, materialize({value}) AS v FROM numbers(1)) b" for value in (WIDE, "range(1000000)"))

# One wide value, default or NULL in very many places: refused before the memory is taken.
MULTIPLIED = [
    "SELECT prettyPrintJSON(concat(repeat('[', 1000), repeat('1,', 100000 + number), '1', repeat(']', 1000)), 32) FROM numbers(1)",
    "SELECT JSON_EXISTS(concat('[', repeat('1,', 20000 + number), '1]'), concat('$[', repeat('0 to 20000,', 50000), '0]')) FROM numbers(1)",
    """SELECT JSON_QUERY(concat('[[[["', repeat('a', 100000 + number), '"]]]]'), concat('$', repeat('[0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0]', 4))) FROM numbers(1)""",
    "SELECT arrayMap(x -> reinterpret(x, 'FixedString(1000000)'), range(10000 + number)) FROM numbers(1)",
    "SELECT JSONExtract(concat('[', repeat('[1],', 300000 + number), '[]]'), concat('Array(Tuple(', repeat('UInt8,', 1000), 'UInt8))')) FROM numbers(1)",
    "SELECT groupArrayInsertAt(repeat('a', 1000000))('x', number + 10000) FROM numbers(1)",
    f"SELECT groupArrayInsertAt({WIDE}, number + 10000) FROM numbers(1)",
    f"SELECT length(arrayResize([{WIDE}], 100000 + number)) FROM numbers(1)",
    "SELECT length(arrayResize([range(100000)], 100000 + number, range(100000))) FROM numbers(1)",
    "SELECT length(JSONExtract(concat('[', repeat('{},', 10000 + number), '{}]'), 'Array(Tuple(a FixedString(1000000)))')) FROM numbers(1)",
    """SELECT JSONExtractKeysAndValues(concat('{', repeat('"a":"b",', 10000 + number), '"a":"b"}'), 'FixedString(1000000)') FROM numbers(1)""",
    f"SELECT arrayZipUnaligned([{WIDE}], range(10000 + number)) FROM numbers(1)",
    "SELECT arrayZipUnaligned([toFixedString('a', 200)], range(10000000 + number)) FROM numbers(1)",
    f"SELECT anyResample(0, 100000, 1)({WIDE}, number) FROM numbers(1)",
    f"SELECT number, anyIf({WIDE}, number = 0) FROM numbers(10000) GROUP BY number",
    f"SELECT arrayMap(x -> if(x = 0, {WIDE}, NULL), range(10000 + number)) FROM numbers(1)",
    *(f"SELECT * FROM {first} {kind} JOIN {second} USING k" for kind in ("INNER", "LEFT", "FULL") for first, second in itertools.permutations([ZEROS, ONE_ARRAY])),
    f"SELECT v FROM {ZEROS} JOIN {ONE_ARRAY} ON a.k <= b.k",
    f"SELECT count() FROM {ZEROS}, {ONE_ARRAY} WHERE length(v) > a.k",
    f"SELECT count() FROM {ZEROS} JOIN {ONE_ARRAY} ON a.k = b.k WHERE has(v, a.k)",
]
# Others that multiply a value, a few copies at a time: each gives 2,000 rows with a `v` of a million bytes or elements.
STREAMED = [
    *(f"SELECT * FROM {first}, {second}" for one in (ONE_WIDE, ONE_ARRAY) for first, second in itertools.permutations([ZEROS, one])),
    *(f"SELECT * FROM {first} {kind} JOIN {second} USING k" for kind in ("INNER", "LEFT", "FULL") for first, second in itertools.permutations([ZEROS, ONE_WIDE])),
    f"SELECT * FROM (SELECT number AS k FROM numbers(2000)) a LEFT JOIN {ONE_WIDE} USING k",
    f"SELECT * FROM {ZEROS} JOIN {ONE_WIDE} ON a.k <= b.k",
    f"SELECT * FROM {ONE_ARRAY} ARRAY JOIN range(2000) AS e WHERE v[e + 1] = e",
]

# Those that end with neither an answer nor the code of a limit, but with ClickHouse's own: (code, why).
REFUSED = {
    "SELECT arrayReduce('sum' || repeat('If', 1000000), [1])": (36, "more suffixes than an aggregate has"),
    "SELECT arrayJoin(range(1000000000))": (69, "more elements than range() makes at once"),
    "SELECT length(range(100000000000))": (69, "the same"),
    "SELECT match('x', '((((((((((a{100}){100}){100}){100}){100}){100}){100}){100}){100}){100}')": (427, "a pattern that is too large when it is compiled"),
}

# Without a deadline: to be ended by KILL QUERY, each in another operator or function.
ENDLESS = {
    "scan": f"SELECT count() FROM {BIG} WHERE number % 7 = 3",
    "group": f"SELECT number % 1000 AS k, count() FROM {BIG} GROUP BY k",
    "sort": f"SELECT number FROM {BIG} ORDER BY number % 1000 LIMIT 10",
    "join": "SELECT count() FROM numbers(1000000) AS a INNER JOIN numbers(1000000) AS b ON a.number % 2 = b.number % 2",
    "cross": "SELECT count() FROM numbers(10000000) AS a CROSS JOIN numbers(10000000) AS b",
    "subquery": f"WITH (SELECT count() FROM {BIG}) AS n SELECT n",
    "in": f"SELECT count() FROM numbers(10) WHERE number % 2 IN (SELECT number % 2 FROM {BIG})",
    "lambda": "SELECT sum(arraySum(arrayMap(x -> arraySum(arrayMap(y -> x * y + number, range(20))), range(1000000)))) FROM numbers(1000)",
    "arrays": "SELECT count() FROM (SELECT arrayJoin(range(100000)) AS x FROM numbers(1000000))",
    "texts": "SELECT sum(length(replaceRegexpAll(concat(toString(number), repeat('abc', 1000)), '[a-c]', 'xx'))) FROM numbers(100000000)",
    "distance": "SELECT sum(editDistance(repeat('a', 60000), repeat(toString(number % 10), 60000))) FROM numbers(10000)",
    "union": " UNION ALL ".join(["SELECT count() FROM numbers(1000000000)"] * 50),
    "insert": f"INSERT INTO killed SELECT number FROM {BIG} WHERE number % 1000003 = 0",
    "fold": "SELECT arrayFold((acc, x) -> acc + x, range(10000000), toUInt64(0))",
}
