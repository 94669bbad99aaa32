-- Arguments, types and edge cases that ClickHouse's reference states of functions.

-- Primes of 128 and 256 bits; a square, a product of two primes and a Carmichael number are none.
SELECT isProbablePrime(toUInt128('170141183460469231731687303715884105727')) AS a, isProbablePrime(toUInt128('340282366920938463463374607431768211297'), 2) AS b;
SELECT isProbablePrime(toUInt256('115792089237316195423570985008687907853269984665640564039457584007913129639747')) AS a;
SELECT isProbablePrime(toUInt256(n)) AS p FROM (SELECT arrayJoin(['0', '1', '2', '561', '18446744073709551616', '18446744073709551629', '340282366920938461286658806734041124249', '318665857834031151167461', '3317044064679887385961981']) AS n);
SELECT isProbablePrime(toInt128(7));

-- Means of times of day.
SELECT midpoint('12:00:01'::Time, '-13:00:00'::Time) AS a, avg2('12:00:01'::Time, '13:00:00.5'::Time64(3)) AS b, midpoint('12:00:01'::Time, NULL, '00:00:00'::Time) AS c;
SELECT avg(x) AS a, avg(y) AS b, avgIf(y, 0) AS c FROM values('x Time, y Time64(1)', ('-00:00:01', '00:00:01.1'), ('-00:00:02', '00:00:02.4'));
SELECT toTime(x) AS t FROM (SELECT arrayJoin([1.9, -1.9, 1e30, -4000000.5, NULL]) AS x);
SELECT toTime(nan);

-- Of an interval only its own unit.
SELECT EXTRACT(HOUR FROM INTERVAL 30 HOUR) AS a, EXTRACT(DAY FROM INTERVAL -3 DAY) AS b, EXTRACT(WEEK FROM INTERVAL 2 WEEK) AS c, toYear(toNullable(INTERVAL 1 YEAR)) AS d, toMillisecond(INTERVAL 1500 MILLISECOND) AS e;
SELECT EXTRACT(HOUR FROM INTERVAL 3 DAY);

-- The bytes of arrays.
SELECT hex(reinterpretAsString([1, 256, 0])) AS a, hex(reinterpret([toFixedString('a', 2)], 'String')) AS b, hex(reinterpretAsString([toDecimal32(-1, 1)])) AS c, hex(reinterpretAsString([toInt128(-2)])) AS d;
SELECT hex(reinterpretAsString([toIPv4('1.2.3.4')])) AS a, hex(reinterpretAsString([toIPv6('1::2')])) AS b, hex(reinterpretAsString([toUUID('61f0c404-5cb3-11e7-907b-a6006ad3dba0')])) AS c, hex(reinterpretAsString(['a'::Enum8('a' = 3)])) AS d;
SELECT hex(reinterpretAsString(range(toUInt16(number)))) AS a FROM numbers(4);
SELECT reinterpretAsString(['a']);
SELECT reinterpret([1, NULL], 'String');

-- Texts of days before 1970 and after 2106, and in the zone that is asked for.
SELECT toWeek('1960-01-05') AS a, toDayOfWeek('1960-01-05') AS b, toYearWeek('2200-03-01', 3) AS c, toDayOfWeek('2200-03-01') AS d;
SELECT toDayOfWeek('2020-01-01 23:00:00', 0, 'Asia/Tokyo') AS a, toDayOfWeek('2020-01-01 23:00:00Z', 0, 'Asia/Tokyo') AS b, toDayOfWeek('2020-01-01 01:00:00', 0, 'America/New_York') AS c;

-- Parts of dates of any type of numbers.
SELECT makeDate(2020.9::Decimal32(1), 2.9::Decimal32(1), toInt128(3)) AS a, makeDate32(2020, 1, 1.99999999999) AS b, makeDateTime64(2020, 1, 1, 1, 1, 1.5::Decimal32(1), 7.9::Decimal32(1)) AS c;
SELECT YYYYMMDDToDate(x) AS a, YYYYMMDDToDate32(x) AS b FROM (SELECT arrayJoin([20200203.4, 20200202.5, 19600203, -20200203, 1e30]) AS x);
SELECT YYYYMMDDToDate(20200203.9::Decimal64(1)) AS a, YYYYMMDDToDate(toInt128(20200203)) AS b, YYYYMMDDhhmmssToDateTime(toUInt256(20200203010203), 'UTC') AS c;
SELECT round(erf(toInt128(1)), 9) AS a, tgamma(toUInt256(4)) AS b, round(asinh(toInt128(2)), 9) AS c, round(sigmoid(2.5::Decimal256(2)), 9) AS d, pow(2.5::Decimal256(2), 2) AS e, max2(2.5::Decimal256(2), 1) AS f;

-- Elements that are not there.
SELECT arrayElementOrNull([10, 20, 30], [1, 5, NULL]) AS a, arrayElementOrNull([[1], [2]], [1, 5]) AS b, arrayElementOrNull([map(1, 2)], 2) AS c;
SELECT arrayElementOrNull([1, 2], i) AS a, arrayElementOrNull([[1], [2]], i) AS b FROM (SELECT arrayJoin([1, NULL, -1, 0, 3]) AS i);
SELECT arrayShiftRight([toDate32('2020-01-01')], 1) AS a, arrayShiftLeft([(toDate32('2020-01-01'), 1)], 1) AS b, groupArrayInsertAt(toDate32('2020-01-01'), 1) AS c;

SELECT base58Decode('3dc8KtHrwM', 7) AS a, tryBase58Decode('3dc8KtHrwM', 3) AS b, tryBase58Decode('3dc8KtHrwM', 0) AS c;
SELECT base58Decode('3dc8KtHrwM', 3);
SELECT base58Decode('3dc8KtHrwM', materialize(7));

-- Quotes in the middle of a word.
SELECT extractKeyValuePairs(s, ':', ' ', '"', 'INVALID') AS a, extractKeyValuePairsWithEscaping(s, ':', ' ', '"', 'invalid') AS b, extractKeyValuePairs(s, ':', ' ', '"', 'Accept') AS c, extractKeyValuePairs(s, ':', ' ', '"', 'PROMOTE') AS d FROM (SELECT arrayJoin(['name"abc:5', 'name"abc":5', 'a:b"c:d e:f', 'a:b""c":d', 'a:"b"c:d e:f', 'a""b":c', 'a:b"']) AS s);
SELECT extractKeyValuePairs('a:b', ':', ' ', '"', 'other');

-- Tokenizers.
SELECT tokens('a b', 'keyword') AS a, tokens('abcd', 'ngrams(2)') AS b, tokens('a,b', 'splitByString([\',\'])') AS c, tokens('a1b22', 'splitByRegexp(\'[0-9]+\', true)') AS d;
SELECT tokens(',a,,b,', 'splitByRegexp', ',') AS a, tokens('axbxxc', 'splitByRegexp', 'x*') AS b, tokens('aab', 'splitByRegexp', '^a') AS c;
SELECT tokens('tag:hello tag:world', 'splitByRegexp', 'tag:(\\w+)', true) AS a, tokens('ab b cb', 'splitByRegexp', '(a)?b', 1) AS b, tokens('axbxx', 'splitByRegexp', 'x+', 1) AS c;
SELECT tokens('abc', 'splitByRegexp', 'x*', true);
SELECT tokens('ab c', 'splitByRegexp', '\\b', true);
SELECT tokens('abc', 'splitByRegexp', '');
SELECT tokens(s, 'asciiCJK') AS t FROM (SELECT arrayJoin(['_ __ _a a_ a_.b a._b', 'a:b 1:2 a.b 1.2 a.1 it''s 1,2 a..b a.', 'äb中文。 a-b', '']) AS s);
SELECT hasAnyTokens(['a b', NULL], 'a') AS a, hasAllTokens([NULL, 'a', 'b'], 'a b') AS b, hasAnyTokens('a b', 'a', 'keyword') AS c;
SELECT hasPhrase('abc', 'bc', 'ngrams(2)') AS a, hasPhrase('abxbc', 'abc', 'ngrams(2)') AS b, hasPhrase('a,b c', 'a,,b c', 'splitByString([\',\'])') AS c, hasPhrase('a.b c', 'a', 'asciiCJK') AS d;
SELECT hasPhrase('a', 'a', 'array');
CREATE TABLE t (a String, b String, c String, INDEX x a TYPE text(tokenizer = splitByRegexp('[,;`]\\s*')), INDEX y b TYPE text(tokenizer = array), INDEX z c TYPE text(tokenizer = sparseGrams)) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES ('a b, c`d', 'a b c', 'one two three'), ('b c d', 'c b', 'xone twox');
SELECT a FROM t WHERE hasPhrase(a, 'c,d');
SELECT a FROM t WHERE hasAnyTokens(a, 'a b');
SELECT a FROM t WHERE hasPhrase(b, 'b c');
SELECT a FROM t WHERE hasPhrase(c, 'one two');
-- ours: the tokenizer icu
SELECT tokens('a b', 'icu', 'en');

SELECT MERGETREEPARTINFO('all_1_2_0').max_block AS a, ismergetreepartcoveredby('all_1_1_0', 'all_1_2_1') AS b;
-- ours: function buildId is not supported
SELECT length(buildId()) >= 0;
