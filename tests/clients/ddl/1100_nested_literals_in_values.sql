-- In the expressions of VALUES numbers have 64 bits also in arrays of tuples and tuples with arrays, and so have the Bools of an array or a tuple.
CREATE TABLE t (k UInt8, x UInt64) ENGINE = MergeTree ORDER BY k;
INSERT INTO t VALUES (1, sipHash64((1, true)));
INSERT INTO t VALUES (2, sipHash64([true, false]));
INSERT INTO t VALUES (3, sipHash64([true, NULL]));
INSERT INTO t VALUES (4, sipHash64([(1, 2), (3, 4)]));
INSERT INTO t VALUES (5, sipHash64((1, [2])));
INSERT INTO t VALUES (6, sipHash64(([1], 'a')));
INSERT INTO t VALUES (7, sipHash64((true, [-1])));
INSERT INTO t VALUES (8, sipHash64(((1, 2), [1])));
INSERT INTO t VALUES (9, sipHash64([([1], 2)]));
INSERT INTO t VALUES (10, moduloLegacy(-128, 3));
INSERT INTO t VALUES (11, moduloLegacy(200, -3));
-- Not a Bool that stands alone, nor in a tuple with NULL, nor where ClickHouse makes no template.
INSERT INTO t VALUES (20, sipHash64(true, 1));
INSERT INTO t VALUES (21, sipHash64((1, NULL), 1));
INSERT INTO t VALUES (22, sipHash64([(1, 'a')], 1));
INSERT INTO t VALUES (23, sipHash64([(1, (2, 3))], 1));
INSERT INTO t VALUES (24, sipHash64((1, [[2]])));
SELECT * FROM t ORDER BY k;
