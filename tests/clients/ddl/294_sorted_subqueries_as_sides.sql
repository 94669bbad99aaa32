-- The sides of a join of few rows are chosen as in ClickHouse also beside a sorted subquery, whose order the join keeps.
CREATE TABLE a (id UInt64, k UInt64) ENGINE = MergeTree ORDER BY id;
INSERT INTO a SELECT number, intHash32(number) % 13 FROM numbers(30);
CREATE TABLE z (dk UInt64, n UInt8) ENGINE = MergeTree ORDER BY dk;
INSERT INTO z SELECT number, number FROM numbers(40);
SELECT id, n FROM (SELECT * FROM a WHERE id > 20 ORDER BY id DESC) AS s LEFT JOIN z ON k = dk;
SELECT groupArray(id), groupArray(n) FROM (SELECT * FROM a WHERE k > 5 ORDER BY id DESC) AS s LEFT JOIN z ON k = dk;
SELECT id, n FROM (SELECT * FROM a WHERE k > 5 ORDER BY id DESC) AS s JOIN z ON k = dk LIMIT 4;

-- The right side of EXCEPT and INTERSECT is sorted for what goes by its order.
SELECT arraySort(groupArray(id)) FROM (SELECT id FROM a EXCEPT SELECT id FROM a ORDER BY k / 3, id OFFSET 5);
SELECT arraySort(groupArray(id)) FROM (SELECT id FROM a INTERSECT SELECT id FROM a ORDER BY toLowCardinality(toString(k)), id OFFSET 25);
SELECT count(), sum(id) FROM (SELECT id FROM a INTERSECT SELECT id + rowNumberInAllBlocks() FROM (SELECT id FROM a ORDER BY k, id));
SELECT count(), sum(id) FROM (SELECT id FROM a EXCEPT SELECT id FROM a ORDER BY k / 3, id OFFSET 5) SETTINGS merge_tree_min_rows_for_concurrent_read = 0, max_threads = 3;
