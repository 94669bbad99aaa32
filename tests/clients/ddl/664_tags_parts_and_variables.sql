SELECT timeSeriesGroupToTags(timeSeriesReplaceTag(timeSeriesTagsToGroup([('a', 'xy')]), 'c', '$01|${01}|$00|${}|${a b}|${+1}|$$1|$1x|${1}x|$n|${n}|$3|$0|$-|${1|$', 'a', '(x)(?P<n>y)')) AS tags;

SELECT @@sql_mode, @@session_track_system_variables, @@version_comment;

SELECT name, mergeTreePartInfo(name) AS info
FROM (SELECT arrayJoin(['broken_all_1_2_3', 'tmp_all_1_2_3_4', '1_2024_1_2_3', '1_2_3_4_5', '_all_1_2_3', 'try_1_2_3', 'all_1_2_3_try1', 'broken_all_1_2_3_4_try12']) AS name);
SELECT isMergeTreePartCoveredBy('broken_all_1_2_0', 'all_1_5_1_try1');
SELECT mergeTreePartInfo('tmp_merge_all_1_2_3');
SELECT mergeTreePartInfo('all_5_4_3');
SELECT mergeTreePartInfo('all_1_2_4294967296');

SELECT randConstant(1) = randConstant(toUInt64(1)) AS other, randConstant(1) = randConstant(toUInt8(1)) AS same;
