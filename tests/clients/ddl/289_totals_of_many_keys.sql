-- WITH TOTALS by more keys than a number has bits.
CREATE TABLE t ENGINE = Memory AS SELECT number % 2 + 1 AS k1, number % 2 + 2 AS k2, number % 2 + 3 AS k3, number % 2 + 4 AS k4, number % 2 + 5 AS k5, number % 2 + 6 AS k6, number % 2 + 7 AS k7, number % 2 + 8 AS k8,
  number % 2 + 9 AS k9, number % 2 + 10 AS k10, number % 2 + 11 AS k11, number % 2 + 12 AS k12, number % 2 + 13 AS k13, number % 2 + 14 AS k14, number % 2 + 15 AS k15, number % 2 + 16 AS k16,
  number % 2 + 17 AS k17, number % 2 + 18 AS k18, number % 2 + 19 AS k19, number % 2 + 20 AS k20, number % 2 + 21 AS k21, number % 2 + 22 AS k22, number % 2 + 23 AS k23, number % 2 + 24 AS k24,
  number % 2 + 25 AS k25, number % 2 + 26 AS k26, number % 2 + 27 AS k27, number % 2 + 28 AS k28, number % 2 + 29 AS k29, number % 2 + 30 AS k30, number % 2 + 31 AS k31, number % 2 + 32 AS k32,
  number % 2 + 33 AS k33, number % 2 + 34 AS k34, number % 2 + 35 AS k35, number % 2 + 36 AS k36, number % 2 + 37 AS k37, number % 2 + 38 AS k38, number % 2 + 39 AS k39, number % 2 + 40 AS k40,
  number % 2 + 41 AS k41, number % 2 + 42 AS k42, number % 2 + 43 AS k43, number % 2 + 44 AS k44, number % 2 + 45 AS k45, number % 2 + 46 AS k46, number % 2 + 47 AS k47, number % 2 + 48 AS k48,
  number % 2 + 49 AS k49, number % 2 + 50 AS k50, number % 2 + 51 AS k51, number % 2 + 52 AS k52, number % 2 + 53 AS k53, number % 2 + 54 AS k54, number % 2 + 55 AS k55, number % 2 + 56 AS k56,
  number % 2 + 57 AS k57, number % 2 + 58 AS k58, number % 2 + 59 AS k59, number % 2 + 60 AS k60, number % 2 + 61 AS k61, number % 2 + 62 AS k62, number % 2 + 63 AS k63, number % 2 + 64 AS k64,
  number % 2 + 65 AS k65 FROM numbers(5);
SELECT * EXCEPT k65, count() FROM t GROUP BY ALL WITH TOTALS ORDER BY k1;
SELECT *, count() FROM t GROUP BY ALL WITH TOTALS ORDER BY k1;
