CREATE TABLE lg (id UInt8, body String, tags Array(String)) ENGINE = MergeTree ORDER BY id;
INSERT INTO lg VALUES (1, 'a b', ['x', 'y']), (2, 'c', ['y']), (3, '', []);
SELECT tag AS tags, count() FROM lg ARRAY JOIN tags AS tag GROUP BY tags ORDER BY tags;
SELECT id, tag AS tags FROM lg LEFT ARRAY JOIN tags AS tag WHERE tags != 'x' ORDER BY id;
SELECT w AS body FROM lg ARRAY JOIN splitByChar(' ', body) AS w ORDER BY body;
SELECT trim(w) AS body FROM lg ARRAY JOIN splitByChar(' ', body) AS w;
SELECT nothing AS tags FROM lg ARRAY JOIN tags AS tag;
SELECT c.z AS x FROM (SELECT 1 x) a JOIN (SELECT 1 y) b ON x = b.y JOIN (SELECT 1 y, 7 z) c ON c.y = b.y;
SELECT b.y AS x FROM (SELECT 1 x) a JOIN (SELECT 2 y) b ON x = b.y;

-- ours: over its own column
SELECT splitByChar(' ', body) AS body FROM lg ARRAY JOIN body;
SELECT splitByChar(' ', body) AS words FROM lg ARRAY JOIN words ORDER BY words;
SELECT length(tags) AS tags FROM lg ARRAY JOIN lg.tags ORDER BY id, tags;
SELECT upper(tags) AS tags FROM lg ARRAY JOIN tags ORDER BY id, lg.tags SETTINGS prefer_column_name_to_alias = 1;
