-- Among the columns and behind ENGINE it has another code than twice among the columns.
CREATE TABLE t (a UInt8, PRIMARY KEY a) ENGINE = MergeTree PRIMARY KEY a;
SELECT formatQuery('CREATE TABLE t (a UInt8, PRIMARY KEY a) ENGINE = MergeTree PRIMARY KEY a');
