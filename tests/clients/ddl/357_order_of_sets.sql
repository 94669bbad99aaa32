-- UUIDs and Enums come out of sets and groups in the order of ClickHouse's hash tables.

CREATE TABLE ids (x UInt8, id UUID) ENGINE = MergeTree ORDER BY x;
INSERT INTO ids SELECT number, reinterpretAsUUID(MD5(toString(number))) FROM numbers(12);
SELECT arrayUnion(groupArray(id), []) AS bare, arrayUnion(groupArray([id]), []) AS inside FROM ids;
SELECT groupArrayIntersect(own) AS common FROM (SELECT groupArray(id) AS own FROM ids);
SELECT groupArray(least) AS met FROM (SELECT min(x) AS least FROM ids GROUP BY id);
SELECT groupArrayIntersect(CAST([-2, -1, 0, 1, 2, 3] AS Array(Enum8('a' = -2, 'b' = -1, 'c' = 0, 'd' = 1, 'e' = 2, 'f' = 3)))) AS common;
