-- Aggregates whose results change their states, over growing frames; aliases that LIMIT and WITH FILL give.
SELECT quantileGK(10,0.3)(number*7919%37) OVER (ORDER BY number) v FROM numbers(7);
SELECT v FROM (SELECT number n, quantileTDigest(0.3)(number*7919%10007) OVER (ORDER BY number) v FROM numbers(1000)) WHERE n = 300;
SELECT v FROM (SELECT number n, varPopStable(materialize(1e200)) OVER (ORDER BY number) v FROM numbers(40)) WHERE n = 5;
SELECT maxIntersections(x,y) m, maxIntersectionsPosition(x,y) p FROM (SELECT [-1.,-0.][number+1] x, [0.,1.][number+1] y FROM numbers(2));
SELECT l, number FROM numbers(5) LIMIT (2 AS l);
SELECT number FROM numbers(5) LIMIT (2 AS l) OFFSET l;
SELECT number FROM numbers(4) ORDER BY number LIMIT (1 AS n) BY number%2 LIMIT n+1;
SELECT number, w FROM numbers(3) ORDER BY number WITH FILL TO (5 AS w);
SELECT exponentialTimeDecayedSum(10)(toDecimal256(number,2), number) OVER (ORDER BY number) v FROM numbers(3);
SELECT nonNegativeDerivative(toDecimal256(number,2), toDateTime(number)) OVER (ORDER BY number) v FROM numbers(3);
