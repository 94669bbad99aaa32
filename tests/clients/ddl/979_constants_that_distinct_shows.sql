-- A constant of the list is still one in what is computed behind DISTINCT.
CREATE TABLE e (id UInt32, s String, t DateTime, point Tuple(x Int32, y Nullable(String)), f Float64) ENGINE = MergeTree ORDER BY id;
INSERT INTO e VALUES (1, 'ab', 100000, (1, 'a'), 1.26), (2, 'b', 5, (2, NULL), 0.3), (3, 'b', 5, (2, NULL), 0.3);
SELECT DISTINCT 1, point FROM e ORDER BY 2;
SELECT DISTINCT 1, point, 0 FROM e ORDER BY 1, 2, 3 NULLS FIRST;
SELECT DISTINCT 'x', point FROM e ORDER BY tupleElement(point, 'x') DESC;
SELECT DISTINCT 'day' AS unit, t FROM e ORDER BY dateTrunc(unit, t) DESC;
SELECT DISTINCT 'Asia/Tokyo' AS zone, t FROM e ORDER BY toStartOfDay(t, zone);
SELECT DISTINCT 1, point FROM e ORDER BY point.y LIMIT 1 BY point.1;
SELECT DISTINCT 'en', s FROM e ORDER BY s COLLATE 'en';
