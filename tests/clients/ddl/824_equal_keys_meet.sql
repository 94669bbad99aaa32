-- A table with a drawn key lies in one data group and another in those of its keys: equal keys meet however rows go between them.
CREATE TABLE drawn (k UInt64, d Date DEFAULT today(), v UInt64) ENGINE = SummingMergeTree ORDER BY (k, d);
CREATE TABLE spread (k UInt64, d Date, v UInt64) ENGINE = SummingMergeTree ORDER BY (k, d);
INSERT INTO drawn SELECT number, '2020-01-01', 1 FROM numbers(100);
INSERT INTO spread SELECT number, '2020-01-01', 1 FROM numbers(100);
ALTER TABLE spread ATTACH PARTITION tuple() FROM drawn;
OPTIMIZE TABLE spread FINAL;
SELECT count(), sum(v) FROM spread;
ALTER TABLE drawn ATTACH PARTITION tuple() FROM spread;
ALTER TABLE drawn MODIFY COLUMN d REMOVE DEFAULT;
INSERT INTO drawn SELECT number, '2020-01-01', 1 FROM numbers(100);
OPTIMIZE TABLE drawn FINAL;
SELECT count(), sum(v) FROM drawn;

ALTER TABLE spread MODIFY COLUMN d DEFAULT today();
ALTER TABLE spread DETACH PARTITION tuple();
INSERT INTO spread SELECT number, '2020-01-01', 1 FROM numbers(100);
ALTER TABLE spread ATTACH PARTITION tuple();
OPTIMIZE TABLE spread FINAL;
SELECT count(), sum(v) FROM spread;

CREATE TABLE few (k UInt64, d Date DEFAULT today()) ENGINE = ReplacingMergeTree ORDER BY (k, d);
INSERT INTO few (k) VALUES (3), (1), (2);
SELECT k FROM few;
