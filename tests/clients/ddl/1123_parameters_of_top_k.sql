-- All of the family take three parameters, and no more.
SELECT approx_top_k(2, 10, 'counts')(intDiv(number, 3)), approx_top_sum(2, 10, 'counts')(number, number) FROM numbers(5);
SELECT approx_top_sum(2, 10, 'other')(number, number) FROM numbers(5);
SELECT topK(1, 2, 'counts', 4)(number) FROM numbers(5);
SELECT topKWeighted(1, 2, 'counts', 4)(number, 1) FROM numbers(5);
SELECT approx_top_kIf(1, 2, 'counts', 4)(number, 1) FROM numbers(5);
