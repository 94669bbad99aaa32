-- An arrayJoin in a key of GROUP BY ALL repeats the rows, also where only its type is asked.
CREATE TABLE t (k UInt8, a Array(UInt8)) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, [1]), (2, [1, 2]);
SELECT toTypeName(arrayJoin(a)), count() FROM t GROUP BY ALL;
SELECT toTypeName(arrayJoin([1, 2, 3])), count() FROM t GROUP BY ALL;
SELECT toTypeName(arrayJoin([1, 2, 3])), k FROM t GROUP BY ALL ORDER BY k;
SELECT toTypeName(arrayJoin([1, 2, 3])) || toString(count()), k FROM t GROUP BY ALL ORDER BY k;
SELECT ignore(arrayJoin([1, 2, 3])), k, count() FROM t GROUP BY ALL ORDER BY k;
-- These repeat the groups.
SELECT toTypeName(arrayJoin(groupArray(k))), count() FROM t GROUP BY ALL;
SELECT arrayJoin([k, count()]) AS x FROM t GROUP BY ALL ORDER BY x;
SELECT k, count() FROM t GROUP BY ALL ORDER BY k, arrayJoin([1, 2]);
