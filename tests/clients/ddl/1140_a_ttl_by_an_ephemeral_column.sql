-- No row has the value of an EPHEMERAL column, so no column expires by it.
CREATE TABLE t (k UInt8, e Date EPHEMERAL, v UInt8 TTL e + 1) ORDER BY k;
CREATE TABLE t (k UInt8, d Date, e Tuple(days UInt8) EPHEMERAL, v UInt8 TTL d + e.days) ORDER BY k;
EXISTS t;
CREATE TABLE u (k UInt8, e Date EPHEMERAL '2020-01-01', d Date DEFAULT e, v UInt8, w UInt8 TTL d + 1) ORDER BY k;
INSERT INTO u (k, e, v, w) VALUES (1, '2100-01-01', 5, 6);
ALTER TABLE u MODIFY COLUMN v TTL e + 1;
ALTER TABLE u ADD COLUMN x UInt8 TTL e + 1;
ALTER TABLE u ADD COLUMN f Date EPHEMERAL, ADD COLUMN x UInt8 TTL f + 1;
SELECT * FROM u;
-- The parameter of a lambda is no column.
ALTER TABLE u MODIFY COLUMN v TTL arrayMap(e -> e + 1, [d])[1];
SELECT * FROM u;
