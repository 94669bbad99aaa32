-- Branches that constants leave out, CASE of a text by numbers, clamp of all that has an order, and digits that are no time.
SELECT multiIf(1, 1, x, 2, 3), multiIf(0, x, 1, 2, y), multiIf(NULL, x, 0, 2, 300), multiIf(0, toUInt8('x'), 1, 2, 300);
SELECT CASE WHEN 0 THEN 1 WHEN 1 THEN number ELSE y END FROM numbers(2);
SELECT multiIf(0, 1, 1, x, 3);
SELECT multiIf(0, 1, x, 2, 3);
SELECT multiIf(0, x, number = 1, 2, 3) FROM numbers(2);
SELECT if(0.5, x, 1);
SELECT CASE v WHEN 1 THEN 'a' WHEN -1 THEN 'b' WHEN 300 THEN 'c' END FROM (SELECT arrayJoin(['1', '-1', '01', '300', '']) AS v);
SELECT CASE toLowCardinality(v) WHEN 1 THEN 'a' ELSE 'z' END, CASE nullIf(v, '') WHEN 1 THEN 'a' ELSE v END FROM (SELECT arrayJoin(['1', '01', '']) AS v);
SELECT CASE '01' WHEN 1 THEN 'a' ELSE 'z' END;
SELECT clamp(range(number), [0], [0, 1]), clamp((number, 'b'), (1, 'c'), (2, 'a')), clamp(map('k', number), map('k', 1), map('k', 2)) FROM numbers(4);
SELECT clamp([NULL], [1], [2]), clamp([nan], [1], [2]), clamp([1], [nan], [nan]), clamp([0], [NULL], [NULL]), clamp([-0.], [0.], [1]);
SELECT clamp(toInt128(-5), 1, 3), clamp(toIPv4(5), toIPv4(1), toIPv4(3)), clamp(toIPv6('::5'), toIPv6('::1'), toIPv6('::3'));
SELECT clamp(toFixedString('b', 1), toFixedString('c', 1), toFixedString('d', 1));
SELECT clamp([1], [2], [1]);
SELECT YYYYMMDDhhmmssToDateTime(x), YYYYMMDDhhmmssToDateTime64(x), YYYYMMDDhhmmssToDateTime64(x, 9) FROM (SELECT arrayJoin([1e19, -1e19, 9.1e18, 1e300]) AS x);
SELECT YYYYMMDDhhmmssToDateTime(9223372036854775807), YYYYMMDDhhmmssToDateTime64(9000000000101010101);
-- ours: REPLACE in ARRAY JOIN
SELECT 1 FROM (SELECT [1] AS a) ARRAY JOIN COLUMNS('a') REPLACE ([2] AS a);
