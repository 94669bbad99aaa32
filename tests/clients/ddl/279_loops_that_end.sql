-- Values on which a search by steps would not come to an end.
SELECT randChiSquared(inf);
SELECT randStudentT(inf);
SELECT randFisherF(inf, 1);
SELECT randFisherF(1, inf);
SELECT randNegativeBinomial(1, 1e-300) AS n;
SELECT randNegativeBinomial(1, 5e-324) AS n;
-- The statistic lies on the border between the two ways to its probability.
SELECT round(r.1, 6) AS f, round(r.2, 6) AS p FROM (SELECT analysisOfVariance(x, g) AS r FROM values('x Float64, g UInt8', (2, 0), (2, 0), (3, 1), (2, 1), (4, 2), (2, 2), (3, 3), (4, 4)));
