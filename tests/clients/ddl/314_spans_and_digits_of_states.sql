-- Full stops and blanks at the end of a span do not count.
SELECT s, parseTimeDelta(s) FROM (SELECT arrayJoin(['1s.', '1s..', ' 1s . ', '1s 2.5m.']) AS s);
SELECT parseTimeDelta(' . ');
SELECT parseTimeDelta('1s. 5s');
SELECT parseTimeDelta('1s,.');
SELECT parseTimeDelta('1.');
-- ours: hex of the state of an aggregate function
SELECT hex(sumState(1));
-- ours: bin of the state of an aggregate function
SELECT bin(sumState(1));
