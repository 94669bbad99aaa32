-- What a query may not call, a new default or check may not either.
CREATE TABLE t (s String, c String, x Array(String) DEFAULT splitByChar(c, s)) ENGINE = Memory;
CREATE TABLE t (d Date32, x String MATERIALIZED hex(d)) ENGINE = Memory;
CREATE TABLE t (d Date32, x ALIAS hex(d)) ENGINE = Memory;
CREATE TABLE t (d Date32, x String DEFAULT hex(toDate(d))) ENGINE = MergeTree ORDER BY d;
ALTER TABLE t ADD COLUMN y String DEFAULT hex(d);
ALTER TABLE t MODIFY COLUMN x String DEFAULT hex(d);
-- A default may read what a later command adds, and one that is not taken is not looked at.
ALTER TABLE t ADD COLUMN y UInt8 DEFAULT z + 1, ADD COLUMN z UInt8, ADD COLUMN IF NOT EXISTS x String DEFAULT hex(d);
SHOW CREATE t;
