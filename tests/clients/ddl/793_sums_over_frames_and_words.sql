-- sumKahan over frames that grow, ties by a Time64, weights of equal values, and words that are sought without splitting.
SELECT sumKahan(if(number = 3, inf, 1)) OVER (ORDER BY number ROWS UNBOUNDED PRECEDING) FROM numbers(5);
SELECT sumKahan(sqrt(number)) OVER (ORDER BY number), sumKahan(number / 7) OVER (ORDER BY intDiv(number, 5)) FROM numbers(60) ORDER BY number;
SELECT argMax(number, toTime64(number % 3, 3)), argMax(number, (number % 3)::Time) FROM numbers(10);
WITH number * number % 37 / 4 AS x, number % 5 AS w SELECT quantilesExactWeighted(0.1, 0.9)(x, w), quantileInterpolatedWeighted(0.3)(x, w), quantileExactWeightedInterpolated(0.7)(x, w) FROM numbers(5000);
SELECT arrayJoin(['', 'aa', 'aaa aa', 'aaa', 'b-aa', 'aa b', 'äaa b', 'aa_b']) AS s, hasAllTokens(s, 'aa b'), hasAnyTokens(s, ['aa', '']), hasAllTokens(s, ['aa', '']), hasAnyTokens(s, ['b-aa']), hasPhrase(s, 'aa b');
SELECT arrayJoin(['', '%', 'a%4', '%41+%2b', '%+%41', '+41', '%zz%%41']) AS s, decodeURLComponent(s), decodeURLFormComponent(s);
