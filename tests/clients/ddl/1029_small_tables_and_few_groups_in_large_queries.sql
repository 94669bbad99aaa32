-- A row's part does not depend on how many rows the query reads elsewhere.
CREATE TABLE t (k UInt32, p UInt8) PARTITION BY p ORDER BY k;
INSERT INTO t VALUES (1, 1), (2, 2);
INSERT INTO t VALUES (3, 1);
OPTIMIZE TABLE t FINAL;
SELECT k, _part, _part_offset FROM t JOIN numbers(300000) AS n ON k = number ORDER BY k;

-- A few groups are one block.
SET allow_deprecated_error_prone_window_functions = 1;
SELECT runningAccumulate(s) FROM (SELECT countState() AS s FROM numbers(300000) GROUP BY intDiv(number, 50000));
SELECT uniqExact(n) FROM (SELECT rowNumberInBlock() AS n FROM numbers(300000) GROUP BY hex(number % 30));
