-- What has passed since the origin is cut as a time after the epoch is, in the zone.
WITH toDateTime(1600000123, 'Asia/Kolkata') AS o, o + number * number * number * 977 AS t
SELECT toStartOfInterval(t, INTERVAL 1 HOUR, o) - o AS a,
    toStartOfInterval(t, INTERVAL 2 HOUR, o) - o AS b,
    toStartOfInterval(t, INTERVAL 7 MINUTE, o) - o AS c,
    toStartOfInterval(t, INTERVAL 1 SECOND, o) - o AS d,
    toStartOfInterval(t, INTERVAL 7 SECOND, o) - o AS e,
    toStartOfInterval(t, INTERVAL 120 SECOND, o) - o AS f
FROM numbers(8);
WITH toDateTime(1600000123, 'Africa/Monrovia') AS o, o + number * number * number * 977 AS t
SELECT toStartOfInterval(t, INTERVAL 1 HOUR, o) - o AS a,
    toStartOfInterval(t, INTERVAL 2 HOUR, o) - o AS b,
    toStartOfInterval(t, INTERVAL 7 MINUTE, o) - o AS c,
    toStartOfInterval(t, INTERVAL 1 SECOND, o) - o AS d,
    toStartOfInterval(t, INTERVAL 7 SECOND, o) - o AS e,
    toStartOfInterval(t, INTERVAL 120 SECOND, o) - o AS f
FROM numbers(8);
WITH toDateTime(1600000123, 'Europe/Berlin') AS o, o + number * number * number * 977 AS t
SELECT toStartOfInterval(t, INTERVAL 1 HOUR, o) - o AS a,
    toStartOfInterval(t, INTERVAL 2 HOUR, o) - o AS b,
    toStartOfInterval(t, INTERVAL 7 MINUTE, o) - o AS c,
    toStartOfInterval(t, INTERVAL 1 SECOND, o) - o AS d,
    toStartOfInterval(t, INTERVAL 7 SECOND, o) - o AS e,
    toStartOfInterval(t, INTERVAL 120 SECOND, o) - o AS f
FROM numbers(8);
