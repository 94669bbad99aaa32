-- A random call that reads no parameter of its lambda has one value for all elements, in whatever clause.

CREATE TABLE d (k UInt8, a Array(UInt32) DEFAULT arrayMap(x -> rand(), range(5)), b Array(String) DEFAULT arrayMap(x -> randomString(k + 8), range(5)), c Array(UInt64) MATERIALIZED arrayMap(x -> rand64(x), range(5)), e Array(UInt32) ALIAS arrayMap(x -> rand(), range(5))) ENGINE = MergeTree ORDER BY k;
INSERT INTO d (k) VALUES (1), (2);
SELECT arrayUniq(a), arrayUniq(b), arrayUniq(c), arrayUniq(e) FROM d;
SELECT uniq(a), uniq(b) FROM d;
SELECT count() FROM d PREWHERE arrayUniq(arrayMap(x -> rand(), a)) = 1;
SELECT count() FROM d JOIN d AS o ON d.k = o.k AND arrayUniq(arrayMap(x -> rand(), d.a)) = 1;
SELECT arrayUniq(arrayMap(x -> randomString(k + 8), a)), if(k > 1, arrayUniq(arrayMap(x -> randomString(k + 9), a)), 0) FROM d ORDER BY k;
SELECT uniq(arrayJoin(arrayMap(x -> rand64(), a))) FROM d;
SELECT uniq(r), count() FROM (SELECT arrayJoin(arrayMap(x -> rand64(), a)) AS r FROM d WHERE r > 0);
SELECT arrayUniq(arrayMap(x -> generateUUIDv4(), a)), arrayUniq(arrayMap(x -> arrayShuffle(range(30)), a)), arrayUniq(arrayMap(x -> arrayShuffle(c)[x], [1, 2, 3, 4, 5])) FROM d;
SELECT arrayMap(x -> arrayUniq(arrayMap(y -> rand(x), [1, 2, 3])), [1, 2]), arrayUniq(arrayFlatten(arrayMap(x -> arrayMap(y -> rand(), [1, 2, 3]), [1, 2]))) FROM d;
SELECT arrayUniq(arrayFlatten(arrayMap(x -> arrayMap(y -> arrayMap(z -> rand64(x), [1, 2]), [1, 2, 3]), [1, 2]))) FROM d;
SELECT arrayUniq(arrayFold((s, x) -> arrayPushBack(s, rand()), [1, 2, 3], emptyArrayUInt32())) FROM d;
SELECT arrayUniq(arrayMap(x -> if(x > 0, randomString(k + 8), ''), [1, 2, 3])) FROM d;
SELECT arrayMap(x -> if(s = '', 0, length(randomString(toUInt8(s)))), [1]), arrayMap(x -> x + if(s = '', 0, rand(toUInt8(s)) >= 0), [1]) FROM (SELECT arrayJoin(['', '3']) AS s);
SELECT arrayMap(x -> rand(), a) FROM d WHERE k > 5;
SELECT arrayMap(x -> rand(), a)[1] = rand() FROM d;

CREATE TABLE r (k UInt8) ENGINE = MergeTree ORDER BY k;
INSERT INTO r VALUES (1), (2);
SELECT toTypeName(randConstant(toLowCardinality(k))), toTypeName(randConstant(k)), randConstant(toLowCardinality(k)) >= 0 FROM r;
SELECT count() FROM r PREWHERE rand64() = rand64();
SELECT count() FROM r JOIN r AS o USING k PREWHERE rand64(r.k) = rand64(r.k);
