SELECT s, JSONExtract('"' || s || '"', 'Nullable(Decimal(9, 2))') AS a, JSONExtract('"' || s || '"', 'Nullable(Decimal(76, 2))') AS b
FROM (SELECT arrayJoin(['e ', 'e', '1e', '1E x', '1e2x', '1e2.5', '1e-1 ', '1e-x', '1e+', '1e--1', '1ee', '1e99 ', '1.5x', '1xe2', '-e']) AS s);
SELECT s, toTime64OrNull(s, 3) AS a, toTimeOrNull(s) AS b FROM (SELECT arrayJoin(['-.01', '-.', '-.1234', '.01', '+.01', '-..1', '-.5x', '-']) AS s);
SELECT * FROM format(CSV, 't Time64(3)', '-.01');
SELECT s, simpleJSONExtractFloat('{"a":' || s, 'a') AS a FROM (SELECT arrayJoin(['-e', '-e}', '-.e', '-1.5E', '-1.5e}', '-1e+', '-1e2', '-']) AS s);
