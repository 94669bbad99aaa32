-- A name keeps its database where that of its table may mean something else, and a name with a qualifier names no element of a tuple.
CREATE TABLE one (k UInt8, s String, pair Tuple(x UInt8, y UInt8), `service.name` String) ENGINE = Memory;
CREATE TABLE u (y UInt8) ENGINE = Memory;
SELECT system.one.dummy FROM one AS a JOIN system.one ON 1;
SELECT system.one.dummy FROM one JOIN system.one AS b ON 1;
SELECT system.one.dummy FROM u AS one JOIN system.one ON 1;
SELECT system.one.dummy FROM (SELECT 1 AS one) AS a JOIN system.one ON 1 LIMIT 0;
SELECT system.one.dummy FROM u JOIN system.one ON 1;
SELECT system.one.dummy, 1 AS one FROM u JOIN system.one ON 1;
SELECT system.one.dummy, 1 AS one FROM system.one JOIN u ON 1;
SELECT system.one.dummy FROM system.one JOIN one ON 1;
SELECT system.one.dummy FROM system.one JOIN one ON 1 JOIN u ON 1;

SET enable_named_columns_in_function_tuple = 1;
SELECT tuple(service.name, k), tuple(pair.x, k), tuple(one.k, one.s), tuple(pair.x AS x, k) FROM one;
SELECT tuple(one.k, s), 1 AS k FROM one;
SELECT tuple(a.k, b.s), tuple(a.k, b.z) FROM one AS a, (SELECT 's' AS s, 1 AS z) AS b;
