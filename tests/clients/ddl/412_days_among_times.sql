-- A day equals the time at which it begins, also in arrays, tuples and maps, and as a LowCardinality there.
SET allow_suspicious_low_cardinality_types = 1;
CREATE TABLE t (d Date, t DateTime, tokyo DateTime('Asia/Tokyo'), fine DateTime64(3), wide Date32, n Nullable(Date), coded LowCardinality(Date), days Array(LowCardinality(Date))) ENGINE = MergeTree ORDER BY t;
INSERT INTO t VALUES ('2024-01-02', '2024-01-02', '2024-01-02', '2024-01-02', '2024-01-02', '2024-01-02', '2024-01-02', ['2024-01-02']), ('2024-01-02', '2024-01-02 00:00:01', '2024-01-03', '2024-01-01', '2024-01-02', NULL, '2024-01-02', ['2024-01-02']);
SELECT hasAny([d], [t]), hasAny([tokyo], [d]), hasAll([fine], [d]), hasAll([wide], [t]), hasAny(days, [t]), hasSubstr([d], [t]) FROM t ORDER BY t;
SELECT has([(d, 1)], (t, 1)), indexOf([(tokyo, 1)], (d, 1)), has([[t]], [d]), has([map(1, t)], map(1, d)), hasAny([(t, 1)], [(d, 1)]) FROM t ORDER BY t;
SELECT arrayRemove([t], d), arrayRemove([d], tokyo), arrayRemove([(d, 1)], (t, 1)), arrayRemove([n, NULL], t), arrayRemove(days, fine) FROM t ORDER BY t;
SELECT mapContains(map((d, 1), 1), (t, 1)), mapContainsValue(map(1, [t]), [d]) FROM t ORDER BY t;
SELECT days = [t], days < [fine], map(1, coded) = map(1, t), startsWith([fine], days) FROM t ORDER BY t;
SELECT hasAny([toDate('2024-01-02')], [toDateTime('2024-01-02')]), has([(toDate('2024-01-02'), 1)], (t, 1)) FROM t ORDER BY t;
-- The least of arrays and maps has no dictionaries.
SELECT least(days, days), greatest(map(coded, 1), map(coded, 2)) FROM t ORDER BY t;
