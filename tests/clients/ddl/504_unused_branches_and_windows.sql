-- A text that is no number, in a branch that is never taken.
SELECT if(true, 1, toInt16(1) = 'red') FROM numbers(1);
SELECT if(true, 1, c), number = 'red' AS c FROM numbers(1);
-- What nobody computes makes no group, and repeats no rows.
SELECT 1 FROM numbers(3) WINDOW w AS (ORDER BY count());
SELECT sum(1) OVER w FROM numbers(3) WINDOW w AS (ORDER BY count());
SELECT if(1, 'a', toString(count())) FROM numbers(3);
SELECT if(1, 5, count()) FROM numbers(3);
SELECT if(1, toUInt64(5), count() AS c) AS a, c FROM numbers(3);
SELECT if(true, 5, count() + nope) FROM numbers(3);
SELECT if(1, 5, arrayJoin([1, 2]) + nope);
