-- Such decimals become the floats that a cast makes of them.
SELECT exponentialTimeDecayedSum(1)(toDecimal128('1.5', 33), 1) OVER (), exponentialTimeDecayedSum(1)(toDecimal128('1.5', 37), 1) OVER ();
