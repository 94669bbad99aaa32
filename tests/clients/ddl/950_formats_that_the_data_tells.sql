-- Without a name the format is the first in which the data shows columns.
SELECT * FROM format('{"a":1,"b":"x"}\n{"a":2}');
SELECT * FROM format('{"u":"a?b=c"}\n');
SELECT * FROM format('[{"a":1},{"a":2}]');
SELECT * FROM format('{"a":[1,2],"b":["x","y"]}\n{"a":[3.5],"b":["z"]}');
SELECT * FROM format('{"a":[],"b":[1]}');
SELECT * FROM format('{"a":{"x":1},"b":{"x":2}}');
SELECT * FROM format('[[1,2],[3,4]]');
SELECT * FROM format('{"meta":[{"name":"a","type":"Int8"}],"data":[[1]],"rows":1}');
SELECT * FROM format('(1,''a''),(2,''b'')');
SELECT * FROM format('a=1\tb=x\n');
SELECT * FROM format('a=1\tb=x');
-- Of CSV and TabSeparated it is the one with more columns, or else CSV.
SELECT * FROM format(auto, 'a,b\n3,4');
SELECT * FROM format('1,2\t3\t4');
SELECT * FROM format('1,2\t3');
SELECT * FROM format('"имя","b"\n"x",1\n');
SELECT * FROM format('');
SELECT * FROM format(auto, 'a Int8', '1');
SELECT * FROM format('=1\n');
SELECT * FROM format('k\tv\n1\t[1,2,3]\n2\t[3,4,5]\n');
SELECT * FROM format('(1,2)\t3\t4\n');
-- code: 715
SELECT * FROM format('a\t1\nc,d\t2\n');
-- Numbers, Bools and texts are not in one column of Values.
SELECT * FROM format(Values, '(1),(''a'')');
SELECT * FROM format(Values, '([true]),([1])');
SELECT * FROM format(Values, '(1,''2020-01-01''),(2.5,''a''),(NULL,NULL)');
-- All documents of JSON by columns tell the types, and a column needs a value.
SELECT * FROM format(JSONCompactColumns, '[[1]] [[2.5]]');
SELECT * FROM format(JSONColumns, '{"a":[]}');
-- Rows of JSON are in one array at most.
SELECT * FROM format(JSONEachRow, '[{"a":1}]\n[{"a":2}]\n');
-- What ClickHouse takes for another format than the one that would fit here is refused.
-- ours: cannot be detected
SELECT * FROM format('[{"a":1}]\n[{"a":2}]\n');
-- ours: cannot be detected
SELECT * FROM format('(1+1)\n(-1)');
-- ours: cannot be detected
SELECT * FROM format('([1,true])');
-- code: 715
SELECT * FROM format('a,b\nx\ty,1\tz\n');
SELECT * FROM format('1\nx\ty\n');
SELECT * FROM format('(x)\t1\n');
-- ours: cannot be detected
SELECT c1 FROM format(repeat('1\t', 1000) || '1');
-- ours: cannot be detected
SELECT k1 FROM format(arrayStringConcat(arrayMap(n -> concat('k', n, '=1\n'), range(1001))));
-- A result whose rows have values of several types.
SELECT * FROM format('{"meta":[{"name":"n","type":"UInt8"},{"name":"s","type":"String"}],"data":[[1,"a"]],"rows":1}');
SELECT * FROM format('{"meta":[{"name":"n","type":"UInt8"},{"name":"s","type":"String"}],"data":[[1,"a"]],"rows":1,"statistics":{"elapsed":0.1}}\n');
SELECT * FROM format('{"meta":[{"name":"n","type":"UInt8"},{"name":"t","type":"Tuple(UInt8, String)"}],"data":[{"n":1,"t":[1,"a"]}],"rows":1}');
