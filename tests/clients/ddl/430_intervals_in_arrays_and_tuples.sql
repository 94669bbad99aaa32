-- Intervals are compared by their lengths in arrays, tuples and maps too.
SELECT [toIntervalHour(24)] = [toIntervalDay(number)], [toIntervalDay(number)] < [toIntervalHour(25)], [toIntervalYear(number)] = [toIntervalMonth(12)] FROM numbers(3);
SELECT map(1, toIntervalWeek(number)) = map(1, toIntervalDay(7)), (toNullable(toIntervalMinute(number)), 1) >= (toIntervalSecond(60), 1) FROM numbers(3);
