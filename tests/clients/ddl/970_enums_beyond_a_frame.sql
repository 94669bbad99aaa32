-- Where a frame has no such row an Enum is 0, also without that member: it differs from all members, and fails nobody who does not show it.
CREATE TABLE t (id UInt8, level Enum8('info' = 1, 'error' = 2)) ENGINE = MergeTree ORDER BY id;
INSERT INTO t VALUES (1, 'info'), (2, 'error'), (3, 'error');
SELECT id FROM (SELECT id, level, lagInFrame(level) OVER (ORDER BY id) AS before FROM t) WHERE before != level ORDER BY id;
SELECT id, lead(level) OVER (ORDER BY id) FROM t ORDER BY id LIMIT 2;
SELECT id, toInt8(lag(level) OVER w), toInt8(nth_value(level, 2) OVER w), lagInFrame(level) OVER w = 'info' FROM t WINDOW w AS (ORDER BY id) ORDER BY id;
SELECT id, lagInFrame((level, id)) OVER (ORDER BY id) = ('info', 0) FROM t ORDER BY id;
-- A table stores it.
CREATE TABLE earlier AS t;
INSERT INTO earlier SELECT id, lag(level) OVER (ORDER BY id) FROM t;
SELECT id, toInt8(level) FROM earlier WHERE level != 'info' ORDER BY id;
-- Avro has only the members.
SELECT lag(level) OVER (ORDER BY id) AS before FROM t FORMAT Avro;
