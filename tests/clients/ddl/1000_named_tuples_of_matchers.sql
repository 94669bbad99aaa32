-- Under its setting a tuple of a matcher has the names of the columns.
SET enable_named_columns_in_function_tuple=1;
CREATE TABLE f (k String, t UInt8, v UInt8) ENGINE=Memory;
CREATE TABLE g (k String, w UInt8, `a.b` UInt8) ENGINE=Memory;
SELECT toTypeName(any(tuple(*))) r FROM f;
SELECT toTypeName(any(tuple(f.*))) r FROM f;
SELECT toTypeName(any(tuple(* REPLACE (t+1 AS t)))) r FROM f;
SELECT toTypeName(any(tuple(* APPLY toString))) r FROM f;
SELECT toTypeName(any(tuple(* EXCEPT k, 1 AS z))) r FROM f;
SELECT toTypeName(any(tuple(* EXCEPT `a.b`))) r FROM f JOIN g USING k;
SELECT toTypeName(any(tuple(* EXCEPT `a.b`))) r FROM f JOIN g ON f.k=g.k;
SELECT toTypeName(any(tuple(g.* EXCEPT `a.b`))) r FROM f JOIN g ON f.k=g.k;
SELECT toTypeName(any(tuple(*))) r FROM g;
SELECT toTypeName(any(tuple(COLUMNS(t, v)))) r FROM f;
SELECT toTypeName(any(tuple(x.*))) r FROM (SELECT (1,2)::Tuple(a UInt8, b UInt8) x);
SELECT toTypeName(any(tuple(untuple(x)))) r FROM (SELECT (1,2)::Tuple(a UInt8, b UInt8) x);
SELECT toTypeName(any((*,))) r FROM f;
SELECT tuple(*) FROM f;
INSERT INTO f VALUES ('a', 1, 2);
SELECT toJSONString(tuple(*)), tupleNames(tuple(* EXCEPT k)), toTypeName(tuple(*, k)) FROM f;
SELECT argMax(tuple(*), t).k AS r FROM f;
-- Each body has the names of its own matcher.
CREATE FUNCTION but_first AS (x) -> tuple(* EXCEPT k);
CREATE FUNCTION but_last AS (x) -> tuple(* EXCEPT v);
SELECT but_first(1).t AS p, but_last(1).t AS q, toJSONString(but_first(1)) AS r, toJSONString(but_last(1)) AS s FROM f;
DROP FUNCTION but_first;
DROP FUNCTION but_last;
