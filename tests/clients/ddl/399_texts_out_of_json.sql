-- Arrays and maps of texts are written straight into their columns.
CREATE TABLE t (id UInt8, j String) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, '{"a":1,"b":null,"a":"a text of more than twelve bytes","c\\n":[1,"\\u00e4",{"d":null}],"":-0.50}'), (2, '{}'), (3, '[1, null, "x"]'), (4, '{"a":'), (5, ''),
    (6, '{"a":{"A":-9223372036854775808,"b":-9223372036854775809,"c":9223372036854775808,"d":18446744073709551615,"e":18446744073709551616,"f":-0,"g":true}}');
SELECT JSONExtractKeys(j), JSONExtractKeys(j, 'a'), JSONExtractArrayRaw(j), JSONExtractArrayRaw(j, 4), JSONExtractKeysCaseInsensitive(j, 'A') FROM t ORDER BY id;
SELECT JSONExtractKeysAndValuesRaw(j), JSONExtractKeysAndValuesRaw(j, 'a'), JSONExtractKeysAndValues(j, 'String'), JSONExtractKeysAndValues(j, id - 5, 'String') FROM t ORDER BY id;
SELECT JSONExtract(j, 'Map(String, String)'), JSONExtract(j, 'a', 'Map(String, LowCardinality(String))') FROM t ORDER BY id;
SELECT JSONExtractKeys('[{"a":1},{"b":2,"c":3}]', id), JSONExtract('[{"a":1},{"b":2,"c":3}]', id, 'Map(String, String)') FROM t ORDER BY id;
