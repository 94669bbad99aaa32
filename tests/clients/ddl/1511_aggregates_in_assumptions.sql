-- An ASSUME has no aggregate, also where a call before it has unfit types or is unknown.
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME length(k) > sum(k)) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME noSuchFunction(sum(k))) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME length(k) > COUNT(DISTINCT k)) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME length(k) > quantile(0.5)(k)) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME length(k) > arrayMap(x -> sumIf(x, 1), [1])) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME length(k) > row_number()) ENGINE = Memory;
CREATE TABLE u (k UInt8, CONSTRAINT c ASSUME nowhere > sum(k)) ENGINE = Memory;
CREATE TABLE t (k UInt8, CONSTRAINT c ASSUME length(k) > arraySum([k])) ENGINE = MergeTree ORDER BY k;
ALTER TABLE t ADD CONSTRAINT d ASSUME length(k) > sum(k);
ALTER TABLE t MODIFY CONSTRAINT c ASSUME length(k) > sum(k);
SHOW CREATE TABLE t;
