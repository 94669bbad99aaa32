-- The last row that STALENESS makes does not come again behind a NULL.
SELECT g, x FROM values('g UInt8, x Nullable(Int8)', (1, 0), (1, 5), (1, NULL), (2, NULL), (3, 1), (3, NULL)) ORDER BY g, x WITH FILL STALENESS 3;
SELECT x FROM values('x Nullable(Int8)', 5, NULL) ORDER BY x DESC WITH FILL STALENESS -2;

-- What STALENESS leaves out is passed over at once, however far the next row is.
SELECT x FROM values('x Float64', 0, inf) ORDER BY x WITH FILL STALENESS 2;
SELECT x FROM values('x Float64', 0, nan) ORDER BY x WITH FILL STALENESS 2;
SELECT x FROM values('x Float64', 0, 1e300) ORDER BY x WITH FILL STALENESS 2;
SELECT x FROM values('x Int64', -7, 1000000000000000000) ORDER BY x WITH FILL STEP 3 STALENESS 5;
SELECT x FROM values('x Int64', 7, -1000000000000000000) ORDER BY x DESC WITH FILL STEP -3 STALENESS -5;

-- The row of FROM is not lost beside NaN.
SELECT x FROM values('x Float64', nan) ORDER BY x WITH FILL FROM -1 TO 2;
SELECT x FROM values('x Float64', nan) ORDER BY x DESC WITH FILL FROM 2 TO -1;
