CREATE TABLE s (a UInt64, b String, v String, n Nullable(UInt8), r Array(UInt8)) ENGINE = MergeTree ORDER BY a;
INSERT INTO s VALUES (0, 'x', 'zero', NULL, [2]), (1, 'x', 'one', 1, [1]);

-- PREWHERE is for tables, also among joined ones.
CREATE VIEW w AS SELECT * FROM s;
SELECT a FROM w PREWHERE a = 1;
SELECT a FROM view(SELECT * FROM s) PREWHERE a = 1;
SELECT s.a FROM s JOIN (SELECT number AS k FROM numbers(2)) AS q ON a = k PREWHERE k = 1;
SELECT s.a FROM s JOIN (SELECT number AS k FROM numbers(2)) AS q ON a = k PREWHERE a = 1;
SELECT s.a FROM s JOIN w ON s.a = w.a PREWHERE w.a = 1;
SELECT s.a FROM w JOIN s ON s.a = w.a PREWHERE s.a = 1;
SELECT s.a FROM w JOIN s ON s.a = w.a PREWHERE 1;
SELECT s.a FROM s JOIN w ON s.a = w.a PREWHERE 1 ORDER BY s.a;
SELECT a FROM s JOIN numbers(3) AS q ON a = number PREWHERE number = 1;
CREATE MATERIALIZED VIEW m ENGINE = MergeTree ORDER BY a POPULATE AS SELECT a FROM s;
SELECT a FROM m PREWHERE a = 1;

-- States in tuples tell what their texts were made of.
SELECT toTypeName(groupConcatStateTuple((n, b))) AS p, toTypeName(groupConcatStateTupleArray([(a, b)])) AS q, toTypeName(groupConcatStateArrayTuple(([a], [b]))) AS t FROM s;
SELECT finalizeAggregation(groupConcatStateTuple((a, b)).1) AS p, groupConcatTuple((a, b)) AS q FROM s;

-- Elements have no LowCardinality, also where they may be NULL.
SELECT [(toLowCardinality(b), 1)][n] AS p, map(1, (toLowCardinality(b), 1))[n] AS q FROM s WHERE a = 1;

-- A row finds nothing by an ALIAS column that is NULL or reads one.
CREATE TABLE o (k UInt8, v Nullable(UInt8), filled UInt8 ALIAS ifNull(v, 1), holed Nullable(UInt8) ALIAS nullIf(k, 1), next UInt8 ALIAS k + 1) ENGINE = MergeTree ORDER BY k;
INSERT INTO o VALUES (1, NULL), (2, 1), (3, 5);
CREATE TABLE i (x UInt8) ENGINE = MergeTree ORDER BY x;
INSERT INTO i VALUES (1), (2), (5);
SELECT k, exists(SELECT 1 FROM i WHERE x = filled) AS e FROM o ORDER BY k;
SELECT k, (SELECT x FROM i WHERE x = o.filled) AS e FROM o ORDER BY k;
SELECT k, filled AS w, exists(SELECT 1 FROM i WHERE x = w) AS e FROM o ORDER BY k;
SELECT k, exists(SELECT 1 FROM i WHERE x = ifNull(holed, 1)) AS e FROM o ORDER BY k;
SELECT k, (SELECT ifNull(holed, 1)) AS e, (SELECT max(x) FROM i WHERE x = ifNull(holed, 1)) AS f FROM o ORDER BY k;
SELECT k, exists(SELECT max(x) FROM i WHERE x = holed) AS e, exists(SELECT 1 FROM i WHERE x = next) AS f FROM o ORDER BY k;
SELECT k, nullIf(k, 1) AS w, exists(SELECT 1 FROM i WHERE x = ifNull(w, 1)) AS e FROM o ORDER BY k;

-- Where NULL is a value, a tuple that is NULL finds it among members that are computed, and in queries.
SELECT k, if(k = 1, NULL, (k, 1)) AS t, nullIn(t, (t, (9, 9))) AS p, nullIn(t, [t]) AS q, notNullIn(t, (k, 1)) AS r, t IN (t, (9, 9)) AS u FROM o ORDER BY k;
SET transform_null_in = 1;
SELECT k, if(k = 2, NULL, (v, 1)) AS t, t IN ((v, 1)) AS p, t NOT IN ((v, 1)) AS q, t IN ((k, 1), (v, 1)) AS r, t IN [(v, 1)] AS u FROM o ORDER BY k;
SELECT k, if(k = 1, NULL, (k, 1)) AS t, t IN ((k, 1), NULL) AS p, t IN [t] AS q, t IN (t) AS r, t IN (t, (9, 9)) AS u FROM o ORDER BY k;
SELECT k, (v, v) IN (if(k = 1, NULL, (v, v)), (9, 9)) AS p FROM o ORDER BY k;
SELECT k, if(k = 1, NULL, (k, 1)) AS t, t IN (SELECT (2, 1)) AS p, t IN (SELECT if(number = 1, NULL, (2, 1)) FROM numbers(2)) AS q FROM o ORDER BY k;
