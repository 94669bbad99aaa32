-- NaN is above all bounds, whichever sign it has.
SELECT clamp(x, 2, 3), clamp(-x, 2, 3), clamp(toFloat32(-x), 2, 3), clamp(toNullable(-x), 2, 3), clamp(5, 2, -x) FROM (SELECT materialize(nan) AS x);
SELECT clamp(number / number, 0, 0.5), clamp(sqrt(number - 1), 2, 3) FROM numbers(2);
SELECT clamp(1, -nan, 3);
