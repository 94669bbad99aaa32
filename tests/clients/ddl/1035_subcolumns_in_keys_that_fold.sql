-- A key that reads a subcolumn of what the engine folds.
-- ours: A subcolumn of n in a key of a SummingMergeTree
CREATE TABLE a (n Nullable(Int32), v Int32) ENGINE = SummingMergeTree PARTITION BY n.null ORDER BY v;
-- ours: A subcolumn of m in a key of a CoalescingMergeTree
CREATE TABLE b (m Map(String, UInt8), v Int32) ENGINE = CoalescingMergeTree ORDER BY m.keys;
-- ours: A subcolumn of t in a key of a CoalescingMergeTree
CREATE TABLE c (t Tuple(a Int32, b Int32), v Int32) ENGINE = CoalescingMergeTree ORDER BY t.a;
-- What is not folded, has a function of its own or is read whole.
CREATE TABLE d (t Tuple(a Int32, b Int32), v Int32) ENGINE = CoalescingMergeTree(v) ORDER BY t.a;
INSERT INTO d VALUES ((1, 1), 1);
INSERT INTO d VALUES ((1, 2), 2);
SELECT * FROM d FINAL;
CREATE TABLE e (m Map(String, UInt8), v Int32) ENGINE = SummingMergeTree ORDER BY m.keys;
INSERT INTO e VALUES ({'a': 1}, 1);
INSERT INTO e VALUES ({'a': 2}, 1);
SELECT * FROM e FINAL;
CREATE TABLE f (m SimpleAggregateFunction(sumMap, Map(String, UInt64)), v Int32) ENGINE = CoalescingMergeTree ORDER BY m.keys;
INSERT INTO f VALUES ({'a': 1}, 1);
INSERT INTO f VALUES ({'a': 2}, 1);
SELECT * FROM f FINAL;
CREATE TABLE g (t Tuple(a Int32, b Int32), v Int32) ENGINE = CoalescingMergeTree ORDER BY t.1;
INSERT INTO g VALUES ((1, 1), 1);
INSERT INTO g VALUES ((1, 2), 2);
SELECT * FROM g FINAL;
CREATE TABLE h (`http.method` String, http UInt64) ENGINE = CoalescingMergeTree ORDER BY `http.method`;
INSERT INTO h VALUES ('GET', 1);
INSERT INTO h VALUES ('GET', 2);
SELECT * FROM h FINAL;
