-- A column is not in a key that reads only its subcolumns.
CREATE TABLE a (t Tuple(a Int32, b Int32), x Int32, m Map(String, String), n Nullable(Int32), u Tuple(a Int32), w Tuple(a Int32), e Map(String, String)) ENGINE = MergeTree PARTITION BY w.a ORDER BY (t.a, m.keys, n.null, u.1, e['k']);
CREATE TABLE b (t Tuple(a Int32, b Int32), x Int32, d Date) ENGINE = MergeTree PARTITION BY toYYYYMM(d) ORDER BY (t.a DESC, abs(x));
CREATE TABLE c (`http.method` String, http UInt64, n Nested(a UInt8, b UInt8)) ENGINE = MergeTree ORDER BY (`http.method`, n.a);
CREATE TABLE d (t Tuple(a UInt32, b Int32), x Int32) ENGINE = MergeTree PARTITION BY x PRIMARY KEY t.a ORDER BY (t.a, t);
SELECT table, name, is_in_partition_key, is_in_sorting_key, is_in_primary_key FROM system.columns WHERE database = currentDatabase() ORDER BY table, position;
