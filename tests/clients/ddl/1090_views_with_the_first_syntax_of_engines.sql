-- The table of a materialized view may have its keys as arguments of its engine, as others may.
CREATE TABLE s (d Date, k UInt8, v UInt8) ENGINE = MergeTree ORDER BY k;
CREATE MATERIALIZED VIEW m ENGINE = SummingMergeTree(d, k, 8192) AS SELECT * FROM s;
SET allow_deprecated_syntax_for_merge_tree = 1;
CREATE MATERIALIZED VIEW plain ENGINE = MergeTree(d, k, 8192) AS SELECT * FROM s;
CREATE MATERIALIZED VIEW sums ENGINE = SummingMergeTree(d, k, 8192) AS SELECT * FROM s;
INSERT INTO s VALUES ('2020-01-01', 1, 1), ('2020-01-01', 1, 2), ('2020-01-01', 2, 4), ('2020-02-01', 1, 8);
SELECT * FROM plain ORDER BY ALL;
OPTIMIZE TABLE sums FINAL;
SELECT * FROM sums ORDER BY ALL;
SET allow_deprecated_syntax_for_merge_tree = 0;
DETACH TABLE sums;
ATTACH TABLE sums;
INSERT INTO s VALUES ('2020-01-01', 3, 1);
SELECT * FROM sums ORDER BY ALL;
