-- The key 0 or '' counts when ClickHouse's table of groups grows, though it has no place there; NULL does not.
SELECT groupArray(least) AS met FROM (SELECT min(number) AS least FROM numbers(129) GROUP BY number);
SELECT groupArray(least) AS met FROM (SELECT min(number) AS least FROM numbers(129) GROUP BY toUInt64(128 - number));
SELECT groupArray(least) AS met FROM (SELECT min(number) AS least FROM numbers(129) GROUP BY nullIf(number, 5));
SELECT groupArray(least) AS met FROM (SELECT min(number) AS least FROM numbers(129) GROUP BY if(number = 0, '', 'k' || toString(number)));
