-- What arguments hand on to calls that are answered while they are bound or made of others; quantified comparisons; bits of wide integers.
CREATE TABLE t (a Int32) ENGINE = MergeTree ORDER BY a;
INSERT INTO t VALUES (1);
SELECT toInterval(toNullable(1), 'day') AS x, toTypeName(x);
SELECT toInterval(1, toNullable('day')) AS x, toTypeName(x);
SELECT toInterval(toLowCardinality(1), 'day') AS x, toTypeName(x);
SELECT toInterval(1, toLowCardinality('day')) AS x, toTypeName(x);
SELECT toInterval(materialize(1), toLowCardinality('day')) AS x, toTypeName(x);
SELECT toInterval(1, NULL) AS x, toTypeName(x);
SELECT getSetting(toNullable('max_block_size')) AS x, toTypeName(x);
SELECT getSetting(toLowCardinality('max_block_size')) AS x, toTypeName(x);
SELECT getSetting(NULL) AS x, toTypeName(x);
SELECT getSettingOrDefault(toNullable('max_block_size'), 1) AS x, toTypeName(x);
SELECT getSettingOrDefault('max_block_size', toNullable(1)) AS x, toTypeName(x);
SELECT getSettingOrDefault('max_block_size', NULL) AS x, toTypeName(x);
SELECT getSettingOrDefault('max_block_size', toLowCardinality('a')) AS x, toTypeName(x);
SELECT getSettingOrDefault(toLowCardinality('max_block_size'), 1) AS x, toTypeName(x);
SELECT getSettingOrDefault(toNullable('custom_x'), 1) AS x, toTypeName(x);
SELECT getSettingOrDefault('custom_x', toLowCardinality('a')) AS x, toTypeName(x);
SELECT getSettingOrDefault('custom_x', toNullable(1)) AS x, toTypeName(x);
SELECT hasColumnInTable(toNullable('ddl'), 't', 'a') AS x, toTypeName(x);
SELECT hasColumnInTable('ddl', 't', toLowCardinality('a')) AS x, toTypeName(x);
SELECT hasColumnInTable('ddl', 't', NULL) AS x, toTypeName(x);
SELECT toDateTimeOrNull(toLowCardinality('2020-01-01 00:00:00')) AS x, toTypeName(x);
SELECT toDateTimeOrNull('2020-01-01 00:00:00', toLowCardinality('UTC')) AS x, toTypeName(x);
SELECT toDateTimeOrNull(5, toLowCardinality('UTC')) AS x, toTypeName(x);
SELECT toDateTimeOrNull(toLowCardinality(5)) AS x, toTypeName(x);
SELECT isMergeTreePartCoveredBy(toLowCardinality('all_1_1_0'), 'all_1_2_1') AS x, toTypeName(x);
SELECT isMergeTreePartCoveredBy('all_1_1_0', toLowCardinality('all_1_2_1')) AS x, toTypeName(x);
SELECT timeSeriesExtractTag(timeSeriesTagsToGroup([('a', '1')]), toLowCardinality('a')) AS x, toTypeName(x);
SELECT toTypeName(timeSeriesRemoveTag(timeSeriesTagsToGroup([('a', '1')]), toLowCardinality('a')));
SELECT toTypeName(timeSeriesRemoveTag(toLowCardinality(timeSeriesTagsToGroup([('a', '1')])), 'a'));
SELECT toTypeName(timeSeriesCopyTag(timeSeriesTagsToGroup([('a', '1')]), timeSeriesTagsToGroup([('a', '1')]), toLowCardinality('a')));
SELECT toTypeName(timeSeriesReplaceTag(timeSeriesTagsToGroup([('a', '1')]), toLowCardinality('a'), 'x', 'a', '.*'));
SELECT toTypeName(timeSeriesJoinTags(timeSeriesTagsToGroup([('a', '1')]), toLowCardinality('a'), 'x', ['a']));
SELECT toTypeName(timeSeriesTagsToGroup([('a', '1')], toLowCardinality('b'), 'c'));
SELECT toTypeName(timeSeriesExtractTag(toLowCardinality(toUInt64(0)), 'a'));
SELECT toTypeName(timeSeriesRemoveTag(toLowCardinality(toUInt64(0)), 'a'));
SELECT toTypeName(timeSeriesRemoveTag(toUInt64(0), toLowCardinality('a')));
SELECT toTypeName(timeSeriesExtractTag(toUInt64(0), toLowCardinality('a')));
SELECT toTypeName(timeSeriesRemoveTags(toLowCardinality(toUInt64(0)), ['a']));
SELECT toTypeName(timeSeriesCopyTag(toUInt64(0), toUInt64(0), toLowCardinality('a')));
SELECT toTypeName(timeSeriesReplaceTag(toUInt64(0), toLowCardinality('a'), 'x', 'a', '.*'));

-- A subquery's constant.
SELECT isConstant(materialize(x)) FROM (SELECT 1 AS x);
SELECT isConstant(x), isConstant(identity(x)), isConstant(x + 1), isConstant(materialize(x) + 1) FROM (SELECT 1 AS x);

-- ALL and ANY.
SELECT [1] = ALL (SELECT [1]);
SELECT 1 = ALL (SELECT 1, 2);
SELECT 1 > ALL (SELECT 1, 2);
SELECT nan = ALL (SELECT nan FROM numbers(2)), 0. = ALL (SELECT arrayJoin([0., -0.]));
SELECT number FROM numbers(3) WHERE number > ALL (SELECT number FROM numbers(2));
SELECT formatQuery('SELECT 1 > ALL (SELECT 1)');
SELECT formatQuery('SELECT 1 = ANY (SELECT 1), 1 != ALL (SELECT 1), 1 < ANY (SELECT 1), 1 = ALL (SELECT 1)');
SELECT (1, 'a') = ALL (SELECT (1, 'a') FROM numbers(2)), 1 != ANY (SELECT NULL), 'a' = ALL (SELECT toLowCardinality('a')), 1 = ALL (SELECT 1 WHERE 0);
CREATE VIEW above AS SELECT a FROM t WHERE a > ALL (SELECT number FROM numbers(1));
SELECT * FROM above;
SHOW CREATE above;

-- Queries in parentheses.
DESC (SELECT 1) UNION ALL (SELECT 2);
SELECT formatQuery('SELECT * FROM (VALUES (1, 2), (3, 4))');
DESC (SELECT 1) UNION ALL SELECT 2.5;
DESC (SELECT 1) INTERSECT (SELECT 2);
DESC SELECT 1 UNION ALL SELECT 2.5;
SELECT formatQuery('DESC (SELECT 1) UNION ALL SELECT 2.5');
SELECT * FROM (VALUES (1, 'a'), (2, 'b')) AS v(n, s) WHERE v.n = 2;

-- Wide integers, and tuples that may be NULL.
SELECT bitmaskToList(toUInt128(5)), bitmaskToArray(toUInt128(5)), bitPositionsToArray(toUInt128(5));
SELECT bitmaskToList(toInt256(-5)), bitmaskToArray(toInt128(-5));
SELECT roundAge(toInt128(20)), roundDuration(toUInt256(20));
SELECT if(true, a, roundDuration(toInt128(a))) FROM t;
SELECT flattenTuple(toNullable(CAST(((1, 2), 3), 'Tuple(a Tuple(b UInt8, c UInt8), d UInt8)')));
SELECT bitmaskToList(toUInt256(0) - 1), bitmaskToArray(bitShiftLeft(toUInt256(3), 254)), bitmaskToList(bitShiftLeft(toInt256(3), 254)), bitPositionsToArray(toInt128(-2));
SELECT bitmaskToList(toInt8(-127)), bitmaskToArray(toInt8(-127)), bitPositionsToArray(toInt8(-127)), bitmaskToList(18446744073709551615), bitmaskToArray(toInt64(-9223372036854775807));
SELECT flattenTuple(if(number = 0, NULL, toNullable(CAST(((1, 2), 3), 'Tuple(a Tuple(b UInt8, c UInt8), d UInt8)')))) FROM numbers(2);
SELECT arrayMap(s -> (simpleJSONExtractInt(s, 'a'), simpleJSONExtractUInt(s, 'a'), simpleJSONExtractFloat(s, 'a')), arrayMap(n -> '"a":' || n, ['+5', '-5', '"-0', '-9223372036854775808', '9223372036854775808', '1.5e19', '3e22', '0.30000000000000004', '1e-300'])) AS read;
