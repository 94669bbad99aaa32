-- `true` is the first column of the list.
SELECT number % 2 AS a, count() FROM numbers(5) GROUP BY true ORDER BY true DESC;
SELECT number FROM numbers(3) ORDER BY false;
SELECT number % 2 FROM numbers(5) LIMIT 1 BY true;
SELECT count() FROM numbers(3) GROUP BY true;
SELECT true, count() FROM numbers(3) GROUP BY true;
SELECT number FROM numbers(3) ORDER BY true DESC SETTINGS enable_positional_arguments = 0;
SELECT number FROM numbers(3) ORDER BY NOT false DESC, number;
-- A parameter has the text of its value, not the one that was written.
SET param_a = 1.50, param_b = 0x10, param_c = -1e3, param_d = true, param_e = [1.50, 0x10], param_f = 007, param_g = NULL, param_h = 1.0;
SELECT {a:String} AS a, {b:String} AS b, {c:String} AS c, {d:String} AS d, {e:String} AS e, {f:String} AS f, {g:String} AS g, {h:String} AS h;
SELECT {a:Decimal(5, 2)} AS a, {b:UInt8} AS b, {c:Float32} AS c, {d:Bool} AS d, {e:Array(Float64)} AS e, {f:UInt8} AS f, {h:Decimal(5, 2)} AS h;
SET param_m = {'a': 1.50, 'b': 2}, param_t = (1.0, [true, NULL], 'a\''), param_w = 340282366920938463463374607431768211455, param_o = (1);
SELECT {m:String} AS m, {t:String} AS t, {w:String} AS w, {o:String} AS o;
SELECT {m:Map(String, Float64)} AS m, {t:Tuple(Float64, Array(Nullable(Bool)), String)} AS t, {o:Tuple(UInt8)} AS o;
