-- A materialized view gives its rows in the order of the INSERT's, also where it joins them with a large table.
CREATE TABLE dim (k UInt32, w String) ENGINE = MergeTree ORDER BY k;
INSERT INTO dim SELECT number, toString(number) FROM numbers(3000);
CREATE TABLE src (u UInt32, k UInt32, n UInt32) ENGINE = Null;
CREATE TABLE latest (view String, u UInt32, n UInt32, w String) ENGINE = ReplacingMergeTree ORDER BY (view, u);
CREATE MATERIALIZED VIEW of_inner TO latest AS SELECT 'inner' AS view, u, n, w FROM src JOIN dim USING k;
CREATE MATERIALIZED VIEW of_left TO latest AS SELECT 'left' AS view, u, n, w FROM src LEFT JOIN dim USING k WHERE w != '1';
CREATE MATERIALIZED VIEW of_groups TO latest AS SELECT 'groups' AS view, u, anyLast(n) AS n, any(w) AS w FROM src LEFT JOIN dim USING k GROUP BY u;
CREATE MATERIALIZED VIEW of_distinct TO latest AS SELECT DISTINCT 'distinct' AS view, u, n, w FROM src ANY LEFT JOIN dim USING k;
CREATE MATERIALIZED VIEW of_two TO latest AS SELECT 'two' AS view, u, n, concat(a.w, b.w) AS w FROM (SELECT u, n, k, k + 1 AS j FROM src WHERE n != 39) AS s LEFT JOIN dim AS a ON s.k = a.k LEFT JOIN dim AS b ON s.j = b.k;
CREATE TABLE journal (n UInt32, w String) ENGINE = Log;
CREATE MATERIALIZED VIEW of_journal TO journal AS SELECT n, w FROM src LEFT JOIN dim USING k;
SET merge_tree_min_rows_for_concurrent_read = 0, max_threads = 3;
INSERT INTO src SELECT number % 4, cityHash64(number) % 3000, number FROM numbers(40);
SELECT * FROM latest FINAL ORDER BY view, u;
SELECT groupArray(n) FROM journal;
-- No limit of sorts changes that.
INSERT INTO src SELECT number % 4, cityHash64(number) % 3000, number FROM numbers(40, 40) SETTINGS max_rows_to_sort = 5;
SELECT * FROM latest FINAL ORDER BY view, u;
SELECT groupArray(n) FROM journal;
