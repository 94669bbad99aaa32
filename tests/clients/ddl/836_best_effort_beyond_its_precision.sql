-- The zero time of Go and .NET does not fit nanoseconds.
SELECT parseDateTime64BestEffortOrNull('0001-01-01T00:00:00Z', 9), parseDateTime64BestEffortOrZero('9999-12-31T23:59:59Z', 8), parseDateTime64BestEffortUSOrNull('0001-01-01T00:00:00Z', 9);
SELECT parseDateTime64BestEffort('9999-12-31T23:59:59Z', 9);
SELECT parseDateTime64BestEffortOrNull('0001-01-01T00:00:00Z', 3), parseDateTime64BestEffort('2262-04-11T23:47:16Z', 9);
SELECT parseDateTimeBestEffort(s, 3), parseDateTimeBestEffortOrNull(s, 0, 'Asia/Tokyo'), parseDateTimeBestEffortOrZero(s, 6, 'Asia/Tokyo') FROM (SELECT materialize('2024-01-02 03:04:05.678') AS s);
