-- Some functions look at their arguments only when they are computed. In a branch that a constant never takes they have a type,
-- and a part in the name and type of the call.

CREATE TABLE t (x UInt8, s String, l LowCardinality(Nullable(String)), n Nullable(String)) ENGINE = MergeTree ORDER BY x;
INSERT INTO t VALUES (1, 'a', '{"a":1}', 'c');
SELECT if(1, x, JSONHas(l, 'a')) FROM t;
SELECT if(1, x, JSONHas(s, 1.5)) FROM t;
SELECT if(1, x, JSONHas(x)) FROM t;
SELECT if(1, x, isValidJSON(l)) FROM t;
SELECT if(1, s, JSONExtractString(l, 'a')) FROM t;
SELECT if(0, JSONExtractKeys(l), [s]) FROM t;
SELECT if(1, x, JSONExtract(l, 'UInt8')) FROM t;
SELECT if(1, s, encrypt('zz', s, s)) FROM t;
SELECT if(1, s, encrypt('zz', n, s)) FROM t;
SELECT if(1, s, encrypt('aes-128-ecb', s, s, s)) FROM t;
SELECT CASE WHEN true THEN s ELSE decrypt('zz', s, s) END FROM t;
SELECT if(1, s, HMAC('zz', s, s)) FROM t;
SELECT if(1, s, sipHash128Keyed((1, 'a'), s)) FROM t;
SELECT if(1, x, sipHash64Keyed((x, x), s)) FROM t;
SELECT if(1, x, sipHash64Keyed(n, s)) FROM t;
SELECT if(1, s, hex(sipHash64Keyed(1, s))) FROM t;
SELECT if(1, count(), sipHash64Keyed(1, max(s))) FROM t;

-- Not so of constants, which are computed at once, nor where the types are looked at before.
SELECT if(1, s, encrypt('zz', 'a', 'b')) FROM t;
SELECT if(1, s, sipHash128Keyed((1, 2), 'a')) FROM t;
SELECT if(1, s, encrypt('zz', x, s)) FROM t;

-- Where it may be taken it is an error.
SELECT if(0, s, encrypt('zz', s, s)) FROM t;
SELECT if(x = 0, x, sipHash64Keyed(1, s)) FROM t;
SELECT if(1, x, JSONHas(l, 'a') AS h), h FROM t;
-- ours: must be constant
SELECT if(1, s, encrypt(s, s, s)) FROM t;
