-- Correlated subqueries that aggregate the earlier rows of a key find these by the key.
CREATE TABLE e (id UInt32, s String, n Nullable(UInt8), t DateTime('UTC'), v Int32) ENGINE = MergeTree ORDER BY id;
INSERT INTO e SELECT number, toString(number % 40), nullIf(number % 30, 3), 1700000000 + number * 60, number % 7 FROM numbers(300);
SELECT id, s, t, (SELECT count() FROM e AS b WHERE b.s = a.s AND b.t < a.t) AS earlier FROM e AS a ORDER BY id;
SELECT id, n, t, (SELECT sum(b.v) FROM e AS b WHERE a.n = b.n AND b.t <= a.t AND b.t > a.t - 6000) AS total FROM e AS a ORDER BY id;
SELECT id, s, v, t, (SELECT max(b.id) FROM e AS b WHERE b.s = a.s AND b.v + 1 = a.v AND b.t < a.t AND b.id > 5) AS before FROM e AS a ORDER BY id;
SELECT id, s, v, (SELECT max(b.id + a.v) FROM e AS b WHERE b.s = a.s) AS most FROM e AS a ORDER BY id;
