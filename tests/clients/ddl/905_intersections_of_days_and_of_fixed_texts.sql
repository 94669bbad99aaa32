-- A time is among days at its midnight, and a text among FixedStrings as one of them.
SELECT arrayIntersect([toDate('2020-01-01'), toDate('2020-01-02')], [toDateTime('2020-01-01 10:00:00'), toDateTime('2020-01-02 00:00:00')]) AS a;
SELECT arrayIntersect([toDateTime('2020-01-01 00:00:00', 'America/New_York'), toDateTime('2020-01-01 19:00:00', 'America/New_York')], [toDate('2020-01-01'), toDate('2020-01-02')]) AS a;
SELECT arrayIntersect([toDateTime('2020-01-01 00:00:00', 'Asia/Tokyo')], [toDate('2020-01-01'), toDate('2019-12-31')], [toDateTime('2020-01-01 00:00:00', 'UTC')]) AS a;
SELECT arrayIntersect([toDateTime(0, 'Asia/Tokyo')], [toDate(0)]) AS a, arrayIntersect([toDateTime(0, 'America/New_York')], [toDate(0)]) AS b, arrayIntersect([toDateTime(0, 'UTC')], [toDate(0)]) AS c;
SELECT arrayIntersect([toDateTime('2020-01-01 10:00:00'), NULL], [toDate('2020-01-01'), NULL]) AS a, arrayIntersect([toDateTime('2020-01-01 00:00:00'), NULL], [toDate('2020-01-01'), toDate(0)]) AS b, arrayIntersect([toDateTime('2020-01-01 10:00:00')], [toDate('2020-01-01'), NULL]) AS c;
SELECT arrayIntersect([(toDateTime('2020-01-01 10:00:00'), 1)], [(toDate('2020-01-01'), 1)]) AS a, arrayIntersect([[toDateTime('2020-01-01 10:00:00')]], [[toDate('2020-01-01')]]) AS b;
SELECT arrayIntersect(arrayMap(h -> toDateTime(43200 * h, 'UTC'), range(number)), [toDate(2), toDate(0), toDate(1)]) AS a FROM numbers(6);
SELECT arrayIntersect(['a', 'ab', ''], [toFixedString('ab', 2), toFixedString('a', 2)]) AS a, arrayIntersect([toFixedString('a', 2)], [toLowCardinality('a')], ['a\0']) AS b;
SELECT arrayIntersect(['ab', NULL], [toFixedString('ab', 2), NULL]) AS a, arrayIntersect([('a', 1)], [(toFixedString('a', 2), 1)]) AS b;
SELECT arrayIntersect([toFixedString(toString(number), 2)], ['1', '2']) AS a FROM numbers(3);
SELECT arrayIntersect(['abc', 'ab'], [toFixedString('ab', 2)]);
SELECT arrayIntersect(['abc'], [toFixedString('ab', 2), NULL]);
SELECT arrayIntersect(['abc', 'ab', NULL], [toFixedString('ab', 2)]);
SELECT arrayIntersect([toNullable('abc')], [toFixedString('ab', 2), NULL]);
SELECT arrayIntersect([toNullable(toFixedString('ab', 2))], ['abc']);
SELECT arrayIntersect([1, NULL, 3], [1.5, 3]) AS a, arrayIntersect([1.5, 3], [1, NULL]) AS b, arrayIntersect([toFixedString('a', 2), NULL], ['a']) AS c, arrayIntersect([toLowCardinality(1.5)], [1, NULL]) AS d;
