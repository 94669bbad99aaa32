-- Days without a midnight, no elements, a NULL that is constant.
SELECT toDate('2024-04-24') + number AS d, age('day', d, d + 1), age('day', d + 1, d), age('month', d, addMonths(d, 1)), age('year', d, addYears(d, 1)),
    age('hour', d, d + 1) FROM numbers(4) SETTINGS session_timezone = 'Africa/Cairo';
SELECT toDate32('1985-12-30') + number AS d, age('hour', d, d + 1, 'Asia/Kathmandu'), age('week', d, d + 7, 'Asia/Kathmandu') FROM numbers(4);
SELECT arrayROCAUC(emptyArrayFloat64(), emptyArrayUInt8(), false), arrayROCAUC(emptyArrayFloat64(), emptyArrayUInt8(), true, [1, 2, 9, 10]);
WITH materialize([1, 2]) AS a, CAST(NULL, 'Nullable(Int8)') AS none
SELECT arraySlice(a, -3, none), arraySlice(a, materialize(-3), none), arraySlice(a, -3, materialize(none)), arraySlice(a, none, 1);
SELECT uniqUpTo(0)(number), uniqUpToIf(0)(number, 0), finalizeAggregation(uniqUpToState(0)(number)) FROM numbers(3);
SELECT toStartOfInterval(toDateTime64('1917-03-01', 3), INTERVAL 45 YEAR) SETTINGS enable_extended_results_for_datetime_functions = 1;
SELECT e, x FROM values('e Enum8(''b'' = -2, ''z'' = 0), x UInt8', ('b', 1)) WHERE x > 5 ORDER BY e, x WITH FILL FROM 0 TO 2;

SELECT arrayMap(s -> hex(s), ['C:\xampp', '\xyz', 'a\x\\b', '\x4g\x41']) AS bytes;
SELECT parseDateTime('2025-01-04', (SELECT '%F')) AS a, parseDateTime64InJodaSyntax(materialize('2025'), 'yyyy', (SELECT 'UTC')) AS b;

CREATE TABLE d (id UInt32, msg String, INDEX i(msg) TYPE text(tokenizer = ngrams(3))) ENGINE = MergeTree ORDER BY id;
INSERT INTO d VALUES (1, 'timeout');
SELECT count() FROM d WHERE hasAnyTokens(msg::String, 'time');
SELECT count() FROM d WHERE hasAllTokens(materialize(msg), 'time');
SELECT count() FROM d WHERE hasAnyTokens(if(1, msg, ''), 'time');
SELECT count() FROM d WHERE hasAnyTokens(toString(msg), 'time');
SELECT count() FROM d WHERE hasAnyTokens(msg::Nullable(String), 'time');
